/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps a worker for each database and broker on this host, and collects their reports
 * (network_facts.datastores) without waiting for any server. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/vec.h"
#include "model/network/facts.h"

struct arena;

/* Zero-initialize it. */
struct datastore_watch {
	bool may_log_in; /* see datastore_target */
	struct arena *arena; /* of the last search */
	struct vec items;
	bool is_full; /* the last search left out a server */
};

/* Updates the list of servers from examined listeners, as struct listener. */
void datastore_watch_search(struct datastore_watch *watch, const struct vec *listeners);

/* Starts workers and takes their reports. Waits for a first report until a monotonic deadline. */
void datastore_watch_refresh(struct datastore_watch *watch, int64_t deadline_ms);

/* The facts are valid until the next search or refresh. */
void datastore_watch_report(const struct datastore_watch *watch, struct arena *arena,
			    struct network_facts *facts);

/* Whether a process is a server that must be able to write to its working directory. */
bool datastore_watch_needs_directory(const struct datastore_watch *watch, int64_t pid);
