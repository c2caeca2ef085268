/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The grid of resources and services by node, as a model and on the overview. */

#include <stdio.h>

#include "base/attr.h"
#include "base/text.h"
#include "report/tables/matrix.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/judge.h"
#include "support/pacemaker_read.h"
#include "support/shown.h"
#include "support/site.h"
#include "support/test.h"

#define CASE(name) cmocka_unit_test_setup_teardown(name, shown_set_up, shown_tear_down)

/* A row as its ASCII signs and words: "! web: + primary | | X DOWN". "" if there is none. */
static const char *row_text(const struct matrix *m, enum matrix_kind kind, const char *name)
{
	static char text[512];
	text[0] = '\0';
	for (const struct matrix_row *row = m->rows; row < m->rows + m->row_count; row++) {
		if (row->kind != kind || strcmp(row->name, name) != 0)
			continue;
		assert_string_equal(text, "");
		int len = snprintf(text, sizeof(text), "%s:", mark_glyph(row->mark, true));
		for (uint32_t i = 0; i < m->column_count; i++) {
			const struct matrix_cell *cell = matrix_cell_at(m, row, i);
			len += snprintf(text + len, sizeof(text) - (size_t)len, "%s%s%s",
					i > 0 ? "|" : "",
					cell == NULL ? "" : mark_glyph(cell->mark, true),
					cell == NULL ? "" : text_or(cell->word, ""));
		}
	}
	return text;
}

static void show(struct shown *f, const char *situation, int width, int height)
{
	scene_done(&f->w);
	scene_lab(&f->w, situation);
	screen_free(f->screen);
	f->screen = screen_new(width, height, false);
	screen_draw(f->screen, &f->w.world);
}

static const char *selection(struct shown *f)
{
	static char text[SUBJECT_KEY_SIZE + 32];
	struct subject subject = { .kind = SUBJECT_NONE };
	screen_draw(f->screen, &f->w.world);
	screen_selected(f->screen, &f->w.world, &subject);
	return subject_text(&subject, text, sizeof(text));
}

static void rows_of_real_clusters(void **state)
{
	static const struct {
		const char *situation;
		enum matrix_kind kind;
		const char *name;
		const char *text;
	} cases[] = {
		{ "healthy", MATRIX_RESOURCE, "database", "+:+replica|+replica|+primary" },
		{ "healthy", MATRIX_SERVICE, "database", "" },
		{ "healthy", MATRIX_RESOURCE, "mail", "+:+||" },
		{ "healthy", MATRIX_SERVICE, "api", "+:+|+|+" },
		{ "node-unclean", MATRIX_RESOURCE, "web", "X:||Xlost" },
		{ "node-unclean", MATRIX_SERVICE, "api", "?:+|+|XDOWN" },
		{ "node-unclean", MATRIX_SERVICE, "static", "?:+no check|+no check|Xlost" },
		{ "http-down", MATRIX_SERVICE, "api", "!:+|!DOWN|+" },
		{ "http-all-down", MATRIX_SERVICE, "api", "X:XDOWN|XDOWN|XDOWN" },
		{ "failed-blocked", MATRIX_RESOURCE, "batch", "X:||XFAILED" },
		{ "node-standby", MATRIX_RESOURCE, "haproxy", "+:+0/s|-Stopped|+" },
		{ "node-offline", MATRIX_RESOURCE, "database", "!:+primary|+replica|!Stopped" },
		{ "server-drain-maint", MATRIX_SERVICE, "web", "+:+|-DRAIN|+" },
		{ "no-quorum", MATRIX_RESOURCE, "haproxy", "!:!must stop|?unknown|?unknown" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct scene w;
		struct matrix m = { 0 };
		scene_lab(&w, cases[i].situation);
		matrix_update(&m, &w.wc, w.world.now_ms);
		assert_string_equal(row_text(&m, cases[i].kind, cases[i].name), cases[i].text);
		matrix_done(&m);
		scene_done(&w);
	}
}

static void it_is_built_once_and_stale_data_is_never_healthy(void **state)
{
	struct scene w;
	struct matrix m = { 0 };
	scene_healthy(&w);
	matrix_update(&m, &w.wc, w.world.now_ms);
	matrix_update(&m, &w.wc, w.world.now_ms + 100);
	assert_int_equal(m.builds, 1);
	assert_int_equal(m.urgent_rows, 0);

	matrix_update(&m, &w.wc, w.world.now_ms + 3600000);
	assert_int_equal(m.builds, 2);
	assert_true(m.cells.count > 0);
	VEC_FOREACH (const struct matrix_cell, cell, &m.cells)
		assert_int_equal(cell->mark, MARK_UNKNOWN);
	for (size_t i = 0; i < m.row_count; i++) {
		assert_int_equal(m.rows[i].mark, MARK_UNKNOWN);
		assert_int_equal(m.rows[i].rate, -1);
	}
	for (size_t i = 0; i < m.column_count; i++)
		assert_true(m.columns[i].is_stale);
	matrix_done(&m);
	scene_done(&w);
}

static void copies_of_a_backend_are_one_row(void **state)
{
	struct builder *b =
		builder_members("site-web-1.example.org", "site-web-2.example.org", NULL);
	for (int i = 0; i < 2; i++) {
		builder_haproxy(b, i == 0 ? "lb1" : "lb2");
		builder_row(b, HAP_SERVER, "app", "site-web-1", "UP");
		builder_row(b, HAP_SERVER, "app", "site-web-2", i == 0 ? "UP" : "DOWN");
		builder_row(b, HAP_SERVER, "app", "far1", "UP");
		builder_row(b, HAP_SERVER, "app", "far2", "DOWN");
		builder_row(b, HAP_BACKEND, "app", "BACKEND", "UP")->numbers[HAP_RATE] = 10 + i;
	}
	struct built built = built_new(b);
	struct matrix m = { 0 };
	built_judge(&built);
	matrix_update(&m, &built.wc, BUILDER_NOW_MS);
	assert_string_equal(row_text(&m, MATRIX_SERVICE, "app"), "!:+|!partly DOWN|!1/2");
	assert_int_equal(m.rows[0].rate, 21);
	assert_string_equal(m.columns[2].name, "other hosts");
	assert_string_equal(matrix_subject(&m, &built.wc, 0, 1).key, "server lb2 app/site-web-2");
	/* A drain in one instance would leave the server its clients. */
	assert_true(matrix_subject(&m, &built.wc, 0, 0).is_merged);
	assert_true(matrix_subject(&m, &built.wc, 0, MATRIX_NONE).is_merged);
	assert_int_equal(matrix_subject(&m, &built.wc, MATRIX_NONE, 2).kind, SUBJECT_NONE);
	matrix_done(&m);
	built_done(&built);
}

#define VIP         "10.0.0.8"
#define VRRP(state) "vrrp i eth0 1 100 1000 -1 1 2 0\nvip " VIP "\nstate " state " none  -1 \n"
#define HOLDER      VRRP("MASTER") "address " VIP "\n"
#define SERVES(address) \
	"proxy web   0 -1\nbind " address " 80\ndaemon haproxy running\nunit q.service none\n" \
	"socket " address " 80 any\n"
#define N1(lines)             "host n1 running running /h.cfg \n" lines
#define N2(keepalived, lines) "host n2 " keepalived " running /h.cfg \n" lines

static void a_vip_of_keepalived_shows_its_holder(void **state)
{
	static const char *const cases[][3] = {
		{ N1(HOLDER SERVES("*")), N2("running", VRRP("BACKUP") SERVES("*")),
		  "+:+web|+backup|" },
		{ N1(HOLDER SERVES("*")), N2("running", VRRP("FAULT") SERVES("*")),
		  "!:+web|!FAULT|" },
		{ N1(HOLDER SERVES("*")), N2("stopped", VRRP("BACKUP") SERVES("*")),
		  "!:+web|!no VRRP|" },
		{ N1(HOLDER SERVES("*")), N2("running", HOLDER SERVES("*")), "X:!shared|!shared|" },
		{ N1(VRRP("FAULT") SERVES("*")), N2("running", VRRP("FAULT") SERVES("*")),
		  "X:!FAULT|!FAULT|" },
		{ N1(VRRP("BACKUP") SERVES("*")), NULL, "?:+backup||" },
		{ N1(VRRP("FAULT") SERVES("10.0.0.1")),
		  N2("running", VRRP("FAULT") SERVES("10.0.0.2")), "X:!FAULT|!FAULT|" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_new();
		for (int n = 0; n < 2; n++) {
			builder_haproxy(b, n == 0 ? "lb1" : "lb2")->node = n == 0 ? "n1" : "n2";
			site_backend(b, "web", "10.0.0.6:81", NULL);
		}
		struct judged j = judge_snapshot(site_snapshot(b, cases[i][0], cases[i][1], NULL));
		const struct world_cluster wc = { .snapshot = j.cluster->snapshot,
						  .cluster = j.cluster,
						  .problems = j.problems };
		struct matrix m = { 0 };
		matrix_update(&m, &wc, BUILDER_NOW_MS);
		assert_string_equal(row_text(&m, MATRIX_VIP, "VIP " VIP), cases[i][2]);
		matrix_done(&m);
		judged_done(&j);
	}
}

static void an_idle_remote_node_has_a_column_only_if_it_is_lost(void **state)
{
	for (size_t is_lost = 0; is_lost < 2; is_lost++) {
		struct builder *b = builder_members("n1", "n2", NULL);
		struct pcmk_node *remote = builder_node(b, "compute", "compute", PCMK_NODE_REMOTE);
		remote->resources_running = 0;
		remote->online = is_lost ? TRI_FALSE : TRI_TRUE;
		struct judged j = judge_snapshot(builder_snapshot(b));
		const struct world_cluster wc = { .snapshot = j.cluster->snapshot,
						  .cluster = j.cluster,
						  .problems = j.problems };
		struct matrix m = { 0 };
		matrix_update(&m, &wc, BUILDER_NOW_MS);
		assert_int_equal(m.column_count, 2 + is_lost);
		matrix_done(&m);
		judged_done(&j);
	}
}

static void a_server_that_is_going_down_is_lost_only_with_its_node(void **state)
{
	static const struct {
		bool is_online;
		bool is_unclean;
		bool is_fenced;
		const char *cells;
	} cases[] = {
		{ true, false, false, ":+|ifailing" },
		{ false, false, false, ":+|ifailing" },
		{ false, true, false, ":+|Xlost" },
		{ false, false, true, ":+|Xlost" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_members("node1", NULL);
		struct pcmk_node *node = builder_node(b, "node2", "node2", PCMK_NODE_MEMBER);
		node->online = tri_of(cases[i].is_online);
		node->unclean = tri_of(cases[i].is_unclean);
		node->expected_up = tri_of(cases[i].is_online || cases[i].is_unclean);
		if (cases[i].is_fenced)
			builder_fencing(b, "node2", "success")->completed.ms = BUILDER_NOW_MS;
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "app", "node1", "UP");
		builder_row(b, HAP_SERVER, "app", "node2", "UP 1/3");
		builder_row(b, HAP_BACKEND, "app", "BACKEND", "UP");
		struct built built = built_new(b);
		struct matrix m = { 0 };
		built_judge(&built);
		matrix_update(&m, &built.wc, BUILDER_NOW_MS);
		assert_string_equal(strchr(row_text(&m, MATRIX_SERVICE, "app"), ':'),
				    cases[i].cells);
		matrix_done(&m);
		built_done(&built);
	}
}

static void a_failed_replica_marks_only_its_own_host(void **state)
{
	static const char *const names[][4] = { { "0", "n1", "db-bundle-0", "db-bundle-podman-0" },
						{ "1", "n2", "db-bundle-1",
						  "db-bundle-podman-1" } };
	struct builder *b = builder_members("n1", "n2", NULL);
	struct pcmk_resource *bundle = builder_resource(b, NULL, PCMK_BUNDLE, "db-bundle", NULL);
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		const char *guest = names[i][2];
		struct pcmk_resource *replica =
			builder_resource(b, bundle, PCMK_REPLICA, names[i][0], NULL);
		struct pcmk_resource *db =
			builder_resource(b, replica, PCMK_PRIMITIVE, "db", "ocf:heartbeat:Dummy");
		builder_node(b, guest, guest, PCMK_NODE_BUNDLE)->container = names[i][3];
		builder_run(b,
			    builder_resource(b, replica, PCMK_PRIMITIVE, names[i][3],
					     "ocf:heartbeat:podman"),
			    PCMK_ROLE_STARTED, names[i][1]);
		builder_run(b, db, PCMK_ROLE_STARTED, guest);
		db->failed = i == 1 ? TRI_TRUE : TRI_FALSE;
		builder_run(
			b,
			builder_resource(b, replica, PCMK_PRIMITIVE, guest, "ocf:pacemaker:remote"),
			PCMK_ROLE_STARTED, names[i][1]);
	}
	struct judged j = judge_snapshot(builder_snapshot(b));
	const struct world_cluster wc = { .snapshot = j.cluster->snapshot,
					  .cluster = j.cluster,
					  .problems = j.problems };
	struct matrix m = { 0 };
	matrix_update(&m, &wc, BUILDER_NOW_MS);
	assert_string_equal(row_text(&m, MATRIX_RESOURCE, "db"), "X:+|XFAILED");
	matrix_done(&m);
	judged_done(&j);
}

static void a_status_grouped_by_node_has_one_row_for_a_clone(void **state)
{
	struct scene w;
	struct matrix m = { 0 };
	scene_healthy(&w);
	scene_take_status(&w, "healthy",
			  pacemaker_read("pacemaker/all-shapes.by-node.xml", &pacemaker_local, 0));
	matrix_update(&m, &w.wc, w.world.now_ms);
	assert_string_equal(row_text(&m, MATRIX_RESOURCE, "galera"),
			    "+:+primary|+replica|+replica|+replica|+replica");
	assert_string_equal(row_text(&m, MATRIX_RESOURCE, "rabbitmq"), "+:+|+|+||");
	/* Clones with stopped instances, which the status lists twice. */
	assert_string_equal(row_text(&m, MATRIX_RESOURCE, "ping"), "+:+|+|+||");
	assert_string_equal(row_text(&m, MATRIX_RESOURCE, "storage"), "+:+|+|+||");
	assert_string_equal(row_text(&m, MATRIX_RESOURCE, "dlm"), "");
	matrix_done(&m);
	scene_done(&w);
}

static void arrows_select_nodes_rows_and_cells(void **state)
{
	static const char *const steps[][2] = {
		{ "g", "node node1" },
		{ "Right", "node node2" },
		{ "Down", "server lb web/node2" },
		{ "Down", "server lb api/node2" },
		{ "Down", "server lb static/node2" },
		{ "Down", "resource haproxy-clone/haproxy@node2" },
		{ "Down", "resource web" },
		{ "Down", "resource database-clone/database@node2" },
		{ "Down", "resource batch" }, /* an empty cell stands for its row */
		{ "g", "node node2" },
		{ "Down", "server lb web/node2" },
		{ "Left", "server lb web/node1" },
		{ "Left", "service lb web" },
	};
	struct shown *f = *state;
	show(f, "healthy", 80, 24);
	for (size_t i = 0; i < ARRAY_SIZE(steps); i++) {
		shown_press(f, steps[i][0]);
		assert_string_equal(selection(f), steps[i][1]);
	}
	assert_true(shown_has(f, LINE_ANY, ">  web (backend)"));
}

static void left_and_right_still_change_the_view(void **state)
{
	struct shown *f = *state;
	show(f, "healthy", 80, 24);
	shown_press(f, "Right");
	assert_string_equal(screen_view(f->screen)->name, "nodes");
	shown_type(f, "1jl");
	assert_string_equal(screen_view(f->screen)->name, "nodes");
	shown_type(f, "1j");
	shown_press(f, "Right");
	shown_press(f, "Right");
	assert_string_equal(screen_view(f->screen)->name, "overview");
	shown_press(f, "Right");
	assert_string_equal(screen_view(f->screen)->name, "nodes");
}

static void a_click_selects_and_a_second_one_opens(void **state)
{
	struct shown *f = *state;
	show(f, "node-unclean", 120, 40);
	int line = 0;
	while (line < 40 && !shown_has(f, line, "✗ DOWN"))
		line++;
	shown_click(f, line, "✗ DOWN");
	assert_string_equal(selection(f), "server lb web/node3");
	assert_true(shown_has(f, line, ">✗ DOWN"));
	shown_click(f, line, "✗ DOWN");
	assert_string_equal(screen_view(f->screen)->name, "details");
}

static void healthy_rows_and_nodes_fold_first(void **state)
{
	enum { NODES = 40, RESOURCES = 60 };
	static char names[NODES + RESOURCES][16];
	struct shown *f = *state;
	struct builder *b = builder_members("n100", NULL);
	for (int i = 1; i < NODES; i++) {
		snprintf(names[i], sizeof(names[i]), "n%d", 100 + i);
		builder_node(b, names[i], names[i], PCMK_NODE_MEMBER);
	}
	for (int i = 0; i < RESOURCES; i++) {
		snprintf(names[NODES + i], sizeof(names[0]), "r%d", 100 + i);
		struct pcmk_resource *r =
			builder_resource(b, NULL, PCMK_PRIMITIVE, names[NODES + i], NULL);
		builder_run(b, r, PCMK_ROLE_STARTED, names[i == RESOURCES - 1 ? 30 : 20]);
		r->failed = tri_of(i == RESOURCES - 1);
	}
	struct built built = built_new(b);
	f->w.world.clusters = &built.wc;
	f->w.world.now_ms = BUILDER_NOW_MS;
	screen_resize(f->screen, 80, 24);
	assert_true(shown_has(f, LINE_ANY, "▲ n130"));
	assert_true(shown_has(f, LINE_ANY, " r159          ✗ FAILED"));
	assert_true(shown_has(f, LINE_ANY, "● n120")); /* in the column of the folded nodes */
	assert_true(shown_has(f, LINE_ANY, " more resources: all up"));
	assert_false(shown_has(f, LINE_ANY, "r158"));
	assert_false(shown_has(f, LINE_ANY, "n139"));

	shown_type(f, "jG");
	for (int i = 1; i < NODES; i++) {
		screen_draw(f->screen, &f->w.world);
		shown_press(f, "Right");
	}
	assert_string_equal(selection(f), "resource r158");
	assert_true(shown_has(f, LINE_ANY, "n139"));
	assert_true(shown_has(f, LINE_ANY, " more: 1 critical, "));
	f->w.world.clusters = &f->w.wc;
	built_done(&built);
}

static void a_few_folded_rows_are_still_named(void **state)
{
	enum { RESOURCES = 25 };
	static char names[RESOURCES][16];
	struct shown *f = *state;
	struct builder *b = builder_members("n1", "n2", NULL);
	for (int i = 0; i < RESOURCES; i++) {
		snprintf(names[i], sizeof(names[i]), "daemon-%d", 100 + i);
		builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, names[i], NULL),
			    PCMK_ROLE_STARTED, "n1");
	}
	struct built built = built_new(b);
	f->w.world.clusters = &built.wc;
	f->w.world.now_ms = BUILDER_NOW_MS;
	screen_resize(f->screen, 80, 24);
	for (int i = 0; i < RESOURCES; i++)
		assert_true(shown_has(f, LINE_ANY, names[i]));
	assert_true(shown_has(f, LINE_ANY, "daemon-124)"));
	shown_type(f, "jG");
	assert_true(shown_has(f, LINE_ANY, "all up (daemon-100, "));
	screen_resize(f->screen, 60, 24);
	assert_true(shown_has(f, LINE_ANY, ", …)"));
	f->w.world.clusters = &f->w.wc;
	built_done(&built);
}

static bool folds_critical_rows(struct shown *f)
{
	for (int count = 1; count <= 9; count++) {
		char fold[32];
		snprintf(fold, sizeof(fold), " more: %d critical", count);
		if (shown_has(f, LINE_ANY, fold))
			return true;
	}
	return false;
}

static void a_card_leaves_room_for_critical_rows(void **state)
{
	static const char *const names[] = { "r1", "r2", "r3", "r4", "r5", "r6", "r7", "r8" };
	struct shown *f = *state;
	struct builder *b = builder_members("n1", "n2", "n3", NULL);
	struct pcmk_node *lost = builder_node(b, "n4", "4", PCMK_NODE_MEMBER);
	lost->online = TRI_FALSE;
	lost->unclean = TRI_TRUE;
	builder_haproxy(b, "lb");
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, names[i], NULL),
			    PCMK_ROLE_STARTED, "n4");
	builder_row(b, HAP_SERVER, "app", "n1", "UP");
	builder_row(b, HAP_SERVER, "app", "n4", "DOWN");
	builder_row(b, HAP_BACKEND, "app", "BACKEND", "UP");
	struct built built = built_new(b);
	built_judge(&built);
	f->w.world.clusters = &built.wc;
	f->w.world.now_ms = BUILDER_NOW_MS;
	for (int height = 18; height <= 32; height++) {
		screen_resize(f->screen, 110, height);
		assert_true(shown_has(f, LINE_ANY, "   next     "));
		if (height >= 24)
			assert_false(folds_critical_rows(f));
	}
	f->w.world.clusters = &f->w.wc;
	built_done(&built);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(rows_of_real_clusters),
		cmocka_unit_test(it_is_built_once_and_stale_data_is_never_healthy),
		cmocka_unit_test(copies_of_a_backend_are_one_row),
		cmocka_unit_test(a_vip_of_keepalived_shows_its_holder),
		cmocka_unit_test(an_idle_remote_node_has_a_column_only_if_it_is_lost),
		cmocka_unit_test(a_server_that_is_going_down_is_lost_only_with_its_node),
		cmocka_unit_test(a_failed_replica_marks_only_its_own_host),
		cmocka_unit_test(a_status_grouped_by_node_has_one_row_for_a_clone),
		CASE(arrows_select_nodes_rows_and_cells),
		CASE(left_and_right_still_change_the_view),
		CASE(a_click_selects_and_a_second_one_opens),
		CASE(healthy_rows_and_nodes_fold_first),
		CASE(a_few_folded_rows_are_still_named),
		CASE(a_card_leaves_room_for_critical_rows),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
