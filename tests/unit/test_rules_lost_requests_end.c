/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Failed requests over time: when a loss is over, and when a database is blamed for it. */

#include <stdio.h>
#include <string.h>

#include "diagnosis/changes/history.h"
#include "report/tables/list.h"
#include "report/tables/paths.h"
#include "support/built.h"
#include "support/plane.h"
#include "support/test.h"

#define RATE   20 /* requests per poll */
#define POLL_S 2

/* Per poll. */
struct traffic {
	int64_t refused;
	int64_t retried;
	int64_t errors;
	int64_t other_errors; /* of a second service, if the watch has one */
	bool is_database_down;
};

struct watch {
	struct history *history;
	struct traffic total;
	int64_t polls;
	bool has_other;
	struct built built;
	struct judged judged;
};

static void add_backend(struct builder *b, const char *name, int64_t polls, struct traffic total)
{
	for (int is_backend = 0; is_backend <= 1; is_backend++) {
		struct hap_row *row = is_backend
					      ? builder_row(b, HAP_BACKEND, name, "BACKEND", "UP")
					      : builder_row(b, HAP_SERVER, name, "a", "UP");
		int64_t *numbers = row->numbers;
		numbers[HAP_STOT] = numbers[HAP_REQ_TOT] = polls * RATE;
		numbers[HAP_HRSP_2XX] = polls * RATE - total.errors - total.refused;
		numbers[HAP_HRSP_5XX] = total.errors + (is_backend ? total.refused : 0);
		numbers[HAP_ECON] = total.refused;
		numbers[HAP_WRETR] = total.retried;
		numbers[HAP_BOUT] = polls * 1000;
	}
}

static void poll_once(struct watch *w, struct traffic traffic)
{
	if (w->polls++ > 0)
		built_done(&w->built);
	w->total.refused += traffic.refused;
	w->total.retried += traffic.retried;
	w->total.errors += traffic.errors;
	w->total.other_errors += traffic.other_errors;

	struct builder *b = builder_new();
	const char *database = traffic.is_database_down ? "DOWN" : "UP";
	builder_haproxy(b, "lb")->uptime_s += w->polls * POLL_S;
	add_backend(b, "api", w->polls, w->total);
	if (w->has_other)
		add_backend(b, "other", w->polls,
			    (struct traffic){ .errors = w->total.other_errors });
	builder_row(b, HAP_SERVER, "mysql", "b", database);
	builder_row(b, HAP_BACKEND, "mysql", "BACKEND", database);
	w->built = built_new(b);

	const int64_t now_ms = BUILDER_NOW_MS + w->polls * POLL_S * 1000;
	w->built.snapshot->sources[0].status.confirmed_ms = now_ms;
	history_observe(w->history, w->built.cluster, now_ms);
	w->built.problems = problems_judge(w->built.cluster, w->history, now_ms, NULL);
	history_note(w->history, w->built.problems, now_ms);
	w->judged = (struct judged){ w->built.cluster, w->built.problems };
}

static void play(struct watch *w, int seconds, struct traffic traffic)
{
	for (int s = 0; s < seconds; s += POLL_S)
		poll_once(w, traffic);
}

static struct watch watch_new(void)
{
	struct watch w = { .history = history_new() };
	play(&w, 4, (struct traffic){ 0 });
	return w;
}

static void watch_done(struct watch *w)
{
	built_done(&w->built);
	history_free(w->history);
}

static const struct problem *problem(const struct watch *w, const char *code)
{
	return judged_find(&w->judged, code, "api");
}

static void retries_are_over_once_they_stop(void **state)
{
	struct watch w = watch_new();
	play(&w, 20, (struct traffic){ .retried = 10 });
	assert_false(problem(&w, "connections-retried")->over);
	play(&w, 4, (struct traffic){ 0 });
	assert_false(problem(&w, "connections-retried")->over);
	play(&w, 2, (struct traffic){ 0 });
	assert_true(problem(&w, "connections-retried")->over);
	play(&w, 2, (struct traffic){ .retried = 10 });
	assert_false(problem(&w, "connections-retried")->over);
	watch_done(&w);
}

static void a_loss_stays_over_when_another_begins(void **state)
{
	struct watch w = watch_new();
	play(&w, 10, (struct traffic){ .refused = 10 });
	play(&w, 10, (struct traffic){ 0 });
	assert_string_equal(problem(&w, "servers-refuse")->statement.then,
			    "requests are succeeding again");
	play(&w, 10, (struct traffic){ .errors = 10 });
	assert_true(problem(&w, "servers-refuse")->over);
	assert_string_equal(problem(&w, "servers-refuse")->statement.then, "this has stopped");
	assert_int_equal(w.judged.problems->items[0].id, PROBLEM_APPLICATION_ERRORS);
	watch_done(&w);
}

static void a_database_is_blamed_despite_errors_that_had_ended(void **state)
{
	struct watch w = watch_new();
	play(&w, 10, (struct traffic){ .errors = 10 });
	play(&w, 40, (struct traffic){ 0 });
	play(&w, 10, (struct traffic){ .errors = RATE, .is_database_down = true });
	assert_cause(&w.judged, problem(&w, "application-errors"), "backend-down", "mysql");
	watch_done(&w);
}

static void a_database_is_not_blamed_for_errors_that_began_long_before(void **state)
{
	struct watch w = watch_new();
	play(&w, 50, (struct traffic){ .errors = 10 });
	play(&w, 10, (struct traffic){ .errors = 10, .is_database_down = true });
	assert_no_cause(problem(&w, "application-errors"));
	watch_done(&w);
}

/* The state and the share of errors in a row of the Services view. */
static const char *service_row(const struct watch *w, const char *name)
{
	static char text[64];
	char scratch[SCRATCH_SIZE];
	const struct world_cluster wc = { .snapshot = w->built.snapshot,
					  .cluster = w->built.cluster,
					  .problems = w->built.problems,
					  .history = w->history };
	for (size_t i = 0; i < paths_table.count(&wc); i++) {
		if (strcmp(paths_table.key(&wc, i, scratch), name) != 0)
			continue;
		const struct field errors =
			table_column(&paths_table, "errors")->get(&wc, i, 0, scratch);
		snprintf(text, sizeof(text), "%s %d%%",
			 table_column(&paths_table, "state")->get(&wc, i, 0, scratch).text,
			 (int)errors.number);
		return text;
	}
	return "";
}

/* One has lost every request for a while, and the other a part of them for longer. */
static void services_show_no_errors_after_their_recovery(void **state)
{
	struct watch w = { .history = history_new(), .has_other = true };
	w.history->is_continuous = true;
	play(&w, 40, (struct traffic){ 0 });
	play(&w, 10, (struct traffic){ .other_errors = RATE / 2 });
	play(&w, 14, (struct traffic){ .errors = RATE, .other_errors = RATE / 2 });
	assert_string_equal(service_row(&w, "api"), "DOWN 100%");
	assert_string_equal(service_row(&w, "other"), "DEGRADED 50%");
	play(&w, POLL_S, (struct traffic){ 0 });
	static const char *const names[] = { "api", "other" };
	bool is_up[ARRAY_SIZE(names)] = { false };
	for (int s = 0; s < 150; s += POLL_S) {
		for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
			const char *row = service_row(&w, names[i]);
			is_up[i] |= strcmp(row, "UP 0%") == 0;
			assert_string_equal(row, is_up[i] ? "UP 0%" : "RECOVERING 0%");
			assert_true(is_up[i] || s < 30);
		}
		poll_once(&w, (struct traffic){ 0 });
	}
	watch_done(&w);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(retries_are_over_once_they_stop),
		cmocka_unit_test(a_loss_stays_over_when_another_begins),
		cmocka_unit_test(services_show_no_errors_after_their_recovery),
		cmocka_unit_test(a_database_is_blamed_despite_errors_that_had_ended),
		cmocka_unit_test(a_database_is_not_blamed_for_errors_that_began_long_before),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
