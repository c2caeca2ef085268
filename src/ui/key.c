/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/key.h"

#include <stdio.h>
#include <string.h>

#include "base/num.h"
#include "base/same.h"
#include "base/text.h"

#define FUNCTION_KEYS 63 /* as many as terminfo can name */

static const char *const names[KEY_CODE_COUNT] = {
	[KEY_NOTHING] = "no key",
	[KEY_OTHER] = "this key",
	[KEY_RETURN] = "Enter",
	[KEY_ESCAPE] = "Esc",
	[KEY_TAB] = "Tab",
	[KEY_BACKTAB] = "Shift-Tab",
	[KEY_ERASE] = "Backspace",
	[KEY_DELETE] = "Del",
	[KEY_ARROW_UP] = "Up",
	[KEY_ARROW_DOWN] = "Down",
	[KEY_ARROW_LEFT] = "Left",
	[KEY_ARROW_RIGHT] = "Right",
	[KEY_FIRST] = "Home",
	[KEY_LAST] = "End",
	[KEY_PAGE_UP] = "PgUp",
	[KEY_PAGE_DOWN] = "PgDn",
	[KEY_MOUSE_CLICK] = "Click",
	[KEY_WHEEL_UP] = "Wheel-Up",
	[KEY_WHEEL_DOWN] = "Wheel-Down",
};

const char *key_label(const struct key *key, char *buffer, size_t size)
{
	if (key->kind == KEY_FUNCTION) {
		snprintf(buffer, size, "F%u", (unsigned)key->code);
	} else if (key->kind != KEY_CHAR) {
		snprintf(buffer, size, "%s", names[key->kind]);
	} else if (key->code == ' ') {
		snprintf(buffer, size, "Space");
	} else if (key->code < 0x20) {
		snprintf(buffer, size, "Ctrl-%c", (char)(key->code + '@'));
	} else {
		char utf8[4 + 1] = { 0 };
		text_encode(text_clean_code(key->code), utf8);
		snprintf(buffer, size, "%s", utf8);
	}
	return buffer;
}

bool key_parse(const char *name, struct key *out)
{
	struct key key = { 0 };
	uint32_t code;
	int64_t number;
	size_t bytes = text_next(name, &code);
	if (bytes == 0)
		return false;

	if (name[bytes] == '\0' && code > ' ' && !text_code_is_unsafe(code)) {
		key = (struct key){ .kind = KEY_CHAR, .code = code };
	} else if (strcmp(name, "Space") == 0) {
		key = (struct key){ .kind = KEY_CHAR, .code = ' ' };
	} else if (text_has_prefix(name, "Ctrl-") && name[5] >= 'A' && name[5] <= '_' &&
		   name[6] == '\0') {
		key = (struct key){ .kind = KEY_CHAR, .code = (uint32_t)(name[5] - '@') };
	} else if (name[0] == 'F' && num_i64(name + 1, 1, FUNCTION_KEYS, &number)) {
		key = (struct key){ .kind = KEY_FUNCTION, .code = (uint32_t)number };
	} else {
		for (int i = KEY_OTHER + 1; i < KEY_CODE_COUNT; i++) {
			if (same_text(name, names[i]))
				key.kind = (enum key_code)i;
		}
	}
	if (key.kind == KEY_NOTHING)
		return false;
	*out = key;
	return true;
}
