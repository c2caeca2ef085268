/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Why a promotable clone has no promoted instance, or too few. */

#include "base/attr.h"
#include "support/judge.h"
#include "support/test.h"

#define AGENT "ocf:pacemaker:Stateful"

static struct pcmk_resource *add_clone(struct builder *b)
{
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE; /* there is no device */
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	clone->promotable = TRI_TRUE;
	return clone;
}

static void the_agent_is_blamed_only_if_it_has_set_no_promotion_score(void **state)
{
	static const struct {
		const char *attribute, *value, *why;
	} rows[] = {
		{ "master-db", "100", NULL },
		{ "master-db:0", "100", NULL },
		{ "master-db", "-INFINITY", "promotion score" },
		{ "master-db2", "100", "promotion score" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_attribute(b, builder_node(b, "node1", "1", PCMK_NODE_MEMBER),
				  rows[i].attribute, rows[i].value);
		builder_run(b, builder_resource(b, add_clone(b), PCMK_PRIMITIVE, "db", AGENT),
			    PCMK_ROLE_UNPROMOTED, "node1");
		struct judged judged = judged_build(b);
		assert_mentions(
			judged_find(&judged, "resource-not-promoted", "db-clone")->statement.why,
			rows[i].why);
		judged_done(&judged);
	}
}

static void a_ban_on_promotion_is_left_alone_if_ending_a_standby_helps(void **state)
{
	struct builder *b = builder_members("node1", NULL);
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	builder_run(b, builder_resource(b, add_clone(b), PCMK_PRIMITIVE, "db", AGENT),
		    PCMK_ROLE_UNPROMOTED, "node1");
	builder_ban(b, "outdated", "db-clone", "node1")->promoted_only = TRI_TRUE;
	struct judged judged = judged_build(b);
	const struct problem *p =
		assert_judged(&judged, PROBLEM_RESOURCE_NOT_PROMOTED, SEVERITY_CRITICAL,
			      "node2 is in standby; constraint outdated");
	assert_mentions(problem_command(p), "crm_standby --delete -N node2");
	judged_done(&judged);
}

static void a_group_counts_as_one_instance_toward_promoted_max(void **state)
{
	static const struct {
		enum pcmk_role second;
		int8_t standby;
		const char *text;
	} rows[] = {
		{ PCMK_ROLE_UNPROMOTED, TRI_FALSE, "1 of 2 instances" },
		{ PCMK_ROLE_UNPROMOTED, TRI_TRUE, NULL },
		{ PCMK_ROLE_PROMOTING, TRI_FALSE, NULL },
		{ PCMK_ROLE_PROMOTED, TRI_FALSE, NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("node1", NULL);
		builder_node(b, "node2", "2", PCMK_NODE_MEMBER)->standby = rows[i].standby;
		struct pcmk_resource *clone = add_clone(b);
		for (size_t n = 0; n < 2; n++) {
			struct pcmk_resource *group =
				builder_resource(b, clone, PCMK_GROUP, "both", NULL);
			const enum pcmk_role role = n == 0 ? PCMK_ROLE_PROMOTED : rows[i].second;
			builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "db", AGENT),
				    role, plane_names[n]);
			builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "log", AGENT),
				    role, plane_names[n]);
		}
		builder_cib(b,
			    "<resources><clone id='db-clone'><meta_attributes id='m'><nvpair "
			    "id='n' name='promoted-max' value='3'/></meta_attributes><group "
			    "id='both'><primitive id='db' class='ocf' provider='pacemaker' "
			    "type='Stateful'/><primitive id='log' class='ocf' provider='pacemaker' "
			    "type='Stateful'/></group></clone></resources>");
		struct judged judged = judged_build(b);
		const struct problem *p = judge_first(&judged, PROBLEM_PROMOTED_TOO_FEW);
		assert_mentions(p == NULL ? NULL : p->text, rows[i].text);
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(the_agent_is_blamed_only_if_it_has_set_no_promotion_score),
		cmocka_unit_test(a_ban_on_promotion_is_left_alone_if_ending_a_standby_helps),
		cmocka_unit_test(a_group_counts_as_one_instance_toward_promoted_max),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
