/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Failed requests in a running holter: one backend of three servers, in two HAProxys. */

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "diagnosis/changes/history.h"
#include "diagnosis/wording/headline.h"
#include "model/live_incident.h"
#include "report/tables/request_rates.h"
#include "support/built.h"
#include "support/plane.h"
#include "support/test.h"

#define SERVERS 3
#define POLL_MS 1800

/* What happens in each poll. */
struct traffic {
	size_t haproxy; /* that gets the requests */
	int percent[SERVERS]; /* of them fail */
	const char *status; /* of the first server; NULL: "UP" */
	bool refuses; /* failures are refused connections, not 5xx */
	bool hangs; /* the first server */
	bool all_hang;
	int timeouts; /* of each one's open requests */
	int aborts; /* of the first one's, by their clients */
	int cancels; /* of streams that the last one has responded to */
	bool is_late; /* that HAProxy has not responded to this poll yet */
	bool is_standby_late; /* the second one has not */
	bool is_renamed; /* the backend */
	bool is_idle; /* no request comes */
	int response_ms; /* 0: HAProxy reports none */
	bool has_lost_haproxy; /* the second one */
};

struct counters {
	int64_t good;
	int64_t errors;
	int64_t open;
	int64_t timeouts;
	int64_t refused;
	int64_t aborts;
	int64_t cancels;
};

static struct {
	struct history *history;
	struct counters counters[2][SERVERS];
	int rate; /* requests to each server in a poll */
	unsigned seed;
	bool is_tcp;
	bool has_frontend;
	int64_t denied[2]; /* by the frontend of each HAProxy */
	double mean_ms; /* HAProxy's moving average; 0: none */
	int64_t polls;
	int64_t reloads;
	int64_t failed;
	int64_t read_ms[2];
	struct built built;
} watch;

static void serve(const struct traffic *traffic)
{
	struct counters *servers = watch.counters[traffic->haproxy];
	const bool is_down = traffic->status != NULL && traffic->status[0] == 'D';
	const size_t hung = traffic->all_hang ? SERVERS : traffic->hangs;
	for (size_t i = 0; i < SERVERS; i++) {
		const int64_t timeouts = MIN(traffic->timeouts, servers[i].open);
		servers[i].open += (i < hung ? watch.rate : 0) - timeouts;
		servers[i].timeouts += timeouts;
		watch.failed += timeouts;
	}
	servers[0].open -= traffic->aborts;
	servers[0].aborts += traffic->aborts;
	servers[SERVERS - 1].good += traffic->cancels;
	servers[SERVERS - 1].cancels += traffic->cancels;
	for (size_t i = MAX(is_down, hung); i < SERVERS; i++) {
		for (int n = 0; n < watch.rate; n++) {
			const bool fails = rand_r(&watch.seed) % 100 < traffic->percent[i];
			servers[i].errors += fails && !traffic->refuses;
			servers[i].refused += fails && traffic->refuses;
			servers[i].good += !fails;
			watch.failed += fails;
			watch.mean_ms += (traffic->response_ms - watch.mean_ms) / 512;
		}
	}
}

static void add_counters(struct hap_row *row, const struct counters *c, size_t count)
{
	struct counters sum = { 0 };
	const bool is_backend = row->type == HAP_BACKEND;
	for (size_t i = 0; i < count; i++)
		sum = (struct counters){ sum.good + c[i].good,       sum.errors + c[i].errors,
					 sum.open + c[i].open,       sum.timeouts + c[i].timeouts,
					 sum.refused + c[i].refused, sum.aborts + c[i].aborts,
					 sum.cancels + c[i].cancels };
	row->numbers[HAP_STOT] =
		sum.good + sum.errors + sum.open + sum.timeouts + sum.refused + sum.aborts;
	row->numbers[HAP_HRSP_2XX] = row->numbers[HAP_BOUT] = sum.good;
	row->numbers[HAP_HRSP_5XX] = sum.errors + (is_backend ? sum.timeouts + sum.refused : 0);
	row->numbers[HAP_REQ_TOT] = sum.good + sum.aborts + row->numbers[HAP_HRSP_5XX];
	row->numbers[HAP_CLI_ABRT] = sum.aborts + sum.cancels;
	row->numbers[HAP_ERESP] = sum.timeouts;
	row->numbers[HAP_ECON] = sum.refused;
	row->numbers[HAP_WRETR] = 3 * sum.refused;
	row->numbers[HAP_SCUR] = sum.open;
	row->numbers[HAP_LASTSESS] = row->numbers[HAP_RATE] = 0;
	if (watch.mean_ms > 0)
		row->numbers[HAP_RTIME] = (int64_t)watch.mean_ms;
	if (!watch.is_tcp)
		return;
	row->numbers[HAP_HRSP_2XX] = row->numbers[HAP_HRSP_5XX] = row->numbers[HAP_REQ_TOT] = -1;
	row->numbers[HAP_ERESP] = 0;
	row->numbers[HAP_CLI_ABRT] = sum.timeouts;
	row->numbers[HAP_TTIME] = 20000 * sum.timeouts / (sum.good + sum.timeouts + 1);
}

static void add_frontend(struct builder *b, size_t haproxy)
{
	struct hap_row *row = builder_row(b, HAP_FRONTEND, "www", "FRONTEND", "OPEN");
	add_counters(row, watch.counters[haproxy], SERVERS);
	row->numbers[HAP_DREQ] = row->numbers[HAP_HRSP_4XX] = watch.denied[haproxy];
	row->numbers[HAP_STOT] += watch.denied[haproxy];
	row->numbers[HAP_REQ_TOT] += watch.denied[haproxy];
}

/* Returns the severity of the problems about requests. */
static enum severity poll_once(const struct traffic *traffic)
{
	static const char *const names[SERVERS] = { "a", "b", "c" };
	if (watch.polls++ > 0)
		built_done(&watch.built);
	if (!traffic->is_idle)
		serve(traffic);
	const char *backend = traffic->is_renamed ? "new" : "api";
	struct builder *b = builder_new();
	for (size_t n = 0; n < 2; n++) {
		struct hap_info *info = builder_haproxy(b, n == 0 ? "lb1" : "lb2");
		info->uptime_s += watch.polls * 2;
		info->pid += watch.reloads;
		info->idle_percent = 90;
		if (watch.has_frontend)
			add_frontend(b, n);
		for (size_t i = 0; i < SERVERS; i++) {
			const char *status =
				i == 0 && traffic->status != NULL ? traffic->status : "UP";
			struct hap_row *row = builder_row(b, HAP_SERVER, backend, names[i], status);
			row->texts[HAP_CHECK_STATUS] = status == traffic->status ? "L7STS" : "L7OK";
			add_counters(row, &watch.counters[n][i], 1);
		}
		add_counters(builder_row(b, HAP_BACKEND, backend, "BACKEND", "UP"),
			     watch.counters[n], SERVERS);
	}
	watch.built = built_new(b);
	const int64_t now_ms = BUILDER_NOW_MS + watch.polls * POLL_MS;
	for (size_t n = 0; n < 2; n++) {
		if (!(traffic->is_late && n == traffic->haproxy) &&
		    !(traffic->is_standby_late && n == 1))
			watch.read_ms[n] = now_ms;
		watch.built.snapshot->sources[n].status.confirmed_ms = watch.read_ms[n];
	}
	if (traffic->has_lost_haproxy)
		watch.built.snapshot->sources[1].status.state = FETCH_FAILED;
	history_observe(watch.history, watch.built.cluster, now_ms);
	watch.built.problems = problems_judge(watch.built.cluster, watch.history, now_ms, NULL);
	history_note(watch.history, watch.built.problems, now_ms);

	enum severity worst = SEVERITY_OK;
	for (size_t i = 0; i < watch.built.problems->count; i++) {
		const struct problem *p = &watch.built.problems->items[i];
		assert_true(p->statement.some <= p->statement.all);
		if (p->of_clients || p->id == PROBLEM_SERVER_OUTLIER ||
		    p->id == PROBLEM_SERVER_FAILS_REQUESTS)
			worst = severity_worse(worst, p->severity);
	}
	return worst;
}

/* Returns the worst severity in these polls. */
static enum severity play(int polls, struct traffic traffic)
{
	enum severity worst = SEVERITY_OK;
	while (polls-- > 0)
		worst = severity_worse(worst, poll_once(&traffic));
	return worst;
}

#define PLAY(polls, ...) play(polls, (struct traffic){ __VA_ARGS__ })
#define ALL(share)       .percent = { share, share, share }

static void begin_in_mode(int rate, unsigned seed, bool is_tcp)
{
	memset(&watch, 0, sizeof(watch));
	watch.is_tcp = is_tcp;
	watch.history = history_new();
	watch.history->is_continuous = true;
	watch.rate = rate;
	watch.seed = seed;
	PLAY(20, ALL(0));
}

static void begin(int rate, unsigned seed)
{
	begin_in_mode(rate, seed, false);
}

static void end(void)
{
	built_done(&watch.built);
	history_free(watch.history);
}

static void assert_all_were_counted(size_t incidents)
{
	const struct live_incidents *all = watch.built.problems->incidents;
	int64_t counted = 0;
	assert_int_equal(all->count, incidents);
	for (size_t i = 0; i < all->count; i++) {
		assert_int_equal(all->items[i].cost_count, 1);
		counted += all->items[i].costs[0].failed_requests;
	}
	assert_int_equal(counted, watch.failed);
}

static void the_trend_has_the_rate_and_each_failure(void **state)
{
	begin(10, 1);
	PLAY(30, ALL(100));
	PLAY(10, ALL(0));
	const struct trend *trend =
		&request_meters_find(watch.history, HAP_BACKEND, "api")->log.trend;
	struct trend whole = trend_make(trend->from_ms, 1000 * CLOCK_DAY_MS, 1);
	trend_merge(&whole, trend);
	assert_float_equal(whole.buckets[0].counts.failed, watch.failed, 0.5);
	assert_float_equal(trend_value(whole.buckets[0].counts, TREND_REQUESTS),
			   10.0 * SERVERS * 1000 / POLL_MS, 0.01);
	assert_float_equal(trend_value(trend->current, TREND_ERRORS), 0, 0);
	end();
}

static void the_trend_of_a_quiet_service_follows_its_latency(void **state)
{
	static const struct {
		int ms;
		int polls;
		int within_ms;
	} phases[] = { { 8, 1000, 1 }, { 400, 15, 100 }, { 8, 60, 20 } };
	begin(1, 1);
	const struct trend *trend =
		&request_meters_find(watch.history, HAP_BACKEND, "api")->log.trend;
	for (size_t i = 0; i < ARRAY_SIZE(phases); i++) {
		PLAY(phases[i].polls, .response_ms = phases[i].ms);
		assert_float_equal(trend_value(trend->current, TREND_LATENCY), phases[i].ms,
				   phases[i].within_ms);
	}
	assert_true(watch.mean_ms > 30);
	end();
}

static void the_trend_has_a_gap_while_only_a_standby_is_read(void **state)
{
	begin(10, 1);
	const struct trend_log *log = &request_meters_find(watch.history, HAP_BACKEND, "api")->log;
	PLAY(10, .haproxy = 1);
	const int64_t lost_ms = log->read_ms;
	PLAY(20, .haproxy = 1, .is_late = true, .has_lost_haproxy = true);
	assert_int_equal(log->read_ms, lost_ms);
	PLAY(1, .haproxy = 1);
	assert_float_equal(trend_peak(&log->trend, TREND_REQUESTS), 10.0 * SERVERS * 1000 / POLL_MS,
			   0.1);
	PLAY(20, .haproxy = 1, .is_idle = true);
	assert_float_equal(trend_value(log->trend.current, TREND_REQUESTS), 0, 0);
	end();
}

static void an_outage_ends_with_the_first_good_poll(void **state)
{
	begin(2, 1);
	for (size_t outages = 1; outages <= 2; outages++) {
		assert_int_equal(PLAY(100, ALL(100)), SEVERITY_CRITICAL);
		assert_int_equal(PLAY(1, ALL(0)), SEVERITY_OK);
		const struct served_proxy served =
			history_served_proxy(watch.history, watch.built.cluster, SERVERS);
		assert_int_equal(request_rates(&served).failed, 0);
		assert_int_equal(PLAY(80, ALL(0)), SEVERITY_OK);
		assert_all_were_counted(outages);
	}
	end();
}

static void downtime_is_the_time_in_which_most_requests_failed(void **state)
{
	static const struct {
		int rate, degraded_polls;
		struct traffic fault;
		int repair_polls; /* in which one of the servers works again */
	} rows[] = {
		{ 20, 0, { ALL(100) }, 0 },        { 1, 0, { ALL(100) }, 0 },
		{ 2, 0, { .all_hang = true }, 0 }, { 20, 50, { ALL(100) }, 0 },
		{ 20, 0, { ALL(100) }, 30 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		begin(rows[i].rate, 1);
		PLAY(rows[i].degraded_polls, ALL(20));
		play(20, rows[i].fault);
		PLAY(rows[i].repair_polls, .percent = { 0, 100, 100 });
		PLAY(80, .timeouts = 100);
		const int64_t down_ms =
			(int64_t)(rows[i].degraded_polls / 5 + 20 + rows[i].repair_polls) * POLL_MS;
		const struct live_incidents *all = watch.built.problems->incidents;
		assert_int_equal(all->count, 1);
		assert_true(all->items->costs->was_down);
		assert_in_range(live_incident_downtime_ms(all->items->costs), down_ms - 3000,
				down_ms + 3000);
		end();
	}
}

static void fewer_failures_count_by_their_share_while_they_are_critical(void **state)
{
	static const struct {
		int percent, outage_polls, downtime_s;
		const char *summary;
	} rows[] = {
		{ 5, 0, 0, "failing requests for 5m 31s;" },
		{ 20, 0, 72, "failing requests for 6m (1m 11s of downtime);" },
		{ 20, 3, 77, "failing requests for 6m 4s (1m 16s of downtime);" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		begin(100, 1);
		PLAY(200, ALL(rows[i].percent));
		PLAY(rows[i].outage_polls, ALL(100));
		PLAY(80, ALL(0));
		const struct live_incidents *all = watch.built.problems->incidents;
		const struct service_cost *cost = all->items->costs;
		assert_int_equal(all->count, 1);
		assert_non_null(strstr(headline_summary(all->items, all->arena), rows[i].summary));
		assert_true(llabs(live_incident_downtime_ms(cost) - rows[i].downtime_s * 1000) <=
			    rows[i].downtime_s * 50);
		assert_int_equal(cost->unplaced_ms, 0);
		end();
	}
}

static void a_count_of_failures_names_the_tcp_service_that_it_cannot_see_into(void **state)
{
	for (int is_tcp = 0; is_tcp <= 1; is_tcp++) {
		begin_in_mode(20, 1, is_tcp);
		PLAY(20, ALL(100), .refuses = true);
		PLAY(80, ALL(0));
		const struct live_incidents *all = watch.built.problems->incidents;
		const char *summary = headline_summary(all->items, all->arena);
		assert_non_null(strstr(summary, " requests failed"));
		assert_int_equal(strstr(summary, ", not counting errors in sessions of api") !=
					 NULL,
				 is_tcp);
		end();
	}
}

static void a_pause_before_failed_requests_is_no_downtime(void **state)
{
	begin(20, 1);
	PLAY(10, .is_idle = true);
	PLAY(20, ALL(100));
	PLAY(80, ALL(0));
	const struct live_incidents *all = watch.built.problems->incidents;
	assert_int_equal(all->count, 1);
	assert_in_range(all->items->costs->failing_ms, 20 * POLL_MS - 3000, 20 * POLL_MS + 3000);
	end();
}

static void a_lull_is_unusual_unless_the_clients_often_pause(void **state)
{
	for (int pauses = 0; pauses <= 3; pauses++) {
		begin(20, 1);
		for (int i = 0; i < pauses; i++) {
			PLAY(10, .is_idle = true);
			PLAY(3, ALL(0));
		}
		const struct lulls *lulls = &request_meters_find_signs(watch.history, "api")->lulls;
		assert_int_equal(lulls_usual_ms(lulls) > 9 * POLL_MS, pauses > 1);
		PLAY(6, .is_idle = true);
		PLAY(1, ALL(0));
		assert_int_equal(lulls->to_ms - lulls->from_ms, 6 * POLL_MS);
		assert_int_equal(lulls->is_unusual, pauses <= 1);
		end();
	}
}

static void a_removed_backend_is_held_only_if_an_haproxy_may_still_have_it(void **state)
{
	for (int is_lost = 0; is_lost <= 1; is_lost++) {
		begin(2, 1);
		assert_int_equal(PLAY(20, ALL(100)), SEVERITY_CRITICAL);
		PLAY(5, .is_renamed = true, .has_lost_haproxy = is_lost);
		const struct live_incidents *all = watch.built.problems->incidents;
		assert_int_equal(live_incidents_level(all, "api") != NULL, is_lost);
		end();
	}
}

/* Whether any of these polls calls the service recovering. */
static bool is_ever_recovering(int polls)
{
	bool found = false;
	while (polls-- > 0) {
		PLAY(1, ALL(0));
		found |=
			live_incidents_state(watch.built.problems, ENTITY_BACKEND, "api")->health ==
			HEALTH_RECOVERING;
	}
	return found;
}

static void only_a_success_leads_to_recovering(void **state)
{
	for (int rate = 0; rate <= 2; rate += 2) {
		begin(2, 1);
		assert_int_equal(PLAY(20, ALL(100)), SEVERITY_CRITICAL);
		watch.rate = rate;
		assert_int_equal(is_ever_recovering(200), rate > 0);
		assert_null(live_incidents_level(watch.built.problems->incidents, "api"));
		end();
	}
}

static void a_hang_ends_a_recovery(void **state)
{
	for (int hangs = 0; hangs <= 1; hangs++) {
		begin(2, 1);
		assert_int_equal(PLAY(20, ALL(100)), SEVERITY_CRITICAL);
		for (int polls = 0; !is_ever_recovering(1); polls++)
			assert_true(polls < 20);
		/* These are too few for an alarm of their own. */
		watch.rate = 1;
		PLAY(2, .hangs = hangs);
		watch.rate = 0;
		PLAY(1, ALL(0));
		const struct live_state *api =
			live_incidents_state(watch.built.problems, ENTITY_BACKEND, "api");
		assert_int_equal(api->health, hangs ? HEALTH_DOWN : HEALTH_RECOVERING);
		end();
	}
}

static void a_periodic_check_reports_what_has_ended(void **state)
{
	begin(2, 1);
	watch.history->is_continuous = false;
	PLAY(10, ALL(100));
	PLAY(5, ALL(0));
	assert_int_equal(PLAY(1, ALL(0)), SEVERITY_WARNING);
	end();
}

static void add_ended(void *user, const struct request_meter *meter)
{
	struct request_sum *sum = user;
	sum->all += meter->ended.all;
	sum->failed += meter->ended.failed;
}

static void a_stream_that_ends_beside_a_hang_was_served(void **state)
{
	struct request_sum sum = { 0 };
	begin(4, 1);
	watch.history->meter_tap = (struct request_meter_tap){ .round = add_ended, .user = &sum };
	PLAY(10, .hangs = true);
	PLAY(5, .hangs = true, .aborts = 3, .cancels = 1);
	assert_int_equal(sum.failed, 15);
	/* If most aborts come after a response, those responses may have stalled. */
	PLAY(2, .hangs = true, .cancels = 1);
	assert_int_equal(sum.failed, 17);
	PLAY(1, .hangs = true, .aborts = 1, .cancels = 9);
	assert_int_equal(sum.failed, 27);
	end();
}

static void requests_that_hang_at_a_reload_count_as_failed(void **state)
{
	struct request_sum sum = { 0 };
	begin(4, 1);
	watch.history->meter_tap = (struct request_meter_tap){ .round = add_ended, .user = &sum };
	PLAY(10, .hangs = true);
	assert_int_equal(sum.failed, 0);
	memset(watch.counters, 0, sizeof(watch.counters));
	watch.reloads++;
	watch.rate = 0;
	PLAY(2, ALL(0));
	assert_int_equal(sum.failed, 40);
	assert_int_equal(sum.all, 120);
	end();
}

static void an_idle_haproxy_does_not_hide_waiting_requests(void **state)
{
	begin(1, 1);
	PLAY(1, .hangs = true);
	watch.rate = 0;
	PLAY(1, ALL(0));
	PLAY(1, .is_late = true);
	assert_true(request_meters_find_signs(watch.history, "api")->is_waiting);
	end();
}

/* The servers speak first, as with SMTP or MySQL, so no byte moves in either direction. */
static void tcp_sessions_that_time_out_do_not_end_a_hang(void **state)
{
	for (int rate = 1; rate <= 100; rate *= 100) {
		begin_in_mode(rate, 1, true);
		assert_int_equal(PLAY(40, ALL(0)), SEVERITY_OK);
		assert_int_equal(PLAY(12, .all_hang = true), SEVERITY_CRITICAL);
		for (int poll = 0; poll < 200; poll++)
			assert_int_equal(PLAY(1, .all_hang = true, .timeouts = rate),
					 SEVERITY_CRITICAL);
		PLAY(15, .timeouts = rate);
		assert_int_equal(PLAY(40, ALL(0)), SEVERITY_OK);
		assert_in_range(request_meters_count_failed(watch.history, "api").total,
				watch.failed * 9 / 10, watch.failed);
		end();
	}
}

static void a_crawler_that_hits_each_server_is_no_bad_server(void **state)
{
	begin(1, 1);
	PLAY(40, ALL(0));
	for (int i = 0; i < 2; i++) {
		assert_true(PLAY(1, .percent = { 100, 100, 0 }) < SEVERITY_CRITICAL);
		assert_true(PLAY(1, .percent = { 100, 0, 100 }) < SEVERITY_CRITICAL);
		assert_true(PLAY(1, .percent = { 100, 0, 0 }) < SEVERITY_CRITICAL);
	}
	assert_true(PLAY(20, ALL(0)) < SEVERITY_CRITICAL);
	end();
}

static void a_burst_between_two_polls_is_seen(void **state)
{
	begin(20, 1);
	assert_int_equal(PLAY(1, ALL(50)), SEVERITY_WARNING);
	assert_int_equal(PLAY(10, ALL(0)), SEVERITY_OK);
	assert_all_were_counted(1);
	end();
}

static void stray_errors_do_not_keep_an_outage_alive(void **state)
{
	begin(300, 1);
	PLAY(10, .percent = { 1 });
	assert_int_equal(PLAY(10, ALL(100)), SEVERITY_CRITICAL);
	assert_int_equal(PLAY(80, .percent = { 1 }), SEVERITY_OK);
	end();
}

static void a_steady_partial_failure_does_not_flap(void **state)
{
	for (unsigned seed = 1; seed <= 12; seed++) {
		const int share = 10 + 10 * (int)(seed % 3);
		enum severity before = SEVERITY_OK;
		begin(2 + (int)seed % 2, seed);
		for (int i = 0; i < 150; i++) {
			const enum severity now = PLAY(1, ALL(share));
			if (now < before)
				fail_msg("seed %u, poll %d", seed, i);
			before = now;
		}
		assert_true(before >= SEVERITY_WARNING);
		end();
	}
}

static void repeated_bursts_are_one_problem(void **state)
{
	begin(10, 1);
	for (int burst = 0; burst < 6; burst++) {
		PLAY(2, ALL(100));
		PLAY(2, ALL(0));
		assert_int_equal(PLAY(1, ALL(0)), burst == 0 ? SEVERITY_OK : SEVERITY_CRITICAL);
	}
	end();
}

static void a_server_on_its_way_down_is_one_warning(void **state)
{
	begin(2, 1);
	assert_int_equal(PLAY(12, .percent = { 100 }, .status = "UP 2/3"), SEVERITY_WARNING);
	assert_false(watch.built.problems->incidents->are_all_served);
	/* The others need ten polls for 40 successes. */
	assert_int_equal(PLAY(5, .status = "DOWN"), SEVERITY_OK);
	assert_int_equal(live_incidents_level(watch.built.problems->incidents, "api")->health,
			 HEALTH_RECOVERING);
	assert_int_equal(PLAY(5, .status = "DOWN"), SEVERITY_OK);
	assert_true(watch.built.problems->incidents->are_all_served);
	assert_int_equal(PLAY(80, ALL(0)), SEVERITY_OK);
	assert_all_were_counted(1);
	end();
}

static void failing_checks_put_the_service_in_doubt(void **state)
{
	begin(2, 1);
	assert_true(watch.built.problems->incidents->are_all_served);
	PLAY(1, .status = "UP 2/3");
	assert_false(watch.built.problems->incidents->are_all_served);
	end();
}

static void a_loss_ends_when_another_haproxy_serves_the_clients(void **state)
{
	begin(3, 1);
	PLAY(10, ALL(100));
	PLAY(1, .haproxy = 1);
	assert_int_equal(PLAY(80, .haproxy = 1), SEVERITY_OK);
	assert_all_were_counted(1);
	end();
}

static void a_quiet_haproxy_borrows_the_evidence_of_a_busy_one(void **state)
{
	begin(3, 1);
	for (int i = 0; i < 10; i++) {
		watch.counters[1][i % SERVERS].errors++;
		PLAY(1, ALL(100));
	}
	assert_int_equal(PLAY(40, ALL(0)), SEVERITY_OK);
	end();
}

static void clients_that_give_up_are_no_recovery(void **state)
{
	begin(3, 1);
	PLAY(10, ALL(100));
	watch.rate = 0;
	PLAY(10, ALL(0));
	assert_int_equal(PLAY(1, ALL(0)), SEVERITY_CRITICAL);
	end();
}

static void stragglers_count_only_toward_their_incident(void **state)
{
	begin(5, 1);
	assert_int_equal(PLAY(8, .hangs = true), SEVERITY_CRITICAL);
	PLAY(10, .hangs = true, .timeouts = 5);
	assert_int_equal(PLAY(1, .hangs = true, .timeouts = 5), SEVERITY_CRITICAL);
	PLAY(1, .timeouts = 5);
	assert_int_equal(PLAY(80, .timeouts = 5), SEVERITY_OK);
	assert_all_were_counted(1);
	end();
}

static void one_servers_own_requests_end_its_failure(void **state)
{
	begin(1, 1);
	assert_int_equal(PLAY(12, .percent = { 100 }), SEVERITY_CRITICAL);
	PLAY(5, ALL(0));
	assert_int_equal(PLAY(20, ALL(0)), SEVERITY_OK);
	end();
}

/* At most one false end in 10,000 failures. */
static void one_servers_partial_failure_rarely_ends_by_chance(void **state)
{
	int64_t ends = 0;
	int64_t failed = 0;
	for (unsigned seed = 1; seed <= 60; seed++) {
		bool was_reported = false;
		begin(3, seed);
		for (int i = 0; i < 140; i++) {
			const bool is_reported =
				PLAY(1, .percent = { 60 }, .refuses = seed % 2 == 0) != SEVERITY_OK;
			ends += was_reported && !is_reported;
			was_reported = is_reported;
		}
		assert_true(was_reported);
		failed += watch.failed;
		end();
	}
	assert_in_range(ends, 0, failed / 10000);
}

static void begin_with_frontend(void)
{
	begin(6, 1);
	watch.has_frontend = true;
	PLAY(10, ALL(0));
}

/* Returns the worst severity while the first HAProxy denies all requests. */
static enum severity deny_all(int polls)
{
	const int rate = watch.rate;
	enum severity worst = SEVERITY_OK;
	watch.rate = 0;
	while (polls-- > 0) {
		watch.denied[0] += SERVERS * rate;
		worst = severity_worse(worst, PLAY(1, ALL(0)));
	}
	watch.rate = rate;
	return worst;
}

static void denials_after_a_late_poll_are_an_outage(void **state)
{
	begin_with_frontend();
	PLAY(30, .is_late = true);
	assert_int_equal(PLAY(2, ALL(0)), SEVERITY_OK);
	assert_int_equal(deny_all(4), SEVERITY_CRITICAL);
	end();
}

static void a_scan_of_a_late_standby_is_no_outage(void **state)
{
	begin_with_frontend();
	PLAY(27, .is_standby_late = true);
	watch.denied[1] += 200;
	assert_int_equal(PLAY(10, ALL(0)), SEVERITY_OK);
	end();
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_trend_has_the_rate_and_each_failure),
		cmocka_unit_test(the_trend_of_a_quiet_service_follows_its_latency),
		cmocka_unit_test(the_trend_has_a_gap_while_only_a_standby_is_read),
		cmocka_unit_test(an_outage_ends_with_the_first_good_poll),
		cmocka_unit_test(downtime_is_the_time_in_which_most_requests_failed),
		cmocka_unit_test(fewer_failures_count_by_their_share_while_they_are_critical),
		cmocka_unit_test(a_count_of_failures_names_the_tcp_service_that_it_cannot_see_into),
		cmocka_unit_test(a_pause_before_failed_requests_is_no_downtime),
		cmocka_unit_test(a_lull_is_unusual_unless_the_clients_often_pause),
		cmocka_unit_test(a_removed_backend_is_held_only_if_an_haproxy_may_still_have_it),
		cmocka_unit_test(only_a_success_leads_to_recovering),
		cmocka_unit_test(a_hang_ends_a_recovery),
		cmocka_unit_test(a_periodic_check_reports_what_has_ended),
		cmocka_unit_test(a_stream_that_ends_beside_a_hang_was_served),
		cmocka_unit_test(requests_that_hang_at_a_reload_count_as_failed),
		cmocka_unit_test(an_idle_haproxy_does_not_hide_waiting_requests),
		cmocka_unit_test(tcp_sessions_that_time_out_do_not_end_a_hang),
		cmocka_unit_test(a_crawler_that_hits_each_server_is_no_bad_server),
		cmocka_unit_test(a_burst_between_two_polls_is_seen),
		cmocka_unit_test(stray_errors_do_not_keep_an_outage_alive),
		cmocka_unit_test(a_steady_partial_failure_does_not_flap),
		cmocka_unit_test(repeated_bursts_are_one_problem),
		cmocka_unit_test(a_server_on_its_way_down_is_one_warning),
		cmocka_unit_test(failing_checks_put_the_service_in_doubt),
		cmocka_unit_test(a_loss_ends_when_another_haproxy_serves_the_clients),
		cmocka_unit_test(a_quiet_haproxy_borrows_the_evidence_of_a_busy_one),
		cmocka_unit_test(clients_that_give_up_are_no_recovery),
		cmocka_unit_test(stragglers_count_only_toward_their_incident),
		cmocka_unit_test(one_servers_own_requests_end_its_failure),
		cmocka_unit_test(one_servers_partial_failure_rarely_ends_by_chance),
		cmocka_unit_test(denials_after_a_late_poll_are_an_outage),
		cmocka_unit_test(a_scan_of_a_late_standby_is_no_outage),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
