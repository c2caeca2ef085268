/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which problems a check counts, and how gravely: --only, --ignore, --warning, --critical, --honor-acks. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "config/settings.h"
#include "diagnosis/rules/problems.h"

struct arena;

/* CODE or CODE:SUBJECT of a list. */
struct check_match {
	const char *code;
	const char *subject; /* NULL: any */
};

/* Reads CODE[:SUBJECT]; a subject may hold colons. A code that no rule has is refused, and the nearest one
 * named. Strings are put into `arena`. */
bool check_match_parse(const char *text, struct arena *arena, struct check_match *out,
		       struct error *err);

struct check_list {
	struct check_match *items;
	size_t count;
};

struct check_rules {
	struct arena *arena;
	struct check_list only; /* empty: all */
	struct check_list ignore;
	struct check_list warning;
	struct check_list critical;
	bool honor_acks; /* what a person knows of does not count */
};

/* Reads the options. A code that no rule has is refused, and the nearest one named. */
bool check_rules_init(struct check_rules *rules, const struct settings *settings,
		      struct error *err);
void check_rules_done(struct check_rules *rules);

/* The code in --only that needs the scheduler's answer, or NULL. */
const char *check_rules_find_simulated(const struct check_rules *rules);

/* Whether rules that would count were skipped for lack of earlier samples. */
bool check_rules_lack_history(const struct check_rules *rules, const struct problems *problems);

/* How gravely one of the problems counts, by its code, its subject and who knows of it; SEVERITY_OK where it does not. */
enum severity check_rules_grade(const struct check_rules *rules, const struct problems *problems,
				const struct problem *problem);
