/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Encodes and decodes the increases of HAProxy's counters in a recording. */

#include "history/recording/traffic.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/lines.h"
#include "base/num.h"
#include "history/recording/haproxy_state.h"
#include "model/day.h"

/* Columns of each part. */
#define PART_COLUMNS 4
/* Columns that are read before these: the names of the proxy and the row, and its sessions, which show whether the counters were reset. */
#define IDENTITY 2
#define SESSIONS 2
#define BEFORE   3

#define X(id, column) [id] = column,
static const char *const names[TRAFFIC_COUNT] = { TRAFFIC_COUNTS(X) };
#undef X

struct part {
	const char *name;
	int64_t least_ms; /* shortest time between two texts */
	enum traffic_count columns[PART_COLUMNS];
};

static const struct part parts[TRAFFIC_PART_COUNT] = {
	[TRAFFIC_ERRORS] = { "errors",
			     60000,
			     { TRAFFIC_ANSWERS_5XX, TRAFFIC_CONNECTION_ERRORS,
			       TRAFFIC_RESPONSE_ERRORS, TRAFFIC_CUT_ANSWERS } },
	[TRAFFIC_PROXIES] = { "proxies",
			      300000,
			      { TRAFFIC_SESSIONS, TRAFFIC_REQUESTS, TRAFFIC_BYTES_IN,
				TRAFFIC_BYTES_OUT } },
	[TRAFFIC_SERVERS] = { "servers",
			      600000,
			      { TRAFFIC_SESSIONS, TRAFFIC_REQUESTS, TRAFFIC_BYTES_IN,
				TRAFFIC_BYTES_OUT } },
};

/* A row of the previous answer. Rows are sorted by key. */
struct counted_row {
	uint32_t key; /* hash of its names */
	int64_t sessions;
	int64_t counts[PART_COLUMNS]; /* -1: HAProxy does not count it */
	int64_t more[PART_COLUMNS]; /* the increases that are not recorded yet */
};

void traffic_memory_done(struct traffic_memory *memory)
{
	vec_done(&memory->rows);
}

static bool traffic_has_row(enum traffic_part part, struct slice name)
{
	bool is_proxy = slice_is(name, "FRONTEND") || slice_is(name, "BACKEND");
	return part == TRAFFIC_ERRORS || is_proxy == (part == TRAFFIC_PROXIES);
}

static int traffic_compare(const void *a, const void *b)
{
	uint32_t x = ((const struct counted_row *)a)->key;
	uint32_t y = ((const struct counted_row *)b)->key;
	return (x > y) - (x < y);
}

/* Adds the increase of a row's counters. They begin at 0 for a new row, and after a reload. */
static void traffic_add_increase(const struct vec *before, struct counted_row *now)
{
	const struct counted_row *old =
		before->count == 0
			? NULL
			: bsearch(now, before->items, before->count, sizeof(*old), traffic_compare);
	bool anew = old == NULL || old->sessions > now->sessions;
	for (size_t i = 0; i < PART_COLUMNS; i++) {
		int64_t last = anew || old->counts[i] > now->counts[i] ? 0 : old->counts[i];
		const int64_t more = now->counts[i] < 0 || last < 0 ? 0 : now->counts[i] - last;
		now->more[i] = old == NULL ? more : more + MIN(old->more[i], INT64_MAX - more);
	}
}

static void traffic_put_row(size_t number, struct counted_row *row, struct bytes *out)
{
	size_t count = PART_COLUMNS;
	while (count > 0 && row->more[count - 1] == 0)
		count--;
	if (count == 0)
		return;
	bytes_printf(out, "%zu", number);
	for (size_t i = 0; i < count; i++)
		bytes_printf(out, " %" PRId64, row->more[i]);
	memset(row->more, 0, sizeof(row->more));
	bytes_append(out, "\n", 1);
}

static int64_t traffic_parse_count(struct slice cell)
{
	int64_t count;
	return num_i64_bytes(cell.s, cell.len, 0, INT64_MAX, &count) ? count : -1;
}

/* Reads all rows, and appends their increases unless `out` is NULL. False if there is no table. */
static bool traffic_put_rows(struct traffic_memory *memory, enum traffic_part part,
			     struct statistics *answer, struct bytes *out)
{
	const char *columns[BEFORE + PART_COLUMNS] = { "pxname", "svname", "stot" };
	size_t at[ARRAY_SIZE(columns)];
	struct vec rows = { 0 };
	for (size_t i = 0; i < PART_COLUMNS; i++)
		columns[BEFORE + i] = names[parts[part].columns[i]];
	if (!haproxy_state_find_columns(answer, columns, ARRAY_SIZE(columns), at, NULL))
		return false;
	for (size_t number = 1; haproxy_state_next_row(answer); number++) {
		struct slice name = haproxy_state_cell(answer, at[1]);
		if (!traffic_has_row(part, name))
			continue;
		struct counted_row *row = vec_add(&rows, sizeof(*row));
		row->key = haproxy_state_key(haproxy_state_cell(answer, at[0]), name);
		row->sessions = traffic_parse_count(haproxy_state_cell(answer, at[SESSIONS]));
		for (size_t i = 0; i < PART_COLUMNS; i++)
			row->counts[i] =
				traffic_parse_count(haproxy_state_cell(answer, at[BEFORE + i]));
		if (memory->begun)
			traffic_add_increase(&memory->rows, row);
		if (out != NULL)
			traffic_put_row(number, row, out);
	}
	vec_done(&memory->rows);
	memory->rows = rows;
	vec_sort(&memory->rows, sizeof(struct counted_row), traffic_compare);
	return true;
}

static bool traffic_is_due(const struct traffic_memory *memory, enum traffic_part part,
			   int64_t now_ms)
{
	int64_t since_ms = now_ms - memory->told_ms;
	return !memory->begun || (since_ms >= parts[part].least_ms &&
				  since_ms >= (int64_t)memory->told_bytes * TRAFFIC_MS_PER_BYTE);
}

bool traffic_keep(struct traffic_memory *memory, enum traffic_part part, const char *text,
		  size_t len, int64_t now_ms, struct bytes *out)
{
	struct statistics answer;
	size_t before = out->len;
	if (!traffic_is_due(memory, part, now_ms)) {
		/* A reload would erase the sessions since the last reading. */
		if (part == TRAFFIC_PROXIES) {
			haproxy_state_begin(&answer, text, len);
			traffic_put_rows(memory, part, &answer, NULL);
			haproxy_state_done(&answer);
		}
		return false;
	}
	bytes_printf(out, "%s %" PRId64, parts[part].name, now_ms - memory->told_ms);
	for (size_t i = 0; i < PART_COLUMNS; i++)
		bytes_printf(out, " %s", names[parts[part].columns[i]]);
	bytes_append(out, "\n", 1);
	size_t head = out->len;
	haproxy_state_begin(&answer, text, len);
	bool found = traffic_put_rows(memory, part, &answer, out);
	haproxy_state_done(&answer);
	/* A text without errors is not needed. */
	bool is_needed = found && memory->begun && (out->len > head || part != TRAFFIC_ERRORS);
	memory->begun = found;
	memory->told_ms = now_ms;
	memory->told_bytes = out->len - before;
	if (!is_needed)
		bytes_truncate(out, before);
	return is_needed;
}

void traffic_read_rows(const char *kept, size_t len, struct arena *arena, struct vec *rows)
{
	static const char *const identity[IDENTITY] = { "pxname", "svname" };
	struct statistics answer;
	size_t at[IDENTITY];
	haproxy_state_begin(&answer, kept, len);
	bool found = haproxy_state_find_columns(&answer, identity, IDENTITY, at, NULL);
	while (found && haproxy_state_next_cells(&answer, MAX(at[0], at[1]) + 1)) {
		struct slice proxy = haproxy_state_cell(&answer, at[0]);
		struct slice name = haproxy_state_cell(&answer, at[1]);
		VEC_ADD(rows, struct traffic_row, arena_strndup(arena, proxy.s, proxy.len),
			arena_strndup(arena, name.s, name.len),
			traffic_has_row(TRAFFIC_PROXIES, name));
	}
	haproxy_state_done(&answer);
}

/* Takes the next word of a line; empty if there is none. */
static struct slice traffic_next_word(struct slice *line)
{
	while (slice_begins(*line, " "))
		*line = slice_skip(*line, 1);
	return slice_take(line, ' ');
}

/* The first line of a text. */
struct head {
	enum traffic_part part;
	int64_t ms;
	enum traffic_count columns[STATISTICS_CELLS_MAX]; /* TRAFFIC_COUNT: unknown */
	size_t count;
};

static bool traffic_read_head(struct slice *rest, struct head *head)
{
	struct slice line = lines_take(rest);
	if (!lines_is_complete(line, *rest))
		return false;
	struct slice word = traffic_next_word(&line);
	int part = 0;
	while (part < TRAFFIC_PART_COUNT && !slice_is(word, parts[part].name))
		part++;
	word = traffic_next_word(&line);
	if (part == TRAFFIC_PART_COUNT || !num_i64_bytes(word.s, word.len, 0, INT32_MAX, &head->ms))
		return false;
	head->part = (enum traffic_part)part;
	head->count = 0;
	while (head->count < ARRAY_SIZE(head->columns) &&
	       (word = traffic_next_word(&line)).len > 0) {
		int column = 0;
		while (column < TRAFFIC_COUNT && !slice_is(word, names[column]))
			column++;
		head->columns[head->count++] = (enum traffic_count)column;
	}
	return true;
}

/* Adds a row with counts of 0, until its line is read. */
static struct traffic *traffic_add_row(const struct head *head, const struct traffic_row *row,
				       int64_t to_ms, struct vec *out)
{
	struct traffic *traffic = vec_push(out, sizeof(*traffic));
	*traffic = (struct traffic){ row->proxy, row->name, to_ms - head->ms, .to_ms = to_ms };
	for (size_t i = 0; i < TRAFFIC_COUNT; i++)
		traffic->counts[i] = -1;
	for (size_t i = 0; i < head->count; i++) {
		if (head->columns[i] < TRAFFIC_COUNT)
			traffic->counts[head->columns[i]] = 0;
	}
	return traffic;
}

static void traffic_read_counts(const struct head *head, struct slice line, struct traffic *traffic)
{
	for (size_t i = 0; i < head->count; i++) {
		struct slice word = traffic_next_word(&line);
		if (head->columns[i] < TRAFFIC_COUNT)
			num_i64_bytes(word.s, word.len, 0, INT64_MAX,
				      &traffic->counts[head->columns[i]]);
	}
}

/* Adds the rows of the part that have no line, since they counted nothing. */
static void traffic_add_idle(const struct head *head, const struct vec *rows, size_t from,
			     size_t to, int64_t to_ms, struct vec *out)
{
	const struct traffic_row *row = rows->items;
	for (size_t i = from; i < to && head->part != TRAFFIC_ERRORS; i++) {
		if (row[i].is_proxy == (head->part == TRAFFIC_PROXIES))
			traffic_add_row(head, &row[i], to_ms, out);
	}
}

bool traffic_read(const char *text, size_t len, const struct vec *rows, int64_t to_ms,
		  struct vec *out)
{
	const struct traffic_row *row = rows->items;
	struct slice rest = { text, len };
	struct head head;
	int64_t number = 0; /* of the last row that was added */
	if (!traffic_read_head(&rest, &head))
		return false;
	for (struct slice line; lines_next(&rest, &line);) {
		const int64_t before = number;
		const struct slice word = traffic_next_word(&line);
		if (!lines_is_complete(line, rest) ||
		    !num_i64_bytes(word.s, word.len, before + 1, (int64_t)rows->count, &number))
			return false;
		traffic_add_idle(&head, rows, (size_t)before, (size_t)number - 1, to_ms, out);
		traffic_read_counts(&head, line,
				    traffic_add_row(&head, &row[number - 1], to_ms, out));
	}
	traffic_add_idle(&head, rows, (size_t)number, rows->count, to_ms, out);
	return true;
}

enum traffic_part traffic_read_part(const char *text, size_t len)
{
	struct slice rest = { text, len };
	struct head head;
	return traffic_read_head(&rest, &head) ? head.part : TRAFFIC_PART_COUNT;
}
