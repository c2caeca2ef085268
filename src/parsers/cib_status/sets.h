/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads sets of name/value pairs. An element can have several, each with a score and rules. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "parsers/cib_status/status.h"

/* A score: a number, INFINITY, or a colour of the nodes' health; 0 if invalid. */
int32_t sets_score(const struct st_health *health, const char *s);

/* The subject of the rules that sets can have. Expressions about a missing part are false. */
struct st_question {
	const struct element *agent; /* a resource, by its class, provider and type */
	const char *task; /* an operation, and its interval */
	int64_t interval_ms;
	const struct st_node *node;
	bool is_doubtful; /* set if the document has too little information */
};

/* Whether an element applies (TRI_*): it has no rule, or one that holds. */
int8_t sets_hold(const struct st_cluster *cluster, const struct element *element,
		 const struct st_question *question);

enum sets_precedence {
	SETS_FIRST_WINS = 0, /* and values that are in `out` already stay */
	SETS_LAST_WINS,
};

/* Reads the sets of a kind (SW_META_ATTRIBUTES …) below an element into `out`. `element` may be NULL. */
void sets_read(struct st_cluster *cluster, const struct element *element, int kind,
	       struct st_question *question, enum sets_precedence precedence, struct pairs *out);

/* Whether a set has a rule, and so may apply to some resources only. */
bool sets_have_rules(const struct element *element, int kind);
