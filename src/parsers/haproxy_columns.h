/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts HAProxy statistics in columns, as from `show stat | cut | column -t`, back to CSV. Pure.
 *
 * Some versions of column(1) drop empty cells, so that the later ones move left, and web pages
 * collapse blanks. A cell is therefore kept only if its column is certain: the table has gaps, its
 * row is full, or a later cell is known to be in place. States and check results are recognized
 * by their words. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct bytes;

/* Bytes of CSV. A short row under a wide header grows by its commas. */
#define HAPROXY_COLUMNS_MAX ((size_t)64 * 1024 * 1024)

struct haproxy_columns_loss {
	size_t cells; /* that were left empty */
	size_t line; /* of the first, from 1 */
	bool is_cut; /* the CSV would exceed HAPROXY_COLUMNS_MAX */
};

/* Whether a line names pxname and svname, with blanks between its columns. */
bool haproxy_columns_is_header(const char *line, size_t len);

/* Appends the text, line for line, with its tables as CSV. False if it has none. */
bool haproxy_columns_convert(const char *text, size_t len, struct bytes *out,
			     struct haproxy_columns_loss *loss);
