/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Problems in corosync.conf that matter when a node or a network is lost. Sources: votequorum(5), corosync.conf(5). */

#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/shell.h"
#include "base/text.h"
#include "diagnosis/review/list.h"

#define RELOAD  "in corosync.conf on all nodes, then run: corosync-cfgtool -R"
#define RESTART "in corosync.conf on all nodes, then restart the cluster"

static bool quorum_has_device(const struct corosync_conf *conf)
{
	return corosync_conf_get(conf, "quorum.device.model") != NULL;
}

void check_two_node_missing(struct review *review)
{
	const struct corosync_conf *conf = review->conf;
	/* With a tie-breaker, which pcs sets for SBD, one of the two nodes continues. */
	if (conf->node_count != 2 || quorum_has_device(conf) ||
	    corosync_conf_is_on(conf, "quorum.auto_tie_breaker") ||
	    corosync_conf_is_on(conf, "quorum.two_node") ||
	    corosync_conf_get(conf, "quorum.provider") == NULL)
		return;
	struct finding *finding = review_add(review, "quorum.two_node",
					     "two-node cluster does not have two_node set");
	finding->evidence = "corosync.conf: two nodes, no quorum device";
	finding->remedy = "set two_node: 1 " RELOAD;
	if (strcasecmp(review_option(review, "no-quorum-policy", "stop"), "ignore") == 0) {
		finding->severity = SEVERITY_WARNING;
		finding->effect = "if one node is lost, the other keeps running only because "
				  "quorum is ignored";
	}
}

void check_qdevice_disabled(struct review *review)
{
	static const char *const names[] = { "last_man_standing", "auto_tie_breaker" };
	for (size_t i = 0; quorum_has_device(review->conf) && i < ARRAY_SIZE(names); i++) {
		const char *name = review_text(review, "quorum.%s", names[i]);
		if (!corosync_conf_is_on(review->conf, name))
			continue;
		struct finding *finding =
			review_add(review, name, "%s disables the quorum device", names[i]);
		finding->evidence = review_text(
			review, "corosync.conf: %s is set along with a quorum device", names[i]);
		finding->remedy = review_text(review, "remove %s " RESTART, names[i]);
	}
}

void check_wait_for_all_off(struct review *review)
{
	const char *value = corosync_conf_get(review->conf, "quorum.wait_for_all");
	if (!corosync_conf_is_on(review->conf, "quorum.two_node") || value == NULL ||
	    corosync_conf_is_on(review->conf, "quorum.wait_for_all"))
		return;
	struct finding *finding = review_add(review, "quorum.wait_for_all",
					     "a node that starts alone does not wait for its peer");
	finding->evidence =
		review_text(review, "corosync.conf: two_node with wait_for_all: %s", value);
	finding->remedy = "remove wait_for_all " RESTART;
}

void check_token_short_for_cloud(struct review *review)
{
	int64_t token_ms = corosync_conf_number(review->conf, "totem.token", 3000);
	REVIEW_FOREACH_RESOURCE (r, review) {
		const struct profile_agent *cloud = profile_agents_find(r->type);
		if (cloud->token_ms == 0 || !cib_is_fencing(r) || token_ms >= cloud->token_ms)
			continue;
		struct finding *finding = review_add(review, "totem.token",
						     "token timeout of %s is too short for a cloud",
						     review_time(review, token_ms));
		finding->evidence = review_text(
			review,
			"corosync.conf: token %lldms; for %s the provider recommends %lldms",
			(long long)token_ms, r->type, (long long)cloud->token_ms);
		finding->remedy =
			review_text(review, "set token: %lld " RELOAD, (long long)cloud->token_ms);
		return;
	}
}

void check_consensus_short(struct review *review)
{
	/* The default of token is 1000 ms up to corosync 3.0, and 3000 ms since then. */
	if (corosync_conf_get(review->conf, "totem.token") == NULL)
		return;
	int64_t token_ms = corosync_conf_number(review->conf, "totem.token", 3000);
	int64_t consensus_ms = corosync_conf_number(review->conf, "totem.consensus", 0);
	if (review->conf->node_count < 3 || consensus_ms == 0 || consensus_ms * 10 >= token_ms * 12)
		return;
	struct finding *finding =
		review_add(review, "totem.consensus",
			   "consensus timeout is less than 1.2 times the token timeout");
	finding->evidence = review_text(review, "corosync.conf: consensus %lldms, token %lldms",
					(long long)consensus_ms, (long long)token_ms);
	finding->remedy = "remove consensus " RELOAD;
}

void check_votes_differ(struct review *review)
{
	const struct corosync_conf *conf = review->conf;
	int64_t expected = corosync_conf_number(conf, "quorum.expected_votes", 0);
	int64_t votes =
		quorum_has_device(conf) ? corosync_conf_number(conf, "quorum.device.votes", 0) : 0;
	for (size_t i = 0; i < conf->node_count; i++)
		votes += conf->nodes[i].votes;
	if (conf->node_count == 0 || expected == 0 || expected == votes)
		return;
	struct finding *finding = review_add(review, "quorum.expected_votes",
					     "corosync expects %lld votes, but there are %lld",
					     (long long)expected, (long long)votes);
	finding->evidence = review_text(
		review, "corosync.conf: expected_votes %lld, compared with the votes of %zu nodes",
		(long long)expected, conf->node_count);
	finding->remedy = "remove expected_votes " RELOAD;
}

/* The names of nodes that only Pacemaker knows, or only corosync. */
static const char **quorum_find_unmatched(const struct review *review, bool of_pacemaker,
					  size_t *count)
{
	const struct corosync_conf *conf = review->conf;
	size_t most = of_pacemaker ? review->member_count : conf->node_count;
	size_t others = of_pacemaker ? conf->node_count : review->member_count;
	const char **names = arena_array(review->arena, most, sizeof(*names));
	*count = 0;
	for (size_t i = 0; i < most; i++) {
		const char *name = of_pacemaker ? review->members[i]->name : conf->nodes[i].name;
		bool matched = name == NULL;
		for (size_t k = 0; !matched && k < others; k++) {
			const char *other =
				of_pacemaker ? conf->nodes[k].name : review->members[k]->name;
			matched = value_same(other, name);
		}
		if (!matched)
			names[(*count)++] = name;
	}
	return names;
}

void check_nodes_differ(struct review *review)
{
	size_t only_pacemaker;
	size_t only_corosync;
	/* Without names, corosync identifies nodes by their addresses. */
	for (size_t i = 0; i < review->conf->node_count; i++) {
		if (review->conf->nodes[i].name == NULL)
			return;
	}
	const char **old = quorum_find_unmatched(review, true, &only_pacemaker);
	const char **new = quorum_find_unmatched(review, false, &only_corosync);
	if (review->conf->node_count == 0 || review->member_count == 0 ||
	    only_pacemaker + only_corosync == 0)
		return;
	const char *first = only_pacemaker > 0 ? old[0] : new[0];
	struct finding *finding =
		review_add(review, first,
			   only_pacemaker > 0 ? "Pacemaker lists %s, but corosync does not"
					      : "corosync lists %s, but Pacemaker does not",
			   only_pacemaker > 0 ? review_names(review, old, only_pacemaker)
					      : review_names(review, new, only_corosync));
	finding->evidence = review_text(review, "corosync.conf: %zu nodes; cib: %zu nodes",
					review->conf->node_count, review->member_count);
	if (only_pacemaker == 0) {
		finding->remedy = "start Pacemaker on that node, or remove it from corosync.conf";
		return;
	}
	fix_command_manually(review, finding,
			     review_text(review, "if %s is permanently gone, run", first),
			     SHELL_COMMAND(review->arena, "crm_node",
					   review_text(review, "--remove=%s", first), "--force"));
}

/* The names of settings that differ in two files. Those of logging do no harm, and are left out. */
static const char **quorum_find_differences(const struct review *review,
					    const struct corosync_conf *a,
					    const struct corosync_conf *b, size_t *count)
{
	const char **names = arena_array(review->arena, a->count + b->count, sizeof(*names));
	*count = 0;
	for (size_t i = 0; i < a->count + b->count; i++) {
		bool first = i < a->count;
		const char *name = first ? a->settings[i].name : b->settings[i - a->count].name;
		const char *here = corosync_conf_get(a, name);
		const char *there = corosync_conf_get(b, name);
		/* Settings in both files were compared already. */
		if ((!first && here != NULL) || text_has_prefix_of("logging.|runtime.", name) ||
		    same_text(here, there))
			continue;
		names[(*count)++] = name;
	}
	return names;
}

void check_corosync_conf_differs(struct review *review)
{
	struct corosync_conf *const *confs = review->confs.items;
	for (size_t i = 1; i < review->confs.count; i++) {
		size_t count;
		const char *const *names =
			quorum_find_differences(review, confs[0], confs[i], &count);
		if (count == 0)
			continue;
		const char *here = corosync_conf_get(confs[0], names[0]);
		const char *there = corosync_conf_get(confs[i], names[0]);
		const char *host = text_or(confs[i]->host, "another node");
		struct finding *finding =
			review_add(review, host, "corosync.conf differs between %s and %s", host,
				   text_or(confs[0]->host, "the first node"));
		finding->evidence = review_text(
			review, "corosync.conf: %s is %s versus %s%s", names[0],
			text_or(here, "not set"), text_or(there, "not set"),
			count == 1 ? ""
				   : review_text(review, "; %zu more settings differ", count - 1));
		finding->remedy = "copy the correct file to all nodes (pcs cluster sync or csync2 "
				  "-xv), then run: corosync-cfgtool -R";
	}
}

void check_even_votes(struct review *review)
{
	const struct corosync_conf *conf = review->conf;
	if (conf->node_count < 4 || conf->node_count % 2 != 0 || quorum_has_device(conf) ||
	    corosync_conf_is_on(conf, "quorum.auto_tie_breaker"))
		return;
	struct finding *finding = review_add(
		review, "quorum", "%zu-node cluster has no quorum device", conf->node_count);
	finding->evidence = "corosync.conf: an even number of votes";
	finding->remedy = "add a quorum device";
}

void check_one_link(struct review *review)
{
	const struct corosync_conf *conf = review->conf;
	if (conf->node_count < 2 || conf->nodes[0].links != 1)
		return;
	struct finding *finding =
		review_add(review, "nodelist", "corosync has only one link between the nodes");
	finding->evidence = review_text(review, "corosync.conf: %s has only one address",
					text_or(conf->nodes[0].name, "a node"));
	finding->remedy = "add a second link, unless the first is bonded";
}
