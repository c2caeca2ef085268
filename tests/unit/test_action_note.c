/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The note of an action: its format, and what screens make of it. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "console/wall/state.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/incidents/event_summaries.h"
#include "helpers/rights/rights.h"
#include "model/action_note.h"
#include "report/html_parts.h"
#include "report/problems/author.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/test.h"

#define BEGUN INT64_C(1764000000000)

static const struct action_note move = {
	.id = BEGUN,
	.user = "oper",
	.command = "move web n2",
	.changed = "cli-prefer-web standby@n2",
	.node = "",
	.reason = "new disk",
	.verb = ACTION_MOVE,
	.object = "web to n2",
	.tools = "crm_resource",
	.likely_ms = 12000,
	.most_ms = 20000,
	.limit_ms = 80000,
	.services = "shop wiki",
	.effects = "web",
};

static void a_hostile_reason_stays_one_clean_field(void **state)
{
	struct arena *arena = arena_new();
	struct action_note note = move;
	struct action_note read;
	note.reason = "a/b, 5% \"ü\" \033[2J\n -> $(x) --node=n1";
	const char *value = action_note_format_begin(&note, arena);
	const char *update = arena_printf(arena, "--update=%s", value);
	const char *const words[] = { "attrd_updater", "--private", "--name=holter-action",
				      update,          "--node=n1", NULL };
	/* Without --private, it would abort the running transition. */
	assert_int_equal(rights_for((const char *const[]){ "attrd_updater", "--name=holter-action",
							   update, "--node=n1", NULL }),
			 RIGHTS_NONE);
	assert_int_equal(rights_for(words), RIGHTS_ACT);
	assert_int_equal(rights_for((const char *const[]){ "attrd_updater", "--name=terminate",
							   "--update=true", NULL }),
			 RIGHTS_NONE);
	assert_true(action_note_parse_begin(value, arena, &read));
	assert_true(text_has_prefix(read.reason, "a/b, 5% \"ü\" "));
	assert_true(text_is_clean(read.reason));
	assert_string_equal(read.effects, "web");
	assert_true(action_note_parse_begin("1/5/x%1B%5B2J/y%/", arena, &read));
	assert_true(text_is_clean(read.user));
	assert_false(action_note_parse_begin("2/5/x/y/", arena, &read));
	arena_free(arena);
}

static void a_note_that_is_cut_off_has_only_whole_fields(void **state)
{
	struct arena *arena = arena_new();
	const char *value = action_note_format_begin(&move, arena);
	size_t valid = 0;
	for (size_t len = 0; len <= strlen(value); len++) {
		struct action_note read;
		if (!action_note_parse_begin(arena_strndup(arena, value, len), arena, &read))
			continue;
		valid++;
		assert_string_equal(read.command, move.command);
		assert_true(read.changed[0] == '\0' || strcmp(read.changed, move.changed) == 0);
		assert_true(read.most_ms == 0 || read.most_ms == move.most_ms);
	}
	assert_true(valid > 50);
	arena_free(arena);
}

static struct action_note reread(const struct action_note *note, struct arena *arena)
{
	struct action_note read;
	assert_true(action_note_parse_begin(action_note_format_begin(note, arena), arena, &read));
	action_note_parse_end(action_note_format_end(note, arena), arena, &read);
	return read;
}

static void only_a_typed_verb_changes_its_tense(void **state)
{
	struct arena *arena = arena_new();
	struct action_note note = reread(&move, arena);
	assert_string_equal(action_note_deed(&note, arena), "oper is moving web to n2");
	note.outcome = NOTE_DONE;
	assert_string_equal(action_note_past(&note, arena), "oper moved web to n2");
	assert_string_equal(action_note_summary(&note, arena),
			    "oper moved web to n2 (\"new disk\")");
	note.reason = "";
	note.outcome = NOTE_FAILED;
	assert_string_equal(action_note_summary(&note, arena),
			    "oper tried to move web to n2: failed");
	note.outcome = NOTE_OPEN;
	assert_string_equal(action_note_summary(&note, arena),
			    "oper began to move web to n2: no outcome recorded");
	note.outcome = NOTE_DONE;
	note.verb = ACTION_OTHER;
	note.object = "move web to n2";
	note = reread(&note, arena);
	/* Without the cluster's nodes, n2 could be a second resource. */
	assert_string_equal(action_note_past(&note, arena), "oper ran \"move web n2\"");
	static const char *const logged[][2] = {
		{ "standby n1", "oper put n1 in standby" },
		{ "node-maintenance off n1", "oper took n1 out of maintenance" },
		{ "ban web --lifetime=2h", "oper banned web from its node" },
		{ "set-meta web priority 5", "oper set priority of web to 5" },
		{ "set-parameter db password", "oper set password of db" },
		{ "fencing-cleanup", "oper cleaned up the fencing history" },
		{ "unmanage web", "oper set web to unmanaged" },
		/* It does not guess which word is what. */
		{ "server-weight lb1 web/n1 50", "oper ran \"server-weight lb1 web/n1 50\"" },
		{ "set-meta web description a b", "oper ran \"set-meta web description a b\"" },
		{ "cleanup web db", "oper ran \"cleanup web db\"" },
		{ "stop", "oper ran \"stop\"" },
		{ "stopped web", "oper ran \"stopped web\"" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(logged); i++) {
		note.command = logged[i][0];
		assert_string_equal(action_note_past(&note, arena), logged[i][1]);
	}
	arena_free(arena);
}

static void an_outcome_has_the_measured_downtime(void **state)
{
	struct arena *arena = arena_new();
	struct action_note note = move;
	note.outcome = NOTE_DONE;
	struct action_note read = reread(&note, arena);
	assert_null(action_note_impact(&read, arena));
	note.down_ms = 7600;
	note.down_count = 2;
	note.down = "shop wiki";
	read = reread(&note, arena);
	assert_string_equal(action_note_impact(&read, arena), "shop and wiki down for 8s");
	note.down_count = 5;
	read = reread(&note, arena);
	assert_string_equal(action_note_impact(&read, arena), "5 services down for 8s");
	static const char *const forged[] = { "shop", "shop is fine", "a; b", "a;b c", "a  b" };
	for (size_t i = 0; i < ARRAY_SIZE(forged); i++) {
		note.down_count = 2;
		note.down = forged[i];
		read = reread(&note, arena);
		assert_string_equal(action_note_impact(&read, arena), "2 services down for 8s");
	}
	arena_free(arena);
}

static void an_audit_outcome_is_read_by_its_fixed_start(void **state)
{
	for (enum note_outcome outcome = 0; outcome < NOTE_OUTCOME_COUNT; outcome++)
		assert_int_equal(action_note_parse_audit(action_note_audit_word(outcome)), outcome);
	assert_int_equal(action_note_parse_audit("done; not verified: lb"), NOTE_DONE);
	assert_int_equal(action_note_parse_audit("failed: done"), NOTE_FAILED);
	assert_int_equal(action_note_parse_audit("done for"), NOTE_OUTCOME_COUNT);
}

static void an_undo_has_no_nested_quotes(void **state)
{
	struct arena *arena = arena_new();
	struct action_note note = move;
	note.command = "undo";
	note.verb = ACTION_UNDO;
	note.object = "\"put n1 in standby\"";
	note.reason = "";
	note.outcome = NOTE_DONE;
	note = reread(&note, arena);
	assert_string_equal(action_note_sentence(&note, arena),
			    "oper undid the request to put n1 in standby; took 1s");
	assert_string_equal(action_note_summary(&note, arena),
			    "oper undid the request to put n1 in standby");
	arena_free(arena);
}

/* A cluster with the note, whose problems are set by each test. */
struct noted {
	struct built built;
	struct pcmk_summary *summary;
	struct world_cluster wc;
	struct problem items[2];
	struct problems problems;
	struct live_incident incident;
	struct live_incidents incidents;
	struct arena *arena;
};

/* shop and wiki went down a second after the move began, because `web` is stopped. */
static void noted_begin(struct noted *n, enum note_outcome outcome)
{
	static const char *const down[] = { "shop", "wiki" };
	static const size_t roots[] = { 0 };
	struct action_note note = move;
	struct builder *b = builder_new();
	*n = (struct noted){ .arena = arena_new() };
	n->summary = builder_pacemaker(b);
	struct pcmk_node *node = builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	note.outcome = outcome;
	note.took_ms = 9000;
	note.down_ms = 7000;
	note.down_count = 1;
	note.down = "shop";
	builder_attribute(b, node, ACTION_NOTE_BEGUN "-oper",
			  action_note_format_begin(&note, n->arena));
	if (outcome != NOTE_OPEN)
		builder_attribute(b, node, ACTION_NOTE_ENDED "-oper",
				  action_note_format_end(&note, n->arena));
	builder_resource(b, NULL, PCMK_PRIMITIVE, "web", "ocf:pacemaker:Dummy");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", "ocf:pacemaker:Dummy");
	n->built = built_new(b);
	n->items[0] = (struct problem){ .id = PROBLEM_RESOURCE_STOPPED,
					.severity = SEVERITY_CRITICAL,
					.about = { .kind = ENTITY_RESOURCE, .name = "web" },
					.subject = "web",
					.since_ms = BEGUN + 1000,
					.incident = 1,
					.cause = PROBLEM_NO_CAUSE };
	n->incident = (struct live_incident){ .phase = LIVE_FAILING,
					      .severity = SEVERITY_CRITICAL,
					      .cause = n->items[0],
					      .roots = roots,
					      .root_count = 1,
					      .down = { down, 2 },
					      .began_ms = BEGUN + 1000,
					      .outage_ms = BEGUN + 1000 };
	n->incidents =
		(struct live_incidents){ .items = &n->incident, .count = 1, .open_count = 1 };
	n->problems =
		(struct problems){ .items = n->items, .count = 1, .incidents = &n->incidents };
	n->wc = n->built.wc;
	n->wc.problems = &n->problems;
}

static void noted_end(struct noted *n)
{
	built_done(&n->built);
	arena_free(n->arena);
}

static void a_predicted_outage_is_critical_on_the_page_and_the_wall(void **state)
{
	struct noted n;
	char *page = NULL;
	size_t size = 0;
	noted_begin(&n, NOTE_OPEN);
	n.problems.verdict = SEVERITY_CRITICAL;
	for (size_t i = 0; i < n.wc.snapshot->source_count; i++)
		n.built.snapshot->sources[i].status.confirmed_ms = BEGUN + 7000;
	FILE *out = open_memstream(&page, &size);
	html_now(out, &n.wc, NULL, BEGUN + 7000, "details", n.arena);
	fclose(out);
	assert_non_null(strstr(page, "CRITICAL"));
	assert_non_null(strstr(page, "Planned: oper is moving web to n2"));
	const struct wall_state wall = wall_state_of(&n.wc, BEGUN + 7000, n.arena);
	assert_string_equal(wall.word, "CRITICAL");
	assert_int_equal(wall.unhandled, MARK_CRITICAL);
	assert_int_equal(wall_state_urgency(&n.wc, BEGUN + 7000, n.arena), URGENCY_ALARM);
	free(page);
	noted_end(&n);
}

static void a_standby_is_the_operators_only_if_the_action_made_it(void **state)
{
	struct noted n;
	noted_begin(&n, NOTE_DONE);
	n.items[0].id = PROBLEM_NODE_STANDBY;
	n.items[0].by_person = true;
	n.items[0].about = (struct entity){ .kind = ENTITY_NODE, .name = "n2" };
	assert_string_equal(author_text(&n.wc, 0, n.arena),
			    "oper, to move web to n2 (\"new disk\")");
	assert_true(author_find(&n.wc, 0, n.arena).is_intended);
	n.items[0].since_ms = -1;
	assert_true(text_has_prefix(author_text(&n.wc, 0, n.arena), "possibly oper, to"));
	/* Nobody has changed anything since, whatever the node's time zone is. */
	struct stamp *changed = &n.summary->last_change;
	changed->text = "Mon Nov 24 21:30:01 2025";
	assert_true(text_has_prefix(author_text(&n.wc, 0, n.arena), "oper, to"));
	changed->text = "Mon Nov 24 16:01:01 2025";
	assert_true(text_has_prefix(author_text(&n.wc, 0, n.arena), "possibly "));
	changed->text = "Tue Nov 25 16:00:01 2025";
	assert_true(text_has_prefix(author_text(&n.wc, 0, n.arena), "possibly "));
	n.items[0].since_ms = BEGUN + 60000;
	assert_null(strstr(author_text(&n.wc, 0, n.arena), "oper"));
	n.items[0].since_ms = BEGUN + 1000;
	n.items[0].about.name = "n1";
	assert_null(strstr(author_text(&n.wc, 0, n.arena), "oper"));
	noted_end(&n);
}

static void a_predicted_outage_keeps_its_own_line_in_events(void **state)
{
	struct noted n;
	noted_begin(&n, NOTE_DONE);
	struct service_cost cost = { .service = "shop", .was_down = true, .failing_ms = 8000 };
	n.incident.id = "web";
	n.incident.peak = SEVERITY_CRITICAL;
	n.incident.location.depth = DEPTH_DAEMON;
	n.incident.costs = &cost;
	n.incident.cost_count = 1;
	struct events *events = events_new();
	event_summaries_follow(events, n.wc.cluster, &n.problems, BEGUN + 9000);
	assert_int_equal(event_rows_count(events), 2);
	const struct event *outage = event_rows_at(events, 0).event;
	assert_true(event_summaries_is_of(outage, &n.incident));
	assert_int_equal(outage->severity, SEVERITY_CRITICAL);
	assert_string_equal(
		event_rows_at(events, 1).event->text,
		"oper moved web to n2 (\"new disk\"); the action reported shop down for 7s");
	events_free(events);
	noted_end(&n);
}

static void only_harmless_events_are_folded_under_an_action(void **state)
{
	for (enum severity severity = SEVERITY_OK; severity < SEVERITY_COUNT; severity++) {
		struct noted n;
		struct event_list list = { 0 };
		struct events *events = events_new();
		noted_begin(&n, NOTE_OPEN);
		n.incidents = (struct live_incidents){ 0 };
		event_list_add(&list, EVENT_PROXY, severity, "web", "web has changed");
		events_add(events, &list, NULL, BEGUN + 2000);
		event_summaries_follow(events, n.wc.cluster, &n.problems, BEGUN + 2000);
		assert_int_equal(events_newest(events, 0)->summary != 0, severity <= SEVERITY_INFO);
		event_list_done(&list);
		events_free(events);
		noted_end(&n);
	}
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(only_a_typed_verb_changes_its_tense),
		cmocka_unit_test(an_undo_has_no_nested_quotes),
		cmocka_unit_test(an_outcome_has_the_measured_downtime),
		cmocka_unit_test(an_audit_outcome_is_read_by_its_fixed_start),
		cmocka_unit_test(a_hostile_reason_stays_one_clean_field),
		cmocka_unit_test(a_note_that_is_cut_off_has_only_whole_fields),
		cmocka_unit_test(a_predicted_outage_is_critical_on_the_page_and_the_wall),
		cmocka_unit_test(a_predicted_outage_keeps_its_own_line_in_events),
		cmocka_unit_test(only_harmless_events_are_folded_under_an_action),
		cmocka_unit_test(a_standby_is_the_operators_only_if_the_action_made_it),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
