/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reuses the result of owner_list() while the kernel has the same listening sockets. A new list
 * runs ss and the container engines. */

#pragma once

#include <stdbool.h>

#include "base/vec.h"

/* As owner_list(). The strings are valid until the next call. Returns the list's serial
 * number, which is never 0. */
unsigned owner_cache_list(struct vec *out);

/* Whether the last list has sockets, but no control group for one of them. With cgroup v1, only
 * root can find those of other users. */
bool owner_cache_lacks_groups(void);
