/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Draws the path of a service into a page. */

#pragma once

#include <stdbool.h>

struct page;
struct world_cluster;

struct path_row {
	const char *service; /* may be NULL */
	int label_indent;
	int indent;
	bool one_line; /* leaves out the first hops if there is no room, instead of wrapping */
	bool ascii;
};

/* Adds nothing if there is no such service. */
void path_row_add(struct page *page, const struct world_cluster *wc, const struct path_row *row);
