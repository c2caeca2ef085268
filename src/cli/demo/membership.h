/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A corosync that is not there: what corosync-quorumtool -s, corosync-cfgtool -n and corosync-cfgtool -s
 * of corosync 3.1.7 print one after the other on one node of a cluster with two knet links. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define MEMBERSHIP_LINKS 2

struct bytes;

struct membership_node {
	const char *name; /* borrowed */
	const char *addresses[MEMBERSHIP_LINKS]; /* borrowed */
	bool member;
	bool link_down[MEMBERSHIP_LINKS]; /* this link to it is cut */
};

struct membership {
	const struct membership_node *nodes; /* node ids are 1, 2, … in this order */
	size_t node_count;
	uint64_t ring_seq; /* grows with each change of membership */
};

/* Appends what the tools print on the first member; nothing where there is none. `now_ms`: wall clock. */
void membership_write(const struct membership *membership, int64_t now_ms, struct bytes *out);
