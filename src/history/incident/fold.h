/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the events of an incident, with those of one kind and location in one line: "5 resources
 * started on node1: vip, web and 3 more". Pure. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/severity.h"

struct arena;
struct incident;
struct incidents;

struct folded {
	int64_t at_ms; /* of the first event */
	enum severity severity; /* of the worst event, as people are shown it */
	const char *text;
};

/* CLUSTER: the cluster's reaction to the incident; HAPPENED: all other events but changes by people. */
enum fold_part { FOLD_HAPPENED = 0, FOLD_CLUSTER };

/* Returns at most `max` lines, the gravest, by time: struct folded, with texts in the arena. `*left` gets how many more there are. The
 * caller has vec_done(). */
struct vec incident_fold(const struct incidents *incidents, const struct incident *incident,
			 enum fold_part part, size_t max, struct arena *arena, size_t *left);
