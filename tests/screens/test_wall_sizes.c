/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The wall of a real cluster as it should look: tests/golden/screens/SITUATION-wall-WIDTHxHEIGHT.txt, as the other screens
 * (test_screens.c); and that all of them are sound. */

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/attr.h"
#include "base/text.h"
#include "console/wall/board.h"
#include "diagnosis/changes/history.h"
#include "support/big_words.h"
#include "support/pictures.h"
#include "support/scenes.h"
#include "support/surface_dump.h"
#include "support/test.h"

static const struct board_options options = { .page_ms = 15000 };

struct wall_picture {
	const char *situation; /* of tests/fixtures/lab */
	int width;
	int height;
	bool ascii;
};

/* The front page. */
static void whole_screens(void **state)
{
	static const struct wall_picture pictures[] = {
		{ "healthy", 80, 24, false },       { "node-unclean", 80, 24, false },
		{ "node-unclean", 120, 40, false }, { "node-unclean", 200, 60, false },
		{ "node-unclean", 120, 40, true },
	};
	for (size_t i = 0; i < ARRAY_SIZE(pictures); i++) {
		const struct wall_picture *p = &pictures[i];
		struct board_options asked = options;
		char name[128];
		struct scene w;
		bool rings;
		scene_lab(&w, p->situation);
		asked.ascii = p->ascii;
		struct board *board = board_new(&asked, p->width, p->height);
		const struct surface *surface = board_draw(board, &w.world, 0, &rings);
		assert_sound(surface);
		snprintf(name, sizeof(name), "%s-wall-%dx%d%s", p->situation, p->width, p->height,
			 p->ascii ? "-ascii" : "");
		assert_golden(name, surface);
		board_free(board);
		scene_done(&w);
	}
}

/* One of several is lost. */
static void several_clusters(void **state)
{
	static const char *const names[] = { "berlin", "hamburg", "lisbon", "prague" };
	static const char *const situations[] = { "healthy", "healthy", "node-unclean",
						  "link-down" };
	struct world_cluster clusters[ARRAY_SIZE(names)];
	struct scene scenes[ARRAY_SIZE(names)];
	bool rings;
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		scene_lab(&scenes[i], situations[i]);
		clusters[i] = scenes[i].wc;
		clusters[i].name = names[i];
	}
	const struct world world = { .clusters = clusters,
				     .count = ARRAY_SIZE(names),
				     .now_ms = scenes[0].world.now_ms };
	struct board *board = board_new(&(struct board_options){ .page_ms = 0 }, 120, 40);
	assert_golden("several-wall-120x40", board_draw(board, &world, 0, &rings));
	board_free(board);
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		scene_done(&scenes[i]);
}

static bool has(const struct surface *surface, const char *words)
{
	struct bytes dump = { 0 };
	surface_dump(surface, &dump);
	bool found = strcasestr(dump.data, words) != NULL;
	bytes_done(&dump);
	return found;
}

/* Somebody knows of all that is critical. */
static void scene_acknowledged(struct scene *w)
{
	static const char *const codes[] = { "node-unclean", "resource-failed" };
	scene_failing(w);
	for (size_t i = 0; i < ARRAY_SIZE(codes); i++)
		history_acknowledge(w->history, codes[i], NULL, w->world.now_ms + 7200000, "anna",
				    w->world.now_ms);
	scene_judge(w);
}

/* Its next command is longer than a line. */
static void scene_blocked(struct scene *w)
{
	scene_lab(w, "failed-blocked");
}

static void scene_forgotten(struct scene *w)
{
	scene_lab(w, "maintenance-mode");
	w->world.now_ms += (int64_t)3 * 86400000;
}

static void scene_three_down(struct scene *w)
{
	scene_lab(w, "http-all-down");
}

static void texts_of_the_pages(void **state)
{
	static const struct {
		void (*make)(struct scene *w);
		int width, height;
		int steps; /* forward from the first page */
		const char *text;
	} cases[] = {
		{ scene_healthy, 80, 24, 0, "openstack  no problems" },
		{ scene_healthy, 120, 40, 0, " 3/3 online  " },
		{ scene_failing, 80, 24, 0, "2 critical, 2 warnings · not acknowledged" },
		{ scene_failing, 80, 24, 0,
		  "\n  for 1m  ctl3 is UNCLEAN: waiting for Pacemaker to fence it" },
		{ scene_failing, 80, 24, 0, "\n  impact  all 6 services may" },
		{ scene_failing, 80, 24, 0, "✗ UNCLEAN" },
		{ scene_forgotten, 120, 40, 0, "at least 2d" },
		{ scene_three_down, 80, 24, 0, "\n  ✗ web " },
		{ scene_blocked, 80, 24, 0, "/var/log/pacemaker/pacemaker.log\"\n" },
		{ scene_failing, 120, 40, 0, "\n  next    stonith_admin --history ctl3 --verbose" },
		{ scene_failing, 80, 24, 1, "✗ UNCLEAN" },
		{ scene_failing, 80, 24, 2, "? mysql            DOWN?" },
		{ scene_failing, 60, 16, 0, "2 more problems\n" },
		{ scene_failing, 59, 16, 0, "needs 60x16, has 59x16" },
		{ scene_acknowledged, 120, 40, 0,
		  "openstack  2 critical, 2 warnings · ack by anna until 18:00" },
		{ scene_stale, 120, 40, 0, "  stale " },
		{ scene_lost, 120, 40, 0,
		  "HOLTER CANNOT READ ANY SOURCE: all data shown may be stale" },
		{ scene_logged_out, 200, 50, 0,
		  "Not logged in to ctl1, so its HAProxy is not monitored" },
		{ scene_wrong_password, 200, 50, 0,
		  "No sudo on ctl1 and ctl2: sudo rejected the password; check it" },
		{ scene_empty, 80, 24, 0, "PARTIAL  openstack  waiting for the first responses" },
		{ scene_empty, 80, 24, 0, "holter cannot read HAProxy on lb1" },
		{ scene_nothing, 80, 24, 0, "local  no sources to monitor" },
	};
	static const struct key next = { .kind = KEY_ARROW_RIGHT };
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct scene w;
		bool rings;
		cases[i].make(&w);
		struct board *board = board_new(&options, cases[i].width, cases[i].height);
		board_draw(board, &w.world, 0, &rings);
		for (int step = 0; step < cases[i].steps; step++)
			board_key(board, &w.world, &next, 1000);
		struct bytes dump = { 0 };
		surface_dump(board_draw(board, &w.world, 2000, &rings), &dump);
		if (strcasestr(dump.data, cases[i].text) == NULL)
			fail_msg("case %zu lacks \"%s\":\n%s", i, cases[i].text, dump.data);
		bytes_done(&dump);
		assert_false(rings);
		board_free(board);
		scene_done(&w);
	}
}

static void missing_data_never_looks_healthy(void **state)
{
	static void (*const make[])(struct scene *) = {
		scene_healthy,    scene_stale,          scene_lost,     scene_unread,
		scene_logged_out, scene_wrong_password, scene_no_route,
	};
	for (size_t i = 0; i < 2 * ARRAY_SIZE(make); i++) {
		struct scene w;
		bool rings;
		make[i / 2](&w);
		struct board *board =
			board_new(&options, i % 2 == 0 ? 80 : 200, i % 2 == 0 ? 24 : 50);
		const struct surface *wall = board_draw(board, &w.world, 0, &rings);
		const char *large = big_words_read(wall, w.arena);
		const enum role band = wall->cells[3 * wall->width].role;
		const bool is_healthy = make[i / 2] == scene_healthy;
		assert_true(strlen(large) > 1);
		assert_int_equal(strstr(large, "OK") != NULL, is_healthy);
		assert_int_equal(band == ROLE_BANNER_CRITICAL || band == ROLE_BANNER_WARNING,
				 !is_healthy);
		assert_false(is_healthy && has(wall, " live"));
		board_free(board);
		scene_done(&w);
	}
}

static void the_band_is_filled_until_all_is_acknowledged(void **state)
{
	struct scene w;
	bool rings;
	scene_acknowledged(&w);
	struct board *board = board_new(&options, 120, 40);
	const struct surface *wall = board_draw(board, &w.world, 0, &rings);
	assert_int_equal(wall->cells[3 * wall->width].role, ROLE_BANNER_WARNING);
	assert_true(has(wall, "the rest is not acknowledged"));
	for (size_t i = 0; i < w.wc.problems->count; i++)
		history_acknowledge(w.history, problem_code_name(w.wc.problems->items[i].id), NULL,
				    w.world.now_ms + 7200000, "anna", w.world.now_ms);
	scene_judge(&w);
	wall = board_draw(board, &w.world, 0, &rings);
	assert_int_equal(wall->cells[3 * wall->width].role, ROLE_CRITICAL_TEXT);
	assert_false(has(wall, "not acknowledged"));
	board_free(board);
	scene_done(&w);
}

static void one_lost_cluster_does_not_make_all_lost(void **state)
{
	struct scene lost, failing;
	bool rings;
	scene_lost(&lost);
	scene_failing(&failing);
	for (int both = 0; both < 2; both++) {
		struct world_cluster clusters[] = { lost.wc, both ? lost.wc : failing.wc };
		const struct world world = { .clusters = clusters,
					     .count = ARRAY_SIZE(clusters),
					     .now_ms = failing.world.now_ms };
		struct board *board = board_new(&(struct board_options){ .page_ms = 0 }, 120, 40);
		assert_true(has(board_draw(board, &world, 0, &rings),
				both ? "LOST  2 clusters" : "CRITICAL  2 clusters"));
		board_free(board);
	}
	scene_done(&lost);
	scene_done(&failing);
}

/* Its rows are the status, the cause and the impact, with an empty line after each. */
static void the_cause_has_the_largest_letters(void **state)
{
	static const int sizes[][2] = { { 120, 40 }, { 160, 50 }, { 200, 50 }, { 240, 67 } };
	struct scene w;
	bool rings;
	scene_failing(&w);
	for (size_t i = 0; i < ARRAY_SIZE(sizes); i++) {
		struct board *board = board_new(&options, sizes[i][0], sizes[i][1]);
		const struct surface *wall = board_draw(board, &w.world, 0, &rings);
		int heights[4] = { 0 };
		size_t row = 0;
		for (int y = 0; y < wall->height && row < ARRAY_SIZE(heights); y++) {
			bool is_large = false;
			for (int x = 0; x < wall->width; x++)
				is_large |= wall->cells[y * wall->width + x].code / 16 == 0x258;
			heights[row] += is_large;
			row += !is_large && heights[row] > 0;
		}
		assert_int_equal(row, 3);
		assert_true(heights[1] >= heights[0] && heights[1] >= heights[2]);
		board_free(board);
	}
	scene_done(&w);
}

static void a_problem_from_before_the_start_has_a_least_age(void **state)
{
	struct scene w;
	bool rings;
	scene_lab(&w, "no-quorum");
	struct board *board = board_new(&options, 200, 50);
	assert_false(has(board_draw(board, &w.world, 0, &rings), "for at least"));
	w.world.now_ms += 180000;
	for (size_t i = 0; i < w.snapshot->source_count; i++)
		w.snapshot->sources[i].status.confirmed_ms = w.world.now_ms;
	assert_true(has(board_draw(board, &w.world, 0, &rings), "for at least 3m"));
	board_free(board);
	scene_done(&w);
}

/* Each large word is whole: it is in the plain text, or one that only block letters have. */
static void assert_whole_words(const char *large, const char *plain, struct arena *arena)
{
	static const char own[] =
		"WAS|LOST|NODE|SEC|MIN|HOURS|DAYS|OF|SERVICES|FAILING|DEGRADED|DOWN|MAY|BE|"
		"ALL|NO|LIVE|DATA|MISSING|ACK|CONNECTION|REFUSED|NOT|MONITORED|OLD|STALE";
	char *rest = arena_strdup(arena, large);
	for (char *word; (word = strsep(&rest, " |\n:,?()")) != NULL;) {
		const size_t len = strlen(word);
		bool is_whole = strspn(word, "0123456789") == len || text_is_choice(own, word);
		for (const char *at = plain; !is_whole && (at = strcasestr(at, word)) != NULL; at++)
			is_whole = (at == plain || strchr(" \n", at[-1]) != NULL) &&
				   strchr(" \n:,;", at[len]) != NULL;
		if (!is_whole)
			fail_msg("\"%s\" is no word:%s%s", word, large, plain);
	}
}

static void assert_readable(const struct surface *wall, bool of_all, struct arena *arena)
{
	struct bytes dump = { 0 };
	surface_dump(wall, &dump);
	*strstr(dump.data, " roles\n") = '\0';
	const char *plain = arena_take(arena, &dump);
	const char *large = big_words_read(wall, arena);
	if (strlen(large) == 1 || strstr(plain, ", then\n") != NULL)
		fail_msg("%s", plain);
	assert_whole_words(large, plain, arena);
	/* Only the grid's fold begins with an ellipsis, and no line ends with one. */
	if (strstr(plain, "…\n") != NULL || strstr(plain, "~\n") != NULL)
		fail_msg("a line is cut:\n%s", plain);
	for (int y = 0; y < wall->height; y++) {
		const struct cell *line = &wall->cells[y * wall->width];
		const bool is_band =
			line->role == ROLE_BANNER_CRITICAL || line->role == ROLE_BANNER_WARNING;
		for (int x = 0; is_band && x < wall->width; x++)
			assert_int_equal(line[x].role, line->role);
	}
	if (!of_all && strstr(plain, " online ") == NULL && strstr(plain, "  stale ") == NULL &&
	    strstr(plain, "ctl1  ") == NULL)
		fail_msg("no grid:\n%s", plain);
}

/* The words are read from the characters alone, so this holds without colors, too. */
static void large_words_are_whole_and_apart_at_every_size(void **state)
{
	static void (*const make[])(struct scene *) = {
		scene_healthy, scene_failing, scene_acknowledged, scene_three_down, scene_lost,
	};
	static const char *const names[] = { "lab", "overcloud", "ams-dc1-payments",
					     "frankfurt-production-payments-gateway-02" };
	static const struct key back = { .kind = KEY_ARROW_LEFT };
	static const struct key next = { .kind = KEY_ARROW_DOWN };
	for (size_t m = 0; m < ARRAY_SIZE(make); m++) {
		struct scene w;
		bool rings;
		make[m](&w);
		/* Each width, with heights, names, character sets and counts in ever new combinations. */
		for (int i = 0; i < 2 * 161; i++) {
			struct world_cluster clusters[] = { w.wc, w.wc, w.wc };
			for (size_t k = 0; k < ARRAY_SIZE(clusters); k++)
				clusters[k].name = names[((size_t)i / 3 + k) % ARRAY_SIZE(names)];
			const struct world world = { .clusters = clusters,
						     .count = i % 5 < 2 ? 3 : 1,
						     .now_ms = w.world.now_ms };
			const struct board_options asked = { .ascii = i % 2 != 0 };
			struct board *board =
				board_new(&asked, 80 + i / 2, 24 + (i * 15 + i / 44) % 44);
			struct arena *arena = arena_new();
			board_draw(board, &world, 0, &rings);
			board_key(board, &world, &next, 0);
			assert_readable(board_draw(board, &world, i * 60000, &rings), false, arena);
			if (world.count > 1) {
				board_key(board, &world, &back, 0);
				assert_readable(board_draw(board, &world, 0, &rings), true, arena);
			}
			arena_free(arena);
			board_free(board);
		}
		scene_done(&w);
	}
}

static void the_help(void **state)
{
	static const struct key help = { .kind = KEY_CHAR, .code = '?' };
	struct scene w;
	bool rings;
	scene_healthy(&w);
	struct board *board = board_new(&options, 80, 24);
	board_draw(board, &w.world, 0, &rings);
	board_key(board, &w.world, &help, 1000);
	assert_true(has(board_draw(board, &w.world, 2000, &rings), "Quits holter"));
	/* It goes by itself. */
	assert_false(has(board_draw(board, &w.world, 62000, &rings), "Quits holter"));
	board_free(board);
	scene_done(&w);
}

/* No size may crash or draw outside, with any world and page. */
static void every_size_is_sound(void **state)
{
	static void (*const make[])(struct scene *) = {
		scene_healthy, scene_failing, scene_stale,  scene_lost, scene_empty,
		scene_nothing, scene_hostile, scene_single, scene_big,  scene_demo,
	};
	static const struct key next = { .kind = KEY_ARROW_RIGHT };
	for (size_t m = 0; m < ARRAY_SIZE(make); m++) {
		struct scene w;
		bool rings;
		make[m](&w);
		struct board *board = board_new(&options, 1, 1);
		for (int width = 1; width < 330; width += width < 90 ? 7 : 41) {
			for (int height = 1; height < 95; height += height < 30 ? 3 : 19) {
				board_resize(board, width, height);
				for (int page = 0; page < 6; page++) {
					assert_sound(board_draw(board, &w.world, 1, &rings));
					board_key(board, &w.world, &next, 1);
				}
			}
		}
		board_free(board);
		scene_done(&w);
	}
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	setenv("TZ", "UTC", 1);
	tzset();
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(whole_screens),
		cmocka_unit_test(several_clusters),
		cmocka_unit_test(texts_of_the_pages),
		cmocka_unit_test(the_help),
		cmocka_unit_test(every_size_is_sound),
		cmocka_unit_test(missing_data_never_looks_healthy),
		cmocka_unit_test(the_band_is_filled_until_all_is_acknowledged),
		cmocka_unit_test(one_lost_cluster_does_not_make_all_lost),
		cmocka_unit_test(the_cause_has_the_largest_letters),
		cmocka_unit_test(a_problem_from_before_the_start_has_a_least_age),
		cmocka_unit_test(large_words_are_whole_and_apart_at_every_size),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
