/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sets and deletes parameters of resources, and checks the refusals. */

#include <stdlib.h>
#include <string.h>

#include "actions/agent_query.h"
#include "support/plan.h"
#include "support/test.h"

static const char configuration[] =
	"<resources><template id='addresses' class='ocf' provider='heartbeat' type='IPaddr2'>"
	"<instance_attributes id='p1'><nvpair id='v1' name='cidr_netmask' value='24'/>"
	"</instance_attributes></template>"
	"<group id='web'><primitive id='ip' template='addresses'><instance_attributes id='p2'>"
	"<nvpair id='v2' name='ip' value='10.0.0.1'/><nvpair id='v3' name='nic' value='eth9'/>"
	"</instance_attributes></primitive></group>"
	"<clone id='sql-clone'><primitive id='sql' class='ocf' provider='x' type='sql'>"
	"<instance_attributes id='p3'><nvpair id='v4' name='password' value='hunter2'/>"
	"<nvpair id='v5' name='port' value='3306'/></instance_attributes></primitive></clone>"
	"<primitive id='mail' class='ocf' provider='x' type='mail'><instance_attributes id='p4'>"
	"<rule id='r1' score='1'><expression id='e1' attribute='#uname' operation='eq' value='n1'/>"
	"</rule><nvpair id='v6' name='queue' value='/srv'/></instance_attributes></primitive>"
	"</resources>";

static struct builder *cluster_with_parameters(void)
{
	struct builder *b = builder_new();
	builder_pacemaker(b);
	builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	struct pcmk_resource *web = builder_resource(b, NULL, PCMK_GROUP, "web", NULL);
	builder_resource(b, web, PCMK_PRIMITIVE, "ip", "ocf:heartbeat:IPaddr2");
	struct pcmk_resource *sql = builder_resource(b, NULL, PCMK_CLONE, "sql-clone", NULL);
	builder_run(b, builder_resource(b, sql, PCMK_PRIMITIVE, "sql", "ocf:x:sql"),
		    PCMK_ROLE_STARTED, "n1");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "mail", "ocf:x:mail");
	builder_cib(b, configuration);
	return b;
}

static void a_parameter_is_set_and_deleted(void **state)
{
	static const struct planned rows[] = {
		{ "set-parameter ip nic eth0", "change nic of ip from eth9 to eth0" },
		{ "set-parameter ip iflabel shop", "set iflabel of ip to shop" },
		{ "set-parameter ip cidr_netmask 16", NULL },
		{ "set-parameter sql-clone port 3307", NULL },
		{ "set-parameter sql-clone notify true",
		  "set notify of sql-clone to true (meta attribute)" },
		{ "set-parameter sql resource-stickiness 100", NULL },
		{ "set-parameter web migration-threshold INFINITY", NULL },
		{ "set-parameter sql clone-max 2", NULL },
		{ "set-parameter sql-clone target-role Stopped", "sql-clone is stopped" },
		{ "set-parameter sql is-managed false", NULL },
		{ "set-parameter mail greeting good\001morning", NULL },
		{ "delete-parameter ip nic", "delete nic of ip (was eth9)" },
		{ "delete-parameter sql password",
		  "the previous value is a secret, which holter does not store" },
	};
	plan_check(cluster_with_parameters(), "commands/parameters.txt", rows, ARRAY_SIZE(rows));
}

static void impossible_parameter_changes_are_refused(void **state)
{
	static const struct plan_refusal rows[] = {
		{ "set-parameter ip nic eth9", "nic of ip is already eth9" },
		{ "set-parameter web nic eth0",
		  "web is a group and has no agent; specify one of its members" },
		{ "set-parameter ip a'b 1", "'a'b' is not a valid parameter name" },
		{ "set-parameter sql password new",
		  "password of sql is a secret, which holter does not show or store; set it with "
		  "another tool" },
		{ "set-parameter mail queue /var", "queue of mail is set by a rule in the CIB" },
		{ "set-parameter ip resource-stickiness high",
		  "resource-stickiness must be an integer or INFINITY, not 'high'" },
		{ "set-parameter ip target-role off",
		  "target-role must be Started, Stopped, Promoted or Unpromoted, not 'off'" },
		{ "set-parameter ip clone-max 2",
		  "clone-max is a clone option, and ip is not cloned" },
		{ "delete-parameter ip gateway", "ip has no parameter gateway" },
		{ "delete-parameter ip cidr_netmask", "ip inherits cidr_netmask from addresses; "
						      "override it with another value instead" },
	};
	plan_check_refused(cluster_with_parameters(), rows, ARRAY_SIZE(rows));
}

static void the_metadata_decides_what_a_name_means(void **state)
{
	static const char *const names[] = { "port", "priority", NULL };
	static const struct agent_parameters listed = { .agent = "ocf:x:sql", .names = names };
	static const struct agent_parameters missing = { .agent = "ocf:x:sql", .error = "gone" };
	static const struct {
		const struct agent_parameters *agent;
		const char *name;
		bool force;
		enum step_change_kind kind; /* CHANGE_OTHER: refused */
		size_t warnings;
		const char *says;
	} rows[] = {
		{ &listed, "port", false, CHANGE_PARAMETER, 0, "" },
		{ &listed, "trace_ra", false, CHANGE_PARAMETER, 0, "" },
		{ &listed, "priority", false, CHANGE_PARAMETER, 0, "use set-meta" },
		{ &listed, "critical", false, CHANGE_META, 0, "" },
		{ &listed, "prot", false, CHANGE_OTHER, 0, "did you mean port?" },
		{ &listed, "resource_stickiness", false, CHANGE_OTHER, 0,
		  "did you mean resource-stickiness?" },
		{ &listed, "banana", false, CHANGE_OTHER, 0,
		  "ocf:x:sql has no parameter banana (" },
		{ &listed, "banana", true, CHANGE_PARAMETER, 0, "" },
		{ &missing, "banana", false, CHANGE_PARAMETER, 1, "unavailable (gone)" },
		{ &missing, "port", false, CHANGE_PARAMETER, 0, "unavailable (gone)" },
		{ &missing, "priority", false, CHANGE_META, 1, "unavailable (gone)" },
	};
	struct built built = built_new(cluster_with_parameters());
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct error err;
		const struct command_input input = { .cluster = built.cluster,
						     .command = command_find("set-parameter", &err),
						     .values = { "sql", rows[i].name, "1" },
						     .force = rows[i].force,
						     .agents = rows[i].agent };
		struct plan *plan = command_plan(&input, &err);
		assert_int_equal(plan == NULL ? CHANGE_OTHER : plan_step(plan, 0)->change.kind,
				 rows[i].kind);
		char *words = plan == NULL ? NULL : plan_words_of(plan);
		assert_non_null(strstr(plan == NULL ? err.text : words, rows[i].says));
		assert_true(plan == NULL || (plan->unread_agent == NULL &&
					     plan->warnings.count == rows[i].warnings));
		free(words);
		plan_free(plan);
	}
	built_done(&built);
}

/* Seeded: metadata that is cut or has a wrong byte gives an error, or no more names than it has. */
static void damaged_metadata_is_no_harm(void **state)
{
	static const char metadata[] =
		"<?xml version='1.0'?><!DOCTYPE resource-agent SYSTEM "
		"'ra-api-1.dtd'><resource-agent name='x'><parameters><parameter "
		"name='ip'/><parameter/><parameter name='nic'/></parameters></resource-agent>";
	struct arena *arena = arena_new();
	struct error err;
	uint32_t seed = 61;
	struct agent_parameters agent = { 0 };
	assert_true(agent_query_parse(metadata, &agent, arena, &err));
	const char *const *names = agent.names;
	assert_string_equal(names[0], "ip");
	assert_string_equal(names[1], "nic");
	assert_null(names[2]);
	for (size_t round = 0; round < 1000; round++) {
		char *text = arena_strdup(arena, metadata);
		seed = seed * 1103515245U + 12345U;
		text[(seed >> 16) % strlen(metadata)] = round % 4 == 0 ? '\0' : (char)(seed >> 8);
		err.text[0] = '\0';
		names = agent_query_parse(text, &agent, arena, &err) ? agent.names : NULL;
		if (names == NULL)
			assert_true(err.text[0] != '\0');
		else
			assert_true(names[0] == NULL || names[1] == NULL || names[2] == NULL);
	}
	arena_free(arena);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_parameter_is_set_and_deleted),
		cmocka_unit_test(the_metadata_decides_what_a_name_means),
		cmocka_unit_test(damaged_metadata_is_no_harm),
		cmocka_unit_test(impossible_parameter_changes_are_refused),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
