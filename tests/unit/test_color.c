/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The themes of themes/ can be read, and their states told apart: computed, not looked at. */

#include <math.h>
#include <stdio.h>
#include <stdlib.h>

#include "base/attr.h"
#include "config/theme_file.h"
#include "support/test.h"
#include "ui/theme.h"

#define BLACK ((theme_color)16)
#define WHITE ((theme_color)231)

/* Each theme with colours, and the least contrast of its texts. The first eight colours of `default` come from the
 * terminal's palette, so only xterm's are tested. */
static const struct {
	const char *name;
	double least;
} themes[] = {
	{ "default", COLOR_CONTRAST_TEXT },    { "dark", COLOR_CONTRAST_TEXT },
	{ "light", COLOR_CONTRAST_TEXT },      { "contrast", COLOR_CONTRAST_GRAVE },
	{ "colorblind", COLOR_CONTRAST_TEXT }, { "colorblind-light", COLOR_CONTRAST_TEXT },
};

static void read_theme(const char *name, struct theme *theme)
{
	char path[512];
	struct error err = { "" };
	snprintf(path, sizeof(path), "%s/themes/%s.theme", getenv("HOLTER_SRCDIR"), name);
	if (!theme_file_read(path, theme, &err))
		fail_msg("%s", err.text);
}

/* As a terminal with so many colours shows it on black. */
static struct style on_black(struct style style, int colors)
{
	const struct style terminal = { .foreground = 7, .background = 0 };
	style = style_on(style_reduce(style, colors, false), terminal);
	if (style.attributes & STYLE_REVERSE) {
		theme_color swapped = style.foreground;
		style.foreground = style.background;
		style.background = swapped;
	}
	return style;
}

static struct style shown(const struct theme *theme, enum role role, int colors)
{
	return on_black(theme->styles[role], colors);
}

static void contrast_is_as_wcag_has_it(void **state)
{
	assert_float_equal(color_contrast(BLACK, WHITE), 21, 0.001);
	assert_float_equal(color_contrast(WHITE, BLACK), 21, 0.001);
	assert_float_equal(color_contrast(WHITE, WHITE), 1, 0.001);
	assert_float_equal(color_contrast(THEME_RGB | 0x767676, WHITE), 4.54, 0.005);
	assert_float_equal(color_contrast(THEME_RGB | 0xff0000, WHITE), 3.998, 0.005);
}

/* Each role of a theme, in a row that is selected or not. */
static void assert_read(const char *name, const struct theme *theme, bool selected, double least)
{
	for (int r = 0; r < ROLE_COUNT; r++) {
		enum role role = (enum role)r;
		struct style style =
			on_black(selected ? theme_selected(theme, role) : theme->styles[role], 256);
		double contrast = color_contrast(style.foreground, style.background);
		/* Lines and the empty part of a bar say nothing themselves, but are seen. */
		bool is_line = role == ROLE_BORDER || role == ROLE_BAR_EMPTY;
		bool is_grave = role == ROLE_CRITICAL || role == ROLE_BANNER_CRITICAL;
		if (contrast < (is_line ? 1.8 : is_grave ? COLOR_CONTRAST_GRAVE : least))
			fail_msg("%s: %s has a contrast of %.2f%s", name, role_name(role), contrast,
				 selected ? " in the selected row" : "");
	}
}

static void every_text_can_be_read(void **state)
{
	for (size_t t = 0; t < ARRAY_SIZE(themes); t++) {
		struct theme theme;
		read_theme(themes[t].name, &theme);
		assert_read(themes[t].name, &theme, false, themes[t].least);
		assert_read(themes[t].name, &theme, true, COLOR_CONTRAST_TEXT);
	}
}

/* For each background of the terminal, and for an unknown one. */
static void the_default_can_be_read_on_every_ground(void **state)
{
	for (int ground = GROUND_UNKNOWN; ground <= GROUND_LIGHT; ground++) {
		struct theme theme = theme_default;
		theme_settle(&theme, (enum ground)ground);
		assert_read("default", &theme, false, COLOR_CONTRAST_TEXT);
		/* Only on a dark ground it relies on the terminal's. */
		for (int r = 0; r < ROLE_COUNT; r++)
			assert_true(ground == GROUND_DARK ||
				    theme.styles[r].background != THEME_DEFAULT);
	}
}

/* People who confuse colours must recognise a critical problem, too. */
static void critical_text_has_a_background_of_its_own(void **state)
{
	for (size_t t = 0; t < ARRAY_SIZE(themes); t++) {
		struct theme theme;
		read_theme(themes[t].name, &theme);
		theme_color ground = shown(&theme, ROLE_TEXT, 256).background;
		assert_int_not_equal(shown(&theme, ROLE_CRITICAL, 256).background, ground);
		assert_int_equal(shown(&theme, ROLE_WARNING, 256).background, ground);
		assert_int_equal(shown(&theme, ROLE_OK, 256).background, ground);
		/* In the selected row, too. */
		assert_int_equal(theme_selected(&theme, ROLE_CRITICAL).background,
				 theme.styles[ROLE_CRITICAL].background);
	}
}

/* With sixteen colours a theme with a ground of its own is still read; eight are these with bold. */
static void sixteen_colours_can_be_read(void **state)
{
	for (size_t t = 0; t < ARRAY_SIZE(themes); t++) {
		struct theme theme;
		read_theme(themes[t].name, &theme);
		for (int r = 0; r < ROLE_COUNT; r++) {
			struct style style = shown(&theme, (enum role)r, 16);
			double contrast = color_contrast(style.foreground, style.background);
			if (contrast < COLOR_CONTRAST_MIN && r != ROLE_BORDER &&
			    r != ROLE_BAR_EMPTY)
				fail_msg("%s: %s has a contrast of %.2f with 16 colours",
					 themes[t].name, role_name((enum role)r), contrast);
		}
	}
}

struct vector {
	double v[3];
};

static double linear(int level)
{
	double part = level / 255.0;
	return part <= 0.04045 ? part / 12.92 : pow((part + 0.055) / 1.055, 2.4);
}

static struct vector multiply(const double m[3][3], struct vector a)
{
	struct vector out;
	for (int i = 0; i < 3; i++)
		out.v[i] = m[i][0] * a.v[0] + m[i][1] * a.v[1] + m[i][2] * a.v[2];
	return out;
}

static double cube_root_part(double t)
{
	return t > 216.0 / 24389.0 ? cbrt(t) : (24389.0 / 27.0 * t + 16.0) / 116.0;
}

/* CIE L*a*b* of linear sRGB under D65. */
static struct vector lab(struct vector rgb)
{
	static const double xyz[3][3] = { { 0.4124, 0.3576, 0.1805 },
					  { 0.2126, 0.7152, 0.0722 },
					  { 0.0193, 0.1192, 0.9505 } };
	static const double white[3] = { 0.9505, 1.0, 1.089 };
	for (int i = 0; i < 3; i++)
		rgb.v[i] = rgb.v[i] < 0 ? 0 : rgb.v[i] > 1 ? 1 : rgb.v[i];
	struct vector c = multiply(xyz, rgb);
	for (int i = 0; i < 3; i++)
		c.v[i] = cube_root_part(c.v[i] / white[i]);
	return (struct vector){ { 116 * c.v[1] - 16, 500 * (c.v[0] - c.v[1]),
				  200 * (c.v[1] - c.v[2]) } };
}

/* Machado, Oliveira and Fernandes 2009, severity 1, on linear RGB. */
static const struct {
	const char *name;
	double matrix[3][3];
} eyes[] = {
	{ "normal sight", { { 1, 0, 0 }, { 0, 1, 0 }, { 0, 0, 1 } } },
	{ "protanopia",
	  { { 0.152286, 1.052583, -0.204868 },
	    { 0.114503, 0.786281, 0.099216 },
	    { -0.003882, -0.048116, 1.051998 } } },
	{ "deuteranopia",
	  { { 0.367322, 0.860646, -0.227968 },
	    { 0.280085, 0.672501, 0.047413 },
	    { -0.011820, 0.042940, 0.968881 } } },
	{ "tritanopia",
	  { { 1.255528, -0.076749, -0.178779 },
	    { -0.078411, 0.930809, 0.147602 },
	    { 0.004733, 0.691367, 0.303900 } } },
};

/* How unlike two colours are to an eye: 2 is just seen side by side, 20 is plainly another colour. */
static double difference(theme_color a, theme_color b, const double eye[3][3])
{
	struct rgb x = color_rgb(a);
	struct rgb y = color_rgb(b);
	struct vector p = { { linear(x.red), linear(x.green), linear(x.blue) } };
	struct vector q = { { linear(y.red), linear(y.green), linear(y.blue) } };
	p = lab(multiply(eye, p));
	q = lab(multiply(eye, q));
	return sqrt(pow(p.v[0] - q.v[0], 2) + pow(p.v[1] - q.v[1], 2) + pow(p.v[2] - q.v[2], 2));
}

/* The most visible colour of a role: the background of a filled label, else the text. */
static theme_color seen(const struct theme *theme, enum role role)
{
	struct style style = shown(theme, role, 256);
	return style.background != shown(theme, ROLE_TEXT, 256).background ? style.background
									   : style.foreground;
}

static enum role sign_role(enum severity severity)
{
	return role_of_sign(mark_of_severity(severity));
}

/* The smallest difference of two severities to an eye. */
static double least_difference(const struct theme *theme, const double eye[3][3])
{
	double least = -1;
	for (int a = 0; a < SEVERITY_COUNT; a++) {
		for (int b = a + 1; b < SEVERITY_COUNT; b++) {
			double d = difference(seen(theme, sign_role((enum severity)a)),
					      seen(theme, sign_role((enum severity)b)), eye);
			least = least < 0 || d < least ? d : least;
		}
	}
	return least;
}

static void severities_are_told_apart_by_every_eye(void **state)
{
	static const char *const made_for_it[] = { "colorblind", "colorblind-light" };
	for (size_t i = 0; i < ARRAY_SIZE(made_for_it) * ARRAY_SIZE(eyes); i++) {
		struct theme theme;
		read_theme(made_for_it[i / ARRAY_SIZE(eyes)], &theme);
		double least = least_difference(&theme, eyes[i % ARRAY_SIZE(eyes)].matrix);
		if (least < 20)
			fail_msg("%s: with %s two severities differ by %.1f only", theme.name,
				 eyes[i % ARRAY_SIZE(eyes)].name, least);
	}
	/* The formula does find what it is for: the default's red, yellow and green. */
	assert_true(least_difference(&theme_default, eyes[2].matrix) < 20);
}

static void few_colours_keep_the_hue_of_text_and_the_darkness_of_ground(void **state)
{
	assert_int_equal(color_reduce_text(130, 16, false, 7), 1);
	assert_int_equal(color_reduce_text(28, 16, false, 0), 2);
	assert_int_equal(color_reduce_ground(214, 16, false), 3);
	assert_int_equal(color_reduce_ground(24, 16, false), 4);
	/* Black on black, and white on white, become what can be read. */
	assert_true(color_contrast(color_reduce_text(16, 16, false, 0), 0) >= COLOR_CONTRAST_MIN);
	assert_true(color_contrast(color_reduce_text(231, 16, false, 7), 7) >= COLOR_CONTRAST_MIN);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(contrast_is_as_wcag_has_it),
		cmocka_unit_test(every_text_can_be_read),
		cmocka_unit_test(the_default_can_be_read_on_every_ground),
		cmocka_unit_test(critical_text_has_a_background_of_its_own),
		cmocka_unit_test(sixteen_colours_can_be_read),
		cmocka_unit_test(severities_are_told_apart_by_every_eye),
		cmocka_unit_test(few_colours_keep_the_hue_of_text_and_the_darkness_of_ground),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
