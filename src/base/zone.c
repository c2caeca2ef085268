/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/zone.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"

#define DATABASE "/usr/share/zoneinfo"

/* Shorter than any span between two changes of an offset: that of a Ramadan is a month. */
#define STEP_S  (INT64_C(10) * 86400)
#define FIRST_S INT64_C(946684800) /* 2000-01-01 */
#define LAST_S  INT64_C(2524608000) /* 2050-01-01 */

static const struct zone_span utc_spans[] = { { INT64_MIN, 0, "UTC" } };

const struct zone zone_utc = { "UTC", utc_spans, ARRAY_SIZE(utc_spans) };

static struct zone_span span_of(int64_t at_s)
{
	struct zone_span span = { .since_s = at_s };
	time_t time = (time_t)at_s;
	struct tm tm;
	if (localtime_r(&time, &tm) != NULL) {
		span.offset_s = (int32_t)tm.tm_gmtoff;
		snprintf(span.name, sizeof(span.name), "%.7s", tm.tm_zone);
	}
	return span;
}

static bool is_same(const struct zone_span *a, const struct zone_span *b)
{
	return a->offset_s == b->offset_s && strcmp(a->name, b->name) == 0;
}

/* The first second of what holds at `to_s` and did not at `from_s`. */
static struct zone_span find_change(int64_t from_s, int64_t to_s)
{
	const struct zone_span before = span_of(from_s);
	struct zone_span after = span_of(to_s);
	while (to_s - from_s > 1) {
		int64_t middle_s = from_s + (to_s - from_s) / 2;
		const struct zone_span middle = span_of(middle_s);
		if (is_same(&middle, &before)) {
			from_s = middle_s;
		} else {
			to_s = middle_s;
			after = middle;
		}
	}
	after.since_s = to_s;
	return after;
}

/* The offsets of the process's TZ. */
static void find_spans(struct zone *zone, struct arena *arena)
{
	size_t cap = 128;
	struct zone_span *spans = arena_array(arena, cap, sizeof(*spans));
	struct zone_span now = span_of(FIRST_S);
	spans[0] = now;
	spans[0].since_s = INT64_MIN;
	zone->count = 1;
	for (int64_t at_s = FIRST_S; at_s < LAST_S; at_s += STEP_S) {
		const struct zone_span next = span_of(at_s + STEP_S);
		if (is_same(&next, &now))
			continue;
		spans = arena_grow(arena, spans, zone->count, &cap, sizeof(*spans));
		spans[zone->count++] = find_change(at_s, at_s + STEP_S);
		now = next;
	}
	zone->spans = spans;
}

/* Whether it begins as tzfile(5) says. */
static bool is_zone_file(const char *path)
{
	static const char magic[] = { 'T', 'Z', 'i', 'f' };
	char head[sizeof(magic)];
	FILE *in = fopen(path, "re");
	bool good = in != NULL && fread(head, sizeof(head), 1, in) == 1 &&
		    memcmp(head, magic, sizeof(magic)) == 0;
	if (in != NULL)
		fclose(in);
	return good;
}

/* A name is a path in the database, and none that leads out of it. */
static bool is_known(const char *name)
{
	static const char letters[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				      "0123456789_+-/";
	char path[256];
	return name[0] != '\0' && name[0] != '/' && name[strspn(name, letters)] == '\0' &&
	       snprintf(path, sizeof(path), DATABASE "/%s", name) < (int)sizeof(path) &&
	       is_zone_file(path);
}

const struct zone *zone_read(const char *name, struct arena *arena, struct error *err)
{
	if (strcmp(name, zone_utc.name) == 0)
		return &zone_utc;
	if (!is_known(name))
		return error_null(err,
				  "'%s' is not a time zone in " DATABASE
				  "; expected a name such as Europe/Berlin",
				  name);
	struct zone *zone = arena_alloc(arena, sizeof(*zone));
	const char *kept = getenv("TZ") == NULL ? NULL : arena_strdup(arena, getenv("TZ"));
	zone->name = arena_strdup(arena, name);
	setenv("TZ", arena_printf(arena, ":" DATABASE "/%s", name), 1);
	tzset();
	find_spans(zone, arena);
	if (kept != NULL)
		setenv("TZ", kept, 1);
	else
		unsetenv("TZ");
	tzset();
	return zone;
}

/* The name in the database that TZ or /etc/localtime refers to, or NULL. */
static const char *zone_find_user_name(struct arena *arena)
{
	static const char directory[] = "zoneinfo/";
	char link[256] = "";
	const char *name = getenv("TZ");
	if (name == NULL)
		name = readlink("/etc/localtime", link, sizeof(link) - 1) > 0 ? link : "";
	name += name[0] == ':';
	const char *inside = strstr(name, directory);
	if (inside != NULL)
		name = inside + strlen(directory);
	return is_known(name) ? arena_strdup(arena, name) : NULL;
}

const struct zone *zone_of_user(struct arena *arena)
{
	struct zone *zone = arena_alloc(arena, sizeof(*zone));
	tzset();
	find_spans(zone, arena);
	zone->name = zone_find_user_name(arena);
	const struct zone_span *last = &zone->spans[zone->count - 1];
	if (zone->name == NULL && zone->count > 1)
		zone->name = arena_printf(arena, "%s/%s", last->name, last[-1].name);
	else if (zone->name == NULL)
		zone->name = last->name;
	return zone;
}

const struct zone_span *zone_span_at(const struct zone *zone, int64_t wall_ms)
{
	int64_t at_s = wall_ms / 1000;
	size_t low = 0;
	size_t high = zone->count;
	while (high - low > 1) {
		size_t middle = low + (high - low) / 2;
		if (zone->spans[middle].since_s <= at_s)
			low = middle;
		else
			high = middle;
	}
	return &zone->spans[low];
}

int64_t zone_instant(const struct zone *zone, int64_t local_ms)
{
	/* No offset is a day: what held a day before is the offset before a change, if there is one near. */
	const struct zone_span *span = zone_span_at(zone, local_ms - 86400000);
	const struct zone_span *end = zone->spans + zone->count;
	int64_t instant_ms = local_ms - (int64_t)span->offset_s * 1000;
	while (span + 1 < end && instant_ms / 1000 >= span[1].since_s) {
		int64_t next_ms = local_ms - (int64_t)span[1].offset_s * 1000;
		if (next_ms / 1000 < span[1].since_s)
			break; /* left out */
		span++;
		instant_ms = next_ms;
	}
	return instant_ms;
}
