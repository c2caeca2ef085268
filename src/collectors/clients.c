/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries HAProxy's sessions and log for the clients of one backend. */

#include "collectors/clients.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/hidden_args.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "model/clients_wire.h"
#include "model/network/facts.h"
#include "parsers/haproxy_dumps.h"
#include "parsers/haproxy_requests.h"

/* clang-format off */

/* Runs on HAProxy's host, so that successful requests stay there. Prints the backend's last 1,000
 * other lines, and its first and last line for the period. Fails if it has none. */
#define LOG_FILTER \
	"index($0, ENVIRON[\"b\"]) && /] [^ ]+ [^ ]+ -?[0-9]+\\// { " \
		"l = substr($0, 1, 1000); if (n++ == 0) first = l; " \
		"if (/^[^{\"]*\\/[+0-9]+ ([123][0-9][0-9] [+0-9]+ [^ ]+ [^ ]+|[+0-9]+) [-L][-A-Z]+ /) " \
			"last = l; " \
		"else { kept[k++ % 1000] = l; last = \"\"; if (n == 1) first = \"\" } } " \
	"END { if (n == 0) exit 1; print \"" HAPROXY_REQUESTS_HEADER "\" ENVIRON[\"w\"]; " \
		"print (k > 1000 ? \"" HAPROXY_REQUESTS_CUT "\" : first); " \
		"for (i in kept) print kept[i]; print last }"

/* Its arguments are LOG_FILTER, " BACKEND/", a container's engine and name, and the files that
 * HAProxy has open. The first log with a request of the backend wins. One line, for csh. */
#define LOG_SCRIPT \
	"p=$1; b=$2; e=$3; c=$4; shift 4; export b; exec 2>/dev/null; " \
	"pick() { w=$1 LC_ALL=C awk \"$p\"; }; " \
	"for f in \"$@\" /var/log/haproxy.log /var/log/haproxy/*.log " \
			"/var/log/containers/haproxy/haproxy.log /var/log/kolla/haproxy/*.log; do " \
		"[ -f \"$f\" ] && [ -n \"$(find -L /proc/self/fd/0 -mmin -60 <\"$f\")\" ] && " \
		"tail -c 4194304 <\"$f\" | pick \"$f\" && exit; done; " \
	"t=$(($(date +%s) - 3600)); " \
	"journalctl --quiet --no-pager --output=short-unix --lines=20000 " \
		"SYSLOG_IDENTIFIER=haproxy ${c:++ \"CONTAINER_NAME=$c\"} | " \
		"awk -v t=$t '$1 + 0 >= t' | pick journal && exit; " \
	"[ -n \"$e\" ] && { [ \"$e\" = docker ] || [ \"$(id -u)\" = 0 ]; } && " \
		"\"$e\" logs --since=1h --tail=20000 -- \"$c\" 2>&1 | pick \"container $c\"; exit 0"

/* clang-format on */

/* Whether a daemon listens on the first bind of the configuration in `facts`. */
static bool clients_has_first_bind(const struct network_facts *facts,
				   const struct network_daemon *daemon)
{
	size_t at = 0;
	while (at < facts->proxy_count && facts->proxies[at].bind_count == 0)
		at++;
	for (size_t i = 0; at < facts->proxy_count && i < daemon->socket_count; i++) {
		const struct network_endpoint *bind = facts->proxies[at].binds;
		if (facts_socket_accepts(&daemon->sockets[i], bind->address, bind->port))
			return true;
	}
	return false;
}

/* The running HAProxy that these facts describe, or NULL. */
static const struct network_daemon *clients_find_daemon(const struct network_facts *facts)
{
	const struct network_daemon *found = NULL;
	size_t count = 0;
	for (size_t i = 0; facts != NULL && i < facts->daemon_count; i++) {
		const struct network_daemon *daemon = &facts->daemons[i];
		if (!same_text(daemon->program, "haproxy") || daemon->socket_count == 0)
			continue;
		if (clients_has_first_bind(facts, daemon))
			return daemon;
		found = daemon;
		count++;
	}
	return count == 1 ? found : NULL;
}

static const char *const *clients_build_log_command(const struct network_daemon *daemon,
						    const char *backend, struct arena *arena)
{
	static const struct network_daemon unknown = { 0 };
	if (daemon == NULL)
		daemon = &unknown;
	const bool is_contained =
		text_is_choice("docker|podman", daemon->engine) && daemon->container != NULL;
	const char *const head[] = {
		"sh",
		"-c",
		LOG_SCRIPT,
		"holter",
		LOG_FILTER,
		arena_printf(arena, " %s/", backend),
		is_contained ? arena_strdup(arena, daemon->engine) : "",
		is_contained ? arena_strdup(arena, daemon->container) : "",
	};
	const char **files = arena_array(arena, daemon->logs.count + 1, sizeof(*files));
	for (size_t i = 0, count = 0; i < daemon->logs.count; i++) {
		if (daemon->logs.items[i][0] == '/')
			files[count++] = arena_strdup(arena, daemon->logs.items[i]);
	}
	return hidden_args_split_script(
		program_join_arguments(head, ARRAY_SIZE(head), files, arena), arena);
}

/* No sudo role grants the request log, so only unrestricted sudo is used. */
static enum clients_state clients_request_log(const struct source *source,
					      const struct network_facts *facts,
					      const char *backend, struct arena *arena,
					      struct request *request)
{
	static const char *const as_root[] = { "sh", "-c",
					       "[ \"$(id -u)\" = 0 ] || { " ASK_IS_SUDOER
					       " && exec sudo -n \"$@\"; }; exec \"$@\"",
					       "holter" };
	if (source->kind != SOURCE_UNIX && source->kind != SOURCE_SSH)
		return CLIENTS_NO_HOST;
	const char *const *argv =
		clients_build_log_command(clients_find_daemon(facts), backend, arena);
	*request = request_in_background(argv, 0, CLIENTS_WIRE_MAX);
	if (source->sudo) {
		request->reader = argv;
		request->argv = program_join_arguments(as_root, ARRAY_SIZE(as_root), argv, arena);
	}
	return CLIENTS_LOADING;
}

static enum clients_state clients_request_dump(const struct source *source,
					       const struct clients_question *question,
					       struct arena *arena, struct request *request)
{
	const char *line = CLIENTS_WIRE_SESSIONS "\n";
	if (!ask_is_socket(source) || source->is_page)
		return CLIENTS_NO_SOCKET;
	if (question->part == CLIENTS_TABLE) {
		if (!haproxy_dumps_is_name(question->table))
			return CLIENTS_NO_TABLE;
		line = arena_printf(arena, CLIENTS_WIRE_TABLE "%s\n", question->table);
	}
	ask_socket(source, line, arena, request);
	request->max_bytes = CLIENTS_WIRE_MAX;
	return CLIENTS_LOADING;
}

enum clients_state clients_request(const struct source *source, const struct network_facts *facts,
				   const struct clients_question *question, struct arena *arena,
				   struct request *request)
{
	*request = (struct request){ 0 };
	const enum clients_state state =
		question->part == CLIENTS_FAILURES
			? clients_request_log(source, facts, question->scope.backend, arena,
					      request)
			: clients_request_dump(source, question, arena, request);
	request->host = source->host;
	request->node = source->node;
	request->gate = source->gate;
	return state;
}

bool clients_check_outcome(const struct source *source, const struct request *request,
			   const struct outcome *outcome, struct arena *arena,
			   struct clients_answer *answer)
{
	struct error err;
	const bool is_cut = outcome->transport == TRANSPORT_TOO_LARGE ||
			    (outcome->transport == TRANSPORT_TIMEOUT && outcome->bytes > 0);
	if (is_cut || collector_outcome_check(outcome, 0, &err))
		return true;
	const bool is_denied = snapshot_is_denial(collector_classify(source, request, outcome));
	answer->state = is_denied ? CLIENTS_DENIED : CLIENTS_FAILED;
	answer->reason = arena_strdup(arena, err.text);
	return false;
}

void clients_parse(const struct clients_question *question, struct bytes *text, struct arena *arena,
		   struct clients_answer *answer)
{
	bytes_append_string(text, "");
	bytes_replace_nul(text);
	switch (question->part) {
	case CLIENTS_FAILURES:
		haproxy_requests_read(text->data, &question->scope, arena, answer);
		break;
	case CLIENTS_SESSIONS:
		haproxy_dumps_read_sessions(text->data, &question->scope, arena, answer);
		break;
	case CLIENTS_TABLE:
		haproxy_dumps_read_table(text->data, &question->scope, arena, answer);
		break;
	}
}
