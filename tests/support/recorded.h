/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Snapshots of recorded output, read by the collectors as if it had just come. */

#pragma once

#include <stddef.h>
#include <stdint.h>

#include "model/snapshot.h"

#define RECORDED_NOW_MS INT64_C(1795564800000) /* 2026-11-25 00:00 UTC, when most were made */

struct recorded {
	enum section_kind kind;
	const char *path;
	int exit_status; /* of the command that printed it */
	const char *stderr_path; /* what it said on standard error, or NULL */
};

/* One source a file, in their order; a file that the collector refuses is a failed source with its reason.
 * Paths are below tests/fixtures; the test fails where one cannot be read. */
struct snapshot *recorded_snapshot(const struct recorded *files, size_t count);

/* All data of a situation of the lab (its status, membership, HAProxy and CIB) at the time of its reading: `wall_ms`. */
struct snapshot *recorded_situation(const char *situation);

/* The cluster of a snapshot. Owns the snapshot. */
struct cluster *recorded_cluster(struct snapshot *snapshot);

/* Puts the CIB of a file below tests/fixtures into a snapshot. */
void recorded_cib(struct snapshot *snapshot, const char *path);

/* Puts the output of one node's tools, from a file below tests/fixtures, into a snapshot. */
void recorded_tools(struct snapshot *snapshot, const char *path);

/* Puts the servers' states of a file below tests/fixtures beside its source of this number. */
void recorded_server_states(struct snapshot *snapshot, size_t source, const char *path);
