/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries the mount points of one node with a shell script, so that the node needs nothing of holter. */

#pragma once

#include <stdbool.h>

#include "model/mounts/mounts.h"

/* How long statfs(2) may take, in seconds. */
#define PROBE_TIMEOUT_S "3"

/* The command for these directories, one on each line. With `sudo`, a directory that this user may not reach is queried by sudo. */
const char *const *probe_command(const char *directories, bool sudo, struct arena *arena);

/* Parses its output, and cuts `text`. `out` gets the directory and facts of each of `directories`, in their order. */
bool probe_read(char *text, const char *directories, struct arena *arena, struct mounts *out,
		struct error *err);
