/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/failure_reason.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"

/* Returns the time at the beginning of a line, or -1. Without a time zone, it is local time. */
static int64_t failure_reason_time(const char *line, int year)
{
	static const char *const formats[] = {
		"%Y-%m-%d %T", /* OpenStack, PostgreSQL, MariaDB */
		"%Y/%m/%d %T", /* nginx */
		"%a %b %d %T %Y", /* uWSGI */
		"%a %b %d %T", /* Apache, which has microseconds before the year */
		"%d %b %Y %T", /* Redis */
		"%b %d %T", /* syslog, Pacemaker */
	};
	char word[40];
	int64_t at_ms;
	int skipped = *line == '[';
	sscanf(line, "%*[0-9]:%*1[MSCX] %n", &skipped); /* Redis's process ID and role */
	line += skipped;
	snprintf(word, sizeof(word), "%.*s", (int)strcspn(line, " ]"), line);
	if (strchr(word, 'T') != NULL && clock_parse(word, NULL, &at_ms))
		return at_ms;
	for (size_t i = 0; i < ARRAY_SIZE(formats); i++) {
		struct tm tm = { .tm_year = year, .tm_isdst = -1 };
		if (strptime(line, formats[i], &tm) != NULL)
			return (int64_t)mktime(&tm) * 1000;
	}
	return -1;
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

/* The message in "… TAG…]: MESSAGE", or NULL. */
static char *failure_reason_after(char *line, const char *tag)
{
	char *at = strstr(line, tag);
	char *end = at == NULL ? NULL : strstr(at, "]:");
	return end == NULL ? NULL : end + 2 + strspn(end + 2, " \t");
}

/* Removes the colors and the CR of a program that writes to a terminal, as in "podman run -t". */
static void failure_reason_strip(char *line)
{
	char *end = line;
	for (const char *at = line; *at != '\0'; at++) {
		const size_t len =
			text_has_prefix(at, "\033[") ? 2 + strspn(at + 2, "0123456789;") : 0;
		if (len > 0 && at[len] == 'm')
			at += len;
		else
			*end++ = *at;
	}
	while (end > line && strchr(" \t\r", end[-1]) != NULL)
		end--;
	*end = '\0';
}

void failure_reason_read(struct failure_reason *words, char *log, int64_t since_ms)
{
	bool follows = false; /* the last line was kept, and ends with a colon */
	bool is_other = false;
	int64_t raised_ms = -1; /* the time of the kept line, if it has an exception */
	struct tm since = { .tm_year = 0 };
	localtime_r(&(time_t){ since_ms / 1000 }, &since);
	for (char *line; (line = output_next_line(&log)) != NULL;) {
		failure_reason_strip(line);
		int64_t at_ms = failure_reason_time(line, since.tm_year);
		if (at_ms >= 0)
			is_other = at_ms / 1000 < since_ms / 1000 ||
				   (words->until_ms != 0 && at_ms > words->until_ms);
		char *text = failure_reason_without_stream(line);
		if (words->tag != NULL && (text = failure_reason_after(text, words->tag)) == NULL)
			continue;
		enum error_rank rank = is_other ? ERROR_RANK_NONE : error_text_rank(text);
		size_t len = strlen(text);
		const bool is_raised = rank >= ERROR_RANK_STRONG && error_text_has_exception(text);
		/* The notes and empty lines that end a traceback. */
		if (at_ms >= 0 && at_ms == raised_ms && !is_raised && !follows)
			continue;
		if (rank != ERROR_RANK_NONE && rank >= words->rank) {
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
