/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tracks problems over time: when each began, who has acknowledged it, and which entities flap. */

#include "diagnosis/changes/history.h"

#include <stdlib.h>
#include <string.h>

#include "base/mem.h"
#include "model/live_incident.h"

static void history_ack_done(struct history_ack *ack)
{
	free(ack->code);
	free(ack->subject);
	free(ack->by);
}

void history_problems_done(struct history *history)
{
	for (size_t i = 0; i < history->acks.count; i++)
		history_ack_done(history->acks.items[i]);
	keyed_done(&history->acks);
	live_incidents_unref(history->incidents);
	keyed_done(&history->since);
	keyed_done(&history->flaps);
}

static struct history_since *history_find_since(const struct history *history, const char *code,
						const char *subject)
{
	/* Each poll asks this several times for each problem, and nearly all keys are short. */
	char room[128];
	if (strlen(code) + strlen(subject) + 2 <= sizeof(room)) {
		stpcpy(stpcpy(stpcpy(room, code), ":"), subject);
		return keyed_find(&history->since, room);
	}
	char *key = keyed_join(code, ':', subject);
	struct history_since *since = keyed_find(&history->since, key);
	free(key);
	return since;
}

struct history_since *history_add_since(struct history *history, const char *code,
					const char *subject, int64_t seen_ms, bool told)
{
	struct history_since *since = history_find_since(history, code, subject);
	if (since == NULL) {
		since = keyed_add(&history->since, keyed_join(code, ':', subject), sizeof(*since));
		since->seen_ms = seen_ms;
		since->exact = history->judged_ms >= 0;
	}
	since->turn = history->note_turn;
	since->told = told;
	return since;
}

void history_note(struct history *history, const struct problems *problems, int64_t now_ms)
{
	live_incidents_unref(history->incidents);
	history->incidents = live_incidents_ref(problems->incidents);
	history->note_turn++;
	/* A finding that one rule holds back and another one reports counts as reported. */
	for (size_t i = 0; i < problems->held_count; i++)
		history_add_since(history, problem_code_name(problems->held[i].id),
				  problems->held[i].subject, now_ms, false);
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		struct history_since *since =
			history_add_since(history, p->code, p->subject, now_ms, true);
		since->is_notice = p->severity == SEVERITY_INFO;
	}
	history->judged_ms = now_ms;
	history->was_alarmed = problems->count > 0 && problems->items[0].severity > SEVERITY_INFO;

	for (size_t i = 0; i < history->since.count; i++) {
		const struct history_since *since = history->since.items[i];
		if (since->turn != history->note_turn)
			keyed_drop(&history->since, i);
	}
	keyed_compact(&history->since);
}

void history_confirm(struct history *history, int64_t now_ms)
{
	if (history->judged_ms >= 0)
		history->judged_ms = now_ms;
}

int64_t history_seen_ms(const struct history *history, const char *code, const char *subject)
{
	const struct history_since *since = history_find_since(history, code, subject);
	return since == NULL ? -1 : since->seen_ms;
}

int64_t history_since_ms(const struct history *history, const char *code, const char *subject)
{
	const struct history_since *since = history_find_since(history, code, subject);
	return since == NULL || !since->exact ? -1 : since->seen_ms;
}

bool history_was_notice(const struct history *history, const char *code, const char *subject)
{
	const struct history_since *since = history_find_since(history, code, subject);
	return since != NULL && since->told && since->is_notice;
}

bool history_was_reported(const struct history *history, const char *code, const char *subject)
{
	const struct history_since *since = history_find_since(history, code, subject);
	return since != NULL && since->told;
}

#define FLAPS_SWEPT_FROM   1024
#define FLAPS_CROWDED_FROM 8192

/* Each time the list doubles, forgets what has been stable for a window. If names come and go
 * faster than that, the older half goes as well, except for what is flapping. */
static void history_sweep_flaps(struct history *history, int64_t now_ms)
{
	struct keyed *flaps = &history->flaps;
	const size_t count = flaps->count;
	if (count < FLAPS_SWEPT_FROM || (count & (count - 1)) != 0)
		return;
	const bool is_crowded = count >= FLAPS_CROWDED_FROM && count >= 2 * history->proxy_count;
	for (size_t i = 0; i < count; i++) {
		const struct history_flap *flap = flaps->items[i];
		const bool is_stable =
			flapping_count(&flap->changes, FLAPPING_CHANGES, now_ms) == 0;
		if (is_stable || (is_crowded && i < count / 2 &&
				  !flapping_holds(&flap->changes, FLAPPING_CHANGES, now_ms)))
			keyed_drop(flaps, i);
	}
	keyed_compact(flaps);
}

bool history_flapped(struct history *history, const char *entity, int64_t now_ms, bool *first)
{
	struct keyed *flaps = &history->flaps;
	struct history_flap *flap = keyed_find(flaps, entity);
	if (flap == NULL) {
		history_sweep_flaps(history, now_ms);
		flap = keyed_add(flaps, xstrdup(entity), sizeof(*flap));
	}
	const bool was_flapping = flapping_holds(&flap->changes, FLAPPING_CHANGES, now_ms);
	flapping_add(&flap->changes, now_ms);
	const bool is_flapping = flapping_holds(&flap->changes, FLAPPING_CHANGES, now_ms);
	*first = is_flapping && !was_flapping;
	return is_flapping;
}

/* The caller frees the key. */
static char *history_ack_key(const char *code, const char *subject)
{
	return subject == NULL ? xstrdup(code) : keyed_join(code, ':', subject);
}

/* The acknowledgement with exactly this key, however old it is, or NULL. */
static struct history_ack *history_find_ack(const struct history *history, const char *code,
					    const char *subject)
{
	if (history->acks.count == 0)
		return NULL;
	char *key = history_ack_key(code, subject);
	struct history_ack *ack = keyed_find(&history->acks, key);
	free(key);
	return ack;
}

/* Drops `changed` if it was withdrawn, and the oldest ones beyond HISTORY_EXPIRED_KEPT. */
static void history_prune_acks(struct keyed *acks, const struct history_ack *changed,
			       int64_t now_ms)
{
	size_t expired = 0;
	for (size_t i = acks->count; i-- > 0;) {
		struct history_ack *ack = acks->items[i];
		if (ack->until_ms > now_ms || (ack != changed && ++expired <= HISTORY_EXPIRED_KEPT))
			continue;
		history_ack_done(ack);
		keyed_drop(acks, i);
	}
	keyed_compact(acks);
}

void history_acknowledge(struct history *history, const char *code, const char *subject,
			 int64_t until_ms, const char *by, int64_t now_ms)
{
	struct history_ack *ack = history_find_ack(history, code, subject);
	if (ack == NULL) {
		ack = keyed_add(&history->acks, history_ack_key(code, subject), sizeof(*ack));
		ack->code = xstrdup(code);
		ack->subject = xstrdup(subject);
	}
	free(ack->by);
	ack->by = xstrdup(by);
	ack->until_ms = until_ms;
	/* While a file is loaded, the time is unknown, and the file may have many acknowledgements. */
	if (now_ms >= 0)
		history_prune_acks(&history->acks, ack, now_ms);
}

void history_swap_acks(struct history *a, struct history *b)
{
	const struct keyed acks = a->acks;
	a->acks = b->acks;
	b->acks = acks;
}

const struct history_ack *history_ack(const struct history *history, const char *code,
				      const char *subject, int64_t now_ms)
{
	const struct history_ack *own = history_find_ack(history, code, subject);
	const struct history_ack *all = history_find_ack(history, code, NULL);
	if (own == NULL || (all != NULL && all->until_ms > own->until_ms))
		own = all;
	return own == NULL || own->until_ms <= now_ms ? NULL : own;
}
