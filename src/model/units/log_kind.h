/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Groups log records into kinds, without knowing their program. Pure. */

#pragma once

#include "base/bytes.h"

enum log_kind_match {
	LOG_KIND_EXACT, /* records of a kind differ only in numbers, IDs and a client's data */
	LOG_KIND_LOOSE, /* also in paths, names of hosts and users, and what is in quotes */
};

/* Replaces the content of `out` with what all records of this kind have in common. Returns that. */
const char *log_kind_make_shape(const char *text, enum log_kind_match match, struct bytes *out);
