/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What counts as an intermittent failure of one server, and when it lags. */

#include "base/attr.h"
#include "diagnosis/changes/intermittent_failures.h"
#include "diagnosis/changes/lag.h"
#include "support/test.h"

static struct hap_row server_with(int64_t requests)
{
	struct hap_row row = { .type = HAP_SERVER, .state = HAP_STATE_UP, .status = "UP" };
	row.numbers[HAP_STOT] = row.numbers[HAP_HRSP_2XX] = requests;
	return row;
}

static void a_first_reading_has_an_intermittent_failure_only_if_it_is_recent(void **state)
{
	static const struct {
		const char *status;
		int64_t downs, changed_s, check_ms;
		size_t count;
	} rows[] = {
		{ "UP", 0, 1, 5, 0 }, { "UP", 9, 600, 5, 0 },    { "UP", 9, -1, 5, 0 },
		{ "UP", 9, 1, 5, 1 }, { "UP", 0, 600, 1500, 1 }, { "UP 1/3", 0, 600, 5, 1 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct intermittent_failures failures = { 0 };
		struct hap_row row = server_with(100);
		row.status = rows[i].status;
		row.numbers[HAP_CHKDOWN] = row.numbers[HAP_CHKFAIL] = rows[i].downs;
		row.numbers[HAP_LASTCHG] = rows[i].changed_s;
		row.numbers[HAP_CHECK_DURATION] = rows[i].check_ms;
		intermittent_add(&failures, &row, 0, -1);
		assert_int_equal(failures.count, rows[i].count);
	}
}

/* One letter for each reading of an idle server. "." good, "f" a check has failed, "F" it is still failing, "d" down, "s" a new slow
 * check, "S" the same one again, "?" a check is running. */
static struct intermittent_failures intermittent_failures_of(const char *readings)
{
	struct intermittent_failures failures = { 0 };
	struct hap_row row = server_with(100);
	int64_t slow_ms = 1500;
	intermittent_add(&failures, &row, 0, -1);
	for (const char *letter = readings; *letter != '\0'; letter++) {
		const int64_t downs = *letter == 'd' && row.state == HAP_STATE_UP;
		row.numbers[HAP_CHKFAIL] += *letter == 'f';
		row.state = *letter == 'd' ? HAP_STATE_DOWN : HAP_STATE_UP;
		row.status = *letter == 'f' || *letter == 'F' ? "UP 1/3" : "UP";
		slow_ms += *letter == 's';
		row.numbers[HAP_CHECK_DURATION] = *letter == 's' || *letter == 'S' ? slow_ms : 5;
		if (*letter == '?')
			row.numbers[HAP_CHECK_DURATION] = -1;
		intermittent_add(&failures, &row, downs, 2000);
	}
	return failures;
}

static void intermittent_failures_are_separate_only_if_the_server_worked_in_between(void **state)
{
	static const struct {
		const char *readings;
		size_t count;
		bool flaps;
	} rows[] = {
		{ "...", 0, false },        { "fff", 1, false }, { "fFfFf", 1, false },
		{ "fddf", 1, false },       { "f.f", 2, false }, { "f.f.f", 3, true },
		{ "d.d", 2, true },         { "sss", 3, true },  { "sS?S", 1, false },
		{ "f.f......f", 1, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct intermittent_failures failures =
			intermittent_failures_of(rows[i].readings);
		if (failures.count != rows[i].count ||
		    intermittent_failures_are_flapping(&failures) != rows[i].flaps)
			fail_msg("%s", rows[i].readings);
	}
}

static void a_peer_is_steadier_only_without_an_intermittent_failure_during_the_series(void **state)
{
	const struct intermittent_failures own = intermittent_failures_of("....f.f.f");
	const struct intermittent_failures before = intermittent_failures_of(".f.......");
	const struct intermittent_failures during = intermittent_failures_of(".....f...");
	assert_true(intermittent_is_steadier(&before, &own));
	assert_false(intermittent_is_steadier(&during, &own));
}

static void retries_are_an_intermittent_failure_unless_they_are_few_or_usual(void **state)
{
	static const struct {
		int64_t requests_before, retries_before, retries_of_100;
		size_t count;
	} rows[] = {
		{ 10000, 0, 10, 1 },
		{ 10000, 0, 4, 0 },
		{ 10000, 100, 10, 0 },
		{ 100, 1, 10, 1 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct intermittent_failures failures = { 0 };
		struct hap_row row = server_with(rows[i].requests_before);
		row.numbers[HAP_WRETR] = rows[i].retries_before;
		intermittent_add(&failures, &row, 0, -1);
		row = server_with(rows[i].requests_before + 100);
		row.numbers[HAP_WRETR] = rows[i].retries_before + rows[i].retries_of_100;
		intermittent_add(&failures, &row, 0, 2000);
		assert_int_equal(failures.count, rows[i].count);
	}
}

static void a_server_lags_until_its_backlog_has_drained(void **state)
{
	static const struct {
		int64_t answered, waiting;
		bool lags;
	} rows[] = {
		{ 100, 0, false }, { 101, 3, false }, { 102, 6, true },
		{ 120, 3, true },  { 130, 1, false },
	};
	struct lag lag = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct hap_row row = server_with(rows[i].answered);
		row.numbers[HAP_STOT] += rows[i].waiting;
		row.numbers[HAP_SCUR] = rows[i].waiting;
		lag_add(&lag, &row, 2000);
		assert_int_equal(lag.persists, rows[i].lags);
	}
}

static void a_long_poll_that_times_out_is_no_intermittent_failure(void **state)
{
	struct intermittent_failures failures = { 0 };
	struct hap_row row = server_with(100);
	intermittent_add(&failures, &row, 0, -1);
	row.numbers[HAP_ERESP]++;
	intermittent_add(&failures, &row, 0, 2000);
	assert_int_equal(failures.count, 0);
	row.numbers[HAP_ECON]++;
	intermittent_add(&failures, &row, 0, 2000);
	assert_int_equal(failures.count, 1);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_first_reading_has_an_intermittent_failure_only_if_it_is_recent),
		cmocka_unit_test(
			intermittent_failures_are_separate_only_if_the_server_worked_in_between),
		cmocka_unit_test(
			a_peer_is_steadier_only_without_an_intermittent_failure_during_the_series),
		cmocka_unit_test(retries_are_an_intermittent_failure_unless_they_are_few_or_usual),
		cmocka_unit_test(a_server_lags_until_its_backlog_has_drained),
		cmocka_unit_test(a_long_poll_that_times_out_is_no_intermittent_failure),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
