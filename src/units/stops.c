/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "units/stops.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"

/* Two stops this close together are no maintenance. */
#define QUICK_MS INT64_C(20000)

/* How long a stop can take to be logged and read. */
#define LATE_MS INT64_C(5000)

/* The intervals of a schedule differ by at most this fraction. */
#define JITTER_PARTS 5

#define EVENT_SIZE 4096

void stops_add(struct stops *stops, int64_t at_ms)
{
	memmove(stops->at_ms + 1, stops->at_ms, (STOPS_KEPT - 1) * sizeof(*stops->at_ms));
	stops->at_ms[0] = at_ms;
	stops->count = MIN(stops->count + 1, STOPS_KEPT);
}

static bool stops_read_seconds(const char *text, int64_t *at_ms)
{
	int64_t seconds;
	if (!num_i64_bytes(text, strspn(text, "0123456789"), 1, CLOCK_END_MS / 1000, &seconds))
		return false;
	*at_ms = seconds * 1000;
	return true;
}

static const char *stops_next_line(const char *line)
{
	line += strcspn(line, "\n");
	return line + (*line == '\n');
}

struct stops stops_read_journal(const char *text)
{
	struct stops stops = { .count = 0 };
	for (const char *line = text; *line != '\0'; line = stops_next_line(line)) {
		int64_t at_ms;
		if (stops_read_seconds(line, &at_ms))
			stops_add(&stops, at_ms);
	}
	return stops;
}

/* Docker and podman 5 write "time":1798345200, podman 4 writes "Time":"2026-12-27T04:20:00.5Z". */
static bool stops_read_event_time(const char *event, int64_t *at_ms)
{
	char text[64];
	const char *value = strcasestr(event, "\"time\":");
	if (value == NULL)
		return false;
	value += strlen("\"time\":");
	if (*value != '"')
		return stops_read_seconds(value, at_ms);
	snprintf(text, sizeof(text), "%.*s", (int)strcspn(value + 1, "\""), value + 1);
	return clock_parse(text, NULL, at_ms) && *at_ms > 0;
}

/* podman 4 does not always log a stop, so its exits count: those that are clean, or by SIGTERM. */
static bool stops_is_stop(const char *event)
{
	static const char key[] = "\"ContainerExitCode\":";
	if (strstr(event, "\"Status\":\"died\"") == NULL)
		return strstr(event, "\"Action\":\"stop\"") != NULL;
	const char *code = strstr(event, key);
	return code == NULL || text_has_prefix_of("0,|0}|143", code + strlen(key));
}

/* A restart includes a stop. podman logs the restart before that stop, and Docker after the start that follows it. */
struct stops stops_read_events(const char *text)
{
	struct stops stops = { .count = 0 };
	struct stops before_last = stops;
	bool is_restarting = false;
	for (const char *line = text; *line != '\0'; line = stops_next_line(line)) {
		char event[EVENT_SIZE];
		int64_t at_ms;
		snprintf(event, sizeof(event), "%.*s", (int)strcspn(line, "\n"), line);
		if (strstr(event, "\"Action\":\"restart\"") != NULL) {
			stops = before_last;
		} else if (strstr(event, "\"Status\":\"restart\"") != NULL) {
			is_restarting = true;
		} else if (!stops_is_stop(event)) {
			is_restarting = false;
		} else if (!is_restarting && stops_read_event_time(event, &at_ms)) {
			before_last = stops;
			stops_add(&stops, at_ms);
		}
	}
	return stops;
}

bool stops_recur(const struct stops *stops, int64_t now_ms)
{
	if (stops->count < 2)
		return false;
	const int64_t apart_ms = stops->at_ms[0] - stops->at_ms[1];
	const int64_t age_ms = now_ms - stops->at_ms[0];
	if (apart_ms <= QUICK_MS)
		return apart_ms >= 0 && age_ms <= 2 * apart_ms + LATE_MS;
	const int64_t jitter_ms = apart_ms / JITTER_PARTS;
	return stops->count > 2 &&
	       llabs(stops->at_ms[1] - stops->at_ms[2] - apart_ms) <= jitter_ms &&
	       age_ms <= apart_ms + jitter_ms;
}

const char *stops_pace_text(const struct stops *stops, struct arena *arena)
{
	const int64_t apart_ms = stops->at_ms[0] - stops->at_ms[1];
	return arena_printf(arena, "about every %s", CLOCK_DURATION(MAX(apart_ms, 1000)));
}
