/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What one node says of the cluster, to be held against what the others say: few facts, asked of its own
 * daemons. Strings as they were written, NULL where nothing was; numbers -1 where nothing was. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct cluster;
struct corosync;

struct opinion {
	const struct corosync *corosync; /* NULL: it did not answer */
	const char *corosync_error; /* then: why */
	bool corosync_hangs; /* then: its host answers, and corosync does not in time */
	const char *
		conf_error; /* then: the mistake in corosync.conf with which it cannot start; or NULL */

	const char *
		pacemaker_error; /* why Pacemaker did not answer, and nothing below is known; or NULL */
	int8_t quorate; /* as Pacemaker takes it */
	const char *dc; /* the node's id; NULL: there is none */
	int64_t admin_epoch;
	int64_t epoch;
	int64_t num_updates;
};

/* What it says, in words that are the same where two nodes say the same; the names are those of this cluster.
 * NULL where it says nothing of it. */
const char *opinion_members(const struct cluster *cluster, const struct opinion *opinion, char *out,
			    size_t size); /* "node1 node2" */
const char *opinion_quorum(const struct opinion *opinion); /* "quorum", "no quorum" */
const char *opinion_dc(const struct cluster *cluster, const struct opinion *opinion); /* "node1" */
/* "1.4": admin_epoch and epoch. What changes with each operation is no part of it. */
const char *opinion_version(const struct opinion *opinion, char *out, size_t size);

enum opinion_topic { OPINION_MEMBERS, OPINION_QUORUM, OPINION_DC, OPINION_VERSION };

/* One of the above. */
const char *opinion_describe(const struct cluster *cluster, const struct opinion *opinion,
			     enum opinion_topic topic, char *out, size_t size);

/* Equal for nodes that agree. The node must have an opinion on the topic. */
uint64_t opinion_digest(const struct opinion *opinion, enum opinion_topic topic);
