/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps of problems: their order, which of them may run unattended, and how they are walked through. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "collectors/collector.h"
#include "diagnosis/remedy/find.h"
#include "diagnosis/remedy/sequence.h"
#include "diagnosis/rules/problems.h"
#include "model/remedy.h"
#include "model/tri.h"
#include "support/next_steps.h"
#include "support/plane.h"
#include "support/recorded.h"
#include "support/test.h"

static void a_fencing_is_confirmed_only_after_a_power_off(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	p.nodes[2]->unclean = TRI_TRUE;
	builder_fencing(p.b, "node3", "failed");
	struct judged judged = judged_build(p.b);
	assert_steps(judged_find(&judged, "node-unclean", "node3"),
		     "inspect; repair-fence-device; do fence node3 (data); power-off; "
		     "do confirm-fenced node3 (data)");
	judged_done(&judged);
}

static void a_standby_is_not_ended_unattended_while_clients_are_served(void **state)
{
	struct plane p = plane_new();
	p.nodes[2]->standby = TRI_TRUE;
	plane_stop(p.galera[2]);
	struct judged judged = judged_build(p.b);
	assert_steps(judged_find(&judged, "node-standby", "node3"), "do unstandby node3 (low)");
	judged_done(&judged);
}

static void all_servers_of_a_backend_are_put_back_at_once(void **state)
{
	struct plane p = plane_new();
	for (size_t i = 0; i < ARRAY_SIZE(p.servers); i++)
		plane_server(p.servers[i], HAP_STATE_MAINT, "MAINT");
	plane_server(p.backend, HAP_STATE_DOWN, "DOWN");
	struct judged judged = judged_build(p.b);
	const struct remedy_step *step = &judged.problems->items[0].steps.items[0];
	assert_string_equal(step->words.items[1], "server-ready");
	assert_string_equal(step->confirm, p.backend->proxy);
	assert_int_equal(step->allow, ALLOW_IF_NAMED);
	judged_done(&judged);
}

static void the_steps_of_many_problems_are_found_on_demand(void **state)
{
	enum { NODES = REMEDY_AT_ONCE + 4 };
	static char names[NODES][16];
	struct builder *b = builder_new();
	for (size_t i = 0; i < NODES; i++) {
		snprintf(names[i], sizeof(names[i]), "node%02zu", i);
		builder_node(b, names[i], names[i], PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	}
	struct judged judged = { .cluster = builder_join(b, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	for (size_t i = NODES; i-- > 0;) {
		char expected[64];
		const struct problem *p = judged_find(&judged, "node-standby", names[i]);
		assert_int_equal(p->on_demand != NULL, i >= REMEDY_AT_ONCE);
		snprintf(expected, sizeof(expected), "do unstandby %.15s (low)", names[i]);
		assert_steps(problem_with_steps(p), expected);
		assert_steps(problem_with_steps(p), expected);
	}
	judged_done(&judged);
}

static void a_property_is_confirmed_by_the_name_of_the_cluster(void **state)
{
	struct arena *arena = arena_new();
	const struct remedy_step step = REMEDY_DO(arena, DO_DELETE_PROPERTY, "stop-all-resources");
	assert_string_equal(remedy_confirmation(&step, "lab", arena), "lab");
	arena_free(arena);
}

static void a_permanent_health_attribute_is_deleted_only_by_an_operator(void **state)
{
	struct builder *b = builder_new();
	builder_node(b, "oak", "1", PCMK_NODE_MEMBER)->health = "red";
	builder_cib(b, "<nodes><node id='1' uname='oak'><instance_attributes id='a'><nvpair id='b' "
		       "name='#health-disk' value='red'/></instance_attributes></node></nodes>");
	struct judged judged = judged_build(b);
	assert_non_null(strstr(judged_find(&judged, "node-health", "oak")->evidence, "#health"));
	assert_steps(judged_find(&judged, "node-health", "oak"),
		     "do delete-attribute oak #health-disk (stops)");
	judged_done(&judged);
}

static void an_action_is_taken_again_after_a_manual_step(void **state)
{
	struct arena *arena = arena_new();
	struct remedy_sequence sequence = { 0 };
	struct problem problem = { .code = "x" };
	const struct remedy_step cleanup = REMEDY_DO(arena, DO_CLEANUP, "web");
	remedy_add(&problem.steps, arena, cleanup);
	remedy_add(&problem.steps, arena, remedy_manual(MANUAL_FIX_FILE, "web", NULL, "fix it"));
	remedy_add(&problem.steps, arena, cleanup);
	for (size_t i = 0; i < problem.steps.count; i++) {
		assert_int_equal(sequence_next(&sequence, &problem), i);
		sequence_take(&sequence, sequence_key(&problem.steps.items[i]), 0);
	}
	sequence_expire(&sequence, &(struct problems){ .items = &problem, .count = 1 }, 60000);
	assert_int_equal(sequence_next(&sequence, &problem), 3);
	const struct problem unfound = { .on_demand = &(struct remedy_on_demand){ 0 } };
	sequence_expire(&sequence, &(struct problems){ .items = &unfound, .count = 1 }, 120000);
	assert_int_equal(sequence_next(&sequence, &problem), 3);
	sequence_expire(&sequence, &(struct problems){ .count = 0 }, 180000);
	assert_int_equal(sequence_next(&sequence, &problem), 0);
	sequence_done(&sequence);
	arena_free(arena);
}

#define WEB "service 192.0.2.1:80\nfound listens\nunit web.service\nstate active running\nsince 1\n"
#define API "service 192.0.2.1:81\nfound listens\nunit api.service\nstate active running\nsince 1\n"

/* Adds a backend on oak and elm to the last HAProxy. `check`: how the check of oak fails; NULL: it passes. */
static void add_backend(struct builder *b, const char *name, const char *address, const char *check)
{
	struct hap_row *oak =
		builder_row(b, HAP_SERVER, name, "oak", check == NULL ? "UP" : "DOWN");
	oak->texts[HAP_ADDR] = address;
	oak->texts[HAP_CHECK_STATUS] = check;
	builder_row(b, HAP_SERVER, name, "elm", "UP")->texts[HAP_ADDR] = "192.0.2.2:80";
	builder_row(b, HAP_BACKEND, name, "BACKEND", "UP")->texts[HAP_MODE] = "http";
}

/* Asserts the steps of the first problem. `report`: what oak reports about its services. */
static void assert_first_steps(const char *web_check, const char *api_check, const char *report,
			       const char *expected)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_SERVICES };
	struct arena *arena = arena_new();
	struct builder *b = builder_members("oak", "elm", NULL);
	struct error err;
	builder_haproxy(b, "lb");
	add_backend(b, "web", "192.0.2.1:80", web_check);
	add_backend(b, "api", "192.0.2.1:81", api_check);
	const char *text = arena_printf(arena, "holter-service 1\n%send\n", report);
	struct snapshot *snapshot = builder_snapshot(b);
	snapshot_add_services(snapshot, 1);
	snapshot->services[0] = (struct snapshot_source){
		.name = "oak",
		.section_kind = SECTION_SERVICES,
		.section = collector_parse(collector_for(SECTION_SERVICES), &source, text,
					   strlen(text), NULL, &err),
		.status = { .state = FETCH_OK },
	};
	struct judged judged = { .cluster = recorded_cluster(snapshot) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	size_t first = 0;
	while (judged.problems->items[first].haproxy == NULL)
		assert_true(++first < judged.problems->count);
	assert_steps(&judged.problems->items[first], expected);
	judged_done(&judged);
	arena_free(arena);
}

static void a_unit_that_keeps_being_stopped_is_not_just_started_again(void **state)
{
	struct arena *arena = arena_new();
	const char *report = arena_printf(
		arena,
		"service 192.0.2.1:80\nfound noted\nunit web.service\nstate inactive dead\n"
		"stopped %lld\nstopped %lld\n",
		(long long)BUILDER_NOW_MS - 9000, (long long)BUILDER_NOW_MS - 3000);
	assert_first_steps("L4CON", NULL, report,
			   "stop-interference; do service-restart web/oak (low)");
	arena_free(arena);
}

static void a_paused_container_is_not_restarted_unattended(void **state)
{
	assert_first_steps(
		"L7TOUT", NULL,
		"service 192.0.2.1:80\nfound listens\nengine podman\ncontainer web\nstate paused "
		"\n",
		"do service-restart web/oak (low)");
}

static void a_node_on_which_all_services_are_late_is_checked_before_them(void **state)
{
	assert_first_steps("L4TOUT", "L4TOUT", WEB "healthy log\n" API "healthy log\n",
			   "repair-link; inspect; unblock-traffic; unblock-traffic");
	assert_first_steps("L7TOUT", "L7TOUT", WEB API, "other; inspect; inspect");
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_fencing_is_confirmed_only_after_a_power_off),
		cmocka_unit_test(a_standby_is_not_ended_unattended_while_clients_are_served),
		cmocka_unit_test(all_servers_of_a_backend_are_put_back_at_once),
		cmocka_unit_test(a_unit_that_keeps_being_stopped_is_not_just_started_again),
		cmocka_unit_test(a_paused_container_is_not_restarted_unattended),
		cmocka_unit_test(a_node_on_which_all_services_are_late_is_checked_before_them),
		cmocka_unit_test(the_steps_of_many_problems_are_found_on_demand),
		cmocka_unit_test(a_property_is_confirmed_by_the_name_of_the_cluster),
		cmocka_unit_test(a_permanent_health_attribute_is_deleted_only_by_an_operator),
		cmocka_unit_test(an_action_is_taken_again_after_a_manual_step),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
