/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The messages of on-problem, from the real tracker, and the file in which they are kept. */

#include "support/tracked.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "cli/serve/messages_file.h"
#include "model/cluster.h"

#define OFFLINE stopped("ctl2")
#define UNCLEAN on_node(PROBLEM_NODE_UNCLEAN, "ctl2")
#define NEUTRON server_down("neutron", "ctl2")

static struct notification_filter filter;
static struct waiting_list waiting;
static struct snapshot snapshot;
static struct bytes said;
static struct message last;

static void say(void *user, const struct message *message)
{
	bytes_printf(&said, "%s%s %s %s:%s%s", said.len > 0 ? ", " : "",
		     message_kind_name(message->kind), severity_name(message->severity),
		     message->texts[MESSAGE_CODE], message->texts[MESSAGE_SUBJECT],
		     message->again ? " again" : "");
	message_done(&last);
	last = message_copy(message);
}

/* The messages since the last call. */
#define assert_sent(wanted) \
	do { \
		assert_string_equal(said.len == 0 ? "" : said.data, wanted); \
		bytes_reset(&said); \
	} while (0)

static void notify(void)
{
	struct cluster cluster = { .snapshot = &snapshot };
	const struct world_cluster wc = { .cluster = &cluster, .problems = problems };
	problems->users = "web is down";
	notification_filter_run(&filter, &wc, now_ms, say, NULL);
}

static int start(void **state)
{
	filter = (struct notification_filter){ .cluster = "lab", .settle_ms = 5000 };
	snapshot.source_count = 0;
	after_look = notify;
	return set_up(state);
}

static int stop(void **state)
{
	notification_filter_done(&filter);
	messages_file_waiting_done(&waiting);
	message_done(&last);
	bytes_done(&said);
	return tear_down(state);
}

static struct problem stopped(const char *node)
{
	struct problem p = on_node(PROBLEM_NODE_OFFLINE, node);
	p.severity = SEVERITY_WARNING;
	return p;
}

static struct problem unread(enum problem_code id, const char *source)
{
	return make(id, (struct entity){ .kind = source[0] == '\0' ? ENTITY_CLUSTER : ENTITY_SOURCE,
					 .name = source });
}

static char *save(size_t *len)
{
	char *text;
	FILE *out = open_memstream(&text, len);
	assert_non_null(out);
	messages_save(&filter, &waiting, out);
	fclose(out);
	return text;
}

static bool load(const char *text, size_t len)
{
	struct error err;
	notification_filter_done(&filter);
	messages_file_waiting_done(&waiting);
	problems_free(problems);
	problems = NULL;
	return messages_load(text, len, &filter, &waiting, &err);
}

static void restart(void)
{
	size_t len;
	char *text = save(&len);
	assert_true(load(text, len));
	free(text);
}

static void an_incident_begins_gets_worse_and_ends(void **state)
{
	SEE(5, OFFLINE);
	assert_sent("");
	SEE(55, OFFLINE);
	assert_sent("begin warning node-offline:ctl2");
	SEE(20, UNCLEAN);
	assert_sent("begin critical node-unclean:ctl2");
	SEE(20, OFFLINE);
	assert_sent("end critical node-unclean:ctl2");
	SEE(20, UNCLEAN);
	CALM(5);
	assert_sent("begin critical node-unclean:ctl2 again");
	CALM(1);
	assert_sent("end warning node-offline:ctl2, end critical node-unclean:ctl2");
	assert_non_null(strstr(last.texts[MESSAGE_TEXT], "; over after 20s"));
	CALM(3600);
	assert_int_equal(filter.count, 0);
}

static void a_changing_cause_does_not_restart_the_delay(void **state)
{
	SEE(2, NEUTRON);
	SEE(2, on_node(PROBLEM_LINK_ALL_DOWN, "ctl2"), NEUTRON);
	SEE(2, UNCLEAN, effect(NEUTRON));
	assert_sent("begin critical node-unclean:ctl2");
	SEE(60, OFFLINE);
	assert_sent("end critical node-unclean:ctl2, begin warning node-offline:ctl2");
	SEE(20, on_node(PROBLEM_NODE_RECOVERING, "ctl2"));
	SEE(20, NEUTRON);
	assert_sent("");
	CALM(6);
	assert_sent("end warning node-offline:ctl2");
}

static void blips_are_silent_while_their_incident_stays_open(void **state)
{
	for (int i = 0; i < 5; i++) {
		SEE(4, UNCLEAN);
		CALM(15);
	}
	assert_sent("");
	SEE(10, OFFLINE);
	SEE(4, UNCLEAN);
	SEE(10, OFFLINE);
	assert_sent("begin warning node-offline:ctl2");
}

static void short_gaps_do_not_restart_the_delay(void **state)
{
	SEE(2, OFFLINE);
	CALM(3);
	SEE(1, OFFLINE);
	assert_sent("begin warning node-offline:ctl2");
}

static void a_critical_risk_that_becomes_an_outage_is_worse(void **state)
{
	struct problem p = UNCLEAN;
	p.kind = PROBLEM_RISK;
	SEE(60, p);
	p.kind = PROBLEM_LOSS;
	SEE(60, p);
	assert_sent("begin critical node-unclean:ctl2, worse critical node-unclean:ctl2");
}

static void an_outage_that_spreads_is_worse_each_time(void **state)
{
	services_hit = 1;
	SEE(30, UNCLEAN);
	services_hit = 2;
	SEE(3, UNCLEAN);
	services_hit = 1;
	SEE(30, UNCLEAN);
	assert_sent("begin critical node-unclean:ctl2");
	services_hit = 2;
	SEE(6, UNCLEAN);
	assert_sent("worse critical node-unclean:ctl2");
	services_hit = 3;
	SEE(30, UNCLEAN);
	assert_sent("worse critical node-unclean:ctl2");
	CALM(6);
	assert_sent("end critical node-unclean:ctl2");
}

/* A second service fails briefly during a lasting outage. */
static void spread_after(int seconds)
{
	services_hit = 1;
	SEE(seconds, UNCLEAN);
	bytes_reset(&said);
	services_hit = 2;
	SEE(10, UNCLEAN);
}

static void a_service_flaps_only_if_its_outages_are_close_together(void **state)
{
	static const int pauses_s[] = { 30, 700, 700, 30, 30 };
	for (size_t i = 0; i < ARRAY_SIZE(pauses_s); i++) {
		spread_after(pauses_s[i]);
		assert_sent("worse critical node-unclean:ctl2");
	}
	spread_after(30);
	assert_sent("");
}

static void a_message_names_no_outage_that_has_just_ended(void **state)
{
	struct problem milder = UNCLEAN;
	milder.severity = SEVERITY_WARNING;
	services_hit = 2;
	SEE(4, UNCLEAN);
	services_hit = 0;
	SEE(2, milder);
	assert_sent("begin warning node-unclean:ctl2");
	assert_null(strstr(last.texts[MESSAGE_TEXT], "failing"));
}

static void a_restart_does_not_take_an_outage_for_a_wider_one(void **state)
{
	services_hit = 2;
	SEE(30, UNCLEAN);
	restart();
	SEE(30, UNCLEAN);
	assert_sent("begin critical node-unclean:ctl2");
}

static struct problem failure(enum problem_code id)
{
	struct problem p = make(id, (struct entity){ ENTITY_RESOURCE, "db", "ctl2", NULL });
	p.over = id == PROBLEM_FAILED_ACTION_OLD;
	p.severity = p.over ? SEVERITY_WARNING : SEVERITY_CRITICAL;
	return p;
}

static void a_page_ends_with_the_recovery_and_not_with_the_cleanup(void **state)
{
	for (int i = 0; i < 2; i++) {
		SEE(30, failure(PROBLEM_RESOURCE_FAILED));
		SEE(30, failure(PROBLEM_FAILED_ACTION_OLD));
		assert_sent("begin critical resource-failed:db, end critical resource-failed:db");
		assert_non_null(strstr(last.texts[MESSAGE_TEXT], "over after"));
		SEE(3700, failure(PROBLEM_FAILED_ACTION_OLD));
	}
	CALM(30);
	assert_sent("");
}

static void a_failure_that_was_too_short_for_a_page_is_reported_until_its_cleanup(void **state)
{
	SEE(1, failure(PROBLEM_RESOURCE_FAILED));
	SEE(600, failure(PROBLEM_FAILED_ACTION_OLD));
	assert_sent("begin warning failed-action-old:db");
	CALM(6);
	assert_sent("end warning failed-action-old:db");
}

static void an_outage_after_a_long_lull_is_news(void **state)
{
	SEE(10, UNCLEAN);
	SEE(700, OFFLINE);
	bytes_reset(&said);
	SEE(6, UNCLEAN);
	assert_sent("begin critical node-unclean:ctl2 again");
}

static void lose_backend(int seconds)
{
	services_hit = 1;
	SEE(seconds, make(PROBLEM_BACKEND_DOWN, errors("neutron").about));
	services_hit = 0;
}

static void each_outage_is_told_while_a_server_stays_down(void **state)
{
	SEE(30, NEUTRON);
	assert_sent("begin warning server-down:neutron/ctl2");
	lose_backend(6);
	assert_sent("begin critical backend-down:neutron");
	assert_string_equal(last.texts[MESSAGE_PROBLEMS], "backend-down:neutron");
	assert_string_equal(last.texts[MESSAGE_SERVICES], problems->incidents->levels->service);
	SEE(6, NEUTRON);
	assert_sent("end critical backend-down:neutron");
	lose_backend(6);
	SEE(30, NEUTRON);
	assert_sent("begin critical backend-down:neutron again, end critical backend-down:neutron");
	for (int i = 0; i < 10; i++) {
		lose_backend(10);
		SEE(30, NEUTRON);
	}
	assert_sent("begin critical backend-down:neutron again");
	SEE(600, NEUTRON);
	assert_sent("end critical backend-down:neutron");
}

static void notify_without_services(void)
{
	struct path *path = problems->path;
	struct path empty = { .cluster = path->cluster };
	problems->path = &empty;
	notify();
	problems->path = path;
}

static void notify_without_visibility(void)
{
	VEC_FOREACH (const uint32_t, service, &problems->path->services)
		path_hop(problems->path, *service)->state = HOP_UNKNOWN;
	notify();
}

static void a_warning_without_client_impact_has_its_own_delay(void **state)
{
	filter.warning_ms = 120000;
	SEE(60, OFFLINE);
	SEE(3, UNCLEAN);
	SEE(57, OFFLINE);
	assert_sent("");
	SEE(1, OFFLINE);
	assert_sent("begin warning node-offline:ctl2");
}

static void client_impact_cuts_the_delay_of_a_warning_short(void **state)
{
	filter.warning_ms = 120000;
	SEE(30, NEUTRON);
	services_hit = 1;
	services_mark = MARK_WARNING;
	SEE(6, NEUTRON);
	assert_sent("begin warning server-down:neutron/ctl2");
}

static void only_a_service_that_is_seen_to_work_is_served_again(void **state)
{
	void (*const looks[])(void) = { notify, notify_without_services,
					notify_without_visibility };
	for (size_t i = 0; i < ARRAY_SIZE(looks); i++) {
		assert_true(load("", 0));
		after_look = notify;
		SEE(30, NEUTRON);
		lose_backend(10);
		after_look = looks[i];
		SEE(10, NEUTRON);
		assert_int_equal(last.kind, MESSAGE_END);
		assert_int_equal(strstr(last.texts[MESSAGE_TEXT], "served again") != NULL, i == 0);
	}
}

static void a_hook_gets_backend_down_after_failing_requests(void **state)
{
	services_hit = 1;
	SEE(8, errors("neutron"));
	lose_backend(60);
	assert_sent(
		"begin critical application-errors:neutron, begin critical backend-down:neutron");
	CALM(6);
	assert_sent("end critical application-errors:neutron, end critical backend-down:neutron");
}

static void a_second_fault_that_prolongs_an_outage_is_told_once(void **state)
{
	const struct entity haproxy = { ENTITY_RESOURCE, "haproxy", "ctl1", NULL };
	const struct problem stopped =
		because(make(PROBLEM_RESOURCE_STOPPED, haproxy), REASON_CONFIG);
	const struct problem failed =
		because(make(PROBLEM_RESOURCE_FAILED, haproxy), REASON_CONFIG);
	services_hit = 2;
	SEE(8, UNCLEAN);
	assert_sent("begin critical node-unclean:ctl2");
	SEE(60, stopped, UNCLEAN);
	assert_sent("begin critical resource-stopped:haproxy");
	SEE(60, failed, UNCLEAN);
	assert_sent("");
	CALM(20);
	assert_sent("end critical node-unclean:ctl2, end critical resource-stopped:haproxy");
}

static void an_outage_that_spreads_during_a_restart_is_told(void **state)
{
	services_hit = 1;
	SEE(30, UNCLEAN);
	restart();
	services_hit = 2;
	SEE(30, UNCLEAN);
	assert_sent("begin critical node-unclean:ctl2, worse critical node-unclean:ctl2");
}

static void merged_incidents_get_worse_once_and_end_together(void **state)
{
	const struct problem nova = server_down("nova_osapi", "ctl2");
	SEE(5, NEUTRON);
	SEE(6, NEUTRON, nova);
	assert_sent("begin warning server-down:neutron/ctl2, begin warning "
		    "server-down:nova_osapi/ctl2");
	SEE(60, UNCLEAN, effect(NEUTRON), effect(nova));
	assert_sent("begin critical node-unclean:ctl2");
	CALM(6);
	assert_sent("end warning server-down:neutron/ctl2, end warning "
		    "server-down:nova_osapi/ctl2, end critical node-unclean:ctl2");
}

static void a_masked_fault_is_not_resolved_and_hides_no_new_one(void **state)
{
	SEE(120, NEUTRON);
	SEE(60, OFFLINE, effect(NEUTRON));
	SEE(60, OFFLINE);
	restart();
	SEE(120, OFFLINE);
	assert_sent("begin warning server-down:neutron/ctl2, begin warning node-offline:ctl2");
	CALM(6);
	assert_sent("end warning server-down:neutron/ctl2, end warning node-offline:ctl2");
}

static void lost_sight_is_one_incident_and_resolves_nothing(void **state)
{
	SEE(60, NEUTRON);
	SEE(20, unread(PROBLEM_SOURCE_STALE, "haproxy:a"));
	SEE(900, unread(PROBLEM_SOURCE_FAILED, "haproxy:a"),
	    unread(PROBLEM_SOURCE_FAILED, "haproxy:b"));
	assert_sent("begin warning server-down:neutron/ctl2, begin warning source-stale:haproxy:a");
	CALM(2);
	SEE(60, NEUTRON);
	assert_sent("end warning source-stale:haproxy:a");
	CALM(6);
	assert_sent("end warning server-down:neutron/ctl2");
	assert_null(strstr(last.texts[MESSAGE_TEXT], "over after"));
}

static void a_source_that_was_never_read_hides_no_end(void **state)
{
	struct snapshot_source never_read = { .name = "haproxy:a", .status.state = FETCH_FAILED };
	snapshot.sources = &never_read;
	snapshot.source_count = 1;
	SEE(60, NEUTRON);
	bytes_reset(&said);
	SEE(20, unread(PROBLEM_SOURCE_FAILED, "haproxy:a"));
	assert_sent("end warning server-down:neutron/ctl2, begin warning source-failed:haproxy:a");
}

static void a_fault_that_outlasts_a_source_can_end_without_it(void **state)
{
	const struct problem failed = unread(PROBLEM_SOURCE_FAILED, "haproxy:a");
	SEE(60, OFFLINE);
	SEE(400, OFFLINE, failed);
	bytes_reset(&said);
	SEE(6, failed);
	assert_sent("end warning node-offline:ctl2");
}

static void a_fault_of_this_host_resolves_nothing_earlier(void **state)
{
	const struct problem blind = unread(PROBLEM_HOLTER_CANNOT_POLL, "");
	SEE(30, UNCLEAN);
	SEE(400, UNCLEAN, blind);
	SEE(30, blind, stopped("ctl3"));
	bytes_reset(&said);
	SEE(30, blind);
	assert_sent("end warning node-offline:ctl3");
	CALM(30);
	assert_sent("end critical node-unclean:ctl2, end unknown holter-cannot-poll:");
}

static void a_problem_that_becomes_informational_has_ended(void **state)
{
	struct problem p = OFFLINE;
	SEE(30, p);
	p.severity = SEVERITY_INFO;
	SEE(30, p);
	assert_sent("begin warning node-offline:ctl2, end warning node-offline:ctl2");
}

static void an_acknowledgment_silences_all_but_the_end(void **state)
{
	history_acknowledge(acks, "node-unclean", "ctl2", now_ms + 60000, "anna", now_ms);
	SEE(30, UNCLEAN);
	SEE(30, OFFLINE);
	assert_sent("");
	SEE(30, OFFLINE);
	history_acknowledge(acks, "node-unclean", "ctl2", now_ms + 60000, "anna", now_ms);
	SEE(30, UNCLEAN);
	CALM(6);
	assert_sent("begin warning node-offline:ctl2, end warning node-offline:ctl2");
}

static void a_muted_warning_hides_no_outage(void **state)
{
	history_acknowledge(acks, "server-down", NULL, now_ms + 600000, "anna", now_ms);
	SEE(30, NEUTRON);
	assert_sent("");
	services_hit = 1;
	SEE(6, NEUTRON);
	assert_sent("begin critical server-down:neutron/ctl2");
}

static void a_muted_rule_hides_no_unexplained_outage(void **state)
{
	struct problem notice = NEUTRON;
	notice.severity = SEVERITY_INFO;
	services_hit = 1;
	SEE(1, notice);
	history_acknowledge(acks, live_incident_first(problems)->cause.code, NULL, now_ms + 600000,
			    "anna", now_ms);
	SEE(6, notice);
	assert_int_equal(last.kind, MESSAGE_BEGIN);
	assert_int_equal(last.severity, SEVERITY_CRITICAL);
}

static void requests_that_no_longer_fail_are_no_news(void **state)
{
	struct problem p = errors("nova_osapi");
	SEE(3, p);
	p.over = true;
	SEE(60, p);
	assert_sent("");
}

static void only_a_fault_that_keeps_returning_ends_late(void **state)
{
	for (int i = 0; i < 2; i++) {
		SEE(20, OFFLINE);
		CALM(240);
	}
	assert_sent("begin warning node-offline:ctl2, end warning node-offline:ctl2, "
		    "begin warning node-offline:ctl2 again, end warning node-offline:ctl2");
	for (int i = 0; i < 10; i++) {
		CALM(i % 2 == 0 ? 20 : 240);
		SEE(2, NEUTRON);
		SEE(20, OFFLINE, effect(NEUTRON));
	}
	CALM(600);
	assert_sent("begin warning node-offline:ctl2 again");
	CALM(1);
	assert_sent("end warning node-offline:ctl2");
}

static void lose_service(int times, struct problem cause)
{
	for (int i = 0; i < times; i++) {
		services_hit = 1;
		SEE(20, cause);
		CALM(70);
	}
}

static void a_flapping_outage_hides_no_other_cause(void **state)
{
	for (int restarts = 0; restarts <= 1; restarts++) {
		lose_service(3, errors("neutron"));
		bytes_reset(&said);
		if (restarts)
			restart();
		lose_service(2, errors("neutron"));
		assert_sent("");
		lose_service(1, because(errors("neutron"), REASON_CONFIG));
		assert_sent("worse critical application-errors:neutron again");
		lose_service(1, because(errors("neutron"), REASON_CONFIG));
		assert_sent("");
		lose_service(1, UNCLEAN);
		assert_sent("begin critical node-unclean:ctl2, end critical "
			    "application-errors:neutron, end critical node-unclean:ctl2");
		assert_true(load("", 0));
	}
}

static void a_held_end_has_the_figures_of_its_last_incident(void **state)
{
	for (int is_left_open = 0; is_left_open <= 1; is_left_open++) {
		for (int i = 1; i <= 4; i++) {
			services_hit = 1;
			SEE(10 * i, make(PROBLEM_BACKEND_DOWN, errors("neutron").about));
			services_hit = 0;
			look(70, (struct problem[]){ NEUTRON }, is_left_open);
			if (i == 1)
				assert_null(strstr(last.texts[MESSAGE_TEXT], "several"));
		}
		CALM(4000);
		assert_int_equal(last.kind, MESSAGE_END);
		assert_string_equal(last.texts[MESSAGE_INCIDENT],
				    live_incident_last_ended(problems)->id);
		assert_non_null(strstr(last.texts[MESSAGE_TEXT],
				       " for 40s; this was the last of several incidents"));
	}
}

static void outages_with_different_causes_are_no_flaps(void **state)
{
	lose_service(2, errors("neutron"));
	bytes_reset(&said);
	lose_service(1, UNCLEAN);
	assert_sent("begin critical node-unclean:ctl2, end critical node-unclean:ctl2");
}

static void two_causes_that_take_turns_are_damped_too(void **state)
{
	for (int i = 0; i < 10; i++) {
		if (i == 4)
			bytes_reset(&said);
		lose_service(1, errors("neutron"));
		lose_service(1, UNCLEAN);
	}
	assert_sent("");
}

static void planned_outages_are_no_flaps(void **state)
{
	static struct running_transition work = { .began_ms = -1 };
	for (int is_planned = 0; is_planned <= 1; is_planned++) {
		work.trigger.kind = is_planned ? TRIGGER_CHANGE : TRIGGER_NODE_LEFT;
		for (int i = 0; i < 2; i++) {
			transition = &work;
			CALM(2);
			transition = NULL;
			CALM(4);
			lose_service(1, errors("neutron"));
			restart();
		}
		bytes_reset(&said);
		lose_service(1, errors("neutron"));
		assert_sent(is_planned ? "begin critical application-errors:neutron, end critical "
					 "application-errors:neutron"
				       : "begin critical application-errors:neutron again");
		assert_true(load("", 0));
	}
}

static void an_action_after_an_outage_began_does_not_make_it_planned(void **state)
{
	static struct running_transition work = { .trigger.kind = TRIGGER_CLEANUP, .began_ms = -1 };
	for (int i = 0; i < 3; i++) {
		bytes_reset(&said);
		services_hit = 1;
		SEE(3, errors("neutron"));
		transition = &work;
		SEE(2, errors("neutron"));
		transition = NULL;
		lose_service(1, errors("neutron"));
	}
	assert_sent("begin critical application-errors:neutron again");
}

static struct problem unclean_with(struct remedy_step step)
{
	struct problem p = UNCLEAN;
	remedy_add(&p.steps, scene.arena, step);
	return p;
}

static void a_wait_that_turns_into_a_task_is_told_once(void **state)
{
	const struct problem fencing = unclean_with(remedy_wait(GOAL_NODE_FENCED, "ctl2", "wait"));
	const struct problem failed =
		unclean_with(remedy_manual(MANUAL_POWER_OFF, "ctl2", NULL, "power it off"));
	SEE(30, fencing);
	SEE(4, failed);
	SEE(30, fencing);
	assert_sent("begin critical node-unclean:ctl2");
	restart();
	SEE(6, failed);
	assert_sent("worse critical node-unclean:ctl2");
	SEE(30, fencing);
	SEE(30, failed);
	assert_sent("");
	/* Another task without a wait is no news. */
	SEE(30, unclean_with(remedy_manual(MANUAL_POWER_ON, "ctl2", NULL, "power it on")));
	assert_sent("");
}

static void only_the_latest_ended_alerts_are_remembered(void **state)
{
	struct problem many[1100];
	for (size_t i = 0; i < ARRAY_SIZE(many); i++) {
		many[i] = stopped(arena_printf(scene.arena, "n%zu", i));
		many[i].statement.state = many[i].subject;
	}
	look(6, many, ARRAY_SIZE(many));
	SEE(6, many[0]);
	assert_int_equal(filter.count, 1 + 1000);
	bytes_reset(&said);
	SEE(6, many[0], many[1099]);
	assert_sent("begin warning node-offline:n1099 again");
}

static void ended_alerts_keep_a_limited_number_of_services(void **state)
{
	const char *services[2000];
	for (size_t i = 0; i < ARRAY_SIZE(services); i++)
		services[i] = arena_printf(scene.arena, "s%zu", i);
	for (int i = 0; i < 3; i++) {
		SEE(6, stopped(services[i]));
		CALM(30);
	}
	assert_int_equal(filter.count, 3);
	for (size_t i = 0; i < filter.count; i++)
		alert_add_services(&filter.alerts[i], (struct names){ services, 2000 }, now_ms);
	CALM(1);
	assert_int_equal(filter.count, 2);
	assert_string_equal(filter.alerts[0].message.texts[MESSAGE_SUBJECT], "s1");
}

static void set_clock(int64_t by_ms)
{
	notification_filter_clock_set(&filter, by_ms);
	live_incidents_clock_set(problems->incidents, by_ms);
	now_ms += by_ms;
}

static void a_clock_step_hides_nothing_and_hurries_nothing(void **state)
{
	for (int64_t by_ms = -3600000; by_ms <= 3600000; by_ms += 7200000) {
		SEE(1, OFFLINE);
		set_clock(by_ms);
		SEE(4, OFFLINE);
		assert_sent("");
		SEE(1, OFFLINE);
		CALM(1);
		set_clock(by_ms);
		CALM(4);
		assert_sent("begin warning node-offline:ctl2");
		CALM(1);
		assert_sent("end warning node-offline:ctl2");
		assert_true(load("", 0));
	}
}

static void a_restart_repeats_no_message_and_loses_none(void **state)
{
	static struct snapshot_source never_read = { .status.state = FETCH_FAILED };
	SEE(6, UNCLEAN, stopped("n\t1%\n"));
	SEE(60, UNCLEAN, stopped("n\t1%\n"));
	bytes_reset(&said);
	messages_waiting_add(&waiting, &last, 3);
	restart();
	assert_int_equal(waiting.count, 1);
	assert_int_equal(waiting.items[0].failures, 3);
	assert_string_equal(waiting.items[0].message.texts[MESSAGE_SUBJECT], "n\t1%\n");
	snapshot.sources = &never_read;
	snapshot.source_count = 1;
	SEE(120, UNCLEAN);
	assert_sent("");
	snapshot.source_count = 0;
	SEE(61, UNCLEAN);
	assert_sent("end warning node-offline:n\t1%\n");
	CALM(6);
	assert_sent("end critical node-unclean:ctl2");
}

static void a_code_that_changes_during_a_restart_resolves_nothing(void **state)
{
	SEE(6, UNCLEAN);
	restart();
	SEE(120, on_node(PROBLEM_LINK_ALL_DOWN, "ctl2"));
	assert_sent("begin critical node-unclean:ctl2, begin critical link-all-down:ctl2");
	CALM(6);
	assert_sent("end critical node-unclean:ctl2, end critical link-all-down:ctl2");
}

static void each_problem_of_an_earlier_release_gets_its_end(void **state)
{
	static const char text[] =
		"holter-messages\t1\n"
		"told\t1\t0\t5\t-1\t0\t3\t0\t-1\t5\tlab\tnode-offline\tctl2\tt\te\tc\n"
		"told\t1\t1\t5\t-1\t0\t3\t0\t-1\t5\tlab\tserver-down\tneutron/ctl2\tt\te\tcrm_mon\n"
		"end\t2\n";
	assert_true(load(text, strlen(text)));
	SEE(120, OFFLINE, effect(NEUTRON));
	assert_sent("");
	CALM(6);
	assert_sent("end warning node-offline:ctl2, end warning server-down:neutron/ctl2");
	assert_string_equal(last.texts[MESSAGE_COMMAND], "crm_mon");
}

static void the_overall_impact_belongs_to_the_first_incident(void **state)
{
	SEE(30, UNCLEAN);
	assert_string_equal(last.texts[MESSAGE_USERS], "web is down");
	SEE(30, UNCLEAN, server_down("neutron", "ctl1"));
	assert_string_equal(last.texts[MESSAGE_USERS], "");
	SEE(30, server_down("neutron", "ctl1"));
	assert_int_equal(last.kind, MESSAGE_END);
	assert_string_equal(last.texts[MESSAGE_USERS], "");
}

static void a_damaged_file_is_loaded_as_far_as_it_is_valid(void **state)
{
	size_t len;
	SEE(6, UNCLEAN, server_down("neutron", "ctl1"));
	char *text = save(&len);
	for (size_t cut = 0; cut < len; cut++) {
		assert_int_equal(load(text, cut), cut == 0);
		assert_in_range(filter.count, 0, 2);
	}
	srand(1);
	for (size_t i = 0; len > 0 && i < 3000; i++) {
		const size_t at = (size_t)rand() % len;
		const char good = text[at];
		text[at] = (char)(rand() % 256);
		load(text, len);
		SEE(1, UNCLEAN);
		text[at] = good;
	}
	free(text);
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
		[MESSAGE_INCIDENT] = "node-offline:n1@5",
		[MESSAGE_CAUSE] = "node-unclean:n1",
		[MESSAGE_PROBLEMS] = "node-unclean:n1\nbackend-down:web",
		[MESSAGE_SERVICES] = "web\napi",
	};
	struct message message = { .kind = MESSAGE_WORSE,
				   .severity = SEVERITY_CRITICAL,
				   .since_ms = -1,
				   .at_ms = INT64_C(1790000000000) };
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
		"HOLTER_INCIDENT=node-offline:n1@5",
		"HOLTER_CAUSE=node-unclean:n1",
		"HOLTER_PROBLEMS=node-unclean:n1 backend-down:web",
		"HOLTER_SERVICES=web api",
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
		cmocka_unit_test_setup_teardown(a_flapping_outage_hides_no_other_cause, start,
						stop),
		cmocka_unit_test_setup_teardown(a_held_end_has_the_figures_of_its_last_incident,
						start, stop),
		cmocka_unit_test_setup_teardown(outages_with_different_causes_are_no_flaps, start,
						stop),
		cmocka_unit_test_setup_teardown(two_causes_that_take_turns_are_damped_too, start,
						stop),
		cmocka_unit_test_setup_teardown(
			an_action_after_an_outage_began_does_not_make_it_planned, start, stop),
		cmocka_unit_test_setup_teardown(planned_outages_are_no_flaps, start, stop),
		cmocka_unit_test_setup_teardown(a_wait_that_turns_into_a_task_is_told_once, start,
						stop),
		cmocka_unit_test_setup_teardown(
			a_service_flaps_only_if_its_outages_are_close_together, start, stop),
		cmocka_unit_test_setup_teardown(a_warning_without_client_impact_has_its_own_delay,
						start, stop),
		cmocka_unit_test_setup_teardown(client_impact_cuts_the_delay_of_a_warning_short,
						start, stop),
		cmocka_unit_test_setup_teardown(only_a_service_that_is_seen_to_work_is_served_again,
						start, stop),
		cmocka_unit_test_setup_teardown(each_outage_is_told_while_a_server_stays_down,
						start, stop),
		cmocka_unit_test_setup_teardown(a_hook_gets_backend_down_after_failing_requests,
						start, stop),
		cmocka_unit_test_setup_teardown(a_second_fault_that_prolongs_an_outage_is_told_once,
						start, stop),
		cmocka_unit_test_setup_teardown(an_outage_that_spreads_during_a_restart_is_told,
						start, stop),
		cmocka_unit_test_setup_teardown(an_outage_after_a_long_lull_is_news, start, stop),
		cmocka_unit_test_setup_teardown(an_incident_begins_gets_worse_and_ends, start,
						stop),
		cmocka_unit_test_setup_teardown(a_changing_cause_does_not_restart_the_delay, start,
						stop),
		cmocka_unit_test_setup_teardown(blips_are_silent_while_their_incident_stays_open,
						start, stop),
		cmocka_unit_test_setup_teardown(short_gaps_do_not_restart_the_delay, start, stop),
		cmocka_unit_test_setup_teardown(a_critical_risk_that_becomes_an_outage_is_worse,
						start, stop),
		cmocka_unit_test_setup_teardown(merged_incidents_get_worse_once_and_end_together,
						start, stop),
		cmocka_unit_test_setup_teardown(a_masked_fault_is_not_resolved_and_hides_no_new_one,
						start, stop),
		cmocka_unit_test_setup_teardown(lost_sight_is_one_incident_and_resolves_nothing,
						start, stop),
		cmocka_unit_test_setup_teardown(a_source_that_was_never_read_hides_no_end, start,
						stop),
		cmocka_unit_test_setup_teardown(a_fault_that_outlasts_a_source_can_end_without_it,
						start, stop),
		cmocka_unit_test_setup_teardown(a_fault_of_this_host_resolves_nothing_earlier,
						start, stop),
		cmocka_unit_test_setup_teardown(a_problem_that_becomes_informational_has_ended,
						start, stop),
		cmocka_unit_test_setup_teardown(an_acknowledgment_silences_all_but_the_end, start,
						stop),
		cmocka_unit_test_setup_teardown(a_muted_warning_hides_no_outage, start, stop),
		cmocka_unit_test_setup_teardown(a_muted_rule_hides_no_unexplained_outage, start,
						stop),
		cmocka_unit_test_setup_teardown(requests_that_no_longer_fail_are_no_news, start,
						stop),
		cmocka_unit_test_setup_teardown(an_outage_that_spreads_is_worse_each_time, start,
						stop),
		cmocka_unit_test_setup_teardown(a_message_names_no_outage_that_has_just_ended,
						start, stop),
		cmocka_unit_test_setup_teardown(a_restart_does_not_take_an_outage_for_a_wider_one,
						start, stop),
		cmocka_unit_test_setup_teardown(
			a_page_ends_with_the_recovery_and_not_with_the_cleanup, start, stop),
		cmocka_unit_test_setup_teardown(
			a_failure_that_was_too_short_for_a_page_is_reported_until_its_cleanup,
			start, stop),
		cmocka_unit_test_setup_teardown(only_a_fault_that_keeps_returning_ends_late, start,
						stop),
		cmocka_unit_test_setup_teardown(ended_alerts_keep_a_limited_number_of_services,
						start, stop),
		cmocka_unit_test_setup_teardown(only_the_latest_ended_alerts_are_remembered, start,
						stop),
		cmocka_unit_test_setup_teardown(a_clock_step_hides_nothing_and_hurries_nothing,
						start, stop),
		cmocka_unit_test_setup_teardown(a_restart_repeats_no_message_and_loses_none, start,
						stop),
		cmocka_unit_test_setup_teardown(
			a_code_that_changes_during_a_restart_resolves_nothing, start, stop),
		cmocka_unit_test_setup_teardown(each_problem_of_an_earlier_release_gets_its_end,
						start, stop),
		cmocka_unit_test_setup_teardown(the_overall_impact_belongs_to_the_first_incident,
						start, stop),
		cmocka_unit_test_setup_teardown(a_damaged_file_is_loaded_as_far_as_it_is_valid,
						start, stop),
		cmocka_unit_test_setup_teardown(the_command_gets_all_texts_of_a_message, start,
						stop),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
