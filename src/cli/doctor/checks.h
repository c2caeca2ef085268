/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What holter can read and do on one host, and how to fix what it cannot. Pure. */

#pragma once

#include "base/reader_state.h"
#include "base/vec.h"
#include "cli/doctor/admin_socket.h"
#include "collectors/access.h"
#include "model/snapshot.h"

struct cluster;

/* X(ability, its code in JSON, whether it changes anything, title, what is lost without it) */
#define ABILITIES(X) \
	X(ABILITY_LOGIN, "login", false, "log in", "every fault that only this host shows") \
	X(ABILITY_SESSIONS, "ssh-sessions", false, "open enough ssh sessions", \
	  "faults of this host's VIPs and daemons") \
	X(ABILITY_PACKAGE, "node-package", false, "watch without disturbing health checks", NULL) \
	X(ABILITY_PACEMAKER, "read-pacemaker", false, "read Pacemaker's status", \
	  "failed resources, lost nodes and fencing, unless another host reports them") \
	X(ABILITY_CIB, "read-cib", false, "read the CIB", \
	  "wrong constraints and parameters, and VIP addresses, unless another host reports them") \
	X(ABILITY_COROSYNC, "read-corosync", false, "read corosync", \
	  "failed links and missing votes, unless another host reports them") \
	X(ABILITY_HAPROXY, "read-haproxy", false, "read HAProxy", \
	  "servers that are down, failing requests, and a hung HAProxy") \
	X(ABILITY_UNITS, "read-units", false, "read units and their logs", \
	  "why a service has failed, such as a full disk or an OOM kill") \
	X(ABILITY_BALANCER, "read-balancer", false, "read keepalived and haproxy.cfg", \
	  "a VIP that no host holds or two do, and a configuration that will not load") \
	X(ABILITY_DATABASE, "read-database", false, "check a database", \
	  "a server that passes its health check, but refuses or blocks writes") \
	X(ABILITY_ACT_PACEMAKER, "act-pacemaker", true, "move, stop and clean up resources", NULL) \
	X(ABILITY_JOBS, "act-jobs", true, "record a job's progress", NULL) \
	X(ABILITY_ACT_HAPROXY, "act-haproxy", true, "drain and enable servers", NULL) \
	X(ABILITY_RESTART, "act-restart", true, "restart units", NULL) \
	X(ABILITY_LOCK, "act-lock", true, "take the action lock, which keeps out other operators", \
	  NULL)

enum ability {
#define X(ability, ...) ability,
	ABILITIES(X)
#undef X
};

extern const struct ability_info {
	const char *code;
	bool acts;
	const char *title;
	const char *misses; /* NULL for an action */
} checks_abilities[];

enum fix_place {
	FIX_AS_ROOT = 0, /* commands for root on the host */
	FIX_HERE, /* commands for this user, on this machine */
	FIX_HAPROXY_CFG, /* lines for its global section */
	FIX_SSHD_CONFIG, /* lines that replace its settings */
	FIX_HOLTER_CONF, /* lines for its top level, on this machine */
};

#define CHECK_FIXES_MAX 4

struct doctor_check {
	enum ability ability;
	const char *title; /* these two are the ability's, unless the host lacks some software */
	const char *misses;
	const char *instance; /* of HAProxy, or NULL */
	int8_t works; /* TRI_... */
	const char *reason; /* NULL if it works */
	bool is_barred; /* the reason is the host's barrier */
	const char *warning; /* what else the fix allows, or NULL */
	enum fix_place place;
	const char *fixes[CHECK_FIXES_MAX];
	size_t fix_count; /* 0: no fix is known */
};

/* What a HAProxy has reported about its stats sockets. */
struct socket_level {
	bool is_page; /* see struct source */
	bool is_socket; /* otherwise it was not asked */
	bool by_sudo; /* actions need it */
	const char *polled; /* the source's address */
	const char *level; /* of the socket for actions; NULL: unknown */
	const char *error; /* why that did not respond, or NULL */
	struct admin_socket admin;
};

/* What came of running the node reader, and of reading logs with it. */
struct reader_check {
	enum reader_state state;
	const char *detail; /* of that state */
	const char *error; /* NULL: it has responded */
	bool has_units; /* it found a unit or container that listens on a port */
	bool has_containers;
	bool has_log; /* it returned a line of theirs */
};

struct lock_check {
	bool is_lease; /* trying that would write to the CIB */
	bool was_tried;
	const char *error; /* NULL: each directory could be locked */
};

struct doctor_host {
	const char *login; /* NULL: this machine */
	struct snapshot *snapshot; /* a reference: as read from this host alone */
	const struct cluster *cluster; /* likewise; valid only during checks_run() */
	struct socket_level *levels; /* one for each of its sources */
	const struct access *access; /* NULL: the query failed, or this machine is no node */
	const char *error; /* of that query, or NULL */
	struct reader_check reader; /* valid with `access` */
	struct lock_check lock;
	enum barrier barrier;
	bool needs_act_password; /* a role is enough for reading, but not for actions */
	bool acts_by_password; /* and an action would ask for it */
	bool lacks_session; /* sshd refused a session for that query */
	bool is_read_only; /* by holter.conf */
	bool has_database_login; /* likewise */
	bool has_live_pacemaker; /* its source is no file or custom command */
	bool finds_haproxy; /* its HAProxy source is `auto` */
	struct vec checks; /* struct doctor_check */
};

/* Whether any source of the host has responded. */
bool checks_has_data(const struct doctor_host *host);

/* Fills `host->checks`. What the host does not have gets none. */
void checks_run(struct doctor_host *host, struct arena *arena);
