/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks that each port in haproxy.cfg routes its clients where it should, and exposes nothing
 * more. */

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/review/haproxy_walk.h"
#include "diagnosis/review/list.h"

#define HTTP_PORT  80
#define HTTPS_PORT 443

/* Lines that neither respond to a client nor turn one away. Any other line may. */
static const char passive_lines[] =
	"bind |mode |option |no |timeout |log|maxconn |backlog |acl |description |capture |"
	"compression |unique-id-|id |balance |retries |hash-type |cookie |http-check |tcp-check |"
	"http-response |http-request set-header |http-request add-header |http-request del-header |"
	"http-request capture |tcp-request inspect-delay |reqadd |rspadd ";

/* Whether a proxy has other lines than passive ones and those with these prefixes. */
static bool haproxy_frontends_has_rules(const struct haproxy_proxy *proxy, const char *ignored)
{
	for (size_t i = 0; i < proxy->section.line_count; i++) {
		const char *text = proxy->section.lines[i].text;
		if (!text_has_prefix_of(passive_lines, text) && !text_has_prefix_of(ignored, text))
			return true;
	}
	return false;
}

/* Only named defaults can have rules. */
static bool haproxy_frontends_may_inherit_rules(const struct haproxy_proxy *proxy)
{
	return proxy->defaults != NULL && *proxy->defaults->name != '\0';
}

static void haproxy_frontends_judge_route(struct haproxy_walk *walk,
					  const struct haproxy_proxy *proxy)
{
	const struct haproxy_line *const *set = proxy->settings;
	if (proxy->bind_count == 0 || set[HAPROXY_DEFAULT_BACKEND] != NULL ||
	    set[HAPROXY_FORWARDING] != NULL || set[HAPROXY_MONITOR_URI] != NULL ||
	    (proxy->is_http && proxy->page.uri != NULL) ||
	    haproxy_frontends_may_inherit_rules(proxy) ||
	    haproxy_frontends_has_rules(proxy, "enabled"))
		return;
	struct review *review = walk->review;
	const bool is_listen = proxy->kind == HAPROXY_LISTEN;
	const struct haproxy_risk risk = {
		.subject = proxy->name,
		.text = review_text(review, "%s leads nowhere", haproxy_walk_title(review, proxy)),
		.line = proxy->section.head,
		.evidence =
			review_text(review, "it binds %s, but has no %s and no rule that responds",
				    proxy->binds[0].address, is_listen ? "server" : "backend"),
		.remedy = is_listen ? "add its servers or remove it, then reload HAProxy"
				    : "add a default_backend or remove it, then reload HAProxy",
	};
	haproxy_walk_report(walk, &risk);
}

void haproxy_frontends_check_routes(struct review *review)
{
	haproxy_walk_all(review, haproxy_frontends_judge_route);
}

/* An address without its family's prefix, and with "*" for all of IPv4. */
static const char *haproxy_frontends_normalize(struct review *review, const char *address)
{
	if (text_has_prefix_of("ipv4@|tcp@|tcp4@|ip@", address))
		address = strchr(address, '@') + 1;
	const char *port = strrchr(address, ':');
	if (port == address || text_has_prefix(address, "0.0.0.0:"))
		return review_text(review, "*%s", port);
	return address;
}

/* The kernel prefers a specific address to a wildcard, so only equal ones compete. */
static void haproxy_frontends_judge_binds(struct haproxy_walk *walk,
					  const struct haproxy_proxy *proxy)
{
	struct review *review = walk->review;
	const size_t index = (size_t)(proxy - walk->model->proxies);
	for (size_t i = 0; i < proxy->bind_count; i++) {
		const struct haproxy_line *line = proxy->binds[i].line;
		if (line->unknown != 0 || strchr(proxy->binds[i].address, ':') == NULL)
			continue;
		const char *address = haproxy_frontends_normalize(review, proxy->binds[i].address);
		const char *process = text_or(haproxy_model_option(line, "process"),
					      haproxy_model_value(proxy, HAPROXY_PROCESS));
		const char *key = arena_printf(review->arena, "%s %.64s %.64s %.64s", address,
					       text_or(haproxy_model_option(line, "interface"), ""),
					       text_or(haproxy_model_option(line, "namespace"), ""),
					       text_or(process, ""));
		const struct haproxy_proxy *owner =
			&walk->model->proxies[map_add_or_get(&walk->seen, key, index)];
		if (owner == proxy)
			continue;
		const char *other = haproxy_walk_title(review, owner);
		const struct haproxy_risk risk = {
			.subject = address,
			.text = review_text(review, "%s and %s both bind %s", other,
					    haproxy_walk_title(review, proxy), address),
			.line = line,
			.evidence = review_text(review, "%s is at %s", other,
						haproxy_walk_location(walk, owner->section.head)),
			.remedy = "merge them into one frontend with use_backend rules, or change "
				  "one address",
		};
		haproxy_walk_report(walk, &risk);
	}
}

void haproxy_frontends_check_binds(struct review *review)
{
	haproxy_walk_all(review, haproxy_frontends_judge_binds);
}

/* A bind on the HTTPS port whose bytes all go to one backend as they are, or NULL. */
static const struct haproxy_bind *
haproxy_frontends_find_passthrough(const struct haproxy_proxy *proxy)
{
	if (proxy->is_http ||
	    haproxy_frontends_has_rules(proxy, "default_backend |server|default-server |stick"))
		return NULL;
	for (size_t i = 0; i < proxy->bind_count; i++) {
		const struct haproxy_bind *bind = &proxy->binds[i];
		if (haproxy_walk_port(bind->address) == HTTPS_PORT && !bind->is_tls &&
		    bind->line->unknown == 0)
			return bind;
	}
	return NULL;
}

/* The first server on the HTTP port that has, or lacks, the option "ssl"; or NULL. */
static const struct haproxy_server *
haproxy_frontends_find_plain(const struct haproxy_proxy *backend, bool has_ssl)
{
	for (size_t i = 0; i < backend->server_count; i++) {
		const struct haproxy_server *server = &backend->servers[i];
		if (haproxy_walk_port(server->address) == HTTP_PORT &&
		    (server->options & HAPROXY_SERVER_DISABLED) == 0 &&
		    ((server->options & HAPROXY_SERVER_SSL) != 0) == has_ssl)
			return server;
	}
	return NULL;
}

static void haproxy_frontends_judge_passthrough(struct haproxy_walk *walk,
						const struct haproxy_proxy *proxy)
{
	struct review *review = walk->review;
	const struct haproxy_bind *bind = haproxy_frontends_find_passthrough(proxy);
	const char *target = haproxy_model_value(proxy, HAPROXY_DEFAULT_BACKEND);
	const struct haproxy_proxy *backend =
		target == NULL ? proxy : haproxy_model_find_backend(walk->model, target);
	if (bind == NULL || backend == NULL || backend->is_uncertain)
		return;
	/* Many frontends can share a large backend. */
	if (!map_add(&walk->seen, backend->name, 0))
		return;
	const struct haproxy_server *server = haproxy_frontends_find_plain(backend, false);
	if (server == NULL)
		return;
	const struct haproxy_risk risk = {
		.subject = proxy->name,
		.text = review_text(review, "%s passes TLS from port 443 to port 80",
				    haproxy_walk_title(review, proxy)),
		.line = bind->line,
		.evidence =
			review_text(review, "%s has no ssl, and server %s/%s is %s", bind->address,
				    backend->name, server->name, server->address),
		.remedy = "send it to the servers' TLS port, or add ssl and crt to the bind line",
	};
	haproxy_walk_report(walk, &risk);
}

static void haproxy_frontends_judge_tls(struct haproxy_walk *walk,
					const struct haproxy_proxy *proxy)
{
	haproxy_frontends_judge_passthrough(walk, proxy);
	const struct haproxy_server *server = haproxy_frontends_find_plain(proxy, true);
	if (server == NULL)
		return;
	struct review *review = walk->review;
	const char *subject = review_text(review, "%s/%s", proxy->name, server->name);
	const struct haproxy_risk risk = {
		.subject = subject,
		.text = review_text(review, "HAProxy uses TLS for port 80 of server %s", subject),
		.line = server->line,
		.evidence = review_text(review, "%s has the option ssl", server->address),
		.remedy = "use the server's TLS port, or remove ssl",
	};
	haproxy_walk_report(walk, &risk);
}

void haproxy_frontends_check_tls(struct review *review)
{
	haproxy_walk_all(review, haproxy_frontends_judge_tls);
}

/* A "stats admin" line whose condition always holds, or NULL. Also NULL if a rule guards the page. */
static const struct haproxy_line *
haproxy_frontends_find_open_admin(const struct haproxy_proxy *proxy)
{
	const struct haproxy_line *admin = NULL;
	for (size_t i = 0; i < proxy->section.line_count; i++) {
		const struct haproxy_line *line = &proxy->section.lines[i];
		if (text_has_prefix(line->text, "stats http-request "))
			return NULL;
		if (text_is_choice("stats admin if TRUE|stats admin unless FALSE|"
				   "stats admin if { always_true }",
				   line->text))
			admin = line;
	}
	if (admin == NULL || haproxy_frontends_may_inherit_rules(proxy) ||
	    haproxy_frontends_has_rules(proxy, "stats |server|default_backend |use_backend |"
					       "monitor-uri |http-request use-service "))
		return NULL;
	return admin;
}

/* Whether a socket accepts any client on any of the host's addresses. */
static bool haproxy_frontends_is_public(struct review *review, const char *address,
					const struct haproxy_line *line)
{
	return text_has_prefix_of("*:|:::|[::]:|ipv6@:",
				  haproxy_frontends_normalize(review, address)) &&
	       haproxy_model_option(line, "interface") == NULL &&
	       haproxy_model_option(line, "crt-list") == NULL &&
	       !same_text(haproxy_model_option(line, "verify"), "required");
}

static void haproxy_frontends_judge_sockets(struct haproxy_walk *walk)
{
	for (size_t i = 0; i < walk->model->socket_count; i++) {
		const struct haproxy_line *line = walk->model->sockets[i];
		const char *address = line->words[2];
		if (line->is_conditional || line->unknown != 0 ||
		    !same_text(haproxy_model_option(line, "level"), "admin") ||
		    !haproxy_frontends_is_public(walk->review, address, line))
			continue;
		const struct haproxy_risk risk = {
			.subject = address,
			.text = review_text(walk->review,
					    "stats socket %s allows admin commands without a login",
					    address),
			.line = line,
			.evidence = "it has level admin, and binds all addresses",
			.remedy = "use a Unix socket, or bind it to 127.0.0.1",
		};
		haproxy_walk_report(walk, &risk);
	}
}

static void haproxy_frontends_judge_admin(struct haproxy_walk *walk,
					  const struct haproxy_proxy *proxy)
{
	struct review *review = walk->review;
	const struct haproxy_line *admin = haproxy_frontends_find_open_admin(proxy);
	if (map_add(&walk->seen, "global", 0))
		haproxy_frontends_judge_sockets(walk);
	if (admin == NULL || !proxy->is_http || proxy->page.login != NULL)
		return;
	for (size_t i = 0; i < proxy->bind_count; i++) {
		const struct haproxy_bind *bind = &proxy->binds[i];
		if (!haproxy_frontends_is_public(review, bind->address, bind->line))
			continue;
		const struct haproxy_risk risk = {
			.subject = proxy->name,
			.text = review_text(review, "%s allows stats admin without a login",
					    haproxy_walk_title(review, proxy)),
			.line = admin,
			.evidence = review_text(review, "it binds %s, and has no stats auth",
						bind->address),
			.remedy = "add stats auth, or use: stats admin if LOCALHOST",
		};
		haproxy_walk_report(walk, &risk);
	}
}

void haproxy_frontends_check_admin(struct review *review)
{
	haproxy_walk_all(review, haproxy_frontends_judge_admin);
}
