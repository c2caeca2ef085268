/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads HAProxy's counters and the operation durations from a recording. */

#include "history/recording/numbers.h"

#include <errno.h>
#include <fcntl.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/vec.h"
#include "history/recording/normalize.h"
#include "history/recording/operations.h"
#include "history/recording/reader.h"
#include "history/recording/request_lines.h"
#include "history/recording/segments.h"
#include "history/recording/traffic.h"
#include "model/day.h"

#define NO_RECORD SIZE_MAX

/* The usual span of a record of requests. */
#define COUNTED_MS (5 * CLOCK_MINUTE_MS)

/* A source of a segment. */
struct counted {
	size_t document; /* its last one, or NO_RECORD */
	size_t known; /* the document of `rows` */
	struct vec rows; /* struct traffic_row */
	struct arena *arena; /* of their names */
	long pid; /* in that document; 0: unknown */
	bool is_reloaded; /* since its requests were last counted */
};

struct walk {
	struct reader *reader;
	const struct numbers_taker *taker;
	struct vec sources; /* struct counted, by their numbers */
	struct bytes text;
	int64_t from_ms;
	enum traffic_era era;
	struct arena *arena; /* of the names in the series */
};

/* The counters of one record. */
struct counted_record {
	int64_t at_ms;
	const char *haproxy; /* the name of its source */
	struct vec items; /* struct traffic */
	struct vec bursts; /* struct failed_requests */
};

static struct counted *numbers_source_at(struct walk *walk, uint16_t number)
{
	while (walk->sources.count <= number) {
		struct counted *source = vec_add(&walk->sources, sizeof(*source));
		source->document = source->known = NO_RECORD;
	}
	return (struct counted *)walk->sources.items + number;
}

static bool numbers_read_text(struct walk *walk, size_t index)
{
	bytes_reset(&walk->text);
	return reader_text(walk->reader, index, &walk->text, NULL) && walk->text.len > 0;
}

/* Reads the names of the rows, unless they are those of the last document. False if there are none. */
static bool numbers_load_rows(struct walk *walk, struct counted *source)
{
	if (source->known == source->document)
		return source->known != NO_RECORD;
	arena_free(source->arena);
	source->arena = arena_new();
	source->rows.count = 0;
	source->known = source->document;
	const struct bytes *table = reader_peek(walk->reader, source->document, NULL);
	if (table == NULL || table->len == 0) {
		source->known = source->document = NO_RECORD;
		return false;
	}
	const char *line = record_find_value(table->data, "Pid:");
	const long pid = line == NULL ? 0 : strtol(line, NULL, 10);
	source->is_reloaded |= source->pid != 0 && pid != source->pid;
	source->pid = pid;
	traffic_read_rows(table->data, table->len, source->arena, &source->rows);
	return true;
}

static void numbers_pass_on(const struct numbers_taker *taker, const struct counted_record *record)
{
	if (record->items.count > 0 && taker->traffic != NULL)
		taker->traffic(taker->user, record->haproxy, record->items.items,
			       record->items.count);
	if (taker->failed == NULL)
		return;
	VEC_FOREACH (const struct failed_requests, burst, &record->bursts)
		taker->failed(taker->user, record->haproxy, burst);
}

static void numbers_keep_backends(struct vec *items)
{
	struct traffic *kept = items->items;
	size_t count = 0;
	VEC_FOREACH (const struct traffic, item, items) {
		if (strcmp(item->name, "BACKEND") == 0)
			kept[count++] = *item;
	}
	items->count = count;
}

/* False if the text that was read last is damaged, or not wanted. */
static bool numbers_decode(struct walk *walk, struct counted *source, struct counted_record *record)
{
	const struct bytes *text = &walk->text;
	const enum traffic_part part = traffic_read_part(text->data, text->len);
	if (part == TRAFFIC_PART_COUNT)
		return request_lines_read(text->data, text->len, record->at_ms, walk->arena,
					  &record->items, &record->bursts);
	/* Releases 1.0.0 and 1.1.0 recorded errors beside the series, which has them too. */
	if (part == TRAFFIC_ERRORS && walk->era == TRAFFIC_WITH_SERIES)
		return false;
	if ((walk->taker->backends_only && part == TRAFFIC_SERVERS) ||
	    !numbers_load_rows(walk, source))
		return false;
	if (!traffic_read(text->data, text->len, &source->rows, record->at_ms, &record->items))
		return false;
	if (walk->taker->backends_only && part == TRAFFIC_PROXIES)
		numbers_keep_backends(&record->items);
	VEC_FOREACH (struct traffic, item, &record->items) {
		item->era = walk->era;
		item->is_partial = source->is_reloaded && walk->era != TRAFFIC_WITH_SERIES;
	}
	if (part == TRAFFIC_PROXIES)
		source->is_reloaded = false;
	return true;
}

static void numbers_read_traffic(struct walk *walk, size_t index, struct counted *source,
				 const char *haproxy, int64_t to_ms)
{
	struct counted_record record = { .at_ms = to_ms, .haproxy = haproxy };
	if (numbers_read_text(walk, index) && numbers_decode(walk, source, &record))
		numbers_pass_on(walk->taker, &record);
	vec_done(&record.items);
	vec_done(&record.bursts);
}

static void numbers_read_operations(struct walk *walk, size_t index)
{
	struct recorded_operation operation;
	if (!numbers_read_text(walk, index))
		return;
	struct slice rest = slice_of_bytes(&walk->text);
	while (operations_next(&rest, &operation))
		walk->taker->operation(walk->taker->user, &operation);
}

static void numbers_read_record(struct walk *walk, size_t index, const struct record *record,
				bool wanted)
{
	struct counted *source = numbers_source_at(walk, record->source);
	const struct reader_source named = reader_source(walk->reader, record->source);
	const bool is_haproxy = named.name != NULL && named.form == RECORDING_HAPROXY;
	if (record->kind == RECORD_BEGIN && numbers_read_text(walk, index) &&
	    record_find_value(walk->text.data, RECORD_BEGIN_SERIES) != NULL)
		walk->era = TRAFFIC_WITH_SERIES;
	if (named.name != NULL && named.form == RECORDING_DIAGNOSIS)
		walk->era = MAX(walk->era, TRAFFIC_WITH_DIAGNOSIS);
	/* The first document tells which process the first counts began in. */
	if (is_haproxy && source->known == NO_RECORD && walk->taker->traffic != NULL &&
	    walk->era != TRAFFIC_WITH_SERIES && record->wall_ms >= walk->from_ms - COUNTED_MS)
		numbers_load_rows(walk, source);
	if (record->kind == RECORD_DOCUMENT)
		source->document = index;
	else if (record->kind != RECORD_NUMBERS || !wanted)
		return;
	else if (is_haproxy && (walk->taker->traffic != NULL || walk->taker->failed != NULL))
		numbers_read_traffic(walk, index, source, named.name, record->wall_ms);
	else if (!is_haproxy && walk->taker->operation != NULL)
		numbers_read_operations(walk, index);
}

void numbers_read_open(struct reader *reader, int64_t from_ms, int64_t to_ms,
		       const struct numbers_taker *taker)
{
	struct walk walk = {
		.reader = reader, .taker = taker, .from_ms = MAX(from_ms, 0), .arena = arena_new()
	};
	size_t count;
	const struct reader_record *records = reader_records(reader, &count);
	for (size_t i = 0; i < count; i++) {
		const struct record *record = &records[i].record;
		numbers_read_record(&walk, i, record,
				    record->wall_ms >= from_ms && record->wall_ms <= to_ms);
	}
	VEC_FOREACH (struct counted, source, &walk.sources) {
		vec_done(&source->rows);
		arena_free(source->arena);
	}
	vec_done(&walk.sources);
	bytes_done(&walk.text);
	arena_free(walk.arena);
}

bool numbers_read_segment(const char *path, int64_t from_ms, int64_t to_ms,
			  const struct numbers_taker *taker, struct error *err)
{
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK | O_NOCTTY);
	if (fd == -1)
		return error_set(err, "cannot open %s: %s", path, strerror(errno));
	const struct scanner_input input = { segments_read_file, &fd };
	struct reader *reader = reader_open(&input, err);
	const bool ok = reader != NULL;
	if (ok)
		numbers_read_open(reader, from_ms, to_ms, taker);
	reader_free(reader);
	close(fd);
	return ok || error_prefix(err, "%s", path);
}

/* A backend in one HAProxy. */
struct series {
	const char *service;
	double sessions[DAY_POINTS];
	int64_t known_ms[DAY_POINTS];
};

struct adding {
	int64_t from_ms;
	int64_t piece_ms;
	struct arena *arena;
	struct map indexes; /* index in `all` by "HAPROXY\nSERVICE" */
	struct bytes key;
	struct vec all; /* struct series */
};

static struct series *numbers_find_series(struct adding *adding, const char *haproxy,
					  const char *service)
{
	bytes_reset(&adding->key);
	bytes_append_string(&adding->key, haproxy);
	bytes_append_string(&adding->key, "\n");
	bytes_append_string(&adding->key, service);
	const size_t at = map_get(&adding->indexes, adding->key.data);
	if (at != MAP_NONE)
		return (struct series *)adding->all.items + at;
	const char *key = arena_strdup(adding->arena, adding->key.data);
	map_add(&adding->indexes, key, adding->all.count);
	struct series *series = vec_add(&adding->all, sizeof(*series));
	series->service = strchr(key, '\n') + 1;
	return series;
}

/* Spreads the sessions of a span over the pieces that it overlaps. */
static void numbers_spread_sessions(const struct adding *adding, const struct traffic *item,
				    struct series *series)
{
	const int64_t ms = item->to_ms - item->from_ms;
	const int64_t first = MAX((item->from_ms - adding->from_ms) / adding->piece_ms, 0);
	const int64_t last =
		MIN((item->to_ms - adding->from_ms) / adding->piece_ms, DAY_POINTS - 1);
	for (int64_t i = first; i <= last; i++) {
		int64_t from_ms = adding->from_ms + i * adding->piece_ms;
		int64_t to_ms = from_ms + adding->piece_ms;
		from_ms = MAX(from_ms, item->from_ms);
		to_ms = MIN(to_ms, item->to_ms);
		if (from_ms >= to_ms)
			continue;
		series->known_ms[i] += to_ms - from_ms;
		series->sessions[i] += (double)item->counts[TRAFFIC_SESSIONS] *
				       (double)(to_ms - from_ms) / (double)ms;
	}
}

static void numbers_add_sessions(void *user, const char *haproxy, const struct traffic *items,
				 size_t count)
{
	struct adding *adding = user;
	for (size_t i = 0; i < count; i++) {
		if (items[i].counts[TRAFFIC_SESSIONS] >= 0 && strcmp(items[i].name, "BACKEND") == 0)
			numbers_spread_sessions(
				adding, &items[i],
				numbers_find_series(adding, haproxy, items[i].proxy));
	}
}

/* Adds the sessions of one HAProxy, without pieces of which less than half is known. */
static void numbers_add_series(const struct series *series, int64_t piece_ms,
			       struct day_sessions *out)
{
	for (size_t i = 0; i < DAY_POINTS; i++) {
		if (series->known_ms[i] * 2 < piece_ms)
			continue;
		double all = series->sessions[i] * (double)piece_ms / (double)series->known_ms[i];
		out->counts[i] = (out->counts[i] < 0 ? 0 : out->counts[i]) + (int64_t)(all + 0.5);
	}
}

static int numbers_compare_sessions(const void *a, const void *b)
{
	return strcmp(((const struct day_sessions *)a)->service,
		      ((const struct day_sessions *)b)->service);
}

struct vec numbers_read_sessions(const struct numbers_source *source, int64_t from_ms,
				 int64_t to_ms, struct arena *arena)
{
	struct adding adding = { .from_ms = from_ms,
				 .piece_ms = (to_ms - from_ms) / DAY_POINTS,
				 .arena = arena };
	const struct numbers_taker taker = { .traffic = numbers_add_sessions, .user = &adding };
	struct map indexes = { 0 };
	struct vec found = { 0 };
	/* Counts up to the end of the span are recorded a little later. */
	if (adding.piece_ms > 0)
		source->read(source->user, from_ms, to_ms + adding.piece_ms, &taker);
	VEC_FOREACH (const struct series, series, &adding.all) {
		size_t at = map_add_or_get(&indexes, series->service, found.count);
		bool is_new = at >= found.count;
		struct day_sessions *sum = is_new ? vec_add(&found, sizeof(*sum))
						  : (struct day_sessions *)found.items + at;
		sum->service = series->service;
		for (size_t k = 0; is_new && k < DAY_POINTS; k++)
			sum->counts[k] = -1;
		numbers_add_series(series, adding.piece_ms, sum);
	}
	map_done(&indexes);
	map_done(&adding.indexes);
	bytes_done(&adding.key);
	vec_done(&adding.all);
	vec_sort(&found, sizeof(struct day_sessions), numbers_compare_sessions);
	return found;
}
