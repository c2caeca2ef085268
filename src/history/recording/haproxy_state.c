/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Strips the counters from HAProxy's statistics before recording, and restores the table for
 * replay. */

#include "history/recording/haproxy_state.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/text.h"
#include "model/server_state.h"

void haproxy_state_begin(struct statistics *answer, const char *text, size_t len)
{
	*answer = (struct statistics){
		.reader = { .separator = ',' },
		.cells = { .separator = ',', .max = STATISTICS_CELLS_MAX },
		.text = text,
		.end = text + len,
	};
	answer->cells.ends = answer->ends;
}

void haproxy_state_done(struct statistics *answer)
{
	csv_reader_done(&answer->reader);
	bytes_done(&answer->scratch);
}

static bool haproxy_state_next(struct statistics *answer)
{
	return csv_reader_next(&answer->reader, &answer->text, answer->end, &answer->record) ||
	       csv_reader_end(&answer->reader, &answer->record);
}

/* Whether the record is the header with the column names. Before it are the lines of `show info`, where quotes have no meaning. */
static bool haproxy_state_read_header(struct statistics *answer)
{
	const struct slice line = { answer->record.text, answer->record.len };
	answer->reader.quoting = slice_begins(line, "# pxname,") || slice_begins(line, "pxname,");
	return answer->reader.quoting;
}

/* Splits the record; returns the number of its cells. */
static size_t haproxy_state_split(struct statistics *answer)
{
	csv_split(&answer->record, &answer->cells, &answer->scratch);
	return MIN(answer->cells.count, STATISTICS_CELLS_MAX);
}

/* Appends a line of `show info` if it stays the same while the process lives. */
static void haproxy_state_put_fact(const struct csv_record *line, struct bytes *out)
{
	static const char *const facts[] = {
		"Name:",    "Version:", "Nbthread:", "Nbproc:",      "Process_num:",    "Pid:",
		"Maxconn:", "node:",    "Node:",     "description:", "Start_time_sec:", "Stopping:",
		NULL
	};
	if (slice_begins_one_of((struct slice){ line->text, line->len }, facts)) {
		bytes_append(out, line->text, line->len);
		bytes_append(out, "\n", 1);
	}
}

/* The number in a line of `show info` that begins with `key`, else -1. */
static int64_t haproxy_state_read_number(const struct csv_record *line, const char *key)
{
	const size_t len = strlen(key);
	int64_t number;
	if (!slice_begins((struct slice){ line->text, line->len }, key) ||
	    !num_i64_bytes(line->text + len, line->len - len, 0, INT64_MAX, &number))
		return -1;
	return number;
}

/* The number of connections is a state only at the limit. Maxconn comes first in `show info`. */
static void haproxy_state_put_full(const struct csv_record *line, int64_t *limit, struct bytes *out)
{
	if (*limit <= 0)
		*limit = haproxy_state_read_number(line, "Maxconn: ");
	else if (haproxy_state_read_number(line, "CurrConns: ") >= *limit)
		bytes_printf(out, "CurrConns: %lld\n", (long long)*limit);
}

bool haproxy_state_find_columns(struct statistics *answer, const char *const *names, size_t count,
				size_t *at, struct bytes *facts)
{
	bool found;
	int64_t limit = -1;
	while ((found = haproxy_state_next(answer)) && !haproxy_state_read_header(answer)) {
		if (facts == NULL)
			continue;
		haproxy_state_put_fact(&answer->record, facts);
		haproxy_state_put_full(&answer->record, &limit, facts);
	}
	size_t cells = found ? haproxy_state_split(answer) : 0;
	for (size_t i = 0; i < count; i++) {
		at[i] = STATISTICS_CELLS_MAX;
		for (size_t k = 0; k < cells && at[i] == STATISTICS_CELLS_MAX; k++) {
			struct slice cell = csv_cell(&answer->cells, k);
			if (k == 0 && cell.s[0] == '#')
				cell = slice_skip(cell, 2);
			if (slice_is(cell, names[i]))
				at[i] = k;
		}
	}
	return found;
}

/* The length of the first `count` cells with their commas. A quoted cell may contain commas, so such a record counts as a whole. */
static size_t haproxy_state_cells_len(const struct csv_record *record, size_t count)
{
	size_t len = 0;
	for (; count > 0 && len < record->len; len++) {
		if (record->text[len] == '"')
			return record->len;
		count -= record->text[len] == ',';
	}
	return len;
}

bool haproxy_state_next_cells(struct statistics *answer, size_t count)
{
	while (haproxy_state_next(answer)) {
		if (answer->record.len == 0)
			continue;
		if (count < STATISTICS_CELLS_MAX)
			answer->record.len = haproxy_state_cells_len(&answer->record, count);
		haproxy_state_split(answer);
		return true;
	}
	return false;
}

bool haproxy_state_next_row(struct statistics *answer)
{
	return haproxy_state_next_cells(answer, STATISTICS_CELLS_MAX);
}

struct slice haproxy_state_cell(const struct statistics *answer, size_t at)
{
	return at < MIN(answer->cells.count, STATISTICS_CELLS_MAX) ? csv_cell(&answer->cells, at)
								   : (struct slice){ "", 0 };
}

uint32_t haproxy_state_key(struct slice proxy, struct slice name)
{
	return hash_bytes(proxy.s, proxy.len) * 31 + hash_bytes(name.s, name.len);
}

/* Tolerance for the time of a state, since HAProxy reports its age in whole seconds. */
#define GRAIN_S 2

/* The recorded columns, in this order. */
enum column {
	COLUMN_PROXY = 0,
	COLUMN_NAME,
	COLUMN_SINCE, /* lastchg in HAProxy's answer */
	COLUMN_CHECK_STATUS,
	COLUMN_CHECK_CODE,
	COLUMN_LAST_CHECK,
	COLUMN_FIRST_OTHER,
	COLUMN_STATUS = COLUMN_FIRST_OTHER,
	COLUMN_LIMIT = 15,
	COLUMN_ADDRESS = 21,
	COLUMN_SESSIONS = 31, /* only read */
	COLUMNS_RECORDED = COLUMN_SESSIONS,
};

static const char *const columns[] = { "pxname",       "svname",   "lastchg",      "check_status",
				       "check_code",   "last_chk", "status",       "weight",
				       "act",          "bck",      "chkdown",      "pid",
				       "iid",          "sid",      "type",         "slim",
				       "qlimit",       "rate_lim", "tracked",      "check_desc",
				       "check_rise",   "addr",     "cookie",       "check_fall",
				       "check_health", "mode",     "agent_status", "agent_code",
				       "algo",         "uweight",  "last_agt",     "scur" };

#define SINCE "since"

/* A row of the previous answer. */
struct table_row {
	uint32_t key; /* hash of its names */
	int64_t since_s; /* -1: unknown */
	char check[160]; /* status, code and text of its last finished check, as cells */
};

void haproxy_state_memory_done(struct haproxy_state_memory *memory)
{
	vec_done(&memory->rows);
	map_done(&memory->addresses);
	arena_free(memory->arena);
}

void haproxy_state_set_addresses(struct haproxy_state_memory *memory,
				 const struct server_states *states)
{
	map_done(&memory->addresses);
	arena_free(memory->arena);
	memory->arena = arena_new();
	memory->address_texts = arena_array(memory->arena, states->count, sizeof(const char *));
	for (size_t i = 0; i < states->count; i++) {
		const struct server_state *state = &states->rows[i];
		memory->address_texts[i] = arena_strdup(memory->arena, state->address);
		if (state->address != NULL)
			map_add(&memory->addresses,
				arena_printf(memory->arena, "%s/%s", state->proxy, state->name), i);
	}
}

static void haproxy_state_fill_address(const struct haproxy_state_memory *memory,
				       struct slice *cells)
{
	char name[512];
	if (memory->arena == NULL || cells[COLUMN_ADDRESS].len > 0)
		return;
	snprintf(name, sizeof(name), "%.*s/%.*s", (int)cells[COLUMN_PROXY].len,
		 cells[COLUMN_PROXY].s, (int)cells[COLUMN_NAME].len, cells[COLUMN_NAME].s);
	size_t known = map_get(&memory->addresses, name);
	if (known != MAP_NONE)
		cells[COLUMN_ADDRESS] = (struct slice){ memory->address_texts[known],
							strlen(memory->address_texts[known]) };
}

/* Newer HAProxys report a frontend at its session limit as OPEN. */
static void haproxy_state_mark_full(struct slice *cells)
{
	const struct slice limit = cells[COLUMN_LIMIT];
	const struct slice used = cells[COLUMN_SESSIONS];
	int64_t most;
	int64_t sessions;
	if (slice_is(cells[COLUMN_STATUS], "OPEN") &&
	    num_i64_bytes(limit.s, limit.len, 1, INT64_MAX, &most) &&
	    num_i64_bytes(used.s, used.len, most, INT64_MAX, &sessions))
		cells[COLUMN_STATUS] = slice_of("FULL");
}

static bool haproxy_state_is_special(char c)
{
	return c == '"' || c == ',' || c == '\n';
}

/* Appends a cell, in quotes if it has special characters. */
static void haproxy_state_put_cell(struct bytes *out, struct slice cell)
{
	const char *end = cell.s + cell.len;
	size_t plain = 0;
	while (plain < cell.len && !haproxy_state_is_special(cell.s[plain]))
		plain++;
	if (plain == cell.len) {
		bytes_append(out, cell.s, cell.len);
		return;
	}
	bytes_append(out, "\"", 1);
	for (const char *s = cell.s; s < end; s++) {
		if (*s == '"')
			bytes_append(out, "\"", 1);
		bytes_append(out, s, 1);
	}
	bytes_append(out, "\"", 1);
}

/* Appends cells, each after a comma. Most have a byte or two, so they are gathered first. */
static void haproxy_state_put_cells(struct bytes *out, const struct slice *cells, size_t count)
{
	char run[256];
	size_t len = 0;
	for (size_t i = 0; i < count; i++) {
		const struct slice cell = cells[i];
		run[len++] = ',';
		bool is_plain = len + cell.len < sizeof(run);
		for (size_t k = 0; is_plain && k < cell.len; k++) {
			run[len + k] = cell.s[k];
			is_plain = !haproxy_state_is_special(cell.s[k]);
		}
		if (is_plain) {
			len += cell.len;
			continue;
		}
		bytes_append(out, run, len);
		haproxy_state_put_cell(out, cell);
		len = 0;
	}
	bytes_append(out, run, len);
}

/* Returns when the row entered its state. Since ages are rounded, a small difference to the previous answer is ignored. */
static int64_t haproxy_state_since(struct slice age, int64_t at_ms, int64_t before_s)
{
	int64_t age_s;
	if (!num_i64_bytes(age.s, age.len, 0, INT32_MAX, &age_s))
		return -1;
	int64_t since_s = at_ms / 1000 - age_s;
	int64_t moved_s = since_s - before_s;
	return before_s != -1 && moved_s <= GRAIN_S && moved_s >= -GRAIN_S ? before_s : since_s;
}

static bool haproxy_state_has_status(const struct table_row *row, const char *status, size_t len)
{
	return strcspn(row->check + 1, ",") == len && memcmp(row->check + 1, status, len) == 0;
}

/* Appends the last check. While another one runs ("* L7OK"), HAProxy leaves out its code and text.
 * Those of the previous poll still apply, unless the status has changed since. */
static void haproxy_state_put_check(struct table_row *row, const struct slice *cells, bool known,
				    struct bytes *out)
{
	struct slice status = cells[COLUMN_CHECK_STATUS];
	bool running = slice_begins(status, "* ");
	if (running && known && haproxy_state_has_status(row, status.s + 2, status.len - 2)) {
		bytes_append_string(out, row->check);
		return;
	}
	if (running)
		status = slice_skip(status, 2);
	const struct slice check[] = { status, cells[COLUMN_CHECK_CODE], cells[COLUMN_LAST_CHECK] };
	const size_t from = out->len;
	haproxy_state_put_cells(out, check, ARRAY_SIZE(check));
	if (out->len - from < sizeof(row->check))
		memcpy(row->check, out->data + from, out->len - from + 1);
	else
		memcpy(row->check, ",,,", sizeof(",,,"));
}

static void haproxy_state_put_row(struct haproxy_state_memory *memory, size_t number,
				  const struct slice *cells, int64_t at_ms, struct bytes *out)
{
	uint32_t key = haproxy_state_key(cells[COLUMN_PROXY], cells[COLUMN_NAME]);
	if (number == memory->rows.count)
		vec_add(&memory->rows, sizeof(struct table_row));
	struct table_row *row = (struct table_row *)memory->rows.items + number;
	bool known = row->key == key && row->check[0] != '\0';
	row->since_s = haproxy_state_since(cells[COLUMN_SINCE], at_ms, known ? row->since_s : -1);
	row->key = key;
	haproxy_state_put_cell(out, cells[COLUMN_PROXY]);
	bytes_append(out, ",", 1);
	haproxy_state_put_cell(out, cells[COLUMN_NAME]);
	bytes_append(out, ",", 1);
	if (row->since_s != -1)
		bytes_printf(out, "%lld", (long long)row->since_s);
	haproxy_state_put_check(row, cells, known, out);
	haproxy_state_put_cells(out, cells + COLUMN_FIRST_OTHER,
				COLUMNS_RECORDED - COLUMN_FIRST_OTHER);
	bytes_append(out, "\n", 1);
}

bool haproxy_state_keep(struct haproxy_state_memory *memory, const char *text, size_t len,
			int64_t at_ms, struct bytes *out)
{
	struct statistics answer;
	struct slice kept[ARRAY_SIZE(columns)];
	size_t at[ARRAY_SIZE(columns)];
	size_t before = out->len;
	haproxy_state_begin(&answer, text, len);
	bool found = haproxy_state_find_columns(&answer, columns, ARRAY_SIZE(columns), at, out);
	if (found) {
		bytes_append_string(out, out->len > before ? "\n# " : "# ");
		for (size_t i = 0; i < COLUMNS_RECORDED; i++)
			bytes_printf(out, "%s%s", i == COLUMN_SINCE ? SINCE : columns[i],
				     i + 1 < COLUMNS_RECORDED ? "," : "\n");
	}
	for (size_t number = 0; found && haproxy_state_next_row(&answer); number++) {
		for (size_t i = 0; i < ARRAY_SIZE(columns); i++)
			kept[i] = haproxy_state_cell(&answer, at[i]);
		haproxy_state_fill_address(memory, kept);
		haproxy_state_mark_full(kept);
		haproxy_state_put_row(memory, number, kept, at_ms, out);
	}
	haproxy_state_done(&answer);
	return found;
}

/* Appends how long the row has been in its state. */
static void haproxy_state_put_age(struct slice since, int64_t at_ms, struct bytes *out)
{
	int64_t since_s;
	if (!num_i64_bytes(since.s, since.len, 0, INT64_MAX, &since_s))
		return;
	int64_t age_s = at_ms / 1000 > since_s ? at_ms / 1000 - since_s : 0;
	/* A report of weeks writes millions of these: printf() takes ten times as long. */
	char digits[24];
	size_t at = sizeof(digits);
	do
		digits[--at] = (char)('0' + age_s % 10);
	while ((age_s /= 10) > 0);
	bytes_append(out, digits + at, sizeof(digits) - at);
}

/* Copies a row without quotes, and replaces its third cell: splitting and joining the others takes most of the time. False if it has quotes. */
static bool haproxy_state_put_plain(const struct csv_record *record, int64_t at_ms,
				    struct bytes *out)
{
	struct slice rest = { record->text, record->len };
	for (int i = 0; i < COLUMN_SINCE; i++)
		rest = slice_after(rest, ",");
	if (rest.s == NULL || record->quotes)
		return false;
	const struct slice since = slice_before(rest, ",");
	bytes_append(out, record->text, record->len - rest.len);
	haproxy_state_put_age(since, at_ms, out);
	bytes_append(out, rest.s + since.len, rest.len - since.len);
	bytes_append(out, "\n", 1);
	return true;
}

void haproxy_state_restore(const char *kept, size_t len, int64_t at_ms, struct bytes *out)
{
	struct statistics answer;
	bool rows = false;
	haproxy_state_begin(&answer, kept, len);
	while (haproxy_state_next(&answer)) {
		if (rows && haproxy_state_put_plain(&answer.record, at_ms, out))
			continue;
		bool header = !rows && haproxy_state_read_header(&answer);
		size_t count = rows || header ? haproxy_state_split(&answer) : 0;
		if (count <= COLUMN_SINCE)
			bytes_append(out, answer.record.text, answer.record.len);
		for (size_t i = 0; count > COLUMN_SINCE && i < count; i++) {
			struct slice cell = csv_cell(&answer.cells, i);
			if (i > 0)
				bytes_append(out, ",", 1);
			if (i != COLUMN_SINCE)
				haproxy_state_put_cell(out, cell);
			else if (header)
				bytes_append_string(out, columns[COLUMN_SINCE]);
			else
				haproxy_state_put_age(cell, at_ms, out);
		}
		bytes_append(out, "\n", 1);
		rows = rows || header;
	}
	haproxy_state_done(&answer);
}

/* Appends the current record of `now` if it is the header or a changed row. False if it is not the counterpart of the one in `old`. */
static bool haproxy_state_put_change(struct statistics *old, struct statistics *now,
				     struct bytes *out)
{
	const struct csv_record *was = &old->record;
	const struct csv_record *is = &now->record;
	const bool is_row = now->reader.quoting;
	if (was->len != is->len || memcmp(was->text, is->text, is->len) != 0) {
		const size_t names = haproxy_state_cells_len(is, COLUMN_SINCE);
		if (!is_row || names == is->len || names >= was->len ||
		    memcmp(was->text, is->text, names) != 0)
			return false;
	} else if (is_row || !haproxy_state_read_header(now)) {
		return true;
	} else if (!slice_begins((struct slice){ is->text, is->len }, "# pxname,svname,")) {
		return false;
	}
	old->reader.quoting = true;
	bytes_append(out, is->text, is->len);
	bytes_append(out, "\n", 1);
	return true;
}

bool haproxy_state_find_changes(const struct bytes *before, const struct bytes *kept,
				struct bytes *out)
{
	struct statistics old;
	struct statistics now;
	bool ok = true;
	haproxy_state_begin(&old, text_or(before->data, ""), before->len);
	haproxy_state_begin(&now, text_or(kept->data, ""), kept->len);
	while (ok && haproxy_state_next(&now))
		ok = haproxy_state_next(&old) && haproxy_state_put_change(&old, &now, out);
	ok = ok && now.reader.quoting && !haproxy_state_next(&old);
	haproxy_state_done(&old);
	haproxy_state_done(&now);
	return ok;
}
