/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What must hold in every story. */

#pragma once

#include "stories/trace.h"

/* X(name, what a violation means) */
#define INVARIANTS(X) \
	X(floor, "the status is below what clients get") \
	X(missing, "successes have stopped without a warning") \
	X(held, "the status fell without evidence") \
	X(ceiling, "the alarm outlasts the recovery") \
	X(replay, "counters that a reload has kept raise an alarm") \
	X(uptime, "a holter that started later has another status") \
	X(headline, "a text claims a recovery while clients fail") \
	X(news, "a headline has good news without a recovery") \
	X(count, "the failing services, their list and their count disagree") \
	X(told, "an outage has no open critical alert") \
	X(ended, "an outage's alert outlasts the recovery") \
	X(level, "the open alerts do not have the screen's level") \
	X(change, "a message reports no change") \
	X(paired, "begins and ends do not match") \
	X(quiet, "a site without a fault raises an alarm")

#define X(name, meaning) INVARIANT_##name,
enum { INVARIANTS(X) INVARIANT_COUNT };
#undef X

/* Sets the second at which each invariant is first violated, or -1. `twin` may be NULL. */
void invariants_check(const struct trace *trace, const struct trace *twin,
		      int violated_s[INVARIANT_COUNT]);
