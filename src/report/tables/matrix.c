/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Accessors for the overview's matrix of resources and services by node. */

#include "report/tables/matrix.h"

#include "base/arena.h"
#include "report/tables/copies.h"
#include "report/tables/list.h"
#include "report/tables/table.h"

void matrix_done(struct matrix *matrix)
{
	arena_free(matrix->arena);
	vec_done(&matrix->cells);
	*matrix = (struct matrix){ 0 };
}

const struct matrix_cell *matrix_cell_at(const struct matrix *matrix, const struct matrix_row *row,
					 uint32_t column)
{
	const struct matrix_cell *cells = matrix_cells(matrix, row);
	for (uint32_t i = 0; i < row->cell_count; i++) {
		if (cells[i].column == column)
			return &cells[i];
	}
	return NULL;
}

struct subject matrix_subject(const struct matrix *matrix, const struct world_cluster *wc,
			      uint32_t row, uint32_t column)
{
	const struct cluster *c = wc->cluster;
	struct subject subject = { .kind = SUBJECT_NONE };
	if (row == MATRIX_NONE) {
		if (column != MATRIX_NONE && matrix->columns[column].node != MATRIX_NONE)
			subject_set(&subject, SUBJECT_NODE, matrix->columns[column].name);
		return subject;
	}
	const struct matrix_cell *cell = matrix_cell_at(matrix, &matrix->rows[row], column);
	const struct matrix_ref ref = cell == NULL ? matrix->rows[row].ref : cell->ref;
	switch (ref.kind) {
	case SUBJECT_NODE: subject_set(&subject, ref.kind, c->nodes[ref.at].name); break;
	case SUBJECT_RESOURCE: subject_set(&subject, ref.kind, c->resources[ref.at].key); break;
	case SUBJECT_PROXY:
		proxies_subject(&c->proxies[ref.at], &subject);
		subject.is_merged = !copies_is_single(c, merged_row_of(c, ref.at));
		break;
	case SUBJECT_SERVICE:
		table_subject(&services_table, wc, ref.at, &subject);
		subject.is_merged =
			!copies_is_single(c, merged_row_of(c, c->services[ref.at].backend_row));
		break;
	default: subject_set(&subject, ref.kind, matrix->rows[row].key); break;
	}
	return subject;
}
