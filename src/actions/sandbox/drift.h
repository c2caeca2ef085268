/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compares a running HAProxy with what a new process would start with (model/network/declared.h).
 * Drains and weights are not drift: steps keep those (actions/commands/carry_over.h). Pure. */

#pragma once

#include "base/vec.h"
#include "model/network/facts.h"

struct cluster;
struct snapshot_source;

enum drift_kind {
	DRIFT_EXTRA_BACKEND = 0,
	DRIFT_EXTRA_SERVER,
	DRIFT_ADDRESS, /* or port */
	DRIFT_FQDN,
	DRIFT_ENABLED,
	DRIFT_PUBLISHED,
	DRIFT_UNPUBLISHED,
	DRIFT_MISSING_BACKEND,
	DRIFT_MISSING_SERVER,
	DRIFT_PAUSED,
	DRIFT_SHUT_DOWN,
	DRIFT_MAXCONN,
	DRIFT_KIND_COUNT
};

/* How the running process differs from its files. */
struct drift {
	enum drift_kind kind;
	size_t row; /* into cluster.proxies; a missing server's is its backend's; or CLUSTER_NONE */
	const char *name; /* "web", "web/node1"; NULL: the process */
	struct network_endpoint address; /* of DRIFT_ADDRESS: the declared one */
	int64_t running; /* of DRIFT_MAXCONN; 0: no limit */
	int64_t declared;
	bool is_saved; /* the server-state-file has it */
	bool may_be_saved; /* the file is loaded, so it would be kept if that were saved again */
	bool is_disabled; /* a missing server, by its line */
};

struct drift_report {
	struct vec items; /* struct drift; the caller frees it */
	struct names unknown; /* the backends that could not be compared */
};

/* `source` must have its statistics. `facts` may be NULL: without declarations, this finds only what
 * the process itself shows. Names are borrowed from both, or live in `arena`. */
struct drift_report drift_find(const struct cluster *cluster, const struct snapshot_source *source,
			       const struct network_facts *facts, struct arena *arena);
