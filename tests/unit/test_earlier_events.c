/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The time before holter was started: rows of `holter events` become events of the console. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/program.h"
#include "base/vec.h"
#include "config/cluster.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/changes/old_values.h"
#include "engine/day_reader.h"
#include "engine/day_summary.h"
#include "engine/earlier_events.h"
#include "engine/logged_reasons.h"
#include "model/day.h"
#include "model/problem.h"
#include "support/fake_io.h"
#include "support/io_run.h"
#include "support/test.h"

#define HEADER \
	"time,kind,severity,node,resource,subject,text,source,id,cause,within_ms,story,told," \
	"changed,incident,incident_told,reason\n"

static const char table[] = HEADER
	"2026-03-02T10:00:01.500Z,node-lost,critical,venus,,venus,venus was lost,log,a,,50,a,venus "
	"was lost; \"\",,,,\n"
	"2026-03-02T10:00:02.000Z,start,ok,mars,shop,shop,shop started on mars,log,b,a,50,a,,,,,\n"
	"2026-03-02T10:00:03.000Z,start,ok,mars,desk,desk,desk started on mars,log,c,a,50,a,,,,,\n"
	"2026-03-02T10:05:00.000Z,configuration,info,,,cluster,x set,cib,d,,50,d,x set by "
	"ada,standby@mars x,,,\n"
	",setting,,,vip,nic,:eth7,\"ada, pcs on mars\",,,,,,parameter,,,:eth0\n"
	",setting,,,vip,ip,,,,,,,,parameter,,,:192.0.2.7\n"
	"2026-03-02T09:30:00.000Z,covered,,,,,Pacemaker's history,,,,,,,,,,\n"
	"2026-03-02T09:00:00.000Z,covered,,,,,mars,,,,,,,,,,\n"
	",missing,,,,,journal of venus: timed out,,,,,,,,,,\n";

static void assert_event(const struct events *events, size_t index, const char *text,
			 enum event_part part)
{
	assert_string_equal(events_newest(events, index)->text, text);
	assert_int_equal(events_newest(events, index)->part, part);
}

static void test_a_group_is_listed_above_its_events(void **state)
{
	struct event_list past = { 0 };
	struct event_list seen = { 0 };
	struct event_cover cover;
	char told[EVENT_TEXT_SIZE];
	struct events *events = events_new();
	event_list_add(&seen, EVENT_NODE, SEVERITY_OK, "venus", "venus is back");
	events_add(events, &seen, NULL, INT64_C(1772449000000));
	assert_true(earlier_events_read(table, strlen(table), &past, &cover));
	assert_int_equal(cover.since_ms, INT64_C(1772442000000));
	events_add_past(events, &past, &cover);
	assert_int_equal(events_count(events), 5);
	assert_event(events, 0, "venus is back", EVENT_SEEN);
	assert_event(events, 1, "x set by ada", EVENT_SUMMARY);
	assert_event(events, 2, "venus was lost; \"\"", EVENT_SUMMARY);
	assert_event(events, 3, "shop started on mars", EVENT_BELOW);
	assert_event(events, 4, "desk started on mars", EVENT_BELOW);
	assert_string_equal(events_newest(events, 3)->location, "mars");
	assert_false(event_is_logged(events_newest(events, 0)));
	assert_int_equal(events_newest(events, 1)->logged, TIMELINE_CONFIGURATION);
	assert_string_equal(events_newest(events, 1)->changed, "standby@mars x");
	assert_int_equal(events_newest(events, 2)->logged, TIMELINE_NODE_LOST);
	assert_non_null(strstr(events_coverage(events, told, sizeof(told)),
			       "from Pacemaker's history, mars; 1 source is missing"));
	event_list_done(&past);
	event_list_done(&seen);
	events_free(events);
}

/* An incident is one event, above all of its event groups. */
static void test_an_incident_is_listed_above_its_groups(void **state)
{
	static const char incident[] = HEADER
		"2026-03-02T10:00:00.000Z,failure,critical,venus,shop,shop,shop "
		"failed,log,a,,50,a,shop failed,,b,,\n"
		"2026-03-02T10:00:01.000Z,stop,warning,venus,shop,shop,shop ended,log,b,,50,b,shop "
		"ended,,b,shop ended; shop down for 3s,\n"
		",ended,,,,,3500,,,,,,,,,,\n"
		"2026-03-02T09:59:58.000Z,headline,,,,,shop ended,,,,,,,,,,\"disk: full, again\"\n"
		",outage,,,,,\"a, b for 3 s\",,,,,,,,,,\n"
		",outage,,,,,2 others,,,,,,,,,,\n"
		"2026-03-02T10:00:02.000Z,start,ok,mars,shop,shop,shop started,log,c,b,50,b,,,b,,\n"
		"2026-03-02T10:05:00.000Z,start,ok,mars,desk,desk,desk started,log,d,,50,d,desk "
		"started,,,,\n";
	struct event_list past = { 0 };
	struct event_cover cover;
	struct events *events = events_new();
	assert_true(earlier_events_read(incident, strlen(incident), &past, &cover));
	events_add_past(events, &past, &cover);
	assert_int_equal(events_count(events), 4);
	assert_event(events, 0, "desk started", EVENT_SUMMARY);
	assert_event(events, 1, "shop ended; shop down for 3s", EVENT_SUMMARY);
	assert_int_equal(events_newest(events, 1)->severity, SEVERITY_CRITICAL);
	const struct event_incident parts = event_incident(events_newest(events, 1));
	assert_string_equal(parts.headline, "shop ended");
	assert_string_equal(parts.reason, "disk: full, again");
	assert_int_equal(parts.outage_count, 2);
	assert_string_equal(parts.outages[0], "a, b for 3 s");
	assert_string_equal(parts.outages[1], "2 others");
	assert_int_equal(events_newest(events, 1)->lasted_ms, 3500);
	assert_int_equal(events_newest(events, 2)->wall_ms - events_newest(events, 1)->wall_ms,
			 2000);
	assert_int_equal(events_newest(events, 0)->outage_count, 0);
	assert_event(events, 2, "shop failed", EVENT_BELOW);
	assert_event(events, 3, "shop started", EVENT_BELOW);
	event_list_done(&past);
	events_free(events);
}

static void test_other_texts_are_refused(void **state)
{
	struct event_list past = { 0 };
	struct event_cover cover;
	assert_false(earlier_events_read("", 0, &past, &cover));
	assert_false(earlier_events_read("a,b\n1,2\n", 8, &past, &cover));
	/* A table that is cut off anywhere is read as far as it goes. */
	for (size_t len = 0; len < strlen(table); len++) {
		earlier_events_read(table, len, &past, &cover);
		event_list_done(&past);
	}
}

static void test_an_empty_answer_has_a_reason(void **state)
{
	static const char answer[] = HEADER ",missing,,,,,journal of venus: refused,,,,,,,,,,\n"
					    ",missing,,,,,more,,,,,,,,,,\n";
	struct event_list past = { 0 };
	struct event_cover cover;
	assert_true(earlier_events_read(answer, strlen(answer), &past, &cover));
	assert_int_equal(cover.since_ms, CLOCK_UNKNOWN);
	assert_string_equal(cover.text, "journal of venus: refused");
	assert_int_equal(past.count, 0);
}

static void test_a_log_that_begins_late_is_not_missing(void **state)
{
	static const char *const rows[][2] = {
		{ "00:05", "mars, venus" },
		{ "30:00", "mars, venus; some logs begin later" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct event_list past = { 0 };
		struct event_cover cover;
		char answer[512];
		snprintf(answer, sizeof(answer),
			 HEADER "2026-03-02T09:00:00Z,covered,,,,,mars,,,,,,,,,,\n"
				"2026-03-02T09:%sZ,covered,,,,,venus,,,,,,,,,,\n"
				",late,,,,,no logs from venus before then,,,,,,,,,,\n",
			 rows[i][0]);
		assert_true(earlier_events_read(answer, strlen(answer), &past, &cover));
		assert_string_equal(cover.text, rows[i][1]);
	}
}

/* The answer of the process that was started in place of holter. */
struct taken {
	bool done;
	size_t count;
	struct event_cover cover;
	char settings[256];
};

static void take(void *user, const struct event_list *past, const struct vec *settings,
		 const struct event_cover *cover)
{
	const struct old_value *change = settings->items;
	struct taken *taken = user;
	assert_false(taken->done);
	*taken = (struct taken){ .done = true, .count = past->count, .cover = *cover };
	for (size_t i = 0; i < settings->count; i++)
		snprintf(taken->settings + strlen(taken->settings),
			 sizeof(taken->settings) - strlen(taken->settings),
			 "%s@%s %s, was %s by %s; ", change[i].name, change[i].owner,
			 change[i].is == NULL ? "deleted" : change[i].is,
			 change[i].was == NULL ? "not set" : change[i].was,
			 change[i].by == NULL ? "nobody" : change[i].by);
}

static bool is_taken(void *user)
{
	return ((const struct taken *)user)->done;
}

/* Reads the earlier events from a script that runs in place of holter. */
static struct taken taken_from(struct io_run *run, const char *script)
{
	const struct source pacemaker = { .kind = SOURCE_LOCAL };
	const struct cluster_settings cluster = { 0 };
	struct taken taken = { 0 };
	char path[128];
	in_folder(run, "holter", path, sizeof(path));
	write_file(path, script, strlen(script), 0755);
	setenv("HOLTER_STARTED_BY", path, 1);
	program_begin();
	struct query_scheduler scheduler;
	query_start_alone(&scheduler, run->io);
	struct earlier_events *events = earlier_events_new(
		&scheduler, QUERY_EVENTS, &pacemaker, &cluster, NULL, NULL, "24h", take, &taken);
	assert_non_null(events);
	run_until(run, is_taken, &taken);
	assert_true(earlier_events_is_done(events));
	earlier_events_free(events);
	return taken;
}

static struct taken taken_from_hung(void)
{
	const struct cluster_settings cluster = { 0 };
	struct taken taken = { 0 };
	struct query_scheduler scheduler;
	struct fake_io *fake = fake_io_new();
	query_start_alone(&scheduler, fake_io_get(fake));
	fake_io_reply(fake, "events", (struct fake_reply){ .delay_ms = FAKE_IO_NEVER });
	struct earlier_events *events = earlier_events_new(&scheduler, QUERY_EVENTS, NULL, &cluster,
							   "recording", NULL, "24h", take, &taken);
	fake_io_advance(fake, CLOCK_MINUTE_MS);
	earlier_events_free(events);
	fake_io_free(fake);
	return taken;
}

static void note(void *user, UNUSED const struct event_list *past)
{
	*(bool *)user = true;
}

static bool is_told(void *user)
{
	return *(const bool *)user;
}

/* The script writes a line into a file each time it is started. */
static void test_a_new_failure_has_the_logs_read(void **state)
{
	struct io_run *run = *state;
	const struct source pacemaker = { .kind = SOURCE_LOCAL };
	const struct cluster_settings cluster = { 0 };
	const struct problem failed = {
		.id = PROBLEM_FAILED_ACTION,
		.about = { .kind = ENTITY_RESOURCE, .name = "vip", .node = "n1" },
		.code = "failed-action",
		.subject = "vip@n1",
		.lacks_reason = true
	};
	const struct problems calm = { .count = 0 };
	const struct problems one = { .items = &failed, .count = 1 };
	struct history *history = history_new();
	const int64_t now_ms = clock_wall_ms();
	bool told = false;
	char path[128];
	char asked[128];
	char script[1024];
	in_folder(run, "asked", asked, sizeof(asked));
	snprintf(script, sizeof(script),
		 "#!/bin/sh\necho 1 >>%s\ncat <<'END'\n" HEADER
		 "2026-03-02T10:00:01.500Z,failure,warning,n1,vip,vip,start of vip "
		 "failed,log,a,,50,a,vip failed,,,,no such file\nEND\n",
		 asked);
	in_folder(run, "holter", path, sizeof(path));
	write_file(path, script, strlen(script), 0755);
	setenv("HOLTER_STARTED_BY", path, 1);
	program_begin();
	struct query_scheduler scheduler;
	query_start_alone(&scheduler, run->io);
	/* Failures from before the start are in the earlier events. */
	clock_stand(now_ms - 20000);
	struct logged_reasons *reasons = logged_reasons_new(&scheduler, &cluster, note, &told);
	clock_stand(CLOCK_UNKNOWN);
	history_note(history, &calm, now_ms - 20000);
	logged_reasons_tick(reasons, &pacemaker, &calm, history);
	history_note(history, &one, now_ms - 10000);
	logged_reasons_tick(reasons, &pacemaker, &one, history);
	run_until(run, is_told, &told);
	assert_int_equal(events_count(logged_reasons_events(reasons)), 1);
	assert_string_equal(event_statement(events_newest(logged_reasons_events(reasons), 0)).why,
			    "no such file");
	/* The logs were not read while there was no problem. */
	struct stat once;
	assert_int_equal(stat(asked, &once), 0);
	assert_int_equal(once.st_size, 2);
	logged_reasons_free(reasons);
	history_free(history);
}

/* Messages for people on standard error can have any words. */
static void test_remarks_for_people_are_not_parsed(void **state)
{
	char script[4096];
	snprintf(script, sizeof(script),
		 "#!/bin/sh\n[ \"$HOLTER_EVENTS_WIRE\" = 1 ] || exit 1\n"
		 "echo 'known from 1999 on. missing: all. covered since 1999-01-01T00:00:00Z: x' "
		 ">&2\ncat <<'END'\n%sEND\n",
		 table);
	struct taken taken = taken_from(*state, script);
	assert_int_equal(taken.count, 4);
	assert_int_equal(taken.cover.since_ms, INT64_C(1772442000000));
	assert_string_equal(taken.cover.text, "Pacemaker's history, mars; 1 source is missing");
	assert_string_equal(taken.settings, "nic@vip eth7, was eth0 by ada, pcs on mars; ip@vip "
					    "deleted, was 192.0.2.7 by nobody; ");
}

static void assert_not_known(const struct taken *taken, size_t count, const char *reason)
{
	assert_int_equal(taken->count, count);
	assert_int_equal(taken->cover.since_ms, CLOCK_UNKNOWN);
	assert_non_null(strstr(taken->cover.text, reason));
}

static void test_a_process_that_dies_is_the_reason(void **state)
{
	static const char begun[] =
		"#!/bin/sh\ncat <<'END'\n" HEADER
		"2026-03-02T10:05:00.000Z,start,ok,mars,desk,desk,desk started,log,d,,50,"
		"d,desk started,,,,\nEND\nkill -9 $$\n";
	struct taken taken = taken_from(*state, "#!/bin/sh\nkill -9 $$\n");
	assert_not_known(&taken, 0, "killed by signal 9");
	taken = taken_from(*state, begun);
	assert_not_known(&taken, 1, "killed by signal 9");
	taken = taken_from(*state, "#!/bin/sh\necho 'no memory' >&2\nexit 1\n");
	assert_not_known(&taken, 0, "no memory");
	taken = taken_from(*state, "#!/bin/sh\nexit 1\n");
	assert_not_known(&taken, 0, "exit status 1");
	taken = taken_from(*state, "#!/bin/sh\necho hello\n");
	assert_not_known(&taken, 0, "unknown format");
}

static void test_a_process_that_hangs_is_the_reason(UNUSED void **state)
{
	const struct taken taken = taken_from_hung();
	assert_not_known(&taken, 0, "timed out after");
}

/* It pauses after each item. */
static const struct day *read_day(const char *text, size_t len, struct arena *arena)
{
	struct day_reader *reader = day_reader_new(text, len, CLOCK_DAY_MS, arena);
	while (day_reader_step(reader, 0))
		;
	return day_reader_end(reader);
}

static void test_each_of_many_services_is_found_in_the_day(void **state)
{
	enum { COUNT = 500 };
	struct arena *arena = arena_new();
	struct bytes report = { 0 };
	bytes_append_string(&report, "{\"schema\": \"holter-report/1\", \"target_ppm\": 5");
	for (int list = 0; list < 2; list++) {
		bytes_printf(&report, ",\n\"%s\": [", list == 0 ? "things" : "recent_traffic");
		for (int i = 0; i < COUNT; i++)
			bytes_printf(
				&report,
				"%s{\"kind\": \"%s\", \"name\": \"]%d\", \"service\": \"]%d\", "
				"\"recorded_ms\": %d, \"step_ms\": %d, "
				"\"from\": \"2026-03-03T08:30:00Z\"}",
				i > 0 ? "," : "", i % 2 ? "service" : "node", i / 2, i, i, i);
		bytes_append_string(&report, "]");
	}
	bytes_append_string(&report, ", \"to\": \"2026-03-03T09:00:00Z\"}\n");
	const struct day *day = read_day(report.data, report.len, arena);
	for (int i = 0; i < COUNT; i++) {
		const char *kind = i % 2 ? "service" : "node";
		assert_int_equal(day_find(day, kind, arena_printf(arena, "]%d", i / 2))->known_ms,
				 i);
		assert_int_equal(
			day_find_trend(&day->recent, arena_printf(arena, "]%d", i))->step_ms, i);
	}
	assert_null(day_find(day, "resource", "]1"));
	assert_null(day_find_trend(&day->trends, "]1"));
	bytes_done(&report);
	arena_free(arena);
}

/* The recording began within the last day. */
static void test_the_day_summary_has_each_interruption(void **state)
{
	static const char report[] =
		"{\"schema\": \"holter-report/1\", \"from\": \"2026-03-02T10:00:00Z\", "
		"\"to\": \"2026-03-03T09:00:00Z\", \"not_recorded\": "
		"[{\"from\": \"2026-03-02T12:00:00Z\", \"to\": \"2026-03-02T13:00:00Z\"}], "
		"\"things\": [{\"kind\": \"node\", \"name\": \"venus\", \"interruptions\": "
		"[{\"from\": \"2026-03-02T14:00:00Z\", \"to\": \"2026-03-02T14:01:00Z\", "
		"\"planned\": true}, {\"from\": \"no time\"}], \"unknown\": []}], "
		"\"sessions\": [{\"service\": \"web\", \"counts\": [12, null, 7]}, {\"counts\": "
		"[null, null, 2]}]}";
	struct arena *arena = arena_new();
	const struct day *day = read_day(report, strlen(report), arena);
	assert_non_null(day);
	assert_int_equal(day->not_recorded.count, 2);
	assert_int_equal(day->not_recorded.items[0].from_ms, day->to_ms - CLOCK_DAY_MS);
	assert_int_equal(day->not_recorded.items[0].to_ms - day->not_recorded.items[0].from_ms,
			 3600 * 1000);
	assert_int_equal(day->entity_count, 1);
	assert_string_equal(day->entities[0].name, "venus");
	assert_int_equal(day->entities[0].spans.count, 1);
	assert_int_equal(day->entities[0].spans.items[0].state, DAY_PLANNED);
	assert_int_equal(day->sessions->counts[0], 12);
	assert_int_equal(day->sessions->counts[1], -1);
	assert_int_equal(day->sessions->counts[2], 9);
	assert_int_equal(day->sessions->counts[DAY_POINTS - 1], -1);
	assert_null(read_day("{}", 2, arena));
	for (size_t len = 0; len < strlen(report); len++)
		assert_null(read_day(report, len, arena));
	assert_null(read_day(NULL, 0, arena));
	arena_free(arena);
}

static void test_a_failure_is_red_on_a_screen_and_keeps_its_severity(void **state)
{
	static const char failure[] = HEADER
		"2026-03-02T10:00:00.000Z,failure,warning,venus,shop,shop,shop failed,log,a,,50,"
		"a,shop failed,,a,shop failed,\n"
		",grave,,,,,,,,,,,,,,,\n";
	struct event_list past = { 0 };
	struct event_cover cover;
	assert_true(earlier_events_read(failure, strlen(failure), &past, &cover));
	assert_int_equal(past.count, 1);
	assert_int_equal(past.items[0].severity, SEVERITY_WARNING);
	assert_int_equal(event_shown_severity(&past.items[0]), SEVERITY_CRITICAL);
	event_list_done(&past);
}

static void test_a_failed_stop_is_marked(void **state)
{
	static const char text[] =
		HEADER "2026-03-02T10:00:00Z,failure,warning,mars,fs,fs,x,log,a,,50,a,x,,,,busy\n"
		       ",fatal,,,,,,,,,,,,,,,\n";
	struct event_list past = { 0 };
	struct event_cover cover;
	assert_true(earlier_events_read(text, strlen(text), &past, &cover));
	assert_int_equal(past.count, 1);
	assert_true(past.items[0].is_failed_stop);
	event_list_done(&past);
}

static void count_summary(void *user)
{
	++*(int *)user;
}

#define REPORT(entities) \
	"{\"schema\": \"holter-report/1\", \"to\": \"2026-03-02T10:00:00Z\", \"things\": " \
	"[" entities "]}"

static void test_summaries_take_turns_and_follow_a_change(UNUSED void **state)
{
	struct fake_io *fake = fake_io_new();
	struct query_scheduler schedulers[5];
	struct day_summary *summaries[ARRAY_SIZE(schedulers)];
	int count = 0;
	struct day_summary_options options = {
		.id = QUERY_DAY,
		.path = "recording",
		.words = (const char *const[]){ NULL },
		.length_ms = CLOCK_DAY_MS,
		.changed = count_summary,
		.user = &count,
	};
	fake_io_reply(fake, "report", (struct fake_reply){ REPORT(""), .delay_ms = 100 });
	for (size_t i = 0; i < ARRAY_SIZE(summaries); i++) {
		options.scheduler = &schedulers[i];
		query_start_alone(options.scheduler, fake_io_get(fake));
		summaries[i] = day_summary_new(&options);
	}
	fake_io_advance(fake, 0);
	assert_int_equal(fake_io_running(fake, "report"), 2);
	day_summary_free(summaries[0]);
	fake_io_advance(fake, 200);
	assert_int_equal(count, 4);
	fake_io_reply(fake, "report",
		      (struct fake_reply){
			      .output = REPORT("{\"kind\": \"service\", \"name\": \"web\"}") });
	for (int second = 0; second <= 6; second++) {
		assert_int_equal(count, 4);
		day_summary_tick(summaries[1], 1);
		fake_io_advance(fake, 1000);
	}
	assert_int_equal(count, 5);
	assert_int_equal(day_summary_get(summaries[1])->entity_count, 1);
	for (size_t i = 1; i < ARRAY_SIZE(summaries); i++)
		day_summary_free(summaries[i]);
	fake_io_free(fake);
}

int main(void)
{
	program_begin();
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_a_group_is_listed_above_its_events),
		cmocka_unit_test(test_an_incident_is_listed_above_its_groups),
		cmocka_unit_test(test_a_log_that_begins_late_is_not_missing),
		cmocka_unit_test(test_an_empty_answer_has_a_reason),
		cmocka_unit_test(test_a_process_that_hangs_is_the_reason),
		cmocka_unit_test(test_other_texts_are_refused),
		cmocka_unit_test_setup_teardown(test_remarks_for_people_are_not_parsed,
						io_run_setup, io_run_teardown),
		cmocka_unit_test_setup_teardown(test_a_process_that_dies_is_the_reason,
						io_run_setup, io_run_teardown),
		cmocka_unit_test_setup_teardown(test_a_new_failure_has_the_logs_read, io_run_setup,
						io_run_teardown),
		cmocka_unit_test(test_summaries_take_turns_and_follow_a_change),
		cmocka_unit_test(test_the_day_summary_has_each_interruption),
		cmocka_unit_test(test_each_of_many_services_is_found_in_the_day),
		cmocka_unit_test(test_a_failure_is_red_on_a_screen_and_keeps_its_severity),
		cmocka_unit_test(test_a_failed_stop_is_marked),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
