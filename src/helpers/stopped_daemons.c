/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds daemons that are no longer running, from their stopped or failed units and containers. */

#include "helpers/stopped_daemons.h"

#include <errno.h>
#include <string.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/container_engine.h"
#include "helpers/host_tools.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/unit_show.h"

/* Of each kind: remembered daemons, units, and an engine's containers. */
#define DOWN_MAX 128

#define PROPERTIES \
	"ActiveState,SubState,LoadState,UnitFileState,Type,InactiveEnterTimestampMonotonic," \
	"TriggeredBy,DropInPaths,ExecStart,Environment,EnvironmentFiles"

static const char *const engines[] = { "docker", "podman" };

struct remains {
	struct arena *arena;
	struct names units; /* see unit_show.h */
	struct vec containers[ARRAY_SIZE(engines)]; /* struct container */
	bool is_listed[ARRAY_SIZE(engines)];
};

uint64_t stopped_daemons_stamp(void)
{
	static const char *const directories[] = {
		"/run/systemd/units", /* has a link for each active unit */
		"/run/systemd/generator", /* is replaced by daemon-reload */
		"/run/libpod/exits",
		"/run/docker/containerd",
		"/var/lib/containers/storage/overlay-containers",
		"/var/lib/docker/containers",
	};
	uint64_t stamp = 0;
	for (size_t i = 0; i < ARRAY_SIZE(directories); i++) {
		struct stat info;
		if (stat(directories[i], &info) == 0)
			stamp = hash_mix(hash_mix(stamp, (uint64_t)info.st_mtim.tv_sec),
					 (uint64_t)info.st_mtim.tv_nsec);
	}
	return stamp;
}

static const char *stopped_daemons_file(const struct network_daemon *daemon)
{
	return daemon->configs.count > 0 ? daemon->configs.items[0] : NULL;
}

static bool stopped_daemons_is_same(const struct network_daemon *known,
				    const struct network_daemon *daemon)
{
	if (daemon->container != NULL)
		return same_text(known->container, daemon->container);
	if (daemon->unit != NULL && daemon->shared_unit == SHARED_UNIT_NONE)
		return same_text(known->unit, daemon->unit) ||
		       text_is_among(known->aliases.items, known->aliases.count, daemon->unit);
	return same_text(known->program, daemon->program) &&
	       same_text(stopped_daemons_file(known), stopped_daemons_file(daemon));
}

static bool stopped_daemons_is_among(const struct vec *daemons, const struct network_daemon *daemon)
{
	VEC_FOREACH (const struct network_daemon, known, daemons) {
		if (stopped_daemons_is_same(known, daemon))
			return true;
	}
	return false;
}

/* Lists the units that have failed, or that are down although a target or Pacemaker wants them. */
static void stopped_daemons_list_units(struct arena *arena, struct vec *out)
{
	static const char *const argv[] = { "systemctl",
					    "list-units",
					    "--all",
					    "--plain",
					    "--no-legend",
					    "--full",
					    "--type=service,socket",
					    "--state=failed,inactive,auto-restart",
					    NULL };
	struct vec links = { 0 };
	struct map wanted = { 0 };
	output_glob("/{etc,run}/systemd/system/*.target.wants/*", arena, &links);
	VEC_FOREACH (const char *const, link, &links)
		map_add(&wanted, basename(*link), 0);
	char *rest = output_run_text(arena, argv);
	for (char *line; out->count < DOWN_MAX && (line = output_next_line(&rest)) != NULL;) {
		const char *name = strsep(&line, " ");
		if (line != NULL &&
		    (strstr(line, " inactive ") == NULL || map_get(&wanted, name) != MAP_NONE))
			VEC_PUSH(out, const char *, name);
	}
	const struct names dead = host_tools_find_dead_units("/run/systemd", arena);
	for (size_t i = 0; i < dead.count; i++)
		VEC_PUSH(out, const char *, dead.items[i]);
	map_done(&wanted);
	vec_done(&links);
}

static void stopped_daemons_judge_unit(const char *unit, struct arena *arena,
				       struct network_daemon *daemon)
{
	daemon->aliases = unit_show_aliases(unit, arena);
	daemon->is_clustered = unit_show_is_controlled(unit);
	daemon->state = unit_show_state(unit, arena);
	if (daemon->state != LISTENER_UNKNOWN)
		daemon->setup = unit_show_setup(unit, arena);
}

/* An engine that is down still has its containers. `engine` NULL: any. */
static bool stopped_daemons_has_all_containers(const struct remains *r, const char *engine)
{
	bool has_any = false;
	for (size_t i = 0; i < ARRAY_SIZE(engines); i++) {
		if (same_text(engine, engines[i]))
			return r->is_listed[i];
		if (engine == NULL && !r->is_listed[i] && container_engine_has_storage(engines[i]))
			return false;
		has_any = has_any || r->is_listed[i];
	}
	return has_any;
}

static void stopped_daemons_judge_container(const struct remains *r, struct network_daemon *daemon)
{
	for (size_t i = 0; i < ARRAY_SIZE(engines); i++) {
		VEC_FOREACH (const struct container, container, &r->containers[i]) {
			if (strcmp(container->name, daemon->container) != 0)
				continue;
			daemon->engine = engines[i];
			daemon->state = container->state;
			daemon->setup = container->state == LISTENER_UNKNOWN ? SETUP_UNKNOWN
									     : SETUP_REMAINS;
			return;
		}
	}
	if (stopped_daemons_has_all_containers(r, daemon->engine)) {
		daemon->state = LISTENER_STOPPED;
		daemon->setup = SETUP_REMOVED;
	}
}

static enum daemon_setup stopped_daemons_judge_file(const char *path, struct arena *arena)
{
	struct stat info;
	if (!host_path_may_test(path, arena))
		return SETUP_UNKNOWN;
	if (lstat(path, &info) == 0)
		return SETUP_REMAINS;
	return errno == ENOENT ? SETUP_REMOVED : SETUP_UNKNOWN;
}

/* False if nothing can be left of it. */
static bool stopped_daemons_judge(const struct remains *r, struct network_daemon *daemon)
{
	const char *unit = unit_show_find(&r->units, daemon->unit, r->arena);
	const char *file = stopped_daemons_file(daemon);
	daemon->state = LISTENER_UNKNOWN;
	daemon->setup = SETUP_UNKNOWN;
	daemon->socket_count = 0;
	if (unit != NULL)
		stopped_daemons_judge_unit(unit, r->arena, daemon);
	if (daemon->state != LISTENER_UNKNOWN)
		return true;
	if (daemon->container != NULL) {
		stopped_daemons_judge_container(r, daemon);
		return true;
	}
	if (daemon->unit != NULL && daemon->shared_unit == SHARED_UNIT_NONE)
		return true;
	if (file == NULL)
		return false;
	daemon->state = LISTENER_STOPPED;
	daemon->setup = stopped_daemons_judge_file(file, r->arena);
	return true;
}

/* Sets the program and the files if a unit starts HAProxy or keepalived. */
static void stopped_daemons_read_command(const char *unit, struct arena *arena,
					 struct network_daemon *daemon)
{
	const char *program = unit_show_program(unit, arena);
	if (!text_is_choice("haproxy|haproxy-systemd-wrapper|keepalived", program))
		return;
	const struct names environment = unit_show_environment(unit, arena);
	const struct names words = unit_show_command(unit, &environment, arena);
	daemon->program = arena_strndup(arena, program, strcspn(program, "-"));
	daemon->configs = daemons_list_files(&words, arena);
}

static void stopped_daemons_add_unit(const char *unit, struct arena *arena, struct vec *daemons)
{
	struct network_daemon daemon = { .unit = unit_show_text(unit, "Id", arena) };
	stopped_daemons_judge_unit(unit, arena, &daemon);
	if (daemon.state == LISTENER_UNKNOWN || stopped_daemons_is_among(daemons, &daemon))
		return;
	stopped_daemons_read_command(unit, arena, &daemon);
	daemon.shared_unit = shared_unit_of_name(daemon.unit);
	/* Tasks and services that start on demand come and go, and others never apply to this host. */
	const bool is_transient =
		text_is_choice("oneshot|dbus|idle", unit_show_text(unit, "Type", arena)) ||
		strstr(unit_show_text(unit, "TriggeredBy", arena), ".timer") != NULL;
	const bool has_run = unit_show_number(unit, "InactiveEnterTimestampMonotonic", arena) > 0;
	if (daemon.program != NULL || daemon.is_clustered || (has_run && !is_transient))
		VEC_PUSH(daemons, struct network_daemon, daemon);
}

static void stopped_daemons_add_containers(const char *engine, const struct vec *containers,
					   struct vec *daemons)
{
	const size_t end = daemons->count + DOWN_MAX;
	VEC_FOREACH (const struct container, container, containers) {
		const struct network_daemon daemon = { .container = container->name,
						       .engine = engine,
						       .state = container->state,
						       .setup = SETUP_REMAINS };
		if (daemon.state != LISTENER_UNKNOWN && daemons->count < end &&
		    !stopped_daemons_is_among(daemons, &daemon))
			VEC_PUSH(daemons, struct network_daemon, daemon);
	}
}

static struct remains stopped_daemons_query(const struct vec *remembered, const struct vec *running,
					    struct arena *arena)
{
	struct remains r = { .arena = arena };
	struct vec names = { 0 };
	stopped_daemons_list_units(arena, &names);
	VEC_FOREACH (const struct network_daemon, daemon, remembered) {
		if (daemon->unit != NULL && !stopped_daemons_is_among(running, daemon))
			VEC_PUSH(&names, const char *, daemon->unit);
	}
	r.units = unit_show_run(PROPERTIES, &names, arena);
	vec_done(&names);
	for (size_t i = 0; i < ARRAY_SIZE(engines); i++)
		r.is_listed[i] = container_engine_list(engines[i], arena, &r.containers[i]);
	return r;
}

size_t stopped_daemons_add(const struct vec *remembered, struct arena *arena, struct vec *daemons)
{
	struct remains r = stopped_daemons_query(remembered, daemons, arena);
	const size_t end = daemons->count + DOWN_MAX;
	VEC_FOREACH (const struct network_daemon, known, remembered) {
		struct network_daemon daemon = *known;
		if (daemons->count < end && !stopped_daemons_is_among(daemons, known) &&
		    stopped_daemons_judge(&r, &daemon))
			VEC_PUSH(daemons, struct network_daemon, daemon);
	}
	const size_t count = daemons->count;
	for (size_t i = 0; i < r.units.count; i++)
		stopped_daemons_add_unit(r.units.items[i], arena, daemons);
	for (size_t i = 0; i < ARRAY_SIZE(engines); i++) {
		stopped_daemons_add_containers(engines[i], &r.containers[i], daemons);
		vec_done(&r.containers[i]);
	}
	return count;
}
