/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/requests/stability.h"

#include <sys/param.h>

#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/requests/counts.h"
#include "diagnosis/requests/peers.h"

/* A series of lapses ends after this time without one. */
#define SERIES_GAP_MS 10000

/* One restart can cause two lapses: when the server goes, and when it returns. */
#define LAPSES_LEAST 3
#define DOWNS_LEAST  2

#define SLOW_CHECK_MS  1000
#define QUICK_CHECK_MS 250

/* The kernel accepts a connection however busy its programs are, so this much delay beyond the
 * usual is the network's. */
#define CONNECT_DELAY_MS 100

/* Failed connections count if they are this share of a reading's requests, */
#define FAILED_PERCENT 5
/* unless one in so many has failed all along, among enough requests to call that usual. */
#define USUAL_ONE_IN 200
#define USUAL_LEAST  1000

/* A first reading takes a server that came up so recently for one that has just lapsed. */
#define RETURNED_S 3

/* A server lags if so many requests wait for it, which are half of those that it got in at least this time. */
#define WAITING_LEAST   4
#define BEHIND_LEAST_MS 2500
#define BEHIND_MOST_MS  15000

/* Its peers respond this many times faster, on the average of at least so many requests. */
#define QUICKER_TIMES  50
#define ANSWERED_LEAST 10

static int64_t stability_number(int64_t number)
{
	return MIN(MAX(number, 0), SERVED_MOST);
}

static struct stability_counts stability_count(const struct hap_row *row)
{
	struct stability_counts counts = {
		.failed_checks = stability_number(row->numbers[HAP_CHKFAIL]),
		.downs = stability_number(row->numbers[HAP_CHKDOWN]),
		.check_ms = stability_number(row->numbers[HAP_CHECK_DURATION]),
		.connect_ms = stability_number(row->numbers[HAP_CTIME]),
		.begun = stability_number(row->numbers[HAP_STOT]),
		.answered = stability_number(hap_answered(row)),
		.failed = stability_number(hap_unanswered(row)),
		.retried = stability_number(row->numbers[HAP_WRETR]),
	};
	counts.ended = counts.begun - stability_number(row->numbers[HAP_SCUR]);
	/* HAProxy has no duration while a check is running. */
	if (row->numbers[HAP_CHECK_DURATION] < 0)
		counts.check_ms = -1;
	return counts;
}

/* It is still up, and its last checks have failed. */
static bool stability_is_failing(const struct hap_row *row)
{
	return row->state == HAP_STATE_UP && hap_is_turning(row);
}

static int32_t stability_later(int32_t ms, int64_t by_ms)
{
	return (int32_t)MIN(ms + MIN(by_ms, CLOCK_DAY_MS), CLOCK_DAY_MS);
}

static void stability_note_bad(struct stability *s, bool is_lapse)
{
	if (s->lapses == 0)
		s->series_ms = 0;
	if ((is_lapse || s->lapses == 0) && s->lapses < UINT8_MAX)
		s->lapses++;
	s->calm_ms = 0;
	s->was_ever_bad = true;
}

static void stability_note_symptoms(struct stability *s, const struct hap_row *row,
				    const struct stability_counts *now)
{
	const char *check = row->texts[HAP_CHECK_STATUS];
	if (now->retried > s->last.retried || same_text(check, "L4CON"))
		s->symptoms |= SYMPTOM_FAILED_CONNECT;
	/* HAProxy's mean is rounded to a millisecond, and includes the pause before a retry. */
	const int64_t recent_ms = peers_recent_mean(s->last.connect_ms + 1, s->last.ended,
						    now->connect_ms, now->ended);
	const bool is_slow = recent_ms >= s->last.connect_ms + CONNECT_DELAY_MS &&
			     (s->symptoms & SYMPTOM_FAILED_CONNECT) == 0;
	if (is_slow || same_text(check, "L4TOUT"))
		s->symptoms |= SYMPTOM_LATE_CONNECT;
	if (text_is_choice("L6TOUT|L7TOUT", check) || now->check_ms >= SLOW_CHECK_MS)
		s->symptoms |= SYMPTOM_LATE_RESPONSE;
}

/* Counters say nothing of when they grew, so a first reading has only the present to go by. */
static void stability_begin(struct stability *s, const struct hap_row *row,
			    const struct stability_counts *now)
{
	const int64_t since_s = row->numbers[HAP_LASTCHG];
	const bool has_changed = now->downs > 0 && since_s >= 0 && since_s <= RETURNED_S;
	*s = (struct stability){ .last = *now, .has_last = true, .downs = has_changed };
	s->was_bad = has_changed || stability_is_failing(row) || now->check_ms >= SLOW_CHECK_MS;
	if (!s->was_bad)
		return;
	stability_note_bad(s, true);
	stability_note_symptoms(s, row, now);
}

static void stability_count_lapses(struct stability *s, const struct hap_row *row,
				   const struct stability_counts *now, int64_t elapsed_ms)
{
	const struct stability_counts *last = &s->last;
	const int64_t answered = now->answered - last->answered;
	const int64_t failed = now->failed + now->retried - last->failed - last->retried;
	const bool fails_usually = last->begun >= USUAL_LEAST &&
				   (last->failed + last->retried) * USUAL_ONE_IN >= last->begun;
	const bool has_failures = failed > 0 && !fails_usually &&
				  failed * 100 >= FAILED_PERCENT * (now->begun - last->begun);
	const bool passes_slowly = now->check_ms >= SLOW_CHECK_MS &&
				   now->check_ms != last->check_ms && row->state == HAP_STATE_UP &&
				   !stability_is_failing(row);
	const bool is_bad = has_failures || passes_slowly ||
			    now->failed_checks > last->failed_checks || now->downs > last->downs;
	/* A server that rejects one check after another is on its way down. */
	const bool rejects = same_text(row->texts[HAP_CHECK_STATUS], "L7STS");
	const bool has_worked =
		!s->was_bad || passes_slowly || (!rejects && answered >= MAX(failed, 1));

	s->series_ms = stability_later(s->series_ms, elapsed_ms);
	s->calm_ms = stability_later(s->calm_ms, elapsed_ms);
	s->clean_ms = failed > 0 ? 0 : stability_later(s->clean_ms, elapsed_ms);
	if (s->calm_ms > SERIES_GAP_MS)
		s->lapses = s->downs = s->symptoms = 0;
	if (is_bad)
		stability_note_bad(s, has_worked);
	if (s->lapses > 0)
		stability_note_symptoms(s, row, now);
	s->downs = (uint8_t)MIN(s->downs + MAX(now->downs - last->downs, 0), UINT8_MAX);
	s->was_bad = is_bad || stability_is_failing(row) || row->state == HAP_STATE_DOWN;
}

/* After a pause, as for a garbage collection, the backlog drains. A slow server responds, and keeps its backlog. */
static void stability_count_backlog(struct stability *s, const struct hap_row *row,
				    const struct stability_counts *now, int64_t elapsed_ms)
{
	const int64_t open = stability_number(row->numbers[HAP_SCUR]);
	const int64_t begun = now->begun - s->last.begun;
	const int64_t answered = now->answered - s->last.answered;
	const int64_t more = begun - answered - (now->failed - s->last.failed);
	s->begun += begun;
	s->waiting = MIN(s->waiting + more, open);
	s->behind_ms = stability_later(s->behind_ms, elapsed_ms);
	const bool is_behind = s->lags ? s->waiting >= WAITING_LEAST - 1
				       : s->waiting > 0 && s->waiting * 2 >= s->begun;
	if (is_behind && s->behind_ms <= BEHIND_MOST_MS) {
		s->lags = s->lags || (answered > 0 && s->waiting >= WAITING_LEAST &&
				      s->behind_ms >= BEHIND_LEAST_MS);
		return;
	}
	s->lags = false;
	s->begun = s->waiting = MIN(MAX(more, 0), open);
	s->behind_ms = 0;
}

void stability_add(struct stability *stability, const struct hap_row *server, int64_t elapsed_ms)
{
	const struct stability_counts now = stability_count(server);
	if (!stability->has_last || elapsed_ms < 0 || now.begun < stability->last.begun) {
		stability_begin(stability, server, &now);
		return;
	}
	stability_count_lapses(stability, server, &now, elapsed_ms);
	if (server->numbers[HAP_HRSP_5XX] >= 0)
		stability_count_backlog(stability, server, &now, elapsed_ms);
	const int64_t check_ms = now.check_ms < 0 ? stability->last.check_ms : now.check_ms;
	stability->last = now;
	stability->last.check_ms = check_ms;
}

enum stability_verdict stability_judge(const struct stability *stability)
{
	if (stability->lapses >= LAPSES_LEAST || stability->downs >= DOWNS_LEAST)
		return STABILITY_UNSTABLE;
	if (stability->lapses > 1)
		return STABILITY_SUSPECT;
	return stability->lapses > 0 ? STABILITY_LAPSED : STABILITY_STEADY;
}

bool stability_is_steadier(const struct stability *peer, const struct stability *own)
{
	return peer->has_last && peer->last.check_ms < QUICK_CHECK_MS &&
	       (!peer->was_ever_bad || peer->calm_ms > own->series_ms);
}

bool stability_is_quicker(const struct stability *peer, const struct hap_row *row,
			  const struct stability *own)
{
	const int64_t idle_s = row->numbers[HAP_LASTSESS];
	return peer->last.answered >= ANSWERED_LEAST && peer->waiting <= own->waiting / 4 &&
	       row->numbers[HAP_RTIME] <= BEHIND_LEAST_MS / QUICKER_TIMES && idle_s >= 0 &&
	       idle_s <= own->behind_ms / 1000;
}
