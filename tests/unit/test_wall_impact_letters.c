/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What a passer-by reads on the wall: the words in block letters, and the lines that belong to them. */

#include <locale.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "console/wall/board.h"
#include "console/wall/cause_letters.h"
#include "console/wall/tiles.h"
#include "diagnosis/wording/item.h"
#include "model/day.h"
#include "model/live_incident.h"
#include "report/tables/tile.h"
#include "support/big_words.h"
#include "support/built.h"
#include "support/plane.h"
#include "support/surface_dump.h"
#include "support/test.h"
#include "support/wall_clusters.h"

static const struct board_options options = { .page_ms = 15000 };

static bool letters_are_shown(const struct surface *wall, const char *text)
{
	struct arena *arena = arena_new();
	const bool found = strstr(big_words_read(wall, arena), text) != NULL;
	arena_free(arena);
	return found;
}

/* `large` ends with NULL. `plain` may be NULL. */
static void assert_wall(const struct world *world, int width, const char *const *large,
			const char *plain)
{
	struct board *board = board_new(&options, width, width == 80 ? 24 : 40);
	struct bytes dump = { 0 };
	bool rings;
	const struct surface *wall = board_draw(board, world, 0, &rings);
	surface_dump(wall, &dump);
	for (; *large != NULL; large++) {
		if (!letters_are_shown(wall, *large))
			fail_msg("no large \"%s\" in:%s", *large,
				 big_words_read(wall, arena_new()));
	}
	if (plain != NULL && strstr(dump.data, plain) == NULL)
		fail_msg("no \"%s\":\n%s", plain, dump.data);
	bytes_done(&dump);
	board_free(board);
}

/* Time has passed, and the sources still say the same. */
static void set_now(struct scene *scene, int64_t now_ms)
{
	scene->world.now_ms = now_ms;
	for (size_t i = 0; i < scene->snapshot->source_count; i++)
		scene->snapshot->sources[i].status.confirmed_ms = now_ms;
}

static void each_situation_has_its_problem_and_its_cost(void **state)
{
	static const struct {
		const char *situation;
		int width;
		const char *large[4];
		const char *plain;
	} cases[] = {
		{ "node-unclean", 80, { "NODE3 WAS LOST", "ALL SERVICES DOWN?" }, NULL },
		{ "node-unclean",
		  120,
		  { "NODE3 WAS LOST", "ALL 4 SERVICES MAY BE DOWN" },
		  "wait until node3 is fenced" },
		{ "no-quorum", 80, { "NODE1 HAS NO QUORUM", "OUTAGE? SEE NODE2" }, NULL },
		{ "no-quorum",
		  120,
		  { "NODE1 HAS NO QUORUM", "SERVICES UNKNOWN: SEE NODE2" },
		  "▲ must stop" },
		{ "failed-blocked", 80, { "BATCH FAILED", "ALL ELSE UP" }, NULL },
		{ "failed-blocked", 120, { "LAB | CRITICAL", "BATCH FAILED" }, NULL },
		{ "http-all-down", 80, { "CONNECTION REFUSED", "3 SERVICES FAILING" }, NULL },
		{ "http-all-down", 120, { "CONNECTION REFUSED", "3 OF 4 SERVICES FAILING" }, NULL },
		{ "node-offline",
		  80,
		  { "NODE3 IS OFFLINE", "STATIC MAY FAIL" },
		  "holter do server-maint static/node3" },
		{ "node-offline", 120, { "NODE3 IS OFFLINE", "STATIC REQUESTS MAY FAIL" }, NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct scene scene;
		scene_lab(&scene, cases[i].situation);
		assert_wall(&scene.world, cases[i].width, cases[i].large, cases[i].plain);
		scene_done(&scene);
	}
}

static void a_forgotten_maintenance_has_its_age(void **state)
{
	struct scene scene;
	scene_lab(&scene, "maintenance-mode");
	/* The time of the last change has no zone, so it may be 12 hours later than it reads. */
	int64_t now_ms;
	assert_true(clock_parse("2026-12-26T12:30:00Z", NULL, &now_ms));
	set_now(&scene, now_ms);
	assert_wall(&scene.world, 80, (const char *[]){ "UP, FAILOVER OFF", NULL },
		    "for at least 31d");
	assert_wall(
		&scene.world, 120,
		(const char *[]){ ">31 DAYS", "MAINTENANCE", "NO OUTAGE SEEN, FAILOVER OFF", NULL },
		"--delete  (if unintended)");
	scene_done(&scene);
}

static void a_cluster_without_a_name_has_none_in_block_letters(void **state)
{
	struct scene scene;
	bool rings;
	scene_lab(&scene, "node-unclean");
	scene.wc.name = "local";
	struct board *board = board_new(&options, 120, 40);
	const struct surface *wall = board_draw(board, &scene.world, 0, &rings);
	assert_true(letters_are_shown(wall, "CRITICAL"));
	assert_false(letters_are_shown(wall, "LOCAL"));
	board_free(board);
	scene_done(&scene);
}

/* Most nodes have a longer name than "node3". */
static void narrow_letters_keep_a_long_name(void **state)
{
	struct scene scene;
	scene_lab(&scene, "failed-blocked");
	scene.problems->incidents->items[0].cause.statement.name = "billing-job";
	assert_wall(&scene.world, 80, (const char *[]){ "BILLING-JOB FAILED", NULL }, NULL);
	scene_done(&scene);
}

/* "Every service is up" would say that nobody has to hurry. */
static void the_last_spare_node_is_missed_in_block_letters(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	p.nodes[2]->expected_up = TRI_FALSE;
	plane_stop(p.galera[2]);
	struct built built = built_new(p.b);
	built_judge(&built);
	built.problems->incidents->items[0].cause.statement.name = "controller-2";
	built.wc.name = "qas";
	const struct world world = { .clusters = &built.wc, .count = 1, .now_ms = BUILDER_NOW_MS };
	assert_wall(&world, 80, (const char *[]){ "OFFLINE", "UP, NO REDUNDANCY", NULL },
		    "controller-2 is offline");
	built_done(&built);
}

static void a_copy_that_is_out_of_sync_is_named(void **state)
{
	struct built built = built_hana(false);
	built.wc.name = "qas";
	const struct world world = { .clusters = &built.wc, .count = 1, .now_ms = BUILDER_NOW_MS };
	assert_wall(&world, 80, (const char *[]){ "SUED1 OUT OF SYNC", "SAP HANA: NO SPARE", NULL },
		    "not affected so far");
	assert_wall(&world, 120,
		    (const char *[]){ "SUED1 OUT OF SYNC", "SAP HANA: NO SPARE", NULL }, NULL);
	built_done(&built);
}

static void an_old_failure_has_its_age(void **state)
{
	struct scene scene;
	scene_lab(&scene, "failed-blocked");
	set_now(&scene, scene.problems->items[0].since_ms + 31 * CLOCK_DAY_MS);
	assert_wall(&scene.world, 120, (const char *[]){ "| 31 DAYS\nBATCH FAILED", NULL }, NULL);
	scene_done(&scene);
}

static void a_second_problem_is_on_the_same_page(void **state)
{
	struct scene scene;
	struct scene other;
	scene_lab(&scene, "failed-blocked");
	scene_lab(&other, "link-down");
	struct problem items[] = { scene.problems->items[0], other.problems->items[0] };
	struct problems both = *scene.problems;
	static const size_t roots[] = { 0, 1 };
	struct live_incident two[] = { *live_incident_first(scene.problems),
				       *live_incident_first(other.problems) };
	for (size_t i = 0; i < ARRAY_SIZE(two); i++) {
		two[i].lead = i;
		two[i].roots = &roots[i];
		two[i].root_count = 1;
	}
	both.incidents = &(struct live_incidents){ .items = two, .count = 2, .open_count = 2 };
	both.items = items;
	both.count = ARRAY_SIZE(items);
	both.groups = NULL;
	scene.wc.problems = &both;
	assert_wall(&scene.world, 120, (const char *[]){ "BATCH FAILED", NULL },
		    "▲ link 1 to node2 is down");
	scene_done(&other);
	scene_done(&scene);
}

static void one_of_nine_clusters_has_its_cost_and_its_step(void **state)
{
	struct wall_clusters f;
	wall_clusters_begin(&f, 9);
	wall_clusters_fail(&f, 4);
	assert_wall(&f.world, 80, (const char *[]){ "C4 | CRITICAL", "CTL3 WAS LOST", NULL },
		    "stonith_admin --history ctl3");
	assert_wall(&f.world, 120, (const char *[]){ "ALL 6 SERVICES MAY BE DOWN", NULL },
		    "8 other clusters OK");
	wall_clusters_fail(&f, 5);
	assert_wall(&f.world, 80, (const char *[]){ "C4 | CRITICAL", NULL },
		    "✗ c5 CRITICAL   7 other clusters OK");
	wall_clusters_end(&f);
}

static void a_problem_of_a_backend_names_the_service(void **state)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "swift_proxy", "a", "UP");
	builder_row(b, HAP_SERVER, "swift_proxy", "b", "DOWN");
	builder_row(b, HAP_BACKEND, "swift_proxy", "BACKEND", "UP");
	struct built built = built_new(b);
	built_judge(&built);
	const struct world world = { .clusters = &built.wc, .count = 1, .now_ms = BUILDER_NOW_MS };
	assert_wall(&world, 120, (const char *[]){ "SWIFT_PROXY DEGRADED", NULL }, NULL);
	assert_wall(&world, 80, (const char *[]){ "FEWER SERVERS", NULL }, "swift_proxy has lost");
	built_done(&built);
}

static void an_outage_has_its_cause_in_block_letters_rather_than_its_backend(void **state)
{
	struct problem cause = { .id = PROBLEM_BACKEND_DOWN,
				 .kind = PROBLEM_LOSS,
				 .about = { .kind = ENTITY_BACKEND, .proxy = "mysql" },
				 .statement = { .name = "Galera",
						.verb = VERB_IS,
						.state = "read-only",
						.location = "controller-0" } };
	const struct problems problems = { .items = &cause, .count = 1 };
	const struct item item = { .problems = &problems,
				   .cause = &cause,
				   .is_alone = true,
				   .severity = SEVERITY_CRITICAL };
	struct arena *arena = arena_new();
	struct bigtext big;
	assert_true(cause_letters_fit(&big, &item, 115, 7, false, arena));
	assert_string_equal(big.text, "Galera read-only");
	arena_free(arena);
}

static void a_tile_has_no_large_name_without_its_state(void **state)
{
	struct tile tiles[] = {
		{ .mark = MARK_OK, .name = "Galera", .word = "OK", .text = "" },
		{ .mark = MARK_CRITICAL, .name = "Redis", .word = "DOWN", .text = "" }
	};
	struct tile_list list = { .items = tiles, .count = 2, .width = TILE_TOLD };
	struct surface wall;
	surface_init(&wall, 120, 15, false);
	tiles_draw(&list, &wall, surface_rect(&wall));
	assert_true(letters_are_shown(&wall, "GALERA: OK"));
	assert_true(letters_are_shown(&wall, "REDIS: DOWN"));
	surface_done(&wall);
}

static void the_tile_of_a_service_says_why_it_has_a_notice(void **state)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "web", "n1", "UP");
	builder_row(b, HAP_SERVER, "web", "n2", "UP 1/3");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct built built = built_new(b);
	built_judge(&built);
	struct arena *arena = arena_new();
	const struct tile tile = tile_services(&built.wc, BUILDER_NOW_MS, arena).items[0];
	assert_int_equal(tile.mark, MARK_INFO);
	assert_string_equal(tile.word, "UP 2/2, 1 failing");
	arena_free(arena);
	built_done(&built);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_situation_has_its_problem_and_its_cost),
		cmocka_unit_test(a_forgotten_maintenance_has_its_age),
		cmocka_unit_test(a_cluster_without_a_name_has_none_in_block_letters),
		cmocka_unit_test(narrow_letters_keep_a_long_name),
		cmocka_unit_test(the_last_spare_node_is_missed_in_block_letters),
		cmocka_unit_test(a_copy_that_is_out_of_sync_is_named),
		cmocka_unit_test(an_old_failure_has_its_age),
		cmocka_unit_test(a_second_problem_is_on_the_same_page),
		cmocka_unit_test(one_of_nine_clusters_has_its_cost_and_its_step),
		cmocka_unit_test(a_problem_of_a_backend_names_the_service),
		cmocka_unit_test(an_outage_has_its_cause_in_block_letters_rather_than_its_backend),
		cmocka_unit_test(a_tile_has_no_large_name_without_its_state),
		cmocka_unit_test(the_tile_of_a_service_says_why_it_has_a_notice),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
