/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes the model, with the content and the order of crm_mon. */

#pragma once

#include <stdint.h>

#include "model/stamp.h"
#include "parsers/cib_status/status.h"

struct arena;
struct intern;
struct pacemaker;

struct active_counts {
	int32_t all;
	int32_t disabled;
	int32_t blocked;
};

/* Counts primitives, each instance by itself. */
struct active_counts output_active_count(const struct st_cluster *cluster);

/* `counts` are from before constraints_read(). */
struct pacemaker *output_make(struct st_cluster *cluster, const struct active_counts *counts,
			      struct arena *arena);

/* The model copies everything, since the memory of the status is freed. */
struct output {
	struct arena *arena;
	struct intern *intern;
	struct st_cluster *cluster;
	struct pacemaker *model;
};

void output_resources(struct output *output);

/* Copies a string into the model; NULL stays NULL. */
const char *output_text(const struct output *output, const char *s);

/* The same, but "" gives NULL. */
const char *output_filled(const struct output *output, const char *s);

/* A time as crm_mon writes it in a history, in UTC: "Tue Nov 24 21:15:46 2026". */
struct stamp output_stamp(const struct output *output, int64_t seconds);
