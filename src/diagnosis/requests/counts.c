/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes request totals, rates and response times from HAProxy's counters. */

#include "diagnosis/requests/counts.h"

#include "base/attr.h"
#include "base/clock.h"

#include <sys/param.h>

#define WINDOW_MS 60000

enum whose { OWN, SERVERS, FULL_SERVERS, SILENT_SERVERS };

static const struct {
	uint8_t whose;
	uint8_t column;
} counted[] = {
#define X(id, whose, column) [id] = { whose, column },
	SERVED_COUNTS(X)
#undef X
};
_Static_assert(HAP_ALL_COUNT < UINT8_MAX, "a column has its place");

static int64_t counts_bounded(int64_t count)
{
	return MIN(count, SERVED_MOST);
}

/* Bytes are only compared. */
void requests_bound(struct served_counts *counts)
{
	for (size_t i = 0; i < SERVED_COUNT; i++) {
		if (i != SERVED_BYTES_IN && i != SERVED_BYTES_OUT)
			counts->of[i] = counts_bounded(counts->of[i]);
	}
}

/* HAProxy reports req_tot for backends from 1.7 and for servers from 2.2. For both, it is the sum
 * of the responses. */
static int64_t counts_read(const struct hap_row *row, enum hap_number column)
{
	const int64_t number = hap_number(row, column);
	if (column != HAP_REQ_TOT || number >= 0 || row->numbers[HAP_HRSP_5XX] < 0)
		return number;
	int64_t responses = 0;
	for (enum hap_number status = HAP_HRSP_1XX; status <= HAP_HRSP_OTHER; status++)
		responses += requests_clamp(hap_number(row, status));
	return responses;
}

static bool counts_includes(const struct hap_row *server, enum whose whose)
{
	const int64_t *numbers = server->numbers;
	if (whose == FULL_SERVERS)
		return requests_queue_was_full(server);
	/* Only for TCP: with HTTP a missing answer counts as an error. */
	if (whose == SILENT_SERVERS)
		return numbers[HAP_HRSP_5XX] < 0 && numbers[HAP_BOUT] == 0 &&
		       numbers[HAP_ECON] == 0;
	return true;
}

static int64_t counts_sum_servers(const struct cluster_proxy *servers, size_t count,
				  enum whose whose, enum hap_number column)
{
	int64_t sum = 0;
	for (size_t i = 0; i < count; i++) {
		int64_t number = counts_bounded(counts_read(servers[i].row, column));
		/* HAProxy counts the bytes of a session when it ends. A server also counts each
		 * attempt to connect, even if another server then takes the session. */
		const int64_t *numbers = servers[i].row->numbers;
		if (whose == SILENT_SERVERS)
			number -= requests_clamp(numbers[HAP_SCUR]) +
				  requests_clamp(numbers[HAP_WRETR]) +
				  requests_clamp(numbers[HAP_WREDIS]);
		if (number > 0 && counts_includes(servers[i].row, whose))
			sum += number;
	}
	return sum;
}

size_t requests_count_servers(const struct cluster_proxy *proxy, size_t in_front)
{
	size_t servers = 0;
	while (proxy->row->type == HAP_BACKEND && servers < in_front &&
	       ((proxy - servers - 1)->service != 0 ||
		(proxy - servers - 1)->row->type == HAP_SERVER))
		servers++;
	return servers;
}

/* The connections that became no session, for a reason that has no counter. */
static int64_t counts_dropped(const struct served_counts *counts)
{
	static const enum requests_count known[] = { SERVED_BEGUN, SERVED_TURNED_AWAY,
						     SERVED_TURNED_AWAY_LATER, SERVED_TLS_FAILED };
	int64_t dropped = counts->of[SERVED_DROPPED];
	for (size_t i = 0; dropped > 0 && i < ARRAY_SIZE(known); i++)
		dropped -= MIN(MAX(counts->of[known[i]], 0), dropped);
	return dropped;
}

struct served_counts requests_count(const struct cluster_proxy *proxy, size_t in_front, int64_t ms)
{
	struct served_counts counts = { .ms = ms };
	size_t servers = requests_count_servers(proxy, in_front);
	for (size_t i = 0; i < SERVED_COUNT; i++) {
		enum hap_number column = (enum hap_number)counted[i].column;
		enum whose whose = (enum whose)counted[i].whose;
		counts.of[i] =
			whose == OWN ? counts_read(proxy->row, column)
				     : counts_sum_servers(proxy - servers, servers, whose, column);
	}
	requests_bound(&counts);
	/* A cache hit is a service's response to a client. */
	counts.of[SERVED_OWN_PAGES] =
		MAX(counts.of[SERVED_OWN_PAGES] -
			    requests_clamp(hap_number(proxy->row, HAP_CACHE_HITS)),
		    -1);
	counts.of[SERVED_DROPPED] = counts_dropped(&counts);
	if (proxy->row->numbers[HAP_HRSP_5XX] < 0) {
		counts.of[SERVED_REQUESTS] = counts.of[SERVED_BEGUN];
		counts.of[SERVED_GOOD] =
			requests_count_answered(&counts) - counts.of[SERVED_DENIED];
	}
	return counts;
}

struct served_readings requests_readings_none(void)
{
	return (struct served_readings){ .first = { .ms = -1 },
					 .next = { .ms = -1 },
					 .previous = { .ms = -1 },
					 .last = { .ms = -1 },
					 .success = { .ms = -1 },
					 .success_rate = -1 };
}

/* The time of an answer, limited to a day, since somebody may have changed the file. */
static int64_t counts_answer_ms(const struct served_counts *counts)
{
	int64_t ms = counts->of[SERVED_USUAL_MS];
	return ms < 0 ? 0 : MIN(ms, CLOCK_DAY_MS);
}

/* Fewer requests make no average. */
#define USUAL_LEAST 10
/* Long polling takes this long by design. If a fault causes such times, some answers never come, and clients leave. */
#define PATIENT_MS 15000

static bool counts_do_clients_wait(const struct served_counts *counts)
{
	const int64_t lost = counts->of[SERVED_LEFT] + counts->of[SERVED_UNANSWERED];
	return lost * 20 <= counts->of[SERVED_REQUESTS];
}

int64_t requests_first_usual(const struct served_counts *counts)
{
	const int64_t ms = counts_answer_ms(counts);
	if (counts->of[SERVED_REQUESTS] < USUAL_LEAST)
		return -1;
	return ms >= PATIENT_MS && counts_do_clients_wait(counts) ? ms : 0;
}

bool requests_were_always_slow(const struct served_counts *counts)
{
	return counts->of[SERVED_QUICKEST_MS] > counts->of[SERVED_MEAN_MS] / 2 &&
	       counts_do_clients_wait(counts);
}

static int64_t counts_update_quickest(const struct served_counts *before,
				      const struct served_counts *now)
{
	const int64_t quickest_ms = before->ms < 0 ? -1 : before->of[SERVED_QUICKEST_MS];
	if (now->of[SERVED_REQUESTS] < USUAL_LEAST)
		return quickest_ms;
	return quickest_ms < 0 ? now->of[SERVED_MEAN_MS]
			       : MIN(quickest_ms, now->of[SERVED_MEAN_MS]);
}

/* Each reading counts for the time since the one before, if there were requests. */
static int64_t counts_update_usual(const struct served_counts *before,
				   const struct served_counts *now)
{
	int64_t usual = counts_answer_ms(before);
	int64_t span_ms = before->ms < 0 || now->ms < before->ms ? 0 : now->ms - before->ms;
	if (now->of[SERVED_REQUESTS] == before->of[SERVED_REQUESTS])
		return usual;
	return usual + (counts_answer_ms(now) - usual) * MIN(span_ms, SERVED_OLD_MS) / CLOCK_DAY_MS;
}

/* More good answers per 1000 s than any HAProxy gives: a bound for a file that somebody has changed. */
#define GOOD_MOST ((int64_t)1000000000000)

/* The successes (2xx; for TCP, ended sessions) between two readings, per 1000s; -1: unknown. */
static int64_t counts_good_rate(const struct served_counts *before, const struct served_counts *now)
{
	int64_t span_ms = now->ms - before->ms;
	int64_t good = now->of[SERVED_GOOD] - before->of[SERVED_GOOD];
	if (before->ms < 0 || span_ms <= 0 || before->of[SERVED_GOOD] < 0 || good < 0)
		return -1;
	int64_t rate = good < GOOD_MOST ? good * 1000000 / span_ms : GOOD_MOST;
	return MIN(rate, GOOD_MOST);
}

/* The first rate counts whole, each further one for its time. */
static int64_t counts_update_good(const struct served_counts *before,
				  const struct served_counts *now)
{
	int64_t usual = before->of[SERVED_USUAL_GOOD];
	int64_t rate = counts_good_rate(before, now);
	int64_t span_ms = now->ms - before->ms;
	if (before->ms < 0 || usual < 0 || usual > GOOD_MOST)
		return rate;
	return rate < 0 ? usual
			: usual + (rate - usual) * MIN(span_ms, CLOCK_HOUR_MS) / CLOCK_HOUR_MS;
}

int64_t requests_count_answered(const struct served_counts *counts)
{
	return counts->of[SERVED_ERRORS] >= 0 ? counts->of[SERVED_ANSWERED]
					      : counts->of[SERVED_BEGUN] - counts->of[SERVED_OPEN];
}

static void counts_note_quiet(struct served_readings *readings, const struct served_counts *now,
			      bool anew)
{
	const struct served_counts *last = &readings->last;
	for (size_t i = 0; i < SERVED_COUNT; i++) {
		uint32_t *ms = &readings->quiet_ms[i];
		if (anew || now->of[i] != last->of[i])
			*ms = 0;
		else
			*ms = (uint32_t)MIN(now->ms - last->ms + *ms, UINT32_MAX);
	}
}

/* For TCP only the bytes of the responses show a success. */
static int64_t counts_successes(const struct served_counts *counts)
{
	if (counts->of[SERVED_ERRORS] < 0)
		return counts->of[SERVED_BYTES_OUT];
	return counts->of[SERVED_GOOD] + MAX(counts->of[SERVED_REDIRECTED], 0);
}

/* A reload resets the counters, but the rate before it still counts if it is no older than this. */
#define RELOAD_MS 10000

static void counts_note_success(struct served_readings *readings, const struct served_counts *now,
				bool anew)
{
	const int64_t age_ms = now->ms - readings->success.ms;
	if (anew) {
		readings->success = *now;
		if (age_ms > RELOAD_MS)
			readings->success_rate = -1;
	} else if (counts_successes(now) != counts_successes(&readings->last)) {
		readings->success = *now;
		readings->success_rate = counts_good_rate(&readings->first, now);
	} else if (readings->success.ms < 0 || age_ms > 2 * WINDOW_MS) {
		readings->success = readings->first;
		return;
	} else {
		return;
	}
	readings->never_succeeded = false;
}

void requests_note_start(struct served_readings *readings, int64_t uptime_ms)
{
	if (uptime_ms < 0 || uptime_ms > 2 * WINDOW_MS || counts_successes(&readings->last) != 0)
		return;
	readings->success = (struct served_counts){ .ms = readings->last.ms - uptime_ms };
	readings->never_succeeded = true;
}

bool requests_are_succeeding(const struct served_readings *readings)
{
	if (readings == NULL || readings->last.of[SERVED_ERRORS] < 0)
		return false;
	const uint32_t *quiet_ms = readings->quiet_ms;
	const uint32_t success_ms = MIN(quiet_ms[SERVED_GOOD], quiet_ms[SERVED_REDIRECTED]);
	return success_ms < SERVED_PAUSE_MS &&
	       success_ms < MIN(quiet_ms[SERVED_ERRORS], quiet_ms[SERVED_CUT]);
}

void requests_add(struct served_readings *readings, const struct served_counts *now,
		  bool comparable)
{
	struct served_counts read = *now;
	read.of[SERVED_QUICKEST_MS] = counts_update_quickest(&readings->last, now);
	read.of[SERVED_USUAL_MS] = readings->next.ms < 0 || readings->next.of[SERVED_USUAL_MS] == -1
					   ? requests_first_usual(now)
					   : counts_update_usual(&readings->next, now);
	bool anew = !comparable || readings->last.ms < 0 || now->ms < readings->last.ms ||
		    now->ms - readings->last.ms > SERVED_OLD_MS ||
		    now->of[SERVED_REQUESTS] < readings->last.of[SERVED_REQUESTS];
	read.of[SERVED_USUAL_GOOD] =
		readings->next.ms < 0 ? -1 : readings->next.of[SERVED_USUAL_GOOD];
	if (anew || now->ms - readings->next.ms >= WINDOW_MS) {
		if (!anew)
			read.of[SERVED_USUAL_GOOD] = counts_update_good(&readings->next, now);
		readings->first = anew ? read : readings->next;
		readings->next = read;
	}
	readings->was_sending = !anew && now->ms - readings->last.ms < SERVED_PAUSE_MS &&
				(readings->was_sending ||
				 requests_increase(&readings->last, now, SERVED_BYTES_OUT) > 0);
	counts_note_quiet(readings, &read, anew);
	counts_note_success(readings, &read, anew);
	readings->previous = anew ? (struct served_counts){ .ms = -1 } : readings->last;
	readings->last = read;
	readings->silent = (struct served_loss){ 0 };
	readings->is_stalled = readings->is_waiting = false;
	readings->timeouts = readings->joining = 0;
}

/* Whether a silence is more than a few clients that poll or upload something: requests keep coming.
 * While no HTTP server responds, those of any server count, and so do timeouts. */
static bool counts_is_in_demand(const struct served_readings *backend, const struct hap_row *server,
				int64_t span_ms)
{
	const uint32_t *quiet_ms = backend->quiet_ms;
	if (server->numbers[HAP_LASTSESS] <= span_ms / 4000)
		return true;
	if (server->numbers[HAP_HRSP_5XX] < 0 || quiet_ms[SERVED_ANSWERED] < SERVED_PAUSE_MS)
		return false;
	const int64_t polled_ms = backend->last.ms - backend->previous.ms;
	return MIN(quiet_ms[SERVED_BEGUN], quiet_ms[SERVED_UNANSWERED]) + polled_ms <= span_ms / 4;
}

/* Fewer open requests may just be slow ones. */
#define STALLED_LEAST 4

void requests_add_server(struct served_readings *backend, struct served_silence *silence,
			 const struct hap_row *server, bool comparable)
{
	const int64_t *numbers = server->numbers;
	int64_t begun = counts_bounded(numbers[HAP_STOT]);
	int64_t closed = MAX(begun - counts_bounded(numbers[HAP_SCUR]), -1);
	const struct served_silence now = {
		.ms = backend->last.ms,
		.begun = begun,
		.answered =
			numbers[HAP_HRSP_5XX] < 0 ? closed : counts_bounded(hap_answered(server)),
		.all = backend->last.of[SERVED_BEGUN],
	};
	int64_t more = begun - silence->begun;
	int64_t answered = now.answered - silence->answered;
	int64_t open = counts_bounded(numbers[HAP_SCUR]); /* the others have failed */
	int64_t waiting = MIN(more - answered, open);
	int64_t span_ms = now.ms - silence->ms;
	struct served_loss *silent = &backend->silent;
	if (!comparable || silence->ms < 0 || waiting <= 0 || answered > more / 10) {
		*silence = now;
		return;
	}
	/* The responses of the first poll may all have come before the silence. */
	if (silence->ms == backend->previous.ms) {
		silence->begun += answered;
		silence->answered = now.answered;
	}
	backend->is_waiting |= answered == 0 && span_ms < 3 * SERVED_PAUSE_MS;
	backend->is_stalled |= open >= STALLED_LEAST && answered == 0 &&
			       span_ms < 2 * SERVED_PAUSE_MS && numbers[HAP_LASTSESS] <= 1;
	/* Those that came in the last second may still be answered. */
	waiting -= counts_bounded(numbers[HAP_RATE]);
	if (waiting <= 0 || (answered > 0 && span_ms < WINDOW_MS))
		return;
	/* On a quiet service, a hang leaves only a few requests on each server. They count together. */
	if (span_ms < SERVED_PAUSE_MS || !counts_is_in_demand(backend, server, span_ms)) {
		if (numbers[HAP_HRSP_5XX] >= 0 &&
		    backend->quiet_ms[SERVED_ANSWERED] >= SERVED_PAUSE_MS)
			backend->joining += waiting;
		return;
	}
	silent->lost += waiting;
	if (span_ms > silent->span_ms) {
		silent->span_ms = span_ms;
		silent->all = now.all - silence->all;
	}
}

bool requests_are_continued(const struct served_counts *before, const struct served_counts *now)
{
	static const enum requests_count kept[] = { SERVED_BEGUN,         SERVED_BYTES_OUT,
						    SERVED_GOOD,          SERVED_REDIRECTED,
						    SERVED_BLAMED,        SERVED_ERRORS,
						    SERVED_DENIED,        SERVED_UNCONNECTED,
						    SERVED_SERVERS_BEGUN, SERVED_SERVERS_ERRORS };
	bool is_lower = false;
	for (size_t i = 0; i < ARRAY_SIZE(kept); i++)
		is_lower |= now->of[kept[i]] < before->of[kept[i]];
	return !is_lower;
}

bool requests_are_own(const struct served_counts *counts, int64_t accepted, int64_t uptime_ms)
{
	const int64_t peak = counts->of[SERVED_RATE_PEAK];
	/* HAProxy keeps counting between "show info" and the row, for which a second is allowed. */
	if (accepted > 0)
		return counts->of[SERVED_BEGUN] - MAX(peak, 0) <= accepted;
	/* The stats page has no "show info", but its peak rate is also the process's own. */
	return peak < 0 || counts->of[SERVED_BEGUN] / (MAX(uptime_ms, 0) / 1000 + 2) <= 2 * peak;
}

void requests_count_from_start(struct served_readings *readings, int64_t uptime_ms)
{
	readings->first = (struct served_counts){ .ms = readings->last.ms - uptime_ms };
	readings->previous = readings->first;
}

int64_t requests_span_ms(const struct served_readings *readings)
{
	int64_t span_ms = readings->last.ms - readings->first.ms;
	return readings->first.ms < 0 || span_ms <= 0 ? -1 : span_ms;
}

int64_t requests_more(const struct served_readings *readings, enum requests_count count)
{
	return requests_increase(&readings->first, &readings->last, count);
}

/* TIME_STATS_SAMPLES in HAProxy. */
#define MEAN_SAMPLES 512

int64_t requests_recent_mean(int64_t mean_before, int64_t requests_before, int64_t mean,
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

int64_t requests_response_ms(const struct served_counts *before, const struct served_counts *now)
{
	return requests_recent_mean(before->of[SERVED_MEAN_MS], before->of[SERVED_REQUESTS],
				    now->of[SERVED_MEAN_MS], now->of[SERVED_REQUESTS]);
}
