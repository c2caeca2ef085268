/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a backend has left, and why it is down. */

#include <string.h>

#include "base/attr.h"
#include "support/judge.h"
#include "support/test.h"

/* One letter for each server: U up, D down, M in maintenance, R draining, A drained by its agent. A small letter is a backup. */
static struct judged judge_servers(const char *letters, int64_t backend_weight)
{
	static const char *const names[] = { "a", "b", "c", "d" };
	static const char *const states[] = {
		['U'] = "UP",    ['u'] = "UP",    ['D'] = "DOWN",         ['d'] = "DOWN",
		['M'] = "MAINT", ['R'] = "DRAIN", ['A'] = "DRAIN (agent)"
	};
	struct builder *b = builder_new();
	builder_haproxy(b, "lb");
	for (size_t i = 0; i < ARRAY_SIZE(names) && letters[i] != '\0'; i++) {
		struct hap_row *row = builder_row(b, HAP_SERVER, "web", names[i],
						  states[(unsigned char)letters[i]]);
		row->numbers[HAP_BCK] = letters[i] >= 'a';
		row->numbers[HAP_WEIGHT] = 1;
	}
	builder_row(b, HAP_BACKEND, "web", "BACKEND",
		    strpbrk(letters, "Uu") == NULL ? "DOWN" : "UP")
		->numbers[HAP_WEIGHT] = backend_weight;
	return judged_build(b);
}

static void a_degraded_backend_says_what_is_left(void **state)
{
	static const struct {
		const char *servers;
		int64_t weight;
		const char *left, *effect;
	} rows[] = {
		{ "DUU", 2, NULL, "2 of 3 servers" },
		{ "DUu", 1, "one server and one backup", "and a backup server" },
		{ "DUuu", 1, "one server and 2 backups", "and backup servers" },
		{ "Du", 1, "only a backup server", "on a backup server" },
		{ "Duu", 1, "only a backup server", "on backup servers" },
		{ "Duu", 2, "2 backup servers are handling", "on backup servers" },
		{ "duu", 1, NULL, "2 of 3 servers" },
		{ "ddu", 1, "only one left", "1 of 3 servers" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judged judged = judge_servers(rows[i].servers, rows[i].weight);
		const struct problem *p = judged_find(&judged, "backend-degraded", "web");
		assert_mentions(p->statement.why, rows[i].left);
		assert_mentions(p->effect->state, rows[i].effect);
		judged_done(&judged);
	}
}

static void a_backend_is_down_on_purpose_only_if_an_operator_took_all_servers_out(void **state)
{
	static const struct {
		const char *servers, *why;
		bool by_person;
	} rows[] = {
		{ "MM", "all 2 servers are in maintenance", true },
		{ "MR", "out of rotation", true },
		{ "AA", "agent checks", false },
		{ "MD", "no server is available", false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct judged judged = judge_servers(rows[i].servers, 0);
		assert_int_equal(
			assert_judged(&judged, PROBLEM_BACKEND_DOWN, SEVERITY_CRITICAL, rows[i].why)
				->by_person,
			rows[i].by_person);
		judged_done(&judged);
	}
}

static void a_failed_check_shows_whether_the_server_refuses_and_how_to_go_on(void **state)
{
	static const struct {
		const char *check, *result;
		int64_t code;
		bool refuses;
		const char *command;
	} rows[] = {
		{ "L4TOUT", "", -1, false, "nc -zvw3 192.0.2.1 80" },
		{ "L4CON", "Connection refused", -1, true, "ss -ltnp sport = :80" },
		{ "L7STS", "Not Found", 404, true, "curl -i http://192.0.2.1:80/" },
		{ "L7STS", "unblock with 'mysqladmin flush-hosts'", 1129, true,
		  "mysqladmin flush-hosts" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		struct hap_row *row = builder_row(b, HAP_SERVER, "web", "a", "DOWN");
		row->texts[HAP_ADDR] = "192.0.2.1:80";
		row->texts[HAP_CHECK_STATUS] = rows[i].check;
		row->texts[HAP_LAST_CHK] = rows[i].result;
		row->numbers[HAP_CHECK_CODE] = rows[i].code;
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "DOWN");
		struct judged judged = judge_snapshot(builder_snapshot(b));
		const struct problem *p = judged_find(&judged, "backend-down", "web");
		assert_int_equal(p->servers_refuse, rows[i].refuses);
		assert_mentions(problem_command(p), rows[i].command);
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_degraded_backend_says_what_is_left),
		cmocka_unit_test(
			a_backend_is_down_on_purpose_only_if_an_operator_took_all_servers_out),
		cmocka_unit_test(a_failed_check_shows_whether_the_server_refuses_and_how_to_go_on),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
