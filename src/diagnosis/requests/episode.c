/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/requests/episode.h"

#include <sys/param.h>

/* Shares of lost requests that differ by this factor belong to different episodes. */
#define SHARE_TIMES 5
#define JUMP_LEAST  3

/* An episode's share is that of about so many of its last failures. */
#define REMEMBERED 200

/* The accepted chance, after each failure, of ending an episode that continues. */
#define FALSE_END 1e-4

#define CALM_LEAST    3
#define CALM_LEAST_MS 1500

/* Failures that return within this time come in bursts, so the next pause must be longer. */
#define RELAPSE_MS        10000
#define RELAPSE_MARGIN_MS 2500

static double episode_share(const struct served_loss *loss)
{
	return loss->lost == 0 ? 0 : (double)loss->lost / (double)MAX(loss->all, loss->lost);
}

static void episode_extend(struct served_loss *sum, const struct served_loss *more)
{
	sum->lost = MIN(sum->lost + more->lost, SERVED_MOST);
	sum->all = MIN(sum->all + more->all, SERVED_MOST);
	sum->span_ms += more->span_ms;
}

static void episode_note_bad(struct episode *e, struct served_loss bad)
{
	while (bad.lost > REMEMBERED) {
		bad.lost /= 2;
		bad.all /= 2;
	}
	e->is_open = true;
	e->bad = bad;
	e->calm = (struct served_loss){ 0 };
	e->has_success = false;
}

bool episode_add(struct episode *e, const struct served_loss *poll, bool has_success)
{
	struct served_loss whole = e->bad;
	episode_extend(&whole, &e->calm);
	episode_extend(&e->since, poll);
	if (!e->is_open && poll->lost > 0) {
		e->pause_ms = e->calm.span_ms <= RELAPSE_MS ? e->calm.span_ms : 0;
		episode_note_bad(e, *poll);
		return true;
	}
	if (poll->lost >= JUMP_LEAST && episode_share(poll) > SHARE_TIMES * episode_share(&whole)) {
		episode_note_bad(e, *poll);
		return true;
	}
	episode_extend(&whole, poll);
	episode_extend(&e->calm, poll);
	e->has_success = e->has_success || has_success;
	if (poll->lost > 0 && episode_share(&e->calm) * SHARE_TIMES > episode_share(&e->bad))
		episode_note_bad(e, whole);
	return false;
}

/* The chance that `calm` more requests had none of the failures, if all were equally likely to
 * fail. Unlike a power of the share, it allows for how little a few failures say about that. */
static double episode_chance(const struct served_loss *bad, double calm)
{
	const int64_t good = MAX(bad->all - bad->lost, 0);
	double chance = 1;
	for (int64_t i = 1; i <= bad->lost; i++)
		chance *= (double)(good + i) / ((double)(good + i) + calm);
	return chance;
}

bool episode_has_passed(const struct episode *e)
{
	/* Without a response, new connections may only be waiting for their timeout. */
	if (e->calm.span_ms < (e->has_success ? CALM_LEAST_MS : SERVED_PAUSE_MS))
		return false;
	if (e->pause_ms > 0 && e->calm.span_ms < e->pause_ms + RELAPSE_MARGIN_MS)
		return false;
	/* A busy service always has a few errors. Each cancels a part of the evidence. */
	const double calm =
		(double)e->calm.all - SHARE_TIMES * (double)e->calm.lost / episode_share(&e->bad);
	return calm >= CALM_LEAST && episode_chance(&e->bad, calm) < FALSE_END;
}

void episode_write_off(struct episode *e)
{
	e->was_reported = true;
	e->since = (struct served_loss){ 0 };
}

void episode_end(struct episode *e)
{
	/* Bursts that are each too small to report still add up. */
	if (e->peak != SEVERITY_OK) {
		episode_write_off(e);
		e->since = e->calm;
	}
	e->is_open = e->is_leaving = false;
	e->peak = SEVERITY_OK;
}

struct served_loss episode_current(const struct episode *e, struct served_loss recent)
{
	if (e != NULL && e->was_reported && e->since.span_ms < recent.span_ms) {
		recent.lost = MIN(recent.lost, MIN(e->since.lost, e->since.all));
		recent.all = e->since.all;
		recent.span_ms = e->since.span_ms;
	}
	if (e == NULL || !e->is_open)
		recent.lost = 0;
	else
		recent.peak = e->peak;
	return recent;
}
