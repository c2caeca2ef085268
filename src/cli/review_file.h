/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* For `holter review`: the output of `pcs config` and `crm configure show`. It is untrusted, and
 * reaches crmsh only through src/parsers/sanitize. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct bytes;
struct inputs;

/* Converts the output of `crm configure show` with crmsh, and appends the CIB to `cib`. */
bool review_file_convert_crm(const struct bytes *text, int64_t limit_ms, struct bytes *cib,
			     struct error *err);

/* Replaces the output of `pcs config` with the CIB that it describes, and adds to the notes. */
bool review_file_convert_pcs(struct inputs *inputs, size_t index, struct error *err);
