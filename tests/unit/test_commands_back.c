/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Taking back what was done. */

#include <stdio.h>
#include <string.h>

#include "actions/commands/back.h"
#include "actions/journal.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "model/tri.h"
#include "support/plan.h"
#include "support/state_directory.h"
#include "support/test.h"

/* node1 is evacuated; lb1 runs there, and with it in standby no more. */
static struct built evacuated(void)
{
	static const char *const instances[] = { "lb1", "lb2" };
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	builder_cib(b, "<nodes><node id=\"1\" uname=\"node1\"/></nodes>");
	for (size_t i = 0; i < ARRAY_SIZE(instances); i++) {
		builder_haproxy(b, instances[i]);
		builder_row(b, HAP_SERVER, "web", "node1", "DRAIN");
	}
	struct built built = built_new(b);
	const struct snapshot *snapshot = built.cluster->snapshot;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		struct snapshot_source *source = &snapshot->sources[i];
		if (source->instance != NULL && strcmp(source->instance, "lb1") == 0)
			source->status.state = FETCH_FAILED;
	}
	return built;
}

static struct builder *one_resource_as(enum pcmk_role role, const char *meta)
{
	char cib[512];
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", "ocf:heartbeat:Dummy"),
		    role, "node1");
	snprintf(cib, sizeof(cib), "<resources><primitive id=\"mail\">%s</primitive></resources>",
		 meta);
	builder_cib(b, cib);
	return b;
}

static struct builder *one_resource(const char *meta)
{
	return one_resource_as(PCMK_ROLE_STARTED, meta);
}

/* The steps of a plan in words, with bars between. */
static void check_steps(const struct plan *plan, const char *wanted)
{
	struct bytes found = { 0 };
	char text[256];
	for (size_t i = 0; i < plan->steps.count; i++) {
		const struct step *step = plan_step(plan, i);
		bytes_printf(&found, "%s%s%s", i == 0 ? "" : "|",
			     plan_step_text(step, text, sizeof(text)),
			     step->go_on ? " or go on" : "");
	}
	assert_string_equal(found.data, wanted);
	bytes_done(&found);
}

static void a_haproxy_that_does_not_answer_keeps_none_waiting(void **state)
{
	static const char *const standby[] = { "crm_attribute", "--delete", NULL };
	static const struct step undo[] = {
		{ .kind = STEP_TOOL, .text = "leave standby", .argv = standby },
		{ .kind = STEP_SOCKET, .text = "a", .instance = "lb1", .line = "a" },
		{ .kind = STEP_SOCKET, .text = "b", .instance = "lb2", .line = "b" },
		{ .kind = STEP_SOCKET, .text = "c", .instance = "lb1", .line = "c" },
	};
	struct built built = evacuated();
	struct error err;
	const struct back back = { .summary = "evacuate node1",
				   .undo = undo,
				   .undo_count = ARRAY_SIZE(undo) };
	struct plan *plan = back_plan(&back, built.cluster, BUILDER_NOW_MS);
	assert_string_equal(plan->summary, "undo \"evacuate node1\"");
	assert_true(back_is(plan));
	check_steps(plan, "leave standby|b (HAProxy lb2) or go on|wait for HAProxy lb1 to respond "
			  "or go on|a (HAProxy lb1) or go on|c (HAProxy lb1) or go on");
	plan_free(plan);
	plan = plan_words(&built, "restore node1", &err);
	assert_non_null(plan);
	check_steps(plan,
		    "take node1 out of standby|wait until node1 is out of standby|set web/node1 to "
		    "ready (HAProxy lb2) or go on|wait for HAProxy lb1 to respond or go "
		    "on|set web/node1 to ready (HAProxy lb1) or go on");
	plan_free(plan);
	built_done(&built);
}

/* Once each: what the rest gives back itself is not given back twice. */
static void what_goes_on_is_taken_back_as_a_whole(void **state)
{
	static const struct step earlier[] = {
		{ .kind = STEP_SOCKET,
		  .text = "web/node1 has its earlier state again",
		  .instance = "lb2",
		  .line = "set server web/node1 state drain" },
		{ .kind = STEP_SOCKET, .text = "x", .instance = "lb2", .line = "x" },
	};
	const char *reason;
	size_t count;
	struct built built = evacuated();
	struct error err;
	struct plan *plan = plan_words(&built, "restore node1", &err);
	plan->earlier = earlier;
	plan->earlier_count = ARRAY_SIZE(earlier);
	const struct step *undo = plan_undo(plan, 1, plan->arena, &count, &reason);
	assert_int_equal(count, 3);
	assert_string_equal(undo[0].argv[0], "crm_attribute");
	assert_string_equal(undo[2].text, "x");
	plan_undo(plan, plan->steps.count, plan->arena, &count, &reason);
	assert_int_equal(count, 4);
	plan_free(plan);
	built_done(&built);
}

/* What keeps it stopped is taken back until the restart has done so itself; who goes on with it does the rest. */
static void a_restart_leaves_nothing_stopped(void **state)
{
	const char *reason;
	size_t count;
	struct error err;
	struct arena *arena = arena_new();
	struct built built = built_new(one_resource(""));
	struct plan *plan = plan_words(&built, "restart mail", &err);
	check_steps(plan, "stop mail|wait for mail to stop or go on|allow mail to run again");
	const struct step *undo = plan_undo(plan, 2, arena, &count, &reason);
	assert_int_equal(count, 1);
	assert_string_equal(undo->argv[3], "--delete-parameter=target-role");
	assert_null(plan_undo(plan, 3, arena, &count, &reason));
	assert_string_equal(reason, "a restart cannot be undone");

	const char *words[] = { "mail" };
	struct command_input input = { .cluster = built.cluster,
				       .earlier = undo,
				       .earlier_count = 1 };
	assert_true(command_read(command_find("restart", &err), words, 1, &input, &err));
	assert_null(command_plan(&input, &err));
	assert_string_equal(err.text, "mail is no longer disabled; nothing left to do");
	struct built stopped = built_new(
		one_resource("<meta_attributes id=\"m\"><nvpair id=\"r\" name=\"target-role\" "
			     "value=\"Stopped\"/></meta_attributes>"));
	input.cluster = stopped.cluster;
	struct plan *rest = command_plan(&input, &err);
	assert_non_null(rest);
	check_steps(rest, "wait for mail to stop or go on|remove target-role from mail");
	assert_non_null(plan_undo(rest, 1, arena, &count, &reason));
	assert_null(plan_undo(rest, 2, arena, &count, &reason));
	plan_free(rest);
	plan_free(plan);
	built_done(&stopped);
	built_done(&built);
	arena_free(arena);
}

static struct built guest_as(int8_t managed)
{
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	struct pcmk_node *guest = builder_node(b, "guest", "guest", PCMK_NODE_REMOTE);
	guest->container = "vm";
	guest->resources_running = 1;
	struct pcmk_resource *vm =
		builder_resource(b, NULL, PCMK_PRIMITIVE, "vm", "ocf:heartbeat:VirtualDomain");
	builder_run(b, vm, PCMK_ROLE_STARTED, "node1");
	vm->managed = managed;
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "guest", "ocf:pacemaker:remote"),
		    PCMK_ROLE_STARTED, "node1");
	builder_cib(b, managed == TRI_TRUE
			       ? "<resources><primitive id='vm'/></resources>"
			       : "<resources><primitive id='vm'><meta_attributes id='m'><nvpair "
				 "id='i' name='is-managed' "
				 "value='false'/></meta_attributes></primitive></resources>");
	return built_new(b);
}

static void check_ends_shield(const struct plan *plan)
{
	static const char manage[] = "--delete-parameter=is-managed";
	const char *reason;
	size_t count;
	for (size_t begun = 1; begun < plan->steps.count; begun++) {
		const struct step *undo = plan_undo(plan, begun, plan->arena, &count, &reason);
		assert_int_equal(count, 1);
		assert_string_equal(undo->argv[3], manage);
	}
	assert_string_equal(plan_step(plan, plan->steps.count - 1)->argv[3], manage);
	assert_null(plan_undo(plan, plan->steps.count, plan->arena, &count, &reason));
	assert_string_equal(reason, "deleted history cannot be restored");
}

static void an_interrupted_refresh_leaves_nothing_unmanaged(void **state)
{
	const char *words[] = { "guest" };
	const char *reason;
	struct error err;
	struct built before = guest_as(TRI_TRUE);
	struct built after = guest_as(TRI_FALSE);
	struct plan *plan = plan_words(&before, "refresh guest", &err);
	check_ends_shield(plan);
	struct command_input input = { .cluster = after.cluster };
	input.earlier = plan_undo(plan, 2, plan->arena, &input.earlier_count, &reason);
	assert_true(command_read(plan->command, words, 1, &input, &err));
	struct plan *rest = command_plan(&input, &err);
	assert_int_equal(rest->steps.count, plan->steps.count);
	check_ends_shield(rest);
	plan_free(rest);
	plan_free(plan);
	built_done(&after);
	built_done(&before);
}

static void a_repeated_refresh_manages_only_what_it_left_unmanaged(void **state)
{
	const char *words[] = { "guest" };
	struct error err;
	bool busy;
	struct built before = guest_as(TRI_TRUE);
	struct built after = guest_as(TRI_FALSE);
	struct plan *plan = plan_words(&before, "refresh guest", &err);
	struct journal_entry entry = { .id = 1, .summary = "x", .command = "refresh guest" };
	entry.undo = plan_undo(plan, 2, plan->arena, &entry.undo_count, &entry.undo_reason);
	entry.input.cluster = after.cluster;
	assert_true(command_read(plan->command, words, 1, &entry.input, &err));
	for (entry.state = 0; entry.state < JOURNAL_STATE_COUNT; entry.state++) {
		assert_true(journal_write("lab", &entry, &busy, &err));
		struct plan *again = journal_plan(&entry.input, "lab", &err);
		if (entry.state == JOURNAL_BEGUN || entry.state == JOURNAL_STOPPED)
			check_ends_shield(again);
		else
			assert_int_equal(again->steps.count, 1);
		plan_free(again);
	}

	/* The operator has taken over since. */
	entry.state = JOURNAL_BEGUN;
	assert_true(journal_write("lab", &entry, &busy, &err));
	struct plan *unmanage = plan_words(&before, "unmanage vm", &err);
	struct journal_entry later = {
		.id = 2, .state = JOURNAL_DONE, .summary = "x", .command = "unmanage vm"
	};
	later.undo = plan_undo(unmanage, 1, plan->arena, &later.undo_count, &later.undo_reason);
	assert_true(journal_write("lab", &later, &busy, &err));
	struct plan *plain = journal_plan(&entry.input, "lab", &err);
	assert_int_equal(plain->steps.count, 1);
	plan_free(plain);
	plan_free(unmanage);
	plan_free(plan);
	built_done(&after);
	built_done(&before);
}

static void a_refresh_waits_only_for_an_operation_that_can_end(void **state)
{
	for (size_t is_online = 0; is_online < 2; is_online++) {
		struct error err;
		struct builder *b = builder_new();
		builder_pacemaker(b);
		builder_node(b, "node1", "1", PCMK_NODE_MEMBER)->online = tri_of(is_online);
		builder_run(
			b, builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", "ocf:heartbeat:Dummy"),
			PCMK_ROLE_STOPPING, "node1");
		builder_cib(b, "<resources><primitive id='mail'><operations>"
			       "<op id='o' name='stop' interval='0' timeout='90s'/>"
			       "</operations></primitive></resources>");
		struct built built = built_new(b);
		struct plan *plan = plan_words(&built, "refresh mail", &err);
		assert_int_equal(plan->steps.count, 1 + is_online);
		assert_int_equal(plan_step(plan, 0)->go_on, is_online);
		assert_int_equal(plan_step(plan, 0)->limit_ms, is_online ? 4 * 90000 : 0);
		plan_free(plan);
		built_done(&built);
	}
}

static void who_did_it_and_what_was_changed_since_is_told(void **state)
{
	static const char *const standby[] = { "crm_attribute", "--node=node1", "--name=standby",
					       "--update=on", NULL };
	static const struct step undo[] = {
		{ .kind = STEP_TOOL,
		  .text = "standby",
		  .argv = standby,
		  .change = { .kind = CHANGE_NODE_ATTRIBUTE,
			      .entity = "node1",
			      .name = "standby",
			      .value = "on" } },
	};
	static const struct condition left[] = {
		{ .kind = CONDITION_STANDBY, .name = "node1" },
		{ .kind = CONDITION_STANDBY, .name = "node1", .wanted = true },
	};
	const struct back back = {
		.summary = "restore node1",
		.target = "node1",
		.user = "ann",
		.done_ms = BUILDER_NOW_MS - 300000,
		.undo = undo,
		.undo_count = 1,
		.left = left,
		.left_count = ARRAY_SIZE(left),
	};
	struct built built = evacuated();
	struct plan *plan = back_plan(&back, built.cluster, BUILDER_NOW_MS);
	const char *const *warnings = plan->warnings.items;
	assert_int_equal(plan->risk, RISK_STOPS);
	assert_string_equal(plan->target, "node1");
	assert_non_null(strstr(plan_note(plan, 0), "originally run by ann at 20"));
	assert_non_null(strstr(plan_note(plan, 0), " (5m ago)"));
	assert_int_equal(plan->warnings.count, 1);
	assert_string_equal(warnings[0], "this has been changed since: expected that node1 is not "
					 "in standby, but node1 is in standby");
	plan_free(plan);
	built_done(&built);
}

/* The undo is a move as well: its constraint is removed only when the resource is there. */
static void a_move_is_taken_back_by_another(void **state)
{
	static const char *const move[] = { "crm_resource", "--move", "--resource=mail",
					    "--node=node2", NULL };
	static const char *const clear[] = { "cibadmin", "--delete", "x", NULL };
	static const struct step undo[] = {
		{ .kind = STEP_TOOL,
		  .text = "move mail back to node2",
		  .argv = move,
		  .change = { .kind = CHANGE_PREFER,
			      .entity = "mail",
			      .name = "cli-prefer-mail",
			      .value = "node2" } },
		{ .kind = STEP_TOOL,
		  .text = "remove constraint cli-prefer-mail",
		  .argv = clear,
		  .change = { .kind = CHANGE_UNCONSTRAIN, .name = "cli-prefer-mail" } },
	};
	const struct back back = { .summary = "move mail to node1", .undo = undo, .undo_count = 2 };
	struct built built = built_new(one_resource(""));
	struct plan *plan = back_plan(&back, built.cluster, BUILDER_NOW_MS);
	check_steps(plan, "move mail back to node2|wait until mail is running on node2|"
			  "remove constraint cli-prefer-mail");
	assert_int_equal(plan->risk, RISK_STOPS);
	assert_string_equal(plan_step(plan, 2)->stay[0], "mail");
	plan_free(plan);
	built_done(&built);
}

/* crm_resource refuses to move a resource to the node where it is: only the constraint is left to remove. */
static void a_resource_that_is_back_already_is_not_moved(void **state)
{
	static const char *const move[] = { "crm_resource", "--move", "--resource=mail",
					    "--node=node1", NULL };
	static const char *const clear[] = { "cibadmin", "--delete", "x", NULL };
	static const struct step undo[] = {
		{ .kind = STEP_TOOL,
		  .text = "move mail back to node1",
		  .argv = move,
		  .change = { .kind = CHANGE_PREFER,
			      .entity = "mail",
			      .name = "cli-prefer-mail",
			      .value = "node1" } },
		{ .kind = STEP_TOOL,
		  .text = "remove constraint cli-prefer-mail",
		  .argv = clear,
		  .change = { .kind = CHANGE_UNCONSTRAIN, .name = "cli-prefer-mail" } },
	};
	const struct back back = { .summary = "move mail to node2", .undo = undo, .undo_count = 2 };
	static const enum pcmk_role roles[] = { PCMK_ROLE_STARTED, PCMK_ROLE_STARTING };
	for (size_t i = 0; i < ARRAY_SIZE(roles); i++) {
		struct built built = built_new(one_resource_as(roles[i], ""));
		struct plan *plan = back_plan(&back, built.cluster, BUILDER_NOW_MS);
		check_steps(
			plan,
			"wait until mail is running on node1|remove constraint cli-prefer-mail");
		assert_string_equal(plan_note(plan, 0), "mail is already back on node1");
		plan_free(plan);
		built_done(&built);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_haproxy_that_does_not_answer_keeps_none_waiting),
		cmocka_unit_test(what_goes_on_is_taken_back_as_a_whole),
		cmocka_unit_test(a_restart_leaves_nothing_stopped),
		cmocka_unit_test(an_interrupted_refresh_leaves_nothing_unmanaged),
		cmocka_unit_test_setup_teardown(
			a_repeated_refresh_manages_only_what_it_left_unmanaged,
			state_directory_make, state_directory_remove),
		cmocka_unit_test(a_refresh_waits_only_for_an_operation_that_can_end),
		cmocka_unit_test(who_did_it_and_what_was_changed_since_is_told),
		cmocka_unit_test(a_move_is_taken_back_by_another),
		cmocka_unit_test(a_resource_that_is_back_already_is_not_moved),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
