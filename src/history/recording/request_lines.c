/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Formats and parses the recorded lines of request counts and request alarms. */

#include "history/recording/request_lines.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/lines.h"
#include "base/num.h"
#include "history/recording/haproxy_state.h"
#include "model/problem.h"

#define COUNTS_HEAD "requests"
#define ALARMS_HEAD "failures"
#define REPEAT_WORD "again"

static bool request_lines_is_word(const char *name)
{
	return name[0] != '\0' && strpbrk(name, " \n") == NULL;
}

void request_lines_put_count(struct bytes *out, int64_t span_ms, const char *backend, int64_t ended,
			     int64_t failed, int64_t response_ms)
{
	if (!request_lines_is_word(backend) || MAX(ended, failed) > REQUEST_LINES_COUNT_MOST)
		return;
	if (out->len == 0)
		bytes_printf(out, COUNTS_HEAD " %" PRId64 "\n", span_ms);
	bytes_printf(out, "%s %" PRId64 " %" PRId64, backend, ended, failed);
	if (response_ms >= 0)
		bytes_printf(out, " %" PRId64, response_ms);
	bytes_append_string(out, "\n");
}

void request_lines_put_alarm(struct bytes *out, int64_t now_ms, const struct failed_requests *alarm)
{
	if (!request_lines_is_word(alarm->proxy) || alarm->requests > REQUEST_LINES_COUNT_MOST)
		return;
	if (out->len == 0)
		bytes_append_string(out, ALARMS_HEAD "\n");
	bytes_printf(out, "%s %" PRId64 " %" PRId64 " %" PRId64 " %" PRId64 " %s %s%s\n",
		     alarm->proxy, now_ms - alarm->from_ms, now_ms - alarm->to_ms, alarm->requests,
		     alarm->failed, alarm->code, severity_name(alarm->level),
		     alarm->has_repeat ? " " REPEAT_WORD : "");
}

struct traffic request_lines_make_count(const char *backend, int64_t from_ms, int64_t to_ms,
					int64_t ended, int64_t failed)
{
	struct traffic row = { backend, "BACKEND", from_ms, to_ms, .era = TRAFFIC_WITH_SERIES };
	for (size_t i = 0; i < TRAFFIC_COUNT; i++)
		row.counts[i] = -1;
	row.counts[TRAFFIC_ENDED] = ended;
	row.counts[TRAFFIC_FAILED] = failed;
	return row;
}

static bool request_lines_take_number(struct slice *line, int64_t most, int64_t *number)
{
	const struct slice word = slice_take(line, ' ');
	return num_i64_bytes(word.s, word.len, 0, MIN(most, REQUEST_LINES_COUNT_MOST), number);
}

static const char *request_lines_take_code(struct slice *line)
{
	const struct slice word = slice_take(line, ' ');
	for (enum problem_code code = PROBLEM_NONE + 1; code < PROBLEM_CODE_COUNT; code++) {
		if (slice_is(word, problem_code_name(code)))
			return problem_code_name(code);
	}
	return NULL;
}

static enum severity request_lines_take_level(struct slice *line)
{
	const struct slice word = slice_take(line, ' ');
	for (enum severity level = SEVERITY_WARNING; level < SEVERITY_COUNT; level++) {
		if (slice_is(word, severity_name(level)))
			return level;
	}
	return SEVERITY_UNKNOWN;
}

static bool request_lines_read_alarm(struct slice line, const char *proxy, int64_t at_ms,
				     struct vec *out)
{
	struct failed_requests alarm = { .proxy = proxy };
	int64_t began_ms, ended_ms;
	if (!request_lines_take_number(&line, at_ms, &began_ms) ||
	    !request_lines_take_number(&line, began_ms, &ended_ms) ||
	    !request_lines_take_number(&line, INT64_MAX, &alarm.requests) ||
	    !request_lines_take_number(&line, alarm.requests, &alarm.failed) || alarm.failed == 0)
		return false;
	alarm.from_ms = at_ms - began_ms;
	alarm.to_ms = at_ms - ended_ms;
	alarm.code = request_lines_take_code(&line);
	alarm.level = request_lines_take_level(&line);
	alarm.has_repeat = slice_is(slice_take(&line, ' '), REPEAT_WORD);
	VEC_PUSH(out, struct failed_requests, alarm);
	return true;
}

static bool request_lines_read_count(struct slice line, const char *backend, int64_t from_ms,
				     int64_t to_ms, struct vec *out)
{
	int64_t ended, failed;
	if (!request_lines_take_number(&line, INT64_MAX, &ended) ||
	    !request_lines_take_number(&line, INT64_MAX, &failed))
		return false;
	struct traffic row = request_lines_make_count(backend, from_ms, to_ms, ended, failed);
	request_lines_take_number(&line, INT64_MAX, &row.counts[TRAFFIC_RESPONSE_MS]);
	VEC_PUSH(out, struct traffic, row);
	return true;
}

bool request_lines_read(const char *text, size_t len, int64_t at_ms, struct arena *arena,
			struct vec *counts, struct vec *alarms)
{
	if (len == 0 || text[len - 1] != '\n')
		return false;
	struct slice rest = { text, len };
	struct slice head = lines_take(&rest);
	const struct slice kind = slice_take(&head, ' ');
	const bool has_counts = slice_is(kind, COUNTS_HEAD);
	int64_t span_ms = 0;
	bool ok = has_counts ? request_lines_take_number(&head, at_ms, &span_ms)
			     : slice_is(kind, ALARMS_HEAD);
	while (ok && rest.len > 0) {
		struct slice line = lines_take(&rest);
		const struct slice word = slice_take(&line, ' ');
		if (word.len == 0)
			return false;
		const char *name = arena_strndup(arena, word.s, word.len);
		ok = has_counts
			     ? request_lines_read_count(line, name, at_ms - span_ms, at_ms, counts)
			     : request_lines_read_alarm(line, name, at_ms, alarms);
	}
	return ok;
}
