/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers that the matrix_*.c files share to add rows and fill cells. */

#include "report/tables/matrix_builder.h"

#include <string.h>
#include <sys/param.h>

struct matrix_row *matrix_begin_row(struct matrix_builder *b, enum matrix_kind kind,
				    const char *key, const char *name)
{
	struct matrix *m = b->matrix;
	b->row = &m->rows[m->row_count++];
	*b->row = (struct matrix_row){ .key = arena_strdup(m->arena, key),
				       .rate = -1,
				       .first_cell = (uint32_t)m->cells.count,
				       .kind = kind,
				       .mark = MARK_OK };
	b->row->name = name == key ? b->row->key : arena_strdup(m->arena, name);
	return b->row;
}

void matrix_note_cause(struct matrix_builder *b, enum entity_kind kind, const char *name)
{
	const struct live_state *state = live_incidents_state(b->wc->problems, kind, name);
	b->row->is_cause |= state->is_cause;
	b->row->mark = MAX(b->row->mark, mark_of_severity(state->severity));
}

struct matrix_cell *matrix_find_cell(const struct matrix_builder *b, uint32_t column)
{
	if (column == MATRIX_NONE || b->slots[column].cell <= b->row->first_cell)
		return NULL;
	return (struct matrix_cell *)b->matrix->cells.items + b->slots[column].cell - 1;
}

bool matrix_put(struct matrix_builder *b, struct matrix_cell cell)
{
	if (cell.column == MATRIX_NONE)
		return false;
	/* What is broken on a lost node is as bad as the loss. */
	const struct matrix_column *column = &b->matrix->columns[cell.column];
	if (column->is_away && cell.mark >= MARK_UNKNOWN)
		cell.mark = MAX(cell.mark, column->mark);
	struct matrix_cell *known = matrix_find_cell(b, cell.column);
	if (known == NULL) {
		known = vec_push(&b->matrix->cells, sizeof(cell));
		b->slots[cell.column] =
			(struct matrix_slot){ .cell = (uint32_t)b->matrix->cells.count };
		b->row->cell_count++;
	} else if (known->mark >= cell.mark && (!known->is_stale || cell.mark < MARK_UNKNOWN)) {
		return false;
	}
	*known = cell;
	return true;
}

uint32_t matrix_column_of(const struct matrix_builder *b, size_t node)
{
	return node == CLUSTER_NONE ? MATRIX_NONE : b->node_columns[node];
}

void matrix_mark_stale(struct matrix_builder *b)
{
	struct matrix_cell *cells = matrix_cells(b->matrix, b->row);
	for (uint32_t i = 0; i < b->row->cell_count; i++) {
		cells[i].mark = MAX(cells[i].mark, MARK_UNKNOWN);
		cells[i].is_stale = true;
	}
	b->row->mark = MAX(b->row->mark, MARK_UNKNOWN);
	b->row->is_stale = true;
}

struct matrix_cell matrix_fault_cell(const struct matrix_builder *b, uint32_t hop)
{
	const struct hop *own = path_hop(b->path, hop);
	char *word = arena_strdup(b->matrix->arena, path_fault_word(own->fault));
	for (char *dash = word; (dash = strchr(dash, '-')) != NULL;)
		*dash = ' ';
	const enum mark least = own->state == HOP_UNKNOWN ? MARK_UNKNOWN : MARK_WARNING;
	return (struct matrix_cell){ .word = word,
				     .mark = MAX(least, (enum mark)b->root_marks[hop]) };
}

enum mark matrix_worst_cell(const struct matrix *matrix, const struct matrix_row *row)
{
	const struct matrix_cell *cells = matrix_cells(matrix, row);
	enum mark worst = MARK_NONE;
	for (uint32_t i = 0; i < row->cell_count; i++)
		worst = MAX(worst, cells[i].mark);
	return worst;
}

uint8_t matrix_urgency(enum mark own, enum mark worst_cell)
{
	return (uint8_t)((own > MARK_OFF ? own * MARK_COUNT : 0) +
			 (worst_cell > MARK_OFF ? worst_cell : 0));
}

size_t matrix_top_resource(const struct cluster *cluster, size_t resource)
{
	return pacemaker_top(cluster->pacemaker, resource);
}
