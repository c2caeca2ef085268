/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Speeds up replay by parsing only the crm_mon elements that changed since the last status. */

#include "collectors/next_status.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "base/same.h"
#include "collectors/collector.h"
#include "collectors/source.h"
#include "collectors/status_spans.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"
#include "parsers/pacemaker_doc.h"

/* A status with more changes gets a new model. */
#define CHANGED_MAX 64
/* Each row that is replaced makes the model's arena larger: after this many, a status is parsed as a whole. */
#define REPLACED_MAX 10000
/* A new model shares its unchanged rows with the earlier ones, and keeps these alive: above this size, a status is parsed as a whole. */
#define EARLIER_BYTES_MAX ((size_t)16 << 20)
/* Bytes that are compared at once, at first: then 64, then 1. */
#define PIECE ((size_t)4096)

/* An element that has changed in the next text. */
struct changed {
	const struct status_span *span;
	const char *text;
	size_t len;
};

struct next_status {
	struct bytes text; /* of the last status */
	struct section *section; /* NULL: there is none yet */
	enum { SPANS_UNSEARCHED, SPANS_KNOWN, SPANS_UNUSABLE } spans_state;
	struct pcmk_node *nodes;
	struct pcmk_resource *resources;
	struct pcmk_history *history;
	struct pacemaker *model;
	struct vec spans; /* struct status_span, in the order of the text */
	size_t replaced; /* rows since the model was new */
	size_t earlier_bytes; /* of the sections that `section` keeps alive */
	struct status_news news;
	struct pacemaker_doc *doc; /* parses the changed elements; NULL: there were none yet */
};

struct next_status *next_status_new(void)
{
	return xcalloc(1, sizeof(struct next_status));
}

void next_status_free(struct next_status *status)
{
	if (status == NULL)
		return;
	section_unref(status->section);
	pacemaker_doc_free(status->doc);
	bytes_done(&status->text);
	vec_done(&status->spans);
	vec_done(&status->news.histories);
	free(status);
}

/* Copies the rows of the section, so that they can be replaced, before anybody has pointers to them. */
static void next_status_own_rows(struct next_status *status)
{
	struct arena *arena = status->section->arena;
	const struct pacemaker *model = status->section->data.pacemaker;
	status->model = arena_copy(arena, model, 1, sizeof(*model));
	status->nodes = arena_copy(arena, model->nodes, model->node_count, sizeof(*model->nodes));
	status->resources = arena_copy(arena, model->resources, model->resource_count,
				       sizeof(*model->resources));
	status->history =
		arena_copy(arena, model->history, model->history_count, sizeof(*model->history));
	status->model->nodes = status->nodes;
	status->model->resources = status->resources;
	status->model->history = status->history;
	status->section->data.pacemaker = status->model;
}

/* The number of bytes that are the same at the start of both texts. */
static size_t next_status_common_len(const char *a, size_t a_len, const char *b, size_t b_len)
{
	size_t len = MIN(a_len, b_len);
	size_t at = 0;
	for (size_t piece = PIECE; piece > 0; piece /= 64) {
		while (at + piece <= len && memcmp(a + at, b + at, piece) == 0)
			at += piece;
	}
	return at;
}

/* The last span at or before this byte, or NULL. */
static const struct status_span *next_status_find_span(const struct next_status *status, size_t at)
{
	const struct status_span *spans = status->spans.items;
	size_t low = 0;
	size_t high = status->spans.count;
	while (low < high) {
		size_t middle = low + (high - low) / 2;
		if (spans[middle].at <= at)
			low = middle + 1;
		else
			high = middle;
	}
	return low == 0 ? NULL : &spans[low - 1];
}

/* Finds the elements that have changed. False if there are too many, or if something else has changed. */
static bool next_status_find_changed(const struct next_status *status, const char *text, size_t len,
				     struct changed changed[static CHANGED_MAX], size_t *count)
{
	const char *old = status->text.data;
	size_t old_len = status->text.len;
	size_t at = 0; /* in the old text */
	size_t next = 0; /* in the new text */
	for (*count = 0;; ++*count) {
		size_t same =
			next_status_common_len(old + at, old_len - at, text + next, len - next);
		if (at + same == old_len && next + same == len)
			return true;
		const struct status_span *span = next_status_find_span(status, at + same);
		if (*count == CHANGED_MAX || span == NULL || span->at < at)
			return false;
		if (at + same >= span->at + span->len)
			return false;
		const char *is = text + next + (span->at - at);
		const struct changed one = { span, is,
					     status_spans_measure(span->element, is, text + len) };
		if (one.len == 0)
			return false;
		changed[*count] = one;
		at = span->at + span->len;
		next = (size_t)(is - text) + one.len;
	}
}

/* Whether only the number of resources on a node has changed. Any other change of a node is an event. */
static bool next_status_is_same_node(const char *old, size_t old_len, const char *is, size_t len)
{
	static const char word[] = " resources_running=\"";
	const char *count = memmem(old, old_len, word, sizeof(word) - 1);
	if (count == NULL)
		return false;
	size_t before = (size_t)(count - old) + sizeof(word) - 1;
	if (len < before || memcmp(old, is, before) != 0)
		return false;
	const char *old_rest = memchr(old + before, '"', old_len - before);
	const char *rest = memchr(is + before, '"', len - before);
	size_t rest_len = rest == NULL ? 0 : (size_t)(is + len - rest);
	return old_rest != NULL && rest != NULL && (size_t)(old + old_len - old_rest) == rest_len &&
	       memcmp(old_rest, rest, rest_len) == 0;
}

/* Parses the changed elements as a document of their own. NULL: that has failed. */
static const struct pacemaker *next_status_parse(struct next_status *status,
						 const struct source *source,
						 const struct changed *changed, size_t count)
{
	struct pacemaker_verdict verdict;
	struct error ignored;
	struct bytes text = { 0 };
	bytes_append_string(&text, "<pacemaker-result>");
	for (size_t i = 0; i < count; i++)
		status_spans_wrap(changed[i].span->element, changed[i].text, changed[i].len, &text);
	bytes_append_string(&text, "</pacemaker-result>");
	if (status->doc == NULL)
		status->doc = pacemaker_doc_new(status->section->arena, source->zone);
	else
		pacemaker_doc_restart(status->doc, status->section->arena, source->zone);
	struct pacemaker_doc *doc = status->doc;
	const struct pacemaker *model = pacemaker_doc_feed(doc, text.data, text.len, &ignored)
						? pacemaker_doc_end(doc, &verdict, &ignored)
						: NULL;
	bytes_done(&text);
	return model;
}

static bool next_status_is_container(const struct next_status *status, size_t row)
{
	int32_t parent = status->resources[row].parent;
	return parent >= 0 && status->resources[parent].kind == PCMK_REPLICA;
}

/* Whether a parsed row can replace the present one. */
static bool next_status_row_fits(const struct next_status *status, const struct changed *one,
				 const struct pacemaker *model, size_t row)
{
	const struct status_span *span = one->span;
	switch (span->element) {
	case STATUS_NODE:
		return row < model->node_count &&
		       next_status_is_same_node(status->text.data + span->at, span->len, one->text,
						one->len);
	/* Without a history, a change of a resource's nodes is an event. The ids of a bundle's containers identify its nodes. */
	case STATUS_RESOURCE:
		return row < model->resource_count && status->model->has_history == TRI_TRUE &&
		       (!next_status_is_container(status, span->row) ||
			same_text(model->resources[row].id, status->resources[span->row].id));
	case STATUS_HISTORY: return row < model->history_count;
	case STATUS_UPDATE:
	case STATUS_ELEMENT_COUNT: break;
	}
	return true;
}

/* Whether all parsed rows can replace the present ones. */
static bool next_status_rows_fit(const struct next_status *status, const struct changed *changed,
				 size_t count, const struct pacemaker *model)
{
	size_t rows[STATUS_ELEMENT_COUNT] = { 0 };
	for (size_t i = 0; i < count; i++) {
		enum status_element element = changed[i].span->element;
		if (!next_status_row_fits(status, &changed[i], model, rows[element]++))
			return false;
	}
	return rows[STATUS_NODE] == model->node_count &&
	       rows[STATUS_RESOURCE] == model->resource_count &&
	       rows[STATUS_HISTORY] == model->history_count;
}

/* Whether two primitives have the same id, agent, state and nodes. */
static bool next_status_is_same_primitive(const struct pcmk_resource *a,
					  const struct pcmk_resource *b)
{
	if (!same_or_none(a->id, b->id) || !same_or_none(a->agent, b->agent) ||
	    !same_or_none(a->target_role, b->target_role) ||
	    !same_or_none(a->pending, b->pending) || !same_or_none(a->locked_to, b->locked_to))
		return false;
	if (a->role != b->role || a->active != b->active || a->orphaned != b->orphaned ||
	    a->blocked != b->blocked || a->managed != b->managed ||
	    a->maintenance != b->maintenance || a->disabled != b->disabled ||
	    a->failed != b->failed || a->failure_ignored != b->failure_ignored)
		return false;
	bool same = pcmk_is_running(a) == pcmk_is_running(b) && a->node_count == b->node_count;
	for (uint32_t i = 0; same && i < a->node_count; i++)
		same = same_or_none(a->nodes[i], b->nodes[i]);
	return same;
}

/* Keeps the values that relate the row to the rows around it. */
static void next_status_replace_resource(struct next_status *status, struct pcmk_resource *row,
					 const struct pcmk_resource *is)
{
	const struct pcmk_resource old = *row;
	status->news.resources |= !next_status_is_same_primitive(&old, is);
	*row = *is;
	row->parent = old.parent;
	row->depth = old.depth;
	row->instance = old.instance;
	row->by_node = old.by_node;
}

static void next_status_replace_rows(struct next_status *status, const struct changed *changed,
				     size_t count, const struct pacemaker *model)
{
	size_t rows[STATUS_ELEMENT_COUNT] = { 0 };
	for (size_t i = 0; i < count; i++) {
		const struct status_span *span = changed[i].span;
		size_t row = rows[span->element]++;
		switch (span->element) {
		case STATUS_UPDATE:
			status->model->summary.last_update = model->summary.last_update;
			break;
		case STATUS_NODE:
			status->nodes[span->row].resources_running =
				model->nodes[row].resources_running;
			break;
		case STATUS_RESOURCE:
			next_status_replace_resource(status, &status->resources[span->row],
						     &model->resources[row]);
			break;
		case STATUS_HISTORY: {
			const char *node = status->history[span->row].node;
			status->history[span->row] = model->history[row];
			status->history[span->row].node = node;
			VEC_PUSH(&status->news.histories, uint32_t, span->row);
			break;
		}
		case STATUS_ELEMENT_COUNT: break;
		}
	}
	status->replaced += count;
}

/* The spans after an element move by as much as it has grown. */
static void next_status_move_spans(struct next_status *status, const struct changed *changed,
				   size_t count)
{
	size_t moved = 0;
	size_t next = 0;
	VEC_FOREACH (struct status_span, span, &status->spans) {
		span->at += moved;
		if (next < count && changed[next].span == span) {
			moved += changed[next].len - span->len;
			span->len = changed[next++].len;
		}
	}
}

/* Mostly a few digits have changed: these are copied alone, since to copy the whole text takes longer than to find them. */
static void next_status_keep_text(struct next_status *status, const struct changed *changed,
				  size_t count, const char *text, size_t len)
{
	bool same_spans = true;
	for (size_t i = 0; i < count; i++)
		same_spans = same_spans && changed[i].len == changed[i].span->len;
	for (size_t i = 0; same_spans && i < count; i++)
		memcpy(status->text.data + changed[i].span->at, changed[i].text, changed[i].len);
	if (same_spans)
		return;
	next_status_move_spans(status, changed, count);
	bytes_reset(&status->text);
	bytes_append(&status->text, text, len);
}

/* Whether the rows of the last status can be used for the next one. */
static bool next_status_can_continue(struct next_status *status)
{
	if (status->section == NULL || status->replaced > REPLACED_MAX)
		return false;
	if (status->spans_state == SPANS_UNSEARCHED) {
		const bool found =
			status_spans_find(status->text.data, status->text.len, &status->spans) &&
			status_spans_number(&status->spans, status->model);
		status->spans_state = found ? SPANS_KNOWN : SPANS_UNUSABLE;
	}
	return status->spans_state == SPANS_KNOWN;
}

/* Changes the model in place. False if rows were added or removed, or anything else has changed. */
static bool next_status_apply_changes(struct next_status *status, const struct source *source,
				      const char *text, size_t len)
{
	struct changed changed[CHANGED_MAX];
	size_t count;
	if (!next_status_find_changed(status, text, len, changed, &count))
		return false;
	if (count == 0)
		return true;
	const struct pacemaker *model = next_status_parse(status, source, changed, count);
	if (model == NULL || !next_status_rows_fit(status, changed, count, model))
		return false;
	next_status_replace_rows(status, changed, count, model);
	next_status_keep_text(status, changed, count, text, len);
	return true;
}

/* Takes over the section of a text. */
static void next_status_set_section(struct next_status *status, struct section *section,
				    const char *text, size_t len)
{
	section_unref(status->section);
	status->section = section;
	next_status_own_rows(status);
	status->replaced = 0;
	status->news.whole = true;
	bytes_reset(&status->text);
	bytes_append(&status->text, text, len);
}

/* Parses a text without the resources and histories that the last status has, too. NULL: it must be parsed as a whole. */
static struct section *next_status_parse_abridged(const struct next_status *status,
						  const struct source *source, const char *text,
						  size_t len, struct vec *spans)
{
	const struct status_index earlier = { status->text.data, &status->spans };
	struct source from = *source;
	struct bytes abridged = { 0 };
	struct section *section = NULL;
	from.earlier = status->model;
	if (status_spans_abridge(&earlier, text, len, spans, &abridged))
		section = collector_parse(collector_for(SECTION_PACEMAKER), &from, abridged.data,
					  abridged.len, NULL, NULL);
	bytes_done(&abridged);
	if (section != NULL && status_spans_number(spans, section->data.pacemaker))
		return section;
	section_unref(section);
	return NULL;
}

static void next_status_list_histories(struct next_status *status, const struct vec *spans,
				       const struct pacemaker *now)
{
	VEC_FOREACH (const struct status_span, span, spans) {
		if (span->element != STATUS_HISTORY)
			continue;
		if (span->earlier_row == STATUS_NO_ROW ||
		    !same_or_none(status->history[span->earlier_row].node,
				  now->history[span->row].node))
			VEC_PUSH(&status->news.histories, uint32_t, span->row);
	}
}

/* Makes a new model that shares the unchanged rows with the last one. False if the text must be parsed as a whole. */
static bool next_status_share_rows(struct next_status *status, const struct source *source,
				   const char *text, size_t len)
{
	const size_t earlier_bytes = status->earlier_bytes + arena_size(status->section->arena);
	if (earlier_bytes > EARLIER_BYTES_MAX)
		return false;
	struct vec spans = { 0 };
	struct section *section = next_status_parse_abridged(status, source, text, len, &spans);
	if (section == NULL) {
		vec_done(&spans);
		return false;
	}
	next_status_list_histories(status, &spans, section->data.pacemaker);
	section->earlier = section_ref(status->section);
	next_status_set_section(status, section, text, len);
	status->earlier_bytes = earlier_bytes;
	vec_done(&status->spans);
	status->spans = spans;
	return true;
}

struct section *next_status_read(struct next_status *status, const struct source *source,
				 const char *text, size_t len, struct error *err)
{
	status->news.whole = false;
	status->news.all_histories = false;
	status->news.resources = false;
	status->news.histories.count = 0;
	if (next_status_can_continue(status) &&
	    (next_status_apply_changes(status, source, text, len) ||
	     next_status_share_rows(status, source, text, len)))
		return status->section;
	struct section *section =
		collector_parse(collector_for(SECTION_PACEMAKER), source, text, len, NULL, err);
	if (section == NULL)
		return NULL;
	next_status_set_section(status, section, text, len);
	status->news.all_histories = true;
	status->earlier_bytes = 0;
	status->spans_state = SPANS_UNSEARCHED;
	return section;
}

const struct status_news *next_status_news(const struct next_status *status)
{
	return &status->news;
}
