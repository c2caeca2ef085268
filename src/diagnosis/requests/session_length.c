/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects a tenfold change in the mean length of a backend's sessions. */

#include "diagnosis/requests/session_length.h"

#include <stdbool.h>
#include <sys/param.h>

#include "base/clock.h"

#define USUAL_MS       CLOCK_HOUR_MS
#define USUAL_LEAST_MS (5 * CLOCK_MINUTE_MS)
#define RECENT_MS      15000
#define LASTING_MS     30000
#define TIMES          10

/* With fewer sessions, the mean is chance. */
#define OPEN_LEAST  10
#define ENDED_LEAST 10

/* Older polls weigh less. */
static void session_length_blend(struct session_sum *sum, struct session_sum poll, double span_ms)
{
	const double kept = span_ms / (span_ms + poll.ms);
	*sum = (struct session_sum){ sum->open_ms * kept + poll.open_ms,
				     sum->ended * kept + poll.ended, sum->ms * kept + poll.ms };
}

static double session_length_open(struct session_sum sum)
{
	return sum.open_ms / MAX(sum.ms, 1);
}

int64_t session_length_mean_ms(struct session_sum sum)
{
	return (int64_t)MIN(sum.open_ms / MAX(sum.ended, 1), (double)CLOCK_DAY_MS);
}

/* Brief sessions that come or go beside a pool also change the mean, but not the open sessions. */
static bool session_length_exceeds(struct session_sum a, struct session_sum b)
{
	return session_length_mean_ms(a) > TIMES * session_length_mean_ms(b) &&
	       session_length_open(a) >= MAX(OPEN_LEAST, 3 * session_length_open(b));
}

static enum session_change session_length_compare(const struct session_length *l)
{
	if (l->usual.ms < USUAL_LEAST_MS || l->recent.ended < ENDED_LEAST)
		return SESSIONS_AS_USUAL;
	if (session_length_exceeds(l->usual, l->recent))
		return SESSIONS_SHORTER;
	return l->usual.ended >= ENDED_LEAST && session_length_exceeds(l->recent, l->usual)
		       ? SESSIONS_LONGER
		       : SESSIONS_AS_USUAL;
}

void session_length_add(struct session_length *l, struct session_sum poll)
{
	session_length_blend(&l->recent, poll, RECENT_MS);
	if (session_length_compare(l) == SESSIONS_AS_USUAL) {
		session_length_blend(&l->usual, poll, USUAL_MS);
		l->changed_ms = 0;
		return;
	}
	l->changed_ms += (int64_t)poll.ms;
	if (l->changed_ms >= USUAL_MS)
		*l = (struct session_length){ 0 };
}

enum session_change session_length_change(const struct session_length *l)
{
	return l->changed_ms >= LASTING_MS ? session_length_compare(l) : SESSIONS_AS_USUAL;
}
