/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Corrects the timestamps that a host logged before its clock was stepped to the right time. */

#include "history/timeline/log_reader.h"

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/attr.h"

/* A clock that is wrong at boot is set within this time. If it is set later it was right before: a virtual machine was paused. */
#define WRONG_MS ((int64_t)3600 * 1000)
/* Smaller steps do not change the order of events. */
#define STEP_MS 2000
/* No clock is wrong by more, in seconds. */
#define STEP_MAX 1e10

/* The step in ms by which a program set the clock forward, if it logs that in this line: "System clock was stepped by -300.2
 * seconds", "time reset -300.2 s", "0.0.0.0 c61c 0c clock_step -300.2 s", "step time server 192.0.2.1 offset -300.2 sec";
 * else 0. `ahead`: the line still has the time of the wrong clock. */
static int64_t log_steps_find(const struct log_line *line, bool *ahead)
{
	static const struct {
		const char *program;
		const char *words;
		bool ahead;
	} rows[] = {
		{ "chronyd", "System clock was stepped by ", false },
		{ "ntpd", "time set ", false },
		{ "ntpd", "time reset ", false },
		{ "ntpd", " clock_step ", true },
		{ "ntpdate", " offset ", false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		if (!slice_is(line->program, rows[i].program) ||
		    !slice_has(line->text, rows[i].words))
			continue;
		const struct slice rest = slice_after(line->text, rows[i].words);
		char number[32];
		snprintf(number, sizeof(number), "%.*s", (int)rest.len, rest.s);
		double step = strtod(number, NULL);
		*ahead = rows[i].ahead;
		return fabs(step) * 1000 > STEP_MS && fabs(step) < STEP_MAX ? (int64_t)(step * 1000)
									    : 0;
	}
	return 0;
}

/* Corrects the times that were logged before the clock was set. */
static void log_steps_correct(struct reported *reported, const struct log_steps *since,
			      int64_t step_ms)
{
	struct reported_operation *operations = reported->operations.items;
	struct reported_event *events = reported->events.items;
	struct timeline_clue *clues = reported->clues.items;
	for (size_t i = since->operations; i < reported->operations.count; i++)
		operations[i].ended_ms += step_ms;
	for (size_t i = since->events; i < reported->events.count; i++)
		events[i].at_ms += step_ms;
	for (size_t i = since->clues; i < reported->clues.count; i++)
		reported_shift_clue(&clues[i], step_ms);
}

void log_steps_read(struct log_steps *steps, struct reported *reported, const struct log_line *line,
		    int64_t at_ms)
{
	bool ahead;
	int64_t step_ms = log_steps_find(line, &ahead);
	if (step_ms != 0) {
		int64_t wrong_ms = at_ms - (ahead ? 0 : step_ms);
		if (steps->started && wrong_ms - steps->started_ms < WRONG_MS)
			log_steps_correct(reported, steps, step_ms);
		steps->started = false;
	} else if (slice_is(line->program, "kernel") && slice_has(line->text, "Linux version ")) {
		*steps = (struct log_steps){
			.operations = reported->operations.count,
			.events = reported->events.count,
			.clues = reported->clues.count,
			.started = true,
			.started_ms = at_ms,
		};
	}
}
