/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/clock.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/zone.h"

static const struct clock_fake *fake;

void clock_use_fake(const struct clock_fake *clock)
{
	fake = clock;
}

static int64_t clock_read_us(clockid_t id)
{
	struct timespec ts;
	if (fake != NULL)
		return fake->mono_us + (id == CLOCK_REALTIME ? fake->wall_ahead_us : 0);
	clock_gettime(id, &ts);
	return (int64_t)ts.tv_sec * 1000000 + ts.tv_nsec / 1000;
}

static int64_t clock_read_ms(clockid_t id)
{
	return clock_read_us(id) / 1000;
}

static int64_t skipped_ms;

void clock_skip(int64_t ms)
{
	skipped_ms += ms;
}

int64_t clock_skipped_ms(void)
{
	return skipped_ms;
}

int64_t clock_mono_ms(void)
{
	return clock_mono_us() / 1000;
}

int64_t clock_mono_us(void)
{
	return clock_read_us(CLOCK_MONOTONIC) - skipped_ms * 1000;
}

int64_t clock_cpu_us(void)
{
	return clock_read_us(CLOCK_THREAD_CPUTIME_ID);
}

static int64_t standing_ms = CLOCK_UNKNOWN;

void clock_stand(int64_t wall_ms)
{
	standing_ms = wall_ms;
}

bool clock_stands(void)
{
	return standing_ms != CLOCK_UNKNOWN;
}

int64_t clock_stands_back_ms(void)
{
	return clock_stands() ? clock_read_ms(CLOCK_REALTIME) - standing_ms : 0;
}

const char *clock_ago_word(void)
{
	return clock_stands() ? "before" : "ago";
}

/* Else it was set, or read a moment too late. */
#define SET_LEAST_MS 1000

int64_t clock_was_set(int64_t *ahead_ms)
{
#ifdef CLOCK_BOOTTIME
	int64_t running_ms = clock_read_ms(CLOCK_BOOTTIME);
#else
	int64_t running_ms = clock_mono_ms();
#endif
	int64_t now_ms = clock_wall_ms() - running_ms;
	int64_t by_ms = now_ms - *ahead_ms;
	if (clock_stands() || (by_ms < SET_LEAST_MS && by_ms > -SET_LEAST_MS))
		return 0;
	bool begins = *ahead_ms == 0;
	*ahead_ms = now_ms;
	return begins ? 0 : by_ms;
}

int64_t clock_wall_ms(void)
{
	return clock_stands() ? standing_ms : clock_read_ms(CLOCK_REALTIME);
}

char *clock_rfc3339(int64_t wall_ms, char *out, size_t size)
{
	time_t seconds = (time_t)(wall_ms / 1000);
	struct tm tm;
	if (gmtime_r(&seconds, &tm) == NULL || strftime(out, size, "%Y-%m-%dT%H:%M:%SZ", &tm) == 0)
		snprintf(out, size, "?");
	return out;
}

char *clock_moment(int64_t wall_ms, char out[CLOCK_MOMENT_SIZE])
{
	char seconds[CLOCK_RFC3339_SIZE];
	/* Never negative: a machine without a clock can log times before 1970. */
	int ms = (int)((wall_ms % 1000 + 1000) % 1000);
	clock_rfc3339(wall_ms - ms, seconds, sizeof(seconds));
	snprintf(out, CLOCK_MOMENT_SIZE, "%.*s.%03dZ", (int)strcspn(seconds, "Z"), seconds, ms);
	return out;
}

static const struct zone *shown_zone;

const struct zone *clock_show_zone(const struct zone *zone)
{
	const struct zone *before = shown_zone;
	shown_zone = zone;
	return before;
}

/* The calendar's words for a time in the zone that is shown. */
static bool break_down(int64_t wall_ms, struct tm *tm)
{
	time_t seconds = (time_t)(wall_ms / 1000);
	if (shown_zone == NULL)
		return localtime_r(&seconds, tm) != NULL;
	const struct zone_span *span = zone_span_at(shown_zone, wall_ms);
	seconds += span->offset_s;
	if (gmtime_r(&seconds, tm) == NULL)
		return false;
	tm->tm_gmtoff = span->offset_s;
	tm->tm_zone = span->name;
	return true;
}

char *clock_local(int64_t wall_ms, enum clock_form form, char *out, size_t size)
{
	struct tm tm;
	size_t written = 0;
	if (break_down(wall_ms, &tm)) {
		switch (form) {
		case CLOCK_MINUTES: written = strftime(out, size, "%H:%M", &tm); break;
		case CLOCK_DAY_MINUTES: written = strftime(out, size, "%a %H:%M", &tm); break;
		case CLOCK_DATE_MINUTES:
			written = strftime(out, size, "%a %d %b %H:%M", &tm);
			break;
		case CLOCK_DAY: written = strftime(out, size, "%-d %b %H:%M", &tm); break;
		case CLOCK_TIME: written = strftime(out, size, "%H:%M:%S", &tm); break;
		case CLOCK_STAMP: written = strftime(out, size, "%Y-%m-%d %H:%M:%S", &tm); break;
		case CLOCK_SECONDS: written = strftime(out, size, "%H:%M:%S %Z", &tm); break;
		case CLOCK_DATE: written = strftime(out, size, "%a %d %b %H:%M:%S %Z", &tm); break;
		}
	}
	if (written == 0)
		snprintf(out, size, "?");
	return out;
}

const struct zone *clock_shown_zone(void)
{
	return shown_zone;
}

char *clock_ctime(int64_t wall_ms, char *out, size_t size)
{
	static const char days[] = "SunMonTueWedThuFriSat";
	static const char months[] = "JanFebMarAprMayJunJulAugSepOctNovDec";
	time_t seconds = (time_t)(wall_ms / 1000);
	struct tm tm;
	if (gmtime_r(&seconds, &tm) == NULL) {
		snprintf(out, size, "?");
		return out;
	}
	snprintf(out, size, "%.3s %.3s %2d %02d:%02d:%02d %d",
		 days + (size_t)3 * (size_t)tm.tm_wday, months + (size_t)3 * (size_t)tm.tm_mon,
		 tm.tm_mday, tm.tm_hour, tm.tm_min, tm.tm_sec, tm.tm_year + 1900);
	return out;
}

int64_t clock_span_ms(int64_t seconds)
{
	return seconds < 0 || seconds > INT64_MAX / 1000 ? -1 : seconds * 1000;
}

char *clock_duration(int64_t ms, char *out, size_t size)
{
	long long s = ms / 1000;
	if (ms != 0 && ms < 1000)
		snprintf(out, size, "%lldms", (long long)ms);
	else if (s < 60)
		snprintf(out, size, "%llds", s);
	else if (s < 3600 && s % 60 == 0)
		snprintf(out, size, "%lldm", s / 60);
	else if (s < 3600)
		snprintf(out, size, "%lldm %llds", s / 60, s % 60);
	else if (s < 86400 && s / 60 % 60 == 0)
		snprintf(out, size, "%lldh", s / 3600);
	else if (s < 86400)
		snprintf(out, size, "%lldh %lldm", s / 3600, s / 60 % 60);
	else if (s / 3600 % 24 == 0)
		snprintf(out, size, "%lldd", s / 86400);
	else
		snprintf(out, size, "%lldd %lldh", s / 86400, s / 3600 % 24);
	return out;
}

int64_t clock_ago_ms(int64_t ms)
{
	int64_t grain = ms < 20000 ? 1000 : ms < 60000 ? 10000 : 60000;
	return ms / grain * grain;
}

char *clock_ago(int64_t ms, char *out, size_t size)
{
	return clock_duration(clock_ago_ms(ms), out, size);
}

/* Reads up to `most` digits as a number in a range; returns what follows, or NULL. */
static const char *digits(const char *s, int most, int min, int max, int *out)
{
	int value = 0;
	int n = 0;
	for (; n < most && isdigit((unsigned char)s[n]); n++)
		value = value * 10 + (s[n] - '0');
	if (n == 0 || value < min || value > max)
		return NULL;
	*out = value;
	return s + n;
}

static const char *literal(const char *s, char c)
{
	return s != NULL && *s == c ? s + 1 : NULL;
}

/* Reads "HH:MM:SS". */
static const char *time_of_day(const char *s, struct tm *tm)
{
	if (s == NULL)
		return NULL;
	s = literal(digits(s, 2, 0, 23, &tm->tm_hour), ':');
	s = s == NULL ? NULL : literal(digits(s, 2, 0, 59, &tm->tm_min), ':');
	return s == NULL ? NULL : digits(s, 2, 0, 60, &tm->tm_sec);
}

/* Years are counted from March, so that a leap day is the last of its year. */
int64_t clock_days_since_epoch(int year, int month, int day)
{
	int y = month <= 2 ? year - 1 : year;
	int month_from_march = (month + 9) % 12;
	int day_of_year = (153 * month_from_march + 2) / 5 + day - 1;
	return (int64_t)y * 365 + y / 4 - y / 100 + y / 400 + day_of_year - 719468;
}

/* `tm_year` and `tm_mon` are those of the calendar here. */
static int64_t to_ms(const struct tm *tm, int offset_s, int ms)
{
	int64_t days = clock_days_since_epoch(tm->tm_year, tm->tm_mon, tm->tm_mday);
	int64_t s = (days * 24 + tm->tm_hour) * 3600 + tm->tm_min * 60 + tm->tm_sec - offset_s;
	return s * 1000 + ms;
}

static bool parse_ctime(const char *s, int64_t *out_ms)
{
	static const char months[12][4] = { "Jan", "Feb", "Mar", "Apr", "May", "Jun",
					    "Jul", "Aug", "Sep", "Oct", "Nov", "Dec" };
	struct tm tm = { 0 };
	if (strlen(s) < 20 || s[3] != ' ' || s[7] != ' ')
		return false;
	while (tm.tm_mon < 12 && memcmp(months[tm.tm_mon], s + 4, 3) != 0)
		tm.tm_mon++;
	if (tm.tm_mon++ == 12)
		return false;

	s += 8;
	while (*s == ' ')
		s++;
	s = literal(digits(s, 2, 1, 31, &tm.tm_mday), ' ');
	s = literal(time_of_day(s, &tm), ' ');
	s = s == NULL ? NULL : digits(s, 4, 1970, 9999, &tm.tm_year);
	if (s == NULL || *s != '\0')
		return false;
	*out_ms = to_ms(&tm, 0, 0);
	return true;
}

/* Reads "Z" or "+HH:MM" or "-HH:MM", blanks in front allowed. */
static bool parse_zone(const char *s, int *offset_s)
{
	while (*s == ' ')
		s++;
	*offset_s = 0;
	if (strcmp(s, "Z") == 0)
		return true;
	int sign = *s == '-' ? -1 : *s == '+' ? 1 : 0;
	int hours;
	int minutes;
	if (sign == 0)
		return false;
	s = literal(digits(s + 1, 2, 0, 23, &hours), ':');
	s = s == NULL ? NULL : digits(s, 2, 0, 59, &minutes);
	if (s == NULL || *s != '\0')
		return false;
	*offset_s = sign * (hours * 3600 + minutes * 60);
	return true;
}

static bool parse_iso(const char *s, int64_t *out_ms)
{
	struct tm tm = { 0 };
	s = literal(digits(s, 4, 1970, 9999, &tm.tm_year), '-');
	s = s == NULL ? NULL : literal(digits(s, 2, 1, 12, &tm.tm_mon), '-');
	s = s == NULL ? NULL : digits(s, 2, 1, 31, &tm.tm_mday);
	if (s == NULL || (*s != ' ' && *s != 'T'))
		return false;
	s = time_of_day(s + 1, &tm);
	if (s == NULL)
		return false;

	int ms = 0;
	if (*s == '.') {
		int scale = 100;
		for (s++; isdigit((unsigned char)*s); s++, scale /= 10)
			ms += (*s - '0') * scale;
	}
	int offset_s;
	if (!parse_zone(s, &offset_s))
		return false;
	*out_ms = to_ms(&tm, offset_s, ms);
	return true;
}

bool clock_parse(const char *s, const struct zone *zone, int64_t *out_ms)
{
	if (s == NULL)
		return false;
	if (isdigit((unsigned char)s[0]))
		return parse_iso(s, out_ms);
	if (zone == NULL || !parse_ctime(s, out_ms))
		return false;
	*out_ms = zone_instant(zone, *out_ms);
	return true;
}
