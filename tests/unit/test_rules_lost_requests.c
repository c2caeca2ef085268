/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The problems that HAProxy's counters show over several polls. The service "shop" has a server on each of three nodes. */

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/graph.h"
#include "model/network/network.h"
#include "support/judge.h"
#include "support/remedies.h"
#include "support/test.h"

enum { SERVERS = 3, BACKEND = SERVERS, FRONTEND, PAGE, SORRY, ROWS };

struct shop {
	int64_t numbers[ROWS][HAP_NUMBER_COUNT];
	bool is_tcp;
	bool has_tcp_backend;
	bool is_busy;
	bool has_page; /* the frontend is "www", and there is a backend without servers */
	bool has_sorry_server; /* that backend has one after all */
	bool has_tls; /* each request has its own handshake */
	int64_t knocks; /* failed handshakes per second */
	int64_t failed_allocations;
	const char *host; /* the network document of its HAProxy's host, or NULL */
	const char *probes; /* the same of the probes */
	int64_t now_s;
	int64_t started_s; /* when its HAProxy was */
	struct history *history;
	struct judged judged;
};

static void shop_fill(const struct shop *s, size_t index, struct hap_row *row)
{
	memcpy(row->numbers, s->numbers[index], sizeof(s->numbers[index]));
	row->numbers[HAP_WEIGHT] = 1;
	row->numbers[HAP_LASTCHG] = s->now_s - s->started_s;
	if (s->is_tcp || (s->has_tcp_backend && index <= BACKEND))
		row->numbers[HAP_HRSP_5XX] = -1;
}

static void shop_poll(struct shop *s, int64_t after_s)
{
	struct builder *b = builder_members("node1", "node2", "node3", NULL);
	builder_pacemaker(b)->stonith_enabled = TRI_UNKNOWN;
	s->now_s += after_s;
	s->numbers[FRONTEND][HAP_TLS_FAILURES] += s->knocks * after_s;
	struct hap_info *info = builder_haproxy(b, "node1");
	info->uptime_s = s->now_s - s->started_s;
	info->pid = 10000 + s->started_s;
	info->idle_percent = s->is_busy ? 2 : 100;
	info->numbers[HAP_PROCESS_POOLFAILED] = s->failed_allocations;
	shop_fill(s, FRONTEND,
		  builder_row(b, HAP_FRONTEND, s->has_page ? "www" : "shop", "FRONTEND", "OPEN"));
	for (size_t i = 0; i < SERVERS; i++)
		shop_fill(s, i, builder_row(b, HAP_SERVER, "shop", plane_names[i], "UP"));
	shop_fill(s, BACKEND, builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP"));
	if (s->has_sorry_server)
		shop_fill(s, SORRY, builder_row(b, HAP_SERVER, "page", "sorry", "UP"));
	if (s->has_page)
		shop_fill(s, PAGE, builder_row(b, HAP_BACKEND, "page", "BACKEND", "UP"));
	struct snapshot *snapshot = builder_snapshot(b);
	if (s->host != NULL)
		remedies_add_network(snapshot, "network:node1", s->host);
	if (s->probes != NULL)
		remedies_add_network(snapshot, NETWORK_PROBES, s->probes);
	judge_poll(&s->judged, s->history, snapshot, s->now_s);
}

/* Sends requests to a server. `result` is the counter of their status, or HAP_SCUR if they are still waiting. */
static void shop_send(struct shop *s, size_t server, enum hap_number result, int64_t count)
{
	const size_t rows[] = { server, BACKEND, FRONTEND };
	s->numbers[FRONTEND][HAP_TLS_SESSIONS] += s->has_tls ? count : 0;
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		int64_t *numbers = s->numbers[rows[i]];
		numbers[HAP_STOT] += count;
		numbers[result] += count;
		if (result != HAP_SCUR) {
			numbers[HAP_REQ_TOT] += count;
			numbers[HAP_BOUT] += 100 * count;
		}
	}
}

static void shop_send_all(struct shop *s, enum hap_number result, int64_t each)
{
	for (size_t i = 0; i < SERVERS; i++)
		shop_send(s, i, result, each);
}

/* It has worked for an hour, and is polled twice. */
static void shop_open(struct shop *s)
{
	s->history = history_new();
	s->started_s = -3600;
	shop_send_all(s, HAP_HRSP_2XX, 7200);
	shop_poll(s, 0);
	shop_send_all(s, HAP_HRSP_2XX, 20);
	shop_poll(s, 10);
	assert_int_equal(s->judged.problems->verdict, SEVERITY_OK);
}

static void shop_close(struct shop *s)
{
	judged_done(&s->judged);
	history_free(s->history);
}

static void assert_service(const struct shop *s, enum hop_state state, enum hop_kind root)
{
	const struct path *path = s->judged.problems->path;
	const uint32_t service = path_service(path, "shop");
	assert_int_equal(path_hop(path, service)->state, state);
	assert_int_equal(path_hop(path, path_root_cause(path, service))->kind, root);
}

static void errors_degrade_a_service_until_nearly_all_requests_fail(void **state)
{
	static const struct {
		int64_t good, bad;
		enum severity severity;
		enum hop_state state;
		const char *text;
	} rows[] = {
		{ 1000, 1, SEVERITY_OK, HOP_OK, NULL },
		{ 175, 5, SEVERITY_WARNING, HOP_DEGRADED,
		  "15 of 540 requests failed in the last 10s" },
		{ 60, 20, SEVERITY_CRITICAL, HOP_DEGRADED, "60 of 240" },
		{ 0, 3, SEVERITY_CRITICAL, HOP_DOWN, "9 of 9" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { 0 };
		shop_open(&s);
		shop_send_all(&s, HAP_HRSP_2XX, rows[i].good);
		shop_send_all(&s, HAP_HRSP_5XX, rows[i].bad);
		shop_poll(&s, 10);
		const struct problem *p = assert_judged(&s.judged, PROBLEM_APPLICATION_ERRORS,
							rows[i].severity, rows[i].text);
		assert_service(&s, rows[i].state, HOP_SERVICE);
		if (p != NULL) {
			assert_int_equal(path_hop(s.judged.problems->path,
						  path_service(s.judged.problems->path, "shop"))
						 ->losing,
					 rows[i].severity);
			assert_mentions(problem_command(p), "ssh node1");
			assert_mentions(problem_command(p), "shop/[^ ]+ [^ ]+ 5");
		}
		shop_close(&s);
	}
}

static void errors_that_have_ended_are_a_warning_and_the_service_is_up(void **state)
{
	struct shop s = { 0 };
	shop_open(&s);
	shop_send_all(&s, HAP_HRSP_2XX, 60);
	shop_send_all(&s, HAP_HRSP_5XX, 20);
	shop_poll(&s, 10);
	shop_send_all(&s, HAP_HRSP_2XX, 20);
	shop_poll(&s, 10);
	assert_true(assert_judged(&s.judged, PROBLEM_APPLICATION_ERRORS, SEVERITY_WARNING,
				  "succeeding again")
			    ->over);
	assert_service(&s, HOP_OK, HOP_SERVICE);
	shop_close(&s);
}

static void client_errors_are_critical_if_they_have_replaced_all_successes(void **state)
{
	struct shop s = { 0 };
	shop_open(&s);
	shop_send_all(&s, HAP_HRSP_4XX, 20);
	shop_poll(&s, 10);
	assert_mentions(problem_command(assert_judged(&s.judged, PROBLEM_CLIENT_ERRORS,
						      SEVERITY_CRITICAL, NULL)),
			"[^ ]+ 4");
	assert_service(&s, HOP_DOWN, HOP_SERVICE);
	shop_close(&s);
}

static void a_server_that_alone_is_bad_is_the_root_cause(void **state)
{
	static const struct {
		enum hap_number result;
		int64_t idle_s;
		const char *text;
	} rows[] = {
		{ HAP_HRSP_4XX, 0, "20 of its 20 requests returned 4xx, and 0 of its peers' 40" },
		{ HAP_SCUR, 8, "its responses take 10s" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { 0 };
		shop_open(&s);
		for (size_t k = 0; k < SERVERS; k++)
			shop_send(&s, k, k == 1 ? rows[i].result : HAP_HRSP_2XX, 20);
		s.numbers[1][HAP_LASTSESS] = rows[i].idle_s;
		shop_poll(&s, 10);
		assert_string_equal(assert_judged(&s.judged, PROBLEM_SERVER_OUTLIER,
						  SEVERITY_WARNING, rows[i].text)
					    ->subject,
				    "shop/node2");
		assert_service(&s, HOP_DEGRADED, HOP_SERVER);
		shop_close(&s);
	}
}

static void servers_that_have_stopped_responding_are_named_or_counted(void **state)
{
	static const char *const texts[SERVERS] = { "server node1 accepts", "2 of 3 servers accept",
						    "the servers accept" };
	for (size_t last = 0; last < SERVERS; last++) {
		struct shop s = { 0 };
		shop_open(&s);
		for (size_t k = 0; k < SERVERS; k++)
			shop_send(&s, k, k <= last ? HAP_SCUR : HAP_HRSP_2XX, 20);
		shop_poll(&s, 10);
		const struct problem *p = assert_judged(&s.judged, PROBLEM_ANSWERS_STOPPED,
							SEVERITY_CRITICAL, texts[last]);
		assert_int_equal(p->statement.some, 20 * (last + 1));
		assert_int_equal(p->statement.all, 60);
		if (last == 0)
			assert_mentions(problem_command(p), "server-maint shop/node1");
		shop_close(&s);
	}
}

static void a_frontend_was_full_if_its_peak_has_just_reached_the_limit(void **state)
{
	static const struct {
		int64_t peak_before, peak;
		bool was_full;
	} rows[] = { { 50, 100, true }, { 50, 99, false }, { 100, 100, false } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { .numbers[FRONTEND] = {
					  [HAP_SLIM] = 100, [HAP_SMAX] = rows[i].peak_before } };
		shop_open(&s);
		s.numbers[FRONTEND][HAP_SMAX] = rows[i].peak;
		shop_poll(&s, 10);
		const struct problem *p = judge_first(&s.judged, PROBLEM_FRONTEND_FULL_BRIEFLY);
		assert_mentions(p == NULL ? NULL : problem_command(p),
				rows[i].was_full ? "ssh node1 ss -tn" : NULL);
		shop_close(&s);
	}
}

static void failed_handshakes_end_once_others_succeed(void **state)
{
	static const struct {
		bool is_continuous;
		int64_t failed, good;
		enum severity severity;
	} rows[] = {
		{ true, 0, 30, SEVERITY_OK },
		{ true, 0, 0, SEVERITY_CRITICAL },
		{ true, 10, 30, SEVERITY_WARNING },
		{ false, 0, 30, SEVERITY_WARNING },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { .has_tls = true };
		shop_open(&s);
		s.history->is_continuous = rows[i].is_continuous;
		s.numbers[FRONTEND][HAP_TLS_FAILURES] += 40;
		shop_poll(&s, 10);
		s.numbers[FRONTEND][HAP_TLS_FAILURES] += rows[i].failed;
		shop_send_all(&s, HAP_HRSP_2XX, rows[i].good / SERVERS);
		shop_poll(&s, 6);
		assert_judged(&s.judged, PROBLEM_TLS_REFUSED, rows[i].severity, "handshakes");
		shop_close(&s);
	}
}

/* Another load balancer that only checks the port fails a handshake each time. 60 usually succeed. */
static void failed_handshakes_count_if_they_are_many_and_unusual(void **state)
{
	static const struct {
		int64_t knocks, failed, good;
		enum severity severity;
	} rows[] = {
		{ 0, 40, 0, SEVERITY_CRITICAL }, { 0, 40, 21, SEVERITY_WARNING },
		{ 0, 40, 60, SEVERITY_OK }, /* a scanner */
		{ 0, 40, 1000, SEVERITY_OK },    { 0, 10, 0, SEVERITY_OK },
		{ 2, 40, 0, SEVERITY_OK },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { .has_tls = true, .knocks = rows[i].knocks };
		s.numbers[FRONTEND][HAP_TLS_FAILURES] = 3600 * s.knocks;
		shop_open(&s);
		s.numbers[FRONTEND][HAP_TLS_FAILURES] += rows[i].failed - 10 * s.knocks;
		shop_send_all(&s, HAP_HRSP_2XX, rows[i].good / SERVERS);
		shop_poll(&s, 10);
		assert_judged(&s.judged, PROBLEM_TLS_REFUSED, rows[i].severity, "40 of");
		shop_close(&s);
	}
}

static void shop_reload(struct shop *s)
{
	memset(s->numbers, 0, sizeof(s->numbers));
	s->started_s = s->now_s;
}

/* Polls every 2s, after so many successes and failed handshakes. Returns the worst verdict. */
static enum severity shop_play(struct shop *s, int polls, int64_t good, int64_t failed)
{
	enum severity worst = SEVERITY_OK;
	s->history->is_continuous = true;
	for (int i = 0; i < polls; i++) {
		shop_send_all(s, HAP_HRSP_2XX, good / SERVERS);
		s->numbers[FRONTEND][HAP_TLS_FAILURES] += failed;
		shop_poll(s, 2);
		worst = MAX(worst, s->judged.problems->verdict);
	}
	return worst;
}

static void a_tls_outage_begins_with_a_reload_and_ends_only_with_successes(void **state)
{
	for (int64_t knocks = 0; knocks <= 8; knocks += 8) {
		struct shop s = { .has_tls = true, .knocks = knocks };
		s.numbers[FRONTEND][HAP_TLS_FAILURES] = 3600 * knocks;
		shop_open(&s);
		assert_int_equal(shop_play(&s, 30, 12, 0), SEVERITY_OK);
		shop_reload(&s);
		shop_play(&s, 2, 0, 12);
		for (int i = 0; i < 500; i++) {
			assert_judged(&s.judged, PROBLEM_TLS_REFUSED, SEVERITY_CRITICAL, NULL);
			if (i == 100)
				shop_reload(&s);
			shop_play(&s, 1, 0, 12);
		}
		shop_play(&s, 4, 12, 0);
		assert_no_problem(&s.judged, "tls-refused");
		shop_close(&s);
	}
}

static void a_periodic_check_sees_an_outage_that_began_with_a_recent_reload(void **state)
{
	struct shop s = { .has_tls = true };
	shop_open(&s);
	s.now_s += 290;
	shop_reload(&s);
	s.numbers[FRONTEND][HAP_TLS_FAILURES] = 60;
	shop_poll(&s, 10);
	assert_judged(&s.judged, PROBLEM_TLS_REFUSED, SEVERITY_CRITICAL, "60 of 60");
	shop_close(&s);
}

static void a_dip_in_handshakes_counts_once_it_has_outlasted_a_scan(void **state)
{
	struct shop s = { .has_tls = true };
	shop_open(&s);
	shop_play(&s, 300, 120, 0);
	assert_int_equal(shop_play(&s, 15, 78, 42), SEVERITY_OK);
	shop_play(&s, 15, 78, 42);
	assert_judged(&s.judged, PROBLEM_TLS_REFUSED, SEVERITY_WARNING, NULL);
	shop_close(&s);
}

static void port_checks_and_a_scan_are_no_outage_when_the_clients_have_left(void **state)
{
	struct shop s = { .has_tls = true, .knocks = 1 };
	shop_open(&s);
	shop_play(&s, 300, 12, 0);
	for (int i = 0; i < 30; i++) {
		assert_int_equal(shop_play(&s, 100, 0, 0), SEVERITY_OK);
		assert_int_equal(shop_play(&s, 1, i < 20 ? 0 : 3, 0), SEVERITY_OK);
	}
	assert_int_equal(shop_play(&s, 10, 0, 30), SEVERITY_OK);
	assert_int_equal(shop_play(&s, 20, 0, 30), SEVERITY_CRITICAL);
	shop_close(&s);
}

static void frequent_checks_notice_lasting_failures_beside_steady_successes(void **state)
{
	struct shop s = { .has_tls = true };
	shop_open(&s);
	for (int i = 0; i < 18; i++) {
		s.numbers[FRONTEND][HAP_TLS_FAILURES] += 32;
		shop_send_all(&s, HAP_HRSP_2XX, 20);
		shop_poll(&s, 10);
		if (i == 5)
			assert_int_equal(s.judged.problems->verdict, SEVERITY_OK);
	}
	assert_judged(&s.judged, PROBLEM_TLS_REFUSED, SEVERITY_WARNING, NULL);
	shop_close(&s);
}

static void failed_handshakes_without_any_success_are_unknown(void **state)
{
	static const struct {
		int64_t rate, uptime_s;
		enum severity severity;
	} rows[] = {
		{ 10, 15, SEVERITY_UNKNOWN },   { 10, 420, SEVERITY_UNKNOWN },
		{ 10, 3600, SEVERITY_UNKNOWN }, { 3, 100, SEVERITY_UNKNOWN },
		{ 1, 3600, SEVERITY_INFO }, /* a standby's port checks */
		{ 1, 10, SEVERITY_OK },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { .history = history_new(),
				  .started_s = -rows[i].uptime_s,
				  .knocks = rows[i].rate };
		s.numbers[FRONTEND][HAP_TLS_FAILURES] = rows[i].rate * rows[i].uptime_s;
		shop_poll(&s, 0);
		shop_poll(&s, 2);
		const struct problem *p = assert_judged(&s.judged, PROBLEM_TLS_REFUSED,
							rows[i].severity, "none has succeeded");
		assert_true(p == NULL || p->statement.why == NULL);
		shop_close(&s);
	}
}

static void the_port_checks_of_a_new_standby_are_unknown_until_a_client_succeeds(void **state)
{
	struct shop s = {
		.history = history_new(), .started_s = -15, .knocks = 10, .has_tls = true
	};
	s.numbers[FRONTEND][HAP_TLS_FAILURES] = 150;
	shop_poll(&s, 0);
	assert_int_equal(shop_play(&s, 400, 0, 0), SEVERITY_UNKNOWN);
	assert_judged(&s.judged, PROBLEM_TLS_REFUSED, SEVERITY_UNKNOWN, NULL);
	shop_play(&s, 1, SERVERS, 0);
	assert_no_problem(&s.judged, "tls-refused");
	shop_play(&s, 3, 0, 0); /* the hold of its incident */
	assert_int_equal(shop_play(&s, 300, 0, 0), SEVERITY_OK);
	shop_close(&s);
}

static void an_upgrade_keeps_a_tls_outage(void **state)
{
	for (int64_t failed = 0; failed <= 360; failed += 360) {
		struct shop s = { .has_tls = true };
		shop_open(&s);
		struct request_series *series =
			&request_meters_get(s.history, HAP_FRONTEND, "shop")->series;
		for (size_t i = REQUEST_BACKEND_TRACKS; i < REQUEST_TRACKS; i++)
			request_series_restore(series, i, &(struct detector_record){ 0 });
		s.numbers[FRONTEND][HAP_TLS_FAILURES] += failed / 6;
		shop_poll(&s, 60);
		assert_judged(&s.judged, PROBLEM_TLS_REFUSED,
			      failed > 0 ? SEVERITY_CRITICAL : SEVERITY_OK, NULL);
		shop_close(&s);
	}
}

static void a_tls_outage_spares_a_service_of_another_mode(void **state)
{
	for (int is_other = 0; is_other <= 1; is_other++) {
		struct shop s = { .has_page = true, .has_tls = true, .has_tcp_backend = is_other };
		shop_open(&s);
		shop_play(&s, 30, 12, 0);
		shop_play(&s, 5, 0, 12);
		assert_judged(&s.judged, PROBLEM_TLS_REFUSED, SEVERITY_CRITICAL, "www");
		assert_service(&s, is_other ? HOP_OK : HOP_DOWN, HOP_SERVICE);
		shop_close(&s);
	}
}

/* A client that rejects the certificate's name leaves before or just after its session begins. */
static void one_fault_that_is_counted_in_two_ways_is_one_steady_outage(void **state)
{
	struct shop s = { 0 };
	int64_t *numbers = s.numbers[FRONTEND];
	shop_open(&s);
	numbers[HAP_CONN_TOT] = numbers[HAP_STOT];
	for (int i = 0; i < 30; i++) {
		const int64_t begun = i % 3 * 2;
		numbers[HAP_CONN_TOT] += 12;
		numbers[HAP_STOT] += begun;
		numbers[HAP_REQ_TOT] += begun;
		numbers[HAP_EREQ] += begun;
		shop_play(&s, 1, 0, 0);
		if (i > 0)
			assert_judged(&s.judged, PROBLEM_CONNECTIONS_DROPPED, SEVERITY_CRITICAL,
				      NULL);
		assert_no_problem(&s.judged, "requests-broken");
	}
	shop_close(&s);
}

/* Polls every 2s, after so many successes and requests for the page. */
static void shop_divert(struct shop *s, int polls, int64_t good, int64_t diverted)
{
	for (int i = 0; i < polls; i++) {
		for (size_t row = FRONTEND; row <= PAGE; row++) {
			s->numbers[row][HAP_STOT] += diverted;
			s->numbers[row][HAP_REQ_TOT] += diverted;
			s->numbers[row][HAP_HRSP_5XX] += diverted;
		}
		s->numbers[PAGE][HAP_ECON] += diverted;
		shop_play(s, 1, good, 0);
	}
}

static void a_service_is_down_if_its_traffic_falls_when_an_outage_in_front_begins(void **state)
{
	static const struct {
		int idle_polls;
		int64_t good;
		enum hop_state state;
	} rows[] = { { 0, 0, HOP_DOWN }, { 0, 12, HOP_OK }, { 20, 0, HOP_OK } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { .has_page = true };
		shop_open(&s);
		shop_divert(&s, 30, 12, 0);
		shop_divert(&s, rows[i].idle_polls, 0, 0);
		shop_divert(&s, 10, rows[i].good, 12);
		const bool is_down = rows[i].state == HOP_DOWN;
		assert_judged(&s.judged, PROBLEM_BACKEND_WITHOUT_SERVERS, SEVERITY_CRITICAL,
			      is_down ? "gets the requests for shop"
				      : "the backend has no servers");
		assert_service(&s, rows[i].state, HOP_SERVICE);
		assert_in_range(request_meters_count_failed(s.history, "shop").total,
				is_down ? 119 : 0, is_down ? 120 : 0);
		shop_close(&s);
	}
}

static void a_reload_beside_an_outage_takes_no_service_down(void **state)
{
	struct shop s = { .has_page = true };
	shop_open(&s);
	shop_divert(&s, 30, 30, 0);
	shop_divert(&s, 2, 30, 12);
	shop_reload(&s);
	shop_divert(&s, 1, 0, 12);
	assert_judged(&s.judged, PROBLEM_BACKEND_WITHOUT_SERVERS, SEVERITY_CRITICAL, NULL);
	assert_service(&s, HOP_OK, HOP_SERVICE);
	shop_divert(&s, 1, 0, 12);
	assert_service(&s, HOP_DOWN, HOP_SERVICE);
	shop_close(&s);
}

static void a_tls_outage_takes_down_the_services_behind_its_frontend(void **state)
{
	struct shop s = { .has_page = true, .has_tls = true };
	shop_open(&s);
	shop_play(&s, 30, 12, 0);
	shop_play(&s, 3, 0, 12);
	assert_judged(&s.judged, PROBLEM_TLS_REFUSED, SEVERITY_CRITICAL, "www");
	assert_service(&s, HOP_DOWN, HOP_SERVICE);
	shop_play(&s, 2, 12, 0);
	assert_service(&s, HOP_OK, HOP_SERVICE);
	assert_no_problem(&s.judged, "tls-refused");
	shop_play(&s, 4, 12, 0);
	assert_int_equal(s.judged.problems->verdict, SEVERITY_OK);
	shop_close(&s);
}

static void the_alarm_of_a_page_ends_only_if_the_service_has_its_clients_back(void **state)
{
	for (int64_t good = 0; good <= 12; good += 12) {
		struct shop s = { .has_page = true };
		shop_open(&s);
		shop_divert(&s, 30, 12, 0);
		shop_divert(&s, 10, 0, 12);
		shop_divert(&s, 3, good, 0);
		assert_judged(&s.judged, PROBLEM_BACKEND_WITHOUT_SERVERS,
			      good > 0 ? SEVERITY_OK : SEVERITY_CRITICAL, NULL);
		shop_close(&s);
	}
}

static void steady_traffic_that_stops_is_a_notice_and_a_quiet_night_is_none(void **state)
{
	for (int is_night = 0; is_night <= 1; is_night++) {
		struct shop s = { 0 };
		shop_open(&s);
		for (int minute = 0; minute < 240; minute++) {
			shop_send_all(&s, HAP_HRSP_2XX, is_night ? MAX(120 - minute, 1) : 120);
			shop_poll(&s, 60);
		}
		s.numbers[BACKEND][HAP_LASTSESS] = 180;
		shop_poll(&s, 180);
		assert_judged(&s.judged, PROBLEM_TRAFFIC_STOPPED,
			      is_night ? SEVERITY_OK : SEVERITY_INFO, "no longer getting requests");
		shop_close(&s);
	}
}

static void a_tenfold_response_time_is_a_notice_even_if_it_is_short(void **state)
{
	static const struct {
		int64_t before_ms, ms;
		enum severity severity;
	} rows[] = { { 50, 1000, SEVERITY_INFO },
		     { 200, 1000, SEVERITY_OK },
		     { 5, 100, SEVERITY_OK } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { .numbers[BACKEND][HAP_RTIME] = rows[i].before_ms };
		shop_open(&s);
		s.numbers[BACKEND][HAP_RTIME] = rows[i].ms;
		shop_send_all(&s, HAP_HRSP_2XX, 2000);
		shop_poll(&s, 20);
		assert_judged(&s.judged, PROBLEM_ANSWERS_SLOW, rows[i].severity,
			      "took 50ms before");
		shop_close(&s);
	}
}

/* Opens and ends sessions on the first server. With HTTP they are WebSockets. */
static void shop_turn_sessions(struct shop *s, int64_t begun, int64_t ended)
{
	shop_send(s, 0, HAP_SCUR, begun);
	s->numbers[0][HAP_HRSP_1XX] += begun;
	s->numbers[0][HAP_REQ_TOT] += begun;
	s->numbers[BACKEND][HAP_HRSP_1XX] += ended;
	s->numbers[BACKEND][HAP_REQ_TOT] += ended;
	const size_t rows[] = { 0, BACKEND, FRONTEND };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		s->numbers[rows[i]][HAP_SCUR] -= ended;
		s->numbers[rows[i]][HAP_BOUT] += 100 * ended;
	}
}

static void refused_upgrades_are_an_outage_and_a_scanner_beside_them_is_none(void **state)
{
	for (int is_scanner = 0; is_scanner <= 1; is_scanner++) {
		struct shop s = { .history = history_new() };
		for (int i = 0; i < 10; i++) {
			shop_turn_sessions(&s, 4, 0);
			shop_poll(&s, 2);
		}
		for (int i = 0; i < 5; i++) {
			shop_turn_sessions(&s, is_scanner ? 4 : 0, 2);
			shop_send(&s, 0, HAP_HRSP_4XX, 50);
			shop_poll(&s, 2);
		}
		assert_judged(&s.judged, PROBLEM_CLIENT_ERRORS,
			      is_scanner ? SEVERITY_OK : SEVERITY_CRITICAL, "returned 4xx");
		shop_close(&s);
	}
}

static void a_tenfold_change_of_the_session_length_is_a_notice(void **state)
{
	/* The open sessions, and those that end in 10s: before and after the change. */
	static const struct {
		int64_t open[2], ended[2];
		bool is_tcp, reloads;
		enum problem_code code;
		const char *text;
	} rows[] = {
		{ { 60, 1 }, { 10, 30 }, .code = PROBLEM_ANSWERS_CUT, "are ending early" },
		{ { 2, 80 },
		  { 100, 100 },
		  true,
		  .code = PROBLEM_ANSWERS_SLOW,
		  "lasted 200ms before" },
		/* A batch job beside a pool, the pool at night, and a busy morning. */
		{ { 60, 60 }, { 10, 900 }, true, .code = PROBLEM_ANSWERS_CUT },
		{ { 60, 60 }, { 900, 10 }, true, .code = PROBLEM_ANSWERS_SLOW },
		{ { 2, 80 }, { 100, 4000 }, true, .code = PROBLEM_ANSWERS_SLOW },
		{ { 60, 1 }, { 10, 30 }, .reloads = true, .code = PROBLEM_ANSWERS_CUT },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { .history = history_new(), .is_tcp = rows[i].is_tcp };
		for (int poll = 0; poll < 135; poll++) {
			const size_t phase = poll >= 120;
			if (poll == 120 && rows[i].reloads) {
				memset(s.numbers, 0, sizeof(s.numbers));
				s.started_s = s.now_s;
			}
			const int64_t more = rows[i].open[phase] - s.numbers[BACKEND][HAP_SCUR];
			shop_turn_sessions(&s, rows[i].ended[phase] + MAX(more, 0),
					   rows[i].ended[phase] + MAX(-more, 0));
			shop_poll(&s, 10);
		}
		assert_judged(&s.judged, rows[i].code,
			      rows[i].text != NULL ? SEVERITY_INFO : SEVERITY_OK, rows[i].text);
		shop_close(&s);
	}
}

static void sessions_that_stay_open_are_an_alarm_without_a_cause(void **state)
{
	for (int64_t ended = 0; ended <= 30; ended += 30) {
		struct shop s = { .history = history_new(), .is_tcp = true };
		for (int poll = 0; poll < 70; poll++) {
			shop_turn_sessions(&s, 30, poll < 60 ? 30 : ended);
			shop_poll(&s, 2);
		}
		assert_judged(&s.judged, PROBLEM_ANSWERS_STOPPED,
			      ended == 0 ? SEVERITY_CRITICAL : SEVERITY_OK,
			      ended == 0 ? "are still open; they usually end sooner" : NULL);
		shop_close(&s);
	}
}

static void empty_connections_may_be_due_to_the_certificate_only_with_tls(void **state)
{
	for (int has_tls = 0; has_tls <= 1; has_tls++) {
		struct shop s = { .has_tls = has_tls };
		shop_open(&s);
		int64_t *frontend = s.numbers[FRONTEND];
		frontend[HAP_TLS_SESSIONS] += has_tls ? 100 : 0;
		frontend[HAP_STOT] += 100;
		frontend[HAP_REQ_TOT] += 100;
		frontend[HAP_EREQ] += 100;
		shop_poll(&s, 10);
		assert_judged(&s.judged, PROBLEM_REQUESTS_BROKEN, SEVERITY_CRITICAL,
			      has_tls ? "the certificate's name" : "too slow or not HTTP");
		shop_close(&s);
	}
}

static void a_page_raises_its_alarm_together_with_its_service(void **state)
{
	/* Successes in the poll of the switch, and in the next. */
	static const int64_t rows[][2] = { { 27, 0 }, { 12, 0 }, { 42, 42 } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { .has_page = true };
		shop_open(&s);
		shop_divert(&s, 60, 42, 0);
		shop_divert(&s, 1, rows[i][0], MAX(42 - rows[i][0], 15));
		const enum severity first = rows[i][0] < 21 ? SEVERITY_CRITICAL : SEVERITY_OK;
		assert_judged(&s.judged, PROBLEM_BACKEND_WITHOUT_SERVERS, first, NULL);
		assert_int_equal(request_meters_find(s.history, HAP_BACKEND, "shop")
						 ->series.failures.verdict.level ==
					 SEVERITY_CRITICAL,
				 first == SEVERITY_CRITICAL);
		shop_divert(&s, 1, rows[i][1], 42);
		assert_judged(&s.judged, PROBLEM_BACKEND_WITHOUT_SERVERS, SEVERITY_CRITICAL,
			      rows[i][1] == 0 ? "requests for shop" : "the backend has no servers");
		shop_close(&s);
	}
}

static void a_page_does_not_wait_for_a_distant_poll(void **state)
{
	struct shop s = { .has_page = true };
	shop_open(&s);
	shop_divert(&s, 60, 42, 0);
	shop_send_all(&s, HAP_HRSP_2XX, 270);
	s.now_s += 58;
	shop_divert(&s, 1, 0, 450);
	assert_judged(&s.judged, PROBLEM_BACKEND_WITHOUT_SERVERS, SEVERITY_CRITICAL, NULL);
	shop_close(&s);
}

static void a_page_shows_the_rule_or_entry_that_leads_to_it(void **state)
{
	static const struct {
		const char *rule, *text;
	} rows[] = {
		{ "", "gets the requests for shop" },
		{ "rule\twww\tif closed\t1\t\t\t0\n",
		  "shop; \"use_backend ... if closed\" of www leads to it (1 of 2 routes)" },
		{ "rule\twww\t\t0\t/s.map\tshop\t0\n", "by looking up shop in /s.map" },
		{ "rule\twww\t\t0\t/s.map\t/cart\t3\n", "the entry /cart at /s.map:3 leads to it" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		char host[200];
		snprintf(host, sizeof(host),
			 "host\tnode1\tunknown\trunning\t\t\nproxy\tpage\t\t\t0\t-1\n%s",
			 rows[i].rule);
		struct shop s = { .has_page = true, .host = host };
		shop_open(&s);
		shop_divert(&s, 30, 12, 0);
		shop_divert(&s, 10, 0, 12);
		const struct problem *p = assert_judged(&s.judged, PROBLEM_BACKEND_WITHOUT_SERVERS,
							SEVERITY_CRITICAL, rows[i].text);
		assert_int_equal(strstr(p->statement.why, "leads to it") != NULL, i > 0);
		shop_close(&s);
	}
}

/* Polls every 2s, after so many successes and errors of the page's server. */
static void shop_apologize(struct shop *s, int polls, int64_t good, int64_t errors)
{
	for (int i = 0; i < polls; i++) {
		for (size_t row = FRONTEND; row <= SORRY; row++) {
			s->numbers[row][HAP_STOT] += errors;
			s->numbers[row][HAP_REQ_TOT] += errors;
			s->numbers[row][HAP_HRSP_5XX] += errors;
		}
		shop_play(s, 1, good, 0);
	}
}

/* Polls every 2s, after so many successes and responses of the frontend's own rules. */
static void shop_intercept(struct shop *s, int polls, int64_t good, enum hap_number status,
			   int64_t own)
{
	for (int i = 0; i < polls; i++) {
		s->numbers[FRONTEND][HAP_REQ_TOT] += own;
		s->numbers[FRONTEND][HAP_INTERCEPTED] += own;
		s->numbers[FRONTEND][status] += own;
		shop_play(s, 1, good, 0);
	}
}

static void a_backend_that_is_left_recovers_only_if_its_frontend_serves_more(void **state)
{
	static const struct {
		int64_t before, after, refused;
		bool is_over;
	} rows[] = { { 0, 12, 0, true },   { 12, 24, 0, true },   { 0, 0, 0, false },
		     { 12, 12, 0, false }, { 12, 12, 12, false }, { 120, 132, 0, false } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { .has_page = true, .has_sorry_server = true };
		shop_open(&s);
		shop_apologize(&s, 30, MAX(rows[i].before, 12), 0);
		shop_apologize(&s, 10, rows[i].before, 12);
		const struct request_verdict *verdict =
			&request_meters_find(s.history, HAP_BACKEND, "page")
				 ->series.failures.verdict;
		assert_int_equal(verdict->level, SEVERITY_CRITICAL);
		assert_service(&s, rows[i].before == 0 ? HOP_DOWN : HOP_OK, HOP_SERVICE);
		shop_intercept(&s, 10, rows[i].after, HAP_HRSP_5XX, rows[i].refused);
		assert_int_equal(verdict->level, rows[i].is_over ? SEVERITY_OK : SEVERITY_CRITICAL);
		assert_int_equal(s.judged.problems->verdict == SEVERITY_OK, rows[i].is_over);
		shop_close(&s);
	}
}

static void a_frontends_own_errors_are_an_outage_if_they_replace_successes(void **state)
{
	static const struct {
		int64_t good;
		enum hap_number status;
		bool is_down;
	} rows[] = { { 0, HAP_HRSP_5XX, true },
		     { 12, HAP_HRSP_5XX, false },
		     { 0, HAP_HRSP_2XX, false },
		     { 0, HAP_HRSP_3XX, false } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { .has_page = true };
		shop_open(&s);
		shop_play(&s, 30, 12, 0);
		shop_intercept(&s, 4, rows[i].good, rows[i].status, 12);
		assert_judged(&s.judged, PROBLEM_REQUESTS_DENIED,
			      rows[i].is_down ? SEVERITY_CRITICAL : SEVERITY_OK,
			      rows[i].is_down ? "\"http-request return\" rule" : NULL);
		assert_service(&s, rows[i].is_down ? HOP_DOWN : HOP_OK, HOP_SERVICE);
		shop_close(&s);
	}
}

static void a_page_that_returns_5xx_is_an_outage_if_it_replaces_successes(void **state)
{
	for (int64_t good = 0; good <= 12; good += 12) {
		struct shop s = { .has_page = true };
		shop_open(&s);
		shop_play(&s, 30, 12, 0);
		for (int i = 0; i < 4; i++) {
			for (size_t row = FRONTEND; row <= PAGE; row++) {
				s.numbers[row][HAP_STOT] += 12;
				s.numbers[row][HAP_REQ_TOT] += 12;
				s.numbers[row][HAP_HRSP_5XX] += 12;
			}
			shop_play(&s, 1, good, 0);
		}
		assert_judged(&s.judged, PROBLEM_REQUESTS_DENIED,
			      good == 0 ? SEVERITY_CRITICAL : SEVERITY_OK,
			      good == 0 ? "\"http-request return\" rule" : NULL);
		assert_int_equal(s.judged.problems->verdict == SEVERITY_OK, good > 0);
		shop_close(&s);
	}
}

static void a_monitor_that_fails_turns_no_client_away(void **state)
{
	struct shop s = { .has_page = true };
	shop_open(&s);
	shop_reload(&s);
	shop_intercept(&s, 60, 0, HAP_HRSP_2XX, 12);
	shop_intercept(&s, 20, 0, HAP_HRSP_5XX, 12);
	assert_no_problem(&s.judged, "requests-denied");
	shop_close(&s);
}

static void the_late_errors_of_a_tarpit_are_no_missing_route(void **state)
{
	for (int is_tarpit = 0; is_tarpit <= 1; is_tarpit++) {
		struct shop s = { .has_page = true };
		int64_t *www = s.numbers[FRONTEND];
		shop_open(&s);
		shop_play(&s, 30, 12, 0);
		for (int poll = 0; poll < 10; poll++) {
			const bool is_late = poll >= 5;
			/* The others are denied with a 403, and then find no route. */
			const int64_t denied = is_late ? 0 : is_tarpit ? 30 : 3;
			www[HAP_REQ_TOT] += is_late && !is_tarpit ? 30 : denied;
			www[HAP_DREQ] += denied;
			www[HAP_HRSP_4XX] += is_tarpit ? 0 : denied;
			www[HAP_HRSP_5XX] += is_late ? 30 : 0;
			shop_play(&s, 1, 0, 0);
		}
		assert_judged(&s.judged, PROBLEM_NO_BACKEND,
			      is_tarpit ? SEVERITY_OK : SEVERITY_CRITICAL, NULL);
		if (is_tarpit) {
			assert_judged(&s.judged, PROBLEM_REQUESTS_DENIED, SEVERITY_CRITICAL,
				      "tarpit");
			assert_service(&s, HOP_DOWN, HOP_SERVICE);
		}
		shop_close(&s);
	}
}

static const char *first_command(const struct shop *s, enum problem_code id, enum severity severity)
{
	return text_or(problem_command(assert_judged(&s->judged, id, severity, NULL)), "");
}

static void a_handshake_is_repeated_at_the_bind_that_has_tls(void **state)
{
	static const char *const rows[][2] = {
		{ "bind\t192.0.2.7\t8443\n",
		  "ssh node1 timeout 10 openssl s_client -connect 192.0.2.7:8443 </dev/null" },
		{ "bind\t*\t80\nbind\t*\t443\n",
		  "ssh node1 timeout 10 openssl s_client -connect localhost:443 </dev/null" },
		{ "bind\t2001:db8::7\t443\n", "ssh node1 \"timeout 10 openssl s_client -connect "
					      "'[2001:db8::7]:443'\" </dev/null" },
		{ "bind\t*\t80\nbind\t*\t8443\n", "" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		char host[200];
		snprintf(host, sizeof(host),
			 "host\tnode1\tunknown\trunning\t\t\nproxy\tshop\t\t\t0\t-1\n%s",
			 rows[i][0]);
		struct shop s = { .host = host };
		shop_open(&s);
		s.numbers[FRONTEND][HAP_TLS_FAILURES] += 40;
		shop_poll(&s, 10);
		assert_string_equal(first_command(&s, PROBLEM_TLS_REFUSED, SEVERITY_CRITICAL),
				    rows[i][1]);
		shop_close(&s);
	}
}

static void a_lack_of_memory_or_cpu_is_inspected_on_the_host(void **state)
{
	struct shop s = { 0 };
	shop_open(&s);
	s.is_busy = true;
	shop_poll(&s, 10);
	shop_poll(&s, 20);
	assert_string_equal(first_command(&s, PROBLEM_HAPROXY_BUSY, SEVERITY_WARNING),
			    "ssh node1 top -bHn1");
	s.failed_allocations = 2;
	shop_poll(&s, 10);
	assert_string_equal(first_command(&s, PROBLEM_HAPROXY_NO_MEMORY, SEVERITY_CRITICAL),
			    "ssh node1 free -m");
	shop_close(&s);
}

static void connections_that_are_cut_after_as_long_as_the_timeout_were_idle(void **state)
{
	static const struct {
		int64_t cut_of_60, lasted_ms;
		bool were_idle;
	} rows[] = { { 40, 29000, true }, { 40, 500, false }, { 20, 29000, false } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = {
			.is_tcp = true,
			.host = "host\tnode1\tunknown\trunning\t\t\nproxy\tshop\t\t\t0\t30000\n"
		};
		shop_open(&s);
		s.numbers[BACKEND][HAP_CLI_ABRT] = rows[i].cut_of_60;
		s.numbers[BACKEND][HAP_TTIME] = rows[i].lasted_ms;
		shop_poll(&s, 10);
		assert_int_equal(judge_first(&s.judged, PROBLEM_IDLE_TIMEOUT) != NULL,
				 rows[i].were_idle);
		shop_close(&s);
	}
}

static void traffic_that_does_not_return_after_a_reload_is_an_outage(void **state)
{
	for (int returns = 0; returns <= 1; returns++) {
		struct shop s = { 0 };
		shop_open(&s);
		memset(s.numbers, 0, sizeof(s.numbers));
		s.started_s = s.now_s;
		shop_poll(&s, 1);
		assert_no_problem(&s.judged, "traffic-stopped");
		shop_send_all(&s, HAP_HRSP_2XX, returns);
		shop_poll(&s, 10);
		assert_judged(&s.judged, PROBLEM_TRAFFIC_STOPPED,
			      returns ? SEVERITY_OK : SEVERITY_WARNING, "reloaded");
		shop_close(&s);
	}
}

static void cleared_counters_do_not_blame_an_earlier_reload(void **state)
{
	struct shop s = { 0 };
	shop_open(&s);
	memset(s.numbers, 0, sizeof(s.numbers));
	s.started_s = s.now_s;
	shop_poll(&s, 1);
	shop_send_all(&s, HAP_HRSP_2XX, 1);
	shop_poll(&s, 10);
	memset(s.numbers, 0, sizeof(s.numbers));
	shop_poll(&s, 10);
	assert_no_problem(&s.judged, "traffic-stopped");
	shop_close(&s);
}

static void a_rule_that_has_denied_everything_since_the_start_is_an_outage(void **state)
{
	static const struct {
		int64_t denied;
		enum hap_number status;
		int64_t uptime_s;
		enum severity severity;
	} rows[] = {
		{ 30, HAP_HRSP_4XX, 10, SEVERITY_CRITICAL },
		{ 10, HAP_HRSP_4XX, 10, SEVERITY_OK },
		{ 30, HAP_HRSP_4XX, 3600, SEVERITY_OK },
		{ 30, HAP_HRSP_5XX, 10, SEVERITY_OK }, /* a maintenance page */
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct shop s = { .history = history_new(), .started_s = -rows[i].uptime_s };
		int64_t *numbers = s.numbers[FRONTEND];
		numbers[HAP_STOT] = numbers[HAP_REQ_TOT] = numbers[HAP_DREQ] =
			numbers[rows[i].status] = rows[i].denied;
		shop_poll(&s, 0);
		shop_poll(&s, 2);
		assert_judged(&s.judged, PROBLEM_REQUESTS_DENIED, rows[i].severity, NULL);
		shop_close(&s);
	}
}

static void a_limit_that_delays_clients_explains_a_failed_probe(void **state)
{
	struct shop s = { 0 };
	shop_open(&s);
	s.numbers[FRONTEND][HAP_RATE] = s.numbers[FRONTEND][HAP_RATE_LIM] = 5;
	s.probes = "probe\thttp://192.0.2.1/\tshop\t0\ttimed out\n";
	shop_poll(&s, 10);
	assert_mentions(
		assert_judged(&s.judged, PROBLEM_RATE_LIMITED, SEVERITY_CRITICAL, "only 5 new")
			->evidence,
		"has a rate of 5");
	assert_cause(&s.judged, judged_find(&s.judged, "probe-failed", "shop"), "rate-limited",
		     "shop");
	shop_close(&s);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(errors_degrade_a_service_until_nearly_all_requests_fail),
		cmocka_unit_test(errors_that_have_ended_are_a_warning_and_the_service_is_up),
		cmocka_unit_test(client_errors_are_critical_if_they_have_replaced_all_successes),
		cmocka_unit_test(a_server_that_alone_is_bad_is_the_root_cause),
		cmocka_unit_test(servers_that_have_stopped_responding_are_named_or_counted),
		cmocka_unit_test(a_frontend_was_full_if_its_peak_has_just_reached_the_limit),
		cmocka_unit_test(failed_handshakes_end_once_others_succeed),
		cmocka_unit_test(failed_handshakes_count_if_they_are_many_and_unusual),
		cmocka_unit_test(a_tls_outage_begins_with_a_reload_and_ends_only_with_successes),
		cmocka_unit_test(a_periodic_check_sees_an_outage_that_began_with_a_recent_reload),
		cmocka_unit_test(a_dip_in_handshakes_counts_once_it_has_outlasted_a_scan),
		cmocka_unit_test(port_checks_and_a_scan_are_no_outage_when_the_clients_have_left),
		cmocka_unit_test(frequent_checks_notice_lasting_failures_beside_steady_successes),
		cmocka_unit_test(failed_handshakes_without_any_success_are_unknown),
		cmocka_unit_test(
			the_port_checks_of_a_new_standby_are_unknown_until_a_client_succeeds),
		cmocka_unit_test(an_upgrade_keeps_a_tls_outage),
		cmocka_unit_test(a_tls_outage_spares_a_service_of_another_mode),
		cmocka_unit_test(one_fault_that_is_counted_in_two_ways_is_one_steady_outage),
		cmocka_unit_test(
			a_service_is_down_if_its_traffic_falls_when_an_outage_in_front_begins),
		cmocka_unit_test(a_reload_beside_an_outage_takes_no_service_down),
		cmocka_unit_test(a_tls_outage_takes_down_the_services_behind_its_frontend),
		cmocka_unit_test(the_alarm_of_a_page_ends_only_if_the_service_has_its_clients_back),
		cmocka_unit_test(steady_traffic_that_stops_is_a_notice_and_a_quiet_night_is_none),
		cmocka_unit_test(a_tenfold_response_time_is_a_notice_even_if_it_is_short),
		cmocka_unit_test(refused_upgrades_are_an_outage_and_a_scanner_beside_them_is_none),
		cmocka_unit_test(a_tenfold_change_of_the_session_length_is_a_notice),
		cmocka_unit_test(sessions_that_stay_open_are_an_alarm_without_a_cause),
		cmocka_unit_test(empty_connections_may_be_due_to_the_certificate_only_with_tls),
		cmocka_unit_test(a_page_raises_its_alarm_together_with_its_service),
		cmocka_unit_test(a_page_does_not_wait_for_a_distant_poll),
		cmocka_unit_test(a_page_shows_the_rule_or_entry_that_leads_to_it),
		cmocka_unit_test(a_backend_that_is_left_recovers_only_if_its_frontend_serves_more),
		cmocka_unit_test(a_frontends_own_errors_are_an_outage_if_they_replace_successes),
		cmocka_unit_test(a_page_that_returns_5xx_is_an_outage_if_it_replaces_successes),
		cmocka_unit_test(a_monitor_that_fails_turns_no_client_away),
		cmocka_unit_test(the_late_errors_of_a_tarpit_are_no_missing_route),
		cmocka_unit_test(a_handshake_is_repeated_at_the_bind_that_has_tls),
		cmocka_unit_test(a_lack_of_memory_or_cpu_is_inspected_on_the_host),
		cmocka_unit_test(connections_that_are_cut_after_as_long_as_the_timeout_were_idle),
		cmocka_unit_test(traffic_that_does_not_return_after_a_reload_is_an_outage),
		cmocka_unit_test(cleared_counters_do_not_blame_an_earlier_reload),
		cmocka_unit_test(a_rule_that_has_denied_everything_since_the_start_is_an_outage),
		cmocka_unit_test(a_limit_that_delays_clients_explains_a_failed_probe),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
