/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Outages that states show, and outages that events show, as one account. */

#include "base/attr.h"
#include "history/outages/account.h"
#include "support/test.h"

#define BEGIN_S 100
#define END_S   1000

/* A time in seconds in which "web" is not up. One that begins at 0 is none, and one that ends at 0 is open. */
struct span {
	int64_t from_s;
	int64_t to_s;
	enum account_state state;
};

static void set(struct account *account, enum account_kind kind, int64_t at_s,
		enum account_state state, const char *cause)
{
	account_set_time(account, at_s * 1000, 0);
	account_set(account, kind, "web", state, state == ACCOUNT_UP ? NULL : cause, NULL);
}

static struct account account_of(enum account_kind kind, struct span span, const char *cause)
{
	struct account account = { .recorded = true, .begun_ms = BEGIN_S * INT64_C(1000) };
	if (span.from_s == 0 || span.from_s > BEGIN_S)
		set(&account, kind, BEGIN_S, ACCOUNT_UP, NULL);
	if (span.from_s > 0)
		set(&account, kind, span.from_s, span.state, cause);
	if (span.to_s > 0)
		set(&account, kind, span.to_s, ACCOUNT_UP, NULL);
	account_end(&account, END_S * INT64_C(1000));
	return account;
}

static const struct account_outage *only_outage(const struct account *account,
						enum account_kind kind)
{
	const struct account_entity *web = account_find(account, kind, "web");
	assert_in_range(web->outages.count, 0, 1);
	return web->outages.count == 0 ? NULL : web->outages.items;
}

static void an_outage_of_events_is_dropped_if_a_recorder_saw_the_entity_work(void **state)
{
	static const struct {
		const char *what;
		struct span logged, seen;
		enum account_kind kind;
		bool is_sparse, is_kept;
	} cases[] = {
		{ "another HAProxy served", .logged = { 200, 260, ACCOUNT_DOWN } },
		{ "the states have another outage",
		  { 200, 260, ACCOUNT_DOWN },
		  .seen = { 600, 700, ACCOUNT_DOWN } },
		{ "the states are unknown later",
		  { 200, 260, ACCOUNT_DOWN },
		  .seen = { 600, 700, ACCOUNT_UNKNOWN } },
		{ "its end was erased", { 50, 0, ACCOUNT_DOWN }, .kind = ACCOUNT_RESOURCE },
		{ "its end was erased, and another came",
		  { 50, 0, ACCOUNT_DOWN },
		  { 600, 700, ACCOUNT_DOWN },
		  .kind = ACCOUNT_RESOURCE },
		{ "it never ended",
		  { 50, 0, ACCOUNT_DOWN },
		  { BEGIN_S, 0, ACCOUNT_DOWN },
		  .is_kept = true },
		{ "it began before the recording", { 50, 160, ACCOUNT_DOWN }, .is_kept = true },
		{ "it is too short to be seen", { 200, 201, ACCOUNT_DOWN }, .is_kept = true },
		{ "the states show it",
		  { 200, 260, ACCOUNT_DOWN },
		  { 202, 262, ACCOUNT_DOWN },
		  .is_kept = true },
		{ "the states are unknown then",
		  { 200, 260, ACCOUNT_DOWN },
		  { 210, 250, ACCOUNT_UNKNOWN },
		  .is_kept = true },
		{ "the states are far apart",
		  { 200, 260, ACCOUNT_DOWN },
		  .is_sparse = true,
		  .is_kept = true },
		{ "events are of a whole resource",
		  { 200, 260, ACCOUNT_DOWN },
		  .kind = ACCOUNT_RESOURCE,
		  .is_kept = true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct account events = account_of(cases[i].kind, cases[i].logged, "logged");
		struct account states = account_of(cases[i].kind, cases[i].seen, "seen");
		states.recorded = !cases[i].is_sparse;
		account_complete(&events, &states, &states);
		if ((only_outage(&events, cases[i].kind) != NULL) != cases[i].is_kept)
			fail_msg("%s", cases[i].what);
		account_done(&events);
		account_done(&states);
	}
}

static void the_states_give_an_open_outage_its_end_and_its_cause(void **state)
{
	struct account events =
		account_of(ACCOUNT_RESOURCE, (struct span){ 200, 0, ACCOUNT_DOWN }, "web stopped");
	struct account states = account_of(
		ACCOUNT_RESOURCE, (struct span){ 201, 300, ACCOUNT_PLANNED }, "root disabled web");
	account_complete(&events, &states, &states);
	const struct account_outage *outage = only_outage(&events, ACCOUNT_RESOURCE);
	assert_non_null(outage);
	assert_int_equal(outage->from_ms, 200000);
	assert_int_equal(outage->to_ms, 300000);
	assert_false(outage->open);
	assert_true(outage->planned);
	assert_string_equal(outage->cause, "root disabled web");
	account_done(&events);
	account_done(&states);
}

static void events_give_the_exact_times_unless_they_show_only_a_part(void **state)
{
	static const struct {
		enum account_kind kind;
		struct span logged, seen;
		int64_t from_s, to_s, known_s, up_s;
	} cases[] = {
		{ ACCOUNT_SERVICE,
		  { 200, 260, ACCOUNT_DOWN },
		  { 201, 261, ACCOUNT_DOWN },
		  200,
		  260,
		  900,
		  840 },
		{ ACCOUNT_SERVICE, { 200, 201, ACCOUNT_DOWN }, { 0 }, 200, 201, 900, 899 },
		{ ACCOUNT_SERVICE, { 0 }, { 200, 260, ACCOUNT_DOWN }, 200, 260, 900, 840 },
		{ ACCOUNT_SERVICE,
		  { 250, 300, ACCOUNT_DOWN },
		  { 200, 300, ACCOUNT_DOWN },
		  200,
		  300,
		  900,
		  800 },
		{ ACCOUNT_SERVICE,
		  { 200, 250, ACCOUNT_DOWN },
		  { 200, 300, ACCOUNT_DOWN },
		  200,
		  300,
		  900,
		  800 },
		/* The VIP has left the HAProxy that has no servers. */
		{ ACCOUNT_SERVICE,
		  { 200, 300, ACCOUNT_DOWN },
		  { 200, 250, ACCOUNT_DOWN },
		  200,
		  250,
		  900,
		  850 },
		{ ACCOUNT_RESOURCE,
		  { 200, 250, ACCOUNT_DOWN },
		  { 200, 300, ACCOUNT_DOWN },
		  200,
		  250,
		  900,
		  850 },
		{ ACCOUNT_RESOURCE,
		  { 900, 0, ACCOUNT_DOWN },
		  { 905, 0, ACCOUNT_DOWN },
		  900,
		  END_S,
		  900,
		  800 },
		/* It was down at the first look, and the report begins at 60s. */
		{ ACCOUNT_RESOURCE,
		  { 50, 150, ACCOUNT_DOWN },
		  { BEGIN_S, 150, ACCOUNT_DOWN },
		  60,
		  150,
		  940,
		  850 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct account events = account_of(cases[i].kind, cases[i].logged, "logged");
		struct account states = account_of(cases[i].kind, cases[i].seen, "seen");
		account_complete(&events, &states, &states);
		account_correct(&states, &events, 60000);
		const struct account_outage *outage = only_outage(&states, cases[i].kind);
		const struct account_entity *web = account_find(&states, cases[i].kind, "web");
		assert_non_null(outage);
		assert_int_equal(outage->from_ms, cases[i].from_s * 1000);
		assert_int_equal(outage->to_ms, cases[i].to_s * 1000);
		assert_int_equal(web->known_ms, cases[i].known_s * 1000);
		assert_int_equal(web->up_ms, cases[i].up_s * 1000);
		account_done(&events);
		account_done(&states);
	}
}

static void failed_requests_add_only_the_time_that_no_outage_covers(void **state)
{
	static const struct {
		struct span seen;
		int64_t lost_s;
	} cases[] = {
		{ { 0 }, 40 },
		{ { 200, 220, ACCOUNT_DOWN }, 60 },
		{ { 800, 820, ACCOUNT_DOWN }, 60 },
		{ { 500, 510, ACCOUNT_DOWN }, 40 },
		{ { 550, 560, ACCOUNT_DOWN }, 40 },
		{ { 500, 550, ACCOUNT_DOWN }, 50 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct account states = account_of(ACCOUNT_SERVICE, cases[i].seen, "seen");
		account_add_failures(&states, "web", 500000, 560000, 40000, false,
				     "requests failed");
		const struct account_entity *web = account_find(&states, ACCOUNT_SERVICE, "web");
		assert_int_equal(account_lost_ms(web, false), cases[i].lost_s * 1000);
		assert_int_equal(web->up_ms, (END_S - BEGIN_S - cases[i].lost_s) * 1000);
		account_done(&states);
	}
}

static void a_restart_between_two_statuses_is_an_outage_of_its_service(void **state)
{
	struct account states = account_of(ACCOUNT_RESOURCE, (struct span){ 0 }, NULL);
	struct account events =
		account_of(ACCOUNT_RESOURCE, (struct span){ 200, 208, ACCOUNT_DOWN }, "restarted");
	set(&states, ACCOUNT_SERVICE, BEGIN_S, ACCOUNT_UP, NULL);
	account_find_or_add(&states, ACCOUNT_SERVICE, "web")->is_direct = true;
	account_end(&states, END_S * INT64_C(1000));
	struct account_entity *service = account_entity_at(&states, 1);
	VEC_ADD(&service->needs, struct account_need, .seen_ms = END_S * INT64_C(1000));
	account_correct(&states, &events, 0);
	assert_int_equal(account_lost_ms(service, false), 8000);
	assert_int_equal(service->up_ms, 892000);
	assert_string_equal(only_outage(&states, ACCOUNT_SERVICE)->cause,
			    "web was down: restarted");
	account_done(&events);
	account_done(&states);
}

#define SPAN(from_s, to_s) .from_ms = INT64_C(1000) * (from_s), .to_ms = INT64_C(1000) * (to_s)

/* Adds an outage of "web" with details that account_of() does not set. One that ends at 0 is none. */
static void add_outage(struct account *account, enum account_kind kind,
		       struct account_outage outage)
{
	account_add(account, kind, "web");
	if (outage.to_ms > 0)
		VEC_PUSH(&account_entity_at(account, account->entities.count - 1)->outages,
			 struct account_outage, outage);
}

static struct account account_with(struct account_outage outage)
{
	struct account account = account_of(ACCOUNT_RESOURCE, (struct span){ 0 }, NULL);
	add_outage(&account, ACCOUNT_RESOURCE, outage);
	return account;
}

static void the_times_without_an_instance_and_without_a_primary_count_once(void **state)
{
	static const struct {
		struct account_outage stopped, unpromoted;
		int64_t lost_s;
	} rows[] = {
		{ { SPAN(200, 230) }, { SPAN(300, 310) }, 40 },
		{ { SPAN(200, 230) }, { SPAN(220, 250) }, 50 },
		{ { SPAN(200, 230) }, { SPAN(190, 250) }, 60 },
		{ { SPAN(200, 230) }, { SPAN(220, 220), .open = true }, 800 },
		{ { SPAN(200, 200), .open = true }, { SPAN(300, 310) }, 800 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct account states = account_with((struct account_outage){ 0 });
		struct account events = account_with(rows[i].stopped);
		add_outage(&events, ACCOUNT_PROMOTED, rows[i].unpromoted);
		account_correct(&states, &events, 0);
		assert_int_equal(account_lost_ms(account_entity_at(&states, 0), false),
				 rows[i].lost_s * 1000);
		account_done(&events);
		account_done(&states);
	}
}

/* A refresh erases its history, so that it looks stopped until the next probe. */
static void a_resource_that_returns_without_a_start_was_never_down(void **state)
{
	static const struct {
		struct account_outage seen;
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
		struct account states = account_with(rows[i].seen);
		struct account events = { .events_since_ms = rows[i].events_since_ms };
		account_set_events_since(&events, ACCOUNT_RESOURCE, "web", rows[i].first_start_ms);
		account_correct(&states, &events, 0);
		assert_int_equal(only_outage(&states, ACCOUNT_RESOURCE) != NULL, rows[i].is_kept);
		account_done(&events);
		account_done(&states);
	}
}

static void complete_events_overrule_the_states_except_for_a_standby(void **state)
{
	static const struct {
		enum account_kind kind;
		enum account_state state;
		bool is_kept;
	} rows[] = {
		{ ACCOUNT_NODE, ACCOUNT_PLANNED, true },
		{ ACCOUNT_NODE, ACCOUNT_DOWN, false },
		{ ACCOUNT_RESOURCE, ACCOUNT_PLANNED, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct account states =
			account_of(rows[i].kind, (struct span){ 200, 260, rows[i].state }, "seen");
		struct account events = { 0 };
		account_set_events_since(&events, rows[i].kind, "web", states.begun_ms);
		account_correct(&states, &events, 0);
		assert_int_equal(only_outage(&states, rows[i].kind) != NULL, rows[i].is_kept);
		account_done(&events);
		account_done(&states);
	}
}

static void an_event_takes_its_begin_and_cause_only_from_the_same_outage_of_the_states(void **state)
{
#define LATE    SPAN(220, 230), .from_within_ms = -1
#define ASSUMED LATE, .is_assumed = true
	static const struct {
		struct account_outage logged, seen;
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
		struct account states = account_with(rows[i].seen);
		struct account events = account_with(rows[i].logged);
		account_complete(&events, &states, &states);
		const struct account_outage *outage = only_outage(&events, ACCOUNT_RESOURCE);
		assert_non_null(outage);
		assert_int_equal(outage->from_ms, rows[i].from_s * 1000);
		assert_int_equal(outage->unexplained, !rows[i].is_explained);
		account_done(&events);
		account_done(&states);
	}
}

static void an_open_outage_lasts_through_a_gap_in_the_states(void **state)
{
	struct account events =
		account_with((struct account_outage){ SPAN(200, 200), .open = true });
	struct account states =
		account_with((struct account_outage){ SPAN(200, 250), .open = true });
	add_outage(&states, ACCOUNT_RESOURCE, (struct account_outage){ SPAN(300, 350) });
	add_outage(&states, ACCOUNT_RESOURCE, (struct account_outage){ SPAN(400, 450) });
	account_complete(&events, &states, &states);
	assert_int_equal(account_lost_ms(account_entity_at(&events, 0), false), 150000);
	account_done(&events);
	account_done(&states);
}

static void only_a_recorded_service_and_its_events_have_the_same_clock(void **state)
{
	static const struct {
		enum account_kind kind;
		bool is_recorded, is_same;
	} rows[] = {
		{ ACCOUNT_SERVICE, true, false },
		{ ACCOUNT_SERVICE, false, true },
		{ ACCOUNT_RESOURCE, true, true },
	};
	const struct account_outage seen = { SPAN(211, 215) };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct account states = { .recorded = rows[i].is_recorded };
		struct account events =
			account_of(rows[i].kind, (struct span){ 200, 210, ACCOUNT_DOWN }, "logged");
		assert_int_equal(account_has_outage(&states, account_entity_at(&events, 0), &seen),
				 rows[i].is_same);
		account_done(&events);
	}
}

static void a_service_that_only_a_log_has_was_up_except_for_its_outages(void **state)
{
	struct account states = account_of(ACCOUNT_NODE, (struct span){ 0 }, NULL);
	struct account events =
		account_of(ACCOUNT_SERVICE, (struct span){ 200, 260, ACCOUNT_DOWN }, "logged");
	account_correct(&states, &events, 0);
	const struct account_entity *web = account_find(&states, ACCOUNT_SERVICE, "web");
	assert_non_null(web);
	assert_int_equal(web->up_ms, 840000);
	account_done(&events);
	account_done(&states);
}

static void only_a_recorder_is_exact_enough_to_show_that_an_outage_was_5s_longer(void **state)
{
	static const struct span seen[] = { { 195, 260, ACCOUNT_DOWN },
					    { 200, 265, ACCOUNT_DOWN } };
	for (size_t i = 0; i < 2 * ARRAY_SIZE(seen); i++) {
		struct account events = account_of(
			ACCOUNT_SERVICE, (struct span){ 200, 260, ACCOUNT_DOWN }, "logged");
		struct account states = account_of(ACCOUNT_SERVICE, seen[i / 2], "seen");
		states.recorded = i % 2 == 0;
		account_complete(&events, &(struct account){ 0 }, &states);
		account_correct(&states, &events, 0);
		assert_int_equal(account_lost_ms(account_entity_at(&states, 0), false),
				 states.recorded ? 65000 : 60000);
		account_done(&events);
		account_done(&states);
	}
}

static void a_second_outage_does_not_backdate_one_that_a_host_saw_begin(void **state)
{
	struct account states = { .recorded = true };
	add_outage(&states, ACCOUNT_RESOURCE,
		   (struct account_outage){ SPAN(180, 230), .from_within_ms = 30000 });
	add_outage(&states, ACCOUNT_SERVICE,
		   (struct account_outage){ SPAN(200, 225), .of_halt = true });
	add_outage(&states, ACCOUNT_SERVICE, (struct account_outage){ SPAN(226, 236) });
	struct account_entity *service = account_entity_at(&states, 1);
	VEC_ADD(&service->needs, struct account_need, .seen_ms = END_S * INT64_C(1000));
	account_align(&states, service);
	assert_int_equal(account_lost_ms(service, false), 37000);
	account_done(&states);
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
