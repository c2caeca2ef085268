/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Why a node is away, and the steps that follow from that. */

#include <string.h>

#include "base/arena.h"
#include "collectors/collector.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "model/opinion.h"
#include "support/judge.h"
#include "support/test.h"

static bool asks_for(const struct problem *p, enum remedy_task task)
{
	for (size_t i = 0; i < p->steps.count; i++) {
		if (p->steps.items[i].task == task)
			return true;
	}
	return false;
}

static struct plane without_node3(void)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	p.nodes[2]->unclean = p.nodes[2]->expected_up = TRI_FALSE;
	return p;
}

static void poll_fenced(struct judged *judged, struct history *h, struct plane p, int64_t fenced_s,
			int64_t now_s)
{
	builder_fencing(p.b, "node3", "success")->completed.ms = BUILDER_NOW_MS + 1000 * fenced_s;
	judge_poll(judged, h, builder_snapshot(p.b), now_s);
}

static void a_failed_stop_outlives_its_fencing_but_not_the_next_one(void **state)
{
	struct history *h = history_new();
	struct judged judged = { 0 };
	struct plane p = plane_new();
	p.nodes[2]->unclean = TRI_TRUE;
	builder_failure(p.b, "vip", "stop", "node3", 9, 1)->exit_reason = "device is busy";
	judge_poll(&judged, h, builder_snapshot(p.b), 0);

	poll_fenced(&judged, h, without_node3(), 1, 2);
	const struct problem *offline = assert_judged(
		&judged, PROBLEM_NODE_OFFLINE, SEVERITY_CRITICAL, "vip failed to stop there");
	assert_mentions(offline->text, "device is busy");
	assert_false(asks_for(offline, MANUAL_REPAIR_LINK));

	poll_fenced(&judged, h, plane_new(), 1, 3);
	const struct problem *old = assert_judged(&judged, PROBLEM_FAILED_ACTION_OLD,
						  SEVERITY_WARNING, "vip failed to stop on node3");
	assert_string_equal(problem_otherwise_command(old),
			    "stonith_admin --cleanup --history node3");
	assert_true(asks_for(old, MANUAL_RUN_COMMAND));
	judge_poll(&judged, h, builder_snapshot(plane_new().b), 4);
	assert_null(judge_first(&judged, PROBLEM_FAILED_ACTION_OLD));

	poll_fenced(&judged, h, without_node3(), 5, 6);
	offline = assert_judged(&judged, PROBLEM_NODE_OFFLINE, SEVERITY_CRITICAL, "fenced");
	assert_null(strstr(offline->text, "failed to stop"));
	assert_true(asks_for(offline, MANUAL_REPAIR_LINK));
	judged_done(&judged);
	history_free(h);
}

#define JOINED(id)         "runtime.members." #id ".status (str) = joined\n"
#define LEFT(id)           "runtime.members." #id ".status (str) = left\n"
#define AES                "totem.crypto_cipher (str) = aes256\ntotem.crypto_hash (str) = sha256\n"
#define REPORT(lines, key) "@holter corosync\n" lines "\n@holter end 0\n@holter authkey " key "\n"

static struct snapshot_source read_report(const char *text)
{
	static const struct source source = { .kind = SOURCE_LOCAL, .section = SECTION_TOOLS };
	struct error err;
	return (struct snapshot_source){
		.name = "a node",
		.kind = "ssh",
		.section_kind = SECTION_TOOLS,
		.section = collector_parse(collector_for(SECTION_TOOLS), &source, text,
					   strlen(text), NULL, &err),
		.status.state = FETCH_OK,
	};
}

static void a_lost_node_that_still_runs_is_in_another_partition(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 2);
	p.nodes[2]->unclean = TRI_TRUE;
	struct snapshot *snapshot = builder_snapshot(p.b);
	snapshot_add_tools(snapshot, 2);
	snapshot->tools[0] = read_report(REPORT(AES JOINED(1) JOINED(2) LEFT(3), "a"));
	snapshot->tools[1] = read_report(REPORT(AES LEFT(1) LEFT(2) JOINED(3), "a"));
	struct judged judged = judge_snapshot(snapshot);
	assert_judged(&judged, PROBLEM_NODE_UNCLEAN, SEVERITY_CRITICAL,
		      "another corosync partition");
	judged_done(&judged);
}

static void the_smaller_partition_is_the_one_to_repair(void **state)
{
	for (int together = 0; together <= 1; together++) {
		struct plane p = plane_new();
		plane_lose(&p, 1);
		plane_lose(&p, 2);
		builder_corosync(p.b)->quorate = builder_pacemaker(p.b)->quorate = TRI_FALSE;
		struct snapshot *snapshot = builder_snapshot(p.b);
		snapshot_add_tools(snapshot, 1);
		snapshot->tools[0] = read_report(together ? REPORT(AES JOINED(2) JOINED(3), "a")
							  : REPORT(AES JOINED(2), "a"));
		struct judged judged = judge_snapshot(snapshot);
		const struct problem *lost = judge_first(&judged, PROBLEM_NO_QUORUM);
		assert_int_equal(strstr(lost->text, "larger corosync partition") != NULL, together);
		assert_true(asks_for(lost, MANUAL_UNBLOCK));
		for (size_t i = 0; i < lost->steps.count; i++) {
			if (lost->steps.items[i].task == MANUAL_UNBLOCK)
				assert_string_equal(lost->steps.items[i].node,
						    together ? "node1" : "node2");
		}
		judged_done(&judged);
	}
}

static void a_node_that_runs_corosync_alone_is_compared_with_a_member(void **state)
{
	static const struct {
		const char *report, *text;
		enum remedy_task task;
	} rows[] = {
		{ REPORT(JOINED(3), "a"), "none/none instead of aes256/sha256", MANUAL_FIX_FILE },
		{ REPORT(AES JOINED(3), "b"), "authkey differs", MANUAL_FIX_FILE },
		{ REPORT("totem.secauth (str) = on\n" LEFT(1) JOINED(3), "a"),
		  "has not joined the other nodes", MANUAL_REPAIR_LINK },
		/* A report from before it left says nothing. */
		{ REPORT(JOINED(1) JOINED(2) JOINED(3), "b"), "was stopped", MANUAL_POWER_ON },
		{ REPORT("runtime.members.x (str) = joined\n (str) = ", "b"), "was stopped",
		  MANUAL_POWER_ON },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct snapshot *snapshot = builder_snapshot(without_node3().b);
		snapshot_add_tools(snapshot, 2);
		snapshot->tools[0] = read_report(REPORT(AES JOINED(1) JOINED(2) LEFT(3), "a"));
		snapshot->tools[1] = read_report(rows[i].report);
		struct judged judged = judge_snapshot(snapshot);
		const struct problem *p = judge_first(&judged, PROBLEM_NODE_OFFLINE);
		assert_mentions(p->text, rows[i].text);
		assert_true(asks_for(p, rows[i].task));
		assert_int_equal(asks_for(p, MANUAL_REPAIR_LINK),
				 rows[i].task == MANUAL_REPAIR_LINK);
		judged_done(&judged);
	}
}

static void a_logged_reason_is_not_that_of_a_later_failure(void **state)
{
	struct history *h = history_new();
	struct event_list past = { 0 };
	struct event *event = event_add_statement(
		&past, EVENT_RESOURCE, SEVERITY_WARNING, "web",
		&(struct statement){ .state = "failed", .why = "no status page" });
	event->logged = TIMELINE_FAILURE;
	event->wall_ms = 100000;
	event_set_location(event, "node1");
	event_list_add(&past, EVENT_STARTED, SEVERITY_INFO, "web", "started")->wall_ms = 120000;
	event_list_add(&past, EVENT_NODE, SEVERITY_INFO, "node1", "later")->wall_ms = 150000;
	recalled_reasons(h, &past);
	assert_string_equal(recalled_reason(h, "web", "node1", 100000), "no status page");
	assert_string_equal(recalled_reason(h, "web", "node2", 110000), "no status page");
	assert_null(recalled_reason(h, "web", "node1", 110000));
	assert_null(recalled_reason(h, "web", "node2", 130000));
	event_list_done(&past);
	history_free(h);
}

/* The problem does not quote that line, and a cleanup would delete the failure. */
static void a_recovered_failure_leads_to_the_log_that_has_its_reason(void **state)
{
	struct history *h = history_new();
	struct judged judged = { 0 };
	struct event_list past = { 0 };
	struct event *event = event_add_statement(
		&past, EVENT_RESOURCE, SEVERITY_WARNING, "batch",
		&(struct statement){ .state = "failed", .why = "its spool is gone" });
	event->logged = TIMELINE_FAILURE;
	event->wall_ms = BUILDER_NOW_MS;
	event_set_location(event, "node1");
	recalled_reasons(h, &past);
	struct builder *b = plane_new().b;
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "batch", "ocf:x:y"),
		    PCMK_ROLE_STARTED, "node1");
	builder_failure(b, "batch", "monitor", "node1", 40, 7)->last_change.ms = BUILDER_NOW_MS;
	builder_operation(b, builder_history(b, "batch", "node1", 1, 3), "start", 42, 0);
	judge_poll(&judged, h, builder_snapshot(b), 60);
	const struct problem *p = judge_first(&judged, PROBLEM_FAILED_ACTION_OLD);
	assert_int_equal(p->advice.first->kind, REMEDY_INSPECT);
	judged_done(&judged);
	event_list_done(&past);
	history_free(h);
}

static void a_single_reading_takes_the_failed_stop_from_the_logs(void **state)
{
	static const struct {
		int64_t failed_s;
		bool is_stop, explains;
	} rows[] = {
		{ -5, true, true }, { -5, false, false }, { -900, true, false }, { 30, true, false }
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct history *h = history_new();
		struct judged judged = { 0 };
		struct event_list past = { 0 };
		struct event *event = event_add_statement(
			&past, EVENT_RESOURCE, SEVERITY_WARNING, "vip",
			&(struct statement){ .state = "failed", .why = "device is busy" });
		event->is_failed_stop = rows[i].is_stop;
		event->wall_ms = BUILDER_NOW_MS + rows[i].failed_s * 1000;
		event_set_location(event, "node3");
		h->single = true;
		recalled_reasons(h, &past);
		struct plane p = without_node3();
		struct pcmk_fencing *fencing = builder_fencing(p.b, "node3", "success");
		fencing->completed.ms = BUILDER_NOW_MS;
		fencing->client = "pacemaker-controld.1";
		judge_poll(&judged, h, builder_snapshot(p.b), 60);
		const struct problem *offline = judge_first(&judged, PROBLEM_NODE_OFFLINE);
		assert_int_equal(strstr(offline->text, "device is busy") != NULL, rows[i].explains);
		assert_int_equal(asks_for(offline, MANUAL_REPAIR_LINK), !rows[i].explains);
		judged_done(&judged);
		event_list_done(&past);
		history_free(h);
	}
}

static void only_an_isolated_node_explains_why_the_views_differ(void **state)
{
	static const struct opinion opinions[] = { { .dc = "1" }, { .dc = "3" } };
	static const char *const reports[] = { REPORT(JOINED(3), "a"), REPORT("", "a") };
	for (size_t row = 0; row < ARRAY_SIZE(reports); row++) {
		struct history *h = history_new();
		struct judged judged = { 0 };
		for (int64_t now_s = 0; now_s <= 20; now_s += 5) {
			struct snapshot *snapshot = builder_snapshot(without_node3().b);
			snapshot_add_tools(snapshot, 2);
			snapshot->tools[0] =
				read_report(REPORT(AES JOINED(1) JOINED(2) LEFT(3), "a"));
			snapshot->tools[1] = read_report(reports[row]);
			snapshot_add_opinions(snapshot, 2);
			for (size_t i = 0; i < 2; i++) {
				struct section *section = section_new(SECTION_OPINION, arena_new());
				section->data.opinion = &opinions[i];
				snapshot->opinions[i] =
					(struct snapshot_source){ .name = plane_names[i],
								  .section = section,
								  .status.state = FETCH_OK };
			}
			judge_poll(&judged, h, snapshot, now_s);
		}
		const struct problem *views = judged_find(&judged, "views-differ", "DC");
		assert_int_equal(views->severity, SEVERITY_CRITICAL);
		if (row == 0)
			assert_cause(&judged, views, "node-offline", "node3");
		else
			assert_no_cause(views);
		judged_done(&judged);
		history_free(h);
	}
}

static void only_an_agents_own_exit_reason_points_to_a_file(void **state)
{
	static const char *const exit_reasons[] = { "cannot parse app.conf", "failed", "inactive",
						    "Resource agent did not complete within 20s" };
	for (size_t i = 0; i < ARRAY_SIZE(exit_reasons); i++) {
		struct plane p = plane_new();
		p.vip->failed = TRI_TRUE;
		struct pcmk_failure *failure =
			builder_failure(p.b, "vip", "monitor", p.vip->nodes[0], 9, 7);
		failure->exit_reason = exit_reasons[i];
		failure->status = i == 3 ? "Timed Out" : "complete";
		failure->last_change.ms = BUILDER_NOW_MS;
		struct judged judged = judge_snapshot(builder_snapshot(p.b));
		assert_int_equal(
			asks_for(judged_find(&judged, "resource-failed", "vip"), MANUAL_FIX_FILE),
			i == 0);
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_failed_stop_outlives_its_fencing_but_not_the_next_one),
		cmocka_unit_test(the_smaller_partition_is_the_one_to_repair),
		cmocka_unit_test(a_lost_node_that_still_runs_is_in_another_partition),
		cmocka_unit_test(a_node_that_runs_corosync_alone_is_compared_with_a_member),
		cmocka_unit_test(a_logged_reason_is_not_that_of_a_later_failure),
		cmocka_unit_test(a_recovered_failure_leads_to_the_log_that_has_its_reason),
		cmocka_unit_test(a_single_reading_takes_the_failed_stop_from_the_logs),
		cmocka_unit_test(only_an_isolated_node_explains_why_the_views_differ),
		cmocka_unit_test(only_an_agents_own_exit_reason_points_to_a_file),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
