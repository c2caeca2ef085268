/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/attr.h"
#include "config/theme_file.h"
#include "support/test.h"
#include "ui/theme.h"

static void assert_style(const char *text, theme_color foreground, theme_color background,
			 unsigned attributes)
{
	struct style style;
	struct error err = { "" };
	if (!style_parse(text, &style, &err))
		fail_msg("\"%s\": %s", text, err.text);
	assert_int_equal(style.foreground, foreground);
	assert_int_equal(style.background, background);
	assert_int_equal(style.attributes, attributes);
}

static void styles_are_words(void **state)
{
	assert_style("", THEME_DEFAULT, THEME_DEFAULT, 0);
	assert_style("  red ", 1, THEME_DEFAULT, 0);
	assert_style("bold bright-white on blue", 15, 4, STYLE_BOLD);
	assert_style("on 236 bold 0 underline", 0, 236, STYLE_BOLD | STYLE_UNDERLINE);
	assert_style("#FF8700 on default", THEME_RGB | 0xff8700, THEME_DEFAULT, 0);
	assert_style("reverse dim italic blink", THEME_DEFAULT, THEME_DEFAULT,
		     STYLE_REVERSE | STYLE_DIM | STYLE_ITALIC | STYLE_BLINK);
}

static void words_that_are_no_style(void **state)
{
	static const struct {
		const char *text;
		const char *says;
	} cases[] = {
		{ "bolt", "found \"bolt\"" },
		{ "256", "found \"256\"" },
		{ "-1", "found \"-1\"" },
		{ "#12345", "found \"#12345\"" },
		{ "#12345g", "found \"#12345g\"" },
		{ "red on", "expected a color after \"on\"" },
		{ "on bold", "found \"bold\"" },
		{ "red blue", "second: \"blue\"" },
		{ "on red on 3", "second: \"3\"" },
		{ "bright-", "found \"bright-\"" },
		{ "red\nblue", "found \"red\nblue\"" },
		{ "a-word-that-is-longer-than-any-colour-could-ever-be", "found \"a-word" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct style style = { .foreground = 99 };
		struct error err = { "" };
		assert_false(style_parse(cases[i].text, &style, &err));
		if (strstr(err.text, cases[i].says) == NULL)
			fail_msg("\"%s\" gives: %s", cases[i].text, err.text);
		assert_int_equal(style.foreground, 99);
	}
}

static void colours_become_the_nearest_there_is(void **state)
{
	static const struct {
		theme_color color;
		int colors;
		bool rgb;
		theme_color shown;
	} cases[] = {
		{ THEME_DEFAULT, 256, false, THEME_DEFAULT },
		{ THEME_RGB | 0xff8700, 256, false, 208 },
		{ THEME_RGB | 0xff0000, 256, false, 196 },
		{ THEME_RGB | 0x808080, 256, false, 244 },
		{ THEME_RGB | 0xff0000, 16, false, 9 },
		{ 208, 256, false, 208 },
		{ 160, 16, false, 1 },
		{ 231, 16, false, 15 },
		{ 236, 16, false, 0 },
		{ 9, 16, false, 9 },
		{ 9, 8, false, 1 },
		{ 2, 8, false, 2 },
		{ 2, 0, false, THEME_DEFAULT },
		{ 208, 0, false, THEME_DEFAULT },
		{ THEME_RGB | 0x123456, 0x1000000, true, THEME_RGB | 0x123456 },
		{ 3, 0x1000000, true, 3 },
		{ 208, 0x1000000, true, THEME_RGB | 0xff8700 },
		{ 255, 0x1000000, true, THEME_RGB | 0xeeeeee },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct style style = { cases[i].color, THEME_DEFAULT, 0 };
		style = style_reduce(style, cases[i].colors, cases[i].rgb);
		assert_int_equal(style.foreground, cases[i].shown);
		assert_int_equal(style.background, THEME_DEFAULT);
	}
}

static void few_colours_stay_readable(void **state)
{
	struct style grey = style_reduce((struct style){ 8, THEME_DEFAULT, 0 }, 8, false);
	assert_int_equal(grey.foreground, THEME_DEFAULT);
	struct style ground = style_reduce((struct style){ 231, 24, 0 }, 16, false);
	assert_int_equal(ground.foreground, 15);
	assert_int_equal(ground.background, 4);
	struct style bright = style_reduce((struct style){ 15, 12, 0 }, 8, false);
	assert_int_equal(bright.foreground, 7);
	assert_int_equal(bright.background, 4);
	assert_int_equal(bright.attributes, STYLE_BOLD);
	/* No role of the default theme is one colour on the same. */
	static const int counts[] = { 8, 16, 256 };
	for (size_t c = 0; c < ARRAY_SIZE(counts); c++) {
		for (int i = 0; i < ROLE_COUNT; i++) {
			struct style s = style_reduce(theme_default.styles[i], counts[c], false);
			if (s.foreground != THEME_DEFAULT)
				assert_int_not_equal(s.foreground, s.background);
		}
	}
}

static void mono_has_no_colour_and_tells_grave_things_apart(void **state)
{
	for (int i = 0; i < ROLE_COUNT; i++) {
		assert_int_equal(theme_mono.styles[i].foreground, THEME_DEFAULT);
		assert_int_equal(theme_mono.styles[i].background, THEME_DEFAULT);
	}
	assert_int_not_equal(theme_mono.styles[ROLE_CRITICAL].attributes,
			     theme_mono.styles[ROLE_WARNING].attributes);
	assert_int_not_equal(theme_mono.styles[ROLE_WARNING].attributes,
			     theme_mono.styles[ROLE_OK].attributes);
	assert_int_not_equal(theme_mono.styles[ROLE_SELECTED].attributes, 0);
}

static void assert_file_is(const char *name, const struct theme *expected)
{
	char path[512];
	struct theme theme;
	struct error err = { "" };
	snprintf(path, sizeof(path), "%s/themes/%s.theme", getenv("HOLTER_SRCDIR"), name);
	if (!theme_file_read(path, &theme, &err))
		fail_msg("%s", err.text);
	assert_string_equal(theme.name, name);
	for (int i = 0; i < ROLE_COUNT; i++) {
		if (memcmp(&theme.styles[i], &expected->styles[i], sizeof(theme.styles[i])) != 0)
			fail_msg("%s: role %s differs from the built-in one", path,
				 role_name((enum role)i));
	}
}

static void files_say_what_is_built_in(void **state)
{
	assert_file_is("default", &theme_default);
	assert_file_is("light", &theme_light);
	assert_file_is("mono", &theme_mono);
}

static void selected_text_keeps_a_readable_colour(void **state)
{
	struct theme theme = theme_default;
	theme.styles[ROLE_SELECTED] = (struct style){ 231, 17, 0 };
	struct style style = theme_selected(&theme, ROLE_WARNING);
	assert_int_equal(style.foreground, theme.styles[ROLE_WARNING].foreground);
	assert_int_equal(style.background, 17);
	assert_int_equal(theme_selected(&theme, ROLE_TEXT).foreground, 231);
	/* Yellow on yellow is replaced by the theme's colour for the row. */
	theme.styles[ROLE_SELECTED] = (struct style){ 16, 226, 0 };
	assert_int_equal(theme_selected(&theme, ROLE_WARNING).foreground, 16);
	/* Roles that are marked without colours keep their attributes. */
	assert_int_equal(theme_selected(&theme_mono, ROLE_CRITICAL).attributes,
			 theme_mono.styles[ROLE_CRITICAL].attributes);
	assert_int_equal(theme_selected(&theme_mono, ROLE_TEXT).attributes, STYLE_UNDERLINE);
}

static void the_environment_may_have_the_background(void **state)
{
	static const struct {
		const char *text;
		enum ground ground;
	} cases[] = {
		{ "15;0", GROUND_DARK },          { "0;15", GROUND_LIGHT },
		{ "0;default;15", GROUND_LIGHT }, { "7;8", GROUND_DARK },
		{ "0;7", GROUND_LIGHT },          { "default;default", GROUND_UNKNOWN },
		{ "", GROUND_UNKNOWN },           { "15", GROUND_UNKNOWN },
		{ "0;99", GROUND_UNKNOWN },       { NULL, GROUND_UNKNOWN },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_int_equal(ground_of_colorfgbg(cases[i].text), cases[i].ground);
}

static void only_the_stock_default_fits_itself_to_the_ground(void **state)
{
	struct theme theme = theme_default;
	theme_settle(&theme, GROUND_LIGHT);
	assert_memory_equal(theme.styles, theme_light.styles, sizeof(theme.styles));
	assert_string_equal(theme.name, "default");
	struct theme own = theme_default;
	own.styles[ROLE_OK].foreground = 10;
	struct theme before = own;
	theme_settle(&own, GROUND_LIGHT);
	assert_memory_equal(own.styles, before.styles, sizeof(own.styles));
	struct theme mono = theme_mono;
	theme_settle(&mono, GROUND_UNKNOWN);
	assert_memory_equal(mono.styles, theme_mono.styles, sizeof(mono.styles));
}

/* A folder for files of a test. */
static int make_folder(void **state)
{
	char *path = strdup("/tmp/holter-theme-XXXXXX");
	*state = path;
	return path != NULL && mkdtemp(path) != NULL ? 0 : -1;
}

static int remove_folder(void **state)
{
	char command[300];
	snprintf(command, sizeof(command), "rm -rf '%s'", (char *)*state);
	int rc = system(command);
	free(*state);
	return rc;
}

static const char *write_file(const char *path, const char *text, size_t len)
{
	FILE *f = fopen(path, "w");
	assert_non_null(f);
	assert_int_equal(fwrite(text, 1, len, f), len);
	assert_int_equal(fclose(f), 0);
	return path;
}

static void a_file_changes_what_it_names(void **state)
{
	char path[300];
	struct theme theme;
	struct error err = { "" };
	static const char text[] = "base = mono\n# red\ncritical = \"bold 208 on #000000\"\n";
	snprintf(path, sizeof(path), "%s/my.theme", (char *)*state);
	write_file(path, text, sizeof(text) - 1);
	assert_true(theme_file_read(path, &theme, &err));
	assert_string_equal(theme.name, "my");
	assert_int_equal(theme.styles[ROLE_CRITICAL].foreground, 208);
	assert_int_equal(theme.styles[ROLE_CRITICAL].background, THEME_RGB);
	assert_memory_equal(&theme.styles[ROLE_TITLE], &theme_mono.styles[ROLE_TITLE],
			    sizeof(struct style));
}

/* One that was written before there were these roles. */
static void an_older_theme_has_the_younger_roles_in_its_own_colours(void **state)
{
	static const struct {
		const char *text;
		theme_color command;
		theme_color words;
	} cases[] = {
		{ "ground = \"16 on 231\"\nkey = 25\ncritical = \"231 on 124\"\n", 25, 124 },
		{ "ground = \"231 on 16\"\nkey = 80\ncritical = \"bold 196\"\n", 80, 196 },
		/* Dark red cannot be read on black, nor the default's light red on white. */
		{ "ground = \"231 on 16\"\ncritical = \"231 on 88\"\n", 6, 203 },
		{ "ground = \"16 on 231\"\n", 6, 16 },
		{ "command = 40\nkey = 80\ncritical-text = 41\ncritical = 196\n", 40, 41 },
	};
	char path[300];
	snprintf(path, sizeof(path), "%s/my.theme", (char *)*state);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct theme theme;
		struct error err = { "" };
		write_file(path, cases[i].text, strlen(cases[i].text));
		assert_true(theme_file_read(path, &theme, &err));
		assert_int_equal(theme.styles[ROLE_COMMAND].foreground, cases[i].command);
		assert_int_equal(theme.styles[ROLE_CRITICAL_TEXT].foreground, cases[i].words);
	}
}

static void a_ground_stands_for_the_terminals_colours(void **state)
{
	char path[300];
	struct theme theme;
	struct error err = { "" };
	static const char text[] = "ground = \"252 on 234\"\nok = 10\nbanner-ok = \"on 2\"\n";
	snprintf(path, sizeof(path), "%s/my.theme", (char *)*state);
	assert_true(theme_file_read(write_file(path, text, sizeof(text) - 1), &theme, &err));
	assert_int_equal(theme.styles[ROLE_TEXT].foreground, 252);
	assert_int_equal(theme.styles[ROLE_TEXT].background, 234);
	assert_int_equal(theme.styles[ROLE_OK].foreground, 10);
	assert_int_equal(theme.styles[ROLE_OK].background, 234);
	assert_int_equal(theme.styles[ROLE_BANNER_OK].foreground, 252);
	assert_int_equal(theme.styles[ROLE_BANNER_OK].background, 2);
}

static void a_broken_file_is_named_with_its_line(void **state)
{
	static const struct {
		const char *text;
		const char *says;
	} cases[] = {
		{ "text = \"\"\ncritical = \"bold rad\"\n",
		  "my.theme:2: critical: expected an attribute" },
		{ "\n\ncritcal = \"red\"\n",
		  "my.theme:3: expected a role, \"base\" or \"ground\", found \"critcal\"; "
		  "did you mean \"critical\"?" },
		{ "colour = red\n",
		  "my.theme:1: expected a role, \"base\" or \"ground\", found \"colour\"" },
		{ "base = dark\n", "my.theme:1: base: expected default or mono, found \"dark\"" },
		{ "text = \"red\n", "my.theme:" },
		{ "text = {\n", "my.theme:" },
		{ "ground = \"on\"\n", "my.theme:1: ground: expected a color" },
		{ "text\n", "my.theme:" },
		{ "}}}}\n", "my.theme:1:" },
		{ "text = \"a\001\033[2J\"\n", "my.theme:1: text: expected" },
	};
	char path[300];
	snprintf(path, sizeof(path), "%s/my.theme", (char *)*state);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct theme theme = { .name = "untouched" };
		struct error err = { "" };
		write_file(path, cases[i].text, strlen(cases[i].text));
		assert_false(theme_file_read(path, &theme, &err));
		if (strstr(err.text, cases[i].says) == NULL)
			fail_msg("%s gives: %s", cases[i].text, err.text);
		assert_string_equal(theme.name, "untouched");
	}
}

static void what_is_no_text_is_refused(void **state)
{
	char path[300];
	struct theme theme;
	struct error err = { "" };
	assert_false(theme_file_read(*state, &theme, &err)); /* a folder */
	assert_non_null(strstr(err.text, "directory"));
	snprintf(path, sizeof(path), "%s/none.theme", (char *)*state);
	assert_false(theme_file_read(path, &theme, &err));
	assert_non_null(strstr(err.text, "cannot open"));

	assert_false(theme_file_read(write_file(path, "text = red\0\n", 12), &theme, &err));
	assert_non_null(strstr(err.text, "not a text file"));
	char *large = malloc(1 << 20);
	assert_non_null(large);
	memset(large, '#', 1 << 20);
	assert_false(theme_file_read(write_file(path, large, 1 << 20), &theme, &err));
	free(large);
	assert_true(theme_file_read(write_file(path, "", 0), &theme, &err));
}

static void themes_are_found_by_name(void **state)
{
	char path[400];
	struct theme theme;
	struct error err = { "" };
	setenv("XDG_CONFIG_HOME", *state, 1);
	assert_int_equal(theme_load("mono", &theme, &err), THEME_LOADED);
	assert_string_equal(theme.name, "mono");
	assert_int_equal(theme_load("night", &theme, &err), THEME_NONE);
	assert_non_null(strstr(err.text, "theme \"night\" not found"));
	assert_non_null(strstr(err.text, "default"));

	snprintf(path, sizeof(path), "mkdir -p '%s/holter/themes'", (char *)*state);
	assert_int_equal(system(path), 0);
	snprintf(path, sizeof(path), "%s/holter/themes/night.theme", (char *)*state);
	write_file(path, "text = 7\n", 9);
	assert_int_equal(theme_load("night", &theme, &err), THEME_LOADED);
	assert_int_equal(theme.styles[ROLE_TEXT].foreground, 7);
	setenv("SUDO_UID", "1000", 1);
	assert_int_equal(theme_load("night", &theme, &err),
			 geteuid() == 0 ? THEME_NONE : THEME_LOADED);
	unsetenv("SUDO_UID");

	/* Round once and each is seen; a broken one looks like the default and says why. */
	snprintf(path, sizeof(path), "%s/holter/themes/broken.theme", (char *)*state);
	write_file(path, "text = nothing\n", 15);
	bool seen_night = false;
	bool seen_mono = false;
	bool seen_broken = false;
	theme = theme_default;
	for (int i = 0; i < 20; i++) {
		if (!theme_next(theme.name, &theme, &err)) {
			assert_string_equal(theme.name, "broken");
			assert_memory_equal(theme.styles, theme_default.styles,
					    sizeof(theme.styles));
			assert_non_null(strstr(err.text, "broken.theme:1:"));
			seen_broken = true;
		}
		seen_night = seen_night || strcmp(theme.name, "night") == 0;
		seen_mono = seen_mono || strcmp(theme.name, "mono") == 0;
	}
	assert_true(seen_night && seen_mono && seen_broken);
	assert_int_equal(theme_load("broken", &theme, &err), THEME_BROKEN);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(styles_are_words),
		cmocka_unit_test(words_that_are_no_style),
		cmocka_unit_test(colours_become_the_nearest_there_is),
		cmocka_unit_test(few_colours_stay_readable),
		cmocka_unit_test(mono_has_no_colour_and_tells_grave_things_apart),
		cmocka_unit_test(files_say_what_is_built_in),
		cmocka_unit_test(selected_text_keeps_a_readable_colour),
		cmocka_unit_test(the_environment_may_have_the_background),
		cmocka_unit_test(only_the_stock_default_fits_itself_to_the_ground),
		cmocka_unit_test_setup_teardown(a_file_changes_what_it_names, make_folder,
						remove_folder),
		cmocka_unit_test_setup_teardown(
			an_older_theme_has_the_younger_roles_in_its_own_colours, make_folder,
			remove_folder),
		cmocka_unit_test_setup_teardown(a_ground_stands_for_the_terminals_colours,
						make_folder, remove_folder),
		cmocka_unit_test_setup_teardown(a_broken_file_is_named_with_its_line, make_folder,
						remove_folder),
		cmocka_unit_test_setup_teardown(what_is_no_text_is_refused, make_folder,
						remove_folder),
		cmocka_unit_test_setup_teardown(themes_are_found_by_name, make_folder,
						remove_folder),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
