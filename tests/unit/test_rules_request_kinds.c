/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Each way in which requests fail or wait has its own problem. The frontend "www" sends them to the
 * backend "shop". */

#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "support/judge.h"
#include "support/test.h"

#define POLL_S   5
#define POLLS    6 /* before the fault, and again during it */
#define REQUESTS 300 /* for each poll */
#define UPTIME_S 7200

/* The rows that count a request, in the order of its way. */
enum layer { FRONTEND, BACKEND, SERVER, LAYERS };

static const char *const servers[] = { "web1", "web2", "web3" };

struct traffic {
	enum problem_code code;
	enum severity severity;
	int64_t percent; /* of the requests are affected; the others succeed */
	enum hap_number counted[LAYERS][6]; /* for each of those; 0 ends a list */
	int64_t shown[LAYERS][HAP_NUMBER_COUNT]; /* numbers that are no counters */
	int64_t queued; /* more with each poll */
	bool is_tcp;
	bool has_no_servers;
};

/* A request that ends with this status. */
#define ENDS(status) HAP_STOT, HAP_REQ_TOT, (status)
#define ACCEPTED     HAP_CONN_TOT, HAP_STOT, HAP_REQ_TOT

static const struct traffic healthy = {
	.counted = { { ACCEPTED, HAP_HRSP_2XX }, { ENDS(HAP_HRSP_2XX) }, { ENDS(HAP_HRSP_2XX) } },
};

struct shop {
	int64_t numbers[LAYERS][HAP_NUMBER_COUNT]; /* the servers are alike */
	bool is_tcp;
	int64_t now_s;
	struct history *history;
	struct judged judged;
};

static void shop_count(struct shop *s, const struct traffic *traffic, int64_t requests)
{
	for (enum layer layer = 0; layer < LAYERS; layer++) {
		const int64_t share =
			layer == SERVER ? requests / (int64_t)ARRAY_SIZE(servers) : requests;
		int64_t *numbers = s->numbers[layer];
		for (const enum hap_number *n = traffic->counted[layer]; *n != 0; n++) {
			numbers[*n] += share;
			numbers[HAP_BIN] += *n == HAP_STOT ? 400 * share : 0;
			numbers[HAP_BOUT] += *n == HAP_HRSP_2XX ? 9000 * share : 0;
		}
	}
}

static void shop_fill(const struct shop *s, const struct traffic *traffic, enum layer layer,
		      struct hap_row *row)
{
	for (size_t i = 0; i < HAP_NUMBER_COUNT; i++)
		row->numbers[i] = s->numbers[layer][i] + traffic->shown[layer][i];
	row->numbers[HAP_WEIGHT] = 1;
	row->numbers[HAP_LASTCHG] = UPTIME_S + s->now_s;
	for (size_t i = HAP_HRSP_1XX; s->is_tcp && i <= HAP_REQ_TOT; i++)
		row->numbers[i] = -1;
}

static void shop_poll(struct shop *s, const struct traffic *traffic)
{
	const int64_t affected = REQUESTS * traffic->percent / 100;
	shop_count(s, &healthy, REQUESTS - affected);
	shop_count(s, traffic, affected);
	s->numbers[BACKEND][HAP_QCUR] += traffic->queued;
	s->now_s += POLL_S;

	struct builder *b = builder_new();
	struct hap_info *info = builder_haproxy(b, "lb1");
	info->uptime_s = UPTIME_S + s->now_s;
	info->idle_percent = 90;
	shop_fill(s, traffic, FRONTEND, builder_row(b, HAP_FRONTEND, "www", "FRONTEND", "OPEN"));
	for (size_t i = 0; !traffic->has_no_servers && i < ARRAY_SIZE(servers); i++)
		shop_fill(s, traffic, SERVER, builder_row(b, HAP_SERVER, "shop", servers[i], "UP"));
	shop_fill(s, traffic, BACKEND, builder_row(b, HAP_BACKEND, "shop", "BACKEND", "UP"));
	judge_poll(&s->judged, s->history, builder_snapshot(b), s->now_s);
}

static void assert_found_after_health(const struct traffic *traffic)
{
	struct shop s = { .is_tcp = traffic->is_tcp, .history = history_new() };
	shop_count(&s, &healthy, REQUESTS * UPTIME_S / POLL_S);
	for (int i = 0; i < POLLS; i++)
		shop_poll(&s, &healthy);
	assert_judged(&s.judged, traffic->code, SEVERITY_OK, NULL);
	for (int i = 0; i < POLLS; i++)
		shop_poll(&s, traffic);
	assert_judged(&s.judged, traffic->code, traffic->severity, NULL);
	judged_done(&s.judged);
	history_free(s.history);
}

static void failures_are_told_apart_by_their_counters(void **state)
{
	static const struct traffic rows[] = {
		{ PROBLEM_NO_BACKEND, SEVERITY_CRITICAL, 100,
		  .counted = { { ACCEPTED, HAP_HRSP_5XX } } },
		{ PROBLEM_FRONTEND_ERRORS, SEVERITY_CRITICAL, 40,
		  .counted = { { ACCEPTED, HAP_HRSP_5XX, HAP_EINT } } },
		{ PROBLEM_HAPROXY_ERRORS, SEVERITY_CRITICAL, 40,
		  .counted = { { ACCEPTED, HAP_HRSP_5XX, HAP_EINT },
			       { ENDS(HAP_HRSP_5XX), HAP_EINT } } },
		{ PROBLEM_BACKEND_WITHOUT_SERVERS, SEVERITY_CRITICAL, 100,
		  .counted = { { ACCEPTED, HAP_HRSP_5XX }, { ENDS(HAP_HRSP_5XX), HAP_ECON } },
		  .has_no_servers = true },
		{ PROBLEM_QUEUE_TIMEOUT, SEVERITY_CRITICAL, 40,
		  .counted = { { ACCEPTED, HAP_HRSP_5XX }, { ENDS(HAP_HRSP_5XX), HAP_ECON } } },
		{ PROBLEM_QUEUE_FULL, SEVERITY_CRITICAL, 40,
		  .counted = { { ACCEPTED, HAP_HRSP_5XX },
			       { ENDS(HAP_HRSP_5XX), HAP_ECON },
			       { HAP_ECON } },
		  .shown[SERVER] = { [HAP_QLIMIT] = 50, [HAP_QMAX] = 50 } },
		{ PROBLEM_ANSWERS_MISSING, SEVERITY_CRITICAL, 40,
		  .counted = { { ACCEPTED, HAP_HRSP_5XX },
			       { ENDS(HAP_HRSP_5XX), HAP_ERESP },
			       { HAP_STOT, HAP_ERESP } } },
		{ PROBLEM_ANSWERS_CUT, SEVERITY_CRITICAL, 40,
		  .counted = { { ACCEPTED, HAP_HRSP_2XX },
			       { ENDS(HAP_HRSP_2XX), HAP_ERESP, HAP_SRV_ABRT },
			       { ENDS(HAP_HRSP_2XX), HAP_ERESP, HAP_SRV_ABRT } } },
		{ PROBLEM_ANSWERS_WITHHELD, SEVERITY_CRITICAL, 40,
		  .counted = { { ACCEPTED, HAP_HRSP_5XX, HAP_DRESP },
			       { ENDS(HAP_HRSP_5XX), HAP_DRESP },
			       { ENDS(HAP_HRSP_2XX), HAP_DRESP } } },
		{ PROBLEM_CONNECTIONS_CLOSED, SEVERITY_CRITICAL, 100,
		  .counted = { { ACCEPTED }, { HAP_STOT }, { HAP_STOT } }, .is_tcp = true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_found_after_health(&rows[i]);
}

static void surges_are_told_apart_by_their_counters(void **state)
{
	static const struct traffic rows[] = {
		{ PROBLEM_REQUESTS_REDIRECTED, SEVERITY_WARNING, 96,
		  .counted = { { ACCEPTED, HAP_HRSP_3XX },
			       { ENDS(HAP_HRSP_3XX) },
			       { ENDS(HAP_HRSP_3XX) } } },
		{ PROBLEM_REQUESTS_BROKEN, SEVERITY_WARNING, 60,
		  .counted = { { ACCEPTED, HAP_HRSP_4XX, HAP_EREQ } } },
		{ PROBLEM_CONNECTIONS_DENIED, SEVERITY_INFO, 60,
		  .counted = { { HAP_CONN_TOT, HAP_DCON } } },
		{ PROBLEM_CONNECTIONS_DROPPED, SEVERITY_WARNING, 60,
		  .counted = { { HAP_CONN_TOT } } },
		{ PROBLEM_CLIENTS_LEAVE, SEVERITY_WARNING, 60,
		  .counted = { { ACCEPTED, HAP_HRSP_4XX },
			       { ENDS(HAP_HRSP_4XX), HAP_CLI_ABRT },
			       { HAP_STOT, HAP_CLI_ABRT } } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_found_after_health(&rows[i]);
}

static void waits_are_told_apart_by_where_they_happen(void **state)
{
	static const struct traffic rows[] = {
		{ PROBLEM_QUEUE_SLOW, SEVERITY_WARNING,
		  .shown[BACKEND] = { [HAP_QTIME] = 2400, [HAP_QCUR] = 140, [HAP_QMAX] = 180 } },
		{ PROBLEM_QUEUE_GROWING, SEVERITY_WARNING, .queued = 14 },
		{ PROBLEM_CONNECTIONS_SLOW, SEVERITY_WARNING, .shown[BACKEND][HAP_CTIME] = 1300 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_found_after_health(&rows[i]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(failures_are_told_apart_by_their_counters),
		cmocka_unit_test(surges_are_told_apart_by_their_counters),
		cmocka_unit_test(waits_are_told_apart_by_where_they_happen),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
