/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Opens recordings, archives and directories as one time-ordered list of documents. */

#include "history/archives/saved_history.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/order.h"
#include "base/same.h"
#include "base/vec.h"
#include "history/archives/archive.h"
#include "history/archives/input_detect.h"
#include "history/archives/list.h"
#include "history/archives/store.h"

#define X(name) &name,
static const struct saved_store *const stores[] = { SAVED_STORES(X) };
#undef X

struct opened {
	struct saved_history saved; /* first: callers have a pointer to it */
	const struct saved_store *store;
	void *state;
	struct arena *arena;
};

static int saved_history_compare_times(const void *a, const void *b)
{
	const struct saved_document *x = a;
	const struct saved_document *y = b;
	if (x->at_ms != y->at_ms)
		return order_of(x->at_ms, y->at_ms);
	if (x->version != y->version)
		return order_of(x->version, y->version);
	return order_of_unsigned(x->number, y->number);
}

/* A status as text says less than XML or a CIB, so it counts only if there is no other state. */
static void saved_history_drop_texts(struct vec *documents)
{
	struct saved_document *all = documents->items;
	bool has_better = false;
	for (size_t i = 0; i < documents->count && !has_better; i++)
		has_better = all[i].form == SAVED_CIB ||
			     (all[i].form == SAVED_STATUS && !all[i].is_text);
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
static void saved_history_sort_documents(struct saved_document *documents, size_t count)
{
	for (size_t i = 1; i < count; i++) {
		if (saved_history_compare_times(&documents[i - 1], &documents[i]) > 0) {
			qsort(documents, count, sizeof(*documents), saved_history_compare_times);
			return;
		}
	}
}

static const struct saved_store *saved_history_find_store(const char *path, struct error *err)
{
	struct detected detected;
	if (!input_detect(path, &detected, err))
		return NULL;
	for (size_t i = 0; i < ARRAY_SIZE(stores); i++) {
		if ((stores[i]->kind & detected.kinds) != 0)
			return stores[i];
	}
	return &saved_store_directory;
}

/* If the next state comes later than SAVED_STATE_HOLDS_MS, a state is taken to hold only this long. */
#define HOLDS_MORE_MS ((int64_t)5 * 60 * 1000)

static void saved_history_find_silences(struct saved_list *list)
{
	int64_t last_ms = CLOCK_UNKNOWN;
	VEC_FOREACH (const struct saved_document, document, &list->documents) {
		int64_t at_ms = document->at_ms;
		if (!saved_history_is_state(document) || at_ms < 0)
			continue;
		if (last_ms != CLOCK_UNKNOWN && at_ms - last_ms > SAVED_STATE_HOLDS_MS)
			store_add_silence(list, last_ms + HOLDS_MORE_MS, at_ms, NULL, NULL);
		last_ms = at_ms;
	}
}

/* After a split, the partition with quorum writes its inputs within this time. */
#define SPLIT_MS 30000

/* Marks inputs of a partition without quorum if another partition had quorum: they are not the state of the cluster. */
static void saved_history_mark_aside(struct saved_list *list)
{
	struct saved_document *documents = list->documents.items;
	for (size_t i = 0; i < list->documents.count; i++) {
		struct saved_document *one = &documents[i];
		if (!one->inquorate)
			continue;
		size_t k = i;
		while (k > 0 && documents[k - 1].at_ms >= one->at_ms - 1000)
			k--;
		for (; !one->aside && k < list->documents.count &&
		       documents[k].at_ms <= one->at_ms + SPLIT_MS;
		     k++)
			one->aside = documents[k].form == SAVED_CIB && !documents[k].inquorate &&
				     documents[k].dc != 0 && documents[k].dc != one->dc;
	}
}

bool saved_history_is_state(const struct saved_document *document)
{
	return !document->aside && document->form <= SAVED_HAPROXY;
}

int64_t saved_history_covered_ms(const struct saved_history *saved, int64_t from_ms, int64_t to_ms)
{
	if (saved == NULL || saved->from_ms == CLOCK_UNKNOWN)
		return 0;
	from_ms = MAX(from_ms, saved->from_ms);
	int64_t covered_ms = to_ms - from_ms;
	for (size_t i = 0; i < saved->silence_count; i++) {
		const struct saved_silence *gap = &saved->silences[i];
		if (gap->source == NULL)
			covered_ms -= MAX(MIN(gap->to_ms, to_ms) - MAX(gap->from_ms, from_ms), 0);
	}
	return MAX(covered_ms, 0);
}

/* From the first state to the last one, or to the end of the recording. */
static void saved_history_find_span(struct saved_history *saved, int64_t recorded_until_ms)
{
	saved->from_ms = saved->until_ms = CLOCK_UNKNOWN;
	for (size_t i = 0; i < saved->document_count; i++) {
		const struct saved_document *document = &saved->documents[i];
		if (!saved_history_is_state(document) || document->at_ms < 0)
			continue;
		if (saved->from_ms == CLOCK_UNKNOWN)
			saved->from_ms = document->at_ms;
		saved->until_ms = document->at_ms;
	}
	/* A site without statistics has only its hosts' reports. */
	for (size_t i = 0; saved->from_ms == CLOCK_UNKNOWN && i < saved->silence_count; i++) {
		if (saved->silences[i].is_off)
			saved->from_ms = saved->until_ms = saved->silences[i].from_ms;
	}
	if (saved->from_ms != CLOCK_UNKNOWN && recorded_until_ms > saved->until_ms)
		saved->until_ms = recorded_until_ms;
}

static int saved_history_compare_beginnings(const void *a, const void *b)
{
	const struct saved_silence *x = a;
	const struct saved_silence *y = b;
	return order_of(x->from_ms, y->from_ms);
}

/* No file of a sosreport is newer than the report. With the time of a copy, its logs would get another year than its scheduler inputs. */
static void saved_history_correct_file_times(struct saved_list *list)
{
	VEC_FOREACH (struct saved_document, document, &list->documents) {
		if (list->collected_ms != 0 && document->has_sos_file_time &&
		    document->at_ms > list->collected_ms + CLOCK_DAY_MS)
			document->at_ms = list->collected_ms;
	}
}

struct saved_history *saved_history_make(const struct saved_store *store, void *state,
					 struct saved_list *list)
{
	struct opened *opened = xcalloc(1, sizeof(*opened));
	saved_history_drop_texts(&list->documents);
	saved_history_correct_file_times(list);
	saved_history_sort_documents(list->documents.items, list->documents.count);
	saved_history_mark_aside(list);
	if (!store->watched)
		saved_history_find_silences(list);
	opened->store = store;
	opened->state = state;
	opened->arena = list->arena;
	opened->saved.document_count = list->documents.count;
	opened->saved.documents =
		vec_give(&list->documents, sizeof(struct saved_document), list->arena);
	opened->saved.watched = store->watched;
	opened->saved.cluster = list->cluster;
	opened->saved.dir = list->dir;
	vec_sort(&list->silences, sizeof(struct saved_silence), saved_history_compare_beginnings);
	opened->saved.silence_count = list->silences.count;
	opened->saved.silences =
		vec_give(&list->silences, sizeof(struct saved_silence), list->arena);
	saved_history_find_span(&opened->saved, list->until_ms);
	opened->saved.note_count = list->notes.count;
	opened->saved.notes = vec_give(&list->notes, sizeof(const char *), list->arena);
	return &opened->saved;
}

struct saved_history *saved_history_open(const char *path, struct error *err)
{
	return saved_history_open_all(&path, 1, err);
}

struct saved_history *saved_history_open_all(const char *const *paths, size_t count,
					     struct error *err)
{
	const char *path = paths[0];
	const struct saved_store *store =
		count > 1 ? &saved_store_directory : saved_history_find_store(path, err);
	if (store == NULL)
		return NULL;
	struct saved_list list = { .arena = arena_new() };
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
	return saved_history_make(store, state, &list);
}

/* The cluster has mostly acted on an input after this time … */
#define SETTLES_MS 10000
/* … or after this, if a resource takes long. */
#define SETTLED_MS 60000
/* Inputs that are closer together belong to the same event. */
#define SAME_EVENT_MS 4000

static bool saved_history_is_cib(const struct saved_document *document)
{
	return document->form == SAVED_CIB && document->settled_ms == 0 && !document->aside &&
	       document->at_ms >= 0;
}

size_t saved_history_neighbour(const struct saved_history *saved, size_t index, int step)
{
	do
		index = step < 0 ? index - 1 : index + 1;
	while (!saved_history_is_cib(&saved->documents[index]));
	return index;
}

static void saved_history_add_settled(struct vec *all, const struct saved_document *before,
				      int64_t at_ms, int64_t until_ms)
{
	struct saved_document *settled = vec_push(all, sizeof(*settled));
	*settled = *before;
	settled->settled_ms = until_ms;
	settled->at_ms = at_ms;
}

static int64_t saved_history_settles_ms(const struct saved_document *before,
					const struct saved_document *after)
{
	int64_t half_ms = (after->at_ms - before->at_ms) / 2;
	return before->at_ms + MIN(half_ms, SETTLES_MS);
}

/* The operations in the later input show when the cluster acted. Nodes that left and came back between the inputs have a new
 * history there: for these, a state at the usual time is added. */
static void saved_history_settle_exactly(const struct saved_history *saved, size_t before,
					 size_t after, struct vec *all)
{
	const struct saved_document *documents = saved->documents;
	struct bytes cib = { 0 };
	struct error none;
	if (saved_history_read(saved, after, &cib, &none) && cib.len > 0) {
		struct vec times =
			settled_times(&cib, documents[before].at_ms, documents[after].at_ms);
		VEC_FOREACH (const int64_t, time, &times)
			saved_history_add_settled(all, &documents[before], *time, *time);
		vec_done(&times);
		int64_t at_ms = saved_history_settles_ms(&documents[before], &documents[after]);
		if (documents[after].at_ms - documents[before].at_ms >= SAME_EVENT_MS)
			saved_history_add_settled(all, &documents[before], at_ms, at_ms);
	}
	bytes_done(&cib);
}

/* Does not read the inputs. Adds a second state with all operations, since the next input may be days away. */
static void saved_history_settle_roughly(const struct saved_document *before,
					 const struct saved_document *after, struct vec *all)
{
	int64_t first_ms = saved_history_settles_ms(before, after);
	int64_t last_ms = after->at_ms - SAME_EVENT_MS;
	if (last_ms < before->at_ms)
		return;
	last_ms = MIN(last_ms, before->at_ms + SETTLED_MS);
	saved_history_add_settled(all, before, first_ms, first_ms);
	if (last_ms >= first_ms + SAME_EVENT_MS)
		saved_history_add_settled(all, before, last_ms, INT64_MAX);
}

void saved_history_settle(struct saved_history *saved, int64_t budget_us)
{
	struct opened *opened = (struct opened *)saved;
	struct vec all = { 0 };
	int64_t end_us = clock_mono_us() + budget_us;
	size_t after = SIZE_MAX;
	/* A recording has no scheduler inputs. */
	if (saved->watched)
		return;
	/* The newest first: users look at these most. */
	for (size_t i = saved->document_count; i-- > 0;) {
		const struct saved_document *document = &saved->documents[i];
		if (saved_history_is_cib(document)) {
			if (after != SIZE_MAX && (budget_us < 0 || clock_mono_us() < end_us))
				saved_history_settle_exactly(saved, i, after, &all);
			else if (after != SIZE_MAX)
				saved_history_settle_roughly(document, &saved->documents[after],
							     &all);
			after = i;
		}
		VEC_PUSH(&all, struct saved_document, *document);
	}
	vec_sort(&all, sizeof(struct saved_document), saved_history_compare_times);
	saved->document_count = all.count;
	saved->documents = vec_give(&all, sizeof(struct saved_document), opened->arena);
}

void saved_history_write_settled(const struct saved_history *saved, size_t index,
				 const struct bytes *before, const struct bytes *after,
				 struct bytes *out)
{
	int64_t from_ms = saved->documents[saved_history_neighbour(saved, index, -1)].at_ms;
	if (before->len > 0 && after->len > 0)
		settled_cib(before, after, from_ms / 1000, saved->documents[index].settled_ms, out);
}

static bool saved_history_read_settled(const struct saved_history *saved, size_t index,
				       struct bytes *out, struct error *err)
{
	struct bytes before = { 0 };
	struct bytes after = { 0 };
	bool ok = saved_history_read(saved, saved_history_neighbour(saved, index, -1), &before,
				     err) &&
		  saved_history_read(saved, saved_history_neighbour(saved, index, 1), &after, err);
	if (ok)
		saved_history_write_settled(saved, index, &before, &after, out);
	bytes_done(&before);
	bytes_done(&after);
	return ok;
}

bool saved_history_read(const struct saved_history *saved, size_t index, struct bytes *out,
			struct error *err)
{
	const struct opened *opened = (const struct opened *)saved;
	if (saved->documents[index].settled_ms != 0)
		return saved_history_read_settled(saved, index, out, err);
	return opened->store->read(opened->state, saved->documents[index].number, out, err);
}

const struct bytes *saved_history_peek(const struct saved_history *saved, size_t index,
				       struct bytes *room, struct error *err)
{
	const struct opened *opened = (const struct opened *)saved;
	if (opened->store->peek != NULL && saved->documents[index].settled_ms == 0)
		return opened->store->peek(opened->state, saved->documents[index].number, room,
					   err);
	return saved_history_read(saved, index, room, err) ? room : NULL;
}

bool saved_history_read_changes(const struct saved_history *saved, size_t before, size_t index,
				struct bytes *out)
{
	const struct opened *opened = (const struct opened *)saved;
	return opened->store->read_changes != NULL &&
	       opened->store->read_changes(opened->state, saved->documents[before].number,
					   saved->documents[index].number, out);
}

void saved_history_list_checksums(const struct saved_history *saved, saved_checksum_fn *take,
				  void *user)
{
	const struct opened *opened = (const struct opened *)saved;
	opened->store->list_checksums(opened->state, take, user);
}

uint64_t saved_history_count_failed_reads(const struct saved_history *saved)
{
	const struct opened *opened = (const struct opened *)saved;
	return opened->store->count_failed_reads(opened->state);
}

bool saved_history_read_later(const struct saved_history *saved, size_t index, int64_t at_ms,
			      struct bytes *out, struct error *err)
{
	const struct opened *opened = (const struct opened *)saved;
	const struct saved_document *document = &saved->documents[index];
	if (opened->store->read_later == NULL || document->settled_ms != 0)
		return saved_history_read(saved, index, out, err);
	return opened->store->read_later(opened->state, document->number, at_ms, out, err);
}

bool saved_history_read_packed(const struct saved_history *saved, size_t index, struct bytes *out,
			       struct error *err)
{
	const struct opened *opened = (const struct opened *)saved;
	if (opened->store->read_packed == NULL || saved->documents[index].settled_ms != 0)
		return saved_history_read(saved, index, out, err);
	return opened->store->read_packed(opened->state, saved->documents[index].number, out, err);
}

void saved_history_read_numbers(const struct saved_history *saved, int64_t from_ms, int64_t to_ms,
				const struct numbers_taker *taker)
{
	const struct opened *opened = (const struct opened *)saved;
	if (opened->store->read_numbers != NULL)
		opened->store->read_numbers(opened->state, from_ms, to_ms, taker);
}

void saved_history_free(struct saved_history *saved)
{
	struct opened *opened = (struct opened *)saved;
	if (opened == NULL)
		return;
	opened->store->free(opened->state);
	arena_free(opened->arena);
	free(opened);
}

struct silences {
	const struct saved_history *saved;
	int64_t at_ms;
	size_t next; /* index of the first silence that begins later */
	struct vec now; /* const struct saved_silence *: current ones, at most one per source */
};

struct silences *saved_history_silences_new(const struct saved_history *saved)
{
	struct silences *silences = xcalloc(1, sizeof(*silences));
	silences->saved = saved;
	silences->at_ms = CLOCK_UNKNOWN;
	return silences;
}

void saved_history_silences_free(struct silences *silences)
{
	if (silences == NULL)
		return;
	vec_done(&silences->now);
	free(silences);
}

void saved_history_silences_move(struct silences *silences, int64_t at_ms)
{
	const struct saved_history *saved = silences->saved;
	if (at_ms < silences->at_ms) {
		silences->next = 0;
		silences->now.count = 0;
	}
	silences->at_ms = at_ms;
	const struct saved_silence **now = silences->now.items;
	size_t kept = 0;
	for (size_t i = 0; i < silences->now.count; i++) {
		if (now[i]->to_ms > silences->at_ms)
			now[kept++] = now[i];
	}
	silences->now.count = kept;
	for (; silences->next < saved->silence_count; silences->next++) {
		const struct saved_silence *silence = &saved->silences[silences->next];
		if (silence->from_ms > at_ms)
			break;
		if (silence->to_ms > at_ms)
			VEC_PUSH(&silences->now, const struct saved_silence *, silence);
	}
}

const struct saved_silence *saved_history_silences_find(const struct silences *silences,
							const char *source)
{
	const struct saved_silence *const *now = silences->now.items;
	for (size_t i = 0; i < silences->now.count; i++) {
		if (same_or_none(now[i]->source, source))
			return now[i];
	}
	return NULL;
}

struct gathered {
	struct archive_state *state;
	struct saved_list list;
	struct vec late_notes; /* const char * */
};

static const struct saved_store store = {
	.read = archive_read_document,
	.read_packed = archive_read_packed,
	.free = archive_state_free,
};

struct gathered *saved_history_gather(void)
{
	struct gathered *gathered = xcalloc(1, sizeof(*gathered));
	gathered->state = archive_state_new();
	gathered->list.arena = arena_new();
	return gathered;
}

void saved_history_gather_file(struct gathered *gathered, const char *node, const char *name,
			       int64_t at_ms, struct bytes *data)
{
	archive_keep(gathered->state, arena_printf(gathered->list.arena, "%s/%s", node, name),
		     at_ms, data);
}

bool saved_history_gather_tar(struct gathered *gathered, const char *node, const char *data,
			      size_t len, struct error *err)
{
	return archive_keep_tar(gathered->state, &gathered->list,
				arena_printf(gathered->list.arena, "%s/", node), data, len, err);
}

void saved_history_gather_note(struct gathered *gathered, const char *text)
{
	store_note(&gathered->list, "%s", text);
}

void saved_history_gather_late_note(struct gathered *gathered, const char *text)
{
	VEC_PUSH(&gathered->late_notes, const char *, arena_strdup(gathered->list.arena, text));
}

struct saved_history *saved_history_gathered(struct gathered *gathered)
{
	archive_add_documents(gathered->state, &gathered->list, 0);
	const size_t count = gathered->list.notes.count;
	VEC_FOREACH (const char *, note, &gathered->late_notes)
		store_note(&gathered->list, "%s", *note);
	vec_done(&gathered->late_notes);
	struct saved_history *saved = saved_history_make(&store, gathered->state, &gathered->list);
	saved->late_note_count = saved->note_count - count;
	free(gathered);
	return saved;
}
