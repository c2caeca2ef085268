/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the directories that have the rows of the catalogue. */

#include "base/arena.h"
#include "base/bytes.h"
#include "base/program.h"
#include "parsers/catalogue/catalogue.h"

const char *const *catalogue_dirs(struct arena *arena)
{
	const char **dirs = arena_array(arena, 3, sizeof(*dirs));
	struct bytes own = { 0 };
	program_data_folder(&own, "messages");
	dirs[0] = arena_take(arena, &own);
	dirs[1] = HOLTER_SYSCONFDIR "/holter/messages.d";
	return dirs;
}
