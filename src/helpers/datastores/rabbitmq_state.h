/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Derives a broker's alarms and partitions from its log, or from its replies. The formats are those
 * of RabbitMQ 3.10. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/statement.h"

/* More peers, and longer names, are left out. */
#define RABBITMQ_PEERS_MAX 16
#define RABBITMQ_NAME_SIZE 256

/* How much of the state is known. */
enum rabbitmq_coverage {
	RABBITMQ_UNKNOWN,
	RABBITMQ_PARTIAL, /* what it has is true, but there may be more */
	RABBITMQ_COMPLETE,
	RABBITMQ_STOPPED, /* only the Erlang VM is running */
};

struct rabbitmq_state {
	enum rabbitmq_coverage coverage;
	bool has_memory_alarm; /* its own, not another member's */
	bool has_disk_alarm;
	char peers[RABBITMQ_PEERS_MAX][RABBITMQ_NAME_SIZE]; /* on the other side of a partition */
	size_t peer_count;
};

/* Applies the log's next line, unless it is from before the process started. A log without lines of
 * level info shows neither recoveries nor restarts, so its coverage stays unknown. */
void rabbitmq_state_read_line(struct rabbitmq_state *state, const char *text, int64_t started_ms);

/* These take the atoms of rabbit_alarm:get_alarms() on `node`, and then those of
 * rabbit_node_monitor:partitions(). */
void rabbitmq_state_read_alarms(struct rabbitmq_state *state, struct names atoms, const char *node);
void rabbitmq_state_read_partitions(struct rabbitmq_state *state, struct names atoms);
