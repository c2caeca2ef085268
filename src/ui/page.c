/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/page.h"

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/mem.h"
#include "base/secret.h"
#include "base/short_names.h"
#include "base/text.h"
#include "ui/keymap.h"
#include "ui/list.h"

#define FORMAT_SIZE 1024

#define TWO_COLUMNS_FROM 150
#define COLUMN_GAP       3
#define WORD_MOST        16
#define TAIL_GAP         2
#define CONTINUED        " \\"

struct page_span {
	int x;
	int width;
	enum role role;
};

void page_done(struct page *page)
{
	bytes_done(&page->text);
	free(page->lines);
	vec_done(&page->spans);
	vec_done(&page->links);
	*page = (struct page){ 0 };
}

void page_begin(struct page *page, int width)
{
	bytes_reset(&page->text);
	bytes_append(&page->text, "", 1); /* offset 0 is the empty text */
	page->count = 0;
	page->spans.count = 0;
	page->links.count = 0;
	page->width = width;
	page->columns = 1;
	page->cut = false;
}

void page_begin_wide(struct page *page, int width)
{
	bool wide = width >= TWO_COLUMNS_FROM;
	page_begin(page, wide ? (width - COLUMN_GAP) / 2 : width);
	page->columns = wide ? 2 : 1;
}

void page_cut(struct page *page, bool cut)
{
	page->cut = cut;
}

/* Keeps a copy of `len` bytes and returns where it is. */
static size_t keep(struct page *page, const char *s, size_t len)
{
	size_t offset = page->text.len;
	if (len == 0)
		return 0;
	bytes_append(&page->text, s, len);
	bytes_append(&page->text, "", 1);
	return offset;
}

static struct page_line *new_line(struct page *page)
{
	if (page->count == page->capacity) {
		page->capacity = page->capacity > 0 ? 2 * page->capacity : 64;
		page->lines = xreallocarray(page->lines, page->capacity, sizeof(*page->lines));
	}
	page->lines[page->count] = (struct page_line){ .role = ROLE_TEXT,
						       .sign_role = ROLE_TEXT,
						       .link = PAGE_NO_LINK };
	return &page->lines[page->count++];
}

void page_gap(struct page *page)
{
	if (page->count > 0 && !page->is_dense)
		new_line(page);
}

void page_drop(struct page *page, size_t from)
{
	if (from < page->count)
		page->count = from;
}

/* Whether the blank at `at` separates the two parts of a duration: "2m 7s". */
static bool page_is_inside_duration(const char *text, size_t at)
{
	if (at < 2 || strchr("dhm", text[at - 1]) == NULL || !isdigit((unsigned char)text[at - 2]))
		return false;
	const char *rest = text + at + 1;
	size_t digits = strspn(rest, "0123456789");
	return digits > 0 && strcspn(rest, " ,;:.)") == digits + 1 &&
	       strchr("hms", rest[digits]) != NULL;
}

/* Bytes of the text that go on one line: up to a blank where there is one; at least one character. */
static size_t line_bytes(const char *text, int room)
{
	size_t len = 0;
	size_t blank = 0;
	int width = 0;
	uint32_t code;
	for (size_t n; (n = text_next(text + len, &code)) > 0; len += n) {
		width += text_code_width(code);
		if (code == ' ' && (blank == 0 || !page_is_inside_duration(text, len)))
			blank = len;
		if (width > room && len > 0)
			return blank > 0 ? blank : len;
	}
	return len;
}

/* The same for a command. It breaks outside single quotes if it can, since a backslash is no
 * continuation there. `start` is the whole command. */
static size_t page_command_bytes(const char *start, const char *text, int room)
{
	const size_t most = line_bytes(text, room);
	size_t len = most;
	bool is_double = false;
	bool is_single = false; /* also within double quotes, for the shell on the other host */
	for (const char *c = start; c <= text + most; c++) {
		if (*c == '\\' && (is_double || !is_single) && c[1] != '\0') {
			c++;
		} else if (*c == '"' && (is_double || !is_single)) {
			is_double = !is_double;
			is_single = false;
		} else if (*c == '\'') {
			is_single = !is_single;
		} else if (*c == ' ' && c > text && !is_single) {
			len = (size_t)(c - text);
		}
	}
	return len;
}

/* Like keep(), with the shell's sign that the next line continues this one. */
static size_t page_keep_continued(struct page *page, const char *s, size_t len)
{
	const size_t offset = page->text.len;
	bytes_append(&page->text, s, len);
	bytes_append_string(&page->text, s[len] == ' ' ? CONTINUED : "\\");
	bytes_append(&page->text, "", 1);
	return offset;
}

static bool page_is_command(enum role role)
{
	return role == ROLE_COMMAND || role == ROLE_KEY;
}

void page_quote(struct page *page, enum role left_role, int left_indent, const char *left,
		enum role role, int indent, const char *text)
{
	struct bytes shorter = { 0 };
	left = short_names_apply(left, &shorter);
	struct short_names *names = short_names_suspend();
	bool first = true;
	struct bytes masked = { 0 };
	text = secret_mask_output(text, &masked);
	page->added = page->count;
	const char *const start = text;
	const int room = page->width - indent;
	do {
		size_t len = page->cut ? strlen(text) : line_bytes(text, room);
		const bool continues =
			page->cut && page_is_command(role) && text_width(text) > room;
		if (continues)
			len = page_command_bytes(start, text, room - text_width(CONTINUED));
		size_t kept =
			continues ? page_keep_continued(page, text, len) : keep(page, text, len);
		size_t kept_left = first ? keep(page, left, strlen(left)) : 0;
		struct page_line *line = new_line(page);
		line->text = kept;
		line->left = kept_left;
		line->role = role;
		line->left_role = left_role;
		line->indent = indent;
		line->left_indent = left_indent;
		text += len;
		text += strspn(text, " ");
		first = false;
	} while (text[0] != '\0');
	bytes_done(&masked);
	bytes_done(&shorter);
	short_names_resume(names);
}

void page_pair(struct page *page, enum role left_role, int left_indent, const char *left,
	       enum role role, int indent, const char *text)
{
	struct bytes shorter = { 0 };
	page_quote(page, left_role, left_indent, left, role, indent,
		   page_is_command(role) ? text : short_names_apply(text, &shorter));
	bytes_done(&shorter);
}

void page_add(struct page *page, enum role role, int indent, const char *text)
{
	page_pair(page, ROLE_TEXT, 0, "", role, indent, text);
}

void page_addf(struct page *page, enum role role, int indent, const char *fmt, ...)
{
	char text[FORMAT_SIZE];
	TEXT_FORMAT(text, fmt);
	page_add(page, role, indent, text);
}

void page_tail(struct page *page, enum role role, const char *note)
{
	struct page_line *last = &page->lines[page->count - 1];
	struct bytes shorter = { 0 };
	note = short_names_apply(note, &shorter);
	struct short_names *names = short_names_suspend();
	int end = last->indent + text_width(page->text.data + last->text) + TAIL_GAP;
	if (end + text_width(note) > page->width) {
		page_add(page, role, last->indent, note);
	} else {
		last->tail = keep(page, note, strlen(note));
		last->tail_role = role;
	}
	short_names_resume(names);
	bytes_done(&shorter);
}

void page_sign(struct page *page, enum role role)
{
	if (page->added < page->count)
		page->lines[page->added].sign_role = role;
}

void page_paint(struct page *page, int x, int width, enum role role)
{
	struct page_line *last = &page->lines[page->count - 1];
	if (last->span_count++ == 0)
		last->first_span = page->spans.count;
	struct page_span *span = vec_push(&page->spans, sizeof(*span));
	*span = (struct page_span){ x, width, role };
}

void page_link(struct page *page, const struct subject *subject)
{
	if (page->added >= page->count)
		return;
	struct subject *link = vec_push(&page->links, sizeof(*link));
	*link = *subject;
	page->lines[page->added].link = page->links.count - 1;
}

bool page_linked(const struct page *page, struct subject *out)
{
	*out = page->linked;
	return out->kind != SUBJECT_NONE;
}

void page_unlink(struct page *page)
{
	page->linked.kind = SUBJECT_NONE;
}

void page_limit(struct page *page, size_t lines)
{
	char text[FORMAT_SIZE];
	if (lines == 0 || page->count <= lines)
		return;
	struct page_line *last = &page->lines[lines - 1];
	snprintf(text, sizeof(text), "%s …", page->text.data + last->text);
	text_trim_partial(text);
	last->text = keep(page, text, strlen(text));
	page->count = lines;
}

static const struct subject *link_of(const struct page *page, size_t line)
{
	size_t link = line < page->count ? page->lines[line].link : PAGE_NO_LINK;
	return link == PAGE_NO_LINK ? NULL : (const struct subject *)page->links.items + link;
}

/* False where the line leads nowhere. */
static bool select_link(struct page *page, size_t line)
{
	const struct subject *link = link_of(page, line);
	if (link == NULL)
		return false;
	page->linked = *link;
	page->linked_line = line;
	return true;
}

static size_t distance(size_t a, size_t b)
{
	return a > b ? a - b : b - a;
}

/* The page was made anew: the line that leads where the selected one did, the nearest of several. */
static void follow_link(struct page *page)
{
	size_t best = PAGE_NO_LINK;
	for (size_t i = 0; i < page->count && page->linked.kind != SUBJECT_NONE; i++) {
		const struct subject *link = link_of(page, i);
		if (link != NULL && subject_is_same(link, &page->linked) &&
		    (best == PAGE_NO_LINK ||
		     distance(i, page->linked_line) < distance(best, page->linked_line)))
			best = i;
	}
	if (best == PAGE_NO_LINK)
		page_unlink(page);
	else
		page->linked_line = best;
}

/* Goes one line up or down: to the next link where that is seen, else the page scrolls, and a link that comes to be
 * seen by that is selected. */
static void step_to_link(struct page *page, bool down)
{
	size_t height = page->height > 0 ? (size_t)page->height : 0;
	size_t end = page->top + height < page->count ? page->top + height : page->count;
	bool seen = page->linked.kind != SUBJECT_NONE && page->linked_line >= page->top &&
		    page->linked_line < end;
	size_t from = seen ? page->linked_line : down ? page->top - 1 : end;
	for (size_t line = from + (down ? 1 : (size_t)-1); line >= page->top && line < end;
	     line += down ? 1 : (size_t)-1) {
		if (select_link(page, line))
			return;
	}
	if (down && end < page->count) {
		page->top++;
		select_link(page, end);
	} else if (!down && page->top > 0) {
		page->top--;
		select_link(page, page->top);
	}
}

/* Shows in a text that was drawn at x where the search finds something. */
static void paint_matches(const struct page *page, struct surface *surface, struct rect rect, int x,
			  int y, size_t text)
{
	const char *from = page->text.data + text;
	char before[FORMAT_SIZE];
	size_t len = strlen(page->search);
	for (const char *at = from; len > 0 && (at = strcasestr(at, page->search)) != NULL;
	     at += len) {
		snprintf(before, sizeof(before), "%.*s", (int)(at - from), from);
		struct rect match = { x + text_width(before), y, text_width(page->search), 1 };
		surface_paint(surface, rect_cut(match, rect), ROLE_MATCH);
	}
}

/* What is too long ends with a whole word, unless that is so long that too much would be missing. */
static void draw_words(struct surface *surface, struct rect rect, int x, enum role role,
		       const char *text)
{
	char words[FORMAT_SIZE];
	int room = rect.x + rect.width - x;
	size_t len = text_width(text) <= room ? 0 : line_bytes(text, room - 2);
	if (len > 0 && len < sizeof(words) && text[len] == ' ') {
		snprintf(words, sizeof(words), "%.*s …", (int)len, text);
		if (text_width(words) + WORD_MOST >= room)
			text = words;
	}
	surface_cut(surface, rect, x, rect.y, room, role, text);
}

static void draw_line(const struct page *page, struct surface *surface, struct rect rect,
		      const struct page_line *line)
{
	surface_text(surface, rect, rect.x + line->left_indent, rect.y, -1, line->left_role,
		     page->text.data + line->left);
	const char *text = page->text.data + line->text;
	draw_words(surface, rect, rect.x + line->indent, line->role, text);
	if (line->tail != 0)
		surface_text(surface, rect, rect.x + line->indent + text_width(text) + TAIL_GAP,
			     rect.y, -1, line->tail_role, page->text.data + line->tail);
	if (line->sign_role != ROLE_TEXT)
		surface_paint(surface,
			      rect_cut((struct rect){ rect.x + line->indent, rect.y, 1, 1 }, rect),
			      line->sign_role);
	for (size_t i = 0; i < line->span_count; i++) {
		const struct page_span *span =
			(const struct page_span *)page->spans.items + line->first_span + i;
		const struct rect place = { rect.x + span->x, rect.y, span->width, 1 };
		surface_paint(surface, rect_cut(place, rect), span->role);
	}
	paint_matches(page, surface, rect, rect.x + line->left_indent, rect.y, line->left);
	paint_matches(page, surface, rect, rect.x + line->indent, rect.y, line->text);
}

/* A column does not end with a title, nor with the gap before one. */
#define COLUMN_SPARE 2

static bool is_blank(const struct page_line *line)
{
	return line->text == 0 && line->left == 0;
}

/* Lines of the first column. */
static size_t first_column(const struct page *page, size_t height)
{
	size_t lines = height;
	if (page->columns < 2 || page->top + height >= page->count || height <= COLUMN_SPARE)
		return height;
	while (lines > height - COLUMN_SPARE) {
		const struct page_line *last = &page->lines[page->top + lines - 1];
		if (!is_blank(last) && last->left_role != ROLE_SECTION)
			break;
		lines--;
	}
	return lines;
}

static void draw_column(const struct page *page, struct surface *surface, struct rect column,
			size_t from, size_t lines)
{
	/* The lines have their final names already. */
	struct short_names *names = short_names_suspend();
	for (size_t i = 0; i < lines && from + i < page->count; i++) {
		struct rect line = { column.x, column.y + (int)i, column.width, 1 };
		draw_line(page, surface, line, &page->lines[from + i]);
		if (page->linked.kind != SUBJECT_NONE && from + i == page->linked_line)
			surface_select(surface, rect_cut(line, column));
	}
	short_names_resume(names);
}

void page_draw(struct page *page, struct surface *surface, struct rect rect)
{
	size_t height = rect.height > 0 ? (size_t)rect.height : 0;
	size_t seen = page->columns > 1 ? 2 * height - (height > COLUMN_SPARE ? COLUMN_SPARE : 0)
					: height;
	page->height = (int)seen;
	if (page->count <= seen)
		page->top = 0;
	else if (page->top > page->count - seen)
		page->top = page->count - seen;
	follow_link(page);
	size_t first = first_column(page, height);
	struct rect column = { rect.x, rect.y, page->columns > 1 ? page->width : rect.width,
			       rect.height };
	draw_column(page, surface, column, page->top, first);
	size_t next = page->top + first;
	if (page->columns < 2 || next >= page->count)
		return;
	next += is_blank(&page->lines[next]);
	column.x += page->width + COLUMN_GAP;
	draw_column(page, surface, column, next, height);
	surface_vline(surface, rect, rect.x + page->width + 1, rect.y, rect.height, ROLE_BORDER);
}

/* Where a text stands in a line from a byte on, or NULL. */
static const char *find_in(const struct page *page, size_t offset)
{
	return strcasestr(page->text.data + offset, page->search);
}

static bool line_matches(const struct page *page, size_t line)
{
	return find_in(page, page->lines[line].text) != NULL ||
	       find_in(page, page->lines[line].left) != NULL;
}

/* Goes to the next line that matches, beginning with `from`, around the end; back where `by` is -1. */
static bool go_to_match(struct page *page, size_t from, size_t by)
{
	for (size_t i = 0; i < page->count; i++) {
		size_t line = (from + i * (by == 1 ? 1 : page->count - 1)) % page->count;
		if (!line_matches(page, line))
			continue;
		page->found = line;
		if (line < page->top || line >= page->top + (size_t)page->height)
			page->top = line;
		return true;
	}
	return false;
}

bool page_search(struct page *page, const char *text)
{
	snprintf(page->search, sizeof(page->search), "%s", text);
	text_trim_partial(page->search);
	page->found = 0;
	return text[0] == '\0' || go_to_match(page, page->top, 1);
}

static bool search_key(struct page *page, const struct key *key)
{
	enum binding binding = key_binding(key);
	if ((binding != BINDING_SEARCH_NEXT && binding != BINDING_SEARCH_BACK) ||
	    page->search[0] == '\0')
		return false;
	if (page->count > 0 && binding == BINDING_SEARCH_NEXT)
		go_to_match(page, page->found + 1, 1);
	else if (page->count > 0)
		go_to_match(page, page->found + page->count - 1, (size_t)-1);
	return true;
}

bool page_key(struct page *page, const struct key *key)
{
	size_t page_lines = page->height > 1 ? (size_t)page->height - 1 : 1;
	size_t top;
	if (search_key(page, key))
		return true;
	bool down = key->kind == KEY_ARROW_DOWN || key_binding(key) == BINDING_DOWN;
	bool up = key->kind == KEY_ARROW_UP || key_binding(key) == BINDING_UP;
	if (page->links.count > 0 && (down || up)) {
		step_to_link(page, down);
		return true;
	}
	if (!list_target(page->top, page->count, page_lines, key, &top))
		return false;
	page->top = top; /* beyond the end is mended when it is drawn */
	return true;
}
