/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The last readings of one number, for a strip on the screen. What was not known is a gap and not 0. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#define SERIES_LENGTH 60
#define SERIES_GAP    ((int32_t)-1)

/* Zero-initialise: no readings yet. */
struct series {
	int32_t values[SERIES_LENGTH];
	uint16_t count;
	uint16_t first; /* slot of the oldest */
};

/* Adds a reading; a negative one is a gap, one that is too large is cut. */
static inline void series_push(struct series *series, int64_t value)
{
	int32_t cut = value < 0 ? SERIES_GAP : value > INT32_MAX ? INT32_MAX : (int32_t)value;
	series->values[(series->first + series->count) % SERIES_LENGTH] = cut;
	if (series->count < SERIES_LENGTH)
		series->count++;
	else
		series->first = (uint16_t)((series->first + 1) % SERIES_LENGTH);
}

/* The reading at `index` (0 is the oldest), SERIES_GAP beyond the last. */
static inline int32_t series_at(const struct series *series, size_t index)
{
	if (index >= series->count)
		return SERIES_GAP;
	return series->values[(series->first + index) % SERIES_LENGTH];
}

/* The highest reading, SERIES_GAP where there is none. */
static inline int32_t series_most(const struct series *series)
{
	int32_t most = SERIES_GAP;
	for (size_t i = 0; i < series->count; i++)
		most = series_at(series, i) > most ? series_at(series, i) : most;
	return most;
}

/* The sum of two series, aligned at their newest readings. `b` may be NULL. A gap in one counts as 0. */
static inline struct series series_add(const struct series *a, const struct series *b)
{
	struct series sum = { .count = 0 };
	if (b == NULL)
		return *a;
	for (size_t age = a->count > b->count ? a->count : b->count; age > 0; age--) {
		const int64_t x = age > a->count ? SERIES_GAP : series_at(a, a->count - age);
		const int64_t y = age > b->count ? SERIES_GAP : series_at(b, b->count - age);
		if (x == SERIES_GAP || y == SERIES_GAP)
			series_push(&sum, x == SERIES_GAP ? y : x);
		else
			series_push(&sum, x + y);
	}
	return sum;
}
