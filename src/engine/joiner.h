/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* From a cluster's newest snapshot to what is shown of it: joined, judged and compared with the one before, in
 * slices between keys. What is shown can be held still while that goes on. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "config/settings.h"
#include "model/world.h"

struct events;
struct history;
struct io;
struct joiner;

struct joiner_options {
	struct io *io; /* borrowed; in whose turns is worked */
	const struct cluster_settings *settings; /* borrowed */
	bool once; /* a single reading: no history is kept, unless one is given, and no events */
	/* Called from the loop when a newer cluster has taken the place of the one before; `differs`: with events. */
	void (*done)(void *user, const struct cluster *cluster, bool differs);
	void *user;
};

/* Nothing is joined yet; options are copied. */
struct joiner *joiner_new(const struct joiner_options *options);
void joiner_free(struct joiner *joiner); /* NULL is fine; ends what runs, without a callback */

/* Joins this snapshot (takes a reference) where its data differs from what is shown. A join that was begun is
 * ended first, so that a flood of readings cannot starve it; what came in between is passed over. */
void joiner_follow(struct joiner *joiner, struct snapshot *snapshot);

/* Judges again where something is held back until it has lasted, which becomes a problem without a
 * new reading, too, where the wall clock was set, where somebody has acknowledged a problem, and
 * where earlier changes or other temporary changes have become known. True where it did. */
bool joiner_judge_again(struct joiner *joiner);

/* The data_seq of the snapshot of which all is joined and judged; 0 for none. */
uint64_t joiner_seq(const struct joiner *joiner);

/* The newest cluster that is joined and judged, whatever is held; NULL: none yet. */
const struct cluster *joiner_cluster(const struct joiner *joiner);

/* Its problems; NULL: none yet. */
const struct problems *joiner_problems(const struct joiner *joiner);

/* The events, or NULL: none are kept. */
struct events *joiner_events(struct joiner *joiner);

/* The history, or NULL: none. */
struct history *joiner_history(struct joiner *joiner);

/* Has the history know what is acknowledged for the cluster, as soon as its name is known, and reads that anew. */
void joiner_read_acks(struct joiner *joiner);

/* Goes on from this one, before anything is joined. Takes it. */
void joiner_take_history(struct joiner *joiner, struct history *history);

/* Holds what there is to show as it is now, with this snapshot (takes a reference), or lets it go (NULL). */
void joiner_hold(struct joiner *joiner, struct snapshot *snapshot);

/* Puts in what there is to show: cluster, problems, history and events, and the snapshot where it is held.
 * Pointers are valid until the loop runs again. */
void joiner_show(const struct joiner *joiner, struct world_cluster *world);

/* What identifies the cluster so far. The pointer lasts as long as the joiner. */
const struct site_id *joiner_site(const struct joiner *joiner);
