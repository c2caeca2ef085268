/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What holter can read and do on one host, and how to fix what it cannot. Pure. */

#pragma once

#include "base/vec.h"
#include "cli/doctor/admin_socket.h"
#include "collectors/access.h"
#include "model/snapshot.h"

/* X(ability, its code in JSON, whether it changes anything, title, what is lost without it) */
#define ABILITIES(X) \
	X(ABILITY_LOGIN, "login", false, "log in", "every fault that only this host shows") \
	X(ABILITY_SESSIONS, "ssh-sessions", false, "open enough ssh sessions", \
	  "faults of this host's VIPs and daemons") \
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
	X(ABILITY_BALANCER, "read-balancer", false, "read keepalived and edits to haproxy.cfg", \
	  "a backup that cannot take over the VIP, and a configuration that will not load") \
	X(ABILITY_ACT_PACEMAKER, "act-pacemaker", true, "move, stop and clean up resources", NULL) \
	X(ABILITY_JOBS, "act-jobs", true, "record a job's progress", NULL) \
	X(ABILITY_ACT_HAPROXY, "act-haproxy", true, "drain and enable servers", NULL) \
	X(ABILITY_RESTART, "act-restart", true, "restart HAProxy, keepalived and containers", NULL)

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
};

#define CHECK_FIXES_MAX 4

struct doctor_check {
	enum ability ability;
	const char *instance; /* of HAProxy, or NULL */
	int8_t works; /* TRI_... */
	const char *reason; /* NULL if it works */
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

struct doctor_host {
	const char *login; /* NULL: this machine */
	struct snapshot *snapshot; /* a reference: as read from this host alone */
	struct socket_level *levels; /* one for each of its sources */
	const struct access *access; /* NULL: the query failed, or this machine is no node */
	const char *error; /* of that query, or NULL */
	bool lacks_session; /* sshd refused a session for that query */
	bool is_read_only; /* by holter.conf */
	bool has_live_pacemaker; /* its source is no file or custom command */
	bool finds_haproxy; /* its HAProxy source is `auto` */
	struct vec checks; /* struct doctor_check */
};

/* Whether any source of the host has responded. */
bool checks_has_data(const struct doctor_host *host);

/* Fills `host->checks`. What the host does not have gets none. */
void checks_run(struct doctor_host *host, struct arena *arena);
