/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Which recovery the state of a cluster calls for, and the jobs that guide through it. */

#include <string.h>

#include "actions/jobs/job.h"
#include "actions/jobs/list.h"
#include "actions/jobs/recover.h"
#include "actions/jobs/state.h"
#include "base/arena.h"
#include "base/attr.h"
#include "model/placement/recovery.h"
#include "model/tri.h"
#include "support/builder.h"
#include "support/built.h"
#include "support/test.h"

/* A promotable clone "db" of this agent on three nodes: it does not run on "n1", is promoted on "n2", and follows on "n3". */
static struct builder *database(const char *agent, const char *parameters)
{
	struct builder *b = builder_new();
	builder_pacemaker(b)->quorate = TRI_TRUE;
	for (size_t i = 0; i < 3; i++) {
		static const char *const names[] = { "n1", "n2", "n3" };
		struct pcmk_node *node = builder_node(b, names[i], names[i], PCMK_NODE_MEMBER);
		builder_attribute(b, node, "db-status", i == 1 ? "PRI" : "HS:async");
	}
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	clone->promotable = TRI_TRUE;
	builder_resource(b, clone, PCMK_PRIMITIVE, "db", agent);
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "db", agent), PCMK_ROLE_PROMOTED,
		    "n2");
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "db", agent),
		    PCMK_ROLE_UNPROMOTED, "n3");
	builder_cib(b, parameters);
	return b;
}

#define DB(type, parameters) \
	"<nodes/><resources><clone id='db-clone'><meta_attributes id='m'><nvpair id='p' " \
	"name='promotable' value='true'/></meta_attributes><primitive id='db' class='ocf' " \
	"provider='heartbeat' type='" type "'><instance_attributes id='i'>" parameters \
	"</instance_attributes></primitive></clone></resources>"

/* The one recovery that a cluster calls for. */
static const struct recovery *only(const struct built *built, struct arena *arena)
{
	const struct recoveries found = recovery_find(built->cluster, arena);
	assert_int_equal(found.count, 1);
	return &found.items[0];
}

/* Each stage of a job that is not skipped has all values that its words need. */
static void check_values(const struct job *job, const struct job_state *state)
{
	for (size_t i = 0; i < job->stage_count; i++) {
		struct error err;
		const struct job_stage *stage = &job->stages[i];
		const char *const texts[] = { stage->words, stage->text,  stage->until,
					      stage->on,    stage->shows, stage->sentence };
		for (size_t k = 0; k < ARRAY_SIZE(texts); k++) {
			if (texts[k] != NULL && !job_skips_stage(stage, &state->values) &&
			    job_values_fill(texts[k], &state->values, state->arena, &err) == NULL)
				fail_msg("%s: %s", job->name, err.text);
		}
	}
}

/* The same for the job of a recovery; `told`: values from the output of its programs. */
static void check_stages(const struct built *built, const char *const *words, size_t count,
			 const char *job_name, const char *const *told)
{
	struct error err;
	struct job_state state;
	const struct job *job = recover_choose(built->cluster, words, count, &err);
	assert_non_null(job);
	assert_string_equal(job->name, job_name);
	job_state_init(&state);
	assert_true(job->recovery != NULL && recover_begin(job->recovery, built->cluster, words,
							   count, &state.values, &err));
	for (size_t i = 0; told != NULL && told[i] != NULL; i++)
		job_value_set(&state.values, told[i], "told");
	check_values(job, &state);
	job_state_done(&state);
}

static void an_old_primary_with_its_lock(void **state)
{
	static const char *const words[] = { "db", "n1" };
	static const char *const told[] = { "rewinds", "diverged", "at", "fork", NULL };
	struct arena *arena = arena_new();
	struct builder *b =
		database("ocf:heartbeat:pgsql",
			 DB("pgsql", "<nvpair id='a' name='master_ip' value='10.0.0.9'/>"));
	builder_failure(b, "db", "start", "n1", 11, 1)->exit_reason =
		"You have to remove /var/lib/pgsql/tmp/PGSQL.lock file to force start.";
	struct built built = built_new(b);
	const struct recovery *due = only(&built, arena);
	assert_int_equal(due->kind, RECOVERY_PGSQL);
	assert_string_equal(due->node, "n1");
	assert_string_equal(due->other, "n2");
	check_stages(&built, words, 2, "recover-pgsql", told);
	check_stages(&built, NULL, 0, "recover-pgsql", told);
	built_done(&built);
	arena_free(arena);
}

/* The node of a primary leaves as planned: all values for its stages are there. There are none for a node without the
 * primary, or without a login. */
static void a_primary_that_leaves_as_planned(void **state)
{
	static const struct {
		const char *node;
		const char *boot;
		bool leads;
	} rows[] = { { NULL, NULL, true },
		     { "n2", "a", true },
		     { "n2", NULL, false },
		     { "n3", "a", false } };
	struct built built = built_new(
		database("ocf:heartbeat:pgsql",
			 DB("pgsql", "<nvpair id='a' name='master_ip' value='10.0.0.9'/>")));
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct error err;
		struct job_state job;
		job_state_init(&job);
		assert_true(job_state_begin(&job, &job_patch, built.cluster, NULL, 0, &err));
		job_value_set(&job.values, JOB_NODE, rows[i].node);
		job_value_set(&job.values, "boot", rows[i].boot);
		job_begin_round(&job_patch, built.cluster, &job.values);
		assert_int_equal(job_value(&job.values, "postgresql") != NULL, rows[i].leads);
		if (rows[i].leads && rows[i].node != NULL) {
			job_value_set(&job.values, "rewinds", "yes");
			check_values(&job_patch, &job);
		}
		job_state_done(&job);
	}
	built_done(&built);
}

static void a_stop_that_failed(void **state)
{
	struct error err;
	struct arena *arena = arena_new();
	struct builder *b = builder_new();
	builder_pacemaker(b)->quorate = TRI_TRUE;
	builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	struct pcmk_resource *r =
		builder_resource(b, NULL, PCMK_PRIMITIVE, "disk", "ocf:heartbeat:Filesystem");
	builder_run(b, r, PCMK_ROLE_STARTED, "n1");
	r->blocked = r->failed = TRI_TRUE;
	builder_failure(b, "disk", "stop", "n1", 12, 1);
	struct built built = built_new(b);
	assert_int_equal(only(&built, arena)->kind, RECOVERY_STOP);
	check_stages(&built, NULL, 0, "recover-stop", NULL);
	static const char *const other[] = { "n2" };
	assert_null(recover_choose(built.cluster, other, 1, &err));
	assert_string_equal(err.text, "no recovery matches 'n2': see holter job");
	built_done(&built);
	arena_free(arena);
}

static void a_node_that_is_lost(void **state)
{
	static const struct {
		const char *status;
		int8_t unclean;
		enum recovery_kind kind;
		const char *job;
	} rows[] = { { "failed", TRI_TRUE, RECOVERY_FENCING, "recover-fencing" },
		     { "success", TRI_FALSE, RECOVERY_NODE, "recover-node" } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct arena *arena = arena_new();
		struct builder *b = builder_new();
		builder_pacemaker(b)->quorate = TRI_TRUE;
		builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
		struct pcmk_node *lost = builder_node(b, "n2", "2", PCMK_NODE_MEMBER);
		lost->online = TRI_FALSE;
		lost->unclean = rows[i].unclean;
		builder_fencing(b, "n2", rows[i].status);
		struct built built = built_new(b);
		const struct recovery *due = only(&built, arena);
		assert_int_equal(due->kind, rows[i].kind);
		assert_string_equal(due->node, "n2");
		check_stages(&built, NULL, 0, rows[i].job, NULL);
		built_done(&built);
		arena_free(arena);
	}
}

/* Three nodes after a start. The last one is away, and corosync sees `seen` of them. */
static struct built starting(int seen, const char *const *flags, size_t flag_count)
{
	static const char *const names[] = { "n1", "n2", "n3" };
	static const char *const ids[] = { "1", "2", "3" };
	struct builder *b = builder_new();
	for (int i = 0; i < 3; i++) {
		builder_node(b, names[i], ids[i], PCMK_NODE_MEMBER)->online = tri_of(i < 2);
		builder_corosync_node(b, i + 1, names[i], NULL)->member = tri_of(i < seen);
	}
	struct corosync *c = builder_corosync(b);
	c->flags = flags;
	c->flag_count = flag_count;
	c->total_votes = c->quorum = 2;
	builder_pacemaker(b)->quorate = c->quorate = TRI_FALSE;
	return built_new(b);
}

static void a_wait_for_nodes_ends_only_if_they_are_off(void **state)
{
	static const char *const flags[] = { "WaitForAll" };
	static const char *const off[] = { "off" };
	static const struct {
		int seen;
		size_t flags;
		const char *refused; /* NULL: the job begins */
	} rows[] = { { 2, 1, NULL },
		     { 3, 1, "n3 is not powered off: corosync reports it as a member" },
		     { 2, 0, "corosync is not waiting for nodes at startup" } };
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct error err;
		struct job_state job;
		struct built built = starting(rows[i].seen, flags, rows[i].flags);
		check_stages(&built, NULL, 0, "recover-quorum", NULL);
		job_state_init(&job);
		bool begins = recover_begin(job_recover_quorum.recovery, built.cluster, off, 1,
					    &job.values, &err);
		assert_int_equal(begins, rows[i].refused == NULL);
		if (begins) {
			check_stages(&built, off, 1, "recover-quorum", NULL);
			assert_string_equal(job_value(&job.values, "off"), "n3");
			assert_string_equal(job_value(&job.values, "here"), "n2");
		} else {
			assert_non_null(strstr(err.text, rows[i].refused));
		}
		job_state_done(&job);
		built_done(&built);
	}
}

/* All nodes have stopped, and one has no position: it is in standby, or gone for good. */
static void galera_after_a_full_stop(void **state)
{
	static const char *const gone[] = { "db", "gone" };
	struct arena *arena = arena_new();
	struct builder *b = builder_new();
	builder_pacemaker(b)->quorate = TRI_TRUE;
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "db-clone", NULL);
	clone->promotable = TRI_TRUE;
	for (size_t i = 0; i < 3; i++) {
		static const char *const names[] = { "n1", "n2", "n3" };
		struct pcmk_node *node = builder_node(b, names[i], names[i], PCMK_NODE_MEMBER);
		struct pcmk_resource *r =
			builder_resource(b, clone, PCMK_PRIMITIVE, "db", "ocf:heartbeat:galera");
		node->standby = tri_of(i == 2);
		if (i == 2)
			continue;
		builder_run(b, r, PCMK_ROLE_UNPROMOTED, names[i]);
		builder_attribute(b, node, "db-last-committed", "7");
	}
	builder_cib(b, DB("galera", "<nvpair id='a' name='wsrep_cluster_address' "
				    "value='gcomm://n1,n2,n3'/>"));
	struct built built = built_new(b);
	const struct recovery *due = only(&built, arena);
	assert_int_equal(due->kind, RECOVERY_GALERA);
	assert_string_equal(due->node, "n3");
	check_stages(&built, NULL, 0, "recover-galera", NULL);
	check_stages(&built, gone, 2, "recover-galera", NULL);
	built_done(&built);
	arena_free(arena);
}

static void a_cluster_that_is_well_calls_for_nothing(void **state)
{
	struct error err;
	struct arena *arena = arena_new();
	struct builder *b = builder_new();
	builder_pacemaker(b)->quorate = TRI_TRUE;
	builder_node(b, "n1", "1", PCMK_NODE_MEMBER);
	struct built built = built_new(b);
	assert_int_equal(recovery_find(built.cluster, arena).count, 0);
	assert_null(recover_choose(built.cluster, NULL, 0, &err));
	assert_string_equal(err.text, "found nothing to recover");
	built_done(&built);
	arena_free(arena);
}

/* A decision that only a person can make is typed, and all stages are valid. */
static void every_recovery_is_whole(void **state)
{
	static const char *const names[RECOVERY_KIND_COUNT] = {
		[RECOVERY_QUORUM] = "recover-quorum",
		[RECOVERY_FENCING] = "recover-fencing",
		[RECOVERY_NODE] = "recover-node",
		[RECOVERY_STOP] = "recover-stop",
		[RECOVERY_GALERA] = "recover-galera",
		[RECOVERY_DRBD] = "recover-drbd",
		[RECOVERY_HANA] = "recover-hana",
		[RECOVERY_PGSQL] = "recover-pgsql",
		[RECOVERY_PAF] = "recover-paf",
		[RECOVERY_MYSQL] = "recover-mysql",
		[RECOVERY_PAF_CRASHED] = "recover-paf-crashed",
	};
	bool known[RECOVERY_KIND_COUNT] = { false };
	for (size_t i = 0; i < job_count(); i++) {
		const struct job *job = job_at(i);
		struct error err;
		size_t stage;
		if (job->recovery == NULL)
			continue;
		if (!job_check(job, &stage, &err))
			fail_msg("%s, stage %zu: %s", job->name, stage + 1, err.text);
		assert_string_equal(job->name, names[job->recovery->kind]);
		known[job->recovery->kind] = true;
		for (size_t k = 0; k < job->stage_count; k++) {
			if (job->stages[k].kind == JOB_ASK && job->stages[k].until == NULL)
				assert_non_null(job->stages[k].sentence);
		}
	}
	for (size_t i = 0; i < RECOVERY_KIND_COUNT; i++)
		assert_true(known[i]);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(an_old_primary_with_its_lock),
		cmocka_unit_test(a_primary_that_leaves_as_planned),
		cmocka_unit_test(a_stop_that_failed),
		cmocka_unit_test(a_node_that_is_lost),
		cmocka_unit_test(a_wait_for_nodes_ends_only_if_they_are_off),
		cmocka_unit_test(galera_after_a_full_stop),
		cmocka_unit_test(a_cluster_that_is_well_calls_for_nothing),
		cmocka_unit_test(every_recovery_is_whole),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
