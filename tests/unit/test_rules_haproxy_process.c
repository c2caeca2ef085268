/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Problems of a HAProxy process, besides the states of its servers. */

#include <string.h>

#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "support/judge.h"
#include "support/plane.h"
#include "support/test.h"

#define NOW BUILDER_NOW_MS

static struct judged judge_at(struct history *history, int64_t now_ms)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	builder_row(b, HAP_SERVER, "web", "s1", "UP");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct judged judged = { .cluster = builder_join(b, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, history, now_ms, NULL);
	history_note(history, judged.problems, now_ms);
	return judged;
}

static void a_second_process_on_a_port_is_named(void **state)
{
	struct history *history = history_new();
	history_duplicate_haproxy(history, "lb1", 4711, 443);
	struct judged judged = judge_at(history, NOW);
	const struct problem *p = judged_find(&judged, "port-shared", "lb1");
	assert_non_null(strstr(p->text, "process 4711 is also listening on port 443"));
	assert_string_equal(problem_command(p), "ss -ltnp 'sport = :443'");
	judged_done(&judged);
	history_free(history);
}

/* A name may be unresolved for a moment. */
static void unresolved_names_are_reported_after_a_minute(void **state)
{
	struct history *history = history_new();
	struct history_instance *kept = history_instance_add(history, "lb1");
	for (int64_t ms = 0; ms <= 60000; ms += 30000) {
		kept->unresolved = (struct history_tally){ 7, NOW + ms };
		struct judged judged = judge_at(history, NOW + ms);
		bool told = judged_index(&judged, "names-not-resolved", "lb1") != PROBLEM_NO_CAUSE;
		assert_int_equal(told, ms == 60000);
		judged_done(&judged);
	}
	history_free(history);
}

static void the_limit_that_a_process_has_reached_is_named(void **state)
{
	static const struct {
		int64_t connections, connection_rate, session_rate;
		enum problem_code id;
		const char *text;
	} rows[] = {
		{ 100, 5, 5, PROBLEM_HAPROXY_FULL, "maxconn is 100" },
		{ 5, 50, 5, PROBLEM_HAPROXY_LIMITED, "maxconnrate" },
		{ 5, 5, 50, PROBLEM_HAPROXY_LIMITED, "maxsessrate" },
		{ 5, 49, 5, PROBLEM_HAPROXY_LIMITED, "maxconnrate" },
		{ 5, 48, 48, PROBLEM_HAPROXY_LIMITED, NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		p.balancer->max_connections = 100;
		p.balancer->numbers[HAP_PROCESS_CONNRATELIMIT] =
			p.balancer->numbers[HAP_PROCESS_SESSRATELIMIT] = 50;
		p.balancer->connections = rows[i].connections;
		p.balancer->connection_rate = rows[i].connection_rate;
		p.balancer->session_rate = rows[i].session_rate;
		struct judged judged = judged_build(p.b);
		const struct problem *found = judge_first(&judged, rows[i].id);
		assert_mentions(found == NULL ? NULL : found->text, rows[i].text);
		judged_done(&judged);
	}
}

static void servers_that_fail_in_rotation_pass_their_check_or_have_none(void **state)
{
	static const struct {
		const char *status, *text;
	} rows[] = { { "UP", "pass" }, { "no check", "no health check" } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		int64_t *numbers = builder_row(b, HAP_SERVER, "web", "a", rows[i].status)->numbers;
		numbers[HAP_STOT] = numbers[HAP_HRSP_5XX] = 50;
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct judged judged = judged_build(b);
		const struct problem *server =
			judged_find(&judged, "server-fails-requests", "web/a");
		assert_cause(&judged, server, "server-fails-requests", "web");
		assert_mentions(server->text, rows[i].text);
		assert_judged(&judged, PROBLEM_SERVER_FAILS_REQUESTS, SEVERITY_CRITICAL,
			      rows[i].text);
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_second_process_on_a_port_is_named),
		cmocka_unit_test(unresolved_names_are_reported_after_a_minute),
		cmocka_unit_test(the_limit_that_a_process_has_reached_is_named),
		cmocka_unit_test(servers_that_fail_in_rotation_pass_their_check_or_have_none),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
