/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tests that change nothing and the nodes where they run, the agents' answers, and the cluster's record of tests and
 * drills. */

#include <string.h>

#include "actions/jobs/checkup.h"
#include "actions/jobs/drill_record.h"
#include "actions/jobs/job.h"
#include "actions/jobs/state.h"
#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/vec.h"
#include "model/cib.h"
#include "support/plane.h"
#include "support/test.h"

#define RESOURCES \
	"<resources><group id='front'><primitive id='vip' class='ocf' provider='heartbeat' " \
	"type='IPaddr2'/><primitive id='haproxy' class='systemd' type='haproxy'/></group>" \
	"<primitive id='ipmi' class='stonith' type='fence_ipmilan'><instance_attributes id='i'>" \
	"<nvpair id='i1' name='ip' value='10.0.0.9'/><nvpair id='i2' name='passwd' " \
	"value='hunter2'/>" \
	"<nvpair id='i3' name='pcmk_host_list' value='node1'/></instance_attributes></primitive>" \
	"<clone id='galera-clone'><primitive id='galera' class='ocf' provider='heartbeat' " \
	"type='galera'/></clone></resources>"

/* The tests that these words select: "node1 vip, node1 ipmi, …". */
static const char *tests_of(struct plane *p, const char *const *words, size_t count,
			    struct arena *arena)
{
	struct error err;
	struct vec tests = { 0 };
	const char *text = "";
	builder_cib(p->b, RESOURCES);
	struct cluster *cluster = builder_join(p->b, NULL, 0);
	if (!checkup_list(cluster, words, count, arena, &tests, &err))
		text = arena_strdup(arena, err.text);
	const struct checkup_test *items = tests.items;
	for (size_t i = 0; i < tests.count; i++)
		text = arena_printf(arena, "%s%s%s %s", text, i == 0 ? "" : ", ", items[i].node,
				    items[i].resource == NULL ? items[i].why : items[i].resource);
	vec_done(&tests);
	cluster_free(cluster);
	return text;
}

/* A systemd unit has no such test. A constraint keeps a resource off a node for good, and so its test; a standby does not. */
static void a_node_is_tested_with_each_possible_resource(void **state)
{
	static const char *const one[] = { "NODE1", "vip" };
	static const char *const clone[] = { "galera-clone" };
	static const char *const wrong[] = { "node1", "nosuch" };
	struct arena *arena = arena_new();
	struct plane p = plane_new();
	p.nodes[1]->standby = TRI_TRUE;
	builder_ban(p.b, "no-front", "front", "node1");
	assert_string_equal(tests_of(&p, NULL, 0, arena),
			    "node1 ipmi, node1 galera, node2 vip, node2 ipmi, node2 galera, "
			    "node3 vip, node3 ipmi, node3 galera");
	p = plane_new();
	plane_lose(&p, 2);
	assert_non_null(strstr(tests_of(&p, NULL, 0, arena), ", node3 is not online"));
	p = plane_new();
	assert_string_equal(tests_of(&p, one, ARRAY_SIZE(one), arena), "node1 vip");
	p = plane_new();
	assert_string_equal(tests_of(&p, clone, ARRAY_SIZE(clone), arena),
			    "node1 galera, node2 galera, node3 galera");
	p = plane_new();
	assert_non_null(strstr(tests_of(&p, wrong, ARRAY_SIZE(wrong), arena), "nosuch"));
	arena_free(arena);
}

/* The values of the parameters are read on the node: the command has only their names, without Pacemaker's own. */
static void a_device_gets_its_parameters_on_the_node(void **state)
{
	struct error err;
	struct vec tests = { 0 };
	struct arena *arena = arena_new();
	struct plane p = plane_new();
	static const char *const words[] = { "node1", "ipmi" };
	builder_cib(p.b, RESOURCES);
	struct cluster *cluster = builder_join(p.b, NULL, 0);
	assert_true(checkup_list(cluster, words, ARRAY_SIZE(words), arena, &tests, &err));
	const struct checkup_test *test = tests.items;
	static const char *const expected[] = { "holter",  "ipmi", "fence_ipmilan",
						"monitor", "ip",   "passwd" };
	for (size_t i = 0; i < ARRAY_SIZE(expected); i++)
		assert_string_equal(test->argv[3 + i], expected[i]);
	assert_null(test->argv[3 + ARRAY_SIZE(expected)]);
	vec_done(&tests);
	cluster_free(cluster);
	arena_free(arena);
}

static void the_message_of_the_agent_is_found(void **state)
{
	static const struct {
		const char *printed;
		const char *words;
	} cases[] = {
		/* Pacemaker 2.1.5 */
		{ "Operation validate for web-ip (ocf:heartbeat:IPaddr2) returned 6 (not "
		  "configured: [findif] failed)\nDec 22 16:19:05 ERROR: Invalid interface name "
		  "[nosuch0]\nocf-exit-reason:[findif] failed\n",
		  "[findif] failed" },
		{ "Operation validate for db returned 5\nDec 22 16:19:05 ERROR: Setup problem\n",
		  "Setup problem" },
		{ "Unable to connect\n", "Unable to connect" },
		{ "ocf-exit-reason:\33[2Jgone\n", "\xef\xbf\xbd[2Jgone" },
		{ "ocf-exit-reason:", "ocf-exit-reason:" },
		{ "", "" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		char out[256];
		assert_string_equal(
			checkup_text(cases[i].printed, strlen(cases[i].printed), out, sizeof(out)),
			cases[i].words);
	}
}

/* The lines about tests and drills for a cluster with these pairs in its CIB. */
static const char *remembered(const char *pairs, struct arena *arena)
{
	struct vec lines = { 0 };
	struct plane p = plane_new();
	const char *text = "";
	builder_cib(p.b, arena_printf(arena,
				      "<crm_config><cluster_property_set id='" DRILL_RECORD_SET
				      "'>%s</cluster_property_set></crm_config>" RESOURCES,
				      pairs));
	struct cluster *cluster = builder_join(p.b, NULL, 0);
	assert_int_equal(cluster->cib->properties.count, 0);
	drill_record_lines(cluster, BUILDER_NOW_MS, arena, &lines);
	const char *const *items = lines.items;
	for (size_t i = 0; i < lines.count; i++)
		text = arena_printf(arena, "%s%s\n", text, items[i]);
	vec_done(&lines);
	cluster_free(cluster);
	return text;
}

static void a_cluster_stores_the_last_records(void **state)
{
	struct arena *arena = arena_new();
	struct bytes xml = { 0 };
	int64_t hour_ms = 3600000;
	drill_record_write(&xml, DRILL_RECORD_NODE, "node1", BUILDER_NOW_MS - 2 * hour_ms,
			   "web \"for\" <3 s");
	drill_record_write(&xml, DRILL_RECORD_CHECK, "node1", BUILDER_NOW_MS - hour_ms, NULL);
	drill_record_write(&xml, DRILL_RECORD_RESOURCE, "front", BUILDER_NOW_MS - hour_ms, NULL);
	drill_record_write(&xml, DRILL_RECORD_RESOURCE, "gone", BUILDER_NOW_MS - hour_ms, NULL);
	drill_record_write(&xml, DRILL_RECORD_RESOURCE, "b'/><a>", BUILDER_NOW_MS - hour_ms, NULL);
	const char *text = remembered(xml.data, arena);
	assert_non_null(strstr(text, "node1: failover 2h ago (web \"for\" <3 s); check 1h ago\n"));
	assert_non_null(strstr(text, "node2: failover never; check never\n"));
	assert_non_null(strstr(text, "galera-clone: failover never\n"));
	assert_non_null(strstr(text, "front: failover 1h ago\n"));
	assert_null(strstr(text, "gone"));
	bytes_done(&xml);
	arena_free(arena);
}

/* Anybody may have written into the CIB, so only a valid time counts. */
static void an_invalid_time_is_no_record(void **state)
{
	static const char *const values[] = {
		"", "yesterday", "-1", "99999999999999999999", "9999999999999", " 1", "1x"
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(values); i++) {
		struct bytes xml = { 0 };
		job_state_write_pair(&xml, DRILL_RECORD_PREFIX "node-node1", values[i]);
		job_state_write_pair(&xml, DRILL_RECORD_PREFIX "resource-front", values[i]);
		const char *text = remembered(xml.data, arena);
		if (strstr(text, "node1: failover never") == NULL || strstr(text, "front") != NULL)
			fail_msg("'%s' is taken for a time: %s", values[i], text);
		bytes_done(&xml);
	}
	struct bytes xml = { 0 };
	job_state_write_pair(&xml, DRILL_RECORD_PREFIX "node-node1", "1 \33]0;x\7");
	assert_null(strchr(remembered(xml.data, arena), '\33'));
	bytes_done(&xml);
	arena_free(arena);
}

/* A resource has moved if another node serves it alone. */
static void a_resource_on_another_node_has_moved(void **state)
{
	struct arena *arena = arena_new();
	struct plane p = plane_new();
	builder_cib(p.b, RESOURCES);
	struct cluster *cluster = builder_join(p.b, NULL, 0);
	assert_string_equal(drill_record_served(cluster, "node1", arena), "front galera-clone");
	assert_string_equal(drill_record_served(cluster, "node2", arena), "");
	assert_string_equal(
		drill_record_moved(cluster, "front galera-clone nosuch", "node1", arena), "");
	assert_string_equal(
		drill_record_moved(cluster, "front galera-clone nosuch", "node2", arena),
		"front galera-clone");
	cluster_free(cluster);
	arena_free(arena);
}

static void a_drill_takes_nodes_or_one_resource(void **state)
{
	static const struct {
		const char *words[3];
		const char *name;
		/* the value of `name`; without a name: part of the error */
		const char *value;
	} cases[] = {
		{ { "node2", "node1" }, "todo", "node2 node1" },
		{ { "vip" }, "resource", "front" },
		{ { "vip" }, "from", "node1" },
		{ { "vip", "node3" }, "to", "node3" },
		{ { "vip", "node1" }, NULL, "already on node1" },
		{ { "vip", "node9" }, NULL, "node9" },
		{ { "nosuch" }, NULL, "nosuch" },
		{ { NULL }, NULL, "which node or resource?" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct error err = { "" };
		struct plane p = plane_new();
		struct arena *arena = arena_new();
		struct job_values values = { .arena = arena };
		size_t count = 0;
		while (count < 3 && cases[i].words[count] != NULL)
			count++;
		builder_cib(p.b, RESOURCES);
		struct cluster *cluster = builder_join(p.b, NULL, 0);
		const struct job *drill = job_find("drill", NULL, 0, &err);
		bool begun = drill->begin(cluster, cases[i].words, count, &values, &err);
		const char *found = begun ? job_value(&values, cases[i].name) : err.text;
		if (begun != (cases[i].name != NULL) || found == NULL ||
		    strstr(found, cases[i].value) == NULL)
			fail_msg("case %zu: %s", i, found);
		job_values_done(&values);
		cluster_free(cluster);
		arena_free(arena);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_is_tested_with_each_possible_resource),
		cmocka_unit_test(a_device_gets_its_parameters_on_the_node),
		cmocka_unit_test(the_message_of_the_agent_is_found),
		cmocka_unit_test(a_cluster_stores_the_last_records),
		cmocka_unit_test(an_invalid_time_is_no_record),
		cmocka_unit_test(a_resource_on_another_node_has_moved),
		cmocka_unit_test(a_drill_takes_nodes_or_one_resource),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
