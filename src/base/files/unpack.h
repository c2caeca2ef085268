/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Unpacks gzip, bzip2, xz and zstd piece by piece. The first bytes determine the format, not the name of the file. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

/* Number of first bytes that unpack_detect() needs. */
#define UNPACK_HEAD 6

struct bytes;
struct unpack;
struct unpack_kind;

/* Takes a piece of text; false with `err` to stop. */
typedef bool (*text_taker)(void *user, const char *data, size_t len, struct error *err);

/* Detects the format by the first bytes; NULL: not packed. */
const struct unpack_kind *unpack_detect(const char *head, size_t len);

/* Unpacked data goes to `take`. More than `max` bytes are an error. */
struct unpack *unpack_new(const struct unpack_kind *kind, size_t max, text_taker take, void *user);
void unpack_free(struct unpack *unpack); /* NULL is fine */

/* Takes a piece of any size. False with `err` if it is damaged or too large, or `take` fails. */
bool unpack_feed(struct unpack *unpack, const char *data, size_t len, struct error *err);

/* Ends the data. False with `err` if it is incomplete. */
bool unpack_end(const struct unpack *unpack, struct error *err);

/* Unpacks complete data in one call, and appends it to `out`, which can have a part after an error. */
bool unpack_all(const struct unpack_kind *kind, const struct bytes *packed, size_t max,
		struct bytes *out, struct error *err);
