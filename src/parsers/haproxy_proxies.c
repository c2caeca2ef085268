/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/haproxy_proxies.h"

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "parsers/haproxy_conf.h"

struct proxies_reader {
	struct arena *arena;
	struct vec proxies; /* struct haproxy_proxy */
	struct vec binds; /* of the last proxy */
	struct vec lines; /* const char *, of the last proxy */
	struct bytes line;
	bool open; /* lines belong to the last proxy */
	size_t defaults; /* index of the last defaults section; MAP_NONE: none */
	struct map named; /* defaults sections by name */
};

bool haproxy_proxies_is_section(const char *word)
{
	return text_is_choice(
		"global|userlist|peers|resolvers|mailers|cache|program|http-errors|ring|"
		"fcgi-app|log-forward|log-profile|crt-store|traces|acme|"
		"namespace_list|healthcheck",
		word);
}

static void haproxy_proxies_close_section(struct proxies_reader *r)
{
	if (!r->open)
		return;
	struct haproxy_proxy *proxy = vec_last(&r->proxies, sizeof(*proxy));
	proxy->bind_count = r->binds.count;
	proxy->binds = vec_move(&r->binds, sizeof(struct haproxy_bind), r->arena);
	proxy->line_count = r->lines.count;
	proxy->lines = vec_move(&r->lines, sizeof(const char *), r->arena);
	r->open = false;
}

/* The defaults of a section: those that it names, else the last ones before it. */
static const struct haproxy_proxy *haproxy_proxies_find_defaults(const struct proxies_reader *r,
								 const char *const *words,
								 size_t count)
{
	const struct haproxy_proxy *all = r->proxies.items;
	for (size_t i = 1; i + 1 < count; i++) {
		size_t named =
			strcmp(words[i], "from") == 0 ? map_get(&r->named, words[i + 1]) : MAP_NONE;
		if (named != MAP_NONE)
			return &all[named];
	}
	return r->defaults == MAP_NONE || strcmp(words[0], "defaults") == 0 ? NULL
									    : &all[r->defaults];
}

static void haproxy_proxies_open_section(struct proxies_reader *r, const char *const *words,
					 size_t count)
{
	struct haproxy_proxy proxy = { .kind = words[0], .name = "", .forwards = true };
	const struct haproxy_proxy *defaults = haproxy_proxies_find_defaults(r, words, count);
	if (count > 1 && strcmp(words[1], "from") != 0)
		proxy.name = words[1];
	if (defaults != NULL) {
		proxy.defaults =
			(size_t)(defaults - (const struct haproxy_proxy *)r->proxies.items) + 1;
		proxy.timeouts = defaults->timeouts;
		proxy.is_http = defaults->is_http;
		proxy.forwards = defaults->forwards;
	}
	VEC_PUSH(&r->proxies, struct haproxy_proxy, proxy);
	r->open = true;
	if (strcmp(proxy.kind, "defaults") != 0)
		return;
	r->defaults = r->proxies.count - 1;
	map_set(&r->named, proxy.name, r->defaults);
}

static void haproxy_proxies_read_timeout(struct haproxy_proxy *proxy, const char *name)
{
	if (text_is_choice("client|clitimeout", name))
		proxy->timeouts |= HAPROXY_TIMEOUT_CLIENT;
	else if (text_is_choice("connect|contimeout", name))
		proxy->timeouts |= HAPROXY_TIMEOUT_CONNECT;
	else if (text_is_choice("server|srvtimeout", name))
		proxy->timeouts |= HAPROXY_TIMEOUT_SERVER;
	else if (strcmp(name, "tunnel") == 0)
		proxy->timeouts |= HAPROXY_TIMEOUT_TUNNEL;
}

/* "bind ADDRESS,ADDRESS OPTION…" */
static void haproxy_proxies_read_bind(struct proxies_reader *r, const char *const *words,
				      size_t count)
{
	bool transparent = text_is_among(words + 2, count - 2, "transparent");
	for (const char *at = words[1]; *at != '\0'; at += *at == ',') {
		size_t len = strcspn(at, ",");
		VEC_ADD(&r->binds, struct haproxy_bind, .address = arena_strndup(r->arena, at, len),
			.transparent = transparent);
		at += len;
	}
}

static void haproxy_proxies_read_setting(struct proxies_reader *r, const char *const *words,
					 size_t count)
{
	struct haproxy_proxy *proxy = vec_last(&r->proxies, sizeof(*proxy));
	bytes_reset(&r->line);
	for (size_t i = 0; i < count; i++) {
		bytes_append_string(&r->line, i == 0 ? "" : " ");
		bytes_append_string(&r->line, words[i]);
	}
	VEC_PUSH(&r->lines, const char *, arena_strdup(r->arena, r->line.data));
	if (strcmp(words[0], "server") == 0 || strcmp(words[0], "server-template") == 0)
		proxy->servers++;
	else if (count == 1)
		return;
	else if (strcmp(words[0], "bind") == 0)
		haproxy_proxies_read_bind(r, words, count);
	else if (strcmp(words[0], "timeout") == 0)
		haproxy_proxies_read_timeout(proxy, words[1]);
	else if (text_is_choice("clitimeout|contimeout|srvtimeout", words[0]))
		haproxy_proxies_read_timeout(proxy, words[0]);
	else if (strcmp(words[0], "mode") == 0) {
		proxy->is_http = strcmp(words[1], "http") == 0;
		proxy->forwards = proxy->is_http || strcmp(words[1], "tcp") == 0;
	}
}

static void haproxy_proxies_read_line(struct proxies_reader *r, const char *const *words,
				      size_t count)
{
	if (text_is_choice("defaults|frontend|backend|listen", words[0])) {
		haproxy_proxies_close_section(r);
		haproxy_proxies_open_section(r, words, count);
	} else if (haproxy_proxies_is_section(words[0])) {
		haproxy_proxies_close_section(r);
	} else if (r->open) {
		haproxy_proxies_read_setting(r, words, count);
	}
}

struct haproxy_proxies haproxy_proxies_read(const char *text, size_t len, struct arena *arena)
{
	struct proxies_reader r = { .arena = arena, .defaults = MAP_NONE };
	struct haproxy_conf *conf = haproxy_conf_new(arena, NULL, 0);
	struct bytes line = { 0 };
	for (const char *at = text, *end = text + len; at < end;) {
		const char *words[HAPROXY_CONF_WORDS + 1];
		const char *stop = memchr(at, '\n', (size_t)(end - at));
		stop = stop == NULL ? end : stop;
		bytes_reset(&line);
		bytes_append(&line, at, (size_t)(stop - at));
		size_t count = haproxy_conf_line(conf, line.data, words);
		if (count > 0)
			haproxy_proxies_read_line(&r, words, count);
		at = stop + 1;
	}
	haproxy_proxies_close_section(&r);
	haproxy_conf_free(conf);
	bytes_done(&line);
	bytes_done(&r.line);
	vec_done(&r.binds);
	vec_done(&r.lines);
	map_done(&r.named);
	size_t count = r.proxies.count;
	const struct haproxy_proxy *items =
		vec_give(&r.proxies, sizeof(struct haproxy_proxy), arena);
	return (struct haproxy_proxies){ items, count };
}

unsigned haproxy_timeouts_missing(const struct haproxy_proxy *proxy)
{
	bool listens = text_is_choice("frontend|listen", proxy->kind);
	bool serves = text_is_choice("backend|listen", proxy->kind) && proxy->servers > 0;
	unsigned needed = (listens ? HAPROXY_TIMEOUT_CLIENT : 0) |
			  (serves ? HAPROXY_TIMEOUT_CONNECT | HAPROXY_TIMEOUT_SERVER : 0);
	/* With a tunnel timeout, a TCP proxy needs no server timeout. */
	if (!proxy->is_http && (proxy->timeouts & HAPROXY_TIMEOUT_TUNNEL) != 0)
		needed &= ~(unsigned)HAPROXY_TIMEOUT_SERVER;
	return proxy->forwards ? needed & ~proxy->timeouts : 0;
}

/* What follows `prefix` in the only line that begins with it; "" unless there is exactly one. */
static const char *haproxy_proxies_find_line(const struct haproxy_proxy *frontend,
					     const char *prefix)
{
	const char *found = NULL;
	for (size_t i = 0; i < frontend->line_count; i++) {
		if (!text_has_prefix(frontend->lines[i], prefix))
			continue;
		if (found != NULL)
			return "";
		found = frontend->lines[i] + strlen(prefix);
	}
	return text_or(found, "");
}

/* Brackets separate words like blanks. Returns "" at the end. */
static const char *haproxy_proxies_take_word(const char **rest, struct arena *arena)
{
	const char *word = *rest + strspn(*rest, " (){}");
	const size_t len = strcspn(word, " (){}");
	*rest = word + len;
	return arena_strndup(arena, word, len);
}

/* Evaluates "nbsrv(web) lt 2" for no servers, and returns "web"; NULL for any other test. */
static const char *haproxy_proxies_read_nbsrv(const char *rest, struct arena *arena, bool *holds)
{
	const char *fetch = haproxy_proxies_take_word(&rest, arena);
	const char *backend = haproxy_proxies_take_word(&rest, arena);
	const char *relation = haproxy_proxies_take_word(&rest, arena);
	int64_t limit;
	if (!same_text(fetch, "nbsrv") || !text_is_choice("eq|ge|gt|le|lt", relation) ||
	    !num_i64(haproxy_proxies_take_word(&rest, arena), 0, INT32_MAX, &limit) ||
	    *haproxy_proxies_take_word(&rest, arena) != '\0')
		return NULL;
	*holds = text_is_choice(limit == 0 ? "eq|ge|le" : "le|lt", relation);
	return backend;
}

bool haproxy_proxies_find_detour(const struct haproxy_proxy *frontend, struct arena *arena,
				 struct haproxy_detour *out)
{
	const char *otherwise = haproxy_proxies_find_line(frontend, "default_backend ");
	const char *rest = haproxy_proxies_find_line(frontend, "use_backend ");
	if (*otherwise == '\0' || *rest == '\0')
		return false;
	const char *target = haproxy_proxies_take_word(&rest, arena);
	const bool is_unless = same_text(haproxy_proxies_take_word(&rest, arena), "unless");
	const bool is_negated = is_unless != text_has_prefix(rest, " !");
	rest += strspn(rest, " !");
	if (*rest != '{')
		rest = haproxy_proxies_find_line(frontend, arena_printf(arena, "acl %s ", rest));
	bool holds = false;
	const char *counted = haproxy_proxies_read_nbsrv(rest, arena, &holds);
	if (holds != is_negated)
		*out = (struct haproxy_detour){ otherwise, target };
	else
		*out = (struct haproxy_detour){ target, otherwise };
	return same_text(counted, out->from);
}
