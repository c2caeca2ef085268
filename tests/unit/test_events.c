/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How the events of several comparisons are put together. */

#include <stdio.h>
#include <string.h>

#include "base/hash.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "support/test.h"

#define NOW INT64_C(1764000000000)

/* Adds one event to a list and takes it. */
static void take(struct events *events, struct history *h, enum event_kind kind,
		 const char *subject, const char *place, const char *text, int64_t now_ms)
{
	struct event_list list = { 0 };
	struct event *event = event_list_add(&list, kind, SEVERITY_WARNING, subject, "%s", text);
	event->change = true;
	event_set_location(event, place);
	events_add(events, &list, h, now_ms);
	event_list_done(&list);
}

/* A resource starts or stops on a node. */
static void place(struct events *events, struct history *h, enum event_kind kind, const char *name,
		  const char *node, int64_t now_ms)
{
	struct event_list list = { 0 };
	char subject[64];
	/* The instance of a clone is one by its node. */
	snprintf(subject, sizeof(subject), name[0] == 'g' ? "%s@%s" : "%s", name, node);
	struct event *event = event_add_statement(
		&list, kind, SEVERITY_WARNING, subject,
		&(struct statement){ .name = name,
				     .state = kind == EVENT_STARTED ? "started" : "stopped",
				     .location = node });
	event->change = true;
	event_set_location(event, node);
	events_add(events, &list, h, now_ms);
	event_list_done(&list);
}

static void a_slow_move_is_one_event_in_the_end(void **state)
{
	struct events *events = events_new();
	struct history *h = history_new();
	place(events, h, EVENT_STOPPED, "vip", "ctl1", NOW);
	assert_int_equal(events_count(events), 1);
	place(events, h, EVENT_STARTED, "vip", "ctl2", NOW + 4000);
	assert_int_equal(events_count(events), 1);
	assert_string_equal(events_newest(events, 0)->text, "vip moved from ctl1 to ctl2");
	assert_int_equal(events_newest(events, 0)->severity, SEVERITY_INFO);
	place(events, h, EVENT_STOPPED, "g", "ctl1", NOW + 8000);
	place(events, h, EVENT_STARTED, "g", "ctl1", NOW + 9000);
	assert_string_equal(events_newest(events, 0)->text, "g restarted on ctl1");
	assert_int_equal(events_count(events), 2);

	/* An outage is told. */
	place(events, h, EVENT_STOPPED, "db", "ctl1", NOW + 10000);
	place(events, h, EVENT_STARTED, "db", "ctl1", NOW + 38000);
	assert_string_equal(events_newest(events, 0)->text, "db restarted on ctl1: down for 28s");
	place(events, h, EVENT_STOPPED, "db", "ctl1", NOW + 40000);
	place(events, h, EVENT_STARTED, "db", "ctl2", NOW + 60000);
	assert_string_equal(events_newest(events, 0)->text,
			    "db moved from ctl1 to ctl2: down for 20s");

	/* A stop of long ago is a stop. */
	place(events, h, EVENT_STOPPED, "vip", "ctl2", NOW + 70000);
	place(events, h, EVENT_STARTED, "vip", "ctl1", NOW + 140000);
	assert_string_equal(events_newest(events, 0)->text, "vip started on ctl1");
	assert_string_equal(events_newest(events, 1)->text, "vip stopped on ctl2");
	history_free(h);
	events_free(events);
}

static void a_logged_stop_is_no_part_of_a_live_move(void **state)
{
	struct events *events = events_new();
	struct event_list past = { 0 };
	event_list_add(&past, EVENT_STOPPED, SEVERITY_INFO, "vip", "vip stopped")->part =
		EVENT_BELOW;
	past.items[0].wall_ms = NOW;
	events_add_past(events, &past, &(struct event_cover){ 0 });
	place(events, NULL, EVENT_STARTED, "vip", "ctl2", NOW + 30000);
	assert_int_equal(events_count(events), 2);
	assert_string_equal(events_newest(events, 0)->text, "vip started on ctl2");
	event_list_done(&past);
	events_free(events);
}

/* What ran on a lost node is said to run there until that is fenced. */
static void an_outage_begins_with_the_loss_of_the_node(void **state)
{
	struct events *events = events_new();
	struct event_list list = { 0 };
	event_list_add(&list, EVENT_NODE, SEVERITY_CRITICAL, "ctl2", "node ctl2 UNCLEAN");
	events_add(events, &list, NULL, NOW);
	event_list_done(&list);
	event_list_add(&list, EVENT_NODE, SEVERITY_INFO, "ctl2", "node ctl2 is offline");
	events_add(events, &list, NULL, NOW + 18000);
	event_list_done(&list);
	place(events, NULL, EVENT_STOPPED, "db", "ctl2", NOW + 18000);
	place(events, NULL, EVENT_STARTED, "db", "ctl1", NOW + 20000);
	assert_string_equal(events_newest(events, 0)->text,
			    "db moved from ctl2 to ctl1: down for 20s");

	/* It is back since. */
	event_list_add(&list, EVENT_NODE, SEVERITY_OK, "ctl2", "node ctl2 online");
	events_add(events, &list, NULL, NOW + 30000);
	event_list_done(&list);
	place(events, NULL, EVENT_STOPPED, "db", "ctl2", NOW + 40000);
	place(events, NULL, EVENT_STARTED, "db", "ctl1", NOW + 41000);
	assert_string_equal(events_newest(events, 0)->text, "db moved from ctl2 to ctl1");
	events_free(events);
}

/* Until Pacemaker has looked anew at what was cleaned up, it counts it as stopped. */
/* The node is back before the resource is, and the time until it was fenced counts all the same. */
static void an_outage_does_not_end_with_the_return_of_the_node(void **state)
{
	struct events *events = events_new();
	struct event_list list = { 0 };
	event_list_add(&list, EVENT_NODE, SEVERITY_CRITICAL, "ctl2", "node ctl2 UNCLEAN");
	events_add(events, &list, NULL, NOW);
	event_list_done(&list);
	place(events, NULL, EVENT_STOPPED, "db", "ctl2", NOW + 97000);
	event_list_add(&list, EVENT_NODE, SEVERITY_OK, "ctl2", "node ctl2 online");
	events_add(events, &list, NULL, NOW + 120000);
	event_list_done(&list);
	place(events, NULL, EVENT_STARTED, "db", "ctl2", NOW + 131000);
	assert_string_equal(events_newest(events, 0)->text,
			    "db restarted on ctl2: down for 2m 11s");
	events_free(events);
}

static void a_cleanup_is_no_restart(void **state)
{
	struct events *events = events_new();
	struct history *h = history_new();
	for (int i = 0; i < 4; i++) {
		int64_t at = NOW + i * 20000;
		place(events, h, EVENT_STOPPED, "vip", "ctl1", at);
		take(events, NULL, EVENT_FORGOTTEN, "vip", "ctl1", "cleaned up", at);
		place(events, h, EVENT_STARTED, "vip", "ctl1", at + 2000);
		assert_string_equal(events_newest(events, 0)->text, "cleaned up");
		assert_int_equal(events_count(events), i + 1);
	}
	/* It has failed again, and has been restarted. */
	take(events, h, EVENT_RESOURCE, "vip", "", "vip failed on ctl1", NOW + 63000);
	place(events, h, EVENT_STOPPED, "vip", "ctl1", NOW + 64000);
	place(events, h, EVENT_STARTED, "vip", "ctl1", NOW + 65000);
	assert_string_equal(events_newest(events, 0)->text, "vip restarted on ctl1");
	history_free(h);
	events_free(events);
}

/* Adds a report of one of several HAProxys on the state of a server. */
static void see(struct events *events, const char *instance, const char *state, const char *why,
		int64_t now_ms)
{
	struct event_list list = { 0 };
	struct event *event = event_add_statement(
		&list, EVENT_PROXY, SEVERITY_WARNING, "a/s",
		&(struct statement){ .name = "a/s", .state = state, .why = why });
	event->digest = hash_text(hash_text(1, state), why);
	event_set_instance(event, instance, true);
	events_add(events, &list, NULL, now_ms);
	event_list_done(&list);
}

static void what_three_balancers_say_is_said_once(void **state)
{
	struct events *events = events_new();
	see(events, "lb1", "DOWN", "L4CON", NOW);
	see(events, "lb2", "DOWN", "L4CON", NOW + 1000);
	see(events, "lb3", "DOWN", "L4CON", NOW + 2000);
	assert_int_equal(events_count(events), 1);
	assert_string_equal(events_newest(events, 0)->text,
			    "a/s DOWN: L4CON (seen by lb1, lb2, lb3)");
	see(events, "lb1", "UP", NULL, NOW + 3000);
	assert_int_equal(events_count(events), 2);
	/* Another reason is news. */
	see(events, "lb1", "DOWN", "L4CON (seen by lb1)", NOW + 4000);
	see(events, "lb2", "DOWN", "L4TOUT", NOW + 4000);
	assert_int_equal(events_count(events), 4);
	events_free(events);
}

static void an_incident_keeps_its_parts_however_long_they_are(void **state)
{
	char name[2 * EVENT_PIECES_SIZE] = "";
	for (size_t len = 0; len < sizeof(name); len++) {
		struct event event = { 0 };
		memset(name, 'x', len);
		event_set_incident(&event, &(struct event_incident){
						   "a: b", name, { "c, d", name, name, name }, 4 });
		const struct event_incident parts = event_incident(&event);
		assert_string_equal(parts.headline, "a: b");
		assert_int_equal(parts.outage_count, 4);
		assert_string_equal(parts.outages[0], "c, d");
		assert_true(strlen(parts.reason) >= (len < 100 ? len : 100));
		event_set_incident(&event, &(struct event_incident){ name, name, { name }, 1 });
		assert_true(strlen(event_incident(&event).headline) >= (len < 100 ? len : 100));
	}
}

static void flapping_is_news_once_and_ends_with_calm(void **state)
{
	struct history *h = history_new();
	bool first;
	for (int i = 0; i < 5; i++)
		assert_false(history_flapped(h, "web1", NOW + i * 1000, &first));
	assert_true(history_flapped(h, "web1", NOW + 4000, &first));
	assert_true(first);
	assert_true(history_flapped(h, "web1", NOW + 602000, &first));
	assert_false(first);
	assert_false(history_flapped(h, "web2", NOW + 5000, &first));
	assert_false(history_flapped(h, "web1", NOW + 1300000, &first));

	/* Names that come and go do not pile up. */
	for (int i = 0; i < 20000; i++) {
		char name[32];
		snprintf(name, sizeof(name), "s%d", i);
		history_flapped(h, name, NOW + 2000000 + i * 1000, &first);
	}
	assert_true(h->flaps.count < 5000);
	history_free(h);
}

static void a_burst_of_new_names_is_bounded_and_keeps_what_flaps(void **state)
{
	struct history *h = history_new();
	bool first;
	for (int i = 0; i < 6; i++)
		history_flapped(h, "web1", NOW, &first);
	for (int i = 0; i < 30000; i++) {
		char name[32];
		snprintf(name, sizeof(name), "s%d", i);
		history_flapped(h, name, NOW + i, &first);
	}
	assert_in_range(h->flaps.count, 1, 10000);
	assert_true(history_flapped(h, "web1", NOW + 30000, &first));
	assert_false(first);
	history_free(h);
}

static void flapping_is_told_once_and_then_weighs_less(void **state)
{
	struct events *events = events_new();
	struct history *h = history_new();
	for (int i = 0; i < 10; i++)
		take(events, h, EVENT_PROXY, "a/s", "lb1", i % 2 == 0 ? "a/s DOWN" : "a/s UP",
		     NOW + i * 1000);
	assert_int_equal(events_count(events), 11);
	assert_string_equal(events_newest(events, 5)->text,
			    "a/s is flapping: more than 5 changes in 10m");
	assert_string_equal(events_newest(events, 5)->location, "lb1");
	assert_int_equal(events_newest(events, 6)->severity, SEVERITY_WARNING);
	assert_int_equal(events_newest(events, 0)->severity, SEVERITY_INFO);
	history_free(h);
	events_free(events);
}

static void what_is_lost_weighs_as_much_however_often(void **state)
{
	struct events *events = events_new();
	struct history *h = history_new();
	size_t told = 0;
	for (int i = 0; i < 20; i++) {
		take(events, h, EVENT_NODE, "ctl1", NULL, "node ctl1 UNCLEAN", NOW + i * 1000);
		take(events, h, EVENT_RESOURCE, "db", NULL, "db failed on ctl1", NOW + i * 1000);
	}
	for (size_t i = 0; i < events_count(events); i++) {
		assert_int_equal(events_newest(events, i)->severity, SEVERITY_WARNING);
		told += events_newest(events, i)->kind == EVENT_FLAPPING;
	}
	assert_int_equal(told, 2); /* once of each */
	struct event_list list = { 0 };
	for (int i = 0; i < 8; i++)
		event_list_add(&list, EVENT_PROXY, SEVERITY_CRITICAL, "api", "backend api %d", i)
			->change = true;
	events_add(events, &list, h, NOW + 30000);
	assert_int_equal(events_newest(events, 0)->severity, SEVERITY_CRITICAL);
	event_list_done(&list);
	history_free(h);
	events_free(events);
}

static void the_ring_keeps_the_last_and_cuts_long_words(void **state)
{
	struct events *events = events_new();
	char text[600];
	memset(text, 'x', sizeof(text));
	memcpy(text + EVENT_TEXT_SIZE - 2, "\xC3\xA4", 2); /* would be cut in half */
	text[sizeof(text) - 1] = '\0';
	take(events, NULL, EVENT_CLUSTER, "s", NULL, text, NOW);
	assert_int_equal(strlen(events_newest(events, 0)->text), EVENT_TEXT_SIZE - 2);
	for (int i = 0; i < EVENTS_MAX; i++) {
		snprintf(text, sizeof(text), "%d", i);
		take(events, NULL, EVENT_CLUSTER, "s", NULL, text, NOW + i);
	}
	assert_int_equal(events_count(events), EVENTS_MAX);
	assert_string_equal(events_newest(events, EVENTS_MAX - 1)->text, "0");
	assert_int_equal(events_count(NULL), 0);
	events_free(NULL);
	events_free(events);
}

static void an_event_concerns_its_things_and_not_its_words(UNUSED void **state)
{
	struct event_list list = { 0 };
	const struct statement said = { .name = "web",
					.state = "moved",
					.from = "n1",
					.location = "n2",
					.reason = "no database" };
	const struct event *event =
		event_add_statement(&list, EVENT_STARTED, SEVERITY_INFO, "web", &said);
	assert_true(event_concerns(event, "web"));
	assert_true(event_concerns(event, "n1"));
	assert_true(event_concerns(event, "n2"));
	assert_false(event_concerns(event, "moved"));
	assert_false(event_concerns(event, "database"));

	event = event_set_owner(
		event_list_add(&list, EVENT_PROXY, SEVERITY_INFO, "api/n3", "it is up"), 3);
	assert_true(event_concerns(event, "api"));
	assert_true(event_concerns(event, "n3"));
	assert_false(event_concerns(event, ""));

	struct event *change = event_list_add(&list, EVENT_CLUSTER, SEVERITY_INFO, "", "changed");
	event_set_changed(change, "standby@n10 target-role@web");
	assert_true(event_concerns(change, ""));
	assert_true(event_concerns(change, "n10"));
	assert_true(event_concerns(change, "web"));
	assert_false(event_concerns(change, "n1"));
	event_list_done(&list);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_slow_move_is_one_event_in_the_end),
		cmocka_unit_test(a_logged_stop_is_no_part_of_a_live_move),
		cmocka_unit_test(an_outage_begins_with_the_loss_of_the_node),
		cmocka_unit_test(an_outage_does_not_end_with_the_return_of_the_node),
		cmocka_unit_test(a_cleanup_is_no_restart),
		cmocka_unit_test(an_event_concerns_its_things_and_not_its_words),
		cmocka_unit_test(what_three_balancers_say_is_said_once),
		cmocka_unit_test(an_incident_keeps_its_parts_however_long_they_are),
		cmocka_unit_test(flapping_is_news_once_and_ends_with_calm),
		cmocka_unit_test(a_burst_of_new_names_is_bounded_and_keeps_what_flaps),
		cmocka_unit_test(flapping_is_told_once_and_then_weighs_less),
		cmocka_unit_test(what_is_lost_weighs_as_much_however_often),
		cmocka_unit_test(the_ring_keeps_the_last_and_cuts_long_words),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
