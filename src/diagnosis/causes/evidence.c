/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Quotes the last error of a service, which its node has looked up in the service's own log. */

#include "diagnosis/causes/causes.h"

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/units/services.h"

/* Each is searched among all servers. */
#define QUOTED_MOST 32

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

/* False if the server's node has reported no error. */
static bool evidence_quote(const struct causes *causes, struct problem *p,
			   const struct cluster_proxy *server)
{
	const struct node_service *service = service_behind(causes->cluster, server);
	if (service == NULL || service->log_reason == NULL)
		return false;
	const char *reason = arena_strdup(causes->arena, service_reason(service, causes->scratch));
	if (p->said.reason == NULL)
		p->said.reason = reason;
	p->evidence = arena_printf(causes->arena, "%s%s%s: %s logged \"%s\"",
				   text_or(p->evidence, ""), p->evidence == NULL ? "" : "; ",
				   causes->cluster->nodes[server->node].name,
				   service_owner_name(service), service->log_reason);
	return true;
}

static void evidence_quote_first(const struct causes *causes, struct problem *p)
{
	const struct cluster *c = causes->cluster;
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *s = &c->services[i];
		for (size_t k = 0; same_text(s->backend, p->about.proxy) && k < s->servers_total;
		     k++) {
			const struct cluster_proxy *server = &c->proxies[s->first_server + k];
			/* A server that gets no requests fails none. */
			const bool is_its = p->about.kind == THING_SERVER
						    ? hap_is_called(server->row, p->about.name)
						    : hap_gets_clients(server->row);
			if (is_its && evidence_quote(causes, p, server))
				return;
		}
	}
}

void causes_quote_logs(const struct causes *causes)
{
	size_t quoted = 0;
	for (size_t i = 0; i < causes->count && quoted < QUOTED_MOST; i++) {
		if (!causes_wants_log(&causes->problems[i]))
			continue;
		evidence_quote_first(causes, &causes->problems[i]);
		quoted++;
	}
}
