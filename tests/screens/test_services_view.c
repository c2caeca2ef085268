/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The Services view, a service's page, and the figures that other pages share with them. */

#include <locale.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>

#include "base/arena.h"
#include "console/screen_state.h"
#include "console/wall/list.h"
#include "console/wall/page.h"
#include "diagnosis/path/graph.h"
#include "model/day.h"
#include "model/network/network.h"
#include "model/why.h"
#include "report/problems/about.h"
#include "report/tables/copies.h"
#include "report/tables/list.h"
#include "report/tables/paths.h"
#include "report/tables/words.h"
#include "support/built.h"
#include "support/remedies.h"
#include "support/shown.h"
#include "support/surface_dump.h"
#include "support/test.h"

#define ADDRESS(id, ip) \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='IPaddr2'>" \
	"<instance_attributes id='a" id "'><nvpair id='n" id "' name='ip' value='" ip "'/>" \
	"</instance_attributes></primitive>"

static const char resources[] =
	"<resources>" ADDRESS("front", "192.0.2.5") "<group id='billing'>" ADDRESS(
		"billing-ip",
		"192.0.2.6") "<primitive id='billing-app' class='ocf' provider='heartbeat' "
			     "type='Dummy'/></group></resources>";

struct site {
	bool billing_stopped;
	bool server_down; /* api/n2, only in the HAProxy that clients use */
	bool holder_unread;
};

static void add_backend(struct builder *b, const char *name, bool is_n2_up, int64_t rate)
{
	builder_row(b, HAP_FRONTEND, name, "FRONTEND", "OPEN")->texts[HAP_ADDR] = "192.0.2.5:80";
	builder_row(b, HAP_SERVER, name, "n1", "UP");
	builder_row(b, HAP_SERVER, name, "n2", is_n2_up ? "UP" : "DOWN");
	builder_row(b, HAP_BACKEND, name, "BACKEND", "UP")->numbers[HAP_RATE] = rate;
}

/* web and api behind a VIP on n2, with HAProxy on both nodes, and billing without HAProxy. */
static struct built show_site(struct shown *f, struct site site)
{
	static const char agent[] = "ocf:heartbeat:IPaddr2";
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "front", agent), PCMK_ROLE_STARTED,
		    "n2");
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "billing", NULL);
	builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "billing-ip", agent),
		    PCMK_ROLE_STARTED, "n1");
	struct pcmk_resource *app =
		builder_resource(b, group, PCMK_PRIMITIVE, "billing-app", "ocf:heartbeat:Dummy");
	if (!site.billing_stopped)
		builder_run(b, app, PCMK_ROLE_STARTED, "n1");
	builder_cib(b, resources);
	builder_haproxy(b, "n1");
	add_backend(b, "web", true, 1);
	add_backend(b, "api", true, 1);
	if (!site.holder_unread) {
		builder_haproxy(b, "n2");
		add_backend(b, "web", true, 40);
		add_backend(b, "api", !site.server_down, 7);
	}
	struct built built = built_new(b);
	built_judge(&built);
	f->w.wc = built.wc;
	screen_resize(f->screen, 80, 24);
	shown_press(f, "9");
	return built;
}

static void assert_shows(struct shown *f, const char *text)
{
	struct bytes dump = { 0 };
	if (shown_has(f, LINE_ANY, text))
		return;
	surface_dump(screen_draw(f->screen, &f->w.world), &dump);
	fail_msg("\"%s\" is not in\n%s", text, dump.data);
}

static void open_page(struct shown *f, enum subject_kind kind, const char *key)
{
	struct subject subject;
	subject_set(&subject, kind, key);
	screen_details(f->screen, &subject);
}

static void each_service_has_one_row_worst_first(void **state)
{
	static const char *const cells[][3] = {
		{ "billing", "STATE", "DOWN" }, { "billing", "VIP", "192.0.2.6" },
		{ "billing", "NODE", "n1" },    { "billing", "REQ/S", "" },
		{ "api", "STATE", "DEGRADED" }, { "api", "SERVERS", "1/2" },
		{ "web", "STATE", "UP" },       { "web", "VIP", "192.0.2.5" },
		{ "web", "NODE", "n2" },        { "web", "REQ/S", "40" },
	};
	struct shown *f = *state;
	struct built built =
		show_site(f, (struct site){ .billing_stopped = true, .server_down = true });
	assert_string_equal(shown_rows(f), "billing|api|web");
	for (size_t i = 0; i < ARRAY_SIZE(cells); i++)
		assert_string_equal(shown_cell(f, cells[i][0], cells[i][1]), cells[i][2]);
	assert_false(shown_has(f, LINE_ANY, "24H"));
	built_done(&built);
}

static void narrow_columns_move_closer_before_one_is_lost(void **state)
{
	struct shown *f = *state;
	struct built built = show_site(f, (struct site){ .server_down = true });
	for (int width = 49; width <= 80; width++) {
		screen_resize(f->screen, width, 24);
		assert_shows(f, "REQ/S");
	}
	built_done(&built);
}

static void an_idle_haproxy_proves_neither_state_nor_traffic(void **state)
{
	struct shown *f = *state;
	struct built built = show_site(f, (struct site){ .holder_unread = true });
	assert_string_equal(shown_cell(f, "web", "STATE"), "UP?");
	assert_string_equal(shown_columns(f), "SERVICE|STATE|VIP|NODE|SERVERS");
	built_done(&built);
}

static void a_probable_cause_leaves_the_outage_certain(void **state)
{
	struct shown *f = *state;
	scene_done(&f->w);
	scene_lab(&f->w, "http-all-down");
	const struct path *path = f->w.problems->path;
	struct hop *web = path_hop(path, path_service(path, "web"));
	web->probable = true;
	web->mark = MARK_WARNING;
	shown_press(f, "9");
	assert_string_equal(shown_cell(f, "web", "STATE"), "DOWN");
	assert_int_equal(shown_role(f, "web", "STATE"), ROLE_CRITICAL_TEXT);
}

static void each_hop_opens_its_details(void **state)
{
	static const char *const titles[] = { "Resources › front",    "Nodes › n2",
					      "OPEN  frontend on n2", "HAProxy › api",
					      "HAProxy › api › n1",   "HAProxy › api › n2" };
	struct shown *f = *state;
	struct built built = show_site(f, (struct site){ .server_down = true });
	assert_true(shown_is_selected(f, "api"));
	shown_press(f, "Enter");
	assert_shows(f, "n2  DOWN  (root cause)");
	for (size_t i = 0; i < ARRAY_SIZE(titles); i++) {
		assert_shows(f, "Services › api  DEGRADED");
		for (size_t k = 0; k <= i; k++)
			shown_press(f, "Down");
		shown_press(f, "Enter");
		assert_shows(f, titles[i]);
		shown_press(f, "Esc");
	}
	built_done(&built);
}

static void actions_on_a_row_are_for_its_root_cause(void **state)
{
	static const char *const cases[][2] = { { "billing", "billing/billing-app" },
						{ "api", "server n2 api/n2" },
						{ "web", "n2 web" } };
	struct built built =
		show_site(*state, (struct site){ .billing_stopped = true, .server_down = true });
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct subject row;
		struct vec entities = { 0 };
		subject_set(&row, SUBJECT_PATH, cases[i][0]);
		subjects_about(&built.wc, &row, &entities);
		assert_int_equal(entities.count, 1);
		assert_string_equal(((const struct subject *)entities.items)->key, cases[i][1]);
		vec_done(&entities);
	}
	built_done(&built);
}

static void a_working_probe_has_a_page_and_the_actions_of_its_service(void **state)
{
	struct shown *f = *state;
	struct builder *b = builder_new();
	builder_haproxy(b, "n1");
	add_backend(b, "web", true, 1);
	struct built built = built_new(b);
	remedies_add_network(built.snapshot, NETWORK_PROBES,
			     "probe\thttp://192.0.2.5/\tweb\t1\t\n");
	built_join_anew(&built);
	built_judge(&built);
	f->w.wc = built.wc;
	const struct path *path = built.wc.problems->path;
	const struct subject probe = paths_hop_subject(
		&built.wc, path_needed(path, path_service(path, "web"), HOP_PROBE));
	struct vec entities = { 0 };
	screen_details(f->screen, &probe);
	assert_shows(f, "Services › probe http://192.0.2.5/  ok");
	assert_shows(f, "succeeded");
	subjects_about(&built.wc, &probe, &entities);
	assert_string_equal(((const struct subject *)entities.items)->key, "n1 web");
	vec_done(&entities);
	built_done(&built);
}

static void a_standby_never_counts_as_down_on_its_node(void **state)
{
	static const char *const cases[][3] = {
		{ "UP", "UP", " 2/3, 1 standby" },
		{ "UP", "MAINT", " 1/3, 1 maint" },
		{ "UP", "DRAIN", " 1/3, 1 drain" },
		{ "UP", "DOWN", " 1/3, 1 DOWN" },
		{ "no check", "DOWN", " 1 of 3 DOWN" },
		{ "no check", "no check", " 2/3, 1 standby" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_members("n1", NULL);
		builder_haproxy(b, "n1");
		builder_row(b, HAP_SERVER, "db", "n1", "DOWN");
		builder_row(b, HAP_SERVER, "web", "n1", cases[i][0]);
		builder_row(b, HAP_SERVER, "api", "n1", cases[i][1]);
		struct built built = built_new(b);
		((struct cluster_proxy *)(uintptr_t)built.cluster->proxies)->standby = STANDBY_ROLE;
		assert_string_equal(built_cell(&built, &layers_table, 0, "servers"), cases[i][2]);
		built_done(&built);
	}
}

static void a_recording_adds_the_last_day(void **state)
{
	struct shown *f = *state;
	const int64_t now_ms = f->w.world.now_ms;
	const int64_t hour_ms = CLOCK_HOUR_MS;
	struct day_span gap = { now_ms - 24 * hour_ms, now_ms - 20 * hour_ms, DAY_UNKNOWN, "" };
	struct day_span spans[] = {
		{ now_ms - 15 * hour_ms, now_ms - 15 * hour_ms + 2000, DAY_PLANNED, "" },
		{ now_ms - 7 * hour_ms, now_ms - 7 * hour_ms + 8000, DAY_DOWN, "n2 was lost" },
	};
	struct day_entity entities[] = {
		{ "service", "billing", { NULL, 0 }, 8 * hour_ms, 1000000 },
		{ "service", "web", { spans, 2 }, 20 * hour_ms, 999861 },
	};
	const struct day day = { .to_ms = now_ms,
				 .not_recorded = { &gap, 1 },
				 .entities = entities,
				 .entity_count = 2 };
	struct built built = show_site(f, (struct site){ .billing_stopped = true });
	f->w.wc.day = &day;
	assert_shows(f, " ·▁▄▁█▁");
	/* billing is newer than the recording, and its outage newer than the summary. */
	assert_shows(f, " ····▁█");
	screen_resize(f->screen, 120, 16);
	assert_shows(f, " ··▁▁▄▁▁▁█▁▁▁ 99.986%");
	assert_false(shown_has(f, LINE_ANY, "100%"));
	screen_resize(f->screen, 80, 40);
	open_page(f, SUBJECT_PATH, "web");
	assert_shows(f, "99.986% over 20h");
	assert_shows(f, "09:00 for 8s: n2 was lost");
	built_done(&built);
}

static void the_wall_counts_the_rows_that_do_not_fit(void **state)
{
	struct shown *f = *state;
	struct built built = show_site(f, (struct site){ .billing_stopped = true });
	const struct picture picture = { .world = &f->w.world, .arena = arena_new() };
	for (int height = 3; height <= 4; height++) {
		struct surface surface;
		struct bytes dump = { 0 };
		surface_init(&surface, 78, height, false);
		services_page.draw(&picture, &surface, surface_rect(&surface));
		surface_dump(&surface, &dump);
		assert_non_null(strstr(dump.data, "✗ billing  DOWN"));
		assert_non_null(
			strstr(dump.data, height == 3 ? "and 2 more, none worse" : " api "));
		bytes_done(&dump);
		surface_done(&surface);
	}
	arena_free(picture.arena);
	built_done(&built);
}

static void a_node_has_each_server_once(void **state)
{
	struct shown *f = *state;
	struct built built = show_site(f, (struct site){ .server_down = true });
	screen_resize(f->screen, 100, 100);
	open_page(f, SUBJECT_NODE, "n2");
	assert_shows(f, "web/n2  UP");
	assert_shows(f, "api/n2  DOWN (HAProxy: only n2)");
	assert_false(shown_has(f, LINE_ANY, "api/n2  UP"));
	shown_press(f, "2");
	assert_string_equal(shown_cell(f, "n1", "SERVERS"), "2/2");
	assert_string_equal(shown_cell(f, "n2", "SERVERS"), "1/2");
	assert_string_equal(built_plain(&built, &nodes_table, 1, "servers"), "3/4");
	built_done(&built);
}

static void a_backend_is_one_row_with_the_traffic_of_all_instances(void **state)
{
	struct shown *f = *state;
	struct built built = show_site(f, (struct site){ .server_down = true });
	screen_resize(f->screen, 120, 50);
	shown_press(f, "4");
	assert_string_equal(shown_rows(f), "api|web");
	assert_string_equal(shown_cell(f, "web", "RATE"), "41/s");
	assert_string_equal(shown_cell(f, "web", "INSTANCE"), "");
	assert_string_equal(shown_cell(f, "api", "SERVERS UP"), "1/2");
	assert_string_equal(shown_cell(f, "api", "INSTANCE"), "only n2");
	assert_shows(f, "api/BACKEND, sum of 2 instances");
	assert_shows(f, "8/s now");
	shown_press(f, "+");
	assert_string_equal(shown_rows(f), "api|n2|n1|web");
	assert_string_equal(shown_cell(f, "n2", "STATUS"), "DOWN");
	assert_string_equal(shown_cell(f, "n2", "INSTANCE"), "only n2");

	struct subject subject;
	struct vec copies = { 0 };
	shown_press(f, "j");
	assert_true(screen_selected(f->screen, &f->w.world, &subject));
	copies_expand(&built.wc, &subject, &copies);
	assert_int_equal(copies.count, 2);
	assert_string_equal(((struct subject *)copies.items)[0].key, "server n1 api/n2");
	assert_string_equal(((struct subject *)copies.items)[1].key, "server n2 api/n2");
	vec_done(&copies);

	assert_true(shown_has(f, LINE_LAST, "by instance"));
	shown_press(f, "b");
	assert_string_equal(shown_cell(f, "web", "INSTANCE"), "n1");
	built_done(&built);
}

static void a_vip_says_what_it_serves(void **state)
{
	struct shown *f = *state;
	struct built built = show_site(f, (struct site){ 0 });
	shown_press(f, "3");
	assert_shows(f, "front  web, api");
	assert_shows(f, "billing-ip  billing");
	assert_string_equal(built_cell(&built, &resources_table, 0, "name"), "front");
	open_page(f, SUBJECT_RESOURCE, "front");
	assert_shows(f, "Serves  192.0.2.5");
	assert_shows(f, "api  UP");
	built_done(&built);
}

static void add_bundle(struct builder *b, const char *id, const char *guest)
{
	builder_node(b, guest, guest, PCMK_NODE_BUNDLE);
	struct pcmk_resource *replica = builder_resource(
		b, builder_resource(b, NULL, PCMK_BUNDLE, id, NULL), PCMK_REPLICA, "0", NULL);
	builder_run(b, builder_resource(b, replica, PCMK_PRIMITIVE, guest, "ocf:pacemaker:remote"),
		    PCMK_ROLE_STARTED, "n1");
}

static void a_replica_is_a_node_only_on_request(void **state)
{
	struct shown *f = *state;
	struct builder *b = builder_members("n1", "n2", NULL);
	add_bundle(b, "db", "db-0");
	add_bundle(b, "mq", "mq-0");
	struct built built = built_new(b);
	f->w.wc = built.wc;
	shown_press(f, "2");
	assert_string_equal(shown_rows(f), "n1|n2");
	assert_false(shown_has(f, LINE_ANY, "2 of 4"));
	assert_true(shown_has(f, LINE_LAST, "+ replicas"));
	shown_press(f, "+");
	assert_string_equal(shown_rows(f), "n1|n2|db-0|mq-0");
	shown_press(f, "-");
	assert_string_equal(shown_rows(f), "n1|n2");
	open_page(f, SUBJECT_RESOURCE, "db");
	assert_shows(f, "Where it can run");
	assert_false(shown_has(f, LINE_ANY, "mq-0"));
	built_done(&built);
}

static void the_scheduler_rules_out_a_bundle_and_not_its_parts(void **state)
{
	static const char *const nodes[] = { "n2" };
	static const int32_t never[] = { -PCMK_INFINITY };
	static const struct score_row rows[] = { { "db-0", never, never, 1 },
						 { "db-master", never, never, 1 },
						 { "db", never, never, 1 } };
	static const struct scores scores = { nodes, 1, rows, ARRAY_SIZE(rows) };
	struct shown *f = *state;
	struct builder *b = builder_members("n1", "n2", NULL);
	add_bundle(b, "db", "db-0");
	struct built built = built_new(b);
	struct section section = { .kind = SECTION_SCORES, .data.scores = &scores };
	struct asked asked = { .kind = SECTION_SCORES,
			       .subject = "",
			       .section = &section,
			       .status = { .state = FETCH_OK } };
	f->w.wc = built.wc;
	f->w.wc.asked = &asked;
	f->w.wc.asked_count = 1;
	screen_resize(f->screen, 120, 100);
	open_page(f, SUBJECT_NODE, "n2");
	assert_shows(f, "-INFINITY       db");
	assert_false(shown_has(f, LINE_ANY, "db-"));
	built_done(&built);
}

static void by_node_a_healthy_replica_is_one_row_on_its_host(void **state)
{
	struct shown *f = *state;
	for (int has_failed = 0; has_failed < 2; has_failed++) {
		struct builder *b = builder_members("n1", NULL);
		builder_node(b, "db-0", "db-0", PCMK_NODE_BUNDLE)->container = "db-podman-0";
		struct pcmk_resource *replica =
			builder_resource(b, builder_resource(b, NULL, PCMK_BUNDLE, "db", NULL),
					 PCMK_REPLICA, "0", NULL);
		struct pcmk_resource *inner =
			builder_resource(b, replica, PCMK_PRIMITIVE, "galera", NULL);
		builder_run(b, inner, PCMK_ROLE_PROMOTED, "db-0");
		inner->failed = tri_of(has_failed);
		builder_run(b, builder_resource(b, replica, PCMK_PRIMITIVE, "db-podman-0", NULL),
			    PCMK_ROLE_STARTED, "n1");
		builder_run(b, builder_resource(b, replica, PCMK_PRIMITIVE, "db-0", NULL),
			    PCMK_ROLE_STARTED, "n1");
		builder_failure(b, "galera", "monitor", "db-0", 1, 7);
		struct built built = built_new(b);
		f->w.wc = built.wc;
		screen_free(f->screen);
		f->screen = screen_new(120, 40, false);
		shown_type(f, "3b");
		assert_string_equal(shown_rows(f),
				    has_failed ? "n1|db-podman-0|db-0|db-0|galera" : "n1|galera");
		shown_press(f, "6");
		assert_string_equal(shown_cell(f, "galera", "NODE"), "n1");
		built_done(&built);
	}
}

static void a_column_is_dropped_before_a_name_is_cut(void **state)
{
	static const char node[] = "overcloud-controller-0";
	struct shown *f = *state;
	struct builder *b = builder_members(node, NULL);
	builder_run(b,
		    builder_resource(b, NULL, PCMK_PRIMITIVE, "openstack-cinder-volume",
				     "systemd:openstack-cinder-volume-service"),
		    PCMK_ROLE_STARTED, node);
	struct built built = built_new(b);
	f->w.wc = built.wc;
	shown_press(f, "3");
	for (int width = 60; width <= 120; width++) {
		screen_resize(f->screen, width, 12);
		assert_string_equal(shown_rows(f), "openstack-cinder-volume");
		assert_string_equal(shown_cell(f, "openstack-cinder-volume", "NODE"), node);
		if (strstr(shown_columns(f), "AGENT") != NULL)
			assert_string_equal(shown_cell(f, "openstack-cinder-volume", "AGENT"),
					    "openstack-cinder-volume-service");
	}
	assert_shows(f, "openstack-cinder-volume-service");
	built_done(&built);
}

static void a_fencing_has_no_problems_of_what_runs_on_its_node(void **state)
{
	struct shown *f = *state;
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_fencing(b, "n2", "success")->completed.ms = BUILDER_NOW_MS - 86400000;
	builder_haproxy(b, "n1");
	add_backend(b, "web", false, 1);
	struct built built = built_new(b);
	struct subject subject;
	built_judge(&built);
	f->w.wc = built.wc;
	table_subject(&fencing_table, &built.wc, 0, &subject);
	screen_details(f->screen, &subject);
	assert_shows(f, "Related");
	assert_false(shown_has(f, LINE_ANY, "(server-down)"));
	open_page(f, SUBJECT_NODE, "n2");
	assert_shows(f, "web/n2 is down");
	built_done(&built);
}

static void a_server_on_a_node_that_has_just_gone_counts_nowhere(void **state)
{
	struct shown *f = *state;
	struct builder *b = builder_members("n1", NULL);
	builder_node(b, "n2", "2", PCMK_NODE_MEMBER)->online = TRI_FALSE;
	builder_fencing(b, "n2", "success")->completed.ms = BUILDER_NOW_MS - 1000;
	builder_haproxy(b, "n1");
	add_backend(b, "web", true, 1);
	struct built built = built_new(b);
	built_judge(&built);
	f->w.wc = built.wc;
	shown_press(f, "9");
	assert_string_equal(shown_cell(f, "web", "SERVERS"), "1/2");
	shown_press(f, "2");
	assert_string_equal(shown_cell(f, "n1", "SERVERS"), "1/1");
	assert_string_equal(shown_cell(f, "n2", "SERVERS"), "?/1");
	screen_resize(f->screen, 100, 100);
	open_page(f, SUBJECT_SERVICE, "n1 web");
	assert_shows(f, "? web 1/2");
	assert_shows(f, "servers up      1/2");
	assert_shows(f, "? web/n2  UP (stale)");
	built_done(&built);
}

static void the_impact_names_a_degraded_service(void **state)
{
	struct shown *f = *state;
	struct built built = show_site(f, (struct site){ .server_down = true });
	assert_string_equal(shown_cell(f, "api", "STATE"), "DEGRADED");
	shown_press(f, "1");
	assert_shows(f, "no outage, but api is degraded");
	assert_string_equal(built.problems->users, "every service is up");
	built_done(&built);
}

static void a_page_states_a_fault_once(void **state)
{
	struct shown *f = *state;
	struct built built = show_site(f, (struct site){ .server_down = true });
	screen_resize(f->screen, 160, 100);
	open_page(f, SUBJECT_NODE, "n2");
	assert_shows(f, "(backend-degraded)");
	assert_shows(f, "effects ▲ server api/n2 is down");
	assert_false(shown_has(f, LINE_ANY, "(server-down)"));
	built_done(&built);
}

static void a_share_of_requests_matches_their_count(void **state)
{
	static const struct {
		int64_t all, failed;
		const char *share;
	} cases[] = { { 2288, 3, "99.9%" },
		      { 1000000, 1, "99.9%" },
		      { 50, 0, "100%" },
		      { 3, 1, "66.7%" },
		      { 3, 3, "0%" } };
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char text[FIELD_TEXT_SIZE];
		const struct request_rates rates = { .all = cases[i].all,
						     .failed = cases[i].failed };
		const struct field share = words_answered(&rates);
		assert_string_equal(field_text(&share, text), cases[i].share);
	}
}

static void a_primary_with_a_long_name_is_called_by_its_node(void **state)
{
	struct shown *f = *state;
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_corosync_node(b, 1, "n1", "192.0.2.1");
	builder_corosync_node(b, 2, "n2", "192.0.2.2");
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "redis", "cache-a.internalapi.overcloud.region-one.example.com",
		    "UP")
		->texts[HAP_ADDR] = "192.0.2.1:6379";
	builder_row(b, HAP_SERVER, "redis", "n2.internalapi.overcloud.region-one.example.com",
		    "DOWN")
		->texts[HAP_LAST_CHK] = "at step 5 of tcp-check (expect string 'role:master')";
	builder_row(b, HAP_BACKEND, "redis", "BACKEND", "UP");
	struct built built = built_new(b);
	built_judge(&built);
	f->w.wc = built.wc;
	screen_resize(f->screen, 80, 24);
	shown_press(f, "4");
	assert_shows(f, "primary n1…");
	assert_string_equal(shown_cell(f, "redis", "SERVERS UP"), "1/2");
	((struct cluster_service *)(uintptr_t)built.cluster->services)->standbys = 1;
	assert_string_equal(built_cell(&built, &services_table, 0, "servers"), "1+1/2");
	assert_string_equal(built_plain(&built, &services_table, 0, "servers"), "1/2");
	built_done(&built);
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	setenv("TZ", "UTC", 1);
	tzset();
	static const struct CMUnitTest tests[] = {
#define CASE(name) cmocka_unit_test_setup_teardown(name, shown_set_up, shown_tear_down)
		CASE(each_service_has_one_row_worst_first),
		CASE(narrow_columns_move_closer_before_one_is_lost),
		CASE(an_idle_haproxy_proves_neither_state_nor_traffic),
		CASE(a_probable_cause_leaves_the_outage_certain),
		CASE(each_hop_opens_its_details),
		CASE(actions_on_a_row_are_for_its_root_cause),
		CASE(a_working_probe_has_a_page_and_the_actions_of_its_service),
		cmocka_unit_test(a_standby_never_counts_as_down_on_its_node),
		CASE(a_recording_adds_the_last_day),
		CASE(the_wall_counts_the_rows_that_do_not_fit),
		CASE(a_node_has_each_server_once),
		CASE(a_backend_is_one_row_with_the_traffic_of_all_instances),
		CASE(a_vip_says_what_it_serves),
		CASE(the_scheduler_rules_out_a_bundle_and_not_its_parts),
		CASE(the_impact_names_a_degraded_service),
		CASE(a_page_states_a_fault_once),
		CASE(a_replica_is_a_node_only_on_request),
		CASE(by_node_a_healthy_replica_is_one_row_on_its_host),
		CASE(a_column_is_dropped_before_a_name_is_cut),
		CASE(a_primary_with_a_long_name_is_called_by_its_node),
		CASE(a_fencing_has_no_problems_of_what_runs_on_its_node),
		CASE(a_server_on_a_node_that_has_just_gone_counts_nowhere),
		cmocka_unit_test(a_share_of_requests_matches_their_count),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
