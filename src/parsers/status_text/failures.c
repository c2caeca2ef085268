/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the failed actions in a text status, in each of their three formats. */

#include <string.h>

#include "base/arena.h"
#include "base/ascii.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "model/cluster_log.h"
#include "model/operation_key.h"
#include "parsers/status_text/reader.h"

/* The exit code for the words of any version; -1: unknown. */
static int32_t status_text_failures_code(struct slice words)
{
	static const struct {
		const char *words;
		int32_t code;
	} codes[] = {
		{ "ok", 0 },
		{ "error", 1 },
		{ "Error occurred", 1 },
		{ "invalid parameter", 2 },
		{ "unimplemented feature", 3 },
		{ "Unimplemented", 3 },
		{ "insufficient privileges", 4 },
		{ "not installed", 5 },
		{ "not configured", 6 },
		{ "not running", 7 },
		{ "promoted", 8 },
		{ "promoted (failed)", 9 },
		{ "Failed in promoted role", 9 },
		{ "degraded", 190 },
		{ "Service is active but might fail soon", 190 },
		{ "promoted (degraded)", 191 },
		{ "Service is promoted but might fail soon", 191 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(codes); i++) {
		if (scan_is(words, codes[i].words))
			return codes[i].code;
	}
	return -1;
}

/* "1m30s", "20.003s" or "17ms" in milliseconds; -1: it is none of these. */
static int64_t status_text_failures_duration_ms(struct slice span)
{
	int64_t sum = span.len == 0 ? -1 : 0;
	for (size_t at = 0; at < span.len;) {
		char part[16] = "";
		int64_t ms;
		size_t len = strspn(span.s + at, "0123456789.");
		len += strspn(span.s + at + len, "dhms");
		if (len == 0 || len >= sizeof(part))
			return -1;
		memcpy(part, span.s + at, len);
		if (!num_duration_ms(part, &ms) || __builtin_add_overflow(sum, ms, &sum))
			return -1;
		at += len;
	}
	return sum;
}

static void status_text_failures_set_reason(struct status_reader *reader,
					    struct pcmk_failure *failure, const char *from,
					    const char *to)
{
	const struct slice span = { from, to > from ? (size_t)(to - from) : 0 };
	if (span.len > 0 && !scan_is(span, "none"))
		failure->exit_reason = log_plain(span.s, span.len, reader->intern);
}

/* The fields that both technical forms have. A status may be unquoted and have blanks: "status=Timed Out,". */
static void status_text_failures_read_fields(struct status_reader *reader,
					     struct pcmk_failure *failure, const char *s)
{
	struct slice status = scan_value(s, "status=");
	if (status.s != NULL && status.s[-1] == '=')
		status.len = strcspn(status.s, ",)");
	failure->status = status_text_reader_copy(reader, status);
	failure->call = scan_value_number(s, "call=");
	const char *reason = strstr(s, "exitreason='");
	if (reason == NULL)
		reason = strstr(s, "exit-reason='");
	if (reason != NULL) {
		/* The reason may contain quotes. */
		reason = strchr(reason, '\'') + 1;
		s = scan_find_last(reason, "', last-rc-change=");
		if (s == NULL)
			s = text_or(strrchr(reason, '\''), reason + strlen(reason));
		status_text_failures_set_reason(reader, failure, reason, s);
	}
	struct slice time = scan_value(s, "last-rc-change=");
	if (time.s != NULL && time.s[-1] == '=')
		time.len = strcspn(time.s, ",");
	failure->last_change = status_text_reader_time(reader, time);
	failure->queue_ms = scan_value_number(s, "queued=");
	failure->exec_ms = scan_value_number(s, "exec=");
}

/* Up to 1.1.9: "(node=ash, call=20, rc=1, status=complete): unknown error" */
static void status_text_failures_read_oldest(struct status_reader *reader,
					     struct pcmk_failure *failure, const char *s)
{
	const char *words = strstr(s, "): ");
	failure->node = status_text_reader_copy(reader, scan_value(s, "node="));
	failure->rc = scan_value_number(s, " rc=");
	if (words != NULL && scan_take(&words, "):"))
		failure->rc_text = status_text_reader_copy(reader, scan_until(&words, ""));
	status_text_failures_read_fields(reader, failure, s);
}

/* Up to 2.1.1, and with --show-detail: "ash 'error' (1): call=20, status='complete', …" */
static void status_text_failures_read_technical(struct status_reader *reader,
						struct pcmk_failure *failure, const char *s)
{
	failure->node = status_text_reader_copy(reader, scan_until(&s, " "));
	failure->rc_text = status_text_reader_copy(reader, scan_value(s, ""));
	failure->rc = scan_value_number(s, "' (");
	status_text_failures_read_fields(reader, failure, s);
}

static void status_text_failures_set_key(struct status_reader *reader, struct pcmk_failure *failure,
					 struct slice key)
{
	struct pcmk_key parts;
	failure->key = status_text_reader_copy(reader, key);
	if (!operation_key_split(key.s, key.len, &parts))
		return;
	failure->resource =
		status_text_reader_copy(reader, (struct slice){ key.s, parts.resource_len });
	failure->interval_ms = parts.interval_ms;
	if (parts.task != NULL)
		failure->task = status_text_reader_copy(
			reader, (struct slice){ parts.task, parts.task_len });
}

/* Reads " at TIME after 17ms" at the end of an entry. Returns where that begins. */
static const char *status_text_failures_read_times(struct status_reader *reader,
						   struct pcmk_failure *failure, const char *s)
{
	const char *end = s + strlen(s);
	const char *after = scan_find_last(s, " after ");
	if (after != NULL && strpbrk(after, ")'") == NULL) {
		failure->exec_ms = status_text_failures_duration_ms(scan_value(after, " after "));
		end = after;
	}
	const char *at = scan_find_last(s, " at ");
	if (at == NULL || at + strlen(" at ") > end || strpbrk(at, ")'") != NULL)
		return end;
	const char *time = at + strlen(" at ");
	failure->last_change =
		status_text_reader_time(reader, (struct slice){ time, (size_t)(end - time) });
	return at;
}

/* "returned 'error' (REASON)", "could not be executed (Timed Out: REASON)"; 2.1.2 has "because 'REASON'". */
static void status_text_failures_read_result(struct status_reader *reader,
					     struct pcmk_failure *failure, const char *s)
{
	const char *end = status_text_failures_read_times(reader, failure, s);
	if (scan_take(&s, "returned '")) {
		struct slice words = scan_until(&s, "'");
		failure->rc_text = status_text_reader_copy(reader, words);
		failure->rc = status_text_failures_code(words);
		/* The text omits the status. 3.0 renamed it, and capitalized all results. */
		const bool is_capital = words.len > 0 && ascii_is_upper(words.s[0]);
		failure->status = is_capital ? "Done" : "complete";
		scan_take(&s, "'");
	} else if (scan_take(&s, "could not be executed (")) {
		failure->status = status_text_reader_copy(reader, scan_until(&s, ":)"));
		scan_take(&s, ")");
	}
	if (scan_take(&s, "(") || scan_take(&s, ":") || scan_take(&s, "because '"))
		status_text_failures_set_reason(reader, failure, s,
						end - (end[-1] == ')' || end[-1] == '\''));
}

/* From 2.1.2 on: "10s-interval monitor on ash returned …" */
static void status_text_failures_read_friendly(struct status_reader *reader,
					       struct pcmk_failure *failure, const char *s)
{
	failure->interval_ms = 0;
	if (ascii_is_digit(*s)) {
		failure->interval_ms = status_text_failures_duration_ms(scan_until(&s, "-"));
		scan_take(&s, "-interval");
	}
	struct slice task = scan_until(&s, " ");
	failure->task = scan_is(task, "probe") ? "monitor" : status_text_reader_copy(reader, task);
	if (failure->task == NULL || !scan_take(&s, "on"))
		return;
	failure->node = status_text_reader_copy(reader, scan_until(&s, " "));
	if (failure->interval_ms >= 0)
		failure->key = arena_printf(reader->arena, "%s_%s_%lld", failure->resource,
					    failure->task, (long long)failure->interval_ms);
	status_text_failures_read_result(reader, failure, s);
}

enum status_read status_text_failures_read(struct status_reader *reader,
					   const struct status_entry *entry)
{
	struct pcmk_failure failure = {
		.last_change.ms = CLOCK_UNKNOWN,
		.interval_ms = -1,
		.exec_ms = -1,
		.queue_ms = -1,
		.rc = -1,
		.call = -1,
	};
	const char *s = entry->text;
	struct slice first = scan_until(&s, " ");
	if (*s == '(') {
		status_text_failures_set_key(reader, &failure, first);
		status_text_failures_read_oldest(reader, &failure, s);
	} else if (scan_take(&s, "on")) {
		status_text_failures_set_key(reader, &failure, first);
		status_text_failures_read_technical(reader, &failure, s);
	} else {
		failure.resource = status_text_reader_copy(reader, first);
		status_text_failures_read_friendly(reader, &failure, s);
	}
	if (failure.node == NULL)
		return STATUS_READ_MALFORMED;
	VEC_PUSH(&reader->failures, struct pcmk_failure, failure);
	return STATUS_READ_OK;
}
