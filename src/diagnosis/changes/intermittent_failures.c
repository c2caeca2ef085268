/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Counts a server's occasional failed checks and connections, which point to packet loss or
 * load. */

#include "diagnosis/changes/intermittent_failures.h"

#include <sys/param.h>

#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/requests/counts.h"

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

static struct intermittent_counts intermittent_read(const struct hap_row *row)
{
	struct intermittent_counts counts = {
		.failed_checks = requests_clamp(row->numbers[HAP_CHKFAIL]),
		.check_ms = requests_clamp(row->numbers[HAP_CHECK_DURATION]),
		.connect_ms = requests_clamp(row->numbers[HAP_CTIME]),
		.begun = requests_clamp(row->numbers[HAP_STOT]),
		.answered = requests_clamp(hap_answered(row)),
		.failed = requests_clamp(row->numbers[HAP_ECON]),
		.retried = requests_clamp(row->numbers[HAP_WRETR]),
	};
	counts.ended = counts.begun - requests_clamp(row->numbers[HAP_SCUR]);
	/* HAProxy has no duration while a check is running. */
	if (row->numbers[HAP_CHECK_DURATION] < 0)
		counts.check_ms = -1;
	return counts;
}

/* It is still up, and its last checks have failed. */
static bool intermittent_is_failing(const struct hap_row *row)
{
	return row->state == HAP_STATE_UP && hap_is_turning(row);
}

static void intermittent_note_symptoms(struct intermittent_failures *s, const struct hap_row *row,
				       const struct intermittent_counts *now)
{
	const char *check = row->texts[HAP_CHECK_STATUS];
	if (now->retried > s->last.retried || same_text(check, "L4CON"))
		s->symptoms |= SYMPTOM_FAILED_CONNECT;
	/* HAProxy's mean is rounded to a millisecond, and includes the pause before a retry. */
	const int64_t recent_ms = requests_recent_mean(s->last.connect_ms + 1, s->last.ended,
						       now->connect_ms, now->ended);
	const bool is_slow = recent_ms >= s->last.connect_ms + CONNECT_DELAY_MS &&
			     (s->symptoms & SYMPTOM_FAILED_CONNECT) == 0;
	if (is_slow || same_text(check, "L4TOUT"))
		s->symptoms |= SYMPTOM_LATE_CONNECT;
	if (text_is_choice("L6TOUT|L7TOUT", check) || now->check_ms >= SLOW_CHECK_MS)
		s->symptoms |= SYMPTOM_LATE_RESPONSE;
}

/* Counters say nothing of when they grew, so a first reading has only the present to go by. */
static void intermittent_begin(struct intermittent_failures *s, const struct hap_row *row,
			       const struct intermittent_counts *now)
{
	const int64_t since_s = row->numbers[HAP_LASTCHG];
	const bool has_changed = row->numbers[HAP_CHKDOWN] > 0 && row->numbers[HAP_CHKFAIL] != 0 &&
				 since_s >= 0 && since_s <= RETURNED_S;
	*s = (struct intermittent_failures){ .last = *now, .has_last = true };
	s->was_bad = has_changed || intermittent_is_failing(row) || now->check_ms >= SLOW_CHECK_MS;
	if (!s->was_bad)
		return;
	flapping_add(&s->times, 0);
	s->count = 1;
	if (has_changed)
		flapping_add(&s->downs, 0);
	intermittent_note_symptoms(s, row, now);
}

static void intermittent_compare(struct intermittent_failures *s, const struct hap_row *row,
				 const struct intermittent_counts *now, int64_t downs)
{
	const struct intermittent_counts *last = &s->last;
	const int64_t answered = now->answered - last->answered;
	const int64_t failed = now->failed + now->retried - last->failed - last->retried;
	const bool fails_usually = last->begun >= USUAL_LEAST &&
				   (last->failed + last->retried) * USUAL_ONE_IN >= last->begun;
	const bool has_failures = failed > 0 && !fails_usually &&
				  failed * 100 >= FAILED_PERCENT * (now->begun - last->begun);
	const bool passes_slowly = now->check_ms >= SLOW_CHECK_MS &&
				   now->check_ms != last->check_ms && row->state == HAP_STATE_UP &&
				   !intermittent_is_failing(row);
	const bool is_bad = has_failures || passes_slowly ||
			    now->failed_checks > last->failed_checks || downs > 0;
	/* A server that rejects one check after another is on its way down. */
	const bool rejects = same_text(row->texts[HAP_CHECK_STATUS], "L7STS");
	const bool has_worked =
		!s->was_bad || passes_slowly || (!rejects && answered >= MAX(failed, 1));

	if (failed > 0)
		s->clean_ms = 0;
	if (is_bad && (has_worked || s->count == 0)) {
		flapping_add(&s->times, s->now_ms);
		s->count++;
	} else if (is_bad) {
		flapping_prolong(&s->times, s->now_ms);
	}
	for (int64_t i = 0; i < downs; i++)
		flapping_add(&s->downs, s->now_ms);
	if (s->count > 0)
		intermittent_note_symptoms(s, row, now);
	s->was_bad = is_bad || intermittent_is_failing(row) || row->state == HAP_STATE_DOWN;
}

static void intermittent_advance(struct intermittent_failures *s, int64_t elapsed_ms)
{
	s->now_ms += elapsed_ms;
	s->series_ms += elapsed_ms;
	s->clean_ms += elapsed_ms;
	if (flapping_count(&s->times, FLAPPING_INTERMITTENT_FAILURES, s->now_ms) > 0)
		return;
	s->count = 0;
	s->series_ms = 0;
	s->symptoms = 0;
	s->downs.count = 0;
}

void intermittent_add(struct intermittent_failures *s, const struct hap_row *server, int64_t downs,
		      int64_t elapsed_ms)
{
	struct intermittent_counts now = intermittent_read(server);
	if (!s->has_last || elapsed_ms < 0 || now.begun < s->last.begun) {
		intermittent_begin(s, server, &now);
		return;
	}
	intermittent_advance(s, MIN(elapsed_ms, CLOCK_DAY_MS));
	intermittent_compare(s, server, &now, downs);
	if (now.check_ms < 0)
		now.check_ms = s->last.check_ms;
	s->last = now;
}

void intermittent_merge(struct intermittent_failures *s)
{
	if (s->count == 0)
		return;
	s->count = 1;
	s->times = (struct flapping){ 1, { flapping_last_ms(&s->times) } };
}

bool intermittent_failures_are_flapping(const struct intermittent_failures *s)
{
	return flapping_holds(&s->times, FLAPPING_INTERMITTENT_FAILURES, s->now_ms) ||
	       flapping_holds(&s->downs, FLAPPING_DROPS, s->now_ms);
}

int64_t intermittent_quiet_ms(const struct intermittent_failures *s)
{
	return s->times.count == 0 ? INT64_MAX : s->now_ms - flapping_last_ms(&s->times);
}

bool intermittent_is_steadier(const struct intermittent_failures *peer,
			      const struct intermittent_failures *own)
{
	return peer->has_last && peer->last.check_ms < QUICK_CHECK_MS &&
	       intermittent_quiet_ms(peer) > own->series_ms;
}
