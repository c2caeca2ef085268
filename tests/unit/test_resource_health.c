/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/path/resource_health.h"
#include "model/cluster.h"
#include "support/plane.h"
#include "support/test.h"

static void an_unclean_node_serves_while_it_is_online(void **state)
{
	for (int is_online = 0; is_online < 2; is_online++) {
		struct plane p = plane_new();
		if (!is_online)
			plane_lose(&p, 0);
		p.nodes[0]->unclean = TRI_TRUE;
		struct cluster *c = builder_join(p.b, NULL, 0);
		const struct resource_health all =
			resource_health_of_peers(c, cluster_resource_first(c, "galera"));
		assert_int_equal(all.count, 3);
		assert_int_equal(all.running, 2 + is_online);
		assert_int_equal(all.serves, is_online);
		assert_string_equal(is_online ? all.node : all.former_primary, "node1");
		cluster_free(c);
	}
}

static void the_members_of_a_cloned_group_are_no_peers(void **state)
{
	struct builder *b = builder_new();
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "base-clone", NULL);
	struct pcmk_resource *group = builder_resource(b, clone, PCMK_GROUP, "base:0", NULL);
	builder_run(b, builder_resource(b, group, PCMK_PRIMITIVE, "dlm", "ocf:heartbeat:Dummy"),
		    PCMK_ROLE_STARTED, "node1");
	builder_resource(b, group, PCMK_PRIMITIVE, "fs", "ocf:heartbeat:Dummy");
	struct cluster *c = builder_join(b, NULL, 0);
	assert_true(resource_health_of_peers(c, cluster_resource_first(c, "dlm")).serves);
	assert_false(resource_health_of_peers(c, cluster_resource_first(c, "fs")).serves);
	cluster_free(c);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_unclean_node_serves_while_it_is_online),
		cmocka_unit_test(the_members_of_a_cloned_group_are_no_peers),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
