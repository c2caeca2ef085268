/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Startup code that the node helpers share, whether installed separately or as holter-reader. */

#include "helpers/reader.h"

#include <stdio.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/hidden_args.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/text.h"
#include "base/vec.h"

void reader_begin(const char *name, int *argc, char ***argv)
{
	char *shown = (*argv)[0];
	const size_t room = strlen(shown) + 1;
	prctl(PR_SET_NAME, name);
	*argv = hidden_args_erase(*argv, 0);
	*argc = hidden_args_join(*argc, *argv);
	snprintf(shown, room, "%s", name);
	program_begin();
	/* There, the dynamic loader's next argument is our file (packaging/static/start.c). */
	if (program_bundle() != NULL && text_has_prefix(shown + room, program_bundle()))
		memset(shown + room, 0, strlen(shown + room));
	if (chdir("/") == -1)
		die("cannot change to the root directory");
}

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
