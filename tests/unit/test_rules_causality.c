/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Causes and severities that follow from the graph, whatever the order of the rules. */

#include "base/attr.h"
#include "model/world.h"
#include "report/tables/words.h"
#include "support/judge.h"
#include "support/remedies.h"
#include "support/test.h"

/* Two load balancers that also run the servers. The check is that of elm's server, seen from oak. */
static struct judged judge_pair(const char *check, bool has_ssh, bool is_last)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "oak");
	builder_row(b, HAP_SERVER, "web", "oak", is_last ? "MAINT" : "UP");
	builder_row(b, HAP_SERVER, "web", "elm", "DOWN")->texts[HAP_CHECK_STATUS] = check;
	builder_row(b, HAP_BACKEND, "web", "BACKEND", is_last ? "DOWN" : "UP");
	builder_haproxy(b, "elm");
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[1].host = "root@elm";
	if (!has_ssh) {
		snapshot->sources[1].status.state = FETCH_FAILED;
		snapshot->sources[1].status.failure = FAILURE_LATE;
	}
	return judge_snapshot(snapshot);
}

static void a_host_that_nothing_hears_explains_its_servers_and_its_source(void **state)
{
	struct judged judged = judge_pair("L4TOUT", false, false);
	const struct problem *host = assert_judged(&judged, PROBLEM_NODE_OFFLINE, SEVERITY_WARNING,
						   "host elm is unreachable");
	assert_int_equal(judged_count_top(&judged, SEVERITY_INFO), 1);
	assert_remedy(judged.cluster, (struct problem){ .id = host->id, .about = host->about },
		      "power-on elm; !pacemaker-start");
	judged_done(&judged);

	judged = judge_pair("L4TOUT", false, true);
	assert_judged(&judged, PROBLEM_NODE_OFFLINE, SEVERITY_CRITICAL, NULL);
	assert_cause(&judged, judged_find(&judged, "backend-down", "web"), "node-offline", "elm");
	judged_done(&judged);
}

static void a_replay_finds_that_host_by_the_recorded_error(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "oak");
	builder_row(b, HAP_SERVER, "web", "elm", "DOWN")->texts[HAP_CHECK_STATUS] = "L4TOUT";
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
	builder_failed_source(b, "haproxy:elm", "file", SECTION_HAPROXY,
			      "ssh: connect to host elm port 22: No route to host");
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[1].instance = "elm";
	struct judged judged = judge_snapshot(snapshot);
	assert_judged(&judged, PROBLEM_NODE_OFFLINE, SEVERITY_CRITICAL, "elm");
	judged_done(&judged);
}

static void one_observer_is_enough_to_keep_a_host_alive(void **state)
{
	static const char *const checks[] = { "L4TOUT", "L7STS", "L7TOUT" };
	for (size_t i = 0; i < ARRAY_SIZE(checks); i++) {
		struct judged judged = judge_pair(checks[i], i == 0, false);
		assert_no_problem(&judged, "node-offline");
		judged_done(&judged);
	}
}

static void a_tracked_server_is_the_cause_even_if_it_comes_later(void **state)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "a", "s", "MAINT (via b/s)");
	builder_row(b, HAP_SERVER, "b", "s", "MAINT");
	struct judged judged = judged_build(b);
	assert_cause(&judged, judged_find(&judged, "server-maint", "a/s"), "server-maint", "b/s");
	judged_done(&judged);
}

static void a_full_haproxy_explains_its_full_frontend(void **state)
{
	struct plane p = plane_new();
	p.balancer->connections = p.balancer->max_connections = 500;
	p.frontend->numbers[HAP_SCUR] = p.frontend->numbers[HAP_SLIM] = 500;
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_count_top(&judged, SEVERITY_INFO), 1);
	assert_int_equal(judged.problems->items[0].id, PROBLEM_HAPROXY_FULL);
	judged_done(&judged);
}

static void a_service_behind_a_full_frontend_is_not_shown_as_up(void **state)
{
	struct plane p = plane_new();
	p.frontend->numbers[HAP_SCUR] = p.frontend->numbers[HAP_SLIM] = 500;
	struct judged judged = judged_build(p.b);
	const struct world_cluster wc = { .cluster = judged.cluster, .problems = judged.problems };
	assert_int_equal(service_mark(&wc, judged.cluster->services), MARK_CRITICAL);
	judged_done(&judged);
}

static void a_backend_that_is_down_has_the_mark_of_its_problem(void **state)
{
	for (int has_vip = 0; has_vip <= 1; has_vip++) {
		struct plane p = plane_new();
		p.balancer->node = "node1";
		builder_haproxy(p.b, "node2")->node = "node2";
		builder_row(p.b, HAP_SERVER, "galera", "node1", "MAINT");
		builder_row(p.b, HAP_BACKEND, "galera", "BACKEND", "DOWN");
		plane_stop(p.vip);
		builder_run(p.b, p.vip, PCMK_ROLE_STARTED, has_vip ? "node2" : "node1");
		builder_cib(p.b,
			    "<resources><group id='front'><primitive id='vip' class='ocf' "
			    "provider='heartbeat' type='IPaddr2'><instance_attributes id='a'>"
			    "<nvpair id='ip' name='ip' value='192.0.2.5'/></instance_attributes>"
			    "</primitive><primitive id='haproxy' class='systemd' type='haproxy'/>"
			    "</group></resources>");
		struct judged judged = judged_build(p.b);
		const struct world_cluster wc = { .cluster = judged.cluster,
						  .problems = judged.problems };
		const enum severity severity = has_vip ? SEVERITY_CRITICAL : SEVERITY_WARNING;
		assert_judged(&judged, PROBLEM_BACKEND_DOWN, severity, NULL);
		assert_int_equal(service_mark(&wc, &judged.cluster->services[1]),
				 mark_of_severity(severity));
		judged_done(&judged);
	}
}

static void a_first_look_cannot_excuse_a_rising_server(void **state)
{
	struct plane p = plane_new();
	plane_server(p.servers[0], HAP_STATE_DOWN, "DOWN 1/2");
	p.servers[0]->texts[HAP_CHECK_STATUS] = "L7OK";
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "server-down", "galera/node1")->severity,
			 SEVERITY_WARNING);
	judged_done(&judged);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_backend_that_is_down_has_the_mark_of_its_problem),
		cmocka_unit_test(a_host_that_nothing_hears_explains_its_servers_and_its_source),
		cmocka_unit_test(a_replay_finds_that_host_by_the_recorded_error),
		cmocka_unit_test(one_observer_is_enough_to_keep_a_host_alive),
		cmocka_unit_test(a_tracked_server_is_the_cause_even_if_it_comes_later),
		cmocka_unit_test(a_full_haproxy_explains_its_full_frontend),
		cmocka_unit_test(a_service_behind_a_full_frontend_is_not_shown_as_up),
		cmocka_unit_test(a_first_look_cannot_excuse_a_rising_server),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
