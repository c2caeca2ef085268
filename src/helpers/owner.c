/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Maps a listening port to its process, systemd unit, container and Pacemaker resource. */

#include "helpers/owner.h"

#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "helpers/container_engine.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/proc/socket_owners.h"
#include "helpers/published_ports.h"
#include "helpers/socket_list.h"
#include "helpers/unit_processes.h"
#include "helpers/unit_show.h"
#include "model/names.h"
#include "model/network/facts.h"
#include "model/profile_names.h"
#include "model/units/services.h"

#define OWNER_ANCESTORS    16
#define OWNER_CONTAINER_ID 64

static bool owner_has_suffix(const char *name, const char *suffix)
{
	return name != NULL && same_text(strrchr(name, '.'), suffix);
}

bool owner_is_unit(const char *name)
{
	return owner_has_suffix(name, ".service") || owner_has_suffix(name, ".socket");
}

bool owner_has_socket_unit(const struct owner *owner)
{
	for (size_t i = 0; i < owner->aliases.count; i++) {
		if (owner_has_suffix(owner->aliases.items[i], ".socket"))
			return true;
	}
	return owner_has_suffix(owner->unit, ".socket");
}

/* Returns the unit or scope of a control group: the first part of the path that is no slice. What is below it belongs to
 * another manager, such as a user's or a container's, whose units this host's systemctl does not know. NULL: there is none. */
static const char *owner_find_unit(struct arena *arena, const char *group)
{
	char *rest = arena_strdup(arena, group);
	for (const char *part; (part = strsep(&rest, "/")) != NULL;) {
		if (*part != '\0' && !owner_has_suffix(part, ".slice"))
			return part;
	}
	return NULL;
}

static enum shared_unit owner_find_shared_unit(const char *group, const char *unit)
{
	if (text_has_prefix(group, "/user.slice/"))
		return SHARED_UNIT_SESSION;
	if (text_has_prefix_of("/kubepods|/lxc", group) ||
	    text_has_prefix_of("libpod|cri-containerd-|crio-|nerdctl-", text_or(unit, "")))
		return SHARED_UNIT_ENGINE;
	if (unit != NULL && !owner_is_unit(unit))
		return SHARED_UNIT_LAUNCHER;
	return shared_unit_of_name(unit);
}

/* The control group of a process. Version 2 has one hierarchy; in version 1, systemd has its own. A host with both uses one of
 * them, and has all processes at the root of the other. */
static const char *owner_read_group(struct arena *arena, const char *pid)
{
	const char *text = output_read_text(arena, arena_printf(arena, "/proc/%s/cgroup", pid));
	const char *group = output_find_value(arena, text, "0::");
	return group != NULL && strcmp(group, "/") != 0
		       ? group
		       : output_find_value(arena, text, "name=systemd:");
}

char *owner_processes(struct arena *arena, const char *group)
{
	static const char *const places[] = { "", "/unified", "/systemd" };
	char *text = NULL;
	for (size_t i = 0; i < ARRAY_SIZE(places) && text_is_empty(text); i++)
		text = output_read_text(
			arena,
			arena_printf(arena, "/sys/fs/cgroup%s%s/cgroup.procs", places[i], group));
	return text;
}

/* Whether a unit exists to run the container of this process, a conmon or a client. A container stays in the control group of whatever started it,
 * which may be cron or a script that starts many. */
static bool owner_runs_container(struct arena *arena, const char *unit, const char *process)
{
	int64_t pid;
	if (!owner_has_suffix(unit, ".service") || shared_unit_of_name(unit) != SHARED_UNIT_NONE ||
	    !num_i64(process, 1, INT32_MAX, &pid))
		return false;
	int64_t main_pid = unit_processes_main(unit, arena);
	const char *name =
		output_read_text(arena, arena_printf(arena, "/proc/%d/comm", (int)main_pid));
	return main_pid == pid || strcmp(name, "podman\n") == 0;
}

/* conmon, podman's monitor of a container, is an ancestor of its processes: its command line has the name and the log, its
 * control group the unit. This needs no rights, and takes 1 ms; podman takes 40. */
static void owner_query_conmon(struct arena *arena, struct owner *owner)
{
	char *processes = owner->group[0] == '\0' ? NULL : owner_processes(arena, owner->group);
	const char *pid = output_next_line(&processes);
	for (int i = 0; i < OWNER_ANCESTORS && pid != NULL && strcmp(pid, "1") != 0; i++) {
		const char *status =
			output_read_text(arena, arena_printf(arena, "/proc/%s/status", pid));
		if (text_has_prefix(status, "Name:\tconmon\n"))
			break;
		pid = output_find_value(arena, status, "\nPPid:");
	}
	if (pid == NULL || text_is_choice("1|0", pid))
		return;
	/* The words end with NUL bytes, which are SUB here. */
	const char *command = output_read_text(arena, arena_printf(arena, "/proc/%s/cmdline", pid));
	owner->container = output_find_value(arena, command, "\032-n\032");
	owner->output = output_find_value(arena, command, "\032k8s-file:");
	const char *unit = owner_find_unit(arena, owner_read_group(arena, pid));
	if (service_is_pacemaker_unit(unit) || owner_runs_container(arena, unit, pid))
		owner->unit = unit;
}

static void owner_query_docker(struct arena *arena, const char *id, struct owner *owner)
{
	struct bytes name = { 0 };
	const char *const argv[] = { "docker", "inspect", "--format={{.Name}}", id, NULL };
	if (container_engine_query(argv, arena, &name) && name.data[0] == '/')
		owner->container =
			arena_strndup(arena, name.data + 1, strcspn(name.data + 1, "\n"));
	bytes_done(&name);
}

static bool owner_starts_container(char *unit_file)
{
	for (const char *line; (line = output_next_line(&unit_file)) != NULL;) {
		if (text_has_prefix(line, "ExecStart") &&
		    (strstr(line, "podman") != NULL || strstr(line, "docker") != NULL))
			return true;
	}
	return false;
}

const char *owner_guess_unit(const char *container, struct arena *arena)
{
	static const char *const dirs[] = { "/etc/systemd/system", "/run/systemd/generator",
					    "/run/systemd/system", "/usr/lib/systemd/system" };
	const char *unit;
	for (size_t i = 0; (unit = profile_names_container_unit(container, i, arena)) != NULL;
	     i++) {
		for (size_t k = 0; k < ARRAY_SIZE(dirs); k++) {
			const char *path = arena_printf(arena, "%s/%s", dirs[k], unit);
			/* The host's nginx.service has nothing to do with a container named nginx. */
			if (shared_unit_of_name(unit) == SHARED_UNIT_NONE &&
			    owner_starts_container(output_read_text(arena, path)))
				return unit;
		}
	}
	return NULL;
}

/* Returns the container ID in a control group, or NULL: "…/libpod-ID.scope", "…/libpod-payload-ID", "…/docker-ID.scope". */
static const char *owner_container_id(const char *group, const char **engine)
{
	static const char *const marks[][2] = { { "/libpod-payload-", "podman" },
						{ "/libpod-", "podman" },
						{ "/docker-", "docker" },
						{ "/docker/", "docker" } };
	/* A user's containers are unknown to root's engine, and Kubernetes restarts its own. */
	if (text_has_prefix_of("/user.slice/|/kubepods", group))
		return NULL;
	for (size_t i = 0; i < ARRAY_SIZE(marks); i++) {
		const char *at = strstr(group, marks[i][0]);
		const char *id = at == NULL ? "" : at + strlen(marks[i][0]);
		*engine = marks[i][1];
		if (strspn(id, "0123456789abcdef") >= OWNER_CONTAINER_ID)
			return id;
	}
	return NULL;
}

/* A socket unit only passes the port on to its service. With Accept=yes there is no such service. */
static const char *owner_follow_socket(struct arena *arena, const char *unit)
{
	const char *shown = unit_show_one("Triggers,Accept", unit, arena);
	const char *service = output_find_value(arena, shown, "Triggers=");
	if (!owner_has_suffix(service, ".service") || strstr(shown, "Accept=yes") != NULL)
		return unit;
	return service;
}

static void owner_identify_container(struct arena *arena, const char *id, struct owner *owner)
{
	if (strcmp(owner->engine, "podman") == 0)
		owner_query_conmon(arena, owner);
	else if (owner->container == NULL)
		owner_query_docker(arena, arena_strndup(arena, id, OWNER_CONTAINER_ID), owner);
	/* After a manual restart, the container is outside of its unit. */
	if (owner->unit == NULL && owner->container != NULL)
		owner->unit = owner_guess_unit(owner->container, arena);
}

static void owner_identify(struct arena *arena, struct owner *owner)
{
	const char *engine;
	const char *id = owner_container_id(owner->group, &engine);
	if (id != NULL) {
		owner->engine = engine;
		owner_identify_container(arena, id, owner);
		return;
	}
	owner->unit = owner_find_unit(arena, owner->group);
	if (owner_has_suffix(owner->unit, ".socket"))
		owner->unit = owner_follow_socket(arena, owner->unit);
	owner->shared_unit = owner_find_shared_unit(owner->group, owner->unit);
}

static struct listener owner_of_container(struct arena *arena, const char *engine, const char *name)
{
	char *pid = container_engine_inspect(engine, name, "{{.State.Pid}}", arena);
	pid[strspn(pid, "0123456789")] = '\0';
	struct owner owner = { .group = text_or(owner_read_group(arena, pid), ""),
			       .container = name,
			       .engine = engine };
	owner_identify_container(arena, NULL, &owner);
	struct listener listener = { .examined = true, .owner = owner };
	num_i64(pid, 2, INT32_MAX, &listener.pid);
	return listener;
}

bool owner_is_wildcard(const char *address)
{
	return text_has_prefix_of("*:|0.0.0.0:|[::]:|:::", address);
}

bool owner_read_socket(const struct listener *listener, struct arena *arena,
		       struct network_socket *out)
{
	out->family = FAMILY_ANY;
	if (text_has_prefix(listener->address, "0.0.0.0:"))
		out->family = FAMILY_IPV4;
	else if (listener->is_ipv6_only && owner_is_wildcard(listener->address))
		out->family = FAMILY_IPV6;
	return facts_read_endpoint(listener->address, arena, &out->at);
}

static bool owner_is_same_address(const char *a, const char *b)
{
	return strcmp(a, b) == 0 || (owner_is_wildcard(a) && owner_is_wildcard(b) &&
				     same_text(strrchr(a, ':'), strrchr(b, ':')));
}

/* Gives a published port to its container, in place of the forwarder if there is one. */
static void owner_publish(struct vec *listeners, const struct listener *published)
{
	const struct owner *owner = &published->owner;
	bool forwarded = false;
	VEC_FOREACH (struct listener, listener, listeners) {
		if (!owner_is_same_address(listener->address, published->address))
			continue;
		/* Any container of a pod may be the server. */
		bool shared = listener->examined &&
			      !same_text(listener->owner.container, owner->container);
		listener->owner = *owner;
		listener->pid = shared ? 0 : published->pid;
		if (shared)
			listener->owner = (struct owner){ .group = "",
							  .unit = owner->engine,
							  .shared_unit = SHARED_UNIT_ENGINE };
		listener->examined = true;
		forwarded = true;
	}
	if (!forwarded)
		VEC_PUSH(listeners, struct listener, *published);
}

static void owner_add_published(struct arena *arena, const char *engine, struct vec *listeners)
{
	struct vec ports = { 0 };
	struct listener published = { .owner.group = "" };
	published_ports_list(engine, arena, &ports);
	VEC_FOREACH (const struct published_port, port, &ports) {
		if (!same_text(published.owner.container, port->container))
			published = owner_of_container(arena, engine, port->container);
		published.address = port->address;
		owner_publish(listeners, &published);
	}
	vec_done(&ports);
}

const char *owner_read_socket_group(const char *line, struct arena *arena)
{
	const char *group = strstr(line, " cgroup:/");
	if (group == NULL)
		return NULL;
	group += strlen(" cgroup:");
	return arena_strndup(arena, group, strcspn(group, " \n"));
}

/* "0.0.0.0%eth0:80" is bound to a device. */
static char *owner_drop_device(char *address)
{
	char *device = strchr(address, '%');
	const char *port = strrchr(address, ':');
	if (device != NULL && port != NULL && port > device) {
		port -= port[-1] == ']';
		memmove(device, port, strlen(port) + 1);
	}
	return address;
}

/* Parses a line of ss: "[LISTEN] 0 128 127.0.0.1:8774 0.0.0.0:* ino:7 … cgroup:/system.slice/nginx.service". */
static void owner_add_line(struct arena *arena, const char *line, struct vec *out)
{
	const char *address = line + strspn(line, " ");
	int64_t columns[3] = { 0 }; /* the state, the accept queue's length, and its limit */
	const bool has_state = text_has_prefix(address, "LISTEN");
	for (size_t i = has_state ? 0 : 1; i < ARRAY_SIZE(columns); i++) {
		num_i64_bytes(address, strcspn(address, " "), 0, INT64_MAX, &columns[i]);
		address += strcspn(address, " ");
		address += strspn(address, " ");
	}
	if (*address == '\0')
		return;
	struct listener *listener = vec_add(out, sizeof(*listener));
	listener->address = owner_drop_device(arena_strndup(arena, address, strcspn(address, " ")));
	listener->is_ipv6_only = strstr(line, " v6only:1") != NULL;
	listener->is_backlogged = columns[1] > columns[2];
	listener->inode = output_find_value(arena, line, " ino:");
	listener->owner.group = text_or(owner_read_socket_group(line, arena), "");
}

/* Whether a command line, whose words end with SUB, is "ENGINE run --name CONTAINER …" or "ENGINE start … CONTAINER". */
static bool owner_is_client_of(struct arena *arena, const char *command, const char *container)
{
	const char *word = arena_printf(arena, "\032%s\032", container);
	if (strstr(command, "\032start\032") != NULL && strstr(command, word) != NULL)
		return true;
	return strstr(command, arena_printf(arena, "\032--name%s", word)) != NULL ||
	       strstr(command, arena_printf(arena, "\032--name=%s", word + 1)) != NULL;
}

/* If a unit's main process is an engine's client, gives that unit the container to which the client is attached. */
static void owner_add_client(struct arena *arena, const char *pid, struct vec *listeners)
{
	const char *command = output_read_text(arena, arena_printf(arena, "/proc/%s/cmdline", pid));
	VEC_FOREACH (struct listener, listener, listeners) {
		struct owner *owner = &listener->owner;
		if (owner->unit != NULL || owner->container == NULL ||
		    !owner_is_client_of(arena, command, owner->container))
			continue;
		const char *unit = owner_find_unit(arena, owner_read_group(arena, pid));
		if (owner_runs_container(arena, unit, pid))
			owner->unit = unit;
	}
}

/* Docker runs a container outside of the unit that starts it, where only the client stays. */
static void owner_find_clients(struct arena *arena, struct vec *listeners)
{
	bool needed = false;
	VEC_FOREACH (const struct listener, listener, listeners)
		needed = needed ||
			 (listener->owner.container != NULL && listener->owner.unit == NULL);
	struct vec processes = { 0 };
	if (needed)
		process_list(arena, &processes);
	VEC_FOREACH (const struct process, process, &processes) {
		if (text_is_choice("docker|podman", process->name))
			owner_add_client(arena, arena_printf(arena, "%d", (int)process->pid),
					 listeners);
	}
	vec_done(&processes);
}

/* A socket has the group that created it, which is systemd's or a socket unit's if it was passed
 * on. Before Linux 5.8, and with version 1 of control groups, it has none. */
static void owner_set_process(struct listener *listener, int64_t pid, struct arena *arena)
{
	const char *unit = owner_find_unit(arena, listener->owner.group);
	listener->pid = pid;
	if (unit == NULL || same_text(unit, "init.scope") || owner_has_suffix(unit, ".socket"))
		listener->owner.group =
			text_or(owner_read_group(arena, arena_printf(arena, "%d", (int)pid)), "");
}

static void owner_find_processes(struct vec *listeners, struct arena *arena)
{
	struct listener *all = listeners->items;
	const char **inodes = arena_array(arena, listeners->count, sizeof(*inodes));
	int64_t *pids = arena_array(arena, listeners->count, sizeof(*pids));
	for (size_t i = 0; i < listeners->count; i++)
		inodes[i] = all[i].inode;
	socket_owners_find(inodes, listeners->count, pids);
	for (size_t i = 0; i < listeners->count; i++) {
		if (pids[i] != 0)
			owner_set_process(&all[i], pids[i], arena);
	}
}

/* Finds the units of the sockets that only systemd has open: "[::]:9200 check.socket ...". */
static void owner_find_socket_units(struct vec *listeners, struct arena *arena)
{
	static const char *const argv[] = { "systemctl", "list-sockets", "--no-legend", "--full",
					    NULL };
	const char *text = NULL;
	VEC_FOREACH (struct listener, listener, listeners) {
		const char *creator = owner_find_unit(arena, listener->owner.group);
		if (listener->pid != 0 || (creator != NULL && strcmp(creator, "init.scope") != 0))
			continue;
		if (text == NULL)
			text = output_run_text(arena, argv);
		char *rest = arena_strdup(arena, text);
		for (char *line; (line = output_next_line(&rest)) != NULL;) {
			if (!owner_is_same_address(strsep(&line, " "), listener->address) ||
			    line == NULL)
				continue;
			line += strspn(line, " ");
			listener->owner.group =
				arena_printf(arena, "/system.slice/%s", strsep(&line, " "));
		}
	}
}

/* One query names them all: a Kolla controller has dozens. */
static void owner_name_docker_containers(struct vec *listeners, struct arena *arena)
{
	struct vec containers = { 0 };
	bool is_listed = false;
	VEC_FOREACH (struct listener, listener, listeners) {
		const char *engine;
		const char *id = owner_container_id(listener->owner.group, &engine);
		if (id == NULL || strcmp(engine, "docker") != 0)
			continue;
		if (!is_listed)
			container_engine_list(engine, arena, &containers);
		is_listed = true;
		VEC_FOREACH (const struct container, container, &containers) {
			if (strncmp(container->id, id, OWNER_CONTAINER_ID) == 0)
				listener->owner.container = container->name;
		}
	}
	vec_done(&containers);
}

bool owner_list(struct arena *arena, struct vec *out)
{
	/* -l alone includes closed sockets, for which the kernel scans all connections. */
	static const char *const with_groups[] = { "ss",    "-ltneH",    "--cgroup",
						   "state", "listening", NULL };
	static const char *const plain[] = { "ss", "-ltneH", "state", "listening", NULL };
	struct bytes text = { 0 };
	container_engine_begin_lists(arena);
	bool ok = socket_list_run(TCP_TABLE_LISTENING, with_groups, &text);
	if (!ok) {
		bytes_reset(&text);
		ok = output_run(plain, &text);
	}
	char *rest = text.data;
	for (char *line; (line = output_next_line(&rest)) != NULL;)
		owner_add_line(arena, line, out);
	bytes_done(&text);
	owner_find_processes(out, arena);
	owner_find_socket_units(out, arena);
	owner_name_docker_containers(out, arena);
	struct listener *all = out->items;
	for (size_t i = 0; i < out->count; i++) {
		size_t same = 0;
		while (strcmp(all[same].owner.group, all[i].owner.group) != 0)
			same++;
		if (same < i)
			all[i].owner = all[same].owner;
		else if (all[i].owner.group[0] != '\0')
			owner_identify(arena, &all[i].owner);
	}
	owner_add_published(arena, "docker", out);
	owner_add_published(arena, "podman", out);
	owner_find_clients(arena, out);
	return ok;
}

void owner_examine(struct listener *listener, struct arena *arena)
{
	struct owner *owner = &listener->owner;
	if (listener->examined || owner->engine != NULL)
		return;
	listener->examined = true;
	if (owner->unit != NULL && owner->shared_unit == SHARED_UNIT_NONE &&
	    !owner_is_pacemaker(owner))
		owner->shared_unit = unit_processes_judge(owner->unit, owner->main_pid,
							  owner_processes(arena, owner->group),
							  listener->inode, arena);
	/* su moves an agent's program out of Pacemaker's unit, into a session. */
	if (owner->unit == NULL || owner->shared_unit != SHARED_UNIT_NONE ||
	    owner_is_pacemaker(owner))
		owner->resource = process_find_resource(listener->pid, arena);
}

static void owner_query_units(struct vec *listeners, struct arena *arena)
{
	struct vec names = { 0 };
	VEC_FOREACH (const struct listener, listener, listeners) {
		if (owner_is_unit(listener->owner.unit))
			VEC_PUSH(&names, const char *, listener->owner.unit);
	}
	const struct names units = unit_show_run("MainPID,TriggeredBy,DropInPaths", &names, arena);
	VEC_FOREACH (struct listener, listener, listeners) {
		struct owner *owner = &listener->owner;
		const char *unit = text_or(unit_show_find(&units, owner->unit, arena), "");
		owner->aliases = unit_show_aliases(unit, arena);
		owner->main_pid = unit_show_number(unit, "MainPID", arena);
		/* The mount option hidepid hides it from users. */
		if (daemons_state((pid_t)owner->main_pid) == 0)
			owner->main_pid = 0;
		owner->is_controlled = unit_show_is_controlled(unit);
	}
	vec_done(&names);
}

void owner_examine_all(struct vec *listeners, struct arena *arena)
{
	struct listener *all = listeners->items;
	owner_query_units(listeners, arena);
	for (size_t i = 0; i < listeners->count; i++) {
		size_t same = 0;
		while (all[same].pid != all[i].pid)
			same++;
		if (same < i && all[i].pid != 0) {
			all[i].owner = all[same].owner;
			all[i].examined = true;
		}
		owner_examine(&all[i], arena);
	}
}

struct listener owner_of_process(int64_t pid, struct arena *arena)
{
	struct listener listener = { .owner.group = "" };
	struct vec list = { .items = &listener, .count = 1 };
	owner_set_process(&listener, pid, arena);
	owner_identify(arena, &listener.owner);
	owner_find_clients(arena, &list);
	owner_query_units(&list, arena);
	if (listener.owner.main_pid != pid)
		owner_examine(&listener, arena);
	return listener;
}

static struct listener *owner_match(const struct vec *listeners, const char *address)
{
	struct listener *everywhere = NULL;
	const char *port = strrchr(address, ':');
	char wanted[ADDRESS_KEY_SIZE];
	if (port == NULL || !names_host_key(address, wanted))
		return NULL;
	VEC_FOREACH (struct listener, one, listeners) {
		char key[ADDRESS_KEY_SIZE];
		if (!same_text(strrchr(one->address, ':'), port))
			continue;
		if (owner_is_wildcard(one->address))
			everywhere = one;
		else if (names_host_key(one->address, key) && strcmp(key, wanted) == 0)
			return one;
	}
	return everywhere;
}

const struct listener *owner_find(const struct vec *listeners, const char *address,
				  struct arena *arena)
{
	struct listener *listener = owner_match(listeners, address);
	if (listener != NULL)
		owner_examine(listener, arena);
	return listener;
}

int64_t owner_find_process(const struct listener *listener)
{
	const struct owner *owner = &listener->owner;
	if (listener->pid != 0 || owner->shared_unit != SHARED_UNIT_NONE ||
	    owner_is_pacemaker(owner))
		return listener->pid;
	return owner->main_pid;
}

bool owner_is_service(const struct owner *owner)
{
	if (owner->shared_unit != SHARED_UNIT_NONE && owner->shared_unit != SHARED_UNIT_UNKNOWN)
		return false;
	return owner_is_known(owner) && !owner_is_pacemaker(owner) &&
	       !profile_names_has_haproxy(text_or(owner->container, owner->unit));
}

bool owner_has_user(const struct owner *owner, int64_t uid, struct arena *arena)
{
	if (*text_or(owner->group, "") == '\0')
		return false;
	char *rest = owner_processes(arena, owner->group);
	for (const char *pid; (pid = output_next_line(&rest)) != NULL;) {
		struct stat process;
		if (stat(arena_printf(arena, "/proc/%s", pid), &process) == 0 &&
		    process.st_uid == uid)
			return true;
	}
	return false;
}

bool owner_unit_runs(const char *unit, struct arena *arena)
{
	return *owner_processes(arena, arena_printf(arena, "/system.slice/%s", unit)) != '\0';
}

bool owner_is_clustered(struct arena *arena)
{
	return *owner_processes(arena, "/system.slice/pacemaker.service") != '\0' ||
	       *owner_processes(arena, "/system.slice/pacemaker_remote.service") != '\0';
}

bool owner_is_pacemaker(const struct owner *owner)
{
	if (service_is_pacemaker_unit(owner->unit) || owner->resource != NULL)
		return true;
	return owner->container != NULL && profile_names_bundle_len(owner->container) > 0;
}

/* Guesses among all containers, also stopped ones: a container may have no unit. */
static bool owner_guess_container(const char *proxy, struct arena *arena, struct owner *out)
{
	static const char *const engines[] = { "podman", "docker" };
	int best = 0;
	for (size_t i = 0; i < ARRAY_SIZE(engines); i++) {
		const char *const argv[] = { engines[i], "ps", "--all", "--format={{.Names}}",
					     NULL };
		struct bytes text = { 0 };
		container_engine_query(argv, arena, &text);
		char *rest = text.data;
		for (char *line; (line = output_next_line(&rest)) != NULL;) {
			int fit = profile_names_rate_unit(proxy, line);
			if (fit <= best)
				continue;
			best = fit;
			out->container = arena_strdup(arena, line);
			out->engine = engines[i];
		}
		bytes_done(&text);
	}
	if (best > 0)
		out->unit = owner_guess_unit(out->container, arena);
	return best > 0;
}

bool owner_guess(const char *proxy, struct arena *arena, struct owner *out)
{
	static const char *const argv[] = { "systemctl",      "list-units",  "--all",
					    "--plain",        "--no-legend", "--full",
					    "--type=service", NULL };
	struct bytes text = { 0 };
	int best = 0;
	*out = (struct owner){ .group = "" };
	output_run(argv, &text);
	char *rest = text.data;
	for (char *line; (line = output_next_line(&rest)) != NULL;) {
		const bool is_inactive = strstr(line, " inactive ") != NULL;
		line[strcspn(line, " ")] = '\0';
		/* A package's unused unit may have the same name as a deployment's. */
		int fit = 2 * profile_names_rate_unit(proxy, line) - is_inactive;
		if (fit <= best || shared_unit_of_name(line) != SHARED_UNIT_NONE)
			continue;
		best = fit;
		char buffer[NAMES_MAX];
		const char *plain = profile_names_plain(line, NAME_OF_UNIT, buffer);
		out->unit = arena_strdup(arena, line);
		out->container =
			profile_names_is_container_unit(line) ? arena_strdup(arena, plain) : NULL;
	}
	bytes_done(&text);
	return best > 0 || owner_guess_container(proxy, arena, out);
}

static bool owner_is_log(const char *path)
{
	return text_has_prefix(path, "/var/log/") && strstr(path, "access") == NULL &&
	       owner_has_suffix(path, ".log");
}

/* Adds the logs that a process has open. Returns the new count. */
static size_t owner_add_logs(struct arena *arena, const char *pid, const char **out, size_t count,
			     size_t most)
{
	struct vec files = { 0 };
	int64_t number = 0;
	num_i64(pid, 1, INT32_MAX, &number);
	process_list_own_files(number, arena, &files);
	VEC_FOREACH (const struct process_file, file, &files) {
		const char *log = owner_is_log(file->target)
					  ? host_path_find(number, file->target, arena)
					  : NULL;
		if (log != NULL && count < most && !text_is_among(out, count, log))
			out[count++] = log;
	}
	vec_done(&files);
	return count;
}

size_t owner_logs(const struct owner *owner, struct arena *arena, const char **out, size_t most)
{
	size_t count = 0;
	/* An unknown group would be read as the root group, with unrelated processes. */
	char *processes = owner->group[0] == '\0' ? NULL : owner_processes(arena, owner->group);
	for (const char *pid; count < most && (pid = output_next_line(&processes)) != NULL;)
		count = owner_add_logs(arena, pid, out, count, most);
	return count;
}
