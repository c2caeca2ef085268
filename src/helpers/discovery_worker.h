/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Spares a host the script of engine/discovery_report.c, which starts dozens of processes, while its
 * HAProxy processes, default configuration and UNIX sockets stay the same. */

#pragma once

#include <stdint.h>

#include "helpers/worker.h"

/* The host when a query was last declined, just before the script ran. Zero-initialize it. */
struct discovery_worker {
	uint64_t stamp;
	int64_t expires_ms; /* monotonic */
};

/* `user` is a struct discovery_worker. Prints CHANNEL_UNCHANGED, or declines. */
enum channel_reply discovery_worker_answer(void *user, struct bytes *out);
