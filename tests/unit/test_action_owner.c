/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An action owns what it leaves behind, and nothing that somebody else has set. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "console/screen.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/problems.h"
#include "diagnosis/wording/item.h"
#include "model/action_note.h"
#include "model/world.h"
#include "report/problems/author.h"
#include "support/builder.h"
#include "support/judge.h"
#include "support/recorded.h"
#include "support/report_text.h"
#include "support/surface_dump.h"
#include "support/test.h"

#define NOW   BUILDER_NOW_MS
#define OWNER "ada, to run \"pause\" (\"new disk\")"
#define ROOT  "root via crm_resource on n1"

#define BAN "cli-ban-app-on-n2"
#define BAN_UNTIL(year) \
	"<rsc_location id='" BAN "' rsc='app'><rule id='" BAN "-rule' score='-INFINITY'>" \
	"<expression attribute='#uname' operation='eq' value='n2'/>" \
	"<date_expression operation='lt' end='" year "-01-02 03:04:05Z'/></rule></rsc_location>"
#define PAIR_OF(name, value) "<nvpair id='" name "' name='" name "' value='" value "'/>"
#define MAINTAINED           PAIR_OF("maintenance", "true")
#define UNMANAGED            PAIR_OF("is-managed", "false")

/* A group "app" with the one member "db". */
struct setup {
	const char *meta; /* of the group */
	const char *member_meta;
	const char *ban;
	bool is_unmanaged;
	const char *noted; /* what ada's action from 10s to 14s changes; NULL: there is no note */
	int64_t delay_s; /* of that action */
	enum note_outcome outcome;
};

struct watcher {
	struct history *history;
	struct judged judged;
	struct arena *arena;
};

static int watcher_setup(void **state)
{
	static struct watcher w;
	w = (struct watcher){ .history = history_new(), .arena = arena_new() };
	*state = &w;
	return 0;
}

static int watcher_teardown(void **state)
{
	struct watcher *w = *state;
	judged_done(&w->judged);
	history_free(w->history);
	arena_free(w->arena);
	return 0;
}

static void add_note(struct builder *b, struct pcmk_node *node, const struct setup *s,
		     struct arena *arena)
{
	const struct action_note note = { .id = NOW + 10000 + s->delay_s * 1000,
					  .user = "ada",
					  .command = "pause",
					  .changed = s->noted,
					  .node = "",
					  .reason = "new disk",
					  .tools = "crm_resource",
					  .limit_ms = 100000,
					  .services = "",
					  .effects = "app",
					  .outcome = s->outcome,
					  .took_ms = 4000 };
	builder_attribute(b, node, ACTION_NOTE_BEGUN "-ada",
			  action_note_format_begin(&note, arena));
	builder_attribute(b, node, ACTION_NOTE_ENDED "-ada", action_note_format_end(&note, arena));
}

static void poll_at(struct watcher *w, int64_t at_s, struct setup s)
{
	struct builder *b = builder_members("n1", NULL);
	struct pcmk_node *node = builder_node(b, "n2", "2", PCMK_NODE_MEMBER);
	if (s.noted != NULL)
		add_note(b, node, &s, w->arena);
	struct pcmk_resource *app = builder_resource(b, NULL, PCMK_GROUP, "app", NULL);
	struct pcmk_resource *db =
		builder_resource(b, app, PCMK_PRIMITIVE, "db", "ocf:heartbeat:Dummy");
	builder_run(b, db, PCMK_ROLE_STARTED, "n1");
	db->managed = s.is_unmanaged ? TRI_FALSE : TRI_TRUE;
	/* Pacemaker names such a ban after its rule. */
	if (s.ban != NULL)
		builder_ban(b, BAN "-rule", "app", "n2");
	builder_cib(b, arena_printf(w->arena,
				    "<cib update-user='root' update-client='crm_resource' "
				    "update-origin='n1'><configuration><resources><group id='app'>"
				    "<meta_attributes id='m'>%s</meta_attributes>"
				    "<primitive id='db' class='ocf' provider='heartbeat' "
				    "type='Dummy'><meta_attributes id='n'>%s</meta_attributes>"
				    "</primitive></group></resources><constraints>%s</constraints>"
				    "</configuration></cib>",
				    text_or(s.meta, ""), text_or(s.member_meta, ""),
				    text_or(s.ban, "")));
	builder_pacemaker(b)->stonith_enabled = TRI_UNKNOWN;
	const int64_t now_ms = NOW + at_s * 1000;
	struct snapshot *snapshot = builder_snapshot(b);
	for (size_t i = 0; i < snapshot->source_count; i++)
		snapshot->sources[i].status.confirmed_ms = now_ms;
	struct judged next = { .cluster = recorded_cluster(snapshot) };
	if (w->judged.cluster != NULL)
		old_values_compare(&w->history->old_values, w->judged.cluster, next.cluster,
				   now_ms);
	history_observe(w->history, next.cluster, now_ms);
	next.problems = problems_judge(next.cluster, w->history, now_ms, NULL);
	history_note(w->history, next.problems, now_ms);
	judged_done(&w->judged);
	w->judged = next;
}

static void expect_author(struct watcher *w, enum problem_code code, const char *words)
{
	const struct problem *p = judge_first(&w->judged, code);
	assert_non_null(p);
	const struct world_cluster wc = { .snapshot = w->judged.cluster->snapshot,
					  .cluster = w->judged.cluster,
					  .problems = w->judged.problems };
	const struct author author =
		author_find(&wc, (size_t)(p - w->judged.problems->items), w->arena);
	assert_string_equal(author.words, words);
	assert_int_equal(author.is_intended, strcmp(words, OWNER) == 0);
}

static void a_ban_with_a_lifetime_is_one_notice_before_and_after_maintenance(void **state)
{
	struct watcher *w = *state;
	struct setup s = { .ban = BAN_UNTIL("2030"), .noted = BAN, .outcome = NOTE_DONE };
	poll_at(w, 0, (struct setup){ 0 });
	for (int64_t at_s = 11; at_s < 120; at_s += 2) {
		s.is_unmanaged = at_s > 40 && at_s < 60;
		s.meta = s.is_unmanaged ? MAINTAINED : NULL;
		poll_at(w, at_s, s);
		expect_author(w, PROBLEM_LEFTOVER_CONSTRAINT, OWNER);
		assert_int_equal(w->judged.problems->count, 1 + s.is_unmanaged);
		const struct item first = item_first(w->judged.problems);
		if (!s.is_unmanaged)
			assert_string_equal(
				item_text(&first, w->arena),
				"app is banned on n2; it expires at 2030-01-02T03:04:05Z");
		assert_int_equal(first.severity, s.is_unmanaged ? SEVERITY_WARNING : SEVERITY_INFO);
	}
}

/* Adds root's change to Events, and returns its text. */
static const char *add_change(struct watcher *w, struct events *events, int64_t at_s)
{
	struct event_list list = { 0 };
	event_list_add(&list, EVENT_CHANGE, SEVERITY_INFO, "", "root changed it");
	events_add(events, &list, w->history, NOW + at_s * 1000);
	events_credit_change(events, &w->history->old_values);
	const char *text = arena_strdup(w->arena, events_newest(events, 0)->text);
	event_list_done(&list);
	return text;
}

/* The same as the only event. */
static const char *change_at(struct watcher *w, int64_t at_s)
{
	struct events *events = events_new();
	const char *text = add_change(w, events, at_s);
	events_free(events);
	return text;
}

static void events_name_the_operator_only_for_the_actions_change(void **state)
{
	struct watcher *w = *state;
	struct setup s = { .ban = BAN_UNTIL("2030") };
	poll_at(w, 0, (struct setup){ 0 });
	poll_at(w, 11, s);
	assert_string_equal(change_at(w, 11), "root changed it");
	s.noted = BAN;
	poll_at(w, 12, s);
	struct events *events = events_new();
	assert_string_equal(add_change(w, events, 11), "ada changed the configuration");
	assert_string_equal(add_change(w, events, 12), "root changed it");
	events_free(events);
	assert_string_equal(change_at(w, 17), "root changed it");
	s.meta = MAINTAINED;
	poll_at(w, 13, s);
	assert_string_equal(change_at(w, 13), "root changed it");
}

static void events_name_the_operator_if_the_cib_is_read_before_the_status(void **state)
{
	struct watcher *w = *state;
	struct events *events = events_new();
	poll_at(w, 0, (struct setup){ 0 });
	poll_at(w, 10, (struct setup){ .ban = BAN_UNTIL("2030"), .noted = BAN });
	assert_string_equal(add_change(w, events, 11), "ada changed the configuration");
	poll_at(w, 13, (struct setup){ .noted = BAN });
	events_credit_change(events, &w->history->old_values);
	assert_string_equal(events_newest(events, 0)->text, "ada changed the configuration");
	assert_string_equal(add_change(w, events, 16), "possibly ada changed the configuration");
	events_free(events);
}

/* The caller frees. */
static char *output_of(const struct watcher *w, bool is_console)
{
	const struct world_cluster wc = { .name = "east",
					  .snapshot = w->judged.cluster->snapshot,
					  .cluster = w->judged.cluster,
					  .problems = w->judged.problems };
	const struct world world = { .clusters = &wc, .count = 1, .now_ms = NOW + 12000 };
	if (!is_console)
		return report_text(&world, "text");
	struct bytes dump = { 0 };
	struct screen *screen = screen_new(80, 24, false);
	surface_dump(screen_draw(screen, &world), &dump);
	screen_free(screen);
	return dump.data;
}

static void a_notice_names_its_owner_and_nobody_else(void **state)
{
	struct watcher *w = *state;
	poll_at(w, 0, (struct setup){ 0 });
	for (int is_noted = 0; is_noted <= 1; is_noted++) {
		poll_at(w, 11 + is_noted,
			(struct setup){ .ban = BAN_UNTIL("2030"),
					.noted = is_noted ? BAN : NULL,
					.outcome = NOTE_DONE });
		for (int is_console = 0; is_console <= 1; is_console++) {
			char *text = output_of(w, is_console);
			assert_mentions(text, "app is banned on n2");
			assert_mentions(text, "it expires at 2030");
			assert_int_equal(strstr(text, OWNER) != NULL, is_noted);
			assert_null(strstr(text, ROOT));
			free(text);
		}
	}
}

static void a_lasting_ban_does_not_inherit_the_words_of_a_maintenance(void **state)
{
	struct watcher *w = *state;
	const char *ban = "<rsc_location id='" BAN "' rsc='app'><rule id='" BAN "-rule' "
			  "score='-INFINITY'><expression attribute='#uname' operation='eq' "
			  "value='n2'/></rule></rsc_location>";
	for (int64_t at_s = 0; at_s < 90; at_s += 2) {
		const bool is_paused = at_s > 30 && at_s < 60;
		poll_at(w, at_s,
			(struct setup){ .ban = ban,
					.meta = is_paused ? MAINTAINED : NULL,
					.is_unmanaged = is_paused });
	}
	const struct item first = item_first(w->judged.problems);
	assert_int_equal(first.severity, SEVERITY_WARNING);
	assert_string_equal(first.incident->cause.statement.why, "leftover move or ban constraint");
}

static const struct setup pauses[] = {
	{ .meta = MAINTAINED, .noted = "maintenance@app" },
	{ .meta = UNMANAGED, .noted = "is-managed@app" },
	{ .member_meta = MAINTAINED, .noted = "maintenance@db" },
};

static void a_pause_keeps_its_owner_if_the_note_comes_late_and_is_lost(void **state)
{
	for (size_t i = 0; i < ARRAY_SIZE(pauses); i++) {
		struct watcher *w = *state;
		struct setup s = pauses[i];
		s.is_unmanaged = true;
		s.noted = NULL;
		poll_at(w, 0, (struct setup){ 0 });
		poll_at(w, 11, s);
		expect_author(w, PROBLEM_RESOURCE_UNMANAGED, ROOT);
		s.noted = pauses[i].noted;
		poll_at(w, 12, s);
		expect_author(w, PROBLEM_RESOURCE_UNMANAGED, OWNER);
		s.noted = NULL;
		poll_at(w, 3600, s);
		expect_author(w, PROBLEM_RESOURCE_UNMANAGED, OWNER);
		watcher_teardown(state);
		watcher_setup(state);
	}
}

static void a_change_that_is_recalled_and_then_observed_is_one_change(void **state)
{
	struct watcher *w = *state;
	poll_at(w, 0, (struct setup){ 0 });
	old_values_note(&w->history->old_values, &(struct old_value){ .kind = OLD_VALUE_META,
								      .owner = "app",
								      .name = "maintenance",
								      .is = "true",
								      .at_ms = NOW + 10500,
								      .is_recalled = true });
	poll_at(w, 12,
		(struct setup){
			.meta = MAINTAINED, .is_unmanaged = true, .noted = "maintenance@app" });
	expect_author(w, PROBLEM_RESOURCE_UNMANAGED, OWNER);
}

static void a_first_look_finds_the_note_of_the_setting_that_is_in_effect(void **state)
{
	struct watcher *w = *state;
	struct setup s = { .meta = PAIR_OF("is-managed", "true") MAINTAINED,
			   .is_unmanaged = true,
			   .noted = "maintenance@app",
			   .outcome = NOTE_DONE };
	poll_at(w, 60, s);
	expect_author(w, PROBLEM_RESOURCE_UNMANAGED, "possibly " OWNER);
	s.noted = "is-managed@app";
	poll_at(w, 62, s);
	expect_author(w, PROBLEM_RESOURCE_UNMANAGED, "unknown");
}

static void another_setting_at_the_same_time_is_not_the_actions(void **state)
{
	struct watcher *w = *state;
	poll_at(w, 0, (struct setup){ 0 });
	poll_at(w, 11,
		(struct setup){
			.meta = UNMANAGED, .is_unmanaged = true, .noted = "maintenance@app" });
	expect_author(w, PROBLEM_RESOURCE_UNMANAGED, ROOT);
}

static void the_same_setting_at_another_time_is_not_the_actions(void **state)
{
	static const int64_t times_s[] = { 5, 20 };
	for (size_t i = 0; i < ARRAY_SIZE(times_s); i++) {
		struct setup s = { .noted = "maintenance@app", .outcome = NOTE_FAILED };
		poll_at(*state, 0, s);
		s.meta = MAINTAINED;
		s.is_unmanaged = true;
		poll_at(*state, times_s[i], s);
		expect_author(*state, PROBLEM_RESOURCE_UNMANAGED, ROOT);
		watcher_teardown(state);
		watcher_setup(state);
	}
}

static void lifting_one_override_does_not_own_another(void **state)
{
	struct setup s = { .meta = UNMANAGED MAINTAINED, .is_unmanaged = true };
	poll_at(*state, 0, s);
	s.meta = UNMANAGED PAIR_OF("maintenance", "false");
	s.noted = "maintenance@app";
	poll_at(*state, 11, s);
	expect_author(*state, PROBLEM_RESOURCE_UNMANAGED, "unknown");
}

static void a_setting_that_is_restored_unseen_after_an_action_loses_its_owner(void **state)
{
	struct setup s = { .meta = MAINTAINED, .is_unmanaged = true, .noted = "maintenance@app" };
	poll_at(*state, 0, (struct setup){ 0 });
	poll_at(*state, 11, s);
	s.delay_s = 60;
	s.outcome = NOTE_REFUSED;
	poll_at(*state, 80, s);
	expect_author(*state, PROBLEM_RESOURCE_UNMANAGED, OWNER);
	s.outcome = NOTE_DONE;
	poll_at(*state, 82, s);
	expect_author(*state, PROBLEM_RESOURCE_UNMANAGED, "unknown");
}

/* The problem stays the same all along. */
static void a_ban_that_is_rewritten_by_hand_loses_its_owner(void **state)
{
	for (enum note_outcome outcome = NOTE_OPEN; outcome < NOTE_OUTCOME_COUNT; outcome++) {
		struct setup s = { .ban = BAN_UNTIL("2030"), .noted = BAN, .outcome = outcome };
		poll_at(*state, 0, (struct setup){ 0 });
		poll_at(*state, 11, s);
		expect_author(*state, PROBLEM_LEFTOVER_CONSTRAINT, OWNER);
		s.ban = BAN_UNTIL("2031");
		poll_at(*state, 15, s);
		expect_author(*state, PROBLEM_LEFTOVER_CONSTRAINT,
			      outcome == NOTE_OPEN ? "possibly " OWNER : ROOT);
		watcher_teardown(state);
		watcher_setup(state);
	}
}

#define WATCHED(test) cmocka_unit_test_setup_teardown(test, watcher_setup, watcher_teardown)

int main(void)
{
	static const struct CMUnitTest tests[] = {
		WATCHED(a_ban_with_a_lifetime_is_one_notice_before_and_after_maintenance),
		WATCHED(events_name_the_operator_only_for_the_actions_change),
		WATCHED(events_name_the_operator_if_the_cib_is_read_before_the_status),
		WATCHED(a_notice_names_its_owner_and_nobody_else),
		WATCHED(a_lasting_ban_does_not_inherit_the_words_of_a_maintenance),
		WATCHED(a_pause_keeps_its_owner_if_the_note_comes_late_and_is_lost),
		WATCHED(a_change_that_is_recalled_and_then_observed_is_one_change),
		WATCHED(a_first_look_finds_the_note_of_the_setting_that_is_in_effect),
		WATCHED(another_setting_at_the_same_time_is_not_the_actions),
		WATCHED(the_same_setting_at_another_time_is_not_the_actions),
		WATCHED(lifting_one_override_does_not_own_another),
		WATCHED(a_setting_that_is_restored_unseen_after_an_action_loses_its_owner),
		WATCHED(a_ban_that_is_rewritten_by_hand_loses_its_owner),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
