/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/failure_reason.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <time.h>

#include "base/clock.h"
#include "base/text.h"
#include "helpers/output_read.h"

#define CONTAINER_ID_LEN 64

static bool failure_reason_is_letter(char c)
{
	return isalnum((unsigned char)c) || c == '_';
}

/* Whether a line contains one of "a|b c|d" without a letter beside it. */
static bool failure_reason_has(const char *line, const char *words, bool any_case)
{
	for (const char *word = words; *word != '\0'; word += strspn(word, "|")) {
		size_t len = strcspn(word, "|");
		for (const char *at = line; *at != '\0'; at++) {
			bool same = any_case ? strncasecmp(at, word, len) == 0
					     : strncmp(at, word, len) == 0;
			if (same && (at == line || !failure_reason_is_letter(at[-1])) &&
			    !failure_reason_is_letter(at[len]))
				return true;
		}
		word += len;
	}
	return false;
}

/* Whether a line is the last one of a Python traceback: "sqlalchemy.exc.OperationalError: …". */
static bool failure_reason_is_exception(const char *line)
{
	size_t len = 0;
	while (failure_reason_is_letter(line[len]) || line[len] == '.')
		len++;
	return line[len] == ':' && ((len > 5 && memcmp(line + len - 5, "Error", 5) == 0) ||
				    (len > 9 && memcmp(line + len - 9, "Exception", 9) == 0));
}

/* The same behind a prefix: oslo.log begins each line of a traceback with the time, the level and the logger. */
static bool failure_reason_has_exception(const char *line)
{
	for (const char *at = strchr(line, ' '); at != NULL; at = strchr(at + 1, ' ')) {
		if (failure_reason_is_exception(at + 1))
			return true;
	}
	return false;
}

/* Whether a line is from podman or Docker, about a container, and not from its program. */
static bool failure_reason_is_event(const char *line)
{
	size_t digits = 0;
	for (const char *c = line; *c != '\0' && digits < CONTAINER_ID_LEN; c++)
		digits = isxdigit((unsigned char)*c) ? digits + 1 : 0;
	return digits == CONTAINER_ID_LEN || text_has_prefix(line, "conmon ") ||
	       strchr(line, ' ') == NULL;
}

static enum failure_reason_rank failure_reason_rank_line(const char *line)
{
	if (failure_reason_is_event(line))
		return LAST_WORDS_NONE;
	if (failure_reason_has(
		    line,
		    "ERROR|CRITICAL|FATAL|PANIC|emerg|crit|Syntax error|Address already in "
		    "use",
		    false) ||
	    failure_reason_is_exception(line))
		return LAST_WORDS_STRONG;
	return failure_reason_has(
		       line,
		       "error|fatal|panic|failed|denied|refused|cannot|invalid|unable|no such "
		       "file",
		       true)
		       ? LAST_WORDS_WEAK
		       : LAST_WORDS_ANY;
}

/* Returns the time at the beginning of a line, or -1. Logs of podman have the time zone, those of OpenStack's services and
 * uWSGI are in local time. */
static int64_t failure_reason_time(const char *line)
{
	struct tm tm = { .tm_isdst = -1 };
	char word[40];
	int64_t at_ms;
	snprintf(word, sizeof(word), "%.*s", (int)strcspn(line, " "), line);
	if (strchr(word, 'T') != NULL && clock_parse(word, NULL, &at_ms))
		return at_ms;
	const char *end = strptime(line, "%Y-%m-%d %H:%M:%S", &tm);
	if (end == NULL)
		end = strptime(line, "%a %b %d %H:%M:%S %Y", &tm);
	return end == NULL ? -1 : (int64_t)mktime(&tm) * 1000;
}

/* Skips "2026-12-23T14:12:08.123+00:00 stdout F ", which a log of podman has before each line. */
static char *failure_reason_without_stream(char *line)
{
	char *at = strstr(line, " std");
	if (at == NULL || strchr(line, ' ') != at)
		return line;
	size_t len = text_has_prefix(at, " stdout ") || text_has_prefix(at, " stderr ") ? 8 : 0;
	return len > 0 && (at[len] == 'F' || at[len] == 'P') && at[len + 1] == ' ' ? at + len + 2
										   : line;
}

void failure_reason_read(struct failure_reason *words, char *log, int64_t since_ms)
{
	bool follows = false; /* the last line was kept, and ends with a colon */
	bool is_other = false;
	int64_t raised_ms = -1; /* the time of the kept line, if it has an exception */
	for (char *line; (line = output_next_line(&log)) != NULL;) {
		int64_t at_ms = failure_reason_time(line);
		if (at_ms >= 0)
			is_other = at_ms / 1000 < since_ms / 1000 ||
				   (words->until_ms != 0 && at_ms > words->until_ms);
		char *text = failure_reason_without_stream(line);
		enum failure_reason_rank rank =
			is_other ? LAST_WORDS_NONE : failure_reason_rank_line(text);
		size_t len = strlen(text);
		const bool is_raised =
			rank == LAST_WORDS_STRONG && failure_reason_has_exception(text);
		/* The notes and empty lines that end a traceback. */
		if (at_ms >= 0 && at_ms == raised_ms && !is_raised && !follows)
			continue;
		if (rank != LAST_WORDS_NONE && rank >= words->rank) {
			raised_ms = is_raised ? at_ms : -1;
			words->rank = rank;
			bytes_reset(&words->text);
			bytes_append(&words->text, text, len);
			follows = len > 0 && text[len - 1] == ':';
		} else if (follows && !is_other) {
			bytes_printf(&words->text, " %s", text + strspn(text, " \t"));
			follows = false;
		}
	}
}
