/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The answers that clients got, by HAProxy's counters: a backend "shop" with two servers. */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "diagnosis/requests/lost_requests.h"
#include "report/tables/request_rates.h"
#include "support/series_feed.h"
#include "support/test.h"

#define SERVERS 2

struct shop {
	struct hap_row rows[SERVERS + 1];
	struct cluster_proxy proxies[SERVERS + 1];
	struct served_readings readings;
	struct request_series series;
	struct served_silence silences[SERVERS];
};

/* A backend in HTTP mode, with all counters at 0. */
static void shop_open(struct shop *shop)
{
	memset(shop, 0, sizeof(*shop));
	shop->readings = requests_readings_none();
	for (size_t i = 0; i <= SERVERS; i++) {
		if (i < SERVERS)
			shop->silences[i].ms = -1;
		struct hap_row *row = &shop->rows[i];
		row->type = i == SERVERS ? HAP_BACKEND : HAP_SERVER;
		row->state = HAP_STATE_UP;
		row->proxy = "shop";
		row->name = i == SERVERS ? "BACKEND" : "s";
		row->numbers[HAP_LASTCHG] = 86400;
		shop->proxies[i].row = row;
	}
}

static void shop_read(struct shop *shop, int64_t ms, bool comparable)
{
	const struct served_counts counts = requests_count(&shop->proxies[SERVERS], SERVERS, ms);
	requests_add(&shop->readings, &counts, comparable);
	for (size_t i = 0; i < SERVERS; i++)
		requests_add_server(&shop->readings, &shop->silences[i], &shop->rows[i],
				    comparable);
	series_feed(&shop->series, &(struct served_proxy){ .proxy = &shop->proxies[SERVERS],
							   .servers = SERVERS,
							   .readings = &shop->readings });
}

static struct request_rates shop_rates(struct shop *shop)
{
	const struct served_proxy served = { .proxy = &shop->proxies[SERVERS],
					     .servers = SERVERS,
					     .readings = &shop->readings };
	return request_rates(&served);
}

static void count(struct shop *shop, size_t row, enum hap_number number, int64_t more)
{
	shop->rows[row].numbers[number] += more;
}

static void test_one_reading_gives_no_rates(UNUSED void **state)
{
	struct shop shop;
	shop_open(&shop);
	count(&shop, SERVERS, HAP_REQ_TOT, 1000);
	count(&shop, SERVERS, HAP_ECON, 900);
	shop_read(&shop, 1000, true);
	assert_int_equal(shop_rates(&shop).span_ms, -1);
}

static void test_a_long_wait_in_the_queue_is_a_refusal(UNUSED void **state)
{
	struct shop shop;
	shop_open(&shop);
	shop_read(&shop, 1000, true);
	count(&shop, SERVERS, HAP_REQ_TOT, 40);
	count(&shop, SERVERS, HAP_ECON, 31);
	count(&shop, SERVERS, HAP_HRSP_5XX, 31);
	shop_read(&shop, 31000, true);
	const struct request_rates rates = shop_rates(&shop);
	assert_int_equal(rates.all, 40);
	assert_int_equal(rates.refused, 31);
	assert_int_equal(rates.failed, 0);
	assert_int_equal(rates.span_ms, 30000);
	assert_int_equal(request_rates_answered(&rates), 225);
	assert_non_null(strstr(rates.why, "queue"));
}

static void test_a_server_that_refuses_is_no_queue(UNUSED void **state)
{
	struct shop shop;
	shop_open(&shop);
	shop_read(&shop, 1000, true);
	count(&shop, SERVERS, HAP_REQ_TOT, 40);
	count(&shop, SERVERS, HAP_ECON, 20);
	count(&shop, 0, HAP_ECON, 20);
	shop_read(&shop, 31000, true);
	const struct request_rates rates = shop_rates(&shop);
	assert_int_equal(rates.refused, 0);
	assert_int_equal(rates.failed, 20);
}

static void test_another_process_is_not_compared(UNUSED void **state)
{
	struct shop shop;
	shop_open(&shop);
	shop_read(&shop, 1000, true);
	count(&shop, SERVERS, HAP_REQ_TOT, 40);
	shop_read(&shop, 2000, false);
	assert_int_equal(shop_rates(&shop).span_ms, -1);
	shop_read(&shop, 2000 + SERVED_OLD_MS + 1, true);
	assert_int_equal(shop_rates(&shop).span_ms, -1);
}

static void test_old_errors_are_forgotten_in_minutes(UNUSED void **state)
{
	struct shop shop;
	shop_open(&shop);
	shop_read(&shop, 0, true);
	count(&shop, SERVERS, HAP_REQ_TOT, 100);
	count(&shop, SERVERS, HAP_ECON, 100);
	for (int64_t second = 1; second <= 180; second++) {
		count(&shop, SERVERS, HAP_REQ_TOT, 1);
		shop_read(&shop, second * 1000, true);
		assert_true(second > 59 || shop_rates(&shop).refused == 100);
	}
	assert_int_equal(shop_rates(&shop).refused, 0);
}

static void test_the_usual_errors_are_no_problem(UNUSED void **state)
{
	const struct served_loss usual = { .lost = 20, .all = 1500, .usual = 12 };
	const struct served_loss new = { .lost = 20, .all = 1500, .usual = 1 };
	const struct served_loss many = { .lost = 200, .all = 1500, .usual = 130 };
	const struct served_loss few = { .lost = 9, .all = 20 };
	const struct served_loss most_of_few = { .lost = 3, .all = 6 };
	const struct served_loss single = { .lost = 2, .all = 2 };
	assert_int_equal(requests_loss_severity(&usual), SEVERITY_OK);
	assert_int_equal(requests_loss_severity(&new), SEVERITY_WARNING);
	assert_int_equal(requests_loss_severity(&many), SEVERITY_WARNING);
	assert_int_equal(requests_loss_severity(&few), SEVERITY_OK);
	assert_int_equal(requests_loss_severity(&most_of_few), SEVERITY_WARNING);
	assert_int_equal(requests_loss_severity(&single), SEVERITY_OK);
}

static int64_t shop_slow(struct shop *shop)
{
	const struct served_proxy served = { .proxy = &shop->proxies[SERVERS],
					     .readings = &shop->readings };
	return requests_level(requests_mode_find(PROBLEM_ANSWERS_SLOW), &served);
}

static void test_slow_connections_end_before_their_average_does(UNUSED void **state)
{
	static const struct {
		int64_t connections;
		int64_t mean_ms;
		bool is_slow;
	} polls[] = { { 20, 9000, true },  { 40, 9000, true },  { 45, 8000, true },
		      { 60, 6000, false }, { 60, 6000, false }, { 80, 5500, true } };
	struct shop shop;
	shop_open(&shop);
	int64_t *numbers = shop.rows[SERVERS].numbers;
	const struct served_proxy served = { .proxy = &shop.proxies[SERVERS],
					     .readings = &shop.readings };
	for (size_t i = 0; i < ARRAY_SIZE(polls); i++) {
		numbers[HAP_REQ_TOT] = numbers[HAP_STOT] = polls[i].connections;
		numbers[HAP_CTIME] = polls[i].mean_ms;
		const struct served_counts now = requests_count(served.proxy, SERVERS, 0);
		requests_note_delay(&shop.readings, &now, false, true);
		shop_read(&shop, 2000 * (int64_t)(i + 1), true);
		assert_int_equal(
			requests_level(requests_mode_find(PROBLEM_CONNECTIONS_SLOW), &served) > 0,
			polls[i].is_slow);
	}
}

/* A slow report may always have been slow. */
static void test_answers_that_always_were_slow_are_no_problem(UNUSED void **state)
{
	struct shop shop;
	shop_open(&shop);
	struct hap_row *backend = &shop.rows[SERVERS];
	backend->numbers[HAP_RTIME] = 8000;
	for (int64_t minute = 0; minute <= 24 * 60; minute++) {
		count(&shop, SERVERS, HAP_REQ_TOT, 10);
		count(&shop, SERVERS, HAP_STOT, 10);
		shop_read(&shop, minute * 60000, minute % 100 != 0); /* reloads change nothing */
		assert_true(minute > 12 * 60 || shop_slow(&shop) == 8000);
	}
	assert_int_equal(shop_slow(&shop), -1);
	backend->numbers[HAP_RTIME] = 90000;
	assert_int_equal(shop_slow(&shop), 90000);
	/* The saved readings are damaged. */
	shop.readings.next.of[SERVED_USUAL_MS] = INT64_MIN;
	count(&shop, SERVERS, HAP_REQ_TOT, 10);
	shop_read(&shop, (int64_t)25 * 3600000, true);
	assert_int_equal(shop_slow(&shop), 90000);
}

/* Long polling lasts 30 s by design, and no client leaves. */
static void test_long_polling_is_no_problem_on_its_first_day(UNUSED void **state)
{
	struct shop shop;
	shop_open(&shop);
	struct hap_row *backend = &shop.rows[SERVERS];
	shop_read(&shop, 0, true);
	backend->numbers[HAP_RTIME] = 30000;
	count(&shop, SERVERS, HAP_STOT, 30);
	count(&shop, SERVERS, HAP_REQ_TOT, 3);
	shop_read(&shop, 31000, true);
	assert_int_equal(shop_slow(&shop), -1);
	count(&shop, SERVERS, HAP_REQ_TOT, 27);
	shop_read(&shop, 32000, true);
	assert_int_equal(shop_slow(&shop), -1);
	count(&shop, SERVERS, HAP_REQ_TOT, 3);
	shop_read(&shop, 34000, true);
	assert_int_equal(shop_slow(&shop), -1);
	/* People do leave. */
	shop.readings = requests_readings_none();
	count(&shop, SERVERS, HAP_CLI_ABRT, 5);
	shop_read(&shop, 35000, true);
	assert_int_equal(shop_slow(&shop), 30000);
}

/* A minute of a shop. */
static void shop_serve(struct shop *shop, int64_t minute, int64_t good, int64_t blamed)
{
	count(shop, SERVERS, HAP_REQ_TOT, good + blamed);
	count(shop, SERVERS, HAP_HRSP_2XX, good);
	count(shop, SERVERS, HAP_HRSP_4XX, blamed);
	shop_read(shop, minute * 60000, true);
}

static int64_t shop_lost(struct shop *shop, enum problem_code code)
{
	const struct served_proxy served = { .proxy = &shop->proxies[SERVERS],
					     .servers = SERVERS,
					     .readings = &shop->readings };
	if (code == PROBLEM_ANSWERS_STOPPED)
		return requests_count_hanging(&served).lost;
	return request_series_loss(&shop->series, requests_mode_find(code)).lost;
}

static void test_a_missing_page_is_a_problem_and_a_robot_is_none(UNUSED void **state)
{
	for (int robot = 0; robot <= 1; robot++) {
		struct shop shop;
		shop_open(&shop);
		for (int64_t minute = 0; minute < 90; minute++) {
			shop_serve(&shop, minute, minute < 45 ? 990 : 700, 10);
			assert_int_equal(shop_lost(&shop, PROBLEM_CLIENT_ERRORS), 0);
		}
		for (int64_t minute = 90; minute < 100; minute++)
			shop_serve(&shop, minute, robot ? 700 : 100, 610);
		assert_int_equal(shop_lost(&shop, PROBLEM_CLIENT_ERRORS), robot ? 0 : 6100);
		assert_int_equal(shop_rates(&shop).failed, 0);
	}
}

static void test_a_site_that_always_redirects_is_no_circle(UNUSED void **state)
{
	for (int always = 0; always <= 1; always++) {
		struct shop shop;
		shop_open(&shop);
		for (int64_t minute = 0; minute <= 60; minute++) {
			bool redirects = always || minute == 60;
			count(&shop, SERVERS, HAP_REQ_TOT, redirects ? 990 : 10);
			count(&shop, SERVERS, HAP_HRSP_3XX, redirects ? 990 : 10);
			shop_serve(&shop, minute, redirects ? 10 : 990, 0);
			assert_int_equal(shop_lost(&shop, PROBLEM_REQUESTS_REDIRECTED),
					 always || minute < 60 ? 0 : 990);
		}
	}
}

/* A rule that turns away robots is ordinary, and one that hits everybody is not. HAProxy counts neither these clients nor broken
 * requests with HTTP/2 among the requests. */
static void test_clients_that_get_no_request_are_counted(UNUSED void **state)
{
	static const struct {
		enum problem_code code;
		enum hap_number number;
	} cases[] = { { PROBLEM_CONNECTIONS_DENIED, HAP_DCON },
		      { PROBLEM_CONNECTIONS_DENIED, HAP_DSES },
		      { PROBLEM_REQUESTS_BROKEN, HAP_HTTP2_CONNECTIONS },
		      { PROBLEM_REQUESTS_BROKEN, HAP_HTTP2_REQUESTS } };
	for (size_t i = 0; i < 2 * ARRAY_SIZE(cases); i++) {
		bool robots = i % 2 == 0;
		struct shop shop;
		shop_open(&shop);
		shop.rows[SERVERS].type = HAP_FRONTEND;
		for (int64_t minute = 0; minute < 60; minute++) {
			count(&shop, SERVERS, cases[i / 2].number, 1);
			shop_serve(&shop, minute, 990, 0);
			assert_int_equal(shop_lost(&shop, cases[i / 2].code), 0);
		}
		count(&shop, SERVERS, cases[i / 2].number, 700);
		shop_serve(&shop, 60, robots ? 990 : 10, 0);
		assert_int_equal(shop_lost(&shop, cases[i / 2].code), robots ? 0 : 700);
	}
}

/* A backend for TCP: `sessions` have come to its first server, and `open` of them are still there. */
static void shop_connect(struct shop *shop, int64_t sessions, int64_t open)
{
	for (size_t row = 0; row <= SERVERS; row += SERVERS) {
		shop->rows[row].numbers[HAP_HRSP_5XX] = -1;
		count(shop, row, HAP_STOT, sessions);
		count(shop, row, HAP_SCUR, open);
	}
}

static void shop_send(struct shop *shop, enum hap_number which, int64_t bytes)
{
	count(shop, SERVERS, which, bytes);
	count(shop, 0, which, bytes);
}

static void test_an_open_connection_is_not_lost(UNUSED void **state)
{
	struct shop shop;
	shop_open(&shop);
	shop_connect(&shop, 0, 0);
	shop_read(&shop, 1000, true);
	shop_connect(&shop, 40, 30);
	count(&shop, SERVERS, HAP_BIN, 400);
	count(&shop, SERVERS, HAP_BOUT, 400); /* of the other server */
	shop_read(&shop, 31000, true);
	assert_int_equal(shop_rates(&shop).cut, 10);
}

/* A log server gets data and never answers; a database that does so hangs. */
static void test_a_silent_server_hangs_unless_it_is_a_log_server(UNUSED void **state)
{
	static const struct {
		const char *address;
		int64_t ended_by_haproxy;
		int64_t lost;
	} cases[] = { { "192.0.2.1:514", 0, 0 },
		      { "192.0.2.1:514", 8, 0 }, /* of idle clients */
		      { "192.0.2.1:5432", 0, 40 },
		      { "192.0.2.1:7000", 40, 40 } };
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct shop shop;
		shop_open(&shop);
		shop.rows[0].texts[HAP_ADDR] = cases[i].address;
		shop_connect(&shop, 100, 0);
		shop_send(&shop, HAP_BIN, 8000);
		shop_read(&shop, 1000, true);
		shop_connect(&shop, 40, 0);
		shop_send(&shop, HAP_BIN, 3200);
		count(&shop, SERVERS, HAP_SRV_ABRT, cases[i].ended_by_haproxy);
		shop_read(&shop, 31000, true);
		assert_int_equal(shop_rates(&shop).cut, cases[i].lost);
	}
}

/* Another balancer that checks whether the port is open sends nothing. */
static void test_port_checks_are_no_lost_connections(UNUSED void **state)
{
	struct shop shop;
	shop_open(&shop);
	shop_connect(&shop, 0, 0);
	shop_read(&shop, 1000, true);
	shop_connect(&shop, 60, 0);
	shop_read(&shop, 61000, true);
	assert_int_equal(shop_rates(&shop).cut, 0);
}

/* A second in which requests come to a server. For TCP, a session that ends is answered. */
static void shop_ask(struct shop *shop, size_t server, int64_t requests, int64_t answers)
{
	for (size_t row = server; row <= SERVERS; row += SERVERS - server) {
		bool tcp = shop->rows[row].numbers[HAP_HRSP_5XX] < 0;
		count(shop, row, HAP_STOT, requests);
		count(shop, row, HAP_SCUR, requests - answers);
		if (!tcp)
			count(shop, row, HAP_REQ_TOT, answers);
		if (!tcp)
			count(shop, row, HAP_HRSP_2XX, answers);
	}
}

/* Answers take 20 ms. Then the clients of one server wait, or those of both. */
static void test_hanging_servers_are_noticed_early(UNUSED void **state)
{
	for (size_t hanging = 1; hanging <= SERVERS; hanging++) {
		struct shop shop;
		shop_open(&shop);
		shop.rows[SERVERS].numbers[HAP_RTIME] = 20;
		for (int64_t second = 0; second < 20; second++) {
			for (size_t i = 0; i < SERVERS; i++)
				shop_ask(&shop, i, 4, second >= 10 && i < hanging ? 0 : 4);
			shop_read(&shop, second * 1000, true);
			int64_t waiting = second < 14 ? 0 : (second - 9) * 4 * (int64_t)hanging;
			assert_int_equal(shop_rates(&shop).failed, waiting);
		}
		/* Where an answer takes 30 s, that is ordinary, … */
		shop.rows[SERVERS].numbers[HAP_RTIME] = 30000;
		assert_int_equal(shop_rates(&shop).failed, 0);
		/* … and so it is where answers have begun and go on, as streams do. */
		shop.rows[SERVERS].numbers[HAP_RTIME] = 20;
		for (size_t i = 0; i < hanging; i++)
			shop_ask(&shop, i, 0, 40);
		shop_read(&shop, 20000, true);
		assert_int_equal(shop_rates(&shop).failed, 0);
	}
}

/* A new HAProxy, and a server that never answers. Long polling looks the same for a minute, unless answers were quick before. */
static void test_a_server_hangs_from_its_first_request(UNUSED void **state)
{
	for (int known = 0; known <= 1; known++) {
		struct shop shop;
		shop_open(&shop);
		shop_ask(&shop, 1, known ? 1000 : 0, known ? 1000 : 0);
		shop_read(&shop, 0, true);
		memset(shop.rows[1].numbers, 0, sizeof(shop.rows[1].numbers));
		memset(shop.rows[SERVERS].numbers, 0, sizeof(shop.rows[1].numbers));
		for (int64_t second = 0; second < 70; second++) {
			shop_ask(&shop, 0, 1, 0);
			shop_read(&shop, 1000 + second * 1000, second > 0);
			assert_int_equal(shop_lost(&shop, PROBLEM_ANSWERS_STOPPED),
					 second < (known ? 6 : 60) ? 0 : second);
		}
	}
}

/* Many short sessions end each second, until the database hangs. The connections of a pool stay open by design. */
static void test_a_hanging_database_is_no_pool(UNUSED void **state)
{
	for (int64_t ended = 0; ended <= 10; ended += 10) {
		struct shop shop;
		shop_open(&shop);
		for (size_t row = 0; row <= SERVERS; row++)
			shop.rows[row].numbers[HAP_HRSP_5XX] = -1;
		for (int64_t second = 0; second < 200; second++) {
			bool checked = second % 10 == 0; /* by the clients of the pool */
			shop_ask(&shop, 0, ended + checked, ended + checked);
			shop_read(&shop, second * 1000, true);
		}
		shop_ask(&shop, 0, 20, 0);
		for (int64_t second = 200; second < 206; second++)
			shop_read(&shop, second * 1000, true);
		assert_int_equal(shop_lost(&shop, PROBLEM_ANSWERS_STOPPED), ended == 0 ? 0 : 20);
	}
}

/* For any counters, no more requests are lost than there were. */
static void test_random_counters_never_give_impossible_numbers(UNUSED void **state)
{
	srand(20261223);
	for (int run = 0; run < 2000; run++) {
		struct shop shop;
		shop_open(&shop);
		for (int64_t ms = 0; ms < 5; ms++) {
			for (size_t row = 0; row <= SERVERS; row++)
				shop.rows[row].numbers[rand() % HAP_NUMBER_COUNT] =
					rand() % 100 - 1;
			shop_read(&shop, ms * 30000, rand() % 4 != 0);
			const struct request_rates rates = shop_rates(&shop);
			int64_t answered = request_rates_answered(&rates);
			assert_true(answered >= -1 && answered <= 1000);
			assert_true(rates.refused >= 0 && rates.failed >= 0 && rates.cut >= 0);
		}
	}
}

static void test_a_backend_that_was_quick_is_not_long_polling(void **state)
{
	struct shop shop;
	shop_open(&shop);
	count(&shop, SERVERS, HAP_STOT, 30);
	count(&shop, SERVERS, HAP_REQ_TOT, 30);
	shop_read(&shop, 0, true);
	shop.rows[SERVERS].numbers[HAP_RTIME] = 8000;
	shop_read(&shop, 60000, false);
	assert_false(requests_were_always_slow(&shop.readings.last));
}

static void test_an_idle_backend_was_not_quick(void **state)
{
	struct shop shop;
	shop_open(&shop);
	shop_read(&shop, 0, true);
	count(&shop, SERVERS, HAP_REQ_TOT, 30);
	count(&shop, SERVERS, HAP_RTIME, 8000);
	shop_read(&shop, 9000, true);
	assert_true(requests_were_always_slow(&shop.readings.last));
}

static void test_refused_connections_were_not_accepted(void **state)
{
	struct shop shop;
	shop_open(&shop);
	const struct served_proxy served = { .proxy = &shop.proxies[SERVERS],
					     .servers = SERVERS,
					     .readings = &shop.readings };
	shop.rows[SERVERS].numbers[HAP_HRSP_5XX] = -1;
	count(&shop, SERVERS, HAP_BOUT, 1000);
	shop_read(&shop, 0, true);
	count(&shop, SERVERS, HAP_STOT, 30);
	count(&shop, SERVERS, HAP_BIN, 3000);
	count(&shop, SERVERS, HAP_ECON, 20);
	shop_read(&shop, 5000, true);
	assert_int_equal(requests_count_lost(requests_mode_find(PROBLEM_CONNECTIONS_CLOSED),
					     &served, &shop.readings.first),
			 10);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(test_slow_connections_end_before_their_average_does),
		cmocka_unit_test(test_one_reading_gives_no_rates),
		cmocka_unit_test(test_a_long_wait_in_the_queue_is_a_refusal),
		cmocka_unit_test(test_a_server_that_refuses_is_no_queue),
		cmocka_unit_test(test_another_process_is_not_compared),
		cmocka_unit_test(test_old_errors_are_forgotten_in_minutes),
		cmocka_unit_test(test_the_usual_errors_are_no_problem),
		cmocka_unit_test(test_answers_that_always_were_slow_are_no_problem),
		cmocka_unit_test(test_long_polling_is_no_problem_on_its_first_day),
		cmocka_unit_test(test_a_missing_page_is_a_problem_and_a_robot_is_none),
		cmocka_unit_test(test_a_site_that_always_redirects_is_no_circle),
		cmocka_unit_test(test_clients_that_get_no_request_are_counted),
		cmocka_unit_test(test_an_open_connection_is_not_lost),
		cmocka_unit_test(test_a_silent_server_hangs_unless_it_is_a_log_server),
		cmocka_unit_test(test_port_checks_are_no_lost_connections),
		cmocka_unit_test(test_hanging_servers_are_noticed_early),
		cmocka_unit_test(test_a_server_hangs_from_its_first_request),
		cmocka_unit_test(test_a_hanging_database_is_no_pool),
		cmocka_unit_test(test_random_counters_never_give_impossible_numbers),
		cmocka_unit_test(test_a_backend_that_was_quick_is_not_long_polling),
		cmocka_unit_test(test_an_idle_backend_was_not_quick),
		cmocka_unit_test(test_refused_connections_were_not_accepted),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
