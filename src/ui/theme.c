/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/theme.h"

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/num.h"

#define WORD_SIZE 32

static const char *const color_names[] = { "black", "red",     "green", "yellow",
					   "blue",  "magenta", "cyan",  "white" };

static const struct {
	const char *name;
	enum style_attribute attribute;
} attribute_names[] = {
	{ "bold", STYLE_BOLD },           { "dim", STYLE_DIM },         { "italic", STYLE_ITALIC },
	{ "underline", STYLE_UNDERLINE }, { "reverse", STYLE_REVERSE }, { "blink", STYLE_BLINK },
};

#define STYLE(f, b, a) \
	{ \
		.foreground = (f), .background = (b), .attributes = (a) \
	}

/* States have the terminal's own first colours, so that they look the same with 8, 16 and 256 and keep
 * to the palette that the person chose; greys, bars and what must be read whatever the palette is are of the 256. Cyan is for
 * what can be pressed or typed, and for nothing else. */
enum {
	NONE = THEME_DEFAULT,
	GREEN = 2,
	YELLOW = 3,
	CYAN = 6,
	PURPLE = 13,
	BLACK = 16,
	DARK_RED = 124,
	WHITE = 231,
	GREY = 245,
	FAINT = 240,
	BAR = 236,
	DARK = 238,
	SILVER = 250,
	RED = 203,
	BLUE = 111,
	STEEL = 68,
	SLATE = 60,
};

const struct theme theme_default = {
	.name = "default",
	.styles = {
		[ROLE_TEXT] = STYLE(NONE, NONE, 0),
		[ROLE_DIM] = STYLE(GREY, NONE, 0),
		[ROLE_STRONG] = STYLE(NONE, NONE, STYLE_BOLD),
		[ROLE_TITLE] = STYLE(WHITE, BAR, 0),
		[ROLE_TAB] = STYLE(GREY, NONE, 0),
		[ROLE_TAB_ACTIVE] = STYLE(BLACK, SILVER, STYLE_BOLD),
		[ROLE_HEADING] = STYLE(GREY, NONE, STYLE_BOLD),
		[ROLE_SECTION] = STYLE(NONE, NONE, STYLE_BOLD),
		[ROLE_BORDER] = STYLE(FAINT, NONE, 0),
		[ROLE_SELECTED] = STYLE(WHITE, DARK, 0),
		[ROLE_KEY] = STYLE(CYAN, NONE, STYLE_BOLD),
		[ROLE_KEY_TEXT] = STYLE(GREY, NONE, 0),
		[ROLE_COMMAND] = STYLE(CYAN, BAR, STYLE_BOLD),
		[ROLE_OK] = STYLE(GREEN, NONE, 0),
		[ROLE_INFO] = STYLE(BLUE, NONE, 0),
		[ROLE_WARNING] = STYLE(YELLOW, NONE, STYLE_BOLD),
		[ROLE_CRITICAL] = STYLE(WHITE, DARK_RED, STYLE_BOLD),
		[ROLE_CRITICAL_TEXT] = STYLE(RED, NONE, STYLE_BOLD),
		[ROLE_UNKNOWN] = STYLE(PURPLE, NONE, STYLE_BOLD),
		[ROLE_OFF] = STYLE(GREY, NONE, 0),
		[ROLE_STALE] = STYLE(PURPLE, NONE, STYLE_BOLD),
		[ROLE_BANNER_WARNING] = STYLE(BLACK, 214, STYLE_BOLD),
		[ROLE_BANNER_CRITICAL] = STYLE(WHITE, DARK_RED, STYLE_BOLD),
		[ROLE_BANNER_OK] = STYLE(GREEN, NONE, STYLE_BOLD),
		[ROLE_DEMO] = STYLE(WHITE, SLATE, STYLE_BOLD),
		[ROLE_PAST] = STYLE(WHITE, 91, STYLE_BOLD),
		[ROLE_CHANGED] = STYLE(NONE, NONE, STYLE_UNDERLINE),
		[ROLE_BAR] = STYLE(STEEL, NONE, 0),
		[ROLE_BAR_EMPTY] = STYLE(FAINT, NONE, 0),
		[ROLE_MATCH] = STYLE(BLACK, 186, 0),
	},
};

/* For a light terminal: colours of the 256, on white. */
const struct theme theme_light = {
	.name = "light",
	.styles = {
		[ROLE_TEXT] = STYLE(235, 231, 0),
		[ROLE_DIM] = STYLE(242, 231, 0),
		[ROLE_STRONG] = STYLE(16, 231, STYLE_BOLD),
		[ROLE_TITLE] = STYLE(231, 238, 0),
		[ROLE_TAB] = STYLE(242, 231, 0),
		[ROLE_TAB_ACTIVE] = STYLE(16, 250, STYLE_BOLD),
		[ROLE_HEADING] = STYLE(242, 231, STYLE_BOLD),
		[ROLE_SECTION] = STYLE(16, 231, STYLE_BOLD),
		[ROLE_BORDER] = STYLE(250, 231, 0),
		[ROLE_SELECTED] = STYLE(16, 189, 0),
		[ROLE_KEY] = STYLE(25, 231, STYLE_BOLD),
		[ROLE_KEY_TEXT] = STYLE(242, 231, 0),
		[ROLE_COMMAND] = STYLE(25, 254, STYLE_BOLD),
		[ROLE_OK] = STYLE(23, 231, 0),
		[ROLE_INFO] = STYLE(60, 231, 0),
		[ROLE_WARNING] = STYLE(94, 231, STYLE_BOLD),
		[ROLE_CRITICAL] = STYLE(231, 124, STYLE_BOLD),
		[ROLE_CRITICAL_TEXT] = STYLE(124, 231, STYLE_BOLD),
		[ROLE_UNKNOWN] = STYLE(127, 231, STYLE_BOLD),
		[ROLE_OFF] = STYLE(242, 231, 0),
		[ROLE_STALE] = STYLE(127, 231, STYLE_BOLD),
		[ROLE_BANNER_WARNING] = STYLE(16, 214, STYLE_BOLD),
		[ROLE_BANNER_CRITICAL] = STYLE(231, 124, STYLE_BOLD),
		[ROLE_BANNER_OK] = STYLE(23, 231, STYLE_BOLD),
		[ROLE_DEMO] = STYLE(231, 60, STYLE_BOLD),
		[ROLE_PAST] = STYLE(231, 91, STYLE_BOLD),
		[ROLE_CHANGED] = STYLE(235, 231, STYLE_UNDERLINE),
		[ROLE_BAR] = STYLE(60, 231, 0),
		[ROLE_BAR_EMPTY] = STYLE(250, 231, 0),
		[ROLE_MATCH] = STYLE(16, 222, 0),
	},
};

const struct theme theme_mono = {
	.name = "mono",
	.styles = {
		[ROLE_TEXT] = STYLE(NONE, NONE, 0),
		[ROLE_DIM] = STYLE(NONE, NONE, STYLE_DIM),
		[ROLE_STRONG] = STYLE(NONE, NONE, STYLE_BOLD),
		[ROLE_TITLE] = STYLE(NONE, NONE, STYLE_BOLD),
		[ROLE_TAB] = STYLE(NONE, NONE, 0),
		[ROLE_TAB_ACTIVE] = STYLE(NONE, NONE, STYLE_BOLD | STYLE_REVERSE),
		[ROLE_HEADING] = STYLE(NONE, NONE, STYLE_UNDERLINE),
		[ROLE_SECTION] = STYLE(NONE, NONE, STYLE_BOLD),
		[ROLE_BORDER] = STYLE(NONE, NONE, STYLE_DIM),
		[ROLE_SELECTED] = STYLE(NONE, NONE, STYLE_UNDERLINE),
		[ROLE_KEY] = STYLE(NONE, NONE, STYLE_BOLD | STYLE_UNDERLINE),
		[ROLE_KEY_TEXT] = STYLE(NONE, NONE, 0),
		[ROLE_COMMAND] = STYLE(NONE, NONE, STYLE_BOLD | STYLE_UNDERLINE),
		[ROLE_OK] = STYLE(NONE, NONE, 0),
		[ROLE_INFO] = STYLE(NONE, NONE, 0),
		[ROLE_WARNING] = STYLE(NONE, NONE, STYLE_BOLD),
		[ROLE_CRITICAL] = STYLE(NONE, NONE, STYLE_BOLD | STYLE_REVERSE),
		[ROLE_CRITICAL_TEXT] = STYLE(NONE, NONE, STYLE_BOLD),
		[ROLE_UNKNOWN] = STYLE(NONE, NONE, STYLE_BOLD),
		[ROLE_OFF] = STYLE(NONE, NONE, STYLE_DIM),
		[ROLE_STALE] = STYLE(NONE, NONE, STYLE_BOLD | STYLE_UNDERLINE),
		[ROLE_BANNER_WARNING] = STYLE(NONE, NONE, STYLE_BOLD | STYLE_UNDERLINE),
		[ROLE_BANNER_CRITICAL] = STYLE(NONE, NONE, STYLE_BOLD | STYLE_REVERSE),
		[ROLE_BANNER_OK] = STYLE(NONE, NONE, STYLE_BOLD),
		[ROLE_DEMO] = STYLE(NONE, NONE, STYLE_BOLD | STYLE_UNDERLINE),
		[ROLE_PAST] = STYLE(NONE, NONE, STYLE_BOLD | STYLE_REVERSE),
		[ROLE_CHANGED] = STYLE(NONE, NONE, STYLE_BOLD),
		[ROLE_BAR] = STYLE(NONE, NONE, STYLE_BOLD),
		[ROLE_BAR_EMPTY] = STYLE(NONE, NONE, STYLE_DIM),
		[ROLE_MATCH] = STYLE(NONE, NONE, STYLE_BOLD | STYLE_UNDERLINE),
	},
};

static bool rgb_parse(const char *word, theme_color *out)
{
	theme_color value = 0;
	if (word[0] != '#' || strlen(word) != 7)
		return false;
	for (int i = 1; i < 7; i++) {
		int digit = num_hex(word[i]);
		if (digit < 0)
			return false;
		value = value << 4 | digit;
	}
	*out = THEME_RGB | value;
	return true;
}

static bool color_parse(const char *word, theme_color *out)
{
	int64_t number;
	const char *name = word;
	theme_color base = 0;
	if (strcmp(word, "default") == 0) {
		*out = THEME_DEFAULT;
		return true;
	}
	if (num_i64(word, 0, 255, &number)) {
		*out = (theme_color)number;
		return true;
	}
	if (strncmp(word, "bright-", 7) == 0) {
		name += 7;
		base = 8;
	}
	for (size_t i = 0; i < ARRAY_SIZE(color_names); i++) {
		if (strcmp(name, color_names[i]) == 0) {
			*out = base + (theme_color)i;
			return true;
		}
	}
	return rgb_parse(word, out);
}

static bool attribute_parse(const char *word, unsigned *attributes)
{
	for (size_t i = 0; i < ARRAY_SIZE(attribute_names); i++) {
		if (strcmp(word, attribute_names[i].name) == 0) {
			*attributes |= attribute_names[i].attribute;
			return true;
		}
	}
	return false;
}

/* Copies the next word of `*text` and moves behind it. False at the end; a word that is too long to be
 * one is cut, and so is no colour's name. */
static bool next_word(const char **text, char word[static WORD_SIZE])
{
	const char *begin = *text + strspn(*text, " \t");
	size_t len = strcspn(begin, " \t");
	*text = begin + len;
	snprintf(word, WORD_SIZE, "%.*s", (int)(len < WORD_SIZE ? len : WORD_SIZE - 1), begin);
	return len > 0;
}

bool style_parse(const char *text, struct style *out, struct error *err)
{
	struct style style = STYLE(THEME_DEFAULT, THEME_DEFAULT, 0);
	bool has_foreground = false;
	bool has_background = false;
	char word[WORD_SIZE];
	while (next_word(&text, word)) {
		bool on = strcmp(word, "on") == 0;
		if (!on && attribute_parse(word, &style.attributes))
			continue;
		if (on && !next_word(&text, word))
			return error_set(err, "expected a color after \"on\"");
		if (!color_parse(word, on ? &style.background : &style.foreground))
			return error_set(err,
					 "expected %s (a name, 0 to 255 or #rrggbb), found \"%s\"",
					 on ? "a color" : "an attribute or a color", word);
		bool *had = on ? &has_background : &has_foreground;
		if (*had)
			return error_set(err, "expected one %s color, found a second: \"%s\"",
					 on ? "background" : "foreground", word);
		*had = true;
	}
	*out = style;
	return true;
}

struct style style_reduce(struct style style, int colors, bool rgb)
{
	if (colors < 8)
		return (struct style)STYLE(THEME_DEFAULT, THEME_DEFAULT, style.attributes);
	style.background = color_reduce_ground(style.background, colors, rgb);
	style.foreground = color_reduce_text(style.foreground, colors, rgb, style.background);
	if (colors >= 16)
		return style;

	/* Eight colours: bold is the bright half, and bright black would be black on black. */
	if (style.background >= 8)
		style.background -= 8;
	if (style.foreground == 8)
		style.foreground = style.background == THEME_DEFAULT ? THEME_DEFAULT : 7;
	if (style.foreground > 8) {
		style.foreground -= 8;
		style.attributes |= STYLE_BOLD;
	}
	return style;
}

struct style style_on(struct style style, struct style ground)
{
	if (style.foreground == THEME_DEFAULT)
		style.foreground = ground.foreground;
	if (style.background == THEME_DEFAULT)
		style.background = ground.background;
	return style;
}

enum ground ground_of_colorfgbg(const char *text)
{
	int64_t index;
	const char *last = text == NULL ? NULL : strrchr(text, ';');
	/* White and the bright colours but "bright black"; "default" says nothing. */
	if (last == NULL || !num_i64(last + 1, 0, 15, &index))
		return GROUND_UNKNOWN;
	return index == 7 || index > 8 ? GROUND_LIGHT : GROUND_DARK;
}

void theme_settle(struct theme *theme, enum ground ground)
{
	static const struct style dark = STYLE(252, 234, 0);
	if (memcmp(theme->styles, theme_default.styles, sizeof(theme->styles)) != 0)
		return;
	if (ground == GROUND_LIGHT)
		memcpy(theme->styles, theme_light.styles, sizeof(theme->styles));
	for (int i = 0; i < ROLE_COUNT && ground == GROUND_UNKNOWN; i++)
		theme->styles[i] = style_on(theme->styles[i], dark);
}

/* Whether letters of this colour can be read among ordinary text; the terminal's own ground is taken for a dark one. */
static bool is_letter_color(theme_color color, const struct style *text)
{
	theme_color ground = text->background == THEME_DEFAULT ? BLACK : text->background;
	return color != THEME_DEFAULT && color_contrast(color, ground) >= COLOR_CONTRAST_TEXT;
}

void theme_complete(struct theme *theme, const bool told[ROLE_COUNT])
{
	const struct style *text = &theme->styles[ROLE_TEXT];
	const struct style *sign = &theme->styles[ROLE_CRITICAL];
	struct style *words = &theme->styles[ROLE_CRITICAL_TEXT];
	if (!told[ROLE_COMMAND] && told[ROLE_KEY])
		theme->styles[ROLE_COMMAND] = theme->styles[ROLE_KEY];
	if (told[ROLE_CRITICAL_TEXT])
		return;
	/* A sign that is not filled has the colour of its words; of a filled one they take the ground, where that can be read. */
	if (told[ROLE_CRITICAL] && sign->background == text->background)
		*words = *sign;
	else if (told[ROLE_CRITICAL] && is_letter_color(sign->background, text))
		words->foreground = sign->background;
	else if (words->foreground != THEME_DEFAULT && !is_letter_color(words->foreground, text))
		words->foreground = text->foreground;
}

struct style theme_selected(const struct theme *theme, enum role role)
{
	const struct style *row = &theme->styles[ROLE_SELECTED];
	const struct style *text = &theme->styles[ROLE_TEXT];
	struct style style = theme->styles[role];
	if (style.background != text->background || style.attributes & STYLE_REVERSE)
		return style;
	bool is_read = style.foreground != text->foreground && style.foreground != THEME_DEFAULT &&
		       (row->background == THEME_DEFAULT ||
			color_contrast(style.foreground, row->background) >= COLOR_CONTRAST_TEXT);
	style.background = row->background;
	if (!is_read)
		style.foreground = row->foreground;
	style.attributes |= row->attributes;
	return style;
}
