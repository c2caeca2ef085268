/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Feeds each poll's HAProxy counters into the request meters (request_meters.h). */

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/find_text.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/cache_hits.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/changes/server_logs.h"
#include "model/live_incident.h"
#include "model/network/network.h"
#include "model/visibility.h"

#define KEEPS_UP_LEAST 3

/* A response time is derived from so many requests, or from fewer that move the average so far. */
#define TIMED_LEAST    64
#define TIMED_SHIFT_MS 4

#define FAILURE_SCORE_FADES_MS 10000.0
/* Servers with this many times the failure score of the others account for an alarm. */
#define FAILURE_SCORE_TIMES 5
/* A bad server loses this many times as many requests as the average peer. */
#define BAD_TIMES 4

/* Clients have left if so many requests are missing, in at least this time. */
#define DESERTED_LEAST 5
#define DESERTED_MS    1500

/* After a restart of HAProxy or the return of a VIP, pools reopen their connections. Those stay
 * open, as if the servers were not responding. */
#define REFILL_MS 10000

/* Fewer open sessions are never reported to have become shorter (session_length.c). */
#define POOL_LEAST 10

/* An HAProxy without a request for so long, while another serves, knows nothing of its servers. */
#define LEFT_MS 30000

/* An alarm outlasts a restart of holter that takes up to this long. */
#define RESTART_MS (5 * CLOCK_MINUTE_MS)

#define TALLY_GAP_MS 15000

/* Unless another share is declared, since scanners get an error page all day. */
#define STRAYS_TOLERATED 0.2

static enum detector_pace request_meters_pace(const struct history *history)
{
	if (history->is_continuous)
		return DETECTOR_CONTINUOUS;
	return history->single ? DETECTOR_ONCE : DETECTOR_PERIODIC;
}

/* `elapsed_ms` is negative if the last poll was of another process. */
static void request_meters_read_server(struct request_meter_server *s, const struct hap_row *row,
				       int64_t elapsed_ms, enum detector_pace pace)
{
	const int64_t *numbers = row->numbers;
	const int64_t errors = requests_clamp(numbers[HAP_HRSP_5XX]);
	const struct request_meter_server before = *s;
	s->is_read = true;
	s->begun = requests_clamp(numbers[HAP_STOT]);
	s->lost = errors + requests_clamp(hap_unanswered(row));
	s->served = requests_clamp(hap_answered(row)) - errors;
	s->failures = s->lost + requests_clamp(numbers[HAP_SRV_ABRT]) +
		      requests_clamp(numbers[HAP_WRETR]) + requests_clamp(numbers[HAP_CLI_ABRT]);
	if (elapsed_ms < 0 || !before.is_read) {
		s->failure_score = s->losses = 0;
		return;
	}
	const int64_t failures = MAX(s->failures - before.failures, 0);
	const int64_t lost = MAX(s->lost - before.lost, 0);
	const int64_t served = MAX(s->served - before.served, 0);
	const double fading = 1 + (double)elapsed_ms / FAILURE_SCORE_FADES_MS;
	s->failure_score = s->failure_score / fading + (double)failures;
	s->losses = s->losses / fading + (double)lost;
	s->has_left = !hap_gets_clients(row) || (failures == 0 && s->has_left);
	s->is_cleared = s->has_left || (failures == 0 && s->is_cleared);
	s->keeps_up = served >= MAX(s->begun - before.begun, KEEPS_UP_LEAST);

	if (s->detector == NULL && s->lost > 0 && numbers[HAP_HRSP_5XX] >= 0 &&
	    pace != DETECTOR_ONCE) {
		s->detector = xcalloc(1, sizeof(*s->detector));
		share_detector_seed(
			s->detector,
			(struct request_sum){ before.lost, before.lost + before.served, 0 });
	}
	if (s->detector == NULL)
		return;
	const bool was_alarmed = request_verdict_is_alarm(&s->detector->verdict);
	share_detector_add(s->detector, (struct request_sum){ lost, lost + served, elapsed_ms },
			   &(struct share_rules){ .pace = pace });
	if (!hap_gets_clients(row))
		share_detector_close(s->detector);
	s->is_cleared |= was_alarmed && !request_verdict_is_alarm(&s->detector->verdict);
}

/* Whether requests have stopped coming, and another HAProxy has served some since. */
static bool request_meters_has_moved(const struct history_row *own)
{
	const struct served_readings *r = own->served;
	const int64_t idle_ms = MIN(r->quiet_ms[SERVED_BEGUN], r->quiet_ms[SERVED_REQUESTS]);
	const double rate = (double)requests_more(r, SERVED_BEGUN) /
			    (double)MAX(requests_span_ms(r) - idle_ms, 1);
	return idle_ms >= DESERTED_MS && rate * (double)idle_ms >= DESERTED_LEAST &&
	       own->meter.whole->signs.served_ms > r->last.ms - idle_ms;
}

/* Whether only another HAProxy has had requests. They may have moved before holter's start. */
static bool request_meters_is_standby(const struct history_row *own)
{
	const struct served_readings *r = own->served;
	return requests_span_ms(r) > 0 && requests_more(r, SERVED_BEGUN) == 0 &&
	       requests_more(r, SERVED_REQUESTS) == 0 &&
	       own->meter.whole->signs.served_ms > r->last.ms - requests_span_ms(r);
}

/* Whether new TCP sessions may be those of pools that reconnect. */
static bool request_meters_note_refill(struct history_row *own, bool is_emptied, int64_t elapsed_ms)
{
	const struct served_readings *r = own->served;
	if (is_emptied)
		own->meter.refill_ms = REFILL_MS;
	else if (r->last.of[SERVED_OPEN] > 0 || r->quiet_ms[SERVED_BEGUN] == 0)
		own->meter.refill_ms = MAX(own->meter.refill_ms - MAX(elapsed_ms, 0), 0);
	return r->last.of[SERVED_ERRORS] < 0 && own->meter.refill_ms > 0;
}

/* A TCP session that ends while no byte goes out has timed out. It leaves a hang, but is no response
 * that could end it. */
static void request_meters_drop_timeouts(struct history_row *own, struct served_silence *silence,
					 const struct hap_row *server)
{
	const int64_t *numbers = server->numbers;
	const int64_t ended = requests_clamp(numbers[HAP_STOT]) -
			      requests_clamp(numbers[HAP_SCUR]) - silence->answered;
	struct served_readings *r = own->served;
	if (numbers[HAP_HRSP_5XX] >= 0 || (own->meter.backlog.hung == 0 && !r->is_timing_out) ||
	    silence->ms < 0 || r->quiet_ms[SERVED_BYTES_OUT] == 0 || ended <= 0)
		return;
	/* Unless they are known to have waited, they may be port checks beside an idle pool. */
	if (!r->is_timing_out)
		silence->begun += ended;
	silence->answered += ended;
	r->timeouts += ended;
}

/* `rows` begins with the proxy's servers. */
static void request_meters_read_servers(struct history_row *const *rows,
					const struct served_proxy *served,
					const struct request_meter_reading *reading,
					enum detector_pace pace)
{
	struct history_row *own = rows[served->servers];
	const struct served_readings *r = own->served;
	const int64_t elapsed_ms =
		reading->is_comparable && r->previous.ms >= 0 ? r->last.ms - r->previous.ms : -1;
	const bool has_moved = request_meters_has_moved(own);
	const bool is_refilling =
		request_meters_note_refill(own, has_moved || reading->is_reloaded, elapsed_ms);
	const bool is_left = request_meters_is_standby(own) && r->quiet_ms[SERVED_BEGUN] >= LEFT_MS;
	own->served->is_timing_out = requests_are_timing_out(served, own->meter.backlog.hung > 0);
	own->served->output = requests_find_output(served);
	int64_t stranded = 0;
	for (size_t i = 0; i < served->servers; i++) {
		struct history_row *server = rows[i];
		const struct hap_row *row = (served->proxy - served->servers)[i].row;
		request_meters_read_server(&server->trail, row, elapsed_ms, pace);
		request_meters_drop_timeouts(own, &server->silence, row);
		if (pace != DETECTOR_CONTINUOUS) {
			requests_add_server(own->served, &server->silence, row,
					    reading->is_comparable);
			continue;
		}
		const bool is_used = !has_moved && hap_gets_clients(row);
		const bool was_silent = own->meter.backlog.hung > 0 &&
					r->previous.ms - server->silence.ms >= SERVED_PAUSE_MS;
		if (was_silent) {
			server->trail.failure_score += (double)own->meter.backlog.hung;
			server->trail.is_cleared = !is_used || server->trail.keeps_up;
		}
		requests_add_server(own->served, &server->silence, row,
				    elapsed_ms >= 0 && is_used && !is_refilling &&
					    !server->trail.keeps_up);
		server->trail.is_cleared |= has_moved || request_meters_is_standby(own);
		if (!is_used || is_left)
			outliers_clear(server->peer, true);
		if (row->state == HAP_STATE_DOWN)
			stranded += requests_clamp(row->numbers[HAP_SCUR]);
	}
	own->meter.backlog.stragglers = MAX(own->meter.backlog.stragglers, stranded);
}

static void request_meters_compare_servers(struct history_row *const *rows,
					   const struct served_proxy *served, bool is_alone,
					   enum detector_pace pace)
{
	if (!outliers_are_comparable(served->proxy, served->servers))
		return;
	const struct request_series *series = &rows[served->servers]->meter.whole->series;
	const struct served_readings *r = served->readings;
	struct outlier_server *kept[PEERS_MAX];
	for (size_t i = 0; i < served->servers; i++)
		kept[i] = history_row_peer(rows[i]);
	/* In a single run, the bad server's own errors would pass for the usual ones. */
	const double usual = pace == DETECTOR_ONCE ? 0 : series->failures.verdict.usual_share;
	const struct outlier_group group = { served->proxy - served->servers, kept, served->servers,
					     MAX(usual, series->tolerated) };
	outliers_add(&group, is_alone || r->previous.ms < 0 ? -1 : r->last.ms - r->previous.ms,
		     r->previous.of[SERVED_BEGUN] == 0);
}

/* The state of the servers can prove an end sooner than requests, of which there may be few. */
static bool request_meters_is_cause_gone(struct request_meter *meter,
					 struct history_row *const *rows,
					 const struct served_proxy *served)
{
	double cleared = 0;
	double leaving = 0;
	double staying = 0;
	bool has_server = false;
	for (size_t i = 0; i < served->servers; i++) {
		const struct hap_row *row = (served->proxy - served->servers)[i].row;
		has_server |= hap_gets_clients(row) && !hap_is_turning(row);
		if (rows[i]->trail.is_cleared)
			cleared += rows[i]->trail.failure_score;
		else if (hap_is_turning(row))
			leaving += rows[i]->trail.failure_score;
		else
			staying += rows[i]->trail.failure_score;
	}
	const struct failure_mode *mode = requests_mode_at(meter->series.latest);
	meter->series.is_failing_over = has_server && leaving > FAILURE_SCORE_TIMES * staying;
	if (!has_server || meter->is_hanging)
		return false;
	if (mode->of == SERVED_AFTER_DOWN)
		return !meter->has_failed;
	const bool is_of_server = mode->is_of_server || mode->of == SERVED_HANGING;
	return (is_of_server || !request_series_is_failing(&meter->series)) &&
	       cleared > FAILURE_SCORE_TIMES * (staying + leaving);
}

/* Takes the servers' failures so far for history. */
static void request_meters_clear_servers(struct history_row *const *rows, size_t count)
{
	for (size_t i = 0; i < count; i++) {
		rows[i]->trail.is_cleared = true;
		rows[i]->trail.failure_score = 0;
		if (rows[i]->trail.keeps_up)
			intermittent_merge(&rows[i]->intermittent);
		outliers_clear(rows[i]->peer, false);
	}
}

/* If most aborts come before a response, those after a 2xx are the ends of streams. */
static int64_t request_meters_count_given_up(const struct served_readings *r, int64_t all)
{
	const int64_t aborts = requests_increase(&r->previous, &r->last, SERVED_LEFT);
	const int64_t unanswered = all - requests_increase(&r->previous, &r->last, SERVED_GOOD);
	return 2 * unanswered >= aborts ? MIN(aborts, unanswered) : aborts;
}

/* Clients abort some requests at any time, so those count only during a fault. */
static void request_meters_tally(struct history_row *own, int64_t failed, int64_t all)
{
	struct request_meter *meter = own->meter.whole;
	const struct served_readings *r = own->served;
	if (r->last.of[SERVED_ERRORS] >= 0 && own->meter.backlog.stragglers > 0)
		failed = MAX(failed, request_meters_count_given_up(r, all));
	meter->failed = requests_clamp(meter->failed + failed);
	if (all > meter->ended.all)
		meter->carrier = hash_text(1, own->instance);
	meter->ended.all = requests_clamp(meter->ended.all + all);
	meter->ended.failed = requests_clamp(meter->ended.failed + failed);
	meter->recent += (double)failed;
	if (failed > 0)
		meter->clean_ms = 0;
}

/* A HAProxy that has had too few requests takes the usual response time from the others. */
static void request_meters_share_response_time(struct request_series *series,
					       struct served_readings *r)
{
	if (series->response_ms >= 0 && (r->previous.ms < 0 || r->last.of[SERVED_USUAL_MS] < 0))
		r->next.of[SERVED_USUAL_MS] = r->last.of[SERVED_USUAL_MS] = series->response_ms;
	else if (r->quiet_ms[SERVED_REQUESTS] == 0)
		series->response_ms = r->last.of[SERVED_USUAL_MS];
}

/* A 5xx of "http-request return" is a denial, but HAProxy counts it only as intercepted, like a
 * redirect or the response of a monitor-uri. A monitor that fails turns no client away.
 * A maintenance page fails all of its requests by design, so those count as denials too. */
static void request_meters_count_returned(struct request_meter *meter,
					  const struct served_readings *r, int64_t unrelayed,
					  int64_t paged, struct request_increase *more)
{
	const int64_t *total = r->last.of;
	if (meter->series.type != HAP_FRONTEND)
		return;
	if (total[SERVED_GOOD] > 0)
		meter->answers_itself =
			total[SERVED_OWN_PAGES] - total[SERVED_ERRORS] - total[SERVED_REDIRECTED] >=
			total[SERVED_GOOD] - total[SERVED_GOOD] / 10;
	if (meter->answers_itself)
		return;
	const int64_t own = requests_increase(&r->previous, &r->last, SERVED_OWN_PAGES) -
			    requests_increase(&r->previous, &r->last, SERVED_REDIRECTED);
	const int64_t errors = requests_increase(&r->previous, &r->last, SERVED_ERRORS);
	more->lost[request_series_index(PROBLEM_REQUESTS_DENIED)] +=
		MIN(MAX(MIN(own, unrelayed), 0) + paged, errors);
}

static struct request_increase request_meters_count(struct request_meter *meter,
						    const struct cluster *cluster,
						    const struct served_proxy *served,
						    const struct request_meter_reading *reading)
{
	const struct served_readings *r = served->readings;
	struct request_increase more = request_series_count(served, reading->astray);
	request_meters_count_returned(meter, r, reading->unrelayed, reading->paged, &more);
	const struct network_proxy *conf = NULL;
	if (!meter->series.was_brief && requests_increase(&r->previous, &r->last, SERVED_CUT) > 0)
		conf = network_find_proxy(cluster, served->proxy->instance, meter->name);
	request_series_excuse_streams(&meter->series, &more, served->proxy->row,
				      conf == NULL ? 0 : conf->idle_ms);
	return more;
}

/* A robot's errors can also come in a row on one server, but then its peers get their share. */
static bool request_meters_has_bad_server(struct history_row *const *rows,
					  const struct served_proxy *served)
{
	double worst = 0;
	double others = 0;
	size_t peers = 0;
	for (size_t i = 0; i < served->servers; i++) {
		const struct request_meter_server *server = &rows[i]->trail;
		if (server->detector != NULL && server->detector->verdict.is_total) {
			worst = MAX(worst, server->losses);
			continue;
		}
		const struct hap_row *row = (served->proxy - served->servers)[i].row;
		others += server->losses;
		peers += hap_gets_clients(row) && row->numbers[HAP_BCK] <= 0;
	}
	return worst > BAD_TIMES * others / (double)MAX(peers, 1);
}

/* HAProxy has only a moving average in whole milliseconds, which takes many minutes to follow a quiet
 * service. The latest requests' own time is derived from how it has moved, unless that is rounding. */
static void request_meters_add_timing(struct history_row *own, int64_t requests)
{
	const struct served_readings *r = own->served;
	struct request_meter_mean *means = own->meter.means;
	const struct request_meter_mean now = { r->last.of[SERVED_MEAN_MS],
						r->last.of[SERVED_REQUESTS] };
	if (means[1].requests == 0)
		means[0] = means[1] =
			(struct request_meter_mean){ r->previous.of[SERVED_MEAN_MS],
						     r->previous.of[SERVED_REQUESTS] };
	if (now.requests - means[1].requests >= TIMED_LEAST ||
	    llabs(now.ms - means[1].ms) >= TIMED_SHIFT_MS) {
		means[0] = means[1];
		means[1] = now;
	}
	const int64_t ms = llabs(now.ms - means[0].ms) <= 1
				   ? now.ms
				   : requests_recent_mean(means[0].ms, means[0].requests, now.ms,
							  now.requests);
	own->meter.whole->timing.timed += (float)requests;
	own->meter.whole->timing.response_ms += (float)requests * (float)MAX(ms, 0);
}

/* Adds an increase to the round, with what the open requests and the servers say about it. */
static void request_meters_add_increase(struct history_row *const *rows,
					const struct served_proxy *served,
					struct request_increase *more,
					const struct request_meter_reading *reading)
{
	struct history_row *own = rows[served->servers];
	struct request_meter *meter = own->meter.whole;
	const bool is_alarmed = request_series_is_failing(&meter->series);
	const int64_t ended = request_series_failed(more);
	const int64_t timeouts = own->meter.backlog.hung > 0 ? own->served->timeouts : 0;
	request_meters_tally(own, MAX(ended, timeouts), more->all);
	request_series_count_hung(more, served, &own->meter.backlog);
	const int64_t failed = request_series_failed(more);
	if (!is_alarmed && ended > 2 * failed)
		request_meters_clear_servers(rows, served->servers);
	/* A new process takes some seconds to show that a hang continues. It counts a TCP session when
	 * that begins, which is no success while no byte goes out. */
	const struct served_readings *r = own->served;
	const bool is_mute = r->last.of[SERVED_ERRORS] < 0 && r->last.of[SERVED_BYTES_OUT] == 0 &&
			     r->quiet_ms[SERVED_BEGUN] == 0 && r->last.of[SERVED_OPEN] > 0;
	const enum served_of of = requests_mode_at(meter->series.dominant)->of;
	if (is_alarmed && (of == SERVED_HANGING || of == SERVED_MUTE))
		more->is_hanging |= reading->is_reloaded || r->is_waiting || is_mute;
	more->has_bad_server = failed > 0 && request_meters_has_bad_server(rows, served);
	/* Right after an outage, servers may pass their checks and still hang. */
	const struct request_verdict *verdict = &meter->series.failures.verdict;
	const bool was_failing =
		is_alarmed || (verdict->past.failed > 0 && verdict->past_age_ms < CLOCK_MINUTE_MS);
	const bool has_responded = r->last.of[SERVED_ERRORS] >= 0 ||
				   requests_increase(&r->previous, &r->last, SERVED_BYTES_OUT) > 0;
	/* Sessions that are usually brief prove nothing by beginning, as when a VIP returns. */
	const bool is_as_usual =
		more->sessions.ended > 0 ||
		session_length_mean_ms(meter->series.sessions.usual) >= SERVED_DELAY_MS;
	if (more->all > failed && (has_responded || (is_as_usual && !was_failing)))
		meter->signs.served_ms = MAX(meter->signs.served_ms, own->read_ms);
	if (failed > 0 || (!is_alarmed && own->served->quiet_ms[SERVED_RETRIED] == 0))
		meter->witness = hash_text(1, own->instance);
	/* After lost access, an increase covers many intervals. */
	const int64_t next_ms = reading->interval_ms > 0 ? reading->interval_ms : more->ms;
	const bool has_clients =
		more->all + more->lost[request_series_index(PROBLEM_TLS_REFUSED)] > 0;
	if (has_clients || more->is_hanging || more->is_waiting)
		own->meter.due_ms = own->read_ms + 2 * MIN(next_ms, more->ms);
	/* HAProxy's uptime is in whole seconds. */
	if (has_clients && own->type == HAP_FRONTEND)
		more->counted_ms = reading->is_reloaded && reading->uptime_ms >= 0
					   ? reading->uptime_ms + CLOCK_SECOND_MS / 2
					   : more->ms;
	if (has_clients)
		meter->timing.seen_ms = MAX(meter->timing.seen_ms, (float)more->ms);
	if (more->timing.requests > 0)
		request_meters_add_timing(own, more->timing.requests);
	request_series_merge(&meter->round, more);
}

/* An earlier release's file has a frontend's series without its last tracks. */
static void request_meters_seed_blanks(struct request_meter *meter,
				       const struct request_increase *totals,
				       enum detector_pace pace)
{
	struct request_series *series = &meter->series;
	for (size_t i = REQUEST_BACKEND_TRACKS; series->type == HAP_FRONTEND && i < REQUEST_TRACKS;
	     i++) {
		const struct request_verdict *verdict = request_series_verdict(series, i);
		if (!request_verdict_is_blank(verdict) || verdict->usual.ms > 0)
			continue;
		struct request_series seeded = { .type = HAP_FRONTEND };
		request_series_seed(&seeded, totals, pace);
		series->refusals[i - 1] = seeded.refusals[i - 1];
	}
}

/* Takes the usual shares from the counters of the previous reading. */
static void request_meters_seed(struct request_meter *meter, const struct served_proxy *served,
				int64_t uptime_ms, enum detector_pace pace)
{
	const struct served_readings earlier = { .previous.ms = -1,
						 .last = served->readings->previous };
	struct served_proxy then = *served;
	then.readings = &earlier;
	struct request_increase totals = request_series_count(&then, SERVED_MOST);
	request_meters_count_returned(meter, &earlier, SERVED_MOST, 0, &totals);
	totals.ms = MAX(uptime_ms, 0);
	if (meter->seen_ms == 0)
		request_series_seed(&meter->series, &totals, pace);
	else
		request_meters_seed_blanks(meter, &totals, pace);
}

/* Requests that hang in a former process time out unseen. TCP counts a session when it begins. */
static void request_meters_drop_backlog(struct history_row *own)
{
	const int64_t hung = own->meter.backlog.hung;
	own->meter.backlog = (struct request_backlog){ 0 };
	request_meters_tally(own, hung, own->served->last.of[SERVED_ERRORS] >= 0 ? hung : 0);
}

/* The outcome of waiting requests is lost with their process, which is no sign of a recovery. */
static void request_meters_note_reload(struct request_meter_signs *signs, int64_t read_ms)
{
	signs->reloaded_ms = read_ms;
	if (signs->is_waiting)
		signs->failed_ms = read_ms;
}

/* A frontend is judged without the errors of its backends, but its requests did end in them. */
static void request_meters_tally_relayed(struct request_meter *meter,
					 const struct served_proxy *frontend,
					 const struct request_increase *own)
{
	const struct request_increase all = request_series_count(frontend, SERVED_MOST);
	/* TCP has no error responses, so any session may have failed. */
	const int64_t errors = frontend->readings->last.of[SERVED_ERRORS] < 0
				       ? all.all
				       : request_series_failed(&all) - request_series_failed(own);
	meter->relayed =
		request_sum_plus(meter->relayed, (struct request_sum){ errors, all.all, all.ms });
	const struct served_readings *r = frontend->readings;
	if (r->last.of[SERVED_ERRORS] < 0)
		return;
	meter->errors = requests_clamp((meter->round.ms > 0 ? meter->errors : 0) + errors);
	meter->successes = requests_clamp(
		meter->successes + requests_increase(&r->previous, &r->last, SERVED_GOOD) +
		requests_increase(&r->previous, &r->last, SERVED_REDIRECTED));
}

/* The part of a frontend's refusals that falls into the last `ms`, if they have come evenly. */
static struct request_increase request_meters_take_refusals(const struct request_increase *totals,
							    int64_t ms)
{
	const double part = MIN((double)ms / (double)MAX(totals->ms, 1), 1);
	struct request_increase more = { .ms = ms,
					 .all = llround(part * (double)totals->all),
					 .handshakes = llround(part * (double)totals->handshakes) };
	for (size_t i = 0; i < FAILURE_MODE_COUNT; i++)
		more.lost[i] = llround(part * (double)totals->lost[i]);
	return more;
}

/* Whether a frontend's process has had no success, but has refused clients since the last round. */
static bool request_meters_has_only_refused(const struct request_meter *meter,
					    const struct served_readings *r,
					    const struct request_increase *totals)
{
	return meter->series.type == HAP_FRONTEND && r->never_succeeded &&
	       r->last.ms > meter->seen_ms && r->last.ms - meter->seen_ms <= totals->ms &&
	       request_series_sum(totals, HAP_FRONTEND, REQUEST_REFUSALS).failed >=
		       DETECTOR_TOTAL_LEAST;
}

static void request_meters_note_use(const struct history *history, const struct history_row *own,
				    const struct request_increase *more)
{
	const struct served_readings *r = own->served;
	struct request_meter *meter = own->meter.whole;
	if (requests_increase(&r->previous, &r->last, SERVED_BEGUN) + more->all == 0)
		return;
	const struct service_level *level = live_incidents_level(history->incidents, meter->name);
	lulls_note_requests(&meter->signs.lulls, own->read_ms - more->ms, own->read_ms,
			    meter->signs.served_ms,
			    level != NULL && level->severity > SEVERITY_INFO);
}

void request_meters_add(struct history *history, const struct cluster *cluster, size_t index,
			const struct request_meter_reading *reading)
{
	struct history_row *own = history->by_proxy[index];
	if (own->meter.whole == NULL)
		own->meter.whole = request_meters_get(history, own->type, own->proxy);
	struct request_meter *meter = own->meter.whole;
	/* A backend that has returned is treated like one from an earlier run. */
	if (meter->turn + 1 < history->turn && own->meter.next_round == 0)
		meter->rounds = 0;
	meter->turn = history->turn;
	if (reading == NULL) {
		if (own->meter.next_round <= meter->rounds &&
		    history->observed_ms < own->meter.due_ms)
			meter->awaited_turn = history->turn;
		return;
	}
	struct served_readings *r = own->served;
	const struct cluster_proxy *proxy = &cluster->proxies[index];
	const struct served_proxy served = { .proxy = proxy,
					     .servers = requests_count_servers(proxy, index),
					     .readings = r };
	struct history_row *const *rows = &history->by_proxy[index - served.servers];
	/* A saved response has nothing to do with one that was read earlier. */
	const bool is_alone = reading->is_file && history->single && r->next.ms == r->last.ms &&
			      r->previous.of[SERVED_REQUESTS] == 0;
	if (is_alone) {
		meter->series = (struct request_series){ .type = own->type, .response_ms = -1 };
		meter->seen_ms = 0;
	}
	if (!reading->is_comparable) {
		request_meters_drop_backlog(own);
		own->meter.means[1].requests = 0;
		/* A former process keeps the long sessions. If there were hardly any, that must stay
		 * known, or a hang would pass for a new pool. */
		struct session_length *sessions = &meter->series.sessions;
		if (sessions->usual.open_ms >= POOL_LEAST * sessions->usual.ms)
			*sessions = (struct session_length){ 0 };
	}
	if (reading->is_reloaded || meter->rounds == 0)
		request_meters_note_reload(&meter->signs, own->read_ms);
	if (own->type == HAP_FRONTEND && history->is_continuous)
		cache_hits_credit(
			history, cluster, index,
			reading->is_reloaded && r->previous.of[SERVED_BEGUN] == 0 &&
				requests_are_own(&r->last, reading->accepted, reading->uptime_ms));
	own->meter.next_round = meter->rounds + 1;
	own->meter.due_ms = 0;
	meter->round_ms = MAX(meter->round_ms, r->last.ms);
	request_meters_share_response_time(&meter->series, r);
	if (own->type == HAP_BACKEND)
		meter->series.tolerated = purpose_find_tolerated(
			cluster->snapshot->purposes, cluster->snapshot->purpose_count, meter->name);
	request_meters_compare_servers(rows, &served, is_alone, request_meters_pace(history));
	request_meters_read_servers(rows, &served, reading, request_meters_pace(history));

	struct request_increase more = request_meters_count(meter, cluster, &served, reading);
	if (r->previous.ms >= 0) {
		request_meters_note_use(history, own, &more);
		server_logs_count(history, cluster, &served, &more);
		/* An earlier release's file has the counters, but no series. */
		if (meter->seen_ms == 0 || own->type == HAP_FRONTEND)
			request_meters_seed(meter, &served, reading->uptime_ms - more.ms,
					    request_meters_pace(history));
		if (own->type == HAP_FRONTEND)
			request_meters_tally_relayed(meter, &served, &more);
		request_meters_add_increase(rows, &served, &more, reading);
		return;
	}
	more.ms = MAX(reading->uptime_ms, 0);
	const struct request_verdict *failures = &meter->series.failures.verdict;
	/* A process that began after the last round, as after a failover, has only new requests. */
	const int64_t gap_ms = r->last.ms - meter->seen_ms;
	const bool is_new = !reading->is_file && !reading->has_loaded && reading->uptime_ms > 0 &&
			    reading->uptime_ms < gap_ms && gap_ms <= SERVED_OLD_MS &&
			    requests_are_own(&r->last, reading->accepted, reading->uptime_ms);
	const bool has_refused =
		!reading->is_file && request_meters_has_only_refused(meter, r, &more);
	if (has_refused)
		more = request_meters_take_refusals(&more, gap_ms);
	if (is_new || has_refused || (r->never_succeeded && meter->seen_ms == 0))
		request_meters_add_increase(rows, &served, &more, reading);
	else if (failures->current.all + failures->past.all == 0 &&
		 request_series_all_refusals(&meter->series)->verdict.current.all == 0)
		request_series_seed(&meter->series, &more, request_meters_pace(history));
	else
		request_meters_seed_blanks(meter, &more, request_meters_pace(history));
}

/* Ends the failures, and the retries and aborts that came with them. */
static void request_meters_end_alarm(struct request_series *series)
{
	request_series_close(series, 0);
	request_series_retire_name(series);
	for (size_t i = 0; i < FAILURE_MODE_COUNT; i++) {
		const struct failure_mode *mode = requests_mode_at(i);
		if (mode->is_of_server && mode->refusal.kind != REFUSAL_NONE)
			request_series_close(series, request_series_track(mode));
	}
}

/* Another backend has taken over the clients, so none will come to show a recovery. */
static void request_meters_hand_over(struct request_meter *meter)
{
	request_meters_end_alarm(&meter->series);
	meter->signs.served_ms = meter->signs.failed_ms = 0;
}

/* The time that a frontend's requests of the round have taken. If that is in doubt, it is the time
 * that they usually take, so that the rate stays. A process that ended unseen has taken its counts
 * along. An HAProxy that responds late has the requests of rounds that have ended without it. */
static int64_t request_meters_find_counted_ms(const struct request_meter *meter, int64_t late_ms)
{
	const struct request_increase *round = &meter->round;
	const struct shortfall_detector *detector = request_series_all_refusals(&meter->series);
	const struct request_sum sum = request_series_sum(round, HAP_FRONTEND, REQUEST_REFUSALS);
	const double all_ms = shortfall_detector_usual_ms(detector, sum.all, true);
	if (all_ms < 0)
		return round->counted_ms;
	if (meter->signs.reloaded_ms > meter->signs.read_ms && sum.ms > TALLY_GAP_MS)
		return (int64_t)MIN(all_ms + 1, (double)sum.ms);
	if (late_ms <= TALLY_GAP_MS)
		return round->counted_ms;
	/* Only successes add time: a scan of a standby would otherwise seem to have replaced them. */
	const double ms = shortfall_detector_usual_ms(detector, request_sum_good(sum), false);
	return MAX((int64_t)MIN(ms, (double)(sum.ms + late_ms)), sum.ms);
}

/* Whether the HAProxy that had the last requests cannot be read. */
static bool request_meters_has_lost_carrier(const struct request_meter *meter,
					    const struct snapshot *snapshot)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->instance != NULL && visibility_is_lost(source) &&
		    hash_text(1, source->instance) == meter->carrier)
			return true;
	}
	return false;
}

/* A standby's silence is no sign that there were no requests. An HAProxy that is back has those of
 * its whole absence, which would be a spike if the others have logged that time. */
static void request_meters_log_round(struct request_meter *meter, const struct snapshot *snapshot)
{
	struct trend_counts counts = meter->timing;
	const float unlogged_ms = (float)(meter->seen_ms - meter->log.read_ms);
	if (counts.seen_ms > unlogged_ms + TALLY_GAP_MS ||
	    (meter->ended.all == 0 && request_meters_has_lost_carrier(meter, snapshot)))
		return;
	counts.seen_ms = MIN(MAX(counts.seen_ms, (float)meter->round.ms), unlogged_ms);
	counts.requests = (float)meter->ended.all;
	counts.failed = (float)meter->ended.failed;
	trend_log_add(&meter->log, meter->seen_ms, counts);
}

/* `service` is the backend if that has servers, or NULL. */
static void request_meters_end_round(struct history *history, struct request_meter *meter,
				     const struct cluster *cluster,
				     const struct cluster_proxy *service)
{
	struct request_series *series = &meter->series;
	struct request_increase *round = &meter->round;
	const int64_t gap_ms = MAX(meter->round_ms - meter->seen_ms, 0);
	const bool was_alarmed = request_series_is_failing(series);
	/* What an earlier run saw long ago says nothing about the present. */
	const int64_t old_ms = history->is_continuous ? RESTART_MS : SERVED_OLD_MS;
	for (size_t i = 0; meter->rounds == 0 && gap_ms > old_ms && i < REQUEST_TRACKS; i++) {
		request_series_close(series, i);
		struct detector_record record = request_series_save(series, i);
		record.past_age_ms = SERVED_OLD_MS;
		request_series_restore(series, i, &record);
		series->delay.requests = 0;
	}
	/* The polls of several HAProxys cover the same time. */
	if (!round->is_hanging)
		round->ms = MIN(round->ms, gap_ms);
	const int64_t late_ms = MAX(round->counted_ms - round->ms, 0);
	round->counted_ms -= late_ms;
	if (series->type == HAP_FRONTEND && history->is_continuous && meter->rounds > 0)
		round->counted_ms = request_meters_find_counted_ms(meter, late_ms);
	const bool is_left = service != NULL && diversions_follow_exit(history, meter);
	/* The sink's detector has already waited out a burst. */
	const bool is_proven = service != NULL &&
			       diversions_charge(history, meter, cluster, service) &&
			       history->is_continuous;
	request_series_add(series, round,
			   is_proven ? DETECTOR_PERIODIC : request_meters_pace(history));
	if (is_left && request_series_is_failing(series))
		request_meters_hand_over(meter);
	if (!was_alarmed && request_series_is_failing(series))
		series->alarm_ms = meter->round_ms;
	if (!request_series_is_failing(series))
		meter->recent -= 2 * series->failures.verdict.usual_share * (double)round->all;
	if (meter->clean_ms > TALLY_GAP_MS || meter->recent < 0)
		meter->recent = 0;
	meter->clean_ms += round->ms;
	meter->signs.read_ms = meter->seen_ms = meter->round_ms;
	meter->round_ms = 0;
	meter->rounds++;
	const int64_t failed = request_series_failed(round);
	const struct request_sum sum = { failed, MAX(round->all, failed), round->ms };
	if (history->is_continuous && share_detector_is_hint(series->failures.verdict.usual, sum))
		meter->signs.failed_ms = meter->seen_ms;
	/* Requests that were waiting in a lost HAProxy have not been served. */
	meter->signs.is_waiting =
		history->is_continuous &&
		(round->is_waiting || (meter->signs.is_waiting && round->all == 0));
	meter->signs.may_be_cut_off = history->is_continuous && service != NULL &&
				      round->all == 0 && diversions_may_cut_off(history, meter);
	meter->has_failed = failed > 0;
	meter->is_hanging = round->is_hanging;
	const int64_t cached = (int64_t)MIN(meter->cached, (double)SERVED_MOST);
	meter->cached -= (double)cached;
	meter->ended.all = requests_clamp(meter->ended.all + cached);
	if (series->type == HAP_BACKEND && history->is_continuous)
		request_meters_log_round(meter, cluster->snapshot);
	if (history->meter_tap.round != NULL)
		history->meter_tap.round(history->meter_tap.user, meter);
	meter->ended = (struct request_sum){ 0 };
	meter->timing = (struct trend_counts){ 0 };
	*round = (struct request_increase){ 0 };
}

static bool request_meters_is_error_page(const struct cluster *c, const struct request_meter *meter)
{
	if (meter->series.type != HAP_BACKEND || !request_series_is_failing(&meter->series))
		return false;
	const struct cluster_service *s =
		FIND_BY(c->services, c->service_count, backend, meter->name);
	return s != NULL && s->purpose == PURPOSE_ERROR_PAGE;
}

void request_meters_judge(struct history *history, const struct cluster *cluster, size_t index)
{
	struct history_row *own = history->by_proxy[index];
	struct request_meter *meter = own->meter.whole;
	const struct cluster_proxy *proxy = &cluster->proxies[index];
	const struct served_proxy served = { .proxy = proxy,
					     .servers = requests_count_servers(proxy, index) };
	if (meter->round_ms > 0 && meter->awaited_turn != history->turn)
		request_meters_end_round(history, meter, cluster,
					 served.servers > 0 ? proxy : NULL);
	if (own->type == HAP_BACKEND && served.servers == 0 && diversions_is_left(history, meter))
		request_meters_hand_over(meter);
	diversions_note_sink(history, meter, cluster, proxy, served.servers > 0,
			     served.servers == 0 && request_meters_is_error_page(cluster, meter));
	if (!history->is_continuous || meter->round_ms > 0 || own->served == NULL)
		return;
	const struct request_verdict *failures = &meter->series.failures.verdict;
	struct history_row *const *rows = &history->by_proxy[index - served.servers];
	struct served_readings *r = own->served;
	/* A new process takes its servers for up until it has checked them. */
	if (meter->witness == hash_text(1, own->instance) && requests_span_ms(r) > 0 &&
	    request_meters_is_cause_gone(meter, rows, &served)) {
		request_meters_end_alarm(&meter->series);
		meter->witness = 0;
		/* Their failures must not also account for those that follow on other servers. */
		for (size_t i = 0; i < served.servers; i++) {
			if (rows[i]->trail.is_cleared)
				rows[i]->trail.failure_score = 0;
		}
	}
	if (request_verdict_is_alarm(failures) && meter->has_failed && r->success.ms < r->last.ms)
		own->meter.backlog.stragglers = requests_clamp(r->last.of[SERVED_OPEN]);
	if (failures->level == own->meter.level)
		return;
	if (own->meter.level >= SEVERITY_WARNING && !request_verdict_is_alarm(failures))
		request_meters_clear_servers(rows, served.servers);
	r->changed = failures->current.all == 0 ? r->last : r->previous;
	own->meter.level = failures->level;
}

/* The errors among a frontend's requests that remain if `usual` fails its share of the others. It
 * explains no more than it has failed since the last call. */
static int64_t request_meters_count_unexplained(struct request_meter *strays,
						struct request_sum relayed,
						const struct request_meter *usual)
{
	if (usual == NULL)
		return relayed.failed;
	const int64_t least = MAX(relayed.failed - MAX(usual->failed - strays->usual_failed, 0), 0);
	strays->usual_failed = usual->failed;
	const double share = request_series_is_diverted(&usual->series)
				     ? 0
				     : request_sum_share(usual->series.failures.verdict.current);
	if (share >= 1)
		return least;
	const double excess = (double)relayed.failed - share * (double)relayed.all;
	return MAX(llround(excess / (1 - share)), least);
}

/* It takes all requests since its last call, because haproxy.cfg may be read after the counters.
 * `usual` is the backend of the frontend's other requests, or NULL. */
static void request_meters_add_strays(struct history *history, const struct request_meter *frontend,
				      const struct request_meter *page,
				      const struct request_meter *usual)
{
	char *name = keyed_join(frontend->name, '/', page->name);
	struct request_meter *strays = request_meters_get(history, HAP_FRONTEND, name);
	free(name);
	strays->error_page = strays->name + strlen(frontend->name) + 1;
	strays->turn = history->turn;
	if (frontend->round_ms > 0)
		return;
	const struct request_sum more = { MAX(frontend->relayed.failed - strays->relayed.failed, 0),
					  MAX(frontend->relayed.all - strays->relayed.all, 0),
					  frontend->relayed.ms - strays->relayed.ms };
	strays->relayed = frontend->relayed;
	if (more.ms <= 0)
		return;
	const int64_t unexplained = request_meters_count_unexplained(strays, more, usual);
	strays->round = (struct request_increase){ .ms = more.ms, .all = more.all };
	strays->round.lost[request_series_index(PROBLEM_NO_BACKEND)] =
		MIN(unexplained, MAX(page->failed - strays->failed, 0));
	strays->failed = page->failed;
	strays->round_ms = frontend->seen_ms;
	strays->carrier = frontend->carrier;
	strays->series.tolerated =
		page->series.tolerated > 0 ? page->series.tolerated : STRAYS_TOLERATED;
	request_meters_end_round(history, strays, NULL, NULL);
}

/* Without haproxy.cfg, any frontend of the same mode may default to an error page. A rule or map of
 * any frontend may lead to a declared one, but only HTTP errors show which frontend that is. */
static bool request_meters_may_lead_to(const struct cluster *cluster,
				       const struct cluster_proxy *proxy,
				       const struct cluster_service *page)
{
	const struct hap_row *row = proxy->row;
	if (row->type != HAP_FRONTEND)
		return false;
	const struct network_proxy *conf = network_find_proxy(cluster, page->instance, row->proxy);
	if (conf != NULL && same_text(conf->backend, page->backend))
		return true;
	if (conf != NULL && (page->purpose_basis != BASIS_DECLARED || !page->is_http))
		return false;
	return same_text(proxy->instance, page->instance) &&
	       (row->numbers[HAP_HRSP_5XX] >= 0) == page->is_http;
}

/* The default backend, or else a listen section's own. NULL if that is the error page. */
static const struct request_meter *request_meters_find_usual(const struct history *history,
							     const struct cluster *cluster,
							     const char *frontend,
							     const struct cluster_service *page)
{
	const struct network_proxy *conf = network_find_proxy(cluster, page->instance, frontend);
	const char *backend = conf != NULL && conf->backend != NULL ? conf->backend : frontend;
	return same_text(backend, page->backend)
		       ? NULL
		       : request_meters_find(history, HAP_BACKEND, backend);
}

void request_meters_judge_strays(struct history *history, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *s = &cluster->services[i];
		if (s->purpose != PURPOSE_ERROR_PAGE || s->servers_total > 0)
			continue;
		const struct request_meter *page =
			request_meters_get(history, HAP_BACKEND, s->backend);
		for (size_t k = 0; k < cluster->proxy_count; k++) {
			const struct cluster_proxy *proxy = &cluster->proxies[k];
			if (!request_meters_may_lead_to(cluster, proxy, s))
				continue;
			const char *name = proxy->row->proxy;
			request_meters_add_strays(
				history, request_meters_get(history, HAP_FRONTEND, name), page,
				request_meters_find_usual(history, cluster, name, s));
		}
	}
}

static int request_meters_compare_times(const void *a, const void *b)
{
	const int64_t x = *(const int64_t *)a;
	const int64_t y = *(const int64_t *)b;
	return (x > y) - (x < y);
}

void request_meters_sweep(struct history *history)
{
	struct keyed *all = &history->meters;
	if (all->count <= REQUEST_METERS_MAX)
		return;
	struct vec times = { 0 };
	for (size_t i = 0; i < all->count; i++) {
		const struct request_meter *meter = all->items[i];
		if (meter->turn != history->turn)
			VEC_PUSH(&times, int64_t, meter->seen_ms);
	}
	size_t excess = MIN(all->count - REQUEST_METERS_MAX, times.count);
	if (excess == 0)
		return;
	qsort(times.items, times.count, sizeof(int64_t), request_meters_compare_times);
	const int64_t until_ms = ((const int64_t *)times.items)[excess - 1];
	vec_done(&times);
	for (size_t i = 0; i < history->rows.count; i++) {
		struct history_row *row = history->rows.items[i];
		if (row->turn != history->turn)
			row->meter.whole = NULL;
	}
	for (size_t i = 0; i < all->count; i++) {
		struct request_meter *meter = all->items[i];
		if (meter->exit.frontend != NULL && meter->exit.frontend->turn != history->turn)
			meter->exit.frontend = NULL;
	}
	for (size_t i = 0; i < all->count && excess > 0; i++) {
		const struct request_meter *meter = all->items[i];
		if (meter->turn == history->turn || meter->seen_ms > until_ms)
			continue;
		if (history->meter_tap.drop != NULL)
			history->meter_tap.drop(history->meter_tap.user, meter);
		keyed_drop(all, i);
		excess--;
	}
	keyed_compact(all);
}

const struct request_meter_signs *request_meters_find_signs(const struct history *history,
							    const char *backend)
{
	static const struct request_meter_signs none;
	const struct request_meter *meter =
		history == NULL ? NULL : request_meters_find(history, HAP_BACKEND, backend);
	return meter == NULL ? &none : &meter->signs;
}

struct request_meter_tally request_meters_count_failed(const struct history *history,
						       const char *backend)
{
	const struct request_meter *meter =
		history == NULL || !history->is_continuous
			? NULL
			: request_meters_find(history, HAP_BACKEND, backend);
	if (meter == NULL)
		return (struct request_meter_tally){ 0 };
	const int64_t total = meter->failed + meter->diverted;
	return (struct request_meter_tally){ total,
					     (int64_t)MIN(meter->recent + 0.5, (double)total) };
}
