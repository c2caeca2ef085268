/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Acknowledges a problem for every holter of this user on this host: `holter ack` and the console write the same file, and each
 * running console, wall and service looks at it every second. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"

struct arena;
struct cluster;
struct history;
struct site_id;

struct ack_request {
	const struct cluster *cluster; /* for the aliases of its nodes */
	const char *code;
	const char *subject; /* NULL: all subjects */
	int64_t until_ms; /* in the past: ends the acknowledgement */
	const char *by;
	const char *reason; /* or NULL */
};

/* Saves it. `*known`, which the caller owns, has all acknowledgements after that; `*notice` is NULL, or describes the
 * damage in the file. False with `err` on failure. */
bool acks_write(const char *cluster, const struct ack_request *ack, struct arena *arena,
		struct history **known, const char **notice, struct error *err);

/* The name for acks_write() and accepted_write(), of a cluster that is called `name`. */
const char *acks_claim_name(const struct site_id *site, const char *name, struct arena *arena);
