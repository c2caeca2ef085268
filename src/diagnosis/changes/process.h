/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether HAProxy is another process than at the last reading: after a reload or restart its counters begin anew, and states
 * that were set by commands are lost. Lower counters are no proof: they can be cleared, and a server can be replaced. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/haproxy.h"

struct process_id {
	int64_t pid; /* -1: not known, as always over HTTP */
	int64_t uptime_s;
};

struct process_signs {
	struct process_id was;
	struct process_id is;
	bool back; /* a frontend or backend has a lower counter than before */
	bool timed; /* a backend reported before and now how long it has been in its state */
	bool younger; /* and that time is shorter now */
};

/* Adds the signs of a row. `sessions` and `state_s` are from the last reading (-1: not known). */
static inline void process_signs_add(struct process_signs *signs, const struct hap_row *row,
				     int64_t sessions, int64_t state_s)
{
	if (row->type == HAP_SERVER)
		return;
	if (row->numbers[HAP_STOT] >= 0 && row->numbers[HAP_STOT] < sessions)
		signs->back = true;
	if (row->numbers[HAP_LASTCHG] >= 0 && state_s >= 0) {
		signs->timed = true;
		signs->younger = signs->younger || row->numbers[HAP_LASTCHG] < state_s;
	}
}

static inline bool process_is_another(const struct process_signs *signs)
{
	const struct process_id *was = &signs->was;
	const struct process_id *is = &signs->is;
	bool known = was->pid >= 0 && is->pid >= 0;
	if (known && was->pid != is->pid)
		return true;
	if (was->uptime_s >= 0 && is->uptime_s >= 0)
		return is->uptime_s < was->uptime_s;
	if (known)
		return false;
	return signs->back && (!signs->timed || signs->younger);
}
