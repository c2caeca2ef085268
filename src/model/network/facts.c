/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Serializes and parses a host's report of its addresses, listeners, HAProxy and keepalived. */

#include "model/network/facts.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/fields.h"
#include "base/num.h"
#include "base/same.h"
#include "base/schema.h"
#include "base/text.h"
#include "model/names.h"
#include "model/network/declared.h"
#include "model/tri.h"

#define MAGIC   "holter-network"
#define VERSION "1"

#define PORT_MAX 65535

/* The words of each enumeration, in its order. The first one also stands for a word of a later version. */
static const char *const process_words[] = { "unknown", "running", "suspended", "stopped" };
static const char *const state_words[] = { "unknown", "BACKUP", "MASTER", "FAULT" };
static const char *const fault_reason_words[] = { "none", "script", "interface", "password",
						  "not-heard" };
static const char *const ignoring_words[] = { "none",  "undefined",  "unused",
					      "owner", "sync-group", "lone-weight" };
static const char *const listener_words[] = { "unknown", "running", "suspended", "stopped",
					      "failed" };
static const char *const route_words[] = { "default", "conditional", "none" };
static const char *const program_words[] = { "haproxy", "keepalived" };
static const char *const family_words[] = { "any", "ipv4", "ipv6" };
static const char *const setup_words[] = { "unknown", "remains", "disabled", "removed" };
static const char *const shared_unit_words[] = { "none", "engine", "session", "launcher",
						 "unknown" };
static const char *const reader_words[] = { "unknown",         "installed",   "sent",
					    "disabled",        "no-image",    "no-sudo",
					    "sudo-requiretty", "sudo-noexec", "exec-denied",
					    "no-space",        "no-session",  "failed" };
_Static_assert(ARRAY_SIZE(reader_words) == READER_FAILED + 1, "each state has its word");

static const char *const unwritable_words[] = { "unknown", "full", "no-inodes", "read-only" };

#define X(id, word) word,
static const char *const access_words[] = { DATASTORE_ACCESSES(X) };
static const char *const role_words[] = { DATASTORE_ROLES(X) };
static const char *const condition_words[] = { DATASTORE_CONDITIONS(X) };
#undef X

const char *facts_reader_word(enum reader_state state)
{
	return reader_words[state];
}

const char *facts_haproxy_unit(const struct network_facts *facts)
{
	return text_or(facts->haproxy_unit, "haproxy");
}

/* "parsing [/etc/haproxy/conf.d//api.cfg:14] : unknown keyword" */
const char *facts_find_invalid_file(const struct network_facts *facts, struct arena *arena)
{
	const char *at = strstr(text_or(facts->haproxy_error, ""), "[/");
	if (at == NULL)
		return NULL;
	char *path = arena_strndup(arena, at + 1, strcspn(at + 1, ":]"));
	char *doubled = strstr(path, "//");
	if (doubled != NULL)
		memmove(doubled, doubled + 1, strlen(doubled));
	return path;
}

const char *facts_state_name(enum vrrp_state state)
{
	return state_words[state];
}

const char *facts_listener_word(enum listener_state state)
{
	return listener_words[state];
}

bool facts_is_same_address(const char *a, const char *b)
{
	char first[ADDRESS_KEY_SIZE];
	char second[ADDRESS_KEY_SIZE];
	return address_key(a, first) && address_key(b, second) && strcmp(first, second) == 0;
}

bool facts_is_haproxy_conf_loaded(const struct network_facts *facts)
{
	for (size_t i = 0; i < facts->edit_count; i++) {
		if (facts->edits[i].program == EDIT_HAPROXY && !facts->edits[i].is_loaded)
			return false;
	}
	return true;
}

bool facts_has_address(const struct names *addresses, const char *address)
{
	for (size_t i = 0; i < addresses->count; i++) {
		if (facts_is_same_address(addresses->items[i], address))
			return true;
	}
	return false;
}

bool facts_accepts(const struct network_endpoint *endpoint, const char *address, int64_t port)
{
	if (endpoint->port != port)
		return false;
	if (endpoint->address[0] == '/')
		return same_text(endpoint->address, address);
	return strcmp(endpoint->address, "*") == 0 ||
	       facts_is_same_address(endpoint->address, address);
}

bool facts_socket_accepts(const struct network_socket *socket, const char *address, int64_t port)
{
	if (!facts_accepts(&socket->at, address, port))
		return false;
	if (socket->family == FAMILY_ANY || address == NULL)
		return true;
	/* "::ffff:10.0.0.1" is IPv4 too. */
	return (strchr(address, '.') != NULL) == (socket->family == FAMILY_IPV4);
}

const char *facts_process_word(enum network_process process)
{
	return process_words[process];
}

bool facts_read_endpoint(const char *text, struct arena *arena, struct network_endpoint *out)
{
	char key[ADDRESS_KEY_SIZE];
	if (text == NULL)
		return false;
	if (text_has_prefix_of("ip@|ipv4@|ipv6@|tcp@|tcp4@|tcp6@", text))
		text = strchr(text, '@') + 1;
	const char *colon = strrchr(text, ':');
	if (colon == NULL ||
	    !num_i64_bytes(colon + 1, strcspn(colon + 1, "-"), 1, PORT_MAX, &out->port))
		return false;

	size_t len = (size_t)(colon - text);
	size_t brackets = len >= 2 && text[0] == '[' && colon[-1] == ']';
	out->address = arena_strndup(arena, text + brackets, len - 2 * brackets);
	if (len == 0 || text_is_choice("*|0.0.0.0|::", out->address)) {
		out->address = "*";
		return true;
	}
	return address_key(out->address, key);
}

void facts_append_recall(const struct network_daemon *daemon, struct bytes *out)
{
	const char *file = daemon->configs.count > 0 ? daemon->configs.items[0] : NULL;
	const char *const parts[] = { daemon->program, daemon->unit, daemon->container, file };
	for (size_t i = 0; i < ARRAY_SIZE(parts); i++) {
		bytes_append_string(out, i == 0 ? "\ndaemon=" : ",");
		if (parts[i] != NULL && strpbrk(parts[i], ",\n") == NULL)
			bytes_append_string(out, parts[i]);
	}
}

bool facts_read_recall(const char *text, struct arena *arena, struct network_daemon *out)
{
	const char **file = arena_alloc(arena, sizeof(*file));
	const char **const parts[] = { &out->program, &out->unit, &out->container, file };
	char *rest = arena_strdup(arena, text);
	*out = (struct network_daemon){ .program = NULL };
	for (size_t i = 0; i < ARRAY_SIZE(parts); i++) {
		const char *part = strsep(&rest, ",");
		if (part == NULL)
			return false;
		*parts[i] = *part == '\0' ? NULL : part;
	}
	out->configs = (struct names){ file, *file != NULL };
	return true;
}

/* The document. Recordings store its keys and fields: add lines, and never change one. */

#define SCHEMA_OWNER struct vrrp_instance
static const struct schema_line instance_lines[] = {
	{ SCHEMA_NAMES("vip", addresses) },
	{ SCHEMA_NAMES("peer", peers) },
	{ SCHEMA_LINE("sync-group", TEXT(group)) },
	{ SCHEMA_LINE("drop-setting", TEXT(drop_setting)) },
	{ SCHEMA_LINE("best-priority", COUNT(best_priority)) },
	{ SCHEMA_LINE("ignored-check", TEXT(ignored), WORD(ignoring, ignoring_words)) },
	{ SCHEMA_LINE("unresolved", TEXT(unresolved)) },
	{ SCHEMA_FLAG("dropping", is_dropping) },
	{ SCHEMA_FLAG("lacks-interface", lacks_interface) },
	{ SCHEMA_LINE("state", WORD(state, state_words), WORD(fault_reason, fault_reason_words),
		      TEXT(script), TRI(heard), TEXT(advertiser)),
	  .is_mandatory = true },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct network_proxy
static const struct schema_line proxy_lines[] = {
	{ SCHEMA_LINE("response-timeout", COUNT(response_ms)) },
	{ SCHEMA_FLAG("redispatch", redispatches) },
	{ SCHEMA_LINE("detour", TEXT(detour)) },
	{ SCHEMA_NAMES("stick-table", tables) },
	{ SCHEMA_LINE("route", WORD(route, route_words)) },
	{ SCHEMA_FLAG("acme", is_acme) },
	{ SCHEMA_FLAG("last-resort", is_last_resort) },
	{ SCHEMA_LINE("routing", RANGE(routing, INT64_MIN, INT64_MAX, 0)) },
	{ SCHEMA_LINE("rule", TEXT(rule.frontend), TEXT(rule.condition), COUNT(rule.others),
		      TEXT(rule.map), TEXT(rule.key), COUNT(rule.entry)) },
	{ SCHEMA_LIST("bind", binds, bind_count, NAME(address), NUMBER(port)),
	  .is_unlimited = true },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct declared_server
static const struct schema_line server_lines[] = {
	{ SCHEMA_FLAG("saved-enabled", is_saved_enabled) },
	{ SCHEMA_LINE("saved-port", COUNT(saved_port)) },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct declared_proxy
static const struct schema_line declared_lines[] = {
	{ SCHEMA_FLAG("disabled", is_disabled) },
	{ SCHEMA_FLAG("unpublished", is_unpublished) },
	{ SCHEMA_FLAG("loads-state", loads_state) },
	{ SCHEMA_FLAG("has-table", table.exists) },
	{ SCHEMA_FLAG("sticks", table.picks_servers) },
	{ SCHEMA_FLAG("local-peer", table.has_local_peer) },
	{ SCHEMA_NAMES("table-peer", table.peers) },
	{ SCHEMA_LIST("server", servers, server_count, NAME(name), TEXT(address), COUNT(port),
		      NUMBER(maxconn), BOOL(is_disabled)),
	  .lines = server_lines, .is_unlimited = true },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct network_listener
static const struct schema_line listener_lines[] = {
	{ SCHEMA_FLAG("stateless", is_stateless) },
	{ SCHEMA_FLAG("no-upstream", lacks_upstream) },
	{ SCHEMA_LIST("group", groups, group_count, NAME(name), NAME(member.address),
		      NUMBER(member.port)) },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct network_daemon
static const struct schema_line daemon_lines[] = {
	{ SCHEMA_LINE("unit", TEXT(unit), WORD(shared_unit, shared_unit_words)) },
	{ SCHEMA_NAMES("alias", aliases) },
	{ SCHEMA_LINE("container", TEXT(container), TEXT(engine)) },
	{ SCHEMA_LINE("setup", WORD(setup, setup_words)) },
	{ SCHEMA_FLAG("clustered", is_clustered) },
	{ SCHEMA_LINE("resource", TEXT(resource)) },
	{ SCHEMA_NAMES("pid-file", pid_files) },
	{ SCHEMA_LINE("directory", TEXT(directory)) },
	{ SCHEMA_NAMES("config", configs) },
	{ SCHEMA_NAMES("log", logs) },
	{ SCHEMA_LINE("unwritable", TEXT(unwritable_mount), WORD(unwritable, unwritable_words),
		      BOOL(is_only_log_unwritable)) },
	{ SCHEMA_LIST("socket", sockets, socket_count, NAME(at.address), NUMBER(at.port),
		      WORD(family, family_words)),
	  .is_unlimited = true },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct network_log
static const struct schema_line log_lines[] = {
	{ SCHEMA_LIST("log-socket", sockets, socket_count, NAME(at.address), NUMBER(at.port),
		      WORD(family, family_words)) },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct network_certificate
static const struct schema_line certificate_lines[] = {
	{ SCHEMA_LIST("certificate-socket", sockets, socket_count, NAME(at.address),
		      NUMBER(at.port), WORD(family, family_words)) },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct datastore_report
static const struct schema_line datastore_lines[] = {
	{ SCHEMA_LINE("upstream", TEXT(upstream)) },
	{ SCHEMA_LINE("lag-seconds", COUNT(lag.seconds)) },
	{ SCHEMA_LINE("lag-bytes", RANGE(lag.bytes, 0, INT64_MAX, 0)) },
	{ SCHEMA_LIST("condition", conditions, condition_count, WORD(kind, condition_words),
		      TEXT(subject), RANGE(figure, 0, INT64_MAX, 0),
		      RANGE(session, 0, INT64_MAX, 0), TEXT(user)) },
	{ SCHEMA_LIST("follower", followers, follower_count, NAME(address), COUNT(port),
		      COUNT(lag.seconds), RANGE(lag.bytes, 0, INT64_MAX, 0)) },
	{ SCHEMA_LINE("inner", TEXT(inner_address), COUNT(inner_port)) },
	{ SCHEMA_LINE("socket", TEXT(socket)) },
	{ SCHEMA_FLAG("undecided", is_undecided) },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

#define SCHEMA_OWNER struct network_probe
static const struct schema_line probe_lines[] = {
	{ SCHEMA_FLAG("timed-out", has_timed_out) },
	{ SCHEMA_FLAG("intermittent", is_intermittent) },
	{ SCHEMA_FLAG("unreached", is_unreached) },
	{ SCHEMA_FLAG("refused", is_refused) },
	{ SCHEMA_LINE("sent-to", TEXT(mac)) },
	{ SCHEMA_LINE("failing", COUNT(failing_ms)) },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

static void facts_write_stops(const void *owner, struct bytes *out)
{
	const struct network_facts *facts = owner;
	for (size_t program = 0; program < ARRAY_SIZE(facts->stops); program++) {
		for (size_t i = facts->stops[program].count; i-- > 0;)
			bytes_printf(out, "stopped\t%s\t%" PRId64 "\n", program_words[program],
				     facts->stops[program].at_ms[i]);
	}
}

static bool facts_read_stop(void *owner, const struct fields *line)
{
	struct network_facts *facts = owner;
	int64_t at_ms;
	if (line->count < 3)
		return false;
	for (size_t program = 0; program < ARRAY_SIZE(facts->stops); program++) {
		if (strcmp(program_words[program], line->items[1]) == 0 &&
		    num_i64(line->items[2], 0, CLOCK_END_MS, &at_ms))
			stops_add(&facts->stops[program], at_ms);
	}
	return true;
}

static const struct vrrp_instance blank_instance = { .heard = TRI_UNKNOWN };
static const struct network_need blank_need = { .declared = true };

#define SCHEMA_OWNER struct network_facts
static const struct schema_line host_lines[] = {
	{ SCHEMA_LINE("host", TEXT(host), WORD(keepalived, process_words),
		      WORD(haproxy, process_words), TEXT(haproxy_conf), TEXT(haproxy_error)) },
	{ SCHEMA_NAMES("address", addresses) },
	{ SCHEMA_NAMES("loopback", loopback) },
	{ SCHEMA_NAMES("mac", macs) },
	{ SCHEMA_NAMES("more-conf", more_confs) },
	{ SCHEMA_NAMES("conf-path", conf_paths) },
	{ SCHEMA_NAMES("renewed", renewed) },
	{ SCHEMA_FLAG("silent", is_silent) },
	{ SCHEMA_LINE("unread", WORD(unread, reader_words), TEXT(unread_detail)) },
	{ SCHEMA_FLAG("needs-sudo", needs_sudo) },
	{ SCHEMA_FLAG("expects-keepalived", expects_keepalived) },
	{ SCHEMA_FLAG("keepalived-denied", is_keepalived_denied) },
	{ SCHEMA_FLAG("keepalived-draft", has_keepalived_draft) },
	{ SCHEMA_FLAG("log-late", is_log_late) },
	{ SCHEMA_LINE("keepalived-pid", COUNT(keepalived_pid)) },
	{ SCHEMA_FLAG("socket-forwarded", is_socket_forwarded) },
	{ SCHEMA_FLAG("needs-nonlocal-bind", needs_nonlocal_bind) },
	{ SCHEMA_LINE("denied-port", RANGE(denied_port, 1, PORT_MAX, 0)) },
	{ SCHEMA_FLAG("selinux", enforces_selinux) },
	{ SCHEMA_FLAG("haproxy-unused", is_haproxy_unused) },
	{ SCHEMA_FLAG("haproxy-sample", has_haproxy_sample) },
	{ SCHEMA_FLAG("no-reload", lacks_reload) },
	{ SCHEMA_FLAG("conf-unchecked", is_conf_unchecked) },
	{ SCHEMA_FLAG("sets-no-limit", sets_no_limit) },
	{ SCHEMA_FLAG("logs-no-requests", logs_no_requests) },
	{ SCHEMA_LINE("haproxy-unit", TEXT(haproxy_unit), TEXT(haproxy_failure)) },
	{ SCHEMA_LINE("haproxy-pid", COUNT(haproxy_pid)) },
	{ SCHEMA_LINE("old-haproxy", COUNT(old.processes), BOOL(old.is_counted)) },
	{ SCHEMA_LIST("old-peer", old.peers, old.peer_count, NAME(at.address), NUMBER(at.port),
		      COUNT(connections)) },
	{ SCHEMA_LIST("vrrp", instances, instance_count, NAME(name), TEXT(interface),
		      NUMBER(router_id), NUMBER(priority), NUMBER(advert_ms),
		      NUMBER(password_digest), NUMBER(tracked), NUMBER(weight), BOOL(nopreempt)),
	  .lines = instance_lines, .blank = &blank_instance, .is_unlimited = true },
	{ SCHEMA_LIST("proxy", proxies, proxy_count, NAME(name), TEXT(backend), TEXT(check_uri),
		      COUNT(check), NUMBER(idle_ms)),
	  .lines = proxy_lines, .is_unlimited = true },
	{ SCHEMA_LIST("declared", declared, declared_count, NAME(name), BOOL(is_frontend),
		      BOOL(is_backend), BOOL(is_known), NUMBER(maxconn)),
	  .lines = declared_lines, .is_unlimited = true },
	{ SCHEMA_LIST("dead-end", dead_ends, dead_end_count, NAME(frontend), NAME(file),
		      NUMBER(line), TEXT(key), NAME(backend)) },
	{ SCHEMA_NAMES("idle-backend", idle_backends) },
	{ SCHEMA_NAMES("quiet-backend", quiet_backends) },
	{ SCHEMA_LIST("action-note", notes, note_count, NAME(node), NAME(begun), TEXT(ended),
		      BOOL(is_abandoned)) },
	{ SCHEMA_LINE("shared-state", TEXT(shared_state)) },
	{ SCHEMA_LIST("edit", edits, edit_count, WORD(program, program_words), NAME(file),
		      TIME(at_ms), BOOL(is_loaded), TEXT(section), TEXT(was), TEXT(is)) },
	{ .key = "stopped",
	  .shape = SCHEMA_CUSTOM,
	  .write = facts_write_stops,
	  .read = facts_read_stop },
	{ SCHEMA_NAMES("dead-unit", dead_units) },
	{ SCHEMA_LIST("absent", absences, absence_count, NAME(profile), TIME(since_ms)) },
	{ SCHEMA_NAMES("lacks", lacks) },
	{ SCHEMA_LINE("keys", NAME(keys.directory), NUMBER(keys.primary)) },
	{ SCHEMA_NUMBERS("key", keys.digests, keys.count, 0, UINT16_MAX) },
	{ SCHEMA_NUMBERS("key-port", keys.ports, keys.port_count, 1, PORT_MAX) },
	/* As a process ID, 1 is init and -1 is every process. */
	{ SCHEMA_LIST("listener", listeners, listener_count, NAME(name), NAME(at.address),
		      NUMBER(at.port), WORD(state, listener_words), BOOL(is_resource),
		      RANGE(pid, 2, INT32_MAX, 0), BOOL(has_children)),
	  .lines = listener_lines },
	{ SCHEMA_LIST("call", calls, call_count, NAME(from.address), NUMBER(from.port),
		      NAME(to.address), NUMBER(to.port), NUMBER(day)) },
	{ SCHEMA_FLAG("neutral-names", has_neutral_names) },
	{ SCHEMA_FLAG("plain-arguments", has_plain_arguments) },
	{ SCHEMA_FLAG("all-sockets", has_all_sockets) },
	{ SCHEMA_FLAG("search-late", reached[FACTS_LIMIT_SEARCH]) },
	{ SCHEMA_FLAG("unwatched-listeners", reached[FACTS_LIMIT_LISTENERS]) },
	{ SCHEMA_FLAG("unwatched-stores", reached[FACTS_LIMIT_DATASTORES]) },
	{ SCHEMA_FLAG("unwatched-files", reached[FACTS_LIMIT_FILES]) },
	{ SCHEMA_FLAG("unsampled-calls", reached[FACTS_LIMIT_CALLS]) },
	{ SCHEMA_NAMES("full-queue", full_queues) },
	{ SCHEMA_LIST("certificate", certificates, certificate_count, NAME(file), NAME(daemon),
		      TIME(from_ms), TIME(until_ms), BOOL(is_clustered)),
	  .lines = certificate_lines },
	{ SCHEMA_LIST("followed-log", logs, log_count, COUNT(count), COUNT(rate), TEXT(line)),
	  .lines = log_lines },
	{ SCHEMA_LIST("daemon", daemons, daemon_count, TEXT(program), WORD(state, listener_words)),
	  .lines = daemon_lines },
	{ SCHEMA_LIST("store", datastores, datastore_count, NAME(profile), NAME(address),
		      COUNT(port), WORD(access, access_words), WORD(role, role_words)),
	  .lines = datastore_lines },
	{ SCHEMA_LIST("probe", probes, probe_count, NAME(url), TEXT(service), TRI(works),
		      TEXT(reason)),
	  .lines = probe_lines, .is_unlimited = true },
	{ SCHEMA_LIST("need", needs, need_count, NAME(service), NAME(needed)), .blank = &blank_need,
	  .is_unlimited = true },
	{ .key = NULL },
};
#undef SCHEMA_OWNER

static const struct schema document = {
	.title = "network report",
	.lines = host_lines,
	.end = "end",
	.list_max = 4096, /* more than any host has; the join compares lists with each other */
};

void facts_write(const struct network_facts *facts, struct bytes *out)
{
	FIELDS_PUT(out, NULL, MAGIC, VERSION);
	schema_write(&document, facts, out);
}

/* The name becomes an argument of systemctl, for which it must be no option, path or pattern. */
static bool facts_is_plain_unit(const char *name)
{
	return name[0] != '-' && strpbrk(name, "/*?[ ") == NULL && strstr(name, ".target") == NULL;
}

bool facts_read(const char *text, size_t len, struct arena *arena, struct network_facts *out,
		struct error *err)
{
	*out = (struct network_facts){ .host = NULL };
	if (len < sizeof(MAGIC) || memcmp(text, MAGIC "\t", sizeof(MAGIC)) != 0)
		return error_set(err, "not a network report of holter-service-ask");
	if (!schema_read(&document, text, len, arena, out, err))
		return false;
	if (!facts_is_plain_unit(facts_haproxy_unit(out)))
		out->haproxy_unit = NULL;
	if (out->keys.directory == NULL)
		out->keys.count = 0;
	return true;
}
