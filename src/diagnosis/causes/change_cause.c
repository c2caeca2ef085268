/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides which change is behind a problem. It must concern what has failed, be able to cause that kind of failure, and have been made
 * shortly before, unless the failure itself points to it. */

#include "diagnosis/causes/causes.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/causes/change_text.h"
#include "diagnosis/causes/revert.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/resource_health.h"
#include "model/application.h"
#include "model/cib_option.h"
#include "model/cluster.h"
#include "model/network/edits.h"
#include "model/network/network.h"
#include "model/override.h"
#include "model/units/services.h"

/* How long after a change a failure is put down to it. A start may take minutes to time out, while HAProxy's checks take seconds. */
#define CIB_SOON_MS     (10 * CLOCK_MINUTE_MS)
#define HAPROXY_SOON_MS (2 * CLOCK_MINUTE_MS)

/* The same for a change that may as well have been a fix, or whose content is unknown. */
#define AT_ONCE_MS (20 * CLOCK_SECOND_MS)

/* A change is noticed a moment after its effect. */
#define NOTICED_MS (5 * CLOCK_SECOND_MS)

/* The clock of a node may differ from ours by this much. */
#define CLOCKS_MS CLOCK_MINUTE_MS

/* How well a change explains a problem. */
enum fit {
	FIT_NONE = 0,
	FIT_IF_RECENT, /* it concerns the same entity */
	FIT_NAMED, /* the failure points to it, so its age does not matter */
};

/* A root cause, and what its effects add. */
struct suspects {
	const struct causes *causes;
	const struct cluster *cluster;
	struct problem *problem;
	const struct cib_resource *resource; /* that it is about, or NULL */
	const struct pcmk_failure *failure; /* the latest one within that resource, or NULL */
	struct map proxies; /* the frontends and backends that fail */
	int64_t onset_ms; /* or CLOCK_UNKNOWN */
	bool was_watched; /* this holter has seen it begin */
};

/* Manual overrides. */

/* Problems that are a setting: a change needs no timing to be their cause, and their own step reverts it. */
static const char *const overrides[PROBLEM_CODE_COUNT] = {
	[PROBLEM_MAINTENANCE_MODE] = "maintenance-mode",
	[PROBLEM_STOP_ALL_RESOURCES] = "stop-all-resources",
	[PROBLEM_STONITH_DISABLED] = "stonith-enabled|fencing-enabled",
	[PROBLEM_NODE_STANDBY] = "standby",
	[PROBLEM_NODE_MAINTENANCE] = "maintenance",
	[PROBLEM_TARGET_ROLE_STOPPED] = "target-role",
	[PROBLEM_TARGET_ROLE_UNPROMOTED] = "target-role",
	[PROBLEM_RESOURCE_DISABLED] = "target-role",
	[PROBLEM_RESOURCE_UNMANAGED] = "is-managed|maintenance",
	[PROBLEM_LEFTOVER_CONSTRAINT] = "",
};

/* Whether a change has set or lifted an override, for which other rules have the step. */
static bool change_cause_is_override(const struct old_value *f)
{
	if (f->kind == OLD_VALUE_CONSTRAINT)
		return text_has_prefix(f->name, "cli-");
	return f->kind != OLD_VALUE_PARAMETER && override_is_setting(f->name);
}

/* Resources. */

/* Whether the problem's resource is placed with this one: the members of a group are. */
static bool change_cause_is_placed_with(const struct suspects *s, const char *id)
{
	return cib_is_kin(s->cluster->cib, cib_top(s->cluster->cib, s->resource), id);
}

/* `id` may have the number of an instance. */
static const struct cib_resource *change_cause_find_resource(const struct cluster *cluster,
							     const char *id)
{
	const size_t index = cluster_resource_first(cluster, id);
	return index == CLUSTER_NONE ? NULL : cluster->resources[index].cib;
}

static const struct pcmk_failure *change_cause_find_failure(const struct suspects *s)
{
	const struct pacemaker *pacemaker = s->cluster->pacemaker;
	const struct pcmk_failure *latest = NULL;
	for (size_t i = 0; i < pacemaker->failure_count; i++) {
		const struct pcmk_failure *f = &pacemaker->failures[i];
		if ((latest == NULL || f->last_change.ms > latest->last_change.ms) &&
		    cib_is_within(s->cluster->cib,
				  change_cause_find_resource(s->cluster, f->resource), s->resource))
			latest = f;
	}
	/* A resource that has recovered from a failure can be stopped by something else. */
	const bool is_past =
		latest != NULL && s->onset_ms != CLOCK_UNKNOWN &&
		latest->last_change.ms != CLOCK_UNKNOWN &&
		s->onset_ms - latest->last_change.ms - CLOCKS_MS > MAX(latest->exec_ms, 0);
	return is_past ? NULL : latest;
}

static bool change_cause_mentions(const char *reason, const char *text)
{
	/* A shorter text, such as "1", is in any message. */
	return text != NULL && strlen(text) >= 3 && text_contains(reason, text);
}

/* Whether a change can make an operation fail. */
static enum fit change_cause_fit_failure(const struct suspects *s, const struct old_value *f)
{
	const struct pcmk_failure *failure = s->failure;
	const struct cib_resource *failed =
		change_cause_find_resource(s->cluster, failure->resource);
	const bool is_timeout = same_text(f->name, "timeout");
	if (f->kind == OLD_VALUE_DEFAULT)
		return is_timeout && pacemaker_has_timed_out(failure) ? FIT_IF_RECENT : FIT_NONE;
	if (!cib_is_kin(s->cluster->cib, failed, f->owner))
		return FIT_NONE;
	if (f->kind == OLD_VALUE_PARAMETER)
		return change_cause_mentions(failure->exit_reason, f->name) ||
				       change_cause_mentions(failure->exit_reason, f->is)
			       ? FIT_NAMED
			       : FIT_IF_RECENT;
	const size_t task_len = strlen(text_or(failure->task, ""));
	if (f->kind != OLD_VALUE_OPERATION || strcspn(f->part, ":") != task_len ||
	    !text_has_prefix(f->part, text_or(failure->task, "")))
		return FIT_NONE;
	if (!is_timeout)
		return FIT_IF_RECENT;
	/* A longer timeout is an attempt at a fix. */
	const bool is_longer = f->was != NULL && value_ms(f->is, 0) > value_ms(f->was, 0);
	return pacemaker_has_timed_out(failure) && !is_longer ? FIT_NAMED : FIT_NONE;
}

static bool change_cause_set_names(const struct suspects *s, const struct cib_set *set)
{
	for (size_t i = 0; i < set->resource_count; i++) {
		if (change_cause_is_placed_with(s, set->resources[i]))
			return true;
	}
	return false;
}

static bool change_cause_constraint_names(const struct suspects *s, const struct old_value *f)
{
	const struct cib *cib = s->cluster->cib;
	size_t count = 0;
	const char *const *ids =
		f->owner == NULL ? NULL : cib_expand(&cib->tags, &f->owner, &count);
	if (change_cause_set_names(
		    s, &(struct cib_set){ .resources = ids, .resource_count = count }) ||
	    change_cause_is_placed_with(s, f->part))
		return true;
	for (size_t i = 0; f->owner == NULL && i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		if (!same_text(c->id, f->name))
			continue;
		for (size_t k = 0; k < c->set_count; k++) {
			if (change_cause_set_names(s, &c->sets[k]))
				return true;
		}
		return c->pattern != NULL;
	}
	return false;
}

/* An order cannot hold back the resource that it begins with. */
static bool change_cause_is_only_first(const struct suspects *s, const struct cib_constraint *c)
{
	for (size_t i = 0; i < c->set_count; i++) {
		if (i == 0 && c->sets[i].sequential == TRI_FALSE)
			continue;
		for (size_t k = i == 0 ? 1 : 0; k < c->sets[i].resource_count; k++) {
			if (change_cause_is_placed_with(s, c->sets[i].resources[k]))
				return false;
		}
	}
	return !change_cause_is_placed_with(s, c->with);
}

/* Whether all that an order waits for has happened. */
static bool change_cause_is_order_met(const struct cluster *cluster,
				      const struct cib_constraint *order)
{
	const size_t first = cluster_resource_first(cluster, order->resource);
	if (first == CLUSTER_NONE ||
	    !text_is_choice("start|promote", text_or(order->role, "start")))
		return false;
	const struct resource_health health = resource_health_of(cluster, first);
	return health.serves && health.running == health.count;
}

/* Whether a constraint cannot be what keeps the problem's resource down. */
static bool change_cause_is_no_obstacle(const struct suspects *s, const struct old_value *f)
{
	const struct cib *cib = s->cluster->cib;
	const struct cib_constraint *c =
		FIND_BY(cib->constraints, cib->constraint_count, id, f->name);
	if (c == NULL)
		return false;
	if (c->kind == CIB_ORDER)
		return !cib_is_mandatory(c->score) || change_cause_is_only_first(s, c) ||
		       change_cause_is_order_met(s->cluster, c);
	/* A mere preference can misplace a VIP, and an edit can have removed a permission. */
	if (s->problem->id == PROBLEM_VIP_ON_REPLICA ||
	    s->problem->id == PROBLEM_VIP_WITHOUT_PROXY || f->was != NULL || c->set_count > 0 ||
	    value_score(c->score) <= 0)
		return false;
	if (c->kind == CIB_COLOCATION)
		return pcmk_infinity(c->score) == 0 ||
		       (change_cause_is_placed_with(s, c->with) &&
			!change_cause_is_placed_with(s, c->resource));
	return c->kind == CIB_LOCATION && c->discovery == NULL;
}

#define PLACING_METAS \
	"clone-max|clone-node-max|clone-min|promoted-max|promoted-node-max|master-max|promotable|" \
	"globally-unique|requires|allow-unhealthy-nodes"
#define PLACING_PROPERTIES \
	"symmetric-cluster|placement-strategy|no-quorum-policy|node-health-strategy|" \
	"node-health-red|node-health-yellow|stonith-enabled|fencing-enabled"

/* Whether the problem's resource is a database or storage with such a replica. */
static bool change_cause_has_replica(const struct suspects *s,
				     bool (*matches)(const struct application_node *replica))
{
	for (size_t i = 0; i < s->cluster->application_count; i++) {
		const struct application *a = &s->cluster->applications[i];
		if (!cib_is_kin(s->cluster->cib, s->resource, a->resource))
			continue;
		for (size_t k = 0; k < a->part_count; k++) {
			if (matches(&a->nodes[a->parts[k]]))
				return true;
		}
	}
	return false;
}

static bool change_cause_is_stale(const struct application_node *replica)
{
	return replica->out_of_sync;
}

/* Whether a replica is stopped, or has the data and still may not take over. */
static bool change_cause_is_held_back(const struct application_node *replica)
{
	return replica->role == APPLICATION_STOPPED ||
	       (replica->copy == COPY_BAD && replica->current);
}

/* Whether a problem can be the scheduler's decision, unlike a full disk or a broken replication link. */
static bool change_cause_is_of_placement(const struct suspects *s)
{
	static const bool of_placement[PROBLEM_CODE_COUNT] = {
		[PROBLEM_RESOURCE_STOPPED] = true, [PROBLEM_RESOURCE_NOT_PROMOTED] = true,
		[PROBLEM_PROMOTED_TOO_FEW] = true, [PROBLEM_APPLICATION_DOWN] = true,
		[PROBLEM_VIP_ON_REPLICA] = true,   [PROBLEM_VIP_WITHOUT_PROXY] = true,
	};
	if (s->problem->under_way)
		return false;
	/* Reverting a change of placement could promote the stale replica. */
	if (change_cause_has_replica(s, change_cause_is_stale))
		return false;
	if (s->problem->id == PROBLEM_DATA_UNPROTECTED ||
	    s->problem->id == PROBLEM_REPLICATION_DEGRADED)
		return change_cause_has_replica(s, change_cause_is_held_back);
	return of_placement[s->problem->id];
}

/* Whether the scheduler reads a node attribute. */
static bool change_cause_is_placing_attribute(const struct cib *cib, const char *name)
{
	for (size_t i = 0; i < cib->constraint_count; i++) {
		if (same_text(cib_value(&cib->constraints[i].others, "node-attribute"), name))
			return true;
	}
	return text_has_prefix_of("#health|master-|site-name", name) ||
	       cib_asks_for_attribute(cib, name);
}

/* Whether a change can keep a resource from running, or from running in the right place. */
static bool change_cause_can_misplace(const struct suspects *s, const struct old_value *f)
{
	if (f->kind != OLD_VALUE_PARAMETER && !change_cause_is_of_placement(s))
		return false;
	switch (f->kind) {
	/* DRBD's fencing constraint is the effect of a fault, and protects the data. */
	case OLD_VALUE_CONSTRAINT:
		return !cib_is_drbd_fence(f->name) && change_cause_constraint_names(s, f) &&
		       !change_cause_is_no_obstacle(s, f);
	case OLD_VALUE_META:
		return text_is_choice(PLACING_METAS, f->name) &&
		       change_cause_is_placed_with(s, f->owner);
	case OLD_VALUE_DEFAULT: return text_is_choice(PLACING_METAS, f->name);
	case OLD_VALUE_PROPERTY: return text_is_choice(PLACING_PROPERTIES, f->name);
	case OLD_VALUE_NODE_ATTRIBUTE:
		return !change_cause_is_override(f) &&
		       change_cause_is_placing_attribute(s->cluster->cib, f->name);
	case OLD_VALUE_PARAMETER: return cib_is_kin(s->cluster->cib, s->resource, f->owner);
	default: return false;
	}
}

/* Fencing. */

static bool change_cause_is_about_fencing(const struct problem *p)
{
	return p->id == PROBLEM_NODE_NOT_FENCEABLE || p->id == PROBLEM_FENCING_FAILED;
}

/* A fence device is seldom used, so a mistake shows long after it was made. */
static enum fit change_cause_fit_fencing(const struct suspects *s, const struct old_value *f)
{
	const struct cib_resource *device = cib_resource_find(s->cluster->cib, f->owner);
	if (f->kind != OLD_VALUE_PARAMETER || !cib_is_fencing(device))
		return FIT_NONE;
	if (s->problem->id == PROBLEM_FENCING_FAILED)
		return FIT_NAMED;
	return text_has_prefix(f->name, "pcmk_host_") ? FIT_NAMED : FIT_NONE;
}

/* Services. */

/* Whether clients do not arrive, although everything seems to run. */
static bool change_cause_is_unreached(const struct problem *p)
{
	return p->id == PROBLEM_PROBE_FAILED || p->id == PROBLEM_TRAFFIC_STOPPED ||
	       p->id == PROBLEM_VIP_UNREACHABLE || p->id == PROBLEM_VIP_UNHELD;
}

static bool change_cause_has_proxy(const struct suspects *s, const char *name)
{
	return map_get(&s->proxies, name) != MAP_NONE;
}

/* Whether a resource is a VIP that clients miss, or runs the servers of a failing backend. */
static bool change_cause_serves(const struct suspects *s, const char *id)
{
	const struct cluster *c = s->cluster;
	const struct cib_resource *r = cib_resource_find(c->cib, id);
	if (r != NULL && cib_is_address_agent(r->agent))
		return change_cause_is_unreached(s->problem);
	for (size_t i = 0; i < c->service_count; i++) {
		const struct cluster_service *service = &c->services[i];
		if (service->resource != CLUSTER_NONE &&
		    change_cause_has_proxy(s, service->backend) &&
		    cib_is_kin(c->cib, c->resources[service->resource].cib, id))
			return true;
	}
	return false;
}

static bool change_cause_row_has(const struct hap_row *row, const struct old_value *f)
{
	if (same_text(f->name, "address"))
		return same_text(row->texts[HAP_ADDR], f->is);
	return row->numbers[same_text(f->name, "weight") ? HAP_WEIGHT : HAP_SLIM] ==
	       value_int(f->is, -1);
}

/* Whether a runtime command is still in effect in some HAProxy. */
static bool change_cause_is_runtime_in_effect(const struct cluster *cluster,
					      const struct old_value *f)
{
	for (size_t i = 0; i < cluster->proxy_count; i++) {
		const struct hap_row *row = cluster->proxies[i].row;
		if (same_text(row->proxy, f->owner) &&
		    (f->part == NULL ? row->type == HAP_FRONTEND : same_text(row->name, f->part)) &&
		    change_cause_row_has(row, f))
			return true;
	}
	return false;
}

/* Whether a problem is about the way of requests through HAProxy. */
static bool change_cause_is_of_haproxy(const struct problem *p)
{
	return p->about.proxy != NULL || p->about.kind == ENTITY_HAPROXY ||
	       p->id == PROBLEM_NODE_SERVERS_DOWN || change_cause_is_unreached(p);
}

/* Whether the failing host has shown a reason that no setting of the cluster accounts for. */
static bool change_cause_is_explained(const struct suspects *s)
{
	static const bool of_host[REASON_KIND_COUNT] = {
		[REASON_DISK_FULL] = true,  [REASON_NO_INODES] = true, [REASON_STORAGE] = true,
		[REASON_FILE_LIMIT] = true, [REASON_NO_MEMORY] = true, [REASON_KILLED] = true,
	};
	const struct reason *reason = s->problem->reason;
	if (reason == NULL)
		return s->problem->id == PROBLEM_PROCESS_SUSPENDED;
	if (s->problem->id == PROBLEM_DATABASE_IMPAIRED || s->problem->id == PROBLEM_REPLICA_BEHIND)
		return reason->kind != REASON_WRONG_ROLE;
	if (of_host[reason->kind] ||
	    (reason->kind == REASON_ERROR && s->problem->id == PROBLEM_APPLICATION_ERRORS))
		return true;
	return change_cause_is_of_haproxy(s->problem) && service_is_down(reason->unit);
}

/* Settings. */

static enum fit change_cause_fit(const struct suspects *s, const struct old_value *f)
{
	if (f->kind == OLD_VALUE_RUNTIME)
		return change_cause_is_of_haproxy(s->problem) &&
				       change_cause_has_proxy(s, f->owner) &&
				       change_cause_is_runtime_in_effect(s->cluster, f) &&
				       !change_cause_is_explained(s)
			       ? FIT_IF_RECENT
			       : FIT_NONE;
	if (s->cluster->cib == NULL || change_cause_is_explained(s))
		return FIT_NONE;
	/* Ruling a constraint out is faster than searching the CIB for it. */
	if (f->kind == OLD_VALUE_CONSTRAINT &&
	    (s->resource == NULL || !change_cause_can_misplace(s, f)))
		return FIT_NONE;
	if (!old_values_is_in_effect(f, s->cluster->cib))
		return FIT_NONE;
	if (change_cause_is_about_fencing(s->problem))
		return change_cause_fit_fencing(s, f);
	if (s->failure != NULL)
		return change_cause_fit_failure(s, f);
	const bool fits = s->resource != NULL ? change_cause_can_misplace(s, f)
					      : f->kind == OLD_VALUE_PARAMETER &&
							change_cause_serves(s, f->owner);
	return fits ? FIT_IF_RECENT : FIT_NONE;
}

/* Whether a change was made at most `soon_ms` before the problem began, and at most `late_ms` after that. */
static bool change_cause_is_timely(const struct suspects *s, int64_t at_ms, int64_t soon_ms,
				   int64_t late_ms)
{
	if (s->onset_ms == CLOCK_UNKNOWN)
		return s->causes->now_ms - at_ms <= MAX(soon_ms, HAPROXY_SOON_MS);
	return at_ms <= s->onset_ms + late_ms && s->onset_ms - at_ms <= soon_ms;
}

static bool change_cause_is_plausible(const struct suspects *s, const struct old_value *f,
				      enum fit fit)
{
	/* All was well after this change, when this holter began to watch. */
	if (f->is_recalled && s->was_watched && (fit != FIT_NAMED || f->is_return))
		return false;
	/* Blaming a fix would revert it. Only Pacemaker's own times tell the two apart. */
	if (f->is_return)
		return (s->failure != NULL ||
			(f->kind == OLD_VALUE_CONSTRAINT && f->was == NULL)) &&
		       change_cause_is_timely(s, f->at_ms, AT_ONCE_MS, CLOCK_SECOND_MS);
	int64_t soon_ms = f->kind == OLD_VALUE_RUNTIME ? HAPROXY_SOON_MS : CIB_SOON_MS;
	if (fit == FIT_NAMED)
		soon_ms = INT64_MAX;
	return change_cause_is_timely(s, f->at_ms, soon_ms,
				      s->failure != NULL && !f->is_recalled ? CLOCKS_MS
									    : NOTICED_MS);
}

/* The change that fits best, and among those the latest; or NULL. */
static const struct old_value *change_cause_find_setting(const struct suspects *s)
{
	const struct history *history = s->causes->history;
	const struct old_value *best = NULL;
	enum fit best_fit = FIT_NONE;
	for (size_t i = 0; history != NULL && i < old_values_count(&history->old_values); i++) {
		const struct old_value *f = old_values_at(&history->old_values, i);
		const enum fit fit = change_cause_fit(s, f);
		if (fit == FIT_NONE || fit < best_fit || !change_cause_is_plausible(s, f, fit) ||
		    (best != NULL && fit == best_fit && f->at_ms < best->at_ms))
			continue;
		best = f;
		best_fit = fit;
	}
	return best;
}

/* Files. */

/* A host can have several HAProxys, and a file without what fails is another one's. */
static bool change_cause_is_file_of(const struct suspects *s, const struct network_facts *facts)
{
	for (size_t i = 0; i < facts->proxy_count; i++) {
		if (change_cause_has_proxy(s, facts->proxies[i].name))
			return true;
	}
	return facts->proxy_count == 0;
}

/* Whether a section of haproxy.cfg, such as "backend web" or "defaults", affects what fails. */
static bool change_cause_is_section_of(const struct suspects *s, const struct network_facts *facts,
				       const char *section)
{
	if (s->proxies.used == 0)
		return true;
	if (section == NULL || !text_has_prefix_of("frontend |backend |listen ", section))
		return change_cause_is_file_of(s, facts);
	const char *name = strchr(section, ' ') + 1;
	for (size_t i = 0; i < facts->proxy_count; i++) {
		if (same_text(facts->proxies[i].name, name) &&
		    change_cause_has_proxy(s, facts->proxies[i].backend))
			return true;
	}
	return change_cause_has_proxy(s, name);
}

static enum edit_effect change_cause_needed_effect(const struct problem *p)
{
	static const enum edit_effect effects[PROBLEM_CODE_COUNT] = {
		[PROBLEM_BACKEND_DEGRADED] = EDIT_BREAKS_CHECKS,
		[PROBLEM_BACKEND_DOWN] = EDIT_BREAKS_CHECKS,
		[PROBLEM_BACKEND_WAS_DOWN] = EDIT_BREAKS_CHECKS,
		[PROBLEM_NODE_SERVERS_DOWN] = EDIT_BREAKS_CHECKS,
		[PROBLEM_SERVER_DOWN] = EDIT_BREAKS_CHECKS,
		[PROBLEM_SERVER_FLAPPING] = EDIT_BREAKS_CHECKS,
		[PROBLEM_SERVER_UNREACHABLE] = EDIT_BREAKS_CHECKS,
		[PROBLEM_APPLICATION_ERRORS] = EDIT_BREAKS_RESPONSES,
		[PROBLEM_CLIENT_ERRORS] = EDIT_BREAKS_RESPONSES,
		[PROBLEM_SERVER_FAILS_REQUESTS] = EDIT_BREAKS_RESPONSES,
	};
	return effects[p->id] == 0 ? EDIT_BREAKS_DELIVERY : effects[p->id];
}

/* Whether an edited line is that of a server that passes its checks. */
static bool change_cause_is_of_healthy_server(const struct suspects *s, const char *line)
{
	if (!text_has_prefix(line, "server "))
		return false;
	line += strlen("server ");
	const char *name = arena_strndup(s->causes->scratch, line, strcspn(line, " "));
	for (size_t i = 0; i < s->cluster->odd_proxy_count; i++) {
		const struct hap_row *row = s->cluster->proxies[s->cluster->odd_proxies[i]].row;
		if (same_text(row->name, name) &&
		    (s->proxies.used == 0 || change_cause_has_proxy(s, row->proxy)))
			return false;
	}
	return true;
}

/* Whether an edit concerns what fails, and was made shortly before. */
static bool change_cause_edit_coincides(const struct suspects *s, const struct network_facts *facts,
					const struct network_edit *edit)
{
	const struct problem *p = s->problem;
	const bool is_known = edit->was != NULL || edit->is != NULL;
	if (edit->program == EDIT_HAPROXY && !edit->is_loaded)
		return p->id == PROBLEM_HAPROXY_CONF_INVALID && facts->haproxy_error != NULL;
	if ((!is_known && s->was_watched) ||
	    !change_cause_is_timely(s, edit->at_ms, is_known ? HAPROXY_SOON_MS : AT_ONCE_MS,
				    NOTICED_MS))
		return false;
	if (edit->program == EDIT_KEEPALIVED)
		return p->id == PROBLEM_VRRP_FAULT || p->id == PROBLEM_VIP_SHARED ||
		       change_cause_is_unreached(p);
	return change_cause_is_of_haproxy(p) && change_cause_is_section_of(s, facts, edit->section);
}

static bool change_cause_edit_can_cause(const struct suspects *s, const struct network_edit *edit)
{
	const enum problem_code code = s->problem->id;
	const enum edit_effect needed = change_cause_needed_effect(s->problem);
	if (code == PROBLEM_HAPROXY_CONF_INVALID)
		return true;
	/* This version was running, so it did not keep HAProxy from starting. */
	if (code == PROBLEM_HAPROXY_DOWN || code == PROBLEM_HAPROXY_NOT_RESPONDING)
		return false;
	if (needed == EDIT_BREAKS_CHECKS && change_cause_is_of_healthy_server(s, edit->is))
		return false;
	return (edits_effects(edit) & needed) != 0 && !change_cause_is_explained(s);
}

/* Adds each host's first edit that can be the cause, as a struct old_value. Without any, an edit
 * that only coincides becomes a note. */
static void change_cause_find_edits(const struct suspects *s, struct vec *changes)
{
	const struct network *network = network_of(s->cluster);
	struct arena *arena = s->causes->arena;
	const char *note = NULL;
	/* One HAProxy does not read the files of another. */
	const struct entity *about = &s->problem->about;
	const struct network_host *only =
		about->kind == ENTITY_HAPROXY ? network_find_host(s->cluster, about->name) : NULL;
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		if (only != NULL && only != &network->hosts[i])
			continue;
		for (size_t k = 0; k < facts->edit_count; k++) {
			const struct network_edit *edit = &facts->edits[k];
			const struct old_value change = { .kind = OLD_VALUE_FILE,
							  .owner = network->hosts[i].name,
							  .part = edit->section,
							  .name = edit->file,
							  .was = edit->was,
							  .is = edit->is,
							  .at_ms = edit->at_ms };
			if (!change_cause_edit_coincides(s, facts, edit))
				continue;
			if (change_cause_edit_can_cause(s, edit)) {
				VEC_PUSH(changes, struct old_value, change);
				break;
			}
			if (note == NULL)
				note = arena_printf(arena, "note: %s",
						    causes_change_evidence(&change, arena));
		}
	}
	if (note != NULL && changes->count == 0)
		s->problem->evidence = causes_append(s->problem->evidence, note, arena);
}

/* Problems. */

static void change_cause_name(const struct causes *causes, struct problem *p,
			      const struct old_value *change, int64_t onset_ms)
{
	struct arena *arena = causes->arena;
	const char *text = arena_printf(
		arena, "%s, %s", causes_change_text(change, p->about.name, causes->scratch),
		causes_time_text(change, onset_ms, causes->now_ms, causes->scratch));
	p->statement.then = causes_append(p->statement.then, text, arena);
	p->evidence = causes_append(p->evidence, causes_change_evidence(change, arena), arena);
}

/* The rule's own steps are the fallback. */
static void change_cause_put_first(const struct causes *causes, struct problem *p,
				   struct remedy *first)
{
	for (size_t i = 0; i < p->steps.count; i++)
		remedy_add(first, causes->arena, p->steps.items[i]);
	p->steps = *first;
}

static void change_cause_explain(const struct suspects *s)
{
	const struct causes *causes = s->causes;
	struct problem *p = s->problem;
	const struct old_value *setting = change_cause_find_setting(s);
	struct remedy reverts = { 0 };
	struct vec changes = { 0 };
	if (setting != NULL)
		VEC_PUSH(&changes, struct old_value, *setting);
	else
		change_cause_find_edits(s, &changes);
	VEC_FOREACH (const struct old_value, found, &changes) {
		const struct old_value *change = old_values_copy(found, causes->arena);
		if (p->change == NULL) {
			p->change = change;
			change_cause_name(causes, p, change, s->onset_ms);
		}
		if (!change_cause_is_override(change) && p->id != PROBLEM_HAPROXY_CONF_INVALID)
			revert_add_step(&reverts, s->cluster, change, causes->arena);
	}
	if (p->change != NULL && reason_kind_of(p->reason) == REASON_UNKNOWN)
		p->reason = NULL;
	change_cause_put_first(causes, p, &reverts);
	vec_done(&changes);
}

static size_t change_cause_root(const struct causes *causes, size_t problem)
{
	while (causes->problems[problem].cause != PROBLEM_NO_CAUSE)
		problem = causes->problems[problem].cause;
	return problem;
}

static void change_cause_find_resource_facts(struct suspects *s)
{
	const char *id = subject_resource(&s->problem->about);
	const size_t index = cluster_resource_first(s->cluster, id);
	if (index == CLUSTER_NONE || s->cluster->resources[index].cib == NULL)
		return;
	s->resource = s->cluster->resources[index].cib;
	s->failure = change_cause_find_failure(s);
	if (s->failure != NULL && s->failure->last_change.ms != CLOCK_UNKNOWN)
		s->onset_ms = s->failure->last_change.ms;
	else if (s->onset_ms == CLOCK_UNKNOWN)
		s->onset_ms = s->cluster->resources[index].since_ms;
}

static void change_cause_root_cause(const struct causes *causes, size_t root)
{
	const struct history *history = causes->history;
	struct problem *p = &causes->problems[root];
	struct suspects s = {
		.causes = causes,
		.cluster = causes->cluster,
		.problem = p,
		.onset_ms = p->since_ms < 0 ? CLOCK_UNKNOWN : p->since_ms,
		.was_watched = history != NULL && !history->single &&
			       history_since_ms(history, p->code, p->subject) >= 0,
	};
	for (size_t i = 0; i < causes->count; i++) {
		const char *proxy = causes->problems[i].about.proxy;
		if (proxy != NULL && change_cause_root(causes, i) == root)
			map_add(&s.proxies, proxy, i);
	}
	change_cause_find_resource_facts(&s);
	change_cause_explain(&s);
	map_done(&s.proxies);
}

static bool change_cause_has_set(const struct cluster *cluster, const struct problem *p,
				 const struct old_value *f, const char *names)
{
	if (f->kind == OLD_VALUE_CONSTRAINT)
		return p->id == PROBLEM_LEFTOVER_CONSTRAINT && same_text(f->name, p->subject);
	if (!text_is_choice(names, f->name) || !override_is_set(f->name, f->is))
		return false;
	switch (p->about.kind) {
	case ENTITY_CLUSTER: return f->kind == OLD_VALUE_PROPERTY;
	case ENTITY_NODE:
		return f->kind == OLD_VALUE_NODE_ATTRIBUTE && same_text(f->owner, p->about.name);
	default:
		return f->kind == OLD_VALUE_META &&
		       cib_is_kin(cluster->cib, change_cause_find_resource(cluster, p->about.name),
				  f->owner);
	}
}

/* The text of an override says what was set; who set it matters there only in an outage. */
static void change_cause_override(const struct causes *causes, struct problem *p, const char *names)
{
	const struct cib *cib = causes->cluster->cib;
	const struct history *history = causes->history;
	const size_t count =
		history == NULL || cib == NULL ? 0 : old_values_count(&history->old_values);
	for (size_t i = count; i-- > 0 && p->change == NULL;) {
		const struct old_value *f = old_values_at(&history->old_values, i);
		if (f->is != NULL && change_cause_has_set(causes->cluster, p, f, names) &&
		    old_values_is_in_effect(f, cib))
			p->change = old_values_copy(f, causes->arena);
	}
	if (p->change != NULL && p->severity == SEVERITY_CRITICAL)
		change_cause_name(causes, p, p->change, CLOCK_UNKNOWN);
}

static bool change_cause_has_changes(const struct causes *causes)
{
	const struct network *network = network_of(causes->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		if (network->hosts[i].facts->edit_count > 0)
			return true;
	}
	return causes->history != NULL && old_values_count(&causes->history->old_values) > 0;
}

static bool change_cause_is_root_cause(const struct problem *p)
{
	return p->cause == PROBLEM_NO_CAUSE && !p->over && p->severity >= SEVERITY_WARNING &&
	       p->kind != PROBLEM_UNREAD && !problem_is_own_fault(p) &&
	       p->id != PROBLEM_FAILED_ACTION_OLD && p->id != PROBLEM_STOPGAP_LEFT;
}

void causes_find_changes(const struct causes *causes)
{
	size_t roots = 0;
	size_t overridden = 0;
	if (!change_cause_has_changes(causes))
		return;
	for (size_t i = 0; i < causes->count; i++) {
		struct problem *p = &causes->problems[i];
		const char *names = overrides[p->id];
		if (names != NULL && overridden++ < CAUSES_EXAMINED_MOST)
			change_cause_override(causes, p, names);
		else if (names == NULL && change_cause_is_root_cause(p) &&
			 roots++ < CAUSES_EXAMINED_MOST)
			change_cause_root_cause(causes, i);
	}
}

bool causes_may_be_in_cib(const struct problem *problem)
{
	if (overrides[problem->id] != NULL)
		return problem->severity >= SEVERITY_WARNING;
	return change_cause_is_root_cause(problem) &&
	       (subject_resource(&problem->about) != NULL ||
		change_cause_is_about_fencing(problem) || change_cause_is_unreached(problem) ||
		problem->id == PROBLEM_BACKEND_DOWN);
}
