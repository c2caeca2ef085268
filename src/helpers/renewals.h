/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the certificate files that a reload of HAProxy would renew. `root` is in front of
 * HAProxy's paths, as in struct daemon_process. */

#pragma once

#include <stdint.h>

#include "model/statement.h"

struct arena;
struct haproxy_model;

/* The configuration's certificate files, as "show ssl cert" names them, also missing ones, and the
 * directories that it names. Leaves out relative ones, and those on a network file system of the
 * process `pid`. */
struct names renewals_list_files(const struct haproxy_model *model, int64_t pid, const char *root,
				 struct arena *arena);

/* Those that have changed since `loaded_ms`, and are valid now. */
struct names renewals_find(const struct names *files, int64_t pid, const char *root,
			   int64_t loaded_ms, struct arena *arena);
