/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/haproxy_stats.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "model/network/facts.h"
#include "parsers/haproxy_conf.h"
#include "parsers/haproxy_proxies.h"

#define CRLF        "\r\n"
#define DEFAULT_URI "/haproxy?stats"

/* What a proxy inherits from "defaults". */
struct stats_settings {
	const char *uri; /* NULL: it has no page */
	const char *login;
	bool is_scoped;
	bool is_http;
	const char *backend; /* its default_backend, or NULL */
};

struct stats_proxy {
	const char *name;
	struct stats_settings settings;
	bool has_stats_line;
	bool has_clients;
	bool has_routes; /* use_backend */
	const char *userlist; /* the first that an ACL names, or NULL */
	struct vec binds; /* struct haproxy_page, without the settings */
};

struct stats_reader {
	struct arena *arena;
	struct haproxy_stats stats;
	struct vec lesser_sockets; /* const char *: those below level admin */
	struct vec proxies; /* struct stats_proxy, including "defaults" */
	struct map defaults; /* by name; "" is the last one */
	struct map backends;
	struct map userlists; /* by name, to an index into `logins` */
	struct vec logins; /* const char * */
	const char *userlist; /* the one that is being read, or NULL */
	bool is_in_proxy;
};

static const struct stats_proxy *haproxy_stats_find(const struct stats_reader *r,
						    const struct map *names, const char *name)
{
	const size_t at = name == NULL ? MAP_NONE : map_get(names, name);
	return at == MAP_NONE ? NULL : (const struct stats_proxy *)r->proxies.items + at;
}

/* "ADDRESS,ADDRESS OPTION..." */
static void haproxy_stats_read_bind(struct stats_reader *r, const char *const *words, size_t count)
{
	struct stats_proxy *proxy = vec_last(&r->proxies, sizeof(*proxy));
	char *rest = arena_strdup(r->arena, words[0]);
	for (const char *one; (one = strsep(&rest, ",")) != NULL;) {
		struct network_endpoint at = { .port = 0 };
		const bool is_numeric = facts_read_endpoint(one, r->arena, &at);
		if (at.port == 0)
			continue;
		VEC_ADD(&proxy->binds, struct haproxy_page,
			.address = is_numeric ? at.address : NULL, .port = at.port,
			.is_tls = text_is_among(words, count, "ssl"),
			.is_transparent = text_is_among(words, count, "transparent"),
			.accepts_proxy = text_is_among(words, count, "accept-proxy"));
	}
}

static void haproxy_stats_begin_proxy(struct stats_reader *r, const char *const *words,
				      size_t count)
{
	const bool is_defaults = strcmp(words[0], "defaults") == 0;
	struct stats_proxy proxy = { .name = text_or(words[1], "") };
	const char *from = is_defaults ? NULL : "";
	if (count > 2 && strcmp(words[count - 2], "from") == 0)
		from = words[count - 1];
	const struct stats_proxy *defaults = haproxy_stats_find(r, &r->defaults, from);
	if (defaults != NULL)
		proxy.settings = defaults->settings;

	if (is_defaults) {
		map_set(&r->defaults, "", r->proxies.count);
		map_set(&r->defaults, proxy.name, r->proxies.count);
	} else if (strcmp(words[0], "frontend") != 0) {
		map_set(&r->backends, proxy.name, r->proxies.count);
	}
	VEC_PUSH(&r->proxies, struct stats_proxy, proxy);
	r->is_in_proxy = true;
	/* Up to HAProxy 1.5: "listen stats :1936". */
	if (count == 3 && !is_defaults)
		haproxy_stats_read_bind(r, words + 2, 1);
}

/* A proxy's first "stats" line enables its page, and discards all inherited ones. */
static void haproxy_stats_read_setting(struct stats_proxy *proxy, const char *name,
				       const char *value)
{
	struct stats_settings *settings = &proxy->settings;
	if (!proxy->has_stats_line) {
		settings->uri = DEFAULT_URI;
		settings->login = NULL;
		settings->is_scoped = false;
	}
	proxy->has_stats_line = true;
	if (strcmp(name, "uri") == 0)
		settings->uri = value;
	else if (strcmp(name, "auth") == 0)
		settings->login = text_or(settings->login, value);
	else if (strcmp(name, "scope") == 0)
		settings->is_scoped = true;
}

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

/* "http_auth(LIST)" or "http_auth_group(LIST)" */
static const char *haproxy_stats_find_userlist(const char *const *words, struct arena *arena)
{
	for (; *words != NULL; words++) {
		if (!text_has_prefix_of("http_auth(|http_auth_group(", *words))
			continue;
		const char *name = strchr(*words, '(') + 1;
		return arena_strndup(arena, name, strcspn(name, ")"));
	}
	return NULL;
}

/* "user NAME OPTION VALUE...". Keeps a list's first user whose password is not hashed. */
static void haproxy_stats_read_user(struct stats_reader *r, const char *const *words, size_t count)
{
	for (size_t i = 2; i + 1 < count; i += 2) {
		if (strcmp(words[i], "insecure-password") == 0 &&
		    map_add(&r->userlists, r->userlist, r->logins.count))
			VEC_PUSH(&r->logins, const char *,
				 arena_printf(r->arena, "%s:%s", words[1], words[i + 1]));
	}
}

static void haproxy_stats_read_proxy_line(struct stats_reader *r, const char *const *words,
					  size_t count)
{
	struct stats_proxy *proxy = vec_last(&r->proxies, sizeof(*proxy));
	proxy->has_clients |=
		text_is_choice("server|server-template|use_backend|default_backend", words[0]);
	proxy->has_routes |= strcmp(words[0], "use_backend") == 0;
	if (proxy->userlist == NULL)
		proxy->userlist = haproxy_stats_find_userlist(words, r->arena);
	if (strcmp(words[0], "bind") == 0)
		haproxy_stats_read_bind(r, words + 1, count - 1);
	else if (strcmp(words[0], "mode") == 0)
		proxy->settings.is_http = strcmp(words[1], "http") == 0;
	else if (strcmp(words[0], "default_backend") == 0)
		proxy->settings.backend = words[1];
	else if (strcmp(words[0], "stats") == 0)
		haproxy_stats_read_setting(proxy, words[1], words[2]);
	else if (strcmp(words[0], "server") == 0 && count > 2)
		haproxy_stats_read_server(r, proxy->name, words[1], words[2]);
}

/* "ADDRESS,ADDRESS OPTION..." */
static void haproxy_stats_read_sockets(struct stats_reader *r, const char *const *words,
				       size_t count)
{
	struct vec *sockets = &r->lesser_sockets;
	for (size_t i = 1; i + 1 < count; i++) {
		if (strcmp(words[i], "level") == 0 && strcmp(words[i + 1], "admin") == 0)
			sockets = &r->stats.sockets;
	}
	char *rest = arena_strdup(r->arena, words[0]);
	for (const char *one; (one = strsep(&rest, ",")) != NULL;) {
		if (text_has_prefix_of("unix@|uxst@|stream+unix@", one))
			VEC_PUSH(sockets, const char *, strchr(one, '@') + 1);
		else if (one[0] == '/')
			VEC_PUSH(sockets, const char *, one);
	}
}

static void haproxy_stats_begin_section(struct stats_reader *r, const char *const *words)
{
	r->is_in_proxy = false;
	r->userlist = strcmp(words[0], "userlist") == 0 ? words[1] : NULL;
}

static void haproxy_stats_read_line(struct stats_reader *r, const char *const *words, size_t count)
{
	if (text_is_choice("defaults|frontend|backend|listen", words[0]))
		haproxy_stats_begin_proxy(r, words, count);
	else if (haproxy_proxies_is_section(words[0]))
		haproxy_stats_begin_section(r, words);
	else if (r->is_in_proxy && count > 1)
		haproxy_stats_read_proxy_line(r, words, count);
	else if (r->userlist != NULL && strcmp(words[0], "user") == 0)
		haproxy_stats_read_user(r, words, count);
	else if (count > 2 && strcmp(words[0], "stats") == 0 && strcmp(words[1], "socket") == 0)
		haproxy_stats_read_sockets(r, words + 2, count - 2);
}

/* HAProxy ignores a page in TCP mode, and would pass the request to a server. */
static bool haproxy_stats_has_page(const struct stats_proxy *proxy)
{
	return proxy != NULL && proxy->settings.is_http && proxy->settings.uri != NULL;
}

/* In a proxy with clients, a userlist may hold their accounts, which are not ours to use. */
static const char *haproxy_stats_find_login(const struct stats_reader *r,
					    const struct stats_proxy *proxy)
{
	if (proxy->settings.login != NULL || proxy->userlist == NULL || proxy->has_clients)
		return proxy->settings.login;
	const size_t at = map_get(&r->userlists, proxy->userlist);
	return at == MAP_NONE ? NULL : ((const char *const *)r->logins.items)[at];
}

static void haproxy_stats_add_pages(struct stats_reader *r, bool has_clients)
{
	VEC_FOREACH (const struct stats_proxy, proxy, &r->proxies) {
		const struct stats_proxy *owner = proxy;
		if (!haproxy_stats_has_page(owner))
			owner = haproxy_stats_find(r, &r->backends, proxy->settings.backend);
		if (!haproxy_stats_has_page(owner) || owner->has_clients != has_clients)
			continue;
		VEC_FOREACH (struct haproxy_page, page, &proxy->binds) {
			page->uri = owner->settings.uri;
			page->login = haproxy_stats_find_login(r, owner);
			page->is_conditional = owner != proxy && proxy->has_routes;
			page->is_scoped = owner->settings.is_scoped;
			VEC_PUSH(&r->stats.pages, struct haproxy_page, *page);
		}
	}
}

struct haproxy_stats haproxy_stats_read(const char *text, const struct bytes *environment,
					struct arena *arena)
{
	struct stats_reader r = { .arena = arena };
	struct haproxy_conf *conf = haproxy_conf_new(arena, environment->data, environment->len);
	char *rest = arena_strdup(arena, text);
	for (const char *line; (line = strsep(&rest, "\n")) != NULL;) {
		const char *words[HAPROXY_CONF_WORDS + 1];
		const size_t count = haproxy_conf_line(conf, line, words);
		if (count > 0)
			haproxy_stats_read_line(&r, words, count);
	}
	haproxy_conf_free(conf);
	haproxy_stats_add_pages(&r, false);
	haproxy_stats_add_pages(&r, true);
	VEC_FOREACH (const char *const, socket, &r.lesser_sockets)
		VEC_PUSH(&r.stats.sockets, const char *, *socket);

	vec_done(&r.lesser_sockets);
	VEC_FOREACH (struct stats_proxy, proxy, &r.proxies)
		vec_done(&proxy->binds);
	vec_done(&r.proxies);
	map_done(&r.defaults);
	map_done(&r.backends);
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
