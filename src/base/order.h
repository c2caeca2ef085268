/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compares numbers for qsort(3): less than 0 if `a` is the smaller, and 0 if they are equal. Swap
 * the arguments to put the largest first. */

#pragma once

#include <stdint.h>

static inline int order_of(int64_t a, int64_t b)
{
	return (a > b) - (a < b);
}

static inline int order_of_unsigned(uint64_t a, uint64_t b)
{
	return (a > b) - (a < b);
}
