/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* For `holter explain`: finds a status as text (crm_mon, pcs status, crm status) among the lines, and reports its problems. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/bytes.h"
#include "parsers/status_text/entries.h"

struct saved_history;
struct sheet;

/* Zero-initialize. */
struct pasted_status {
	struct status_entries entries;
	struct bytes text; /* the lines that belong to a status */
};

/* Takes each line, also an empty one. True: it continues a status, and is no line of a log. A single line could be either. */
bool pasted_status_line(struct pasted_status *status, const char *line, size_t len);

/* Prints the problems, or why the status cannot be judged. False if there is no status. */
bool pasted_status_print(const struct pasted_status *status, struct sheet *sheet);

/* The same for the last state in an archive. */
bool pasted_status_print_saved(struct saved_history *saved, struct sheet *sheet);

void pasted_status_done(struct pasted_status *status);
