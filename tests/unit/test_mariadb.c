/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A MariaDB replica whose SQL thread has stopped passes the agent's monitor: only its server reports the fault. */

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "collectors/collector.h"
#include "model/application.h"
#include "model/cluster.h"
#include "model/node_tools.h"
#include "parsers/node_tools.h"
#include "support/builder.h"
#include "support/io_run.h"
#include "support/recorded.h"
#include "support/test.h"

#define STATUS(running, error) \
	"             Slave_SQL_Running: " running "\n                    Last_Errno: " error "\n"

/* Node "a" is the primary, "b" the replica. */
static struct snapshot *build(void)
{
	struct builder *b = builder_new();
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	clone->promotable = true;
	builder_attribute(b, builder_node(b, "a", "a", PCMK_NODE_MEMBER), "master-db", "100");
	builder_node(b, "b", "b", PCMK_NODE_MEMBER);
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "db", "ocf:heartbeat:mariadb"),
		    PCMK_ROLE_PROMOTED, "a");
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "db", "ocf:heartbeat:mariadb"),
		    PCMK_ROLE_UNPROMOTED, "b");
	builder_cib(b, "<resources><clone id='db-clone'><primitive id='db' class='ocf' "
		       "provider='heartbeat' type='mariadb'><instance_attributes>"
		       "<nvpair name='socket' value='/run/db.sock'/></instance_attributes>"
		       "</primitive></clone><primitive id='unit' class='systemd' type='mariadb'/>"
		       "</resources>");
	return builder_snapshot(b);
}

static void check(const char *node, const char *socket, const char *status,
		  enum application_class class, const char *words)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_TOOLS };
	struct bytes text = { 0 };
	struct error err;
	struct snapshot *snapshot = build();
	bytes_printf(&text, "@holter node %s\n@holter mariadb %s\n%s\n@holter end 0\n", node,
		     socket, status);
	snapshot_add_tools(snapshot, 1);
	snapshot->tools[0] = (struct snapshot_source){
		.name = "this node",
		.kind = "local",
		.section_kind = SECTION_TOOLS,
		.section = collector_parse(collector_for(SECTION_TOOLS), &source, text.data,
					   text.len, NULL, &err),
		.status = { .state = FETCH_OK },
	};
	snapshot->tools[0].section->taken_wall_ms = BUILDER_NOW_MS;
	struct cluster *cluster = recorded_cluster(snapshot);
	const struct application *a = &cluster->applications[0];
	if (a->class != class || strstr(a->text, words) == NULL)
		fail_msg("expected \"%s\", got %s: %s", words, application_class_word(a->class),
			 a->text);
	cluster_free(cluster);
	bytes_done(&text);
}

static void a_replica_is_judged_by_its_sql_thread(UNUSED void **state)
{
	check("b", "/run/db.sock", STATUS("Yes", "0"), APPLICATION_HEALTHY, "b could take over");
	check("b", "/run/db.sock", STATUS("No", "1007"), APPLICATION_UNPROTECTED,
	      "b is not replicating: its SQL thread has stopped on error 1007");
	check("b", "/run/db.sock", STATUS("No", "0"), APPLICATION_UNPROTECTED,
	      "its SQL thread has stopped");
}

static void only_the_server_of_the_replica_counts(UNUSED void **state)
{
	static const char limit[] = "the agent does not detect";
	check("b", "/run/db.sock", "", APPLICATION_BY_DESIGN, limit);
	check("b", "/run/other.sock", STATUS("No", "1007"), APPLICATION_BY_DESIGN, limit);
	check("a", "/run/db.sock", STATUS("No", "0"), APPLICATION_BY_DESIGN, limit);
}

static void only_the_servers_of_the_agent_are_queried(UNUSED void **state)
{
	char sockets[sizeof("/run/db.sock\n")];
	struct snapshot *snapshot = build();
	assert_true(node_tools_are_wanted(snapshot));
	node_tools_list_sockets(snapshot, sockets, sizeof(sockets));
	assert_string_equal(sockets, "/run/db.sock\n");
	node_tools_list_sockets(snapshot, sockets, sizeof(sockets) - 1);
	assert_string_equal(sockets, "");
	cluster_free(recorded_cluster(snapshot));
}

static void damage_never_turns_a_stopped_thread_into_a_running_one(UNUSED void **state)
{
	static const char alphabet[] = "019-: \nN";
	unsigned seed = 63;
	size_t read = 0;
	for (int round = 0; round < 2000; round++) {
		char text[] = STATUS("No", "1007");
		struct mariadb_replica replica = { 0 };
		for (int i = rand_r(&seed) % 4; i > 0; i--)
			text[(size_t)rand_r(&seed) % (sizeof(text) - 1)] =
				alphabet[(size_t)rand_r(&seed) % sizeof(alphabet)];
		if (!node_tools_mariadb_read(text, &replica))
			continue;
		assert_false(replica.applies);
		assert_in_range(replica.error, 0, INT32_MAX);
		read++;
	}
	assert_in_range(read, 400, 1999);
}

/* Shell functions replace the tools, so the script finds none of this host's. */
static void a_stopped_server_is_not_activated_through_its_socket(void **state)
{
	static const struct source source = { .kind = SOURCE_LOCAL,
					      .section = SECTION_TOOLS,
					      .subject = "/run/db.sock\n" };
	struct arena *arena = arena_new();
	struct request requests[COLLECTOR_REQUESTS_MAX] = { 0 };
	assert_int_equal(collector_for(SECTION_TOOLS)->request(&source, arena, requests, NULL), 1);
	for (int is_running = 0; is_running <= 1; is_running++) {
		struct typed_answer answer = { 0 };
		run_script(*state, &answer,
			   arena_printf(arena,
					"id() { echo 0; }; ps() { return %d; }; timeout() { :; }; "
					"set -- '' /run/db.sock; %s",
					!is_running, requests[0].argv[2]));
		assert_int_equal(strstr(answer.data.data, "@holter mariadb") != NULL, is_running);
		typed_answer_done(&answer);
	}
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_replica_is_judged_by_its_sql_thread),
		cmocka_unit_test(only_the_server_of_the_replica_counts),
		cmocka_unit_test(only_the_servers_of_the_agent_are_queried),
		cmocka_unit_test_setup_teardown(
			a_stopped_server_is_not_activated_through_its_socket, io_run_setup,
			io_run_teardown),
		cmocka_unit_test(damage_never_turns_a_stopped_thread_into_a_running_one),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
