/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The messages of on-problem, and the file in which they are kept. A change has to last for a second. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "cli/serve/messages_file.h"
#include "cli/serve/notification_filter.h"
#include "model/problem.h"
#include "support/test.h"

#define START_MS INT64_C(1790000000000)

struct stage {
	struct notification_filter filter;
	int64_t now_ms;
	bool part; /* not every source was read */
	struct bytes said;
};

static void say(void *user, const struct message *message)
{
	struct stage *stage = user;
	bytes_printf(&stage->said, "%s%s %s %s", stage->said.len > 0 ? ", " : "",
		     message_kind_name(message->kind), severity_name(message->severity),
		     message->texts[MESSAGE_SUBJECT]);
	if (message->again)
		bytes_append_string(&stage->said, " again");
}

static struct stage make_stage(void)
{
	return (struct stage){ .filter = { .cluster = "lab", .settle_ms = 1000 },
			       .now_ms = START_MS };
}

static void done(struct stage *stage)
{
	notification_filter_done(&stage->filter);
	bytes_done(&stage->said);
}

static struct problem wrong(const char *subject, enum severity severity)
{
	return (struct problem){
		.severity = severity,
		.id = PROBLEM_NODE_OFFLINE,
		.about = { .kind = THING_NODE, .name = subject },
		.code = "node-offline",
		.subject = subject,
		.text = "a node is offline",
		.since_ms = -1,
		.cause = PROBLEM_NO_CAUSE,
	};
}

/* Runs the filter each half second for this time with these problems. Returns the messages. */
static const char *pass(struct stage *stage, int64_t ms, const struct problem *items, size_t count)
{
	const struct problems problems = { .items = items, .count = count };
	bytes_reset(&stage->said);
	bytes_append_string(&stage->said, "");
	for (int64_t end = stage->now_ms + ms; stage->now_ms < end;) {
		stage->now_ms += 500;
		notification_filter_run(&stage->filter, &problems, NULL, !stage->part,
					stage->now_ms, say, stage);
	}
	return stage->said.data;
}

static void a_problem_has_messages_for_begin_worse_and_end(void **state)
{
	struct stage stage = make_stage();
	struct problem p = wrong("n1", SEVERITY_WARNING);
	assert_string_equal(pass(&stage, 1000, &p, 1), "");
	assert_string_equal(pass(&stage, 60000, &p, 1), "begin warning n1");
	p.severity = SEVERITY_CRITICAL;
	assert_string_equal(pass(&stage, 60000, &p, 1), "worse critical n1");
	/* A message with this severity was sent before. */
	p.severity = SEVERITY_WARNING;
	assert_string_equal(pass(&stage, 60000, &p, 1), "");
	p.severity = SEVERITY_CRITICAL;
	assert_string_equal(pass(&stage, 60000, &p, 1), "");
	assert_string_equal(pass(&stage, 60000, NULL, 0), "end critical n1");
	assert_string_equal(pass(&stage, 7200000, NULL, 0), "");
	assert_int_equal(stage.filter.count, 0);
	done(&stage);
}

static void only_the_latest_ended_problems_are_remembered(void **state)
{
	struct stage stage = make_stage();
	char name[16];
	struct problem items[] = { wrong("lasting", SEVERITY_WARNING),
				   wrong(name, SEVERITY_WARNING) };
	for (int i = 0; i < 1200; i++) {
		snprintf(name, sizeof(name), "n%d", i);
		pass(&stage, 1500, items, 2);
	}
	assert_string_equal(pass(&stage, 3000, items, 1), "end warning n1199");
	assert_int_equal(stage.filter.count, 1 + 1000);
	assert_string_equal(pass(&stage, 3000, items, 2), "begin warning n1199 again");
	done(&stage);
}

static void a_problem_that_becomes_informational_has_ended(void **state)
{
	struct stage stage = make_stage();
	struct problem dead = wrong("n1", SEVERITY_WARNING);
	struct problem standby = wrong("n1", SEVERITY_INFO);
	assert_string_equal(pass(&stage, 30000, &dead, 1), "begin warning n1");
	assert_string_equal(pass(&stage, 4000000, &standby, 1), "end warning n1");
	assert_string_equal(pass(&stage, 30000, &dead, 1), "begin warning n1");
	done(&stage);
}

static void a_fault_of_this_host_resolves_nothing(void **state)
{
	struct stage stage = make_stage();
	struct problem earlier = wrong("n1", SEVERITY_CRITICAL);
	struct problem items[] = { wrong("holter", SEVERITY_UNKNOWN),
				   wrong("n2", SEVERITY_WARNING) };
	items[0].id = PROBLEM_HOLTER_CANNOT_POLL;
	assert_string_equal(pass(&stage, 30000, &earlier, 1), "begin critical n1");
	assert_string_equal(pass(&stage, 30000, items, 2),
			    "begin unknown holter, begin warning n2");
	assert_string_equal(pass(&stage, 30000, items, 1), "end warning n2");
	assert_string_equal(pass(&stage, 30000, NULL, 0), "end critical n1, end unknown holter");
	done(&stage);
}

static void effects_acknowledged_problems_and_infos_are_silent(void **state)
{
	struct stage stage = make_stage();
	struct problem items[] = { wrong("n1", SEVERITY_CRITICAL), wrong("n2", SEVERITY_CRITICAL),
				   wrong("n3", SEVERITY_CRITICAL), wrong("n4", SEVERITY_INFO) };
	items[1].cause = 0;
	items[2].acked_until_ms = START_MS + 60000;
	assert_string_equal(pass(&stage, 30000, items, 4), "begin critical n1");
	/* The acknowledgement of n3 has expired. */
	assert_string_equal(pass(&stage, 60000, items, 4), "begin critical n3");
	/* Its cause is over, but the problem is not. */
	items[1].cause = PROBLEM_NO_CAUSE;
	assert_string_equal(pass(&stage, 30000, &items[1], 2),
			    "begin critical n2, end critical n1");
	/* A person who got a message about the beginning gets one about the end, even after an acknowledgement. */
	items[1].acked_until_ms = stage.now_ms + 3600000;
	assert_string_equal(pass(&stage, 5000, &items[1], 2), "");
	assert_string_equal(pass(&stage, 5000, NULL, 0), "end critical n3, end critical n2");
	done(&stage);
}

static void failed_requests_that_outlast_their_cause_are_no_news(void **state)
{
	static const struct {
		int64_t ago_ms;
		bool over;
		const char *sent;
	} rows[] = {
		{ 10000, true, "begin warning web" },
		{ 40000, true, "" },
		{ 40000, false, "begin warning web" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct stage stage = make_stage();
		struct problem p = wrong("web", SEVERITY_WARNING);
		p.of_clients = true;
		p.over = rows[i].over;
		p.since_ms = START_MS - rows[i].ago_ms;
		assert_string_equal(pass(&stage, 60000, &p, 1), rows[i].sent);
		done(&stage);
	}
}

static void a_problem_that_comes_and_goes_is_reported_once(void **state)
{
	struct stage stage = make_stage();
	const struct problem p = wrong("n1", SEVERITY_WARNING);
	assert_string_equal(pass(&stage, 3000, &p, 1), "begin warning n1");
	for (int i = 0; i < 100; i++) {
		assert_string_equal(pass(&stage, 500 + i % 3 * 500, NULL, 0), "");
		assert_string_equal(pass(&stage, 1500, &p, 1), "");
	}
	assert_string_equal(pass(&stage, 119500, NULL, 0), "");
	assert_string_equal(pass(&stage, 10000, NULL, 0), "end warning n1");
	/* The problem comes back within the hour: this is reported as "again", and then its end only after a long time
	 * without it. */
	assert_string_equal(pass(&stage, 3000, &p, 1), "begin warning n1 again");
	for (int i = 0; i < 20; i++) {
		assert_string_equal(pass(&stage, 60000, NULL, 0), "");
		assert_string_equal(pass(&stage, 30000, &p, 1), "");
	}
	done(&stage);
}

static void a_problem_of_short_appearances_is_reported(void **state)
{
	struct stage stage = make_stage();
	const struct problem p = wrong("n1", SEVERITY_WARNING);
	assert_string_equal(pass(&stage, 500, &p, 1), "");
	assert_string_equal(pass(&stage, 500, NULL, 0), "");
	assert_string_equal(pass(&stage, 500, &p, 1), "begin warning n1");
	done(&stage);
}

/* A clock that was wrong at the start of the host is often corrected soon after. */
static void a_clock_that_is_set_hides_nothing_and_hurries_nothing(void **state)
{
	const struct problem p = wrong("n1", SEVERITY_WARNING);
	for (int64_t by_ms = -3600000; by_ms <= 3600000; by_ms += 7200000) {
		struct stage stage = make_stage();
		assert_string_equal(pass(&stage, 500, &p, 1), "");
		notification_filter_clock_set(&stage.filter, by_ms);
		stage.now_ms += by_ms;
		assert_string_equal(pass(&stage, 500, &p, 1), "");
		assert_string_equal(pass(&stage, 500, &p, 1), "begin warning n1");
		assert_string_equal(pass(&stage, 500, NULL, 0), "");
		notification_filter_clock_set(&stage.filter, by_ms);
		stage.now_ms += by_ms;
		assert_string_equal(pass(&stage, 500, NULL, 0), "");
		assert_string_equal(pass(&stage, 500, NULL, 0), "end warning n1");
		done(&stage);
	}
}

static char *save(const struct notification_filter *filter, const struct waiting_list *waiting,
		  size_t *len)
{
	char *text;
	FILE *out = open_memstream(&text, len);
	assert_non_null(out);
	messages_save(filter, waiting, out);
	fclose(out);
	return text;
}

static void a_restart_repeats_no_message_and_loses_none(void **state)
{
	struct stage before = make_stage();
	struct stage stage = make_stage();
	struct waiting_list waiting = { 0 };
	struct error err;
	const struct problem items[] = { wrong("n\t1%\n", SEVERITY_WARNING),
					 wrong("n2", SEVERITY_CRITICAL) };
	pass(&before, 5000, items, 2);
	struct message message = message_copy(&before.filter.problems[0].message);
	messages_waiting_add(&waiting, &message, 3);
	size_t len;
	char *text = save(&before.filter, &waiting, &len);
	messages_file_waiting_done(&waiting);

	assert_true(messages_load(text, len, &stage.filter, &waiting, &err));
	assert_int_equal(waiting.count, 1);
	assert_int_equal(waiting.items[0].failures, 3);
	assert_string_equal(waiting.items[0].message.texts[MESSAGE_SUBJECT], "n\t1%\n");
	/* If a source was not read, it is unknown whether the problem is over. */
	stage.now_ms = before.now_ms + 60000;
	stage.part = true;
	assert_string_equal(pass(&stage, 60000, items, 1), "");
	stage.part = false;
	assert_string_equal(pass(&stage, 60000, items, 1), "end critical n2");
	free(text);
	messages_file_waiting_done(&waiting);
	done(&before);
	done(&stage);
}

static void only_the_worst_problem_has_the_effect_on_users(void **state)
{
	struct stage stage = make_stage();
	const struct problem items[] = { wrong("n1", SEVERITY_CRITICAL),
					 wrong("n2", SEVERITY_WARNING) };
	const struct problems problems = { .items = items, .count = 2, .users = "web is down" };
	const struct problems none = { 0 };
	const struct notification_filter_problem *told = NULL;
	for (int i = 0; i < 2; i++, stage.now_ms += 5000)
		notification_filter_run(&stage.filter, &problems, "Pacemaker is working on it",
					true, stage.now_ms, say, &stage);
	told = stage.filter.problems;
	assert_string_equal(told[0].message.texts[MESSAGE_USERS], "web is down");
	assert_string_equal(told[1].message.texts[MESSAGE_USERS], "");
	assert_string_equal(told[0].message.texts[MESSAGE_NOW], "Pacemaker is working on it");
	assert_string_equal(told[1].message.texts[MESSAGE_NOW], "");
	for (int i = 0; i < 2; i++, stage.now_ms += 5000)
		notification_filter_run(&stage.filter, &none, NULL, true, stage.now_ms, say,
					&stage);
	assert_string_equal(stage.said.data, "begin critical n1, begin warning n2, "
					     "end critical n1, end warning n2");
	assert_string_equal(stage.filter.problems[0].message.texts[MESSAGE_USERS], "");
	done(&stage);
}

/* Messages of the older version had no text about users. */
static void a_file_of_an_older_version_is_read(void **state)
{
	static const char text[] =
		"holter-messages\t1\n"
		"told\t1\t0\t5\t-1\t0\t4\t0\t-1\t5\tlab\tnode-offline\tn1\tn1 is "
		"offline\tpacemaker\tcrm_mon -1\n"
		"end\t1\n";
	struct stage stage = make_stage();
	struct waiting_list waiting = { 0 };
	struct error err;
	if (!messages_load(text, strlen(text), &stage.filter, &waiting, &err))
		fail_msg("%s", err.text);
	assert_int_equal(stage.filter.count, 1);
	const struct message *message = &stage.filter.problems[0].message;
	assert_string_equal(message->texts[MESSAGE_COMMAND], "crm_mon -1");
	assert_string_equal(message->texts[MESSAGE_USERS], "");
	done(&stage);
}

static void a_damaged_file_is_loaded_as_far_as_it_is_valid(void **state)
{
	struct stage before = make_stage();
	const struct problem items[] = { wrong("n1", SEVERITY_WARNING),
					 wrong("n2", SEVERITY_CRITICAL) };
	struct waiting_list waiting = { 0 };
	struct error err;
	pass(&before, 5000, items, 2);
	size_t len;
	char *text = save(&before.filter, &waiting, &len);
	for (size_t cut = 0; cut < len; cut++) {
		struct stage stage = make_stage();
		assert_int_equal(messages_load(text, cut, &stage.filter, &waiting, &err), cut == 0);
		assert_in_range(stage.filter.count, 0, 2);
		done(&stage);
	}
	/* Any byte can be damaged. */
	srand(1);
	for (size_t i = 0; len > 0 && i < 3000; i++) {
		struct stage stage = make_stage();
		size_t at = (size_t)rand() % len;
		char good = text[at];
		text[at] = (char)(rand() % 256);
		messages_load(text, len, &stage.filter, &waiting, &err);
		text[at] = good;
		messages_file_waiting_done(&waiting);
		done(&stage);
	}
	free(text);
	done(&before);
}

static void the_command_gets_all_texts_of_a_message(void **state)
{
	static const char *const texts[MESSAGE_TEXT_COUNT] = {
		[MESSAGE_CLUSTER] = "lab",
		[MESSAGE_CODE] = "node-offline",
		[MESSAGE_SUBJECT] = "n1",
		[MESSAGE_TEXT] = "n1 is\noffline",
		[MESSAGE_EVIDENCE] = "pacemaker: online=false",
		[MESSAGE_COMMAND] = "crm_mon -1",
		[MESSAGE_USERS] = "only web is affected",
		[MESSAGE_NOW] = "Pacemaker is fencing it",
		[MESSAGE_NEXT] = "wait until bring the node back",
	};
	struct message message = { .kind = MESSAGE_WORSE,
				   .severity = SEVERITY_CRITICAL,
				   .since_ms = -1,
				   .at_ms = START_MS };
	for (enum message_text i = 0; i < MESSAGE_TEXT_COUNT; i++)
		message_set(&message, i, texts[i]);
	static const char *const wanted[] = {
		"HOLTER_CLUSTER=lab",
		"HOLTER_CODE=node-offline",
		"HOLTER_SUBJECT=n1",
		"HOLTER_TEXT=n1 is offline",
		"HOLTER_EVIDENCE=pacemaker: online=false",
		"HOLTER_COMMAND=crm_mon -1",
		"HOLTER_USERS=only web is affected",
		"HOLTER_NOW=Pacemaker is fencing it",
		"HOLTER_NEXT=wait until bring the node back",
		"HOLTER_WHAT=worse",
		"HOLTER_SEVERITY=critical",
		"HOLTER_AGAIN=no",
		"HOLTER_SINCE=",
		"HOLTER_TIME=2026-09-21T14:13:20Z",
		"HOLTER_TITLE=CRITICAL: lab: n1 is offline (worsened)",
	};
	struct arena *arena = arena_new();
	const char *const *environment = message_environment(&message, arena);
	for (size_t i = 0; i < ARRAY_SIZE(wanted); i++)
		assert_string_equal(environment[i], wanted[i]);
	assert_null(environment[ARRAY_SIZE(wanted)]);
	message_done(&message);
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_problem_has_messages_for_begin_worse_and_end),
		cmocka_unit_test(only_the_latest_ended_problems_are_remembered),
		cmocka_unit_test(a_problem_that_becomes_informational_has_ended),
		cmocka_unit_test(a_fault_of_this_host_resolves_nothing),
		cmocka_unit_test(effects_acknowledged_problems_and_infos_are_silent),
		cmocka_unit_test(failed_requests_that_outlast_their_cause_are_no_news),
		cmocka_unit_test(a_problem_that_comes_and_goes_is_reported_once),
		cmocka_unit_test(a_problem_of_short_appearances_is_reported),
		cmocka_unit_test(a_clock_that_is_set_hides_nothing_and_hurries_nothing),
		cmocka_unit_test(a_restart_repeats_no_message_and_loses_none),
		cmocka_unit_test(only_the_worst_problem_has_the_effect_on_users),
		cmocka_unit_test(a_file_of_an_older_version_is_read),
		cmocka_unit_test(a_damaged_file_is_loaded_as_far_as_it_is_valid),
		cmocka_unit_test(the_command_gets_all_texts_of_a_message),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
