/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is wrong with a daemon that is running: a condition that a database reports, a role that does
 * not fit its duty, or a file system that refuses its writes. Pure. */

#pragma once

#include "diagnosis/path/duties.h"
#include "model/problem.h"
#include "model/reason.h"

enum ailment_trait {
	AILS_WRITERS = 1 << 0, /* reads still work */
	AILS_ALL_MEMBERS = 1 << 1, /* one member stops the writes on all */
	AILS_IN_SWITCHOVER = 1 << 2, /* it shows for a moment while roles or members change */
	AILS_WITH_PEERS = 1 << 3, /* the loss of another node can cause it */
	AILS_FOR_DISK = 1 << 4, /* an unwritable file system can cause it */
	AILS_IN_BACKUP = 1 << 5, /* it is harmless on a server without clients */
};

struct ailment_kind {
	enum problem_code code;
	enum reason_kind reason;
	enum hop_fault fault; /* FAULT_NONE: clients do not notice it */
	unsigned traits;
	enum store_condition_kind condition; /* if that shows it */
	const char *state; /* follows "NAME is"; NULL: the condition's label */
	const char *cause; /* with AILS_ALL_MEMBERS: what precedes "on HOST"; NULL: that label */
	int64_t grave_from; /* a lower figure is a warning */
};

struct ailment {
	const struct ailment_kind *kind;
	struct hosted_store store; /* its report is NULL for other daemons */
	const struct store_condition *condition; /* or NULL */
	const struct network_daemon *daemon; /* or NULL */
	const char *primary; /* the host of another server that accepts writes, or NULL */
	size_t database; /* the same number for all servers of one */
	size_t leaf; /* as in struct duty */
	size_t server;
	uint32_t hop;
	bool hits_clients;
	bool is_grave;
	bool may_write; /* that is known not to make it a second primary */

	/* Set once it is reported as a problem. */
	enum mark mark;
	const char *summary; /* "disk alarm on db1 and db2" */
};

/* Appends the ailments of a daemon, at most one for each problem code. They have no hops yet. */
void ailments_find(const struct cluster *cluster, const struct vec *duties, const struct duty *duty,
		   struct vec *out);

static inline bool ailments_has(const struct ailment *ailment, enum ailment_trait trait)
{
	return (ailment->kind->traits & trait) != 0;
}

/* Whether a change of roles may explain it. Galera's members have no roles to be read-only in. */
bool ailments_may_pass(const struct ailment *ailment);

/* "Galera", or the program of another daemon. */
const char *ailments_name(const struct ailment *ailment);

/* The mount point whose state explains it, or NULL. */
const char *ailments_mount(const struct ailment *ailment);

/* If there is one: "full", "read-only". */
const char *ailments_mount_state(const struct ailment *ailment);
