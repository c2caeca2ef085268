/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The outages of one entity, from a series of its states. */

#include "base/attr.h"
#include "history/outages/account.h"
#include "support/test.h"

static void set(struct account *account, int64_t at_s, enum account_state state, const char *cause)
{
	account_set_time(account, at_s * 1000, 0);
	account_set(account, ACCOUNT_RESOURCE, "vip", state, cause, NULL);
}

static void a_planned_outage_that_turns_into_a_failure_is_unplanned(void **state)
{
	struct account account = { 0 };
	set(&account, 100, ACCOUNT_UP, NULL);
	set(&account, 110, ACCOUNT_PLANNED, "root moved vip");
	assert_true(account_current_outage(&account, ACCOUNT_RESOURCE, "vip")->planned);
	set(&account, 130, ACCOUNT_DOWN, "vip failed to start");
	set(&account, 138, ACCOUNT_DOWN, "node2 was lost");
	set(&account, 140, ACCOUNT_PLANNED, "root disabled vip");
	assert_string_equal(account_current_outage(&account, ACCOUNT_RESOURCE, "vip")->cause,
			    "vip failed to start");
	set(&account, 170, ACCOUNT_UP, NULL);
	const struct account_entity *vip = account_find(&account, ACCOUNT_RESOURCE, "vip");
	assert_int_equal(vip->outages.count, 1);
	assert_int_equal(account_lost_ms(vip, true), 0);
	assert_int_equal(account_lost_ms(vip, false), 60000);
	account_done(&account);
}

static void the_time_in_which_an_entity_was_seen_has_its_first_and_last_moment(void **state)
{
	struct account account = { 0 };
	set(&account, 100, ACCOUNT_UP, NULL);
	set(&account, 150, ACCOUNT_DOWN, "vip failed");
	set(&account, 170, ACCOUNT_UP, NULL);
	set(&account, 200, ACCOUNT_UNKNOWN, NULL);
	const struct account_entity *vip = account_find(&account, ACCOUNT_RESOURCE, "vip");
	assert_int_equal(vip->seen_from_ms, 100000);
	assert_int_equal(vip->seen_to_ms, 200000);
	assert_int_equal(vip->known_ms, 100000);
	assert_int_equal(vip->up_ms, 80000);
	account_done(&account);
}

static void a_cause_that_shows_within_seconds_explains_a_move(void **state)
{
	for (int is_late = 0; is_late <= 1; is_late++) {
		struct account account = { 0 };
		set(&account, 100, ACCOUNT_MOVED, "the cluster moved it");
		set(&account, is_late ? 110 : 103, ACCOUNT_PLANNED, "it was banned");
		assert_int_equal(account_current_outage(&account, ACCOUNT_RESOURCE, "vip")->planned,
				 !is_late);
		account_done(&account);
	}
}

static void a_failure_continues_if_the_entity_was_up_only_for_a_moment(void **state)
{
	static const struct {
		enum account_state first, second;
		int64_t up_s, lost_s;
	} rows[] = {
		{ ACCOUNT_DOWN, ACCOUNT_DOWN, 2, 22 },
		{ ACCOUNT_DOWN, ACCOUNT_PLANNED, 2, 22 },
		{ ACCOUNT_DOWN, ACCOUNT_DOWN, 8, 20 },
		{ ACCOUNT_PLANNED, ACCOUNT_PLANNED, 2, 20 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct account account = { .works_ms = 5000 };
		set(&account, 100, rows[i].first, "first");
		set(&account, 110, ACCOUNT_UP, NULL);
		set(&account, 110 + rows[i].up_s, rows[i].second, "second");
		set(&account, 120 + rows[i].up_s, ACCOUNT_UP, NULL);
		assert_int_equal(account_lost_range(account_entity_at(&account, 0)).most_ms,
				 rows[i].lost_s * 1000);
		account_done(&account);
	}
}

static void only_an_outage_that_is_not_over_is_taken_back(void **state)
{
	struct account account = { 0 };
	set(&account, 100, ACCOUNT_DOWN, "vip failed");
	set(&account, 110, ACCOUNT_UP, NULL);
	account_take_back(&account, ACCOUNT_RESOURCE, "vip");
	set(&account, 120, ACCOUNT_DOWN, "vip failed");
	account_take_back(&account, ACCOUNT_RESOURCE, "vip");
	set(&account, 150, ACCOUNT_UP, NULL);
	assert_int_equal(account_lost_ms(account_entity_at(&account, 0), false), 10000);
	account_done(&account);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_planned_outage_that_turns_into_a_failure_is_unplanned),
		cmocka_unit_test(
			the_time_in_which_an_entity_was_seen_has_its_first_and_last_moment),
		cmocka_unit_test(a_cause_that_shows_within_seconds_explains_a_move),
		cmocka_unit_test(a_failure_continues_if_the_entity_was_up_only_for_a_moment),
		cmocka_unit_test(only_an_outage_that_is_not_over_is_taken_back),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
