/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which of three servers stands out, by HAProxy's counters. */

#include <string.h>

#include "base/attr.h"
#include "diagnosis/requests/peers.h"
#include "support/test.h"

#define SERVERS 3

struct backend {
	struct hap_row rows[SERVERS + 1];
	struct cluster_proxy proxies[SERVERS + 1];
	struct peer_readings readings[SERVERS];
	struct peer_readings *each[SERVERS];
	struct peer_group group;
	int64_t ms;
};

static void backend_read(struct backend *b)
{
	b->ms += 2000;
	peers_add(&b->group, b->ms, true);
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
	b->group = (struct peer_group){ b->proxies, b->each, SERVERS, 0 };
	backend_read(b);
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
		enum peer_verdict verdict;
	} rows[] = {
		{ "many errors", HAP_HRSP_5XX, 10, 10, 0, 20, NULL, PEER_OUTLIER },
		{ "a small share", HAP_HRSP_5XX, 10, 90, 0, 100, NULL, PEER_ALIKE },
		{ "a few errors", HAP_HRSP_5XX, 6, 6, 0, 12, NULL, PEER_UNDECIDED },
		{ "a few, and nothing else", HAP_HRSP_5XX, 6, 0, 0, 6, NULL, PEER_OUTLIER },
		{ "nearly idle peers", HAP_HRSP_5XX, 10, 0, 0, 2, NULL, PEER_UNDECIDED },
		{ "idle peers", HAP_HRSP_5XX, 10, 0, 0, 0, NULL, PEER_ALIKE },
		{ "failing peers", HAP_HRSP_5XX, 10, 10, 5, 15, NULL, PEER_ALIKE },
		{ "errors behind a hash", HAP_HRSP_5XX, 10, 10, 0, 20, "source", PEER_OUTLIER },
		{ "4xx", HAP_HRSP_4XX, 20, 0, 0, 20, "roundrobin", PEER_OUTLIER },
		{ "a few 4xx", HAP_HRSP_4XX, 10, 0, 0, 10, NULL, PEER_UNDECIDED },
		{ "4xx behind a hash", HAP_HRSP_4XX, 20, 0, 0, 20, "source", PEER_ALIKE },
		{ "4xx of a sticky client", HAP_HRSP_4XX, 60, 20, 0, 20, NULL, PEER_ALIKE },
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
		if (peers_judge(&b.group, 0).verdict != rows[i].verdict)
			fail_msg("%s", rows[i].what);
		assert_int_equal(peers_judge(&b.group, 1).verdict, PEER_ALIKE);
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
	const struct peer_finding finding = peers_judge(&b.group, 0);
	assert_int_equal(finding.verdict, PEER_OUTLIER);
	assert_int_equal(finding.requests, 20);
	assert_int_equal(finding.peers_requests, 40);
	backend_serve(&b, HAP_HRSP_2XX, 5);
	assert_int_equal(peers_judge(&b.group, 0).verdict, PEER_OUTLIER);
	backend_serve(&b, HAP_HRSP_2XX, 5);
	assert_int_equal(peers_judge(&b.group, 0).verdict, PEER_ALIKE);
}

static void a_slow_server_is_compared_with_its_fastest_peer_in_use(void **state)
{
	static const struct {
		int64_t ms[SERVERS];
		enum hap_state last;
		int readings;
		enum peer_verdict verdict;
	} rows[] = {
		{ { 2000, 20, 20 }, HAP_STATE_UP, 2, PEER_OUTLIER },
		{ { 2000, 20, 20 }, HAP_STATE_UP, 1, PEER_UNDECIDED },
		{ { 900, 20, 20 }, HAP_STATE_UP, 2, PEER_ALIKE },
		{ { 2000, 900, 900 }, HAP_STATE_UP, 2, PEER_ALIKE },
		{ { 2000, 900, 20 }, HAP_STATE_UP, 2, PEER_OUTLIER },
		{ { 2000, 900, 20 }, HAP_STATE_DOWN, 2, PEER_ALIKE },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct backend b;
		backend_open(&b);
		b.rows[SERVERS - 1].state = rows[i].last;
		for (size_t k = 0; k < SERVERS; k++)
			b.rows[k].numbers[HAP_RTIME] = rows[i].ms[k];
		for (int k = 0; k < rows[i].readings; k++)
			backend_serve(&b, HAP_HRSP_2XX, 10);
		assert_int_equal(peers_judge(&b.group, 0).verdict, rows[i].verdict);
	}
}

static void errors_from_before_the_first_reading_prove_nothing(void **state)
{
	struct backend b;
	backend_open(&b);
	memset(b.readings, 0, sizeof(b.readings));
	backend_serve(&b, HAP_HRSP_5XX, 100);
	assert_int_equal(peers_judge(&b.group, 0).verdict, PEER_UNDECIDED);
	backend_serve(&b, HAP_HRSP_2XX, 10);
	assert_int_equal(peers_judge(&b.group, 0).verdict, PEER_ALIKE);
}

static void an_outlier_stays_one_when_the_clock_is_set(void **state)
{
	const int64_t step_ms = 7200000;
	struct backend b;
	backend_open(&b);
	backend_serve(&b, HAP_HRSP_5XX, 20);
	b.ms += step_ms;
	for (size_t i = 0; i < SERVERS; i++)
		peers_shift(&b.readings[i], step_ms);
	backend_read(&b);
	assert_int_equal(peers_judge(&b.group, 0).verdict, PEER_OUTLIER);
}

static void a_tcp_server_stands_out_if_it_alone_stops_responding(void **state)
{
	static const struct {
		const char *what;
		int64_t in, out, peers_out, mean_ms, peak;
		enum peer_verdict verdict;
	} rows[] = {
		{ "no response", 900, 0, 900, 5, 5, PEER_OUTLIER },
		{ "collectors", 900, 0, 0, 5, 5, PEER_ALIKE },
		{ "goodbyes", 50, 0, 900, 5, 5, PEER_ALIKE },
		{ "clients time out", 900, 10, 900, 2000, 8, PEER_OUTLIER },
		{ "one session of a pool", 900, 800, 900, 2000, 2, PEER_ALIKE },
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
		b.ms += 10000;
		backend_read(&b);
		if (peers_judge(&b.group, 0).verdict != rows[i].verdict)
			fail_msg("%s", rows[i].what);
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
		cmocka_unit_test(errors_from_before_the_first_reading_prove_nothing),
		cmocka_unit_test(an_outlier_stays_one_when_the_clock_is_set),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
