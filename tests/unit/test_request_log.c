/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a recording stores of a request series, with the real judge. */

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "diagnosis/changes/history.h"
#include "history/recording/request_lines.h"
#include "history/recording/request_log.h"
#include "model/join/join.h"
#include "support/builder.h"
#include "support/test.h"

#define POLL_MS 2000

struct recorder {
	struct request_meter meter;
	struct history *history; /* takes its place if a test begins with counters */
	struct request_log log;
	int64_t now_ms;
	struct arena *arena;
	struct vec counts; /* struct traffic, as read back */
	struct vec alarms; /* struct failed_requests, likewise */
};

static void read_back(void *user, UNUSED uint64_t haproxy, const struct bytes *text)
{
	struct recorder *r = user;
	assert_true(request_lines_read(text->data, text->len, r->now_ms, r->arena, &r->counts,
				       &r->alarms));
}

static void add_round(struct recorder *r, struct request_increase round)
{
	r->now_ms += POLL_MS;
	r->meter.round = round;
	r->meter.ended = (struct request_sum){ request_series_failed(&round), round.all, 0 };
	request_series_add(&r->meter.series, &round, DETECTOR_CONTINUOUS);
	request_log_add(&r->log, &r->meter, r->now_ms);
	request_log_tick(&r->log, r->now_ms, read_back, r);
}

static void play(struct recorder *r, int polls, int good, int lost, enum problem_code code)
{
	struct request_increase round = { .ms = POLL_MS, .all = good + lost };
	round.lost[request_series_index(code)] = lost;
	for (int i = 0; i < polls; i++)
		add_round(r, round);
}

static struct recorder begin(enum problem_code code)
{
	static char key[] = "proxy:web";
	return (struct recorder){ .meter = { .key = key,
					     .name = strchr(key, ':') + 1,
					     .series.type = requests_mode_find(code)->type },
				  .arena = arena_new() };
}

/* Stops the recorder, and adds up the alarms of a level. */
static struct failed_requests sum_alarms(struct recorder *r, enum severity level)
{
	struct failed_requests sum = { 0 };
	int64_t end_ms = 0;
	request_log_end(&r->log, r->now_ms, read_back, r);
	r->log = (struct request_log){ 0 };
	VEC_FOREACH (const struct failed_requests, part, &r->alarms) {
		assert_string_equal(part->proxy, "web");
		assert_true(part->from_ms >= end_ms);
		end_ms = part->to_ms;
		if (part->level != level)
			continue;
		if (sum.failed == 0)
			sum.from_ms = part->from_ms;
		sum.to_ms = part->to_ms;
		sum.failed += part->failed - part->has_repeat;
		sum.requests += part->requests - part->has_repeat;
		sum.code = part->code;
	}
	return sum;
}

static int64_t saved_outage_ms(const struct recorder *r)
{
	int64_t ms = 0;
	VEC_FOREACH (const struct failed_requests, part, &r->alarms)
		ms += part->level == SEVERITY_CRITICAL ? part->to_ms - part->from_ms : 0;
	return ms;
}

static void done(struct recorder *r)
{
	history_free(r->history);
	vec_done(&r->counts);
	vec_done(&r->alarms);
	arena_free(r->arena);
}

static void client_errors_count_as_failed_only_in_their_outage(UNUSED void **state)
{
	for (int good = 0; good <= 20; good += 20) {
		struct recorder r = begin(PROBLEM_CLIENT_ERRORS);
		play(&r, 100, 20, 0, PROBLEM_CLIENT_ERRORS);
		play(&r, 50, good, 20, PROBLEM_CLIENT_ERRORS);
		play(&r, 50, 20, 0, PROBLEM_CLIENT_ERRORS);
		sum_alarms(&r, SEVERITY_CRITICAL);
		int64_t failed = 0;
		VEC_FOREACH (const struct traffic, count, &r.counts)
			failed += count->counts[TRAFFIC_FAILED];
		assert_int_equal(failed, good == 0 ? 1000 : 0);
		done(&r);
	}
}

static void a_count_has_its_latency_only_if_that_is_known(UNUSED void **state)
{
	for (int timed = 0; timed <= 20; timed += 20) {
		struct recorder r = begin(PROBLEM_CLIENT_ERRORS);
		r.meter.log.trend.current = (struct trend_counts){ POLL_MS, 20, 0, 20, 20 * 35 };
		for (int i = 0; i < 50; i++)
			add_round(&r, (struct request_increase){
					      .ms = POLL_MS, .all = 20, .timing.requests = timed });
		assert_true(r.counts.count > 1);
		VEC_FOREACH (const struct traffic, count, &r.counts)
			assert_int_equal(count->counts[TRAFFIC_RESPONSE_MS], timed > 0 ? 35 : -1);
		sum_alarms(&r, SEVERITY_CRITICAL);
		done(&r);
	}
}

static void outages_are_exact_to_a_poll(UNUSED void **state)
{
	static const struct {
		enum problem_code code;
		int good;
		int polls;
	} rows[] = {
		{ PROBLEM_APPLICATION_ERRORS, 0, 4 }, { PROBLEM_APPLICATION_ERRORS, 20, 6 },
		{ PROBLEM_SERVERS_REFUSE, 20, 100 },  { PROBLEM_NO_BACKEND, 0, 4 },
		{ PROBLEM_REQUESTS_DENIED, 0, 4 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct recorder r = begin(rows[i].code);
		play(&r, 50, 15, 0, rows[i].code);
		play(&r, rows[i].polls, rows[i].good, 10, rows[i].code);
		play(&r, 20, 15, 0, rows[i].code);
		const struct failed_requests sum = sum_alarms(&r, SEVERITY_CRITICAL);
		assert_int_equal(sum.from_ms, 50 * POLL_MS);
		assert_int_equal(sum.to_ms, (50 + rows[i].polls) * POLL_MS);
		assert_int_equal(sum.failed, 10 * rows[i].polls);
		assert_int_equal(sum.requests, (10 + rows[i].good) * rows[i].polls);
		assert_string_equal(sum.code, problem_code_name(rows[i].code));
		done(&r);
	}
}

/* On a busy host, a poll is judged a while after it was taken. */
static void a_warning_keeps_its_counts_when_it_becomes_an_outage(UNUSED void **state)
{
	for (int late_ms = 0; late_ms <= POLL_MS; late_ms += 40) {
		struct recorder r = begin(PROBLEM_APPLICATION_ERRORS);
		play(&r, 50, 15, 0, PROBLEM_APPLICATION_ERRORS);
		r.now_ms += late_ms;
		play(&r, 1, 30, 60, PROBLEM_APPLICATION_ERRORS);
		r.now_ms -= late_ms;
		play(&r, 10, 0, 0, PROBLEM_APPLICATION_ERRORS);
		const struct failed_requests sum = sum_alarms(&r, SEVERITY_CRITICAL);
		assert_int_equal(sum.failed, 60);
		assert_int_equal(sum.requests, 90);
		assert_int_equal(sum.to_ms - sum.from_ms, POLL_MS);
		done(&r);
	}
}

static void usual_errors_are_no_alarm_and_a_small_rise_is_no_outage(UNUSED void **state)
{
	struct recorder r = begin(PROBLEM_APPLICATION_ERRORS);
	play(&r, 100, 99, 1, PROBLEM_APPLICATION_ERRORS);
	assert_int_equal(r.alarms.count, 0);
	play(&r, 100, 94, 6, PROBLEM_APPLICATION_ERRORS);
	assert_int_equal(sum_alarms(&r, SEVERITY_CRITICAL).failed, 0);
	assert_int_equal(sum_alarms(&r, SEVERITY_WARNING).failed, 600);
	done(&r);
}

static void a_backend_that_hangs_fails_from_its_last_response(UNUSED void **state)
{
	struct recorder r = begin(PROBLEM_ANSWERS_STOPPED);
	struct request_increase found = { .ms = 3 * POLL_MS, .all = 12, .is_hanging = true };
	found.lost[request_series_index(PROBLEM_ANSWERS_STOPPED)] = 12;
	play(&r, 5, 4, 0, PROBLEM_ANSWERS_STOPPED);
	play(&r, 2, 0, 0, PROBLEM_ANSWERS_STOPPED);
	add_round(&r, found);
	for (int i = 0; i < 2; i++)
		add_round(&r, (struct request_increase){ .ms = POLL_MS, .is_hanging = true });
	play(&r, 9, 4, 0, PROBLEM_ANSWERS_STOPPED);
	const struct failed_requests sum = sum_alarms(&r, SEVERITY_CRITICAL);
	assert_int_equal(sum.from_ms, 10000);
	assert_int_equal(sum.to_ms, 20000);
	assert_int_equal(sum.failed, sum.requests);
	assert_string_equal(sum.code, "answers-stopped");
	done(&r);
}

static void a_hang_goes_on_after_a_save_in_a_round_that_misses_it(UNUSED void **state)
{
	struct recorder r = begin(PROBLEM_ANSWERS_STOPPED);
	struct request_increase found = { .ms = POLL_MS, .all = 12, .is_hanging = true };
	found.lost[request_series_index(PROBLEM_ANSWERS_STOPPED)] = 12;
	play(&r, 50, 15, 0, PROBLEM_ANSWERS_STOPPED);
	add_round(&r, found);
	r.log.is_overtaken = true;
	add_round(&r, (struct request_increase){ .ms = POLL_MS });
	for (int i = 0; i < 10; i++)
		add_round(&r, (struct request_increase){ .ms = POLL_MS, .is_hanging = true });
	play(&r, 50, 15, 0, PROBLEM_ANSWERS_STOPPED);
	const struct failed_requests sum = sum_alarms(&r, SEVERITY_CRITICAL);
	assert_int_equal(sum.to_ms, 62 * POLL_MS);
	assert_int_equal(sum.failed, 12);
	assert_int_equal(sum.requests, 12);
	assert_int_equal(saved_outage_ms(&r), 12 * POLL_MS);
	done(&r);
}

/* HAProxy's totals for a frontend and a backend with one server. */
struct counters {
	bool is_tcp;
	int served;
	int open;
	int upgraded; /* of the open ones */
	int denied;
	int idle_s; /* since the last session began */
};

static void fill_row(struct hap_row *row, const struct counters *c)
{
	int64_t *numbers = row->numbers;
	const int denied = row->type == HAP_FRONTEND ? c->denied : 0;
	numbers[HAP_STOT] = c->served + c->open + denied;
	numbers[HAP_SCUR] = c->open;
	numbers[HAP_BOUT] = 100 * (int64_t)c->served;
	numbers[HAP_DREQ] = denied;
	numbers[HAP_LASTSESS] = c->idle_s;
	numbers[HAP_RATE] = 0;
	numbers[HAP_RTIME] = numbers[HAP_TTIME] = 5;
	if (c->is_tcp)
		return;
	numbers[HAP_REQ_TOT] = c->served + c->upgraded + denied;
	numbers[HAP_HRSP_1XX] = c->upgraded;
	numbers[HAP_HRSP_2XX] = c->served;
	numbers[HAP_HRSP_4XX] = denied;
	numbers[HAP_HRSP_5XX] = 0;
}

static void log_round(void *user, const struct request_meter *meter)
{
	struct recorder *r = user;
	request_log_add(&r->log, meter, r->now_ms);
}

static void log_drop(void *user, const struct request_meter *meter)
{
	struct recorder *r = user;
	request_log_forget(&r->log, meter);
}

static void begin_polls(struct recorder *r)
{
	*r = (struct recorder){ .history = history_new(), .arena = arena_new() };
	r->history->is_continuous = true;
	r->history->meter_tap = (struct request_meter_tap){ log_round, log_drop, r };
}

static struct builder *begin_poll(struct recorder *r, int at_s)
{
	struct builder *b = builder_new();
	r->now_ms = 1000 * (int64_t)at_s;
	builder_haproxy(b, "lb")->uptime_s += at_s;
	return b;
}

static void end_poll(struct recorder *r, struct builder *b)
{
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot->sources[0].status.confirmed_ms = BUILDER_NOW_MS + r->now_ms;
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	history_observe(r->history, cluster, BUILDER_NOW_MS + r->now_ms);
	request_log_tick(&r->log, r->now_ms, read_back, r);
	cluster_free(cluster);
	snapshot_unref(snapshot);
}

static void poll_at(struct recorder *r, int at_s, const struct counters *c)
{
	struct builder *b = begin_poll(r, at_s);
	fill_row(builder_row(b, HAP_FRONTEND, "web", "FRONTEND", "OPEN"), c);
	fill_row(builder_row(b, HAP_SERVER, "web", "a", "UP"), c);
	fill_row(builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP"), c);
	end_poll(r, b);
}

static struct failed_requests end_polls(struct recorder *r)
{
	const struct failed_requests outage = sum_alarms(r, SEVERITY_CRITICAL);
	assert_true(outage.failed > 0 || r->alarms.count == 0);
	done(r);
	return outage;
}

/* Ten requests are served in each of two polls. After the idle polls, ten are denied in each. */
static struct failed_requests record_denials(int idle_polls, int denying_polls, int served)
{
	struct recorder r;
	struct counters c = { 0 };
	begin_polls(&r);
	for (int i = 0; i < 2 + idle_polls + denying_polls; i++) {
		if (i < 2) {
			c.served += 10;
		} else if (i >= 2 + idle_polls) {
			c.served += served;
			c.denied += 10;
		}
		poll_at(&r, 2 + 2 * i, &c);
	}
	return end_polls(&r);
}

/* The first poll of a reloaded HAProxy may come before its first request. */
static void denials_replace_successes_across_an_idle_poll(UNUSED void **state)
{
	const struct failed_requests outage = record_denials(1, 3, 0);
	assert_int_equal(outage.from_ms, 6000);
	assert_int_equal(outage.to_ms, 12000);
	assert_int_equal(outage.failed, 30);
	assert_string_equal(outage.code, "requests-denied");
	assert_int_equal(record_denials(0, 1, 0).failed, 10);
	assert_int_equal(record_denials(2, 1, 0).failed, 10);
}

static void denials_beside_successes_or_on_an_idle_site_are_no_alarm(UNUSED void **state)
{
	assert_int_equal(record_denials(0, 4, 10).failed, 0);
	assert_int_equal(record_denials(100, 1, 0).failed, 0);
	assert_int_equal(record_denials(300, 4, 0).failed, 0);
}

/* A TCP backend gets two sessions a second, and ends none from 10s to 20s. */
static struct failed_requests record_silence(int pool)
{
	struct recorder r;
	struct counters c = { .is_tcp = true };
	begin_polls(&r);
	for (int at_s = 1; at_s <= 30; at_s++) {
		if (at_s <= 10 || at_s > 20)
			c.served = 2 * at_s;
		c.open = pool + 2 * at_s - c.served;
		poll_at(&r, at_s, &c);
	}
	return end_polls(&r);
}

static void a_tcp_backend_hangs_when_its_brief_sessions_stop_ending(UNUSED void **state)
{
	for (int pool = 0; pool <= 50; pool += 50) {
		const struct failed_requests hang = record_silence(pool);
		assert_int_equal(hang.from_ms, 10000);
		assert_int_equal(hang.to_ms, 20000);
		assert_int_equal(hang.failed, 20);
		assert_int_equal(hang.requests, 20);
		assert_string_equal(hang.code, "answers-stopped");
	}
}

/* Its backend has had brief sessions, but none while holter was watching. */
static void a_new_or_growing_pool_is_no_hang(UNUSED void **state)
{
	for (int pool = 0; pool <= 50; pool += 50) {
		struct recorder r;
		struct counters c = { .is_tcp = true, .served = 20, .open = pool };
		begin_polls(&r);
		for (int at_s = 1; at_s <= 100; at_s++) {
			const bool is_growing = at_s > 70 && at_s <= 80;
			c.open += is_growing ? 2 : 0;
			c.idle_s = is_growing ? 0 : c.idle_s + 1;
			poll_at(&r, at_s, &c);
		}
		assert_int_equal(end_polls(&r).failed, 0);
	}
}

/* Ten brief sessions a second for 100s, a pause, and then two lasting ones a second. */
static struct failed_requests record_growth(int pause_s, int growth_s)
{
	struct recorder r;
	struct counters c = { .is_tcp = true, .open = 50 };
	begin_polls(&r);
	for (int at_s = 1; at_s <= 300; at_s++) {
		const int before = c.served + c.open;
		c.served = 10 * MIN(at_s, 100);
		c.open = 50 + 2 * MIN(MAX(at_s - 100 - pause_s, 0), growth_s);
		c.idle_s = c.served + c.open > before ? 0 : c.idle_s + 1;
		poll_at(&r, at_s, &c);
	}
	return end_polls(&r);
}

static void a_pool_may_grow_after_brief_sessions_have_stopped(UNUSED void **state)
{
	assert_int_equal(record_growth(20, 10).failed, 0);
	assert_int_equal(record_growth(100, 30).failed, 0);
	assert_int_equal(record_growth(20, 90).failed, 180);
}

/* Two requests a second: brief ones for 10s, none for `idle_s`, and lasting ones for 10s. */
static struct failed_requests record_long_sessions(int idle_s, bool are_upgraded)
{
	struct recorder r;
	struct counters c = { 0 };
	begin_polls(&r);
	for (int at_s = 1; at_s <= idle_s + 40; at_s++) {
		const int before = c.served + c.open;
		c.served = 2 * MIN(at_s, 10);
		c.open = 2 * MIN(MAX(at_s - 10 - idle_s, 0), 10);
		c.upgraded = are_upgraded ? c.open : 0;
		c.idle_s = c.served + c.open > before ? 0 : c.idle_s + 1;
		poll_at(&r, at_s, &c);
	}
	return end_polls(&r);
}

static void websockets_are_no_hang(UNUSED void **state)
{
	for (int idle_s = 0; idle_s <= 60; idle_s += 60) {
		const struct failed_requests hang = record_long_sessions(idle_s, false);
		assert_int_equal(hang.from_ms, 10000 + 1000 * idle_s);
		assert_int_equal(hang.failed, 20);
		assert_int_equal(record_long_sessions(idle_s, true).failed, 0);
	}
}

static void time_without_polls_is_no_part_of_an_alarm(UNUSED void **state)
{
	struct recorder r = begin(PROBLEM_APPLICATION_ERRORS);
	play(&r, 5, 0, 10, PROBLEM_APPLICATION_ERRORS);
	r.now_ms += 40000;
	play(&r, 5, 0, 10, PROBLEM_APPLICATION_ERRORS);
	assert_int_equal(sum_alarms(&r, SEVERITY_CRITICAL).failed, 100);
	VEC_FOREACH (const struct failed_requests, part, &r.alarms)
		assert_true(part->to_ms <= 5 * POLL_MS || part->from_ms >= 5 * POLL_MS + 40000);
	assert_int_equal(saved_outage_ms(&r), 10 * POLL_MS);
	done(&r);
}

/* At each poll, the recorder may be killed. Every seventh comes with another record. */
static void no_record_is_later_than_an_unsaved_outage(UNUSED void **state)
{
	for (int hangs = 0; hangs <= 1; hangs++) {
		const enum problem_code code =
			hangs ? PROBLEM_ANSWERS_STOPPED : PROBLEM_APPLICATION_ERRORS;
		struct recorder r = begin(code);
		play(&r, 50, 15, 0, code);
		assert_int_equal(r.alarms.count, 0);
		for (int poll = 1; poll <= 100; poll++) {
			struct request_increase round = { .ms = POLL_MS, .is_hanging = hangs };
			round.all = round.lost[request_series_index(code)] =
				hangs && poll > 1 ? 0 : 12;
			const size_t counts = r.counts.count;
			const bool has_record = r.log.is_overtaken = poll % 7 == 0;
			add_round(&r, round);
			const int64_t unsaved_ms = poll * POLL_MS - saved_outage_ms(&r);
			assert_in_range(unsaved_ms, 0,
					has_record || r.counts.count > counts ? 1 : 15000);
		}
		assert_in_range(r.alarms.count, 14, 50);
		play(&r, 50, 15, 0, code);
		const struct failed_requests sum = sum_alarms(&r, SEVERITY_CRITICAL);
		assert_int_equal(sum.to_ms, 150 * POLL_MS);
		assert_int_equal(sum.failed, hangs ? 12 : 1200);
		assert_int_equal(sum.requests, sum.failed);
		assert_int_equal(saved_outage_ms(&r), 100 * POLL_MS);
		done(&r);
	}
}

static void strays_count_from_before_their_error_page_was_known(UNUSED void **state)
{
	static char key[] = "frontend:web/unknown";
	struct recorder r = begin(PROBLEM_NO_BACKEND);
	play(&r, 6, 15, 0, PROBLEM_NO_BACKEND);
	r.meter = (struct request_meter){ .key = key,
					  .name = strchr(key, ':') + 1,
					  .error_page = strchr(key, '/') + 1,
					  .rounds = 1,
					  .series.type = HAP_FRONTEND };
	struct request_increase round = { .ms = 6 * POLL_MS, .all = 90 };
	round.lost[request_series_index(PROBLEM_NO_BACKEND)] = 60;
	add_round(&r, round);
	assert_int_equal(sum_alarms(&r, SEVERITY_CRITICAL).failed, 60);
	done(&r);
}

/* Ten requests come each second, also while HAProxy cannot be read. */
static void requests_from_an_absence_are_spread_over_it(UNUSED void **state)
{
	struct recorder r;
	int64_t all = 0;
	begin_polls(&r);
	for (int at_s = 2; at_s <= 900; at_s += 2) {
		if (at_s <= 130 || at_s >= 600) {
			poll_at(&r, at_s, &(struct counters){ .served = 10 * at_s });
			continue;
		}
		r.now_ms += POLL_MS;
		request_log_tick(&r.log, r.now_ms, read_back, &r);
	}
	sum_alarms(&r, SEVERITY_CRITICAL);
	VEC_FOREACH (const struct traffic, row, &r.counts) {
		assert_in_range(row->counts[TRAFFIC_ENDED], 1, (row->to_ms - row->from_ms) / 100);
		if (row->from_ms >= 600000)
			assert_in_range(row->to_ms - row->from_ms, 1, CLOCK_MINUTE_MS);
		all += row->counts[TRAFFIC_ENDED];
	}
	assert_in_range(all, 8960, 8980);
	done(&r);
}

static void each_request_is_counted_once(UNUSED void **state)
{
	for (unsigned seed = 1; seed <= 50; seed++) {
		struct recorder r = begin(PROBLEM_APPLICATION_ERRORS);
		unsigned random = seed;
		int64_t all = 0;
		int64_t failed = 0;
		play(&r, 1, 0, 0, PROBLEM_APPLICATION_ERRORS);
		for (int i = 0; i < 30; i++) {
			const int polls = rand_r(&random) % 20;
			const int good = rand_r(&random) % 3 * 20;
			const int lost = rand_r(&random) % 3 * 4;
			play(&r, polls, good, lost, PROBLEM_APPLICATION_ERRORS);
			all += (int64_t)polls * (good + lost);
			failed += (int64_t)polls * lost;
		}
		assert_in_range(sum_alarms(&r, SEVERITY_CRITICAL).failed, 1, failed);
		VEC_FOREACH (const struct traffic, row, &r.counts) {
			all -= row->counts[TRAFFIC_ENDED];
			failed -= row->counts[TRAFFIC_FAILED];
		}
		assert_int_equal(all, 0);
		assert_int_equal(failed, 0);
		done(&r);
	}
}

/* Each backend exists for three polls, and serves ten requests in the last. */
static void backends_that_come_and_go_are_counted_but_not_kept(UNUSED void **state)
{
	enum { BACKENDS = 250, GENERATIONS = REQUEST_METERS_MAX / BACKENDS + 4 };
	struct recorder r;
	begin_polls(&r);
	for (int poll = 0; poll < 3 * GENERATIONS; poll++) {
		struct builder *b = begin_poll(&r, poll + 1);
		for (int i = 0; i < BACKENDS; i++) {
			const char *name = arena_printf(r.arena, "pool-%d-%d", poll / 3, i);
			fill_row(builder_row(b, HAP_BACKEND, name, "BACKEND", "UP"),
				 &(struct counters){ .served = poll % 3 == 2 ? 10 : 0 });
		}
		end_poll(&r, b);
		assert_in_range(r.log.proxies.count, 0, REQUEST_METERS_MAX);
	}
	int64_t ended = 0;
	request_log_end(&r.log, r.now_ms, read_back, &r);
	VEC_FOREACH (const struct traffic, row, &r.counts)
		ended += row->counts[TRAFFIC_ENDED];
	assert_int_equal(ended, 10 * BACKENDS * GENERATIONS);
	done(&r);
}

static int64_t sum_counts(const struct recorder *r, const char *backend, enum traffic_count which)
{
	int64_t sum = 0;
	VEC_FOREACH (const struct traffic, row, &r->counts)
		sum += strcmp(row->proxy, backend) == 0 ? row->counts[which] : 0;
	return sum;
}

static void add_service(struct builder *b, const char *name, struct counters c, int errors)
{
	struct hap_row *row = builder_row(b, HAP_SERVER, name, "a", "UP");
	for (int i = 0; i < 2; i++) {
		fill_row(row, &c);
		if (!c.is_tcp) {
			row->numbers[HAP_HRSP_2XX] -= errors;
			row->numbers[HAP_HRSP_5XX] = errors;
		}
		row = i == 0 ? builder_row(b, HAP_BACKEND, name, "BACKEND", "UP") : NULL;
	}
}

/* In each poll, the frontend passes 6 requests to "web", which fails from the tenth poll on, and 2
 * to "api". The hits before the first poll are not of the recording. */
static void services_share_the_cache_hits_and_keep_their_alarms(UNUSED void **state)
{
	for (int hits = 0; hits <= 80; hits += 80) {
		struct recorder r;
		begin_polls(&r);
		for (int poll = 0; poll <= 20; poll++) {
			const int n = 100 + poll;
			struct builder *b = begin_poll(&r, 2 + 2 * poll);
			struct hap_row *row =
				builder_row(b, HAP_FRONTEND, "web", "FRONTEND", "OPEN");
			fill_row(row, &(struct counters){ .served = (8 + hits) * n });
			row->counts = arena_array(r.arena, HAP_ALL_COUNT - HAP_NUMBER_COUNT,
						  sizeof(int64_t));
			row->counts[HAP_CACHE_HITS - HAP_NUMBER_COUNT] = hits * n;
			row->numbers[HAP_INTERCEPTED] = hits * n;
			add_service(b, "web", (struct counters){ .served = 6 * n },
				    6 * MAX(poll - 10, 0));
			add_service(b, "api", (struct counters){ .served = 2 * n }, 0);
			add_service(b, "db", (struct counters){ .is_tcp = true, .served = n }, 0);
			end_poll(&r, b);
		}
		const struct failed_requests outage = sum_alarms(&r, SEVERITY_CRITICAL);
		assert_int_equal(outage.failed, 60);
		assert_int_equal(outage.requests, 60);
		assert_int_equal(sum_counts(&r, "web", TRAFFIC_FAILED), 60);
		assert_int_equal(sum_counts(&r, "web", TRAFFIC_ENDED), 20 * (6 + hits * 3 / 4));
		assert_int_equal(sum_counts(&r, "api", TRAFFIC_ENDED), 20 * (2 + hits / 4));
		assert_int_equal(sum_counts(&r, "db", TRAFFIC_ENDED), 20);
		done(&r);
	}
}

static void a_forgotten_backend_leaves_its_alarm_and_counts(UNUSED void **state)
{
	struct recorder r = begin(PROBLEM_APPLICATION_ERRORS);
	int64_t failed = 0;
	play(&r, 10, 15, 0, PROBLEM_APPLICATION_ERRORS);
	play(&r, 5, 0, 10, PROBLEM_APPLICATION_ERRORS);
	request_log_forget(&r.log, &r.meter);
	request_log_tick(&r.log, r.now_ms, read_back, &r);
	assert_int_equal(r.log.proxies.count, 0);
	assert_int_equal(sum_alarms(&r, SEVERITY_CRITICAL).failed, 50);
	VEC_FOREACH (const struct traffic, row, &r.counts)
		failed += row->counts[TRAFFIC_FAILED];
	assert_int_equal(failed, 50);
	done(&r);
}

static void damaged_records_give_no_impossible_figures(UNUSED void **state)
{
	for (unsigned seed = 1; seed <= 2000; seed++) {
		char alarms[] =
			"failures\nweb 19800 5400 72 70 later\napi 9000 0 5 5 no-backend warning\n";
		char counts[] = "requests 60000\nweb 720 3\napi 5 5 later\n";
		char *text = seed % 8 < 4 ? alarms : counts;
		struct recorder r = begin(PROBLEM_NO_BACKEND);
		unsigned random = seed;
		for (unsigned i = 0; i < seed % 4; i++) {
			const size_t at = (size_t)rand_r(&random) % strlen(text);
			text[at] = " \n09-x"[rand_r(&random) % 6];
		}
		const bool is_read = request_lines_read(text, strlen(text), 60000, r.arena,
							&r.counts, &r.alarms);
		assert_true(seed % 4 != 0 || (is_read && r.counts.count + r.alarms.count == 2));
		VEC_FOREACH (const struct failed_requests, part, &r.alarms) {
			assert_in_range(part->from_ms, 0, part->to_ms);
			assert_in_range(part->failed, 1, part->requests);
		}
		VEC_FOREACH (const struct traffic, row, &r.counts) {
			assert_in_range(row->from_ms, 0, row->to_ms);
			assert_true(row->counts[TRAFFIC_ENDED] >= 0 &&
				    row->counts[TRAFFIC_FAILED] >= 0);
		}
		done(&r);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(client_errors_count_as_failed_only_in_their_outage),
		cmocka_unit_test(a_count_has_its_latency_only_if_that_is_known),
		cmocka_unit_test(outages_are_exact_to_a_poll),
		cmocka_unit_test(a_warning_keeps_its_counts_when_it_becomes_an_outage),
		cmocka_unit_test(usual_errors_are_no_alarm_and_a_small_rise_is_no_outage),
		cmocka_unit_test(a_backend_that_hangs_fails_from_its_last_response),
		cmocka_unit_test(a_hang_goes_on_after_a_save_in_a_round_that_misses_it),
		cmocka_unit_test(denials_replace_successes_across_an_idle_poll),
		cmocka_unit_test(denials_beside_successes_or_on_an_idle_site_are_no_alarm),
		cmocka_unit_test(a_tcp_backend_hangs_when_its_brief_sessions_stop_ending),
		cmocka_unit_test(a_new_or_growing_pool_is_no_hang),
		cmocka_unit_test(a_pool_may_grow_after_brief_sessions_have_stopped),
		cmocka_unit_test(websockets_are_no_hang),
		cmocka_unit_test(time_without_polls_is_no_part_of_an_alarm),
		cmocka_unit_test(no_record_is_later_than_an_unsaved_outage),
		cmocka_unit_test(strays_count_from_before_their_error_page_was_known),
		cmocka_unit_test(requests_from_an_absence_are_spread_over_it),
		cmocka_unit_test(each_request_is_counted_once),
		cmocka_unit_test(backends_that_come_and_go_are_counted_but_not_kept),
		cmocka_unit_test(services_share_the_cache_hits_and_keep_their_alarms),
		cmocka_unit_test(a_forgotten_backend_leaves_its_alarm_and_counts),
		cmocka_unit_test(damaged_records_give_no_impossible_figures),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
