/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the configuration of a host's keepalived, with the files that it includes. */

#pragma once

#include "model/network/keepalived.h"

struct arena;
struct daemon_process;
struct daemons_text;

/* `id` selects the "@" lines. `out` gets the lines as they are written. */
struct keepalived_conf keepalived_host_read(const struct daemon_process *process, const char *id,
					    struct arena *arena, struct daemons_text *out);
