/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides which timestamps in a recording to trust when the recorder's wall clock has jumped. */

#include "history/recording/eras.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/mem.h"

/* A step back only corrects drift if it is within this limit, and this fraction of the era. */
#define DRIFT_MAX_MS  CLOCK_MINUTE_MS
#define DRIFT_DIVISOR 1000

/* The weights of brief eras. A settled one weighs its length in ms, which is far more. */
enum { WEIGHT_FUTURE = 1, WEIGHT_SUSPECT = 100, WEIGHT_BRIEF = 10000 };

struct candidate {
	struct era *era;
	int64_t lead_ms; /* of its wall clock over the proven time, relative to the first era */
	bool is_future; /* by its clock, the recording would end after now */
	int64_t score; /* the weight of the best sequence that ends with it */
	struct candidate *previous; /* in that sequence, or NULL */
	bool is_trusted;
	int64_t ceiling_ms; /* the lead of the next trusted era */
	bool is_corrected; /* only steps lie between it and that era */
};

static bool eras_is_settled(const struct era *era)
{
	return era->held_ms >= ERAS_SETTLED_MS;
}

/* How much the wall clock gained on the proven time between two adjacent eras. */
static int64_t eras_gain_ms(const struct era *before, const struct era *era)
{
	const int64_t wall_ms = era->from.wall_ms - before->to.wall_ms;
	const int64_t mono_ms = era->from.mono_ms - before->to.mono_ms;
	const int64_t gain_ms = wall_ms - (mono_ms < 0 ? CLOCK_SECOND_MS : mono_ms);
	/* The recording may have moved to a host with a longer uptime. */
	if (!era->is_stepped && wall_ms >= 0)
		return MAX(gain_ms, 0);
	return gain_ms;
}

/* Otherwise, the steps of a daily ntpdate would add up, and move old history by minutes. */
static void eras_absorb_drift(struct candidate *settled, struct candidate *later)
{
	const int64_t back_ms = settled->lead_ms - later->lead_ms;
	const int64_t limit_ms = MIN(settled->era->held_ms / DRIFT_DIVISOR, DRIFT_MAX_MS);
	if (back_ms <= 0 || settled->era->drift_ms + back_ms > limit_ms)
		return;
	settled->era->drift_ms += back_ms;
	for (; later > settled; later--)
		later->lead_ms += back_ms;
}

static void eras_measure(struct candidate *all, size_t count, int64_t now_ms)
{
	size_t settled = 0;
	for (size_t i = 1; i < count; i++) {
		const int64_t lead_ms =
			all[i - 1].lead_ms + eras_gain_ms(all[i - 1].era, all[i].era);
		all[i].lead_ms = MAX(MIN(lead_ms, CLOCK_END_MS), -CLOCK_END_MS);
		if (i - settled <= ERAS_LOOKBACK)
			eras_absorb_drift(&all[settled], &all[i]);
		if (eras_is_settled(all[i].era))
			settled = i;
	}
	const struct candidate *last = &all[count - 1];
	const int64_t present_ms = last->lead_ms + now_ms - last->era->to.wall_ms;
	for (size_t i = 0; i < count; i++)
		all[i].is_future = all[i].lead_ms > present_ms + CLOCK_SECOND_MS;
}

static int64_t eras_weigh(const struct candidate *all, size_t count, size_t i)
{
	const struct era *era = all[i].era;
	if (eras_is_settled(era))
		return MIN(era->held_ms, 365 * CLOCK_DAY_MS);
	if (all[i].is_future)
		return WEIGHT_FUTURE;
	const bool was_replaced = i + 1 < count && all[i + 1].era->is_stepped;
	const bool started_behind =
		i > 0 && !era->is_stepped && all[i].lead_ms < all[i - 1].lead_ms;
	return was_replaced || started_behind ? WEIGHT_SUSPECT : WEIGHT_BRIEF;
}

/* Whether the last step back is long past. The current clock then counts, whatever came before:
 * new records must not stay in the future. */
static bool eras_is_end_settled(const struct candidate *all, size_t count)
{
	int64_t held_ms = 0;
	for (size_t i = count; i-- > 0 && held_ms < ERAS_SETTLED_MS;) {
		held_ms += all[i].era->held_ms;
		if (i > 0 && all[i].lead_ms < all[i - 1].lead_ms)
			break;
	}
	return held_ms >= ERAS_SETTLED_MS;
}

/* Trusts the heaviest sequence of eras whose lead never shrinks. */
static void eras_choose(struct candidate *all, size_t count)
{
	struct candidate *best = all;
	for (size_t i = 0; i < count; i++) {
		struct candidate *c = &all[i];
		for (size_t k = i - MIN(i, ERAS_LOOKBACK); k < i; k++) {
			if (all[k].lead_ms > c->lead_ms || all[k].score < c->score)
				continue;
			c->previous = &all[k];
			c->score = all[k].score;
		}
		c->score += eras_weigh(all, count, i);
		if (c->score >= best->score)
			best = c;
	}
	if (eras_is_end_settled(all, count))
		best = &all[count - 1];
	for (; best != NULL; best = best->previous)
		best->is_trusted = true;
}

/* A step forward contradicts nothing. Soon after a start, it corrects a clock that began behind.
 * Later, it more likely follows a paused virtual machine, whose earlier times were right. */
static void eras_distrust_starts(struct candidate *all, size_t count)
{
	struct candidate *trusted = NULL;
	int64_t started_ms = 0;
	for (struct candidate *c = all; c < all + count; c++) {
		if (!c->era->is_stepped) {
			started_ms = c->era->from.mono_ms;
			trusted = NULL;
		}
		if (!c->is_trusted || c->is_future)
			continue;
		if (trusted != NULL && trusted->era->to.mono_ms - started_ms < ERAS_SETTLED_MS)
			trusted->is_trusted = false;
		trusted = c;
	}
}

static void eras_find_ceilings(struct candidate *all, size_t count)
{
	int64_t ceiling_ms = INT64_MAX;
	bool is_corrected = false;
	for (size_t i = count; i-- > 0;) {
		all[i].ceiling_ms = ceiling_ms;
		all[i].is_corrected = is_corrected;
		if (all[i].is_trusted)
			ceiling_ms = all[i].lead_ms;
		is_corrected = (is_corrected || all[i].is_trusted) && all[i].era->is_stepped;
	}
}

/* The lead that an era should have had. `floor_ms` is that of the era before it. */
static int64_t eras_true_lead_ms(const struct candidate *c, int64_t floor_ms)
{
	if (c->is_trusted)
		return c->lead_ms;
	if (c->era->is_stepped)
		return floor_ms;
	if (c->is_corrected)
		return c->ceiling_ms;
	return MAX(MIN(c->lead_ms, c->ceiling_ms), floor_ms);
}

void eras_place(struct era *eras, size_t count, int64_t now_ms)
{
	if (count == 0)
		return;
	struct candidate *all = xcalloc(count, sizeof(*all));
	for (size_t i = 0; i < count; i++)
		all[i].era = &eras[i];
	/* What came before that step has expired. */
	eras[0].is_stepped = false;
	eras_measure(all, count, now_ms);
	eras_choose(all, count);
	eras_distrust_starts(all, count);
	eras_find_ceilings(all, count);
	int64_t floor_ms = -CLOCK_END_MS;
	for (size_t i = 0; i < count; i++) {
		const int64_t lead_ms = eras_true_lead_ms(&all[i], floor_ms);
		eras[i].shift_ms = lead_ms - all[i].lead_ms;
		eras[i].skipped_ms = eras[i].is_stepped ? lead_ms - floor_ms : 0;
		floor_ms = lead_ms;
	}
	free(all);
}

int64_t eras_correct(const struct era *era, int64_t wall_ms)
{
	const int64_t left_ms = MAX(era->to.wall_ms - wall_ms, 0);
	return wall_ms + era->shift_ms - MAX(era->drift_ms - left_ms / DRIFT_DIVISOR, 0);
}
