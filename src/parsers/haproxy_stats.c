/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the stats sockets and stats pages that haproxy.cfg declares, and their logins. */

#include "parsers/haproxy_stats.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/network/facts.h"
#include "parsers/haproxy_model.h"

#define CRLF "\r\n"

struct stats_reader {
	struct arena *arena;
	const struct haproxy_model *model;
	struct haproxy_stats stats;
	struct map userlists; /* by name, to an index into `logins` */
	struct vec logins; /* const char * */
};

/* Only HAProxy knows what a host name has resolved to. A port with a sign is an offset. */
static void haproxy_stats_read_server(struct stats_reader *r, const char *backend, const char *name,
				      const char *address)
{
	struct network_endpoint at;
	if (strchr(address, '+') != NULL || !facts_read_endpoint(address, r->arena, &at) ||
	    strcmp(at.address, "*") == 0)
		return;
	const bool is_ipv6 = strchr(at.address, ':') != NULL;
	map_add(&r->stats.servers, arena_printf(r->arena, "%s,%s", backend, name),
		r->stats.addresses.count);
	VEC_PUSH(&r->stats.addresses, const char *,
		 arena_printf(r->arena, is_ipv6 ? "[%s]:%" PRId64 : "%s:%" PRId64, at.address,
			      at.port));
}

/* The first LIST of "http_auth(LIST)" or "http_auth_group(LIST)", or NULL. */
static const char *haproxy_stats_find_userlist(const struct haproxy_section *section,
					       struct arena *arena)
{
	for (size_t i = 0; i < section->line_count; i++) {
		for (const char *const *word = section->lines[i].words; *word != NULL; word++) {
			if (!text_has_prefix_of("http_auth(|http_auth_group(", *word))
				continue;
			const char *name = strchr(*word, '(') + 1;
			return arena_strndup(arena, name, strcspn(name, ")"));
		}
	}
	return NULL;
}

/* Keeps a list's first user whose password is not hashed. */
static void haproxy_stats_read_userlist(struct stats_reader *r, const struct haproxy_section *list)
{
	if (list->head == NULL || !text_has_prefix(list->head->text, "userlist "))
		return;
	for (size_t i = 0; i < list->line_count; i++) {
		const struct haproxy_line *line = &list->lines[i];
		const char *password = haproxy_model_option(line, "insecure-password");
		if (password != NULL && strcmp(line->words[0], "user") == 0 &&
		    map_add(&r->userlists, text_or(list->head->words[1], ""), r->logins.count))
			VEC_PUSH(&r->logins, const char *,
				 arena_printf(r->arena, "%s:%s", line->words[1], password));
	}
}

static void haproxy_stats_add_sockets(struct stats_reader *r, bool is_admin)
{
	for (size_t i = 0; i < r->model->socket_count; i++) {
		const struct haproxy_line *line = r->model->sockets[i];
		if (same_text(haproxy_model_option(line, "level"), "admin") != is_admin)
			continue;
		char *rest = arena_strdup(r->arena, line->words[2]);
		for (const char *one; (one = strsep(&rest, ",")) != NULL;) {
			if (text_has_prefix_of("unix@|uxst@|stream+unix@", one))
				VEC_PUSH(&r->stats.sockets, const char *, strchr(one, '@') + 1);
			else if (one[0] == '/')
				VEC_PUSH(&r->stats.sockets, const char *, one);
		}
	}
}

/* What a proxy's own lines mean for its page. */
struct stats_access {
	const char *login; /* or NULL */
	bool has_clients;
	bool has_routes; /* use_backend */
};

static struct stats_access haproxy_stats_read_access(const struct stats_reader *r,
						     const struct haproxy_proxy *proxy)
{
	struct stats_access access = { .login = proxy->page.login };
	for (size_t i = 0; i < proxy->section.line_count; i++) {
		const char *keyword = proxy->section.lines[i].words[0];
		access.has_clients |= text_is_choice(
			"server|server-template|use_backend|default_backend", keyword);
		access.has_routes |= strcmp(keyword, "use_backend") == 0;
	}
	/* In a proxy with clients, a userlist may hold their accounts, which are not ours to use. */
	if (access.login != NULL || access.has_clients)
		return access;
	const size_t at =
		map_get(&r->userlists, haproxy_stats_find_userlist(&proxy->section, r->arena));
	if (at < r->logins.count)
		access.login = ((const char *const *)r->logins.items)[at];
	return access;
}

/* HAProxy ignores a page in TCP mode, and would pass the request to a server. */
static bool haproxy_stats_has_page(const struct haproxy_proxy *proxy)
{
	return proxy != NULL && proxy->is_http && proxy->page.uri != NULL;
}

/* Adds a copy of `page` for each address of a proxy. */
static void haproxy_stats_add_binds(struct stats_reader *r, const struct haproxy_proxy *proxy,
				    struct haproxy_page page)
{
	for (size_t i = 0; i < proxy->bind_count; i++) {
		const struct haproxy_bind *bind = &proxy->binds[i];
		struct network_endpoint at = { .port = 0 };
		page.address =
			facts_read_endpoint(bind->address, r->arena, &at) ? at.address : NULL;
		page.port = at.port;
		page.is_tls = bind->is_tls;
		page.is_transparent = bind->is_transparent;
		page.accepts_proxy = bind->accepts_proxy;
		if (at.port != 0)
			VEC_PUSH(&r->stats.pages, struct haproxy_page, page);
	}
}

/* `access` has an item for each proxy. */
static void haproxy_stats_add_pages(struct stats_reader *r, const struct stats_access *access,
				    bool has_clients)
{
	const struct haproxy_model *model = r->model;
	for (size_t i = 0; i < model->proxy_count; i++) {
		const struct haproxy_proxy *proxy = &model->proxies[i];
		const struct haproxy_proxy *owner = proxy;
		if (!haproxy_stats_has_page(owner))
			owner = haproxy_model_find_backend(
				model, haproxy_model_value(proxy, HAPROXY_DEFAULT_BACKEND));
		if (!haproxy_stats_has_page(owner) ||
		    access[owner - model->proxies].has_clients != has_clients)
			continue;
		const struct haproxy_page page = {
			.uri = owner->page.uri,
			.login = access[owner - model->proxies].login,
			.is_conditional = owner != proxy && access[i].has_routes,
			.is_scoped = owner->page.is_scoped,
		};
		haproxy_stats_add_binds(r, proxy, page);
	}
}

struct haproxy_stats haproxy_stats_read(const char *text, const struct bytes *environment,
					struct arena *arena)
{
	const struct haproxy_file file = { NULL, text, strlen(text) };
	const struct haproxy_model *model = haproxy_model_read(&file, 1, environment, arena);
	struct stats_reader r = { .arena = arena, .model = model };
	struct stats_access *access = arena_array(arena, model->proxy_count, sizeof(*access));
	for (size_t i = 0; i < model->section_count; i++)
		haproxy_stats_read_userlist(&r, &model->sections[i]);
	for (size_t i = 0; i < model->proxy_count; i++) {
		const struct haproxy_proxy *proxy = &model->proxies[i];
		access[i] = haproxy_stats_read_access(&r, proxy);
		for (size_t k = 0; k < proxy->server_count; k++) {
			const struct haproxy_server *server = &proxy->servers[k];
			if (!server->is_template)
				haproxy_stats_read_server(&r, proxy->name, server->name,
							  server->address);
		}
	}
	haproxy_stats_add_pages(&r, access, false);
	haproxy_stats_add_pages(&r, access, true);
	haproxy_stats_add_sockets(&r, true);
	haproxy_stats_add_sockets(&r, false);
	map_done(&r.userlists);
	vec_done(&r.logins);
	return r.stats;
}

void haproxy_stats_done(struct haproxy_stats *stats)
{
	vec_done(&stats->sockets);
	vec_done(&stats->pages);
	map_done(&stats->servers);
	vec_done(&stats->addresses);
}

bool haproxy_stats_read_body(const char *response, struct bytes *out)
{
	const char *at = strstr(response, CRLF CRLF);
	if (at == NULL)
		return false;
	at += strlen(CRLF CRLF);
	const char *header = strcasestr(response, CRLF "transfer-encoding: chunked");
	const bool is_chunked = header != NULL && header < at;
	bytes_append_string(out, is_chunked ? "" : at);
	while (is_chunked) {
		char *end;
		const size_t size = strtoul(at, &end, 16);
		if (end == at || !text_has_prefix(end, CRLF))
			return false;
		if (size == 0)
			break;
		at = end + strlen(CRLF);
		if (size > INT32_MAX || strnlen(at, size) < size ||
		    !text_has_prefix(at + size, CRLF))
			return false;
		bytes_append(out, at, size);
		at += size + strlen(CRLF);
	}
	return true;
}

/* Returns what follows `count` cells of a row, or else the end of the row. */
static const char *haproxy_stats_skip_cells(const char *at, size_t count)
{
	for (bool is_quoted = false; count > 0 && *at != '\0' && (is_quoted || *at != '\n'); at++) {
		is_quoted ^= *at == '"';
		count -= *at == ',' && !is_quoted;
	}
	return at;
}

/* "" if it is unknown. `key` is scratch space. */
static const char *haproxy_stats_find_address(const struct haproxy_stats *stats, const char *row,
					      struct bytes *key)
{
	bytes_reset(key);
	bytes_append(key, row, (size_t)(haproxy_stats_skip_cells(row, 2) - row) - 1);
	const size_t at = map_get(&stats->servers, text_or(key->data, ""));
	return at == MAP_NONE ? "" : ((const char *const *)stats->addresses.items)[at];
}

bool haproxy_stats_add_addresses(const struct haproxy_stats *stats, const char *csv,
				 struct bytes *out)
{
	if (!text_has_prefix(csv, "# pxname,svname,"))
		return false;
	size_t column = 0;
	const char *name = csv;
	for (; strchr("\n", *name) == NULL && !text_has_prefix(name, "addr,"); column++)
		name = haproxy_stats_skip_cells(name, 1);
	/* Before HAProxy 1.7, it has to be appended. Each cell ends with a comma. */
	const bool has_column = text_has_prefix(name, "addr,");

	struct bytes key = { 0 };
	const char *row = csv;
	for (const char *end; *(end = haproxy_stats_skip_cells(row, SIZE_MAX)) == '\n';
	     row = end + 1) {
		if (end == row)
			continue;
		const char *cell = haproxy_stats_skip_cells(row, column);
		const char *address =
			row == csv ? "addr" : haproxy_stats_find_address(stats, row, &key);
		bytes_append(out, row, (size_t)(cell - row));
		if (!has_column)
			bytes_printf(out, "%s,", address);
		else if (*cell == ',')
			bytes_append_string(out, address);
		bytes_append(out, cell, (size_t)(end + 1 - cell));
	}
	bytes_done(&key);
	return *row == '\0';
}
