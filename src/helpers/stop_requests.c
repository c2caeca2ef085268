/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds when a unit or container was last stopped on purpose, as opposed to crashing. */

#include "helpers/stop_requests.h"

#include <inttypes.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hidden_args.h"
#include "base/same.h"
#include "helpers/container_engine.h"
#include "helpers/proc/output_read.h"
#include "model/units/container_events.h"

/* A large journal can take long to search, and holter takes a host that is silent for 2.5s for lost. */
#define WITH_DEADLINE "timeout", "--signal=KILL", "1"

static int64_t stop_requests_since_s(void)
{
	return (clock_wall_ms() - STOPS_WINDOW_MS) / 1000;
}

/* The job of a restart, also of an automatic one, has another type. A crash has no job. */
struct stops stop_requests_of_unit(const char *unit, struct arena *arena)
{
	const char *const argv[] = {
		WITH_DEADLINE,
		"journalctl",
		"--quiet",
		"--no-pager",
		"--boot",
		"--output=short-unix",
		arena_printf(arena, "--since=@%" PRId64, stop_requests_since_s()),
		"_UID=0",
		hidden_args_select_unit(unit, arena),
		"JOB_TYPE=stop",
		"JOB_RESULT=done",
		NULL,
	};
	return stops_read_journal(output_run_text(arena, argv));
}

struct stops stop_requests_of_container(const char *engine, const char *name, struct arena *arena)
{
	if (!container_engine_is_up(engine, arena))
		return (struct stops){ .count = 0 };
	const bool is_podman = same_text(engine, "podman");
	const char *const argv[] = {
		WITH_DEADLINE,
		engine,
		"events",
		arena_printf(arena, "--since=%" PRId64, stop_requests_since_s()),
		is_podman ? "--stream=false" : "--until=0s",
		"--filter=type=container",
		"--filter=event=start",
		is_podman ? "--filter=event=died" : "--filter=event=stop",
		"--filter=event=restart",
		"--format={{json .}}",
		NULL,
	};
	/* A filter would show the name, or with an ID miss a container's predecessors. */
	return container_events_read_stops(
		container_events_select(output_run_text(arena, argv), name, arena));
}
