/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/problems/recovery.h"

#include <string.h>

#include "base/clock.h"
#include "base/same.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/wording/sentence.h"
#include "model/problem.h"

/* Pacemaker repeats the fencing of a lost node within minutes: an older failure belongs to another loss. */
#define TRIES_MS ((int64_t)3600 * 1000)

/* Whether a problem or one of its effects, which follow it in the list, is about a resource. */
static bool recovery_has_resource(const struct problems *problems, size_t cause, const char *id)
{
	for (size_t i = cause, end = problem_effects_end(problems, cause); i < end; i++) {
		if (subject_is_of_resource(&problems->items[i].about, id))
			return true;
	}
	return false;
}

static int64_t recovery_earlier(int64_t a, int64_t b)
{
	return a < 0 || (b >= 0 && b < a) ? b : a;
}

/* The time at which the pending operation of this resource began, or -1. */
static int64_t recovery_pending_since(const struct world_cluster *wc, const char *id)
{
	const struct problems *problems = wc->problems;
	int64_t since = -1;
	for (size_t i = 0; i < problems->held_count && wc->history != NULL; i++) {
		const struct problem_held *held = &problems->held[i];
		if (held->id == PROBLEM_OPERATION_PENDING_LONG && same_text(held->resource, id))
			since = recovery_earlier(since, history_seen_ms(wc->history,
									problem_code_name(held->id),
									held->subject));
	}
	return since;
}

/* Whether fencing this node has failed before, and not so long ago that it was for another loss. The newest fencing comes first. */
static bool recovery_has_failed_before(const struct pacemaker *pacemaker, const char *node,
				       int64_t now_ms)
{
	const struct pcmk_fencing *last = pcmk_last_fenced(pacemaker, node);
	for (size_t i = 0; i < pacemaker->fencing_count && &pacemaker->fencing[i] != last; i++) {
		const struct pcmk_fencing *f = &pacemaker->fencing[i];
		if (same_text(f->target, node) && f->outcome == PCMK_FENCING_FAILED &&
		    (f->completed.ms < 0 || now_ms - f->completed.ms < TRIES_MS))
			return true;
	}
	return false;
}

bool recovery_is_active(const struct world_cluster *wc)
{
	const struct pacemaker *pacemaker = wc->cluster == NULL ? NULL : wc->cluster->pacemaker;
	if (pacemaker == NULL)
		return false;
	for (size_t i = 0; i < pacemaker->fencing_count; i++) {
		if (pacemaker->fencing[i].outcome == PCMK_FENCING_PENDING)
			return true;
	}
	return wc->cluster->under_way > 0;
}

/* Describes what Pacemaker does about a lost node, or about another problem. */
static struct statement recovery_describe(bool of_node, bool is_fencing, bool has_failed_before)
{
	struct statement said = { .name = "Pacemaker", .verb = VERB_IS };
	if (is_fencing && has_failed_before) {
		said.verb = VERB_KEEPS;
		said.state = "trying to fence it";
	} else if (is_fencing) {
		said.state = "fencing it";
	} else {
		said.state = of_node ? "moving resources" : "working on it";
	}
	return said;
}

const struct statement *recovery_statement(const struct world_cluster *wc, size_t cause,
					   int64_t now_ms, struct arena *arena)
{
	const struct pacemaker *pacemaker = wc->cluster == NULL ? NULL : wc->cluster->pacemaker;
	const struct problem *problem = &wc->problems->items[cause];
	if (pacemaker == NULL || problem->severity < SEVERITY_WARNING)
		return NULL;
	/* The problem's sentence may contain it already. */
	if (problem->under_way)
		return NULL;
	/* Resources of a lost node are started on other nodes. */
	const char *node = subject_node(&problem->about);
	bool of_node = cluster_node_find(wc->cluster, node) != NULL;
	bool active = of_node && pcmk_fencing_of(pacemaker, node, PCMK_FENCING_PENDING) != NULL;
	struct statement said = recovery_describe(
		of_node, active, active && recovery_has_failed_before(pacemaker, node, now_ms));
	int64_t since = active ? problem->since_ms : -1;
	for (size_t i = 0; i < pacemaker->resource_count; i++) {
		const struct pcmk_resource *r = &pacemaker->resources[i];
		/* A resource that is only monitored runs already. */
		if (r->id == NULL || !pcmk_is_under_way(r) ||
		    (of_node ? r->role < PCMK_ROLE_STARTING
			     : !recovery_has_resource(wc->problems, cause, r->id)))
			continue;
		active = true;
		since = recovery_earlier(since, recovery_pending_since(wc, r->id));
	}
	if (!active)
		return NULL;
	if (since >= 0 && now_ms - since >= 1000)
		said.reason = arena_printf(arena, "for %s",
					   CLOCK_DURATION((now_ms - since) / 1000 * 1000));
	return arena_copy(arena, &said, 1, sizeof(said));
}

const char *recovery_words(const struct world_cluster *wc, size_t cause, int64_t now_ms,
			   struct arena *arena)
{
	const struct statement *said = recovery_statement(wc, cause, now_ms, arena);
	return said == NULL ? NULL : sentence_whole(said, arena);
}
