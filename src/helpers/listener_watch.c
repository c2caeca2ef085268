/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Monitors the units and resources that listen on this host, for exits, suspension and full
 * queues. */

#include "helpers/listener_watch.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/owner.h"
#include "helpers/owner_cache.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/output_read.h"
#include "helpers/sentinel_conf.h"
#include "helpers/unit_show.h"
#include "helpers/upstream.h"
#include "model/network/endpoints.h"
#include "model/profile.h"
#include "model/units/unit_name.h"

#define LISTENERS_MAX 128

/* How often systemd is queried about a unit that is down. */
#define QUERY_MS 5000

/* A replica reconnects within a second, so it has to lack its connection in two such samples. */
#define UPSTREAM_MS 1900

struct watched_listener {
	struct network_listener report;
	pid_t pid; /* 0: unknown, or it has exited */
	bool is_container;
	bool is_activated; /* a socket unit is listening for it, so it needs no process */
	bool is_retired;
	struct upstream upstream;
	bool had_upstream; /* at the last sample */
	int64_t sampled_ms; /* monotonic */
	int64_t queried_ms; /* monotonic; 0: not since it was last running */
};

static void listener_watch_add(struct listener_watch *watch, struct watched_listener item)
{
	if (watch->arena == NULL)
		watch->arena = arena_new();
	item.report.name = arena_strdup(watch->arena, item.report.name);
	item.report.at.address = arena_strdup(watch->arena, item.report.at.address);
	item.report.groups = sentinel_conf_copy(&item.report, watch->arena);
	if (watch->items.count < LISTENERS_MAX)
		VEC_PUSH(&watch->items, struct watched_listener, item);
	else
		watch->is_full = true;
}

bool listener_watch_recall(struct listener_watch *watch, const char *text)
{
	struct arena *scratch = arena_new();
	char *rest = arena_strdup(scratch, text);
	struct watched_listener item = { .report.name = strsep(&rest, ",") };
	const bool is_valid = rest != NULL && endpoints_read(rest, scratch, &item.report.at);
	if (is_valid && unit_name_is_valid(item.report.name))
		listener_watch_add(watch, item);
	arena_free(scratch);
	return is_valid;
}

void listener_watch_recall_stateless(struct listener_watch *watch, const char *name)
{
	/* A full list may have dropped the listener. */
	if (watch->items.count == 0 || watch->items.count == LISTENERS_MAX)
		return;
	struct watched_listener *last = vec_last(&watch->items, sizeof(*last));
	if (strcmp(last->report.name, name) == 0)
		last->report.is_stateless = true;
}

/* Only the program shows this. Databases speak the memcache protocol on its port too, and Redis has no file open between its dumps. */
static bool listener_watch_is_stateless(pid_t pid, struct arena *arena)
{
	char *program = output_read_text(arena, arena_printf(arena, "/proc/%d/cmdline", (int)pid));
	program[strcspn(program, "\032")] = '\0'; /* the reader has replaced each NUL */
	if (text_has_prefix_of("/usr/bin/|/usr/sbin/|/usr/local/bin/", program))
		program = strrchr(program, '/') + 1;
	const struct profile *profile = profile_of_program(program);
	return profile_has(profile, PROFILE_STATELESS) &&
	       text_is_choice(profile->programs, program);
}

static const struct watched_listener *listener_watch_find(const struct listener_watch *watch,
							  const struct network_endpoint *at)
{
	VEC_FOREACH (const struct watched_listener, item, &watch->items) {
		if (item->report.at.port == at->port &&
		    strcmp(item->report.at.address, at->address) == 0)
			return item;
	}
	return NULL;
}

/* False if the listener is neither a unit's own server nor a resource. */
static bool listener_watch_identify(const struct listener *listener, struct arena *arena,
				    struct watched_listener *out)
{
	const struct owner *owner = &listener->owner;
	if (owner->resource != NULL) {
		out->report.name =
			arena_strndup(arena, owner->resource, strcspn(owner->resource, ":"));
		out->report.is_resource = true;
	} else if (owner->unit != NULL && owner->shared_unit == SHARED_UNIT_NONE &&
		   owner_is_service(owner)) {
		out->report.name = owner->unit;
		out->is_activated = owner_has_socket_unit(owner);
		out->is_container = owner->container != NULL;
		if (!out->is_container && profile_of_manager(owner->unit) != NULL)
			sentinel_conf_read(&out->report, arena);
	} else {
		return false;
	}
	out->pid = (pid_t)owner_find_process(listener);
	out->report.is_stateless = listener_watch_is_stateless(out->pid, arena);
	return true;
}

static struct names listener_watch_find_full_queues(const struct vec *listeners,
						    struct arena *arena)
{
	struct vec full = { 0 };
	VEC_FOREACH (const struct listener, listener, listeners) {
		if (listener->is_backlogged && full.count < LISTENERS_MAX)
			VEC_PUSH(&full, const char *, arena_strdup(arena, listener->address));
	}
	return output_give_names(&full, arena);
}

void listener_watch_search(struct listener_watch *watch)
{
	struct listener_watch found = { .arena = arena_new() };
	struct arena *scratch = arena_new();
	struct vec listeners = { 0 };
	owner_cache_list(&listeners);
	found.full_queues = listener_watch_find_full_queues(&listeners, found.arena);
	VEC_FOREACH (struct listener, listener, &listeners) {
		struct watched_listener item = { .pid = 0 };
		if (!endpoints_read(listener->address, scratch, &item.report.at) ||
		    listener_watch_find(&found, &item.report.at) != NULL)
			continue;
		const struct watched_listener *known = listener_watch_find(watch, &item.report.at);
		if (known != NULL && known->pid != 0 && daemons_state(known->pid) != 0)
			listener_watch_add(&found, *known);
		else if (listener_watch_identify(listener, scratch, &item))
			listener_watch_add(&found, item);
	}
	/* A unit may also be starting, and listen again soon, and a search may have run out of time. */
	VEC_FOREACH (struct watched_listener, item, &watch->items) {
		item->is_activated = false;
		if ((!item->report.is_resource || item->pid != 0) && !item->is_retired &&
		    listener_watch_find(&found, &item->report.at) == NULL)
			listener_watch_add(&found, *item);
	}
	vec_done(&listeners);
	arena_free(scratch);
	vec_done(&watch->items);
	arena_free(watch->arena);
	*watch = found;
}

static void listener_watch_query(struct watched_listener *item, struct arena *arena)
{
	const char *unit = unit_show_one("ActiveState,SubState,LoadState,UnitFileState",
					 item->report.name, arena);
	/* The sample has run out of time: the last state stays until the next one. */
	if (*unit == '\0' && output_programs_are_late())
		return;
	item->queried_ms = clock_mono_ms();
	item->report.state = unit_show_state(unit, arena);
	/* Some programs exit with an error when they are stopped. */
	item->is_retired = item->report.state != LISTENER_UNKNOWN &&
			   unit_show_setup(unit, arena) != SETUP_REMAINS;
	/* A unit that is started on demand takes its UNIX socket with it. */
	if (item->report.state == LISTENER_STOPPED && endpoints_is_path(&item->report.at) &&
	    same_text(unit_show_text(unit, "UnitFileState", arena), "static"))
		item->is_retired = true;
}

static bool listener_watch_has_children(pid_t pid, struct arena *arena)
{
	const char *path = arena_printf(arena, "/proc/%d/task/%d/children", (int)pid, (int)pid);
	return *output_read_text(arena, path) != '\0';
}

static bool listener_watch_may_be_replica(const struct watched_listener *item)
{
	return profile_has(profile_of_unit(item->report.name), PROFILE_STREAMS);
}

static void listener_watch_check_upstream(struct watched_listener *item, struct arena *arena)
{
	if (clock_mono_ms() - item->sampled_ms < UPSTREAM_MS ||
	    !listener_watch_may_be_replica(item))
		return;
	const bool is_missing =
		item->pid != 0 && upstream_is_missing(&item->upstream, item->pid, arena);
	item->report.lacks_upstream = is_missing && !item->had_upstream;
	item->had_upstream = !is_missing;
	item->sampled_ms = clock_mono_ms();
}

/* Returns whether its process has just exited. */
static bool listener_watch_check(struct watched_listener *item, struct arena *arena)
{
	struct network_listener *report = &item->report;
	const char state = item->pid == 0 ? '\0' : daemons_state(item->pid);
	const bool has_exited = item->pid != 0 && state == '\0';
	if (has_exited)
		item->pid = 0;
	report->pid = state == 'T' && (report->is_resource || item->is_container) ? item->pid : 0;
	report->has_children = report->pid != 0 && listener_watch_has_children(item->pid, arena);
	if (state == 'T') {
		report->state = LISTENER_SUSPENDED;
	} else if (state != '\0' || report->is_resource || item->is_activated ||
		   owner_unit_runs(report->name, arena)) {
		report->state = item->pid == 0 ? LISTENER_UNKNOWN : LISTENER_RUNNING;
		item->queried_ms = 0;
	} else if (item->queried_ms == 0 || clock_mono_ms() - item->queried_ms >= QUERY_MS) {
		listener_watch_query(item, arena);
	}
	return has_exited;
}

bool listener_watch_report(struct listener_watch *watch, struct arena *arena,
			   struct network_facts *facts)
{
	struct network_listener *reports = arena_array(arena, watch->items.count, sizeof(*reports));
	bool has_exited = false;
	facts->listeners = reports;
	facts->listener_count = 0;
	facts->reached[FACTS_LIMIT_LISTENERS] = watch->is_full;
	facts->full_queues = watch->full_queues;
	VEC_FOREACH (struct watched_listener, item, &watch->items) {
		has_exited = listener_watch_check(item, arena) || has_exited;
		listener_watch_check_upstream(item, arena);
		if (!item->is_retired)
			reports[facts->listener_count++] = item->report;
	}
	return has_exited;
}
