/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How a cluster stands on the wall. That is the console's status, except that missing or old data
 * is never OK: nobody reads a banner from across the room. */

#pragma once

#include "diagnosis/wording/item.h"
#include "model/world.h"

/* Texts live in the arena of the call. */
struct wall_state {
	enum mark mark;
	enum mark unhandled; /* the worst that is not acknowledged, which fills the band */
	const char *word; /* "CRITICAL", "LOST" */
	const char *plain; /* the same as the console has it: "CRITICAL risk, WARNING" */
	const char *text; /* "no problems"; NULL: the verdict's counts, which are costly */
	struct item lead; /* what the page is about; without a `cause` if that is no problem */
	const struct statement *lost; /* what holter cannot read; or NULL */
	bool is_blind; /* no source is responding */
	bool is_acked; /* all that is as severe as the status is acknowledged */
	int64_t since_ms; /* of `lead`, or of the newest data if it is blind; or -1 */
};

/* `wc` may be NULL. */
struct wall_state wall_state_of(const struct world_cluster *wc, int64_t now_ms,
				struct arena *arena);

/* Its mark alone, which is cheap for a healthy cluster. */
enum mark wall_state_mark(const struct world_cluster *wc, int64_t now_ms, struct arena *arena);

/* A lower bound for the age of a problem whose start is unknown; or -1. */
int64_t wall_state_least_age(const struct world_cluster *wc, const struct item *item,
			     int64_t now_ms);

/* Only the most urgent clusters are shown in turn. */
enum wall_urgency {
	URGENCY_CALM = 0,
	URGENCY_NOTABLE, /* a warning, or something that is acknowledged */
	URGENCY_ALARM,
};

enum wall_urgency wall_state_urgency(const struct world_cluster *wc, int64_t now_ms,
				     struct arena *arena);
