/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the parts of a cluster that holter could not check, so that an OK can name them. */

#include "diagnosis/wording/unchecked.h"

#include "base/find_text.h"
#include "base/text.h"
#include "model/application.h"
#include "model/cluster.h"
#include "model/inventory/datastore_list.h"
#include "model/mounts/mounts.h"
#include "model/network/network.h"
#include "model/pacemaker.h"
#include "model/problem.h"
#include "model/profile.h"

size_t unchecked_count_haproxies(const struct cluster *cluster)
{
	size_t running = 0;
	for (size_t i = 0; i < cluster->balancer_count; i++)
		running += pcmk_is_running(cluster->resources[cluster->balancers[i]].pcmk);
	return running > cluster->instance_count ? running - cluster->instance_count : 0;
}

static bool unchecked_has_mount(const struct section *section)
{
	for (size_t i = 0; section != NULL && i < section->data.mounts->count; i++) {
		if (mounts_is_unknown(&section->data.mounts->items[i].facts))
			return true;
	}
	return false;
}

/* A host that has not reported may be a second master. If none has, HAProxys without Pacemaker probably share a VIP by keepalived. */
static bool unchecked_has_vrrp_host(const struct cluster *cluster)
{
	const struct network *network = network_of(cluster);
	for (size_t i = 0; i < network->unread_count; i++) {
		if (network->unread[i].facts->expects_keepalived)
			return true;
	}
	for (size_t i = 0; i < network->host_count; i++) {
		if (network->hosts[i].facts->is_keepalived_denied ||
		    network_has_dormant_vip(cluster, &network->hosts[i]))
			return true;
	}
	if (network->host_count == 0)
		return network->unreported.count > 1 && cluster->pacemaker == NULL;
	for (size_t i = 0; network->unreported.count > 0 && i < network->vip_count; i++) {
		if (network->vips[i].keepalived)
			return true;
	}
	return false;
}

static bool unchecked_has_draft(const struct cluster *cluster)
{
	const struct network *network = network_of(cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_facts *facts = network->hosts[i].facts;
		if (facts->is_conf_unchecked && facts->haproxy == PROCESS_RUNNING)
			return true;
	}
	return false;
}

static bool unchecked_reads_idle(const struct cluster *cluster)
{
	bool has_vip = false;
	for (size_t i = 0; i < cluster->vip_count; i++) {
		const size_t node = cluster->vips[i].node;
		has_vip = has_vip || node != CLUSTER_NONE;
		for (size_t k = 0; node != CLUSTER_NONE && k < cluster->instance_count; k++) {
			if (cluster->instances[k].node == node ||
			    cluster->instances[k].node == CLUSTER_NONE)
				return false;
		}
	}
	return has_vip;
}

/* Whether keepalived may send clients to a host whose HAProxy is not monitored. */
static bool unchecked_lacks_master(const struct cluster *cluster)
{
	const struct network *network = network_of(cluster);
	if (cluster->instance_count > network->host_count)
		return false;
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		if (vip->keepalived && vip->basis == BASIS_OBSERVED && vip->frontends.count > 0 &&
		    (vip->holding == HOLDING_ELSEWHERE || vip->holding == HOLDING_UNKNOWN))
			return true;
	}
	return false;
}

/* A server that is down has nothing to report. */
static bool unchecked_lacks_server(const struct cluster *cluster, const struct cluster_service *s)
{
	if (cluster->datastore_list == NULL)
		return true;
	SERVICE_FOREACH_SERVER (server, cluster, s) {
		const enum hap_state state = server->row->state;
		if (state != HAP_STATE_DOWN && state != HAP_STATE_MAINT &&
		    reports_of_server(cluster, server).report == NULL)
			return true;
	}
	return false;
}

static bool unchecked_lacks_part(const struct cluster *cluster, const struct application *a)
{
	for (size_t i = 0; i < a->part_count; i++) {
		const struct application_node *part = &a->nodes[a->parts[i]];
		if (application_copy_mark(part->copy) == MARK_OK &&
		    datastore_list_find(cluster, a, part->node) == NULL)
			return true;
	}
	return cluster->datastore_list == NULL;
}

/* Finds the databases and brokers that run, and of which no host has a report. */
static void unchecked_find_unreported(const struct cluster *cluster, bool *parts)
{
	const bool reads_hosts = network_of(cluster)->host_count > 0;
	for (size_t i = 0; i < cluster->service_count && !parts[UNCHECKED_WRITES]; i++) {
		const struct cluster_service *s = &cluster->services[i];
		if (s->is_database ||
		    (!s->is_http && profile_has(s->profile, PROFILE_SINGLE_WRITER)))
			parts[UNCHECKED_WRITES] = unchecked_lacks_server(cluster, s);
	}
	for (size_t i = 0; i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		const size_t leaf = cluster_resource_first(cluster, a->resource);
		if (leaf == CLUSTER_NONE || !unchecked_lacks_part(cluster, a))
			continue;
		const struct profile *profile =
			profile_of_agent(cluster->resources[leaf].pcmk->agent);
		if (profile_has(profile, PROFILE_DATABASE) ||
		    (reads_hosts && profile_has(profile, PROFILE_SINGLE_WRITER)))
			parts[UNCHECKED_WRITES] = true;
		else if (reads_hosts && a->agent == AGENT_RABBITMQ)
			parts[UNCHECKED_RABBITMQ] = true;
	}
}

static void unchecked_find_datastores(const struct cluster *cluster, struct unchecked *found)
{
	unchecked_find_unreported(cluster, found->parts);
	REPORTS_FOREACH (datastore, cluster) {
		const bool is_read = datastore.report->access == DATASTORE_CHECKED;
		if (is_read && !datastore.report->is_undecided)
			continue;
		const bool is_broker = profile_of_name(datastore.report->profile) ==
				       profile_of_unit("rabbitmq-server");
		const enum unchecked_part part = is_broker ? UNCHECKED_RABBITMQ : UNCHECKED_WRITES;
		if (!found->parts[part] || is_read)
			found->has_reason[part] = !is_read;
		found->parts[part] = true;
	}
}

static bool unchecked_has_units(const struct network *network)
{
	for (size_t i = 0; i < network->host_count; i++) {
		for (enum facts_limit limit = 0; limit < FACTS_LIMIT_COUNT; limit++) {
			if (network->hosts[i].facts->reached[limit])
				return true;
		}
	}
	return network->unread_count > 0;
}

/* A status text can omit the attributes, and its abridged clones and bundles omit the agent. */
static bool unchecked_has_replication(const struct cluster *cluster)
{
	const struct pacemaker *p = cluster->pacemaker;
	if (p == NULL || !p->is_text)
		return false;
	for (size_t i = 0; cluster->cib == NULL && i < cluster->application_count; i++) {
		const struct application *a = &cluster->applications[i];
		/* DRBD marks outdated data with a constraint. */
		if (a->agent == AGENT_DRBD || (a->class == APPLICATION_UNKNOWN && !a->equals))
			return true;
	}
	for (size_t i = 0; i < p->resource_count; i++) {
		const enum pcmk_role role = p->resources[i].role;
		if (role != PCMK_ROLE_PROMOTED && role != PCMK_ROLE_UNPROMOTED)
			continue;
		if (pacemaker_omits(p, PCMK_OMITS_ATTRIBUTES) ||
		    (p->resources[i].agent == NULL &&
		     FIND_BY(cluster->applications, cluster->application_count, resource,
			     p->resources[i].id) == NULL) ||
		    p->resources[pcmk_unit(p, i)].kind == PCMK_BUNDLE)
			return true;
	}
	return false;
}

/* Whether an HAProxy has had TLS connections, and does not list its certificates. */
static bool unchecked_has_certificates(const struct snapshot *snapshot)
{
	const struct haproxy *haproxy;
	for (size_t i = 0; (haproxy = snapshot_haproxy(snapshot, &i)) != NULL; i++) {
		if (snapshot->sources[i].hides_certificates && haproxy->info != NULL &&
		    haproxy->info->numbers[HAP_PROCESS_CUMSSLCONNS] > 0)
			return true;
	}
	return false;
}

static bool unchecked_is_live(const struct snapshot *snapshot, enum section_kind kind)
{
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == kind && source->section != NULL)
			return source->is_live;
	}
	return false;
}

static bool unchecked_was_skipped(const struct problems *problems, enum problem_code code)
{
	return text_is_among(problems->skipped, problems->skipped_count, problem_code_name(code));
}

static bool unchecked_has_failover(const struct cluster *cluster)
{
	size_t members = 0;
	for (size_t i = 0; i < cluster->node_count; i++) {
		const struct pcmk_node *node = cluster->nodes[i].pcmk;
		members +=
			node != NULL && node->type == PCMK_NODE_MEMBER && node->online == TRI_TRUE;
	}
	return members > 1;
}

/* A follower's sources are not live, and it skips no rule. It gives a reason instead. */
static bool unchecked_lacks_losses(const struct cluster *cluster, const struct problems *problems)
{
	const struct losses *losses = &cluster->snapshot->losses;
	if (losses->state == LOSSES_PENDING || !unchecked_has_failover(cluster))
		return false;
	if (unchecked_is_live(cluster->snapshot, SECTION_PACEMAKER))
		return unchecked_was_skipped(problems, PROBLEM_NODE_LOSS_NOT_SURVIVED);
	return losses->state == LOSSES_NONE && losses->reason[0] != '\0';
}

/* Finds the rules that need no history, and were skipped although the cluster is live. */
static void unchecked_find_skipped(const struct cluster *cluster, const struct problems *problems,
				   bool *parts)
{
	const struct snapshot *snapshot = cluster->snapshot;
	parts[UNCHECKED_NODE_LOSS] = unchecked_lacks_losses(cluster, problems);
	if (unchecked_is_live(snapshot, SECTION_COROSYNC))
		parts[UNCHECKED_LINKS] = unchecked_was_skipped(problems, PROBLEM_LINK_DOWN);
	if (!unchecked_is_live(snapshot, SECTION_PACEMAKER))
		return;
	parts[UNCHECKED_FENCING_HISTORY] = unchecked_was_skipped(problems, PROBLEM_FENCING_FAILED);
	parts[UNCHECKED_VIEWS] =
		snapshot->view_rounds > 0 && unchecked_was_skipped(problems, PROBLEM_VIEWS_DIFFER);
}

struct unchecked unchecked_find(const struct cluster *cluster, const struct problems *problems)
{
	struct unchecked found = { .other_haproxies = 0 };
	if (cluster == NULL || cluster->snapshot == NULL)
		return found;
	found.parts[UNCHECKED_PACEMAKER] = cluster->pacemaker == NULL && cluster->corosync != NULL;
	found.parts[UNCHECKED_COROSYNC] = cluster->corosync == NULL && cluster->pacemaker != NULL;
	found.parts[UNCHECKED_FILESYSTEMS] = unchecked_has_mount(cluster->snapshot->mounts);
	found.parts[UNCHECKED_KEEPALIVED] = unchecked_has_vrrp_host(cluster);
	found.parts[UNCHECKED_HAPROXY_CONF] = unchecked_has_draft(cluster);
	found.parts[UNCHECKED_OPEN_REQUESTS] = problems != NULL && problems->has_open_requests;
	found.parts[UNCHECKED_DENIALS] = problems != NULL && problems->has_unclear_denials;
	found.parts[UNCHECKED_STANDBYS] = cluster->has_assumed_standbys;
	found.parts[UNCHECKED_CERTIFICATES] = unchecked_has_certificates(cluster->snapshot);
	found.parts[UNCHECKED_REPLICATION] = unchecked_has_replication(cluster);
	unchecked_find_datastores(cluster, &found);
	if (problems != NULL)
		unchecked_find_skipped(cluster, problems, found.parts);
	found.parts[UNCHECKED_UNITS] =
		cluster->snapshot->has_unwatched_hosts || unchecked_has_units(network_of(cluster));
	if (cluster->instance_count == 0) {
		found.parts[UNCHECKED_HAPROXY] = cluster->mentions_haproxy;
	} else {
		found.other_haproxies = unchecked_count_haproxies(cluster);
		found.parts[UNCHECKED_HAPROXY] = found.other_haproxies > 0;
		found.reads_idle = found.other_haproxies > 0 && unchecked_reads_idle(cluster);
	}
	if (unchecked_lacks_master(cluster))
		found.parts[UNCHECKED_HAPROXY] = found.reads_idle = true;
	return found;
}

size_t unchecked_keys(const struct cluster *cluster, const struct problems *problems,
		      const char *keys[static UNCHECKED_PART_COUNT])
{
	static const char *const all[UNCHECKED_PART_COUNT] = {
		"pacemaker",   "corosync",        "haproxy",       "filesystems",
		"keepalived",  "haproxy-conf",    "open-requests", "denials",
		"standbys",    "database-writes", "units",         "rabbitmq",
		"replication", "certificates",    "links",         "fencing-history",
		"node-views",  "node-loss"
	};
	const struct unchecked found = unchecked_find(cluster, problems);
	size_t count = 0;
	for (size_t part = 0; part < UNCHECKED_PART_COUNT; part++) {
		if (found.parts[part])
			keys[count++] = all[part];
	}
	return count;
}
