/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The group "shop", a VIP and an application, moves from n1 to n2. */

#include "base/attr.h"
#include "diagnosis/changes/history.h"
#include "history/outages/availability.h"
#include "model/remedy.h"
#include "support/plane.h"
#include "support/recorded.h"
#include "support/test.h"

struct moment {
	int64_t at_s;
	enum pcmk_role ip, app;
	const char *node;
	bool is_standby; /* n1 */
	bool is_disabled; /* the VIP */
	int64_t fenced_s; /* n1 was, so long before the first moment; 0: never */
};

#define AT(seconds, ip_, app_, node_) \
	.at_s = seconds, .ip = PCMK_ROLE_##ip_, .app = PCMK_ROLE_##app_, .node = node_

static const struct moment move[] = {
	{ AT(0, STARTED, STARTED, "n1") },   { AT(1, STARTED, STOPPING, "n1") },
	{ AT(2, STARTED, STOPPED, "n1") },   { AT(3, STOPPING, STOPPED, "n1") },
	{ AT(4, STOPPED, STOPPED, NULL) },   { AT(5, STARTED, STARTING, "n2") },
	{ AT(60, STARTED, STARTING, "n2") }, { AT(61, STARTED, STARTED, "n2") },
};

static struct builder *build(const struct moment *m)
{
	struct builder *b = builder_new();
	builder_pacemaker(b)->stonith_enabled = TRI_FALSE;
	builder_node(b, "n1", "1", PCMK_NODE_MEMBER)->standby =
		m->is_standby ? TRI_TRUE : TRI_FALSE;
	builder_node(b, "n2", "2", PCMK_NODE_MEMBER);
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "shop", NULL);
	struct pcmk_resource *ip =
		builder_resource(b, group, PCMK_PRIMITIVE, "ip", "ocf:heartbeat:IPaddr2");
	struct pcmk_resource *app =
		builder_resource(b, group, PCMK_PRIMITIVE, "app", "systemd:app");
	if (m->fenced_s > 0)
		builder_fencing(b, "n1", "success")->completed.ms =
			BUILDER_NOW_MS - m->fenced_s * 1000;
	if (m->is_disabled)
		ip->target_role = "Stopped";
	if (m->ip != PCMK_ROLE_STOPPED)
		builder_run(b, ip, m->ip, m->node);
	if (m->app != PCMK_ROLE_STOPPED)
		builder_run(b, app, m->app, m->node);
	builder_cib(b, "<resources><group id='shop'><primitive id='ip' class='ocf' "
		       "provider='heartbeat' type='IPaddr2'><instance_attributes id='a'><nvpair "
		       "id='b' name='ip' value='192.0.2.5'/></instance_attributes></primitive>"
		       "<primitive id='app' class='systemd' type='app'/></group></resources>");
	return b;
}

/* The next judgment of a running holter. */
static bool is_critical(struct history *history, const struct moment *m)
{
	const int64_t now_ms = BUILDER_NOW_MS + m->at_s * 1000;
	struct judged judged = { .cluster = recorded_cluster(builder_snapshot(build(m))) };
	judged.problems = problems_judge(judged.cluster, history, now_ms, NULL);
	history_note(history, judged.problems, now_ms);
	const enum severity verdict = judged.problems->verdict;
	judged_done(&judged);
	return verdict == SEVERITY_CRITICAL;
}

static void a_move_is_critical_from_its_third_second_until_all_has_started(void **state)
{
	struct history *history = history_new();
	for (size_t i = 0; i < ARRAY_SIZE(move); i++)
		assert_int_equal(is_critical(history, &move[i]),
				 move[i].at_s >= 3 && move[i].at_s <= 60);
	history_free(history);
}

static void a_quick_move_after_a_quiet_time_is_no_alarm(void **state)
{
	struct history *history = history_new();
	assert_false(is_critical(history, &move[0]));
	assert_false(is_critical(history, &(struct moment){ AT(5, STARTED, STOPPING, "n1") }));
	history_free(history);
}

static void a_reprobe_is_no_interruption(void **state)
{
	struct history *history = history_new();
	assert_false(is_critical(history, &move[0]));
	for (int64_t s = 1; s < 8; s++)
		assert_false(
			is_critical(history, &(struct moment){ AT(s, STARTED, STOPPED, "n1") }));
	history_free(history);
}

static void a_vip_that_was_lost_with_its_node_is_critical_at_once(void **state)
{
	for (int64_t ago_s = 5; ago_s <= 500; ago_s *= 100) {
		struct history *history = history_new();
		assert_false(is_critical(history, &move[0]));
		assert_int_equal(
			is_critical(history, &(struct moment){ AT(1, STOPPED, STOPPED, NULL),
							       .fenced_s = ago_s }),
			ago_s == 5);
		history_free(history);
	}
}

static void a_cold_start_says_what_clients_wait_for(void **state)
{
	struct judged judged = judged_build(build(&move[5]));
	const struct problem *p = judged_find(&judged, "resource-stopped", "shop");
	assert_int_equal(p->severity, SEVERITY_CRITICAL);
	assert_string_equal(p->about.name, "app");
	assert_string_equal(
		p->text,
		"app is starting on n2: clients are not served until Pacemaker has finished");
	assert_int_equal(p->steps.items[0].kind, REMEDY_WAIT);
	judged_done(&judged);
}

static void the_reason_of_the_move_is_the_cause(void **state)
{
	struct builder *b =
		build(&(struct moment){ AT(0, STARTED, STARTING, "n2"), .is_standby = true });
	builder_operation(b, builder_history(b, "app", "n1", 0, 3), "stop", 20, 0)->last_change.ms =
		BUILDER_NOW_MS - 4000;
	builder_operation(b, builder_history(b, "app", "n2", 0, 3), "start", -1, 193)
		->last_change.ms = BUILDER_NOW_MS - 1000;
	struct judged judged = judged_build(b);
	assert_cause(&judged, judged_find(&judged, "resource-stopped", "shop"), "node-standby",
		     "n1");
	judged_done(&judged);

	judged = judged_build(
		build(&(struct moment){ AT(0, STARTED, STOPPING, "n1"), .is_disabled = true }));
	assert_no_problem(&judged, "resource-stopped");
	assert_int_equal(judged_find(&judged, "target-role-stopped", "ip")->severity,
			 SEVERITY_CRITICAL);
	judged_done(&judged);
}

static void a_slow_start_is_downtime(void **state)
{
	struct availability availability = { .recorded = true };
	for (size_t i = 0; i < ARRAY_SIZE(move); i++) {
		struct cluster *cluster = recorded_cluster(builder_snapshot(build(&move[i])));
		availability_update(&availability, cluster, BUILDER_NOW_MS + move[i].at_s * 1000);
		cluster_free(cluster);
	}
	const struct availability_entity *shop =
		availability_find(&availability, AVAILABILITY_SERVICE, "shop");
	assert_int_equal(shop->outages.count, 1);
	assert_int_equal(availability_lost_ms(shop, false), 59000);
	availability_done(&availability);
}

static void a_slow_restart_is_downtime_though_no_status_shows_it_stopped(void **state)
{
	static const struct moment restart[] = {
		{ AT(0, STARTED, STARTED, "n1") },
		{ AT(12, STARTED, STARTING, "n1") },
		{ AT(40, STARTED, STARTING, "n1") },
		{ AT(71, STARTED, STARTED, "n1") },
	};
	struct availability availability = { .recorded = true };
	for (size_t i = 0; i < ARRAY_SIZE(restart); i++) {
		struct cluster *cluster = recorded_cluster(builder_snapshot(build(&restart[i])));
		availability_update(&availability, cluster,
				    BUILDER_NOW_MS + restart[i].at_s * 1000);
		cluster_free(cluster);
	}
	struct availability_entity *app =
		availability_find_or_add(&availability, AVAILABILITY_RESOURCE, "app");
	VEC_ADD(&app->outages, struct availability_outage, .from_ms = BUILDER_NOW_MS + 10000,
		.to_ms = BUILDER_NOW_MS + 70000, .planned = true, .cause = "ann restarted it");
	struct availability_entity *shop =
		availability_find_or_add(&availability, AVAILABILITY_SERVICE, "shop");
	availability_align(&availability, shop);
	assert_int_equal(shop->outages.count, 1);
	const struct availability_outage *outage = shop->outages.items;
	assert_int_equal(outage->to_ms - outage->from_ms, 58500);
	assert_true(outage->planned);
	assert_string_equal(outage->cause, "app was down: ann restarted it");
	availability_done(&availability);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_move_is_critical_from_its_third_second_until_all_has_started),
		cmocka_unit_test(a_quick_move_after_a_quiet_time_is_no_alarm),
		cmocka_unit_test(a_reprobe_is_no_interruption),
		cmocka_unit_test(a_vip_that_was_lost_with_its_node_is_critical_at_once),
		cmocka_unit_test(a_cold_start_says_what_clients_wait_for),
		cmocka_unit_test(the_reason_of_the_move_is_the_cause),
		cmocka_unit_test(a_slow_start_is_downtime),
		cmocka_unit_test(a_slow_restart_is_downtime_though_no_status_shows_it_stopped),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
