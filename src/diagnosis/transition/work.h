/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The running transition in the detail that the rules need: the part of each resource in it. */

#pragma once

#include "model/cluster.h"
#include "model/running_transition.h"

struct history;

/* Actions and events that are at most this far apart belong together. The records have gaps, since
 * each action replaces the last one of its instance. */
#define WORK_GAP_MS INT64_C(30000)

/* The part of a clone, a bundle or a single primitive in the transition. */
struct unit_work {
	const struct pcmk_resource *behind; /* a busy leaf, its own or one that it needs; or NULL */
	const struct pcmk_failure *failure; /* a recent one, also of what it needs; or NULL */
	uint32_t starts; /* that have not begun */
	uint32_t promotions;
	bool is_busy; /* it has a pending action */
	bool is_involved; /* Pacemaker has acted on it, or on something that it needs */
	bool is_awaited; /* a stopped resource needs its pending action */
	bool is_up; /* an instance is running, and is not told to stop */
	bool is_promoted;
	bool is_entered; /* by the search through the constraints */
	bool is_judged;
};

struct pacemaker_work {
	/* The caller sets these. */
	const struct cluster *cluster;
	const struct history *history; /* or NULL */
	int64_t now_ms; /* of the status, or CLOCK_UNKNOWN */
	struct arena *arena; /* of the transition */
	struct arena *scratch;

	struct running_transition *transition; /* NULL: Pacemaker is idle, and the rest is void */
	struct unit_work *units; /* by the index of pcmk_unit() */
	int64_t acted_ms; /* when the last action ended, or -1 */
	bool has_stops;
};

static inline struct unit_work *work_unit(const struct pacemaker_work *work, size_t resource)
{
	return &work->units[pcmk_unit(work->cluster->pacemaker, resource)];
}

static inline bool work_is_left(const struct unit_work *unit)
{
	return unit->is_busy || unit->starts + unit->promotions > 0;
}

static inline bool work_has_gained_node(const struct pacemaker_work *work)
{
	const enum trigger_kind trigger = work->transition->trigger.kind;
	return trigger == TRIGGER_NODE_JOINED || trigger == TRIGGER_NODE_RESUMED;
}

/* The unit of a resource if Pacemaker has not finished with it, else NULL. `id` may be NULL. */
const struct unit_work *work_unfinished(const struct pacemaker_work *work, const char *id);

/* Whether something happened during the transition or just before it. A negative time is unknown. */
bool work_includes(const struct pacemaker_work *work, int64_t at_ms);
