/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Command lines that a person can paste into a shell. Their words come from a cluster, and may be hostile. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/attr.h"

struct arena;
struct error;

/* Joins words, each quoted where it must be. NULL if a word is NULL or
 * must not reach a terminal. */
const char *shell_command(struct arena *arena, const char *const *words, size_t count);
#define SHELL_COMMAND(arena, ...) \
	shell_command((arena), (const char *const[]){ __VA_ARGS__ }, \
		      ARRAY_SIZE(((const char *const[]){ __VA_ARGS__ })))

/* The same behind "ssh HOST", where two shells read the words. NULL also if ssh would take the host for something else. */
const char *shell_command_on(struct arena *arena, const char *host, const char *const *words,
			     size_t count);

/* Whether shell_command_on() returns a line; without a host, shell_command(). */
bool shell_can_write(const char *host, const char *const *words, size_t count);

/* Splits a command line into words as a POSIX shell does (blanks, '…', "…", \), without expansions.
 * Returns a NULL-terminated array in `arena`, or NULL with `err` (unbalanced quote, no word). */
const char *const *shell_split(const char *line, struct arena *arena, struct error *err);
