/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/outages/account_services.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"
#include "diagnosis/path/build.h"
#include "diagnosis/path/needs.h"
#include "diagnosis/wording/sentence.h"
#include "model/cluster.h"
#include "model/network/network.h"

/* A monitor finds a fault within this time. */
#define FOUND_MS 60000

/* What the account notes of a service. */
struct entry {
	enum account_state state;
	int64_t since_ms; /* if it began before this moment; else 0 */
	int64_t lasted_ms; /* the same as a duration */
	bool at_most;
	bool of_resource;
	bool is_transition; /* only an operation keeps it down */
	bool is_unlogged;
	bool of_vip;
	bool of_start;
	bool guessed;
	uint32_t haproxy; /* as in struct account_outage */
	uint32_t broken; /* if it is down: the service, or one of its routes */
	bool has_vip; /* in an unknown state: a VIP is up */
	char cause[ACCOUNT_CAUSE_SIZE];
};

static const struct snapshot_source *account_services_source(const struct path *path, uint32_t hop)
{
	return &path->cluster->snapshot->sources[path_hop(path, hop)->at];
}

/* A HAProxy that is not monitored counts as up if the rest of its route is. */
static struct entry account_services_unknown(const struct path *path, uint32_t service)
{
	struct entry entry = { .state = ACCOUNT_UP };
	PATH_FOREACH_LINK (link, path, service) {
		if (path_hop(path, link->to)->kind != HOP_ROUTE)
			continue;
		const uint32_t haproxy = path_needed(path, link->to, HOP_HAPROXY);
		entry.has_vip =
			haproxy != PATH_NONE && path_needed(path, link->to, HOP_VIP) != PATH_NONE;
		if (haproxy != PATH_NONE && path_hop(path, haproxy)->fault == FAULT_UNREADABLE) {
			const struct snapshot_source *source =
				account_services_source(path, haproxy);
			entry.state = ACCOUNT_UNKNOWN;
			account_format_silence(entry.cause, source->name, source->status.reason);
		} else if (path_needed(path, link->to, HOP_BACKEND) != PATH_NONE) {
			return (struct entry){ .state = ACCOUNT_UP };
		} else if (entry.state == ACCOUNT_UP) {
			entry.state = ACCOUNT_UNKNOWN;
			snprintf(entry.cause, sizeof(entry.cause), "no HAProxy responded");
		}
	}
	return entry;
}

/* Why a server is down, in the words of HAProxy. */
static const char *account_services_check_result(const struct hap_row *row)
{
	const char *check = text_or(row->texts[HAP_LAST_CHK], row->texts[HAP_CHECK_STATUS]);
	return row->state == HAP_STATE_DOWN && check != NULL ? check : text_or(row->status, "down");
}

/* False if a server is out of use for a reason that HAProxy does not know. */
static bool account_services_blame_servers(const struct path *path, uint32_t backend,
					   struct entry *entry)
{
	const struct hap_row *down = NULL;
	PATH_FOREACH_LINK (link, path, backend) {
		const struct hop *server = path_hop(path, link->to);
		if (server->kind != HOP_SERVER)
			continue;
		if (server->state != HOP_DOWN || path_is_failing(path, server->at))
			return false;
		if (server->fault == FAULT_DOWN)
			down = path->cluster->proxies[server->at].row;
	}
	if (down == NULL) {
		entry->state = ACCOUNT_PLANNED;
		snprintf(entry->cause, sizeof(entry->cause),
			 "all servers were in maintenance or draining");
	} else {
		snprintf(entry->cause, sizeof(entry->cause), "no server was left; %s: %s",
			 down->name, account_services_check_result(down));
	}
	return true;
}

/* The account's entry for the resource of a hop, if it is down; else NULL. That of a clone is its primitive's. */
static const struct account_thing *account_services_resource(const struct account *account,
							     const struct path *path, uint32_t hop)
{
	if (hop == PATH_NONE || path_hop(path, hop)->kind != HOP_RESOURCE)
		return NULL;
	const struct pacemaker *pacemaker = path->cluster->pacemaker;
	const size_t last = pcmk_subtree_end(pacemaker, path_hop(path, hop)->at) - 1;
	const struct account_thing *thing =
		account_find(account, ACCOUNT_RESOURCE, pacemaker->resources[last].id);
	return thing != NULL && thing->state >= ACCOUNT_PLANNED && thing->outages.count > 0 ? thing
											    : NULL;
}

/* The outage of a resource has the cause that the account has found for it. `name`: of the resource, or of its VIP. */
static void account_services_blame_resource(const struct account_thing *resource, const char *kind,
					    const char *name, struct entry *entry)
{
	const struct account_outage *outage = vec_last(&resource->outages, sizeof(*outage));
	entry->state = resource->state;
	entry->of_resource = true;
	entry->guessed = outage->guessed;
	snprintf(entry->cause, sizeof(entry->cause), "%s%.50s was down: %.130s", kind, name,
		 outage->cause);
}

/* Neither Pacemaker nor HAProxy reports these faults as an event. */
static bool account_services_is_unlogged(const struct account *account, const struct path *path,
					 uint32_t index)
{
	const struct hop *root = path_hop(path, index);
	switch (root->kind) {
	case HOP_NODE: return false;
	case HOP_RESOURCE: return account_services_resource(account, path, index) == NULL;
	case HOP_HAPROXY:
		return root->fault == FAULT_NOT_RESPONDING || root->fault == FAULT_FULL ||
		       path->cluster->balancer_count == 0;
	default: return true;
	}
}

static void account_services_blame_hop(const struct account *account, const struct path *path,
				       uint32_t index, struct entry *entry)
{
	const struct hop *root = path_hop(path, index);
	const struct statement said = path_statement(path, index);
	sentence_print(&said, entry->cause, sizeof(entry->cause));
	entry->is_unlogged = account_services_is_unlogged(account, path, index);
	entry->of_vip = root->fault == FAULT_UNHELD && root->at != PATH_NONE;
	/* A full HAProxy still serves the connections that it has. */
	entry->at_most = root->suspected || root->fault == FAULT_FULL;
	if (root->kind == HOP_HAPROXY && root->at != PATH_NONE && root->fault != FAULT_FULL)
		entry->haproxy = root->at + 1;
	if (root->kind == HOP_HAPROXY && root->fault == FAULT_NOT_RESPONDING)
		entry->since_ms = account_services_source(path, index)->status.confirmed_ms;
	if (root->kind != HOP_PROBE)
		return;
	const struct network_probe *probe = &network_of(path->cluster)->probes[root->at];
	snprintf(entry->cause, sizeof(entry->cause), "the probe of %.90s failed: %.80s", probe->url,
		 text_or(probe->reason, "no reason given"));
	entry->lasted_ms = probe->failing_ms;
}

/* A stop begins no outage, since the status does not show its reason yet: account_align() dates the outage back to it. A start does, because
 * it can follow the stop at once. Behind HAProxy, the health checks show that. */
static struct entry account_services_begin_transition(const struct path *path, uint32_t broken)
{
	const struct hop *root = path_hop(path, path_root_cause(path, broken));
	if (root->fault != FAULT_STARTING || path_hop(path, broken)->kind != HOP_SERVICE ||
	    path_hop(path, broken)->at != PATH_NONE)
		return (struct entry){ .state = ACCOUNT_UP };
	struct entry entry = { .state = ACCOUNT_DOWN,
			       .of_resource = true,
			       .of_start = true,
			       .guessed = true,
			       .broken = broken };
	snprintf(entry.cause, sizeof(entry.cause), "%.100s was starting", root->name);
	return entry;
}

/* An operation prolongs an outage, which keeps its cause. */
static struct entry account_services_in_transition(const struct account *account,
						   const struct path *path, uint32_t broken)
{
	const struct account_thing *service =
		account_find(account, ACCOUNT_SERVICE, path_hop(path, broken)->name);
	if (service == NULL || service->state < ACCOUNT_PLANNED || service->outages.count == 0)
		return account_services_begin_transition(path, broken);
	const struct account_outage *outage = vec_last(&service->outages, sizeof(*outage));
	struct entry entry = { .state = service->state,
			       .is_transition = true,
			       .guessed = outage->guessed,
			       .broken = broken };
	memcpy(entry.cause, outage->cause, sizeof(entry.cause));
	return entry;
}

/* `broken`: a service or one of its routes. */
static struct entry account_services_down(const struct account *account, const struct path *path,
					  uint32_t broken)
{
	struct entry entry = { .state = path_is_intended(path, broken) ? ACCOUNT_PLANNED
								       : ACCOUNT_DOWN,
			       .broken = broken };
	const uint32_t need = path_failed_need(path, broken);
	const uint32_t vip = path_find_on_chain(path, broken, HOP_VIP);
	const uint32_t backend = path_find_on_chain(path, broken, HOP_BACKEND);
	const uint32_t root = path_root_cause(path, broken);
	const bool is_direct = path_hop(path, broken)->kind == HOP_SERVICE &&
			       path_hop(path, broken)->at == PATH_NONE;
	const struct account_thing *address =
		account_services_resource(account, path, path_needed(path, vip, HOP_RESOURCE));
	const struct account_thing *resource = account_services_resource(account, path, root);
	if (need != PATH_NONE) {
		snprintf(entry.cause, sizeof(entry.cause), "%.100s, which it needs, was down",
			 path_hop(path, need)->name);
		entry.at_most = path_hop(path, broken)->probable;
	} else if (backend != PATH_NONE && path_hop(path, backend)->fault != FAULT_MISSING) {
		if (!account_services_blame_servers(path, backend, &entry))
			account_services_blame_hop(account, path, root, &entry);
	} else if (address == NULL && path_is_in_transition(path, broken)) {
		return account_services_in_transition(account, path, broken);
	} else if (is_direct && resource != NULL) {
		account_services_blame_resource(resource, "", resource->name, &entry);
	} else if (address != NULL) {
		account_services_blame_resource(address, "VIP ", path_hop(path, vip)->name, &entry);
	} else {
		account_services_blame_hop(account, path, root, &entry);
		entry.of_resource = is_direct && !entry.is_unlogged;
	}
	return entry;
}

/* A service with a route that is down has lost the clients of this VIP, who cannot use another one. Without VIPs, any HAProxy that
 * works will do. */
static struct entry account_services_degraded(const struct account *account,
					      const struct path *path, uint32_t service)
{
	const uint32_t route = path_hop(path, service)->via;
	bool works = false;
	if (route == PATH_NONE || path_hop(path, route)->state != HOP_DOWN)
		return (struct entry){ .state = ACCOUNT_UP };
	PATH_FOREACH_LINK (link, path, service) {
		const struct hop *other = path_hop(path, link->to);
		works = works || (other->kind == HOP_ROUTE &&
				  (other->state == HOP_OK || other->state == HOP_DEGRADED));
	}
	const bool has_vip = path_needed(path, route, HOP_VIP) != PATH_NONE;
	if (works && !has_vip)
		return (struct entry){ .state = ACCOUNT_UP };
	struct entry entry = account_services_down(account, path, route);
	entry.at_most = entry.at_most || has_vip;
	return entry;
}

/* Many services work on while a database that they probably need is read-only, and a recording has
 * the failed requests of the others. */
static struct path *account_services_build_path(const struct account *account,
						const struct cluster *cluster)
{
	struct path *path = path_build(cluster);
	bool changed = false;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const uint32_t root = path_root_cause(path, *service);
		if (!account->recorded || path_hop(path, root)->fault != FAULT_READ_ONLY)
			continue;
		path_weaken_inferred_needs(path, *service);
		changed = true;
	}
	if (changed)
		path_solve(path);
	return path;
}

static struct entry account_services_judge(const struct account *account, const struct path *path,
					   uint32_t service)
{
	switch (path_hop(path, service)->state) {
	case HOP_UNKNOWN: return account_services_unknown(path, service);
	case HOP_DEGRADED: return account_services_degraded(account, path, service);
	case HOP_DOWN: return account_services_down(account, path, service);
	default: return (struct entry){ .state = ACCOUNT_UP };
	}
}

/* Notes the resources that a hop cannot work without. They are few, and close to it. */
static void account_services_note_needs(const struct account *account, const struct path *path,
					uint32_t hop, struct vec *needs)
{
	const struct hop *from = path_hop(path, hop);
	const bool is_cause_needed =
		from->kind == HOP_SERVICE || from->kind == HOP_ROUTE || from->kind == HOP_BACKEND;
	PATH_FOREACH_LINK (link, path, hop) {
		const enum hop_kind kind = path_hop(path, link->to)->kind;
		const bool is_part = kind == HOP_ROUTE || kind == HOP_VIP || kind == HOP_RESOURCE;
		if ((is_part && link->kind == LINK_ALL) ||
		    (is_cause_needed && link->to == from->via))
			account_services_note_needs(account, path, link->to, needs);
	}
	if (from->kind != HOP_RESOURCE)
		return;
	const struct pacemaker *pacemaker = path->cluster->pacemaker;
	const struct pcmk_resource *leaf =
		&pacemaker->resources[pcmk_subtree_end(pacemaker, from->at) - 1];
	const size_t index = map_get(&account->names[ACCOUNT_RESOURCE], leaf->id);
	VEC_FOREACH (struct account_need, known, needs) {
		if (known->resource == index) {
			known->seen_ms = account->looked_ms;
			return;
		}
	}
	if (index != MAP_NONE)
		VEC_ADD(needs, struct account_need, index, account->looked_ms,
			text_has_prefix(text_or(leaf->agent, ""), "systemd:"));
}

/* When an outage began that is seen now. A HAProxy that was known to hang takes a service down only when the VIP comes to it. */
static int64_t account_services_began_ms(struct account *account, const struct entry *entry,
					 int64_t at_ms)
{
	int64_t since_ms = entry->since_ms > account->hung_ms ? entry->since_ms : at_ms;
	if (entry->lasted_ms > 0)
		since_ms = at_ms - entry->lasted_ms;
	account_look_back(account, since_ms);
	return since_ms > account->begun_ms ? MIN(since_ms, at_ms) : at_ms;
}

static void account_services_continue(struct account_outage *outage, const struct entry *entry,
				      int64_t at_ms)
{
	outage->at_most = outage->at_most && entry->at_most;
	/* Pacemaker has found the fault, too. A move away from it explains nothing. */
	if (entry->of_resource && (outage->of_vip || (entry->state == ACCOUNT_DOWN &&
						      at_ms - outage->from_ms <= FOUND_MS)))
		outage->is_unlogged = false;
	outage->of_resource = outage->of_resource || entry->of_resource;
	outage->ends_with_resource = entry->of_resource || entry->is_transition || entry->of_vip ||
				     (entry->haproxy != 0 && entry->haproxy == outage->haproxy);
	if (!outage->ends_with_resource)
		outage->other_fault_ms = at_ms;
}

static void account_services_note(struct account *account, const char *name,
				  const struct entry *entry, int64_t at_ms)
{
	struct account_outage *outage = account_current_outage(account, ACCOUNT_SERVICE, name);
	const bool begins = outage == NULL;
	/* The VIP is back, though the HAProxy on its node has not been read yet. */
	if (!begins && (outage->of_resource || outage->of_vip) && entry->state == ACCOUNT_UNKNOWN &&
	    entry->has_vip)
		account_set(account, ACCOUNT_SERVICE, name, ACCOUNT_UP, NULL, NULL);
	if (begins)
		account_set_time(account, account_services_began_ms(account, entry, at_ms), -1);
	account->guesses = entry->guessed;
	account_set(account, ACCOUNT_SERVICE, name, entry->state, entry->cause, NULL);
	account->guesses = false;
	account_set_time(account, at_ms, -1);
	outage = account_current_outage(account, ACCOUNT_SERVICE, name);
	if (outage == NULL)
		return;
	if (begins) {
		outage->at_most = entry->at_most;
		outage->is_unlogged = entry->is_unlogged;
		outage->of_vip = entry->of_vip;
		outage->of_start = entry->of_start;
		outage->haproxy = entry->haproxy;
	}
	account_services_continue(outage, entry, at_ms);
}

static void account_services_note_stray(struct account_thing *thing, const struct path *path,
					uint32_t service)
{
	if (thing->has_stray_vip && thing->state >= ACCOUNT_PLANNED && thing->outages.count > 0) {
		struct account_outage *outage = vec_last(&thing->outages, sizeof(*outage));
		outage->follows_stray = true;
	}
	thing->has_stray_vip = false;
	PATH_FOREACH_LINK (link, path, service) {
		if (path_is_stray(path, link->to) ||
		    path_is_stray(path, path_needed(path, link->to, HOP_VIP)))
			thing->has_stray_vip = true;
	}
}

static void account_services_note_hung(struct account *account, const struct snapshot *snapshot)
{
	account->hung_ms = 0;
	for (size_t i = 0; i < snapshot->source_count; i++) {
		const struct snapshot_source *source = &snapshot->sources[i];
		if (source->section_kind == SECTION_HAPROXY && snapshot_is_silent(source))
			account->hung_ms = MAX(account->hung_ms, source->status.confirmed_ms);
	}
}

/* What shows a new backend to be unused is recorded a moment after its statistics. */
static void account_services_forget_unused(struct account *account, const char *name, int64_t at_ms)
{
	const struct account_outage *outage =
		account_current_outage(account, ACCOUNT_SERVICE, name);
	if (outage == NULL)
		return;
	account_look_back(account, outage->from_ms);
	struct account_thing *thing = account_find_or_add(account, ACCOUNT_SERVICE, name);
	if (thing->up_ms > 0 || thing->outages.count > 1 || at_ms - outage->from_ms > FOUND_MS)
		return;
	account_take_back(account, ACCOUNT_SERVICE, name);
	thing->known_ms = 0;
}

void account_services_read(struct account *account, const struct cluster *cluster, int64_t at_ms)
{
	if (cluster->service_count == 0 && !account->recorded)
		return;
	if (account->path == NULL)
		account->path = account_services_build_path(account, cluster);
	const struct path *path = account->path;
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		/* Saved states are too far apart. Their outages come from events, which are of resources. */
		if (hop->at == PATH_NONE && !account->recorded)
			continue;
		const struct entry entry = account_services_judge(account, path, *service);
		account_services_note(account, hop->name, &entry, at_ms);
		if (hop->at == PATH_NONE)
			account_set_direct(account, hop->name);
		const size_t index = map_get(&account->names[ACCOUNT_SERVICE], hop->name);
		if (index == MAP_NONE)
			continue;
		struct account_thing *thing = account_thing_at(account, index);
		if (entry.state >= ACCOUNT_PLANNED)
			account_services_note_needs(account, path, entry.broken, &thing->needs);
		else if (thing->is_direct)
			account_services_note_needs(account, path, *service, &thing->needs);
		account_services_note_stray(thing, path, *service);
	}
	for (size_t i = 0; i < cluster->service_count; i++) {
		const struct cluster_service *s = &cluster->services[i];
		if (s->purpose == PURPOSE_UNUSED && path_service(path, s->backend) == PATH_NONE)
			account_services_forget_unused(account, s->backend, at_ms);
	}
	account_services_note_hung(account, cluster->snapshot);
}
