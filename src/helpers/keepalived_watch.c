/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Monitors a host's keepalived: its processes, its configuration and its VRRP states. */

#include "helpers/keepalived_watch.h"

#include <errno.h>
#include <net/if.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/drop_rule.h"
#include "helpers/keepalived_host.h"
#include "helpers/proc/host_path.h"
#include "helpers/service_watch.h"
#include "model/network/daemon_use.h"
#include "model/network/keepalived.h"
#include "model/tri.h"

/* The longest wait for adverts before the first document. */
#define LISTEN_MAX_MS 3500

/* The first VIP of upstream's keepalived.conf, which RHEL installs. */
#define SAMPLE_VIP "192.168.200.16"

/* The second is where Kolla-Ansible keeps the file of a container that is not running. */
static const char *const keepalived_defaults[] = { "/etc/keepalived/keepalived.conf",
						   "/etc/kolla/keepalived/keepalived.conf" };

/* keepalived keeps its processes when it reloads, so an edit counts as loaded at once. */
static void keepalived_watch_note_edit(struct keepalived_watch *w,
				       const struct daemon_process *process,
				       const struct daemons_text *files)
{
	struct conf_watch *watch = &w->edits;
	const struct network_edit like = {
		.program = EDIT_KEEPALIVED,
		.file = process->files.count > 0 ? process->files.items[0] : keepalived_defaults[0],
		.at_ms = files->changed_ms,
	};
	conf_watch_read(watch, files->text->data, &like, process->started_ms);
	conf_watch_load(watch, files->changed_ms);
}

/* Reads the file of a keepalived that is down, as its last process or its unit names it. */
static void keepalived_watch_recall(struct keepalived_watch *w, const char *id,
				    struct daemons_text *files, struct keepalived_conf *conf)
{
	const struct network_daemon *last = service_watch_find_daemon(w->services, "keepalived");
	if (last == NULL)
		return;
	host_scan_as_root(w->scan);
	if (last->setup == SETUP_REMAINS || last->state == LISTENER_FAILED)
		w->is_expected = true;
	const struct daemon_process dead = { .root = "", .files = last->configs };
	if (dead.files.count > 0 && host_path_may_parse(dead.files.items[0], w->scan->arena))
		*conf = keepalived_host_read(&dead, id, w->scan->arena, files);
}

/* Whether only root can tell if a stopped keepalived has a file. */
static bool keepalived_watch_is_closed(void)
{
	for (size_t i = 0; i < ARRAY_SIZE(keepalived_defaults); i++) {
		if (access(keepalived_defaults[i], R_OK) == -1 && errno == EACCES)
			return true;
	}
	return false;
}

void keepalived_watch_search(struct keepalived_watch *w, const char *host)
{
	struct bytes text = { 0 };
	struct daemons_text files = { .text = &text };
	const struct daemon_process *first = daemons_first_trusted(&w->scan->daemons.keepalived);
	const char *id = arena_strndup(w->scan->arena, host, strcspn(host, "."));
	struct keepalived_conf conf = { .count = 0 };
	if (first != NULL) {
		id = text_or(first->config_id, id);
		conf = keepalived_host_read(first, id, w->scan->arena, &files);
	} else {
		keepalived_watch_recall(w, id, &files, &conf);
	}
	if (first != NULL && text.len > 0)
		keepalived_watch_note_edit(w, first, &files);
	for (size_t i = 0; text.len == 0 && i < ARRAY_SIZE(keepalived_defaults); i++) {
		const struct daemon_process none = { .root = "",
						     .files = { &keepalived_defaults[i], 1 } };
		conf = keepalived_host_read(&none, id, w->scan->arena, &files);
	}
	const bool is_running = w->scan->daemons.keepalived.count > 0;
	const bool has_sample =
		conf.count > 0 && facts_has_address(&conf.instances[0].addresses, SAMPLE_VIP);
	w->is_expected = w->is_expected || first != NULL ||
			 (conf.count > 0 && daemon_use_is_expected("keepalived", has_sample));
	w->changed_ms = files.changed_ms;
	w->instances = conf.instances;
	w->instance_count = has_sample && !is_running && !w->is_expected ? 0 : conf.count;
	const bool is_closed = keepalived_watch_is_closed();
	w->is_denied = text.len == 0 && geteuid() != 0 && (is_running || is_closed);
	bytes_done(&text);
	if (w->instance_count > 0 || is_running || is_closed)
		host_scan_as_root(w->scan);
	for (size_t i = 0; i < w->instance_count; i++)
		adverts_listen(&w->adverts, &w->instances[i]);
}

/* keepalived drops a script that it cannot run when it loads the file. One that was removed later
 * fails instead. */
static void keepalived_watch_drop_scripts(const struct daemon_process *process,
					  struct vrrp_instance *instance, struct arena *arena)
{
	for (size_t i = 0; instance->script == NULL && i < instance->programs.count; i++)
		instance->tracked -=
			daemons_lacks_program(process, instance->programs.items[i], arena);
}

static void keepalived_watch_read_log(struct keepalived_watch *w, struct vrrp_instance *instances,
				      struct arena *arena, struct network_facts *facts)
{
	const struct daemon_process *first = daemons_first_trusted(&w->scan->daemons.keepalived);
	keepalived_log_refresh(&w->log, &w->scan->daemons.keepalived, arena);
	facts->is_log_late = keepalived_log_is_late(&w->log);
	const char *text = facts->is_log_late ? "" : text_or(w->log.text.data, "");
	keepalived_read_log(text, instances, w->instance_count, arena);
	for (size_t i = 0; first != NULL && i < w->instance_count; i++)
		keepalived_watch_drop_scripts(first, &instances[i], arena);
	if (first != NULL)
		facts->has_keepalived_draft =
			w->changed_ms > MAX(first->started_ms + HOST_SCAN_START_TICK_MS,
					    keepalived_find_reload_ms(text));
}

static void keepalived_watch_note_addresses(struct keepalived_watch *w,
					    const struct names *addresses)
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

static bool keepalived_watch_is_up(const struct ifaddrs *all, const char *interface)
{
	for (const struct ifaddrs *i = all; i != NULL; i = i->ifa_next) {
		if (same_text(i->ifa_name, interface))
			return (i->ifa_flags & IFF_RUNNING) != 0;
	}
	return interface == NULL;
}

static bool keepalived_watch_holds(const struct network_facts *facts, const struct vrrp_instance *v)
{
	return v->addresses.count > 0 &&
	       facts_has_address(&facts->addresses, v->addresses.items[0]);
}

/* The rule comes with the address, and outlasts its setting until keepalived is reloaded. */
static void keepalived_watch_read_drops(struct keepalived_watch *w, struct vrrp_instance *reported,
					struct arena *arena, const struct network_facts *facts)
{
	if (w->drops_read_ms > MAX(w->scan->searched_ms, w->moved_ms))
		return;
	w->drops_read_ms = clock_mono_ms() + 1;
	for (size_t i = 0; i < w->instance_count; i++) {
		struct vrrp_instance *v = &w->instances[i];
		v->is_dropping = (v->drop_setting != NULL || facts->has_keepalived_draft) &&
				 keepalived_watch_holds(facts, v) && drop_rule_exists(v, arena);
		reported[i].is_dropping = v->is_dropping;
	}
}

void keepalived_watch_report(struct keepalived_watch *w, const struct ifaddrs *interfaces,
			     struct arena *arena, struct network_facts *facts)
{
	const struct vec *processes = &w->scan->daemons.keepalived;
	keepalived_watch_note_addresses(w, &facts->addresses);
	facts->is_keepalived_denied = w->is_denied;
	if (w->instance_count == 0)
		return;
	const struct daemon_process *newest =
		processes->count == 0 ? NULL : vec_last(processes, sizeof(*newest));
	adverts_receive(&w->adverts, &facts->addresses);

	struct vrrp_instance *all =
		arena_copy(arena, w->instances, w->instance_count, sizeof(*all));
	keepalived_watch_read_log(w, all, arena, facts);
	keepalived_watch_read_drops(w, all, arena, facts);
	for (size_t n = 0; n < w->instance_count; n++) {
		struct vrrp_instance *v = &all[n];
		/* The former master may have advertised until we took over. */
		bool holds = keepalived_watch_holds(facts, v);
		adverts_judge(&w->adverts, holds ? w->moved_ms + v->advert_ms : 0, v, arena);
		if (!keepalived_watch_is_up(interfaces, v->interface)) {
			v->state = VRRP_FAULT;
			v->fault_reason = VRRP_INTERFACE_DOWN;
			v->lacks_interface = if_nametoindex(v->interface) == 0;
			v->heard = TRI_UNKNOWN;
		} else if (holds && v->heard == TRI_FALSE) {
			v->heard = TRI_UNKNOWN;
		}
	}
	facts->keepalived_pid = newest == NULL ? 0 : newest->pid;
	facts->keepalived = host_scan_process(w->scan, (pid_t)facts->keepalived_pid, arena);
	facts->expects_keepalived = w->is_expected;
	facts->instances = all;
	facts->instance_count = w->instance_count;
}

bool keepalived_watch_is_incomplete(const struct keepalived_watch *w,
				    const struct network_facts *facts)
{
	int64_t listened_ms = clock_mono_ms() - w->adverts.since_ms;
	if (facts->is_log_late && clock_mono_ms() - w->log.begun_ms < LISTEN_MAX_MS)
		return true;
	if (w->adverts.fd == -1 || listened_ms >= LISTEN_MAX_MS)
		return false;
	for (size_t i = 0; i < facts->instance_count; i++) {
		const struct vrrp_instance *v = &facts->instances[i];
		if (v->heard != TRI_UNKNOWN || v->fault_reason == VRRP_INTERFACE_DOWN)
			continue;
		if (keepalived_watch_holds(facts, v)
			    ? w->alone && listened_ms <= v->advert_ms * 11 / 10
			    : w->alone || v->state != VRRP_BACKUP)
			return true;
	}
	return false;
}

bool keepalived_watch_is_missing(const struct keepalived_watch *w)
{
	return w->instance_count > 0 && w->scan->daemons.keepalived.count == 0;
}
