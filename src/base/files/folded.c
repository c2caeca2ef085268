/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A step of decode.h: rejoins rows of HAProxy's statistics that a terminal has wrapped. */

#include "base/files/decode_steps.h"

#include "base/attr.h"
#include "base/text.h"

#include <ctype.h>
#include <string.h>

/* The narrowest and the widest terminal. */
#define WIDTH_MIN ((size_t)40)
#define WIDTH_MAX ((size_t)500)

/* Many files have `show info` before the table, which has fewer lines. */
#define LINES_MAX ((size_t)300)

static bool folded_is_header(const char *line, size_t len)
{
	if (len < WIDTH_MIN || len > WIDTH_MAX)
		return false;
	static const char *const starts[] = { "# pxname,svname,", "pxname,svname," };
	for (size_t i = 0; i < ARRAY_SIZE(starts); i++) {
		if (memcmp(line, starts[i], strlen(starts[i])) == 0)
			return true;
	}
	return false;
}

/* Whether a line has only names of columns; the first one may have begun in the line before. Rows have numbers. */
static bool folded_is_header_rest(const char *line, size_t len)
{
	len -= len > 0 && line[len - 1] == '\r';
	for (size_t i = 0; i < len; i++) {
		bool begins = i > 0 && line[i - 1] == ',';
		if (strchr(",_-", line[i]) == NULL && !islower((unsigned char)line[i]) &&
		    (begins || !isdigit((unsigned char)line[i])))
			return false;
	}
	return len > 0;
}

static void folded_count(struct decode_folded *folded, const char *line, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		folded->quoted = folded->quoted != (line[i] == '"');
		folded->count += line[i] == ',' && !folded->quoted;
	}
}

static void folded_end_row(struct decode_folded *folded)
{
	if (folded->cr)
		bytes_append(&folded->out, "\r", 1);
	folded->cr = false;
	bytes_append(&folded->out, "\n", 1);
	folded->count = 0;
	folded->quoted = false;
}

/* The row continues in the next line. */
static void folded_continue_row(struct decode_folded *folded)
{
	struct bytes *out = &folded->out;
	if (out->len > 0 && out->data[out->len - 1] == '\r')
		bytes_truncate(out, out->len - 1);
}

/* Takes a line after the header, whose own line end is not written yet. Returns whether it belongs to the header. */
static bool folded_add_header(struct decode_folded *folded, const char *line, size_t len)
{
	bool rest = folded_is_header_rest(line, len);
	if (rest) {
		folded->cr = false;
		bytes_append(&folded->out, line, len);
		folded_count(folded, line, len);
		folded->joined = true;
		if (len == folded->width) {
			folded->cr = line[len - 1] == '\r';
			folded_continue_row(folded);
			return true;
		}
	}
	folded->cells = folded->count;
	folded->state = folded->joined ? FOLDED_ROWS : FOLDED_NONE;
	folded_end_row(folded);
	return rest;
}

/* Takes a line without its end. */
static void folded_add_line(struct decode_folded *folded, const char *line, size_t len)
{
	if (folded->state == FOLDED_HEADER && folded_add_header(folded, line, len))
		return;
	bytes_append(&folded->out, line, len);
	const bool is_header = folded->state == FOLDED_SOUGHT && folded_is_header(line, len);
	if (is_header || folded->state == FOLDED_ROWS)
		folded_count(folded, line, len);
	if (folded->state == FOLDED_ROWS && len == folded->width && folded->count < folded->cells) {
		folded_continue_row(folded);
		return;
	}
	if (is_header) {
		folded->state = FOLDED_HEADER;
		folded->width = len;
		folded->cr = line[len - 1] == '\r';
		folded_continue_row(folded);
		return;
	}
	if (folded->state == FOLDED_ROWS && len == 0)
		folded->state = FOLDED_SOUGHT;
	if (folded->state == FOLDED_SOUGHT && ++folded->line_count >= LINES_MAX)
		folded->state = FOLDED_NONE;
	folded_end_row(folded);
}

void folded_join(struct decode_folded *folded, const char **data, size_t *len, bool end)
{
	const char *at = *data;
	size_t left = *len;
	struct bytes *held = &folded->held;
	if (folded->state == FOLDED_NONE)
		return;
	bytes_reset(&folded->out);
	while (folded->state != FOLDED_NONE && bytes_take_line(held, SIZE_MAX, &at, &left)) {
		folded_add_line(folded, held->data, held->len);
		bytes_reset(held);
	}
	bool is_long = held->len > WIDTH_MAX;
	if (folded->state == FOLDED_HEADER && (end || is_long) &&
	    !folded_is_header_rest(held->data, held->len))
		folded_end_row(folded);
	if (is_long)
		folded->state = FOLDED_NONE;
	if (folded->state == FOLDED_NONE || end) {
		bytes_append(&folded->out, held->data, held->len);
		bytes_reset(held);
	}
	bytes_append(&folded->out, at, left);
	*data = text_or(folded->out.data, "");
	*len = folded->out.len;
}

void folded_done(struct decode_folded *folded)
{
	bytes_done(&folded->held);
	bytes_done(&folded->out);
}
