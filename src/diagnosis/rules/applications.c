/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on the databases and storage of the cluster: no node serves them, or no other node could take over. A state that is
 * so by design, or that a person has caused for a while, is no problem. */

#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/no_node.h"
#include "diagnosis/rules/resource_facts.h"
#include "model/placement/dlm.h"
#include "model/placement/placement.h"

/* The states of the nodes that led to the class: "sued1 secondary SFAIL". */
static const char *applications_evidence(struct rule_context *ctx, const struct application *a)
{
	struct bytes text = { 0 };
	const char *separator = "";
	bytes_append_string(&text, "pacemaker:");
	for (size_t i = 0; i < a->node_count && text.len < 300; i++) {
		const struct application_node *node = &a->nodes[i];
		if (node->role == APPLICATION_NONE)
			continue;
		bytes_printf(&text, "%s %s %s", separator, node->node,
			     application_role_word(node->role));
		separator = ",";
		if (node->sync != NULL)
			bytes_printf(&text, " %s", node->sync);
	}
	const char *phrase = rules_text(ctx, "%s", text.data);
	bytes_done(&text);
	return phrase;
}

static bool applications_needs_person(const struct application *a)
{
	for (size_t i = 0; i < a->node_count; i++) {
		if (a->nodes[i].needs_person)
			return true;
	}
	return false;
}

/* An application needs its resource, and the nodes of the copies that it lacks. If its agent refuses
 * to start until an operator has acted, the resource needs the application instead. */
static void applications_relate(struct rule_context *ctx, const struct problem *p,
				const struct application *a)
{
	const char *unit = a->unit == CLUSTER_NONE ? NULL : ctx->pacemaker->resources[a->unit].id;
	hops_attach(ctx, p, hops_get(ctx, HOP_APPLICATION, unit));
	if (applications_needs_person(a)) {
		const size_t down = hops_on(ctx, HOP_RESOURCE, a->resource, ANY_RESOURCE_DOWN);
		if (down != PROBLEM_NO_CAUSE)
			path_relate(ctx->path, ctx->items[down].hop, NEEDS, p->hop);
		return;
	}
	for (size_t i = 0; i < a->node_count; i++) {
		const struct application_node *node = &a->nodes[i];
		if (node->copy == COPY_BAD || node->copy == COPY_PLANNED)
			hops_relate(ctx, p->hop, NEEDS, HOP_NODE, node->node);
		if (node->copy == COPY_BAD)
			path_relate(ctx->path, p->hop, SERVED_BY,
				    hops_get_instance(ctx, unit, node->node));
		if (node->out_of_sync)
			hops_relate(ctx, p->hop, FOLLOWS_PRIMARY, HOP_VIP, a->primary_address);
	}
	hops_relate(ctx, p->hop, NEEDS, HOP_RESOURCE, a->resource);
}

/* The wall names the one copy that leaves an application without failover: "sued1 OUT OF SYNC". NULL: there is no such one. */
static const char *applications_short_title(struct rule_context *ctx, const struct application *a)
{
	const struct application_node *bad = NULL;
	size_t count = 0;
	for (size_t i = 0; i < a->node_count; i++) {
		if (a->nodes[i].copy != COPY_BAD)
			continue;
		bad = &a->nodes[i];
		count++;
	}
	if (a->class != APPLICATION_UNPROTECTED || count != 1)
		return NULL;
	return rules_words(ctx, bad->node, bad->out_of_sync ? " OUT OF SYNC" : " NOT READY");
}

static struct problem *applications_add(struct rule_context *ctx, const struct application *a,
					const char *state)
{
	struct problem *p = rules_add(ctx, ENTITY_APPLICATION, a->resource);
	if (p == NULL)
		return NULL;
	p->statement = (struct statement){
		.name = a->title, .verb = VERB_COLON, .state = state, .why = a->why
	};
	if (grade_is_outage(ctx->rule))
		grade_by_hop(p, ctx->path, p->hop);
	p->evidence = applications_evidence(ctx, a);
	p->short_title = applications_short_title(ctx, a);
	for (size_t i = 0; i < a->node_count; i++) {
		if (a->nodes[i].role != APPLICATION_NONE)
			rules_concern(ctx, p, ENTITY_NODE, a->nodes[i].node);
	}
	const struct remedy_step *job = resource_facts_recovery_step(ctx, a->resource, NULL);
	/* The job asks before it deletes data, and waits until all is well. */
	p->advice = a->advice;
	if (job != NULL && a->advice.first != NULL) {
		const bool looks = a->advice.first->kind == REMEDY_INSPECT;
		rules_put_first(ctx, p, job,
				text_or(a->by_hand, looks ? "or look first" : "or manually"));
	} else if (job != NULL) {
		p->advice.first = job;
	}
	p->since_ms = a->since_ms;
	applications_relate(ctx, p, a);
	return p;
}

/* Other resources need connectivity, and it has a rule of its own. */
static bool applications_is_connectivity(const struct application *a)
{
	return a->agent == AGENT_PING;
}

/* Without the configuration the state of a healthy application is often not known; a copy that is known to be bad is
 * reported all the same. */
static bool applications_is_reported(const struct rule_context *ctx, const struct application *a)
{
	bool bad = false;
	for (size_t i = 0; i < a->node_count; i++)
		bad = bad || a->nodes[i].copy == COPY_BAD;
	return a->class != APPLICATION_UNKNOWN ? !applications_is_connectivity(a)
					       : ctx->cluster->cib != NULL || bad;
}

/* Nothing is known of any copy while the cluster starts, and in a CIB without a status. */
static size_t applications_known(const struct rule_context *ctx)
{
	bool known = !ctx->starting && ctx->pacemaker != NULL && ctx->pacemaker->node_count > 0;
	size_t count = known ? ctx->cluster->application_count : 0;
	/* Those without a resource come last, and have the problems of their backends. */
	while (count > 0 && ctx->cluster->applications[count - 1].service != NULL)
		count--;
	return count;
}

/* If the cluster is checked repeatedly, the rule waits for the end of a move. */
static bool applications_settles(struct rule_context *ctx, const struct application *a)
{
	if (rules_settles(ctx, a->resource, ctx->limits->stopped_ms))
		return true;
	rules_hold_for(ctx, (struct entity){ .kind = ENTITY_RESOURCE, .name = a->resource });
	return false;
}

void rule_application_class(struct rule_context *ctx)
{
	static const enum application_class classes[] = {
		[PROBLEM_TWO_PRIMARIES] = APPLICATION_TWO_PRIMARIES,
		[PROBLEM_APPLICATION_DOWN] = APPLICATION_NOT_SERVED,
		[PROBLEM_DATA_UNPROTECTED] = APPLICATION_UNPROTECTED,
		[PROBLEM_REPLICATION_DEGRADED] = APPLICATION_DEGRADED,
		[PROBLEM_APPLICATION_UNKNOWN] = APPLICATION_UNKNOWN,
	};
	for (size_t i = 0; i < applications_known(ctx); i++) {
		const struct application *a = &ctx->cluster->applications[i];
		if (a->class == classes[ctx->rule->id] && applications_is_reported(ctx, a) &&
		    applications_settles(ctx, a))
			applications_add(ctx, a, a->state);
	}
}

/* The node attribute in which the agent reports how many hosts a node reaches. */
static const char *applications_ping_attribute(const struct rule_context *ctx,
					       const struct application *a)
{
	size_t i = cluster_resource_first(ctx->cluster, a->resource);
	const struct cib_resource *r = i == CLUSTER_NONE ? NULL : ctx->cluster->resources[i].cib;
	const char *name = cib_parameter(r, "name");
	return text_or(name, "pingd");
}

static bool applications_is_kept_off_by(const struct rule_context *ctx, size_t resource,
					const struct application *ping, const char *attribute)
{
	const bool starts = ctx->pacemaker->resources[resource].role == PCMK_ROLE_STARTING;
	for (size_t n = 0; n < ctx->cluster->node_count; n++) {
		const char *node = ctx->cluster->nodes[n].name;
		const struct pcmk_ban *ban = placement_ban(ctx->cluster, resource, node, false);
		if (ban == NULL || !no_node_is_ban_by(ctx, ban, attribute))
			continue;
		/* A node that has just rejoined has not pinged yet, and drove nothing away. */
		const struct application_node *part = application_on(ping, node);
		if (!starts || (part != NULL && part->role == APPLICATION_MEMBER))
			return true;
	}
	return false;
}

void rule_connectivity_lost(struct rule_context *ctx)
{
	for (size_t i = 0; i < applications_known(ctx); i++) {
		const struct application *a = &ctx->cluster->applications[i];
		bool cut = a->class == APPLICATION_NOT_SERVED;
		if (!applications_is_connectivity(a) ||
		    (!cut && a->class != APPLICATION_DEGRADED) || !applications_settles(ctx, a))
			continue;
		struct problem *p = applications_add(ctx, a, a->state);
		if (p == NULL)
			continue;
		if (!cut)
			grade_note(p, GRADE_PARTIAL);
		const char *attribute = applications_ping_attribute(ctx, a);
		for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
			if (applications_is_kept_off_by(ctx, ctx->resources.abnormal[k], a,
							attribute))
				hops_attach_resource(ctx, p, ctx->resources.abnormal[k]);
		}
	}
}

void rule_storage_waits(struct rule_context *ctx)
{
	size_t lost;
	enum locks state = ctx->starting ? LOCKS_GIVEN : dlm_state(ctx->cluster, &lost);
	if (state == LOCKS_GIVEN)
		return;
	bool fencing = state == LOCKS_WAIT_FOR_FENCING;
	const char *event =
		fencing ? rules_words(ctx, "for ", ctx->cluster->nodes[lost].name, " to be fenced")
			: "for quorum";
	for (size_t i = 0; i < ctx->pacemaker->resource_count;
	     i = pcmk_subtree_end(ctx->pacemaker, i)) {
		const char *directory = dlm_mount_point(ctx->cluster, i);
		struct problem *p =
			directory == NULL
				? NULL
				: rules_add(ctx, ENTITY_RESOURCE,
					    resource_facts_id(&ctx->pacemaker->resources[i]));
		if (p == NULL)
			continue;
		grade_by_hop(p, ctx->path, p->hop);
		p->statement = (struct statement){ .kind = "file system",
						   .name = directory,
						   .verb = VERB_IS,
						   .state = "blocked on all nodes",
						   .why = rules_words(ctx, "waiting ", event) };
		p->evidence = rules_text(ctx, "pacemaker: %s is started; DLM is waiting %s",
					 p->subject, event);
		p->advice.first = rules_look(ctx, "dlm_tool", "ls");
		if (fencing)
			rules_concern(ctx, p, ENTITY_NODE, ctx->cluster->nodes[lost].name);
	}
}

static bool applications_is_longer(const struct application *a, int64_t from_ms, int64_t to_ms)
{
	return from_ms >= 0 && to_ms - from_ms > a->normal_ms;
}

/* If no source reports when a change began, the history times it. Without one, or if a saved document has no time, the rule
 * reports the change if it may last too long. */
void rule_application_changing_long(struct rule_context *ctx)
{
	for (size_t i = 0; i < applications_known(ctx); i++) {
		const struct application *a = &ctx->cluster->applications[i];
		if (a->class != APPLICATION_TRANSITIONAL)
			continue;
		int64_t from_ms = a->since_ms < 0 ? a->after_ms : a->since_ms;
		bool late = applications_is_longer(a, a->since_ms, ctx->status_ms);
		bool is_untimed = from_ms < 0 && ctx->status_ms < 0;
		if (a->since_ms < 0 && ctx->history != NULL)
			late = rules_lasts(ctx, a->resource, a->normal_ms);
		if (late)
			applications_add(ctx, a,
					 rules_text(ctx, "%s for more than %s", a->state,
						    CLOCK_DURATION(a->normal_ms)));
		else if (ctx->history == NULL &&
			 (is_untimed || applications_is_longer(a, from_ms, a->read_ms)))
			applications_add(ctx, a,
					 rules_text(ctx, "%s (duration unknown)", a->state));
	}
}
