/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Each node in all layers: a sign and words for what corosync, Pacemaker, its resources and HAProxy's servers say
 * of it, in one line. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/same.h"
#include "model/merged.h"
#include "model/roles.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/words.h"

static size_t count(const struct world_cluster *wc)
{
	return nodes_table.count(wc);
}

static const struct cluster_node *node_at(const struct world_cluster *wc, size_t row)
{
	assert(row < count(wc));
	return &wc->cluster->nodes[row];
}

static const char *key(const struct world_cluster *wc, size_t row, UNUSED char *scratch)
{
	return node_at(wc, row)->name;
}

static enum mark corosync_mark(const struct cluster *cluster, const struct cluster_node *node)
{
	if (node_corosync_word(node) == NULL)
		return MARK_NONE;
	if (words_node_lacks_quorum(cluster, node))
		return MARK_CRITICAL;
	size_t total = 0;
	size_t up = 0;
	corosync_links_of(cluster, node->coro, &total, &up);
	return node->coro->member == TRI_TRUE && up == total ? MARK_OK : MARK_WARNING;
}

static int64_t running_on(const struct cluster_node *node)
{
	return node->pcmk->resources_running >= 0 ? node->pcmk->resources_running
						  : (int64_t)node->instances;
}

/* That of Pacemaker, unless what else is there is graver. */
static enum mark mark(const struct world_cluster *wc, size_t row)
{
	const struct cluster_node *node = node_at(wc, row);
	if (node_is_unseen(wc->cluster, node))
		return MARK_UNKNOWN;
	enum mark mark = words_node_mark(wc, node);
	/* What has failed there makes it a warning, as in each list of nodes. */
	const enum mark others[] = { corosync_mark(wc->cluster, node), node->servers_mark };
	for (size_t i = 0; i < ARRAY_SIZE(others); i++) {
		if (mark_severity(others[i]) > mark_severity(mark))
			mark = others[i];
	}
	return mark;
}

CELL_IS(get_name, cell_text(node_at(wc, row)->name))

/* "member", "1/2 links" of one that is, "no quorum", "absent" */
CELL(get_corosync)
{
	const struct cluster_node *node = node_at(wc, row);
	const char *word = node_corosync_word(node);
	size_t total = 0;
	size_t up = 0;
	if (words_node_lacks_quorum(wc->cluster, node))
		return cell_text("no quorum");
	if (word != NULL && node->coro->member == TRI_TRUE)
		corosync_links_of(wc->cluster, node->coro, &total, &up);
	if (up == total)
		return cell_text(word);
	/* CSV and filters keep the released form. */
	char *plain = scratch + SCRATCH_SIZE / 2;
	snprintf(scratch, SCRATCH_SIZE / 2, "%zu/%zu links", up, total);
	snprintf(plain, SCRATCH_SIZE / 2, "%zu of %zu links", up, total);
	return (struct field){ .type = FIELD_TEXT, .text = scratch, .plain = plain };
}

/* "online, DC" */
CELL(get_pacemaker)
{
	char flags[SCRATCH_SIZE / 2];
	const struct cluster_node *node = node_at(wc, row);
	if (snapshot_is_haproxy_only(wc->snapshot))
		return (struct field){ .plain = node_state_word(wc->cluster, node) };
	node_flags(node, flags, sizeof(flags));
	snprintf(scratch, SCRATCH_SIZE, "%s%s%s", node_state_word(wc->cluster, node),
		 flags[0] != '\0' ? ", " : "", flags);
	return cell_text(scratch);
}

/* " 6", " 5, 1 FAILED", " 8 unknown" of a node that is unclean */
CELL(get_resources)
{
	const struct cluster_node *node = node_at(wc, row);
	if (node->pcmk == NULL || pacemaker_omits(wc->cluster->pacemaker, PCMK_OMITS_RESOURCES))
		return cell_none();
	long long running = (long long)running_on(node);
	if (node->instances_failed > 0)
		snprintf(scratch, SCRATCH_SIZE, "%2lld, %zu FAILED", running,
			 node->instances_failed);
	else
		snprintf(scratch, SCRATCH_SIZE, "%2lld%s", running,
			 node->pcmk->unclean == TRI_TRUE && running > 0 ? " unknown" : "");
	return cell_text(scratch);
}

struct server_count {
	size_t count;
	const char *word;
};

/* Appends the first count that is not 0: all of them would not fit. */
static void layers_append_worst(char *out, const struct server_count *counts, size_t count)
{
	const size_t len = strlen(out);
	for (size_t i = 0; i < count; i++) {
		if (counts[i].count == 0)
			continue;
		snprintf(out + len, SCRATCH_SIZE / 2 - len, ", %zu %s", counts[i].count,
			 counts[i].word);
		return;
	}
}

struct layers_servers {
	size_t total;
	size_t up;
	size_t by_state[HAP_STATE_COUNT];
	size_t standbys;
	size_t failing;
};

/* With `is_merged`, a server counts once, as its worst copy. */
static struct layers_servers layers_count_servers(const struct cluster *cluster,
						  const struct cluster_node *node, bool is_merged)
{
	struct layers_servers all = { 0 };
	size_t away = 0; /* unchecked on a lost node, so neither up nor DOWN */
	for (size_t i = 0; i < node->server_count; i++) {
		const size_t at = node->servers[i];
		const struct cluster_proxy *server = &cluster->proxies[at];
		const struct merged_row *merged = merged_row_of(cluster, at);
		const enum hap_state state = server->row->state;
		if (is_merged && merged != NULL && merged->worst != at)
			continue;
		all.total++;
		all.by_state[state]++;
		all.failing += server->failing;
		all.standbys += state == HAP_STATE_DOWN && roles_is_standby(cluster, server);
		away += state == HAP_STATE_NO_CHECK && !server_is_in_use(cluster, server);
	}
	const size_t down = all.by_state[HAP_STATE_DOWN];
	all.up = all.total - all.by_state[HAP_STATE_MAINT] - all.by_state[HAP_STATE_DRAIN] -
		 (down > 0 ? down + away : 0);
	return all;
}

/* Writes half of a scratch buffer. `is_plain`: the released form, which CSV and filters keep. */
static void layers_write_servers(const struct world_cluster *wc, const struct cluster_node *node,
				 bool is_late, bool is_plain, char *out)
{
	const struct layers_servers all = layers_count_servers(wc->cluster, node, !is_plain);
	const size_t failing = is_late ? 0 : all.failing;
	const size_t down = all.by_state[HAP_STATE_DOWN];
	const bool is_stale = is_late || (all.up == all.total && failing == 0 &&
					  node_has_just_gone(wc->cluster, wc->history, node));
	const struct server_count worst[] = {
		{ is_plain ? down : down - all.standbys, "DOWN" },
		{ failing, is_plain ? words_failing_plain(failing) : "failing" },
		{ all.by_state[HAP_STATE_MAINT], "maint" },
		{ all.by_state[HAP_STATE_DRAIN], "drain" },
		{ all.standbys, "standby" },
	};
	snprintf(out, SCRATCH_SIZE / 2, " %zu/%zu", all.up, all.total);
	layers_append_worst(out, worst, ARRAY_SIZE(worst));
	if (is_stale) {
		cell_append(out, SCRATCH_SIZE / 2, " ", is_plain ? "before" : "(stale)");
		return;
	}
	/* "1/4" would claim that an unchecked server is up. */
	if (!is_plain && down > all.standbys && all.up > 0 &&
	    all.up == all.by_state[HAP_STATE_NO_CHECK] && all.up + down == all.total)
		snprintf(out, SCRATCH_SIZE / 2, " %zu of %zu DOWN", down - all.standbys, all.total);
}

/* The servers here that are up, and the worst state of the others: "4/4", "1/4, 3 DOWN",
 * "0/4, 4 maint", "4/4, 2 failing". The leading blank keeps "4 unknown 0/4" from reading as one. */
CELL(get_servers)
{
	const struct cluster_node *node = node_at(wc, row);
	if (node->server_count == 0)
		return cell_none();
	const bool is_late = layer_is_late(wc, LAYER_HAPROXY, now_ms);
	char *plain = scratch + SCRATCH_SIZE / 2;
	layers_write_servers(wc, node, is_late, false, scratch);
	layers_write_servers(wc, node, is_late, true, plain);
	return (struct field){ .type = FIELD_TEXT, .text = scratch, .plain = plain };
}

static bool is_cut(const struct coro_node *node, const char *address)
{
	for (size_t i = 0; i < node->link_count; i++) {
		const struct coro_link *link = &node->links[i];
		if (link->connected == TRI_FALSE && same_text(link->address, address))
			return true;
	}
	return false;
}

/* What no link reaches comes first: it is looked for, and not all may fit. */
CELL(get_addresses)
{
	const struct cluster_node *node = node_at(wc, row);
	const char *words[8];
	size_t count = 0;
	if (node->coro == NULL || node->address_count > ARRAY_SIZE(words))
		return cell_list(node->addresses, node->address_count, scratch);
	for (int cut = 1; cut >= 0; cut--) {
		for (size_t i = 0; i < node->address_count; i++) {
			if (is_cut(node->coro, node->addresses[i]) == cut)
				words[count++] = node->addresses[i];
		}
	}
	return cell_list(words, count, scratch);
}

static const struct column columns[] = {
	{ "name", "NODE", 8, 40, 3, 1, ALIGN_LEFT, get_name, NULL },
	{ "corosync", "COROSYNC", 8, 24, 0, 1, ALIGN_LEFT, get_corosync, NULL },
	{ "pacemaker", "PACEMAKER", 14, 36, 2, 1, ALIGN_LEFT, get_pacemaker, NULL },
	{ "resources", "RESOURCES", 9, 24, 1, 1, ALIGN_LEFT, get_resources, NULL },
	{ "servers", "SERVERS", 8, 28, 1, 1, ALIGN_LEFT, get_servers, NULL },
	{ "addresses", "ADDRESSES", 12, 60, 3, 6, ALIGN_LIST, get_addresses, NULL },
};

const struct table layers_table = {
	.name = "layers",
	.title = "Layers",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = count,
	.key = key,
	.kind = SUBJECT_NODE,
	.mark = mark,
	.layer = LAYER_PACEMAKER,
};
