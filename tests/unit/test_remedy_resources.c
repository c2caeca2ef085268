/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps for Pacemaker's resources and file systems, and which of them may run unattended. */

#include "base/arena.h"
#include "base/attr.h"
#include "model/mounts/mounts.h"
#include "model/tri.h"
#include "model/units/services.h"
#include "support/plane.h"
#include "support/recorded.h"
#include "support/remedies.h"
#include "support/test.h"

#define LOOK    STEP_LOOK(NULL, "journalctl", "-u", "pacemaker")
#define CLEANUP advice_for_resource(remedies_arena(), DO_CLEANUP, "vip", "node1")

static struct problem about_vip(enum problem_code id)
{
	return (struct problem){ .id = id,
				 .severity = SEVERITY_WARNING,
				 .about = { ENTITY_RESOURCE, "vip", .node = "node1" } };
}

static struct problem with_cleanup(enum problem_code id)
{
	struct problem problem = about_vip(id);
	problem.advice.first = LOOK;
	problem.advice.then = STEP_AFTER("fix the cause", CLEANUP);
	return problem;
}

static void assert_plane(const struct plane *p, struct problem problem, const char *expected)
{
	struct cluster *cluster = builder_join(p->b, NULL, 0);
	assert_remedy(cluster, problem, expected);
	cluster_free(cluster);
}

static void a_failure_is_fixed_before_its_cleanup_and_retried_if_it_has_no_reason(void **state)
{
	static const enum problem_code ids[] = { PROBLEM_RESOURCE_FAILED, PROBLEM_FAIL_COUNT_BAN,
						 PROBLEM_RESOURCE_STOPPED };
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	for (size_t i = 0; i < ARRAY_SIZE(ids); i++) {
		struct problem problem = with_cleanup(ids[i]);
		assert_remedy(cluster, problem,
			      "inspect; fix-file vip on node1; cleanup vip node1");
		problem.lacks_reason = true;
		problem.advice.then =
			advice_if(remedies_arena(), "once you know the cause", CLEANUP);
		assert_remedy(cluster, problem,
			      "cleanup vip node1 (unattended); other vip; cleanup vip node1");
	}
	cluster_free(cluster);
}

static void a_cleanup_that_repeats_a_failed_stop_is_not_unattended(void **state)
{
	static const struct {
		const char *resource, *task, *expected;
	} rows[] = {
		{ "vip", "stop", "cleanup vip node1 (stops)" },
		{ "vip", "demote", "cleanup vip node1 (stops)" },
		{ "vip", "start", "cleanup vip node1 (unattended)" },
		{ "haproxy", "stop", "cleanup vip node1 (unattended)" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		builder_failure(p.b, rows[i].resource, rows[i].task, "node1", 7, 1);
		assert_plane(&p, with_cleanup(PROBLEM_RESOURCE_FAILED), rows[i].expected);
	}
}

static void a_cleanup_is_not_unattended_while_nobody_knows_what_runs_where(void **state)
{
	static const struct {
		enum problem_code root;
		const char *expected;
	} rows[] = {
		{ PROBLEM_RESOURCE_BLOCKED, "cleanup vip node1 (stops)" },
		{ PROBLEM_RESOURCE_MULTIPLE_ACTIVE, "cleanup vip node1 (stops)" },
		{ PROBLEM_RESOURCE_ORPHANED, "cleanup vip node1 (stops)" },
		{ PROBLEM_SHUTDOWN_LOCK, "cleanup vip node1 (stops)" },
		{ PROBLEM_TWO_PRIMARIES, "cleanup vip node1 (stops)" },
		{ PROBLEM_NODE_UNCLEAN, "cleanup vip node1 (data)" },
		{ PROBLEM_FAILED_ACTION, "cleanup vip node1 (unattended)" },
	};
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_remedy_below(cluster, about_vip(rows[i].root),
				    with_cleanup(PROBLEM_RESOURCE_FAILED), rows[i].expected);
	cluster_free(cluster);
}

static void nothing_is_unattended_below_an_acknowledgement(void **state)
{
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	const struct problem failed = with_cleanup(PROBLEM_RESOURCE_FAILED);
	struct problem acknowledged = failed;
	acknowledged.acked_until_ms = BUILDER_NOW_MS + 1000;
	assert_remedy_below(cluster, failed, acknowledged, "cleanup vip node1 (low)");
	assert_remedy_below(cluster, acknowledged, failed, "cleanup vip node1 (low)");
	cluster_free(cluster);
}

static void an_operator_is_overruled_only_if_clients_fail(void **state)
{
	static const struct {
		enum severity severity;
		enum problem_kind kind;
		const char *service, *expected;
	} rows[] = {
		{ SEVERITY_CRITICAL, PROBLEM_LOSS, NULL, "start vip (if named)" },
		{ SEVERITY_CRITICAL, PROBLEM_RISK, "galera", "start vip (if named)" },
		{ SEVERITY_CRITICAL, PROBLEM_RISK, NULL, "start vip (low)" },
		{ SEVERITY_WARNING, PROBLEM_LOSS, "galera", "start vip (low)" },
	};
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct problem problem = about_vip(PROBLEM_TARGET_ROLE_STOPPED);
		problem.advice.first = STEP_DO(DO_START, "vip");
		problem.severity = rows[i].severity;
		problem.kind = rows[i].kind;
		problem.service = rows[i].service;
		assert_remedy(cluster, problem, rows[i].expected);
	}
	cluster_free(cluster);
}

static void a_resource_that_has_recovered_needs_no_fix(void **state)
{
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	assert_remedy(cluster, with_cleanup(PROBLEM_FAILED_ACTION_OLD),
		      "!fix-file; !other; cleanup vip node1");
	assert_remedy(cluster, about_vip(PROBLEM_FAIL_COUNT_NEAR), "!fix-file; cleanup vip node1");
	assert_remedy(cluster, about_vip(PROBLEM_FAILED_ACTION_OLD), "!cleanup");
	assert_remedy(cluster, about_vip(PROBLEM_RESOURCE_LOOPING), "other vip; cleanup vip");
	cluster_free(cluster);
}

static void a_stopped_resource_is_awaited_only_while_pacemaker_starts_it(void **state)
{
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	struct problem problem = about_vip(PROBLEM_RESOURCE_STOPPED);
	assert_remedy(cluster, problem, "!wait");
	problem.under_way = true;
	assert_remedy(cluster, problem, "wait");
	cluster_free(cluster);
}

static void only_the_bans_of_moves_are_cleared(void **state)
{
	static const struct {
		const char *ban;
		bool still_runs;
		const char *expected;
	} rows[] = {
		{ "cli-ban-front-on-node2", false, "clear front" },
		{ "cli-ban-front-on-node2", true, "!clear" },
		{ "front-never-on-node2", false, "!clear" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		struct problem problem = about_vip(PROBLEM_RESOURCE_STOPPED);
		problem.still_runs = rows[i].still_runs;
		plane_stop(p.vip);
		plane_stop(p.proxy);
		builder_ban(p.b, rows[i].ban, "front", "node2");
		builder_cib(p.b, "<resources><group id='front'><primitive id='vip' class='ocf' "
				 "provider='heartbeat' type='IPaddr2'/></group></resources>");
		assert_plane(&p, problem, rows[i].expected);
	}
}

static void a_full_file_system_needs_space_and_a_broken_one_a_repair(void **state)
{
	static const struct {
		enum problem_code id;
		const char *expected;
	} rows[] = {
		{ PROBLEM_FILESYSTEM_FULL, "inspect; free-space; cleanup; !repair-storage" },
		{ PROBLEM_FILESYSTEM_NEARLY_FULL, "free-space; !repair-storage" },
		{ PROBLEM_FILESYSTEM_READ_ONLY, "repair-storage; !free-space" },
		{ PROBLEM_FILESYSTEM_UNRESPONSIVE, "repair-storage; !free-space" },
	};
	struct cluster *cluster = builder_join(plane_new().b, NULL, 0);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_remedy(cluster, with_cleanup(rows[i].id), rows[i].expected);
	assert_remedy_below(cluster, about_vip(PROBLEM_RESOURCE_FAILED),
			    about_vip(PROBLEM_FILESYSTEM_UNRESPONSIVE), "!repair-storage");
	cluster_free(cluster);
}

static void an_invalid_haproxy_cfg_explains_only_the_failure_of_haproxy(void **state)
{
	struct builder *b = builder_members("oak", "elm", NULL);
	builder_resource(b, NULL, PCMK_PRIMITIVE, "haproxy", "systemd:haproxy");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2");
	builder_haproxy(b, "oak");
	builder_haproxy(b, "elm");
	struct snapshot *snapshot = builder_snapshot(b);
	remedies_add_network(snapshot, "network:oak", "host\toak\tunknown\tstopped\t\tbad line\n");
	remedies_add_network(snapshot, "network:elm", "host\telm\tunknown\tstopped\t\t\n");
	struct cluster *cluster = recorded_cluster(snapshot);
	struct problem failed = with_cleanup(PROBLEM_RESOURCE_FAILED);
	assert_remedy(cluster, failed, "!fix-file /etc; fix-file vip");
	failed.about.name = "haproxy";
	failed.advice.then = STEP_AFTER("fix the cause", STEP_DO(DO_CLEANUP, "haproxy"));
	assert_remedy(cluster, failed,
		      "fix-file /etc/haproxy/haproxy.cfg on oak; cleanup haproxy; "
		      "!fix-file /etc/haproxy/haproxy.cfg on elm");
	cluster_free(cluster);
}

static void a_promotion_is_allowed_by_setting_the_role(void **state)
{
	struct plane p = plane_new();
	struct problem problem = about_vip(PROBLEM_TARGET_ROLE_UNPROMOTED);
	problem.advice.first = STEP_DO(DO_START, "galera-clone");
	assert_plane(&p, problem, "set-meta galera-clone target-role Started (stops); !start");
}

static void space_is_freed_at_the_mount_point_of_that_resource_and_node(void **state)
{
	static struct mount items[] = {
		{ .node = "node1", .resource = "other", .directory = "/other" },
		{ .node = "node2", .resource = "vip", .directory = "/far" },
		{ .node = "node1", .resource = "vip", .directory = "/srv" }
	};
	static const struct mounts mounts = { items, ARRAY_SIZE(items) };
	struct snapshot *snapshot = builder_snapshot(plane_new().b);
	snapshot->mounts = section_new(SECTION_MOUNTS, arena_new());
	snapshot->mounts->data.mounts = &mounts;
	struct cluster *cluster = recorded_cluster(snapshot);
	assert_remedy(cluster, about_vip(PROBLEM_FILESYSTEM_FULL), "free-space /srv on node1");
	cluster_free(cluster);
}

static void a_start_that_has_just_failed_on_two_nodes_is_not_retried_first(void **state)
{
	struct plane p = plane_new();
	struct problem problem = with_cleanup(PROBLEM_RESOURCE_STOPPED);
	problem.lacks_reason = true;
	problem.advice.then = advice_if(remedies_arena(), "once you know the cause", CLEANUP);
	builder_failure(p.b, "vip", "start", "node1", 7, 1)->last_change.ms = BUILDER_NOW_MS;
	builder_failure(p.b, "vip", "start", "node2", 7, 1)->last_change.ms = BUILDER_NOW_MS;
	assert_plane(&p, problem, "=inspect; other vip on node1; cleanup vip node1 (unattended)");
}

static void a_galera_without_its_agent_is_bootstrapped_before_its_cleanup(void **state)
{
	static const struct node_service unit = { .galera = { "a", 8, true } };
	struct plane p = plane_new();
	struct problem problem = about_vip(PROBLEM_RESOURCE_STOPPED);
	p.proxy->id = problem.about.name = "db";
	p.proxy->agent = "systemd:mariadb";
	plane_stop(p.proxy);
	problem.reason = &(struct reason){ .kind = REASON_ERROR, .node = "node1", .unit = &unit };
	struct snapshot *snapshot = builder_snapshot(p.b);
	remedies_add_units(snapshot, "node1", "");
	struct cluster *cluster = recorded_cluster(snapshot);
	assert_remedy(cluster, problem, "repair-database; cleanup db (stops)");
	cluster_free(cluster);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_start_that_has_just_failed_on_two_nodes_is_not_retried_first),
		cmocka_unit_test(a_galera_without_its_agent_is_bootstrapped_before_its_cleanup),
		cmocka_unit_test(
			a_failure_is_fixed_before_its_cleanup_and_retried_if_it_has_no_reason),
		cmocka_unit_test(a_cleanup_that_repeats_a_failed_stop_is_not_unattended),
		cmocka_unit_test(a_cleanup_is_not_unattended_while_nobody_knows_what_runs_where),
		cmocka_unit_test(nothing_is_unattended_below_an_acknowledgement),
		cmocka_unit_test(an_operator_is_overruled_only_if_clients_fail),
		cmocka_unit_test(a_resource_that_has_recovered_needs_no_fix),
		cmocka_unit_test(a_stopped_resource_is_awaited_only_while_pacemaker_starts_it),
		cmocka_unit_test(only_the_bans_of_moves_are_cleared),
		cmocka_unit_test(a_full_file_system_needs_space_and_a_broken_one_a_repair),
		cmocka_unit_test(an_invalid_haproxy_cfg_explains_only_the_failure_of_haproxy),
		cmocka_unit_test(a_promotion_is_allowed_by_setting_the_role),
		cmocka_unit_test(space_is_freed_at_the_mount_point_of_that_resource_and_node),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
