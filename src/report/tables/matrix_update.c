/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds a matrix from its parts, and ranks its rows and columns. */

#include <sys/param.h>

#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "model/network/network.h"
#include "model/problem.h"
#include "report/tables/matrix_builder.h"
#include "report/tables/table.h"

#define SORT_KEYS (MATRIX_URGENCIES + 2 * MARK_COUNT)
_Static_assert(4 * MATRIX_KIND_COUNT < SORT_KEYS, "the listing's keys fit too");

static void matrix_find_root_marks(struct matrix_builder *b)
{
	if (b->path == NULL)
		return;
	b->root_marks = arena_array(b->scratch, b->path->hops.count, sizeof(*b->root_marks));
	VEC_FOREACH (const uint32_t, service, &b->path->services) {
		const struct hop *hop = path_hop(b->path, *service);
		if (hop->state != HOP_OK && hop->root != PATH_NONE)
			b->root_marks[hop->root] = MAX(b->root_marks[hop->root], hop->mark);
	}
}

/* A stable counting sort of `order` by the `keys` of its items, the highest first. NULL stands for
 * 0, 1, 2 and so on. */
static const uint32_t *matrix_sort(const uint32_t *order, const uint8_t *keys, size_t count,
				   struct arena *arena)
{
	size_t starts[SORT_KEYS] = { 0 };
	uint32_t *sorted = arena_array_raw(arena, count, sizeof(*sorted));
	for (size_t i = 0; i < count; i++)
		starts[keys[i]]++;
	for (size_t key = SORT_KEYS, start = 0; key-- > 0;) {
		const size_t items = starts[key];
		starts[key] = start;
		start += items;
	}
	for (uint32_t i = 0; i < count; i++) {
		const uint32_t item = order == NULL ? i : order[i];
		sorted[starts[keys[item]]++] = item;
	}
	return sorted;
}

static void matrix_measure_row(struct matrix *m, struct matrix_row *row)
{
	const struct matrix_cell *cells = matrix_cells(m, row);
	for (uint32_t i = 0; cells != NULL && i < row->cell_count; i++) {
		int *width = cells[i].is_aside ? &m->aside_width : &m->word_width;
		if (cells[i].word != NULL)
			*width = MAX(*width, text_width(cells[i].word));
	}
	row->urgency = matrix_urgency(row->mark, matrix_worst_cell(m, row));
	m->urgent_rows += row->urgency > 0;
	m->tally.rows[row->kind]++;
	m->tally.marks[row->mark]++;
	m->tally.failing += row->health != HEALTH_OK;
}

/* A cause comes before the services that were hit, or after them once it is healthy. */
static uint8_t matrix_listing_key(const struct matrix_row *row)
{
	const bool is_high = row->was_hit || (row->is_cause && row->mark != MARK_OK);
	const int group = 2 * is_high + row->is_cause;
	return (uint8_t)(group * MATRIX_KIND_COUNT + MATRIX_KIND_COUNT - row->kind);
}

/* Marked rows do not trade places when their cells change. */
static uint8_t matrix_ranking_key(const struct matrix_row *row)
{
	const int own = row->is_cause && row->urgency > 0 ? 2 : row->health != HEALTH_OK;
	const uint8_t urgency =
		row->mark >= MARK_UNKNOWN ? matrix_urgency(row->mark, row->mark) : row->urgency;
	return own == 0 ? urgency
			: (uint8_t)(MATRIX_URGENCIES + (own - 1) * MARK_COUNT + row->mark);
}

static void matrix_rank(struct matrix_builder *b)
{
	struct matrix *m = b->matrix;
	uint8_t *keys = arena_array(b->scratch, MAX(m->row_count, m->column_count), sizeof(*keys));
	for (size_t i = 0; i < m->row_count; i++) {
		matrix_measure_row(m, &m->rows[i]);
		keys[i] = matrix_listing_key(&m->rows[i]);
	}
	m->rows_listed = matrix_sort(NULL, keys, m->row_count, m->arena);
	for (size_t i = 0; i < m->row_count; i++) {
		keys[i] = matrix_ranking_key(&m->rows[i]);
		if (m->rows[m->rows_listed[i]].urgency > 0)
			m->urgent_end = i + 1;
	}
	m->rows_ranked = matrix_sort(m->rows_listed, keys, m->row_count, m->arena);
	for (size_t i = 0; i < m->column_count; i++)
		keys[i] = m->columns[i].urgency;
	m->columns_ranked = matrix_sort(NULL, keys, m->column_count, m->arena);
}

/* A moment of the past has only the trends that its recording has. */
static enum matrix_past matrix_find_recorded(const struct history *history)
{
	enum matrix_past past = MATRIX_PAST_NONE;
	for (size_t i = 0; i < history->meters.count && past < MATRIX_PAST_RESPONSES; i++) {
		const struct request_meter *meter = history->meters.items[i];
		if (meter->log.trend.count > 0)
			past = trend_peak(&meter->log.trend, TREND_LATENCY) < 0
				       ? MATRIX_PAST_SESSIONS
				       : MATRIX_PAST_RESPONSES;
	}
	return past;
}

/* The rows have set `past` by their backends. */
static enum matrix_past matrix_choose_past(const struct matrix *m, const struct world_cluster *wc)
{
	if (wc->history == NULL)
		return MATRIX_PAST_NONE;
	if (!wc->history->is_continuous)
		return MIN(m->past, matrix_find_recorded(wc->history));
	const bool has_runs = wc->cluster->service_count == 0 && wc->history->runs.count > 0;
	return has_runs ? MATRIX_PAST_RUNS : m->past;
}

static void matrix_build(struct matrix *m, const struct world_cluster *wc)
{
	const struct cluster *c = wc->cluster;
	struct matrix_builder b = {
		.matrix = m, .wc = wc, .cluster = c, .path = world_path(wc), .scratch = arena_new()
	};
	const size_t most = c->resource_count + c->merged.backend_count + network_of(c)->vip_count +
			    (b.path == NULL ? 0 : b.path->services.count) +
			    live_incident_list(wc->problems)->state_count + 1;
	m->arena = arena_new();
	m->rows = arena_array_raw(m->arena, most, sizeof(*m->rows));
	matrix_find_root_marks(&b);
	matrix_services_prepare(&b);
	matrix_entries_prepare(&b);
	matrix_columns_add(&b);
	matrix_entries_add(&b);
	matrix_resources_add(&b);
	matrix_services_add(&b);
	matrix_columns_conclude(&b);
	matrix_rank(&b);
	m->past = matrix_choose_past(m, wc);
	map_done(&b.vip_hops);
	arena_free(b.scratch);
}

static struct matrix_origin matrix_find_origin(const struct world_cluster *wc, int64_t now_ms)
{
	if (world_joined(wc) == NULL)
		return (struct matrix_origin){ 0 };
	return (struct matrix_origin){
		.snapshot = wc->cluster->snapshot,
		.cluster = wc->cluster,
		.problems = wc->problems,
		.day = wc->day,
		.seq = wc->cluster->snapshot->seq,
		.judged_ms = live_incident_list(wc->problems)->updated_ms,
		.is_pacemaker_late = layer_is_late(wc, LAYER_PACEMAKER, now_ms),
		.is_corosync_late = layer_is_late(wc, LAYER_COROSYNC, now_ms),
		.is_haproxy_late = layer_is_late(wc, LAYER_HAPROXY, now_ms),
	};
}

static bool matrix_is_same_origin(const struct matrix_origin *a, const struct matrix_origin *b)
{
	return a->snapshot == b->snapshot && a->cluster == b->cluster &&
	       a->problems == b->problems && a->day == b->day && a->seq == b->seq &&
	       a->judged_ms == b->judged_ms && a->is_pacemaker_late == b->is_pacemaker_late &&
	       a->is_corosync_late == b->is_corosync_late &&
	       a->is_haproxy_late == b->is_haproxy_late;
}

void matrix_update(struct matrix *matrix, const struct world_cluster *wc, int64_t now_ms)
{
	const struct matrix_origin origin = matrix_find_origin(wc, now_ms);
	if (matrix_is_same_origin(&origin, &matrix->origin))
		return;
	arena_free(matrix->arena);
	matrix->cells.count = 0;
	const struct matrix empty = { .origin = origin,
				      .builds = matrix->builds + 1,
				      .cells = matrix->cells };
	*matrix = empty;
	if (origin.cluster != NULL)
		matrix_build(matrix, wc);
}
