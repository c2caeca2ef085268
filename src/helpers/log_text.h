/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits what a log holds into lines, and finds the time of each. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/units/log_search.h"

/* The caller sets the first three members, and zeroes the rest. */
struct log_text {
	char *rest; /* it is cut into its lines */
	enum log_form form; /* as from --output=short-iso, or from an engine's --timestamps */
	int64_t near_ms; /* gives a time its year, which syslog leaves out */

	char *line; /* in a journal, from the program's name on */
	int64_t at_ms; /* that of the last line with a time; 0: there was none */
	bool has_time; /* of its own */
	size_t indent; /* of the further lines of a journal's message */
};

/* Turns `len` bytes of a file, which a zero follows, into a string. A run of zeros or a lone CR
 * ends a line. Binary data, such as a database's log of transactions, becomes "". */
void log_text_repair(char *text, size_t len);

/* False at the end. */
bool log_text_next(struct log_text *log);
