/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gathers evidence that an unreachable host is still alive, from corosync, VRRP, ssh and
 * HAProxy. */

#include "model/network/liveness.h"

#include <string.h>
#include <sys/param.h>

#include "base/host.h"
#include "base/same.h"
#include "base/ssh_error.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/corosync.h"
#include "model/haproxy.h"
#include "model/network/network.h"
#include "model/pacemaker.h"
#include "model/snapshot.h"
#include "model/tri.h"
#include "model/visibility.h"

struct liveness_search {
	const struct cluster *cluster;
	const char *name;
	const struct cluster_node *node; /* or NULL */
	enum liveness_witness witness;
	bool has_failed; /* a query over ssh */
	int64_t silent_since_ms; /* its last heartbeat, if they have stopped; else 0 */
};

static bool liveness_is_node(const struct cluster_node *node, const char *host)
{
	return host_is_same(node->name, host) ||
	       text_is_among(node->addresses, node->address_count, host);
}

static const struct cluster_node *liveness_find_node(const struct cluster *c, const char *host)
{
	const struct cluster_node *node = cluster_node_find(c, host);
	for (size_t i = 0; node == NULL && i < c->node_count; i++) {
		if (liveness_is_node(&c->nodes[i], host))
			node = &c->nodes[i];
	}
	return node;
}

/* Whether a name, address or ssh destination is the host's. NULL is not. */
static bool liveness_matches(const struct liveness_search *s, const char *other)
{
	return other != NULL && (host_is_same(host_name(other), s->name) ||
				 (s->node != NULL && liveness_is_node(s->node, host_name(other))));
}

static void liveness_add(struct liveness_search *s, enum liveness_witness witness)
{
	s->witness = MAX(s->witness, witness);
}

/* A failed source keeps its last data, which proves nothing about the present. */
static bool liveness_is_outdated(const struct cluster *c, enum section_kind kind,
				 const char *instance)
{
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		if (source->section_kind == kind && same_or_none(source->instance, instance))
			return visibility_has_failed(source);
	}
	return false;
}

/* A recording has the name of a HAProxy and OpenSSH's error, but not the host. */
static const char *liveness_source_host(const struct snapshot_source *source)
{
	if (source->host == NULL && strstr(source->status.reason, "ssh: connect to host ") != NULL)
		return source->instance;
	return source->host;
}

static void liveness_check_heartbeat(struct liveness_search *s)
{
	const struct snapshot *snapshot = s->cluster->snapshot;
	for (size_t i = 0; i < snapshot->network_count; i++) {
		const struct snapshot_source *report = &snapshot->network[i];
		if (report->section != NULL && report->section->data.network->is_silent &&
		    liveness_matches(s, report->host))
			s->silent_since_ms = report->status.confirmed_ms;
	}
}

static void liveness_check_ssh(struct liveness_search *s, const struct snapshot_source *sources,
			       size_t count, enum liveness_witness success)
{
	for (size_t i = 0; i < count; i++) {
		const struct snapshot_source *source = &sources[i];
		const struct fetch_status *status = &source->status;
		if (!liveness_matches(s, liveness_source_host(source)))
			continue;
		const bool is_outdated = success == WITNESS_REPORT && s->has_failed &&
					 s->silent_since_ms > 0 &&
					 status->confirmed_ms <= s->silent_since_ms;
		if (visibility_is_current(source) && !is_outdated)
			liveness_add(s, success);
		if (!visibility_has_failed(source) || snapshot_failed_here(status))
			continue;
		s->has_failed = true;
		/* These fail over, so their error may be another host's. */
		if (source->section_kind == SECTION_PACEMAKER ||
		    source->section_kind == SECTION_COROSYNC)
			continue;
		if (snapshot_was_denied(status) || status->failure == FAILURE_MAYBE_DENIED)
			liveness_add(s, WITNESS_REPORT);
		else if (ssh_error_classify(status->reason) == SSH_ERROR_REFUSAL)
			liveness_add(s, WITNESS_SSH_REFUSAL);
	}
}

static void liveness_check_membership(struct liveness_search *s)
{
	const struct coro_node *coro = s->node->coro;
	const struct pcmk_node *pcmk = s->node->pcmk;
	if (coro != NULL && coro->member != TRI_UNKNOWN &&
	    !liveness_is_outdated(s->cluster, SECTION_COROSYNC, NULL)) {
		if (coro->member == TRI_TRUE)
			liveness_add(s, WITNESS_COROSYNC);
		return;
	}
	if (pacemaker_node_is_working(pcmk) &&
	    !liveness_is_outdated(s->cluster, SECTION_PACEMAKER, NULL))
		liveness_add(s, WITNESS_PACEMAKER);
}

/* The kernel of a hung host still accepts and refuses connections, so that counts only if no check
 * is timing out above TCP. */
static void liveness_check_servers(struct liveness_search *s)
{
	bool kernel_responds = false;
	bool hangs = false;
	for (size_t i = 0; i < s->node->server_count; i++) {
		const struct cluster_proxy *server = &s->cluster->proxies[s->node->servers[i]];
		const char *check = server->row->texts[HAP_CHECK_STATUS];
		const char *result = text_or(server->row->texts[HAP_LAST_CHK], "");
		/* Maintenance stops the checks, and their last result stays. */
		if (server->row->state == HAP_STATE_MAINT ||
		    liveness_is_outdated(s->cluster, SECTION_HAPROXY, server->instance))
			continue;
		if (text_is_choice("L6OK|L7OK|L7OKC|L7STS", check)) {
			liveness_add(s, WITNESS_HEALTH_CHECK);
			return;
		}
		hangs = hangs || text_is_choice("L6TOUT|L7TOUT", check);
		kernel_responds = kernel_responds || text_is_choice("L4OK|L6RSP|L7RSP", check) ||
				  strstr(result, "Connection refused") != NULL;
	}
	if (kernel_responds && !hangs)
		liveness_add(s, WITNESS_HEALTH_CHECK);
}

/* Whether the host is the only load balancer that has not reported its addresses. */
static bool liveness_is_missing_balancer(const struct liveness_search *s)
{
	const struct snapshot *snapshot = s->cluster->snapshot;
	bool is_missing = false;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind != SECTION_HAPROXY || !visibility_expects_data(source) ||
		    network_find_host(s->cluster, source->instance) != NULL)
			continue;
		if (!liveness_matches(s, source->host))
			return false;
		is_missing = true;
	}
	return is_missing;
}

static void liveness_check_vrrp(struct liveness_search *s)
{
	const struct network *network = network_of(s->cluster);
	bool has_advertiser = false;
	for (size_t i = 0; i < network->vip_count; i++) {
		if (network->vips[i].holding != HOLDING_ELSEWHERE)
			continue;
		has_advertiser = true;
		if (liveness_matches(s, network->vips[i].advertiser))
			liveness_add(s, WITNESS_VRRP);
	}
	if (has_advertiser && liveness_is_missing_balancer(s))
		liveness_add(s, WITNESS_VRRP);
}

struct liveness liveness_of(const struct cluster *cluster, const char *host)
{
	const struct snapshot *snapshot = cluster->snapshot;
	struct liveness_search s = { .cluster = cluster,
				     .name = host,
				     .node = liveness_find_node(cluster, host) };
	liveness_check_heartbeat(&s);
	liveness_check_ssh(&s, snapshot->sources, snapshot->source_count, WITNESS_SSH);
	liveness_check_ssh(&s, snapshot->opinions, snapshot->opinion_count, WITNESS_SSH);
	liveness_check_ssh(&s, snapshot->services, snapshot->service_count, WITNESS_REPORT);
	const bool is_unreachable =
		s.has_failed && s.witness < WITNESS_REPORT && !snapshot_cannot_poll(snapshot);
	if (s.node != NULL)
		liveness_check_membership(&s);
	if (s.node != NULL && s.witness == WITNESS_NONE)
		liveness_check_servers(&s);
	if (s.witness == WITNESS_NONE)
		liveness_check_vrrp(&s);
	return (struct liveness){ .witness = s.witness,
				  .is_unreachable = is_unreachable,
				  .has_fallen_silent = is_unreachable && s.silent_since_ms > 0 };
}

bool liveness_is_heard(const struct cluster *cluster, const char *host)
{
	return liveness_of(cluster, host).witness != WITNESS_NONE;
}

bool liveness_is_certain(enum liveness_witness witness)
{
	return witness >= WITNESS_SSH;
}

const char *liveness_text(enum liveness_witness witness)
{
	static const char *const texts[] = {
		[WITNESS_NONE] = "no source hears it",
		[WITNESS_VRRP] = "a peer is receiving VRRP adverts",
		[WITNESS_HEALTH_CHECK] = "it responds to HAProxy's health checks",
		[WITNESS_SSH_REFUSAL] = "ssh to it is refused",
		[WITNESS_REPORT] = "it responded to the last query over ssh",
		[WITNESS_SSH] = "it responds to ssh",
		[WITNESS_PACEMAKER] = "Pacemaker reports it as online",
		[WITNESS_COROSYNC] = "corosync reports it as a member",
	};
	return texts[witness];
}
