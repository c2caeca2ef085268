/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How resources stand, in words, and what the tables say of them. */

#include <locale.h>
#include <stdio.h>

#include "base/attr.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/tables/words.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/test.h"

static void leaf_words_flags_and_marks(void **state)
{
	static const struct {
		enum pcmk_role role;
		int8_t failed, blocked, managed, orphaned;
		const char *target_role;
		const char *word;
		const char *flags;
		enum mark mark;
	} cases[] = {
		{ PCMK_ROLE_STARTED, 0, 0, 1, 0, NULL, "Started", "", MARK_OK },
		{ PCMK_ROLE_STARTED, 0, 0, 1, 0, "Started", "Started", "", MARK_OK },
		{ PCMK_ROLE_STOPPED, 0, 0, 1, 0, NULL, "Stopped", "", MARK_WARNING },
		{ PCMK_ROLE_STOPPED, 0, 0, 1, 0, "stopped", "Stopped", "disabled", MARK_OFF },
		{ PCMK_ROLE_STOPPED, 0, 0, 0, 0, NULL, "Stopped", "unmanaged", MARK_OFF },
		{ PCMK_ROLE_STARTED, 1, 0, 1, 0, NULL, "FAILED", "", MARK_CRITICAL },
		{ PCMK_ROLE_PROMOTED, 1, 1, 0, 0, NULL, "FAILED Promoted", "blocked",
		  MARK_CRITICAL },
		{ PCMK_ROLE_STARTED, 0, 0, 0, 0, NULL, "Started", "unmanaged", MARK_WARNING },
		{ PCMK_ROLE_STARTED, 0, 0, 1, 1, NULL, "Started", "ORPHANED", MARK_WARNING },
		{ PCMK_ROLE_STARTING, 0, 0, 1, 0, NULL, "Starting", "", MARK_BUSY },
		{ PCMK_ROLE_STARTED, 0, 0, 1, 0, "Slave", "Started", "target-role:Slave", MARK_OK },
		{ PCMK_ROLE_UNKNOWN, 0, 0, 1, 0, NULL, "unknown", "", MARK_UNKNOWN },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_new();
		struct pcmk_resource *r =
			builder_resource(b, NULL, PCMK_PRIMITIVE, "r", "ocf:heartbeat:IPaddr2");
		r->role = cases[i].role;
		r->failed = cases[i].failed;
		r->blocked = cases[i].blocked;
		r->managed = cases[i].managed;
		r->orphaned = cases[i].orphaned;
		r->target_role = cases[i].target_role;
		struct built built = built_new(b);
		assert_string_equal(built_cell(&built, &resources_table, 0, "state"),
				    cases[i].word);
		assert_string_equal(built_cell(&built, &resources_table, 0, "flags"),
				    cases[i].flags);
		assert_int_equal(resources_table.mark(&built.wc, 0), cases[i].mark);
		built_done(&built);
	}
}

static void flags_stand_in_the_order_of_crm_mon(void **state)
{
	struct builder *b = builder_new();
	builder_node(b, "n1", "1", PCMK_NODE_MEMBER)->unclean = TRI_TRUE;
	struct pcmk_resource *r = builder_resource(b, NULL, PCMK_PRIMITIVE, "r", NULL);
	builder_run(b, r, PCMK_ROLE_STARTED, "n1");
	r->orphaned = TRI_TRUE;
	r->locked_to = "n2";
	r->pending = "Monitoring";
	r->target_role = "Stopped";
	r->managed = TRI_FALSE;
	r->maintenance = TRI_TRUE;
	r->failure_ignored = TRI_TRUE;
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &resources_table, 0, "flags"),
			    "ORPHANED, UNCLEAN, LOCKED (n2), Monitoring, disabled, maintenance, "
			    "failure ignored");
	built_done(&built);
}

/* A promotable clone over three nodes of which the last is standby. */
static struct builder *promotable(void)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_node(b, "n3", "3", PCMK_NODE_MEMBER)->standby = TRI_TRUE;
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	clone->promotable = TRI_TRUE;
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "db", NULL), PCMK_ROLE_PROMOTED,
		    "n1");
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "db", NULL), PCMK_ROLE_UNPROMOTED,
		    "n2");
	builder_resource(b, clone, PCMK_PRIMITIVE, "db", NULL);
	return b;
}

static void what_is_on_an_unclean_node_is_not_known_to_run(void **state)
{
	struct builder *b = promotable();
	struct pcmk_node *lost = builder_node(b, "n4", "4", PCMK_NODE_MEMBER);
	lost->online = TRI_FALSE;
	lost->unclean = TRI_TRUE;
	struct pcmk_resource *r = builder_resource(b, NULL, PCMK_PRIMITIVE, "r", NULL);
	builder_run(b, r, PCMK_ROLE_STARTED, "n4");
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "g", NULL);
	builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "m", NULL), PCMK_ROLE_STARTED,
		    "n4");
	struct built built = built_new(b);
	assert_int_equal(resources_table.mark(&built.wc, 4), MARK_UNKNOWN);
	assert_string_equal(built_cell(&built, &resources_table, 4, "flags"), "UNCLEAN");
	assert_string_equal(built_cell(&built, &resources_table, 5, "state"),
			    "0/1 Started, 1 unknown");
	assert_int_equal(resources_table.mark(&built.wc, 5), MARK_WARNING);
	built_done(&built);
}

static void a_primitive_that_runs_twice_is_critical(void **state)
{
	struct builder *b = builder_new();
	struct pcmk_resource *r = builder_resource(b, NULL, PCMK_PRIMITIVE, "r", NULL);
	builder_run(b, r, PCMK_ROLE_STARTED, "n1");
	builder_run(b, r, PCMK_ROLE_STARTED, "n2");
	struct built built = built_new(b);
	assert_int_equal(resources_table.mark(&built.wc, 0), MARK_CRITICAL);
	assert_string_equal(built_cell(&built, &resources_table, 0, "nodes"), "n1 n2");
	built_done(&built);
}

static void a_clone_sums_up_its_instances(void **state)
{
	struct built built = built_new(promotable());
	assert_string_equal(built_cell(&built, &resources_table, 0, "state"),
			    "2/3 Started, 1 Promoted");
	assert_string_equal(built_cell(&built, &resources_table, 0, "nodes"), "n1 n2");
	assert_string_equal(built_cell(&built, &resources_table, 0, "kind"), "promotable clone");
	/* No node is without an instance that could have one. */
	assert_int_equal(resources_table.mark(&built.wc, 0), MARK_OK);
	assert_int_equal(resources_table.mark(&built.wc, 3), MARK_OFF);
	struct resource_sum sum = resource_sum(built.cluster, 0);
	assert_int_equal(sum.leaves, 3);
	assert_int_equal(sum.units, 3);
	assert_int_equal(sum.units_running, 2);
	assert_int_equal(sum.units_promoted, 1);
	assert_int_equal(sum.stopped, 1);
	built_done(&built);
}

static void a_clone_that_lacks_an_instance_is_a_warning(void **state)
{
	struct builder *b = promotable();
	builder_node(b, "n4", "4", PCMK_NODE_MEMBER);
	struct built built = built_new(b);
	assert_int_equal(resources_table.mark(&built.wc, 0), MARK_WARNING);
	built_done(&built);
}

static void groups_and_bundles_sum_up_their_leaves(void **state)
{
	struct builder *b = builder_members("n1", NULL);
	builder_node(b, "web-bundle-0", "web-bundle-0", PCMK_NODE_BUNDLE);
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "g", NULL);
	builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "m1", NULL), PCMK_ROLE_STARTED,
		    "n1");
	struct pcmk_resource *m2 = builder_resource(b, group, PCMK_PRIMITIVE, "m2", NULL);
	builder_run(b, m2, PCMK_ROLE_STARTED, "n1");
	m2->failed = TRI_TRUE;
	builder_resource(b, group, PCMK_PRIMITIVE, "m3", NULL);
	struct pcmk_resource *bundle = builder_resource(b, NULL, PCMK_BUNDLE, "web-bundle", NULL);
	struct pcmk_resource *replica = builder_resource(b, bundle, PCMK_REPLICA, "0", NULL);
	builder_run(b, builder_resource(b, replica, PCMK_PRIMITIVE, "web-ip", NULL),
		    PCMK_ROLE_STARTED, "n1");
	builder_run(b, builder_resource(b, replica, PCMK_PRIMITIVE, "web", NULL), PCMK_ROLE_STARTED,
		    "web-bundle-0");
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &resources_table, 0, "state"),
			    "1 FAILED, 1/3 Started");
	assert_int_equal(resources_table.mark(&built.wc, 0), MARK_CRITICAL);
	assert_int_equal(resources_table.mark(&built.wc, 3), MARK_WARNING);
	assert_string_equal(built_cell(&built, &resources_table, 4, "state"), "1/1 Started");
	/* The bundle's own node is none of the places that it runs on. */
	assert_string_equal(built_cell(&built, &resources_table, 4, "nodes"), "n1");
	assert_string_equal(built_cell(&built, &resources_table, 5, "name"), "replica 0");
	assert_int_equal(resource_end(built.cluster, 4), 8);
	assert_int_equal(resources_table.depth(&built.wc, 6), 2);
	built_done(&built);
}

static void a_replica_counts_once_however_many_parts_have_failed(void **state)
{
	static const char *const ids[][2] = { { "0", "db-bundle-podman-0" },
					      { "1", "db-bundle-podman-1" } };
	struct builder *b = builder_members("n1", NULL);
	struct pcmk_resource *bundle = builder_resource(b, NULL, PCMK_BUNDLE, "db-bundle", NULL);
	for (size_t i = 0; i < ARRAY_SIZE(ids); i++) {
		struct pcmk_resource *replica =
			builder_resource(b, bundle, PCMK_REPLICA, ids[i][0], NULL);
		struct pcmk_resource *db = builder_resource(b, replica, PCMK_PRIMITIVE, "db", NULL);
		builder_run(b, db, PCMK_ROLE_PROMOTED, "n1");
		struct pcmk_resource *container =
			builder_resource(b, replica, PCMK_PRIMITIVE, ids[i][1], NULL);
		builder_run(b, container, PCMK_ROLE_STARTED, "n1");
		db->failed = container->failed = i == 1 ? TRI_TRUE : TRI_FALSE;
	}
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &resources_table, 0, "state"),
			    "1 FAILED, 1/2 Started, 1 Promoted");
	assert_string_equal(built_cell(&built, &resources_table, 1, "state"), "Promoted");
	assert_string_equal(built_cell(&built, &resources_table, 4, "state"), "FAILED Promoted");
	built_done(&built);
}

static void nodes_that_do_not_fit_are_counted(void **state)
{
	static char names[64][20];
	struct builder *b = builder_new();
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "c", NULL);
	for (int i = 0; i < 64; i++) {
		snprintf(names[i], sizeof(names[i]), "a-long-name-%04d", i);
		builder_node(b, names[i], names[i], PCMK_NODE_MEMBER);
		builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "r", NULL),
			    PCMK_ROLE_STARTED, names[i]);
	}
	struct built built = built_new(b);
	char out[80];
	assert_string_equal(resource_nodes(built.cluster, 0, out, sizeof(out)),
			    "a-long-name-0000 a-long-name-0001 a-long-name-0002 "
			    "a-long-name-0003 +60");
	built_done(&built);
}

static void fail_counts_are_seen_beside_their_threshold(void **state)
{
	struct builder *b = builder_members("n1", "n2", NULL);
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "r", NULL), PCMK_ROLE_STARTED,
		    "n1");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "s", NULL), PCMK_ROLE_STARTED,
		    "n1");
	builder_history(b, "r", "n1", 2, 3);
	struct pcmk_history *h = builder_history(b, "r", "n2", PCMK_INFINITY, 3);
	h->last_failure = (struct stamp){ .ms = BUILDER_NOW_MS - 90000, .text = "x" };
	struct built built = built_new(b);
	assert_string_equal(built_cell(&built, &resources_table, 0, "fail_count"), "INFINITY");
	assert_string_equal(built_cell(&built, &resources_table, 0, "threshold"), "3");
	assert_string_equal(built_cell(&built, &resources_table, 0, "last_failure"), "1m 30s");
	assert_string_equal(built_cell(&built, &resources_table, 1, "fail_count"), "");
	built_done(&built);
}

static void agents_of_ocf_need_no_class(void **state)
{
	assert_string_equal(resource_agent_short("ocf:heartbeat:IPaddr2"), "IPaddr2");
	assert_string_equal(resource_agent_short("systemd:foo@bar"), "systemd:foo@bar");
	assert_string_equal(resource_agent_short("ocf:x:"), "ocf:x:");
	assert_null(resource_agent_short(NULL));
}

int main(void)
{
	setlocale(LC_CTYPE, "C.UTF-8");
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(leaf_words_flags_and_marks),
		cmocka_unit_test(flags_stand_in_the_order_of_crm_mon),
		cmocka_unit_test(what_is_on_an_unclean_node_is_not_known_to_run),
		cmocka_unit_test(a_primitive_that_runs_twice_is_critical),
		cmocka_unit_test(a_clone_sums_up_its_instances),
		cmocka_unit_test(a_clone_that_lacks_an_instance_is_a_warning),
		cmocka_unit_test(groups_and_bundles_sum_up_their_leaves),
		cmocka_unit_test(a_replica_counts_once_however_many_parts_have_failed),
		cmocka_unit_test(nodes_that_do_not_fit_are_counted),
		cmocka_unit_test(fail_counts_are_seen_beside_their_threshold),
		cmocka_unit_test(agents_of_ocf_need_no_class),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
