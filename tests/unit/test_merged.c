/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Backends and servers, merged across HAProxy instances. */

#include "base/attr.h"
#include "model/merged.h"
#include "report/tables/services.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/judge.h"
#include "support/recorded.h"
#include "support/site.h"
#include "support/test.h"

static void add_server(struct builder *b, const char *name, const char *status, const char *address)
{
	builder_row(b, HAP_SERVER, "web", name, status)->texts[HAP_ADDR] = address;
}

static void add_backend(struct builder *b, int64_t rate)
{
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP")->numbers[HAP_RATE] = rate;
}

static struct builder *build_pair(const char *in_lb1, const char *in_lb2)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_FRONTEND, "web", "FRONTEND", "OPEN");
	add_server(b, "n1", "UP", NULL);
	add_server(b, "n2", in_lb1, NULL);
	add_backend(b, 5);
	builder_haproxy(b, "lb2");
	add_server(b, "n2", in_lb2, NULL);
	add_server(b, "n1", "UP", NULL);
	add_backend(b, 7);
	return b;
}

static void a_server_counts_once_by_its_worst_copy(UNUSED void **state)
{
	struct cluster *c = builder_join(build_pair("UP", "DOWN"), NULL, 0);
	assert_int_equal(c->merged.backend_count, 1);
	assert_int_equal(c->merged.rows[0].server_count, 2);
	assert_int_equal(c->merged.servers.total, 2);
	assert_int_equal(merged_count_in_use(&c->merged.servers), 1);
	assert_int_equal(c->nodes[1].servers_once.total, 1);
	assert_int_equal(c->nodes[1].servers_once.by_use[SERVER_DOWN], 1);
	assert_string_equal(c->proxies[c->merged.rows[2].worst].instance, "lb2");
	assert_int_equal(merged_sum(c, &c->merged.rows[0], HAP_RATE), 12);
	assert_int_equal(merged_sum(c, &c->merged.rows[0], HAP_COMP_IN), -1);
	assert_null(merged_row_of(c, 0));
	cluster_free(c);
}

static void an_haproxy_that_has_stopped_responding_counts_only_if_all_have(UNUSED void **state)
{
	for (size_t lost = 1; lost <= 2; lost++) {
		struct snapshot *snapshot = builder_snapshot(build_pair("UP", "DOWN"));
		for (size_t i = 1; i <= lost; i++)
			snapshot->sources[snapshot->source_count - i].status.state = FETCH_FAILED;
		struct cluster *c = recorded_cluster(snapshot);
		assert_int_equal(c->merged.servers.by_use[SERVER_DOWN], lost - 1);
		assert_int_equal(merged_sum(c, &c->merged.rows[0], HAP_RATE), lost == 1 ? 5 : 12);
		cluster_free(c);
	}
}

static void servers_are_the_same_by_their_host_and_not_by_their_name(UNUSED void **state)
{
	struct builder *b = builder_members("n1", NULL);
	builder_haproxy(b, "lb1");
	add_server(b, "s1", "UP", "192.0.2.1:80");
	add_server(b, "s2", "UP", "192.0.2.2:80");
	add_backend(b, 0);
	builder_haproxy(b, "lb2");
	add_server(b, "s1", "UP", "192.0.2.3:80");
	add_server(b, "other", "UP", "192.0.2.2:80");
	add_backend(b, 0);
	struct cluster *c = builder_join(b, NULL, 0);
	assert_int_equal(c->merged.servers.total, 3);
	assert_ptr_not_equal(merged_row_of(c, 3), merged_row_of(c, 0));
	assert_ptr_equal(merged_row_of(c, 4), merged_row_of(c, 1));
	cluster_free(c);
}

static void a_merged_row_has_the_sessions_of_all_old_processes(void **state)
{
	static const char old[] = "haproxy-pid 1\nold-haproxy 1 1\nold-peer 10.0.0.6 81 1\n";
	struct builder *b = builder_new();
	for (int i = 0; i < 2; i++) {
		builder_haproxy(b, i == 0 ? "lb1" : "lb2")->node = i == 0 ? "n1" : "n2";
		struct hap_row *server = builder_row(b, HAP_SERVER, "web", "s1", "UP");
		server->texts[HAP_ADDR] = "10.0.0.6:81";
		server->numbers[HAP_SCUR] = 1 + i;
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP")->numbers[HAP_SCUR] = 1 + i;
	}
	struct judged j = judge_snapshot(site_snapshot(b, old, old, NULL));
	const struct built built = { .wc = { .snapshot = j.cluster->snapshot,
					     .cluster = j.cluster } };
	assert_string_equal(built_cell(&built, &served_table, 0, "sessions"), "3+2");
	assert_string_equal(built_cell(&built, &served_table, 1, "sessions"), "3+2");
	judged_done(&j);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_merged_row_has_the_sessions_of_all_old_processes),
		cmocka_unit_test(a_server_counts_once_by_its_worst_copy),
		cmocka_unit_test(an_haproxy_that_has_stopped_responding_counts_only_if_all_have),
		cmocka_unit_test(servers_are_the_same_by_their_host_and_not_by_their_name),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
