/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The requests of some period, and the statistics that compare two such periods. Pure. */

#pragma once

#include <stdint.h>

struct request_sum {
	int64_t failed;
	int64_t all; /* at least `failed` */
	int64_t ms;
};

struct request_sum request_sum_plus(struct request_sum a, struct request_sum b);

static inline int64_t request_sum_good(struct request_sum sum)
{
	return sum.all - sum.failed;
}

static inline double request_sum_share(struct request_sum sum)
{
	return sum.all <= 0 ? 0 : (double)sum.failed / (double)sum.all;
}

/* Failures per millisecond. */
double request_sum_rate(struct request_sum sum);

/* The rest return evidence, which is a log-likelihood ratio: chance reaches N about once in e^N
 * tries. */

/* That two sums differ in their share of failures. */
double request_sum_difference(struct request_sum a, struct request_sum b);

/* That a sum's share is above `share`; 0 if it is not. */
double request_sum_excess(struct request_sum sum, double share);

/* That a count of independent events differs from the expected one. */
double request_sum_surprise(double count, double expected);
