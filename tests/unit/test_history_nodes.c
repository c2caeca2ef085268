/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How nodes went, as the history tells it: a node that is down was stopped cleanly, or lost. */

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/problems.h"
#include "model/cluster.h"
#include "model/join/join.h"
#include "support/builder.h"
#include "support/test.h"

#define NOW BUILDER_NOW_MS

/* How ctl2 is at one time. */
enum stage { HERE, LEAVING, UNCLEAN, JOINING, DOWN, DOWN_EXPECTED_UP, NOT_CONFIGURED };

static struct cluster *at(enum stage stage, int64_t fenced_ms)
{
	struct builder *b = builder_members("ctl1", NULL);
	if (stage != NOT_CONFIGURED) {
		struct pcmk_node *node = builder_node(b, "ctl2", "2", PCMK_NODE_MEMBER);
		node->online = tri_of(stage == HERE || stage == LEAVING || stage == JOINING);
		node->shutdown = tri_of(stage == LEAVING);
		node->unclean = tri_of(stage == UNCLEAN);
		node->pending = tri_of(stage == JOINING);
		node->expected_up = tri_of(stage != DOWN);
	}
	if (fenced_ms >= 0)
		builder_fencing(b, "ctl2", "success")->completed.ms = fenced_ms;
	return builder_join(b, NULL, 0);
}

static void see(struct history *h, enum stage stage, int64_t fenced_ms)
{
	struct cluster *cluster = at(stage, fenced_ms);
	history_observe(h, cluster, NOW);
	cluster_free(cluster);
}

/* Sees the node down, and expects its problem to be of this severity and text. */
static void expect_down(struct history *h, int64_t fenced_ms, enum severity severity,
			const char *text)
{
	struct cluster *cluster = at(DOWN, fenced_ms);
	history_observe(h, cluster, NOW);
	struct problems *problems = problems_judge(cluster, h, NOW, NULL);
	const struct problem *found = NULL;
	for (size_t i = 0; i < problems->count; i++) {
		if (strcmp(problems->items[i].code, "node-offline") == 0)
			found = &problems->items[i];
	}
	if (found == NULL)
		fail_msg("the node is not told to be offline");
	assert(found != NULL);
	assert_string_equal(found->text, text);
	assert_int_equal(found->severity, severity);
	assert_string_equal(found->short_title == NULL ? "" : found->short_title,
			    strstr(text, "ctl2 was fenced") == text ? "ctl2 FENCED" : "");
	problems_free(problems);
	cluster_free(cluster);
}

static void a_node_that_was_stopped_is_no_emergency(void **state)
{
	struct history *h = history_new();
	see(h, HERE, -1);
	see(h, LEAVING, -1);
	expect_down(h, -1, SEVERITY_WARNING, "ctl2 is offline: the host or Pacemaker was stopped");
	assert_int_equal(nodes_left(&h->nodes, "ctl2"), HISTORY_STOPPED);
	history_free(h);
}

/* What is said of ctl2 where it is online without Pacemaker, by this history or none. It has done something there so long
 * ago, or never (-1). */
static void expect_without_pacemaker(struct history *h, int64_t age_ms, const char *code,
				     const char *text)
{
	struct builder *b = builder_members("ctl1", NULL);
	struct pcmk_node *node = builder_node(b, "ctl2", "2", PCMK_NODE_MEMBER);
	node->pending = node->standby = TRI_TRUE;
	node->expected_up = TRI_FALSE;
	if (age_ms >= 0)
		builder_operation(b, builder_history(b, "vip", "ctl2", 0, 3), "stop", 9, 0)
			->last_change.ms = NOW - age_ms;
	struct cluster *cluster = builder_join(b, NULL, 0);
	assert_int_equal(cluster->counts.nodes.online, 2);
	assert_int_equal(cluster->counts.nodes.joined, 1);
	if (h != NULL)
		history_observe(h, cluster, NOW);
	struct problems *problems = problems_judge(cluster, h, NOW, NULL);
	assert_int_equal(problems->count, 1);
	assert_string_equal(problems->items[0].code, code);
	assert_string_equal(problems->items[0].text, text);
	assert_int_equal(problems->items[0].severity,
			 strcmp(code, "node-offline") == 0 ? SEVERITY_WARNING : SEVERITY_INFO);
	problems_free(problems);
	cluster_free(cluster);
}

/* corosync goes on there, and a node that is joining reads the same: who has seen it knows, and else time tells. */
static void a_node_whose_pacemaker_has_stopped_is_not_joining(void **state)
{
	const char *stopped = "ctl2 is running corosync but not Pacemaker";
	const char *joining = "ctl2 is joining the cluster, or Pacemaker has just stopped there";
	expect_without_pacemaker(NULL, -1, "node-pending", joining);
	expect_without_pacemaker(NULL, 179999, "node-pending", joining);
	expect_without_pacemaker(NULL, 180000, "node-offline", stopped);
	struct history *h = history_new();
	expect_without_pacemaker(h, 1000, "node-pending", joining);
	expect_without_pacemaker(h, 180000, "node-offline", stopped);
	see(h, HERE, -1);
	see(h, LEAVING, -1);
	expect_without_pacemaker(h, 1000, "node-offline", stopped);
	expect_down(h, -1, SEVERITY_WARNING, "ctl2 is offline: the host or Pacemaker was stopped");
	expect_without_pacemaker(h, 180000, "node-pending", joining);
	see(h, HERE, -1);
	assert_int_equal(nodes_left(&h->nodes, "ctl2"), HISTORY_HERE);
	history_free(h);
}

static void a_node_that_was_just_fenced_runs_no_corosync(void **state)
{
	struct builder *b = builder_members("ctl1", NULL);
	struct pcmk_node *node = builder_node(b, "ctl2", "2", PCMK_NODE_MEMBER);
	node->pending = TRI_TRUE;
	node->expected_up = TRI_FALSE;
	builder_operation(b, builder_history(b, "vip", "ctl2", 0, 3), "stop", 9, 0)
		->last_change.ms = NOW - 180000;
	builder_fencing(b, "ctl2", "success")->completed.ms = NOW - 1000;
	struct cluster *cluster = builder_join(b, NULL, 0);
	struct problems *problems = problems_judge(cluster, NULL, NOW, NULL);
	assert_string_equal(problems->items[0].code, "node-offline");
	assert_non_null(strstr(problems->items[0].text, "was fenced"));
	problems_free(problems);
	cluster_free(cluster);
}

/* A fencing of long ago says nothing of a stop of today. */
static void a_fencing_before_the_stop_does_not_count(void **state)
{
	struct history *h = history_new();
	see(h, UNCLEAN, -1);
	see(h, HERE, NOW - 9000);
	expect_down(h, NOW - 9000, SEVERITY_WARNING,
		    "ctl2 is offline: the host or Pacemaker was stopped");
	history_free(h);
}

static void a_node_that_was_fenced_and_stays_away_is_critical(void **state)
{
	struct history *h = history_new();
	see(h, HERE, -1);
	see(h, UNCLEAN, -1);
	const char *text = "ctl2 was fenced and has not rejoined yet";
	expect_down(h, NOW - 1000, SEVERITY_CRITICAL, text);
	expect_down(h, NOW - 1000, SEVERITY_CRITICAL, text); /* it does not fade */
	see(h, JOINING, NOW - 1000);
	expect_down(h, NOW - 1000, SEVERITY_CRITICAL, text); /* not there yet */
	see(h, HERE, NOW - 1000);
	assert_int_equal(nodes_left(&h->nodes, "ctl2"), HISTORY_HERE);
	history_free(h);
}

/* It was unclean for less than the time between two readings. */
static void a_quick_fencing_is_seen_by_its_time(void **state)
{
	struct history *h = history_new();
	see(h, HERE, NOW - 9000);
	expect_down(h, NOW - 1000, SEVERITY_CRITICAL, "ctl2 was fenced and has not rejoined yet");
	history_free(h);

	h = history_new();
	see(h, HERE, -1);
	see(h, DOWN_EXPECTED_UP, -1);
	expect_down(h, -1, SEVERITY_CRITICAL, "ctl2 was lost and is still offline");
	history_free(h);
}

/* The status may still have it online for a moment behind its fencing. */
static void a_fencing_that_the_status_does_not_have_yet_counts(void **state)
{
	struct history *h = history_new();
	see(h, HERE, -1);
	see(h, HERE, NOW - 1000);
	expect_down(h, NOW - 1000, SEVERITY_CRITICAL, "ctl2 was fenced and has not rejoined yet");
	/* Once it is back that is over. */
	see(h, HERE, NOW - 1000);
	expect_down(h, NOW - 1000, SEVERITY_WARNING,
		    "ctl2 is offline: the host or Pacemaker was stopped");
	history_free(h);
}

static void what_nobody_has_seen_is_not_guessed(void **state)
{
	struct history *h = history_new();
	expect_down(h, NOW - 7200000, SEVERITY_WARNING,
		    "ctl2 is offline: it was fenced or stopped");
	expect_down(h, -1, SEVERITY_WARNING, "ctl2 is offline: the host or Pacemaker was stopped");
	assert_int_equal(nodes_left(&h->nodes, "ctl2"), HISTORY_UNSEEN);
	assert_int_equal(nodes_left(&h->nodes, "ctl9"), HISTORY_UNSEEN);
	history_free(h);
}

/* While there is no DC, every node reads as unclean. */
static void a_cluster_that_forms_has_lost_nobody(void **state)
{
	struct history *h = history_new();
	struct builder *b = builder_new();
	builder_pacemaker(b)->dc_present = TRI_FALSE;
	builder_node(b, "ctl2", "2", PCMK_NODE_MEMBER)->unclean = TRI_TRUE;
	struct snapshot *snapshot = builder_snapshot(b);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	history_observe(h, cluster, NOW);
	assert_int_equal(nodes_left(&h->nodes, "ctl2"), HISTORY_UNSEEN);
	cluster_free(cluster);
	snapshot_unref(snapshot);
	history_free(h);
}

static void a_history_dates_the_last_change_of_a_node(void **state)
{
	static const enum stage stages[] = { HERE, HERE, DOWN, DOWN, HERE };
	static const int64_t expected[] = { -1, -1, NOW + 2000, NOW + 2000, NOW + 4000 };
	struct history *h = history_new();
	for (size_t i = 0; i < ARRAY_SIZE(stages); i++) {
		struct cluster *cluster = at(stages[i], -1);
		history_observe(h, cluster, NOW + (int64_t)i * 1000);
		cluster_free(cluster);
		assert_int_equal(nodes_changed_ms(&h->nodes, "ctl2"), expected[i]);
		assert_int_equal(nodes_changed_ms(&h->nodes, NULL), expected[i]);
		assert_int_equal(nodes_changed_ms(&h->nodes, "ctl1"), -1);
	}
	/* A paused console has this time, too. */
	struct history *held = history_copy_rows(h);
	assert_int_equal(nodes_changed_ms(&held->nodes, "ctl2"), NOW + 4000);
	assert_int_equal(nodes_changed_ms(&held->nodes, "ctl1"), -1);
	history_free(held);
	/* No clock that was set back makes it last for hours. */
	see(h, HERE, -1);
	assert_int_equal(nodes_changed_ms(&h->nodes, "ctl2"), NOW);
	assert_int_equal(nodes_changed_ms(&h->nodes, "ctl1"), -1);
	history_free(h);
}

static void nodes_that_are_not_configured_any_more_are_forgotten(void **state)
{
	struct history *h = history_new();
	see(h, HERE, -1);
	assert_int_equal(h->nodes.members.count, 2);
	see(h, NOT_CONFIGURED, -1);
	assert_int_equal(h->nodes.members.count, 1);
	assert_int_equal(nodes_left(&h->nodes, "ctl1"), HISTORY_HERE);
	history_free(h);
}

static void a_file_remembers_how_a_node_went(void **state)
{
	struct history *h = history_new();
	see(h, HERE, NOW - 9000);
	see(h, UNCLEAN, NOW - 9000);
	char *data = NULL;
	size_t len;
	FILE *out = open_memstream(&data, &len);
	assert_true(file_history_save(h, "lab", out));
	fclose(out);
	history_free(h);

	struct history *back = NULL;
	struct error err;
	assert_true(file_history_load(data, len, "lab", &back, &err));
	assert_int_equal(nodes_left(&back->nodes, "ctl1"), HISTORY_HERE);
	expect_down(back, NOW - 1000, SEVERITY_CRITICAL,
		    "ctl2 was fenced and has not rejoined yet");
	history_free(back);
	free(data);
}

static void a_damaged_node_is_refused(void **state)
{
	static const char *const lines[] = { "node\tctl2\t9\t-1", "node\tctl2\t1", "node" };
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		char file[128];
		snprintf(file, sizeof(file), "holter-history\t1\tlab\n%s\nend\t1\n", lines[i]);
		struct history *back = NULL;
		struct error err;
		assert_false(file_history_load(file, strlen(file), "lab", &back, &err));
		assert_non_null(strstr(err.text, "line 2"));
		history_free(back);
	}
}

/* A Pacemaker that ends by itself would do so again: a person must find the reason first. */
static void a_node_that_ended_soon_after_its_start_is_not_simply_started(void **state)
{
	static const struct {
		int64_t up_ms;
		const char *command;
		const char *otherwise;
	} cases[] = {
		{ 3600000, "ssh ctl2 systemctl start pacemaker", NULL },
		{ 20000, "ssh ctl2 systemctl status pacemaker",
		  "ssh ctl2 systemctl start pacemaker" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct history *h = history_new();
		const enum stage stages[] = { HERE, DOWN, JOINING, HERE };
		int64_t now_ms = NOW;
		for (size_t k = 0; k < ARRAY_SIZE(stages); k++) {
			struct cluster *cluster = at(stages[k], -1);
			now_ms += 1000;
			history_observe(h, cluster, now_ms);
			cluster_free(cluster);
		}
		now_ms += cases[i].up_ms;
		struct cluster *cluster = at(DOWN, -1);
		history_observe(h, cluster, now_ms);
		struct problems *problems = problems_judge(cluster, h, now_ms, NULL);
		assert_string_equal(problems->items[0].code, "node-offline");
		assert_string_equal(problem_command(&problems->items[0]), cases[i].command);
		if (cases[i].otherwise != NULL)
			assert_string_equal(problem_otherwise_command(&problems->items[0]),
					    cases[i].otherwise);
		problems_free(problems);
		cluster_free(cluster);
		history_free(h);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_that_was_stopped_is_no_emergency),
		cmocka_unit_test(a_node_whose_pacemaker_has_stopped_is_not_joining),
		cmocka_unit_test(a_node_that_was_just_fenced_runs_no_corosync),
		cmocka_unit_test(a_fencing_before_the_stop_does_not_count),
		cmocka_unit_test(a_node_that_was_fenced_and_stays_away_is_critical),
		cmocka_unit_test(a_quick_fencing_is_seen_by_its_time),
		cmocka_unit_test(a_fencing_that_the_status_does_not_have_yet_counts),
		cmocka_unit_test(what_nobody_has_seen_is_not_guessed),
		cmocka_unit_test(a_cluster_that_forms_has_lost_nobody),
		cmocka_unit_test(a_history_dates_the_last_change_of_a_node),
		cmocka_unit_test(nodes_that_are_not_configured_any_more_are_forgotten),
		cmocka_unit_test(a_file_remembers_how_a_node_went),
		cmocka_unit_test(a_damaged_node_is_refused),
		cmocka_unit_test(a_node_that_ended_soon_after_its_start_is_not_simply_started),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
