/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses `podman events` and `docker events` for the times when a container was stopped. */

#include "model/units/container_events.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/json_member.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/same.h"

#define EXIT_BY_SIGTERM "143"

enum container_event {
	CONTAINER_OTHER = 0,
	CONTAINER_STOPPED,
	CONTAINER_RESTARTING, /* podman logs a restart before its stop */
	CONTAINER_RESTARTED, /* Docker logs it after its stop and its start */
};

static enum container_event container_events_classify(const char *line, size_t len,
						      struct arena *arena)
{
	const char *docker = json_member(line, len, "Action", arena);
	const char *podman = json_member(line, len, "Status", arena);
	if (same_text(docker, "restart"))
		return CONTAINER_RESTARTED;
	if (same_text(podman, "restart"))
		return CONTAINER_RESTARTING;
	if (same_text(docker, "stop"))
		return CONTAINER_STOPPED;
	/* podman 4 does not always log a stop, so its exits count: those that are clean, or by SIGTERM. It leaves out a code of 0. */
	const char *code = json_member(line, len, "ContainerExitCode", arena);
	if (same_text(podman, "died") &&
	    (code == NULL || same_text(code, "0") || same_text(code, EXIT_BY_SIGTERM)))
		return CONTAINER_STOPPED;
	return CONTAINER_OTHER;
}

/* Docker and podman 5 write "time":1798345200, podman 4 writes "Time":"2026-12-27T04:20:00.5Z". */
static bool container_events_read_time(const char *line, size_t len, struct arena *arena,
				       int64_t *at_ms)
{
	const char *text = json_member(line, len, "Time", arena);
	if (text != NULL)
		return clock_parse(text, NULL, at_ms) && *at_ms > 0;
	int64_t seconds;
	text = json_member(line, len, "time", arena);
	if (!num_i64(text, 1, CLOCK_END_MS / 1000, &seconds))
		return false;
	*at_ms = seconds * 1000;
	return true;
}

const char *container_events_select(const char *text, const char *name, struct arena *arena)
{
	/* Docker has it among the attributes. There, podman has only labels. */
	const char *attribute = arena_printf(arena, "\"name\":\"%s\"", name);
	struct bytes selected = { 0 };
	bytes_append_string(&selected, "");
	LINES_FOREACH (line, slice_of(text)) {
		const char *podman = json_member(line.s, line.len, "Name", arena);
		if (podman != NULL ? same_text(podman, name)
				   : memmem(line.s, line.len, attribute, strlen(attribute)) != NULL)
			bytes_printf(&selected, "%.*s\n", (int)line.len, line.s);
	}
	return arena_take(arena, &selected);
}

struct stops container_events_read_stops(const char *text)
{
	struct stops stops = { .count = 0 };
	struct stops before_last = stops;
	bool is_restarting = false;
	struct arena *arena = arena_new();
	LINES_FOREACH (line, slice_of(text)) {
		int64_t at_ms;
		switch (container_events_classify(line.s, line.len, arena)) {
		case CONTAINER_OTHER: is_restarting = false; break;
		case CONTAINER_RESTARTING: is_restarting = true; break;
		case CONTAINER_RESTARTED: stops = before_last; break;
		case CONTAINER_STOPPED:
			if (is_restarting ||
			    !container_events_read_time(line.s, line.len, arena, &at_ms))
				break;
			before_last = stops;
			stops_add(&stops, at_ms);
			break;
		}
	}
	arena_free(arena);
	return stops;
}
