/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The part of a history on nodes, and on resources that fail on them. Pacemaker expects a node to be down after a clean stop
 * and after a fencing, and does not report later which it was. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "diagnosis/changes/keyed.h"
#include "model/flapping.h"

struct arena;
struct cluster;
struct pcmk_failure;
struct slices;

/* How a node has left. */
enum history_left {
	HISTORY_UNSEEN = 0, /* it was not observed */
	HISTORY_HERE, /* it has not left */
	HISTORY_STOPPED, /* cleanly */
	HISTORY_LOST, /* unclean, or fenced */
	HISTORY_WITHOUT_PACEMAKER, /* only Pacemaker has stopped, corosync still runs */
	HISTORY_LEFT_COUNT
};

/* knet has no more links. */
#define HISTORY_LINKS 8

/* A corosync link to a node. It is not saved. */
struct history_link {
	bool is_up;
	struct flapping drops; /* while another link stayed up */
};

/* A member node of Pacemaker. */
struct history_node {
	char *name;
	enum history_left left;
	int64_t fenced_ms; /* its last fencing that was known while it was here; -1: none */
	uint64_t turn; /* the last turn in which it was seen */
	/* The failure that last made it UNCLEAN, or NULL. It is in `arena`, and is not saved. */
	const struct pcmk_failure *fatal;
	int64_t fatal_fenced_ms; /* its last fencing before that; -1: none */
	bool is_fatal_recalled; /* from logs */
	struct arena *arena;
	int64_t done_ms; /* the end of its newest operation that was read, by its own clock; -1: none */
	int32_t done_call; /* its number */
	/* how far its clock was ahead, at least, when this operation was read; below 0: behind */
	int64_t clock_off_ms;
	int64_t clock_ms; /* when that was measured; -1: never */
	unsigned state; /* its last state in Pacemaker; 0: not read yet */
	int64_t changed_ms; /* when that changed; -1: not since the node is watched */
	bool is_away; /* neither online nor joining */
	int64_t came_ms; /* when it last came back; -1: not since it is watched */
	bool went_soon; /* it left again soon after that */
	struct history_link links[HISTORY_LINKS];
};

/* A resource that fails on a node. */
struct history_fails {
	char *key; /* "RESOURCE@NODE" */
	int32_t first; /* its fail count before it began to grow */
	int32_t count; /* … and now */
	int64_t begun_ms;
	int64_t last_ms; /* when it last grew */
	uint64_t turn; /* the last turn in which it was seen */
};

/* Zeroed to begin. */
struct history_nodes {
	struct keyed members; /* struct history_node */
	struct keyed fails; /* struct history_fails */
	bool has_read; /* operations were read, at the time below */
	int64_t read_ms; /* by the clock of the host that is asked for Pacemaker's status, -1 not known … */
	int64_t read_wall_ms; /* … and by ours */
};

struct history_moment {
	uint64_t turn; /* its number */
	int64_t before_ms; /* when the last one was; -1: none */
	int64_t now_ms;
};

enum history_left nodes_left(const struct history_nodes *nodes, const char *name);

/* Whether a node left soon after it had come, and is still away, as if its Pacemaker ended by itself. */
bool nodes_left_soon(const struct history_nodes *nodes, const char *name);

/* When a node last came back; -1: not since it is watched. */
int64_t nodes_came_ms(const struct history_nodes *nodes, const char *name);

/* Whether a node left the cluster around this time, or has come back since, as after a reboot. */
bool nodes_was_away_after(const struct history_nodes *nodes, const char *name, int64_t ms);

/* When a node (NULL: any) last came, left, or was put into or out of standby or maintenance; -1: not since it is watched. */
int64_t nodes_changed_ms(const struct history_nodes *nodes, const char *name);

/* The failure for which a node is UNCLEAN, or else was last fenced; NULL: none is known. Pacemaker
 * forgets it with the fencing. It lives until the history next observes a cluster. */
const struct pcmk_failure *nodes_fatal_failure(const struct history_nodes *nodes,
					       const struct cluster *cluster, const char *node);

/* Returns how far a node's clock is ahead of the host that reports Pacemaker's status; below 0: behind; 0 also if it is
 * unknown. */
int64_t nodes_clock_offset_ms(const struct history_nodes *nodes, const char *node, int64_t now_ms);

/* The time between the failures of a link to a node, if it is flapping; else -1. */
int64_t nodes_link_flap_ms(const struct history_nodes *nodes, const char *node, int32_t link,
			   int64_t now_ms);

/* The recent failures of a resource on a node, or NULL. */
struct history_fails *nodes_fails(const struct history_nodes *nodes, const char *resource,
				  const char *node);

/* For loading saved history: returns the node, added if missing; adds a failing resource. */
struct history_node *nodes_history_add(struct history_nodes *nodes, const char *name);
struct history_fails *nodes_add_fails(struct history_nodes *nodes, const char *resource,
				      const char *node);

/* Steps of history_observe_step(): observe the nodes, and then, a slice at a time, the operations on them, if this reading
 * has any of its own. */
void nodes_observe(struct history_nodes *nodes, const struct cluster *cluster,
		   const struct history_moment *moment);
void nodes_observe_operations(struct history_nodes *nodes, const struct cluster *cluster,
			      struct slices *slices, const struct history_moment *moment);

/* Adjusts all times after the wall clock was set by `by_ms`. */
void nodes_set_clock(struct history_nodes *nodes, int64_t by_ms);

void nodes_done(struct history_nodes *nodes);

/* Takes a failed stop from the logs, unless a later failure is known. `reason` may be NULL. */
void nodes_recall_failed_stop(struct history_nodes *nodes, const char *name, const char *resource,
			      const char *reason, int64_t at_ms);
