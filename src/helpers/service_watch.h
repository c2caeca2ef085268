/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The services' part of the network document. Schedules the searches for daemons, listeners,
 * databases and calls. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "helpers/calls.h"
#include "helpers/certificate_watch.h"
#include "helpers/daemon_watch.h"
#include "helpers/datastore_watch.h"
#include "helpers/disk_watch.h"
#include "helpers/host_scan.h"
#include "helpers/listener_watch.h"
#include "helpers/log_watch.h"

/* Set the first member, and zero the rest. */
struct service_watch {
	const struct host_scan *scan;
	struct calls calls;
	struct daemon_watch inventory;
	struct listener_watch listeners;
	struct datastore_watch datastores;
	int64_t datastores_searched_ms; /* inventory.searched_ms at that time */
	struct disk_watch disks;
	struct log_watch logs;
	struct certificate_watch certificates;
	struct vec key_ports; /* uint16_t: see network_keys.ports */
	int64_t sampled_ms; /* monotonic, as all times below; 0: not yet */
	int64_t sample_pause_ms;
	int64_t sample_took_ms;
	int64_t calls_due_ms;
};

/* As daemon_watch_find(), even before the first report. */
const struct network_daemon *service_watch_find_daemon(struct service_watch *w,
						       const char *program);

/* `facts` must already have the addresses, proxies, VRRP instances and keys. */
void service_watch_report(struct service_watch *w, struct arena *arena,
			  struct network_facts *facts);
