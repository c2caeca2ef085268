/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/listening.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/profile.h"
#include "parsers/haproxy_proxies.h"

#define LISTENING_TABLES_MAX 4 /* for one backend */

/* The settings of a section that others inherit from "defaults". */
struct listening_settings {
	struct network_proxy proxy;
	int64_t client_ms; /* -1: not set */
	int64_t server_ms;
	int64_t tunnel_ms;
	bool never_retries;
	bool asks_for_recovery; /* its tcp-check runs pg_is_in_recovery() */
};

static const struct listening_settings unset = { .client_ms = -1,
						 .server_ms = -1,
						 .tunnel_ms = -1 };

/* HAProxy takes a number without a unit as milliseconds. */
static int64_t listening_timeout_ms(const char *text)
{
	int64_t ms;
	if (num_i64(text, 1, INT32_MAX, &ms))
		return ms;
	return num_duration_ms(text, &ms) && ms > 0 && ms <= INT32_MAX ? ms : -1;
}

/* The bits of enum network_check for the role that a URI or an expected string asks for. */
static int64_t listening_role(const char *check)
{
	const struct profile *profile = profile_of_check(check);
	if (profile == NULL)
		return profile_names_role(check) ? CHECK_SUGGESTS_PRIMARY : 0;
	if (text_is_choice(profile->primary_checks, check))
		return CHECK_WANTS_PRIMARY;
	return text_is_choice(profile->replica_checks, check) ? CHECK_WANTS_REPLICA : 0;
}

/* "tcp-check expect string role:master" */
static void listening_read_expect(struct network_proxy *proxy, const char *line,
				  struct arena *arena)
{
	const char *pattern = strstr(line, "string ");
	if (pattern == NULL)
		return;
	const bool is_negated = text_has_word(line, "!") != profile_name_has_word(pattern, "false");
	if (is_negated) {
		proxy->check |= profile_name_has_word(pattern, "follower|passive|standby")
					? CHECK_SUGGESTS_PRIMARY
					: 0;
		return;
	}
	pattern += strlen("string ");
	pattern += strspn(pattern, "\"'^");
	const char *first = arena_strndup(arena, pattern, strcspn(pattern, " \"'\\$"));
	proxy->check |= listening_role(profile_of_check(first) == NULL ? pattern : first);
}

/* "pg_is_in_recovery", the name of the column in PostgreSQL's response */
#define RECOVERY_HEX "70675f69735f696e5f7265636f76657279"

/* A tcp-check that speaks PostgreSQL's protocol expects that column, and then "f" or "t". */
static void listening_read_binary(struct listening_settings *s, const char *hex)
{
	if (strcasestr(hex, RECOVERY_HEX) != NULL)
		s->asks_for_recovery = true;
	else if (s->asks_for_recovery && strcmp(hex, "66") == 0)
		s->proxy.check |= CHECK_WANTS_PRIMARY;
	else if (s->asks_for_recovery && strcmp(hex, "74") == 0)
		s->proxy.check |= CHECK_WANTS_REPLICA;
}

/* The URI is the first word that begins with a slash. Its query may hold a secret. */
static void listening_read_uri(struct network_proxy *proxy, const char *line, struct arena *arena)
{
	const char *uri = strstr(line, " /");
	proxy->check |= CHECK_BY_HTTP;
	if (uri == NULL)
		return;
	proxy->check_uri = arena_strndup(arena, uri + 1, strcspn(uri + 1, " ?\\"));
	/* It replaces the URI of the defaults section. */
	proxy->check &= ~(CHECK_WANTS_PRIMARY | CHECK_WANTS_REPLICA | CHECK_SUGGESTS_PRIMARY);
	proxy->check |= listening_role(proxy->check_uri);
}

/* Without "check-send-proxy", a check follows "send-proxy" unless it has a port or an address of its own. */
static bool listening_checks_with_proxy(const char *server)
{
	return text_has_word(server, "check-send-proxy") ||
	       (strstr(server, " send-proxy") != NULL && !text_has_word(server, "port") &&
		!text_has_word(server, "addr"));
}

static bool listening_names_manager_port(const char *line)
{
	static const char mark[] = " port ";
	const char *at = strstr(line, mark);
	const long port = at == NULL ? 0 : strtol(at + strlen(mark), NULL, 10);
	const struct profile *profile;
	for (size_t i = 0; port > 0 && (profile = profile_at(i)) != NULL; i++) {
		if (profile->manager != NULL && profile->manager->check_port == port)
			return true;
	}
	return false;
}

static void listening_read_line(struct listening_settings *s, const char *line, struct arena *arena)
{
	const char *blank = strrchr(line, ' ');
	if (blank == NULL)
		return;
	const char *last = blank + 1;
	if (text_has_prefix(line, "default_backend "))
		s->proxy.backend = last;
	else if (text_has_prefix(line, "retries "))
		s->never_retries = strcmp(last, "0") == 0;
	else if (text_has_prefix(line, "option redispatch"))
		s->proxy.redispatches = strcmp(last, "0") != 0;
	else if (text_has_prefix(line, "no option redispatch"))
		s->proxy.redispatches = false;
	else if (text_has_prefix(line, "timeout client "))
		s->client_ms = listening_timeout_ms(last);
	else if (text_has_prefix(line, "timeout server "))
		s->server_ms = listening_timeout_ms(last);
	else if (text_has_prefix(line, "timeout tunnel "))
		s->tunnel_ms = listening_timeout_ms(last);
	else if (text_has_prefix_of("option httpchk|http-check send ", line))
		listening_read_uri(&s->proxy, line, arena);
	else if (text_has_prefix(line, "tcp-check expect binary "))
		listening_read_binary(s, last);
	else if (text_has_prefix_of("tcp-check expect |http-check expect ", line))
		listening_read_expect(&s->proxy, line, arena);
	else if (text_has_prefix_of("server |default-server ", line) &&
		 listening_checks_with_proxy(line))
		s->proxy.check |= CHECK_SENDS_PROXY;
	if (text_has_prefix_of("server |default-server |http-check connect ", line) &&
	    listening_names_manager_port(line))
		s->proxy.check |= CHECK_AT_MANAGER;
}

static int64_t listening_idle_ms(const struct listening_settings *s)
{
	if (s->tunnel_ms > 0)
		return s->tunnel_ms;
	if (s->client_ms < 0 || s->server_ms < 0)
		return MAX(s->client_ms, s->server_ms);
	return MIN(s->client_ms, s->server_ms);
}

static void listening_read_binds(struct network_proxy *proxy, const struct haproxy_proxy *from,
				 struct arena *arena)
{
	struct network_endpoint *binds = arena_array(arena, from->bind_count, sizeof(*binds));
	proxy->binds = binds;
	for (size_t i = 0; i < from->bind_count; i++)
		proxy->bind_count += facts_read_endpoint(from->binds[i].address, arena,
							 &binds[proxy->bind_count]);
}

/* The backends that rules lead to. */
struct listening_routes {
	struct map named; /* to the best enum network_route */
	struct map local; /* the same, from frontends that only this host can reach */
	struct map digests; /* of the rules that name them */
	struct map shared; /* those that several rules name */
	bool has_rule;
	bool is_dynamic; /* a rule computes the name, or an agent or script may use any backend */
};

int64_t listening_add_to_digest(int64_t digest, const char *rule)
{
	return (int64_t)(((uint64_t)digest + hash_text(0, rule) % UINT16_MAX) % UINT16_MAX) + 1;
}

static bool listening_is_local(const struct haproxy_proxy *frontend)
{
	for (size_t i = 0; i < frontend->bind_count; i++) {
		if (!text_has_prefix_of("127.|localhost:|::1:|[::1]:", frontend->binds[i].address))
			return false;
	}
	return frontend->bind_count > 0;
}

static void listening_note_route(struct listening_routes *routes, struct map *named,
				 const char *line, struct arena *arena)
{
	if (text_has_prefix(line, "filter spoe") || strstr(line, " lua.") != NULL)
		routes->is_dynamic = true;
	if (!text_has_prefix_of("use_backend |default_backend ", line))
		return;
	routes->has_rule = true;
	const char *target = strchr(line, ' ') + 1;
	const size_t len = strcspn(target, " ");
	const char *name = arena_strndup(arena, target, len);
	const int64_t digest = (int64_t)map_add_or_get(&routes->digests, name, 0);
	map_set(&routes->digests, name, (size_t)listening_add_to_digest(digest, line));
	if (digest != 0)
		map_add(&routes->shared, name, 0);
	if (strpbrk(name, "%$") != NULL || len == 0)
		routes->is_dynamic = true;
	else if (target[len] == '\0')
		map_set(named, name, ROUTE_DEFAULT);
	else
		map_add(named, name, ROUTE_CONDITIONAL);
}

static struct listening_routes listening_read_routes(const struct haproxy_proxies *all,
						     struct arena *arena)
{
	struct listening_routes routes = { 0 };
	for (size_t i = 0; i < all->count; i++) {
		struct map *named =
			listening_is_local(&all->items[i]) ? &routes.local : &routes.named;
		for (size_t k = 0; k < all->items[i].line_count; k++)
			listening_note_route(&routes, named, all->items[i].lines[k], arena);
	}
	return routes;
}

/* If clients have a route to a backend, one from the loopback address is only a side door. */
static enum network_route listening_route(const struct listening_routes *routes,
					  const char *backend)
{
	size_t named = map_get(&routes->named, backend);
	if (named == MAP_NONE)
		named = map_get(&routes->local, backend);
	if (named != MAP_NONE)
		return (enum network_route)named;
	if (routes->is_dynamic)
		return ROUTE_CONDITIONAL;
	/* Without any rule, the frontends are probably in a file that was not read. */
	return routes->has_rule ? ROUTE_NONE : ROUTE_DEFAULT;
}

/* The FILE of "use_backend %[path,map_beg(FILE)]", if its values are whole names; else NULL. */
static const char *listening_find_map(const char *line, struct arena *arena)
{
	if (!text_has_prefix(line, "use_backend %["))
		return NULL;
	const char *converter = strstr(line, ",map");
	const char *open = converter == NULL ? NULL : strchr(converter, '(');
	const char *close = open == NULL ? NULL : strchr(open, ')');
	if (close == NULL || close + 1 != strchr(line, ']') ||
	    (close[2] != '\0' && close[2] != ' ') || text_has_prefix(converter, ",map_regm"))
		return NULL;
	return arena_strndup(arena, open + 1, strcspn(open + 1, ",)"));
}

static struct names listening_read_maps(const struct haproxy_proxy *from, struct arena *arena)
{
	struct vec files = { 0 };
	for (size_t i = 0; i < from->line_count; i++) {
		const char *file = listening_find_map(from->lines[i], arena);
		if (file != NULL)
			VEC_PUSH(&files, const char *, file);
	}
	const size_t count = files.count;
	return (struct names){ vec_give(&files, sizeof(const char *), arena), count };
}

/* A detour counts only if no other rule leads to the backend. */
static void listening_add_detours(const struct haproxy_proxies *all,
				  const struct listening_routes *routes,
				  struct network_proxy *proxies, size_t count, struct arena *arena)
{
	struct map backends = { 0 };
	for (size_t i = 0; i < count && !routes->is_dynamic; i++) {
		if (proxies[i].bind_count == 0 &&
		    map_get(&routes->shared, proxies[i].name) == MAP_NONE)
			map_add(&backends, proxies[i].name, i);
	}
	for (size_t i = 0; i < all->count; i++) {
		struct haproxy_detour detour;
		if (!haproxy_proxies_find_detour(&all->items[i], arena, &detour))
			continue;
		const size_t at = map_get(&backends, detour.from);
		if (at != MAP_NONE)
			proxies[at].detour = detour.to;
	}
	map_done(&backends);
}

/* The table of a "stick" or "track-sc" rule, or NULL for any other line. */
static const char *listening_find_table(const struct haproxy_proxy *from, const char *line,
					struct arena *arena)
{
	static const char mark[] = " table ";
	const bool tracks = text_has_prefix_of("tcp-request |http-request |http-response ", line) &&
			    strstr(line, " track-sc") != NULL;
	if (!tracks && !text_has_prefix(line, "stick "))
		return NULL;
	const char *name = strstr(line, mark);
	if (name == NULL)
		return from->name;
	name += strlen(mark);
	return arena_strndup(arena, name, strcspn(name, " "));
}

static void listening_add_table(struct network_proxy *proxy, const char *table, struct arena *arena)
{
	struct names *tables = &proxy->tables;
	if (tables->count == LISTENING_TABLES_MAX || same_text(table, proxy->name) ||
	    text_is_among(tables->items, tables->count, table))
		return;
	const char **items = arena_array(arena, tables->count + 1, sizeof(*items));
	for (size_t i = 0; i < tables->count; i++)
		items[i] = tables->items[i];
	items[tables->count] = table;
	*tables = (struct names){ items, tables->count + 1 };
}

/* Gives a section's tables to the backend of this name, if there is one. */
static void listening_share_tables(const struct names *tables, const char *backend,
				   const struct map *backends, struct network_proxy *proxies,
				   struct arena *arena)
{
	const size_t at = map_get(backends, backend);
	for (size_t i = 0; at != MAP_NONE && i < tables->count; i++)
		listening_add_table(&proxies[at], tables->items[i], arena);
}

static void listening_read_tables(const struct haproxy_proxy *from, const struct map *backends,
				  struct network_proxy *proxies, struct arena *arena)
{
	struct network_proxy used = { .name = "" };
	for (size_t i = 0; i < from->line_count; i++) {
		const char *table = listening_find_table(from, from->lines[i], arena);
		if (table != NULL)
			listening_add_table(&used, table, arena);
	}
	if (strcmp(from->kind, "frontend") != 0)
		listening_share_tables(&used.tables, from->name, backends, proxies, arena);
	for (size_t i = 0; used.tables.count > 0 && i < from->line_count; i++) {
		if (!text_has_prefix_of("use_backend |default_backend ", from->lines[i]))
			continue;
		const char *target = strchr(from->lines[i], ' ') + 1;
		listening_share_tables(&used.tables,
				       arena_strndup(arena, target, strcspn(target, " ")), backends,
				       proxies, arena);
	}
}

/* A frontend may have the name of a backend. Lookups find the first, so that one gets the tables. */
static void listening_add_tables(const struct haproxy_proxies *all, struct network_proxy *proxies,
				 size_t count, struct arena *arena)
{
	struct map backends = { 0 };
	for (size_t i = 0; i < count; i++)
		map_add(&backends, proxies[i].name, i);
	for (size_t i = 0; i < all->count; i++) {
		if (strcmp(all->items[i].kind, "defaults") != 0)
			listening_read_tables(&all->items[i], &backends, proxies, arena);
	}
	map_done(&backends);
}

const struct network_proxy *listening_read(const char *text, size_t len, struct arena *arena,
					   size_t *count)
{
	const struct haproxy_proxies all = haproxy_proxies_read(text, len, arena);
	struct network_proxy *proxies = arena_array(arena, all.count, sizeof(*proxies));
	struct listening_settings *inherited = xcalloc(all.count + 1, sizeof(*inherited));
	inherited[0] = unset;
	struct listening_routes routes = listening_read_routes(&all, arena);
	*count = 0;
	for (size_t i = 0; i < all.count; i++) {
		const struct haproxy_proxy *from = &all.items[i];
		struct listening_settings settings = inherited[from->defaults];
		for (size_t k = 0; k < from->line_count; k++)
			listening_read_line(&settings, from->lines[k], arena);
		if (strcmp(from->kind, "defaults") == 0) {
			inherited[i + 1] = settings;
			continue;
		}
		struct network_proxy *proxy = &proxies[(*count)++];
		*proxy = settings.proxy;
		proxy->name = from->name;
		proxy->redispatches &= !settings.never_retries;
		proxy->idle_ms = from->is_http ? -1 : listening_idle_ms(&settings);
		if (strcmp(from->kind, "frontend") != 0)
			proxy->backend = NULL;
		if (strcmp(from->kind, "backend") == 0) {
			proxy->route = listening_route(&routes, from->name);
			proxy->routing = (int64_t)map_add_or_get(&routes.digests, from->name, 1);
		}
		if (from->is_http && from->servers > 0)
			proxy->response_ms = settings.server_ms;
		proxy->maps = listening_read_maps(from, arena);
		listening_read_binds(proxy, from, arena);
	}
	listening_add_detours(&all, &routes, proxies, *count, arena);
	listening_add_tables(&all, proxies, *count, arena);
	free(inherited);
	map_done(&routes.shared);
	map_done(&routes.digests);
	map_done(&routes.local);
	map_done(&routes.named);
	return proxies;
}
