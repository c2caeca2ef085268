/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Judges snapshots, and looks up their problems, for tables in which a row may or may not have one. */

#pragma once

#include "support/plane.h"

struct history;

/* Takes the snapshot. */
struct judged judge_snapshot(struct snapshot *snapshot);

/* The same as one poll of a running console, `after_s` after BUILDER_NOW_MS. Replaces `judged`, which is zero at first. */
void judge_poll(struct judged *judged, struct history *history, struct snapshot *snapshot,
		int64_t after_s);

/* The first problem with this code, or NULL. */
const struct problem *judge_first(const struct judged *judged, enum problem_code id);

/* Asserts the severity of that problem, and that its text contains `part`, unless that is NULL. SEVERITY_OK: there is no such problem. */
const struct problem *assert_judged(const struct judged *judged, enum problem_code id,
				    enum severity severity, const char *part);

/* `part` NULL: `text` must be NULL. */
void assert_mentions(const char *text, const char *part);
