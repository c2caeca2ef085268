/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The words for a database's conditions. Pure. */

#pragma once

#include "model/stores/store.h"

struct arena;

/* For a table cell: "read-only", "disk alarm". */
const char *condition_text_label(enum store_condition_kind kind);

/* Its subject and figures: "max_connections is 100". NULL if it has none. */
const char *condition_text_detail(const struct store_condition *condition, struct arena *arena);

/* "40s" or "16 MiB". NULL if the replica keeps up. */
const char *condition_text_lag(struct store_lag lag, struct arena *arena);
