/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/term_keys.h"

#include <stdlib.h>
#include <wchar.h>

#include "base/attr.h"
#include "base/mem.h"

#define ESCAPE_MS    25
#define SEQUENCE_MAX 32 /* of an escape sequence that terminfo does not know */

/* Terminals send either of these, by mode; terminfo knows one. */
static const struct {
	const char *sequence;
	int code;
} more_keys[] = {
	{ "\033[A", KEY_UP },   { "\033OA", KEY_UP },     { "\033[B", KEY_DOWN },
	{ "\033OB", KEY_DOWN }, { "\033[C", KEY_RIGHT },  { "\033OC", KEY_RIGHT },
	{ "\033[D", KEY_LEFT }, { "\033OD", KEY_LEFT },   { "\033[H", KEY_HOME },
	{ "\033OH", KEY_HOME }, { "\033[1~", KEY_HOME },  { "\033[7~", KEY_HOME },
	{ "\033[F", KEY_END },  { "\033OF", KEY_END },    { "\033[4~", KEY_END },
	{ "\033[8~", KEY_END }, { "\033[5~", KEY_PPAGE }, { "\033[6~", KEY_NPAGE },
	{ "\033[3~", KEY_DC },  { "\033[Z", KEY_BTAB },
};

static const struct {
	int curses;
	enum key_code kind;
} key_codes[] = {
	{ KEY_UP, KEY_ARROW_UP },       { KEY_DOWN, KEY_ARROW_DOWN }, { KEY_LEFT, KEY_ARROW_LEFT },
	{ KEY_RIGHT, KEY_ARROW_RIGHT }, { KEY_HOME, KEY_FIRST },      { KEY_END, KEY_LAST },
	{ KEY_PPAGE, KEY_PAGE_UP },     { KEY_NPAGE, KEY_PAGE_DOWN }, { KEY_BTAB, KEY_BACKTAB },
	{ KEY_BACKSPACE, KEY_ERASE },   { KEY_DC, KEY_DELETE },       { KEY_ENTER, KEY_RETURN },
};

WINDOW *term_keys_open(void)
{
	set_escdelay(ESCAPE_MS);
	for (size_t i = 0; i < ARRAY_SIZE(more_keys); i++) {
		if (key_defined(more_keys[i].sequence) <= 0)
			define_key(more_keys[i].sequence, more_keys[i].code);
	}
	WINDOW *keys = newpad(1, 1);
	if (keys == NULL)
		die("out of memory");
	keypad(keys, TRUE);
	nodelay(keys, TRUE);
	return keys;
}

void term_mouse_start(void)
{
	/* On a Linux console curses would load libgpm and wait on its socket, which no loop watches. */
	setenv("NCURSES_GPM_TERMS", "", 0);
	mouseinterval(0);
	mousemask(0, NULL);
	mousemask(BUTTON1_PRESSED | BUTTON4_PRESSED | BUTTON5_PRESSED, NULL);
}

void term_mouse_stop(void)
{
	mousemask(0, NULL);
}

/* Takes the rest of an escape sequence that terminfo does not know, or the letter of Alt and a letter:
 * read as keys they would be Esc and commands. */
static enum key_code take_sequence(WINDOW *keys, struct background_question *question)
{
	wint_t code;
	if (wget_wch(keys, &code) != OK)
		return KEY_ESCAPE;
	if (code == 033) {
		unget_wch(code);
		return KEY_ESCAPE;
	}
	if (code == ']' && background_answer_begins(question))
		return KEY_NOTHING;
	if (code == '[' || code == 'O') {
		for (int i = 0; i < SEQUENCE_MAX; i++) {
			if (wget_wch(keys, &code) != OK || (code >= 0x40 && code <= 0x7E))
				break;
		}
	}
	return KEY_OTHER;
}

static struct key key_of_mouse(void)
{
	MEVENT event;
	if (getmouse(&event) == ERR)
		return (struct key){ .kind = KEY_NOTHING };
	enum key_code kind = KEY_NOTHING;
	if (event.bstate & BUTTON1_PRESSED)
		kind = KEY_MOUSE_CLICK;
	else if (event.bstate & BUTTON4_PRESSED)
		kind = KEY_WHEEL_UP;
	else if (event.bstate & BUTTON5_PRESSED)
		kind = KEY_WHEEL_DOWN;
	return (struct key){ .kind = kind, .x = event.x, .y = event.y };
}

static struct key key_of_code(int code)
{
	if (code == KEY_MOUSE)
		return key_of_mouse();
	if (code == KEY_RESIZE)
		return (struct key){ .kind = KEY_NOTHING };
	if (code > KEY_F0 && code <= KEY_F(63))
		return (struct key){ .kind = KEY_FUNCTION, .code = (uint32_t)(code - KEY_F0) };
	for (size_t i = 0; i < ARRAY_SIZE(key_codes); i++) {
		if (key_codes[i].curses == code)
			return (struct key){ .kind = key_codes[i].kind };
	}
	return (struct key){ .kind = KEY_OTHER };
}

static struct key key_of_char(WINDOW *keys, struct background_question *question, wint_t code)
{
	switch (code) {
	case '\r':
	case '\n': return (struct key){ .kind = KEY_RETURN };
	case '\t': return (struct key){ .kind = KEY_TAB };
	case '\b':
	case 0x7F: return (struct key){ .kind = KEY_ERASE };
	case 033: return (struct key){ .kind = take_sequence(keys, question) };
	default: return (struct key){ .kind = KEY_CHAR, .code = (uint32_t)code };
	}
}

/* Whether what was read belongs to the answer. Where it shows that there is none, what was taken is read again. */
static bool take_answer(struct background_question *question, int rc, wint_t code)
{
	if (!question->reading)
		return false;
	if (rc == KEY_CODE_YES) {
		question->reading = false;
		return false;
	}
	enum background_part part = background_answer_read(question, (uint32_t)code);
	if (part != GROUND_KEYS)
		return part == GROUND_TAKEN;
	unget_wch((wchar_t)code);
	while (question->len > 0)
		unget_wch((wchar_t)question->text[--question->len]);
	return true;
}

bool term_keys_read(WINDOW *keys, struct background_question *question, struct key *out)
{
	struct key key = { .kind = KEY_NOTHING };
	while (key.kind == KEY_NOTHING) {
		wint_t code;
		int rc = wget_wch(keys, &code);
		if (rc == ERR)
			return false;
		if (take_answer(question, rc, code))
			continue;
		key = rc == KEY_CODE_YES ? key_of_code((int)code)
					 : key_of_char(keys, question, code);
	}
	*out = key;
	return true;
}
