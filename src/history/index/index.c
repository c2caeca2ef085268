/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Divides a recording into index periods, and works out which of them must be rebuilt. */

#include "history/index/index.h"

#include <string.h>
#include <sys/param.h>

#include "base/clock.h"
#include "base/hash.h"
#include "base/num.h"
#include "base/same.h"
#include "history/archives/saved_history.h"
#include "history/recording/segments.h"

/* Long enough for a restart of the whole cluster. */
#define STATUS_EXPIRY_MS (5 * CLOCK_MINUTE_MS)

/* Adds something that was recorded. A period may be listed repeatedly, until index_merge(). */
static void index_add_input(void *user, int64_t at_ms, uint64_t hash)
{
	struct vec *periods = user;
	if (at_ms < 0 || at_ms >= CLOCK_END_MS)
		return;
	const int64_t from_ms = at_ms - at_ms % SEGMENTS_PERIOD_MS;
	struct index_period *last = periods->count == 0 ? NULL : vec_last(periods, sizeof(*last));
	if (last == NULL || last->from_ms != from_ms) {
		last = vec_add(periods, sizeof(*last));
		last->from_ms = from_ms;
		last->to_ms = from_ms + SEGMENTS_PERIOD_MS;
	}
	last->inputs += hash_mix(hash_mix(0, hash), (uint64_t)at_ms);
}

static int index_compare_periods(const void *a, const void *b)
{
	return num_cmp(&((const struct index_period *)a)->from_ms,
		       &((const struct index_period *)b)->from_ms);
}

static void index_merge(struct vec *periods)
{
	struct index_period *items = periods->items;
	size_t kept = 0;
	vec_sort(periods, sizeof(*items), index_compare_periods);
	for (size_t i = 0; i < periods->count; i++) {
		if (kept > 0 && items[kept - 1].from_ms == items[i].from_ms)
			items[kept - 1].inputs += items[i].inputs;
		else
			items[kept++] = items[i];
	}
	periods->count = kept;
}

/* Keeps the periods of a span, from the last one that has the state at its start. */
static void index_cut(struct vec *periods, int64_t from_ms, int64_t to_ms)
{
	struct index_period *items = periods->items;
	size_t kept = 0;
	for (size_t i = 0; i < periods->count && items[i].from_ms <= to_ms; i++) {
		if (items[i].from_ms <= from_ms)
			kept = 0;
		items[kept++] = items[i];
	}
	periods->count = kept;
}

static uint64_t index_hash_silence(const struct saved_silence *silence)
{
	if (silence == NULL)
		return 0;
	return hash_text(hash_text(0, silence->source), silence->reason);
}

/* `lasts`: each source's last document. */
static void index_note_last(struct vec *lasts, const struct saved_document *document)
{
	VEC_FOREACH (const struct saved_document *, last, lasts) {
		if ((*last)->form == document->form &&
		    strcmp((*last)->source, document->source) == 0) {
			*last = document;
			return;
		}
	}
	VEC_PUSH(lasts, const struct saved_document *, document);
}

/* A document counts by its time: when its segment is deleted, the next one has it in another encoding. */
static uint64_t index_hash_start(const struct vec *lasts, const struct silences *silences)
{
	uint64_t sum = index_hash_silence(saved_history_silences_find(silences, NULL));
	VEC_FOREACH (const struct saved_document *const, last, lasts) {
		sum += hash_mix(hash_text(0, (*last)->source), (uint64_t)(*last)->at_ms);
		sum += index_hash_silence(saved_history_silences_find(silences, (*last)->source));
	}
	return sum;
}

static size_t index_find_diagnosis(const struct saved_history *saved, const struct vec *lasts)
{
	VEC_FOREACH (const struct saved_document *const, last, lasts) {
		if ((*last)->form == SAVED_DIAGNOSIS)
			return (size_t)(*last - saved->documents);
	}
	return SIZE_MAX;
}

/* Gives each period its documents, and adds the state at its start to its inputs. */
static void index_assign_documents(const struct recording_index *index)
{
	const struct saved_history *saved = index->saved;
	struct silences *silences = saved_history_silences_new(saved);
	struct vec lasts = { 0 };
	size_t next = 0;
	VEC_FOREACH (struct index_period, period, &index->periods) {
		while (next < saved->document_count &&
		       saved->documents[next].at_ms < period->from_ms)
			index_note_last(&lasts, &saved->documents[next++]);
		saved_history_silences_move(silences, period->from_ms);
		period->inputs += index_hash_start(&lasts, silences);
		period->first_document = next;
		period->diagnosis = index_find_diagnosis(saved, &lasts);
		while (next < saved->document_count && saved->documents[next].at_ms < period->to_ms)
			index_note_last(&lasts, &saved->documents[next++]);
		period->document_count = next - period->first_document;
	}
	vec_done(&lasts);
	saved_history_silences_free(silences);
}

/* A source reports what happened within a day at the latest, counted from the end of its silence. */
static int64_t index_find_horizon(const struct saved_history *saved, int64_t to_ms)
{
	int64_t heard_ms = to_ms;
	for (size_t i = 0; i < saved->silence_count; i++) {
		const struct saved_silence *silence = &saved->silences[i];
		if (silence->from_ms <= to_ms + CLOCK_DAY_MS && silence->to_ms != INT64_MAX)
			heard_ms = MAX(heard_ms, silence->to_ms);
	}
	return heard_ms + CLOCK_DAY_MS;
}

int64_t index_find_expiry_ms(const struct saved_history *saved, const struct saved_silence *silence)
{
	if (!same_text(silence->source, "pacemaker") ||
	    MIN(silence->to_ms, saved->until_ms) - silence->from_ms <= STATUS_EXPIRY_MS)
		return INT64_MAX;
	return silence->from_ms + STATUS_EXPIRY_MS;
}

struct recording_index index_plan(const struct saved_history *saved, int64_t from_ms, int64_t to_ms)
{
	struct recording_index index = { .saved = saved };
	saved_history_list_checksums(saved, index_add_input, &index.periods);
	for (size_t i = 0; i < saved->silence_count; i++) {
		const struct saved_silence *silence = &saved->silences[i];
		index_add_input(&index.periods, silence->from_ms, index_hash_silence(silence));
		index_add_input(&index.periods, silence->to_ms, ~index_hash_silence(silence));
		index_add_input(&index.periods, index_find_expiry_ms(saved, silence), 1);
	}
	index_merge(&index.periods);
	index_cut(&index.periods, from_ms, index_find_horizon(saved, to_ms));
	index_assign_documents(&index);
	return index;
}

void index_clear_period(struct index_period *period)
{
	for (size_t i = 0; i < INDEX_PART_COUNT; i++)
		bytes_done(&period->parts[i]);
}

void index_done(struct recording_index *index)
{
	VEC_FOREACH (struct index_period, period, &index->periods)
		index_clear_period(period);
	vec_done(&index->periods);
}
