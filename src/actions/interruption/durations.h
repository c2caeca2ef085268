/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Estimates how long operations take, from a cluster's history. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "actions/interruption/transition.h"
#include "base/map.h"
#include "base/vec.h"

struct arena;

/* Zero it, and set the arena, which holds the strings. */
struct durations {
	struct arena *arena;
	/* of struct seen: one for each resource and work, and for each agent and work */
	struct vec kinds;
	/* "web-ip start" and "ocf:heartbeat:IPaddr2 start" to indices of `kinds` */
	struct map indexes;
	struct map ids; /* operations that are counted already: many CIBs have the same one */
};

/* A successful operation. Strings are borrowed for the call. */
struct done_operation {
	const char *resource; /* may have an instance number */
	const char *agent; /* or NULL */
	const char *node; /* or NULL */
	enum work work;
	int64_t at_ms; /* wall clock */
	int64_t took_ms;
};

/* The agent name for fencings, whose resource is the node. */
#define DURATIONS_FENCER "stonith"

void durations_add(struct durations *durations, const struct done_operation *done);
void durations_done(struct durations *durations);

struct span {
	int64_t least_ms;
	int64_t likely_ms;
	int64_t most_ms;
};

/* Estimates how long an action takes. False if no such action is in the history: the result is a guess, and `most_ms`
 * the timeout. */
bool durations_estimate(const struct durations *durations, const struct transition_action *action,
			int64_t fencing_ms, struct span *out);

/* Estimates how long the fencing of a node takes. Returns the number of recorded fencings that this is based on: the
 * node's, or if it has none, those of all nodes. 0: there are none, and `out` is unchanged. */
size_t durations_fencing(const struct durations *durations, const char *node, struct span *out);

/* A CIB has the durations of the last start, stop, promotion and demotion of each resource on each node, and of its
 * monitors. A scheduler input is an older CIB. */

struct durations;
struct xml_element;

/* `cib` is the document's root. */
void durations_learn_all(struct durations *durations, const struct xml_element *cib);
