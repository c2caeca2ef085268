/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Encodes and decodes the durations of resource operations in a recording. */

#include "history/recording/operations.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/hash.h"
#include "base/lines.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "base/xml/edit.h"

/* The first line of a text; later versions may add words to the other lines. */
#define HEAD "operations\n"

void operations_memory_done(struct operations_memory *memory)
{
	vec_done(&memory->told);
	bytes_done(&memory->fresh);
}

static int operations_compare(const void *a, const void *b)
{
	uint64_t x = *(const uint64_t *)a;
	uint64_t y = *(const uint64_t *)b;
	return (x > y) - (x < y);
}

/* Writes nothing if the CIB lacks a word, since the line could not be read. */
static void operations_put(const struct xml_operation *at, struct bytes *out)
{
	const struct xml_element *resource = at->resource;
	const struct xml_element *operation = at->operation;
	const char *provider = xml_edit_get(resource, "provider");
	const char *interval = xml_edit_get(operation, "interval");
	const char *queued = xml_edit_get(operation, "queue-time");
	const char *const words[] = {
		at->node,
		xml_edit_get(resource, "id"),
		xml_edit_get(resource, "class"),
		xml_edit_get(resource, "type"),
		xml_edit_get(operation, "operation"),
		xml_edit_get(operation, "last-rc-change"),
	};
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (text_is_empty(words[i]) || strpbrk(words[i], " \n") != NULL)
			return;
	}
	bytes_printf(out, "%s %s %s%s%s:%s %s %s %s %s %s\n", words[0], words[1], words[2],
		     provider == NULL ? "" : ":", text_or(provider, ""), words[3], words[4],
		     text_or(interval, "0"), words[5], xml_edit_get(operation, "exec-time"),
		     text_or(queued, "0"));
}

/* Whether the operation succeeded, or found that nothing runs: only then its time shows how long it takes. */
static bool operations_ended_well(const struct xml_element *operation)
{
	const char *status = xml_edit_get(operation, "op-status");
	const char *code = xml_edit_get(operation, "rc-code");
	return same_text(status, "0") && text_is_choice("0|7|8", code) &&
	       xml_edit_get(operation, "exec-time") != NULL;
}

/* Returns a hash of an operation. If it runs again, the time or the call is another one. */
static uint64_t operations_hash(const struct xml_operation *at)
{
	uint64_t hash = hash_text(hash_text(0, at->node), xml_edit_get(at->resource, "id"));
	hash = hash_text(hash, xml_edit_get(at->operation, "id"));
	hash = hash_text(hash, xml_edit_get(at->operation, "call-id"));
	return hash_text(hash, xml_edit_get(at->operation, "last-rc-change"));
}

void operations_keep(struct operations_memory *memory, const struct xml_element *cib)
{
	struct vec found = { 0 };
	struct bytes *out = &memory->fresh;
	const struct vec *known = &memory->told;
	struct xml_operation at = { 0 };
	bytes_reset(out);
	bytes_append_string(out, HEAD);
	while (xml_operation_next(cib, &at)) {
		if (!operations_ended_well(at.operation))
			continue;
		const uint64_t id = operations_hash(&at);
		VEC_PUSH(&found, uint64_t, id);
		if (known->count == 0 || bsearch(&id, known->items, known->count, sizeof(id),
						 operations_compare) == NULL)
			operations_put(&at, out);
	}
	if (out->len == strlen(HEAD))
		bytes_reset(out);
	vec_sort(&found, sizeof(uint64_t), operations_compare);
	vec_done(&memory->told);
	memory->told = found;
}

void operations_put_fencing(const char *node, int64_t at_ms, int64_t took_ms, struct bytes *out)
{
	if (node[0] == '\0' || strpbrk(node, " \n") != NULL)
		return;
	bytes_printf(out, "%s%s %s stonith stonith 0 %" PRId64 " %" PRId64 " 0\n",
		     out->len == 0 ? HEAD : "", node, node, at_ms / 1000, took_ms);
}

static bool operations_next_number(struct slice *line, int64_t most, int64_t *out)
{
	struct slice word = slice_take(line, ' ');
	return num_i64_bytes(word.s, word.len, 0, most, out);
}

static bool operations_read_line(struct slice line, struct recorded_operation *out)
{
	int64_t at_s;
	out->node = slice_take(&line, ' ');
	out->resource = slice_take(&line, ' ');
	out->agent = slice_take(&line, ' ');
	out->operation = slice_take(&line, ' ');
	if (out->operation.len == 0 ||
	    !operations_next_number(&line, INT32_MAX, &out->interval_ms) ||
	    !operations_next_number(&line, INT32_MAX, &at_s) ||
	    !operations_next_number(&line, INT32_MAX, &out->took_ms) ||
	    !operations_next_number(&line, INT32_MAX, &out->waited_ms))
		return false;
	out->at_ms = at_s * 1000;
	return true;
}

bool operations_next(struct slice *rest, struct recorded_operation *out)
{
	while (rest->len > 0) {
		if (operations_read_line(lines_take(rest), out))
			return true;
	}
	return false;
}
