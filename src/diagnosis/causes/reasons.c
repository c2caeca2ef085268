/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gives each root cause its typed reason, from what the failing host has reported. */

#include "diagnosis/causes/causes.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/causes/words.h"
#include "model/cluster.h"
#include "model/units/error_text.h"
#include "model/units/services.h"
#include "model/units/triage.h"

/* The servers of one problem that are compared. */
#define SERVERS_MOST 8

bool causes_wants_log(const struct problem *problem)
{
	if (problem->over || problem->severity < SEVERITY_WARNING || problem->about.proxy == NULL)
		return false;
	switch (problem->id) {
	case PROBLEM_SERVER_FAILS_REQUESTS:
	case PROBLEM_SERVER_OUTLIER:
	case PROBLEM_APPLICATION_ERRORS:
	case PROBLEM_ANSWERS_CUT:
	case PROBLEM_ANSWERS_MISSING:
	case PROBLEM_ANSWERS_SLOW:
	case PROBLEM_ANSWERS_STOPPED:
	case PROBLEM_CLIENT_ERRORS:
	case PROBLEM_CONNECTIONS_CLOSED:
	case PROBLEM_PROBE_FAILED:
	case PROBLEM_SERVERS_REFUSE: return true;
	default: return false;
	}
}

static bool reasons_is_of_checks(const struct problem *p)
{
	return p->id == PROBLEM_SERVER_DOWN || p->id == PROBLEM_BACKEND_DOWN ||
	       p->id == PROBLEM_BACKEND_DEGRADED || p->id == PROBLEM_BACKEND_WAS_DOWN;
}

static bool reasons_is_failing(const struct problem *p, const struct cluster_proxy *server)
{
	if (p->about.kind == THING_SERVER && !hap_is_called(server->row, p->about.name))
		return false;
	if (reasons_is_of_checks(p))
		return server->row->state == HAP_STATE_DOWN && server->standby == STANDBY_NONE;
	return hap_gets_clients(server->row) && !server->spare;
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
				triage_server(c, server, causes->now_ms, causes->arena);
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

static bool reasons_triage_inquiry(const struct causes *causes, const struct problem *p,
				   struct reason *out)
{
	struct inquiry inquiry;
	if (!causes_find_inquiry(causes->cluster, p, causes->arena, &inquiry))
		return false;
	const struct node_service *unit =
		service_reported(causes->cluster, inquiry.node, inquiry.key);
	*out = (struct reason){ .node = inquiry.node };
	if (unit != NULL)
		*out = triage_unit(unit, inquiry.node, causes->now_ms, causes->arena);
	out->name = inquiry.name;
	if (out->kind == REASON_UNKNOWN && *text_or(inquiry.exit_reason, "") != '\0')
		out->kind = REASON_ERROR;
	/* The rule has quoted the exit reason, which the agent has also logged. */
	if (same_text(out->text, inquiry.exit_reason))
		out->text = NULL;
	/* It may be starting on another node by now. */
	if (out->text != NULL && p->under_way)
		out->text = arena_printf(causes->arena, "%s: %s", inquiry.node, out->text);
	return true;
}

static bool reasons_triage(const struct causes *causes, const struct problem *p, struct reason *out)
{
	if (!causes_wants_log(p) && !reasons_is_of_checks(p))
		return reasons_triage_inquiry(causes, p, out);
	if (p->id != PROBLEM_PROBE_FAILED)
		return reasons_triage_servers(causes, p, out);
	/* A probe has the server's own response. */
	*out = (struct reason){ .kind = error_text_kind(p->said.reason), .name = p->about.proxy };
	if (out->kind == REASON_UNKNOWN)
		reasons_triage_servers(causes, p, out);
	return true;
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
	if (reason.text == NULL || (reason.kind == REASON_UNKNOWN && p->said.reason != NULL))
		return;
	if (p->said.reason == NULL || p->lacks_reason)
		p->said.reason = reason.text;
	else
		p->said.then = causes_append(p->said.then, reason.text, causes->arena);
	p->lacks_reason = false;
}

void causes_find_reasons(const struct causes *causes)
{
	size_t examined = 0;
	for (size_t i = 0; i < causes->count; i++) {
		struct problem *p = &causes->problems[i];
		const bool is_root = p->cause == PROBLEM_NO_CAUSE;
		if (p->reason == NULL && p->severity >= SEVERITY_WARNING &&
		    (!p->over || p->id == PROBLEM_FAILED_ACTION_OLD) &&
		    (is_root || causes_wants_log(p)) && examined++ < CAUSES_EXAMINED_MOST)
			reasons_find(causes, p);
		if (p->reason == NULL)
			continue;
		reasons_add_evidence(p, causes->arena);
		if (!is_root && p->reason->kind == REASON_UNKNOWN)
			p->reason = NULL;
	}
}
