/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The rate of requests in about the last ten minutes. Pure. */

#pragma once

#include <stdint.h>

/* Older requests weigh less. Zero-initialize it. */
struct recent_requests {
	double good;
	double failed;
	double ms;
};

void recent_requests_add(struct recent_requests *recent, double good, double failed, int64_t ms);

/* The successes that this rate gives in so much time. */
double recent_requests_expect(const struct recent_requests *recent, int64_t ms);
