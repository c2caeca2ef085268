/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses haproxy.cfg into proxies, binds and servers, with their defaults applied. */

#include "parsers/haproxy_model.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/lines.h"
#include "base/map_find.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "parsers/haproxy_conf.h"

#define DEFAULT_STATS_URI "/haproxy?stats"

/* Rules repeat a proxy's name and settings for each of its servers, binds or heirs. No real one is
 * longer than this, and judging a longer one would take quadratic time. */
#define REPEATED_LEN_MAX 512

static const struct {
	const char *keywords;
	const char *arguments; /* the choices for the next word; NULL: any */
	enum haproxy_setting setting;
} setting_rows[] = {
	{ "mode", NULL, HAPROXY_MODE },
	{ "default_backend", NULL, HAPROXY_DEFAULT_BACKEND },
	{ "option",
	  "httpchk|ssl-hello-chk|tcp-check|mysql-check|pgsql-check|redis-check|smtpchk|ldap-check|"
	  "spop-check|external-check",
	  HAPROXY_CHECK },
	{ "retries", NULL, HAPROXY_RETRIES },
	{ "option", "redispatch", HAPROXY_REDISPATCH },
	{ "disabled|enabled", NULL, HAPROXY_STATE },
	{ "bind-process", NULL, HAPROXY_PROCESS },
	{ "monitor-uri", NULL, HAPROXY_MONITOR_URI },
	{ "dispatch|transparent", NULL, HAPROXY_FORWARDING },
	{ "option", "transparent|http_proxy", HAPROXY_FORWARDING },
	{ "maxconn", NULL, HAPROXY_MAXCONN },
	{ "load-server-state-from-file", NULL, HAPROXY_LOAD_STATE },
	{ "server-state-file-name", NULL, HAPROXY_STATE_FILE },
	{ "be-unpublished", NULL, HAPROXY_UNPUBLISHED },
	{ "timeout", "client|clitimeout", HAPROXY_TIMEOUT_CLIENT },
	{ "timeout", "connect|contimeout", HAPROXY_TIMEOUT_CONNECT },
	{ "timeout", "server|srvtimeout", HAPROXY_TIMEOUT_SERVER },
	{ "timeout", "tunnel", HAPROXY_TIMEOUT_TUNNEL },
	{ "timeout", "check", HAPROXY_TIMEOUT_CHECK },
	{ "timeout", "http-request", HAPROXY_TIMEOUT_HTTP_REQUEST },
	{ "clitimeout", NULL, HAPROXY_TIMEOUT_CLIENT },
	{ "contimeout", NULL, HAPROXY_TIMEOUT_CONNECT },
	{ "srvtimeout", NULL, HAPROXY_TIMEOUT_SERVER },
};

/* The first row that matches a server's option counts. */
static const struct option_row {
	const char *words;
	bool has_value;
	const char *values; /* "a|b"; NULL: any */
	unsigned sets;
	unsigned clears;
} option_rows[] = {
	{ "check", false, NULL, HAPROXY_SERVER_CHECK, 0 },
	{ "no-check", false, NULL, 0, HAPROXY_SERVER_CHECK },
	{ "track", true, NULL, HAPROXY_SERVER_TRACK, 0 },
	{ "agent-check", false, NULL, HAPROXY_SERVER_AGENT, 0 },
	{ "no-agent-check", false, NULL, 0, HAPROXY_SERVER_AGENT },
	{ "observe", true, "none", 0, HAPROXY_SERVER_OBSERVE },
	{ "observe", true, NULL, HAPROXY_SERVER_OBSERVE, 0 },
	{ "resolvers", true, NULL, HAPROXY_SERVER_RESOLVERS, 0 },
	{ "init-addr", true, "last|libc|last,libc|libc,last", HAPROXY_SERVER_INIT_ADDR,
	  HAPROXY_SERVER_INIT_FALLBACK | HAPROXY_SERVER_INIT_NONE },
	{ "init-addr", true, "none",
	  HAPROXY_SERVER_INIT_ADDR | HAPROXY_SERVER_INIT_FALLBACK | HAPROXY_SERVER_INIT_NONE, 0 },
	{ "init-addr", true, NULL, HAPROXY_SERVER_INIT_ADDR | HAPROXY_SERVER_INIT_FALLBACK,
	  HAPROXY_SERVER_INIT_NONE },
	{ "resolve-opts", true,
	  "allow-dup-ip|allow-dup-ip,ignore-weight|ignore-weight,allow-dup-ip",
	  HAPROXY_SERVER_DUP_IP, 0 },
	{ "resolve-opts", true, NULL, 0, HAPROXY_SERVER_DUP_IP },
	{ "backup", false, NULL, HAPROXY_SERVER_BACKUP, 0 },
	{ "no-backup", false, NULL, 0, HAPROXY_SERVER_BACKUP },
	{ "disabled", false, NULL, HAPROXY_SERVER_DISABLED, 0 },
	{ "enabled", false, NULL, 0, HAPROXY_SERVER_DISABLED },
	{ "weight", true, "0", HAPROXY_SERVER_WEIGHTLESS, 0 },
	{ "weight", true, NULL, 0, HAPROXY_SERVER_WEIGHTLESS },
	{ "ssl", false, NULL, HAPROXY_SERVER_SSL, 0 },
	{ "no-ssl", false, NULL, 0, HAPROXY_SERVER_SSL },
	{ "check-ssl", false, NULL, HAPROXY_SERVER_CHECK_SSL, 0 },
	{ "no-check-ssl", false, NULL, 0, HAPROXY_SERVER_CHECK_SSL },
	{ "ca-file", true, NULL, HAPROXY_SERVER_CA_FILE, 0 },
	{ "verify", true, "none", HAPROXY_SERVER_NO_VERIFY, HAPROXY_SERVER_VERIFY },
	{ "verify", true, NULL, HAPROXY_SERVER_VERIFY, HAPROXY_SERVER_NO_VERIFY },
	{ "send-proxy|send-proxy-v2|send-proxy-v2-ssl|send-proxy-v2-ssl-cn", false, NULL,
	  HAPROXY_SERVER_SEND_PROXY, 0 },
	{ "no-send-proxy|no-send-proxy-v2|no-send-proxy-v2-ssl|no-send-proxy-v2-ssl-cn", false,
	  NULL, 0, HAPROXY_SERVER_SEND_PROXY },
	{ "check-send-proxy", false, NULL, HAPROXY_SERVER_CHECK_SEND_PROXY, 0 },
	{ "addr|port", true, NULL, HAPROXY_SERVER_CHECK_ELSEWHERE, 0 },
	{ "maxconn|minconn", true, NULL, 0, 0 },
	/* Their values can look like options. */
	{ "cookie|agent-send|check-sni|verifyhost|namespace|guid|hash-key", true, NULL, 0, 0 },
};

struct model_reader {
	struct arena *arena;
	struct haproxy_model *model;
	struct haproxy_proxy *proxies; /* the model's, with room for all */
	const struct haproxy_proxy *last_defaults;
	struct map named_defaults; /* to indexes into `proxies` */
	struct vec sections; /* struct haproxy_section */
	struct vec binds; /* of the current proxy */
	struct vec servers; /* the same */
	bool has_stats_line; /* the same */
};

static void haproxy_model_add_line(const struct haproxy_words *words, const char *file,
				   size_t number, struct arena *arena, struct vec *lines)
{
	struct bytes text = { 0 };
	for (size_t i = 0; i < words->count; i++) {
		bytes_append(&text, " ", i > 0);
		bytes_append_string(&text, words->items[i]);
	}
	VEC_ADD(lines, struct haproxy_line,
		.words = arena_copy(arena, words->items, words->count + 1, sizeof(const char *)),
		.count = words->count, .text = arena_take(arena, &text), .file = file,
		.number = number, .unknown = words->unknown,
		.is_conditional = words->is_conditional);
}

static void haproxy_model_read_lines(struct haproxy_conf *conf, const struct haproxy_file *file,
				     struct arena *arena, struct vec *lines)
{
	struct bytes copy = { 0 };
	struct haproxy_words words;
	size_t number = 0;
	LINES_FOREACH (line, (struct slice){ file->text, file->len }) {
		number++;
		bytes_reset(&copy);
		bytes_append(&copy, line.s, line.len);
		if (haproxy_conf_line(conf, copy.data, &words))
			haproxy_model_add_line(&words, file->name, number, arena, lines);
	}
	bytes_done(&copy);
}

static bool haproxy_model_is_modifier(const struct haproxy_line *line)
{
	return line->count > 1 && text_is_choice("no|default", line->words[0]);
}

enum haproxy_setting haproxy_model_classify(const struct haproxy_line *line)
{
	const char *const *words = line->words + haproxy_model_is_modifier(line);
	for (size_t i = 0; i < ARRAY_SIZE(setting_rows); i++) {
		const char *arguments = setting_rows[i].arguments;
		if (text_is_choice(setting_rows[i].keywords, words[0]) &&
		    (arguments == NULL || text_is_choice(arguments, words[1])))
			return setting_rows[i].setting;
	}
	return HAPROXY_SETTING_COUNT;
}

const char *haproxy_model_value(const struct haproxy_proxy *proxy, enum haproxy_setting setting)
{
	const struct haproxy_line *line = proxy->settings[setting];
	return line == NULL ? NULL : line->words[line->count - 1];
}

const char *haproxy_model_option(const struct haproxy_line *line, const char *option)
{
	for (size_t i = line->count - 1; i > 1; i--) {
		if (strcmp(line->words[i - 1], option) == 0)
			return line->words[i];
	}
	return NULL;
}

static const struct option_row *haproxy_model_find_option(const char *const *words)
{
	for (const struct option_row *row = option_rows;
	     row < option_rows + ARRAY_SIZE(option_rows); row++) {
		if (text_is_choice(row->words, words[0]) && (!row->has_value || words[1] != NULL) &&
		    (row->values == NULL || text_is_choice(row->values, words[1])))
			return row;
	}
	return NULL;
}

static void haproxy_model_read_options(struct haproxy_server *server, const char *const *words)
{
	for (; *words != NULL; words++) {
		const struct option_row *row = haproxy_model_find_option(words);
		if (row == NULL)
			continue;
		server->options = (server->options & ~row->clears) | row->sets;
		if (strcmp(words[0], "port") == 0)
			num_i64(words[1], 1, UINT16_MAX, &server->check_port);
		else if (strcmp(words[0], "maxconn") == 0)
			num_i64(words[1], 0, INT32_MAX, &server->maxconn);
		else if (strcmp(words[0], "minconn") == 0)
			num_i64(words[1], 0, INT32_MAX, &server->minconn);
		words += row->has_value;
	}
}

/* "5" or "3-7". Whatever else it is, a template is meant for several servers. */
static size_t haproxy_model_count_slots(const char *range, int64_t *first)
{
	int64_t last;
	*first = 1;
	const char *dash = strchr(range, '-');
	if (dash != NULL && !num_i64_bytes(range, (size_t)(dash - range), 0, INT32_MAX, first))
		return 2;
	if (!num_i64(dash == NULL ? range : dash + 1, *first, INT32_MAX, &last))
		return 2;
	return (size_t)(last - *first + 1);
}

/* "server NAME ADDRESS OPTION...", "server-template PREFIX RANGE ADDRESS OPTION..." */
static void haproxy_model_read_server(struct model_reader *r, struct haproxy_proxy *proxy,
				      const struct haproxy_line *line)
{
	struct haproxy_server server = proxy->default_server;
	server.is_template = strcmp(line->words[0], "server-template") == 0;
	const size_t address = server.is_template ? 3 : 2;
	if (line->count <= address)
		return;
	server.line = line;
	server.name = line->words[1];
	server.address = line->words[address];
	server.slots = server.is_template
			       ? haproxy_model_count_slots(line->words[2], &server.first_slot)
			       : 1;
	haproxy_model_read_options(&server, line->words + address + 1);
	/* "{{ host }}" is three words. */
	proxy->is_uncertain |= (line->unknown & ~(UINT64_C(1) << address)) != 0 ||
			       text_is_choice("{{|<%=", server.address);
	VEC_PUSH(&r->servers, struct haproxy_server, server);
}

/* The word at `index` is "ADDRESS,ADDRESS", and options follow it. */
static void haproxy_model_read_bind(struct model_reader *r, const struct haproxy_line *line,
				    size_t index)
{
	const char *const *options = line->words + index + 1;
	const size_t count = line->count - index - 1;
	struct haproxy_bind bind = {
		.line = line,
		.is_transparent = text_is_among(options, count, "transparent"),
		.is_tls = text_is_among(options, count, "ssl"),
		.accepts_proxy = text_is_among(options, count, "accept-proxy"),
	};
	char *rest = arena_strdup(r->arena, line->words[index]);
	while ((bind.address = strsep(&rest, ",")) != NULL) {
		if (*bind.address != '\0')
			VEC_PUSH(&r->binds, struct haproxy_bind, bind);
	}
}

static void haproxy_model_read_stats(struct model_reader *r, struct haproxy_stats_page *page,
				     const char *name, const char *value)
{
	if (!r->has_stats_line)
		*page = (struct haproxy_stats_page){ .uri = DEFAULT_STATS_URI };
	r->has_stats_line = true;
	if (strcmp(name, "uri") == 0)
		page->uri = value;
	else if (strcmp(name, "auth") == 0)
		page->login = text_or(page->login, value);
	else if (strcmp(name, "scope") == 0)
		page->is_scoped = true;
}

static void haproxy_model_read_setting(struct haproxy_proxy *proxy, const struct haproxy_line *line)
{
	const enum haproxy_setting setting = haproxy_model_classify(line);
	if (setting == HAPROXY_SETTING_COUNT)
		return;
	proxy->is_uncertain |= setting == HAPROXY_MODE && line->unknown != 0;
	proxy->is_uncertain |= setting != HAPROXY_CHECK && strlen(line->text) > REPEATED_LEN_MAX;
	if (!haproxy_model_is_modifier(line))
		proxy->settings[setting] = line;
	else if (strcmp(line->words[0], "no") == 0 || proxy->defaults == NULL)
		proxy->settings[setting] = NULL;
	else
		proxy->settings[setting] = proxy->defaults->settings[setting];
}

static void haproxy_model_read_proxy_line(struct model_reader *r, struct haproxy_proxy *proxy,
					  const struct haproxy_line *line)
{
	const char *keyword = line->words[0];
	proxy->is_uncertain |= line->is_conditional || (line->unknown & 1) != 0;
	if (text_is_choice("server|server-template", keyword)) {
		haproxy_model_read_server(r, proxy, line);
	} else if (strcmp(keyword, "default-server") == 0) {
		proxy->default_server.defaults = line;
		proxy->is_uncertain |= line->unknown != 0;
		haproxy_model_read_options(&proxy->default_server, line->words + 1);
	} else if (strcmp(keyword, "bind") == 0 && line->count > 1) {
		haproxy_model_read_bind(r, line, 1);
	} else if (strcmp(keyword, "stats") == 0 && line->count > 1) {
		haproxy_model_read_stats(r, &proxy->page, line->words[1], line->words[2]);
	} else {
		haproxy_model_read_setting(proxy, line);
	}
}

/* Those that a section names, else the last ones before it. */
static const struct haproxy_proxy *haproxy_model_find_defaults(const struct model_reader *r,
							       const struct haproxy_line *head)
{
	const size_t named = map_get(&r->named_defaults, haproxy_model_option(head, "from"));
	if (named != MAP_NONE)
		return &r->proxies[named];
	return strcmp(head->words[0], "defaults") == 0 ? NULL : r->last_defaults;
}

static struct haproxy_proxy haproxy_model_begin_proxy(const struct model_reader *r,
						      struct haproxy_section section)
{
	const struct haproxy_line *head = section.head;
	struct haproxy_proxy proxy = { .name = "",
				       .section = section,
				       .defaults = haproxy_model_find_defaults(r, head),
				       .is_uncertain = r->model->is_template ||
						       head->is_conditional || head->unknown != 0 };
	if (text_is_choice("frontend|listen", head->words[0]))
		proxy.kind |= HAPROXY_FRONTEND;
	if (text_is_choice("backend|listen", head->words[0]))
		proxy.kind |= HAPROXY_BACKEND;
	if (head->count > 1 && strcmp(head->words[1], "from") != 0)
		proxy.name = head->words[1];
	proxy.is_uncertain |= strlen(proxy.name) > REPEATED_LEN_MAX;
	if (proxy.defaults == NULL)
		return proxy;
	memcpy(proxy.settings, proxy.defaults->settings, sizeof(proxy.settings));
	proxy.page = proxy.defaults->page;
	proxy.default_server = proxy.defaults->default_server;
	proxy.is_uncertain |= proxy.defaults->is_uncertain;
	return proxy;
}

static void haproxy_model_add_proxy(struct model_reader *r, struct haproxy_section section)
{
	struct haproxy_model *model = r->model;
	const size_t index = model->proxy_count++;
	struct haproxy_proxy *proxy = &r->proxies[index];
	*proxy = haproxy_model_begin_proxy(r, section);
	r->has_stats_line = false;
	/* Up to HAProxy 1.5: "listen stats :1936". */
	if ((proxy->kind & HAPROXY_FRONTEND) != 0 && section.head->count == 3)
		haproxy_model_read_bind(r, section.head, 2);
	for (size_t i = 0; i < section.line_count; i++)
		haproxy_model_read_proxy_line(r, proxy, &section.lines[i]);

	const char *mode = text_or(haproxy_model_value(proxy, HAPROXY_MODE), "tcp");
	proxy->is_http = strcmp(mode, "http") == 0;
	proxy->forwards = text_is_choice("http|tcp", mode);
	proxy->is_disabled = same_text(haproxy_model_value(proxy, HAPROXY_STATE), "disabled");
	proxy->bind_count = r->binds.count;
	proxy->binds = vec_move(&r->binds, sizeof(struct haproxy_bind), r->arena);
	proxy->server_count = r->servers.count;
	proxy->servers = vec_move(&r->servers, sizeof(struct haproxy_server), r->arena);
	model->has_binds |= proxy->bind_count > 0;
	if ((proxy->kind & HAPROXY_BACKEND) != 0)
		map_add(&model->backends, proxy->name, index);
	if (proxy->kind != HAPROXY_DEFAULTS)
		return;
	model->has_defaults = true;
	r->last_defaults = proxy;
	map_set(&r->named_defaults, proxy->name, index);
}

static bool haproxy_model_is_proxy(const struct haproxy_line *head)
{
	return head != NULL && text_is_choice("defaults|frontend|backend|listen", head->words[0]);
}

static void haproxy_model_read_sections(struct model_reader *r)
{
	const struct haproxy_model *model = r->model;
	for (size_t at = 0; at < model->line_count;) {
		struct haproxy_section section = { .head = NULL };
		if (haproxy_conf_is_section(model->lines[at].words[0]))
			section.head = &model->lines[at++];
		section.lines = model->lines + at;
		for (;
		     at < model->line_count && !haproxy_conf_is_section(model->lines[at].words[0]);
		     at++)
			section.line_count++;
		if (haproxy_model_is_proxy(section.head))
			haproxy_model_add_proxy(r, section);
		else
			VEC_PUSH(&r->sections, struct haproxy_section, section);
	}
}

/* Reads what holds for the whole process. Returns the number of proxies. */
static size_t haproxy_model_read_global(struct haproxy_model *model, struct arena *arena)
{
	struct vec sockets = { 0 };
	size_t proxies = 0;
	for (size_t i = 0; i < model->line_count; i++) {
		const struct haproxy_line *line = &model->lines[i];
		const char *keyword = line->words[0];
		proxies += haproxy_model_is_proxy(line);
		model->has_global |= strcmp(keyword, "global") == 0;
		model->is_template |= haproxy_conf_is_template_line(keyword);
		if (strcmp(keyword, "ssl-server-verify") == 0)
			model->skips_verification =
				line->is_conditional || !same_text(line->words[1], "required");
		if (line->count > 2 && strcmp(keyword, "stats") == 0 &&
		    strcmp(line->words[1], "socket") == 0)
			VEC_PUSH(&sockets, const struct haproxy_line *, line);
	}
	model->socket_count = sockets.count;
	model->sockets = vec_give(&sockets, sizeof(const struct haproxy_line *), arena);
	return proxies;
}

const struct haproxy_model *haproxy_model_read(const struct haproxy_file *files, size_t count,
					       const struct bytes *environment, struct arena *arena)
{
	struct haproxy_model *model = arena_alloc(arena, sizeof(*model));
	struct vec lines = { 0 };
	struct haproxy_conf *conf =
		environment == NULL ? haproxy_conf_new(arena, NULL, 0)
				    : haproxy_conf_new(arena, environment->data, environment->len);
	for (size_t i = 0; i < count; i++)
		haproxy_model_read_lines(conf, &files[i], arena, &lines);
	haproxy_conf_free(conf);
	model->line_count = lines.count;
	model->lines = vec_give(&lines, sizeof(struct haproxy_line), arena);

	struct model_reader r = { .arena = arena, .model = model };
	r.proxies = arena_array(arena, haproxy_model_read_global(model, arena), sizeof(*r.proxies));
	model->proxies = r.proxies;
	haproxy_model_read_sections(&r);
	model->section_count = r.sections.count;
	model->sections = vec_give(&r.sections, sizeof(struct haproxy_section), arena);
	map_give(&model->backends, arena);
	map_done(&r.named_defaults);
	vec_done(&r.binds);
	vec_done(&r.servers);
	return model;
}

const struct haproxy_model *haproxy_model_of_text(const char *text, size_t len, struct arena *arena)
{
	return haproxy_model_read(&(struct haproxy_file){ NULL, text, len }, 1, NULL, arena);
}

const struct haproxy_proxy *haproxy_model_find_backend(const struct haproxy_model *model,
						       const char *name)
{
	return MAP_FIND(&model->backends, name, model->proxies);
}

bool haproxy_model_lacks_ca(const struct haproxy_model *model, const struct haproxy_server *server)
{
	const unsigned options = server->options;
	return (options & (HAPROXY_SERVER_SSL | HAPROXY_SERVER_CHECK_SSL)) != 0 &&
	       (options & (HAPROXY_SERVER_CA_FILE | HAPROXY_SERVER_NO_VERIFY)) == 0 &&
	       ((options & HAPROXY_SERVER_VERIFY) != 0 || !model->skips_verification);
}
