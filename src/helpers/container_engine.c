/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/container_engine.h"

#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/text.h"
#include "helpers/daemons.h"
#include "helpers/output_read.h"

bool container_engine_is_up(const char *engine, struct arena *arena)
{
	if (strcmp(engine, "docker") == 0)
		return daemons_has_dockerd(arena);
	return geteuid() == 0 && access("/run/libpod", F_OK) == 0;
}

bool container_engine_query(const char *const *argv, struct arena *arena, struct bytes *out)
{
	bytes_append_string(out, "");
	return container_engine_is_up(argv[0], arena) && output_run(argv, out);
}

char *container_engine_query_text(const char *const *argv, struct arena *arena)
{
	struct bytes text = { 0 };
	container_engine_query(argv, arena, &text);
	return arena_take(arena, &text);
}

/* "Up 2 hours", "Exited (137) 5 seconds ago". 143 is SIGTERM, with which an engine stops it. */
static enum listener_state container_engine_read_status(const char *status)
{
	if (text_has_prefix_of("Exited (0)|Exited (143)|Created", status))
		return LISTENER_STOPPED;
	if (text_has_prefix_of("Exited|Restarting|Dead", status))
		return LISTENER_FAILED;
	return LISTENER_UNKNOWN;
}

bool container_engine_list(const char *engine, struct arena *arena, struct vec *out)
{
	const char *const argv[] = {
		engine, "ps", "--all", "--no-trunc", "--format={{.ID}} {{.Names}} {{.Status}}", NULL
	};
	struct bytes text = { 0 };
	const bool ok = container_engine_query(argv, arena, &text);
	char *rest = arena_take(arena, &text);
	for (char *line; ok && (line = output_next_line(&rest)) != NULL;) {
		const char *id = strsep(&line, " ");
		char *names = strsep(&line, " ");
		/* Docker adds a name such as "web/db" for each link to it. */
		for (const char *name; line != NULL && (name = strsep(&names, ",")) != NULL;) {
			if (strchr(name, '/') == NULL)
				VEC_ADD(out, struct container, id, name,
					container_engine_read_status(line));
		}
	}
	return ok;
}

bool container_engine_has_storage(const char *engine)
{
	if (strcmp(engine, "docker") == 0)
		return access("/var/lib/docker", F_OK) == 0;
	return access("/var/lib/containers", F_OK) == 0;
}
