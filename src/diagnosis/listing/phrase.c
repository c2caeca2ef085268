/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Describes constraints and rules in English. */

#include "diagnosis/listing/phrase.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"

/* Appends a word behind `before`; nothing if it is NULL. */
static void phrase_add(struct bytes *out, const char *before, const char *word)
{
	if (word != NULL)
		bytes_printf(out, "%s%s", before, word);
}

static void phrase_add_date(struct bytes *out, const struct cib_expression *e)
{
	bytes_append_string(out, "date");
	if (value_same(e->operation, "gt")) {
		phrase_add(out, " after ", e->start);
	} else if (value_same(e->operation, "lt")) {
		phrase_add(out, " before ", e->end);
	} else {
		phrase_add(out, " from ", e->start);
		phrase_add(out, " to ", e->end);
		phrase_add(out, e->has_duration ? " for " : " matches ", e->calendar);
	}
}

static void phrase_add_expression(struct bytes *out, const struct cib_expression *e)
{
	switch (e->kind) {
	case CIB_EXPRESSION_ATTRIBUTE:
		bytes_append_string(out, text_or(e->attribute, "?"));
		phrase_add(out, " ", e->operation);
		phrase_add(out, " ",
			   same_text(e->value_source, "literal") ? NULL : e->value_source);
		phrase_add(out, " ", e->value);
		phrase_add(out, " as ", same_text(e->type, "string") ? NULL : e->type);
		break;
	case CIB_EXPRESSION_DATE: phrase_add_date(out, e); break;
	case CIB_EXPRESSION_RESOURCE:
		bytes_printf(out, "agent is %s:%s:%s", text_or(e->agent[0], "*"),
			     text_or(e->agent[1], "*"), text_or(e->agent[2], "*"));
		break;
	case CIB_EXPRESSION_OPERATION:
		bytes_printf(out, "operation is %s", text_or(e->name, "?"));
		phrase_add(out, " every ", e->interval);
		break;
	case CIB_EXPRESSION_RULE:
	case CIB_EXPRESSION_UNKNOWN: bytes_append_string(out, "an unknown condition"); break;
	}
}

static void phrase_add_rule(struct bytes *out, const struct cib_rule *rule)
{
	if (rule->expression_count == 0)
		bytes_append_string(out, rule->any ? "never" : "always");
	for (size_t i = 0; i < rule->expression_count; i++) {
		const struct cib_expression *e = &rule->expressions[i];
		if (i > 0)
			bytes_append_string(out, rule->any ? " or " : " and ");
		if (e->rule == NULL) {
			phrase_add_expression(out, e);
			continue;
		}
		bytes_append_string(out, "(");
		phrase_add_rule(out, e->rule);
		bytes_append_string(out, ")");
	}
}

const char *phrase_rule(const struct cib_rule *rule, struct arena *arena)
{
	struct bytes text = { 0 };
	phrase_add_rule(&text, rule);
	return arena_take(arena, &text);
}

/* A resource with its role or action in front. */
static void phrase_add_resource(struct bytes *out, const char *role, const char *id)
{
	bytes_printf(out, "%s%s%s", text_or(role, ""), role == NULL ? "" : " ", text_or(id, "?"));
}

static void phrase_add_sets(struct bytes *out, const struct cib_constraint *c)
{
	const char *between = " and ";
	if (c->kind == CIB_ORDER || c->kind == CIB_COLOCATION)
		between = c->kind == CIB_ORDER ? " then " : " with ";
	for (size_t s = 0; s < c->set_count; s++) {
		const struct cib_set *set = &c->sets[s];
		bytes_append_string(out, s == 0 ? "" : between);
		phrase_add_resource(out, c->kind == CIB_ORDER ? set->action : set->role, "{");
		for (size_t i = 0; i < set->resource_count; i++)
			phrase_add(out, i == 0 ? "" : " ", set->resources[i]);
		phrase_add(out, "; ", set->sequential == TRI_FALSE ? "sequential=false" : NULL);
		phrase_add(out, "; ", set->require_all == TRI_FALSE ? "require-all=false" : NULL);
		phrase_add(out, "; score ", set->score);
		bytes_append_string(out, "}");
	}
}

/* Whether its node and its end say all that its rule does, as with a move that has a lifetime. */
static bool phrase_is_plain_location(const struct cib_constraint *c)
{
	if (c->rule_count != 1)
		return c->rule_count == 0;
	size_t known = c->expires.text == NULL ? 1 : 2;
	for (size_t i = 0; i < c->rules->expression_count; i++) {
		if (c->rules->expressions[i].start != NULL)
			return false;
	}
	return c->node != NULL && c->rules->score_attribute == NULL &&
	       c->rules->expression_count == known;
}

static void phrase_add_location(struct bytes *out, const struct cib_constraint *c)
{
	if (phrase_is_plain_location(c)) {
		phrase_add(out, " on ", text_or(c->node, "?"));
		phrase_add(out, ", score ", c->score);
		phrase_add(out, ", expires ", c->expires.text);
		return;
	}
	for (size_t i = 0; i < c->rule_count; i++) {
		const struct cib_rule *rule = &c->rules[i];
		bytes_append_string(out, i == 0 ? "" : ";");
		phrase_add(out, " as ", c->rule_count > 1 ? rule->role : NULL);
		bytes_append_string(out, " where ");
		phrase_add_rule(out, rule);
		phrase_add(out, ", score ", rule->score);
		phrase_add(out, ", score from attribute ", rule->score_attribute);
	}
}

const char *phrase_constraint(const struct cib_constraint *c, struct arena *arena)
{
	struct bytes text = { 0 };
	if (c->set_count > 0)
		phrase_add_sets(&text, c);
	else
		phrase_add_resource(&text, c->role, text_or(c->resource, c->pattern));
	if (c->with != NULL) {
		bytes_append_string(&text, c->kind == CIB_ORDER ? " then " : " with ");
		phrase_add_resource(&text, c->with_role, c->with);
	}
	phrase_add(&text, " needs ticket ", c->ticket);
	if (c->kind == CIB_LOCATION)
		phrase_add_location(&text, c);
	else /* An order has a kind in place of a score: "Mandatory", "Optional". */
		phrase_add(&text, c->kind == CIB_ORDER ? ", " : ", score ", c->score);
	phrase_add(&text, ", ", c->symmetrical == TRI_FALSE ? "symmetrical=false" : NULL);
	phrase_add(&text, ", loss-policy ", c->loss_policy);
	phrase_add(&text, ", resource-discovery=", c->discovery);
	for (size_t i = 0; i < c->others.count; i++)
		bytes_printf(&text, ", %s=%s", c->others.items[i].name, c->others.items[i].value);
	for (size_t i = 0; c->kind != CIB_LOCATION && i < c->rule_count; i++) {
		bytes_append_string(&text, ", while ");
		phrase_add_rule(&text, &c->rules[i]);
	}
	return arena_take(arena, &text);
}

const char *phrase_level_target(const struct cib_level *level, struct arena *arena)
{
	if (level->target != NULL)
		return level->target;
	if (level->target_pattern != NULL)
		return arena_printf(arena, "nodes matching %s", level->target_pattern);
	return arena_printf(arena, "nodes with %s=%s", text_or(level->target_attribute, "?"),
			    text_or(level->target_value, "?"));
}
