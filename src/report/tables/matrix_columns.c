/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The columns of a matrix: each node but a bundle's guests, and one for all other hosts. */

#include <inttypes.h>
#include <sys/param.h>

#include "model/bundle.h"
#include "report/tables/matrix_builder.h"
#include "report/tables/words.h"

static void matrix_columns_add_corosync(const struct matrix_builder *b,
					const struct cluster_node *node,
					struct matrix_column *column)
{
	size_t links = 0;
	size_t up = 0;
	if (node->coro == NULL || column->is_away || b->matrix->origin.is_corosync_late)
		return;
	if (words_node_lacks_quorum(b->cluster, node)) {
		column->mark = MARK_CRITICAL;
		column->state = "no quorum";
		return;
	}
	if (column->state != NULL)
		return;
	corosync_links_of(b->cluster, node->coro, &links, &up);
	if (node->coro->member == TRI_FALSE)
		column->state = node_corosync_word(node);
	else if (up < links)
		column->state = arena_printf(b->matrix->arena, "%zu/%zu links", up, links);
	if (column->state != NULL)
		column->mark = MAX(column->mark, MARK_WARNING);
}

static struct matrix_column matrix_columns_describe(const struct matrix_builder *b, size_t index)
{
	const struct cluster_node *node = &b->cluster->nodes[index];
	const struct matrix_origin *origin = &b->matrix->origin;
	struct matrix_column column = {
		.name = arena_strdup(b->matrix->arena, node->name),
		.node = (uint32_t)index,
		.mark = MARK_OK,
		.is_dc = node->pcmk != NULL && node->pcmk->dc == TRI_TRUE,
		.is_away = node_is_away(node),
		.is_stale = node->coro != NULL && origin->is_corosync_late,
	};
	column.brief = column.name;
	if (b->cluster->pacemaker != NULL) {
		column.mark = words_node_mark(b->wc, node);
		column.is_stale = origin->is_pacemaker_late;
		if (node_pacemaker_mark(b->cluster, node) != MARK_OK)
			column.state = node_state_brief(b->cluster, node);
	} else {
		column.mark = mark_of_severity(
			live_incidents_state(b->wc->problems, ENTITY_NODE, node->name)->severity);
	}
	matrix_columns_add_corosync(b, node, &column);
	if (column.is_stale)
		column.mark = MAX(column.mark, MARK_UNKNOWN);
	return column;
}

/* Its column would be empty and push out a controller's. The row of its connection stands for it. */
static bool matrix_columns_is_idle_remote(const struct cluster_node *node)
{
	return node->pcmk != NULL && node->pcmk->type == PCMK_NODE_REMOTE &&
	       node->pcmk->resources_running == 0 && node->server_count == 0;
}

void matrix_columns_add(struct matrix_builder *b)
{
	const struct cluster *c = b->cluster;
	struct matrix *m = b->matrix;
	m->columns = arena_array(m->arena, c->node_count + 1, sizeof(*m->columns));
	b->node_columns = arena_array(b->scratch, c->node_count, sizeof(*b->node_columns));
	for (size_t i = 0; i < c->node_count; i++) {
		b->node_columns[i] = MATRIX_NONE;
		if (bundle_is_guest(&c->nodes[i]))
			continue;
		const struct matrix_column column = matrix_columns_describe(b, i);
		if (column.mark == MARK_OK && matrix_columns_is_idle_remote(&c->nodes[i]))
			continue;
		b->node_columns[i] = (uint32_t)m->column_count;
		m->columns[m->column_count++] = column;
	}
	for (size_t i = 0; i < c->node_count; i++) {
		if (bundle_is_guest(&c->nodes[i]))
			b->node_columns[i] = matrix_column_of(
				b, map_get(&c->names, bundle_host(c, c->nodes[i].name)));
	}
	if (c->counts.nodes.total > 0 && !pacemaker_omits(c->pacemaker, PCMK_OMITS_NODES))
		m->nodes = arena_printf(m->arena, "%" PRId64 "/%" PRId64 " online",
					c->counts.nodes.joined - c->counts.support.joined,
					c->counts.nodes.total - c->counts.support.nodes);
	m->columns[m->column_count++] = (struct matrix_column){
		.name = "other hosts", .brief = "others", .node = MATRIX_NONE, .mark = MARK_OK
	};
	b->slots = arena_array(b->scratch, m->column_count, sizeof(*b->slots));
}

void matrix_columns_conclude(struct matrix_builder *b)
{
	struct matrix *m = b->matrix;
	struct {
		enum mark best;
		enum mark worst;
	} *marks = arena_array(b->scratch, m->column_count, sizeof(*marks));
	VEC_FOREACH (const struct matrix_cell, cell, &m->cells) {
		if (marks[cell->column].best == MARK_NONE || cell->mark < marks[cell->column].best)
			marks[cell->column].best = cell->mark;
		marks[cell->column].worst = MAX(marks[cell->column].worst, cell->mark);
	}
	m->column_count -= marks[m->column_count - 1].worst == MARK_NONE;
	for (size_t i = 0; i < m->column_count; i++) {
		struct matrix_column *column = &m->columns[i];
		if (b->cluster->pacemaker == NULL && marks[i].best >= MARK_UNKNOWN)
			column->mark = MAX(column->mark, marks[i].worst);
		column->urgency = matrix_urgency(column->mark, marks[i].worst);
	}
}
