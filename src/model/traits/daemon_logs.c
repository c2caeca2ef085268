/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges and ranks the log messages from all the daemons that are involved in a problem. */

#include "model/traits/daemon_logs.h"

#include <stdbool.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/same.h"

/* The hosts that are named for one record. */
#define HOSTS_MAX 8
/* A shorter text can be part of another by chance. */
#define PART_LEN_MIN 20
#define REPEATS_MIN  3
#define NEAR_MS      15000
/* Another daemon's error ranks below the failing one's own complaint. */
#define WITNESS_DOUBT 15
/* No record of a daemon that may be unrelated ranks high enough to explain anything. */
#define GUESS_SCORE_MAX (QUOTE_SCORE_NEW_WARNING - 1)

struct daemon_logs_pick {
	const struct quote *quote;
	size_t score;
	size_t order;
};

static const struct quote *daemon_logs_find(const struct daemon_log *one, size_t kind)
{
	const struct quotes *quotes = &one->report->quotes;
	for (size_t i = 0; i < quotes->count; i++) {
		if (quotes->items[i].kind == kind)
			return &quotes->items[i];
	}
	return NULL;
}

static bool daemon_logs_is_usual(const struct daemon_log *one, size_t kind)
{
	for (size_t i = 0; i < one->report->usual_count; i++) {
		if (one->report->usual_kinds[i] == kind)
			return true;
	}
	return false;
}

/* A working daemon has other business, so a record must repeat or come with the fault. It must be
 * an error, or of a peer, which may be the primary, a new warning. */
static bool daemon_logs_is_pertinent(const struct daemon_log *one, const struct quote *quote)
{
	const size_t least =
		one->role == DAEMON_LOG_PEER ? QUOTE_SCORE_NEW_WARNING : QUOTE_SCORE_ERROR;
	return quote->score >= least &&
	       (quote->count >= REPEATS_MIN || quote->first_ms >= one->report->onset_ms - NEAR_MS);
}

/* 0: it is no evidence. A record that is new on a healthy peer, too, may be of a common cause. */
static size_t daemon_logs_score(const struct vec *all, const struct daemon_log *one,
				const struct quote *quote)
{
	const bool is_own = one->role == DAEMON_LOG_FAILING;
	const bool is_last = is_own && quote->kind == one->report->last_kind;
	size_t doubt = is_own ? 0 : WITNESS_DOUBT;
	if (!is_own && !daemon_logs_is_pertinent(one, quote))
		return 0;
	VEC_FOREACH (const struct daemon_log, other, all) {
		if (other->role != DAEMON_LOG_PEER)
			continue;
		if (daemon_logs_is_usual(other, quote->kind) && !is_last)
			return 0;
		if (daemon_logs_find(other, quote->kind) != NULL)
			doubt = MAX(doubt, QUOTE_SCORE_STEP);
	}
	const size_t score = quote->score - MIN(doubt, quote->score);
	return one->guess == NULL ? score : MIN(score, GUESS_SCORE_MAX);
}

static int daemon_logs_compare(const void *left, const void *right)
{
	const struct daemon_logs_pick *a = left;
	const struct daemon_logs_pick *b = right;
	if (a->score != b->score)
		return a->score > b->score ? -1 : 1;
	return (a->order > b->order) - (a->order < b->order);
}

static bool daemon_logs_contains(const char *whole, const char *part)
{
	return strlen(part) >= PART_LEN_MIN && strstr(whole, part) != NULL;
}

/* An agent or a wrapper often repeats a daemon's words. */
static bool daemon_logs_is_repeat(const struct vec *merged, const struct quote *quote)
{
	VEC_FOREACH (const struct quote, known, merged) {
		if (known->kind == quote->kind || daemon_logs_contains(known->text, quote->text) ||
		    daemon_logs_contains(quote->text, known->text))
			return true;
	}
	return false;
}

static bool daemon_logs_has_host(const struct vec *merged, size_t kind, const char *host)
{
	VEC_FOREACH (const struct quote, known, merged) {
		if (known->kind == kind && same_text(known->host, host))
			return true;
	}
	return false;
}

static void daemon_logs_add_hosts(const struct vec *all, const struct daemon_logs_pick *pick,
				  struct arena *arena, struct vec *merged)
{
	const size_t end = merged->count + HOSTS_MAX;
	VEC_FOREACH (const struct daemon_log, one, all) {
		const struct quote *found = daemon_logs_find(one, pick->quote->kind);
		if (found == NULL || merged->count == end ||
		    daemon_logs_has_host(merged, found->kind, one->host))
			continue;
		struct quote quote = *found;
		quote.host = one->host;
		quote.score = pick->score;
		quote.is_of_failed_start &= one->role == DAEMON_LOG_FAILING && one->guess == NULL;
		if (one->guess != NULL)
			quote.text = arena_printf(arena, "may be unrelated: %s: %s", one->guess,
						  quote.text);
		VEC_PUSH(merged, struct quote, quote);
	}
}

struct quotes daemon_logs_merge(const struct vec *all, struct arena *arena)
{
	struct vec picks = { 0 };
	struct vec merged = { 0 };
	size_t kinds = 0;
	VEC_FOREACH (const struct daemon_log, one, all) {
		for (size_t i = 0; i < MIN(one->report->quotes.count, QUOTES_MAX); i++) {
			const struct quote *quote = &one->report->quotes.items[i];
			const struct daemon_logs_pick pick = { quote,
							       daemon_logs_score(all, one, quote),
							       picks.count };
			VEC_PUSH(&picks, struct daemon_logs_pick, pick);
		}
	}
	vec_sort(&picks, sizeof(struct daemon_logs_pick), daemon_logs_compare);
	VEC_FOREACH (const struct daemon_logs_pick, pick, &picks) {
		if (pick->score > 0 && !daemon_logs_is_repeat(&merged, pick->quote) &&
		    kinds++ < QUOTES_MAX)
			daemon_logs_add_hosts(all, pick, arena, &merged);
	}
	vec_done(&picks);
	const size_t count = merged.count;
	return (struct quotes){ vec_give(&merged, sizeof(struct quote), arena), count };
}
