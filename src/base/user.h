/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The user who runs holter, and their home directory. */

#pragma once

struct arena;

/* The user's name; under sudo, that of the one who called it. "unknown" if the system has none. */
const char *user_name(void);

/* Replaces "~/" in front of a path with the home directory, as a shell does, and applies
 * workdir_resolve(). Returns a string in `arena`, or the path itself. */
const char *user_path(const char *path, struct arena *arena);

/* The same for a theme or a program, which is a path only with a slash. `text` can be NULL. */
const char *user_name_or_path(const char *text, struct arena *arena);

/* The path of a file in the user's directory for holter's configuration. NULL: the user has no
 * such directory, or holter runs under sudo. */
const char *user_config_path(const char *name, struct arena *arena);
