/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Seeded random numbers (SplitMix64). Any value is a valid state. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct dice {
	uint64_t state;
};

double dice_uniform(struct dice *dice); /* above 0 and below 1 */
int dice_between(struct dice *dice, int low, int high); /* inclusive */
bool dice_one_in(struct dice *dice, int count);
int dice_poisson(struct dice *dice, double mean);
int dice_binomial(struct dice *dice, int trials, double chance);

#define DICE_PICK(dice, array) (array)[dice_between(dice, 0, (int)ARRAY_SIZE(array) - 1)]
