/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How a node went, by the fencing that a status tells of. */

#include <inttypes.h>
#include <stdio.h>

#include "base/attr.h"
#include "base/clock.h"
#include "diagnosis/changes/diff.h"
#include "diagnosis/changes/events.h"
#include "model/action_note.h"
#include "model/cluster.h"
#include "support/builder.h"
#include "support/test.h"

#define NEVER (-1)

/* ctl2 is online, or offline as it was expected to be. */
static struct cluster *at(int8_t online, int64_t fenced_ms)
{
	struct builder *b = builder_new();
	struct pcmk_node *node = builder_node(b, "ctl2", "2", PCMK_NODE_MEMBER);
	node->online = node->expected_up = online;
	if (fenced_ms != NEVER)
		builder_fencing(b, "ctl2", "success")->completed.ms = fenced_ms;
	return builder_join(b, NULL, 0);
}

/* The word for its going, where the fencing was told before it went and after it. */
static void expect_gone(int64_t before_ms, int64_t after_ms, const char *expected)
{
	struct cluster *before = at(TRI_TRUE, before_ms);
	struct cluster *now = at(TRI_FALSE, after_ms);
	struct event_list list = { 0 };
	const char *text = "nothing";
	diff_documents(before, now, NULL, &list);
	for (size_t i = 0; i < list.count; i++) {
		if (list.items[i].change)
			text = list.items[i].text;
	}
	assert_string_equal(text, expected);
	event_list_done(&list);
	cluster_free(before);
	cluster_free(now);
}

static void how_a_node_went_is_told_by_its_fencing(UNUSED void **state)
{
	const int64_t lately = BUILDER_NOW_MS - 1000;
	const int64_t outlived = BUILDER_NOW_MS - 9000;
	const char *cleanly = "ctl2 left the cluster";
	expect_gone(NEVER, NEVER, cleanly);
	expect_gone(outlived, outlived, cleanly);
	expect_gone(NEVER, lately, "ctl2 was lost");
	expect_gone(outlived, lately, "ctl2 was lost");
	/* The status had it online for a moment behind its fencing. */
	expect_gone(lately, lately, "ctl2 was lost");
}

/* A node that has just joined gets the history of fencings, and that is no new event. */
static void an_old_fencing_is_no_news(UNUSED void **state)
{
	const int64_t fenced_ms[] = { BUILDER_NOW_MS - 9000, BUILDER_NOW_MS - 1000 };
	for (size_t i = 0; i < 2; i++) {
		struct cluster *before = at(TRI_TRUE, NEVER);
		struct cluster *now = at(TRI_TRUE, fenced_ms[i]);
		struct event_list list = { 0 };
		diff_documents(before, now, NULL, &list);
		assert_int_equal(list.count, i);
		event_list_done(&list);
		cluster_free(before);
		cluster_free(now);
	}
}

/* ctl2 has the notes of an action that began this long ago. Both are valid until the next call with
 * another age, since the builder does not copy them. */
static struct cluster *with_action(int64_t ago_ms, enum note_outcome outcome)
{
	static char begun[64];
	static char ended[64];
	struct builder *b = builder_new();
	struct pcmk_node *node = builder_node(b, "ctl2", "2", PCMK_NODE_MEMBER);
	node->online = node->expected_up = TRI_TRUE;
	snprintf(begun, sizeof(begun), "1/%" PRId64 "/bob/standby,ctl3/", BUILDER_NOW_MS - ago_ms);
	builder_attribute(b, node, ACTION_NOTE_BEGUN "-bob", begun);
	snprintf(ended, sizeof(ended), "1/%" PRId64 "/done/1000/", BUILDER_NOW_MS - ago_ms);
	if (outcome == NOTE_DONE)
		builder_attribute(b, node, ACTION_NOTE_ENDED "-bob", ended);
	return builder_join(b, NULL, 0);
}

/* The number of events when that action appears as done. Frees `before`. */
static size_t count_events(struct cluster *before, int64_t ago_ms)
{
	struct cluster *now = with_action(ago_ms, NOTE_DONE);
	struct event_list list = { 0 };
	diff_documents(before, now, NULL, &list);
	const size_t count = list.count;
	event_list_done(&list);
	cluster_free(before);
	cluster_free(now);
	return count;
}

static void an_old_action_is_not_repeated_after_a_partition(UNUSED void **state)
{
	const int64_t old_ms = 20 * CLOCK_MINUTE_MS;
	assert_int_equal(count_events(at(TRI_TRUE, NEVER), old_ms), 0);
	assert_int_equal(count_events(at(TRI_TRUE, NEVER), 2000), 1);
	assert_int_equal(count_events(with_action(2000, NOTE_DONE), 2000), 0);
	/* The operator's clock is behind: a little, or a lot for an action that was seen running. */
	assert_int_equal(count_events(at(TRI_TRUE, NEVER), CLOCK_MINUTE_MS), 1);
	assert_int_equal(count_events(with_action(old_ms, NOTE_OPEN), old_ms), 1);
}

static void an_action_that_ended_before_the_first_look_is_no_news(UNUSED void **state)
{
	/* It took a second. */
	for (int64_t ago_ms = 0; ago_ms <= 5000; ago_ms += 5000) {
		struct cluster *before = at(TRI_TRUE, NEVER);
		struct cluster *now = with_action(ago_ms, NOTE_DONE);
		struct event_list list = { 0 };
		snapshot_add_network(now->snapshot, ACTION_NOTE_DOCUMENT, NULL, NULL);
		diff_documents(before, now, NULL, &list);
		assert_int_equal(list.count, ago_ms == 0);
		event_list_done(&list);
		cluster_free(before);
		cluster_free(now);
	}
}

/* ctl2 has changed the configuration at this time, with the tool of the action that may be running. */
static struct cluster *changed_at(const char *time, bool is_acting)
{
	static char begun[80];
	struct builder *b = builder_new();
	struct pcmk_summary *summary = builder_pacemaker(b);
	struct pcmk_node *node = builder_node(b, "ctl2", "2", PCMK_NODE_MEMBER);
	summary->last_change.text = time;
	summary->change_user = "root";
	summary->change_client = "crm_attribute";
	summary->change_origin = "ctl2";
	snprintf(begun, sizeof(begun), "1/%" PRId64 "/bob/standby,ctl3////crm_attribute/",
		 BUILDER_NOW_MS - 2000);
	if (is_acting)
		builder_attribute(b, node, "holter-action-bob", begun);
	return builder_join(b, NULL, 0);
}

static void expect_change(bool is_acting, const char *expected)
{
	struct cluster *before = changed_at("earlier", is_acting);
	struct cluster *now = changed_at("later", is_acting);
	struct event_list list = { 0 };
	diff_documents(before, now, NULL, &list);
	assert_int_equal(list.count, 1);
	assert_string_equal(list.items[0].text, expected);
	event_list_done(&list);
	cluster_free(before);
	cluster_free(now);
}

static void a_change_during_an_action_is_listed_and_marked(UNUSED void **state)
{
	expect_change(false, "root changed the configuration on ctl2 (crm_attribute)");
	expect_change(
		true,
		"root changed the configuration on ctl2 (crm_attribute); bob's action was running");
}

/* corosync may go on without Pacemaker, and stops a moment after it where the whole node does. */
static void a_node_whose_pacemaker_stops_does_not_join(UNUSED void **state)
{
	struct builder *b = builder_new();
	struct pcmk_node *node = builder_node(b, "ctl2", "2", PCMK_NODE_MEMBER);
	node->pending = node->standby = TRI_TRUE;
	node->expected_up = TRI_FALSE;
	struct cluster *before = at(TRI_TRUE, NEVER);
	struct cluster *now = builder_join(b, NULL, 0);
	struct event_list list = { 0 };
	diff_documents(before, now, NULL, &list);
	assert_int_equal(list.count, 1);
	assert_string_equal(list.items[0].text, "node ctl2 is not running Pacemaker");
	assert_int_equal(list.items[0].severity, SEVERITY_WARNING);
	event_list_done(&list);
	cluster_free(before);
	cluster_free(now);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(how_a_node_went_is_told_by_its_fencing),
		cmocka_unit_test(an_old_fencing_is_no_news),
		cmocka_unit_test(an_old_action_is_not_repeated_after_a_partition),
		cmocka_unit_test(an_action_that_ended_before_the_first_look_is_no_news),
		cmocka_unit_test(a_change_during_an_action_is_listed_and_marked),
		cmocka_unit_test(a_node_whose_pacemaker_stops_does_not_join),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
