/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An episode is the time in which a frontend or backend loses requests in one way. A running holter
 * follows it from poll to poll, and ends it on evidence that clients are served again. The requests
 * that it lost then no longer count toward the current state. Pure. */

#pragma once

#include "diagnosis/requests/counts.h"
#include "model/problem.h"

/* Zero-initialize it, and set `code`. It has only durations, so a clock step does not affect it. */
struct episode {
	enum problem_code code;
	bool is_open;
	bool has_success; /* during `calm` */
	bool is_leaving; /* the servers to blame are failing their checks */
	bool has_passed_elsewhere; /* another HAProxy had it for as long, and has seen it end */
	bool was_reported; /* an earlier one was, so `since` applies */
	enum severity peak;
	struct served_loss bad; /* until its last bad poll; older requests weigh less */
	struct served_loss calm; /* since that poll */
	struct served_loss since; /* the end of the last one that was reported */
	int64_t pause_ms; /* after which it has just come back; else 0 */
};

/* Adds the requests of one poll. Returns whether an episode has begun, or become far worse. */
bool episode_add(struct episode *episode, const struct served_loss *poll, bool has_success);

/* Whether so many requests have gone well since its last bad poll that this is no coincidence. */
bool episode_has_passed(const struct episode *episode);

void episode_end(struct episode *episode);

/* Excludes all requests so far from the current state. */
void episode_write_off(struct episode *episode);

/* The part of a recent loss that is current. `episode` may be NULL. */
struct served_loss episode_current(const struct episode *episode, struct served_loss recent);
