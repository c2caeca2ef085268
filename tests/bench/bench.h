/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the benchmarks have in common: clocks, medians, and the table that they print. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/attr.h"

/* Milliseconds that this process had a processor: what else the machine does is not measured. */
double bench_cpu_ms(void);

/* Sorts the values. The median, and the value within which `percent` of 100 of them are. */
double bench_median(double *values, size_t count);
double bench_share(double *values, size_t count, int percent);

/* Prints one row of the table: what was measured, the peer or the limit, what holter takes, the ratio ("" for
 * none), and whether its goal is met. A missed goal fails nothing. */
void bench_row(const char *what, const char *peer, const char *holter, const char *ratio, bool ok);

/* A row in which `ours` may be at most `most` times `theirs`, both in milliseconds; `ratio` is the median of those
 * of each turn. */
void bench_ratio(const char *what, const char *peer, double theirs, double ours, double ratio,
		 double most);

/* How many times longer this machine needs now than the reference one, at least 1. */
double bench_pace(void);

/* A row in which `ours` may be at most `limit`, in milliseconds of the reference machine. */
void bench_limit(const char *what, double ours, double limit);

/* A row that tells how a cost grows, without a limit of its own. */
void bench_cost(const char *what, double ours);
