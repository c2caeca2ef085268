/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits raw log text into lines, and parses their timestamps. */

#include "helpers/log_text.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "helpers/proc/output_read.h"

/* A line without a year is taken to be at most this much later than `near_ms`. */
#define AHEAD_MS (30 * CLOCK_DAY_MS)

/* Data is binary if it has so many control characters, and one in so many bytes. */
#define CONTROLS_MIN    4
#define CONTROL_SPACING 100

/* A daemon may be in the middle of a line. A URL's password is masked only if its "@" follows. */
static void log_text_cut_unfinished_url(char *text, char *end)
{
	while (end > text && !isspace((unsigned char)end[-1]))
		end--;
	char *url = strstr(end, "://");
	if (url != NULL)
		url[strlen("://")] = '\0';
}

void log_text_repair(char *text, size_t len)
{
	char *end = text;
	size_t controls = 0;
	for (size_t i = 0; i < len; i++) {
		char c = text[i];
		/* A crash or copytruncate leaves zeros. */
		if (c == '\0' && i + 1 < len && text[i + 1] == '\0') {
			while (i + 1 < len && text[i + 1] == '\0')
				i++;
			c = '\n';
		}
		/* In UTF-16, blanks between the letters would hide a secret from its mask. */
		if (c == '\0' && (i + 2 >= len || text[i + 2] == '\0'))
			continue;
		if (c == '\r' && text[i + 1] != '\n')
			c = '\n';
		*end++ = (char)(c == '\0' ? ' ' : c);
		controls += iscntrl((unsigned char)c) && strchr("\b\t\n\r\033", c) == NULL;
	}
	*end = '\0';
	log_text_cut_unfinished_url(text, end);
	if (controls >= CONTROLS_MIN && controls * CONTROL_SPACING > (size_t)(end - text))
		*text = '\0';
}

static char *log_text_skip_byte_order_mark(char *line)
{
	if (text_has_prefix(line, "\xef\xbb\xbf"))
		return line + 3;
	return text_has_prefix_of("\xff\xfe|\xfe\xff", line) ? line + 2 : line;
}

static int64_t log_text_find_year(const struct tm *parsed, int64_t near_ms)
{
	struct tm near = { .tm_year = 0 };
	localtime_r(&(time_t){ (near_ms + AHEAD_MS) / 1000 }, &near);
	for (int year = near.tm_year;; year--) {
		struct tm tm = *parsed;
		tm.tm_year = year;
		const int64_t at_ms = (int64_t)mktime(&tm) * 1000;
		if (at_ms <= near_ms + AHEAD_MS)
			return MAX(at_ms, 1);
	}
}

/* journalctl before version 255 writes the zone as "+0100". */
static int64_t log_text_parse_iso(const char *line)
{
	char word[48];
	int64_t at_ms;
	const int len = (int)MIN(strcspn(line, " ]\""), sizeof(word) - 2);
	if (len > 5 && (line[len - 5] == '+' || line[len - 5] == '-'))
		snprintf(word, sizeof(word), "%.*s:%.2s", len - 2, line, line + len - 2);
	else
		snprintf(word, sizeof(word), "%.*s", len, line);
	return strchr(word, 'T') != NULL && clock_parse(word, NULL, &at_ms) ? at_ms : -1;
}

/* The first value that begins with a year, or "". */
static const char *log_text_find_json_time(const char *line)
{
	const char *value = strstr(line, ":\"20");
	return value == NULL ? "" : value + 2;
}

/* Returns the time at the beginning of a line, or -1. Without a time zone, it is local time. */
static int64_t log_text_parse_time(const char *line, int64_t near_ms)
{
	static const char *const formats[] = {
		"%Y-%m-%d %T", /* OpenStack, PostgreSQL, MariaDB */
		"%Y/%m/%d %T", /* nginx */
		"%y%m%d %T", /* mysqld_safe */
		"%a %b %d %T %Y", /* uWSGI */
		"%a %b %d %T", /* Apache, which has microseconds before the year */
		"%d %b %Y %T", /* Redis */
		"%b %d %T", /* syslog, Pacemaker */
	};
	int skipped = *line == '[';
	sscanf(line, "%*[0-9]:%*1[MSCX] %n", &skipped); /* Redis's process ID and role */
	line += skipped;
	if (*line == '{')
		line = log_text_find_json_time(line);
	const int64_t at_ms = log_text_parse_iso(line);
	if (at_ms >= 0)
		return at_ms;
	for (size_t i = 0; i < ARRAY_SIZE(formats); i++) {
		struct tm tm = { .tm_isdst = -1 };
		if (strptime(line, formats[i], &tm) == NULL)
			continue;
		if (strstr(formats[i], "%Y") == NULL)
			return log_text_find_year(&tm, near_ms);
		return (int64_t)mktime(&tm) * 1000;
	}
	return -1;
}

static char *log_text_skip_word(char *text)
{
	text += strcspn(text, " ");
	return text + (*text == ' ');
}

/* Skips "2026-12-23T14:12:08.123+00:00 stdout F ", which a log of podman has before each line. */
static char *log_text_skip_stream(char *line)
{
	char *stream = log_text_skip_word(line);
	if (!text_has_prefix_of("stdout F |stdout P |stderr F |stderr P ", stream))
		return line;
	return stream + strlen("stdout F ");
}

/* Removes the colors and the CR of a program that writes to a terminal, as in "podman run -t". */
static void log_text_strip(char *line)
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

/* "TIME HOST PROGRAM[PID]: MESSAGE" */
static void log_text_split_journal(struct log_text *log, char *line)
{
	if (!log->has_time) {
		log->line = line + MIN(strspn(line, " "), log->indent);
		return;
	}
	log->line = log_text_skip_word(log_text_skip_word(line));
	log->indent = (size_t)(log_text_skip_word(log->line) - line);
}

bool log_text_next(struct log_text *log)
{
	char *line = output_next_line(&log->rest);
	if (line == NULL)
		return false;
	line = log_text_skip_byte_order_mark(line);
	log_text_strip(line);
	const bool is_further = log->form == LOG_JOURNAL && *line == ' ';
	const int64_t at_ms = is_further ? -1 : log_text_parse_time(line, log->near_ms);
	log->has_time = at_ms >= 0;
	if (log->has_time)
		log->at_ms = at_ms;
	if (log->form == LOG_JOURNAL)
		log_text_split_journal(log, line);
	else if (log->form == LOG_CONTAINER && log->has_time)
		log->line = log_text_skip_word(line);
	else
		log->line = log_text_skip_stream(line);
	return true;
}
