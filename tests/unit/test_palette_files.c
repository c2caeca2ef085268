/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Names of files and folders behind ":". */

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/attr.h"
#include "console/actor.h"
#include "console/palette_line.h"
#include "support/shown.h"
#include "support/test.h"

static bool save(void *user, struct screen *screen, const struct world *world, size_t count,
		 const char *const *arguments, struct error *err)
{
	(void)user;
	(void)world;
	(void)err;
	screen_message(screen, "saved as %s, %zu", arguments[0], count);
	return true;
}

static const struct palette_verb save_verb[] = {
	{ .name = "save", .arguments = { PALETTE_FILE }, .help = "Saves", .run = save },
};
static const struct actor saver = { .verbs = save_verb, .verb_count = 1 };

/* A folder of 200 letters: behind "save ~/" and it, the line has room for 47 more. */
#define LETTERS_40  "abcdefghijabcdefghijabcdefghijabcdefghij"
#define LONG_FOLDER LETTERS_40 LETTERS_40 LETTERS_40 LETTERS_40 LETTERS_40 "/"

/* What is in a folder; what ends with a slash is one itself. */
static const char *const files[] = { "alps/",
				     "alps/inner.sh",
				     "alpha.sh",
				     "beta",
				     ".hidden",
				     "with blank.sh",
				     "bad\nname",
				     LONG_FOLDER,
				     LONG_FOLDER "fitting" LETTERS_40,
				     LONG_FOLDER "too-long" LETTERS_40 };
static char folder[32];

static int make_folder(void **state)
{
	char path[512];
	snprintf(folder, sizeof(folder), "/tmp/holter-files-XXXXXX");
	assert_non_null(mkdtemp(folder));
	for (size_t i = 0; i < ARRAY_SIZE(files); i++) {
		snprintf(path, sizeof(path), "%s/%s", folder, files[i]);
		bool made = path[strlen(path) - 1] == '/' ? mkdir(path, 0700) == 0
							  : mknod(path, S_IFREG | 0600, 0) == 0;
		assert_true(made);
	}
	setenv("HOME", folder, 1);
	return shown_set_up(state);
}

static int remove_folder(void **state)
{
	char path[512];
	for (size_t i = ARRAY_SIZE(files); i-- > 0;) {
		snprintf(path, sizeof(path), "%s/%s", folder, files[i]);
		assert_int_equal(remove(path), 0);
	}
	return rmdir(folder) != 0 || shown_tear_down(state) != 0;
}

/* Types a path below the folder and presses keys, and asks for the line that is there then: from below the folder on. */
static void assert_completes(struct shown *f, const char *typed, int tabs, const char *expected)
{
	char line[128];
	snprintf(line, sizeof(line), "save %s/%s", folder, typed);
	shown_type_line(f, line);
	for (int i = 0; i < tabs; i++)
		shown_press(f, "Tab");
	snprintf(line, sizeof(line), ":save %s/%s|", folder, expected);
	shown_type(f, "|"); /* says where it ends */
	if (!shown_has(f, LINE_LAST, line))
		fail_msg("%s and Tab, %d times: not %s", typed, tabs, expected);
	shown_press(f, "Esc");
}

static void files_and_folders_are_completed(void **state)
{
	struct shown *f = *state;
	screen_set_actor(f->screen, &saver);
	assert_completes(f, "be", 1, "beta");
	assert_completes(f, "al", 1, "alps/");
	assert_completes(f, "al", 2, "alpha.sh");
	assert_completes(f, "al", 3, "al");
	/* What there is in the only folder that may be meant. */
	assert_completes(f, "alps", 1, "alps/");
	assert_completes(f, "alps", 2, "alps/inner.sh");
	assert_completes(f, "alps/", 1, "alps/inner.sh");
	assert_completes(f, "with b", 1, "with blank.sh");
	assert_completes(f, ".h", 1, ".hidden");
	assert_completes(f, "hid", 1, "hid");
	assert_completes(f, "bad", 1, "bad");
	assert_completes(f, "nowhere/x", 1, "nowhere/x");
	shown_type_line(f, "save ~/be");
	shown_press(f, "Tab");
	assert_true(shown_has(f, LINE_LAST, ":save ~/beta"));
	shown_press(f, "Esc");
}

/* Reading a folder can take its time, and a letter is none that asks for it. */
static void files_are_looked_for_when_they_are_asked_for(void **state)
{
	struct shown *f = *state;
	screen_set_actor(f->screen, &saver);
	shown_type_line(f, "save ~/");
	assert_true(shown_has(f, LINE_ANY, "Tab completes"));
	assert_false(shown_has(f, LINE_ANY, "alpha.sh"));
	shown_press(f, "Tab");
	assert_true(shown_has(f, LINE_ANY, "alpha.sh"));
	assert_true(shown_has(f, LINE_ANY, "directory"));
	assert_false(shown_has(f, LINE_ANY, ".hidden"));
	shown_press(f, "Esc");
}

static void a_folder_is_not_read_for_a_new_cluster(void **state)
{
	struct shown *f = *state;
	char path[512];
	screen_set_actor(f->screen, &saver);
	shown_type_line(f, "save ~/lat");
	shown_press(f, "Tab");
	snprintf(path, sizeof(path), "%s/latecomer", folder);
	assert_int_equal(mknod(path, S_IFREG | 0600, 0), 0);
	f->w.wc.cluster = NULL; /* another one than before */
	bool read = shown_has(f, LINE_ANY, "latecomer");
	f->w.wc.cluster = f->w.cluster;
	assert_int_equal(remove(path), 0);
	assert_false(read);
	shown_press(f, "Esc");
}

/* Cut, it would be the name of another file. */
static void a_name_that_the_line_cannot_hold_is_not_completed(void **state)
{
	struct shown *f = *state;
	screen_set_actor(f->screen, &saver);
	shown_type_line(f, "save ~/" LONG_FOLDER "fit");
	shown_press(f, "Tab");
	assert_true(shown_has(f, LINE_LAST, "/fitting" LETTERS_40));
	shown_press(f, "Esc");
	shown_type_line(f, "save ~/" LONG_FOLDER "too");
	shown_press(f, "Tab");
	shown_type(f, "|");
	assert_true(shown_has(f, LINE_LAST, "/too|"));
	shown_press(f, "Esc");
}

/* One that begins like a file that is there. */
static void a_new_file_has_the_name_that_was_typed(void **state)
{
	struct shown *f = *state;
	screen_set_actor(f->screen, &saver);
	shown_run(f, "save ~/bet");
	assert_true(shown_has(f, LINE_LAST, "saved as ~/bet, 1"));
	shown_type_line(f, "save ~/with b");
	shown_press(f, "Tab");
	shown_press(f, "Enter");
	assert_true(shown_has(f, LINE_LAST, "saved as ~/with blank.sh, 1"));
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
#define CASE(name) cmocka_unit_test_setup_teardown(name, make_folder, remove_folder)
		CASE(files_and_folders_are_completed),
		CASE(files_are_looked_for_when_they_are_asked_for),
		CASE(a_folder_is_not_read_for_a_new_cluster),
		CASE(a_name_that_the_line_cannot_hold_is_not_completed),
		CASE(a_new_file_has_the_name_that_was_typed),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
