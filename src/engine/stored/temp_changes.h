/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps the temporary changes of a cluster (diagnosis/changes/temp_change.h) for every holter of
 * this user on this host, in the file "stopgaps-CLUSTER". */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"
#include "diagnosis/changes/temp_change.h"

struct arena;

/* Skips damaged lines. A file that cannot be read has none. */
struct temp_changes temp_changes_read(const char *cluster, struct arena *arena);

/* Replaces the file. False with `err`. */
bool temp_changes_write(const char *cluster, const struct temp_changes *temp_changes,
			struct error *err);

/* Changes whenever the file is written. */
uint64_t temp_changes_stamp(const char *cluster);
