/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter demo hana`: SAP HANA on two sites. The replication breaks and recovers; the primary's node is lost, the
 * other site takes over, and the old primary waits until a person registers it, as with AUTOMATED_REGISTER=false.
 * Then the same happens the other way round. Pacemaker's scheduler acts on the CIB; the attributes of HANA and its
 * agents are written as they write them (SUSE/SAPHanaSR).
 *
 * The caller owns time and calls hana_demo_tick() about once a second. All calls return at once. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"
#include "cli/demo/options.h"

struct fenced;
struct hana_demo;
struct io;
struct step;

/* `options` is copied; `io` is borrowed and outlives the demo. NULL with `err` if Pacemaker's command line tools are
 * not installed or no directory can be made. `options.changed` is first called when the cluster runs. */
struct hana_demo *hana_demo_new(struct io *io, const struct demo_options *options,
				struct error *err);
void hana_demo_free(struct hana_demo *demo); /* NULL is fine */

/* Returns the path of its CIB, and the nodes that its scheduler has fenced; valid until hana_demo_free(). */
const char *hana_demo_cib(const struct hana_demo *demo);
const struct fenced *hana_demo_fenced(const struct hana_demo *demo);

/* `now_ms`: wall clock. */
void hana_demo_tick(struct hana_demo *demo, int64_t now_ms);

/* Runs a step of a plan, between two of the demo's own. `done` is called once, later; the step is borrowed until
 * then. False with `err` if that is not possible, as while another one runs. */
bool hana_demo_run_step(struct hana_demo *demo, const struct step *step, demo_done_fn done,
			void *user, struct error *err);
