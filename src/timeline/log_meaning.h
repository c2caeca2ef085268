/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the meaning of a line of a log in the catalogue of messages. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "catalogue/catalogue.h"
#include "timeline/log_line.h"

struct arena;
struct catalogue_step;

struct log_meaning {
	const struct catalogue_row *row;
	const char *node; /* that the message is about, if it names one; or NULL */
	const char *resource;
	const char *unit; /* systemd unit, or NULL */
	bool is_harmless; /* it only looks like trouble */
	const char *
		means; /* a sentence without a period; NULL: the row has none, or the line lacks a name in it */
	struct catalogue_found found; /* the parts of the message */
};

/* Finds the meaning of a line, with or without its time, host and program. False if the catalogue has none. The texts are hostile, have no secrets, and live
 * as long as the arena. */
bool log_meaning_find(const struct catalogue *catalogue, const char *line, size_t len,
		      struct arena *arena, struct log_meaning *out);

/* The same for a line that is split already. An empty program is unknown. */
bool log_meaning_find_split(const struct catalogue *catalogue, struct log_piece program,
			    struct log_piece text, struct arena *arena, struct log_meaning *out);

/* Returns the steps that help, the best first, with names from the line, which must still exist. Commands are quoted for a shell. */
const struct catalogue_step *log_meaning_steps(const struct log_meaning *meaning,
					       struct arena *arena, size_t *count);
