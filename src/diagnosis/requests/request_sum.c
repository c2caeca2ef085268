/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds up requests, and weighs the evidence that their share or rate has changed. */

#include "diagnosis/requests/request_sum.h"

#include <float.h>
#include <math.h>
#include <sys/param.h>

#include "diagnosis/requests/counts.h"

struct request_sum request_sum_plus(struct request_sum a, struct request_sum b)
{
	return (struct request_sum){ MIN(a.failed + b.failed, SERVED_MOST),
				     MIN(a.all + b.all, SERVED_MOST),
				     MIN(a.ms + b.ms, SERVED_MOST) };
}

double request_sum_rate(struct request_sum sum)
{
	return (double)sum.failed / (double)MAX(sum.ms, 1);
}

double request_sum_surprise(double count, double expected)
{
	const double ratio = count / fmax(expected, DBL_EPSILON);
	return count * log(fmax(ratio, DBL_MIN)) - count + expected;
}

/* The evidence that a sum does not have this share. */
static double request_sum_misfit(struct request_sum sum, double share)
{
	const double all = (double)sum.all;
	return request_sum_surprise((double)sum.failed, all * share) +
	       request_sum_surprise((double)request_sum_good(sum), all * (1 - share));
}

double request_sum_difference(struct request_sum a, struct request_sum b)
{
	const double pooled = request_sum_share(request_sum_plus(a, b));
	return request_sum_misfit(a, pooled) + request_sum_misfit(b, pooled);
}

double request_sum_excess(struct request_sum sum, double share)
{
	return request_sum_share(sum) > share ? request_sum_misfit(sum, share) : 0;
}
