/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/network/facts.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/fields.h"
#include "base/num.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/names.h"
#include "model/tri.h"

#define MAGIC   "holter-network"
#define VERSION "1"

#define PORT_MAX 65535

/* The words of each enumeration, in its order. The first one also stands for a word of a later version. */
static const char *const process_words[] = { "unknown", "running", "suspended", "stopped", NULL };
static const char *const state_words[] = { "unknown", "BACKUP", "MASTER", "FAULT", NULL };
static const char *const trouble_words[] = { "none",     "script",    "interface",
					     "password", "not-heard", NULL };
static const char *const listener_words[] = { "unknown", "running", "suspended",
					      "stopped", "failed",  NULL };
static const char *const route_words[] = { "default", "conditional", "none", NULL };
static const char *const program_words[] = { "haproxy", "keepalived", NULL };

/* The lines that are only a word, and the bool that each one sets. */
struct facts_flag {
	const char *word;
	size_t offset;
};

static const struct facts_flag host_flags[] = {
	{ "silent", offsetof(struct network_facts, is_silent) },
	{ "expects-keepalived", offsetof(struct network_facts, expects_keepalived) },
	{ "keepalived-draft", offsetof(struct network_facts, has_keepalived_draft) },
	{ "log-late", offsetof(struct network_facts, is_log_late) },
	{ "needs-nonlocal-bind", offsetof(struct network_facts, needs_nonlocal_bind) },
	{ "conf-unchecked", offsetof(struct network_facts, is_conf_unchecked) },
	{ "sets-no-limit", offsetof(struct network_facts, sets_no_limit) },
	{ "logs-no-requests", offsetof(struct network_facts, logs_no_requests) },
	{ NULL, 0 },
};

static const struct facts_flag probe_flags[] = {
	{ "timed-out", offsetof(struct network_probe, has_timed_out) },
	{ "intermittent", offsetof(struct network_probe, is_intermittent) },
	{ "unreached", offsetof(struct network_probe, is_unreached) },
	{ "refused", offsetof(struct network_probe, is_refused) },
	{ NULL, 0 },
};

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
	return endpoint->port == port && (strcmp(endpoint->address, "*") == 0 ||
					  facts_is_same_address(endpoint->address, address));
}

bool facts_read_endpoint(const char *text, struct arena *arena, struct network_endpoint *out)
{
	char key[ADDRESS_KEY_SIZE];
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

/* Writing. */

#define NUMBER_SIZE 24

static const char *facts_format_number(int64_t number, char out[static NUMBER_SIZE])
{
	snprintf(out, NUMBER_SIZE, "%" PRId64, number);
	return out;
}

#define NUMBER(number) facts_format_number(number, (char[NUMBER_SIZE]){ 0 })

static void facts_write_each(struct bytes *out, const char *kind, const struct names *names)
{
	for (size_t i = 0; i < names->count; i++)
		FIELDS_PUT(out, NULL, kind, names->items[i]);
}

static void facts_write_flags(const struct facts_flag *flags, const void *owner, struct bytes *out)
{
	for (; flags->word != NULL; flags++) {
		if (*(const bool *)((const char *)owner + flags->offset))
			FIELDS_PUT(out, NULL, flags->word);
	}
}

static void facts_write_instance(const struct vrrp_instance *v, struct bytes *out)
{
	FIELDS_PUT(out, NULL, "vrrp", v->name, v->interface, NUMBER(v->router_id),
		   NUMBER(v->priority), NUMBER(v->advert_ms), NUMBER(v->password_digest),
		   NUMBER(v->tracked), NUMBER(v->weight), NUMBER(v->nopreempt));
	facts_write_each(out, "vip", &v->addresses);
	facts_write_each(out, "peer", &v->peers);
	FIELDS_PUT(out, NULL, "state", state_words[v->state], trouble_words[v->trouble], v->script,
		   NUMBER(v->heard), v->advertiser);
}

static void facts_write_proxy(const struct network_proxy *proxy, struct bytes *out)
{
	FIELDS_PUT(out, NULL, "proxy", proxy->name, proxy->backend, proxy->check_uri,
		   NUMBER(proxy->check), NUMBER(proxy->idle_ms));
	if (proxy->response_ms > 0)
		FIELDS_PUT(out, NULL, "response-timeout", NUMBER(proxy->response_ms));
	if (proxy->detour != NULL)
		FIELDS_PUT(out, NULL, "detour", proxy->detour);
	if (proxy->route != ROUTE_DEFAULT)
		FIELDS_PUT(out, NULL, "route", route_words[proxy->route]);
	for (size_t i = 0; i < proxy->bind_count; i++)
		FIELDS_PUT(out, NULL, "bind", proxy->binds[i].address,
			   NUMBER(proxy->binds[i].port));
}

static void facts_write_routing(const struct network_facts *facts, struct bytes *out)
{
	for (size_t i = 0; i < facts->proxy_count; i++)
		facts_write_proxy(&facts->proxies[i], out);
	for (size_t i = 0; i < facts->dead_end_count; i++) {
		const struct network_dead_end *entry = &facts->dead_ends[i];
		FIELDS_PUT(out, NULL, "dead-end", entry->frontend, entry->file, NUMBER(entry->line),
			   entry->key, entry->backend);
	}
	facts_write_each(out, "idle-backend", &facts->idle_backends);
}

static void facts_write_keys(const struct network_keys *keys, struct bytes *out)
{
	if (keys->count > 0)
		FIELDS_PUT(out, NULL, "keys", keys->directory, NUMBER(keys->primary));
	for (size_t i = 0; i < keys->count; i++)
		FIELDS_PUT(out, NULL, "key", NUMBER(keys->digests[i]));
	for (size_t i = 0; i < keys->port_count; i++)
		FIELDS_PUT(out, NULL, "key-port", NUMBER(keys->ports[i]));
}

static void facts_write_listener(const struct network_listener *listener, struct bytes *out)
{
	FIELDS_PUT(out, NULL, "listener", listener->name, listener->at.address,
		   NUMBER(listener->at.port), listener_words[listener->state],
		   NUMBER(listener->is_resource), NUMBER(listener->pid),
		   NUMBER(listener->has_children));
	if (listener->is_stateless)
		FIELDS_PUT(out, NULL, "stateless");
	if (listener->lacks_upstream)
		FIELDS_PUT(out, NULL, "no-upstream");
}

static void facts_write_stops(const struct network_facts *facts, struct bytes *out)
{
	for (size_t program = 0; program < ARRAY_SIZE(facts->stops); program++) {
		for (size_t i = facts->stops[program].count; i-- > 0;)
			FIELDS_PUT(out, NULL, "stopped", program_words[program],
				   NUMBER(facts->stops[program].at_ms[i]));
	}
}

void facts_write(const struct network_facts *facts, struct bytes *out)
{
	FIELDS_PUT(out, NULL, MAGIC, VERSION);
	if (facts->host != NULL)
		FIELDS_PUT(out, NULL, "host", facts->host, process_words[facts->keepalived],
			   process_words[facts->haproxy], facts->haproxy_conf,
			   facts->haproxy_error);
	facts_write_each(out, "address", &facts->addresses);
	facts_write_each(out, "loopback", &facts->loopback);
	facts_write_each(out, "mac", &facts->macs);
	facts_write_each(out, "more-conf", &facts->more_confs);
	facts_write_flags(host_flags, facts, out);
	if (facts->haproxy_unit != NULL)
		FIELDS_PUT(out, NULL, "haproxy-unit", facts->haproxy_unit, facts->haproxy_failure);
	for (size_t i = 0; i < facts->instance_count; i++)
		facts_write_instance(&facts->instances[i], out);
	facts_write_routing(facts, out);
	for (size_t i = 0; i < facts->edit_count; i++) {
		const struct network_edit *edit = &facts->edits[i];
		FIELDS_PUT(out, NULL, "edit", program_words[edit->program], edit->file,
			   NUMBER(edit->at_ms), NUMBER(edit->is_loaded), edit->section, edit->was,
			   edit->is);
	}
	facts_write_stops(facts, out);
	facts_write_each(out, "dead-unit", &facts->dead_units);
	for (size_t i = 0; i < facts->absence_count; i++)
		FIELDS_PUT(out, NULL, "absent", facts->absences[i].profile,
			   NUMBER(facts->absences[i].since_ms));
	facts_write_each(out, "lacks", &facts->lacks);
	facts_write_keys(&facts->keys, out);
	for (size_t i = 0; i < facts->listener_count; i++)
		facts_write_listener(&facts->listeners[i], out);
	for (size_t i = 0; i < facts->call_count; i++) {
		const struct network_call *call = &facts->calls[i];
		FIELDS_PUT(out, NULL, "call", call->from.address, NUMBER(call->from.port),
			   call->to.address, NUMBER(call->to.port), NUMBER(call->day));
	}
	for (size_t i = 0; i < facts->probe_count; i++) {
		const struct network_probe *probe = &facts->probes[i];
		FIELDS_PUT(out, NULL, "probe", probe->url, probe->service, NUMBER(probe->works),
			   probe->reason);
		facts_write_flags(probe_flags, probe, out);
		if (probe->mac != NULL)
			FIELDS_PUT(out, NULL, "sent-to", probe->mac);
		if (probe->failing_ms > 0)
			FIELDS_PUT(out, NULL, "failing", NUMBER(probe->failing_ms));
	}
	for (size_t i = 0; i < facts->need_count; i++)
		FIELDS_PUT(out, NULL, "need", facts->needs[i].service, facts->needs[i].needed);
	FIELDS_PUT(out, NULL, "end");
}

/* Reading. */

/* More than any host has. The join compares these lists with each other. */
#define LIST_MAX 4096

struct facts_reader {
	struct arena *arena;
	struct network_facts *out;
	struct fields line;
	struct vec addresses; /* const char * */
	struct vec loopback;
	struct vec macs;
	struct vec more_confs;
	struct vec instances;
	struct vec vips; /* const char *, of the last instance */
	struct vec peers;
	struct vec proxies;
	struct vec binds; /* of the last proxy */
	struct vec dead_ends;
	struct vec idle_backends; /* const char * */
	struct vec edits;
	struct vec dead_units; /* const char * */
	struct vec absences;
	struct vec lacks; /* const char * */
	struct vec keys; /* uint16_t */
	struct vec key_ports; /* uint16_t */
	struct vec listeners;
	struct vec calls;
	struct vec probes;
	struct vec needs;
};

/* A field of the current line; NULL if it is empty. */
static const char *facts_text(const struct facts_reader *r, size_t field)
{
	const char *text = r->line.items[field];
	return text[0] == '\0' ? NULL : arena_strdup(r->arena, text);
}

static const char *facts_name(const struct facts_reader *r, size_t field)
{
	return arena_strdup(r->arena, r->line.items[field]);
}

static int64_t facts_number(const struct facts_reader *r, size_t field)
{
	int64_t number;
	return num_i64(r->line.items[field], 0, INT32_MAX, &number) ? number : -1;
}

static int8_t facts_tri(const struct facts_reader *r, size_t field)
{
	int64_t number = facts_number(r, field);
	if (number < 0)
		return TRI_UNKNOWN;
	return tri_of(number > 0);
}

static int facts_word(const struct facts_reader *r, size_t field, const char *const *words)
{
	for (int i = 0; words[i] != NULL; i++) {
		if (strcmp(words[i], r->line.items[field]) == 0)
			return i;
	}
	return 0;
}

static struct network_endpoint facts_endpoint(const struct facts_reader *r, size_t field)
{
	return (struct network_endpoint){ facts_name(r, field), facts_number(r, field + 1) };
}

static struct names facts_move_names(struct vec *texts, struct arena *arena)
{
	size_t count = texts->count;
	return (struct names){ vec_move(texts, sizeof(const char *), arena), count };
}

static void facts_end_instance(struct facts_reader *r)
{
	if (r->instances.count == 0)
		return;
	struct vrrp_instance *last = vec_last(&r->instances, sizeof(*last));
	last->addresses = facts_move_names(&r->vips, r->arena);
	last->peers = facts_move_names(&r->peers, r->arena);
}

static void facts_end_proxy(struct facts_reader *r)
{
	if (r->proxies.count == 0)
		return;
	struct network_proxy *last = vec_last(&r->proxies, sizeof(*last));
	last->bind_count = r->binds.count;
	last->binds = vec_move(&r->binds, sizeof(*last->binds), r->arena);
}

static void facts_read_host(struct facts_reader *r)
{
	r->out->host = facts_text(r, 1);
	r->out->keepalived = (enum network_process)facts_word(r, 2, process_words);
	r->out->haproxy = (enum network_process)facts_word(r, 3, process_words);
	r->out->haproxy_conf = facts_text(r, 4);
	r->out->haproxy_error = facts_text(r, 5);
}

static void facts_push_name(struct facts_reader *r, struct vec *texts)
{
	if (texts->count < LIST_MAX)
		VEC_PUSH(texts, const char *, facts_name(r, 1));
}

static void facts_read_address(struct facts_reader *r)
{
	facts_push_name(r, &r->addresses);
}

static void facts_read_loopback(struct facts_reader *r)
{
	facts_push_name(r, &r->loopback);
}

/* The name becomes an argument of systemctl, for which it must be no option, path or pattern. */
static void facts_read_haproxy_unit(struct facts_reader *r)
{
	const char *name = r->line.items[1];
	if (name[0] != '-' && strpbrk(name, "/*?[ ") == NULL && strstr(name, ".target") == NULL)
		r->out->haproxy_unit = facts_text(r, 1);
	r->out->haproxy_failure = facts_text(r, 2);
}

static void facts_read_mac(struct facts_reader *r)
{
	facts_push_name(r, &r->macs);
}

static void facts_read_more_conf(struct facts_reader *r)
{
	facts_push_name(r, &r->more_confs);
}

static void facts_read_vip(struct facts_reader *r)
{
	facts_push_name(r, &r->vips);
}

static void facts_read_peer(struct facts_reader *r)
{
	facts_push_name(r, &r->peers);
}

static void facts_read_instance(struct facts_reader *r)
{
	facts_end_instance(r);
	VEC_ADD(&r->instances, struct vrrp_instance, .name = facts_name(r, 1),
		.interface = facts_text(r, 2), .router_id = facts_number(r, 3),
		.priority = facts_number(r, 4), .advert_ms = facts_number(r, 5),
		.password_digest = facts_number(r, 6), .tracked = facts_number(r, 7),
		.weight = facts_number(r, 8), .nopreempt = facts_number(r, 9) > 0,
		.heard = TRI_UNKNOWN);
}

static void facts_read_state(struct facts_reader *r)
{
	if (r->instances.count == 0)
		return;
	struct vrrp_instance *last = vec_last(&r->instances, sizeof(*last));
	last->state = (enum vrrp_state)facts_word(r, 1, state_words);
	last->trouble = (enum vrrp_trouble)facts_word(r, 2, trouble_words);
	last->script = facts_text(r, 3);
	last->heard = facts_tri(r, 4);
	last->advertiser = facts_text(r, 5);
}

static void facts_read_proxy(struct facts_reader *r)
{
	int64_t check = facts_number(r, 4);
	facts_end_proxy(r);
	VEC_ADD(&r->proxies, struct network_proxy, .name = facts_name(r, 1),
		.backend = facts_text(r, 2), .check_uri = facts_text(r, 3),
		.check = check < 0 ? 0 : check, .idle_ms = facts_number(r, 5));
}

static void facts_read_response_timeout(struct facts_reader *r)
{
	if (r->proxies.count == 0)
		return;
	struct network_proxy *last = vec_last(&r->proxies, sizeof(*last));
	last->response_ms = facts_number(r, 1);
}

static void facts_read_detour(struct facts_reader *r)
{
	if (r->proxies.count == 0)
		return;
	struct network_proxy *last = vec_last(&r->proxies, sizeof(*last));
	last->detour = facts_text(r, 1);
}

static void facts_read_route(struct facts_reader *r)
{
	if (r->proxies.count == 0)
		return;
	struct network_proxy *last = vec_last(&r->proxies, sizeof(*last));
	last->route = (enum network_route)facts_word(r, 1, route_words);
}

static void facts_read_dead_end(struct facts_reader *r)
{
	if (r->dead_ends.count < LIST_MAX)
		VEC_ADD(&r->dead_ends, struct network_dead_end, facts_name(r, 1), facts_name(r, 2),
			facts_number(r, 3), facts_text(r, 4), facts_name(r, 5));
}

static void facts_read_idle_backend(struct facts_reader *r)
{
	facts_push_name(r, &r->idle_backends);
}

static void facts_read_bind(struct facts_reader *r)
{
	VEC_PUSH(&r->binds, struct network_endpoint, facts_endpoint(r, 1));
}

static void facts_read_edit(struct facts_reader *r)
{
	int64_t at_ms;
	if (r->edits.count < LIST_MAX && num_i64(r->line.items[3], 0, CLOCK_END_MS, &at_ms))
		VEC_ADD(&r->edits, struct network_edit,
			.program = (enum network_program)facts_word(r, 1, program_words),
			.file = facts_name(r, 2), .at_ms = at_ms,
			.is_loaded = facts_number(r, 4) > 0, .section = facts_text(r, 5),
			.was = facts_text(r, 6), .is = facts_text(r, 7));
}

static void facts_read_stopped(struct facts_reader *r)
{
	const int program = facts_word(r, 1, program_words);
	int64_t at_ms;
	if (strcmp(program_words[program], r->line.items[1]) == 0 &&
	    num_i64(r->line.items[2], 0, CLOCK_END_MS, &at_ms))
		stops_add(&r->out->stops[program], at_ms);
}

static void facts_read_dead_unit(struct facts_reader *r)
{
	facts_push_name(r, &r->dead_units);
}

static void facts_read_absent(struct facts_reader *r)
{
	int64_t since_ms;
	if (r->absences.count < LIST_MAX && num_i64(r->line.items[2], 0, CLOCK_END_MS, &since_ms))
		VEC_ADD(&r->absences, struct network_absence, facts_name(r, 1), since_ms);
}

static void facts_read_lacks(struct facts_reader *r)
{
	facts_push_name(r, &r->lacks);
}

static void facts_read_keys(struct facts_reader *r)
{
	r->out->keys.directory = facts_name(r, 1);
	r->out->keys.primary = (uint16_t)facts_number(r, 2);
}

static void facts_read_key(struct facts_reader *r)
{
	if (r->out->keys.directory != NULL && r->keys.count < LIST_MAX)
		VEC_PUSH(&r->keys, uint16_t, (uint16_t)facts_number(r, 1));
}

static void facts_read_key_port(struct facts_reader *r)
{
	const int64_t port = facts_number(r, 1);
	if (port > 0 && port <= UINT16_MAX && r->key_ports.count < LIST_MAX)
		VEC_PUSH(&r->key_ports, uint16_t, (uint16_t)port);
}

/* Follows its listener, which a full list may have dropped. */
static void facts_read_stateless(struct facts_reader *r)
{
	if (r->listeners.count == 0 || r->listeners.count == LIST_MAX)
		return;
	struct network_listener *listener = vec_last(&r->listeners, sizeof(*listener));
	listener->is_stateless = true;
}

static void facts_read_no_upstream(struct facts_reader *r)
{
	if (r->listeners.count == 0 || r->listeners.count == LIST_MAX)
		return;
	struct network_listener *listener = vec_last(&r->listeners, sizeof(*listener));
	listener->lacks_upstream = true;
}

static void facts_read_listener(struct facts_reader *r)
{
	/* As a process ID, 1 is init and -1 is every process. */
	const int64_t pid = facts_number(r, 6);
	if (r->listeners.count < LIST_MAX)
		VEC_ADD(&r->listeners, struct network_listener, .name = facts_name(r, 1),
			.at = facts_endpoint(r, 2),
			.state = (enum listener_state)facts_word(r, 4, listener_words),
			.is_resource = facts_number(r, 5) > 0, .pid = pid > 1 ? pid : 0,
			.has_children = facts_number(r, 7) > 0);
}

static void facts_read_call(struct facts_reader *r)
{
	if (r->calls.count < LIST_MAX)
		VEC_ADD(&r->calls, struct network_call, facts_endpoint(r, 1), facts_endpoint(r, 3),
			facts_number(r, 5));
}

static void facts_read_probe(struct facts_reader *r)
{
	VEC_ADD(&r->probes, struct network_probe, .url = facts_name(r, 1),
		.service = facts_text(r, 2), .works = facts_tri(r, 3), .reason = facts_text(r, 4));
}

static void facts_read_failing(struct facts_reader *r)
{
	int64_t ms;
	if (r->probes.count == 0 || !num_i64(r->line.items[1], 0, INT32_MAX, &ms))
		return;
	struct network_probe *probe = vec_last(&r->probes, sizeof(*probe));
	probe->failing_ms = ms;
}

static void facts_read_sent_to(struct facts_reader *r)
{
	if (r->probes.count == 0)
		return;
	struct network_probe *probe = vec_last(&r->probes, sizeof(*probe));
	probe->mac = facts_text(r, 1);
}

static void facts_read_flag(const struct facts_flag *flags, const char *word, void *owner)
{
	for (; flags->word != NULL; flags++) {
		if (strcmp(flags->word, word) == 0)
			*(bool *)((char *)owner + flags->offset) = true;
	}
}

static void facts_read_need(struct facts_reader *r)
{
	VEC_ADD(&r->needs, struct network_need, facts_name(r, 1), facts_name(r, 2), true);
}

/* False if the line lacks fields. */
static bool facts_read_line(struct facts_reader *r)
{
	static const struct {
		const char *word;
		size_t fields; /* after the word */
		void (*read)(struct facts_reader *r);
	} kinds[] = {
		{ "host", 5, facts_read_host },
		{ "address", 1, facts_read_address },
		{ "vrrp", 9, facts_read_instance },
		{ "vip", 1, facts_read_vip },
		{ "peer", 1, facts_read_peer },
		{ "state", 5, facts_read_state },
		{ "proxy", 5, facts_read_proxy },
		{ "response-timeout", 1, facts_read_response_timeout },
		{ "detour", 1, facts_read_detour },
		{ "route", 1, facts_read_route },
		{ "dead-end", 5, facts_read_dead_end },
		{ "idle-backend", 1, facts_read_idle_backend },
		{ "bind", 2, facts_read_bind },
		{ "call", 5, facts_read_call },
		{ "probe", 4, facts_read_probe },
		{ "failing", 1, facts_read_failing },
		{ "keys", 2, facts_read_keys },
		{ "key", 1, facts_read_key },
		{ "key-port", 1, facts_read_key_port },
		{ "listener", 7, facts_read_listener },
		{ "no-upstream", 0, facts_read_no_upstream },
		{ "stateless", 0, facts_read_stateless },
		{ "need", 2, facts_read_need },
		{ "loopback", 1, facts_read_loopback },
		{ "haproxy-unit", 2, facts_read_haproxy_unit },
		{ "mac", 1, facts_read_mac },
		{ "more-conf", 1, facts_read_more_conf },
		{ "sent-to", 1, facts_read_sent_to },
		{ "edit", 7, facts_read_edit },
		{ "stopped", 2, facts_read_stopped },
		{ "dead-unit", 1, facts_read_dead_unit },
		{ "absent", 2, facts_read_absent },
		{ "lacks", 1, facts_read_lacks },
	};
	for (size_t i = 0; i < ARRAY_SIZE(kinds); i++) {
		if (strcmp(kinds[i].word, r->line.items[0]) != 0)
			continue;
		if (r->line.count <= kinds[i].fields)
			return false;
		kinds[i].read(r);
		return true;
	}
	facts_read_flag(host_flags, r->line.items[0], r->out);
	if (r->probes.count > 0)
		facts_read_flag(probe_flags, r->line.items[0],
				vec_last(&r->probes, sizeof(struct network_probe)));
	return true;
}

static bool facts_read_lines(struct facts_reader *r, const char *text, size_t len,
			     struct error *err)
{
	if (len < sizeof(MAGIC) || memcmp(text, MAGIC "\t", sizeof(MAGIC)) != 0)
		return error_set(err, "not a network report of holter-service-ask");
	size_t number = 1;
	for (const char *end; (end = memchr(text, '\n', len)) != NULL; number++) {
		size_t line_len = (size_t)(end - text);
		if (!fields_read(&r->line, text, line_len) || !facts_read_line(r))
			return error_set(err, "line %zu of the network report is damaged", number);
		if (strcmp(r->line.items[0], "end") == 0)
			return true;
		text += line_len + 1;
		len -= line_len + 1;
	}
	return error_set(err, "the network report was truncated");
}

static void facts_finish(struct facts_reader *r)
{
	struct network_facts *out = r->out;
	facts_end_instance(r);
	facts_end_proxy(r);
	out->addresses = facts_move_names(&r->addresses, r->arena);
	out->loopback = facts_move_names(&r->loopback, r->arena);
	out->macs = facts_move_names(&r->macs, r->arena);
	out->more_confs = facts_move_names(&r->more_confs, r->arena);
	out->instance_count = r->instances.count;
	out->instances = vec_give(&r->instances, sizeof(*out->instances), r->arena);
	out->proxy_count = r->proxies.count;
	out->proxies = vec_give(&r->proxies, sizeof(*out->proxies), r->arena);
	out->dead_end_count = r->dead_ends.count;
	out->dead_ends = vec_give(&r->dead_ends, sizeof(*out->dead_ends), r->arena);
	out->idle_backends = facts_move_names(&r->idle_backends, r->arena);
	out->edit_count = r->edits.count;
	out->edits = vec_give(&r->edits, sizeof(*out->edits), r->arena);
	out->dead_units = facts_move_names(&r->dead_units, r->arena);
	out->absence_count = r->absences.count;
	out->absences = vec_give(&r->absences, sizeof(*out->absences), r->arena);
	out->lacks = facts_move_names(&r->lacks, r->arena);
	out->keys.count = r->keys.count;
	out->keys.digests = vec_give(&r->keys, sizeof(*out->keys.digests), r->arena);
	out->keys.port_count = r->key_ports.count;
	out->keys.ports = vec_give(&r->key_ports, sizeof(*out->keys.ports), r->arena);
	out->listener_count = r->listeners.count;
	out->listeners = vec_give(&r->listeners, sizeof(*out->listeners), r->arena);
	out->call_count = r->calls.count;
	out->calls = vec_give(&r->calls, sizeof(*out->calls), r->arena);
	out->probe_count = r->probes.count;
	out->probes = vec_give(&r->probes, sizeof(*out->probes), r->arena);
	out->need_count = r->needs.count;
	out->needs = vec_give(&r->needs, sizeof(*out->needs), r->arena);
	vec_done(&r->addresses);
	vec_done(&r->loopback);
	vec_done(&r->macs);
	vec_done(&r->more_confs);
	vec_done(&r->dead_units);
	vec_done(&r->lacks);
	vec_done(&r->vips);
	vec_done(&r->peers);
	vec_done(&r->binds);
	vec_done(&r->idle_backends);
	fields_done(&r->line);
}

bool facts_read(const char *text, size_t len, struct arena *arena, struct network_facts *out,
		struct error *err)
{
	struct facts_reader reader = { .arena = arena, .out = out };
	*out = (struct network_facts){ .host = NULL };
	bool ok = facts_read_lines(&reader, text, len, err);
	facts_finish(&reader);
	return ok;
}
