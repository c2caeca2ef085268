/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Shows the state in files with a command that otherwise reads a live cluster. */

#pragma once

#include "base/error.h"
#include "cli/list.h"

/* Single documents become file sources; an archive or a recording is replayed at its end. Returns
 * the status of `display`, or -1 with `err`. */
int file_state_show(const struct settings *settings, struct inputs *inputs, cluster_display display,
		    struct error *err);
