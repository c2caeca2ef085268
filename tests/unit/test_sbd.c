/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The problems that follow from the output of sbd on the nodes. */

#include <string.h>

#include "base/attr.h"
#include "collectors/collector.h"
#include "diagnosis/rules/problems.h"
#include "model/snapshot.h"
#include "support/builder.h"
#include "support/judge.h"
#include "support/recorded.h"
#include "support/test.h"

#define ON(node, devices)          "@holter node " node "\n@holter sbd-devices " devices "\n"
#define LIST(device, text, status) "@holter sbd-list " device "\n" text "\n@holter end " status "\n"
#define SLOTS(device, oslo2)       LIST(device, "0\toslo1\tclear\t\n1\toslo2\t" oslo2 "\n", "0")
#define LOST(device)               LIST(device, "== disk " device " unreadable!\n", "1")

struct scene {
	struct builder *builder;
	struct pcmk_node *oslo2;
	struct cluster *cluster;
	struct problems *problems;
};

static struct scene scene_new(void)
{
	struct builder *b = builder_new();
	builder_node(b, "oslo1", "1", PCMK_NODE_MEMBER);
	struct pcmk_node *oslo2 = builder_node(b, "oslo2", "2", PCMK_NODE_MEMBER);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "sbd", "stonith:fence_sbd"),
		    PCMK_ROLE_STARTED, "oslo1");
	builder_cib(
		b, "<resources><primitive id='sbd' class='stonith' type='fence_sbd'/></resources>");
	return (struct scene){ .builder = b, .oslo2 = oslo2 };
}

/* `second` may be NULL. */
static void scene_judge(struct scene *scene, const char *first, const char *second)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_TOOLS };
	const char *const outputs[] = { first, second };
	size_t count = second == NULL ? 1 : 2;
	struct snapshot *snapshot = builder_snapshot(scene->builder);
	struct error err;
	snapshot_add_tools(snapshot, count);
	for (size_t i = 0; i < count; i++)
		snapshot->tools[i] = (struct snapshot_source){
			.name = "a node",
			.kind = "ssh",
			.section_kind = SECTION_TOOLS,
			.section = collector_parse(collector_for(SECTION_TOOLS), &source,
						   outputs[i], strlen(outputs[i]), NULL, &err),
			.status = { .state = FETCH_OK },
		};
	scene->cluster = recorded_cluster(snapshot);
	scene->problems = problems_judge(scene->cluster, NULL, BUILDER_NOW_MS, NULL);
}

/* A problem without a code if there is none. */
static struct problem scene_find(const struct scene *scene, enum problem_code id, const char *node)
{
	for (size_t i = 0; i < scene->problems->count; i++) {
		const struct problem *p = &scene->problems->items[i];
		if (p->id == id && strcmp(p->subject, node) == 0)
			return *p;
	}
	return (struct problem){ .id = PROBLEM_NONE, .text = "" };
}

static void scene_done(struct scene *scene)
{
	problems_free(scene->problems);
	cluster_free(scene->cluster);
}

static void a_lost_device_is_named_with_its_node(UNUSED void **state)
{
	struct scene scene = scene_new();
	scene_judge(&scene, ON("oslo1", "/dev/a") SLOTS("/dev/a", "clear\t"),
		    ON("oslo2.example", "/dev/a") LOST("/dev/a"));
	/* oslo2 can neither read a message nor write one. */
	static const char *const nodes[] = { "oslo1", "oslo2" };
	for (size_t i = 0; i < ARRAY_SIZE(nodes); i++) {
		const struct problem p = scene_find(&scene, PROBLEM_NODE_NOT_FENCEABLE, nodes[i]);
		assert_non_null(strstr(p.text, "cannot be fenced: /dev/a cannot be read on oslo2"));
		assert_non_null(strstr(problem_command(&p), "ssh oslo2 journalctl --dmesg"));
		assert_string_equal(problem_otherwise_command(&p), "ssh oslo2 sbd -d /dev/a list");
	}
	scene_done(&scene);
}

static void a_third_node_may_still_reach_the_device(UNUSED void **state)
{
	struct scene scene = scene_new();
	builder_node(scene.builder, "oslo3", "3", PCMK_NODE_MEMBER);
	scene_judge(&scene, ON("oslo1", "/dev/a") LOST("/dev/a"), NULL);
	assert_int_not_equal(scene_find(&scene, PROBLEM_NODE_NOT_FENCEABLE, "oslo1").id,
			     PROBLEM_NONE);
	assert_int_equal(scene_find(&scene, PROBLEM_NODE_NOT_FENCEABLE, "oslo2").id, PROBLEM_NONE);
	scene_done(&scene);
}

/* The time is up before the other two are read. */
static void one_lost_device_of_three_is_no_majority(UNUSED void **state)
{
	struct scene scene = scene_new();
	scene_judge(&scene, ON("oslo1", "/dev/a;/dev/b;/dev/c") LOST("/dev/a"), NULL);
	assert_string_equal(scene_find(&scene, PROBLEM_NODE_NOT_FENCEABLE, "oslo1").text,
			    "oslo1 cannot read SBD device /dev/a");
	assert_int_equal(scene_find(&scene, PROBLEM_NODE_NOT_FENCEABLE, "oslo2").id, PROBLEM_NONE);
	scene_done(&scene);
}

static void assert_no_alarm(const char *output)
{
	struct scene scene = scene_new();
	scene_judge(&scene, output, NULL);
	assert_string_equal(scene_find(&scene, PROBLEM_NODE_NOT_FENCEABLE, "oslo1").text, "");
	assert_string_equal(scene_find(&scene, PROBLEM_NODE_NOT_FENCEABLE, "oslo2").text, "");
	scene_done(&scene);
}

static void a_slow_or_refused_tool_is_no_lost_device(UNUSED void **state)
{
	assert_no_alarm(ON("oslo1", "/dev/a") LIST("/dev/a", "", "124"));
	assert_no_alarm(ON("oslo1", "/dev/a") LIST("/dev/a", "", "137"));
	assert_no_alarm(ON("oslo1", "/dev/a") LIST("/dev/a", "sudo: a password is required", "1"));
	/* The time may be up at any byte. */
	char output[] = ON("oslo1", "/dev/a")
		SLOTS("/dev/a", "clear\t") "@holter sbd-dump /dev/a\nTimeout (watchdog) : "
					   "5\nTimeout (msgwait)  : 10\n\n@holter end 0\n";
	for (size_t len = strlen(output); len > 0; len--) {
		output[len] = '\0';
		assert_no_alarm(output);
	}
}

static const char uncleared[] = ON("oslo1", "/dev/a;/dev/b;/dev/c") SLOTS("/dev/a", "reset\toslo1")
	SLOTS("/dev/b", "clear\t") SLOTS("/dev/c", "off\toslo1");

static void a_slot_is_cleared_on_each_device_with_a_message(UNUSED void **state)
{
	static const char clear[] = "ssh oslo2 sbd -d /dev/a -d /dev/c message oslo2 clear";
	struct scene scene = scene_new();
	scene.oslo2->online = TRI_FALSE;
	scene.oslo2->expected_up = TRI_FALSE;
	scene_judge(&scene, uncleared, NULL);
	const struct problem found = scene_find(&scene, PROBLEM_NODE_OFFLINE, "oslo2");
	assert_string_equal(problem_otherwise_command(&found), clear);
	scene_done(&scene);
}

static void the_slot_of_a_node_that_is_being_fenced_is_left_alone(UNUSED void **state)
{
	for (int unclean = 0; unclean <= 1; unclean++) {
		struct scene scene = scene_new();
		if (unclean == 1)
			scene.oslo2->unclean = TRI_TRUE;
		else
			builder_fencing(scene.builder, "oslo2", "pending");
		scene_judge(&scene, uncleared, NULL);
		const struct problem found =
			scene_find(&scene, PROBLEM_NODE_NOT_FENCEABLE, "oslo2");
		assert_string_equal(problem_command(&found), "stonith_admin --list oslo2");
		scene_done(&scene);
	}
}

/* sbd refuses to start with a message in its slot, and so does Pacemaker. */
static void a_slot_that_is_not_clear_explains_a_stopped_pacemaker(UNUSED void **state)
{
	struct scene scene = { .builder = builder_new() };
	builder_stopped_daemon(scene.builder, "pacemaker", SECTION_PACEMAKER,
			       "cluster is not available");
	scene_judge(&scene, ON("oslo2", "/dev/a") SLOTS("/dev/a", "reset\toslo1"), NULL);
	assert_mentions(scene_find(&scene, PROBLEM_PACEMAKER_NOT_RUNNING_HERE, "").text,
			"SBD slot is not clear");
	assert_string_equal(problem_command(&scene.problems->items[0]),
			    "sbd -d /dev/a message oslo2 clear");
	scene_done(&scene);
}

static void a_working_node_is_not_restarted_after_its_slot_is_cleared(UNUSED void **state)
{
	struct scene scene = scene_new();
	scene_judge(&scene, uncleared, NULL);
	const struct problem p = scene_find(&scene, PROBLEM_NODE_NOT_FENCEABLE, "oslo2");
	assert_mentions(problem_command(&p), "message oslo2 clear");
	assert_null(problem_otherwise_command(&p));
	scene_done(&scene);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_lost_device_is_named_with_its_node),
		cmocka_unit_test(a_third_node_may_still_reach_the_device),
		cmocka_unit_test(one_lost_device_of_three_is_no_majority),
		cmocka_unit_test(a_slow_or_refused_tool_is_no_lost_device),
		cmocka_unit_test(a_slot_is_cleared_on_each_device_with_a_message),
		cmocka_unit_test(the_slot_of_a_node_that_is_being_fenced_is_left_alone),
		cmocka_unit_test(a_slot_that_is_not_clear_explains_a_stopped_pacemaker),
		cmocka_unit_test(a_working_node_is_not_restarted_after_its_slot_is_cleared),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
