/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Network, cluster and FUSE file systems. During an outage, even stat() can hang on them. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/statement.h"

struct arena;

struct remote_mounts {
	int64_t pid;
	struct names points;
};

/* Those that a process sees, except for its root directory. */
struct remote_mounts remote_mounts_read(int64_t pid, struct arena *arena);

/* Whether an absolute path of that process enters one, also through links. Touches none of them. */
bool remote_mounts_contain(const struct remote_mounts *mounts, const char *path,
			   struct arena *arena);

/* Whether a type of file system, such as "nfs4", is one of them. */
bool remote_mounts_has_type(const char *type);
