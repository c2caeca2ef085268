/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/menu.h"

#include "base/text.h"
#include "ui/list.h"
#include "ui/page.h"
#include "ui/surface.h"

#define LETTER_WIDTH 2
#define NOTE_GAP     2
#define NOTE_LINES   2

static int widest_line(const struct menu *menu, int labels)
{
	int widest = LETTER_WIDTH + labels;
	for (size_t i = 0; i < menu->count; i++) {
		const char *note = menu->entries[i].note;
		int width = note == NULL ? 0 : LETTER_WIDTH + labels + NOTE_GAP + text_width(note);
		widest = width > widest ? width : widest;
	}
	return widest;
}

static void draw_entry(const struct menu_entry *entry, struct surface *surface, struct rect line,
		       int labels)
{
	const char letter[] = { entry->letter, '\0' };
	int notes = line.x + LETTER_WIDTH + labels + NOTE_GAP;
	surface_text(surface, line, line.x, line.y, -1, entry->off ? ROLE_DIM : ROLE_KEY, letter);
	surface_fit(surface, line, line.x + LETTER_WIDTH, line.y,
		    line.x + line.width - line.x - LETTER_WIDTH, entry->off ? ROLE_DIM : ROLE_TEXT,
		    entry->label);
	if (entry->note != NULL)
		surface_cut(surface, line, notes, line.y, line.x + line.width - notes, ROLE_DIM,
			    entry->note);
}

/* The note of the selected entry as a page of this width, where not all notes fit beside their labels. */
static void make_note(struct page *page, const struct menu *menu, int labels, int width)
{
	page_begin(page, width);
	if (menu->count == 0 || widest_line(menu, labels) <= width)
		return;
	const char *note = menu->entries[menu->cursor].note;
	page_add(page, ROLE_TEXT, LETTER_WIDTH, text_or(note, ""));
}

/* The whole note at the foot of the box. Returns what is left for the entries. */
static struct rect draw_note(struct page *page, struct surface *surface, struct rect inside)
{
	struct rect foot = { inside.x, inside.y + inside.height - NOTE_LINES, inside.width,
			     NOTE_LINES };
	page_limit(page, NOTE_LINES);
	page_draw(page, surface, foot);
	surface_hline(surface, inside, inside.x, foot.y - 1, inside.width, ROLE_BORDER);
	inside.height -= NOTE_LINES + 1;
	return inside;
}

void menu_draw(struct menu *menu, struct surface *surface, struct rect area)
{
	struct page page = { 0 };
	int labels = 0;
	for (size_t i = 0; i < menu->count; i++) {
		int width = text_width(menu->entries[i].label);
		labels = width > labels ? width : labels;
	}
	int lines = (int)menu->count;
	make_note(&page, menu, labels, area.width - BOX_FRAME_WIDTH);
	bool noted = page.count > 0 && lines + NOTE_LINES + 1 + BOX_FRAME_HEIGHT <= area.height;
	struct rect inside = surface_box(surface, area, widest_line(menu, labels),
					 noted ? lines + NOTE_LINES + 1 : lines, menu->title);
	if (noted)
		inside = draw_note(&page, surface, inside);
	page_done(&page);
	struct list_state list = { .cursor = menu->cursor, .top = menu->top };
	list_scroll(&list, menu->count, inside.height);
	menu->top = list.top;
	menu->seen = inside;
	for (int i = 0; i < inside.height && menu->top + (size_t)i < menu->count; i++) {
		size_t at = menu->top + (size_t)i;
		struct rect line = { inside.x, inside.y + i, inside.width, 1 };
		draw_entry(&menu->entries[at], surface, line, labels);
		if (at == menu->cursor)
			surface_select(surface, line);
	}
}

static enum menu_result choose(struct menu *menu, size_t at)
{
	menu->cursor = at;
	return menu->entries[at].off ? MENU_IGNORED : MENU_CHOSEN;
}

static enum menu_result click(struct menu *menu, const struct key *key)
{
	const struct rect *seen = &menu->seen;
	if (!rect_has(*seen, key->x, key->y))
		return MENU_LEFT;
	size_t at = menu->top + (size_t)(key->y - seen->y);
	return at < menu->count ? choose(menu, at) : MENU_IGNORED;
}

enum menu_result menu_key(struct menu *menu, const struct key *key)
{
	size_t page = menu->seen.height > 1 ? (size_t)menu->seen.height - 1 : 1;
	size_t to;
	if (key->kind == KEY_ESCAPE)
		return MENU_LEFT;
	if (menu->count == 0)
		return MENU_IGNORED;
	if (key->kind == KEY_RETURN)
		return choose(menu, menu->cursor);
	if (key->kind == KEY_MOUSE_CLICK)
		return click(menu, key);
	/* An entry's letter goes before the letters that move. */
	for (size_t i = 0; i < menu->count && key->kind == KEY_CHAR; i++) {
		if (menu->entries[i].letter != '\0' &&
		    key->code == (unsigned char)menu->entries[i].letter)
			return choose(menu, i);
	}
	if (!list_target(menu->cursor, menu->count, page, key, &to))
		return MENU_IGNORED;
	menu->cursor = to < menu->count ? to : menu->count - 1;
	return MENU_STAYS;
}
