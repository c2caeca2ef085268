/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/haproxy_requests.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/request_path.h"
#include "parsers/haproxy_dumps.h"

#define DATE_LEN    (sizeof("[31/Dec/2026:11:10:59.212] ") - 1)
#define TCP_TIMERS  3
#define HTTP_TIMERS 5
#define COUNTS      5 /* of connections and retries */
#define STATE_CHARS "-ABCDEFGHIJKLMNOPQRSTUVWXYZcs"

/* Its strings are in the text. */
struct logged_request {
	const char *backend;
	const char *server;
	int64_t ended_ms;
	int64_t status; /* 0: TCP; -1: no response */
	const char *termination;
	const char *rest; /* queues, captures and the request line */
};

/* Parses the "[31/Dec/2026:11:10:59.212] " at `s`. -1 if there is none. */
static int64_t haproxy_requests_read_date(const char *s)
{
	static const char months[] = "JanFebMarAprMayJunJulAugSepOctNovDec";
	if (strnlen(s, DATE_LEN) < DATE_LEN || s[3] != '/' || s[7] != '/' || s[12] != ':' ||
	    s[25] != ']' || s[26] != ' ')
		return -1;
	const char *month = memmem(months, strlen(months), s + 4, 3);
	int64_t day, year, hour, minute, second;
	if (month == NULL || (month - months) % 3 != 0 || !num_i64_bytes(s + 1, 2, 1, 31, &day) ||
	    !num_i64_bytes(s + 8, 4, 1971, 9000, &year) ||
	    !num_i64_bytes(s + 13, 2, 0, 23, &hour) || !num_i64_bytes(s + 16, 2, 0, 59, &minute) ||
	    !num_i64_bytes(s + 19, 2, 0, 60, &second))
		return -1;
	const int64_t days =
		clock_days_since_epoch((int)year, (int)(month - months) / 3 + 1, (int)day);
	return days * CLOCK_DAY_MS + hour * CLOCK_HOUR_MS + minute * CLOCK_MINUTE_MS +
	       second * CLOCK_SECOND_MS + MAX(num_digits(s + 22, 3), 0);
}

static char *haproxy_requests_next_word(char **rest)
{
	return *rest == NULL ? NULL : strsep(rest, " ");
}

/* How many numbers a word like "0/-1/+3006" has; 0 for any other word. */
static size_t haproxy_requests_count_numbers(const char *word)
{
	size_t count = 1;
	if (word == NULL || word[strspn(word, "0123456789+-/")] != '\0')
		return 0;
	for (; *word != '\0'; word++)
		count += *word == '/';
	return count;
}

/* The termination state precedes the counts. Captured cookies before it may contain spaces. */
static const char *haproxy_requests_find_termination(char **rest, size_t len)
{
	const char *last = "";
	for (const char *word; (word = haproxy_requests_next_word(rest)) != NULL; last = word) {
		if (strlen(last) == len && strspn(last, STATE_CHARS) >= 2 &&
		    haproxy_requests_count_numbers(word) == COUNTS)
			return last;
	}
	return NULL;
}

static bool haproxy_requests_split(char *line, struct logged_request *out)
{
	int64_t accepted_ms = -1;
	while (accepted_ms < 0 && (line = strchr(line, '[')) != NULL)
		accepted_ms = haproxy_requests_read_date(line++);
	if (line == NULL)
		return false;
	line += DATE_LEN - 1;
	haproxy_requests_next_word(&line); /* the frontend */
	char *server = haproxy_requests_next_word(&line);
	const char *timers = haproxy_requests_next_word(&line);
	const size_t timer_count = haproxy_requests_count_numbers(timers);
	int64_t total_ms;
	if ((timer_count != TCP_TIMERS && timer_count != HTTP_TIMERS) ||
	    !num_i64(strrchr(timers, '/') + 1, -1, UINT32_MAX, &total_ms))
		return false;
	const bool is_http = timer_count == HTTP_TIMERS;
	*out = (struct logged_request){ .ended_ms = accepted_ms + MAX(total_ms, 0) };
	out->backend = strsep(&server, "/");
	out->server = server;
	if (is_http && !num_i64(haproxy_requests_next_word(&line), -1, 999, &out->status))
		return false;
	out->termination = haproxy_requests_find_termination(&line, is_http ? 4 : 2);
	out->rest = text_or(line, "");
	return out->server != NULL && out->termination != NULL;
}

/* HAProxy's own responses end with "L", and its redirects with "P" in some versions. */
static bool haproxy_requests_has_failed(const struct logged_request *request)
{
	const char cause = request->termination[0];
	if (request->status >= 400 || request->status < 0)
		return true;
	return cause != '-' && cause != 'L' && (cause != 'P' || request->status < 300);
}

static struct clients_failure haproxy_requests_keep(const struct logged_request *request,
						    struct arena *arena)
{
	/* In captured headers, HAProxy escapes quotes. */
	const char *quote = strchr(request->rest, '"');
	struct clients_failure failure = {
		.status = (int)MAX(request->status, 0),
		.request = quote == NULL ? "" : request_path_mask(quote + 1, arena),
		.count = 1,
		.last_ms = request->ended_ms,
	};
	if (haproxy_dumps_is_name(request->server))
		failure.server = arena_strdup(arena, request->server);
	if (request->termination[0] != '-')
		memcpy(failure.termination, request->termination, sizeof(failure.termination) - 1);
	return failure;
}

/* Collects the failures, and sets the period of all lines. False if there is no request. */
static bool haproxy_requests_scan(char *text, const struct clients_scope *scope, struct vec *failed,
				  struct clients_answer *answer)
{
	answer->from_ms = INT64_MAX;
	for (char *line; (line = strsep(&text, "\n")) != NULL && text != NULL;) {
		struct logged_request request;
		if (!haproxy_requests_split(line, &request) ||
		    !same_text(request.backend, scope->backend))
			continue;
		answer->from_ms = MIN(answer->from_ms, request.ended_ms);
		answer->to_ms = MAX(answer->to_ms, request.ended_ms);
		if (haproxy_requests_has_failed(&request) &&
		    (scope->server == NULL || same_text(request.server, scope->server)))
			VEC_PUSH(failed, struct logged_request, request);
	}
	return answer->from_ms != INT64_MAX;
}

void haproxy_requests_read(char *text, const struct clients_scope *scope, struct arena *arena,
			   struct clients_answer *answer)
{
	char log[256];
	struct vec failed = { 0 };
	const char *header = strsep(&text, "\n");
	const bool is_cut = text != NULL && text_has_prefix(text, HAPROXY_REQUESTS_CUT "\n");
	if (!text_has_prefix(header, HAPROXY_REQUESTS_HEADER) ||
	    !haproxy_requests_scan(text, scope, &failed, answer)) {
		answer->state = CLIENTS_NO_LOG;
		return;
	}
	text_clean(header + strlen(HAPROXY_REQUESTS_HEADER), log, sizeof(log));
	answer->state = CLIENTS_READ;
	answer->log = arena_strdup(arena, log);
	answer->is_sample = is_cut && answer->to_ms - answer->from_ms < HAPROXY_REQUESTS_PERIOD_MS;
	answer->from_ms = MAX(answer->from_ms, answer->to_ms - HAPROXY_REQUESTS_PERIOD_MS);
	struct clients_failure *failures = arena_array(arena, failed.count, sizeof(*failures));
	VEC_FOREACH (const struct logged_request, request, &failed) {
		if (request->ended_ms >= answer->from_ms)
			failures[answer->failure_count++] = haproxy_requests_keep(request, arena);
	}
	answer->failures = failures;
	vec_done(&failed);
}
