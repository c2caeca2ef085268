/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Replays a whole saved history in the background, to find its events and severity over time. */

#include "engine/replay/scan.h"

#include <stdlib.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/num.h"
#include "diagnosis/changes/diff.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/past_coverage.h"
#include "diagnosis/rules/problems.h"
#include "engine/replay/replay_state.h"
#include "model/join/join.h"

static void scan_add_moment(struct vec *moments, int64_t at_ms, int64_t from_ms, int64_t to_ms)
{
	if (at_ms >= 0 && at_ms >= from_ms && at_ms < to_ms)
		VEC_PUSH(moments, int64_t, at_ms);
}

struct vec scan_moments_find(const struct saved_history *saved, int64_t from_ms, int64_t to_ms)
{
	struct vec moments = { 0 };
	for (size_t i = 0; i < saved->document_count; i++) {
		if (saved_history_is_state(&saved->documents[i]) ||
		    saved->documents[i].form == SAVED_MOUNTS ||
		    saved->documents[i].form == SAVED_NETWORK ||
		    saved->documents[i].form == SAVED_DIAGNOSIS)
			scan_add_moment(&moments, saved->documents[i].at_ms, from_ms, to_ms);
	}
	for (size_t i = 0; i < saved->silence_count; i++) {
		scan_add_moment(&moments, saved->silences[i].from_ms, from_ms, to_ms);
		scan_add_moment(&moments, saved->silences[i].to_ms, from_ms, to_ms);
	}
	int64_t *items = moments.items;
	size_t kept = 0;
	vec_sort(&moments, sizeof(*items), num_cmp);
	for (size_t i = 0; items != NULL && i < moments.count; i++) {
		if (kept == 0 || items[i] != items[kept - 1])
			items[kept++] = items[i];
	}
	moments.count = kept;
	return moments;
}

enum step {
	STEP_NEXT = 0,
	STEP_READ,
	STEP_JOIN,
	STEP_OBSERVE,
	STEP_JUDGE,
	STEP_COMPARE,
	STEP_END,
};

struct scan {
	const struct saved_history *saved;
	const struct cluster_settings *settings;
	struct vec times; /* int64_t: when something can have changed */
	size_t next; /* index of `times` */
	/* A moment at which nothing has changed, but which is judged, too; INT64_MAX: none. */
	int64_t due_ms;
	int64_t to_ms;
	size_t gap; /* index of the next silence */
	struct replay_state *replay_state;
	uint64_t seq;

	enum step step;
	struct cluster_join *join;
	struct cluster *joined;
	struct observation *observation;
	struct rule_context *context;
	struct diff *diff;
	struct event_list changes;

	struct cluster *cluster; /* of the moment before */
	struct history *history;
	struct events *events;
	struct vec moments; /* struct world_moment */
};

struct scan *scan_new(const struct saved_history *saved, const struct cluster_settings *cluster,
		      int64_t from_ms, int64_t to_ms)
{
	struct scan *scan = xcalloc(1, sizeof(*scan));
	scan->saved = saved;
	scan->settings = cluster;
	scan->replay_state = replay_state_new(saved, cluster->zone);
	scan->replay_state->states_only = true;
	scan->history = history_new();
	scan->history->is_replay = true;
	scan->events = events_new();
	scan->times = scan_moments_find(saved, from_ms, to_ms);
	scan->to_ms = to_ms;
	scan->due_ms = INT64_MAX;
	scan_skip_to(scan, from_ms);
	return scan;
}

void scan_skip_to(struct scan *scan, int64_t at_ms)
{
	const int64_t *times = scan->times.items;
	if (at_ms <= scan->saved->from_ms || at_ms <= scan->replay_state->at_ms)
		return;
	while (scan->next < scan->times.count && times[scan->next] < at_ms)
		scan->next++;
	scan->due_ms = at_ms;
}

void scan_free(struct scan *scan)
{
	if (scan == NULL)
		return;
	if (scan->join != NULL)
		join_cluster_cancel(scan->join);
	if (scan->observation != NULL)
		history_observe_end(scan->observation);
	if (scan->context != NULL)
		problems_cancel(scan->context);
	if (scan->diff != NULL)
		diff_end(scan->diff);
	event_list_done(&scan->changes);
	cluster_free(scan->joined);
	cluster_free(scan->cluster);
	history_free(scan->history);
	events_free(scan->events);
	replay_state_free(scan->replay_state);
	vec_done(&scan->times);
	vec_done(&scan->moments);
	free(scan);
}

/* Adds a moment for each gap in the recording: until the next document nothing is known. */
static void scan_mark_gaps(struct scan *scan, int64_t until_ms)
{
	for (; scan->gap < scan->saved->silence_count; scan->gap++) {
		const struct saved_silence *gap = &scan->saved->silences[scan->gap];
		if (gap->source != NULL)
			continue;
		if (gap->from_ms >= until_ms)
			return;
		VEC_ADD(&scan->moments, struct world_moment, .at_ms = gap->from_ms,
			.severity = SEVERITY_UNKNOWN);
	}
}

/* Takes the next moment off the list; INT64_MAX: there is none. */
static int64_t scan_take_moment(struct scan *scan)
{
	const int64_t *times = scan->times.items;
	const int64_t due_ms = scan->due_ms;
	size_t first = scan->next;
	scan->due_ms = INT64_MAX;
	if (first == scan->times.count || due_ms < times[first])
		return due_ms < scan->to_ms && due_ms <= scan->saved->until_ms ? due_ms : INT64_MAX;
	while (scan->next < scan->times.count && times[scan->next] <= times[first] + SCAN_MOMENT_MS)
		scan->next++;
	return times[scan->next - 1];
}

/* Whether nothing was recorded from the moment of the replay state on. */
static bool scan_is_in_gap(const struct scan *scan)
{
	return saved_history_silences_find(scan->replay_state->silences, NULL) != NULL;
}

/* Whether the next state follows so soon that the current one may be a moment of a change. At the end of the data nobody
 * could tell whether it was. */
static bool scan_is_followed_soon(const struct scan *scan)
{
	const struct saved_history *saved = scan->saved;
	const int64_t until_ms = scan->replay_state->at_ms + SCAN_SETTLE_MS;
	for (size_t i = scan->replay_state->next;
	     i < saved->document_count && saved->documents[i].at_ms < until_ms; i++) {
		if (saved_history_is_state(&saved->documents[i]))
			return until_ms <= saved->until_ms;
	}
	return false;
}

static bool scan_begin_moment(struct scan *scan)
{
	int64_t at_ms = scan_take_moment(scan);
	if (at_ms == INT64_MAX)
		return false;
	bool was_watched = scan->saved->watched && !scan_is_in_gap(scan);
	scan_mark_gaps(scan, at_ms);
	replay_state_go_to(scan->replay_state, at_ms);
	/* A saved history has only the changes, but the rules wait for the end of a move only if
	 * the cluster is checked often. */
	if (was_watched || scan_is_followed_soon(scan))
		history_confirm(scan->history, at_ms);
	return true;
}

/* Plans to judge again when the first finding that is held back has settled: no document may come by then. A skip comes first. */
static void scan_await_held(struct scan *scan, const struct problems *problems)
{
	if (scan->due_ms != INT64_MAX || scan_is_in_gap(scan))
		return;
	for (size_t i = 0; i < problems->held_count; i++) {
		const struct problem_held *held = &problems->held[i];
		int64_t due_ms =
			history_seen_ms(scan->history, problem_code_name(held->id), held->subject) +
			SCAN_SETTLE_MS;
		if (due_ms > scan->replay_state->at_ms && due_ms < scan->due_ms)
			scan->due_ms = due_ms;
	}
}

static enum step scan_read_sources(struct scan *scan, int64_t budget_us)
{
	if (replay_state_read_step(scan->replay_state, budget_us))
		return STEP_READ;
	struct snapshot *snapshot = replay_state_snapshot(scan->replay_state, ++scan->seq);
	snapshot->cluster_name = scan->settings->name;
	snapshot->rules = scan->settings->applications;
	snapshot->rule_count = scan->settings->application_count;
	snapshot->purposes = scan->settings->purposes;
	snapshot->purpose_count = scan->settings->purpose_count;
	scan->join = join_begin(snapshot, scan->settings->aliases, scan->settings->alias_count);
	snapshot_unref(snapshot);
	return STEP_JOIN;
}

static enum step scan_join(struct scan *scan, int64_t budget_us)
{
	if (join_cluster_step(scan->join, budget_us))
		return STEP_JOIN;
	scan->joined = join_cluster_end(scan->join);
	scan->join = NULL;
	if (scan->cluster != NULL)
		old_values_compare(&scan->history->old_values, scan->cluster, scan->joined,
				   scan->replay_state->at_ms);
	scan->observation =
		history_observe_begin(scan->history, scan->joined, scan->replay_state->at_ms);
	return STEP_OBSERVE;
}

static enum step scan_observe(struct scan *scan, int64_t budget_us)
{
	if (history_observe_step(scan->observation, budget_us))
		return STEP_OBSERVE;
	history_observe_end(scan->observation);
	scan->observation = NULL;
	scan->context =
		problems_begin(scan->joined, scan->history, scan->replay_state->at_ms, NULL);
	return STEP_JUDGE;
}

/* `verdict`: that of the rules, which counts only if none was recorded. */
static void scan_note_moment(struct scan *scan, enum severity verdict)
{
	struct world_moment moment = { .at_ms = scan->replay_state->at_ms, .severity = verdict };
	struct bytes text = { 0 };
	if (replay_state_read_diagnosis(scan->replay_state, &text, &moment.severity) &&
	    scan->moments.count > 0) {
		const struct world_moment *last = vec_last(&scan->moments, sizeof(*last));
		moment.changed = last->severity != moment.severity;
	}
	if (moment.severity <= SEVERITY_INFO &&
	    past_coverage_may_hide_outage(scan->joined, text.len > 0))
		moment.severity = SEVERITY_UNKNOWN;
	VEC_PUSH(&scan->moments, struct world_moment, moment);
	bytes_done(&text);
}

static enum step scan_judge(struct scan *scan, int64_t budget_us)
{
	if (problems_step(scan->context, budget_us))
		return STEP_JUDGE;
	struct problems *problems = problems_end(scan->context);
	scan->context = NULL;
	scan_note_moment(scan, problems->verdict);
	history_note(scan->history, problems, scan->replay_state->at_ms);
	scan_await_held(scan, problems);
	problems_free(problems);
	if (scan->cluster == NULL)
		return STEP_END;
	scan->diff = diff_begin(scan->cluster, scan->joined, &scan->changes);
	return STEP_COMPARE;
}

static enum step scan_compare(struct scan *scan, int64_t budget_us)
{
	if (diff_step(scan->diff, budget_us))
		return STEP_COMPARE;
	diff_end(scan->diff);
	scan->diff = NULL;
	return STEP_END;
}

static enum step scan_end(struct scan *scan)
{
	struct world_moment *moment = vec_last(&scan->moments, sizeof(*moment));
	moment->changed = moment->changed || scan->cluster == NULL || scan->changes.count > 0;
	if (scan->cluster != NULL)
		events_add(scan->events, &scan->changes, scan->history, scan->replay_state->at_ms);
	event_list_done(&scan->changes);
	cluster_free(scan->cluster);
	scan->cluster = scan->joined;
	scan->joined = NULL;
	return STEP_NEXT;
}

bool scan_step(struct scan *scan, int64_t budget_us)
{
	int64_t end_us = clock_mono_us() + budget_us;
	do {
		switch (scan->step) {
		case STEP_NEXT:
			if (!scan_begin_moment(scan))
				return false;
			scan->step = STEP_READ;
			break;
		case STEP_READ: scan->step = scan_read_sources(scan, budget_us); break;
		case STEP_JOIN: scan->step = scan_join(scan, budget_us); break;
		case STEP_OBSERVE: scan->step = scan_observe(scan, budget_us); break;
		case STEP_JUDGE: scan->step = scan_judge(scan, budget_us); break;
		case STEP_COMPARE: scan->step = scan_compare(scan, budget_us); break;
		case STEP_END: scan->step = scan_end(scan); break;
		}
	} while (clock_mono_us() < end_us);
	return true;
}

const struct world_moment *scan_moments(const struct scan *scan, size_t *count)
{
	*count = scan->moments.count;
	return scan->moments.items;
}

const struct events *scan_events(const struct scan *scan)
{
	return scan->events;
}

struct history *scan_take_history(struct scan *scan)
{
	struct history *history = scan->history;
	scan->history = NULL;
	return history;
}
