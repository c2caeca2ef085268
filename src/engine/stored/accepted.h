/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Accepted findings of a review, with the reason: kept for each cluster in the state directory, in the file
 * "accepted-CLUSTER". Each line has, with a tab between them: accepted, the code, the subject ("" for all), the end in
 * milliseconds (0: for good), the person, and the reason. Other lines stay as they are. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"
#include "model/problem.h"

struct arena;

/* Reads the findings that are accepted for a cluster now, into the arena. NULL with `err` if that fails; without any, a
 * list of no items. */
const struct accepted *accepted_read(const char *cluster, int64_t now_ms, struct arena *arena,
				     size_t *count, struct error *err);

/* Saves one, and replaces an earlier one for the same finding. An `until_ms` in the past ends it. */
bool accepted_write(const char *cluster, const struct accepted *item, int64_t now_ms,
		    struct error *err);
