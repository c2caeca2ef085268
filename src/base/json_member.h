/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Picks one value out of a JSON object, for code that runs on nodes, which may not have jansson. */

#pragma once

#include <stddef.h>

struct arena;

/* Returns a top-level member as it is written: a number, a literal, or a string without its quotes
 * and with its escapes. NULL if it is absent, an object or an array, or if the text is truncated. */
const char *json_member(const char *text, size_t len, const char *name, struct arena *arena);
