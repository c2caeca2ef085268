/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A thousand clusters on one screen: those with problems in words, the others as a number for each site. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/mem.h"
#include "console/wall/board.h"
#include "model/live_incident.h"
#include "report/tables/groups.h"
#include "support/shown.h"
#include "support/surface_dump.h"
#include "support/test.h"

#define CLUSTERS 1000
#define SITES    4

struct many {
	struct shown shown; /* first: the failing one */
	struct scene healthy;
	struct scene empty; /* nothing was read of it */
	struct world_cluster clusters[CLUSTERS];
	size_t order[CLUSTERS];
	char names[CLUSTERS][16];
	struct label label[SITES];
	struct labels labels[SITES];
	char texts[SITES][32];
};

static const char *const sites[SITES] = { "berlin", "hamburg", "munich", "vienna" };

static void put(struct many *m, size_t cluster, const struct scene *scene)
{
	m->clusters[cluster] = scene->wc;
	m->clusters[cluster].name = m->names[cluster];
	m->clusters[cluster].world = &m->shown.w.world;
	m->clusters[cluster].labels = &m->labels[cluster % SITES];
	world_sort(m->clusters, CLUSTERS, m->order);
}

static int set_up(void **state)
{
	struct many *m = xcalloc(1, sizeof(*m));
	scene_healthy(&m->healthy);
	scene_empty(&m->empty);
	scene_failing(&m->shown.w);
	m->shown.screen = screen_new(120, 40, false);
	for (size_t i = 0; i < SITES; i++) {
		snprintf(m->texts[i], sizeof(m->texts[i]), "site:%s", sites[i]);
		m->label[i] = (struct label){ "site", sites[i] };
		m->labels[i] = (struct labels){ &m->label[i], 1, m->texts[i] };
	}
	for (size_t i = 0; i < CLUSTERS; i++) {
		snprintf(m->names[i], sizeof(m->names[i]), "c%03zu", i);
		m->clusters[i] = m->healthy.wc;
	}
	for (size_t i = 0; i < CLUSTERS; i++) {
		m->clusters[i].name = m->names[i];
		m->clusters[i].world = &m->shown.w.world;
		m->clusters[i].labels = &m->labels[i % SITES];
	}
	world_sort(m->clusters, CLUSTERS, m->order);
	m->shown.w.world.clusters = m->clusters;
	m->shown.w.world.count = CLUSTERS;
	m->shown.w.world.worst_first = m->order;
	m->shown.w.world.group_by = "site";
	*state = m;
	return 0;
}

static int tear_down(void **state)
{
	struct many *m = *state;
	screen_free(m->shown.screen);
	scene_done(&m->shown.w);
	scene_done(&m->healthy);
	scene_done(&m->empty);
	free(m);
	return 0;
}

static void sites_are_counted(void **state)
{
	struct many *m = *state;
	struct arena *arena = arena_new();
	enum mark marks[CLUSTERS];
	for (size_t i = 0; i < CLUSTERS; i++)
		marks[i] = MARK_OK;
	marks[0] = MARK_WARNING; /* berlin */
	marks[1] = MARK_BUSY; /* hamburg */
	for (size_t i = 2; i < CLUSTERS / 4 * 3; i += SITES)
		marks[i] = MARK_CRITICAL; /* most of munich */
	const struct cluster_groups groups = groups_find(&m->shown.w.world, marks, arena);
	assert_int_equal(groups.count, SITES);
	for (size_t i = 0; i < SITES; i++) {
		assert_string_equal(groups.items[i].name, sites[i]);
		assert_int_equal(groups.items[i].count, CLUSTERS / SITES);
		assert_int_equal(groups.of[i], i);
	}
	assert_string_equal(groups_text(&groups.items[0], arena), "249 of 250 OK");
	assert_string_equal(groups_text(&groups.items[1], arena), "249 of 250 OK, 1 pending");
	assert_string_equal(groups_text(&groups.items[2], arena), "63 of 250 OK");
	assert_string_equal(groups_text(&groups.items[3], arena), "250 OK");
	assert_false(groups.items[0].is_down);
	assert_true(groups.items[2].is_down);
	assert_int_equal(groups.items[2].worst, 2);
	arena_free(arena);
}

static void without_labels_all_are_one_group(void **state)
{
	struct many *m = *state;
	struct arena *arena = arena_new();
	enum mark marks[CLUSTERS] = { MARK_NONE };
	m->shown.w.world.group_by = "stage";
	const struct cluster_groups groups = groups_find(&m->shown.w.world, marks, arena);
	assert_int_equal(groups.count, 1);
	assert_string_equal(groups.items[0].name, "all clusters");
	assert_string_equal(groups_text(&groups.items[0], arena), "1000 OK");
	arena_free(arena);
}

/* An unknown state is not OK. Among equally bad clusters the latest change is first. */
static void the_order_is_that_of_attention(void **state)
{
	struct many *m = *state;
	put(m, 700, &m->empty);
	put(m, 500, &m->shown.w);
	put(m, 900, &m->shown.w);
	assert_int_equal(m->order[0], 500);
	assert_int_equal(m->order[1], 900);
	assert_int_equal(m->order[2], 700);
	assert_int_equal(m->order[3], 0);
	struct live_incident newest = *live_incident_first(m->shown.w.problems);
	struct problems other = *m->shown.w.problems;
	newest.began_ms++;
	other.incidents = &(struct live_incidents){ .items = &newest, .count = 1, .open_count = 1 };
	m->clusters[900].problems = &other;
	world_sort(m->clusters, CLUSTERS, m->order);
	assert_int_equal(m->order[0], 900);
	m->clusters[900].problems = m->shown.w.problems;
}

static void the_console_lists_clusters_with_problems(void **state)
{
	struct many *m = *state;
	put(m, 500, &m->shown.w);
	screen_draw(m->shown.screen, &m->shown.w.world);
	shown_press(&m->shown, "0");
	assert_string_equal(shown_rows(&m->shown), "c500");
	assert_true(shown_has(&m->shown, LINE_ANY, "berlin 249 of 250 OK"));
	assert_true(shown_has(&m->shown, LINE_ANY, "hamburg 250 OK"));
	/* A new and worse cluster is selected, unless a person has selected another one. */
	put(m, 100, &m->shown.w);
	screen_draw(m->shown.screen, &m->shown.w.world);
	assert_true(shown_is_selected(&m->shown, "c100"));
	shown_press(&m->shown, "Down");
	put(m, 50, &m->shown.w);
	screen_draw(m->shown.screen, &m->shown.w.world);
	assert_true(shown_is_selected(&m->shown, "c500"));
	put(m, 50, &m->healthy);
	put(m, 100, &m->healthy);
	/* A search finds clusters without problems, too, by their names and labels. */
	shown_type(&m->shown, "/c99");
	shown_press(&m->shown, "Enter");
	assert_string_equal(shown_rows(&m->shown),
			    "c990|c991|c992|c993|c994|c995|c996|c997|c998|c999");
	shown_press(&m->shown, "Esc");
	assert_string_equal(shown_rows(&m->shown), "c500");
	shown_type(&m->shown, "/site:hamburg");
	shown_press(&m->shown, "Enter");
	assert_true(shown_has(&m->shown, LINE_ANY, "250 of 1000"));
}

static void the_wall_omits_healthy_clusters_if_there_are_many(void **state)
{
	static const int sizes[][2] = { { 80, 24 }, { 120, 40 }, { 200, 60 }, { 300, 60 } };
	struct many *m = *state;
	put(m, 500, &m->shown.w);
	for (size_t i = 0; i < ARRAY_SIZE(sizes); i++) {
		struct bytes text = { 0 };
		const struct board_options options = { .page_ms = 0, .ascii = true };
		struct board *board = board_new(&options, sizes[i][0], sizes[i][1]);
		bool rings;
		surface_dump(board_draw(board, &m->shown.w.world, 0, &rings), &text);
		assert_non_null(strstr(text.data, "c500"));
		assert_null(strstr(text.data, "c501"));
		/* "+499 more" would count clusters; a problem may name "web and 4 more". */
		for (const char *at = text.data; (at = strstr(at, " more")) != NULL; at++) {
			const char *number = at;
			while (number > text.data && number[-1] >= '0' && number[-1] <= '9')
				number--;
			assert_int_not_equal(number[-1], '+');
		}
		board_free(board);
		bytes_done(&text);
	}
}

#define CASE(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		CASE(sites_are_counted),
		CASE(without_labels_all_are_one_group),
		CASE(the_order_is_that_of_attention),
		CASE(the_console_lists_clusters_with_problems),
		CASE(the_wall_omits_healthy_clusters_if_there_are_many),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
