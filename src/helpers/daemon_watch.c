/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Maintains the list of a host's daemons, and rescans only when something may have changed. */

#include "helpers/daemon_watch.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/times.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/container_engine.h"
#include "helpers/daemon_files.h"
#include "helpers/disk_watch.h"
#include "helpers/owner.h"
#include "helpers/owner_cache.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/stopped_daemons.h"
#include "model/network/endpoints.h"
#include "model/units/services.h"
#include "model/units/unit_name.h"

/* After a change, searches repeat less and less often: a unit takes a moment to fail, and a daemon
 * to write its pid file. One that is missing may be removed at any time. */
#define PAUSE_FIRST_MS   1500
#define PAUSE_GROWTH     3
#define PAUSE_MISSING_MS 20000
#define PAUSE_LAST_MS    300000

/* From this pause on, a routine search needs a sign that a unit or a container has changed. Some
 * changes leave none, such as `systemctl reset-failed`, so the list also has a maximum age. */
#define PAUSE_SETTLED_MS 60000
#define AGE_MAX_MS       600000

/* Where ports open and close all the time, searches get this fraction of a core, after a burst. */
#define CPU_PARTS    100
#define CPU_BURST_MS INT64_C(10000)

/* One socket, or keepalived without any. */
struct found_daemon {
	struct network_daemon daemon;
	struct network_socket socket; /* without an address: none */
	int64_t pid;
};

struct daemon_search {
	struct arena *arena;
	struct vec found;
	struct vec pid_files; /* const char * */
	bool has_pid_files;
};

void daemon_watch_recall(struct daemon_watch *watch, const char *text)
{
	struct network_daemon daemon;
	if (watch->arena == NULL)
		watch->arena = arena_new();
	if (!facts_read_recall(text, watch->arena, &daemon) || !unit_name_is_valid(daemon.unit) ||
	    !unit_name_is_valid(daemon.container))
		return;
	daemon.shared_unit = shared_unit_of_name(daemon.unit);
	VEC_PUSH(&watch->daemons, struct network_daemon, daemon);
	watch->remembered++;
}

static struct network_daemon daemon_watch_describe(struct daemon_search *s,
						   const struct listener *listener)
{
	const struct owner *owner = &listener->owner;
	struct network_daemon daemon = {
		.container = owner->container,
		.engine = owner->engine,
		.state = LISTENER_RUNNING,
		.is_clustered = owner_is_pacemaker(owner) || owner->is_controlled,
	};
	/* The name of a scope changes with each start. */
	if (owner_is_unit(owner->unit) && !service_is_pacemaker_unit(owner->unit)) {
		daemon.unit = owner->unit;
		daemon.aliases = owner->aliases;
		daemon.shared_unit = owner->shared_unit;
	}
	const int64_t pid = owner_find_process(listener);
	if (pid == 0)
		return daemon;
	daemon_files_describe(pid, s->arena, &daemon);
	if (daemon.logs.count == 0 && owner->output != NULL)
		daemon.logs = (struct names){
			arena_copy(s->arena, &owner->output, 1, sizeof(owner->output)), 1
		};

	const char *resource = process_find_resource(pid, s->arena);
	if (resource != NULL) {
		daemon.resource = arena_strndup(s->arena, resource, strcspn(resource, ":"));
		daemon.is_clustered = true;
	} else if (owner->engine == NULL &&
		   (daemon.unit == NULL || daemon.shared_unit != SHARED_UNIT_NONE)) {
		if (!s->has_pid_files)
			daemon_files_list_pid_files(s->arena, &s->pid_files);
		s->has_pid_files = true;
		daemon_files_match_pid_files(pid, &s->pid_files, s->arena, &daemon);
	}
	return daemon;
}

static const struct found_daemon *daemon_watch_find_daemon(const struct daemon_search *s,
							   int64_t pid)
{
	VEC_FOREACH (const struct found_daemon, daemon, &s->found) {
		if (pid != 0 && daemon->pid == pid)
			return daemon;
	}
	return NULL;
}

static void daemon_watch_add_socket(struct daemon_search *s, const struct listener *listener)
{
	struct found_daemon one = { .pid = owner_find_process(listener) };
	if (!owner_read_socket(listener, s->arena, &one.socket) &&
	    !endpoints_read(listener->address, s->arena, &one.socket.at))
		return;
	const struct found_daemon *sibling = daemon_watch_find_daemon(s, one.pid);
	one.daemon = sibling != NULL ? sibling->daemon : daemon_watch_describe(s, listener);
	VEC_PUSH(&s->found, struct found_daemon, one);
}

static void daemon_watch_add_keepalived(struct daemon_search *s,
					const struct daemon_process *process)
{
	const struct listener owned = owner_of_process(process->pid, s->arena);
	struct found_daemon one = { .daemon = daemon_watch_describe(s, &owned),
				    .pid = process->pid };
	one.daemon.program = "keepalived"; /* whatever its process_name is */
	VEC_PUSH(&s->found, struct found_daemon, one);
}

static const char *daemon_watch_first(const struct names *names)
{
	return names->count > 0 ? names->items[0] : NULL;
}

/* Processes that compare equal, such as workers with SO_REUSEPORT, are one daemon. */
static int daemon_watch_by_identity(const void *a, const void *b)
{
	const struct network_daemon *x = a;
	const struct network_daemon *y = b;
	const char *const pairs[][2] = {
		{ x->unit, y->unit },
		{ x->container, y->container },
		{ x->resource, y->resource },
		{ x->program, y->program },
		{ daemon_watch_first(&x->configs), daemon_watch_first(&y->configs) },
		{ daemon_watch_first(&x->pid_files), daemon_watch_first(&y->pid_files) },
		{ x->directory, y->directory },
	};
	int order = 0;
	for (size_t i = 0; order == 0 && i < ARRAY_SIZE(pairs); i++)
		order = strcmp(text_or(pairs[i][0], ""), text_or(pairs[i][1], ""));
	return order;
}

static int daemon_watch_by_socket(const void *a, const void *b)
{
	const struct found_daemon *x = a;
	const struct found_daemon *y = b;
	int order = daemon_watch_by_identity(&x->daemon, &y->daemon);
	if (order == 0)
		order = num_cmp(&x->socket.at.port, &y->socket.at.port);
	if (order == 0)
		order = strcmp(text_or(x->socket.at.address, ""),
			       text_or(y->socket.at.address, ""));
	return order != 0 ? order : (int)x->socket.family - (int)y->socket.family;
}

static void daemon_watch_group(struct daemon_search *s, struct daemon_watch *found)
{
	vec_sort(&s->found, sizeof(struct found_daemon), daemon_watch_by_socket);
	struct network_socket *next = arena_array(s->arena, s->found.count, sizeof(*next));
	struct network_daemon *daemon = NULL;
	VEC_FOREACH (const struct found_daemon, one, &s->found) {
		if (daemon == NULL || daemon_watch_by_identity(daemon, &one->daemon) != 0) {
			VEC_PUSH(&found->pids, int64_t, one->pid);
			daemon = vec_push(&found->daemons, sizeof(*daemon));
			*daemon = one->daemon;
			daemon->sockets = next;
		} else if (daemon_watch_by_socket(one - 1, one) == 0) {
			continue;
		}
		if (one->socket.at.address != NULL) {
			*next++ = one->socket;
			daemon->socket_count++;
		}
	}
}

/* Replaces the lists with copies of those of `found`. A document makes the deep copy. */
static void daemon_watch_keep(struct daemon_watch *watch, const struct daemon_watch *found)
{
	struct network_facts facts = { .daemons = found->daemons.items,
				       .daemon_count = found->daemons.count };
	const int64_t *pids = found->pids.items;
	struct bytes text = { 0 };
	struct error err;
	facts_write(&facts, &text);
	arena_free(watch->arena);
	watch->arena = arena_new();
	facts_read(text.data, text.len, watch->arena, &facts, &err);
	bytes_done(&text);
	watch->daemons.count = watch->pids.count = 0;
	watch->remembered = MIN(found->remembered, facts.daemon_count);
	for (size_t i = 0; i < facts.daemon_count; i++) {
		VEC_PUSH(&watch->daemons, struct network_daemon, facts.daemons[i]);
		if (i < found->pids.count)
			VEC_PUSH(&watch->pids, int64_t, pids[i]);
	}
}

/* False if it could not see everything. Part of a list is better only than none. */
static bool daemon_watch_search(struct daemon_watch *watch, const struct daemon_process *keepalived)
{
	struct daemon_search s = { .arena = arena_new() };
	struct daemon_watch found = { .arena = NULL };
	struct vec listeners = { 0 };
	container_engine_forget_lists();
	owner_cache_list(&listeners);
	VEC_FOREACH (const struct listener, listener, &listeners)
		daemon_watch_add_socket(&s, listener);
	if (keepalived != NULL)
		daemon_watch_add_keepalived(&s, keepalived);
	const bool is_complete = owner_cache_is_complete() && !output_programs_are_late();
	if (!output_programs_are_late() || watch->due_ms == 0) {
		const struct vec remembered = { .items = watch->daemons.items,
						.count = watch->remembered };
		daemon_watch_group(&s, &found);
		found.remembered = stopped_daemons_add(&remembered, s.arena, &found.daemons);
		daemon_watch_keep(watch, &found);
	}
	vec_done(&found.daemons);
	vec_done(&found.pids);
	vec_done(&listeners);
	vec_done(&s.found);
	vec_done(&s.pid_files);
	arena_free(s.arena);
	return is_complete;
}

static bool daemon_watch_has_exited(const struct daemon_watch *watch)
{
	VEC_FOREACH (const int64_t, pid, &watch->pids) {
		if (*pid != 0 && daemons_state((pid_t)*pid) == 0)
			return true;
	}
	return false;
}

static int64_t daemon_watch_longest_pause_ms(const struct daemon_watch *watch)
{
	const struct network_daemon *all = watch->daemons.items;
	for (size_t i = watch->pids.count; i < watch->remembered; i++) {
		if (all[i].setup == SETUP_REMAINS && !all[i].is_clustered)
			return PAUSE_MISSING_MS;
	}
	return output_programs_are_late() ? PAUSE_MISSING_MS : PAUSE_LAST_MS;
}

/* Including the programs that have been run. */
static int64_t daemon_watch_cpu_ms(void)
{
	struct tms used;
	times(&used);
	const int64_t ticks = used.tms_utime + used.tms_stime + used.tms_cutime + used.tms_cstime;
	return ticks * 1000 / sysconf(_SC_CLK_TCK);
}

static bool daemon_watch_is_due(const struct daemon_watch *watch, int64_t now_ms)
{
	if (now_ms < watch->due_ms)
		return false;
	if (!watch->is_complete || watch->pause_ms < PAUSE_SETTLED_MS)
		return true;
	return now_ms - watch->searched_ms >= AGE_MAX_MS ||
	       stopped_daemons_stamp() != watch->stopped_stamp;
}

bool daemon_watch_refresh(struct daemon_watch *watch, const struct vec *keepalived)
{
	const struct daemon_process *first = daemons_first_trusted(keepalived);
	const uint64_t stamp =
		hash_mix(owner_cache_stamp(), first == NULL ? 0 : (uint64_t)first->pid);
	/* A search that has run out of time leaves the old list, with its exited processes. */
	const bool has_changed =
		stamp != watch->stamp || (watch->is_complete && daemon_watch_has_exited(watch));
	const int64_t now_ms = clock_mono_ms();
	if (!has_changed && !daemon_watch_is_due(watch, now_ms))
		return false;
	if (watch->paid_ms - now_ms > CPU_BURST_MS * CPU_PARTS) {
		watch->is_complete = watch->is_complete && stamp == watch->stamp;
		return false;
	}
	const int64_t cpu_ms = daemon_watch_cpu_ms();
	const bool is_current = watch->is_complete && !has_changed;
	watch->stopped_stamp = stopped_daemons_stamp();
	watch->searched_ms = now_ms;
	watch->is_complete = daemon_watch_search(watch, first) || is_current;
	watch->is_late = !watch->is_complete && output_programs_are_late();
	watch->stamp = stamp;
	watch->paid_ms = MAX(watch->paid_ms, now_ms) + (daemon_watch_cpu_ms() - cpu_ms) * CPU_PARTS;
	if (has_changed || watch->pause_ms == 0)
		watch->pause_ms = PAUSE_FIRST_MS;
	else
		watch->pause_ms =
			MIN(watch->pause_ms * PAUSE_GROWTH, daemon_watch_longest_pause_ms(watch));
	watch->due_ms = clock_mono_ms() + watch->pause_ms;
	return has_changed;
}

const struct network_daemon *daemon_watch_find(const struct daemon_watch *watch,
					       const char *program)
{
	VEC_FOREACH (const struct network_daemon, daemon, &watch->daemons) {
		if (same_text(daemon->program, program) && daemon->setup != SETUP_REMOVED)
			return daemon;
	}
	return NULL;
}

void daemon_watch_report(const struct daemon_watch *watch, const struct disk_watch *disks,
			 struct arena *arena, struct network_facts *facts)
{
	const int64_t *pids = watch->pids.items;
	struct network_daemon *all =
		arena_copy(arena, watch->daemons.items, watch->daemons.count, sizeof(*all));
	for (size_t i = 0; i < watch->pids.count; i++) {
		if (pids[i] != 0 && daemons_state((pid_t)pids[i]) == 'T')
			all[i].state = LISTENER_SUSPENDED;
		disk_watch_report(disks, pids[i], &all[i]);
		/* HAProxy opens no file once it has clients. */
		if (disk_watch_is_partial(disks, pids[i]) && !same_text(all[i].program, "haproxy"))
			facts->reached[FACTS_LIMIT_FILES] = true;
	}
	qsort(all, watch->daemons.count, sizeof(*all), daemon_watch_by_identity);
	facts->daemons = all;
	facts->daemon_count = watch->daemons.count;
	facts->has_all_sockets = watch->is_complete;
	facts->reached[FACTS_LIMIT_SEARCH] = watch->is_late;
}
