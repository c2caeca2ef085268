/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Servers against their peers, one server in several HAProxys, and databases with two writers. */

#include <stdlib.h>
#include <string.h>

#include "diagnosis/requests/outliers.h"
#include "model/roles.h"
#include "support/judge.h"
#include "support/next_steps.h"
#include "support/plane.h"
#include "support/test.h"

#define SERVERS 3

struct bench {
	struct hap_row rows[SERVERS + 1];
	struct cluster_proxy proxies[SERVERS + 1];
	struct outlier_server readings[SERVERS];
	struct outlier_server *pointers[SERVERS];
	struct outlier_group group;
};

static void bench_init(struct bench *b)
{
	*b = (struct bench){ .group = { b->proxies, b->pointers, SERVERS, 0.02 } };
	for (size_t i = 0; i <= SERVERS; i++) {
		b->rows[i] = (struct hap_row){ .type = HAP_SERVER,
					       .state = HAP_STATE_UP,
					       .status = "UP" };
		b->rows[i].numbers[HAP_WEIGHT] = 1;
		b->proxies[i].row = &b->rows[i];
	}
	for (size_t i = 0; i < SERVERS; i++)
		b->pointers[i] = &b->readings[i];
}

static void bench_done(struct bench *b)
{
	for (size_t i = 0; i < SERVERS; i++)
		outliers_clear(&b->readings[i], true);
}

static void bench_serve(struct bench *b, size_t server, enum hap_number status, int64_t count)
{
	b->rows[server].numbers[HAP_STOT] += count;
	b->rows[server].numbers[status] += count;
}

/* Takes a reading, and returns the verdict on the first server. */
static enum outlier_verdict bench_read(struct bench *b)
{
	outliers_add(&b->group, 2000, false);
	return outliers_find(&b->group, 0).verdict;
}

static enum outlier_verdict bench_round(struct bench *b, enum hap_number status, int64_t count)
{
	bench_serve(b, 0, status, count);
	for (size_t i = 1; i < SERVERS; i++)
		bench_serve(b, i, HAP_HRSP_2XX, 10);
	return bench_read(b);
}

static void a_server_that_rejects_everything_stands_out_until_it_recovers(void **state)
{
	struct bench b;
	bench_init(&b);
	for (int i = 0; i < 100; i++)
		assert_int_equal(bench_round(&b, HAP_HRSP_2XX, 10), OUTLIER_NONE);
	assert_int_equal(bench_round(&b, HAP_HRSP_4XX, 10), OUTLIER_UNDECIDED);
	assert_int_equal(bench_round(&b, HAP_HRSP_4XX, 10), OUTLIER_PROVEN);
	assert_int_equal(bench_round(&b, HAP_HRSP_2XX, 10), OUTLIER_NONE);
}

static void late_responses_are_compared_with_the_peers_earlier_ones(void **state)
{
	struct bench b;
	bench_init(&b);
	bench_read(&b);
	for (int i = 0; i < 2; i++) {
		b.rows[0].numbers[HAP_SCUR] += 10;
		assert_int_equal(bench_round(&b, HAP_HRSP_2XX, 0), OUTLIER_NONE);
	}
	b.rows[0].numbers[HAP_RTIME] = 4000;
	for (int i = 0; i < 2; i++) {
		b.rows[0].numbers[HAP_SCUR] -= 10;
		bench_serve(&b, 0, HAP_HRSP_2XX, 10);
		assert_int_equal(bench_read(&b), i == 0 ? OUTLIER_UNDECIDED : OUTLIER_PROVEN);
	}
	bench_done(&b);
}

static void a_client_that_sticks_to_one_server_is_not_its_fault(void **state)
{
	struct bench b;
	bench_init(&b);
	for (int i = 0; i < 10; i++)
		assert_int_equal(bench_round(&b, HAP_HRSP_4XX, 100), OUTLIER_NONE);
	bench_done(&b);
	bench_init(&b);
	b.rows[SERVERS].texts[HAP_ALGO] = "source";
	for (int i = 0; i < 10; i++)
		assert_int_equal(bench_round(&b, HAP_HRSP_4XX, 10), OUTLIER_NONE);
	bench_done(&b);
}

static void uneven_healthy_traffic_is_no_alarm(void **state)
{
	for (unsigned seed = 1; seed <= 100; seed++) {
		struct bench b;
		unsigned random = seed;
		bench_init(&b);
		for (int reading = 0; reading < 300; reading++) {
			for (int n = rand_r(&random) % 60; n > 0; n--) {
				const int dice = rand_r(&random) % 100;
				const int server = rand_r(&random) % 10;
				bench_serve(&b, server < 7 ? 0 : (size_t)server % 2 + 1,
					    dice < 2    ? HAP_HRSP_5XX
					    : dice < 20 ? HAP_HRSP_4XX
							: HAP_HRSP_2XX,
					    1);
			}
			if (bench_read(&b) == OUTLIER_PROVEN)
				fail_msg("seed %u, reading %d", seed, reading);
		}
		bench_done(&b);
	}
}

static struct judged judge_views(const char *address, int64_t down_s, const char *other_check)
{
	struct builder *b = builder_new();
	for (int i = 0; i < 2; i++) {
		builder_haproxy(b, i == 0 ? "lb1" : "lb2");
		struct hap_row *row =
			builder_row(b, HAP_SERVER, "web", "a", i == 0 ? "DOWN" : "UP");
		row->texts[HAP_ADDR] = address;
		row->texts[HAP_CHECK_STATUS] = i == 0 ? "L4TOUT" : other_check;
		row->numbers[HAP_LASTCHG] = down_s;
		builder_row(b, HAP_SERVER, "web", "b", "UP");
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	}
	return judged_build(b);
}

static void a_server_is_down_from_one_haproxy_only(void **state)
{
	struct judged judged = judge_views("192.0.2.1:80", 30, "L4OK");
	assert_int_equal(judged_find(&judged, "server-unreachable", "haproxy:lb1")->severity,
			 SEVERITY_WARNING);
	judged_done(&judged);

	/* The other one has not checked it yet. */
	judged = judge_views("192.0.2.1:80", 1, "L4OK");
	assert_no_problem(&judged, "server-unreachable");
	judged_done(&judged);

	/* The other one is new, and its first check is still running. */
	judged = judge_views("192.0.2.1:80", 30, "INI");
	assert_no_problem(&judged, "server-unreachable");
	judged_done(&judged);

	/* Each has its own. */
	judged = judge_views("127.0.0.1:80", 30, "L4OK");
	assert_no_problem(&judged, "server-unreachable");
	judged_done(&judged);
}

/* lb1 lost both servers a second ago. lb2 had them when it was read, `earlier_ms` before lb1. */
static struct judged judge_total_loss(int64_t earlier_ms)
{
	static const char *const servers[] = { "a", "b" };
	struct builder *b = builder_new();
	for (int i = 0; i < 2; i++) {
		builder_haproxy(b, i == 0 ? "lb1" : "lb2");
		for (size_t k = 0; k < ARRAY_SIZE(servers); k++) {
			struct hap_row *row = builder_row(b, HAP_SERVER, "web", servers[k],
							  i == 0 ? "DOWN" : "UP");
			row->texts[HAP_ADDR] = k == 0 ? "192.0.2.1:80" : "192.0.2.2:80";
			row->texts[HAP_CHECK_STATUS] = i == 0 ? "L4TOUT" : "L4OK";
			row->numbers[HAP_LASTCHG] = i == 0 ? 1 : 600;
		}
		builder_row(b, HAP_BACKEND, "web", "BACKEND", i == 0 ? "DOWN" : "UP");
	}
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[snapshot->source_count - 1].status.confirmed_ms -= earlier_ms;
	return judge_snapshot(snapshot);
}

static void a_haproxy_that_has_lost_all_servers_is_blamed_sooner(void **state)
{
	struct judged judged = judge_total_loss(0);
	assert_ptr_equal(judged_find(&judged, "server-unreachable", "haproxy:lb1"),
			 judged.problems->items);
	judged_done(&judged);
	/* That second may have begun a moment ago. */
	judged = judge_total_loss(900);
	assert_no_problem(&judged, "server-unreachable");
	judged_done(&judged);
}

static struct judged judge_redis(const char *second)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "redis", "a", "UP")->numbers[HAP_LASTCHG] = 30;
	builder_row(b, HAP_SERVER, "redis", "b", second)->numbers[HAP_LASTCHG] = 30;
	builder_row(b, HAP_SERVER, "redis", "c", "DOWN")->texts[HAP_LAST_CHK] =
		"at step 5 of tcp-check (expect string 'role:master')";
	builder_row(b, HAP_BACKEND, "redis", "BACKEND", "UP")->numbers[HAP_HRSP_5XX] = -1;
	return judged_build(b);
}

static void two_primaries_take_writes(void **state)
{
	struct judged judged = judge_redis("UP");
	assert_int_equal(judged_find(&judged, "two-writers", "redis")->severity, SEVERITY_CRITICAL);
	judged_done(&judged);
	judged = judge_redis("DOWN");
	assert_no_problem(&judged, "two-writers");
	judged_done(&judged);
}

static void a_replica_takes_writes_until_it_is_marked_down(void **state)
{
	for (int64_t sessions = 0; sessions <= 1; sessions++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "redis", "a", "UP")->numbers[HAP_LASTCHG] = 30;
		struct hap_row *replica = builder_row(b, HAP_SERVER, "redis", "b", "UP 3/5");
		replica->numbers[HAP_LASTCHG] = 30;
		replica->numbers[HAP_SCUR] = sessions;
		replica->texts[HAP_CHECK_STATUS] = "L7TOUT";
		replica->texts[HAP_LAST_CHK] =
			"at step 5 of tcp-check (expect string 'role:master')";
		builder_row(b, HAP_BACKEND, "redis", "BACKEND", "UP")->numbers[HAP_HRSP_5XX] = -1;
		struct judged judged = judged_build(b);
		if (sessions == 0)
			assert_no_problem(&judged, "two-writers");
		else
			assert_int_equal(judged_find(&judged, "two-writers", "redis")->severity,
					 SEVERITY_WARNING);
		judged_done(&judged);
	}
}

static void a_replica_takes_writes_until_its_first_check(void **state)
{
	for (int64_t sessions = 0; sessions <= 1; sessions++) {
		char summary[80];
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "redis", "a", "UP")->numbers[HAP_LASTCHG] = 2;
		struct hap_row *replica = builder_row(b, HAP_SERVER, "redis", "b", "UP 1/5");
		replica->numbers[HAP_LASTCHG] = 2;
		replica->numbers[HAP_SCUR] = 0;
		replica->numbers[HAP_STOT] = sessions;
		replica->texts[HAP_CHECK_STATUS] = "INI";
		builder_row(b, HAP_SERVER, "redis", "c", "DOWN")->texts[HAP_LAST_CHK] =
			"at step 5 of tcp-check (expect string 'role:master')";
		builder_row(b, HAP_BACKEND, "redis", "BACKEND", "UP")->numbers[HAP_HRSP_5XX] = -1;
		struct judged judged = judged_build(b);
		assert_judged(&judged, PROBLEM_TWO_WRITERS,
			      sessions == 0 ? SEVERITY_OK : SEVERITY_WARNING, "only a passes");
		assert_string_equal(roles_summary(judged.cluster, judged.cluster->services, summary,
						  sizeof(summary)),
				    "primary a, 1 not checked yet, c down");
		judged_done(&judged);
	}
}

static void add_idle_backend(struct builder *b, const char *name, int64_t idle_s)
{
	builder_row(b, HAP_SERVER, name, "a", "UP");
	struct hap_row *row = builder_row(b, HAP_BACKEND, name, "BACKEND", "UP");
	row->numbers[HAP_SCUR] = 0;
	row->numbers[HAP_STOT] = idle_s < 0 ? 0 : 6000;
	row->numbers[HAP_LASTSESS] = idle_s;
}

/* A VIP was started on node2 20s ago. The HAProxy of each node has been idle for so long; -1: always. */
static struct judged judge_silence(int64_t idle1_s, int64_t idle2_s)
{
	struct builder *b = builder_members("node1", "node2", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, "node2");
	builder_operation(b, builder_history(b, "vip", "node2", 0, 3), "start", 1, 0)
		->last_change.ms = BUILDER_NOW_MS - 20000;
	builder_cib(
		b, "<resources><primitive id='vip' class='ocf' provider='heartbeat' type='IPaddr2'>"
		   "<instance_attributes id='a'><nvpair id='ip' name='ip' value='192.0.2.100'/>"
		   "</instance_attributes></primitive></resources>");
	for (int i = 0; i < 2; i++) {
		const int64_t idle_s = i == 0 ? idle1_s : idle2_s;
		builder_haproxy(b, i == 0 ? "node1" : "node2");
		add_idle_backend(b, "web", idle_s);
	}
	return judged_build(b);
}

static void traffic_stops_with_a_vip_unless_it_has_followed(void **state)
{
	struct judged judged = judge_silence(-1, 21);
	assert_int_equal(judged_find(&judged, "traffic-stopped", "web")->severity,
			 SEVERITY_WARNING);
	judged_done(&judged);

	/* Nothing has arrived at the new node. */
	judged = judge_silence(21, -1);
	assert_int_equal(judged_find(&judged, "traffic-stopped", "web")->severity,
			 SEVERITY_WARNING);
	judged_done(&judged);

	/* The load ended just after the failover. */
	judged = judge_silence(21, 18);
	assert_no_problem(&judged, "traffic-stopped");
	judged_done(&judged);

	/* It had ended before. */
	judged = judge_silence(60, -1);
	assert_no_problem(&judged, "traffic-stopped");
	judged_done(&judged);
}

static void sessions_on_a_database_and_its_backup_are_two_writers(void **state)
{
	static const struct {
		const char *backend, *address;
		int64_t backup_sessions, changed_s, weight;
		enum severity severity;
	} rows[] = {
		{ "mysql", "192.0.2.1:3306", 2, 30, 1, SEVERITY_WARNING },
		{ "db_read_write", "192.0.2.1:5432", 2, 30, 1, SEVERITY_WARNING },
		{ "mysql_read", "192.0.2.1:3306", 2, 30, 1, SEVERITY_OK },
		{ "ldap", "192.0.2.1:389", 2, 30, 1, SEVERITY_OK },
		{ "mysql", "192.0.2.1:3306", 0, 30, 1, SEVERITY_OK },
		{ "mysql", "192.0.2.1:3306", 2, 1, 1, SEVERITY_OK },
		{ "mysql", "192.0.2.1:3306", 2, 30, 2, SEVERITY_OK }, /* option allbackups */
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		for (int is_backup = 0; is_backup <= 1; is_backup++) {
			struct hap_row *row = builder_row(b, HAP_SERVER, rows[i].backend,
							  is_backup ? "b" : "a", "UP");
			row->texts[HAP_ADDR] = rows[i].address;
			row->numbers[HAP_BCK] = is_backup;
			row->numbers[HAP_WEIGHT] = 1;
			row->numbers[HAP_SCUR] = is_backup ? rows[i].backup_sessions : 9;
			row->numbers[HAP_LASTCHG] = rows[i].changed_s;
		}
		builder_row(b, HAP_BACKEND, rows[i].backend, "BACKEND", "UP")->numbers[HAP_WEIGHT] =
			rows[i].weight;
		struct judged judged = judged_build(b);
		assert_judged(&judged, PROBLEM_TWO_WRITERS, rows[i].severity,
			      "a and b: sessions stayed open");
		judged_done(&judged);
	}
}

static void
a_server_that_one_node_misses_is_tried_from_there_unless_its_address_differs(void **state)
{
	static const struct {
		const char *address;
		int32_t check_port;
		const char *why, *command;
	} rows[] = {
		{ "192.0.2.1:80", 0, "probably filtered", "ssh lb1 nc -zvw3 192.0.2.1 80" },
		{ "192.0.2.1:80", 9200, "probably filtered", "ssh lb1 nc -zvw3 192.0.2.1 9200" },
		{ "192.0.2.7:80", 0, "192.0.2.7:80 instead of 192.0.2.1:80", "holter review" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("lb1", "lb2", NULL);
		builder_haproxy(b, "lb1");
		struct hap_row *row = builder_row(b, HAP_SERVER, "web", "a", "DOWN");
		row->texts[HAP_ADDR] = rows[i].address;
		row->texts[HAP_CHECK_STATUS] = "L4TOUT";
		row->numbers[HAP_LASTCHG] = 30;
		builder_server_state(b, row, 0)->check_port = rows[i].check_port;
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
		builder_haproxy(b, "lb2");
		builder_row(b, HAP_SERVER, "web", "a", "UP")->texts[HAP_ADDR] = "192.0.2.1:80";
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct judged judged = judged_build(b);
		assert_mentions(problem_command(assert_judged(&judged, PROBLEM_SERVER_UNREACHABLE,
							      SEVERITY_CRITICAL, rows[i].why)),
				rows[i].command);
		judged_done(&judged);
	}
}

/* lb1 misses a server that lb2 has reached all along. */
static struct builder *one_misses(const char *status, const char *result)
{
	struct builder *b = builder_members("lb1", "lb2", "lb3", NULL);
	builder_haproxy(b, "lb1");
	struct hap_row *row = builder_row(b, HAP_SERVER, "web", "a", "DOWN");
	row->texts[HAP_ADDR] = "192.0.2.1:80";
	row->texts[HAP_CHECK_STATUS] = status;
	row->texts[HAP_LAST_CHK] = result;
	row->numbers[HAP_LASTCHG] = 30;
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
	builder_haproxy(b, "lb2");
	builder_row(b, HAP_SERVER, "web", "a", "UP")->texts[HAP_ADDR] = "192.0.2.1:80";
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	return b;
}

static void a_host_without_source_ports_is_not_behind_a_firewall(void **state)
{
	struct judged judged = judged_build(one_misses(
		"L4CON",
		"Out of local source ports on the system (Cannot assign requested address)"));
	const struct problem *p = assert_judged(&judged, PROBLEM_SERVER_UNREACHABLE,
						SEVERITY_CRITICAL, "Out of local source ports");
	assert_null(strstr(p->text, "filtered"));
	assert_steps(p, "stop-interference");
	judged_done(&judged);
}

static void the_last_haproxy_to_see_a_server_return_is_not_cut_off(void **state)
{
	for (int64_t up_s = 1; up_s <= 10; up_s += 9) {
		struct builder *b = one_misses("L4TOUT", NULL);
		builder_haproxy(b, "lb3");
		struct hap_row *row = builder_row(b, HAP_SERVER, "web", "a", "UP");
		row->texts[HAP_ADDR] = "192.0.2.1:80";
		row->numbers[HAP_LASTCHG] = up_s;
		row->numbers[HAP_CHKDOWN] = 1;
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct judged judged = judged_build(b);
		assert_int_equal(judge_first(&judged, PROBLEM_SERVER_UNREACHABLE) != NULL,
				 up_s == 10);
		judged_done(&judged);
	}
}

/* The traffic of "web" stopped on node1 when the VIP moved to node2, 20s ago. */
static void traffic_has_not_stopped_at_a_vip_that_other_clients_reach(void **state)
{
	for (int is_reached = 0; is_reached <= 1; is_reached++) {
		struct builder *b = builder_members("node1", "node2", NULL);
		struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "front", NULL);
		builder_run(
			b,
			builder_resource(b, group, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
			PCMK_ROLE_STARTED, "node2");
		builder_run(
			b, builder_resource(b, group, PCMK_PRIMITIVE, "haproxy", "systemd:haproxy"),
			PCMK_ROLE_STARTED, "node2");
		builder_operation(b, builder_history(b, "vip", "node2", 0, 3), "start", 1, 0)
			->last_change.ms = BUILDER_NOW_MS - 20000;
		builder_cib(b, "<resources><group id='front'><primitive id='vip' class='ocf' "
			       "provider='heartbeat' type='IPaddr2'><instance_attributes "
			       "id='a'><nvpair id='b' name='ip' "
			       "value='192.0.2.100'/></instance_attributes></primitive><primitive "
			       "id='haproxy' class='systemd' type='haproxy'/></group></resources>");
		builder_haproxy(b, "node1");
		add_idle_backend(b, "web", 21);
		builder_haproxy(b, "node2");
		add_idle_backend(b, "web", -1);
		add_idle_backend(b, "api", is_reached ? 1 : -1);
		struct judged judged = judged_build(b);
		assert_judged(&judged, PROBLEM_TRAFFIC_STOPPED,
			      is_reached ? SEVERITY_OK : SEVERITY_WARNING, "vip started on node2");
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_server_that_rejects_everything_stands_out_until_it_recovers),
		cmocka_unit_test(late_responses_are_compared_with_the_peers_earlier_ones),
		cmocka_unit_test(a_client_that_sticks_to_one_server_is_not_its_fault),
		cmocka_unit_test(uneven_healthy_traffic_is_no_alarm),
		cmocka_unit_test(a_server_is_down_from_one_haproxy_only),
		cmocka_unit_test(two_primaries_take_writes),
		cmocka_unit_test(a_replica_takes_writes_until_it_is_marked_down),
		cmocka_unit_test(a_replica_takes_writes_until_its_first_check),
		cmocka_unit_test(traffic_stops_with_a_vip_unless_it_has_followed),
		cmocka_unit_test(a_haproxy_that_has_lost_all_servers_is_blamed_sooner),
		cmocka_unit_test(sessions_on_a_database_and_its_backup_are_two_writers),
		cmocka_unit_test(
			a_server_that_one_node_misses_is_tried_from_there_unless_its_address_differs),
		cmocka_unit_test(a_host_without_source_ports_is_not_behind_a_firewall),
		cmocka_unit_test(the_last_haproxy_to_see_a_server_return_is_not_cut_off),
		cmocka_unit_test(traffic_has_not_stopped_at_a_vip_that_other_clients_reach),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
