/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Extracts Pacemaker's XML documents from pasted text that has prompts or wrapped lines. */

#include "base/xml/found.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/text.h"

/* Finds the XML documents in a text. At first, joins lines that a terminal has broken at its width, also within words: then most of the
 * first lines that do not end with a tag are as long as the longest one. */

/* Zero-initialise to begin. */
struct xml_broken {
	bool known; /* whether `width` is known */
	size_t width; /* characters of a broken line; 0: no line was broken */
	size_t column; /* characters of the present line so far */
	struct bytes out; /* the first lines until the width is known, then the joined text */
};

/* The first element of a CIB alone takes more than one line of a terminal. */
#define HELD_MAX ((size_t)16 * 1024)

/* No terminal is narrower from which people copy XML. */
#define WIDTH_MIN 40

static size_t found_count_characters(const char *s, size_t len)
{
	size_t count = 0;
	for (size_t i = 0; i < len; i++)
		count += ((unsigned char)s[i] & 0xc0) != 0x80 && s[i] != '\r';
	return count;
}

static bool found_ends_with_tag(const char *s, size_t len)
{
	while (len > 0 && strchr(" \t\r", s[len - 1]) != NULL)
		len--;
	return len == 0 || s[len - 1] == '>';
}

/* Most documents have none, and then no character has to be counted. */
static bool found_has_open_line(const char *text, size_t len)
{
	for (struct slice rest = { text, len }, line; lines_next(&rest, &line);) {
		if (lines_is_complete(line, rest) && !found_ends_with_tag(line.s, line.len))
			return true;
	}
	return false;
}

/* The width at which the lines of a text were broken, or 0. */
static size_t found_find_width(const char *text, size_t len)
{
	size_t longest = 0;
	size_t open = 0; /* number of lines that end within a tag */
	size_t full = 0; /* those of them that are as long as the longest line */
	if (!found_has_open_line(text, len))
		return 0;
	for (struct slice rest = { text, len }, line;
	     lines_next(&rest, &line) && lines_is_complete(line, rest);) {
		size_t width = found_count_characters(line.s, line.len);
		if (width > longest) {
			longest = width;
			full = 0;
		}
		if (found_ends_with_tag(line.s, line.len))
			continue;
		open++;
		full += width == longest;
	}
	return longest >= WIDTH_MIN && full > 1 && 2 * full >= open ? longest : 0;
}

static void found_join_lines(struct xml_broken *broken, const char *text, size_t len)
{
	for (struct slice rest = { text, len }, line; lines_next(&rest, &line);) {
		broken->column += found_count_characters(line.s, line.len);
		bytes_append(&broken->out, line.s, line.len);
		if (!lines_is_complete(line, rest))
			return;
		if (broken->column != broken->width)
			bytes_append(&broken->out, "\n", 1);
		else if (broken->out.len > 0 && broken->out.data[broken->out.len - 1] == '\r')
			bytes_truncate(&broken->out, broken->out.len - 1);
		broken->column = 0;
	}
}

/* Finds out from the first lines whether lines were broken, and holds them until there are enough. Returns whether it is known. */
static bool found_learn_width(struct xml_broken *broken, const char **data, size_t *len, bool end)
{
	if (broken->out.len == 0 && *len >= HELD_MAX) {
		broken->width = found_find_width(*data, HELD_MAX);
		return true;
	}
	if (*len > 0)
		bytes_append(&broken->out, *data, *len);
	*data = text_or(broken->out.data, "");
	*len = broken->out.len;
	if (!end && *len < HELD_MAX)
		return false;
	broken->width = found_find_width(*data, *len < HELD_MAX ? *len : HELD_MAX);
	return true;
}

/* Takes a piece of any size, the last one with `end`. Sets `*data` and `*len` to the text that can be read, valid until the next call. */
static void found_join(struct xml_broken *broken, const char **data, size_t *len, bool end)
{
	struct bytes held = { 0 };
	if (!broken->known) {
		broken->known = found_learn_width(broken, data, len, end);
		if (!broken->known)
			*len = 0;
		if (!broken->known || broken->width == 0)
			return;
		held = broken->out;
		broken->out = (struct bytes){ 0 };
	}
	if (broken->width == 0)
		return;
	bytes_reset(&broken->out);
	found_join_lines(broken, *data, *len);
	bytes_done(&held);
	*data = text_or(broken->out.data, "");
	*len = broken->out.len;
}

/* A declaration, or the first element of Pacemaker's results, is shorter. */
#define START_MAX ((size_t)4096)

/* The most bytes in the name of a document's first element. A document with a longer name is read to the end of the text. */
#define ROOT_MAX 32

/* The position in the text where the last piece has ended. */
enum position {
	POSITION_LINES = 0, /* at the start of a line, or after a document */
	POSITION_TEXT, /* in a line that begins no document */
	POSITION_START, /* in the possible start of a document */
	POSITION_ROOT, /* in a document, before the end of its first element's name */
	POSITION_DOCUMENT,
};

struct xml_found {
	const struct xml_found_handler *handler;
	void *user;
	struct xml_broken broken;
	enum position position;
	bool other_text; /* there was other text before the first document */
	struct bytes start; /* the possible start of a document */
	char end[ROOT_MAX + 2]; /* the end tag of the document, without ">": "</cib" */
	size_t end_len;
	size_t matched; /* bytes of `end` at the end of the last piece */
};

enum start {
	START_NONE = 0,
	START_OPEN, /* not known before more text has come */
	START_FRAME, /* text around a document, which is left out */
	START_DOCUMENT,
};

/* The possible starts of a line. */
static const struct {
	const char *text;
	const char *until; /* the start is not known before this */
	enum start start;
} starts[] = {
	{ "<?xml", ">", START_FRAME },        { "<output>", NULL, START_FRAME },
	{ "<![CDATA[", NULL, START_FRAME },   { "<cib", NULL, START_DOCUMENT },
	{ "<crm_mon", NULL, START_DOCUMENT }, { "<pacemaker-result", ">", START_DOCUMENT },
};

struct xml_found *xml_found_new(const struct xml_found_handler *handler, void *user)
{
	struct xml_found *found = xcalloc(1, sizeof(*found));
	found->handler = handler;
	found->user = user;
	return found;
}

void xml_found_free(struct xml_found *found)
{
	if (found == NULL)
		return;
	bytes_done(&found->broken.out);
	bytes_done(&found->start);
	free(found);
}

/* Whether an element is the result of a tool that prints a CIB, which may be called by its path. */
static bool found_frames_cib(const char *element)
{
	static const char attribute[] = "request=\"";
	const char *request = strstr(element, attribute);
	if (request == NULL)
		return false;
	request += strlen(attribute);
	const char *slash = memrchr(request, '/', strcspn(request, " \""));
	return text_has_prefix_of("cibadmin|crm_shadow", slash == NULL ? request : slash + 1);
}

static enum start found_classify_start(const struct bytes *start)
{
	for (size_t i = 0; i < ARRAY_SIZE(starts); i++) {
		size_t len = strlen(starts[i].text);
		if (memcmp(start->data, starts[i].text, MIN(start->len, len)) != 0)
			continue;
		if (start->len < len || (starts[i].until != NULL && start->len < START_MAX &&
					 start->data[start->len - 1] != *starts[i].until))
			return START_OPEN;
		return found_frames_cib(start->data) ? START_FRAME : starts[i].start;
	}
	return START_NONE;
}

/* Reads the name of the first element, "<cib epoch=…". Returns how much of `data` was read. */
static size_t found_read_root(struct xml_found *found, const char *data, size_t len)
{
	for (size_t i = 0; i < len; i++) {
		bool in_name = isalnum((unsigned char)data[i]) || strchr("-_.:", data[i]) != NULL;
		if (found->end_len == 0 && data[i] == '<') {
			memcpy(found->end, "</", 2);
			found->end_len = 2;
		} else if (found->end_len > 0 && in_name && data[i] != '\0' &&
			   found->end_len < sizeof(found->end)) {
			found->end[found->end_len++] = data[i];
		} else if (found->end_len > 0) {
			found->position = POSITION_DOCUMENT;
			return i;
		}
	}
	return len;
}

/* Finds the end of the document, "</cib>" or "</cib >". Returns the text after it, or NULL. */
static const char *found_find_end(struct xml_found *found, const char *data, const char *end)
{
	while (data < end) {
		if (found->matched == 0) {
			data = memchr(data, '<', (size_t)(end - data));
			if (data == NULL)
				return NULL;
		}
		if (found->matched == found->end_len) {
			if (*data == '>')
				return data + 1;
			found->matched = isspace((unsigned char)*data) ? found->matched : 0;
			data++;
		} else if (*data == found->end[found->matched]) {
			found->matched++;
			data++;
		} else {
			found->matched = 0;
			data += *data != '<';
		}
	}
	return NULL;
}

static bool found_read_document(struct xml_found *found, const char **data, const char *end,
				struct error *err)
{
	const char *from = *data;
	const char *rest = from;
	if (found->position == POSITION_ROOT)
		rest += found_read_root(found, from, (size_t)(end - from));
	rest = found->position == POSITION_ROOT ? NULL : found_find_end(found, rest, end);
	*data = rest == NULL ? end : rest;
	if (rest != NULL)
		found->position = POSITION_LINES;
	return found->handler->text(found->user, from, (size_t)(*data - from), err);
}

/* Adds the next byte to the possible start of a document. */
static bool found_read_start(struct xml_found *found, char byte, struct error *err)
{
	struct bytes *held = &found->start;
	bytes_append(held, &byte, 1);
	enum start start = found_classify_start(held);
	if (start == START_OPEN)
		return true;
	/* A text that begins with "<" is read as XML of any kind: its reader reports the mistake. */
	if (start == START_NONE && !found->other_text && held->data[0] == '<')
		start = START_DOCUMENT;
	found->other_text = found->other_text || start == START_NONE;
	found->position = start == START_NONE && byte != '\n' ? POSITION_TEXT : POSITION_LINES;
	if (start != START_DOCUMENT)
		return true;
	const char *data = held->data;
	found->other_text = true;
	found->position = POSITION_ROOT;
	found->end_len = found->matched = 0;
	return found->handler->begin(found->user, err) &&
	       found_read_document(found, &data, data + held->len, err);
}

static bool found_read_text(struct xml_found *found, const char *data, size_t len,
			    struct error *err)
{
	const char *end = data + len;
	while (data < end) {
		const char *newline;
		switch (found->position) {
		case POSITION_TEXT:
			newline = memchr(data, '\n', (size_t)(end - data));
			found->position = newline == NULL ? POSITION_TEXT : POSITION_LINES;
			data = newline == NULL ? end : newline + 1;
			break;
		case POSITION_LINES:
			if (isspace((unsigned char)*data)) {
				data++;
				break;
			}
			bytes_reset(&found->start);
			found->position = POSITION_START;
			FALLTHROUGH;
		case POSITION_START:
			if (!found_read_start(found, *data++, err))
				return false;
			break;
		case POSITION_ROOT:
		case POSITION_DOCUMENT:
			if (!found_read_document(found, &data, end, err))
				return false;
			break;
		}
	}
	return true;
}

bool xml_found_feed(struct xml_found *found, const char *data, size_t len, struct error *err)
{
	found_join(&found->broken, &data, &len, false);
	return found_read_text(found, data, len, err);
}

bool xml_found_end(struct xml_found *found, struct error *err)
{
	const char *data = "";
	size_t len = 0;
	found_join(&found->broken, &data, &len, true);
	return found_read_text(found, data, len, err);
}

static bool found_begin_last(void *user, UNUSED struct error *err)
{
	bytes_reset(user);
	return true;
}

static bool found_append_last(void *user, const char *data, size_t len, UNUSED struct error *err)
{
	bytes_append(user, data, len);
	return true;
}

/* Whether a text is this document and nothing else but blanks after it. */
static bool found_is_all(const struct bytes *document, const char *text, size_t len)
{
	while (len > document->len && isspace((unsigned char)text[len - 1]))
		len--;
	return len == document->len && memcmp(text, document->data, len) == 0;
}

void xml_found_keep_last(struct bytes *text, size_t from)
{
	static const struct xml_found_handler handler = { found_begin_last, found_append_last };
	struct bytes last = { 0 };
	struct error none;
	struct xml_found *found = xml_found_new(&handler, &last);
	if (text->len > from && xml_found_feed(found, text->data + from, text->len - from, &none) &&
	    xml_found_end(found, &none) && last.len > 0 &&
	    !found_is_all(&last, text->data + from, text->len - from)) {
		bytes_truncate(text, from);
		bytes_append(text, last.data, last.len);
	}
	xml_found_free(found);
	bytes_done(&last);
}
