/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A drain follows an active/passive HAProxy from node to node. */

#include <string.h>

#include "actions/commands/back.h"
#include "actions/commands/carry_over.h"
#include "actions/sandbox/preview.h"
#include "actions/successors.h"
#include "actions/verify.h"
#include "base/find_text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/problems.h"
#include "model/tri.h"
#include "support/builder.h"
#include "support/fake_engine.h"
#include "support/recorded.h"
#include "support/test.h"

#define NOW   BUILDER_NOW_MS
#define APP   "192.0.2.7:80"
#define OTHER "192.0.2.8:80"

struct site {
	const char *active;
	const char *passive; /* NULL: holter has no source there */
	const char *backend;
	const char *status;
	int64_t read_ms;
};

static void add_backend(struct builder *b, const char *name, const char *status,
			const char *address, const char *second)
{
	builder_row(b, HAP_SERVER, name, "app", status)->texts[HAP_ADDR] = address;
	if (second != NULL)
		builder_row(b, HAP_SERVER, name, "other", "UP")->texts[HAP_ADDR] = second;
	builder_row(b, HAP_BACKEND, name, "BACKEND", "UP");
}

static struct builder *begin(struct site site)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "lb", "systemd:haproxy"),
		    PCMK_ROLE_STARTED, site.active);
	struct hap_info *info = builder_haproxy(b, site.active);
	info->pid = 1 + site.read_ms - NOW;
	info->uptime_s = 1;
	return b;
}

static struct cluster *finish(struct builder *b, struct site site)
{
	if (site.passive != NULL)
		builder_failed_source(b, "haproxy", "unix", SECTION_HAPROXY, "no such file");
	struct snapshot *snapshot = builder_snapshot(b);
	for (size_t i = 0; i < snapshot->source_count; i++) {
		struct snapshot_source *source = &snapshot->sources[i];
		source->status.confirmed_ms = site.read_ms;
		if (source->section != NULL)
			continue;
		source->host = source->instance = site.passive;
		source->status.state = FETCH_OFF;
		source->status.failure = FAILURE_PASSIVE;
	}
	return recorded_cluster(snapshot);
}

static struct cluster *cluster_of(struct site site)
{
	struct builder *b = begin(site);
	add_backend(b, site.backend, site.status, APP, NULL);
	return finish(b, site);
}

static struct plan *plan_of(const struct cluster *cluster, const char *command, const char *target)
{
	struct error err;
	const struct command_input input = { .cluster = cluster,
					     .command = command_find(command, &err),
					     .values = { target } };
	struct plan *plan = command_plan(&input, &err);
	if (plan == NULL)
		fail_msg("%s", err.text);
	return plan;
}

/* Adds the steps for a move to n2, and returns the warning or NULL. */
static const char *follow(struct plan *plan, const struct cluster *cluster,
			  struct successor_steps *added)
{
	static const char *nodes[] = { "n2" };
	struct preview preview = { .arena = plan->arena };
	VEC_ADD(&preview.changes, struct preview_change,
		.action = { .action = "move", .resource = "lb", .from = "n1", .to = "n2" });
	preview_add_expected(
		&preview,
		&(struct condition){ .name = "lb", .nodes = { .names = nodes, .count = 1 } });
	*added = successors_add(plan, &preview, cluster, &(struct names){ 0 });
	const char *warning =
		preview.warnings.count == 0 ? NULL : *(const char **)preview.warnings.items;
	vec_done(&preview.changes);
	vec_done(&preview.expected);
	vec_done(&preview.warnings);
	map_done(&preview.expected_ids);
	return warning;
}

static void a_standby_keeps_the_drain_under_any_name(void **state)
{
	struct cluster *before = cluster_of((struct site){ "n1", "n2", "web", "DRAIN", NOW });
	struct cluster *after = cluster_of((struct site){ "n2", "n1", "www", "UP", NOW });
	struct plan *plan = plan_of(before, "standby", "n1");
	struct plan *plain = plan_of(before, "standby", "n1");
	struct successor_steps added;
	assert_null(follow(plan, before, &added));
	assert_int_equal(added.count, 2);
	assert_int_equal(plan_step(plan, added.first)->until.kind, CONDITION_ANSWERS);

	struct step step = *plan_step(plan, added.first + 1);
	assert_null(carry_over_aim(after, &step, plan->arena));
	assert_string_equal(step.instance, "n2");
	assert_string_equal(step.line, "set server www/app state drain");
	successors_remove(plan, &added);
	assert_true(plan_is_same(plan, plain));
	plan_free(plain);
	plan_free(plan);
	cluster_free(after);
	cluster_free(before);
}

static void without_a_socket_there_the_preview_warns(void **state)
{
	struct cluster *cluster = cluster_of((struct site){ "n1", NULL, "web", "MAINT", NOW });
	struct plan *plan = plan_of(cluster, "standby", "n1");
	struct successor_steps added;
	assert_non_null(strstr(follow(plan, cluster, &added),
			       "web/app (in maintenance) may get clients again"));
	assert_int_equal(added.count, 0);
	plan_free(plan);
	cluster_free(cluster);
}

static void a_drain_that_the_plan_ends_is_not_lost(void **state)
{
	struct cluster *cluster = cluster_of((struct site){ "n1", NULL, "web", "DRAIN", NOW });
	struct plan *plan = plan_of(cluster, "server-ready", "web/app");
	struct successor_steps added;
	assert_null(follow(plan, cluster, &added));
	assert_false(added.loses_drains);
	plan_free(plan);
	cluster_free(cluster);
}

static const struct site on_n1 = { .active = "n1", .passive = "n2", .read_ms = NOW };
static const struct site on_n2 = { .active = "n2", .passive = "n1", .read_ms = NOW };

/* `line` is what n2 gets after a standby of n1, or "". */
static void assert_carried(struct builder *from, struct builder *to, const char *line)
{
	struct cluster *before = finish(from, on_n1);
	struct cluster *after = finish(to, on_n2);
	struct plan *plan = plan_of(before, "standby", "n1");
	struct successor_steps added;
	assert_null(follow(plan, before, &added));
	struct step last = *plan_step(plan, plan->steps.count - 1);
	const bool is_sent = last.carries_over && carry_over_aim(after, &last, plan->arena) == NULL;
	assert_string_equal(is_sent ? last.line : "", line);
	plan_free(plan);
	cluster_free(after);
	cluster_free(before);
}

static void a_drain_stays_out_of_another_backend(void **state)
{
	/* The second server makes the two backends differ. */
	const char *const seconds[] = { OTHER, NULL };
	for (size_t i = 0; i < ARRAY_SIZE(seconds); i++) {
		struct builder *from = begin(on_n1);
		struct builder *to = begin(on_n2);
		add_backend(from, "canary", "MAINT", APP, NULL);
		add_backend(from, "web", "UP", APP, seconds[i]);
		add_backend(to, "web", "UP", APP, seconds[i]);
		assert_carried(from, to, "");
	}
}

static void a_drain_finds_its_address_in_its_own_backend(void **state)
{
	struct builder *from = begin(on_n1);
	struct builder *to = begin(on_n2);
	add_backend(from, "web", "DRAIN", APP, OTHER);
	add_backend(to, "canary", "UP", APP, NULL);
	add_backend(to, "web", "UP", OTHER, APP);
	assert_carried(from, to, "set server web/other state drain");
}

static void the_drain_of_a_local_server_stays_on_its_host(void **state)
{
	struct builder *from = begin(on_n1);
	struct builder *to = begin(on_n2);
	add_backend(from, "web", "DRAIN", "127.0.0.1:8080", NULL);
	add_backend(to, "web", "UP", "127.0.0.1:8080", NULL);
	assert_carried(from, to, "");
}

/* A minute after an evacuation of n1 that drained web/n1 only in n1's HAProxy. */
static bool restore_reaches_peer(int64_t started_ms)
{
	struct builder *b = builder_members("n2", NULL);
	builder_node(b, "n1", "9", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "lbs", NULL);
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "lb", "systemd:haproxy"),
		    PCMK_ROLE_STARTED, "n2");
	builder_resource(b, clone, PCMK_PRIMITIVE, "lb", "systemd:haproxy");
	builder_haproxy(b, "n2")->uptime_s = 5; /* it was reloaded */
	builder_operation(b, builder_history(b, "lb", "n2", 0, 3), "start", 1, 0)->last_change.ms =
		started_ms;
	builder_row(b, HAP_SERVER, "web", "n1", "DRAIN");
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	struct cluster *cluster = finish(b, on_n2);
	const struct step ready = {
		.kind = STEP_SOCKET,
		.instance = "n1",
		.change = { .kind = CHANGE_SERVER_STATE, .entity = "web", .name = "n1" }
	};
	struct error err;
	const struct command_input input = { .cluster = cluster,
					     .command = command_find("restore", &err),
					     .values = { "n1" },
					     .evacuated = &ready,
					     .evacuated_count = 1,
					     .evacuated_ms = NOW - 60000 };
	struct plan *plan = command_plan(&input, &err);
	assert_non_null(plan);
	const bool reaches = plan_step(plan, plan->steps.count - 1)->kind == STEP_SOCKET;
	plan_free(plan);
	cluster_free(cluster);
	return reaches;
}

static void a_restore_ends_only_a_drain_that_a_peer_has_inherited(void **state)
{
	assert_false(restore_reaches_peer(NOW - 3600000));
	assert_false(restore_reaches_peer(-1));
	assert_true(restore_reaches_peer(NOW - 30000));
}

/* A warning would make a plain --yes refuse. */
static void a_restore_expects_the_haproxy_that_the_standby_stopped(void **state)
{
	struct builder *b = builder_members("n1", NULL);
	builder_node(b, "n2", "2", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "lbs", NULL);
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "lb", "systemd:haproxy"),
		    PCMK_ROLE_STARTED, "n1");
	builder_resource(b, clone, PCMK_PRIMITIVE, "lb", "systemd:haproxy");
	builder_haproxy(b, "n1");
	add_backend(b, "web", "UP", APP, NULL);
	builder_failed_source(b, "haproxy:n2", "unix", SECTION_HAPROXY, "connection refused");
	struct snapshot *snapshot = builder_snapshot(b);
	struct snapshot_source *stopped =
		FIND_BY(snapshot->sources, snapshot->source_count, name, "haproxy:n2");
	stopped->host = stopped->instance = "n2";
	struct cluster *cluster = recorded_cluster(snapshot);
	struct plan *plan = plan_of(cluster, "restore", "n2");
	assert_int_equal(plan->warnings.count, 0);
	plan_free(plan);
	cluster_free(cluster);
}

static void an_undo_goes_to_the_haproxy_that_runs_now(void **state)
{
	struct cluster *before = cluster_of((struct site){ "n1", "n2", "web", "UP", NOW });
	struct cluster *after = cluster_of((struct site){ "n2", "n1", "www", "DRAIN", NOW });
	struct plan *drain = plan_of(before, "server-drain", "web/app");
	struct back back = { .summary = "drain" };
	const char *reason;
	back.undo = plan_undo(drain, drain->steps.count, drain->arena, &back.undo_count, &reason);
	struct plan *undo = back_plan(&back, after, NOW);
	assert_int_equal(undo->steps.count, 1);
	assert_int_equal(undo->warnings.count, 0);
	assert_string_equal(plan_step(undo, 0)->instance, "n2");
	assert_string_equal(plan_step(undo, 0)->line, "set server www/app state ready");
	plan_free(undo);
	plan_free(drain);
	cluster_free(after);
	cluster_free(before);
}

#define STATUS(role) \
	"<pacemaker-result api-version='2.25'><resources><resource id='lb' role='" role "' " \
	"resource_agent='systemd:haproxy' active='true' managed='true' failed='false' " \
	"nodes_running_on='1'><node name='n1' id='1'/></resource></resources>" GOOD_INNER

static void note_late(void *user, enum verify_verdict verdict, const char *why)
{
	assert_int_equal(verdict, VERIFY_LATE);
	*(bool *)user = true;
}

static void the_wait_for_a_successor_outlasts_a_slow_stop(void **state)
{
	struct fake_engine *fake = *state;
	const struct condition *responds =
		&(struct condition){ .kind = CONDITION_ANSWERS, .instance = "n2" };
	bool is_late = false;
	fake_engine_add(fake, SECTION_PACEMAKER, "exec:status");
	fake_io_reply(fake->io, "status", (struct fake_reply){ .output = STATUS("Stopping") });
	fake_engine_start(fake);
	struct verification *wait =
		verify_new(&(struct verify_options){ .io = fake_io_get(fake->io),
						     .engine = fake->engine,
						     .conditions = &responds,
						     .count = 1,
						     .limit_ms = 5000,
						     .done = note_late,
						     .user = &is_late });
	fake_io_advance(fake->io, 20000);
	assert_false(is_late);
	fake_io_reply(fake->io, "status", (struct fake_reply){ .output = STATUS("Started") });
	fake_io_advance(fake->io, 8000);
	assert_true(is_late);
	verify_free(wait);
}

static bool is_lost(struct history *history, const char *node, const char *status, int minute)
{
	const int64_t now_ms = NOW + minute * INT64_C(60000);
	struct cluster *cluster = cluster_of((struct site){ node, NULL, "web", status, now_ms });
	history_observe(history, cluster, now_ms);
	struct problems *problems = problems_judge(cluster, history, now_ms, NULL);
	bool found = false;
	for (size_t i = 0; i < problems->count; i++)
		found |= problems->items[i].id == PROBLEM_DRAIN_LOST;
	problems_free(problems);
	cluster_free(cluster);
	return found;
}

static void a_failover_loses_the_drain(void **state)
{
	struct history *history = history_new();
	assert_false(is_lost(history, "n1", "DRAIN", 0));
	assert_true(is_lost(history, "n2", "UP", 1));
	/* n1's own last state is outdated. */
	assert_false(is_lost(history, "n1", "UP", 2));
	history_free(history);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_standby_keeps_the_drain_under_any_name),
		cmocka_unit_test(without_a_socket_there_the_preview_warns),
		cmocka_unit_test(a_drain_that_the_plan_ends_is_not_lost),
		cmocka_unit_test(a_drain_stays_out_of_another_backend),
		cmocka_unit_test(a_drain_finds_its_address_in_its_own_backend),
		cmocka_unit_test(the_drain_of_a_local_server_stays_on_its_host),
		cmocka_unit_test(a_restore_ends_only_a_drain_that_a_peer_has_inherited),
		cmocka_unit_test(a_restore_expects_the_haproxy_that_the_standby_stopped),
		cmocka_unit_test(an_undo_goes_to_the_haproxy_that_runs_now),
		FAKE_ENGINE_TEST(the_wait_for_a_successor_outlasts_a_slow_stop),
		cmocka_unit_test(a_failover_loses_the_drain),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
