/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "console/wall/service_letters.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "diagnosis/rules/problems.h"
#include "diagnosis/wording/item.h"
#include "ui/bigtext.h"

#define LINES_LEAST 4 /* of block letters; ASCII needs one more */

static const char *service_letters_state(const struct problem *problem,
					 const struct problem_rule *rule)
{
	if (rule->brief_state != NULL)
		return rule->brief_state;
	if (problem->over)
		return "RECOVERED";
	if (problem->kind == PROBLEM_LOSS)
		return "FAILING";
	return problem->kind == PROBLEM_RISK ? "AT RISK" : "DEGRADED";
}

const char *service_letters_choose(const struct item *item, int width, bool ascii,
				   struct arena *arena)
{
	const struct problem *problem = item->cause;
	const struct problem_rule *rule = problem_rule_of(problem->id);
	const char *name = problem->about.proxy;
	const size_t others = item_statement(item).also.count;
	const bool is_backend = problem->about.kind == THING_BACKEND;
	if (item->is_recovering || rule == NULL || name == NULL ||
	    (!is_backend && problem->about.kind != THING_SERVER))
		return NULL;
	/* Several that are down have their own form, and a second headline with their names. */
	if (others > 0 && rule->brief_plural != NULL)
		return NULL;
	const char *more = others > 0 && is_backend ? arena_printf(arena, " +%zu", others) : "";
	const char *state = service_letters_state(problem, rule);
	const char *const forms[] = {
		rule->brief_state != NULL
			? NULL
			: arena_printf(arena, "%s%s: %s", name, more, rule->brief),
		arena_printf(arena, "%s%s %s", name, more, state),
		/* The sentence below has the whole name. */
		arena_printf(arena, "%.*s%s %s", (int)strcspn(name + (name[0] != '\0'), "_-.") + 1,
			     name, more, state),
	};
	for (size_t i = 0; i < ARRAY_SIZE(forms); i++) {
		struct bigtext big;
		if (bigtext_squeeze(&big, forms[i], width, LINES_LEAST + ascii, ascii))
			return forms[i];
	}
	return NULL;
}
