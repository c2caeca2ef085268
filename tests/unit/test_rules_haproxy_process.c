/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Problems of a HAProxy process, besides the states of its servers. */

#include <string.h>

#include "changes/history.h"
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

static void a_certificate_that_has_ended_is_named(void **state)
{
	struct history *history = history_new();
	history_certificate_ended(history, "lb1", "/etc/haproxy/shop.pem", NOW - 3600000);
	struct judged judged = judge_at(history, NOW);
	const struct problem *p =
		judged_find(&judged, "certificate-ended", "/etc/haproxy/shop.pem");
	assert_int_equal(p->severity, SEVERITY_CRITICAL);
	assert_int_equal(p->since_ms, NOW - 3600000);
	assert_non_null(strstr(p->text, "/etc/haproxy/shop.pem has expired: clients refuse"));
	judged_done(&judged);
	history_free(history);
}

static void a_second_process_on_a_port_is_named(void **state)
{
	struct history *history = history_new();
	history_rival(history, "lb1", 4711, 443);
	struct judged judged = judge_at(history, NOW);
	const struct problem *p = judged_find(&judged, "port-shared", "lb1");
	assert_non_null(strstr(p->text, "process 4711 is also listening on port 443"));
	assert_string_equal(p->command, "ss -ltnp 'sport = :443'");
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

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_certificate_that_has_ended_is_named),
		cmocka_unit_test(a_second_process_on_a_port_is_named),
		cmocka_unit_test(unresolved_names_are_reported_after_a_minute),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
