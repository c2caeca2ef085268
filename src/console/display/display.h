/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A terminal that shows the clusters of a run: loop, terminal, signals, frames, clock and readings. What is
 * drawn, and what a key does, is its owner's (the console, the wall). */

#pragma once

#include <qb/qbloop.h>
#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "engine/simulation.h"
#include "model/world.h"
#include "ui/key.h"
#include "ui/surface.h"

struct display;
struct settings;
struct simulation;

/* What an owner does. Each is called from the loop, with the owner's `user`. */
struct display_owner {
	/* Called once, when the terminal is there, before anything else. */
	void (*open)(void *user, struct display *display, int width, int height, bool ascii);
	/* Called when the terminal has another size; a frame follows. */
	void (*resize)(void *user, int width, int height);
	/* Called for each frame. The surface is the owner's, and stays until the next. */
	const struct surface *(*draw)(void *user, const struct world *world);
	/* Called for each key; a frame follows. */
	void (*key)(void *user, const struct world *world, const struct key *key);
	/* Called with something to tell the person: which theme it is now, or what is wrong with its file. May
	 * be NULL. */
	void (*say)(void *user, const char *text);
	/* Called at the first display_quit(). The loop runs until it calls `stop`. May be NULL. */
	void (*finish)(void *user, void (*stop)(void *display), void *display);
	/* Called once at the end, while what the calls below give still lives. May be NULL. */
	void (*close)(void *user);
	bool read_only; /* nothing can act, whatever the settings say */
	/* Whether clusters may come and go now, and get other indices. NULL: they never do. */
	bool (*may_renumber)(void *user);
	bool recalls; /* the events of the last day are wanted */
};

/* Runs until the owner quits, a signal ends it or the terminal goes away; the owner frees what it opened
 * in `close` or afterwards. `simulation` may be NULL. Exit status: as display_quit() was told, 1 unusable terminal, 128 + the
 * signal (SIGHUP where the terminal went away). */
int display_run(const struct display_owner *owner, void *user, const struct settings *settings,
		const struct simulation *simulation);

/* Ends display_run(). */
void display_quit(struct display *display, int status);

/* Asks for a frame: now, or when the terminal has taken the last one. */
void display_redraw(struct display *display);

/* Puts a text on the clipboard of the terminal; false where it has none. */
bool display_copy(struct display *display, const char *text);

/* Gives the mouse back to the terminal, or takes it again. False where it can tell of none. */
bool display_toggle_mouse(struct display *display, bool *taken);

/* Reads all sources now. */
void display_refresh(struct display *display);

/* The same at the user's request: it also retries denied logins, and may prompt. */
void display_log_in(struct display *display);

/* Shows another moment of the past that is shown. False with `err` where there is none. */
bool display_go(struct display *display, enum past_seek seek, int64_t ms, struct error *err);

/* Gives the terminal to another holter, with these words, until it ends; reading goes on. `back` is called with its exit status and
 * what it wrote to standard error when the terminal is ours again, and with `user`. False with `err` where it cannot be started.
 * It gets the sudo passwords of `logins`, which may be NULL. */
bool display_lend(struct display *display, const char *const *argv, const char *const *logins,
		  void (*back)(void *user, int status, const char *words), void *user,
		  struct error *err);

/* What acts on the clusters needs: the engine of requests (read-only where nothing may act), the clusters (engine/fleet.h), and
 * the engine of one of them. They live until display_run() returns. */
struct engine;
struct fleet;
struct io;
struct io *display_io(struct display *display);

/* Lets requests name hosts, also if no cluster is read from another one. */
void display_reach_hosts(struct display *display);
const struct simulation *display_simulation(const struct display *display); /* or NULL */
struct fleet *display_fleet(struct display *display);
struct engine *display_engine(struct display *display, size_t index);

/* Rings the terminal's bell with the next frame. */
void display_bell(struct display *display);

/* Takes the next theme, or the one of this name; the owner is told what came of it. */
void display_next_theme(struct display *display);
void display_set_theme(struct display *display, const char *name);

/* To be called when a frame is drawn: the cluster of this index is shown, in its zone and
 * its theme, if it has them. */
void display_show_cluster(struct display *display, size_t cluster);

/* What must happen whatever happens: the terminal is given back, and what was written to standard error
 * while the screen was drawn is shown afterwards. */

/* From now on `restore` (safe in a signal handler) runs before the program ends by die() or by any signal that nobody handles, and
 * standard error is kept aside. */
void crash_guard(void (*restore)(void));

/* Calls `restore` now, if there is one, and shows what was kept aside. Safe in a signal handler. */
void crash_restore(void);

/* Ends that: standard error is as before, and gets what was kept aside. */
void crash_unguard(void);
