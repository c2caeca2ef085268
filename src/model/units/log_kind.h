/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Groups log records into kinds, without knowing their program. Pure. */

#pragma once

#include <stdbool.h>

#include "base/bytes.h"

enum log_kind_match {
	LOG_KIND_EXACT, /* records of a kind differ only in numbers, IDs and a client's data */
	LOG_KIND_LOOSE, /* also in paths, names of hosts and users, and what is in quotes */
};

/* Replaces the content of `out` with what all records of this kind have in common. Returns that. */
const char *log_kind_make_shape(const char *text, enum log_kind_match match, struct bytes *out);

/* Whether a text, which may be NULL, has a well-known error (error_text_kind()) in the daemon's own
 * words: before anything that it may be quoting from a client. */
bool log_kind_is_known_error(const char *text);

/* Whether a text only says that a client has left without a goodbye. */
bool log_kind_is_hang_up(const char *text);
