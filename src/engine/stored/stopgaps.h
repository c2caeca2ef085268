/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps the stopgaps of a cluster (diagnosis/changes/stopgap.h) for every holter of this user on this host, in the file "stopgaps-CLUSTER". */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"
#include "diagnosis/changes/stopgap.h"

struct arena;

/* Skips damaged lines. A file that cannot be read has none. */
struct stopgaps stopgaps_read(const char *cluster, struct arena *arena);

/* Replaces the file. False with `err`. */
bool stopgaps_write(const char *cluster, const struct stopgaps *stopgaps, struct error *err);

/* Changes whenever the file is written. */
uint64_t stopgaps_stamp(const char *cluster);
