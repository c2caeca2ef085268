/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/keymap.h"

#include <assert.h>
#include <string.h>

#include "base/attr.h"
#include "base/same.h"

static const struct binding_row rows[] = {
#define X(id, name, key, group, label, brief, help) [id] = { name, key, group, label, brief, help },
	BINDINGS(X)
#undef X
};
_Static_assert(ARRAY_SIZE(rows) == BINDING_COUNT, "each binding has its row");

/* As htop and mc have them. */
static const struct {
	enum binding binding;
	const char *key;
} others[] = {
	{ BINDING_HELP, "F1" },
	{ BINDING_QUIT, "F10" },
};

static struct keymap used; /* by this program */
static bool is_set;
static struct {
	const struct own_key *keys;
	size_t count;
} own;

void keymap_use_own(const struct own_key *keys, size_t count)
{
	own.keys = keys;
	own.count = count;
}

const struct own_key *keymap_own(size_t *count)
{
	*count = own.count;
	return own.keys;
}

const struct binding_row *binding_row(enum binding binding)
{
	assert(binding > BINDING_NONE && binding < BINDING_COUNT);
	return &rows[binding];
}

enum binding binding_find(const char *name)
{
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		if (same_text(rows[i].name, name))
			return (enum binding)i;
	}
	return BINDING_NONE;
}

void keymap_init(struct keymap *keymap)
{
	*keymap = (struct keymap){ 0 };
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		bool known = key_parse(rows[i].key, &keymap->keys[i]);
		assert(known);
	}
}

/* Characters but digits, which show views, and function keys. */
static bool may_be_bound(const struct key *key)
{
	if (key->kind == KEY_CHAR)
		return key->code < '0' || key->code > '9';
	return key->kind == KEY_FUNCTION;
}

bool keymap_bind(struct keymap *keymap, enum binding binding, const char *key, struct error *err)
{
	struct key parsed;
	if (!key_parse(key, &parsed))
		return error_set(err,
				 "\"%s\" is not a key; expected a key such as \"x\", \"Space\", "
				 "\"Ctrl-T\" or \"F5\"",
				 key);
	if (!may_be_bound(&parsed))
		return error_set(err, "the key %s is reserved and cannot be rebound", key);
	keymap->keys[binding] = parsed;
	return true;
}

void keymap_unbind(struct keymap *keymap, enum binding binding)
{
	keymap->keys[binding] = (struct key){ .kind = KEY_NOTHING };
}

static bool is_same(const struct key *a, const struct key *b)
{
	return a->kind != KEY_NOTHING && a->kind == b->kind && a->code == b->code;
}

bool keymap_doubled(const struct keymap *keymap, enum binding *first, enum binding *second)
{
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		for (int j = i + 1; j < BINDING_COUNT; j++) {
			if (!is_same(&keymap->keys[i], &keymap->keys[j]))
				continue;
			*first = (enum binding)i;
			*second = (enum binding)j;
			return true;
		}
	}
	return false;
}

static const struct keymap *current(void)
{
	if (!is_set)
		keymap_init(&used);
	is_set = true;
	return &used;
}

void keymap_use(const struct keymap *keymap)
{
	used = *keymap;
	is_set = true;
}

enum binding key_binding(const struct key *key)
{
	const struct keymap *keymap = current();
	for (int i = BINDING_NONE + 1; i < BINDING_COUNT; i++) {
		if (is_same(&keymap->keys[i], key))
			return (enum binding)i;
	}
	for (size_t i = 0; i < ARRAY_SIZE(others); i++) {
		struct key other;
		if (key_parse(others[i].key, &other) && is_same(&other, key))
			return others[i].binding;
	}
	return BINDING_NONE;
}

const char *binding_other_key(enum binding binding)
{
	for (size_t i = 0; i < ARRAY_SIZE(others); i++) {
		struct key key;
		if (others[i].binding == binding && key_parse(others[i].key, &key) &&
		    key_binding(&key) == binding)
			return others[i].key;
	}
	return NULL;
}

struct key binding_key(enum binding binding)
{
	return current()->keys[binding];
}

const char *binding_key_label(enum binding binding, char *buffer)
{
	return key_label(&current()->keys[binding], buffer, KEY_NAME_SIZE);
}
