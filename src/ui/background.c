/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Queries the terminal's background color, and picks the reply out of the keyboard input. */

#include "ui/background.h"

#include <stdlib.h>
#include <string.h>

#include "base/text.h"

static const char prefix[] = "11;";

#define PREFIX_LEN (sizeof(prefix) - 1)
#define ESCAPE     0x1B
#define BELL       0x07
#define STRING_END 0x9C

bool background_answer_begins(struct background_question *question)
{
	question->reading = question->asked;
	question->ending = false;
	question->len = 0;
	return question->reading;
}

/* Parses one to four hexadecimal digits as a value from 0 to 255. False if there are none. */
static bool background_part_parse(const char **text, int *out)
{
	char *end;
	size_t digits = strspn(*text, "0123456789abcdefABCDEF");
	if (digits < 1 || digits > 4)
		return false;
	unsigned long value = strtoul(*text, &end, 16);
	*out = (int)(value * 255 / ((1UL << 4 * digits) - 1));
	*text = end + (*end == '/');
	return true;
}

/* "rgb:ffff/ffff/ffff", "rgba:…/ffff" */
static enum ground background_parse(const char *text)
{
	int part[3];
	const char *at = strchr(text, ':');
	if (!text_has_prefix(text, "rgb") || at == NULL)
		return GROUND_UNKNOWN;
	at++;
	for (int i = 0; i < 3; i++) {
		if (!background_part_parse(&at, &part[i]))
			return GROUND_UNKNOWN;
	}
	theme_color color = THEME_RGB | part[0] << 16 | part[1] << 8 | part[2];
	const theme_color black = THEME_RGB;
	const theme_color white = THEME_RGB | 0xFFFFFF;
	return color_contrast(color, black) > color_contrast(color, white) ? GROUND_LIGHT
									   : GROUND_DARK;
}

static void background_finish(struct background_question *question)
{
	question->text[question->len] = '\0';
	question->ground = background_parse(question->text + PREFIX_LEN);
	question->asked = false;
	question->reading = false;
}

enum background_part background_answer_read(struct background_question *question, uint32_t code)
{
	bool begun = question->len >= PREFIX_LEN;
	if (question->ending) {
		question->ending = false;
		background_finish(question);
		return code == '\\' ? GROUND_TAKEN : GROUND_KEY;
	}
	if (begun && code == ESCAPE) {
		question->ending = true;
		return GROUND_TAKEN;
	}
	if (begun && (code == BELL || code == STRING_END)) {
		background_finish(question);
		return GROUND_TAKEN;
	}
	bool fits = begun ? code < 0x7F && strchr("rgba:/0123456789cdefABCDEF", (int)code) != NULL
			  : code == (unsigned char)prefix[question->len];
	if (fits && question->len + 1 < sizeof(question->text)) {
		question->text[question->len++] = (char)code;
		return GROUND_TAKEN;
	}
	question->reading = false;
	return begun ? GROUND_KEY : GROUND_KEYS;
}
