/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* When the lock manager of shared file systems grants no locks, and which resources need it. */

#include "base/attr.h"
#include "diagnosis/path/graph.h"
#include "model/cluster.h"
#include "model/placement/dlm.h"
#include "support/plane.h"
#include "support/test.h"

#define FILESYSTEM(id, type) \
	"<primitive id='" id "' class='ocf' provider='heartbeat' type='Filesystem'>" \
	"<instance_attributes><nvpair name='fstype' value='" type \
	"'/><nvpair name='directory' value='/" id "'/></instance_attributes>" \
	"</primitive>"

/* Three nodes; the first two run DLM. */
struct storage {
	struct builder *b;
	struct pcmk_node *nodes[3];
};

static struct storage storage_new(void)
{
	static const char *const names[] = { "n1", "n2", "n3" };
	struct storage s = { .b = builder_new() };
	struct pcmk_resource *dlm = builder_resource(s.b, NULL, PCMK_CLONE, "dlm-clone", NULL);
	for (size_t i = 0; i < ARRAY_SIZE(names); i++)
		s.nodes[i] = builder_node(s.b, names[i], names[i], PCMK_NODE_MEMBER);
	for (size_t i = 0; i < 2; i++)
		builder_run(
			s.b,
			builder_resource(s.b, dlm, PCMK_PRIMITIVE, "dlm", "ocf:pacemaker:controld"),
			PCMK_ROLE_STARTED, names[i]);
	return s;
}

static void expect_state(struct storage *s, enum locks expected, const char *lost)
{
	size_t node;
	struct cluster *c = builder_join(s->b, NULL, 0);
	assert_int_equal(dlm_state(c, &node), expected);
	if (lost == NULL)
		assert_true(node == CLUSTER_NONE);
	else
		assert_string_equal(c->nodes[node].name, lost);
	cluster_free(c);
}

static void locks_wait_until_a_lost_node_is_fenced(void **state)
{
	struct storage s = storage_new();
	expect_state(&s, LOCKS_GIVEN, NULL);

	s = storage_new();
	s.nodes[1]->online = TRI_FALSE;
	s.nodes[1]->unclean = TRI_TRUE;
	expect_state(&s, LOCKS_WAIT_FOR_FENCING, "n2");

	s = storage_new();
	s.nodes[1]->unclean = TRI_TRUE; /* a stop has failed there: it still answers */
	expect_state(&s, LOCKS_GIVEN, NULL);

	s = storage_new();
	s.nodes[2]->online = TRI_FALSE;
	s.nodes[2]->unclean = TRI_TRUE; /* without DLM */
	expect_state(&s, LOCKS_GIVEN, NULL);
}

static void locks_need_quorum(void **state)
{
	struct storage s = storage_new();
	builder_pacemaker(s.b)->quorate = TRI_FALSE;
	expect_state(&s, LOCKS_WAIT_FOR_QUORUM, NULL);

	s = (struct storage){ .b = builder_new() };
	builder_node(s.b, "n1", "n1", PCMK_NODE_MEMBER);
	builder_pacemaker(s.b)->quorate = TRI_FALSE; /* without DLM */
	expect_state(&s, LOCKS_GIVEN, NULL);
	expect_state(&(struct storage){ .b = builder_new() }, LOCKS_GIVEN, NULL);
}

static void shared_file_systems_need_them(void **state)
{
	static const struct {
		const char *id;
		const char *agent;
		bool needs;
	} cases[] = {
		{ "share", "ocf:heartbeat:Filesystem", true },
		{ "old", "ocf:heartbeat:Filesystem", true },
		{ "own", "ocf:heartbeat:Filesystem", false },
		{ "volumes", "ocf:heartbeat:lvmlockd", true },
		{ "web", "systemd:nginx", false },
	};
	struct builder *b = builder_new();
	struct pcmk_resource *group = builder_resource(b, NULL, PCMK_GROUP, "group", NULL);
	builder_resource(b, group, PCMK_PRIMITIVE, "share", "ocf:heartbeat:Filesystem");
	for (size_t i = 1; i < ARRAY_SIZE(cases); i++)
		builder_resource(b, NULL, PCMK_PRIMITIVE, cases[i].id, cases[i].agent);
	builder_cib(b, "<resources><group id='group'>" FILESYSTEM(
			       "share", "gfs2") "</group>" FILESYSTEM("old", "ocfs2")
			       FILESYSTEM("own", "xfs") "</resources>");
	struct cluster *c = builder_join(b, NULL, 0);
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++)
		assert_true(dlm_is_needed(c, cluster_resource_first(c, cases[i].id)) ==
			    cases[i].needs);
	assert_true(dlm_is_needed(c, cluster_resource_first(c, "group")));
	cluster_free(c);
}

static void a_file_system_that_waits_for_fencing_is_reported(void **state)
{
	struct storage s = storage_new();
	for (size_t i = 0; i < 2; i++)
		builder_run(s.b,
			    builder_resource(s.b, NULL, PCMK_PRIMITIVE, i == 0 ? "share" : "own",
					     "ocf:heartbeat:Filesystem"),
			    PCMK_ROLE_STARTED, "n1");
	s.nodes[1]->online = TRI_FALSE;
	s.nodes[1]->unclean = TRI_TRUE;
	builder_cib(s.b, "<resources>" FILESYSTEM("share", "gfs2")
				 FILESYSTEM("own", "xfs") "</resources>");
	struct judged judged = judged_build(s.b);
	const struct problem *p = judged_find(&judged, "storage-waits", "share");
	assert_string_equal(
		p->text, "file system /share is blocked on all nodes: waiting for n2 to be fenced");
	assert_cause(&judged, p, "node-unclean", "n2");
	assert_int_equal(p->severity, SEVERITY_CRITICAL);
	assert_true(path_has_fault(judged.problems->path, p->hop, FAULT_AWAITS_LOCKS));
	assert_int_equal(judged_index(&judged, "storage-waits", "own"), PROBLEM_NO_CAUSE);
	judged_done(&judged);
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(locks_wait_until_a_lost_node_is_fenced),
		cmocka_unit_test(locks_need_quorum),
		cmocka_unit_test(shared_file_systems_need_them),
		cmocka_unit_test(a_file_system_that_waits_for_fencing_is_reported),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
