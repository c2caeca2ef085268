/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/user.h"

#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/text.h"
#include "base/workdir.h"

const char *user_name(void)
{
	/* Under sudo, name the person who called it, not root: that person knows of the problem. */
	const char *sudo = getenv("SUDO_USER");
	const struct passwd *entry = sudo == NULL ? getpwuid(getuid()) : NULL;
	return sudo != NULL ? sudo : entry != NULL ? entry->pw_name : "unknown";
}

const char *user_path(const char *path, struct arena *arena)
{
	if (!text_has_prefix(path, "~/") && strcmp(path, "~") != 0)
		return workdir_resolve(path, arena);
	const char *home = getenv("HOME");
	const struct passwd *entry = home == NULL ? getpwuid(getuid()) : NULL;
	if (entry != NULL)
		home = entry->pw_dir;
	return home == NULL ? path : arena_printf(arena, "%s%s", home, path + 1);
}

const char *user_name_or_path(const char *text, struct arena *arena)
{
	return text == NULL || strchr(text, '/') == NULL ? text : user_path(text, arena);
}

const char *user_config_path(const char *name, struct arena *arena)
{
	/* Under sudo, the environment is that of the invoking user, whose files must not control root. */
	if (geteuid() == 0 && getenv("SUDO_UID") != NULL)
		return NULL;
	const char *xdg = getenv("XDG_CONFIG_HOME");
	const char *home = getenv("HOME");
	if (xdg != NULL && xdg[0] == '/')
		return arena_printf(arena, "%s/holter/%s", xdg, name);
	if (home != NULL && home[0] == '/')
		return arena_printf(arena, "%s/.config/holter/%s", home, name);
	return NULL;
}
