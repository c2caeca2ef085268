/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The node reader's main loop: sends the host's VIPs, daemons and load balancer state whenever they
 * change. */

#include "helpers/network_answer.h"

#include <poll.h>
#include <string.h>
#include <sys/param.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "helpers/as_root.h"
#include "helpers/frame.h"
#include "helpers/haproxy_watch.h"
#include "helpers/host_addresses.h"
#include "helpers/host_tools.h"
#include "helpers/interface_watch.h"
#include "helpers/keepalived_watch.h"
#include "helpers/proc/deadline.h"
#include "helpers/program_watch.h"
#include "helpers/service_watch.h"
#include "helpers/stop_requests.h"
#include "helpers/token_keys.h"

/* Addresses and the states of known processes are cheap to read. */
#define TICK_MS 1000

/* A search for processes also reads their configuration. */
#define SEARCH_MS 5000

struct network_watch {
	struct host_scan scan;
	struct interface_watch interfaces;
	struct haproxy_watch haproxy;
	struct keepalived_watch keepalived;
	struct service_watch services;
	struct program_watch programs;
	struct watch_stops {
		struct stops stops;
		bool is_read;
		pid_t pid; /* of the daemon at that time; 0: none */
	} stops[2]; /* by enum network_program */
	struct names lacks;
};

/* Skips the arguments of a later version. */
static bool network_answer_read_arguments(struct network_watch *w)
{
	for (int i = 2; i < w->scan.argc; i++) {
		const char *word = w->scan.argv[i];
		if (text_has_prefix(word, "socket="))
			w->haproxy.socket = word + strlen("socket=");
		else if (strcmp(word, "discovered") == 0)
			w->haproxy.is_discovered = true;
		else if (strcmp(word, "alone") == 0)
			w->keepalived.alone = true;
		else if (strcmp(word, "database-login") == 0)
			w->services.datastores.may_log_in = true;
		else if (strcmp(word, "no-tcp") == 0)
			w->services.logs.is_off = true;
		else if (text_has_prefix(word, "timeout="))
			deadline_set_timeout(word + strlen("timeout="));
		else if (text_has_prefix(word, "daemon="))
			daemon_watch_recall(&w->services.inventory, word + strlen("daemon="));
		else if (text_has_prefix(word, "stateless="))
			listener_watch_recall_stateless(&w->services.listeners,
							word + strlen("stateless="));
		else if (text_has_prefix_of("call=|unix-call=", word) &&
			 !calls_recall(&w->services.calls, strchr(word, '=') + 1))
			return false;
		if (text_has_prefix_of("listener=|unix-listener=", word) &&
		    !listener_watch_recall(&w->services.listeners, strchr(word, '=') + 1))
			return false;
	}
	return true;
}

/* Searches again at once if a process has exited, and at each tick while one is missing. */
static void network_answer_search_if_due(struct network_watch *w, const char *host,
					 struct arena *arena)
{
	const bool is_missing = haproxy_watch_is_missing(&w->haproxy) ||
				keepalived_watch_is_missing(&w->keepalived);
	if (!host_scan_refresh(&w->scan, is_missing ? TICK_MS : SEARCH_MS))
		return;
	keepalived_watch_search(&w->keepalived, host);
	haproxy_watch_search(&w->haproxy, arena);
}

static void network_answer_add_edits(const struct network_watch *w, struct arena *arena,
				     struct network_facts *facts)
{
	const struct conf_watch *const confs[] = { &w->haproxy.edits, &w->keepalived.edits };
	struct vec edits = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(confs); i++) {
		for (size_t k = 0; k < confs[i]->edit_count; k++)
			VEC_PUSH(&edits, struct network_edit, confs[i]->edits[k]);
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
	const struct daemon_process *keepalived =
		daemons_first_trusted(&w->scan.daemons.keepalived);
	if (w->keepalived.instance_count == 0)
		return;
	facts->stops[EDIT_HAPROXY] = network_answer_watch_stops(
		&w->stops[EDIT_HAPROXY],
		arena_printf(arena, "%s.service", facts_haproxy_unit(facts)),
		w->haproxy.conf.worker, arena);
	facts->stops[EDIT_KEEPALIVED] =
		network_answer_watch_stops(&w->stops[EDIT_KEEPALIVED], "keepalived.service",
					   keepalived == NULL ? 0 : keepalived->pid, arena);
}

static struct network_facts network_answer_gather(struct network_watch *w, struct arena *arena)
{
	struct network_facts facts = { .host = NULL };
	const struct ifaddrs *interfaces = interface_watch_read(&w->interfaces);
	struct utsname here;
	if (uname(&here) == -1 || interfaces == NULL)
		return facts;
	facts.host = arena_strdup(arena, here.nodename);
	facts.has_plain_arguments = as_root_shows("holter-service-ask network");
	facts.has_neutral_names = !facts.has_plain_arguments;
	facts.needs_sudo = !as_root_is_login();
	host_addresses_report(interfaces, arena, &facts);
	network_answer_search_if_due(w, facts.host, arena);
	keepalived_watch_report(&w->keepalived, interfaces, arena, &facts);
	haproxy_watch_report(&w->haproxy, arena, &facts);
	network_answer_add_edits(w, arena, &facts);
	network_answer_add_stops(w, arena, &facts);
	facts.dead_units = host_tools_find_dead_units("/run/systemd", arena);
	program_watch_report(&w->programs, arena, &facts);
	facts.lacks = w->lacks;
	facts.keys = token_keys_find(arena);
	service_watch_report(&w->services, arena, &facts);
	return facts;
}

/* Exits when holter has gone. */
static void network_answer_pause(struct calls *calls, int pause_ms)
{
	struct pollfd input = { .fd = STDIN_FILENO, .events = POLLIN };
	const int64_t end_ms = clock_mono_ms() + pause_ms;
	for (int64_t now_ms; (now_ms = clock_mono_ms()) < end_ms; calls_glance(calls)) {
		const int64_t due_ms =
			calls->glance_ms == 0 ? end_ms : MIN(calls->glance_ms, end_ms);
		if (poll(&input, 1, (int)MAX(due_ms - now_ms, 0)) > 0) {
			frame_take_input();
			return;
		}
	}
}

void network_answer(int argc, char **argv)
{
	/* Lives until the process exits. */
	static struct network_watch w;
	static struct bytes sent;
	w = (struct network_watch){
		.scan = { .argc = argc, .argv = argv, .begun_ms = clock_mono_ms() },
		.haproxy = { .scan = &w.scan, .services = &w.services },
		.keepalived = { .scan = &w.scan, .services = &w.services, .adverts.fd = -1 },
		.services = { .scan = &w.scan },
	};
	w.lacks = host_tools_find_missing(arena_new());
	if (!network_answer_read_arguments(&w))
		return;
	interface_watch_begin(&w.interfaces);

	for (int64_t sent_ms = 0;;) {
		struct arena *arena = arena_new();
		struct bytes text = { 0 };
		const struct network_facts facts = network_answer_gather(&w, arena);
		bool waits =
			sent.data == NULL && keepalived_watch_is_incomplete(&w.keepalived, &facts);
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
		network_answer_pause(&w.services.calls, waits ? TICK_MS / 10 : TICK_MS);
	}
}
