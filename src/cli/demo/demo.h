/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter demo`: a cluster to look at without a cluster. Files in a private directory (a CIB, each
 * controller's reports, what corosync's tools print) are read by the ordinary collectors;
 * Pacemaker's scheduler works on the CIB, and a story of failures and recoveries, the same for the
 * same seed, happens to it. Everything heals within a few events.
 *
 * The caller owns time: it calls demo_tick() about once a second and demo_event() when the next
 * event of the story is due. All calls return at once; the scheduler runs on the loop of `io`. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"
#include "cli/demo/options.h"
#include "cli/demo/sources.h"
#include "cli/demo/story.h"
#include "config/cluster.h"

struct demo;
struct io;
struct pacemaker;

/* Creates the directory and its files, which show a healthy cluster at once. `options` is copied;
 * `io` is borrowed and outlives the demo. NULL with `err` if the files cannot be written. */
struct demo *demo_new(struct io *io, const struct demo_options *options, struct error *err);

/* Runs the scheduler once, to find out whether it works. `done` is called once from the loop, with
 * an error if the demo cannot go on. */
void demo_start(struct demo *demo, demo_done_fn done, void *user);

/* Why the scheduler is missing or broken, or NULL. Without it, the story leaves Pacemaker alone. */
const char *demo_scheduler_error(const struct demo *demo);

/* Ends what runs and removes the files. NULL is fine. */
void demo_free(struct demo *demo);

/* Valid until demo_free(). */
const struct demo_sources *demo_sources(const struct demo *demo);

/* The cluster that has those sources. */
struct cluster_settings demo_settings(struct demo *demo);

/* Time has passed: moves sessions and counters, carries the present event on, and writes the files of
 * HAProxy and corosync again. `now_ms`: wall clock; one that steps back is taken as no time. */
void demo_tick(struct demo *demo, int64_t now_ms);

/* The next event of the story begins. One that is not over yet ends first, quickly. */
void demo_event(struct demo *demo, int64_t now_ms);

/* Whether a step of a plan is one that it carries out, else false with `err`. */
struct step;
bool demo_can(const struct step *step, struct error *err);

/* Carries a step of a plan out: on the CIB by the very tool and the scheduler, on the HAProxy as it would. `done` is called
 * once, later; the step is borrowed until then. False with `err` where that cannot be, as while another is. */
bool demo_carry(struct demo *demo, const struct step *step, demo_done_fn done, void *user,
		struct error *err);

/* True while an event is being carried out or steps of it are still due. */
bool demo_is_busy(const struct demo *demo);

/* For who says himself what happens when, as days do that pass in a moment (cli/demo_past.c). An incident of this kind begins with the next tick.
 * False where it can happen to nobody. */
bool demo_incident(struct demo *demo, enum story_kind kind);
/* The last one ends. */
void demo_incident_end(struct demo *demo);
/* Whether the scheduler is at work: its end comes from the loop, and `changed` tells of it. */
bool demo_is_acting(const struct demo *demo);
/* How much HAProxy has to do (balancer_set_usual()). */
void demo_set_load(struct demo *demo, int load);
/* What Pacemaker says; valid until the loop runs again. */
const struct pacemaker *demo_status(const struct demo *demo);

/* Ends an incident of this kind with the next tick, as if the user had repaired it. `node` may be NULL. */
void demo_repair(struct demo *demo, enum story_kind kind, const char *node);
