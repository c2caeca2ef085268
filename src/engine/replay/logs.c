/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges the log lines of a saved history by time, for replay. */

#include "engine/replay/logs.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/order.h"
#include "base/vec.h"
#include "history/archives/saved_history.h"
#include "history/timeline/log_clock.h"
#include "history/timeline/log_line.h"
#include "history/timeline/sorted.h"

struct logs_line {
	int64_t at_ms;
	size_t begin; /* offset in `text` */
	size_t len; /* with its newline */
};

struct replay_logs {
	struct bytes text;
	struct vec lines; /* struct logs_line */
	struct time_zones offsets; /* as the logs so far show them */
	struct assumed_zone assumed;
};

/* A line without a time belongs to the line before it. */
static void replay_logs_add_lines(struct replay_logs *logs, size_t begin, int64_t until_ms)
{
	struct slice rest = slice_skip(slice_of_bytes(&logs->text), begin);
	struct log_clock clock;
	struct logs_line *last = NULL;
	log_clock_begin(&clock, rest.s, rest.len, until_ms, time_zones_zone(&logs->offsets),
			&logs->assumed);
	for (struct slice line; lines_next(&rest, &line);) {
		struct log_line split;
		if (log_line_split(line.s, line.len, &split)) {
			last = vec_add(&logs->lines, sizeof(*last));
			last->at_ms = log_clock_next(&clock, &split);
			last->begin = (size_t)(line.s - logs->text.data);
		}
		if (last != NULL)
			last->len += (size_t)(rest.s - line.s);
	}
	log_clock_share_zone(&clock, &logs->offsets);
	log_clock_done(&clock);
}

static void replay_logs_add(struct replay_logs *logs, const struct saved_history *saved,
			    size_t index, struct vec *notes)
{
	struct error err;
	struct bytes text = { 0 };
	size_t begin = logs->text.len;
	if (!saved_history_read(saved, index, &text, &err))
		VEC_PUSH(notes, struct error, err);
	if (text.len > 0) {
		bytes_append(&logs->text, text.data, text.len);
		if (text.data[text.len - 1] != '\n')
			bytes_append(&logs->text, "\n", 1);
		/* The time of the file, with a day's margin because its zone is unknown. */
		replay_logs_add_lines(logs, begin, saved->documents[index].at_ms + CLOCK_DAY_MS);
	}
	bytes_done(&text);
}

static int replay_logs_by_time(const void *a, const void *b)
{
	const struct logs_line *x = a;
	const struct logs_line *y = b;
	if (x->at_ms != y->at_ms)
		return order_of(x->at_ms, y->at_ms);
	return order_of_unsigned(x->begin, y->begin);
}

void replay_logs_free(struct replay_logs *logs)
{
	if (logs == NULL)
		return;
	bytes_done(&logs->text);
	vec_done(&logs->lines);
	time_zones_done(&logs->offsets);
	arena_free(logs->assumed.arena);
	free(logs);
}

struct replay_logs *replay_logs_new(const struct saved_history *saved, const struct zone *zone,
				    struct vec *notes)
{
	struct replay_logs *logs = xcalloc(1, sizeof(*logs));
	/* The journal comes first, since it mostly names its zone. */
	static const enum saved_form forms[] = { SAVED_JOURNAL, SAVED_LOG, SAVED_COROSYNC_LOG };
	logs->assumed = time_zones_assume(zone, arena_new());
	for (size_t k = 0; k < ARRAY_SIZE(forms); k++) {
		for (size_t i = 0; i < saved->document_count; i++) {
			if (saved->documents[i].form == forms[k])
				replay_logs_add(logs, saved, i, notes);
		}
	}
	if (logs->lines.count == 0) {
		replay_logs_free(logs);
		return NULL;
	}
	const char *assumption = time_zones_describe(&logs->assumed);
	if (assumption != NULL)
		error_set(vec_add(notes, sizeof(struct error)), "%s", assumption);
	vec_sort(&logs->lines, sizeof(struct logs_line), replay_logs_by_time);
	return logs;
}

int64_t replay_logs_last_ms(const struct replay_logs *logs)
{
	const struct logs_line *last = vec_last(&logs->lines, sizeof(*last));
	return last->at_ms;
}

void replay_logs_append(const struct replay_logs *logs, int64_t at_ms, size_t size,
			struct bytes *out)
{
	const struct logs_line *lines = logs->lines.items;
	const struct logs_line later = { .at_ms = at_ms + 1 };
	size_t end =
		sorted_find(&later, lines, logs->lines.count, sizeof(later), replay_logs_by_time);
	size_t sum = 0;
	size_t first = end;
	while (first > 0 && sum < size)
		sum += lines[--first].len;
	for (; first < end; first++)
		bytes_append(out, logs->text.data + lines[first].begin, lines[first].len);
}
