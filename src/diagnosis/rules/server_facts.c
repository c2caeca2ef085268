/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Explains why an HAProxy server is down, from its health check and its unit or container. */

#include "diagnosis/rules/server_facts.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/rules/proxy_views.h"
#include "model/inventory/links.h"
#include "model/names.h"
#include "model/network/daemon_use.h"
#include "model/network/network.h"
#include "model/profile.h"
#include "model/units/error_text.h"
#include "model/units/services.h"
#include "model/units/triage.h"

const char *server_facts_evidence(struct rule_context *ctx, size_t at)
{
	const struct cluster_proxy *proxy = &ctx->cluster->proxies[at];
	const char *check = proxy_views_check_text(ctx, proxy->row);
	const char *admin = proxy->state == NULL || proxy->state->admin == 0
				    ? ""
				    : rules_text(ctx, " admin_state=%" PRIu32, proxy->state->admin);
	return rules_words(ctx, "HAProxy on ", proxy->instance, ": ", proxy->row->proxy, "/",
			   proxy->row->name, " status=\"", text_or(proxy->row->status, "?"), "\"",
			   admin, check[0] == '\0' ? "" : " check: ", check);
}

int64_t server_facts_since_ms(const struct rule_context *ctx, const struct hap_row *row)
{
	int64_t span_ms = clock_span_ms(row->numbers[HAP_LASTCHG]);
	return span_ms < 0 || span_ms > ctx->now_ms ? -1 : ctx->now_ms - span_ms;
}

const char *server_facts_check_port(struct rule_context *ctx, const struct cluster_proxy *server)
{
	if (server->state != NULL && server->state->check_port > 0)
		return rules_text(ctx, "%" PRId64, server->state->check_port);
	const int port = names_address_port(server->row->texts[HAP_ADDR]);
	return port < 0 ? NULL : rules_text(ctx, "%d", port);
}

#define HTTP_STATUS_MOST 599

/* The login of the host that runs a server's checks, or NULL. Others may not reach its network. */
static const char *server_facts_checker(const struct rule_context *ctx,
					const struct cluster_proxy *server)
{
	const struct network_host *host = network_find_host(ctx->cluster, server->instance);
	return host == NULL ? NULL : host->login;
}

static bool server_facts_expects_proxy_header(const struct rule_context *ctx,
					      const struct cluster_proxy *server)
{
	const struct network_proxy *conf =
		network_find_proxy(ctx->cluster, server->instance, server->row->proxy);
	return conf != NULL && (conf->check & CHECK_SENDS_PROXY) != 0;
}

static const struct remedy_step *server_facts_curl_step(struct rule_context *ctx,
							const struct cluster_proxy *server,
							const char *options, const char *url)
{
	const char *checker = server_facts_checker(ctx, server);
	return server_facts_expects_proxy_header(ctx, server)
		       ? rules_look_on(ctx, checker, "curl", options, "--haproxy-protocol", url)
		       : rules_look_on(ctx, checker, "curl", options, url);
}

/* The command that repeats a check which got an answer: by HTTP if its code is an HTTP status, with TLS if HAProxy uses it
 * for the server. A database counts each further attempt as an error of this host, and blocks it in the end. */
static const struct remedy_step *server_facts_answer_step(struct rule_context *ctx,
							  const struct cluster_proxy *proxy,
							  const char *host, const char *at_host)
{
	const struct hap_row *server = proxy->row;
	const struct network_proxy *conf =
		network_find_proxy(ctx->cluster, proxy->instance, server->proxy);
	const char *text = server->texts[HAP_LAST_CHK];
	bool secured = server->numbers[HAP_TLS_SESSIONS] > 0;
	const char *url = rules_words(ctx, secured ? "https://" : "http://", at_host,
				      conf == NULL ? "/" : text_or(conf->check_uri, "/"));
	const char *checker = server_facts_checker(ctx, proxy);
	bool by_http = server->numbers[HAP_CHECK_CODE] <= HTTP_STATUS_MOST;
	const struct cluster_service *service =
		proxy->service == 0 ? NULL : &ctx->cluster->services[proxy->service - 1];
	const struct profile *profile =
		service == NULL || service->is_http ? NULL : service->profile;
	/* A database does not speak HTTP on its own port. */
	if (service_check_address(proxy, ctx->scratch) == NULL &&
	    (profile_has(profile, PROFILE_SINGLE_WRITER) || profile_has(profile, PROFILE_DATABASE)))
		by_http = false;
	/* An HTTP check of a TCP service often goes to another port, which statistics do not show. */
	if (by_http && same_text(server->texts[HAP_MODE], "tcp") && proxy->state == NULL &&
	    conf == NULL)
		return advice_keep(
			ctx->arena,
			REMEDY_LOOK(
				ctx->arena, checker,
				"find out whether the check uses another port, and repeat it there",
				"grep", "-nw", rules_words(ctx, "server *", server->name),
				DAEMON_USE_HAPROXY_FILE));
	if (by_http)
		return server_facts_curl_step(ctx, proxy, secured ? "-ik" : "-i", url);
	return error_text_kind(text) == REASON_HOST_BLOCKED
		       ? rules_run(ctx, REMEDY_RISK_STOPS, host, "mysqladmin", "flush-hosts")
		       : NULL;
}

const struct remedy_step *server_facts_check_step(struct rule_context *ctx, size_t at)
{
	const struct cluster_proxy *server = &ctx->cluster->proxies[at];
	const char *address = server->row->texts[HAP_ADDR];
	const char *port = server_facts_check_port(ctx, server);
	char host[NAMES_MAX];
	char key[ADDRESS_KEY_SIZE];
	if (port == NULL || !address_host(address, host, sizeof(host)) || !address_key(host, key))
		return NULL;
	const char *checker = server_facts_checker(ctx, server);
	const char *status = server->row->texts[HAP_CHECK_STATUS];
	const char *at_host = rules_words(
		ctx, strchr(host, ':') == NULL ? host : rules_words(ctx, "[", host, "]"), ":",
		port);
	/* openssl cannot send the PROXY header. curl shows the handshake, whatever protocol follows. */
	if (text_has_prefix(status, "L6") && server_facts_expects_proxy_header(ctx, server))
		return server_facts_curl_step(ctx, server, "-vkm10",
					      rules_words(ctx, "https://", at_host, "/"));
	if (text_has_prefix(status, "L6"))
		return rules_look_on(ctx, checker, "openssl", "s_client", "-connect", at_host);
	if (same_text(status, "L7STS"))
		return server_facts_answer_step(ctx, server, host, at_host);
	return rules_look_on(ctx, checker, "nc", "-zvw3", host, port);
}

bool server_facts_is_set_by_agent(const struct hap_row *row)
{
	return text_contains(row->status, "(agent)");
}

bool server_facts_is_refused(const struct hap_row *row)
{
	const char *result = row->texts[HAP_LAST_CHK];
	return text_contains(result, "Connection refused") && !server_facts_is_set_by_agent(row);
}

/* "container nova_api on ctl2 exited 3m ago"; NULL if it just runs, which explains nothing. */
static const char *server_facts_unit_text(struct rule_context *ctx,
					  const struct node_service *service, const char *node,
					  bool is_rejected, bool is_suspended)
{
	char ago[64] = "";
	const bool is_up = !service_is_down(service);
	const bool is_listening = is_up && service->found == SERVICE_LISTENS;
	if (is_listening && !is_rejected && !is_suspended)
		return NULL;
	if (!is_up && service->since_ms > 0 && service->since_ms <= ctx->now_ms)
		clock_ago(ctx->now_ms - service->since_ms, ago, sizeof(ago));
	const char *when = "";
	if (ago[0] != '\0' && same_text(service->active, "activating"))
		when = rules_words(ctx, " (last change ", ago, " ", clock_ago_word(), ")");
	else if (ago[0] != '\0')
		when = rules_words(ctx, " ", ago, " ", clock_ago_word());
	if (is_rejected && is_listening)
		when = " but failing its health check";
	const char *state = service_state_text(service);
	const char *child = profile_child_of_unit(service->unit);
	if (child != NULL && service->found != SERVICE_LISTENS && service->shares.count > 0 &&
	    is_up)
		state = rules_words(ctx, "is up, but ", child, " is not running");
	/* systemd calls a unit active while its process is stopped by a signal. */
	if (is_suspended && is_up) {
		state = "is suspended";
		when = "";
	}
	return rules_words(ctx, service->container == NULL ? "unit " : "container ",
			   service_name(service, ctx->arena), " on ", node,
			   service->found == SERVICE_GUESSED ? " (guessed from its name) " : " ",
			   state, when);
}

static void server_facts_add_cause(struct rule_context *ctx, struct problem *problem,
				   const char *text)
{
	if (text == NULL)
		return;
	problem->statement.why = text_is_empty(problem->statement.why)
					 ? text
					 : rules_words(ctx, problem->statement.why, "; ", text);
}

/* A unit such as xinetd is not the server, so its host does not name it for a closed port. */
static void server_facts_add_launcher(struct rule_context *ctx, struct problem *problem,
				      const struct cluster_proxy *server)
{
	struct server_link link = links_of_server(ctx->cluster, server);
	if (!links_is_missing(link.listener))
		links_of_check(ctx->cluster, server, &link);
	if (!links_is_missing(link.listener) || !links_is_down(link.owner) ||
	    link.owner->daemon->shared_unit != SHARED_UNIT_LAUNCHER ||
	    link.owner->daemon->unit == NULL)
		return;
	server_facts_add_cause(ctx, problem,
			       rules_words(ctx, "the port was last served by ",
					   link.owner->daemon->unit, " on ",
					   link.owner->host->name));
}

void server_facts_add_unit(struct rule_context *ctx, struct problem *problem, size_t row)
{
	const struct cluster_proxy *server = &ctx->cluster->proxies[row];
	if (ctx->cluster->links != NULL)
		server_facts_add_launcher(ctx, problem, server);
	/* A unit that serves other HAProxys is not at fault. */
	if (server->node == CLUSTER_NONE ||
	    services_source(ctx->cluster->snapshot, ctx->cluster->nodes[server->node].name) ==
		    NULL ||
	    proxy_views_is_unreachable(ctx, row))
		return;
	const struct reason reason = triage_server(ctx->cluster, server, ctx->now_ms, ctx->arena);
	const struct node_service *service = reason.unit;
	problem->reason = arena_copy(ctx->arena, &reason, 1, sizeof(reason));
	if (service == NULL || reason.kind == REASON_UNREACHABLE)
		return;
	if (service->closed)
		server_facts_add_cause(
			ctx, problem,
			rules_words(ctx, "nothing is listening on ", service->address));
	if (reason.kind == REASON_PORT_TAKEN && reason.subject != NULL)
		server_facts_add_cause(ctx, problem,
				       rules_words(ctx, reason.text, " on ", reason.node));
	else if (reason.text != NULL)
		problem->statement.reason = reason.text;
	if (service->pacemaker || service_name(service, ctx->scratch) == NULL)
		return;
	const bool is_rejected = server->row->state == HAP_STATE_DOWN &&
				 !hap_is_turning(server->row) && reason.kind != REASON_FILTERED &&
				 reason.kind != REASON_DETACHED;
	const struct network_listener *listener = network_find_listener(ctx->cluster, server);
	const bool is_suspended = listener != NULL && listener->state == LISTENER_SUSPENDED;
	server_facts_add_cause(
		ctx, problem,
		server_facts_unit_text(ctx, service, reason.node, is_rejected, is_suspended));
	if (reason.kind == REASON_KEPT_STOPPED)
		server_facts_add_cause(ctx, problem,
				       rules_words(ctx, "something keeps stopping it, ",
						   stops_pace_text(&service->stopped, ctx->arena)));
	if (service->found != SERVICE_LISTENS && service->shares.count > 0 &&
	    profile_child_of_unit(service->unit) == NULL)
		server_facts_add_cause(
			ctx, problem, rules_words(ctx, "it listens on ", service->shares.items[0]));
}

const char *server_facts_publish_step(struct rule_context *ctx, const char *backend)
{
	return rules_words(ctx, "to give the backend clients, run \"publish backend ", backend,
			   "\" on the HAProxy socket");
}
