/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Follows the causes of a problem. */

#pragma once

#include "model/problem.h"

/* The index of the deepest cause of `all[at]`, which is `at` itself if that has none. */
static inline size_t problem_root(const struct problem *all, size_t at)
{
	while (all[at].cause != PROBLEM_NO_CAUSE)
		at = all[at].cause;
	return at;
}
