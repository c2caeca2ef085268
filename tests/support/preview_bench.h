/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Previews on a copy of a real cluster's CIB, in an engine that is read-only. */

#pragma once

#include "actions/sandbox/preview.h"
#include "support/io_run.h"
#include "support/plan.h"

#define HEALTHY "lab/healthy/"

struct preview_bench {
	struct io_run *run;
	struct built built;
	char cib[256];
	struct preview *preview;
};

/* Set-up and tear-down of a cmocka test; its state is the bench. */
int preview_bench_set_up(void **state);
int preview_bench_tear_down(void **state);

/* The preview of a command, which the caller frees: of a CIB in a file, or by another source. */
struct preview *preview_bench_of(struct preview_bench *bench, const struct plan *plan,
				 const char *cib);
struct preview *preview_bench_by(struct preview_bench *bench, const struct plan *plan,
				 const struct source *source);

/* Takes a preview that was started by hand. */
void preview_bench_done(void *user, struct preview *preview);

bool preview_bench_is_done(void *bench);

/* Starts a preview again and again, and cancels it in a later step each time, until one finishes.
 * Calls `ended` after each. */
struct preview *preview_bench_cancel_each_step(struct preview_bench *bench, const struct plan *plan,
					       const struct source *source,
					       void (*ended)(struct preview_bench *bench));

/* A test whose state is a bench of its own. */
#define PREVIEW_TEST(function) \
	cmocka_unit_test_setup_teardown(function, preview_bench_set_up, preview_bench_tear_down)
