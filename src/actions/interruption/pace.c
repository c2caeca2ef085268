/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a plan's simulated transitions with the shortest, likely or longest operation times. */

#include "actions/interruption/pace.h"

#include "base/arena.h"

/* Time between two transitions of a plan: until holter sees the end of one and has taken the
 * next step. */
static const struct span between = { .least_ms = 200, .likely_ms = 700, .most_ms = 2000 };

int64_t pace_pick(const struct span *span, enum pace pace)
{
	return pace == PACE_LEAST    ? span->least_ms
	       : pace == PACE_LIKELY ? span->likely_ms
				     : span->most_ms;
}

static struct taking *pace_estimate(const struct forecast_input *input, const struct transition *t,
				    enum pace pace, struct arena *arena)
{
	struct taking *takings = arena_array(arena, t->count + 1, sizeof(*takings));
	for (size_t i = 0; i < t->count; i++) {
		struct span span;
		takings[i].guessed =
			!durations_estimate(input->durations, &t->actions[i], t->fencing_ms, &span);
		takings[i].ms = pace_pick(&span, pace);
		if (input->fences && t->actions[i].work == WORK_FENCE)
			takings[i].ms += pace_pick(&input->notice, pace);
	}
	return takings;
}

struct run_transition *pace_run_all(const struct forecast_input *input, enum pace pace,
				    struct arena *arena)
{
	struct run_transition *runs =
		arena_array(arena, input->transition_count + 1, sizeof(*runs));
	struct moment now = MOMENT_NOW;
	now.ms = input->lost_count > 0 ? pace_pick(&input->notice, pace) : 0;
	for (size_t i = 0; i < input->transition_count; i++) {
		const struct transition *t = input->transitions[i];
		struct graph_run_step *steps = arena_array(arena, t->count + 1, sizeof(*steps));
		now = graph_run(t, pace_estimate(input, t, pace, arena), now, steps);
		now.ms += pace_pick(&between, pace);
		runs[i] = (struct run_transition){ t, steps };
	}
	return runs;
}
