/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Outages that states show, and outages that events show, as one availability record. */

#include "base/attr.h"
#include "history/outages/availability.h"
#include "support/test.h"

#define BEGIN_S 100
#define END_S   1000

/* A time in seconds in which "web" is not up. One that begins at 0 is none, and one that ends at 0 is open. */
struct span {
	int64_t from_s;
	int64_t to_s;
	enum availability_state state;
};

static void set(struct availability *availability, enum availability_kind kind, int64_t at_s,
		enum availability_state state, const char *cause)
{
	availability_set_time(availability, at_s * 1000, 0);
	availability_set(availability, kind, "web", state, state == AVAILABILITY_UP ? NULL : cause,
			 NULL);
}

static struct availability availability_of(enum availability_kind kind, struct span span,
					   const char *cause)
{
	struct availability availability = { .recorded = true,
					     .begun_ms = BEGIN_S * INT64_C(1000) };
	if (span.from_s == 0 || span.from_s > BEGIN_S)
		set(&availability, kind, BEGIN_S, AVAILABILITY_UP, NULL);
	if (span.from_s > 0)
		set(&availability, kind, span.from_s, span.state, cause);
	if (span.to_s > 0)
		set(&availability, kind, span.to_s, AVAILABILITY_UP, NULL);
	availability_end(&availability, END_S * INT64_C(1000));
	return availability;
}

static const struct availability_outage *only_outage(const struct availability *availability,
						     enum availability_kind kind)
{
	const struct availability_entity *web = availability_find(availability, kind, "web");
	assert_in_range(web->outages.count, 0, 1);
	return web->outages.count == 0 ? NULL : web->outages.items;
}

static void an_outage_of_events_is_dropped_if_a_recorder_saw_the_entity_work(void **state)
{
	static const struct {
		const char *what;
		struct span logged, seen;
		enum availability_kind kind;
		bool is_sparse, is_kept;
	} cases[] = {
		{ "another HAProxy served", .logged = { 200, 260, AVAILABILITY_DOWN } },
		{ "the states have another outage",
		  { 200, 260, AVAILABILITY_DOWN },
		  .seen = { 600, 700, AVAILABILITY_DOWN } },
		{ "the states are unknown later",
		  { 200, 260, AVAILABILITY_DOWN },
		  .seen = { 600, 700, AVAILABILITY_UNKNOWN } },
		{ "its end was erased",
		  { 50, 0, AVAILABILITY_DOWN },
		  .kind = AVAILABILITY_RESOURCE },
		{ "its end was erased, and another came",
		  { 50, 0, AVAILABILITY_DOWN },
		  { 600, 700, AVAILABILITY_DOWN },
		  .kind = AVAILABILITY_RESOURCE },
		{ "it ended between two polls",
		  { 200, 0, AVAILABILITY_DOWN },
		  { 600, 700, AVAILABILITY_DOWN },
		  .kind = AVAILABILITY_RESOURCE },
		{ "its end is out of sight",
		  { 200, 0, AVAILABILITY_DOWN },
		  { 205, 700, AVAILABILITY_UNKNOWN },
		  .kind = AVAILABILITY_RESOURCE,
		  .is_kept = true },
		{ "the recording ends too soon to tell",
		  { END_S - 5, 0, AVAILABILITY_DOWN },
		  .kind = AVAILABILITY_RESOURCE,
		  .is_kept = true },
		{ "it never ended",
		  { 50, 0, AVAILABILITY_DOWN },
		  { BEGIN_S, 0, AVAILABILITY_DOWN },
		  .is_kept = true },
		{ "it began before the recording",
		  { 50, 160, AVAILABILITY_DOWN },
		  .is_kept = true },
		{ "it is too short to be seen", { 200, 201, AVAILABILITY_DOWN }, .is_kept = true },
		{ "the states show it",
		  { 200, 260, AVAILABILITY_DOWN },
		  { 202, 262, AVAILABILITY_DOWN },
		  .is_kept = true },
		{ "the states are unknown then",
		  { 200, 260, AVAILABILITY_DOWN },
		  { 210, 250, AVAILABILITY_UNKNOWN },
		  .is_kept = true },
		{ "the states are far apart",
		  { 200, 260, AVAILABILITY_DOWN },
		  .is_sparse = true,
		  .is_kept = true },
		{ "events are of a whole resource",
		  { 200, 260, AVAILABILITY_DOWN },
		  .kind = AVAILABILITY_RESOURCE,
		  .is_kept = true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct availability events =
			availability_of(cases[i].kind, cases[i].logged, "logged");
		struct availability states = availability_of(cases[i].kind, cases[i].seen, "seen");
		states.recorded = !cases[i].is_sparse;
		availability_complete(&events, &states, &states);
		if ((only_outage(&events, cases[i].kind) != NULL) != cases[i].is_kept)
			fail_msg("%s", cases[i].what);
		availability_done(&events);
		availability_done(&states);
	}
}

static void the_states_give_an_open_outage_its_end_and_its_cause(void **state)
{
	struct availability events = availability_of(
		AVAILABILITY_RESOURCE, (struct span){ 200, 0, AVAILABILITY_DOWN }, "web stopped");
	struct availability states = availability_of(
		AVAILABILITY_RESOURCE, (struct span){ 201, 300, AVAILABILITY_PLANNED },
		"root disabled web");
	availability_complete(&events, &states, &states);
	const struct availability_outage *outage = only_outage(&events, AVAILABILITY_RESOURCE);
	assert_non_null(outage);
	assert_int_equal(outage->from_ms, 200000);
	assert_int_equal(outage->to_ms, 300000);
	assert_false(outage->open);
	assert_true(outage->planned);
	assert_string_equal(outage->cause, "root disabled web");
	availability_done(&events);
	availability_done(&states);
}

static void events_give_the_exact_times_unless_they_show_only_a_part(void **state)
{
	static const struct {
		enum availability_kind kind;
		struct span logged, seen;
		int64_t from_s, to_s, known_s, up_s;
	} cases[] = {
		{ AVAILABILITY_SERVICE,
		  { 200, 260, AVAILABILITY_DOWN },
		  { 201, 261, AVAILABILITY_DOWN },
		  200,
		  260,
		  900,
		  840 },
		{ AVAILABILITY_SERVICE,
		  { 200, 201, AVAILABILITY_DOWN },
		  { 0 },
		  200,
		  201,
		  900,
		  899 },
		{ AVAILABILITY_SERVICE,
		  { 0 },
		  { 200, 260, AVAILABILITY_DOWN },
		  200,
		  260,
		  900,
		  840 },
		{ AVAILABILITY_SERVICE,
		  { 250, 300, AVAILABILITY_DOWN },
		  { 200, 300, AVAILABILITY_DOWN },
		  200,
		  300,
		  900,
		  800 },
		{ AVAILABILITY_SERVICE,
		  { 200, 250, AVAILABILITY_DOWN },
		  { 200, 300, AVAILABILITY_DOWN },
		  200,
		  300,
		  900,
		  800 },
		/* The VIP has left the HAProxy that has no servers. */
		{ AVAILABILITY_SERVICE,
		  { 200, 300, AVAILABILITY_DOWN },
		  { 200, 250, AVAILABILITY_DOWN },
		  200,
		  250,
		  900,
		  850 },
		{ AVAILABILITY_RESOURCE,
		  { 200, 250, AVAILABILITY_DOWN },
		  { 200, 300, AVAILABILITY_DOWN },
		  200,
		  250,
		  900,
		  850 },
		{ AVAILABILITY_RESOURCE,
		  { 900, 0, AVAILABILITY_DOWN },
		  { 905, 0, AVAILABILITY_DOWN },
		  900,
		  END_S,
		  900,
		  800 },
		/* It was down at the first look, and the report begins at 60s. */
		{ AVAILABILITY_RESOURCE,
		  { 50, 150, AVAILABILITY_DOWN },
		  { BEGIN_S, 150, AVAILABILITY_DOWN },
		  60,
		  150,
		  940,
		  850 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct availability events =
			availability_of(cases[i].kind, cases[i].logged, "logged");
		struct availability states = availability_of(cases[i].kind, cases[i].seen, "seen");
		availability_complete(&events, &states, &states);
		availability_correct(&states, &events, 60000);
		const struct availability_outage *outage = only_outage(&states, cases[i].kind);
		const struct availability_entity *web =
			availability_find(&states, cases[i].kind, "web");
		assert_non_null(outage);
		assert_int_equal(outage->from_ms, cases[i].from_s * 1000);
		assert_int_equal(outage->to_ms, cases[i].to_s * 1000);
		assert_int_equal(web->known_ms, cases[i].known_s * 1000);
		assert_int_equal(web->up_ms, cases[i].up_s * 1000);
		availability_done(&events);
		availability_done(&states);
	}
}

static void failed_requests_add_only_the_time_that_no_outage_covers(void **state)
{
	static const struct {
		struct span seen;
		int64_t lost_s;
	} cases[] = {
		{ { 0 }, 40 },
		{ { 200, 220, AVAILABILITY_DOWN }, 60 },
		{ { 800, 820, AVAILABILITY_DOWN }, 60 },
		{ { 500, 510, AVAILABILITY_DOWN }, 40 },
		{ { 550, 560, AVAILABILITY_DOWN }, 40 },
		{ { 500, 550, AVAILABILITY_DOWN }, 50 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct availability states =
			availability_of(AVAILABILITY_SERVICE, cases[i].seen, "seen");
		availability_add_failures(&states, "web", 500000, 560000, 40000, false,
					  "requests failed");
		const struct availability_entity *web =
			availability_find(&states, AVAILABILITY_SERVICE, "web");
		assert_int_equal(availability_lost_ms(web, false), cases[i].lost_s * 1000);
		assert_int_equal(web->up_ms, (END_S - BEGIN_S - cases[i].lost_s) * 1000);
		availability_done(&states);
	}
}

static void a_restart_between_two_statuses_is_an_outage_of_its_service(void **state)
{
	struct availability states =
		availability_of(AVAILABILITY_RESOURCE, (struct span){ 0 }, NULL);
	struct availability events = availability_of(
		AVAILABILITY_RESOURCE, (struct span){ 200, 208, AVAILABILITY_DOWN }, "restarted");
	set(&states, AVAILABILITY_SERVICE, BEGIN_S, AVAILABILITY_UP, NULL);
	availability_find_or_add(&states, AVAILABILITY_SERVICE, "web")->is_direct = true;
	availability_end(&states, END_S * INT64_C(1000));
	struct availability_entity *service = availability_entity_at(&states, 1);
	VEC_ADD(&service->needs, struct availability_need, .seen_ms = END_S * INT64_C(1000));
	availability_correct(&states, &events, 0);
	assert_int_equal(availability_lost_ms(service, false), 8000);
	assert_int_equal(service->up_ms, 892000);
	assert_string_equal(only_outage(&states, AVAILABILITY_SERVICE)->cause,
			    "web was down: restarted");
	availability_done(&events);
	availability_done(&states);
}

#define SPAN(from_s, to_s) .from_ms = INT64_C(1000) * (from_s), .to_ms = INT64_C(1000) * (to_s)

/* Adds an outage of "web" with details that availability_of() does not set. One that ends at 0 is none. */
static void add_outage(struct availability *availability, enum availability_kind kind,
		       struct availability_outage outage)
{
	availability_add(availability, kind, "web");
	if (outage.to_ms > 0)
		VEC_PUSH(&availability_entity_at(availability, availability->entities.count - 1)
				  ->outages,
			 struct availability_outage, outage);
}

static struct availability availability_with(struct availability_outage outage)
{
	struct availability availability =
		availability_of(AVAILABILITY_RESOURCE, (struct span){ 0 }, NULL);
	add_outage(&availability, AVAILABILITY_RESOURCE, outage);
	return availability;
}

static void the_times_without_an_instance_and_without_a_primary_count_once(void **state)
{
	static const struct {
		struct availability_outage stopped, unpromoted;
		int64_t lost_s;
	} rows[] = {
		{ { SPAN(200, 230) }, { SPAN(300, 310) }, 40 },
		{ { SPAN(200, 230) }, { SPAN(220, 250) }, 50 },
		{ { SPAN(200, 230) }, { SPAN(190, 250) }, 60 },
		{ { SPAN(200, 230) }, { SPAN(220, 220), .open = true }, 800 },
		{ { SPAN(200, 200), .open = true }, { SPAN(300, 310) }, 800 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability states = availability_with((struct availability_outage){ 0 });
		struct availability events = availability_with(rows[i].stopped);
		add_outage(&events, AVAILABILITY_PROMOTED, rows[i].unpromoted);
		availability_correct(&states, &events, 0);
		assert_int_equal(availability_lost_ms(availability_entity_at(&states, 0), false),
				 rows[i].lost_s * 1000);
		availability_done(&events);
		availability_done(&states);
	}
}

/* A refresh erases its history, so that it looks stopped until the next probe. */
static void a_resource_that_returns_without_a_start_was_never_down(void **state)
{
	static const struct {
		struct availability_outage seen;
		int64_t events_since_ms, first_start_ms;
		bool is_kept;
	} rows[] = {
		{ { SPAN(200, 210), .unexplained = true }, 100000, 500000, false },
		{ { SPAN(200, 210), .guessed = true }, 100000, 500000, false },
		{ { SPAN(200, 210) }, 100000, 500000, true },
		{ { SPAN(200, 210), .unexplained = true, .open = true }, 100000, 500000, true },
		{ { SPAN(200, 210), .unexplained = true }, 100000, 209000, true },
		{ { SPAN(200, 210), .unexplained = true }, 100000, INT64_MAX, true },
		{ { SPAN(200, 210), .unexplained = true }, 300000, 500000, true },
		{ { SPAN(200, 210), .unexplained = true }, 0, 500000, true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability states = availability_with(rows[i].seen);
		struct availability events = { .events_since_ms = rows[i].events_since_ms };
		availability_set_events_since(&events, AVAILABILITY_RESOURCE, "web",
					      rows[i].first_start_ms);
		availability_correct(&states, &events, 0);
		assert_int_equal(only_outage(&states, AVAILABILITY_RESOURCE) != NULL,
				 rows[i].is_kept);
		availability_done(&events);
		availability_done(&states);
	}
}

static void complete_events_overrule_the_states_except_for_a_standby(void **state)
{
	static const struct {
		enum availability_kind kind;
		enum availability_state state;
		bool is_kept;
	} rows[] = {
		{ AVAILABILITY_NODE, AVAILABILITY_PLANNED, true },
		{ AVAILABILITY_NODE, AVAILABILITY_DOWN, false },
		{ AVAILABILITY_RESOURCE, AVAILABILITY_PLANNED, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability states = availability_of(
			rows[i].kind, (struct span){ 200, 260, rows[i].state }, "seen");
		struct availability events = { 0 };
		availability_set_events_since(&events, rows[i].kind, "web", states.begun_ms);
		availability_correct(&states, &events, 0);
		assert_int_equal(only_outage(&states, rows[i].kind) != NULL, rows[i].is_kept);
		availability_done(&events);
		availability_done(&states);
	}
}

static void an_event_takes_its_begin_and_cause_only_from_the_same_outage_of_the_states(void **state)
{
#define LATE    SPAN(220, 230), .from_within_ms = -1
#define ASSUMED LATE, .is_assumed = true
	static const struct {
		struct availability_outage logged, seen;
		int64_t from_s;
		bool is_explained;
	} rows[] = {
		{ { SPAN(220, 230) }, { SPAN(200, 230) }, 220, true },
		{ { SPAN(220, 221) }, { SPAN(222, 223) }, 220, true },
		{ { SPAN(220, 230) }, { SPAN(218, 219) }, 220, true },
		{ { LATE }, { SPAN(200, 219) }, 220, false },
		{ { LATE }, { SPAN(300, 310) }, 220, false },
		{ { LATE }, { SPAN(200, 230), .unexplained = true }, 200, false },
		{ { ASSUMED }, { SPAN(200, 230), .planned = true }, 200, true },
		{ { ASSUMED }, { SPAN(200, 230), .guessed = true }, 200, false },
		{ { ASSUMED }, { SPAN(200, 230), .guessed = true, .planned = true }, 220, false },
		{ { ASSUMED }, { SPAN(200, 230), .unexplained = true }, 220, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability states = availability_with(rows[i].seen);
		struct availability events = availability_with(rows[i].logged);
		availability_complete(&events, &states, &states);
		const struct availability_outage *outage =
			only_outage(&events, AVAILABILITY_RESOURCE);
		assert_non_null(outage);
		assert_int_equal(outage->from_ms, rows[i].from_s * 1000);
		assert_int_equal(outage->unexplained, !rows[i].is_explained);
		availability_done(&events);
		availability_done(&states);
	}
}

static void an_open_outage_lasts_through_a_gap_in_the_states(void **state)
{
	struct availability events =
		availability_with((struct availability_outage){ SPAN(200, 200), .open = true });
	struct availability states =
		availability_with((struct availability_outage){ SPAN(200, 250), .open = true });
	add_outage(&states, AVAILABILITY_RESOURCE, (struct availability_outage){ SPAN(300, 350) });
	add_outage(&states, AVAILABILITY_RESOURCE, (struct availability_outage){ SPAN(400, 450) });
	availability_complete(&events, &states, &states);
	assert_int_equal(availability_lost_ms(availability_entity_at(&events, 0), false), 150000);
	availability_done(&events);
	availability_done(&states);
}

static void only_a_recorded_service_and_its_events_have_the_same_clock(void **state)
{
	static const struct {
		enum availability_kind kind;
		bool is_recorded, is_same;
	} rows[] = {
		{ AVAILABILITY_SERVICE, true, false },
		{ AVAILABILITY_SERVICE, false, true },
		{ AVAILABILITY_RESOURCE, true, true },
	};
	const struct availability_outage seen = { SPAN(211, 215) };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct availability states = { .recorded = rows[i].is_recorded };
		struct availability events = availability_of(
			rows[i].kind, (struct span){ 200, 210, AVAILABILITY_DOWN }, "logged");
		assert_int_equal(
			availability_has_outage(&states, availability_entity_at(&events, 0), &seen),
			rows[i].is_same);
		availability_done(&events);
	}
}

static void a_service_that_only_a_log_has_was_up_except_for_its_outages(void **state)
{
	struct availability states = availability_of(AVAILABILITY_NODE, (struct span){ 0 }, NULL);
	struct availability events = availability_of(
		AVAILABILITY_SERVICE, (struct span){ 200, 260, AVAILABILITY_DOWN }, "logged");
	availability_correct(&states, &events, 0);
	const struct availability_entity *web =
		availability_find(&states, AVAILABILITY_SERVICE, "web");
	assert_non_null(web);
	assert_int_equal(web->up_ms, 840000);
	availability_done(&events);
	availability_done(&states);
}

static void only_a_recorder_is_exact_enough_to_show_that_an_outage_was_5s_longer(void **state)
{
	static const struct span seen[] = { { 195, 260, AVAILABILITY_DOWN },
					    { 200, 265, AVAILABILITY_DOWN } };
	for (size_t i = 0; i < 2 * ARRAY_SIZE(seen); i++) {
		struct availability events =
			availability_of(AVAILABILITY_SERVICE,
					(struct span){ 200, 260, AVAILABILITY_DOWN }, "logged");
		struct availability states =
			availability_of(AVAILABILITY_SERVICE, seen[i / 2], "seen");
		states.recorded = i % 2 == 0;
		availability_complete(&events, &(struct availability){ 0 }, &states);
		availability_correct(&states, &events, 0);
		assert_int_equal(availability_lost_ms(availability_entity_at(&states, 0), false),
				 states.recorded ? 65000 : 60000);
		availability_done(&events);
		availability_done(&states);
	}
}

static void a_second_outage_does_not_backdate_one_that_a_host_saw_begin(void **state)
{
	struct availability states = { .recorded = true };
	add_outage(&states, AVAILABILITY_RESOURCE,
		   (struct availability_outage){ SPAN(180, 230), .from_within_ms = 30000 });
	add_outage(&states, AVAILABILITY_SERVICE,
		   (struct availability_outage){ SPAN(200, 225), .of_halt = true });
	add_outage(&states, AVAILABILITY_SERVICE, (struct availability_outage){ SPAN(226, 236) });
	struct availability_entity *service = availability_entity_at(&states, 1);
	VEC_ADD(&service->needs, struct availability_need, .seen_ms = END_S * INT64_C(1000));
	availability_align(&states, service);
	assert_int_equal(availability_lost_ms(service, false), 37000);
	availability_done(&states);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_outage_of_events_is_dropped_if_a_recorder_saw_the_entity_work),
		cmocka_unit_test(the_states_give_an_open_outage_its_end_and_its_cause),
		cmocka_unit_test(events_give_the_exact_times_unless_they_show_only_a_part),
		cmocka_unit_test(failed_requests_add_only_the_time_that_no_outage_covers),
		cmocka_unit_test(a_restart_between_two_statuses_is_an_outage_of_its_service),
		cmocka_unit_test(the_times_without_an_instance_and_without_a_primary_count_once),
		cmocka_unit_test(a_resource_that_returns_without_a_start_was_never_down),
		cmocka_unit_test(complete_events_overrule_the_states_except_for_a_standby),
		cmocka_unit_test(
			an_event_takes_its_begin_and_cause_only_from_the_same_outage_of_the_states),
		cmocka_unit_test(a_second_outage_does_not_backdate_one_that_a_host_saw_begin),
		cmocka_unit_test(an_open_outage_lasts_through_a_gap_in_the_states),
		cmocka_unit_test(only_a_recorded_service_and_its_events_have_the_same_clock),
		cmocka_unit_test(a_service_that_only_a_log_has_was_up_except_for_its_outages),
		cmocka_unit_test(
			only_a_recorder_is_exact_enough_to_show_that_an_outage_was_5s_longer),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
