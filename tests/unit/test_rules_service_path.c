/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Causes, severities and impacts that follow from the service path. */

#include "base/attr.h"
#include "model/network/network.h"
#include "support/judge.h"
#include "support/remedies.h"
#include "support/test.h"

static void add_backend(struct builder *b, const char *name, const char *check, int64_t down_s)
{
	struct hap_row *server = builder_row(b, HAP_SERVER, name, name, "DOWN");
	server->texts[HAP_CHECK_STATUS] = check;
	server->numbers[HAP_LASTCHG] = down_s;
	builder_row(b, HAP_BACKEND, name, "BACKEND", "DOWN")->numbers[HAP_LASTCHG] = down_s;
}

/* The database has been down for a minute. */
static void a_database_is_blamed_only_for_errors_that_began_with_its_outage(void **state)
{
	static const struct {
		const char *check;
		int64_t down_s;
		const char *then;
	} rows[] = {
		{ "L7STS", 50, "api is probably failing" },
		{ "L7STS", 80, "api is probably failing" },
		{ "L7STS", 600, NULL },
		{ "L4CON", 50, NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		add_backend(b, "mysql", "L4CON", 60);
		add_backend(b, "api", rows[i].check, rows[i].down_s);
		struct judged judged = judge_snapshot(builder_snapshot(b));
		const struct problem *database = judged_find(&judged, "backend-down", "mysql");
		assert_mentions(database->statement.then, rows[i].then);
		assert_mentions(database->service, rows[i].then == NULL ? "mysql" : "api");
		assert_int_equal(judged_count_top(&judged, SEVERITY_CRITICAL),
				 rows[i].then == NULL ? 2 : 1);
		judged_done(&judged);
	}
}

static void a_limit_of_its_haproxy_explains_a_failed_probe(void **state)
{
	struct plane p = plane_new();
	p.balancer->connection_rate = p.balancer->numbers[HAP_PROCESS_CONNRATELIMIT] = 50;
	struct snapshot *snapshot = builder_snapshot(p.b);
	remedies_add_network(snapshot, NETWORK_PROBES,
			     "probe\ttcp://db:3306\tgalera\t0\ttimed out\n");
	struct judged judged = judge_snapshot(snapshot);
	assert_cause(&judged, judged_find(&judged, "probe-failed", "galera"), "haproxy-limited",
		     "haproxy:ctl1");
	judged_done(&judged);
}

/* A database on two nodes, whose VIP is with the primary on node1. */
struct database {
	struct builder *b;
	struct pcmk_resource *vip, *primary, *replica;
};

static struct pcmk_resource *add_running(struct builder *b, struct pcmk_resource *parent,
					 const char *id, const char *agent, enum pcmk_role role,
					 const char *node)
{
	struct pcmk_resource *r = builder_resource(b, parent, PCMK_PRIMITIVE, id, agent);
	builder_run(b, r, role, node);
	return r;
}

static struct database database_new(void)
{
	static const char agent[] = "ocf:pacemaker:Stateful";
	struct database d = { .b = builder_members("node1", "node2", NULL) };
	add_running(d.b, NULL, "ipmi", "stonith:fence_ipmilan", PCMK_ROLE_STARTED, "node1");
	d.vip = add_running(d.b, NULL, "vip", "ocf:heartbeat:IPaddr2", PCMK_ROLE_STARTED, "node1");
	struct pcmk_resource *clone = builder_resource(d.b, NULL, PCMK_CLONE, "db-clone", NULL);
	clone->promotable = TRI_TRUE;
	d.primary = add_running(d.b, clone, "db", agent, PCMK_ROLE_PROMOTED, "node1");
	d.replica = add_running(d.b, clone, "db", agent, PCMK_ROLE_UNPROMOTED, "node2");
	builder_cib(d.b, "<resources><primitive id='ipmi' class='stonith' "
			 "type='fence_ipmilan'><instance_attributes id='f'><nvpair id='g' "
			 "name='pcmk_host_list' "
			 "value='node1,node2'/></instance_attributes></primitive><primitive "
			 "id='vip' class='ocf' provider='heartbeat' "
			 "type='IPaddr2'><instance_attributes id='a'><nvpair id='b' name='ip' "
			 "value='192.0.2.5'/></instance_attributes></primitive><clone "
			 "id='db-clone'><primitive id='db' class='ocf' provider='pacemaker' "
			 "type='Stateful'/></clone></resources><constraints><rsc_colocation id='c' "
			 "rsc='vip' with-rsc='db-clone' with-rsc-role='Promoted' "
			 "score='INFINITY'/></constraints>");
	return d;
}

static void a_disabled_vip_is_an_outage_while_its_database_is_running(void **state)
{
	struct database d = database_new();
	plane_stop(d.vip);
	d.vip->target_role = "Stopped";
	struct judged judged = judged_build(d.b);
	assert_judged(&judged, PROBLEM_TARGET_ROLE_STOPPED, SEVERITY_CRITICAL, "vip");
	judged_done(&judged);
}

static void whatever_keeps_a_database_unpromoted_is_the_cause_of_its_failed_probe(void **state)
{
	static const struct {
		const char *target_role, *cause;
	} rows[] = {
		{ NULL, "resource-not-promoted" },
		{ "Unpromoted", "target-role-unpromoted" },
		{ "Stopped", "target-role-stopped" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct database d = database_new();
		d.primary->role = PCMK_ROLE_UNPROMOTED;
		d.primary->target_role = d.replica->target_role = rows[i].target_role;
		struct snapshot *snapshot = builder_snapshot(d.b);
		remedies_add_network(snapshot, NETWORK_PROBES,
				     "probe\ttcp://192.0.2.5:5432\tdb\t0\trefused\n");
		struct judged judged = judge_snapshot(snapshot);
		assert_cause(&judged, judged_find(&judged, "probe-failed", "db"), rows[i].cause,
			     "db-clone");
		judged_done(&judged);
	}
}

static void a_failed_replica_is_a_warning_and_a_failed_primary_is_critical(void **state)
{
	for (int is_primary = 0; is_primary <= 1; is_primary++) {
		struct database d = database_new();
		(is_primary ? d.primary : d.replica)->failed = TRI_TRUE;
		struct judged judged = judged_build(d.b);
		assert_judged(&judged, PROBLEM_RESOURCE_FAILED,
			      is_primary ? SEVERITY_CRITICAL : SEVERITY_WARNING, NULL);
		judged_done(&judged);
	}
}

static void the_impact_of_a_stopped_replica_names_the_node_of_the_primary(void **state)
{
	struct database d = database_new();
	plane_stop(d.replica);
	builder_history(d.b, "db", "node2", PCMK_INFINITY, PCMK_INFINITY);
	builder_failure(d.b, "db", "start", "node2", 5, 1);
	struct judged judged = judged_build(d.b);
	const struct impact *impact = &judged.problems->impact;
	assert_int_equal(impact->kind, IMPACT_PRIMARY_UP);
	assert_string_equal(impact->node, "node1");
	assert_int_equal(impact->risk, RISK_OF_NOTHING);
	judged_done(&judged);
}

static void a_resource_that_runs_nowhere_is_affected_unless_no_client_needs_it(void **state)
{
	static const struct {
		const char *agent;
		int8_t orphaned;
		size_t affected;
	} rows[] = {
		{ "systemd:mail", TRI_FALSE, 1 },
		{ "stonith:fence_ipmilan", TRI_FALSE, 0 },
		{ "systemd:mail", TRI_TRUE, 0 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct database d = database_new();
		builder_node(d.b, "node3", "3", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
		struct pcmk_resource *r =
			builder_resource(d.b, NULL, PCMK_PRIMITIVE, "extra", rows[i].agent);
		r->orphaned = rows[i].orphaned;
		r->target_role = "Stopped";
		struct judged judged = judged_build(d.b);
		assert_int_equal(judged.problems->impact.hit.count, rows[i].affected);
		judged_done(&judged);
	}
}

static void nothing_is_called_up_before_each_haproxy_has_responded(void **state)
{
	for (int is_awaited = 0; is_awaited <= 1; is_awaited++) {
		struct plane p = plane_new();
		p.nodes[2]->standby = TRI_TRUE;
		builder_failed_source(p.b, "haproxy:ctl2", "ssh", SECTION_HAPROXY, "");
		struct snapshot *snapshot = builder_snapshot(p.b);
		snapshot->sources[snapshot->source_count - 1].status.state =
			is_awaited ? FETCH_NEVER : FETCH_OFF;
		struct judged judged = judge_snapshot(snapshot);
		assert_int_equal(judged.problems->impact.kind,
				 is_awaited ? IMPACT_UNKNOWN : IMPACT_ALL_UP);
		judged_done(&judged);
	}
}

static void a_cloned_vip_is_down_with_its_last_instance(void **state)
{
	struct database d = database_new();
	builder_resource(d.b, builder_resource(d.b, NULL, PCMK_CLONE, "ip-clone", NULL),
			 PCMK_PRIMITIVE, "ip", "ocf:heartbeat:IPaddr2");
	struct judged judged = judged_build(d.b);
	assert_int_equal(judged.problems->impact.kind, IMPACT_VIP_DOWN);
	judged_done(&judged);
}

static void a_vip_that_waits_for_a_ticket_may_be_up_at_another_site(void **state)
{
	for (int is_granted = 0; is_granted <= 1; is_granted++) {
		struct builder *b = builder_members("node1", NULL);
		builder_pacemaker(b)->stonith_enabled = TRI_FALSE; /* there is no device */
		builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
		builder_ticket(b, "site", is_granted ? "granted" : "revoked");
		builder_cib(b, "<resources><primitive id='vip' class='ocf' provider='heartbeat' "
			       "type='IPaddr2'/></resources><constraints><rsc_ticket id='t' "
			       "rsc='vip' ticket='site'/></constraints>");
		struct judged judged = judged_build(b);
		assert_int_equal(judged.problems->impact.kind == IMPACT_VIP_DOWN, is_granted);
		judged_done(&judged);
	}
}

static void the_impact_names_each_starting_resource_once(void **state)
{
	struct database d = database_new();
	builder_node(d.b, "node3", "3", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	d.replica->role = PCMK_ROLE_STARTING;
	struct pcmk_resource *clone = builder_resource(d.b, NULL, PCMK_CLONE, "web-clone", NULL);
	for (size_t n = 0; n < 2; n++)
		add_running(d.b, clone, "web", "systemd:web", PCMK_ROLE_STARTING, plane_names[n]);
	struct judged judged = judged_build(d.b);
	const struct impact *impact = &judged.problems->impact;
	assert_int_equal(impact->kind, IMPACT_MOVING);
	/* The primary serves while its replica starts. */
	assert_int_equal(impact->hit.count, 1);
	assert_string_equal(impact->hit.items[0], "web-clone");
	judged_done(&judged);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_database_is_blamed_only_for_errors_that_began_with_its_outage),
		cmocka_unit_test(a_limit_of_its_haproxy_explains_a_failed_probe),
		cmocka_unit_test(a_disabled_vip_is_an_outage_while_its_database_is_running),
		cmocka_unit_test(
			whatever_keeps_a_database_unpromoted_is_the_cause_of_its_failed_probe),
		cmocka_unit_test(a_failed_replica_is_a_warning_and_a_failed_primary_is_critical),
		cmocka_unit_test(the_impact_of_a_stopped_replica_names_the_node_of_the_primary),
		cmocka_unit_test(
			a_resource_that_runs_nowhere_is_affected_unless_no_client_needs_it),
		cmocka_unit_test(nothing_is_called_up_before_each_haproxy_has_responded),
		cmocka_unit_test(a_cloned_vip_is_down_with_its_last_instance),
		cmocka_unit_test(a_vip_that_waits_for_a_ticket_may_be_up_at_another_site),
		cmocka_unit_test(the_impact_names_each_starting_resource_once),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
