/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The last state of a cluster in a saved CIB, a support archive or a recording. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/error.h"

struct settings;

struct saved_cluster {
	struct saved_history *history;
	struct replay_state *replay_state;
	struct cluster *cluster; /* has a CIB */
	int64_t at_ms; /* or CLOCK_UNKNOWN */
};

/* Takes over `history`, which `name` stands for. False with `err` if it has no configuration; there
 * is nothing to close then. */
bool saved_cluster_open(struct saved_cluster *saved, const struct settings *settings,
			struct saved_history *history, const char *name, struct error *err);
void saved_cluster_close(struct saved_cluster *saved);

/* The time of the last state. */
int64_t saved_cluster_last_ms(const struct saved_history *history);
