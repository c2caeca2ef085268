/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The state of a node's DRBD replica according to drbdsetup, on whichever nodes that was run. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct app;
struct app_node;

/* From the best to the worst. If the reports of several nodes differ, the worst counts. */
enum drbd_replica_state {
	REPLICA_UNKNOWN = 0,
	REPLICA_IN_SYNC, /* UpToDate, and Connected to the primary */
	REPLICA_RESYNCING,
	REPLICA_OUTDATED, /* it lacks data, and no resync is running */
	REPLICA_DISCONNECTED, /* from the primary; DRBD keeps trying to connect */
	REPLICA_DISKLESS, /* its backing disk has failed or was detached */
	REPLICA_STANDALONE, /* DRBD has stopped connecting: a split brain, or drbdadm disconnect */
	REPLICA_SPLIT_BRAIN, /* it is not connected, and a kernel has logged why */
};

struct drbd_replica {
	enum drbd_replica_state state;
	const char *disk; /* DRBD's word: "Outdated"; NULL if `state` is unknown */
	const char
		*connection; /* DRBD's word for the link that was judged: "Connecting"; or NULL */
	const char *suspended; /* why its I/O is blocked; NULL: it is not, or that is unknown */
	bool has_source; /* some peer is resyncing it */
	int32_t done; /* percent of a resync; -1: unknown */
	int64_t left_s; /* of a resync; -1: unknown */
	int64_t read_ms; /* when `state` was reported, by the wall clock; -1: unknown */
};

/* Whether drbdsetup was run on this node itself. */
bool drbd_replica_has_report(const struct app *a, const struct app_node *n);

/* `n` must have a running instance. A primary is judged by its disk, and by its link to another primary if there is one. */
struct drbd_replica drbd_replica_find(const struct app *a, const struct app_node *n);
