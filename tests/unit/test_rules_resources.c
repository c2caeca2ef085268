/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "model/join/join.h"
#include "support/judge.h"
#include "support/letters.h"
#include "support/plane.h"
#include "support/test.h"

static void unmanaged_is_told_of_the_whole_once(void **state)
{
	struct plane p = plane_new();
	p.vip->managed = p.proxy->managed = TRI_FALSE;
	p.galera[1]->managed = TRI_FALSE;
	struct judged judged = judged_build(p.b);
	judged_find(&judged, "resource-unmanaged", "front");
	judged_find(&judged, "resource-unmanaged", "galera"); /* one instance, not the clone */
	assert_int_equal(judged.problems->count, 2);
	judged_done(&judged);
}

static void failed_resource_has_its_reason(void **state)
{
	struct plane p = plane_new();
	p.galera[1]->failed = TRI_TRUE;
	struct pcmk_failure *f = builder_failure(p.b, "galera", "monitor", "node2", 40, 7);
	f->exit_reason = "wsrep is off";
	builder_failure(p.b, "galera", "monitor", "node3", 41, 1)->exit_reason = "other node";
	struct judged judged = judged_build(p.b);
	const struct problem *failed = judged_find(&judged, "resource-failed", "galera@node2");
	assert_non_null(strstr(failed->text, "monitor: not running, wsrep is off"));
	assert_string_equal(problem_command(failed),
			    "ssh node2 \"grep -e '(galera)' -e 'galera_monitor_10000[[@ ]' "
			    "/var/log/pacemaker/pacemaker.log\"");
	assert_string_equal(problem_otherwise_command(failed), "crm_resource --cleanup -r galera");
	assert_int_equal(failed->since_ms, BUILDER_NOW_MS - 60000);
	assert_cause(&judged, judged_find(&judged, "failed-action", "galera@node2"),
		     "resource-failed", "galera@node2");
	judged_done(&judged);

	p = plane_new();
	p.vip->failed = p.vip->failure_ignored = TRI_TRUE;
	p.fence->failed = TRI_TRUE; /* a fencing device is only needed when a node is lost */
	judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "resource-failed", "vip")->severity,
			 SEVERITY_WARNING);
	assert_int_equal(judged_find(&judged, "resource-failed", "ipmi")->severity,
			 SEVERITY_WARNING);
	judged_done(&judged);
}

static void blocked_is_told_below_its_failure(void **state)
{
	struct plane p = plane_new();
	p.vip->failed = p.vip->blocked = TRI_TRUE;
	p.vip->managed = TRI_FALSE;
	p.fence->blocked = TRI_TRUE;
	struct judged judged = judged_build(p.b);
	assert_cause(&judged, judged_find(&judged, "resource-blocked", "vip"), "resource-failed",
		     "vip");
	const struct problem *unmanaged = judged_find(&judged, "resource-unmanaged", "vip");
	assert_cause(&judged, unmanaged, "resource-failed", "vip");
	/* The failure has blocked the resource, not its configuration. */
	assert_string_equal(problem_command(unmanaged), "crm_resource --cleanup -r vip");
	assert_no_cause(judged_find(&judged, "resource-blocked", "ipmi"));
	judged_done(&judged);
}

/* A value on the resource inside a clone would remain in force there. */
static void a_command_changes_is_managed_where_it_is_set(void **state)
{
	static const struct {
		const char *group;
		const char *vip;
		const char *command;
	} cases[] = {
		{ "", "is-managed' value='false",
		  "crm_resource --meta -r vip -p is-managed -v true" },
		{ "is-managed' value='off", "",
		  "crm_resource --meta -r front -p is-managed -v true" },
		{ "", "maintenance' value='true",
		  "crm_resource --meta -r vip -p maintenance -v false" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct plane p = plane_new();
		p.vip->managed = TRI_FALSE;
		char cib[600];
		snprintf(cib, sizeof(cib),
			 "<resources><group id='front'><meta_attributes id='g'><nvpair id='g1' "
			 "name='%s'/>"
			 "</meta_attributes><primitive id='vip' class='ocf' provider='heartbeat' "
			 "type='Dummy'><meta_attributes id='v'><nvpair id='v1' name='%s'/>"
			 "</meta_attributes></primitive></group></resources>",
			 cases[i].group, cases[i].vip);
		builder_cib(p.b, cib);
		struct judged judged = judged_build(p.b);
		assert_string_equal(
			problem_command(judged_find(&judged, "resource-unmanaged", "vip")),
			cases[i].command);
		judged_done(&judged);
	}
}

static void stopped_is_a_problem_only_where_it_should_run(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.vip);
	plane_stop(p.proxy);
	struct judged judged = judged_build(p.b);
	assert_no_cause(judged_find(&judged, "resource-stopped", "vip"));
	/* A member of a group waits for the one before it. */
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "haproxy"),
		     "resource-stopped", "vip");
	judged_done(&judged);

	p = plane_new(); /* locked, in maintenance, orphaned, disabled */
	plane_stop(p.proxy);
	p.proxy->locked_to = "node3";
	plane_stop(p.fence);
	p.fence->maintenance = TRI_TRUE;
	plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "old", NULL));
	struct pcmk_resource *r = builder_resource(p.b, NULL, PCMK_PRIMITIVE, "gone", NULL);
	r->orphaned = TRI_TRUE;
	r = builder_resource(p.b, NULL, PCMK_GROUP, "off", NULL);
	r->disabled = TRI_TRUE;
	builder_resource(p.b, r, PCMK_PRIMITIVE, "in-off", NULL);
	judged = judged_build(p.b);
	judged_find(&judged, "resource-stopped", "old");
	for (size_t i = 0; i < judged.problems->count; i++) {
		if (strcmp(judged.problems->items[i].code, "resource-stopped") == 0)
			assert_string_equal(judged.problems->items[i].subject, "old");
	}
	assert_string_equal(problem_command(judged_find(&judged, "resource-orphaned", "gone")),
			    "crm_resource --refresh -r gone");
	judged_done(&judged);
}

static void what_a_probe_found_is_a_reason(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.fence);
	struct pcmk_history *h = builder_history(p.b, "ipmi", "node1", -1, PCMK_INFINITY);
	builder_operation(p.b, h, "probe", 3, 7)->rc_text = "not running"; /* as it should be */
	h = builder_history(p.b, "ipmi", "node2", -1, PCMK_INFINITY);
	builder_operation(p.b, h, "probe", 3, 5)->rc_text = "not installed";
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "resource-stopped", "ipmi")->text,
			    "ipmi is down (probe: not installed)");
	judged_done(&judged);
}

static void a_failed_start_is_reported_with_nodes_and_reason(void **state)
{
	static const struct {
		const char *nodes[3];
		const char *reason;
		const char *text;
		const char *monitored; /* the node of another, earlier failure */
	} cases[] = {
		{ { "node1" }, "no such file", "ipmi cannot start on node1 (no such file)", NULL },
		{ { "node1" },
		  "no such file",
		  "ipmi cannot start on node1 (no such file)",
		  "node2" },
		{ { "node1", "node2" },
		  "no such file",
		  "ipmi cannot start on node1 and node2 (no such file)",
		  NULL },
		{ { "node1", "node2", "node3" },
		  NULL,
		  "ipmi cannot start on any node (error, no exit reason)",
		  NULL },
		/* A remote node is none of the three that the cluster has: node3 may do it. */
		{ { "node1", "node2", "far" },
		  NULL,
		  "ipmi cannot start on 3 nodes (error, no exit reason)",
		  NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct plane p = plane_new();
		plane_stop(p.fence);
		builder_node(p.b, "far", "far", PCMK_NODE_REMOTE);
		if (cases[i].monitored != NULL)
			builder_failure(p.b, "ipmi", "monitor", cases[i].monitored, 5, 1);
		for (size_t n = 0; n < 3 && cases[i].nodes[n] != NULL; n++) {
			struct pcmk_failure *f = builder_failure(
				p.b, "ipmi", "start", cases[i].nodes[n], 9 + (int32_t)n, 1);
			f->exit_reason = cases[i].reason;
			f->rc_text = "error";
		}
		struct judged judged = judged_build(p.b);
		assert_string_equal(judged_find(&judged, "resource-stopped", "ipmi")->text,
				    cases[i].text);
		judged_done(&judged);
	}
}

static void banned_from_every_node_is_told_with_that_reason(void **state)
{
	struct plane p = plane_new();
	plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", NULL));
	builder_ban(p.b, "location-1", "app", "node1");
	builder_ban(p.b, "location-2", "app", "node2");
	builder_ban(p.b, "location-3", "app", "node3");
	struct judged judged = judged_build(p.b);
	const struct problem *stopped = judged_find(&judged, "resource-stopped", "app");
	assert_string_equal(stopped->text, "app is down: it is banned on node1, node2 and node3");
	assert_string_equal(problem_command(stopped), "crm_resource --constraints -r app");
	assert_int_equal(stopped->severity, SEVERITY_CRITICAL);
	assert_no_cause(stopped);
	judged_done(&judged);

	p = plane_new(); /* a fencing device is only needed when a node is lost */
	plane_stop(p.fence);
	for (size_t i = 0; i < ARRAY_SIZE(plane_names); i++)
		builder_ban(p.b, plane_ids[i], "ipmi", plane_names[i]);
	judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "resource-stopped", "ipmi")->severity,
			 SEVERITY_WARNING);
	judged_done(&judged);

	p = plane_new(); /* the node that is left to it is lost */
	plane_stop(p.fence);
	plane_lose(&p, 2);
	builder_ban(p.b, "cli-ban-ipmi-on-node1", "ipmi", "node1");
	builder_ban(p.b, "location-2", "ipmi", "node2");
	judged = judged_build(p.b);
	stopped = judged_find(&judged, "resource-stopped", "ipmi");
	assert_non_null(strstr(stopped->text,
			       "it is banned on node1 and node2; node3 is unexpectedly offline"));
	assert_cause(&judged, stopped, "node-offline", "node3");
	judged_done(&judged);
}

static void clone_is_missed_where_it_has_run(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.galera[2]);
	struct judged judged = judged_build(p.b);
	const struct problem *stopped = judged_find(&judged, "resource-stopped", "galera-clone");
	assert_non_null(strstr(stopped->text, "node3"));
	judged_done(&judged);

	p = plane_new();
	plane_stop(p.galera[2]);
	p.nodes[2]->standby = TRI_TRUE; /* that is why */
	judged = judged_build(p.b);
	assert_no_problem(&judged, "resource-stopped");
	judged_done(&judged);

	p = plane_new(); /* a member on which it has never run: somebody wants it so */
	plane_stop(
		builder_resource(p.b, p.clone, PCMK_PRIMITIVE, "galera", "ocf:heartbeat:galera"));
	builder_node(p.b, "node4", "4", PCMK_NODE_MEMBER);
	judged = judged_build(p.b);
	assert_no_problem(&judged, "resource-stopped");
	judged_done(&judged);

	p = plane_new();
	for (int i = 0; i < 3; i++)
		plane_stop(p.galera[i]);
	judged = judged_build(p.b);
	judged_find(&judged, "resource-stopped", "galera-clone");
	judged_done(&judged);
}

/* A bundle with this number of replicas. The first has only its container, because the resource inside has failed. */
static struct judged judge_bundle(int replicas, bool managed)
{
	static const char *const containers[] = { "mq-podman-0", "mq-podman-1" };
	static const char *const guests[] = { "mq-0", "mq-1" };
	struct plane p = plane_new();
	struct pcmk_resource *bundle = builder_resource(p.b, NULL, PCMK_BUNDLE, "mq", NULL);
	for (int i = 0; i < replicas; i++) {
		struct pcmk_resource *replica =
			builder_resource(p.b, bundle, PCMK_REPLICA, i == 0 ? "0" : "1", NULL);
		struct pcmk_resource *app = builder_resource(p.b, replica, PCMK_PRIMITIVE,
							     "rabbitmq", "ocf:heartbeat:rmq");
		builder_node(p.b, guests[i], guests[i], PCMK_NODE_BUNDLE);
		app->managed = tri_of(managed);
		if (i > 0)
			builder_run(p.b, app, PCMK_ROLE_STARTED, guests[i]);
		builder_run(p.b,
			    builder_resource(p.b, replica, PCMK_PRIMITIVE, containers[i],
					     "ocf:heartbeat:podman"),
			    PCMK_ROLE_STARTED, plane_names[i]);
	}
	if (managed)
		builder_failure(p.b, "rabbitmq", "start", "mq-0", 9, 1)->status = "Timed Out";
	return judged_build(p.b);
}

static void replica_that_runs_in_part_is_missed(void **state)
{
	struct judged judged = judge_bundle(2, true);
	const struct problem *stopped = judged_find(&judged, "resource-stopped", "mq");
	assert_non_null(strstr(stopped->text, "is only partly running"));
	assert_non_null(strstr(stopped->text, "rabbitmq is down"));
	assert_non_null(strstr(stopped->text, "start: Timed Out"));
	assert_cause(&judged, judged_find(&judged, "failed-action", "rabbitmq@mq-0"),
		     "resource-stopped", "mq");
	judged_done(&judged);
}

/* An empty container is useless. */
static void a_bundle_of_empty_containers_is_down(void **state)
{
	struct judged judged = judge_bundle(1, true);
	assert_string_equal(judged_find(&judged, "resource-stopped", "mq")->text,
			    "mq cannot start on mq-0 (Timed Out, no exit reason)");
	judged_done(&judged);
	judged = judge_bundle(1, false);
	const struct problem *left = judged_find(&judged, "resource-stopped", "rabbitmq");
	assert_string_equal(left->text, "rabbitmq is down: it is unmanaged");
	assert_int_equal(left->severity, SEVERITY_CRITICAL);
	judged_done(&judged);
}

static void runs_on_several_nodes(void **state)
{
	struct plane p = plane_new();
	builder_run(p.b, p.vip, PCMK_ROLE_STARTED, "node3");
	builder_run(p.b, p.fence, PCMK_ROLE_MIGRATING, "node3"); /* a migration is on two */
	struct judged judged = judged_build(p.b);
	const struct problem *twice = judged_find(&judged, "resource-multiple-active", "vip");
	assert_non_null(strstr(twice->text, "it is running on node1 and node3"));
	assert_string_equal(problem_command(twice), "crm_resource --locate -r vip");
	assert_int_equal(judged.problems->count, 1);
	judged_done(&judged);
}

/* The stop that follows a failure takes seconds. One that comes days later has another cause. */
static void a_resource_is_not_down_since_a_failure_that_it_survived(void **state)
{
	const int64_t failed_ms = BUILDER_NOW_MS - 5 * INT64_C(86400000);
	for (int survived = 0; survived <= 1; survived++) {
		const int64_t stopped_ms = survived ? BUILDER_NOW_MS - 3600000 : failed_ms + 2000;
		struct plane p = plane_new();
		plane_stop(p.vip);
		builder_failure(p.b, "vip", "monitor", "node1", 40, 7)->last_change.ms = failed_ms;
		struct pcmk_history *h = builder_history(p.b, "vip", "node1", 1, 3);
		builder_operation(p.b, h, "stop", 50, 0)->last_change.ms = stopped_ms;
		struct judged judged = judged_build(p.b);
		assert_int_equal(judged_find(&judged, "resource-stopped", "vip")->since_ms,
				 survived ? stopped_ms : failed_ms);
		judged_done(&judged);
	}
}

/* Users miss the resource all the same. A fencing device is missed only when a node is lost. */
static void an_unmanaged_stopped_resource_is_down(void **state)
{
	for (int all = 0; all <= 1; all++) {
		struct plane p = plane_new();
		plane_stop(p.vip);
		plane_stop(p.proxy);
		plane_stop(p.fence);
		p.vip->managed = p.proxy->managed = p.fence->managed = TRI_FALSE;
		builder_pacemaker(p.b)->maintenance_mode = tri_of(all);
		struct judged judged = judged_build(p.b);
		const struct problem *down = judged_find(&judged, "resource-stopped", "front");
		assert_int_equal(down->severity, SEVERITY_CRITICAL);
		assert_string_equal(
			down->text,
			all ? "front is down: Pacemaker will not start it in maintenance mode"
			    : "front is down: it is unmanaged");
		assert_string_equal(
			problem_command(down),
			all ? "crm_attribute --type=crm_config --name=maintenance-mode --delete"
			    : "crm_resource --meta -r front -p is-managed -v true");
		assert_int_equal(judged_index(&judged, "resource-stopped", "ipmi"),
				 PROBLEM_NO_CAUSE);
		judged_done(&judged);
	}
}

/* Managing the resource again is not enough if its failures keep it off a node. */
static void an_unmanaged_resource_with_failures_needs_a_cleanup(void **state)
{
	static const char *const codes[] = { "resource-stopped", "resource-unmanaged" };
	struct plane p = plane_new();
	plane_stop(p.fence);
	p.fence->agent = "ocf:pacemaker:Dummy";
	p.fence->managed = TRI_FALSE;
	builder_history(p.b, "ipmi", "node1", 3, 3);
	struct judged judged = judged_build(p.b);
	for (size_t i = 0; i < ARRAY_SIZE(codes); i++) {
		const struct problem *found = judged_find(&judged, codes[i], "ipmi");
		assert_string_equal(problem_command(found),
				    "crm_resource --meta -r ipmi -p is-managed -v true");
		assert_string_equal(problem_otherwise_command(found),
				    "crm_resource --cleanup -r ipmi");
	}
	judged_done(&judged);
}

/* multiple-active=block: no cleanup ends this, and Pacemaker does not report which instance is the right one. */
static void a_resource_blocked_on_two_nodes_is_stopped_by_hand(void **state)
{
	struct plane p = plane_new();
	builder_run(p.b, p.vip, PCMK_ROLE_STARTED, "node3");
	p.vip->blocked = TRI_TRUE;
	p.vip->managed = TRI_FALSE;
	struct judged judged = judged_build(p.b);
	const struct problem *twice = judged_find(&judged, "resource-multiple-active", "vip");
	assert_string_equal(PROBLEM_OTHERWISE(twice),
			    "stop it manually on all but one of these nodes, then");
	assert_string_equal(problem_otherwise_command(twice), "crm_resource --refresh -r vip");
	const struct problem *blocked = judged_find(&judged, "resource-blocked", "vip");
	assert_cause(&judged, blocked, "resource-multiple-active", "vip");
	assert_string_equal(problem_command(blocked), "crm_resource --locate -r vip");
	assert_string_equal(problem_command(judged_find(&judged, "resource-unmanaged", "vip")),
			    "crm_resource --locate -r vip");
	judged_done(&judged);
}

/* The costs of the gravest problem, or "" where they are not known. */
static void assert_users(struct plane *p, const char *words)
{
	struct judged judged = judged_build(p->b);
	assert_string_equal(judged.problems->users == NULL ? "" : judged.problems->users, words);
	judged_done(&judged);
}

/* A backend that is down in one HAProxy may be up in others. The place of the address decides which HAProxy users
 * reach. */
static void one_haproxy_does_not_show_the_state_of_others(void **state)
{
	static const struct {
		const char *node; /* of the HAProxy that is read; NULL: unknown */
		int others;
		bool address; /* there is one, on node1 */
		const char *words;
	} cases[] = {
		{ NULL, 0, false, "only galera is affected" },
		{ NULL, 1, false,
		  "clients of a monitored HAProxy cannot use galera; 1 other HAProxy instance not "
		  "monitored" },
		{ "node1", 2, false,
		  "clients of node1's HAProxy cannot use galera; 2 other HAProxy instances not "
		  "monitored" },
		{ "node1", 1, true,
		  "clients connect through node1 (192.0.2.5) and cannot use galera" },
		{ "node2", 1, true,
		  "only node1 can show whether users reach galera: 192.0.2.5 is there" },
	};
	for (size_t c = 0; c < ARRAY_SIZE(cases); c++) {
		struct plane p = plane_new();
		p.balancer->node = cases[c].node;
		plane_server(p.backend, HAP_STATE_DOWN, "DOWN");
		for (int i = 0; i < 3; i++)
			plane_server(p.servers[i], HAP_STATE_DOWN, "DOWN");
		for (int i = 1; i <= cases[c].others; i++) /* beside the one in the group */
			builder_run(p.b,
				    builder_resource(p.b, NULL, PCMK_PRIMITIVE,
						     i == 1 ? "lb1" : "lb2", "systemd:haproxy"),
				    PCMK_ROLE_STARTED, plane_names[i]);
		if (cases[c].address)
			builder_cib(p.b, "<resources><primitive id='vip' class='ocf' "
					 "provider='heartbeat' type='IPaddr2'>"
					 "<instance_attributes id='i'><nvpair id='n' name='ip' "
					 "value='192.0.2.5'/></instance_attributes></primitive>"
					 "</resources>");
		assert_users(&p, cases[c].words);
	}
}

static void all_else_runs_only_beside_the_one_loss_that_is_named(void **state)
{
	static const char *const names[] = { "batch", "mail" };
	static const char *const briefs[] = { "ALL ELSE UP", "2 AFFECTED" };
	for (size_t count = 1; count <= ARRAY_SIZE(names); count++) {
		struct plane p = plane_new();
		for (size_t i = 0; i < count; i++)
			plane_stop(builder_resource(p.b, NULL, PCMK_PRIMITIVE, names[i],
						    "ocf:pacemaker:Dummy"));
		struct judged judged = judged_build(p.b);
		assert_string_equal(letters_of(judged.problems).narrow, briefs[count - 1]);
		judged_done(&judged);
	}
}

static void the_effect_on_users_is_reported_if_it_is_known(void **state)
{
	struct plane p = plane_new();
	p.fence->managed = TRI_FALSE; /* a problem, and everything runs */
	assert_users(&p, "every service is up");

	p = plane_new();
	struct pcmk_resource *batch =
		builder_resource(p.b, NULL, PCMK_PRIMITIVE, "batch", "ocf:pacemaker:Dummy");
	plane_stop(batch);
	assert_users(&p, "only batch is affected");

	p = plane_new();
	p.fence->managed = TRI_FALSE;
	p.vip->role = PCMK_ROLE_STARTING;
	assert_users(&p, "vip may be down briefly");

	p = plane_new();
	plane_lose(&p, 0); /* with the address */
	p.nodes[0]->unclean = TRI_TRUE;
	assert_users(&p, "clients cannot reach vip; galera is not accepting writes");

	p = plane_new();
	plane_lose(&p, 0);
	p.nodes[0]->unclean = TRI_TRUE;
	p.galera[1]->role = PCMK_ROLE_PROMOTED;
	assert_users(&p, "clients cannot reach vip");

	p = plane_new();
	for (int i = 0; i < 3; i++)
		plane_lose(&p, i);
	assert_users(&p, "clients cannot reach vip; galera is not accepting writes");

	/* A cluster that continues without quorum does not know the resources on an unseen node. */
	p = plane_new();
	plane_lose(&p, 0);
	p.nodes[0]->unclean = TRI_TRUE;
	builder_pacemaker(p.b)->quorate = TRI_FALSE;
	builder_pacemaker(p.b)->no_quorum_policy = "ignore";
	assert_users(&p, "");
}

/* A full process takes no new connections, even if all servers behind it are up. */
static void a_full_haproxy_names_the_affected_services(void **state)
{
	struct plane p = plane_new();
	p.balancer->connections = p.balancer->max_connections = 12;
	assert_users(&p, "new connections to galera wait or fail");
}

/* Pacemaker runs no monitors then. */
static void in_maintenance_only_haproxys_reports_count(void **state)
{
	struct plane p = plane_new();
	builder_pacemaker(p.b)->maintenance_mode = TRI_TRUE;
	assert_users(&p, "HAProxy reports that every service is up");

	/* Other resources may be down, too, but maintenance mode has stopped their checks. */
	p = plane_new();
	builder_pacemaker(p.b)->maintenance_mode = TRI_TRUE;
	plane_lose(&p, 2);
	p.nodes[2]->unclean = TRI_TRUE;
	builder_run(p.b,
		    builder_resource(p.b, NULL, PCMK_PRIMITIVE, "batch", "ocf:pacemaker:Dummy"),
		    PCMK_ROLE_STARTED, "node3");
	assert_users(&p, "batch is affected, and possibly others");

	p = plane_new();
	p.fence->maintenance = TRI_TRUE;
	p.fence->managed = TRI_FALSE;
	assert_users(&p, "HAProxy reports that every service is up");
}

static void all_that_is_up_does_not_hide_a_danger(void **state)
{
	for (int spare = 0; spare <= 1; spare++) {
		struct plane p = plane_new();
		plane_lose(&p, 2);
		plane_stop(p.galera[2]);
		p.nodes[2]->expected_up = TRI_TRUE; /* so it is critical */
		builder_corosync(p.b)->quorum = 2 - spare;
		builder_corosync(p.b)->total_votes = 2;
		assert_users(
			&p,
			spare ? "every service is up, but on fewer nodes"
			      : "every service is up, but losing one more node may stop them all");
	}
}

static void disabled_is_told_of_the_whole_once(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.vip);
	plane_stop(p.proxy);
	p.vip->target_role = p.proxy->target_role = "stopped";
	p.fence->target_role = "Stopped"; /* and it runs still */
	p.galera[0]->target_role = "Started";
	struct judged judged = judged_build(p.b);
	const struct problem *stopped = judged_find(&judged, "target-role-stopped", "front");
	assert_int_equal(stopped->severity, SEVERITY_WARNING);
	assert_string_equal(problem_command(stopped),
			    "crm_resource --meta -r front -p target-role -v Started");
	const struct problem *disabled = judged_find(&judged, "resource-disabled", "front");
	assert_cause(&judged, disabled, "target-role-stopped", "front");
	assert_non_null(strstr(disabled->text, "2 instances"));
	assert_non_null(strstr(judged_find(&judged, "target-role-stopped", "ipmi")->text,
			       "is being stopped"));
	assert_cause(&judged, judged_find(&judged, "node-not-fenceable", ""), "target-role-stopped",
		     "ipmi");
	assert_int_equal(judged.problems->count, 4);
	judged_done(&judged);
}

/* A person has stopped the group, and one member has a target-role of its own: it waits for the others, and is no
 * problem besides. */
static void a_stopped_group_is_one_problem(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.vip);
	plane_stop(p.proxy);
	p.vip->target_role = "Stopped";
	p.proxy->target_role = "Started";
	p.group->disabled = TRI_TRUE;
	struct judged judged = judged_build(p.b);
	judged_find(&judged, "target-role-stopped", "front");
	for (size_t i = 0; i < judged.problems->count; i++) {
		assert_string_not_equal(judged.problems->items[i].subject, "vip");
		assert_string_not_equal(judged.problems->items[i].subject, "proxy");
	}
	judged_done(&judged);
}

/* The evidence and the command for a target role that this configuration gives to vip and proxy. */
static void target_role_in(const char *cib, const char *evidence, const char *command)
{
	struct plane p = plane_new();
	plane_stop(p.vip);
	plane_stop(p.proxy);
	p.vip->target_role = p.proxy->target_role = "Stopped";
	builder_cib(p.b, cib);
	struct judged judged = judged_build(p.b);
	const struct problem *stopped = judged_find(&judged, "target-role-stopped", "front");
	if (strstr(stopped->evidence, evidence) == NULL)
		fail_msg("%s", stopped->evidence);
	assert_string_equal(problem_command(stopped), command);
	judged_done(&judged);
}

static void an_address_that_is_kept_down_is_named(void **state)
{
	struct plane p = plane_new();
	plane_stop(p.vip);
	p.vip->target_role = "Stopped";
	builder_cib(p.b, "<resources><primitive id='vip' class='ocf' provider='heartbeat' "
			 "type='IPaddr2'><instance_attributes id='i'><nvpair id='n' name='ip' "
			 "value='192.0.2.7'/></instance_attributes></primitive></resources>");
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "target-role-stopped", "vip")->text,
			    "VIP 192.0.2.7 is down: resource vip is disabled (target-role)");
	assert_string_equal(judged.problems->users, "clients cannot reach 192.0.2.7");
	judged_done(&judged);
}

static void an_address_of_a_cloud_is_missed_once(void **state)
{
	struct plane p = plane_new();
	struct pcmk_resource *probe =
		builder_resource(p.b, NULL, PCMK_PRIMITIVE, "probe", "ocf:heartbeat:azure-lb");
	plane_stop(p.vip);
	plane_stop(probe);
	p.vip->target_role = probe->target_role = "Stopped";
	builder_cib(p.b, "<resources><group id='way'><primitive id='vip' class='ocf' "
			 "provider='heartbeat' type='gcp-vpc-move-vip'><instance_attributes id='i'>"
			 "<nvpair id='n' name='alias_ip' value='192.0.2.7/32'/>"
			 "</instance_attributes></primitive><primitive id='probe' class='ocf' "
			 "provider='heartbeat' type='azure-lb'/></group></resources>");
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged.problems->users, "clients cannot reach 192.0.2.7");
	judged_done(&judged);
}

static void a_target_role_is_told_where_it_is_set(void **state)
{
#define ROLE(id) \
	"<meta_attributes id='" id "'><nvpair id='" id \
	"-r' name='target-role' value='Stopped'/></meta_attributes>"
#define MEMBER(id, more) \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='Dummy'>" more "</" \
	"primitive>"
	target_role_in("<resources><group id='front'>" ROLE("g") MEMBER("vip", "")
			       MEMBER("proxy", "") "</group></resources>",
		       "cib: set on group front",
		       "crm_resource --meta -r front -p target-role -v Started");
	target_role_in("<resources><group id='front'>" MEMBER("vip", ROLE("v"))
			       MEMBER("proxy", ROLE("p")) "</group></resources>",
		       "cib: set on primitive vip",
		       "crm_resource --meta -r vip -p target-role -v Started");
	target_role_in("<resources><template id='t' class='ocf' provider='heartbeat' "
		       "type='Dummy'>" ROLE("t-m") "</template><group id='front'>"
						   "<primitive id='vip' template='t'/><primitive "
						   "id='proxy' template='t'/>"
						   "</group></resources>",
		       "cib: set on template t",
		       "crm_resource --meta -r front -p target-role -v Started");
	target_role_in("<resources><group id='front'>" MEMBER("vip", "") MEMBER(
			       "proxy", "") "</group></"
					    "resources><rsc_defaults>" ROLE("d") "</rsc_defaults>",
		       "cib: set in rsc_defaults",
		       "crm_resource --meta -r front -p target-role -v Started");
#undef ROLE
#undef MEMBER
}

/* What is grouped by node has an instance before its clone. Both have one history, and that tells where it never ran. */
static void a_clone_is_not_missed_where_it_never_ran(void **state)
{
	for (int ran = 0; ran < 2; ran++) {
		struct builder *b = builder_members("node1", "node2", NULL);
		struct pcmk_resource *ping =
			builder_resource(b, NULL, PCMK_PRIMITIVE, "ping", "ocf:x:y");
		builder_run(b, ping, PCMK_ROLE_STARTED, "node1");
		struct pcmk_resource *clone =
			builder_resource(b, NULL, PCMK_CLONE, "ping-clone", NULL);
		ping = builder_resource(b, clone, PCMK_PRIMITIVE, "ping", "ocf:x:y");
		builder_run(b, ping, PCMK_ROLE_STARTED, "node1");
		builder_resource(b, clone, PCMK_PRIMITIVE, "ping", "ocf:x:y");
		builder_history(b, "ping", "node1", 0, 3);
		if (ran == 1)
			builder_history(b, "ping", "node2", 0, 3);
		struct judged judged = judged_build(b);
		if (ran == 1)
			judged_find(&judged, "resource-stopped", "ping-clone");
		else
			assert_no_problem(&judged, "resource-stopped");
		judged_done(&judged);
	}
}

/* ssh passes the command to a shell on the node, which parses it again. */
static void a_command_for_a_node_is_quoted_for_its_shell_too(void **state)
{
	struct plane p = plane_new();
	struct pcmk_history *h = builder_history(p.b, "vip", "node1", 1, 3);
	builder_operation(p.b, h, "start", 42, 0);
	builder_failure(p.b, "vip", "monitor", "node1", 40, 7)->key = "vip;x";
	struct judged judged = judged_build(p.b);
	assert_string_equal(problem_command(judged_find(&judged, "failed-action-old", "vip@node1")),
			    "ssh node1 \"grep -e '(vip)' -e 'vip;x[[@ ]' "
			    "/var/log/pacemaker/pacemaker.log\"");
	judged_done(&judged);
}

static void failure_that_was_overcome_is_old(void **state)
{
	struct plane p = plane_new();
	struct pcmk_history *h = builder_history(p.b, "vip", "node1", 1, 3);
	builder_operation(p.b, h, "stop", 41, 0); /* no success of the thing itself */
	builder_failure(p.b, "vip", "monitor", "node1", 40, 7);
	struct judged judged = judged_build(p.b);
	const struct problem *action = judged_find(&judged, "failed-action", "vip@node1");
	/* Without a reason, a person must find the fault before the cleanup. */
	assert_string_equal(problem_command(action),
			    "ssh node1 \"grep -e '(vip)' -e 'vip_monitor_10000[[@ ]' "
			    "/var/log/pacemaker/pacemaker.log\"");
	assert_string_equal(problem_otherwise_command(action),
			    "crm_resource --cleanup -r vip -N node1");
	assert_int_equal(action->since_ms, BUILDER_NOW_MS - 60000);
	judged_done(&judged);

	p = plane_new();
	h = builder_history(p.b, "vip", "node1", 1, 3);
	builder_operation(p.b, h, "start", 42, 0);
	builder_failure(p.b, "vip", "monitor", "node1", 40, 7);
	h = builder_history(p.b, "galera", "node3", -1, PCMK_INFINITY);
	builder_operation(p.b, h, "monitor", 50, 8); /* promoted: well */
	builder_failure(p.b, "galera", "monitor", "node3", 45, 1);
	builder_failure(p.b, "galera", "monitor", "node2", 45, 1); /* another instance's matter */
	h = builder_history(p.b, "deleted", "node1", 1, 3);
	builder_operation(p.b, h, "start", 60, 0);
	builder_failure(p.b, "deleted", "monitor", "node1", 55, 7);
	judged = judged_build(p.b);
	/* A cleanup forgets why. */
	assert_string_equal(problem_command(judged_find(&judged, "failed-action-old", "vip@node1")),
			    "ssh node1 \"grep -e '(vip)' -e 'vip_monitor_10000[[@ ]' "
			    "/var/log/pacemaker/pacemaker.log\"");
	assert_string_equal(
		PROBLEM_OTHERWISE(judged_find(&judged, "failed-action-old", "vip@node1")),
		"once you know the cause");
	assert_string_equal(
		problem_otherwise_command(judged_find(&judged, "failed-action-old", "vip@node1")),
		"crm_resource --cleanup -r vip -N node1");
	assert_non_null(strstr(judged_find(&judged, "failed-action-old", "galera@node3")->text,
			       ": recovered"));
	/* "not running" would deny that it works. */
	assert_string_equal(judged_find(&judged, "failed-action-old", "vip@node1")->text,
			    "vip failed on node1 (found stopped): recovered");
	judged_find(&judged, "failed-action-old", "deleted@node1");
	judged_find(&judged, "failed-action", "galera@node2");
	judged_done(&judged);
}

/* The agent starts again after it, and follows. */
static void a_failed_promotion_lasts_until_one_leads(void **state)
{
	struct builder *b = builder_members("node1", "node2", NULL);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	clone->promotable = TRI_TRUE;
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "db", "ocf:x:y"),
		    PCMK_ROLE_UNPROMOTED, "node1");
	struct pcmk_history *h = builder_history(b, "db", "node1", 1, 3);
	builder_failure(b, "db", "promote", "node1", 40, 1);
	builder_operation(b, h, "start", 42, 0);
	struct judged judged = judged_build(b);
	assert_no_problem(&judged, "failed-action-old");
	const struct problem *failed = judged_find(&judged, "failed-action", "db@node1");
	assert_string_equal(judged.problems->items[failed->cause].code, "resource-not-promoted");
	judged_done(&judged);
}

/* Pacemaker still lists the resource as running, because it does not manage it. */
static void resources_in_a_stopped_virtual_machine_are_down(void **state)
{
	struct plane p = plane_new();
	struct pcmk_node *guest = builder_node(p.b, "inner", "inner", PCMK_NODE_GUEST);
	guest->online = guest->expected_up = TRI_FALSE;
	guest->container = "vm";
	builder_resource(p.b, NULL, PCMK_PRIMITIVE, "vm", "ocf:heartbeat:VirtualDomain")->managed =
		TRI_FALSE;
	struct pcmk_resource *app =
		builder_resource(p.b, NULL, PCMK_PRIMITIVE, "app", "ocf:heartbeat:Dummy");
	app->managed = TRI_FALSE;
	builder_run(p.b, app, PCMK_ROLE_STARTED, "inner");
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "resource-stopped", "vm")->text,
			    "vm is down: it is unmanaged; app is also down");
	assert_string_equal(judged_find(&judged, "resource-stopped", "app")->text,
			    "app was lost with inner");
	judged_done(&judged);
}

static void a_recovered_resource_has_its_number_of_failures(void **state)
{
	struct plane p = plane_new();
	struct pcmk_history *h = builder_history(p.b, "vip", "node1", 57, PCMK_INFINITY);
	builder_operation(p.b, h, "start", 42, 0);
	builder_failure(p.b, "vip", "monitor", "node1", 40, 7);
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "failed-action-old", "vip@node1")->text,
			    "vip failed on node1 (found stopped): recovered (fail count 57)");
	judged_done(&judged);
}

static void failures_without_a_resource_or_node_are_told(void **state)
{
	struct plane p = plane_new();
	struct pcmk_failure *f = builder_failure(p.b, "x", "monitor", "node1", 1, 1);
	f->resource = NULL;
	f->key = "odd";
	f = builder_failure(p.b, "x", "monitor", "node2", 1, 1);
	f->resource = f->key = NULL; /* as some versions lose it */
	f = builder_failure(p.b, "vip", "monitor", NULL, 1, 0);
	f->key = f->task = f->rc_text = f->status = NULL;
	struct judged judged = judged_build(p.b);
	assert_null(problem_command(judged_find(&judged, "failed-action", "odd@node1")));
	const struct problem *lost = judged_find(&judged, "failed-action", "@node2");
	assert_null(problem_command(lost));
	assert_non_null(strstr(lost->text, "an operation failed on node2 (monitor: "));
	assert_non_null(
		strstr(lost->text, "; this version of Pacemaker does not report the resource"));
	assert_string_equal(problem_command(judged_find(&judged, "failed-action", "vip@?")),
			    "crm_resource --why -r vip");
	judged_done(&judged);
}

static void fail_counts_near_and_past_the_threshold(void **state)
{
	struct plane p = plane_new();
	builder_history(p.b, "vip", "node1", 2, 3);
	builder_history(p.b, "vip", "node2", 3, 3);
	builder_history(p.b, "haproxy", "node3", PCMK_INFINITY, PCMK_INFINITY);
	builder_history(p.b, "haproxy", "node2", 999999, PCMK_INFINITY); /* never banned */
	builder_history(p.b, "haproxy", "node1", 1, 3);
	builder_failure(p.b, "vip", "monitor", "node2", 40, 7);
	struct judged judged = judged_build(p.b);
	assert_non_null(strstr(judged_find(&judged, "fail-count-near", "vip@node1")->text,
			       "has fail count 2/3"));
	assert_cause(&judged, judged_find(&judged, "fail-count-ban", "vip@node2"), "failed-action",
		     "vip@node2");
	judged_find(&judged, "fail-count-ban", "haproxy@node3");
	assert_int_equal(judged_index(&judged, "fail-count-ban", "haproxy@node2"),
			 PROBLEM_NO_CAUSE);
	assert_int_equal(judged_index(&judged, "fail-count-near", "haproxy@node1"),
			 PROBLEM_NO_CAUSE);
	judged_done(&judged);
}

static void fencing_that_failed_matters_until_it_succeeds(void **state)
{
	struct plane p = plane_new();
	builder_fencing(p.b, "node1", "success"); /* newest first */
	builder_fencing(p.b, "node1", "failed");
	builder_fencing(p.b, "node2", "failed")->exit_reason = "no agent";
	builder_fencing(p.b, "node3", "failed");
	builder_fencing(p.b, "node3", "failed");
	builder_fencing(p.b, "node3", "success");
	builder_fencing(p.b, "elsewhere", "failed");
	plane_lose(&p, 2);
	p.nodes[2]->unclean = TRI_TRUE;
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_index(&judged, "fencing-failed", "node1"), PROBLEM_NO_CAUSE);
	const struct problem *back = judged_find(&judged, "fencing-failed", "node2");
	assert_int_equal(back->severity, SEVERITY_WARNING);
	assert_non_null(strstr(back->text, "no agent"));
	assert_string_equal(problem_command(back), "stonith_admin --cleanup --history node2");
	const struct problem *failed = judged_find(&judged, "fencing-failed", "node3");
	assert_int_equal(failed->severity, SEVERITY_CRITICAL);
	assert_cause(&judged, failed, "node-unclean", "node3");
	assert_int_equal(judged_find(&judged, "fencing-failed", "elsewhere")->severity,
			 SEVERITY_WARNING);
	judged_done(&judged);
}

static void fencing_that_could_not_be_fetched_is_unknown(void **state)
{
	struct plane p = plane_new();
	struct judged judged = judged_build(p.b);
	size_t skipped = judged.problems->skipped_count;
	assert_int_equal(judged.cluster->counts.fencing_events, 0);
	judged_done(&judged);

	p = plane_new();
	builder_fencing_unavailable(p.b);
	judged = judged_build(p.b);
	assert_int_equal(judged.cluster->counts.fencing_events, -1);
	assert_int_equal(judged.problems->skipped_count, skipped + 2);
	assert_string_equal(judged.problems->skipped[0], "fencing-failed");
	assert_string_equal(judged.problems->skipped[1], "fencing-pending");
	judged_done(&judged);
}

/* Pacemaker would then manage no resource. */
static void fencing_without_a_device_is_not_switched_on(UNUSED void **state)
{
	struct builder *b = builder_members("node1", NULL);
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE;
	struct judged judged = judged_build(b);
	const struct problem *off = judged_find(&judged, "stonith-disabled", "");
	assert_null(problem_command(off));
	assert_string_equal(PROBLEM_OTHERWISE(off), "configure a fence device first, then");
	assert_string_equal(problem_otherwise_command(off),
			    "crm_attribute --type=crm_config --name=stonith-enabled --update=true");
	judged_done(&judged);
}

static void options_and_left_overs_are_told(void **state)
{
	struct plane p = plane_new();
	builder_pacemaker(p.b)->stonith_enabled = TRI_FALSE;
	builder_pacemaker(p.b)->stop_all_resources = TRI_TRUE;
	plane_stop(p.vip);
	builder_ban(p.b, "cli-ban-vip-on-node2", "vip", "node2");
	builder_ban(p.b, "location-vip", "vip", "node3")->score = -5;
	builder_ticket(p.b, "siteA", "granted");
	builder_ticket(p.b, "siteB", "revoked");
	builder_ticket(p.b, "siteC", "granted")->standby = TRI_TRUE;
	struct judged judged = judged_build(p.b);
	judged_find(&judged, "stonith-disabled", "");
	judged_find(&judged, "stop-all-resources", "");
	assert_no_problem(&judged, "resource-stopped"); /* it should not run */
	assert_string_equal(problem_command(judged_find(&judged, "leftover-constraint",
							"cli-ban-vip-on-node2")),
			    "crm_resource --clear -r vip -N node2");
	assert_int_equal(judged_index(&judged, "leftover-constraint", "location-vip"),
			 PROBLEM_NO_CAUSE);
	assert_int_equal(judged_index(&judged, "ticket-not-granted", "siteA"), PROBLEM_NO_CAUSE);
	judged_find(&judged, "ticket-not-granted", "siteB");
	judged_find(&judged, "ticket-not-granted", "siteC");
	judged_done(&judged);
}

/* Booth takes away a ticket that it has not renewed. A file that was saved before the ticket expired does not show the
 * present. */
static void a_ticket_that_was_not_renewed_is_reported(void **state)
{
	enum { LIVE, SAVED_BEFORE, SAVED_AFTER, CASES };
	for (int i = LIVE; i < CASES; i++) {
		struct plane p = plane_new();
		int64_t ago_ms = i == SAVED_BEFORE ? 7200000 : i == SAVED_AFTER ? 60000 : 0;
		builder_pacemaker(p.b)->last_update.ms = BUILDER_NOW_MS - ago_ms;
		builder_ticket(p.b, "late", "granted")->expires_ms = BUILDER_NOW_MS - 3600000;
		builder_ticket(p.b, "held", "granted")->expires_ms = BUILDER_NOW_MS + 300000;
		builder_ticket(p.b, "gone", "revoked")->expires_ms = BUILDER_NOW_MS - 3600000;
		builder_ticket(p.b, "manual", "granted");
		struct snapshot *snapshot = builder_snapshot(p.b);
		for (size_t s = 0; i != LIVE && s < snapshot->source_count; s++)
			snapshot->sources[s].kind = "cib";
		struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
		judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
		if (i == SAVED_BEFORE)
			assert_no_problem(&judged, "ticket-expired");
		else
			assert_string_equal(
				problem_command(judged_find(&judged, "ticket-expired", "late")),
				"booth list");
		assert_int_equal(judged_index(&judged, "ticket-expired", "held"), PROBLEM_NO_CAUSE);
		assert_int_equal(judged_index(&judged, "ticket-expired", "gone"), PROBLEM_NO_CAUSE);
		assert_int_equal(judged_index(&judged, "ticket-expired", "manual"),
				 PROBLEM_NO_CAUSE);
		snapshot_unref(snapshot);
		judged_done(&judged);
	}
}

static void a_second_copy_that_only_a_probe_found_was_started_outside_the_cluster(void **state)
{
	static const struct {
		int32_t probe_rc;
		const char *next_task, *then;
	} rows[] = {
		{ 0, "monitor", "started on node2 outside" },
		{ 0, "start", NULL },
		{ 7, "monitor", NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		builder_run(p.b, p.proxy, PCMK_ROLE_STARTED, "node2");
		struct pcmk_history *history = builder_history(p.b, "haproxy", "node2", 0, 3);
		builder_operation(p.b, history, "probe", 1, rows[i].probe_rc);
		builder_operation(p.b, history, rows[i].next_task, 2, 0);
		struct judged judged = judged_build(p.b);
		assert_mentions(
			judged_find(&judged, "resource-multiple-active", "haproxy")->statement.then,
			rows[i].then);
		judged_done(&judged);
	}
}

static void a_resource_that_a_lost_ticket_has_frozen_needs_no_cleanup(void **state)
{
	struct builder *b = builder_members("node1", NULL);
	struct pcmk_resource *db = builder_resource(b, NULL, PCMK_PRIMITIVE, "db", "systemd:db");
	builder_run(b, db, PCMK_ROLE_STARTED, "node1");
	db->blocked = TRI_TRUE;
	builder_ticket(b, "site", "revoked");
	builder_cib(b, "<resources><primitive id='db' class='systemd' "
		       "type='db'/></resources><constraints><rsc_ticket id='t' rsc='db' "
		       "ticket='site' loss-policy='freeze'/></constraints>");
	struct judged judged = judged_build(b);
	assert_mentions(problem_command(assert_judged(&judged, PROBLEM_RESOURCE_BLOCKED,
						      SEVERITY_WARNING, "frozen")),
			"crm_mon -1 --tickets");
	judged_done(&judged);
}

static void an_unmanaged_clone_says_whether_it_serves(void **state)
{
	static const struct {
		enum pcmk_role role;
		const char *then;
	} rows[] = {
		{ PCMK_ROLE_PROMOTED, NULL },
		{ PCMK_ROLE_UNPROMOTED, "no instance is promoted" },
		{ PCMK_ROLE_STOPPED, "not running" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		for (size_t k = 0; k < ARRAY_SIZE(p.galera); k++) {
			p.galera[k]->managed = TRI_FALSE;
			plane_stop(p.galera[k]);
		}
		if (rows[i].role != PCMK_ROLE_STOPPED)
			builder_run(p.b, p.galera[0], rows[i].role, "node1");
		struct judged judged = judged_build(p.b);
		const struct problem *unmanaged =
			judged_find(&judged, "resource-unmanaged", "galera-clone");
		assert_mentions(unmanaged->statement.then, rows[i].then);
		assert_mentions(unmanaged->text, "will not start");
		judged_done(&judged);
	}
}

static void an_orphan_that_still_runs_is_located_before_it_is_forgotten(void **state)
{
	for (int runs = 0; runs <= 1; runs++) {
		struct plane p = plane_new();
		struct pcmk_resource *old =
			builder_resource(p.b, NULL, PCMK_PRIMITIVE, "old", "systemd:old");
		old->orphaned = TRI_TRUE;
		if (runs)
			builder_run(p.b, old, PCMK_ROLE_STARTED, "node1");
		struct judged judged = judged_build(p.b);
		const struct problem *orphan = judged_find(&judged, "resource-orphaned", "old");
		assert_mentions(orphan->text, runs ? "still running" : "history remains");
		assert_mentions(problem_command(orphan), runs ? "--locate" : "--refresh");
		judged_done(&judged);
	}
}

static void a_failure_is_old_once_the_resource_has_started_on_another_node(void **state)
{
	for (int is_later = 0; is_later <= 1; is_later++) {
		struct plane p = plane_new();
		const int64_t failed_ms =
			builder_failure(p.b, "vip", "monitor", "node2", 50, 7)->last_change.ms;
		builder_operation(p.b, builder_history(p.b, "vip", "node1", 0, 3), "start", 9, 0)
			->last_change.ms = failed_ms + (is_later ? 5000 : -5000);
		struct judged judged = judged_build(p.b);
		assert_int_equal(judge_first(&judged, PROBLEM_FAILED_ACTION_OLD) != NULL, is_later);
		judged_done(&judged);
	}
}

static void two_resources_must_not_put_one_address_on_two_nodes(void **state)
{
#define ADDRESS_OF(id, type) \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='" type \
	"'><instance_attributes id='a" id "'><nvpair id='b" id \
	"' name='ip' value='192.0.2.5'/></instance_attributes></primitive>"
	static const struct {
		const char *type, *node;
		bool is_twice;
	} rows[] = {
		{ "IPaddr2", "node2", true },
		{ "IPaddr", "node2", true },
		{ "IPaddr2", "node1", false },
		{ "aws-vpc-move-ip", "node2", false },
	};
	struct arena *arena = arena_new();
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("node1", "node2", NULL);
		builder_run(
			b,
			builder_resource(b, NULL, PCMK_PRIMITIVE, "one", "ocf:heartbeat:IPaddr2"),
			PCMK_ROLE_STARTED, "node1");
		builder_run(b,
			    builder_resource(b, NULL, PCMK_PRIMITIVE, "two",
					     arena_printf(arena, "ocf:heartbeat:%s", rows[i].type)),
			    PCMK_ROLE_STARTED, rows[i].node);
		builder_cib(b, arena_printf(arena,
					    "<resources>" ADDRESS_OF("one", "IPaddr2")
						    ADDRESS_OF("two", "%s") "</resources>",
					    rows[i].type));
		struct judged judged = judged_build(b);
		const struct problem *twice = judge_first(&judged, PROBLEM_ADDRESS_TWICE);
		assert_mentions(twice == NULL ? NULL : twice->text,
				rows[i].is_twice ? "on node1 and node2" : NULL);
		judged_done(&judged);
	}
	arena_free(arena);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_ticket_that_was_not_renewed_is_reported),
		cmocka_unit_test(unmanaged_is_told_of_the_whole_once),
		cmocka_unit_test(failed_resource_has_its_reason),
		cmocka_unit_test(blocked_is_told_below_its_failure),
		cmocka_unit_test(a_command_changes_is_managed_where_it_is_set),
		cmocka_unit_test(stopped_is_a_problem_only_where_it_should_run),
		cmocka_unit_test(what_a_probe_found_is_a_reason),
		cmocka_unit_test(a_failed_start_is_reported_with_nodes_and_reason),
		cmocka_unit_test(banned_from_every_node_is_told_with_that_reason),
		cmocka_unit_test(clone_is_missed_where_it_has_run),
		cmocka_unit_test(replica_that_runs_in_part_is_missed),
		cmocka_unit_test(a_bundle_of_empty_containers_is_down),
		cmocka_unit_test(runs_on_several_nodes),
		cmocka_unit_test(an_unmanaged_stopped_resource_is_down),
		cmocka_unit_test(an_unmanaged_resource_with_failures_needs_a_cleanup),
		cmocka_unit_test(a_resource_blocked_on_two_nodes_is_stopped_by_hand),
		cmocka_unit_test(one_haproxy_does_not_show_the_state_of_others),
		cmocka_unit_test(the_effect_on_users_is_reported_if_it_is_known),
		cmocka_unit_test(all_else_runs_only_beside_the_one_loss_that_is_named),
		cmocka_unit_test(a_full_haproxy_names_the_affected_services),
		cmocka_unit_test(in_maintenance_only_haproxys_reports_count),
		cmocka_unit_test(all_that_is_up_does_not_hide_a_danger),
		cmocka_unit_test(disabled_is_told_of_the_whole_once),
		cmocka_unit_test(a_stopped_group_is_one_problem),
		cmocka_unit_test(an_address_that_is_kept_down_is_named),
		cmocka_unit_test(an_address_of_a_cloud_is_missed_once),
		cmocka_unit_test(a_target_role_is_told_where_it_is_set),
		cmocka_unit_test(a_clone_is_not_missed_where_it_never_ran),
		cmocka_unit_test(a_command_for_a_node_is_quoted_for_its_shell_too),
		cmocka_unit_test(failure_that_was_overcome_is_old),
		cmocka_unit_test(a_failed_promotion_lasts_until_one_leads),
		cmocka_unit_test(resources_in_a_stopped_virtual_machine_are_down),
		cmocka_unit_test(a_recovered_resource_has_its_number_of_failures),
		cmocka_unit_test(failures_without_a_resource_or_node_are_told),
		cmocka_unit_test(fail_counts_near_and_past_the_threshold),
		cmocka_unit_test(fencing_that_failed_matters_until_it_succeeds),
		cmocka_unit_test(fencing_that_could_not_be_fetched_is_unknown),
		cmocka_unit_test(fencing_without_a_device_is_not_switched_on),
		cmocka_unit_test(a_resource_is_not_down_since_a_failure_that_it_survived),
		cmocka_unit_test(options_and_left_overs_are_told),
		cmocka_unit_test(
			a_second_copy_that_only_a_probe_found_was_started_outside_the_cluster),
		cmocka_unit_test(a_resource_that_a_lost_ticket_has_frozen_needs_no_cleanup),
		cmocka_unit_test(an_unmanaged_clone_says_whether_it_serves),
		cmocka_unit_test(an_orphan_that_still_runs_is_located_before_it_is_forgotten),
		cmocka_unit_test(a_failure_is_old_once_the_resource_has_started_on_another_node),
		cmocka_unit_test(two_resources_must_not_put_one_address_on_two_nodes),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
