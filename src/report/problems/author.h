/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/arena.h"
#include "model/world.h"

/* The person who caused a problem on purpose, and must be asked before it is undone; and where to find out more, since everybody is root,
 * and HAProxy keeps no names. */
struct author {
	const char *words; /* NULL: no person has caused it */
	const char *command; /* follows the words, or NULL */
	const char *
		action; /* the words if they name an action with holter, even with doubt; or NULL */
	bool is_intended; /* it was confirmed in holter, so it is no slip */
	bool is_blank; /* the words only say that it is unknown */
};

struct author author_find(const struct world_cluster *wc, size_t problem, struct arena *arena);

/* The override that is behind a problem, as in action_note.changed; or NULL. */
const char *author_setting(const struct world_cluster *wc, size_t problem, struct arena *arena);

/* The `action` of author_find(). `problem` may be PROBLEM_NO_CAUSE. */
const char *author_owner(const struct world_cluster *wc, size_t problem, struct arena *arena);

/* Both as one sentence: "root via crm_resource on ctl1; to see who was logged in: ssh ctl1 last". Or NULL. */
const char *author_text(const struct world_cluster *wc, size_t problem, struct arena *arena);
