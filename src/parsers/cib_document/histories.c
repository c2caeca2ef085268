/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps a live CIB's operation histories in compact form, and applies Pacemaker's diffs to them. */

#include "parsers/cib_document/histories.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/intern.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/order.h"
#include "base/text.h"
#include "base/vec.h"
#include "base/xml/node.h"
#include "base/xml/reader.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_document/record.h"

/* The elements on the path from the root to an operation. */
enum level {
	LEVEL_CIB,
	LEVEL_STATUS,
	LEVEL_STATE,
	LEVEL_LRM,
	LEVEL_LIST,
	LEVEL_ENTRY,
	LEVEL_OPERATION,
	LEVEL_COUNT
};

static const int words[LEVEL_COUNT] = {
	[LEVEL_CIB] = SW_CIB,
	[LEVEL_STATUS] = SW_STATUS,
	[LEVEL_STATE] = SW_NODE_STATE,
	[LEVEL_LRM] = SW_LRM,
	[LEVEL_LIST] = SW_LRM_RESOURCES,
	[LEVEL_ENTRY] = SW_LRM_RESOURCE,
	[LEVEL_OPERATION] = SW_LRM_RSC_OP,
};

struct history {
	const char *node; /* id */
	struct vec entries; /* struct status_entry; their operations are allocated by malloc() */
	size_t at; /* the entry that was found last: changes come in the order of the document */
};

/* The path of an element. */
struct path {
	const char *ids[LEVEL_COUNT]; /* NULL: without id */
	size_t depth; /* number of elements, with itself; 0: it is not on the path to an operation */
};

/* An element that is new, or moves among its siblings. */
struct arrival {
	struct path path; /* if it is new, that of its parent */
	struct _xmlNode *element; /* NULL: it moves */
	size_t position;
	size_t number; /* its position in the patchset */
};

struct histories {
	void (*release)(struct _xmlNode *element);
	struct arena *arena; /* of all strings, each once */
	struct xml_reader *xml;
	struct record_source source;
	struct vec nodes; /* struct history */
	size_t fresh_size; /* size of the arena after the first histories_take() */

	/* While elements of a tree are read: */
	size_t level; /* of the next element */
	struct vec entries;
	struct vec operations;
	bool is_malformed; /* something is not as Pacemaker writes it */
};

static bool histories_on_start(void *user, int word, UNUSED const char *name,
			       UNUSED struct error *err)
{
	struct histories *histories = user;
	size_t level = histories->level++;
	if (level >= LEVEL_COUNT || word != words[level]) {
		histories->is_malformed = true;
	} else if (level == LEVEL_ENTRY) {
		struct status_entry *entry = vec_push(&histories->entries, sizeof(*entry));
		record_entry(&histories->source, entry);
		histories->is_malformed |= entry->id == NULL;
		histories->operations.count = 0;
	} else if (level == LEVEL_OPERATION) {
		struct status_operation *o = vec_push(&histories->operations, sizeof(*o));
		histories->is_malformed |=
			!record_operation(&histories->source, o) || o->id == NULL;
	}
	return true;
}

static bool histories_on_end(void *user, int word, UNUSED struct error *err)
{
	struct histories *histories = user;
	if (--histories->level != LEVEL_ENTRY || word != words[LEVEL_ENTRY])
		return true;
	struct status_entry *entry = vec_last(&histories->entries, sizeof(*entry));
	size_t count = histories->operations.count;
	if (count > 0) {
		entry->operations = xcalloc(count, sizeof(*entry->operations));
		entry->count = count;
		memcpy(entry->operations, histories->operations.items,
		       count * sizeof(*entry->operations));
	}
	return true;
}

static const struct xml_handler handler = { histories_on_start, histories_on_end, NULL };

struct histories *histories_new(void (*release)(struct _xmlNode *element))
{
	const char *names[SW_COUNT];
	element_words(FOR_STATUS, names);
	struct histories *histories = xcalloc(1, sizeof(*histories));
	histories->release = release;
	histories->arena = arena_new();
	histories->xml = xml_reader_new(names, SW_COUNT, &handler, histories);
	histories->source.attributes = xml_reader_attributes(histories->xml);
	histories->source.intern = intern_new(histories->arena);
	return histories;
}

static void histories_drop_entries(struct vec *entries)
{
	VEC_FOREACH (struct status_entry, entry, entries)
		free(entry->operations);
	vec_done(entries);
}

/* Drops the history of a node; NULL: of all nodes. */
static void histories_drop(struct histories *histories, const char *node)
{
	struct history *all = histories->nodes.items;
	size_t left = 0;
	for (size_t i = 0; i < histories->nodes.count; i++) {
		if (node == NULL || all[i].node == node)
			histories_drop_entries(&all[i].entries);
		else
			all[left++] = all[i];
	}
	histories->nodes.count = left;
}

void histories_free(struct histories *histories)
{
	if (histories == NULL)
		return;
	histories_drop(histories, NULL);
	vec_done(&histories->nodes);
	histories_drop_entries(&histories->entries);
	vec_done(&histories->operations);
	xml_reader_free(histories->xml);
	intern_free(histories->source.intern);
	arena_free(histories->arena);
	free(histories);
}

size_t histories_size(const struct histories *histories)
{
	size_t size = arena_size(histories->arena);
	VEC_FOREACH (const struct history, history, &histories->nodes) {
		size += history->entries.cap * sizeof(struct status_entry);
		VEC_FOREACH (const struct status_entry, entry, &history->entries)
			size += entry->count * sizeof(*entry->operations);
	}
	return size;
}

bool histories_are_worn(const struct histories *histories)
{
	return arena_size(histories->arena) > 2 * histories->fresh_size + ((size_t)1 << 20);
}

/* `node` must be interned. */
static struct history *histories_find_node(const struct histories *histories, const char *node)
{
	VEC_FOREACH (struct history, history, &histories->nodes) {
		if (history->node == node)
			return history;
	}
	return NULL;
}

/* Reads an element of this level with its content. False if it is not as Pacemaker writes it. */
static bool histories_read_element(struct histories *histories, const struct _xmlNode *element,
				   size_t level)
{
	struct error err;
	histories->is_malformed = false;
	histories->level = level;
	histories->operations.count = 0;
	histories_drop_entries(&histories->entries);
	return xml_reader_walk(histories->xml, element, &err) && !histories->is_malformed;
}

static void histories_take_state(struct histories *histories, const struct _xmlNode *state)
{
	const char *id = xml_node_get(state, "id");
	const char *node = intern_string(histories->source.intern, id);
	struct _xmlNode *lrm = xml_node_child(state, "lrm");
	struct _xmlNode *list = xml_node_child(lrm, "lrm_resources");
	if (node == NULL || list == NULL || histories_find_node(histories, node) != NULL ||
	    !histories_read_element(histories, list, LEVEL_LIST))
		return;
	struct history *history = vec_add(&histories->nodes, sizeof(*history));
	history->node = node;
	history->entries = histories->entries;
	vec_trim(&history->entries, sizeof(struct status_entry));
	histories->entries = (struct vec){ 0 };
	for (struct _xmlNode *entry; (entry = xml_node_child(list, NULL)) != NULL;)
		histories->release(entry);
}

void histories_take(struct histories *histories, struct _xmlNode *cib)
{
	for (const struct _xmlNode *state = xml_node_child(xml_node_child(cib, "status"), NULL);
	     state != NULL; state = xml_node_next(state)) {
		if (xml_node_is(state, "node_state"))
			histories_take_state(histories, state);
	}
	if (histories->fresh_size == 0)
		histories->fresh_size = arena_size(histories->arena);
}

void histories_lend(const struct histories *histories, struct status_node_state *state)
{
	const struct history *history =
		histories_find_node(histories, intern_string(histories->source.intern, state->id));
	if (history == NULL)
		return;
	state->entries = history->entries.items;
	state->count = history->entries.count;
}

/* Reads "/cib/status/node_state[@id='1']". A path to something else gets the depth 0. */
static struct path histories_read_path(const struct histories *histories, const char *s)
{
	static const char before[] = "[@id='";
	static const char behind[] = "']";
	struct path path = { .depth = 0 };
	for (size_t i = 0; !text_is_empty(s); i++) {
		const char *name = i < LEVEL_COUNT ? element_word(words[i]) : "";
		size_t len = strlen(name);
		if (len == 0 || *s != '/' || strncmp(s + 1, name, len) != 0)
			return (struct path){ .depth = 0 };
		s += 1 + len;
		if (text_has_prefix(s, before)) {
			const char *id = s + strlen(before);
			s = strstr(id, behind);
			if (s == NULL)
				return (struct path){ .depth = 0 };
			path.ids[i] = intern_bytes(histories->source.intern, id, (size_t)(s - id));
			s += strlen(behind);
		}
		if (*s != '/' && *s != '\0')
			return (struct path){ .depth = 0 };
		path.depth = i + 1;
	}
	return path;
}

/* The position of an element in its list. */
struct cursor {
	struct history *history;
	struct status_entry *entry; /* NULL: no entry has this id */
	size_t entry_at;
	size_t operation_at; /* SIZE_MAX: no operation has this id */
};

static struct cursor histories_find(const struct histories *histories, const struct path *path)
{
	struct cursor cursor = { .history = histories_find_node(histories, path->ids[LEVEL_STATE]),
				 .operation_at = SIZE_MAX };
	size_t count = cursor.history == NULL ? 0 : cursor.history->entries.count;
	for (size_t i = 0; cursor.entry == NULL && i < count; i++) {
		struct status_entry *all = cursor.history->entries.items;
		size_t at = (cursor.history->at + i) % count;
		if (all[at].id != path->ids[LEVEL_ENTRY])
			continue;
		cursor.entry = &all[at];
		cursor.entry_at = at;
		cursor.history->at = at;
	}
	count = cursor.entry == NULL ? 0 : cursor.entry->count;
	for (size_t i = 0; cursor.operation_at == SIZE_MAX && i < count; i++) {
		if (cursor.entry->operations[i].id == path->ids[LEVEL_OPERATION])
			cursor.operation_at = i;
	}
	return cursor;
}

/* Moves one of `count` items of an array, and those between by one. A position beyond the end is the last one. */
static void histories_move_item(void *items, size_t count, size_t size, size_t from,
				size_t position)
{
	size_t to = MIN(position, count - 1);
	char *all = items;
	char item[sizeof(struct status_operation) + sizeof(struct status_entry)];
	memcpy(item, all + from * size, size);
	if (from < to)
		memmove(all + from * size, all + (from + 1) * size, (to - from) * size);
	else
		memmove(all + (to + 1) * size, all + to * size, (from - to) * size);
	memcpy(all + to * size, item, size);
}

static void histories_remove_element(const struct histories *histories, const struct path *path)
{
	struct cursor cursor = histories_find(histories, path);
	struct status_entry *entry = cursor.entry;
	if (entry == NULL)
		return;
	if (path->depth == LEVEL_ENTRY + 1) {
		struct vec *entries = &cursor.history->entries;
		free(entry->operations);
		histories_move_item(entries->items, entries->count, sizeof(*entry), cursor.entry_at,
				    SIZE_MAX);
		entries->count--;
	} else if (cursor.operation_at != SIZE_MAX) {
		histories_move_item(entry->operations, entry->count, sizeof(*entry->operations),
				    cursor.operation_at, SIZE_MAX);
		entry->count--;
	}
}

/* Replaces the attributes of an element. */
static bool histories_modify_element(struct histories *histories, const struct path *path,
				     const struct _xmlNode *change)
{
	const struct _xmlNode *result =
		xml_node_child(xml_node_child(change, "change-result"), NULL);
	struct cursor cursor = histories_find(histories, path);
	if (cursor.entry == NULL || result == NULL ||
	    !histories_read_element(histories, result, path->depth - 1))
		return false;
	if (path->depth == LEVEL_OPERATION + 1) {
		if (cursor.operation_at == SIZE_MAX)
			return false;
		cursor.entry->operations[cursor.operation_at] =
			*(const struct status_operation *)histories->operations.items;
		return true;
	}
	struct status_entry *entry = histories->entries.items;
	entry->operations = cursor.entry->operations;
	entry->count = cursor.entry->count;
	*cursor.entry = *entry;
	histories->entries.count = 0;
	return true;
}

static bool histories_add_entry(struct histories *histories, const struct arrival *arrival)
{
	struct history *history = histories_find_node(histories, arrival->path.ids[LEVEL_STATE]);
	if (history == NULL || !histories_read_element(histories, arrival->element, LEVEL_ENTRY))
		return false;
	struct vec *entries = &history->entries;
	struct status_entry *entry = vec_push(entries, sizeof(*entry));
	*entry = *(const struct status_entry *)histories->entries.items;
	histories->entries.count = 0;
	histories_move_item(entries->items, entries->count, sizeof(*entry), entries->count - 1,
			    arrival->position);
	return true;
}

static bool histories_add_operation(struct histories *histories, const struct arrival *arrival)
{
	struct status_entry *entry = histories_find(histories, &arrival->path).entry;
	if (entry == NULL || !histories_read_element(histories, arrival->element, LEVEL_OPERATION))
		return false;
	entry->operations =
		xreallocarray(entry->operations, entry->count + 1, sizeof(*entry->operations));
	entry->operations[entry->count++] =
		*(const struct status_operation *)histories->operations.items;
	histories_move_item(entry->operations, entry->count, sizeof(*entry->operations),
			    entry->count - 1, arrival->position);
	return true;
}

static bool histories_move_element(const struct histories *histories, const struct path *path,
				   size_t position)
{
	struct cursor cursor = histories_find(histories, path);
	if (cursor.entry == NULL)
		return false;
	if (path->depth == LEVEL_ENTRY + 1) {
		struct vec *entries = &cursor.history->entries;
		histories_move_item(entries->items, entries->count, sizeof(*cursor.entry),
				    cursor.entry_at, position);
		return true;
	}
	if (cursor.operation_at == SIZE_MAX)
		return false;
	histories_move_item(cursor.entry->operations, cursor.entry->count,
			    sizeof(*cursor.entry->operations), cursor.operation_at, position);
	return true;
}

static bool histories_apply_arrival(struct histories *histories, const struct arrival *arrival)
{
	if (arrival->element == NULL)
		return histories_move_element(histories, &arrival->path, arrival->position);
	return arrival->path.depth == LEVEL_LIST + 1 ? histories_add_entry(histories, arrival)
						     : histories_add_operation(histories, arrival);
}

static int histories_by_position(const void *a, const void *b)
{
	const struct arrival *x = a;
	const struct arrival *y = b;
	if (x->position != y->position)
		return order_of_unsigned(x->position, y->position);
	return order_of_unsigned(x->number, y->number);
}

/* Whether a change is for a history that was taken. The deletion of a whole history is also for the tree. */
static bool histories_is_taken(struct histories *histories, const struct path *path,
			       const char *what)
{
	bool is_new = strcmp(what, "create") == 0;
	if (path->depth == 0 || path->depth + is_new <= LEVEL_ENTRY) {
		bool is_all = path->depth > 0 && path->depth <= LEVEL_STATE;
		if (strcmp(what, "delete") == 0 && (is_all || path->ids[LEVEL_STATE] != NULL))
			histories_drop(histories, path->ids[LEVEL_STATE]);
		return false;
	}
	return histories_find_node(histories, path->ids[LEVEL_STATE]) != NULL;
}

static bool histories_apply_change(struct histories *histories, const struct path *path,
				   const char *what, const struct _xmlNode *change,
				   struct vec *arrivals)
{
	if (strcmp(what, "delete") == 0) {
		histories_remove_element(histories, path);
		return true;
	}
	if (strcmp(what, "modify") == 0)
		return histories_modify_element(histories, path, change);
	bool is_new = strcmp(what, "create") == 0;
	if (!is_new && strcmp(what, "move") != 0)
		return false;
	int64_t position = 0;
	const char *written = xml_node_get(change, "position");
	if (written != NULL && !num_i64(written, 0, INT32_MAX, &position))
		return false;
	struct arrival *arrival = vec_push(arrivals, sizeof(*arrival));
	*arrival = (struct arrival){
		.path = *path,
		.element = is_new ? xml_node_child(change, NULL) : NULL,
		.position = (size_t)position,
		.number = arrivals->count,
	};
	/* An element that moves waits after its siblings. */
	return is_new ? arrival->element != NULL
		      : histories_move_element(histories, path, SIZE_MAX);
}

bool histories_change(struct histories *histories, struct _xmlNode *patchset)
{
	struct vec arrivals = { 0 };
	struct vec done = { 0 };
	bool good = true;
	for (struct _xmlNode *change = xml_node_child(patchset, "change"); good && change != NULL;
	     change = xml_node_next(change)) {
		const char *what = xml_node_get(change, "operation");
		struct path path = histories_read_path(histories, xml_node_get(change, "path"));
		if (what == NULL || !histories_is_taken(histories, &path, what))
			continue;
		good = histories_apply_change(histories, &path, what, change, &arrivals);
		VEC_PUSH(&done, struct _xmlNode *, change);
	}
	vec_sort(&arrivals, sizeof(struct arrival), histories_by_position);
	VEC_FOREACH (const struct arrival, arrival, &arrivals)
		good = good && histories_apply_arrival(histories, arrival);
	VEC_FOREACH (struct _xmlNode *, change, &done)
		histories->release(*change);
	vec_done(&arrivals);
	vec_done(&done);
	return good;
}
