/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The comparison under way: what diff.c and its parts (diff_*.c) share. Nobody else includes this. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/arena.h"
#include "base/map.h"
#include "base/slices.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/wording/compare.h"
#include "model/bundle.h"
#include "model/cluster.h"
#include "model/haproxy.h"

/* Events of resources, or of one HAProxy, that are told before the rest is counted. */
#define DIFF_TOLD_MAX 200

struct diff_instance;

struct diff {
	const struct cluster *before;
	const struct cluster *now;
	struct event_list *out;
	bool configured; /* the configurations are compared, too: what is set there is told there */
	bool is_set_alike; /* and nothing was different: only an agent can have written something down */
	struct arena *arena; /* scratch */
	struct map told; /* what must not be told twice */
	struct map failures; /* of now, by resource and node; made when it is needed */
	struct map old_failures; /* of before; likewise */
	size_t room; /* events that may still be told */
	size_t more; /* that were not */
	struct slices slices;

	/* Of resources: leaves, mostly found where they stood, else by maps, which are made when they are needed. */
	bool leaves_mapped;
	struct map leaf_keys; /* of the cluster before */
	struct map leaf_ids[2]; /* before and now */
	bool *leaf_found; /* per resource before */
	size_t leaf_hint;

	/* Of HAProxy: instances as they stand now, and their rows. */
	struct diff_instance *instances;
	size_t instance_count;
	size_t instance; /* whose rows are looked at */
	struct hap_finder rows; /* of the instance before */
};

/* Whether there is room for one more event. */
static inline bool diff_room(struct diff *d)
{
	bool room = d->room > 0;
	d->room -= room;
	d->more += !room;
	return room;
}

static inline const char *diff_name(const char *name)
{
	return name == NULL ? "?" : name;
}

/* Whether it was told that an attribute of a node is another in the two configurations. */
static inline bool diff_is_set(struct diff *d, const char *node, const char *attribute)
{
	return d->configured &&
	       map_get(&d->told, arena_printf(d->arena, "%s@%s", attribute, node)) != MAP_NONE;
}

/* Rewords a statement about a replica's part: "galera container", on its host. */
static inline struct statement diff_relabel(struct diff *d, const struct cluster *cluster,
					    struct statement statement)
{
	statement.name = bundle_label(cluster, statement.name, d->arena);
	statement.location = bundle_host(cluster, statement.location);
	return statement;
}

/* diff_nodes.c */
void diff_nodes(struct diff *d);

/* Whether a node, by name, is there and serves: online, clean, not in standby. */
bool diff_node_serves(const struct cluster *cluster, const char *name);

/* diff_resources.c: two steps. */
void diff_resources(struct diff *d);
void diff_resources_gone(struct diff *d);

/* Whether one of them was told by a node that has only just started, and knows of no other. */
static inline bool diff_is_starting(const struct diff *d)
{
	return (d->before->pacemaker != NULL && pcmk_is_starting(d->before->pacemaker)) ||
	       (d->now->pacemaker != NULL && pcmk_is_starting(d->now->pacemaker));
}

/* Whether what Pacemaker says is to be compared: it was read before and again. */
static inline bool diff_pacemaker(const struct diff *d)
{
	return d->before->pacemaker != NULL && d->now->pacemaker != NULL &&
	       d->before->pacemaker != d->now->pacemaker && !diff_is_starting(d);
}

/* diff_failures.c */
void diff_failures(struct diff *d);
/* "monitor: not running, REASON" of the latest failure on the node, or NULL. */
const char *diff_failure_words(struct diff *d, const char *resource, const char *node);

/* Whether the latest failure there was listed before, too. */
bool diff_failures_is_unchanged(struct diff *d, const char *resource, const char *node);

/* Whether a failure there was told already; from now on it is. */
bool diff_failure_told(struct diff *d, const char *resource, const char *node);

/* diff_proxies.c: three steps. */
void diff_instances(struct diff *d);
void diff_pair_rows(struct diff *d);
void diff_rows(struct diff *d);

/* diff_inventory.c */
void diff_inventory(struct diff *d);
