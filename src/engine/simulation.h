/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes the console or a snapshot show something else than the real clusters: the demo, a rehearsal, or a moment of the past. */

#pragma once

#include <stdbool.h>

#include "base/error.h"
#include "base/io/io.h"
#include "config/settings.h"

struct bytes;
struct events;
struct history;
struct remedy_step;
struct step;
struct world_past;

/* The moment of the past to go to. */
enum past_seek {
	PAST_TO = 0, /* the given time */
	PAST_BEFORE, /* the previous change */
	PAST_AFTER,
	PAST_RED_BEFORE, /* the last earlier time at which something became critical */
	PAST_RED_AFTER,
	PAST_BY, /* this many milliseconds later */
};

/* Further functions of a simulation of the past. Its documents are read once, and the clock stands at their moment. */
struct simulation_past {
	/* Goes to another moment, which changes cluster(). False with `err` if there is none. */
	bool (*go)(void *user, enum past_seek seek, int64_t ms, struct error *err);
	/* Returns the history up to this moment, for the rules. The caller owns it. */
	struct history *(*history)(void *user);
	/* Returns the facts about this moment for the screen, and the events up to then. Valid until the loop runs
	 * again. */
	const struct world_past *(*world)(void *user, const struct events **events);
	/* The path of the recording that a console shows; NULL for any other past. */
	const char *(*recording)(void *user);
};

struct simulation {
	/* Called once with the program's I/O engine, before anything is read. Calls `news` from the loop when
	 * there is something to read: first when the simulation is ready, then after each change; never from inside
	 * start. False with `err` if it cannot be shown at all. */
	bool (*start)(void *user, struct io *io, void (*news)(void *news_user), void *news_user,
		      struct error *err);
	/* The one cluster that is shown; valid after start until stop. */
	const struct cluster_settings *(*cluster)(void *user);
	/* Returns a recording of its last days, which is valid until stop, or NULL while there is none yet: called each
	 * second until then. May be NULL if there will be none. */
	const char *(*recording)(void *user);
	/* Gives a new history the trends from before the start. May be NULL. */
	void (*fill_trends)(void *user, struct history *history);
	/* Called at the end, also after a failed start, while loop and I/O engine still exist. */
	void (*stop)(void *user);
	/* Carries out a step on the simulation, and calls `done` once from the loop; `err` is NULL on success. False with `err`
	 * if the step is not possible. May be NULL if no steps are possible. No real cluster is changed, so this is not recorded. */
	bool (*act)(void *user, const struct step *step,
		    void (*done)(void *done_user, const struct error *err), void *done_user,
		    struct error *err);
	/* Whether `act` can do such a step, before anybody is asked to confirm it; else false with `err`. May be NULL
	 * if that is not known before. */
	bool (*can)(const struct step *step, struct error *err);
	/* Carries out a manual step of a remedy, as an operator would; NULL if there are none to carry out. */
	void (*repair)(void *user, const struct remedy_step *step);
	struct bytes *script; /* gets a record of all steps; NULL: not wanted */
	const char *mark; /* "DEMO seed 1": shows that this is no real cluster */
	const struct simulation_past *past; /* NULL: it shows the present */
	void *user;
};
