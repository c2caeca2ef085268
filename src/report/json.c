/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/json.h"

#include <assert.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include <jansson.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/text.h"
#include "model/pacemaker.h"
#include "model/tri.h"

/* What most strings are: nothing to escape. */
static bool is_plain(const char *s)
{
	for (; *s != '\0'; s++) {
		if (*s < 0x20 || *s >= 0x7F || *s == '"' || *s == '\\')
			return false;
	}
	return true;
}

/* A copy of a string in which each byte that is not UTF-8 is U+FFFD. Says whether it holds what must
 * not reach a terminal that shows the document. */
static bool repair(const char *s, struct bytes *copy)
{
	bool unsafe = false;
	uint32_t code;
	for (size_t n; (n = text_next(s, &code)) > 0; s += n) {
		char utf8[4];
		bytes_append(copy, utf8, text_encode(code, utf8));
		unsafe = unsafe || text_code_is_unsafe(code);
	}
	return unsafe;
}

static void json_write_escaped(FILE *out, const char *s)
{
	if (is_plain(s)) {
		fprintf(out, "\"%s\"", s);
		return;
	}
	struct bytes copy = { 0 };
	bytes_append_string(&copy, "");
	size_t flags = JSON_ENCODE_ANY;
	if (repair(s, &copy))
		flags |= JSON_ENSURE_ASCII;
	json_t *string = json_stringn_nocheck(copy.data, copy.len);
	char *text = string == NULL ? NULL : json_dumps(string, flags);
	if (text == NULL)
		die("out of memory");
	/* Jansson leaves DEL as it is. */
	for (const char *p = text; *p != '\0'; p++) {
		if (*p == 0x7F)
			fputs("\\u007f", out);
		else
			putc(*p, out);
	}
	free(text);
	json_decref(string);
	bytes_done(&copy);
}

static void write_string(FILE *out, const char *s)
{
	struct bytes masked = { 0 };
	json_write_escaped(out, secret_mask_output(s, &masked));
	bytes_done(&masked);
}

static void indent(struct emitter *e)
{
	putc('\n', e->out);
	for (int i = 0; i < e->depth; i++)
		fputs("  ", e->out);
}

/* What stands between this element and the one before, and its key. */
static void begin_element(struct emitter *e, const char *key)
{
	bool first = !e->has_items[e->depth];
	e->has_items[e->depth] = true;
	if (e->depth > 0) {
		assert((key != NULL) == (e->brackets[e->depth] == '{'));
		if (!first)
			putc(',', e->out);
		if (e->line_depth == 0)
			indent(e);
		else
			putc(' ', e->out);
	}
	if (key != NULL) {
		write_string(e->out, key);
		fputs(": ", e->out);
	}
}

void emit_open(struct emitter *e, const char *key, char bracket, bool line)
{
	assert(e->depth + 1 < JSON_DEPTH_MAX && (bracket == '{' || bracket == '['));
	begin_element(e, key);
	putc(bracket, e->out);
	e->depth++;
	e->has_items[e->depth] = false;
	e->brackets[e->depth] = bracket;
	if (line && e->line_depth == 0)
		e->line_depth = e->depth;
}

void emit_close(struct emitter *e)
{
	assert(e->depth > 0);
	bool on_line = e->line_depth > 0;
	bool has_items = e->has_items[e->depth];
	char bracket = e->brackets[e->depth] == '{' ? '}' : ']';
	if (e->line_depth == e->depth)
		e->line_depth = 0;
	e->depth--;
	if (has_items && on_line)
		putc(' ', e->out);
	else if (has_items)
		indent(e);
	putc(bracket, e->out);
	if (e->depth == 0)
		putc('\n', e->out);
}

void emit_null(struct emitter *e, const char *key)
{
	begin_element(e, key);
	fputs("null", e->out);
}

void emit_text(struct emitter *e, const char *key, const char *text)
{
	if (text == NULL) {
		emit_null(e, key);
		return;
	}
	begin_element(e, key);
	write_string(e->out, text);
}

void emit_number(struct emitter *e, const char *key, int64_t number)
{
	if (number < 0) {
		emit_null(e, key);
		return;
	}
	begin_element(e, key);
	fprintf(e->out, "%" PRId64, number);
}

void emit_seconds(struct emitter *e, const char *key, int64_t seconds)
{
	emit_number(e, key, clock_span_ms(seconds));
}

void emit_score(struct emitter *e, const char *key, int64_t score)
{
	if (score >= PCMK_INFINITY || score <= -PCMK_INFINITY) {
		emit_text(e, key, score < 0 ? "-INFINITY" : "INFINITY");
		return;
	}
	begin_element(e, key);
	fprintf(e->out, "%" PRId64, score);
}

void emit_truth(struct emitter *e, const char *key, int8_t truth)
{
	if (truth == TRI_UNKNOWN) {
		emit_null(e, key);
		return;
	}
	begin_element(e, key);
	fputs(truth == TRI_TRUE ? "true" : "false", e->out);
}

void emit_time(struct emitter *e, const char *key, int64_t wall_ms)
{
	emit_text(e, key, wall_ms == CLOCK_UNKNOWN ? NULL : CLOCK_RFC3339(wall_ms));
}

void emit_stamp(struct emitter *e, const char *key, const struct stamp *stamp)
{
	char text_key[64];
	snprintf(text_key, sizeof(text_key), "%s_text", key);
	emit_time(e, key, stamp->ms);
	emit_text(e, text_key, stamp->text);
}

void emit_texts(struct emitter *e, const char *key, const char *const *texts, size_t count)
{
	emit_open(e, key, '[', true);
	for (size_t i = 0; i < count; i++)
		emit_text(e, NULL, texts[i]);
	emit_close(e);
}

struct emitter json_begin(FILE *out, const char *schema)
{
	struct emitter e = { .out = out };
	emit_open(&e, NULL, '{', false);
	emit_text(&e, "schema", schema);
	return e;
}

size_t json_list(struct emitter *e, const char *key)
{
	emit_open(e, key, '[', false);
	return SIZE_MAX;
}

bool json_next(struct emitter *e, size_t *item, size_t count)
{
	if (*item != SIZE_MAX)
		emit_close(e);
	if (++*item == count)
		emit_close(e);
	else
		emit_open(e, NULL, '{', true);
	return *item < count;
}

void json_emit_members(struct emitter *e, const struct member *members, const void *of)
{
	for (const struct member *m = members; m->type != MEMBER_END; m++) {
		const struct member_value value = member_get(m, of);
		if (m->key == NULL)
			continue;
		if (m->type == MEMBER_TEXT)
			emit_text(e, m->key, value.text);
		else if (m->type == MEMBER_STAMP)
			emit_stamp(e, m->key, &(struct stamp){ value.number, value.text });
		else if (m->type == MEMBER_TRUTH)
			emit_truth(e, m->key, (int8_t)value.number);
		else if (m->type == MEMBER_SCORE)
			emit_score(e, m->key, value.number);
		else
			emit_number(e, m->key, value.number);
	}
}

void json_emit_object(struct emitter *e, const char *key, const struct member *members,
		      const void *of)
{
	emit_open(e, key, '{', true);
	json_emit_members(e, members, of);
	emit_close(e);
}

void json_emit_list(struct emitter *e, const char *key, const struct member *members,
		    const void *items, size_t count, size_t size)
{
	for (size_t i = json_list(e, key); json_next(e, &i, count);)
		json_emit_members(e, members, (const char *)items + i * size);
}
