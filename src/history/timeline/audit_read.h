/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the actions that were done with holter, from the lines that actions/audit.h writes: also by other people, if their
 * lines can be read. Pure. */

#pragma once

#include <stddef.h>
#include <stdint.h>

struct arena;
struct map;
struct vec;

struct audit_action {
	int64_t at_ms; /* when it began, in whole seconds */
	const char *user;
	const char *cluster;
	const char *command; /* "move web node2" */
	const char *outcome; /* "done", "different: …"; NULL: its end is not recorded */
};

/* Appends the actions in a text to `actions` (struct audit_action). Other lines are skipped. */
void audit_read(const char *text, size_t len, struct arena *arena, struct vec *actions);

/* Adds to `servers` each "BACKEND/SERVER" whose state an action on this cluster has set since a
 * time, with 1 if the last such action made it ready and succeeded, and otherwise with 0. */
void audit_read_readied(const char *text, size_t len, const char *cluster, int64_t since_ms,
			struct arena *arena, struct map *servers);
