/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which key does what: the table of bindings with a person's own keys. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "ui/binding.h"
#include "ui/key.h"

struct binding_row {
	const char *name; /* in the configuration, or NULL */
	const char *key; /* the default */
	enum binding_group group;
	const char *label; /* for the key line, or NULL */
	const char *brief; /* for the grid of the help, or NULL */
	const char *help;
};

/* The row of a binding, which is not BINDING_NONE. */
const struct binding_row *binding_row(enum binding binding);

/* The binding of this name that can have another key, or BINDING_NONE. */
enum binding binding_find(const char *name);

struct keymap {
	struct key keys[BINDING_COUNT];
};

/* Every binding with its default key. */
void keymap_init(struct keymap *keymap);

/* Gives a binding the key of this name. False where that is none, or one that has its own meaning (a digit,
 * Enter, an arrow): nothing changes then. */
bool keymap_bind(struct keymap *keymap, enum binding binding, const char *key, struct error *err);

/* Takes a binding's key away: the person has given it to another. */
void keymap_unbind(struct keymap *keymap, enum binding binding);

/* Two bindings with one key. False where there are none. */
bool keymap_doubled(const struct keymap *keymap, enum binding *first, enum binding *second);

/* The keys of this program from now on, copied; the defaults until then. */
void keymap_use(const struct keymap *keymap);

/* A key with a command of the configuration. */
struct own_key {
	const char *key;
	const char *name;
	const char *run; /* as it is written there */
};

/* Those of this program from now on, for its help. Borrowed. */
void keymap_use_own(const struct own_key *keys, size_t count);
const struct own_key *keymap_own(size_t *count);

/* A key that does the same, as people know it from other programs, unless they have given it to something else; NULL: there is none. */
const char *binding_other_key(enum binding binding);

/* What a key does, or BINDING_NONE. */
enum binding key_binding(const struct key *key);

/* The key of a binding, and its name for a person in `buffer` (KEY_NAME_SIZE), which is returned. */
struct key binding_key(enum binding binding);
const char *binding_key_label(enum binding binding, char *buffer);
