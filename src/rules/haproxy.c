/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on backends, servers and limits. A server that is down is listed below its cause: its node, its backend that is down
 * or degraded, or the server that it tracks. */

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "model/names.h"
#include "network/network.h"
#include "placement/place.h"
#include "rules/context.h"
#include "rules/down_addresses.h"
#include "rules/list.h"
#include "rules/proxy_views.h"
#include "rules/resource_facts.h"
#include "rules/server_units.h"
#include "rules/service_path.h"
#include "wording/sentence.h"

static const struct hap_row *haproxy_row(const struct rule_context *ctx, const struct sighting *s)
{
	return ctx->cluster->proxies[s->row].row;
}

/* "haproxy:ctl1: api/web1 status="DOWN 1/2" L4CON, Connection refused". */
static const char *haproxy_row_evidence(struct rule_context *ctx, size_t at)
{
	const struct cluster_proxy *proxy = &ctx->cluster->proxies[at];
	const char *check = rules_check_words(ctx, proxy->row);
	const char *admin = proxy->state == NULL || proxy->state->admin == 0
				    ? ""
				    : rules_text(ctx, " admin_state=%" PRIu32, proxy->state->admin);
	return rules_words(ctx, "haproxy:", proxy->instance, ": ", proxy->row->proxy, "/",
			   proxy->row->name, " status=\"", text_or(proxy->row->status, "?"), "\"",
			   admin, check[0] == '\0' ? "" : " check: ", check);
}

/* The time at which the state began, or -1. HAProxy counts the seconds since then. */
static int64_t haproxy_row_since(const struct rule_context *ctx, const struct hap_row *row)
{
	int64_t span_ms = clock_span_ms(row->numbers[HAP_LASTCHG]);
	return span_ms < 0 || span_ms > ctx->now_ms ? -1 : ctx->now_ms - span_ms;
}

/* The port of a server's check: the server's own unless HAProxy reports another. NULL: it has none. */
static const char *haproxy_checked_port(struct rule_context *ctx,
					const struct cluster_proxy *server)
{
	if (server->state != NULL && server->state->check_port > 0)
		return rules_text(ctx, "%" PRId64, server->state->check_port);
	const char *address = server->row->texts[HAP_ADDR];
	const char *port = address == NULL ? NULL : strrchr(address, ':');
	bool is_number =
		port != NULL && port[1] != '\0' && port[1 + strspn(port + 1, "0123456789")] == '\0';
	return is_number ? port + 1 : NULL;
}

#define HTTP_STATUS_MOST 599

/* The command that repeats a check which got an answer: by HTTP if its code is an HTTP status, with TLS if HAProxy uses it
 * for the server. A database counts each further attempt as an error of this host, and blocks it in the end. */
static const char *haproxy_answer_command(struct rule_context *ctx,
					  const struct cluster_proxy *proxy, const char *host,
					  const char *at_host)
{
	const struct hap_row *server = proxy->row;
	const struct network_proxy *conf =
		network_find_proxy(ctx->cluster, proxy->instance, server->proxy);
	const char *words = server->texts[HAP_LAST_CHK];
	bool secured = server->numbers[HAP_TLS_SESSIONS] > 0;
	const char *url = rules_words(ctx, secured ? "https://" : "http://", at_host,
				      conf == NULL ? "/" : text_or(conf->check_uri, "/"));
	bool by_http = server->numbers[HAP_CHECK_CODE] <= HTTP_STATUS_MOST;
	if (by_http && conf != NULL && (conf->check & CHECK_SENDS_PROXY) != 0)
		return rules_command(ctx, "curl", secured ? "-ik" : "-i", "--haproxy-protocol",
				     url);
	if (by_http)
		return rules_command(ctx, "curl", secured ? "-ik" : "-i", url);
	return words != NULL && strstr(words, "flush-hosts") != NULL
		       ? rules_command(ctx, "ssh", host, "mysqladmin", "flush-hosts")
		       : NULL;
}

/* The command that repeats the check. If the check got as far as TLS or HTTP, the port is open. */
static const char *haproxy_check_command(struct rule_context *ctx, size_t at)
{
	const struct cluster_proxy *server = &ctx->cluster->proxies[at];
	const char *address = server->row->texts[HAP_ADDR];
	const char *port = haproxy_checked_port(ctx, server);
	char host[NAMES_MAX];
	char key[ADDRESS_KEY_SIZE];
	if (address == NULL || port == NULL || !address_host(address, host, sizeof(host)) ||
	    !address_key(host, key))
		return NULL;
	const char *status = server->row->texts[HAP_CHECK_STATUS];
	const char *at_host = rules_words(
		ctx, strchr(host, ':') == NULL ? host : rules_words(ctx, "[", host, "]"), ":",
		port);
	if (status != NULL && strncmp(status, "L6", 2) == 0)
		return rules_command(ctx, "openssl", "s_client", "-connect", at_host);
	if (same_text(status, "L7STS"))
		return haproxy_answer_command(ctx, server, host, at_host);
	return rules_command(ctx, "nc", "-zv", host, port);
}

/* Why a server takes no requests, or NULL if it does. */
static const char *haproxy_down_words(struct rule_context *ctx, const struct hap_row *row)
{
	const char *code = row->texts[HAP_CHECK_STATUS];
	/* While a check runs, the text of the last one is missing. */
	if (row->state == HAP_STATE_DOWN && row->check_running == TRI_TRUE && code != NULL &&
	    row->texts[HAP_LAST_CHK] == NULL)
		return code;
	if (row->state == HAP_STATE_DOWN)
		return rules_check_words(ctx, row);
	if (row->state == HAP_STATE_NOLB && row->numbers[HAP_CHECK_CODE] > 0)
		return rules_text(ctx, "health check returned %" PRId64 ": no new sessions",
				  row->numbers[HAP_CHECK_CODE]);
	if (row->state == HAP_STATE_NOLB)
		return "health check allows no new sessions";
	return NULL;
}

/* The common reason of some servers of a backend that is down: of the regular ones, or of the backups. */
struct reason {
	const char *words; /* the text of all checks; "": they differ; NULL: they have none */
	const char *command; /* to check the first */
	size_t row; /* of the first; CLUSTER_NONE: none is down */
	size_t idle; /* in maintenance or drained */
	size_t maint;
	size_t by_agent; /* of the idle ones */
	size_t weightless; /* up, but of weight 0: they get no new clients */
	size_t nameless; /* whose name has no address: HAProxy shows them in maintenance */
	bool refused; /* one refuses connections */
	bool rejected; /* one answers its check with an error */
	const struct hap_row *first; /* of all, with an address if one has it */
	const struct hap_row *weighted; /* the first of weight 0 */
	size_t count;
};

/* The text that two checks share, or "". HAProxy reports only the code of a check that is running. */
static const char *haproxy_common_words(const char *a, const char *b)
{
	if (a == NULL || (a[0] != '\0' && text_has_prefix(b, a)))
		return b;
	return text_has_prefix(a, b) ? a : "";
}

/* HAProxy drops a state that was set by hand when the server's agent reports another. */
static bool haproxy_is_set_by_agent(const struct hap_row *row)
{
	return row->status != NULL && strstr(row->status, "(agent)") != NULL;
}

/* Whether nothing listens on the port of a server's check. */
static bool haproxy_is_refused(const struct hap_row *row)
{
	const char *result = row->texts[HAP_LAST_CHK];
	return result != NULL && strstr(result, "Connection refused") != NULL &&
	       !haproxy_is_set_by_agent(row);
}

static bool haproxy_is_rejected(const struct hap_row *row)
{
	return row->state == HAP_STATE_DOWN && !haproxy_is_set_by_agent(row) &&
	       text_is_choice("L7STS|L7RSP", row->texts[HAP_CHECK_STATUS]);
}

static void haproxy_add_reason(struct rule_context *ctx, struct reason *reason, size_t at)
{
	const struct hap_row *row = ctx->cluster->proxies[at].row;
	const char *words = haproxy_down_words(ctx, row);
	bool weightless = (row->state == HAP_STATE_UP || row->state == HAP_STATE_NO_CHECK) &&
			  !hap_gets_clients(row);
	reason->count++;
	reason->idle += row->state == HAP_STATE_MAINT || row->state == HAP_STATE_DRAIN;
	reason->maint += row->state == HAP_STATE_MAINT;
	reason->by_agent += haproxy_is_set_by_agent(row);
	reason->weightless += weightless;
	reason->nameless += hap_has_no_address(row);
	if (reason->first == NULL || !hap_has_no_address(row))
		reason->first = row;
	if (weightless)
		reason->weighted = row;
	if (words == NULL)
		return;
	reason->words = haproxy_common_words(reason->words, words);
	reason->refused = reason->refused || haproxy_is_refused(row);
	reason->rejected = reason->rejected || haproxy_is_rejected(row);
	reason->command = haproxy_check_command(ctx, at);
	reason->row = at;
}

static bool haproxy_checks_agree(const struct reason *reason)
{
	return reason->words != NULL && reason->words[0] != '\0';
}

static bool haproxy_all_refuse(const struct reason *reason)
{
	return haproxy_checks_agree(reason) && reason->refused;
}

/* Servers that refuse connections while all resources run look like a contradiction. "": they do not, or the reason is known. */
static const char *haproxy_refusal_hint(const struct rule_context *ctx, const struct problem *p,
					const struct reason *reason)
{
	if (!haproxy_all_refuse(reason) || p->said.why != NULL || !ctx->pacemaker_now ||
	    ctx->pacemaker == NULL || ctx->resources.abnormal_count > 0 ||
	    ctx->pacemaker->failure_count > 0 ||
	    ctx->cluster->counts.nodes.online != ctx->cluster->counts.nodes.total)
		return "";
	return "; Pacemaker reports no failure, so check the application and the firewall";
}

/* What to do if MySQL rejects the login of "option mysql-check" rather than being down; else NULL. By its error numbers. */
static const char *haproxy_login_advice(const struct hap_row *server)
{
	switch (server->numbers[HAP_CHECK_CODE]) {
	case 1043: /* ER_HANDSHAKE_ERROR */
	case 1251: /* ER_NOT_SUPPORTED_AUTH_MODE */
		return "MySQL is up but rejects the check's login: add post-41 to option "
		       "mysql-check, "
		       "and give its user the plugin mysql_native_password";
	case 1045: /* ER_ACCESS_DENIED_ERROR */
	case 1130: /* ER_HOST_NOT_PRIVILEGED */
		return "MySQL is up but rejects the check's login: create the user of option "
		       "mysql-check for HAProxy's hosts, without a password";
	default: return NULL;
	}
}

/* Says which server the command is about. To repeat a check that was refused shows nothing new; its node can say what listens there. */
static void haproxy_offer_check(struct rule_context *ctx, struct problem *p,
				const struct reason *reason)
{
	const struct cluster_proxy *server = &ctx->cluster->proxies[reason->row];
	const char *port = haproxy_checked_port(ctx, server);
	const char *does = "this tests server ";
	if (haproxy_all_refuse(reason) && server->node != CLUSTER_NONE && port != NULL) {
		p->command = rules_command(ctx, "ssh", ctx->cluster->nodes[server->node].name, "ss",
					   "-ltnp", "sport", "=", rules_words(ctx, ":", port));
		does = "this shows what is listening for server ";
	}
	p->otherwise = rules_words(ctx, does, rules_server_subject(ctx, server->row),
				   haproxy_refusal_hint(ctx, p, reason));
}

/* Explains why a backend is down by the checks of its servers, if they agree, with a command to check the first. Backups
 * matter only in a backend without other servers. */
static void haproxy_explain_backend(struct rule_context *ctx, size_t backend, struct problem *p)
{
	const struct cluster_proxy *all = ctx->cluster->proxies;
	/* regular servers, backups */
	struct reason reasons[2] = { { .row = CLUSTER_NONE }, { .row = CLUSTER_NONE } };
	/* A backend's row follows those of its servers. */
	for (size_t i = backend; i-- > 0 && strcmp(all[i].row->proxy, p->subject) == 0 &&
				 strcmp(all[i].instance, all[backend].instance) == 0;) {
		if (all[i].row->type == HAP_SERVER)
			haproxy_add_reason(ctx, &reasons[all[i].row->numbers[HAP_BCK] > 0], i);
	}
	const struct reason *reason = &reasons[reasons[0].count == 0];
	p->command = reason->command;
	p->said.reason = reason->words;
	p->servers_refuse = haproxy_checks_agree(reason) && reason->weightless == 0 &&
			    (reason->refused || reason->rejected);
	if (!haproxy_checks_agree(reason))
		p->said.why = "no server is available";
	if (reason->weightless == 0 && reason->row != CLUSTER_NONE) {
		rules_add_service(ctx, p, reason->row);
		rules_set_cause(ctx, p, rules_unreachable_cause(ctx, reason->row));
	}
	if (reason->weightless == 0 && same_text(p->command, reason->command))
		haproxy_offer_check(ctx, p, reason);
	if (reason->row != CLUSTER_NONE && p->command == NULL)
		p->otherwise = haproxy_login_advice(all[reason->row].row);
	if (reason->weightless > 0) {
		p->by_person = true;
		p->said.reason = NULL;
		p->said.why = reason->weightless == reason->count ? "all servers have weight 0"
								  : "all UP servers have weight 0";
		p->command = rules_command(ctx, "holter", "do", "server-weight",
					   rules_server_subject(ctx, reason->weighted), "100%");
		return;
	}
	if (reason->words != NULL || reason->idle == 0 || reason->idle < reason->count)
		return;
	if (reason->nameless == reason->count) {
		p->said.why = reason->count == 1 ? "its server's name does not resolve"
						 : "its servers' names do not resolve";
		p->otherwise = HAPROXY_ASK_NAMES;
		return;
	}
	if (reason->by_agent == reason->count) {
		p->said.why = "agent checks have disabled its servers";
		p->otherwise = "query the agents as agent-check does: nc ADDRESS AGENT-PORT";
		return;
	}
	/* The node's own tools have no command that is as short. */
	p->by_person = true;
	p->command = rules_command(ctx, "holter", "do", "server-ready",
				   rules_server_subject(ctx, reason->first));
	/* A server without an address cannot be made ready. */
	size_t others = reason->count - reason->nameless - 1;
	if (others > 0)
		p->otherwise =
			others == 1 ? "repeat for the other server"
				    : rules_text(ctx, "repeat for the other %zu servers", others);
	p->said.why = reason->maint < reason->count || reason->nameless > 0
			      ? "all servers are out of rotation"
		      : reason->count == 1 ? "its server is in maintenance"
					   : rules_text(ctx, "all %zu servers are in maintenance",
							reason->count);
}

/* Whether the resource behind a backend's servers is down, so that the backend is down in every HAProxy. */
static bool haproxy_is_resource_down(const struct rule_context *ctx, size_t backend)
{
	const uint32_t service = path_service(ctx->path, ctx->cluster->proxies[backend].row->proxy);
	const uint32_t hop =
		path_needed(ctx->path, path_needed(ctx->path, service, HOP_ROUTE), HOP_BACKEND);
	const uint32_t resource = path_needed(ctx->path, hop, HOP_RESOURCE);
	return resource != PATH_NONE && path_hop(ctx->path, resource)->state == HOP_DOWN;
}

static void haproxy_blame_read_only(struct rule_context *ctx, struct problem *p)
{
	const uint32_t service = path_service(ctx->path, p->subject);
	const uint32_t root =
		service == PATH_NONE ? PATH_NONE : path_root_cause(ctx->path, service);
	if (root == PATH_NONE || path_hop(ctx->path, root)->fault != FAULT_READ_ONLY)
		return;
	const struct statement said = path_statement(ctx->path, root);
	p->said.why = sentence_head(&said, ctx->arena);
	rules_concern(ctx, p, THING_RESOURCE,
		      rules_id(&ctx->pacemaker->resources[path_hop(ctx->path, root)->at]));
}

void rule_backend_down(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->haproxy.backends_down.count; i++) {
		const struct sighting *s = &ctx->haproxy.backends_down.items[i];
		struct problem *p = rules_add_row(ctx, s->row);
		if (p == NULL)
			continue;
		p->said = (struct statement){ .kind = "backend",
					      .name = s->subject,
					      .verb = VERB_IS,
					      .state = "down",
					      .is_down = true,
					      .then = rules_seen_in(ctx, s) };
		p->evidence = haproxy_row_evidence(ctx, s->row);
		const bool is_idle = service_path_is_served(ctx, s->subject);
		if (is_idle) {
			p->severity = SEVERITY_WARNING;
			p->kind = PROBLEM_RISK;
		}
		haproxy_explain_backend(ctx, s->row, p);
		haproxy_blame_read_only(ctx, p);
		/* It is down in the HAProxys that were not read, too, only if its resource is, or its servers refuse. */
		if ((p->by_person || !haproxy_is_resource_down(ctx, s->row)) &&
		    !rules_do_servers_refuse(ctx, p))
			p->said.state = rules_words(ctx, "down", rules_only_here(ctx));
		if (is_idle)
			p->said.state = "down in an idle HAProxy";
		p->since_ms = haproxy_row_since(ctx, haproxy_row(ctx, s));
		map_add(&ctx->haproxy.backend_problems, s->subject, rules_last(ctx));
	}
}

static const char *haproxy_row_kind(const struct hap_row *row)
{
	return row->type == HAP_FRONTEND ? "frontend"
	       : row->type == HAP_SERVER ? "server"
					 : "listener";
}

/* `effect`: what users notice, or NULL. */
static void haproxy_add_limit(struct rule_context *ctx, const struct sighting *s, const char *state,
			      const char *effect)
{
	const struct hap_row *row = haproxy_row(ctx, s);
	struct problem *p = rules_add_row(ctx, s->row);
	if (p == NULL)
		return;
	p->said = (struct statement){ .kind = haproxy_row_kind(row),
				      .name = s->subject,
				      .verb = VERB_IS,
				      .state = state,
				      .then = rules_seen_in(ctx, s) };
	if (p->said.then == NULL)
		p->said.then = effect;
	p->command = rules_clients_command(ctx, ctx->cluster->proxies[s->row].instance);
	p->otherwise = "if the traffic is legitimate, raise maxconn";
	if (row->numbers[HAP_SLIM] > 0)
		p->said.why = rules_text(ctx, "%" PRId64 " of %" PRId64 " sessions",
					 row->numbers[HAP_SCUR], row->numbers[HAP_SLIM]);
	p->evidence = rules_text(
		ctx, "haproxy:%s: %s/%s status=\"%s\" scur=%" PRId64 " slim=%" PRId64,
		ctx->cluster->proxies[s->row].instance, row->proxy, row->name,
		text_or(row->status, "?"), row->numbers[HAP_SCUR], row->numbers[HAP_SLIM]);
}

void rule_frontend_full(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->haproxy.full.count; i++)
		haproxy_add_limit(ctx, &ctx->haproxy.full.items[i], "full",
				  "new connections are waiting");
}

void rule_frontend_closed(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->haproxy.closed.count; i++) {
		const struct sighting *s = &ctx->haproxy.closed.items[i];
		const struct hap_row *row = haproxy_row(ctx, s);
		struct problem *p = rules_add_row(ctx, s->row);
		if (p == NULL)
			continue;
		p->said = (struct statement){ .kind = "frontend",
					      .name = s->subject,
					      .verb = VERB_IS_NOT,
					      .state = "accepting connections",
					      .then = rules_seen_in(ctx, s) };
		if (row->state == HAP_STATE_PAUSED)
			p->command =
				rules_command(ctx, "holter", "do", "frontend-enable", row->proxy);
		else
			p->otherwise = "it was shut down; reload HAProxy to reopen it";
		p->evidence = rules_text(ctx, "haproxy:%s: %s/FRONTEND status=\"%s\"",
					 ctx->cluster->proxies[s->row].instance, row->proxy,
					 text_or(row->status, "?"));
	}
}

/* The requests that wait in the queue of a full server or of its backend; NULL: none. */
static const char *haproxy_queue_words(struct rule_context *ctx, const struct sighting *s)
{
	size_t service = rules_service(ctx, s->row);
	const struct hap_row *row = haproxy_row(ctx, s);
	int64_t waiting = MAX(row->numbers[HAP_QCUR], 0);
	if (row->type == HAP_SERVER && service != CLUSTER_NONE) {
		size_t backend = ctx->cluster->services[service].backend_row;
		waiting = MAX(ctx->cluster->proxies[backend].row->numbers[HAP_QCUR], waiting);
	}
	return waiting == 0   ? NULL
	       : waiting == 1 ? "1 request queued"
			      : rules_text(ctx, "%" PRId64 " requests queued", waiting);
}

void rule_sessions_near(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->haproxy.near.count; i++) {
		const struct sighting *s = &ctx->haproxy.near.items[i];
		haproxy_add_limit(ctx, s, "near the session limit", haproxy_queue_words(ctx, s));
	}
}

/* Servers of a node that are down and should serve, as one HAProxy sees them. */
struct node_down {
	size_t count;
	size_t first; /* row of the first */
	bool alike; /* all checks fail in the same way */
};

struct node_servers {
	struct node_down here; /* in the HAProxy whose rows are read now */
	struct node_down most; /* in the HAProxy that has the most of them down */
};

#define NODE_SERVERS_LEAST 2 /* a single one is reported with its backend */

/* Whether a server counts for its node. A backend that is down as a whole has another cause. */
static bool haproxy_counts_for_node(const struct rule_context *ctx, size_t at)
{
	const struct cluster *c = ctx->cluster;
	enum hap_state state = c->proxies[at].row->state;
	size_t service = rules_service(ctx, at);
	return (state == HAP_STATE_UP || state == HAP_STATE_DOWN) && service != CLUSTER_NONE &&
	       c->proxies[c->services[service].backend_row].row->state != HAP_STATE_DOWN &&
	       !(state == HAP_STATE_DOWN && rules_down_by_design(ctx, service, at));
}

static void haproxy_note_down(struct rule_context *ctx, size_t at)
{
	const struct cluster_proxy *all = ctx->cluster->proxies;
	size_t node = all[at].node;
	if (all[at].row->state != HAP_STATE_DOWN || node == CLUSTER_NONE ||
	    rules_node_cause(ctx, at) != PROBLEM_NO_CAUSE || !haproxy_counts_for_node(ctx, at) ||
	    rules_unreachable_cause(ctx, at) != PROBLEM_NO_CAUSE)
		return;
	struct node_servers *servers = &ctx->haproxy.servers_of[node];
	struct node_down *here = &servers->here;
	if (here->count == 0 || all[here->first].instance != all[at].instance)
		*here = (struct node_down){ .first = at, .alike = true };
	here->alike = here->alike && same_text(all[here->first].row->texts[HAP_CHECK_STATUS],
					       all[at].row->texts[HAP_CHECK_STATUS]);
	here->count++;
	if (here->count >= servers->most.count)
		servers->most = *here;
}

/* How many servers of a node the same HAProxy checks. Stops as soon as most of them are known to be up. */
static size_t haproxy_count_checked(const struct rule_context *ctx, const struct cluster_node *node,
				    const struct node_down *down)
{
	const struct cluster_proxy *all = ctx->cluster->proxies;
	size_t checked = 0;
	for (size_t i = 0; i < node->server_count && checked < 2 * down->count; i++)
		checked += all[node->servers[i]].instance == all[down->first].instance &&
			   haproxy_counts_for_node(ctx, node->servers[i]);
	return checked;
}

/* Whether a server on the node has no check, and may be down unnoticed. */
static bool haproxy_has_unchecked(const struct rule_context *ctx, const struct cluster_node *node)
{
	for (size_t i = 0; i < node->server_count; i++) {
		if (ctx->cluster->proxies[node->servers[i]].row->state == HAP_STATE_NO_CHECK)
			return true;
	}
	return false;
}

#define PORTS_NAMED 3

/* "ports 8080 and 8081": where the node's servers that are down should listen; NULL: HAProxy does not report each port. */
static const char *haproxy_ports_words(struct rule_context *ctx, const struct cluster_node *node,
				       const struct node_down *down)
{
	const char *ports[PORTS_NAMED] = { NULL };
	size_t count = 0;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct cluster_proxy *server = &ctx->cluster->proxies[node->servers[i]];
		if (server->instance != ctx->cluster->proxies[down->first].instance ||
		    server->row->state != HAP_STATE_DOWN ||
		    !haproxy_counts_for_node(ctx, node->servers[i]))
			continue;
		/* A check can have a port of its own, which the statistics lack. */
		bool has_check_port = server->state != NULL && server->state->check_port >= 0;
		const char *port = has_check_port ? haproxy_checked_port(ctx, server) : NULL;
		if (port == NULL)
			return NULL;
		if (text_is_among(ports, count, port))
			continue;
		if (count == PORTS_NAMED)
			return rules_words(ctx, "ports ", ports[0], ", ", ports[1], " and others");
		ports[count++] = port;
	}
	if (count == 0)
		return NULL;
	const struct names names = { ports, count };
	return rules_words(ctx, count == 1 ? "port " : "ports ",
			   sentence_names_words(&names, count, ctx->arena));
}

/* Nothing listens on a port that refuses connections. The journal of systemd shows which unit has failed or was stopped
 * there. */
static void haproxy_describe_refusal(struct rule_context *ctx, struct problem *p, const char *ports)
{
	if (ports != NULL)
		p->said = (struct statement){ .name = p->subject,
					      .verb = VERB_IS,
					      .state = rules_words(ctx, "refusing connections on ",
								   ports) };
	p->command =
		rules_command(ctx, "ssh", p->subject, "journalctl", "-t", "systemd", "-n", "20");
	p->otherwise = "if it shows a stopped unit, restart that unit";
}

static void haproxy_check_node(struct rule_context *ctx, size_t n)
{
	const struct cluster_node *node = &ctx->cluster->nodes[n];
	const struct node_down *down = &ctx->haproxy.servers_of[n].most;
	if (down->count < NODE_SERVERS_LEAST)
		return;
	size_t checked = haproxy_count_checked(ctx, node, down);
	const struct hap_row *row = ctx->cluster->proxies[down->first].row;
	struct problem *p =
		checked < 2 * down->count ? rules_add(ctx, THING_NODE, node->name) : NULL;
	if (p == NULL)
		return;
	const char *check = down->alike ? rules_check_words(ctx, row) : "";
	const char *count = down->count < checked
				    ? rules_text(ctx, "%zu of %zu", down->count, checked)
			    : down->count == 2 ? "both"
					       : rules_text(ctx, "all %zu", down->count);
	const char *kind = haproxy_has_unchecked(ctx, node) ? " checked" : " backend";
	p->said = (struct statement){
		.name = node->name,
		.verb = VERB_HAS,
		.state = rules_words(ctx, count, kind, " servers down"),
		.reason = check,
	};
	p->evidence = haproxy_row_evidence(ctx, down->first);
	p->haproxy = ctx->cluster->proxies[down->first].instance;
	if (down->alike && haproxy_is_refused(row))
		haproxy_describe_refusal(ctx, p, haproxy_ports_words(ctx, node, down));
	else
		p->command = haproxy_check_command(ctx, down->first);
	rules_add_service(ctx, p, down->first);
	p->since_ms = haproxy_row_since(ctx, row);
	ctx->causes.node_servers[n] = rules_last(ctx);
}

/* Goes through all servers that are down first, then through their nodes. */
void rule_node_servers(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	if (ctx->haproxy.down.count < NODE_SERVERS_LEAST)
		return;
	if (ctx->haproxy.servers_of == NULL)
		ctx->haproxy.servers_of =
			arena_array(ctx->scratch, c->node_count, sizeof(*ctx->haproxy.servers_of));
	for (size_t i; slices_next(&ctx->slices, c->odd_proxy_count + c->node_count, &i);) {
		if (i < c->odd_proxy_count)
			haproxy_note_down(ctx, c->odd_proxies[i]);
		else
			haproxy_check_node(ctx, i - c->odd_proxy_count);
	}
}

/* Servers of a service that are down and should not be. */
struct down_servers {
	size_t count;
	size_t first; /* row of the first */
	size_t cause; /* the first cause if each has one, or PROBLEM_NO_CAUSE */
};

static struct down_servers haproxy_count_down(const struct rule_context *ctx, size_t service)
{
	const struct cluster_service *s = &ctx->cluster->services[service];
	struct down_servers down = { .cause = PROBLEM_NO_CAUSE };
	bool explained = true;
	const struct cluster *c = ctx->cluster;
	for (size_t k = rules_odd_from(ctx, s->first_server);
	     k < c->odd_proxy_count && c->odd_proxies[k] < s->first_server + s->servers_total;
	     k++) {
		size_t i = c->odd_proxies[k];
		if (c->proxies[i].row->state != HAP_STATE_DOWN ||
		    rules_down_by_design(ctx, service, i))
			continue;
		if (down.count++ == 0)
			down.first = i;
		size_t cause = rules_down_cause(ctx, i);
		explained = explained && cause != PROBLEM_NO_CAUSE;
		down.cause = down.cause == PROBLEM_NO_CAUSE ? cause : down.cause;
	}
	if (!explained)
		down.cause = PROBLEM_NO_CAUSE;
	return down;
}

/* The current rule's problem of a backend, added if it is new; NULL: the rule has reached its limit. */
static struct problem *haproxy_backend_problem(struct rule_context *ctx,
					       const struct cluster_service *s)
{
	struct problem *p = rules_add_row(ctx, s->backend_row);
	if (p == NULL)
		return rules_added(ctx, s->backend);
	map_add(&ctx->haproxy.backend_problems, s->backend, rules_last(ctx));
	return p;
}

/* The servers of a service, without free slots. */
static size_t haproxy_count_servers(const struct rule_context *ctx, const struct cluster_service *s)
{
	size_t free_slots = rules_free_slots(ctx, s->backend);
	return s->servers_total > free_slots ? s->servers_total - free_slots : 0;
}

/* With "option allbackups" a backend has the weight of all its backup servers together, else that of the first. */
static bool haproxy_shares_backups(const struct rule_context *ctx, const struct cluster_service *s)
{
	int64_t most = 0;
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct hap_row *row = ctx->cluster->proxies[i].row;
		if (hap_is_backup(row) && row->numbers[HAP_WEIGHT] > most)
			most = row->numbers[HAP_WEIGHT];
	}
	return s->backups_ready > 1 &&
	       ctx->cluster->proxies[s->backend_row].row->numbers[HAP_WEIGHT] > most;
}

/* Which servers are left if only one takes requests; NULL: several do. A server of weight 0 gets none, and is no backup. */
static const char *haproxy_left_words(struct rule_context *ctx, const struct cluster_service *s)
{
	/* If all are backups, as in TripleO, one at a time is in use by design. */
	if (s->backups == s->servers_total)
		return s->backups_ready == 1 ? "only one left" : NULL;
	if (s->servers_serving == 0 && s->backups_ready > 0)
		return haproxy_shares_backups(ctx, s)
			       ? rules_text(ctx, "%zu backup servers are handling requests",
					    s->backups_ready)
			       : "only a backup server is handling requests";
	if (s->servers_serving != 1)
		return NULL;
	if (s->backups_ready == 0)
		return "only one left";
	return s->backups_ready == 1
		       ? "one server and one backup left"
		       : rules_text(ctx, "one server and %zu backups left", s->backups_ready);
}

/* Whether users still get answers: the first question once the cause is known. NULL: they do not. */
static const struct statement *haproxy_still_up(struct rule_context *ctx,
						const struct cluster_service *s)
{
	size_t serving = s->servers_serving;
	size_t backups = s->backups;
	size_t backups_up = s->backups_ready;
	size_t wanted = s->servers_total - backups;
	bool has_slots = rules_free_slots(ctx, s->backend) > 0;
	for (size_t i = 0; has_slots && i < s->servers_total; i++) {
		const struct hap_row *row = ctx->cluster->proxies[s->first_server + i].row;
		if (!hap_has_no_address(row))
			continue;
		wanted -= !hap_is_backup(row);
		backups -= hap_is_backup(row);
	}
	if (serving + backups_up == 0)
		return NULL;
	struct statement *statement = arena_alloc(ctx->arena, sizeof(*statement));
	*statement = (struct statement){
		.kind = "backend", .name = s->backend, .verb = VERB_IS, .each = true
	};
	/* The check only shows that a server answers, which unpromoted instances do, too. */
	if (rules_lacks_primary(ctx, s->resource)) {
		statement->state = "up, but none of its servers is promoted";
		statement->each = false;
	} else if (wanted == 0) {
		statement->state =
			rules_text(ctx, "still up, with %zu of %zu servers", backups_up, backups);
	} else if (serving == 0) {
		statement->state = backups_up == 1 ? "still up, on a backup server"
						   : "still up, on backup servers";
	} else if (serving == wanted) {
		statement->state =
			rules_text(ctx, "still up, but has lost %zu of %zu backup servers",
				   backups - backups_up, backups);
	} else {
		statement->state = rules_words(ctx, "still up, with ", rules_count(ctx, serving),
					       " of ", rules_count(ctx, wanted), " servers",
					       backups_up == 0   ? ""
					       : backups_up == 1 ? " and a backup server"
								 : " and backup servers");
	}
	return statement;
}

/* Reports the servers that a service has lost, unless another HAProxy has lost more of them. */
static void haproxy_add_degraded(struct rule_context *ctx, const struct cluster_service *s,
				 struct down_servers down)
{
	const struct sighting *most = rules_sight_most(ctx, &ctx->haproxy.degraded, s->backend,
						       s->backend_row, down.count);
	struct problem *p = most == NULL ? NULL : haproxy_backend_problem(ctx, s);
	if (p == NULL)
		return;
	p->said = (struct statement){
		.kind = "backend",
		.name = s->backend,
		.verb = VERB_HAS,
		.state = rules_words(ctx, "lost ", rules_count(ctx, down.count), " of ",
				     rules_count(ctx, haproxy_count_servers(ctx, s)), " servers"),
		.why = haproxy_left_words(ctx, s),
		.then = rules_seen_in(ctx, most),
		.each = true,
	};
	/* Without quorum everything may be about to stop, and without its address nobody reaches the service. */
	if (ctx->haproxy_now && ctx->causes.no_quorum == PROBLEM_NO_CAUSE &&
	    ctx->impact.addresses_down == 0)
		p->effect = haproxy_still_up(ctx, s);
	p->evidence = haproxy_row_evidence(ctx, most->row);
	p->haproxy = ctx->cluster->proxies[most->row].instance;
	p->command = haproxy_check_command(ctx, down.first);
	if (down.cause == PROBLEM_NO_CAUSE)
		rules_add_service(ctx, p, down.first);
	/* A cause counts only if it explains the loss in every HAProxy. */
	if (most->count == 1 || down.cause == PROBLEM_NO_CAUSE)
		p->cause = PROBLEM_NO_CAUSE;
	if (most->count == 1)
		rules_set_cause(ctx, p, down.cause);
}

void rule_backend_degraded(struct rule_context *ctx)
{
	size_t count = ctx->haproxy.down.count > 0 ? ctx->cluster->service_count : 0;
	for (size_t i; slices_next(&ctx->slices, count, &i);) {
		const struct cluster_service *s = &ctx->cluster->services[i];
		if (s->servers_up + s->servers_no_check == s->servers_total ||
		    ctx->cluster->proxies[s->backend_row].row->state == HAP_STATE_DOWN)
			continue;
		struct down_servers down = haproxy_count_down(ctx, i);
		if (down.count > 0)
			haproxy_add_degraded(ctx, s, down);
	}
}

/* Whether one server takes requests, and the others are out of use on purpose. One that is down by design comes back by
 * itself, and one of unknown state proves nothing. */
static bool haproxy_is_alone(const struct rule_context *ctx, const struct cluster_service *s)
{
	size_t able = 0;
	for (size_t i = s->first_server; i < s->first_server + s->servers_total; i++) {
		const struct hap_row *row = ctx->cluster->proxies[i].row;
		if (row->state == HAP_STATE_DOWN || row->state == HAP_STATE_UNKNOWN)
			return false;
		/* A backup counts, too: it can replace the others. */
		able += hap_gets_clients(row);
	}
	return able == 1 && haproxy_count_servers(ctx, s) >= 2;
}

/* As for lost servers, only the HAProxies with the most servers out of use count. */
static void haproxy_add_margin(struct rule_context *ctx, const struct cluster_service *s)
{
	const struct sighting *most =
		rules_sight_most(ctx, &ctx->haproxy.margin, s->backend, s->backend_row,
				 haproxy_count_servers(ctx, s));
	struct problem *p = most == NULL ? NULL : haproxy_backend_problem(ctx, s);
	if (p == NULL)
		return;
	p->said = (struct statement){
		.kind = "backend",
		.name = s->backend,
		.verb = VERB_HAS,
		.state = rules_text(ctx, "only one of %zu servers in rotation",
				    haproxy_count_servers(ctx, s)),
		.then = rules_seen_in(ctx, most),
		.each = true,
	};
	p->evidence = haproxy_row_evidence(ctx, most->row);
	p->haproxy = ctx->cluster->proxies[most->row].instance;
}

void rule_backend_margin(struct rule_context *ctx)
{
	for (size_t i; slices_next(&ctx->slices, ctx->cluster->service_count, &i);) {
		const struct cluster_service *s = &ctx->cluster->services[i];
		if (s->servers_serving + s->backups_ready == 1 && haproxy_is_alone(ctx, s) &&
		    (rules_added(ctx, s->backend) != NULL ||
		     rules_find(&ctx->haproxy.backend_problems, s->backend) == PROBLEM_NO_CAUSE))
			haproxy_add_margin(ctx, s);
	}
}

void rule_server_started(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	size_t count = ctx->pacemaker_now ? ctx->haproxy.down.count : 0;
	for (size_t i; slices_next(&ctx->slices, count, &i);) {
		const struct sighting *s = &ctx->haproxy.down.items[i];
		size_t service = rules_service(ctx, s->row);
		size_t node = c->proxies[s->row].node;
		if (service == CLUSTER_NONE || node == CLUSTER_NONE ||
		    c->services[service].resource == CLUSTER_NONE ||
		    ctx->causes.node_lost[node] != PROBLEM_NO_CAUSE ||
		    rules_down_by_design(ctx, service, s->row))
			continue;
		size_t resource = c->services[service].resource;
		enum pcmk_role role = placement_role(ctx->cluster, resource, c->nodes[node].name);
		if (role != PCMK_ROLE_STARTED && role != PCMK_ROLE_PROMOTED &&
		    role != PCMK_ROLE_UNPROMOTED)
			continue;
		struct problem *p = rules_add_row(ctx, s->row);
		if (p == NULL)
			continue;
		const struct hap_row *row = haproxy_row(ctx, s);
		const char *check = rules_check_words(ctx, row);
		const char *id = rules_id(c->resources[resource].pcmk);
		p->said = (struct statement){
			.kind = "server",
			.name = s->subject,
			.verb = VERB_IS,
			.state = "down in HAProxy",
			.reason = check,
			.why = rules_words(ctx, "but Pacemaker reports ", id, " ",
					   pcmk_role_name(role), " on ", c->nodes[node].name),
		};
		p->evidence = rules_words(ctx, haproxy_row_evidence(ctx, s->row),
					  "; pacemaker: ", id, " role=", pcmk_role_name(role));
		rules_concern(ctx, p, THING_RESOURCE, id);
		p->command = rules_command(ctx, "crm_resource", "--locate", "-r", id);
		p->since_ms = haproxy_row_since(ctx, row);
		rules_set_cause(ctx, p, rules_down_cause(ctx, s->row));
		rules_set_cause(ctx, p, rules_find(&ctx->haproxy.backend_problems, row->proxy));
	}
}

/* The server that this one tracks, from "MAINT (via b/s)" or from its own column. */
static const char *haproxy_tracked(struct rule_context *ctx, const struct hap_row *row)
{
	const char *via = row->status == NULL ? NULL : strstr(row->status, "(via ");
	if (via != NULL)
		return arena_strndup(ctx->scratch, via + 5, strcspn(via + 5, ")"));
	return row->texts[HAP_TRACKED];
}

/* Takes two passes, since a server that tracks another must come after it. */
void rule_server_down(struct rule_context *ctx)
{
	for (size_t i; slices_next(&ctx->slices, 2 * ctx->haproxy.down.count, &i);) {
		bool tracking = i >= ctx->haproxy.down.count;
		const struct sighting *s = &ctx->haproxy.down.items[i % ctx->haproxy.down.count];
		const struct hap_row *row = haproxy_row(ctx, s);
		const char *other = haproxy_tracked(ctx, row);
		if ((other != NULL && other[0] != '\0') != tracking)
			continue;
		struct problem *p = rules_add_row(ctx, s->row);
		if (p == NULL)
			continue;
		bool design = rules_down_by_design(ctx, rules_service(ctx, s->row), s->row);
		if (design)
			p->severity = SEVERITY_INFO;
		p->said = (struct statement){
			.kind = "server",
			.name = s->subject,
			.verb = VERB_IS,
			.state = "down in HAProxy",
			.reason = rules_check_words(ctx, row),
			.why = !design ? s->reason
			       : row->numbers[HAP_CHECK_CODE] == 503
				       ? "expected, since it is serving in another role"
				       : "expected, since its resource is active elsewhere",
			.then = rules_seen_in(ctx, s),
		};
		p->evidence = haproxy_row_evidence(ctx, s->row);
		p->command = haproxy_check_command(ctx, s->row);
		p->since_ms = haproxy_row_since(ctx, row);
		if (!design) {
			rules_add_service(ctx, p, s->row);
			rules_set_cause(ctx, p, rules_find(&ctx->haproxy.server_problems, other));
			rules_set_cause(ctx, p, rules_down_cause(ctx, s->row));
			rules_set_cause(ctx, p,
					rules_find(&ctx->haproxy.backend_problems, row->proxy));
		}
		map_add(&ctx->haproxy.server_problems, s->subject, rules_last(ctx));
	}
}

/* Servers of a lost node, or of a resource that has stopped, are not reported before they are down. */
void rule_server_checks(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	for (size_t i;
	     slices_next(&ctx->slices, c->servers_failing > 0 ? c->proxy_count : 0, &i);) {
		const struct hap_row *row = c->proxies[i].row;
		if (!c->proxies[i].failing || rules_down_cause(ctx, i) != PROBLEM_NO_CAUSE)
			continue;
		struct problem *p = rules_add_row(ctx, i);
		if (p == NULL)
			continue;
		p->said = (struct statement){
			.kind = "server",
			.name = p->subject,
			.verb = VERB_IS,
			.state = "still up but failing health checks",

			.reason = rules_check_words(ctx, row),
		};
		p->evidence = haproxy_row_evidence(ctx, i);
		p->command = haproxy_check_command(ctx, i);
		if (p->command == NULL)
			p->otherwise = "check the server's own log";
	}
}

void rule_server_standby(struct rule_context *ctx)
{
	const struct cluster *c = ctx->cluster;
	for (size_t n = 0; n < c->node_count && ctx->pacemaker_now; n++) {
		if (ctx->causes.node_standby[n] == PROBLEM_NO_CAUSE)
			continue;
		for (size_t i = 0; i < c->nodes[n].server_count; i++) {
			size_t at = c->nodes[n].servers[i];
			const struct hap_row *row = c->proxies[at].row;
			if (row->state != HAP_STATE_UP || c->proxies[at].spare)
				continue;
			struct problem *p = rules_add_row(ctx, at);
			if (p == NULL)
				continue;
			p->said = (struct statement){
				.kind = "server",
				.name = p->subject,
				.verb = VERB_IS,
				.state = "still in rotation in HAProxy",
				.why = rules_words(ctx, "drain it before you stop ",
						   c->nodes[n].name),
				.whys = rules_words(ctx, "drain them before you stop ",
						    c->nodes[n].name),
			};
			p->evidence =
				rules_words(ctx, haproxy_row_evidence(ctx, at),
					    "; pacemaker: ", c->nodes[n].name, " standby=true");
			rules_set_cause(ctx, p, ctx->causes.node_standby[n]);
		}
	}
}

/* Why a server is out of use, or NULL if that is not known. */
static const char *haproxy_idle_reason(struct rule_context *ctx, const struct sighting *s)
{
	const struct hap_row *row = haproxy_row(ctx, s);
	const char *other = haproxy_tracked(ctx, row);
	if (s->reason[0] != '\0')
		return s->reason;
	if (row->status != NULL && strstr(row->status, "(resolution)") != NULL)
		return "its name does not resolve";
	return other == NULL || other[0] == '\0' ? NULL : rules_words(ctx, "tracks ", other);
}

static void haproxy_add_idle(struct rule_context *ctx, const struct sightings *sightings,
			     const char *state)
{
	for (size_t i; slices_next(&ctx->slices, sightings->count, &i);) {
		const struct sighting *s = &sightings->items[i];
		const struct hap_row *row = haproxy_row(ctx, s);
		const char *other = haproxy_tracked(ctx, row);
		bool is_free_slot =
			hap_has_no_address(row) && rules_free_slots(ctx, row->proxy) > 0;
		struct problem *p = is_free_slot ? NULL : rules_add_row(ctx, s->row);
		if (p == NULL)
			continue;
		p->said = (struct statement){ .kind = "server",
					      .name = s->subject,
					      .verb = VERB_IS,
					      .state = state,
					      .reason = haproxy_idle_reason(ctx, s),
					      .then = rules_seen_in(ctx, s) };
		p->evidence = haproxy_row_evidence(ctx, s->row);
		p->since_ms = haproxy_row_since(ctx, row);
		rules_set_cause(ctx, p, rules_find(&ctx->rule_servers, other));
		/* Servers are drained before their node is taken out of service. */
		rules_set_cause(ctx, p, rules_node_cause(ctx, s->row));
		rules_set_cause(ctx, p, rules_find(&ctx->haproxy.backend_problems, row->proxy));
		map_add(&ctx->rule_servers, s->subject, rules_last(ctx));
	}
}

void rule_server_no_address(struct rule_context *ctx)
{
	for (size_t i = 0; i < ctx->haproxy.free_slot_count; i++) {
		const struct free_slots *slots = &ctx->haproxy.free_slots[i];
		const struct hap_row *row = ctx->cluster->proxies[slots->row].row;
		const struct thing backend = { .kind = THING_BACKEND,
					       .name = row->proxy,
					       .proxy = row->proxy };
		struct problem *p =
			slots->count < 2 ? NULL : rules_add_about(ctx, row->proxy, backend);
		if (p == NULL)
			continue;
		p->said = (struct statement){
			.kind = "backend",
			.name = row->proxy,
			.verb = VERB_HAS,
			.state = rules_text(ctx, "%zu servers without an address", slots->count),
			.why = rules_words(ctx, "starting with ", row->name),
			.each = true,
		};
		p->evidence = haproxy_row_evidence(ctx, slots->row);
		p->haproxy = ctx->cluster->proxies[slots->row].instance;
		rules_set_cause(ctx, p, rules_find(&ctx->haproxy.backend_problems, row->proxy));
	}
}

void rule_server_maint(struct rule_context *ctx)
{
	haproxy_add_idle(ctx, &ctx->haproxy.maint, "in maintenance");
}

void rule_server_drain(struct rule_context *ctx)
{
	haproxy_add_idle(ctx, &ctx->haproxy.drain, "draining");
}
