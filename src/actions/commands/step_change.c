/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Copies and compares the typed changes that steps make, such as a ban or a server's new state. */

#include "actions/commands/step_change.h"

#include <string.h>

#include "base/attr.h"
#include "base/same.h"

static const struct {
	enum step_change_kind kind;
	enum hap_state state;
	const char *word;
} state_words[] = {
	{ CHANGE_SERVER_STATE, HAP_STATE_UP, "ready" },
	{ CHANGE_SERVER_STATE, HAP_STATE_DRAIN, "drain" },
	{ CHANGE_SERVER_STATE, HAP_STATE_MAINT, "maint" },
	{ CHANGE_SERVER_HEALTH, HAP_STATE_UP, "up" },
	{ CHANGE_SERVER_HEALTH, HAP_STATE_NOLB, "stopping" },
	{ CHANGE_SERVER_HEALTH, HAP_STATE_DOWN, "down" },
};

struct step_change step_change_copy(const struct step_change *change, struct arena *arena)
{
	struct step_change copy = *change;
	copy.entity = arena_strdup(arena, change->entity);
	copy.name = arena_strdup(arena, change->name);
	copy.value = arena_strdup(arena, change->value);
	copy.lifetime = arena_strdup(arena, change->lifetime);
	struct cib_pair *pairs = arena_array(arena, change->attributes.count, sizeof(*pairs));
	for (size_t i = 0; i < change->attributes.count; i++) {
		pairs[i].name = arena_strdup(arena, change->attributes.items[i].name);
		pairs[i].value = arena_strdup(arena, change->attributes.items[i].value);
	}
	copy.attributes.items = pairs;
	return copy;
}

bool step_change_is(const struct step_change *change, enum step_change_kind kind,
		    const char *entity, const char *name)
{
	return change->kind == kind && same_or_any(entity, change->entity) &&
	       same_or_any(name, change->name);
}

bool step_change_constrains(const struct step_change *change)
{
	return change->kind == CHANGE_PREFER || change->kind == CHANGE_BAN;
}

static bool step_change_is_of_constraint(const struct step_change *change)
{
	return step_change_constrains(change) || change->kind == CHANGE_CONSTRAIN ||
	       change->kind == CHANGE_UNCONSTRAIN;
}

bool step_change_overlaps(const struct step_change *a, const struct step_change *b)
{
	if (step_change_is_of_constraint(a) && step_change_is_of_constraint(b))
		return same_text(a->name, b->name);
	return a->kind != CHANGE_OTHER && step_change_is(b, a->kind, a->entity, a->name);
}

bool step_change_haproxy_result(const struct step_change *change, const char *instance,
				struct condition *out)
{
	*out = (struct condition){ .instance = instance,
				   .place = change->entity,
				   .name = change->name };
	switch (change->kind) {
	case CHANGE_SERVER_STATE:
	case CHANGE_SERVER_HEALTH:
		out->kind = CONDITION_SERVER;
		out->state = change->state;
		out->wanted = change->kind == CHANGE_SERVER_HEALTH && change->state == HAP_STATE_UP;
		return true;
	case CHANGE_SERVER_WEIGHT:
		out->kind = CONDITION_WEIGHT;
		out->number = change->weight;
		return change->weight >= 0;
	case CHANGE_FRONTEND:
		out->kind = CONDITION_FRONTEND;
		out->name = change->entity;
		out->wanted = change->on;
		return true;
	default: return false;
	}
}

const char *step_change_state_word(enum step_change_kind kind, enum hap_state state)
{
	for (size_t i = 0; i < ARRAY_SIZE(state_words); i++) {
		if (state_words[i].kind == kind && state_words[i].state == state)
			return state_words[i].word;
	}
	return kind == CHANGE_SERVER_STATE ? "ready" : "up";
}

enum hap_state step_change_state_of(enum step_change_kind kind, const char *word)
{
	for (size_t i = 0; i < ARRAY_SIZE(state_words); i++) {
		if (state_words[i].kind == kind && strcmp(state_words[i].word, word) == 0)
			return state_words[i].state;
	}
	return HAP_STATE_UNKNOWN;
}

const char *step_change_line(const struct step_change *change, struct arena *arena)
{
	if (change->kind == CHANGE_FRONTEND)
		return arena_printf(arena, "%s frontend %s", change->on ? "enable" : "disable",
				    change->entity);
	if (change->kind == CHANGE_SERVER_WEIGHT)
		return arena_printf(arena, "set server %s/%s weight %lld", change->entity,
				    change->name, (long long)change->weight);
	return arena_printf(arena, "set server %s/%s %s %s", change->entity, change->name,
			    change->kind == CHANGE_SERVER_STATE ? "state" : "health",
			    step_change_state_word(change->kind, change->state));
}
