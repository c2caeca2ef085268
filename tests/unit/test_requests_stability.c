/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What counts as a lapse of one server, and when it lags. */

#include "base/attr.h"
#include "diagnosis/requests/stability.h"
#include "support/test.h"

static struct hap_row server_with(int64_t requests)
{
	struct hap_row row = { .type = HAP_SERVER, .state = HAP_STATE_UP, .status = "UP" };
	row.numbers[HAP_STOT] = row.numbers[HAP_HRSP_2XX] = requests;
	return row;
}

static void a_first_reading_has_a_lapse_only_if_it_is_recent(void **state)
{
	static const struct {
		const char *status;
		int64_t downs, changed_s, check_ms;
		enum stability_verdict verdict;
	} rows[] = {
		{ "UP", 0, 1, 5, STABILITY_STEADY },      { "UP", 9, 600, 5, STABILITY_STEADY },
		{ "UP", 9, -1, 5, STABILITY_STEADY },     { "UP", 9, 1, 5, STABILITY_LAPSED },
		{ "UP", 0, 600, 1500, STABILITY_LAPSED }, { "UP 1/3", 0, 600, 5, STABILITY_LAPSED },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct stability stability = { 0 };
		struct hap_row row = server_with(100);
		row.status = rows[i].status;
		row.numbers[HAP_CHKDOWN] = rows[i].downs;
		row.numbers[HAP_LASTCHG] = rows[i].changed_s;
		row.numbers[HAP_CHECK_DURATION] = rows[i].check_ms;
		stability_add(&stability, &row, -1);
		assert_int_equal(stability_judge(&stability), rows[i].verdict);
	}
}

/* One letter for each reading of an idle server. "." good, "f" a check has failed, "F" it is still failing, "d" down, "s" a new slow
 * check, "S" the same one again, "?" a check is running. */
static struct stability stability_of(const char *readings)
{
	struct stability stability = { 0 };
	struct hap_row row = server_with(100);
	int64_t slow_ms = 1500;
	stability_add(&stability, &row, -1);
	for (const char *letter = readings; *letter != '\0'; letter++) {
		row.numbers[HAP_CHKDOWN] += *letter == 'd' && row.state == HAP_STATE_UP;
		row.numbers[HAP_CHKFAIL] += *letter == 'f';
		row.state = *letter == 'd' ? HAP_STATE_DOWN : HAP_STATE_UP;
		row.status = *letter == 'f' || *letter == 'F' ? "UP 1/3" : "UP";
		slow_ms += *letter == 's';
		row.numbers[HAP_CHECK_DURATION] = *letter == 's' || *letter == 'S' ? slow_ms : 5;
		if (*letter == '?')
			row.numbers[HAP_CHECK_DURATION] = -1;
		stability_add(&stability, &row, 2000);
	}
	return stability;
}

static void lapses_are_separate_only_if_the_server_worked_in_between(void **state)
{
	static const struct {
		const char *readings;
		enum stability_verdict verdict;
	} rows[] = {
		{ "...", STABILITY_STEADY },   { "fff", STABILITY_LAPSED },
		{ "fFfFf", STABILITY_LAPSED }, { "fddf", STABILITY_LAPSED },
		{ "f.f", STABILITY_SUSPECT },  { "f.f.f", STABILITY_UNSTABLE },
		{ "d.d", STABILITY_UNSTABLE }, { "sss", STABILITY_UNSTABLE },
		{ "sS?S", STABILITY_LAPSED },  { "f.f......f", STABILITY_LAPSED },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct stability stability = stability_of(rows[i].readings);
		if (stability_judge(&stability) != rows[i].verdict)
			fail_msg("%s", rows[i].readings);
	}
}

static void a_peer_is_steadier_only_without_a_lapse_during_the_series(void **state)
{
	const struct stability own = stability_of("....f.f.f");
	const struct stability before = stability_of(".f.......");
	const struct stability during = stability_of(".....f...");
	assert_true(stability_is_steadier(&before, &own));
	assert_false(stability_is_steadier(&during, &own));
}

static void retries_are_a_lapse_unless_they_are_few_or_usual(void **state)
{
	static const struct {
		int64_t requests_before, retries_before, retries_of_100;
		enum stability_verdict verdict;
	} rows[] = {
		{ 10000, 0, 10, STABILITY_LAPSED },
		{ 10000, 0, 4, STABILITY_STEADY },
		{ 10000, 100, 10, STABILITY_STEADY },
		{ 100, 1, 10, STABILITY_LAPSED },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct stability stability = { 0 };
		struct hap_row row = server_with(rows[i].requests_before);
		row.numbers[HAP_WRETR] = rows[i].retries_before;
		stability_add(&stability, &row, -1);
		row = server_with(rows[i].requests_before + 100);
		row.numbers[HAP_WRETR] = rows[i].retries_before + rows[i].retries_of_100;
		stability_add(&stability, &row, 2000);
		assert_int_equal(stability_judge(&stability), rows[i].verdict);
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
	struct stability stability = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct hap_row row = server_with(rows[i].answered);
		row.numbers[HAP_STOT] += rows[i].waiting;
		row.numbers[HAP_SCUR] = rows[i].waiting;
		stability_add(&stability, &row, 2000);
		assert_int_equal(stability.lags, rows[i].lags);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_first_reading_has_a_lapse_only_if_it_is_recent),
		cmocka_unit_test(lapses_are_separate_only_if_the_server_worked_in_between),
		cmocka_unit_test(a_peer_is_steadier_only_without_a_lapse_during_the_series),
		cmocka_unit_test(retries_are_a_lapse_unless_they_are_few_or_usual),
		cmocka_unit_test(a_server_lags_until_its_backlog_has_drained),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
