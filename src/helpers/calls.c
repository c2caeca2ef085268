/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Samples the connections of local daemons to learn which services each one calls. */

#include "helpers/calls.h"

#include <arpa/inet.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/files/descriptors.h"
#include "base/num.h"
#include "base/same.h"
#include "helpers/owner.h"
#include "helpers/owner_cache.h"
#include "helpers/proc/deadline.h"
#include "helpers/proc/process.h"
#include "helpers/unix_sockets.h"
#include "model/network/endpoints.h"
#include "model/network/tcp_table.h"

#define CALLS_MAX 256

/* Calls that were not seen for so long are forgotten. */
#define KEPT_DAYS 7

/* Linux gives clients their ports from here on by default, so a lower one is a server's. */
#define CLIENT_PORTS 32768

/* The search for a connection's process covers so much of each daemon. */
#define PROCESSES_MAX 256
#define FILES_MAX     4096
#define SEARCH_MS     1000 /* for all of them: it delays the heartbeat */

/* Glances at a table get one part in so many of the time: 0.3s of CPU in the first minute. */
#define GLANCE_PARTS_FIRST 20
#define GLANCE_PARTS_LAST  10000
#define GLANCE_PAUSE_MS    5

/* A daemon that listens. A connection belongs to it by its control group, if that has only one
 * service. Agents' daemons share a group, and UNIX sockets and older kernels report none: there, it
 * belongs to the daemon whose process or worker has it open. */
struct calls_caller {
	const char *group; /* NULL: it has none of its own */
	uint32_t group_id; /* 0: unknown */
	int64_t pid;
	size_t process_count;
	struct vec endpoints; /* struct network_endpoint */
};

struct calls_process {
	int64_t pid;
	size_t caller;
};

/* Each has its own share of the time, since that of TCP can be far longer. */
enum calls_table { CALLS_TCP, CALLS_UNIX, CALLS_TABLE_COUNT };

struct calls_index {
	struct arena *arena;
	struct vec callers;
	struct vec binds; /* struct network_endpoint: HAProxy's */
	bool is_served[UINT16_MAX + 1]; /* by port */
	struct vec processes; /* of the callers, once they are needed */
	bool has_processes;
	/* The last search's struct calls_connection; only for their inodes. */
	struct vec examined[CALLS_TABLE_COUNT];
	int64_t due_ms[CALLS_TABLE_COUNT]; /* monotonic: of the next glance */
};

/* One whose process has to be found. */
struct calls_connection {
	int64_t inode;
	struct network_endpoint to;
};

struct calls_search {
	struct calls *calls;
	struct arena *arena;
	struct vec connections;
	struct map seen; /* callers and their peers */
};

/* The list. */

/* A wildcard matches any address, since the VIP may be on another host. */
static bool calls_is_bound(const struct calls_index *index, const struct network_endpoint *to)
{
	VEC_FOREACH (const struct network_endpoint, bind, &index->binds) {
		if (facts_accepts(bind, to->address, to->port))
			return true;
	}
	return false;
}

static bool calls_is_same(const struct network_endpoint *a, const struct network_endpoint *b)
{
	return a->port == b->port && strcmp(a->address, b->address) == 0;
}

static bool calls_is_remote(const struct calls_index *index, const struct network_endpoint *to)
{
	return !endpoints_is_local(to) && !calls_is_bound(index, to);
}

static void calls_add(struct calls *calls, struct network_call call)
{
	if (calls->arena == NULL)
		calls->arena = arena_new();
	call.from.address = arena_strdup(calls->arena, call.from.address);
	call.to.address = arena_strdup(calls->arena, call.to.address);
	VEC_PUSH(&calls->items, struct network_call, call);
	if (endpoints_is_path(&call.to) && unix_sockets_follow(call.to.address))
		calls->has_new_socket = true;
}

/* A unit may connect to any number of hosts, so these get one entry per port. Half of the room is
 * reserved for HAProxy. */
static void calls_note(struct calls *calls, struct network_call call)
{
	const bool is_remote = calls_is_remote(calls->index, &call.to);
	size_t paths = 0;
	VEC_FOREACH (struct network_call, known, &calls->items) {
		paths += endpoints_is_path(&known->to);
		if (!calls_is_same(&known->from, &call.from) || known->to.port != call.to.port)
			continue;
		if (calls_is_same(&known->to, &call.to)) {
			known->day = call.day;
			return;
		}
		if (is_remote && calls_is_remote(calls->index, &known->to))
			return;
	}
	/* Some daemons name a socket after each worker, which must leave room for their databases. */
	if (endpoints_is_path(&call.to) && paths >= CALLS_MAX / 8)
		return;
	const bool is_bound = calls_is_bound(calls->index, &call.to);
	if (calls->items.count < (is_bound ? CALLS_MAX : CALLS_MAX / 2))
		calls_add(calls, call);
}

bool calls_recall(struct calls *calls, const char *text)
{
	struct arena *scratch = arena_new();
	char *rest = arena_strdup(scratch, text);
	const char *from = strsep(&rest, ",");
	const char *to = strsep(&rest, ",");
	struct network_call call;
	const bool is_valid = rest != NULL && endpoints_read(from, scratch, &call.from) &&
			      endpoints_read(to, scratch, &call.to) &&
			      num_i64(rest, 0, INT32_MAX, &call.day);
	if (is_valid && clock_wall_ms() / CLOCK_DAY_MS - call.day <= KEPT_DAYS)
		calls_add(calls, call);
	arena_free(scratch);
	return is_valid;
}

/* The callers. */

static bool calls_has_own_group(const struct owner *owner)
{
	return owner->group[0] != '\0' && (owner_is_service(owner) || owner->container != NULL);
}

/* HAProxy's connections are known from its configuration, and a launcher's are not its own. */
static bool calls_is_caller(const struct listener *listener, struct arena *arena)
{
	struct process process;
	if (!process_read(listener->pid, arena, &process))
		return owner_is_service(&listener->owner);
	return !same_text(process.name, "haproxy") &&
	       shared_unit_of_program(process.name) == SHARED_UNIT_NONE;
}

/* The kernel identifies a control group of version 2 by its inode. */
static uint32_t calls_find_group_id(const char *group, struct arena *arena)
{
	static const char *const mounts[] = { "/sys/fs/cgroup", "/sys/fs/cgroup/unified" };
	for (size_t i = 0; group[0] != '\0' && i < ARRAY_SIZE(mounts); i++) {
		struct stat info;
		if (stat(arena_printf(arena, "%s%s", mounts[i], group), &info) == 0)
			return (uint32_t)info.st_ino;
	}
	return 0;
}

static struct calls_caller *calls_get_caller(struct calls_index *index,
					     const struct listener *listener)
{
	const struct owner *owner = &listener->owner;
	const char *group = calls_has_own_group(owner) ? owner->group : NULL;
	VEC_FOREACH (struct calls_caller, known, &index->callers) {
		if (group != NULL ? same_text(known->group, group) : known->pid == listener->pid)
			return known;
	}
	VEC_ADD(&index->callers, struct calls_caller, .group = arena_strdup(index->arena, group),
		.group_id = calls_find_group_id(owner->group, index->arena), .pid = listener->pid);
	return vec_last(&index->callers, sizeof(struct calls_caller));
}

static void calls_index_listeners(struct calls_index *index)
{
	struct vec listeners = { 0 };
	owner_cache_list(&listeners);
	VEC_FOREACH (const struct listener, listener, &listeners) {
		struct network_endpoint at;
		if (!endpoints_read(listener->address, index->arena, &at))
			continue;
		index->is_served[at.port] = true;
		if (calls_is_caller(listener, index->arena))
			VEC_PUSH(&calls_get_caller(index, listener)->endpoints,
				 struct network_endpoint, at);
	}
	vec_done(&listeners);
}

static struct calls_index *calls_index_new(const struct network_facts *facts)
{
	struct arena *arena = arena_new();
	struct calls_index *index = arena_alloc(arena, sizeof(*index));
	index->arena = arena;
	for (size_t i = 0; i < facts->proxy_count; i++) {
		for (size_t k = 0; k < facts->proxies[i].bind_count; k++) {
			const struct network_endpoint *bind = &facts->proxies[i].binds[k];
			index->is_served[(uint16_t)bind->port] = true;
			VEC_ADD(&index->binds, struct network_endpoint,
				arena_strdup(arena, bind->address), bind->port);
		}
	}
	calls_index_listeners(index);
	return index;
}

static void calls_index_free(struct calls_index *index)
{
	if (index == NULL)
		return;
	VEC_FOREACH (struct calls_caller, caller, &index->callers)
		vec_done(&caller->endpoints);
	vec_done(&index->callers);
	vec_done(&index->binds);
	vec_done(&index->processes);
	for (size_t i = 0; i < CALLS_TABLE_COUNT; i++)
		vec_done(&index->examined[i]);
	arena_free(index->arena);
}

static void calls_index_processes(struct calls_index *index, struct arena *arena)
{
	struct calls_caller *callers = index->callers.items;
	struct map by_pid = { 0 };
	struct vec all = { 0 };
	index->has_processes = true;
	for (size_t i = 0; i < index->callers.count; i++) {
		if (callers[i].pid > 1)
			map_add(&by_pid, arena_printf(arena, "%" PRId64, callers[i].pid), i);
	}
	if (by_pid.used > 0)
		process_list(arena, &all);
	VEC_FOREACH (const struct process, process, &all) {
		const char *pid = arena_printf(arena, "%" PRId64, process->pid);
		const size_t parent =
			map_get(&by_pid, arena_printf(arena, "%" PRId64, process->parent));
		const size_t caller = map_add_or_get(&by_pid, pid, parent);
		if (caller != MAP_NONE && callers[caller].process_count++ < PROCESSES_MAX)
			VEC_ADD(&index->processes, struct calls_process, process->pid, caller);
	}
	vec_done(&all);
	map_done(&by_pid);
}

/* The connections. */

static void calls_credit(struct calls_search *s, const struct calls_caller *caller,
			 const struct network_endpoint *to)
{
	struct calls *calls = s->calls;
	const char *key = arena_printf(s->arena, "%p %s %" PRId64, (const void *)caller,
				       to->address, to->port);
	if (!map_add(&s->seen, key, 0))
		return;
	if (endpoints_is_path(to) && unix_sockets_is_facility(to->address, s->arena)) {
		if (calls->facilities.used < CALLS_MAX)
			map_add(&calls->facilities, arena_strdup(calls->arena, to->address), 0);
		return;
	}
	/* A daemon's own processes also talk to each other. */
	VEC_FOREACH (const struct network_endpoint, own, &caller->endpoints) {
		if (endpoints_is_local(to) && facts_accepts(own, to->address, to->port))
			return;
	}
	VEC_FOREACH (const struct network_endpoint, from, &caller->endpoints)
		calls_note(calls,
			   (struct network_call){ *from, *to, clock_wall_ms() / CLOCK_DAY_MS });
}

static struct network_endpoint calls_read_peer(const struct tcp_table_socket *one,
					       struct arena *arena)
{
	const uint32_t *words = one->peer_address;
	const bool is_mapped =
		one->is_ipv6 && words[0] == 0 && words[1] == 0 && words[2] == htonl(UINT16_MAX);
	char text[INET6_ADDRSTRLEN] = "";
	inet_ntop(one->is_ipv6 && !is_mapped ? AF_INET6 : AF_INET, is_mapped ? &words[3] : words,
		  text, sizeof(text));
	return (struct network_endpoint){ arena_strdup(arena, text), one->peer_port };
}

static bool calls_visit_tcp(void *user, const struct tcp_table_socket *one)
{
	struct calls_search *s = user;
	const struct calls_index *index = s->calls->index;
	bool may_be_of_caller = false;
	if (index->is_served[one->port] ||
	    (one->peer_port >= CLIENT_PORTS && !index->is_served[one->peer_port]))
		return true;
	VEC_FOREACH (const struct calls_caller, caller, &index->callers) {
		const bool is_known = one->group_id != 0 && caller->group_id != 0;
		if (is_known && one->group_id != caller->group_id)
			continue;
		if (is_known && caller->group != NULL) {
			const struct network_endpoint to = calls_read_peer(one, s->arena);
			calls_credit(s, caller, &to);
			return true;
		}
		may_be_of_caller = true;
	}
	if (may_be_of_caller)
		VEC_ADD(&s->connections, struct calls_connection, one->inode,
			calls_read_peer(one, s->arena));
	return true;
}

static void calls_visit_unix(void *user, const char *path, uint32_t inode)
{
	struct calls_search *s = user;
	if (map_get(&s->calls->facilities, path) == MAP_NONE)
		VEC_ADD(&s->connections, struct calls_connection, inode,
			{ arena_strdup(s->arena, path), 0 });
}

static int calls_by_inode(const void *a, const void *b)
{
	return num_cmp(&((const struct calls_connection *)a)->inode,
		       &((const struct calls_connection *)b)->inode);
}

static const struct calls_connection *calls_find_connection(const struct vec *sorted, int64_t inode)
{
	const struct calls_connection key = { .inode = inode };
	if (sorted->count == 0)
		return NULL;
	return bsearch(&key, sorted->items, sorted->count, sizeof(key), calls_by_inode);
}

static void calls_examine_process(struct calls_search *s, const struct calls_process *process)
{
	const struct calls_caller *callers = s->calls->index->callers.items;
	struct descriptors walk;
	descriptors_open(&walk, process_directory(process->pid, s->arena));
	for (size_t i = 0; i < FILES_MAX && descriptors_next(&walk); i++) {
		int64_t inode;
		if (!num_i64(walk.inode, 1, INT64_MAX, &inode))
			continue;
		const struct calls_connection *found =
			calls_find_connection(&s->connections, inode);
		if (found != NULL)
			calls_credit(s, &callers[process->caller], &found->to);
	}
	descriptors_close(&walk);
}

static bool calls_has_new_connection(const struct calls_search *s, const struct vec *examined)
{
	VEC_FOREACH (const struct calls_connection, one, &s->connections) {
		if (calls_find_connection(examined, one->inode) == NULL)
			return true;
	}
	return false;
}

static int64_t calls_schedule(const struct calls *calls, int64_t cost_us)
{
	const int64_t age_s = (clock_mono_ms() - calls->eager_ms) / CLOCK_SECOND_MS;
	const int64_t parts = MIN(GLANCE_PARTS_FIRST + age_s * age_s, GLANCE_PARTS_LAST);
	return clock_mono_ms() + MAX(cost_us * parts / 1000, GLANCE_PAUSE_MS);
}

static void calls_search(struct calls *calls, enum calls_table table)
{
	struct calls_index *index = calls->index;
	struct calls_search s = { .calls = calls, .arena = arena_new() };
	const int64_t begun_us = clock_cpu_us();
	if (table == CALLS_TCP)
		tcp_table_visit_from(TCP_TABLE_ESTABLISHED, CLIENT_PORTS, calls_visit_tcp, &s);
	else
		calls->is_cut |= !unix_sockets_visit_clients(calls_visit_unix, &s);
	vec_sort(&s.connections, sizeof(struct calls_connection), calls_by_inode);
	if (calls_has_new_connection(&s, &index->examined[table])) {
		if (!index->has_processes)
			calls_index_processes(index, s.arena);
		const int64_t end_ms = clock_mono_ms() + deadline_scale_ms(SEARCH_MS);
		VEC_FOREACH (const struct calls_process, process, &index->processes) {
			if (clock_mono_ms() >= end_ms) {
				calls->is_cut = true;
				break;
			}
			calls_examine_process(&s, process);
		}
	}
	vec_done(&index->examined[table]);
	index->examined[table] = s.connections;
	map_done(&s.seen);
	arena_free(s.arena);
	index->due_ms[table] = calls_schedule(calls, clock_cpu_us() - begun_us);
}

void calls_sample(struct calls *calls, const struct network_facts *facts)
{
	if (calls->arena == NULL)
		calls->arena = arena_new();
	if (calls->index == NULL || calls->has_new_socket)
		calls->eager_ms = clock_mono_ms();
	calls->has_new_socket = calls->is_cut = false;
	calls_index_free(calls->index);
	calls->index = calls_index_new(facts);
	calls_glance(calls);
}

void calls_glance(struct calls *calls)
{
	const struct calls_index *index = calls->index;
	calls->glance_ms = 0;
	if (index == NULL || index->callers.count == 0)
		return;
	for (enum calls_table table = 0; table < CALLS_TABLE_COUNT; table++) {
		if (clock_mono_ms() >= index->due_ms[table])
			calls_search(calls, table);
	}
	calls->glance_ms = MIN(index->due_ms[CALLS_TCP], index->due_ms[CALLS_UNIX]);
}
