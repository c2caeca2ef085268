/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shortens a problem to fit the wall's block letters, such as "NODE3 LOST". */

#include "console/wall/cause_letters.h"

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "console/wall/impact_letters.h"
#include "diagnosis/rules/problems.h"
#include "diagnosis/wording/headline.h"
#include "diagnosis/wording/item_impact.h"
#include "diagnosis/wording/sentence.h"

static const char *cause_letters_state(const struct problem *problem)
{
	if (problem->over)
		return "RECOVERED";
	if (problem->kind == PROBLEM_LOSS)
		return "FAILING";
	return problem->kind == PROBLEM_RISK ? "AT RISK" : "DEGRADED";
}

/* "SWIFT_PROXY DEGRADED", "WEB +2 FAILING"; NULL unless it is about a backend or its servers. */
static const char *cause_letters_service(const struct problem *problem,
					 const struct problem_rule *rule, size_t others,
					 struct arena *arena)
{
	const bool is_backend = problem->about.kind == ENTITY_BACKEND;
	if (rule->short_state != NULL || problem->about.proxy == NULL ||
	    (!is_backend && problem->about.kind != ENTITY_SERVER))
		return NULL;
	const char *more = others > 0 && is_backend ? arena_printf(arena, " +%zu", others) : "";
	return arena_printf(arena, "%s%s %s", problem->about.proxy, more,
			    cause_letters_state(problem));
}

/* "GALERA READ-ONLY"; NULL unless a backend's outage is traced to something behind it. */
static const char *cause_letters_behind(const struct item *item, const struct statement *subject,
					struct arena *arena)
{
	const char *backend = item->cause->about.proxy;
	if (item->severity < SEVERITY_CRITICAL || backend == NULL ||
	    same_or_any(subject->name, backend) || subject->verb != VERB_IS ||
	    subject->state == NULL || subject->all > 0 || subject->also.count > 0)
		return NULL;
	return arena_printf(arena, "%s %s", subject->name, subject->state);
}

/* "NODE3 LOST", "3 SERVICES DOWN"; NULL if the rule has no such form. */
static const char *cause_letters_named(const struct statement *statement,
				       const struct problem_rule *rule, struct arena *arena)
{
	if (rule->short_state == NULL || statement->name == NULL)
		return NULL;
	if (statement->also.count > 0)
		return arena_printf(arena, "%zu %s", statement->also.count + 1, rule->short_plural);
	return arena_printf(arena, "%s %s", statement->name, rule->short_state);
}

bool cause_letters_fit(struct bigtext *big, const struct item *item, int width, int height,
		       bool ascii, struct arena *arena)
{
	const struct problem_rule *rule = problem_rule_of(item->cause->id);
	const struct statement subject = item_subject(item);
	const struct statement statement = item_statement(item);
	const bool is_single = statement.also.count == 0;
	const char *head = sentence_head(&subject, arena);
	/* The short forms of the rules would call it either lost or recovering. */
	if (item->incident != NULL && headline_is_unready(item->incident)) {
		const char *const forms[] = { head, "NODE NOT READY" };
		return bigtext_choose(big, forms, ARRAY_SIZE(forms), width, height, ascii);
	}
	/* The short forms of the rules would say that it is still broken. */
	if (item_has_recovery(item) || rule == NULL) {
		const char *const forms[] = {
			head,
			item->is_recovering && is_single && statement.name != NULL && rule != NULL
				? arena_printf(arena, "%s RECOVERING", statement.name)
				: NULL
		};
		return bigtext_choose(big, forms, ARRAY_SIZE(forms), width, height, ascii) ||
		       (rule != NULL && bigtext_squeeze(big, "RECOVERING", width, height, ascii));
	}
	const struct impact *impact = item_impact(item);
	/* Smaller letters for the cause are worth more than larger ones for its effect. */
	const char *const causes[] = { head, cause_letters_behind(item, &subject, arena) };
	if (causes[1] != NULL &&
	    bigtext_choose(big, causes, ARRAY_SIZE(causes), width, height, ascii))
		return true;
	const char *const named[] = {
		head,
		impact == NULL ? NULL : impact_letters_choose(impact, arena).cause,
		is_single ? item->cause->short_title : NULL,
		cause_letters_named(&statement, rule, arena),
		cause_letters_service(item->cause, rule, statement.also.count, arena),
	};
	const char *const general[] = { is_single ? NULL : rule->short_plural, rule->short_title };
	return bigtext_choose(big, named, ARRAY_SIZE(named), width, height, ascii) ||
	       bigtext_choose(big, general, ARRAY_SIZE(general), width, height, ascii);
}
