/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Numbers that look random and are the same for the same seed on every machine (the splitmix64
 * generator: a counter through a mixing function). For stories, never for secrets. */

#pragma once

#include <stdint.h>

struct random {
	uint64_t state;
};

static inline uint64_t random_next(struct random *random)
{
	uint64_t z = random->state += 0x9e3779b97f4a7c15u;
	z = (z ^ (z >> 30)) * 0xbf58476d1ce4e5b9u;
	z = (z ^ (z >> 27)) * 0x94d049bb133111ebu;
	return z ^ (z >> 31);
}

/* A number from `low` to `high`, both included; `low` where the range is empty. */
static inline int64_t random_between(struct random *random, int64_t low, int64_t high)
{
	if (high <= low)
		return low;
	return low + (int64_t)(random_next(random) % (uint64_t)(high - low + 1));
}
