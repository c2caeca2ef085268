/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The wanted state compared with the actual one: a stopped or unpromoted instance has one cause, and a resource that is kept
 * away on purpose is no problem. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "model/placement/placement.h"
#include "support/plane.h"
#include "support/test.h"

static void a_node_that_takes_nothing_is_no_place(void **state)
{
	enum { STANDBY, MAINTENANCE, RED, YELLOW, CASES };
	static const char *const codes[] = { "node-standby", "node-maintenance", "node-health",
					     "node-health" };
	static const char *const reasons[] = { "; node3 is in standby", "; node3 is in maintenance",
					       "; node3 has red health",
					       "; node3 has yellow health" };
	for (int i = STANDBY; i < CASES; i++) {
		struct plane p = plane_new();
		plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", NULL));
		builder_ban(p.b, "location-1", "app", "node1");
		builder_ban(p.b, "location-2", "app", "node2");
		p.nodes[2]->standby = tri_of(i == STANDBY);
		p.nodes[2]->maintenance = tri_of(i == MAINTENANCE);
		p.nodes[2]->health = i == RED ? "red" : i == YELLOW ? "yellow" : "green";
		builder_cib(p.b, i == YELLOW ? "<crm_config><cluster_property_set id='o'><nvpair "
					       "id='h' name='node-health-strategy' "
					       "value='only-green'/></cluster_property_set>"
					       "</crm_config>"
					     : "");
		struct judged judged = judged_build(p.b);
		const struct problem *stopped = judged_find(&judged, "resource-stopped", "app");
		assert_non_null(strstr(stopped->text, reasons[i]));
		/* The severity does not depend on the reason, but the next step does. */
		assert_int_equal(stopped->severity, SEVERITY_CRITICAL);
		assert_no_cause(stopped);
		assert_string_equal(problem_command(stopped),
				    problem_command(judged_find(&judged, codes[i], "node3")));
		judged_done(&judged);
	}
}

/* The resource may run only on the guest, and the guest is off because a person has stopped its container. */
static void a_resource_for_a_stopped_guest_names_its_container(void **state)
{
	struct plane p = plane_new();
	struct pcmk_node *guest = builder_node(p.b, "inner", "inner", PCMK_NODE_GUEST);
	guest->online = guest->expected_up = TRI_FALSE;
	guest->container = "vm";
	builder_resource(p.b, NULL, PCMK_PRIMITIVE, "vm", "ocf:heartbeat:VirtualDomain")
		->target_role = "Stopped";
	plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:heartbeat:Dummy"));
	for (int i = 0; i < 3; i++)
		builder_ban(p.b, "members", "app", plane_names[i]);
	builder_cib(p.b, "<resources><primitive id='app' class='ocf' provider='heartbeat' "
			 "type='Dummy'/></resources><constraints><rsc_location id='l' rsc='app' "
			 "node='inner' score='INFINITY'/></constraints>");
	struct judged judged = judged_build(p.b);
	const struct problem *stopped = judged_find(&judged, "resource-stopped", "app");
	assert_non_null(strstr(stopped->text, "; vm is disabled (target-role=Stopped)"));
	assert_string_equal(problem_command(stopped),
			    problem_command(judged_find(&judged, "target-role-stopped", "vm")));
	judged_done(&judged);
}

static void a_ban_on_the_only_allowed_node_is_reported(void **state)
{
	struct plane p = plane_new();
	plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:heartbeat:Dummy"));
	builder_ban(p.b, "l", "app", "node1");
	builder_cib(p.b, "<resources><primitive id='app' class='ocf' provider='heartbeat' "
			 "type='Dummy'/></resources><constraints><rsc_location id='l' rsc='app' "
			 "node='node1' score='-INFINITY' resource-discovery='exclusive'/>"
			 "</constraints>");
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "resource-stopped", "app")->text,
			    "app is down: it is banned on node1");
	judged_done(&judged);
}

/* Nothing starts without a fencing device: that is the problem, and everything that is down follows from it. */
static void without_a_fencing_device_all_that_is_down_has_one_cause(void **state)
{
	struct plane p = plane_new();
	p.fence->agent = "ocf:pacemaker:Dummy";
	plane_stop(p.fence);
	builder_cib(p.b, "");
	struct judged judged = judged_build(p.b);
	const struct problem *stopped = judged_find(&judged, "resource-stopped", "ipmi");
	assert_string_equal(stopped->text,
			    "ipmi is down: Pacemaker cannot start anything without a fence device");
	assert_cause(&judged, stopped, "node-not-fenceable", "");
	judged_done(&judged);
}

static void without_a_fencing_device_a_person_switches_a_lost_node_off(void **state)
{
	struct plane p = plane_new();
	p.fence->agent = "ocf:pacemaker:Dummy";
	plane_lose(&p, 1);
	p.nodes[1]->unclean = TRI_TRUE;
	builder_cib(p.b, "");
	struct judged judged = judged_build(p.b);
	const struct problem *lost = judged_find(&judged, "node-unclean", "node2");
	assert_string_equal(PROBLEM_OTHERWISE(lost),
			    "power off node2, VERIFY that it is off, then");
	assert_string_equal(problem_otherwise_command(lost), "holter do confirm-fenced node2");
	judged_done(&judged);
}

static void a_lack_of_capacity_is_reported_with_its_numbers(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.fence);
	builder_ban(p.b, "location-1", "ipmi", "node1");
	builder_ban(p.b, "location-2", "ipmi", "node2");
	builder_cib(p.b, "<crm_config><cluster_property_set id='o'><nvpair id='p' "
			 "name='placement-strategy' value='balanced'/></cluster_property_set>"
			 "</crm_config><resources><primitive id='ipmi' class='stonith' "
			 "type='fence_ipmilan'><utilization id='u'><nvpair id='m' name='memory' "
			 "value='7'/></utilization></primitive></resources>");
	struct judged judged = judged_build(p.b);
	const struct problem *stopped = judged_find(&judged, "resource-stopped", "ipmi");
	assert_non_null(strstr(stopped->text, "node3 has insufficient memory (7 needed, 0 free)"));
	judged_done(&judged);
}

/* Another node has room, but does not run the member that the resource needs. */
static void a_group_needs_room_for_all_of_it(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.proxy);
	builder_cib(
		p.b,
		"<crm_config><cluster_property_set id='o'><nvpair id='p' "
		"name='placement-strategy' value='balanced'/></cluster_property_set>"
		"</crm_config><nodes><node id='2' uname='node2'><utilization id='w'><nvpair id='x' "
		"name='memory' value='9'/></utilization></node></nodes><resources><group "
		"id='front'>"
		"<primitive id='vip' class='ocf' provider='heartbeat' type='Dummy'/>"
		"<primitive id='haproxy' class='systemd' type='haproxy'><utilization "
		"id='u'><nvpair "
		"id='m' name='memory' value='7'/></utilization></primitive></group></resources>");
	struct judged judged = judged_build(p.b);
	const struct problem *stopped = judged_find(&judged, "resource-stopped", "haproxy");
	assert_non_null(strstr(stopped->text,
			       "node1 has insufficient memory (7 needed, 0 free); node2 and "
			       "node3 are not running vip, which it depends on"));
	assert_string_equal(problem_command(stopped),
			    "crm_simulate --live-check --show-utilization");
	judged_done(&judged);
}

static void a_clone_names_the_node_without_room_for_it(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.galera[2]);
	builder_cib(p.b, "<crm_config><cluster_property_set id='o'><nvpair id='p' "
			 "name='placement-strategy' value='balanced'/></cluster_property_set>"
			 "</crm_config><resources><clone id='galera-clone'><primitive id='galera' "
			 "class='ocf' provider='heartbeat' type='galera'><utilization id='u'>"
			 "<nvpair id='m' name='memory' value='7'/></utilization></primitive>"
			 "</clone></resources>");
	struct judged judged = judged_build(p.b);
	const struct problem *missing = judged_find(&judged, "resource-stopped", "galera-clone");
	assert_string_equal(
		missing->text,
		"galera-clone is down on node3: node3 has insufficient memory (7 needed, 0 free)");
	assert_string_equal(problem_command(missing),
			    "crm_simulate --live-check --show-utilization");
	judged_done(&judged);
}

static void a_clone_names_the_member_without_room(void **state)
{
	struct plane p = plane_new();
	struct pcmk_resource *clone = builder_resource(p.b, NULL, PCMK_CLONE, "web-clone", NULL);
	struct pcmk_resource *group = builder_resource(p.b, clone, PCMK_GROUP, "web:0", NULL);
	builder_run(p.b,
		    builder_resource(p.b, group, PCMK_PRIMITIVE, "disk", "ocf:heartbeat:Dummy"),
		    PCMK_ROLE_STARTED, "node1");
	builder_resource(p.b, group, PCMK_PRIMITIVE, "app", "ocf:heartbeat:Dummy");
	builder_cib(p.b, "<crm_config><cluster_property_set id='o'><nvpair id='p' "
			 "name='placement-strategy' value='balanced'/></cluster_property_set>"
			 "</crm_config><resources><clone id='web-clone'><group id='web'><primitive "
			 "id='disk' class='ocf' provider='heartbeat' type='Dummy'/><primitive "
			 "id='app' class='ocf' provider='heartbeat' type='Dummy'><utilization "
			 "id='u'><nvpair id='m' name='memory' value='7'/></utilization>"
			 "</primitive></group></clone></resources>");
	struct judged judged = judged_build(p.b);
	const struct problem *torn = judged_find(&judged, "resource-stopped", "web-clone");
	assert_string_equal(torn->text,
			    "web-clone is only partly running: app is down on at least one node: "
			    "node1 has insufficient memory (7 needed, 0 free)");
	assert_string_equal(problem_command(torn), "crm_simulate --live-check --show-utilization");
	judged_done(&judged);
}

static void an_order_may_need_more_instances_than_run(void **state)
{
	struct plane p = plane_new();
	plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:heartbeat:Dummy"));
	plane_stop(p.galera[1]);
	plane_stop(p.galera[2]);
	p.nodes[1]->standby = p.nodes[2]->standby = TRI_TRUE;
	builder_cib(p.b, "<resources><clone id='galera-clone'><meta_attributes id='m'><nvpair "
			 "id='n' name='clone-min' value='2'/></meta_attributes><primitive "
			 "id='galera' class='ocf' provider='heartbeat' type='galera'/></clone>"
			 "</resources><constraints><rsc_order id='o' first='galera-clone' "
			 "then='app'/></constraints>");
	struct judged judged = judged_build(p.b);
	const struct problem *waits = judged_find(&judged, "resource-stopped", "app");
	assert_string_equal(waits->text, "app is down: node1 is waiting for 2 instances of "
					 "galera-clone to start; node2 and node3 are in standby");
	assert_string_equal(problem_command(waits), "crm_standby --delete -N node3");
	judged_done(&judged);
}

/* The end of a node's maintenance brings no further instance if the node already has its own. */
static void a_next_step_brings_the_missing_instance(void **state)
{
	for (int there = 0; there < 2; there++) {
		struct plane p = plane_new();
		plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:a:b"));
		plane_stop(p.galera[there ? 2 : 1]);
		p.nodes[1]->maintenance = TRI_TRUE;
		builder_cib(p.b,
			    "<resources><clone id='galera-clone'><meta_attributes id='m'><nvpair "
			    "id='n' name='clone-min' value='3'/></meta_attributes><primitive "
			    "id='galera' class='ocf' type='a'/></clone></resources><constraints>"
			    "<rsc_order id='o' first='galera-clone' then='app'/></constraints>");
		struct judged judged = judged_build(p.b);
		const struct problem *app = judged_find(&judged, "resource-stopped", "app");
		assert_string_equal(problem_command(app),
				    there ? "crm_simulate --live-check --show-scores"
					  : "crm_attribute --delete -N node2 -n "
					    "maintenance -l reboot");
		judged_done(&judged);
	}
}

/* The instances start one after the other: no action is needed. */
static void a_clone_that_starts_is_waited_for(void **state)
{
	struct plane p = plane_new();
	plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:a:b"));
	p.galera[1]->role = PCMK_ROLE_STARTING;
	plane_stop(p.galera[2]);
	builder_cib(p.b, "<resources><clone id='galera-clone'><meta_attributes id='m'><nvpair "
			 "id='n' name='clone-min' value='2'/></meta_attributes><primitive "
			 "id='galera' class='ocf' type='a'/></clone></resources><constraints>"
			 "<rsc_order id='o' first='galera-clone' then='app'/></constraints>");
	struct judged judged = judged_build(p.b);
	const struct problem *missing = judged_find(&judged, "resource-stopped", "galera-clone");
	assert_non_null(
		strstr(missing->text, "galera-clone is down on node3: galera is still starting"));
	assert_null(problem_command(missing));
	const struct problem *app = judged_find(&judged, "resource-stopped", "app");
	assert_string_equal(app->text, "app is down: galera is still starting");
	assert_null(problem_command(app));
	judged_done(&judged);
}

/* In an opt-in cluster no node may run the resource, so the end of a standby does not help either. */
static void an_unmanaged_resource_may_have_no_allowed_node(void **state)
{
	struct plane p = plane_new();
	struct pcmk_resource *app = builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:a:b");
	plane_stop(app);
	app->managed = TRI_FALSE;
	p.nodes[1]->standby = TRI_TRUE;
	builder_pacemaker(p.b)->symmetric = TRI_FALSE;
	builder_cib(p.b, "<constraints/>");
	struct judged judged = judged_build(p.b);
	const struct problem *down = judged_find(&judged, "resource-stopped", "app");
	assert_string_equal(down->text,
			    "app is down: it is unmanaged and no node can run it: "
			    "symmetric-cluster=false, and no constraint allows it on any node");
	assert_string_equal(problem_command(down), "crm_resource --constraints -r app");
	judged_done(&judged);
}

/* An order with clone-min counts the instances on all nodes, even if the clone behind it is interleaved. An order of
 * resource sets ignores clone-min. */
static void an_order_that_counts_is_not_of_each_node(void **state)
{
	static const char *const orders[] = {
		"first='galera-clone' then='web-clone'/>",
		"><resource_set id='s'><resource_ref "
		"id='galera-clone'/></resource_set><resource_set "
		"id='t'><resource_ref id='web-clone'/></resource_set></rsc_order>",
	};
	for (size_t i = 0; i < ARRAY_SIZE(orders); i++) {
		struct plane p = plane_new();
		struct pcmk_resource *clone =
			builder_resource(p.b, NULL, PCMK_CLONE, "web-clone", NULL);
		plane_stop(builder_resource(p.b, clone, PCMK_PRIMITIVE, "web", "ocf:a:b"));
		plane_stop(p.galera[1]);
		plane_stop(p.galera[2]);
		char cib[1024];
		snprintf(cib, sizeof(cib),
			 "<resources><clone id='galera-clone'><meta_attributes id='m'><nvpair "
			 "id='n' name='clone-min' value='2'/></meta_attributes><primitive "
			 "id='galera' class='ocf' type='a'/></clone><clone id='web-clone'>"
			 "<meta_attributes id='w'><nvpair id='v' name='interleave' value='true'/>"
			 "</meta_attributes><primitive id='web' class='ocf' type='a'/></clone>"
			 "</resources><constraints><rsc_order id='o' %s</constraints>",
			 orders[i]);
		builder_cib(p.b, cib);
		struct judged judged = judged_build(p.b);
		assert_string_equal(judged_find(&judged, "resource-stopped", "web-clone")->text,
				    i == 0 ? "web-clone is down: node1, node2 and node3 are "
					     "waiting for 2 instances of galera-clone to start"
					   : "web-clone is down");
		judged_done(&judged);
	}
}

static void nodes_that_wait_for_unfencing_are_reported(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.vip);
	for (int i = 0; i < 3; i++)
		p.nodes[i]->never_unfenced = true;
	builder_cib(p.b,
		    "<resources><primitive id='ipmi' class='stonith' type='fence_scsi'>"
		    "<meta_attributes id='m'><nvpair id='n' name='provides' value='unfencing'/>"
		    "</meta_attributes></primitive></resources>");
	struct judged judged = judged_build(p.b);
	const struct problem *stopped = judged_find(&judged, "resource-stopped", "vip");
	assert_string_equal(stopped->text, "vip is down: node1, node2 and node3 are waiting for "
					   "unfencing (no access to shared storage)");
	assert_string_equal(problem_command(stopped), "stonith_admin --history node1 --verbose");
	judged_done(&judged);
}

/* A node in standby with a red health runs nothing after its standby either, so the end of the standby is no next step. */
static void a_next_step_opens_a_node(void **state)
{
	for (int sick = 0; sick <= 1; sick++) {
		struct plane p = plane_new();
		plane_stop(p.fence);
		p.fence->agent = "ocf:pacemaker:Dummy";
		builder_ban(p.b, "location-1", "ipmi", "node1");
		builder_ban(p.b, "location-2", "ipmi", "node2");
		p.nodes[2]->standby = TRI_TRUE;
		p.nodes[2]->health = sick ? "red" : "green";
		struct judged judged = judged_build(p.b);
		const char *command =
			problem_command(judged_find(&judged, "resource-stopped", "ipmi"));
		assert_int_equal(strcmp(command, "crm_standby --delete -N node3") == 0, !sick);
		judged_done(&judged);
	}
}

/* Of two resources that must not run together, the dependent one stays down when the only node is back. */
static void a_next_step_helps_the_resource_that_starts_first(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.fence);
	plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:heartbeat:Dummy"));
	p.fence->agent = "ocf:pacemaker:Dummy";
	for (int i = 0; i < 2; i++) {
		builder_ban(p.b, "l", "ipmi", plane_names[i]);
		builder_ban(p.b, "m", "app", plane_names[i]);
	}
	p.nodes[2]->standby = TRI_TRUE;
	builder_pacemaker(p.b)->stonith_enabled = TRI_FALSE;
	builder_cib(p.b, "<constraints><rsc_colocation rsc='app' with-rsc='ipmi' "
			 "score='-INFINITY'/></constraints>");
	struct judged judged = judged_build(p.b);
	assert_string_equal(problem_command(judged_find(&judged, "resource-stopped", "ipmi")),
			    "crm_standby --delete -N node3");
	assert_string_equal(problem_command(judged_find(&judged, "resource-stopped", "app")),
			    "crm_resource --constraints -r app");
	judged_done(&judged);
}

/* An anti-colocation within a set in a row separates all of its members; one between two sets separates only the first
 * member of one and the last of the other. */
static void sets_keep_apart_as_pacemaker_has_it(void **state)
{
#define REF(id) "<resource_ref id='" id "'/>"
	static const struct {
		const char *sets;
		bool apart;
	} cases[] = {
		{ "<resource_set id='s'>" REF("mail") REF("app") "</resource_set>", true },
		{ "<resource_set id='s' sequential='false'>" REF("mail")
			  REF("app") "</resource_set>",
		  false },
		{ "<resource_set id='s'>" REF("app") "</resource_set><resource_set id='t'>" REF("x")
			  REF("mail") "</resource_set>",
		  true },
		{ "<resource_set id='s'>" REF("app") "</resource_set><resource_set id='t'>" REF(
			  "mail") REF("x") "</resource_set>",
		  false },
	};
#undef REF
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char cib[500];
		struct plane p = plane_new();
		builder_run(p.b, builder_resource(p.b, NULL, PCMK_PRIMITIVE, "mail", "ocf:a:b"),
			    PCMK_ROLE_STARTED, "node2");
		plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:a:b"));
		p.nodes[0]->standby = p.nodes[2]->standby = TRI_TRUE;
		snprintf(cib, sizeof(cib),
			 "<constraints><rsc_colocation id='c' score='-INFINITY'>%s</rsc_colocation>"
			 "</constraints>",
			 cases[i].sets);
		builder_cib(p.b, cib);
		struct judged judged = judged_build(p.b);
		const char *text = judged_find(&judged, "resource-stopped", "app")->text;
		assert_int_equal(
			strstr(text,
			       "node2 is running mail, which it must not be colocated with") !=
				NULL,
			cases[i].apart);
		judged_done(&judged);
	}
}

/* If both are down for lack of nodes, the dependent one needs a second node. */
static void two_that_are_kept_apart_need_two_nodes(void **state)
{
	struct plane p = plane_new();
	p.fence->agent = "ocf:a:b";
	plane_stop(p.fence);
	plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:a:b"));
	builder_ban(p.b, "l", "ipmi", "node1");
	builder_ban(p.b, "m", "app", "node1");
	p.nodes[1]->standby = p.nodes[2]->standby = TRI_TRUE;
	builder_pacemaker(p.b)->stonith_enabled = TRI_FALSE;
	builder_cib(p.b, "<constraints><rsc_colocation rsc='app' with-rsc='ipmi' "
			 "score='-INFINITY'/></constraints>");
	struct judged judged = judged_build(p.b);
	assert_string_equal(problem_command(judged_find(&judged, "resource-stopped", "ipmi")),
			    "crm_standby --delete -N node3");
	const struct problem *app = judged_find(&judged, "resource-stopped", "app");
	assert_string_equal(problem_command(app), "crm_standby --delete -N node2");
	assert_string_equal(problem_otherwise_command(app), "crm_standby --delete -N node3");
	judged_done(&judged);
}

/* A constraint with a small negative score bans a resource, too, unless another one outweighs it. */
static void a_score_below_zero_is_no_place(void **state)
{
	for (int outweighed = 0; outweighed <= 1; outweighed++) {
		struct plane p = plane_new();
		plane_stop(p.vip);
		for (int i = 0; i < 3; i++)
			builder_ban(p.b, "weak", "vip", plane_names[i])->score = -100;
		builder_cib(p.b, outweighed ? "<constraints><rsc_location id='l' rsc='vip' "
					      "node='node2' score='200'/></constraints>"
					    : "");
		struct judged judged = judged_build(p.b);
		assert_string_equal(
			judged_find(&judged, "resource-stopped", "vip")->text,
			outweighed ? "vip is down"
				   : "vip is down: it is banned on node1, node2 and node3");
		judged_done(&judged);
	}
}

static void red_health_keeps_resources_off_unless_allowed(void **state)
{
	for (int allowed = 0; allowed <= 1; allowed++) {
		struct plane p = plane_new();
		plane_stop(p.vip);
		for (int i = 0; i < 3; i++)
			p.nodes[i]->health = "red";
		char cib[400];
		snprintf(cib, sizeof(cib),
			 "<resources><primitive id='vip' class='ocf' provider='heartbeat' "
			 "type='Dummy'><meta_attributes id='m'><nvpair id='a' "
			 "name='allow-unhealthy-nodes' value='%s'/></meta_attributes></primitive>"
			 "</resources>",
			 allowed ? "true" : "false");
		builder_cib(p.b, cib);
		struct judged judged = judged_build(p.b);
		const struct problem *stopped = judged_find(&judged, "resource-stopped", "vip");
		assert_no_cause(stopped);
		assert_int_equal(strstr(stopped->text, "node1, node2 and node3 have red health") !=
					 NULL,
				 !allowed);
		judged_done(&judged);
	}
}

/* Yellow health alone bans nothing, except with some health strategies. */
static void a_yellow_node_is_a_place(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.vip);
	for (int i = 0; i < 3; i++)
		p.nodes[i]->health = "yellow";
	struct judged judged = judged_build(p.b);
	assert_no_cause(judged_find(&judged, "resource-stopped", "vip"));
	judged_done(&judged);
}

static void a_spare_instance_is_no_left_over(void **state)
{
	struct plane p = plane_new();
	struct pcmk_resource *spare =
		builder_resource(p.b, p.clone, PCMK_PRIMITIVE, "galera", "ocf:heartbeat:galera");
	spare->orphaned = TRI_TRUE;
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged.problems->count, 0);
	judged_done(&judged);

	p = plane_new(); /* a surplus instance that still runs */
	builder_node(p.b, "node4", "4", PCMK_NODE_MEMBER);
	spare = builder_resource(p.b, p.clone, PCMK_PRIMITIVE, "galera", "ocf:heartbeat:galera");
	builder_run(p.b, spare, PCMK_ROLE_UNPROMOTED, "node4");
	spare->orphaned = TRI_TRUE;
	judged = judged_build(p.b);
	judged_find(&judged, "resource-orphaned", "galera");
	judged_done(&judged);
}

/* The inside of <configuration>, with the meta attributes of the clone. */
#define CLONE(meta, constraints) \
	"<resources><clone id='galera-clone'><meta_attributes id='m'>" meta "</meta_attributes>" \
	"<primitive id='galera' class='ocf' provider='heartbeat' type='galera'/></clone>" \
	"</resources><constraints>" constraints "</constraints>"
#define META(name, value) "<nvpair id='" name "' name='" name "' value='" value "'/>"

static void an_agent_that_gives_no_promotion_score_has_logged_why(void **state)
{
	struct plane p = plane_new();
	struct pcmk_resource *clone = builder_resource(p.b, NULL, PCMK_CLONE, "shop-clone", NULL);
	clone->promotable = TRI_TRUE;
	builder_run(p.b,
		    builder_resource(p.b, clone, PCMK_PRIMITIVE, "shop", "ocf:pacemaker:Stateful"),
		    PCMK_ROLE_UNPROMOTED, "node2");
	builder_cib(p.b, "");
	struct judged judged = judged_build(p.b);
	const struct problem *follows = judged_find(&judged, "resource-not-promoted", "shop-clone");
	assert_string_equal(follows->text, "shop-clone has no promoted instance: its agent has not "
					   "set a usable promotion score on any node");
	assert_string_equal(problem_command(follows),
			    "ssh node2 \"grep '(shop)' /var/log/pacemaker/pacemaker.log\"");
	judged_done(&judged);
}

static void a_clone_without_its_ticket_has_no_leader(void **state)
{
	struct plane p = plane_new();
	p.galera[0]->role = PCMK_ROLE_UNPROMOTED;
	plane_stop(p.vip);
	builder_ticket(p.b, "site", "revoked");
	builder_cib(p.b, CLONE("", "<rsc_ticket id='t' rsc='galera-clone' rsc-role='Master' "
				   "ticket='site'/><rsc_colocation id='c' rsc='vip' "
				   "with-rsc='galera-clone' with-rsc-role='Master' "
				   "score='INFINITY'/>"));
	struct judged judged = judged_build(p.b);
	const struct problem *follows =
		judged_find(&judged, "resource-not-promoted", "galera-clone");
	assert_string_equal(follows->text,
			    "galera-clone is not promoted here: it needs ticket site");
	assert_cause(&judged, follows, "ticket-not-granted", "site");
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "vip"), "ticket-not-granted",
		     "site");
	assert_int_equal(judged.problems->verdict, SEVERITY_WARNING);
	judged_done(&judged);
}

/* Without its ticket a site continues in part, depending on the ticket's loss-policy and role. */
static void a_missing_ticket_is_reported_with_its_effects(void **state)
{
	static const struct {
		const char *policy;
		const char *role;
		const char *status;
		const char *says;
	} cases[] = {
		{ "stop", "Started", "revoked", "dependent resources cannot run" },
		{ "demote", "Master", "revoked", "dependent resources are not promoted" },
		{ "fence", "Master", "revoked", "dependent resources cannot run" },
		{ "freeze", "Started", "revoked",
		  "dependent resources are not started or recovered" },
		{ "freeze", "Started", "granted", "dependent resources cannot run" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char constraint[200];
		struct plane p = plane_new();
		struct pcmk_ticket *ticket = builder_ticket(p.b, "site", cases[i].status);
		ticket->standby = tri_of(strcmp(cases[i].status, "granted") == 0);
		snprintf(constraint, sizeof(constraint),
			 "<constraints><rsc_ticket id='t' rsc='galera-clone' ticket='site' "
			 "rsc-role='%s' loss-policy='%s'/></constraints>",
			 cases[i].role, cases[i].policy);
		builder_cib(p.b, constraint);
		struct judged judged = judged_build(p.b);
		assert_non_null(strstr(judged_find(&judged, "ticket-not-granted", "site")->text,
				       cases[i].says));
		judged_done(&judged);
	}
}

static void a_forbidden_promotion_is_reported_with_its_effects(void **state)
{
	struct plane p = plane_new();
	p.galera[0]->role = PCMK_ROLE_UNPROMOTED;
	for (int i = 0; i < 3; i++)
		p.galera[i]->target_role = "Slave";
	p.fence->target_role = "Slave"; /* no effect: it cannot be promoted */
	plane_stop(p.vip);
	builder_cib(p.b, CLONE("", "<rsc_order id='o' first='galera-clone' first-action='promote' "
				   "then='vip' then-action='start'/>"));
	struct judged judged = judged_build(p.b);
	const struct problem *follows =
		judged_find(&judged, "target-role-unpromoted", "galera-clone");
	assert_int_equal(follows->severity, SEVERITY_WARNING);
	assert_string_equal(problem_command(follows),
			    "crm_resource --meta -r galera-clone -p target-role -v Started");
	const struct problem *vip = judged_find(&judged, "resource-stopped", "vip");
	assert_string_equal(vip->text, "vip is not running: galera-clone must be promoted first");
	assert_cause(&judged, vip, "target-role-unpromoted", "galera-clone");
	assert_int_equal(judged_index(&judged, "target-role-unpromoted", "ipmi"), PROBLEM_NO_CAUSE);
	judged_done(&judged);
}

/* DRBD's own constraint does this when it is left behind. */
static void a_ban_on_promotion_is_the_cause_of_stopped_resources(void **state)
{
	struct plane p = plane_new();
	p.galera[0]->role = PCMK_ROLE_UNPROMOTED;
	plane_stop(p.vip);
	for (int i = 0; i < 3; i++)
		builder_ban(p.b, "fence-rule", "galera-clone", plane_names[i])->promoted_only =
			TRI_TRUE;
	builder_cib(p.b, CLONE("", "<rsc_colocation id='c' rsc='vip' with-rsc='galera-clone' "
				   "with-rsc-role='Promoted' score='INFINITY'/>"
				   "<rsc_location id='fence-by-handler' rsc='galera-clone'>"
				   "<rule id='fence-rule' role='Promoted' score='-INFINITY'>"
				   "<expression id='e' attribute='#uname' operation='ne' "
				   "value='node9'/></rule></rsc_location>"));
	struct judged judged = judged_build(p.b);
	const struct problem *follows =
		judged_find(&judged, "resource-not-promoted", "galera-clone");
	assert_no_cause(follows);
	assert_int_equal(follows->severity, SEVERITY_CRITICAL);
	assert_non_null(strstr(follows->text, ": constraint fence-by-handler prevents promotion"));
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "vip"),
		     "resource-not-promoted", "galera-clone");
	judged_done(&judged);
}

/* The node that could be promoted is in standby, and a constraint bans the others: the problem is critical for any
 * author of the constraint. */
static void the_only_possible_leader_may_be_in_standby(void **state)
{
	static const char *const names[] = { "drbd-fence-by-handler-r0-galera-clone",
					     "cli-ban-galera-clone-on-node2", "never-there" };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		struct plane p = plane_new();
		p.nodes[0]->standby = TRI_TRUE;
		plane_stop(p.galera[0]);
		plane_stop(p.vip);
		for (int n = 1; n < 3; n++)
			builder_ban(p.b, names[i], "galera-clone", plane_names[n])->promoted_only =
				TRI_TRUE;
		builder_cib(p.b, CLONE("", "<rsc_colocation id='c' rsc='vip' "
					   "with-rsc='galera-clone' with-rsc-role='Promoted' "
					   "score='INFINITY'/>"));
		struct judged judged = judged_build(p.b);
		const struct problem *follows =
			judged_find(&judged, "resource-not-promoted", "galera-clone");
		assert_int_equal(follows->severity, SEVERITY_CRITICAL);
		assert_non_null(strstr(follows->text, ": node1 is in standby; constraint "));
		assert_non_null(strstr(follows->text, " prevents promotion on other nodes"));
		assert_cause(&judged, judged_find(&judged, "resource-stopped", "vip"),
			     "resource-not-promoted", "galera-clone");
		judged_done(&judged);
	}
}

/* Pacemaker promotes no instance that it does not manage: a missing leader is critical all the same. */
static void an_unmanaged_clone_without_a_leader_is_critical(void **state)
{
	enum { ALONE, NODE, ALL, CASES };
	static const char *const whys[] = { "it is unmanaged", "node1 is in maintenance",
					    "the cluster is in maintenance mode" };
	for (int i = ALONE; i < CASES; i++) {
		struct plane p = plane_new();
		builder_pacemaker(p.b)->maintenance_mode = tri_of(i == ALL);
		p.nodes[0]->maintenance = tri_of(i == NODE);
		p.galera[0]->role = PCMK_ROLE_UNPROMOTED;
		for (int k = 0; k < 3; k++)
			p.galera[k]->managed = tri_of(i == NODE && k > 0);
		struct judged judged = judged_build(p.b);
		const struct problem *none =
			judged_find(&judged, "resource-not-promoted", "galera-clone");
		assert_int_equal(none->severity, SEVERITY_CRITICAL);
		assert_non_null(strstr(none->text, whys[i]));
		if (i == ALONE)
			assert_cause(&judged,
				     judged_find(&judged, "resource-unmanaged", "galera-clone"),
				     "resource-not-promoted", "galera-clone");
		judged_done(&judged);
	}
}

/* No person has taken the instance out of Pacemaker's management: its failure has blocked it. */
static void a_blocked_instance_is_the_cause_of_a_missing_leader(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.galera[1]);
	plane_stop(p.galera[2]);
	p.galera[0]->role = PCMK_ROLE_UNPROMOTED;
	p.galera[0]->failed = p.galera[0]->blocked = TRI_TRUE;
	p.galera[0]->managed = TRI_FALSE;
	struct judged judged = judged_build(p.b);
	const struct problem *none = judged_find(&judged, "resource-not-promoted", "galera-clone");
	assert_string_equal(none->text,
			    "galera-clone has no promoted instance: galera has failed on node1");
	assert_string_equal(problem_command(none), "crm_resource --cleanup -r galera");
	assert_cause(&judged, none, "resource-failed", "galera@node1");
	judged_done(&judged);
}

static void a_resource_names_those_it_must_not_run_with(void **state)
{
	struct plane p = plane_new();
	plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:heartbeat:Dummy"));
	struct pcmk_node *edge = builder_node(p.b, "edge", "edge", PCMK_NODE_REMOTE);
	builder_run(p.b,
		    builder_resource(p.b, NULL, PCMK_PRIMITIVE, "edge", "ocf:pacemaker:remote"),
		    PCMK_ROLE_STARTED, "node1");
	builder_ban(p.b, "l", "app", edge->name);
	builder_cib(p.b, "<constraints><rsc_colocation id='c' rsc='app' with-rsc='galera-clone' "
			 "score='-INFINITY'/></constraints>");
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "resource-stopped", "app")->text,
			    "app is down: node1, node2 and node3 are running galera-clone, which "
			    "it must not be colocated with; it is banned on edge");
	judged_done(&judged);
}

/* Judges three resources that run nowhere. The first is the virtual machine of a guest node. */
static struct judged judge_waiting(const char *constraints)
{
	static const char *const names[] = { "vm", "app", "log" };
	char cib[1000];
	struct plane p = plane_new();
	/* The instance that the clone is to have on the guest. */
	plane_stop(
		builder_resource(p.b, p.clone, PCMK_PRIMITIVE, "galera", "ocf:heartbeat:galera"));
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, names[i],
					    "ocf:heartbeat:Dummy"));
	struct pcmk_node *guest = builder_node(p.b, "inner", "inner", PCMK_NODE_GUEST);
	guest->online = guest->expected_up = TRI_FALSE;
	guest->container = "vm";
	snprintf(cib, sizeof(cib), "<constraints>%s</constraints>", constraints);
	builder_cib(p.b, cib);
	return judged_build(p.b);
}

#define ORDER(first, then) "<rsc_order id='" first "-" then "' first='" first "' then='" then "'/>"

static void resources_that_wait_for_one_another_are_named(void **state)
{
	static const struct {
		const char *constraints;
		const char *resource;
		const char *text;
	} cases[] = {
		{ ORDER("app", "log") ORDER("log", "app"), "log",
		  "log is down: it and app are waiting for each other; app is also down" },
		{ ORDER("app", "log") ORDER("log", "vm") ORDER("vm", "app"), "log",
		  "log is down: it, vm and app are waiting for each other; vm and app are also "
		  "down" },
		{ ORDER("galera-clone", "vm"), "vm",
		  "vm is down: it is waiting for galera-clone, which would also run on its guest "
		  "inner" },
		{ ORDER("app", "vm"), "app",
		  "app is down: it is assigned to guest inner, but vm is waiting for it; vm is "
		  "also down" },
		{ ORDER("app", "vm") "<rsc_location id='l' rsc='app' node='node1' score='50'/>",
		  "app", "app is down; vm is also down" },
		{ ORDER("app", "log"), "app", "app is down; log is also down" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct judged judged = judge_waiting(cases[i].constraints);
		assert_string_equal(
			judged_find(&judged, "resource-stopped", cases[i].resource)->text,
			cases[i].text);
		judged_done(&judged);
	}
}

/* Whether there are fewer promoted instances than wanted, with this number of them. */
static bool has_too_few(const char *cib, int promoted, bool standby)
{
	struct plane p = plane_new();
	for (int i = 0; i < 3; i++)
		p.galera[i]->role = i < promoted ? PCMK_ROLE_PROMOTED : PCMK_ROLE_UNPROMOTED;
	if (standby) {
		p.nodes[2]->standby = TRI_TRUE;
		plane_stop(p.galera[2]);
	}
	builder_cib(p.b, cib);
	struct judged judged = judged_build(p.b);
	bool told = judged_index(&judged, "promoted-too-few", "galera-clone") != PROBLEM_NO_CAUSE;
	judged_done(&judged);
	return told;
}

static void as_many_lead_as_are_wanted(void **state)
{
	static const char three[] = CLONE(META("promoted-max", "3"), "");
	static const char old[] = CLONE(META("master-max", "2"), "");
	assert_true(has_too_few(three, 1, false));
	assert_true(has_too_few(three, 2, false));
	assert_false(has_too_few(three, 3, false));
	assert_false(has_too_few(three, 2, true)); /* the third cannot run now */
	assert_true(has_too_few(three, 1, true));
	assert_true(has_too_few(old, 1, false));
	assert_false(has_too_few(old, 2, false));
	assert_false(has_too_few(CLONE("", ""), 1, false));
}

/* Whether one promoted replica of two is fewer than the bundle's container asks for. */
static bool has_bundle_too_few(const char *container)
{
	struct plane p = plane_new();
	struct pcmk_resource *bundle = builder_resource(p.b, NULL, PCMK_BUNDLE, "db", NULL);
	for (int i = 0; i < 2; i++) {
		const char *host = i == 0 ? "db-0" : "db-1";
		struct pcmk_resource *replica =
			builder_resource(p.b, bundle, PCMK_REPLICA, i == 0 ? "0" : "1", NULL);
		struct pcmk_resource *copy = builder_resource(p.b, replica, PCMK_PRIMITIVE, "store",
							      "ocf:heartbeat:galera");
		builder_node(p.b, host, host, PCMK_NODE_BUNDLE);
		builder_run(p.b, copy, i == 0 ? PCMK_ROLE_PROMOTED : PCMK_ROLE_UNPROMOTED, host);
	}
	char cib[512];
	snprintf(cib, sizeof(cib),
		 "<resources><bundle id='db'>%s<primitive id='store' class='ocf' "
		 "provider='heartbeat' type='galera'/></bundle></resources>",
		 container);
	builder_cib(p.b, cib);
	struct judged judged = judged_build(p.b);
	bool told = judged_index(&judged, "promoted-too-few", "db") != PROBLEM_NO_CAUSE;
	judged_done(&judged);
	return told;
}

static void a_bundle_has_promoted_max_at_its_container(void **state)
{
	assert_true(has_bundle_too_few("<podman image='i' replicas='2' promoted-max='2'/>"));
	assert_true(has_bundle_too_few("<docker image='i' replicas='2' masters='2'/>"));
	assert_false(has_bundle_too_few("<podman image='i' replicas='2' promoted-max='1'/>"));
	assert_false(has_bundle_too_few("<podman image='i' replicas='2'/>"));
}

static void a_shutdown_lock_is_reported_with_a_next_step(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	p.nodes[2]->expected_up = TRI_FALSE;
	plane_stop(p.vip);
	plane_stop(p.proxy); /* after vip in its group */
	p.vip->locked_to = "node3";
	struct judged judged = judged_build(p.b);
	const struct problem *locked = judged_find(&judged, "shutdown-lock", "vip");
	assert_string_equal(problem_command(locked), "crm_resource --refresh -r vip -N node3");
	assert_int_equal(locked->severity, SEVERITY_CRITICAL);
	assert_no_cause(locked); /* a clean stop is less grave than this outage */
	const struct problem *next = judged_find(&judged, "resource-stopped", "haproxy");
	assert_cause(&judged, next, "shutdown-lock", "vip");
	judged_done(&judged);
}

static void a_missing_instance_is_reported_with_its_probe(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.galera[2]);
	builder_operation(p.b, builder_history(p.b, "galera", "node1", -1, PCMK_INFINITY),
			  "monitor", 9, 0);
	builder_operation(p.b, builder_history(p.b, "galera", "node3", -1, PCMK_INFINITY), "probe",
			  3, 5)
		->rc_text = "not installed";
	struct judged judged = judged_build(p.b);
	const struct problem *missing = judged_find(&judged, "resource-stopped", "galera-clone");
	assert_string_equal(
		missing->text,
		"galera-clone is down on node3 (probe: not installed): it should be running there");
	assert_string_equal(problem_command(missing),
			    "ssh node3 \"grep -e '(galera)' -e 'galera_monitor_0[[@ ]' "
			    "/var/log/pacemaker/pacemaker.log\"");
	assert_string_equal(problem_otherwise_command(missing),
			    "crm_resource --refresh -r galera -N node3");
	judged_done(&judged);
}

/* A clone whose instance runs on all nodes but one, where it has run before. */
static void add_clone(struct plane *p, const char *id, const char *leaf, int missing)
{
	struct pcmk_resource *clone = builder_resource(p->b, NULL, PCMK_CLONE, id, NULL);
	clone->promotable = TRI_FALSE;
	for (int i = 0; i < 3; i++) {
		struct pcmk_resource *r =
			builder_resource(p->b, clone, PCMK_PRIMITIVE, leaf, "ocf:heartbeat:nginx");
		if (i == missing)
			plane_stop(r);
		else
			builder_run(p->b, r, PCMK_ROLE_STARTED, plane_names[i]);
		builder_operation(p->b,
				  builder_history(p->b, leaf, plane_names[i], -1, PCMK_INFINITY),
				  i == missing ? "stop" : "monitor", 9 + i, 0);
	}
}

/* Whether a missing instance of "web" is a problem. "disk" has no instance on node3, because a person has banned it
 * there; that of "galera-clone" on node1 is promoted. */
static bool is_missed(const char *constraint, const char *interleave, int missing)
{
	struct plane p = plane_new();
	add_clone(&p, "web", "site", missing);
	add_clone(&p, "disk", "store", 2);
	builder_ban(p.b, "wanted", "disk", "node3");
	char cib[1400];
	snprintf(cib, sizeof(cib),
		 "<resources><clone id='web'><meta_attributes id='m'><nvpair id='i' "
		 "name='interleave' value='%s'/></meta_attributes><primitive id='site' "
		 "class='ocf' provider='heartbeat' type='nginx'/></clone><clone id='disk'>"
		 "<primitive id='store' class='ocf' provider='heartbeat' type='nginx'/></clone>"
		 "</resources><constraints>%s</constraints><tags><tag id='store-tag'><obj_ref "
		 "id='disk'/></tag></tags>",
		 interleave, constraint);
	builder_cib(p.b, cib);
	struct judged judged = judged_build(p.b);
	bool told = judged_index(&judged, "resource-stopped", "web") != PROBLEM_NO_CAUSE;
	assert_true(judged_index(&judged, "resource-stopped", "disk") == PROBLEM_NO_CAUSE);
	/* The table of resources marks a missing instance only if it is a problem. */
	size_t web = cluster_resource_first(judged.cluster, "web");
	assert_int_equal(placement_wanted(judged.cluster, web), told ? 3 : 2);
	judged_done(&judged);
	return told;
}

/* An operation that lasts longer than its timeout hangs, whatever the role is. */
static void a_hanging_start_or_stop_is_reported(void **state)
{
	for (int minutes = 5; minutes <= 65; minutes += 20) {
		struct plane p = plane_new();
		bool stops = minutes == 65;
		p.vip->role = stops ? PCMK_ROLE_STOPPING : PCMK_ROLE_STARTING;
		builder_operation(p.b, builder_history(p.b, "vip", "node1", -1, PCMK_INFINITY),
				  stops ? "stop" : "start", 99, 0)
			->last_change.ms = BUILDER_NOW_MS - minutes * INT64_C(60000);
		builder_cib(p.b, "<resources><primitive id='vip' class='ocf' provider='heartbeat' "
				 "type='IPaddr2'><operations><op id='s' name='start' interval='0' "
				 "timeout='20min'/></operations></primitive></resources>");
		struct judged judged = judged_build(p.b);
		if (minutes < 45)
			assert_int_equal(judged_index(&judged, "resource-stopped", "vip"),
					 PROBLEM_NO_CAUSE);
		else
			assert_string_equal(
				judged_find(&judged, "resource-stopped", "vip")->text,
				stops ? "the stop of vip has been pending for 1h 5m on node1"
				      : "the start of vip has been pending for 45m on node1");
		judged_done(&judged);
	}
}

/* Large virtual machines migrate slowly, and many people set one timeout for all operations. */
static void an_operation_within_the_default_timeout_is_no_problem(void **state)
{
	static const char *const timeouts[] = { "60min", "9223372036854775sec", "20s" };
	for (size_t i = 0; i < ARRAY_SIZE(timeouts); i++) {
		char text[300];
		struct plane p = plane_new();
		p.vip->role = PCMK_ROLE_MIGRATING;
		builder_operation(p.b, builder_history(p.b, "vip", "node1", -1, PCMK_INFINITY),
				  "migrate_to", 99, 0)
			->last_change.ms = BUILDER_NOW_MS - INT64_C(45) * 60000;
		snprintf(text, sizeof(text),
			 "<op_defaults><meta_attributes id='o'><nvpair id='t' name='timeout' "
			 "value='%s'/></meta_attributes></op_defaults>",
			 timeouts[i]);
		builder_cib(p.b, text);
		struct judged judged = judged_build(p.b);
		if (strcmp(timeouts[i], "20s") == 0)
			assert_string_equal(
				judged_find(&judged, "resource-stopped", "vip")->text,
				"the migration of vip has been pending for 45m on node1");
		else
			assert_int_equal(judged_index(&judged, "resource-stopped", "vip"),
					 PROBLEM_NO_CAUSE);
		judged_done(&judged);
	}
}

/* A node may run two instances of a globally unique clone, and is then expected to run the one that is left. */
static void a_node_with_room_misses_another_instance(void **state)
{
	for (int room = 0; room <= 1; room++) {
		static const char *const ids[] = { "job:0", "job:1", "job:2", "job:3" };
		struct plane p = plane_new();
		struct pcmk_resource *clone = builder_resource(p.b, NULL, PCMK_CLONE, "jobs", NULL);
		clone->promotable = TRI_FALSE;
		for (int i = 0; i < 4; i++) {
			struct pcmk_resource *r = builder_resource(p.b, clone, PCMK_PRIMITIVE,
								   ids[i], "ocf:heartbeat:nginx");
			const char *node = plane_names[i % 3];
			if (i == 3)
				plane_stop(r);
			else
				builder_run(p.b, r, PCMK_ROLE_STARTED, node);
			builder_operation(p.b,
					  builder_history(p.b, ids[i], node, -1, PCMK_INFINITY),
					  i == 3 ? "stop" : "monitor", 9 + i, 0);
		}
		char cib[500];
		snprintf(cib, sizeof(cib),
			 "<resources><clone id='jobs'><meta_attributes id='m'><nvpair id='u' "
			 "name='globally-unique' value='yes'/><nvpair id='n' name='clone-node-max' "
			 "value='%d'/></meta_attributes><primitive id='job' class='ocf' "
			 "provider='heartbeat' type='nginx'/></clone></resources>",
			 room + 1);
		builder_cib(p.b, cib);
		struct judged judged = judged_build(p.b);
		assert_int_equal(judged_index(&judged, "resource-stopped", "jobs") !=
					 PROBLEM_NO_CAUSE,
				 room == 1);
		judged_done(&judged);
	}
}

#define SETS(attributes, first, second) \
	"<rsc_" attributes "><resource_set id='s1'><resource_ref id='" first \
	"'/></resource_set><resource_set id='s2'><resource_ref id='" second "'/></resource_set>"

static void a_clone_that_another_one_keeps_off_is_not_missed(void **state)
{
	static const char *const kept_off[] = {
		"<rsc_colocation id='c' rsc='web' with-rsc='disk' score='INFINITY'/>",
		"<rsc_colocation id='c' rsc='site' with-rsc='disk' score='1000000'/>",
		"<rsc_order id='c' first='disk' then='web'/>",
		"<rsc_order id='c' first='disk' then='web' kind='Mandatory'/>",
		SETS("colocation id='c' score='INFINITY'", "web", "disk") "</rsc_colocation>",
		SETS("order id='c'", "disk", "web") "</rsc_order>",
		"<rsc_colocation id='c' rsc='web' with-rsc='store-tag' score='INFINITY'/>",
		("<rsc_order id='c'><resource_set id='s'><resource_ref id='disk'/><resource_ref "
		 "id='web'/></resource_set></rsc_order>"),
		("<rsc_colocation id='c' score='INFINITY'><resource_set id='s'><resource_ref "
		 "id='disk'/><resource_ref id='web'/></resource_set></rsc_colocation>"),
	};
	static const char *const let_on[] = {
		"",
		"<rsc_colocation id='c' rsc='web' with-rsc='disk' score='1000'/>",
		"<rsc_colocation id='c' rsc='disk' with-rsc='web' score='INFINITY'/>",
		"<rsc_order id='c' first='disk' then='web' kind='Optional'/>",
		"<rsc_order id='c' first='vip' then='web'/>", /* vip runs elsewhere */
		SETS("colocation id='c' score='INFINITY'", "disk", "web") "</rsc_colocation>",
	};
	for (size_t i = 0; i < ARRAY_SIZE(kept_off); i++) {
		assert_false(is_missed(kept_off[i], "true", 2));
		assert_true(is_missed(kept_off[i], "true", 1)); /* "disk" runs there */
	}
	for (size_t i = 0; i < ARRAY_SIZE(let_on); i++)
		assert_true(is_missed(let_on[i], "true", 2));
	/* Without interleave, "web" waits for all instances of "disk" on any node. */
	assert_true(is_missed("<rsc_order id='c' first='disk' then='web'/>", "false", 2));
}

/* The failed instance should run there, and so should the resource that needs it. */
static void a_resource_that_needs_a_failed_instance_is_an_effect(void **state)
{
	struct plane p = plane_new();
	add_clone(&p, "web", "site", 2);
	add_clone(&p, "disk", "store", 2);
	builder_failure(p.b, "store", "start", "node3", 20, 1);
	builder_cib(p.b, "<constraints><rsc_colocation id='c' rsc='web' with-rsc='disk' "
			 "score='INFINITY'/></constraints>");
	struct judged judged = judged_build(p.b);
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "web"), "resource-stopped",
		     "disk");
	judged_done(&judged);
}

static void a_clone_may_depend_on_the_leader_of_another(void **state)
{
#define WITH(role, score) \
	"<rsc_colocation id='c' rsc='web' with-rsc='galera-clone' with-rsc-role='" role \
	"' score='" score "'/>"
	assert_false(is_missed(WITH("Promoted", "INFINITY"), "true", 2));
	assert_true(is_missed(WITH("Promoted", "INFINITY"), "true", 0));
	assert_false(is_missed(WITH("Master", "-INFINITY"), "true", 0));
	assert_true(is_missed(WITH("Master", "-INFINITY"), "true", 2));
	assert_true(is_missed(WITH("Promoted", "-1000"), "true", 0));
	assert_false(is_missed(WITH("Unpromoted", "INFINITY"), "true", 0));
	assert_false(is_missed("<rsc_order id='c' first='galera-clone' first-action='promote' "
			       "then='web' then-action='start'/>",
			       "true", 2));
	assert_true(is_missed("<rsc_order id='c' first='galera-clone' first-action='promote' "
			      "then='web'/>",
			      "true", 2));
}

static void a_clone_is_an_effect_of_the_start_that_it_waits_for(void **state)
{
	struct plane p = plane_new();
	builder_run(p.b, builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:a:b"),
		    PCMK_ROLE_STARTING, "node1");
	for (size_t i = 0; i < 3; i++)
		plane_stop(p.galera[i]);
	builder_cib(
		p.b,
		"<constraints><rsc_order id='o' first='app' then='galera-clone'/></constraints>");
	struct judged judged = judged_build(p.b);
	const struct problem *clone = judged_find(&judged, "resource-stopped", "galera-clone");
	assert_non_null(strstr(clone->text, "galera-clone is down: app is still starting"));
	assert_null(problem_command(clone));
	assert_int_not_equal(clone->cause, PROBLEM_NO_CAUSE);
	assert_true(judged_find(&judged, "resource-stopped", "app")->under_way);
	judged_done(&judged);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_that_takes_nothing_is_no_place),
		cmocka_unit_test(a_resource_for_a_stopped_guest_names_its_container),
		cmocka_unit_test(a_ban_on_the_only_allowed_node_is_reported),
		cmocka_unit_test(without_a_fencing_device_all_that_is_down_has_one_cause),
		cmocka_unit_test(without_a_fencing_device_a_person_switches_a_lost_node_off),
		cmocka_unit_test(a_lack_of_capacity_is_reported_with_its_numbers),
		cmocka_unit_test(a_group_needs_room_for_all_of_it),
		cmocka_unit_test(a_clone_names_the_node_without_room_for_it),
		cmocka_unit_test(a_clone_names_the_member_without_room),
		cmocka_unit_test(an_order_may_need_more_instances_than_run),
		cmocka_unit_test(a_next_step_brings_the_missing_instance),
		cmocka_unit_test(a_clone_that_starts_is_waited_for),
		cmocka_unit_test(an_unmanaged_resource_may_have_no_allowed_node),
		cmocka_unit_test(an_order_that_counts_is_not_of_each_node),
		cmocka_unit_test(nodes_that_wait_for_unfencing_are_reported),
		cmocka_unit_test(a_next_step_opens_a_node),
		cmocka_unit_test(a_next_step_helps_the_resource_that_starts_first),
		cmocka_unit_test(sets_keep_apart_as_pacemaker_has_it),
		cmocka_unit_test(two_that_are_kept_apart_need_two_nodes),
		cmocka_unit_test(a_score_below_zero_is_no_place),
		cmocka_unit_test(red_health_keeps_resources_off_unless_allowed),
		cmocka_unit_test(a_yellow_node_is_a_place),
		cmocka_unit_test(a_spare_instance_is_no_left_over),
		cmocka_unit_test(an_agent_that_gives_no_promotion_score_has_logged_why),
		cmocka_unit_test(a_clone_without_its_ticket_has_no_leader),
		cmocka_unit_test(a_missing_ticket_is_reported_with_its_effects),
		cmocka_unit_test(a_forbidden_promotion_is_reported_with_its_effects),
		cmocka_unit_test(a_ban_on_promotion_is_the_cause_of_stopped_resources),
		cmocka_unit_test(the_only_possible_leader_may_be_in_standby),
		cmocka_unit_test(an_unmanaged_clone_without_a_leader_is_critical),
		cmocka_unit_test(a_blocked_instance_is_the_cause_of_a_missing_leader),
		cmocka_unit_test(a_resource_names_those_it_must_not_run_with),
		cmocka_unit_test(resources_that_wait_for_one_another_are_named),
		cmocka_unit_test(as_many_lead_as_are_wanted),
		cmocka_unit_test(a_bundle_has_promoted_max_at_its_container),
		cmocka_unit_test(a_shutdown_lock_is_reported_with_a_next_step),
		cmocka_unit_test(a_node_with_room_misses_another_instance),
		cmocka_unit_test(a_hanging_start_or_stop_is_reported),
		cmocka_unit_test(an_operation_within_the_default_timeout_is_no_problem),
		cmocka_unit_test(a_missing_instance_is_reported_with_its_probe),
		cmocka_unit_test(a_clone_that_another_one_keeps_off_is_not_missed),
		cmocka_unit_test(a_resource_that_needs_a_failed_instance_is_an_effect),
		cmocka_unit_test(a_clone_may_depend_on_the_leader_of_another),
		cmocka_unit_test(a_clone_is_an_effect_of_the_start_that_it_waits_for),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
