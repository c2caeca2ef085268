/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What becomes of an HAProxy's stick tables when its clients go to another process. Pure. */

#pragma once

#include "actions/sandbox/preview.h"

struct snapshot_source;

/* Adds a doubt for each lost table that picks servers, and a note for the others. `title` is
 * "HAProxy on node1". `is_reload`: the old process is still running when the new one starts. */
void stick_tables_judge(struct preview *preview, const struct cluster *cluster,
			const struct snapshot_source *source, const char *title, bool is_reload);
