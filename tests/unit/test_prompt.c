/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The line that is typed, menus, dialogs, and how names answer to what is typed. */

#include <locale.h>
#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "support/surface_dump.h"
#include "support/test.h"
#include "ui/dialog.h"
#include "ui/fuzzy.h"
#include "ui/menu.h"
#include "ui/prompt.h"
#include "ui/surface.h"

static struct key key_of(const char *name)
{
	struct key key;
	assert_true(key_parse(name, &key));
	return key;
}

static enum prompt_result press(struct prompt *prompt, const char *name)
{
	const struct key key = key_of(name);
	return prompt_key(prompt, &key);
}

static void type(struct prompt *prompt, const char *letters)
{
	for (; *letters != '\0'; letters++) {
		const struct key key = { .kind = KEY_CHAR, .code = (unsigned char)*letters };
		assert_int_equal(prompt_key(prompt, &key), PROMPT_CHANGED);
	}
}

static void a_line_is_edited_like_a_shells(void **state)
{
	struct prompt p;
	prompt_begin(&p, "web one", 0, NULL);
	assert_int_equal(press(&p, "Ctrl-A"), PROMPT_MOVED);
	type(&p, "x ");
	assert_string_equal(p.text, "x web one");
	press(&p, "Ctrl-E");
	assert_int_equal(press(&p, "Ctrl-W"), PROMPT_CHANGED);
	assert_string_equal(p.text, "x web ");
	press(&p, "Left");
	press(&p, "Left");
	assert_int_equal(press(&p, "Del"), PROMPT_CHANGED);
	assert_string_equal(p.text, "x we ");
	press(&p, "Backspace");
	assert_string_equal(p.text, "x w ");
	assert_int_equal(press(&p, "Ctrl-U"), PROMPT_CHANGED);
	assert_string_equal(p.text, " ");
	press(&p, "End");
	type(&p, "a b");
	press(&p, "Home");
	press(&p, "Right");
	assert_int_equal(press(&p, "Ctrl-K"), PROMPT_CHANGED);
	assert_string_equal(p.text, " ");
	press(&p, "Backspace");
	assert_string_equal(p.text, "");
	assert_int_equal(press(&p, "Backspace"), PROMPT_LEFT);
	assert_int_equal(press(&p, "Esc"), PROMPT_LEFT);
	assert_int_equal(press(&p, "Enter"), PROMPT_ENTERED);
	assert_int_equal(press(&p, "Up"), PROMPT_IGNORED);
	assert_int_equal(press(&p, "Tab"), PROMPT_IGNORED);
}

static void characters_are_whole_and_safe(void **state)
{
	struct prompt p;
	const struct key wide = { .kind = KEY_CHAR, .code = 0x7BC0 }; /* 節 */
	const struct key mark = { .kind = KEY_CHAR, .code = 0x301 };
	const struct key override = { .kind = KEY_CHAR, .code = 0x202E };
	prompt_begin(&p, "e", 8, NULL);
	prompt_key(&p, &mark);
	prompt_key(&p, &wide);
	assert_string_equal(p.text, "e\xCC\x81\xE7\xAF\x80");
	assert_int_equal(prompt_key(&p, &override), PROMPT_MOVED); /* what hides is no text */
	assert_int_equal(prompt_key(&p, &wide), PROMPT_MOVED); /* no room for a whole one */
	assert_int_equal(strlen(p.text), 6);
	press(&p, "Backspace");
	press(&p, "Backspace"); /* the letter goes with its mark */
	assert_string_equal(p.text, "");
	prompt_set(&p, "кластер"); /* cut at a character */
	assert_string_equal(p.text, "кла");
}

static void what_was_entered_comes_back(void **state)
{
	struct prompt p;
	struct prompt_history history = { 0 };
	prompt_history_add(&history, "one");
	prompt_history_add(&history, "two");
	prompt_history_add(&history, "");
	prompt_history_add(&history, "one"); /* now the newest */
	prompt_begin(&p, "dra", 0, &history);
	type(&p, "ft");
	assert_int_equal(press(&p, "Up"), PROMPT_CHANGED);
	assert_string_equal(p.text, "one");
	press(&p, "Ctrl-P");
	assert_string_equal(p.text, "two");
	assert_int_equal(press(&p, "Up"), PROMPT_MOVED); /* there is no older one */
	press(&p, "Down");
	press(&p, "Ctrl-N");
	assert_string_equal(p.text, "draft");
	for (int i = 0; i < 3 * PROMPT_HISTORY_MAX; i++) {
		char line[16];
		snprintf(line, sizeof(line), "line %d", i);
		prompt_history_add(&history, line);
	}
	assert_int_equal(history.lines.count, PROMPT_HISTORY_MAX);
	prompt_history_done(&history);
}

static void names_answer_the_better_the_nearer(void **state)
{
	static const char *const order[] = { "web", "web-vip", "my-web", "cobweb", "w-e-b" };
	for (size_t i = 0; i + 1 < ARRAY_SIZE(order); i++)
		assert_true(fuzzy_score(order[i], "WEB") > fuzzy_score(order[i + 1], "WEB"));
	assert_true(fuzzy_score("w-e-b", "web") > FUZZY_NONE);
	assert_int_equal(fuzzy_score("bew", "web"), FUZZY_NONE);
	assert_true(fuzzy_score("web1", "web") > fuzzy_score("web10", "web"));
	assert_true(fuzzy_score("anything", "") > FUZZY_NONE);
}

static const struct menu_entry entries[] = {
	{ .label = "Move", .note = "to another node", .letter = 'm' },
	{ .label = "Stop", .note = "it is managed by nobody", .letter = 'k', .off = true },
	{ .label = "Clean up", .letter = 'c' },
};

static void a_menu_is_walked_or_chosen_by_letter(void **state)
{
	struct menu menu = { .title = "web", .entries = entries, .count = ARRAY_SIZE(entries) };
	struct surface s;
	struct key key = key_of("c");
	surface_init(&s, 40, 10, false);
	menu_draw(&menu, &s, surface_rect(&s));
	assert_int_equal(menu_key(&menu, &key), MENU_CHOSEN);
	assert_int_equal(menu.cursor, 2);
	key = key_of("k"); /* its letter, although k moves elsewhere; but it is off */
	assert_int_equal(menu_key(&menu, &key), MENU_IGNORED);
	assert_int_equal(menu.cursor, 1);
	key = key_of("Up");
	assert_int_equal(menu_key(&menu, &key), MENU_STAYS);
	key = key_of("Enter");
	assert_int_equal(menu_key(&menu, &key), MENU_CHOSEN);
	assert_int_equal(menu.cursor, 0);
	key = key_of("x");
	assert_int_equal(menu_key(&menu, &key), MENU_IGNORED);
	key = key_of("Esc");
	assert_int_equal(menu_key(&menu, &key), MENU_LEFT);
	key = (struct key){ .kind = KEY_MOUSE_CLICK, .x = menu.seen.x, .y = menu.seen.y + 2 };
	assert_int_equal(menu_key(&menu, &key), MENU_CHOSEN);
	assert_int_equal(menu.cursor, 2);
	key.x = 0;
	assert_int_equal(menu_key(&menu, &key), MENU_LEFT);
	surface_done(&s);
}

static bool menu_shows(struct menu *menu, struct surface *s, const char *text)
{
	struct bytes dump = { 0 };
	surface_clear(s);
	menu_draw(menu, s, surface_rect(s));
	surface_dump(s, &dump);
	bool found = strstr(dump.data, text) != NULL;
	bytes_done(&dump);
	return found;
}

static void a_note_that_is_cut_stands_whole_at_the_foot(void **state)
{
	struct menu menu = { .title = "web", .entries = entries, .count = ARRAY_SIZE(entries) };
	struct surface s;
	surface_init(&s, 30, 10, false);
	assert_false(menu_shows(&menu, &s, "nobody"));
	menu.cursor = 1;
	assert_true(menu_shows(&menu, &s, "it is managed by nobody"));
	surface_done(&s);
	/* Without room for it the entries go first. */
	surface_init(&s, 30, 7, false);
	assert_false(menu_shows(&menu, &s, "nobody"));
	assert_true(menu_shows(&menu, &s, "Clean up"));
	surface_done(&s);
}

static void a_page_that_is_limited_says_that_there_is_more(void **state)
{
	struct page page = { 0 };
	page_begin(&page, 12);
	page_add(&page, ROLE_TEXT, 0, "one two three four five six");
	assert_int_equal(page.count, 3);
	page_limit(&page, 3);
	assert_int_equal(page.count, 3);
	page_limit(&page, 2);
	assert_int_equal(page.count, 2);
	assert_string_equal(page.text.data + page.lines[1].text, "three four …");
	page_done(&page);
}

static void write_lines(void *user, struct page *page, bool ascii)
{
	const int *lines = user;
	(void)ascii;
	for (int i = 0; i < *lines; i++)
		page_addf(page, ROLE_TEXT, 0, "line %d", i);
}

static bool drawn(struct surface *s, struct dialog *dialog, const char *text)
{
	struct bytes dump = { 0 };
	surface_clear(s);
	dialog_draw(dialog, s, surface_rect(s));
	surface_dump(s, &dump);
	bool found = strstr(dump.data, text) != NULL;
	bytes_done(&dump);
	return found;
}

static enum dialog_result give(struct dialog *dialog, const char *name)
{
	const struct key key = key_of(name);
	return dialog_key(dialog, &key);
}

static void write_command(void *user, struct page *page, bool ascii)
{
	(void)ascii;
	page_add(page, ROLE_TEXT, 0, user);
}

/* A long command stays on one line if it fits, and then no rests of words are visible beside the box. */
static void a_dialog_is_as_wide_as_its_text(void **state)
{
	static const struct {
		const char *text;
		int width; /* of the box */
		bool alone;
	} cases[] = {
		{ "a short one", 76 + BOX_FRAME_WIDTH, false },
		{ "crm_attribute --node=controller-0 --name=standby --update=on --lifetime=forever "
		  "--quiet",
		  96 + BOX_FRAME_WIDTH, true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct dialog dialog = { .title = "x",
					 .write = write_command,
					 .user = (void *)(uintptr_t)cases[i].text };
		struct surface s;
		surface_init(&s, 124, 20, false);
		dialog_add_button(&dialog, "Cancel", false);
		for (int y = 0; y < 20; y++)
			surface_text(&s, surface_rect(&s), 0, y, -1, ROLE_TEXT, "below");
		dialog_draw(&dialog, &s, surface_rect(&s));
		struct bytes dump = { 0 };
		surface_dump(&s, &dump);
		assert_non_null(strstr(dump.data, cases[i].text));
		int side = (124 - cases[i].width) / 2;
		assert_int_equal(s.cells[10 * 124 + side].code, 0x2502);
		assert_int_equal(s.cells[10 * 124].code, cases[i].alone ? ' ' : 'b');
		assert_int_equal(s.cells[0].code, 'b');
		bytes_done(&dump);
		surface_done(&s);
		dialog_done(&dialog);
	}
}

/* Two lines that matter, and ten more. */
static void write_two_parts(void *user, struct page *page, bool ascii)
{
	struct dialog *dialog = user;
	(void)ascii;
	dialog->folds = true;
	page_add(page, ROLE_TEXT, 0, "what it does");
	dialog->second = page->count;
	for (int i = 0; dialog->whole && i < 10; i++)
		page_addf(page, ROLE_TEXT, 0, "step %d", i);
	if (!dialog->whole)
		page_add(page, ROLE_TEXT, 0, "+ show all steps");
}

/* The second part is visible if it fits, else after a key, also before a word is typed. */
static void a_long_text_folds(void **state)
{
	struct dialog dialog = { .title = "x", .write = write_two_parts, .user = &dialog };
	struct surface s;
	dialog_add_button(&dialog, "Cancel", false);
	surface_init(&s, 80, 20, false);
	assert_true(drawn(&s, &dialog, "step 9"));
	surface_done(&s);
	surface_init(&s, 80, 10, false);
	dialog_add_word(&dialog, "Type the name", "node1");
	assert_true(drawn(&s, &dialog, "+ show all steps"));
	assert_false(drawn(&s, &dialog, "step 0"));
	assert_int_equal(give(&dialog, "+"), DIALOG_STAYS);
	assert_true(drawn(&s, &dialog, "step 0"));
	assert_false(drawn(&s, &dialog, "show all steps"));
	assert_int_equal(give(&dialog, "+"), DIALOG_STAYS);
	assert_true(drawn(&s, &dialog, "what it does"));
	/* A word that is being typed gets it. */
	give(&dialog, "n");
	give(&dialog, "+");
	assert_string_equal(dialog_word(&dialog)->prompt.text, "n+");
	surface_done(&s);
	dialog_done(&dialog);
}

static void y_presses_the_yes_button(void **state)
{
	struct dialog dialog = { .title = "Stop web" };
	dialog_add_button(&dialog, "Cancel", false);
	dialog_add_yes(&dialog, "Do it", true);
	assert_int_equal(give(&dialog, "y"), DIALOG_PRESSED);
	assert_int_equal(dialog.focus, 1);
	dialog_add_word(&dialog, "Type the name:", "y");
	assert_int_equal(give(&dialog, "y"), DIALOG_STAYS);
	give(&dialog, "Tab");
	assert_int_equal(give(&dialog, "y"), DIALOG_PRESSED);
	dialog_done(&dialog);
}

static void a_dialog_is_left_confirmed_and_read(void **state)
{
	int lines = 30;
	struct dialog dialog = { .title = "Stop web", .write = write_lines, .user = &lines };
	struct surface s;
	surface_init(&s, 60, 20, false);
	dialog_add_word(&dialog, "Type the name:", "web");
	dialog_add_button(&dialog, "Cancel", false);
	dialog_add_button(&dialog, "Stop", true);
	assert_true(drawn(&s, &dialog, "line 0"));
	assert_false(drawn(&s, &dialog, "line 29"));

	/* The word has the focus; the guarded button does nothing before it is there. */
	give(&dialog, "w");
	give(&dialog, "e");
	assert_int_equal(give(&dialog, "Tab"), DIALOG_STAYS);
	assert_int_equal(dialog.focus, 0);
	give(&dialog, "Right");
	assert_int_equal(give(&dialog, "Enter"), DIALOG_GUARDED);
	assert_false(dialog_is_confirmed(&dialog));
	give(&dialog, "Shift-Tab");
	assert_int_equal(give(&dialog, "Enter"), DIALOG_PRESSED); /* Cancel */
	assert_int_equal(dialog.focus, 0);

	/* The text scrolls, whatever has the focus. */
	give(&dialog, "End");
	assert_true(drawn(&s, &dialog, "line 29"));
	give(&dialog, "Tab");
	give(&dialog, "Tab");
	give(&dialog, "b");
	assert_true(dialog_is_confirmed(&dialog));
	give(&dialog, "Backspace");
	assert_false(dialog_is_confirmed(&dialog));
	assert_int_equal(give(&dialog, "Enter"), DIALOG_MISTYPED);
	assert_string_equal(dialog_word(&dialog)->word, "web");
	give(&dialog, "b");
	assert_int_equal(give(&dialog, "Enter"), DIALOG_PRESSED); /* what waited for it */
	assert_int_equal(dialog.focus, 1);
	/* A second Enter right behind it presses nothing, but a third does. */
	assert_true(dialog.repeat_ms > 0);
	dialog.repeat_ms = INT64_MAX;
	assert_int_equal(give(&dialog, "Enter"), DIALOG_STAYS);
	assert_int_equal(give(&dialog, "Enter"), DIALOG_PRESSED);
	dialog.buttons[1].off = true;
	assert_int_equal(give(&dialog, "Enter"), DIALOG_IGNORED);
	assert_int_equal(give(&dialog, "Esc"), DIALOG_LEFT);

	/* Texts may change while it is shown. */
	lines = 1;
	dialog.title = "Stopped";
	assert_true(drawn(&s, &dialog, "Stopped"));
	assert_false(drawn(&s, &dialog, "line 1"));
	dialog_done(&dialog);
	surface_done(&s);
}

static void enter_leads_through_all_words_to_their_button(void **state)
{
	int lines = 1;
	struct dialog dialog = { .title = "Fence", .write = write_lines, .user = &lines };
	dialog_add_button(&dialog, "Cancel", false);
	dialog_add_button(&dialog, "Do it", true);
	dialog_add_word(&dialog, "Name:", "a");
	dialog_add_word(&dialog, "Sentence:", "b");
	/* Whichever is typed first. */
	give(&dialog, "Tab");
	give(&dialog, "b");
	assert_int_equal(give(&dialog, "Enter"), DIALOG_STAYS);
	assert_string_equal(dialog_word(&dialog)->word, "a");
	assert_int_equal(give(&dialog, "Enter"), DIALOG_MISTYPED);
	give(&dialog, "a");
	assert_int_equal(give(&dialog, "Enter"), DIALOG_PRESSED);
	assert_int_equal(dialog.focus, 1);
	dialog_done(&dialog);
}

static void no_size_is_too_small(void **state)
{
	int lines = 5;
	for (int width = 1; width < 90; width += 4) {
		for (int height = 1; height < 30; height += 2) {
			struct surface s;
			struct dialog dialog = { .title = "節点",
						 .write = write_lines,
						 .user = &lines };
			struct menu menu = { .title = "a long title",
					     .entries = entries,
					     .count = 3 };
			struct prompt prompt;
			surface_init(&s, width, height, height % 4 == 1);
			dialog_add_button(&dialog, "Cancel", false);
			dialog_add_word(&dialog, "Type:", "web");
			dialog_draw(&dialog, &s, surface_rect(&s));
			menu_draw(&menu, &s, surface_rect(&s));
			prompt_begin(&prompt, "a 節 that is longer than the line is wide", 0, NULL);
			prompt_draw(&prompt, &s, surface_rect(&s), 1, 0, width - 1);
			dialog_done(&dialog);
			surface_done(&s);
		}
	}
}

static void write_twelve_lines(UNUSED void *user, struct page *page, UNUSED bool ascii)
{
	for (int i = 0; i < 12; i++)
		page_addf(page, ROLE_TEXT, 0, "step %d", i);
}

static void a_dialog_says_which_key_shows_the_rest(void **state)
{
	struct dialog dialog = { .title = "x", .write = write_twelve_lines };
	struct surface s;
	dialog_add_button(&dialog, "Cancel", false);
	surface_init(&s, 80, 12, false);
	assert_true(drawn(&s, &dialog, "PgDn: 4 more lines"));
	dialog.page.top = 4;
	assert_true(drawn(&s, &dialog, "PgUp: 4 more lines"));
	surface_done(&s);
	dialog_done(&dialog);
}

static void write_late_warning(void *user, struct page *page, bool ascii)
{
	write_twelve_lines(user, page, ascii);
	page_add(page, ROLE_WARNING, 0, "quorum is at risk");
}

static void a_dialog_says_whether_a_warning_is_out_of_sight(void **state)
{
	struct dialog dialog = { .title = "x", .write = write_late_warning, .folds = true };
	struct surface s;
	dialog_add_button(&dialog, "Cancel", false);
	surface_init(&s, 80, 12, false);
	assert_true(drawn(&s, &dialog, "PgDn: 5 more lines, including a warning"));
	dialog.write = write_twelve_lines;
	assert_true(drawn(&s, &dialog, "PgDn: 4 more lines, no warnings"));
	surface_done(&s);
	dialog_done(&dialog);
}

static void a_line_does_not_break_inside_a_duration(void **state)
{
	struct page page = { 0 };
	page_begin(&page, 11);
	page_add(&page, ROLE_TEXT, 0, "down for 2m 7s, or 2 servers");
	assert_int_equal(page.count, 3);
	assert_string_equal(page.text.data + page.lines[1].text, "2m 7s, or 2");
	page_done(&page);
}

static void a_page_that_cuts_lines_continues_a_command(void **state)
{
	struct page page = { 0 };
	page_begin(&page, 16);
	page_cut(&page, true);
	page_add(&page, ROLE_TEXT, 0, "a sentence that is too long");
	page_add(&page, ROLE_COMMAND, 0, "crm_resource -C -r web -N n1");
	assert_int_equal(page.count, 3);
	assert_string_equal(page.text.data + page.lines[1].text, "crm_resource \\");
	assert_string_equal(page.text.data + page.lines[2].text, "-C -r web -N n1");
	page_add(&page, ROLE_COMMAND, 0, "grep -e 'a b c d' log");
	assert_string_equal(page.text.data + page.lines[3].text, "grep -e \\");
	assert_string_equal(page.text.data + page.lines[4].text, "'a b c d' log");
	page_done(&page);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_line_is_edited_like_a_shells),
		cmocka_unit_test(characters_are_whole_and_safe),
		cmocka_unit_test(what_was_entered_comes_back),
		cmocka_unit_test(names_answer_the_better_the_nearer),
		cmocka_unit_test(a_menu_is_walked_or_chosen_by_letter),
		cmocka_unit_test(a_note_that_is_cut_stands_whole_at_the_foot),
		cmocka_unit_test(a_page_that_is_limited_says_that_there_is_more),
		cmocka_unit_test(a_dialog_is_as_wide_as_its_text),
		cmocka_unit_test(a_long_text_folds),
		cmocka_unit_test(y_presses_the_yes_button),
		cmocka_unit_test(a_dialog_is_left_confirmed_and_read),
		cmocka_unit_test(enter_leads_through_all_words_to_their_button),
		cmocka_unit_test(no_size_is_too_small),
		cmocka_unit_test(a_dialog_says_which_key_shows_the_rest),
		cmocka_unit_test(a_dialog_says_whether_a_warning_is_out_of_sight),
		cmocka_unit_test(a_line_does_not_break_inside_a_duration),
		cmocka_unit_test(a_page_that_cuts_lines_continues_a_command),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
