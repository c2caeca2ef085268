/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/dice.h"

#include <math.h>

double dice_uniform(struct dice *dice)
{
	uint64_t x = dice->state += UINT64_C(0x9e3779b97f4a7c15);
	x = (x ^ (x >> 30)) * UINT64_C(0xbf58476d1ce4e5b9);
	x = (x ^ (x >> 27)) * UINT64_C(0x94d049bb133111eb);
	return ((double)((x ^ (x >> 31)) >> 12) + 0.5) * 0x1p-52;
}

int dice_between(struct dice *dice, int low, int high)
{
	return low + (int)(dice_uniform(dice) * (high - low + 1));
}

bool dice_one_in(struct dice *dice, int count)
{
	return dice_between(dice, 1, count) == 1;
}

/* Knuth's method, which is exact for a mean up to 700. */
int dice_poisson(struct dice *dice, double mean)
{
	const double limit = exp(-mean);
	double product = dice_uniform(dice);
	int count = 0;
	for (; product > limit; count++)
		product *= dice_uniform(dice);
	return count;
}

int dice_binomial(struct dice *dice, int trials, double chance)
{
	int count = 0;
	for (int i = 0; chance > 0 && i < trials; i++)
		count += dice_uniform(dice) < chance;
	return count;
}
