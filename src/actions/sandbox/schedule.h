/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What runs on which host at each tick of an action. A tick is one change, such as the end of a
 * start, so that nothing happens between two of them. Pure. */

#pragma once

#include "actions/interruption/forecast.h"
#include "base/map.h"
#include "base/vec.h"

struct preview;

/* The ticks before Pacemaker's. */
enum {
	TICK_BEFORE = 0,
	TICK_RESTARTING, /* servers are drained, and what holter restarts itself is down */
	TICK_RESTARTED,
};

enum run_state { STATE_STOPPED = 0, STATE_STARTED, STATE_PROMOTED };

struct tick {
	struct span at; /* from the start of the action */
	int64_t guessed_ms; /* as in struct moment, for `at.most_ms` */
	bool is_untimed; /* the time since the previous tick is unknown */
};

struct track_change {
	size_t tick;
	enum run_state state;
	const struct track_change *earlier;
};

/* A primitive or a bundle's replica on one host, or the host itself. */
struct track {
	size_t leaf; /* one of its instances; CLUSTER_NONE for a host */
	const char *host;
	const struct track_change *latest;
	const struct track *next; /* the same resource on another host */
	bool stops; /* at some tick */
	enum run_state expected; /* in the end */
};

struct schedule {
	const struct cluster *cluster;
	struct arena *arena;
	struct vec ticks; /* struct tick */
	struct vec tracks; /* struct track * */
	struct map places; /* a resource and a host, to their track */
	const struct track **resources; /* the first track of each */
	size_t last_begins; /* the first tick of the last transition */
	bool has_failed_start; /* of an HAProxy; what Pacemaker does after that is not simulated */
};

/* Runs the transitions of `input`. They can be missing or incomplete, so everything ends where
 * `ending` expects it, unless that is NULL. */
void schedule_init(struct schedule *s, const struct forecast_input *input,
		   const struct preview *ending, struct arena *arena);
void schedule_done(struct schedule *s);

/* Notes that a host is off in the end. */
void schedule_lose(struct schedule *s, const char *host);

/* The track of a leaf on a host, or with CLUSTER_NONE, of a host that is lost; or NULL. */
const struct track *schedule_find(const struct schedule *s, size_t leaf, const char *host);

/* The first track of a leaf, or NULL. */
const struct track *schedule_first(const struct schedule *s, size_t leaf);

/* A leaf's state on a host, or with CLUSTER_NONE, the host's. */
enum run_state schedule_state(const struct schedule *s, size_t leaf, const char *host, size_t tick);

/* A host that runs a leaf, or NULL. */
const char *schedule_holder(const struct schedule *s, size_t leaf, size_t tick);

static inline const struct tick *schedule_tick(const struct schedule *s, size_t tick)
{
	return (const struct tick *)s->ticks.items + tick;
}
