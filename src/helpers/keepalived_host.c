/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Loads keepalived.conf and its include files on a node. */

#include "helpers/keepalived_host.h"

#include <errno.h>
#include <glob.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/vec.h"
#include "helpers/proc/daemons.h"

struct host_search {
	const struct daemon_process *process;
	struct arena *arena;
	struct daemons_text *out;
};

/* A directory that does not exist has no files, but one that is closed may have. */
static int keepalived_host_is_hidden(UNUSED const char *path, int error)
{
	return error != ENOENT && error != ENOTDIR;
}

/* False if the file cannot be read completely. */
static bool keepalived_host_load(const struct host_search *s, const char *path,
				 struct keepalived_file *file)
{
	struct bytes text = { 0 };
	struct daemons_text one = { .text = &text, .changed_ms = s->out->changed_ms };
	daemons_read_file(daemons_path(s->process, path, s->arena), &one);
	s->out->changed_ms = one.changed_ms;
	s->out->denied = s->out->denied || one.denied;
	*file = (struct keepalived_file){ path, arena_take(s->arena, &text) };
	return daemons_text_is_whole(&one);
}

static bool keepalived_host_find(void *user, const char *pattern, struct vec *files)
{
	const struct host_search *s = user;
	const char *here = daemons_path(s->process, pattern, s->arena);
	const size_t root_len = strlen(here) - strlen(pattern);
	glob_t found;
	const int result = glob(here, GLOB_BRACE | GLOB_NOMAGIC, keepalived_host_is_hidden, &found);
	bool is_whole = result == 0 || result == GLOB_NOMATCH;
	for (size_t i = 0; result == 0 && i < found.gl_pathc; i++) {
		const char *path = arena_strdup(s->arena, found.gl_pathv[i] + root_len);
		if (!keepalived_host_load(s, path, vec_push(files, sizeof(struct keepalived_file))))
			is_whole = false;
	}
	globfree(&found);
	return is_whole;
}

struct keepalived_conf keepalived_host_read(const struct daemon_process *process, const char *id,
					    struct arena *arena, struct daemons_text *out)
{
	struct host_search search = { .process = process, .arena = arena, .out = out };
	struct keepalived_input input = {
		.id = id, .find = keepalived_host_find, .user = &search, .as_written = out->text
	};
	keepalived_host_load(&search,
			     process->files.count > 0 ? process->files.items[0]
						      : "/etc/keepalived/keepalived.conf",
			     &input.file);
	return keepalived_read_conf(&input, arena);
}
