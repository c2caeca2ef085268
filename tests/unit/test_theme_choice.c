/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#include "base/attr.h"
#include "console/display/theme_choice.h"
#include "support/test.h"

/* Themes night and day, one that is broken, and nothing else but what is built in. */
struct place {
	char folder[64];
	struct cluster_settings clusters[4];
	struct settings settings;
};

static void write_theme(const struct place *place, const char *name, const char *text)
{
	char path[128];
	snprintf(path, sizeof(path), "%s/holter/themes/%s.theme", place->folder, name);
	FILE *out = fopen(path, "w");
	assert_non_null(out);
	assert_true(fputs(text, out) >= 0);
	assert_int_equal(fclose(out), 0);
}

static int make_place(void **state)
{
	char path[128];
	struct place *place = calloc(1, sizeof(*place));
	*state = place;
	snprintf(place->folder, sizeof(place->folder), "/tmp/holter-choice-XXXXXX");
	if (place == NULL || mkdtemp(place->folder) == NULL)
		return -1;
	snprintf(path, sizeof(path), "%s/holter", place->folder);
	if (mkdir(path, 0700) != 0)
		return -1;
	snprintf(path, sizeof(path), "%s/holter/themes", place->folder);
	if (mkdir(path, 0700) != 0)
		return -1;
	setenv("XDG_CONFIG_HOME", place->folder, 1);
	write_theme(place, "night", "text = 7\n");
	write_theme(place, "day", "text = 0\n");
	write_theme(place, "broken", "\ntext = nothing\n");
	place->clusters[1].theme = "night";
	place->clusters[3].theme = "broken";
	place->settings.clusters = place->clusters;
	place->settings.cluster_count = ARRAY_SIZE(place->clusters);
	place->settings.values[OPT_THEME] = "day";
	return 0;
}

static int remove_place(void **state)
{
	char command[128];
	struct place *place = *state;
	snprintf(command, sizeof(command), "rm -rf '%s'", place->folder);
	free(place);
	return system(command);
}

static void a_cluster_has_its_theme(void **state)
{
	struct place *place = *state;
	struct theme_choice choice;
	struct error err;
	assert_true(theme_choice_begin(&choice, &place->settings, false, &err));
	assert_string_equal(err.text, "");
	assert_string_equal(choice.theme.name, "day");
	assert_true(theme_choice_cluster(&choice, &place->clusters[1], &err));
	assert_string_equal(choice.theme.name, "night");
	assert_false(theme_choice_cluster(&choice, &place->clusters[1], &err));
	assert_true(theme_choice_cluster(&choice, &place->clusters[2], &err));
	assert_string_equal(choice.theme.name, "day");
	assert_false(theme_choice_cluster(&choice, &place->clusters[0], &err));
}

static void what_is_chosen_holds_for_all_without_their_own(void **state)
{
	struct place *place = *state;
	struct theme_choice choice;
	struct error err;
	assert_true(theme_choice_begin(&choice, &place->settings, false, &err));
	assert_true(theme_choice_next(&choice, &err));
	assert_string_equal(choice.theme.name, "default");
	theme_choice_cluster(&choice, &place->clusters[2], &err);
	assert_string_equal(choice.theme.name, "default");
	/* A look at another one in production does not change the others, and does not stay. */
	theme_choice_cluster(&choice, &place->clusters[1], &err);
	theme_choice_next(&choice, &err);
	assert_string_not_equal(choice.theme.name, "night");
	theme_choice_cluster(&choice, &place->clusters[2], &err);
	assert_string_equal(choice.theme.name, "default");
	theme_choice_cluster(&choice, &place->clusters[1], &err);
	assert_string_equal(choice.theme.name, "night");
}

static void assert_default_instead(const struct theme_choice *choice, const struct error *err)
{
	assert_non_null(strstr(err->text, "broken.theme:2:"));
	assert_memory_equal(choice->theme.styles, theme_default.styles,
			    sizeof(theme_default.styles));
}

static void a_broken_one_is_named_and_the_default_shown(void **state)
{
	struct place *place = *state;
	struct theme_choice choice;
	struct error err;
	assert_true(theme_choice_begin(&choice, &place->settings, false, &err));
	assert_true(theme_choice_cluster(&choice, &place->clusters[3], &err));
	assert_default_instead(&choice, &err);

	place->settings.values[OPT_THEME] = "broken";
	assert_true(theme_choice_begin(&choice, &place->settings, false, &err));
	assert_default_instead(&choice, &err);
	/* The keys go on behind it, whatever is installed, and come to it again. */
	write_theme(place, "broken-no-more", "text = 7\n");
	assert_true(theme_choice_next(&choice, &err));
	assert_string_equal(choice.theme.name, "broken-no-more");
	bool seen = false;
	for (int i = 0; i < 20 && !seen; i++)
		seen = !theme_choice_next(&choice, &err);
	assert_true(seen);
	assert_default_instead(&choice, &err);
}

static void one_that_is_not_there_is_a_mistake(void **state)
{
	struct place *place = *state;
	struct theme_choice choice;
	struct error err;
	place->settings.values[OPT_THEME] = "nihgt";
	assert_false(theme_choice_begin(&choice, &place->settings, false, &err));
	assert_non_null(strstr(err.text, "night"));
}

static void without_colours_it_is_mono(void **state)
{
	struct place *place = *state;
	struct theme_choice choice;
	struct error err;
	assert_true(theme_choice_begin(&choice, &place->settings, false, &err));
	theme_choice_mono(&choice);
	assert_string_equal(choice.theme.name, "mono");
	assert_false(theme_choice_cluster(&choice, &place->clusters[1], &err));
	assert_string_equal(choice.theme.name, "mono");
	assert_false(theme_choice_next(&choice, &err));
	assert_non_null(strstr(err.text, "mono"));
}

static void a_guest_has_no_cluster_of_the_settings(void **state)
{
	struct place *place = *state;
	struct theme_choice choice;
	struct error err;
	place->clusters[0].theme = "night";
	assert_true(theme_choice_begin(&choice, &place->settings, true, &err));
	assert_string_equal(choice.theme.name, "day");
}

int main(void)
{
#define IN_PLACE(test) cmocka_unit_test_setup_teardown(test, make_place, remove_place)
	static const struct CMUnitTest tests[] = {
		IN_PLACE(a_cluster_has_its_theme),
		IN_PLACE(what_is_chosen_holds_for_all_without_their_own),
		IN_PLACE(a_broken_one_is_named_and_the_default_shown),
		IN_PLACE(one_that_is_not_there_is_a_mistake),
		IN_PLACE(without_colours_it_is_mono),
		IN_PLACE(a_guest_has_no_cluster_of_the_settings),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
