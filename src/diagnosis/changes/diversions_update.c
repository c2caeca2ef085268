/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Charges requests that were lost in front of a service to that service (diversions.h). */

#include <math.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/hash.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "model/network/network.h"

/* So many missing requests are no chance. */
#define MISSING_LEAST 10

/* A shorter pause in a page's requests may be one of its clients. */
#define LEFT_MS 1500

/* A lull begins up to so many of the service's gaps before the outage. Open connections delay it. */
#define EARLY_GAPS 3
#define LATE_MS    15000

/* The time over which rates before a pause are averaged. */
#define EXIT_MS 10000.0

/* A frontend's successes have risen if they are so many standard deviations, and a quarter, more. */
#define RISE_DEVIATIONS 4

/* The verdict that has an outage, or NULL. */
static const struct request_verdict *diversions_find_outage(const struct request_series *series)
{
	for (size_t i = REQUEST_TRACKS; series != NULL && i-- > 0;) {
		if (request_series_verdict(series, i)->level == SEVERITY_CRITICAL)
			return request_series_verdict(series, i);
	}
	return NULL;
}

static bool diversions_has_sink(const struct history *history)
{
	return history->sink.meter != NULL && history->sink.turn + 1 >= history->turn;
}

bool diversions_is_sink(const struct history *history, const char *proxy)
{
	return history != NULL && proxy != NULL && diversions_has_sink(history) &&
	       history->sink.name == hash_text(1, proxy);
}

bool diversions_may_cut_off(const struct history *history, const struct request_meter *service)
{
	/* A listen section's clients pass no other frontend. */
	const struct request_meter *own = request_meters_find(history, HAP_FRONTEND, service->name);
	if (own != NULL)
		return request_series_all_refusals(&own->series)->has_onset;
	return history->sink.onset_turn > 0 && history->sink.onset_turn + 1 >= history->turn;
}

bool diversions_is_left(const struct history *history, const struct request_meter *page)
{
	const int64_t idle_ms = page->series.failures.verdict.idle_ms;
	const struct request_sum sum = page->series.failures.verdict.current;
	const double rate = (double)sum.all / (double)MAX(sum.ms - idle_ms, 1);
	return history->sink.meter == page && history->sink.has_takers && idle_ms >= LEFT_MS &&
	       rate * (double)idle_ms >= MISSING_LEAST;
}

/* The frontend whose errors in the last round come closest to a backend's, or NULL. */
static const struct request_meter *diversions_find_frontend(const struct history *history,
							    int64_t failed)
{
	const struct request_meter *best = NULL;
	for (size_t i = 0; i < history->meters.count; i++) {
		const struct request_meter *meter = history->meters.items[i];
		if (meter->turn == history->turn && 2 * meter->errors >= failed &&
		    (best == NULL || llabs(meter->errors - failed) < llabs(best->errors - failed)))
			best = meter;
	}
	return best;
}

bool diversions_follow_exit(const struct history *history, struct request_meter *backend)
{
	struct diversion_exit *e = &backend->exit;
	const struct request_increase *round = &backend->round;
	const int64_t failed = request_series_failed(round);
	/* A reload discards the counts of a poll, so the next ones would seem to be a rise. */
	if (!request_series_is_failing(&backend->series) || round->is_hanging ||
	    request_series_is_diverted(&backend->series) ||
	    backend->signs.reloaded_ms > backend->signs.read_ms) {
		if (request_series_is_failing(&backend->series) && e->frontend != NULL) {
			e->counted = e->frontend->successes;
			e->idle_ms = 0;
		} else {
			*e = (struct diversion_exit){ 0 };
		}
		return false;
	}
	if (e->frontend == NULL) {
		e->frontend = failed > 0 ? diversions_find_frontend(history, failed) : NULL;
		e->counted = e->frontend == NULL ? 0 : e->frontend->successes;
		return false;
	}
	e->idle_ms += round->ms;
	const double ms = (double)e->idle_ms;
	const double successes = (double)(e->frontend->successes - e->counted);
	if (round->all > 0 || failed > 0) {
		const double kept = EXIT_MS / (EXIT_MS + ms);
		e->ms = e->ms * kept + ms;
		e->requests = e->requests * kept + (double)MAX(round->all, failed);
		e->successes = e->successes * kept + successes;
		e->counted = e->frontend->successes;
		e->idle_ms = 0;
		return false;
	}
	const double times = ms / MAX(e->ms, 1);
	const double missing = e->requests * times;
	const double usual = e->successes * times;
	const double noise = MAX(RISE_DEVIATIONS * sqrt(usual * (1 + times)), usual / 4);
	return e->idle_ms >= LEFT_MS && missing >= MISSING_LEAST &&
	       successes - usual >= MAX(missing / 2, noise);
}

static bool diversions_is_tcp(const struct cluster_proxy *proxy)
{
	return proxy->row->numbers[HAP_HRSP_5XX] < 0;
}

/* The place that has a HAProxy, or else a free one, or else the last. */
static size_t diversions_find_instance(const struct diversion_sink *sink, uint64_t instance)
{
	size_t at = 0;
	while (at + 1 < DIVERSION_INSTANCES && sink->instances[at] != 0 &&
	       sink->instances[at] != instance)
		at++;
	return at;
}

/* Whether the sink can get a service's requests. Of the routes, only the defaults are known. */
static bool diversions_is_behind(const struct diversion_sink *sink, const struct cluster *cluster,
				 const struct cluster_proxy *service)
{
	const uint64_t instance = hash_text(1, service->instance);
	if (sink->is_tcp != diversions_is_tcp(service) ||
	    sink->instances[diversions_find_instance(sink, instance)] != instance)
		return false;
	const uint64_t name = hash_text(1, service->row->proxy);
	const struct network_proxy *conf =
		network_find_proxy(cluster, service->instance, service->row->proxy);
	if (conf == NULL || sink->backend == 0 || sink->backend == name || sink->name == name)
		return true;
	return conf->route != ROUTE_NONE && !conf->is_last_resort;
}

/* Whether a backend with servers is like a page: holter has seen it idle, and then only fail. */
static bool diversions_is_sudden(const struct request_meter *backend,
				 const struct request_verdict *outage)
{
	return outage == &backend->series.failures.verdict && outage->is_total &&
	       outage->usual.all == 0 && backend->series.successes.good < 1 &&
	       backend->series.successes.ms >= LEFT_MS;
}

void diversions_note_sink(struct history *history, struct request_meter *meter,
			  const struct cluster *cluster, const struct cluster_proxy *proxy,
			  bool has_servers, bool is_error_page)
{
	struct diversion_sink *sink = &history->sink;
	const struct shortfall_detector *refusals = request_series_all_refusals(&meter->series);
	if (!request_verdict_is_alarm(&refusals->verdict) && refusals->has_onset)
		sink->onset_turn = history->turn;
	const struct request_verdict *outage = diversions_find_outage(
		is_error_page ? request_meters_find_strays(history, meter->name) : &meter->series);
	if (outage == NULL || (has_servers && !diversions_is_sudden(meter, outage))) {
		if (sink->meter == meter)
			sink->meter = NULL;
		meter->offered = 0;
		return;
	}
	if (!diversions_has_sink(history))
		sink->unclaimed = 0;
	sink->unclaimed =
		requests_clamp(sink->unclaimed + MAX(outage->current.failed - meter->offered, 0));
	meter->offered = outage->current.failed;
	const int64_t span_ms = outage->current.ms;
	if (sink->meter != meter) {
		if (diversions_has_sink(history) && sink->span_ms <= span_ms)
			return;
		if (history->is_continuous)
			sink->has_takers = false;
		memset(sink->instances, 0, sizeof(sink->instances));
	}
	const uint64_t instance = hash_text(1, proxy->instance);
	sink->instances[diversions_find_instance(sink, instance)] = instance;
	sink->is_tcp = diversions_is_tcp(proxy);
	sink->name = hash_text(1, meter->name);
	sink->meter = meter;
	sink->has_servers = has_servers;
	sink->is_frontend = meter->series.type == HAP_FRONTEND;
	const struct network_proxy *conf =
		sink->is_frontend ? network_find_proxy(cluster, proxy->instance, meter->name)
				  : NULL;
	sink->backend = conf == NULL ? 0 : hash_text(1, text_or(conf->backend, ""));
	sink->turn = history->turn;
	sink->span_ms = span_ms;
}

/* Returns whether the round belongs to a lull. */
static bool diversions_follow_lull(struct request_meter *service)
{
	struct diversion_lull *lull = &service->lull;
	if (lull->ms == 0)
		lull->rate = recent_requests_expect(&service->series.successes, 1);
	const double expected = lull->rate * (double)service->round.ms;
	if (2 * (double)service->round.all >= expected) {
		*lull = (struct diversion_lull){ 0 };
		return false;
	}
	lull->ms += service->round.ms;
	lull->missing += expected - (double)service->round.all;
	return true;
}

/* Whether neither chance nor a reload, which discards the counts of a poll, explains a lull. */
static bool diversions_is_proven(const struct request_meter *service)
{
	const struct diversion_lull *lull = &service->lull;
	const double expected = lull->rate * (double)lull->ms;
	const double got = expected - lull->missing;
	if (service->signs.reloaded_ms > service->signs.read_ms && lull->ms <= service->round.ms)
		return false;
	return request_sum_surprise(got, expected) >= MISSING_LEAST &&
	       service->series.successes.good >= MISSING_LEAST;
}

/* Whether a service's lull began with an outage that has lasted for `span_ms`. */
static bool diversions_is_victim(const struct request_meter *service, int64_t span_ms)
{
	const struct diversion_lull *lull = &service->lull;
	if (lull->is_charged || request_series_is_diverted(&service->series))
		return true;
	/* Either may have been judged a round earlier, and a round has both states. */
	const double slack_ms = 2 * (double)service->round.ms;
	const double early_ms = (double)(lull->ms - span_ms);
	return diversions_is_proven(service) && !request_series_is_failing(&service->series) &&
	       early_ms <= slack_ms + EARLY_GAPS / lull->rate && -early_ms <= slack_ms + LATE_MS;
}

/* Whether the sink has taken a service's requests. A listen section's pass no other frontend. */
static bool diversions_is_taken(const struct history *history, const struct request_meter *service,
				const struct cluster *cluster, const struct cluster_proxy *proxy)
{
	const struct diversion_sink *sink = &history->sink;
	const bool is_new =
		!service->lull.is_charged && !request_series_is_diverted(&service->series);
	if (is_new && sink->is_frontend && !diversions_is_sink(history, service->name) &&
	    request_meters_find(history, HAP_FRONTEND, service->name) != NULL)
		return false;
	return diversions_has_sink(history) && diversions_is_behind(sink, cluster, proxy) &&
	       diversions_is_victim(service, sink->span_ms);
}

/* Whether a listen section's own frontend has refused its requests, without being the sink. There
 * is only one of those, but a bad certificate breaks all sections at once. */
static bool diversions_is_refused(const struct history *history,
				  const struct request_meter *service)
{
	const struct request_meter *own = request_meters_find(history, HAP_FRONTEND, service->name);
	if (own == NULL || own->turn != history->turn ||
	    diversions_is_sink(history, service->name) ||
	    request_series_is_diverted(&service->series))
		return false;
	const struct request_verdict *outage = diversions_find_outage(&own->series);
	return outage != NULL && diversions_is_victim(service, outage->current.ms);
}

bool diversions_charge(struct history *history, struct request_meter *service,
		       const struct cluster *cluster, const struct cluster_proxy *proxy)
{
	struct diversion_lull *lull = &service->lull;
	struct request_increase *round = &service->round;
	if (round->ms <= 0)
		return false;
	/* A single run may not know whose requests the sink has taken. */
	const bool may_take = (lull->is_charged && !lull->is_refused) || !history->is_continuous;
	if (!diversions_follow_lull(service)) {
		history->sink.has_takers |= may_take && round->all > request_series_failed(round);
		return false;
	}
	const bool is_refused = diversions_is_refused(history, service);
	if (lull->is_refused && !is_refused)
		lull->is_charged = false;
	lull->is_refused = is_refused;
	if (!is_refused && !diversions_is_taken(history, service, cluster, proxy)) {
		lull->is_charged = false;
		return false;
	}
	const int64_t lost = (int64_t)MIN(lull->missing, (double)SERVED_MOST);
	const bool is_first = !lull->is_charged;
	lull->missing -= (double)lost;
	lull->is_charged = true;
	if (!is_refused)
		history->sink.has_takers = false;
	const int64_t claimed = MIN(lull->owed + lost, history->sink.unclaimed);
	lull->owed = requests_clamp(lull->owed + lost - claimed);
	history->sink.unclaimed -= claimed;
	service->ended =
		request_sum_plus(service->ended, (struct request_sum){ claimed, claimed, 0 });
	const int64_t uncounted = history->sink.has_servers && !is_refused ? 0 : claimed;
	service->diverted = requests_clamp(service->diverted + uncounted);
	service->recent += (double)uncounted;
	if (lost > 0)
		service->clean_ms = 0;
	/* A listen section has the alarm of its own frontend. */
	if (is_refused || diversions_is_sink(history, service->name))
		return false;
	round->lost[request_series_index(PROBLEM_TRAFFIC_STOPPED)] = lost;
	round->all += lost;
	if (is_first)
		round->ms = MAX(MIN(lull->ms, history->sink.span_ms), round->ms);
	return is_first;
}
