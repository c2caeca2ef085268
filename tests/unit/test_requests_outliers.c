/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which of three servers stands out, by HAProxy's counters. */

#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "diagnosis/requests/outliers.h"
#include "support/test.h"

#define SERVERS 3

struct backend {
	struct hap_row rows[SERVERS + 1];
	struct cluster_proxy proxies[SERVERS + 1];
	struct outlier_server readings[SERVERS];
	struct outlier_server *each[SERVERS];
	struct outlier_group group;
};

static void backend_read(struct backend *b)
{
	outliers_add(&b->group, 2000, false);
}

static void backend_open(struct backend *b)
{
	memset(b, 0, sizeof(*b));
	for (size_t i = 0; i <= SERVERS; i++) {
		b->rows[i].type = i < SERVERS ? HAP_SERVER : HAP_BACKEND;
		b->rows[i].state = HAP_STATE_UP;
		b->rows[i].numbers[HAP_WEIGHT] = 1;
		b->proxies[i].row = &b->rows[i];
	}
	for (size_t i = 0; i < SERVERS; i++)
		b->each[i] = &b->readings[i];
	b->group = (struct outlier_group){ b->proxies, b->each, SERVERS, 0 };
	backend_read(b);
}

static void backend_close(struct backend *b)
{
	for (size_t i = 0; i < SERVERS; i++)
		outliers_clear(&b->readings[i], true);
}

static void backend_respond(struct backend *b, size_t server, enum hap_number status, int64_t count)
{
	b->rows[server].numbers[status] += count;
	b->rows[server].numbers[HAP_STOT] += count;
}

static void a_server_stands_out_if_enough_requests_show_that_its_peers_do_better(void **state)
{
	static const struct {
		const char *what;
		enum hap_number status;
		int64_t bad, good, peer_bad, peer_good;
		const char *algorithm;
		enum outlier_verdict verdict;
	} rows[] = {
		{ "many errors", HAP_HRSP_5XX, 10, 10, 0, 20, NULL, OUTLIER_PROVEN },
		{ "a small share", HAP_HRSP_5XX, 10, 90, 0, 100, NULL, OUTLIER_NONE },
		{ "a few errors", HAP_HRSP_5XX, 6, 6, 0, 12, NULL, OUTLIER_UNDECIDED },
		{ "a few, and nothing else", HAP_HRSP_5XX, 6, 0, 0, 6, NULL, OUTLIER_PROVEN },
		{ "nearly idle peers", HAP_HRSP_5XX, 10, 0, 0, 2, NULL, OUTLIER_UNDECIDED },
		{ "idle peers", HAP_HRSP_5XX, 10, 0, 0, 0, NULL, OUTLIER_NONE },
		{ "failing peers", HAP_HRSP_5XX, 10, 10, 5, 15, NULL, OUTLIER_NONE },
		{ "errors behind a hash", HAP_HRSP_5XX, 10, 10, 0, 20, "source", OUTLIER_PROVEN },
		{ "4xx", HAP_HRSP_4XX, 20, 0, 0, 20, "roundrobin", OUTLIER_PROVEN },
		{ "a few 4xx", HAP_HRSP_4XX, 10, 0, 0, 10, NULL, OUTLIER_UNDECIDED },
		{ "4xx behind a hash", HAP_HRSP_4XX, 20, 0, 0, 20, "source", OUTLIER_NONE },
		{ "4xx of a sticky client", HAP_HRSP_4XX, 60, 20, 0, 20, NULL, OUTLIER_NONE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct backend b;
		backend_open(&b);
		b.rows[SERVERS].texts[HAP_ALGO] = rows[i].algorithm;
		for (size_t k = 0; k < SERVERS; k++) {
			backend_respond(&b, k, rows[i].status,
					k == 0 ? rows[i].bad : rows[i].peer_bad);
			backend_respond(&b, k, HAP_HRSP_2XX,
					k == 0 ? rows[i].good : rows[i].peer_good);
		}
		backend_read(&b);
		if (outliers_find(&b.group, 0).verdict != rows[i].verdict)
			fail_msg("%s", rows[i].what);
		assert_int_equal(outliers_find(&b.group, 1).verdict, OUTLIER_NONE);
		backend_close(&b);
	}
}

static void backend_serve(struct backend *b, enum hap_number first_status, int64_t count)
{
	for (size_t k = 0; k < SERVERS; k++)
		backend_respond(b, k, k == 0 ? first_status : HAP_HRSP_2XX, count);
	backend_read(b);
}

static void a_fault_is_not_diluted_by_the_time_before_it_and_ends_with_successes(void **state)
{
	struct backend b;
	backend_open(&b);
	backend_serve(&b, HAP_HRSP_2XX, 10000);
	backend_serve(&b, HAP_HRSP_5XX, 20);
	const struct outlier_finding finding = outliers_find(&b.group, 0);
	assert_int_equal(finding.verdict, OUTLIER_PROVEN);
	assert_int_equal(finding.own.all, 20);
	assert_int_equal(finding.peers.all, 40);
	backend_serve(&b, HAP_HRSP_2XX, 4);
	assert_int_equal(outliers_find(&b.group, 0).verdict, OUTLIER_PROVEN);
	backend_serve(&b, HAP_HRSP_2XX, 6);
	assert_int_equal(outliers_find(&b.group, 0).verdict, OUTLIER_NONE);
}

static void a_slow_server_is_compared_with_its_fastest_peer_in_use(void **state)
{
	static const struct {
		int64_t ms[SERVERS];
		enum hap_state last;
		int readings;
		enum outlier_verdict verdict;
	} rows[] = {
		{ { 2000, 20, 20 }, HAP_STATE_UP, 2, OUTLIER_PROVEN },
		{ { 2000, 20, 20 }, HAP_STATE_UP, 1, OUTLIER_UNDECIDED },
		{ { 900, 20, 20 }, HAP_STATE_UP, 2, OUTLIER_NONE },
		{ { 2000, 900, 900 }, HAP_STATE_UP, 2, OUTLIER_NONE },
		{ { 2000, 900, 20 }, HAP_STATE_UP, 2, OUTLIER_PROVEN },
		{ { 2000, 900, 20 }, HAP_STATE_DOWN, 2, OUTLIER_NONE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct backend b;
		backend_open(&b);
		b.rows[SERVERS - 1].state = rows[i].last;
		for (size_t k = 0; k < SERVERS; k++)
			b.rows[k].numbers[HAP_RTIME] = rows[i].ms[k];
		for (int k = 0; k < rows[i].readings; k++)
			backend_serve(&b, HAP_HRSP_2XX, 10);
		assert_int_equal(outliers_find(&b.group, 0).verdict, rows[i].verdict);
		backend_close(&b);
	}
}

static void a_few_quick_responses_of_a_slow_peer_prove_nothing(void **state)
{
	for (int64_t count = 10; count <= 40; count += 30) {
		struct backend b;
		backend_open(&b);
		for (size_t k = 0; k < SERVERS; k++)
			b.rows[k].numbers[HAP_RTIME] = 1200;
		backend_serve(&b, HAP_HRSP_2XX, count);
		b.rows[1].numbers[HAP_RTIME] = 4;
		b.rows[2].numbers[HAP_RTIME] = 900;
		outliers_add(&b.group, 60000, true);
		assert_int_equal(outliers_find(&b.group, 0).verdict,
				 count == 10 ? OUTLIER_NONE : OUTLIER_PROVEN);
		backend_close(&b);
	}
}

static void errors_from_before_the_first_reading_prove_nothing(void **state)
{
	struct backend b;
	backend_open(&b);
	memset(b.readings, 0, sizeof(b.readings));
	backend_serve(&b, HAP_HRSP_5XX, 100);
	assert_int_equal(outliers_find(&b.group, 0).verdict, OUTLIER_UNDECIDED);
	backend_serve(&b, HAP_HRSP_2XX, 10);
	assert_int_equal(outliers_find(&b.group, 0).verdict, OUTLIER_NONE);
}

static void an_outlier_stays_one_through_a_reload(void **state)
{
	struct backend b;
	backend_open(&b);
	backend_serve(&b, HAP_HRSP_5XX, 20);
	for (size_t k = 0; k < SERVERS; k++) {
		int64_t *numbers = b.rows[k].numbers;
		numbers[HAP_STOT] = numbers[HAP_HRSP_2XX] = numbers[HAP_HRSP_5XX] = 0;
		backend_respond(&b, k, k == 0 ? HAP_HRSP_5XX : HAP_HRSP_2XX, 1);
	}
	outliers_add(&b.group, 2000, true);
	assert_int_equal(outliers_find(&b.group, 0).verdict, OUTLIER_PROVEN);
	assert_int_equal(outliers_find(&b.group, 0).own.failed, 21);
	backend_close(&b);
}

static void a_server_stands_out_when_only_its_peers_recover(void **state)
{
	struct backend b;
	backend_open(&b);
	for (size_t k = 0; k < SERVERS; k++)
		backend_respond(&b, k, HAP_HRSP_5XX, 1000);
	backend_read(&b);
	assert_int_equal(outliers_find(&b.group, 0).verdict, OUTLIER_NONE);
	backend_serve(&b, HAP_HRSP_5XX, 20);
	assert_int_equal(outliers_find(&b.group, 0).verdict, OUTLIER_PROVEN);
	backend_close(&b);
}

static void servers_that_fail_alike_have_no_outlier(void **state)
{
	for (unsigned seed = 1; seed <= 200; seed++) {
		struct backend b;
		unsigned random = seed;
		backend_open(&b);
		b.group.usual = 0.02;
		for (int poll = 0; poll < 300; poll++) {
			const int percent = poll / 100 == 1 ? 10 + (int)seed % 90 : 2;
			for (size_t n = 0; n < SERVERS * (1 + seed % 7); n++)
				backend_respond(&b, n % SERVERS,
						rand_r(&random) % 100 < percent ? HAP_HRSP_5XX
										: HAP_HRSP_2XX,
						1);
			backend_read(&b);
			if (outliers_find(&b.group, 0).verdict == OUTLIER_PROVEN)
				fail_msg("seed %u, poll %d", seed, poll);
		}
		backend_close(&b);
	}
}

static void a_tcp_server_stands_out_if_it_alone_stops_responding(void **state)
{
	static const struct {
		const char *what;
		int64_t in, out, peers_out, mean_ms, peak;
		enum outlier_verdict verdict;
	} rows[] = {
		{ "no response", 900, 0, 900, 5, 5, OUTLIER_PROVEN },
		{ "collectors", 900, 0, 0, 5, 5, OUTLIER_NONE },
		{ "goodbyes", 50, 0, 900, 5, 5, OUTLIER_NONE },
		{ "clients time out", 900, 10, 900, 2000, 8, OUTLIER_PROVEN },
		{ "one session of a pool", 900, 800, 900, 2000, 2, OUTLIER_NONE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct backend b;
		backend_open(&b);
		for (size_t k = 0; k < SERVERS; k++) {
			b.rows[k].numbers[HAP_HRSP_5XX] = -1;
			b.rows[k].numbers[HAP_STOT] = b.rows[k].numbers[HAP_BOUT] = 10;
		}
		backend_read(&b);
		for (size_t k = 0; k < SERVERS; k++) {
			b.rows[k].numbers[HAP_SMAX] = k == 0 ? rows[i].peak : 1;
			b.rows[k].numbers[HAP_STOT] += 10;
			b.rows[k].numbers[HAP_BIN] += rows[i].in;
			b.rows[k].numbers[HAP_BOUT] += k == 0 ? rows[i].out : rows[i].peers_out;
		}
		b.rows[0].numbers[HAP_TTIME] = rows[i].mean_ms;
		outliers_add(&b.group, 12000, false);
		if (outliers_find(&b.group, 0).verdict != rows[i].verdict)
			fail_msg("%s", rows[i].what);
		backend_close(&b);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			a_server_stands_out_if_enough_requests_show_that_its_peers_do_better),
		cmocka_unit_test(
			a_fault_is_not_diluted_by_the_time_before_it_and_ends_with_successes),
		cmocka_unit_test(a_slow_server_is_compared_with_its_fastest_peer_in_use),
		cmocka_unit_test(a_tcp_server_stands_out_if_it_alone_stops_responding),
		cmocka_unit_test(a_few_quick_responses_of_a_slow_peer_prove_nothing),
		cmocka_unit_test(errors_from_before_the_first_reading_prove_nothing),
		cmocka_unit_test(an_outlier_stays_one_through_a_reload),
		cmocka_unit_test(a_server_stands_out_when_only_its_peers_recover),
		cmocka_unit_test(servers_that_fail_alike_have_no_outlier),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
