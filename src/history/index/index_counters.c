/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Stores HAProxy's session, request and error counts in a recording's index, and reads them
 * back. */

#include "history/index/index_counters.h"

#include "history/archives/saved_history.h"
#include "history/index/codec.h"
#include "history/recording/numbers.h"
#include "model/cluster.h"
#include "model/day.h"

/* A higher count is damage. The limit keeps sums from overflowing. */
#define COUNT_MOST (INT64_C(1) << 40)

enum counted_kind { COUNTED_LOAD, COUNTED_ERRORS, COUNTED_SERIES, COUNTED_BURST };

/* The first and the last count in each kind of row. */
static const enum traffic_count columns[COUNTED_BURST][2] = {
	[COUNTED_LOAD] = { TRAFFIC_SESSIONS, TRAFFIC_REQUESTS },
	[COUNTED_ERRORS] = { TRAFFIC_ANSWERS_5XX, TRAFFIC_CUT_ANSWERS },
	[COUNTED_SERIES] = { TRAFFIC_ENDED, TRAFFIC_RESPONSE_MS },
};

static enum counted_kind index_counters_find_kind(const struct traffic *row)
{
	if (row->counts[TRAFFIC_SESSIONS] >= 0 || row->counts[TRAFFIC_REQUESTS] >= 0)
		return COUNTED_LOAD;
	return row->counts[TRAFFIC_ENDED] >= 0 ? COUNTED_SERIES : COUNTED_ERRORS;
}

/* What all rows of a record share. */
static void index_counters_code_origin(struct codec *c, struct traffic *row)
{
	row->era = (enum traffic_era)codec_number(c, row->era, TRAFFIC_ALONE, TRAFFIC_WITH_SERIES);
	row->is_partial = codec_number(c, row->is_partial, 0, 1) != 0;
}

static void index_counters_code_row(struct codec *c, int64_t kind, struct traffic *row)
{
	for (size_t i = columns[kind][0]; i <= columns[kind][1]; i++)
		row->counts[i] = codec_number(c, row->counts[i], -1, COUNT_MOST);
}

static void index_counters_code_burst(struct codec *c, struct failed_requests *burst)
{
	burst->proxy = codec_name(c, burst->proxy);
	burst->requests = codec_number(c, burst->requests, 1, COUNT_MOST);
	burst->failed = codec_number(c, burst->failed, 1, burst->requests);
	burst->level =
		(enum severity)codec_number(c, burst->level, SEVERITY_UNKNOWN, SEVERITY_CRITICAL);
	burst->has_repeat = codec_number(c, burst->has_repeat, 0, 1) != 0;
}

struct counters_writer {
	struct codec codec;
	/* Backends whose errors are also recorded for the frontend, among all its requests. */
	struct map error_pages;
};

static void index_counters_write_head(struct codec *c, enum counted_kind kind, const char *haproxy,
				      int64_t from_ms, int64_t to_ms)
{
	codec_int(c, (int32_t)kind);
	codec_name(c, haproxy);
	codec_time(c, from_ms);
	codec_time(c, to_ms);
}

/* The names come before all counts, where they compress to almost nothing. */
static void index_counters_write_rows(void *user, const char *haproxy, const struct traffic *items,
				      size_t count)
{
	struct counters_writer *w = user;
	struct vec rows = { 0 };
	struct traffic first = items[0];
	const enum counted_kind kind = index_counters_find_kind(&first);
	index_counters_write_head(&w->codec, kind, haproxy, first.from_ms, first.to_ms);
	index_counters_code_origin(&w->codec, &first);
	for (size_t i = 0; i < count; i++) {
		if (kind != COUNTED_LOAD && map_get(&w->error_pages, items[i].proxy) != MAP_NONE)
			continue;
		codec_text(&w->codec, items[i].proxy);
		codec_name(&w->codec, items[i].name);
		VEC_PUSH(&rows, struct traffic, items[i]);
	}
	codec_text(&w->codec, NULL);
	VEC_FOREACH (struct traffic, row, &rows)
		index_counters_code_row(&w->codec, kind, row);
	vec_done(&rows);
}

static void index_counters_write_burst(void *user, const char *haproxy,
				       const struct failed_requests *failed)
{
	struct counters_writer *w = user;
	struct failed_requests burst = *failed;
	if (map_get(&w->error_pages, burst.proxy) != MAP_NONE)
		return;
	index_counters_write_head(&w->codec, COUNTED_BURST, haproxy, burst.from_ms, burst.to_ms);
	index_counters_code_burst(&w->codec, &burst);
}

struct bytes index_counters_write(const struct saved_history *saved,
				  const struct index_period *period, const struct cluster *cluster)
{
	struct counters_writer w = { 0 };
	const struct numbers_taker taker = { .traffic = index_counters_write_rows,
					     .failed = index_counters_write_burst,
					     .backends_only = true,
					     .user = &w };
	for (size_t i = 0; cluster != NULL && i < cluster->service_count; i++) {
		const struct cluster_service *service = &cluster->services[i];
		if (service->purpose == PURPOSE_ERROR_PAGE && service->is_http)
			map_add(&w.error_pages, service->backend, i);
	}
	saved_history_read_numbers(saved, period->from_ms, period->to_ms - 1, &taker);
	map_done(&w.error_pages);
	return codec_take(&w.codec);
}

/* `rows`: struct traffic; only its memory lasts from one record to the next. */
static void index_counters_read_record(struct codec *c, int64_t since_ms, int64_t until_ms,
				       const struct numbers_taker *taker, struct vec *rows)
{
	const int64_t kind = codec_number(c, 0, COUNTED_LOAD, COUNTED_BURST);
	const char *haproxy = codec_name(c, NULL);
	const int64_t from_ms = codec_time(c, 0);
	const int64_t to_ms = codec_time(c, 0);
	const bool is_wanted = to_ms >= since_ms && to_ms <= until_ms;
	if (kind == COUNTED_BURST) {
		struct failed_requests burst = { .from_ms = from_ms, .to_ms = to_ms };
		index_counters_code_burst(c, &burst);
		if (is_wanted && !c->is_damaged && taker->failed != NULL)
			taker->failed(taker->user, haproxy, &burst);
		return;
	}
	struct traffic next = { .from_ms = from_ms, .to_ms = to_ms };
	for (size_t i = 0; i < TRAFFIC_COUNT; i++)
		next.counts[i] = -1;
	index_counters_code_origin(c, &next);
	rows->count = 0;
	while ((next.proxy = codec_text(c, NULL)) != NULL) {
		next.name = codec_name(c, NULL);
		VEC_PUSH(rows, struct traffic, next);
	}
	VEC_FOREACH (struct traffic, row, rows)
		index_counters_code_row(c, kind, row);
	if (is_wanted && !c->is_damaged && rows->count > 0)
		taker->traffic(taker->user, haproxy, rows->items, rows->count);
}

static void index_counters_read(const void *user, int64_t from_ms, int64_t to_ms,
				const struct numbers_taker *taker)
{
	const struct recording_index *index = user;
	struct vec rows = { 0 };
	VEC_FOREACH (const struct index_period, period, &index->periods) {
		struct codec c = { .in = &period->parts[INDEX_COUNTERS] };
		while (codec_has_more(&c))
			index_counters_read_record(&c, from_ms, to_ms, taker, &rows);
		codec_done(&c);
	}
	vec_done(&rows);
}

struct numbers_source index_counters_source(const struct recording_index *index)
{
	return (struct numbers_source){ index_counters_read, index };
}
