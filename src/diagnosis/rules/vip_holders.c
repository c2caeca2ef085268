/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rules on the reports of hosts and probes (model/network/network.h): which host holds a VIP, which
 * could take it over, which units have died, and what clients get. */

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/scheme.h"
#include "base/text.h"
#include "diagnosis/path/graph.h"
#include "diagnosis/rules/context.h"
#include "diagnosis/rules/hops.h"
#include "diagnosis/rules/list.h"
#include "diagnosis/rules/resource_facts.h"
#include "diagnosis/rules/vip.h"
#include "diagnosis/wording/sentence.h"
#include "model/inventory/dead.h"
#include "model/inventory/links.h"
#include "model/inventory/vips.h"
#include "model/network/network.h"
#include "model/statement.h"
#include "model/tool.h"
#include "model/units/log_step.h"
#include "model/units/stateful.h"

/* Hosts report each second, so that a VIP that moves seems to be on two hosts or none for that long. */
#define MOVE_MS 2000

/* Pacemaker's status may be older than the report of a node. */
#define PACEMAKER_MOVE_MS 3000

#define NAMED_MAX 3

static const struct remedy_step *vip_holders_log_step(struct rule_context *ctx,
						      const struct network_host *host)
{
	const struct log_search search = { .form = LOG_JOURNAL,
					   .units = LOG_SEARCH_ONE(network_keepalived_unit(host)),
					   .lines = 30 };
	return log_step_advise(ctx->arena, host->login, &search);
}

/* "lb1: holds it, keepalived MASTER priority=101; lb2: keepalived FAULT priority=100" */
static const char *vip_holders_evidence(struct rule_context *ctx, const struct network_vip *vip)
{
	const char *text = "";
	for (size_t i = 0; i < vip->member_count; i++) {
		const struct network_member *m = &vip->members[i];
		text = rules_words(ctx, text, i == 0 ? "" : "; ", m->host->name,
				   m->holds ? ": has the address" : ": does not have the address");
		if (m->vrrp != NULL && m->host->facts->keepalived == PROCESS_STOPPED)
			text = rules_words(ctx, text, ", keepalived stopped");
		else if (m->vrrp != NULL)
			text = rules_text(ctx, "%s, %s state=%s priority=%" PRId64, text,
					  m->vrrp->name, facts_state_name(m->vrrp->state),
					  m->vrrp->priority);
	}
	if (vip->advertiser != NULL)
		return rules_words(ctx, text, "; VRRP adverts from ", vip->advertiser);
	return vip->member_count > 0 ? text : "ip address: not on any monitored node";
}

static struct problem *vip_holders_add(struct rule_context *ctx, const struct network_vip *vip,
				       const char *subject)
{
	struct entity about = { .kind = ENTITY_VIP, .name = vip->address };
	if (vip->vip != CLUSTER_NONE)
		about = (struct entity){ .kind = ENTITY_RESOURCE,
					 .name = ctx->cluster->vips[vip->vip].id };
	struct problem *p = rules_add_about(ctx, subject, about);
	if (p == NULL)
		return NULL;
	p->statement = (struct statement){ .kind = "VIP", .name = vip->address, .verb = VERB_IS };
	p->evidence = vip_holders_evidence(ctx, vip);
	hops_attach(ctx, p, hops_get(ctx, HOP_VIP, subject));
	for (size_t i = 0; i < vip->frontends.count; i++)
		rules_concern(ctx, p, ENTITY_FRONTEND, vip->frontends.items[i]);
	return p;
}

/* Why a host cannot take a VIP over. The state is NULL if it can, as far as is known. */
static struct statement vip_holders_why_unable(struct rule_context *ctx,
					       const struct network_member *m)
{
	struct statement statement = { .name = "keepalived",
				       .verb = VERB_IS,
				       .location = m->host->name };
	if (m->vrrp == NULL)
		return statement;
	const struct vrrp_instance *faulty = network_find_faulty(m);
	if (faulty->lacks_interface) {
		statement.name = rules_words(ctx, "keepalived's interface ",
					     text_or(faulty->interface, "?"));
		statement.verb = VERB_DOES_NOT;
		statement.state = "exist";
	} else if (m->host->facts->keepalived == PROCESS_STOPPED) {
		statement.state = "not running";
	} else if (m->host->facts->keepalived == PROCESS_SUSPENDED) {
		statement.state = "suspended";
	} else if (m->vrrp->state == VRRP_FAULT) {
		statement.state = "in FAULT";
		if (network_is_haproxy_down(m->host))
			statement.reason = "HAProxy is down";
		else if (faulty->fault_reason == VRRP_SCRIPT_FAILED)
			statement.reason = rules_words(ctx, "script ", text_or(faulty->script, "?"),
						       " failed");
		else if (faulty->fault_reason == VRRP_INTERFACE_DOWN)
			statement.reason = rules_words(
				ctx, text_or(faulty->interface, "its interface"), " is down");
	}
	return statement;
}

/* The same for all hosts, with one sentence for those that have the same trouble; or NULL. */
static const char *vip_holders_why_none(struct rule_context *ctx, const struct network_vip *vip)
{
	struct statement *all = arena_array(ctx->scratch, vip->member_count, sizeof(*all));
	const struct statement **alike =
		arena_array(ctx->scratch, vip->member_count, sizeof(const struct statement *));
	const char *text = NULL;
	for (size_t i = 0; i < vip->member_count; i++)
		all[i] = vip_holders_why_unable(ctx, &vip->members[i]);
	for (size_t i = 0, end; i < vip->member_count; i = end) {
		size_t count = 0;
		for (end = i;
		     end < vip->member_count && same_or_none(all[end].state, all[i].state) &&
		     same_text(all[end].name, all[i].name) &&
		     same_or_none(all[end].reason, all[i].reason);
		     end++)
			alike[count++] = &all[end];
		if (all[i].state == NULL)
			continue;
		const struct statement statement =
			sentence_merge(alike, count, ALIKE_BUT_FOR_LOCATION, ctx->scratch);
		const char *one = sentence_whole(&statement, ctx->arena);
		text = text == NULL ? one : rules_words(ctx, text, "; ", one);
	}
	return text;
}

static const struct remedy_step *vip_holders_repair(struct rule_context *ctx,
						    const struct network_host *host)
{
	if (host->facts->keepalived == PROCESS_STOPPED ||
	    host->facts->keepalived == PROCESS_SUSPENDED)
		return rules_run(ctx, REMEDY_RISK_STOPS, host->login, "systemctl", "restart",
				 network_keepalived_unit(host));
	if (network_is_haproxy_down(host))
		return rules_run(ctx, REMEDY_RISK_STOPS, host->login, "systemctl", "restart",
				 facts_haproxy_unit(host->facts));
	return vip_holders_log_step(ctx, host);
}

/* A key for vip_share_fault(): a dead keepalived, a script or an interface affects many VIPs. */
static const char *vip_holders_fault_key(struct rule_context *ctx, const struct network_member *m)
{
	const char *part = "";
	if (m->vrrp != NULL && m->host->facts->keepalived == PROCESS_RUNNING) {
		const struct vrrp_instance *faulty = network_find_faulty(m);
		part = faulty->fault_reason == VRRP_INTERFACE_DOWN ? faulty->interface : faulty->script;
		part = text_or(part, text_or(faulty->group, faulty->name));
	}
	return rules_words(ctx, "keepalived@", m->host->name, "/", part, "\n");
}

/* A keepalived in FAULT may be waiting for its HAProxy. */
static void vip_holders_relate(struct rule_context *ctx, uint32_t hop,
			       const struct network_member *m)
{
	hops_relate(ctx, hop, ON_NODE, HOP_NODE, m->host->name);
	if (m->vrrp != NULL && m->vrrp->state == VRRP_FAULT && m->host->haproxy != NULL &&
	    m->host->facts->keepalived == PROCESS_RUNNING)
		hops_relate(ctx, hop, NEEDS, HOP_HAPROXY, m->host->haproxy->instance);
}

/* The resource of a VIP that Pacemaker reports as started and is not working on; else NULL. */
static const struct cluster_resource *vip_holders_started(const struct rule_context *ctx,
							  const struct network_vip *vip)
{
	const struct cluster_vip *own = &ctx->cluster->vips[vip->vip];
	if (!ctx->pacemaker_now || own->node == CLUSTER_NONE || ctx->cluster->under_way > 0)
		return NULL;
	const struct cluster_resource *resource = &ctx->cluster->resources[own->resource];
	return resource->pcmk->failed == TRI_TRUE ? NULL : resource;
}

static void vip_holders_add_vanished(struct rule_context *ctx, const struct network_vip *vip)
{
	const struct cluster_resource *resource = vip_holders_started(ctx, vip);
	if (resource == NULL || !rules_settles(ctx, vip->address, PACEMAKER_MOVE_MS))
		return;
	struct problem *p = vip_holders_add(ctx, vip, vip->address);
	if (p == NULL)
		return;
	const struct cluster_vip *own = &ctx->cluster->vips[vip->vip];
	grade_by_hop(p, ctx->path, hops_lookup(ctx, HOP_VIP, vip->address));
	p->statement.state = "missing";
	p->statement.location = p->node = ctx->cluster->nodes[own->node].name;
	p->statement.why = rules_words(ctx, "Pacemaker reports ", own->id, " as started",
				       resource->unwatched ? " but is not monitoring it" : "");
	p->advice.first = rules_refresh(ctx, own->id, NULL);
	if (resource->unwatched)
		p->advice.then = rules_manual_step(
			ctx, "Pacemaker restores it only after the maintenance has ended");
}

static void vip_holders_add_abandoned(struct rule_context *ctx, const struct network_vip *vip)
{
	struct problem *p = vip_holders_add(ctx, vip, vip->address);
	if (p == NULL)
		return;
	grade_by_hop(p, ctx->path, p->hop);
	p->statement.state = "not on any host";
	if (!vip->keepalived) {
		p->statement.why =
			rules_words(ctx, "HAProxy listens on it for ",
				    statement_list_names(&vip->frontends, NAMED_MAX, ctx->arena),
				    ", but no resource has this address");
		p->advice.then = rules_manual_step(
			ctx, "compare the VIP resources' ip parameter with the bind lines in "
			     "haproxy.cfg");
		return;
	}
	p->statement.why = vip_holders_why_none(ctx, vip);
	for (size_t i = 0; i < vip->member_count && p->advice.first == NULL; i++) {
		if (vip_holders_why_unable(ctx, &vip->members[i]).state != NULL)
			p->advice.first = vip_holders_repair(ctx, vip->members[i].host);
	}
	if (p->advice.first == NULL)
		p->advice.first = vip_holders_log_step(ctx, vip->members[0].host);
	const char *faults = "";
	for (size_t i = 0; i < vip->member_count; i++) {
		vip_holders_relate(ctx, p->hop, &vip->members[i]);
		faults = rules_words(ctx, faults, vip_holders_fault_key(ctx, &vip->members[i]));
	}
	vip_share_fault(ctx, p, faults);
}

static void vip_holders_add_draft(struct rule_context *ctx, const struct network_vip *vip)
{
	struct problem *p = vip_holders_add(ctx, vip, vip->address);
	if (p == NULL)
		return;
	grade_set_basis(p, vip->basis);
	p->kind = PROBLEM_DOUBT;
	p->statement.state = "not on any host";
	p->statement.why =
		"keepalived has probably not been reloaded since keepalived.conf changed";
	p->advice.first = rules_manual_step(ctx, "if the change is ready, reload keepalived");
}

void rule_vip_unheld(struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		if (vip->basis == BASIS_INFERRED && rules_settles(ctx, vip->address, MOVE_MS))
			vip_holders_add_draft(ctx, vip);
		if (vip->holding != HOLDING_NONE)
			continue;
		if (vip->vip != CLUSTER_NONE)
			vip_holders_add_vanished(ctx, vip);
		else if (rules_settles(ctx, vip->address, MOVE_MS))
			vip_holders_add_abandoned(ctx, vip);
	}
}

/* Why one holder does not give way to another; NULL: unknown. */
static const char *vip_holders_why_both(struct rule_context *ctx, const struct network_member *m,
					const struct network_member *other)
{
	if (m->vrrp == NULL)
		return rules_words(ctx, "keepalived does not manage it on ", m->host->name);
	if (m->host->facts->keepalived == PROCESS_STOPPED)
		return rules_words(ctx, "keepalived exited on ", m->host->name,
				   " without removing it");
	if (m->host->facts->keepalived == PROCESS_SUSPENDED)
		return rules_words(ctx, "keepalived is suspended on ", m->host->name);
	if (other->vrrp == NULL || other->host->facts->keepalived != PROCESS_RUNNING)
		return NULL;
	if (m->vrrp->router_id != other->vrrp->router_id)
		return rules_text(ctx, "virtual_router_id differs (%" PRId64 " and %" PRId64 ")",
				  m->vrrp->router_id, other->vrrp->router_id);
	if (m->vrrp->password_digest != other->vrrp->password_digest ||
	    m->vrrp->fault_reason == VRRP_WRONG_PASSWORD)
		return "their VRRP passwords differ";
	if (m->vrrp->state == VRRP_BACKUP || m->vrrp->state == VRRP_FAULT)
		return rules_words(ctx, "keepalived is not the master on ", m->host->name);
	return NULL;
}

static void vip_holders_explain_shared(struct rule_context *ctx, const struct network_vip *vip,
				       const struct network_member *const holders[2],
				       struct problem *p)
{
	for (size_t i = 0; vip->keepalived && i < 2; i++) {
		p->statement.why = vip_holders_why_both(ctx, holders[i], holders[1 - i]);
		p->advice.first = vip_holders_repair(ctx, holders[i]->host);
		if (p->statement.why != NULL) {
			vip_share_fault(ctx, p, vip_holders_fault_key(ctx, holders[i]));
			return;
		}
	}
	if (vip->keepalived) {
		p->statement.why = "each is master, so VRRP adverts are probably blocked";
		p->advice.then = rules_manual_step(
			ctx, "check that the firewalls allow IP protocol 112 between them");
		return;
	}
	size_t node = ctx->cluster->vips[vip->vip].node;
	const struct network_host *stray = holders[holders[0]->host->node == node]->host;
	p->statement.why = rules_words(ctx, "Pacemaker does not run it on ", stray->name);
	p->advice.first =
		rules_look_on(ctx, stray->login, "ip", "address", "show", "to", vip->address);
	p->advice.then = rules_if(ctx, "remove it there",
				  rules_run(ctx, REMEDY_RISK_STOPS, stray->login, "ip", "address",
					    "flush", "to", vip->address));
}

static void vip_holders_add_shared(struct rule_context *ctx, const struct network_vip *vip)
{
	const struct network_member *holders[2] = { NULL };
	const char **names = arena_array(ctx->arena, vip->member_count + 1, sizeof(*names));
	size_t count = 0;
	for (size_t i = 0; i < vip->member_count; i++) {
		if (!vip->members[i].holds)
			continue;
		holders[count > 0] = &vip->members[i];
		names[count++] = vip->members[i].host->name;
	}
	struct problem *p = holders[0] == NULL ? NULL : vip_holders_add(ctx, vip, vip->address);
	if (p == NULL)
		return;
	if (holders[1] == NULL)
		holders[1] = holders[0];
	if (vip->advertiser != NULL)
		names[count++] = vip->advertiser;
	p->statement.state = "active";
	p->statement.location = names[0];
	p->statement.also_on = (struct names){ names + 1, count - 1 };
	for (size_t i = 0; i < count; i++)
		rules_concern(ctx, p, ENTITY_NODE, names[i]);
	vip_holders_explain_shared(ctx, vip, holders, p);
}

void rule_vip_shared(struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		if (vip->holding != HOLDING_SEVERAL ||
		    (!vip->keepalived && vip_holders_started(ctx, vip) == NULL))
			continue;
		if (rules_settles(ctx, vip->address, vip->keepalived ? MOVE_MS : PACEMAKER_MOVE_MS))
			vip_holders_add_shared(ctx, vip);
	}
}

static void vip_holders_add_haproxy_down(struct rule_context *ctx, const struct network_vip *vip,
					 const struct network_member *m)
{
	const struct network_host *host = m->host;
	const char *instance = host->haproxy == NULL ? host->name : host->haproxy->instance;
	const bool is_stopped = host->facts->haproxy == PROCESS_STOPPED;
	struct problem *p = rules_add_balancer(ctx, instance);
	if (p == NULL)
		return;
	p->node = host->name;
	p->statement = (struct statement){ .name = "HAProxy",
					   .verb = VERB_IS_NOT,
					   .state = is_stopped ? "running" : "responding",
					   .reason = network_haproxy_reason(host),
					   .location = host->name };
	p->evidence = vip_holders_evidence(ctx, vip);
	p->advice.first = rules_run(ctx, REMEDY_RISK_STOPS, host->login, "systemctl", "restart",
				    facts_haproxy_unit(host->facts));
	rules_concern(ctx, p, ENTITY_VIP, vip->address);
	if (m->holds) {
		grade_by_hop(p, ctx->path, p->hop);
		p->statement.is_effect = true;
		p->statement.why = rules_words(ctx, "it holds VIP ", vip->address);
		p->statement.then = vip_why_stays(ctx, vip);
		hops_attach_holder(ctx, p, host->node);
		if (vip->keepalived)
			p->advice.then =
				rules_if(ctx, "or move the VIP away with",
					 rules_run(ctx, REMEDY_RISK_STOPS, host->login, "systemctl",
						   "stop", network_keepalived_unit(host)));
	} else {
		p->kind = PROBLEM_RISK;
	}
}

/* Without haproxy.cfg, the service path assumes so if any HAProxy has responded. */
static bool vip_holders_leads_to_haproxy(const struct rule_context *ctx,
					 const struct network_vip *vip)
{
	if (vips_has(ctx->cluster, vip->address, VIP_BOUND | VIP_COVERED))
		return vips_leads_to_haproxy(ctx->cluster, vip->address);
	if (vip->keepalived && vip->frontends.count > 0)
		return true;
	if (ctx->cluster->service_count == 0)
		return false;
	VEC_FOREACH (const struct path_entry, entry, &ctx->path->entries) {
		if (same_text(path_hop(ctx->path, entry->vip)->name, vip->address))
			return true;
	}
	return false;
}

/* Behind a VIP of Pacemaker, other rules report an HAProxy that hangs or is a resource. */
static bool vip_holders_lacks_haproxy(const struct cluster *c, const struct network_vip *vip,
				      const struct network_host *host)
{
	return network_is_haproxy_down(host) &&
	       (vip->keepalived ||
		(c->balancer_count == 0 && host->facts->haproxy == PROCESS_STOPPED));
}

/* A host has one problem. The first pass is for those that hold a VIP. */
void rule_haproxy_down(struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; i < 2 * network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i % network->vip_count];
		for (size_t k = 0; k < vip->member_count; k++) {
			const struct network_member *m = &vip->members[k];
			if (m->holds == (i < network->vip_count) &&
			    vip_holders_lacks_haproxy(ctx->cluster, vip, m->host) &&
			    vip_holders_leads_to_haproxy(ctx, vip))
				vip_holders_add_haproxy_down(ctx, vip, m);
		}
	}
}

void rule_vrrp_fault(struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; i < network->vip_count; i++) {
		const struct network_vip *vip = &network->vips[i];
		if (vip->holding == HOLDING_NONE || vip->holding == HOLDING_SEVERAL)
			continue;
		for (size_t k = 0; k < vip->member_count; k++) {
			const struct network_member *m = &vip->members[k];
			const struct statement unable = vip_holders_why_unable(ctx, m);
			const char *why =
				unable.state == NULL ? NULL : sentence_whole(&unable, ctx->arena);
			const char *subject = rules_words(ctx, vip->address, "@", m->host->name);
			struct problem *p = why == NULL ? NULL : vip_holders_add(ctx, vip, subject);
			if (p == NULL)
				continue;
			p->statement.verb = VERB_CANNOT;
			p->statement.state = m->holds ? "be released" : "fail over";
			p->statement.location = p->node = m->host->name;
			p->statement.to_location = !m->holds;
			p->statement.why = why;
			if (vip->holding == HOLDING_UNKNOWN)
				p->statement.then = "its holder is unknown";
			p->advice.first = vip_holders_repair(ctx, m->host);
			vip_holders_relate(ctx, p->hop, m);
			vip_share_fault(ctx, p, vip_holders_fault_key(ctx, m));
		}
	}
}

static const struct remedy_step *vip_holders_check_step(struct rule_context *ctx,
							const struct network_host *host)
{
	const struct names *more = &host->facts->more_confs;
	const char **words = arena_array(ctx->arena, 2 * more->count + 4, sizeof(*words));
	size_t count = 0;
	words[count++] = "haproxy";
	words[count++] = "-c";
	for (size_t i = 0; i <= more->count; i++) {
		words[count++] = "-f";
		words[count++] = i == 0 ? host->facts->haproxy_conf : more->items[i - 1];
	}
	return advice_look(ctx->arena, host->login, words, count);
}

/* Whether HAProxy's resource has a failed action on a host. */
static bool vip_holders_has_failed(const struct rule_context *ctx, const struct network_host *host)
{
	if (host->haproxy == NULL)
		return false;
	const size_t leaf = links_of_instance(ctx->cluster, host->haproxy->instance).leaf;
	return leaf != CLUSTER_NONE &&
	       resource_facts_failure(ctx, resource_facts_id(&ctx->pacemaker->resources[leaf]),
				      host->name) != NULL;
}

static bool vip_holders_fails_with_valid_conf(const struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		if (host->facts->haproxy == PROCESS_STOPPED && host->facts->haproxy_error == NULL &&
		    vip_holders_has_failed(ctx, host))
			return true;
	}
	return false;
}

/* Lets an invalid configuration explain the failure of its own instance, and that of the whole
 * resource unless another instance has failed for another reason. */
static void vip_holders_attach_failure(struct rule_context *ctx, const struct problem *p,
				       const struct network_host *host)
{
	const struct server_link link = links_of_instance(ctx->cluster, host->haproxy->instance);
	if (link.leaf == CLUSTER_NONE)
		return;
	const char *id = resource_facts_id(&ctx->pacemaker->resources[link.leaf]);
	hops_attach(ctx, p, hops_get_instance(ctx, id, host->name));
	if (vip_holders_has_failed(ctx, host) && !vip_holders_fails_with_valid_conf(ctx))
		hops_attach_resource(ctx, p, link.leaf);
}

void rule_haproxy_conf_invalid(struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		const struct network_facts *facts = host->facts;
		if (facts->haproxy_error == NULL || host->haproxy == NULL)
			continue;
		struct problem *p = rules_add_balancer(ctx, host->haproxy->instance);
		if (p == NULL)
			continue;
		p->node = host->name;
		p->statement = (struct statement){
			.name = "haproxy.cfg",
			.verb = VERB_IS,
			.state = "invalid",
			.location = host->name,
			.reason = facts->haproxy_error,
			.is_effect = true,
			.why = facts->haproxy == PROCESS_STOPPED
				       ? "HAProxy cannot start"
				       : "HAProxy is using the previous configuration and would "
					 "not restart",
		};
		p->evidence = rules_words(ctx, host->name, ": haproxy -c: ", facts->haproxy_error);
		p->advice.first = vip_holders_check_step(ctx, host);
		p->has_no_effect = facts->haproxy != PROCESS_STOPPED;
		vip_holders_attach_failure(ctx, p, host);
	}
}

/* A host reports a planned stop up to this long before Pacemaker does. */
#define DEAD_SETTLE_MS 1500

/* A container counts as started while its entry point is still preparing to run HAProxy. */
#define ENTRY_POINT_MS 10000

static bool vip_holders_has_just_started(const struct rule_context *ctx, size_t leaf)
{
	const int64_t since_ms = ctx->cluster->resources[leaf].since_ms;
	return since_ms >= 0 && ctx->status_ms >= 0 && ctx->status_ms - since_ms < ENTRY_POINT_MS;
}

/* Without any statistics, there is no service whose outage would raise a dead HAProxy's problem. */
static void vip_holders_grade_by_entries(const struct rule_context *ctx, struct problem *p,
					 size_t node)
{
	VEC_FOREACH (const struct path_entry, entry, &ctx->path->entries) {
		if (entry->haproxy != PATH_NONE &&
		    path_hop(ctx->path, entry->haproxy)->node == node)
			grade_by_hop(p, ctx->path, entry->haproxy);
	}
}

static void vip_holders_add_dead(struct rule_context *ctx, const struct network_host *host,
				 const struct dead_resource *dead)
{
	const char *id = resource_facts_id(&ctx->pacemaker->resources[dead->leaf]);
	const char *what = text_or(dead->unit, dead->program);
	const bool is_monitored = !ctx->cluster->resources[dead->leaf].unwatched;
	if (dead->is_haproxy && dead->unit == NULL && vip_holders_has_just_started(ctx, dead->leaf))
		return;
	if (is_monitored &&
	    !rules_settles(ctx, resource_facts_instance(ctx, dead->leaf), DEAD_SETTLE_MS))
		return;
	struct problem *p = resource_facts_add_leaf(ctx, dead->leaf);
	if (p == NULL)
		return;
	p->node = host->name;
	p->statement = (struct statement){
		.name = id,
		.verb = VERB_IS,
		.state = "down",
		.is_down = true,
		.location = host->name,
		.why = rules_words(ctx, what, " is not running, and Pacemaker ",
				   is_monitored ? "has not noticed yet" : "is not monitoring it"),
	};
	p->evidence = rules_words(ctx, host->name, ": ", what, " has no process; pacemaker: ", id,
				  " is started", is_monitored ? "" : " and in maintenance");
	hops_attach_resource(ctx, p, dead->leaf);
	if (dead->is_haproxy) {
		hops_attach(ctx, p, hops_get(ctx, HOP_HAPROXY, host->haproxy->instance));
		hops_attach_holder(ctx, p, host->node);
		if (ctx->cluster->service_count == 0)
			vip_holders_grade_by_entries(ctx, p, host->node);
	}
	if (!is_monitored && dead->unit != NULL) {
		p->advice.first = rules_run(ctx, REMEDY_RISK_DATA, host->login, "systemctl",
					    "start", dead->unit);
		p->advice.then =
			rules_if(ctx, "or, to let Pacemaker recover it",
				 advice_end_maintenance(ctx->arena, ctx->cluster, dead->leaf));
	} else if (!is_monitored) {
		p->advice.first = advice_end_maintenance(ctx->arena, ctx->cluster, dead->leaf);
	} else if (dead->is_haproxy) {
		p->advice.first = rules_do(ctx, DO_HAPROXY_RESTART, host->name);
	} else if (stateful_is_safe_resource(ctx->cluster, dead->leaf)) {
		p->advice.first =
			rules_do(ctx, DO_REFRESH, resource_facts_base(ctx, id), host->name);
	} else {
		/* A re-probe would hide the failure from a database's agent. */
		remedy_add(&p->steps, ctx->arena,
			   remedy_wait(GOAL_PROBLEM_GONE, NULL, "wait for its next monitor"));
	}
}

void rule_resource_dead(struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; ctx->pacemaker_now && i < network->host_count; i++) {
		const struct network_host *host = &network->hosts[i];
		for (struct dead_resource dead = { .next = 0 };
		     dead_find_next(ctx->cluster, host, &dead);)
			vip_holders_add_dead(ctx, host, &dead);
	}
}

static const struct remedy_step *vip_holders_probe_step(struct rule_context *ctx, const char *url)
{
	const struct scheme *scheme = scheme_of_url(url);
	/* A recording of a later release can have another scheme. */
	switch (scheme == NULL ? SCHEME_COMMAND : scheme->protocol) {
	case SCHEME_POSTGRESQL: return rules_look(ctx, "pg_isready", "--dbname", url);
	case SCHEME_HTTP: return rules_look(ctx, "curl", "-i", url, "--max-time", TOOL_TIMEOUT_S);
	case SCHEME_TCP:
		return rules_look(ctx, "curl", "-v", "--max-time", "2",
				  rules_words(ctx, "telnet", url + strcspn(url, ":")));
	case SCHEME_COMMAND: return NULL;
	default: return rules_look(ctx, "curl", "-v", url, "--max-time", TOOL_TIMEOUT_S);
	}
}

void rule_probe_failed(struct rule_context *ctx)
{
	const struct network *network = network_of(ctx->cluster);
	for (size_t i = 0; i < network->probe_count; i++) {
		const struct network_probe *probe = &network->probes[i];
		const struct network_probe *failed =
			network_find_failed_probe(network, probe->service);
		/* A service has one such problem, so a warning or an unknown must not hide a failure. */
		if (probe->reason == NULL || (failed != NULL && failed != probe))
			continue;
		const struct entity about = { .kind = ENTITY_BACKEND,
					      .name = probe->service,
					      .proxy = probe->service };
		struct problem *p = rules_add_about(ctx, probe->service, about);
		if (p == NULL)
			continue;
		p->statement = (struct statement){ .name = probe->service,
						   .verb = VERB_IS,
						   .state = "not responding to clients",
						   .reason = probe->reason,
						   .why = rules_words(ctx, "the probe of ",
								      probe->url, " failed"),
						   .whys = "their probes failed" };
		if (probe->works == TRI_UNKNOWN) {
			grade_note(p, GRADE_UNCHECKED);
			grade_set_basis(p, BASIS_UNKNOWN);
			p->statement.verb = VERB_CANNOT;
			p->statement.state = "be probed";
			p->statement.why = p->statement.whys = NULL;
		} else if (probe->is_intermittent) {
			grade_note(p, GRADE_PARTIAL);
			p->kind = PROBLEM_LESS;
			p->statement.state = "failing intermittently";
		} else if (probe->works == TRI_TRUE) {
			grade_note(p, GRADE_SERVED);
			p->kind = PROBLEM_RISK;
			p->statement.state = "up, but its probe warns";
			p->statement.why = p->statement.whys = NULL;
		}
		const uint32_t hop = hops_lookup(ctx, HOP_PROBE, probe->url);
		hops_attach(ctx, p, hop);
		grade_by_hop(p, ctx->path, hop);
		p->evidence = rules_words(ctx, "probe: ", probe->url, ": ", probe->reason);
		p->advice.first = vip_holders_probe_step(ctx, probe->url);
	}
}
