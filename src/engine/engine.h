/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* One cluster's reading: a poller for each source (request, timer, job, interval, backoff), the current
 * snapshot, and the join of the newest one, done in slices between keys. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/io/io.h"
#include "config/dialect.h"
#include "config/settings.h"
#include "engine/discover.h"
#include "engine/engine_options.h"
#include "model/world.h"

struct engine;
struct history;

/* An engine for a cluster. Settings and discovery are borrowed for its life. Nothing runs yet. */
struct engine *engine_new(struct io *io, const struct cluster_settings *cluster,
			  const struct discovery *discovery, const struct engine_options *options);

/* Ends everything that runs, without a callback. NULL is fine. */
void engine_free(struct engine *engine);

/* Begins to read every source. */
void engine_start(struct engine *engine);

/* Reports a fault of holter's own host as a problem of the cluster. A NULL `reason` ends it. */
void engine_set_fault(struct engine *engine, enum own_task task, const char *reason);

/* Reads every source again now; what is being read goes on. */
void engine_refresh(struct engine *engine);

/* The same without the queries, whose answers a refresh would outdate. */
void engine_refresh_sources(struct engine *engine);

/* Reads Pacemaker's CIB again with the next status, also where that says that the configuration is the same. */
void engine_read_cib(struct engine *engine);

/* Reads every source again that has rested for as long as its cost asks for: for who waits for something, and calls it
 * again and again. */
void engine_read_again(struct engine *engine);

/* Whether a single reading should take a longer look (diagnosis/changes/extra_poll.h). */
bool engine_is_in_doubt(const struct engine *engine, bool is_first_look);

/* Reads again what can settle that. The engine is settled only then. */
void engine_look_again(struct engine *engine);

/* What is looked at from now on, until it is called again (`count` up to NEEDS_MAX). A source of this kind is read
 * more often where its collector says so; everything else is asked on demand, and the answers are in
 * engine_world(). */
void engine_want(struct engine *engine, const struct need *needs, size_t count);

/* Whether somebody has this cluster open, among others: one that is followed is asked for what HAProxy counts only then. */
void engine_open(struct engine *engine, bool open);

/* Adds sources that were discovered later; those it has already are left alone. True where some were
 * added: their strings are borrowed then. */
bool engine_add(struct engine *engine, const struct discovery *discovery);

/* The wall clock was set, and no data has grown older by that: call it before anything is shown. */
void engine_clock_set(struct engine *engine);

/* Marks data that grew old; call it each second. */
void engine_tick(struct engine *engine);

/* True where every source had its first answer or failure, and all of that is joined. */
bool engine_is_settled(const struct engine *engine);

/* The same, but history and overdue queries may still be under way. */
bool engine_is_joined(const struct engine *engine);

/* True where each HAProxy that was asked why its servers are out of use has answered, or failed to, since the last
 * engine_refresh(), and the newest snapshot has what it said. */
bool engine_has_server_states(const struct engine *engine);

/* Whether the newest snapshot has a result of each probe that began after this time. Otherwise it
 * has the probes run without their pause. */
bool engine_catch_up_probes(struct engine *engine, int64_t since_mono_ms);

/* A command is about what serves this server or backend, as a person names it; "": any. Its nodes are asked what that is, also
 * those without a host in the configuration, if the host of their name proves to be them. The word is borrowed. */
void engine_want_service(struct engine *engine, const char *word);

/* True where each node that a command on a service needs to know of has said what serves there, or failed to. */
bool engine_has_services(const struct engine *engine);

/* True once the hosts have reported what they have installed (engine/host_discovery.h), or failed to. */
bool engine_has_discovery(const struct engine *engine);

/* The same for their addresses and listeners. */
bool engine_has_network(const struct engine *engine);

/* The dialect in which to show commands: the chosen one, else that of the nodes. Never DIALECT_AUTO. */
enum dialect engine_dialect(const struct engine *engine);

/* True once a node's tools (model/node_tools.h) have responded since then, or are no longer worth waiting for. */
bool engine_has_tools(const struct engine *engine, int64_t since_mono_ms);

/* If a DRBD link is not connected, the tools of all online nodes are run, also of those that are not configured as hosts. This is only for
 * a command that would log in to them anyway. */
void engine_allow_drbd_peers(struct engine *engine);

/* Gives up what has not answered yet, with this reason: batch use, at its deadline. */
void engine_give_up(struct engine *engine, const char *reason);

/* The history, to save it or to acknowledge a problem in it. NULL in a single reading that was not given
 * one: what a single reading tells needs none. */
struct history *engine_history(struct engine *engine);

/* Has the history, which there must be, know what is acknowledged for the cluster, and reads that anew. */
void engine_read_acks(struct engine *engine);

/* Goes on from what is known from before, before the engine starts. Takes the history. */
void engine_take_history(struct engine *engine, struct history *history);

/* The cluster's recording, or NULL. */
const char *engine_recording(const struct engine *engine);

/* The options with which `report` and `incident` diagnose that recording by this cluster's settings.
 * The list ends with NULL. */
const char *const *engine_report_options(const struct engine *engine);

/* There is one now, borrowed, and what was before is in it: for a simulation, whose nodes tell of nothing. */
void engine_take_recording(struct engine *engine, const char *path);

/* Without a recording, the last day comes from what consoles have kept there (engine/watched.h). */
void engine_take_watched(struct engine *engine, const char *path);

/* The source that is asked for this section (HAProxy: of this instance), or NULL: there is none. */
const struct source *engine_source(const struct engine *engine, enum section_kind section,
				   const char *instance);

/* Whether src/base/io refuses to act on the cluster: its section forbids it, or the process acts on none. */
bool engine_is_read_only(const struct engine *engine);

/* The gate of a request for one of the cluster's nodes (request.gate). */
struct io_gate *engine_gate(const struct engine *engine);

/* What a request that acts on the cluster says of it (request.cluster). */
unsigned engine_io_cluster(const struct engine *engine);

/* Holds what there is to show as it is now, or lets it go; reading goes on. */
void engine_hold(struct engine *engine, bool hold);

/* What there is to show. Pointers are valid until the loop runs again. */
struct world_cluster engine_world(const struct engine *engine);

/* The newest cluster, also while an older one is held still: for who acts on it. NULL: none is joined yet. Valid until the
 * loop runs again. */
const struct cluster *engine_cluster(const struct engine *engine);

/* That cluster's problems; NULL if there are none yet. */
const struct problems *engine_problems(const struct engine *engine);

/* That cluster's service path as it was judged, with failed requests; NULL if there is none. */
const struct path *engine_path(const struct engine *engine);
