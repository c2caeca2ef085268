/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Time is read here and nowhere else; everything pure gets it as an argument. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define CLOCK_UNKNOWN ((int64_t)-1)

#define CLOCK_SECOND_MS INT64_C(1000)
#define CLOCK_MINUTE_MS (60 * CLOCK_SECOND_MS)
#define CLOCK_HOUR_MS   (60 * CLOCK_MINUTE_MS)
#define CLOCK_DAY_MS    (24 * CLOCK_HOUR_MS)
#define CLOCK_DAY_S     (CLOCK_DAY_MS / CLOCK_SECOND_MS)

/* The end of the year 9999: what is stored with a later time is damaged, and could not be reckoned with. */
#define CLOCK_END_MS INT64_C(253402300800000)

/* Milliseconds of a clock that never steps: for deadlines, ages and durations. */
int64_t clock_mono_ms(void);

/* The same clock in microseconds: for slices of work. */
int64_t clock_mono_us(void);

/* Leaves the last `ms` out of that clock, as a suspend does. No reading of them may be in use. */
void clock_skip(int64_t ms);
int64_t clock_skipped_ms(void);

/* This thread's CPU time in microseconds: for limits that must not depend on the host's load. */
int64_t clock_cpu_us(void);

/* Milliseconds since 1970-01-01 UTC: for what a person or a report reads. */
int64_t clock_wall_ms(void);

/* By how much the wall clock was set since the last call with this place, which begins as 0; 0 where it was not. A machine that was
 * asleep has not set it. */
int64_t clock_was_set(int64_t *ahead_ms);

/* The wall clock stands at this moment from now on, where a replay is shown: all ages, limits and
 * times follow it. CLOCK_UNKNOWN: it runs. */
void clock_stand(int64_t wall_ms);
bool clock_stands(void);

/* How long ago that moment is; 0 where the clock runs. */
int64_t clock_stands_back_ms(void);

/* What stands behind an age: "ago"; "before" where the clock stands, since the age is not counted from now. */
const char *clock_ago_word(void);

/* Writes "2026-11-24T21:15:46Z". `out` needs CLOCK_RFC3339_SIZE bytes. Returns `out`. */
#define CLOCK_RFC3339_SIZE 32
char *clock_rfc3339(int64_t wall_ms, char *out, size_t size);

/* The same with milliseconds: "2026-11-24T21:15:46.250Z". */
#define CLOCK_MOMENT_SIZE (CLOCK_RFC3339_SIZE + 8)
char *clock_moment(int64_t wall_ms, char out[CLOCK_MOMENT_SIZE]);

struct zone;

/* Times are written in this zone from now on; NULL: in that of this process, which is TZ's, and so it is at first.
 * `zone` is borrowed. Returns the one before. */
const struct zone *clock_show_zone(const struct zone *zone);

/* Writes a time in the zone that is shown; "?" where it is none. Returns `out`. */
enum clock_form {
	CLOCK_MINUTES = 0, /* "21:15" */
	CLOCK_DAY_MINUTES, /* "Tue 21:15" */
	CLOCK_DATE_MINUTES, /* "Tue 24 Nov 21:15" */
	CLOCK_DAY, /* "24 Nov 21:15" */
	CLOCK_TIME, /* "21:15:46" */
	CLOCK_STAMP, /* "2026-11-24 21:15:46" */
	CLOCK_SECONDS, /* "21:15:46 CET" */
	CLOCK_DATE, /* "Tue 24 Nov 21:15:46 CET" */
};
char *clock_local(int64_t wall_ms, enum clock_form form, char *out, size_t size);

/* That zone. */
const struct zone *clock_shown_zone(void);

/* Writes "Tue Nov 24 21:15:46 2026" in UTC, whatever the locale: as ctime(3) does in the C locale, and with it
 * many tools of a cluster. */
char *clock_ctime(int64_t wall_ms, char *out, size_t size);

/* Seconds that somebody else counted, as milliseconds; -1 where they are negative, which is "not told", or too many. */
int64_t clock_span_ms(int64_t seconds);

/* Writes a short age or duration with one or two units: "85ms", "4s", "3m 20s", "2h 5m", "6d 3h". */
char *clock_duration(int64_t ms, char *out, size_t size);

/* How long ago something happened: each second at first, from 20 seconds on in steps of ten, then whole minutes, so that a
 * quiet screen stays as it is. */
char *clock_ago(int64_t ms, char *out, size_t size);

/* The same as a number. */
int64_t clock_ago_ms(int64_t ms);

/* The same texts, which last as long as the block in which they are written. */
#define CLOCK_LOCAL(wall_ms, form) clock_local(wall_ms, form, (char[64]){ 0 }, 64)
#define CLOCK_RFC3339(wall_ms)     clock_rfc3339(wall_ms, (char[32]){ 0 }, 32)
#define CLOCK_DURATION(ms)         clock_duration(ms, (char[32]){ 0 }, 32)
#define CLOCK_AGO(ms)              clock_ago(ms, (char[32]){ 0 }, 32)

/* Reads the time forms that Pacemaker prints (facts: all versions from 1.1 on):
 *   "Tue Jan  2 03:04:05 2024"              no zone
 *   "2024-01-02 04:04:05 +01:00"            zone; also "…05Z" and a fraction of a second
 *   "2024-01-02T04:04:05.516236Z"
 * True and milliseconds since 1970 where it is one of them; the zoneless form is of `zone`, and is false
 * where that is NULL, since it names no instant. */
bool clock_parse(const char *s, const struct zone *zone, int64_t *out_ms);

/* Days from 1970-01-01 to a date of the Gregorian calendar; January is 1. timegm(3) takes ten times as long. */
int64_t clock_days_since_epoch(int year, int month, int day);

struct clock_fake {
	int64_t mono_us;
	int64_t wall_ahead_us;
};

/* For tests: all clocks are read from this one, which is borrowed. NULL restores the real ones. */
void clock_use_fake(const struct clock_fake *clock);
