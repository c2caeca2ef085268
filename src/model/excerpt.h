/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The lines of a log that holter has read for a problem, in place of a step that would print them. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define EXCERPT_LINES_MAX 4

struct excerpt_line {
	int64_t at_ms; /* by the clock of its node */
	const char *text;
};

struct excerpt {
	const char *node; /* NULL: the host that runs holter */
	const char *source; /* a file, unit, program or container */
	const char *command; /* of the step, which prints more */
	const char *question; /* to the node (model/units/service_wire.h) */
	int64_t from_ms;
	int64_t until_ms; /* 0: until now */

	bool is_read; /* else the step remains, and the rest is empty */
	bool is_empty; /* no line matches; a line that is the problem's reason is merely left out */
	const struct excerpt_line *lines; /* the best first */
	size_t count;
	size_t related_count; /* so many of the first ones are about the problem */
};
