/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The services behind HAProxy's servers: a node's report on them, the log line that explains why one is down, and the words
 * that a person reads about it. */

#include <assert.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "actions/commands/command.h"
#include "actions/journal.h"
#include "actions/sandbox/preview.h"
#include "actions/summary.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "collectors/collector.h"
#include "diagnosis/rules/problems.h"
#include "engine/stored/state.h"
#include "model/tri.h"
#include "model/units/services.h"
#include "support/builder.h"
#include "support/fixture.h"
#include "support/golden.h"
#include "support/recorded.h"
#include "support/state_directory.h"
#include "support/surface_dump.h"
#include "support/test.h"
#include "views/list.h"
#include "views/view.h"

static struct section *read_text(const char *text, size_t len)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_SERVICES };
	struct error err;
	return collector_parse(collector_for(SECTION_SERVICES), &source, text, len, NULL, &err);
}

static struct section *read_ctl2(void)
{
	struct bytes text = fixture_read("services/ctl2.txt");
	struct section *section = read_text(text.data, text.len);
	bytes_done(&text);
	assert_non_null(section);
	return section;
}

static void an_answer_is_read(UNUSED void **state)
{
	struct section *section = read_ctl2();
	const struct node_services *services = section->data.services;
	assert_int_equal(services->root, TRI_FALSE);
	assert_int_equal(services->count, 7);
	const struct node_service *nova = &services->items[0];
	assert_string_equal(nova->address, "10.0.0.2:8774");
	assert_int_equal(nova->found, SERVICE_NOTED);
	assert_string_equal(nova->unit, "tripleo_nova_api.service");
	assert_string_equal(nova->container, "nova_api");
	assert_string_equal(nova->active, "failed");
	assert_int_equal(nova->exit_status, 1);
	assert_int_equal(nova->restarts, 4);
	assert_int_equal(nova->since_ms, INT64_C(1763999820000));
	assert_int_equal(nova->logs.count, 1);
	const struct node_service *apache = &services->items[1];
	assert_null(apache->container);
	assert_int_equal(apache->shares.count, 2);
	assert_string_equal(apache->shares.items[1], "10.0.0.2:8041");
	assert_string_equal(apache->stops.items[0], "holter-lab.target");
	assert_true(services->items[2].pacemaker);
	assert_null(services->items[2].unit);
	assert_int_equal(services->items[3].found, SERVICE_GUESSED);
	assert_int_equal(services->items[4].found, SERVICE_UNKNOWN);
	section_unref(section);
}

/* An incomplete answer is refused. The seed is fixed. */
static void damaged_answers_are_read_or_refused(UNUSED void **state)
{
	uint32_t seed = 44;
	for (size_t i = 0; i < 400; i++) {
		struct bytes text = fixture_read("services/ctl2.txt");
		size_t len = text.len;
		for (size_t n = 0; n < i % 7; n++) {
			seed = seed * 1664525 + 1013904223;
			text.data[(seed >> 8) % text.len] = (char)(seed >> 24);
		}
		seed = seed * 1664525 + 1013904223;
		if (i % 2 == 1)
			len = (seed >> 8) % (text.len - strlen("end\n"));
		struct section *section = read_text(text.data, len);
		if (i % 7 == 0)
			assert_int_equal(section != NULL, i % 2 == 0);
		section_unref(section);
		bytes_done(&text);
	}
}

#define USUAL_SESSIONS 7
static int64_t open_sessions = USUAL_SESSIONS; /* of each server */

/* Three nodes and a backend. Its server on ctl2 has this address and state in HAProxy. `managed`: Pacemaker has a resource of the backend's
 * name. */
static struct cluster *build_cluster(const char *address, const char *status, bool managed,
				     size_t haproxys)
{
	static const char *const nodes[] = { "ctl1", "ctl2", "ctl3" };
	struct builder *b = builder_members("ctl1", "ctl2", "ctl3", NULL);
	for (size_t i = 0; i < haproxys * ARRAY_SIZE(nodes); i++) {
		size_t node = i % ARRAY_SIZE(nodes);
		if (node == 0)
			builder_haproxy(b, i == 0 ? "lb" : "lb2");
		struct hap_row *row =
			builder_row(b, HAP_SERVER, "api", nodes[node], node == 1 ? status : "UP");
		row->numbers[HAP_SCUR] = open_sessions;
		row->texts[HAP_ADDR] = node == 1 ? address : "10.0.0.9:1";
		if (node == ARRAY_SIZE(nodes) - 1)
			builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	}
	struct pcmk_resource *clone =
		managed ? builder_resource(b, NULL, PCMK_CLONE, "api-clone", NULL) : NULL;
	for (size_t i = 0; managed && i < ARRAY_SIZE(nodes); i++)
		builder_run(b,
			    builder_resource(b, clone, PCMK_PRIMITIVE, "api", "systemd:nova-api"),
			    PCMK_ROLE_STARTED, nodes[i]);
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot_add_services(snapshot, 1);
	snapshot->services[0] = (struct snapshot_source){
		.name = "ctl2",
		.section_kind = SECTION_SERVICES,
		.section = read_ctl2(),
		.status = { .state = FETCH_OK },
	};
	return recorded_cluster(snapshot);
}

static void a_down_server_is_explained_by_its_unit_or_container(UNUSED void **state)
{
	static const struct {
		const char *address;
		const char *words;
		const char *command;
		bool managed;
	} rows[] = {
		{ "10.0.0.2:8774",
		  "server api/ctl2 is down in HAProxy (no connection to the database): container "
		  "nova_api on ctl2 exited 3m ago",
		  "holter do service-restart api/ctl2", false },
		{ "10.0.0.2:9292",
		  "server api/ctl2 is down in HAProxy: unit glance-api on ctl2 (guessed from its "
		  "name) was stopped 16m ago",
		  NULL, false },
		{ "10.0.0.2:5000",
		  "server api/ctl2 is down in HAProxy: unit apache2 on ctl2 is running but failing "
		  "its "
		  "health check",
		  "holter do service-restart api/ctl2", false },
		/* A unit that Pacemaker starts, as its resources of the class systemd. */
		{ "10.0.0.2:8774",
		  "server api/ctl2 is down in HAProxy (no connection to the database): container "
		  "nova_api on ctl2 exited 3m ago",
		  "nc -zvw3 10.0.0.2 8774", true },
		/* The first is a resource of Pacemaker, whose own problems explain more; the service of the second is
		 * unknown. */
		{ "10.0.0.2:3306", "server api/ctl2 is down in HAProxy", "nc -zvw3 10.0.0.2 3306",
		  false },
		{ "10.0.0.2:7777", "server api/ctl2 is down in HAProxy", "nc -zvw3 10.0.0.2 7777",
		  false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct cluster *cluster =
			build_cluster(rows[i].address, "DOWN", rows[i].managed, 1);
		struct problems *problems = problems_judge(cluster, NULL, BUILDER_NOW_MS, NULL);
		const struct problem *down = NULL;
		for (size_t p = 0; p < problems->count; p++) {
			if (strcmp(problems->items[p].code, "server-down") == 0)
				down = &problems->items[p];
		}
		assert(down != NULL);
		assert_string_equal(down->text, rows[i].words);
		if (rows[i].command == NULL)
			assert_null(problem_command(down));
		else
			assert_string_equal(problem_command(down), rows[i].command);
		problems_free(problems);
		cluster_free(cluster);
	}
}

/* A node names its files itself, and people copy the command. */
static void the_command_for_a_log_quotes_its_name(UNUSED void **state)
{
	static const char answer[] =
		"holter-service 1\nroot no\nservice 10.0.0.2:8774\nfound listens\n"
		"unit app.service\nlog /var/log/app/$(reboot).log\n"
		"state active running\nend\n";
	struct cluster *cluster = build_cluster("10.0.0.2:8774", "UP", false, 1);
	struct snapshot_source *source = &cluster->snapshot->services[0];
	const struct world_cluster wc = { .snapshot = cluster->snapshot, .cluster = cluster };
	const struct world world = { .clusters = &wc, .count = 1, .now_ms = BUILDER_NOW_MS };
	struct subject subject;
	struct surface surface;
	struct bytes text = { 0 };
	void *page = calloc(1, details_view.state_size);
	section_unref(source->section);
	source->section = read_text(answer, strlen(answer));
	assert_true(subject_set(&subject, SUBJECT_PROXY, "server lb api/ctl2"));
	details_view.open(page, &subject);
	surface_init(&surface, 120, 60, false);
	details_view.draw(&world, page, &surface, surface_rect(&surface));
	surface_dump(&surface, &text);
	assert_non_null(
		strstr(text.data, "ssh ctl2 'tail -n 50 /var/log/app/\\$\\(reboot\\).log'"));
	bytes_done(&text);
	surface_done(&surface);
	details_view.done(page);
	free(page);
	cluster_free(cluster);
}

/* The steps to restart the service behind a server: "run WORD|WORD…" and "say INSTANCE|LINE", as in the other files of
 * expected steps. */
static void add_steps(const struct plan *plan, struct bytes *out)
{
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		if (step->kind == STEP_SOCKET)
			bytes_printf(out, "say %s|%s\n", step->instance, step->line);
		if (step->kind == STEP_WAIT)
			bytes_printf(out, "wait %s\n", step->text);
		for (size_t w = 0; step->kind == STEP_TOOL && step->argv[w] != NULL; w++)
			bytes_printf(out, "%s%s", w == 0 ? "run " : "|", step->argv[w]);
		if (step->kind == STEP_TOOL)
			bytes_append_string(out, "\n");
	}
	for (size_t i = 0; i < plan->warnings.count; i++)
		bytes_printf(out, "warn %s\n", plan_warning(plan, i));
	for (size_t i = 0; i < plan->notes.count; i++)
		bytes_printf(out, "note %s\n", plan_note(plan, i));
}

static void a_node_is_evacuated_without_a_drain_at_level_user(void **state)
{
	static const char *const node = "ctl2";
	struct cluster *cluster = build_cluster("10.0.0.2:8774", "UP", false, 1);
	struct command_input input = { .cluster = cluster, .now_ms = BUILDER_NOW_MS };
	struct error err;
	struct bytes text = { 0 };
	struct section *section = snapshot_source_find(cluster->snapshot, "haproxy:lb", 0)->section;
	struct haproxy haproxy = *section->data.haproxy;
	haproxy.is_level_user = true;
	section->data.haproxy = &haproxy;
	assert_true(command_read(command_find("evacuate", &err), &node, 1, &input, &err));
	struct plan *plan = command_plan(&input, &err);
	assert_non_null(plan);
	add_steps(plan, &text);
	assert_null(strstr(text.data, "say "));
	assert_non_null(strstr(text.data, "--name=standby"));
	assert_non_null(strstr(text.data, "requests to api can fail"));
	bytes_done(&text);
	plan_free(plan);
	cluster_free(cluster);
}

static void expect_restart_in_rotation(const char *address)
{
	static const char *const server = "api/ctl2";
	struct cluster *cluster = build_cluster(address, "UP", false, 1);
	struct command_input input = { .cluster = cluster, .now_ms = BUILDER_NOW_MS };
	struct error err;
	struct bytes text = { 0 };
	struct section *section = snapshot_source_find(cluster->snapshot, "haproxy:lb", 0)->section;
	struct haproxy haproxy = *section->data.haproxy;
	haproxy.is_level_user = true;
	section->data.haproxy = &haproxy;
	assert_true(command_read(command_find("service-restart", &err), &server, 1, &input, &err));
	struct plan *plan = command_plan(&input, &err);
	assert_non_null(plan);
	add_steps(plan, &text);
	assert_null(strstr(text.data, "say "));
	assert_non_null(strstr(text.data, "wait to see whether api/ctl2 fails its health checks"));
	assert_non_null(strstr(text.data, "warn api/ctl2 stays in rotation"));
	assert_int_equal(plan->risk, RISK_STOPS);
	bytes_done(&text);
	plan_free(plan);
	cluster_free(cluster);
}

static void a_restart_at_level_user_leaves_the_server_in_rotation(UNUSED void **state)
{
	expect_restart_in_rotation("10.0.0.2:9696");
	/* Its container was last seen down, but HAProxy's checks pass. */
	expect_restart_in_rotation("10.0.0.2:8774");
}

static bool restart_waits_for_sessions(const char *address, int64_t sessions)
{
	static const char *const server = "api/ctl2";
	open_sessions = sessions;
	struct cluster *cluster = build_cluster(address, "no check", false, 1);
	open_sessions = USUAL_SESSIONS;
	struct command_input input = { .cluster = cluster, .now_ms = BUILDER_NOW_MS };
	struct error err;
	assert_true(command_read(command_find("service-restart", &err), &server, 1, &input, &err));
	struct plan *plan = command_plan(&input, &err);
	assert_non_null(plan);
	bool waits = false;
	VEC_FOREACH (const struct step, step, &plan->steps)
		waits |= step->kind == STEP_WAIT && step->until.kind == CONDITION_SERVER_IDLE;
	plan_free(plan);
	cluster_free(cluster);
	return waits;
}

static void a_dead_service_has_no_sessions_to_wait_for(UNUSED void **state)
{
	assert_true(restart_waits_for_sessions("10.0.0.2:9696", 0));
	assert_false(restart_waits_for_sessions("10.0.0.2:8774", 0));
	/* It was last seen down, but HAProxy knows better. */
	assert_true(restart_waits_for_sessions("10.0.0.2:8774", 1));
}

static void a_restart_is_proved_by_checks(UNUSED void **state)
{
	static const struct {
		const char *address;
		const char *server;
		const char *refused;
		const char *status; /* NULL: "DOWN" */
	} rows[] = {
		{ "10.0.0.2:8774", "api/ctl2", NULL, "UP" },
		{ "10.0.0.2:9696", "api/ctl2", NULL, "UP" },
		{ "10.0.0.2:6385", "api/ctl2", NULL, NULL },
		{ "10.0.0.2:8774", "api/ctl2", NULL, NULL },
		{ "10.0.0.2:5000", "ctl2", NULL, NULL },
		{ "10.0.0.2:9292", "api/ctl2", NULL, NULL },
		{ "10.0.0.2:3306", "api/ctl2", "Pacemaker manages the service behind api/ctl2",
		  NULL },
		{ "10.0.0.2:7777", "api/ctl2", "the service behind api/ctl2 is unknown", NULL },
		{ "10.0.0.2:8774", "api/ctl1", "holter is not monitoring ctl1", NULL },
	};
	struct bytes text = { 0 };
	struct bytes allowed = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct cluster *cluster =
			build_cluster(rows[i].address,
				      rows[i].status == NULL ? "DOWN" : rows[i].status, false, 1);
		struct command_input input = { .cluster = cluster, .now_ms = BUILDER_NOW_MS };
		struct error err = { "" };
		const struct command *command = command_find("service-restart", &err);
		assert_true(command_read(command, &rows[i].server, 1, &input, &err));
		struct plan *plan = command_plan(&input, &err);
		if (plan == NULL &&
		    (rows[i].refused == NULL || strstr(err.text, rows[i].refused) == NULL))
			fail_msg("%s: %s", rows[i].server, err.text);
		assert_int_equal(plan == NULL, rows[i].refused != NULL);
		/* The package's sudo rules permit restarts of containers and of services that a known deployment has
		 * named. */
		if (i < 3)
			add_steps(plan, &allowed);
		if (plan != NULL) {
			bytes_printf(&text, "$ service-restart %s (%s)\n", rows[i].server,
				     rows[i].address);
			add_steps(plan, &text);
			enum severity severity;
			bytes_printf(
				&text, "%s\n",
				summary_text(plan, &(struct preview){ .ok = true }, &severity));
		}
		plan_free(plan);
		cluster_free(cluster);
	}
	golden_check("commands/service-restart.txt", allowed.data);
	golden_check("services/restarts.txt", text.data);
	bytes_done(&allowed);
	bytes_done(&text);
}

static struct plan *plan_restart(struct cluster *cluster)
{
	static const char *const server = "api/ctl2";
	struct error err = { "" };
	struct command_input input = { .cluster = cluster, .now_ms = BUILDER_NOW_MS };
	assert_true(command_read(command_find("service-restart", &err), &server, 1, &input, &err));
	struct plan *plan = journal_plan(&input, "lab", &err);
	assert_non_null(plan);
	return plan;
}

static void a_server_goes_back_into_use_also_if_one_haproxy_fails(UNUSED void **state)
{
	struct cluster *cluster = build_cluster("10.0.0.2:8774", "UP", false, 2);
	struct plan *plan = plan_restart(cluster);
	const struct step *step = plan_step(plan, plan->steps.count - 2);
	assert_true(step->go_on && strstr(step->line, "state ready") != NULL);
	step = plan_step(plan, plan->steps.count - 1);
	assert_true(!step->go_on && strstr(step->line, "state ready") != NULL);
	plan_free(plan);
	cluster_free(cluster);
}

/* A server in maintenance stays there, unless the journal has a restart that did not put it back. */
static void a_server_goes_back_into_use_after_an_interrupted_restart(UNUSED void **state)
{
	static const struct {
		const char *state;
		bool back;
	} rows[] = {
		{ "begun", true }, { "stopped", true }, { "undone", false }, { "done", false }
	};
	struct arena *arena = arena_new();
	struct error err;
	struct cluster *cluster = build_cluster("10.0.0.2:8774", "MAINT", false, 1);
	const char *path = state_path("journal-", "lab", arena, &err);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const char *text = arena_printf(
			arena,
			"holter-journal 1\nentry\t1\t%s\t3\t5\tx\tservice-restart api/ctl2\t\t0\n"
			"socket\ts\tlb\tset server api/ctl2 state ready\n"
			"command\tservice-restart\t\t0\tapi/ctl2\n",
			rows[i].state);
		assert_true(state_write_text(path, text, strlen(text), &err));
		struct plan *plan = plan_restart(cluster);
		const struct step *last = plan_step(plan, plan->steps.count - 1);
		if ((last->kind == STEP_SOCKET) != rows[i].back)
			fail_msg("%s: %s", rows[i].state, last->text);
		plan_free(plan);
	}
	cluster_free(cluster);
	arena_free(arena);
}

static void a_container_of_unknown_state_is_not_said_to_run(void **state)
{
	struct node_service service = { .container = "galera", .found = SERVICE_NOTED };
	assert_string_equal(service_state_text(&service), "is not listening on its port");
	service.active = "running";
	assert_string_equal(service_state_text(&service),
			    "is running but not listening on its port");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_container_of_unknown_state_is_not_said_to_run),
		cmocka_unit_test(a_node_is_evacuated_without_a_drain_at_level_user),
		cmocka_unit_test(an_answer_is_read),
		cmocka_unit_test(damaged_answers_are_read_or_refused),
		cmocka_unit_test(a_down_server_is_explained_by_its_unit_or_container),
		cmocka_unit_test(the_command_for_a_log_quotes_its_name),
		cmocka_unit_test(a_dead_service_has_no_sessions_to_wait_for),
		cmocka_unit_test(a_restart_is_proved_by_checks),
		cmocka_unit_test(a_restart_at_level_user_leaves_the_server_in_rotation),
		cmocka_unit_test_setup_teardown(
			a_server_goes_back_into_use_also_if_one_haproxy_fails, state_directory_make,
			state_directory_remove),
		cmocka_unit_test_setup_teardown(
			a_server_goes_back_into_use_after_an_interrupted_restart,
			state_directory_make, state_directory_remove),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
