/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Locates nodes and resources in crm_mon's raw XML, so that two statuses can be compared
 * cheaply. */

#include "collectors/status_spans.h"

#include <inttypes.h>
#include <string.h>

#include "base/bytes.h"
#include "base/slice.h"
#include "model/pacemaker.h"
#include "model/tri.h"
#include "parsers/pacemaker_words.h"

/* An element is searched this many spans before and after its expected one in the earlier status. */
#define SEARCHED_MAX 64

static const struct {
	const char *begin;
	const char *end;
	const char *parents; /* the tags around it in a document of its own */
	const char *parents_end;
} elements[STATUS_ELEMENT_COUNT] = {
	[STATUS_UPDATE] = { "<last_update ", "</last_update>", "<summary>", "</summary>" },
	[STATUS_NODE] = { "<node ", "</node>", "<nodes>", "</nodes>" },
	[STATUS_RESOURCE] = { "<resource ", "</resource>", "<resources>", "</resources>" },
	[STATUS_HISTORY] = { "<resource_history ", "</resource_history>",
			     "<node_history><node name=\"-\">", "</node></node_history>" },
};

/* Consecutive rows of the earlier status that the text has in the same order, with only white space between them. */
struct kept_rows {
	enum status_element element;
	uint32_t first;
	uint32_t count; /* 0: there are none */
};

struct span_finder {
	const char *text;
	const char *end;
	struct vec *spans;
	const struct status_index *earlier; /* NULL: the text is not abridged */
	size_t expected; /* the index of its span that probably comes next */
	struct bytes *out;
	const char *copied; /* `out` and `kept` stand for the text before this */
	struct kept_rows kept;
};

static bool status_spans_begins(const char *at, const char *end, const char *word)
{
	return slice_begins(slice_between(at, end), word);
}

static bool status_spans_is_ascii(const char *text, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		if (text[i] != '\n' && text[i] != '\t' && (text[i] < ' ' || text[i] > '~'))
			return false;
	}
	return true;
}

/* The ">" of the tag that begins at `at`, or NULL. */
static const char *status_spans_find_tag_end(const char *at, const char *end)
{
	for (; at < end; at++) {
		if (*at == '>')
			return at;
		if (*at != '"' && *at != '\'')
			continue;
		at = memchr(at + 1, *at, (size_t)(end - at - 1));
		if (at == NULL)
			return NULL;
	}
	return NULL;
}

/* The position after the element that begins at `at`. NULL if it does not end before the next one of its kind begins. */
static const char *status_spans_find_end(enum status_element element, const char *at,
					 const char *end)
{
	at = status_spans_find_tag_end(at, end);
	if (at == NULL)
		return NULL;
	if (at[-1] == '/')
		return at + 1;
	while ((at = memchr(at + 1, '<', (size_t)(end - at - 1))) != NULL) {
		if (status_spans_begins(at, end, elements[element].end))
			return at + strlen(elements[element].end);
		if (status_spans_begins(at, end, elements[element].begin))
			return NULL;
	}
	return NULL;
}

size_t status_spans_measure(enum status_element element, const char *at, const char *end)
{
	if (!status_spans_begins(at, end, elements[element].begin))
		return 0;
	const char *after = status_spans_find_end(element, at, end);
	if (after == NULL || !status_spans_is_ascii(at, (size_t)(after - at)))
		return 0;
	return (size_t)(after - at);
}

void status_spans_wrap(enum status_element element, const char *text, size_t len, struct bytes *out)
{
	bytes_append_string(out, elements[element].parents);
	bytes_append(out, text, len);
	bytes_append_string(out, elements[element].parents_end);
}

static bool status_spans_is_same(const struct span_finder *finder, size_t index,
				 enum status_element element, const char *at)
{
	const struct vec *spans = finder->earlier->spans;
	if (index >= spans->count)
		return false;
	const struct status_span *old = (const struct status_span *)spans->items + index;
	return old->element == element && old->len > 0 && old->len <= (size_t)(finder->end - at) &&
	       memcmp(finder->earlier->text + old->at, at, old->len) == 0;
}

/* The span of the earlier status that has the same text as the element at `at`, or NULL. */
static const struct status_span *
status_spans_find_earlier(struct span_finder *finder, enum status_element element, const char *at)
{
	const struct status_span *olds = finder->earlier->spans->items;
	size_t expected = finder->expected;
	while (expected < finder->earlier->spans->count && olds[expected].element < element)
		expected++;
	finder->expected = expected + 1;
	if (element != STATUS_RESOURCE && element != STATUS_HISTORY)
		return NULL;
	for (size_t distance = 0; distance <= SEARCHED_MAX; distance++) {
		size_t index = expected + distance;
		if (!status_spans_is_same(finder, index, element, at)) {
			if (distance > expected)
				continue;
			index = expected - distance;
			if (!status_spans_is_same(finder, index, element, at))
				continue;
		}
		finder->expected = index + 1;
		return &olds[index];
	}
	return NULL;
}

/* Brings the abridged text up to a position. */
static void status_spans_copy_until(struct span_finder *finder, const char *at)
{
	if (finder->kept.count > 0)
		bytes_printf(finder->out,
			     "<" PACEMAKER_KEPT "%s first=\"%" PRIu32 "\" number=\"%" PRIu32 "\"/>",
			     finder->kept.element == STATUS_RESOURCE ? "resources" : "history",
			     finder->kept.first, finder->kept.count);
	finder->kept.count = 0;
	bytes_append(finder->out, finder->copied, (size_t)(at - finder->copied));
	finder->copied = at;
}

/* Omits the element at `at`, which is the same as `old`, from the abridged text. */
static void status_spans_keep(struct span_finder *finder, const struct status_span *old,
			      const char *at)
{
	struct kept_rows *kept = &finder->kept;
	const char *gap = finder->copied;
	while (gap < at && (*gap == ' ' || *gap == '\n'))
		gap++;
	if (kept->count == 0 || gap < at || kept->element != old->element ||
	    kept->first + kept->count != old->row) {
		status_spans_copy_until(finder, at);
		*kept = (struct kept_rows){ .element = old->element, .first = old->row };
	}
	kept->count++;
	finder->copied = at + old->len;
}

/* Adds the element at `at`. Returns the position from which to search for the next one. */
static const char *status_spans_add(struct span_finder *finder, enum status_element element,
				    const char *at)
{
	struct status_span span = { .at = (size_t)(at - finder->text), .element = element };
	const struct status_span *old =
		finder->earlier == NULL ? NULL : status_spans_find_earlier(finder, element, at);
	if (finder->spans->count > 0) {
		struct status_span *last = vec_last(finder->spans, sizeof(*last));
		if (last->at + last->len > span.at)
			last->len = 0;
	}
	span.len = old != NULL ? old->len : status_spans_measure(element, at, finder->end);
	span.earlier_row = old != NULL ? old->row : STATUS_NO_ROW;
	VEC_PUSH(finder->spans, struct status_span, span);
	if (old == NULL)
		return at + 1;
	status_spans_keep(finder, old, at);
	return at + old->len;
}

/* STATUS_ELEMENT_COUNT: the tag at `at` begins none of them. */
static enum status_element status_spans_identify(const char *at, const char *end, bool in_nodes)
{
	/* Most tags are operations, or the ends of resources and their histories. */
	if (status_spans_begins(at, end, "<op") || status_spans_begins(at, end, "</r"))
		return STATUS_ELEMENT_COUNT;
	for (enum status_element element = 0; element < STATUS_ELEMENT_COUNT; element++) {
		if ((element != STATUS_NODE || in_nodes) &&
		    status_spans_begins(at, end, elements[element].begin))
			return element;
	}
	return STATUS_ELEMENT_COUNT;
}

static bool status_spans_scan(struct span_finder *finder)
{
	const char *at = finder->text;
	const char *end = finder->end;
	bool in_nodes = false;
	finder->spans->count = 0;
	while (at < end && (at = memchr(at, '<', (size_t)(end - at))) != NULL) {
		if (status_spans_begins(at, end, "<!") ||
		    status_spans_begins(at, end, "<" PACEMAKER_KEPT))
			return false;
		if (status_spans_begins(at, end, "<nodes>") ||
		    status_spans_begins(at, end, "</nodes>"))
			in_nodes = at[1] != '/';
		const enum status_element element = status_spans_identify(at, end, in_nodes);
		at = element == STATUS_ELEMENT_COUNT ? at + 1
						     : status_spans_add(finder, element, at);
	}
	return true;
}

bool status_spans_find(const char *text, size_t len, struct vec *spans)
{
	struct span_finder finder = { .text = text, .end = text + len, .spans = spans };
	return status_spans_scan(&finder);
}

bool status_spans_abridge(const struct status_index *earlier, const char *text, size_t len,
			  struct vec *spans, struct bytes *out)
{
	struct span_finder finder = { .text = text,
				      .end = text + len,
				      .spans = spans,
				      .earlier = earlier,
				      .out = out,
				      .copied = text };
	if (!status_spans_scan(&finder))
		return false;
	status_spans_copy_until(&finder, finder.end);
	return true;
}

/* The first primitive from this row on; the number of resources if there is none. */
static uint32_t status_spans_next_primitive(const struct pacemaker *model, size_t row)
{
	while (row < model->resource_count && !pcmk_is_leaf(&model->resources[row]))
		row++;
	return (uint32_t)row;
}

bool status_spans_number(struct vec *spans, const struct pacemaker *model)
{
	uint32_t rows[STATUS_ELEMENT_COUNT] = { 0 };
	rows[STATUS_RESOURCE] = status_spans_next_primitive(model, 0);
	VEC_FOREACH (struct status_span, span, spans) {
		span->row = rows[span->element]++;
		if (span->element != STATUS_RESOURCE)
			continue;
		const uint32_t next = rows[STATUS_RESOURCE];
		if (next < model->resource_count &&
		    model->resources[next].parent == (int32_t)span->row)
			span->len = 0;
		rows[STATUS_RESOURCE] = status_spans_next_primitive(model, next);
	}
	return model->grouped_by_node != TRI_TRUE && rows[STATUS_UPDATE] <= 1 &&
	       rows[STATUS_NODE] == model->node_count &&
	       rows[STATUS_RESOURCE] == model->resource_count &&
	       rows[STATUS_HISTORY] == model->history_count;
}
