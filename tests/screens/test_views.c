/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tests the views: the columns that fit, the text and role of cells, the texts that are never cut, and the texts of
 * empty views. */

#include <locale.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "actions/jobs/job.h"
#include "base/attr.h"
#include "base/clock.h"
#include "console/screen_state.h"
#include "model/cluster_log.h"
#include "model/day.h"
#include "support/built.h"
#include "support/shown.h"
#include "support/test.h"
#include "ui/page.h"
#include "views/view.h"

/* Another scene, on a screen of this size. */
static void stage(struct shown *f, void (*make)(struct scene *w), int width, int height)
{
	scene_done(&f->w);
	make(&f->w);
	screen_free(f->screen);
	f->screen = screen_new(width, height, false);
}

static void columns_go_where_there_is_no_room(void **state)
{
	static const struct {
		const char *view;
		int width;
		const char *columns;
	} cases[] = {
		{ "nodes", 80, "NODE|PACEMAKER|FLAGS|COROSYNC|LINKS|RES|FAILED|SERVERS" },
		{ "nodes", 200,
		  "NODE|PACEMAKER|FLAGS|COROSYNC|LINKS|VOTES|RES|FAILED|SERVERS|TYPE|ADDRESSES|"
		  "HEALTH|ID" },
		{ "resources", 80, "RESOURCE (config order)|STATE|NODE|FLAGS|FAILS" },
		{ "resources", 120, "RESOURCE|STATE|NODE|FLAGS|FAILS|LIMIT" },
		{ "resources", 200, "RESOURCE|STATE|NODE|FLAGS|FAILS|LIMIT|AGENT|KIND|TARGET" },
		{ "haproxy", 80, "BACKEND|STATUS|SERVERS UP|SESSIONS|RATE|NODES" },
		{ "corosync", 80, "NODE|ID|MEMBER|VOTES|LOCAL|ADDRESSES" },
		{ "failures", 80, "RESOURCE|OPERATION|NODE|RESULT|AGO|REASON" },
		{ "failures", 120, "RESOURCE|OPERATION|NODE|RESULT|AGO|REASON|RC|CALL" },
		{ "events", 80, "AGO|TIME|EVENT" },
		{ "events", 200, "AGO|TIME|SEVERITY|SUBJECT|EVENT" },
		{ "applications", 80, "APPLICATION, NODE|STATE, ROLE|SYNC|TAKEOVER|SUMMARY" },
	};
	struct shown *f = *state;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		screen_resize(f->screen, cases[i].width, 40);
		screen_show(f->screen, cases[i].view);
		assert_string_equal(shown_columns(f), cases[i].columns);
	}
}

/* :sort and :columns accept the headings of earlier releases, abbreviated as before. */
static void released_headings_still_name_their_columns(void **state)
{
	static const struct {
		const char *view;
		const char *line;
		const char *sorted;
	} cases[] = {
		{ "haproxy", "sort service down", "BACKEND↓" },
		{ "haproxy", "sort backend down", "BACKEND↓" },
		{ "haproxy", "sort s down", "BACKEND↓" },
		{ "events", "sort WHAT down", "EVENT↓" },
		{ "applications", "sort in down", "SUMMARY↓" },
		{ "failures", "sort what down", "OVERRIDE↓" },
	};
	struct shown *f = *state;
	screen_resize(f->screen, 200, 60);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		screen_show(f->screen, cases[i].view);
		shown_run(f, cases[i].line);
		if (!shown_has(f, LINE_ANY, cases[i].sorted))
			fail_msg("\"%s\" does not show %s", cases[i].line, cases[i].sorted);
		shown_run(f, "sort");
	}
	screen_show(f->screen, "haproxy");
	shown_run(f, "columns service queue");
	assert_string_equal(shown_columns(f), "BACKEND|QUEUE");
}

static void cells_say_and_show_how_things_are(void **state)
{
	static const struct {
		const char *view;
		const char *row;
		const char *heading;
		const char *text;
		enum role role;
	} cases[] = {
		{ "nodes", "ctl1", "PACEMAKER", "online", ROLE_TEXT },
		{ "nodes", "ctl1", "FLAGS", "DC", ROLE_TEXT },
		{ "nodes", "ctl2", "LINKS", "1/2", ROLE_WARNING },
		{ "nodes", "ctl3", "PACEMAKER", "UNCLEAN (offline)", ROLE_CRITICAL_TEXT },
		{ "nodes", "ctl3", "SERVERS", "0/6", ROLE_TEXT },
		{ "resources", "ip-10.9.1.100", "STATE", "Stopped", ROLE_CRITICAL_TEXT },
		{ "resources", "haproxy-clone", "STATE", "2/3 Started", ROLE_TEXT },
		{ "resources", "galera-clone", "STATE", "1 FAILED, 1/3 Started, 1 Promoted",
		  ROLE_CRITICAL_TEXT },
		{ "resources", "backup-fs", "FLAGS", "disabled", ROLE_OFF },
		{ "haproxy", "mysql", "SERVERS UP", "2/3", ROLE_WARNING },
		{ "haproxy", "mysql", "NODES", "without ctl3", ROLE_TEXT },
		{ "corosync", "ctl3", "MEMBER", "absent", ROLE_CRITICAL_TEXT },
		{ "failures", "galera", "OPERATION", "monitor 10s", ROLE_TEXT },
		{ "applications", "Galera", "TAKEOVER", "no", ROLE_TEXT },
	};
	struct shown *f = *state;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		screen_show(f->screen, cases[i].view);
		assert_string_equal(shown_cell(f, cases[i].row, cases[i].heading), cases[i].text);
		if (shown_role(f, cases[i].row, cases[i].heading) != cases[i].role)
			fail_msg("%s of %s is %s", cases[i].heading, cases[i].row,
				 role_name(shown_role(f, cases[i].row, cases[i].heading)));
	}
}

static void make_maintenance(struct scene *w)
{
	scene_lab(w, "maintenance-mode");
}

/* All resources run; the only fault is that the cluster does not manage them. */
static void in_maintenance_the_flags_are_coloured(void **state)
{
	static const char *const rows[] = { "web", "mail" };
	struct shown *f = *state;
	stage(f, make_maintenance, 120, 40);
	screen_show(f->screen, "resources");
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		assert_int_equal(shown_role(f, rows[i], "STATE"), ROLE_TEXT);
		assert_string_equal(shown_cell(f, rows[i], "FLAGS"), "unmanaged");
		assert_int_equal(shown_role(f, rows[i], "FLAGS"), ROLE_WARNING);
	}
}

/* A note that is no part of a command does not look like one, wherever it has room. */
static void a_note_stands_behind_a_command(void **state)
{
	for (int width = 11; width <= 12; width++) {
		struct page page = { 0 };
		struct surface surface;
		surface_init(&surface, width, 2, false);
		page_begin(&page, width);
		page_add(&page, ROLE_COMMAND, 0, "undo");
		page_tail(&page, ROLE_DIM, "(why?)");
		page_draw(&page, &surface, surface_rect(&surface));
		const struct cell *note = &surface.cells[width == 12 ? 6 : width];
		assert_int_equal(surface.cells[3].role, ROLE_COMMAND);
		assert_int_equal(note->role, ROLE_DIM);
		assert_int_equal(page.count, width == 12 ? 1 : 2);
		page_done(&page);
		surface_done(&surface);
	}
}

/* A person types a name from the screen, and runs the proposed command. */
static void names_and_commands_are_never_cut(void **state)
{
	static const char *const named[] = { "nodes",    "resources", "haproxy",
					     "corosync", "failures",  "applications" };
	struct shown *f = *state;
	for (size_t i = 0; i < ARRAY_SIZE(named); i++) {
		char wide[1024];
		screen_resize(f->screen, 200, 60);
		screen_show(f->screen, named[i]);
		snprintf(wide, sizeof(wide), "%s", shown_rows(f));
		for (int width = 80; width < 200; width += 9) {
			screen_resize(f->screen, width, 60);
			assert_string_equal(shown_rows(f), wide);
		}
	}
	screen_show(f->screen, "overview");
	for (int width = 80; width < 200; width += 9) {
		screen_resize(f->screen, width, 40);
		assert_true(
			shown_has(f, LINE_ANY, "next     stonith_admin --history ctl3 --verbose"));
	}
}

static void the_other_side_of_a_view(void **state)
{
	struct shown *f = *state;
	shown_press(f, "3");
	shown_press(f, "b");
	assert_string_equal(shown_columns(f), "NODE, RESOURCE|STATE|RES|PART OF|FLAGS|FAILS");
	assert_string_equal(shown_cell(f, "galera", "PART OF"), "galera-clone");
	assert_string_equal(shown_cell(f, "on no node", "RES"), "6");
	shown_press(f, "4");
	shown_press(f, "!");
	assert_string_equal(shown_cell(f, "ctl3", "STATUS"), "DOWN");
	assert_false(strstr(shown_rows(f), "ctl1"));
	shown_press(f, "b");
	assert_string_equal(shown_cell(f, "ctl3", "CHECK"), "L4CON Connection refused");
}

static void recent_changes_are_marked(void **state)
{
	struct shown *f = *state;
	stage(f, scene_healthy, 120, 40);
	screen_show(f->screen, "nodes");
	assert_false(shown_is_changed(f, "ctl3", "PACEMAKER"));
	scene_lose_node(&f->w);
	assert_true(shown_is_changed(f, "ctl3", "PACEMAKER"));
	assert_false(shown_is_changed(f, "ctl1", "PACEMAKER"));
	f->w.world.now_ms += 60000;
	assert_false(shown_is_changed(f, "ctl3", "PACEMAKER"));
}

static void old_data_is_dim_and_has_its_age(void **state)
{
	struct shown *f = *state;
	stage(f, scene_stale, 120, 40);
	screen_show(f->screen, "nodes");
	assert_int_equal(shown_role(f, "ctl1", "PACEMAKER"), ROLE_DIM);
	assert_true(shown_has(f, 5, " stale 42s"));
	assert_true(shown_has(
		f, 38, "▲ Pacemaker stale 42s  ● corosync live  ✗ HAProxy on ctl1 unreadable"));
	stage(f, scene_lost, 80, 24);
	assert_true(shown_has(f, 2, "✗ CRITICAL  holter cannot reach the cluster"));
	assert_true(shown_has(f, LINE_ANY,
			      "HOLTER CANNOT READ ANY SOURCE: all data shown may be stale"));
}

static void live_sources_are_one_word_in_the_title(void **state)
{
	struct shown *f = *state;
	stage(f, scene_healthy, 120, 40);
	assert_true(shown_has(f, 0, " live  "));
	assert_false(shown_has(f, LINE_ANY, "corosync live"));
	f->w.world.is_held = true;
	assert_false(shown_has(f, 0, " live"));
	f->w.world.is_held = false;
	stage(f, scene_unread, 120, 40);
	assert_false(shown_has(f, 0, " live"));
	assert_true(shown_has(f, 38, "corosync live"));
}

static int count_lines(struct shown *f, int height, const char *text)
{
	int count = 0;
	for (int line = 0; line < height; line++)
		count += shown_has(f, line, text);
	return count;
}

static void a_lost_login_is_one_line_and_no_problem(void **state)
{
	struct shown *f = *state;
	stage(f, scene_logged_out, 80, 24);
	/* It is the only HAProxy. With another one in sight, the headline is OK. */
	assert_true(shown_has(f, 2, "? UNKNOWN  holter can read only part of the cluster"));
	assert_true(shown_has(
		f, 3,
		"? Not logged in to ctl1, so its HAProxy is not monitored. Press r to log in."));
	assert_false(shown_has(f, LINE_ANY, "holter cannot"));
	assert_false(shown_has(f, LINE_ANY, " next  "));
	assert_int_equal(f->w.problems->verdict, SEVERITY_WARNING);
	stage(f, scene_logged_out, 60, 24);
	assert_true(shown_has(f, 3, "? Not logged in to ctl1. Press r to log in."));
}

static void an_unreadable_source_is_a_problem_without_a_banner(void **state)
{
	struct shown *f = *state;
	stage(f, scene_unread, 120, 40);
	assert_true(shown_has(f, 2, "▲ WARNING  holter cannot read HAProxy on ctl1"));
	assert_false(shown_has(f, 3, "cannot read"));
	assert_int_equal(count_lines(f, 40, "cannot read HAProxy on ctl1"), 2);
	assert_true(shown_has(f, LINE_ANY, "No route to host"));
	assert_false(shown_has(f, LINE_ANY, "to log in"));
}

static void without_any_data_there_is_one_cause_and_one_fix(void **state)
{
	struct shown *f = *state;
	stage(f, scene_wrong_password, 120, 40);
	assert_true(shown_has(f, 2, "? UNKNOWN  holter cannot read the cluster"));
	assert_true(shown_has(f, 3, "? No sudo on ctl1 and ctl2. Press r to log in."));
	assert_int_equal(count_lines(f, 40, "sudo rejected the password"), 1);
	assert_false(shown_has(f, LINE_ANY, "socket"));
	assert_false(shown_has(f, LINE_ANY, "--host"));

	stage(f, scene_no_route, 120, 40);
	assert_true(shown_has(f, 2, "✗ CRITICAL  holter cannot reach the cluster"));
	assert_int_equal(count_lines(f, 40, "No route to host"), 1);
	assert_true(shown_has(f, LINE_ANY, "Check the host names"));
	assert_false(shown_has(f, LINE_ANY, "to log in"));
	assert_false(shown_has(f, LINE_ANY, "--host"));
}

/* No action is possible in a replay, and no age is counted from now. */
static void a_past_is_in_the_past_tense(void **state)
{
	static const char *const said[] = { "HISTORY ", "WAS CRITICAL", "at that time",
					    "recorded" };
	static const char *const unsaid[] = { " ago)",
					      " next  ",
					      "refresh",
					      "just now",
					      "s old",
					      "(if unintended)",
					      "(suggested at the time)" };
	struct shown *f = *state;
	const struct world_past past = { .from_ms = f->w.world.now_ms - 1000,
					 .to_ms = f->w.world.now_ms };
	f->w.world.past = &past;
	f->w.wc.world = &f->w.world;
	clock_stand(f->w.world.now_ms);
	for (size_t i = 0; i < ARRAY_SIZE(said); i++)
		if (!shown_has(f, LINE_ANY, said[i]))
			fail_msg("\"%s\" is not said", said[i]);
	for (size_t i = 0; i < ARRAY_SIZE(unsaid); i++)
		if (shown_has(f, LINE_ANY, unsaid[i]))
			fail_msg("\"%s\" is said", unsaid[i]);
	const struct surface *surface = screen_draw(f->screen, &f->w.world);
	for (int x = 0; x < surface->width; x++)
		assert_int_equal(surface->cells[x].role, ROLE_PAST);
	screen_show(f->screen, "failures");
	assert_true(shown_has(f, LINE_ANY, " At that time"));
	clock_stand(CLOCK_UNKNOWN);
}

static void scene_no_quorum(struct scene *w)
{
	scene_lab(w, "no-quorum");
}

/* Each case checks one line of the screen. */
static void lines_in_special_cases(void **state)
{
	static const struct {
		void (*make)(struct scene *w);
		const char *view;
		int width, height, line;
		const char *text;
	} cases[] = {
		{ scene_empty, "overview", 80, 24, 2,
		  "◐ READING  waiting for the first responses" },
		{ scene_empty, "nodes", 80, 24, LINE_ANY, "Reading Pacemaker…" },
		{ scene_empty, "haproxy", 80, 24, LINE_ANY,
		  "holter cannot read HAProxy on lb1: cannot open" },
		{ scene_nothing, "overview", 80, 24, LINE_ANY,
		  "No Pacemaker, corosync or HAProxy found on this host." },
		{ scene_nothing, "haproxy", 80, 24, LINE_ANY, "HAProxy is not monitored." },
		{ scene_single, "corosync", 80, 24, LINE_ANY, "corosync is not monitored." },
		{ scene_healthy, "failures", 80, 24, LINE_ANY, "Failed actions: none" },
		{ scene_demo, "overview", 80, 24, 0, "openstack   DEMO seed 1   READ-ONLY" },
		{ scene_big, "nodes", 80, 24, 3, " 42/64" },
		{ scene_big, "overview", 80, 40, LINE_ANY, "63/64 online" },
		/* Without quorum, a node only knows that it does not see the others. */
		{ scene_no_quorum, "overview", 120, 40, LINE_ANY,
		  "? nodes       1/3 online, 2 not visible from here" },
		{ scene_no_quorum, "overview", 120, 40, LINE_ANY, "? not seen" },
		{ scene_no_quorum, "overview", 120, 40, LINE_ANY, "  UNKNOWN" },
		/* A link is as grave as its problem: ctl2 has another one, ctl3 has none. */
		{ scene_failing, "corosync", 120, 40, LINE_ANY, "▲ DISCONNECTED" },
		{ scene_failing, "corosync", 120, 40, LINE_ANY, "✗ DISCONNECTED" },
		{ scene_failing, "overview", 39, 10, LINE_ANY, "needs 40x10, has 39x10" },
		{ scene_failing, "overview", 40, 10, 2, "✗ CRITICAL  ctl3 was lost" },
	};
	struct shown *f = *state;
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		stage(f, cases[i].make, cases[i].width, cases[i].height);
		screen_show(f->screen, cases[i].view);
		if (!shown_has(f, cases[i].line, cases[i].text))
			fail_msg("%s lacks \"%s\"", cases[i].view, cases[i].text);
	}
	f->w.world.clock_warning = "clock set back 3m";
	screen_resize(f->screen, 80, 24);
	assert_true(shown_has(f, 0, "clock set back 3m"));
}

static void sessions_of_the_last_day_have_a_graph_unless_it_is_flat(void **state)
{
	struct shown *f = *state;
	stage(f, scene_healthy, 120, 40);
	screen_show(f->screen, "overview");
	const int64_t now_ms = f->w.world.now_ms;
	struct day_sessions sessions = { .service = "web" };
	const struct day day = { .from_ms = now_ms - CLOCK_DAY_MS,
				 .to_ms = now_ms,
				 .sessions = &sessions };
	const int64_t minutes = CLOCK_DAY_MS / 60000 / DAY_POINTS;
	f->w.wc.day = &day;
	for (size_t i = 0; i < DAY_POINTS; i++)
		sessions.counts[i] = minutes * 100;
	assert_false(shown_has(f, LINE_ANY, "Sessions since"));
	for (size_t i = 0; i < DAY_POINTS / 2; i++)
		sessions.counts[i] = i == 0 ? -1 : minutes * 20;
	assert_true(shown_has(f, LINE_ANY, ": 20 to 100 per minute"));
	assert_true(shown_has(f, LINE_ANY, "▅▅▅███"));
	assert_true(shown_has(f, LINE_ANY, "06:00"));
}

static void logs_that_were_not_read_are_not_called_empty(void **state)
{
	struct shown *f = *state;
	struct need needs[NEEDS_MAX];
	shown_press(f, "L");
	assert_true(shown_has(f, LINE_ANY, "Reading the logs…"));
	assert_false(shown_has(f, LINE_ANY, "node-unclean"));
	assert_false(shown_has(f, LINE_ANY, "by time"));
	assert_true(screen_needs(f->screen, &f->w.world, needs) > 0);
	struct asked asked = { .kind = SECTION_LOG_WINDOW,
			       .subject = needs[0].subject,
			       .status = { .state = FETCH_FAILED, .reason = "permission denied" } };
	f->w.wc.asked = &asked;
	f->w.wc.asked_count = 1;
	assert_true(shown_has(f, LINE_ANY, "No log could be read."));
	assert_false(shown_has(f, LINE_ANY, "None"));
	const struct log log = { .where = "the journal" };
	struct section section = { .kind = SECTION_LOG_WINDOW, .data.log = &log };
	asked.section = &section;
	assert_true(shown_has(f, LINE_ANY, "no messages from this period"));
}

static void the_tab_of_a_page_touches_no_other(void **state)
{
	struct shown *f = *state;
	shown_press(f, "2");
	shown_press(f, "Enter");
	for (int width = 90; width <= 130; width++) {
		screen_resize(f->screen, width, 40);
		const struct cell *tabs = screen_draw(f->screen, &f->w.world)->cells + width;
		int x = 0;
		while (x < width && tabs[x].role != ROLE_TAB_ACTIVE)
			x++;
		assert_in_range(x, 1, width - 1);
		assert_true(shown_has(f, 1, "  node ctl") || shown_has(f, 1, "  ctl"));
	}
}

static void a_long_usage_does_not_run_into_its_help(void **state)
{
	struct shown *f = *state;
	char usage[256];
	struct builder *b = builder_members("n1", NULL);
	builder_cib(b, "<resources/>");
	struct built built = built_new(b);
	f->w.wc = built.wc;
	screen_resize(f->screen, 200, 100);
	screen_show(f->screen, "jobs");
	for (size_t i = 0; i < job_count(); i++) {
		const struct job *job = job_at(i);
		if (job->recovery != NULL || job->usage == NULL)
			continue;
		snprintf(usage, sizeof(usage), "holter job %s %s", job->name, job->usage);
		if (!shown_has(f, LINE_ANY, usage))
			fail_msg("\"%s\" is cut", usage);
	}
	built_done(&built);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	setenv("TZ", "UTC", 1);
	tzset();
	static const struct CMUnitTest tests[] = {
#define CASE(name) cmocka_unit_test_setup_teardown(name, shown_set_up, shown_tear_down)
		CASE(columns_go_where_there_is_no_room),
		CASE(released_headings_still_name_their_columns),
		CASE(cells_say_and_show_how_things_are),
		CASE(in_maintenance_the_flags_are_coloured),
		cmocka_unit_test(a_note_stands_behind_a_command),
		CASE(names_and_commands_are_never_cut),
		CASE(the_other_side_of_a_view),
		CASE(recent_changes_are_marked),
		CASE(old_data_is_dim_and_has_its_age),
		CASE(live_sources_are_one_word_in_the_title),
		CASE(a_lost_login_is_one_line_and_no_problem),
		CASE(an_unreadable_source_is_a_problem_without_a_banner),
		CASE(without_any_data_there_is_one_cause_and_one_fix),
		CASE(a_past_is_in_the_past_tense),
		CASE(lines_in_special_cases),
		CASE(logs_that_were_not_read_are_not_called_empty),
		CASE(the_tab_of_a_page_touches_no_other),
		CASE(a_long_usage_does_not_run_into_its_help),
		CASE(sessions_of_the_last_day_have_a_graph_unless_it_is_flat),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
