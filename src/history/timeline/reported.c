/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects the raw events and operations from all sources, before they are merged into a
 * timeline. */

#include "history/timeline/reported.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/hash.h"
#include "base/intern.h"
#include "base/num.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/slice.h"
#include "base/text.h"
#include "diagnosis/wording/configured.h"
#include "model/cib.h"

void reported_begin(struct reported *reported)
{
	*reported = (struct reported){ .arena = arena_new() };
	reported->intern = intern_new(reported->arena);
	reported->assumed = time_zones_assume(NULL, reported->arena);
}

void reported_end(struct reported *reported)
{
	vec_done(&reported->operations);
	vec_done(&reported->events);
	vec_done(&reported->spans);
	vec_done(&reported->clues);
	vec_done(&reported->logs);
	vec_done(&reported->boots);
	vec_done(&reported->last_lines);
	vec_done(&reported->node_names);
	vec_done(&reported->node_keys);
	vec_done(&reported->members);
	vec_done(&reported->privates);
	map_done(&reported->node_ids);
	map_done(&reported->entity_indexes);
	vec_done(&reported->entities);
	time_zones_done(&reported->offsets);
	clocks_done(&reported->clocks);
	intern_free(reported->intern);
	arena_free(reported->arena);
}

static const struct {
	const char *name;
	enum operation_task task;
} tasks[] = {
	{ "start", OPERATION_START },           { "stop", OPERATION_STOP },
	{ "promote", OPERATION_PROMOTE },       { "demote", OPERATION_DEMOTE },
	{ "reload", OPERATION_RELOAD },         { "reload-agent", OPERATION_RELOAD },
	{ "probe", OPERATION_PROBE },           { "monitor", OPERATION_MONITOR },
	{ "migrate_to", OPERATION_MIGRATE_TO }, { "migrate_from", OPERATION_MIGRATE_FROM },
};

const char *reported_task_name(enum operation_task task)
{
	for (size_t i = 0; task != OPERATION_PROBE && i < ARRAY_SIZE(tasks); i++) {
		if (tasks[i].task == task)
			return tasks[i].name;
	}
	return "monitor";
}

bool reported_task(const char *name, size_t len, enum operation_task *task)
{
	for (size_t i = 0; i < ARRAY_SIZE(tasks); i++) {
		if (slice_is((struct slice){ name, len }, tasks[i].name)) {
			*task = tasks[i].task;
			return true;
		}
	}
	return false;
}

bool reported_recorded_task(const char *name, int64_t interval_ms, enum operation_task *task)
{
	if (!reported_task(name, strlen(name), task))
		return false;
	if (*task == OPERATION_MONITOR && interval_ms <= 0)
		*task = OPERATION_PROBE;
	return true;
}

const char *reported_name(struct reported *reported, const char *s, size_t len)
{
	return s == NULL ? NULL : intern_bytes(reported->intern, s, len);
}

const char *reported_text(struct reported *reported, const char *s)
{
	return intern_string(reported->intern, s);
}

int64_t reported_instant(struct reported *reported, int64_t local_ms)
{
	const struct zone *zone = time_zones_zone(&reported->offsets);
	return zone_instant(zone != NULL ? zone : time_zones_use(&reported->assumed), local_ms);
}

const char *reported_fencing_tool(const char *client, size_t len)
{
	static const char tool[] = "stonith_admin";
	return slice_begins((struct slice){ client, len }, tool) ? tool : NULL;
}

struct log_quote reported_quote(struct reported *reported, const char *line, size_t len,
				uint32_t number)
{
	char text[LOG_QUOTE_MAX];
	return (struct log_quote){ arena_strdup(reported->arena,
						secret_mask_line(line, len, text, sizeof(text))),
				   number };
}

struct reported_event *reported_add(struct reported *reported, enum timeline_kind kind,
				    int64_t at_ms, const char *node, uint32_t source)
{
	VEC_ADD(&reported->events, struct reported_event, .kind = kind, .at_ms = at_ms,
		.node = node, .source = source);
	return vec_last(&reported->events, sizeof(struct reported_event));
}

const char *reported_decision(struct reported *reported, const char *key, size_t len,
			      int32_t *expected)
{
	/* "ACTION:TRANSITION:RESULT:UUID" */
	const struct slice from_transition = slice_after((struct slice){ key, len }, ":");
	const struct slice from_result = slice_after(from_transition, ":");
	const struct slice uuid = slice_after(from_result, ":");
	int64_t result;
	if (uuid.s == NULL)
		return NULL;
	if (num_i64_bytes(from_result.s, slice_before(from_result, ":").len, 0, 255, &result))
		*expected = (int32_t)result;
	char decision[96];
	int wrote = snprintf(decision, sizeof(decision), "%.*s:%.*s",
			     (int)slice_before(from_transition, ":").len, from_transition.s,
			     (int)uuid.len, uuid.s);
	return wrote > 0 && wrote < (int)sizeof(decision)
		       ? reported_name(reported, decision, (size_t)wrote)
		       : NULL;
}

int64_t reported_ended_ms(enum operation_task task, bool is_unit, int64_t changed_ms,
			  int64_t took_ms)
{
	bool is_end = task == OPERATION_MONITOR ||
		      (is_unit && (task == OPERATION_START || task == OPERATION_STOP));
	/* The time is in whole seconds. */
	return changed_ms + 500 + (!is_end && took_ms > 0 ? took_ms : 0);
}

void reported_learn_node(struct reported *reported, const char *id, const char *name)
{
	if (id == NULL || name == NULL ||
	    !map_add(&reported->node_ids, id, reported->node_names.count))
		return;
	VEC_PUSH(&reported->node_names, const char *, name);
	VEC_PUSH(&reported->node_keys, const char *, id);
	/* A remote node's id is its name. */
	if (id[0] != '\0' && id[strspn(id, "0123456789")] == '\0')
		VEC_PUSH(&reported->members, const char *, name);
}

const char *reported_node_by_id(const struct reported *reported, const char *id)
{
	size_t index = map_get(&reported->node_ids, id);
	const char *const *names = reported->node_names.items;
	return index == MAP_NONE ? NULL : names[index];
}

void reported_learn_privates(struct reported *reported, const char *names)
{
	if (names != NULL &&
	    !text_is_among(reported->privates.items, reported->privates.count, names))
		VEC_PUSH(&reported->privates, const char *, reported_text(reported, names));
}

void reported_hide_private(const struct reported *reported, struct configured_item *item)
{
	if (item->owned_by != OWNED_BY_RESOURCE || item->value == NULL || item->name == NULL)
		return;
	VEC_FOREACH (const char *const, list, &reported->privates) {
		if (text_has_word(*list, item->name))
			item->is_private = true;
	}
}

const char *reported_author(struct reported *reported, const char *user, const char *client,
			    const char *origin)
{
	if (user == NULL)
		return "";
	return arena_printf(reported->arena, "%s%s%s", user,
			    arena_prefixed(reported->arena, ", ", client),
			    arena_prefixed(reported->arena, " on ", origin));
}

const char *reported_with_author(struct arena *arena, const char *change, const char *author)
{
	return author[0] == '\0' ? change : arena_printf(arena, "%s (%s)", change, author);
}

bool reported_is_timeout(const char *result)
{
	return result != NULL && (strncasecmp(result, "Timed Out", strlen("Timed Out")) == 0 ||
				  strstr(result, "did not complete within") != NULL);
}

/* Returns NULL for "". */
static const char *reported_keep(struct reported *reported, const char *s)
{
	return reported_text(reported, text_if_empty(s, NULL));
}

void reported_set_change(struct reported *reported, struct reported_event *event,
			 const struct configured_change *change, const char *author,
			 const char *tool)
{
	event->change = text_or(reported_keep(reported, change->text), "configuration changed");
	event->author = author;
	event->tool = tool;
	event->text = reported_with_author(reported->arena, event->change, author);
	event->resource = reported_keep(reported, change->resource);
	event->changed = reported_keep(reported, change->names);
	event->settings = change->settings[0] == '\0'
				  ? NULL
				  : arena_printf(reported->arena, "%s" CONFIGURED_END "%s", author,
						 change->settings);
	event->watch = change->watch;
	event->by_drbd = change->by_drbd;
}

bool reported_is_secret(const char *name, const char *before, const char *after)
{
	size_t len = strlen(name);
	return secret_is_pair(name, len, before, strlen(before)) ||
	       secret_is_pair(name, len, after, strlen(after));
}

const char *reported_change(struct reported *reported, const char *name, const char *before,
			    const char *after)
{
	if (reported_is_secret(name, before, after))
		return "changed";
	return arena_printf(reported->arena, "%s -> %s", before, after);
}

void reported_set_link(struct reported *reported, struct reported_event *event, const char *link,
		       const char *peer, const char *peer_id)
{
	event->link = link;
	event->peer = peer;
	event->peer_id = peer == NULL ? peer_id : NULL;
	if (peer != NULL)
		event->subject = arena_printf(reported->arena, "link %s to %s", link, peer);
	else if (peer_id != NULL)
		event->subject = arena_printf(reported->arena, "link %s to node %s", link, peer_id);
	else
		event->subject = arena_printf(reported->arena, "link %s", link);
}

void reported_cover(struct reported *reported, const char *node, int64_t from_ms, int64_t to_ms)
{
	VEC_FOREACH (struct timeline_cover, span, &reported->spans) {
		if (same_or_none(span->node, node)) {
			span->from_ms = MIN(span->from_ms, from_ms);
			span->to_ms = MAX(span->to_ms, to_ms);
			return;
		}
	}
	VEC_ADD(&reported->spans, struct timeline_cover, node, from_ms, to_ms);
}

void reported_shift_clue(struct timeline_clue *clue, int64_t by_ms)
{
	clue->at_ms += by_ms;
	clue->from_ms += by_ms;
	clue->to_ms += by_ms;
}

void reported_correct(struct reported *reported, struct vec *sentences)
{
	const struct clocks *clocks = &reported->clocks;
	if (!clocks_settle(&reported->clocks))
		return;
	clocks_list_wrong(clocks, reported->arena, sentences);
	VEC_FOREACH (struct reported_operation, o, &reported->operations)
		o->ended_ms -= clocks_off_ms(clocks, o->by, o->ended_ms);
	VEC_FOREACH (struct reported_event, event, &reported->events)
		event->at_ms -= clocks_off_ms(clocks, event->by, event->at_ms);
	VEC_FOREACH (struct timeline_clue, clue, &reported->clues)
		reported_shift_clue(clue, -clocks_off_ms(clocks, clue->by, clue->at_ms));
	VEC_FOREACH (struct timeline_cover, span, &reported->spans) {
		span->from_ms -= clocks_off_ms(clocks, span->node, span->from_ms);
		span->to_ms -= clocks_off_ms(clocks, span->node, span->to_ms);
	}
}

struct clue_reasons reported_reasons(const struct reported *reported,
				     const struct clue_question *question, const char *first_error)
{
	const struct timeline_clue *clues[CLUES_TOLD];
	struct clue_reasons reasons = { 0 };
	const size_t count =
		clues_find(reported->clues.items, reported->clues.count, question, clues);
	size_t given = 0;
	for (size_t i = 0; i < count; i++) {
		const char *line = clues[i]->quote.line;
		/* The clue is the same line in plainer words. */
		if (first_error != NULL && text_contains(line, first_error))
			first_error = NULL;
		/* systemd only sums up what the service has logged. */
		if (first_error != NULL && clues[i]->service != NULL)
			continue;
		reasons.facts[given] = clue_fact(clues[i]);
		reasons.items[given++] = clues[i]->text;
	}
	if (given < CLUES_TOLD && first_error != NULL) {
		reasons.items[given] = first_error;
		reasons.facts[given] = hash_text(0, first_error);
	}
	return reasons;
}

struct reported_entity *reported_entity(struct reported *reported, const char *name)
{
	size_t at = map_add_or_get(&reported->entity_indexes, name, reported->entities.count);
	if (at == reported->entities.count)
		VEC_ADD(&reported->entities, struct reported_entity, .name = name);
	return (struct reported_entity *)reported->entities.items + at;
}

void reported_learn_resource(struct reported *reported, const char *resource, const char *unit,
			     const char *agent, unsigned flags)
{
	struct reported_entity *entity =
		reported_entity(reported, reported_text(reported, resource));
	entity->flags = flags;
	entity->unit = text_or(reported_text(reported, unit), entity->unit);
	entity->agent = text_or(reported_text(reported, agent), entity->agent);
	entity->is_learned = true;
}

void reported_learn_colocation(struct reported *reported, const char *resource,
			       const char *colocated_with)
{
	struct reported_entity *entity = reported_entity(reported, resource);
	entity->colocated_with = colocated_with;
}

bool reported_is_systemd(const struct reported *reported, const char *resource)
{
	const struct reported_entity *entities = reported->entities.items;
	const size_t at = map_get(&reported->entity_indexes, resource);
	return at != MAP_NONE && text_has_prefix(text_or(entities[at].agent, ""), "systemd:");
}

static size_t reported_seen_find(const struct seen_by *heard, uint32_t source)
{
	size_t known = MIN(heard->count, HEARD_MAX);
	size_t index = 0;
	while (index < known && heard->sources[index] != source)
		index++;
	return index < known ? index : HEARD_MAX;
}

bool reported_seen_before(const struct seen_by *heard, uint32_t source, int64_t at_ms,
			  int64_t twice_ms)
{
	size_t index = reported_seen_find(heard, source);
	return index != HEARD_MAX && llabs(at_ms - heard->at_ms[index]) > twice_ms;
}

void reported_seen_add(struct seen_by *heard, uint32_t source, int64_t at_ms)
{
	size_t index = reported_seen_find(heard, source);
	if (index == HEARD_MAX) {
		index = heard->count++ % HEARD_MAX;
		heard->sources[index] = source;
	}
	heard->at_ms[index] = at_ms;
}
