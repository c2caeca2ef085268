/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The clusters of one run: an engine for each, with discovery. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/io/io.h"
#include "config/settings.h"
#include "engine/engine.h"
#include "engine/simulation.h"
#include "model/world.h"

struct arena;
struct fleet;

/* Engines for the settings' clusters, or for the simulation's where there is one. Settings and simulation are
 * borrowed. Nothing runs yet. */
struct fleet *fleet_new(struct io *io, const struct settings *settings,
			const struct simulation *simulation, const struct engine_options *options);
void fleet_free(struct fleet *fleet); /* NULL is fine */

/* Begins anew with what the simulation's cluster() is now: for a replay that has gone to another
 * moment. */
void fleet_renew(struct fleet *fleet);

/* The calls of engine/engine.h on every engine. */
void fleet_start(struct fleet *fleet);
void fleet_refresh(struct fleet *fleet);
void fleet_tick(struct fleet *fleet);
void fleet_clock_set(struct fleet *fleet);
bool fleet_is_joined(struct fleet *fleet);
bool fleet_is_settled(struct fleet *fleet);
void fleet_give_up(struct fleet *fleet, const char *reason);

/* What is asked of the cluster `index`, which is open, and of no other (engine_want()). SIZE_MAX: all are shown beside one another. */
void fleet_want(struct fleet *fleet, size_t index, const struct need *needs, size_t count);

/* Whether somebody has this cluster open: for what shows several of them, each for itself (engine_open()). */
void fleet_open(struct fleet *fleet, size_t index, bool open);

/* What engines go on from, and what they know at the end: the history of cluster `index`, and the name
 * under which it is kept ("local" where the settings name none). */
size_t fleet_count(const struct fleet *fleet);
const char *fleet_name(const struct fleet *fleet, size_t index);
/* The same for a name that a user sees: a cluster that the settings do not name shows its own. Any other name is returned as it is. */
const char *fleet_stored_name(const struct fleet *fleet, const char *name);
const struct site_id *fleet_site(const struct fleet *fleet, size_t index);
/* The engine of a cluster, to act on what it reads. */
struct engine *fleet_engine(struct fleet *fleet, size_t index);
/* What was told of a cluster. */
const struct cluster_settings *fleet_settings(const struct fleet *fleet, size_t index);
struct history *fleet_history(const struct fleet *fleet, size_t index);
void fleet_take_history(struct fleet *fleet, size_t index, struct history *history);

/* Reads what was acknowledged, again where it was read before. What cannot be read is logged. */
void fleet_read_acks(struct fleet *fleet);

/* Looks again for what `auto` means and adds what is new. */
void fleet_discover(struct fleet *fleet);

/* Looks now and then whether what tells of clusters has changed, files of the configuration and lists (--targets), and takes those that are
 * told of now: indices are others then. What could act on a cluster that it reads itself keeps it. Call it each second. */
enum fleet_lists {
	LISTS_SAME = 0,
	LISTS_TAKEN,
	LISTS_REFUSED, /* something is wrong with them (world.list_error); the clusters are those of before */
};
enum fleet_lists fleet_look_at_lists(struct fleet *fleet);

/* The cluster of this index is the world's current one from now on. */
void fleet_choose(struct fleet *fleet, size_t index);

/* Holds the picture of all clusters still, with its time, or lets it go. */
void fleet_hold(struct fleet *fleet, bool hold);

/* What there is to show now; valid until the loop runs again. */
struct world fleet_world(const struct fleet *fleet);

/* Where the sockets of ssh's connections are. */

struct io;
struct settings;

/* Allows ssh if the settings name another host. */
void fleet_prepare_ssh(const struct settings *settings, struct io *io);

/* watched_flush(), and then watched_files_find(). */
const char *fleet_flush_watched(struct fleet *fleet, size_t index, struct arena *arena);
