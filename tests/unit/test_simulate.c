/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <string.h>

#include "actions/sandbox/placement.h"
#include "actions/sandbox/preview.h"
#include "actions/sandbox/tool.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/hash.h"
#include "base/same.h"
#include "parsers/simulate.h"
#include "support/built.h"
#include "support/test.h"

#define ANSWER(actions) \
	"<pacemaker-result api-version=\"2.25\"><cluster_status><nodes><node " \
	"name=\"n1\"/></nodes>" \
	"<resources/></cluster_status><actions>" actions "</actions><status code=\"0\"/>" \
	"</pacemaker-result>"

/* Every shape that 2.1.5 writes. */
static const char answer[] = ANSWER(
	"<node_action task=\"Fence (reboot)\" node=\"n1\" reason=\"peer is gone\"/>"
	"<node_action task=\"Fence (reboot)\" node=\"b-0 (resource: b-docker-0)\"/>"
	"<rsc_action action=\"move\" resource=\"ip\" source=\"n1\" dest=\"n2\"/>"
	"<rsc_action action=\"stop\" resource=\"db:1\" role=\"Unpromoted\" node=\"n1\" "
	"reason=\"r&amp;d\"/>"
	"<rsc_action action=\"promote\" resource=\"db:0\" role=\"Unpromoted\" "
	"next-role=\"Promoted\" "
	"source=\"n2\"/>"
	"<rsc_action action=\"start\" resource=\"web\" node=\"n3\"/>"
	"<rsc_action action=\"promote\" resource=\"q:0\" role=\"Stopped\" next-role=\"Promoted\" "
	"dest=\"n3\"/>"
	"<rsc_action action=\"demote\" resource=\"old\" role=\"Master\" next-role=\"Slave\" "
	"source=\"n2\"/>"
	"<rsc_action action=\"recover\" resource=\"mail\" node=\"n2\"/>"
	"<rsc_action action=\"stop\" resource=\"stuck\" node=\"n2\" blocked=\"true\"/>"
	"<rsc_action resource=\"nothing\"/>");

static void every_action_has_its_nodes(void **state)
{
	struct arena *arena = arena_new();
	struct simulated s;
	struct error err;
	assert_true(simulate_parse(answer, strlen(answer), arena, &s, &err));
	assert_int_equal(s.fencing_count, 2);
	assert_string_equal(s.fencing[0].node, "n1");
	assert_string_equal(s.fencing[0].reason, "peer is gone");
	assert_string_equal(s.fencing[1].node, "b-0");
	assert_int_equal(s.action_count, 8);
	static const struct {
		const char *action, *resource, *from, *to;
	} rows[] = {
		{ "move", "ip", "n1", "n2" },      { "stop", "db:1", "n1", NULL },
		{ "promote", "db:0", "n2", "n2" }, { "start", "web", NULL, "n3" },
		{ "promote", "q:0", NULL, "n3" },  { "demote", "old", "n2", "n2" },
		{ "recover", "mail", "n2", "n2" }, { "stop", "stuck", "n2", NULL },
	};
	for (size_t i = 0; i < s.action_count; i++) {
		assert_string_equal(s.actions[i].action, rows[i].action);
		assert_string_equal(s.actions[i].resource, rows[i].resource);
		if (rows[i].from == NULL)
			assert_null(s.actions[i].from);
		else
			assert_string_equal(s.actions[i].from, rows[i].from);
		if (rows[i].to == NULL)
			assert_null(s.actions[i].to);
		else
			assert_string_equal(s.actions[i].to, rows[i].to);
	}
	assert_string_equal(s.actions[1].reason, "r&d");
	assert_true(s.actions[7].blocked);
	arena_free(arena);
}

/* The same actions, as Pacemaker 2.0 prints them. */
static const char summary[] = "Online: [ n2 n3 ]\n\nTransition Summary:\n"
			      " * Fence (reboot) n1 'peer is gone'\n"
			      " * Fence (reboot) b-0 (resource: b-docker-0)\n"
			      " * Move       ip      ( n1 -> n2 )  \n"
			      " * Stop       db:1    ( Slave n1 )   due to r&d\n"
			      " * Promote    db:0    ( Slave -> Master n2 )  \n"
			      " * Start      web     (                 n3 )  \n"
			      " * Promote    q:0     ( Stopped -> Master n3 )  \n"
			      " * Demote     old     (   Master -> Slave n2 )  \n"
			      " * Recover    mail    (                   n2 )  \n"
			      " * Stop       stuck   (                   n2 )   blocked\n"
			      "\nExecuting cluster transition:\n * Pseudo action:   ip_stop_0\n";

static void text_gives_the_same_actions_as_xml(void **state)
{
	struct arena *arena = arena_new();
	struct simulated xml;
	struct simulated text;
	assert_true(simulate_parse(answer, strlen(answer), arena, &xml, NULL));
	assert_true(simulate_parse(summary, strlen(summary), arena, &text, NULL));
	assert_int_equal(text.fencing_count, xml.fencing_count);
	for (size_t i = 0; i < xml.fencing_count; i++) {
		assert_string_equal(text.fencing[i].task, xml.fencing[i].task);
		assert_string_equal(text.fencing[i].node, xml.fencing[i].node);
		assert_true(same_or_none(text.fencing[i].reason, xml.fencing[i].reason));
	}
	assert_int_equal(text.action_count, xml.action_count);
	for (size_t i = 0; i < xml.action_count; i++) {
		const struct simulated_action *a = &text.actions[i];
		const struct simulated_action *b = &xml.actions[i];
		assert_string_equal(a->action, b->action);
		assert_string_equal(a->resource, b->resource);
		assert_true(same_or_none(a->from, b->from) && same_or_none(a->to, b->to));
		assert_true(same_or_none(a->reason, b->reason));
		assert_int_equal(value_is_promoted(a->role), value_is_promoted(b->role));
		assert_int_equal(value_is_promoted(a->next_role), value_is_promoted(b->next_role));
		assert_int_equal(a->blocked, b->blocked);
	}
	arena_free(arena);
}

static void damaged_text_is_refused_or_has_whole_actions(void **state)
{
	uint64_t seed = 20;
	for (size_t round = 0; round < 5000; round++) {
		struct arena *arena = arena_new();
		struct simulated s = { 0 };
		struct error err = { "" };
		char *text = arena_strdup(arena, summary);
		seed = hash_mix(seed, round);
		text[(seed >> 8) % strlen(summary)] = " \n()'*\xff"[(seed >> 40) % 8];
		if (!simulate_parse(text, round % sizeof(summary), arena, &s, &err))
			assert_string_not_equal(err.text, "");
		for (size_t i = 0; i < s.action_count; i++) {
			assert_non_null(s.actions[i].resource);
			assert_true(s.actions[i].from != NULL || s.actions[i].to != NULL);
		}
		arena_free(arena);
	}
}

static void a_nul_does_not_hide_the_actions_after_it(void **state)
{
	static const char text[] = "Transition Summary:\n * Start a ( n1 )\0\n * Stop b ( n1 )\n";
	struct arena *arena = arena_new();
	struct simulated s;
	struct error err;
	assert_false(simulate_parse(text, sizeof(text) - 1, arena, &s, &err));
	assert_non_null(strstr(err.text, "NUL"));
	arena_free(arena);
}

static void no_action_is_an_answer_too(void **state)
{
	static const char rest[] = "<pacemaker-result><actions/></pacemaker-result>";
	struct arena *arena = arena_new();
	struct simulated s;
	assert_true(simulate_parse(rest, strlen(rest), arena, &s, NULL));
	assert_int_equal(s.action_count, 0);
	arena_free(arena);
}

static void what_is_no_answer_is_refused(void **state)
{
	static const char *const rows[] = {
		"",
		"<actions/>",
		"<pacemaker-result/>",
		"<pacemaker-result><actions>",
		"crm_simulate: cannot",
		"<!DOCTYPE x><pacemaker-result><actions/></pacemaker-result>",
	};
	for (size_t i = 0; i < sizeof(rows) / sizeof(rows[0]); i++) {
		struct arena *arena = arena_new();
		struct simulated s;
		struct error err = { "" };
		assert_false(simulate_parse(rows[i], strlen(rows[i]), arena, &s, &err));
		assert_string_not_equal(err.text, "");
		arena_free(arena);
	}
}

/* What is expected of a resource is where all of its instances are in the end. */
static void actions_give_places(void **state)
{
	struct builder *b = builder_new();
	struct pcmk_resource *db = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	builder_run(b, builder_resource(b, db, PCMK_PRIMITIVE, "db", NULL), PCMK_ROLE_PROMOTED,
		    "n1");
	builder_run(b, builder_resource(b, db, PCMK_PRIMITIVE, "db", NULL), PCMK_ROLE_UNPROMOTED,
		    "n2");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "ip", NULL), PCMK_ROLE_STARTED,
		    "n1");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "stuck", NULL), PCMK_ROLE_STARTED,
		    "n2");
	struct built built = built_new(b);
	struct preview preview = { .arena = arena_new() };
	struct placement placement;
	struct simulated s;
	const struct simulated none = { 0 };
	struct error err;
	assert_true(simulate_parse(answer, strlen(answer), preview.arena, &s, &err));
	placement_init(&placement, preview.arena, built.cluster);
	placement_apply(&placement, &s);
	preview_take(&preview, &s, &none, 0);
	preview_expect(&preview, &placement);
	placement_copy(&placement, &preview.ended);
	static const char *const expected[] = {
		"ip is running on n2",   "db is running on n2, promoted on n2",
		"web is running on n3",  "q is running on n3, promoted on n3",
		"old is running on n2",  "mail is running on n2",
		"stuck is running on n2"
	};
	assert_int_equal(preview.expected.count, sizeof(expected) / sizeof(expected[0]));
	for (size_t i = 0; i < preview.expected.count; i++) {
		const struct condition *conditions = preview.expected.items;
		char text[256];
		assert_string_equal(condition_text(&conditions[i], text, sizeof(text)),
				    expected[i]);
	}
	/* What would have happened anyway is told apart. */
	struct preview again = { .arena = arena_new() };
	preview_take(&again, &s, &s, 0);
	assert_true(preview_change_at(&again, 0)->anyway);
	assert_false(preview_change_at(&preview, 0)->anyway);
	assert_false(preview_is_same(&preview, &(struct preview){ 0 }));
	placement_done(&placement);
	vec_done(&preview.changes);
	vec_done(&preview.fencing);
	vec_done(&preview.expected);
	map_done(&preview.expected_ids);
	vec_done(&preview.ended);
	vec_done(&again.changes);
	vec_done(&again.fencing);
	arena_free(preview.arena);
	arena_free(again.arena);
	built_done(&built);
}

static void feature_sets_are_compared_as_numbers(void **state)
{
	assert_true(tool_is_older("3.16.1", "3.20.5"));
	assert_true(tool_is_older("3.16.1", "3.16.2"));
	assert_true(tool_is_older("3.16.1", "3.16.1.1"));
	assert_true(tool_is_older("3.9.9", "3.10.0"));
	assert_false(tool_is_older("3.16.1", "3.16.1"));
	assert_false(tool_is_older("3.10.0", "3.9.9"));
	assert_false(tool_is_older("3.1.0", "2.20.0"));
}

static struct built web_clone_on(const char *first, const char *second)
{
	struct builder *b = builder_new();
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "web-clone", NULL);
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "web", NULL), PCMK_ROLE_STARTED,
		    first);
	if (second != NULL)
		builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "web", NULL),
			    PCMK_ROLE_STARTED, second);
	return built_new(b);
}

static void a_blocked_start_may_follow(void **state)
{
	static const struct {
		const char *first, *second;
		int8_t holds;
	} rows[] = { { "n1", NULL, TRI_TRUE },
		     { "n1", "n2", TRI_TRUE },
		     { "n1", "n3", TRI_FALSE },
		     { "n2", NULL, TRI_FALSE } };
	struct simulated_action start = {
		.action = "start", .resource = "web:1", .to = "n2", .blocked = true
	};
	struct built before = web_clone_on("n1", NULL);
	struct arena *arena = arena_new();
	struct placement placement;
	placement_init(&placement, arena, before.cluster);
	placement_apply(&placement, &(struct simulated){ .actions = &start, .action_count = 1 });
	const struct condition expected = placement_condition(&placement, "web");
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct built after = web_clone_on(rows[i].first, rows[i].second);
		assert_int_equal(condition_judge(after.cluster, &expected), rows[i].holds);
		built_done(&after);
	}
	placement_done(&placement);
	arena_free(arena);
	built_done(&before);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(every_action_has_its_nodes),
		cmocka_unit_test(text_gives_the_same_actions_as_xml),
		cmocka_unit_test(damaged_text_is_refused_or_has_whole_actions),
		cmocka_unit_test(a_nul_does_not_hide_the_actions_after_it),
		cmocka_unit_test(no_action_is_an_answer_too),
		cmocka_unit_test(what_is_no_answer_is_refused),
		cmocka_unit_test(actions_give_places),
		cmocka_unit_test(feature_sets_are_compared_as_numbers),
		cmocka_unit_test(a_blocked_start_may_follow),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
