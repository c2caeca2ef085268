/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the wall does over time: whose turn it is, what its keys do, and that it grows with nothing. */

#include <dirent.h>
#include <locale.h>
#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "console/wall/board.h"
#include "console/wall/cycle.h"
#include "diagnosis/rules/problems.h"
#include "diagnosis/wording/item.h"
#include "diagnosis/wording/sentence.h"
#include "report/tables/tile.h"
#include "report/tables/words.h"
#include "support/big_words.h"
#include "support/built.h"
#include "support/letters.h"
#include "support/remedies.h"
#include "support/surface_dump.h"
#include "support/test.h"
#include "support/wall_clusters.h"
#include "ui/bigtext.h"

#define PAGE_MS 15000

/* Turns. */

/* "Clusters", "front c1" … of where a cycle is. */
static const char *where(const struct cycle *cycle, const struct wall_clusters *f)
{
	const struct wall_page *page = wall_pages[cycle->page];
	if (page->of_all)
		return page->name;
	return arena_printf(f->arena, "%s %s", page->name, f->world.clusters[cycle->cluster].name);
}

/* Goes on by the clock and compares each turn. */
static void assert_turns(struct cycle *cycle, struct wall_clusters *f,
			 const struct cycle_scene *scene, const char *const *turns)
{
	for (size_t i = 0; turns[i] != NULL; i++) {
		assert_string_equal(where(cycle, f), turns[i]);
		int64_t now = cycle->since_ms;
		cycle_tick(cycle, scene, now + PAGE_MS - 1);
		assert_string_equal(where(cycle, f), turns[i]);
		cycle_tick(cycle, scene, now + PAGE_MS);
	}
}

#define TURNS(...) \
	(const char *const[]) \
	{ \
		__VA_ARGS__, NULL \
	}

static struct cycle_scene scene_of(struct wall_clusters *f)
{
	return (struct cycle_scene){ .world = &f->world, .arena = f->arena, .matrix = &f->matrix };
}

static void one_cluster_stays_on_its_front_page(void **state)
{
	struct wall_clusters f;
	struct cycle cycle = { .page_ms = PAGE_MS };
	wall_clusters_begin(&f, 1);
	const struct cycle_scene scene = scene_of(&f);
	cycle_begin(&cycle, &scene, 0);
	for (int i = 0; i < 2; i++) {
		assert_turns(&cycle, &f, &scene, TURNS("front c0", "front c0", "front c0"));
		/* A page that a key has chosen has one turn. */
		cycle_step(&cycle, &scene, true, cycle.since_ms);
		assert_turns(&cycle, &f, &scene, TURNS("grid c0", "front c0", "front c0"));
		wall_clusters_fail(&f, 0);
	}
	wall_clusters_end(&f);
}

static void calm_clusters_have_their_turns(void **state)
{
	const struct {
		size_t count;
		const char *const *turns;
	} cases[] = {
		{ 3,
		  TURNS("clusters", "front c0", "front c1", "front c2", "clusters", "front c0") },
		{ 4,
		  TURNS("clusters", "front c0", "clusters", "front c1", "clusters", "front c2") },
		{ WALL_CLUSTERS, TURNS("clusters", "clusters", "clusters") },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct wall_clusters f;
		struct cycle cycle = { .page_ms = PAGE_MS };
		wall_clusters_begin(&f, cases[i].count);
		const struct cycle_scene scene = scene_of(&f);
		cycle_begin(&cycle, &scene, 0);
		assert_turns(&cycle, &f, &scene, cases[i].turns);
		wall_clusters_end(&f);
	}
}

static void only_the_most_urgent_clusters_have_a_turn(void **state)
{
	struct wall_clusters f;
	struct scene warned;
	struct cycle cycle = { .page_ms = PAGE_MS };
	wall_clusters_begin(&f, WALL_CLUSTERS);
	scene_lab(&warned, "link-down");
	for (size_t i = 0; i < warned.snapshot->source_count; i++)
		warned.snapshot->sources[i].status.confirmed_ms = f.world.now_ms;
	const struct cycle_scene scene = scene_of(&f);
	cycle_begin(&cycle, &scene, 0);
	f.clusters[2] = warned.wc;
	f.clusters[2].name = "c2";
	cycle_tick(&cycle, &scene, 1);
	assert_turns(&cycle, &f, &scene, TURNS("front c2", "front c2"));
	wall_clusters_fail(&f, 4);
	cycle_tick(&cycle, &scene, cycle.since_ms + 1);
	assert_turns(&cycle, &f, &scene, TURNS("front c4", "front c4", "front c4"));
	wall_clusters_fail(&f, 9);
	assert_turns(&cycle, &f, &scene, TURNS("front c4", "front c9", "front c4", "front c9"));
	wall_clusters_fail(&f, 5);
	wall_clusters_fail(&f, 6);
	assert_turns(&cycle, &f, &scene, TURNS("front c4", "clusters", "front c5", "clusters"));
	for (size_t i = 0; i < WALL_CLUSTERS; i++)
		wall_clusters_mend(&f, i);
	assert_turns(&cycle, &f, &scene, TURNS("front c6", "clusters", "clusters"));
	scene_done(&warned);
	wall_clusters_end(&f);
}

static void steps_lead_back_where_they_came_from(void **state)
{
	for (size_t count = 1; count < WALL_CLUSTERS; count++) {
		struct wall_clusters f;
		struct cycle cycle = { .page_ms = 0 };
		wall_clusters_begin(&f, count);
		wall_clusters_fail(&f, 0);
		wall_clusters_fail(&f, count / 2);
		struct cycle_scene scene = scene_of(&f);
		cycle_begin(&cycle, &scene, 0);
		for (int i = 0; i < 30; i++) {
			const struct cycle before = cycle;
			cycle_step(&cycle, &scene, true, i);
			const struct cycle after = cycle;
			cycle_step(&cycle, &scene, false, i);
			assert_int_equal(cycle.page, before.page);
			if (!wall_pages[cycle.page]->of_all)
				assert_int_equal(cycle.cluster, before.cluster);
			cycle = after;
		}
		wall_clusters_end(&f);
	}
}

/* Board. */

static enum board_action press(struct board *board, const struct wall_clusters *f, const char *name,
			       int64_t now_ms)
{
	struct key key;
	assert_true(key_parse(name, &key));
	return board_key(board, &f->world, &key, now_ms);
}

/* Whether the next frame has these words, be it in capitals. */
static bool shows(struct board *board, const struct wall_clusters *f, int64_t now_ms,
		  const char *words)
{
	bool rings;
	struct bytes dump = { 0 };
	surface_dump(board_draw(board, &f->world, now_ms, &rings), &dump);
	*strstr(dump.data, " roles\n") = '\0';
	bool found = strcasestr(dump.data, words) != NULL;
	bytes_done(&dump);
	return found;
}

static const struct board_options options = { .page_ms = PAGE_MS, .flash = true };

static void keys_do_what_the_help_says_and_no_other_does_anything(void **state)
{
	static const char *const others[] = {
		"a", "u", "w", ":", "Enter", "x", "D", "!", "/", "s"
	};
	struct wall_clusters f;
	wall_clusters_begin(&f, 2);
	struct board *board = board_new(&options, 120, 40);
	assert_true(shows(board, &f, 0, "2 clusters"));
	assert_int_equal(press(board, &f, "Right", 0), BOARD_NOTHING);
	assert_true(shows(board, &f, 0, "c0  no problems"));
	press(board, &f, "Down", 0);
	assert_true(shows(board, &f, 0, "c1  no problems"));
	press(board, &f, "k", 0);
	assert_true(shows(board, &f, 0, "c0  no problems"));
	press(board, &f, "h", 0);
	assert_true(shows(board, &f, 0, "2 clusters"));
	press(board, &f, "Tab", 0);
	press(board, &f, "j", 0);
	press(board, &f, "Up", 0);
	assert_true(shows(board, &f, 0, "c0  no problems"));
	press(board, &f, "Left", 0);
	assert_true(shows(board, &f, 0, "2 clusters"));
	press(board, &f, "?", 1);
	assert_true(shows(board, &f, 1, "Quits holter"));
	assert_int_equal(press(board, &f, "Esc", 1), BOARD_NOTHING);
	assert_false(shows(board, &f, 1, "Quits holter"));
	press(board, &f, "z", 0);
	assert_true(shows(board, &f, 10 * PAGE_MS, "paused"));
	assert_true(shows(board, &f, 11 * PAGE_MS, "2 clusters"));
	press(board, &f, "z", 11 * PAGE_MS);
	assert_true(shows(board, &f, 12 * PAGE_MS, "c0  no problems"));
	assert_int_equal(press(board, &f, "r", 0), BOARD_REFRESH);
	assert_int_equal(press(board, &f, "t", 0), BOARD_NEXT_THEME);
	assert_int_equal(press(board, &f, "q", 0), BOARD_QUIT);
	for (size_t i = 0; i < ARRAY_SIZE(others); i++) {
		char words[64];
		assert_int_equal(press(board, &f, others[i], 0), BOARD_NOTHING);
		snprintf(words, sizeof(words), "%s does nothing here", others[i]);
		assert_true(shows(board, &f, 0, words));
	}
	board_free(board);
	wall_clusters_end(&f);
}

static void something_critical_comes_to_the_front_rings_and_flashes(void **state)
{
	struct wall_clusters f;
	bool rings;
	wall_clusters_begin(&f, 6);
	struct board *board = board_new(&options, 120, 40);
	board_draw(board, &f.world, 0, &rings);
	assert_false(rings);
	wall_clusters_fail(&f, 3);
	const struct surface *surface = board_draw(board, &f.world, 1000, &rings);
	assert_true(rings);
	/* The verdict's place changes its look each second, and stops after a while. */
	size_t verdict = 3 * (size_t)surface->width + 3;
	uint8_t first = surface->cells[verdict].role;
	uint8_t second = board_draw(board, &f.world, 2000, &rings)->cells[verdict].role;
	assert_false(rings);
	assert_int_equal(first, ROLE_CRITICAL_TEXT);
	assert_int_equal(second, ROLE_BANNER_CRITICAL);
	for (int64_t now = 11000; now < 15000; now += 500)
		assert_int_equal(board_draw(board, &f.world, now, &rings)->cells[verdict].role,
				 ROLE_BANNER_CRITICAL);
	assert_true(shows(board, &f, 15000, "c3  2 critical"));
	/* A page that a person holds stays. */
	press(board, &f, "k", 15000);
	press(board, &f, "z", 15000);
	assert_true(shows(board, &f, 15000, "c2  no problems"));
	wall_clusters_fail(&f, 5);
	board_draw(board, &f.world, 16000, &rings);
	assert_true(rings);
	assert_true(shows(board, &f, 16500, "c2  no problems"));
	assert_true(shows(board, &f, 16500, "new critical problem: c5"));
	board_free(board);
	wall_clusters_end(&f);
}

/* The clusters that are not well come first. They have lines of their own, as many as there is room for. */
static void the_wall_lists_clusters_with_problems_first(void **state)
{
	static const struct {
		int width, height;
		size_t wrong;
		const char *last; /* the name of the last cluster */
		const char *rows[3];
	} cases[] = {
		{ 80, 24, 2, "c11", { "✗ c4 CRITICAL\n", "1m: ctl3 is UNCLEAN", "  c0 OK" } },
		{ 60,
		  18,
		  2,
		  "c11",
		  { "✗ c4 CRITICAL\n    1m: ctl3 was lost; all 6 services may be unreachable\n",
		    "✗ c5 CRITICAL\n    1m: ctl3 was lost; all 6 services may be unreachable\n\n",
		    "  c10 OK     c11 OK" } },
		/* Healthy clusters are the first that are only counted. */
		{ 60,
		  16,
		  7,
		  "one-with-a-long-name",
		  { "✗ c4 CRITICAL  NODE LOST\n", "✗ c9 CRITICAL               ✗ c10 CRITICAL\n\n",
		    "  c2 OK                       +2 more" } },
		{ 60,
		  16,
		  12,
		  "c11",
		  { "✗ c1 CRITICAL  NODE LOST", "✗ c2 CRITICAL               ✗ c3 CRITICAL\n" } },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct wall_clusters f;
		wall_clusters_begin(&f, WALL_CLUSTERS);
		f.clusters[WALL_CLUSTERS - 1].name = cases[i].last;
		for (size_t k = 0; k < cases[i].wrong; k++)
			wall_clusters_fail(&f, cases[i].wrong == WALL_CLUSTERS ? k : 4 + k);
		struct board *board = board_new(&(struct board_options){ .page_ms = 0 },
						cases[i].width, cases[i].height);
		for (size_t k = 0; k < 3 && cases[i].rows[k] != NULL; k++) {
			if (!shows(board, &f, 0, cases[i].rows[k]))
				fail_msg("case %zu lacks \"%s\"", i, cases[i].rows[k]);
		}
		board_free(board);
		wall_clusters_end(&f);
	}
}

/* One row of block letters is too short for the headline: it has the problem in short, and another row the effect on
 * users. */
static void a_long_headline_is_read_from_afar(void **state)
{
	struct builder *b = builder_members("n1", NULL);
	struct hap_info *info = builder_haproxy(b, "lb");
	info->connections = info->max_connections = 100;
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	struct built built = built_new(b);
	built_judge(&built);
	const struct world world = { .clusters = &built.wc, .count = 1, .now_ms = BUILDER_NOW_MS };
	struct board *board = board_new(&options, 120, 40);
	struct bytes dump = { 0 };
	bool rings;
	surface_dump(board_draw(board, &world, 0, &rings), &dump);
	assert_non_null(
		strstr(dump.data, "  impact  new connections to web and api wait or fail\n"));
	assert_non_null(strstr(dump.data, "\n  ✗ web "));
	board_free(board);
	board = board_new(&options, 80, 24);
	bytes_done(&dump);
	const struct surface *small = board_draw(board, &world, 0, &rings);
	surface_dump(small, &dump);
	assert_non_null(strstr(big_words_read(small, built.problems->arena), "HAPROXY FULL"));
	assert_non_null(strstr(dump.data, "HAProxy lb is not accepting new connections: 100 open"));
	bytes_done(&dump);
	board_free(board);
	built_done(&built);
}

/* Each problem has a short form that a wall of 80 columns has room for. */
static void each_problem_has_a_short_form(void **state)
{
	size_t count;
	const struct problem_rule *rules = problem_rules(&count);
	for (size_t i = 0; i < count; i++) {
		struct bigtext big;
		if (strlen(rules[i].short_title) > 16 ||
		    !bigtext_fit(&big, rules[i].short_title, 75, 4, 1, false))
			fail_msg("%s: \"%s\" is too long", problem_code_name(rules[i].id),
				 rules[i].short_title);
	}
}

/* A tile with a warning has the reason, even if the resource runs. */
static void the_tile_of_an_unmanaged_resource_has_the_reason(void **state)
{
	struct builder *b = builder_members("n1", NULL);
	struct pcmk_resource *vip = builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", NULL);
	builder_run(b, vip, PCMK_ROLE_STARTED, "n1");
	vip->managed = TRI_FALSE;
	struct built built = built_new(b);
	struct arena *arena = arena_new();
	const struct tile_set set = tile_resources(&built.wc, BUILDER_NOW_MS, arena);
	assert_int_equal(set.count, 1);
	assert_int_equal(set.items[0].mark, MARK_WARNING);
	assert_string_equal(set.items[0].word, "Started, unmanaged");
	arena_free(arena);
	built_done(&built);
}

static void problems_that_do_not_fit_take_turns(void **state)
{
	struct wall_clusters f;
	wall_clusters_begin(&f, 1);
	wall_clusters_fail(&f, 0);
	struct board *board = board_new(&options, 80, 24);
	size_t count = 0;
	size_t shown_first = 0;
	int64_t now_ms = 0;
	ITEM_FOREACH (item, f.wrong.problems) {
		const struct statement said = item_statement(&item);
		count++;
		shown_first += shows(board, &f, 0, sentence_head(&said, f.arena));
	}
	assert_true(shown_first < count);
	assert_true(shows(board, &f, 0, " more problem"));
	ITEM_FOREACH (item, f.wrong.problems) {
		const struct statement said = item_statement(&item);
		for (size_t turns = 0; !shows(board, &f, now_ms, sentence_head(&said, f.arena));
		     turns++) {
			assert_true(turns < count);
			now_ms += PAGE_MS;
		}
		assert_true(shows(board, &f, now_ms, "ctl3 is UNCLEAN"));
	}
	board_free(board);
	wall_clusters_end(&f);
}

static void the_wall_clock_may_step(void **state)
{
	struct wall_clusters f;
	wall_clusters_begin(&f, 2);
	wall_clusters_fail(&f, 0);
	struct board *board = board_new(&options, 120, 40);
	assert_true(shows(board, &f, 0, "for 1m  "));
	assert_true(shows(board, &f, 0, "1 other cluster OK"));
	/* Back by a day: ages that would lie ahead are not shown. */
	f.world.now_ms -= 86400000;
	assert_true(shows(board, &f, PAGE_MS, "c0  2 critical"));
	assert_false(shows(board, &f, PAGE_MS, " 1m  "));
	/* Forward: what was read before is old until it is read again, in both clusters. */
	f.world.now_ms += 2 * (int64_t)86400000;
	assert_true(shows(board, &f, PAGE_MS, "stale 1d"));
	assert_true(shows(board, &f, PAGE_MS, "c1 LOST"));
	assert_true(shows(board, &f, 2 * PAGE_MS, "LOST  c1  current state unknown"));
	board_free(board);
	wall_clusters_end(&f);
}

static void the_picture_moves_so_that_nothing_burns_in(void **state)
{
	struct wall_clusters f;
	bool rings;
	uint32_t corners = 0;
	wall_clusters_begin(&f, 1);
	struct board *board = board_new(&options, 80, 24);
	for (int64_t minute = 0; minute < 4; minute++) {
		const struct surface *s = board_draw(board, &f.world, minute * 60000, &rings);
		for (int corner = 0; corner < 4; corner++) {
			/* The first letter of the title. */
			if (s->cells[corner / 2 * s->width + 2 + corner % 2].code == 'h')
				corners |= 1U << corner;
		}
	}
	assert_int_equal(corners, 0xF);
	board_free(board);
	wall_clusters_end(&f);
}

static size_t open_files(void)
{
	size_t count = 0;
	DIR *folder = opendir("/proc/self/fd");
	assert_non_null(folder);
	while (readdir(folder) != NULL)
		count++;
	closedir(folder);
	return count;
}

/* A month at a frame each quarter of an hour, with everything changing all the time. That nothing is lost is
 * what the sanitizers see. */
static void a_month_leaves_nothing_behind(void **state)
{
	static const struct {
		int width;
		int height;
	} sizes[] = { { 80, 24 }, { 200, 60 }, { 240, 63 }, { 20, 5 }, { 120, 40 } };
	struct wall_clusters f;
	bool rings;
	wall_clusters_begin(&f, WALL_CLUSTERS);
	struct board *board = board_new(&options, 80, 24);
	board_draw(board, &f.world, 0, &rings);
	size_t files = open_files();
	for (int i = 0; i < 2880; i++) {
		size_t cluster = (size_t)i * 7 % WALL_CLUSTERS;
		if (i % 3 == 0)
			wall_clusters_fail(&f, cluster);
		else
			wall_clusters_mend(&f, cluster);
		if (i % 50 == 0)
			board_resize(board, sizes[i / 50 % 4].width, sizes[i / 50 % 4].height);
		if (i % 11 == 0)
			press(board, &f, i % 2 == 0 ? "Right" : "j", (int64_t)i * 900000);
		if (i % 77 == 0)
			press(board, &f, "?", (int64_t)i * 900000);
		f.world.now_ms += i % 100 == 0 ? -3600000 : 900000;
		board_draw(board, &f.world, (int64_t)i * 900000, &rings);
	}
	assert_int_equal(open_files(), files);
	board_free(board);
	wall_clusters_end(&f);
}

/* Pacemaker has nothing to say against the resource. */
static void an_application_without_takeover_is_named_and_marked(void **state)
{
	struct built built = built_hana(false);
	struct arena *arena = arena_new();
	assert_string_equal(problem_rule_find(built.problems->items[0].code)->short_title,
			    "NO FAILOVER");
	assert_string_equal(letters_of(built.problems).narrow, "SAP HANA UP, NO SPARE");
	const struct tile_set set = tile_resources(&built.wc, BUILDER_NOW_MS, arena);
	assert_int_equal(set.items[0].mark, MARK_CRITICAL);
	assert_string_equal(set.items[0].word, "unprotected");
	assert_int_equal(words_resource_mark(&built.wc, 0), MARK_CRITICAL);
	arena_free(arena);
	built_done(&built);
}

static void a_command_is_shown_whole_or_not_at_all(void **state)
{
	struct remedy_step step = { STEP_SHOWN(
		"journalctl --unit=pacemaker --unit=corosync --unit=haproxy --unit=keepalived "
		"--unit=sbd --unit=drbd --unit=booth --unit=pcsd --since=-1h --grep=its-end") };
	bool has_shown = false;
	bool has_referred = false;
	struct wall_clusters f;
	wall_clusters_begin(&f, 1);
	wall_clusters_fail(&f, 0);
	for (size_t i = 0; i < f.wrong.problems->count; i++) {
		struct problem *p = (struct problem *)(uintptr_t)&f.wrong.problems->items[i];
		p->on_demand = NULL;
		p->steps = (struct remedy){ .items = &step, .count = 1 };
	}
	for (int height = 12; height <= 50; height++) {
		struct board *board = board_new(&options, 80, height);
		const bool is_shown = shows(board, &f, 0, "journalctl --unit=pacemaker");
		assert_int_equal(shows(board, &f, 0, "--grep=its-end"), is_shown);
		has_shown = has_shown || is_shown;
		has_referred =
			has_referred || shows(board, &f, 0, "see the console for the next step");
		board_free(board);
	}
	assert_true(has_shown);
	assert_true(has_referred);
	wall_clusters_end(&f);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(one_cluster_stays_on_its_front_page),
		cmocka_unit_test(calm_clusters_have_their_turns),
		cmocka_unit_test(only_the_most_urgent_clusters_have_a_turn),
		cmocka_unit_test(problems_that_do_not_fit_take_turns),
		cmocka_unit_test(steps_lead_back_where_they_came_from),
		cmocka_unit_test(keys_do_what_the_help_says_and_no_other_does_anything),
		cmocka_unit_test(something_critical_comes_to_the_front_rings_and_flashes),
		cmocka_unit_test(the_wall_lists_clusters_with_problems_first),
		cmocka_unit_test(a_long_headline_is_read_from_afar),
		cmocka_unit_test(each_problem_has_a_short_form),
		cmocka_unit_test(the_tile_of_an_unmanaged_resource_has_the_reason),
		cmocka_unit_test(the_wall_clock_may_step),
		cmocka_unit_test(the_picture_moves_so_that_nothing_burns_in),
		cmocka_unit_test(a_month_leaves_nothing_behind),
		cmocka_unit_test(an_application_without_takeover_is_named_and_marked),
		cmocka_unit_test(a_command_is_shown_whole_or_not_at_all),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
