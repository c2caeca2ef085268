/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/requests/peers.h"

#include <sys/param.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/requests/counts.h"
#include "diagnosis/requests/judge.h"

/* TIME_STATS_SAMPLES in HAProxy. */
#define MEAN_SAMPLES 512

#define WINDOW_MS 60000

/* A slow response takes this long, and this many times as long as those of the other servers. */
#define SLOW_MS    1000
#define SLOW_TIMES 5

/* One long request makes the mean of a reading slow, but not that of several seconds. */
#define SLOW_LASTS_MS 3000

/* A healthy peer has at most a tenth of an outlier's share of bad responses. */
#define SHARE_TIMES 10

/* Fewer requests do not prove that a server is healthy again. */
#define REQUESTS_LEAST 10

/* Log-likelihood ratios (judge.h): against its peers, and against the backend's usual errors. */
#define PEERS_EVIDENCE 9
#define USUAL_EVIDENCE 18

#define IN_A_ROW_LEAST 5

/* From how many bad responses, and which share, a server stands out. Clients can cause 4xx and aborts, so these need more. */
static const struct {
	int64_t least;
	int64_t percent;
} limits[PEER_FAULT_COUNT] = {
	[PEER_ERRORS] = { IN_A_ROW_LEAST, 25 },
	[PEER_SLOW] = { IN_A_ROW_LEAST, 50 },
	[PEER_REJECTED] = { 15, 50 },
	[PEER_ABORTED] = { 15, 50 },
};

int64_t peers_recent_mean(int64_t mean_before, int64_t requests_before, int64_t mean,
			  int64_t requests)
{
	if (requests <= requests_before || mean < 0)
		return -1;
	if (requests_before <= 0 || mean_before < 0 ||
	    requests - requests_before > 8 * MEAN_SAMPLES)
		return mean;
	double kept = 1; /* the weight of the earlier requests in the new average */
	for (int64_t n = requests_before + 1; n <= requests; n++)
		kept *= 1 - 1.0 / (double)MIN(n, MEAN_SAMPLES);
	double recent = ((double)mean - kept * (double)mean_before) / (1 - kept);
	return recent < 0 ? 0 : (int64_t)MIN(recent, (double)CLOCK_DAY_MS);
}

bool peers_are_comparable(const struct cluster_proxy *backend, size_t count)
{
	return count >= 2 && count <= PEERS_MAX && backend->row->numbers[HAP_STOT] > 0;
}

static int64_t peers_number(const struct hap_row *row, enum hap_number number)
{
	return MIN(MAX(row->numbers[number], 0), SERVED_MOST / 100);
}

/* The average response time of the fastest other server in use; -1: there is none. */
static int64_t peers_others_ms(const struct peer_group *group, size_t server)
{
	int64_t least = -1;
	for (size_t i = 0; i < group->count; i++) {
		const struct hap_row *row = group->servers[i].row;
		int64_t ms = peers_number(row, HAP_RTIME);
		if (i != server && hap_gets_clients(row) && row->numbers[HAP_STOT] > 0 &&
		    (least < 0 || ms < least))
			least = ms;
	}
	return least;
}

static bool peers_is_tcp(const struct hap_row *row)
{
	return row->numbers[HAP_HRSP_5XX] < 0;
}

/* Long TCP sessions are usually those of a pool. They hang if they have piled up on one server,
 * which has sent less than each of its quick peers. */
static bool peers_are_sessions_slow(const struct peer_group *group, size_t server, int64_t mean_ms)
{
	const struct hap_row *own = group->servers[server].row;
	for (size_t i = 0; i < group->count; i++) {
		const struct hap_row *peer = group->servers[i].row;
		if (i == server || peer->numbers[HAP_STOT] <= 0)
			continue;
		if (peer->numbers[HAP_TTIME] > mean_ms / SLOW_TIMES ||
		    peer->numbers[HAP_SMAX] >= own->numbers[HAP_SMAX] / 2 ||
		    peer->numbers[HAP_BOUT] <= own->numbers[HAP_BOUT])
			return false;
	}
	return true;
}

/* A mere goodbye, such as MySQL's, is shorter. */
#define QUESTION_BYTES 8

/* Nothing counts TCP sessions without a response, but then no byte goes out. */
static void peers_count_mute(struct peer_readings *r, const struct hap_row *row,
			     struct peer_counts *now)
{
	const int64_t ended = now->requests - r->last.requests;
	const int64_t in = MAX(row->numbers[HAP_BIN], 0);
	now->bad[PEER_ERRORS] = r->last.bad[PEER_ERRORS];
	if (r->bytes_out > 0 && row->numbers[HAP_BOUT] == r->bytes_out &&
	    in - r->bytes_in >= QUESTION_BYTES * ended)
		now->bad[PEER_ERRORS] += ended;
	r->bytes_in = in;
	r->bytes_out = row->numbers[HAP_BOUT];
}

static struct peer_counts peers_count_sessions(const struct hap_row *row, int64_t ms)
{
	const int64_t unconnected = peers_number(row, HAP_WRETR) + peers_number(row, HAP_WREDIS) +
				    peers_number(row, HAP_ECON);
	const int64_t ended = peers_number(row, HAP_STOT) - peers_number(row, HAP_SCUR);
	return (struct peer_counts){ .ms = ms, .requests = MAX(ended - unconnected, 0) };
}

static struct peer_counts peers_count(const struct hap_row *row, int64_t ms)
{
	int64_t unanswered =
		MAX(peers_number(row, HAP_ERESP) - peers_number(row, HAP_SRV_ABRT), 0) +
		peers_number(row, HAP_ECON);
	struct peer_counts counts = { .ms = ms, .requests = unanswered };
	for (enum hap_number status = HAP_HRSP_1XX; status <= HAP_HRSP_5XX; status++)
		counts.requests += peers_number(row, status);
	counts.bad[PEER_ERRORS] = peers_number(row, HAP_HRSP_5XX) + unanswered;
	counts.bad[PEER_REJECTED] = peers_number(row, HAP_HRSP_4XX);
	counts.bad[PEER_ABORTED] = peers_number(row, HAP_CLI_ABRT);
	return counts;
}

/* HAProxy has no counter of slow responses: all since the last reading count if their mean is slow. */
static void peers_count_slow(const struct peer_group *group, size_t server, struct peer_counts *now)
{
	struct peer_readings *r = group->readings[server];
	const struct hap_row *row = group->servers[server].row;
	int64_t mean_ms = peers_number(row, peers_is_tcp(row) ? HAP_TTIME : HAP_RTIME);
	int64_t recent_ms = peers_recent_mean(r->mean_ms, r->last.requests, mean_ms, now->requests);
	now->bad[PEER_SLOW] = r->last.bad[PEER_SLOW];
	now->slow_ms = r->last.slow_ms;
	r->mean_ms = mean_ms;
	if (recent_ms < SLOW_MS ||
	    (peers_is_tcp(row) && !peers_are_sessions_slow(group, server, recent_ms)))
		return;
	int64_t others_ms = peers_others_ms(group, server);
	if (others_ms < 0 || recent_ms < SLOW_TIMES * others_ms)
		return;
	now->bad[PEER_SLOW] += now->requests - r->last.requests;
	now->slow_ms += MIN(MAX(now->ms - r->last.ms, 0), WINDOW_MS);
	r->recent_ms = recent_ms;
}

/* The first reading of a process has its start as the baseline. */
static void peers_add_server(const struct peer_group *group, size_t server, int64_t ms,
			     bool comparable)
{
	struct peer_readings *r = group->readings[server];
	const struct hap_row *row = group->servers[server].row;
	struct peer_counts now =
		peers_is_tcp(row) ? peers_count_sessions(row, ms) : peers_count(row, ms);
	bool continues = comparable && r->last.ms > 0 && now.requests >= r->last.requests &&
			 ms - r->last.ms <= SERVED_OLD_MS;
	if (!continues)
		*r = (struct peer_readings){ .base.ms = ms };
	peers_count_slow(group, server, &now);
	if (peers_is_tcp(row))
		peers_count_mute(r, row, &now);
	for (size_t fault = 0; continues && fault < PEER_FAULT_COUNT; fault++) {
		int64_t more = now.bad[fault] - r->last.bad[fault];
		if (more > 0 &&
		    more * 200 >= limits[fault].percent * (now.requests - r->last.requests)) {
			r->bad_ms = ms;
			r->bad_requests = now.requests;
		}
	}
	r->last = now;
	if (!continues)
		r->next = now;
}

static bool peers_has_many(const struct peer_readings *r, enum peer_fault fault)
{
	int64_t bad = r->last.bad[fault] - r->base.bad[fault];
	return bad > 0 &&
	       bad * 100 >= limits[fault].percent * (r->last.requests - r->base.requests);
}

/* How many good responses show that a server has recovered: fewer if nearly all were bad. Errors
 * end sooner only with their backend's alarm (peers_write_off()). */
static int64_t peers_count_proof(const struct peer_readings *r)
{
	for (enum peer_fault fault = PEER_SLOW; fault < PEER_FAULT_COUNT; fault++) {
		const int64_t bad = r->last.bad[fault] - r->base.bad[fault];
		if (bad >= IN_A_ROW_LEAST && bad * 5 >= (r->bad_requests - r->base.requests) * 4)
			return IN_A_ROW_LEAST;
	}
	return REQUESTS_LEAST;
}

/* Whether the bad responses since the baseline may still be going on. */
static bool peers_may_continue(const struct peer_readings *r)
{
	if (r->bad_ms == 0)
		return r->last.requests - r->next.requests < REQUESTS_LEAST &&
		       r->last.ms - r->base.ms < WINDOW_MS;
	return r->last.requests - r->bad_requests < peers_count_proof(r) &&
	       r->last.ms - r->bad_ms < WINDOW_MS;
}

static bool peers_is_suspect(const struct peer_readings *r)
{
	for (enum peer_fault fault = 0; fault < PEER_FAULT_COUNT; fault++) {
		if (peers_has_many(r, fault))
			return peers_may_continue(r);
	}
	return false;
}

/* A slow response is counted long after those that the peers gave to requests of the same time. The baseline waits so long for it. */
#define AWAITED_MS 30000

/* Whether a server has taken requests since the baseline, and responded to none. */
static bool peers_is_awaited(const struct peer_readings *r, const struct hap_row *row)
{
	return r->last.requests == r->base.requests &&
	       peers_number(row, HAP_SCUR) > r->base_sessions && r->last.ms > r->base.ms &&
	       r->last.ms - r->base.ms < AWAITED_MS;
}

void peers_add(const struct peer_group *group, int64_t ms, bool comparable)
{
	bool suspect = false;
	for (size_t i = 0; i < group->count; i++) {
		peers_add_server(group, i, ms, comparable);
		suspect = suspect || peers_is_suspect(group->readings[i]) ||
			  peers_is_awaited(group->readings[i], group->servers[i].row);
	}
	for (size_t i = 0; i < group->count; i++) {
		struct peer_readings *r = group->readings[i];
		if (!suspect) {
			r->base = r->next = r->last;
			r->base_sessions = peers_number(group->servers[i].row, HAP_SCUR);
		} else if (ms - r->next.ms >= WINDOW_MS) {
			r->base = r->next;
			r->next = r->last;
		}
	}
}

void peers_write_off(struct peer_readings *r, bool is_unused)
{
	r->base.bad[PEER_ERRORS] = r->next.bad[PEER_ERRORS] = r->last.bad[PEER_ERRORS];
	r->base.bad[PEER_ABORTED] = r->next.bad[PEER_ABORTED] = r->last.bad[PEER_ABORTED];
	if (is_unused)
		r->base = r->next = r->last;
}

void peers_shift(struct peer_readings *readings, int64_t by_ms)
{
	int64_t *const times[] = { &readings->base.ms, &readings->next.ms, &readings->last.ms,
				   &readings->bad_ms };
	for (size_t i = 0; i < ARRAY_SIZE(times); i++)
		*times[i] += *times[i] > 0 ? by_ms : 0;
}

bool peers_has_own_clients(const struct peer_group *group, size_t server)
{
	const char *algorithm = group->servers[group->count].row->texts[HAP_ALGO];
	return group->servers[server].row->texts[HAP_COOKIE] != NULL ||
	       (algorithm != NULL &&
		!text_is_choice("roundrobin|static-rr|leastconn|random", algorithm));
}

static struct peer_finding peers_compare(const struct peer_group *group, size_t server,
					 enum peer_fault fault)
{
	const struct peer_readings *own = group->readings[server];
	struct peer_finding f = { .fault = fault,
				  .requests = own->last.requests - own->base.requests };
	int64_t bad = own->last.bad[fault] - own->base.bad[fault];
	f.requests = MAX(f.requests, bad);
	f.bad = bad;
	size_t others = 0;
	size_t healthy = 0;
	int64_t weights = 0;
	for (size_t i = 0; i < group->count; i++) {
		const struct peer_readings *r = group->readings[i];
		int64_t requests = r->last.requests - r->base.requests;
		bad = r->last.bad[fault] - r->base.bad[fault];
		if (i == server || requests <= 0)
			continue;
		others++;
		if ((double)bad * SHARE_TIMES * (double)f.requests >
		    (double)f.bad * (double)requests)
			continue;
		healthy++;
		f.peers_bad += bad;
		f.peers_requests += requests;
		weights += MAX(peers_number(group->servers[i].row, HAP_WEIGHT), 1);
	}
	if (healthy == 0 || healthy * 2 < others)
		return f;

	/* Requests beyond its part are those of a client that sticks to it. */
	double part = (double)f.peers_requests / (double)weights *
		      (double)MAX(peers_number(group->servers[server].row, HAP_WEIGHT), 1);
	if (fault != PEER_ERRORS &&
	    (peers_has_own_clients(group, server) || (double)f.requests > 1.5 * part + 1))
		return f;
	const struct judge_sum sum = { .failed = f.bad, .all = f.requests };
	const struct judge_sum peers = { .failed = MAX(f.peers_bad, 0), .all = f.peers_requests };
	bool sure = own->bad_ms != 0 && f.bad >= limits[fault].least &&
		    judge_difference(sum, peers) >= PEERS_EVIDENCE &&
		    (fault != PEER_ERRORS || judge_excess(sum, group->usual) >= USUAL_EVIDENCE) &&
		    (fault != PEER_SLOW || own->last.slow_ms - own->base.slow_ms >= SLOW_LASTS_MS);
	f.verdict = sure ? PEER_OUTLIER : PEER_UNDECIDED;
	return f;
}

struct peer_finding peers_judge(const struct peer_group *group, size_t server)
{
	struct peer_finding worst = { .verdict = PEER_ALIKE };
	const struct peer_readings *own = group->readings[server];
	if (!hap_gets_clients(group->servers[server].row) || !peers_may_continue(own))
		return worst;
	for (enum peer_fault fault = 0; fault < PEER_FAULT_COUNT; fault++) {
		if (!peers_has_many(own, fault))
			continue;
		const struct peer_finding finding = peers_compare(group, server, fault);
		if (finding.verdict > worst.verdict)
			worst = finding;
	}
	return worst;
}
