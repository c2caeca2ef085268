/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The cluster of a builder, and the cells of the tables over it. */

#pragma once

#include <stddef.h>

#include "model/world.h"
#include "report/tables/table.h"
#include "support/builder.h"

struct built {
	struct snapshot *snapshot;
	struct cluster *cluster;
	struct problems *problems;
	struct world_cluster wc;
};

/* Takes the builder. */
struct built built_new(struct builder *b);
/* SAP HANA QAS, judged: the primary is on nord1; the secondary on sued1 is out of sync, or its start has failed. */
struct built built_hana(bool failed);
/* After its rows were changed. */
void built_join_anew(struct built *built);
/* Judges the cluster with the rules. */
void built_judge(struct built *built);
void built_done(struct built *built);

/* A cell as a person reads it, "" for an empty one. Good until the next call. */
const char *built_cell(const struct built *built, const struct table *table, size_t row,
		       const char *column);

/* A text cell as CSV has it. Good until the next call. */
const char *built_plain(const struct built *built, const struct table *table, size_t row,
			const char *column);
