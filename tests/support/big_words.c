/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/big_words.h"

#include <string.h>

#include "base/bytes.h"
#include "ui/bigfont.h"

/* Dots between two letters of a word, between two words at least, and between two texts. */
#define LETTER_GAP 1
#define WORD_GAP   3
#define TEXT_GAP   7

struct big_letter {
	char code;
	int columns; /* of a dot */
	int before; /* empty dots in its own box */
	int after;
};

static bool big_words_is_set(const struct surface *surface, int x, int half)
{
	if (x >= surface->width || half >= 2 * surface->height)
		return false;
	const uint32_t code = surface->cells[half / 2 * surface->width + x].code;
	return code == (surface->ascii ? '#' : 0x2588) || code == (half % 2 == 0 ? 0x2580 : 0x2584);
}

static bool big_words_has_dots(const struct surface *surface, struct rect halves)
{
	for (int i = 0; i < halves.width * halves.height; i++) {
		if (big_words_is_set(surface, halves.x + i % halves.width,
				     halves.y + i / halves.width))
			return true;
	}
	return false;
}

static bool big_words_matches(const struct surface *surface, struct rect box,
			      const char *const *rows, struct big_letter *letter)
{
	const int width = (int)strlen(rows[0]);
	letter->before = letter->after = width;
	for (int i = 0; i < width * BIGFONT_HEIGHT; i++) {
		const int x = i % width;
		if (rows[i / width][x] != ' ' && x < letter->before)
			letter->before = x;
		if (rows[i / width][x] != ' ' && width - 1 - x < letter->after)
			letter->after = width - 1 - x;
	}
	const int dots = width - letter->before - letter->after;
	const int halves = box.height / BIGFONT_HEIGHT;
	if (dots <= 0 || box.width % dots != 0 || box.height % BIGFONT_HEIGHT != 0)
		return false;
	letter->columns = box.width / dots;
	for (int i = 0; i < box.width * box.height; i++) {
		const int x = i % box.width;
		const int y = i / box.width;
		if (big_words_is_set(surface, box.x + x, box.y + y) !=
		    (rows[y / halves][letter->before + x / letter->columns] != ' '))
			return false;
	}
	return letter->columns <= halves;
}

static struct big_letter big_words_find(const struct surface *surface, struct rect box)
{
	for (uint32_t i = 0; i < 2 * '`'; i++) {
		struct big_letter letter = { .code = (char)(i % '`') };
		const char *const *rows = bigfont_letter(i % '`', i < '`');
		if (rows != NULL && big_words_matches(surface, box, rows, &letter))
			return letter;
	}
	return (struct big_letter){ .code = '~', .columns = 1 };
}

static void big_words_read_row(const struct surface *surface, int top, int height,
			       struct bytes *out)
{
	int end = -1; /* of the last letter's box */
	for (int x = 0; x < surface->width; x++) {
		struct rect box = { x, top, 0, height };
		while (big_words_has_dots(surface, (struct rect){ x + box.width, top, 1, height }))
			box.width++;
		if (box.width == 0)
			continue;
		const struct big_letter letter = big_words_find(surface, box);
		const int gap = end < 0 ? LETTER_GAP : (x - end) / letter.columns - letter.before;
		bytes_printf(out, "%s%c",
			     gap >= TEXT_GAP   ? " | "
			     : gap >= WORD_GAP ? " "
					       : "",
			     letter.code);
		x += box.width;
		end = x + letter.after * letter.columns;
	}
	bytes_printf(out, "\n");
}

const char *big_words_read(const struct surface *surface, struct arena *arena)
{
	struct bytes out = { 0 };
	bytes_printf(&out, "\n");
	for (int top = 0; top < 2 * surface->height; top++) {
		int height = 0;
		while (big_words_has_dots(surface,
					  (struct rect){ 0, top + height, surface->width, 1 }))
			height++;
		/* Plain text may have a "#". */
		if (height > 2)
			big_words_read_row(surface, top, height, &out);
		top += height;
	}
	return arena_take(arena, &out);
}
