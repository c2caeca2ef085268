/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* For `holter review`: the output of `crm configure show`. It is untrusted, and reaches crmsh only
 * through src/parsers/sanitize. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"

struct bytes;

/* Converts the output of `crm configure show` with crmsh, and appends the CIB to `cib`. */
bool review_file_convert_crm(const struct bytes *text, int64_t limit_ms, struct bytes *cib,
			     struct error *err);
