/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Why a VIP is on no host, on two, or cannot fail over, by what the hosts report. */

#include "base/arena.h"
#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "model/inventory/inventory.h"
#include "model/network/network.h"
#include "model/reason.h"
#include "support/judge.h"
#include "support/remedies.h"
#include "support/site.h"
#include "support/test.h"

#define VIP "192.0.2.100"
#define HOST(name, keepalived, haproxy) \
	"host\t" name "\t" keepalived "\t" haproxy "\t\t\nproxy\tshop\t\t\t0\t-1\nbind\t" VIP \
	"\t80\n"
#define HOLDS "address\t" VIP "\n"
#define LB1   HOST("lb1", "running", "running")
#define LB2   HOST("lb2", "running", "running")

/* `tracking`: the number of scripts, their weight, and nopreempt. */
#define INSTANCE(id, password, tracking) \
	"vrrp\tshop\teth0\t" id "\t100\t1000\t" password "\t" tracking "\nvip\t" VIP "\n"
#define VRRP                       INSTANCE("51", "7", "1\t0\t0")
#define STATE(state, fault_reason) "state\t" state "\t" fault_reason "\talive\t0\t\n"
#define MASTER                     STATE("MASTER", "none")
#define BACKUP                     STATE("BACKUP", "none")

/* Takes the builder. The HAProxy of lb1 is the last source. */
static struct snapshot *with_hosts(struct builder *b, const char *lb1, const char *lb2)
{
	for (size_t i = 0; i < 2; i++) {
		builder_haproxy(b, i == 0 ? "lb2" : "lb1")->idle_percent = 100;
		builder_row(b, HAP_FRONTEND, "shop", "FRONTEND", "OPEN");
		builder_row(b, HAP_SERVER, "shop", "a", "UP");
		builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP");
	}
	struct snapshot *snapshot = builder_snapshot(b);
	remedies_add_network(snapshot, "network:lb1", lb1);
	remedies_add_network(snapshot, "network:lb2", lb2);
	return snapshot;
}

static void two_holders_are_explained_by_what_differs(void **state)
{
	static const struct {
		const char *lb1, *why;
	} rows[] = {
		{ LB1 HOLDS VRRP MASTER, "active on lb1 and lb2: each is master" },
		{ LB1 HOLDS, "does not manage it on lb1" },
		{ HOST("lb1", "stopped", "running") HOLDS VRRP, "exited on lb1" },
		{ HOST("lb1", "suspended", "running") HOLDS VRRP MASTER, "suspended on lb1" },
		{ LB1 HOLDS INSTANCE("52", "7", "1\t0\t0") MASTER, "(52 and 51)" },
		{ LB1 HOLDS INSTANCE("51", "8", "1\t0\t0") MASTER, "passwords differ" },
		{ LB1 HOLDS VRRP STATE("MASTER", "password"), "passwords differ" },
		{ LB1 HOLDS VRRP BACKUP, "not the master on lb1" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judged judged = judge_snapshot(
			with_hosts(builder_new(), rows[i].lb1, LB2 HOLDS VRRP MASTER));
		assert_judged(&judged, PROBLEM_VIP_SHARED, SEVERITY_CRITICAL, rows[i].why);
		judged_done(&judged);
	}
}

static void a_suspended_haproxy_is_critical_only_with_the_vip(void **state)
{
	struct judged judged = judge_snapshot(
		with_hosts(builder_new(), HOST("lb1", "running", "suspended") HOLDS VRRP MASTER,
			   LB2 VRRP BACKUP));
	assert_judged(&judged, PROBLEM_HAPROXY_DOWN, SEVERITY_CRITICAL, "it holds VIP");
	judged_done(&judged);

	judged = judge_snapshot(with_hosts(builder_new(),
					   HOST("lb1", "running", "suspended") VRRP BACKUP,
					   LB2 HOLDS VRRP MASTER));
	assert_judged(&judged, PROBLEM_HAPROXY_DOWN, SEVERITY_WARNING, "not responding on lb1");
	judged_done(&judged);
}

static void a_host_that_cannot_take_over_is_a_warning_until_the_other_fails_too(void **state)
{
	static const struct {
		const char *lb1, *why, *evidence;
	} rows[] = {
		{ HOST("lb1", "stopped", "running") VRRP, "not running on lb1",
		  "keepalived stopped; lb2: has the address" },
		{ HOST("lb1", "suspended", "running") VRRP BACKUP, "suspended on lb1",
		  "state=BACKUP" },
		{ LB1 VRRP STATE("FAULT", "script"), "script alive failed", "state=FAULT" },
		{ LB1 VRRP STATE("FAULT", "interface"), "eth0 is down", "state=FAULT" },
		{ HOST("lb1", "running", "suspended") VRRP STATE("FAULT", "script"),
		  "HAProxy is down", "state=FAULT" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judged judged = judge_snapshot(
			with_hosts(builder_new(), rows[i].lb1, LB2 HOLDS VRRP MASTER));
		const struct problem *p =
			assert_judged(&judged, PROBLEM_VRRP_FAULT, SEVERITY_WARNING, rows[i].why);
		assert_mentions(p->text, "cannot fail over to lb1");
		assert_mentions(p->evidence, rows[i].evidence);
		assert_null(p->statement.then);
		judged_done(&judged);

		struct snapshot *snapshot =
			with_hosts(builder_new(), rows[i].lb1, LB2 VRRP STATE("FAULT", "none"));
		remedies_add_network(snapshot, NETWORK_PROBES,
				     "probe\thttp://" VIP "/\tshop\t0\tNo route to host\n");
		judged = judge_snapshot(snapshot);
		p = assert_judged(&judged, PROBLEM_VIP_UNHELD, SEVERITY_CRITICAL, rows[i].why);
		assert_mentions(p->text, "FAULT on lb2");
		assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), 1);
		judged_done(&judged);
	}
}

static void only_a_balancer_that_has_not_reported_may_hold_an_abandoned_vip(void **state)
{
	for (int has_reported = 0; has_reported < 2; has_reported++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb3")->idle_percent = 100;
		struct snapshot *snapshot = with_hosts(b, HOST("lb1", "stopped", "running") VRRP,
						       HOST("lb2", "stopped", "running") VRRP);
		if (has_reported)
			remedies_add_network(snapshot, "network:lb3",
					     HOST("lb3", "stopped", "running"));
		struct judged judged = judge_snapshot(snapshot);
		assert_int_equal(network_find_vip(judged.cluster, VIP)->holding,
				 has_reported ? HOLDING_NONE : HOLDING_UNKNOWN);
		judged_done(&judged);
	}
}

static void a_holder_without_haproxy_is_explained_by_its_tracking(void **state)
{
#define STOPPED HOST("lb1", "running", "stopped") HOLDS
	static const struct {
		const char *lb1, *then, *lb2;
	} rows[] = {
		{ STOPPED VRRP MASTER, NULL, LB2 VRRP BACKUP },
		{ STOPPED INSTANCE("51", "7", "0\t0\t0") MASTER, "does not track",
		  LB2 VRRP BACKUP },
		/* Only the backup's nopreempt keeps the VIP in place. */
		{ STOPPED INSTANCE("51", "7", "1\t20\t0") MASTER, "nopreempt",
		  LB2 INSTANCE("51", "7", "1\t20\t1") BACKUP },
		{ STOPPED INSTANCE("51", "7", "1\t20\t1") MASTER, NULL, LB2 VRRP BACKUP },
		{ STOPPED INSTANCE("51", "7", "1\t20\t0") MASTER, NULL, LB2 VRRP BACKUP },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct snapshot *snapshot = with_hosts(builder_new(), rows[i].lb1, rows[i].lb2);
		snapshot->sources[1].status.state = FETCH_FAILED;
		struct judged judged = judge_snapshot(snapshot);
		const struct problem *p = assert_judged(&judged, PROBLEM_HAPROXY_DOWN,
							SEVERITY_CRITICAL, "not running on lb1");
		assert_mentions(p->statement.then, rows[i].then);
		p = judged_find(&judged, "source-failed", "haproxy:lb1");
		assert_mentions(p->text, "HAProxy is not running");
		assert_cause(&judged, p, "haproxy-down", "haproxy:lb1");
		judged_done(&judged);
	}
}

/* Both hosts respond, so the cluster is not unreachable. */
static void an_invalid_configuration_is_the_cause_of_a_stopped_haproxy(void **state)
{
	struct snapshot *snapshot = with_hosts(
		builder_new(), "host\tlb1\trunning\tstopped\t\tline 3\n" HOLDS VRRP MASTER,
		HOST("lb2", "running", "stopped") VRRP BACKUP);
	snapshot->sources[0].status.state = snapshot->sources[1].status.state = FETCH_FAILED;
	struct judged judged = judge_snapshot(snapshot);
	assert_judged(&judged, PROBLEM_HAPROXY_CONF_INVALID, SEVERITY_CRITICAL, "cannot start");
	assert_cause(&judged, judged_find(&judged, "haproxy-down", "haproxy:lb1"),
		     "haproxy-conf-invalid", "haproxy:lb1");
	assert_no_problem(&judged, "cluster-unreachable");
	judged_done(&judged);
}

static void a_vip_that_pacemaker_runs_must_be_on_its_node_and_on_no_other(void **state)
{
#define NODE(name) HOST(name, "unknown", "running")
	static const struct {
		const char *lb1, *lb2;
		int8_t in_maintenance;
		enum problem_code id;
		const char *why;
	} rows[] = {
		{ NODE("lb1"), NODE("lb2"), TRI_FALSE, PROBLEM_VIP_UNHELD, "missing on lb1" },
		{ NODE("lb1"), NODE("lb2"), TRI_TRUE, PROBLEM_VIP_UNHELD, "not monitoring" },
		{ NODE("lb1") HOLDS, NODE("lb2") HOLDS, TRI_FALSE, PROBLEM_VIP_SHARED,
		  "does not run it on lb2" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("lb1", "lb2", NULL);
		struct pcmk_resource *vip =
			builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
		builder_run(b, vip, PCMK_ROLE_STARTED, "lb1");
		vip->maintenance = rows[i].in_maintenance;
		builder_cib(b,
			    "<resources><primitive id='vip' class='ocf' provider='heartbeat' "
			    "type='IPaddr2'><instance_attributes id='a'><nvpair id='b' name='ip' "
			    "value='" VIP "'/></instance_attributes></primitive></resources>");
		struct judged judged = judge_snapshot(with_hosts(b, rows[i].lb1, rows[i].lb2));
		assert_string_equal(
			assert_judged(&judged, rows[i].id, SEVERITY_CRITICAL, rows[i].why)
				->about.name,
			"vip");
		judged_done(&judged);
	}
}

static void a_vip_may_be_on_two_hosts_or_none_for_the_moment_of_a_move(void **state)
{
	static const struct {
		const char *lb1, *lb2;
		enum problem_code id;
	} rows[] = {
		{ LB1 VRRP BACKUP, LB2 VRRP BACKUP, PROBLEM_VIP_UNHELD },
		{ LB1 HOLDS VRRP MASTER, LB2 HOLDS VRRP MASTER, PROBLEM_VIP_SHARED },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct history *history = history_new();
		struct judged judged = { 0 };
		judge_poll(&judged, history,
			   with_hosts(builder_new(), LB1 HOLDS VRRP MASTER, LB2 VRRP BACKUP), 0);
		for (int64_t lasted_s = 0; lasted_s <= 2; lasted_s++) {
			judge_poll(&judged, history,
				   with_hosts(builder_new(), rows[i].lb1, rows[i].lb2),
				   1 + lasted_s);
			assert_judged(&judged, rows[i].id,
				      lasted_s < 2 ? SEVERITY_OK : SEVERITY_CRITICAL, NULL);
		}
		assert_mentions(problem_command(&judged.problems->items[0]),
				"journalctl --unit=keepalived");
		judged_done(&judged);
		history_free(history);
	}
}

static void a_failed_probe_can_be_repeated_with_the_tool_of_its_protocol(void **state)
{
	static const struct {
		const char *probe, *command;
	} rows[] = {
		{ "probe\thttp://db/\tdb\t0\tHTTP 500\n", "curl -i http://db/ --max-time 10" },
		{ "probe\ttcp://db:3306\tdb\t0\trefused\n", "telnet://db:3306" },
		{ "probe\tpostgresql://app@db/shop\tdb\t0\trefused\n", "pg_isready" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct snapshot *snapshot =
			with_hosts(builder_new(), LB1 HOLDS VRRP MASTER, LB2 VRRP BACKUP);
		remedies_add_network(snapshot, NETWORK_PROBES, rows[i].probe);
		struct judged judged = judge_snapshot(snapshot);
		assert_mentions(problem_command(assert_judged(&judged, PROBLEM_PROBE_FAILED,
							      SEVERITY_CRITICAL, NULL)),
				rows[i].command);
		judged_done(&judged);
	}
}

static void repeated_stops_of_haproxy_explain_its_host_s_other_problems(void **state)
{
	struct judged judged = judge_snapshot(
		with_hosts(builder_new(),
			   LB1 VRRP STATE("FAULT", "script") "stopped\thaproxy\t1763999991000\nstop"
							     "ped\thaproxy\t1763999997000\n",
			   LB2 HOLDS VRRP MASTER));
	assert_judged(&judged, PROBLEM_STOPPED_REPEATEDLY, SEVERITY_WARNING, "on lb1");
	assert_int_equal(judged_find(&judged, "stopped-repeatedly", "haproxy:lb1")->reason->kind,
			 REASON_KEPT_STOPPED);
	assert_cause(&judged, judged_find(&judged, "vrrp-fault", VIP "@lb1"), "stopped-repeatedly",
		     "haproxy:lb1");
	judged_done(&judged);
}

#define HAPROXY(state)      "daemon haproxy " state "\nunit haproxy.service none\n"
#define LISTENING           HAPROXY("running") "socket * 80 any\n"
#define FAILED(node, error) "host " node " unknown stopped  " error "\n" HAPROXY("failed")

/* Pacemaker runs HAProxy on n3, and on n1 and n2 unless it has failed there. */
static struct builder *cloned_haproxy(bool has_failed)
{
	static const char *const nodes[] = { "n1", "n2" };
	struct builder *b = builder_members("n1", "n2", "n3", NULL);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "haproxy-clone", NULL);
	site_resource(b, clone, "haproxy", "systemd:haproxy", "n3");
	for (size_t i = 0; i < ARRAY_SIZE(nodes); i++) {
		site_resource(b, clone, "haproxy", "systemd:haproxy", has_failed ? NULL : nodes[i]);
		if (has_failed)
			builder_failure(b, "haproxy", "start", nodes[i], 7, 1);
		builder_haproxy(b, i == 0 ? "lb1" : "lb2");
	}
	return b;
}

static void an_invalid_configuration_does_not_explain_another_hosts_failure(void **state)
{
	static const char *const others[] = { FAILED("n2", ""), FAILED("n2", "typo") };
	struct arena *arena = arena_new();
	struct inventory known = { 0 };
	site_learn(&known, site_join(cloned_haproxy(false), LISTENING, LISTENING, NULL), 0, arena);
	for (size_t is_invalid = 0; is_invalid <= 1; is_invalid++) {
		struct judged judged = judge_snapshot(site_snapshot(
			cloned_haproxy(true), FAILED("n1", "typo"), others[is_invalid], &known));
		const struct problem *p = judge_first(&judged, PROBLEM_RESOURCE_STOPPED);
		assert_non_null(p);
		if (is_invalid)
			assert_cause(&judged, p, "haproxy-conf-invalid", "haproxy:lb1");
		else
			assert_int_equal(p->cause, PROBLEM_NO_CAUSE);
		judged_done(&judged);
	}
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(two_holders_are_explained_by_what_differs),
		cmocka_unit_test(a_suspended_haproxy_is_critical_only_with_the_vip),
		cmocka_unit_test(
			a_host_that_cannot_take_over_is_a_warning_until_the_other_fails_too),
		cmocka_unit_test(only_a_balancer_that_has_not_reported_may_hold_an_abandoned_vip),
		cmocka_unit_test(a_holder_without_haproxy_is_explained_by_its_tracking),
		cmocka_unit_test(an_invalid_configuration_is_the_cause_of_a_stopped_haproxy),
		cmocka_unit_test(a_vip_that_pacemaker_runs_must_be_on_its_node_and_on_no_other),
		cmocka_unit_test(a_vip_may_be_on_two_hosts_or_none_for_the_moment_of_a_move),
		cmocka_unit_test(a_failed_probe_can_be_repeated_with_the_tool_of_its_protocol),
		cmocka_unit_test(repeated_stops_of_haproxy_explain_its_host_s_other_problems),
		cmocka_unit_test(an_invalid_configuration_does_not_explain_another_hosts_failure),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
