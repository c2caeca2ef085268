/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The names, labels and values of ha_cluster_exporter (its doc/metrics.md), so that its dashboards and alerts keep working. */

#include <math.h>
#include <stdio.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "base/zone.h"
#include "model/action_note.h"
#include "model/members.h"
#include "model/pacemaker.h"
#include "report/metrics/metric_family.h"

#define WORD_SIZE 64

/* Converts a count or a score, which may be Pacemaker's INFINITY. */
static double metrics_pacemaker_number(int64_t number)
{
	if (number >= PCMK_INFINITY)
		return (double)INFINITY;
	return number <= -PCMK_INFINITY ? -(double)INFINITY : (double)number;
}

/* Each status has a sample of its own, 0 or 1. */
static void metrics_pacemaker_put_nodes(struct metrics *m, const struct world_cluster *wc)
{
	const struct pacemaker *p = metrics_status(wc);
	for (size_t i = 0; i < p->node_count; i++) {
		const struct pcmk_node *n = &p->nodes[i];
		const char *type = n->type == PCMK_NODE_MEMBER || n->type == PCMK_NODE_PING ||
						   n->type == PCMK_NODE_UNKNOWN
					   ? pcmk_node_type_name(n->type)
					   : "remote"; /* crm_mon's word for all others */
		for (const struct member *s = pcmk_node_members; s->type != MEMBER_END; s++) {
			if (s->type == MEMBER_TRUTH)
				metrics_put_known(m, member_get(s, n).number,
						  METRIC_LABELS({ "node", n->name },
								{ "type", type },
								{ "status", s->key }));
		}
	}
}

static void metrics_pacemaker_put_attributes(struct metrics *m, const struct world_cluster *wc)
{
	const struct pacemaker *p = metrics_status(wc);
	for (size_t i = 0; i < p->node_count; i++) {
		const struct pcmk_node *node = &p->nodes[i];
		for (size_t a = 0; a < node->attribute_count; a++) {
			/* Each action would make a new series. */
			if (action_note_is_attribute(node->attributes[a].name))
				continue;
			metrics_put(m, 1,
				    METRIC_LABELS({ "node", node->name },
						  { "name", node->attributes[a].name },
						  { "value", node->attributes[a].value }));
		}
	}
}

/* Returns the group around a primitive, or else its clone or bundle; "" if there is none. */
static const char *metrics_pacemaker_container(const struct pacemaker *p, size_t i, bool group)
{
	for (int32_t at = p->resources[i].parent; at >= 0; at = p->resources[at].parent) {
		const enum pcmk_kind kind = p->resources[at].kind;
		if (group ? kind == PCMK_GROUP : pacemaker_has_instances(kind))
			return p->resources[at].id;
	}
	return "";
}

static void metrics_pacemaker_put_resource(struct metrics *m, const struct pacemaker *p, size_t i,
					   const char *node)
{
	const struct pcmk_resource *r = &p->resources[i];
	const struct {
		const char *name;
		int8_t truth;
	} all[] = {
		{ "active", r->active },
		{ "orphaned", r->orphaned },
		{ "blocked", r->blocked },
		{ "failed", r->failed },
		{ "failure_ignored", r->failure_ignored },
	};
	const char *managed = r->managed == TRI_UNKNOWN ? ""
			      : r->managed == TRI_TRUE  ? "true"
							: "false";
	char role[WORD_SIZE];
	metrics_lower(pcmk_role_name(r->role), role, sizeof(role));
	for (size_t s = 0; s < ARRAY_SIZE(all); s++)
		metrics_put_known(
			m, all[s].truth,
			METRIC_LABELS({ "node", node }, { "resource", r->id }, { "role", role },
				      { "managed", managed }, { "status", all[s].name },
				      { "agent", r->agent },
				      { "group", metrics_pacemaker_container(p, i, true) },
				      { "clone", metrics_pacemaker_container(p, i, false) }));
}

static void metrics_pacemaker_put_resources(struct metrics *m, const struct world_cluster *wc)
{
	const struct pacemaker *p = metrics_status(wc);
	for (size_t i = 0; i < p->resource_count; i++) {
		const struct pcmk_resource *r = &p->resources[i];
		if (!pcmk_is_leaf(r) || pcmk_is_spare(p, i))
			continue;
		for (size_t n = 0; n < r->node_count; n++)
			metrics_pacemaker_put_resource(m, p, i, r->nodes[n]);
		if (r->node_count == 0)
			metrics_pacemaker_put_resource(m, p, i, "");
	}
}

static void metrics_pacemaker_put_stonith(struct metrics *m, const struct world_cluster *wc)
{
	metrics_put_known(m, metrics_status(wc)->summary.stonith_enabled, NULL);
}

static void metrics_pacemaker_put_maintenance(struct metrics *m, const struct world_cluster *wc)
{
	metrics_put_known(m, metrics_status(wc)->summary.maintenance_mode, NULL);
}

/* Without a fail count, the resource has never failed. */
static void metrics_pacemaker_put_fail_counts(struct metrics *m, const struct world_cluster *wc)
{
	const struct pacemaker *p = metrics_status(wc);
	for (size_t i = 0; i < p->history_count; i++) {
		const struct pcmk_history *h = &p->history[i];
		metrics_put(m, h->fail_count < 0 ? 0 : metrics_pacemaker_number(h->fail_count),
			    METRIC_LABELS({ "node", h->node }, { "resource", h->resource }));
	}
}

static void metrics_pacemaker_put_thresholds(struct metrics *m, const struct world_cluster *wc)
{
	const struct pacemaker *p = metrics_status(wc);
	for (size_t i = 0; i < p->history_count; i++) {
		const struct pcmk_history *h = &p->history[i];
		metrics_put_known(m, h->migration_threshold,
				  METRIC_LABELS({ "node", h->node }, { "resource", h->resource }));
	}
}

/* A time without a zone is taken for UTC, as the exporter does. */
static void metrics_pacemaker_put_last_change(struct metrics *m, const struct world_cluster *wc)
{
	const struct stamp *change = &metrics_status(wc)->summary.last_change;
	int64_t ms = change->ms;
	if (ms != CLOCK_UNKNOWN || clock_parse(change->text, &zone_utc, &ms))
		metrics_put_known(m, ms / 1000, NULL);
}

static void metrics_pacemaker_put_constraint(struct metrics *m, const struct cib_constraint *c,
					     const char *resource)
{
	char role[WORD_SIZE];
	metrics_put(m, metrics_pacemaker_number(value_score(c->score)),
		    METRIC_LABELS({ "constraint", c->id }, { "node", c->node },
				  { "resource", resource },
				  { "role", metrics_lower(c->role, role, sizeof(role)) }));
}

static void metrics_pacemaker_put_constraints(struct metrics *m, const struct world_cluster *wc)
{
	const struct cib *cib = wc->cluster->cib;
	if (cib == NULL) {
		/* A status without the configuration has only the bans. */
		const struct pacemaker *p = metrics_status(wc);
		for (size_t i = 0; i < p->ban_count; i++) {
			const struct pcmk_ban *ban = &p->bans[i];
			const char *role = ban->promoted_only == TRI_TRUE ? "promoted" : "";
			metrics_put(m, metrics_pacemaker_number(ban->score),
				    METRIC_LABELS({ "constraint", ban->id }, { "node", ban->node },
						  { "resource", ban->resource }, { "role", role }));
		}
		return;
	}
	for (size_t i = 0; i < cib->constraint_count; i++) {
		const struct cib_constraint *c = &cib->constraints[i];
		if (c->kind != CIB_LOCATION)
			continue;
		if (c->set_count == 0)
			metrics_pacemaker_put_constraint(m, c, text_or(c->resource, c->pattern));
		for (size_t s = 0; s < c->set_count; s++) {
			for (size_t r = 0; r < c->sets[s].resource_count; r++)
				metrics_pacemaker_put_constraint(m, c, c->sets[s].resources[r]);
		}
	}
}

void metrics_pacemaker(struct metrics *m)
{
	static const struct metric_family families[] = {
		{ "ha_cluster_pacemaker_nodes", "Whether a node has this status: 1 or 0",
		  metrics_pacemaker_put_nodes },
		{ "ha_cluster_pacemaker_node_attributes", "A node attribute; always 1",
		  metrics_pacemaker_put_attributes },
		{ "ha_cluster_pacemaker_resources", "Whether a resource has this status: 1 or 0",
		  metrics_pacemaker_put_resources },
		{ "ha_cluster_pacemaker_stonith_enabled", "Whether fencing is enabled",
		  metrics_pacemaker_put_stonith },
		{ "ha_cluster_pacemaker_maintenance_mode_enabled",
		  "Whether the whole cluster is in maintenance mode",
		  metrics_pacemaker_put_maintenance },
		{ "ha_cluster_pacemaker_fail_count", "Fail count of a resource on a node",
		  metrics_pacemaker_put_fail_counts },
		{ "ha_cluster_pacemaker_migration_threshold",
		  "Number of failures after which a resource is moved off a node",
		  metrics_pacemaker_put_thresholds },
		{ "ha_cluster_pacemaker_config_last_change",
		  "When the configuration last changed, in seconds since the Unix epoch",
		  metrics_pacemaker_put_last_change },
		{ "ha_cluster_pacemaker_location_constraints", "Score of a location constraint",
		  metrics_pacemaker_put_constraints },
	};
	metrics_families(m, families, ARRAY_SIZE(families));
}
