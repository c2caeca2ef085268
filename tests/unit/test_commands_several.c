/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Commands on several things at once: those that were marked, and all that has failed. */

#include "base/attr.h"
#include "base/bytes.h"
#include "support/plan.h"
#include "support/test.h"

static void run_primitive(struct builder *b, struct pcmk_resource *parent, const char *id,
			  const char *node)
{
	struct pcmk_resource *r = builder_resource(b, parent, PCMK_PRIMITIVE, id, "ocf:x:y");
	builder_run(b, r, PCMK_ROLE_STARTED, node);
}

/* The group web on node1, a clone on two nodes, the primitives mail and batch on node2. */
static struct builder *three_nodes(void)
{
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER);
	builder_node(b, "node3", "3", PCMK_NODE_MEMBER);
	run_primitive(b, builder_resource(b, NULL, PCMK_GROUP, "web", NULL), "ip", "node1");
	struct pcmk_resource *cache = builder_resource(b, NULL, PCMK_CLONE, "cache-clone", NULL);
	run_primitive(b, cache, "cache", "node1");
	run_primitive(b, cache, "cache", "node2");
	run_primitive(b, NULL, "mail", "node2");
	run_primitive(b, NULL, "batch", "node2");
	builder_cib(b, "<resources><group id=\"web\"><primitive id=\"ip\"/></group>"
		       "<clone id=\"cache-clone\"><primitive id=\"cache\"/></clone>"
		       "<primitive id=\"mail\"/><primitive id=\"batch\"/></resources>");
	return b;
}

/* Only what has failed, and of a member's group all. */
static void what_a_cleanup_checks_anew_is_named(void **state)
{
	static const struct {
		const char *line;
		const char *notes;
	} rows[] = {
		{ "cleanup", "ip will be re-probed on node1, where its start failed\n"
			     "mail will be re-probed on node2, where its monitor failed\n"
			     "mail will be re-probed on node3, where its start failed\n"
			     "a resource will be re-probed on node5, where its monitor failed\n" },
		{ "cleanup mail node3",
		  "mail will be re-probed on node3, where its start failed\n" },
		{ "cleanup ip", "this re-probes all of web\n"
				"ip will be re-probed on node1, where its start failed\n" },
		{ "cleanup batch", "" },
		{ "node-cleanup node2",
		  "mail will be re-probed on node2, where its monitor failed\n" },
		{ "node-cleanup node5",
		  "a resource will be re-probed on node5, where its monitor failed\n" },
	};
	struct builder *b = three_nodes();
	builder_failure(b, "ip", "start", "node1", 7, 1);
	builder_failure(b, "mail", "monitor", "node2", 8, 7);
	builder_failure(b, "mail", "start", "node3", 9, 1);
	builder_node(b, "node4", "4", PCMK_NODE_MEMBER);
	/* Some versions do not say of what. */
	builder_node(b, "node5", "5", PCMK_NODE_MEMBER);
	struct pcmk_failure *nameless = builder_failure(b, "x", "monitor", "node5", 10, 7);
	nameless->resource = nameless->key = NULL;
	struct built built = built_new(b);
	struct error err;
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct bytes notes = { 0 };
		struct plan *plan = plan_words(&built, rows[i].line, &err);
		assert_non_null(plan);
		bytes_append_string(&notes, "");
		for (size_t n = 0; n < plan->notes.count; n++)
			bytes_printf(&notes, "%s\n", plan_note(plan, n));
		assert_string_equal(notes.data, rows[i].notes);
		assert_int_equal(plan->steps.count, 1);
		bytes_done(&notes);
		plan_free(plan);
	}
	struct plan *plan = plan_words(&built, "node-cleanup node2", &err);
	assert_string_equal(plan_step(plan, 0)->argv[1], "--cleanup");
	assert_string_equal(plan_step(plan, 0)->argv[2], "--node=node2");
	assert_null(plan_step(plan, 0)->argv[3]);
	plan_free(plan);
	assert_null(plan_words(&built, "node-cleanup node4", &err));
	assert_string_equal(err.text, "no failures are recorded on node4");
	built_done(&built);
}

/* What is marked is done by one plan, which is as dangerous as its worst part. */
static void several_things_make_one_plan(void **state)
{
	static const char *const targets[] = { "batch", "mail", "web" };
	struct error err;
	struct built built = built_new(three_nodes());
	struct command_input input = {
		.cluster = built.cluster,
		.command = command_find("stop", &err),
		.values = { "batch" },
		.targets = targets,
		.target_count = ARRAY_SIZE(targets),
		.now_ms = BUILDER_NOW_MS,
	};
	struct plan *plan = command_plan(&input, &err);
	assert_non_null(plan);
	assert_int_equal(plan->steps.count, 3);
	assert_int_equal(plan->risk, RISK_STOPS);
	assert_string_equal(plan->summary, "stop batch and 2 more");
	assert_string_equal(plan->target, "batch");
	assert_string_equal(plan_step(plan, 1)->argv[2], "--resource=mail");
	plan_free(plan);

	/* A summary says of all only what holds for each. */
	input.command = command_find("ban", &err);
	input.target_count = 2;
	plan = command_plan(&input, &err);
	assert_string_equal(plan->summary, "ban batch and 1 more from node2");
	plan_free(plan);
	input.target_count = 3;
	plan = command_plan(&input, &err);
	assert_string_equal(plan->summary, "ban batch from node2 and 2 more");
	plan_free(plan);

	/* Instances of one clone are that clone. */
	input.command = command_find("restart", &err);
	input.targets =
		(const char *const[]){ "cache-clone/cache@node1", "cache-clone/cache@node2" };
	input.target_count = 2;
	plan = command_plan(&input, &err);
	assert_non_null(plan);
	assert_int_equal(plan->steps.count, 3);
	assert_string_equal(plan->summary, "restart cache-clone");
	plan_free(plan);

	input.command = command_find("fence", &err);
	input.targets = (const char *const[]){ "node1", "node2" };
	input.target_count = 2;
	assert_null(command_plan(&input, &err));
	assert_string_equal(err.text, "fence accepts only one target");
	built_done(&built);
}

/* After an interruption: what is half done is to be gone on with, too. */
static void of_several_things_those_are_left_that_are_not_done(void **state)
{
	static const char *const targets[] = { "web", "mail", "cache-clone" };
	static const struct {
		size_t steps;
		size_t count;
		const char *first;
	} rows[] = { { 0, 3, "web" },  { 2, 3, "web" },         { 3, 2, "mail" },
		     { 5, 2, "mail" }, { 6, 1, "cache-clone" }, { 8, 1, "cache-clone" },
		     { 9, 0, "web" } };
	struct error err;
	struct built built = built_new(three_nodes());
	const struct command_input input = {
		.cluster = built.cluster,
		.command = command_find("restart", &err),
		.values = { "web" },
		.targets = targets,
		.target_count = ARRAY_SIZE(targets),
		.now_ms = BUILDER_NOW_MS,
	};
	struct plan *plan = command_plan(&input, &err);
	assert_non_null(plan);
	assert_int_equal(plan->steps.count, 9);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		const struct command_input left =
			command_input_left(&input, plan, rows[i].steps, plan->arena);
		assert_int_equal(left.target_count, rows[i].count);
		assert_string_equal(left.values[0], rows[i].first);
	}
	plan_free(plan);
	built_done(&built);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_a_cleanup_checks_anew_is_named),
		cmocka_unit_test(several_things_make_one_plan),
		cmocka_unit_test(of_several_things_those_are_left_that_are_not_done),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
