/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Monitors a host's HAProxy: whether it runs, and whether its configuration would load. */

#include "helpers/haproxy_watch.h"

#include <errno.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/descriptors.h"
#include "base/files/same_file.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/dead_ends.h"
#include "helpers/haproxy_check.h"
#include "helpers/proc/deadline.h"
#include "helpers/proc/output_read.h"
#include "helpers/proc/process.h"
#include "helpers/renewals.h"
#include "helpers/service_watch.h"
#include "helpers/stats_socket.h"
#include "helpers/unix_sockets.h"
#include "model/network/daemon_use.h"
#include "model/page_wire.h"
#include "parsers/haproxy_model.h"
#include "parsers/listening.h"

/* While HAProxy is stopped, systemd is queried less and less often. */
#define UNIT_PAUSE_MS 30000
#define UNIT_LIMIT_MS 3000

/* The pause after a repeated check, in multiples of its duration: a map may change all the time. */
#define CHECK_COST 50

/* An error may not be in any file, as with a host name that does not resolve. */
#define RECHECK_MS 60000

/* For the search through the descriptors of all HAProxys. A listener is among the first. */
#define HOLDER_LIMIT_MS 1000

static const char *const haproxy_default[] = { "/etc/haproxy/haproxy.cfg" };

static bool haproxy_watch_is_file(const char *asked, const char *root, const char *path,
				  struct arena *arena)
{
	struct stat a;
	struct stat b;
	if (text_has_prefix(path, "unix@"))
		path += strlen("unix@");
	if (stat(asked, &a) == 0 && stat(arena_printf(arena, "%s%s", root, path), &b) == 0)
		return same_file(&a, &b);
	return strcmp(asked, path) == 0;
}

/* Without a socket to tell them apart, any HAProxy is ours. */
static bool haproxy_watch_takes_any(const struct haproxy_watch *w)
{
	return same_text(w->socket, PAGE_WIRE_TARGET);
}

static bool haproxy_watch_has_socket(const struct haproxy_watch *w,
				     const struct daemon_process *process, struct arena *arena)
{
	struct bytes text = { 0 };
	struct daemons_text files = { .text = &text };
	daemons_read_haproxy(process, arena, &files);
	const struct haproxy_model *model = haproxy_model_of_text(text.data, text.len, arena);
	bool has = haproxy_watch_takes_any(w) && text.len > 0;
	for (size_t i = 0; !has && i < model->socket_count; i++)
		has = haproxy_watch_is_file(w->socket, process->root, model->sockets[i]->words[2],
					    arena);
	bytes_done(&text);
	return has;
}

/* The HAProxy process that has a socket open. NULL also if its files are hidden from this user. */
static const struct daemon_process *
haproxy_watch_find_holder(const struct haproxy_watch *w, const char *inode, struct arena *arena)
{
	VEC_FOREACH (const struct daemon_process, process, &w->scan->daemons.haproxy) {
		const int64_t end_ms =
			clock_mono_ms() + deadline_scale_ms(HOLDER_LIMIT_MS) /
						  (int64_t)w->scan->daemons.haproxy.count;
		struct descriptors walk;
		bool has = false;
		descriptors_open(&walk, process_directory(process->pid, arena));
		while (inode != NULL && !has && clock_mono_ms() < end_ms && descriptors_next(&walk))
			has = same_text(walk.inode, inode);
		descriptors_close(&walk);
		if (has)
			return process;
	}
	return NULL;
}

/* The process itself, or its master. NULL if root must not parse their files. */
static const struct daemon_process *haproxy_watch_find_head(const struct haproxy_watch *w,
							    const struct daemon_process *holder,
							    struct arena *arena)
{
	struct process worker = { .parent = 0 };
	process_read(holder->pid, arena, &worker);
	VEC_FOREACH (const struct daemon_process, process, &w->scan->daemons.haproxy) {
		if ((process == holder || process->pid == worker.parent) && !process->untrusted &&
		    process->files.count > 0)
			return process;
	}
	return NULL;
}

/* The oldest process whose files have the socket. Of several HAProxys with the same path, it is
 * the one that has bound `name`. In a container, a file's name says nothing. */
static const struct daemon_process *
haproxy_watch_find_by_files(const struct haproxy_watch *w, const char *name, struct arena *arena)
{
	const struct daemon_process *found = NULL;
	VEC_FOREACH (const struct daemon_process, process, &w->scan->daemons.haproxy) {
		const char *suffix = arena_printf(arena, ".%d.tmp", (int)process->pid);
		if ((found == NULL || strstr(name, suffix) != NULL) && !process->untrusted &&
		    process->files.count > 0 &&
		    ((*process->root == '\0' && same_text(process->files.items[0], w->conf.file)) ||
		     haproxy_watch_has_socket(w, process, arena)))
			found = process;
	}
	return found;
}

/* The oldest process of our HAProxy, which is its master if it has one; or NULL. */
static const struct daemon_process *haproxy_watch_find_master(struct haproxy_watch *w,
							      struct arena *arena)
{
	if (w->socket == NULL)
		return NULL;
	VEC_FOREACH (const struct daemon_process, process, &w->scan->daemons.haproxy) {
		if (geteuid() != 0 && daemons_is_contained(process->pid, arena))
			host_scan_as_root(w->scan);
	}
	const struct unix_listener listener = unix_sockets_find_listener(w->socket, arena);
	const struct daemon_process *holder = haproxy_watch_find_holder(w, listener.inode, arena);
	/* HAProxy binds "PATH.PID.tmp" and renames it, unlike ssh or socat. Any user can see that. */
	w->is_forwarded = holder == NULL && listener.name != NULL &&
			  !same_text(strrchr(listener.name, '.'), ".tmp");
	if (w->is_forwarded)
		return NULL;
	const struct daemon_process *master =
		holder != NULL ? haproxy_watch_find_head(w, holder, arena)
			       : haproxy_watch_find_by_files(w, text_or(listener.name, ""), arena);
	/* Their files may be unreadable. */
	if (master == NULL && w->scan->daemons.haproxy.count > 0)
		host_scan_as_root(w->scan);
	return master;
}

static struct daemon_process haproxy_watch_unit_start(const struct haproxy_unit *unit)
{
	/* Its user may own the environment file, and variables can make HAProxy load code. */
	if (!unit->is_root)
		return (struct daemon_process){ .root = "",
						.files = unit->files,
						.knows_files = false };
	return (struct daemon_process){ .root = "",
					.files = unit->files,
					.knows_files = true,
					.environment = unit->environment };
}

/* `master` may be NULL. */
static bool haproxy_watch_is_our_unit(const struct haproxy_watch *w,
				      const struct haproxy_unit *unit,
				      const struct daemon_process *master, struct arena *arena)
{
	const struct daemon_process start = haproxy_watch_unit_start(unit);
	const bool is_container = unit->files.count == 0;
	if (master != NULL)
		return is_container ? unit->pid != 0 && daemons_is_contained(master->pid, arena)
				    : unit->pid == master->pid;
	/* HAProxy was seen running, by this unit or by none. */
	if (w->conf.start.pid != 0 && unit->changed_ms == 0)
		return same_text(unit->name, w->unit.found.name);
	if (!is_container)
		return haproxy_watch_has_socket(w, &start, arena);
	/* A container's files are out of sight, so a socket that the user has named needs its owner. */
	return w->scan->daemons.haproxy.count == 0 &&
	       (w->is_discovered || stats_socket_has_owner(w->socket));
}

/* All zeros if none is ours. */
static struct haproxy_unit haproxy_watch_pick_unit(struct haproxy_watch *w,
						   const struct daemon_process *master,
						   bool only_loaded, struct arena *arena)
{
	struct haproxy_unit found = { 0 };
	struct vec units = { 0 };
	haproxy_unit_list(only_loaded, arena, &units);
	VEC_FOREACH (const struct haproxy_unit, unit, &units) {
		if (found.name == NULL && haproxy_watch_is_our_unit(w, unit, master, arena))
			found = *unit;
	}
	vec_done(&units);
	return found;
}

static void haproxy_watch_search_unit(struct haproxy_watch *w, const struct daemon_process *master)
{
	struct haproxy_watch_unit now = { .master = master == NULL ? 0 : master->pid };
	const bool is_same = now.master == w->unit.master;
	if (w->socket == NULL || (is_same && clock_mono_ms() < w->unit.due_ms))
		return;
	now.arena = arena_new();
	/* Any query but the first delays the heartbeat. */
	output_limit_programs(w->unit.arena == NULL ? deadline_scale_ms(UNIT_LIMIT_MS)
						    : UNIT_LIMIT_MS);
	now.found = haproxy_watch_pick_unit(w, master, true, now.arena);
	if (master == NULL && now.found.changed_ms == 0)
		now.found = haproxy_watch_pick_unit(w, master, false, now.arena);
	if (master == NULL && now.found.has_failed) {
		host_scan_as_root(w->scan);
		now.failure = haproxy_unit_read_failure(&now.found, now.arena);
	}
	now.pause_ms = is_same ? MIN(w->unit.pause_ms + CLOCK_SECOND_MS, UNIT_PAUSE_MS) : 0;
	now.due_ms = master == NULL || output_programs_are_late() ? clock_mono_ms() + now.pause_ms
								  : INT64_MAX;
	output_limit_programs(0);
	arena_free(w->unit.arena);
	w->unit = now;
}

/* Finds HAProxy's files by its process, else by its unit, else by its last process, and only then
 * by their default name. False if none can be read that have the socket. */
static bool haproxy_watch_find(struct haproxy_watch *w, struct arena *arena,
			       struct daemon_process *out)
{
	const struct daemon_process *master = haproxy_watch_find_master(w, arena);
	if (w->is_forwarded)
		return false;
	if (master == NULL && access(haproxy_default[0], R_OK) == -1 && errno == EACCES)
		host_scan_as_root(w->scan);
	haproxy_watch_search_unit(w, master);
	if (master != NULL) {
		*out = *master;
	} else if (w->unit.found.name != NULL) {
		*out = haproxy_watch_unit_start(&w->unit.found);
	} else if (w->conf.file != NULL) {
		*out = w->conf.start;
		out->pid = 0;
		/* Its environment has gone with it. */
		out->knows_files = false;
	} else {
		*out = (struct daemon_process){ .root = "",
						.files = { haproxy_default, 1 },
						.knows_files = false };
		return w->socket == NULL || haproxy_watch_has_socket(w, out, arena);
	}
	return true;
}

static struct names haproxy_watch_copy_names(const struct names *names, struct arena *arena)
{
	const char **copies = arena_array(arena, names->count, sizeof(*copies));
	for (size_t i = 0; i < names->count; i++)
		copies[i] = arena_strdup(arena, names->items[i]);
	return (struct names){ copies, names->count };
}

/* No package's haproxy.cfg has a server on another host. */
static bool haproxy_watch_is_sample(const struct haproxy_model *model)
{
	for (size_t i = 0; i < model->proxy_count; i++) {
		for (size_t k = 0; k < model->proxies[i].server_count; k++) {
			if (!text_has_prefix(model->proxies[i].servers[k].address, "127.0.0.1:"))
				return false;
		}
	}
	return true;
}

static void haproxy_watch_load(struct haproxy_watch *w, const struct daemon_process *master,
			       int64_t changed_ms)
{
	struct haproxy_watch_conf *h = &w->conf;
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	struct daemons_text files = { .text = &text };
	daemons_read_haproxy(master, arena, &files);
	struct haproxy_watch_conf now = { .arena = arena,
					  .file = arena_strdup(arena, master->files.items[0]),
					  .changed_ms = changed_ms };
	now.start =
		(struct daemon_process){ .pid = master->pid,
					 .root = "",
					 .files = haproxy_watch_copy_names(&master->files, arena) };
	const struct haproxy_model *model = haproxy_model_of_text(text.data, text.len, arena);
	now.parsed = listening_read(model, arena, &now.proxy_count);
	now.proxies = arena_copy(arena, now.parsed, now.proxy_count, sizeof(*now.proxies));
	now.certificates = renewals_list_files(model, master->pid != 0 ? master->pid : getpid(),
					       master->root, arena);
	now.inputs = haproxy_inputs_find(model, master, &now.certificates, arena);
	now.is_sample = daemons_text_is_whole(&files) && haproxy_watch_is_sample(model);
	now.logs_requests = listening_logs_requests(model);
	now.sets_no_limit =
		text.len > 0 && daemons_text_is_whole(&files) && !listening_limits_more(model);
	const char *edited = text_or(daemons_find_newest_file(master, arena), now.file);
	conf_watch_read(&w->edits, text_or(text.data, ""),
			&(struct network_edit){ .file = edited, .at_ms = changed_ms },
			master->started_ms);
	bytes_done(&text);
	arena_free(h->arena);
	*h = now;
}

/* Checks a configuration that the running HAProxy has not loaded. Only its own user can read all that it needs, and only a HAProxy
 * that has our files is checked by our program. Root takes other files than the default only
 * from a unit or a HAProxy that runs as root. */
static void haproxy_watch_check(struct haproxy_watch *w, const struct daemon_process *master,
				struct arena *arena)
{
	struct haproxy_watch_conf *h = &w->conf;
	struct daemon_process checked = *master;
	struct daemons_text here = { .text = NULL };
	checked.root = "";
	daemons_read_haproxy(&checked, arena, &here);
	if (here.changed_ms != h->changed_ms)
		return;
	if (master->uid != geteuid())
		host_scan_as_root(w->scan);
	const bool is_of_unit = master->pid == 0 && master->knows_files;
	if (master->uid != geteuid() ||
	    (geteuid() == 0 && !is_of_unit && !daemons_runs_our_haproxy(master->pid, arena))) {
		if (geteuid() != 0 || master->files.count != 1 ||
		    strcmp(master->files.items[0], haproxy_default[0]) != 0)
			return;
		checked.pid = 0;
	}
	const char *alert;
	if (!haproxy_check_run(&checked, master->pid != 0, arena, &alert)) {
		/* An error stands unless a file has changed, which may have been its repair. */
		if (h->error != NULL && h->attempt.stamp != h->inputs.state.stamp) {
			h->error = NULL;
			h->is_judged = false;
		}
		return;
	}
	h->is_judged = true;
	if (!same_or_none(h->error, alert))
		h->error = arena_strdup(h->arena, alert);
}

static bool haproxy_watch_is_check_due(const struct haproxy_watch_conf *h)
{
	const int64_t age_ms = clock_mono_ms() - h->attempt.ended_ms;
	if (!h->attempt.is_made)
		return true;
	if (age_ms < h->attempt.pause_ms)
		return false;
	return h->attempt.stamp != h->inputs.state.stamp ||
	       (h->error != NULL && age_ms >= RECHECK_MS);
}

static void haproxy_watch_check_if_due(struct haproxy_watch *w, const struct daemon_process *master,
				       struct arena *arena)
{
	const int64_t begun_ms = clock_mono_ms();
	if (w->socket == NULL || !haproxy_watch_is_check_due(&w->conf))
		return;
	haproxy_watch_check(w, master, arena);
	struct haproxy_watch_attempt *attempt = &w->conf.attempt;
	attempt->ended_ms = clock_mono_ms();
	attempt->pause_ms = attempt->is_made ? CHECK_COST * (attempt->ended_ms - begun_ms) : 0;
	attempt->stamp = w->conf.inputs.state.stamp;
	attempt->is_made = true;
}

/* HAProxy leaves its socket behind, however it exits. */
static bool haproxy_watch_is_in_use(const struct haproxy_watch *w)
{
	const struct network_daemon *last = service_watch_find_daemon(w->services, "haproxy");
	const struct haproxy_unit *unit = &w->unit.found;
	return !w->is_discovered || w->socket == NULL || w->conf.worker != 0 ||
	       access(w->socket, F_OK) == 0 || errno != ENOENT || unit->is_enabled ||
	       unit->changed_ms != 0 || (last != NULL && last->setup != SETUP_REMOVED) ||
	       daemon_use_is_expected("haproxy", w->conf.is_sample);
}

/* Containers use the same names for different files. `master` has no PID if it was not found. */
static bool haproxy_watch_is_ours(const struct haproxy_watch *w,
				  const struct daemon_process *master,
				  const struct daemon_process *process, struct arena *arena)
{
	if (process->files.count == 0 || !same_text(process->files.items[0], w->conf.file))
		return false;
	if (master->pid == 0)
		return process->untrusted ||
		       haproxy_watch_is_file(w->conf.file, process->root, w->conf.file, arena);
	return same_text(process_read_link(process->pid, "ns/mnt", arena),
			 process_read_link(master->pid, "ns/mnt", arena));
}

void haproxy_watch_search(struct haproxy_watch *w, struct arena *arena)
{
	struct haproxy_watch_conf *h = &w->conf;
	struct daemon_process master;
	struct daemons_text files = { .text = NULL };
	h->worker = 0;
	w->dead_ends.count = 0;
	/* The map entries were in the last scan's arena. */
	for (size_t i = 0; i < h->proxy_count; i++)
		h->proxies[i].rule = h->parsed[i].rule;
	w->declared = NULL;
	w->conf_paths.count = w->renewed.count = 0;
	if (!haproxy_watch_find(w, arena, &master))
		return;
	daemons_read_haproxy(&master, arena, &files);
	if (files.changed_ms == 0) {
		h->worker = master.pid;
		return;
	}
	if (files.changed_ms != h->changed_ms) {
		/* `master` may point to the names that the load frees. */
		master.files = haproxy_watch_copy_names(&master.files, arena);
		haproxy_watch_load(w, &master, files.changed_ms);
	}

	for (size_t i = 0; i < h->proxy_count; i++)
		h->proxies[i].routing = h->parsed[i].routing;
	dead_ends_find(h->proxies, h->proxy_count, master.root, w->scan->arena, &w->dead_ends);
	w->conf_paths = daemons_locate_files(&master, w->scan->arena);
	w->declared =
		declared_watch_refresh(&w->declarations, &master, files.changed_ms, w->scan->arena);

	int64_t loaded_ms = 0;
	VEC_FOREACH (const struct daemon_process, process, &w->scan->daemons.haproxy) {
		if (haproxy_watch_takes_any(w) ||
		    haproxy_watch_is_ours(w, &master, process, arena)) {
			h->worker = process->pid;
			loaded_ms = process->started_ms;
		}
	}
	w->is_expected = w->is_expected || haproxy_watch_is_in_use(w);
	if (h->worker != 0)
		w->renewed =
			renewals_find(&h->certificates, master.pid != 0 ? master.pid : getpid(),
				      master.root, loaded_ms, w->scan->arena);
	if (h->worker != 0 && loaded_ms + HOST_SCAN_START_TICK_MS > h->changed_ms) {
		conf_watch_load(&w->edits, loaded_ms);
		h->is_judged = true;
	}
	haproxy_inputs_refresh(&h->inputs, arena);
	/* A check loads all maps again, and some sites save theirs all the time. */
	if (h->worker != 0 && loaded_ms > MAX(h->changed_ms, h->inputs.state.removed_ms))
		h->error = NULL;
	else
		haproxy_watch_check_if_due(w, &master, arena);
}

static bool haproxy_watch_needs_nonlocal_bind(const char *failure, struct arena *arena)
{
	return text_contains(failure, strerror(EADDRNOTAVAIL)) &&
	       same_text(output_read_text(arena, "/proc/sys/net/ipv4/ip_nonlocal_bind"), "0\n");
}

/* "... cannot bind socket (Permission denied) for [0.0.0.0:5000]"; before 2.6 without "for". */
static int64_t haproxy_watch_find_denied_port(const char *failure)
{
	const char *at = strstr(text_or(failure, ""), "cannot bind socket (Permission denied)");
	const char *colon = at == NULL ? NULL : memrchr(at, ':', strcspn(at, "]"));
	int64_t port;
	if (colon == NULL ||
	    !num_i64_bytes(colon + 1, strcspn(colon + 1, "]"), 1, UINT16_MAX, &port))
		return 0;
	return port;
}

/* A boolean's file has its current and its pending value. */
static bool haproxy_watch_selinux_limits_ports(struct arena *arena)
{
	const char *any = output_read_text(arena, "/sys/fs/selinux/booleans/haproxy_connect_any");
	return same_text(output_read_text(arena, "/sys/fs/selinux/enforce"), "1") &&
	       text_has_prefix(text_or(any, ""), "0");
}

static void haproxy_watch_refresh_old(struct haproxy_watch *w)
{
	old_haproxy_refresh(&w->old, &w->scan->daemons.any_haproxy,
			    w->socket == NULL ? NULL : w->conf.file);
	if (w->old.needs_root)
		host_scan_as_root(w->scan);
}

void haproxy_watch_report(struct haproxy_watch *w, struct arena *arena, struct network_facts *facts)
{
	const struct haproxy_watch_conf *h = &w->conf;
	facts->is_socket_forwarded = w->is_forwarded;
	if (w->is_forwarded)
		return;
	haproxy_watch_refresh_old(w);
	facts->proxies = h->proxies;
	facts->proxy_count = h->proxy_count;
	if (haproxy_watch_takes_any(w)) {
		const struct vec *all = &w->scan->daemons.haproxy;
		const struct daemon_process *newest =
			all->count == 0 ? NULL : vec_last(all, sizeof(*newest));
		facts->haproxy =
			host_scan_process(w->scan, newest == NULL ? 0 : newest->pid, arena);
	}
	/* A dead container leaves only its socket. */
	if (w->socket != NULL && w->scan->daemons.haproxy.count == 0 &&
	    access(w->socket, W_OK) == 0)
		facts->haproxy = host_scan_process(w->scan, 0, arena);
	if (w->socket == NULL || (h->file == NULL && h->worker == 0 && w->unit.found.name == NULL))
		return;
	facts->haproxy = host_scan_process(w->scan, h->worker, arena);
	facts->is_haproxy_unused =
		facts->haproxy == PROCESS_STOPPED && h->file != NULL && !w->is_expected;
	facts->has_haproxy_sample = facts->is_haproxy_unused && h->is_sample;
	facts->haproxy_pid = w->old.newest;
	facts->old = w->old.found;
	facts->haproxy_unit = w->unit.found.name;
	facts->lacks_reload = w->unit.found.lacks_reload;
	facts->haproxy_failure = w->unit.failure;
	facts->needs_nonlocal_bind = haproxy_watch_needs_nonlocal_bind(w->unit.failure, arena);
	facts->denied_port = haproxy_watch_find_denied_port(w->unit.failure);
	facts->enforces_selinux = haproxy_watch_selinux_limits_ports(arena);
	facts->haproxy_conf = h->file;
	facts->conf_paths = w->conf_paths;
	facts->renewed = w->renewed;
	facts->declared = w->declared;
	facts->declared_count = w->declared == NULL ? 0 : w->declarations.count;
	facts->dead_ends = w->dead_ends.items;
	facts->dead_end_count = w->dead_ends.count;
	if (h->file != NULL)
		facts->more_confs =
			(struct names){ h->start.files.items + 1, h->start.files.count - 1 };
	facts->haproxy_error = h->error;
	facts->is_conf_unchecked = !h->is_judged;
	facts->logs_no_requests = !h->logs_requests;
	facts->sets_no_limit = h->sets_no_limit;
}

bool haproxy_watch_is_missing(const struct haproxy_watch *w)
{
	return w->socket != NULL && w->conf.file != NULL && w->conf.worker == 0;
}
