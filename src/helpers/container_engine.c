/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/container_engine.h"

#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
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
