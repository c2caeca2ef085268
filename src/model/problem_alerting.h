/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What each problem code promises to the hooks of on-problem. */

#pragma once

#include "model/problem.h"

enum problem_alerting {
	ALERTING_GROUPED = 0, /* any alert of its incident covers it */
	ALERTING_OWN, /* as the cause of an outage, it begins an alert under its own code */
	ALERTING_NEVER,
};

static inline enum problem_alerting problem_alerting(const struct problem *problem)
{
	static const uint8_t by_code[PROBLEM_CODE_COUNT] = {
		/* Released hooks select this code, but failing requests are often seen first. */
		[PROBLEM_BACKEND_DOWN] = ALERTING_OWN,
		/* The message would only arrive once it is no longer true. */
		[PROBLEM_HOLTER_CANNOT_NOTIFY] = ALERTING_NEVER,
	};
	return (enum problem_alerting)by_code[problem->id];
}
