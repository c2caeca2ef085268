/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules for which the CIB must be known: fencing node by node, what moves left behind, virtual addresses. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "diagnosis/path/graph.h"
#include "support/judge.h"
#include "support/plane.h"
#include "support/test.h"

#define PAIR(name, value) "<nvpair name='" name "' value='" value "'/>"
#define DEVICE(id, pairs) \
	"<primitive id='" id "' class='stonith' type='fence_ipmilan'><instance_attributes>" pairs \
	"</instance_attributes></primitive>"
#define FRONT(kind, close) \
	kind "<primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	     "<instance_attributes>" PAIR("ip", \
					  "192.0.2.100") "</instance_attributes></primitive>" \
							 "<primitive id='haproxy' " \
							 "class='systemd' type='haproxy'/>" close

/* Judges the plane with fencing devices as given. */
static struct judged judged_fencing(const char *configuration)
{
	struct plane p = plane_new();
	builder_cib(p.b, configuration);
	return judged_build(p.b);
}

static void a_node_that_no_device_is_for_cannot_be_fenced(void **state)
{
	struct judged judged = judged_fencing("<resources>" DEVICE(
		"ipmi", PAIR("pcmk_host_list", "NODE1, node3")) "</resources>");
	const struct problem *p = judged_find(&judged, "node-not-fenceable", "node2");
	assert_int_equal(p->severity, SEVERITY_WARNING);
	assert_string_equal(p->text, "node2 cannot be fenced: no fence device covers it");
	assert_non_null(strstr(p->evidence, "cib: 0 fence devices for node2"));
	assert_string_equal(problem_command(p), "stonith_admin --list node2");
	assert_int_equal(judged_index(&judged, "node-not-fenceable", "node1"), PROBLEM_NO_CAUSE);
	assert_int_equal(judged_index(&judged, "node-not-fenceable", "node3"), PROBLEM_NO_CAUSE);
	judged_done(&judged);
}

static void devices_that_may_be_for_a_node_are_no_problem(void **state)
{
	static const char *const good[] = {
		DEVICE("ipmi", PAIR("pcmk_host_map", "node1:1;node2:2,3;node3:4")),
		DEVICE("ipmi", PAIR("pcmk_host_check", "none")),
		/* Only the device could tell. */
		DEVICE("ipmi", PAIR("ip", "192.0.2.1")),
		DEVICE("ipmi", PAIR("pcmk_host_check", "dynamic-list")),
		DEVICE("ipmi", PAIR("pcmk_host_check", "status") PAIR("pcmk_host_list", "node1")),
		DEVICE("ipmi", "<rule/>" PAIR("pcmk_host_list", "node1")),
	};
	for (size_t i = 0; i < ARRAY_SIZE(good); i++) {
		struct plane p = plane_new();
		char text[600];
		snprintf(text, sizeof(text), "<resources>%s</resources>", good[i]);
		builder_cib(p.b, text);
		struct judged judged = judged_build(p.b);
		assert_no_problem(&judged, "node-not-fenceable");
		judged_done(&judged);
	}
	struct judged judged = judged_fencing("<crm_config><cluster_property_set>" PAIR(
		"stonith-watchdog-timeout",
		"10s") "</cluster_property_set></crm_config><resources>" DEVICE("ipmi",
										PAIR("pcmk_host_"
										     "list",
										     "node1")) "</"
											       "res"
											       "our"
											       "ces"
											       ">");
	assert_no_problem(&judged, "node-not-fenceable");
	judged_done(&judged);
}

static void a_cluster_without_any_device_is_told_once(void **state)
{
	struct judged judged = judged_fencing("<resources/>");
	const struct problem *p = judged_find(&judged, "node-not-fenceable", "");
	assert_string_equal(p->text, "no fence device is configured: no node can be fenced");
	assert_int_equal(judged_index(&judged, "node-not-fenceable", "node1"), PROBLEM_NO_CAUSE);
	judged_done(&judged);

	judged = judged_fencing("<crm_config><cluster_property_set>" PAIR(
		"stonith-watchdog-timeout", "10s") "</cluster_property_set></crm_config>");
	assert_no_problem(&judged, "node-not-fenceable");
	judged_done(&judged);
}

static void a_map_says_ports_and_no_nodes(void **state)
{
	struct plane p = plane_new();
	builder_node(p.b, "3", "4", PCMK_NODE_MEMBER);
	builder_cib(p.b,
		    "<resources>" DEVICE("ipmi", PAIR("pcmk_host_map",
						      "node1:1;node2:2,3;node3=4")) "</resources>");
	struct judged judged = judged_build(p.b);
	judged_find(&judged, "node-not-fenceable", "3");
	assert_int_equal(judged_index(&judged, "node-not-fenceable", "node3"), PROBLEM_NO_CAUSE);
	judged_done(&judged);
}

static void a_device_that_cannot_be_used_is_named(void **state)
{
	struct plane p = plane_new();
	/* One that is merely not started works. */
	builder_resource(p.b, NULL, PCMK_PRIMITIVE, "idle", "stonith:fence_ipmilan");
	builder_resource(p.b, NULL, PCMK_PRIMITIVE, "spare", "stonith:fence_ipmilan")->target_role =
		"Stopped";
	builder_cib(p.b, "<resources>" DEVICE("idle", PAIR("pcmk_host_list", "node1 node3"))
				 DEVICE("spare", PAIR("pcmk_host_list", "node2")) "</resources>");
	struct judged judged = judged_build(p.b);
	const struct problem *problem = judged_find(&judged, "node-not-fenceable", "node2");
	assert_string_equal(problem->text, "node2 cannot be fenced: spare is disabled");
	assert_int_equal(judged_index(&judged, "node-not-fenceable", "node1"), PROBLEM_NO_CAUSE);
	judged_done(&judged);

	/* If no device can be used at all, there is one problem for all nodes. */
	p = plane_new();
	plane_stop(p.fence);
	p.fence->target_role = "Stopped";
	builder_cib(p.b,
		    "<resources>" DEVICE("ipmi", PAIR("pcmk_host_list", "node1")) "</resources>");
	judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "node-not-fenceable", "")->text,
			    "ipmi is disabled: no node can be fenced");
	assert_int_equal(judged_index(&judged, "node-not-fenceable", "node2"), PROBLEM_NO_CAUSE);
	judged_done(&judged);
}

/* As usual, each node's own device is kept from it. A device that is allowed only on its own node is useless. */
static void a_device_works_from_the_other_nodes(void **state)
{
	for (int alone = 0; alone <= 1; alone++) {
		struct plane p = plane_new();
		plane_stop(p.fence);
		for (int i = 0; i < 3; i++) {
			if ((i == 0) != (alone == 1))
				builder_ban(p.b, "l", "ipmi", plane_names[i])->score = -5;
		}
		builder_cib(p.b, "<resources>" DEVICE("ipmi", PAIR("pcmk_host_list",
								   "node1 node2 "
								   "node3")) "</resources>");
		struct judged judged = judged_build(p.b);
		assert_int_equal(judged_index(&judged, "node-not-fenceable", "node1") !=
					 PROBLEM_NO_CAUSE,
				 alone);
		assert_int_equal(judged_index(&judged, "node-not-fenceable", "node2"),
				 PROBLEM_NO_CAUSE);
		judged_done(&judged);
	}
}

/* In an opt-in cluster, a constraint must allow the device on a node. An offline node cannot fence others. */
static void a_device_fences_only_from_allowed_online_nodes(void **state)
{
	static const struct {
		const char *constraints;
		bool away; /* node2 */
		bool opt_in;
		const char *left; /* the node that cannot be fenced, "": none can; NULL: all can */
	} scenes[] = {
		{ "<rsc_location rsc='ipmi' node='NODE1' score='0'/>", false, true, "node1" },
		{ "<rsc_location rsc='ipmi' node='node1' score='-1'/>", false, true, "" },
		{ "<rsc_location rsc='any' node='node1' score='1'/>"
		  "<rsc_location rsc='any' node='node2' score='1'/>",
		  false, true, NULL },
		{ "<rsc_location rsc='ipmi' node='node1' score='0'/>", false, false, NULL },
		{ "<rsc_location rsc='ipmi' node='node1' score='1'/>"
		  "<rsc_location rsc='ipmi' node='node2' score='1'/>",
		  true, true, "node1" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(scenes); i++) {
		struct plane p = plane_new();
		char text[600];
		builder_pacemaker(p.b)->symmetric = tri_of(!scenes[i].opt_in);
		if (scenes[i].away)
			plane_lose(&p, 1);
		snprintf(text, sizeof(text),
			 "<resources>%s</resources><constraints>%s</constraints>"
			 "<tags><tag id='any'><obj_ref id='ipmi'/></tag></tags>",
			 DEVICE("ipmi", PAIR("pcmk_host_check", "none")), scenes[i].constraints);
		builder_cib(p.b, text);
		struct judged judged = judged_build(p.b);
		if (scenes[i].left == NULL)
			assert_no_problem(&judged, "node-not-fenceable");
		else
			judged_find(&judged, "node-not-fenceable", scenes[i].left);
		judged_done(&judged);
	}
}

/* fence_kdump cuts no power: it only hears that a node writes its dump. */
static void a_dump_is_no_fencing(void **state)
{
	struct judged judged = judged_fencing(
		"<resources><primitive id='ipmi' class='stonith' type='fence_kdump'/></resources>");
	assert_string_equal(judged_find(&judged, "node-not-fenceable", "")->text,
			    "ipmi only waits for a kernel crash dump: no node can be fenced");
	judged_done(&judged);
}

static void a_topology_needs_one_whole_level(void **state)
{
	struct plane p = plane_new();
	builder_resource(p.b, NULL, PCMK_PRIMITIVE, "spare", "stonith:fence_ipmilan")->target_role =
		"Stopped";
	builder_cib(p.b,
		    "<resources>" DEVICE("ipmi", PAIR("pcmk_host_check", "none")) DEVICE(
			    "spare",
			    PAIR("pcmk_host_check",
				 "none")) "</resources>"
					  "<fencing-topology>"
					  "<fencing-level target='node1' index='1' "
					  "devices='ipmi,spare'/>"
					  "<fencing-level target='node2' index='1' "
					  "devices='ipmi,spare'/>"
					  "<fencing-level target='node2' index='2' devices='ipmi'/>"
					  "</fencing-topology>");
	struct judged judged = judged_build(p.b);
	judged_find(&judged, "node-not-fenceable", "node1");
	assert_int_equal(judged_index(&judged, "node-not-fenceable", "node2"), PROBLEM_NO_CAUSE);
	assert_int_equal(judged_index(&judged, "node-not-fenceable", "node3"), PROBLEM_NO_CAUSE);
	judged_done(&judged);

	/* A pattern is compared with the names; with one that could take long, no node is judged. */
	judged = judged_fencing("<resources>" DEVICE(
		"ipmi", PAIR("pcmk_host_check",
			     "none")) "</resources><fencing-topology><fencing-level "
				      "target-pattern='^node[12]$' index='1' devices='gone'/>"
				      "</fencing-topology>");
	judged_find(&judged, "node-not-fenceable", "node1");
	judged_find(&judged, "node-not-fenceable", "node2");
	assert_int_equal(judged_index(&judged, "node-not-fenceable", "node3"), PROBLEM_NO_CAUSE);
	judged_done(&judged);
	judged = judged_fencing("<resources>" DEVICE(
		"ipmi", PAIR("pcmk_host_list",
			     "node1")) "</resources><fencing-topology><fencing-level "
				       "target-pattern='node.{1}' index='1' devices='gone'/>"
				       "</fencing-topology>");
	assert_no_problem(&judged, "node-not-fenceable");
	judged_done(&judged);
}

/* Pacemaker reports whether SBD runs. Without SBD, neither a watchdog nor SBD's own device fences. */
static void watchdogs_fence_only_if_sbd_runs(void **state)
{
	for (int runs = 0; runs <= 1; runs++) {
		char text[300];
		snprintf(text, sizeof(text),
			 "<crm_config><cluster_property_set>" PAIR(
				 "stonith-watchdog-timeout",
				 "-1") "<nvpair name='have-watchdog' value='%s'/>"
				       "</cluster_property_set></crm_config>",
			 runs == 1 ? "yes" : "false");
		struct judged judged = judged_fencing(text);
		if (runs == 1)
			assert_no_problem(&judged, "node-not-fenceable");
		else
			assert_string_equal(judged_find(&judged, "node-not-fenceable", "")->text,
					    "no node can be fenced: watchdog fencing is "
					    "configured, but SBD is not running");
		judged_done(&judged);
	}
}

/* The fencer ignores failures, and still uses a device that has failed for good. But it may fail again. */
static void a_device_that_has_failed_everywhere_is_a_warning(void **state)
{
	for (int count = 2; count <= 3; count++) {
		struct plane p = plane_new();
		plane_stop(p.fence);
		for (int i = 0; i < count; i++)
			builder_history(p.b, "ipmi", plane_names[i], i == 0 ? PCMK_INFINITY : 3, 3);
		builder_cib(p.b, "<resources>" DEVICE(
					 "ipmi", PAIR("pcmk_host_check", "none")) "</resources>");
		struct judged judged = judged_build(p.b);
		/* With two of three, only the third can use it, and not for itself. */
		const struct problem *problem =
			judged_find(&judged, "node-not-fenceable", count == 3 ? "" : "node3");
		assert_string_equal(problem->text,
				    count == 3 ? "ipmi has failed on every eligible node: "
						 "Pacemaker still uses it, but fencing may fail"
					       : "fencing of node3 may fail: ipmi has failed on "
						 "every eligible node");
		assert_int_equal(problem->severity, SEVERITY_WARNING);
		assert_int_equal(judged_index(&judged, "node-not-fenceable", "node1"),
				 PROBLEM_NO_CAUSE);
		judged_done(&judged);
	}
}

static void a_ban_that_ends_by_itself_is_an_information(void **state)
{
	struct plane p = plane_new();
	builder_ban(p.b, "cli-ban-vip-on-node2-rule", "vip", "node2");
	builder_ban(p.b, "cli-ban-vip-on-node3", "vip", "node3");
	builder_cib(p.b, "<constraints><rsc_location id='cli-ban-vip-on-node2' rsc='vip'>"
			 "<rule id='cli-ban-vip-on-node2-rule' score='-INFINITY'>"
			 "<expression attribute='#uname' operation='eq' value='node2'/>"
			 "<date_expression operation='lt' end='2030-01-02 03:04:05Z'/></rule>"
			 "</rsc_location><rsc_location id='cli-ban-vip-on-node3' rsc='vip' "
			 "node='node3' score='-INFINITY'/></constraints>");
	struct judged judged = judged_build(p.b);
	const struct problem *ends =
		judged_find(&judged, "leftover-constraint", "cli-ban-vip-on-node2");
	assert_int_equal(ends->severity, SEVERITY_INFO);
	assert_string_equal(ends->text,
			    "vip is banned on node2; it expires at 2030-01-02T03:04:05Z");
	assert_int_equal(judged_index(&judged, "leftover-constraint", "cli-ban-vip-on-node2-rule"),
			 PROBLEM_NO_CAUSE);
	const struct problem *stays =
		judged_find(&judged, "leftover-constraint", "cli-ban-vip-on-node3");
	assert_int_equal(stays->severity, SEVERITY_WARNING);
	assert_string_equal(
		stays->text,
		"vip is banned on node3: leftover move or ban constraint; it is running on node1");
	judged_done(&judged);
}

static void a_fail_count_with_a_timeout_says_when_it_is_forgotten(void **state)
{
	static const struct {
		const char *meta;
		int64_t ago_ms;
		const char *text;
	} cases[] = {
		{ "", 60000, "vip has fail count 2/3 on node2: the next failure bans it there" },
		{ PAIR("failure-timeout", "PT3M20S"), 60000,
		  "vip has fail count 2/3 on node2: the next failure bans it there; the failure "
		  "expires in 2m 20s" },
		{ PAIR("failure-timeout", "30s"), 60000,
		  "vip has fail count 2/3 on node2: the next failure bans it there; the failure "
		  "expires soon" },
		{ PAIR("failure-timeout", "0"), 60000,
		  "vip has fail count 2/3 on node2: the next failure bans it there" },
		{ PAIR("failure-timeout", "1h"), -1,
		  "vip has fail count 2/3 on node2: the next failure bans it there" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct plane p = plane_new();
		char cib[512];
		snprintf(cib, sizeof(cib),
			 "<resources><primitive id='vip' class='ocf' provider='heartbeat' "
			 "type='IPaddr2'><meta_attributes>%s</meta_attributes></primitive>"
			 "</resources>",
			 cases[i].meta);
		builder_cib(p.b, cib);
		struct pcmk_history *h = builder_history(p.b, "vip", "node2", 2, 3);
		if (cases[i].ago_ms >= 0)
			h->last_failure.ms = BUILDER_NOW_MS - cases[i].ago_ms;
		struct judged judged = judged_build(p.b);
		assert_string_equal(judged_find(&judged, "fail-count-near", "vip@node2")->text,
				    cases[i].text);
		judged_done(&judged);
	}
}

static void what_the_status_does_not_list_is_found_in_the_cib(void **state)
{
	struct plane p = plane_new();
	builder_cib(p.b, "<constraints>"
			 "<rsc_location id='cli-prefer-vip' rsc='vip' node='node1' "
			 "score='INFINITY'/>"
			 "<rsc_location id='cli-ban-vip-on-node2' rsc='vip'>"
			 "<rule score='-INFINITY'>"
			 "<expression attribute='#uname' operation='eq' value='node2'/>"
			 "<date_expression operation='lt' end='2020-01-02 03:04:05 +01:00'/></rule>"
			 "</rsc_location>"
			 "<rsc_location id='mine' rsc='vip' node='node1' score='50'/>"
			 "<rsc_location id='cli-ban-vip-on-gone' rsc='vip' node='gone' "
			 "score='-INFINITY'/></constraints>");
	struct judged judged = judged_build(p.b);
	/* crm_resource finds no such node. */
	assert_string_equal(
		problem_command(judged_find(&judged, "leftover-constraint", "cli-ban-vip-on-gone")),
		"cibadmin --delete --scope=constraints --xml-text "
		"'<rsc_location id=\"cli-ban-vip-on-gone\"/>'");
	const struct problem *prefers =
		judged_find(&judged, "leftover-constraint", "cli-prefer-vip");
	assert_string_equal(prefers->text, "vip is pinned to node1: leftover move constraint");
	assert_string_equal(problem_command(prefers), "crm_resource --clear -r vip -N node1");
	assert_int_equal(prefers->severity, SEVERITY_WARNING);
	const struct problem *ended =
		judged_find(&judged, "leftover-constraint", "cli-ban-vip-on-node2");
	assert_int_equal(ended->severity, SEVERITY_INFO);
	assert_non_null(strstr(ended->text, "it expired at 2020-01-02T02:04:05Z"));
	assert_int_equal(judged_index(&judged, "leftover-constraint", "mine"), PROBLEM_NO_CAUSE);
	judged_done(&judged);
}

/* The virtual address on node2, HAProxy on node1 (NULL: nowhere). */
static struct judged judged_vip(const char *configuration, bool haproxy_runs)
{
	struct builder *b = builder_new();
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER);
	struct pcmk_resource *group =
		strstr(configuration, "<group") == NULL
			? NULL
			: builder_resource(b, NULL, PCMK_GROUP, "front", NULL);
	struct pcmk_resource *vip =
		builder_resource(b, group, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	builder_run(b, vip, PCMK_ROLE_STARTED, "node2");
	struct pcmk_resource *proxy =
		builder_resource(b, group, PCMK_PRIMITIVE, "haproxy", "systemd:haproxy");
	if (haproxy_runs)
		builder_run(b, proxy, PCMK_ROLE_STARTED, "node1");
	builder_cib(b, configuration);
	return judged_build(b);
}

static void an_order_alone_proves_no_outage(void **state)
{
	struct judged judged =
		judged_vip("<resources>" FRONT(
				   "", "") "</resources><constraints><rsc_order id='o' first='vip' "
					   "then='haproxy' kind='Optional'/></constraints>",
			   true);
	const struct problem *p = judged_find(&judged, "vip-without-proxy", "vip");
	assert_int_equal(p->severity, SEVERITY_WARNING);
	assert_non_null(strstr(p->text, "probably"));
	assert_non_null(strstr(p->evidence, "order o"));
	judged_done(&judged);
}

static void an_optional_colocation_breaks_the_path_at_haproxy(void **state)
{
	struct judged judged = judged_vip(
		"<resources>" FRONT("",
				    "") "</resources><constraints><rsc_colocation id='c' rsc='vip' "
					"with-rsc='haproxy' score='100'/></constraints>",
		true);
	const struct path *path = judged.problems->path;
	const struct hop *service = path_hop(path, path_service(path, "vip"));
	assert_int_equal(service->state, HOP_DOWN);
	assert_int_equal(path_hop(path, service->root)->kind, HOP_HAPROXY);
	assert_int_equal(judged_find(&judged, "vip-without-proxy", "vip")->severity,
			 SEVERITY_CRITICAL);
	judged_done(&judged);
}

static void an_address_without_its_haproxy_takes_no_requests(void **state)
{
	static const struct {
		const char *configuration;
		const char *reason;
	} cases[] = {
		{ "<resources>" FRONT("<group id='front'>", "</group>") "</resources>",
		  "group front" },
		{ "<resources>" FRONT("", "") "</resources><constraints><rsc_colocation id='c' "
					      "rsc='vip' with-rsc='haproxy' score='INFINITY'/>"
					      "</constraints>",
		  "colocation c" },
		{ "<resources>" FRONT("", "") "</resources><constraints><rsc_colocation id='s'>"
					      "<resource_set><resource_ref id='haproxy'/>"
					      "<resource_ref id='vip'/></resource_set>"
					      "</rsc_colocation></constraints>",
		  "colocation s" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct judged judged = judged_vip(cases[i].configuration, true);
		const struct problem *p = judged_find(&judged, "vip-without-proxy", "vip");
		assert_int_equal(p->severity, SEVERITY_CRITICAL);
		assert_string_equal(
			p->text,
			"VIP 192.0.2.100 has no listener on node2: HAProxy is not running there");
		assert_non_null(strstr(p->evidence, cases[i].reason));
		judged_done(&judged);
	}
}

static void addresses_that_are_not_haproxys_are_no_matter(void **state)
{
	static const char *const fine[] = {
		"<resources>" FRONT("", "") "</resources>",
		"<resources>" FRONT("", "") "</resources><constraints><rsc_colocation id='c' "
					    "rsc='vip' with-rsc='haproxy' score='-INFINITY'/>"
					    "<rsc_location id='l' rsc='vip' node='node1'/>"
					    "<rsc_colocation id='d' rsc='vip' with-rsc='galera'/>"
					    "</constraints>",
		"",
	};
	for (size_t i = 0; i < ARRAY_SIZE(fine); i++) {
		struct judged judged = judged_vip(fine[i], true);
		assert_no_problem(&judged, "vip-without-proxy");
		judged_done(&judged);
	}
	/* Where both run it is well. */
	struct judged judged = judged_fencing(
		"<resources>" FRONT("<group id='front'>", "</group>") "</resources>");
	assert_no_problem(&judged, "vip-without-proxy");
	judged_done(&judged);
}

static void a_stopped_haproxy_explains_its_address(void **state)
{
	struct judged judged = judged_vip(
		"<resources>" FRONT("<group id='front'>", "</group>") "</resources>", false);
	assert_cause(&judged, judged_find(&judged, "vip-without-proxy", "vip"), "resource-stopped",
		     "haproxy");
	judged_done(&judged);
}

/* A VIP follows a HAProxy bundle, which runs on node2 and has just failed to start on node1. */
static struct judged judged_failed_replica(enum pcmk_role next_try, bool vip_has_left)
{
	struct builder *b = builder_members("node1", "node2", NULL);
	struct pcmk_resource *vip =
		builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	struct pcmk_resource *bundle = builder_resource(b, NULL, PCMK_BUNDLE, "lb", NULL);
	struct pcmk_resource *containers[2];
	bundle->image = "haproxy";
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE;
	for (int i = 0; i < 2; i++)
		containers[i] = builder_resource(
			b, builder_resource(b, bundle, PCMK_REPLICA, i == 0 ? "0" : "1", NULL),
			PCMK_PRIMITIVE, i == 0 ? "lb-podman-0" : "lb-podman-1",
			"ocf:heartbeat:podman");
	builder_run(b, containers[1], PCMK_ROLE_STARTED, "node2");
	if (next_try != PCMK_ROLE_STOPPED)
		builder_run(b, containers[0], next_try, "node1");
	builder_failure(b, "lb-podman-0", "start", "node1", 1, 1)->last_change.ms = BUILDER_NOW_MS;
	if (vip_has_left)
		builder_operation(b, builder_history(b, "vip", "node1", 0, 0), "stop", 2, 0)
			->last_change.ms = BUILDER_NOW_MS;
	else
		builder_run(b, vip, PCMK_ROLE_STARTED, "node1");
	builder_haproxy(b, "node1")->node = "node1";
	builder_cib(
		b,
		"<resources><primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>"
		"<instance_attributes><nvpair name='ip' value='192.0.2.100'/></instance_attributes>"
		"</primitive><bundle id='lb'><podman image='haproxy' replicas='2'/></bundle>"
		"</resources><constraints><rsc_colocation id='c' rsc='vip' with-rsc='lb' "
		"score='INFINITY'/></constraints>");
	struct snapshot *snapshot = builder_snapshot(b);
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct section *section = snapshot->sources[i].section;
		if (section != NULL && section->kind == SECTION_HAPROXY)
			snapshot->sources[i].status.state = FETCH_FAILED;
	}
	return judge_snapshot(snapshot);
}

static void a_replica_that_cannot_start_explains_the_outage_of_its_vip(void **state)
{
	static const struct {
		enum pcmk_role next_try;
		bool vip_has_left;
		const char *effect;
	} cases[] = {
		{ PCMK_ROLE_STARTING, false, "vip-without-proxy" },
		{ PCMK_ROLE_STOPPED, false, "vip-without-proxy" },
		{ PCMK_ROLE_STOPPED, true, "resource-stopped" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct judged judged =
			judged_failed_replica(cases[i].next_try, cases[i].vip_has_left);
		const struct problem *first = &judged.problems->items[0];
		assert_int_not_equal(judged_find(&judged, cases[i].effect, "vip")->cause,
				     PROBLEM_NO_CAUSE);
		assert_int_equal(judged_count_top(&judged, SEVERITY_CRITICAL), 1);
		assert_non_null(strstr(first->subject, "lb"));
		judged_done(&judged);
	}
}

static void a_haproxy_that_answers_there_is_enough(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.vip);
	builder_run(p.b, p.vip, PCMK_ROLE_STARTED, "node2");
	builder_haproxy(p.b, "other")->node = "node2";
	builder_cib(p.b, "<resources>" FRONT("<group id='front'>", "</group>") "</resources>");
	struct judged judged = judged_build(p.b);
	assert_no_problem(&judged, "vip-without-proxy");
	judged_done(&judged);
}

static void a_broken_topology_that_the_fencer_may_pick_is_reported(void **state)
{
#define TOPOLOGIES \
	"<fencing-topology><fencing-level target-pattern='1$' index='1' devices='gone'/>" \
	"<fencing-level target-pattern='^node' index='2' devices='ipmi'/></fencing-topology>"
	struct judged judged = judged_fencing(TOPOLOGIES "<resources>" DEVICE(
		"ipmi", PAIR("pcmk_host_check", "none")) "</resources>");
	assert_string_equal(judged_find(&judged, "node-not-fenceable", "node1")->text,
			    "fencing of node1 may fail: Pacemaker picks any one of the matching "
			    "topologies; a device in level gone is unusable");
	assert_int_equal(judged_index(&judged, "node-not-fenceable", "node2"), PROBLEM_NO_CAUSE);
	judged_done(&judged);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_that_no_device_is_for_cannot_be_fenced),
		cmocka_unit_test(devices_that_may_be_for_a_node_are_no_problem),
		cmocka_unit_test(a_cluster_without_any_device_is_told_once),
		cmocka_unit_test(a_map_says_ports_and_no_nodes),
		cmocka_unit_test(a_device_that_cannot_be_used_is_named),
		cmocka_unit_test(a_device_works_from_the_other_nodes),
		cmocka_unit_test(a_device_fences_only_from_allowed_online_nodes),
		cmocka_unit_test(a_dump_is_no_fencing),
		cmocka_unit_test(a_topology_needs_one_whole_level),
		cmocka_unit_test(watchdogs_fence_only_if_sbd_runs),
		cmocka_unit_test(a_device_that_has_failed_everywhere_is_a_warning),
		cmocka_unit_test(a_ban_that_ends_by_itself_is_an_information),
		cmocka_unit_test(a_fail_count_with_a_timeout_says_when_it_is_forgotten),
		cmocka_unit_test(what_the_status_does_not_list_is_found_in_the_cib),
		cmocka_unit_test(an_address_without_its_haproxy_takes_no_requests),
		cmocka_unit_test(addresses_that_are_not_haproxys_are_no_matter),
		cmocka_unit_test(an_order_alone_proves_no_outage),
		cmocka_unit_test(an_optional_colocation_breaks_the_path_at_haproxy),
		cmocka_unit_test(a_stopped_haproxy_explains_its_address),
		cmocka_unit_test(a_replica_that_cannot_start_explains_the_outage_of_its_vip),
		cmocka_unit_test(a_haproxy_that_answers_there_is_enough),
		cmocka_unit_test(a_broken_topology_that_the_fencer_may_pick_is_reported),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
