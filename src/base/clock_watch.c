/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/clock_watch.h"

#include <stdio.h>

#include "base/clock.h"

#define STEP_MS  2000 /* more than a slewed clock or a machine that was stopped for a moment makes */
#define STOOD_MS 3000
#define LOOK_MS  500 /* looks that are closer together say nothing new */
#define TELL_MS  600000 /* ages that were made before are wrong for a while */

/* A slewed clock goes wrong by at most 0.5 ms a second (adjtime); a virtual machine's by more. */
#define SLEW_PART 100

/* What is left of a drift after a time in which it may have been slewing. */
static int64_t forgive(int64_t drift_ms, int64_t passed_ms)
{
	int64_t part = passed_ms / SLEW_PART;
	if (drift_ms > 0)
		return drift_ms > part ? drift_ms - part : 0;
	return drift_ms < -part ? drift_ms + part : 0;
}

static bool is_step(int64_t ms)
{
	return ms > STEP_MS || ms < -STEP_MS;
}

int64_t clock_watch(struct clock_watch *watch, int64_t wall_ms, int64_t mono_ms)
{
	int64_t apart_ms = (wall_ms - watch->wall_ms) - (mono_ms - watch->mono_ms);
	int64_t found_ms = 0;
	/* A step is seen at once, before anything is thought to be old for it. */
	if (watch->begun && mono_ms - watch->mono_ms < LOOK_MS && !is_step(apart_ms))
		return 0;
	if (watch->begun) {
		int64_t passed_ms = mono_ms - watch->mono_ms;
		int64_t moved_ms = wall_ms - watch->wall_ms;
		watch->stood_ms = moved_ms == 0 ? watch->stood_ms + passed_ms : 0;
		watch->drift_ms = forgive(watch->drift_ms + moved_ms - passed_ms, passed_ms);
	}
	bool stands = watch->stood_ms > 0;
	if (!stands && is_step(watch->drift_ms)) {
		found_ms = watch->drift_ms;
		watch->step_ms = found_ms;
		watch->stepped_mono_ms = mono_ms;
		watch->drift_ms = 0;
	}
	if (watch->step_ms != 0 && mono_ms - watch->stepped_mono_ms > TELL_MS)
		watch->step_ms = 0;
	watch->begun = true;
	watch->wall_ms = wall_ms;
	watch->mono_ms = mono_ms;
	return found_ms;
}

static int64_t whole_seconds(int64_t ms)
{
	return (ms + 500) / 1000 * 1000;
}

const char *clock_watch_words(const struct clock_watch *watch, char out[CLOCK_WATCH_SIZE])
{
	char how_long[32];
	if (watch->stood_ms >= STOOD_MS) {
		snprintf(
			out, CLOCK_WATCH_SIZE, "clock stopped for %s",
			clock_duration(whole_seconds(watch->stood_ms), how_long, sizeof(how_long)));
		return out;
	}
	if (watch->step_ms == 0)
		return NULL;
	int64_t step_ms = watch->step_ms < 0 ? -watch->step_ms : watch->step_ms;
	snprintf(out, CLOCK_WATCH_SIZE, "clock set %s %s", watch->step_ms < 0 ? "back" : "forward",
		 clock_duration(whole_seconds(step_ms), how_long, sizeof(how_long)));
	return out;
}
