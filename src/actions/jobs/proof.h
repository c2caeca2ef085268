/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records when something last proved to work: that a node can fail over, that another node can take a resource, that a node passed the
 * tests of checkup.h. They are in a property set of their own in the cluster (PROOF_SET), so everybody sees them; Pacemaker ignores it.
 * Pure. */

#pragma once

#include <stdint.h>

#include "model/cib.h"

struct arena;
struct bytes;
struct cluster;
struct vec;

/* Its id begins like that of the job's set. */
#define PROOF_SET    CIB_JOB_SET "-proofs"
#define PROOF_PREFIX "holter-proof-"

enum proof_kind {
	PROOF_NODE = 0, /* all that ran on the node ran elsewhere, and came back */
	PROOF_RESOURCE, /* another node has taken the resource */
	PROOF_CHECK, /* all that may run on the node was tested there, without harm */
	PROOF_KIND_COUNT
};

struct proof {
	int64_t ms; /* wall clock; -1: never, as far as the cluster knows */
	const char *text; /* how long services were interrupted, for a person; or NULL */
};

/* Appends a record as XML for the property set; `text` may be NULL. Appends nothing if the name cannot be part of an id. */
void proof_write(struct bytes *xml, enum proof_kind kind, const char *entity, int64_t now_ms,
		 const char *text);

/* The resources that run or are promoted on this node alone: names with blanks between them, in the arena. */
const char *proof_served(const struct cluster *cluster, const char *node, struct arena *arena);

/* Those of `resources` that another node serves now. */
const char *proof_moved(const struct cluster *cluster, const char *resources, const char *node,
			struct arena *arena);

/* The list for a person: members, then databases and storage, then other resources with a record. */
struct proved {
	enum proof_kind kind; /* PROOF_NODE or PROOF_RESOURCE */
	const char *entity; /* its name; a resource's id */
	struct proof failover;
	struct proof check; /* PROOF_NODE only */
};
void proof_list(const struct cluster *cluster, int64_t now_ms, struct vec *out);

/* Describes the list, a line for each: "node1: failover 2 d ago (web was interrupted for 3.8 s); check never". Cleaned. */
void proof_lines(const struct cluster *cluster, int64_t now_ms, struct arena *arena,
		 struct vec *lines);
