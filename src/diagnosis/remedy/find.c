/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Picks the remedy for each root cause, and assembles the problem's final list of steps. */

#include "diagnosis/remedy/find.h"

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/path/needs.h"
#include "diagnosis/remedy/allow.h"
#include "diagnosis/remedy/destination.h"
#include "diagnosis/remedy/evidence.h"
#include "diagnosis/remedy/finder.h"
#include "diagnosis/remedy/inspection.h"
#include "model/fencing.h"
#include "model/inventory/former_primary.h"
#include "model/problem_root.h"
#include "model/reason.h"
#include "model/units/stateful.h"

/* The remedy for each kind of root cause. A problem that is not here keeps its rule's advice, unless it is about a service. */
static void (*const remedies[PROBLEM_CODE_COUNT])(struct remedy_finder *f) = {
	[PROBLEM_JOB] = remedy_for_job,
	[PROBLEM_NODE_UNCLEAN] = remedy_for_unclean_node,
	[PROBLEM_NODE_OFFLINE] = remedy_for_offline_node,
	[PROBLEM_NODE_HEALTH] = remedy_for_unhealthy_node,
	[PROBLEM_NO_QUORUM] = remedy_for_lost_quorum,
	[PROBLEM_VOTES_MISSING] = remedy_for_missing_votes,
	[PROBLEM_QUORUM_MARGIN] = remedy_for_missing_votes,
	[PROBLEM_LINK_DOWN] = remedy_for_link,
	[PROBLEM_LINK_ALL_DOWN] = remedy_for_link,
	[PROBLEM_NODE_NOT_FENCEABLE] = remedy_for_unfenceable_node,

	[PROBLEM_RESOURCE_FAILED] = remedy_for_failure,
	[PROBLEM_RESOURCE_LOOPING] = remedy_for_failure,
	[PROBLEM_FAILED_ACTION] = remedy_for_failure,
	[PROBLEM_FAIL_COUNT_BAN] = remedy_for_failure,
	[PROBLEM_FAILED_ACTION_OLD] = remedy_for_old_failure,
	[PROBLEM_FAIL_COUNT_NEAR] = remedy_for_old_failure,
	[PROBLEM_RESOURCE_STOPPED] = remedy_for_stopped_resource,
	[PROBLEM_TARGET_ROLE_UNPROMOTED] = remedy_for_unpromoted_role,
	[PROBLEM_DATA_UNPROTECTED] = remedy_for_replica,
	[PROBLEM_REPLICATION_DEGRADED] = remedy_for_replica,
	[PROBLEM_CONNECTIVITY_LOST] = remedy_for_connectivity,
	[PROBLEM_FILESYSTEM_FULL] = remedy_for_file_system,
	[PROBLEM_FILESYSTEM_NEARLY_FULL] = remedy_for_file_system,
	[PROBLEM_FILESYSTEM_READ_ONLY] = remedy_for_file_system,
	[PROBLEM_FILESYSTEM_UNRESPONSIVE] = remedy_for_file_system,

	[PROBLEM_VIP_UNHELD] = remedy_for_vip,
	[PROBLEM_VIP_SHARED] = remedy_for_vip,
	[PROBLEM_HAPROXY_DOWN] = remedy_for_down_haproxy,
	[PROBLEM_VRRP_FAULT] = remedy_for_vip,
	[PROBLEM_STOPPED_REPEATEDLY] = remedy_for_repeated_stops,
	[PROBLEM_VIP_WITHOUT_PROXY] = remedy_for_vip_without_haproxy,
	[PROBLEM_CLUSTER_UNREACHABLE] = remedy_for_unreachable_cluster,
	[PROBLEM_SOURCE_FAILED] = remedy_for_source,
	[PROBLEM_HAPROXY_NOT_RESPONDING] = remedy_for_hung_haproxy,
	[PROBLEM_HAPROXY_CONF_INVALID] = remedy_for_invalid_config,
	[PROBLEM_CERTIFICATE_ENDED] = remedy_for_expired_certificate,
	[PROBLEM_BACKEND_MISSING] = remedy_for_missing_backend,
	[PROBLEM_FRONTEND_CLOSED] = remedy_for_closed_frontend,
	[PROBLEM_HAPROXY_FULL] = remedy_for_haproxy_setting,
	[PROBLEM_HAPROXY_LIMITED] = remedy_for_haproxy_setting,
	[PROBLEM_FRONTEND_FULL] = remedy_for_haproxy_setting,
	[PROBLEM_FRONTEND_ERRORS] = remedy_for_haproxy_setting,
	[PROBLEM_RATE_LIMITED] = remedy_for_haproxy_setting,
	[PROBLEM_TRAFFIC_STOPPED] = remedy_put_advice,
	[PROBLEM_TWO_WRITERS] = remedy_put_advice,
	[PROBLEM_NO_BACKEND] = remedy_for_haproxy_setting,
	[PROBLEM_BACKEND_WITHOUT_SERVERS] = remedy_for_haproxy_setting,
	[PROBLEM_REQUESTS_DENIED] = remedy_for_haproxy_setting,
	[PROBLEM_CONNECTIONS_DENIED] = remedy_for_haproxy_setting,
	[PROBLEM_ANSWERS_WITHHELD] = remedy_for_haproxy_setting,
	[PROBLEM_QUEUE_FULL] = remedy_for_haproxy_setting,

	[PROBLEM_DATABASE_IMPAIRED] = remedy_put_advice,
	[PROBLEM_DAEMON_CANNOT_WRITE] = remedy_put_advice,
	[PROBLEM_REPLICA_BEHIND] = remedy_put_advice,
	[PROBLEM_TWO_PRIMARIES] = remedy_put_advice,
	[PROBLEM_UNIT_DOWN] = remedy_for_down_unit,
	[PROBLEM_SERVER_MAINT] = remedy_for_idle_server,
	[PROBLEM_SERVER_DRAIN] = remedy_for_idle_server,
	[PROBLEM_SERVER_UNREACHABLE] = remedy_for_unreachable_server,
	[PROBLEM_SERVER_FLAPPING] = remedy_for_flapping_server,
	[PROBLEM_NODE_SERVERS_DOWN] = remedy_for_node_servers,
	[PROBLEM_NODE_UNSTABLE] = remedy_for_node_servers,
};

/* With these problems nobody knows what runs where, so even a cleanup may start a second copy or stop the only one. */
static bool find_is_uncertain(enum problem_code code)
{
	static const bool is_uncertain[PROBLEM_CODE_COUNT] = {
		[PROBLEM_RESOURCE_BLOCKED] = true,  [PROBLEM_RESOURCE_MULTIPLE_ACTIVE] = true,
		[PROBLEM_RESOURCE_ORPHANED] = true, [PROBLEM_SHUTDOWN_LOCK] = true,
		[PROBLEM_TWO_PRIMARIES] = true,     [PROBLEM_NODE_UNCLEAN] = true,
	};
	return is_uncertain[code];
}

static void find_on_demand(struct remedy_finder *f, const struct problem *problem);

static void find_init(struct remedy_finder *f, struct problem *problems, size_t count,
		      const struct path *path, int64_t now_ms, struct arena *arena,
		      struct arena *scratch)
{
	*f = (struct remedy_finder){
		.on_demand = { find_on_demand, f },
		.cluster = path->cluster,
		.path = path,
		.arena = arena,
		.scratch = scratch,
		.now_ms = now_ms,
		.problems = problems,
		.is_found = arena_array(scratch, count, sizeof(*f->is_found)),
	};
	for (size_t i = 0; i < count; i++) {
		const struct problem *p = &problems[i];
		if (p->id == PROBLEM_SERVER_UNREACHABLE) {
			f->cut_off = arena_grow(scratch, f->cut_off, f->cut_off_count,
						&f->cut_off_cap, sizeof(*f->cut_off));
			f->cut_off[f->cut_off_count++] = p;
		}
		if (!evidence_is_of_servers(p))
			continue;
		f->suspects = arena_grow(scratch, f->suspects, f->suspect_count, &f->suspect_cap,
					 sizeof(*f->suspects));
		f->suspects[f->suspect_count++] = p;
	}
}

struct remedy_finder *remedy_find_begin(struct problem *problems, size_t count,
					const struct path *path, int64_t now_ms,
					struct arena *arena, struct arena *scratch)
{
	struct remedy_finder *f = arena_alloc(arena, sizeof(*f));
	find_init(f, problems, count, path, now_ms, arena, scratch);
	return f;
}

void remedy_find_end(struct remedy_finder *f, struct problem *problems, size_t count)
{
	find_init(f, problems, count, f->path, f->now_ms, f->arena, f->arena);
	for (size_t i = 0; i < count; i++)
		f->is_found[i] = problems[i].on_demand == NULL;
}

static size_t find_root(const struct remedy_finder *f, size_t problem)
{
	return problem_root(f->problems, problem);
}

/* Whether a node that starts behind a broken link cannot fence the others, since it has no quorum there. */
static bool find_is_start_safe(const struct cluster *c)
{
	const char *policy = c->pacemaker == NULL ? NULL : c->pacemaker->summary.no_quorum_policy;
	return c->corosync != NULL && c->corosync->expected_votes > 2 && policy != NULL &&
	       !same_text(policy, "ignore");
}

/* Whether one of these resources is a guest's connection that runs on `node` (NULL: on any). */
static bool find_has_guest(const struct cluster *c, size_t first, size_t end, const char *node)
{
	for (size_t i = first; i < end; i++) {
		const struct pcmk_resource *r = c->resources[i].pcmk;
		const struct pcmk_node *guest = cluster_pacemaker_node(c, r->id);
		if (guest != NULL && guest->container != NULL && pcmk_is_running(r) &&
		    (node == NULL || pcmk_is_on(r, node)))
			return true;
	}
	return false;
}

/* Whether a step may re-probe the connection of a running guest node, which gets it fenced. */
static bool find_reprobes_guest(const struct cluster *c, const struct remedy_step *step)
{
	if (step->action == DO_NODE_CLEANUP)
		return find_has_guest(c, 0, c->resource_count, step->node);
	if (step->action != DO_CLEANUP && step->action != DO_REFRESH)
		return false;
	const size_t resource = cluster_resource_first(c, step->target);
	if (resource == CLUSTER_NONE)
		return false;
	const size_t unit = pcmk_unit(c->pacemaker, resource);
	if (c->resources[unit].pcmk->kind == PCMK_CLONE)
		return false;
	return find_has_guest(c, unit, pcmk_subtree_end(c->pacemaker, unit), step->node);
}

static void find_assess_act(struct remedy_finder *f, const struct problem *root,
			    struct remedy_step *step)
{
	const struct problem *p = f->problem;
	if (step->risk < REMEDY_RISK_STOPS &&
	    (find_is_uncertain(p->id) || find_is_uncertain(root->id) ||
	     find_reprobes_guest(f->cluster, step)))
		step->risk = REMEDY_RISK_STOPS;
	/* A former primary that returns may take writes, or replace the data of its replicas. */
	const enum stateful stateful = step->server == NULL
					       ? STATEFUL_UNKNOWN
					       : stateful_judge_server(f->cluster, step->server);
	if (stateful >= STATEFUL_YES)
		step->risk = stateful == STATEFUL_YES ? REMEDY_RISK_STOPS : REMEDY_RISK_DATA;
	if (step->goal == GOAL_NODE_ONLINE && !find_is_start_safe(f->cluster))
		step->risk = REMEDY_RISK_STOPS;
	if (step->action == DO_PACEMAKER_START && fencing_was_skipped(f->cluster, step->target))
		step->risk = REMEDY_RISK_STOPS;
	/* Whatever lets Pacemaker go on may let it fence the node. */
	if (root->id == PROBLEM_NODE_UNCLEAN && step->goal != GOAL_SERVER_UP)
		step->risk = REMEDY_RISK_DATA;
	step->confirm = remedy_confirmation(step, f->cluster->name, f->arena);
	step->allow = allow_judge(f, root, step);
}

/* Leaves the start of a possible former primary to the operator, whichever rule has advised it. */
static void find_guard_start(struct remedy_finder *f, struct remedy_step *step)
{
	const struct cluster *c = f->cluster;
	const char *name;
	const char *node;
	if (step->kind != REMEDY_ACT)
		return;
	if (step->server != NULL && former_primary_is_server(c, step->server)) {
		name = step->server->row->proxy;
		node = c->nodes[step->server->node].name;
	} else if (step->action == DO_UNIT_START) {
		name = step->words.items[step->words.count - 1];
		node = step->target;
		if (!former_primary_is_unit(c, node, name))
			return;
	} else {
		return;
	}
	*step = remedy_manual(MANUAL_REPAIR_DATABASE, name, node,
			      remedy_text(f,
					  "make sure that %s on %s is configured as a replica, and "
					  "only then start it: it may have been the primary",
					  name, node));
	step->goal = GOAL_PROBLEM_GONE;
}

/* The lead-in of an action is a step for the operator, unless the first action has seen to it. */
static struct remedy find_list_advice(const struct advice *advice, struct arena *arena)
{
	struct remedy steps = { 0 };
	const struct remedy_step *first = advice->first;
	if (first != NULL)
		remedy_add(&steps, arena, *first);
	if (advice->then == NULL)
		return steps;
	struct remedy_step then = *advice->then;
	const bool follows_change =
		first != NULL && first->kind == REMEDY_ACT && first->risk != REMEDY_RISK_DATA;
	if (then.safer != NULL) {
		remedy_add(&steps, arena,
			   remedy_manual(MANUAL_OTHER, NULL, NULL, then.safer->lead_in));
		remedy_add(&steps, arena, *then.safer);
	}
	if (then.task_command != NULL && !follows_change) {
		remedy_add(
			&steps, arena,
			remedy_manual(MANUAL_OTHER, NULL, NULL, text_or(then.lead_in, then.text)));
		remedy_add(&steps, arena, *then.task_command);
		if (then.lead_in != NULL)
			remedy_add(&steps, arena, then);
		return steps;
	}
	if (then.kind != REMEDY_ACT)
		then.text = text_or(then.lead_in, then.text);
	else if (then.lead_in != NULL && !follows_change)
		remedy_add(&steps, arena, remedy_manual(MANUAL_OTHER, NULL, NULL, then.lead_in));
	remedy_add(&steps, arena, then);
	return steps;
}

static void find_render_step(struct remedy_finder *f, struct remedy_step *step)
{
	/* Only holter's own command protects the guest, or warns of its restart. */
	if (find_reprobes_guest(f->cluster, step))
		step->tool = (struct names){ 0 };
	step->command = remedy_line(f->cluster, step, f->arena);
}

static void find_render(struct remedy_finder *f, struct problem *p)
{
	for (size_t i = 0; i < p->steps.count; i++)
		find_render_step(f, &p->steps.items[i]);
	if (p->advice.then == NULL)
		return;
	struct remedy_step *then = arena_copy(f->arena, p->advice.then, 1, sizeof(*then));
	find_render_step(f, then);
	const char *safer = remedy_line(f->cluster, then->safer, f->arena);
	if (safer != NULL)
		then->lead_in = arena_printf(f->arena, "%s: %s; or %s", then->safer->lead_in, safer,
					     then->lead_in);
	p->advice.then = then;
}

static void find_remedy(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const size_t own = p->steps.count;
	if (remedy_put_bootstrap(f))
		return;
	if (remedies[p->id] != NULL)
		remedies[p->id](f);
	else if (p->about.proxy != NULL && p->severity >= SEVERITY_WARNING && !p->over)
		remedy_for_service(f);
	if (p->steps.count == own)
		remedy_put_advice(f);
}

/* Whether a problem is about a service that fails because of what it needs or calls: nothing that is done to it helps. */
static bool find_is_dependent(const struct remedy_finder *f, const struct problem *p)
{
	const uint32_t service = path_service(f->path, p->about.proxy);
	return p->cause != PROBLEM_NO_CAUSE && service != PATH_NONE &&
	       (path_failed_need(f->path, service) != PATH_NONE ||
		path_has_failed_callee(f->path, service));
}

static void find_copy_steps(struct remedy_finder *f, const struct problem *from)
{
	for (size_t i = 0; i < from->steps.count; i++)
		remedy_put(f, from->steps.items[i]);
}

/* Whether the steps of its root are all that an effect needs. */
static bool find_is_symptom(const struct problem *p, const struct problem *root)
{
	if (p == root)
		return false;
	if (root->id == PROBLEM_PROCESS_SUSPENDED || root->id == PROBLEM_CERTIFICATE_ENDED)
		return p->about.proxy != NULL;
	if (root->id == PROBLEM_HAPROXY_DOWN)
		return p->id == PROBLEM_SOURCE_FAILED;
	return root->id == PROBLEM_DATABASE_IMPAIRED || root->id == PROBLEM_DAEMON_CANNOT_WRITE;
}

/* Whether an effect's steps would only search for a fault on a node that Pacemaker is still
 * bringing back. Its checks fail because its turn has not come. */
static bool find_is_premature(const struct problem *p, const struct problem *root)
{
	if (p == root || root->id != PROBLEM_NODE_RECOVERING || root->steps.count == 0 ||
	    root->steps.items[0].goal != GOAL_TRANSITION_OVER)
		return false;
	const enum reason_kind reason = reason_kind_of(p->reason);
	if (reason != REASON_UNKNOWN && reason != REASON_STARTING && reason != REASON_NO_LISTENER)
		return false;
	/* A server without a reason gets only general checks. */
	const bool is_of_servers = p->about.proxy != NULL || p->id == PROBLEM_NODE_SERVERS_DOWN;
	for (size_t i = 0; i < p->steps.count; i++) {
		const enum remedy_kind kind = p->steps.items[i].kind;
		if (kind == REMEDY_ACT || (kind == REMEDY_MANUAL && !is_of_servers))
			return false;
	}
	return true;
}

static void find_complete(struct remedy_finder *f, size_t problem, const struct problem *root)
{
	struct problem *p = f->problem = &f->problems[problem];
	if (f->is_found[problem])
		return;
	f->is_found[problem] = true;
	p->on_demand = NULL;
	if ((find_is_symptom(p, root) || find_is_dependent(f, p)) && root->steps.count > 0) {
		find_copy_steps(f, root);
	} else {
		f->advice = find_list_advice(&p->advice, f->scratch);
		find_remedy(f);
		evidence_check_steps(f);
		if (find_is_premature(p, root)) {
			p->advice = (struct advice){ 0 };
			p->steps.count = 0;
			remedy_put(f, root->steps.items[0]);
		}
	}
	destination_resolve_all(f->cluster, p, f->arena);
	inspection_drop_useless(f->cluster, p);
	if (p->steps.count == 0 && p->severity != SEVERITY_INFO) {
		if (p != root && root->steps.count > 0)
			find_copy_steps(f, root);
		else
			remedy_put_fallback(f);
	}
	for (size_t i = 0; i < p->steps.count; i++)
		find_guard_start(f, &p->steps.items[i]);
	remedy_guard_clones(f);
	remedy_order_steps(f);
	for (size_t i = 0; i < p->steps.count; i++) {
		if (p->steps.items[i].kind == REMEDY_ACT)
			find_assess_act(f, root, &p->steps.items[i]);
	}
	find_render(f, p);
}

/* Nothing is wrong with a node that is recovering. If waiting does not help, the steps are those of its most severe effect. */
static void find_adopt_steps(struct remedy_finder *f, size_t root)
{
	struct problem *p = &f->problems[root];
	size_t effect = PROBLEM_NO_CAUSE;
	if (f->is_found[root] || p->id != PROBLEM_NODE_RECOVERING)
		return;
	/* Its rule runs after theirs. */
	for (size_t i = 0; i < root; i++) {
		if (f->problems[i].cause == root && f->problems[i].acked_until_ms == 0 &&
		    (effect == PROBLEM_NO_CAUSE ||
		     f->problems[i].severity > f->problems[effect].severity))
			effect = i;
	}
	f->problem = p;
	if (p->steps.count == 0)
		remedy_await(f, GOAL_PROBLEM_GONE, NULL, "wait for its resources to start");
	if (effect == PROBLEM_NO_CAUSE)
		return;
	find_complete(f, effect, p);
	f->problem = p;
	const struct problem *worst = &f->problems[effect];
	/* The scheduler's scores say nothing about a resource whose turn has not come. */
	if (worst->about.kind == ENTITY_RESOURCE && worst->steps.count == 1 &&
	    worst->steps.items[0].kind != REMEDY_ACT)
		return;
	find_copy_steps(f, worst);
}

static void find_with_root(struct remedy_finder *f, size_t problem)
{
	const size_t root = find_root(f, problem);
	find_adopt_steps(f, root);
	find_complete(f, root, &f->problems[root]);
	find_complete(f, problem, &f->problems[root]);
}

static void find_on_demand(struct remedy_finder *f, const struct problem *problem)
{
	find_with_root(f, (size_t)(problem - f->problems));
}

void remedy_find_steps(struct remedy_finder *f, size_t problem)
{
	struct problem *p = &f->problems[problem];
	/* find_adopt_steps() depends on the order of the rules, which the final array does not have. */
	if (f->begun[p->id]++ < REMEDY_AT_ONCE || p->id == PROBLEM_NODE_RECOVERING)
		find_with_root(f, problem);
	else if (!f->is_found[problem])
		p->on_demand = &f->on_demand;
}

void remedy_find_fallback(struct remedy_finder *f, struct problem *problem)
{
	if (problem->severity == SEVERITY_INFO)
		return;
	f->problem = problem;
	remedy_put_fallback(f);
	find_render(f, problem);
}
