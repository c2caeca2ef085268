/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The parts of a cluster that the data shows to exist, but that holter has no data of. An OK does not cover them, and must name them. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

struct cluster;
struct problems;

enum unchecked_part {
	UNCHECKED_PACEMAKER = 0,
	UNCHECKED_COROSYNC,
	UNCHECKED_HAPROXY,
	UNCHECKED_FILESYSTEMS,
	UNCHECKED_KEEPALIVED,
	UNCHECKED_HAPROXY_CONF,
	UNCHECKED_OPEN_REQUESTS,
	UNCHECKED_DENIALS,
	UNCHECKED_STANDBYS, /* a dead one may fail a role check just as a working one does */
	UNCHECKED_WRITES, /* only a database itself knows whether it accepts them */
	UNCHECKED_UNITS, /* and all else that takes the node reader */
	UNCHECKED_RABBITMQ,
	UNCHECKED_REPLICATION,
	UNCHECKED_CERTIFICATES,
	UNCHECKED_LINKS,
	UNCHECKED_FENCING_HISTORY,
	UNCHECKED_VIEWS, /* the nodes disagreed, and a single reading ended before it could confirm that */
	UNCHECKED_NODE_LOSS, /* the simulations have failed, or would take too long */
	UNCHECKED_PART_COUNT
};

struct unchecked {
	bool parts[UNCHECKED_PART_COUNT];
	bool has_reason[UNCHECKED_PART_COUNT]; /* each such server's report says why */
	size_t other_haproxies; /* if only some HAProxy instances are monitored: how many are not; else 0 */
	bool reads_idle; /* the monitored ones get no clients: the VIPs are on other nodes */
};

/* Both may be NULL. */
struct unchecked unchecked_find(const struct cluster *cluster, const struct problems *problems);

/* Fills `keys` with the parts as JSON has them, "haproxy". Returns their number. */
size_t unchecked_keys(const struct cluster *cluster, const struct problems *problems,
		      const char *keys[static UNCHECKED_PART_COUNT]);

/* How many more HAProxy instances Pacemaker runs than are monitored. */
size_t unchecked_count_haproxies(const struct cluster *cluster);
