/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sums up the lines of a log: one entry for each distinct message, and one summary for each
 * failure, which takes in the entries that lead to it and follow from it. Warnings and errors that
 * the catalogue does not have are entries, too. Memory is limited, whatever the log. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "base/vec.h"
#include "history/explain/paste.h"
#include "history/timeline/failure_lines.h"

struct arena;
struct catalogue;
struct catalogue_step;

enum digest_kind {
	DIGEST_KNOWN,
	DIGEST_HARMLESS,
	DIGEST_SUMMARY,
	DIGEST_UNKNOWN,
	DIGEST_UNMARKED, /* unknown, and without a level */
};

struct digest_help {
	const char *means; /* or NULL */
	const struct catalogue_step *steps;
	size_t step_count;
};

/* Its texts are hostile, and have no secrets. */
struct digest_entry {
	enum digest_kind kind;
	const char *line; /* the first of its lines */
	size_t count; /* of its lines */
	struct digest_help help;
	struct digest_entry *summary; /* that it is part of, or NULL */
	bool is_printed; /* for the caller */
	size_t ended; /* how many of its lines a recovery has followed */
	size_t returns; /* those on the host of the first line, since each host logs a link's fault */

	/* Only for a summary; each can be NULL. */
	const char *reason; /* the first specific words */
	const char *reason_line; /* their line, unless it is `line` */
	struct digest_help cause; /* what the reason means */
	struct digest_help usual; /* what its exit code means */
	const char *exit_reason;

	/* For finding the summary. */
	const char *subject; /* a resource, program or unit; or NULL */
	const char *node; /* or NULL */
	int64_t at_ms; /* of its last line */
	bool is_of_unit;
};

struct digest_counts {
	size_t lines;
	size_t logged; /* with a time, a program or a level */
	size_t explained;
	size_t harmless;
	size_t unknown;
	size_t unmarked; /* other lines without a level, which may be errors all the same */
	size_t unlisted; /* those of them that have no entry */
	size_t left_out; /* beyond the limits for entries */
};

struct digest {
	struct vec entries; /* struct digest_entry *, in the order of their first lines */
	struct vec unmarked; /* the same for DIGEST_UNMARKED, which is in no summary */
	struct digest_counts counts;

	const struct catalogue *catalogue;
	struct arena *arena; /* for the entries */
	struct arena *scratch; /* for the current line */
	struct map keys; /* index of an entry, by what its lines share */
	struct map latest; /* index of the last summary, by its resource or failure */
	struct map shapes; /* index into `unmarked`, by what its lines share */
	size_t unknown_entries;
	size_t foreign_entries; /* in `unmarked`, of programs that are not the cluster's */
	int64_t at_ms; /* of the last line with a time */
	struct failure_lines failure_lines;
};

struct digest *digest_new(const struct catalogue *catalogue); /* borrowed */
void digest_free(struct digest *digest);

void digest_add(struct digest *digest, const struct paste_line *line);
