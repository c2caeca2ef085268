/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shows a saved history in the console, as a simulation (engine/simulation.h): the documents of one
 * moment are in a private directory, where the ordinary collectors read them, and the clock stands
 * still at that moment. Meanwhile the whole saved history is scanned. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "engine/simulation.h"
#include "history/archives/saved_history.h"

struct cluster_settings;
struct replay;

/* Shows the end of the saved history first. `like` has the known facts about the cluster besides
 * its sources: its zone, aliases and applications. All are borrowed. `has_live`: the user can
 * return to a live console. */
struct replay *replay_new(const struct saved_history *saved, const struct cluster_settings *like,
			  bool has_live);
void replay_free(struct replay *replay); /* or NULL */

/* The first and the last moment that can be shown. Logs may continue after the last state. CLOCK_UNKNOWN: there is no
 * state. */
int64_t replay_from_ms(const struct replay *replay);
int64_t replay_to_ms(const struct replay *replay);

/* What was assumed about the logs, or could not be read of them: struct error. */
const struct vec *replay_notes(const struct replay *replay);

/* Shows this moment first. A whole second, as people type it, means the end of that second, so that events listed with this time have
 * happened. */
void replay_begin_at(struct replay *replay, int64_t at_ms);

/* Lists events as `holter events` does for this path, in incidents and event groups. Otherwise they
 * are the changes from state to state. The path is borrowed. */
void replay_set_events_path(struct replay *replay, const char *path);

/* Lives as long as the replay. */
const struct simulation *replay_simulation(const struct replay *replay);
