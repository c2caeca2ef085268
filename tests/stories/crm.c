/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "stories/crm.h"

#include <stdio.h>
#include <string.h>
#include <time.h>

#include "base/mem.h"

#define TOKEN_S 4
#define FENCE_S 12
#define START_S 2

#define CTIME    "%a %b %e %H:%M:%S %Y"
#define ISO_TIME "%Y-%m-%d %H:%M:%SZ"

void crm_start(struct crm *crm, const struct story *story)
{
	crm->story = story;
	for (int node = 0; node < STORY_BALANCERS; node++)
		crm->haproxy[node].works = true;
	for (int i = 0; i < story->service_count; i++) {
		crm->vips[i][0].works = true;
		crm->vips[i][1].role = CRM_STOPPED;
		for (int node = 0; node < STORY_NODES; node++)
			crm->apps[i][node].works = true;
	}
}

static void crm_fence(struct crm *crm, int index)
{
	struct crm_node *node = &crm->nodes[index];
	node->membership = CRM_OFFLINE;
	node->fenced_s = crm->now_s;
	if (crm->fencing_count == CRM_FENCINGS_MAX)
		die("a story has too many fencings");
	crm->fencings[crm->fencing_count++] =
		(struct crm_fencing){ index, crm->now_s, node->condemned_s };
}

static void crm_tick_node(struct crm *crm, int index)
{
	struct crm_node *node = &crm->nodes[index];
	const int now_s = crm->now_s;
	const int fenced_s = node->condemned_s + crm->story->fence_s;
	/* The power is off a second before the fence agent has confirmed it. */
	if (node->condemned_s > 0)
		node->has_fault |= now_s >= fenced_s - 1 && now_s < fenced_s + crm->story->reboot_s;
	if (node->has_fault && node->lost_s == 0)
		node->lost_s = now_s;
	if (node->membership == CRM_OFFLINE) {
		if (!node->has_fault)
			*node = (struct crm_node){ .fenced_s = node->fenced_s,
						   .is_in_standby = node->is_in_standby };
	} else if (node->membership == CRM_CONDEMNED) {
		if (now_s == fenced_s)
			crm_fence(crm, index);
	} else if (node->lost_s > 0 && now_s == node->lost_s + TOKEN_S) {
		node->membership = CRM_UNCLEAN;
	} else if (node->lost_s > 0 && now_s == node->lost_s + TOKEN_S + FENCE_S) {
		crm_fence(crm, index);
	}
	node->has_fault = false;
}

static enum crm_role crm_next_role(const struct crm_instance *it, bool is_wanted, int now_s)
{
	const enum crm_role stopped = it->is_stuck ? CRM_STOPPING : CRM_STOPPED;
	switch (it->role) {
	case CRM_STARTED:
		if (!it->works && now_s % CRM_MONITOR_S == 0)
			return CRM_FAILED;
		return is_wanted ? CRM_STARTED : stopped;
	case CRM_STOPPED: return is_wanted && !it->is_banned ? CRM_STARTING : CRM_STOPPED;
	case CRM_STARTING:
		if (now_s < it->changed_s + START_S)
			return CRM_STARTING;
		return it->earlier_fault == CRM_BROKEN ? CRM_FAILED : CRM_STARTED;
	case CRM_STOPPING:
		return now_s < it->changed_s + CRM_STOP_TIMEOUT_S ? CRM_STOPPING : CRM_UNSTOPPED;
	case CRM_UNSTOPPED: return CRM_UNSTOPPED;
	default: return stopped;
	}
}

static void crm_tick_instance(struct crm *crm, struct crm_instance *it, int node, bool is_wanted)
{
	struct crm_node *host = &crm->nodes[node];
	if (it->fault > it->earlier_fault || host->lost_s > 0)
		it->works = false;
	if (host->membership == CRM_OFFLINE)
		it->role = CRM_STOPPED;
	if (it->fault == CRM_HEALTHY || host->membership == CRM_OFFLINE) {
		it->is_banned = false;
		it->failed_s = 0;
	}
	it->earlier_fault = it->fault;
	it->fault = CRM_HEALTHY;
	const enum crm_role role = crm_next_role(it, is_wanted && !host->is_in_standby, crm->now_s);
	it->is_stuck = false;
	if (host->lost_s > 0 || host->membership == CRM_CONDEMNED || role == it->role)
		return;
	if (role == CRM_UNSTOPPED) {
		host->membership = CRM_CONDEMNED;
		host->condemned_s = crm->now_s;
	}
	if (role == CRM_FAILED) {
		it->failed_s = crm->now_s;
		it->is_banned = it->role == CRM_STARTING;
	}
	it->role = role;
	it->works = role == CRM_STARTED;
	it->changed_s = crm->now_s;
}

static bool crm_wants_vip(const struct crm *crm, int service, int node)
{
	const struct crm_instance *other = &crm->vips[service][1 - node];
	const bool is_moved = other->is_preferred && !other->is_banned &&
			      crm->haproxy[1 - node].role == CRM_STARTED;
	return crm->haproxy[node].role == CRM_STARTED && other->role == CRM_STOPPED && !is_moved;
}

void crm_tick(struct crm *crm, int now_s)
{
	crm->now_s = now_s;
	for (int node = 0; node < STORY_NODES; node++)
		crm_tick_node(crm, node);
	for (int node = 0; node < STORY_BALANCERS; node++)
		crm_tick_instance(crm, &crm->haproxy[node], node, true);
	for (int i = 0; i < crm->story->service_count; i++) {
		for (int node = 0; node < STORY_NODES; node++)
			crm_tick_instance(crm, &crm->apps[i][node], node, !crm->is_disabled[i]);
		for (int node = 0; node < STORY_BALANCERS; node++)
			crm_tick_instance(crm, &crm->vips[i][node], node,
					  crm_wants_vip(crm, i, node));
	}
}

bool crm_is_idle(const struct crm *crm)
{
	bool is_idle = true;
	for (int i = 0; i < crm->story->service_count; i++) {
		is_idle &= !crm_shows_no_entry(crm, i);
		for (int node = 0; node < STORY_NODES; node++)
			is_idle &= crm->apps[i][node].role != CRM_STARTING;
	}
	return is_idle;
}

int crm_find_entry(const struct crm *crm, int service)
{
	for (int node = 0; node < STORY_BALANCERS; node++) {
		if (crm->vips[service][node].works && crm->haproxy[node].works)
			return node;
	}
	return -1;
}

bool crm_shows_no_entry(const struct crm *crm, int service)
{
	for (int node = 0; node < STORY_BALANCERS; node++) {
		if (crm->vips[service][node].role == CRM_STARTED &&
		    crm->nodes[node].membership == CRM_ONLINE)
			return false;
	}
	return true;
}

/* The sections that follow the resources, and are filled along with them. */
struct crm_failures {
	const struct story *story;
	struct bytes counts[STORY_NODES];
	struct bytes actions;
};

static const char *crm_bool(bool value)
{
	return value ? "true" : "false";
}

/* The text lasts until the next call. */
static const char *crm_time(int at_s, bool is_iso)
{
	static char text[32];
	const time_t time = STORY_EPOCH_S + at_s;
	struct tm parts;
	strftime(text, sizeof(text), is_iso ? ISO_TIME : CTIME, gmtime_r(&time, &parts));
	return text;
}

static int crm_find_dc(const struct crm *crm)
{
	int dc = -1;
	for (int i = 0; i < STORY_NODES; i++) {
		if (crm->nodes[i].membership == CRM_ONLINE &&
		    (dc < 0 || crm->nodes[i].fenced_s < crm->nodes[dc].fenced_s))
			dc = i;
	}
	return dc;
}

static void crm_note_failure(const struct crm_instance *it, const char *id, int node,
			     struct crm_failures *failures)
{
	const bool is_unstopped = it->role == CRM_UNSTOPPED;
	if (is_unstopped)
		bytes_printf(&failures->actions,
			     "<failure op_key='%s_stop_0' node='%s' exitstatus='error' "
			     "exitreason='Resource agent did not complete within %ds' exitcode='1' "
			     "call='%d' status='Timed Out' last-rc-change='%s' queued='0' "
			     "exec='%d' interval='0' task='stop'/>",
			     id, failures->story->nodes[node], CRM_STOP_TIMEOUT_S, it->changed_s,
			     crm_time(it->changed_s - CRM_STOP_TIMEOUT_S, true),
			     CRM_STOP_TIMEOUT_S * 1000);
	if (is_unstopped || it->failed_s > 0)
		bytes_printf(&failures->counts[node],
			     "<resource_history id='%s' orphan='false' "
			     "migration-threshold='1000000' fail-count='%d' last-failure='%s'/>",
			     id, it->is_banned || is_unstopped ? 1000000 : 1,
			     crm_time(is_unstopped ? it->changed_s : it->failed_s, false));
	if (it->failed_s == 0)
		return;
	const char *task = it->is_banned ? "start" : "monitor";
	const int interval_ms = it->is_banned ? 0 : CRM_MONITOR_S * 1000;
	bytes_printf(&failures->actions,
		     "<failure op_key='%s_%s_%d' node='%s' exitstatus='%s' exitreason='' "
		     "exitcode='%d' call='%d' status='complete' last-rc-change='%s' queued='0' "
		     "exec='17' interval='%d' task='%s'/>",
		     id, task, interval_ms, failures->story->nodes[node],
		     it->is_banned ? "error" : "not running", it->is_banned ? 1 : 7, it->failed_s,
		     crm_time(it->failed_s, true), interval_ms, task);
}

static bool crm_has_failed(const struct crm_instance *it)
{
	return it->role == CRM_FAILED || it->role == CRM_UNSTOPPED ||
	       (it->role == CRM_STOPPING && it->failed_s > 0);
}

/* The attribute of a clone and its instances, if an operator has stopped it. */
static const char *crm_find_target(const struct crm *crm, const char *id)
{
	for (int i = 0; i < crm->story->service_count; i++) {
		if (crm->is_disabled[i] && strcmp(id, crm->story->services[i].name) == 0)
			return " target_role='Stopped'";
	}
	return "";
}

static void crm_print_instance(const struct crm *crm, const struct crm_instance *it, const char *id,
			       const char *agent, int node, struct bytes *out)
{
	static const char *const roles[] = { "Started",  "Started",  "Stopped",
					     "Starting", "Stopping", "Started" };
	const bool is_active = it->role != CRM_STOPPED;
	bytes_printf(out,
		     "<resource id='%s' resource_agent='%s%s' role='%s' active='%s' "
		     "blocked='false' managed='true' failed='%s' nodes_running_on='%d'%s>",
		     id, agent == NULL ? "systemd:" : "", agent == NULL ? id : agent,
		     roles[it->role], crm_bool(is_active), crm_bool(crm_has_failed(it)), is_active,
		     crm_find_target(crm, id));
	if (is_active)
		bytes_printf(out, "<node name='%s' id='%d' cached='%s'/>", crm->story->nodes[node],
			     node + 1, crm_bool(crm->nodes[node].membership == CRM_ONLINE));
	bytes_append_string(out, "</resource>");
}

static void crm_print_clone(const struct crm *crm, const struct crm_instance *instances, int count,
			    const char *id, struct crm_failures *failures, struct bytes *out)
{
	bool has_failed = false;
	for (int node = 0; node < count; node++)
		has_failed = has_failed || instances[node].role == CRM_FAILED;
	bytes_printf(out,
		     "<clone id='%s-clone' multi_state='false' unique='false' managed='true' "
		     "failed='%s'%s>",
		     id, crm_bool(has_failed), crm_find_target(crm, id));
	for (int node = 0; node < count; node++) {
		crm_print_instance(crm, &instances[node], id, NULL, node, out);
		crm_note_failure(&instances[node], id, node, failures);
	}
	bytes_append_string(out, "</clone>");
}

static void crm_print_resources(const struct crm *crm, struct crm_failures *failures,
				struct bytes *out)
{
	bytes_append_string(out, "<resources>");
	crm_print_instance(crm, &(struct crm_instance){ .role = CRM_STARTED }, "fence",
			   "stonith:fence_virsh", crm_find_dc(crm), out);
	crm_print_clone(crm, crm->haproxy, STORY_BALANCERS, "haproxy", failures, out);
	for (int i = 0; i < crm->story->service_count; i++) {
		char id[32];
		snprintf(id, sizeof(id), CRM_VIP, i + 1);
		const int holder = crm->vips[i][0].role == CRM_STOPPED ? 1 : 0;
		crm_print_instance(crm, &crm->vips[i][holder], id, "ocf:heartbeat:IPaddr2", holder,
				   out);
		for (int node = 0; node < STORY_BALANCERS; node++)
			crm_note_failure(&crm->vips[i][node], id, node, failures);
		crm_print_clone(crm, crm->apps[i], STORY_NODES, crm->story->services[i].name,
				failures, out);
	}
	bytes_append_string(out, "</resources>");
}

static void crm_print_failures(struct crm_failures *failures, struct bytes *out)
{
	bytes_append_string(out, "<node_history>");
	for (int node = 0; node < STORY_NODES; node++) {
		if (failures->counts[node].len > 0)
			bytes_printf(out, "<node name='%s'>%s</node>", failures->story->nodes[node],
				     failures->counts[node].data);
		bytes_done(&failures->counts[node]);
	}
	bytes_append_string(out, "</node_history>");
	if (failures->actions.len > 0)
		bytes_printf(out, "<failures>%s</failures>", failures->actions.data);
	bytes_done(&failures->actions);
}

/* It is pending if `at_s` is 0. */
static void crm_print_fencing(const struct crm *crm, int node, int at_s, struct bytes *out)
{
	bytes_printf(out,
		     "<fence_event action='reboot' target='%s' client='pacemaker-controld.187' "
		     "origin='%s' ",
		     crm->story->nodes[node], crm->story->nodes[crm_find_dc(crm)]);
	if (at_s == 0)
		bytes_append_string(out, "status='pending'/>");
	else
		bytes_printf(out, "status='success' completed='%s'/>", crm_time(at_s, true));
}

/* Only a messy story has the full history, with the newest first. */
static void crm_print_fencings(const struct crm *crm, struct bytes *out)
{
	const bool is_full = story_is_messy(crm->story);
	bytes_append_string(out, "<fence_history>");
	for (int i = 0; i < STORY_NODES; i++) {
		const struct crm_node *node = &crm->nodes[i];
		if (node->membership == CRM_UNCLEAN || node->membership == CRM_CONDEMNED)
			crm_print_fencing(crm, i, 0, out);
		else if (!is_full && node->fenced_s > 0)
			crm_print_fencing(crm, i, node->fenced_s, out);
	}
	for (int i = crm->fencing_count; is_full && i-- > 0;)
		crm_print_fencing(crm, crm->fencings[i].node, crm->fencings[i].at_s, out);
	bytes_append_string(out, "</fence_history>");
}

void crm_print(const struct crm *crm, struct bytes *out)
{
	struct crm_failures failures = { .story = crm->story };
	const int dc = crm_find_dc(crm);
	bytes_printf(out,
		     "<pacemaker-result api-version='2.25'><summary><stack "
		     "type='corosync'/><current_dc present='true' version='2.1.5' name='%s' "
		     "id='%d' with_quorum='true'/><last_update time='%s'/>",
		     crm->story->nodes[dc], dc + 1, crm_time(crm->now_s, false));
	if (story_is_messy(crm->story))
		bytes_printf(
			out,
			"<last_change time='%s' user='root' client='crm_resource' origin='%s'/>",
			crm_time(crm->epoch > 0 ? crm->edited_s : -crm->story->uptime_s, false),
			crm->story->nodes[0]);
	bytes_append_string(out,
			    "<cluster_options stonith-enabled='true' symmetric-cluster='true' "
			    "no-quorum-policy='stop' maintenance-mode='false'/></summary><nodes>");
	for (int node = 0; node < STORY_NODES; node++) {
		const enum crm_membership state = crm->nodes[node].membership;
		bytes_printf(out,
			     "<node name='%s' id='%d' online='%s' standby='%s' "
			     "maintenance='false' pending='false' unclean='%s' shutdown='false' "
			     "expected_up='%s' is_dc='%s' type='member'/>",
			     crm->story->nodes[node], node + 1,
			     crm_bool(state == CRM_ONLINE || state == CRM_CONDEMNED),
			     crm_bool(crm->nodes[node].is_in_standby),
			     crm_bool(state == CRM_UNCLEAN || state == CRM_CONDEMNED),
			     crm_bool(state != CRM_OFFLINE), crm_bool(node == dc));
	}
	bytes_append_string(out, "</nodes>");
	crm_print_resources(crm, &failures, out);
	crm_print_failures(&failures, out);
	crm_print_fencings(crm, out);
	if (story_is_messy(crm->story))
		bytes_printf(out,
			     "<bans><ban id='balancers' resource='haproxy-clone' node='%s' "
			     "weight='-1000000' promoted-only='false'/></bans>",
			     crm->story->nodes[2]);
	bytes_append_string(out, "<status code='0' message='OK'/></pacemaker-result>\n");
}

static void crm_print_primitive(const char *id, const char *agent, const char *type,
				struct bytes *out)
{
	bytes_printf(out,
		     "<primitive id='%s' %s type='%s'><operations><op id='%s-monitor' "
		     "name='monitor' interval='%ds'/></operations>",
		     id, agent, type, id, CRM_MONITOR_S);
}

static void crm_configure_clone(const char *id, int count, bool is_disabled, struct bytes *out)
{
	bytes_printf(out, "<clone id='%s-clone'>", id);
	crm_print_primitive(id, "class='systemd'", id, out);
	bytes_printf(out,
		     "</primitive><meta_attributes id='%s-meta'><nvpair id='%s-max' "
		     "name='clone-max' value='%d'/>",
		     id, id, count);
	if (is_disabled)
		bytes_printf(out, "<nvpair id='%s-role' name='target-role' value='Stopped'/>", id);
	bytes_append_string(out, "</meta_attributes></clone>");
}

static void crm_configure_node(const struct crm *crm, int node, struct bytes *out)
{
	bytes_printf(out, "<node id='%d' uname='%s'>", node + 1, crm->story->nodes[node]);
	if (crm->nodes[node].is_in_standby)
		bytes_printf(out,
			     "<instance_attributes id='nodes-%d'><nvpair id='nodes-%d-standby' "
			     "name='standby' value='on'/></instance_attributes>",
			     node + 1, node + 1);
	bytes_append_string(out, "</node>");
}

static void crm_constrain_vip(const struct crm *crm, int service, struct bytes *out)
{
	bytes_printf(out,
		     "<rsc_colocation id='with-%d' rsc='" CRM_VIP "' "
		     "with-rsc='haproxy-clone' score='INFINITY'/>",
		     service + 1, service + 1);
	for (int node = 0; node < STORY_BALANCERS; node++) {
		if (crm->vips[service][node].is_preferred)
			bytes_printf(out,
				     "<rsc_location id='cli-prefer-" CRM_VIP "' rsc='" CRM_VIP "' "
				     "role='Started' node='%s' score='INFINITY'/>",
				     service + 1, service + 1, crm->story->nodes[node]);
	}
}

void crm_print_cib(const struct crm *crm, struct bytes *out)
{
	bytes_printf(out,
		     "<cib validate-with='pacemaker-3.9' admin_epoch='0' epoch='%d' "
		     "num_updates='0'><configuration><crm_config/><nodes>",
		     crm->epoch + 1);
	for (int node = 0; node < STORY_NODES; node++)
		crm_configure_node(crm, node, out);
	bytes_append_string(
		out,
		"</nodes><resources><primitive id='fence' class='stonith' type='fence_virsh'/>");
	crm_configure_clone("haproxy", STORY_BALANCERS, false, out);
	for (int i = 1; i <= crm->story->service_count; i++) {
		char id[32];
		snprintf(id, sizeof(id), CRM_VIP, i);
		crm_print_primitive(id, "class='ocf' provider='heartbeat'", "IPaddr2", out);
		bytes_printf(out,
			     "<instance_attributes id='%s-params'><nvpair id='%s-ip' name='ip' "
			     "value='192.0.2.%d'/></instance_attributes></primitive>",
			     id, id, i);
		crm_configure_clone(crm->story->services[i - 1].name, STORY_NODES,
				    crm->is_disabled[i - 1], out);
	}
	bytes_printf(out,
		     "</resources><constraints><rsc_location id='balancers' "
		     "rsc='haproxy-clone' node='%s' score='-INFINITY'/>",
		     crm->story->nodes[2]);
	for (int i = 0; i < crm->story->service_count; i++)
		crm_constrain_vip(crm, i, out);
	bytes_append_string(out, "</constraints></configuration><status/></cib>\n");
}
