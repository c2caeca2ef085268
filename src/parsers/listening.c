/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Extracts bind addresses, routing rules and health check settings from haproxy.cfg. */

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
#include "parsers/acme_routes.h"
#include "parsers/haproxy_model.h"

#define LISTENING_TABLES_MAX 4 /* for one backend */

/* What the lines of a proxy and its defaults say about its health check. */
struct listening_checks {
	int64_t http; /* enum network_check, if it checks by HTTP */
	int64_t tcp; /* the same for a tcp-check */
	const char *uri;
	bool asks_for_recovery; /* its tcp-check runs pg_is_in_recovery() */
};

/* -1: not set. HAProxy takes a number without a unit as milliseconds. */
static int64_t listening_timeout_ms(const struct haproxy_proxy *proxy, enum haproxy_setting which)
{
	int64_t ms;
	const char *text = text_or(haproxy_model_value(proxy, which), "");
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
static int64_t listening_read_expect(const char *line, struct arena *arena)
{
	const char *pattern = strstr(line, "string ");
	if (pattern == NULL)
		return 0;
	if (text_has_word(line, "!") != profile_name_has_word(pattern, "false"))
		return profile_name_has_word(pattern, "follower|passive|standby")
			       ? CHECK_SUGGESTS_PRIMARY
			       : 0;
	pattern += strlen("string ");
	pattern += strspn(pattern, "\"'^");
	const char *first = arena_strndup(arena, pattern, strcspn(pattern, " \"'\\$"));
	return listening_role(profile_of_check(first) == NULL ? pattern : first);
}

/* "pg_is_in_recovery", the name of the column in PostgreSQL's response */
#define RECOVERY_HEX "70675f69735f696e5f7265636f76657279"

/* A tcp-check that speaks PostgreSQL's protocol expects that column, and then "f" or "t". */
static void listening_read_binary(struct listening_checks *s, const char *hex)
{
	if (strcasestr(hex, RECOVERY_HEX) != NULL)
		s->asks_for_recovery = true;
	else if (s->asks_for_recovery && strcmp(hex, "66") == 0)
		s->tcp |= CHECK_WANTS_PRIMARY;
	else if (s->asks_for_recovery && strcmp(hex, "74") == 0)
		s->tcp |= CHECK_WANTS_REPLICA;
}

/* "option httpchk [METHOD] URI [VERSION]" or "http-check send ... uri URI". A header or a body can
 * also have a word that begins with a slash, and that may be a secret. */
static const char *listening_find_uri(const struct haproxy_line *line)
{
	const char *uri =
		text_or(haproxy_model_option(line, "uri"), haproxy_model_option(line, "uri-lf"));
	if (strcmp(line->words[0], "option") == 0)
		uri = line->count > 3 && line->words[2][0] != '/' ? line->words[3] : line->words[2];
	return uri != NULL && uri[0] == '/' ? uri : NULL;
}

/* The URI's query may hold a secret. */
static void listening_read_uri(struct listening_checks *s, const struct haproxy_line *line,
			       struct arena *arena)
{
	const char *uri = listening_find_uri(line);
	s->http |= CHECK_BY_HTTP;
	if (uri == NULL)
		return;
	s->uri = arena_strndup(arena, uri, strcspn(uri, " ?\\\r\n"));
	/* It replaces the URI of the defaults section. */
	s->http &= ~(CHECK_WANTS_PRIMARY | CHECK_WANTS_REPLICA | CHECK_SUGGESTS_PRIMARY);
	s->http |= listening_role(s->uri);
}

static bool listening_is_manager_port(int64_t port)
{
	const struct profile *profile;
	for (size_t i = 0; port > 0 && (profile = profile_at(i)) != NULL; i++) {
		if (profile->manager != NULL && profile->manager->check_port == port)
			return true;
	}
	return false;
}

static void listening_read_line(struct listening_checks *s, const struct haproxy_line *line,
				struct arena *arena)
{
	int64_t port;
	if (text_has_prefix_of("option httpchk|http-check send ", line->text) && line->count > 1)
		listening_read_uri(s, line, arena);
	else if (text_has_prefix(line->text, "tcp-check expect binary "))
		listening_read_binary(s, line->words[line->count - 1]);
	else if (text_has_prefix(line->text, "tcp-check expect "))
		s->tcp |= listening_read_expect(line->text, arena);
	else if (text_has_prefix(line->text, "http-check expect "))
		s->http |= listening_read_expect(line->text, arena);
	else if (text_has_prefix(line->text, "http-check connect ") &&
		 num_i64(text_or(haproxy_model_option(line, "port"), ""), 1, UINT16_MAX, &port) &&
		 listening_is_manager_port(port))
		s->http |= CHECK_AT_MANAGER;
}

/* A check follows "send-proxy" unless it has a port or an address of its own. */
static int64_t listening_read_server(const struct haproxy_server *server)
{
	const unsigned own = HAPROXY_SERVER_SEND_PROXY | HAPROXY_SERVER_CHECK_ELSEWHERE;
	const bool sends_proxy = (server->options & HAPROXY_SERVER_CHECK_SEND_PROXY) != 0 ||
				 (server->options & own) == HAPROXY_SERVER_SEND_PROXY;
	return (sends_proxy ? CHECK_SENDS_PROXY : 0) |
	       (listening_is_manager_port(server->check_port) ? CHECK_AT_MANAGER : 0);
}

/* The rules for another type of check than the effective one do nothing. */
static void listening_set_check(struct network_proxy *proxy, const struct haproxy_proxy *from,
				const struct listening_checks *checks)
{
	const struct haproxy_line *option = from->settings[HAPROXY_CHECK];
	if (option == NULL || strcmp(option->words[1], "httpchk") == 0) {
		proxy->check |= checks->http;
		proxy->check_uri = checks->uri;
	}
	if (option == NULL || strcmp(option->words[1], "tcp-check") == 0)
		proxy->check |= checks->tcp;
	if (from->server_count == 0)
		proxy->check |= listening_read_server(&from->default_server);
	for (size_t i = 0; i < from->server_count; i++)
		proxy->check |= listening_read_server(&from->servers[i]);
}

static int64_t listening_idle_ms(const struct haproxy_proxy *from)
{
	const int64_t tunnel_ms = listening_timeout_ms(from, HAPROXY_TIMEOUT_TUNNEL);
	const int64_t client_ms = listening_timeout_ms(from, HAPROXY_TIMEOUT_CLIENT);
	const int64_t server_ms = listening_timeout_ms(from, HAPROXY_TIMEOUT_SERVER);
	if (tunnel_ms > 0)
		return tunnel_ms;
	if (client_ms < 0 || server_ms < 0)
		return MAX(client_ms, server_ms);
	return MIN(client_ms, server_ms);
}

static bool listening_redispatches(const struct haproxy_proxy *from)
{
	const char *interval = haproxy_model_value(from, HAPROXY_REDISPATCH);
	return interval != NULL && strcmp(interval, "0") != 0 &&
	       !same_text(haproxy_model_value(from, HAPROXY_RETRIES), "0");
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
	struct map last_resorts;
	struct map votes; /* those whose servers a use-server rule counts */
	struct map acme; /* from acme_routes_add() */
	struct map public_acme; /* the same without the local frontends */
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

static void listening_note_votes(struct map *votes, const char *line, struct arena *arena)
{
	static const char fetch[] = "nbsrv(";
	while ((line = strstr(line, fetch)) != NULL) {
		line += strlen(fetch);
		map_add(votes, arena_strndup(arena, line, strcspn(line, ")")), 0);
	}
}

static void listening_note_route(struct listening_routes *routes, struct map *named,
				 const char *line, struct arena *arena)
{
	if (text_has_prefix(line, "filter spoe") || strstr(line, " lua.") != NULL)
		routes->is_dynamic = true;
	if (text_has_prefix(line, "use-server "))
		listening_note_votes(&routes->votes, line, arena);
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

/* The backend of a frontend's rule without a condition, if it has exactly one; else NULL. */
static const char *listening_find_last_resort(const struct haproxy_proxy *frontend)
{
	const char *found = haproxy_model_value(frontend, HAPROXY_DEFAULT_BACKEND);
	for (size_t i = 0; i < frontend->section.line_count; i++) {
		const struct haproxy_line *line = &frontend->section.lines[i];
		if (line->count != 2 || strcmp(line->words[0], "use_backend") != 0)
			continue;
		if (found != NULL)
			return NULL;
		found = line->words[1];
	}
	return frontend->bind_count > 0 ? found : NULL;
}

static struct listening_routes listening_read_routes(const struct haproxy_model *all,
						     struct arena *arena)
{
	struct listening_routes routes = { 0 };
	for (size_t i = 0; i < all->proxy_count; i++) {
		struct map *named =
			listening_is_local(&all->proxies[i]) ? &routes.local : &routes.named;
		for (size_t k = 0; k < all->proxies[i].section.line_count; k++)
			listening_note_route(&routes, named, all->proxies[i].section.lines[k].text,
					     arena);
		const char *last_resort = listening_find_last_resort(&all->proxies[i]);
		if (last_resort != NULL)
			map_add(&routes.last_resorts, last_resort, 0);
		acme_routes_add(&all->proxies[i], &routes.acme);
		if (named == &routes.named)
			acme_routes_add(&all->proxies[i], &routes.public_acme);
	}
	return routes;
}

/* If a map or a local frontend may send it other requests, its name must confirm the purpose. */
static bool listening_is_acme(const struct listening_routes *routes, const char *backend)
{
	if (map_get(&routes->acme, backend) == ACME_CHALLENGES && !routes->is_dynamic)
		return true;
	return map_get(&routes->public_acme, backend) == ACME_CHALLENGES &&
	       profile_name_has_word(backend, "acme|certbot|letsencrypt");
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
	if (map_get(&routes->votes, backend) != MAP_NONE)
		return ROUTE_NONE;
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
	for (size_t i = 0; i < from->section.line_count; i++) {
		const char *file = listening_find_map(from->section.lines[i].text, arena);
		if (file != NULL)
			VEC_PUSH(&files, const char *, file);
	}
	const size_t count = files.count;
	return (struct names){ vec_give(&files, sizeof(const char *), arena), count };
}

/* Notes the map in which a condition looks something up, and a constant key: "str(KEY),map(FILE)". */
static void listening_note_lookup(struct network_rule *rule, const char *text, struct arena *arena)
{
	const char *converter = strstr(text, ",map");
	const char *open = converter == NULL ? NULL : strchr(converter, '(');
	if (open == NULL || rule->map != NULL)
		return;
	rule->map = arena_strndup(arena, open + 1, strcspn(open + 1, ",)"));
	const char *key = strstr(text, " str(");
	if (key == NULL)
		return;
	key += strlen(" str(");
	if (key + strcspn(key, ")") + 1 == converter)
		rule->key = arena_strndup(arena, key, strcspn(key, ")"));
}

static struct network_rule listening_read_rule(const struct haproxy_proxy *frontend,
					       const struct haproxy_line *line, struct arena *arena)
{
	struct network_rule rule = { .frontend = frontend->name };
	if (line->count > 3 && strchr(line->text, '{') == NULL)
		rule.condition = strchr(strchr(line->text, ' ') + 1, ' ') + 1;
	listening_note_lookup(&rule, line->text, arena);
	for (size_t i = 0; rule.map == NULL && i < frontend->section.line_count; i++) {
		const struct haproxy_line *acl = &frontend->section.lines[i];
		if (acl->count > 2 && strcmp(acl->words[0], "acl") == 0 &&
		    text_is_among(line->words + 2, line->count - 2, acl->words[1]))
			listening_note_lookup(&rule, acl->text, arena);
	}
	return rule;
}

/* Gives each backend that needs a rule the first that names it, or else the only one with a map. */
static void listening_add_rules(const struct haproxy_model *all, struct network_proxy *proxies,
				size_t count, struct arena *arena)
{
	struct map backends = { 0 };
	struct network_rule mapping = { 0 };
	size_t computed = 0;
	for (size_t i = 0; i < count; i++) {
		if (proxies[i].route == ROUTE_CONDITIONAL)
			map_add(&backends, proxies[i].name, i);
	}
	for (const struct haproxy_proxy *from = all->proxies;
	     from < all->proxies + all->proxy_count; from++) {
		for (size_t k = 0; k < from->section.line_count; k++) {
			const struct haproxy_line *line = &from->section.lines[k];
			if (line->count < 2 || strcmp(line->words[0], "use_backend") != 0)
				continue;
			const size_t at = map_get(&backends, line->words[1]);
			if (at != MAP_NONE && proxies[at].rule.frontend != NULL)
				proxies[at].rule.others++;
			else if (at != MAP_NONE)
				proxies[at].rule = listening_read_rule(from, line, arena);
			else if (strpbrk(line->words[1], "%$") != NULL && computed++ == 0 &&
				 listening_find_map(line->text, arena) != NULL)
				mapping = listening_read_rule(from, line, arena);
		}
	}
	for (size_t i = 0; computed == 1 && i < count; i++) {
		if (proxies[i].route == ROUTE_CONDITIONAL && proxies[i].rule.frontend == NULL)
			proxies[i].rule = mapping;
	}
	map_done(&backends);
}

/* What follows `prefix` in the only line that begins with it; "" unless there is exactly one. */
static const char *listening_find_line(const struct haproxy_proxy *frontend, const char *prefix)
{
	const char *found = NULL;
	for (size_t i = 0; i < frontend->section.line_count; i++) {
		if (!text_has_prefix(frontend->section.lines[i].text, prefix))
			continue;
		if (found != NULL)
			return "";
		found = frontend->section.lines[i].text + strlen(prefix);
	}
	return text_or(found, "");
}

/* Brackets separate words like blanks. Returns "" at the end. */
static const char *listening_take_word(const char **rest, struct arena *arena)
{
	const char *word = *rest + strspn(*rest, " (){}");
	const size_t len = strcspn(word, " (){}");
	*rest = word + len;
	return arena_strndup(arena, word, len);
}

/* Evaluates "nbsrv(web) lt 2" for no servers, and returns "web"; NULL for any other test. */
static const char *listening_read_nbsrv(const char *rest, struct arena *arena, bool *holds)
{
	const char *fetch = listening_take_word(&rest, arena);
	const char *backend = listening_take_word(&rest, arena);
	const char *relation = listening_take_word(&rest, arena);
	int64_t limit;
	if (!same_text(fetch, "nbsrv") || !text_is_choice("eq|ge|gt|le|lt", relation) ||
	    !num_i64(listening_take_word(&rest, arena), 0, INT32_MAX, &limit) ||
	    *listening_take_word(&rest, arena) != '\0')
		return NULL;
	*holds = text_is_choice(limit == 0 ? "eq|ge|le" : "le|lt", relation);
	return backend;
}

/* A frontend's switch to another backend when one has no server left:
 *
 *     use_backend writers if { nbsrv(readers) eq 0 }
 *     default_backend readers */
struct listening_detour {
	const char *from;
	const char *to;
};

/* False unless the frontend has one use_backend rule, which depends on nothing but nbsrv(). */
static bool listening_find_detour(const struct haproxy_proxy *frontend, struct arena *arena,
				  struct listening_detour *out)
{
	const char *otherwise = text_or(haproxy_model_value(frontend, HAPROXY_DEFAULT_BACKEND), "");
	const char *rest = listening_find_line(frontend, "use_backend ");
	if (*otherwise == '\0' || *rest == '\0')
		return false;
	const char *target = listening_take_word(&rest, arena);
	const bool is_unless = same_text(listening_take_word(&rest, arena), "unless");
	const bool is_negated = is_unless != text_has_prefix(rest, " !");
	rest += strspn(rest, " !");
	if (*rest != '{')
		rest = listening_find_line(frontend, arena_printf(arena, "acl %s ", rest));
	bool holds = false;
	const char *counted = listening_read_nbsrv(rest, arena, &holds);
	if (holds != is_negated)
		*out = (struct listening_detour){ otherwise, target };
	else
		*out = (struct listening_detour){ target, otherwise };
	return same_text(counted, out->from);
}

/* A detour counts only if no other rule leads to the backend. */
static void listening_add_detours(const struct haproxy_model *all,
				  const struct listening_routes *routes,
				  struct network_proxy *proxies, size_t count, struct arena *arena)
{
	struct map backends = { 0 };
	for (size_t i = 0; i < count && !routes->is_dynamic; i++) {
		if (proxies[i].bind_count == 0 &&
		    map_get(&routes->shared, proxies[i].name) == MAP_NONE)
			map_add(&backends, proxies[i].name, i);
	}
	for (size_t i = 0; i < all->proxy_count; i++) {
		struct listening_detour detour;
		if (!listening_find_detour(&all->proxies[i], arena, &detour))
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
	for (size_t i = 0; i < from->section.line_count; i++) {
		const char *table = listening_find_table(from, from->section.lines[i].text, arena);
		if (table != NULL)
			listening_add_table(&used, table, arena);
	}
	if (from->kind != HAPROXY_FRONTEND)
		listening_share_tables(&used.tables, from->name, backends, proxies, arena);
	for (size_t i = 0; used.tables.count > 0 && i < from->section.line_count; i++) {
		if (!text_has_prefix_of("use_backend |default_backend ",
					from->section.lines[i].text))
			continue;
		const char *target = strchr(from->section.lines[i].text, ' ') + 1;
		listening_share_tables(&used.tables,
				       arena_strndup(arena, target, strcspn(target, " ")), backends,
				       proxies, arena);
	}
}

/* A frontend may have the name of a backend. Lookups find the first, so that one gets the tables. */
static void listening_add_tables(const struct haproxy_model *all, struct network_proxy *proxies,
				 size_t count, struct arena *arena)
{
	struct map backends = { 0 };
	for (size_t i = 0; i < count; i++)
		map_add(&backends, proxies[i].name, i);
	for (size_t i = 0; i < all->proxy_count; i++) {
		if (all->proxies[i].kind != HAPROXY_DEFAULTS)
			listening_read_tables(&all->proxies[i], &backends, proxies, arena);
	}
	map_done(&backends);
}

static struct network_proxy listening_read_proxy(const struct haproxy_proxy *from,
						 const struct listening_routes *routes,
						 struct arena *arena)
{
	struct network_proxy proxy = { .name = from->name,
				       .redispatches = listening_redispatches(from),
				       .idle_ms = from->is_http ? -1 : listening_idle_ms(from),
				       .maps = listening_read_maps(from, arena) };
	if (from->kind == HAPROXY_FRONTEND)
		proxy.backend = haproxy_model_value(from, HAPROXY_DEFAULT_BACKEND);
	if (from->kind == HAPROXY_BACKEND) {
		const size_t digest = map_get(&routes->digests, from->name);
		proxy.route = listening_route(routes, from->name);
		proxy.routing = digest == MAP_NONE ? NETWORK_NO_ROUTING : (int64_t)digest;
		proxy.is_last_resort = map_get(&routes->last_resorts, from->name) != MAP_NONE;
		proxy.is_acme = listening_is_acme(routes, from->name);
	}
	if (from->is_http && from->server_count > 0)
		proxy.response_ms = listening_timeout_ms(from, HAPROXY_TIMEOUT_SERVER);
	listening_read_binds(&proxy, from, arena);
	return proxy;
}

const struct network_proxy *listening_read(const struct haproxy_model *all, struct arena *arena,
					   size_t *count)
{
	struct network_proxy *proxies = arena_array(arena, all->proxy_count, sizeof(*proxies));
	struct listening_checks *checks = xcalloc(all->proxy_count + 1, sizeof(*checks));
	struct listening_routes routes = listening_read_routes(all, arena);
	*count = 0;
	for (size_t i = 0; i < all->proxy_count; i++) {
		const struct haproxy_proxy *from = &all->proxies[i];
		if (from->defaults != NULL)
			checks[i] = checks[from->defaults - all->proxies];
		for (size_t k = 0; k < from->section.line_count; k++)
			listening_read_line(&checks[i], &from->section.lines[k], arena);
		if (from->kind == HAPROXY_DEFAULTS)
			continue;
		proxies[*count] = listening_read_proxy(from, &routes, arena);
		listening_set_check(&proxies[(*count)++], from, &checks[i]);
	}
	listening_add_detours(all, &routes, proxies, *count, arena);
	listening_add_tables(all, proxies, *count, arena);
	listening_add_rules(all, proxies, *count, arena);
	free(checks);
	map_done(&routes.last_resorts);
	map_done(&routes.votes);
	map_done(&routes.acme);
	map_done(&routes.public_acme);
	map_done(&routes.shared);
	map_done(&routes.digests);
	map_done(&routes.local);
	map_done(&routes.named);
	return proxies;
}

static bool listening_has_line(const struct haproxy_model *model, const char *prefixes)
{
	for (size_t i = 0; i < model->line_count; i++) {
		if (text_has_prefix_of(prefixes, model->lines[i].text))
			return true;
	}
	return false;
}

bool listening_logs_requests(const struct haproxy_model *model)
{
	bool has_target = false;
	for (size_t i = 0; i < model->line_count; i++) {
		const char *const *words = model->lines[i].words;
		has_target |= strcmp(words[0], "log") == 0 && !same_text(words[1], "global");
	}
	return has_target &&
	       listening_has_line(model, "log-format|option httplog|option httpslog|option tcplog");
}

bool listening_limits_more(const struct haproxy_model *model)
{
	return listening_has_line(model, "maxconnrate|maxsessrate|maxssl");
}
