/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds gaps in the timeline where a rotated log is missing. */

#include "history/timeline/steps.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/text.h"
#include "history/archives/saved_history.h"
#include "history/timeline/reported.h"
#include "history/timeline/sorted.h"

/* A shorter gap is none: a node may have nothing to log. */
#define QUIET_MS ((int64_t)3600 * 1000)
/* The length of a date: "messages-20260301". */
#define DATE_DIGITS 8

/* The place of a log among those of the same name. */
struct turn {
	const char *node; /* or NULL */
	const char *name; /* "messages.2.gz", "messages-20260301" */
	int64_t from_ms;
	int64_t to_ms;
	size_t stem; /* the length of its name without what rotation adds */
	int64_t number; /* grows with the age; of a date: minus the days since 1970 */
	bool dated;
};

static int64_t rotated_days(const char *digits)
{
	struct tm tm = {
		.tm_year = num_digits(digits, 4) - 1900,
		.tm_mon = num_digits(digits + 4, 2) - 1,
		.tm_mday = num_digits(digits + 6, 2),
	};
	return (int64_t)timegm(&tm) / 86400;
}

/* Reads the place from the name: "messages" is the newest, with number 0. False if the name ends in another way. */
static bool rotated_read_turn(struct turn *turn)
{
	static const char *const packed[] = { ".gz", ".bz2", ".xz", ".zst" };
	size_t len = strlen(turn->name);
	for (size_t i = 0; i < ARRAY_SIZE(packed); i++) {
		size_t end = strlen(packed[i]);
		if (len > end && memcmp(turn->name + len - end, packed[i], end) == 0)
			len -= end;
	}
	size_t digits = 0;
	while (digits < len && isdigit((unsigned char)turn->name[len - digits - 1]))
		digits++;
	const char *number = turn->name + len - digits;
	turn->stem = len;
	if (digits == 0 || digits == len || (number[-1] != '.' && number[-1] != '-'))
		return true;
	turn->stem = len - digits - 1;
	turn->dated = digits == DATE_DIGITS;
	if (turn->dated)
		turn->number = -rotated_days(number);
	/* "messages-20260301-04" has an hour, too. */
	return turn->dated ||
	       (number[-1] == '.' && num_i64_bytes(number, digits, 0, 9999, &turn->number));
}

static int rotated_compare_names(const struct turn *x, const struct turn *y)
{
	int order = sorted_compare_names(x->node, y->node);
	if (order == 0)
		order = (x->stem > y->stem) - (x->stem < y->stem);
	return order != 0 ? order : strncmp(x->name, y->name, x->stem);
}

static int rotated_by_name_and_age(const void *a, const void *b)
{
	const struct turn *x = a;
	const struct turn *y = b;
	int order = rotated_compare_names(x, y);
	return order != 0 ? order : (x->number < y->number) - (x->number > y->number);
}

/* The distance of neighbours if no log is missing: dates can be daily or weekly, which takes three of them to see. 0: unknown. */
static int64_t rotated_find_step(const struct turn *turns, size_t count)
{
	int64_t step = 0;
	size_t dates = 0;
	for (size_t i = 1; i < count; i++) {
		int64_t gap = turns[i - 1].number - turns[i].number;
		if (turns[i - 1].dated != turns[i].dated)
			continue;
		if (!turns[i].dated)
			return 1;
		dates++;
		if (gap > 0 && (step == 0 || gap < step))
			step = gap;
	}
	return dates > 1 ? step : 0;
}

static void rotated_list_gaps(const struct turn *turns, size_t count, struct arena *arena,
			      struct vec *notes)
{
	int64_t step = rotated_find_step(turns, count);
	for (size_t i = 1; step > 0 && i < count; i++) {
		const struct turn *older = &turns[i - 1];
		const struct turn *newer = &turns[i];
		if (older->dated != newer->dated || older->number - newer->number < 2 * step ||
		    newer->from_ms - older->to_ms < QUIET_MS)
			continue;
		VEC_PUSH(notes, const char *,
			 arena_printf(arena,
				      "%s%sa log between %s and %s is missing or empty: no data "
				      "from %s to %s",
				      text_or(older->node, ""), older->node == NULL ? "" : ": ",
				      older->name, newer->name,
				      CLOCK_LOCAL(older->to_ms, CLOCK_STAMP),
				      CLOCK_LOCAL(newer->from_ms, CLOCK_STAMP)));
	}
}

void rotated_find_gaps(const struct reported *reported, const struct saved_history *saved,
		       struct vec *notes)
{
	struct turn *turns = xcalloc(reported->logs.count + 1, sizeof(*turns));
	size_t known = 0;
	VEC_FOREACH (const struct reported_log, log, &reported->logs) {
		const struct saved_document *document = &saved->documents[log->source];
		turns[known] = (struct turn){ .node = document->node,
					      .name = document->source,
					      .from_ms = log->from_ms,
					      .to_ms = log->to_ms };
		known += rotated_read_turn(&turns[known]);
	}
	qsort(turns, known, sizeof(*turns), rotated_by_name_and_age);
	for (size_t i = 0, end; i < known; i = end) {
		for (end = i + 1; end < known && rotated_compare_names(&turns[i], &turns[end]) == 0;
		     end++)
			;
		rotated_list_gaps(turns + i, end - i, reported->arena, notes);
	}
	free(turns);
}
