/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gives each root cause its typed reason, from what the failing host has reported. */

#include "diagnosis/causes/causes.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/causes/change_text.h"
#include "diagnosis/causes/upstream_error.h"
#include "diagnosis/changes/unstable.h"
#include "model/cluster.h"
#include "model/network/liveness.h"
#include "model/network/network.h"
#include "model/snapshot.h"
#include "model/units/error_text.h"
#include "model/units/services.h"
#include "model/units/triage.h"
#include "model/visibility.h"

/* The servers of one problem that are compared. */
#define SERVERS_MOST 8

/* A unit that is active may take this long to open its port. */
#define STARTUP_MS 10000

bool causes_wants_log(const struct problem *problem)
{
	static const bool is_logged[PROBLEM_CODE_COUNT] = {
		[PROBLEM_SERVER_FAILS_REQUESTS] = true, [PROBLEM_SERVER_OUTLIER] = true,
		[PROBLEM_APPLICATION_ERRORS] = true,    [PROBLEM_ANSWERS_CUT] = true,
		[PROBLEM_ANSWERS_MISSING] = true,       [PROBLEM_ANSWERS_SLOW] = true,
		[PROBLEM_ANSWERS_STOPPED] = true,       [PROBLEM_CLIENT_ERRORS] = true,
		[PROBLEM_CONNECTIONS_CLOSED] = true,    [PROBLEM_PROBE_FAILED] = true,
		[PROBLEM_SERVERS_REFUSE] = true,        [PROBLEM_LOGGED_ERRORS] = true,
	};
	return is_logged[problem->id] && !problem->over && problem->severity >= SEVERITY_WARNING &&
	       problem->about.proxy != NULL;
}

static bool reasons_is_of_checks(const struct problem *p)
{
	return p->id == PROBLEM_SERVER_DOWN || p->id == PROBLEM_BACKEND_DOWN ||
	       p->id == PROBLEM_BACKEND_DEGRADED || p->id == PROBLEM_BACKEND_WAS_DOWN;
}

static bool reasons_is_failing(const struct problem *p, const struct cluster_proxy *server)
{
	if (p->about.kind == ENTITY_SERVER && !hap_is_called(server->row, p->about.name))
		return false;
	if (reasons_is_of_checks(p))
		return server->row->state == HAP_STATE_DOWN && server->standby == STANDBY_NONE;
	return hap_gets_clients(server->row) && !server->spare;
}

/* A socket that has been listening all along, with room in its queue, fails no connection. */
static struct reason reasons_triage_server(const struct causes *causes, size_t row)
{
	const struct cluster *c = causes->cluster;
	const struct intermittent_failures *series = unstable_find(causes->history, c, row);
	struct reason reason = triage_server(c, &c->proxies[row], causes->now_ms, causes->arena);
	const size_t node = c->proxies[row].node;
	/* What a lost node last said about its port no longer holds. */
	if (node != CLUSTER_NONE && pacemaker_node_is_unclean(c->nodes[node].pcmk))
		return reason;
	/* A handshake has only small packets, so the MTU cannot make it fail. */
	const bool is_open = reason.kind == REASON_UNKNOWN || reason.kind == REASON_PACKET_LOSS;
	if (is_open && (series->symptoms & SYMPTOM_FAILED_CONNECT) != 0 &&
	    (reason.healthy & (1U << SUSPECT_LISTENER)) != 0 && reason.unit->since_ms > 0 &&
	    causes->now_ms - reason.unit->since_ms > series->series_ms + STARTUP_MS) {
		reason.kind = REASON_FILTERED;
		reason.text = "its port is open, so connections are probably filtered or lost";
	}
	return reason;
}

/* The first known reason among the servers of a problem. False if it has no failing server. */
static bool reasons_triage_servers(const struct causes *causes, const struct problem *p,
				   struct reason *out)
{
	const struct cluster *c = causes->cluster;
	size_t count = 0;
	for (size_t i = 0; i < c->service_count && count == 0; i++) {
		const struct cluster_service *s = &c->services[i];
		if (!same_text(s->backend, p->about.proxy))
			continue;
		for (size_t k = 0; k < s->servers_total && count < SERVERS_MOST; k++) {
			const struct cluster_proxy *server = &c->proxies[s->first_server + k];
			if (!reasons_is_failing(p, server))
				continue;
			const struct reason reason =
				reasons_triage_server(causes, s->first_server + k);
			if (count++ == 0 || reason.kind != REASON_UNKNOWN)
				*out = reason;
			if (reason.kind != REASON_UNKNOWN)
				return true;
			out->healthy &= reason.healthy;
			if (!same_text(out->node, reason.node))
				out->node = NULL;
		}
	}
	return count > 0;
}

/* The error that is counted for the most sessions. False if none is being logged now. */
static bool reasons_triage_logged(const struct causes *causes, const struct problem *p,
				  struct reason *out)
{
	const struct cluster *c = causes->cluster;
	const char *line = NULL;
	size_t worst = 0;
	for (size_t i = 0; p->id == PROBLEM_LOGGED_ERRORS && i < c->service_count; i++) {
		if (!same_text(c->services[i].backend, p->about.proxy))
			continue;
		SERVICE_FOREACH_SERVER (server, c, &c->services[i]) {
			const struct network_log *log = network_find_log(c, server);
			if (log == NULL || log->line == NULL ||
			    (line != NULL &&
			     log->rate <= 2 * network_find_log(c, &c->proxies[worst])->rate))
				continue;
			line = log->line;
			worst = (size_t)(server - c->proxies);
		}
	}
	if (line == NULL)
		return false;
	*out = reasons_triage_server(causes, worst);
	/* A full disk or a reached limit says more than the errors that follow from it. */
	if (out->kind != REASON_UNKNOWN && out->log_line == NULL)
		return true;
	const enum reason_kind kind = error_text_kind(line);
	out->kind = kind == REASON_UNKNOWN ? REASON_ERROR : kind;
	out->log_line = arena_strdup(causes->arena, line);
	out->text = error_text_message(out->log_line);
	out->healthy &= ~(1U << SUSPECT_LOG);
	return true;
}

static bool reasons_triage_evidence_query(const struct causes *causes, const struct problem *p,
					  struct reason *out)
{
	struct evidence_query query;
	if (!causes_find_evidence_query(causes->cluster, causes->failures, p, causes->arena,
					&query))
		return false;
	const struct node_service *unit = service_reported(causes->cluster, query.node, query.key);
	*out = (struct reason){ .node = query.node };
	if (unit != NULL)
		*out = triage_unit(unit, query.node, causes->now_ms, causes->arena);
	out->name = query.name;
	out->overrules_agent =
		query.exit_reason != NULL && error_text_overrules(out->log_line, query.exit_reason);
	if (out->kind == REASON_UNKNOWN && *text_or(query.exit_reason, "") != '\0')
		out->kind = REASON_ERROR;
	/* The rule has quoted the exit reason, which the agent has also logged. */
	if (same_text(out->text, query.exit_reason))
		out->text = NULL;
	/* It may be starting on another node by now. */
	if (out->text != NULL && p->under_way)
		out->text = arena_printf(causes->arena, "%s: %s", query.node, out->text);
	return true;
}

/* Tells a bad link from a stalling host, by how the checks of a node's unstable servers fail. */
static bool reasons_triage_node(const struct causes *causes, const struct problem *p,
				struct reason *out)
{
	const struct cluster *c = causes->cluster;
	const struct cluster_node *node = cluster_node_find(c, p->about.name);
	const struct intermittent_failures *series = NULL;
	unsigned symptoms = 0;
	for (size_t i = 0; node != NULL && i < node->server_count; i++) {
		const struct intermittent_failures *own =
			unstable_find(causes->history, c, node->servers[i]);
		symptoms |= own->symptoms;
		if (intermittent_failures_are_flapping(own))
			series = own;
	}
	*out = (struct reason){ .node = p->about.name };
	if (series == NULL) {
		const struct liveness liveness = liveness_of(c, p->about.name);
		out->kind = REASON_UNREACHABLE;
		out->text = "it is not responding to ssh either";
		return liveness.is_unreachable && liveness.witness == WITNESS_NONE;
	}
	const char *what = "connections were slow or lost";
	if ((symptoms & SYMPTOM_LATE_CONNECT) != 0) {
		out->kind = REASON_BAD_LINK;
	} else if (symptoms == SYMPTOM_LATE_RESPONSE) {
		out->kind = REASON_STALLED;
		what = "connections opened but responses were slow";
	} else {
		return p->reason == NULL;
	}
	out->text = arena_printf(causes->arena, "%s %zu times in %s", what,
				 MAX(series->count, series->downs.count),
				 CLOCK_DURATION(series->series_ms));
	return true;
}

static bool reasons_has_new_haproxy(const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct section *section = snapshot->sources[i].section;
		if (section == NULL || section->kind != SECTION_HAPROXY)
			continue;
		const struct hap_info *info = section->data.haproxy->info;
		if (info != NULL && info->uptime_s >= 0 && info->uptime_s < STARTUP_MS / 1000)
			return true;
	}
	return false;
}

/* False unless the probe is refused, and haproxy.cfg is known. */
static bool reasons_triage_refusal(const struct causes *causes, const struct problem *p,
				   struct reason *out)
{
	const struct network *network = network_of(causes->cluster);
	const struct network_probe *probe = network_find_failed_probe(network, p->about.proxy);
	if (probe == NULL || !probe->is_refused || p->cause != PROBLEM_NO_CAUSE)
		return false;
	if (network_is_probe_bound(network, probe, causes->scratch)) {
		/* One that keeps crashing refuses connections, too. */
		if (reasons_has_new_haproxy(causes->cluster->snapshot))
			return false;
		out->kind = REASON_FILTERED;
		out->text = "HAProxy binds that port, so probably a firewall is rejecting it";
		return true;
	}
	const struct network_endpoint *bind = network_find_bind(network, probe->service);
	if (bind == NULL || bind->port == network_url_endpoint(probe->url, causes->scratch).port)
		return false;
	out->kind = REASON_NO_LISTENER;
	out->text = arena_printf(causes->arena, "haproxy.cfg binds %s to %s port %d",
				 probe->service, text_or(bind->address, "*"), (int)bind->port);
	return true;
}

static bool reasons_is_of_node(const struct problem *p)
{
	return p->id == PROBLEM_NODE_UNSTABLE || p->id == PROBLEM_NODE_SERVERS_DOWN;
}

static bool reasons_triage(const struct causes *causes, const struct problem *p, struct reason *out)
{
	if (reasons_is_of_node(p))
		return reasons_triage_node(causes, p, out);
	if (!causes_wants_log(p) && !reasons_is_of_checks(p))
		return reasons_triage_evidence_query(causes, p, out);
	if (p->id != PROBLEM_PROBE_FAILED)
		return reasons_triage_logged(causes, p, out) ||
		       reasons_triage_servers(causes, p, out);
	/* A probe has the server's own response. */
	const struct network_probe *probe =
		network_find_failed_probe(network_of(causes->cluster), p->about.proxy);
	*out = (struct reason){ .kind = error_text_kind(probe == NULL ? NULL : probe->reason),
				.name = p->about.proxy };
	if (out->kind == REASON_UNKNOWN && !reasons_triage_refusal(causes, p, out) &&
	    !reasons_triage_servers(causes, p, out))
		reasons_triage_evidence_query(causes, p, out);
	return true;
}

/* The rule on a node has looked at only one of its servers. */
static bool reasons_is_open(const struct problem *p)
{
	if (p->reason == NULL)
		return true;
	return reasons_is_of_node(p) &&
	       (p->reason->kind == REASON_UNKNOWN || p->reason->kind == REASON_UNREACHABLE ||
		p->reason->kind == REASON_FILTERED || p->reason->kind == REASON_STARTING);
}

static void reasons_add_evidence(struct problem *p, struct arena *arena)
{
	const struct reason *reason = p->reason;
	const struct node_service *unit = reason->unit;
	struct bytes text = { 0 };
	if (unit == NULL || reason->node == NULL)
		return;
	if (unit->active != NULL)
		bytes_printf(&text, " state=%s", unit->active);
	if (unit->result != NULL)
		bytes_printf(&text, " result=%s", unit->result);
	if (reason->log_line != NULL)
		bytes_printf(&text, " logged \"%s\"", reason->log_line);
	if (unit->full_mount != NULL)
		bytes_printf(&text, " (note: %s is full)", unit->full_mount);
	if (text.len > 0)
		p->evidence =
			causes_append(p->evidence,
				      arena_printf(arena, "%s: %s%s", reason->node,
						   text_or(unit->unit, reason->name), text.data),
				      arena);
	bytes_done(&text);
}

static void reasons_find(const struct causes *causes, struct problem *p)
{
	struct reason reason;
	if (!reasons_triage(causes, p, &reason))
		return;
	p->reason = arena_copy(causes->arena, &reason, 1, sizeof(reason));
	if (reason.overrules_agent && p->statement.reason != NULL)
		p->evidence = causes_append(p->evidence, p->statement.reason, causes->arena);
	if (reason.text == NULL || (reason.kind == REASON_UNKNOWN && p->statement.reason != NULL))
		return;
	if (p->statement.reason == NULL || p->lacks_reason || reason.overrules_agent)
		p->statement.reason = reason.text;
	else if (!same_text(p->statement.reason, reason.text))
		p->statement.then = causes_append(p->statement.then, reason.text, causes->arena);
	p->lacks_reason = false;
}

/* Adds to an unknown reason why its host was not examined, if so. */
static const struct reason *reasons_explain_gap(const struct causes *causes,
						const struct problem *p)
{
	const struct reason *unknown = p->reason;
	if (unknown->node == NULL || unknown->healthy != 0)
		return unknown;
	struct reason *reason = arena_copy(causes->arena, unknown, 1, sizeof(*reason));
	const struct snapshot *snapshot = causes->cluster->snapshot;
	const bool is_of_servers = p->about.proxy != NULL || reasons_is_of_node(p);
	const struct snapshot_source *source =
		is_of_servers ? services_source(snapshot, reason->node)
			      : services_evidence_query_source(snapshot, reason->node);
	if (source == NULL) {
		reason->gap = REASON_GAP_NO_LOGIN;
	} else if (visibility_has_failed(source)) {
		reason->gap = REASON_GAP_FAILED;
		reason->gap_detail = arena_strdup(causes->arena, source->status.reason);
	} else if (reason->unit == NULL) {
		reason->gap = REASON_GAP_PENDING;
	} else if (p->about.proxy != NULL && service_name(reason->unit, causes->scratch) == NULL) {
		reason->gap = REASON_GAP_NO_OWNER;
	} else {
		reason->gap = REASON_GAP_NO_RIGHTS;
	}
	return reason;
}

void causes_find_reasons(const struct causes *causes)
{
	size_t examined = 0;
	for (size_t i = 0; i < causes->count; i++) {
		struct problem *p = &causes->problems[i];
		const bool is_root = p->cause == PROBLEM_NO_CAUSE;
		if (reasons_is_open(p) && p->severity >= SEVERITY_WARNING &&
		    (!p->over || p->id == PROBLEM_FAILED_ACTION_OLD) &&
		    (is_root || causes_wants_log(p)) && examined++ < CAUSES_EXAMINED_MOST)
			reasons_find(causes, p);
		if (p->reason == NULL)
			continue;
		reasons_add_evidence(p, causes->arena);
		if (p->reason->kind == REASON_UNKNOWN)
			p->reason = is_root ? reasons_explain_gap(causes, p) : NULL;
	}
}

static void reasons_follow_chains(const struct causes *causes, struct problem *p)
{
	const struct cluster *c = causes->cluster;
	struct upstream_error best = { .quote = NULL };
	size_t count = 0;
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		if (!same_text(s->backend, p->about.proxy))
			continue;
		for (size_t k = 0; k < s->servers_total && count < SERVERS_MOST; k++) {
			const struct cluster_proxy *server = &c->proxies[s->first_server + k];
			if (server->node == CLUSTER_NONE || !reasons_is_failing(p, server) ||
			    triage_fails_to_connect(server->row))
				continue;
			upstream_error_find(causes, p, server, &best);
			count++;
		}
	}
	if (best.quote == NULL)
		return;
	p->reason = upstream_error_make_reason(&best, causes->arena);
	p->statement.reason = p->reason->text;
	p->lacks_reason = false;
	reasons_add_evidence(p, causes->arena);
}

void causes_deepen_reasons(const struct causes *causes)
{
	for (size_t i = 0; i < causes->count; i++) {
		struct problem *p = &causes->problems[i];
		if (p->quotes.count > 0 && (causes_wants_log(p) || reasons_is_of_checks(p)) &&
		    triage_may_be_relayed(p->reason))
			reasons_follow_chains(causes, p);
	}
}
