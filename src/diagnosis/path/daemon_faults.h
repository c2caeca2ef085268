/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is wrong with a daemon that is running: a condition that a database reports, a role that
 * does not fit how clients use it, or a file system that refuses its writes. Pure. */

#pragma once

#include "diagnosis/path/serving_roles.h"
#include "model/application.h"
#include "model/problem.h"
#include "model/reason.h"

enum daemon_fault_flag {
	DAEMON_FAULT_HITS_WRITERS = 1 << 0, /* reads still work */
	DAEMON_FAULT_HITS_ALL_MEMBERS = 1 << 1, /* one member stops the writes on all */
	DAEMON_FAULT_TRANSIENT = 1 << 2, /* it shows for a moment while roles or members change */
	DAEMON_FAULT_FROM_PEERS = 1 << 3, /* the loss of another node can cause it */
	DAEMON_FAULT_FROM_DISK = 1 << 4, /* an unwritable file system can cause it */
	DAEMON_FAULT_OK_IN_BACKUP = 1 << 5, /* it is harmless on a server without clients */
};

struct daemon_fault_kind {
	enum problem_code code;
	enum reason_kind reason;
	enum hop_fault fault; /* FAULT_NONE: clients do not notice it */
	unsigned flags;
	enum datastore_condition_kind condition; /* if that shows it */
	const char *state; /* follows "NAME is"; NULL: the condition's label */
	const char *
		cause; /* with DAEMON_FAULT_HITS_ALL_MEMBERS: what precedes "on HOST"; NULL: that label */
	int64_t grave_from; /* a lower figure is a warning */
};

/* What would come of letting writes into a server. */
enum daemon_opening {
	DAEMON_OPENING_RISKY =
		0, /* another copy may be the primary, also one that holter cannot see */
	DAEMON_OPENING_EARLY, /* Pacemaker may be changing the roles */
	DAEMON_OPENING_SAFE,
};

struct daemon_fault {
	const struct daemon_fault_kind *kind;
	struct hosted_datastore datastore; /* its report is NULL for other daemons */
	const struct datastore_condition *condition; /* or NULL */
	const struct network_daemon *daemon; /* or NULL */
	const char *primary; /* the host of another server that accepts writes, or NULL */
	size_t database; /* the same number for all servers of one */
	size_t leaf; /* as in struct serving_role */
	size_t server;
	uint32_t hop;
	bool hits_clients;
	bool is_grave;
	enum daemon_opening opening;

	/* Set once it is reported as a problem. */
	enum mark mark;
	const char *summary; /* "disk alarm on db1 and db2" */
};

/* Appends the faults of a daemon, at most one for each problem code. They have no hops yet. */
void daemon_faults_find(const struct cluster *cluster, const struct vec *roles,
			const struct serving_role *role, struct vec *out);

static inline bool daemon_faults_has(const struct daemon_fault *fault, enum daemon_fault_flag flag)
{
	return (fault->kind->flags & flag) != 0;
}

/* Whether a change of roles may explain it. Galera's members have no roles to be read-only in. */
bool daemon_faults_may_pass(const struct daemon_fault *fault);

/* "Galera", or the program of another daemon. */
const char *daemon_faults_name(const struct daemon_fault *fault);

/* The mount point whose state explains it, or NULL. */
const char *daemon_faults_mount(const struct daemon_fault *fault);

/* If there is one: "full", "read-only". */
const char *daemon_faults_mount_state(const struct daemon_fault *fault);

/* Whether the application's server on this node reports a critical fault, which Pacemaker may miss.
 * Only a path that the rules have judged has such faults. `path` may be NULL. */
bool daemon_faults_is_impaired(const struct path *path, const struct application *application,
			       const char *node);

/* As application.takeover, but such a server does not count. */
enum application_takeover daemon_faults_takeover(const struct path *path,
						 const struct application *a);
