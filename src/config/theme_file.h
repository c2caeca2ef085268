/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Themes as files: NAME.theme in $XDG_CONFIG_HOME/holter/themes (~/.config/…), then in the
 * directory that holter was installed with. The syntax is libconfuse's; themes/default.theme
 * explains it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"
#include "ui/theme.h"

/* Reads a file. False with "FILE:LINE: what was expected" where it is not a theme; `out` is untouched. */
bool theme_file_read(const char *path, struct theme *out, struct error *err);

enum theme_found {
	THEME_NONE = 0, /* there is no such theme */
	THEME_BROKEN, /* its file is no theme */
	THEME_LOADED,
};

/* Reads the theme of this name, which is a path where it holds a "/". "default" and "mono" need no file.
 * Where it cannot be had `err` says why, with the names there are where none is called so. */
enum theme_found theme_load(const char *name, struct theme *out, struct error *err);

/* Whether there is a theme of this name, be it broken; false with `err` as theme_load(). */
bool theme_exists(const char *name, struct error *err);

/* theme_load() for one that has to be shown whatever happens: false where it is the default's look under this
 * name, and why. */
bool theme_load_or_default(const char *name, struct theme *out, struct error *err);

/* The names of every theme there is, in order; they live in the arena. */
struct arena;
const char *const *theme_names(struct arena *arena, size_t *count);

/* The theme after this one in the order of names, the first after the last, as theme_load_or_default(). */
bool theme_next(const char *name, struct theme *out, struct error *err);
