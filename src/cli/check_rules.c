/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "cli/check_rules.h"

#include <string.h>

#include "base/arena.h"
#include "base/text.h"

static bool refuse_code(struct arena *arena, const char *code, struct error *err)
{
	size_t count;
	const struct problem_rule *rules = problem_rules(&count);
	const char **codes = arena_array(arena, count + 1, sizeof(*codes));
	for (size_t i = 0; i < count; i++)
		codes[i] = problem_code_name(rules[i].id);
	const char *nearest = text_nearest(code, codes);
	if (nearest != NULL)
		return error_set(err, "unknown problem '%s'; did you mean %s?", code, nearest);
	return error_set(err, "unknown problem '%s'; see the console's help for a list", code);
}

bool check_match_parse(const char *text, struct arena *arena, struct check_match *out,
		       struct error *err)
{
	char *code = arena_strdup(arena, text);
	char *colon = strchr(code, ':');
	if (colon != NULL)
		*colon = '\0';
	if (problem_rule_find(code) == NULL)
		return refuse_code(arena, code, err);
	*out = (struct check_match){
		.code = code,
		.subject = colon == NULL ? NULL : colon + 1,
	};
	return true;
}

/* Splits "CODE[:SUBJECT],…"; a subject holds no comma. */
static bool parse_list(struct check_rules *rules, const struct settings *settings,
		       enum option_id id, struct check_list *out, struct error *err)
{
	const char *text = settings_text(settings, id);
	size_t cap = 0;
	while (!text_is_empty(text)) {
		size_t len = strcspn(text, ",");
		struct check_match match;
		if (!check_match_parse(arena_strndup(rules->arena, text, len), rules->arena, &match,
				       err))
			return error_prefix(err, "--%s", option_row(id)->name);
		out->items =
			arena_grow(rules->arena, out->items, out->count, &cap, sizeof(*out->items));
		out->items[out->count++] = match;
		text += len + (text[len] == ',');
	}
	return true;
}

/* A rule that was asked for and is not tried would be taken for a good sign. */
static bool can_be_tried(const struct problem_rule *rule, bool state, struct error *err)
{
	if (rule->needs_history && !state)
		return error_set(err, "--only: %s needs earlier samples: add --state=FILE",
				 problem_code_name(rule->id));
	return true;
}

static bool can_be_chosen(const struct check_list *only, bool state, struct error *err)
{
	for (size_t i = 0; i < only->count; i++) {
		if (!can_be_tried(problem_rule_find(only->items[i].code), state, err))
			return false;
	}
	return true;
}

bool check_rules_init(struct check_rules *rules, const struct settings *settings, struct error *err)
{
	*rules = (struct check_rules){
		.arena = arena_new(),
		.honor_acks = settings_bool(settings, OPT_HONOR_ACKS),
	};
	bool ok = parse_list(rules, settings, OPT_ONLY, &rules->only, err) &&
		  parse_list(rules, settings, OPT_IGNORE, &rules->ignore, err) &&
		  parse_list(rules, settings, OPT_WARNING, &rules->warning, err) &&
		  parse_list(rules, settings, OPT_CRITICAL, &rules->critical, err);
	if (ok)
		ok = can_be_chosen(&rules->only, settings_text(settings, OPT_STATE) != NULL, err);
	if (!ok)
		check_rules_done(rules);
	return ok;
}

void check_rules_done(struct check_rules *rules)
{
	arena_free(rules->arena);
	*rules = (struct check_rules){ 0 };
}

const char *check_rules_find_simulated(const struct check_rules *rules)
{
	for (size_t i = 0; i < rules->only.count; i++) {
		const char *code = rules->only.items[i].code;
		if (problem_rule_find(code)->needs_scheduler)
			return code;
	}
	return NULL;
}

bool check_rules_lack_history(const struct check_rules *rules, const struct problems *problems)
{
	/* --only takes no such rule without --state. */
	for (size_t i = 0; rules->only.count == 0 && i < problems->skipped_count; i++) {
		const struct problem_rule *rule = problem_rule_find(problems->skipped[i]);
		if (rule->needs_history && !rule->takes_view_rounds)
			return true;
	}
	return false;
}

static bool holds(const struct check_list *list, const struct problem *problem)
{
	for (size_t i = 0; i < list->count; i++) {
		const struct check_match *match = &list->items[i];
		if (strcmp(match->code, problem->code) == 0 &&
		    problem_has_subject(problem, match->subject))
			return true;
	}
	return false;
}

static bool is_chosen(const struct check_rules *rules, const struct problem *problem)
{
	const struct problem_rule *rule = problem_rule_of(problem->id);
	return rules->only.count == 0 || holds(&rules->only, problem) ||
	       (rule != NULL && rule->kind == PROBLEM_UNREAD);
}

/* Whether a person knows of a problem. Who knows of a lost node knows its other signs, too, and not what people miss by it. */
static bool is_acknowledged(const struct problems *problems, const struct problem *problem)
{
	while (problem->acked_until_ms == 0 && problem->cause != PROBLEM_NO_CAUSE &&
	       problem->kind == PROBLEM_SIGN)
		problem = &problems->items[problem->cause];
	return problem->acked_until_ms != 0;
}

enum severity check_rules_grade(const struct check_rules *rules, const struct problems *problems,
				const struct problem *problem)
{
	if (rules->honor_acks && is_acknowledged(problems, problem))
		return SEVERITY_OK;
	if (!is_chosen(rules, problem))
		return SEVERITY_OK;
	if (holds(&rules->ignore, problem))
		return SEVERITY_OK;
	if (holds(&rules->critical, problem))
		return SEVERITY_CRITICAL;
	if (holds(&rules->warning, problem))
		return SEVERITY_WARNING;
	return problem->severity;
}
