/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on quorum, votes, links and membership. */

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/proxy_views.h"
#include "model/isolation.h"
#include "model/loss.h"
#include "model/names.h"
#include "model/network/facts.h"
#include "model/network/liveness.h"
#include "model/units/triage.h"

void rule_no_dc(struct rule_context *ctx)
{
	if (ctx->pacemaker == NULL || ctx->starting ||
	    ctx->pacemaker->summary.dc_present != TRI_FALSE)
		return;
	/* crm_mon prints no DC for a CIB on disk either; only a live cluster has a stack. */
	const struct pcmk_summary *s = &ctx->pacemaker->summary;
	/* The first DC sets the stack, so a cluster that no node ever joined has none either. */
	const bool is_deserted = ctx->pacemaker->is_text && s->nodes_configured == 0;
	bool live = is_deserted || s->daemon_state != NULL ||
		    (s->stack != NULL && strcmp(s->stack, "unknown") != 0);
	for (size_t i = 0; i < ctx->cluster->snapshot->source_count; i++) {
		if (ctx->cluster->snapshot->sources[i].section_kind == SECTION_PACEMAKER &&
		    strcmp(ctx->cluster->snapshot->sources[i].kind, "cib") == 0)
			live = false;
	}
	if (!live)
		return;
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	p->statement = (struct statement){ .name = "the cluster",
					   .verb = VERB_HAS,
					   .state = "no DC",
					   .is_effect = true,
					   .why = "nothing is scheduled or recovered" };
	p->evidence = "pacemaker: current_dc present=false";
	p->advice.first = rules_look(ctx, "crmadmin", "-D");
	if (is_deserted) {
		p->statement.is_effect = false;
		p->statement.why = "Pacemaker has no nodes from corosync, so nothing can run";
		p->advice.first = rules_look(ctx, "corosync-quorumtool", "-s");
	}
}

static bool quorum_is_cluster_node(const struct cluster_node *node)
{
	return pacemaker_node_is_member(node->pcmk);
}

/* Nodes that this one does not see, and that may still run. */
struct unseen {
	const char *first; /* NULL: none */
	const char *second;
	struct names all;
	const char *words; /* "node2", "node2 and node3", "node2 and 2 more" */
	size_t seen; /* nodes on this side */
};

/* A node without a known name goes by its corosync id: "node 2". */
static const char *quorum_label(struct rule_context *ctx, const char *name)
{
	int64_t id;
	return num_i64(name, 0, UINT32_MAX, &id) ? rules_words(ctx, "node ", name) : name;
}

static struct unseen quorum_find_unseen(struct rule_context *ctx)
{
	const char **all = arena_array(ctx->arena, ctx->cluster->node_count, sizeof(*all));
	struct unseen unseen = { .words = "" };
	size_t count = 0;
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		bool member = quorum_is_cluster_node(node);
		if (node->coro != NULL ? node->coro->member != TRI_FALSE
				       : !member || node->pcmk->online != TRI_FALSE) {
			unseen.seen += node->coro != NULL || member;
			continue;
		}
		all[count++] = node->name;
	}
	unseen.all = (struct names){ all, count };
	if (count == 0)
		return unseen;
	unseen.first = all[0];
	unseen.second = count > 1 ? all[1] : NULL;
	unseen.words = quorum_label(ctx, unseen.first);
	if (count == 2)
		unseen.words =
			rules_words(ctx, unseen.words, " and ", quorum_label(ctx, unseen.second));
	else if (count > 2)
		unseen.words = rules_text(ctx, "%s and %zu more", unseen.words, count - 1);
	return unseen;
}

/* The index of the node that a corosync node belongs to: each has one. */
static size_t quorum_find_node(const struct rule_context *ctx, const struct coro_node *coro)
{
	size_t i = 0;
	while (ctx->cluster->nodes[i].coro != coro)
		i++;
	return i;
}

static const char *quorum_name(const struct rule_context *ctx, const struct coro_node *coro)
{
	return ctx->cluster->nodes[quorum_find_node(ctx, coro)].name;
}

/* The name of the node that was queried, according to corosync, or NULL. */
static const char *quorum_here(const struct rule_context *ctx)
{
	const struct coro_node *here =
		ctx->corosync == NULL ? NULL : corosync_local_node(ctx->corosync);
	return here == NULL ? NULL : quorum_name(ctx, here);
}

const char *quorum_name_here(const struct rule_context *ctx)
{
	return text_or(quorum_here(ctx), "this partition");
}

void quorum_concern_here(struct rule_context *ctx, struct problem *p)
{
	rules_concern(ctx, p, ENTITY_NODE, quorum_here(ctx));
}

/* The address of a link that is down, or NULL: a ping shows whether the network works. */
static const char *quorum_lost_address(const struct corosync *c)
{
	for (size_t i = 0; c != NULL && i < c->node_count; i++) {
		for (size_t l = 0; l < c->nodes[i].link_count; l++) {
			const struct coro_link *link = &c->nodes[i].links[l];
			if (link->connected == TRI_FALSE && link->address != NULL)
				return link->address;
		}
	}
	return NULL;
}

/* Whether Pacemaker fences nodes without quorum. */
static bool quorum_fences_itself(const char *policy)
{
	return text_is_choice("suicide|fence", policy);
}

/* The effect of the policy without quorum; NULL if the policy is not known, or maintenance mode prevents it. `alone`: the
 * only node on this side, or NULL. */
static const char *quorum_policy_text(struct rule_context *ctx, const char *policy,
				      const char *alone)
{
	if (quorum_fences_itself(policy))
		return alone == NULL ? "all nodes in this partition will be fenced"
				     : rules_words(ctx, alone, " will be fenced");
	const char *location = alone == NULL ? "in this partition" : rules_words(ctx, "on ", alone);
	if (same_text(policy, "ignore"))
		return "Pacemaker is configured to ignore this";
	if (rules_has(ctx, PROBLEM_MAINTENANCE_MODE))
		return NULL;
	if (same_text(policy, "stop"))
		return rules_words(ctx, "Pacemaker stops all resources ", location);
	if (same_text(policy, "freeze"))
		return rules_words(ctx, "nothing ", location, " will be recovered");
	if (same_text(policy, "demote"))
		return rules_words(ctx, "promoted instances ", location,
				   " are demoted and all others stopped");
	return NULL;
}

/* Whether the nodes on the other side have enough votes for quorum, if they see each other. Nobody knows to whom a quorum
 * device gives its vote. */
static bool quorum_may_others_continue(const struct corosync *c)
{
	return c != NULL && c->quorum > 0 && c->total_votes >= 0 && c->qdevice == NULL &&
	       c->expected_votes - c->total_votes >= c->quorum;
}

/* Whether all services stop on this side. Pacemaker leaves running what it does not manage, such as a HAProxy of systemd. */
static bool quorum_stops_all(const struct rule_context *ctx, const char *policy)
{
	const struct cluster *c = ctx->cluster;
	if (!same_text(policy, "stop") || rules_has(ctx, PROBLEM_MAINTENANCE_MODE) ||
	    (c->service_count > 0 && c->balancer_count == 0))
		return false;
	for (size_t k = 0; k < ctx->resources.abnormal_count; k++) {
		const struct pcmk_resource *r =
			&ctx->pacemaker->resources[ctx->resources.abnormal[k]];
		if (r->managed == TRI_FALSE && pcmk_is_running(r))
			return false;
	}
	return true;
}

/* A lone node that the others do not see either is fenced if they have quorum. */
static bool quorum_may_be_fenced(const struct rule_context *ctx, const char *policy,
				 const struct unseen *unseen)
{
	return ctx->pacemaker != NULL && ctx->pacemaker->summary.stonith_enabled == TRI_TRUE &&
	       !quorum_fences_itself(policy) && unseen->seen == 1 && unseen->first != NULL;
}

/* Finds the fault of the quorum device, as this node sees it; false: none. */
static bool quorum_find_qdevice_fault(const struct coro_qdevice *q, struct statement *statement)
{
	*statement = (struct statement){ .name = "the quorum device" };
	if (q == NULL)
		return false;
	if (q->alive == TRI_FALSE) {
		statement->verb = VERB_IS_NOT;
		statement->state = "alive";
		return true;
	}
	statement->verb = VERB_IS_NOT;
	statement->state = "voting";
	return q->casts_vote == TRI_FALSE || (q->votes == 0 && q->expected_votes > 0);
}

/* Whether there is a quorum device and its vote is missing. */
static bool quorum_without_device(const struct corosync *c)
{
	struct statement fault;
	return c != NULL && quorum_find_qdevice_fault(c->qdevice, &fault);
}

/* A node that corosync does not see, but that another source hears; NULL: none. It may run everything alone. */
static const char *quorum_answering_node(const struct rule_context *ctx,
					 const struct unseen *unseen)
{
	const char *const names[] = { unseen->first, unseen->second };
	for (size_t i = 0; i < ARRAY_SIZE(names); i++) {
		if (names[i] != NULL && liveness_is_heard(ctx->cluster, names[i]))
			return names[i];
	}
	return NULL;
}

/* A node without quorum does not see other nodes, and cannot know whether they are down or it is cut off itself. */
static struct statement quorum_describe_loss(struct rule_context *ctx, const char *policy,
					     const struct unseen *unseen)
{
	const char *name = quorum_here(ctx);
	const char *follows = quorum_policy_text(ctx, policy, unseen->seen == 1 ? name : NULL);
	struct statement statement = { .name = quorum_name_here(ctx),
				       .verb = VERB_HAS,
				       .state = "no quorum",
				       .then = follows };
	if (corosync_waits_for_all(ctx->corosync)) {
		statement.why =
			"wait_for_all is set, and it has not seen all nodes since it started";
		const char *up = quorum_answering_node(ctx, unseen);
		if (up != NULL)
			statement.then = rules_words(
				ctx, up, " is responding and may be running everything alone");
		else if (unseen->first != NULL)
			statement.then = rules_words(ctx, "if ", unseen->words,
						     " is definitely off, you can unblock quorum");
	} else if (unseen->first == NULL) {
		statement.why = quorum_without_device(ctx->corosync)
					? "the quorum device is not voting for it"
					: "it may be cut off";
	} else {
		statement.why = rules_words(ctx, "it cannot see ", unseen->words,
					    quorum_without_device(ctx->corosync)
						    ? " and has no quorum device vote"
						    : "");
		if (isolation_find_minority(ctx->cluster) != NULL)
			statement.reason = "cut off from a larger corosync partition";
		/* This node's own network is broken, and it may be fenced while somebody is logged in. */
		if (quorum_may_be_fenced(ctx, policy, unseen))
			statement.then = rules_words(
				ctx, arena_join(ctx->scratch, follows, "; ", quorum_name_here(ctx)),
				" may be fenced");
	}
	return statement;
}

/* This node shows why it does not see the others, but only they show whether users are served. A node that still waits for
 * all nodes after its start has lost none, and can be told to stop waiting. */
static void quorum_suggest_steps(struct rule_context *ctx, struct problem *p,
				 const struct unseen *unseen)
{
	const char *other = unseen->first;
	const char *address = quorum_lost_address(ctx->corosync);
	const struct corosync *c = ctx->corosync;
	/* The vote of the device alone would be enough. */
	if (quorum_without_device(c) && !corosync_waits_for_all(c) && c->total_votes >= 0 &&
	    c->total_votes + c->qdevice->expected_votes >= c->quorum) {
		p->advice.first = rules_look(ctx, "corosync-qdevice-tool", "-s");
		return;
	}
	if (address != NULL)
		p->advice.first = rules_look(ctx, "ping", "-c", "3", address);
	else if (other != NULL)
		p->advice.first = rules_look_on(ctx, other, "corosync-quorumtool", "-s");
	if (address == NULL && p->advice.first == NULL)
		p->advice.first = rules_look(ctx, "corosync-cfgtool", "-s");
	if (corosync_waits_for_all(c)) {
		if (quorum_answering_node(ctx, unseen) != NULL)
			p->advice.then =
				rules_manual_step(ctx, "repair the network between the nodes");
		else
			p->advice.then = rules_after(
				ctx, "power off the missing nodes, VERIFY that they are off",
				rules_run(ctx, REMEDY_RISK_DATA, NULL, "corosync-cmapctl", "-s",
					  "quorum.cancel_wait_for_all", "u8", "1"));
		return;
	}
	const struct remedy_step *look =
		other == NULL ? NULL : rules_look_on(ctx, other, "crm_mon", "-1");
	if (look == NULL)
		return;
	if (address == NULL || p->advice.first == NULL) {
		p->advice.first = look;
		return;
	}
	p->advice.then =
		rules_if(ctx,
			 rules_words(ctx, "if it does not respond, check ", quorum_name_here(ctx),
				     "'s network; from another host"),
			 look);
}

void rule_no_quorum(struct rule_context *ctx)
{
	bool pacemaker = ctx->pacemaker != NULL && ctx->pacemaker->summary.quorate == TRI_FALSE;
	bool corosync = ctx->corosync != NULL && ctx->corosync->quorate == TRI_FALSE;
	/* A starting node has no quorum for a moment. */
	bool lasts = !ctx->starting || (corosync_waits_for_all(ctx->corosync) &&
					rules_settles(ctx, "", ctx->limits->stopped_ms));
	struct problem *p =
		(pacemaker || corosync) && lasts ? rules_add(ctx, ENTITY_CLUSTER, "") : NULL;
	if (p == NULL)
		return;
	const char *policy =
		ctx->pacemaker == NULL ? NULL : ctx->pacemaker->summary.no_quorum_policy;
	bool ignored = same_text(policy, "ignore");
	if (ignored)
		grade_note(p, GRADE_IGNORED);
	const struct unseen unseen = quorum_find_unseen(ctx);
	p->statement = quorum_describe_loss(ctx, policy, &unseen);
	quorum_concern_here(ctx, p);
	rules_concern(ctx, p, ENTITY_NODE, unseen.first);
	rules_concern(ctx, p, ENTITY_NODE, unseen.second);
	if (unseen.seen == 1 && unseen.first != NULL && quorum_here(ctx) != NULL)
		p->short_title = rules_words(ctx, quorum_here(ctx), ": NO QUORUM");
	if (corosync && ctx->corosync->total_votes >= 0 && ctx->corosync->quorum >= 0)
		p->evidence = rules_text(ctx, "corosync: Quorate=No, votes %d of %d, quorum %d%s",
					 ctx->corosync->total_votes, ctx->corosync->expected_votes,
					 ctx->corosync->quorum,
					 pacemaker ? "; pacemaker: with_quorum=false" : "");
	else
		p->evidence = corosync ? "corosync: Quorate=No" : "pacemaker: with_quorum=false";
	quorum_suggest_steps(ctx, p, &unseen);
	p->has_no_effect = ignored;
	if (ignored)
		return;
	hops_attach(ctx, p, hops_get(ctx, HOP_QUORUM, ""));
	bool is_so_now = (corosync && ctx->corosync_now) || (pacemaker && ctx->pacemaker_now);
	if (is_so_now && unseen.first != NULL && !corosync_waits_for_all(ctx->corosync))
		ctx->path->partition = (struct path_partition){
			.here = quorum_name_here(ctx),
			.unseen = unseen.all,
			.yields = unseen.second != NULL && quorum_stops_all(ctx, policy) &&
				  quorum_may_others_continue(ctx->corosync),
		};
}

/* Whether the quorum device is alive and votes on a node: "A,V,NMW"; "NR": it is not registered. */
static bool quorum_has_device_vote(const char *flags)
{
	return strncmp(flags, "A,V", 3) == 0 && (flags[3] == ',' || flags[3] == '\0');
}

/* A member without the quorum device's vote while a member is registered, preferably this node; NULL: none. "NR" for all
 * only means that there is no device: "corosync-quorumtool -p" prints it for every cluster. */
static const struct coro_node *quorum_without_qdevice(const struct corosync *c)
{
	const struct coro_node *without = NULL;
	bool registered = false;
	for (size_t i = 0; i < c->node_count; i++) {
		const struct coro_node *node = &c->nodes[i];
		if (node->member != TRI_TRUE || text_is_empty(node->qdevice))
			continue;
		if (strcmp(node->qdevice, "NR") != 0)
			registered = true;
		if (!quorum_has_device_vote(node->qdevice) &&
		    (without == NULL || node->local == TRI_TRUE))
			without = node;
	}
	return registered ? without : NULL;
}

void rule_qdevice_lost(struct rule_context *ctx)
{
	const struct corosync *c = ctx->corosync;
	struct statement fault;
	if (c == NULL)
		return;
	bool faulty = quorum_find_qdevice_fault(c->qdevice, &fault);
	const struct coro_node *without = faulty ? NULL : quorum_without_qdevice(c);
	if (!faulty && without == NULL)
		return;
	/* A joining node registers the device a moment later. */
	if (without != NULL && !rules_lasts(ctx, "", ctx->limits->differ_ms))
		return;
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	if (without != NULL) {
		const char *name = quorum_name(ctx, without);
		bool missing = strcmp(without->qdevice, "NR") == 0;
		p->node = name;
		p->statement = (struct statement){ .name = "the quorum device",
						   .verb = VERB_IS_NOT,
						   .state = missing ? "registered" : "alive",
						   .location = name,
						   .then = missing ? NULL : "or it is not voting" };
		p->evidence =
			rules_text(ctx, "corosync: Qdevice of %s is %s", name, without->qdevice);
		p->advice.first =
			rules_look_on(ctx, name, "systemctl", "status", "corosync-qdevice");
	} else {
		p->statement = fault;
		p->evidence = rules_text(ctx, "corosync: qdevice model %s, votes %d",
					 text_or(c->qdevice->model, "?"), c->qdevice->votes);
		p->advice.first = rules_look(ctx, "corosync-qdevice-tool", "-s");
	}
}

/* The cluster needs the votes of the nodes that are not members. */
static void quorum_relate_absent(struct rule_context *ctx, uint32_t cluster)
{
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		bool member = node->coro != NULL && node->coro->member == TRI_TRUE;
		bool may_be = node->pcmk == NULL || node->pcmk->type == PCMK_NODE_MEMBER ||
			      node->pcmk->type == PCMK_NODE_UNKNOWN;
		if (!member && may_be)
			path_relate(ctx->path, cluster, NEEDS, hops_node(ctx, i));
	}
}

void rule_votes_missing(struct rule_context *ctx)
{
	const struct corosync *c = ctx->corosync;
	if (c == NULL || c->total_votes < 0 || c->expected_votes < 0 ||
	    c->total_votes >= c->expected_votes || !corosync_votes_add_up(c))
		return;
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	int32_t missing = c->expected_votes - c->total_votes;
	p->statement.state = rules_text(ctx, "%d of %d votes %s missing", missing,
					c->expected_votes, missing == 1 ? "is" : "are");
	p->evidence = rules_text(ctx, "corosync: Expected votes %d, Total votes %d",
				 c->expected_votes, c->total_votes);
	p->advice.first = rules_look(ctx, "corosync-quorumtool", "-s");
	quorum_relate_absent(ctx, p->hop);
}

void rule_quorum_margin(struct rule_context *ctx)
{
	const struct corosync *c = ctx->corosync;
	size_t members = 0;
	size_t ending = 0;
	const struct coro_node *last = NULL; /* of the nodes whose loss ends quorum */
	for (size_t i = 0; c != NULL && i < c->node_count; i++) {
		members += c->nodes[i].member == TRI_TRUE;
		if (!loss_ends_quorum(c, &c->nodes[i]))
			continue;
		last = &c->nodes[i];
		ending++;
	}
	const char *policy =
		ctx->pacemaker == NULL ? NULL : ctx->pacemaker->summary.no_quorum_policy;
	/* A lone node has no other to lose, and a cluster that ignores quorum loses nothing with it. */
	if (same_text(policy, "ignore") || members < 2 || ending == 0 || c->quorum <= 0 ||
	    !corosync_votes_add_up(c))
		return;
	struct problem *p = rules_add(ctx, ENTITY_CLUSTER, "");
	if (p == NULL)
		return;
	const char *which;
	if (ending == 1) {
		which = "it";
		rules_concern(ctx, p, ENTITY_NODE, quorum_name(ctx, last));
		p->statement.state = rules_words(ctx, "quorum depends on ", quorum_name(ctx, last));
	} else if (c->total_votes == c->quorum) {
		which = "one more node";
		p->statement.state = "there is no vote to spare";
	} else {
		which = rules_text(ctx, "one of %zu nodes", ending);
		p->statement.state = "there are too few votes to spare";
	}
	p->statement.is_effect = true;
	p->statement.why =
		rules_text(ctx, "if %s is lost, the cluster loses quorum (%d votes, %d needed)",
			   which, c->total_votes, c->quorum);
	p->evidence =
		rules_text(ctx, "corosync: Total votes %d, Quorum %d", c->total_votes, c->quorum);
	p->advice.first = rules_look(ctx, "corosync-quorumtool", "-s");
	if (c->total_votes >= c->expected_votes)
		p->advice.then = rules_manual_step(
			ctx, c->expected_votes == 2
				     ? "add a quorum device or a third node; with fencing, "
				       "two_node: 1 in corosync.conf is enough"
				     : "add a quorum device, or spread the votes evenly");
	quorum_relate_absent(ctx, p->hop);
}

/* The peer of a link that is listed with a node, mostly that node: by id, else by its position in the list; the number of
 * nodes if the source names none. */
static size_t quorum_link_peer(const struct corosync *c, size_t listed_with,
			       const struct coro_link *link)
{
	if (link->peer >= 0 && c->nodes[listed_with].id == link->peer)
		return listed_with;
	for (size_t i = 0; link->peer >= 0 && i < c->node_count; i++) {
		if (c->nodes[i].id == link->peer)
			return i;
	}
	if (link->peer < 0 && link->peer_position >= 0 &&
	    (size_t)link->peer_position < c->node_count)
		return (size_t)link->peer_position;
	return c->node_count;
}

/* Only one link of the local node is listed, whatever the state of the others; a link that is not enabled is not configured. */
static bool quorum_link_counts(const struct corosync *c, size_t peer, const struct coro_link *link)
{
	return link->enabled != TRI_FALSE && link->connected != TRI_UNKNOWN &&
	       (peer == c->node_count ||
		(c->nodes[peer].local != TRI_TRUE && c->nodes[peer].id != c->local_id));
}

struct peer_links {
	size_t up;
	size_t down;
};

/* Whether there are links to check. If corosync could not list them, the rule counts as skipped. */
static bool quorum_has_links(struct rule_context *ctx)
{
	if (ctx->corosync == NULL)
		return false;
	if (ctx->corosync->links_known != TRI_TRUE)
		rules_skip(ctx);
	return ctx->corosync->links_known == TRI_TRUE;
}

/* One item for each node, and a last one for links that name no peer. */
static const struct peer_links *quorum_count_links(struct rule_context *ctx)
{
	const struct corosync *c = ctx->corosync;
	struct peer_links *links = arena_array(ctx->scratch, c->node_count + 1, sizeof(*links));
	for (size_t i = 0; i < c->node_count; i++) {
		for (size_t l = 0; l < c->nodes[i].link_count; l++) {
			const struct coro_link *link = &c->nodes[i].links[l];
			size_t peer = quorum_link_peer(c, i, link);
			if (!quorum_link_counts(c, peer, link))
				continue;
			if (link->connected == TRI_TRUE)
				links[peer].up++;
			else
				links[peer].down++;
		}
	}
	return links;
}

/* A node without links sees all others as gone, and they see it as gone. */
static void quorum_add_cut_off(struct rule_context *ctx)
{
	const char *name = quorum_here(ctx);
	struct problem *p = name == NULL ? NULL : rules_add(ctx, ENTITY_NODE, name);
	if (p == NULL)
		return;
	p->statement = (struct statement){ .name = name,
					   .verb = VERB_HAS,
					   .state = "no link to any other node",
					   .why = "it may be cut off" };
	p->evidence = "corosync: no link to another node is connected";
	hops_attach(ctx, p, hops_get(ctx, HOP_CLUSTER, ""));
	p->advice.first = rules_look(ctx, "corosync-cfgtool", "-s");
}

/* Whether Pacemaker is stopping or starting on a node. corosync can be ahead of it, or behind. */
static bool quorum_is_between_states(const struct pcmk_node *node)
{
	return node != NULL && node->unclean != TRI_TRUE &&
	       (node->online == TRI_TRUE || node->pending == TRI_TRUE) &&
	       (node->shutdown == TRI_TRUE || node->expected_up == TRI_FALSE);
}

void rule_link_all_down(struct rule_context *ctx)
{
	const struct corosync *c = ctx->corosync;
	if (!quorum_has_links(ctx))
		return;
	const struct peer_links *links = quorum_count_links(ctx);
	if (corosync_own_links(c).cut_off)
		quorum_add_cut_off(ctx);
	for (size_t i = 0; i < c->node_count; i++) {
		if (links[i].down == 0 || links[i].up > 0)
			continue;
		size_t node = quorum_find_node(ctx, &c->nodes[i]);
		struct problem *p = rules_add(ctx, ENTITY_NODE, ctx->cluster->nodes[node].name);
		if (p == NULL)
			continue;
		if (quorum_is_between_states(ctx->cluster->nodes[node].pcmk))
			grade_note(p, GRADE_PLANNED);
		const enum history_left left =
			ctx->history == NULL ? HISTORY_UNSEEN
					     : nodes_left(&ctx->history->nodes, p->subject);
		p->is_departure_known =
			left == HISTORY_STOPPED || left == HISTORY_WITHOUT_PACEMAKER;
		p->statement = (struct statement){ .kind = "all corosync links to",
						   .kinds = "all corosync links to",
						   .name = p->subject,
						   .state = "are down" };
		p->evidence = rules_text(ctx, "corosync: node %lld has %zu links, none connected",
					 (long long)c->nodes[i].id, links[i].down);
		p->advice.first = rules_look(ctx, "corosync-cfgtool", "-s");
	}
}

/* `left`: connected links to that node. */
static void quorum_add_link(struct rule_context *ctx, const struct coro_link *link, const char *to,
			    size_t left)
{
	const char *subject = subject_of_link(to, link->id, ctx->arena);
	struct problem *p = rules_add_about(
		ctx, subject, (struct entity){ .kind = ENTITY_LINK, .name = subject, .node = to });
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.name = rules_text(ctx, "link %d%s", link->id,
				   arena_prefixed(ctx->scratch, " to ", to)),
		.verb = VERB_IS,
		.state = "down",
		.is_effect = true,
		.why = to == NULL  ? NULL
		       : left == 1 ? "only one link left"
				   : rules_text(ctx, "%zu links left", left),
	};
	p->short_title = to == NULL ? NULL : rules_text(ctx, "%s: LINK %d DOWN", to, link->id);
	p->evidence = rules_text(ctx, "corosync: link %d%s: %s", link->id,
				 arena_prefixed(ctx->scratch, " ", link->address),
				 text_or(link->status, "not connected"));
	p->advice.first = link->address == NULL ? rules_look(ctx, "corosync-cfgtool", "-s")
						: rules_look(ctx, "ping", "-c", "3", link->address);
	if (link->address != NULL && p->advice.first != NULL)
		p->advice.then = rules_manual_step(
			ctx, "if it does not respond, check the cable and the switch");
}

/* A link that reaches no node is reported once, for the node that it belongs to. */
static void quorum_add_own_link(struct rule_context *ctx, const struct coro_link *link)
{
	const char *name = quorum_here(ctx);
	const char *subject = subject_of_link(text_or(name, "here"), link->id, ctx->arena);
	struct problem *p = rules_add_about(
		ctx, subject,
		(struct entity){ .kind = ENTITY_LINK, .name = subject, .node = name });
	if (p == NULL)
		return;
	p->statement = (struct statement){ .name = rules_text(ctx, "link %d on %s", link->id,
							      text_or(name, "this node")),
					   .verb = VERB_IS,
					   .state = "down to all other nodes" };
	p->evidence =
		rules_text(ctx, "corosync: link %d to all other nodes: not connected", link->id);
	p->advice.first = rules_look(ctx, "corosync-cfgtool", "-s");
}

static void quorum_add_flapping_link(struct rule_context *ctx, int32_t id, const char *node,
				     bool is_own, int64_t apart_ms)
{
	const char *subject = subject_of_link(node, id, ctx->arena);
	struct problem *p = rules_add_about(
		ctx, subject,
		(struct entity){ .kind = ENTITY_LINK, .name = subject, .node = node });
	struct problem *down = p == NULL ? rules_added(ctx, subject) : NULL;
	if (down != NULL)
		down->statement.then = "it is flapping";
	if (p == NULL)
		return;
	p->statement = (struct statement){
		.name = rules_text(ctx, "link %d %s %s", id, is_own ? "on" : "to", node),
		.verb = VERB_IS,
		.state = "flapping",
		.why = rules_words(ctx, "it went down twice in ", CLOCK_DURATION(apart_ms)),
	};
	p->short_title = rules_text(ctx, "%s: LINK %d FLAPS", node, id);
	p->evidence = rules_text(ctx, "corosync: link %d is connected again", id);
	p->advice.first = rules_look(ctx, "corosync-cfgtool", "-s");
	/* The problem ends without a change of the cluster, so the rules must run again. */
	rules_hold_problem(ctx, rules_words(ctx, subject, " flaps"));
}

/* A link that keeps failing is a problem also while it is up. If it does so to several nodes, it is this node's. */
static void quorum_check_flapping(struct rule_context *ctx, int32_t id)
{
	const char *peer = NULL;
	size_t peers = 0;
	int64_t apart_ms = 0;
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		if (node->coro == NULL || node->coro->member == TRI_FALSE)
			continue;
		const int64_t flap_ms =
			nodes_link_flap_ms(&ctx->history->nodes, node->name, id, ctx->now_ms);
		if (flap_ms < 0)
			continue;
		peer = node->name;
		peers++;
		apart_ms = flap_ms;
	}
	const char *node = peers > 1 ? quorum_here(ctx) : peer;
	if (node != NULL)
		quorum_add_flapping_link(ctx, id, node, peers > 1, apart_ms);
}

/* Whether a server is at this address, and its health checks do not arrive. */
static bool quorum_is_behind_link(const struct hap_row *server, const char *address)
{
	char host[NAMES_MAX];
	return address != NULL && triage_is_unreached(server) &&
	       address_host(server->texts[HAP_ADDR], host, sizeof(host)) &&
	       facts_is_same_address(host, address);
}

/* Makes the problem of a link that was just added the cause of the servers that share it. */
static void quorum_blame_link(struct rule_context *ctx, int32_t link)
{
	const struct cluster *c = ctx->cluster;
	struct problem *p = &ctx->items[ctx->count - 1];
	const struct cluster_node *node = cluster_node_find(c, p->about.node);
	if (node == NULL || node->coro == NULL || (size_t)link >= node->coro->address_count)
		return;
	size_t down = 0;
	size_t behind = 0;
	for (size_t i = 0; i < node->server_count; i++) {
		const struct hap_row *row = c->proxies[node->servers[i]].row;
		down += row->state == HAP_STATE_DOWN;
		if (!quorum_is_behind_link(row, node->coro->addresses[link]))
			continue;
		behind++;
		hops_attach(ctx, p,
			    hops_get(ctx, HOP_SERVER, proxy_views_server_subject(ctx, row)));
	}
	if (behind == 0)
		return;
	p->statement.then = rules_words(ctx, "HAProxy reaches ", node->name, " over it, too");
	if (behind == down)
		hops_attach(ctx, p, hops_get(ctx, HOP_NODE, node->name));
}

void rule_link_down(struct rule_context *ctx)
{
	const struct corosync *c = ctx->corosync;
	if (!quorum_has_links(ctx))
		return;
	const struct peer_links *links = quorum_count_links(ctx);
	uint32_t own = corosync_own_links(c).down;
	for (size_t i = 0; i < c->node_count; i++) {
		for (size_t l = 0; l < c->nodes[i].link_count; l++) {
			const struct coro_link *link = &c->nodes[i].links[l];
			size_t peer = quorum_link_peer(c, i, link);
			if (link->connected != TRI_FALSE || !quorum_link_counts(c, peer, link))
				continue;
			const size_t count = ctx->count;
			if (peer == c->node_count)
				quorum_add_link(ctx, link, NULL, 0);
			else if (links[peer].up > 0 && link->id < 32 && (own >> link->id & 1) != 0)
				quorum_add_own_link(ctx, link);
			else if (links[peer].up > 0)
				quorum_add_link(ctx, link, quorum_name(ctx, &c->nodes[peer]),
						links[peer].up);
			if (ctx->count > count)
				quorum_blame_link(ctx, link->id);
		}
	}
	for (int32_t id = 0; ctx->history != NULL && id < HISTORY_LINKS; id++)
		quorum_check_flapping(ctx, id);
}

/* The two sources are read at different times: only a lasting difference counts. */
static void quorum_add_difference(struct rule_context *ctx, const char *name, const char *state)
{
	if (!rules_lasts(ctx, name, ctx->limits->differ_ms))
		return;
	struct problem *p = rules_add(ctx, ENTITY_NODE, name);
	if (p == NULL)
		return;
	p->statement = (struct statement){ .name = name,
					   .verb = VERB_IS,
					   .state = state,
					   .why = "corosync and Pacemaker disagree" };
	p->evidence = rules_text(ctx, "corosync: membership; pacemaker: online of %s", name);
	p->advice.first = rules_look(ctx, "crm_node", "--list");
}

/* How the nodes of Pacemaker and corosync compare. */
struct sides {
	bool pacemaker_alone; /* has a cluster node that corosync lacks */
	bool corosync_alone; /* has a possible member that Pacemaker lacks */
	bool members; /* corosync has reported its members */
};

static struct sides quorum_compare_sides(const struct cluster *cluster)
{
	struct sides sides = { 0 };
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (node->coro == NULL) {
			sides.pacemaker_alone =
				sides.pacemaker_alone || quorum_is_cluster_node(node);
			continue;
		}
		sides.members = sides.members || node->coro->member == TRI_TRUE;
		sides.corosync_alone = sides.corosync_alone ||
				       (node->pcmk == NULL && node->coro->member != TRI_FALSE);
	}
	return sides;
}

/* Whether a node is a member of corosync. Its tools list all members and nothing else: a missing node is no member, unless
 * it may be listed under another name. */
static int8_t quorum_is_corosync_member(const struct cluster_node *node, const struct sides *sides)
{
	if (node->coro != NULL)
		return node->coro->member;
	return quorum_is_cluster_node(node) && sides->members && !sides->corosync_alone
		       ? TRI_FALSE
		       : TRI_UNKNOWN;
}

void rule_membership_differs(struct rule_context *ctx)
{
	/* Two readings can be compared only while both are current. */
	if (!ctx->pacemaker_now || !ctx->corosync_now || ctx->starting)
		return;
	const struct sides sides = quorum_compare_sides(ctx->cluster);
	for (size_t i = 0; i < ctx->cluster->node_count; i++) {
		const struct cluster_node *node = &ctx->cluster->nodes[i];
		int8_t member = quorum_is_corosync_member(node, &sides);
		if (node->pcmk == NULL) {
			/* Pacemaker may have it under another name. */
			if (member == TRI_TRUE && !sides.pacemaker_alone)
				quorum_add_difference(
					ctx, node->name,
					"a corosync member, but unknown to Pacemaker");
		} else if (member == TRI_TRUE && node->pcmk->online == TRI_FALSE) {
			quorum_add_difference(ctx, node->name,
					      "a corosync member, but offline in Pacemaker");
		} else if (member == TRI_FALSE && node->pcmk->online == TRI_TRUE) {
			quorum_add_difference(ctx, node->name,
					      "online in Pacemaker, but not a corosync member");
		}
	}
}
