/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits what a log holds into lines, and finds the time and the message of each. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum log_form {
	LOG_FILE = 0,
	LOG_JOURNAL, /* from journalctl --output=short-iso */
	LOG_CONTAINER, /* from `podman logs --timestamps`, or Docker's */
};

/* The caller sets the first three members, and zeroes the rest. */
struct log_text {
	char *rest; /* it is cut into its lines */
	enum log_form form;
	int64_t near_ms; /* gives a time its year, which syslog leaves out */

	char *line; /* in a journal, from the program's name on */
	char *message; /* without what the journal or the container engine has put in front */
	int64_t at_ms; /* that of the last line with a time; 0: there was none */
	bool has_time; /* of its own */
	size_t indent; /* of the further lines of a journal's message */
};

/* False at the end. */
bool log_text_next(struct log_text *log);
