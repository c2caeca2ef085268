/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses times that users type, such as "2h" or "yesterday 08:00". */

#include "base/moment.h"

#include <string.h>
#include <time.h>

#include "base/clock.h"
#include "base/num.h"
#include "base/zone.h"

/* Returns a local time in milliseconds since 1970. */
static int64_t moment_instant(struct tm *tm, const struct zone *zone)
{
	tm->tm_isdst = -1;
	if (zone == NULL)
		return (int64_t)mktime(tm) * 1000;
	return zone_instant(zone, (int64_t)timegm(tm) * 1000);
}

static bool moment_parse_date(const char *text, const struct zone *zone, int64_t *out_ms)
{
	static const char *const forms[] = { "%Y-%m-%dT%H:%M:%S", "%Y-%m-%d %H:%M:%S",
					     "%Y-%m-%dT%H:%M", "%Y-%m-%d %H:%M", "%Y-%m-%d" };
	for (size_t i = 0; i < sizeof(forms) / sizeof(forms[0]); i++) {
		struct tm tm = { .tm_mday = 1 };
		const char *end = strptime(text, forms[i], &tm);
		if (end == NULL || *end != '\0')
			continue;
		*out_ms = moment_instant(&tm, zone);
		return true;
	}
	return false;
}

static bool moment_parse_clock(const char *text, struct tm *clock)
{
	static const char *const forms[] = { "%H:%M:%S", "%H:%M" };
	for (size_t i = 0; i < sizeof(forms) / sizeof(forms[0]); i++) {
		*clock = (struct tm){ .tm_mday = 1 };
		const char *end = strptime(text, forms[i], clock);
		if (end != NULL && *end == '\0')
			return true;
	}
	return false;
}

/* When clocks showed this time, so many calendar days before the day of `now_ms`: a day need not have 24 hours. */
static bool moment_on_day(const struct tm *clock, int days_ago, int64_t now_ms,
			  const struct zone *zone, int64_t *out_ms)
{
	struct tm tm;
	time_t seconds = (time_t)(now_ms / 1000);
	if (zone != NULL)
		seconds += zone_span_at(zone, now_ms)->offset_s;
	if ((zone != NULL ? gmtime_r(&seconds, &tm) : localtime_r(&seconds, &tm)) == NULL)
		return false;
	tm.tm_mday -= days_ago;
	tm.tm_hour = clock->tm_hour;
	tm.tm_min = clock->tm_min;
	tm.tm_sec = clock->tm_sec;
	*out_ms = moment_instant(&tm, zone);
	return true;
}

/* "yesterday" begins at midnight; "yesterday 14:00". */
static bool moment_parse_day(const char *text, int64_t now_ms, const struct zone *zone,
			     int64_t *out_ms)
{
	static const char *const days[] = { "today", "yesterday" };
	for (int ago = 0; ago < (int)(sizeof(days) / sizeof(days[0])); ago++) {
		struct tm clock = { 0 };
		size_t len = strlen(days[ago]);
		if (strncmp(text, days[ago], len) == 0 &&
		    (text[len] == '\0' ||
		     (text[len] == ' ' && moment_parse_clock(text + len + 1, &clock))))
			return moment_on_day(&clock, ago, now_ms, zone, out_ms);
	}
	return false;
}

/* Finds the last time when clocks showed this. */
static bool moment_parse_time_of_day(const char *text, int64_t now_ms, const struct zone *zone,
				     int64_t *out_ms)
{
	struct tm clock;
	if (!moment_parse_clock(text, &clock))
		return false;
	for (int ago = 0; ago < 3; ago++) {
		if (moment_on_day(&clock, ago, now_ms, zone, out_ms) && *out_ms <= now_ms)
			return true;
	}
	return false;
}

bool moment_parse(const char *text, int64_t now_ms, const struct zone *zone, int64_t *out_ms,
		  struct error *err)
{
	int64_t ago;
	if (num_duration_ms(text, &ago)) {
		*out_ms = ago > now_ms ? 0 : now_ms - ago;
		return true;
	}
	if (clock_parse(text, NULL, out_ms) || moment_parse_date(text, zone, out_ms) ||
	    moment_parse_time_of_day(text, now_ms, zone, out_ms) ||
	    moment_parse_day(text, now_ms, zone, out_ms))
		return true;
	return error_set(err,
			 "'%s' is neither a duration (2h) nor a time (2026-12-20T08:00:00Z, 08:00, "
			 "yesterday)",
			 text);
}
