/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A copy of a CIB on disk that Pacemaker's own scheduler works on, without a cluster: what the loss of a
 * node would do is tried by losing it here. Needs crm_simulate (pacemaker-cli-utils), no daemon, here or on the
 * host that the CIB is of. Nothing blocks: the scheduler runs as a COMMAND of the I/O engine. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct fenced;
struct folder;
struct io;
struct sandbox;
struct tool;
struct xml_edit;

enum sandbox_injection_kind {
	SANDBOX_NODE_FAIL = 0, /* the node vanishes; it is unclean until the scheduler fences it */
	SANDBOX_NODE_UP, /* the node is back, with nothing on it */
	SANDBOX_OPERATION, /* an operation ends with a result */
};

/* Something that happens to the cluster. Strings are borrowed for the call. */
struct sandbox_injection {
	enum sandbox_injection_kind kind;
	const char *node;
	/* OPERATION: RESOURCE_TASK_INTERVALms: "galera_monitor_10000". NODE_FAIL: NULL, or of a node that is no member the
	 * failure that its loss is, "remote1_monitor_60000@node1=1": crm_simulate loses no others. */
	const char *operation;
	int rc; /* OPERATION: the agent's exit status (7: not running) */
	bool turns_quorum; /* NODE_FAIL: quorum ends with the node; NODE_UP: it is back with it */
};

struct sandbox_result {
	bool ok;
	struct error error; /* where not ok: the CIB is as it was before */
	unsigned runs; /* of the scheduler */
	unsigned actions; /* that it took in all */
	bool settled; /* its last run had nothing left to do */
};

/* Called once from the loop when a step has ended; the sandbox may be given the next step then, or be
 * freed. */
typedef void (*sandbox_done_fn)(void *user, const struct sandbox_result *result);

/* Called with each CIB that the scheduler wrote, before it takes the place of the old one: what agents
 * and daemons would have said beside it can be added there. */
typedef void (*sandbox_adapt_fn)(void *user, struct xml_edit *cib);

/* A new sandbox in a private directory, without a CIB yet. `io` is borrowed and outlives it. The
 * tools are those of `host` ("[USER@]HOST", over ssh), or where it is NULL those of this machine.
 * Fails where no directory can be made. That the tools are not installed is told by the first
 * step. */
struct sandbox *sandbox_new(struct io *io, const char *host, struct error *err);

/* Gives up a step that is under way, without a call of its `done`, and removes the directory. NULL
 * is fine. */
void sandbox_free(struct sandbox *sandbox);

/* Path of the CIB, for CIB_file and `cib:PATH`. */
const char *sandbox_cib_path(const struct sandbox *sandbox);

/* The directory, for files beside the CIB. */
struct folder *sandbox_folder(const struct sandbox *sandbox);

/* Replaces the CIB by a text or a file that is read at once, packed or not. It must be XML with a <cib>,
 * <configuration> and <nodes>; what more is wrong with it the scheduler says. Not while a step is under way. */
bool sandbox_load(struct sandbox *sandbox, const char *text, size_t len, struct error *err);
bool sandbox_load_file(struct sandbox *sandbox, const char *path, struct error *err);

void sandbox_set_adapt(struct sandbox *sandbox, sandbox_adapt_fn adapt, void *user);

/* The CIB as a tree to be changed, and writing what was changed. NULL before a CIB was loaded. The tree
 * is another one after each step. */
struct xml_edit *sandbox_cib(const struct sandbox *sandbox);
bool sandbox_save(struct sandbox *sandbox, struct error *err);

/* Sets the time for which the CIB holds, and saves it: a live cluster's does not tell, as the scheduler's inputs do. What
 * has expired by then has expired in the sandbox, and stays so however long it lasts. */
bool sandbox_set_time(struct sandbox *sandbox, int64_t wall_ms, struct error *err);

/* Starts a step: lets something happen, without any reaction of the cluster … */
bool sandbox_inject(struct sandbox *sandbox, const struct sandbox_injection *injection,
		    sandbox_done_fn done, void *user, struct error *err);

/* … or lets the scheduler act until it has nothing left to do (at most SANDBOX_RUNS_MAX runs). False with
 * `err` where the step cannot be started: `done` is then not called. One step at a time. */
#define SANDBOX_RUNS_MAX 6
bool sandbox_settle(struct sandbox *sandbox, sandbox_done_fn done, void *user, struct error *err);

/* Whether crm_simulate can carry out this many actions on the CIB within a few seconds. Only listing them is always quick. */
bool sandbox_settles_quickly(const struct sandbox *sandbox, size_t actions);

/* What its scheduler has fenced since the start, for the source that reads its CIB. It lives as long as the sandbox. */
const struct fenced *sandbox_fenced(const struct sandbox *sandbox);

bool sandbox_is_busy(const struct sandbox *sandbox);

/* Its tools, for another than the scheduler: between two steps. */
struct tool *sandbox_tool(struct sandbox *sandbox);
