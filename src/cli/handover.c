/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter handover`: summarizes a shift for the next operator on call. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/journal.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "cli/chosen_history.h"
#include "cli/past_outages.h"
#include "config/settings.h"
#include "engine/collect_logs.h"
#include "engine/read_once.h"
#include "engine/replay/replay.h"
#include "engine/stored/owners.h"
#include "engine/stored/state.h"
#include "history/archives/saved_history.h"
#include "history/timeline/audit_read.h"
#include "model/problem.h"
#include "report/handover.h"

#define TIMEOUT_MS 10000
/* The default span. */
#define SHIFT_MS ((int64_t)8 * 3600 * 1000)
/* The journal has the time of an action in milliseconds, the audit log in seconds. */
#define SAME_MS 2000

/* Adds the current problems and leftovers. Sets the cluster's own name, under which actions are logged. False
 * if nothing could be read. */
static bool handover_add_problems(struct handover *handover, const struct settings *settings,
				  const struct simulation *saved, struct error *err)
{
	const struct read_once_options options = {
		.timeout_ms = settings_ms(settings, OPT_TIMEOUT, TIMEOUT_MS),
		.acks = saved == NULL,
		.explains_fencing = saved == NULL,
		.simulation = saved,
	};
	struct read_once *reading = read_once_run(settings, &options, err);
	if (reading == NULL)
		return false;
	const struct world world = read_once_world(reading);
	const struct problems *problems = world.clusters[0].problems;
	const struct cluster *cluster = world.clusters[0].cluster;
	handover->cluster = arena_strdup(settings->arena, world.clusters[0].name);
	handover->journal_name = owners_find(OWNERS_ACTIONS(handover->cluster),
					     world.clusters[0].site, settings->arena);
	for (size_t i = 0; problems != NULL && i < problems->count; i++) {
		const struct problem *problem = &problems->items[i];
		const bool left = problem_is_leftover(problems, problem);
		handover_add(handover, &(struct handover_item){
					       .part = left ? HANDOVER_LEFT : HANDOVER_WRONG,
					       .at_ms = problem->since_ms,
					       .severity = problem->severity,
					       .subject = problem->subject,
					       .named = problem->statement.name != NULL,
					       .text = problem->text,
					       .by = problem->acked_by,
					       .until_ms = problem->acked_until_ms,
				       });
	}
	bool ok = cluster != NULL && (cluster->pacemaker != NULL || cluster->corosync != NULL ||
				      cluster->proxy_count > 0);
	if (!ok)
		error_set(err, "cluster status is unavailable");
	read_once_free(reading);
	return ok;
}

/* Reads the audit logs of this host and of the nodes, as far as permitted. */
static void handover_read_audits(struct handover *handover, const struct settings *settings,
				 struct arena *arena, struct vec *actions)
{
	const struct cluster_settings *asked = &settings->clusters[0];
	struct bytes text = { 0 };
	struct error err;
	const char *own = state_path("audit.log", NULL, arena, &err);
	if (own == NULL || !state_read_text(own, &text, &err))
		handover_note(handover, "your own actions are unavailable: %s", err.text);
	audit_read(text.data, text.len, arena, actions);
	bytes_done(&text);
	if (asked->pacemaker.kind != SOURCE_AUTO && !source_is_live(&asked->pacemaker))
		return;
	struct saved_history *saved =
		collect_history(settings, asked, GATHER_ACTIONS, handover->from_ms, &err);
	if (saved == NULL)
		return;
	for (size_t i = 0; i < saved->document_count; i++) {
		size_t first = actions->count;
		if (saved->documents[i].form != SAVED_ACTIONS)
			continue;
		if (saved_history_read(saved, i, &text, &err))
			audit_read(text.data, text.len, arena, actions);
		bytes_done(&text);
		/* On a node itself, the cluster is called "local". */
		struct audit_action *items = actions->items;
		for (; first < actions->count; first++) {
			if (strcmp(items[first].cluster, "local") == 0)
				items[first].cluster = handover->cluster;
		}
	}
	for (size_t i = 0; i < saved->note_count; i++)
		handover_note(handover, "other users' actions may be incomplete: %s",
			      saved->notes[i]);
	saved_history_free(saved);
}

/* Whether the journal of this user or an earlier line has this action, too: the audit file and syslog have the same lines. */
static bool handover_is_known(const struct journal *journal, const struct audit_action *actions,
			      size_t at)
{
	const struct audit_action *action = &actions[at];
	for (size_t i = 0; i < journal->entries.count; i++) {
		const struct journal_entry *entry = journal_entry_at(journal, i);
		if (same_text(entry->command, action->command) &&
		    llabs(entry->id - action->at_ms) <= SAME_MS)
			return true;
	}
	for (size_t i = 0; i < at; i++) {
		if (actions[i].at_ms == action->at_ms &&
		    strcmp(actions[i].user, action->user) == 0 &&
		    strcmp(actions[i].command, action->command) == 0)
			return true;
	}
	return false;
}

static void handover_add_done(struct handover *handover, int64_t at_ms, const char *by,
			      const char *text)
{
	const struct handover_item item = { .part = HANDOVER_DONE,
					    .at_ms = at_ms,
					    .severity = SEVERITY_INFO,
					    .text = text,
					    .by = by };
	handover_add(handover, &item);
}

static void handover_add_audits(struct handover *handover, const struct settings *settings,
				const struct journal *journal)
{
	struct arena *arena = arena_new();
	struct vec all = { 0 };
	handover_read_audits(handover, settings, arena, &all);
	const struct audit_action *actions = all.items;
	for (size_t i = 0; i < all.count; i++) {
		const struct audit_action *action = &actions[i];
		if (action->at_ms < handover->from_ms || action->at_ms > handover->to_ms ||
		    strcmp(action->cluster, handover->cluster) != 0 ||
		    handover_is_known(journal, actions, i))
			continue;
		handover_add_done(handover, action->at_ms, action->user,
				  arena_printf(arena, "%s (%s)", action->command,
					       text_or(action->outcome, "no outcome recorded")));
	}
	vec_done(&all);
	arena_free(arena);
}

/* Adds the actions with holter: of this user, and of others if their logs are readable. */
static void handover_add_actions(struct handover *handover, const struct settings *settings)
{
	static const char *const outcomes[JOURNAL_STATE_COUNT] = {
		[JOURNAL_BEGUN] = "interrupted",
		[JOURNAL_DONE] = "done",
		[JOURNAL_STOPPED] = "stopped early",
		[JOURNAL_UNDONE] = "later undone",
	};
	struct journal journal;
	struct error err;
	if (!journal_read(&journal, text_or(handover->journal_name, handover->cluster), &err))
		handover_note(handover, "the actions on this cluster are unavailable: %s",
			      err.text);
	for (size_t i = 0; i < journal.entries.count; i++) {
		const struct journal_entry *entry = journal_entry_at(&journal, i);
		char text[1024];
		if (entry->id < handover->from_ms || entry->id > handover->to_ms)
			continue;
		snprintf(text, sizeof(text), "%s (%s%s%s)", entry->summary,
			 entry->under_way ? "in progress" : outcomes[entry->state],
			 entry->measured == NULL ? "" : ": ", text_or(entry->measured, ""));
		handover_add_done(handover, entry->id, entry->user, text);
	}
	handover_add_audits(handover, settings, &journal);
	journal_done(&journal);
}

/* Adds an event and all its consequences as one line, with the worst severity among them. */
static void handover_add_group(struct handover *handover, const struct incidents *incidents,
			       size_t root)
{
	const struct timeline *timeline = incidents->timeline;
	const struct event_groups *groups = &incidents->groups;
	enum severity severity = timeline->events[root].severity;
	char text[1024];
	for (size_t at = groups->first[root]; at != TIMELINE_NO_CAUSE; at = groups->next[at])
		severity = severity_worse(severity, timeline->events[at].severity);
	handover_add(handover,
		     &(struct handover_item){
			     .part = HANDOVER_HAPPENED,
			     .at_ms = timeline->events[root].at_ms,
			     .severity = severity,
			     .subject = timeline->events[root].subject,
			     .named = true,
			     .text = event_group_text(timeline, groups, root, text, sizeof(text)),
		     });
}

static void handover_add_incident(struct handover *handover, const struct incidents *incidents,
				  const struct incident *incident)
{
	char text[1024];
	char what[1024];
	handover_add(handover,
		     &(struct handover_item){
			     .part = HANDOVER_HAPPENED,
			     .at_ms = incident->from_ms,
			     .severity = incident->severity,
			     .shown = incident->shown,
			     .incident = true,
			     .missed = incident->outage_count > 0,
			     /* Outages are never combined: each has its own duration. */
			     .what = incident->outage_count > 0 ? NULL
								: incident_what(incidents, incident,
										what, sizeof(what)),
			     .subject = incidents->timeline->events[incident->main].subject,
			     .named = true,
			     .text = incident_line(incidents, incident, text, sizeof(text)),
		     });
}

static void handover_add_past(struct handover *handover, const struct settings *settings,
			      struct saved_history *saved, struct saved_history *recording)
{
	for (size_t i = 0; i < saved->note_count; i++)
		handover_note(handover, "%s", saved->notes[i]);
	const struct timeline_span span = { handover->from_ms, handover->to_ms };
	struct past_outages outages = past_outages_read_live(
		saved, recording, &settings->clusters[0], &span, CLOCK_UNKNOWN);
	const struct incidents *incidents = &outages.incidents;
	/* An incident is one line, with everything that belongs to it. */
	for (size_t i = 0; i < incidents->timeline->count; i++) {
		const size_t of = incidents->of[i];
		if (of != INCIDENT_NONE && incidents->items[of].main == i)
			handover_add_incident(handover, incidents, &incidents->items[of]);
		else if (of == INCIDENT_NONE && incidents->groups.roots[i] == i)
			handover_add_group(handover, incidents, i);
	}
	if (outages.timeline->assumed.is_used)
		handover_note(handover, "%s", time_zones_describe(&outages.timeline->assumed));
	past_outages_done(&outages);
	for (size_t i = 0; i < saved->silence_count; i++) {
		const struct saved_silence *silence = &saved->silences[i];
		if (!silence->is_harmless)
			handover_silence(handover, silence->source, silence->reason,
					 silence->from_ms, silence->to_ms);
	}
}

/* Adds the events, or a note if they are unknown. */
static void handover_add_recorded(struct handover *handover, const struct settings *settings)
{
	struct error err;
	struct chosen_past past =
		chosen_past_read_recorded(settings, handover->from_ms, handover->to_ms, &err);
	struct saved_history *saved = past.saved;
	if (saved != NULL)
		handover_add_past(handover, settings, saved, past.recording);
	else
		handover_note(handover, "events are unavailable: %s", err.text);
	handover->unknown[HANDOVER_HAPPENED] = saved == NULL;
	chosen_past_done(&past);
}

static void handover_note_unread(struct handover *handover, const char *reason)
{
	handover_note(handover, "current problems are unavailable: %s", reason);
	handover->unknown[HANDOVER_WRONG] = true;
	handover->unknown[HANDOVER_LEFT] = true;
}

/* Returns whether the cluster could be read. */
static bool handover_add_live(struct handover *handover, const struct settings *settings)
{
	struct error err;
	handover->cluster = cluster_settings_name(&settings->clusters[0]);
	bool read = handover_add_problems(handover, settings, NULL, &err);
	if (!read)
		handover_note_unread(handover, err.text);
	handover_add_actions(handover, settings);
	handover_add_recorded(handover, settings);
	return read;
}

/* The same as of the end of saved data. That may be from any cluster, so this user's journal says nothing about it. */
static bool handover_add_saved(struct handover *handover, const struct settings *settings,
			       struct saved_history *saved)
{
	struct error err = { "only logs were found" };
	const struct cluster_settings like = { .name = saved->cluster,
					       .zone = settings_zone(settings) };
	handover->cluster = CLUSTER_UNNAMED;
	handover_add_past(handover, settings, saved, NULL);
	struct replay *replay = replay_new(saved, &like, false);
	bool read = replay_to_ms(replay) != CLOCK_UNKNOWN &&
		    handover_add_problems(handover, settings, replay_simulation(replay), &err);
	replay_free(replay);
	if (!read)
		handover_note_unread(handover, err.text);
	if (cluster_settings_is_unnamed(handover->cluster))
		handover->cluster = settings->args[0];
	handover->unknown[HANDOVER_DONE] = true;
	handover_note(handover, "operator actions are not part of saved data");
	return read;
}

static int64_t handover_end_ms(const struct saved_history *saved)
{
	int64_t end_ms = saved->until_ms != CLOCK_UNKNOWN ? saved->until_ms : chosen_end_ms(saved);
	return end_ms == CLOCK_UNKNOWN ? clock_wall_ms() : end_ms;
}

/* `saved`: saved data; NULL: the live cluster. */
static int handover_print(const struct settings *settings, struct saved_history *saved)
{
	struct error err;
	struct handover handover = { .to_ms = saved == NULL ? clock_wall_ms()
							    : handover_end_ms(saved) };
	handover.from_ms = handover.to_ms - SHIFT_MS;
	if (!chosen_moment(settings, OPT_SINCE, handover.to_ms, &handover.from_ms, &err))
		return error_tell(&err, EXIT_USAGE);
	clock_show_zone(settings_zone(settings));
	bool read = saved == NULL ? handover_add_live(&handover, settings)
				  : handover_add_saved(&handover, settings, saved);
	bool ok = handover_write(&handover, settings_text(settings, OPT_FORMAT), stdout, &err);
	handover_done(&handover);
	if (!ok)
		return error_tell(&err, EXIT_USAGE);
	return read ? EXIT_SUCCESS : EXIT_NOT_READ;
}

int handover_run(const struct settings *settings)
{
	struct error err;
	if (settings->arg_count == 0 && !settings_check_one_cluster(settings, &err))
		return error_tell(&err, EXIT_USAGE);
	if (settings->arg_count == 0)
		return handover_print(settings, NULL);
	struct saved_history *saved = saved_history_open(settings->args[0], &err);
	if (saved == NULL)
		return error_tell(&err, EXIT_NOT_READ);
	int status = handover_print(settings, saved);
	saved_history_free(saved);
	return status;
}
