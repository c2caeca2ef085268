/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The console's :export. */

#include <glob.h>
#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/whole_file.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/incidents/event_summaries.h"
#include "support/shown.h"
#include "support/test.h"

static struct shown shown;
static char directory[64];
static struct bytes saved;

static void follow(void)
{
	event_summaries_follow(shown.w.events, shown.w.cluster, shown.w.problems,
			       shown.w.world.now_ms);
}

static int set_up(void **state)
{
	snprintf(directory, sizeof(directory), "/tmp/holter-export-XXXXXX");
	shown.screen = screen_new(160, 40, false);
	scene_healthy(&shown.w);
	shown.w.history->is_continuous = true;
	scene_lose_node(&shown.w);
	follow();
	return mkdtemp(directory) == NULL || chdir(directory) != 0;
}

static int tear_down(void **state)
{
	glob_t files = { 0 };
	glob("*", 0, NULL, &files);
	for (size_t i = 0; i < files.gl_pathc; i++)
		unlink(files.gl_pathv[i]);
	globfree(&files);
	bytes_done(&saved);
	screen_free(shown.screen);
	scene_done(&shown.w);
	return chdir("/") != 0 || rmdir(directory) != 0;
}

/* The text of the only file that matches; NULL if there is none. */
static const char *read_saved(const char *pattern)
{
	struct error err;
	glob_t files = { 0 };
	bytes_done(&saved);
	if (glob(pattern, 0, NULL, &files) != 0)
		return NULL;
	assert_int_equal(files.gl_pathc, 1);
	assert_true(whole_file_read(files.gl_pathv[0], 1 << 20, &saved, &err));
	globfree(&files);
	return saved.data;
}

static void two_keys_save_the_status_as_markdown(void **state)
{
	shown.w.wc.name = "../a b";
	shown_press(&shown, "e");
	shown_press(&shown, "Enter");
	assert_true(shown_has(&shown, LINE_LAST, "saved the status as holter-___a_b-status-2025"));
	assert_true(shown_has(&shown, LINE_LAST, directory));
	assert_true(text_has_prefix(read_saved("*.md"), "# CRITICAL: ctl3 was lost"));
}

static void the_palette_finds_it_by_an_operators_words(void **state)
{
	static const char *const words[] = { "save", "export", "ticket", "markdown" };
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		shown_type_line(&shown, words[i]);
		if (!shown_has(&shown, LINE_ANY, "Save the status or incident"))
			fail_msg("not found by %s", words[i]);
		shown_press(&shown, "Esc");
	}
	shown_run(&shown, "markdown");
	assert_true(shown_has(&shown, LINE_LAST, ":export "));
	assert_null(read_saved("*"));
}

static void an_abbreviation_writes_no_file(void **state)
{
	shown_run(&shown, "exp");
	assert_true(shown_has(&shown, LINE_LAST, ":export "));
	shown_press(&shown, "Esc");
	shown_type_line(&shown, "save mine");
	assert_true(shown_has(&shown, LINE_LAST, ":save-filter mine"));
	shown_press(&shown, "Esc");
	shown_run(&shown, "e");
	assert_true(shown_has(&shown, LINE_ANY, "newest first"));
	assert_null(read_saved("*"));
}

static void the_suffix_selects_the_format(void **state)
{
	static const char *const cases[][2] = { { "export a.HTML", "<!DOCTYPE html>" },
						{ "export b.txt", "✗ CRITICAL: cluster" },
						{ "export c.json", "{" },
						{ "export d e.1", "# CRITICAL" } };
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		shown_run(&shown, cases[i][0]);
		assert_true(text_has_prefix(read_saved(strchr(cases[i][0], ' ') + 1), cases[i][1]));
	}
}

static void a_file_is_overwritten_only_on_request(void **state)
{
	FILE *out = fopen("a.md", "w");
	fputs("mine", out);
	fclose(out);
	shown_run(&shown, "export a.md");
	assert_true(shown_has(&shown, LINE_ANY, "a.md exists; export! a.md overwrites it"));
	assert_string_equal(read_saved("*"), "mine");
	shown_press(&shown, "Esc");
	shown_run(&shown, "export! a.md");
	assert_true(text_has_prefix(read_saved("*"), "# CRITICAL"));
}

static void an_error_is_shown_and_leaves_no_file(void **state)
{
	static const char *const cases[][2] = {
		{ "export none/a.md", "cannot write none/a.md: No such file or directory" },
		{ "export .", "cannot write .: Is a directory" },
		{ "export a.csv", "cannot save the status as .csv; use .md" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		shown_run(&shown, cases[i][0]);
		assert_true(shown_has(&shown, LINE_ANY, cases[i][1]));
		shown_press(&shown, "Esc");
	}
	assert_null(read_saved("*"));
}

static void assert_saves_the_incident(const char *line)
{
	shown_run(&shown, line);
	assert_true(shown_has(&shown, LINE_LAST, "saved the incident as "));
	const char *text = read_saved(strchr(line, ' ') + 1);
	const char *const parts[] = { "ctl3 was lost", "Still ongoing", "Next", "What happened" };
	for (size_t i = 0; i < ARRAY_SIZE(parts); i++)
		assert_non_null(text = strstr(text, parts[i]));
}

static void an_incident_is_saved_from_its_page_and_from_events(void **state)
{
	assert_true(shown_has(&shown, LINE_ANY, "Problems: "));
	shown_press(&shown, "Enter");
	assert_saves_the_incident("export page.md");
	shown_press(&shown, "7");
	assert_true(shown_has(&shown, LINE_LAST, " export"));
	assert_saves_the_incident("export row.html");
	assert_saves_the_incident("export row.txt");
	shown_run(&shown, "export row.json");
	assert_true(shown_has(&shown, LINE_ANY, "cannot save the incident as .json"));
}

static void a_past_status_has_its_time_and_no_step(void **state)
{
	const struct world_past past = { .to_ms = shown.w.world.now_ms };
	shown_run(&shown, "export now.md");
	assert_non_null(strstr(read_saved("now.md"), "**Next:**"));
	shown.w.world.past = &past;
	clock_stand(shown.w.world.now_ms);
	shown_run(&shown, "export then.md");
	clock_stand(CLOCK_UNKNOWN);
	assert_non_null(strstr(read_saved("then.md"), " at 2025-11-24 16:00:"));
	assert_null(strstr(saved.data, "**Next:**"));
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
#define TEST(name) cmocka_unit_test_setup_teardown(name, set_up, tear_down)
	static const struct CMUnitTest tests[] = {
		TEST(two_keys_save_the_status_as_markdown),
		TEST(the_palette_finds_it_by_an_operators_words),
		TEST(an_abbreviation_writes_no_file),
		TEST(the_suffix_selects_the_format),
		TEST(a_file_is_overwritten_only_on_request),
		TEST(an_error_is_shown_and_leaves_no_file),
		TEST(an_incident_is_saved_from_its_page_and_from_events),
		TEST(a_past_status_has_its_time_and_no_step),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
