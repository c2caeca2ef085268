/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* For `holter review`: configuration files that are no CIB. They are untrusted, and reach other programs only through src/parsers/sanitize. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"

struct bytes;
struct review;

/* Adds what `haproxy -c` refuses, and notes what it could not check. Returns the signal that ended it, or 0. */
int review_file_check_haproxy(struct review *review, const struct bytes *text, int64_t limit_ms);

/* Converts the output of `crm configure show` with crmsh, and appends the CIB to `cib`. */
bool review_file_convert_crm(const struct bytes *text, int64_t limit_ms, struct bytes *cib,
			     struct error *err);
