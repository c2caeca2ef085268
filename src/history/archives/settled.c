/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rebuilds the CIB at a moment between two scheduler inputs: the earlier one, with the results of operations until then. */

#include "history/archives/saved_history.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/map.h"
#include "base/num.h"
#include "base/xml/span.h"

#define CHANGED   " last-rc-change=\""
#define OPERATION "<lrm_rsc_op "
#define CALL      " call-id=\""

static struct xml_span settled_next_history(struct xml_span in)
{
	return xml_span_between(in, "<lrm ", "</lrm>");
}

static struct xml_span settled_next_resource(struct xml_span in)
{
	return xml_span_element(in, "<lrm_resource ", "</lrm_resource>");
}

static bool settled_is_same(struct xml_span a, struct xml_span b)
{
	return a.s != NULL && b.s != NULL && a.end - a.s == b.end - b.s &&
	       memcmp(a.s, b.s, (size_t)(a.end - a.s)) == 0;
}

/* Finds the history of a node in the rest of a CIB. All CIBs have the nodes in the same order, so it is mostly the next one. */
static struct xml_span settled_find_history(struct xml_span rest, struct xml_span id)
{
	for (;;) {
		struct xml_span history = settled_next_history(rest);
		if (history.s == NULL || settled_is_same(xml_span_attribute(history, " id=\""), id))
			return history;
		rest.s = history.end;
	}
}

/* Returns -1 if the attribute is missing. No number of a CIB is larger than 2^40. */
static int64_t settled_read_number(struct xml_span element, const char *name)
{
	int64_t number;
	struct xml_span text = xml_span_attribute(element, name);
	return text.s != NULL && num_i64_bytes(text.s, (size_t)(text.end - text.s), 0,
					       INT64_C(1) << 40, &number)
		       ? number
		       : -1;
}

/* Writes a history without failures after `since_s`. A failure in that second is in the earlier input already, and stays. */
static void settled_write_history(struct xml_span history, int64_t since_s, struct bytes *out)
{
	static const char mark[] = "_last_failure_0\"";
	const char *from = history.s;
	struct xml_span rest = history;
	while ((rest.s = xml_span_find(rest, mark)) != NULL) {
		const char *begin = memrchr(from, '<', (size_t)(rest.s - from));
		const char *end = memchr(rest.s, '>', (size_t)(history.end - rest.s));
		rest.s += strlen(mark);
		if (begin == NULL || end == NULL || end[-1] != '/' ||
		    settled_read_number((struct xml_span){ begin, end }, CHANGED) <= since_s)
			continue;
		xml_span_put(from, begin, out);
		from = rest.s = end + 1;
	}
	xml_span_put(from, history.end, out);
}

/* Returns when an operation ended that began at `since_s` or later, else -1. The CIB has the start only in whole seconds: the
 * middle of the second is used, as in the time line. */
static int64_t settled_ended_ms(struct xml_span operation, int64_t since_s)
{
	int64_t changed_s = settled_read_number(operation, CHANGED);
	int64_t took_ms = settled_read_number(operation, " exec-time=\"");
	return changed_s < since_s ? -1 : changed_s * 1000 + 500 + MAX(took_ms, 0);
}

static bool settled_is_task(struct xml_span operation, const char *task)
{
	return settled_is_same(xml_span_attribute(operation, " operation=\""),
			       (struct xml_span){ task, task + strlen(task) });
}

/* Whether an operation on the resource, other than a monitor, ended after `until_ms`. */
static bool settled_is_later(struct xml_span resource, int64_t since_s, int64_t until_ms)
{
	struct xml_span rest = resource;
	for (; (rest.s = xml_span_find(rest, OPERATION)) != NULL; rest.s++) {
		if (settled_ended_ms(rest, since_s) > until_ms && !settled_is_task(rest, "monitor"))
			return true;
	}
	return false;
}

/* Returns the operation with the highest call id, or an empty span. */
static struct xml_span settled_last_operation(struct xml_span resource)
{
	struct xml_span last = { NULL, NULL };
	int64_t last_call = -1;
	struct xml_span rest = resource;
	for (; (rest.s = xml_span_find(rest, OPERATION)) != NULL; rest.s++) {
		int64_t call = settled_read_number(rest, CALL);
		if (call < last_call)
			continue;
		last_call = call;
		last = rest;
	}
	return last;
}

/* Whether a running resource was started again. In the history, the start has replaced the stop before it. */
static bool settled_is_restart(struct xml_span was, struct xml_span resource)
{
	struct xml_span last = was.s == NULL ? was : settled_last_operation(was);
	struct xml_span rest = resource;
	if (last.s == NULL || settled_read_number(last, " rc-code=\"") != 0 ||
	    settled_is_task(last, "stop") || settled_is_task(last, "migrate_to"))
		return false;
	for (; (rest.s = xml_span_find(rest, OPERATION)) != NULL; rest.s++) {
		if (settled_is_task(rest, "start") &&
		    settled_read_number(rest, CALL) > settled_read_number(last, CALL))
			return true;
	}
	return false;
}

/* Writes a resource whose only operation is a successful stop. */
static void settled_write_stopped(struct xml_span resource, struct bytes *out)
{
	const char *end = memchr(resource.s, '>', (size_t)(resource.end - resource.s));
	struct xml_span id = xml_span_attribute(resource, " id=\"");
	int len = (int)(id.end - id.s);
	xml_span_put(resource.s, end + 1, out);
	bytes_printf(
		out,
		"<lrm_rsc_op id=\"%.*s_last_0\" operation_key=\"%.*s_stop_0\" "
		"operation=\"stop\" interval=\"0\" call-id=\"1\" rc-code=\"0\" op-status=\"0\" "
		"transition-key=\"1:1:0:0\" transition-magic=\"0:0;1:1:0:0\"/></lrm_resource>",
		len, id.s, len, id.s);
}

/* The resources in the history of a node, by their ids. Zero-initialise. */
struct resources {
	struct arena *arena; /* NULL: not listed yet */
	struct vec spans;
	struct map indexes;
};

static const char *settled_resource_id(struct xml_span resource, struct arena *arena)
{
	struct xml_span id = xml_span_attribute(resource, " id=\"");
	return id.s == NULL ? "" : arena_strndup(arena, id.s, (size_t)(id.end - id.s));
}

/* Finds the resource with the same id in another history, or returns an empty span. Thousands may change at once. */
static struct xml_span settled_find_resource(struct resources *all, struct xml_span history,
					     struct xml_span resource)
{
	if (all->arena == NULL) {
		all->arena = arena_new();
		for (struct xml_span r; (r = settled_next_resource(history)).s != NULL;
		     history.s = r.end) {
			map_add(&all->indexes, settled_resource_id(r, all->arena),
				all->spans.count);
			VEC_PUSH(&all->spans, struct xml_span, r);
		}
	}
	size_t index = map_get(&all->indexes, settled_resource_id(resource, all->arena));
	const struct xml_span *spans = all->spans.items;
	return index == MAP_NONE || spans == NULL ? (struct xml_span){ NULL, NULL } : spans[index];
}

/* The IDs of the resources that a CIB has, in its configuration or in any history. */
static struct map settled_list_ids(struct xml_span cib, struct arena *arena)
{
	static const char *const tags[] = { "<primitive ", "<lrm_resource " };
	struct map ids = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(tags); i++) {
		for (struct xml_span rest = cib; (rest.s = xml_span_find(rest, tags[i])) != NULL;
		     rest.s++)
			map_add(&ids, settled_resource_id(rest, arena), 0);
	}
	return ids;
}

/* Writes the old history of the resources that the next input has deleted: it held until then. */
static void settled_write_deleted(struct xml_span old, const struct map *remaining,
				  struct bytes *out)
{
	struct arena *arena = arena_new();
	for (struct xml_span r; (r = settled_next_resource(old)).s != NULL; old.s = r.end) {
		if (map_get(remaining, settled_resource_id(r, arena)) == MAP_NONE)
			xml_span_put(r.s, r.end, out);
	}
	arena_free(arena);
}

static struct xml_span settled_epoch(struct xml_span cib)
{
	cib.s = xml_span_find(cib, "<cib ");
	return cib.s == NULL ? (struct xml_span){ NULL, NULL }
			     : xml_span_attribute(cib, " epoch=\"");
}

/* Writes the new history of a node, but the old one of each resource whose operations ended after `until_ms`.
 * `remaining`: settled_list_ids() of the next input, or NULL if it has the same configuration. */
static void settled_write_node(struct xml_span old, struct xml_span new,
			       const struct map *remaining, int64_t since_s, int64_t until_ms,
			       struct bytes *out)
{
	struct xml_span rest = new;
	struct xml_span resource;
	struct resources before = { 0 };
	const char *from = new.s;
	while ((resource = settled_next_resource(rest)).s != NULL) {
		rest.s = resource.end;
		if (!settled_is_later(resource, since_s, until_ms))
			continue;
		settled_write_history((struct xml_span){ from, resource.s }, since_s, out);
		from = resource.end;
		struct xml_span was = settled_find_resource(&before, old, resource);
		if (settled_is_restart(was, resource))
			settled_write_stopped(resource, out);
		else if (was.s != NULL)
			xml_span_put(was.s, was.end, out);
	}
	const char *end = remaining == NULL ? NULL : xml_span_find(rest, "</lrm_resources>");
	if (end != NULL) {
		settled_write_history((struct xml_span){ from, end }, since_s, out);
		settled_write_deleted(old, remaining, out);
		from = end;
	}
	settled_write_history((struct xml_span){ from, new.end }, since_s, out);
	map_done(&before.indexes);
	vec_done(&before.spans);
	arena_free(before.arena);
}

void settled_cib(const struct bytes *before, const struct bytes *after, int64_t since_s,
		 int64_t until_ms, struct bytes *out)
{
	const struct xml_span whole = { after->data, after->data + after->len };
	struct xml_span rest = { before->data, before->data + before->len };
	struct xml_span next = whole;
	struct xml_span old;
	struct arena *arena = arena_new();
	const bool is_edited = !settled_is_same(settled_epoch(rest), settled_epoch(whole));
	struct map remaining = is_edited ? settled_list_ids(whole, arena) : (struct map){ 0 };
	while ((old = settled_next_history(rest)).s != NULL) {
		struct xml_span id = xml_span_attribute(old, " id=\"");
		struct xml_span new = id.s == NULL ? id : settled_find_history(next, id);
		if (id.s != NULL && new.s == NULL)
			new = settled_find_history(whole, id);
		if (new.s != NULL)
			next.s = new.end;
		xml_span_put(rest.s, old.s, out);
		if (new.s == NULL)
			xml_span_put(old.s, old.end, out);
		else
			settled_write_node(old, new, is_edited ? &remaining : NULL, since_s,
					   until_ms, out);
		rest.s = old.end;
	}
	xml_span_put(rest.s, rest.end, out);
	map_done(&remaining);
	arena_free(arena);
}

/* At most this many moments are rebuilt between two inputs … */
#define TIMES_MAX 16
/* … at least this far apart. */
#define GAP_MIN_MS 1000

/* Keeps only the last time of each group of close ones. */
static void settled_thin_out(struct vec *times)
{
	int64_t *items = times->items;
	size_t kept = 0;
	if (times->count == 0)
		return;
	int64_t together_ms = MAX((items[times->count - 1] - items[0]) / TIMES_MAX, GAP_MIN_MS);
	int64_t first_ms = items[0];
	for (size_t i = 0; i < times->count; i++) {
		if (kept > 0 && items[i] - first_ms < together_ms) {
			items[kept - 1] = items[i];
			continue;
		}
		first_ms = items[i];
		items[kept++] = items[i];
	}
	times->count = kept;
}

struct vec settled_times(const struct bytes *cib, int64_t from_ms, int64_t to_ms)
{
	struct xml_span rest = { cib->data, cib->data + cib->len };
	struct vec times = { 0 };
	for (; (rest.s = xml_span_find(rest, OPERATION)) != NULL; rest.s++) {
		int64_t ms = settled_ended_ms(rest, from_ms / 1000);
		if (ms > from_ms && ms < to_ms && !settled_is_task(rest, "monitor"))
			VEC_PUSH(&times, int64_t, ms);
		/* Resources that had to stop before this start have stopped by then. */
		ms = settled_read_number(rest, CHANGED) * 1000;
		if (ms > from_ms && ms < to_ms && settled_is_task(rest, "start"))
			VEC_PUSH(&times, int64_t, ms);
	}
	vec_sort(&times, sizeof(int64_t), num_cmp);
	settled_thin_out(&times);
	return times;
}
