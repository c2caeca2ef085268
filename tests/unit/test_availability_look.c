/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Whether the outage of a node or resource is planned, and its cause, from a series of states that are 10s apart. */

#include <string.h>

#include "base/attr.h"
#include "base/same.h"
#include "history/outages/availability.h"
#include "support/plane.h"
#include "support/recorded.h"
#include "support/test.h"

#define STEP_MS INT64_C(10000)

/* How a state differs from the healthy one, in which "vip" and the primary of "galera" run on node1. */
enum {
	HEALTHY = 0,
	STOPPED = 1 << 0, /* vip, as the next ones */
	MOVED = 1 << 1,
	DISABLED = 1 << 2,
	BANNED = 1 << 3,
	BANNED_ELSEWHERE = 1 << 4,
	FAILED = 1 << 5,
	FAILURE_IGNORED = 1 << 6,
	MONITOR_FAILED = 1 << 7,
	FAILED_LONG_AGO = 1 << 8,
	FAILED_ELSEWHERE = 1 << 9,
	STANDBY = 1 << 10, /* node1, as the next ones */
	STANDBY_ON_FAIL = 1 << 11,
	JOINING = 1 << 12,
	SHUTTING_DOWN = 1 << 13,
	OFFLINE = 1 << 14,
	UNCLEAN = 1 << 15,
	FENCED = 1 << 16,
	STOP_ALL = 1 << 17,
	NO_QUORUM = 1 << 18,
	EDITED = 1 << 19,
	ATTRIBUTE_SET = 1 << 20,
	OTHER_FAILED = 1 << 21,
	OTHER_STANDBY = 1 << 22,
	DEMOTED = 1 << 23,
	SWITCHED_OVER = 1 << 24,
	UNREADABLE = 1 << 25,
};

static void change_vip(struct plane *p, unsigned changes, int64_t at_ms)
{
	if (changes & (STOPPED | MOVED))
		plane_stop(p->vip);
	if (changes & MOVED)
		builder_run(p->b, p->vip, PCMK_ROLE_STARTED, "node2");
	if (changes & DISABLED)
		p->vip->target_role = "Stopped";
	if (changes & BANNED)
		builder_ban(p->b, "ban", "front", "node1");
	if (changes & BANNED_ELSEWHERE)
		builder_ban(p->b, "ban", "front", "node3");
	p->vip->failed = tri_of(changes & FAILED);
	p->vip->failure_ignored = tri_of(changes & FAILURE_IGNORED);
	if (changes & MONITOR_FAILED)
		builder_failure(p->b, "vip", "monitor", "node1", 5, 7)->last_change.ms = at_ms;
	if (changes & FAILED_LONG_AGO)
		builder_failure(p->b, "vip", "monitor", "node1", 5, 7);
	if (changes & FAILED_ELSEWHERE)
		builder_failure(p->b, "vip", "start", "node2", 5, 1)->last_change.ms = at_ms;
}

static void change_node(struct plane *p, unsigned changes, int64_t at_ms)
{
	struct pcmk_node *node = p->nodes[0];
	node->standby = tri_of(changes & (STANDBY | STANDBY_ON_FAIL));
	node->standby_onfail = tri_of(changes & STANDBY_ON_FAIL);
	node->pending = tri_of(changes & JOINING);
	node->shutdown = tri_of(changes & SHUTTING_DOWN);
	node->online = tri_of(!(changes & (OFFLINE | UNCLEAN)));
	node->expected_up = tri_of(!(changes & OFFLINE));
	node->unclean = tri_of(changes & UNCLEAN);
	if (changes & FENCED)
		builder_fencing(p->b, "node1", "success")->completed.ms = at_ms;
}

static void change_cluster(struct plane *p, unsigned changes, int64_t at_ms)
{
	struct pcmk_summary *summary = builder_pacemaker(p->b);
	summary->stop_all_resources = tri_of(changes & STOP_ALL);
	summary->quorate = tri_of(!(changes & NO_QUORUM));
	summary->last_change.text = changes & (EDITED | ATTRIBUTE_SET) ? "Tuesday" : "Monday";
	summary->change_user = "anna";
	summary->change_client = changes & ATTRIBUTE_SET ? "crm_attribute" : "cibadmin";
	p->nodes[2]->standby = tri_of(changes & OTHER_STANDBY);
	if (changes & OTHER_FAILED)
		builder_failure(p->b, "haproxy", "start", "node1", 5, 1)->last_change.ms = at_ms;
	if (changes & (DEMOTED | SWITCHED_OVER))
		p->galera[0]->role = PCMK_ROLE_UNPROMOTED;
	if (changes & SWITCHED_OVER)
		p->galera[1]->role = PCMK_ROLE_PROMOTED;
}

static struct cluster *cluster_with(unsigned changes, int64_t at_ms)
{
	struct plane p = plane_new();
	change_vip(&p, changes, at_ms);
	change_node(&p, changes, at_ms);
	change_cluster(&p, changes, at_ms);
	struct snapshot *snapshot = builder_snapshot(p.b);
	if (changes & UNREADABLE)
		snapshot->sources[0].status.state = FETCH_FAILED;
	return recorded_cluster(snapshot);
}

/* Each state is seen twice, which must change nothing. */
static struct availability availability_of(const unsigned *states, size_t count)
{
	struct availability availability = { 0 };
	int64_t at_ms = BUILDER_NOW_MS;
	for (size_t i = 0; i < count; i++, at_ms += STEP_MS) {
		struct cluster *cluster = cluster_with(states[i], at_ms);
		availability_update(&availability, cluster, at_ms);
		availability_look(&availability, at_ms + 100);
		cluster_free(cluster);
	}
	availability_end(&availability, at_ms);
	return availability;
}

struct outage_row {
	unsigned states[2];
	bool is_planned;
	const char *cause; /* a part of it */
};

static void assert_outage(enum availability_kind kind, const char *name,
			  const struct outage_row *row)
{
	struct availability availability = availability_of(row->states, ARRAY_SIZE(row->states));
	const struct availability_entity *entity = availability_find(&availability, kind, name);
	assert_int_equal(entity->outages.count, 1);
	const struct availability_outage *outage = entity->outages.items;
	if (outage->planned != row->is_planned || strstr(outage->cause, row->cause) == NULL)
		fail_msg("expected \"%s\", got \"%s\" with planned=%d", row->cause, outage->cause,
			 outage->planned);
	availability_done(&availability);
}

static void a_node_is_away_as_planned_unless_it_was_lost_or_has_failed(void **state)
{
	static const struct outage_row rows[] = {
		{ { HEALTHY, STANDBY }, true, "node1 was put in standby" },
		{ { HEALTHY, JOINING }, true, "joining" },
		{ { HEALTHY, SHUTTING_DOWN }, true, "stopped" },
		{ { HEALTHY, OFFLINE }, true, "stopped" },
		{ { HEALTHY, STANDBY_ON_FAIL }, false, "after a failure" },
		{ { HEALTHY, UNCLEAN }, false, "lost" },
		{ { HEALTHY, OFFLINE | FENCED }, false, "lost" },
		{ { UNCLEAN, OFFLINE }, false, "lost" },
		{ { STANDBY, UNCLEAN }, false, "lost" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_outage(AVAILABILITY_NODE, "node1", &rows[i]);
}

static void a_resource_is_down_as_planned_only_if_an_operator_caused_it(void **state)
{
	static const struct outage_row rows[] = {
		{ { HEALTHY, STOPPED | DISABLED }, true, "disabled" },
		{ { HEALTHY, STOPPED | BANNED }, true, "banned from node1" },
		{ { STOPPED | BANNED, STOPPED }, true, "banned from node1" },
		{ { HEALTHY, STOPPED | STOP_ALL }, true, "stop-all-resources" },
		{ { HEALTHY, STOPPED | STANDBY }, true, "node1 was put in standby" },
		{ { HEALTHY, STOPPED | EDITED },
		  true,
		  "after anna changed the configuration with cibadmin" },
		{ { HEALTHY, STOPPED | OTHER_STANDBY }, true, "after node3 was put in standby" },
		{ { OTHER_STANDBY, STOPPED }, true, "after node3 came back" },
		{ { FAILED_LONG_AGO, STOPPED | BANNED | FAILED_LONG_AGO }, true, "banned" },
		{ { HEALTHY, UNCLEAN }, false, "node1 was lost" },
		{ { UNCLEAN, UNCLEAN }, false, "node1 was lost" },
		{ { HEALTHY, FAILED }, false, "it failed on node1" },
		{ { HEALTHY, FAILED | FAILED_ELSEWHERE }, false, "it failed on node1" },
		{ { HEALTHY, FAILED | MONITOR_FAILED },
		  false,
		  "monitor failed on node1: not running" },
		{ { HEALTHY, STOPPED | STANDBY | FAILED_ELSEWHERE },
		  false,
		  "start failed on node2" },
		{ { HEALTHY, STOPPED | OTHER_FAILED }, false, "after start of haproxy failed" },
		{ { HEALTHY, STOPPED | NO_QUORUM }, false, "no quorum" },
		{ { HEALTHY, STOPPED | BANNED_ELSEWHERE }, false, "without an operator request" },
		{ { HEALTHY, STOPPED | ATTRIBUTE_SET }, false, "without an operator request" },
		{ { STOPPED, STOPPED }, false, "not been started" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++)
		assert_outage(AVAILABILITY_RESOURCE, "vip", &rows[i]);
}

static void a_change_of_node_is_a_failover_only_after_an_unplanned_outage(void **state)
{
	static const struct {
		const char *resource;
		unsigned states[3];
		size_t outages, failovers, moves;
	} rows[] = {
		{ "vip", { HEALTHY, FAILED, MOVED }, 1, 1, 0 },
		{ "vip", { HEALTHY, FAILED, HEALTHY }, 1, 0, 0 },
		{ "vip", { HEALTHY, STOPPED | BANNED, MOVED }, 1, 0, 1 },
		{ "vip", { HEALTHY, MOVED, HEALTHY }, 0, 0, 2 },
		{ "vip", { HEALTHY, FAILED | FAILURE_IGNORED, HEALTHY }, 0, 0, 0 },
		{ "galera", { HEALTHY, DEMOTED, SWITCHED_OVER }, 1, 1, 0 },
		{ "galera", { HEALTHY, SWITCHED_OVER, HEALTHY }, 0, 0, 2 },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability availability =
			availability_of(rows[i].states, ARRAY_SIZE(rows[i].states));
		const struct availability_entity *entity =
			availability_find(&availability, AVAILABILITY_RESOURCE, rows[i].resource);
		assert_int_equal(entity->outages.count, rows[i].outages);
		assert_int_equal(entity->failovers, rows[i].failovers);
		assert_int_equal(entity->moves, rows[i].moves);
		availability_done(&availability);
	}
}

static void the_time_without_a_status_is_unknown_and_does_not_end_an_outage(void **state)
{
	static const unsigned states[] = { HEALTHY, FAILED, UNREADABLE, UNREADABLE, HEALTHY };
	struct availability availability = availability_of(states, ARRAY_SIZE(states));
	const struct availability_entity *vip =
		availability_find(&availability, AVAILABILITY_RESOURCE, "vip");
	assert_int_equal(vip->up_ms, 2 * STEP_MS);
	assert_int_equal(availability_lost_ms(vip, false), STEP_MS);
	assert_int_equal(availability_unknown_ms(&availability, vip), 2 * STEP_MS);
	assert_true(((const struct availability_outage *)vip->outages.items)->open);
	availability_done(&availability);
}

static void a_remote_node_is_lost_unless_its_connection_was_disabled(void **state)
{
	for (int is_disabled = 0; is_disabled <= 1; is_disabled++) {
		struct availability availability = { 0 };
		struct plane p = plane_new();
		builder_node(p.b, "edge", "edge", PCMK_NODE_REMOTE)->online = TRI_FALSE;
		builder_resource(p.b, NULL, PCMK_PRIMITIVE, "edge", "ocf:pacemaker:remote")
			->target_role = is_disabled ? "Stopped" : NULL;
		struct cluster *cluster = builder_join(p.b, NULL, 0);
		availability_update(&availability, cluster, BUILDER_NOW_MS);
		assert_int_equal(availability_find(&availability, AVAILABILITY_NODE, "edge")->state,
				 is_disabled ? AVAILABILITY_PLANNED : AVAILABILITY_DOWN);
		availability_done(&availability);
		cluster_free(cluster);
	}
}

static void an_application_is_up_while_exactly_one_primary_serves(void **state)
{
	static const struct {
		enum application_class class;
		enum application_copy copy;
		enum availability_state state;
	} rows[] = {
		{ APPLICATION_HEALTHY, COPY_SERVES, AVAILABILITY_UP },
		{ APPLICATION_UNPROTECTED, COPY_SERVES, AVAILABILITY_UP },
		{ APPLICATION_TWO_PRIMARIES, COPY_SERVES, AVAILABILITY_DOWN },
		{ APPLICATION_NOT_SERVED, COPY_BAD, AVAILABILITY_DOWN },
		{ APPLICATION_PLANNED, COPY_PLANNED, AVAILABILITY_PLANNED },
		{ APPLICATION_BY_DESIGN, COPY_SPARE, AVAILABILITY_PLANNED },
		{ APPLICATION_UNKNOWN, COPY_UNKNOWN, AVAILABILITY_UNKNOWN },
	};
	struct cluster *joined = builder_join(builder_members("oak", NULL), NULL, 0);
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct availability availability = { 0 };
		const struct application_node primary = { .node = "oak",
							  .role = APPLICATION_PRIMARY,
							  .copy = rows[i].copy };
		const struct application store = { .title = "Store",
						   .resource = "db",
						   .class = rows[i].class,
						   .nodes = &primary,
						   .node_count = 1 };
		struct cluster cluster = *joined;
		cluster.applications = &store;
		cluster.application_count = 1;
		availability_update(&availability, &cluster, BUILDER_NOW_MS);
		const struct availability_entity *entity =
			availability_find(&availability, AVAILABILITY_APPLICATION, "Store");
		assert_int_equal(entity->state, rows[i].state);
		assert_int_equal(same_text(entity->location, "oak"),
				 rows[i].state == AVAILABILITY_UP);
		availability_done(&availability);
	}
	cluster_free(joined);
}

/* The name selects the cluster's entries in the log of actions. */
static void the_name_of_the_cluster_stays_while_corosync_is_not_read(void **state)
{
	static const struct {
		const char *reported, *expected;
	} rows[] = { { "shop", "shop" }, { NULL, "shop" }, { "store", "store" } };
	struct availability availability = { 0 };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_members("oak", NULL);
		if (rows[i].reported != NULL)
			builder_corosync(b)->cluster_name = rows[i].reported;
		struct cluster *cluster = builder_join(b, NULL, 0);
		availability_update(&availability, cluster, BUILDER_NOW_MS + (int64_t)i * STEP_MS);
		assert_string_equal(availability.cluster, rows[i].expected);
		cluster_free(cluster);
	}
	availability_done(&availability);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(a_node_is_away_as_planned_unless_it_was_lost_or_has_failed),
		cmocka_unit_test(a_resource_is_down_as_planned_only_if_an_operator_caused_it),
		cmocka_unit_test(a_change_of_node_is_a_failover_only_after_an_unplanned_outage),
		cmocka_unit_test(the_time_without_a_status_is_unknown_and_does_not_end_an_outage),
		cmocka_unit_test(a_remote_node_is_lost_unless_its_connection_was_disabled),
		cmocka_unit_test(an_application_is_up_while_exactly_one_primary_serves),
		cmocka_unit_test(the_name_of_the_cluster_stays_while_corosync_is_not_read),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
