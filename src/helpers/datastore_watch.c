/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Starts and supervises one worker process for each local database or broker. */

#include "helpers/datastore_watch.h"

#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/num.h"
#include "helpers/datastore_worker.h"
#include "model/profile.h"

/* Each one takes a process. */
#define SERVERS_MAX 32

struct watched_datastore {
	struct datastore_server server; /* zeros: it is gone, and only its worker is left */
	pid_t worker; /* 0: none */
	int fd; /* of that worker */
	bool is_restarting; /* that worker was told to exit, and the report is still good */
	int64_t due_ms; /* monotonic: no worker starts before this */
	struct arena *arena; /* of the report */
	const struct datastore_report *report; /* or NULL */
};

static uint64_t datastore_watch_stamp(const struct datastore_server *server)
{
	uint64_t stamp = 0;
	for (size_t i = 0; i < server->socket_count; i++)
		stamp += hash_text((uint64_t)server->sockets[i].at.port,
				   server->sockets[i].at.address);
	return stamp;
}

/* Moves the item's server out of `found`. A worker knows only the sockets that it started with. */
static void datastore_watch_update(struct watched_datastore *item, const struct vec *found)
{
	struct datastore_server now = { 0 };
	VEC_FOREACH (struct datastore_server, server, found) {
		if (server->pid == item->server.pid) {
			now = *server;
			server->kind = NULL;
		}
	}
	if (item->worker != 0 &&
	    datastore_watch_stamp(&now) != datastore_watch_stamp(&item->server)) {
		shutdown(item->fd, SHUT_WR);
		item->is_restarting = true;
	}
	item->server = now;
}

void datastore_watch_search(struct datastore_watch *watch, const struct vec *listeners)
{
	struct arena *arena = arena_new();
	struct vec found = { 0 };
	struct vec items = { 0 };
	datastore_servers_find(listeners, arena, &found);
	VEC_FOREACH (struct watched_datastore, item, &watch->items) {
		datastore_watch_update(item, &found);
		if (item->server.kind != NULL || item->worker != 0)
			VEC_PUSH(&items, struct watched_datastore, *item);
		else
			arena_free(item->arena);
	}
	watch->is_full = false;
	VEC_FOREACH (const struct datastore_server, server, &found) {
		if (server->kind == NULL)
			continue;
		watch->is_full = items.count >= SERVERS_MAX;
		if (!watch->is_full)
			VEC_ADD(&items, struct watched_datastore, .server = *server);
	}
	vec_done(&found);
	vec_done(&watch->items);
	arena_free(watch->arena);
	watch->items = items;
	watch->arena = arena;
}

static void datastore_watch_reap(struct watched_datastore *item)
{
	if (waitpid(item->worker, NULL, WNOHANG) == 0)
		return;
	close(item->fd);
	if (!item->is_restarting) {
		item->report = NULL;
		item->due_ms = clock_mono_ms() + DATASTORE_WORKER_POLL_MS;
	}
	item->worker = 0;
	item->is_restarting = false;
}

static void datastore_watch_receive(struct watched_datastore *item)
{
	static char packet[DATASTORE_WORKER_PACKET_MAX];
	ssize_t len;
	while ((len = recv(item->fd, packet, sizeof(packet), MSG_DONTWAIT)) > 0) {
		struct network_facts facts;
		struct error err;
		arena_free(item->arena);
		item->arena = arena_new();
		item->report = facts_read(packet, (size_t)len, item->arena, &facts, &err)
				       ? facts.datastores
				       : NULL;
	}
	if (len == 0)
		datastore_watch_reap(item);
}

void datastore_watch_refresh(struct datastore_watch *watch, int64_t deadline_ms)
{
	VEC_FOREACH (struct watched_datastore, item, &watch->items) {
		if (item->worker == 0 && item->server.kind != NULL &&
		    clock_mono_ms() >= item->due_ms)
			item->worker =
				datastore_worker_start(&item->server, watch->may_log_in, &item->fd);
	}
	VEC_FOREACH (struct watched_datastore, item, &watch->items) {
		struct pollfd input = { .fd = item->fd, .events = POLLIN };
		if (item->worker == 0)
			continue;
		const int64_t left_ms = deadline_ms - clock_mono_ms();
		if (item->report == NULL && left_ms > 0)
			poll(&input, 1, (int)left_ms);
		datastore_watch_receive(item);
	}
}

static int datastore_watch_by_port(const void *a, const void *b)
{
	const struct datastore_report *x = a;
	const struct datastore_report *y = b;
	return x->port != y->port ? num_cmp(&x->port, &y->port) : strcmp(x->address, y->address);
}

void datastore_watch_report(const struct datastore_watch *watch, struct arena *arena,
			    struct network_facts *facts)
{
	struct datastore_report *all = arena_array(arena, watch->items.count, sizeof(*all));
	size_t count = 0;
	VEC_FOREACH (const struct watched_datastore, item, &watch->items) {
		if (item->server.kind == NULL)
			continue;
		all[count] = item->report != NULL ? *item->report
						  : datastore_worker_blank_report(&item->server);
		all[count++].is_undecided |= item->report == NULL && item->worker != 0;
	}
	qsort(all, count, sizeof(*all), datastore_watch_by_port);
	facts->datastores = all;
	facts->datastore_count = count;
	facts->reached[FACTS_LIMIT_DATASTORES] = watch->is_full;
}

static bool datastore_watch_fails_to_save(const struct datastore_report *report)
{
	for (size_t i = 0; report != NULL && i < report->condition_count; i++) {
		const enum datastore_condition_kind kind = report->conditions[i].kind;
		if (kind == DATASTORE_CANNOT_SAVE || kind == DATASTORE_SAVE_FAILING)
			return true;
	}
	return false;
}

bool datastore_watch_needs_directory(const struct datastore_watch *watch, int64_t pid)
{
	VEC_FOREACH (const struct watched_datastore, item, &watch->items) {
		if (item->server.kind == NULL || item->server.pid != pid)
			continue;
		/* A cache may never write. */
		return !profile_has(profile_of_name(item->server.kind->profile),
				    PROFILE_IN_MEMORY) ||
		       datastore_watch_fails_to_save(item->report);
	}
	return false;
}
