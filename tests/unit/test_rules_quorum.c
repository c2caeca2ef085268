/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What corosync says: votes, the quorum device, links, membership. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "model/join/join.h"
#include "model/loss.h"
#include "model/network/network.h"
#include "support/judge.h"
#include "support/plane.h"
#include "support/recorded.h"
#include "support/remedies.h"
#include "support/site.h"
#include "support/test.h"

static void votes_and_margin(void **state)
{
	struct builder *b = builder_new(); /* two nodes without two_node: none to spare */
	builder_corosync_node(b, 1, "node1", NULL);
	builder_corosync_node(b, 2, "node2", NULL);
	struct judged judged = judged_build(b);
	assert_no_cause(judged_find(&judged, "quorum-margin", ""));
	assert_int_equal(judged.problems->count, 1);
	judged_done(&judged);

	b = builder_new();
	builder_corosync_node(b, 1, "node1", NULL);
	builder_corosync_node(b, 2, "node2", NULL);
	builder_corosync(b)->quorum = 1; /* two_node */
	judged = judged_build(b);
	assert_int_equal(judged.problems->count, 0);
	judged_done(&judged);

	static const char *const flags[] = { "Quorate", "AutoTieBreaker" };
	b = builder_new(); /* of an even split the half with the lowest number goes on */
	builder_corosync_node(b, 2, "node2", NULL);
	builder_corosync_node(b, 1, "node1", NULL);
	builder_corosync(b)->flags = flags;
	builder_corosync(b)->flag_count = 2;
	judged = judged_build(b);
	assert_string_equal(judged_find(&judged, "quorum-margin", "")->text,
			    "quorum depends on node1: if it is lost, the cluster loses quorum (2 "
			    "votes, 2 needed)");
	assert_int_equal(judged.problems->count, 1);
	assert_false(
		loss_ends_quorum(judged.cluster->corosync, &judged.cluster->corosync->nodes[0]));
	assert_true(
		loss_ends_quorum(judged.cluster->corosync, &judged.cluster->corosync->nodes[1]));
	judged_done(&judged);

	b = builder_new(); /* a cluster that ignores quorum goes on */
	builder_corosync_node(b, 2, "node2", NULL);
	builder_corosync_node(b, 1, "node1", NULL);
	builder_pacemaker(b)->no_quorum_policy = "ignore";
	judged = judged_build(b);
	assert_no_problem(&judged, "quorum-margin");
	judged_done(&judged);

	b = builder_new(); /* votes by weight: any of the heavy ones is one too many */
	builder_corosync_node(b, 1, "node1", NULL)->votes = 3;
	builder_corosync_node(b, 2, "node2", NULL)->votes = 3;
	builder_corosync_node(b, 3, "node3", NULL);
	builder_corosync(b)->expected_votes = 8;
	builder_corosync(b)->total_votes = 7;
	builder_corosync(b)->quorum = 5;
	judged = judged_build(b);
	assert_string_equal(judged_find(&judged, "quorum-margin", "")->text,
			    "there are too few votes to spare: if one of 2 nodes is lost, the "
			    "cluster loses quorum (7 votes, 5 needed)");
	judged_done(&judged);

	b = builder_new(); /* corosync alone, with a node that is gone */
	builder_corosync_node(b, 1, "node1", NULL);
	builder_corosync_node(b, 2, "node2", NULL);
	builder_corosync_node(b, 3, "node3", NULL)->member = TRI_FALSE;
	builder_corosync(b)->total_votes = 2;
	judged = judged_build(b);
	assert_int_equal(judged_find(&judged, "node-offline", "node3")->severity, SEVERITY_WARNING);
	assert_cause(&judged, judged_find(&judged, "votes-missing", ""), "node-offline", "node3");
	assert_cause(&judged, judged_find(&judged, "quorum-margin", ""), "node-offline", "node3");
	judged_done(&judged);
}

static void quorum_device_is_watched(void **state)
{
	struct plane p = plane_new();
	builder_qdevice(p.b);
	struct judged judged = judged_build(p.b);
	assert_int_equal(judged.problems->count, 0);
	judged_done(&judged);

	p = plane_new();
	struct coro_qdevice *q = builder_qdevice(p.b);
	q->casts_vote = TRI_FALSE;
	q->votes = 0;
	builder_corosync(p.b)->total_votes = 3;
	judged = judged_build(p.b);
	judged_find(&judged, "qdevice-lost", "");
	assert_cause(&judged, judged_find(&judged, "votes-missing", ""), "qdevice-lost", "");
	judged_done(&judged);

	struct builder *b = builder_new(); /* its vote would have been enough */
	builder_corosync_node(b, 1, "node1", NULL)->local = TRI_TRUE;
	builder_corosync_node(b, 2, "node2", NULL)->member = TRI_FALSE;
	builder_corosync(b)->quorate = TRI_FALSE;
	builder_corosync(b)->total_votes = 1;
	builder_qdevice(b)->casts_vote = TRI_FALSE;
	judged = judged_build(b);
	assert_string_equal(problem_command(judged_find(&judged, "no-quorum", "")),
			    "corosync-qdevice-tool -s");
	assert_cause(&judged, judged_find(&judged, "qdevice-lost", ""), "no-quorum", "");
	assert_string_equal(
		judged_find(&judged, "no-quorum", "")->text,
		"node1 has no quorum: it cannot see node2 and has no quorum device vote");
	judged_done(&judged);
}

/* The tool has no row of a device that this node has lost. */
static void quorum_device_is_missed_where_others_have_it(void **state)
{
	struct plane p = plane_new();
	p.members[0]->qdevice = "NR";
	p.members[1]->qdevice = "A,V,NMW";
	p.members[2]->qdevice = "NR";
	builder_corosync(p.b)->expected_votes = 4;
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged_find(&judged, "qdevice-lost", "")->text,
			    "the quorum device is not registered on node1");
	assert_cause(&judged, judged_find(&judged, "votes-missing", ""), "qdevice-lost", "");
	judged_done(&judged);

	p = plane_new(); /* there is none, or a node that is gone had it last */
	for (int i = 0; i < 3; i++)
		p.members[i]->qdevice = i == 2 ? "A,V,NMW" : "NR";
	plane_lose(&p, 2);
	judged = judged_build(p.b);
	assert_no_problem(&judged, "qdevice-lost");
	judged_done(&judged);
}

static void links_are_told_by_peer(void **state)
{
	struct plane p = plane_new();
	builder_link(p.b, p.members[1], 2, false);
	builder_link(p.b, p.members[0], 2, false); /* the local node tells one link only */
	struct coro_node *far = builder_corosync_node(p.b, 4, "node4", NULL);
	builder_node(p.b, "node4", "4", PCMK_NODE_MEMBER);
	builder_link(p.b, far, 0, false);
	builder_link(p.b, far, 1, false);
	struct judged judged = judged_build(p.b);
	const struct problem *one = judged_find(&judged, "link-down", "node2/link2");
	assert_string_equal(problem_command(one), "corosync-cfgtool -s");
	assert_int_equal(judged_find(&judged, "link-all-down", "node4")->severity,
			 SEVERITY_CRITICAL);
	assert_int_equal(judged.problems->count, 2);
	judged_done(&judged);
}

/* One link to node2 is down. Its web server times out at its address on link 0. */
static struct builder *with_lost_link(int lost)
{
	struct builder *b = builder_new();
	for (int i = 0; i < 3; i++) {
		builder_node(b, plane_names[i], plane_ids[i], PCMK_NODE_MEMBER);
		struct coro_node *node = builder_corosync_node(b, i + 1, plane_names[i],
							       i == 1 ? "192.0.2.2" : NULL);
		node->local = tri_of(i == 0);
		for (int link = 0; i > 0 && link < 2; link++)
			builder_link(b, node, link, i == 2 || link != lost);
	}
	builder_haproxy(b, "node1");
	builder_row(b, HAP_SERVER, "web", "node1", "UP")->texts[HAP_ADDR] = "192.0.2.1:80";
	struct hap_row *silent = builder_row(b, HAP_SERVER, "web", "node2", "DOWN");
	silent->texts[HAP_ADDR] = "192.0.2.2:80";
	silent->texts[HAP_CHECK_STATUS] = "L4TOUT";
	builder_row(b, HAP_BACKEND, "web", "BACKEND", "UP");
	return b;
}

static bool is_below_link(struct builder *b, const char *server)
{
	struct judged judged = judged_build(b);
	const struct problem *p = judged_find(&judged, "server-down", server);
	while (p->cause != PROBLEM_NO_CAUSE)
		p = &judged.problems->items[p->cause];
	const bool is_link = p->id == PROBLEM_LINK_DOWN;
	judged_done(&judged);
	return is_link;
}

static void a_link_explains_the_unreachable_servers_at_its_address(void **state)
{
	assert_true(is_below_link(with_lost_link(0), "web/node2"));
	assert_false(is_below_link(with_lost_link(1), "web/node2"));
	struct builder *b = with_lost_link(0);
	struct hap_row *dead = builder_row(b, HAP_SERVER, "api", "node2", "DOWN");
	dead->texts[HAP_ADDR] = "198.51.100.2:80";
	dead->texts[HAP_CHECK_STATUS] = "L4CON";
	builder_row(b, HAP_SERVER, "api", "node1", "UP");
	builder_row(b, HAP_BACKEND, "api", "BACKEND", "UP");
	assert_false(is_below_link(b, "api/node2"));
}

static void a_vip_in_the_subnet_of_a_lost_link_is_probably_unreachable(void **state)
{
	static const struct {
		int lost;
		const char *holder;
		const char *netmask;
		const char *probes;
		bool is_cut_off;
	} cases[] = {
		{ 0, "node2", "24", "", true },
		{ 0, "node2", "24",
		  "probe\thttp://192.0.2.100\tweb\t0\ttimed out\ntimed-out\nunreached\n", true },
		{ 0, "node2", "32", "", false },
		{ 0, "node1", "24", "", false },
		{ 1, "node2", "24", "", false },
	};
	for (size_t i = 0; i < ARRAY_SIZE(cases); i++) {
		struct builder *b = with_lost_link(cases[i].lost);
		char cib[512];
		snprintf(cib, sizeof(cib),
			 "<resources><primitive id='ip' class='ocf' provider='heartbeat' "
			 "type='IPaddr2'><instance_attributes id='a'>"
			 "<nvpair id='p' name='ip' value='192.0.2.100'/>"
			 "<nvpair id='m' name='cidr_netmask' value='%s'/>"
			 "</instance_attributes></primitive></resources>",
			 cases[i].netmask);
		builder_cib(b, cib);
		site_resource(b, NULL, "ip", "ocf:heartbeat:IPaddr2", cases[i].holder);
		struct snapshot *snapshot = builder_snapshot(b);
		remedies_add_network(snapshot, NETWORK_PROBES, cases[i].probes);
		struct judged judged = judge_snapshot(snapshot);
		const struct problem *p = judge_first(&judged, PROBLEM_VIP_UNREACHABLE);
		assert_int_equal(p != NULL, cases[i].is_cut_off);
		if (p != NULL)
			assert_int_equal(judged.problems->items[p->cause].id, PROBLEM_LINK_DOWN);
		judged_done(&judged);
	}
}

static void a_link_with_a_known_address_can_be_pinged(void **state)
{
	struct plane p = plane_new();
	builder_link(p.b, p.members[1], 2, false)->address = "10.0.2.2";
	struct judged judged = judged_build(p.b);
	const struct problem *link = judged_find(&judged, "link-down", "node2/link2");
	assert_string_equal(problem_command(link), "ping -c 3 10.0.2.2");
	assert_string_equal(PROBLEM_OTHERWISE(link),
			    "if it does not respond, check the cable and the switch");
	judged_done(&judged);
}

/* Link 0 of this node has no connection, and link 1 has all: the other nodes are healthy. */
static void a_link_without_any_connection_belongs_to_its_node(void **state)
{
	for (int cut_off = 0; cut_off <= 1; cut_off++) {
		struct builder *b = builder_new();
		for (int i = 0; i < 3; i++) {
			builder_node(b, plane_names[i], plane_ids[i], PCMK_NODE_MEMBER);
			struct coro_node *node =
				builder_corosync_node(b, i + 1, plane_names[i], NULL);
			node->local = tri_of(i == 0);
			for (int link = 0; i > 0 && link < 2; link++)
				builder_link(b, node, link, link == 1 && !cut_off);
		}
		struct judged judged = judged_build(b);
		if (cut_off) {
			judged_find(&judged, "link-all-down", "node1");
			assert_cause(&judged, judged_find(&judged, "link-all-down", "node2"),
				     "link-all-down", "node1");
		} else {
			assert_string_equal(judged_find(&judged, "link-down", "node1/link0")->text,
					    "link 0 on node1 is down to all other nodes");
			assert_int_equal(judged.problems->count, 1);
		}
		judged_done(&judged);
	}
}

static void links_that_are_not_known_are_not_judged(void **state)
{
	struct plane p = plane_new();
	struct judged judged = judged_build(p.b);
	size_t skipped = judged.problems->skipped_count;
	judged_done(&judged);

	p = plane_new();
	builder_corosync(p.b)->links_known = TRI_UNKNOWN;
	judged = judged_build(p.b);
	assert_int_equal(judged.problems->skipped_count, skipped + 2);
	assert_string_equal(judged.problems->skipped[0], "link-all-down");
	assert_string_equal(judged.problems->skipped[1], "link-down");
	judged_done(&judged);
}

static void membership_is_compared(void **state)
{
	struct plane p = plane_new();
	p.members[1]->member = TRI_FALSE; /* and Pacemaker reports it as online */
	p.nodes[2]->online = p.nodes[2]->expected_up = TRI_FALSE; /* Pacemaker alone was stopped */
	builder_corosync_node(p.b, 9, "stranger", NULL);
	struct judged judged = judged_build(p.b);
	assert_no_cause(judged_find(&judged, "membership-differs", "node2"));
	assert_cause(&judged, judged_find(&judged, "membership-differs", "node3"), "node-offline",
		     "node3");
	judged_find(&judged, "membership-differs", "stranger");
	judged_done(&judged);
}

/* corosync's tools list the members alone. */
static void node_that_corosync_does_not_list_is_no_member(void **state)
{
	for (int named_alike = 0; named_alike < 2; named_alike++) {
		struct builder *b = builder_members("node1", "node2", NULL);
		builder_node(b, "far", "far", PCMK_NODE_REMOTE);
		builder_corosync_node(b, 1, "node1", NULL);
		/* Else it may be node2, by an id and a name that Pacemaker does not have. */
		if (!named_alike)
			builder_corosync_node(b, 7, "ring-b", NULL);
		struct judged judged = judged_build(b);
		if (named_alike)
			assert_string_equal(
				judged_find(&judged, "membership-differs", "node2")->text,
				"node2 is online in Pacemaker, but not a corosync member: corosync "
				"and Pacemaker disagree");
		else
			assert_no_problem(&judged, "membership-differs");
		assert_int_equal(judged_index(&judged, "membership-differs", "far"),
				 PROBLEM_NO_CAUSE);
		judged_done(&judged);
	}

	struct plane p = plane_new(); /* of links alone nobody can tell who is a member */
	builder_node(p.b, "node4", "4", PCMK_NODE_MEMBER);
	for (size_t i = 0; i < 3; i++)
		p.members[i]->member = TRI_UNKNOWN;
	struct judged judged = judged_build(p.b);
	assert_no_problem(&judged, "membership-differs");
	judged_done(&judged);
}

/* If the sum and the votes of the nodes do not match, they are from different moments, or of another cluster. */
static void contradictory_votes_are_ignored(void **state)
{
	static const int32_t totals[] = { 3, 2, 0 };
	for (size_t i = 0; i < ARRAY_SIZE(totals); i++) {
		struct plane p = plane_new();
		for (int k = 0; k < 3; k++)
			p.members[k]->votes = 1;
		struct corosync *c = builder_corosync(p.b);
		c->expected_votes = 4;
		c->total_votes = totals[i];
		c->quorum = totals[i] == 0 ? 0 : 2;
		struct judged judged = judged_build(p.b);
		assert_int_equal(judged_index(&judged, "votes-missing", "") != PROBLEM_NO_CAUSE,
				 i == 0);
		assert_no_problem(&judged, "quorum-margin");
		judged_done(&judged);
	}
}

/* A node that starts alone in a cluster of two has enough votes, and may not know the other node. */
static void a_node_in_wait_for_all_is_not_cut_off(void **state)
{
	static const char *const flags[] = { "2Node", "WaitForAll" };
	for (int votes = 0; votes <= 1; votes++) {
		struct builder *b = builder_new();
		builder_corosync_node(b, 1, "node1", NULL);
		builder_corosync_node(b, 2, "node2", NULL)->member = TRI_FALSE;
		struct corosync *c = builder_corosync(b);
		c->flags = flags;
		c->flag_count = ARRAY_SIZE(flags);
		c->quorum = 1;
		c->total_votes = votes;
		c->quorate = TRI_FALSE;
		struct judged judged = judged_build(b);
		const char *text = judged_find(&judged, "no-quorum", "")->text;
		assert_int_equal(strstr(text, "wait_for_all is set, and it has not seen all nodes "
					      "since it started") != NULL,
				 votes == 1);
		judged_done(&judged);
	}
}

/* A host that answers is running, even if corosync does not see it: both nodes would run all resources. */
static void quorum_is_not_unblocked_if_the_other_node_answers(void **state)
{
	static const char *const flags[] = { "2Node", "WaitForAll" };
	for (int answers = 0; answers <= 1; answers++) {
		struct builder *b = builder_new();
		builder_corosync_node(b, 1, "node1", NULL);
		builder_corosync_node(b, 2, "node2", NULL)->member = TRI_FALSE;
		struct corosync *c = builder_corosync(b);
		c->flags = flags;
		c->flag_count = ARRAY_SIZE(flags);
		c->quorum = c->total_votes = 1;
		c->quorate = TRI_FALSE;
		builder_haproxy(b, "lb");
		struct snapshot *snapshot = builder_snapshot(b);
		for (size_t i = 0; i < snapshot->source_count; i++) {
			if (snapshot->sources[i].section_kind == SECTION_HAPROXY)
				snapshot->sources[i].host = answers == 1 ? "node2" : "node1";
		}
		struct cluster *cluster = recorded_cluster(snapshot);
		struct problems *problems = problems_judge(cluster, NULL, BUILDER_NOW_MS, NULL);
		const struct problem *p = &problems->items[0];
		assert_string_equal(p->code, "no-quorum");
		assert_int_equal(
			strstr(p->text,
			       "node2 is responding and may be running everything alone") != NULL,
			answers);
		assert_int_equal(problem_otherwise_command(p) == NULL, answers);
		problems_free(problems);
		cluster_free(cluster);
	}
}

/* Pacemaker waits, too, and looks as if it had only just started. */
static void wait_for_all_is_the_cause_of_a_late_start(void **state)
{
	static const char *const flags[] = { "2Node", "WaitForAll" };
	struct builder *b = builder_new();
	for (int i = 0; i < 2; i++) {
		struct pcmk_node *node =
			builder_node(b, plane_names[i], plane_ids[i], PCMK_NODE_MEMBER);
		node->online = node->expected_up = TRI_FALSE;
		node->unclean = TRI_TRUE;
	}
	builder_pacemaker(b)->dc_present = TRI_FALSE;
	builder_pacemaker(b)->quorate = TRI_UNKNOWN;
	builder_corosync_node(b, 1, "node1", NULL);
	struct corosync *c = builder_corosync(b);
	c->flags = flags;
	c->flag_count = ARRAY_SIZE(flags);
	c->quorum = c->total_votes = 1;
	c->quorate = TRI_FALSE;
	struct judged judged = judged_build(b);
	const struct problem *waits = judged_find(&judged, "no-quorum", "");
	assert_string_equal(
		waits->text,
		"node1 has no quorum: wait_for_all is set, and it has not seen all nodes since it "
		"started; if node2 is definitely off, you can unblock quorum");
	assert_non_null(
		strstr(problem_otherwise_command(waits), "quorum.cancel_wait_for_all u8 1"));
	assert_cause(&judged, judged_find(&judged, "cluster-starting", ""), "no-quorum", "");
	judged_done(&judged);
}

static void assert_cut_off(const char *policy, int8_t managed, const char *words)
{
	struct plane p = plane_new();
	struct corosync *c = builder_corosync(p.b);
	for (int i = 1; i < 3; i++)
		plane_lose(&p, i);
	c->quorate = TRI_FALSE;
	c->local_id = 1;
	builder_pacemaker(p.b)->no_quorum_policy = policy;
	p.proxy->managed = managed;
	struct judged judged = judged_build(p.b);
	assert_string_equal(judged.problems->items[0].code, "no-quorum");
	assert_string_equal(judged.problems->users, words);
	assert_string_equal(problem_command(&judged.problems->items[0]), "ssh node2 crm_mon -1");
	judged_done(&judged);
}

/* A node that is cut off does not know the state of the others: the text names the nodes that do. */
static void a_node_without_quorum_names_the_nodes_to_ask(void **state)
{
	static const char unknown[] = "node1 cannot determine whether services are up: log in to "
				      "node2 or node3 from another host";
	assert_cut_off("stop", TRI_TRUE,
		       "outage unknown: node1 is stopping its services; check on node2 and node3");
	assert_cut_off("stop", TRI_FALSE, unknown);
	assert_cut_off("freeze", TRI_TRUE, unknown);
}

/* If all sources have been silent for a while, the node may have quorum again. */
static void an_outdated_status_shows_no_cut_off_node(void **state)
{
	struct plane p = plane_new();
	for (int i = 1; i < 3; i++)
		plane_lose(&p, i);
	builder_corosync(p.b)->quorate = TRI_FALSE;
	struct snapshot *snapshot = builder_snapshot(p.b);
	for (size_t i = 0; i < snapshot->source_count; i++)
		snapshot->sources[i].status.state = FETCH_STALE;
	struct judged judged = { .cluster = join_cluster_build(snapshot, NULL, 0) };
	judged.problems = problems_judge(judged.cluster, NULL, BUILDER_NOW_MS, NULL);
	assert_non_null(judged_find(&judged, "no-quorum", ""));
	assert_null(judged.problems->users);
	snapshot_unref(snapshot);
	judged_done(&judged);
}

static void a_loopback_address_is_the_cause_only_if_it_keeps_other_nodes_away(void **state)
{
	static const struct {
		const char *address;
		bool has_peer;
		enum severity severity;
	} rows[] = {
		{ "127.0.1.1", true, SEVERITY_CRITICAL },
		{ "127.0.1.1", false, SEVERITY_OK },
		{ "192.0.2.1", true, SEVERITY_OK },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct builder *b = builder_new();
		builder_corosync_node(b, 1, "oak", rows[i].address);
		if (rows[i].has_peer)
			builder_corosync_node(b, 2, "elm", "192.0.2.2")->member = TRI_FALSE;
		struct judged judged = judged_build(b);
		assert_judged(&judged, PROBLEM_COROSYNC_ON_LOOPBACK, rows[i].severity, "127.0.1.1");
		judged_done(&judged);
	}
}

static void a_node_that_is_cut_off_is_warned_of_fencing_and_pings_its_peer(void **state)
{
	struct plane p = plane_new();
	plane_lose(&p, 1);
	plane_lose(&p, 2);
	builder_link(p.b, p.members[1], 2, false)->address = "192.0.2.2";
	builder_pacemaker(p.b)->quorate = builder_corosync(p.b)->quorate = TRI_FALSE;
	struct judged judged = judged_build(p.b);
	const struct problem *lost = assert_judged(&judged, PROBLEM_NO_QUORUM, SEVERITY_CRITICAL,
						   "cannot see node2 and node3");
	assert_mentions(lost->text, "stops all resources on node1; node1 may be fenced");
	assert_mentions(problem_command(lost), "ping -c 3 192.0.2.2");
	judged_done(&judged);
}

/* The tools of older versions list all links with the local node. */
static void the_peer_of_a_link_is_found_by_its_id_or_position(void **state)
{
	static const struct {
		int64_t peer;
		int32_t position;
		const char *text;
	} rows[] = {
		{ 3, -1, "link 2 to node3 is down: 2 links left" },
		{ -1, 1, "link 2 to node2 is down" },
		{ -1, -1, "link 2 is down" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(rows); i++) {
		struct plane p = plane_new();
		builder_link(p.b, p.members[rows[i].peer == 3 ? 1 : 2], 2, true);
		struct coro_link *link = builder_link(p.b, p.members[0], 2, false);
		link->peer = rows[i].peer;
		link->peer_position = rows[i].position;
		struct judged judged = judged_build(p.b);
		assert_judged(&judged, PROBLEM_LINK_DOWN, SEVERITY_WARNING, rows[i].text);
		judged_done(&judged);
	}
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(contradictory_votes_are_ignored),
		cmocka_unit_test(a_node_in_wait_for_all_is_not_cut_off),
		cmocka_unit_test(quorum_is_not_unblocked_if_the_other_node_answers),
		cmocka_unit_test(wait_for_all_is_the_cause_of_a_late_start),
		cmocka_unit_test(a_node_without_quorum_names_the_nodes_to_ask),
		cmocka_unit_test(an_outdated_status_shows_no_cut_off_node),
		cmocka_unit_test(votes_and_margin),
		cmocka_unit_test(quorum_device_is_watched),
		cmocka_unit_test(quorum_device_is_missed_where_others_have_it),
		cmocka_unit_test(links_are_told_by_peer),
		cmocka_unit_test(a_link_explains_the_unreachable_servers_at_its_address),
		cmocka_unit_test(a_vip_in_the_subnet_of_a_lost_link_is_probably_unreachable),
		cmocka_unit_test(a_link_with_a_known_address_can_be_pinged),
		cmocka_unit_test(a_link_without_any_connection_belongs_to_its_node),
		cmocka_unit_test(links_that_are_not_known_are_not_judged),
		cmocka_unit_test(membership_is_compared),
		cmocka_unit_test(node_that_corosync_does_not_list_is_no_member),
		cmocka_unit_test(a_loopback_address_is_the_cause_only_if_it_keeps_other_nodes_away),
		cmocka_unit_test(a_node_that_is_cut_off_is_warned_of_fencing_and_pings_its_peer),
		cmocka_unit_test(the_peer_of_a_link_is_found_by_its_id_or_position),
	};
	return cmocka_run_group_tests(tests, NULL, NULL);
}
