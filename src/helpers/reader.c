/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/reader.h"

#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/program.h"
#include "base/text.h"
#include "base/vec.h"

void reader_exec(char *const *argv)
{
	const char *self = program_self();
	if (!text_has_prefix(argv[0], "holter-") || strchr(argv[0], '/') != NULL)
		return;
	if (self == NULL && !program_is_standalone())
		return;
	struct arena *arena = arena_new();
	struct vec words = { 0 };
	/* This link also leads to a deleted file or a memfd. */
	const char *path = "/proc/self/exe";
	if (self == NULL) {
		VEC_PUSH(&words, char *, arena_strdup(arena, "holter-reader"));
		VEC_PUSH(&words, char *, argv[0]);
	} else {
		const int directory = (int)(strrchr(self, '/') - self);
		path = arena_printf(arena, "%.*s/%s", directory, self, argv[0]);
		VEC_PUSH(&words, char *, arena_strdup(arena, path));
	}
	for (size_t i = 1; argv[i] != NULL; i++)
		VEC_PUSH(&words, char *, argv[i]);
	VEC_PUSH(&words, char *, NULL);
	execv(path, vec_give(&words, sizeof(char *), arena));
	arena_free(arena);
}
