/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/network_answer.h"

#include <arpa/inet.h>
#include <errno.h>
#include <ifaddrs.h>
#include <net/ethernet.h>
#include <net/if.h>
#include <netpacket/packet.h>
#include <poll.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/stat.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/map.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/adverts.h"
#include "helpers/as_root.h"
#include "helpers/calls.h"
#include "helpers/conf_watch.h"
#include "helpers/daemon_watch.h"
#include "helpers/dead_ends.h"
#include "helpers/disk_watch.h"
#include "helpers/drop_rule.h"
#include "helpers/frame.h"
#include "helpers/haproxy_check.h"
#include "helpers/haproxy_unit.h"
#include "helpers/host_tools.h"
#include "helpers/interface_watch.h"
#include "helpers/keepalived_host.h"
#include "helpers/keepalived_log.h"
#include "helpers/listener_watch.h"
#include "helpers/old_haproxy.h"
#include "helpers/owner.h"
#include "helpers/owner_cache.h"
#include "helpers/proc/daemons.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"
#include "helpers/program_watch.h"
#include "helpers/socket_list.h"
#include "helpers/stop_requests.h"
#include "helpers/store_servers.h"
#include "helpers/store_watch.h"
#include "helpers/token_keys.h"
#include "model/names.h"
#include "model/network/keepalived.h"
#include "model/page_wire.h"
#include "model/tri.h"
#include "parsers/haproxy_model.h"
#include "parsers/listening.h"

/* Addresses and the states of known processes are cheap to read. */
#define TICK_MS 1000

/* A search for processes also reads their configuration. */
#define SEARCH_MS 5000

/* While HAProxy is stopped, systemd is queried less and less often. */
#define UNIT_PAUSE_MS 30000
#define UNIT_LIMIT_MS 3000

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
#define SAMPLE_FIRST_LIMIT_MS 3000
#define STORES_FIRST_LIMIT_MS 3500
#define STORES_LEAST_WAIT_MS  300

/* The longest wait for adverts before the first document. */
#define LISTEN_MAX_MS 3500

/* The kernel has the start of a process in ticks. */
#define START_TICK_MS 20

#define KEEPALIVED_ENABLED "/etc/systemd/system/multi-user.target.wants/keepalived.service"

static const char *const haproxy_default[] = { "/etc/haproxy/haproxy.cfg" };

/* The second is where Kolla-Ansible keeps the file of a container that is not running. */
static const char *const keepalived_defaults[] = { "/etc/keepalived/keepalived.conf",
						   "/etc/kolla/keepalived/keepalived.conf" };

/* What is known of HAProxy's configuration since it last changed. */
struct watch_haproxy {
	struct arena *arena;
	const char *file; /* the first one, or NULL */
	struct daemon_process start; /* how its last process was started */
	int64_t changed_ms;
	bool is_tried; /* `haproxy -c` runs at most once for it */
	bool is_judged; /* HAProxy has loaded or checked it */
	const char *error;
	const struct network_proxy *parsed;
	struct network_proxy *proxies; /* the same, with the maps in their `routing` */
	size_t proxy_count;
	bool logs_requests;
	bool sets_no_limit;
	pid_t worker; /* the newest process; 0: none */
};

/* The unit that starts HAProxy. */
struct watch_unit {
	struct arena *arena;
	struct haproxy_unit found; /* its name is NULL if there is none */
	const char *failure;
	pid_t master; /* at the last query; 0: none */
	int64_t due_ms; /* of the next one, monotonic */
	int64_t pause_ms;
};

struct network_watch {
	int argc;
	char **argv;
	const char *socket; /* or NULL */
	bool alone;
	int64_t timeout_ms; /* holter's --timeout; 0: none */
	struct arena *arena; /* of the calls */
	struct vec calls;
	struct interface_watch interfaces;
	struct daemon_watch inventory;
	struct listener_watch listeners;
	struct program_watch programs;
	struct store_watch stores;
	int64_t stores_searched_ms; /* inventory.searched_ms at that time */
	struct disk_watch disks;
	struct vec key_ports; /* uint16_t: see network_keys.ports */
	int64_t sampled_ms; /* monotonic, as all times below; 0: not yet */
	int64_t begun_ms;
	int64_t sample_pause_ms;
	int64_t sample_took_ms;
	int64_t calls_due_ms;

	struct arena *search_arena; /* of the next four */
	struct daemons daemons;
	bool sees_processes;
	struct vrrp_instance *instances;
	size_t instance_count;
	int64_t searched_ms;
	struct vec dead_ends; /* struct network_dead_end, with strings in search_arena */
	struct names conf_paths; /* of HAProxy, also in search_arena */
	struct keepalived_log log;
	int64_t keepalived_changed_ms; /* of its files, wall clock */

	int64_t drops_read_ms; /* when instances[].is_dropping was set */

	bool expects_keepalived;
	bool is_keepalived_denied;
	struct watch_haproxy haproxy;
	struct old_haproxy old;
	struct watch_unit unit;
	struct conf_watch confs[2]; /* by enum network_program */
	struct watch_stops {
		struct stops stops;
		bool is_read;
		pid_t pid; /* of the daemon at that time; 0: none */
	} stops[2]; /* likewise */
	struct names lacks;
	struct adverts adverts;
	struct bytes addresses; /* of the last tick */
	int64_t moved_ms; /* when they last changed */
};

static bool network_answer_read_call(struct network_watch *w, const char *text)
{
	char *rest = arena_strdup(w->arena, text);
	const char *from = strsep(&rest, ",");
	const char *to = strsep(&rest, ",");
	struct network_call call;
	if (to == NULL || !facts_read_endpoint(from, w->arena, &call.from) ||
	    !facts_read_endpoint(to, w->arena, &call.to) || !num_i64(rest, 0, INT32_MAX, &call.day))
		return false;
	if (clock_wall_ms() / CLOCK_DAY_MS - call.day <= CALLS_KEPT_DAYS)
		VEC_PUSH(&w->calls, struct network_call, call);
	return true;
}

/* Skips the arguments of a later version. */
static bool network_answer_read_arguments(struct network_watch *w)
{
	for (int i = 2; i < w->argc; i++) {
		const char *word = w->argv[i];
		if (text_has_prefix(word, "socket="))
			w->socket = word + strlen("socket=");
		else if (strcmp(word, "alone") == 0)
			w->alone = true;
		else if (strcmp(word, "database-login") == 0)
			w->stores.may_log_in = true;
		else if (text_has_prefix(word, "timeout="))
			num_i64(word + strlen("timeout="), 0, INT32_MAX, &w->timeout_ms);
		else if (text_has_prefix(word, "daemon="))
			daemon_watch_recall(&w->inventory, word + strlen("daemon="));
		else if (text_has_prefix(word, "stateless="))
			listener_watch_recall_stateless(&w->listeners, word + strlen("stateless="));
		else if (text_has_prefix(word, "call=") &&
			 !network_answer_read_call(w, word + strlen("call=")))
			return false;
		if (text_has_prefix(word, "listener=") &&
		    !listener_watch_recall(&w->listeners, word + strlen("listener=")))
			return false;
	}
	return true;
}

/* Extends a limit for the first document. Half of --timeout is left for holter's other queries. */
static int64_t network_answer_extend(const struct network_watch *w, int64_t limit_ms)
{
	if (w->sampled_ms != 0)
		return limit_ms;
	return MAX(limit_ms, limit_ms * (w->timeout_ms / 2) / STORES_FIRST_LIMIT_MS);
}

static void network_answer_limit_sample(const struct network_watch *w)
{
	int64_t limit_ms = w->instance_count > 0 ? SAMPLE_VRRP_LIMIT_MS : SAMPLE_LIMIT_MS;
	if (w->sampled_ms == 0)
		limit_ms = w->begun_ms + network_answer_extend(w, SAMPLE_FIRST_LIMIT_MS) -
			   clock_mono_ms();
	output_limit_programs(MAX(limit_ms, SAMPLE_VRRP_LIMIT_MS));
}

/* HAProxy. */

static bool network_answer_is_socket(const char *asked, const char *root, const char *path,
				     struct arena *arena)
{
	struct stat a;
	struct stat b;
	if (text_has_prefix(path, "unix@"))
		path += strlen("unix@");
	if (stat(asked, &a) == 0 && stat(arena_printf(arena, "%s%s", root, path), &b) == 0)
		return a.st_dev == b.st_dev && a.st_ino == b.st_ino;
	return strcmp(asked, path) == 0;
}

/* Without a socket to tell them apart, any HAProxy is ours. */
static bool network_answer_takes_any(const struct network_watch *w)
{
	return same_text(w->socket, PAGE_WIRE_TARGET);
}

static bool network_answer_has_socket(const struct network_watch *w,
				      const struct daemon_process *process, struct arena *arena)
{
	struct bytes text = { 0 };
	struct daemons_text files = { .text = &text };
	daemons_read_haproxy(process, arena, &files);
	const struct haproxy_model *model = haproxy_model_of_text(text.data, text.len, arena);
	bool has = network_answer_takes_any(w) && text.len > 0;
	for (size_t i = 0; !has && i < model->socket_count; i++)
		has = network_answer_is_socket(w->socket, process->root,
					       model->sockets[i]->words[2], arena);
	bytes_done(&text);
	return has;
}

/* The oldest process of our HAProxy, which is its master if it has one; or NULL. */
static const struct daemon_process *network_answer_find_master(const struct network_watch *w,
							       struct arena *arena)
{
	if (w->socket == NULL)
		return NULL;
	VEC_FOREACH (const struct daemon_process, process, &w->daemons.haproxy) {
		if (geteuid() != 0 && daemons_is_contained(process->pid, arena))
			as_root(w->argc, w->argv);
		if (!process->untrusted && process->files.count > 0 &&
		    (same_text(process->files.items[0], w->haproxy.file) ||
		     network_answer_has_socket(w, process, arena)))
			return process;
	}
	/* Their files may be unreadable. */
	if (w->daemons.haproxy.count > 0)
		as_root(w->argc, w->argv);
	return NULL;
}

static struct daemon_process network_answer_unit_start(const struct haproxy_unit *unit)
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
static bool network_answer_is_our_unit(const struct network_watch *w,
				       const struct haproxy_unit *unit,
				       const struct daemon_process *master, struct arena *arena)
{
	const struct daemon_process start = network_answer_unit_start(unit);
	const bool is_container = unit->files.count == 0;
	if (master != NULL)
		return is_container ? unit->pid != 0 && daemons_is_contained(master->pid, arena)
				    : unit->pid == master->pid;
	/* HAProxy was seen running, by this unit or by none. */
	if (w->haproxy.start.pid != 0 && unit->changed_ms == 0)
		return same_text(unit->name, w->unit.found.name);
	return is_container ? w->daemons.haproxy.count == 0
			    : network_answer_has_socket(w, &start, arena);
}

static void network_answer_search_unit(struct network_watch *w, const struct daemon_process *master)
{
	struct watch_unit now = { .master = master == NULL ? 0 : master->pid };
	const bool is_same = now.master == w->unit.master;
	if (w->socket == NULL || (is_same && clock_mono_ms() < w->unit.due_ms))
		return;
	struct vec units = { 0 };
	now.arena = arena_new();
	output_limit_programs(network_answer_extend(w, UNIT_LIMIT_MS));
	haproxy_unit_list(now.arena, &units);
	VEC_FOREACH (const struct haproxy_unit, unit, &units) {
		if (now.found.name == NULL &&
		    network_answer_is_our_unit(w, unit, master, now.arena))
			now.found = *unit;
	}
	vec_done(&units);
	if (master == NULL && now.found.has_failed) {
		as_root(w->argc, w->argv);
		now.failure = haproxy_unit_read_failure(&now.found, now.arena);
	}
	now.pause_ms = is_same ? MIN(w->unit.pause_ms + TICK_MS, UNIT_PAUSE_MS) : 0;
	now.due_ms = master == NULL || output_programs_are_late() ? clock_mono_ms() + now.pause_ms
								  : INT64_MAX;
	output_limit_programs(0);
	arena_free(w->unit.arena);
	w->unit = now;
}

/* Finds HAProxy's files by its process, else by its unit, else by its last process, and only then
 * by their default name. False if none can be read that have the socket. */
static bool network_answer_find_haproxy(struct network_watch *w, struct arena *arena,
					struct daemon_process *out)
{
	const struct daemon_process *master = network_answer_find_master(w, arena);
	network_answer_search_unit(w, master);
	if (master != NULL) {
		*out = *master;
	} else if (w->unit.found.name != NULL) {
		*out = network_answer_unit_start(&w->unit.found);
	} else if (w->haproxy.file != NULL) {
		*out = w->haproxy.start;
		out->pid = 0;
		/* Its environment has gone with it. */
		out->knows_files = false;
	} else {
		*out = (struct daemon_process){ .root = "",
						.files = { haproxy_default, 1 },
						.knows_files = false };
		return w->socket == NULL || network_answer_has_socket(w, out, arena);
	}
	return true;
}

static struct names network_answer_copy_names(const struct names *names, struct arena *arena)
{
	const char **copies = arena_array(arena, names->count, sizeof(*copies));
	for (size_t i = 0; i < names->count; i++)
		copies[i] = arena_strdup(arena, names->items[i]);
	return (struct names){ copies, names->count };
}

static void network_answer_load_haproxy(struct network_watch *w,
					const struct daemon_process *master, int64_t changed_ms)
{
	struct watch_haproxy *h = &w->haproxy;
	struct arena *arena = arena_new();
	struct bytes text = { 0 };
	struct daemons_text files = { .text = &text };
	daemons_read_haproxy(master, arena, &files);
	struct watch_haproxy now = { .arena = arena,
				     .file = arena_strdup(arena, master->files.items[0]),
				     .changed_ms = changed_ms };
	now.start = (struct daemon_process){ .pid = master->pid,
					     .root = "",
					     .files = network_answer_copy_names(&master->files,
										arena) };
	const struct haproxy_model *model = haproxy_model_of_text(text.data, text.len, arena);
	now.parsed = listening_read(model, arena, &now.proxy_count);
	now.proxies = arena_copy(arena, now.parsed, now.proxy_count, sizeof(*now.proxies));
	now.logs_requests = listening_logs_requests(model);
	now.sets_no_limit =
		text.len > 0 && !files.denied && !files.is_cut && !listening_limits_more(model);
	const char *edited = text_or(daemons_find_newest_file(master, arena), now.file);
	conf_watch_read(&w->confs[EDIT_HAPROXY], text_or(text.data, ""),
			&(struct network_edit){ .file = edited, .at_ms = changed_ms },
			master->started_ms);
	bytes_done(&text);
	arena_free(h->arena);
	*h = now;
}

/* Checks a configuration that the running HAProxy has not loaded. Only its own user can read all that it needs, and only a HAProxy
 * that has our files is checked by our program. Root takes other files than the default only
 * from a unit or a HAProxy that runs as root. */
static void network_answer_check_haproxy(struct network_watch *w,
					 const struct daemon_process *master, struct arena *arena)
{
	struct watch_haproxy *h = &w->haproxy;
	struct daemon_process checked = *master;
	struct daemons_text here = { .text = NULL };
	h->is_tried = true;
	checked.root = "";
	daemons_read_haproxy(&checked, arena, &here);
	if (here.changed_ms != h->changed_ms)
		return;
	if (master->uid != geteuid())
		as_root(w->argc, w->argv);
	const bool is_of_unit = master->pid == 0 && master->knows_files;
	if (master->uid != geteuid() ||
	    (geteuid() == 0 && !is_of_unit && !daemons_runs_our_haproxy(master->pid, arena))) {
		if (geteuid() != 0 || master->files.count != 1 ||
		    strcmp(master->files.items[0], haproxy_default[0]) != 0)
			return;
		checked.pid = 0;
	}
	const char *alert;
	h->is_judged = haproxy_check_run(&checked, master->pid != 0, arena, &alert) || h->is_judged;
	h->error = arena_strdup(h->arena, alert);
}

static void network_answer_search_haproxy(struct network_watch *w, struct arena *arena)
{
	struct watch_haproxy *h = &w->haproxy;
	struct daemon_process master;
	struct daemons_text files = { .text = NULL };
	h->worker = 0;
	w->dead_ends.count = 0;
	w->conf_paths.count = 0;
	if (!network_answer_find_haproxy(w, arena, &master))
		return;
	daemons_read_haproxy(&master, arena, &files);
	if (files.changed_ms == 0)
		return;
	if (files.changed_ms != h->changed_ms) {
		/* `master` may point to the names that the load frees. */
		master.files = network_answer_copy_names(&master.files, arena);
		network_answer_load_haproxy(w, &master, files.changed_ms);
	}

	for (size_t i = 0; i < h->proxy_count; i++)
		h->proxies[i].routing = h->parsed[i].routing;
	dead_ends_find(h->proxies, h->proxy_count, master.root, w->search_arena, &w->dead_ends);
	w->conf_paths = daemons_locate_files(&master, w->search_arena);

	int64_t loaded_ms = 0;
	VEC_FOREACH (const struct daemon_process, process, &w->daemons.haproxy) {
		if (network_answer_takes_any(w) ||
		    (process->files.count > 0 && strcmp(process->files.items[0], h->file) == 0)) {
			h->worker = process->pid;
			loaded_ms = process->started_ms;
		}
	}
	if (h->worker != 0 && loaded_ms + START_TICK_MS > h->changed_ms) {
		conf_watch_load(&w->confs[EDIT_HAPROXY], loaded_ms);
		h->is_judged = true;
	}
	if (h->worker != 0 && loaded_ms > h->changed_ms)
		h->error = NULL;
	else if (!h->is_tried && w->socket != NULL)
		network_answer_check_haproxy(w, &master, arena);
}

/* keepalived. */

/* keepalived keeps its processes when it reloads, so an edit counts as loaded at once. */
static void network_answer_watch_keepalived(struct network_watch *w,
					    const struct daemon_process *process,
					    const struct daemons_text *files)
{
	struct conf_watch *watch = &w->confs[EDIT_KEEPALIVED];
	const struct network_edit like = {
		.program = EDIT_KEEPALIVED,
		.file = process->files.count > 0 ? process->files.items[0] : keepalived_defaults[0],
		.at_ms = files->changed_ms,
	};
	conf_watch_read(watch, files->text->data, &like, process->started_ms);
	conf_watch_load(watch, files->changed_ms);
}

/* Reads the file of a keepalived that is down, as its last process or its unit names it. */
static void network_answer_recall_keepalived(struct network_watch *w, const char *id,
					     struct daemons_text *files,
					     struct keepalived_conf *conf)
{
	if (w->sampled_ms == 0) {
		network_answer_limit_sample(w);
		daemon_watch_refresh(&w->inventory, &w->daemons.keepalived);
		output_limit_programs(0);
	}
	const struct network_daemon *last = daemon_watch_find(&w->inventory, "keepalived");
	if (last == NULL)
		return;
	as_root(w->argc, w->argv);
	if (last->setup == SETUP_REMAINS || last->state == LISTENER_FAILED)
		w->expects_keepalived = true;
	const struct daemon_process dead = { .root = "", .files = last->configs };
	if (dead.files.count > 0 && host_path_may_parse(dead.files.items[0], w->search_arena))
		*conf = keepalived_host_read(&dead, id, w->search_arena, files);
}

static void network_answer_search_keepalived(struct network_watch *w, const char *host)
{
	struct bytes text = { 0 };
	struct daemons_text files = { .text = &text };
	const struct daemon_process *first = daemons_first_trusted(&w->daemons.keepalived);
	const char *id = arena_strndup(w->search_arena, host, strcspn(host, "."));
	struct keepalived_conf conf = { .count = 0 };
	if (first != NULL) {
		id = text_or(first->config_id, id);
		conf = keepalived_host_read(first, id, w->search_arena, &files);
	} else {
		network_answer_recall_keepalived(w, id, &files, &conf);
	}
	if (first != NULL && text.len > 0)
		network_answer_watch_keepalived(w, first, &files);
	w->expects_keepalived =
		w->expects_keepalived || first != NULL || access(KEEPALIVED_ENABLED, F_OK) == 0;
	for (size_t i = 0; text.len == 0 && i < ARRAY_SIZE(keepalived_defaults); i++) {
		const struct daemon_process none = { .root = "",
						     .files = { &keepalived_defaults[i], 1 } };
		conf = keepalived_host_read(&none, id, w->search_arena, &files);
	}
	w->keepalived_changed_ms = files.changed_ms;
	w->instances = conf.instances;
	w->instance_count = conf.count;
	const bool is_running = w->daemons.keepalived.count > 0;
	const bool is_closed = access(keepalived_defaults[0], R_OK) == -1 && errno == EACCES;
	w->is_keepalived_denied = text.len == 0 && geteuid() != 0 && (is_running || is_closed);
	bytes_done(&text);
	if (w->instance_count > 0 || is_running || is_closed)
		as_root(w->argc, w->argv);
	for (size_t i = 0; i < w->instance_count; i++)
		adverts_listen(&w->adverts, &w->instances[i]);
}

/* keepalived drops a script that it cannot run when it loads the file. One that was removed later
 * fails instead. */
static void network_answer_drop_scripts(const struct daemon_process *process,
					struct vrrp_instance *instance, struct arena *arena)
{
	for (size_t i = 0; instance->script == NULL && i < instance->programs.count; i++)
		instance->tracked -=
			daemons_lacks_program(process, instance->programs.items[i], arena);
}

static void network_answer_read_log(struct network_watch *w, struct vrrp_instance *instances,
				    struct arena *arena, struct network_facts *facts)
{
	const struct daemon_process *first = daemons_first_trusted(&w->daemons.keepalived);
	keepalived_log_refresh(&w->log, &w->daemons.keepalived, arena);
	facts->is_log_late = keepalived_log_is_late(&w->log);
	const char *text = facts->is_log_late ? "" : text_or(w->log.text.data, "");
	keepalived_read_log(text, instances, w->instance_count, arena);
	for (size_t i = 0; first != NULL && i < w->instance_count; i++)
		network_answer_drop_scripts(first, &instances[i], arena);
	if (first != NULL)
		facts->has_keepalived_draft =
			w->keepalived_changed_ms >
			MAX(first->started_ms + START_TICK_MS, keepalived_find_reload_ms(text));
}

static bool network_answer_has_exited(const struct vec *processes)
{
	VEC_FOREACH (const struct daemon_process, process, processes) {
		if (daemons_state(process->pid) == 0)
			return true;
	}
	return false;
}

/* Searches again at once if a process has exited, and at each tick while one is missing. */
static void network_answer_search_if_due(struct network_watch *w, const char *host,
					 struct arena *arena)
{
	const bool is_missing =
		(w->socket != NULL && w->haproxy.file != NULL && w->haproxy.worker == 0) ||
		(w->instance_count > 0 && w->daemons.keepalived.count == 0);
	const bool is_outdated = w->search_arena == NULL ||
				 network_answer_has_exited(&w->daemons.haproxy) ||
				 network_answer_has_exited(&w->daemons.keepalived);
	if (!is_outdated && clock_mono_ms() - w->searched_ms < (is_missing ? TICK_MS : SEARCH_MS))
		return;
	daemons_done(&w->daemons);
	arena_free(w->search_arena);
	w->search_arena = arena_new();
	w->sees_processes = daemons_find(w->search_arena, &w->daemons);
	w->searched_ms = clock_mono_ms();
	network_answer_search_keepalived(w, host);
	network_answer_search_haproxy(w, arena);
}

static enum network_process network_answer_process(const struct network_watch *w, pid_t pid,
						   struct arena *arena)
{
	if (pid == 0)
		return w->sees_processes ? PROCESS_STOPPED : PROCESS_UNKNOWN;
	return daemons_is_suspended(pid, arena) ? PROCESS_SUSPENDED : PROCESS_RUNNING;
}

/* The host. */

/* False if it is no IP address. getnameinfo() would open a socket for each link-local one. */
static bool network_answer_format_address(const struct sockaddr *address,
					  char text[static NAMES_MAX])
{
	const struct sockaddr_in *v4 = (const void *)address;
	const struct sockaddr_in6 *v6 = (const void *)address;
	if (address->sa_family == AF_INET)
		return inet_ntop(AF_INET, &v4->sin_addr, text, NAMES_MAX) != NULL;
	return address->sa_family == AF_INET6 &&
	       inet_ntop(AF_INET6, &v6->sin6_addr, text, NAMES_MAX) != NULL;
}

static struct names network_answer_list_addresses(const struct ifaddrs *all, bool loopback,
						  struct arena *arena)
{
	struct vec list = { 0 };
	for (const struct ifaddrs *i = all; i != NULL; i = i->ifa_next) {
		char text[NAMES_MAX];
		char key[ADDRESS_KEY_SIZE];
		if (i->ifa_addr != NULL && ((i->ifa_flags & IFF_LOOPBACK) != 0) == loopback &&
		    network_answer_format_address(i->ifa_addr, text) && address_key(text, key) &&
		    !address_key_is_local(key))
			VEC_PUSH(&list, const char *, arena_strdup(arena, text));
	}
	vec_sort(&list, sizeof(const char *), output_by_text);
	return output_give_names(&list, arena);
}

/* Containers' interfaces come and go, and have no IPv4 address on this side. */
static struct names network_answer_list_macs(const struct ifaddrs *all, struct arena *arena)
{
	struct map addressed = { 0 };
	struct vec list = { 0 };
	for (const struct ifaddrs *i = all; i != NULL; i = i->ifa_next) {
		if (i->ifa_addr != NULL && i->ifa_addr->sa_family == AF_INET)
			map_add(&addressed,
				arena_strndup(arena, i->ifa_name, strcspn(i->ifa_name, ":")), 0);
	}
	for (const struct ifaddrs *i = all; i != NULL; i = i->ifa_next) {
		const struct sockaddr_ll *link = (const void *)i->ifa_addr;
		if (link == NULL || link->sll_family != AF_PACKET || link->sll_halen != ETH_ALEN ||
		    (i->ifa_flags & IFF_LOOPBACK) != 0 ||
		    map_get(&addressed, i->ifa_name) == MAP_NONE)
			continue;
		const unsigned char *a = link->sll_addr;
		VEC_PUSH(&list, const char *,
			 arena_printf(arena, "%02x:%02x:%02x:%02x:%02x:%02x", a[0], a[1], a[2],
				      a[3], a[4], a[5]));
	}
	map_done(&addressed);
	return output_give_names(&list, arena);
}

static void network_answer_note_addresses(struct network_watch *w, const struct names *addresses)
{
	struct bytes now = { 0 };
	bytes_append_string(&now, "");
	for (size_t i = 0; i < addresses->count; i++)
		bytes_printf(&now, "%s ", addresses->items[i]);
	if (w->addresses.data != NULL && strcmp(w->addresses.data, now.data) != 0) {
		w->moved_ms = clock_mono_ms();
		w->log.due_ms = 0;
	}
	bytes_done(&w->addresses);
	w->addresses = now;
}

static bool network_answer_is_up(const struct ifaddrs *all, const char *interface)
{
	for (const struct ifaddrs *i = all; i != NULL; i = i->ifa_next) {
		if (same_text(i->ifa_name, interface))
			return (i->ifa_flags & IFF_RUNNING) != 0;
	}
	return interface == NULL;
}

static bool network_answer_holds(const struct network_facts *facts, const struct vrrp_instance *v)
{
	return v->addresses.count > 0 &&
	       facts_has_address(&facts->addresses, v->addresses.items[0]);
}

/* The rule comes with the address, and outlasts its setting until keepalived is reloaded. */
static void network_answer_read_drops(struct network_watch *w, struct vrrp_instance *reported,
				      struct arena *arena, const struct network_facts *facts)
{
	if (w->drops_read_ms > MAX(w->searched_ms, w->moved_ms))
		return;
	w->drops_read_ms = clock_mono_ms() + 1;
	for (size_t i = 0; i < w->instance_count; i++) {
		struct vrrp_instance *v = &w->instances[i];
		v->is_dropping = (v->drop_setting != NULL || facts->has_keepalived_draft) &&
				 network_answer_holds(facts, v) && drop_rule_exists(v, arena);
		reported[i].is_dropping = v->is_dropping;
	}
}

static void network_answer_add_vrrp(struct network_watch *w, const struct ifaddrs *interfaces,
				    struct arena *arena, struct network_facts *facts)
{
	const struct vec *processes = &w->daemons.keepalived;
	facts->is_keepalived_denied = w->is_keepalived_denied;
	if (w->instance_count == 0)
		return;
	const struct daemon_process *newest =
		processes->count == 0 ? NULL : vec_last(processes, sizeof(*newest));
	adverts_receive(&w->adverts, &facts->addresses);

	struct vrrp_instance *all =
		arena_copy(arena, w->instances, w->instance_count, sizeof(*all));
	network_answer_read_log(w, all, arena, facts);
	network_answer_read_drops(w, all, arena, facts);
	for (size_t n = 0; n < w->instance_count; n++) {
		struct vrrp_instance *v = &all[n];
		/* The former master may have advertised until we took over. */
		bool holds = network_answer_holds(facts, v);
		adverts_judge(&w->adverts, holds ? w->moved_ms + v->advert_ms : 0, v, arena);
		if (!network_answer_is_up(interfaces, v->interface)) {
			v->state = VRRP_FAULT;
			v->trouble = VRRP_INTERFACE_DOWN;
			v->lacks_interface = if_nametoindex(v->interface) == 0;
			v->heard = TRI_UNKNOWN;
		} else if (holds && v->heard == TRI_FALSE) {
			v->heard = TRI_UNKNOWN;
		}
	}
	facts->keepalived = network_answer_process(w, newest == NULL ? 0 : newest->pid, arena);
	facts->expects_keepalived = w->expects_keepalived;
	facts->instances = all;
	facts->instance_count = w->instance_count;
}

static bool network_answer_needs_nonlocal_bind(const char *failure, struct arena *arena)
{
	return failure != NULL && strstr(failure, strerror(EADDRNOTAVAIL)) != NULL &&
	       same_text(output_read_text(arena, "/proc/sys/net/ipv4/ip_nonlocal_bind"), "0\n");
}

static void network_answer_add_haproxy(const struct network_watch *w, struct arena *arena,
				       struct network_facts *facts)
{
	const struct watch_haproxy *h = &w->haproxy;
	facts->proxies = h->proxies;
	facts->proxy_count = h->proxy_count;
	if (network_answer_takes_any(w)) {
		const struct vec *all = &w->daemons.haproxy;
		const struct daemon_process *newest =
			all->count == 0 ? NULL : vec_last(all, sizeof(*newest));
		facts->haproxy = network_answer_process(w, newest == NULL ? 0 : newest->pid, arena);
	}
	/* A dead container leaves only its socket. */
	if (w->socket != NULL && w->daemons.haproxy.count == 0 && access(w->socket, W_OK) == 0)
		facts->haproxy = network_answer_process(w, 0, arena);
	if (w->socket == NULL || (h->file == NULL && w->unit.found.name == NULL))
		return;
	facts->haproxy = network_answer_process(w, h->worker, arena);
	facts->haproxy_pid = w->old.newest;
	facts->old = w->old.found;
	facts->haproxy_unit = w->unit.found.name;
	facts->haproxy_failure = w->unit.failure;
	facts->needs_nonlocal_bind = network_answer_needs_nonlocal_bind(w->unit.failure, arena);
	facts->haproxy_conf = h->file;
	facts->conf_paths = w->conf_paths;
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

static void network_answer_watch_old_haproxy(struct network_watch *w)
{
	old_haproxy_refresh(&w->old, &w->daemons.any_haproxy,
			    w->socket == NULL ? NULL : w->haproxy.file);
	if (w->old.needs_root)
		as_root(w->argc, w->argv);
}

static void network_answer_add_edits(const struct network_watch *w, struct arena *arena,
				     struct network_facts *facts)
{
	struct vec edits = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(w->confs); i++) {
		for (size_t k = 0; k < w->confs[i].edit_count; k++)
			VEC_PUSH(&edits, struct network_edit, w->confs[i].edits[k]);
	}
	facts->edit_count = edits.count;
	facts->edits = vec_give(&edits, sizeof(*facts->edits), arena);
}

/* Reads the journal only if a daemon has come or gone. */
static struct stops network_answer_watch_stops(struct watch_stops *watch, const char *unit,
					       pid_t pid, struct arena *arena)
{
	if (!watch->is_read || watch->pid != pid)
		*watch = (struct watch_stops){ stop_requests_of_unit(unit, arena), true, pid };
	return watch->stops;
}

static void network_answer_add_stops(struct network_watch *w, struct arena *arena,
				     struct network_facts *facts)
{
	const struct daemon_process *keepalived = daemons_first_trusted(&w->daemons.keepalived);
	if (w->instance_count == 0)
		return;
	facts->stops[EDIT_HAPROXY] = network_answer_watch_stops(
		&w->stops[EDIT_HAPROXY],
		arena_printf(arena, "%s.service", facts_haproxy_unit(facts)), w->haproxy.worker,
		arena);
	facts->stops[EDIT_KEEPALIVED] =
		network_answer_watch_stops(&w->stops[EDIT_KEEPALIVED], "keepalived.service",
					   keepalived == NULL ? 0 : keepalived->pid, arena);
}

/* Keystone is the service that runs as the owner of its keys. Root would match any. */
static void network_answer_find_key_ports(struct network_watch *w, const struct network_keys *keys,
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

static void network_answer_search_stores(struct network_watch *w)
{
	const struct vec *listeners = owner_cache_last_list();
	if (listeners == NULL || w->stores_searched_ms == w->inventory.searched_ms)
		return;
	w->stores_searched_ms = w->inventory.searched_ms;
	if (store_servers_need_root(listeners))
		as_root(w->argc, w->argv);
	store_watch_search(&w->stores, listeners);
}

/* Calls only explain a fault, so a busy host's first document does not wait for them. */
static void network_answer_sample_calls(struct network_watch *w, const struct network_facts *facts)
{
	const int64_t begun_ms = clock_mono_ms();
	if (begun_ms < w->calls_due_ms || (w->sampled_ms == 0 && socket_list_is_long()))
		return;
	calls_sample(facts, w->arena, &w->calls);
	w->calls_due_ms = begun_ms + socket_list_pause_ms(begun_ms);
}

static void network_answer_add_units(struct network_watch *w, struct arena *arena,
				     struct network_facts *facts)
{
	const int64_t begun_ms = clock_mono_ms();
	const int64_t pause_ms = MAX(w->sample_pause_ms, SAMPLE_COST * w->sample_took_ms);
	network_answer_limit_sample(w);
	const bool has_changed = daemon_watch_refresh(&w->inventory, &w->daemons.keepalived);
	if (owner_cache_needs_root())
		as_root(w->argc, w->argv);
	const bool is_first = w->sampled_ms == 0;
	const int64_t stores_ms = network_answer_extend(w, STORES_FIRST_LIMIT_MS);
	network_answer_search_stores(w);
	store_watch_refresh(&w->stores, 0);
	if (has_changed)
		listener_watch_search(&w->listeners);
	if (begun_ms - w->sampled_ms >= pause_ms) {
		listener_watch_search(&w->listeners);
		network_answer_sample_calls(w, facts);
		network_answer_find_key_ports(w, &facts->keys, arena);
		w->sampled_ms = clock_mono_ms();
		w->sample_took_ms = w->sampled_ms - begun_ms;
		w->sample_pause_ms =
			MIN(MAX(w->sample_pause_ms * 5 / 4, SAMPLE_FIRST_MS), SAMPLE_LAST_MS);
	}
	if (listener_watch_report(&w->listeners, arena, facts))
		w->sample_pause_ms = SAMPLE_FIRST_MS;
	output_limit_programs(0);
	if (is_first)
		store_watch_refresh(&w->stores, MAX(w->begun_ms + stores_ms,
						    clock_mono_ms() + STORES_LEAST_WAIT_MS));
	store_watch_report(&w->stores, arena, facts);
	disk_watch_refresh(&w->disks, &w->inventory.pids, &w->stores);
	daemon_watch_report(&w->inventory, &w->disks, arena, facts);
	facts->keys.ports = w->key_ports.items;
	facts->keys.port_count = w->key_ports.count;
	facts->calls = w->calls.items;
	facts->call_count = w->calls.count;
}

static struct network_facts network_answer_gather(struct network_watch *w, struct arena *arena)
{
	struct network_facts facts = { .host = NULL };
	const struct ifaddrs *interfaces = interface_watch_read(&w->interfaces);
	struct utsname here;
	if (uname(&here) == -1 || interfaces == NULL)
		return facts;
	facts.host = arena_strdup(arena, here.nodename);
	facts.has_neutral_names = true;
	facts.needs_sudo = !as_root_is_login();
	facts.addresses = network_answer_list_addresses(interfaces, false, arena);
	facts.loopback = network_answer_list_addresses(interfaces, true, arena);
	facts.macs = network_answer_list_macs(interfaces, arena);
	network_answer_note_addresses(w, &facts.addresses);
	network_answer_search_if_due(w, facts.host, arena);
	network_answer_add_vrrp(w, interfaces, arena, &facts);
	network_answer_watch_old_haproxy(w);
	network_answer_add_haproxy(w, arena, &facts);
	network_answer_add_edits(w, arena, &facts);
	network_answer_add_stops(w, arena, &facts);
	facts.dead_units = host_tools_find_dead_units("/run/systemd", arena);
	program_watch_report(&w->programs, arena, &facts);
	facts.lacks = w->lacks;
	facts.keys = token_keys_find(arena);
	network_answer_add_units(w, arena, &facts);
	return facts;
}

/* Whether an advert or a log that may still come would change the result of a single check. */
static bool network_answer_is_incomplete(const struct network_watch *w,
					 const struct network_facts *facts)
{
	int64_t listened_ms = clock_mono_ms() - w->adverts.since_ms;
	if (facts->is_log_late && clock_mono_ms() - w->log.begun_ms < LISTEN_MAX_MS)
		return true;
	if (w->adverts.fd == -1 || listened_ms >= LISTEN_MAX_MS)
		return false;
	for (size_t i = 0; i < facts->instance_count; i++) {
		const struct vrrp_instance *v = &facts->instances[i];
		if (v->heard != TRI_UNKNOWN || v->trouble == VRRP_INTERFACE_DOWN)
			continue;
		if (network_answer_holds(facts, v)
			    ? w->alone && listened_ms <= v->advert_ms * 11 / 10
			    : w->alone || v->state != VRRP_BACKUP)
			return true;
	}
	return false;
}

/* Exits when holter has gone. */
static void network_answer_pause(int pause_ms)
{
	struct pollfd input = { .fd = STDIN_FILENO, .events = POLLIN };
	if (poll(&input, 1, pause_ms) > 0)
		frame_take_input();
}

void network_answer(int argc, char **argv)
{
	/* Lives until the process exits. */
	static struct network_watch w;
	static struct bytes sent;
	w = (struct network_watch){ .argc = argc, .argv = argv, .arena = arena_new() };
	w.lacks = host_tools_find_missing(w.arena);
	w.adverts.fd = -1;
	w.begun_ms = clock_mono_ms();
	if (!network_answer_read_arguments(&w))
		return;
	interface_watch_begin(&w.interfaces);

	for (int64_t sent_ms = 0;;) {
		struct arena *arena = arena_new();
		struct bytes text = { 0 };
		const struct network_facts facts = network_answer_gather(&w, arena);
		bool waits = sent.data == NULL && network_answer_is_incomplete(&w, &facts);
		/* A host that dies must be noticed before its partner takes over. */
		int64_t heartbeat_ms = facts.instance_count > 0 ? 0 : 4 * TICK_MS;
		facts_write(&facts, &text);
		arena_free(arena);

		bool differs = !same_text(text.data, sent.data);
		if (!waits && (differs || clock_mono_ms() - sent_ms >= heartbeat_ms)) {
			bytes_reset(&sent);
			bytes_append(&sent, text.data, text.len);
			sent_ms = clock_mono_ms();
			frame_print(sent.data, differs ? sent.len : 0);
		}
		bytes_done(&text);
		network_answer_pause(waits ? TICK_MS / 10 : TICK_MS);
	}
}
