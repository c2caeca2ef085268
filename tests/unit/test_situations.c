/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Judging what a real cluster said in each situation of tests/fixtures/lab: read by the collectors, joined,
 * judged. The problems that nothing explains are what a person is told first; they are compared whole. */

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/map.h"
#include "diagnosis/rules/problems.h"
#include "model/join/join.h"
#include "support/fixture.h"
#include "support/next_steps.h"
#include "support/plane.h"
#include "support/recorded.h"
#include "support/test.h"

static const char *path_of(char *buffer, size_t size, const char *situation, const char *file)
{
	snprintf(buffer, size, "lab/%s/%s", situation, file);
	return buffer;
}

/* Joins a situation; `status` and `said` are of its tools where they could not read the cluster. */
static struct cluster *read_situation(const char *situation, const char *document, int status,
				      const char *said)
{
	char paths[4][256];
	struct recorded files[] = {
		{ .kind = SECTION_PACEMAKER,
		  .path = path_of(paths[0], sizeof(paths[0]), situation, document),
		  .exit_status = status },
		{ .kind = SECTION_COROSYNC,
		  .path = path_of(paths[1], sizeof(paths[1]), situation, "corosync.txt") },
		{ .kind = SECTION_HAPROXY,
		  .path = path_of(paths[2], sizeof(paths[2]), situation, "haproxy.txt") },
	};
	if (said != NULL) {
		files[1].exit_status = 1;
		files[1].stderr_path = path_of(paths[3], sizeof(paths[3]), situation, said);
	}
	struct snapshot *snapshot =
		recorded_snapshot(files, fixture_exists(files[2].path) ? ARRAY_SIZE(files) : 2);
	path_of(paths[3], sizeof(paths[3]), situation, "cib.xml");
	if (fixture_exists(paths[3]))
		recorded_cib(snapshot, paths[3]);
	return recorded_cluster(snapshot);
}

/* One line for each problem that nothing explains. Whether a node has told its feature set yet depends on
 * how long before the recording it had joined. */
static void top_lines(const struct problems *problems, struct bytes *lines)
{
	bytes_append_string(lines, "");
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		bool passing =
			p->severity == SEVERITY_INFO && strcmp(p->code, "feature-set-mixed") == 0;
		if (p->cause == PROBLEM_NO_CAUSE && !passing)
			bytes_printf(lines, "%s %s:%s\n", severity_name(p->severity), p->code,
				     p->subject);
	}
}

static void assert_top(const char *situation, const char *document, const char *expected)
{
	struct cluster *cluster = read_situation(situation, document, 0, NULL);
	struct problems *problems = problems_judge(cluster, NULL, RECORDED_NOW_MS, NULL);
	struct bytes lines = { 0 };
	assert_next_steps(cluster, problems);
	top_lines(problems, &lines);
	if (strcmp(lines.data, expected) != 0)
		print_message("%s/%s\n", situation, document);
	assert_string_equal(lines.data, expected);
	bytes_done(&lines);
	problems_free(problems);
	cluster_free(cluster);
}

static void each_situation_is_told_in_few_words(void **state)
{
	static const struct {
		const char *situation;
		const char *expected;
	} cases[] = {
		{ "healthy", "" },
		{ "fence-history", "" },
		{ "operation-pending", "" },
		{ "pacemaker-starting", "warning cluster-starting:\n" },
		{ "node-joining", "info node-pending:node3\n" },
		{ "node-standby", "warning node-standby:node2\n" },
		{ "node-maintenance", "warning node-maintenance:node3\n" },
		{ "node-offline", "warning node-offline:node3\n" },
		{ "node-unclean", "critical node-unclean:node3\n" },
		{ "fencing-failed", "critical node-unclean:node3\n" },
		{ "maintenance-mode", "warning maintenance-mode:\n" },
		{ "unmanaged", "warning resource-unmanaged:mail\n" },
		{ "disabled", "warning target-role-stopped:mail\n" },
		{ "ban", "warning leftover-constraint:cli-ban-database-clone-on-node1\n"
			 "warning leftover-constraint:cli-ban-batch-on-node3\n" },
		{ "ticket", "warning ticket-not-granted:near\nwarning ticket-not-granted:far\n" },
		{ "failed-monitor", "warning failed-action-old:batch@node3\n" },
		{ "failed-blocked", "critical resource-failed:batch\n" },
		{ "failed-start", "critical resource-stopped:batch\n" },
		{ "orphan", "warning resource-orphaned:mail\n" },
		{ "http-down", "warning node-servers-down:node2\n" },
		{ "http-all-down", "critical backend-down:web\ncritical backend-down:api\n"
				   "critical backend-down:database\n" },
		{ "server-drain-maint", "info server-maint:api/node3\n"
					"info server-drain:web/node2\n" },
		{ "link-down", "warning link-down:node2/link1\n" },
		{ "no-quorum", "critical no-quorum:\n" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_top(cases[i].situation, "crm_mon.xml", cases[i].expected);
}

static void both_forms_of_the_document_are_judged_alike(void **state)
{
	/* Situations that do not pass while they are read. */
	static const char *const lasting[] = { "healthy",          "node-standby", "node-offline",
					       "maintenance-mode", "disabled",     "ban",
					       "ticket",           "failed-start", "orphan",
					       "http-all-down" };
	for (size_t i = 0; i < ARRAY_SIZE(lasting); i++) {
		struct cluster *cluster = read_situation(lasting[i], "crm_mon.xml", 0, NULL);
		struct problems *problems = problems_judge(cluster, NULL, RECORDED_NOW_MS, NULL);
		struct bytes lines = { 0 };
		top_lines(problems, &lines);
		assert_top(lasting[i], "crm_mon-legacy.xml", lines.data);
		bytes_done(&lines);
		problems_free(problems);
		cluster_free(cluster);
	}
}

static const struct problem *find(const struct problems *problems, const char *code,
				  const char *subject)
{
	for (size_t i = 0; i < problems->count; i++) {
		const struct problem *p = &problems->items[i];
		if (strcmp(p->code, code) == 0 && strcmp(p->subject, subject) == 0)
			return p;
	}
	fail_msg("no problem %s:%s", code, subject);
	return NULL;
}

static void nodes_are_one_in_all_three_layers(void **state)
{
	struct cluster *cluster = read_situation("healthy", "crm_mon.xml", 0, NULL);
	assert_int_equal(cluster->node_count, 3);
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		assert_non_null(node->pcmk);
		assert_non_null(node->coro);
		assert_int_equal(node->server_count, 4); /* web, api, database, static */
		assert_int_equal(node->servers_no_check, 1);
	}
	assert_int_equal(cluster->counts.resources.instances, 11);
	assert_int_equal(cluster->counts.resources.running, 11);
	assert_int_equal(cluster->counts.resources.promoted, 1);
	assert_int_equal(cluster->counts.nodes.online, 3);

	/* The backend named like a clone without its decoration is served by it. */
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *s = &cluster->services[i];
		if (strcmp(s->backend, "database") != 0)
			continue;
		assert_true(s->resource != CLUSTER_NONE);
		assert_string_equal(cluster->resources[s->resource].pcmk->id, "database-clone");
		assert_int_equal(s->servers_total, 3);
		assert_int_equal(s->node_count, 3);
	}
	cluster_free(cluster);
}

static void all_backends_that_people_miss_are_named(void **state)
{
	struct cluster *cluster = read_situation("http-all-down", "crm_mon.xml", 0, NULL);
	struct problems *problems = problems_judge(cluster, NULL, RECORDED_NOW_MS, NULL);
	assert_string_equal(
		problems->users,
		"web, api and database are probably unavailable: the servers are failing their "
		"health checks; 2 other HAProxy instances not monitored");
	problems_free(problems);
	cluster_free(cluster);
}

/* The backend "static" has no checks. */
static void a_service_without_checks_is_not_said_to_be_up(void **state)
{
	struct cluster *cluster = read_situation("maintenance-mode", "crm_mon.xml", 0, NULL);
	struct problems *problems = problems_judge(cluster, NULL, RECORDED_NOW_MS, NULL);
	assert_string_equal(problems->users,
			    "web, api and database are up; service static has no health check");
	problems_free(problems);
	cluster_free(cluster);
}

static void failed_start_has_its_failures_and_bans_below(void **state)
{
	struct cluster *cluster = read_situation("failed-start", "crm_mon.xml", 0, NULL);
	struct problems *problems = problems_judge(cluster, NULL, RECORDED_NOW_MS, NULL);
	static const char *const subjects[] = { "batch@node1", "batch@node2", "batch@node3" };
	for (size_t i = 0; i < ARRAY_SIZE(subjects); i++) {
		const struct problem *action = find(problems, "failed-action", subjects[i]);
		assert_string_equal(problems->items[action->cause].code, "resource-stopped");
		const struct problem *ban = find(problems, "fail-count-ban", subjects[i]);
		assert_ptr_equal(&problems->items[ban->cause], action);
	}
	const struct problem *stopped = find(problems, "resource-stopped", "batch");
	/* Its agent gave no reason, and has written one. */
	assert_string_equal(problem_command(stopped),
			    "ssh node3 \"grep -e '(batch)' -e 'batch_start_0[[@ ]' "
			    "/var/log/pacemaker/pacemaker.log\"");
	assert_string_equal(PROBLEM_OTHERWISE(stopped), "fix what makes batch fail, then");
	assert_string_equal(problem_otherwise_command(stopped), "crm_resource --cleanup -r batch");
	problems_free(problems);
	cluster_free(cluster);
}

static void stopped_daemons_are_told_by_name(void **state)
{
	struct cluster *cluster = read_situation("corosync-not-running", "crm_mon.xml", 102,
						 "corosync-quorumtool-s.txt.err");
	struct problems *problems = problems_judge(cluster, NULL, RECORDED_NOW_MS, NULL);
	find(problems, "cluster-unreachable", "");
	find(problems, "corosync-down", "");
	find(problems, "pacemaker-not-running-here", "");
	assert_int_equal(problems->verdict, SEVERITY_CRITICAL);
	problems_free(problems);
	cluster_free(cluster);

	cluster = read_situation("pacemaker-not-running", "crm_mon.xml", 102, NULL);
	problems = problems_judge(cluster, NULL, RECORDED_NOW_MS, NULL);
	assert_int_equal(problems->count, 1);
	find(problems, "pacemaker-not-running-here", "");
	assert_int_equal(cluster->node_count, 3); /* corosync's */
	problems_free(problems);
	cluster_free(cluster);
}

/* Whatever a document holds: each row has a key of its own, and the list is well formed. */
static void judge_document(const char *path)
{
	const struct recorded file = { .kind = SECTION_PACEMAKER, .path = path };
	struct snapshot *snapshot = recorded_snapshot(&file, 1);
	struct cluster *cluster = join_cluster_build(snapshot, NULL, 0);
	struct problems *problems = problems_judge(cluster, NULL, RECORDED_NOW_MS, NULL);
	struct map keys = { 0 };
	for (size_t i = 0; i < cluster->resource_count; i++) {
		if (!map_add(&keys, cluster->resources[i].key, i))
			fail_msg("%s: two rows have the key %s", path, cluster->resources[i].key);
	}
	assert_well_formed(problems);
	bool fine = problems->count == 0 || problems->items[0].severity == SEVERITY_INFO;
	assert_int_equal(problems->verdict == SEVERITY_OK, fine);
	map_done(&keys);
	problems_free(problems);
	cluster_free(cluster);
	snapshot_unref(snapshot);
}

static void each_document_has_unique_keys_and_a_well_formed_list(void **state)
{
	char pattern[4096];
	size_t skip = (size_t)snprintf(pattern, sizeof(pattern), "%s/tests/fixtures/",
				       getenv("HOLTER_SRCDIR"));
	size_t seen = 0;
	static const char *const patterns[] = { "pacemaker/*.xml", "pacemaker/by-hand/*.xml",
						"lab/*/crm_mon*.xml" };
	for (size_t i = 0; i < ARRAY_SIZE(patterns); i++) {
		glob_t found;
		snprintf(pattern + skip, sizeof(pattern) - skip, "%s", patterns[i]);
		assert_int_equal(glob(pattern, 0, NULL, &found), 0);
		for (size_t f = 0; f < found.gl_pathc; f++) {
			judge_document(found.gl_pathv[f] + skip);
			seen++;
		}
		globfree(&found);
	}
	assert_true(seen > 60);
}

static void the_configuration_joins_the_layers(void **state)
{
	struct cluster *c = read_situation("healthy", "crm_mon.xml", 0, NULL);
	assert_non_null(c->cib);
	assert_int_equal(c->vip_count, 1);
	assert_string_equal(c->vips[0].address, "10.77.0.100");
	assert_string_equal(c->nodes[c->vips[0].node].name, "node2");
	assert_int_equal(c->instance_count, 1);
	assert_string_equal(c->nodes[c->instances[0].node].name, "node1");
	assert_string_equal(c->resources[c->instances[0].resource].key,
			    "haproxy-clone/haproxy@node1");
	assert_int_equal(c->unjoined.servers, 0);
	/* Which Pacemaker does not run: "web" has but the name of a group. */
	assert_int_equal(c->unjoined.services, 3);
	for (size_t i = 0; i < c->resource_count; i++)
		assert_non_null(c->resources[i].cib);
	cluster_free(c);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_situation_is_told_in_few_words),
		cmocka_unit_test(both_forms_of_the_document_are_judged_alike),
		cmocka_unit_test(nodes_are_one_in_all_three_layers),
		cmocka_unit_test(all_backends_that_people_miss_are_named),
		cmocka_unit_test(a_service_without_checks_is_not_said_to_be_up),
		cmocka_unit_test(failed_start_has_its_failures_and_bans_below),
		cmocka_unit_test(the_configuration_joins_the_layers),
		cmocka_unit_test(stopped_daemons_are_told_by_name),
		cmocka_unit_test(each_document_has_unique_keys_and_a_well_formed_list),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
