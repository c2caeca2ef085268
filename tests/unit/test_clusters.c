/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Several clusters on one screen: the list of them, and going from one to another. */

#include <stdlib.h>

#include "base/attr.h"
#include "base/mem.h"
#include "console/screen.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/shown.h"
#include "support/test.h"

enum { HEALTHY, LOST, FAILING, CLUSTERS };

struct several {
	struct shown shown; /* first: the failing one */
	struct scene healthy;
	struct scene lost;
	struct world_cluster clusters[CLUSTERS];
};

static int set_up(void **state)
{
	static const char *const names[] = { "calm", "gone", "trouble" };
	struct several *s = xcalloc(1, sizeof(*s));
	scene_healthy(&s->healthy);
	scene_lost(&s->lost);
	scene_failing(&s->shown.w);
	s->shown.screen = screen_new(120, 40, false);
	s->clusters[HEALTHY] = s->healthy.wc;
	s->clusters[LOST] = s->lost.wc;
	s->clusters[FAILING] = s->shown.w.wc;
	s->shown.w.world.clusters = s->clusters;
	s->shown.w.world.count = CLUSTERS;
	for (size_t i = 0; i < CLUSTERS; i++) {
		s->clusters[i].name = names[i];
		s->clusters[i].world = &s->shown.w.world;
	}
	screen_draw(s->shown.screen, &s->shown.w.world);
	*state = s;
	return 0;
}

static int tear_down(void **state)
{
	struct several *s = *state;
	screen_free(s->shown.screen);
	scene_done(&s->shown.w);
	scene_done(&s->healthy);
	scene_done(&s->lost);
	free(s);
	return 0;
}

static void a_list_shows_the_worst_first(void **state)
{
	struct several *s = *state;
	char scratch[SCRATCH_SIZE];
	const struct world_cluster *any = &s->clusters[HEALTHY];
	assert_int_equal(clusters_table.count(any), CLUSTERS);
	assert_string_equal(clusters_table.key(any, 0, scratch), "gone");
	assert_string_equal(clusters_table.key(any, 1, scratch), "trouble");
	assert_string_equal(clusters_table.key(any, 2, scratch), "calm");
	assert_int_equal(clusters_table.mark(any, 0), MARK_CRITICAL);
	assert_int_equal(clusters_table.mark(any, 2), MARK_OK);
	shown_press(&s->shown, "0");
	assert_string_equal(shown_columns(&s->shown),
			    "CLUSTER|STATE|QUORUM|NODES|RUNNING|SERVERS|AGE|PROBLEM"
			    "                                       worst first");
	assert_string_equal(shown_rows(&s->shown), "gone|trouble|calm");
	assert_string_equal(shown_cell(&s->shown, "trouble", "NODES"), "2/3");
	assert_string_equal(shown_cell(&s->shown, "gone", "AGE"), "3m 5s");
	assert_true(shown_has(&s->shown, LINE_ANY, "live   no problems"));
	assert_int_equal(shown_role(&s->shown, "trouble", "STATE"), ROLE_CRITICAL_TEXT);
	assert_true(shown_is_selected(&s->shown, "gone"));
	screen_resize(s->shown.screen, 80, 24);
	assert_string_equal(shown_columns(&s->shown),
			    "CLUSTER|STATE|QUORUM|NODES|AGE|PROBLEM                 worst first");
}

/* This holds for every view and every size of the screen. */
static void each_view_mentions_other_critical_clusters(void **state)
{
	static const int sizes[][2] = { { 60, 20 }, { 80, 24 }, { 120, 40 }, { 200, 60 } };
	struct several *s = *state;
	for (size_t i = 0; i < ARRAY_SIZE(sizes); i++) {
		screen_resize(s->shown.screen, sizes[i][0], sizes[i][1]);
		for (const char *view = "1234567"; *view != '\0'; view++) {
			shown_press(&s->shown, (const char[]){ *view, '\0' });
			assert_true(shown_has(&s->shown, LINE_ANY,
					      " 2 other clusters critical (0 shows them)"));
		}
		shown_press(&s->shown, "0");
		assert_false(shown_has(&s->shown, LINE_ANY, "other clusters critical"));
	}
}

/* The view of a healthy cluster shows the problem of the other one. */
static void the_problem_of_a_single_other_cluster_is_shown(void **state)
{
	struct several *s = *state;
	s->shown.w.world.count = LOST + 1;
	shown_press(&s->shown, "1");
	assert_true(shown_has(&s->shown, LINE_ANY,
			      " gone: holter cannot reach the cluster (0 shows all)"));
	screen_resize(s->shown.screen, 60, 20);
	shown_press(&s->shown, "1");
	assert_true(shown_has(&s->shown, LINE_ANY, " 1 other cluster critical (0 shows them)"));
	s->shown.w.world.count = CLUSTERS;
}

static void a_resource_of_unknown_state_does_not_count_as_running(void **state)
{
	struct builder *b = builder_members("n1", NULL);
	builder_node(b, "n2", "2", PCMK_NODE_MEMBER)->unclean = TRI_TRUE;
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", NULL), PCMK_ROLE_STARTED,
		    "n1");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "db", NULL), PCMK_ROLE_STARTED,
		    "n2");
	struct built built = built_new(b);
	const struct world world = { .clusters = &built.wc, .count = 1 };
	built.wc.world = &world;
	assert_string_equal(built_cell(&built, &clusters_table, 0, "resources"), "1/2");
	/* Its node is the cause, and marked when that changes. */
	assert_false(resources_table.follows(&built.wc, 0));
	assert_true(resources_table.follows(&built.wc, 1));
	built_done(&built);
}

static void enter_goes_to_a_cluster(void **state)
{
	struct several *s = *state;
	shown_press(&s->shown, "0");
	assert_true(shown_has(&s->shown, 1, "Clusters"));
	shown_press(&s->shown, "Down");
	shown_press(&s->shown, "Down");
	assert_int_equal(shown_press(&s->shown, "Enter"), SCREEN_CLUSTER);
	assert_int_equal(screen_wanted_cluster(s->shown.screen), HEALTHY);
	assert_false(shown_is_selected(&s->shown, "calm")); /* its overview is shown */
}

static void one_cluster_needs_no_list(void **state)
{
	struct several *s = *state;
	s->shown.w.world.count = 1;
	shown_press(&s->shown, "0");
	assert_true(shown_has(&s->shown, LINE_LAST, "0 does nothing here"));
	assert_false(shown_has(&s->shown, 1, "Clusters"));
	for (size_t i = 0; i < 12; i++) {
		shown_press(&s->shown, "Tab");
		assert_false(shown_has(&s->shown, LINE_ANY, "RUNNING"));
	}
}

/* The worst cluster is selected until a key is pressed; then the person's choice stays. An OK names its cluster. */
static void the_worst_of_several_is_on_the_first_screen(void **state)
{
	struct several *s = *state;
	assert_true(shown_has(&s->shown, LINE_ANY, ">✗ gone"));
	shown_press(&s->shown, "1");
	assert_true(shown_has(&s->shown, LINE_ANY, "● calm: OK  no problems"));
}

/* On the smallest usual terminal, too: the row names only the problem. */
static void the_next_step_is_shown_below_nine_clusters(void **state)
{
	static const char *const names[] = { "s1", "s2", "s3", "s4", "s5", "s6", "s7", "s8", "s9" };
	struct several *s = *state;
	struct world_cluster clusters[ARRAY_SIZE(names)];
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		clusters[i] = i + 1 < ARRAY_SIZE(names) ? s->healthy.wc : s->shown.w.wc;
		clusters[i].name = names[i];
		clusters[i].world = &s->shown.w.world;
	}
	s->shown.w.world.clusters = clusters;
	s->shown.w.world.count = ARRAY_SIZE(names);
	screen_resize(s->shown.screen, 80, 24);
	shown_press(&s->shown, "0");
	assert_string_equal(shown_rows(&s->shown), "s9|s1|s2|s3|s4|s5|s6|s7|s8");
	assert_true(shown_has(&s->shown, LINE_ANY, "s9: Problems: "));
	assert_true(shown_has(&s->shown, LINE_ANY, " next  "));
	s->shown.w.world.clusters = s->clusters;
	s->shown.w.world.count = CLUSTERS;
}

#define CASE(f) cmocka_unit_test_setup_teardown(f, set_up, tear_down)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		CASE(a_list_shows_the_worst_first),
		CASE(each_view_mentions_other_critical_clusters),
		CASE(enter_goes_to_a_cluster),
		CASE(one_cluster_needs_no_list),
		CASE(the_problem_of_a_single_other_cluster_is_shown),
		CASE(the_worst_of_several_is_on_the_first_screen),
		CASE(the_next_step_is_shown_below_nine_clusters),
		cmocka_unit_test(a_resource_of_unknown_state_does_not_count_as_running),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
