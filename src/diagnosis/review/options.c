/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Cluster options and meta attributes that do harm, contradict what runs, or have no effect. */

#include <string.h>
#include <strings.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/review/list.h"
#include "model/cib_option.h"
#include "model/pacemaker.h"
#include "model/profile_names.h"

void check_quorum_ignored(struct review *review)
{
	const char *policy = review_option(review, "no-quorum-policy", "stop");
	if (strcasecmp(policy, "ignore") != 0 || review->is_single_node)
		return;
	struct finding *finding = review_add(review, "no-quorum-policy",
					     "a partition without quorum keeps running resources");
	finding->severity = review->fencing ? SEVERITY_WARNING : SEVERITY_CRITICAL;
	finding->evidence = "cib: no-quorum-policy=ignore";
	if (!review->fencing)
		finding->effect =
			"after a network split, both partitions run all resources and corrupt data";
	/* Without two_node, the node that is left would stop everything. */
	if (review->member_count <= 2 &&
	    (review->conf == NULL ||
	     (!corosync_conf_is_on(review->conf, "quorum.two_node") &&
	      corosync_conf_get(review->conf, "quorum.device.model") == NULL)))
		finding->remedy = "with two nodes, first set two_node: 1 in the quorum section of "
				  "corosync.conf, then delete no-quorum-policy";
	else
		finding->command = fix_command_option(review, "no-quorum-policy", NULL);
}

/* The resource that provides the locks of GFS2 or OCFS2, or NULL. */
static const struct cib_resource *options_find_dlm(const struct review *review)
{
	REVIEW_FOREACH_RESOURCE (r, review) {
		if (r->kind == CIB_PRIMITIVE && review_has_flag(r, AGENT_GRANTS_LOCKS))
			return r;
	}
	return NULL;
}

/* With fencing and no device, Pacemaker manages no resource. */
static void options_switch_fencing_on(struct review *review, struct finding *finding)
{
	if (cluster_can_fence(review->cluster))
		finding->command = fix_command_option(review, "fencing-enabled", "true");
	else
		finding->remedy = "configure a fence device first, then enable fencing";
}

/* With DLM, check_dlm_without_fencing() reports it. */
void check_fencing_off(struct review *review)
{
	if (review->fencing || review->is_single_node || options_find_dlm(review) != NULL)
		return;
	struct finding *finding = review_add(
		review, cib_option_name(review->cluster, "fencing-enabled"), "fencing is disabled");
	finding->evidence = "cib: the cluster property is false";
	options_switch_fencing_on(review, finding);
}

void check_dlm_without_fencing(struct review *review)
{
	const struct cib_resource *dlm = options_find_dlm(review);
	if (dlm == NULL || review->fencing)
		return;
	struct finding *finding =
		review_add(review, dlm->id, "%s requires fencing, which is disabled", dlm->id);
	finding->evidence = "cib: the cluster property is false";
	options_switch_fencing_on(review, finding);
}

void check_dlm_without_freeze(struct review *review)
{
	const struct cib_resource *dlm = options_find_dlm(review);
	const char *policy = review_option(review, "no-quorum-policy", "stop");
	if (dlm == NULL || review->member_count < 3 || strcasecmp(policy, "stop") != 0)
		return;
	struct finding *finding = review_add(
		review, dlm->id,
		"on quorum loss, Pacemaker tries to stop file systems that cannot be stopped");
	finding->evidence = review_text(
		review,
		"cib: no-quorum-policy=stop, and %s provides locking for a shared file system",
		dlm->id);
	finding->command = fix_command_option(review, "no-quorum-policy", "freeze");
}

/* 0: no threshold. */
static int64_t options_threshold(const struct cib_resource *resource)
{
	int64_t threshold;
	return num_i64(cib_value(&resource->meta, "migration-threshold"), 1, PCMK_INFINITY - 1,
		       &threshold)
		       ? threshold
		       : 0;
}

void check_start_failure_not_fatal(struct review *review)
{
	const char *value = review_option(review, "start-failure-is-fatal", "true");
	const char *endless[16];
	size_t count = 0;
	for (uint32_t i = 0; !value_true(value) && i < review->cib->resource_count; i++) {
		const struct cib_resource *r = review_resource(review, i);
		if (r->kind != CIB_PRIMITIVE || cib_is_fencing(r) || options_threshold(r) > 0)
			continue;
		if (count < ARRAY_SIZE(endless))
			endless[count] = r->id;
		count++;
	}
	if (count == 0)
		return;
	struct finding *finding = review_add(
		review, "start-failure-is-fatal",
		"a resource that fails to start is retried on the same node indefinitely");
	finding->evidence = review_text(
		review, "cib: start-failure-is-fatal=%s and no migration-threshold for %s", value,
		review_names(review, endless, count));
	finding->command = fix_command_option(review, "start-failure-is-fatal", NULL);
}

/* The interval of the most frequent monitor; 0: none. */
static int64_t options_monitor_ms(const struct cib_resource *r)
{
	int64_t every_ms = 0;
	for (size_t n = 0; n < r->operation_count; n++) {
		const struct cib_operation *op = &r->operations[n];
		if (same_text(op->name, "monitor") && op->interval_ms > 0 &&
		    (every_ms == 0 || op->interval_ms < every_ms))
			every_ms = op->interval_ms;
	}
	return every_ms;
}

/* Pacemaker forgets all failures at once, when the last one is old enough, and only the next monitor finds a new one. */
static bool options_forgets_too_soon(const struct cib_resource *r)
{
	int64_t threshold = options_threshold(r);
	int64_t forget_ms = cib_failure_timeout_ms(r);
	return r->kind == CIB_PRIMITIVE && !cib_is_fencing(r) && threshold > 1 && threshold < 100 &&
	       forget_ms > 0 && forget_ms <= options_monitor_ms(r);
}

/* Reports a resource, and the number of `others` that inherit the same value. */
static void options_report_forgetful(struct review *review, const struct cib_resource *r,
				     size_t others)
{
	const char *from = cib_pair_find(&r->meta, "failure-timeout")->from;
	long long threshold = (long long)options_threshold(r);
	int64_t better_ms = options_monitor_ms(r) * threshold * 3;
	struct finding *finding = review_add(
		review, text_or(from, r->id),
		"failures of %s%s expire before the fail count can reach %lld", r->id,
		others == 0 ? "" : review_text(review, " and %zu more", others), threshold);
	finding->evidence = review_text(
		review, "cib: failure-timeout %s, monitor interval %s, migration-threshold %lld",
		review_time(review, cib_failure_timeout_ms(r)),
		review_time(review, options_monitor_ms(r)), threshold);
	finding->command = fix_command_inherited(
		review, r, "failure-timeout",
		review_text(review, "%llds", (long long)MAX(better_ms, 600000) / 1000));
}

void check_threshold_never_reached(struct review *review)
{
	uint32_t count = (uint32_t)review->cib->resource_count;
	uint32_t *same = arena_array(review->arena, count, sizeof(*same));
	struct map indexes = { 0 };
	for (uint32_t i = 0; i < count; i++) {
		const struct cib_resource *r = review_resource(review, i);
		if (!options_forgets_too_soon(r))
			continue;
		const char *from = cib_pair_find(&r->meta, "failure-timeout")->from;
		same[from == NULL ? i : map_add_or_get(&indexes, from, i)]++;
	}
	for (uint32_t i = 0; i < count; i++) {
		if (same[i] > 0)
			options_report_forgetful(review, review_resource(review, i), same[i] - 1);
	}
	map_done(&indexes);
}

static bool options_has_utilization(const struct cib *cib)
{
	for (size_t i = 0; i < cib->resource_count; i++) {
		if (cib->resources[i].utilization.count > 0)
			return true;
	}
	for (size_t i = 0; i < cib->node_count; i++) {
		if (cib->nodes[i].utilization.count > 0)
			return true;
	}
	return false;
}

void check_utilization_no_effect(struct review *review)
{
	const char *strategy = review_option(review, "placement-strategy", "default");
	if (strcasecmp(strategy, "default") != 0 || !options_has_utilization(review->cib))
		return;
	struct finding *finding = review_add(review, "placement-strategy",
					     "Pacemaker ignores the configured node capacities");
	finding->evidence = "cib: utilization is set, but placement-strategy is default";
	finding->command = fix_command_option(review, "placement-strategy", "balanced");
}

void check_health_no_effect(struct review *review)
{
	const char *strategy = review_option(review, "node-health-strategy", "none");
	if (!value_same(strategy, "none"))
		return;
	REVIEW_FOREACH_RESOURCE (r, review) {
		if (r->kind != CIB_PRIMITIVE || r->type == NULL ||
		    !profile_names_is_health_agent(r->type))
			continue;
		struct finding *finding = review_add(
			review, r->id, "the node health that %s reports is not used", r->id);
		finding->evidence = "cib: node-health-strategy is none";
		finding->command =
			fix_command_option(review, "node-health-strategy", "migrate-on-red");
		return;
	}
}

/* The resource that clients use: an address, else the first service. */
static const char *options_find_service(const struct review *review)
{
	const struct cib *cib = review->cib;
	if (cib->address_count > 0)
		return cib_top(review->cib, &cib->resources[cib->addresses[0]])->id;
	for (uint32_t i = 0; i < cib->resource_count; i++) {
		const struct cib_resource *r = review_resource(review, i);
		if (r->parent < 0 && r->kind != CIB_TEMPLATE && !cib_is_fencing(r))
			return r->id;
	}
	return NULL;
}

/* Limits the work: each of these agents costs a search in all constraints, and a cluster needs one. */
#define PINGS_MOST 16

void check_ping_no_effect(struct review *review)
{
	size_t looked = 0;
	for (uint32_t i = 0; looked < PINGS_MOST && i < review->cib->resource_count; i++) {
		const struct cib_resource *r = review_resource(review, i);
		if (r->kind != CIB_PRIMITIVE || !review_has_flag(r, AGENT_PINGS))
			continue;
		const char *name = text_or(cib_value(&r->parameters, "name"), "pingd");
		looked++;
		if (cib_asks_for_attribute(review->cib, name))
			continue;
		const char *served = fix_command_escape(review, options_find_service(review));
		struct finding *finding =
			review_add(review, r->id,
				   "no constraint uses the connectivity that %s measures", r->id);
		finding->evidence =
			review_text(review, "cib: no rule refers to node attribute %s", name);
		const char *xml = arena_printf(
			review->arena,
			"<rsc_location id=\"connected\" rsc=\"%s\">"
			"<rule id=\"connected-rule\" score=\"-INFINITY\" boolean-op=\"or\">"
			"<expression id=\"connected-low\" attribute=\"%s\" operation=\"lt\" "
			"value=\"1\" type=\"number\"/></rule></rsc_location>",
			served, fix_command_escape(review, name));
		finding->command = fix_command_add_constraint(review, xml);
	}
}
