/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries of Pacemaker's daemons, as far as sudo allows them. */

#pragma once

#include <stdbool.h>

#include "base/clock.h"
#include "base/error.h"

struct arena;
struct bytes;
struct outcome;
struct request;
struct source;

/* How a query of attrd_updater fails until somebody sets the attribute. */
#define ASK_NEVER_SET "attribute does not exist"

/* The pause after ask_was_refused(). sudo mails each refusal to root, and a missing tool does not appear soon. */
#define ASK_REFUSED_MS (10 * CLOCK_MINUTE_MS)

/* Whether sudo, if it is needed, lets this program read. A site's own rules may not have it, and sudo mails a refused command to root. */
bool ask_may_read(const struct source *source, const char *program);

/* The same for another role, by the name of its program. */
bool ask_may_run(const struct source *source, const char *program, const char *role);

/* Whether Pacemaker's daemons are behind the source (or NULL), and not just a CIB file. */
bool ask_reaches_daemons(const struct source *source);

/* Makes a whole request for a tool that queries one of those daemons. False with `err` unless ask_may_read(). */
bool ask_daemon(const struct source *source, const char *const *argv, struct arena *arena,
		struct bytes *answer, struct request *request, struct error *err);

/* Whether the tool is missing, or sudo or the node package seems to have refused such a query. The tool itself can fail with the same
 * status, so this is never final. */
bool ask_was_refused(const char *tool, const struct request *request,
		     const struct outcome *outcome);
