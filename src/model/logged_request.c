/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses one line of HAProxy's access log. */

#include "model/logged_request.h"

#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "model/request_path.h"

#define DATE_LEN    (sizeof("[31/Dec/2026:11:10:59.212] ") - 1)
#define TCP_TIMERS  3
#define HTTP_TIMERS 5
#define COUNTS      5 /* of connections and retries */
#define STATE_CHARS "-ABCDEFGHIJKLMNOPQRSTUVWXYZcs"

/* Parses the "[31/Dec/2026:11:10:59.212] " at `s`. -1 if there is none. */
static int64_t logged_request_read_date(const char *s)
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

static char *logged_request_next_word(char **rest)
{
	return *rest == NULL ? NULL : strsep(rest, " ");
}

/* How many numbers a word like "0/-1/+3006" has; 0 for any other word. */
static size_t logged_request_count_numbers(const char *word)
{
	size_t count = 1;
	if (word == NULL || word[strspn(word, "0123456789+-/")] != '\0')
		return 0;
	for (; *word != '\0'; word++)
		count += *word == '/';
	return count;
}

/* The termination state precedes the counts. Captured cookies before it may contain spaces. */
static const char *logged_request_find_termination(char **rest, size_t len)
{
	const char *last = "";
	for (const char *word; (word = logged_request_next_word(rest)) != NULL; last = word) {
		if (strlen(last) == len && strspn(last, STATE_CHARS) >= 2 &&
		    logged_request_count_numbers(word) == COUNTS)
			return last;
	}
	return NULL;
}

bool logged_request_split(char *line, struct logged_request *out)
{
	int64_t accepted_ms = -1;
	while (accepted_ms < 0 && (line = strchr(line, '[')) != NULL)
		accepted_ms = logged_request_read_date(line++);
	if (line == NULL)
		return false;
	line += DATE_LEN - 1;
	logged_request_next_word(&line); /* the frontend */
	char *server = logged_request_next_word(&line);
	const char *timers = logged_request_next_word(&line);
	const size_t timer_count = logged_request_count_numbers(timers);
	int64_t total_ms;
	if ((timer_count != TCP_TIMERS && timer_count != HTTP_TIMERS) ||
	    !num_i64(strrchr(timers, '/') + 1, -1, UINT32_MAX, &total_ms))
		return false;
	const bool is_http = timer_count == HTTP_TIMERS;
	*out = (struct logged_request){ .ended_ms = accepted_ms + MAX(total_ms, 0) };
	out->backend = strsep(&server, "/");
	out->server = server;
	if (is_http && !num_i64(logged_request_next_word(&line), -1, 999, &out->status))
		return false;
	out->termination = logged_request_find_termination(&line, is_http ? 4 : 2);
	out->rest = text_or(line, "");
	return out->server != NULL && out->termination != NULL;
}

/* HAProxy's own responses end with "L", and its redirects with "P" in some versions. */
bool logged_request_has_failed(const struct logged_request *request)
{
	const char cause = request->termination[0];
	if (request->status >= 400 || request->status < 0)
		return true;
	return cause != '-' && cause != 'L' && (cause != 'P' || request->status < 300);
}

const char *logged_request_mask(const struct logged_request *request, struct arena *arena)
{
	/* In captured headers, HAProxy escapes quotes. */
	const char *quote = strchr(request->rest, '"');
	return quote == NULL ? "" : request_path_mask(quote + 1, arena);
}
