/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The search terms of a row: the names, addresses and ports by which an operator may know it,
 * whether or not a column shows them. Filters and the console's palette both search these. */

#pragma once

#include "report/tables/table.h"

struct term {
	const char *label; /* "ring address" */
	const char *text;
	bool is_own; /* it identifies the row, and not just something that the row has or uses */
};

struct terms_visitor {
	/* Returns true to stop. The term is valid only during the call. */
	bool (*visit)(void *user, const struct term *term);
	void *user;
	bool skips_servers; /* of a service, for a caller that also searches the servers' rows */
};

/* Each returns whether the visitor has stopped. */
bool terms_of_row(const struct table *table, const struct world_cluster *wc, size_t row,
		  const struct terms_visitor *visitor);
bool terms_of_proxy(const struct cluster *cluster, const struct cluster_proxy *proxy,
		    const struct terms_visitor *visitor);
bool terms_of_constraint(const struct cib_constraint *constraint,
			 const struct terms_visitor *visitor);

/* Reads a URL or HOST:PORT, and writes it as the terms would have it. Returns the port, or 0 for any
 * other text. */
int terms_read_address(const char *typed, char *out, size_t size);
