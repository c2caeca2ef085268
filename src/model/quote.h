/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A log record that is new at the time of a problem. It is an observation, and no diagnosis. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* The most kinds that a daemon reports, and that a problem keeps. */
#define QUOTES_MAX 12

/* The score of a plain record, and what each higher level and being new add. */
#define QUOTE_SCORE_PLAIN       100
#define QUOTE_SCORE_STEP        10
#define QUOTE_SCORE_NEW         15 /* so a new complaint outweighs an error of each failed start */
#define QUOTE_SCORE_NEW_WARNING (QUOTE_SCORE_PLAIN + QUOTE_SCORE_STEP + QUOTE_SCORE_NEW)
#define QUOTE_SCORE_ERROR       (QUOTE_SCORE_PLAIN + 4 * QUOTE_SCORE_STEP)

struct quote {
	const char *text; /* masked, and without the log's prefix */
	const char *source; /* a file, unit or container */
	int64_t first_ms; /* by the clock of its node */
	size_t count;
	size_t kind; /* this and the score are from model/units/log_ranking.h */
	size_t score;
	const char *host; /* NULL in a host's own report */
	bool is_of_failed_start; /* its daemon has tried to start, and could not */
};

/* The best first. A record that several hosts have logged has adjacent items of one kind. */
struct quotes {
	const struct quote *items;
	size_t count;
};

/* For base/schema.h. */
#define QUOTE_FIELDS \
	NAME(text), NAME(source), TIME(first_ms), COUNT(count), COUNT(kind), COUNT(score), \
		TEXT(host), BOOL(is_of_failed_start)
