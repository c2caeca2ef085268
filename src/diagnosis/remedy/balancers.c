/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remedies for HAProxy's process and configuration, for keepalived, and for the VIPs in front of them. */

#include "base/find_text.h"
#include "base/host.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/remedy/finder.h"
#include "model/expired.h"
#include "model/haproxy.h"
#include "model/network/liveness.h"
#include "model/network/network.h"
#include "model/pacemaker.h"
#include "model/placement/placement.h"
#include "model/visibility.h"
/* Reloads one HAProxy, or with NULL each one that responds. */
static void balancers_put_reloads(struct remedy_finder *f, const char *instance)
{
	const struct network *network = network_of(f->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct snapshot_source *haproxy = network->hosts[i].haproxy;
		if (haproxy != NULL && visibility_is_current(haproxy) &&
		    same_or_any(instance, haproxy->instance))
			remedy_do(f, DO_HAPROXY_RELOAD, network->hosts[i].name);
	}
}

/* Returns whether something keeps stopping a daemon of a host. */
static bool balancers_put_interference(struct remedy_finder *f, const struct network_host *host,
				       enum network_program program)
{
	if ((program == EDIT_HAPROXY && f->cluster->balancer_count > 0) ||
	    !stops_recur(&host->facts->stops[program], f->now_ms))
		return false;
	remedy_put_interference(f, program == EDIT_HAPROXY ? "haproxy" : "keepalived", host->name);
	return true;
}

/* Brings back the HAProxy of a host on which it is stopped or hangs. */
static void balancers_put_haproxy_restart(struct remedy_finder *f, const struct network_host *host)
{
	const bool is_stopped = host->facts->haproxy == PROCESS_STOPPED;
	const bool is_managed = f->cluster->balancer_count > 0;
	balancers_put_interference(f, host, EDIT_HAPROXY);
	if (host->facts->haproxy_error != NULL && host->haproxy != NULL)
		remedy_put_config_fix(f, host->haproxy->instance, NULL);
	else if (host->facts->needs_nonlocal_bind)
		remedy_manual_step(
			f, MANUAL_FIX_FILE, "/etc/sysctl.conf", host->name,
			remedy_text(f, "set net.ipv4.ip_nonlocal_bind=1 on %s", host->name));
	else
		remedy_put_bind_permission(f, host);
	/* Pacemaker has a reason, and a problem that names it. */
	if (is_stopped && is_managed)
		return;
	struct remedy_step *step = remedy_do(f, DO_HAPROXY_RESTART, host->name);
	/* If Pacemaker cannot stop it, the node is fenced. */
	if (is_managed || network_may_preempt(f->cluster, host))
		step->risk = REMEDY_RISK_STOPS;
}

void remedy_for_source(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct snapshot_source *source =
		snapshot_source_find(c->snapshot, f->problem->about.name, 0);
	if (source == NULL || source->section_kind != SECTION_HAPROXY || f->problem->is_barred)
		return;
	const struct network_host *host = network_find_host(c, source->instance);
	if (network_is_haproxy_down(host))
		balancers_put_haproxy_restart(f, host);
	else if (host == NULL && source->host != NULL && f->problem->cause == PROBLEM_NO_CAUSE &&
		 liveness_of(c, host_name(source->host)).is_unreachable)
		remedy_put_silent_host(f, host_name(source->host));
}

void remedy_for_unreachable_cluster(struct remedy_finder *f)
{
	const struct network *network = network_of(f->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		if (network_is_haproxy_down(&network->hosts[i]))
			balancers_put_haproxy_restart(f, &network->hosts[i]);
	}
}

void remedy_for_down_haproxy(struct remedy_finder *f)
{
	const struct network_host *host = network_find_host(f->cluster, f->problem->about.name);
	if (host == NULL)
		return;
	balancers_put_haproxy_restart(f, host);
	remedy_put_vip_moves(f, host->node, REMEDY_RISK_STOPS);
	/* What has made it fail once can keep it from starting. */
	const struct network_facts *facts = host->facts;
	if (facts->haproxy_failure == NULL || facts->haproxy_error != NULL ||
	    facts->needs_nonlocal_bind || facts->denied_port != 0 || f->cluster->balancer_count > 0)
		return;
	remedy_manual_step(f, MANUAL_FIX_FILE, "haproxy", host->name,
			   remedy_text(f, "fix what makes HAProxy fail on %s", host->name));
	balancers_put_haproxy_restart(f, host);
}

/* A host reports on only one HAProxy, which its commands then mean. */
static bool balancers_has_other_haproxy(const struct cluster *c, const char *node)
{
	const struct network_host *host = network_host_of_node(c, map_get(&c->names, node));
	return host != NULL && host->haproxy != NULL;
}

void remedy_for_hung_haproxy(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const struct network_host *host = network_find_host(f->cluster, p->about.name);
	/* holter does not reach the host, and clients may. */
	if (f->advice.count > 0 && f->advice.items[0].kind != REMEDY_ACT)
		return;
	/* A move breaks all connections, and a busy HAProxy is late on its socket too. */
	if (host != NULL && host->facts->haproxy == PROCESS_RUNNING && host->haproxy != NULL &&
	    visibility_is_stale(host->haproxy)) {
		remedy_await(f, GOAL_PROBLEM_GONE, NULL,
			     "wait until HAProxy responds or the query times out");
		return;
	}
	remedy_put_vip_moves(f, map_get(&f->cluster->names, p->about.node), REMEDY_RISK_LOW);
	if (p->steps.count == 0)
		remedy_put_advice(f);
	else if (host != NULL)
		balancers_put_haproxy_restart(f, host);
	else if (!balancers_has_other_haproxy(f->cluster, p->about.node))
		remedy_do(f, DO_HAPROXY_RESTART, p->about.node)->risk = REMEDY_RISK_STOPS;
}

void remedy_for_invalid_config(struct remedy_finder *f)
{
	const char *instance = f->problem->about.name;
	const struct network_host *host = network_find_host(f->cluster, instance);
	if (host == NULL)
		return;
	remedy_put_inspections(f);
	remedy_put_config_fix(f, instance, NULL);
	if (network_is_haproxy_down(host))
		balancers_put_haproxy_restart(f, host);
	else
		balancers_put_reloads(f, instance);
}

/* A limit or rule of HAProxy's. The reload also ends one that was set at run time. */
void remedy_for_haproxy_setting(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	const struct snapshot_source *source =
		p->about.kind == ENTITY_SOURCE
			? snapshot_source_find(f->cluster->snapshot, p->about.name, 0)
			: NULL;
	if (p->over)
		return;
	remedy_put_inspections(f);
	const struct network_host *host =
		source == NULL ? NULL : network_find_host(f->cluster, source->instance);
	if (p->id == PROBLEM_HAPROXY_LIMITED && host != NULL && host->facts->sets_no_limit) {
		struct remedy_step *step = remedy_do(f, DO_HAPROXY_RELOAD, host->name);
		step->text = remedy_text(
			f, "reload HAProxy on %s, because the limit is not in haproxy.cfg",
			host->name);
		step->overrules = true;
	}
	remedy_put_config_fix(f, NULL, p->advice.then == NULL ? NULL : p->advice.then->text);
	balancers_put_reloads(f, source == NULL ? NULL : source->instance);
}

static bool balancers_has_expired(const struct snapshot_source *haproxy, const char *file)
{
	const struct section *section = haproxy->expired;
	return section != NULL && FIND_BY(section->data.expired->items,
					  section->data.expired->count, file, file) != NULL;
}

void remedy_for_expired_certificate(struct remedy_finder *f)
{
	const char *file = f->problem->about.name;
	bool needs_renewal = false;
	bool has_reload = false;
	for (size_t i = 0; i < f->cluster->snapshot->source_count; i++) {
		const struct snapshot_source *source = &f->cluster->snapshot->sources[i];
		if (!balancers_has_expired(source, file))
			continue;
		const struct network_host *host = network_find_host(f->cluster, source->instance);
		if (host == NULL ||
		    !text_is_among(host->facts->renewed.items, host->facts->renewed.count, file)) {
			needs_renewal = true;
			continue;
		}
		struct remedy_step *step = remedy_do(f, DO_HAPROXY_RELOAD, host->name);
		step->text = remedy_text(
			f, "reload HAProxy on %s, where the file is already renewed", host->name);
		has_reload = true;
	}
	if (needs_renewal || !has_reload)
		remedy_put_advice(f);
}

void remedy_for_missing_backend(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct entity *about = &f->problem->about;
	const size_t node = map_get(&c->names, about->node);
	if (f->advice.count > 0 && f->advice.items[0].kind == REMEDY_ACT)
		remedy_put(f, f->advice.items[0]);
	for (size_t i = 0; i < c->instance_count; i++) {
		if (c->instances[i].node != node)
			continue;
		remedy_put_config_fix(
			f, c->instances[i].name,
			remedy_text(f, "add %s to haproxy.cfg on %s", about->name, about->node));
		balancers_put_reloads(f, c->instances[i].name);
	}
}

/* A frontend that was shut down has released its port, and only a reload opens it again. */
void remedy_for_closed_frontend(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	if (remedy_advises_change(f))
		return;
	for (size_t i = 0; i < c->odd_proxy_count; i++) {
		const struct cluster_proxy *proxy = &c->proxies[c->odd_proxies[i]];
		if (proxy->row->type == HAP_FRONTEND && proxy->row->state == HAP_STATE_STOPPED &&
		    same_text(proxy->row->proxy, f->problem->about.name))
			balancers_put_reloads(f, proxy->instance);
	}
}

/* A failing script is usually right, so keepalived.conf is a suspect only after an edit. */
static void balancers_put_script_repair(struct remedy_finder *f, const struct network_host *host,
					const char *script)
{
	for (size_t i = 0; i < host->facts->edit_count; i++) {
		const struct network_edit *edit = &host->facts->edits[i];
		if (edit->program != EDIT_KEEPALIVED || (edit->was == NULL && edit->is == NULL))
			continue;
		remedy_repair(f, MANUAL_FIX_FILE, network_keepalived_conf(host), host->name,
			      "fix track script %s or what it checks on %s", script, host->name);
		return;
	}
	remedy_repair(f, MANUAL_OTHER, NULL, host->name,
		      "run track script %s on %s, and fix what makes it fail", script, host->name);
}

/* Repairs what keeps a host from taking or releasing a VIP of keepalived. */
static void balancers_put_member_repair(struct remedy_finder *f, const struct network_member *m)
{
	const struct network_host *host = m->host;
	const enum network_process keepalived = host->facts->keepalived;
	if (m->vrrp == NULL)
		return;
	const bool loses_haproxy = balancers_put_interference(f, host, EDIT_HAPROXY);
	balancers_put_interference(f, host, EDIT_KEEPALIVED);
	if (network_is_haproxy_down(host))
		balancers_put_haproxy_restart(f, host);
	const struct vrrp_instance *faulty = network_find_faulty(m);
	if (faulty->lacks_interface)
		remedy_repair(f, MANUAL_FIX_FILE, network_keepalived_conf(host), host->name,
			      "correct interface %s in %s on %s, or create it",
			      text_or(faulty->interface, "?"), network_keepalived_conf(host),
			      host->name);
	if (keepalived == PROCESS_STOPPED || keepalived == PROCESS_SUSPENDED ||
	    faulty->lacks_interface) {
		struct remedy_step *step = remedy_do(f, DO_KEEPALIVED_RESTART, host->name);
		const struct network_daemon *daemon = network_find_keepalived(host);
		step->unit = daemon == NULL ? NULL : daemon->unit;
		if (network_member_serves(m) || network_may_preempt(f->cluster, host))
			step->risk = REMEDY_RISK_STOPS;
	} else if (m->vrrp->state == VRRP_FAULT && faulty->fault_reason == VRRP_INTERFACE_DOWN) {
		remedy_repair(f, MANUAL_REPAIR_LINK, host->name, host->name, "bring up %s on %s",
			      text_or(faulty->interface, "the VRRP interface"), host->name);
	} else if (m->vrrp->state == VRRP_FAULT && !network_is_haproxy_down(host) &&
		   !loses_haproxy) {
		balancers_put_script_repair(f, host, text_or(faulty->script, "?"));
	}
}

/* Whether the holders of a VIP are configured so that they ignore each other's adverts. */
static bool balancers_holders_differ(const struct network_vip *vip)
{
	const struct vrrp_instance *first = NULL;
	for (size_t i = 0; i < vip->member_count; i++) {
		const struct vrrp_instance *vrrp = vip->members[i].vrrp;
		if (vrrp == NULL || !vip->members[i].holds)
			continue;
		if (first == NULL)
			first = vrrp;
		if (vrrp->router_id != first->router_id ||
		    vrrp->fault_reason == VRRP_WRONG_PASSWORD ||
		    vrrp->password_digest != first->password_digest)
			return true;
	}
	return false;
}

static void balancers_put_vrrp_repair(struct remedy_finder *f, const struct network_vip *vip)
{
	const struct problem *p = f->problem;
	const size_t count = p->steps.count;
	/* The holders first, since clients are with them. */
	for (size_t i = 0; i < 2 * vip->member_count; i++) {
		const struct network_member *m = &vip->members[i % vip->member_count];
		if (m->holds == (i < vip->member_count) &&
		    (p->id != PROBLEM_VRRP_FAULT || same_text(m->host->name, p->node)))
			balancers_put_member_repair(f, m);
	}
	if (p->steps.count > count || p->id != PROBLEM_VIP_SHARED)
		return;
	if (balancers_holders_differ(vip)) {
		remedy_repair(f, MANUAL_FIX_FILE, network_keepalived_conf(vip->members[0].host),
			      NULL,
			      "make virtual_router_id and auth_pass the same on all "
			      "hosts, and reload keepalived");
		return;
	}
	remedy_put_inspections(f);
	remedy_repair(f, MANUAL_UNBLOCK, vip->address, NULL,
		      "allow IP protocol 112 (VRRP) between the hosts");
}

/* A probe finds the second copy, and Pacemaker then restarts the VIP on one node. */
static void balancers_put_stray_removal(struct remedy_finder *f, const struct network_vip *vip)
{
	const struct cluster_vip *own = &f->cluster->vips[vip->vip];
	for (size_t i = 0; i < vip->member_count; i++) {
		const struct network_host *host = vip->members[i].host;
		if (!vip->members[i].holds || host->node == own->node)
			continue;
		if (host->node != CLUSTER_NONE)
			remedy_do(f, DO_REFRESH, own->id, host->name)->risk = REMEDY_RISK_STOPS;
		const char *text = remedy_text(f, "remove %s from %s", vip->address, host->name);
		remedy_put(f, REMEDY_RUN(f->arena, REMEDY_RISK_STOPS, host->name, text, "ip",
					 "address", "flush", "to", vip->address));
	}
}

/* HAProxy listens on an address that no resource has. If only one VIP of HAProxy's has no frontend, that one is meant. */
static void balancers_put_address_fix(struct remedy_finder *f, const struct network_vip *unowned)
{
	const struct cluster *c = f->cluster;
	const struct cluster_vip *only = NULL;
	for (size_t i = 0; i < c->vip_count; i++) {
		const struct network_vip *known = network_find_vip(c, c->vips[i].address);
		if (known == NULL || known->frontends.count > 0 ||
		    !placement_leads_to_haproxy(c, &c->vips[i]))
			continue;
		if (only != NULL)
			return;
		only = &c->vips[i];
	}
	if (only == NULL)
		return;
	remedy_do(f, DO_SET_PARAMETER, only->id, "ip", unowned->address)->text =
		remedy_text(f, "change the address of %s from %s to %s", only->id, only->address,
			    unowned->address);
	remedy_put_config_fix(f, NULL, "fix the bind lines in haproxy.cfg");
}

static const struct network_vip *balancers_find_vip(const struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct entity *about = &f->problem->about;
	const struct cluster_vip *own = about->kind == ENTITY_RESOURCE
						? FIND_BY(c->vips, c->vip_count, id, about->name)
						: NULL;
	return network_find_vip(c, own == NULL ? about->name : own->address);
}

void remedy_for_repeated_stops(struct remedy_finder *f)
{
	const struct problem *p = f->problem;
	if (p->about.kind == ENTITY_HAPROXY) {
		const struct network_host *host = network_find_host(f->cluster, p->about.name);
		if (network_is_haproxy_down(host))
			balancers_put_haproxy_restart(f, host);
		else if (host != NULL)
			balancers_put_interference(f, host, EDIT_HAPROXY);
		return;
	}
	const struct network_vip *vip = balancers_find_vip(f);
	for (size_t i = 0; vip != NULL && i < vip->member_count; i++) {
		if (same_text(vip->members[i].host->name, p->node))
			balancers_put_member_repair(f, &vip->members[i]);
	}
}

void remedy_for_vip(struct remedy_finder *f)
{
	const struct network_vip *vip = balancers_find_vip(f);
	if (vip == NULL)
		return;
	if (vip->keepalived) {
		balancers_put_vrrp_repair(f, vip);
	} else if (vip->vip == CLUSTER_NONE) {
		balancers_put_address_fix(f, vip);
	} else if (vip->holding == HOLDING_SEVERAL) {
		balancers_put_stray_removal(f, vip);
	} else {
		const struct cluster_vip *own = &f->cluster->vips[vip->vip];
		if (own->resource != CLUSTER_NONE && remedy_put_maintenance_end(f, own->resource))
			remedy_do(f, DO_REFRESH, own->id);
	}
}

void remedy_for_vip_without_haproxy(struct remedy_finder *f)
{
	const struct cluster *c = f->cluster;
	const struct cluster_vip *vip = FIND_BY(c->vips, c->vip_count, id, f->problem->about.name);
	if (vip == NULL ||
	    (c->balancer_count > 0 && placement_role(c, pcmk_unit(c->pacemaker, c->balancers[0]),
						     NULL) == PCMK_ROLE_STOPPED))
		return;
	/* An HAProxy that only lacks a bind line is serving the node's other VIPs. */
	const struct network_host *host = network_host_of_node(c, vip->node);
	if (host == NULL || host->facts->haproxy != PROCESS_RUNNING)
		remedy_put_vip_moves(f, vip->node, REMEDY_RISK_LOW);
	remedy_put_advice(f);
}
