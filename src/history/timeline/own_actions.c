/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds the actions that were run with holter to a timeline, and links them to their effects. */

#include "history/timeline/own_actions.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "history/timeline/reported.h"
#include "model/action_note.h"
#include "model/network/facts.h"

/* Clocks of nodes differ by this much. */
#define SLACK_MS 2000

void own_actions_report(struct reported *reported, struct reported_event *event, const char *name,
			const char *value)
{
	event->subject = reported_text(reported, name);
	event->text = reported_text(reported, value);
}

void own_actions_read(struct reported *reported, struct recorded_notes *last,
		      const struct bytes *text, int64_t at_ms, uint32_t source)
{
	struct network_facts facts;
	struct error err;
	if (!facts_read(text->data, text->len, reported->arena, &facts, &err))
		return;
	/* The notes in the first document may be of any age. */
	for (size_t i = 0; last->at_ms != 0 && i < facts.note_count; i++) {
		const struct network_note *note = &facts.notes[i];
		if (FIND_BY(last->items, last->count, begun, note->begun) == NULL) {
			struct reported_event *event = reported_add(reported, TIMELINE_ATTRIBUTE,
								    at_ms, note->node, source);
			event->earlier_ms = (int32_t)MIN(at_ms - last->at_ms, INT32_MAX);
			own_actions_report(reported, event, ACTION_NOTE_BEGUN, note->begun);
		}
		own_actions_report(
			reported,
			reported_add(reported, TIMELINE_ATTRIBUTE, at_ms, note->node, source),
			ACTION_NOTE_ENDED, text_or(note->ended, ""));
	}
	*last = (struct recorded_notes){ facts.notes, facts.note_count, at_ms };
}

bool own_actions_is_new(struct reported *reported, const char *name, const char *value,
			int64_t at_ms)
{
	struct action_note note;
	if (!text_has_prefix(name, ACTION_NOTE_BEGUN))
		return action_note_is_attribute(name);
	return action_note_parse_begin(value, reported->arena, &note) &&
	       llabs(at_ms - note.id) <= SLACK_MS;
}

static bool own_actions_is_report(const struct reported_event *report, const char *prefix)
{
	return report->kind == TIMELINE_ATTRIBUTE && report->text != NULL &&
	       text_has_prefix(report->subject, prefix);
}

/* All reports of one action. */
struct own_action {
	struct action_note *note;
	size_t length; /* of the longest value, since logs cut it off */
	struct reported_event first;
	uint32_t count;
};

struct own_actions {
	struct vec items; /* struct own_action */
	struct map indexes; /* by own_actions_key() */
};

/* "VERSION/ID", which the beginning and the end have in common. */
static const char *own_actions_key(const struct reported_event *report, struct arena *arena)
{
	const char *id = report->text + strcspn(report->text, "/");
	const size_t len =
		(size_t)(id - report->text) + (*id == '\0' ? 0 : 1 + strcspn(id + 1, "/"));
	return arena_strndup(arena, report->text, len);
}

static void own_actions_read_begin(struct own_actions *all, const struct reported_event *report,
				   struct arena *arena)
{
	struct action_note note;
	if (!action_note_parse_begin(report->text, arena, &note))
		return;
	const size_t at =
		map_add_or_get(&all->indexes, own_actions_key(report, arena), all->items.count);
	if (at == all->items.count)
		VEC_ADD(&all->items, struct own_action, .first = *report);
	struct own_action *action = (struct own_action *)all->items.items + at;
	action->count++;
	if (report->at_ms < action->first.at_ms)
		action->first = *report;
	if (strlen(report->text) > action->length) {
		action->length = strlen(report->text);
		action->note = arena_copy(arena, &note, 1, sizeof(note));
	}
}

/* An audit log has the same clock as the note, in whole seconds. */
static bool own_actions_is_noted(const struct own_actions *all, const struct reported_event *report)
{
	VEC_FOREACH (const struct own_action, action, &all->items) {
		const struct action_note *note = action->note;
		if (same_text(note->user, report->author) &&
		    same_text(note->command, report->subject) &&
		    llabs(report->at_ms - note->id) <= SLACK_MS)
			return true;
	}
	return false;
}

static void own_actions_add_event(const struct own_action *action, struct arena *arena,
				  struct vec *events)
{
	const struct action_note *note = action->note;
	const struct reported_event *first = &action->first;
	/* A state shows only that it began since the one before. Within that time, its own clock is
	 * more exact. */
	const bool is_plausible = note->id >= first->at_ms - first->earlier_ms - SLACK_MS &&
				  note->id <= first->at_ms + SLACK_MS;
	const int64_t at_ms =
		is_plausible ? MIN(note->id, first->at_ms) : first->at_ms - first->earlier_ms;
	VEC_ADD(events, struct timeline_event, .at_ms = at_ms, .began_ms = at_ms,
		.within_ms = is_plausible ? 0 : first->earlier_ms + first->later_ms,
		.kind = TIMELINE_ACTION, .severity = change_kind_severity(TIMELINE_ACTION),
		.node = text_if_empty(note->node, NULL), .subject = note->command,
		.text = action_note_sentence(note, arena),
		.headline = action_note_summary(note, arena), .action = note,
		.source = first->source, .source_count = action->count, .raw = first->raw,
		.cause = TIMELINE_NO_CAUSE);
}

void own_actions_take(struct reported *reported, struct vec *events)
{
	struct own_actions all = { 0 };
	VEC_FOREACH (const struct reported_event, report, &reported->events) {
		if (own_actions_is_report(report, ACTION_NOTE_BEGUN))
			own_actions_read_begin(&all, report, reported->arena);
	}
	struct own_action *actions = all.items.items;
	struct reported_event *reports = reported->events.items;
	size_t kept = 0;
	VEC_FOREACH (const struct reported_event, report, &reported->events) {
		if (own_actions_is_report(report, ACTION_NOTE_ENDED)) {
			const size_t at =
				map_get(&all.indexes, own_actions_key(report, reported->arena));
			if (actions != NULL && at != MAP_NONE)
				action_note_parse_end(report->text, reported->arena,
						      actions[at].note);
		} else if (!own_actions_is_report(report, ACTION_NOTE_BEGUN) &&
			   !(report->kind == TIMELINE_ACTION &&
			     own_actions_is_noted(&all, report))) {
			reports[kept++] = *report;
		}
	}
	reported->events.count = kept;
	VEC_FOREACH (const struct own_action, action, &all.items)
		own_actions_add_event(action, reported->arena, events);
	vec_done(&all.items);
	map_done(&all.indexes);
}

/* Whether a change has only items of the action, and no tool that it does not run. */
static bool own_actions_has_change(const struct action_note *note,
				   const struct timeline_event *event, struct arena *arena)
{
	if (event->changed == NULL || event->change == NULL)
		return false;
	if (event->tool != NULL && note->tools[0] != '\0' &&
	    !text_has_word(note->tools,
			   arena_strndup(arena, event->tool, strcspn(event->tool, " "))))
		return false;
	char *rest = arena_strdup(arena, event->changed);
	while (rest != NULL) {
		if (!text_has_word(note->changed, strsep(&rest, " ")))
			return false;
	}
	return true;
}

static bool own_actions_has_done(const struct action_note *note, const struct timeline_event *event,
				 struct arena *arena)
{
	switch (event->kind) {
	case TIMELINE_CONFIGURATION: return own_actions_has_change(note, event, arena);
	case TIMELINE_ATTRIBUTE:
		return action_note_has(note->changed, arena_printf(arena, "%s@", event->attribute),
				       event->node);
	case TIMELINE_FENCED:
	case TIMELINE_FENCING_FAILED:
		return action_note_has(note->changed, ACTION_NOTE_FENCING, event->node);
	case TIMELINE_PACEMAKER_STOPPED:
	case TIMELINE_PACEMAKER_STARTED:
	case TIMELINE_NODE_JOINED:
		return event->detail == NULL &&
		       action_note_has(note->changed, ACTION_NOTE_PACEMAKER, event->node);
	case TIMELINE_SERVER_MAINTENANCE:
	case TIMELINE_SERVER_DRAIN:
	case TIMELINE_SERVER_UP:
		return action_note_has(note->changed, ACTION_NOTE_SERVER, event->subject);
	default: return false;
	}
}

/* Whether an operation was predicted, and has no better cause. By time alone, it follows whichever
 * change came last, and times in whole seconds can even put it before the action's own. */
static bool own_actions_has_predicted(const struct timeline_event *action,
				      const struct timeline_event *event,
				      const struct timeline_event *events)
{
	if (!KIND_IN(event->kind, KIND(START) | KIND(STOP) | KIND(PROMOTE) | KIND(DEMOTE)) ||
	    event->severity >= SEVERITY_WARNING ||
	    event->at_ms + event->within_ms < action->at_ms ||
	    !action_note_has(action->action->effects, "", event->resource))
		return false;
	if (event->cause == TIMELINE_NO_CAUSE)
		return true;
	const struct timeline_event *cause = &events[event->cause];
	if (cause->kind != TIMELINE_CONFIGURATION)
		return false;
	if (cause->at_ms < action->at_ms)
		return cause->cause != (size_t)(action - events);
	return cause->cause == TIMELINE_NO_CAUSE && !same_text(cause->resource, event->resource) &&
	       !same_text(cause->resource, event->unit) &&
	       !action_note_has(text_or(cause->changed, ""), "standby@", event->node);
}

static void own_actions_sign(struct timeline_event *action, struct timeline_event *change,
			     struct arena *arena)
{
	const char *author = action->action->user;
	const char *settings =
		change->settings == NULL ? NULL : strstr(change->settings, CONFIGURED_END);
	change->text = change->detail = reported_with_author(arena, change->change, author);
	if (settings != NULL)
		change->settings = arena_printf(arena, "%s%s", author, settings);
	if (action->changed == NULL)
		action->changed = change->changed;
	else if (!text_has_word(action->changed, change->changed))
		action->changed = arena_printf(arena, "%s %s", action->changed, change->changed);
}

void own_actions_link(struct reported *reported, struct timeline_event *events, size_t count)
{
	/* The newest first: an action whose end is unknown must not claim what a later one did. */
	for (size_t at = count; at-- > 0;) {
		struct timeline_event *action = &events[at];
		if (action->action == NULL)
			continue;
		const int64_t until_ms = action->at_ms + action->within_ms +
					 action_note_span_ms(action->action) + SLACK_MS;
		size_t i = at;
		while (i > 0 && action->at_ms - events[i - 1].at_ms <= SLACK_MS)
			i--;
		for (; i < count && events[i].at_ms <= until_ms; i++) {
			struct timeline_event *event = &events[i];
			if (own_actions_has_predicted(action, event, events))
				event->cause = at;
			if (event->cause != TIMELINE_NO_CAUSE ||
			    event->at_ms + event->within_ms < action->at_ms ||
			    !own_actions_has_done(action->action, event, reported->arena))
				continue;
			event->cause = at;
			if (event->kind == TIMELINE_CONFIGURATION)
				own_actions_sign(action, event, reported->arena);
		}
	}
}
