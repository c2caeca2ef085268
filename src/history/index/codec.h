/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The numbers and texts of the index (doc/formats/holter-index-1.md). One function describes a struct
 * for both directions: `x = codec_text(codec, x)` writes x, or reads it. Pure. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"
#include "base/map.h"
#include "base/vec.h"

struct arena;
struct intern;

/* Zero-initialize a writer. */
struct codec {
	struct bytes out;
	struct map written; /* texts, to their numbers */
	size_t written_count;
	struct arena *arena; /* of those texts, or NULL */

	const struct bytes *in; /* NULL: it writes */
	size_t offset;
	struct vec texts; /* const char *, by their numbers */
	struct intern *intern; /* gets the texts; NULL: they point into `in` */
	bool is_damaged; /* values stay in their ranges, but mean nothing */

	int64_t time_ms; /* the last one */
};

void codec_done(struct codec *codec);

/* Returns what a writer has written, and resets it. */
struct bytes codec_take(struct codec *codec);

/* Whether a reader has more to read. */
bool codec_has_more(const struct codec *codec);

/* A writer clamps the value to its range, which must be within ±2^62. */
int64_t codec_number(struct codec *codec, int64_t value, int64_t least, int64_t most);

bool codec_flag(struct codec *codec, bool value);
int32_t codec_int(struct codec *codec, int32_t value);

/* Any time or duration, in a range that keeps sums from overflowing. */
int64_t codec_ms(struct codec *codec, int64_t ms);

/* The same for a time that is close to the last one. */
int64_t codec_time(struct codec *codec, int64_t at_ms);

/* A text may be NULL, and a name never is. */
const char *codec_text(struct codec *codec, const char *text);
const char *codec_name(struct codec *codec, const char *name);
