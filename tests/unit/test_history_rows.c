/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is kept of HAProxy's rows: taken in by slices, found, and forgotten. */

#include <stdio.h>
#include <stdlib.h>

#include "base/attr.h"
#include "diagnosis/changes/diff.h"
#include "diagnosis/changes/history.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "support/builder.h"
#include "support/recorded.h"
#include "support/test.h"

#define NOW  BUILDER_NOW_MS
#define MANY 200

/* Two HAProxies with more servers than a slice looks at; the second one is as it was, or reloaded at the second
 * moment. */
static struct cluster *many_rows(int moment)
{
	static char names[MANY][16];
	static const char *const instances[] = { "lb1", "lb2" };
	struct builder *b = builder_new();
	for (size_t k = 0; k < 2; k++) {
		builder_haproxy(b, instances[k])->pid = k == 1 ? 7 + moment : 7;
		for (int i = 0; i < MANY; i++) {
			snprintf(names[i], sizeof(names[i]), "s%d", i);
			struct hap_row *row =
				builder_row(b, HAP_SERVER, "api", names[i],
					    moment == 1 && i % 7 == 0 ? "DOWN" : "UP");
			row->numbers[HAP_STOT] = 100 * i + moment * i;
			row->numbers[HAP_SCUR] = i;
		}
	}
	struct snapshot *snapshot = builder_snapshot(b);
	for (size_t k = 0; k < snapshot->source_count; k++)
		snapshot->sources[k].status.confirmed_ms = NOW + moment * 1000;
	return recorded_cluster(snapshot);
}

/* Returns how many slices it took. */
static int observe_in_slices(struct history *h, struct cluster *cluster, int64_t now_ms)
{
	struct observation *observation = history_observe_begin(h, cluster, now_ms);
	int turns = 1;
	while (history_observe_step(observation, 0))
		turns++;
	history_observe_end(observation);
	return turns;
}

/* A server with this number of good answers and of errors. */
static struct cluster *answering(int64_t well, int64_t errors, int64_t at_ms)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb")->pid = 7;
	struct hap_row *row = builder_row(b, HAP_SERVER, "api", "a", "UP");
	row->numbers[HAP_HRSP_2XX] = well;
	row->numbers[HAP_HRSP_5XX] = errors;
	row = builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	row->numbers[HAP_REQ_TOT] = well + errors;
	row->numbers[HAP_HRSP_5XX] = errors;
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].status.confirmed_ms = at_ms;
	return recorded_cluster(snapshot);
}

/* The same, as the next program has it from a file. */
static struct history *stored(struct history *h)
{
	char *data = NULL;
	size_t len;
	struct history *back = NULL;
	struct error err;
	FILE *out = open_memstream(&data, &len);
	assert_true(file_history_save(h, "lab", out));
	fclose(out);
	assert_true(file_history_load(data, len, "lab", &back, &err));
	free(data);
	history_free(h);
	return back;
}

static void check_segments(bool by_file)
{
	static const struct {
		int64_t at_s, well, errors, span_s, all_lately, errors_lately;
	} moments[] = {
		{ 0, 10000, 5000, 0, 0, 0 }, /* those of twelve days */
		{ 120, 10100, 5000, 120, 100, 0 },   { 300, 10200, 5004, 300, 204, 4 },
		{ 600, 10300, 5104, 300, 200, 100 }, /* the share has changed */
		{ 660, 5, 1, 300, 200, 100 }, /* the counters began anew */
	};
	struct history *h = history_new();
	for (size_t i = 0; i < ARRAY_SIZE(moments); i++) {
		int64_t at_ms = NOW + moments[i].at_s * 1000;
		struct cluster *cluster = answering(moments[i].well, moments[i].errors, at_ms);
		history_observe(h, cluster, at_ms);
		const struct share_detector *detectors[] = {
			&history_served_proxy(h, cluster, 1).series->failures,
			history_proxy(h, cluster, 0)->trail.detector
		};
		for (size_t k = 0; k < (i == 0 ? 1 : 2); k++) {
			const struct request_sum sum = detectors[k]->verdict.current;
			assert_int_equal(sum.ms, moments[i].span_s * 1000);
			assert_int_equal(sum.all, moments[i].all_lately);
			assert_int_equal(sum.failed, moments[i].errors_lately);
		}
		cluster_free(cluster);
		h = by_file ? stored(h) : h;
	}
	history_free(h);
}

static void errors_are_those_since_the_last_change(void **state)
{
	check_segments(false);
	check_segments(true);
}

static void slices_take_in_the_same(void **state)
{
	struct history *whole = history_new();
	struct history *sliced = history_new();
	for (int moment = 0; moment < 2; moment++) {
		struct cluster *cluster = many_rows(moment);
		history_observe(whole, cluster, NOW + moment * 1000);
		assert_true(observe_in_slices(sliced, cluster, NOW + moment * 1000) > 10);
		cluster_free(cluster);
	}
	assert_int_equal(sliced->rows.count, 2 * MANY);
	for (size_t i = 0; i < 2 * MANY; i++) {
		const struct history_row *a = whole->by_proxy[i];
		const struct history_row *b = sliced->by_proxy[i];
		assert_string_equal(a->name, b->name);
		assert_string_equal(a->instance, b->instance);
		assert_int_equal(a->state, b->state);
		assert_int_equal(a->session_rate, b->session_rate);
		assert_int_equal(a->downs.count, b->downs.count);
		assert_int_equal(a->sessions_total, b->sessions_total);
	}
	assert_int_equal(history_instance(sliced, "lb1")->reloaded_ms, -1);
	assert_int_equal(history_instance(sliced, "lb2")->reloaded_ms, NOW + 1000);
	history_free(whole);
	history_free(sliced);
}

/* Wherever one is dropped, nothing is left of it, and the next one is as if all had been taken in. */
static void an_observation_can_be_dropped(void **state)
{
	struct history *h = history_new();
	struct cluster *first = many_rows(0);
	struct cluster *second = many_rows(1);
	int turns = observe_in_slices(h, first, NOW);
	history_free(h);
	for (int dropped = 0; dropped < turns; dropped++) {
		h = history_new();
		struct observation *observation = history_observe_begin(h, first, NOW);
		for (int turn = 0; turn < dropped; turn++)
			assert_true(history_observe_step(observation, 0));
		history_observe_end(observation);
		history_observe(h, second, NOW + 1000);
		assert_int_equal(h->rows.count, 2 * MANY);
		assert_int_equal(h->by_proxy[0]->state, HAP_STATE_DOWN);
		assert_int_equal(h->by_proxy[2 * MANY - 1]->sessions_total, 101 * (MANY - 1));
		history_free(h);
	}
	cluster_free(first);
	cluster_free(second);
}

/* One of so many servers, with `fresh` new ones before them. */
static struct cluster *shifted(int fresh)
{
	struct builder *b = builder_new();
	builder_haproxy(b, "lb1");
	static const char *const names[] = { "new3", "new2", "new1", "web0",
					     "web1", "web2", "web3", "web4" };
	for (size_t i = (size_t)(3 - fresh); i < ARRAY_SIZE(names); i++)
		builder_row(b, HAP_SERVER, "api", names[i], "UP");
	return builder_join(b, NULL, 0);
}

static void a_row_is_found_in_a_cluster_that_is_not_the_last(void **state)
{
	struct history *h = history_new();
	struct cluster *shown = shifted(0);
	struct cluster *next = shifted(3);
	history_observe(h, shown, NOW);
	history_observe(h, next, NOW + 1000);
	struct history *held = history_copy_rows(h);
	for (size_t i = 0; i < 5; i++) {
		const char *name = shown->proxies[i].row->name;
		assert_string_equal(history_proxy(h, shown, i)->name, name);
		assert_string_equal(history_proxy(held, shown, i)->name, name);
		assert_string_equal(history_proxy(h, next, i + 3)->name, name);
	}
	history_free(held);
	history_free(h);
	/* One that has not seen it yet. */
	h = history_new();
	history_observe(h, shown, NOW);
	assert_null(history_proxy(h, next, 0));
	history_free(h);
	cluster_free(shown);
	cluster_free(next);
}

static void rows_that_are_gone_are_forgotten(void **state)
{
	struct history *h = history_new();
	for (int turn = 0; turn < 50; turn++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb1");
		char names[10][32];
		for (int i = 0; i < 10; i++) {
			snprintf(names[i], sizeof(names[i]), "s%d-%d", turn, i);
			builder_row(b, HAP_SERVER, "api", names[i], "UP");
		}
		struct snapshot *snapshot = builder_snapshot(b);
		struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
		history_observe(h, cluster, NOW + turn);
		assert_string_equal(h->by_proxy[9]->name, names[9]);
		cluster_free(cluster);
		snapshot_unref(snapshot);
	}
	assert_true(h->rows.count < 100);
	assert_int_equal(h->proxy_count, 10);
	history_free(h);
}

/* One of two processes of a HAProxy, whose socket is answered by either. */
static struct cluster *process_at(int64_t process, int64_t pid, int64_t sessions, int64_t now_ms)
{
	struct builder *b = builder_new();
	struct hap_info *info = builder_haproxy(b, "lb1");
	info->pid = pid;
	struct hap_row *row = builder_row(b, HAP_SERVER, "api", "web1", "UP");
	row->numbers[HAP_PID] = process;
	row->numbers[HAP_STOT] = sessions;
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].status.confirmed_ms = now_ms;
	return recorded_cluster(snapshot);
}

static void processes_that_answer_in_turn_are_no_reload(void **state)
{
	static const struct {
		int64_t process;
		int64_t pid;
		int64_t sessions;
		bool reloaded;
	} readings[] = {
		{ 1, 100, 5000, false }, { 2, 101, 70, false }, { 1, 100, 5100, false },
		{ 1, 100, 5200, false }, { 1, 300, 10, true },  { -1, 400, 5, true },
	};
	struct history *h = history_new();
	struct cluster *before = NULL;
	for (int i = 0; i < (int)ARRAY_SIZE(readings); i++) {
		int64_t now_ms = NOW + i * 1000;
		struct event_list events = { 0 };
		struct cluster *now = process_at(readings[i].process, readings[i].pid,
						 readings[i].sessions, now_ms);
		history_observe(h, now, now_ms);
		assert_int_equal(history_instance(h, "lb1")->reloaded_ms,
				 readings[i].reloaded ? now_ms : -1);
		/* Only where one process has answered twice. */
		assert_int_equal(history_proxy(h, now, 0)->session_rate, i == 3 ? 100000 : -1);
		if (before != NULL)
			diff_documents(before, now, NULL, &events);
		assert_int_equal(events.count, readings[i].reloaded ? 1 : 0);
		event_list_done(&events);
		cluster_free(before);
		before = now;
	}
	cluster_free(before);
	history_free(h);
}

static void the_series_seen_longest_ago_are_dropped(void **state)
{
	struct history *h = history_new();
	for (int i = 0; i <= REQUEST_METERS_MAX; i++) {
		char name[16];
		snprintf(name, sizeof(name), "b%d", i);
		request_meters_get(h, HAP_BACKEND, name)->seen_ms =
			i == 7 || i == 9 ? 1 : NOW - 1000;
	}
	struct cluster *cluster = answering(10, 0, NOW);
	history_observe(h, cluster, NOW);
	assert_int_equal(h->meters.count, REQUEST_METERS_MAX);
	assert_null(keyed_find(&h->meters, "backend:b7"));
	assert_null(keyed_find(&h->meters, "backend:b9"));
	assert_non_null(keyed_find(&h->meters, "backend:api"));
	cluster_free(cluster);
	history_free(h);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_series_seen_longest_ago_are_dropped),
		cmocka_unit_test(errors_are_those_since_the_last_change),
		cmocka_unit_test(slices_take_in_the_same),
		cmocka_unit_test(an_observation_can_be_dropped),
		cmocka_unit_test(a_row_is_found_in_a_cluster_that_is_not_the_last),
		cmocka_unit_test(rows_that_are_gone_are_forgotten),
		cmocka_unit_test(processes_that_answer_in_turn_are_no_reload),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
