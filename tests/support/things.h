/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A small tree of things with a name and a size, and the table of them: for tests of tables alone. */

#pragma once

#include "report/tables/table.h"

struct fake_row {
	const char *name;
	int64_t size; /* -1 not known */
	int depth;
	enum mark mark;
};

/* What the table has now; a test may put its own there. */
extern const struct fake_row *things;
extern size_t thing_count;
extern size_t thing_gets; /* calls of the getter of names */

extern const struct table things_table;
extern const struct world_cluster things_cluster;

/* The first things again: web with web-b and web-a (critical; with web-a-x), db with db-2 and db-1 (warning), alone. */
void things_reset(void);
