/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What corosync's libraries said at one moment, and how a record (model/corosync_wire.h) says it. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/bytes.h"

#define READING_LINKS     8 /* of knet */
#define READING_NAME      256
#define READING_NODES_MAX 512

struct reading_link {
	bool there;
	int enabled; /* 0, 1, or -1 not known, as all below */
	int connected;
	int64_t latency_us;
	int64_t down_count;
	char address[READING_NAME]; /* the peer's */
};

struct reading_node {
	uint32_t id;
	int member;
	int reachable;
	int64_t votes;
	uint32_t flags; /* VOTEQUORUM_INFO_… as that node has them; 0 where it was not asked */
	char name[READING_NAME];
	char addresses[READING_LINKS][READING_NAME]; /* "": none */
	struct reading_link links[READING_LINKS]; /* from this node to it */
};

struct reading {
	char cluster[READING_NAME];
	char provider[READING_NAME]; /* "": none configured */
	char transport[READING_NAME];
	char ring_id[64];
	uint32_t local;
	int quorate;
	uint32_t token_ms; /* 0: not known */
	uint32_t consensus_ms;
	int64_t expected_votes;
	int64_t highest_expected;
	int64_t total_votes;
	int64_t quorum;
	uint32_t flags; /* VOTEQUORUM_INFO_… */
	bool qdevice; /* configured or registered */
	char qdevice_model[READING_NAME];
	int64_t qdevice_votes; /* what it casts now */
	int64_t qdevice_expected;
	int qdevice_alive;
	int qdevice_casts;
	int qdevice_master_wins;
	struct reading_node *nodes;
	size_t node_count;
};

/* All unknown, with no node; reading_done() gives the memory back. */
void reading_init(struct reading *reading);
void reading_done(struct reading *reading);

/* The node of this id, new where it is not there yet; valid until the next new one. NULL where there are
 * too many. */
struct reading_node *reading_node(struct reading *reading, uint32_t id);

/* Appends the record. Without `measures` latencies are left out, which differ each time: two readings that
 * give the same text then say the same. */
void reading_write(const struct reading *reading, bool measures, struct bytes *out);

/* Appends the record that says why corosync is not reachable. */
void reading_write_error(const char *text, bool denied, struct bytes *out);

/* True where the latency of a link changed so much that a person would want to know: to its double or half,
 * and by at least a millisecond. */
bool reading_latency_moved(const struct reading *before, const struct reading *after);
