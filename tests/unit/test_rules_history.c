/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules that a single reading tries too, and that know more where somebody looks again and again. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "report/tables/words.h"
#include "support/letters.h"
#include "support/plane.h"
#include "support/test.h"

#define NOW BUILDER_NOW_MS

/* The plane at one time, judged and noted. Takes it. */
static struct judged look(struct plane *p, struct history *h, int64_t now_ms)
{
	struct judged judged = { .cluster = builder_join(p->b, NULL, 0) };
	history_observe(h, judged.cluster, now_ms);
	judged.problems = problems_judge(judged.cluster, h, now_ms, NULL);
	assert_well_formed(judged.problems);
	history_note(h, judged.problems, now_ms);
	return judged;
}

/* `down`: the nodes to which link 2 is down, as bits. `words`: of the link's problem, or NULL if it has none. */
static void expect_link(struct history *h, unsigned down, int64_t second, const char *words)
{
	struct plane p = plane_new();
	for (unsigned i = 1; i < 3; i++)
		builder_link(p.b, p.members[i], 2, (down >> i & 1) == 0);
	struct judged judged = look(&p, h, NOW + second * 1000);
	assert_int_equal(judged_count_top(&judged, SEVERITY_WARNING), words != NULL);
	if (words != NULL)
		assert_non_null(strstr(judged.problems->items[0].text, words));
	judged_done(&judged);
}

static void a_flapping_link_is_a_problem_while_it_is_up(void **state)
{
	static const struct {
		unsigned down;
		const char *flaps;
	} rows[] = { { 2, "link 2 to node2 is flapping" }, { 6, "link 2 on node1 is flapping" } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct history *h = history_new();
		expect_link(h, 0, 0, NULL);
		expect_link(h, rows[i].down, 1, "is down");
		expect_link(h, 0, 4, NULL);
		expect_link(h, rows[i].down, 7, "is down");
		expect_link(h, rows[i].down, 8, "it is flapping");
		expect_link(h, 0, 10, rows[i].flaps);
		expect_link(h, 0, 30, NULL);
		history_free(h);
	}
}

/* Whether the stopped address is a problem. */
static bool vip_is_told(struct history *h, bool stopped, bool failed, int64_t now_ms)
{
	struct plane p = plane_new();
	if (stopped)
		plane_stop(p.vip);
	if (failed)
		builder_failure(p.b, "vip", "start", "node1", 9, 1);
	struct judged judged = look(&p, h, now_ms);
	bool told = judged_index(&judged, "resource-stopped", "vip") != PROBLEM_NO_CAUSE;
	judged_done(&judged);
	return told;
}

/* In each second every server got 10 connections, and one of them refused them. */
static void refusals_count(struct plane *p, size_t server, int64_t seconds)
{
	for (size_t i = 0; i < 3; i++) {
		p->servers[i]->numbers[HAP_STOT] = 10 * seconds;
		p->servers[i]->numbers[HAP_ECON] = i == server ? 10 * seconds : 0;
	}
	p->backend->numbers[HAP_STOT] = 30 * seconds;
	p->backend->numbers[HAP_ECON] = 10 * seconds;
}

/* The plane after so many seconds in which its first server refused connections. Its third node is lost. */
static struct judged refusals_look(struct history *h, int64_t seconds, bool is_proxy_down)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	plane_stop(p.galera[2]);
	if (is_proxy_down) {
		plane_stop(p.proxy);
		builder_failure(p.b, "haproxy", "start", "node1", 9, 1);
	}
	refusals_count(&p, 0, seconds);
	return look(&p, h, NOW + seconds * 1000);
}

/* The gravest problem is the node, and does not say that requests fail. */
static void users_get_the_losses_of_other_problems_too(void **state)
{
	struct history *h = history_new();
	struct judged judged;
	for (int64_t seconds = 0; seconds < 30; seconds += 5) {
		judged = refusals_look(h, seconds, false);
		judged_done(&judged);
	}
	judged = refusals_look(h, 30, false);
	assert_string_equal(judged.problems->items[0].code, "node-offline");
	assert_string_equal(judged.problems->users, "galera is losing some requests");
	assert_string_equal(letters_of(judged.problems).narrow, "SOME REQUESTS FAIL");
	const struct world_cluster wc = { .cluster = judged.cluster,
					  .problems = judged.problems,
					  .snapshot = judged.cluster->snapshot };
	assert_string_equal(service_word(&wc, judged.cluster->services), "DEGRADED");
	assert_int_equal(service_mark(&wc, judged.cluster->services), MARK_WARNING);
	judged_done(&judged);
	judged = refusals_look(h, 35, true);
	assert_string_equal(judged.problems->users,
			    "haproxy is affected, and some requests are failing");
	judged_done(&judged);
	history_free(h);
}

/* Only the server on the lost node refuses, and its checks have begun to fail. */
static void requests_to_a_lost_node_fail_only_until_its_checks_do(void **state)
{
	struct history *h = history_new();
	for (int64_t seconds = 0; seconds <= 30; seconds += 5) {
		struct plane p = plane_new();
		plane_lose(&p, 2);
		plane_stop(p.galera[2]);
		plane_server(p.servers[2], HAP_STATE_UP, "UP 2/5");
		p.servers[2]->texts[HAP_CHECK_STATUS] = "L4TOUT";
		refusals_count(&p, 2, seconds);
		struct judged judged = look(&p, h, NOW + seconds * 1000);
		if (seconds == 30)
			assert_string_equal(
				judged.problems->users,
				"galera is losing some requests; wait for HAProxy to drop node3");
		judged_done(&judged);
	}
	history_free(h);
}

/* The checks on the lost node fail, but the requests fail on another one. */
static void nobody_is_told_to_wait_for_another_servers_errors(void **state)
{
	struct history *h = history_new();
	for (int64_t seconds = 0; seconds <= 30; seconds += 5) {
		struct plane p = plane_new();
		plane_lose(&p, 2);
		plane_stop(p.galera[2]);
		plane_server(p.servers[2], HAP_STATE_UP, "UP 2/5");
		p.servers[2]->texts[HAP_CHECK_STATUS] = "L4TOUT";
		refusals_count(&p, 0, seconds);
		struct judged judged = look(&p, h, NOW + seconds * 1000);
		if (seconds == 30)
			assert_string_equal(judged.problems->users,
					    "galera is losing some requests");
		judged_done(&judged);
	}
	history_free(h);
}

static void a_resource_that_moves_is_no_emergency(void **state)
{
	struct history *h = history_new();
	assert_false(vip_is_told(h, false, false, NOW));
	assert_false(vip_is_told(h, true, false, NOW + 2000));
	assert_false(vip_is_told(h, true, false, NOW + 6000));
	assert_false(vip_is_told(h, false, false, NOW + 8000));
	/* It stays stopped: that is no move any more. */
	assert_false(vip_is_told(h, true, false, NOW + 10000));
	assert_false(vip_is_told(h, true, false, NOW + 18000));
	assert_true(vip_is_told(h, true, false, NOW + 20000));
	history_free(h);
}

/* The proxy of the group, while the address before it is in `role`: its node was put into standby. */
static struct judged follow(struct history *h, enum pcmk_role role, int64_t now_ms)
{
	struct plane p = plane_new();
	p.nodes[0]->standby = TRI_TRUE;
	p.vip->role = role;
	plane_stop(p.proxy);
	return look(&p, h, now_ms);
}

/* A group moves member by member, and one may need minutes: the rest is not stuck, and the standby need not be ended. */
static void members_behind_a_moving_one_are_reported_as_waiting(void **state)
{
	static const struct {
		enum pcmk_role role;
		const char *text;
	} cases[] = { { PCMK_ROLE_STOPPING, "haproxy is down: vip is still stopping" },
		      { PCMK_ROLE_STARTING, "haproxy is down: vip is still starting" } };
	struct history *h = history_new();
	assert_false(vip_is_told(h, false, false, NOW));
	for (int64_t ms = 1000; ms <= 9000; ms += 4000) {
		struct judged judged = follow(h, PCMK_ROLE_STOPPING, NOW + ms);
		assert_no_problem(&judged, "resource-stopped");
		judged_done(&judged);
	}
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct judged judged = follow(h, cases[i].role, NOW + 12000 + (int64_t)i * 4000);
		const struct problem *p = judged_find(&judged, "resource-stopped", "haproxy");
		assert_string_equal(p->text, cases[i].text);
		assert_int_equal(p->severity, SEVERITY_CRITICAL);
		assert_true(p->under_way);
		assert_null(problem_command(p));
		judged_done(&judged);
	}
	history_free(h);
}

/* The group was on node1, which is fenced after two seconds: then the address starts elsewhere, and the rest behind it. */
static struct judged lose_group(struct history *h, int after_s)
{
	struct plane p = plane_new();
	if (after_s > 0) {
		plane_lose(&p, 0);
		p.nodes[0]->unclean = after_s < 2 ? TRI_TRUE : TRI_FALSE;
	}
	if (after_s >= 2) {
		builder_fencing(p.b, "node1", "success")->completed.ms = NOW + 2000;
		plane_stop(p.vip);
		plane_stop(p.proxy);
	}
	if (after_s > 2)
		builder_run(p.b, p.vip, PCMK_ROLE_STARTING, "node2");
	return look(&p, h, NOW + 1000 * after_s);
}

static void resources_of_a_lost_node_are_reported_with_it(void **state)
{
	struct history *h = history_new();
	for (int after_s = 0; after_s <= 8; after_s++) {
		struct judged judged = lose_group(h, after_s);
		assert_int_equal(judged_count_top(&judged, SEVERITY_CRITICAL), after_s > 0);
		if (after_s > 0)
			assert_string_equal(judged.problems->items[0].subject, "node1");
		judged_done(&judged);
	}
	history_free(h);
}

/* A group that was down starts in its order. */
static void members_that_wait_for_a_start_are_listed_below_it(void **state)
{
	struct history *h = history_new();
	for (int i = 0; i < 2; i++) {
		struct plane p = plane_new();
		plane_stop(p.vip);
		plane_stop(p.proxy);
		if (i == 1)
			builder_run(p.b, p.vip, PCMK_ROLE_STARTING, "node2");
		struct judged judged = look(&p, h, NOW + 2000 * i);
		assert_cause(&judged, judged_find(&judged, "resource-stopped", "haproxy"),
			     "resource-stopped", "vip");
		judged_done(&judged);
	}
	history_free(h);
}

/* The resource was reported as down, and has failed before: that is one problem, not two. */
static void a_restart_after_a_failure_is_one_problem(void **state)
{
	struct history *h = history_new();
	assert_true(vip_is_told(h, true, true, NOW));
	struct plane p = plane_new();
	p.vip->role = PCMK_ROLE_STARTING;
	p.vip->failed = TRI_TRUE;
	struct judged judged = look(&p, h, NOW + 2000);
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "vip"), "resource-failed",
		     "vip");
	judged_done(&judged);
	history_free(h);
}

static void a_clock_that_is_set_hides_nothing_and_hurries_nothing(void **state)
{
	struct history *h = history_new();
	assert_false(vip_is_told(h, false, false, NOW));
	assert_false(vip_is_told(h, true, false, NOW + 1000));
	history_clock_set(h, 3600000);
	assert_false(vip_is_told(h, true, false, NOW + 3609000));
	assert_true(vip_is_told(h, true, false, NOW + 3611000));
	assert_false(vip_is_told(h, false, false, NOW + 3612000));
	assert_false(vip_is_told(h, true, false, NOW + 3613000));
	/* A check that continues from a file knows the outage only from there. */
	assert_false(vip_is_told(h, true, false, NOW));
	assert_true(vip_is_told(h, true, false, NOW + 11000));
	history_free(h);
}

/* Without the CIB it is unknown which resources need a ticket; but one that ran for long without it does not. */
static void a_resource_that_ran_without_a_ticket_needs_none(void **state)
{
	const int64_t minute = 60000;
	static const int stops[] = { 21, 50 }; /* the ticket was taken away after 20 */
	for (size_t i = 0; i < ARRAY_SIZE(stops); i++) {
		struct history *h = history_new();
		/* A stop that is new may be a move, so it is looked at twice. */
		for (int after = 0; after <= 80; after += 20) {
			struct plane p = plane_new();
			if (after > 0)
				builder_ticket(p.b, "site", "revoked");
			if (after >= 60) {
				plane_stop(p.vip);
				builder_operation(p.b, builder_history(p.b, "vip", "node1", 0, 0),
						  "stop", 9, 0)
					->last_change.ms = NOW + stops[i] * minute;
			}
			struct judged judged = look(&p, h, NOW + after * minute);
			if (after == 80)
				assert_int_equal(
					judged_find(&judged, "resource-stopped", "vip")->severity,
					stops[i] == 21 ? SEVERITY_WARNING : SEVERITY_CRITICAL);
			judged_done(&judged);
		}
		history_free(h);
	}
}

/* Whether a database without a primary is reported. During a takeover it looks the same for some seconds. */
static bool database_is_told(struct history *h, bool leads, int64_t now_ms)
{
	struct plane p = plane_new();
	struct pcmk_resource *clone = builder_resource(p.b, NULL, PCMK_CLONE, "disk-clone", NULL);
	clone->promotable = TRI_TRUE;
	for (int i = 0; i < 2; i++) {
		struct pcmk_resource *disk =
			builder_resource(p.b, clone, PCMK_PRIMITIVE, "disk", "ocf:linbit:drbd");
		builder_run(p.b, disk, leads && i == 0 ? PCMK_ROLE_PROMOTED : PCMK_ROLE_UNPROMOTED,
			    plane_names[i]);
		builder_attribute(p.b, p.nodes[i], "master-disk", "10000");
	}
	struct judged judged = look(&p, h, now_ms);
	bool told = judged_index(&judged, "application-down", "disk") != PROBLEM_NO_CAUSE;
	judged_done(&judged);
	return told;
}

static void a_single_reading_reports_a_database_as_down_at_once(void **state)
{
	struct history *h = history_new();
	assert_true(database_is_told(h, false, NOW));
	assert_true(database_is_told(h, false, NOW + 2000)); /* still reported */
	history_free(h);

	h = history_new();
	assert_false(database_is_told(h, true, NOW));
	assert_false(database_is_told(h, false, NOW + 2000)); /* it may be a takeover */
	assert_false(database_is_told(h, false, NOW + 8000));
	assert_true(database_is_told(h, false, NOW + 12000));
	history_free(h);

	h = history_new();
	assert_false(database_is_told(h, true, NOW));
	assert_true(database_is_told(h, false, NOW + 60000)); /* the next "check" in a minute */
	history_free(h);
}

/* An alarm about a lost node must include the resources that are down with it. */
static void a_node_that_runs_nothing_names_the_stopped_resources(void **state)
{
	static const struct {
		bool lost;
		enum pcmk_role vip;
		const char *code;
		const char *text;
	} cases[] = {
		{ false, PCMK_ROLE_STARTED, "node-standby",
		  "node2 is in standby; resources are running on other nodes" },
		{ false, PCMK_ROLE_STARTING, "node-standby", "node2 is in standby" },
		{ false, PCMK_ROLE_STOPPED, "node-standby",
		  "node2 is in standby; vip is down; Pacemaker is moving resources to other "
		  "nodes" },
		{ true, PCMK_ROLE_STOPPED, "node-offline",
		  "node2 is unexpectedly offline; vip is down; Pacemaker is moving resources to "
		  "other nodes" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct history *h = history_new();
		assert_false(vip_is_told(h, false, false, NOW));
		struct plane p = plane_new();
		plane_stop(p.galera[1]);
		plane_stop(p.fence);
		builder_run(p.b, p.fence, PCMK_ROLE_STARTED, "node3");
		if (cases[i].lost)
			plane_lose(&p, 1);
		else
			p.nodes[1]->standby = TRI_TRUE;
		if (cases[i].vip == PCMK_ROLE_STOPPED)
			plane_stop(p.vip);
		p.vip->role = cases[i].vip;
		struct judged judged = look(&p, h, NOW + 2000);
		assert_string_equal(judged_find(&judged, cases[i].code, "node2")->text,
				    cases[i].text);
		judged_done(&judged);
		history_free(h);
	}
}

static void a_resource_that_has_failed_is_told_at_once(void **state)
{
	struct history *h = history_new();
	assert_false(vip_is_told(h, false, false, NOW));
	assert_true(vip_is_told(h, true, true, NOW + 2000));
	history_free(h);
}

static void a_resource_that_no_node_may_take_does_not_move(void **state)
{
	struct history *h = history_new();
	assert_false(vip_is_told(h, false, false, NOW));
	struct plane p = plane_new();
	plane_stop(p.vip);
	for (int i = 0; i < 3; i++)
		builder_ban(p.b, "location", "vip", plane_names[i]);
	struct judged judged = look(&p, h, NOW + 2000);
	judged_find(&judged, "resource-stopped", "vip");
	judged_done(&judged);
	history_free(h);
}

static void a_check_each_minute_waits_for_nothing(void **state)
{
	struct history *h = history_new();
	assert_true(vip_is_told(h, true, false, NOW)); /* the first look of all */
	assert_false(vip_is_told(h, false, false, NOW + 60000));
	assert_true(vip_is_told(h, true, false, NOW + 120000));
	history_free(h);
}

/* The same history from a file, as "check --state" has it. */
static struct history *save_and_load(struct history *h)
{
	char *data = NULL;
	size_t len = 0;
	FILE *out = open_memstream(&data, &len);
	assert_true(file_history_save(h, "c", out));
	fclose(out);
	history_free(h);
	struct error err;
	assert_true(file_history_load(data, len, "c", &h, &err));
	free(data);
	return h;
}

static void a_reported_problem_stays_until_it_is_over(void **state)
{
	struct history *h = history_new();
	assert_true(vip_is_told(h, true, false, NOW));
	assert_true(vip_is_told(h, true, false, NOW + 2000));
	h = save_and_load(h);
	assert_true(vip_is_told(h, true, false, NOW + 4000));
	struct plane p = plane_new(); /* it is being started, and may fail as before */
	plane_stop(p.vip);
	p.vip->role = PCMK_ROLE_STARTING;
	struct judged judged = look(&p, h, NOW + 6000);
	judged_find(&judged, "resource-stopped", "vip");
	judged_done(&judged);
	assert_false(vip_is_told(h, false, false, NOW + 8000));
	assert_false(vip_is_told(h, true, false, NOW + 10000)); /* a move again */
	h = save_and_load(h);
	assert_false(vip_is_told(h, true, false, NOW + 12000));
	assert_true(vip_is_told(h, true, false, NOW + 20000));
	history_free(h);
}

/* Of a clone that moves an instance, too. */
static void a_part_that_moves_is_no_emergency(void **state)
{
	struct history *h = history_new();
	for (int64_t s = 0; s <= 12; s += 4) {
		struct plane p = plane_new();
		if (s > 0)
			plane_stop(p.galera[2]);
		struct judged judged = look(&p, h, NOW + s * 1000);
		assert_int_equal(judged_index(&judged, "resource-stopped", "galera-clone"),
				 PROBLEM_NO_CAUSE);
		judged_done(&judged);
	}
	struct plane p = plane_new();
	plane_stop(p.galera[2]);
	struct judged judged = look(&p, h, NOW + 14000);
	judged_find(&judged, "resource-stopped", "galera-clone");
	judged_done(&judged);
	history_free(h);
}

static int64_t standby_since(struct history *h, int64_t now_ms)
{
	struct plane p = plane_new();
	p.nodes[1]->standby = TRI_TRUE;
	struct judged judged = look(&p, h, now_ms);
	int64_t since = judged_find(&judged, "node-standby", "node2")->since_ms;
	judged_done(&judged);
	return since;
}

static void since_when_is_known_of_what_began_while_we_looked(void **state)
{
	struct history *h = history_new();
	assert_int_equal(standby_since(h, NOW), -1); /* it was there when we came */
	assert_int_equal(standby_since(h, NOW + 5000), -1);
	struct plane p = plane_new();
	struct judged judged = look(&p, h, NOW + 10000);
	judged_done(&judged);
	standby_since(h, NOW + 15000);
	assert_int_equal(standby_since(h, NOW + 20000), NOW + 15000);
	assert_int_equal(history_seen_ms(h, "node-standby", "node1"), -1);
	history_free(h);
}

/* The problem of a galera of which all follow, as it is told at a time; NULL: it is not. */
static const char *not_promoted(struct history *h, const char *target_role, bool failed,
				int64_t now_ms)
{
	static char text[200];
	struct plane p = plane_new();
	p.galera[0]->role = PCMK_ROLE_UNPROMOTED;
	p.galera[0]->target_role = target_role;
	if (failed)
		builder_failure(p.b, "galera", "promote", "node1", 9, 1);
	struct judged judged = look(&p, h, now_ms);
	size_t at = judged_index(&judged, "resource-not-promoted", "galera-clone");
	if (at != PROBLEM_NO_CAUSE)
		snprintf(text, sizeof(text), "%s", judged.problems->items[at].text);
	judged_done(&judged);
	return at == PROBLEM_NO_CAUSE ? NULL : text;
}

static void what_only_follows_is_missed_when_nobody_is_promoted_in_time(void **state)
{
	struct history *h = history_new();
	assert_string_equal(not_promoted(h, NULL, false, NOW),
			    "galera-clone has no promoted instance");
	assert_null(not_promoted(h, "Slave", false, NOW)); /* a person wants it so */
	history_free(h);

	h = history_new();
	struct plane p = plane_new();
	struct judged judged = look(&p, h, NOW);
	assert_no_problem(&judged, "resource-not-promoted");
	judged_done(&judged);
	assert_null(not_promoted(h, NULL, false, NOW + 2000)); /* it is moving */
	assert_non_null(strstr(not_promoted(h, NULL, true, NOW + 4000), "(promote: "));
	assert_non_null(not_promoted(h, NULL, false, NOW + 12000));
	history_free(h);
}

/* The plane with this number of failures of its address, which is up again each time. */
static struct judged look_at_fails(struct history *h, int32_t fails, int64_t now_ms)
{
	struct plane p = plane_new();
	builder_history(p.b, "vip", "node1", fails, PCMK_INFINITY);
	return look(&p, h, now_ms);
}

static void repeated_failures_are_reported_as_a_loop(void **state)
{
	struct history *h = history_new();
	struct judged judged = look_at_fails(h, 7, NOW); /* of long ago */
	judged_done(&judged);
	for (int i = 1; i <= 5; i++) {
		judged = look_at_fails(h, 7 + i, NOW + i * 2000);
		assert_int_equal(judged_index(&judged, "resource-looping", "vip@node1") !=
					 PROBLEM_NO_CAUSE,
				 i >= 3);
		if (i == 5)
			assert_string_equal(
				judged_find(&judged, "resource-looping", "vip@node1")->text,
				"vip has failed 5 times in 10s on node1: it is in a restart loop");
		judged_done(&judged);
	}
	judged = look_at_fails(h, 12, NOW + 60000); /* it has ended */
	assert_no_problem(&judged, "resource-looping");
	judged_done(&judged);
	history_free(h);
}

/* HAProxy and corosync answer first, without data on resources. */
static void old_failures_are_no_loop_after_a_start(void **state)
{
	struct history *h = history_new();
	struct plane balancer = { .b = builder_new() };
	builder_haproxy(balancer.b, "lb");
	struct judged judged = look(&balancer, h, NOW - 500);
	judged_done(&judged);
	judged = look_at_fails(h, 3, NOW);
	assert_no_problem(&judged, "resource-looping");
	judged_done(&judged);
	history_free(h);
}

/* Five minutes after the last check, which is all that is kept between them. */
static bool loops_at_next_check(int32_t before, int32_t after, int64_t apart_ms)
{
	struct history *h = history_new();
	struct judged judged = look_at_fails(h, before, NOW);
	judged_done(&judged);
	char *text;
	size_t len;
	struct error err = { "" };
	FILE *out = open_memstream(&text, &len);
	assert_true(file_history_save(h, "north", out));
	fclose(out);
	history_free(h);
	assert_true(file_history_load(text, len, "north", &h, &err));
	free(text);
	judged = look_at_fails(h, after, NOW + apart_ms);
	bool loops = judged_index(&judged, "resource-looping", "vip@node1") != PROBLEM_NO_CAUSE;
	judged_done(&judged);
	history_free(h);
	return loops;
}

static void a_loop_is_seen_from_one_check_to_the_next(void **state)
{
	assert_true(loops_at_next_check(7, 40, 300000));
	assert_true(loops_at_next_check(7, 12, 60000));
	assert_false(loops_at_next_check(7, 8, 300000));
	assert_false(loops_at_next_check(7, 12, 24 * 3600000)); /* each few hours is no loop */
	assert_false(loops_at_next_check(40, 2, 300000)); /* cleaned up, and two since */
}

/* Adds an operation that ended on a node at this time of its clock. */
static void add_done(struct plane *p, const char *resource, const char *node, int32_t call,
		     int64_t end_ms)
{
	struct pcmk_history *history = builder_history(p->b, resource, node, -1, PCMK_INFINITY);
	struct pcmk_operation *op = builder_operation(p->b, history, "monitor", call, 0);
	op->last_change.ms = end_ms;
	op->exec_ms = 0;
}

/* The plane with an operation that ended on node2 at a time of its clock, or of before. */
static struct judged look_at_clock(struct history *h, int64_t end_ms, int64_t now_ms)
{
	struct plane p = plane_new();
	builder_pacemaker(p.b)->last_update.ms = now_ms;
	add_done(&p, "galera", "node2", 9, end_ms);
	return look(&p, h, now_ms);
}

static bool is_clock_told(struct judged judged, const char *node)
{
	bool told = judged_index(&judged, "clock-differs", node) != PROBLEM_NO_CAUSE;
	judged_done(&judged);
	return told;
}

static void a_node_whose_clock_differs_is_reported(void **state)
{
	struct history *h = history_new();
	struct judged judged = look_at_clock(h, NOW - 3600000, NOW);
	assert_no_problem(&judged, "clock-differs"); /* it may be of long ago */
	judged_done(&judged);
	judged = look_at_clock(h, NOW - 600000, NOW + 2000);
	assert_string_equal(judged_find(&judged, "clock-differs", "node2")->text,
			    "node2's clock is 10m behind");
	judged_done(&judged);
	judged = look_at_clock(h, NOW + 3000, NOW + 4000); /* it was set */
	assert_no_problem(&judged, "clock-differs");
	judged_done(&judged);
	judged = look_at_clock(h, NOW + 6000 + 600000, NOW + 6000);
	assert_string_equal(judged_find(&judged, "clock-differs", "node2")->text,
			    "node2's clock is 10m ahead");
	judged_done(&judged);
	history_free(h);
}

/* While a resource starts, the status lacks the last operation that ended on its node, and a much older one is the
 * newest. */
static void an_old_operation_does_not_show_the_clock(void **state)
{
	struct history *h = history_new();
	for (int i = 0; i < 3; i++) {
		struct plane p = plane_new();
		int64_t now_ms = NOW + 2000 * i;
		builder_pacemaker(p.b)->last_update.ms = now_ms;
		add_done(&p, "galera", "node2", 9, NOW - 600000);
		if (i != 1)
			add_done(&p, "vip", "node2", 20 + i, now_ms - 1000);
		assert_false(is_clock_told(look(&p, h, now_ms), "node2"));
	}
	history_free(h);
}

static void an_operation_that_reappears_does_not_show_the_clock(void **state)
{
	struct history *h = history_new();
	for (int i = 0; i < 3; i++) {
		struct plane p = plane_new();
		builder_pacemaker(p.b)->last_update.ms = NOW + 2000 * i;
		add_done(&p, "galera", "node2", 9, NOW - 599500); /* it took longer */
		if (i != 1)
			add_done(&p, "vip", "node2", 20, NOW - 600000);
		assert_false(is_clock_told(look(&p, h, NOW + 2000 * i), "node2"));
	}
	history_free(h);
}

static void a_replica_that_returns_stays_a_warning(void **state)
{
	static const char *const containers[] = { "lb-podman-0", "lb-podman-1", "lb-podman-2" };
	struct history *h = history_new();
	for (int poll = 0; poll < 3; poll++) {
		struct plane p = plane_new();
		struct pcmk_resource *bundle = builder_resource(p.b, NULL, PCMK_BUNDLE, "lb", NULL);
		for (int i = 0; i < 3; i++) {
			struct pcmk_resource *replica =
				builder_resource(p.b, bundle, PCMK_REPLICA, "0", NULL);
			struct pcmk_resource *container =
				builder_resource(p.b, replica, PCMK_PRIMITIVE, containers[i],
						 "ocf:heartbeat:podman");
			if (i > 0 || poll == 2)
				builder_run(p.b, container,
					    i > 0 ? PCMK_ROLE_STARTED : PCMK_ROLE_STARTING,
					    plane_names[i]);
		}
		struct judged judged = look(&p, h, NOW + 20000 * poll);
		if (poll > 0)
			assert_int_equal(judged_find(&judged, "resource-stopped", "lb")->severity,
					 SEVERITY_WARNING);
		judged_done(&judged);
	}
	history_free(h);
}

/* An operation from the time when the clock was ahead keeps its time. */
static void a_clock_that_was_put_right_is_none(void **state)
{
	struct plane p = plane_new();
	builder_pacemaker(p.b)->last_update.ms = NOW;
	add_done(&p, "galera", "node2", 10, NOW + 2820000);
	add_done(&p, "vip", "node2", 11, NOW - 1000);
	/* For the clock of the asked host, this time is in the future. */
	add_done(&p, "vip", "node1", 10, NOW + 2820000);
	struct judged judged = judged_build(p.b);
	assert_no_problem(&judged, "clock-differs");
	judged_done(&judged);

	struct history *h = history_new();
	assert_true(is_clock_told(look_at_clock(h, NOW + 600000, NOW), "node2"));
	assert_false(is_clock_told(look_at_clock(h, NOW + 4000, NOW + 5000), "node2"));
	history_free(h);
}

/* In a late reading, a new operation shows a wrong clock only if its time is before the reading before. */
static void a_clock_is_not_blamed_for_a_late_reading(void **state)
{
	struct history *h = history_new();
	assert_false(is_clock_told(look_at_clock(h, NOW - 5000, NOW), "node2"));
	assert_false(is_clock_told(look_at_clock(h, NOW + 10000, NOW + 900000), "node2"));
	assert_true(is_clock_told(look_at_clock(h, NOW + 20000, NOW + 1800000), "node2"));
	history_free(h);
}

/* The host that is asked was behind by an hour: the clocks of the others never differed. */
static void a_wrong_clock_of_the_asked_host_is_not_a_nodes(void **state)
{
	struct history *h = history_new();
	const int64_t ends_ms[] = { NOW - 5000, NOW + 1000, NOW + 1000, NOW + 9000 };
	const int64_t behind_ms[] = { 3600000, 3600000, 0, 0 };
	const bool told[] = { true, true, false, false };
	for (size_t i = 0; i < ARRAY_SIZE(told); i++) {
		int64_t now_ms = NOW + (int64_t)i * 4000;
		struct plane p = plane_new();
		builder_pacemaker(p.b)->last_update.ms = now_ms - behind_ms[i];
		add_done(&p, "galera", "node2", 9, ends_ms[i]);
		assert_int_equal(is_clock_told(look(&p, h, now_ms), "node2"), told[i]);
	}
	history_free(h);
}

static void operations_from_a_partition_say_nothing_of_the_clock(void **state)
{
	struct history *h = history_new();
	assert_false(is_clock_told(look_at_clock(h, NOW - 1000, NOW), "node2"));
	struct plane p = plane_new();
	plane_lose(&p, 1);
	builder_pacemaker(p.b)->last_update.ms = NOW + 300000;
	assert_false(is_clock_told(look(&p, h, NOW + 300000), "node2"));
	assert_false(is_clock_told(look_at_clock(h, NOW + 5000, NOW + 302000), "node2"));
	assert_false(is_clock_told(look_at_clock(h, NOW + 6000, NOW + 304000), "node2"));
	assert_true(is_clock_told(look_at_clock(h, NOW + 100000, NOW + 400000), "node2"));
	history_free(h);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_flapping_link_is_a_problem_while_it_is_up),
		cmocka_unit_test(a_single_reading_reports_a_database_as_down_at_once),
		cmocka_unit_test(repeated_failures_are_reported_as_a_loop),
		cmocka_unit_test(old_failures_are_no_loop_after_a_start),
		cmocka_unit_test(a_loop_is_seen_from_one_check_to_the_next),
		cmocka_unit_test(members_behind_a_moving_one_are_reported_as_waiting),
		cmocka_unit_test(resources_of_a_lost_node_are_reported_with_it),
		cmocka_unit_test(members_that_wait_for_a_start_are_listed_below_it),
		cmocka_unit_test(a_restart_after_a_failure_is_one_problem),
		cmocka_unit_test(a_clock_that_is_set_hides_nothing_and_hurries_nothing),
		cmocka_unit_test(a_node_whose_clock_differs_is_reported),
		cmocka_unit_test(an_old_operation_does_not_show_the_clock),
		cmocka_unit_test(an_operation_that_reappears_does_not_show_the_clock),
		cmocka_unit_test(a_replica_that_returns_stays_a_warning),
		cmocka_unit_test(a_clock_that_was_put_right_is_none),
		cmocka_unit_test(a_clock_is_not_blamed_for_a_late_reading),
		cmocka_unit_test(a_wrong_clock_of_the_asked_host_is_not_a_nodes),
		cmocka_unit_test(users_get_the_losses_of_other_problems_too),
		cmocka_unit_test(requests_to_a_lost_node_fail_only_until_its_checks_do),
		cmocka_unit_test(nobody_is_told_to_wait_for_another_servers_errors),
		cmocka_unit_test(a_resource_that_moves_is_no_emergency),
		cmocka_unit_test(a_resource_that_ran_without_a_ticket_needs_none),
		cmocka_unit_test(a_node_that_runs_nothing_names_the_stopped_resources),
		cmocka_unit_test(a_resource_that_has_failed_is_told_at_once),
		cmocka_unit_test(a_resource_that_no_node_may_take_does_not_move),
		cmocka_unit_test(a_check_each_minute_waits_for_nothing),
		cmocka_unit_test(a_reported_problem_stays_until_it_is_over),
		cmocka_unit_test(a_part_that_moves_is_no_emergency),
		cmocka_unit_test(since_when_is_known_of_what_began_while_we_looked),
		cmocka_unit_test(what_only_follows_is_missed_when_nobody_is_promoted_in_time),
		cmocka_unit_test(operations_from_a_partition_say_nothing_of_the_clock),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
