/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The details below the headline of an item, the same for every output. The words are chosen here once; an output only places them. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "base/arena.h"
#include "diagnosis/wording/item.h"
#include "diagnosis/wording/observations.h"
#include "model/world.h"

/* NULL: there is nothing to show. Texts live as long as the problems and the arena. */
struct problem_card {
	struct statement statement; /* without what `users` and `cluster` say */
	const char *users; /* who is affected */
	const char *past_outage; /* "web was down for 8s" */
	const char *cluster; /* what Pacemaker is doing, or has to do */
	const char *known; /* who has acknowledged it */
	const char *
		why; /* the reason in the nodes' logs, what it recovers from, or that the cause is unknown */
	struct observations observed;
	const char *by; /* the person whose work the command would undo */
	const char *step; /* "next"; "undo" for a person's work; "": nothing to do */
	bool undoes; /* the command undoes a person's work */
	const char *command;
	const char *note; /* on the command: "if unintended" */
	const char *otherwise; /* other steps, or the only ones */
	const char *otherwise_command; /* that they lead up to */
};

/* Where a command is to be typed, if the cluster is read over ssh or several are shown: "on node1". Returns `out`; NULL: here, or
 * anywhere. */
const char *problem_card_location(const struct world_cluster *wc, const struct remedy_step *step,
				  char *out, size_t size);

/* A past state has no step, since nobody can change it any more. */
struct problem_card problem_card(const struct world_cluster *wc, const struct item *item,
				 int64_t now_ms, struct arena *arena);

/* The same for a screen, which has only the answers: what is wrong, who is affected, why, and what
 * to do. While Pacemaker is recovering it, that is the step. A details page has the rest. */
struct problem_card problem_card_brief(const struct world_cluster *wc, const struct item *item,
				       int64_t now_ms, struct arena *arena);

/* The label of that problem's command: "undo" for a person's work, else "next". */
const char *problem_card_step(const struct world_cluster *wc, size_t index, struct arena *arena);

/* "ack by ann until 21:15"; NULL: nobody has acknowledged it. */
const char *problem_card_known(const struct item *item, int64_t now_ms, struct arena *arena);
const char *problem_card_known_briefly(const struct item *item, int64_t now_ms);
