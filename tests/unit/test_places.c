/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tests the reasons against a resource on a node: each test causes one fault, and checks the reason that is found. */

#include <stdio.h>

#include "model/placement/placement.h"
#include "support/plane.h"
#include "support/test.h"

static struct placement_verdict judge(const struct cluster *cluster, const char *resource,
				      const char *node, enum placement_kind kind)
{
	size_t i = cluster_resource_first(cluster, resource);
	size_t n = map_get(&cluster->names, node);
	assert_true(i != CLUSTER_NONE && n != MAP_NONE);
	return placement_judge(cluster, i, n, kind);
}

/* Judges the plane for one resource and node. */
static void expect(struct plane *p, const char *resource, const char *node,
		   enum placement_reason reason, const char *what)
{
	struct cluster *cluster = builder_join(p->b, NULL, 0);
	struct placement_verdict place = judge(cluster, resource, node, PLACEMENT_RUNNING);
	if (place.reason != reason)
		fail_msg("%s on %s: reason %d, not %d", resource, node, place.reason, reason);
	if (what == NULL)
		assert_null(place.what);
	else
		assert_string_equal(place.what, what);
	cluster_free(cluster);
}

static void a_healthy_node_is_open(void **state)
{
	struct plane p = plane_new();
	expect(&p, "ipmi", "node3", PLACEMENT_OPEN, NULL);
}

static void the_state_of_a_node_is_the_reason_against_it(void **state)
{
	static const struct {
		size_t flag;
		enum placement_reason reason;
	} flags[] = {
		{ offsetof(struct pcmk_node, unclean), PLACEMENT_UNCLEAN },
		{ offsetof(struct pcmk_node, shutdown), PLACEMENT_SHUTDOWN },
		{ offsetof(struct pcmk_node, pending), PLACEMENT_PENDING },
		{ offsetof(struct pcmk_node, maintenance), PLACEMENT_MAINTENANCE },
		{ offsetof(struct pcmk_node, standby), PLACEMENT_STANDBY },
		{ offsetof(struct pcmk_node, standby_onfail), PLACEMENT_STANDBY_ON_FAIL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(flags); i++) {
		struct plane p = plane_new();
		*((int8_t *)p.nodes[2] + flags[i].flag) = TRI_TRUE;
		expect(&p, "ipmi", "node3", flags[i].reason, NULL);
	}
	struct plane p = plane_new();
	plane_lose(&p, 2);
	expect(&p, "ipmi", "node3", PLACEMENT_OFFLINE, NULL);
	p = plane_new();
	p.nodes[2]->health = "red";
	expect(&p, "ipmi", "node3", PLACEMENT_UNHEALTHY, "red");
}

static void a_constraint_is_named(void **state)
{
	struct plane p = plane_new();
	builder_ban(p.b, "never-there", "ipmi", "node3");
	expect(&p, "ipmi", "node3", PLACEMENT_BANNED, "never-there");
	p = plane_new();
	builder_cib(p.b, "<constraints><rsc_colocation id='c' rsc='ipmi' with-rsc='vip' "
			 "score='-INFINITY'/></constraints>");
	expect(&p, "ipmi", "node1", PLACEMENT_APART, "vip");
	p = plane_new();
	builder_cib(p.b, "<constraints><rsc_colocation id='c' rsc='ipmi' with-rsc='vip' "
			 "score='INFINITY'/></constraints>");
	expect(&p, "ipmi", "node3", PLACEMENT_FOLLOWS, "vip");
}

/* An agent's result on one node forbids that node, or all: "Pacemaker Explained", how exit codes are interpreted. */
static void a_result_forbids_a_node_or_all(void **state)
{
	static const struct {
		int32_t rc;
		const char *node;
		enum placement_reason reason;
		const char *what;
	} results[] = {
		{ 5, "node3", PLACEMENT_UNABLE, "not installed" },
		{ 5, "node2", PLACEMENT_OPEN, NULL },
		{ 6, "node3", PLACEMENT_MISCONFIGURED, "ipmi" },
		{ 6, "node2", PLACEMENT_MISCONFIGURED, "ipmi" },
		{ 1, "node3", PLACEMENT_OPEN, NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(results); i++) {
		struct plane p = plane_new();
		struct pcmk_history *h = builder_history(p.b, "ipmi", "node3", -1, -1);
		builder_operation(p.b, h, "probe", 1, results[i].rc)->rc_text = "not installed";
		expect(&p, "ipmi", results[i].node, results[i].reason, results[i].what);
	}
}

static void too_many_failures_forbid_a_node(void **state)
{
	struct plane p = plane_new();
	builder_history(p.b, "ipmi", "node3", 3, 3);
	builder_history(p.b, "ipmi", "node2", 2, 3);
	expect(&p, "ipmi", "node3", PLACEMENT_FAILED, "ipmi");
	p = plane_new();
	builder_history(p.b, "ipmi", "node2", 2, 3);
	expect(&p, "ipmi", "node2", PLACEMENT_OPEN, NULL);
}

/* Pacemaker leaves all as it is until there is a device, or sbd's watchdog. */
static void without_a_fencing_device_nothing_starts(void **state)
{
	static const char *const watchdog =
		"<crm_config><cluster_property_set id='o'><nvpair id='w' "
		"name='have-watchdog' value='true'/>"
		"</cluster_property_set></crm_config>";
	for (int i = 0; i < 3; i++) {
		struct plane p = plane_new();
		p.fence->agent = i == 2 ? "stonith:fence_sbd" : "ocf:pacemaker:Dummy";
		builder_cib(p.b, i == 1 ? watchdog : "");
		expect(&p, "ipmi", "node3", i == 0 ? PLACEMENT_NO_FENCING : PLACEMENT_OPEN, NULL);
	}
}

/* Constraints and options in the CIB against a resource that could run anywhere otherwise. */
static void the_configuration_keeps_a_resource_off(void **state)
{
	static const struct {
		const char *constraints;
		enum placement_reason reason;
		const char *what;
	} cases[] = {
		{ "<rsc_ticket id='t' rsc='ipmi' ticket='site'/>", PLACEMENT_NO_TICKET, "site" },
		{ "<rsc_ticket id='t' rsc='ipmi' rsc-role='Promoted' ticket='site'/>",
		  PLACEMENT_OPEN, NULL },
		{ "<rsc_location id='l' rsc='ipmi' node='node1' score='1' "
		  "resource-discovery='exclusive'/>",
		  PLACEMENT_NOT_LET, "l" },
		{ "<rsc_location id='l' rsc='ipmi' resource-discovery='exclusive'><rule id='r' "
		  "score='0'><expression id='e' attribute='#uname' operation='ne' value='node1'/>"
		  "</rule></rsc_location>",
		  PLACEMENT_OPEN, NULL },
		{ "<rsc_location id='l' rsc='ipmi' resource-discovery='exclusive'><rule id='r' "
		  "score='0'><rule id='n' boolean-op='or'><expression id='e' attribute='#uname' "
		  "operation='eq' value='node1'/><expression id='f' attribute='#uname' "
		  "operation='eq' value='node2'/></rule></rule></rsc_location>",
		  PLACEMENT_NOT_LET, "l" },
		{ "<rsc_order id='o' first='late' then='ipmi'/>", PLACEMENT_WAITS, "late" },
		{ "<rsc_colocation id='c' rsc='ipmi' with-rsc='late' score='INFINITY'/>",
		  PLACEMENT_FOLLOWS, "late" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char constraints[512];
		struct plane p = plane_new();
		builder_resource(p.b, NULL, PCMK_PRIMITIVE, "late", "ocf:pacemaker:Dummy");
		snprintf(constraints, sizeof(constraints), "<constraints>%s</constraints>",
			 cases[i].constraints);
		builder_cib(p.b, constraints);
		expect(&p, "ipmi", "node3", cases[i].reason, cases[i].what);
	}
}

/* Whoever needs a group needs all of its members, though others of them run. */
static void a_group_is_there_when_its_last_member_is(void **state)
{
	static const struct {
		const char *constraint;
		enum placement_reason reason;
	} cases[] = {
		{ "<rsc_order id='o' first='shop' then='ipmi'/>", PLACEMENT_WAITS },
		{ "<rsc_colocation id='c' rsc='ipmi' with-rsc='shop' score='INFINITY'/>",
		  PLACEMENT_FOLLOWS },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char constraints[256];
		struct plane p = plane_new();
		struct pcmk_resource *group = builder_resource(p.b, NULL, PCMK_GROUP, "shop", NULL);
		builder_run(
			p.b,
			builder_resource(p.b, group, PCMK_PRIMITIVE, "disk", "ocf:pacemaker:Dummy"),
			PCMK_ROLE_STARTED, "node3");
		builder_resource(p.b, group, PCMK_PRIMITIVE, "db", "ocf:pacemaker:Dummy");
		snprintf(constraints, sizeof(constraints), "<constraints>%s</constraints>",
			 cases[i].constraint);
		builder_cib(p.b, constraints);
		expect(&p, "ipmi", "node3", cases[i].reason, "db");
	}
}

static void a_template_stands_for_its_resources(void **state)
{
	struct plane p = plane_new();
	builder_resource(p.b, NULL, PCMK_PRIMITIVE, "late", "ocf:pacemaker:Dummy");
	builder_cib(p.b, "<resources><template id='t' class='ocf' provider='pacemaker' "
			 "type='Dummy'/><primitive id='late' template='t'/></resources>"
			 "<constraints><rsc_colocation id='c' rsc='ipmi' with-rsc='t' "
			 "score='INFINITY'/></constraints>");
	expect(&p, "ipmi", "node3", PLACEMENT_FOLLOWS, "late");
}

static void an_opt_in_cluster_needs_a_constraint_for_each_node(void **state)
{
	for (int i = 0; i < 2; i++) {
		struct plane p = plane_new();
		builder_pacemaker(p.b)->symmetric = TRI_FALSE;
		builder_cib(p.b, i == 0 ? ""
					: "<constraints><rsc_location id='l' rsc='ipmi' "
					  "node='node3' score='0'/></constraints>");
		expect(&p, "ipmi", "node3", i == 0 ? PLACEMENT_NOT_LET : PLACEMENT_OPEN, NULL);
	}
}

/* Pacemaker waits until a lost node is fenced, because resources may still run there, and starts nothing without
 * quorum. */
static void the_cluster_is_not_ready(void **state)
{
	struct plane p = plane_new();
	p.nodes[0]->unclean = TRI_TRUE;
	expect(&p, "vip", "node3", PLACEMENT_FENCING, "node1");
	p = plane_new();
	p.nodes[0]->unclean = TRI_TRUE;
	/* fencing devices need not wait for the fencing */
	expect(&p, "ipmi", "node3", PLACEMENT_OPEN, NULL);
	p = plane_new();
	builder_pacemaker(p.b)->quorate = TRI_FALSE;
	expect(&p, "vip", "node3", PLACEMENT_NO_QUORUM, NULL);
	p = plane_new();
	builder_pacemaker(p.b)->quorate = TRI_FALSE;
	builder_pacemaker(p.b)->no_quorum_policy = "ignore";
	expect(&p, "vip", "node3", PLACEMENT_OPEN, NULL);
}

/* fence_scsi gives nodes their access to the storage: resources that need it do not start before. */
static void a_node_waits_for_its_storage(void **state)
{
	for (int i = 0; i < 2; i++) {
		struct plane p = plane_new();
		p.nodes[2]->never_unfenced = true;
		builder_cib(p.b, i == 0 ? "<resources><primitive id='ipmi' class='stonith' "
					  "type='fence_scsi'><meta_attributes id='m'><nvpair "
					  "id='n' name='provides' value='unfencing'/>"
					  "</meta_attributes></primitive></resources>"
					: "");
		expect(&p, "vip", "node3", i == 0 ? PLACEMENT_NOT_UNFENCED : PLACEMENT_OPEN, NULL);
	}
}

static void a_clone_has_one_instance_on_a_node(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.galera[2]);
	struct cluster *cluster = builder_join(p.b, NULL, 0);
	size_t stopped = cluster_resource_first(cluster, "galera") + 2;
	assert_int_equal(placement_judge(cluster, stopped, 0, PLACEMENT_RUNNING).reason,
			 PLACEMENT_TAKEN);
	assert_int_equal(placement_judge(cluster, stopped, 2, PLACEMENT_RUNNING).reason,
			 PLACEMENT_OPEN);
	cluster_free(cluster);
}

static void a_reason_is_a_phrase_about_the_node(void **state)
{
	const struct placement_verdict room = {
		.reason = PLACEMENT_NO_ROOM, .what = "memory", .needed = 700, .left = 300
	};
	const struct placement_verdict standby = { .reason = PLACEMENT_STANDBY };
	char words[128];
	assert_string_equal(placement_describe(&standby, words, sizeof(words)), "is in standby");
	assert_string_equal(placement_describe(&room, words, sizeof(words)),
			    "has insufficient memory (700 needed, 300 free)");
	assert_string_equal(placement_describe(&room, words, 20), "has insufficient me");
}

/* A constraint on the promoted role does not affect other roles. */
static void a_role_has_places_of_its_own(void **state)
{
	struct plane p = plane_new();
	builder_ban(p.b, "no-leader", "galera-clone", "node3")->promoted_only = TRI_TRUE;
	struct cluster *cluster = builder_join(p.b, NULL, 0);
	assert_int_equal(judge(cluster, "galera-clone", "node3", PLACEMENT_RUNNING).reason,
			 PLACEMENT_OPEN);
	assert_int_equal(judge(cluster, "galera-clone", "node3", PLACEMENT_PROMOTED).reason,
			 PLACEMENT_NOT_LEADING);
	cluster_free(cluster);
}

static void all_reasons_against_a_node_are_found_in_order(void **state)
{
	struct plane p = plane_new();
	builder_ban(p.b, "never-there", "ipmi", "node3");
	p.nodes[2]->standby = TRI_TRUE;
	p.nodes[2]->maintenance = TRI_TRUE;
	struct cluster *cluster = builder_join(p.b, NULL, 0);
	static const enum placement_reason expected[] = { PLACEMENT_BANNED, PLACEMENT_MAINTENANCE,
							  PLACEMENT_STANDBY, PLACEMENT_OPEN };
	size_t resource = cluster_resource_first(cluster, "ipmi");
	enum placement_reason last = PLACEMENT_OPEN;
	for (size_t i = 0; i < ARRAY_SIZE(expected); i++) {
		last = placement_judge_after(cluster, resource, map_get(&cluster->names, "node3"),
					     PLACEMENT_RUNNING, last)
			       .reason;
		assert_int_equal(last, expected[i]);
	}
	cluster_free(cluster);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_healthy_node_is_open),
		cmocka_unit_test(the_state_of_a_node_is_the_reason_against_it),
		cmocka_unit_test(a_constraint_is_named),
		cmocka_unit_test(a_result_forbids_a_node_or_all),
		cmocka_unit_test(too_many_failures_forbid_a_node),
		cmocka_unit_test(without_a_fencing_device_nothing_starts),
		cmocka_unit_test(the_configuration_keeps_a_resource_off),
		cmocka_unit_test(a_group_is_there_when_its_last_member_is),
		cmocka_unit_test(a_template_stands_for_its_resources),
		cmocka_unit_test(an_opt_in_cluster_needs_a_constraint_for_each_node),
		cmocka_unit_test(the_cluster_is_not_ready),
		cmocka_unit_test(a_node_waits_for_its_storage),
		cmocka_unit_test(a_clone_has_one_instance_on_a_node),
		cmocka_unit_test(a_reason_is_a_phrase_about_the_node),
		cmocka_unit_test(a_role_has_places_of_its_own),
		cmocka_unit_test(all_reasons_against_a_node_are_found_in_order),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
