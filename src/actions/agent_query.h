/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the parameter names and actions from a resource agent's metadata, on the host where Pacemaker is read. */

#pragma once

#include <stddef.h>

#include "actions/commands/command.h"

struct agent_query;
struct io;
struct source;

/* Fills in `out`, whose `agent` is set, with strings in `arena`; then calls `done` from the loop. `source` may be NULL. If the query
 * cannot start, returns NULL with `out->trouble` and does not call `done`. */
struct agent_query *agent_query_start(struct io *io, const struct source *source,
				      struct agent_parameters *out, struct arena *arena,
				      void (*done)(void *user), void *user);

/* Cancels the query if it is still running. NULL is fine. */
void agent_query_free(struct agent_query *query);

/* Sets the names and actions of `out` from OCF metadata, in `arena`. False with `err`. */
bool agent_query_parse(const char *metadata, struct agent_parameters *out, struct arena *arena,
		       struct error *err);
