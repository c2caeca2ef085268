/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes one event of a Pacemaker daemon that has ended and was started again at once. */

#include "history/timeline/steps.h"

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "history/timeline/event.h"
#include "history/timeline/reported.h"

/* pacemakerd restarts a daemon at once, and the others see the node again within this time. No machine boots that fast. */
#define RESPAWN_MS 5000
/* The others notice its end, and its return, within this time. A node that is lost later was lost for another reason. */
#define LOSS_MS 2000
/* A loss because of the daemon can lead to fencing within this time. */
#define FENCING_MS ((int64_t)10 * 60 * 1000)

/* Whether pacemakerd starts this program. NULL is none. */
static bool respawn_is_daemon(const char *process)
{
	return process != NULL &&
	       (text_has_prefix(process, "pacemaker-") ||
		text_is_choice("crmd|cib|lrmd|attrd|stonith-ng|stonithd|pengine", process));
}

static bool respawn_is_of(const struct timeline_event *event, const struct timeline_clue *ended,
			  int64_t within_ms)
{
	return same_text(event->node, ended->node) &&
	       event->at_ms + event->within_ms >= ended->at_ms - 1000 &&
	       event->at_ms <= ended->at_ms + within_ms;
}

/* Whether the cluster had used the node again before this time. */
static bool respawn_was_used(const struct reported *reported, const struct timeline_clue *ended,
			     int64_t until_ms)
{
	VEC_FOREACH (const struct reported_operation, o, &reported->operations) {
		if (same_text(o->node, ended->node) && o->ended_ms > ended->at_ms + RESPAWN_MS &&
		    o->ended_ms < until_ms - RESPAWN_MS)
			return true;
	}
	return false;
}

/* The time of the node's first event of this kind from `from_ms` on; INT64_MAX: there was none. */
static int64_t respawn_find(const struct vec *events, enum timeline_kind kind, const char *node,
			    int64_t from_ms)
{
	int64_t first_ms = INT64_MAX;
	VEC_FOREACH (const struct timeline_event, event, events) {
		if (event->kind == kind && event->at_ms >= from_ms && event->at_ms < first_ms &&
		    same_text(event->node, node))
			first_ms = event->at_ms;
	}
	return first_ms;
}

/* Whether the node was fenced because of the daemon. If it was lost again after its return, and the others knew of that, it was fenced for
 * that. */
static bool respawn_was_fenced(const struct reported *reported, const struct vec *events,
			       const struct timeline_clue *ended, int64_t back_ms)
{
	int64_t fenced_ms = respawn_find(events, TIMELINE_FENCED, ended->node, ended->at_ms - 1000);
	int64_t again_ms = respawn_find(events, TIMELINE_NODE_LOST, ended->node, back_ms + LOSS_MS);
	return fenced_ms <= ended->at_ms + FENCING_MS &&
	       again_ms > fenced_ms - reported->silence_ms &&
	       !respawn_was_used(reported, ended, fenced_ms);
}

static void respawn_merge(struct reported *reported, struct vec *events,
			  const struct timeline_clue *ended, int64_t back_ms)
{
	struct timeline_event *items = events->items;
	struct timeline_event restart = { .kind = TIMELINE_KIND_COUNT };
	size_t kept = 0;
	for (size_t i = 0; i < events->count; i++) {
		bool is_part = (items[i].kind == TIMELINE_NODE_LOST ||
				items[i].kind == TIMELINE_NODE_JOINED) &&
			       respawn_is_of(&items[i], ended, back_ms + LOSS_MS - ended->at_ms);
		if (is_part &&
		    (restart.kind == TIMELINE_KIND_COUNT || items[i].kind == TIMELINE_NODE_LOST))
			restart = items[i];
		if (!is_part)
			items[kept++] = items[i];
	}
	events->count = kept;
	restart.kind = TIMELINE_PACEMAKER_STARTED;
	restart.severity = SEVERITY_WARNING;
	restart.at_ms = restart.began_ms = ended->at_ms;
	restart.within_ms = 0;
	restart.detail = ended->text;
	restart.reasons = (struct clue_reasons){ { ended->text }, { clue_fact(ended) } };
	restart.has_only_reasons = true;
	restart.text = arena_printf(reported->arena, "Pacemaker restarted on %s (%s)", ended->node,
				    ended->text);
	VEC_PUSH(events, struct timeline_event, restart);
}

/* A node that is lost without a known reason, but goes on with its log, works until it is fenced: only its corosync hangs. */
static void respawn_mark_hung(const struct reported *reported, struct vec *events)
{
	VEC_FOREACH (struct timeline_event, event, events) {
		if (event->kind != TIMELINE_NODE_LOST || event->detail != NULL)
			continue;
		const char *node = event->node;
		int64_t lost_ms = event->at_ms;
		const struct node_time *line =
			node_times_next(&reported->last_lines, node, lost_ms + LOSS_MS);
		if (line != NULL &&
		    line->at_ms < respawn_find(events, TIMELINE_FENCED, node, lost_ms) &&
		    line->at_ms < respawn_find(events, TIMELINE_NODE_JOINED, node, lost_ms))
			event->flags |= TIMELINE_SERVES_ON;
	}
}

void respawns_merge(struct reported *reported, struct vec *events)
{
	VEC_FOREACH (const struct timeline_clue, clue, &reported->clues) {
		if (clue->kind != CLUE_KILLED || clue->node == NULL)
			continue;
		int64_t back_ms =
			respawn_find(events, TIMELINE_NODE_JOINED, clue->node, clue->at_ms - 1000);
		if (respawn_is_daemon(clue->process) && back_ms <= clue->at_ms + RESPAWN_MS &&
		    !respawn_was_fenced(reported, events, clue, back_ms)) {
			respawn_merge(reported, events, clue, back_ms);
			continue;
		}
		/* Resources do not end with a daemon of the cluster: they work until their node is fenced. */
		VEC_FOREACH (struct timeline_event, event, events) {
			if (event->kind == TIMELINE_NODE_LOST &&
			    respawn_is_of(event, clue, LOSS_MS))
				event->flags |= TIMELINE_SERVES_ON;
		}
	}
	respawn_mark_hung(reported, events);
}
