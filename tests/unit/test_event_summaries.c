/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Live events are listed below the incident that they belong to. */

#include "base/bytes.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/incidents/event_summaries.h"
#include "model/cluster.h"
#include "model/live_incident.h"
#include "support/test.h"

#define START_MS INT64_C(1764000000000)

struct site {
	struct events *events;
	struct live_incident items[2];
	struct live_incidents all;
	int64_t now_ms;
};

static void site_open(struct site *s)
{
	*s = (struct site){ .events = events_new(), .now_ms = START_MS };
	s->all.items = s->items;
}

static struct live_incident *site_fail(struct site *s, const char *name, enum fault_depth depth)
{
	struct live_incident *incident = &s->items[s->all.count++];
	*incident = (struct live_incident){
		.id = name,
		.phase = LIVE_CONTAINED,
		.severity = SEVERITY_WARNING,
		.peak = SEVERITY_WARNING,
		.cause = { .text = "it has failed",
			   .statement = { .name = name, .verb = VERB_FAILED } },
		.location = { .depth = depth, .at = { .kind = ENTITY_RESOURCE, .name = name } },
		.began_ms = s->now_ms,
		.seen_ms = s->now_ms,
		.ended_ms = -1,
		.cause_gone_ms = -1,
		.better_ms = -1,
	};
	return incident;
}

/* One poll, with an event unless `subject` is NULL. */
static void site_poll(struct site *s, const char *subject, enum severity severity, int after_s)
{
	struct event_list list = { 0 };
	if (subject != NULL)
		event_list_add(&list, EVENT_RESOURCE, severity, subject, "%s", subject);
	events_add(s->events, &list, NULL, s->now_ms);
	event_list_done(&list);
	event_summaries_follow(s->events, &(struct cluster){ 0 },
			       &(struct problems){ .incidents = &s->all }, s->now_ms);
	s->now_ms += INT64_C(1000) * after_s;
}

/* A summary is written as "[SUBJECT]", and an event below one as ".SUBJECT". */
static void assert_rows(const struct site *s, const char *expected)
{
	struct bytes text = { 0 };
	for (size_t i = 0; i < event_rows_count(s->events); i++) {
		const struct event_row row = event_rows_at(s->events, i);
		const bool is_summary = row.part == EVENT_SUMMARY;
		const char *mark = row.part == EVENT_BELOW ? "." : "";
		bytes_printf(&text, "%s%s%s%s", i == 0 ? "" : " ", is_summary ? "[" : mark,
			     row.event->subject, is_summary ? "]" : "");
	}
	assert_string_equal(text.data, expected);
	bytes_done(&text);
}

static void an_incident_has_its_own_events_and_no_others(void **state)
{
	struct site s;
	site_open(&s);
	site_poll(&s, "before", SEVERITY_INFO, 60);
	site_poll(&s, "web", SEVERITY_WARNING, 2);
	struct live_incident *web = site_fail(&s, "web", DEPTH_DAEMON);
	site_poll(&s, "vip", SEVERITY_INFO, 2);
	site_poll(&s, "mail", SEVERITY_WARNING, 600);
	site_poll(&s, "later", SEVERITY_INFO, 600);
	site_poll(&s, "web", SEVERITY_OK, 2);
	assert_rows(&s, "later mail [web] .web .vip .web before");
	assert_int_equal(events_count(s.events), 6);

	web->phase = LIVE_OVER;
	web->ended_ms = s.now_ms;
	site_poll(&s, NULL, SEVERITY_OK, 60);
	s.all.count = 0;
	site_poll(&s, "web", SEVERITY_INFO, 2);
	assert_rows(&s, "web later mail [web] .web .vip .web before");
	assert_int_equal(event_rows_at(s.events, 3).event->lasted_ms, 1204000);
	events_free(s.events);
}

static void an_ended_incident_says_what_it_has_cost(void **state)
{
	struct site s;
	site_open(&s);
	struct live_incident *web = site_fail(&s, "web", DEPTH_DAEMON);
	site_poll(&s, NULL, SEVERITY_OK, 23);
	struct service_cost cost = { .service = "shop", .was_down = true, .failing_ms = 23000 };
	web->costs = &cost;
	web->cost_count = 1;
	web->phase = LIVE_OVER;
	web->ended_ms = s.now_ms;
	site_poll(&s, NULL, SEVERITY_OK, 0);
	struct events *copy = events_copy(s.events);
	const struct event *summary = event_rows_at(copy, 0).event;
	assert_string_equal(summary->text, "web failed; shop was down for 23s");
	assert_string_equal(event_incident(summary).outages[0], "shop: down for 23s");
	events_free(copy);
	events_free(s.events);
}

/* As recurrence.c splits an incident: the open one gets a new id. */
static void an_earlier_outage_keeps_a_line_of_its_own(void **state)
{
	struct site s;
	site_open(&s);
	struct service_cost cost = { .service = "shop", .was_down = true, .failing_ms = 9000 };
	struct live_incident *web = site_fail(&s, "web", DEPTH_DAEMON);
	site_poll(&s, NULL, SEVERITY_OK, 90);
	struct live_incident *earlier = &s.items[s.all.count++];
	*earlier = *web;
	web->id = "web-1";
	earlier->phase = LIVE_OVER;
	earlier->ended_ms = START_MS + 9000;
	earlier->costs = &cost;
	earlier->cost_count = 1;
	web->began_ms = web->seen_ms = s.now_ms;
	site_poll(&s, NULL, SEVERITY_OK, 0);
	assert_rows(&s, "[web] [web]");
	events_free(s.events);
}

static void a_fault_that_lasts_is_in_the_present(void **state)
{
	struct site s;
	site_open(&s);
	struct live_incident *web = site_fail(&s, "web", DEPTH_DAEMON);
	struct service_cost cost = { .service = "shop", .failing_ms = 4000 };
	web->cause.statement =
		(struct statement){ .name = "web", .verb = VERB_IS, .state = "slow" };
	web->costs = &cost;
	web->cost_count = 1;
	site_poll(&s, NULL, SEVERITY_OK, 10);
	assert_string_equal(event_rows_at(s.events, 0).event->text,
			    "web is slow; shop was failing for 4s");
	web->phase = LIVE_RECOVERING;
	site_poll(&s, NULL, SEVERITY_OK, 0);
	assert_string_equal(event_rows_at(s.events, 0).event->text,
			    "web was slow; shop was failing for 4s");
	events_free(s.events);
}

/* The summary of a node's incident that is recovering after an outage of this length. */
static void assert_node_summary(bool is_lost, int down_s, enum severity severity, const char *text)
{
	struct site s;
	site_open(&s);
	struct live_incident *node = site_fail(&s, "n2", DEPTH_NODE);
	struct service_cost cost = { .service = "shop",
				     .was_down = true,
				     .failing_ms = down_s * 1000 };
	node->has_main_cause = true;
	node->main_cause = (struct problem){
		.id = PROBLEM_NODE_OFFLINE,
		.is_departure_known = !is_lost,
		.statement = { .name = "n2", .verb = VERB_IS, .state = "offline" },
	};
	node->main_location = (struct fault_location){ .depth = DEPTH_NODE,
						       .at = { ENTITY_NODE, "n2", "n2", NULL },
						       .is_standing = !is_lost,
						       .is_lost_node = is_lost };
	node->cause = (struct problem){
		.id = PROBLEM_NODE_RECOVERING,
		.statement = { .name = "n2", .verb = VERB_IS, .state = "back and recovering" },
	};
	node->location.is_passing = true;
	node->phase = LIVE_RECOVERING;
	node->peak = SEVERITY_CRITICAL;
	node->costs = &cost;
	node->cost_count = down_s > 0;
	site_poll(&s, NULL, SEVERITY_OK, 0);
	assert_string_equal(event_rows_at(s.events, 0).event->text, text);
	assert_int_equal(event_rows_at(s.events, 0).event->severity, severity);
	events_free(s.events);
}

static void a_summary_names_how_a_node_left_and_not_its_recovery(void **state)
{
	assert_node_summary(false, 2, SEVERITY_WARNING,
			    "n2 left the cluster; shop was down for 2s");
	assert_node_summary(false, 0, SEVERITY_WARNING, "n2 left the cluster");
	assert_node_summary(false, 50, SEVERITY_CRITICAL,
			    "n2 left the cluster; shop was down for 50s");
	assert_node_summary(true, 2, SEVERITY_CRITICAL, "n2 was lost; shop was down for 2s");
	assert_node_summary(true, 0, SEVERITY_CRITICAL, "n2 was lost");
}

static void site_see_node(struct site *s, enum severity severity, int after_s)
{
	struct event_list list = { 0 };
	event_list_add(&list, EVENT_NODE, severity, "n2", "n2");
	events_add(s->events, &list, NULL, s->now_ms);
	event_list_done(&list);
	site_poll(s, NULL, SEVERITY_OK, after_s);
}

static void only_a_watched_stop_is_one_line_with_the_time_away(void **state)
{
	for (int is_watched = 0; is_watched <= 1; is_watched++) {
		struct site s;
		site_open(&s);
		struct live_incident *node = site_fail(&s, "n2", DEPTH_NODE);
		node->phase = LIVE_STANDING;
		node->location.is_standing = true;
		node->cause.id = PROBLEM_NODE_OFFLINE;
		node->cause.is_departure_known = is_watched;
		site_see_node(&s, SEVERITY_WARNING, 1);
		site_poll(&s, "fencing", SEVERITY_INFO, 11);
		site_see_node(&s, SEVERITY_OK, 18);
		node->phase = LIVE_OVER;
		node->ended_ms = s.now_ms;
		site_poll(&s, NULL, SEVERITY_OK, 0);
		assert_rows(&s, is_watched ? "[n2] .n2 .fencing .n2" : "n2 fencing n2");
		assert_string_equal(event_rows_at(s.events, 0).event->text,
				    is_watched ? "n2 left the cluster; back after 12s" : "n2");
		events_free(s.events);
	}
}

static void merged_incidents_share_a_summary(void **state)
{
	struct site s;
	site_open(&s);
	site_fail(&s, "db", DEPTH_SERVERS);
	site_poll(&s, "db", SEVERITY_WARNING, 2);
	struct live_incident *web = site_fail(&s, "web", DEPTH_SERVERS);
	site_poll(&s, "web", SEVERITY_WARNING, 2);
	assert_rows(&s, "[web] .web [db] .db");
	web->phase = LIVE_OVER;
	web->merged_into = "db";
	site_poll(&s, NULL, SEVERITY_OK, 2);
	assert_rows(&s, "[db] .db .web");
	events_free(s.events);
}

static void a_risk_and_an_unreadable_source_are_no_summaries(void **state)
{
	struct site s;
	site_open(&s);
	site_fail(&s, "risk", DEPTH_MARGIN)->phase = LIVE_STANDING;
	site_fail(&s, "source", DEPTH_VIEW);
	site_poll(&s, "risk", SEVERITY_WARNING, 2);
	assert_rows(&s, "risk");
	events_free(s.events);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_incident_has_its_own_events_and_no_others),
		cmocka_unit_test(an_ended_incident_says_what_it_has_cost),
		cmocka_unit_test(an_earlier_outage_keeps_a_line_of_its_own),
		cmocka_unit_test(a_fault_that_lasts_is_in_the_present),
		cmocka_unit_test(a_summary_names_how_a_node_left_and_not_its_recovery),
		cmocka_unit_test(only_a_watched_stop_is_one_line_with_the_time_away),
		cmocka_unit_test(merged_incidents_share_a_summary),
		cmocka_unit_test(a_risk_and_an_unreadable_source_are_no_summaries),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
