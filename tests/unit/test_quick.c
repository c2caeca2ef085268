/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A status that was asked for without its history takes that from the one before, and says no more by it than is true. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/io/request.h"
#include "collectors/collector.h"
#include "collectors/list.h"
#include "diagnosis/rules/problems.h"
#include "model/cluster.h"
#include "model/pacemaker.h"
#include "support/fake_engine.h"
#include "support/recorded.h"
#include "support/test.h"

#define BEGIN "<pacemaker-result api-version='2.25'><resources>"
#define AT(id, node) \
	"<resource id='" id "' resource_agent='ocf:pacemaker:Dummy' " \
	"role='Started' active='true'><node name='" node "' id='1'/></resource>"
#define DOWN(id) \
	"<resource id='" id "' resource_agent='ocf:pacemaker:Dummy' " \
	"role='Stopped' active='false'/>"
#define END "</resources><status code='0' message='OK'/></pacemaker-result>"
#define STARTED(id) \
	"<resource_history id='" id "' migration-threshold='3' fail-count='1'>" \
	"<operation_history call='9' task='start' last-rc-change='2026-11-30 12:00:00Z' " \
	"rc='0' rc_text='ok'/></resource_history>"
#define WHOLE \
	BEGIN AT("a", "n1") AT("b", "n1") \
		AT("c", "n1") "</resources><node_history><node name='n1'>" STARTED("a") \
			STARTED("b") STARTED("c") "</node></node_history><status code='0' " \
						  "message='OK'/></pacemaker-result>"

static const struct source local = { .kind = SOURCE_LOCAL, .section = SECTION_PACEMAKER };

static struct section *parse(const char *text)
{
	struct error err = { "" };
	struct section *section =
		collector_parse(&pacemaker_collector, &local, text, strlen(text), NULL, &err);
	if (section == NULL)
		fail_msg("%s", err.text);
	return section;
}

static void crm_mon_is_asked_for_less(UNUSED void **state)
{
	struct request requests[COLLECTOR_REQUESTS_MAX] = { 0 };
	struct error err;
	struct arena *arena = arena_new();
	struct source source = local;
	assert_true(pacemaker_collector.has_quick(&source));
	source.quick = true;
	assert_int_equal(pacemaker_collector.request(&source, arena, requests, &err), 1);
	assert_string_equal(requests[0].argv[1], "--one-shot");
	assert_string_equal(requests[0].argv[4], "--exclude=operations,failcounts");
	assert_null(requests[0].argv[5]);
	arena_free(arena);
}

static void who_does_not_know_how_is_not_asked(UNUSED void **state)
{
	struct source source = local;
	source.dialect = 1;
	assert_false(pacemaker_collector.has_quick(&source));
	source.dialect = 0;
	source.kind = SOURCE_FILE;
	assert_false(pacemaker_collector.has_quick(&source));
	source.kind = SOURCE_EXEC;
	assert_false(pacemaker_collector.has_quick(&source));
}

static struct cluster *build(struct section *section)
{
	struct snapshot *snapshot = snapshot_new(1);
	snapshot->sources[0] = (struct snapshot_source){ .name = "pacemaker",
							 .kind = "local",
							 .section_kind = SECTION_PACEMAKER,
							 .section = section };
	return recorded_cluster(snapshot);
}

static void history_is_taken_over(UNUSED void **state)
{
	/* b has moved, c is stopped, and a is where it was. */
	struct section *quick = parse(BEGIN AT("a", "n1") AT("b", "n2") DOWN("c") END);
	struct section *whole = parse(WHOLE);
	whole->begun_mono_ms = 1000;
	quick->begun_mono_ms = 9000;
	pacemaker_collector.complete(quick, whole);
	section_unref(whole); /* what it took over keeps it */
	assert_int_equal(quick->note_count, 1);
	assert_string_equal(quick->notes[0],
			    "operations and fail counts are older than the rest of the status");
	/* What it took over was read before. */
	assert_true(section_is_since(quick, 1000, 0));
	assert_false(section_is_since(quick, 1001, 0));
	assert_int_equal(quick->data.pacemaker->history_lag_ms, 8000);
	assert_int_equal(quick->data.pacemaker->history_count, 3);

	struct cluster *cluster = build(quick);
	assert_int_equal(cluster->resources[0].fail_count_count, 1);
	assert_int_equal(cluster->resources[0].migration_threshold, 3);
	assert_true(cluster->resources[0].since_ms > 0);
	assert_int_equal(cluster->resources[1].since_ms, CLOCK_UNKNOWN);
	assert_int_equal(cluster->resources[2].since_ms, CLOCK_UNKNOWN);
	cluster_free(cluster);
}

#define FAILED(call, at) \
	"<failures><failure op_key='a_monitor_10000' node='n1' exitstatus='not running' " \
	"exitcode='7' call='" call "' status='complete' last-rc-change='" at "' " \
	"task='monitor'/></failures>"
/* A failure, and a success behind it. */
#define OVER(failed) \
	BEGIN AT("a", "n1") "</resources><node_history><node name='n1'>" STARTED( \
		"a") "</node></node_history>" failed \
		     "<status code='0' message='OK'/></pacemaker-result>"
#define STILL(failed) \
	BEGIN AT("a", "n1") "</resources>" failed \
			    "<status code='0' message='OK'/></pacemaker-result>"

static const char *word_of_failure(const char *text, const char *before)
{
	const char *word = "nothing";
	struct section *quick = parse(text);
	struct section *whole = parse(before);
	pacemaker_collector.complete(quick, whole);
	section_unref(whole);
	struct cluster *cluster = build(quick);
	struct problems *problems = problems_judge(cluster, NULL, 0, NULL);
	for (size_t i = 0; i < problems->count; i++) {
		if (strncmp(problems->items[i].code, "failed-action", 13) == 0)
			word = problems->items[i].code;
	}
	problems_free(problems);
	cluster_free(cluster);
	return word;
}

/* Numbers of calls begin again with Pacemaker: a success of a higher one may be from before. */
static void a_failure_that_the_history_did_not_know_is_not_over(UNUSED void **state)
{
	static const char known[] = OVER(FAILED("5", "2026-11-30 11:00:00Z"));
	assert_string_equal(word_of_failure(STILL(FAILED("5", "2026-11-30 11:00:00Z")), known),
			    "failed-action-old");
	assert_string_equal(word_of_failure(STILL(FAILED("5", "2026-11-30 13:00:00Z")), known),
			    "failed-action");
	assert_string_equal(word_of_failure(STILL(FAILED("4", "2026-11-30 11:00:00Z")), known),
			    "failed-action");
	assert_string_equal(word_of_failure(STILL(""), known), "nothing");
}

static void what_was_noted_of_a_status_stays(UNUSED void **state)
{
	static const char *const notes[] = { "grouped_by_node" };
	struct section *quick = parse(BEGIN AT("a", "n1") END);
	struct section *whole = parse(WHOLE);
	quick->notes = notes;
	quick->note_count = 1;
	pacemaker_collector.complete(quick, whole);
	section_unref(whole);
	assert_int_equal(quick->note_count, 2);
	assert_string_equal(quick->notes[0], "grouped_by_node");
	assert_string_equal(quick->notes[1],
			    "operations and fail counts are older than the rest of the status");
	section_unref(quick);
}

static void fail_counts_say_how_much_older_they_are(UNUSED void **state)
{
	struct section *quick = parse(BEGIN AT("a", "n1") END);
	struct section *whole =
		parse(BEGIN AT("a", "n1") "</resources><node_history><node name='n1'>"
					  "<resource_history id='a' migration-threshold='2' "
					  "fail-count='2'/></node></node_history><status code='0' "
					  "message='OK'/></pacemaker-result>");
	whole->begun_mono_ms = 1000;
	quick->begun_mono_ms = 9000;
	pacemaker_collector.complete(quick, whole);
	section_unref(whole);
	struct cluster *cluster = build(quick);
	struct problems *problems = problems_judge(cluster, NULL, 0, NULL);
	const char *evidence = "";
	for (size_t i = 0; i < problems->count; i++) {
		if (strcmp(problems->items[i].code, "fail-count-ban") == 0)
			evidence = problems->items[i].evidence;
	}
	assert_string_equal(
		evidence,
		"pacemaker: a on n1 fail-count=2 migration-threshold=2 (8s older than the status)");
	problems_free(problems);
	cluster_free(cluster);
}

static void history_of_the_same_document_is_all_known(UNUSED void **state)
{
	struct cluster *cluster = build(parse(WHOLE));
	for (size_t i = 0; i < 3; i++)
		assert_true(cluster->resources[i].since_ms > 0);
	cluster_free(cluster);
}

static void another_order_is_not_guessed_at(UNUSED void **state)
{
	struct section *quick =
		parse(BEGIN AT("b", "n1") AT("a", "n1") AT("c", "n1") AT("d", "n1") END);
	struct section *whole = parse(WHOLE);
	pacemaker_collector.complete(quick, whole);
	section_unref(whole);
	struct cluster *cluster = build(quick);
	assert_int_equal(cluster->resources[0].since_ms, CLOCK_UNKNOWN);
	assert_int_equal(cluster->resources[1].since_ms, CLOCK_UNKNOWN);
	assert_true(cluster->resources[2].since_ms > 0);
	assert_int_equal(cluster->resources[3].since_ms, CLOCK_UNKNOWN);
	cluster_free(cluster);
}

#define ANY_POLL   "crm_mon --one-shot"
#define QUICK_POLL ANY_POLL "*--exclude"

/* A full poll that takes more than a second makes it a large cluster. */
static void start_large_cluster(struct fake_engine *fake, const char *spec, int quick_status,
				const char *quick_error)
{
	fake_io_reply(fake->io, ANY_POLL, (struct fake_reply){ .output = GOOD, .delay_ms = 1100 });
	fake_io_reply(fake->io, QUICK_POLL,
		      (struct fake_reply){ .delay_ms = 10,
					   .exit_status = quick_status,
					   .error_output = quick_error });
	fake->options.interval_ms = 200;
	fake_engine_add(fake, SECTION_PACEMAKER, spec);
	fake_engine_start(fake);
}

/* Lets the next quick poll fail. A full one must follow at once, and the source stay healthy. */
static void fail_quick_poll(struct fake_engine *fake)
{
	fake_io_await(fake->io, QUICK_POLL);
	assert_int_equal(fake_io_await(fake->io, ANY_POLL), 10);
	assert_int_equal(fake_io_running(fake->io, QUICK_POLL), 0);
	assert_int_equal(fake_engine_status(fake, 0)->state, FETCH_OK);
	assert_string_equal(fake_engine_status(fake, 0)->reason, "");
}

static void assert_only_full_polls_follow(struct fake_engine *fake)
{
	const size_t quick_count = fake_io_count(fake->io, QUICK_POLL);
	for (int i = 0; i < 20; i++)
		fake_io_await(fake->io, ANY_POLL);
	assert_int_equal(fake_io_count(fake->io, QUICK_POLL), quick_count);
}

static void a_failed_quick_poll_is_made_up_for_and_tried_again(void **state)
{
	start_large_cluster(*state, "local", 102, "crm_mon: that went wrong");
	fail_quick_poll(*state);
	fail_quick_poll(*state);
}

static void quick_polls_that_fail_on_each_host_are_given_up(void **state)
{
	struct fake_engine *fake = *state;
	start_large_cluster(fake, "ssh:first,second", 102, "crm_mon: that went wrong");
	for (int i = 0; i < 3; i++) {
		fail_quick_poll(fake);
		assert_string_equal(fake_io_request(fake->io, ANY_POLL)->host,
				    i % 2 == 0 ? "second" : "first");
	}
	assert_only_full_polls_follow(fake);
}

static void a_crm_mon_without_exclude_gets_one_quick_poll(void **state)
{
	struct fake_engine *fake = *state;
	start_large_cluster(fake, "local", 64, "crm_mon: unknown option --exclude");
	fail_quick_poll(fake);
	assert_only_full_polls_follow(fake);
	/* Nor is it taken for an older one. */
	assert_int_equal(fake_io_count(fake->io, "--as-xml"), 0);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(crm_mon_is_asked_for_less),
		cmocka_unit_test(who_does_not_know_how_is_not_asked),
		cmocka_unit_test(history_is_taken_over),
		cmocka_unit_test(a_failure_that_the_history_did_not_know_is_not_over),
		cmocka_unit_test(what_was_noted_of_a_status_stays),
		cmocka_unit_test(fail_counts_say_how_much_older_they_are),
		cmocka_unit_test(history_of_the_same_document_is_all_known),
		cmocka_unit_test(another_order_is_not_guessed_at),
		FAKE_ENGINE_TEST(a_failed_quick_poll_is_made_up_for_and_tried_again),
		FAKE_ENGINE_TEST(quick_polls_that_fail_on_each_host_are_given_up),
		FAKE_ENGINE_TEST(a_crm_mon_without_exclude_gets_one_quick_poll),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
