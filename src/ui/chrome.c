/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/chrome.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/text.h"
#include "ui/spacing.h"
#include "ui/timestrip.h"

#define BANNER_INDENT 3 /* of its text, behind the sign */
#define TEXT_SIZE     512
#define AIRY          30 /* lines from which a blank one parts the view from what is above */
#define HIGH_BANNER   20 /* lines from which it has three */
#define COUNT_WIDTH   4 /* of sources that there is no room for */
#define KEY_GAP       2 /* between keys */

/* A line of the surface that is filled with a role. */
static struct rect line_at(struct surface *surface, int y, enum role role)
{
	struct rect line = { 0, y, surface->width, 1 };
	surface_fill(surface, line, role);
	return line;
}

/* A mark in the title line. Returns its columns with the gap before it, also where `surface` is NULL. */
static int draw_title_mark(struct surface *surface, struct rect line, int x, enum role role,
			   const char *text)
{
	int blank = role == ROLE_TITLE ? 0 : 1; /* on both sides, where it stands out */
	if (text == NULL)
		return 0;
	struct rect mark = { x + 2, line.y, text_width(text) + 2 * blank, 1 };
	if (surface != NULL) {
		surface_fill(surface, rect_cut(mark, line), role);
		surface_text(surface, line, mark.x + blank, line.y, -1, role, text);
	}
	return mark.width + 2;
}

static int draw_title_marks(const struct chrome *chrome, struct surface *surface, struct rect line,
			    int x)
{
	int begin = x;
	x += draw_title_mark(surface, line, x, ROLE_BANNER_WARNING, chrome->frozen);
	x += draw_title_mark(surface, line, x, ROLE_DEMO, chrome->demo);
	x += draw_title_mark(surface, line, x, ROLE_TITLE, chrome->read_only ? "READ-ONLY" : NULL);
	return x - begin;
}

int chrome_draw_clock(const struct chrome *chrome, struct surface *surface, int y)
{
	struct rect line = { 0, y, surface->width, 1 };
	int end = surface->width;
	if (chrome->clock != NULL) {
		int clock = text_width(chrome->clock);
		end -= clock + 2;
		surface_text(surface, line, end + 1, y, clock, ROLE_TITLE, chrome->clock);
	}
	if (chrome->clock_warning != NULL) {
		int width = text_width(chrome->clock_warning) + 2;
		struct rect trouble = { end - width, y, width, 1 };
		surface_fill(surface, rect_cut(trouble, line), ROLE_BANNER_WARNING);
		surface_text(surface, line, trouble.x + 1, y, -1, ROLE_BANNER_WARNING,
			     chrome->clock_warning);
		end = trouble.x;
	}
	return end;
}

/* The past fills the line and begins it, since that is where an eye begins: nobody takes it for now. */
static void draw_title(const struct chrome *chrome, struct surface *surface, int y)
{
	const bool past = chrome->past != NULL;
	const enum role role = past ? ROLE_PAST : ROLE_TITLE;
	line_at(surface, y, role);
	int end = chrome_draw_clock(chrome, surface, y);
	struct rect left = { 0, y, end, 1 };

	int x = 1 + surface_text(surface, left, 1, y, -1, role, past ? chrome->past : "holter");
	int room = end - x - 2 - draw_title_marks(chrome, NULL, left, 0);
	if (room < 6)
		room = 6;
	x += 2 + surface_fit(surface, left, x + 2, y, room, role, chrome->cluster);
	x += draw_title_marks(chrome, surface, left, x);
	if (chrome->live == NULL || chrome->frozen != NULL)
		return;
	const int live_x = end - 1 - text_width(chrome->live);
	if (live_x > x)
		surface_text(surface, left, live_x, y, -1, role, chrome->live);
}

/* How tabs are written. */
struct tabs {
	int margin; /* before the first */
	int gap; /* between two */
	bool brief; /* those that have another title for that */
	bool brief_page; /* the same for the tab of an opened page */
	bool fewer; /* without those that may be left out */
	bool unnamed; /* without the tab of an opened page */
	size_t bare; /* so many of the last ones have only their key, unless they are shown */
};

/* The first that fits is taken. */
static const struct tabs tabs_forms[] = {
	{ .margin = 1, .gap = 2 },
	{ .margin = 1, .gap = 2, .fewer = true },
	{ .margin = 1, .gap = 1, .fewer = true },
	{ .margin = 1, .gap = 1, .fewer = true, .brief = true },
	{ .margin = 1, .gap = 1, .fewer = true, .brief = true, .brief_page = true },
	{ .margin = 0, .gap = 1, .fewer = true, .brief = true, .brief_page = true },
};

static const char *tab_title(const struct chrome_tab *tab, const struct tabs *tabs)
{
	const bool is_brief = tab->digit == '\0' ? tabs->brief_page : tabs->brief;
	return is_brief && tab->brief != NULL ? tab->brief : tab->title;
}

static bool is_left_out(const struct chrome *chrome, size_t i, const struct tabs *tabs)
{
	if (i == chrome->active)
		return tabs->unnamed && chrome->tabs[i].digit == '\0';
	const char *brief = chrome->tabs[i].brief;
	return tabs->fewer && brief != NULL && brief[0] == '\0';
}

static int title_width(const struct chrome *chrome, size_t i, const struct tabs *tabs)
{
	const bool is_bare = i != chrome->active && i + tabs->bare >= chrome->tab_count;
	return is_bare ? 0 : text_width(tab_title(&chrome->tabs[i], tabs));
}

/* The ground of an opened page's tab takes a blank, and it has no key to set it apart. */
static int chrome_tab_margin(const struct chrome *chrome, size_t i, const struct tabs *tabs)
{
	return i > 0 && chrome->tabs[i].digit == '\0' && tabs->gap < 2;
}

static int tab_width(const struct chrome *chrome, size_t i, const struct tabs *tabs)
{
	int title = title_width(chrome, i, tabs);
	return title + (chrome->tabs[i].digit == '\0' ? 0 : 1 + (title > 0));
}

static int tabs_width(const struct chrome *chrome, const struct tabs *tabs)
{
	int width = tabs->margin - tabs->gap;
	for (size_t i = 0; i < chrome->tab_count; i++) {
		if (!is_left_out(chrome, i, tabs))
			width += chrome_tab_margin(chrome, i, tabs) + tab_width(chrome, i, tabs) +
				 tabs->gap;
	}
	return width;
}

/* Titles are left out rather than cut: first that of an opened page, which is in its first line, too, and then the last ones. */
static struct tabs tabs_cut(const struct chrome *chrome, int width)
{
	struct tabs tabs;
	for (size_t i = 0; i < ARRAY_SIZE(tabs_forms); i++) {
		tabs = tabs_forms[i];
		tabs.unnamed = true;
		if (tabs_width(chrome, &tabs) <= width)
			return tabs;
	}
	tabs.margin = 1;
	while (tabs.bare < chrome->tab_count && tabs_width(chrome, &tabs) > width)
		tabs.bare++;
	return tabs;
}

static struct tabs tabs_for(const struct chrome *chrome, int width)
{
	for (size_t i = 0; i < ARRAY_SIZE(tabs_forms); i++) {
		if (tabs_width(chrome, &tabs_forms[i]) <= width)
			return tabs_forms[i];
	}
	return tabs_cut(chrome, width);
}

static void draw_tabs(const struct chrome *chrome, struct surface *surface, int y,
		      struct chrome_hits *hits)
{
	struct rect line = line_at(surface, y, ROLE_TAB);
	const struct tabs tabs = tabs_for(chrome, surface->width);
	int x = tabs.margin;
	for (size_t i = 0; i < chrome->tab_count && i < CHROME_TABS_MAX; i++) {
		const struct chrome_tab *tab = &chrome->tabs[i];
		const char *title = tab_title(tab, &tabs);
		bool active = i == chrome->active;
		enum role role = active ? ROLE_TAB_ACTIVE : ROLE_TAB;
		char digit[3] = { tab->digit, ' ', '\0' };
		int columns = title_width(chrome, i, &tabs);
		int width = tab_width(chrome, i, &tabs);
		hits->tabs[i] = (struct rect){ 0 };
		hits->tab_count = i + 1;
		if (is_left_out(chrome, i, &tabs))
			continue;
		x += chrome_tab_margin(chrome, i, &tabs);
		int at = x + width - columns;
		/* It is seen before it is read: its ground takes in the blanks around it. */
		if (active)
			surface_fill(surface,
				     rect_cut((struct rect){ x - 1, y, width + 2, 1 }, line), role);
		if (tab->digit != '\0')
			surface_text(surface, line, x, y, 1, active ? role : ROLE_KEY, digit);
		surface_text(surface, line, at, y, columns, role, title);
		hits->tabs[i] = (struct rect){ x, y, width + tabs.gap, 1 };
		x += width + tabs.gap;
	}
}

static enum role banner_role(enum mark mark)
{
	switch (mark) {
	case MARK_CRITICAL: return ROLE_BANNER_CRITICAL;
	case MARK_WARNING:
	case MARK_UNKNOWN: return ROLE_BANNER_WARNING;
	case MARK_OK:
	case MARK_INFO: return ROLE_BANNER_OK;
	default: return ROLE_DIM;
	}
}

static void draw_banner(struct surface *surface, int y, enum mark mark, const char *text)
{
	enum role role = banner_role(mark);
	struct rect line = line_at(surface, y, role);
	surface_text(surface, line, 1, y, 1, role, mark_glyph(mark, surface->ascii));
	surface_cut(surface, line, BANNER_INDENT, y, surface->width - 1 - BANNER_INDENT, role,
		    text);
}

/* What is critical elsewhere keeps its place: the verdict here may be that all is well. */
static void draw_verdict(const struct chrome *chrome, struct surface *surface, int y)
{
	draw_banner(surface, y, chrome->verdict, chrome->verdict_text);
	const char *warning = chrome->verdict_warning == NULL
				      ? NULL
				      : strstr(chrome->verdict_text, chrome->verdict_warning);
	if (warning != NULL) {
		int x = BANNER_INDENT + text_width(chrome->verdict_text) - text_width(warning);
		surface_cut(surface, surface_rect(surface), x, y, surface->width - 1 - x,
			    ROLE_WARNING, warning);
	}
	if (chrome->verdict_more == NULL)
		return;
	int width = text_width(chrome->verdict_more) + 2;
	struct rect more = { surface->width - width, y, width, 1 };
	surface_fill(surface, rect_cut(more, surface_rect(surface)), ROLE_BANNER_CRITICAL);
	surface_text(surface, more, more.x + 1, y, -1, ROLE_BANNER_CRITICAL, chrome->verdict_more);
}

/* The banner, higher where all is lost and there is room: it is not to be missed. Returns the line below. */
static int draw_lost(const struct chrome *chrome, struct surface *surface, int y)
{
	bool high = chrome->banner_mark == MARK_CRITICAL && surface->height >= HIGH_BANNER;
	if (high)
		line_at(surface, y++, ROLE_BANNER_CRITICAL);
	draw_banner(surface, y++, chrome->banner_mark, chrome->banner);
	if (high)
		line_at(surface, y++, ROLE_BANNER_CRITICAL);
	return y;
}

void chrome_draw_planned(const char *text, struct surface *surface, int x, int y)
{
	const enum role role = role_of_mark(MARK_BUSY);
	const struct rect line = line_at(surface, y, ROLE_TEXT);
	if (text == NULL)
		return;
	surface_text(surface, line, x, y, 1, role, mark_glyph(MARK_BUSY, surface->ascii));
	surface_cut(surface, line, x + SPACE_SIGN, y, surface->width - 2 * x - SPACE_SIGN, role,
		    text);
}

/* Bytes of a source's name before its instance. */
static size_t group_bytes(const char *name)
{
	return strcspn(name, " ");
}

static bool is_calm(const struct chrome_source *source)
{
	return source->mark == MARK_OK || source->mark == MARK_OFF;
}

static bool is_same_group(const struct chrome_source *a, const struct chrome_source *b)
{
	size_t bytes = group_bytes(a->name);
	return bytes == group_bytes(b->name) && strncmp(a->name, b->name, bytes) == 0 &&
	       strcmp(a->text, b->text) == 0;
}

/* Returns the columns that it took; a calm one that does not fit is left out. */
static int draw_source(struct surface *surface, struct rect line, int x, enum mark mark,
		       const char *text)
{
	int begin = x;
	bool calm = mark == MARK_OK || mark == MARK_OFF;
	if (calm && x + 2 + text_width(text) > line.x + line.width)
		return 0;
	x += surface_text(surface, line, x, line.y, 1, calm ? ROLE_DIM : role_of_sign(mark),
			  mark_glyph(mark, surface->ascii));
	x += 1 + surface_cut(surface, line, x + 1, line.y, line.x + line.width - x - 1,
			     calm ? ROLE_DIM : role_of_mark(mark), text);
	return x + 2 - begin;
}

/* Each source in its order. Returns the columns that they need. */
static int draw_each(const struct chrome *chrome, struct surface *surface, struct rect line)
{
	int x = line.x;
	for (size_t i = 0; i < chrome->source_count; i++) {
		char text[TEXT_SIZE];
		const struct chrome_source *s = &chrome->sources[i];
		snprintf(text, sizeof(text), "%s %s", s->name, s->text);
		text_trim_partial(text);
		if (line.width > 0)
			draw_source(surface, line, x, s->mark, text);
		x += text_width(text) + 4;
	}
	return x - 2 - line.x;
}

/* The calm sources, counted by kind. Returns how many there was no room for. */
static size_t draw_calm(const struct chrome *chrome, struct surface *surface, struct rect line,
			int x)
{
	const struct chrome_source *sources = chrome->sources;
	char text[TEXT_SIZE];
	size_t left_out = 0;
	for (size_t i = 0; i < chrome->source_count; i++) {
		size_t same = 0;
		bool first = is_calm(&sources[i]);
		for (size_t j = 0; j < chrome->source_count && first; j++) {
			if (!is_calm(&sources[j]) || !is_same_group(&sources[i], &sources[j]))
				continue;
			same++;
			first = j >= i;
		}
		if (!first)
			continue;
		if (same > 1)
			snprintf(text, sizeof(text), "%.*s ×%zu %s",
				 (int)group_bytes(sources[i].name), sources[i].name, same,
				 sources[i].text);
		else
			snprintf(text, sizeof(text), "%s %s", sources[i].name, sources[i].text);
		int columns = draw_source(surface, line, x, sources[i].mark, text);
		left_out += columns > 0 ? 0 : same;
		x += columns;
	}
	return left_out;
}

/* What is not well by itself and first, then the others. */
static void draw_grouped(const struct chrome *chrome, struct surface *surface, struct rect line)
{
	const struct chrome_source *sources = chrome->sources;
	char text[TEXT_SIZE];
	int x = line.x;
	struct rect part = { line.x, line.y, line.width - COUNT_WIDTH, 1 };
	for (size_t i = 0; i < chrome->source_count; i++) {
		if (is_calm(&sources[i]))
			continue;
		snprintf(text, sizeof(text), "%s %s", sources[i].name, sources[i].text);
		x += draw_source(surface, part, x, sources[i].mark, text);
	}
	size_t left_out = draw_calm(chrome, surface, part, x);
	if (left_out > 0) {
		snprintf(text, sizeof(text), "+%zu", left_out);
		surface_fit_right(surface, line, part.x + part.width, line.y, COUNT_WIDTH, ROLE_DIM,
				  text);
	}
}

/* At the right end of the line, which it takes from the sources. */
static void draw_under_way(const char *text, struct surface *surface, struct rect *line)
{
	int width = text_width(text) + 2;
	int most = line->width * 3 / 4;
	if (width > most)
		width = most;
	struct rect badge = { line->x + line->width - width, line->y, width, 1 };
	surface_fill(surface, badge, ROLE_BANNER_WARNING);
	surface_cut(surface, badge, badge.x + 1, badge.y, width - 2, ROLE_BANNER_WARNING, text);
	line->width -= width + 1;
}

static void chrome_draw_sources(const struct chrome *chrome, struct surface *surface, int y)
{
	line_at(surface, y, ROLE_DIM);
	struct rect inside = { 1, y, surface->width - 2, 1 };
	if (chrome->under_way != NULL)
		draw_under_way(chrome->under_way, surface, &inside);
	struct rect nothing = { 1, y, 0, 0 };
	if (draw_each(chrome, surface, nothing) <= inside.width)
		draw_each(chrome, surface, inside);
	else
		draw_grouped(chrome, surface, inside);
}

/* The letter of a label that is its key, or -1. */
static int marked_letter(const struct chrome_key *key)
{
	if (key->key.kind != KEY_CHAR || key->key.code > 'z' || !isalpha((int)key->key.code))
		return -1;
	const char *at = strchr(key->label, (int)key->key.code);
	return at == NULL ? -1 : (int)(at - key->label);
}

static int key_width(const struct chrome_key *key)
{
	char name[KEY_NAME_SIZE];
	int label = text_width(key->label);
	return marked_letter(key) >= 0
		       ? label
		       : text_width(key_label(&key->key, name, sizeof(name))) + 1 + label;
}

static void draw_key(const struct chrome_key *key, struct surface *surface, struct rect line, int x)
{
	char name[KEY_NAME_SIZE];
	int letter = marked_letter(key);
	if (letter < 0) {
		x += surface_text(surface, line, x, line.y, -1, ROLE_KEY,
				  key_label(&key->key, name, sizeof(name))) +
		     1;
		surface_text(surface, line, x, line.y, -1, ROLE_KEY_TEXT, key->label);
		return;
	}
	surface_text(surface, line, x, line.y, -1, ROLE_KEY_TEXT, key->label);
	surface_paint(surface, rect_cut(line, (struct rect){ x + letter, line.y, 1, 1 }), ROLE_KEY);
}

void chrome_draw_keys(const struct chrome *chrome, struct surface *surface, int y,
		      struct chrome_hits *hits)
{
	struct rect line = line_at(surface, y, ROLE_KEY_TEXT);
	int x = 1;
	if (chrome->message != NULL)
		x += surface_fit(surface, line, x, y, surface->width - 2, ROLE_STRONG,
				 chrome->message) +
		     3;
	int end = surface->width;
	for (size_t i = 0; i < chrome->key_count; i++)
		end -= chrome->keys[i].at_end && chrome->keys[i].key.kind != KEY_NOTHING
			       ? key_width(&chrome->keys[i]) + KEY_GAP
			       : 0;
	/* On a narrow screen, or behind a long message, the first ones are worth more. */
	const bool is_split = end >= x && end > surface->width / 2;
	int at_end = end;
	for (size_t i = 0; i < chrome->key_count; i++) {
		const struct chrome_key *key = &chrome->keys[i];
		int width = key_width(key);
		int *at = key->at_end && is_split ? &at_end : &x;
		if (key->key.kind == KEY_NOTHING ||
		    *at + width > (key->at_end ? surface->width - 1 : end - KEY_GAP))
			continue; /* a later one may be shorter */
		draw_key(key, surface, line, *at);
		if (hits->key_count < CHROME_KEYS_MAX) {
			hits->keys[hits->key_count].rect = (struct rect){ *at, y, width, 1 };
			hits->keys[hits->key_count++].key = key->key;
		}
		*at += width + KEY_GAP;
	}
}

bool chrome_draw_too_small(struct surface *surface, int width, int height)
{
	char text[64];
	if (surface->width >= width && surface->height >= height)
		return false;
	snprintf(text, sizeof(text), "needs %dx%d, has %dx%d", width, height, surface->width,
		 surface->height);
	int x = (surface->width - text_width(text)) / 2;
	surface_text(surface, surface_rect(surface), x > 0 ? x : 0, surface->height / 2, -1,
		     ROLE_WARNING, text);
	return true;
}

struct rect chrome_draw(const struct chrome *chrome, struct surface *surface,
			struct chrome_hits *hits)
{
	hits->tab_count = 0;
	hits->key_count = 0;
	hits->timestrip = (struct rect){ 0 };
	surface_clear(surface);
	if (chrome_draw_too_small(surface, CHROME_MIN_WIDTH, CHROME_MIN_HEIGHT))
		return (struct rect){ 0 };
	int top = 0;
	int bottom = surface->height;
	draw_title(chrome, surface, top++);
	draw_tabs(chrome, surface, top++, hits);
	draw_verdict(chrome, surface, top++);
	if (chrome->past != NULL && chrome->timestrip != NULL)
		hits->timestrip = (struct rect){ 0, top, surface->width, 1 };
	if (chrome->timestrip != NULL)
		timestrip_draw(chrome->timestrip, surface, top++);
	if (chrome->banner != NULL)
		top = draw_lost(chrome, surface, top);
	if (chrome->planned != NULL || surface->height >= AIRY)
		chrome_draw_planned(chrome->planned, surface, 1, top++);
	chrome_draw_keys(chrome, surface, --bottom, hits);
	if (chrome->source_count > 0 || chrome->under_way != NULL)
		chrome_draw_sources(chrome, surface, --bottom);
	return (struct rect){ 1, top, surface->width - 2, bottom - top };
}

size_t chrome_tab_at(const struct chrome_hits *hits, int x, int y)
{
	size_t i = 0;
	while (i < hits->tab_count && !rect_has(hits->tabs[i], x, y))
		i++;
	return i;
}

bool chrome_key_at(const struct chrome_hits *hits, int x, int y, struct key *out)
{
	for (size_t i = 0; i < hits->key_count; i++) {
		if (!rect_has(hits->keys[i].rect, x, y))
			continue;
		*out = hits->keys[i].key;
		return true;
	}
	return false;
}
