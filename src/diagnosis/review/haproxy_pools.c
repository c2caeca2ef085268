/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Checks that each backend in haproxy.cfg can talk to its servers, and survives the loss of one. */

#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/text.h"
#include "diagnosis/review/haproxy_walk.h"
#include "diagnosis/review/list.h"
#include "model/profile.h"

#define HTTPS_PORT 443

/* It responds to an HTTP request with status 200 and a hint. */
#define MONGODB_PORT 27017

/* Each of these can take a dead server out. */
#define WATCHED \
	(HAPROXY_SERVER_CHECK | HAPROXY_SERVER_TRACK | HAPROXY_SERVER_AGENT | \
	 HAPROXY_SERVER_OBSERVE | HAPROXY_SERVER_RESOLVERS)

/* In `seen`: a rule or a script computes the name of a backend. No backend has this name. */
#define ANY_BACKEND " "

static bool haproxy_pools_has_line(const struct haproxy_proxy *proxy, const char *prefixes)
{
	for (size_t i = 0; i < proxy->section.line_count; i++) {
		if (text_has_prefix_of(prefixes, proxy->section.lines[i].text))
			return true;
	}
	return false;
}

/* Not a spare slot, an address that rules set, or a socket of the next stage on the same host. */
static bool haproxy_pools_is_member(const struct haproxy_server *server)
{
	return (server->options & (HAPROXY_SERVER_DISABLED | HAPROXY_SERVER_WEIGHTLESS)) == 0 &&
	       !text_has_prefix_of("0.0.0.0|*|:|/|unix@|abns|uxst@|sockpair@|fd@|rhttp@",
				   server->address);
}

static void haproxy_pools_list_targets(struct haproxy_walk *walk)
{
	map_add(&walk->seen, "", 0);
	if (!walk->model->has_binds)
		map_add(&walk->seen, ANY_BACKEND, 0);
	for (size_t i = 0; i < walk->model->line_count; i++) {
		const struct haproxy_line *line = &walk->model->lines[i];
		if (text_has_prefix_of("filter spoe|lua-load", line->text))
			map_add(&walk->seen, ANY_BACKEND, 0);
		if (!text_has_prefix_of("use_backend |default_backend ", line->text) ||
		    line->count < 2)
			continue;
		const bool is_computed =
			strchr(line->words[1], '%') != NULL || (line->unknown & 2) != 0;
		map_add(&walk->seen, is_computed ? ANY_BACKEND : line->words[1], 0);
	}
}

/* Whether clients may reach a backend. */
static bool haproxy_pools_is_used(struct haproxy_walk *walk, const struct haproxy_proxy *proxy)
{
	if (walk->seen.used == 0)
		haproxy_pools_list_targets(walk);
	return proxy->bind_count > 0 || map_get(&walk->seen, ANY_BACKEND) != MAP_NONE ||
	       map_get(&walk->seen, proxy->name) != MAP_NONE;
}

/* A lone server has no replacement, nor has a backup server or one that a use-server rule picks. */
static void haproxy_pools_judge_checks(struct haproxy_walk *walk, const struct haproxy_proxy *proxy)
{
	struct review *review = walk->review;
	const char **names = arena_array(review->arena, proxy->server_count, sizeof(*names));
	const struct haproxy_line *first = NULL;
	size_t count = 0;
	size_t members = 0;
	size_t unchecked = 0;
	size_t slots = 0;
	for (size_t i = 0; i < proxy->server_count; i++) {
		const struct haproxy_server *server = &proxy->servers[i];
		slots += server->slots;
		if (!haproxy_pools_is_member(server))
			continue;
		members += server->slots;
		if ((server->options & (WATCHED | HAPROXY_SERVER_BACKUP)) != 0)
			continue;
		first = first == NULL ? server->line : first;
		names[count++] = server->name;
		unchecked += server->slots;
	}
	if (slots > 0)
		map_add(&review->judged_pools, review_text(review, "%s %zu", proxy->name, slots),
			0);
	if (first == NULL || members < 2 || haproxy_pools_has_line(proxy, "use-server "))
		return;
	const struct haproxy_risk risk = {
		.subject = proxy->name,
		.text = review_text(review, "backend %s has no health check for %s", proxy->name,
				    review_names(review, names, count)),
		.line = first,
		.evidence =
			review_text(review, "%zu of %zu servers have no check", unchecked, members),
		.remedy = "add \"check\" to the server lines, then reload HAProxy",
		.is_minor = !haproxy_pools_is_used(walk, proxy),
	};
	haproxy_walk_report(walk, &risk);
}

void haproxy_pools_find_unchecked(struct review *review)
{
	haproxy_walk_all(review, haproxy_pools_judge_checks);
}

/* Whether the effective check passes as soon as a port is open or speaks TLS. */
static bool haproxy_pools_is_shallow(const struct haproxy_proxy *proxy, const char *type)
{
	return strcmp(type, "ssl-hello-chk") == 0 ||
	       (strcmp(type, "tcp-check") == 0 &&
		!haproxy_pools_has_line(proxy, "tcp-check expect "));
}

/* To replace the check of the defaults is usual, but two in one section are a mistake. */
static void haproxy_pools_judge_override(struct haproxy_walk *walk,
					 const struct haproxy_proxy *proxy)
{
	const struct haproxy_line *last = proxy->settings[HAPROXY_CHECK];
	const struct haproxy_line *lost = NULL;
	bool is_checked = false;
	for (size_t i = 0; i < proxy->server_count; i++)
		is_checked |= (proxy->servers[i].options & HAPROXY_SERVER_CHECK) != 0;
	for (size_t i = 0; last != NULL && i < proxy->section.line_count; i++) {
		const struct haproxy_line *line = &proxy->section.lines[i];
		if (haproxy_model_classify(line) == HAPROXY_CHECK &&
		    !text_is_choice("option|tcp-check|ssl-hello-chk", line->words[1]) &&
		    strcmp(line->words[1], last->words[1]) != 0)
			lost = line;
	}
	if (lost == NULL || !is_checked)
		return;
	struct review *review = walk->review;
	const struct haproxy_risk risk = {
		.subject = proxy->name,
		.text = review_text(review, "option %s replaces option %s in %s", last->words[1],
				    lost->words[1], haproxy_walk_title(review, proxy)),
		.line = last,
		.evidence = review_text(review, "only the last check counts, not that on line %zu",
					lost->number),
		.remedy = strcmp(last->words[1], "ssl-hello-chk") == 0
				  ? "remove option ssl-hello-chk; to check over TLS, give the "
				    "servers "
				    "check-ssl with ca-file or verify none"
				  : "remove one of the two options, then reload HAProxy",
		.is_minor = !haproxy_pools_is_shallow(proxy, last->words[1]) ||
			    !haproxy_pools_is_used(walk, proxy),
	};
	haproxy_walk_report(walk, &risk);
}

void haproxy_pools_check_overridden(struct review *review)
{
	haproxy_walk_all(review, haproxy_pools_judge_override);
}

/* A server's address and options, without those that merely tell it from others. */
static const char *haproxy_pools_describe(const struct haproxy_server *server, struct arena *arena)
{
	struct bytes text = { 0 };
	const struct haproxy_line *line = server->line;
	bytes_printf(&text, "%s %zu", server->address,
		     server->defaults == NULL ? 0 : server->defaults->number);
	for (size_t i = 3; i < line->count; i++) {
		if (text_is_choice("cookie|id|weight|guid", line->words[i]))
			i++;
		else
			bytes_printf(&text, " %s", line->words[i]);
	}
	return arena_take(arena, &text);
}

/* As in a posted file: "10.x.x.x". */
static bool haproxy_pools_is_masked(const char *address)
{
	return strcasestr(address, "xx") != NULL || strcasestr(address, ".x.") != NULL ||
	       strcasestr(address, ".x:") != NULL;
}

/* With other options, such as a second check port or SNI, an address may appear twice on purpose.
 * A name may resolve to several. */
static void haproxy_pools_judge_addresses(struct haproxy_walk *walk,
					  const struct haproxy_proxy *proxy)
{
	struct review *review = walk->review;
	struct map known = { 0 };
	if (proxy->server_count < 2 || haproxy_pools_has_line(proxy, "use-server "))
		return;
	for (size_t i = 0; i < proxy->server_count; i++) {
		const struct haproxy_server *server = &proxy->servers[i];
		if (server->is_template || server->line->unknown != 0 ||
		    haproxy_pools_is_masked(server->address) || !haproxy_pools_is_member(server) ||
		    (server->options & HAPROXY_SERVER_RESOLVERS) != 0)
			continue;
		const struct haproxy_server *original = &proxy->servers[map_add_or_get(
			&known, haproxy_pools_describe(server, review->arena), i)];
		if (original == server)
			continue;
		const struct haproxy_risk risk = {
			.subject = review_text(review, "%s/%s", proxy->name, server->name),
			.text = review_text(review, "servers %s and %s of %s have the same address",
					    original->name, server->name, proxy->name),
			.line = server->line,
			.evidence = review_text(review, "%s is also on line %zu", server->address,
						original->line->number),
			.remedy = "correct the address or remove the server, then reload HAProxy",
			.is_minor = !haproxy_pools_is_used(walk, proxy),
		};
		haproxy_walk_report(walk, &risk);
		break;
	}
	map_done(&known);
}

void haproxy_pools_check_addresses(struct review *review)
{
	haproxy_walk_all(review, haproxy_pools_judge_addresses);
}

/* Without a port of its own, a server gets the one that the client has connected to. */
static int haproxy_pools_port(const struct haproxy_proxy *proxy,
			      const struct haproxy_server *server)
{
	if (server->line->unknown != 0 || !haproxy_pools_is_member(server))
		return -1;
	return haproxy_walk_port(strchr(server->address, ':') == NULL && proxy->bind_count == 1
					 ? proxy->binds[0].address
					 : server->address);
}

/* The application that usually has a port, if it does not speak HTTP there; or NULL. */
static const char *haproxy_pools_find_non_http(int port)
{
	/* The profiles of these have no flag for it, or also have a port for HTTP. */
	static const int others[] = { 389, 636, 993, 2181, 5672, 6379, 9042, 11211 };
	const struct profile *profile = port > 0 ? profile_of_port(port) : NULL;
	bool is_other =
		profile_has(profile, PROFILE_DATABASE) || profile_has(profile, PROFILE_GREETS);
	for (size_t i = 0; i < ARRAY_SIZE(others); i++)
		is_other |= port == others[i];
	return profile != NULL && is_other ? profile->name : NULL;
}

static bool haproxy_pools_is_checked_in_place(const struct haproxy_server *server)
{
	return (server->options & (HAPROXY_SERVER_CHECK | HAPROXY_SERVER_CHECK_ELSEWHERE)) ==
	       HAPROXY_SERVER_CHECK;
}

/* What shows that a server does not speak plain HTTP, or NULL. */
static const char *haproxy_pools_find_protocol(struct review *review,
					       const struct haproxy_proxy *proxy,
					       const struct haproxy_server *server, bool uses_tls)
{
	const struct haproxy_line *check = proxy->settings[HAPROXY_CHECK];
	const int port = haproxy_pools_port(proxy, server);
	const char *name = haproxy_pools_find_non_http(port);
	if (name != NULL || (port == HTTPS_PORT && !uses_tls))
		return review_text(review, "server %s has port %d, the usual one for %s",
				   server->name, port, text_or(name, "TLS"));
	if (check != NULL && haproxy_pools_is_checked_in_place(server) &&
	    text_is_choice("mysql-check|pgsql-check|redis-check|smtpchk|ldap-check",
			   check->words[1]))
		return review_text(review, "server %s is checked with option %s", server->name,
				   check->words[1]);
	return NULL;
}

static void haproxy_pools_judge_mode(struct haproxy_walk *walk, const struct haproxy_proxy *proxy)
{
	struct review *review = walk->review;
	const struct haproxy_line *mode = proxy->settings[HAPROXY_MODE];
	for (size_t i = 0; proxy->is_http && mode != NULL && i < proxy->server_count; i++) {
		const struct haproxy_server *server = &proxy->servers[i];
		const char *evidence = haproxy_pools_find_protocol(
			review, proxy, server, (server->options & HAPROXY_SERVER_SSL) != 0);
		if (evidence == NULL)
			continue;
		const bool is_tls = haproxy_pools_port(proxy, server) == HTTPS_PORT;
		const struct haproxy_risk risk = {
			.subject = proxy->name,
			.text = review_text(review,
					    "%s is in HTTP mode, but its servers seem to expect %s",
					    haproxy_walk_title(review, proxy),
					    is_tls ? "TLS" : "another protocol"),
			.line = server->line,
			.evidence = review_text(review, "%s; mode http is on %s", evidence,
						haproxy_walk_location(walk, mode)),
			.remedy = is_tls ? "add ssl and ca-file to the server lines, or use mode "
					   "tcp to pass TLS through"
					 : "set mode tcp there and in its frontend, then reload "
					   "HAProxy",
			.is_minor = !haproxy_pools_is_used(walk, proxy),
		};
		haproxy_walk_report(walk, &risk);
		return;
	}
}

void haproxy_pools_check_mode(struct review *review)
{
	haproxy_walk_all(review, haproxy_pools_judge_mode);
}

/* Whether rules may send an HTTP check elsewhere, or accept an error. */
static bool haproxy_pools_has_check_rules(const struct haproxy_proxy *proxy)
{
	for (; proxy != NULL; proxy = proxy->defaults) {
		if (haproxy_pools_has_line(proxy, "http-check connect|http-check expect"))
			return true;
	}
	return false;
}

/* In HTTP mode, haproxy_pools_judge_mode() reports the same servers. */
static void haproxy_pools_judge_http_check(struct haproxy_walk *walk,
					   const struct haproxy_proxy *proxy)
{
	const struct haproxy_line *check = proxy->settings[HAPROXY_CHECK];
	struct review *review = walk->review;
	if (proxy->is_http || check == NULL || strcmp(check->words[1], "httpchk") != 0 ||
	    haproxy_pools_has_check_rules(proxy))
		return;
	for (size_t i = 0; i < proxy->server_count; i++) {
		const struct haproxy_server *server = &proxy->servers[i];
		const int port = haproxy_pools_port(proxy, server);
		const bool uses_tls =
			(server->options & (HAPROXY_SERVER_SSL | HAPROXY_SERVER_CHECK_SSL)) != 0;
		const char *evidence = haproxy_pools_find_protocol(review, proxy, server, uses_tls);
		if (evidence == NULL || !haproxy_pools_is_checked_in_place(server) ||
		    port == MONGODB_PORT)
			continue;
		const struct haproxy_risk risk = {
			.subject = proxy->name,
			.text = review_text(review, "%s sends plain HTTP checks to port %d",
					    haproxy_walk_title(review, proxy), port),
			.line = server->line,
			.evidence = review_text(review, "%s; option httpchk is on %s", evidence,
						haproxy_walk_location(walk, check)),
			.remedy = port == HTTPS_PORT ? "add check-ssl to the server lines, with "
						       "ca-file or verify none"
						     : "give the server lines the port of an HTTP "
						       "check, or use a check for their protocol",
			.is_minor = !haproxy_pools_is_used(walk, proxy),
		};
		haproxy_walk_report(walk, &risk);
		return;
	}
}

void haproxy_pools_check_http_checks(struct review *review)
{
	haproxy_walk_all(review, haproxy_pools_judge_http_check);
}
