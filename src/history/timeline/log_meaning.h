/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the meaning of a line of a log in the catalogue of messages. All texts are hostile, have no secrets, and live as long as the
 * arena. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "history/timeline/log_line.h"
#include "parsers/catalogue/catalogue.h"

struct arena;

struct log_meaning {
	const struct catalogue_row *row; /* NULL: the message is unknown, or routine */
	const char *
		means; /* a sentence without a period; NULL: the row has none, or the line lacks a name in it */
	const char *ends; /* of a recovery, which has no `row`: the fault's meaning; else NULL */
	/* What the message is about; each can be NULL. */
	const char *node;
	const char *resource;
	const char *unit; /* of systemd */
	const char *operation; /* of a failure: "start"; a probe is a "monitor" */
	const char *result; /* of a failure: "error (no answer)" */
	struct slice sender;
	struct slice host;
	bool is_relayed; /* it happened on `node`, which need not be the host that logged it */
	struct catalogue_found found; /* the parts of the message */
};

/* Finds the meaning of a line; for an agent's output that Pacemaker quotes, that of the quote. An empty program is unknown. False if the
 * catalogue has none. */
bool log_meaning_find(const struct catalogue *catalogue, const struct log_line *line,
		      struct arena *arena, struct log_meaning *out);

/* Finds the meaning of the exit reason in a line that reports a failed operation. `agent` is NULL if unknown. */
bool log_meaning_find_exit_reason(const struct catalogue *catalogue,
				  const struct log_meaning *failure, const char *agent,
				  struct arena *arena, struct log_meaning *out);

/* Finds the meaning of the exit code alone in such a line. */
bool log_meaning_find_code(const struct catalogue *catalogue, const struct log_meaning *failure,
			   struct arena *arena, struct log_meaning *out);

/* Returns the best row with a clue for a line, or NULL. `out->means` is its reason. */
const struct catalogue_row *log_meaning_find_clue(const struct catalogue *catalogue,
						  const struct log_line *line, struct arena *arena,
						  struct log_meaning *out);

/* Identifies, within this process, the row and the values that one of its texts refers to. */
uint64_t log_meaning_digest(const struct log_meaning *meaning, const char *words,
			    struct arena *arena);

/* Returns the steps that help, the best first, with names from the line, which must still exist.
 * Commands are quoted for a shell, and begin with ssh if the line has their host. */
const struct catalogue_step *log_meaning_steps(const struct log_meaning *meaning,
					       struct arena *arena, size_t *count);
