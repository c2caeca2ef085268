/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Pacemaker's own tools at work on a copy of a CIB: here, or on the host that the CIB is of, so
 * that the cluster's own versions work on it. What a tool is given there goes with it, and what it
 * made comes back with its answer: the directory that it works in is made and removed by the same
 * command, however that ends, and nothing stays on the host between two tools. Inside of
 * src/actions/sandbox. */

#pragma once

#include <stdbool.h>

#include "base/bytes.h"
#include "base/error.h"
#include "base/io/request.h"

struct folder;
struct io;
struct io_job;

/* The names of a copy in its directory, and of what a tool may be told to write. */
#define TOOL_CIB   "cib.xml"
#define TOOL_NEXT  "next.xml"
#define TOOL_GRAPH "graph.xml"

/* Called once from the loop, when the tool has ended: what it printed is `tool->output`, and on success the file that it
 * wrote is in the directory here. The next one may be started then. */
struct tool;
typedef void (*tool_done_fn)(void *user, const struct outcome *outcome);

/* One tool after the other. Zeroed, but for the first three. */
struct tool {
	struct io *io; /* borrowed */
	struct folder *dir; /* here, with the copy in it; borrowed */
	char *host; /* "[USER@]HOST", or NULL: here */

	struct io_job *job; /* NULL: none is at work */
	struct request request;
	const char *const *argv;
	const char *written;
	struct bytes output;
	struct bytes copy; /* what goes with the command */
	struct bytes answer; /* what comes back from a host */
	struct arena *arena; /* of one run: NULL between two, but for paths that were asked for */
	tool_done_fn done;
	void *user;
};

/* The path by which a tool must be told of a file of one of these names. Valid until one has ended. */
const char *tool_path(struct tool *tool, const char *name);

/* Whether one of Pacemaker's tools is installed here; else `err` names its package. */
bool tool_is_installed(const char *program, struct error *err);

/* Whether the feature set of the tools is older than that of a CIB: Pacemaker's own comparison, by numbers. */
bool tool_is_older(const char *tools, const char *cib);

/* Starts `argv`, each an argument and no word of a shell's, with CIB_file naming the copy; all are borrowed until it has
 * ended. `written` is the name of the file that it changes or makes, or NULL: none. */
bool tool_run(struct tool *tool, const char *const *argv, const char *written, tool_done_fn done,
	      void *user, struct error *err);

/* Whether the tool did what it was told; else `err` has its own words, wherever it put them. */
bool tool_check(const struct tool *tool, const struct outcome *outcome, struct error *err);

/* The same for crm_simulate, which it names. */
bool tool_check_scheduler(const struct tool *tool, const struct outcome *outcome,
			  struct error *err);

/* What it printed; never NULL. */
const char *tool_output(const struct tool *tool);

/* Gives up what is at work, without a call, and gives back all but the first three. */
void tool_done(struct tool *tool);

/* Pacemaker's scheduler, asked what follows from a copy of a CIB: what it says is the tool's output, and beside that it writes what waits
 * for what. Inside of src/actions/sandbox. */

struct arena;

struct folder;

struct tool;

struct transition;

/* The words for it, for a run that writes TOOL_GRAPH. `settles`: it also makes TOOL_NEXT, which the copy becomes by that. */
const char *const *tool_graph_words(struct tool *tool, bool settles, struct arena *arena);

/* Takes TOOL_GRAPH out of the directory. NULL: it cannot be read, and the log says why. */
const struct transition *tool_graph_take(struct folder *dir, struct arena *arena);

/* Why crm_simulate has failed, as one clean line; "" if it gives no reason. Returns `out`. */
char *tool_scheduler_error(const struct tool *tool, const struct outcome *outcome, char *out,
			   size_t size);
