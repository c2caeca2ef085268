/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts the output of `pcs config`, from pcs 0.9 to 0.12, to a CIB without a status. Pure.
 * Source: config.py, constraint.py and cli/ in ClusterLabs/pcs. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/error.h"

struct arena;
struct bytes;
struct vec;

/* Whether a text is the output of `pcs resource config`, `pcs stonith config` or `pcs constraint`.
 * Its CIB has an unmanaged stand-in for each resource that only a constraint names. */
bool pcs_config_is_excerpt(const char *text, size_t len);

/* Appends the CIB to `cib`, and to `notes` a sentence (const char *, in `arena`) for each line that
 * is not in it. False if the text is truncated or has lost its indentation, because a review would
 * then report the missing settings as risks. */
bool pcs_config_convert(const char *text, size_t len, struct bytes *cib, struct vec *notes,
			struct arena *arena, struct error *err);
