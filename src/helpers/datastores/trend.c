/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tracks symptoms and counters across polls, so that only lasting ones are reported. */

#include "helpers/datastores/trend.h"

#include <sys/param.h>

#include "base/attr.h"

/* The limit can be raised without a change in the connections. */
#define REFUSAL_STANDS_MS 30000

#define MISSES_MAX 2

bool trend_lasts(struct trend_state *state, bool holds)
{
	const bool lasts = holds && !state->was_absent;
	state->was_absent = !holds;
	return lasts;
}

enum trend_verdict trend_follow(struct trend_symptom *symptom, uint64_t cause, int64_t now_ms)
{
	if (cause != 0) {
		if (cause != symptom->cause)
			*symptom = (struct trend_symptom){ .cause = cause, .since_ms = now_ms };
		symptom->misses = 0;
		symptom->is_lasting = now_ms - symptom->since_ms >= TREND_LASTING_MS;
		return symptom->is_lasting ? TREND_LASTING : TREND_YOUNG;
	}
	if (symptom->cause != 0 && ++symptom->misses <= MISSES_MAX)
		return symptom->is_lasting ? TREND_FADING : TREND_YOUNG;
	*symptom = (struct trend_symptom){ 0 };
	return TREND_ABSENT;
}

void trend_assume_lasting(struct trend_symptom *symptom, uint64_t cause, int64_t now_ms)
{
	*symptom = (struct trend_symptom){ cause, now_ms - TREND_LASTING_MS, true, MISSES_MAX };
}

int64_t trend_measure_pauses(struct trend_pauses *pauses, int64_t total_ms, int64_t now_ms)
{
	const struct trend_pauses last = *pauses;
	const int64_t interval_ms = now_ms - last.polled_ms;
	const int64_t paused_ms = MIN(total_ms - last.total_ms, interval_ms);
	*pauses = (struct trend_pauses){ .polled_ms = now_ms, .total_ms = total_ms };
	if (last.polled_ms == 0 || interval_ms <= 0 || paused_ms < interval_ms / 2)
		return 0;
	pauses->streak_ms = last.streak_ms + paused_ms;
	if (pauses->streak_ms < TREND_LASTING_MS)
		return 0;
	return (paused_ms * 10 + interval_ms / 2) / interval_ms * 10;
}

/* Drops the mark whose neighbors are closest in time, which costs the least precision. */
static void trend_thin_log(struct trend_growth *log)
{
	struct trend_length *marks = log->marks;
	size_t best = 1;
	for (size_t i = 2; i + 1 < log->count; i++) {
		if (marks[i + 1].at_ms - marks[i - 1].at_ms <
		    marks[best + 1].at_ms - marks[best - 1].at_ms)
			best = i;
	}
	log->count--;
	for (size_t i = best; i < log->count; i++)
		marks[i] = marks[i + 1];
}

void trend_extend_log(struct trend_growth *log, int64_t end, int64_t slowest, int64_t now_ms)
{
	size_t kept = 0;
	for (size_t i = 0; i < log->count; i++) {
		/* A failover can shorten the log. */
		if (log->marks[i].end > slowest && log->marks[i].end <= end)
			log->marks[kept++] = log->marks[i];
	}
	log->count = kept;
	if (end <= slowest || (kept > 0 && log->marks[kept - 1].end == end))
		return;
	if (log->count == ARRAY_SIZE(log->marks))
		trend_thin_log(log);
	log->marks[log->count++] = (struct trend_length){ end, now_ms };
}

struct datastore_lag trend_measure_lag(const struct trend_growth *log, int64_t position,
				       int64_t due_ms)
{
	for (size_t i = 0; i < log->count && log->marks[i].at_ms < due_ms; i++) {
		if (log->marks[i].end > position)
			return (struct datastore_lag){
				.seconds = (due_ms - log->marks[i].at_ms) / 1000,
				.bytes = log->marks[log->count - 1].end - position
			};
	}
	return (struct datastore_lag){ 0 };
}

bool trend_refusal_stands(const struct trend_refusal *refusal, size_t connections, int64_t now_ms)
{
	return refusal->at_ms != 0 && connections == refusal->connections &&
	       now_ms - refusal->at_ms < REFUSAL_STANDS_MS;
}
