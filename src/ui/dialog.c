/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/dialog.h"

#include <assert.h>
#include <string.h>

#include "base/clock.h"
#include "base/text.h"
#include "ui/surface.h"

#define WIDTH      76 /* of a text that is read with ease … */
#define WIDTH_MOST 96 /* … and of one that has commands, which should not break */
#define BUTTON_GAP 2
#define NOTE_KEY   ('R' - '@')

/* A second Enter this soon after the one that has confirmed is habit, and must not press what has the focus by then. */
#define DOUBLE_ENTER_MS 1000

void dialog_done(struct dialog *dialog)
{
	page_done(&dialog->page);
	*dialog = (struct dialog){ 0 };
}

void dialog_add_word(struct dialog *dialog, const char *label, const char *word)
{
	assert(dialog->word_count < DIALOG_WORDS_MAX);
	struct dialog_word *added = &dialog->words[dialog->word_count++];
	*added = (struct dialog_word){ .label = label, .word = word };
	prompt_begin(&added->prompt, "", 0, NULL);
	if (dialog->word_count == 1)
		dialog->focus = dialog->button_count;
}

void dialog_add_note(struct dialog *dialog, const char *label, const char *text, size_t size)
{
	assert(dialog->word_count < DIALOG_WORDS_MAX);
	struct dialog_word *added = &dialog->words[dialog->word_count++];
	*added = (struct dialog_word){ .label = label, .word = "", .is_optional = true };
	prompt_begin(&added->prompt, text, size, NULL);
}

const char *dialog_note(const struct dialog *dialog)
{
	const size_t count = dialog->word_count;
	return count > 0 && dialog->words[count - 1].is_optional
		       ? dialog->words[count - 1].prompt.text
		       : NULL;
}

void dialog_add_button(struct dialog *dialog, const char *label, bool guarded)
{
	assert(dialog->button_count < DIALOG_BUTTONS_MAX);
	if (dialog->word_count > 0 && dialog->focus == dialog->button_count)
		dialog->focus++; /* the focus stays on the word */
	if (dialog->button_count == 0)
		dialog->yes = 0;
	dialog->buttons[dialog->button_count++] =
		(struct dialog_button){ .label = label, .guarded = guarded };
}

void dialog_add_yes(struct dialog *dialog, const char *label, bool guarded)
{
	dialog_add_button(dialog, label, guarded);
	dialog->yes = dialog->button_count;
}

static bool is_typed(const struct dialog_word *word)
{
	return word->is_optional || strcmp(word->prompt.text, word->word) == 0 ||
	       (word->is_synonym != NULL && word->is_synonym(word->user, word->prompt.text));
}

bool dialog_is_confirmed(const struct dialog *dialog)
{
	for (size_t i = 0; i < dialog->word_count; i++) {
		if (!is_typed(&dialog->words[i]))
			return false;
	}
	return true;
}

bool dialog_can_press(const struct dialog *dialog, size_t button)
{
	return button < dialog->button_count && !dialog->buttons[button].off &&
	       (!dialog->buttons[button].guarded || dialog_is_confirmed(dialog));
}

const struct dialog_word *dialog_word(const struct dialog *dialog)
{
	size_t at = dialog->focus - dialog->button_count;
	return dialog->focus >= dialog->button_count && at < dialog->word_count ? &dialog->words[at]
										: NULL;
}

static void draw_words(struct dialog *dialog, struct surface *surface, struct rect rect)
{
	for (size_t i = 0; i < dialog->word_count; i++) {
		const struct dialog_word *word = &dialog->words[i];
		int y = rect.y + (int)(2 * i);
		int x = rect.x + 2;
		surface_cut(surface, rect, rect.x, y, rect.width, ROLE_TEXT, word->label);
		if (dialog->focus == dialog->button_count + i)
			prompt_draw(&word->prompt, surface, rect, x, y + 1, rect.width - 4);
		else
			surface_fit(surface, rect, x, y + 1, rect.width - 4, ROLE_STRONG,
				    word->prompt.text);
		const bool is_met = is_typed(word) && !word->is_optional;
		surface_text(surface, rect, rect.x, y + 1, 1, is_met ? ROLE_OK : ROLE_KEY,
			     is_met ? "●" : ">");
	}
}

static void draw_buttons(struct dialog *dialog, struct surface *surface, struct rect rect)
{
	int x = rect.x;
	if (dialog->button_count == 0 && dialog->waiting != NULL)
		surface_cut(surface, rect, x, rect.y, rect.width, ROLE_DIM, dialog->waiting);
	for (size_t i = 0; i < dialog->button_count; i++) {
		const struct dialog_button *button = &dialog->buttons[i];
		enum role role = i == dialog->focus            ? ROLE_SELECTED
				 : dialog_can_press(dialog, i) ? ROLE_KEY
							       : ROLE_DIM;
		int begin = x;
		x += surface_text(surface, rect, x, rect.y, -1, role, "[ ");
		x += surface_text(surface, rect, x, rect.y, -1, role, button->label);
		/* A typed letter belongs to the name that is asked for. */
		if (i + 1 == dialog->yes &&
		    (dialog->word_count == 0 ||
		     (dialog->words[0].is_optional && dialog_word(dialog) == NULL)))
			x += surface_text(surface, rect, x, rect.y, -1, role, " (y)");
		x += surface_text(surface, rect, x, rect.y, -1, role, " ]");
		dialog->button_seen[i] = (struct rect){ begin, rect.y, x - begin, 1 };
		x += BUTTON_GAP;
	}
}

/* Writes the page in so many columns, and returns its lines. */
static size_t write_page(struct dialog *dialog, int width, bool ascii)
{
	page_begin(&dialog->page, width);
	if (dialog->write != NULL)
		dialog->write(dialog->user, &dialog->page, ascii);
	return dialog->page.count;
}

/* The same, wider where that saves lines. Returns its columns. */
static int write_fitting(struct dialog *dialog, int room, bool ascii)
{
	int width = room < WIDTH ? room : WIDTH;
	int most = room < WIDTH_MOST ? room : WIDTH_MOST;
	size_t lines = write_page(dialog, width, ascii);
	if (most > width && write_page(dialog, most, ascii) < lines)
		return most;
	write_page(dialog, width, ascii);
	return width;
}

/* Writes all, or only the first part where that is longer than its place. Returns its columns. */
static int dialog_write(struct dialog *dialog, int room, int height, bool ascii)
{
	dialog->whole = true;
	dialog->page.is_dense = false;
	int width = write_fitting(dialog, room, ascii);
	if (!dialog->folds || dialog->unfolded || dialog->page.count <= (size_t)height)
		return width;
	dialog->whole = false;
	width = write_fitting(dialog, room, ascii);
	if (dialog->page.count <= (size_t)height)
		return width;
	/* Empty lines would push a warning or the advice out of sight. */
	dialog->page.is_dense = true;
	return write_fitting(dialog, room, ascii);
}

/* Counts the lines that are out of sight. An operator must know, before confirming, whether a warning is among them. */
static void dialog_draw_more(const struct dialog *dialog, struct surface *surface,
			     struct rect inside, int seen)
{
	const struct page *page = &dialog->page;
	int rest = (int)(page->count - page->top) - seen;
	int more = rest > 0 ? rest : (int)page->top;
	bool warns = false;
	for (size_t i = page->top + (size_t)seen; i < page->count; i++)
		warns = warns || page->lines[i].role == ROLE_WARNING ||
			page->lines[i].left_role == ROLE_WARNING ||
			page->lines[i].role == ROLE_CRITICAL_TEXT;
	const char *note = warns                       ? ", including a warning"
			   : rest > 0 && dialog->folds ? ", no warnings"
						       : "";
	if (more > 0)
		surface_printf(surface, inside, inside.x, inside.y + seen,
			       warns ? ROLE_WARNING : ROLE_KEY, "%s: %d more line%s%s",
			       rest > 0 ? "PgDn" : "PgUp", more, text_plural(more), note);
}

void dialog_draw(struct dialog *dialog, struct surface *surface, struct rect area)
{
	int below = (int)(2 * dialog->word_count) + 2; /* with a gap above */
	int height = area.height - BOX_FRAME_HEIGHT - below;
	int width = dialog_write(dialog, area.width - BOX_FRAME_WIDTH, height > 0 ? height : 0,
				 surface->ascii);
	struct rect inside =
		surface_box(surface, area, width, (int)dialog->page.count + below, dialog->title);
	struct rect text = { inside.x, inside.y, inside.width, inside.height - below };
	if (text.height < 0)
		text.height = 0;
	page_draw(&dialog->page, surface, text);
	struct rect words = { inside.x, text.y + text.height + 1, inside.width,
			      inside.height - text.height - 1 };
	draw_words(dialog, surface, rect_cut(words, inside));
	draw_buttons(dialog, surface,
		     (struct rect){ inside.x, inside.y + inside.height - 1, inside.width, 1 });
	dialog_draw_more(dialog, surface, inside, text.height);
}

/* A note is no stop of Tab, so that the same keys confirm a dialog with or without one. */
static size_t dialog_count_stops(const struct dialog *dialog)
{
	return dialog->button_count + dialog->word_count - (dialog_note(dialog) != NULL);
}

static void move_focus(struct dialog *dialog, size_t by)
{
	size_t count = dialog_count_stops(dialog);
	if (count > 0)
		dialog->focus = ((dialog->focus < count ? dialog->focus : count - 1) + by) % count;
}

static enum dialog_result press(const struct dialog *dialog)
{
	const struct dialog_button *button = &dialog->buttons[dialog->focus];
	if (button->off)
		return DIALOG_IGNORED;
	return button->guarded && !dialog_is_confirmed(dialog) ? DIALOG_GUARDED : DIALOG_PRESSED;
}

static enum dialog_result click(struct dialog *dialog, const struct key *key)
{
	for (size_t i = 0; i < dialog->button_count; i++) {
		if (!rect_has(dialog->button_seen[i], key->x, key->y))
			continue;
		dialog->focus = i;
		return press(dialog);
	}
	return DIALOG_IGNORED;
}

/* From a word that is typed on to the next that is not. Behind the last one, presses the button that waits for them. */
static enum dialog_result go_on(struct dialog *dialog, const struct dialog_word *word)
{
	if (!is_typed(word))
		return DIALOG_MISTYPED;
	for (size_t i = 0; i < dialog->word_count; i++) {
		dialog->focus = dialog->button_count + i;
		if (!is_typed(&dialog->words[i]))
			return DIALOG_STAYS;
	}
	for (size_t i = 0; i < dialog->button_count; i++) {
		if (dialog->buttons[i].guarded && !dialog->buttons[i].off) {
			dialog->focus = i;
			dialog->repeat_ms = clock_mono_ms() + DOUBLE_ENTER_MS;
			return DIALOG_PRESSED;
		}
	}
	dialog->focus = word->is_optional && dialog->yes > 0 ? dialog->yes - 1 : 0;
	return DIALOG_STAYS;
}

static enum dialog_result word_key(struct dialog *dialog, const struct key *key)
{
	struct dialog_word *word = &dialog->words[dialog->focus - dialog->button_count];
	switch (prompt_key(&word->prompt, key)) {
	case PROMPT_ENTERED: return go_on(dialog, word);
	case PROMPT_LEFT: return key->kind == KEY_ERASE ? DIALOG_STAYS : DIALOG_LEFT;
	case PROMPT_IGNORED: return page_key(&dialog->page, key) ? DIALOG_STAYS : DIALOG_IGNORED;
	default: return DIALOG_STAYS;
	}
}

/* A key that shows the second part of the text, or hides it. Who wants to read on gets it, too. */
static bool dialog_fold_key(struct dialog *dialog, const struct key *key)
{
	const struct dialog_word *word = dialog_word(dialog);
	bool typing = word != NULL && (word->prompt.text[0] != '\0' || word->word[0] == '+');
	bool at_end = dialog->page.top + (size_t)dialog->page.height >= dialog->page.count;
	bool reads_on = key->kind == KEY_PAGE_DOWN && at_end;
	if (!dialog->folds || (dialog->whole && !dialog->unfolded) ||
	    (!reads_on && (typing || key->kind != KEY_CHAR || key->code != '+')) ||
	    (reads_on && dialog->unfolded))
		return false;
	dialog->unfolded = !dialog->unfolded;
	dialog->page.top = dialog->unfolded ? dialog->second : 0;
	return true;
}

enum dialog_result dialog_key(struct dialog *dialog, const struct key *key)
{
	size_t count = dialog_count_stops(dialog);
	bool is_repeat = key->kind == KEY_RETURN && clock_mono_ms() < dialog->repeat_ms;
	dialog->repeat_ms = 0;
	if (is_repeat || dialog_fold_key(dialog, key))
		return DIALOG_STAYS;
	if (key->kind == KEY_CHAR && key->code == NOTE_KEY && dialog_note(dialog) != NULL) {
		dialog->focus = count;
		return DIALOG_STAYS;
	}
	switch (key->kind) {
	case KEY_TAB: move_focus(dialog, 1); return DIALOG_STAYS;
	case KEY_BACKTAB: move_focus(dialog, count - 1); return DIALOG_STAYS;
	case KEY_MOUSE_CLICK: return click(dialog, key);
	case KEY_ESCAPE: return DIALOG_LEFT;
	default: break;
	}
	if (dialog_word(dialog) != NULL)
		return word_key(dialog, key);
	if (dialog->button_count == 0)
		return page_key(&dialog->page, key) ? DIALOG_STAYS : DIALOG_IGNORED;
	if (key->kind == KEY_CHAR && key->code == 'y' && dialog->yes > 0) {
		dialog->focus = dialog->yes - 1;
		return press(dialog);
	}
	switch (key->kind) {
	case KEY_RETURN: return press(dialog);
	case KEY_ARROW_LEFT: move_focus(dialog, count - 1); return DIALOG_STAYS;
	case KEY_ARROW_RIGHT: move_focus(dialog, 1); return DIALOG_STAYS;
	default: return page_key(&dialog->page, key) ? DIALOG_STAYS : DIALOG_IGNORED;
	}
}
