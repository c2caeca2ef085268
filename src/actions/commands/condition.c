/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/commands/condition.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "actions/commands/lookup.h"
#include "actions/commands/server_settings.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/bundle.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/network/old_sessions.h"
#include "model/tri.h"
#include "model/visibility.h"

/* Whether a resource has this id, whatever its instance's number. */
static bool has_id(const char *id, const char *wanted)
{
	return id != NULL && name_is_of(id, wanted);
}

void placement_of(const struct cluster *cluster, const char *id, struct arena *arena,
		  struct place_set *nodes, struct place_set *promoted)
{
	size_t room = cluster->node_count + cluster->resource_count + 1;
	const char **on = arena_array(arena, room, sizeof(*on));
	const char **as_promoted = arena_array(arena, room, sizeof(*as_promoted));
	*nodes = (struct place_set){ .names = on };
	*promoted = (struct place_set){ .names = as_promoted };
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (!pcmk_is_leaf(r) || !has_id(r->id, id) || !pcmk_is_running(r))
			continue;
		for (size_t n = 0; n < r->node_count && nodes->count + 1 < room; n++) {
			const char *host = bundle_host(cluster, r->nodes[n]);
			place_set_add(on, &nodes->count, host);
			if (r->role == PCMK_ROLE_PROMOTED)
				place_set_add(as_promoted, &promoted->count, host);
		}
	}
}

/* Whether some instance is on its way, or has failed where it is: a start that failed leaves it there for a moment. */
static bool is_unsettled(const struct cluster *cluster, const char *id)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		bool on_its_way = r->role >= PCMK_ROLE_STARTING || r->failed == TRI_TRUE;
		if (pcmk_is_leaf(r) && on_its_way && has_id(r->id, id))
			return true;
	}
	return false;
}

/* An agent sets the promotion score of an instance only once it runs, so the scheduler cannot
 * predict which of those that start are promoted. */
static bool condition_has_promoted(const struct condition *c, const struct place_set *promoted)
{
	for (size_t i = 0; i < c->nodes.count; i++) {
		const char *node = c->nodes.names[i];
		if (place_set_has(promoted, node) != place_set_has(&c->promoted, node) &&
		    !place_set_has(&c->starting, node))
			return false;
	}
	return promoted->count >= c->promoted.count;
}

/* A start that waits for a promotion is blocked in the preview, but runs in the cluster. */
static bool condition_has_nodes(const struct condition *c, const struct place_set *nodes)
{
	size_t found = 0;
	for (size_t i = 0; i < nodes->count; i++) {
		if (place_set_has(&c->nodes, nodes->names[i]))
			found++;
		else if (!place_set_has(&c->blocked, nodes->names[i]))
			return false;
	}
	return found == c->nodes.count;
}

static int8_t judge_placed(const struct cluster *cluster, const struct condition *condition)
{
	if (is_unsettled(cluster, condition->name))
		return TRI_FALSE;
	struct arena *arena = arena_new();
	struct place_set nodes;
	struct place_set promoted;
	placement_of(cluster, condition->name, arena, &nodes, &promoted);
	bool same = condition_has_nodes(condition, &nodes) &&
		    condition_has_promoted(condition, &promoted);
	arena_free(arena);
	return tri_of(same);
}

static int8_t judge_resource(const struct cluster *cluster, const struct condition *condition)
{
	size_t index = lookup_resource_id(cluster, condition->name);
	if (index == CLUSTER_NONE)
		return TRI_UNKNOWN;
	bool managed = true;
	bool left_alone = true;
	size_t running = 0;
	for (size_t i = lookup_first_leaf(cluster, index); i != CLUSTER_NONE;
	     i = lookup_next_leaf(cluster, index, i)) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		running += pcmk_is_running(r) ? 1 : 0;
		managed = managed && r->managed != TRI_FALSE;
		left_alone = left_alone && r->managed == TRI_FALSE;
	}
	switch (condition->kind) {
	case CONDITION_STOPPED: return tri_of(running == 0);
	case CONDITION_RUNNING: return tri_of(running > 0);
	default: return tri_of(condition->wanted ? managed : left_alone);
	}
}

/* Returns a leaf whose operation is pending or has failed, and on which the condition depends; or
 * NULL. crm_mon lists a resource on its node from the moment that its start begins until a failed
 * start has been cleaned up, and as no longer promoted once its demotion begins. */
static const struct pcmk_resource *condition_find_unsettled(const struct cluster *cluster,
							    const struct condition *c)
{
	const bool is_anywhere = c->kind == CONDITION_RUNNING;
	const size_t index = is_anywhere || c->kind == CONDITION_ON_NODE
				     ? lookup_resource_id(cluster, c->name)
				     : CLUSTER_NONE;
	if (index == CLUSTER_NONE)
		return NULL;
	const struct pcmk_resource *failed = NULL;
	bool has_sound = false;
	for (size_t i = lookup_first_leaf(cluster, index); i != CLUSTER_NONE;
	     i = lookup_next_leaf(cluster, index, i)) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->node_count == 0 ||
		    (!is_anywhere &&
		     !same_text(bundle_host(cluster, r->nodes[0]), bundle_host(cluster, c->place))))
			continue;
		if (r->role >= PCMK_ROLE_STARTING)
			return r;
		if (r->failed == TRI_TRUE && r->failure_ignored != TRI_TRUE)
			failed = r;
		else if (!bundle_is_support(cluster->pacemaker, i))
			has_sound = true;
	}
	if (!is_anywhere)
		return c->wanted ? failed : NULL;
	/* A clone runs without one of its instances, but a group needs each member. */
	return has_sound && cluster->resources[index].pcmk->kind > PCMK_GROUP ? NULL : failed;
}

static int8_t judge_on_node(const struct cluster *cluster, const struct condition *condition)
{
	size_t index = lookup_resource_id(cluster, condition->name);
	if (index == CLUSTER_NONE)
		return TRI_UNKNOWN;
	struct arena *arena = arena_new();
	struct place_set nodes;
	lookup_nodes(cluster, index, condition->as_promoted, arena, &nodes);
	bool there = place_set_has(&nodes, bundle_host(cluster, condition->place));
	/* While it is on its way it is in two places, or a part of it is. */
	if (condition->wanted && cluster->resources[index].pcmk->kind <= PCMK_GROUP)
		there = there && nodes.count == 1;
	arena_free(arena);
	return tri_of(there == condition->wanted);
}

static bool is_node_empty(const struct cluster *cluster, const char *node)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		for (size_t n = 0; pcmk_is_running(r) && n < r->node_count; n++) {
			if (strcmp(r->nodes[n], node) == 0)
				return false;
		}
	}
	return true;
}

static int8_t equals(int8_t value, bool wanted)
{
	return value == TRI_UNKNOWN ? TRI_UNKNOWN : tri_of((value == TRI_TRUE) == wanted);
}

static int8_t condition_judge_idle(const struct cluster *cluster,
				   const struct cluster_proxy *server)
{
	const int64_t current = server->row->numbers[HAP_SCUR];
	const int64_t old = old_sessions_to_add(cluster, server);
	if (current > 0 || old > 0)
		return TRI_FALSE;
	return current < 0 || old < 0 ? TRI_UNKNOWN : TRI_TRUE;
}

static int8_t judge_sessions(const struct cluster *cluster, const struct cluster_node *node)
{
	int8_t none = TRI_TRUE;
	for (size_t i = 0; i < node->server_count; i++) {
		const int8_t is_idle =
			condition_judge_idle(cluster, &cluster->proxies[node->servers[i]]);
		if (is_idle == TRI_FALSE)
			return TRI_FALSE;
		if (is_idle == TRI_UNKNOWN)
			none = TRI_UNKNOWN;
	}
	return none;
}

static int8_t judge_fenced(const struct cluster *cluster, const struct condition *condition)
{
	for (size_t i = 0; i < cluster->pacemaker->fencing_count; i++) {
		const struct pcmk_fencing *f = &cluster->pacemaker->fencing[i];
		if (same_text(f->target, condition->name) && pacemaker_fencing_is_down(f) &&
		    f->completed.ms > condition->since_ms)
			return TRI_TRUE;
	}
	return cluster->pacemaker->fencing_unavailable == TRI_TRUE ? TRI_UNKNOWN : TRI_FALSE;
}

static int8_t judge_node(const struct cluster *cluster, const struct condition *condition)
{
	const struct cluster_node *node = cluster_node_find(cluster, condition->name);
	if (node == NULL || node->pcmk == NULL)
		return TRI_UNKNOWN;
	switch (condition->kind) {
	case CONDITION_STANDBY: return equals(node->pcmk->standby, condition->wanted);
	case CONDITION_NODE_MAINTENANCE: return equals(node->pcmk->maintenance, condition->wanted);
	case CONDITION_ONLINE: return equals(lookup_takes_part(node), condition->wanted);
	case CONDITION_NOT_UNCLEAN: return equals(node->pcmk->unclean, false);
	case CONDITION_FENCED: return judge_fenced(cluster, condition);
	case CONDITION_NO_SESSIONS: return judge_sessions(cluster, node);
	default: return tri_of(is_node_empty(cluster, condition->name));
	}
}

static int8_t judge_fencing_failures(const struct cluster *cluster,
				     const struct condition *condition)
{
	if (pcmk_fencing_of(cluster->pacemaker, condition->name, PCMK_FENCING_FAILED) != NULL)
		return TRI_FALSE;
	return cluster->pacemaker->fencing_unavailable == TRI_TRUE ? TRI_UNKNOWN : TRI_TRUE;
}

static bool is_at(const char *node, const char *place)
{
	return same_or_any(place, node);
}

static bool condition_has_fail_count(const struct cluster *cluster,
				     const struct condition *condition)
{
	const struct pacemaker *p = cluster->pacemaker;
	/* A history that is older than the status may be from before the reset. */
	for (size_t i = 0; p->history_of == NULL && i < p->history_count; i++) {
		const struct pcmk_history *h = &p->history[i];
		if (h->fail_count > 0 && same_text(h->resource, condition->name) &&
		    is_at(h->node, condition->place))
			return true;
	}
	return false;
}

static int8_t judge_failures(const struct cluster *cluster, const struct condition *condition)
{
	if (condition->wanted && condition_has_fail_count(cluster, condition))
		return TRI_FALSE;
	for (size_t i = 0; i < cluster->pacemaker->failure_count; i++) {
		const struct pcmk_failure *f = &cluster->pacemaker->failures[i];
		bool of_it = condition->name == NULL ||
			     (f->resource != NULL &&
			      lookup_is_within(cluster, f->resource, condition->name));
		if (of_it && is_at(f->node, condition->place))
			return TRI_FALSE;
	}
	return TRI_TRUE;
}

/* The first failure since; NULL: none. */
static const struct pcmk_failure *new_failure(const struct cluster *cluster,
					      const struct condition *condition)
{
	for (size_t i = 0; i < cluster->pacemaker->failure_count; i++) {
		const struct pcmk_failure *f = &cluster->pacemaker->failures[i];
		if (is_at(f->node, condition->place) && f->last_change.ms > condition->since_ms)
			return f;
	}
	return NULL;
}

/* Whether a monitor of it has reported: a maintenance takes that out of the history. */
static bool is_monitored(const struct cluster *cluster, const char *id, const char *node)
{
	for (size_t i = 0; i < cluster->pacemaker->history_count; i++) {
		const struct pcmk_history *h = &cluster->pacemaker->history[i];
		for (size_t k = 0; k < h->operation_count; k++) {
			if (h->operations[k].interval_ms > 0 && is_at(h->node, node) &&
			    has_id(h->resource, id))
				return true;
		}
	}
	return false;
}

/* Something that runs and has a monitor, which has not reported yet; NULL: there is none. */
static const char *not_looked_at(const struct cluster *cluster, const struct condition *condition)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		char id[NAMES_MAX];
		snprintf(id, sizeof(id), "%.*s", r->id == NULL ? 0 : (int)name_base_len(r->id),
			 text_or(r->id, ""));
		if (!pcmk_is_leaf(r) || r->managed != TRI_TRUE || !pcmk_is_running(r) ||
		    lookup_monitor_ms(cluster, id) <= 0)
			continue;
		for (size_t n = 0; n < r->node_count; n++) {
			if (is_at(r->nodes[n], condition->place) &&
			    !is_monitored(cluster, id, r->nodes[n]))
				return r->id;
		}
	}
	return NULL;
}

static int8_t judge_well(const struct cluster *cluster, const struct condition *condition)
{
	return tri_of(new_failure(cluster, condition) == NULL &&
		      not_looked_at(cluster, condition) == NULL);
}

static int8_t judge_ticket(const struct cluster *cluster, const struct condition *condition)
{
	for (size_t i = 0; i < cluster->pacemaker->ticket_count; i++) {
		const struct pcmk_ticket *t = &cluster->pacemaker->tickets[i];
		if (strcmp(t->id, condition->name) != 0)
			continue;
		if (condition->kind == CONDITION_TICKET_STANDBY)
			return equals(t->standby, condition->wanted);
		bool granted = same_text(t->status, "granted");
		return tri_of(granted == condition->wanted);
	}
	return tri_of(!condition->wanted);
}

static int8_t judge_constraint(const struct cluster *cluster, const struct condition *condition)
{
	if (cluster->cib == NULL)
		return TRI_UNKNOWN;
	bool is_there = FIND_BY(cluster->cib->constraints, cluster->cib->constraint_count, id,
				condition->name) != NULL;
	return tri_of(is_there == condition->wanted);
}

bool condition_is_setting(const struct condition *c)
{
	return c->kind == CONDITION_PARAMETER || c->kind == CONDITION_META ||
	       c->kind == CONDITION_PROPERTY || c->kind == CONDITION_NODE_ATTRIBUTE ||
	       c->kind == CONDITION_OPERATION;
}

/* The pairs among which a setting is. NULL: unknown. */
static const struct cib_pairs *condition_pairs(const struct cluster *cluster,
					       const struct condition *c)
{
	static const struct cib_pairs none;
	if (cluster->cib == NULL)
		return NULL;
	if (c->kind == CONDITION_PROPERTY)
		return &cluster->cib->properties;
	if (c->kind == CONDITION_NODE_ATTRIBUTE) {
		/* A remote node has no entry before it gets its first attribute. */
		const struct cib_node *node = cib_node_find(cluster->cib, c->name);
		return node == NULL ? &none : &node->attributes;
	}
	const struct cib_resource *r = lookup_cib(cluster, c->name);
	if (r == NULL)
		return NULL;
	if (c->kind == CONDITION_OPERATION) {
		const struct cib_operation *op = cib_operation_find(r, c->operation);
		return op == NULL ? &none : &op->attributes;
	}
	return c->kind == CONDITION_META ? &r->meta : cib_settings(r);
}

static int8_t condition_judge_setting(const struct cluster *cluster, const struct condition *c)
{
	const struct cib_pairs *pairs = condition_pairs(cluster, c);
	if (pairs == NULL)
		return TRI_UNKNOWN;
	return tri_of(same_or_none(cib_own_value(pairs, c->place), c->value));
}

static int8_t condition_judge_settled(const struct cluster *cluster, const struct condition *c)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (r->role >= PCMK_ROLE_STARTING && has_id(r->id, c->name) &&
		    pcmk_is_on(r, c->place))
			return TRI_FALSE;
	}
	return TRI_TRUE;
}

int64_t condition_last_call(const struct cluster *cluster, const char *id, const char *node)
{
	int64_t last = -1;
	for (size_t i = 0; i < cluster->pacemaker->history_count; i++) {
		const struct pcmk_history *h = &cluster->pacemaker->history[i];
		for (size_t k = 0; k < h->operation_count; k++) {
			if (h->operations[k].call > last && has_id(h->resource, id) &&
			    is_at(h->node, node))
				last = h->operations[k].call;
		}
	}
	return last;
}

static int8_t judge_pacemaker(const struct cluster *cluster, const struct condition *condition)
{
	if (cluster->pacemaker == NULL)
		return TRI_UNKNOWN;
	if (condition_is_setting(condition))
		return condition_judge_setting(cluster, condition);
	switch (condition->kind) {
	case CONDITION_PLACED: return judge_placed(cluster, condition);
	case CONDITION_ON_NODE: return judge_on_node(cluster, condition);
	case CONDITION_STOPPED:
	case CONDITION_RUNNING:
	case CONDITION_MANAGED: return judge_resource(cluster, condition);
	case CONDITION_SETTLED: return condition_judge_settled(cluster, condition);
	case CONDITION_PROBED:
		return tri_of(condition_last_call(cluster, condition->name, condition->place) >
			      condition->number);
	case CONDITION_MAINTENANCE_MODE:
		return equals(cluster->pacemaker->summary.maintenance_mode, condition->wanted);
	case CONDITION_FENCING:
		return equals(cluster->pacemaker->summary.stonith_enabled, condition->wanted);
	case CONDITION_NO_FENCING_FAILURE: return judge_fencing_failures(cluster, condition);
	case CONDITION_NO_FAILURE: return judge_failures(cluster, condition);
	case CONDITION_WELL: return judge_well(cluster, condition);
	case CONDITION_CONSTRAINT: return judge_constraint(cluster, condition);
	case CONDITION_TICKET:
	case CONDITION_TICKET_STANDBY: return judge_ticket(cluster, condition);
	default: return judge_node(cluster, condition);
	}
}

const struct cluster_proxy *condition_find_row(const struct cluster *cluster,
					       const struct condition *condition)
{
	bool frontend = condition->kind == CONDITION_FRONTEND;
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct cluster_proxy *p = &cluster->proxies[i];
		if (strcmp(p->instance, condition->instance) != 0)
			continue;
		if (frontend && p->row->type == HAP_FRONTEND &&
		    strcmp(p->row->proxy, condition->name) == 0)
			return p;
		if (!frontend && p->row->type == HAP_SERVER &&
		    strcmp(p->row->proxy, condition->place) == 0 &&
		    strcmp(p->row->name, condition->name) == 0)
			return p;
	}
	return NULL;
}

/* A server that comes out of maintenance is taken for up until its first check: "UP 1/3". */
static bool is_on_trial(const struct hap_row *row)
{
	return row->state == HAP_STATE_UP && row->status != NULL &&
	       strchr(row->status, '/') != NULL;
}

static int8_t judge_server(const struct cluster *cluster, const struct cluster_proxy *proxy,
			   const struct condition *condition)
{
	const struct hap_row *row = proxy->row;
	if (row->state == HAP_STATE_UNKNOWN)
		return TRI_UNKNOWN;
	/* A standby never passes its check, unless Pacemaker is about to give it the resource. */
	const bool stays_down = proxy->standby != STANDBY_NONE &&
				cluster->services[proxy->service - 1].resource == CLUSTER_NONE;
	if (condition->state == HAP_STATE_UP)
		return tri_of(server_settings_state(cluster, proxy) == HAP_STATE_UP &&
			      (!condition->wanted || stays_down ||
			       (row->state != HAP_STATE_DOWN && !is_on_trial(row))));
	/* A server that is down and drained says DOWN. */
	if (condition->state == HAP_STATE_DRAIN && row->state == HAP_STATE_DOWN)
		return TRI_TRUE;
	/* One whose name does not resolve says MAINT. */
	if (condition->state == HAP_STATE_DRAIN && row->state == HAP_STATE_MAINT)
		return tri_of(server_settings_state(cluster, proxy) == HAP_STATE_DRAIN);
	return tri_of(row->state == condition->state);
}

/* Before 2.3 only the part of a weight is told that the server has of it while it starts slowly: rounded up. */
static int8_t judge_weight(const struct cluster_proxy *proxy, int64_t wanted)
{
	const int64_t *numbers = proxy->row->numbers;
	if (numbers[HAP_UWEIGHT] < 0 && numbers[HAP_WEIGHT] >= 0 &&
	    hap_is_starting_slowly(proxy->row)) {
		int64_t part = wanted * numbers[HAP_THROTTLE] / 100;
		int64_t slack = wanted / 50 + 1;
		return tri_of(numbers[HAP_WEIGHT] >= part - slack &&
			      numbers[HAP_WEIGHT] <= part + slack);
	}
	int64_t weight = server_weight(proxy);
	return weight < 0 ? TRI_UNKNOWN : tri_of(weight == wanted);
}

static int8_t judge_row(const struct cluster *cluster, const struct cluster_proxy *proxy,
			const struct condition *condition)
{
	const struct hap_row *row = proxy->row;
	switch (condition->kind) {
	case CONDITION_SERVER: return judge_server(cluster, proxy, condition);
	case CONDITION_SERVER_IDLE: return condition_judge_idle(cluster, proxy);
	case CONDITION_WEIGHT: return judge_weight(proxy, condition->number);
	default:
		if (row->state == HAP_STATE_OPEN &&
		    server_settings_hides_pause(cluster, proxy->instance))
			return TRI_TRUE; /* it took the command, and nothing else tells */
		return tri_of((row->state == HAP_STATE_OPEN || row->state == HAP_STATE_FULL) ==
			      condition->wanted);
	}
}

static bool is_of_row(enum condition_kind kind)
{
	return kind == CONDITION_SERVER || kind == CONDITION_SERVER_IDLE ||
	       kind == CONDITION_WEIGHT || kind == CONDITION_FRONTEND;
}

static int8_t judge_answers(const struct snapshot *snapshot, const char *instance)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (same_text(source->instance, instance))
			return tri_of(visibility_of(source) == VISIBILITY_SEEN);
	}
	return TRI_UNKNOWN;
}

/* After a container's restart, the PID is the same again, but the start is later. `since_ms` is
 * when the old uptime was read, on the monotonic clock. */
static int8_t condition_judge_renewed(const struct snapshot *snapshot, const struct condition *c)
{
	const struct snapshot_source *source =
		FIND_BY(snapshot->sources, snapshot->source_count, instance, c->instance);
	if (source == NULL || source->section == NULL ||
	    source->section->data.haproxy->info == NULL)
		return TRI_UNKNOWN;
	const struct hap_info *info = source->section->data.haproxy->info;
	/* Both uptimes are rounded. */
	const int64_t passed_s =
		(source->section->begun_mono_ms - c->since_ms) / CLOCK_SECOND_MS - 2;
	const bool is_younger =
		info->uptime_s >= 0 && info->uptime_s < c->uptime_s + MAX(passed_s, 0);
	return tri_of(info->stopping <= 0 && (info->pid != c->number || is_younger));
}

static int8_t condition_judge_replaced(const struct cluster *cluster, const struct condition *c)
{
	const struct network *network = network_of(cluster);
	const struct network_host *host =
		FIND_BY(network->hosts, network->host_count, name, c->place);
	if (host == NULL)
		return TRI_UNKNOWN;
	const struct network_facts *facts = host->facts;
	if (c->instance == NULL)
		return tri_of(facts->keepalived == PROCESS_RUNNING &&
			      (c->number == 0 || facts->keepalived_pid != c->number));
	return tri_of(facts->haproxy == PROCESS_RUNNING && facts->haproxy_pid != c->number);
}

int8_t condition_judge(const struct cluster *cluster, const struct condition *condition)
{
	if (condition->kind == CONDITION_RENEWED && condition->place != NULL)
		return condition_judge_replaced(cluster, condition);
	if (condition->kind == CONDITION_RENEWED)
		return condition_judge_renewed(cluster->snapshot, condition);
	if (condition->kind == CONDITION_ANSWERS)
		return judge_answers(cluster->snapshot, condition->instance);
	if (!is_of_row(condition->kind))
		return judge_pacemaker(cluster, condition);
	const struct cluster_proxy *proxy = condition_find_row(cluster, condition);
	return proxy == NULL ? TRI_UNKNOWN : judge_row(cluster, proxy, condition);
}

int8_t condition_judge_result(const struct cluster *cluster, const struct condition *condition)
{
	const int8_t holds = condition_judge(cluster, condition);
	if (holds != TRI_TRUE)
		return holds;
	return tri_of(condition_find_unsettled(cluster, condition) == NULL);
}

static const char *not_if(bool wanted)
{
	return wanted ? "" : "not ";
}

static char *placed_text(const char *id, const struct place_set *nodes,
			 const struct place_set *promoted, char *out, size_t size)
{
	char on[512];
	char as_promoted[512];
	place_set_text(nodes, on, sizeof(on));
	if (nodes->count == 0)
		snprintf(out, size, "%s is stopped", id);
	else if (promoted->count == 0)
		snprintf(out, size, "%s is running on %s", id, on);
	else
		snprintf(out, size, "%s is running on %s, promoted on %s", id, on,
			 place_set_text(promoted, as_promoted, sizeof(as_promoted)));
	return out;
}

static char *haproxy_text(const struct condition *c, char *out, size_t size)
{
	switch (c->kind) {
	case CONDITION_SERVER:
		snprintf(out, size, "%s/%s is %s in HAProxy %s", c->place, c->name,
			 c->state == HAP_STATE_UP      ? "ready"
			 : c->state == HAP_STATE_DRAIN ? "draining"
			 : c->state == HAP_STATE_DOWN  ? "down"
			 : c->state == HAP_STATE_NOLB  ? "stopping"
						       : "in maintenance",
			 c->instance);
		break;
	case CONDITION_SERVER_IDLE:
		snprintf(out, size, "%s/%s has no sessions in HAProxy %s", c->place, c->name,
			 c->instance);
		break;
	case CONDITION_WEIGHT:
		snprintf(out, size, "%s/%s has weight %lld in HAProxy %s", c->place, c->name,
			 (long long)c->number, c->instance);
		break;
	default:
		snprintf(out, size, "%s is %saccepting connections in HAProxy %s", c->name,
			 c->wanted ? "" : "not ", c->instance);
	}
	return out;
}

static char *condition_parameter_text(const struct condition *c, const char *value, char *out,
				      size_t size)
{
	const char *shown = text_or(value, "not set");
	if (c->kind == CONDITION_PROPERTY)
		snprintf(out, size, "%s is %s", c->place, shown);
	else if (c->kind != CONDITION_OPERATION)
		snprintf(out, size, "%s of %s is %s", c->place, c->name, shown);
	else if (strcmp(c->place, "name") == 0)
		snprintf(out, size, "operation %s is %s", c->operation,
			 value == NULL ? "removed" : "present");
	else
		snprintf(out, size, "%s of operation %s is %s", c->place, c->operation, shown);
	return out;
}

static char *node_text(const struct condition *c, char *out, size_t size)
{
	switch (c->kind) {
	case CONDITION_STANDBY:
		snprintf(out, size, "%s is %sin standby", c->name, not_if(c->wanted));
		break;
	case CONDITION_NODE_MAINTENANCE:
		snprintf(out, size, "%s is %sin maintenance", c->name, not_if(c->wanted));
		break;
	case CONDITION_ONLINE:
		snprintf(out, size, "%s is %sonline", c->name, not_if(c->wanted));
		break;
	case CONDITION_NOT_UNCLEAN: snprintf(out, size, "%s is not UNCLEAN", c->name); break;
	case CONDITION_NO_SESSIONS:
		snprintf(out, size, "the servers on %s have no sessions", c->name);
		break;
	case CONDITION_FENCED: snprintf(out, size, "%s has been fenced", c->name); break;
	default: snprintf(out, size, "no resources are running on %s", c->name);
	}
	return out;
}

bool condition_is_of_haproxy(const struct condition *c)
{
	return is_of_row(c->kind) || c->kind == CONDITION_NO_SESSIONS ||
	       c->kind == CONDITION_ANSWERS || c->kind == CONDITION_RENEWED;
}

char *condition_text(const struct condition *c, char *out, size_t size)
{
	if (is_of_row(c->kind))
		return haproxy_text(c, out, size);
	if (condition_is_setting(c))
		return condition_parameter_text(c, c->value, out, size);
	switch (c->kind) {
	case CONDITION_PLACED: return placed_text(c->name, &c->nodes, &c->promoted, out, size);
	case CONDITION_ON_NODE:
		snprintf(out, size, "%s is %s%son %s", c->name, not_if(c->wanted),
			 c->as_promoted ? "promoted " : "running ", c->place);
		break;
	case CONDITION_STOPPED: snprintf(out, size, "%s is stopped", c->name); break;
	case CONDITION_RUNNING: snprintf(out, size, "%s is running", c->name); break;
	case CONDITION_SETTLED:
		snprintf(out, size, "%s has %ssettled on %s", c->name, not_if(c->wanted), c->place);
		break;
	case CONDITION_PROBED:
		snprintf(out, size, "%s has %sbeen probed", c->name, not_if(c->wanted));
		break;
	case CONDITION_MANAGED:
		snprintf(out, size, "%s is %smanaged", c->name, not_if(c->wanted));
		break;
	case CONDITION_MAINTENANCE_MODE:
		snprintf(out, size, "the cluster is %sin maintenance mode", not_if(c->wanted));
		break;
	case CONDITION_FENCING:
		snprintf(out, size, "fencing is %s", c->wanted ? "enabled" : "disabled");
		break;
	case CONDITION_NO_FENCING_FAILURE:
		snprintf(out, size, "the history has no failed fencing%s%s",
			 c->name == NULL ? "" : " of ", text_or(c->name, ""));
		break;
	case CONDITION_NO_FAILURE:
		snprintf(out, size, "no failures remain for %s%s%s",
			 text_or(c->name, "any resource"), c->place == NULL ? "" : " on ",
			 text_or(c->place, ""));
		break;
	case CONDITION_WELL:
		snprintf(out, size, "nothing has failed%s%s", c->place == NULL ? "" : " on ",
			 text_or(c->place, ""));
		break;
	case CONDITION_CONSTRAINT:
		snprintf(out, size, "%s is %s", c->name, c->wanted ? "present" : "removed");
		break;
	case CONDITION_TICKET:
		snprintf(out, size, "ticket %s is %sgranted", c->name, not_if(c->wanted));
		break;
	case CONDITION_TICKET_STANDBY:
		snprintf(out, size, "ticket %s is %sin standby", c->name, not_if(c->wanted));
		break;
	case CONDITION_ANSWERS: snprintf(out, size, "HAProxy %s is responding", c->instance); break;
	case CONDITION_RENEWED:
		snprintf(out, size, "%s %s has a new process",
			 c->instance == NULL ? "keepalived on" : "HAProxy",
			 text_or(c->instance, c->place));
		break;
	default: return node_text(c, out, size);
	}
	return out;
}

/* A server's or frontend's row; NULL: it has gone. */
static char *row_found(const struct cluster_proxy *proxy, const struct condition *c, char *out,
		       size_t size)
{
	const struct hap_row *row = proxy == NULL ? NULL : proxy->row;
	const char *place = text_or(c->place, "");
	const char *slash = c->place == NULL ? "" : "/";
	if (row != NULL && c->kind == CONDITION_WEIGHT && server_weight(proxy) >= 0)
		snprintf(out, size, "%s%s%s has weight %lld", place, slash, c->name,
			 (long long)server_weight(proxy));
	else
		snprintf(out, size, "%s%s%s is %s", place, slash, c->name,
			 row == NULL ? "missing" : text_or(row->status, "in an unknown state"));
	return out;
}

/* Where it is instead, and what keeps its node from taking it. */
static char *on_node_found(const struct cluster *cluster, const struct condition *c, char *out,
			   size_t size)
{
	size_t index = lookup_resource_id(cluster, c->name);
	const struct cluster_node *node = cluster_node_find(cluster, c->place);
	const char *hindrance =
		!c->wanted || node == NULL || node->pcmk == NULL ? NULL : lookup_hindrance(node);
	struct arena *arena = arena_new();
	struct place_set nodes = { 0 };
	struct place_set promoted = { 0 };
	if (index != CLUSTER_NONE) {
		lookup_nodes(cluster, index, false, arena, &nodes);
		lookup_nodes(cluster, index, true, arena, &promoted);
	}
	placed_text(c->name, &nodes, &promoted, out, size);
	size_t len = strlen(out);
	if (hindrance != NULL)
		snprintf(out + len, size - len, ", and %s %s", c->place, hindrance);
	arena_free(arena);
	return out;
}

static char *well_found(const struct cluster *cluster, const struct condition *c, char *out,
			size_t size)
{
	const struct pcmk_failure *f = cluster->pacemaker == NULL ? NULL : new_failure(cluster, c);
	const char *unseen = cluster->pacemaker == NULL ? NULL : not_looked_at(cluster, c);
	const char *name = f == NULL ? NULL : pcmk_failed_name(f);
	if (f != NULL)
		snprintf(out, size, "%s has failed on %s", text_or(name, "a resource"),
			 text_or(f->node, "a node"));
	else
		snprintf(out, size, "%s has not been monitored yet",
			 text_or(unseen, "the cluster"));
	return out;
}

/* What is true where a condition is not. */
static char *opposite_text(const struct condition *c, char *out, size_t size)
{
	struct condition other = *c;
	other.wanted = !c->wanted;
	switch (c->kind) {
	case CONDITION_STOPPED: other.kind = CONDITION_RUNNING; break;
	case CONDITION_RUNNING: other.kind = CONDITION_STOPPED; break;
	case CONDITION_NOT_UNCLEAN: snprintf(out, size, "%s is UNCLEAN", c->name); return out;
	case CONDITION_EMPTY: snprintf(out, size, "some are still running there"); return out;
	case CONDITION_NO_FENCING_FAILURE:
	case CONDITION_NO_FAILURE: snprintf(out, size, "at least one remains"); return out;
	case CONDITION_FENCED: snprintf(out, size, "%s has not been fenced", c->name); return out;
	case CONDITION_RENEWED: snprintf(out, size, "no new one has taken over"); return out;
	case CONDITION_ANSWERS: snprintf(out, size, "it is not responding"); return out;
	default: break;
	}
	return condition_text(&other, out, size);
}

/* NULL if the server has no sessions. */
static char *condition_sessions_found(const struct cluster *cluster,
				      const struct cluster_proxy *server, char *out, size_t size)
{
	const struct hap_row *row = server->row;
	const int64_t old = old_sessions_to_add(cluster, server);
	if (row->numbers[HAP_SCUR] > 0)
		snprintf(out, size, "%s/%s still has %lld", row->proxy, row->name,
			 (long long)row->numbers[HAP_SCUR]);
	else if (old > 0)
		snprintf(out, size, "%s/%s still has %lld in an old process of HAProxy %s",
			 row->proxy, row->name, (long long)old, server->instance);
	else if (old < 0)
		snprintf(out, size, "it is unknown whether an old process of HAProxy %s has any",
			 server->instance);
	else
		return NULL;
	return out;
}

/* The server that keeps a wait for sessions from ending, preferably one that has some; or NULL. */
static const struct cluster_proxy *condition_find_busy(const struct cluster *cluster,
						       const struct condition *c)
{
	if (c->kind == CONDITION_SERVER_IDLE)
		return condition_find_row(cluster, c);
	const struct cluster_node *node =
		c->kind == CONDITION_NO_SESSIONS ? cluster_node_find(cluster, c->name) : NULL;
	const int8_t verdict = node == NULL ? TRI_TRUE : judge_sessions(cluster, node);
	for (size_t i = 0; verdict != TRI_TRUE && i < node->server_count; i++) {
		const struct cluster_proxy *server = &cluster->proxies[node->servers[i]];
		if (condition_judge_idle(cluster, server) == verdict)
			return server;
	}
	return NULL;
}

int64_t condition_count_open(const struct cluster *cluster, const struct cluster_proxy *server)
{
	if (server == NULL)
		return 0;
	return MAX(server->row->numbers[HAP_SCUR], 0) +
	       MAX(old_sessions_to_add(cluster, server), 0);
}

int64_t condition_count_sessions(const struct cluster *cluster, const struct condition *c)
{
	if (c->kind == CONDITION_SERVER_IDLE)
		return condition_count_open(cluster, condition_find_row(cluster, c));
	const struct cluster_node *node =
		c->kind == CONDITION_NO_SESSIONS ? cluster_node_find(cluster, c->name) : NULL;
	int64_t count = 0;
	for (size_t i = 0; node != NULL && i < node->server_count; i++)
		count += condition_count_open(cluster, &cluster->proxies[node->servers[i]]);
	return count;
}

/* NULL unless only an operation keeps the condition from being a result. */
static char *condition_unsettled_found(const struct cluster *cluster, const struct condition *c,
				       char *out, size_t size)
{
	const struct pcmk_resource *r = condition_judge(cluster, c) == TRI_TRUE
						? condition_find_unsettled(cluster, c)
						: NULL;
	if (r == NULL)
		return NULL;
	const bool is_pending = r->role >= PCMK_ROLE_STARTING;
	snprintf(out, size, "%s %s%s on %s", r->id, is_pending ? "is still " : "has failed",
		 is_pending ? pcmk_role_name(r->role) : "", bundle_host(cluster, r->nodes[0]));
	return out;
}

char *condition_found(const struct cluster *cluster, const struct condition *c, char *out,
		      size_t size)
{
	if (condition_unsettled_found(cluster, c, out, size) != NULL)
		return out;
	const struct cluster_proxy *busy = condition_find_busy(cluster, c);
	if (busy != NULL && condition_sessions_found(cluster, busy, out, size) != NULL)
		return out;
	if (is_of_row(c->kind))
		return row_found(condition_find_row(cluster, c), c, out, size);
	if (c->kind == CONDITION_ON_NODE)
		return on_node_found(cluster, c, out, size);
	if (c->kind == CONDITION_WELL)
		return well_found(cluster, c, out, size);
	if (c->kind == CONDITION_PLACED) {
		struct arena *arena = arena_new();
		struct place_set nodes;
		struct place_set promoted;
		placement_of(cluster, c->name, arena, &nodes, &promoted);
		placed_text(c->name, &nodes, &promoted, out, size);
		size_t len = strlen(out);
		if (is_unsettled(cluster, c->name))
			snprintf(out + len, size - len, " and has not settled");
		arena_free(arena);
		return out;
	}
	const struct cib_pairs *pairs =
		condition_is_setting(c) ? condition_pairs(cluster, c) : NULL;
	if (pairs != NULL)
		return condition_parameter_text(c, cib_own_value(pairs, c->place), out, size);
	if (condition_judge(cluster, c) == TRI_FALSE)
		return opposite_text(c, out, size);
	snprintf(out, size, "the actual state is unknown");
	return out;
}
