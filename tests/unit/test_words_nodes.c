/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How nodes stand, in words, and what the tables say of them. */

#include <locale.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "model/problem.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/tables/tile.h"
#include "report/tables/words.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/scenes.h"
#include "support/test.h"

/* Without quorum, a node that is down looks the same as one that is only out of sight. */
static void a_side_without_quorum_does_not_call_others_unclean(void **state)
{
	struct builder *b = builder_members("here", NULL);
	struct pcmk_node *node = builder_node(b, "there", "2", PCMK_NODE_MEMBER);
	node->online = TRI_FALSE;
	node->unclean = TRI_TRUE;
	builder_pacemaker(b)->quorate = TRI_FALSE;
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &nodes_table, 0, "state"), "online");
	assert_string_equal(built_cell(&built, &nodes_table, 1, "state"), "not seen");
	assert_int_equal(nodes_table.mark(&built.wc, 1), MARK_UNKNOWN);
	built_done(&built);
}

static void node_words_have_the_precedence_of_crm_mon(void **state)
{
	static const struct {
		int8_t online, unclean, pending, standby, standby_onfail, maintenance;
		int32_t resources;
		const char *word;
		enum mark mark;
	} cases[] = {
		{ 1, 0, 0, 0, 0, 0, 3, "online", MARK_OK },
		{ 0, 0, 0, 0, 0, 0, 0, "OFFLINE", MARK_CRITICAL },
		{ -1, 0, 0, 0, 0, 0, 0, "unknown", MARK_UNKNOWN },
		{ 1, 1, 1, 1, 1, 1, 0, "UNCLEAN (online)", MARK_CRITICAL },
		{ 0, 1, 1, 1, 0, 1, 0, "UNCLEAN (pending)", MARK_CRITICAL },
		{ 0, 1, 0, 1, 0, 1, 0, "UNCLEAN (offline)", MARK_CRITICAL },
		{ 1, 0, 1, 1, 1, 1, 0, "pending", MARK_BUSY },
		{ 1, 0, 0, 1, 1, 1, 0, "standby (on-fail)", MARK_WARNING },
		{ 0, 0, 0, 1, 1, 1, 0, "OFFLINE (standby)", MARK_CRITICAL },
		{ 1, 0, 0, 1, 0, 1, 2, "standby, still active", MARK_WARNING },
		{ 1, 0, 0, 1, 0, 1, 0, "standby", MARK_WARNING },
		{ 1, 0, 0, 0, 0, 1, 0, "maintenance", MARK_WARNING },
		{ 0, 0, 0, 0, 0, 1, 0, "OFFLINE (maintenance)", MARK_CRITICAL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_new();
		struct pcmk_node *node = builder_node(b, "n", "1", PCMK_NODE_MEMBER);
		node->online = cases[i].online;
		node->unclean = cases[i].unclean;
		node->pending = cases[i].pending;
		node->standby = cases[i].standby;
		node->standby_onfail = cases[i].standby_onfail;
		node->maintenance = cases[i].maintenance;
		node->resources_running = cases[i].resources;
		struct built built = built_new(b);
		assert_string_equal(built_cell(&built, &nodes_table, 0, "state"), cases[i].word);
		assert_int_equal(nodes_table.mark(&built.wc, 0), cases[i].mark);
		built_done(&built);
	}
}

static void a_node_that_was_stopped_properly_is_no_emergency(void **state)
{
	struct builder *b = builder_new();
	struct pcmk_node *node = builder_node(b, "n", "1", PCMK_NODE_MEMBER);
	node->online = TRI_FALSE;
	node->expected_up = TRI_FALSE;
	struct built built = built_new(b);
	assert_int_equal(nodes_table.mark(&built.wc, 0), MARK_WARNING);
	built_done(&built);
}

/* After its fencing a node is not expected up, as if it had been stopped properly. */
static void a_node_is_as_grave_as_the_problem_about_it(void **state)
{
	struct builder *b = builder_members("here", NULL);
	struct pcmk_node *node = builder_node(b, "there", "2", PCMK_NODE_MEMBER);
	node->online = TRI_FALSE;
	node->expected_up = TRI_FALSE;
	struct built built = built_new(b);
	struct arena *arena = arena_new();
	struct problem problem = { .severity = SEVERITY_CRITICAL,
				   .about = { .kind = ENTITY_NODE, .name = "there" },
				   .subject = "there" };
	const struct problems problems = { .items = &problem, .count = 1 };
	assert_int_equal(tile_nodes(&built.wc, 0, arena).items[1].mark, MARK_WARNING);
	built.wc.problems = &problems;
	assert_int_equal(tile_nodes(&built.wc, 0, arena).items[0].mark, MARK_OK);
	assert_int_equal(tile_nodes(&built.wc, 0, arena).items[1].mark, MARK_CRITICAL);
	assert_int_equal(nodes_table.mark(&built.wc, 1), MARK_CRITICAL);
	assert_int_equal(layers_table.mark(&built.wc, 1), MARK_CRITICAL);
	/* A backend may have the name of a node. */
	problem.about.kind = ENTITY_BACKEND;
	assert_int_equal(nodes_table.mark(&built.wc, 1), MARK_WARNING);
	built.wc.problems = NULL;
	arena_free(arena);
	built_done(&built);
}

static void without_quorum_the_console_and_the_wall_have_the_same_signs(void **state)
{
	struct scene w;
	scene_lab(&w, "no-quorum");
	struct tile_set nodes = tile_nodes(&w.wc, 0, w.arena);
	assert_int_equal(nodes.count, 3);
	assert_string_equal(nodes.items[0].word, "no quorum");
	for (size_t i = 0; i < nodes.count; i++) {
		enum mark wanted = i == 0 ? MARK_CRITICAL : MARK_UNKNOWN;
		assert_int_equal(nodes.items[i].mark, wanted);
		assert_int_equal(layers_table.mark(&w.wc, i), wanted);
	}
	size_t groups = 0;
	for (size_t i = 0; i < w.cluster->resource_count; i++) {
		if (w.cluster->resources[i].pcmk->kind != PCMK_GROUP)
			continue;
		groups++;
		assert_int_equal(words_resource_mark(&w.wc, i), MARK_UNKNOWN);
		assert_int_equal(words_resource_mark(&w.wc, i + 1), MARK_UNKNOWN);
	}
	assert_int_equal(groups, 1);
	scene_done(&w);
}

static void a_guest_whose_container_is_disabled_is_off(void **state)
{
	for (int disabled = 0; disabled <= 1; disabled++) {
		struct builder *b = builder_new();
		struct pcmk_node *guest = builder_node(b, "vm", "vm", PCMK_NODE_GUEST);
		guest->online = TRI_FALSE;
		guest->container = "vm-rsc";
		struct pcmk_resource *r = builder_resource(b, NULL, PCMK_PRIMITIVE, "vm-rsc",
							   "ocf:heartbeat:VirtualDomain");
		r->target_role = disabled ? "stopped" : NULL;
		struct built built = built_new(b);
		assert_int_equal(nodes_table.mark(&built.wc, 0),
				 disabled ? MARK_OFF : MARK_CRITICAL);
		assert_string_equal(built_cell(&built, &nodes_table, 0, "flags"), "guest");
		built_done(&built);
	}
}

static void a_node_is_marked_for_what_any_layer_says_against_it(void **state)
{
	struct builder *b = builder_members("ctl1", NULL);
	struct coro_node *member = builder_corosync_node(b, 1, "ctl1", "10.0.0.1");
	builder_link(b, member, 0, true);
	builder_link(b, member, 1, false);
	struct built built = built_new(b);
	assert_int_equal(nodes_table.mark(&built.wc, 0), MARK_WARNING);
	assert_int_equal(layers_table.mark(&built.wc, 0), MARK_WARNING);
	assert_int_equal(placed_table.mark(&built.wc, 0), MARK_OK);
	built_done(&built);
}

static void a_server_that_asks_for_no_new_traffic_says_nothing_against_its_node(void **state)
{
	struct builder *b = builder_members("ctl1", NULL);
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "web", "ctl1", "NOLB");
	struct built built = built_new(b);
	assert_int_equal(nodes_table.mark(&built.wc, 0), MARK_OK);
	built_done(&built);
}

static void node_cells_join_the_three_layers(void **state)
{
	struct builder *b = builder_new();
	struct pcmk_node *node = builder_node(b, "ctl1", "1", PCMK_NODE_MEMBER);
	node->dc = TRI_TRUE;
	node->shutdown = TRI_TRUE;
	node->health = "yellow";
	node->resources_running = 12;
	struct coro_node *member = builder_corosync_node(b, 1, "ctl1", "10.0.0.1");
	builder_link(b, member, 0, true);
	builder_link(b, member, 1, false);
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "api", "ctl1", "UP");
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	builder_row(b, HAP_SERVER, "db", "ctl1", "DOWN");
	builder_row(b, HAP_BACKEND, "db", "BACKEND", "DOWN");
	builder_row(b, HAP_SERVER, "mq", "ctl1", "no check");
	builder_row(b, HAP_BACKEND, "mq", "BACKEND", "UP");
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &nodes_table, 0, "name"), "ctl1");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "flags"),
			    "DC, shutting down, health yellow");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "corosync"), "member");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "links"), "1/2");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "votes"), "1");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "resources"), "12");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "failed"), "");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "servers"), "2/3");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "addresses"), "10.0.0.1");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "type"), "member");
	built_done(&built);
}

static void the_address_that_no_link_reaches_comes_first(void **state)
{
	static const char *const addresses[] = { "10.0.0.1", "10.0.1.1" };
	for (int connected = 0; connected <= 1; connected++) {
		struct builder *b = builder_members("ctl1", NULL);
		struct coro_node *member = builder_corosync_node(b, 1, "ctl1", addresses[0]);
		member->addresses = addresses;
		member->address_count = ARRAY_SIZE(addresses);
		builder_link(b, member, 0, true)->address = addresses[0];
		builder_link(b, member, 1, connected == 1)->address = addresses[1];
		struct built built = built_new(b);
		assert_string_equal(built_cell(&built, &layers_table, 0, "addresses"),
				    connected ? "10.0.0.1 10.0.1.1" : "10.0.1.1 10.0.0.1");
		built_done(&built);
	}
}

/* A cell that is cut in the middle is useless, so its text is short enough for narrow columns. */
static void a_cell_of_servers_has_the_worst_only(void **state)
{
	static const struct {
		const char *status[4];
		bool late;
		const char *cell;
		const char *plain; /* NULL: the same */
	} cases[] = {
		{ { "UP", "UP", "no check", "UP" }, false, " 4/4", NULL },
		{ { "DOWN", "MAINT", "UP 1/2", "UP" }, false, " 2/4, 1 DOWN", NULL },
		{ { "DOWN", "DOWN", "DOWN", "DOWN" }, false, " 0/4, 4 DOWN", NULL },
		{ { "UP 1/2", "MAINT", "UP", "UP 1/2" },
		  false,
		  " 3/4, 2 failing",
		  " 3/4, 2 checks fail" },
		{ { "UP", "MAINT", "DRAIN", "UP" }, false, " 2/4, 1 maint", NULL },
		{ { "DRAIN", "DRAIN", "UP", "UP" }, false, " 2/4, 2 drain", NULL },
		{ { "UP 1/2", "UP 1/2", "UP", "UP" }, true, " 4/4 (stale)", " 4/4 before" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_members("ctl1", NULL);
		builder_haproxy(b, "lb");
		for (size_t k = 0; k < 4; k++) {
			static const char *const backends[] = { "a", "b", "c", "d" };
			builder_row(b, HAP_SERVER, backends[k], "ctl1", cases[i].status[k]);
			builder_row(b, HAP_BACKEND, backends[k], "BACKEND", "UP");
		}
		struct built built = built_new(b);
		for (size_t k = 0; cases[i].late && k < built.snapshot->source_count; k++)
			built.snapshot->sources[k].status.state = FETCH_FAILED;
		assert_string_equal(built_cell(&built, &layers_table, 0, "servers"), cases[i].cell);
		assert_string_equal(built_plain(&built, &layers_table, 0, "servers"),
				    text_or(cases[i].plain, cases[i].cell));
		built_done(&built);
	}
}

static void only_csv_counts_a_server_in_each_haproxy(void **state)
{
	struct builder *b = builder_members("ctl1", NULL);
	for (int i = 0; i < 2; i++) {
		builder_haproxy(b, i == 0 ? "lb1" : "lb2");
		builder_row(b, HAP_SERVER, "a", "ctl1", "UP");
		builder_row(b, HAP_BACKEND, "a", "BACKEND", "UP");
		builder_row(b, HAP_SERVER, "b", "ctl1", i == 0 ? "UP" : "DOWN");
		builder_row(b, HAP_BACKEND, "b", "BACKEND", i == 0 ? "UP" : "DOWN");
	}
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &layers_table, 0, "servers"), " 1/2, 1 DOWN");
	assert_string_equal(built_plain(&built, &layers_table, 0, "servers"), " 3/4, 1 DOWN");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "servers"), "1/2");
	assert_string_equal(built_plain(&built, &nodes_table, 0, "servers"), "3/4");
	built_done(&built);
}

static void csv_keeps_the_released_status_of_a_backend(void **state)
{
	struct builder *b = builder_members("ctl1", NULL);
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "web", "ctl1", "UP 1/2");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &services_table, 0, "status"), "UP, 1 failing");
	assert_string_equal(built_plain(&built, &services_table, 0, "status"), "UP, 1 check fails");
	built_done(&built);
}

static void failures_that_are_ignored_are_no_emergency(void **state)
{
	static const struct {
		int8_t ignored[2];
		enum severity severity;
	} cases[] = {
		{ { TRI_TRUE, TRI_TRUE }, SEVERITY_WARNING },
		{ { TRI_TRUE, TRI_FALSE }, SEVERITY_CRITICAL },
		{ { TRI_FALSE, TRI_UNKNOWN }, SEVERITY_CRITICAL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char scratch[SCRATCH_SIZE];
		struct builder *b = builder_new();
		builder_node(b, "n", "1", PCMK_NODE_MEMBER)->resources_running = 2;
		for (size_t r = 0; r < ARRAY_SIZE(cases[i].ignored); r++) {
			struct pcmk_resource *failed =
				builder_resource(b, NULL, PCMK_PRIMITIVE, r == 0 ? "a" : "b", NULL);
			builder_run(b, failed, PCMK_ROLE_STARTED, "n");
			failed->failed = TRI_TRUE;
			failed->failure_ignored = cases[i].ignored[r];
		}
		struct built built = built_new(b);
		const struct column *column = table_column(&nodes_table, "failed");
		struct field field = column->get(&built.wc, 0, BUILDER_NOW_MS, scratch);
		assert_int_equal(field.number, 2);
		assert_int_equal(field.severity, cases[i].severity);
		/* The node itself is well enough. */
		assert_int_equal(layers_table.mark(&built.wc, 0), MARK_WARNING);
		assert_string_equal(built_cell(&built, &layers_table, 0, "resources"),
				    " 2, 2 FAILED");
		built_done(&built);
	}
}

static void links_that_nobody_wants_or_knows_are_not_down(void **state)
{
	static const struct {
		int8_t enabled, connected;
		const char *links, *corosync, *plain;
		enum mark mark;
	} cases[] = {
		{ TRI_TRUE, TRI_TRUE, "2/2", "member", "member", MARK_OK },
		{ TRI_TRUE, TRI_FALSE, "1/2", "1/2 links", "1 of 2 links", MARK_WARNING },
		{ TRI_UNKNOWN, TRI_FALSE, "1/2", "1/2 links", "1 of 2 links", MARK_WARNING },
		{ TRI_FALSE, TRI_FALSE, "1/1", "member", "member", MARK_OK },
		{ TRI_FALSE, TRI_TRUE, "1/1", "member", "member", MARK_OK },
		{ TRI_TRUE, TRI_UNKNOWN, "1/1", "member", "member", MARK_OK },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_members("n", NULL);
		struct coro_node *member = builder_corosync_node(b, 1, "n", "10.0.0.1");
		builder_link(b, member, 0, true);
		struct coro_link *other = builder_link(b, member, 1, true);
		other->enabled = cases[i].enabled;
		other->connected = cases[i].connected;
		struct built built = built_new(b);
		assert_string_equal(built_cell(&built, &nodes_table, 0, "links"), cases[i].links);
		assert_string_equal(built_cell(&built, &layers_table, 0, "corosync"),
				    cases[i].corosync);
		assert_string_equal(built_plain(&built, &layers_table, 0, "corosync"),
				    cases[i].plain);
		assert_int_equal(layers_table.mark(&built.wc, 0), cases[i].mark);
		built_done(&built);
	}
}

static void unknown_cells_are_empty(void **state)
{
	struct builder *b = builder_new();
	builder_corosync_node(b, 7, "lonely", "10.0.0.7")->votes = -1;
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &nodes_table, 0, "state"), "unknown");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "resources"), "");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "votes"), "");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "servers"), "");
	assert_string_equal(built_cell(&built, &nodes_table, 0, "id"), "");
	built_done(&built);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(node_words_have_the_precedence_of_crm_mon),
		cmocka_unit_test(a_side_without_quorum_does_not_call_others_unclean),
		cmocka_unit_test(a_node_that_was_stopped_properly_is_no_emergency),
		cmocka_unit_test(a_node_is_as_grave_as_the_problem_about_it),
		cmocka_unit_test(without_quorum_the_console_and_the_wall_have_the_same_signs),
		cmocka_unit_test(a_guest_whose_container_is_disabled_is_off),
		cmocka_unit_test(a_node_is_marked_for_what_any_layer_says_against_it),
		cmocka_unit_test(
			a_server_that_asks_for_no_new_traffic_says_nothing_against_its_node),
		cmocka_unit_test(node_cells_join_the_three_layers),
		cmocka_unit_test(the_address_that_no_link_reaches_comes_first),
		cmocka_unit_test(a_cell_of_servers_has_the_worst_only),
		cmocka_unit_test(only_csv_counts_a_server_in_each_haproxy),
		cmocka_unit_test(csv_keeps_the_released_status_of_a_backend),
		cmocka_unit_test(failures_that_are_ignored_are_no_emergency),
		cmocka_unit_test(links_that_nobody_wants_or_knows_are_not_down),
		cmocka_unit_test(unknown_cells_are_empty),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
