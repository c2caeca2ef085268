/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/subject.h"

#include <assert.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/names.h"

bool subject_set(struct subject *subject, enum subject_kind kind, const char *key)
{
	*subject = (struct subject){ .kind = SUBJECT_NONE };
	if (kind == SUBJECT_NONE || key == NULL || strlen(key) >= sizeof(subject->key))
		return false;
	subject->kind = kind;
	snprintf(subject->key, sizeof(subject->key), "%s", key);
	return true;
}

void subject_problem_key(const char *code, const char *about, char *out, size_t size)
{
	snprintf(out, size, "%s:%s", code, about);
}

const char *subject_about(const struct subject *subject)
{
	const char *colon = subject->kind == SUBJECT_PROBLEM ? strchr(subject->key, ':') : NULL;
	return colon == NULL ? subject->key : colon + 1;
}

bool subject_is_same(const struct subject *a, const struct subject *b)
{
	return a->kind == b->kind && strcmp(a->key, b->key) == 0;
}

const char *subject_word(enum subject_kind kind)
{
#define X(id, word, key) [id] = (word),
	static const char *const words[] = { [SUBJECT_NONE] = "nothing", SUBJECTS(X) };
#undef X
	_Static_assert(sizeof(words) / sizeof(words[0]) == SUBJECT_KIND_COUNT,
		       "each kind has its word");
	assert(kind < SUBJECT_KIND_COUNT);
	return words[kind];
}

const char *subject_text(const struct subject *subject, char *out, size_t size)
{
	const char *name = strrchr(subject->key, ' '); /* after the instance */
	if (subject->is_merged && name != NULL) {
		snprintf(out, size, "%s%s", subject->kind == SUBJECT_PROXY ? "server" : "backend",
			 name);
		text_trim_partial(out);
		return out;
	}
	switch (subject->kind) {
	case SUBJECT_NONE: snprintf(out, size, "nothing"); break;
	case SUBJECT_CLUSTER: snprintf(out, size, "the cluster"); break;
	case SUBJECT_PROXY: /* whose key begins with its type */
		snprintf(out, size, "%s", subject->key);
		break;
	default: snprintf(out, size, "%s %s", subject_word(subject->kind), subject->key);
	}
	text_trim_partial(out);
	return out;
}

const char *subject_of_link(const char *node, int id, struct arena *arena)
{
	if (node == NULL)
		return arena_printf(arena, "link%d", id);
	return arena_printf(arena, "%s/link%d", node, id);
}

bool subject_thing_is(const struct entity *thing, enum entity_kind kind, const char *name)
{
	return thing->kind == kind && same_text(thing->name, name);
}

const char *subject_resource(const struct entity *thing)
{
	return thing->kind == ENTITY_RESOURCE || thing->kind == ENTITY_APPLICATION ? thing->name
										   : NULL;
}

bool subject_is_of_resource(const struct entity *thing, const char *id)
{
	const char *own = subject_resource(thing);
	if (own == NULL || id == NULL)
		return false;
	const size_t len = strlen(id);
	return strncmp(own, id, len) == 0 && (own[len] == '\0' || name_base_len(own) == len);
}

const char *subject_node(const struct entity *thing)
{
	return thing->kind == ENTITY_NODE ? thing->name : NULL;
}

void subject_add_thing(struct entities *things, struct entity thing, struct arena *arena)
{
	if (thing.name == NULL)
		return;
	things->items =
		arena_grow(arena, things->items, things->count, &things->cap, sizeof(thing));
	things->items[things->count++] = thing;
}
