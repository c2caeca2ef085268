/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a report or a page says first about a cluster, as the console does. */

#pragma once

#include "diagnosis/wording/item.h"
#include "model/world.h"

#define STATUS_HEAD_CAVEATS_MOST 3

/* Texts live as long as the problems and the arena. */
struct status_head {
	enum mark mark;
	const char *state; /* "CRITICAL" */
	const char *text; /* "ctl2 was lost; 5 of 13 services failing", "no problems" */
	/* The parts of `text`, and between them the age, which is only true of the subject. */
	const char *subject;
	const char *age; /* " (for 3m)", or "" */
	const char *impact; /* "; 5 of 13 services failing", or "" */
	const char *others; /* "1 more critical, 2 warnings", or "" */
	struct item first; /* whose card follows; without a `cause` if there is none */
	/* What holter cannot see, so that the answer may be incomplete. */
	struct status_caveat {
		enum mark mark;
		const char *text;
	} caveats[STATUS_HEAD_CAVEATS_MOST];
	size_t caveat_count;
};

struct status_head status_head_find(const struct world_cluster *wc, int64_t now_ms,
				    struct arena *arena);

/* Whether an item is listed below the headline and its card. Notices give way to a problem. */
bool status_head_lists(const struct status_head *head, const struct item *item);
