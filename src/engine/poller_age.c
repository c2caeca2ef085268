/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides when a source's data is stale, and when its response is overdue. */

#include <stdlib.h>
#include <sys/param.h>

#include "base/clock.h"
#include "collectors/collector.h"
#include "engine/poller.h"
#include "engine/poller_private.h"

#define TIMEOUT_LEAST_MS 10000
#define TIMEOUT_MOST_MS  120000
#define SINGLE_LATE_MS   ((int64_t)900000)
/* Smaller differences between the clocks are drift, and not a clock that was set. */
#define SHIFT_LEAST_MS 1000
/* Time zones range from UTC-12 to UTC+14: a local time that is older than both together is in the past in any zone. */
#define ZONES_MS ((int64_t)26 * 3600 * 1000)

int64_t poller_wall_ahead_ms(void)
{
	return clock_wall_ms() - clock_mono_ms();
}

int64_t poller_taken_ms(const struct section *section, int64_t now_wall_ms)
{
	if (section->taken_wall_ms != CLOCK_UNKNOWN || section->zoneless_ms == CLOCK_UNKNOWN)
		return section->taken_wall_ms;
	return now_wall_ms - section->zoneless_ms > ZONES_MS ? section->zoneless_ms : CLOCK_UNKNOWN;
}

/* Returns the expected length of the next reading: that of the last one, or of the last full one if it took longer. */
static int64_t poller_slowest_ms(const struct poller *poller)
{
	return MAX(poller->status.took_ms, poller->timing.whole_took_ms);
}

int64_t poller_stale_ms(const struct poller *poller)
{
	/* A single reading has no interval, and may read a file that is written every few minutes. */
	if (poller->options.once)
		return SINGLE_LATE_MS;
	int64_t interval = fetch_is_stream(poller->fetch) ? COLLECTOR_HEARTBEAT_MS
							  : poller->status.interval_ms;
	return timing_stale_ms(&poller->timing, poller_slowest_ms(poller), interval);
}

bool poller_is_late(const struct poller *poller, int64_t now_wall_ms)
{
	/* A document of a saved history is valid until the next one. */
	return poller->source.made_ms <= 0 &&
	       fetch_age_ms(&poller->status, now_wall_ms) > poller_stale_ms(poller);
}

bool poller_judge_delay(struct poller *poller, int64_t waited_ms, int64_t limit_ms)
{
	const bool was_ours = poller->status.is_delay_ours;
	poller->status.is_delay_ours = waited_ms < limit_ms * 2 / 5;
	return poller->status.is_delay_ours != was_ours;
}

int64_t poller_timeout_ms(const struct poller *poller)
{
	if (poller->options.timeout_ms >= 0)
		return poller->options.timeout_ms;
	int64_t least = collector_for(poller->source.section)->timeout_ms;
	int64_t timeout = poller_slowest_ms(poller) * 4;
	least = MAX(least, TIMEOUT_LEAST_MS);
	timeout = MAX(timeout, least);
	return MIN(timeout, TIMEOUT_MOST_MS);
}

static void poller_shift(int64_t *time_ms, int64_t by_ms)
{
	if (*time_ms != CLOCK_UNKNOWN)
		*time_ms += by_ms;
}

void poller_clock_set(struct poller *poller)
{
	int64_t by_ms = poller_wall_ahead_ms() - poller->ahead_ms;
	/* A saved document contains its own time. */
	bool is_own = poller->source.kind == SOURCE_FILE && !poller->source.fresh;
	if (is_own || llabs(by_ms) < SHIFT_LEAST_MS)
		return;
	poller->ahead_ms += by_ms;
	poller_shift(&poller->status.changed_ms, by_ms);
	poller_shift(&poller->status.confirmed_ms, by_ms);
}

int64_t poller_follow_clock(struct poller *poller, int64_t now_wall_ms)
{
	const int64_t ahead_ms = poller->ahead_ms;
	if (!clock_stands())
		poller_clock_set(poller);
	return poller->ahead_ms == ahead_ms ? now_wall_ms : clock_wall_ms();
}
