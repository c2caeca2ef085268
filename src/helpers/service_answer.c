/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reports the unit or container behind a server address, its state, and why it failed. */

#include "helpers/service_answer.h"

#include <ifaddrs.h>
#include <inttypes.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/hidden_args.h"
#include "base/num.h"
#include "base/same.h"
#include "base/slice.h"
#include "base/text.h"
#include "base/vec.h"
#include "helpers/as_root.h"
#include "helpers/container_engine.h"
#include "helpers/grastate.h"
#include "helpers/log_answer.h"
#include "helpers/owner.h"
#include "helpers/proc/deadline.h"
#include "helpers/proc/output_read.h"
#include "helpers/service_log.h"
#include "helpers/stop_requests.h"
#include "helpers/suspects.h"
#include "helpers/unit_processes.h"
#include "helpers/unit_show.h"
#include "helpers/worker.h"
#include "model/names.h"
#include "model/network/firewall.h"
#include "model/units/error_text.h"
#include "model/units/service_wire.h"
#include "model/units/services.h"
#include "model/units/triage.h"

/* Replaces the noted logs with those of the listening service. */
static void service_answer_find_logs(struct service_args *asked, const struct owner *owner,
				     struct arena *arena)
{
	size_t most = owner->output == NULL ? SERVICE_LOGS_MAX : SERVICE_LOGS_MAX - 1;
	asked->log_count = owner_logs(owner, arena, asked->logs, most);
	if (owner->output != NULL)
		asked->logs[asked->log_count++] = owner->output;
}

/* systemd restarts a service again and again: failures without a pause of this length count as one. */
#define FAILURES_PAUSE_MS 60000

/* The reason is logged before systemd notices the failure, or shortly afterwards. */
#define FAILURES_BEFORE_MS 30000
#define FAILURES_AFTER_MS  1000

/* Whether one of this node's interfaces has the address. */
static bool service_is_here(const char *address)
{
	struct ifaddrs *all = NULL;
	char host[NAMES_MAX];
	char wanted[ADDRESS_KEY_SIZE];
	bool here = false;
	if (!names_host_key(address, wanted) || getifaddrs(&all) == -1)
		return false;
	for (const struct ifaddrs *i = all; i != NULL && !here; i = i->ifa_next) {
		int family = i->ifa_addr == NULL ? AF_UNSPEC : i->ifa_addr->sa_family;
		socklen_t len = family == AF_INET    ? sizeof(struct sockaddr_in)
				: family == AF_INET6 ? sizeof(struct sockaddr_in6)
						     : 0;
		char key[ADDRESS_KEY_SIZE];
		here = len > 0 &&
		       getnameinfo(i->ifa_addr, len, host, sizeof(host), NULL, 0, NI_NUMERICHOST) ==
			       0 &&
		       address_key(host, key) && strcmp(key, wanted) == 0;
	}
	freeifaddrs(all);
	return here;
}

/* `last_ms`: the last of several failed starts. */
static void service_failures_print(const struct service_args *asked, const struct owner *owner,
				   int64_t at_ms, int64_t last_ms, struct arena *arena)
{
	const struct node_service service = {
		.unit = owner->unit,
		.container = owner->container,
		.log_reason = service_log_find_reason(asked, owner, CLAIM_FAILED,
						      at_ms - FAILURES_BEFORE_MS,
						      last_ms + FAILURES_AFTER_MS, arena),
	};
	char when[CLOCK_MOMENT_SIZE];
	char node[256] = "";
	const char *why = triage_unit(&service, NULL, at_ms, arena).text;
	gethostname(node, sizeof(node) - 1);
	printf("%s %s holter-service-ask[%d]: %s lost its service: %s %s failed%s\n",
	       clock_moment(at_ms, when), node, (int)getpid(), asked->server,
	       owner->container == NULL ? "unit" : "container", service_name(&service, arena),
	       arena_prefixed(arena, ": ", why));
}

/* Finds systemd's warnings about a unit: "1798052044.123456 node1 systemd[1]: web.service: Failed with result 'exit-code'." */
static void service_failures_find(const struct service_args *asked, const struct owner *owner,
				  int64_t since_ms, struct arena *arena)
{
	const char *const argv[] = { "journalctl",
				     "--quiet",
				     "--no-pager",
				     "--output=short-unix",
				     "--priority=warning",
				     "--lines=1000",
				     arena_printf(arena, "--since=@%" PRId64, since_ms / 1000),
				     "_PID=1",
				     hidden_args_select_unit(owner->unit, arena),
				     NULL };
	struct bytes text = { 0 };
	int64_t first_ms = 0;
	int64_t last_ms = 0;
	output_run(argv, &text);
	char *rest = text.data;
	for (char *line; (line = output_next_line(&rest)) != NULL;) {
		int64_t seconds;
		if (strstr(line, "Failed with result") == NULL ||
		    !num_i64_bytes(line, strcspn(line, ". "), 1, INT64_MAX / 1000, &seconds))
			continue;
		bool again = seconds * 1000 - last_ms <= FAILURES_PAUSE_MS;
		if (!again && first_ms != 0)
			service_failures_print(asked, owner, first_ms, last_ms, arena);
		first_ms = again ? first_ms : seconds * 1000;
		last_ms = seconds * 1000;
	}
	if (first_ms != 0)
		service_failures_print(asked, owner, first_ms, last_ms, arena);
	bytes_done(&text);
}

/* HAProxy may not have checked a unit yet that started less than this long ago. */
#define JUST_STARTED_MS 10000

/* State of a unit in systemd. */
struct unit_state {
	const char *id; /* its real name, if it was asked for by an alias */
	const char *active;
	const char *sub;
	const char *result;
	const char *status;
	const char *restarts;
	const char *stops; /* units that would stop with it, with blanks between them */
	const char *aliases; /* names under which it can be started and stopped, likewise */
	const char *load; /* loaded, not-found, masked */
	const char *enabled; /* enabled, disabled, static */
	const char *drop_ins;
	int64_t since_ms; /* -1: unknown */
	int64_t begun_ms; /* start of its last run */
};

static int64_t service_wall_ms(const char *monotonic_us)
{
	int64_t us;
	if (!num_i64(monotonic_us, 1, INT64_MAX, &us))
		return -1;
	return clock_wall_ms() - clock_mono_ms() + us / 1000;
}

static struct unit_state service_query_unit(const char *unit, struct arena *arena)
{
	static const char properties[] =
		"ActiveState,SubState,Result,ExecMainStatus,NRestarts,"
		"StateChangeTimestampMonotonic,InactiveExitTimestampMonotonic,RequiredBy,BoundBy,"
		"ConsistsOf,PartOf,TriggeredBy,LoadState,UnitFileState,DropInPaths";
	struct unit_state state = { .stops = "", .aliases = "" };
	const char *changed = NULL;
	const char *begun = NULL;
	char *rest = arena_strdup(arena, unit_show_one(properties, unit, arena));
	for (char *line; (line = output_next_line(&rest)) != NULL;) {
		char *value = strchr(line, '=');
		if (value == NULL)
			continue;
		*value++ = '\0';
		const struct unit_field {
			const char *name;
			const char **out;
		} fields[] = { { "ActiveState", &state.active },
			       { "Id", &state.id },
			       { "LoadState", &state.load },
			       { "UnitFileState", &state.enabled },
			       { "DropInPaths", &state.drop_ins },
			       { "SubState", &state.sub },
			       { "Result", &state.result },
			       { "ExecMainStatus", &state.status },
			       { "NRestarts", &state.restarts },
			       { "StateChangeTimestampMonotonic", &changed },
			       { "InactiveExitTimestampMonotonic", &begun } };
		const struct unit_field *field = FIND_BY(fields, ARRAY_SIZE(fields), name, line);
		if (field != NULL)
			*field->out = value;
		else if (text_is_choice("Names|PartOf|TriggeredBy", line))
			state.aliases = arena_printf(arena, "%s %s", state.aliases, value);
		else if (text_is_choice("RequiredBy|BoundBy|ConsistsOf", line))
			state.stops = arena_printf(arena, "%s %s", state.stops, value);
	}
	state.since_ms = service_wall_ms(changed);
	state.begun_ms = service_wall_ms(begun);
	return state;
}

/* For a container without a unit. */
static struct unit_state service_query_container(const struct owner *owner, struct arena *arena)
{
	static const char format[] =
		"{{.State.Status}} {{.State.ExitCode}} {{json .State.FinishedAt}} "
		"{{json .State.StartedAt}} oom={{.State.OOMKilled}}";
	struct unit_state state = { .stops = "", .aliases = "", .since_ms = -1, .begun_ms = -1 };
	char *rest = container_engine_inspect(owner->engine, owner->container, format, arena);
	if (*rest != '\0') {
		state.active = strsep(&rest, " \n");
		state.status = strsep(&rest, " \n");
		/* "2026-12-23T23:42:48.743935062Z", with quotes; for a running container, this is an earlier end. */
		const char *ended = strsep(&rest, "\"") == NULL ? NULL : strsep(&rest, "\"");
		if (!same_text(state.active, "exited") ||
		    !clock_parse(ended, NULL, &state.since_ms))
			state.since_ms = -1;
		const char *begun = strsep(&rest, "\"") == NULL ? NULL : strsep(&rest, "\"");
		if (!clock_parse(begun, NULL, &state.begun_ms))
			state.begun_ms = -1;
		if (strstr(text_or(rest, ""), "oom=true") != NULL && state.since_ms >= 0)
			state.result = "oom-kill";
	}
	return state;
}

static struct unit_state service_query_state(const struct owner *owner, struct arena *arena)
{
	if (owner->unit != NULL)
		return service_query_unit(owner->unit, arena);
	if (owner->engine != NULL && owner->container != NULL)
		return service_query_container(owner, arena);
	return (struct unit_state){ .stops = "", .aliases = "", .since_ms = -1, .begun_ms = -1 };
}

static bool service_has_failed(const struct unit_state *state)
{
	return text_is_choice("failed|activating|exited|restarting", text_or(state->active, ""));
}

/* For a container without a unit: only its last exit is known, until it starts again. */
static void service_failures_find_exit(const struct service_args *asked, const struct owner *owner,
				       int64_t since_ms, struct arena *arena)
{
	struct unit_state state = service_query_container(owner, arena);
	/* A person who stops a container ends it with SIGTERM: status 143. */
	if (state.since_ms >= since_ms && state.status != NULL &&
	    !text_is_choice("0|143", state.status))
		service_failures_print(asked, owner, state.since_ms, state.since_ms, arena);
}

/* "failures @SECONDS ARGUMENT…": prints each failure since then of the services behind these servers (model/units/service_wire.h).
 * Skips servers on other nodes. False if an argument is invalid. */
static bool service_failures(int argc, char **argv)
{
	struct arena *arena = arena_new();
	struct vec listeners = { 0 };
	int64_t since_s;
	bool ok = argv[2][0] == '@' && num_i64(argv[2] + 1, 0, INT64_MAX / 1000, &since_s);
	worker_as_root(argc, argv);
	owner_list(arena, &listeners);
	for (int i = 3; i < argc && ok; i++) {
		struct service_args asked;
		ok = service_args_read(arena_strdup(arena, argv[i]), &asked) &&
		     asked.server != NULL;
		if (!ok || !service_is_here(asked.address))
			continue;
		const struct listener *listener = owner_find(&listeners, asked.address, arena);
		struct owner owner = listener == NULL ? asked.noted : listener->owner;
		if (listener != NULL)
			service_answer_find_logs(&asked, &owner, arena);
		bool known = owner_is_known(&owner) ||
			     (asked.proxy != NULL && owner_guess(asked.proxy, arena, &owner));
		if (!known || owner_is_pacemaker(&owner) || owner.shared_unit != SHARED_UNIT_NONE)
			continue;
		if (owner.unit != NULL)
			service_failures_find(&asked, &owner, since_s * 1000, arena);
		else if (owner.engine != NULL)
			service_failures_find_exit(&asked, &owner, since_s * 1000, arena);
	}
	vec_done(&listeners);
	arena_free(arena);
	return ok;
}

/* Prints a line for each of the units, which have blanks between them, except for `own`. */
static void service_print_units(const char *key, const char *units, const char *own)
{
	for (const char *at = units + strspn(units, " "); *at != '\0'; at += strspn(at, " ")) {
		size_t len = strcspn(at, " ");
		if (own == NULL || !slice_is((struct slice){ at, len }, own))
			printf("%s %.*s\n", key, (int)len, at);
		at += len;
	}
}

static void service_print_state(const struct owner *owner, const struct unit_state *state,
				struct arena *arena)
{
	if (state->active != NULL)
		printf("state %s %s\n", state->active, text_or(state->sub, ""));
	if (state->result != NULL || state->status != NULL)
		printf("result %s %s\n", text_or(state->result, "-"), text_or(state->status, ""));
	if (state->since_ms >= 0)
		printf("since %" PRId64 "\n", state->since_ms);
	if (state->restarts != NULL)
		printf("restarts %s\n", state->restarts);
	service_print_units("stops", state->stops, owner->unit);
	service_print_units("alias", state->aliases, owner->unit);
	/* Pacemaker adds this file to a unit when it starts it, and removes it when it stops it. */
	if (strstr(text_or(state->drop_ins, ""), "/50-pacemaker.conf") != NULL)
		printf("controlled yes\n");
	if (owner_is_clustered(arena))
		printf("clustered yes\n");
}

/* What decides whether starting it can work. */
static void service_print_obstacles(const struct owner *owner, const struct unit_state *state,
				    struct arena *arena)
{
	if (state->active == NULL ||
	    text_is_choice("active|running|reloading|paused", state->active))
		return;
	if (state->begun_ms > 0)
		printf("begun %" PRId64 "\n", state->begun_ms);
	if (same_text(state->load, "masked"))
		printf("masked yes\n");
	grastate_print(owner, arena);
}

static void service_print_owner(const struct owner *owner, struct arena *arena)
{
	const char *config = unit_processes_find_config(owner->unit, arena);
	if (config != NULL)
		printf("config %s\n", config);
	if (owner_is_pacemaker(owner))
		printf("pacemaker yes\n");
	else if (owner->unit != NULL)
		printf("unit %s\n", owner->unit);
	if (owner->container != NULL)
		printf("container %s\n", owner->container);
	if (owner->engine != NULL)
		printf("engine %s\n", owner->engine);
	if (owner->resource != NULL)
		printf("resource %s\n", owner->resource);
}

/* From when on a log line can be the reason: this run wrote it, around the time of the failure. */
static int64_t service_failing_since(const struct service_args *asked,
				     const struct unit_state *state)
{
	const int64_t begun_ms = MAX(state->begun_ms, 0);
	if (text_is_choice("active|running|paused", state->active))
		return MAX(begun_ms, asked->failing_ms);
	/* In a restart loop, the last attempt may not have logged anything yet. */
	const bool is_looping = same_text(state->sub, "auto-restart") ||
				!same_text(text_or(state->restarts, "0"), "0");
	if (state->since_ms < 0)
		return MAX(begun_ms, asked->failing_ms);
	return MAX(is_looping ? 0 : begun_ms, state->since_ms - FAILURES_BEFORE_MS);
}

/* `listener` NULL: the owner is not listening. */
static void service_print_reason(const struct service_args *asked, const struct owner *owner,
				 const struct unit_state *state, const struct listener *listener,
				 struct arena *arena)
{
	enum service_claim claim = service_has_failed(state) ? CLAIM_FAILED : CLAIM_NONE;
	if (listener != NULL)
		claim = CLAIM_LISTENS;
	struct suspects_case failing = { .owner = owner,
					 .listener = listener,
					 .since_ms = service_failing_since(asked, state),
					 .is_http = asked->is_http };
	failing.error = service_log_find_reason(asked, owner, claim, failing.since_ms, 0, arena);
	if (failing.error != NULL)
		printf("said %s\n", failing.error);
	else if (geteuid() == 0 && claim != CLAIM_NONE)
		printf("healthy %s\n", reason_suspect_word(SUSPECT_LOG));
	suspects_print(&failing, arena);
}

static void service_print_stops(const struct owner *owner, struct arena *arena)
{
	struct stops stops = { .count = 0 };
	if (owner->unit != NULL)
		stops = stop_requests_of_unit(owner->unit, arena);
	else if (owner->engine != NULL && owner->container != NULL)
		stops = stop_requests_of_container(owner->engine, owner->container, arena);
	for (size_t i = stops.count; i-- > 0;)
		printf("stopped %" PRId64 "\n", stops.at_ms[i]);
}

static void service_print_logs(struct service_args *asked, const struct owner *owner,
			       struct arena *arena)
{
	service_answer_find_logs(asked, owner, arena);
	for (size_t i = 0; i < asked->log_count; i++)
		printf("log %s\n", asked->logs[i]);
}

/* Prints who is listening, and returns whether that is a service. A shared unit is not printed as a
 * unit, so that no release offers to restart it. */
static bool service_print_listener(struct service_args *asked, const struct owner *owner,
				   struct arena *arena)
{
	if (owner->shared_unit != SHARED_UNIT_NONE && !owner_is_pacemaker(owner)) {
		printf("held %s %s\n", shared_unit_word(owner->shared_unit),
		       text_or(owner->unit, owner->group));
		return false;
	}
	if (!owner_is_known(owner))
		return false;
	printf("found listens\n");
	service_print_owner(owner, arena);
	service_print_logs(asked, owner, arena);
	return true;
}

/* Prints the addresses of an owner, except for that of `asked`, which may be NULL. */
static void service_print_shares(const struct owner *owner, const struct vec *listeners,
				 const struct listener *asked)
{
	VEC_FOREACH (const struct listener, other, listeners) {
		if (other != asked &&
		    service_is_same_owner(other->owner.unit, other->owner.container, owner->unit,
					  owner->container))
			printf("shares %s\n", other->address);
	}
}

static void service_print_firewall(const char *address, enum firewall_direction direction,
				   struct arena *arena)
{
	const bool is_ipv6 = strchr(address, ':') != strrchr(address, ':');
	const char *const argv[] = { is_ipv6 ? "ip6tables-save" : "iptables-save", "--counters",
				     NULL };
	const char *rule =
		firewall_find_rule(output_run_text(arena, argv), direction, address, arena);
	if (rule != NULL)
		printf("firewall %s\n", rule);
}

/* Whether xinetd or the like has only this port, so that all of its log is about that. */
static bool service_is_only_inetd_port(const struct listener *listener, const struct vec *listeners)
{
	if (!shared_unit_is_inetd(listener->owner.unit))
		return false;
	VEC_FOREACH (const struct listener, other, listeners) {
		if (same_text(other->owner.unit, listener->owner.unit) &&
		    names_address_port(other->address) != names_address_port(listener->address))
			return false;
	}
	return true;
}

/* For a port whose unit is not the server. */
static void service_print_held_reason(const struct service_args *asked, const struct vec *listeners,
				      const struct listener *listener, struct arena *arena)
{
	const struct owner *owner = &listener->owner;
	if (!service_is_only_inetd_port(listener, listeners)) {
		suspects_print(&(struct suspects_case){ .owner = owner, .listener = listener },
			       arena);
		return;
	}
	const struct unit_state state = service_query_state(owner, arena);
	service_print_reason(asked, owner, &state, listener, arena);
}

static void service_answer_up(struct service_args *asked, const struct vec *listeners,
			      const struct listener *listener, struct arena *arena)
{
	const struct owner *owner = &listener->owner;
	const bool is_failing = asked->down || asked->failing_ms != 0;
	if (!service_print_listener(asked, owner, arena) || owner_is_pacemaker(owner)) {
		if (is_failing)
			service_print_held_reason(asked, listeners, listener, arena);
		return;
	}
	const struct unit_state state = service_query_state(owner, arena);
	service_print_state(owner, &state, arena);
	service_print_shares(owner, listeners, listener);
	if (asked->is_unreached && !listener->is_backlogged && !service_has_failed(&state) &&
	    clock_wall_ms() - state.begun_ms > JUST_STARTED_MS && service_is_here(asked->address)) {
		printf("filtered yes\n");
		service_print_firewall(asked->address, FIREWALL_IN, arena);
	} else if (asked->is_detached) {
		service_print_firewall(asked->address, FIREWALL_OUT, arena);
	}
	if (is_failing) {
		service_print_reason(asked, owner, &state, listener, arena);
		service_print_stops(owner, arena);
	}
	if (asked->lines)
		service_log_print(asked, owner, CLAIM_LISTENS, arena);
}

/* Lists all listening services, so that they are known when one is down later. Their state is not needed. */
static void service_answer_ports(const struct vec *listeners, struct arena *arena)
{
	VEC_FOREACH (struct listener, listener, listeners) {
		struct service_args asked = { .address = listener->address };
		if (!owner_is_known(&listener->owner))
			continue;
		owner_examine(listener, arena);
		printf("service %s\n", listener->address);
		service_print_listener(&asked, &listener->owner, arena);
	}
}

/* Reports the noted or guessed owner of a port on which it is not listening. */
static void service_answer_down(const struct service_args *asked, const struct owner *owner,
				struct arena *arena)
{
	printf("found %s\n", owner_is_known(&asked->noted) ? "noted" : "guessed");
	service_print_owner(owner, arena);
	for (size_t i = 0; i < asked->log_count; i++)
		printf("log %s\n", asked->logs[i]);
	if (owner_is_pacemaker(owner))
		return;
	const struct unit_state state = service_query_state(owner, arena);
	service_print_state(owner, &state, arena);
	service_print_obstacles(owner, &state, arena);
	service_print_reason(asked, owner, &state, NULL, arena);
	service_print_stops(owner, arena);
	if (asked->lines)
		service_log_print(asked, owner, CLAIM_NONE, arena);
}

/* Finds who should own the port: by the caller's note, else by the backend's name. */
static bool service_find_expected(const struct service_args *asked, struct arena *arena,
				  struct owner *out)
{
	*out = asked->noted;
	return owner_is_known(out) ||
	       (asked->proxy != NULL && owner_guess(asked->proxy, arena, out));
}

/* Whether an administrator has removed, masked or disabled the former owner of a port. */
static bool service_is_retired(const struct owner *former, struct arena *arena)
{
	if (owner_is_pacemaker(former))
		return true;
	const struct unit_state state = service_query_state(former, arena);
	if (former->unit == NULL)
		return state.active == NULL;
	return text_is_choice("not-found|masked", text_or(state.load, "")) ||
	       (same_text(state.enabled, "disabled") && !service_has_failed(&state));
}

enum service_tenure {
	TENURE_OWNER, /* the listener is the expected one, or there is no reason to expect another */
	TENURE_SUCCESSOR, /* it has replaced the noted owner for good */
	TENURE_INTRUDER,
};

/* Compares a listener with the expected owner of its port, which is returned in `expected`. */
static enum service_tenure service_judge_tenure(const struct service_args *asked,
						const struct owner *owner, struct arena *arena,
						struct owner *expected)
{
	bool noted = owner_is_known(&asked->noted);
	if (!owner_is_known(owner) || (!noted && (!asked->down || owner_is_pacemaker(owner))) ||
	    !service_find_expected(asked, arena, expected))
		return TENURE_OWNER;
	if (service_is_same_owner(expected->unit, expected->container, owner->unit,
				  owner->container) ||
	    (owner_is_pacemaker(expected) && owner_is_pacemaker(owner)))
		return TENURE_OWNER;
	if (!noted) {
		/* A name alone is weak evidence, unless its unit cannot start. */
		const struct unit_state state = service_query_state(expected, arena);
		return service_has_failed(&state) ? TENURE_INTRUDER : TENURE_OWNER;
	}
	/* Without root, the engine may be all that is visible of the noted container. */
	if (owner->shared_unit == SHARED_UNIT_ENGINE && geteuid() != 0)
		return TENURE_OWNER;
	if (!asked->down && (owner_is_pacemaker(owner) || service_is_retired(expected, arena)))
		return TENURE_SUCCESSOR;
	return TENURE_INTRUDER;
}

/* Whether an error names an address that cannot be bound beside this one. HAProxy on a VIP often
 * has the same port as its servers. */
static bool service_names_address(const char *error, const char *address, struct arena *arena)
{
	const char *port = strrchr(address, ':');
	const char *at = port == NULL ? NULL : strstr(error, port);
	if (at == NULL || strspn(at + strlen(port), "0123456789:") > 0)
		return false;
	const char *host = at;
	while (host > error && strchr(" '\"(/=", host[-1]) == NULL)
		host--;
	const char *named = arena_printf(arena, "%.*s%s", (int)(at - host), host, port);
	return host == at || owner_is_wildcard(named) || owner_is_wildcard(address) ||
	       strcmp(named, address) == 0;
}

/* Prints who is listening on a port that an error names, as in "could not bind to [::]:80". */
static void service_print_port_owner(const char *error, struct arena *arena)
{
	struct vec listeners = { 0 };
	owner_list(arena, &listeners);
	error = error_text_message(error);
	VEC_FOREACH (struct listener, listener, &listeners) {
		const struct owner *owner = &listener->owner;
		if (!service_names_address(error, listener->address, arena))
			continue;
		owner_examine(listener, arena);
		/* The resource itself may have started since. */
		if (!owner_is_known(owner) || owner_is_pacemaker(owner))
			continue;
		printf("taken %s\n", text_or(owner->container, owner->unit));
		break;
	}
	vec_done(&listeners);
}

static void service_answer_resource(const struct service_args *asked, struct arena *arena)
{
	struct owner owner = asked->noted;
	const struct unit_state state = service_query_state(&owner, arena);
	const enum service_claim claim = service_has_failed(&state) ? CLAIM_FAILED : CLAIM_NONE;
	/* The journal knows no aliases. */
	if (state.id != NULL && owner_is_unit(state.id))
		owner.unit = state.id;
	struct suspects_case failing = {
		.owner = &owner,
		.since_ms = asked->failing_ms,
		.error = service_log_find_reason(asked, &owner, claim, asked->failing_ms,
						 asked->until_ms, arena),
	};
	service_print_owner(&owner, arena);
	/* A container may have ended by Pacemaker's stop, after the failure. */
	if (claim == CLAIM_FAILED && owner.unit != NULL)
		service_print_state(&owner, &state, arena);
	if (owner.unit != NULL)
		service_print_obstacles(&owner, &state, arena);
	if (failing.error != NULL)
		printf("said %s\n", failing.error);
	else if (geteuid() == 0)
		printf("healthy %s\n", reason_suspect_word(SUSPECT_LOG));
	if (error_text_kind(failing.error) == REASON_PORT_TAKEN &&
	    !same_text(state.active, "active"))
		service_print_port_owner(failing.error, arena);
	suspects_print(&failing, arena);
}

static void service_answer_one(struct service_args *asked, const struct vec *listeners,
			       struct arena *arena)
{
	const struct listener *listener = owner_find(listeners, asked->address, arena);
	struct owner expected;
	printf("service %s\n", asked->address);
	if (asked->resource != NULL) {
		service_answer_resource(asked, arena);
		return;
	}
	if (listener == NULL) {
		if (!service_find_expected(asked, arena, &expected)) {
			/* An empty list may mean that the sockets could not be listed. */
			if (asked->down && listeners->count > 0)
				printf("closed yes\n");
			return;
		}
		service_answer_down(asked, &expected, arena);
		if (!owner_is_pacemaker(&expected))
			service_print_shares(&expected, listeners, NULL);
		return;
	}
	const struct owner *owner = &listener->owner;
	enum service_tenure tenure = service_judge_tenure(asked, owner, arena, &expected);
	if (tenure == TENURE_INTRUDER) {
		service_answer_down(asked, &expected, arena);
		printf("taken %s\n", text_or(owner->container, owner->unit));
		return;
	}
	service_answer_up(asked, listeners, listener, arena);
	if (tenure == TENURE_SUCCESSOR)
		printf("successor yes\n");
}

/* Listing the ports is slow on a busy node, and a resource or a log needs none. */
static bool service_needs_ports(const struct service_args *asked, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		if (asked[i].resource == NULL && asked[i].command == NULL)
			return true;
	}
	return count == 0;
}

/* Only root can read logs and other users' processes, and query the engines: sudo is used only if that is needed. */
static void service_get_rights(int argc, char **argv, const struct vec *listeners,
			       const struct service_args *asked, size_t count, struct arena *arena)
{
	bool needed = count == 0;
	for (size_t i = 0; i < count && !needed; i++) {
		const struct listener *listener = owner_find(listeners, asked[i].address, arena);
		needed = asked[i].lines || asked[i].failing_ms != 0 || listener == NULL ||
			 !owner_is_known(&listener->owner) ||
			 listener->owner.shared_unit != SHARED_UNIT_NONE;
	}
	if (needed)
		worker_as_root(argc, argv);
}

/* For all searches of logs together, so that a slow journal does not hold up the reasons. */
#define SEARCHES_MS 2000

static void service_print_all(struct service_args *asked, size_t count, const struct vec *listeners,
			      struct arena *arena)
{
	printf("%s %d\nroot %s\n", SERVICE_WIRE_MAGIC, SERVICE_WIRE_VERSION,
	       as_root_is_login() ? "yes" : "no");
	if (count == 0)
		service_answer_ports(listeners, arena);
	for (size_t i = 0; i < count; i++) {
		if (asked[i].command == NULL)
			service_answer_one(&asked[i], listeners, arena);
	}
	output_limit_programs(deadline_scale_ms(SEARCHES_MS));
	for (size_t i = 0; i < count; i++) {
		if (asked[i].command == NULL)
			continue;
		printf("service %s\n", asked[i].address);
		log_answer_print(asked[i].command, asked[i].failing_ms, asked[i].until_ms, arena);
	}
	printf("end\n");
}

bool service_answer(int argc, char **argv)
{
	if (argc > 2 && strcmp(argv[1], "failures") == 0)
		return service_failures(argc, argv);
	struct arena *arena = arena_new();
	struct vec listeners = { 0 };
	struct service_args *asked = arena_array(arena, (size_t)argc, sizeof(*asked));
	size_t count = 0;
	bool all = argc == 2 && strcmp(argv[1], "all") == 0;
	while (!all && count + 1 < (size_t)argc &&
	       service_args_read(arena_strdup(arena, argv[count + 1]), &asked[count]))
		count++;
	bool ok = all || (count > 0 && count + 1 == (size_t)argc);
	if (ok) {
		if (service_needs_ports(asked, count))
			owner_list(arena, &listeners);
		service_get_rights(argc, argv, &listeners, asked, count, arena);
		service_print_all(asked, count, &listeners, arena);
	}
	vec_done(&listeners);
	arena_free(arena);
	return ok;
}
