/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Resources that are stopped since what they need is: that is meant so, and told below its reason. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "model/join/join.h"
#include "support/plane.h"
#include "support/test.h"

static struct pcmk_resource *stopped(struct plane *p, struct pcmk_resource *parent, const char *id)
{
	struct pcmk_resource *r = builder_resource(p->b, parent, PCMK_PRIMITIVE, id, NULL);
	plane_stop(r);
	return r;
}

static void assert_waits(const struct judged *judged, const char *id, const char *text,
			 const char *code, const char *subject)
{
	const struct problem *p = judged_find(judged, "resource-stopped", id);
	assert_string_equal(p->text, text);
	assert_int_equal(p->severity, SEVERITY_WARNING);
	assert_cause(judged, p, code, subject);
	assert_int_equal(judged->problems->verdict, SEVERITY_WARNING);
}

static void what_needs_a_ticket_waits_for_it(void **state)
{
	struct plane p = plane_new();
	stopped(&p, NULL, "app");
	stopped(&p, NULL, "web"); /* needs app */
	builder_ticket(p.b, "site", "revoked");
	builder_cib(p.b, "<constraints><rsc_order first=\"app\" then=\"web\"/>"
			 "<rsc_ticket rsc=\"app\" ticket=\"site\"/></constraints>");
	struct judged judged = judged_build(p.b);
	assert_waits(&judged, "app", "app is not running: ticket site must be granted first",
		     "ticket-not-granted", "site");
	assert_waits(&judged, "web", "web is not running: ticket site must be granted first",
		     "ticket-not-granted", "site");
	judged_done(&judged);
}

static void the_end_of_a_chain_stops_while_its_middle_still_runs(void **state)
{
	for (int is_managed = 0; is_managed <= 1; is_managed++) {
		struct plane p = plane_new();
		stopped(&p, NULL, "api");
		builder_failure(p.b, "api", "start", "node1", 9, 1);
		struct pcmk_resource *middle =
			builder_resource(p.b, NULL, PCMK_PRIMITIVE, "scheduler", NULL);
		builder_run(p.b, middle, PCMK_ROLE_STARTED, "node1");
		middle->managed = tri_of(is_managed);
		stopped(&p, NULL, "conductor");
		builder_cib(p.b, "<constraints><rsc_order first='api' then='scheduler'/>"
				 "<rsc_order first='scheduler' then='conductor'/></constraints>");
		struct judged judged = judged_build(p.b);
		const struct problem *end = judged_find(&judged, "resource-stopped", "conductor");
		if (is_managed)
			assert_cause(&judged, end, "resource-stopped", "api");
		else
			assert_int_equal(end->cause, PROBLEM_NO_CAUSE);
		judged_done(&judged);
	}
}

/* "Pacemaker Explained", loss-policy: it ignores the role. */
static void what_stops_without_a_ticket_waits_for_it_whatever_its_role(void **state)
{
	struct plane p = plane_new();
	stopped(&p, NULL, "app");
	builder_ticket(p.b, "site", "revoked");
	builder_cib(p.b, "<constraints><rsc_ticket rsc='app' rsc-role='Promoted' ticket='site' "
			 "loss-policy='stop'/></constraints>");
	struct judged judged = judged_build(p.b);
	assert_waits(&judged, "app", "app is not running: ticket site must be granted first",
		     "ticket-not-granted", "site");
	judged_done(&judged);
}

/* Only crm_mon was read at the passive site of a geo cluster: a stopped resource may need the ticket, unless it has
 * failed. */
static void without_the_cib_a_missing_ticket_may_be_the_reason(void **state)
{
	struct plane p = plane_new();
	stopped(&p, NULL, "app");
	stopped(&p, NULL, "web");
	p.galera[0]->role = PCMK_ROLE_UNPROMOTED;
	builder_failure(p.b, "web", "start", "node1", 9, 1);
	builder_ticket(p.b, "held", "granted");
	builder_ticket(p.b, "site", "revoked");
	struct judged judged = judged_build(p.b);
	const struct problem *stopped_app = judged_find(&judged, "resource-stopped", "app");
	assert_string_equal(
		stopped_app->text,
		"app is not running: possibly because of ticket site (unknown without the CIB)");
	assert_int_equal(stopped_app->severity, SEVERITY_WARNING);
	assert_cause(&judged, stopped_app, "ticket-not-granted", "site");
	const struct problem *follows =
		judged_find(&judged, "resource-not-promoted", "galera-clone");
	assert_string_equal(follows->text, "galera-clone is not promoted here: it may need ticket "
					   "site (unknown without the CIB)");
	assert_cause(&judged, follows, "ticket-not-granted", "site");
	const struct problem *failed = judged_find(&judged, "resource-stopped", "web");
	assert_int_equal(failed->severity, SEVERITY_CRITICAL);
	judged_done(&judged);
}

/* If there is a known reason, it is the cause, and the ticket is not. */
static void a_missing_ticket_excuses_nothing_else(void **state)
{
	struct plane p = plane_new();
	stopped(&p, NULL, "app");
	builder_ticket(p.b, "site", "revoked");
	builder_pacemaker(p.b)->quorate = TRI_FALSE;
	struct judged judged = judged_build(p.b);
	const struct problem *app = judged_find(&judged, "resource-stopped", "app");
	assert_int_equal(app->severity, SEVERITY_CRITICAL);
	assert_cause(&judged, app, "no-quorum", "");
	judged_done(&judged);
}

/* "base" is disabled, and "app" is stopped. */
static struct judged judged_with(const char *constraint)
{
	struct plane p = plane_new();
	stopped(&p, NULL, "base")->target_role = "Stopped";
	stopped(&p, NULL, "app");
	builder_ticket(p.b, "held", "granted");
	char text[400];
	snprintf(text, sizeof(text), "<constraints>%s</constraints>", constraint);
	builder_cib(p.b, text);
	return judged_build(p.b);
}

static void what_needs_a_disabled_resource_waits_for_it(void **state)
{
	static const char *const needs[] = {
		"<rsc_order first=\"base\" then=\"app\"/>",
		"<rsc_order first=\"base\" then=\"app\" kind=\"Mandatory\"/>",
		"<rsc_colocation rsc=\"app\" with-rsc=\"base\" score=\"INFINITY\"/>",
		"<rsc_order first=\"base\" then=\"app\" score=\"1000\"/>",
		("<rsc_order><resource_set><resource_ref id=\"base\"/><resource_ref id=\"app\"/>"
		 "</resource_set></rsc_order>"),
		("<rsc_order><resource_set><resource_ref id=\"base\"/></resource_set>"
		 "<resource_set><resource_ref id=\"app\"/></resource_set></rsc_order>"),
		("<rsc_colocation score=\"INFINITY\"><resource_set><resource_ref id=\"base\"/>"
		 "<resource_ref id=\"app\"/></resource_set></rsc_colocation>"),
		("<rsc_order><resource_set sequential=\"false\"><resource_ref id=\"base\"/>"
		 "<resource_ref id=\"mail\"/></resource_set>"
		 "<resource_set><resource_ref id=\"app\"/></resource_set></rsc_order>"),
		/* Written last, and needed first. */
		"<rsc_order first=\"vip\" then=\"app\"/><rsc_order first=\"base\" then=\"vip\"/>",
	};
	for (size_t i = 0; i < ARRAY_SIZE(needs); i++) {
		struct judged judged = judged_with(needs[i]);
		assert_waits(&judged, "app", "app is not running: base must start first",
			     "target-role-stopped", "base");
		judged_done(&judged);
	}
}

static void a_stopped_set_is_explained_by_the_failed_member_of_another(void **state)
{
	struct plane p = plane_new();
	stopped(&p, NULL, "app1");
	stopped(&p, NULL, "app2");
	stopped(&p, NULL, "base");
	builder_failure(p.b, "base", "start", "node1", 9, 1);
	builder_cib(p.b, "<constraints><rsc_order><resource_set sequential=\"false\">"
			 "<resource_ref id=\"mail\"/><resource_ref id=\"base\"/></resource_set>"
			 "<resource_set sequential=\"false\"><resource_ref id=\"app1\"/>"
			 "<resource_ref id=\"app2\"/></resource_set></rsc_order></constraints>");
	struct judged judged = judged_build(p.b);
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "app1"), "resource-stopped",
		     "base");
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "app2"), "resource-stopped",
		     "base");
	judged_done(&judged);
}

/* The one that failed is what there is to mend. */
static void what_needs_a_failed_resource_is_explained_by_it(void **state)
{
	enum { STOPPED, FAILED, BOTH_FAILED, CASES };
	for (int i = STOPPED; i < CASES; i++) {
		struct plane p = plane_new();
		stopped(&p, NULL, "app"); /* before what it needs */
		struct pcmk_resource *base = stopped(&p, NULL, "base");
		builder_failure(p.b, "base", "start", "node1", 9, 1);
		if (i == FAILED) {
			builder_run(p.b, base, PCMK_ROLE_STARTED, "node1");
			base->failed = TRI_TRUE;
		}
		if (i == BOTH_FAILED)
			builder_failure(p.b, "app", "start", "node1", 8, 1);
		builder_cib(p.b, "<constraints><rsc_colocation rsc=\"app\" with-rsc=\"base\" "
				 "score=\"INFINITY\"/></constraints>");
		struct judged judged = judged_build(p.b);
		const struct problem *app = judged_find(&judged, "resource-stopped", "app");
		if (i == BOTH_FAILED)
			assert_no_cause(app);
		else
			assert_cause(&judged, app,
				     i == FAILED ? "resource-failed" : "resource-stopped", "base");
		judged_done(&judged);
	}
}

/* Its node is in standby, so that Pacemaker has stopped it there. */
static void a_proxy_that_is_kept_stopped_need_not_answer(void **state)
{
	for (int runs = 0; runs <= 1; runs++) {
		struct plane p = plane_new();
		p.nodes[0]->standby = TRI_TRUE;
		if (!runs)
			plane_stop(p.proxy);
		builder_haproxy(p.b, "lb1")->node = "node1";
		struct snapshot *snapshot = builder_snapshot(p.b);
		for (size_t i = 0; i < snapshot->source_count; i++) {
			if (strcmp(snapshot->sources[i].name, "haproxy:lb1") == 0)
				snapshot->sources[i].status.state = FETCH_FAILED;
		}
		struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
		judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
		const struct problem *failed = judged_find(&judged, "source-failed", "haproxy:lb1");
		if (runs)
			assert_no_cause(failed);
		else
			assert_cause(&judged, failed, "node-standby", "node1");
		snapshot_unref(snapshot);
		judged_done(&judged);
	}
}

/* One that was never read is on the host itself. */
static void a_proxy_that_never_answered_is_explained_too(void **state)
{
	struct plane p = plane_new();
	p.nodes[0]->standby = TRI_TRUE;
	p.members[0]->local = TRI_TRUE;
	plane_stop(p.proxy);
	builder_failed_source(p.b, "haproxy:lb1", "unix", SECTION_HAPROXY, "no such file");
	struct judged judged = judged_build(p.b);
	assert_cause(&judged, judged_find(&judged, "source-failed", "haproxy:lb1"), "node-standby",
		     "node1");
	judged_done(&judged);
}

static void what_can_run_without_it_does_not_wait(void **state)
{
	static const char *const no_needs[] = {
		"",
		"<rsc_order first=\"base\" then=\"app\" kind=\"Optional\"/>",
		"<rsc_order first=\"app\" then=\"base\"/>",
		("<rsc_order><resource_set sequential=\"false\"><resource_ref id=\"base\"/>"
		 "<resource_ref id=\"app\"/></resource_set></rsc_order>"),
		("<rsc_order><resource_set sequential=\"false\" require-all=\"false\">"
		 "<resource_ref id=\"mail\"/><resource_ref id=\"base\"/></resource_set>"
		 "<resource_set><resource_ref id=\"app\"/></resource_set></rsc_order>"),
		"<rsc_order first=\"base\" then=\"app\" then-action=\"promote\"/>",
		"<rsc_colocation rsc=\"app\" with-rsc=\"base\" score=\"100\"/>",
		"<rsc_colocation rsc=\"app\" with-rsc=\"base\" score=\"-INFINITY\"/>",
		"<rsc_colocation rsc=\"base\" with-rsc=\"app\" score=\"INFINITY\"/>",
		"<rsc_ticket rsc=\"app\" ticket=\"held\"/>",
	};
	for (size_t i = 0; i < ARRAY_SIZE(no_needs); i++) {
		struct judged judged = judged_with(no_needs[i]);
		const struct problem *p = judged_find(&judged, "resource-stopped", "app");
		assert_string_equal(p->text, "app is down");
		assert_int_equal(p->severity, SEVERITY_CRITICAL);
		judged_done(&judged);
	}
}

static void members_of_a_group_wait_for_those_before_them(void **state)
{
	struct plane p = plane_new();
	struct pcmk_resource *group = builder_resource(p.b, NULL, PCMK_GROUP, "g", NULL);
	stopped(&p, group, "first");
	stopped(&p, group, "second")->target_role = "Stopped";
	stopped(&p, group, "third");
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "resource-stopped", "first")->severity,
			 SEVERITY_CRITICAL);
	const struct problem *third = judged_find(&judged, "resource-stopped", "third");
	assert_string_equal(third->text, "third is not running: second must start first");
	assert_cause(&judged, third, "target-role-stopped", "second");
	judged_done(&judged);
}

static void the_connection_of_a_guest_waits_for_its_container(void **state)
{
	struct plane p = plane_new();
	stopped(&p, NULL, "vm")->target_role = "Stopped";
	stopped(&p, NULL, "guest");
	struct pcmk_node *guest = builder_node(p.b, "guest", "guest", PCMK_NODE_GUEST);
	guest->container = "vm";
	guest->online = guest->expected_up = TRI_FALSE;
	struct judged judged = judged_build(p.b);
	assert_waits(&judged, "guest", "guest is not running: vm must start first",
		     "target-role-stopped", "vm");
	judged_done(&judged);
}

static void in_an_opt_in_cluster_it_should_run_where_it_is_let(void **state)
{
	static const struct {
		const char *score;
		bool is_let;
	} cases[] = { { "100", true }, { "INFINITY", true }, { "0", true }, { "-100", false } };
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct plane p = plane_new();
		builder_pacemaker(p.b)->symmetric = TRI_FALSE;
		stopped(&p, NULL, "db"); /* has never run */
		char text[200];
		snprintf(text, sizeof(text),
			 "<constraints><rsc_location rsc=\"db\" node=\"node2\" score=\"%s\"/>"
			 "</constraints>",
			 cases[i].score);
		builder_cib(p.b, text);
		struct judged judged = judged_build(p.b);
		const struct problem *missed = judged_find(&judged, "resource-stopped", "db");
		assert_int_equal(missed->severity, SEVERITY_CRITICAL);
		assert_int_equal(strstr(missed->text, "no constraint allows it") != NULL,
				 !cases[i].is_let);
		judged_done(&judged);
	}
}

/* The resource may have run there before the cluster became opt-in. A rule allows the nodes that match it. */
static void an_earlier_run_allows_no_node_in_an_opt_in_cluster(void **state)
{
	static const char *const constraints[] = {
		"",
		("<rsc_location rsc='db'><rule score='100'><expression attribute='#uname' "
		 "operation='eq' value='node1'/></rule></rsc_location>"),
		"<rsc_location rsc-pattern='^d' node='node1' score='100'/>",
	};
	for (size_t i = 0; i < ARRAY_SIZE(constraints); i++) {
		struct plane p = plane_new();
		builder_pacemaker(p.b)->symmetric = TRI_FALSE;
		stopped(&p, NULL, "db");
		builder_history(p.b, "db", "node1", 0, 0);
		char text[300];
		snprintf(text, sizeof(text), "<constraints>%s</constraints>", constraints[i]);
		builder_cib(p.b, text);
		struct judged judged = judged_build(p.b);
		const struct problem *db = judged_find(&judged, "resource-stopped", "db");
		assert_int_equal(strstr(db->text, "no constraint allows it") != NULL, i == 0);
		assert_int_equal(db->severity, SEVERITY_CRITICAL);
		judged_done(&judged);
	}
}

/* Pacemaker does not start a resource that it does not manage: the resources that need it wait for a person. */
static void an_unmanaged_resource_blocks_those_that_need_it(void **state)
{
	struct plane p = plane_new();
	struct pcmk_resource *group = builder_resource(p.b, NULL, PCMK_GROUP, "shop", NULL);
	stopped(&p, group, "disk")->managed = TRI_FALSE;
	stopped(&p, group, "till");
	stopped(&p, NULL, "audit");
	builder_cib(p.b,
		    "<constraints><rsc_order id='o' first='disk' then='audit'/></constraints>");
	struct judged judged = judged_build(p.b);
	const struct problem *disk = judged_find(&judged, "resource-stopped", "disk");
	assert_int_equal(disk->severity, SEVERITY_CRITICAL);
	assert_string_equal(disk->text,
			    "disk is down: it is unmanaged; till and audit are also down");
	assert_cause(&judged, judged_find(&judged, "resource-unmanaged", "disk"),
		     "resource-stopped", "disk");
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "till"), "resource-stopped",
		     "disk");
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "audit"), "resource-stopped",
		     "disk");
	judged_done(&judged);
}

/* Of two resources that must not run together, one stops if one of the two nodes is in standby. */
static void resources_kept_apart_need_a_node_each(void **state)
{
	struct plane p = plane_new();
	p.nodes[1]->standby = TRI_TRUE;
	builder_ban(p.b, "away", "audit", "node3");
	builder_run(p.b, stopped(&p, NULL, "till"), PCMK_ROLE_STARTED, "node1");
	stopped(&p, NULL, "audit");
	builder_cib(p.b, "<constraints><rsc_colocation id='c' rsc='audit' with-rsc='till' "
			 "score='-INFINITY'/></constraints>");
	struct judged judged = judged_build(p.b);
	const struct problem *audit = judged_find(&judged, "resource-stopped", "audit");
	assert_no_cause(audit);
	assert_non_null(strstr(audit->text, "node2 is in standby"));
	judged_done(&judged);
}

/* The address of a database is stopped while that is taken over: no fault of its own. */
static void an_address_follows_a_takeover(void **state)
{
	for (int taken_over = 0; taken_over <= 1; taken_over++) {
		struct plane p = plane_new();
		struct pcmk_resource *clone =
			builder_resource(p.b, NULL, PCMK_CLONE, "disk-clone", NULL);
		struct pcmk_resource *disk =
			builder_resource(p.b, clone, PCMK_PRIMITIVE, "disk", "ocf:linbit:drbd");
		clone->promotable = TRI_TRUE;
		builder_run(p.b, disk, taken_over ? PCMK_ROLE_PROMOTING : PCMK_ROLE_PROMOTED,
			    "node1");
		stopped(&p, NULL, "address");
		builder_cib(p.b,
			    "<resources><clone id='disk-clone'><primitive id='disk' class='ocf' "
			    "provider='linbit' type='drbd'/></clone></resources><constraints>"
			    "<rsc_colocation id='c' rsc='address' with-rsc='disk-clone' "
			    "with-rsc-role='Promoted' score='2000'/></constraints>");
		struct judged judged = judged_build(p.b);
		const struct problem *problem = judged_find(&judged, "resource-stopped", "address");
		assert_int_equal(problem->severity,
				 taken_over ? SEVERITY_WARNING : SEVERITY_CRITICAL);
		assert_int_equal(strstr(problem->text, "DRBD disk must be available first") != NULL,
				 taken_over);
		judged_done(&judged);
	}
}

/* An address that is where a database leads: the primary has failed, and Pacemaker does not demote it. */
static void an_address_waits_for_a_primary_that_is_blocked(void **state)
{
	struct plane p = plane_new();
	struct pcmk_resource *clone = builder_resource(p.b, NULL, PCMK_CLONE, "orders-clone", NULL);
	struct pcmk_resource *orders =
		builder_resource(p.b, clone, PCMK_PRIMITIVE, "orders", "ocf:heartbeat:pgsqlms");
	clone->promotable = TRI_TRUE;
	builder_run(p.b, orders, PCMK_ROLE_PROMOTED, "node1");
	orders->failed = TRI_TRUE;
	orders->blocked = TRI_TRUE;
	stopped(&p, NULL, "address");
	builder_cib(p.b,
		    "<constraints><rsc_colocation id='c' rsc='address' with-rsc='orders-clone' "
		    "with-rsc-role='Promoted' score='INFINITY'/></constraints>");
	struct judged judged = judged_build(p.b);
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "address"),
		     "resource-failed", "orders@node1");
	judged_done(&judged);
}

/* The first member of a group has failed, and was started again. The second one has been down since then, which is no
 * problem of its own. */
static void a_restarted_member_is_the_cause_for_its_group(void **state)
{
	for (int again = 0; again <= 1; again++) {
		struct plane p = plane_new();
		struct pcmk_resource *group =
			builder_resource(p.b, NULL, PCMK_GROUP, "billing", NULL);
		builder_run(p.b, builder_resource(p.b, group, PCMK_PRIMITIVE, "till", NULL),
			    PCMK_ROLE_STARTED, "node1");
		stopped(&p, group, "shop");
		builder_failure(p.b, "till", "monitor", "node1", 9, 1)->last_change.ms =
			BUILDER_NOW_MS - 70000;
		builder_operation(p.b, builder_history(p.b, "till", "node1", 1, 0), "start", 10, 0)
			->last_change.ms = BUILDER_NOW_MS - (again ? 60000 : 600000);
		builder_operation(p.b, builder_history(p.b, "shop", "node1", 0, 0), "stop", 11, 0)
			->last_change.ms = BUILDER_NOW_MS - 65000;
		builder_cib(p.b, "<resources><group id='billing'><primitive id='till' class='ocf' "
				 "type='a'/><primitive id='shop' class='ocf' type='a'/></group>"
				 "</resources>");
		struct judged judged = judged_build(p.b);
		const struct problem *shop = judged_find(&judged, "resource-stopped", "shop");
		if (again)
			assert_string_equal(judged.problems->items[0].subject, "till@node1");
		else
			assert_no_cause(shop);
		judged_done(&judged);
	}
}

/* A fencing device is only needed when a node is lost, and Pacemaker tries a failed one, too. */
static void a_fencing_device_that_failed_is_no_outage(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.fence);
	builder_failure(p.b, p.fence->id, "monitor", "node1", 9, 1);
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "resource-stopped", p.fence->id)->severity,
			 SEVERITY_WARNING);
	judged_done(&judged);
}

/* Pacemaker would not start it even if it managed it. */
static void an_unmanaged_resource_can_wait_for_another(void **state)
{
	struct plane p = plane_new();
	stopped(&p, NULL, "base")->target_role = "Stopped";
	stopped(&p, NULL, "app")->managed = TRI_FALSE;
	builder_cib(p.b, "<constraints><rsc_order first=\"base\" then=\"app\"/></constraints>");
	struct judged judged = judged_build(p.b);
	assert_waits(&judged, "app", "app is not running: base must start first",
		     "target-role-stopped", "base");
	judged_done(&judged);
}

/* An unmanaged resource with the target role Stopped still runs, so Pacemaker starts the resources that need it: these
 * are down for another reason. */
static void a_resource_that_still_runs_blocks_nothing(void **state)
{
	for (int all = 0; all < 2; all++) {
		struct plane p = plane_new();
		struct pcmk_resource *base =
			builder_resource(p.b, NULL, PCMK_PRIMITIVE, "base", NULL);
		builder_run(p.b, base, PCMK_ROLE_STARTED, "node1");
		base->target_role = "Stopped";
		base->managed = TRI_FALSE;
		stopped(&p, NULL, "app")->managed = all ? TRI_FALSE : TRI_TRUE;
		builder_cib(p.b, "<constraints><rsc_order first='base' then='app'/></constraints>");
		struct judged judged = judged_build(p.b);
		const struct problem *app = judged_find(&judged, "resource-stopped", "app");
		assert_string_equal(app->text,
				    all ? "app is down: it is unmanaged" : "app is down");
		assert_int_equal(app->severity, SEVERITY_CRITICAL);
		assert_string_equal(judged_find(&judged, "target-role-stopped", "base")->text,
				    "base is still running despite target-role=Stopped");
		judged_done(&judged);
	}
}

/* loss-policy=freeze: Pacemaker manages nothing of it until the ticket is back. */
static void a_frozen_clone_is_promoted_with_its_ticket(void **state)
{
	struct plane p = plane_new();
	p.galera[0]->role = PCMK_ROLE_UNPROMOTED;
	for (int i = 0; i < 3; i++)
		p.galera[i]->managed = TRI_FALSE;
	builder_ticket(p.b, "site", "revoked");
	builder_cib(p.b, "<constraints><rsc_ticket rsc=\"galera-clone\" ticket=\"site\" "
			 "loss-policy=\"freeze\"/></constraints>");
	struct judged judged = judged_build(p.b);
	const struct problem *follows =
		judged_find(&judged, "resource-not-promoted", "galera-clone");
	assert_string_equal(follows->text,
			    "galera-clone is not promoted here: it needs ticket site");
	assert_cause(&judged, follows, "ticket-not-granted", "site");
	judged_done(&judged);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_stopped_set_is_explained_by_the_failed_member_of_another),
		cmocka_unit_test(what_needs_a_ticket_waits_for_it),
		cmocka_unit_test(the_end_of_a_chain_stops_while_its_middle_still_runs),
		cmocka_unit_test(what_stops_without_a_ticket_waits_for_it_whatever_its_role),
		cmocka_unit_test(without_the_cib_a_missing_ticket_may_be_the_reason),
		cmocka_unit_test(a_missing_ticket_excuses_nothing_else),
		cmocka_unit_test(an_address_follows_a_takeover),
		cmocka_unit_test(an_address_waits_for_a_primary_that_is_blocked),
		cmocka_unit_test(a_restarted_member_is_the_cause_for_its_group),
		cmocka_unit_test(a_fencing_device_that_failed_is_no_outage),
		cmocka_unit_test(what_needs_a_disabled_resource_waits_for_it),
		cmocka_unit_test(what_needs_a_failed_resource_is_explained_by_it),
		cmocka_unit_test(a_proxy_that_is_kept_stopped_need_not_answer),
		cmocka_unit_test(a_proxy_that_never_answered_is_explained_too),
		cmocka_unit_test(what_can_run_without_it_does_not_wait),
		cmocka_unit_test(members_of_a_group_wait_for_those_before_them),
		cmocka_unit_test(the_connection_of_a_guest_waits_for_its_container),
		cmocka_unit_test(in_an_opt_in_cluster_it_should_run_where_it_is_let),
		cmocka_unit_test(an_earlier_run_allows_no_node_in_an_opt_in_cluster),
		cmocka_unit_test(an_unmanaged_resource_blocks_those_that_need_it),
		cmocka_unit_test(resources_kept_apart_need_a_node_each),
		cmocka_unit_test(an_unmanaged_resource_can_wait_for_another),
		cmocka_unit_test(a_resource_that_still_runs_blocks_nothing),
		cmocka_unit_test(a_frozen_clone_is_promoted_with_its_ticket),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
