/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The short form of a backend's problem, with the name of the service: "SWIFT_PROXY: FEWER SERVERS". */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct arena;
struct item;

/* Returns the longest form that fits into one line of block letters in `width` columns. NULL: none does, or the item
 * is not about a backend or one of its servers. */
const char *service_letters_choose(const struct item *item, int width, bool ascii,
				   struct arena *arena);
