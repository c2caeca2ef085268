/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdlib.h>
#include <string.h>

#include "actions/commands/plan.h"
#include "actions/sandbox/sandbox.h"
#include "base/arena.h"
#include "base/bytes.h"
#include "base/num.h"
#include "cli/demo/demo.h"
#include "cli/demo/demo_state.h"
#include "model/haproxy.h"
#include "model/pacemaker.h"
#include "support/io_run.h"
#include "support/stage.h"
#include "support/test.h"

static void all_sources_can_be_read_before_the_scheduler_ran(void **state)
{
	struct stage *stage = *state;
	struct bytes text = { 0 };
	stage_read_path(&demo_sources(stage->demo)->pacemaker, &text);
	assert_non_null(strstr(text.data, "<cib "));
	stage_assert_well(stage);
	assert_true(stage_corosync_says(stage, "Quorate:          Yes\n"));
	assert_int_equal(stage->said.len, 0);
	bytes_done(&text);
}

static void the_scheduler_brings_it_up_whole(void **state)
{
	struct stage *stage = *state;
	stage_start(stage);
	assert_string_equal(stage->error.text, "");
	assert_null(demo_scheduler_error(stage->demo));
	assert_int_equal(stage->changes, 1);
	assert_false(demo_is_busy(stage->demo));
	stage_assert_well(stage);
	const struct pacemaker *status = stage_status(stage);
	assert_string_equal(status->summary.dc, "controller-0");
	assert_int_equal(status->summary.quorate, TRI_TRUE);
	assert_int_equal(status->summary.mixed_version, TRI_FALSE);
	for (size_t i = 0; i < DEMO_NODES; i++)
		assert_string_equal(status->nodes[i].feature_set, status->nodes[0].feature_set);
	/* Its past is some days old: nothing has the time of the test. */
	assert_true(status->history_count > 0);
	for (size_t i = 0; i < status->history_count; i++) {
		for (size_t k = 0; k < status->history[i].operation_count; k++) {
			const struct pcmk_operation *operation = &status->history[i].operations[k];
			assert_true(operation->last_change.ms < STAGE_START_MS - 86400000);
			assert_true(operation->last_change.ms >
				    STAGE_START_MS - INT64_C(864000000));
			assert_true(operation->exec_ms > 0);
		}
	}
}

static void on_settled(void *user, const struct sandbox_result *result)
{
	struct stage *stage = user;
	stage->settled = result->ok && result->settled;
	stage->actions = result->actions;
}

/* Pacemaker's scheduler would not do anything now. */
static void assert_at_rest(struct stage *stage)
{
	struct error err = { "" };
	stage->settled = false;
	assert_true(sandbox_settle(stage->demo->sandbox, on_settled, stage, &err));
	run_until_idle(stage->run);
	assert_true(stage->settled);
	assert_int_equal(stage->actions, 0);
}

static bool is_open(const struct stage *stage, enum story_kind kind)
{
	for (size_t i = 0; i < stage->demo->story.open_count; i++) {
		if (stage->demo->story.open[i].event.kind == kind)
			return true;
	}
	return false;
}

/* How many connections the cut link takes away: all of that link where the node that tells is the one that
 * is cut off, else that to one other. */
static size_t link_hides(const struct stage *stage)
{
	size_t local = 0, hidden = 0;
	while (!stage->demo->nodes[local].member)
		local++;
	for (size_t i = local + 1; i < DEMO_NODES; i++) {
		const struct membership_node *node = &stage->demo->nodes[i];
		hidden += node->member &&
			  (node->link_down[1] || stage->demo->nodes[local].link_down[1]);
	}
	return hidden;
}

/* What holds after every event, for all that is open then. */
static void assert_consistent(struct stage *stage)
{
	const struct pacemaker *status = stage_status(stage);
	const struct tally tally = stage_count(status);
	bool lost = is_open(stage, STORY_NODE_LOST);
	bool away = lost || is_open(stage, STORY_STANDBY);
	size_t failures = is_open(stage, STORY_MONITOR) + is_open(stage, STORY_PROMOTED);
	for (size_t i = 0; i < status->resource_count; i++)
		assert_int_not_equal(status->resources[i].failed, TRI_TRUE);
	assert_int_equal(status->failure_count, failures);
	assert_int_equal(tally.left_over, is_open(stage, STORY_BAN));
	assert_int_equal(tally.addresses, STAGE_ADDRESSES);
	assert_int_equal(tally.promoted_redis, 1);
	assert_int_equal(tally.promoted_galera, away ? DEMO_NODES - 1 : DEMO_NODES);
	assert_int_equal(tally.running, away ? STAGE_INSTANCES - 4 : STAGE_INSTANCES);
	assert_int_equal(status->summary.quorate, TRI_TRUE);
	assert_int_equal(status->summary.dc_present, TRI_TRUE);
	bool cut = is_open(stage, STORY_LINK);
	size_t reached = lost ? 1 : 2;
	size_t hidden = !cut ? 0 : link_hides(stage);
	stage_assert_membership(stage, reached + 1, 2 * reached - hidden);
	assert_at_rest(stage);
	if (stage->demo->story.open_count > 0)
		return;
	stage_pass(stage, 6); /* two good checks */
	stage_assert_well(stage);
}

/* What holds directly after an event of this kind. */
static void assert_outcome(const struct stage *stage, const struct story_event *event)
{
	const struct pacemaker *status = stage_status(stage);
	const char *name = stage->demo->nodes[event->node].name;
	const struct pcmk_node *node = &status->nodes[event->node];
	assert_string_equal(node->name, name);
	switch (event->kind) {
	case STORY_NODE_LOST:
		assert_int_equal(node->online, event->ends ? TRI_TRUE : TRI_FALSE);
		assert_int_equal(node->unclean, TRI_FALSE);
		assert_string_not_equal(event->ends ? "" : name, status->summary.dc);
		break;
	case STORY_STANDBY:
		assert_int_equal(node->standby, event->ends ? TRI_FALSE : TRI_TRUE);
		assert_int_equal(node->resources_running > 0, event->ends);
		break;
	case STORY_MONITOR:
	case STORY_PROMOTED:
		if (!event->ends) {
			const struct pcmk_failure *failure =
				&status->failures[status->failure_count - 1];
			for (size_t i = 0; i < status->failure_count; i++) {
				if (strcmp(status->failures[i].resource, event->resource) == 0)
					failure = &status->failures[i];
			}
			assert_string_equal(failure->resource, event->resource);
			assert_string_equal(failure->node,
					    event->guest[0] == '\0' ? name : event->guest);
			assert_true(failure->last_change.ms <= stage->now_ms);
			assert_true(failure->last_change.ms > stage->now_ms - 30000);
			assert_true(failure->exit_reason == NULL ||
				    strstr(failure->exit_reason, "Simulated") == NULL);
		}
		break;
	case STORY_SERVER:
		assert_int_equal(stage->demo->server_failed[event->service][event->node],
				 !event->ends);
		break;
	case STORY_LINK:
		assert_int_equal(stage->demo->nodes[event->node].link_down[1], !event->ends);
		break;
	case STORY_DATABASE: assert_int_equal(stage->demo->read_only, !event->ends); break;
	case STORY_BAN: break; /* counted as left over, or not, by assert_consistent() */
	case STORY_KIND_COUNT: fail();
	}
}

static int64_t wanted_events(void)
{
	int64_t events = 36;
	num_i64(getenv("HOLTER_DEMO_EVENTS"), 1, 100000, &events);
	return events;
}

static bool has_every_kind(const size_t counts[static STORY_KIND_COUNT])
{
	for (size_t kind = 0; kind < STORY_KIND_COUNT; kind++) {
		if (counts[kind] == 0)
			return false;
	}
	return true;
}

static void every_event_ends_as_it_should_and_everything_heals(void **state)
{
	struct stage *stage = *state;
	size_t begun[STORY_KIND_COUNT] = { 0 }, ended[STORY_KIND_COUNT] = { 0 };
	int64_t events = wanted_events();
	demo_free(stage->demo);
	stage_open(stage, 2);
	stage_start(stage);
	size_t kept = arena_size(stage->demo->arena);
	for (int64_t i = 0; i < events || (i < 200 && !has_every_kind(ended)); i++) {
		stage_event(stage);
		const struct story_event what = stage->demo->event;
		(what.ends ? ended : begun)[what.kind]++;
		assert_outcome(stage, &what);
		assert_consistent(stage);
		stage_pass(stage, 12); /* servers that are to go down are down now */
	}
	for (size_t kind = 0; kind < STORY_KIND_COUNT; kind++)
		assert_true(begun[kind] > 0 && ended[kind] > 0);
	assert_null(strstr(stage->said.data, "the cluster was reset"));
	while (stage->demo->story.open_count > 0) /* no new ones are begun that do not end */
		stage_event(stage);
	stage_pass(stage, 6);
	stage_assert_well(stage);
	assert_int_equal(arena_size(stage->demo->arena), kept);
}

static void open_with_first(struct stage *stage, enum story_kind kind)
{
	stage_start(stage);
	assert_true(demo_incident(stage->demo, kind));
	stage_pass(stage, 1);
	assert_int_equal(stage->demo->event.kind, kind);
}

static void a_lost_node_is_unclean_first_and_its_servers_go_down(void **state)
{
	struct stage *stage = *state;
	open_with_first(stage, STORY_NODE_LOST);
	size_t node = stage->demo->event.node;
	assert_true(demo_is_busy(stage->demo));
	assert_int_equal(stage_status(stage)->nodes[node].unclean, TRI_TRUE);
	assert_int_equal(stage_count(stage_status(stage)).running,
			 STAGE_INSTANCES); /* nobody knows better yet */
	assert_true(stage_corosync_says(stage, "Total votes:      2\n"));
	assert_non_null(strstr(stage->said.data, "lost power"));
	assert_null(strstr(stage->said.data, "fenced"));
	assert_int_equal(stage_servers_down(stage), 0);

	stage_pass(stage, 15);
	assert_non_null(strstr(stage->said.data, "fenced"));
	assert_int_equal(stage_status(stage)->nodes[node].unclean, TRI_FALSE);
	assert_int_equal(stage_servers_down(stage), balancer_service_count() - 1);
	struct section *section = stage_haproxy(stage);
	for (size_t i = 0; i < section->data.haproxy->row_count; i++) {
		const struct hap_row *row = &section->data.haproxy->rows[i];
		if (!stage_is_failing(row))
			continue;
		assert_string_equal(row->name, stage->demo->nodes[node].name);
		assert_string_equal(row->texts[HAP_CHECK_STATUS], "L4CON");
	}
	section_unref(section);
}

static void on_ordered(void *user, const struct error *err)
{
	struct stage *stage = user;
	stage->settled = err == NULL;
}

/* What is worst is worth being practised: the node goes, its resources move, and it comes back. */
static void a_node_can_be_fenced_by_a_person(void **state)
{
	struct stage *stage = *state;
	struct error err;
	const struct step reboot = { .kind = STEP_TOOL,
				     .simulate = SIMULATE_REBOOT,
				     .simulate_node = "controller-1" };
	const struct step off = { .kind = STEP_TOOL,
				  .simulate = SIMULATE_FENCE,
				  .simulate_node = "controller-1" };
	stage_start(stage);
	stage->settled = true;
	assert_true(demo_carry(stage->demo, &off, on_ordered, stage, &err));
	stage_pass(stage, 1);
	assert_false(stage->settled);
	assert_true(demo_carry(stage->demo, &reboot, on_ordered, stage, &err));
	stage_pass(stage, 2);
	assert_false(stage->settled);
	assert_int_equal(stage_status(stage)->nodes[1].online, TRI_FALSE);
	stage_pass(stage, 8);
	assert_true(stage->settled);
	assert_non_null(strstr(stage->said.data, "controller-1 was fenced"));
	assert_int_equal(sandbox_fenced(stage->demo->sandbox)->count, 1); /* and not its guests */
	assert_string_equal(demo_sources(stage->demo)->haproxy[1].absent, "No route to host");
	stage_pass(stage, 60);
	stage_assert_well(stage);
}

static void a_failed_promoted_galera_costs_its_server(void **state)
{
	struct stage *stage = *state;
	open_with_first(stage, STORY_PROMOTED);
	stage_pass(stage, 6);
	assert_int_equal(stage_servers_down(stage), 1);
	struct section *section = stage_haproxy(stage);
	const struct haproxy *haproxy = section->data.haproxy;
	for (size_t i = 0; i < haproxy->row_count; i++) {
		if (!stage_is_failing(&haproxy->rows[i]))
			continue;
		assert_string_equal(haproxy->rows[i].proxy, "mysql");
		assert_string_equal(haproxy->rows[i].texts[HAP_CHECK_STATUS], "L7STS");
	}
	section_unref(section);
	stage_pass(stage, 20);
	assert_int_equal(stage_servers_down(stage), 0);
	assert_int_equal(stage_count(stage_status(stage)).promoted_galera, DEMO_NODES);
}

static void an_event_hurries_the_one_before_it(void **state)
{
	struct stage *stage = *state;
	open_with_first(stage, STORY_NODE_LOST);
	assert_null(strstr(stage->said.data, "fenced"));
	demo_event(stage->demo, stage->now_ms);
	demo_event(stage->demo, stage->now_ms); /* one more at once is one event */
	stage_wait(stage);
	assert_non_null(strstr(stage->said.data, "fenced"));
	const char *next = strchr(strstr(stage->said.data, "fenced"), '\n') + 1;
	assert_string_not_equal(next, "");
}

static void ticks_move_sessions_and_the_date(void **state)
{
	struct stage *stage = *state;
	stage_start(stage);
	struct bytes before = { 0 }, after = { 0 };
	const struct demo_sources *sources = demo_sources(stage->demo);
	stage_read_path(&sources->haproxy[0], &before);
	assert_true(stage_corosync_says(stage, "Date:             Tue Nov 24 23:43:29 2026\n"));
	stage_pass(stage, 3);
	stage_read_path(&sources->haproxy[0], &after);
	assert_string_not_equal(before.data, after.data);
	assert_true(stage_corosync_says(stage, "Date:             Tue Nov 24 23:43:32 2026\n"));
	bytes_done(&before);
	bytes_done(&after);
}

#define TEST(name) cmocka_unit_test_setup_teardown(name, stage_set_up, stage_tear_down)

int main(void)
{
	if (!stage_is_possible())
		return 77;
	const struct CMUnitTest tests[] = {
		TEST(all_sources_can_be_read_before_the_scheduler_ran),
		TEST(the_scheduler_brings_it_up_whole),
		TEST(every_event_ends_as_it_should_and_everything_heals),
		TEST(a_lost_node_is_unclean_first_and_its_servers_go_down),
		TEST(a_node_can_be_fenced_by_a_person),
		TEST(a_failed_promoted_galera_costs_its_server),
		TEST(an_event_hurries_the_one_before_it),
		TEST(ticks_move_sessions_and_the_date),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
