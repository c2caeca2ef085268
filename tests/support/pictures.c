/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "support/pictures.h"

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/text.h"
#include "support/golden.h"
#include "support/surface_dump.h"
#include "support/test.h"

static void check(const char *name, struct bytes *dump)
{
	char path[160];
	snprintf(path, sizeof(path), "screens/%s.txt", name);
	golden_check(path, dump->data);
	bytes_done(dump);
}

void assert_golden(const char *name, const struct surface *surface)
{
	struct bytes dump = { 0 };
	surface_dump(surface, &dump);
	check(name, &dump);
}

static uint8_t first_alike(const struct theme *theme, uint8_t role)
{
	uint8_t first = 0;
	while (memcmp(&theme->styles[first], &theme->styles[role], sizeof(theme->styles[0])) != 0)
		first++;
	return first;
}

/* A role's letter and its style, in the words of a theme's file. */
static void put_style(struct bytes *out, const struct theme *theme, enum role role)
{
	static const char *const words[] = { "bold",      "dim",     "italic",
					     "underline", "reverse", "blink" };
	const struct style *style = &theme->styles[role];
	bytes_printf(out, "%c:", role_letter(role));
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		if (style->attributes & 1U << i)
			bytes_printf(out, " %s", words[i]);
	}
	if (style->foreground != THEME_DEFAULT)
		bytes_printf(out, " %d", (int)style->foreground);
	if (style->background != THEME_DEFAULT)
		bytes_printf(out, " on %d", (int)style->background);
	bytes_append_string(out, "\n");
}

void assert_golden_painted(const char *name, const struct surface *surface,
			   const struct theme *theme)
{
	struct surface painted = picture_copy(surface);
	struct bytes dump = { 0 };
	bool seen[ROLE_COUNT] = { false };
	for (int i = 0; i < painted.width * painted.height; i++) {
		painted.cells[i].role = first_alike(theme, painted.cells[i].role);
		seen[painted.cells[i].role] = true;
	}
	surface_dump(&painted, &dump);
	bytes_append_string(&dump, " styles\n");
	for (int i = 0; i < ROLE_COUNT; i++) {
		if (seen[i])
			put_style(&dump, theme, (enum role)i);
	}
	check(name, &dump);
	surface_done(&painted);
}

struct surface picture_copy(const struct surface *surface)
{
	struct surface copy;
	surface_init(&copy, surface->width, surface->height, surface->ascii);
	memcpy(copy.cells, surface->cells,
	       (size_t)(surface->width * surface->height) * sizeof(*copy.cells));
	return copy;
}

void assert_same_picture(const struct surface *before, const struct surface *after)
{
	assert_int_equal(before->width, after->width);
	assert_int_equal(before->height, after->height);
	for (int i = 0; i < after->width * after->height; i++) {
		const struct cell *a = &before->cells[i];
		const struct cell *b = &after->cells[i];
		if (a->code != b->code || a->role != b->role || a->look != b->look ||
		    memcmp(a->marks, b->marks, sizeof(a->marks)) != 0)
			fail_msg("another cell in line %d, column %d", i / after->width,
				 i % after->width);
	}
}

void assert_sound(const struct surface *s)
{
	for (int y = 0; y < s->height; y++) {
		const struct cell *row = &s->cells[y * s->width];
		assert_int_not_equal(row[0].code, 0);
		for (int x = 0; x < s->width; x++) {
			assert_false(text_code_is_unsafe(row[x].code) && row[x].code != 0);
			assert_true(!s->ascii || (row[x].code >= ' ' && row[x].code < 0x7F));
			bool wide = row[x].code != 0 && text_code_width(row[x].code) == 2;
			assert_int_equal(wide, x + 1 < s->width && row[x + 1].code == 0);
		}
	}
}
