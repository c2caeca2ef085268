/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Since when a resource is as it is, and the arithmetic of the votes in words. */

#include <stdio.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "diagnosis/changes/history.h"
#include "model/loss.h"
#include "report/tables/facts.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "support/built.h"
#include "support/test.h"

/* A clone on two nodes, a primitive on the second, one that is stopped; node3 runs nothing. */
static struct builder *placed(void)
{
	struct builder *b = builder_members("node1", "node2", "node3", NULL);
	struct pcmk_resource *clone = builder_resource(b, NULL, PCMK_CLONE, "web-clone", NULL);
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "web", "ocf:x:web"),
		    PCMK_ROLE_STARTED, "node1");
	builder_run(b, builder_resource(b, clone, PCMK_PRIMITIVE, "web", "ocf:x:web"),
		    PCMK_ROLE_STARTED, "node2");
	builder_run(b, builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:x:ip"),
		    PCMK_ROLE_STARTED, "node2");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "idle", "ocf:x:idle");
	return b;
}

/* Adds an operation that ended `ago_ms` before now. */
static void add_operation(struct builder *b, struct pcmk_history *history, const char *task,
			  int64_t ago_ms)
{
	struct pcmk_operation *op = builder_operation(b, history, task, 1, 0);
	op->last_change.ms = BUILDER_NOW_MS - ago_ms;
}

static void since_when_it_runs_is_told_by_its_node(void **state)
{
	struct builder *b = placed();
	struct pcmk_history *there = builder_history(b, "vip", "node2", 0, -1);
	add_operation(b, there, "start", 7200000);
	add_operation(b, there, "monitor", 60000);
	struct pcmk_history *elsewhere = builder_history(b, "vip", "node1", 0, -1);
	add_operation(b, elsewhere, "stop", 10000);
	struct pcmk_history *idle = builder_history(b, "idle", "node3", 0, -1);
	add_operation(b, idle, "start", 900000);
	add_operation(b, idle, "stop", 300000);
	builder_operation(b, builder_history(b, "web", "node1", 0, -1), "start", 1, 0);
	struct built built = built_new(b);
	/* web-clone, web, web, vip, idle */
	static const char *const since[] = { "", "", "", "2h", "5m" };
	for (size_t i = 0; i < ARRAY_SIZE(since); i++)
		assert_string_equal(built_cell(&built, &resources_table, i, "since"), since[i]);
	built_done(&built);
}

static void votes_are_reckoned_in_words(void **state)
{
	static const char *const two_node[] = { "2Node", "Quorate", "WaitForAll" };
	static const struct coro_node nodes[] = { { .votes = 1 }, { .votes = 1 }, { .votes = 1 } };
	static const struct coro_qdevice qdevice = { .votes = 1, .expected_votes = 1 };
	static const struct {
		struct corosync c;
		const char *words;
	} cases[] = {
		{ { .quorate = TRI_TRUE,
		    .expected_votes = 3,
		    .total_votes = 3,
		    .quorum = 2,
		    .nodes = nodes,
		    .node_count = 3 },
		  "3 expected: 3 nodes with 1 each. 2 needed: a majority." },
		{ { .quorate = TRI_FALSE, .expected_votes = 3, .total_votes = 1, .quorum = 2 },
		  "3 expected. 2 needed: a majority." },
		{ { .quorate = TRI_TRUE,
		    .expected_votes = 2,
		    .total_votes = 1,
		    .quorum = 1,
		    .nodes = nodes,
		    .node_count = 2,
		    .flags = two_node,
		    .flag_count = 3 },
		  "2 expected: 2 nodes with 1 each. 1 needed: either node is enough (two_node). "
		  "After a full cluster start, every node must join once (wait_for_all)." },
		{ { .quorate = TRI_FALSE,
		    .expected_votes = 3,
		    .total_votes = 2,
		    .quorum = 2,
		    .nodes = nodes,
		    .node_count = 2,
		    .qdevice = &qdevice },
		  "3 expected: 2 nodes with 1 each, and 1 from the quorum device. 2 needed: a "
		  "majority. 2 present, which is enough, but the cluster is not quorate." },
		{ { .expected_votes = -1, .total_votes = 2, .quorum = 2 }, NULL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct arena *arena = arena_new();
		const char *words = facts_arithmetic(&cases[i].c, arena);
		if (cases[i].words == NULL)
			assert_null(words);
		else
			assert_string_equal(words, cases[i].words);
		arena_free(arena);
	}
}

/* What is said of this, a line each. */
static void check_losses(struct cluster *cluster, struct corosync *c, const char *const *lines)
{
	struct arena *arena = arena_new();
	struct fact facts[LOSSES_MAX];
	cluster->corosync = c;
	size_t count = facts_losses(cluster, arena, facts);
	for (size_t i = 0; i < count; i++) {
		assert_non_null(lines[i]);
		assert_string_equal(arena_printf(arena, "%s %s: %s",
						 mark_glyph(facts[i].mark, true), facts[i].label,
						 facts[i].text),
				    lines[i]);
	}
	assert_null(lines[count]);
	arena_free(arena);
}

static void what_more_losses_would_do(void **state)
{
	static const char *const breaker[] = { "AutoTieBreaker" };
	static const struct coro_qdevice qdevice = { .votes = 1, .expected_votes = 1 };
	struct pacemaker pacemaker = { .summary.no_quorum_policy = "freeze" };
	struct cluster cluster = { .pacemaker = &pacemaker };
	struct coro_node nodes[7];
	for (size_t i = 0; i < ARRAY_SIZE(nodes); i++)
		nodes[i] = (struct coro_node){ .votes = 1, .member = TRI_TRUE };
	struct corosync c = { .quorate = TRI_TRUE,
			      .expected_votes = 3,
			      .total_votes = 3,
			      .quorum = 2,
			      .nodes = nodes,
			      .node_count = 3 };
	check_losses(&cluster, &c,
		     (const char *const[]){ "+ 1 node: 2/3 votes: still quorate, with no margin",
					    "- 2 nodes: 1/3 votes: no quorum, so resources keep "
					    "running but nothing is recovered",
					    NULL });

	c.node_count = c.expected_votes = c.total_votes = 7;
	c.quorum = 4;
	check_losses(&cluster, &c,
		     (const char *const[]){ "+ 1 node: 6/7 votes: still quorate",
					    "+ 3 nodes: 4/7 votes: still quorate, with no margin",
					    "- 4 nodes: 3/7 votes: no quorum, so resources keep "
					    "running but nothing is recovered",
					    NULL });

	/* One is gone already: of three with one, one and two votes. */
	pacemaker.summary.no_quorum_policy = NULL;
	nodes[0].member = TRI_FALSE;
	nodes[2].votes = 2;
	c.node_count = 3;
	c.expected_votes = 4;
	c.total_votes = c.quorum = 3;
	check_losses(&cluster, &c,
		     (const char *const[]){ "! 1 node: worst case 1/4 votes: no quorum", NULL });

	/* Half of the votes. */
	nodes[0].member = TRI_TRUE;
	nodes[2].votes = 1;
	c.node_count = 2;
	c.expected_votes = c.total_votes = c.quorum = 2;
	c.flags = breaker;
	c.flag_count = 1;
	check_losses(&cluster, &c,
		     (const char *const[]){ "+ 1 node: 1/2 votes: the half with the lowest node ID "
					    "keeps quorum, unless auto_tie_breaker_node is set",
					    NULL });

	c.flag_count = 0;
	c.expected_votes = c.total_votes = 3;
	c.qdevice = &qdevice;
	check_losses(&cluster, &c,
		     (const char *const[]){ "+ 1 node: 2/3 votes: still quorate, with no margin",
					    "+ qdevice: 2/3 votes: still quorate, with no margin",
					    NULL });

	c.quorate = TRI_FALSE;
	c.total_votes = 1;
	check_losses(&cluster, &c,
		     (const char *const[]){ "+ 1 more: 2/3 votes: quorate again", NULL });
	c.total_votes = -1;
	check_losses(&cluster, &c, (const char *const[]){ NULL });
}

/* The first loss is all that can be told: what is needed shrinks then. */
static void the_last_man_stands(void **state)
{
	static const char *const flags[] = { "Quorate", "LastManStanding" };
	static const struct coro_node nodes[] = { { .votes = 1, .member = TRI_TRUE },
						  { .votes = 1, .member = TRI_TRUE },
						  { .votes = 1, .member = TRI_TRUE } };
	struct cluster cluster = { 0 };
	struct corosync c = { .quorate = TRI_TRUE,
			      .expected_votes = 3,
			      .total_votes = 3,
			      .quorum = 2,
			      .nodes = nodes,
			      .node_count = 3,
			      .flags = flags,
			      .flag_count = ARRAY_SIZE(flags) };
	check_losses(&cluster, &c,
		     (const char *const[]){ "+ 1 node: 2/3 votes: still quorate", NULL });
}

/* The fact of this name; without a text where there is none. */
static struct fact fact_of(const struct built *built, struct arena *arena, const char *label)
{
	struct fact facts[FACTS_MAX];
	size_t count = facts_make_all(&built->wc, arena, facts);
	for (size_t i = 0; i < count; i++) {
		if (strcmp(facts[i].label, label) == 0)
			return facts[i];
	}
	return (struct fact){ 0 };
}

static const char *fact_text(const struct built *built, struct arena *arena, const char *label)
{
	return fact_of(built, arena, label).text;
}

/* An instance that a clone might have more says nothing, unless nothing runs any more. */
static void what_is_stopped_is_graded(void **state)
{
	static const struct {
		bool clone_runs;
		bool primitive_runs;
		bool disabled;
		enum mark mark;
	} cases[] = {
		{ true, true, false, MARK_OK },         { true, false, false, MARK_WARNING },
		{ true, false, true, MARK_OK },         { false, true, false, MARK_OK },
		{ false, false, false, MARK_CRITICAL },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_members("node1", NULL);
		struct pcmk_resource *clone =
			builder_resource(b, NULL, PCMK_CLONE, "web-clone", NULL);
		struct pcmk_resource *web =
			builder_resource(b, clone, PCMK_PRIMITIVE, "web", "ocf:x:web");
		if (cases[i].clone_runs)
			builder_run(b, web, PCMK_ROLE_STARTED, "node1");
		builder_resource(b, clone, PCMK_PRIMITIVE, "web", "ocf:x:web");
		struct pcmk_resource *vip =
			builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:x:ip");
		if (cases[i].primitive_runs)
			builder_run(b, vip, PCMK_ROLE_STARTED, "node1");
		if (cases[i].disabled)
			vip->target_role = "Stopped";
		struct built built = built_new(b);
		struct arena *arena = arena_new();
		assert_int_equal(fact_of(&built, arena, "resources").mark, cases[i].mark);
		arena_free(arena);
		built_done(&built);
	}
}

/* Users miss the address even if a person has stopped it. */
static void an_address_that_was_stopped_is_no_calm(void **state)
{
	struct builder *b = builder_members("node1", NULL);
	struct pcmk_resource *web = builder_resource(b, NULL, PCMK_PRIMITIVE, "web", "ocf:x:web");
	builder_run(b, web, PCMK_ROLE_STARTED, "node1");
	builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:heartbeat:IPaddr2")->target_role =
		"Stopped";
	builder_cib(b, "<resources><primitive id='vip' class='ocf' provider='heartbeat' "
		       "type='IPaddr2'><instance_attributes id='i'><nvpair id='n' name='ip' "
		       "value='192.0.2.7'/></instance_attributes></primitive></resources>");
	struct built built = built_new(b);
	struct arena *arena = arena_new();
	const struct fact resources = fact_of(&built, arena, "resources");
	assert_int_equal(resources.mark, MARK_WARNING);
	assert_string_equal(resources.text,
			    "1 of 2 instances running, 1 disabled; 192.0.2.7 is DOWN");
	arena_free(arena);
	built_done(&built);
}

/* It was fenced a minute ago, came back, and is lost again: it has not been fenced. */
static void a_node_that_waits_to_be_fenced_is_not_said_to_be(void **state)
{
	struct builder *b = builder_new();
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER)->unclean = TRI_TRUE;
	builder_fencing(b, "node1", "success");
	struct built built = built_new(b);
	struct arena *arena = arena_new();
	assert_null(strstr(fact_text(&built, arena, "nodes"), "fenced"));
	arena_free(arena);
	built_done(&built);
}

/* A node is fenced after a failed stop. Pacemaker forgets that failure with the node's operations, so later everything
 * looks well. */
static void why_a_node_was_fenced_is_remembered(void **state)
{
	struct history *history = history_new();
	struct builder *b = builder_new();
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER)->unclean = TRI_TRUE;
	builder_failure(b, "store", "stop", "node1", 12, 1);
	struct built built = built_new(b);
	history_observe(history, built.cluster, BUILDER_NOW_MS);
	built_done(&built);

	b = builder_new();
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
	builder_fencing(b, "node1", "success");
	built = built_new(b);
	history_observe(history, built.cluster, BUILDER_NOW_MS);
	struct arena *arena = arena_new();
	struct fact facts[FACTS_MAX];
	built.wc.history = history;
	size_t count = facts_make(&built.wc, arena, facts);
	size_t nodes = 0;
	while (nodes < count && strcmp(facts[nodes].label, "nodes") != 0)
		nodes++;
	assert_in_range(nodes, 0, count - 1);
	assert_non_null(strstr(facts[nodes].text, "node1 fenced at "));
	assert_non_null(strstr(facts[nodes].text, ", because store failed to stop"));
	arena_free(arena);
	built_done(&built);
	history_free(history);
}

/* HAProxy calls servers up until its next checks have failed. */
static void servers_on_a_node_that_was_just_lost_are_unknown(void **state)
{
	static const struct {
		int64_t fenced_ago_ms; /* -1: it was not */
		const char *server;
		const char *text;
		const char *cell;
		enum mark mark;
	} cases[] = {
		{ -1, "UP", "all 2 servers up", "1/1", MARK_OK },
		{ 5000, "UP", "1 of 2 servers up, 1 unknown (n2)", "1/1 (stale)", MARK_UNKNOWN },
		/* after the snapshot was made */
		{ -20, "UP", "1 of 2 servers up, 1 unknown (n2)", "1/1 (stale)", MARK_UNKNOWN },
		/* Sign and colour are those of the gravest part: failing checks are only a notice. */
		{ 5000, "UP 1/3", "1 of 2 servers up, 1 unknown (n2)", "1/1, 1 failing",
		  MARK_UNKNOWN },
		{ 60000, "UP", "all 2 servers up", "1/1", MARK_OK },
		{ 5000, "DOWN", "1 of 2 servers up, 1 DOWN", "0/1, 1 DOWN", MARK_WARNING },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_members("n1", NULL);
		builder_node(b, "n2", "2", PCMK_NODE_MEMBER)->online = TRI_FALSE;
		if (cases[i].fenced_ago_ms != -1)
			builder_fencing(b, "n2", "success")->completed.ms =
				BUILDER_NOW_MS - cases[i].fenced_ago_ms;
		builder_haproxy(b, "lb");
		builder_row(b, HAP_SERVER, "web", "n1", "UP");
		builder_row(b, HAP_SERVER, "web", "n2", cases[i].server);
		builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
		struct built built = built_new(b);
		struct arena *arena = arena_new();
		struct fact fact = fact_of(&built, arena, "HAProxy");
		assert_string_equal(fact.text, cases[i].text);
		assert_int_equal(fact.mark, cases[i].mark);
		assert_string_equal(built_cell(&built, &layers_table, 1, "servers") + strlen(" "),
				    cases[i].cell);
		arena_free(arena);
		built_done(&built);
	}
}

/* The power of a node was cut a minute ago, or a day. */
static void a_node_that_was_fenced_lately_is_told(void **state)
{
	for (int days = 0; days <= 1; days++) {
		struct builder *b = builder_new();
		char wanted[64] = "1/1 online";
		char when[32];
		builder_node(b, "node1", "1", PCMK_NODE_MEMBER);
		builder_fencing(b, "node1", "failed");
		int64_t *at = &builder_fencing(b, "node1", "success")->completed.ms;
		*at -= days * INT64_C(86400000);
		if (days == 0)
			snprintf(wanted, sizeof(wanted), "1/1 online; node1 fenced at %s",
				 clock_local(*at, CLOCK_TIME, when, sizeof(when)));
		struct built built = built_new(b);
		struct arena *arena = arena_new();
		assert_string_equal(fact_text(&built, arena, "nodes"), wanted);
		arena_free(arena);
		built_done(&built);
	}
}

static void an_instance_on_two_unclean_nodes_is_one(void **state)
{
	static const char *both[] = { "node1", "node2" };
	struct builder *b = builder_new();
	builder_node(b, "node1", "1", PCMK_NODE_MEMBER)->unclean = TRI_TRUE;
	builder_node(b, "node2", "2", PCMK_NODE_MEMBER)->unclean = TRI_TRUE;
	struct pcmk_resource *vip = builder_resource(b, NULL, PCMK_PRIMITIVE, "vip", "ocf:x:ip");
	builder_run(b, vip, PCMK_ROLE_STARTED, "node1");
	vip->nodes = both;
	vip->node_count = ARRAY_SIZE(both);
	struct built built = built_new(b);
	struct arena *arena = arena_new();
	assert_string_equal(fact_text(&built, arena, "resources"),
			    "0 of 1 instances running, 1 last seen on node1, node2");
	arena_free(arena);
	built_done(&built);
}

/* Servers of several HAProxies are told once. */
static void servers_on_no_node_are_named(void **state)
{
	static const char *const lists[] = {
		NULL,
		"web/a: not matched to a node",
		"web/a, web/b: not matched to a node",
		"web/a, web/b, web/c: not matched to a node",
		"web/a, web/b, web/c and others: not matched to a node",
	};
	static const char *const names[] = { "a", "b", "c", "d" };
	for (size_t unknown = 0; unknown < ARRAY_SIZE(lists); unknown++) {
		struct builder *b = placed();
		for (int lb = 0; lb < 2; lb++) {
			builder_haproxy(b, lb == 0 ? "lb1" : "lb2");
			builder_row(b, HAP_SERVER, "web", "node1", "UP");
			for (size_t i = 0; i < unknown; i++)
				builder_row(b, HAP_SERVER, "web", names[i], "UP")->texts[HAP_ADDR] =
					"192.0.2.1:80";
		}
		struct built built = built_new(b);
		struct arena *arena = arena_new();
		const char *text = fact_text(&built, arena, "unmatched");
		if (lists[unknown] == NULL)
			assert_null(text);
		else
			assert_string_equal(text, lists[unknown]);
		arena_free(arena);
		built_done(&built);
	}
}

/* Without its address, only the name of a server shows its node. A socket or a page may not report addresses. */
static void servers_without_addresses_have_a_reason(void **state)
{
	struct builder *b = placed();
	builder_haproxy(b, "lb");
	builder_row(b, HAP_SERVER, "web", "a", "UP");
	struct built built = built_new(b);
	struct arena *arena = arena_new();
	assert_non_null(strstr(fact_text(&built, arena, "unmatched"),
			       "HAProxy is not reporting addresses"));
	arena_free(arena);
	built_done(&built);
}

/* Servers that are up are useless for clients that cannot connect. */
static void a_haproxy_that_is_full_is_no_calm_line(void **state)
{
	struct builder *b = placed();
	struct hap_info *info = builder_haproxy(b, "lb");
	info->connections = info->max_connections = 100;
	builder_row(b, HAP_SERVER, "web", "node1", "UP");
	builder_row(b, HAP_FRONTEND, "idle", "FRONTEND", "OPEN")->numbers[HAP_SCUR] = 0;
	builder_row(b, HAP_FRONTEND, "mail", "FRONTEND", "OPEN")->numbers[HAP_SCUR] = 2;
	builder_row(b, HAP_FRONTEND, "web", "FRONTEND", "OPEN")->numbers[HAP_SCUR] = 31;
	builder_row(b, HAP_FRONTEND, "dns", "FRONTEND", "OPEN")->numbers[HAP_SCUR] = 7;
	builder_row(b, HAP_FRONTEND, "api", "FRONTEND", "OPEN")->numbers[HAP_SCUR] = 60;
	struct built built = built_new(b);
	struct arena *arena = arena_new();
	struct fact fact = fact_of(&built, arena, "HAProxy");
	/* The text names the frontends with the most connections. */
	const char *begin = "at its connection limit (api 60, web 31, dns 7); 1 of 1 servers up";
	assert_int_equal(strncmp(fact.text, begin, strlen(begin)), 0);
	assert_int_equal(fact.mark, MARK_CRITICAL);
	assert_int_equal(fact.wrong.len, strlen("at its connection limit"));
	arena_free(arena);
	built_done(&built);
}

/* Green only where it is known of the cluster as it is. */
static void that_any_node_may_be_lost_is_said_of_now(void **state)
{
	static const struct {
		enum losses_state state;
		enum pcmk_node_type type; /* of node3 */
		int8_t maintenance;
		enum mark mark;
		const char *words;
	} cases[] = {
		{ LOSSES_KNOWN, PCMK_NODE_MEMBER, TRI_FALSE, MARK_OK,
		  "survives the loss of any one node" },
		{ LOSSES_KNOWN, PCMK_NODE_REMOTE, TRI_FALSE, MARK_OK,
		  "survives the loss of any one cluster node; remote nodes were not tested" },
		{ LOSSES_OUTDATED, PCMK_NODE_MEMBER, TRI_FALSE, MARK_OFF, ", rechecking" },
		{ LOSSES_PENDING, PCMK_NODE_MEMBER, TRI_FALSE, MARK_OFF,
		  "simulating the loss of each node" },
		{ LOSSES_KNOWN, PCMK_NODE_MEMBER, TRI_TRUE, MARK_WARNING,
		  "no recovery in maintenance mode" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = builder_members("node1", NULL);
		builder_node(b, "node3", "3", cases[i].type);
		builder_pacemaker(b)->maintenance_mode = cases[i].maintenance;
		struct built built = built_new(b);
		built.snapshot->losses.state = cases[i].state;
		built.snapshot->losses.key = loss_key(built.cluster);
		struct arena *arena = arena_new();
		struct fact fact = fact_of(&built, arena, "redundancy");
		assert_non_null(fact.text);
		assert_int_equal(fact.mark, cases[i].mark);
		assert_non_null(strstr(fact.text, cases[i].words));
		/* Pacemaker may start a database on a node where it is useless. */
		const struct application_node primary = { .node = "node1",
							  .role = APPLICATION_PRIMARY };
		const struct application alone = { .label = "SAP HANA",
						   .title = "SAP HANA QAS",
						   .name = "QAS",
						   .state = "no other node could take over",
						   .text = "no other node could take over",
						   .unit = CLUSTER_NONE,
						   .nodes = &primary,
						   .node_count = 1,
						   .takeover = TAKEOVER_NO };
		built.cluster->applications = &alone;
		built.cluster->application_count = 1;
		fact = fact_of(&built, arena, "redundancy");
		assert_int_equal(strstr(fact.text, "losing node1 would stop SAP HANA QAS") != NULL,
				 cases[i].mark == MARK_OK || i == 2);
		built.cluster->application_count = 0;
		arena_free(arena);
		built_done(&built);
	}
}

static void nodes_that_must_not_be_lost_are_named(void **state)
{
	static const char *const words[] = {
		"losing node1 would stop resources",
		"losing node1 or node2 would stop resources",
		"losing node1, node2 or node3 would stop resources",
	};
	struct loss items[] = { { .node = "node1", .stops = 2 },
				{ .node = "node2", .stops = 2 },
				{ .node = "node3", .stops = 2 } };
	for (size_t i = 0; i < ARRAY_SIZE(words); i++) {
		struct builder *b = builder_members("node1", NULL);
		struct built built = built_new(b);
		built.snapshot->losses.state = LOSSES_KNOWN;
		built.snapshot->losses.items = items;
		built.snapshot->losses.count = i + 1;
		struct arena *arena = arena_new();
		assert_non_null(strstr(fact_of(&built, arena, "redundancy").text, words[i]));
		built.snapshot->losses.items = NULL;
		built.snapshot->losses.count = 0;
		arena_free(arena);
		built_done(&built);
	}
}

int main(void)
{
	static const struct CMUnitTest tests[] = {
		cmocka_unit_test(nodes_that_must_not_be_lost_are_named),
		cmocka_unit_test(since_when_it_runs_is_told_by_its_node),
		cmocka_unit_test(votes_are_reckoned_in_words),
		cmocka_unit_test(what_more_losses_would_do),
		cmocka_unit_test(the_last_man_stands),
		cmocka_unit_test(why_a_node_was_fenced_is_remembered),
		cmocka_unit_test(servers_on_a_node_that_was_just_lost_are_unknown),
		cmocka_unit_test(a_node_that_was_fenced_lately_is_told),
		cmocka_unit_test(a_node_that_waits_to_be_fenced_is_not_said_to_be),
		cmocka_unit_test(what_is_stopped_is_graded),
		cmocka_unit_test(an_address_that_was_stopped_is_no_calm),
		cmocka_unit_test(an_instance_on_two_unclean_nodes_is_one),
		cmocka_unit_test(a_haproxy_that_is_full_is_no_calm_line),
		cmocka_unit_test(that_any_node_may_be_lost_is_said_of_now),
		cmocka_unit_test(servers_on_no_node_are_named),
		cmocka_unit_test(servers_without_addresses_have_a_reason),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
