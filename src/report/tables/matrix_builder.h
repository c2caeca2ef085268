/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the files that build a matrix share. They add one row at a time. */

#pragma once

#include "base/arena.h"
#include "diagnosis/path/graph.h"
#include "report/tables/matrix.h"

/* What is in a cell so far. */
struct matrix_slot {
	uint32_t cell; /* index into matrix.cells, plus 1; of an earlier row if it is empty */
	uint32_t count; /* of servers or fence devices */
	uint32_t working;
};

struct matrix_builder {
	struct matrix *matrix;
	const struct world_cluster *wc;
	const struct cluster *cluster;
	const struct path *path; /* NULL: not judged yet */
	struct arena *scratch;
	struct matrix_row *row; /* that is being built */
	struct matrix_slot *slots; /* for each column */
	uint32_t *node_columns; /* for each node; that of a bundle's guest is its host's */
	/* For each top-level resource: the row of cluster.merged that only it serves, plus 1;
	 * MATRIX_NONE if it serves several. */
	uint32_t *backends;
	uint32_t *services; /* for each top-level resource: its service's hop, plus 1 */
	uint8_t *root_marks; /* for each hop: the enum mark of the worst service that it breaks */
	struct map vip_hops; /* addresses to the hops that have a fault of their own */
	size_t balancer; /* the top-level resource that runs HAProxy, or CLUSTER_NONE */
	bool must_stop; /* whatever runs, for lack of quorum */
};

/* matrix_builder.c */

/* Begins a row, and copies its key and name. */
struct matrix_row *matrix_begin_row(struct matrix_builder *b, enum matrix_kind kind,
				    const char *key, const char *name);

/* Notes whether an incident began at this entity, which the row shows. */
void matrix_note_cause(struct matrix_builder *b, enum entity_kind kind, const char *name);

/* The row's cell in a column, or NULL. */
struct matrix_cell *matrix_find_cell(const struct matrix_builder *b, uint32_t column);

/* Puts a cell into the row, unless one that is at least as bad is there. Does nothing for a column
 * of MATRIX_NONE. Returns whether the cell is now this one. */
bool matrix_put(struct matrix_builder *b, struct matrix_cell cell);

/* The column of a node, or MATRIX_NONE for CLUSTER_NONE. */
uint32_t matrix_column_of(const struct matrix_builder *b, size_t node);

/* Makes the row and its cells so far stale. */
void matrix_mark_stale(struct matrix_builder *b);

/* The mark and the word of a hop's own fault. */
struct matrix_cell matrix_fault_cell(const struct matrix_builder *b, uint32_t hop);

/* MARK_NONE if the row has no cells. */
enum mark matrix_worst_cell(const struct matrix *matrix, const struct matrix_row *row);

#define MATRIX_URGENCIES (MARK_COUNT * MARK_COUNT)

/* That of a row or column, by its own mark and then that of its worst cell. */
uint8_t matrix_urgency(enum mark own, enum mark worst_cell);

size_t matrix_top_resource(const struct cluster *cluster, size_t resource);

/* matrix_columns.c */

void matrix_columns_add(struct matrix_builder *b);

/* Once all rows are there: drops the column of other hosts if it is empty, and marks the hosts that
 * only their cells say anything about. */
void matrix_columns_conclude(struct matrix_builder *b);

/* matrix_resources.c */

void matrix_resources_add(struct matrix_builder *b);

/* matrix_services.c */

/* Fills the builder's `backends`, `services` and `balancer`. */
void matrix_services_prepare(struct matrix_builder *b);

/* Adds a row for each service that shares none with a resource. */
void matrix_services_add(struct matrix_builder *b);

/* Adds to the row of a top-level resource the service that it provides, if any. */
void matrix_services_join(struct matrix_builder *b, size_t resource);

/* matrix_entries.c */

/* Fills the builder's `vip_hops`. */
void matrix_entries_prepare(struct matrix_builder *b);

/* Adds the VIPs and HAProxy instances that are no resources. */
void matrix_entries_add(struct matrix_builder *b);

/* Add to the row what a VIP serves and its faults, or those and the traffic of HAProxy. */
void matrix_entries_join_vip(struct matrix_builder *b, const char *address);
void matrix_entries_join_haproxy(struct matrix_builder *b);
