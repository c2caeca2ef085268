/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/timeline/periods.h"

#include <string.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/hash.h"
#include "history/archives/past.h"
#include "history/timeline/reported.h"
#include "history/timeline/state_read.h"

/* Entries refer to a document by its distance from the period's first one. */
static int64_t periods_offset(const struct periods *periods, size_t document)
{
	return (int64_t)document - (int64_t)periods->period.first_document;
}

static size_t periods_read_document(const struct periods *periods, struct stash_reader *in)
{
	return (size_t)((int64_t)periods->period.first_document + stash_read_number(in));
}

static uint64_t periods_hash_document(const struct periods *periods, size_t document)
{
	return hash_mix(past_stamp_document(periods->past, document),
			(uint64_t)periods_offset(periods, document));
}

static void periods_note_last(struct periods *periods, size_t index)
{
	const struct past_document *document = &periods->past->documents[index];
	VEC_FOREACH (size_t, last, &periods->lasts) {
		const struct past_document *before = &periods->past->documents[*last];
		if (before->form != document->form || strcmp(before->source, document->source) != 0)
			continue;
		/* Such a status adds all unknown operations, however old. */
		if (document->form == PAST_STATUS && before->at_ms == document->at_ms)
			periods->is_memoizable = false;
		*last = index;
		return;
	}
	VEC_PUSH(&periods->lasts, size_t, index);
}

static void periods_advance(struct periods *periods, int64_t to_ms)
{
	const struct past *past = periods->past;
	while (periods->next_document < past->document_count &&
	       past->documents[periods->next_document].at_ms < to_ms)
		periods_note_last(periods, periods->next_document++);
}

/* Advances over the period. Returns a hash of all documents that hold at some time in it. */
static uint64_t periods_hash_documents(struct periods *periods)
{
	uint64_t hash = 0;
	VEC_FOREACH (const size_t, last, &periods->lasts)
		hash = hash_mix(hash, periods_hash_document(periods, *last));
	periods_advance(periods, periods->period.to_ms);
	for (size_t i = periods->period.first_document; i < periods->next_document; i++)
		hash = hash_mix(hash, periods_hash_document(periods, i));
	return hash;
}

static uint64_t periods_hash_silences(const struct past *past, const struct period *period)
{
	uint64_t hash = 0;
	for (size_t i = 0; i < past->silence_count; i++) {
		const struct past_silence *silence = &past->silences[i];
		if (silence->from_ms >= period->to_ms || silence->to_ms < period->from_ms)
			continue;
		hash = hash_text(hash_text(hash, silence->source), silence->reason);
		hash = hash_mix(hash_mix(hash, (uint64_t)silence->from_ms),
				(uint64_t)silence->to_ms);
		hash = hash_mix(hash_mix(hash, silence->is_late), (uint64_t)silence->late_ms);
	}
	return hash;
}

static uint64_t periods_hash_reader(const struct periods *periods)
{
	struct vec lasts = { 0 };
	uint64_t sum = state_reader_hash_known(periods->states);
	state_reader_list_lasts(periods->states, &lasts);
	VEC_FOREACH (const uint32_t, last, &lasts)
		sum += periods_hash_document(periods, *last);
	if (*periods->configuration != 0)
		sum += periods_hash_document(periods, *periods->configuration - 1);
	vec_done(&lasts);
	return sum;
}

static void periods_write_reader(const struct periods *periods, struct bytes *out)
{
	const struct vec *known = state_reader_known(periods->states);
	struct vec lasts = { 0 };
	state_reader_list_lasts(periods->states, &lasts);
	stash_write_number(out, (int64_t)lasts.count);
	VEC_FOREACH (const uint32_t, last, &lasts)
		stash_write_number(out, periods_offset(periods, *last));
	vec_done(&lasts);
	for (size_t i = periods->first_known; i < known->count; i++) {
		const struct known_operation *operation =
			(const struct known_operation *)known->items + i;
		stash_write_text(out, operation->key);
		stash_write_number(out, operation->changed_ms);
	}
	stash_write_text(out, NULL);
	stash_write_number(out, *periods->configuration != 0);
	if (*periods->configuration != 0)
		stash_write_number(out, periods_offset(periods, *periods->configuration - 1));
}

static void periods_apply_reader(struct periods *periods, struct stash_reader *in)
{
	for (int64_t count = stash_read_number(in); count > 0; count--)
		state_reader_skip_to(periods->states, periods->past,
				     (uint32_t)periods_read_document(periods, in));
	for (const char *key; (key = stash_read_text(in)) != NULL;)
		state_reader_add_known(periods->states, key, stash_read_number(in));
	if (stash_read_number(in) != 0)
		*periods->configuration = periods_read_document(periods, in) + 1;
}

/* Whether a CIB comes before the next status. */
static bool periods_is_cib_next(const struct periods *periods)
{
	for (size_t i = periods->next_document; i < periods->past->document_count; i++) {
		const enum past_form form = periods->past->documents[i].form;
		if (form == PAST_STATUS || form == PAST_CONFIGURATION)
			return form == PAST_CONFIGURATION;
	}
	return false;
}

/* An event whose details are still to come belongs to two periods. */
static bool periods_awaits_cib(const struct periods *periods)
{
	return state_reader_changed(periods->states) != NULL && periods_is_cib_next(periods);
}

static void periods_begin(struct periods *periods, int64_t from_ms)
{
	const struct state_watcher *watcher = periods->watcher;
	watcher->go(watcher->user, from_ms);
	periods_advance(periods, from_ms);
	periods->period = (struct period){ from_ms, from_ms + PERIOD_MS, periods->next_document };
	periods->delta = reported_delta_begin(periods->said, (uint32_t)periods->next_document);
	periods->first_known = state_reader_known(periods->states)->count;
	periods->is_memoizable = !periods_awaits_cib(periods);
	uint64_t hash = hash_mix(periods_hash_documents(periods), periods->delta.hash);
	hash = hash_mix(hash, periods_hash_silences(periods->past, &periods->period));
	hash = hash_mix(hash, periods_is_cib_next(periods));
	hash = hash_mix(hash, periods_hash_reader(periods));
	hash = hash_mix(hash, watcher->periods->begin(watcher->user, &periods->period));
	periods->key = (struct stash_key){ "states", from_ms, hash };
}

static void periods_end(const struct periods *periods)
{
	reported_delta_end(&periods->delta);
	periods->watcher->periods->end(periods->watcher->user);
}

static bool periods_apply(struct periods *periods, const struct bytes *entry)
{
	const struct state_watcher *watcher = periods->watcher;
	struct stash_reader in = { entry->data, entry->len };
	if (!reported_delta_check_conditions(&periods->delta, &in) ||
	    !watcher->periods->apply(watcher->user, &periods->period, &in))
		return false;
	reported_delta_apply(&periods->delta, &in);
	periods_apply_reader(periods, &in);
	for (size_t i = periods->period.first_document; i < periods->next_document; i++) {
		const struct past_document *document = &periods->past->documents[i];
		if (past_is_state(document))
			reported_cover(periods->said, NULL, document->at_ms, document->at_ms);
	}
	return true;
}

bool periods_recall(struct periods *periods, int64_t from_ms)
{
	const struct stash *stash = periods->past->stash;
	struct bytes entry = { 0 };
	periods_begin(periods, from_ms);
	const bool is_applied = periods->is_memoizable &&
				stash->get(stash->user, &periods->key, &entry) &&
				periods_apply(periods, &entry);
	bytes_done(&entry);
	if (is_applied)
		periods_end(periods);
	else
		state_reader_catch_up(periods->states, periods->past);
	return is_applied;
}

void periods_store(struct periods *periods, bool is_whole)
{
	const struct state_watcher *watcher = periods->watcher;
	const struct stash *stash = periods->past->stash;
	watcher->go(watcher->user, periods->period.to_ms);
	if (is_whole && periods->is_memoizable && !periods_awaits_cib(periods)) {
		struct bytes entry = { 0 };
		reported_delta_write_conditions(&periods->delta, &entry);
		watcher->periods->write(watcher->user, &periods->period, &entry);
		reported_delta_write(&periods->delta, &entry);
		periods_write_reader(periods, &entry);
		stash->put(stash->user, &periods->key, &entry);
		bytes_done(&entry);
	}
	periods_end(periods);
}

void periods_done(struct periods *periods)
{
	state_reader_catch_up(periods->states, periods->past);
	vec_done(&periods->lasts);
}
