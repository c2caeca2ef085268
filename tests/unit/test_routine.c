/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Routine work on a server, each kind beside the fault that resembles it. */

#include <stdlib.h>

#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "model/join/join.h"
#include "support/plane.h"
#include "support/test.h"

struct poll {
	int64_t second;
	const char *status;
	int64_t started_s, changed_s; /* when HAProxy and the status did */
	int64_t downs, failed_checks, sessions;
};

static struct cluster *cluster_at(const struct poll *poll, int64_t now_ms)
{
	struct builder *b = builder_new();
	struct hap_info *info = builder_haproxy(b, "lb");
	info->pid = 100 + poll->started_s;
	info->uptime_s = poll->second - poll->started_s;
	int64_t *numbers = builder_row(b, HAP_SERVER, "api", "web1", poll->status)->numbers;
	numbers[HAP_LASTCHG] = poll->second - poll->changed_s;
	numbers[HAP_CHKDOWN] = poll->downs;
	numbers[HAP_CHKFAIL] = poll->failed_checks;
	numbers[HAP_SCUR] = poll->sessions;
	numbers[HAP_SLIM] = 10;
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].status.confirmed_ms = now_ms;
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	snapshot_unref(snapshot);
	return cluster;
}

static bool reports(struct history *history, struct poll poll, const char *code)
{
	const int64_t now_ms = BUILDER_NOW_MS + poll.second * 1000;
	struct judged judged = { .cluster = cluster_at(&poll, now_ms) };
	history_observe(history, judged.cluster, now_ms);
	judged.problems = problems_judge(judged.cluster, history, now_ms, NULL);
	history_note(history, judged.problems, now_ms);
	const bool is_found = judged_index(&judged, code, "api/web1") != PROBLEM_NO_CAUSE;
	judged_done(&judged);
	return is_found;
}

static struct history *save_and_load(struct history *history)
{
	char *data = NULL;
	size_t len;
	struct error err;
	FILE *out = open_memstream(&data, &len);
	assert_true(file_history_save(history, "site", out));
	fclose(out);
	history_free(history);
	assert_true(file_history_load(data, len, "site", &history, &err));
	free(data);
	return history;
}

/* Whether the second of two checks with a state file reports a problem. */
static bool next_check_reports(struct poll first, struct poll second, const char *code)
{
	struct history *history = history_new();
	assert_false(reports(history, first, code));
	history = save_and_load(history);
	const bool is_found = reports(history, second, code);
	history_free(history);
	return is_found;
}

static void a_state_file_keeps_the_steps_of_a_deploy(void **state)
{
	static const struct poll polls[] = { { .second = 10, .status = "UP" },
					     { .second = 20, .status = "DRAIN", .changed_s = 15 },
					     { .second = 30, .status = "UP", .changed_s = 25 } };
	struct history *history = history_new();
	for (size_t i = 0; i < ARRAY_SIZE(polls); i++) {
		assert_false(reports(history, polls[i], "drain-lost"));
		history = save_and_load(history);
	}
	const struct hap_row server = { .type = HAP_SERVER, .proxy = "api", .name = "web1" };
	const struct history_row *row = history_row_find(history, "lb", &server);
	assert_int_equal(row->drained_ms, BUILDER_NOW_MS + 20000);
	assert_int_equal(row->readied_ms, BUILDER_NOW_MS + 30000);
	history_free(history);
}

static void only_failed_checks_make_a_server_flap(void **state)
{
	const struct poll first = { .second = 100, .status = "UP", .downs = 2, .failed_checks = 9 };
	struct poll second = first;
	second.second += 60;
	second.downs += 3;
	assert_false(next_check_reports(first, second, "server-flapping"));
	second.failed_checks += 3;
	assert_true(next_check_reports(first, second, "server-flapping"));
}

static void maintenance_is_lost_only_if_the_reload_ended_it(void **state)
{
	static const struct {
		const char *status;
		int64_t changed_s, failures;
		bool is_lost;
	} rows[] = {
		{ "MAINT", 130, 0, true },
		{ "MAINT", 20, 0, true }, /* an outdated server-state-file */
		{ "MAINT", 150, 1, true }, /* it has been down since */
		{ "MAINT", 110, 0, false },
		{ "DRAIN", 150, 0, false },
		{ "MAINT (resolution)", 130, 0, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct poll first = { .second = 100,
					    .status = rows[i].status,
					    .changed_s = 90 };
		const struct poll second = { .second = 160,
					     .status = "UP",
					     .started_s = 130,
					     .changed_s = rows[i].changed_s,
					     .downs = rows[i].failures,
					     .failed_checks = rows[i].failures };
		assert_int_equal(next_check_reports(first, second, "drain-lost"), rows[i].is_lost);
	}
}

static void a_full_server_is_a_problem_once_that_lasts(void **state)
{
	struct history *history = history_new();
	history->is_continuous = true;
	for (int64_t s = 0; s <= 32; s += 2) {
		const struct poll poll = { .second = s,
					   .status = "UP",
					   .sessions = s == 4 || s >= 20 ? 10 : 0 };
		assert_int_equal(reports(history, poll, "sessions-near-limit"), s >= 30);
	}
	history_free(history);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_state_file_keeps_the_steps_of_a_deploy),
		cmocka_unit_test(only_failed_checks_make_a_server_flap),
		cmocka_unit_test(maintenance_is_lost_only_if_the_reload_ended_it),
		cmocka_unit_test(a_full_server_is_a_problem_once_that_lasts),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
