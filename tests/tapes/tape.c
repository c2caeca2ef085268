/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "tapes/tape.h"

#include <jansson.h>

#include "base/arena.h"
#include "base/files/unpack.h"
#include "base/files/whole_file.h"
#include "base/same.h"
#include "base/text.h"
#include "tapes/outcome.h"

#define TAPE_MAX ((size_t)1 << 30)

static int64_t tape_number(const json_t *record, const char *key)
{
	return json_integer_value(json_object_get(record, key));
}

static const char *tape_text(const struct tape *tape, const json_t *record, const char *key)
{
	return arena_strdup(tape->arena, json_string_value(json_object_get(record, key)));
}

static const char *const *tape_words(const struct tape *tape, const json_t *record, const char *key)
{
	const json_t *list = json_object_get(record, key);
	const size_t count = json_array_size(list);
	if (count == 0)
		return NULL;
	const char **words = arena_array(tape->arena, count + 1, sizeof(*words));
	for (size_t i = 0; i < count; i++)
		words[i] = arena_strdup(tape->arena,
					text_or(json_string_value(json_array_get(list, i)), ""));
	return words;
}

static void tape_begin_call(struct tape *tape, const json_t *record, struct tape_piece payload)
{
	const struct request request = {
		.kind = (enum request_kind)tape_number(record, "kind"),
		.host = tape_text(tape, record, "host"),
		.node = tape_text(tape, record, "node"),
		.target = tape_text(tape, record, "target"),
		.argv = tape_words(tape, record, "argv"),
		.reader = tape_words(tape, record, "reader"),
		.payload = payload.data,
		.payload_len = payload.len,
		.timeout_ms = tape_number(record, "timeout_ms"),
	};
	if (tape->calls.count == 0)
		tape->began_ms = payload.ms;
	VEC_ADD(&tape->calls, struct tape_call, .request = request, .began_ms = payload.ms,
		.ended_ms = INT64_MAX);
}

static void tape_read_outcome(const struct tape *tape, const json_t *record,
			      struct tape_piece errors, struct outcome *out)
{
#define X(name) out->name = (__typeof__(out->name))tape_number(record, #name);
	OUTCOME_NUMBERS(X)
#undef X
	snprintf(out->reason, sizeof(out->reason), "%s",
		 text_or(tape_text(tape, record, "reason"), ""));
	snprintf(out->content_type, sizeof(out->content_type), "%s",
		 text_or(tape_text(tape, record, "content_type"), ""));
	snprintf(out->stderr_text, sizeof(out->stderr_text), "%.*s", (int)errors.len, errors.data);
}

static bool tape_continue_call(struct tape *tape, const char *type, const json_t *record,
			       struct tape_piece body)
{
	const size_t index = (size_t)tape_number(record, "id") - 1;
	if (index >= tape->calls.count)
		return false;
	struct tape_call *call = (struct tape_call *)tape->calls.items + index;
	if (same_text(type, "pass")) {
		call->began_ms = body.ms;
	} else if (same_text(type, "data") || same_text(type, "frame")) {
		VEC_PUSH(&call->pieces, struct tape_piece, body);
	} else if (same_text(type, "done") || same_text(type, "cancel")) {
		call->ended_ms = body.ms;
		call->is_done = same_text(type, "done");
		tape_read_outcome(tape, record, body, &call->outcome);
	} else {
		return false;
	}
	return true;
}

static bool tape_add_record(struct tape *tape, const json_t *record, struct tape_piece body)
{
	const char *type = json_string_value(json_object_get(record, "type"));
	if (body.ms < tape->ended_ms)
		return false;
	tape->ended_ms = body.ms;
	if (tape->argv == NULL) {
		tape->argv = tape_words(tape, record, "argv");
		tape->wall_ahead_ms = tape_number(record, "wall_ms") - body.ms;
		return same_text(type, "holter-tape-1") && tape->argv != NULL;
	}
	if (same_text(type, "start")) {
		tape_begin_call(tape, record, body);
	} else if (same_text(type, "host")) {
		VEC_ADD(&tape->hosts, struct tape_host, body.ms, tape_text(tape, record, "host"),
			(unsigned)tape_number(record, "connection"),
			(enum reader_state)tape_number(record, "reader"),
			text_or(tape_text(tape, record, "detail"), ""));
	} else if (same_text(type, "file")) {
		const char *name = tape_text(tape, record, "name");
		if (name == NULL || strstr(name, "../") != NULL)
			return false;
		VEC_ADD(&tape->files, struct tape_file, name, body, tape->calls.count == 0);
	} else {
		return tape_continue_call(tape, type, record, body);
	}
	return true;
}

static bool tape_parse(struct tape *tape, struct error *err)
{
	const struct bytes *text = &tape->text;
	for (size_t at = 0; at < text->len;) {
		const size_t len = strcspn(text->data + at, "\n");
		const size_t next = at + len + 1;
		if (next > text->len)
			break;
		json_t *record = json_loadb(text->data + at, len, 0, NULL);
		const struct tape_piece body = { tape_number(record, "ms"), text->data + next,
						 (size_t)tape_number(record, "size") };
		const bool is_whole = body.len <= text->len - next;
		const bool is_added = is_whole && tape_add_record(tape, record, body);
		json_decref(record);
		if (!is_whole)
			break;
		if (!is_added)
			return error_set(err, "invalid tape record at byte %zu", at);
		at = next + body.len + (body.len > 0);
	}
	return tape->calls.count > 0 || error_set(err, "the tape has no request");
}

static bool tape_append(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	bytes_append(user, data, len);
	return true;
}

static bool tape_unpack(struct bytes *text, struct error *err)
{
	const struct unpack_kind *kind = unpack_detect(text_or(text->data, ""), text->len);
	if (kind == NULL)
		return true;
	struct bytes packed = *text;
	*text = (struct bytes){ 0 };
	struct unpack *unpack = unpack_new(kind, TAPE_MAX, tape_append, text);
	const bool ok =
		unpack_feed(unpack, packed.data, packed.len, err) && unpack_end(unpack, err);
	unpack_free(unpack);
	bytes_done(&packed);
	return ok;
}

bool tape_read(struct tape *tape, const char *path, struct error *err)
{
	*tape = (struct tape){ .arena = arena_new() };
	if (!whole_file_read(path, TAPE_MAX, &tape->text, err))
		return false;
	return (tape_unpack(&tape->text, err) && tape_parse(tape, err)) ||
	       error_prefix(err, "%s", path);
}

void tape_done(struct tape *tape)
{
	VEC_FOREACH (struct tape_call, call, &tape->calls)
		vec_done(&call->pieces);
	vec_done(&tape->calls);
	vec_done(&tape->hosts);
	vec_done(&tape->files);
	bytes_done(&tape->text);
	arena_free(tape->arena);
}

const struct tape_host *tape_host_at(const struct tape *tape, const char *name, int64_t ms)
{
	static const struct tape_host unknown = { .reader = READER_UNKNOWN, .detail = "" };
	const struct tape_host *found = &unknown;
	VEC_FOREACH (const struct tape_host, host, &tape->hosts) {
		if (host->ms <= ms && same_text(host->name, text_or(name, "")))
			found = host;
	}
	return found;
}

const struct tape_piece *tape_file_at(const struct tape *tape, const char *name, int64_t ms)
{
	const struct tape_piece *found = NULL;
	VEC_FOREACH (const struct tape_file, file, &tape->files) {
		if (file->content.ms <= ms && same_text(file->name, name))
			found = &file->content;
	}
	return found;
}
