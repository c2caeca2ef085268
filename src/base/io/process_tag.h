/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A word that identifies a process of holter to others, also on other hosts. It is safe in an XPath. */

#pragma once

#include <stdbool.h>

struct arena;

/* A new, unique tag of this process. */
const char *process_tag_make(struct arena *arena);

/* Whether a tag was made on this host, by a process that has exited. NULL is fine. */
bool process_tag_is_dead(const char *tag);
