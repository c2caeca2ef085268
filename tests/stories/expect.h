/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the clients' log requires of holter at each second. The promises are those of doc/alarms.md. */

#pragma once

#include "stories/trace.h"

struct expect_bounds {
	int poll_s;
	int see_s; /* until a state of HAProxy or Pacemaker is on the screen */
	int detect_s; /* the same for failing requests */
	int recover_s; /* from the evidence of a recovery until it is */
	int tell_s; /* from the screen to a message */
	int settle_s; /* more for what is no outage, after a restart */
	int flapping_s; /* the same for the end of what keeps returning */
};

/* Sets of services. */
struct expectation {
	uint32_t warning; /* at least */
	uint32_t missing; /* at least a warning too, for their missing successes */
	uint32_t critical;
	uint32_t held; /* they were critical, and there has been no evidence of a recovery */
	uint32_t served; /* no longer critical */
	uint32_t healthy; /* no longer failing at all */
	bool has_only_worsened; /* servers have died, and nothing has succeeded again */
	bool has_names; /* this run of holter has read an HAProxy, which alone names the services */
	bool is_in_sight; /* every source is */
};

struct expect_bounds expect_bounds(const struct story *story);

/* Returns one for each second, for the caller to free. */
struct expectation *expect_all(const struct trace *trace);
