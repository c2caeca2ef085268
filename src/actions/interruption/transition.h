/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads Pacemaker's transition graph, as crm_simulate --save-graph=FILE writes it: the scheduler's actions, and which
 * of them wait for others. Source: lib/pacemaker/pcmk_graph_producer.c of Pacemaker (1.1: pengine/graph.c). */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct arena;

enum work {
	WORK_OTHER = 0, /* takes no relevant time: a node's shutdown, the end of a monitor */
	WORK_START,
	WORK_STOP,
	WORK_PROMOTE,
	WORK_DEMOTE,
	WORK_MIGRATE_TO,
	WORK_MIGRATE_FROM,
	WORK_NOTIFY,
	WORK_MONITOR, /* recurring */
	WORK_PROBE, /* once, to find out whether the resource runs there */
	WORK_FENCE,
	WORK_COUNT
};

struct transition_action {
	enum work work;
	const char *resource; /* without instance number, or NULL */
	const char *agent; /* "ocf:heartbeat:IPaddr2", or NULL */
	const char *node; /* or NULL */
	int64_t timeout_ms; /* -1: none is set */
	bool joins; /* a pseudo event, which takes no time and only joins others */
	bool urgent; /* begins even if the graph was aborted */
	bool scores; /* its agent writes scores, which abort the graph */
	const uint32_t *after; /* indices of actions that must have ended before it begins */
	uint32_t after_count;
	const char *instance; /* `resource` with its number, if the graph has one */
};

struct transition {
	const struct transition_action *actions; /* in the graph's order, by which they begin */
	size_t count;
	int64_t batch_limit; /* the most actions at a time in the cluster; 0: no limit */
	int64_t fencing_ms; /* timeout of a fencing; -1: not known */
};

/* "start" …; never NULL. */
const char *transition_work_name(enum work work);

/* The work of an operation in a CIB or graph. */
enum work transition_work_of(const char *operation, size_t len, bool recurring);

/* Reads one whole document; all of `out` lives in `arena`. False with `err` if it is no transition graph. */
bool transition_parse(const char *data, size_t len, struct arena *arena, struct transition *out,
		      struct error *err);
