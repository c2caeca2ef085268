/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What counts as an error between two readings of HAProxy's counters. */

#include "base/attr.h"
#include "diagnosis/requests/lost_requests.h"
#include "report/tables/request_rates.h"
#include "support/series_feed.h"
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
	const struct served_proxy served = { .proxy = &proxy, .readings = &readings };
	row.numbers[HAP_REQ_TOT] = 1000;
	row.numbers[HAP_HRSP_5XX] = 100;
	read_row(&readings, &proxy, 1000);
	row.numbers[HAP_REQ_TOT] = row.numbers[HAP_HRSP_5XX] = 0;
	read_row(&readings, &proxy, 2000);
	assert_int_equal(request_rates(&served).span_ms, -1);

	row.numbers[HAP_REQ_TOT] = 40;
	row.numbers[HAP_HRSP_5XX] = 30;
	read_row(&readings, &proxy, 12000);
	assert_int_equal(request_rates(&served).all, 40);
	assert_int_equal(request_rates(&served).failed, 30);
}

/* A rule can deny a request with a status of 5xx. */
static void denied_requests_are_no_errors_of_the_frontend(void **state)
{
	struct hap_row row = {
		.type = HAP_FRONTEND, .state = HAP_STATE_OPEN, .proxy = "shop", .name = "FRONTEND"
	};
	const struct cluster_proxy proxy = { .row = &row };
	struct served_readings readings = requests_readings_none();
	const struct served_proxy served = { .proxy = &proxy, .readings = &readings };
	read_row(&readings, &proxy, 1000);
	row.numbers[HAP_REQ_TOT] = 100;
	row.numbers[HAP_HRSP_5XX] = 30;
	row.numbers[HAP_DREQ] = 25;
	read_row(&readings, &proxy, 11000);
	assert_int_equal(request_rates(&served).failed, 5);
	assert_int_equal(requests_count_errors(&readings.previous, &readings.last), 5);
}

static void requests_succeed_until_one_fails_or_none_comes(void **state)
{
	static const struct {
		int64_t ms, good, errors;
		bool is_succeeding;
	} polls[] = {
		{ 1000, 50, 0, false }, { 2000, 55, 0, true }, { 3000, 58, 1, false },
		{ 4000, 60, 1, true },  { 5000, 60, 1, true }, { 9000, 60, 1, false },
	};
	struct hap_row row = { .type = HAP_FRONTEND, .proxy = "shop", .name = "FRONTEND" };
	struct served_readings readings = requests_readings_none();
	assert_false(requests_are_succeeding(NULL));
	for (size_t i = 0; i < ARRAY_SIZE(polls); i++) {
		row.numbers[HAP_REQ_TOT] = row.numbers[HAP_BOUT] = polls[i].good + polls[i].errors;
		row.numbers[HAP_HRSP_2XX] = polls[i].good;
		row.numbers[HAP_HRSP_5XX] = polls[i].errors;
		read_row(&readings, &(struct cluster_proxy){ .row = &row }, polls[i].ms);
		assert_int_equal(requests_are_succeeding(&readings), polls[i].is_succeeding);
	}
}

/* A backend with one server, in HTTP mode. */
struct backend {
	struct hap_row rows[2];
	struct cluster_proxy proxies[2];
	struct served_readings readings;
	struct served_proxy served;
	struct request_series series;
};

static void backend_read(struct backend *b, int64_t ms, bool comparable)
{
	const struct served_counts counts = requests_count(&b->proxies[1], 1, ms);
	requests_note_delay(&b->readings, &counts, false, comparable);
	requests_add(&b->readings, &counts, comparable);
	series_feed(&b->series, &b->served);
	b->served.delay = b->series.delay;
}

/* It has answered 100 requests in 20ms each, and is read at 1s. */
static int64_t *backend_open(struct backend *b)
{
	*b = (struct backend){
		.rows = { { .type = HAP_SERVER, .state = HAP_STATE_UP },
			  { .type = HAP_BACKEND, .state = HAP_STATE_UP } },
		.proxies = { { .row = &b->rows[0] }, { .row = &b->rows[1] } },
		.readings = requests_readings_none(),
		.served = { .proxy = &b->proxies[1], .servers = 1, .readings = &b->readings },
	};
	int64_t *numbers = b->rows[1].numbers;
	numbers[HAP_REQ_TOT] = numbers[HAP_STOT] = numbers[HAP_HRSP_2XX] = 100;
	numbers[HAP_RTIME] = 20;
	numbers[HAP_LASTCHG] = 1000;
	backend_read(b, 1000, false);
	return numbers;
}

static void refused_requests_get_their_reason_from_the_state_of_the_backend(void **state)
{
	static const enum problem_code codes[] = { PROBLEM_QUEUE_TIMEOUT, PROBLEM_BACKEND_WAS_DOWN,
						   PROBLEM_BACKEND_WITHOUT_SERVERS };
	static const struct {
		size_t servers;
		enum hap_state state;
		int64_t changed_s;
		enum problem_code code;
	} rows[] = {
		{ 1, HAP_STATE_UP, 1000, PROBLEM_QUEUE_TIMEOUT },
		{ 1, HAP_STATE_UP, -1, PROBLEM_QUEUE_TIMEOUT },
		{ 1, HAP_STATE_UP, 3, PROBLEM_BACKEND_WAS_DOWN },
		{ 1, HAP_STATE_DOWN, 1000, PROBLEM_BACKEND_WAS_DOWN },
		{ 0, HAP_STATE_UP, 1000, PROBLEM_BACKEND_WITHOUT_SERVERS },
		{ 0, HAP_STATE_UP, 3, PROBLEM_BACKEND_WITHOUT_SERVERS },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct backend b;
		int64_t *numbers = backend_open(&b);
		b.served.servers = rows[i].servers;
		b.rows[1].state = rows[i].state;
		numbers[HAP_LASTCHG] = rows[i].changed_s;
		numbers[HAP_REQ_TOT] += 30;
		numbers[HAP_ECON] += 30;
		backend_read(&b, 11000, true);
		for (size_t k = 0; k < ARRAY_SIZE(codes); k++)
			assert_int_equal(
				request_series_loss(&b.series, requests_mode_find(codes[k])).lost,
				codes[k] == rows[i].code ? 30 : 0);
	}
}

static void a_loss_has_ended_when_several_more_would_have_failed(void **state)
{
	static const struct {
		int64_t after_ms, good, failed;
		bool has_recovered;
	} rows[] = {
		{ 6000, 100, 0, true },
		{ 4000, 100, 0, false },
		{ 6000, 5, 0, false },
		{ 6000, 50, 1, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct backend b;
		int64_t *numbers = backend_open(&b);
		numbers[HAP_REQ_TOT] += 100;
		b.rows[0].numbers[HAP_HRSP_5XX] += 20;
		numbers[HAP_BOUT] += 1000;
		backend_read(&b, 11000, true);
		numbers[HAP_REQ_TOT] += rows[i].good + rows[i].failed;
		b.rows[0].numbers[HAP_HRSP_5XX] += rows[i].failed;
		numbers[HAP_BOUT] += 1000;
		backend_read(&b, 11000 + rows[i].after_ms, true);
		assert_int_equal(!request_series_is_failing(&b.series), rows[i].has_recovered);
	}
}

static void a_few_bad_requests_need_another_reading(void **state)
{
	static const struct {
		enum hap_number number;
		int64_t more, rate;
		bool is_undecided;
	} rows[] = {
		{ HAP_HRSP_5XX, 3, 1, true },  { HAP_ECON, 3, 1, true },
		{ HAP_SCUR, 3, 1, true },      { HAP_HRSP_5XX, 30, 1, false },
		{ HAP_HRSP_5XX, 3, 0, false }, { HAP_HRSP_2XX, 3, 1, false },
		{ HAP_HRSP_5XX, 0, 1, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct backend b;
		int64_t *numbers = backend_open(&b);
		numbers[rows[i].number] += rows[i].more;
		numbers[HAP_RATE] = rows[i].rate;
		backend_read(&b, 3000, true);
		assert_int_equal(requests_are_undecided(&b.served), rows[i].is_undecided);
	}
}

static void a_delay_lasts_through_an_idle_reading_until_responses_are_quick(void **state)
{
	const struct failure_mode *slow = requests_mode_find(PROBLEM_ANSWERS_SLOW);
	struct backend b;
	int64_t *numbers = backend_open(&b);
	/* Ten responses of 3s raise the mean of 110 to 290ms. */
	numbers[HAP_REQ_TOT] = 110;
	numbers[HAP_RTIME] = 290;
	backend_read(&b, 5000, true);
	assert_in_range(requests_level(slow, &b.served), 2900, 3100);
	backend_read(&b, 7000, true);
	assert_in_range(requests_level(slow, &b.served), 2900, 3100);
	numbers[HAP_REQ_TOT] = 120;
	numbers[HAP_RTIME] = 268;
	backend_read(&b, 9000, true);
	assert_int_equal(requests_level(slow, &b.served), -1);
}

static void a_delay_lasts_through_a_reload(void **state)
{
	struct backend b;
	int64_t *numbers = backend_open(&b);
	numbers[HAP_REQ_TOT] = 110;
	numbers[HAP_RTIME] = 290;
	backend_read(&b, 5000, true);
	numbers[HAP_RTIME] = 3000;
	for (int64_t poll = 0; poll < 10; poll++) {
		numbers[HAP_REQ_TOT] = numbers[HAP_STOT] = 5 * poll;
		backend_read(&b, 7000 + 2000 * poll, poll > 0);
		assert_in_range(requests_level(requests_mode_find(PROBLEM_ANSWERS_SLOW), &b.served),
				2900, 3100);
	}
}

static void a_loss_is_total_if_nearly_all_requests_have_failed_for_two_seconds(void **state)
{
	static const struct {
		int64_t requests, refused, after_ms;
		bool is_total;
		enum severity level;
	} rows[] = {
		{ 8, 8, 3000, true, SEVERITY_CRITICAL },
		{ 8, 8, 1000, false, SEVERITY_WARNING },
		{ 5, 5, 3000, false, SEVERITY_WARNING },
		{ 20, 8, 3000, false, SEVERITY_OK },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct backend b;
		int64_t *numbers = backend_open(&b);
		numbers[HAP_REQ_TOT] += 1000;
		numbers[HAP_HRSP_2XX] += 1000;
		backend_read(&b, 31000, true);
		numbers[HAP_REQ_TOT] += rows[i].requests;
		numbers[HAP_ECON] += rows[i].refused;
		backend_read(&b, 31000 + rows[i].after_ms, true);
		const struct served_loss loss =
			request_series_loss(&b.series, requests_mode_find(PROBLEM_QUEUE_TIMEOUT));
		assert_int_equal(b.series.failures.verdict.current.failed, rows[i].refused);
		assert_int_equal(loss.is_total, rows[i].is_total);
		assert_int_equal(loss.level, rows[i].level);
	}
}

static void a_loss_is_total_only_if_it_is_in_each_haproxy_with_requests(void **state)
{
	static const struct request_increase total = { .ms = 3000, .all = 8, .lost = { 8 } };
	static const struct request_increase part = { .ms = 3000, .all = 80, .lost = { 8 } };
	static const struct request_increase idle = { .ms = 3000 };
	static const struct {
		const struct request_increase *first, *second;
		bool is_total;
	} rows[] = {
		{ &total, &total, true }, { &total, &idle, true },  { &idle, &total, true },
		{ &total, &part, false }, { &part, &total, false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct request_series series = { .type = HAP_BACKEND };
		struct request_increase sum = *rows[i].first;
		request_series_merge(&sum, rows[i].second);
		request_series_add(&series, &sum, DETECTOR_CONTINUOUS);
		assert_int_equal(series.failures.verdict.is_total, rows[i].is_total);
	}
}

/* HAProxy counts the first attempt of a retried request as time in the queue. */
static void a_long_time_in_the_queue_counts_only_if_there_was_a_queue(void **state)
{
	const struct failure_mode *mode = requests_mode_find(PROBLEM_QUEUE_SLOW);
	struct backend b;
	backend_open(&b)[HAP_QTIME] = 1500;
	assert_int_equal(requests_level(mode, &b.served), -1);
	b.rows[0].numbers[HAP_QMAX] = 3;
	assert_int_equal(requests_level(mode, &b.served), 1500);
}

static void a_few_slow_responses_need_another_reading(void **state)
{
	struct backend b;
	int64_t *numbers = backend_open(&b);
	numbers[HAP_RATE] = 1;
	/* Each five responses of 3s raise the mean by about 140ms, to more than a tenth of that. */
	for (int64_t reading = 1; reading <= 4; reading++) {
		numbers[HAP_REQ_TOT] += 5;
		numbers[HAP_RTIME] += 140;
		backend_read(&b, 1000 + reading * 2000, true);
		assert_int_equal(requests_are_undecided(&b.served), reading == 1);
		assert_int_equal(
			requests_level(requests_mode_find(PROBLEM_ANSWERS_SLOW), &b.served) > 0,
			reading > 1);
	}
}

/* HAProxy's mean stays as it is while there are no requests. */
static void a_slow_mean_counts_only_while_the_backend_is_in_use(void **state)
{
	static const struct {
		int64_t open, rate, idle_s, mean_ms, level;
	} rows[] = {
		{ 0, 0, 600, 6000, -1 },  { 1, 0, 600, 6000, 6000 }, { 0, 1, -1, 6000, 6000 },
		{ 0, 0, 30, 6000, 6000 }, { 1, 1, 0, 30000, -1 }, /* long polling */
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct backend b;
		int64_t *numbers = backend_open(&b);
		b.served.readings = NULL;
		numbers[HAP_SCUR] = rows[i].open;
		numbers[HAP_RATE] = rows[i].rate;
		numbers[HAP_LASTSESS] = rows[i].idle_s;
		numbers[HAP_RTIME] = rows[i].mean_ms;
		assert_int_equal(
			requests_level(requests_mode_find(PROBLEM_ANSWERS_SLOW), &b.served),
			rows[i].level);
	}
}

static void client_errors_after_a_reload_are_compared_only_with_recent_successes(void **state)
{
	for (int is_recent = 0; is_recent <= 1; is_recent++) {
		struct backend b;
		int64_t *numbers = backend_open(&b);
		const int64_t reload_ms = is_recent ? 13000 : 800000;
		numbers[HAP_REQ_TOT] = numbers[HAP_HRSP_2XX] = 200;
		backend_read(&b, 11000, true);
		backend_read(&b, reload_ms - 1000, true);
		numbers[HAP_REQ_TOT] = numbers[HAP_HRSP_2XX] = 0;
		backend_read(&b, reload_ms, false);
		numbers[HAP_REQ_TOT] = numbers[HAP_HRSP_4XX] = 30;
		backend_read(&b, reload_ms + 3000, true);
		assert_int_equal(
			request_series_loss(&b.series, requests_mode_find(PROBLEM_CLIENT_ERRORS))
				.is_total,
			is_recent);
	}
}

static void tcp_sessions_without_a_response_are_lost_if_they_sent_a_request(void **state)
{
	static const struct {
		int64_t bytes_each, lost;
	} rows[] = { { 50, 40 }, { 1, 0 } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct backend b;
		int64_t *numbers = backend_open(&b);
		numbers[HAP_HRSP_5XX] = -1;
		numbers[HAP_BOUT] = 5000;
		backend_read(&b, 2000, false);
		numbers[HAP_STOT] += 40;
		numbers[HAP_BIN] += 40 * rows[i].bytes_each;
		backend_read(&b, 12000, true);
		const struct served_loss loss = request_series_loss(
			&b.series, requests_mode_find(PROBLEM_CONNECTIONS_CLOSED));
		assert_int_equal(loss.lost, rows[i].lost);
		assert_int_equal(loss.is_total, rows[i].lost > 0);
	}
}

static void absurd_counts_are_bounded_but_bytes_are_not(void **state)
{
	struct served_counts counts = {
		.of = { [SERVED_ERRORS] = INT64_MAX, [SERVED_BYTES_OUT] = INT64_MAX }
	};
	requests_bound(&counts);
	assert_int_equal(counts.of[SERVED_ERRORS], SERVED_MOST);
	assert_int_equal(counts.of[SERVED_BYTES_OUT], INT64_MAX);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_delay_lasts_through_a_reload),
		cmocka_unit_test(cleared_counters_begin_a_new_count),
		cmocka_unit_test(requests_succeed_until_one_fails_or_none_comes),
		cmocka_unit_test(denied_requests_are_no_errors_of_the_frontend),
		cmocka_unit_test(refused_requests_get_their_reason_from_the_state_of_the_backend),
		cmocka_unit_test(a_loss_has_ended_when_several_more_would_have_failed),
		cmocka_unit_test(a_few_bad_requests_need_another_reading),
		cmocka_unit_test(a_delay_lasts_through_an_idle_reading_until_responses_are_quick),
		cmocka_unit_test(
			a_loss_is_total_if_nearly_all_requests_have_failed_for_two_seconds),
		cmocka_unit_test(a_loss_is_total_only_if_it_is_in_each_haproxy_with_requests),
		cmocka_unit_test(a_long_time_in_the_queue_counts_only_if_there_was_a_queue),
		cmocka_unit_test(a_few_slow_responses_need_another_reading),
		cmocka_unit_test(a_slow_mean_counts_only_while_the_backend_is_in_use),
		cmocka_unit_test(
			client_errors_after_a_reload_are_compared_only_with_recent_successes),
		cmocka_unit_test(tcp_sessions_without_a_response_are_lost_if_they_sent_a_request),
		cmocka_unit_test(absurd_counts_are_bounded_but_bytes_are_not),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
