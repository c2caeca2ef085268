/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a host has installed and running, as a shell script reports it, so that the host needs nothing of holter's. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "config/dialect.h"
#include "model/statement.h"

struct arena;
struct haproxy_here;

/* For `sh -c`. It looks for HAProxy only if its first argument is not empty. The others are
 * volumes that may have the stats socket of a container, "file=PATH" for each known file, and
 * "helper=PATH" for each place where holter-haproxy-ask may be, to search with a sudo role. */
extern const char discovery_report_script[];

/* The part of the script that withholds variables: an awk program for the facts of one HAProxy, with its environment first. */
extern const char discovery_report_filter[];

struct discovery_report {
	bool has_pacemaker;
	bool has_corosync;
	bool has_keepalived; /* running or configured */
	bool is_cluster_unused; /* Pacemaker and corosync are at most installed */
	bool uses_haproxy; /* see model/network/daemon_use.h */
	bool has_pcs_0_10;
	enum dialect dialect; /* Pacemaker's unless exactly one of pcs and crmsh is installed */
	const struct haproxy_here *haproxy; /* the same socket may occur twice */
	size_t haproxy_count;
	bool has_hidden; /* a HAProxy process that this user cannot inspect */
	const char *volume_socket; /* in one of the volumes, even if its HAProxy is dead; or NULL */
	struct names removed; /* the known files that no longer exist */
};

/* Parses the script's output into `arena`. False if it is incomplete. */
bool discovery_report_parse(const char *text, size_t len, struct arena *arena,
			    struct discovery_report *out);
