/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses a custom command that the user has defined in holter.conf. */

#include "config/own_command.h"

#include "base/arena.h"
#include "base/shell.h"
#include "base/text.h"
#include "collectors/source.h"
#include "model/placeholder.h"
#include "ui/keymap.h"

bool own_command_read(const char *name, const char *key, const char *run, struct arena *arena,
		      struct own_command *out, struct error *err)
{
	struct keymap keymap;
	keymap_init(&keymap);
	if (text_is_empty(name))
		return error_set(err, "expected a name, such as command \"log\" { ... }");
	if (key == NULL || run == NULL)
		return error_set(err, "%s: expected a value", key == NULL ? "key" : "run");
	/* A command can have any key that an action can have. */
	if (!keymap_bind(&keymap, BINDING_QUIT, key, err))
		return error_prefix(err, "key");
	*out = (struct own_command){
		.name = arena_strdup(arena, name),
		.key_text = arena_strdup(arena, key),
		.key = keymap.keys[BINDING_QUIT],
		.run = arena_strdup(arena, run),
		.argv = shell_split(run, arena, err),
	};
	if (out->argv == NULL)
		return error_prefix(err, "run");
	for (size_t i = 0; out->argv[i] != NULL; i++) {
		if (!placeholder_check(out->argv[i], err))
			return error_prefix(err, "run");
	}
	return true;
}
