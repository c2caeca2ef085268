/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/map.h"
#include "model/join/join.h"
#include "support/plane.h"
#include "support/test.h"

static void healthy_cluster_has_no_problem(void **state)
{
	struct plane p = plane_new();
	/* Servers that HAProxy does not check, and clones that serve on one node only, are no matter. */
	plane_server(p.servers[1], HAP_STATE_NO_CHECK, "no check");
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged.problems->count, 0);
	assert_int_equal(judged.problems->verdict, SEVERITY_OK);
	judged_done(&judged);
	problems_free(NULL);
}

static void nothing_read_is_unknown(void **state)
{
	struct judged judged = judged_build(builder_new());
	assert_int_equal(judged.problems->count, 0);
	assert_int_equal(judged.problems->verdict, SEVERITY_UNKNOWN);
	judged_done(&judged);
}

static void information_does_not_spoil_the_verdict(void **state)
{
	struct plane p = plane_new();
	plane_server(p.servers[1], HAP_STATE_MAINT, "MAINT");
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged_find(&judged, "server-maint", "galera/node2")->severity,
			 SEVERITY_INFO);
	assert_int_equal(judged.problems->verdict, SEVERITY_OK);
	judged_done(&judged);
}

static void lost_node_explains_what_went_with_it(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 0);
	p.nodes[0]->unclean = TRI_TRUE;
	plane_stop(p.vip);
	plane_stop(p.proxy);
	p.galera[0]->failed = TRI_TRUE; /* as crm_mon tells of what ran there */
	plane_server(p.servers[0], HAP_STATE_DOWN, "DOWN");
	p.servers[0]->texts[HAP_CHECK_STATUS] = "L4TOUT";
	builder_fencing(p.b, "node1", "pending");
	p.members[0]->links = NULL;
	p.members[0]->link_count = 0;
	struct judged judged = judged_build(p.b);
	const struct problem *lost = judged_find(&judged, "node-unclean", "node1");
	assert_int_equal(lost->severity, SEVERITY_CRITICAL);
	assert_string_equal(PROBLEM_OTHERWISE(lost), "wait until node1 is fenced");
	assert_non_null(strstr(lost->evidence, "node1 online=false unclean=true"));
	static const char *const consequences[][2] = {
		{ "resource-failed", "galera@node1" },
		{ "resource-stopped", "vip" },
		{ "server-down", "galera/node1" },
		{ "backend-degraded", "galera" },
		{ "fencing-pending", "node1" },
		{ "votes-missing", "" },
		{ "quorum-margin", "" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(consequences); i++)
		assert_cause(&judged, judged_find(&judged, consequences[i][0], consequences[i][1]),
			     "node-unclean", "node1");
	assert_int_equal(judged_count_top(&judged, SEVERITY_INFO), 1);
	assert_no_problem(&judged, "node-offline");
	assert_no_problem(&judged, "server-down-but-started");
	assert_no_problem(&judged, "membership-differs");
	judged_done(&judged);
}

static void unreachable_cluster_is_critical(void **state)
{
	struct builder *b = builder_new();
	builder_failed_source(b, "pacemaker", "ssh", SECTION_PACEMAKER, "timed out after 10 s");
	builder_failed_source(b, "haproxy:lb", "unix", SECTION_HAPROXY, "Permission denied");
	struct judged judged = judged_build(b);
	assert_no_cause(judged_find(&judged, "cluster-unreachable", ""));
	assert_cause(&judged, judged_find(&judged, "source-failed", "haproxy:lb"),
		     "cluster-unreachable", "");
	assert_non_null(strstr(judged_find(&judged, "source-failed", "pacemaker")->text,
			       "timed out after 10 s"));
	assert_int_equal(judged.problems->verdict, SEVERITY_CRITICAL);
	judged_done(&judged);
}

/* Judges the plane without a readable configuration. */
static struct judged judged_without_configuration(enum fetch_state state, const char *why)
{
	struct plane p = plane_new();
	struct snapshot *snapshot = builder_snapshot(p.b);
	snapshot->cib_status.state = state;
	snprintf(snapshot->cib_status.reason, sizeof(snapshot->cib_status.reason), "%s", why);
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	snapshot_unref(snapshot);
	return judged;
}

static void a_status_without_its_configuration_is_not_ok(void **state)
{
	struct judged judged = judged_without_configuration(FETCH_FAILED, "Permission denied");
	const struct problem *p = judged_find(&judged, "configuration-unread", "");
	assert_string_equal(p->text,
			    "holter cannot read Pacemaker's configuration: Permission denied");
	assert_string_equal(problem_command(p), "cibadmin --query");
	assert_int_equal(judged.problems->verdict, SEVERITY_WARNING);
	judged_done(&judged);
	/* A saved status has none. */
	judged = judged_without_configuration(FETCH_OFF, "a saved status does not contain it");
	assert_no_problem(&judged, "configuration-unread");
	judged_done(&judged);
}

static void stopped_daemons_are_told_from_failed_sources(void **state)
{
	struct builder *b = builder_new();
	builder_stopped_daemon(b, "pacemaker", SECTION_PACEMAKER,
			       "crm_mon is not connected to the cluster: Connection refused");
	builder_stopped_daemon(b, "corosync", SECTION_COROSYNC, "Cannot initialize CMAP service");
	builder_haproxy(b, "lb");
	struct judged judged = judged_build(b);
	assert_int_equal(judged_find(&judged, "corosync-down", "")->severity, SEVERITY_CRITICAL);
	assert_cause(&judged, judged_find(&judged, "pacemaker-not-running-here", ""),
		     "corosync-down", "");
	assert_no_problem(&judged, "source-failed");
	assert_no_problem(&judged, "cluster-unreachable");
	judged_done(&judged);

	/* Pacemaker answers: corosync runs, and may not be asked. */
	struct plane p = plane_new();
	builder_stopped_daemon(p.b, "corosync", SECTION_COROSYNC, "Cannot initialize CMAP service");
	judged = judged_build(p.b);
	assert_no_problem(&judged, "corosync-down");
	judged_find(&judged, "source-failed", "corosync");
	judged_done(&judged);
}

static void a_daemon_that_hangs_is_looked_at(void **state)
{
	struct builder *b = builder_new();
	builder_failed_source(b, "pacemaker", "local", SECTION_PACEMAKER, "timed out after 10 s");
	builder_failed_source(b, "corosync", "local", SECTION_COROSYNC, "exit status 9");
	builder_haproxy(b, "lb");
	struct judged judged = judged_build(b);
	assert_string_equal(problem_command(judged_find(&judged, "source-failed", "pacemaker")),
			    "systemctl status pacemaker --no-pager");
	assert_string_equal(problem_command(judged_find(&judged, "source-failed", "corosync")),
			    "holter doctor");
	judged_done(&judged);
}

static void stale_source_is_told_and_not_compared(void **state)
{
	struct plane p = plane_new();
	p.members[1]->member = TRI_FALSE;
	struct snapshot *snapshot = builder_snapshot(p.b);
	snapshot->sources[0].status.state = FETCH_STALE;
	snapshot->sources[0].status.confirmed_ms = BUILDER_NOW_MS - 90000;
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_int_equal(judged_find(&judged, "source-stale", "pacemaker")->since_ms,
			 BUILDER_NOW_MS - 90000);
	assert_no_problem(&judged, "membership-differs");
	snapshot_unref(snapshot);
	judged_done(&judged);

	snapshot = builder_snapshot(plane_new().b);
	snapshot->sources[0].kind = "file";
	snapshot->sources[0].status.state = FETCH_STALE;
	snapshot->sources[0].status.confirmed_ms = BUILDER_NOW_MS - 7200000;
	judged = (struct judged){ .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_string_equal(judged_find(&judged, "source-stale", "pacemaker")->text,
			    "Pacemaker has data that is 2h old: what is shown may be out of date");
	snapshot_unref(snapshot);
	judged_done(&judged);
}

static void commands_are_safe_to_paste(void **state)
{
	struct plane p = plane_new();
	static const char *const ids_of[] = { "a b;rm -rf x", "it's", "esc\x1b[2J", "$(x)" };
	static const char *const commands[] = { "crm_resource --cleanup -r 'a b;rm -rf x'",
						"crm_resource --cleanup -r \"it's\"", NULL,
						"crm_resource --cleanup -r '$(x)'" };
	for (size_t i = 0; i < ARRAY_SIZE(ids_of); i++) {
		struct pcmk_resource *r =
			builder_resource(p.b, NULL, PCMK_PRIMITIVE, ids_of[i], NULL);
		r->failed = TRI_TRUE;
		builder_run(p.b, r, PCMK_ROLE_STARTED, "node1");
	}
	struct judged judged = judged_build(p.b);
	for (size_t i = 0; i < ARRAY_SIZE(ids_of); i++) {
		const struct problem *failed = judged_find(&judged, "resource-failed", ids_of[i]);
		if (commands[i] == NULL)
			assert_null(problem_command(failed));
		else
			assert_string_equal(problem_command(failed), commands[i]);
	}
	judged_done(&judged);
}

static void very_many_problems_are_all_listed(void **state)
{
	enum { MANY = 1500 };
	static char subjects[MANY][8];
	struct builder *b = builder_members("node1", NULL);
	struct snapshot *snapshot = builder_snapshot(b);
	static struct pcmk_ban bans[MANY];
	for (size_t i = 0; i < MANY; i++) {
		snprintf(subjects[i], sizeof(subjects[i]), "r%zu", i);
		static char constraint_ids[MANY][24];
		snprintf(constraint_ids[i], sizeof(constraint_ids[i]), "cli-ban-r%zu", i);
		bans[i] = (struct pcmk_ban){ .id = constraint_ids[i],
					     .resource = subjects[i],
					     .node = "node1",
					     .score = -PCMK_INFINITY };
	}
	struct pacemaker many = *snapshot->sources[0].section->data.pacemaker;
	many.bans = bans;
	many.ban_count = MANY;
	snapshot->sources[0].section->data.pacemaker = &many;
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_int_equal(judged.problems->count, MANY);
	for (size_t i = 0; i < MANY; i++)
		assert_non_null(judged.problems->items[i].statement.name);
	snapshot_unref(snapshot);
	judged_done(&judged);
}

/* Numbers that look random and are the same in each run. */
static uint32_t pick(uint32_t *seed, uint32_t below)
{
	*seed = *seed * 1664525u + 1013904223u;
	return (*seed >> 16) % below;
}

static int8_t pick_tri(uint32_t *seed)
{
	return (int8_t)(pick(seed, 8) == 0   ? TRI_TRUE
			: pick(seed, 9) == 0 ? TRI_UNKNOWN
					     : TRI_FALSE);
}

static const char *pick_name(uint32_t *seed)
{
	static const char *const words[] = { "node1", "node2", "node3", "vip",   "db",
					     "db:0",  "db:1",  "",      "x y\n", "a/b",
					     "id@x",  "api",   "vm",    "?" };
	return words[pick(seed, ARRAY_SIZE(words))];
}

static void random_nodes(struct builder *b, uint32_t *seed)
{
	for (uint32_t i = pick(seed, 7); i > 0; i--) {
		struct pcmk_node *n =
			builder_node(b, pick_name(seed), "1",
				     (enum pcmk_node_type)pick(seed, PCMK_NODE_TYPE_COUNT));
		n->online = pick_tri(seed);
		n->unclean = pick_tri(seed);
		n->standby = pick_tri(seed);
		n->pending = pick_tri(seed);
		n->maintenance = pick_tri(seed);
		n->expected_up = pick_tri(seed);
		n->container = pick(seed, 2) == 0 ? pick_name(seed) : NULL;
		n->feature_set = pick(seed, 3) == 0 ? NULL : pick_name(seed);
	}
	for (uint32_t i = pick(seed, 5); i > 0; i--) {
		struct coro_node *c = builder_corosync_node(b, i, pick_name(seed), NULL);
		c->member = pick_tri(seed);
		for (uint32_t l = pick(seed, 3); l > 0; l--)
			builder_link(b, c, (int32_t)l, pick(seed, 2) == 0);
	}
}

static void random_resources(struct builder *b, uint32_t *seed)
{
	struct pcmk_resource *open[8] = { NULL };
	for (uint32_t i = pick(seed, 40); i > 0; i--) {
		enum pcmk_kind kind = (enum pcmk_kind)pick(seed, PCMK_KIND_COUNT);
		/* Only what is open still may get a child: the list is the tree. */
		struct pcmk_resource *parent = open[pick(seed, 3)];
		struct pcmk_resource *r =
			builder_resource(b, parent, kind, pick_name(seed), "ocf:x:db");
		for (size_t level = r->depth + 1u; level < ARRAY_SIZE(open); level++)
			open[level] = NULL;
		if (kind != PCMK_PRIMITIVE && r->depth + 1 < 4)
			open[r->depth + 1] = r;
		r->failed = pick_tri(seed);
		r->blocked = pick_tri(seed);
		r->managed = pick(seed, 4) == 0 ? TRI_FALSE : TRI_TRUE;
		r->orphaned = pick_tri(seed);
		r->target_role = pick(seed, 5) == 0 ? "Stopped" : NULL;
		for (uint32_t n = pick(seed, 3); n > 0 && kind == PCMK_PRIMITIVE; n--)
			builder_run(b, r, (enum pcmk_role)pick(seed, PCMK_ROLE_COUNT),
				    pick_name(seed));
	}
	for (uint32_t i = pick(seed, 6); i > 0; i--) {
		builder_failure(b, pick_name(seed), "monitor", pick_name(seed), (int32_t)i, 1);
		builder_history(b, pick_name(seed), pick_name(seed), (int32_t)pick(seed, 4), 3);
		builder_fencing(b, pick_name(seed), pick(seed, 2) == 0 ? "failed" : "pending");
		builder_ban(b, "cli-ban-x", pick_name(seed), pick_name(seed));
	}
}

static void random_proxies(struct builder *b, uint32_t *seed)
{
	static const char *const states[] = {
		"UP", "DOWN", "MAINT", "DRAIN", "MAINT (via api/db)", "no check", "FULL"
	};
	for (uint32_t h = pick(seed, 3); h > 0; h--) {
		builder_haproxy(b, h == 1 ? "one" : "two");
		for (uint32_t i = pick(seed, 20); i > 0; i--) {
			struct hap_row *row = builder_row(
				b, (enum hap_type)pick(seed, HAP_TYPE_COUNT), pick_name(seed),
				pick_name(seed), states[pick(seed, ARRAY_SIZE(states))]);
			row->numbers[HAP_SCUR] = pick(seed, 10);
			row->numbers[HAP_SLIM] = pick(seed, 10);
			row->texts[HAP_TRACKED] = pick(seed, 4) == 0 ? "api/db" : NULL;
		}
	}
}

static void any_cluster_gives_a_well_formed_list(void **state)
{
	for (uint32_t round = 1; round <= 400; round++) {
		uint32_t seed = round;
		struct builder *b = builder_new();
		random_nodes(b, &seed);
		random_resources(b, &seed);
		random_proxies(b, &seed);
		if (pick(&seed, 3) == 0)
			builder_pacemaker(b)->quorate = TRI_FALSE;
		if (pick(&seed, 6) == 0)
			builder_pacemaker(b)->maintenance_mode = TRI_TRUE;
		struct judged judged = { .cluster = builder_join(b, NULL, 0) };
		judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
		assert_well_formed(judged.problems);
		/* The severities are no worse than those of the table. */
		size_t count;
		const struct problem_rule *rules = problem_rules(&count);
		for (size_t i = 0; i < judged.problems->count; i++) {
			size_t r = 0;
			while (rules[r].id != judged.problems->items[i].id)
				r++;
			assert_true(judged.problems->items[i].severity <= rules[r].severity);
		}
		judged_done(&judged);
	}
}

static void slices_give_the_same_problems(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 0);
	p.nodes[0]->unclean = TRI_TRUE;
	plane_stop(p.vip);
	struct judged judged = judged_build(p.b);
	struct rule_context *sliced = problems_begin(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	int turns = 1;
	while (problems_step(sliced, 0))
		turns++;
	assert_true(turns > 40);
	struct problems *problems = problems_end(sliced);
	assert_int_equal(problems->count, judged.problems->count);
	for (size_t i = 0; i < problems->count; i++)
		assert_string_equal(problems->items[i].text, judged.problems->items[i].text);
	problems_free(problems);

	struct rule_context *dropped = problems_begin(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_true(problems_step(dropped, 0));
	problems_cancel(dropped);
	judged_done(&judged);
}

/* A judgement with more servers that are down, of which some track others, or are in maintenance than a slice looks
 * at. */
static void long_lists_are_judged_in_slices(void **state)
{
	static char names[240][16];
	struct plane p = plane_new();
	for (int i = 0; i < 240; i++) {
		snprintf(names[i], sizeof(names[i]), "s%d", i);
		struct hap_row *row = builder_row(p.b, HAP_SERVER, "many", names[i],
						  i % 2 == 0 ? "DOWN" : "MAINT");
		if (i % 5 == 0 && i > 10)
			row->texts[HAP_TRACKED] = i % 2 == 0 ? "many/s0" : "many/s1";
	}
	struct judged judged = judged_build(p.b);
	struct rule_context *sliced = problems_begin(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	int turns = 1;
	while (problems_step(sliced, 0))
		turns++;
	struct problems *problems = problems_end(sliced);
	assert_true(problems->count >= 240);
	assert_int_equal(problems->count, judged.problems->count);
	for (size_t i = 0; i < problems->count; i++) {
		assert_string_equal(problems->items[i].text, judged.problems->items[i].text);
		assert_int_equal(problems->items[i].cause, judged.problems->items[i].cause);
	}
	problems_free(problems);

	for (int dropped = 0; dropped < turns; dropped++) {
		sliced = problems_begin(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
		for (int turn = 0; turn < dropped; turn++)
			assert_true(problems_step(sliced, 0));
		problems_cancel(sliced);
	}
	judged_done(&judged);
}

static void rules_are_documented_and_unique(void **state)
{
	size_t count;
	const struct problem_rule *rules = problem_rules(&count);
	struct map codes = { 0 };
	assert_true(count > 40);
	for (size_t i = 0; i < count; i++) {
		assert_true(map_add(&codes, problem_code_name(rules[i].id), i));
		assert_int_equal(rules[i].help[strlen(rules[i].help) - 1], '.');
		assert_non_null(rules[i].find);
	}
	map_done(&codes);
}

/* A source that answers, and has nothing in it. */
static void nothing_known_is_never_ok(void **state)
{
	for (int beside = 0; beside <= 1; beside++) {
		struct builder *b = builder_new();
		builder_haproxy(b, "lb");
		if (beside)
			builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
		struct judged judged = judged_build(b);
		const struct problem *p = judged_find(&judged, "source-empty", "haproxy:lb");
		assert_int_equal(p->severity, SEVERITY_UNKNOWN);
		assert_int_equal(judged.problems->verdict, SEVERITY_UNKNOWN);
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(nothing_known_is_never_ok),
		cmocka_unit_test(healthy_cluster_has_no_problem),
		cmocka_unit_test(nothing_read_is_unknown),
		cmocka_unit_test(information_does_not_spoil_the_verdict),
		cmocka_unit_test(lost_node_explains_what_went_with_it),
		cmocka_unit_test(unreachable_cluster_is_critical),
		cmocka_unit_test(a_status_without_its_configuration_is_not_ok),
		cmocka_unit_test(stopped_daemons_are_told_from_failed_sources),
		cmocka_unit_test(a_daemon_that_hangs_is_looked_at),
		cmocka_unit_test(stale_source_is_told_and_not_compared),
		cmocka_unit_test(commands_are_safe_to_paste),
		cmocka_unit_test(very_many_problems_are_all_listed),
		cmocka_unit_test(any_cluster_gives_a_well_formed_list),
		cmocka_unit_test(slices_give_the_same_problems),
		cmocka_unit_test(long_lists_are_judged_in_slices),
		cmocka_unit_test(rules_are_documented_and_unique),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
