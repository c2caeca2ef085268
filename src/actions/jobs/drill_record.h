/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Records when something last proved to work: that a node can fail over, that another node can take a resource, that a node passed the
 * tests of checkup.h. They are in a property set of their own in the cluster (DRILL_RECORD_SET), so everybody sees them; Pacemaker ignores it.
 * Pure. */

#pragma once

#include <stdint.h>

#include "model/cib.h"

struct arena;
struct bytes;
struct cluster;
struct vec;

/* Its id begins like that of the job's set. */
#define DRILL_RECORD_SET    CIB_JOB_SET "-proofs"
#define DRILL_RECORD_PREFIX "holter-proof-"

enum drill_record_kind {
	DRILL_RECORD_NODE = 0, /* all that ran on the node ran elsewhere, and came back */
	DRILL_RECORD_RESOURCE, /* another node has taken the resource */
	DRILL_RECORD_CHECK, /* all that may run on the node was tested there, without harm */
	DRILL_RECORD_KIND_COUNT
};

struct drill_record {
	int64_t ms; /* wall clock; -1: never, as far as the cluster knows */
	const char *text; /* how long services were interrupted, for a person; or NULL */
};

/* Appends a record as XML for the property set; `text` may be NULL. Appends nothing if the name cannot be part of an id. */
void drill_record_write(struct bytes *xml, enum drill_record_kind kind, const char *entity,
			int64_t now_ms, const char *text);

/* The resources that run or are promoted on this node alone: names with blanks between them, in the arena. */
const char *drill_record_served(const struct cluster *cluster, const char *node,
				struct arena *arena);

/* Those of `resources` that another node serves now. */
const char *drill_record_moved(const struct cluster *cluster, const char *resources,
			       const char *node, struct arena *arena);

/* The list for a person: members, then databases and storage, then other resources with a record. */
struct drill_record_row {
	enum drill_record_kind kind; /* DRILL_RECORD_NODE or DRILL_RECORD_RESOURCE */
	const char *entity; /* its name; a resource's id */
	struct drill_record failover;
	struct drill_record check; /* DRILL_RECORD_NODE only */
};
void drill_record_list(const struct cluster *cluster, int64_t now_ms, struct vec *out);

/* Describes the list, a line for each: "node1: failover 2 d ago (web was interrupted for 3.8 s); check never". Cleaned. */
void drill_record_lines(const struct cluster *cluster, int64_t now_ms, struct arena *arena,
			struct vec *lines);
