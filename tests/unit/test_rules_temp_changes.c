/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A server that holter took out of rotation a minute ago, and has not put back. */

#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "support/judge.h"
#include "support/next_steps.h"
#include "support/remedies.h"
#include "support/test.h"

#define UNIT(state, since) \
	"service 10.0.0.2:80\nfound noted\nunit web.service\nstate " state "\nsince " since "\n"
#define BEFORE  "1763999000000"
#define AFTER   "1763999990000"
#define READY   "do server-ready web/node2 (low)"
#define RESTART "do service-restart web/node2 (low); "

static void a_server_goes_back_only_after_its_fault_was_dealt_with(void **state)
{
	static const struct {
		enum temp_change_reason reason;
		const char *units, *why, *steps;
	} rows[] = {
		{ TEMP_CHANGE_SERVER_FAILED, UNIT("active running", BEFORE),
		  "has not been restarted", RESTART READY },
		{ TEMP_CHANGE_SERVER_FAILED, UNIT("active running", AFTER), "has been restarted",
		  READY },
		{ TEMP_CHANGE_SERVER_FAILED, "", "has not been restarted", "other; " READY },
		{ TEMP_CHANGE_NODE_DOWN, "", "the node is back", READY },
		{ TEMP_CHANGE_UNFINISHED, UNIT("failed failed", AFTER), "did not finish",
		  RESTART READY },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct temp_change change = { .subject = "web/node2",
					      .kind = TEMP_CHANGE_DRAIN,
					      .reason = rows[i].reason,
					      .at_ms = BUILDER_NOW_MS - 60000,
					      .by = "anna" };
		struct history *history = history_new();
		struct judged judged = { 0 };
		struct builder *b = plane_new().b;
		history->temp_changes = (struct temp_changes){ &change, 1 };
		for (size_t k = 0; k < 3; k++)
			builder_row(b, HAP_SERVER, "web", plane_names[k], k == 1 ? "DRAIN" : "UP")
				->texts[HAP_ADDR] = k == 1 ? "10.0.0.2:80" : NULL;
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct snapshot *snapshot = builder_snapshot(b);
		remedies_add_units(snapshot, "node2", rows[i].units);
		judge_poll(&judged, history, snapshot, 0);
		assert_steps(
			assert_judged(&judged, PROBLEM_STOPGAP_LEFT, SEVERITY_WARNING, rows[i].why),
			rows[i].steps);
		assert_cause(&judged, judged_find(&judged, "server-drain", "web/node2"),
			     "stopgap-left", "web/node2");
		judged_done(&judged);
		history_free(history);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_server_goes_back_only_after_its_fault_was_dealt_with),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
