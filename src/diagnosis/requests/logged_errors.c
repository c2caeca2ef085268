/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides how many of a server's TCP sessions have failed, by the new errors in its log. */

#include "diagnosis/requests/logged_errors.h"

#include <math.h>

#include "base/clock.h"

#define ERRORS_LEAST 3

/* The sums cover about this time, or this many sessions if that takes longer. */
#define RECENT_MS       10000
#define RECENT_SESSIONS 30
#define USUAL_MS        (5 * CLOCK_MINUTE_MS)

/* Of the usual successes, at least the first share must be missing. The second one always does. */
#define MISSING_LEAST 0.2
#define MISSING_MOST  0.9

/* While the usual successes are unknown, as in a single check, a smaller share may be a bot's. */
#define UNPROVEN_SHARE 0.5

/* A session and its error reach holter by different ways, up to this time apart. */
#define LAG_MS 2000

static double logged_errors_count(const struct logged_errors *state, const struct logged_reading *r)
{
	const double by_rate = (double)r->rate * (double)r->ms / 1e6;
	/* A reader that starts anew counts its sample of the past, too. */
	const bool continues = r->log == state->log && r->count >= state->count && !r->is_single;
	return continues ? fmin((double)(r->count - state->count), 4 * by_rate + ERRORS_LEAST)
			 : by_rate;
}

/* A bot's errors come with sessions of its own, while a fault takes successes away. */
static bool logged_errors_may_be_of_bots(const struct logged_errors *state)
{
	if (state->usual_successes < RECENT_SESSIONS)
		return state->errors < UNPROVEN_SHARE * state->sessions;
	const double due = state->ms * state->usual_successes / state->usual_ms;
	const double by_chance = 3 * sqrt(due + state->errors / 4);
	const double missing = due - (state->sessions - state->errors);
	return missing < fmin(fmax(by_chance, MISSING_LEAST * due), MISSING_MOST * due);
}

static void logged_errors_learn(struct logged_errors *state, double ms, double successes)
{
	const double kept = exp(-ms / USUAL_MS);
	state->usual_ms = state->usual_ms * kept + ms;
	state->usual_successes = state->usual_successes * kept + successes;
}

struct logged_outcome logged_errors_add(struct logged_errors *state, const struct logged_reading *r)
{
	if (r->log == 0 && state->is_failing)
		return (struct logged_outcome){ .unknown = llround(r->sessions) };
	/* A log does not say which port an error is about. Bots on one port must not look like a fault
	 * on another, so the daemon is judged as a whole. */
	const double sessions = r->sessions + r->others;
	const double kept = exp(-fmin((double)r->ms / RECENT_MS, sessions / RECENT_SESSIONS));
	state->ms = state->ms * kept + (double)r->ms;
	state->sessions = state->sessions * kept + sessions;
	const double errors = logged_errors_count(state, r);
	state->errors = fmin(state->errors * kept + errors, state->sessions);
	state->log = r->log;
	state->count = r->count;

	const double least = LOGGED_REAL_SHARE * state->sessions;
	if (state->is_failing)
		state->is_failing = state->errors > least / 2;
	else
		state->is_failing = state->errors >= fmax(least, ERRORS_LEAST) &&
				    (r->is_known || !logged_errors_may_be_of_bots(state));
	/* A fault that is not proven yet must not become usual, but traffic changes beside a bot. */
	const double weight = state->errors >= least ? 0.1 : 1;
	if (!state->is_failing)
		logged_errors_learn(state, weight * (double)r->ms, weight * (sessions - errors));

	const double own = errors * r->sessions / fmax(sessions, 1e-9);
	const double due = state->is_failing ? state->owed + own : 0;
	const double failed = floor(fmin(due, round(r->sessions)));
	state->owed = fmin(due - failed, fmax(state->sessions / fmax(state->ms, 1) * LAG_MS, 1));
	return (struct logged_outcome){ .failed = (int64_t)failed };
}
