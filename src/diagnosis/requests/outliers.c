/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds a server that fails or responds slowly much more often than its peers. */

#include "diagnosis/requests/outliers.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "diagnosis/requests/counts.h"

/* A slow response takes this long, and this many times as long as those of the other servers. */
#define SLOW_MS    1000
#define SLOW_TIMES 5

/* After a reload, a peer that has been slow itself needs so many requests to count as quick. */
#define QUICK_LEAST 30

/* It is counted up to this long after the peers' responses to requests of the same time. */
#define AWAITED_MS 30000

/* A healthy peer has at most a tenth of an outlier's share of bad responses. */
#define SHARE_TIMES 10

/* Log-likelihood ratios: against its peers, and against the backend's usual errors. */
#define PEERS_EVIDENCE 9
#define USUAL_EVIDENCE 18

/* Clients can cause 4xx and aborts, and one long request makes the mean of a whole poll slow. */
static const struct {
	double share;
	int64_t least;
	int64_t least_ms;
} limits[OUTLIER_FAULTS] = {
	[OUTLIER_ERRORS] = { 0.25, 5, 0 },
	[OUTLIER_SLOW] = { 0.5, 5, 3000 },
	[OUTLIER_REJECTED] = { 0.5, 15, 0 },
	[OUTLIER_ABORTED] = { 0.5, 15, 0 },
};

bool outliers_are_comparable(const struct cluster_proxy *backend, size_t count)
{
	return count >= 2 && count <= PEERS_MAX && backend->row->numbers[HAP_STOT] > 0;
}

static int64_t outliers_number(const struct hap_row *row, enum hap_number number)
{
	return MIN(MAX(row->numbers[number], 0), SERVED_MOST / 100);
}

bool outliers_has_own_clients(const struct outlier_group *group, size_t server)
{
	const char *algorithm = group->servers[group->count].row->texts[HAP_ALGO];
	return group->servers[server].row->texts[HAP_COOKIE] != NULL ||
	       (algorithm != NULL &&
		!text_is_choice("roundrobin|static-rr|leastconn|random", algorithm));
}

/* Long TCP sessions are usually those of a pool. They hang if they have piled up on one server,
 * which has sent less than each of its quick peers. */
static bool outliers_is_slow(const struct outlier_group *group, size_t server, int64_t mean_ms)
{
	const int64_t *own = group->servers[server].row->numbers;
	bool is_slow = false;
	for (size_t i = 0; mean_ms >= SLOW_MS && i < group->count; i++) {
		const struct hap_row *row = group->servers[i].row;
		const int64_t *peer = row->numbers;
		if (i == server || peer[HAP_STOT] <= 0)
			continue;
		if (own[HAP_HRSP_5XX] < 0 &&
		    (peer[HAP_TTIME] > mean_ms / SLOW_TIMES ||
		     peer[HAP_SMAX] >= own[HAP_SMAX] / 2 || peer[HAP_BOUT] <= own[HAP_BOUT]))
			return false;
		const bool may_be_lucky = group->kept[i]->slow_ms >= SLOW_MS &&
					  peer[HAP_STOT] < QUICK_LEAST &&
					  !group->kept[server]->tracks[OUTLIER_SLOW].is_proven;
		is_slow |= hap_gets_clients(row) && !may_be_lucky &&
			   peer[HAP_RTIME] <= mean_ms / SLOW_TIMES;
	}
	return is_slow;
}

/* Nothing counts TCP sessions without a response, but then no byte goes out. */
static struct outlier_counters outliers_count_tcp(const struct hap_row *row,
						  const struct outlier_counters *last)
{
	const int64_t others = outliers_number(row, HAP_WRETR) + outliers_number(row, HAP_WREDIS) +
			       outliers_number(row, HAP_ECON) + outliers_number(row, HAP_SCUR);
	struct outlier_counters now = { .requests = MAX(outliers_number(row, HAP_STOT) - others, 0),
					.bad[OUTLIER_ERRORS] = last->bad[OUTLIER_ERRORS],
					.mean_ms = outliers_number(row, HAP_TTIME),
					.bytes_in = MAX(row->numbers[HAP_BIN], 0) % SERVED_MOST,
					.bytes_out = MAX(row->numbers[HAP_BOUT], 0) % SERVED_MOST };
	const int64_t ended = MAX(now.requests - last->requests, 0);
	if (now.bytes_out > 0 && now.bytes_out == last->bytes_out &&
	    now.bytes_in - last->bytes_in >= SERVED_QUESTION_BYTES * ended)
		now.bad[OUTLIER_ERRORS] += ended;
	return now;
}

static struct outlier_counters outliers_count_http(const struct hap_row *row)
{
	const int64_t unanswered =
		MAX(outliers_number(row, HAP_ERESP) - outliers_number(row, HAP_SRV_ABRT), 0) +
		outliers_number(row, HAP_ECON);
	struct outlier_counters now = { .requests = unanswered,
					.mean_ms = outliers_number(row, HAP_RTIME) };
	for (enum hap_number status = HAP_HRSP_1XX; status <= HAP_HRSP_5XX; status++)
		now.requests += outliers_number(row, status);
	now.bad[OUTLIER_ERRORS] = outliers_number(row, HAP_HRSP_5XX) + unanswered;
	now.bad[OUTLIER_REJECTED] = outliers_number(row, HAP_HRSP_4XX);
	now.bad[OUTLIER_ABORTED] = outliers_number(row, HAP_CLI_ABRT);
	return now;
}

static void outliers_acquit(struct outlier_track *t)
{
	free(t->detector);
	t->detector = NULL;
	t->is_proven = false;
}

void outliers_clear(struct outlier_server *server, bool is_all)
{
	for (size_t fault = 0; server != NULL && fault < OUTLIER_FAULTS; fault++) {
		if (!is_all && fault != OUTLIER_ERRORS && fault != OUTLIER_ABORTED)
			continue;
		outliers_acquit(&server->tracks[fault]);
		server->tracks[fault].shared.failed = 0;
	}
}

/* Returns whether the increase has ended an alarm. */
static bool outliers_feed(struct outlier_track *t, struct request_sum more, double limit)
{
	t->shared = request_sum_plus(t->shared, more);
	if (t->detector == NULL && request_sum_share(more) < limit)
		return false;
	if (t->detector == NULL)
		t->detector = xcalloc(1, sizeof(*t->detector));
	/* A burst would reach the peers too, so there is none to wait out. */
	const struct request_verdict *verdict = &t->detector->verdict;
	const bool was_alarmed = request_verdict_is_alarm(verdict);
	share_detector_add(
		t->detector, more,
		&(struct share_rules){ .pace = was_alarmed ? DETECTOR_CONTINUOUS : DETECTOR_ONCE,
				       .tolerated = limit });
	if (request_verdict_is_alarm(verdict))
		return false;
	if (was_alarmed || request_sum_share(verdict->current) < limit ||
	    verdict->idle_ms >= CLOCK_MINUTE_MS)
		outliers_acquit(t);
	return was_alarmed;
}

static void outliers_count(const struct outlier_group *group, size_t server, int64_t elapsed_ms,
			   struct request_sum more[static OUTLIER_FAULTS])
{
	struct outlier_server *s = group->kept[server];
	const struct hap_row *row = group->servers[server].row;
	const struct outlier_counters last = s->last;
	s->last = row->numbers[HAP_HRSP_5XX] < 0 ? outliers_count_tcp(row, &last)
						 : outliers_count_http(row);
	const int64_t all = MAX(s->last.requests - last.requests, 0);
	const int64_t ms = requests_recent_mean(last.mean_ms, last.requests, s->last.mean_ms,
						s->last.requests);
	/* HAProxy has no counter of slow responses, so all of a poll count if their mean is slow. */
	s->last.bad[OUTLIER_SLOW] = last.bad[OUTLIER_SLOW];
	if (outliers_is_slow(group, server, ms))
		s->last.bad[OUTLIER_SLOW] += all;
	if (ms >= SLOW_MS)
		s->slow_ms = ms;
	for (size_t fault = 0; fault < OUTLIER_FAULTS; fault++) {
		const int64_t bad = MAX(s->last.bad[fault] - last.bad[fault], 0);
		more[fault] =
			(struct request_sum){ bad, MAX(all, bad), s->is_read ? elapsed_ms : 0 };
	}
	s->is_read = true;
}

/* The shared time restarts while no server is a suspect, or has yet to respond. */
static void outliers_restart(const struct outlier_group *group, enum outlier_fault fault)
{
	for (size_t i = 0; i < group->count; i++) {
		const struct outlier_track *t = &group->kept[i]->tracks[fault];
		const bool is_awaited = group->servers[i].row->numbers[HAP_SCUR] > 0 &&
					t->shared.all == 0 && t->shared.ms < AWAITED_MS;
		if (t->detector != NULL || (is_awaited && fault == OUTLIER_SLOW))
			return;
	}
	for (size_t i = 0; i < group->count; i++)
		group->kept[i]->tracks[fault].shared = (struct request_sum){ 0 };
}

/* A server's requests in the shared time, since their last change. */
static struct request_sum outliers_sample(const struct outlier_track *t)
{
	if (t->detector == NULL || !request_verdict_is_alarm(&t->detector->verdict))
		return t->shared;
	const struct request_sum segment = t->detector->verdict.current;
	return t->is_proven || segment.all < t->shared.all ? segment : t->shared;
}

static struct outlier_finding outliers_compare(const struct outlier_group *group, size_t server,
					       enum outlier_fault fault)
{
	const struct outlier_track *own = &group->kept[server]->tracks[fault];
	struct outlier_finding f = { .fault = fault, .own = outliers_sample(own) };
	size_t others = 0;
	size_t healthy = 0;
	int64_t weights = 0;
	for (size_t i = 0; i < group->count; i++) {
		const struct request_sum peer = outliers_sample(&group->kept[i]->tracks[fault]);
		if (i == server || peer.all == 0)
			continue;
		others++;
		if (request_sum_share(peer) * SHARE_TIMES > request_sum_share(f.own))
			continue;
		healthy++;
		f.peers = request_sum_plus(f.peers, peer);
		weights += MAX(outliers_number(group->servers[i].row, HAP_WEIGHT), 1);
	}
	if (own->is_proven && healthy * 2 >= others)
		f.verdict = OUTLIER_PROVEN;
	if (own->is_proven || healthy == 0 || healthy * 2 < others)
		return f;

	/* Requests beyond its part are those of a client that sticks to it. */
	const double part = (double)f.peers.all / (double)weights *
			    (double)MAX(outliers_number(group->servers[server].row, HAP_WEIGHT), 1);
	if (fault == OUTLIER_ERRORS ||
	    (!outliers_has_own_clients(group, server) && (double)own->shared.all <= 1.5 * part + 1))
		f.verdict = OUTLIER_UNDECIDED;
	return f;
}

static void outliers_prove(const struct outlier_group *group, size_t server,
			   enum outlier_fault fault)
{
	struct outlier_track *t = &group->kept[server]->tracks[fault];
	if (t->detector == NULL || !request_verdict_is_alarm(&t->detector->verdict))
		return;
	const struct outlier_finding f = outliers_compare(group, server, fault);
	if (f.verdict == OUTLIER_PROVEN)
		return;
	t->is_proven = f.verdict == OUTLIER_UNDECIDED && f.own.failed >= limits[fault].least &&
		       t->detector->verdict.current.ms >= limits[fault].least_ms &&
		       request_sum_difference(f.own, f.peers) >= PEERS_EVIDENCE &&
		       (fault != OUTLIER_ERRORS ||
			request_sum_excess(f.own, group->usual) >= USUAL_EVIDENCE);
}

void outliers_add(const struct outlier_group *group, int64_t elapsed_ms, bool is_from_zero)
{
	struct request_sum more[PEERS_MAX][OUTLIER_FAULTS];
	for (size_t i = 0; i < group->count; i++) {
		struct outlier_server *s = group->kept[i];
		if (elapsed_ms < 0) {
			outliers_clear(s, true);
			*s = (struct outlier_server){ 0 };
		} else if (is_from_zero) {
			s->last = (struct outlier_counters){ 0 };
			s->is_read = true;
		}
		outliers_count(group, i, elapsed_ms, more[i]);
	}
	for (enum outlier_fault fault = 0; fault < OUTLIER_FAULTS; fault++) {
		const double limit = limits[fault].share;
		bool has_recovery = false;
		for (size_t i = 0; i < group->count; i++)
			has_recovery |= outliers_feed(&group->kept[i]->tracks[fault],
						      more[i][fault], limit);
		/* A server that has recovered is a healthy peer from now on. */
		for (size_t i = 0; has_recovery && i < group->count; i++)
			group->kept[i]->tracks[fault].shared = more[i][fault];
		for (size_t i = 0; i < group->count; i++) {
			if (more[i][fault].ms > 0 && request_sum_share(more[i][fault]) >= limit / 2)
				outliers_prove(group, i, fault);
		}
		outliers_restart(group, fault);
	}
}

struct outlier_finding outliers_find(const struct outlier_group *group, size_t server)
{
	struct outlier_finding worst = { .verdict = OUTLIER_NONE };
	for (enum outlier_fault fault = 0; fault < OUTLIER_FAULTS; fault++) {
		if (group->kept[server]->tracks[fault].detector == NULL ||
		    !hap_gets_clients(group->servers[server].row))
			continue;
		const struct outlier_finding finding = outliers_compare(group, server, fault);
		if (finding.verdict > worst.verdict)
			worst = finding;
	}
	return worst;
}
