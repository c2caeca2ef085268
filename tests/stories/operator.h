/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The operator of a messy story, who changes the cluster with holter and so leaves action notes. */

#pragma once

#include "model/action_note.h"
#include "stories/crm.h"

#define OPERATOR_LOGIN       "oper"
#define OPERATOR_ACTIONS_MAX 16

struct operator_action {
	const struct story_event *event;
	enum action_verb verb;
	int service, node; /* the node is the target of a move */
	int from_s, until_s;
	enum note_outcome outcome;
};

struct operator_log {
	struct operator_action actions[OPERATOR_ACTIONS_MAX];
	int count;
	const struct operator_action *notes[STORY_NODES]; /* that each node holds, or NULL */
};

/* Call it before the cluster's tick of that second. */
void operator_tick(struct operator_log *log, struct crm *crm, int now_s);

/* Appends the output of attrd_updater --query --all for one of the two attributes. */
void operator_print_notes(const struct operator_log *log, const struct crm *crm, const char *name,
			  struct bytes *out);
