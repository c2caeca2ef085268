/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A node has one short name in a picture, and its real one wherever that is typed or parsed. */

#include <stdlib.h>
#include <string.h>

#include "base/text.h"
#include "model/node_names.h"
#include "support/built.h"
#include "support/report_text.h"
#include "support/shown.h"
#include "support/test.h"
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
		CASE(each_view_has_the_short_names),
		CASE(the_real_name_is_found_and_is_on_the_nodes_page),
		CASE(reports_for_people_are_short_and_those_for_scripts_are_not),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
