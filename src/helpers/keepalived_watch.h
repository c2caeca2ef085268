/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* keepalived's part of the network document: its processes, its configuration, and the state of
 * each VRRP instance. */

#pragma once

#include <ifaddrs.h>
#include <stdbool.h>
#include <stdint.h>

#include "base/bytes.h"
#include "helpers/adverts.h"
#include "helpers/conf_watch.h"
#include "helpers/host_scan.h"
#include "helpers/keepalived_log.h"

struct service_watch;

/* Set the first three members, set adverts.fd to -1, and zero the rest. */
struct keepalived_watch {
	const struct host_scan *scan;
	struct service_watch *services; /* remembers a keepalived that is down */
	bool alone; /* no other host is monitored */
	struct vrrp_instance *instances; /* in the scan's arena */
	size_t instance_count;
	struct keepalived_log log;
	struct conf_watch edits;
	struct adverts adverts;
	int64_t changed_ms; /* of its files, wall clock */
	int64_t drops_read_ms; /* monotonic: when instances[].is_dropping was set */
	bool is_expected;
	bool is_denied;
	struct bytes addresses; /* of the last report */
	int64_t moved_ms; /* monotonic: when they last changed */
};

/* Call it after each new scan. */
void keepalived_watch_search(struct keepalived_watch *w, const char *host);

/* Whether keepalived is configured, but has no process. */
bool keepalived_watch_is_missing(const struct keepalived_watch *w);

/* `facts` must already have the host's addresses. */
void keepalived_watch_report(struct keepalived_watch *w, const struct ifaddrs *interfaces,
			     struct arena *arena, struct network_facts *facts);

/* Whether an advert or a log that may still come would change the result of a single check. */
bool keepalived_watch_is_incomplete(const struct keepalived_watch *w,
				    const struct network_facts *facts);
