/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The view of the events: which one is selected while new ones come. */

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/incidents/event_summaries.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "support/scenes.h"
#include "support/surface_dump.h"
#include "support/test.h"
#include "ui/surface.h"
#include "views/event_lines.h"
#include "views/list.h"
#include "views/view.h"

struct fixture {
	struct scene w;
	struct surface surface;
	void *state;
};

static int set_up(void **state)
{
	struct fixture *f = calloc(1, sizeof(*f));
	scene_failing(&f->w);
	surface_init(&f->surface, 80, 24, false);
	f->state = calloc(1, events_view.state_size);
	events_view.init(f->state);
	*state = f;
	return 0;
}

static int tear_down(void **state)
{
	struct fixture *f = *state;
	events_view.done(f->state);
	free(f->state);
	surface_done(&f->surface);
	scene_done(&f->w);
	free(f);
	return 0;
}

/* The text of the event that is selected. */
static const char *selected(struct fixture *f)
{
	events_view.draw(&f->w.world, f->state, &f->surface, (struct rect){ 0, 0, 80, 24 });
	size_t row = table_pane_selected(events_view.pane(f->state));
	return events_newest(f->w.wc.events, row)->text;
}

/* Something has changed, and was joined. */
static void happen(struct fixture *f, const char *text)
{
	struct event_list list = { 0 };
	event_list_add(&list, EVENT_NODE, SEVERITY_INFO, "n", "%s", text);
	events_add(f->w.events, &list, NULL, f->w.world.now_ms);
	event_list_done(&list);
	f->w.snapshot->seq++;
}

static enum view_result press(struct fixture *f, const char *name)
{
	struct key key;
	assert_true(key_parse(name, &key));
	return events_view.key(&f->w.world, f->state, &key);
}

static void the_newest_is_selected_as_it_comes(void **state)
{
	struct fixture *f = *state;
	assert_string_equal(selected(f), events_newest(f->w.events, 0)->text);
	happen(f, "one");
	assert_string_equal(selected(f), "one");
	happen(f, "two");
	assert_string_equal(selected(f), "two");
}

static void a_move_holds_the_row_until_the_first_one_again(void **state)
{
	struct fixture *f = *state;
	happen(f, "one");
	happen(f, "two");
	selected(f);
	assert_int_equal(press(f, "j"), VIEW_DONE);
	assert_string_equal(selected(f), "one");
	happen(f, "three");
	assert_string_equal(selected(f), "one");
	press(f, "g");
	assert_string_equal(selected(f), "three");
	happen(f, "four");
	assert_string_equal(selected(f), "four");
}

static void the_heading_counts_summaries_as_the_table_does(void **state)
{
	struct fixture *f = *state;
	struct bytes text = { 0 };
	char heading[40];
	event_summaries_follow(f->w.events, f->w.cluster, f->w.wc.problems, f->w.world.now_ms);
	const size_t rows = events_table.count(&f->w.wc);
	assert_true(rows > events_count(f->w.events));
	events_view.draw(&f->w.world, f->state, &f->surface, (struct rect){ 0, 0, 80, 24 });
	surface_dump(&f->surface, &text);
	snprintf(heading, sizeof(heading), "%zu events, newest first", rows);
	assert_memory_equal(text.data, heading, strlen(heading));
	bytes_done(&text);
}

static void a_long_line_is_cut_at_the_edge_and_not_at_a_comma(void **state)
{
	struct fixture *f = *state;
	struct bytes text = { 0 };
	happen(f, "a constraint was added for web on node n2, score INFINITY and so on up to the "
		  "edge of any screen)");
	events_view.draw(&f->w.world, f->state, &f->surface, (struct rect){ 0, 0, 80, 8 });
	surface_dump(&f->surface, &text);
	assert_non_null(strstr(text.data, "node n2, score"));
	bytes_done(&text);
}

static void a_key_holds_and_follows(void **state)
{
	struct fixture *f = *state;
	happen(f, "one");
	selected(f);
	assert_int_equal(press(f, "F"), VIEW_DONE);
	happen(f, "two");
	assert_string_equal(selected(f), "one");
	press(f, "F");
	assert_string_equal(selected(f), "two");
	assert_int_equal(press(f, "x"), VIEW_IGNORED);
}

/* Two events that become one are no loss. */
static void what_was_put_together_is_not_gone(void **state)
{
	struct fixture *f = *state;
	struct event_list list = { 0 };
	struct bytes text = { 0 };
	for (int i = 0; i < 2; i++) {
		event_set_location(
			event_add_statement(
				&list, i == 0 ? EVENT_STOPPED : EVENT_STARTED, SEVERITY_WARNING,
				"vip",
				&(struct statement){ .name = "vip",
						     .state = i == 0 ? "stopped" : "started" }),
			i == 0 ? "ctl1" : "ctl2");
		events_add(f->w.events, &(struct event_list){ .items = &list.items[i], .count = 1 },
			   NULL, f->w.world.now_ms);
		f->w.snapshot->seq++;
		assert_string_equal(selected(f),
				    i == 0 ? "vip stopped" : "vip moved from ctl1 to ctl2");
		happen(f, "one");
		selected(f);
	}
	surface_dump(&f->surface, &text);
	assert_null(strstr(text.data, " gone"));
	bytes_done(&text);
	event_list_done(&list);
}

/* Adds one event to a list. */
static void say(struct event_list *list, enum event_kind kind, struct statement said)
{
	event_add_statement(list, kind, SEVERITY_INFO, said.name, &said);
}

/* Compares the texts of the table's rows. Folded ones follow below the first. */
static void expect_rows(struct fixture *f, const struct event_list *list, const char *expected)
{
	struct bytes rows = { 0 };
	char scratch[SCRATCH_SIZE];
	const struct column *text = &events_table.columns[events_table.column_count - 1];
	struct events *events = events_new();
	events_add(events, list, NULL, f->w.world.now_ms);
	struct world_cluster wc = f->w.wc;
	wc.events = events;
	for (size_t row = 0; row < events_table.count(&wc); row++) {
		const struct field field = text->get(&wc, row, f->w.world.now_ms, scratch);
		if (events_table.depth(&wc, row) == 0)
			bytes_printf(&rows, "%s\n", field.text);
	}
	assert_string_equal(rows.data, expected);
	bytes_done(&rows);
	events_free(events);
}

static void similar_events_share_one_row(void **state)
{
	struct fixture *f = *state;
	struct event_list list = { 0 };
	static const char *const names[] = { "db", "mail", "shop" };
	static const char *const stopped[] = { "cache", "cron", "queue", "spool" };
	for (size_t i = 0; i < 4; i++)
		say(&list, EVENT_STOPPED,
		    (struct statement){ .name = stopped[i], .state = "stopped", .location = "n1" });
	say(&list, EVENT_NODE, (struct statement){ .name = "n1", .state = "in standby" });
	/* Wherever each went. */
	for (size_t i = 0; i < 3; i++)
		say(&list, EVENT_STARTED,
		    (struct statement){ .name = names[i],
					.state = "moved",
					.from = "n1",
					.location = i == 0 ? "n2" : "n3" });
	/* Of one thing in several places. */
	static const char *const nodes[] = { "n1", "n2", "n3" };
	for (size_t i = 0; i < 3; i++)
		say(&list, EVENT_RESOURCE,
		    (struct statement){ .name = "dlm",
					.verb = VERB_FAILED,
					.location = nodes[i],
					.reason = "start: not installed" });
	/* Two rows are read as quickly as one. */
	say(&list, EVENT_LINK,
	    (struct statement){ .kind = "link", .name = "0 n1→n2", .state = "down" });
	say(&list, EVENT_LINK,
	    (struct statement){ .kind = "link", .name = "1 n1→n2", .state = "down" });
	expect_rows(f, &list,
		    "dlm failed on n3, n2 and n1 (start: not installed)\n"
		    "shop, mail and db moved from n1\n"
		    "n1 in standby\n"
		    "spool, queue, cron and cache stopped on n1\n"
		    "link 1 n1→n2 down\n"
		    "link 0 n1→n2 down\n");
	event_list_done(&list);
}

/* Rows that differ in the name and then in the place have no sentence in common. */
static void rows_merge_only_if_they_differ_in_the_same_part(void **state)
{
	struct fixture *f = *state;
	struct event_list list = { 0 };
	static const char *const said[][2] = {
		{ "c", "n2" }, { "b", "n2" }, { "b", "n1" }, { "a", "n1" }, { "d", "n1" }
	};
	for (size_t i = 0; i < 5; i++)
		say(&list, EVENT_STARTED,
		    (struct statement){
			    .name = said[i][0], .state = "started", .location = said[i][1] });
	event_list_add(&list, EVENT_STARTED, SEVERITY_INFO, "x", "words of its own");
	event_list_add(&list, EVENT_STARTED, SEVERITY_INFO, "x", "words of its own");
	event_list_add(&list, EVENT_STARTED, SEVERITY_INFO, "x", "words of its own");
	expect_rows(f, &list,
		    "words of its own\nwords of its own\nwords of its own\n"
		    "d, a and b started on n1\nb started on n2\nc started on n2\n");
	event_list_done(&list);
}

/* Where other panes leave but one line it says what has changed, and not that much has. */
static void one_line_is_for_the_newest(void **state)
{
	struct fixture *f = *state;
	const struct event_lines lines = { .title = "Lately",
					   .kinds = EVENT_KINDS_ALL,
					   .newer_than_ms = 900000 };
	struct bytes text = { 0 };
	happen(f, "one");
	happen(f, "two");
	event_lines_draw(&lines, &f->w.wc, f->w.world.now_ms, &f->surface,
			 (struct rect){ 0, 0, 80, 2 });
	surface_dump(&f->surface, &text);
	assert_non_null(strstr(text.data, "two"));
	assert_null(strstr(text.data, "more"));
	bytes_done(&text);
}

/* The view of corosync has the events of membership and links, which a busy administrator does not push out. */
static void changes_of_the_configuration_are_not_corosyncs(void **state)
{
	struct fixture *f = *state;
	struct event_list list = { 0 };
	struct surface surface;
	struct bytes text = { 0 };
	void *corosync = calloc(1, corosync_view.state_size);
	event_list_add(&list, EVENT_QUORUM, SEVERITY_CRITICAL, "", "quorum lost");
	event_list_add(&list, EVENT_CHANGE, SEVERITY_INFO, "", "root changed the configuration");
	events_add(f->w.events, &list, NULL, f->w.world.now_ms);
	surface_init(&surface, 120, 60, false);
	corosync_view.init(corosync);
	corosync_view.draw(&f->w.world, corosync, &surface, surface_rect(&surface));
	surface_dump(&surface, &text);
	assert_non_null(strstr(text.data, "quorum lost"));
	assert_null(strstr(text.data, "changed the configuration"));
	corosync_view.done(corosync);
	free(corosync);
	surface_done(&surface);
	bytes_done(&text);
	event_list_done(&list);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	const struct CMUnitTest tests[] = {
		cmocka_unit_test_setup_teardown(the_newest_is_selected_as_it_comes, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(a_move_holds_the_row_until_the_first_one_again,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_key_holds_and_follows, set_up, tear_down),
		cmocka_unit_test_setup_teardown(the_heading_counts_summaries_as_the_table_does,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(a_long_line_is_cut_at_the_edge_and_not_at_a_comma,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(one_line_is_for_the_newest, set_up, tear_down),
		cmocka_unit_test_setup_teardown(what_was_put_together_is_not_gone, set_up,
						tear_down),
		cmocka_unit_test_setup_teardown(similar_events_share_one_row, set_up, tear_down),
		cmocka_unit_test_setup_teardown(rows_merge_only_if_they_differ_in_the_same_part,
						set_up, tear_down),
		cmocka_unit_test_setup_teardown(changes_of_the_configuration_are_not_corosyncs,
						set_up, tear_down),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
