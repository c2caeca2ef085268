/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes polling intervals, retry backoff, and when data counts as stale. */

#include "engine/timing.h"

#include <sys/param.h>

#include "base/io/timer.h"

#define BACKOFF_MAX_MS 30000

/* Data is stale after this many intervals, or heartbeats of a helper. */
#define STALE_INTERVALS 3

/* Longest time between two readings while a helper reports each change: a safety net should one be missed. Each reading starts a program. */
#define NET_MS 180000

/* Pause between two readings of changes, as a multiple of the first one's length. After a reading of up to PROMPT_MS the pause is no longer
 * than that: such a reading is slow because the machine is busy and not because the cluster is large, and the last of many changes is awaited. */
#define NUDGE_COST 4
#define PROMPT_MS  100

/* Pause before a reading that only confirms a helper's status. */
#define CONFIRM_MS 1000

/* After so many changes, that reading waits until they pause for BURST_GAP_MS, which is longer than
 * the time between two of the helper's statuses. */
#define BURST_CHANGES 10
#define BURST_GAP_MS  500
#define BURST_MOST_MS 4000

/* From this length of a full reading on there are quick ones. The next full reading follows after WHOLE_COST times its length. */
#define QUICK_FROM_MS 1000
#define WHOLE_COST    5
/* Quick readings end after this many in a row that fail, or are no quicker. */
#define QUICK_FAILURES 3

/* The usual length of a reading grows by at most a quarter and this much with each one. */
#define USUAL_STEP_MS 5

/* The cost of an answer that is slow only because of the network or a busy host. */
#define DELAY_COST 2

/* After a change, more changes are expected for this time. */
#define STIR_MS 10000

static bool timing_is_changing(const struct timing *timing, int64_t now_ms)
{
	return timing->stirred_ms != 0 && now_ms - timing->stirred_ms < STIR_MS;
}

int64_t timing_wait_ms(const struct timing *timing, int64_t took_ms, int64_t now_ms)
{
	/* One slow response from a frequently polled source must not cause a long pause in polling. */
	if (timing->brisk_ms != 0 && timing->usual_ms != 0)
		took_ms = MIN(took_ms, timing->usual_ms);
	int64_t least = timing->connected ? 0 : timing->cost * took_ms;
	if (timing->work_ms != 0)
		least = MIN(least, MAX(timing->cost * timing->work_ms, DELAY_COST * took_ms));
	bool brisk =
		timing->brisk_ms != 0 && (timing->looked_at || timing_is_changing(timing, now_ms));
	int64_t interval = brisk ? timing->brisk_ms : timing->interval_ms;
	if (timing->watched && !timing->untold && interval < NET_MS)
		interval = NET_MS;
	return MAX(least, interval);
}

int64_t timing_stale_ms(const struct timing *timing, int64_t took_ms, int64_t interval_ms)
{
	const int64_t most_ms = STALE_INTERVALS * MAX(took_ms, interval_ms);
	if (timing->brisk_ms == 0 || timing->usual_ms == 0)
		return most_ms;
	/* After a slow response, the next one has no more time than usual. */
	const int64_t grace_ms = (STALE_INTERVALS - 1) * MAX(timing->usual_ms, interval_ms);
	return MIN(most_ms, took_ms + interval_ms + grace_ms);
}

static int64_t timing_pause_after(int64_t took_ms)
{
	int64_t pause = NUDGE_COST * took_ms;
	if (took_ms > PROMPT_MS)
		return pause - (NUDGE_COST - 1) * PROMPT_MS;
	return MIN(pause, PROMPT_MS);
}

void timing_take(struct timing *timing, bool quick, int64_t took_ms, int64_t now_ms)
{
	const int64_t most_ms = timing->usual_ms == 0
					? took_ms
					: timing->usual_ms + timing->usual_ms / 4 + USUAL_STEP_MS;
	timing->usual_ms = MAX(MIN(took_ms, most_ms), 1);
	timing->owes_whole = quick;
	if (quick) {
		bool quicker = took_ms < timing->whole_took_ms;
		timing->quick_took_ms = took_ms;
		timing->quick_failures = quicker ? 0 : timing->quick_failures + 1;
		return;
	}
	timing->elsewhere = false;
	timing->whole_took_ms = took_ms;
	timing->whole_ended_ms = now_ms;
}

static bool timing_is_quick_worth_it(const struct timing *timing)
{
	return timing->has_quick && timing->whole_took_ms >= QUICK_FROM_MS && !timing->elsewhere &&
	       timing->quick_failures < QUICK_FAILURES;
}

bool timing_is_whole_wanted(const struct timing *timing)
{
	return timing->whole_wanted && timing_is_quick_worth_it(timing);
}

static int64_t timing_whole_due_ms(const struct timing *timing)
{
	return timing->whole_ended_ms + WHOLE_COST * timing->whole_took_ms;
}

bool timing_is_quick(const struct timing *timing, int64_t now_ms)
{
	bool awaited = timing->nudged || !timing->watched || timing->untold;
	/* A known change is read quickly before the next full reading. */
	bool owed = timing->owes_whole || !timing->nudged;
	return timing_is_quick_worth_it(timing) && awaited &&
	       !(owed && now_ms >= timing_whole_due_ms(timing));
}

static int64_t timing_confirm_pause(const struct timing *timing)
{
	if (timing->nudges < BURST_CHANGES)
		return CONFIRM_MS;
	const int64_t calm_ms = timing->nudged_ms + BURST_GAP_MS - timing->ended_ms;
	return MIN(MAX(calm_ms, CONFIRM_MS), BURST_MOST_MS);
}

int64_t timing_nudge_ms(const struct timing *timing, int64_t took_ms, int64_t now_ms)
{
	bool quick = timing_is_quick_worth_it(timing) && timing->quick_took_ms >= 0;
	int64_t pause = timing_pause_after(quick ? timing->quick_took_ms : took_ms);
	if (timing->connected)
		pause = MIN(pause, PROMPT_MS);
	if (timing->confirms && !timing->untold)
		pause = MAX(pause, timing_confirm_pause(timing));
	int64_t due = timing->ended_ms + pause;
	if (timing->owes_whole && (!timing->nudged || timing_whole_due_ms(timing) < due))
		due = timing_whole_due_ms(timing);
	return took_ms < 0 || due < now_ms ? 0 : due - now_ms;
}

int64_t timing_retry_ms(const struct timing *timing, unsigned failures, int64_t now_ms)
{
	int64_t wait = timing->interval_ms > 0 ? timing->interval_ms : 1000;
	if (timing->brisk_ms != 0 && timing_is_changing(timing, now_ms))
		return wait;
	return timer_backoff_ms(wait, BACKOFF_MAX_MS, failures);
}
