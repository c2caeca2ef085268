/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Texts of an action that are assembled from parts. */

#include "actions/commands/plan.h"
#include "actions/interruption/forecast.h"
#include "actions/sandbox/preview.h"
#include "actions/summary.h"
#include "support/test.h"

static void only_a_socket_step_names_its_haproxy(void **state)
{
	char text[128];
	const struct step drain = { .kind = STEP_SOCKET, .text = "drain web/n1", .instance = "lb" };
	const struct step stop = { .kind = STEP_TOOL, .text = "stop web" };
	assert_string_equal(plan_step_text(&drain, text, sizeof(text)),
			    "drain web/n1 (HAProxy lb)");
	assert_string_equal(plan_step_text(&stop, text, sizeof(text)), "stop web");
}

static void two_interruptions_share_a_verb_only_if_it_fits_both(void **state)
{
	struct interruption items[] = {
		{ .title = "web", .span = { .most_ms = 42000 } },
		{ .title = "batch", .span = { .most_ms = 21000 } },
	};
	struct plan plan = { .arena = arena_new() };
	const struct preview preview = { .forecast = { .items = items, .count = 2 } };
	assert_string_equal(summary_interruptions(&plan, &preview),
			    "web is down for up to 42s (no timings yet); batch for up to 21s");
	items[0] = (struct interruption){
		.title = "db",
		.leader = true,
		.known = true,
		.span = { .least_ms = 20000, .likely_ms = 60000, .most_ms = 180000 },
	};
	assert_string_equal(
		summary_interruptions(&plan, &preview),
		"db accepts no writes for about 60s (20s to 3m); batch is down for up to 21s");
	arena_free(plan.arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_socket_step_names_its_haproxy),
		cmocka_unit_test(two_interruptions_share_a_verb_only_if_it_fits_both),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
