/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A word that identifies a process of holter to others, also on other hosts. It is safe in an XPath. */

#pragma once

#include <stdbool.h>
#include <sys/types.h>

struct arena;

/* A new, unique tag of this process. */
const char *process_tag_make(struct arena *arena);

/* Whether a tag was made on this host, by a process that has exited. NULL is fine. */
bool process_tag_is_dead(const char *tag);

/* Whether a process of this host was stopped, as by Ctrl-Z. */
bool process_tag_is_suspended(pid_t pid);
