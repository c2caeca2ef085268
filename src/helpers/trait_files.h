/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The traits of a daemon's files, and of the file systems below them. Its files are those in its
 * unit, its arguments and its directory in /etc, those that it appends to, and those that its
 * configuration names. A path from an argument or a file is reported only if it exists. */

#pragma once

#include "helpers/trait_target.h"

/* Reads from /proc what only root may see. Touches no other file. */
struct trait_files *trait_files_prepare(struct trait_target *target);

/* Adds to the traits, and calls `visit` before it touches a path, since that can block forever.
 * The path is "" if it is only a guess, which could be a secret. */
void trait_files_examine(struct trait_files *files, void (*visit)(const char *path));
