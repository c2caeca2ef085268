/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Describes a daemon's processes, such as their user, ports and workers, for comparison with
 * peers. */

#include "helpers/trait_processes.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/owner.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/trait_limits.h"
#include "helpers/unit_show.h"
#include "model/names.h"
#include "model/profile_names.h"
#include "model/traits/effect.h"

#define PROCESSES_MAX 256

/* The kernel cuts a process's name to this length. */
#define NAME_LEN 15

/* From here on, the kernel may have picked the port. */
#define EPHEMERAL_PORT 32768

/* These load their configuration only by replacing their workers. */
#define FORKING_PROGRAMS "nginx|haproxy|apache2|httpd|php-fpm"

struct trait_host {
	struct vec processes; /* struct process, the oldest first */
	const char **resources; /* of each process, once it is needed; "": none */
	struct vec listeners;
	bool has_listeners;
};

static bool trait_processes_has(const struct trait_target *t, int64_t pid)
{
	VEC_FOREACH (const struct process, process, &t->processes) {
		if (process->pid == pid)
			return true;
	}
	return false;
}

/* "PATH", "-fPATH" or "--file=PATH". A substring match would let a sudo role spell out the
 * arguments of a process that is hidden from its user. */
static bool trait_processes_names_file(const char *word, const char *path)
{
	const char *found = strchr(word, '/');
	if (text_has_prefix(found, path))
		return found[strlen(path)] == '\0' || found[strlen(path)] == '/';
	return same_text(word, path) || same_text(word, basename(path));
}

static bool trait_processes_runs_program(const struct trait_target *t,
					 const struct process *process)
{
	const struct network_daemon *daemon = &t->daemon;
	const bool has_name = strncmp(process->name, daemon->program, NAME_LEN) == 0;
	if (!has_name && !profile_names_is_interpreter(process->name))
		return false;
	const struct trait_target candidate = { .arena = t->arena, .pid = process->pid };
	const struct names words = trait_target_command(&candidate);
	size_t script = 1;
	while (script < words.count && words.items[script][0] == '-')
		script++;
	if (!has_name &&
	    (script >= words.count || !same_text(basename(words.items[script]), daemon->program)))
		return false;
	if (daemon->configs.count == 0 || daemon->resource != NULL)
		return true;
	const char *config = daemon->configs.items[0];
	for (size_t i = 1; i < words.count; i++) {
		if (trait_processes_names_file(words.items[i], config))
			return true;
	}
	return false;
}

/* A backend can lead to any user's listener. Otherwise, a name alone proves nothing. */
static bool trait_processes_may_be_daemon(const struct trait_target *t,
					  const struct trait_host *host, int64_t pid)
{
	VEC_FOREACH (const struct listener, listener, &host->listeners) {
		if (listener->pid == pid)
			return true;
	}
	return process_judge(pid, NULL, t->arena) != SITE_FOREIGN;
}

/* For a daemon without a unit or container of its own. */
static int64_t trait_processes_search(const struct trait_target *t, const struct trait_host *host)
{
	const struct network_daemon *daemon = &t->daemon;
	const struct process *all = host->processes.items;
	for (size_t i = 0; i < host->processes.count; i++) {
		if (daemon->program != NULL && !trait_processes_runs_program(t, &all[i]))
			continue;
		if (daemon->resource != NULL && host->resources[i] == NULL) {
			const char *id = text_or(process_find_resource(all[i].pid, t->arena), "");
			host->resources[i] = arena_strndup(t->arena, id, strcspn(id, ":"));
		}
		/* Unlike the daemon, its agent's monitor is still a child of Pacemaker. */
		if (daemon->program == NULL && (daemon->resource == NULL || all[i].parent != 1))
			continue;
		if (same_or_any(daemon->resource, host->resources[i]) &&
		    daemons_state((pid_t)all[i].pid) != 0 &&
		    trait_processes_may_be_daemon(t, host, all[i].pid))
			return all[i].pid;
	}
	return 0;
}

static bool trait_processes_owns(const struct trait_target *t, const struct listener *listener)
{
	if (t->daemon.container != NULL)
		return same_text(listener->owner.container, t->daemon.container);
	return same_text(listener->owner.unit, t->daemon.unit) ||
	       trait_processes_has(t, listener->pid);
}

static int64_t trait_processes_find_main(const struct trait_target *t,
					 const struct trait_host *host)
{
	if (t->daemon.container == NULL && t->daemon.unit == NULL)
		return trait_processes_search(t, host);
	const int64_t main_pid = unit_show_number(t->unit, "MainPID", t->arena);
	if (t->daemon.container == NULL && main_pid != 0)
		return main_pid;
	VEC_FOREACH (const struct listener, listener, &host->listeners) {
		if (listener->pid != 0 && trait_processes_owns(t, listener))
			return listener->pid;
	}
	return 0;
}

static bool trait_processes_is_loopback(const char *address)
{
	return text_has_prefix_of("127.|[::1]", address);
}

static void trait_processes_add_listeners(struct trait_target *t, const struct trait_host *host)
{
	struct vec addresses = { 0 };
	struct vec shapes = { 0 };
	int lowest = INT32_MAX;
	VEC_FOREACH (const struct listener, listener, &host->listeners) {
		if (trait_processes_owns(t, listener))
			lowest = MIN(lowest, names_address_port(listener->address));
	}
	VEC_FOREACH (const struct listener, listener, &host->listeners) {
		const char *shape = listener->address;
		const int port = names_address_port(shape);
		if (!trait_processes_owns(t, listener) ||
		    (port >= EPHEMERAL_PORT && port != lowest))
			continue;
		if (!owner_is_wildcard(shape) && !trait_processes_is_loopback(shape))
			shape = arena_printf(t->arena, "HOST:%d", port);
		VEC_PUSH(&addresses, const char *, listener->address);
		VEC_PUSH(&shapes, const char *, shape);
	}
	/* Without root, a socket may only seem to have no process. */
	if (addresses.count > 0 || *process_read_link(t->pid, "exe", t->arena) != '\0') {
		const char *value = trait_target_join(&addresses, t->arena);
		trait_target_add(t, TRAIT_LISTENERS, "", value)->shape =
			trait_target_join(&shapes, t->arena);
	}
	vec_done(&addresses);
	vec_done(&shapes);
}

static void trait_processes_add_states(struct trait_target *t)
{
	struct vec users = { 0 };
	size_t suspended = 0;
	int64_t last_uid = -1;
	VEC_FOREACH (const struct process, process, &t->processes) {
		const char *status = process_read_text(process->pid, "status", t->arena);
		int64_t uid = last_uid;
		num_i64(text_or(output_find_value(t->arena, status, "\nUid:"), ""), 0, UINT32_MAX,
			&uid);
		if (uid != last_uid)
			VEC_PUSH(&users, const char *,
				 trait_target_name_id("/etc/passwd", uid, t->arena));
		last_uid = uid;
		suspended += daemons_is_suspended((pid_t)process->pid, t->arena);
	}
	if (users.count > 0)
		trait_target_add(t, TRAIT_USER, "", trait_target_join(&users, t->arena));
	t->users = output_give_names(&users, t->arena);
	trait_target_add(t, TRAIT_SUSPENDED, "", arena_printf(t->arena, "%zu", suspended));
	trait_target_add(t, TRAIT_PROCESSES, "", arena_printf(t->arena, "%zu", t->processes.count));
}

/* The oldest worker dates the last reload, unless it only finishes its connections. nginx marks
 * those in their title, and HAProxy has just one other. */
static void trait_processes_add_workers(struct trait_target *t)
{
	const struct process *all = t->processes.items;
	const struct process *worker = NULL;
	if (!text_has_prefix_of(FORKING_PROGRAMS, all->name))
		return;
	if (same_text(all->name, "haproxy"))
		worker = &all[t->processes.count - 1];
	for (size_t i = 1; worker == NULL && i < t->processes.count; i++) {
		if (same_text(all[i].name, all->name) &&
		    strstr(process_read_text(all[i].pid, "cmdline", t->arena), "shutting down") ==
			    NULL)
			worker = &all[i];
	}
	if (worker != NULL)
		trait_target_add(t, TRAIT_STARTED, EFFECT_WORKERS, TRAIT_NONE)->modified_ms =
			daemons_started_ms((pid_t)worker->pid);
}

/* At a reload, HAProxy appends its old processes to its arguments. That begins a new run. */
static void trait_processes_add_run(struct trait_target *t)
{
	const struct process *first = t->processes.items;
	const struct names words = trait_target_command(t);
	uint64_t command = 0;
	uint64_t run = 0;
	bool is_of_reload = false;
	for (size_t i = 1; i < words.count; i++) {
		if (words.items[i][0] == '-')
			is_of_reload = text_is_choice("-sf|-st|-x", words.items[i]);
		if (is_of_reload)
			run = hash_text(run, words.items[i]);
		else
			command = hash_text(command, words.items[i]);
	}
	trait_target_add(t, TRAIT_SETTING, "command line", trait_target_digest(command, t->arena));
	trait_target_add(t, TRAIT_STARTED, "",
			 arena_printf(t->arena, "%" PRId64 "-%s", first->started,
				      trait_target_digest(run, t->arena)))
		->modified_ms = daemons_started_ms((pid_t)first->pid);
	trait_processes_add_workers(t);
}

static void trait_processes_examine_one(struct trait_target *t, const struct trait_host *host)
{
	const int64_t pid = trait_processes_find_main(t, host);
	VEC_FOREACH (const struct process, process, &host->processes) {
		if (t->processes.count < PROCESSES_MAX &&
		    (process->pid == pid || trait_processes_has(t, process->parent)) &&
		    daemons_state((pid_t)process->pid) != 0)
			VEC_PUSH(&t->processes, struct process, *process);
	}
	if (t->processes.count == 0)
		return;
	t->pid = pid;
	if (host->has_listeners)
		trait_processes_add_listeners(t, host);
	trait_processes_add_states(t);
	trait_processes_add_run(t);
	trait_limits_examine(t);
}

void trait_processes_examine(const struct vec *targets, struct arena *arena)
{
	struct trait_host host = { .resources = NULL };
	host.has_listeners = owner_list(arena, &host.listeners) && !output_programs_are_late();
	process_list(arena, &host.processes);
	host.resources = arena_array(arena, host.processes.count, sizeof(*host.resources));
	VEC_FOREACH (struct trait_target, target, targets)
		trait_processes_examine_one(target, &host);
	vec_done(&host.listeners);
	vec_done(&host.processes);
}
