/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* HAProxy's part of the network document: its processes, its unit and its configuration. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "helpers/conf_watch.h"
#include "helpers/declared_watch.h"
#include "helpers/haproxy_inputs.h"
#include "helpers/haproxy_unit.h"
#include "helpers/host_scan.h"
#include "helpers/old_haproxy.h"

struct service_watch;

/* The last attempt to run `haproxy -c`. */
struct haproxy_watch_attempt {
	bool is_made;
	uint64_t stamp; /* of the inputs at that time */
	int64_t ended_ms; /* monotonic */
	int64_t pause_ms; /* before the next one */
};

/* What is known of HAProxy's configuration since it last changed. */
struct haproxy_watch_conf {
	struct arena *arena;
	const char *file; /* the first one, or NULL */
	struct daemon_process start; /* how its last process was started */
	int64_t changed_ms;
	struct haproxy_inputs inputs;
	struct haproxy_watch_attempt attempt;
	bool is_judged; /* HAProxy has loaded or checked it */
	const char *error;
	const struct network_proxy *parsed;
	struct network_proxy *proxies; /* the same, with the maps in their `routing` */
	size_t proxy_count;
	struct names certificates;
	bool logs_requests;
	bool sets_no_limit;
	bool is_sample;
	pid_t worker; /* the newest process; 0: none */
};

/* The unit that starts HAProxy. */
struct haproxy_watch_unit {
	struct arena *arena;
	struct haproxy_unit found; /* its name is NULL if there is none */
	const char *failure;
	pid_t master; /* at the last query; 0: none */
	int64_t due_ms; /* of the next one, monotonic */
	int64_t pause_ms;
};

/* Set the first four members, and zero the rest. */
struct haproxy_watch {
	const struct host_scan *scan;
	struct service_watch *services; /* remembers an HAProxy that is down */
	const char *socket; /* the stats socket that holter reads, or NULL */
	bool is_discovered; /* the user has not named that socket */
	bool is_forwarded; /* another program listens there */
	bool is_expected; /* some search has found it in use */
	struct haproxy_watch_conf conf;
	struct haproxy_watch_unit unit;
	struct old_haproxy old;
	struct conf_watch edits;
	struct declared_watch declarations;
	struct vec dead_ends; /* struct network_dead_end, with strings in the scan's arena */
	struct names conf_paths; /* also in that arena */
	struct names renewed; /* likewise */
	const struct declared_proxy *declared; /* likewise; NULL: none */
};

/* Call it after each new scan. */
void haproxy_watch_search(struct haproxy_watch *w, struct arena *arena);

/* Whether HAProxy is configured, but has no process. */
bool haproxy_watch_is_missing(const struct haproxy_watch *w);

void haproxy_watch_report(struct haproxy_watch *w, struct arena *arena,
			  struct network_facts *facts);
