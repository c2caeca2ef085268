/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "report/tables/facts.h"

#include <inttypes.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/wording/counted.h"
#include "model/fencing.h"
#include "model/loss.h"
#include "model/merged.h"
#include "model/network/action_note_list.h"
#include "model/network/network.h"
#include "model/network/passive.h"
#include "model/placement/placement.h"
#include "report/tables/cell.h"
#include "report/tables/words.h"

#define FENCED_LATELY_MS ((int64_t)86400000)

/* Where a fact's text may end; one of more parts is cut behind the last of these. */
#define PARTS_MAX 32

struct facts {
	struct fact *items;
	size_t count;
	struct arena *arena;
	/* The text at hand, and where its parts end. */
	struct bytes text;
	size_t ends[PARTS_MAX];
	size_t end_count;
	/* What is wrong in it, of several parts the gravest. */
	enum mark wrong_mark;
	struct fact_span wrong;
};

/* The text at hand may end here. */
static void end_part(struct facts *facts)
{
	if (facts->text.len > 0 && facts->end_count < PARTS_MAX)
		facts->ends[facts->end_count++] = facts->text.len;
}

/* Notes that the text from `begin` to here says what is wrong. */
static void blame(struct facts *facts, size_t begin, enum mark mark)
{
	if (facts->text.len <= begin || mark <= facts->wrong_mark)
		return;
	facts->wrong_mark = mark;
	facts->wrong = (struct fact_span){ begin, facts->text.len - begin };
}

/* What was noted, else the first part. */
static struct fact_span wrong_span(const struct facts *facts, enum mark mark)
{
	if (mark_severity(mark) <= SEVERITY_INFO)
		return (struct fact_span){ 0 };
	if (facts->wrong_mark != MARK_NONE)
		return facts->wrong;
	return (struct fact_span){ 0, facts->end_count > 0 ? facts->ends[0] : facts->text.len };
}

static void forget_text(struct facts *facts)
{
	bytes_done(&facts->text);
	facts->end_count = 0;
	facts->wrong_mark = MARK_NONE;
}

/* Makes a fact of the text at hand, if there is any. */
static void add(struct facts *facts, enum layer layer, const char *label, enum mark mark)
{
	assert(facts->count < FACTS_MAX);
	if (facts->text.len > 0)
		facts->items[facts->count++] = (struct fact){
			.label = label,
			.text = arena_strdup(facts->arena, facts->text.data),
			.mark = mark,
			.wrong = wrong_span(facts, mark),
			.ends = arena_copy(facts->arena, facts->ends, facts->end_count,
					   sizeof(facts->ends[0])),
			.end_count = facts->end_count,
			.layer = layer,
		};
	forget_text(facts);
}

/* Begins the next part of the text at hand behind ", " or another separator. Returns where it begins. */
static size_t next_part(struct facts *facts, const char *separator)
{
	end_part(facts);
	if (facts->text.len > 0)
		bytes_append_string(&facts->text, separator);
	return facts->text.len;
}

/* Appends ", 3 WORD" if there are any. Returns whether there are. */
static bool add_count(struct facts *facts, int64_t number, const char *word)
{
	if (number <= 0)
		return false;
	next_part(facts, ", ");
	bytes_printf(&facts->text, "%" PRId64 " %s", number, word);
	return true;
}

/* The same for something that is wrong. */
static bool blame_count(struct facts *facts, int64_t number, const char *word, enum mark mark)
{
	size_t before = facts->text.len;
	if (!add_count(facts, number, word))
		return false;
	blame(facts, before > 0 ? before + strlen(", ") : 0, mark);
	return true;
}

/* Who was called at night finds all well again, and wants to know what it was. A day later nobody does. */
static bool add_fenced(struct facts *facts, const struct cluster *cluster,
		       const struct history *history)
{
	const struct pcmk_fencing *last =
		cluster->pacemaker == NULL ? NULL : pcmk_last_fenced(cluster->pacemaker, NULL);
	char when[32];
	if (last == NULL || last->completed.ms < 0 ||
	    cluster->snapshot->wall_ms - last->completed.ms >= FENCED_LATELY_MS)
		return false;
	/* Beside a node that waits to be fenced, its last fencing would read as this one. */
	const struct cluster_node *node = cluster_node_find(cluster, last->target);
	if (node != NULL && pacemaker_node_is_unclean(node->pcmk))
		return false;
	next_part(facts, "; ");
	bytes_printf(&facts->text, "%s fenced at %s", last->target,
		     clock_local(last->completed.ms, CLOCK_TIME, when, sizeof(when)));
	const struct pcmk_failure *why =
		history == NULL ? NULL
				: nodes_fatal_failure(&history->nodes, cluster, last->target);
	if (why == NULL)
		return true;
	next_part(facts, ", ");
	bytes_printf(&facts->text, "because %s %s", why->resource, fencing_failure_text(why));
	return true;
}

/* Adds a fact as unknown if the status text lists none of what it counts. */
static bool facts_add_omitted(struct facts *facts, const struct cluster *cluster, const char *label,
			      unsigned part, int64_t count)
{
	if (count > 0 || cluster->pacemaker == NULL || !pacemaker_omits(cluster->pacemaker, part))
		return false;
	bytes_append_string(&facts->text, "unknown (not in the status text)");
	add(facts, LAYER_PACEMAKER, label, MARK_UNKNOWN);
	return true;
}

static void add_nodes(struct facts *facts, const struct cluster *cluster,
		      const struct history *history)
{
	const struct cluster_counts *counts = &cluster->counts;
	enum mark mark = MARK_OK;
	int64_t unseen = 0;
	if (counts->nodes.total < 0 ||
	    facts_add_omitted(facts, cluster, "nodes", PCMK_OMITS_NODES, counts->nodes.total))
		return;
	for (size_t i = 0; i < cluster->node_count; i++)
		unseen += node_is_unseen(cluster, &cluster->nodes[i]);
	const int64_t online = counts->nodes.joined - counts->support.joined;
	const int64_t total = counts->nodes.total - counts->support.nodes;
	bytes_printf(&facts->text, "%" PRId64 "/%" PRId64 " online", online, total);
	if (online < total)
		mark = MARK_WARNING;
	if (blame_count(facts, unseen, "not visible from here", MARK_UNKNOWN))
		mark = MARK_UNKNOWN;
	else if (blame_count(facts, counts->nodes.unclean, "UNCLEAN", MARK_CRITICAL))
		mark = MARK_CRITICAL;
	add_count(facts, counts->nodes.pending, "pending");
	add_count(facts, counts->nodes.standby, "standby");
	add_count(facts, counts->nodes.maintenance, "in maintenance");
	if (add_fenced(facts, cluster, history) && mark == MARK_OK)
		mark = MARK_INFO;
	add(facts, LAYER_PACEMAKER, "nodes", mark);
}

/* What should run and is on no node. Of a clone that has fewer instances than it might have nobody knows whether it should,
 * unless nothing runs at all. */
static enum mark stopped_mark(const struct cluster *cluster)
{
	const struct cluster_counts *counts = &cluster->counts;
	if (counts->resources.running == 0 &&
	    counts->resources.stopped > counts->resources.disabled)
		return MARK_CRITICAL;
	for (size_t i = cluster->first_unplaced; i < cluster->placed_count; i++) {
		if (resource_mark(cluster, cluster->placed[i]) == MARK_WARNING)
			return MARK_WARNING;
	}
	return MARK_OK;
}

/* "2 last seen on ctl2": some of them can be known to be down. */
static void add_unknown(struct facts *facts, const struct cluster *cluster)
{
	size_t begin = next_part(facts, ", ");
	size_t count = 0;
	bytes_printf(&facts->text, "%" PRId64,
		     cluster->counts.resources.unknown - cluster->counts.support.unknown);
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct pcmk_node *p = cluster->nodes[i].pcmk;
		bool is_left = pacemaker_node_is_offline(p) && cluster->nodes[i].instances > 0;
		if (p != NULL && (p->unclean == TRI_TRUE || is_left))
			bytes_printf(&facts->text, "%s%s", count++ == 0 ? " last seen on " : ", ",
				     cluster->nodes[i].name);
	}
	if (count == 0)
		bytes_append_string(&facts->text, " unknown");
	blame(facts, begin, MARK_UNKNOWN);
}

/* Names of what is down before the rest is counted. */
#define NAMED_MOST 3

/* What does not run, each instance once: "2 stopped (vip, web), 1 clone instance stopped, 1 disabled". A clone may have more
 * instances than there are nodes for them: of these nobody knows whether they should run. */
static void add_stopped(struct facts *facts, const struct cluster *cluster)
{
	struct bytes names = { 0 };
	int64_t stopped = 0;
	int64_t idle = 0;
	int64_t disabled = 0;
	for (size_t i = cluster->first_unplaced; i < cluster->placed_count; i++) {
		const struct pcmk_resource *r = cluster->resources[cluster->placed[i]].pcmk;
		if (r->role != PCMK_ROLE_STOPPED ||
		    cluster->resources[cluster->placed[i]].is_support)
			continue;
		if (pcmk_is_disabled(r)) {
			disabled++;
		} else if (resource_mark(cluster, cluster->placed[i]) != MARK_WARNING &&
			   pcmk_unit(cluster->pacemaker, cluster->placed[i]) !=
				   cluster->placed[i]) {
			idle++;
		} else if (stopped++ < NAMED_MOST) {
			bytes_printf(&names, "%s%s", stopped == 1 ? "" : ", ", text_or(r->id, "?"));
		}
	}
	if (add_count(facts, stopped, "stopped"))
		bytes_printf(&facts->text, " (%s%s)", names.data,
			     stopped > NAMED_MOST ? ", …" : "");
	add_count(facts, idle, idle == 1 ? "clone instance stopped" : "clone instances stopped");
	add_count(facts, disabled, "disabled");
	bytes_done(&names);
}

/* An address that somebody has stopped is missed by people as one that has failed is. */
static bool add_stopped_address(struct facts *facts, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->vip_count; i++) {
		const struct cluster_vip *vip = &cluster->vips[i];
		const struct pcmk_resource *r = vip->resource == CLUSTER_NONE
							? NULL
							: cluster->resources[vip->resource].pcmk;
		if (vip->node != CLUSTER_NONE || r == NULL || pcmk_is_running(r) ||
		    !pcmk_is_disabled(r))
			continue;
		size_t begin = next_part(facts, "; ");
		bytes_printf(&facts->text, "%s is DOWN", vip->address);
		blame(facts, begin, MARK_WARNING);
		return true;
	}
	return false;
}

/* The graver of what is known so far and what was found now. */
static enum mark worse(enum mark mark, bool found)
{
	return found && mark < MARK_WARNING ? MARK_WARNING : mark;
}

static void add_resources(struct facts *facts, const struct cluster *cluster)
{
	const struct cluster_counts *counts = &cluster->counts;
	if (counts->resources.instances < 0 ||
	    facts_add_omitted(facts, cluster, "resources", PCMK_OMITS_RESOURCES,
			      counts->resources.instances))
		return;
	enum mark mark = stopped_mark(cluster);
	counted_running(&facts->text, counts);
	if (words_resources_must_stop(cluster))
		bytes_append_string(&facts->text, " but due to stop");
	if (counts->resources.unknown > counts->support.unknown) {
		add_unknown(facts, cluster);
		mark = mark == MARK_CRITICAL ? mark : MARK_UNKNOWN;
	}
	const enum mark grave = counts->resources.grave > 0 ? MARK_CRITICAL : MARK_WARNING;
	bool failed = blame_count(facts, counts->resources.failed, "FAILED", grave);
	if (blame_count(facts, counts->resources.blocked, "blocked", grave) || failed)
		mark = grave > mark ? grave : mark;
	size_t begin = facts->text.len + strlen(", ");
	add_stopped(facts, cluster);
	if (mark_severity(mark) > SEVERITY_INFO)
		blame(facts, begin, MARK_WARNING);
	mark = worse(mark, add_stopped_address(facts, cluster));
	mark = worse(mark,
		     blame_count(facts, counts->resources.unmanaged, "unmanaged", MARK_WARNING));
	mark = worse(mark,
		     blame_count(facts, counts->resources.orphaned, "orphaned", MARK_WARNING));
	add(facts, LAYER_PACEMAKER, "resources", mark);
}

/* HAProxies that were read. */
static size_t count_instances(const struct cluster *cluster)
{
	size_t count = 0;
	for (size_t i = 0; i < cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &cluster->snapshot->sources[i];
		count += snapshot_source_has(source, SECTION_HAPROXY);
	}
	return count;
}

/* Tells that a HAProxy takes no more connections, whatever its servers do, and which frontends hold them. Returns whether one does. */
static bool add_full(struct facts *facts, const struct snapshot *snapshot)
{
	char busiest[SCRATCH_SIZE];
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section == NULL || source->section->kind != SECTION_HAPROXY ||
		    !hap_is_full(source->section->data.haproxy->info))
			continue;
		next_part(facts, "; ");
		size_t begin = facts->text.len;
		bytes_append_string(&facts->text, "at its connection limit");
		blame(facts, begin, MARK_CRITICAL);
		haproxy_busiest(source->section->data.haproxy, busiest, sizeof(busiest));
		if (busiest[0] != '\0')
			bytes_printf(&facts->text, " (%s)", busiest);
		return true;
	}
	return false;
}

/* "web is DOWN", "web and others are DOWN": what no server answers for. Returns whether there is any. */
static bool add_down_services(struct facts *facts, const struct cluster *cluster,
			      const struct path *path)
{
	const char *first = NULL;
	bool others = false;
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *s = &cluster->services[i];
		if (!path_has_fault(path, path_backend(path, i), FAULT_DOWN))
			continue;
		first = text_or(first, s->name);
		others = others || strcmp(first, s->name) != 0;
	}
	if (first == NULL)
		return false;
	bytes_printf(&facts->text, "%s %s DOWN", first, others ? "and others are" : "is");
	blame(facts, 0, MARK_CRITICAL);
	return true;
}

/* Servers that HAProxy calls up on nodes that have just gone. Adds the nodes' names, " (ctl2)",
 * and takes their servers off `failing`. */
static int64_t count_doubtful(const struct cluster *cluster, const struct history *history,
			      struct bytes *names, int64_t *failing)
{
	int64_t count = 0;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		const uint32_t *once = node->servers_once.by_use;
		const size_t up = once[SERVER_UP] + once[SERVER_FAILING];
		if (up == 0 || !node_has_just_gone(cluster, history, node))
			continue;
		bytes_printf(names, "%s%s", count == 0 ? " (" : ", ", node->name);
		count += (int64_t)up;
		*failing -= once[SERVER_FAILING];
	}
	if (count > 0)
		bytes_append_string(names, ")");
	return count;
}

/* How many servers are up, and of how many that is not known. */
static enum mark add_servers(struct facts *facts, const struct cluster *cluster,
			     const struct cluster_counts *counts, const struct history *history,
			     int64_t *failing)
{
	struct bytes names = { 0 };
	int64_t doubtful = count_doubtful(cluster, history, &names, failing);
	next_part(facts, "; ");
	counted_servers(&facts->text, counts, doubtful);
	size_t begin = facts->text.len;
	if (add_count(facts, doubtful, "unknown")) {
		bytes_append(&facts->text, names.data, names.len);
		blame(facts, begin + strlen(", "), MARK_UNKNOWN);
	}
	bytes_done(&names);
	return doubtful > 0 ? MARK_UNKNOWN : MARK_OK;
}

/* " (static, mail)": the services whose servers nobody checks, where they are few. */
static void name_unchecked(struct bytes *out, const struct cluster *cluster)
{
	const char *names[NAMED_MOST];
	size_t count = 0;
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *service = &cluster->services[i];
		if (service->servers_no_check == 0 ||
		    (count > 0 && strcmp(names[count - 1], service->name) == 0))
			continue;
		if (count == NAMED_MOST)
			return;
		names[count++] = service->name;
	}
	for (size_t i = 0; i < count; i++)
		bytes_printf(out, "%s%s%s", i == 0 ? " (" : ", ", names[i],
			     i + 1 == count ? ")" : "");
}

struct served_loss facts_sum_loss(const struct world_cluster *wc)
{
	const struct cluster *cluster = wc->cluster;
	struct served_loss loss = { 0 };
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct served_proxy side = history_served_proxy(
			wc->history, cluster, cluster->services[i].backend_row);
		const struct request_rates account = request_rates(&side);
		loss.lost += account.refused + account.failed + account.cut;
		loss.all += account.all;
		loss.level = MAX(loss.level, account.level);
	}
	return loss;
}

/* Adds "31/40 requests lost" if that is enough to be a problem, and returns whether it is. */
static bool facts_add_lost(struct facts *facts, struct served_loss loss)
{
	const enum mark mark = mark_of_severity(loss.lost > 0 ? loss.level : SEVERITY_OK);
	if (mark < MARK_WARNING)
		return false;
	size_t begin = next_part(facts, ", ");
	bytes_printf(&facts->text, "%" PRId64 "/%" PRId64 " requests lost", loss.lost, loss.all);
	blame(facts, begin, mark);
	return true;
}

static void add_haproxy(struct facts *facts, const struct cluster *cluster,
			const struct history *history, const struct path *path,
			struct served_loss loss)
{
	const struct counted_tally servers = counted_tally_servers(cluster, true);
	const struct cluster_counts *counts = &servers.counts;
	size_t instances = count_instances(cluster);
	if (counts->haproxy.servers < 0)
		return;
	bool is_down = add_down_services(facts, cluster, path);
	is_down = add_full(facts, cluster->snapshot) || is_down;
	int64_t failing = servers.failing;
	enum mark mark = add_servers(facts, cluster, counts, history, &failing);
	const int64_t standbys = servers.standbys;
	const int64_t unneeded = servers.unneeded;
	if (blame_count(facts, counts->haproxy.servers_down - standbys - unneeded, "DOWN",
			MARK_WARNING))
		mark = MARK_WARNING;
	add_count(facts, standbys, "in another role");
	add_count(facts, unneeded, "not needed");
	if (blame_count(facts, failing, failing == 1 ? "failing check" : "failing checks",
			MARK_INFO) &&
	    mark == MARK_OK)
		mark = MARK_INFO;
	mark = worse(mark, facts_add_lost(facts, loss));
	add_count(facts, counts->haproxy.servers_maint, "in maintenance");
	add_count(facts, counts->haproxy.servers_drain, "draining");
	add_count(facts, counts->haproxy.servers_nolb, "not load-balanced (NOLB)");
	if (counted_checked(counts) > 0 &&
	    add_count(facts, counts->haproxy.servers_no_check, "not checked"))
		name_unchecked(&facts->text, cluster);
	add_count(facts, counts->haproxy.sessions,
		  counts->haproxy.sessions == 1 ? "session" : "sessions");
	mark = worse(mark, blame_count(facts, counts->haproxy.rows_malformed, "malformed rows",
				       MARK_WARNING));
	if (instances > 1) {
		next_part(facts, "; ");
		bytes_printf(&facts->text, "from %zu HAProxy instances", instances);
	}
	add(facts, LAYER_HAPROXY, "HAProxy", is_down ? MARK_CRITICAL : mark);
}

/* Who holds each of keepalived's VIPs. Pacemaker's are among its resources. */
static void facts_add_vips(struct facts *facts, const struct cluster *cluster)
{
	const struct network *network = network_of(cluster);
	enum mark mark = MARK_OK;
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		if (!vip->keepalived)
			continue;
		const size_t begin = next_part(facts, "; ");
		const char *holder = network_holder_name(vip);
		if (vip->holding == HOLDING_NONE || vip->holding == HOLDING_SEVERAL) {
			bytes_printf(&facts->text, "%s is on %s", vip->address,
				     vip->holding == HOLDING_NONE ? "no host" : "several hosts");
			blame(facts, begin, MARK_CRITICAL);
			mark = MARK_CRITICAL;
		} else if (holder == NULL) {
			bytes_printf(&facts->text, "%s is not on a monitored host", vip->address);
		} else {
			bytes_printf(&facts->text, "%s on %s", vip->address, holder);
		}
	}
	if (facts->text.len > 0)
		add(facts, cluster->instance_count > 0 ? LAYER_HAPROXY : LAYER_NONE, "VIP", mark);
}

/* "HAProxy running on lb1, lb2" */
static void facts_append_daemon(struct facts *facts, const struct network *network, bool is_haproxy,
				enum network_process state)
{
	size_t count = 0;
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if ((is_haproxy ? host->facts->haproxy : host->facts->keepalived) != state)
			continue;
		next_part(facts, count == 0 ? "; " : ", ");
		if (count++ == 0)
			bytes_printf(&facts->text, "%s %s on ",
				     is_haproxy ? "HAProxy" : "keepalived",
				     facts_process_word(state));
		bytes_append_string(&facts->text, host->name);
	}
}

/* Only where neither statistics nor resources show them. */
static void facts_add_daemons(struct facts *facts, const struct cluster *cluster)
{
	if (cluster->instance_count > 0 || cluster->pacemaker != NULL)
		return;
	for (enum network_process state = PROCESS_STOPPED; state > PROCESS_UNKNOWN; state--) {
		facts_append_daemon(facts, network_of(cluster), true, state);
		facts_append_daemon(facts, network_of(cluster), false, state);
	}
	if (facts->text.len > 0)
		add(facts, LAYER_NONE, "daemons", MARK_OK);
}

/* Servers of which nothing tells the node. Where only HAProxy is read its servers make the nodes. */
static void add_unjoined(struct facts *facts, const struct cluster *cluster)
{
	const struct cluster_unjoined *u = &cluster->unjoined;
	if (u->servers == 0 || (cluster->pacemaker == NULL && cluster->corosync == NULL))
		return;
	for (size_t i = 0; i < u->named_count; i++) {
		const struct hap_row *row = cluster->proxies[u->named[i]].row;
		next_part(facts, ", ");
		bytes_printf(&facts->text, "%s/%s", row->proxy, row->name);
	}
	bytes_printf(&facts->text, "%s: not matched to a node", u->more ? " and others" : "");
	if (u->unaddressed == u->servers) {
		next_part(facts, "; ");
		bytes_append_string(&facts->text,
				    "HAProxy is not reporting addresses (requires level operator "
				    "on the socket, or stats show-legends on the stats page)");
	}
	add(facts, LAYER_HAPROXY, "unmatched", MARK_OK);
}

static void add_votes(struct facts *facts, const struct corosync *c, bool quorate)
{
	struct bytes *text = &facts->text;
	if (c->total_votes >= 0 && c->expected_votes >= 0)
		bytes_printf(text, ": %" PRId32 "/%" PRId32 " votes", c->total_votes,
			     c->expected_votes);
	if (c->quorum < 0)
		return;
	next_part(facts, ", ");
	bytes_printf(text, "%" PRId32 " needed", c->quorum);
	if (c->total_votes < 0)
		return;
	int32_t margin = c->total_votes - c->quorum;
	if (!quorate && margin < 0)
		add_count(facts, -margin, "short");
	if (!quorate || margin != 0)
		return;
	size_t begin = next_part(facts, ", ");
	bytes_append_string(text, "no margin");
	blame(facts, begin, MARK_WARNING);
}

/* The flags that say more than that there is quorum. */
static void add_flags(struct bytes *text, const struct corosync *c)
{
	size_t count = 0;
	for (size_t i = 0; c != NULL && i < c->flag_count; i++) {
		if (strcmp(c->flags[i], "Quorate") != 0)
			bytes_printf(text, "%s%s", count++ == 0 ? " (" : " ", c->flags[i]);
	}
	if (count > 0)
		bytes_append_string(text, ")");
}

/* Corosync knows the votes; where it was not read, Pacemaker knows whether there is quorum. Returns how grave it is. */
static enum mark tell_quorum(struct facts *facts, const struct cluster *cluster)
{
	const struct corosync *c = cluster->corosync;
	int8_t quorate = c != NULL ? c->quorate : TRI_UNKNOWN;
	if (quorate == TRI_UNKNOWN && cluster->pacemaker != NULL)
		quorate = cluster->pacemaker->summary.quorate;
	if (quorate == TRI_UNKNOWN)
		return MARK_NONE;
	bytes_append_string(&facts->text, quorate == TRI_TRUE ? "quorate" : "NO QUORUM");
	if (c != NULL)
		add_votes(facts, c, quorate == TRI_TRUE);
	end_part(facts);
	add_flags(&facts->text, c);
	/* Votes are missing already, and no more may be. */
	bool bare = c != NULL && c->total_votes >= 0 && c->total_votes == c->quorum &&
		    c->total_votes < c->expected_votes;
	return quorate != TRI_TRUE ? MARK_CRITICAL : bare ? MARK_WARNING : MARK_OK;
}

const char *facts_quorum(const struct cluster *cluster, struct arena *arena, enum mark *mark)
{
	struct facts facts = { .arena = arena };
	*mark = tell_quorum(&facts, cluster);
	const char *words = facts.text.len == 0 ? NULL : arena_strdup(arena, facts.text.data);
	forget_text(&facts);
	return words;
}

static void add_quorum(struct facts *facts, const struct cluster *cluster)
{
	enum mark mark = tell_quorum(facts, cluster);
	add(facts, cluster->corosync != NULL ? LAYER_COROSYNC : LAYER_PACEMAKER, "quorum", mark);
}

static void add_links(struct facts *facts, const struct corosync *c)
{
	size_t total = 0;
	size_t up = 0;
	for (size_t i = 0; i < c->node_count; i++)
		corosync_count_links(&c->nodes[i], &total, &up);
	if (total == 0)
		return;
	bytes_printf(&facts->text, "%zu/%zu connected", up, total);
	add(facts, LAYER_COROSYNC, "links", up < total ? MARK_WARNING : MARK_OK);
}

/* Some documents say that there is a DC and not which: then a node says it of itself. */
static const char *dc_name(const struct cluster *cluster)
{
	const struct pcmk_summary *s = &cluster->pacemaker->summary;
	if (s->dc != NULL)
		return s->dc;
	for (size_t i = 0; i < cluster->pacemaker->node_count; i++) {
		if (cluster->pacemaker->nodes[i].dc == TRI_TRUE)
			return cluster->pacemaker->nodes[i].name;
	}
	return s->dc_present == TRI_FALSE ? "NONE" : NULL;
}

static void add_leader(struct facts *facts, const struct cluster *cluster)
{
	const struct pcmk_summary *s = &cluster->pacemaker->summary;
	const char *dc = dc_name(cluster);
	if (dc == NULL)
		return;
	bytes_append_string(&facts->text, dc);
	if (s->dc_version != NULL) {
		next_part(facts, ", ");
		bytes_printf(&facts->text, "Pacemaker %s", s->dc_version);
	}
	if (s->stack != NULL)
		bytes_printf(&facts->text, " on %s", s->stack);
	if (s->mixed_version == TRI_TRUE) {
		size_t begin = next_part(facts, ", ");
		bytes_append_string(&facts->text, "MIXED versions");
		blame(facts, begin, MARK_WARNING);
	}
	add(facts, LAYER_PACEMAKER, "DC",
	    s->dc_present == TRI_FALSE     ? MARK_CRITICAL
	    : s->mixed_version == TRI_TRUE ? MARK_WARNING
					   : MARK_OK);
}

/* What is not as it usually is. */
static void add_options(struct facts *facts, const struct pcmk_summary *s)
{
	const struct {
		bool says;
		const char *words;
	} unusual[] = {
		{ s->maintenance_mode == TRI_TRUE, "maintenance mode: nothing is managed" },
		{ s->stop_all_resources == TRI_TRUE, "stop-all-resources is enabled" },
		{ s->stonith_enabled == TRI_FALSE, "fencing is disabled" },
		{ s->symmetric == TRI_FALSE, "opt-in cluster (symmetric-cluster=false)" },
	};
	enum mark mark = MARK_OK;
	for (size_t i = 0; i < ARRAY_SIZE(unusual); i++) {
		if (!unusual[i].says)
			continue;
		next_part(facts, "; ");
		bytes_append_string(&facts->text, unusual[i].words);
		mark = MARK_WARNING;
	}
	if (s->no_quorum_policy != NULL) {
		next_part(facts, "; ");
		bytes_printf(&facts->text, "no-quorum-policy=%s", s->no_quorum_policy);
	}
	add(facts, LAYER_PACEMAKER, "properties", mark);
}

/* " (checked 3 min ago)" */
static void add_made(struct facts *facts, const struct snapshot *snapshot)
{
	const struct losses *losses = &snapshot->losses;
	char age[32];
	/* What is shown of a past is of that moment, whenever it was looked at. */
	if (clock_stands())
		return;
	/* Minutes are enough, and do not tick. */
	int64_t minutes = (snapshot->wall_ms - losses->made_ms) / 60000;
	end_part(facts);
	bytes_printf(&facts->text, " (checked %s%s%s)",
		     minutes < 1 ? "just now" : clock_duration(minutes * 60000, age, sizeof(age)),
		     minutes < 1 ? "" : " ago",
		     losses->state == LOSSES_OUTDATED ? ", rechecking" : "");
}

/* Whether Pacemaker knows nodes that are no members: what their loss does is not asked. */
static bool has_others(const struct pacemaker *pacemaker)
{
	for (size_t i = 0; i < pacemaker->node_count; i++) {
		if (pacemaker->nodes[i].type != PCMK_NODE_MEMBER)
			return true;
	}
	return false;
}

/* Where an application has no copy that could take over, Pacemaker would start it and it would not serve: "the loss of node1 stops SAP
 * HANA QAS". Returns whether there is one. */
static bool add_lost_application(struct facts *facts, const struct cluster *cluster)
{
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		for (size_t k = 0; a->takeover == TAKEOVER_NO && k < a->node_count; k++) {
			if (a->nodes[k].role != APPLICATION_PRIMARY)
				continue;
			bytes_printf(&facts->text, "losing %s would stop %s", a->nodes[k].node,
				     a->title);
			return true;
		}
	}
	return false;
}

/* What HAProxy is colocated with, such as its VIP, would move along. */
static bool facts_may_take_haproxy(const struct cluster *c, size_t node)
{
	struct placement_verdict place =
		placement_judge(c, c->balancers[0], node, PLACEMENT_RUNNING);
	if (place.reason == PLACEMENT_FOLLOWS)
		place = placement_judge_after(c, c->balancers[0], node, PLACEMENT_RUNNING,
					      PLACEMENT_FOLLOWS);
	return place.reason == PLACEMENT_OPEN;
}

/* The only node that runs HAProxy, if others could take it over but none can start it; or NULL. */
static const char *facts_find_irreplaceable(const struct cluster *c)
{
	const char *active = NULL;
	bool has_failing_spare = false;
	for (size_t i = 0; c->balancer_count > 0 && i < c->node_count; i++) {
		if (passive_is_active(c, i)) {
			if (active != NULL)
				return NULL;
			active = c->nodes[i].name;
		} else if (facts_may_take_haproxy(c, i)) {
			if (!passive_cannot_start(c, c->balancers[0], c->nodes[i].name))
				return NULL;
			has_failing_spare = true;
		}
	}
	return has_failing_spare ? active : NULL;
}

/* The scheduler takes each start for a success. */
static bool facts_add_lost_haproxy(struct facts *facts, const struct cluster *cluster)
{
	const char *node = facts_find_irreplaceable(cluster);
	if (node != NULL)
		bytes_printf(&facts->text,
			     "losing %s would stop HAProxy: no other node can start it", node);
	return node != NULL;
}

/* "the loss of node1 or node2 stops resources", as the rule has found. */
static enum mark add_lost_nodes(struct facts *facts, const struct cluster *cluster)
{
	const struct losses *losses = &cluster->snapshot->losses;
	size_t all = 0;
	size_t count = 0;
	for (size_t i = 0; i < losses->count; i++)
		all += losses->items[i].stops > 0;
	for (size_t i = 0; i < losses->count; i++) {
		if (!losses->items[i].stops)
			continue;
		next_part(facts, ++count == all ? " or " : ", ");
		bytes_printf(&facts->text, "%s%s", count == 1 ? "losing " : "",
			     losses->items[i].node);
	}
	bool loses = count > 0 || add_lost_application(facts, cluster) ||
		     facts_add_lost_haproxy(facts, cluster);
	bool current = losses_are_current(cluster);
	if (count > 0)
		bytes_append_string(&facts->text, " would stop resources");
	else if (!loses && !current)
		bytes_append_string(
			&facts->text,
			"could survive the loss of any one node before the last change");
	else if (!loses)
		bytes_append_string(&facts->text, has_others(cluster->pacemaker)
							  ? "survives the loss of any one cluster "
							    "node; remote nodes were not tested"
							  : "survives the loss of any one node");
	if (loses)
		blame(facts, 0, MARK_WARNING);
	add_made(facts, cluster->snapshot);
	if (!current)
		return MARK_OFF;
	return loses ? MARK_WARNING : MARK_OK;
}

static void add_losses(struct facts *facts, const struct cluster *cluster)
{
	const struct losses *losses = &cluster->snapshot->losses;
	enum mark mark = MARK_OFF; /* but where it was worked out for the cluster as it is */
	char round[32];
	if (losses->state == LOSSES_NONE)
		return;
	if (cluster->pacemaker->summary.maintenance_mode == TRI_TRUE) {
		bytes_append_string(&facts->text, "no recovery in maintenance mode");
		mark = MARK_WARNING;
	} else if (losses->state == LOSSES_PENDING) {
		bytes_append_string(&facts->text, "simulating the loss of each node");
	} else if (losses->state == LOSSES_FAILED) {
		bytes_printf(&facts->text, "not checked (%s)", losses->reason);
		mark = clock_stands() ? MARK_OFF : MARK_WARNING;
	} else if (losses->state == LOSSES_TOO_SLOW) {
		bytes_printf(&facts->text, "the check takes %s, so it runs only on demand",
			     clock_duration(losses->round_ms, round, sizeof(round)));
	} else {
		mark = add_lost_nodes(facts, cluster);
	}
	add(facts, LAYER_PACEMAKER, "redundancy", mark);
}

static void add_change(struct facts *facts, const struct cluster *cluster)
{
	char when[SCRATCH_SIZE];
	const struct pcmk_summary *summary = &cluster->pacemaker->summary;
	const int64_t now_ms = cluster->snapshot->wall_ms;
	struct arena *arena = arena_new();
	const struct action_notes notes = action_note_list(cluster, arena);
	const struct action_note *note = action_note_list_at_last_change(&notes, cluster);
	if (note == NULL)
		change_words(summary, now_ms, &facts->text);
	else
		bytes_printf(&facts->text, "%s, probably when %s",
			     stamp_words(&summary->last_change, now_ms, when, sizeof(when)),
			     action_note_past(note, arena));
	arena_free(arena);
	add(facts, LAYER_PACEMAKER, "changed", MARK_OK);
}

/* A line for each application; of many the gravest have one, and the last says how many there are besides. */
static void add_applications(struct facts *facts, const struct world_cluster *wc)
{
	const struct cluster *cluster = wc->cluster;
	size_t left = cluster->application_count;
	size_t room = FACTS_APPLICATIONS;
	for (enum severity severity = SEVERITY_COUNT; severity-- > SEVERITY_OK;) {
		for (size_t i = 0; i < cluster->application_count && room > 0; i++) {
			const struct application *a = &cluster->applications[i];
			if (mark_severity(words_application_mark(wc, a)) != severity)
				continue;
			if (strcmp(a->title, a->label) != 0)
				bytes_printf(&facts->text, "%s: ", a->name);
			const char *fault = words_application_fault(wc, a);
			bytes_append_string(&facts->text, text_or(fault, a->state));
			if (a->why != NULL && fault == NULL) {
				next_part(facts, ": ");
				bytes_append_string(&facts->text, a->why);
			}
			left--;
			if (--room == 0 && left > 0) {
				next_part(facts, "; ");
				bytes_printf(&facts->text, "and %zu more applications", left);
			}
			add(facts, LAYER_PACEMAKER, a->label, mark_of_severity(severity));
		}
	}
}

static void facts_mark_summaries(struct facts *facts, size_t first)
{
	for (size_t i = first; i < facts->count; i++)
		facts->items[i].is_summary = true;
}

size_t facts_make(const struct world_cluster *wc, struct arena *arena, struct fact out[FACTS_MAX])
{
	const size_t count = facts_make_with_loss(wc, facts_sum_loss(wc), arena, out);
	struct facts facts = { .items = out, .count = count, .arena = arena };
	if (wc->cluster->pacemaker != NULL) {
		add_leader(&facts, wc->cluster);
		add_options(&facts, &wc->cluster->pacemaker->summary);
	}
	return facts.count;
}

size_t facts_make_with_loss(const struct world_cluster *wc, struct served_loss loss,
			    struct arena *arena, struct fact out[FACTS_MAX])
{
	const struct cluster *cluster = wc->cluster;
	struct facts facts = { .items = out, .arena = arena };
	add_nodes(&facts, cluster, wc->history);
	add_resources(&facts, cluster);
	facts_add_vips(&facts, cluster);
	facts_add_daemons(&facts, cluster);
	add_haproxy(&facts, cluster, wc->history, world_path(wc), loss);
	facts_mark_summaries(&facts, 0);
	for (size_t i = 0; i < facts.count; i++)
		out[i].mark = words_limit_mark(wc, out[i].mark);
	add_quorum(&facts, cluster);
	if (cluster->corosync != NULL)
		add_links(&facts, cluster->corosync);
	const size_t first_application = facts.count;
	add_applications(&facts, wc);
	facts_mark_summaries(&facts, first_application);
	if (cluster->pacemaker == NULL)
		return facts.count;
	add_losses(&facts, cluster);
	add_change(&facts, cluster);
	return facts.count;
}

size_t facts_make_all(const struct world_cluster *wc, struct arena *arena,
		      struct fact out[FACTS_MAX])
{
	struct facts facts = { .items = out, .count = facts_make(wc, arena, out), .arena = arena };
	add_unjoined(&facts, wc->cluster);
	return facts.count;
}
