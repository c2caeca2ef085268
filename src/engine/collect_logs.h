/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Collects the history of a live cluster: the scheduler inputs and logs of each node since a given time, and the CIB
 * and the fencing history from one node. Changes nothing. */

#pragma once

#include <stdint.h>

#include "base/error.h"
#include "base/vec.h"

struct arena;
struct cluster_settings;
struct network;
struct saved_history;
struct settings;

enum collect_wish {
	GATHER_ALL = 0, /* for a time line; includes the last change of each server, from HAProxy */
	GATHER_INPUTS, /* scheduler inputs only */
	GATHER_ACTIONS, /* actions taken with holter, as far as the journals are readable */
	GATHER_CONFIGURATION, /* the CIB, the configuration of each node (parsers/machine.h) and HAProxy's certificates */
	GATHER_WISH_COUNT
};

/* Asks this machine or the hosts of the cluster's source, and its other hosts, in an event loop of its own. Adds a note for each answer
 * that did not come in time. Returns NULL with `err` if the source cannot be asked. */
struct saved_history *collect_history(const struct settings *settings,
				      const struct cluster_settings *cluster,
				      enum collect_wish wish, int64_t since_ms, struct error *err);

struct collect_site {
	const struct network *network; /* says which files each host's daemons load */
	struct arena *arena;
	struct vec haproxy_files; /* gets struct loaded_file, by host and in HAProxy's order */
};

/* The same for GATHER_CONFIGURATION. The saved history has /etc/haproxy only of those hosts that
 * have not reported HAProxy's files. */
struct saved_history *collect_configuration(const struct settings *settings,
					    const struct cluster_settings *cluster,
					    struct collect_site *site, struct error *err);
