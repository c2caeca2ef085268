/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What is set where, and what has no name at all. */

#include <string.h>

#include "base/attr.h"
#include "model/tri.h"
#include "support/plan.h"
#include "support/test.h"

/* Each resource but "own" is told the same by itself and by what is around it. */
static const char configuration[] =
	"<resources><template id=\"idle\" class=\"ocf\" type=\"Dummy\"><meta_attributes id=\"m1\">"
	"<nvpair id=\"n1\" name=\"target-role\" value=\"Stopped\"/></meta_attributes></template>"
	"<group id=\"web\"><meta_attributes id=\"m2\">"
	"<nvpair id=\"n2\" name=\"target-role\" value=\"Stopped\"/></meta_attributes>"
	"<primitive id=\"ip\"><meta_attributes id=\"m3\">"
	"<nvpair id=\"n3\" name=\"target-role\" value=\"Stopped\"/></meta_attributes></primitive>"
	"</group><primitive id=\"mail\" template=\"idle\"><meta_attributes id=\"m4\">"
	"<nvpair id=\"n4\" name=\"is-managed\" value=\"false\"/></meta_attributes></primitive>"
	"<primitive id=\"own\"><meta_attributes id=\"m5\">"
	"<nvpair id=\"n5\" name=\"target-role\" value=\"Stopped\"/></meta_attributes></primitive>"
	"</resources><rsc_defaults><meta_attributes id=\"m6\">"
	"<nvpair id=\"n6\" name=\"is-managed\" value=\"false\"/></meta_attributes></rsc_defaults>";

/* What is said around a thing counts as soon as it says nothing itself. */
static void what_is_said_around_is_contradicted(void **state)
{
	static const struct {
		const char *line;
		const char *word;
		const char *value;
	} rows[] = {
		{ "start ip", "--set-parameter=target-role", "--parameter-value=Started" },
		{ "start mail", "--set-parameter=target-role", "--parameter-value=Started" },
		{ "start own", "--delete-parameter=target-role", NULL },
		{ "manage mail", "--set-parameter=is-managed", "--parameter-value=true" },
	};
	struct builder *b = builder_new();
	builder_pacemaker(b);
	struct pcmk_resource *web = builder_resource(b, NULL, PCMK_GROUP, "web", NULL);
	builder_resource(b, web, PCMK_PRIMITIVE, "ip", "ocf:heartbeat:Dummy");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", "ocf:heartbeat:Dummy")->managed =
		TRI_FALSE;
	builder_resource(b, NULL, PCMK_PRIMITIVE, "own", "ocf:heartbeat:Dummy");
	builder_cib(b, configuration);
	struct built built = built_new(b);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct error err;
		struct plan *plan = plan_words(&built, rows[i].line, &err);
		if (plan == NULL)
			fail_msg("%s: %s", rows[i].line, err.text);
		const char *const *argv = plan_step(plan, 0)->argv;
		assert_string_equal(argv[3], rows[i].word);
		if (rows[i].value == NULL)
			assert_null(argv[4]);
		else
			assert_string_equal(argv[4], rows[i].value);
		plan_free(plan);
	}
	built_done(&built);
}

/* Each member's own value is set and restored separately, and no other one. */
static void members_with_roles_of_their_own_are_restarted(void **state)
{
	static const struct planned lines[] = {
		{ "restart site", "wait for site to stop" },
		{ "restart sql-clone", NULL },
		{ "unmanage site", NULL },
		{ "stop sql-clone", NULL },
	};
	static const char roles[] =
		"<resources><group id='site'><primitive id='address'><meta_attributes id='m1'>"
		"<nvpair id='n1' name='target-role' value='Started'/>"
		"<nvpair id='n2' name='is-managed' value='true'/></meta_attributes></primitive>"
		"<primitive id='server'><meta_attributes id='m2'>"
		"<nvpair id='n3' name='target-role' value='Started'/></meta_attributes>"
		"</primitive></group><clone id='sql-clone'><primitive id='sql'><meta_attributes "
		"id='m3'><nvpair id='n4' name='target-role' value='Unpromoted'/></meta_attributes>"
		"</primitive></clone></resources>";
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	struct pcmk_resource *site = builder_resource(b, NULL, PCMK_GROUP, "site", NULL);
	builder_run(b, builder_resource(b, site, PCMK_PRIMITIVE, "address", "ocf:x:a"),
		    PCMK_ROLE_STARTED, "n1");
	builder_run(b, builder_resource(b, site, PCMK_PRIMITIVE, "server", "ocf:x:s"),
		    PCMK_ROLE_STARTED, "n1");
	struct pcmk_resource *sql = builder_resource(b, NULL, PCMK_CLONE, "sql-clone", NULL);
	builder_run(b, builder_resource(b, sql, PCMK_PRIMITIVE, "sql", "ocf:x:sql"),
		    PCMK_ROLE_UNPROMOTED, "n1");
	builder_cib(b, roles);
	plan_check(b, "commands/wholes.txt", lines, ARRAY_SIZE(lines));
}

/* One unmanaged member does not make the others so: Pacemaker would still act on them. */
static void all_members_have_to_be_unmanaged(void **state)
{
	struct builder *b = builder_new();
	builder_pacemaker(b);
	struct pcmk_resource *site = builder_resource(b, NULL, PCMK_GROUP, "site", NULL);
	builder_resource(b, site, PCMK_PRIMITIVE, "address", "ocf:x:a")->managed = TRI_TRUE;
	builder_resource(b, site, PCMK_PRIMITIVE, "server", "ocf:x:s")->managed = TRI_FALSE;
	struct pcmk_resource *idle = builder_resource(b, NULL, PCMK_GROUP, "idle", NULL);
	builder_resource(b, idle, PCMK_PRIMITIVE, "disk", "ocf:x:d")->managed = TRI_FALSE;
	struct built built = built_new(b);
	struct error err = { "" };
	struct plan *plan = plan_words(&built, "unmanage site", &err);
	if (plan == NULL)
		fail_msg("%s", err.text);
	const struct condition *expected = vec_last(&plan->expected, sizeof(*expected));
	assert_int_equal(expected->kind, CONDITION_MANAGED);
	assert_int_equal(condition_judge(built.cluster, expected), TRI_FALSE);
	plan_free(plan);
	assert_null(plan_words(&built, "unmanage idle", &err));
	assert_string_equal(err.text, "idle is already unmanaged");
	built_done(&built);
}

/* Pacemaker gives all of them names; what an exec: source prints may be anything. */
static void what_has_no_name_is_passed_over(void **state)
{
	static const char *const lines[] = { "stop ip", "standby node1", "cleanup ip",
					     "fail-count reset ip node1" };
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, NULL, "ocf:heartbeat:Dummy"),
		    PCMK_ROLE_STARTED, "node1");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "ip", "ocf:heartbeat:Dummy"),
		    PCMK_ROLE_STARTED, "node1");
	builder_history(b, "ip", NULL, 2, 3);
	builder_history(b, "ip", "node1", 2, 3);
	struct built built = built_new(b);
	for (size_t i = 0; i < ARRAY_SIZE(lines); i++) {
		struct error err;
		struct plan *plan = plan_words(&built, lines[i], &err);
		if (plan == NULL)
			fail_msg("%s: %s", lines[i], err.text);
		assert_int_equal(plan->steps.count, 1);
		plan_free(plan);
	}
	built_done(&built);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(what_is_said_around_is_contradicted),
		cmocka_unit_test(members_with_roles_of_their_own_are_restarted),
		cmocka_unit_test(all_members_have_to_be_unmanaged),
		cmocka_unit_test(what_has_no_name_is_passed_over),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
