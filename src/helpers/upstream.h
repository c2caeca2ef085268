/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether a server has a connection of its own to another host, as each Redis replica has to its
 * master. It reads only the kernel's tables. */

#pragma once

#include <stdbool.h>
#include <sys/types.h>

struct arena;

/* False also if that is unknown: without root, in another network namespace, or on a busy host. */
bool upstream_is_missing(pid_t pid, struct arena *arena);
