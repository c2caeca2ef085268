/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Schedules the node reader's scans for daemons, listeners, databases and their connections. */

#include "helpers/service_watch.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "helpers/datastore_servers.h"
#include "helpers/owner.h"
#include "helpers/owner_cache.h"
#include "helpers/proc/deadline.h"
#include "helpers/proc/output_read.h"
#include "helpers/socket_list.h"

/* Listeners and connections are sampled often at first, and after a listener has exited. */
#define SAMPLE_FIRST_MS 2000
#define SAMPLE_LAST_MS  120000

/* The pause is at least this many times as long as a sample took. */
#define SAMPLE_COST 10

/* A sample delays the heartbeat, and a container engine can hang. holter takes a host with keepalived for silent after 2.5s, and any other
 * one after 15s. */
#define SAMPLE_LIMIT_MS      8000
#define SAMPLE_VRRP_LIMIT_MS 1200

/* A single check waits 5s for the first document, unless it has --timeout. */
#define SAMPLE_FIRST_LIMIT_MS     3000
#define DATASTORES_FIRST_LIMIT_MS 3500
#define DATASTORES_LEAST_WAIT_MS  300

static void service_watch_limit_sample(const struct service_watch *w, int64_t limit_ms)
{
	if (w->sampled_ms == 0)
		limit_ms = w->scan->begun_ms + deadline_scale_ms(SAMPLE_FIRST_LIMIT_MS) -
			   clock_mono_ms();
	output_limit_programs(MAX(limit_ms, SAMPLE_VRRP_LIMIT_MS));
}

/* Keystone is the service that runs as the owner of its keys. Root would match any. */
static void service_watch_find_key_ports(struct service_watch *w, const struct network_keys *keys,
					 struct arena *arena)
{
	if (keys->count == 0 || keys->owner == 0)
		return;
	struct vec listeners = { 0 };
	owner_cache_list(&listeners);
	/* Without any, the search has run out of time. */
	if (listeners.count > 0)
		w->key_ports.count = 0;
	VEC_FOREACH (const struct listener, listener, &listeners) {
		struct network_endpoint at;
		if (owner_is_service(&listener->owner) &&
		    owner_has_user(&listener->owner, keys->owner, arena) &&
		    facts_read_endpoint(listener->address, arena, &at))
			VEC_PUSH(&w->key_ports, uint16_t, (uint16_t)at.port);
	}
	vec_done(&listeners);
}

static void service_watch_search_datastores(struct service_watch *w)
{
	const struct vec *listeners = owner_cache_last_list();
	if (listeners == NULL || w->datastores_searched_ms == w->inventory.searched_ms)
		return;
	w->datastores_searched_ms = w->inventory.searched_ms;
	if (datastore_servers_need_root(listeners))
		host_scan_as_root(w->scan);
	datastore_watch_search(&w->datastores, listeners);
}

/* Calls only explain a fault, so a busy host's first document does not wait for them. */
static void service_watch_sample_calls(struct service_watch *w, const struct network_facts *facts)
{
	const int64_t begun_ms = clock_mono_ms();
	if (begun_ms < w->calls_due_ms || (w->sampled_ms == 0 && socket_list_is_long()))
		return;
	calls_sample(&w->calls, facts);
	/* The daemon behind a UNIX socket has calls of its own. */
	if (w->calls.has_new_socket) {
		daemon_watch_refresh(&w->inventory, &w->scan->daemons.keepalived);
		listener_watch_search(&w->listeners);
		calls_sample(&w->calls, facts);
	}
	w->calls_due_ms = begun_ms + socket_list_pause_ms(begun_ms);
}

void service_watch_report(struct service_watch *w, struct arena *arena, struct network_facts *facts)
{
	const int64_t begun_ms = clock_mono_ms();
	const int64_t pause_ms = MAX(w->sample_pause_ms, SAMPLE_COST * w->sample_took_ms);
	service_watch_limit_sample(w, facts->instance_count > 0 ? SAMPLE_VRRP_LIMIT_MS
								: SAMPLE_LIMIT_MS);
	const bool has_changed = daemon_watch_refresh(&w->inventory, &w->scan->daemons.keepalived);
	if (owner_cache_needs_root())
		host_scan_as_root(w->scan);
	const bool is_first = w->sampled_ms == 0;
	const int64_t datastores_ms = deadline_scale_ms(DATASTORES_FIRST_LIMIT_MS);
	service_watch_search_datastores(w);
	datastore_watch_refresh(&w->datastores, 0);
	if (has_changed)
		listener_watch_search(&w->listeners);
	if (begun_ms - w->sampled_ms >= pause_ms ||
	    (w->calls.has_new_socket && begun_ms >= w->calls_due_ms)) {
		listener_watch_search(&w->listeners);
		service_watch_sample_calls(w, facts);
		service_watch_find_key_ports(w, &facts->keys, arena);
		w->sampled_ms = clock_mono_ms();
		w->sample_took_ms = w->sampled_ms - begun_ms;
		w->sample_pause_ms =
			MIN(MAX(w->sample_pause_ms * 5 / 4, SAMPLE_FIRST_MS), SAMPLE_LAST_MS);
	}
	if (listener_watch_report(&w->listeners, arena, facts))
		w->sample_pause_ms = SAMPLE_FIRST_MS;
	output_limit_programs(0);
	if (is_first)
		datastore_watch_refresh(&w->datastores,
					MAX(w->scan->begun_ms + datastores_ms,
					    clock_mono_ms() + DATASTORES_LEAST_WAIT_MS));
	datastore_watch_report(&w->datastores, arena, facts);
	disk_watch_refresh(&w->disks, &w->inventory.pids, &w->datastores);
	daemon_watch_report(&w->inventory, &w->disks, arena, facts);
	log_watch_report(&w->logs, w->scan, arena, facts);
	certificate_watch_report(&w->certificates, arena, facts);
	facts->keys.ports = w->key_ports.items;
	facts->keys.port_count = w->key_ports.count;
	facts->calls = w->calls.items.items;
	facts->call_count = w->calls.items.count;
	facts->reached[FACTS_LIMIT_CALLS] = w->calls_due_ms == 0 || w->calls.is_cut;
}

const struct network_daemon *service_watch_find_daemon(struct service_watch *w, const char *program)
{
	if (w->sampled_ms == 0) {
		service_watch_limit_sample(w, SAMPLE_FIRST_LIMIT_MS);
		daemon_watch_refresh(&w->inventory, &w->scan->daemons.keepalived);
		output_limit_programs(0);
	}
	return daemon_watch_find(&w->inventory, program);
}
