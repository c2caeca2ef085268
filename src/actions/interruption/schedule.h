/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What runs on which host at each tick of an action. A tick is one change, such as the end of a
 * start, so that nothing happens between two of them. The downtime of resources (gaps.h) and of
 * HAProxy's services (sandbox/traffic.h) are both read from it. Pure. */

#pragma once

#include "actions/interruption/pace.h"
#include "base/map.h"
#include "base/vec.h"

struct scheduled_resource;
struct track_instance;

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

/* A primitive or a bundle on one host, or the host itself. Its state is the highest among its
 * instances or replicas there. */
struct track {
	size_t leaf; /* one of its instances; CLUSTER_NONE for a host */
	const char *host;
	size_t host_index; /* in `hosts` */
	const struct track_change *latest;
	struct track_instance *instances;
	struct track *next_on_host;
	const struct track *next; /* the same resource on another host */
	bool stops; /* at some tick */
	enum run_state expected; /* in the end */
};

struct schedule {
	const struct cluster *cluster;
	struct arena *arena;
	struct vec ticks; /* struct tick */
	struct vec tracks; /* struct track * */
	struct map indexes; /* a resource and a host, to their track */
	struct vec hosts; /* struct track *: the first track on each */
	struct map host_indices; /* by name */
	struct map unique; /* IDs without the instance number, to a unique clone's first instance */
	struct scheduled_resource *resources; /* as in the cluster */
	size_t last_begins; /* the first tick of the last transition */
	bool all_starts_succeed;
	bool has_failed_start; /* of an HAProxy; what Pacemaker does after that is not simulated */
};

/* Replays the transitions of `input`, in their likely order. An HAProxy stays stopped on a host
 * where it cannot start. */
void schedule_init(struct schedule *s, const struct forecast_input *input, struct arena *arena);

/* Replays them in the order that they have at one pace, and assumes that all starts succeed.
 * `runs` has the result of pace_run_all() for each pace. */
void schedule_init_at_pace(struct schedule *s, const struct forecast_input *input,
			   const struct run_transition *const runs[PACE_COUNT], enum pace order,
			   struct arena *arena);
void schedule_done(struct schedule *s);

/* Transitions can be missing or incomplete, so this moves everything to where it is expected.
 * `expected` has a struct condition for each resource that changes, and `ids` is its index. */
void schedule_end(struct schedule *s, const struct vec *expected, const struct map *ids);

/* A leaf with this ID, which needs no instance number; or CLUSTER_NONE. */
size_t schedule_find_leaf(const struct schedule *s, const char *id);

/* Turns a host off from the latest tick on, with all that runs on it or on its guest nodes. */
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
