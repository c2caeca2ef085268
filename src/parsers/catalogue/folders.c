/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the folders that have the rows of the catalogue. */

#include "base/arena.h"
#include "base/bytes.h"
#include "base/program.h"
#include "parsers/catalogue/catalogue.h"

const char *const *catalogue_folders(struct arena *arena)
{
	const char **folders = arena_array(arena, 3, sizeof(*folders));
	struct bytes own = { 0 };
	program_data_folder(&own, "messages");
	folders[0] = arena_take(arena, &own);
	folders[1] = HOLTER_SYSCONFDIR "/holter/messages.d";
	return folders;
}
