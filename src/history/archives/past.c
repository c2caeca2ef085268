/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/archives/past.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/vec.h"
#include "history/archives/archive.h"
#include "history/archives/list.h"
#include "history/archives/past_detect.h"
#include "history/archives/store.h"

#define X(name) &name,
static const struct past_store *const stores[] = { PAST_STORES(X) };
#undef X

struct opened {
	struct past past; /* first: callers have a pointer to it */
	const struct past_store *store;
	void *state;
	struct arena *arena;
};

static int past_compare_times(const void *a, const void *b)
{
	const struct past_document *x = a;
	const struct past_document *y = b;
	if (x->at_ms != y->at_ms)
		return x->at_ms < y->at_ms ? -1 : 1;
	if (x->version != y->version)
		return x->version < y->version ? -1 : 1;
	return (x->number > y->number) - (x->number < y->number);
}

/* A status as text says less than XML or a CIB, so it counts only if there is no other state. */
static void past_drop_texts(struct vec *documents)
{
	struct past_document *all = documents->items;
	bool has_better = false;
	for (size_t i = 0; i < documents->count && !has_better; i++)
		has_better =
			all[i].form == PAST_CIB || (all[i].form == PAST_STATUS && !all[i].is_text);
	if (!has_better)
		return;
	size_t kept = 0;
	for (size_t i = 0; i < documents->count; i++) {
		if (!all[i].is_text)
			all[kept++] = all[i];
	}
	documents->count = kept;
}

/* Skips the sort if the documents are in order, as those of a long recording mostly are. */
static void past_sort_documents(struct past_document *documents, size_t count)
{
	for (size_t i = 1; i < count; i++) {
		if (past_compare_times(&documents[i - 1], &documents[i]) > 0) {
			qsort(documents, count, sizeof(*documents), past_compare_times);
			return;
		}
	}
}

static const struct past_store *past_find_store(const char *path, struct error *err)
{
	struct detected detected;
	if (!past_detect(path, &detected, err))
		return NULL;
	for (size_t i = 0; i < ARRAY_SIZE(stores); i++) {
		if ((stores[i]->kind & detected.kinds) != 0)
			return stores[i];
	}
	return &past_store_directory;
}

/* If the next state comes later than PAST_HOLDS_MS, a state is taken to hold only this long. */
#define HOLDS_MORE_MS ((int64_t)5 * 60 * 1000)

static void past_find_silences(struct past_list *list)
{
	int64_t last_ms = CLOCK_UNKNOWN;
	VEC_FOREACH (const struct past_document, document, &list->documents) {
		int64_t at_ms = document->at_ms;
		if (!past_is_state(document) || at_ms < 0)
			continue;
		if (last_ms != CLOCK_UNKNOWN && at_ms - last_ms > PAST_HOLDS_MS)
			store_add_silence(list, last_ms + HOLDS_MORE_MS, at_ms, NULL, NULL);
		last_ms = at_ms;
	}
}

/* After a split, the partition with quorum writes its inputs within this time. */
#define SPLIT_MS 30000

/* Marks inputs of a partition without quorum if another partition had quorum: they are not the state of the cluster. */
static void past_mark_aside(struct past_list *list)
{
	struct past_document *documents = list->documents.items;
	for (size_t i = 0; i < list->documents.count; i++) {
		struct past_document *one = &documents[i];
		if (!one->inquorate)
			continue;
		size_t k = i;
		while (k > 0 && documents[k - 1].at_ms >= one->at_ms - 1000)
			k--;
		for (; !one->aside && k < list->documents.count &&
		       documents[k].at_ms <= one->at_ms + SPLIT_MS;
		     k++)
			one->aside = documents[k].form == PAST_CIB && !documents[k].inquorate &&
				     documents[k].dc != 0 && documents[k].dc != one->dc;
	}
}

bool past_is_state(const struct past_document *document)
{
	return !document->aside && document->form <= PAST_HAPROXY;
}

/* From the first state to the last one, or to the end of the recording. */
static void past_find_span(struct past *past, int64_t recorded_until_ms)
{
	past->from_ms = past->until_ms = CLOCK_UNKNOWN;
	for (size_t i = 0; i < past->document_count; i++) {
		const struct past_document *document = &past->documents[i];
		if (!past_is_state(document) || document->at_ms < 0)
			continue;
		if (past->from_ms == CLOCK_UNKNOWN)
			past->from_ms = document->at_ms;
		past->until_ms = document->at_ms;
	}
	/* A site without statistics has only its hosts' reports. */
	for (size_t i = 0; past->from_ms == CLOCK_UNKNOWN && i < past->silence_count; i++) {
		if (past->silences[i].is_off)
			past->from_ms = past->until_ms = past->silences[i].from_ms;
	}
	if (past->from_ms != CLOCK_UNKNOWN && recorded_until_ms > past->until_ms)
		past->until_ms = recorded_until_ms;
}

static int past_compare_beginnings(const void *a, const void *b)
{
	const struct past_silence *x = a;
	const struct past_silence *y = b;
	return (x->from_ms > y->from_ms) - (x->from_ms < y->from_ms);
}

/* No file of a sosreport is newer than the report. With the time of a copy, its logs would get another year than its scheduler inputs. */
static void past_correct_file_times(struct past_list *list)
{
	VEC_FOREACH (struct past_document, document, &list->documents) {
		if (list->collected_ms != 0 && document->has_sos_file_time &&
		    document->at_ms > list->collected_ms + CLOCK_DAY_MS)
			document->at_ms = list->collected_ms;
	}
}

struct past *past_make(const struct past_store *store, void *state, struct past_list *list)
{
	struct opened *opened = xcalloc(1, sizeof(*opened));
	past_drop_texts(&list->documents);
	past_correct_file_times(list);
	past_sort_documents(list->documents.items, list->documents.count);
	past_mark_aside(list);
	if (!store->watched)
		past_find_silences(list);
	opened->store = store;
	opened->state = state;
	opened->arena = list->arena;
	opened->past.document_count = list->documents.count;
	opened->past.documents =
		vec_give(&list->documents, sizeof(struct past_document), list->arena);
	opened->past.watched = store->watched;
	opened->past.cluster = list->cluster;
	opened->past.dir = list->dir;
	vec_sort(&list->silences, sizeof(struct past_silence), past_compare_beginnings);
	opened->past.silence_count = list->silences.count;
	opened->past.silences = vec_give(&list->silences, sizeof(struct past_silence), list->arena);
	past_find_span(&opened->past, list->until_ms);
	opened->past.note_count = list->notes.count;
	opened->past.notes = vec_give(&list->notes, sizeof(const char *), list->arena);
	return &opened->past;
}

struct past *past_open(const char *path, struct error *err)
{
	return past_open_all(&path, 1, err);
}

struct past *past_open_all(const char *const *paths, size_t count, struct error *err)
{
	const char *path = paths[0];
	const struct past_store *store =
		count > 1 ? &past_store_directory : past_find_store(path, err);
	if (store == NULL)
		return NULL;
	struct past_list list = { .arena = arena_new() };
	void *state = count > 1 ? directory_open_all(paths, count, &list, err)
				: store->open(path, &list, err);
	if (state != NULL && list.documents.count == 0) {
		const char **notes = list.notes.items;
		error_set(err, "%s contains no cluster data that holter can read%s%s", path,
			  list.notes.count > 0 ? ": " : "", list.notes.count > 0 ? notes[0] : "");
		store->free(state);
		state = NULL;
	}
	if (state == NULL) {
		vec_done(&list.documents);
		vec_done(&list.notes);
		vec_done(&list.silences);
		arena_free(list.arena);
		return NULL;
	}
	return past_make(store, state, &list);
}

/* The cluster has mostly acted on an input after this time … */
#define SETTLES_MS 10000
/* … or after this, if a resource takes long. */
#define SETTLED_MS 60000
/* Inputs that are closer together belong to the same event. */
#define SAME_EVENT_MS 4000

static bool past_is_cib(const struct past_document *document)
{
	return document->form == PAST_CIB && document->settled_ms == 0 && !document->aside &&
	       document->at_ms >= 0;
}

size_t past_neighbour(const struct past *past, size_t index, int step)
{
	do
		index = step < 0 ? index - 1 : index + 1;
	while (!past_is_cib(&past->documents[index]));
	return index;
}

static void past_add_settled(struct vec *all, const struct past_document *before, int64_t at_ms,
			     int64_t until_ms)
{
	struct past_document *settled = vec_push(all, sizeof(*settled));
	*settled = *before;
	settled->settled_ms = until_ms;
	settled->at_ms = at_ms;
}

static int64_t past_settles_ms(const struct past_document *before,
			       const struct past_document *after)
{
	int64_t half_ms = (after->at_ms - before->at_ms) / 2;
	return before->at_ms + MIN(half_ms, SETTLES_MS);
}

/* The operations in the later input show when the cluster acted. Nodes that left and came back between the inputs have a new
 * history there: for these, a state at the usual time is added. */
static void past_settle_exactly(const struct past *past, size_t before, size_t after,
				struct vec *all)
{
	const struct past_document *documents = past->documents;
	struct bytes cib = { 0 };
	struct error none;
	if (past_read(past, after, &cib, &none) && cib.len > 0) {
		struct vec times =
			settled_times(&cib, documents[before].at_ms, documents[after].at_ms);
		VEC_FOREACH (const int64_t, time, &times)
			past_add_settled(all, &documents[before], *time, *time);
		vec_done(&times);
		int64_t at_ms = past_settles_ms(&documents[before], &documents[after]);
		if (documents[after].at_ms - documents[before].at_ms >= SAME_EVENT_MS)
			past_add_settled(all, &documents[before], at_ms, at_ms);
	}
	bytes_done(&cib);
}

/* Does not read the inputs. Adds a second state with all operations, since the next input may be days away. */
static void past_settle_roughly(const struct past_document *before,
				const struct past_document *after, struct vec *all)
{
	int64_t first_ms = past_settles_ms(before, after);
	int64_t last_ms = after->at_ms - SAME_EVENT_MS;
	if (last_ms < before->at_ms)
		return;
	last_ms = MIN(last_ms, before->at_ms + SETTLED_MS);
	past_add_settled(all, before, first_ms, first_ms);
	if (last_ms >= first_ms + SAME_EVENT_MS)
		past_add_settled(all, before, last_ms, INT64_MAX);
}

void past_settle(struct past *past, int64_t budget_us)
{
	struct opened *opened = (struct opened *)past;
	struct vec all = { 0 };
	int64_t end_us = clock_mono_us() + budget_us;
	size_t after = SIZE_MAX;
	/* A recording has no scheduler inputs. */
	if (past->watched)
		return;
	/* The newest first: users look at these most. */
	for (size_t i = past->document_count; i-- > 0;) {
		const struct past_document *document = &past->documents[i];
		if (past_is_cib(document)) {
			if (after != SIZE_MAX && (budget_us < 0 || clock_mono_us() < end_us))
				past_settle_exactly(past, i, after, &all);
			else if (after != SIZE_MAX)
				past_settle_roughly(document, &past->documents[after], &all);
			after = i;
		}
		VEC_PUSH(&all, struct past_document, *document);
	}
	vec_sort(&all, sizeof(struct past_document), past_compare_times);
	past->document_count = all.count;
	past->documents = vec_give(&all, sizeof(struct past_document), opened->arena);
}

void past_write_settled(const struct past *past, size_t index, const struct bytes *before,
			const struct bytes *after, struct bytes *out)
{
	int64_t from_ms = past->documents[past_neighbour(past, index, -1)].at_ms;
	if (before->len > 0 && after->len > 0)
		settled_cib(before, after, from_ms / 1000, past->documents[index].settled_ms, out);
}

static bool past_read_settled(const struct past *past, size_t index, struct bytes *out,
			      struct error *err)
{
	struct bytes before = { 0 };
	struct bytes after = { 0 };
	bool ok = past_read(past, past_neighbour(past, index, -1), &before, err) &&
		  past_read(past, past_neighbour(past, index, 1), &after, err);
	if (ok)
		past_write_settled(past, index, &before, &after, out);
	bytes_done(&before);
	bytes_done(&after);
	return ok;
}

bool past_read(const struct past *past, size_t index, struct bytes *out, struct error *err)
{
	const struct opened *opened = (const struct opened *)past;
	if (past->documents[index].settled_ms != 0)
		return past_read_settled(past, index, out, err);
	return opened->store->read(opened->state, past->documents[index].number, out, err);
}

const struct bytes *past_peek(const struct past *past, size_t index, struct bytes *room,
			      struct error *err)
{
	const struct opened *opened = (const struct opened *)past;
	if (opened->store->peek != NULL && past->documents[index].settled_ms == 0)
		return opened->store->peek(opened->state, past->documents[index].number, room, err);
	return past_read(past, index, room, err) ? room : NULL;
}

bool past_read_changes(const struct past *past, size_t before, size_t index, struct bytes *out)
{
	const struct opened *opened = (const struct opened *)past;
	return opened->store->read_changes != NULL &&
	       opened->store->read_changes(opened->state, past->documents[before].number,
					   past->documents[index].number, out);
}

void past_list_checksums(const struct past *past, past_checksum_fn *take, void *user)
{
	const struct opened *opened = (const struct opened *)past;
	opened->store->list_checksums(opened->state, take, user);
}

uint64_t past_count_failed_reads(const struct past *past)
{
	const struct opened *opened = (const struct opened *)past;
	return opened->store->count_failed_reads(opened->state);
}

bool past_read_later(const struct past *past, size_t index, int64_t at_ms, struct bytes *out,
		     struct error *err)
{
	const struct opened *opened = (const struct opened *)past;
	const struct past_document *document = &past->documents[index];
	if (opened->store->read_later == NULL || document->settled_ms != 0)
		return past_read(past, index, out, err);
	return opened->store->read_later(opened->state, document->number, at_ms, out, err);
}

bool past_read_packed(const struct past *past, size_t index, struct bytes *out, struct error *err)
{
	const struct opened *opened = (const struct opened *)past;
	if (opened->store->read_packed == NULL || past->documents[index].settled_ms != 0)
		return past_read(past, index, out, err);
	return opened->store->read_packed(opened->state, past->documents[index].number, out, err);
}

void past_read_numbers(const struct past *past, int64_t from_ms, int64_t to_ms,
		       const struct numbers_taker *taker)
{
	const struct opened *opened = (const struct opened *)past;
	if (opened->store->read_numbers != NULL)
		opened->store->read_numbers(opened->state, from_ms, to_ms, taker);
}

void past_free(struct past *past)
{
	struct opened *opened = (struct opened *)past;
	if (opened == NULL)
		return;
	opened->store->free(opened->state);
	arena_free(opened->arena);
	free(opened);
}

struct silences {
	const struct past *past;
	int64_t at_ms;
	size_t next; /* index of the first silence that begins later */
	struct vec now; /* const struct past_silence *: current ones, at most one per source */
};

struct silences *past_silences_new(const struct past *past)
{
	struct silences *silences = xcalloc(1, sizeof(*silences));
	silences->past = past;
	silences->at_ms = CLOCK_UNKNOWN;
	return silences;
}

void past_silences_free(struct silences *silences)
{
	if (silences == NULL)
		return;
	vec_done(&silences->now);
	free(silences);
}

void past_silences_move(struct silences *silences, int64_t at_ms)
{
	const struct past *past = silences->past;
	if (at_ms < silences->at_ms) {
		silences->next = 0;
		silences->now.count = 0;
	}
	silences->at_ms = at_ms;
	const struct past_silence **now = silences->now.items;
	size_t kept = 0;
	for (size_t i = 0; i < silences->now.count; i++) {
		if (now[i]->to_ms > silences->at_ms)
			now[kept++] = now[i];
	}
	silences->now.count = kept;
	for (; silences->next < past->silence_count; silences->next++) {
		const struct past_silence *silence = &past->silences[silences->next];
		if (silence->from_ms > at_ms)
			break;
		if (silence->to_ms > at_ms)
			VEC_PUSH(&silences->now, const struct past_silence *, silence);
	}
}

const struct past_silence *past_silences_find(const struct silences *silences, const char *source)
{
	const struct past_silence *const *now = silences->now.items;
	for (size_t i = 0; i < silences->now.count; i++) {
		if (same_or_none(now[i]->source, source))
			return now[i];
	}
	return NULL;
}

struct gathered {
	struct archive_state *state;
	struct past_list list;
	struct vec late_notes; /* const char * */
};

static const struct past_store store = {
	.read = archive_read_document,
	.read_packed = archive_read_packed,
	.free = archive_state_free,
};

struct gathered *past_gather(void)
{
	struct gathered *gathered = xcalloc(1, sizeof(*gathered));
	gathered->state = archive_state_new();
	gathered->list.arena = arena_new();
	return gathered;
}

void past_gather_file(struct gathered *gathered, const char *node, const char *name, int64_t at_ms,
		      struct bytes *data)
{
	archive_keep(gathered->state, arena_printf(gathered->list.arena, "%s/%s", node, name),
		     at_ms, data);
}

bool past_gather_tar(struct gathered *gathered, const char *node, const char *data, size_t len,
		     struct error *err)
{
	return archive_keep_tar(gathered->state, &gathered->list,
				arena_printf(gathered->list.arena, "%s/", node), data, len, err);
}

void past_gather_note(struct gathered *gathered, const char *text)
{
	store_note(&gathered->list, "%s", text);
}

void past_gather_late_note(struct gathered *gathered, const char *text)
{
	VEC_PUSH(&gathered->late_notes, const char *, arena_strdup(gathered->list.arena, text));
}

struct past *past_gathered(struct gathered *gathered)
{
	archive_add_documents(gathered->state, &gathered->list, 0);
	const size_t count = gathered->list.notes.count;
	VEC_FOREACH (const char *, note, &gathered->late_notes)
		store_note(&gathered->list, "%s", *note);
	vec_done(&gathered->late_notes);
	struct past *past = past_make(&store, gathered->state, &gathered->list);
	past->late_note_count = past->note_count - count;
	free(gathered);
	return past;
}
