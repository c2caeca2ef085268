/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Notices a change in the files that haproxy.cfg names, such as error pages, maps and certificates.
 * It only calls stat(), and leaves network and cluster file systems alone. */

#pragma once

#include <stdint.h>

#include "model/statement.h"

struct arena;
struct daemon_process;
struct haproxy_model;

struct haproxy_inputs_state {
	uint64_t stamp; /* differs after any change */
	int64_t removed_ms; /* when the last missing one went, by the wall clock; 0: none is missing */
};

struct haproxy_inputs {
	struct names files;
	struct haproxy_inputs_state state; /* one look behind, so that a deployment can finish */
	struct haproxy_inputs_state latest;
	int64_t looked_ms; /* monotonic */
};

/* Lists the files, and takes the first look. Those of a container are out of sight. `certificates`
 * is from renewals_list_files(). */
struct haproxy_inputs haproxy_inputs_find(const struct haproxy_model *model,
					  const struct daemon_process *process,
					  const struct names *certificates, struct arena *arena);

/* Takes another look if one is due. */
void haproxy_inputs_refresh(struct haproxy_inputs *inputs, struct arena *arena);
