/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What it would cost to stop a node, move a resource or drain a server, for the details pages and
 * `holter job ok-to-stop`. It previews the command that would do so, and acts on nothing. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "model/severity.h"
#include "model/statement.h"
#include "model/subject.h"

struct arena;
struct cluster;
struct dry_run;
struct engine;
struct io;
struct path;
struct plan;
struct preview;
struct snapshot;

enum dry_run_kind {
	DRY_RUN_NONE = 0,
	DRY_RUN_STOP, /* a node, after its evacuation */
	DRY_RUN_MOVE, /* a resource, to the node that Pacemaker chooses */
	DRY_RUN_BAN, /* a clone or bundle, from one node */
	DRY_RUN_DRAIN, /* BACKEND/SERVER, in every HAProxy */
};

struct dry_run_query {
	enum dry_run_kind kind;
	char name[SUBJECT_KEY_SIZE];
	char node[SUBJECT_KEY_SIZE]; /* DRY_RUN_BAN */
};

bool dry_run_is_same(const struct dry_run_query *a, const struct dry_run_query *b);

/* The texts are not cleaned, and NULL where there is nothing to say. */
struct dry_run_result {
	bool is_ready; /* else no other member is set */
	bool is_outdated; /* the cluster has changed since; set by whoever keeps a result */
	int8_t is_ok; /* TRI_*: the node may stop, or the resource would move; else, it can be done */
	enum severity severity; /* of the impact */
	const char *reason; /* unless `is_ok` is TRI_TRUE */
	const char *impact; /* the preview's first line: "Short outage: web is down for about 4s" */
	const char *downtime; /* of a stop: the same in two parts, as from summary_downtime() */
	const char *besides;
	const char *moves; /* "web moves to node1" */
	const char *quorum; /* "Quorum holds with no margin (2 votes left, 2 needed)" */
	const char *caveat; /* what the impact leaves out */
	const char *first; /* the command that must precede a stop: "evacuate", "standby" */
};

/* The result, if it needs no preview. `newest` has the current state of the sources. Pure. */
struct dry_run_result dry_run_check(const struct dry_run_query *query,
				    const struct snapshot *newest, const struct path *path,
				    struct arena *arena);

/* The result of a preview after preview_judge(). It borrows texts of `plan`. Pure. */
struct dry_run_result dry_run_judge(const struct dry_run_query *query, const struct plan *plan,
				    const struct preview *preview, const struct path *path,
				    struct arena *arena);

/* The services that are failing some or all requests now. */
struct names dry_run_list_losses(const struct path *path, struct arena *arena);

/* Whether a preview would delay keys, since it parses the CIB in the event loop. */
bool dry_run_is_slow(const struct cluster *cluster);

/* Checks and previews on an engine that has been read. If the result is not ready on return,
 * `done` is called from the loop when it is. */
struct dry_run *dry_run_start(struct io *io, const struct engine *engine,
			      const struct dry_run_query *query, void (*done)(void *user),
			      void *user);

const struct dry_run_result *dry_run_result(const struct dry_run *run);
void dry_run_free(struct dry_run *run); /* NULL is fine */

/* The impact, caveat, moves and quorum, a sentence each. */
struct names dry_run_describe(const struct dry_run_result *result, struct arena *arena);
