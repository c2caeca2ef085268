/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the servers report reaches the tables, the reports, "not checked" and the previews. */

#include <stdlib.h>
#include <string.h>

#include "actions/jobs/conditions.h"
#include "actions/sandbox/preview.h"
#include "base/arena.h"
#include "base/text.h"
#include "diagnosis/wording/counted.h"
#include "report/list.h"
#include "report/report.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "support/judge.h"
#include "support/plane.h"
#include "support/site.h"
#include "support/surface_dump.h"
#include "support/test.h"
#include "views/details.h"

#define REDIS(rest)  "store Redis * 6379 " rest "\n"
#define RABBIT(rest) "store RabbitMQ * 5672 " rest "\n"
#define PRIMARY      REDIS("checked primary")
#define REPLICA      REDIS("checked replica") "upstream n1\n"
#define LAGGING      REPLICA "lag-seconds 40\n"
#define STOPPED      REPLICA "condition replication-stopped link 0 0 \n"
#define ALARMED      RABBIT("checked member") "condition disk-alarm  0 0 \n"

static struct judged judged;
static struct world_cluster wc;

static int forget(UNUSED void **state)
{
	if (judged.cluster != NULL)
		judged_done(&judged);
	judged = (struct judged){ 0 };
	return 0;
}

/* Pacemaker runs Redis, promoted on n1, and with `has_broker` also RabbitMQ. */
static void look(bool has_broker, const char *n1, const char *n2)
{
	struct builder *b = builder_new();
	builder_attribute(b, builder_node(b, "n1", "1", PCMK_NODE_MEMBER), "rmq-node-attr-q",
			  "rabbit@n1");
	builder_attribute(b, builder_node(b, "n2", "2", PCMK_NODE_MEMBER), "rmq-node-attr-q",
			  "rabbit@n2");
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "r-clone", NULL);
	clone->promotable = true;
	site_resource(b, clone, "r", "ocf:heartbeat:redis", "n1")->role = PCMK_ROLE_PROMOTED;
	site_resource(b, clone, "r", "ocf:heartbeat:redis", "n2")->role = PCMK_ROLE_UNPROMOTED;
	if (has_broker) {
		clone = builder_resource(b, NULL, PCMK_CLONE, "q-clone", NULL);
		site_resource(b, clone, "q", "ocf:heartbeat:rabbitmq-cluster", "n1");
		site_resource(b, clone, "q", "ocf:heartbeat:rabbitmq-cluster", "n2");
	}
	forget(NULL);
	judged = judge_snapshot(site_snapshot(b, n1, n2, NULL));
	wc = (struct world_cluster){ .name = "c",
				     .snapshot = judged.cluster->snapshot,
				     .cluster = judged.cluster,
				     .problems = judged.problems };
}

static const char *cell(size_t row, const char *column)
{
	static char scratch[SCRATCH_SIZE];
	return text_or(table_column(&applications_table, column)->get(&wc, row, 0, scratch).text,
		       "");
}

static bool is_reported(const struct report_format *format, const char *expected)
{
	const struct world world = { .clusters = &wc, .count = 1 };
	struct error err;
	char *text;
	size_t len;
	FILE *out = open_memstream(&text, &len);
	assert_true(format->write(&world, out, &err));
	fclose(out);
	const bool has = strstr(text, expected) != NULL;
	free(text);
	return has;
}

static void an_application_shows_what_its_servers_report(UNUSED void **state)
{
	look(false, PRIMARY, REPLICA "condition read-only  0 0 \n");
	assert_int_equal(applications_table.count(&wc), 3);
	assert_string_equal(cell(1, "text"), "reports no faults");
	assert_string_equal(cell(2, "text"), "replica of n1, read-only");
	assert_int_equal(applications_table.mark(&wc, 2), MARK_OK);
	look(false, PRIMARY, PRIMARY);
	assert_string_equal(cell(2, "text"), "primary, reports no faults");
	look(false, PRIMARY, LAGGING);
	assert_string_equal(cell(0, "text"), "lagging on n2");
	assert_string_equal(cell(2, "text"), "replica of n1, 40s behind");
	assert_int_equal(applications_table.mark(&wc, 2), MARK_WARNING);
	look(true, PRIMARY RABBIT("checked member"), REPLICA ALARMED);
	assert_string_equal(cell(3, "text"), "disk alarm on n2");
	assert_int_equal(applications_table.mark(&wc, 3), MARK_CRITICAL);
}

static void a_copy_with_a_critical_fault_cannot_take_over(UNUSED void **state)
{
	look(true, PRIMARY RABBIT("checked member"), REPLICA RABBIT("checked member"));
	assert_string_equal(cell(3, "takeover"), "yes");
	assert_false(is_reported(&json_report, "\"takeover\": \"no\""));
	look(true, PRIMARY ALARMED, REPLICA ALARMED);
	assert_string_equal(cell(3, "takeover"), "no");
	assert_true(is_reported(&json_report, "\"takeover\": \"no\""));
}

static void servers_outside_pacemaker_are_listed(UNUSED void **state)
{
	look(false, PRIMARY RABBIT("login-denied unknown"), REPLICA ALARMED);
	assert_int_equal(applications_table.count(&wc), 6);
	assert_string_equal(cell(3, "name"), "RabbitMQ :5672");
	assert_int_equal(applications_table.mark(&wc, 5), MARK_INFO);
	assert_string_equal(cell(4, "text"), "not checked: login denied");
	assert_string_equal(cell(5, "role"), "member");
	assert_string_equal(cell(5, "text"), "disk alarm");
	assert_true(is_reported(&html_report, ">disk alarm<"));
	assert_true(is_reported(&json_report, "\"kind\": \"disk-alarm\""));
	assert_true(is_reported(&prometheus_report, "condition=\"disk-alarm\""));
	assert_true(is_reported(&prometheus_report, "access=\"login-denied\""));
}

static void a_node_shows_its_servers_outside_pacemaker(UNUSED void **state)
{
	struct surface surface;
	struct subject node;
	struct bytes text = { 0 };
	look(false, PRIMARY RABBIT("login-denied unknown"), REPLICA ALARMED);
	applications_table.subject(&wc, 5, &node);
	surface_init(&surface, 80, 60, true);
	details_below(&node, &wc, BUILDER_NOW_MS, &surface, (struct rect){ 0, 0, 80, 60 });
	surface_dump(&surface, &text);
	assert_non_null(strstr(text.data, "RabbitMQ :5672: member, disk alarm"));
	bytes_done(&text);
	surface_done(&surface);
}

static void an_unknown_lag_is_not_zero(UNUSED void **state)
{
	look(false, PRIMARY, REPLICA);
	assert_true(is_reported(&json_report, "\"lag_seconds\": 0"));
	look(false, PRIMARY, LAGGING);
	assert_true(is_reported(&json_report, "\"lag_seconds\": 40"));
	assert_true(is_reported(&prometheus_report, "holter_database_lag_seconds{"));
	assert_false(is_reported(&prometheus_report, "holter_database_lag_bytes{"));
	look(false, PRIMARY, STOPPED);
	assert_false(is_reported(&prometheus_report, "holter_database_lag"));
}

static void only_what_was_not_checked_is_named(UNUSED void **state)
{
	static const char *const cases[][2] = {
		{ REPLICA RABBIT("checked member"), "corosync not checked" },
		{ RABBIT("checked member"), "corosync and database writes not checked" },
		{ REPLICA, "corosync and RabbitMQ not checked" },
		{ REDIS("needs-login unknown") RABBIT("needs-login unknown"),
		  "Redis and RabbitMQ not checked: database-login is off; corosync not checked" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		look(true, PRIMARY RABBIT("checked member"), cases[i][0]);
		assert_string_equal(
			counted_unchecked(wc.cluster, wc.problems, judged.problems->arena),
			cases[i][1]);
	}
}

/* The data loss of any plan after which Redis is promoted on this node, or "". */
static const char *promote(const char *node)
{
	struct preview preview = { .arena = judged.problems->arena };
	preview_add_expected(&preview, &(struct condition){ .kind = CONDITION_PLACED,
							    .name = "r",
							    .nodes = { &node, 1 },
							    .promoted = { &node, 1 } });
	preview_judge_applications(&preview, wc.cluster, wc.problems->path);
	assert_int_equal(preview.data_at_risk, preview.data_loss != NULL);
	vec_done(&preview.expected);
	map_done(&preview.expected_ids);
	vec_done(&preview.warnings);
	return text_or(preview.data_loss, "");
}

static void a_preview_warns_of_a_stale_replica(UNUSED void **state)
{
	look(false, PRIMARY, REPLICA);
	assert_string_equal(promote("n2"), "");
	look(false, PRIMARY, REPLICA "lag-bytes 100\n");
	assert_string_equal(promote("n2"), "");
	look(false, PRIMARY, LAGGING);
	assert_string_equal(promote("n1"), "");
	assert_non_null(strstr(promote("n2"), "promoted on n2, which is 40s behind"));
	look(false, PRIMARY "follower 10.0.0.2 6379 50 0\n", REPLICA);
	assert_non_null(strstr(promote("n2"), "which is 50s behind"));
	look(false, PRIMARY, STOPPED);
	assert_non_null(strstr(promote("n2"), "which is not replicating"));
}

static int8_t may_leave(const char *condition)
{
	const struct job_view view = { .cluster = wc.cluster, .path = wc.problems->path };
	return job_conditions_judge(&view, condition).holds;
}

static bool is_broker_stop_a_risk(void)
{
	struct preview preview = { .arena = judged.problems->arena };
	preview_add_expected(&preview,
			     &(struct condition){ .kind = CONDITION_PLACED, .name = "q" });
	preview_judge_applications(&preview, wc.cluster, wc.problems->path);
	vec_done(&preview.expected);
	map_done(&preview.expected_ids);
	vec_done(&preview.warnings);
	return preview.data_at_risk;
}

static void jobs_and_previews_count_no_copy_with_a_critical_fault(UNUSED void **state)
{
	look(true, PRIMARY RABBIT("checked member"), REPLICA RABBIT("checked member"));
	assert_int_equal(may_leave("copies-elsewhere n1"), TRI_TRUE);
	assert_false(is_broker_stop_a_risk());
	look(true, PRIMARY RABBIT("checked member"), REPLICA ALARMED);
	assert_string_equal(cell(3, "takeover"), "no");
	assert_int_equal(may_leave("copies-elsewhere n1"), TRI_FALSE);
	assert_int_equal(may_leave("copies-elsewhere n2"), TRI_TRUE);
	assert_true(is_broker_stop_a_risk());
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_application_shows_what_its_servers_report),
		cmocka_unit_test(servers_outside_pacemaker_are_listed),
		cmocka_unit_test(a_copy_with_a_critical_fault_cannot_take_over),
		cmocka_unit_test(jobs_and_previews_count_no_copy_with_a_critical_fault),
		cmocka_unit_test(a_node_shows_its_servers_outside_pacemaker),
		cmocka_unit_test(an_unknown_lag_is_not_zero),
		cmocka_unit_test(only_what_was_not_checked_is_named),
		cmocka_unit_test(a_preview_warns_of_a_stale_replica),
	};
	return cmocka_run_group_tests(tests, NULL, forget);
}
