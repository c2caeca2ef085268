/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A node has one short name in a picture, and its real one wherever that is typed or parsed. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "model/cluster_log.h"
#include "model/node_names.h"
#include "model/trait.h"
#include "report/html_links.h"
#include "support/built.h"
#include "support/report_text.h"
#include "support/shown.h"
#include "support/test.h"
#include "views/list.h"
#include "views/view.h"

#define LB1 "ams-ops-lb01.dc1.example.com"
#define LB2 "ams-ops-lb02.dc1.example.com"
#define LB3 "ams-ops-lb03.dc1.example.com"

static void a_name_is_the_shortest_that_is_still_a_name(void **state)
{
	static const char *const cases[][3] = {
		{ LB1, LB2, "lb01 lb02" },
		{ "overcloud-controller-0", "overcloud-controller-1", "controller-0 controller-1" },
		{ "controller-0.example.com", "controller-1", "controller-0 controller-1" },
		{ "pg-primary", "pg-standby", "pg-primary pg-standby" },
		{ "ams-db1", "fra-db1", "ams-db1 fra-db1" },
		{ "db.ams.example.com", "db.fra.example.com", "db.ams db.fra" },
		{ "db", "db.fra.example.com", "db db.fra" },
		{ "a-a-x1", "a-x1", "a-a-x1 a-x1" },
		{ "192.0.2.1", "198.51.100.1", "192.0.2.1 198.51.100.1" },
	};
	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char text[128];
		struct built built = built_new(builder_members(cases[i][0], cases[i][1], NULL));
		snprintf(text, sizeof(text), "%s %s", cases[i][0], cases[i][1]);
		node_names_begin(&built.wc, 1);
		assert_string_equal(short_names_in(text), cases[i][2]);
		assert_int_equal(text_width(text), strlen(cases[i][2]));
		short_names_end();
		assert_int_equal(text_width(text), strlen(text));
		built_done(&built);
	}
}

static void only_whole_names_outside_of_quotes_and_paths_change(void **state)
{
	static const char *const cases[][2] = {
		{ "haproxy:ams-ops-lb01, web/" LB2 ".", "haproxy:lb01, web/lb02." },
		{ "fence-ams-ops-lb01 ams-ops-lb011", "fence-ams-ops-lb01 ams-ops-lb011" },
		{ "ams-ops-lb01.service", "ams-ops-lb01.service" },
		{ "(/srv/" LB1 "/x) http://" LB1 "/", "(/srv/" LB1 "/x) http://" LB1 "/" },
		{ LB2 ": peer " LB2 " left; " LB2, "lb02: peer " LB2 " left; lb02" },
		{ "x set to \"" LB1 "\" on " LB1, "x set to \"" LB1 "\" on lb01" },
	};
	(void)state;
	struct built built = built_new(builder_members(LB1, LB2, NULL));
	node_names_begin(&built.wc, 1);
	short_names_keep("peer " LB2 " left");
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_string_equal(short_names_in(cases[i][0]), cases[i][1]);
	short_names_end();
	built_done(&built);
}

static void a_server_is_called_as_its_node_unless_it_has_a_sibling_there(void **state)
{
	(void)state;
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "web", "n1.api", "UP");
	builder_row(b, HAP_SERVER, "web", "n2.api", "UP");
	builder_row(b, HAP_SERVER, "web", "n2.storage", "UP");
	struct built built = built_new(b);
	node_names_begin(&built.wc, 1);
	assert_string_equal(short_names_in("web/n1.api web/n2.api web/n2.storage"),
			    "web/n1 web/n2.api web/n2.storage");
	short_names_end();
	built_done(&built);
}

static struct built build_with_haproxy(const char *first, const char *second, const char *instance)
{
	struct builder *b = builder_members(first, second, NULL);
	builder_haproxy(b, instance);
	return built_new(b);
}

static void a_source_never_has_the_name_of_a_node_that_it_is_not_on(void **state)
{
	static const struct {
		const char *nodes[2], *instance;
		bool is_elsewhere; /* in a second cluster */
		const char *names;
	} cases[] = {
		{ { "lb1.ams.x", "lb2.ams.x" }, "lb1.fra.x", true, "lb1.ams lb1.fra" },
		{ { "lb1.ams.x", "lb2.ams.x" }, "lb1.mgmt", false, "lb1 lb1" },
		{ { "pg-node1", "pg-node2" }, "node1", false, "pg-node1 node1" },
		{ { "pg-node1", "pg-node2" }, "edge1", false, "node1 edge1" },
	};
	(void)state;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char text[64];
		const bool is_elsewhere = cases[i].is_elsewhere;
		struct built own = build_with_haproxy(cases[i].nodes[0], cases[i].nodes[1],
						      is_elsewhere ? "lb" : cases[i].instance);
		struct built other = build_with_haproxy("db1", "db2", cases[i].instance);
		const struct world_cluster both[] = { own.wc, other.wc };
		snprintf(text, sizeof(text), "%s %s", cases[i].nodes[0], cases[i].instance);
		node_names_begin(both, is_elsewhere ? 2 : 1);
		assert_string_equal(short_names_in(text), cases[i].names);
		short_names_end();
		built_done(&own);
		built_done(&other);
	}
}

static void check_cached(struct node_names_cache *cache, const struct world_cluster *clusters,
			 size_t count, const char *expected)
{
	node_names_begin_cached(cache, clusters, count);
	assert_string_equal(short_names_in("on lb1.ams.x"), expected);
	short_names_end();
}

static void cached_names_follow_the_clusters(void **state)
{
	(void)state;
	struct node_names_cache cache = { 0 };
	struct built alone = built_new(builder_members("lb1.ams.x", "lb2.ams.x", NULL));
	struct built twins = built_new(builder_members("lb1.ams.x", "lb1.fra.x", NULL));
	struct built other = built_new(builder_members("lb1.fra.x", "lb2.fra.x", NULL));
	const struct world_cluster both[] = { alone.wc, other.wc };
	check_cached(&cache, both, 1, "on lb1");
	check_cached(&cache, both, 2, "on lb1.ams");
	check_cached(&cache, both, 1, "on lb1");
	check_cached(&cache, &twins.wc, 1, "on lb1.ams");
	/* A later join at the same address. */
	twins.cluster->node_count = 1;
	twins.snapshot->seq++;
	assert_string_equal(twins.cluster->nodes[0].name, "lb1.ams.x");
	check_cached(&cache, &twins.wc, 1, "on lb1");
	node_names_cache_done(&cache);
	built_done(&alone);
	built_done(&twins);
	built_done(&other);
}

static void an_exemption_ends_with_its_frame(void **state)
{
	(void)state;
	struct node_names_cache cache = { 0 };
	struct built built = built_new(builder_members("lb1.ams.x", "lb2.ams.x", NULL));
	node_names_begin_cached(&cache, &built.wc, 1);
	short_names_keep("on lb1.ams.x");
	assert_string_equal(short_names_in("on lb1.ams.x, lb2.ams.x"), "on lb1.ams.x, lb2");
	short_names_end();
	check_cached(&cache, &built.wc, 1, "on lb1");
	node_names_cache_done(&cache);
	built_done(&built);
}

static void a_difference_has_its_values_as_written(void **state)
{
	(void)state;
	const struct difference d = {
		LB2, "a", TRAIT_OTHER, "peer", LB1, .before = "ams-ops-lb01"
	};
	struct built built = built_new(builder_members(LB1, LB2, NULL));
	struct arena *arena = arena_new();
	node_names_begin(&built.wc, 1);
	assert_string_equal(short_names_in(trait_describe_differences(&d, 1, arena)),
			    "a on lb02: peer is " LB1 " (ams-ops-lb01 when it worked)");
	short_names_end();
	arena_free(arena);
	built_done(&built);
}

static void a_link_is_short_only_where_plain_text_would_be(void **state)
{
	(void)state;
	struct built built = built_new(builder_members(LB1, LB2, NULL));
	struct arena *arena = arena_new();
	char *html = NULL;
	size_t size;
	FILE *out = open_memstream(&html, &size);
	built_judge(&built);
	const struct html_links *links = html_links_make(&built.wc, 0, false, arena);
	node_names_begin(&built.wc, 1);
	short_names_keep("peer " LB1 " left");
	html_linked(out, links, LB2 ": /srv/" LB1 "/x http://" LB1 "/ peer " LB1 " left");
	short_names_end();
	fclose(out);
	assert_non_null(strstr(html, ">lb02</a>"));
	assert_non_null(strstr(html, ">" LB1 "</a>/x"));
	assert_null(strstr(html, ">lb01"));
	free(html);
	arena_free(arena);
	built_done(&built);
}

/* The fence device names the second node without its domain. */
static struct built show_configured(struct shown *f)
{
	struct builder *b = builder_new();
	builder_attribute(b, builder_node(b, LB1, "1", PCMK_NODE_MEMBER), "peer", LB2);
	builder_node(b, LB2, "2", PCMK_NODE_MEMBER);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "ipmi", "stonith:fence_ipmilan"),
		    PCMK_ROLE_STARTED, LB1);
	builder_cib(b, "<nodes><node id='1' uname='" LB1 "'/><node id='2' uname='" LB2 "'/></nodes>"
		       "<resources><primitive id='ipmi' class='stonith' type='fence_ipmilan'>"
		       "<instance_attributes id='a'><nvpair id='b' name='pcmk_host_list' "
		       "value='" LB1 " " LB2 " ams-ops-lb02'/></instance_attributes></primitive>"
		       "</resources><constraints>"
		       "<rsc_location id='c' rsc='ipmi' node='" LB2 "' score='5'/></constraints>");
	struct built built = built_new(b);
	built_judge(&built);
	f->w.wc = built.wc;
	screen_resize(f->screen, 120, 100);
	return built;
}

static void configured_values_are_shown_as_written(void **state)
{
	struct shown *f = *state;
	struct built built = show_configured(f);
	screen_show(f->screen, "nodes");
	assert_true(shown_has(f, LINE_ANY, "peer = " LB2));
	screen_resize(f->screen, 80, 24);
	assert_true(shown_has(f, LINE_ANY, "peer=" LB2));
	screen_resize(f->screen, 120, 100);
	struct subject ipmi;
	subject_set(&ipmi, SUBJECT_RESOURCE, "ipmi");
	screen_details(f->screen, &ipmi);
	assert_true(shown_has(f, LINE_ANY, " lb01"));
	assert_true(shown_has(f, LINE_ANY, "pcmk_host_list = " LB1 " " LB2 " ams-ops-lb02"));
	built_done(&built);
}

static void a_finding_has_the_real_names(void **state)
{
	struct shown *f = *state;
	struct built built = show_configured(f);
	assert_true(screen_show(f->screen, "review"));
	while (shown_has(f, LINE_ANY, "Reviewing the configuration"))
		continue;
	assert_true(shown_has(f, LINE_ANY, "targets node ams-ops-lb02, which does not exist"));
	built_done(&built);
}

static void the_logs_keep_two_nodes_apart(void **state)
{
	static const char *const nodes[] = { "database-primary-amsterdam",
					     "database-standby-amsterdam" };
	struct shown *f = *state;
	struct built built = built_new(builder_members(nodes[0], nodes[1], NULL));
	const char *lines[ARRAY_SIZE(nodes)];
	struct need needs[NEEDS_MAX];
	struct subject node;
	built_judge(&built);
	f->w.wc = built.wc;
	f->w.world.now_ms = BUILDER_NOW_MS;
	for (size_t i = 0; i < ARRAY_SIZE(nodes); i++)
		lines[i] = arena_printf(f->w.arena, "2025-11-24T15:59:00+0000 %s app[7]: line %zu",
					nodes[i], i);
	struct log log = { "the journal", lines, .count = ARRAY_SIZE(lines) };
	const struct section section = { .data.log = &log };
	void *logs = calloc(1, logs_view.state_size);
	subject_set(&node, SUBJECT_NODE, nodes[0]);
	logs_view.open(logs, &node);
	assert_int_equal(logs_view.needs(&f->w.world, logs, needs), 1);
	const struct asked asked = { needs[0].kind, needs[0].subject, .section = &section };
	f->w.wc.asked = &asked;
	f->w.wc.asked_count = 1;
	screen_show(f->screen, "nodes");
	shown_press(f, "L");
	assert_true(shown_has(f, LINE_ANY, "database-primary-amsterdam app: line 0"));
	assert_true(shown_has(f, LINE_ANY, "database-standby-amsterdam app: line 1"));
	logs_view.done(logs);
	free(logs);
	built_done(&built);
}

/* The VIP has failed on the second node. HAProxy has a server that is on none. */
static struct built show_site(struct shown *f)
{
	static const char *const nodes[] = { LB1, LB2, LB3 };
	struct builder *b = builder_members(LB1, LB2, LB3, NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2"),
		    PCMK_ROLE_STARTED, LB1);
	builder_history(b, "vip", LB2, 1000000, 3);
	builder_failure(b, "vip", "start", LB2, 7, 1)->exit_reason = "no route to " LB1;
	builder_haproxy(b, "ams-ops-lb01.mgmt");
	for (size_t i = 0; i < ARRAY_SIZE(nodes); i++) {
		builder_link(b, builder_corosync_node(b, (int64_t)i + 1, nodes[i], NULL), 0, true);
		builder_row(b, HAP_SERVER, "web", nodes[i], "UP");
	}
	builder_row(b, HAP_SERVER, "web", "stranger", "UP");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct built built = built_new(b);
	built_judge(&built);
	f->w.wc = built.wc;
	screen_resize(f->screen, 80, 24);
	return built;
}

static void each_view_has_the_short_names(void **state)
{
	static const char *const names[] = { "nodes", "haproxy", "corosync" };
	struct shown *f = *state;
	struct built built = show_site(f);
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		assert_true(screen_show(f->screen, names[i]));
		assert_true(shown_has(f, LINE_ANY, " lb01"));
		assert_false(shown_has(f, LINE_ANY, "ams-ops-lb02"));
		assert_false(shown_has(f, LINE_ANY, "ams-ops-lb03"));
		assert_false(shown_has(f, LINE_ANY, ".mgmt"));
	}
	screen_resize(f->screen, 80, 40);
	assert_true(screen_show(f->screen, "resources"));
	assert_true(shown_has(f, LINE_ANY, "vip cannot run on lb02"));
	assert_false(shown_has(f, LINE_ANY, "route to lb01"));
	assert_true(shown_has(f, LINE_ANY, "crm_resource --cleanup -r vip -N " LB2));
	built_done(&built);
}

static void the_real_name_is_found_and_is_on_the_nodes_page(void **state)
{
	struct shown *f = *state;
	struct built built = show_site(f);
	screen_show(f->screen, "nodes");
	shown_type(f, "/" LB3);
	shown_press(f, "Enter");
	assert_string_equal(shown_rows(f), "lb03");
	shown_press(f, "Enter");
	assert_true(shown_has(f, LINE_ANY, "Nodes › " LB3));
	assert_false(shown_has(f, LINE_ANY, LB1));

	struct subject vip;
	subject_set(&vip, SUBJECT_RESOURCE, "vip");
	screen_details(f->screen, &vip);
	assert_false(shown_has(f, LINE_ANY, LB3));
	shown_type(f, "/" LB3);
	shown_press(f, "Enter");
	assert_false(shown_has(f, LINE_LAST, "not found"));
	built_done(&built);
}

static void reports_for_people_are_short_and_those_for_scripts_are_not(void **state)
{
	static const struct {
		const char *format, *has, *lacks;
	} cases[] = {
		{ "text", " lb03 ", LB3 },
		{ "text", LB2 "\n", "on " LB2 },
		{ "text", "to " LB1, "to lb01" },
		{ "text", "web", "not matched" },
		{ "html", ">lb02</a>", ">" LB2 "</a>" },
		{ "html", LB3 " <span class=\"dim\">node", "not matched" },
		{ "html", LB2 "</span>", " lb02</code>" },
		{ "json", "\"" LB3 "\"", "\"lb03\"" },
		{ "json", "on " LB2, "on lb02" },
	};
	struct shown *f = *state;
	struct built built = show_site(f);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char *text = report_text(&f->w.world, cases[i].format);
		if (strstr(text, cases[i].has) == NULL || strstr(text, cases[i].lacks) != NULL)
			fail_msg("case %zu:\n%s", i, text);
		free(text);
	}
	built_done(&built);
}

#define CASE(test) cmocka_unit_test_setup_teardown(test, shown_set_up, shown_tear_down)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_name_is_the_shortest_that_is_still_a_name),
		cmocka_unit_test(only_whole_names_outside_of_quotes_and_paths_change),
		cmocka_unit_test(a_server_is_called_as_its_node_unless_it_has_a_sibling_there),
		cmocka_unit_test(a_source_never_has_the_name_of_a_node_that_it_is_not_on),
		cmocka_unit_test(cached_names_follow_the_clusters),
		cmocka_unit_test(an_exemption_ends_with_its_frame),
		cmocka_unit_test(a_difference_has_its_values_as_written),
		cmocka_unit_test(a_link_is_short_only_where_plain_text_would_be),
		CASE(configured_values_are_shown_as_written),
		CASE(a_finding_has_the_real_names),
		CASE(the_logs_keep_two_nodes_apart),
		CASE(each_view_has_the_short_names),
		CASE(the_real_name_is_found_and_is_on_the_nodes_page),
		CASE(reports_for_people_are_short_and_those_for_scripts_are_not),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
