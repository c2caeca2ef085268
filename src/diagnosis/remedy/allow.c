/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides whether a step is safe enough for `holter fix --yes` to run unattended. */

#include "diagnosis/remedy/allow.h"

#include "base/clock.h"
#include "base/find_text.h"
#include "base/text.h"
#include "diagnosis/remedy/finder.h"
#include "model/network/network.h"
#include "model/units/services.h"
#include "model/units/stateful.h"

/* A unit that has not passed a health check since it started gets this long. */
#define STARTUP_MS (10 * CLOCK_MINUTE_MS)

/* HAProxy marks a restarted server DOWN within this time. */
#define NOTICED_MS (30 * CLOCK_SECOND_MS)

/* A running unit that responds with an error may be warming up, draining or missing its database.
 * One that stays silent hangs, unless its peers are down too: all may be waiting for something. */
static enum remedy_allow allow_judge_running(const struct remedy_finder *f,
					     const struct node_service *unit,
					     const struct cluster_proxy *server)
{
	const struct hap_row *row = server->row;
	if (row->state != HAP_STATE_DOWN || server->service == 0)
		return DENY_NOT_FAILED;
	const int64_t age_ms = f->now_ms - unit->since_ms;
	const int64_t down_ms = clock_span_ms(row->numbers[HAP_LASTCHG]);
	const bool has_served = down_ms >= 0 && down_ms < age_ms - NOTICED_MS;
	if (unit->since_ms < 0 || (age_ms < STARTUP_MS && !has_served))
		return DENY_STARTING;
	const struct cluster_service *pool = &f->cluster->services[server->service - 1];
	if (unit->found == SERVICE_LISTENS && (pool->servers_up > 0 || pool->servers_total == 1) &&
	    text_is_choice("L6TOUT|L7TOUT", row->texts[HAP_CHECK_STATUS]))
		return ALLOW_YES;
	return DENY_NOT_FAILED;
}

static enum remedy_allow allow_judge_server(const struct remedy_finder *f,
					    const struct remedy_step *step)
{
	const struct node_service *unit =
		step->server == NULL ? NULL : service_behind(f->cluster, step->server);
	if (unit == NULL)
		return DENY_NOT_FAILED;
	if (stateful_judge_server(f->cluster, step->server) != STATEFUL_NO)
		return DENY_HOLDS_DATA;
	switch (service_phase(unit, f->now_ms)) {
	case PHASE_CRASHED: return ALLOW_YES;
	case PHASE_STOPPED: return DENY_PLANNED;
	case PHASE_STARTING: return DENY_STARTING;
	case PHASE_RUNNING: return allow_judge_running(f, unit, step->server);
	case PHASE_UNKNOWN: break;
	}
	return DENY_NOT_FAILED;
}

/* Even resuming is unsafe with data: another server may have become the primary meanwhile. */
static enum remedy_allow allow_judge_unit(const struct remedy_finder *f,
					  const struct remedy_step *step)
{
	(void)f;
	return step->is_stateless ? ALLOW_YES : DENY_HOLDS_DATA;
}

/* Pacemaker may start whichever of these resources is stopped or has failed. */
static enum remedy_allow allow_judge_starts(const struct cluster *c, size_t first, size_t end)
{
	for (size_t i = first; i < end; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		const bool works = pcmk_is_running(r) && r->failed != TRI_TRUE;
		if (pcmk_is_leaf(r) && !works && !stateful_is_safe_resource(c, i))
			return DENY_HOLDS_DATA;
	}
	return ALLOW_YES;
}

static enum remedy_allow allow_judge_resource(const struct remedy_finder *f,
					      const struct remedy_step *step)
{
	const struct cluster *c = f->cluster;
	const size_t resource = cluster_resource_first(c, step->target);
	if (resource == CLUSTER_NONE)
		return DENY_HOLDS_DATA;
	const size_t unit = pcmk_unit(c->pacemaker, resource);
	return allow_judge_starts(c, unit, pcmk_subtree_end(c->pacemaker, unit));
}

static enum remedy_allow allow_judge_cluster(const struct remedy_finder *f,
					     const struct remedy_step *step)
{
	(void)step;
	if (f->cluster->pacemaker == NULL)
		return DENY_HOLDS_DATA;
	return allow_judge_starts(f->cluster, 0, f->cluster->resource_count);
}

static const struct network_host *allow_find_host(const struct cluster *c, const char *name)
{
	const struct network *network = network_of(c);
	return FIND_BY(network->hosts, network->host_count, name, name);
}

/* A host does not report why its HAProxy is gone, so only a hang is known to be a failure. */
static enum remedy_allow allow_judge_haproxy_on(const struct cluster *c, const char *node)
{
	const struct network_host *host = allow_find_host(c, node);
	if (host == NULL || host->facts->haproxy == PROCESS_STOPPED)
		return DENY_PLANNED;
	return network_is_haproxy_down(host) ? ALLOW_YES : DENY_NOT_FAILED;
}

static enum remedy_allow allow_judge_haproxy(const struct remedy_finder *f,
					     const struct remedy_step *step)
{
	return allow_judge_haproxy_on(f->cluster, step->node);
}

/* Only a move of VIPs away from a broken HAProxy has a low risk. */
static enum remedy_allow allow_judge_move(const struct remedy_finder *f,
					  const struct remedy_step *step)
{
	const struct cluster *c = f->cluster;
	const size_t top = cluster_resource_first(c, step->target);
	if (top == CLUSTER_NONE || step->risk != REMEDY_RISK_LOW)
		return DENY_INTERRUPTS;
	const size_t end = pcmk_subtree_end(c->pacemaker, top);
	for (size_t i = top; i < end; i++) {
		if (c->resources[i].pcmk->node_count > 0)
			return allow_judge_haproxy_on(c, c->resources[i].pcmk->nodes[0]);
	}
	return DENY_NOT_FAILED;
}

/* Whether starting keepalived can only help. A unit also fails on an unfinished edit or a slow
 * stop, and may then preempt a working holder or become a second master. */
static bool allow_are_vips_waiting(const struct cluster *cluster, const struct network_host *host)
{
	const struct network *network = network_of(cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		for (size_t k = 0; k < vip->member_count; k++) {
			const struct network_member *m = &vip->members[k];
			if (m->host == host && m->vrrp != NULL &&
			    (vip->holding != HOLDING_NONE || m->vrrp->lacks_interface))
				return false;
		}
	}
	return true;
}

/* keepalived removes its addresses unless it is killed. */
static enum remedy_allow allow_judge_keepalived(const struct remedy_finder *f,
						const struct remedy_step *step)
{
	const struct network_host *host = allow_find_host(f->cluster, step->node);
	if (host == NULL)
		return DENY_NOT_FAILED;
	const struct network_facts *facts = host->facts;
	if (facts->keepalived != PROCESS_STOPPED)
		return facts->keepalived == PROCESS_SUSPENDED ? ALLOW_YES : DENY_NOT_FAILED;
	const struct network_daemon *daemon = network_find_keepalived(host);
	if (daemon != NULL && daemon->state == LISTENER_FAILED &&
	    allow_are_vips_waiting(f->cluster, host))
		return ALLOW_YES;
	for (size_t i = 0; i < facts->instance_count; i++) {
		const struct names *vips = &facts->instances[i].addresses;
		if (vips->count > 0 && facts_has_address(&facts->addresses, vips->items[0]))
			return ALLOW_YES;
	}
	return DENY_PLANNED;
}

/* "unstandby" is absent: clients fail briefly in every evacuation, and a reboot may follow.
 * So is "haproxy-reload", which would load somebody's unfinished edit. */
static const struct allowed {
	enum remedy_action action;
	/* NULL: it starts nothing, or only its preview shows what. */
	enum remedy_allow (*judge_target)(const struct remedy_finder *f,
					  const struct remedy_step *step);
} allowed[] = {
	{ DO_SERVICE_RESTART, allow_judge_server },
	{ DO_UNIT_START, allow_judge_unit },
	{ DO_UNIT_RESUME, allow_judge_unit },
	{ DO_CLEANUP, allow_judge_resource },
	{ DO_REFRESH, allow_judge_resource },
	{ DO_CLEAR, allow_judge_resource },
	{ DO_START, allow_judge_resource },
	{ DO_SET_PARAMETER, allow_judge_resource },
	{ DO_DELETE_PARAMETER, allow_judge_resource },
	{ DO_SET_OPERATION, allow_judge_resource },
	{ DO_DELETE_OPERATION, allow_judge_resource },
	{ DO_PACEMAKER_START, allow_judge_cluster },
	{ DO_DELETE_PROPERTY, allow_judge_cluster },
	{ DO_NODE_CLEANUP, NULL },
	{ DO_FENCING_CLEANUP, NULL },
	{ DO_MOVE, allow_judge_move },
	{ DO_SERVER_READY, NULL },
	{ DO_SERVER_WEIGHT, NULL },
	{ DO_FRONTEND_ENABLE, NULL },
	{ DO_HAPROXY_RESTART, allow_judge_haproxy },
	{ DO_KEEPALIVED_RESTART, allow_judge_keepalived },
};

static bool allow_is_job_running(const struct cluster *cluster)
{
	const struct cib *cib = cluster->cib;
	return cib != NULL && cib_value(&cib->job, "holter-job-name") != NULL &&
	       cib_value(&cib->job, "holter-job-stopped") == NULL &&
	       !cluster->snapshot->is_job_orphaned;
}

/* Clients fail in every planned outage, so that alone is no evidence of a mistake. */
static enum remedy_allow allow_judge_revert(const struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const bool fails_clients =
		p->severity == SEVERITY_CRITICAL && (p->kind == PROBLEM_LOSS || p->service != NULL);
	if (!fails_clients || p->cause != PROBLEM_NO_CAUSE || p->id == PROBLEM_NODE_STANDBY)
		return DENY_PLANNED;
	return f->cluster->snapshot->permits.reverts ? ALLOW_YES : ALLOW_IF_NAMED;
}

enum remedy_allow allow_judge(const struct remedy_finder *f, const struct problem *root,
			      const struct remedy_step *step)
{
	const struct allowed *listed = NULL;
	for (size_t i = 0; i < ARRAY_SIZE(allowed); i++) {
		if (allowed[i].action == step->action)
			listed = &allowed[i];
	}
	enum remedy_allow target = ALLOW_YES;
	if (listed != NULL && listed->judge_target != NULL)
		target = listed->judge_target(f, step);

	if (step->risk == REMEDY_RISK_DATA)
		return DENY_DESTROYS;
	if (f->problem->acked_until_ms != 0 || root->acked_until_ms != 0)
		return DENY_ACKNOWLEDGED;
	if (target != ALLOW_YES && target != DENY_PLANNED)
		return target;
	if (step->risk != REMEDY_RISK_LOW)
		return DENY_INTERRUPTS;
	if (allow_is_job_running(f->cluster))
		return DENY_JOB;
	if (listed == NULL)
		return step->overrules ? DENY_PLANNED : DENY_UNLISTED;
	if (step->overrules || target == DENY_PLANNED)
		return allow_judge_revert(f);
	return ALLOW_YES;
}

const char *allow_reason(enum remedy_allow allow)
{
	static const char *const reasons[] = {
		[DENY_UNLISTED] = "this command always needs an operator",
		[DENY_DESTROYS] = "it can fence a node or destroy data",
		[DENY_INTERRUPTS] = "it may interrupt something that works",
		[DENY_ACKNOWLEDGED] = "the problem is acknowledged",
		[DENY_JOB] = "a job is running",
		[DENY_STARTING] = "the service may still be starting",
		[DENY_NOT_FAILED] = "the service was not seen to crash or hang",
		[DENY_HOLDS_DATA] = "it starts something that may hold data (see safe-to-restart)",
		[DENY_PLANNED] = "it reverts what an operator may have done on purpose",
		[ALLOW_IF_NAMED] = "it reverts what an operator may have done on purpose; "
				   "name the problem to allow that",
		[ALLOW_YES] = NULL,
	};
	return reasons[allow];
}
