/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state of each entity as a name, a word and a short text, for the tiles of the wall and of a
 * web page. The texts live in the arena of the call, or are borrowed from the cluster. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "model/severity.h"
#include "model/world.h"

struct item;

struct tile {
	enum mark mark;
	const char *name;
	const char *word; /* the state: "UNCLEAN (offline)" */
	/* a cluster's problem, for block letters; or NULL */
	const char *short_title;
	const char *text; /* details, if there is room; or "" */
	const char *thought; /* short form of the text, if there is no room for all; or NULL */
	int64_t since_ms; /* of a cluster: since when the text is true, or -1 */
	bool old; /* its data is late or lost */
};

struct tile_set {
	struct tile *items;
	size_t count;
};

/* The entities of a cluster; none if `wc` is NULL. There is one service for each backend of
 * HAProxy, however many instances have it, and one resource for each that is in no other one. */
struct tile_set tile_nodes(const struct world_cluster *wc, int64_t now_ms, struct arena *arena);
struct tile_set tile_services(const struct world_cluster *wc, int64_t now_ms, struct arena *arena);
struct tile_set tile_resources(const struct world_cluster *wc, int64_t now_ms, struct arena *arena);
struct tile_set tile_applications(const struct world_cluster *wc, int64_t now_ms,
				  struct arena *arena);

/* An item's short form, for block letters: "NO HAPROXY"; or NULL. */
const char *tile_short_title(const struct item *item);

/* A cluster as a whole. It is "LOST" if none of its sources answers any more. */
struct tile tile_cluster(const struct world_cluster *wc, int64_t now_ms, struct arena *arena);
