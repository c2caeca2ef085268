/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The note of an action: its format, and what screens make of it. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "console/wall/board.h"
#include "console/wall/state.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/incidents/event_summaries.h"
#include "helpers/rights/rights.h"
#include "model/action_note.h"
#include "report/html_parts.h"
#include "report/problems/author.h"
#include "report/problems/planned.h"
#include "support/big_words.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/surface_dump.h"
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
	assert_string_equal(action_note_deed(&note, arena), "oper moved web to n2");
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
	assert_string_equal(action_note_deed(&note, arena), "oper ran \"move web n2\"");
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
	assert_string_equal(action_note_impact(&read, arena),
			    "shop and wiki down for 8s, as planned");
	note.down_count = 5;
	read = reread(&note, arena);
	assert_string_equal(action_note_impact(&read, arena), "5 services down for 8s, as planned");
	note.most_ms = 7000;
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
	assert_string_equal(
		action_note_sentence(&note, arena),
		"oper ran the undo of \"put n1 in standby\" with holter: done after 1s");
	assert_string_equal(action_note_summary(&note, arena),
			    "oper undid the request to put n1 in standby");
	arena_free(arena);
}

/* A cluster with the note, whose problems are set by each test. */
struct noted {
	struct built built;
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
	builder_pacemaker(b);
	struct pcmk_node *node = builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	note.outcome = outcome;
	note.took_ms = 9000;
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

static bool noted_is_planned(struct noted *n, int64_t after_ms)
{
	return planned_find(&n->wc, BEGUN + after_ms, n->arena) != NULL;
}

static void predicted_downtime_is_planned_until_it_overruns(void **state)
{
	struct noted n;
	noted_begin(&n, NOTE_OPEN);
	const struct action_note *note = planned_find(&n.wc, BEGUN + 7000, n.arena);
	assert_non_null(note);
	assert_string_equal(planned_line(note, &n.wc, BEGUN + 7000, 120, n.arena),
			    "PLANNED  oper is moving web to n2 (\"new disk\"): shop and wiki down "
			    "6s of about 12s");
	assert_string_equal(
		planned_line(note, &n.wc, BEGUN + 16000, 76, n.arena),
		"PLANNED  oper is moving web to n2: shop and wiki down 15s of up to 20s");
	assert_true(text_width(planned_line(note, &n.wc, BEGUN + 7000, 55, n.arena)) <= 55);
	assert_true(noted_is_planned(&n, 21000));
	assert_false(noted_is_planned(&n, 25000));
	noted_end(&n);
}

static void a_page_shows_it_as_planned_until_it_overruns(void **state)
{
	for (int64_t after_ms = 7000; after_ms <= 25000; after_ms += 18000) {
		struct noted n;
		char *page = NULL;
		size_t size = 0;
		noted_begin(&n, NOTE_OPEN);
		FILE *out = open_memstream(&page, &size);
		html_now(out, &n.wc, NULL, BEGUN + after_ms, "details", n.arena);
		fclose(out);
		const bool is_planned = after_ms == 7000;
		assert_int_equal(strstr(page, "PLANNED") != NULL, is_planned);
		assert_int_equal(strstr(page, "oper is moving web to n2") != NULL, is_planned);
		assert_int_equal(strstr(page, "critical") == NULL, is_planned);
		free(page);
		noted_end(&n);
	}
}

static void the_wall_shows_who_is_doing_what_until_it_overruns(void **state)
{
	static const struct board_options options = { .page_ms = 0 };
	struct noted n;
	bool rings;
	noted_begin(&n, NOTE_OPEN);
	n.incident.id = "1";
	n.incidents.references = 1;
	n.incidents.service_count = 3;
	n.items[0].statement =
		(struct statement){ .name = "web", .verb = VERB_IS, .state = "down" };
	n.incident.cause = n.items[0];
	n.problems.verdict = SEVERITY_CRITICAL;
	for (size_t i = 0; i < n.wc.snapshot->source_count; i++)
		n.built.snapshot->sources[i].status.interval_ms = 60000;
	for (int width = 80; width <= 240; width += 80) {
		struct world world = { .clusters = &n.wc, .count = 1, .now_ms = BEGUN + 7000 };
		struct board *board = board_new(&options, width, width * 3 / 10);
		struct bytes dump = { 0 };
		const struct surface *wall = board_draw(board, &world, 0, &rings);
		const char *large = big_words_read(wall, n.arena);
		surface_dump(wall, &dump);
		assert_non_null(strstr(large, "PLANNED"));
		assert_non_null(
			strstr(large, width == 80 ? "BY OPER" : "OPER IS MOVING WEB TO N2"));
		assert_non_null(strstr(dump.data,
				       "oper is moving web to n2 (\"new disk\"): shop and wiki"));
		assert_null(strstr(dump.data, "CRITICAL"));
		assert_int_equal(wall->cells[3 * wall->width].role, ROLE_BANNER_WARNING);
		assert_true(strstr(large, "2 SERVICES FAILING") != NULL ||
			    strstr(large, "2 OF 3 SERVICES FAILING") != NULL);
		world.now_ms = BEGUN + 25000;
		large = big_words_read(board_draw(board, &world, 0, &rings), n.arena);
		assert_null(strstr(large, "PLANNED"));
		assert_non_null(strstr(large, "DOWN"));
		bytes_done(&dump);
		board_free(board);
	}
	noted_end(&n);
}

static void a_note_calms_the_wall_only_about_what_it_explains(void **state)
{
	struct noted n;
	noted_begin(&n, NOTE_OPEN);
	for (size_t i = 0; i < n.wc.snapshot->source_count; i++)
		n.built.snapshot->sources[i].status.confirmed_ms = BEGUN + 7000;
	n.problems.verdict = n.incident.severity = SEVERITY_WARNING;
	n.incident.down.count = 0;
	struct wall_state wall = wall_state_of(&n.wc, BEGUN + 7000, n.arena);
	assert_string_equal(wall.word, "PLANNED");
	assert_int_equal(wall.mark, MARK_BUSY);
	/* A warning from before the action. */
	n.incident.began_ms = n.incident.outage_ms = BEGUN - 60000;
	assert_true(noted_is_planned(&n, 7000));
	wall = wall_state_of(&n.wc, BEGUN + 7000, n.arena);
	assert_string_equal(wall.word, "WARNING");
	assert_int_equal(wall.unhandled, MARK_WARNING);
	noted_end(&n);
}

static void what_was_not_predicted_is_an_alarm(void **state)
{
	static const char *const other[] = { "shop", "billing" };
	struct noted n;
	noted_begin(&n, NOTE_OPEN);
	const struct live_incident as_planned = n.incident;
	n.incident.down = (struct names){ other, 2 };
	assert_false(noted_is_planned(&n, 7000));
	n.incident = as_planned;
	n.incident.began_ms = n.incident.outage_ms = BEGUN - 60000;
	assert_false(noted_is_planned(&n, 7000));
	n.incident = as_planned;
	n.items[0].about.name = "mail";
	assert_false(noted_is_planned(&n, 7000));
	n.items[0].about.name = "web";
	assert_true(noted_is_planned(&n, 7000));
	n.items[1] = n.items[0];
	n.items[1].id = PROBLEM_RESOURCE_FAILED;
	n.items[1].cause = 0;
	n.problems.count = 2;
	assert_false(noted_is_planned(&n, 7000));
	noted_end(&n);
}

static void an_action_that_has_ended_covers_only_a_recovery(void **state)
{
	for (enum note_outcome outcome = NOTE_DONE; outcome < NOTE_OUTCOME_COUNT; outcome++) {
		struct noted n;
		noted_begin(&n, outcome);
		assert_false(noted_is_planned(&n, 10000));
		n.incident.is_served = true;
		n.incident.lead = PROBLEM_NO_CAUSE;
		assert_int_equal(noted_is_planned(&n, 10000), outcome == NOTE_DONE);
		assert_false(noted_is_planned(&n, 60000));
		noted_end(&n);
	}
}

static void a_standby_is_the_operators_only_if_the_action_made_it(void **state)
{
	struct noted n;
	noted_begin(&n, NOTE_DONE);
	n.items[0].id = PROBLEM_NODE_STANDBY;
	n.items[0].by_person = true;
	n.items[0].about = (struct entity){ .kind = ENTITY_NODE, .name = "n2" };
	assert_string_equal(author_text(&n.wc, 0, n.arena),
			    "oper with holter: move web n2 (\"new disk\")");
	assert_true(author_find(&n.wc, 0, n.arena).is_intended);
	n.items[0].since_ms = -1;
	assert_true(text_has_prefix(author_text(&n.wc, 0, n.arena), "possibly oper with holter"));
	n.items[0].since_ms = BEGUN + 60000;
	assert_null(strstr(author_text(&n.wc, 0, n.arena), "oper"));
	n.items[0].since_ms = BEGUN + 1000;
	n.items[0].about.name = "n1";
	assert_null(strstr(author_text(&n.wc, 0, n.arena), "oper"));
	noted_end(&n);
}

static void its_predicted_outage_is_no_second_line_in_the_history(void **state)
{
	for (int64_t down_ms = 8000; down_ms <= 48000; down_ms += 40000) {
		struct noted n;
		noted_begin(&n, NOTE_DONE);
		struct service_cost cost = { .service = "shop",
					     .was_down = true,
					     .failing_ms = down_ms };
		n.incident.id = "web";
		n.incident.peak = SEVERITY_CRITICAL;
		n.incident.location.depth = DEPTH_DAEMON;
		n.incident.costs = &cost;
		n.incident.cost_count = 1;
		struct events *events = events_new();
		event_summaries_follow(events, n.wc.cluster, &n.problems, BEGUN + 9000);
		const size_t count = event_rows_count(events);
		const char *text = event_rows_at(events, count - 1).event->text;
		assert_int_equal(count, down_ms == 8000 ? 1 : 2);
		assert_true(text_has_prefix(text, "oper moved web to n2"));
		assert_int_equal(strstr(text, "; shop down for 8s, as planned") != NULL,
				 down_ms == 8000);
		assert_int_equal(event_summaries_of_cause(events, &n.incident) != NULL,
				 down_ms == 8000);
		events_free(events);
		noted_end(&n);
	}
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(its_predicted_outage_is_no_second_line_in_the_history),
		cmocka_unit_test(only_a_typed_verb_changes_its_tense),
		cmocka_unit_test(an_undo_has_no_nested_quotes),
		cmocka_unit_test(an_outcome_has_the_measured_downtime),
		cmocka_unit_test(an_audit_outcome_is_read_by_its_fixed_start),
		cmocka_unit_test(a_hostile_reason_stays_one_clean_field),
		cmocka_unit_test(a_note_that_is_cut_off_has_only_whole_fields),
		cmocka_unit_test(predicted_downtime_is_planned_until_it_overruns),
		cmocka_unit_test(a_page_shows_it_as_planned_until_it_overruns),
		cmocka_unit_test(the_wall_shows_who_is_doing_what_until_it_overruns),
		cmocka_unit_test(a_note_calms_the_wall_only_about_what_it_explains),
		cmocka_unit_test(what_was_not_predicted_is_an_alarm),
		cmocka_unit_test(an_action_that_has_ended_covers_only_a_recovery),
		cmocka_unit_test(a_standby_is_the_operators_only_if_the_action_made_it),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
