/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Learns what a daemon logs while it works, and counts the errors that it did not log before. */

#include "model/units/log_tally.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "model/units/error_text.h"
#include "model/units/log_kind.h"
#include "model/units/log_privacy.h"

/* All kinds in the first part of a log are usual. Below the level of an error, so are those in its
 * first records, because a daemon that was idle has not yet logged what its clients cause. */
#define LEARNING_MS      30000
#define LEARNING_RECORDS 50

#define RUN_PAUSE_MS CLOCK_MINUTE_MS
#define REPEATED     3

/* Below the level of an error, a kind is usual after so many runs with fewer records than this. */
#define BRIEF_RUNS    3
#define BRIEF_RECORDS 10

/* The time in which a record loses about two thirds of its weight. */
#define FADE_MS 4000

static enum log_tally_grade log_tally_grade_text(const char *text)
{
	if (error_text_is_failed_login(text))
		return LOG_TALLY_HARMLESS;
	if (error_text_kind(text) != REASON_UNKNOWN)
		return LOG_TALLY_KNOWN;
	if (error_text_rank(text) >= ERROR_RANK_STRONG)
		return LOG_TALLY_ERROR;
	/* A client that restarts drops its whole pool, and opens as many new sessions. */
	if (error_text_is_chatter(text) || log_kind_is_hang_up(text))
		return LOG_TALLY_HARMLESS;
	if (error_text_is_warning(text))
		return LOG_TALLY_WARNING;
	return error_text_is_complaint(text) ? LOG_TALLY_COMPLAINT : LOG_TALLY_HARMLESS;
}

static enum log_tally_grade log_tally_judge(const struct log_tally *tally,
					    const struct log_record *record)
{
	if (record->at_ms - tally->start_ms < LEARNING_MS)
		return LOG_TALLY_HARMLESS;
	const enum log_tally_grade grade = log_tally_grade_text(record->text);
	return grade < LOG_TALLY_ERROR && tally->records < LEARNING_RECORDS ? LOG_TALLY_HARMLESS
									    : grade;
}

/* Approximates exp(), since the node reader has no libm. */
static double log_tally_fade(const struct log_tally_kind *kind, int64_t now_ms)
{
	const double x = (double)MAX(now_ms - kind->last_ms, 0) / FADE_MS;
	return kind->recent / (1 + x * (1 + x / 2 * (1 + x / 3)));
}

static struct log_tally_kind *log_tally_get_kind(struct log_tally *tally,
						 const struct log_record *record)
{
	log_kind_make_shape(record->text, LOG_KIND_LOOSE, &tally->shape);
	const uint64_t hash = hash_bytes(tally->shape.data, tally->shape.len);
	struct log_tally_kind *oldest = tally->kinds;
	for (struct log_tally_kind *kind = oldest; kind < tally->kinds + LOG_TALLY_KINDS; kind++) {
		if (kind->hash == hash)
			return kind;
		if (kind->last_ms < oldest->last_ms)
			oldest = kind;
	}
	free(oldest->text);
	*oldest = (struct log_tally_kind){ .hash = hash,
					   .grade = log_tally_judge(tally, record),
					   .last_ms = record->at_ms };
	return oldest;
}

static void log_tally_end_run(struct log_tally_kind *kind, const struct log_record *record)
{
	kind->brief_runs += kind->run_count < BRIEF_RECORDS;
	kind->run_count = 0;
	if (kind->grade < LOG_TALLY_ERROR && kind->brief_runs >= BRIEF_RUNS)
		kind->grade = LOG_TALLY_HARMLESS;
	/* The log may have begun during an earlier fault. */
	if (record->at_ms - kind->last_ms > LOG_TALLY_PAST_MS &&
	    log_tally_grade_text(record->text) >= LOG_TALLY_ERROR)
		kind->grade = log_tally_grade_text(record->text);
}

static bool log_tally_is_repeating(const struct log_tally_kind *kind, int64_t now_ms)
{
	return kind->grade != LOG_TALLY_HARMLESS && kind->run_count >= REPEATED &&
	       now_ms - kind->last_ms <= RUN_PAUSE_MS;
}

static void log_tally_count(struct log_tally *tally, const struct log_tally_kind *kind)
{
	const struct log_tally_kind *leader = &tally->kinds[tally->leader];
	if (!log_tally_is_repeating(kind, kind->last_ms))
		return;
	if (!log_tally_is_repeating(leader, kind->last_ms) ||
	    kind->recent > 2 * log_tally_fade(leader, kind->last_ms))
		leader = kind;
	tally->leader = (size_t)(leader - tally->kinds);
	tally->count += kind == leader;
}

void log_tally_add(struct log_tally *tally, const struct log_record *record, struct arena *scratch)
{
	tally->start_ms = MIN(tally->start_ms, record->at_ms);
	if (record->sender != LOG_SENDER_DAEMON)
		return;
	struct log_tally_kind *kind = log_tally_get_kind(tally, record);
	tally->records++;
	if (record->at_ms - kind->last_ms > RUN_PAUSE_MS)
		log_tally_end_run(kind, record);
	kind->recent = log_tally_fade(kind, record->at_ms) + 1;
	kind->last_ms = record->at_ms;
	if (kind->run_count++ == 0 && kind->grade != LOG_TALLY_HARMLESS) {
		kind->run_ms = record->at_ms;
		free(kind->text);
		kind->text = xstrdup(log_privacy_mask(record->text, scratch));
		if (log_privacy_is_request(record->text, scratch))
			kind->grade = LOG_TALLY_HARMLESS;
	}
	/* An error that has stayed for a day is how the daemon works now. */
	if (record->at_ms - kind->run_ms >= CLOCK_DAY_MS)
		kind->grade = LOG_TALLY_HARMLESS;
	log_tally_count(tally, kind);
}

/* A cause may be logged only once for each process, and its consequence for each session. */
static const struct log_tally_kind *log_tally_find_clearest(const struct log_tally *tally)
{
	const struct log_tally_kind *leader = &tally->kinds[tally->leader];
	const struct log_tally_kind *best = leader;
	for (size_t i = 0; i < LOG_TALLY_KINDS; i++) {
		const struct log_tally_kind *kind = &tally->kinds[i];
		if (kind->grade > best->grade && kind->last_ms >= leader->run_ms - FADE_MS &&
		    kind->run_ms <= leader->run_ms + RUN_PAUSE_MS)
			best = kind;
	}
	return best;
}

struct log_tally_result log_tally_read(const struct log_tally *tally, int64_t now_ms)
{
	const struct log_tally_kind *leader = &tally->kinds[tally->leader];
	struct log_tally_result result = { .count = tally->count };
	if (log_tally_is_repeating(leader, now_ms)) {
		result.rate = (int64_t)(log_tally_fade(leader, now_ms) * 1000000 / FADE_MS);
		result.text = log_tally_find_clearest(tally)->text;
	}
	return result;
}

void log_tally_done(struct log_tally *tally)
{
	for (size_t i = 0; i < LOG_TALLY_KINDS; i++)
		free(tally->kinds[i].text);
	bytes_done(&tally->shape);
}
