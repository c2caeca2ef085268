/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads passwords and keys from files that only their owner may read. */

#pragma once

#include "base/error.h"

struct arena;

/* Returns the first line of such a file. NULL with `err` if it is unreadable or empty, or others can read it. */
const char *secret_read(const char *path, struct arena *arena, struct error *err);

/* The same for a line "USER:PASSWORD". */
bool secret_read_login(const char *path, struct arena *arena, const char **user,
		       const char **password, struct error *err);
