/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tests the first glance at the screen: one line for each cause, the answer first, the worst row selected. */

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/mem.h"
#include "console/screen.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/incidents/group_similar.h"
#include "diagnosis/rules/problems.h"
#include "report/problems/author.h"
#include "report/problems/effect_lines.h"
#include "report/tables/list.h"
#include "report/tables/tile.h"
#include "report/tables/verdict.h"
#include "support/built.h"
#include "support/letters.h"
#include "support/remedies.h"
#include "support/shown.h"
#include "support/surface_dump.h"
#include "support/test.h"
#include "ui/chrome.h"
#include "views/event_lines.h"

static const struct problem lost = {
	.severity = SEVERITY_CRITICAL,
	.id = PROBLEM_NODE_UNCLEAN,
	.about = { .kind = ENTITY_NODE, .name = "ctl2" },
	.code = "node-unclean",
	.subject = "ctl2",
	.kind = PROBLEM_RISK,
	.statement = { .name = "ctl2",
		       .verb = VERB_IS,
		       .state = "unclean",
		       .why = "waiting for Pacemaker to fence it" },
	.text = "ctl2 is unclean: waiting for Pacemaker to fence it",
	.cause = PROBLEM_NO_CAUSE,
};

static void problems_of_one_kind_are_one_line(void **state)
{
	struct problem items[6];
	static const char *const names[] = { "a", "b", "c", "d", "e" };
	struct arena *arena = arena_new();
	struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	items[0] = lost;
	for (size_t i = 1; i < ARRAY_SIZE(items); i++)
		items[i] = (struct problem){
			.severity = SEVERITY_WARNING,
			.id = PROBLEM_BACKEND_DEGRADED,
			.code = "backend-degraded",
			.subject = names[i - 1],
			.kind = PROBLEM_LESS,
			.statement = { .kind = "service",
				       .name = names[i - 1],
				       .verb = VERB_HAS,
				       .state = "lost 1 of 3 servers",
				       .each = true },
			.cause = PROBLEM_NO_CAUSE,
		};
	group_similar_find(&problems, arena);
	assert_int_equal(problem_group_size(&problems, 0), 1);
	assert_int_equal(problem_group_size(&problems, 1), 5);
	assert_int_equal(problem_group_next(&problems, 4), 5);
	assert_false(problem_shares_line(&problems, 1));
	assert_true(problem_shares_line(&problems, 3));
	assert_string_equal(problem_group_text(&problems, 1),
			    "services a, b, c, d and e have lost 1 of 3 servers each");
	/* The words of a crowd belong to its first problem only. */
	assert_null(problem_group_text(&problems, 3));
	/* Two problems keep their own lines, and an acknowledged one is not counted with the others. */
	problems.count = 3;
	group_similar_find(&problems, arena);
	assert_null(problem_group_text(&problems, 1));
	assert_false(problem_shares_line(&problems, 2));
	problems.count = 6;
	items[3].acked_until_ms = 1;
	group_similar_find(&problems, arena);
	assert_int_equal(problem_group_size(&problems, 1), 4);
	assert_false(problem_shares_line(&problems, 3));
	arena_free(arena);
}

/* Effects that users notice come before other signs of the cause, and equal effects on several
 * entities share a line. */
static void effects_on_users_are_listed_first(void **state)
{
	struct arena *arena = arena_new();
	static const struct {
		enum problem_code code;
		enum problem_kind kind;
		struct statement statement;
	} effects[] = {
		{ PROBLEM_LINK_ALL_DOWN,
		  PROBLEM_RISK,
		  { .name = "ctl2", .verb = VERB_HAS, .state = "no connected link" } },
		{ PROBLEM_VOTES_MISSING, PROBLEM_RISK, { .state = "1 of 3 votes is missing" } },
		{ PROBLEM_BACKEND_DEGRADED,
		  PROBLEM_LESS,
		  { .kind = "service",
		    .name = "api",
		    .verb = VERB_HAS,
		    .state = "lost 1 server" } },
		{ PROBLEM_RESOURCE_STOPPED,
		  PROBLEM_LOSS,
		  { .name = "vip",
		    .verb = VERB_IS,
		    .state = "down",
		    .reason = "probe: not installed" } },
		{ PROBLEM_BACKEND_DEGRADED,
		  PROBLEM_LESS,
		  { .kind = "service",
		    .name = "web",
		    .verb = VERB_HAS,
		    .state = "lost 1 server" } },
	};
	struct problem items[1 + ARRAY_SIZE(effects)] = { lost };
	for (size_t i = 0; i < ARRAY_SIZE(effects); i++)
		items[i + 1] = (struct problem){ .severity = SEVERITY_WARNING,
						 .id = effects[i].code,
						 .kind = effects[i].kind,
						 .subject = "",
						 .statement = effects[i].statement,
						 .cause = 0 };
	const struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	const struct item first = item_first(&problems);
	struct effect_line lines[EFFECT_LINES_MAX];
	assert_int_equal(effect_lines_list(&first, arena, lines), 4);
	assert_string_equal(lines[0].brief, "vip is down");
	assert_string_equal(lines[1].words, "services api and web have lost 1 server");
	assert_int_equal(lines[1].count, 2);
	assert_string_equal(lines[2].words, "ctl2 has no connected link");
	arena_free(arena);
}

static void two_rules_that_state_the_same_effect_share_a_line(void **state)
{
	struct arena *arena = arena_new();
	const struct statement down = {
		.name = "db", .verb = VERB_IS, .state = "down", .location = "ctl1"
	};
	struct problem items[] = {
		lost,
		{ .id = PROBLEM_RESOURCE_STOPPED, .subject = "db", .statement = down },
		{ .id = PROBLEM_SERVER_DOWN, .subject = "db", .statement = down },
	};
	const struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	const struct item first = item_first(&problems);
	struct effect_line effects[EFFECT_LINES_MAX];
	items[2].statement.reason = "connection refused";
	assert_int_equal(effect_lines_list(&first, arena, effects), 1);
	assert_string_equal(effects[0].words, "db is down on ctl1");
	assert_int_equal(effects[0].count, 2);
	items[2].statement.location = "ctl3";
	assert_int_equal(effect_lines_list(&first, arena, effects), 2);
	items[2].statement = down;
	items[2].statement.name = "mail";
	assert_int_equal(effect_lines_list(&first, arena, effects), 2);
	arena_free(arena);
}

/* A failed resource and the failed action that has shown it are one sentence. */
static void an_effect_that_repeats_its_cause_is_recognised(void **state)
{
	struct arena *arena = arena_new();
	struct problem items[] = {
		{ .severity = SEVERITY_CRITICAL,
		  .id = PROBLEM_RESOURCE_FAILED,
		  .node = "ctl1",
		  .about = { .kind = ENTITY_RESOURCE, .name = "db" },
		  .code = "resource-failed",
		  .subject = "db",
		  .statement = { .name = "db",
				 .verb = VERB_HAS,
				 .state = "failed",
				 .location = "ctl1" },
		  .cause = PROBLEM_NO_CAUSE },
		{ .severity = SEVERITY_WARNING,
		  .id = PROBLEM_FAILED_ACTION,
		  .about = { .kind = ENTITY_RESOURCE, .name = "db", .node = "ctl1" },
		  .code = "failed-action",
		  .subject = "db",
		  .statement = { .name = "db",
				 .verb = VERB_FAILED,
				 .location = "ctl1",
				 .reason = "monitor: not running" } },
		{ .severity = SEVERITY_WARNING,
		  .id = PROBLEM_FAILED_ACTION,
		  .about = { .kind = ENTITY_RESOURCE, .name = "mail" },
		  .code = "failed-action",
		  .subject = "mail",
		  .statement = { .name = "mail",
				 .verb = VERB_FAILED,
				 .location = "ctl2",
				 .reason = "start: timed out" } },
	};
	const struct problems problems = { .items = items, .count = ARRAY_SIZE(items) };
	const struct item first = item_first(&problems);
	struct effect_line effects[EFFECT_LINES_MAX];
	assert_int_equal(effect_lines_list(&first, arena, effects), 2);
	assert_true(effect_lines_repeats(&effects[0], &items[0]));
	assert_false(effect_lines_repeats(&effects[1], &items[0]));
	assert_int_equal(effect_lines_count(&first), 1);

	/* The problem of a node includes all of its servers. */
	items[0].id = PROBLEM_NODE_SERVERS_DOWN;
	items[1].id = PROBLEM_SERVER_DOWN;
	items[1].kind = PROBLEM_SIGN;
	assert_int_equal(effect_lines_list(&first, arena, effects), 2);
	assert_false(effect_lines_repeats(&effects[0], &items[0]));
	assert_true(effect_lines_repeats(&effects[1], &items[0]));
	assert_int_equal(effect_lines_count(&first), 1);
	arena_free(arena);
}

static void the_verdict_is_of_the_view(void **state)
{
	struct arena *arena = arena_new();
	static struct snapshot_source source = { .name = "pacemaker" };
	static const struct snapshot snapshot = { .sources = &source, .source_count = 1 };
	const struct problems well = { .verdict = SEVERITY_OK };
	struct problems bad = { .items = &lost, .count = 1, .verdict = SEVERITY_CRITICAL };
	group_similar_find(&bad, arena);
	struct world_cluster clusters[3] = {
		{ .name = "a", .snapshot = &snapshot, .problems = &well },
		{ .name = "b", .snapshot = &snapshot, .problems = &bad },
		{ .name = "c", .snapshot = &snapshot, .problems = &bad },
	};
	const struct world world = { .clusters = clusters, .count = 3 };
	const struct verdict all = verdict_of_all(&world, arena);
	assert_int_equal(all.mark, MARK_CRITICAL);
	assert_string_equal(verdict_line(&all, 80, arena), "CRITICAL  2 of 3 clusters: b and c");
	assert_int_equal(verdict_others(&world), 2);
	const struct verdict one = verdict_of(&clusters[1], arena);
	assert_string_equal(verdict_line(&one, 30, arena), "CRITICAL  ctl2 is unclean");
	bad.users = "clients cannot reach vip";
	assert_string_equal(
		verdict_line(&one, 100, arena),
		"CRITICAL  ctl2 is unclean · waiting for Pacemaker to fence it · clients "
		"cannot reach vip");
	/* The words after a "but" are not left out. */
	bad.users = "every service is up, but on fewer nodes";
	assert_string_equal(verdict_line(&one, 110, arena),
			    "CRITICAL  ctl2 is unclean · waiting for Pacemaker to fence it · every "
			    "service is up, but on fewer nodes");
	arena_free(arena);
}

/* Planned work should not be undone before its author was asked, so the page names the author and how to ask. */
static void a_problem_names_the_author_of_its_change(void **state)
{
	static const struct {
		enum problem_code code;
		int64_t since_ms;
		const char *words;
		const char *haproxy;
	} cases[] = {
		{ PROBLEM_NODE_STANDBY, 1000000,
		  "root via crm_attribute on ctl1; to see who was logged in: ssh ctl1 last", NULL },
		{ PROBLEM_SERVER_MAINT, 1000000,
		  "unknown; to see who was logged in, run \"last\" on the HAProxy host", "lb" },
		{ PROBLEM_NODE_OFFLINE, 1000000, "unknown; if the host is up, check: ssh ctl2 last",
		  NULL },
		{ PROBLEM_NODE_STANDBY, 1040000, "unknown", NULL },
		{ PROBLEM_NODE_STANDBY, -1, "unknown", NULL },
		{ PROBLEM_NODE_UNCLEAN, 1000000, NULL, NULL },
	};
	struct arena *arena = arena_new();
	struct events *events = events_new();
	struct event_list list = { 0 };
	event_add_statement(&list, EVENT_CHANGE, SEVERITY_INFO, "",
			    &(struct statement){ .name = "root",
						 .state = "changed the configuration",
						 .location = "ctl1",
						 .reason = "crm_attribute" });
	event_list_add(&list, EVENT_NODE, SEVERITY_WARNING, "ctl2", "ctl2 in standby");
	events_add(events, &list, NULL, 1001000);
	event_list_done(&list);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct problem item = { .severity = SEVERITY_WARNING,
					.id = cases[i].code,
					.about = { .kind = cases[i].haproxy == NULL ? ENTITY_NODE
										    : ENTITY_SERVER,
						   .name = "ctl2" },
					.subject = "ctl2",
					.text = "ctl2 is in standby",
					.haproxy = cases[i].haproxy,
					.since_ms = cases[i].since_ms,
					.cause = PROBLEM_NO_CAUSE };
		struct problems problems = { .items = &item, .count = 1 };
		problems_find_leftovers(&problems, arena);
		const struct snapshot snapshot = { .refs = 1 };
		const struct world_cluster wc = { .snapshot = &snapshot,
						  .problems = &problems,
						  .events = events };
		const char *words = author_text(&wc, 0, arena);
		if (cases[i].words == NULL) {
			assert_null(words);
		} else {
			assert_non_null(words);
			assert_string_equal(words, cases[i].words);
		}
	}
	events_free(events);
	arena_free(arena);
}

/* People copy the command that follows, and its names come from the cluster: only a name of a host may be in it. */
static void a_suggested_ssh_command_has_only_names_of_hosts(void **state)
{
	static const struct {
		const char *subject;
		struct statement change; /* without a name: no change was seen */
		const char *words;
	} cases[] = {
		{ "ctl2", { 0 }, "unknown; if the host is up, check: ssh ctl2 last" },
		{ "ctl2;x", { 0 }, "unknown" },
		{ "-oProxyCommand=x", { 0 }, "unknown" },
		{ "ctl2",
		  { .name = "root", .reason = "pcs", .location = "ctl1" },
		  "root via pcs on ctl1; to see who was logged in: ssh ctl1 last" },
		{ "ctl2",
		  { .name = "root", .reason = "pcs", .location = "ctl1;x" },
		  "root via pcs on ctl1;x" },
		{ "ctl2", { .name = "root", .reason = "pcs" }, "root via pcs" },
		{ "ctl2", { .name = "anna", .location = "ctl1" }, "anna on ctl1" },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		bool seen = cases[i].change.name != NULL;
		struct events *events = events_new();
		struct event_list list = { 0 };
		if (seen)
			event_add_statement(&list, EVENT_CHANGE, SEVERITY_INFO, "",
					    &cases[i].change);
		events_add(events, &list, NULL, 1000000);
		struct problem item = { .severity = SEVERITY_WARNING,
					.id = seen ? PROBLEM_NODE_STANDBY : PROBLEM_NODE_OFFLINE,
					.about = { .kind = ENTITY_NODE, .name = cases[i].subject },
					.subject = cases[i].subject,
					.since_ms = 1000000,
					.cause = PROBLEM_NO_CAUSE };
		struct problems problems = { .items = &item, .count = 1 };
		problems_find_leftovers(&problems, arena);
		const struct snapshot snapshot = { .refs = 1 };
		const struct world_cluster wc = { .snapshot = &snapshot,
						  .problems = &problems,
						  .events = events };
		assert_string_equal(author_text(&wc, 0, arena), cases[i].words);
		event_list_done(&list);
		events_free(events);
	}
	arena_free(arena);
}

/* The author of a change from before the first reading is known from the logs of the nodes. A
 * change of another entity does not count. */
static void the_author_of_an_earlier_change_is_in_the_logs(void **state)
{
	static const struct {
		enum problem_code code;
		const char *subject;
		const char *words;
	} cases[] = {
		{ PROBLEM_NODE_STANDBY, "n3",
		  "color of n3 set to \"red\", standby of n3 set to \"on\" (root, crm_attribute on "
		  "n1)" },
		{ PROBLEM_NODE_STANDBY, "n1", "unknown" },
		{ PROBLEM_MAINTENANCE_MODE, "",
		  "maintenance-mode set to \"true\" (eve, pcs on n2)" },
	};
	struct arena *arena = arena_new();
	struct events *events = events_new();
	struct event_list past = { 0 };
	const struct event_cover cover = { .since_ms = 0 };
	static const struct {
		const char *changed;
		const char *text;
	} told[] = {
		{ "maintenance-mode", "maintenance-mode set to \"true\" (eve, pcs on n2)" },
		{ "color@n3 standby@n3", "color of n3 set to \"red\", standby of n3 set to \"on\" "
					 "(root, crm_attribute on n1)" },
		{ "color@n3 standby@n33",
		  "color of n3 set to \"blue\" (bob, crm_attribute on n2)" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(told); i++) {
		struct event *event = event_list_add(&past, EVENT_CLUSTER, SEVERITY_INFO, "",
						     "%s; batch moved to n1", told[i].text);
		event->part = EVENT_SUMMARY;
		event_set_statement(event, &(struct statement){ .state = told[i].text });
		event_set_changed(event, told[i].changed);
	}
	events_add_past(events, &past, &cover);
	event_list_done(&past);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct problem item = { .severity = SEVERITY_WARNING,
					.id = cases[i].code,
					.about = { .kind = cases[i].subject[0] == '\0'
								   ? ENTITY_CLUSTER
								   : ENTITY_NODE,
						   .name = cases[i].subject },
					.subject = cases[i].subject,
					.since_ms = -1,
					.cause = PROBLEM_NO_CAUSE };
		struct problems problems = { .items = &item, .count = 1 };
		problems_find_leftovers(&problems, arena);
		const struct snapshot snapshot = { .refs = 1 };
		const struct world_cluster wc = { .snapshot = &snapshot,
						  .problems = &problems,
						  .events = events };
		assert_string_equal(author_text(&wc, 0, arena), cases[i].words);
	}
	events_free(events);
	arena_free(arena);
}

static void the_worst_row_is_selected_when_a_view_opens(void **state)
{
	struct shown *f = *state;
	shown_press(f, "2");
	assert_true(shown_is_selected(f, "ctl3"));
	/* The selection of a person stays. */
	shown_press(f, "k");
	assert_true(shown_is_selected(f, "ctl2"));
	shown_press(f, "1");
	shown_press(f, "2");
	assert_true(shown_is_selected(f, "ctl2"));
}

static void the_only_problem_has_the_mark_and_no_bar(void **state)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_node(b, "n3", "3", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	struct built built = built_new(b);
	built_judge(&built);
	const struct world world = { .clusters = &built.wc, .count = 1, .now_ms = BUILDER_NOW_MS };
	struct shown f = { .w.world = world, .screen = screen_new(80, 24, false) };
	assert_true(shown_has(&f, LINE_ANY, "Problems: 1"));
	assert_true(shown_has(&f, LINE_ANY, ">▲ n3 is"));
	shown_press(&f, "j");
	assert_false(shown_has(&f, LINE_ANY, ">▲ n3 is"));
	shown_press(&f, "k");
	assert_true(shown_has(&f, LINE_ANY, ">▲ n3 is"));
	assert_false(shown_is_selected(&f, "n3 is"));
	screen_free(f.screen);
	built_done(&built);
}

/* Lines that a narrow terminal leaves out come back when it is widened. */
static void a_widened_screen_shows_the_same_as_a_wide_one(void **state)
{
	struct shown *f = *state;
	struct screen *widened = f->screen;
	for (int height = 20; height <= 45; height++) {
		screen_resize(widened, 120, 40);
		assert_true(shown_has(f, LINE_ANY, "Problems: "));
		screen_resize(widened, 200, height);
		bool seen = shown_has(f, LINE_ANY, " seen  ");
		f->screen = screen_new(200, height, false);
		assert_int_equal(seen, shown_has(f, LINE_ANY, " seen  "));
		screen_free(f->screen);
		f->screen = widened;
	}
}

/* A view with two tables selects the worst row of each. */
static void the_worst_row_is_selected_in_both_tables(void **state)
{
	struct shown *f = *state;
	shown_press(f, "3");
	assert_true(shown_is_selected(f, "ip-10.9.1.100"));
	shown_press(f, "b");
	assert_false(shown_is_selected(f, "ctl1"));
}

/* Of two warnings, a resource that is wholly down is worse than one that still runs in part. */
static void a_stopped_resource_is_listed_before_a_partial_one(void **state)
{
	struct builder *b = builder_members("n1", NULL);
	builder_node(b, "n2", "2", PCMK_NODE_MEMBER)->unclean = TRI_TRUE;
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "proxy-clone", NULL);
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "proxy", NULL), PCMK_ROLE_STARTED,
		    "n1");
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "proxy", NULL), PCMK_ROLE_STARTED,
		    "n2");
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "web", NULL);
	builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "ip", NULL), PCMK_ROLE_STARTED,
		    "n2");
	struct built built = built_new(b);
	const struct world world = { .clusters = &built.wc, .count = 1, .now_ms = BUILDER_NOW_MS };
	struct shown f = { .w.world = world, .screen = screen_new(80, 24, false) };
	assert_int_equal(resources_table.mark(&built.wc, 0), resources_table.mark(&built.wc, 3));
	shown_press(&f, "3");
	assert_true(shown_is_selected(&f, "web"));
	screen_free(f.screen);
	built_done(&built);
}

/* The overview warns before HAProxy's connections run out. Once they have, HAProxy's view marks the process and names the
 * proxies that hold them. */
static void a_haproxy_that_fills_up_is_seen(void **state)
{
	struct builder *b = builder_members("n1", NULL);
	struct hap_info *info = builder_haproxy(b, "lb");
	builder_row(b, HAP_FRONTEND, "api", "FRONTEND", "OPEN")->numbers[HAP_SCUR] = 60;
	struct hap_row *backend = builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	backend->numbers[HAP_SCUR] = 60;
	backend->numbers[HAP_SLIM] = 10; /* fullconn */
	info->max_connections = 100;
	info->connections = 75;
	struct built built = built_new(b);
	const struct world world = { .clusters = &built.wc, .count = 1, .now_ms = BUILDER_NOW_MS };
	struct shown f = { .w.world = world, .screen = screen_new(120, 40, false) };
	assert_true(shown_has(&f, LINE_ANY, "Sessions near their limit"));
	assert_true(shown_has(&f, LINE_ANY, "HAProxy on lb  75 of 100"));
	assert_false(shown_has(&f, LINE_ANY, "60 of 10"));
	shown_press(&f, "4");
	assert_true(shown_has(&f, LINE_ANY, " ● lb  "));
	info->connections = 100;
	assert_true(shown_has(&f, LINE_ANY, " ✗ lb  "));
	assert_true(shown_has(&f, LINE_ANY, "100 of 100 connections: api 60"));
	shown_press(&f, "1");
	assert_true(shown_has(&f, LINE_ANY, "Sessions at their limit"));
	screen_free(f.screen);
	built_done(&built);
}

/* The timeline shows when each trouble began, so that a person can go there. A time without room beside another one is left
 * out. */
static void the_timeline_shows_when_each_problem_began(void **state)
{
	struct shown *f = *state;
	const int64_t hour_ms = 3600000;
	const int64_t noon_ms = f->w.world.now_ms / (24 * hour_ms) * 24 * hour_ms + 12 * hour_ms;
	const struct world_moment moments[] = {
		{ .at_ms = noon_ms, .severity = SEVERITY_OK },
		{ .at_ms = noon_ms + hour_ms, .severity = SEVERITY_CRITICAL },
		{ .at_ms = noon_ms + hour_ms + 60000, .severity = SEVERITY_WARNING },
		{ .at_ms = noon_ms + 2 * hour_ms, .severity = SEVERITY_OK },
		{ .at_ms = noon_ms + 5 * hour_ms, .severity = SEVERITY_WARNING },
		{ .at_ms = noon_ms + 5 * hour_ms + 60000, .severity = SEVERITY_OK },
		{ .at_ms = noon_ms + 5 * hour_ms + 900000, .severity = SEVERITY_WARNING },
		{ .at_ms = noon_ms + 5 * hour_ms + 960000, .severity = SEVERITY_OK },
		{ .at_ms = noon_ms + 10 * hour_ms, .severity = SEVERITY_CRITICAL },
	};
	const struct world_past past = {
		.moments = moments,
		.moment_count = ARRAY_SIZE(moments),
		.from_ms = noon_ms,
		.to_ms = noon_ms + 10 * hour_ms + 60000,
	};
	f->w.world.past = &past;
	f->w.world.now_ms = noon_ms + 4 * hour_ms;
	f->w.wc.world = &f->w.world;
	clock_stand(f->w.world.now_ms);
	assert_true(shown_has(f, 3, "▲▲▲ 13:00 ─"));
	assert_true(shown_has(f, 3, "▲─▲ 17:15 ─"));
	assert_false(shown_has(f, 3, " 17:00 "));
	assert_true(shown_has(f, 3, "─✗ 22:01"));
	clock_stand(CLOCK_UNKNOWN);
}

/* The page of the selected entity below the list of problems does not repeat them. */
static void the_overview_shows_each_problem_once(void **state)
{
	struct shown *f = *state;
	screen_resize(f->screen, 200, 60);
	assert_true(shown_has(f, LINE_ANY, "Nodes › ctl3"));
	assert_false(shown_has(f, LINE_ANY, "Problems  found by holter"));
	shown_press(f, "2");
	assert_true(shown_has(f, LINE_ANY, "Problems  found by holter"));
}

static void a_line_for_several_problems_unfolds_in_its_place(void **state)
{
	struct shown *f = *state;
	scene_done(&f->w);
	scene_leftovers(&f->w); /* one action has failed on ctl2 for each of 40 resources */
	assert_true(shown_has(f, LINE_ANY, "(+ lists each)"));
	shown_press(f, "+");
	assert_false(shown_has(f, LINE_ANY, "(+ lists each)"));
	assert_true(shown_has(f, LINE_ANY, "db-3 failed on ctl2"));
	shown_press(f, "-");
	assert_true(shown_has(f, LINE_ANY, "(+ lists each)"));
}

static void show_lab(struct shown *f, const char *situation, int columns, int lines)
{
	scene_done(&f->w);
	scene_lab(&f->w, situation);
	screen_resize(f->screen, columns, lines);
}

static void a_line_for_several_services_says_what_users_lose(void **state)
{
	show_lab(*state, "http-all-down", 120, 40);
	assert_true(shown_has(*state, 2, "web, api and database are down"));
	assert_false(shown_has(*state, 2, "in node1's HAProxy"));
	assert_true(
		shown_has(*state, LINE_ANY, "impact   these services are probably unavailable"));
	assert_false(shown_has(*state, LINE_ANY, "firewall"));
	assert_true(shown_has(*state, LINE_ANY, "next     ssh node1 ss -ltnp sport = :8080"));
}

static void the_overview_names_what_is_down_once(void **state)
{
	struct shown *f = *state;
	struct bytes dump = { 0 };
	show_lab(f, "node-unclean", 120, 40);
	assert_true(shown_has(f, LINE_ANY, "┌ Problems: 1"));
	assert_true(shown_has(f, LINE_ANY, "│>✗ node3 is UNCLEAN"));
	assert_true(shown_has(f, LINE_ANY, "; web-cache is down"));
	assert_true(shown_has(f, LINE_ANY, "cluster  fencing in progress"));
	assert_true(shown_has(f, LINE_ANY, "path     ✗ web-ip down"));
	assert_true(shown_has(f, LINE_ANY, "✗ UNCLEAN"));
	surface_dump(screen_draw(f->screen, &f->w.world), &dump);
	static const char *const names[] = { "VIP web-ip", "web-cache", "be unreachable" };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *first = strstr(dump.data, names[i]);
		assert_non_null(first);
		assert_null(strstr(first + 1, names[i]));
	}
	bytes_done(&dump);
}

static void a_crowded_card_keeps_the_condition_of_its_command(void **state)
{
	struct shown *f = *state;
	struct remedy_step steps[] = {
		remedy_manual(MANUAL_OTHER, NULL, NULL,
			      "fix what makes corosync.service fail to start on a host whose name "
			      "is very long"),
		{ STEP_SHOWN("holter do pacemaker-start ctl3") },
	};
	steps[1].kind = REMEDY_ACT;
	for (size_t i = 0; i < f->w.problems->count; i++) {
		struct problem *problem = (struct problem *)(uintptr_t)&f->w.problems->items[i];
		problem->advice = (struct advice){ 0 };
		problem->steps = (struct remedy){ .items = steps, .count = ARRAY_SIZE(steps) };
	}
	screen_resize(f->screen, 80, 24);
	assert_true(shown_has(f, LINE_ANY, "holter do pacemaker-start ctl3"));
	assert_true(shown_has(f, LINE_ANY, "very long, then:"));
}

/* HAProxy calls it UP whatever its servers do. Filters still find it by that word. */
static void a_service_without_checks_is_not_called_up(void **state)
{
	struct shown *f = *state;
	show_lab(f, "http-all-down", 120, 40);
	shown_press(f, "4");
	assert_string_equal(shown_cell(f, "static", "STATUS"), "not checked");
	assert_string_equal(shown_cell(f, "static", "SERVERS UP"), "3 unchecked");
	shown_type(f, "/UP");
	assert_non_null(strstr(shown_rows(f), "static"));
}

/* The stop may be planned; the requests fail all the same. */
static void an_unchecked_server_on_a_stopped_node_is_taken_out_first(void **state)
{
	struct shown *f = *state;
	show_lab(f, "node-offline", 120, 40);
	assert_true(shown_has(f, LINE_ANY,
			      "impact   requests to static may be failing: its server on node3 has "
			      "no health check"));
	assert_true(shown_has(f, LINE_ANY, "by       unknown"));
	assert_true(shown_has(
		f, LINE_ANY,
		"next     holter do server-maint static/node3  (takes it out of rotation)"));
	assert_true(shown_has(f, LINE_ANY,
			      "if the shutdown was a mistake, power node3 on, or: ssh node3 "
			      "systemctl start pacemaker"));
	assert_false(shown_has(f, LINE_ANY, "(if unintended)"));
	shown_press(f, "4");
	assert_true(shown_has(f, 2, " · requests to static may be failing"));
	assert_string_equal(shown_cell(f, "static", "SERVERS UP"), "at most 2/3");
}

/* Nobody has seen it begin, and it may be weeks old. */
static void the_verdict_on_a_maintenance_mode_has_its_risk_and_its_least_age(void **state)
{
	show_lab(*state, "maintenance-mode", 130, 40);
	shown_press(*state, "2");
	struct world *world = &((struct shown *)*state)->w.world;
	/* The time of the last change has no zone, so it may be 12 hours later than it reads. */
	assert_true(clock_parse("2026-12-26T12:30:00Z", NULL, &world->now_ms));
	assert_true(shown_has(*state, 2, "not be detected or recovered (for at least 31d)"));
	world->now_ms -= 3600000;
	assert_true(shown_has(*state, 2, "not be detected or recovered (for at least 30d)"));
	assert_string_equal(letters_of(((struct shown *)*state)->w.problems).narrow,
			    "UP, FAILOVER OFF");
	shown_press(*state, "1");
	assert_true(shown_has(*state, LINE_ANY, "by       possibly root (last change Wed 25 Nov"));
	assert_true(shown_has(*state, LINE_ANY, "--delete  (if unintended)"));
	/* A condition below its command would be read too late. */
	show_lab(*state, "maintenance-mode", 80, 24);
	assert_true(shown_has(*state, LINE_ANY, "undo     if unintended:"));
}

static void effects_are_counted_and_name_their_key(void **state)
{
	show_lab(*state, "node-unclean", 80, 24);
	assert_true(shown_has(*state, LINE_ANY, "Problems: 1, with 10 effects (+ lists each)"));
	assert_false(shown_has(*state, LINE_ANY, "backend web has lost"));
	assert_false(shown_has(*state, LINE_ANY, "evidence"));
	show_lab(*state, "node-unclean", 120, 40);
	shown_press(*state, "+");
	assert_true(shown_has(*state, LINE_ANY, "backend web has lost"));
}

/* An age has both units where its column has room for them. */
static void a_failure_has_one_age_and_one_mark(void **state)
{
	struct shown *f = *state;
	show_lab(f, "failed-monitor", 80, 24);
	f->w.world.now_ms = f->w.cluster->pacemaker->failures[0].last_change.ms +
			    (31 * 24 + 1) * INT64_C(3600000);
	shown_press(f, "6");
	assert_string_equal(shown_cell(f, "batch", "AGO"), "31d 1h");
	shown_press(f, "3");
	assert_true(shown_has(f, LINE_ANY, "▲ batch "));
	assert_int_equal(shown_role(f, "batch", "STATE"), shown_role(f, "mail", "STATE"));
}

static void what_still_runs_without_quorum_is_said_to_stop(void **state)
{
	show_lab(*state, "no-quorum", 80, 24);
	assert_true(shown_has(*state, LINE_ANY, "▲ must stop"));
	shown_press(*state, "2");
	assert_true(shown_has(*state, 2, "node1 has no quorum · stopping services"));
}

/* The resource of a database without a replica runs, and its page begins with that sign. */
static void nothing_is_green_below_a_problem(void **state)
{
	struct shown *f = *state;
	struct built built = built_hana(false);
	struct world_cluster *const before = &f->w.wc;
	f->w.world.clusters = &built.wc;
	f->w.world.now_ms = BUILDER_NOW_MS;
	screen_resize(f->screen, 120, 60);
	const struct surface *s = screen_draw(f->screen, &f->w.world);
	int page = 0;
	while (page < s->height && !shown_has(f, page, "● Resources ›"))
		page++;
	assert_in_range(page, 4, s->height - 3);
	for (int i = page * s->width; i < (s->height - 2) * s->width; i++)
		assert_int_not_equal(s->cells[i].role, ROLE_OK);
	f->w.world.clusters = before;
	built_done(&built);
}

/* Draws the incidents of a replay that became critical one, two and three hours ago, and had an
 * outage `outage_ms` ago. `step` NULL: no number of presses leads there. */
static void assert_step_to_outage(struct shown *f, int64_t outage_ms, const char *step)
{
	const int64_t hour_ms = 3600000;
	const int64_t now_ms = clock_wall_ms();
	struct world_moment moments[6];
	for (int i = 0; i < 6; i++)
		moments[i] = (struct world_moment){ .at_ms = now_ms - 3 * hour_ms + i * hour_ms / 2,
						    .severity = i % 2 == 0 ? SEVERITY_CRITICAL
									   : SEVERITY_OK };
	const struct world_past past = { moments, ARRAY_SIZE(moments), .to_ms = now_ms };
	const struct world world = { .past = &past, .now_ms = now_ms };
	struct world_cluster wc = f->w.wc;
	struct event_list list = { 0 };
	struct events *events = events_new();
	event_set_incident(
		event_list_add(&list, EVENT_NODE, SEVERITY_CRITICAL, "n1", "n1 was lost"),
		&(struct event_incident){ "n1 was lost", "", { "web for 9 s" }, 1 });
	events_add(events, &list, NULL, now_ms - outage_ms);
	wc.events = events;
	struct surface surface;
	struct bytes dump = { 0 };
	surface_init(&surface, 80, 18, false);
	clock_stand(now_ms);
	event_lines_before(&wc, &world, &surface, (struct rect){ 0, 0, 80, 18 });
	const char *earlier = verdict_of(&wc, f->w.arena).earlier;
	clock_stand(CLOCK_UNKNOWN);
	surface_dump(&surface, &dump);
	const char *when = CLOCK_LOCAL(now_ms - outage_ms, CLOCK_MINUTES);
	assert_non_null(strstr(
		dump.data,
		step == NULL ? "next  press { to step back to each"
			     : arena_printf(f->w.arena, "next  %s to go back to this incident (%s)",
					    step, when)));
	assert_string_equal(earlier, arena_printf(f->w.arena, "users were affected at %s", when));
	bytes_done(&dump);
	surface_done(&surface);
	event_list_done(&list);
	events_free(events);
}

static void the_past_counts_the_presses_that_lead_to_its_outage(void **state)
{
	show_lab(*state, "healthy", 80, 24);
	assert_step_to_outage(*state, 3600000, "press {");
	assert_step_to_outage(*state, 7205000, "press { twice");
	assert_step_to_outage(*state, 10795000, "press { 3 times");
	/* No source showed this one as critical. */
	assert_step_to_outage(*state, 8000000, NULL);
}

/* What people missed stands at the end of an event, and is what somebody looks for in a replay. */
static void what_went_wrong_before_is_not_cut(void **state)
{
	struct shown *f = *state;
	struct event_list list = { 0 };
	struct bytes dump = { 0 };
	struct surface surface;
	surface_init(&surface, 80, 18, false);
	show_lab(f, "healthy", 80, 24);
	struct world_cluster wc = f->w.wc;
	struct events *events = events_new();
	event_set_incident(
		event_list_add(&list, EVENT_NODE, SEVERITY_CRITICAL, "controller-1", "in one line"),
		&(struct event_incident){ "controller-1 was lost",
					  "",
					  { "ip-198.51.100.74 down for about 11s" },
					  1 });
	/* The words of an agent make no outage. */
	event_list_add(&list, EVENT_RESOURCE, SEVERITY_CRITICAL, "db", "db failed; x down for 9s")
		->part = EVENT_SUMMARY;
	event_set_owner(event_list_add(&list, EVENT_PROXY, SEVERITY_WARNING, "web/n1",
				       "server web/n1 is down"),
			strlen("web"));
	list.items[0].lasted_ms = 254300;
	const struct world_past past = { .to_ms = clock_wall_ms() - 2 * 3600000L };
	events_add(events, &list, NULL, past.to_ms);
	wc.events = events;
	const struct world world = { .past = &past, .now_ms = past.to_ms };
	clock_stand(world.now_ms);
	assert_int_equal(event_lines_before(&wc, &world, &surface, (struct rect){ 0, 0, 80, 18 }),
			 9);
	surface_dump(&surface, &dump);
	const char *users = strstr(dump.data, "impact ip-198.51.100.74 down for about 11s\n");
	assert_non_null(users);
	assert_non_null(strstr(dump.data, "critical moment  (no later data)\n"
					  "Other"));
	assert_non_null(strstr(dump.data, "controller-1 was lost  ended after 4m 14s\n"));
	/* These two are as old, and less grave. */
	assert_non_null(strstr(dump.data, "(last 24h): 2 critical, 1 warning, all resolved"));
	const char *verdict = verdict_of(&wc, f->w.arena).text;
	clock_stand(CLOCK_UNKNOWN);
	assert_non_null(strstr(verdict, "at that time; users were affected at "));
	assert_non_null(strstr(verdict, "; active HAProxy and database writes not checked"));
	assert_non_null(strstr(verdict, ", possibly also at "));
	assert_non_null(strstr(users, "\nOther incidents\n"));
	assert_non_null(strstr(users, "impact requests to web may have failed"));
	assert_non_null(strstr(users, "server web/n1 is down"));
	assert_non_null(strstr(users, "next  press { to step back"));
	bytes_done(&dump);
	surface_done(&surface);
	event_list_done(&list);
	events_free(events);
}

/* The keys are those that work on the current page, with their effect there. */
static void the_key_line_lists_the_keys_of_the_page(void **state)
{
	struct shown *f = *state;
	shown_press(f, "2");
	assert_false(shown_has(f, LINE_LAST, "Esc back"));
	shown_press(f, "Enter");
	assert_true(shown_has(f, LINE_LAST, " Enter details  Esc back  / search"));
	assert_false(shown_has(f, LINE_LAST, "next match"));
	shown_press(f, "/");
	shown_type(f, "ctl");
	shown_press(f, "Enter");
	assert_true(shown_has(f, LINE_LAST, "next match"));
	shown_press(f, "4");
	assert_true(shown_has(f, LINE_LAST, "by proxy"));
	shown_press(f, "b");
	assert_true(shown_has(f, LINE_LAST, "by backend"));
	assert_false(shown_has(f, LINE_LAST, "by proxy"));
}

/* Draws the line of the keys for a screen of this width. */
static void draw_keys(struct surface *surface, int width)
{
	static const struct chrome_key keys[] = {
		{ .key = { .kind = KEY_RETURN }, .label = "details" },
		{ .key = { .kind = KEY_CHAR, .code = 'a' }, .label = "actions" },
		{ .key = { .kind = KEY_CHAR, .code = 'q' }, .label = "quit", .at_end = true },
		{ .key = { .kind = KEY_CHAR, .code = '!' }, .label = "only wrong" },
		{ .key = { .kind = KEY_CHAR, .code = 's' }, .label = "sort" },
		{ .key = { .kind = KEY_CHAR, .code = '?' }, .label = "help", .at_end = true },
	};
	const struct chrome chrome = { .keys = keys, .key_count = ARRAY_SIZE(keys) };
	struct chrome_hits hits = { .key_count = 0 };
	surface_init(surface, width, 1, false);
	chrome_draw_keys(&chrome, surface, 0, &hits);
}

static void the_key_line_ends_with_quit_and_help(void **state)
{
	static const struct {
		int width;
		const char *text;
	} cases[] = {
		{ 60, " Enter details  actions  ! only wrong  sort   quit  ? help" },
		{ 58, " Enter details  actions  ! only wrong       quit  ? help" },
		{ 40, " Enter details  actions   quit  ? help" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct surface surface;
		struct bytes dump = { 0 };
		draw_keys(&surface, cases[i].width);
		surface_dump(&surface, &dump);
		dump.data[strcspn(dump.data, "\n")] = '\0';
		assert_string_equal(dump.data, cases[i].text);
		bytes_done(&dump);
		surface_done(&surface);
	}
}

/* The wall has it below the headline: neither one address nor a node's view is to be taken for the whole. */
static void the_short_form_of_a_loss_says_how_far_it_goes(void **state)
{
	struct shown *f = *state;
	show_lab(f, "node-unclean", 120, 40);
	assert_string_equal(letters_of(f->w.problems).narrow, "ALL SERVICES DOWN?");
	assert_string_equal(letters_of(f->w.problems).wide, "all 4 services may be down");
	show_lab(f, "no-quorum", 120, 40);
	assert_string_equal(letters_of(f->w.problems).wide, "SERVICES UNKNOWN: SEE node2");
	assert_string_equal(letters_of(f->w.problems).narrow, "OUTAGE? SEE node2");
	assert_string_equal(f->w.problems->items[0].short_title, "node1: NO QUORUM");
	show_lab(f, "http-all-down", 120, 40);
	assert_string_equal(letters_of(f->w.problems).narrow, "web, api, database");
	assert_string_equal(letters_of(f->w.problems).wide, "web, api, database LIKELY DOWN");
	show_lab(f, "failed-blocked", 120, 40);
	assert_string_equal(letters_of(f->w.problems).narrow, "ALL ELSE UP");
}

static void the_tile_of_a_node_has_the_mark_of_its_row_and_the_reason(void **state)
{
	static const struct {
		const char *situation;
		size_t node;
		const char *word;
	} cases[] = {
		{ "link-down", 1, "online, 1/2 links" },
		{ "failed-blocked", 2, "online, 1 failed" },
		{ "http-all-down", 0, "online, 3 servers down" },
	};
	struct shown *f = *state;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		show_lab(f, cases[i].situation, 120, 40);
		const struct tile tile =
			tile_nodes(&f->w.wc, f->w.world.now_ms, f->w.arena).items[cases[i].node];
		assert_string_equal(tile.word, cases[i].word);
		assert_int_equal(tile.mark, MARK_WARNING);
	}
	/* The fourth server is not checked, and so not known to be up. */
	assert_true(shown_has(f, LINE_ANY, "● no check"));
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(problems_of_one_kind_are_one_line),
		cmocka_unit_test(effects_on_users_are_listed_first),
		cmocka_unit_test(two_rules_that_state_the_same_effect_share_a_line),
		cmocka_unit_test(an_effect_that_repeats_its_cause_is_recognised),
		cmocka_unit_test(the_verdict_is_of_the_view),
		cmocka_unit_test(a_problem_names_the_author_of_its_change),
		cmocka_unit_test(a_suggested_ssh_command_has_only_names_of_hosts),
		cmocka_unit_test(the_author_of_an_earlier_change_is_in_the_logs),
		cmocka_unit_test_setup_teardown(the_worst_row_is_selected_when_a_view_opens,
						shown_set_up, shown_tear_down),
		cmocka_unit_test(the_only_problem_has_the_mark_and_no_bar),
		cmocka_unit_test_setup_teardown(a_crowded_card_keeps_the_condition_of_its_command,
						shown_set_up, shown_tear_down),
		cmocka_unit_test_setup_teardown(the_overview_names_what_is_down_once, shown_set_up,
						shown_tear_down),
		cmocka_unit_test_setup_teardown(a_widened_screen_shows_the_same_as_a_wide_one,
						shown_set_up, shown_tear_down),
		cmocka_unit_test_setup_teardown(the_worst_row_is_selected_in_both_tables,
						shown_set_up, shown_tear_down),
		cmocka_unit_test(a_stopped_resource_is_listed_before_a_partial_one),
		cmocka_unit_test(a_haproxy_that_fills_up_is_seen),
		cmocka_unit_test_setup_teardown(the_overview_shows_each_problem_once, shown_set_up,
						shown_tear_down),
		cmocka_unit_test_setup_teardown(the_timeline_shows_when_each_problem_began,
						shown_set_up, shown_tear_down),
		cmocka_unit_test_setup_teardown(a_line_for_several_problems_unfolds_in_its_place,
						shown_set_up, shown_tear_down),
		cmocka_unit_test_setup_teardown(a_line_for_several_services_says_what_users_lose,
						shown_set_up, shown_tear_down),
		cmocka_unit_test_setup_teardown(a_service_without_checks_is_not_called_up,
						shown_set_up, shown_tear_down),
		cmocka_unit_test_setup_teardown(
			the_verdict_on_a_maintenance_mode_has_its_risk_and_its_least_age,
			shown_set_up, shown_tear_down),
		cmocka_unit_test_setup_teardown(effects_are_counted_and_name_their_key,
						shown_set_up, shown_tear_down),
		cmocka_unit_test_setup_teardown(a_failure_has_one_age_and_one_mark, shown_set_up,
						shown_tear_down),
		cmocka_unit_test_setup_teardown(what_still_runs_without_quorum_is_said_to_stop,
						shown_set_up, shown_tear_down),
		cmocka_unit_test_setup_teardown(nothing_is_green_below_a_problem, shown_set_up,
						shown_tear_down),
		cmocka_unit_test_setup_teardown(what_went_wrong_before_is_not_cut, shown_set_up,
						shown_tear_down),
		cmocka_unit_test_setup_teardown(the_past_counts_the_presses_that_lead_to_its_outage,
						shown_set_up, shown_tear_down),
		cmocka_unit_test_setup_teardown(
			an_unchecked_server_on_a_stopped_node_is_taken_out_first, shown_set_up,
			shown_tear_down),
		cmocka_unit_test_setup_teardown(the_key_line_lists_the_keys_of_the_page,
						shown_set_up, shown_tear_down),
		cmocka_unit_test(the_key_line_ends_with_quit_and_help),
		cmocka_unit_test_setup_teardown(the_short_form_of_a_loss_says_how_far_it_goes,
						shown_set_up, shown_tear_down),
		cmocka_unit_test_setup_teardown(
			the_tile_of_a_node_has_the_mark_of_its_row_and_the_reason, shown_set_up,
			shown_tear_down),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
