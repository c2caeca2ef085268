/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Extracts the proxies and servers that a new HAProxy process would start with. */

#include "parsers/declared.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/network/facts.h"
#include "model/server_state.h"
#include "parsers/haproxy_model.h"

/* Each server is a line of the network document. Backends beyond this are left unknown. */
#define SERVERS_MAX 10000

/* The columns of a server-state-file, which HAProxy itself finds by position. */
enum { STATE_BACKEND = 1, STATE_SERVER = 3, STATE_ADMIN = 6, STATE_PORT = 18, STATE_COLUMNS };

struct declared_reader {
	struct arena *arena;
	const char *state_base; /* or NULL, as the next one */
	const char *state_file;
	const char *local_peer; /* the same */
	size_t room; /* for more servers */
	const struct haproxy_model *model;
	struct map sticky; /* the tables of "stick" rules */
};

/* "ADDRESS", "ADDRESS:PORT" or "ADDRESS:+OFFSET". A name with "_" in front is an SRV record. */
static void declared_read_address(const char *text, struct arena *arena,
				  struct declared_server *out)
{
	struct network_endpoint endpoint;
	if (text[0] == '/' || text[0] == '_')
		return;
	const char *colon = strrchr(text, ':');
	const int len = (int)(colon == NULL ? strlen(text) : (size_t)(colon - text));
	if (facts_read_endpoint(arena_printf(arena, "%.*s:1", len, text), arena, &endpoint))
		out->address = endpoint.address;
	else if (strchr(text, '@') != NULL)
		return;
	if (colon != NULL && colon[1] != '+')
		num_i64(colon + 1, 1, UINT16_MAX, &out->port);
}

static void declared_add_servers(const struct haproxy_server *from, struct arena *arena,
				 struct declared_server *out)
{
	/* HAProxy raises maxconn to minconn, and an agent can set it. */
	struct declared_server server = {
		.name = from->name,
		.maxconn = (from->options & HAPROXY_SERVER_AGENT) != 0
				   ? -1
				   : MAX(from->maxconn, from->minconn),
		.is_disabled = (from->options & HAPROXY_SERVER_DISABLED) != 0,
	};
	if (from->line->unknown == 0)
		declared_read_address(from->address, arena, &server);
	for (size_t i = 0; i < from->slots; i++) {
		out[i] = server;
		if (from->is_template)
			out[i].name = arena_printf(arena, "%s%" PRId64, from->name,
						   from->first_slot + (int64_t)i);
	}
}

/* False if there are too many, or if two have the same name, which older versions allow. */
static bool declared_read_servers(struct declared_reader *r, const struct haproxy_proxy *from,
				  struct declared_proxy *out)
{
	size_t count = 0;
	for (size_t i = 0; i < from->server_count && count <= r->room; i++)
		count += from->servers[i].slots;
	if (count > r->room)
		return false;
	r->room -= count;
	struct declared_server *servers = arena_array(r->arena, count, sizeof(*servers));
	for (size_t i = 0, at = 0; i < from->server_count; at += from->servers[i++].slots)
		declared_add_servers(&from->servers[i], r->arena, &servers[at]);

	struct map names = { 0 };
	bool are_unique = true;
	for (size_t i = 0; are_unique && i < count; i++)
		are_unique = map_add(&names, servers[i].name, i);
	map_done(&names);
	out->servers = servers;
	out->server_count = are_unique ? count : 0;
	return are_unique;
}

/* `scope` is "global" or "local". */
static const char *declared_find_state_file(const struct declared_reader *r,
					    const struct haproxy_proxy *from, const char *scope)
{
	const char *name = haproxy_model_value(from, HAPROXY_STATE_FILE);
	if (same_text(scope, "global"))
		name = r->state_file;
	else if (name == NULL || text_is_choice("use-backend-name|server-state-file-name", name))
		name = from->name;
	if (name == NULL || name[0] == '/' || r->state_base == NULL)
		return name;
	return arena_printf(r->arena, "%s/%s", r->state_base, name);
}

static void declared_find_sticky(struct declared_reader *r, const struct haproxy_proxy *from)
{
	for (size_t i = 0; i < from->section.line_count; i++) {
		const struct haproxy_line *line = &from->section.lines[i];
		if (strcmp(line->words[0], "stick") == 0)
			map_add(&r->sticky,
				text_or(haproxy_model_option(line, "table"), from->name), 0);
	}
}

static void declared_read_peers(const struct declared_reader *r,
				const struct haproxy_section *section, struct declared_table *out)
{
	const char **names = arena_array(r->arena, section->line_count, sizeof(*names));
	out->peers = (struct names){ names, 0 };
	for (size_t i = 0; i < section->line_count; i++) {
		const struct haproxy_line *line = &section->lines[i];
		if (line->count < 2 || !text_is_choice("peer|server", line->words[0]))
			continue;
		names[out->peers.count++] = line->words[1];
		out->has_local_peer |= same_text(line->words[1], r->local_peer) ||
				       strstr(line->words[1], "HAPROXY_LOCALPEER") != NULL;
	}
}

static struct declared_table declared_read_table(const struct declared_reader *r,
						 const struct haproxy_proxy *from)
{
	struct declared_table table = { .exists = false };
	const char *peers = NULL;
	for (size_t i = 0; i < from->section.line_count; i++) {
		if (strcmp(from->section.lines[i].words[0], "stick-table") != 0)
			continue;
		table.exists = true;
		table.picks_servers = map_get(&r->sticky, from->name) != MAP_NONE;
		peers = haproxy_model_option(&from->section.lines[i], "peers");
	}
	for (size_t i = 0; peers != NULL && i < r->model->section_count; i++) {
		const struct haproxy_line *head = r->model->sections[i].head;
		if (head != NULL && strcmp(head->words[0], "peers") == 0 &&
		    same_text(head->words[1], peers))
			declared_read_peers(r, &r->model->sections[i], &table);
	}
	return table;
}

static struct declared_proxy declared_read_proxy(struct declared_reader *r,
						 const struct haproxy_proxy *from)
{
	const char *scope = haproxy_model_value(from, HAPROXY_LOAD_STATE);
	struct declared_proxy proxy = {
		.name = from->name,
		.is_frontend = (from->kind & HAPROXY_FRONTEND) != 0,
		.is_backend = (from->kind & HAPROXY_BACKEND) != 0,
		.is_disabled = from->is_disabled,
		.is_http = from->is_http,
		.is_unpublished = from->settings[HAPROXY_UNPUBLISHED] != NULL,
		.table = declared_read_table(r, from),
	};
	proxy.is_known = !from->is_uncertain && from->settings[HAPROXY_PROCESS] == NULL &&
			 declared_read_servers(r, from, &proxy);
	if (!num_i64(text_or(haproxy_model_value(from, HAPROXY_MAXCONN), "0"), 0, INT32_MAX,
		     &proxy.maxconn))
		proxy.maxconn = -1;
	proxy.loads_state = proxy.is_backend && text_is_choice("global|local", scope);
	if (proxy.loads_state)
		proxy.state_file = declared_find_state_file(r, from, scope);
	return proxy;
}

const struct declared_proxy *declared_read(const struct haproxy_model *model, struct arena *arena,
					   size_t *count)
{
	struct declared_reader r = { .arena = arena, .room = SERVERS_MAX, .model = model };
	bool has_all_names = !model->is_template;
	for (size_t i = 0; i < model->line_count; i++) {
		if (strcmp(model->lines[i].words[0], "server-state-base") == 0)
			r.state_base = model->lines[i].words[1];
		else if (strcmp(model->lines[i].words[0], "server-state-file") == 0)
			r.state_file = model->lines[i].words[1];
		else if (strcmp(model->lines[i].words[0], "localpeer") == 0)
			r.local_peer = model->lines[i].words[1];
	}
	for (size_t i = 0; i < model->proxy_count; i++)
		declared_find_sticky(&r, &model->proxies[i]);
	struct declared_proxy *proxies = arena_array(arena, model->proxy_count, sizeof(*proxies));
	size_t listed = 0;
	for (size_t i = 0; i < model->proxy_count; i++) {
		if (model->proxies[i].kind == HAPROXY_DEFAULTS)
			continue;
		has_all_names &= model->proxies[i].section.head->unknown == 0;
		proxies[listed++] = declared_read_proxy(&r, &model->proxies[i]);
	}
	map_done(&r.sticky);
	*count = has_all_names ? listed : 0;
	return proxies;
}

/* Of all that is saved, only these two can differ from the line: HAProxy restores an address only
 * for a host name, and never a server that its configuration lacks. */
static void declared_apply_state(struct declared_server *server, char *const *words)
{
	int64_t number;
	if (server->is_disabled && num_i64(words[STATE_ADMIN], 0, INT32_MAX, &number))
		server->is_saved_enabled = (number & SERVER_CONFIGURED_MAINT) != 0 &&
					   (number & SERVER_FORCED_MAINT) == 0;
	if (server->port != 0 && num_i64(words[STATE_PORT], 1, UINT16_MAX, &number) &&
	    number != server->port)
		server->saved_port = number;
}

void declared_read_state(char *text, const char *name, struct declared_proxy *proxies, size_t count,
			 struct arena *arena)
{
	struct map indexes = { 0 }; /* "BACKEND SERVER" to an index into `servers` */
	struct vec servers = { 0 };
	for (struct declared_proxy *proxy = proxies; proxy < proxies + count; proxy++) {
		if (!same_text(proxy->state_file, name))
			continue;
		struct declared_server *copies =
			arena_copy(arena, proxy->servers, proxy->server_count, sizeof(*copies));
		proxy->servers = copies;
		for (size_t i = 0; i < proxy->server_count; i++) {
			map_add(&indexes, arena_printf(arena, "%s %s", proxy->name, copies[i].name),
				servers.count);
			VEC_PUSH(&servers, struct declared_server *, &copies[i]);
		}
	}
	for (char *line; (line = strsep(&text, "\n")) != NULL;) {
		char *words[STATE_COLUMNS];
		for (size_t i = 0; i < STATE_COLUMNS; i++)
			words[i] = strsep(&line, " ");
		if (words[STATE_ADMIN] == NULL || words[0][0] == '#')
			continue;
		const size_t at =
			map_get(&indexes, arena_printf(arena, "%s %s", words[STATE_BACKEND],
						       words[STATE_SERVER]));
		if (at != MAP_NONE)
			declared_apply_state(((struct declared_server **)servers.items)[at], words);
	}
	vec_done(&servers);
	map_done(&indexes);
}
