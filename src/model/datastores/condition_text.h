/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The words for a database's conditions. Pure. */

#pragma once

#include "model/datastores/datastore.h"

struct arena;

/* For a table cell: "read-only", "disk alarm". */
const char *condition_text_label(enum datastore_condition_kind kind);

/* Its subject and figures: "max_connections is 100". NULL if it has none. */
const char *condition_text_detail(const struct datastore_condition *condition, struct arena *arena);

/* "40s" or "16 MiB". NULL if the replica keeps up. */
const char *condition_text_lag(struct datastore_lag lag, struct arena *arena);
