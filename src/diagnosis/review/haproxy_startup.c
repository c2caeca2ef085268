/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds settings that pass `haproxy -c` today, but can prevent a later start or leave a server
 * without an address. */

#include <ctype.h>
#include <string.h>

#include "base/text.h"
#include "diagnosis/review/haproxy_walk.h"
#include "diagnosis/review/list.h"
#include "model/names.h"

/* Whether an address has a host name that may fail to resolve. That of an SRV record begins with
 * "_", and is not resolved at startup. */
static bool haproxy_startup_needs_lookup(const char *address)
{
	char host[NAMES_MAX];
	if (text_has_prefix_of("ipv4@|ipv6@|tcp@|tcp4@|tcp6@", address))
		address = strchr(address, '@') + 1;
	if (!address_host(address, host, sizeof(host)) || strpbrk(host, ":@") != NULL)
		return false;
	/* A posted file can mask an address, as in "10.0.x.x". */
	return isalnum((unsigned char)host[0]) && host[strspn(host, "0123456789.xX*")] != '\0' &&
	       !text_is_choice("localhost|localhost.localdomain", host);
}

/* Source: srv_iterate_initaddr() in HAProxy's server.c. */
static bool haproxy_startup_has_fallback(const struct haproxy_server *server)
{
	if ((server->options & HAPROXY_SERVER_INIT_ADDR) != 0)
		return (server->options & HAPROXY_SERVER_INIT_FALLBACK) != 0;
	return (server->options & HAPROXY_SERVER_RESOLVERS) != 0;
}

static void haproxy_startup_judge_lookups(struct haproxy_walk *walk,
					  const struct haproxy_proxy *proxy)
{
	struct review *review = walk->review;
	if (haproxy_model_is_fragment(walk->model))
		return;
	for (size_t i = 0; i < proxy->server_count && walk->seen.used == 0; i++) {
		const struct haproxy_server *server = &proxy->servers[i];
		if (server->line->unknown != 0 || haproxy_startup_has_fallback(server) ||
		    !haproxy_startup_needs_lookup(server->address))
			continue;
		const struct haproxy_risk risk = {
			.subject = "init-addr",
			.key = review_text(review, "%s/%s", proxy->name, server->name),
			.text = "HAProxy cannot start if a server's host name does not resolve",
			.line = server->line,
			.evidence =
				review_text(review, "%s/%s is %s, and has no init-addr with none",
					    proxy->name, server->name, server->address),
			.remedy = "unless the names are in /etc/hosts, add \"default-server "
				  "init-addr "
				  "last,libc,none\", and resolvers so that HAProxy retries",
		};
		haproxy_walk_report(walk, &risk);
		map_add(&walk->seen, risk.key, 0);
	}
}

void haproxy_startup_check_lookups(struct review *review)
{
	haproxy_walk_all(review, haproxy_startup_judge_lookups);
}

/* The names in bind, log and peer lines are also resolved at startup, but are usually in /etc/hosts. */
static void haproxy_startup_judge_fixed(struct haproxy_walk *walk,
					UNUSED const struct haproxy_proxy *proxy)
{
	if (!map_add(&walk->seen, "", 0))
		return;
	for (size_t i = 0; i < walk->model->line_count; i++) {
		const struct haproxy_line *line = &walk->model->lines[i];
		if (strcmp(line->words[0], "nameserver") != 0 || line->count < 3 ||
		    line->unknown != 0 || line->is_conditional ||
		    !haproxy_startup_needs_lookup(line->words[2]))
			continue;
		const struct haproxy_risk risk = {
			.subject = "nameserver",
			.text = "HAProxy cannot start if a name server's own name does not resolve",
			.line = line,
			.evidence = review_text(walk->review,
						"it has %s, and init-addr applies only to servers",
						line->words[2]),
			.remedy = "use an IP address, or put the name in /etc/hosts",
		};
		haproxy_walk_report(walk, &risk);
	}
}

void haproxy_startup_check_fixed(struct review *review)
{
	haproxy_walk_all(review, haproxy_startup_judge_fixed);
}

static void haproxy_startup_judge_unresolved(struct haproxy_walk *walk,
					     const struct haproxy_proxy *proxy)
{
	const unsigned options =
		HAPROXY_SERVER_INIT_NONE | HAPROXY_SERVER_RESOLVERS | HAPROXY_SERVER_DISABLED;
	struct review *review = walk->review;
	if (haproxy_model_is_fragment(walk->model))
		return;
	for (size_t i = 0; i < proxy->server_count; i++) {
		const struct haproxy_server *server = &proxy->servers[i];
		/* Without a port, the word may be a stray one before the address. */
		if (server->line->unknown != 0 || strchr(server->address, ':') == NULL ||
		    (server->options & options) != HAPROXY_SERVER_INIT_NONE ||
		    !haproxy_startup_needs_lookup(server->address))
			continue;
		const struct haproxy_risk risk = {
			.subject = proxy->name,
			.text = review_text(review, "HAProxy never resolves server %s/%s",
					    proxy->name, server->name),
			.line = server->line,
			.evidence = review_text(review, "%s has init-addr none, and no resolvers",
						server->address),
			.remedy =
				"add resolvers to the server line, or use init-addr last,libc,none",
		};
		haproxy_walk_report(walk, &risk);
	}
}

void haproxy_startup_check_unresolved(struct review *review)
{
	haproxy_walk_all(review, haproxy_startup_judge_unresolved);
}

/* HAProxy gives each address of a name to one server of a backend, whatever their ports. With equal
 * ports, that is the purpose. Source: resolv_get_ip_from_response() in its resolvers.c. */
static void haproxy_startup_judge_shared(struct haproxy_walk *walk,
					 const struct haproxy_proxy *proxy)
{
	const unsigned options =
		HAPROXY_SERVER_RESOLVERS | HAPROXY_SERVER_DUP_IP | HAPROXY_SERVER_DISABLED;
	struct review *review = walk->review;
	struct map hosts = { 0 };
	for (size_t i = 0; i < proxy->server_count; i++) {
		const struct haproxy_server *server = &proxy->servers[i];
		if (server->line->unknown != 0 ||
		    (server->options & options) != HAPROXY_SERVER_RESOLVERS ||
		    !haproxy_startup_needs_lookup(server->address))
			continue;
		const char *host = review_text(review, "%.*s", (int)strcspn(server->address, ":"),
					       server->address);
		const struct haproxy_server *first =
			&proxy->servers[map_add_or_get(&hosts, host, i)];
		if (strcmp(first->address, server->address) == 0)
			continue;
		const struct haproxy_risk risk = {
			.subject = proxy->name,
			.text = review_text(
				review, "servers %s and %s of %s compete for the addresses of %s",
				first->name, server->name, proxy->name, host),
			.line = server->line,
			.evidence = review_text(review,
						"the name is also on line %zu, with another port",
						first->line->number),
			.remedy = "add \"resolve-opts allow-dup-ip\" to both server lines, then "
				  "reload HAProxy",
		};
		haproxy_walk_report(walk, &risk);
	}
	map_done(&hosts);
}

void haproxy_startup_check_shared(struct review *review)
{
	haproxy_walk_all(review, haproxy_startup_judge_shared);
}

static bool haproxy_startup_is_certain(const struct haproxy_line *line)
{
	return line->unknown == 0 && !line->is_conditional;
}

static void haproxy_startup_report_name(struct haproxy_walk *walk, const char *subject,
					const struct haproxy_line *first,
					const struct haproxy_line *second)
{
	const struct haproxy_risk risk = {
		.subject = subject,
		.text = review_text(walk->review, "HAProxy 3.3 refuses the duplicate name of %s %s",
				    second->words[0], subject),
		.line = second,
		.evidence = review_text(walk->review, "%s %s is on %s", first->words[0],
					first->words[1], haproxy_walk_location(walk, first)),
		.remedy = "rename one of the two before you upgrade",
	};
	haproxy_walk_report(walk, &risk);
}

/* Unless one of the two has an ID, `haproxy -c` already refuses them. */
static void haproxy_startup_judge_servers(struct haproxy_walk *walk,
					  const struct haproxy_proxy *proxy)
{
	struct map names = { 0 };
	for (size_t i = 0; i < proxy->server_count; i++) {
		const struct haproxy_server *server = &proxy->servers[i];
		if (server->is_template || !haproxy_startup_is_certain(server->line))
			continue;
		const struct haproxy_server *first =
			&proxy->servers[map_add_or_get(&names, server->name, i)];
		if (first == server || (haproxy_model_option(first->line, "id") == NULL &&
					haproxy_model_option(server->line, "id") == NULL))
			continue;
		const char *subject = review_text(walk->review, "%s/%s", proxy->name, server->name);
		haproxy_startup_report_name(walk, subject, first->line, server->line);
	}
	map_done(&names);
}

/* Source: cfg_parse_listen() in HAProxy's cfgparse-listen.c. Two defaults sections can share a
 * name, and every version refuses two frontends or two backends that do. */
static void haproxy_startup_judge_names(struct haproxy_walk *walk,
					const struct haproxy_proxy *proxy)
{
	const struct haproxy_proxy *proxies = walk->model->proxies;
	if (*proxy->name == '\0' || !haproxy_startup_is_certain(proxy->section.head))
		return;
	const struct haproxy_proxy *first =
		&proxies[map_add_or_get(&walk->seen, proxy->name, (size_t)(proxy - proxies))];
	if (first->kind != proxy->kind && (first->kind & proxy->kind) == 0)
		haproxy_startup_report_name(walk, proxy->name, first->section.head,
					    proxy->section.head);
	haproxy_startup_judge_servers(walk, proxy);
}

void haproxy_startup_check_names(struct review *review)
{
	haproxy_walk_sections(review, haproxy_startup_judge_names);
}
