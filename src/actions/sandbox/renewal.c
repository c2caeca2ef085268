/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Warns which of HAProxy's runtime changes an action would lose by restarting or moving it. */

#include "actions/sandbox/renewal.h"

#include <inttypes.h>
#include <string.h>

#include "actions/sandbox/drift.h"
#include "actions/sandbox/stick_tables.h"
#include "base/arena.h"
#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cluster.h"
#include "model/network/network.h"
#include "model/placement/placement.h"
#include "model/visibility.h"

#define RENEWAL_NAMED 10

static const struct {
	const char *effect; /* follows "HAProxy on node1" */
	bool is_routing; /* it changes where clients go, unasked */
	bool is_addition;
} kinds[] = {
	[DRIFT_EXTRA_BACKEND] = { "loses the backends that are not in haproxy.cfg", true, false },
	[DRIFT_EXTRA_SERVER] = { "loses the servers that are not in haproxy.cfg", true, false },
	[DRIFT_ADDRESS] = { "resets server addresses to those in haproxy.cfg", true, false },
	[DRIFT_FQDN] = { "loses the FQDNs that were set at run time", true, false },
	[DRIFT_ENABLED] = { "disables the servers that are disabled in haproxy.cfg", true, false },
	[DRIFT_PUBLISHED] = { "unpublishes backends, as haproxy.cfg says", true, false },
	[DRIFT_UNPUBLISHED] = { "publishes its unpublished backends", true, false },
	[DRIFT_MISSING_BACKEND] = { "adds the backends that are only in haproxy.cfg", true, true },
	[DRIFT_MISSING_SERVER] = { "adds the servers that are only in haproxy.cfg", true, true },
	[DRIFT_PAUSED] = { "enables the frontends that were disabled at run time", true, false },
	[DRIFT_SHUT_DOWN] = { "reopens the frontends that were shut down", false, false },
	[DRIFT_MAXCONN] = { "resets maxconn", false, false },
};
_Static_assert(ARRAY_SIZE(kinds) == DRIFT_KIND_COUNT, "each kind has its words");

struct renewal {
	struct preview *preview;
	const struct cluster *cluster;
	struct renewed_row *rows; /* NULL until one changes */
	bool is_supposed; /* as in struct plan */
	/* Of the HAProxy at hand: */
	const char *title; /* "HAProxy on node1" */
	bool is_edited; /* since it was loaded, so a difference may be intended */
};

static const char *renewal_limit_text(int64_t maxconn, struct arena *arena)
{
	return maxconn == 0 ? "unlimited" : arena_printf(arena, "%" PRId64, maxconn);
}

static const char *renewal_describe(const struct renewal *r, const struct drift *drift)
{
	struct arena *arena = r->preview->arena;
	const char *name = text_or(drift->name, "global");
	if (drift->kind == DRIFT_MAXCONN)
		return arena_printf(arena, "%s (from %s to %s)", name,
				    renewal_limit_text(drift->running, arena),
				    renewal_limit_text(drift->declared, arena));
	if (drift->kind != DRIFT_ADDRESS)
		return name;
	const char *to = drift->address.address;
	if (drift->address.port != 0)
		to = arena_printf(arena, strchr(to, ':') == NULL ? "%s:%d" : "[%s]:%d", to,
				  (int)drift->address.port);
	return arena_printf(arena, "%s (from %s to %s)", name,
			    r->cluster->proxies[drift->row].row->texts[HAP_ADDR], to);
}

static void renewal_warn(const struct renewal *r, const struct vec *items, enum drift_kind kind,
			 bool may_be_saved)
{
	struct preview *preview = r->preview;
	const char **texts = arena_array(preview->arena, items->count, sizeof(*texts));
	struct names names = { texts, 0 };
	VEC_FOREACH (const struct drift, drift, items) {
		if (drift->kind == kind && drift->may_be_saved == may_be_saved)
			texts[names.count++] = renewal_describe(r, drift);
	}
	if (names.count == 0)
		return;
	VEC_PUSH(r->is_edited && kinds[kind].is_addition ? &preview->notes : &preview->warnings,
		 const char *,
		 arena_printf(preview->arena, "%s %s%s: %s", r->title, kinds[kind].effect,
			      may_be_saved ? ", unless its server-state-file is saved first" : "",
			      statement_list_names(&names, RENEWAL_NAMED, preview->arena)));
	preview->drift_count += names.count;
	preview->reroutes |= kinds[kind].is_routing && !r->is_edited;
}

/* An edit may have renamed a backend, and only the rules of a last resort are known. */
static void renewal_lose_backend(struct renewal *r, const struct drift *drift)
{
	const struct cluster_proxy *proxies = r->cluster->proxies;
	for (size_t row = drift->row; row-- > 0 && proxies[row].service != 0;) {
		const struct cluster_service *s = &r->cluster->services[proxies[row].service - 1];
		if (drift->kind == DRIFT_PUBLISHED ? s->is_last_resort : !r->is_edited)
			r->rows[row].is_gone = true;
		else
			r->rows[row].is_doubtful = true;
	}
}

static void renewal_apply(struct renewal *r, const struct drift *drift)
{
	if (drift->row == CLUSTER_NONE)
		return;
	if (r->rows == NULL)
		r->rows = arena_array(r->preview->arena, r->cluster->proxy_count, sizeof(*r->rows));
	struct renewed_row *row = &r->rows[drift->row];
	if (drift->may_be_saved || drift->kind == DRIFT_FQDN)
		row->is_doubtful = true;
	else if (drift->kind == DRIFT_EXTRA_SERVER || drift->kind == DRIFT_ENABLED)
		row->is_gone = true;
	else if (drift->kind == DRIFT_ADDRESS)
		row->address = drift->address;
	else if (drift->kind == DRIFT_MISSING_SERVER)
		row->new_servers += !drift->is_disabled;
	else if (drift->kind == DRIFT_EXTRA_BACKEND || drift->kind == DRIFT_PUBLISHED)
		renewal_lose_backend(r, drift);
}

static const char *renewal_key(const struct drift *drift, struct arena *arena)
{
	return arena_printf(arena, "%d %zu %s", (int)drift->kind, drift->row,
			    text_or(drift->name, ""));
}

/* What differs from an HAProxy's own files is a run-time change. It is lost unless the files that
 * the next process reads have it. The hosts' files may also differ by design, which is no drift. */
static struct vec renewal_find_lost(const struct vec *own, const struct vec *next,
				    struct arena *arena)
{
	struct map changes = { 0 };
	struct vec lost = { 0 };
	VEC_FOREACH (const struct drift, drift, own)
		map_add(&changes, renewal_key(drift, arena), 0);
	VEC_FOREACH (const struct drift, drift, next) {
		if (!drift->is_saved && map_get(&changes, renewal_key(drift, arena)) != MAP_NONE)
			VEC_PUSH(&lost, struct drift, *drift);
	}
	map_done(&changes);
	return lost;
}

static void renewal_add_notes(const struct renewal *r, const struct network_facts *facts,
			      const struct names *unknown, bool differs)
{
	struct arena *arena = r->preview->arena;
	const char *note = "run-time changes to maps, ACLs, certificates, health checks, rate "
			   "limits and the addresses of host names were not compared with "
			   "haproxy.cfg, and would be lost";
	if (facts == NULL || facts->declared_count == 0)
		note = arena_printf(arena,
				    "%s could not be compared with its haproxy.cfg, so servers "
				    "that were added or changed at run time may be lost",
				    r->title);
	if (!text_is_among(r->preview->notes.items, r->preview->notes.count, note))
		VEC_PUSH(&r->preview->notes, const char *, note);
	if (unknown->count > 0)
		VEC_PUSH(&r->preview->notes, const char *,
			 arena_printf(arena,
				      "%s has backends whose servers could not be compared "
				      "with haproxy.cfg: %s",
				      r->title,
				      statement_list_names(unknown, RENEWAL_NAMED, arena)));
	if (differs && r->is_edited)
		VEC_PUSH(&r->preview->notes, const char *,
			 arena_printf(arena,
				      "%s has not loaded the last edit of haproxy.cfg, which may "
				      "explain these differences",
				      r->title));
}

/* The host on which the next process starts, if it is another one; else NULL. */
static const struct network_host *renewal_find_successor(const struct renewal *r, size_t node)
{
	const struct cluster *c = r->cluster;
	if (node == CLUSTER_NONE || preview_starts_haproxy(r->preview, c, c->nodes[node].name))
		return NULL;
	for (size_t i = 0; i < c->node_count; i++) {
		if (preview_starts_haproxy(r->preview, c, c->nodes[i].name))
			return network_host_of_node(c, i);
	}
	return NULL;
}

static void renewal_judge_source(struct renewal *r, const struct snapshot_source *source,
				 size_t node)
{
	const struct cluster *c = r->cluster;
	struct arena *arena = r->preview->arena;
	const struct network_host *host = network_find_host(c, source->instance);
	const struct network_host *successor = renewal_find_successor(r, node);
	const struct network_facts *facts = host == NULL ? NULL : host->facts;
	const bool has_other_files = successor != NULL && successor->facts->declared_count > 0;
	r->is_edited = facts != NULL && !facts_is_haproxy_conf_loaded(facts);

	struct drift_report own = drift_find(c, source, facts, arena);
	struct drift_report next =
		drift_find(c, source, has_other_files ? successor->facts : facts, arena);
	struct vec lost = renewal_find_lost(&own.items, &next.items, arena);
	VEC_FOREACH (const struct drift, drift, &lost)
		renewal_apply(r, drift);
	for (enum drift_kind kind = 0; kind < DRIFT_KIND_COUNT; kind++) {
		renewal_warn(r, &lost, kind, false);
		renewal_warn(r, &lost, kind, true);
	}
	if (!r->is_supposed)
		renewal_add_notes(r, facts, &own.unknown, lost.count > 0);
	vec_done(&lost);
	vec_done(&next.items);
	vec_done(&own.items);
}

static bool renewal_ends_process(const struct preview *preview, const struct plan *plan,
				 const struct cluster *c, size_t node)
{
	if (node == CLUSTER_NONE)
		return false;
	const char *name = c->nodes[node].name;
	const struct preview_balancer *stopped = preview->balancers.items;
	return FIND_BY(stopped, preview->balancers.count, node, name) != NULL ||
	       preview_starts_haproxy(preview, c, name) || preview_loses_node(preview, plan, name);
}

static const char *renewal_title(const struct cluster *c, const struct snapshot_source *source,
				 size_t node, struct arena *arena)
{
	const struct network_host *host = network_find_host(c, source->instance);
	return host != NULL           ? arena_printf(arena, "HAProxy on %s", host->name)
	       : node != CLUSTER_NONE ? arena_printf(arena, "HAProxy on %s", c->nodes[node].name)
				      : arena_printf(arena, "HAProxy %s", source->instance);
}

/* Whether the clients of a node's HAProxy get another process: its VIP leaves, or it `ends` while
 * it has clients. */
static bool renewal_hands_over(const struct preview *preview, const struct cluster *c, size_t node,
			       bool ends)
{
	bool has_vip = false;
	bool others_have = false;
	for (size_t i = 0; node != CLUSTER_NONE && i < c->vip_count; i++) {
		const struct cluster_vip *vip = &c->vips[i];
		if (vip->node == CLUSTER_NONE || !placement_leads_to_haproxy(c, vip))
			continue;
		const struct condition *end = preview_find_expected(preview, vip->id);
		if (vip->node == node && end != NULL &&
		    !place_set_has(&end->nodes, c->nodes[node].name))
			return end->nodes.count > 0;
		has_vip |= vip->node == node;
		others_have |= vip->node != node;
	}
	return ends && (has_vip || !others_have);
}

const struct renewed_row *renewal_judge(struct preview *preview, const struct plan *plan,
					const struct cluster *c)
{
	struct renewal r = { .preview = preview, .cluster = c, .is_supposed = plan->supposed };
	for (size_t i = 0; i < c->snapshot->source_count; i++) {
		const struct snapshot_source *source = &c->snapshot->sources[i];
		/* The changes of one that is down are lost already. */
		if (!snapshot_source_has(source, SECTION_HAPROXY) ||
		    visibility_of(source) != VISIBILITY_SEEN)
			continue;
		const size_t node = cluster_source_node(c, source);
		const bool renews = same_text(plan->renews, source->instance);
		const bool stops = renewal_ends_process(preview, plan, c, node);
		r.title = renewal_title(c, source, node, preview->arena);
		if (renews || stops)
			renewal_judge_source(&r, source, node);
		if (renewal_hands_over(preview, c, node, renews || stops))
			stick_tables_judge(preview, c, source, r.title,
					   renews && !stops && plan->restarts_haproxy == NULL);
	}
	return r.rows;
}
