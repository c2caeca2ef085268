/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What counts as an error between two readings of HAProxy's counters. */

#include "requests/lost_requests.h"
#include "support/test.h"

static void read_row(struct served_readings *readings, const struct cluster_proxy *proxy,
		     int64_t ms)
{
	const struct served_counts counts = requests_count(proxy, 0, ms);
	requests_add(readings, &counts, true);
}

/* "clear counters all" leaves the process as it is. */
static void cleared_counters_begin_a_new_count(void **state)
{
	struct hap_row row = {
		.type = HAP_FRONTEND, .state = HAP_STATE_OPEN, .proxy = "shop", .name = "FRONTEND"
	};
	const struct cluster_proxy proxy = { .row = &row };
	struct served_readings readings = requests_readings_none();
	const struct served_side side = { .proxy = &proxy, .readings = &readings };
	row.numbers[HAP_REQ_TOT] = 1000;
	row.numbers[HAP_HRSP_5XX] = 100;
	read_row(&readings, &proxy, 1000);
	row.numbers[HAP_REQ_TOT] = row.numbers[HAP_HRSP_5XX] = 0;
	read_row(&readings, &proxy, 2000);
	assert_int_equal(requests_account(&side).span_ms, -1);

	row.numbers[HAP_REQ_TOT] = 40;
	row.numbers[HAP_HRSP_5XX] = 30;
	read_row(&readings, &proxy, 12000);
	assert_int_equal(requests_account(&side).all, 40);
	assert_int_equal(requests_account(&side).failed, 30);
}

/* A rule can deny a request with a status of 5xx. */
static void denied_requests_are_no_errors_of_the_frontend(void **state)
{
	struct hap_row row = {
		.type = HAP_FRONTEND, .state = HAP_STATE_OPEN, .proxy = "shop", .name = "FRONTEND"
	};
	const struct cluster_proxy proxy = { .row = &row };
	struct served_readings readings = requests_readings_none();
	const struct served_side side = { .proxy = &proxy, .readings = &readings };
	read_row(&readings, &proxy, 1000);
	row.numbers[HAP_REQ_TOT] = 100;
	row.numbers[HAP_HRSP_5XX] = 30;
	row.numbers[HAP_DREQ] = 25;
	read_row(&readings, &proxy, 11000);
	assert_int_equal(requests_account(&side).failed, 5);
	assert_int_equal(requests_astray(&side, 1), 5);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(cleared_counters_begin_a_new_count),
		cmocka_unit_test(denied_requests_are_no_errors_of_the_frontend),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
