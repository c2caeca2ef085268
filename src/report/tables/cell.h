/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Fields for getters: unknown (-1, NULL, "") becomes an empty cell. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "model/field.h"
#include "model/pacemaker.h"
#include "model/stamp.h"
#include "model/tri.h"

static inline struct field cell_none(void)
{
	return (struct field){ .type = FIELD_NONE };
}

static inline struct field cell_text(const char *text)
{
	if (text == NULL || text[0] == '\0')
		return cell_none();
	return (struct field){ .type = FIELD_TEXT, .text = text };
}

static inline struct field cell_text_as(const char *text, enum severity severity)
{
	struct field field = cell_text(text);
	field.severity = severity;
	return field;
}

static inline struct field cell_number(enum field_type type, int64_t number)
{
	if (number < 0)
		return cell_none();
	return (struct field){ .type = type, .number = number };
}

static inline struct field cell_count(int64_t number)
{
	return cell_number(FIELD_COUNT, number);
}

/* "3+2"; see field.extra. */
static inline struct field cell_count_plus(int64_t number, int32_t extra)
{
	struct field field = cell_count(number);
	field.extra = extra;
	return field;
}

static inline struct field cell_per_mille(int64_t per_mille)
{
	if (per_mille < 0)
		return cell_none();
	return (struct field){ .type = FIELD_PERCENT,
			       .number = per_mille / 10,
			       .tenths = (uint8_t)(per_mille % 10) };
}

/* A score may be negative: its caller knows whether it was said. */
static inline struct field cell_score(int64_t score)
{
	return (struct field){ .type = FIELD_SCORE, .number = score };
}

static inline struct field cell_truth(int8_t truth, const char *yes, const char *no)
{
	return truth == TRI_UNKNOWN ? cell_none() : cell_text(truth == TRI_TRUE ? yes : no);
}

/* A time: "2026-11-24 21:15:46" in UTC where the instant is known, else the words of the source.
 * `scratch` as for a getter. */
struct field cell_stamp(const struct stamp *stamp, char *scratch);

/* A time in a sentence, its age first: "3 d ago (17 Dec 04:38)"; without an age where its zone is not known, and "" for
 * nothing. Returns `out`. */
char *stamp_words(const struct stamp *stamp, int64_t now_ms, char *out, size_t size);

/* Words with blanks between them; those that do not fit are counted: "a b +12". `scratch` as for a
 * getter. */
struct field cell_list(const char *const *words, size_t count, char *scratch);

/* Appends a piece to the string in `out`, after `between` where that is not empty; cut to fit, at a
 * character's boundary. */
void cell_append(char *out, size_t size, const char *between, const char *piece);

/* How long ago a time was; nothing where its instant is not known. */
struct field cell_age(const struct stamp *stamp, int64_t now_ms);

/* The same, but the time as it was written where its zone is not known. */
struct field cell_age_or_stamp(const struct stamp *stamp, int64_t now_ms, char *scratch);

/* "Thu 17 Dec 04:38" of "Thu Dec 17 04:38:52 2026", which many tools write; false for any other text. The year is told where
 * it is not the present one. The weekday stays: it marks a time in the zone of the host that wrote it. */
bool cell_shorten_time(const char *text, int64_t now_ms, char *out, size_t size);
