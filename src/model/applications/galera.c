/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Galera. An unpromoted instance runs no mysqld: it has reported its last commit, and waits until a node may bootstrap. That is so when all
 * nodes in the cluster's address have reported, or one was stopped last and cleanly. Source: ClusterLabs/resource-agents,
 * heartbeat/galera.in. */

#include <string.h>

#include "base/same.h"
#include "base/text.h"
#include "model/applications/app.h"
#include "model/pacemaker.h"

/* Whether a member of "gcomm://a.int,b.int" is a node: by its name, or by cluster_host_map, "a:a.int;b:b.int". */
static bool galera_is_node(const struct app *a, const char *member, size_t len, const char *node)
{
	const char *map = app_parameter(a, "cluster_host_map");
	size_t node_len = strlen(node);
	while (!text_is_empty(map)) {
		map += strspn(map, "; ");
		size_t pair = strcspn(map, "; ");
		if (pair == node_len + 1 + len && strncmp(map, node, node_len) == 0 &&
		    map[node_len] == ':' && strncmp(map + node_len + 1, member, len) == 0)
			return true;
		map += pair;
	}
	return len == node_len && strncmp(member, node, len) == 0;
}

/* The first member in the cluster's address that has not reported its last commit; NULL: all have, or the address is unknown. */
static const char *galera_silent_member(const struct app *a)
{
	const char *s = app_parameter(a, "wsrep_cluster_address");
	if (!text_has_prefix(s, "gcomm://"))
		return NULL;
	for (s += strlen("gcomm://"); *s != '\0';) {
		s += strspn(s, " ");
		size_t len = strcspn(s, ",? ");
		bool has_reported = false;
		for (size_t i = 0; i < a->count; i++) {
			const struct app_node *n = &a->nodes[i];
			has_reported = has_reported ||
				       (!n->offline && galera_is_node(a, s, len, n->node->name) &&
					app_attribute(n, "%s-last-committed", a->id) != NULL);
		}
		if (!has_reported && len > 0)
			return app_text(a, "%.*s", (int)len, s);
		s += len;
		s += strspn(s, " ");
		if (*s != ',')
			break;
		s++;
	}
	return NULL;
}

/* The first online node on which an attribute is true, or NULL. */
static const char *galera_find_node_with(const struct app *a, const char *attribute)
{
	for (size_t i = 0; i < a->count; i++) {
		if (!a->nodes[i].offline &&
		    value_true(app_attribute(&a->nodes[i], "%s-%s", a->id, attribute)))
			return a->nodes[i].node->name;
	}
	return NULL;
}

/* The member that the agent bootstraps, or NULL if it has not chosen one. */
static const char *galera_find_first(const struct app *a)
{
	return text_or(galera_find_node_with(a, "bootstrap"),
		       galera_find_node_with(a, "safe-to-bootstrap"));
}

static bool galera_runs_arbitrator(const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->resource_count; i++) {
		const struct pcmk_resource *r = cluster->resources[i].pcmk;
		if (same_text(r->agent, "ocf:heartbeat:garbd") && pcmk_is_running(r))
			return true;
	}
	return false;
}

/* Whether the cluster has two nodes, and the remaining one may start alone. */
static bool galera_is_pair(const struct app *a)
{
	size_t members = 0;
	for (size_t i = 0; i < a->count; i++)
		members += a->nodes[i].node->pcmk->type == PCMK_NODE_MEMBER;
	return members == 2 && value_true(app_parameter(a, "two_node_mode"));
}

/* Whether one of two nodes is lost, and the other one may start: Pacemaker has quorum, and no node is unclean. */
static bool galera_may_start_alone(const struct app *a)
{
	bool lost = false;
	bool sure = a->cluster->pacemaker->summary.quorate == TRI_TRUE;
	for (size_t i = 0; i < a->count; i++) {
		lost = lost || a->nodes[i].offline;
		sure = sure && a->nodes[i].node->pcmk->unclean != TRI_TRUE;
	}
	return lost && sure && galera_is_pair(a);
}

/* A fail count may also be from the crash after which the node is rejoining, which a monitor has found. */
static bool galera_has_failed_to_join(const struct app *a, const struct app_node *n)
{
	const struct pacemaker *p = a->cluster->pacemaker;
	bool has_crashed = false;
	for (size_t i = 0; n->has_failed && i < p->failure_count; i++) {
		const struct pcmk_failure *f = &p->failures[i];
		if (!same_text(f->resource, a->id) || !same_text(f->node, n->node->name))
			continue;
		if (!same_text(f->task, "monitor"))
			return true;
		has_crashed = true;
	}
	return n->has_failed && !has_crashed;
}

static void galera_judge_waiting(struct app *a, struct app_node *n, bool begins)
{
	const char *name = n->node->name;
	n->out.sync = app_attribute(n, "%s-last-committed", a->id);
	/* An instance starts mysqld when it is promoted. */
	if (a->cib != NULL && app_count_leaders(a) >= a->leaders_max && !n->has_failed) {
		app_say(a, n, APPLICATION_WAITING, COPY_BAD,
			"%s cannot join, because promoted-max is %zu", name, a->leaders_max);
		return;
	}
	if (app_leader(a) != NULL && galera_has_failed_to_join(a, n))
		app_say(a, n, APPLICATION_WAITING, COPY_BAD, "%s failed to join", name);
	else if (app_leader(a) != NULL)
		app_say(a, n, APPLICATION_WAITING, COPY_BUSY, "%s is joining the cluster", name);
	else if (begins)
		app_say(a, n, APPLICATION_WAITING, COPY_BUSY,
			"%s is waiting for the bootstrap on %s", name,
			text_or(galera_find_first(a), "the first node"));
	else
		app_set(n, APPLICATION_WAITING, COPY_BAD, NULL);
}

static void galera_judge(struct app *a)
{
	const char *silent = galera_silent_member(a);
	bool begins = galera_find_first(a) != NULL || silent == NULL || galera_may_start_alone(a);
	for (size_t i = 0; i < a->count; i++) {
		struct app_node *n = &a->nodes[i];
		/* An instance that failed to join is unpromoted, and waits like the others. */
		bool waits = !n->offline && n->role == PCMK_ROLE_UNPROMOTED;
		if (!waits && app_judge_down(a, n))
			continue;
		if (n->role == PCMK_ROLE_PROMOTED) {
			app_set(n, APPLICATION_MEMBER, COPY_SERVES, NULL);
			n->out.sync = "joined";
		} else if (n->role == PCMK_ROLE_PROMOTING) {
			app_say(a, n, APPLICATION_PROMOTING, COPY_BUSY, "mysqld is starting on %s",
				n->node->name);
		} else {
			galera_judge_waiting(a, n, begins);
		}
	}
	/* After a crash, the remaining members continue only if they are more than half of all. */
	if (app_count(a, COPY_SERVES) == 2 && !galera_runs_arbitrator(a->cluster) &&
	    !galera_is_pair(a))
		a->frail = "if either fails, the other stops too";
	if (app_leader(a) != NULL || begins || a->running == 0)
		return;
	a->fault = app_text(a, "no node can bootstrap until %s reports its last commit", silent);
	a->advice.first = app_look(a, NULL, "crm_resource", "--why", "-r", a->id);
	if (app_count(a, COPY_BUSY) == 0)
		app_set_verdict(a, APPLICATION_NOT_SERVED, "not available on any node", a->fault);
}

const struct application_kind galera_application = {
	.agent = AGENT_GALERA,
	.name = "galera",
	.title = "Galera",
	.types = "galera",
	.equals = true,
	.look = galera_judge,
};
