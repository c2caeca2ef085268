/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Predicts which client-facing services an action interrupts, by tracing each one from its VIP
 * through HAProxy to its servers. */

#include "actions/sandbox/traffic.h"

#include <string.h>
#include <sys/param.h>

#include "actions/sandbox/blind_spots.h"
#include "actions/sandbox/traffic_model.h"
#include "base/map_find.h"
#include "base/same.h"
#include "diagnosis/path/needs.h"
#include "model/inventory/vips.h"
#include "model/names.h"
#include "model/network/network.h"
#include "model/tri.h"

/* A service's backend in one HAProxy. */
struct backend_copy {
	const struct cluster_service *backend;
	const struct modeled_haproxy *haproxy;
	struct backend_copy *next;
	bool is_used; /* clients get there at some tick */
	bool is_used_last;
	bool is_idle; /* in the end, other HAProxys serve all clients */
};

/* How some clients reach a service. */
struct entrance {
	uint32_t vip; /* its hop; PATH_NONE: by any HAProxy's own address */
	bool is_certain;
	bool is_closed; /* the plan disables its frontend */
	int64_t port; /* on which the VIP's holder is seen to listen, or 0 */
	const char *address;
};

struct judged_service {
	const char *name;
	struct backend_copy *copies;
	struct vec entrances; /* struct entrance: those that work before the action */
	struct vec ticks; /* size_t, sorted: where its state can change */
	struct vec stopping; /* size_t: the leaves on its routes that change */
};

struct judge {
	struct traffic_model w;
	struct blind_spots blind;
	struct arena *arena; /* of the result */
	const struct forecast *forecast; /* or NULL */
	struct map direct; /* the services of out.direct, to their indices */
	size_t first; /* earlier outages are ignored */
	size_t last;
	bool knows_binds;
	struct backend_copy *copies; /* per cluster.services */
	struct vec outages; /* struct interruption */
	struct vec cut; /* const char *, for out.cut */
	struct traffic_impact out;
};

/* One service at one tick. */

static bool traffic_has_server(const struct judge *j, const struct backend_copy *copy, size_t tick)
{
	TRAFFIC_MODEL_FOREACH_SERVER (server, &j->w, copy->backend) {
		if (traffic_model_serves(&j->w, server, tick))
			return true;
	}
	return traffic_model_count_new(&j->w, copy->backend, tick) > 0;
}

static bool traffic_use(const struct judge *j, struct backend_copy *copy, size_t tick)
{
	copy->is_used = true;
	copy->is_used_last |= tick == j->last;
	return traffic_has_server(j, copy, tick);
}

/* The HAProxys of a site have the same servers, so any stands in for one that is not read. */
static bool traffic_try_any(const struct judge *j, const struct judged_service *s, bool stands_in,
			    size_t tick)
{
	bool works = false;
	for (struct backend_copy *copy = s->copies; copy != NULL; copy = copy->next) {
		if (stands_in || traffic_model_is_running(&j->w, copy->haproxy, tick))
			works |= traffic_use(j, copy, tick) && copy->haproxy->is_readable;
	}
	return works;
}

static bool traffic_try(struct judge *j, const struct judged_service *s, const struct entrance *e,
			size_t tick)
{
	if (e->is_closed && tick != TICK_BEFORE)
		return false;
	if (e->vip == PATH_NONE)
		return traffic_try_any(j, s, false, tick);
	const char *host = traffic_model_holder(&j->w, e->vip, tick);
	if (host == NULL)
		return false;
	for (struct backend_copy *copy = s->copies; copy != NULL; copy = copy->next) {
		if (copy->haproxy->is_readable && same_text(copy->haproxy->host, host))
			return traffic_model_is_running(&j->w, copy->haproxy, tick) &&
			       (e->port == 0 ||
				!traffic_model_refuses(&j->w, host, e->address, e->port)) &&
			       traffic_use(j, copy, tick);
	}
	/* Its HAProxy lacks this backend. */
	for (size_t i = 0; i < j->w.cluster->instance_count; i++) {
		if (j->w.haproxys[i].is_readable && same_text(j->w.haproxys[i].host, host))
			return false;
	}
	const int8_t has_haproxy = traffic_model_has_haproxy(&j->w, host, tick);
	if (has_haproxy == TRI_UNKNOWN && host[0] != '\0' &&
	    !same_text(host, traffic_model_holder(&j->w, e->vip, TICK_BEFORE)))
		blind_spots_add(&j->blind, s->name,
				"holter could not see whether HAProxy runs on %s", host);
	return has_haproxy != TRI_FALSE && traffic_try_any(j, s, true, tick);
}

/* Whether some of its clients fail: TRI_*. Clears `is_partial` if all of them may. */
static int8_t traffic_fails(struct judge *j, const struct judged_service *s, size_t tick,
			    bool *is_partial)
{
	size_t broken = 0;
	bool is_certain = false;
	VEC_FOREACH (const struct entrance, e, &s->entrances) {
		if (traffic_try(j, s, e, tick))
			continue;
		broken++;
		is_certain |= e->is_certain;
	}
	if (broken == 0)
		return TRI_FALSE;
	*is_partial &= is_certain && broken < s->entrances.count;
	return is_certain || broken == s->entrances.count ? TRI_TRUE : TRI_UNKNOWN;
}

/* Its entrances and ticks. */

static bool traffic_closes(const struct judge *j, uint32_t route)
{
	const uint32_t hop = path_needed(j->w.path, route, HOP_FRONTEND);
	return hop != PATH_NONE &&
	       traffic_model_closes(&j->w, &j->w.cluster->proxies[path_hop(j->w.path, hop)->at]);
}

static void traffic_add_entrance(struct judge *j, struct judged_service *s, struct entrance e)
{
	const struct cluster *c = j->w.cluster;
	if (!traffic_try(j, s, &e, TICK_BEFORE))
		return;
	if (e.vip != PATH_NONE && path_hop(j->w.path, e.vip)->at != PATH_NONE) {
		const int64_t port = (int64_t)map_get(&j->w.ports, s->name);
		const char *holder = traffic_model_holder(&j->w, e.vip, TICK_BEFORE);
		e.address = c->vips[path_hop(j->w.path, e.vip)->at].address;
		if (port > 0 &&
		    links_find_listener(links_find_host(c, holder), e.address, port) != NULL &&
		    !traffic_model_refuses(&j->w, holder, e.address, port))
			e.port = port;
	}
	VEC_PUSH(&s->entrances, struct entrance, e);
}

/* Returns whether a VIP leads to it. */
static bool traffic_find_entrances(struct judge *j, struct judged_service *s, uint32_t service)
{
	const struct path *path = j->w.path;
	bool has_vip = false;
	bool is_closed = true;
	PATH_FOREACH_LINK (link, path, service) {
		if (path_hop(path, link->to)->kind != HOP_ROUTE)
			continue;
		const struct entrance e = {
			.vip = path_needed(path, link->to, HOP_VIP),
			.is_certain = !link->inferred && (link->kind == LINK_ALL || j->knows_binds),
			.is_closed = traffic_closes(j, link->to),
		};
		is_closed &= e.is_closed;
		has_vip |= e.vip != PATH_NONE;
		if (e.vip != PATH_NONE && path_hop(path, link->to)->state != HOP_DOWN)
			traffic_add_entrance(j, s, e);
	}
	if (has_vip || path_hop(path, service)->state == HOP_DOWN)
		return has_vip;
	traffic_add_entrance(
		j, s,
		(struct entrance){ .vip = PATH_NONE, .is_certain = true, .is_closed = is_closed });
	/* An HAProxy on no known host may be the cluster's own, read through a VIP. */
	VEC_FOREACH (const struct path_entry, entry, &path->entries) {
		if (s->copies->haproxy->host == NULL &&
		    path->cluster->unjoined.instances == path->cluster->instance_count)
			traffic_add_entrance(j, s, (struct entrance){ .vip = entry->vip });
	}
	return false;
}

static void traffic_watch_track(struct judged_service *s, const struct track *track)
{
	for (const struct track_change *change = track == NULL ? NULL : track->latest;
	     change != NULL && change->tick != TICK_BEFORE; change = change->earlier) {
		VEC_PUSH(&s->ticks, size_t, change->tick);
		if (track->leaf != CLUSTER_NONE)
			VEC_PUSH(&s->stopping, size_t, track->leaf);
	}
}

static void traffic_watch(const struct judge *j, struct judged_service *s, size_t leaf,
			  const char *host)
{
	traffic_watch_track(s, schedule_find(&j->w.schedule, leaf, host));
	traffic_watch_track(s, schedule_find(&j->w.schedule, CLUSTER_NONE, host));
}

/* Watches a VIP, and a leaf wherever that goes. */
static void traffic_follow(const struct judge *j, struct judged_service *s, size_t vip, size_t leaf)
{
	for (const struct track *t = schedule_first(&j->w.schedule, vip); t != NULL; t = t->next) {
		traffic_watch_track(s, t);
		traffic_watch(j, s, leaf, t->host);
	}
}

static int traffic_by_tick(const void *a, const void *b)
{
	const size_t *x = a;
	const size_t *y = b;
	return (*x > *y) - (*x < *y);
}

static void traffic_find_ticks(const struct judge *j, struct judged_service *s)
{
	const struct cluster *c = j->w.cluster;
	VEC_PUSH(&s->ticks, size_t, TICK_RESTARTING);
	VEC_PUSH(&s->ticks, size_t, TICK_RESTARTED);
	VEC_PUSH(&s->ticks, size_t, j->last);
	VEC_FOREACH (const struct entrance, e, &s->entrances) {
		if (e->vip != PATH_NONE)
			traffic_follow(j, s, traffic_model_vip_leaf(&j->w, e->vip),
				       c->balancer_count > 0 ? c->balancers[0] : CLUSTER_NONE);
	}
	for (const struct backend_copy *copy = s->copies; copy != NULL; copy = copy->next) {
		traffic_watch(j, s, copy->haproxy->leaf, copy->haproxy->host);
		TRAFFIC_MODEL_FOREACH_SERVER (server, &j->w, copy->backend) {
			traffic_watch(j, s, server->leaf, server->host);
			if (server->check_leaf != CLUSTER_NONE)
				traffic_watch(j, s, server->check_leaf, server->host);
			if (server->tracked != NULL)
				traffic_watch(j, s, server->tracked->leaf, server->tracked->host);
			if (server->vip != NULL)
				traffic_follow(j, s, server->vip->resource, server->leaf);
		}
	}
	vec_sort(&s->ticks, sizeof(size_t), traffic_by_tick);
	size_t *ticks = s->ticks.items;
	size_t count = 1;
	for (size_t i = 1; i < s->ticks.count; i++) {
		if (ticks[i] != ticks[count - 1])
			ticks[count++] = ticks[i];
	}
	s->ticks.count = count;
}

/* Its outage. */

static void traffic_add_gap(const struct judge *j, const struct judged_service *s, size_t from,
			    size_t to, struct interruption *outage)
{
	const struct tick *begin = schedule_tick(&j->w.schedule, from);
	const struct tick *end = schedule_tick(&j->w.schedule, to);
	const int64_t likely_ms = end->at.likely_ms - begin->at.likely_ms;
	struct span gap = { MAX(MIN(end->at.least_ms - begin->at.least_ms, likely_ms), 0),
			    likely_ms, MAX(end->at.most_ms - begin->at.most_ms, likely_ms) };
	if (from < j->first || (gap.most_ms == 0 && !end->is_untimed))
		return;
	if (!traffic_has_server(j, s->copies, to - 1) && s->copies->backend->servers_total > 0) {
		const int64_t *row =
			j->w.servers[s->copies->backend->first_server].proxy->row->numbers;
		const int64_t fall = row[HAP_CHECK_FALL];
		const int64_t rise = row[HAP_CHECK_RISE];
		gap.likely_ms += forecast_checks_ms(fall, rise, gap.likely_ms, PACE_LIKELY);
		gap.most_ms += forecast_checks_ms(fall, rise, gap.most_ms, PACE_MOST);
	}
	if (outage->count++ == 0)
		outage->begin_ms = begin->at.likely_ms;
	outage->span.least_ms += gap.least_ms;
	outage->span.likely_ms += gap.likely_ms;
	outage->span.most_ms += gap.most_ms;
	outage->is_unbounded |= end->is_untimed;
	outage->known &= !end->is_untimed && end->guessed_ms <= begin->at.most_ms;
}

static struct interruption traffic_replay(struct judge *j, const struct judged_service *s)
{
	struct interruption outage = {
		.service = s->name,
		.title = s->name,
		.known = true,
		.is_uncertain = true,
		.is_partial = true,
	};
	size_t since = TICK_BEFORE;
	VEC_FOREACH (const size_t, tick, &s->ticks) {
		const int8_t fails = traffic_fails(j, s, *tick, &outage.is_partial);
		outage.is_uncertain &= fails != TRI_TRUE;
		if (fails != TRI_FALSE && since == TICK_BEFORE) {
			since = *tick;
		} else if (fails == TRI_FALSE && since != TICK_BEFORE) {
			traffic_add_gap(j, s, since, *tick, &outage);
			since = TICK_BEFORE;
		}
	}
	outage.lasts = since != TICK_BEFORE && j->first == TICK_BEFORE;
	outage.is_uncertain |= outage.lasts && j->w.schedule.has_failed_start;
	if (outage.lasts && outage.count++ == 0)
		outage.begin_ms = schedule_tick(&j->w.schedule, since)->at.likely_ms;
	return outage;
}

/* Whether clients fail if this server stops while it is in rotation. HAProxy cannot redispatch
 * from a server that has all clients; among backups, a stick table may hold any. */
static bool traffic_is_exposed(const struct cluster_service *backend,
			       const struct network_proxy *conf, const struct hap_row *row)
{
	if (hap_is_backup(row))
		return backend->servers_serving == 0;
	return backend->servers_serving == 1 || backend->is_database || conf == NULL ||
	       !conf->redispatches;
}

/* The first tick at which a running server has stopped, or NULL. */
static const size_t *traffic_find_stop(const struct judge *j, const struct judged_service *s,
				       const struct modeled_server *server)
{
	if (!traffic_model_is_alive(&j->w, server, TICK_BEFORE))
		return NULL;
	VEC_FOREACH (const size_t, tick, &s->ticks) {
		if (!traffic_model_is_alive(&j->w, server, *tick))
			return tick;
	}
	return NULL;
}

/* Whether an HAProxy stops, or a VIP leaves its host, even if that takes no measurable time. */
static bool traffic_loses_clients(const struct judge *j, const struct judged_service *s,
				  const struct modeled_haproxy *haproxy)
{
	bool loses = false;
	VEC_FOREACH (const size_t, tick, &s->ticks) {
		loses |= !traffic_model_is_running(&j->w, haproxy, *tick);
		VEC_FOREACH (const struct entrance, e, &s->entrances)
			loses |= e->vip != PATH_NONE &&
				 same_text(traffic_model_holder(&j->w, e->vip, TICK_BEFORE),
					   haproxy->host) &&
				 !same_text(traffic_model_holder(&j->w, e->vip, *tick),
					    haproxy->host);
	}
	return loses;
}

/* An HTTP client repeats its request. That of a TCP service has to log in again, and notices. */
static void traffic_count_cut(struct judge *j, const struct judged_service *s, bool is_interrupted)
{
	int64_t count = 0;
	for (const struct backend_copy *copy = s->copies; copy != NULL; copy = copy->next) {
		if (copy->backend->is_http)
			continue;
		const bool cuts_all = is_interrupted || traffic_loses_clients(j, s, copy->haproxy);
		TRAFFIC_MODEL_FOREACH_SERVER (server, &j->w, copy->backend) {
			if (cuts_all || traffic_find_stop(j, s, server) != NULL)
				count += MAX(server->proxy->row->numbers[HAP_SCUR], 0);
		}
	}
	j->out.cut_sessions += count;
	if (count > 0)
		VEC_PUSH(&j->cut, const char *, s->name);
}

/* Whether a server stops without a drain, while others could have served its clients. */
static bool traffic_lags(const struct judge *j, const struct judged_service *s,
			 const struct backend_copy *copy)
{
	const struct cluster_service *backend = copy->backend;
	TRAFFIC_MODEL_FOREACH_SERVER (server, &j->w, backend) {
		if (!server->serves || server->taken != TAKEN_NOT)
			continue;
		const size_t *tick = traffic_find_stop(j, s, server);
		if (tick == NULL || !traffic_has_server(j, copy, *tick))
			continue;
		const struct network_proxy *conf =
			traffic_model_find_conf(copy->haproxy, backend->backend);
		if (traffic_is_exposed(backend, conf, server->proxy->row))
			return true;
	}
	return false;
}

/* Whether a backend ends up only with servers that nobody has seen working. */
static bool traffic_is_untried(const struct judge *j, const struct backend_copy *copy)
{
	TRAFFIC_MODEL_FOREACH_SERVER (server, &j->w, copy->backend) {
		if (server->is_kept == TRI_TRUE && traffic_model_serves(&j->w, server, j->last))
			return false;
	}
	return traffic_has_server(j, copy, j->last);
}

static void traffic_add_outage(struct judge *j, const struct interruption *outage)
{
	map_add(&j->out.indexes, outage->service, j->outages.count);
	VEC_PUSH(&j->outages, struct interruption, *outage);
}

static void traffic_note_resources(struct judge *j, const struct judged_service *s)
{
	VEC_FOREACH (const size_t, leaf, &s->stopping) {
		const struct pcmk_resource *all = j->w.cluster->pacemaker->resources;
		for (int32_t i = (int32_t)*leaf; i >= 0; i = all[i].parent) {
			const char *id = all[i].id;
			/* Later members of a group are down for longer, and may have other clients. */
			if (all[i].kind == PCMK_GROUP &&
			    *leaf + 1 != pcmk_subtree_end(j->w.cluster->pacemaker, (size_t)i))
				break;
			if (id != NULL && name_find_instance(&j->out.resources, id) == MAP_NONE)
				map_add(&j->out.resources,
					arena_strndup(j->arena, id, name_base_len(id)), 0);
		}
	}
}

static void traffic_judge_service(struct judge *j, struct backend_copy *copies)
{
	const uint32_t hop = path_service(j->w.path, copies->backend->backend);
	if (hop == PATH_NONE || path_hop(j->w.path, hop)->at == PATH_NONE)
		return;
	struct judged_service s = { .name = arena_strdup(j->arena, copies->backend->shared_name),
				    .copies = copies };
	const bool has_vip = traffic_find_entrances(j, &s, hop);
	traffic_find_ticks(j, &s);
	const struct interruption outage = traffic_replay(j, &s);
	if (outage.count > 0) {
		traffic_add_outage(j, &outage);
		traffic_note_resources(j, &s);
	}
	traffic_count_cut(j, &s, outage.count > 0 && !outage.is_uncertain && !outage.is_partial);
	for (struct backend_copy *copy = copies; copy != NULL && !outage.lasts; copy = copy->next) {
		copy->is_idle = has_vip && s.entrances.count > 0 && !copy->is_used_last &&
				copy->haproxy->host != NULL;
		if (!copy->is_used)
			continue;
		if (j->w.renewed != NULL && copy->is_used_last && traffic_is_untried(j, copy))
			blind_spots_add(&j->blind, s.name,
					"haproxy.cfg has no server for %s that is known to work",
					s.name);
		if (traffic_lags(j, &s, copy))
			map_add(&j->out.lagging, s.name, 0);
		blind_spots_check_backend(&j->blind, copy->backend, has_vip || outage.count > 0);
	}
	vec_done(&s.entrances);
	vec_done(&s.ticks);
	vec_done(&s.stopping);
}

/* All services. */

static const char *traffic_name(const struct path *path, uint32_t service)
{
	const struct hop *hop = path_hop(path, service);
	return hop->at == PATH_NONE ? hop->name : path->cluster->services[hop->at].shared_name;
}

/* Whether a service is only a VIP in front of backends, which are judged by themselves. */
static bool traffic_is_entrance(const struct path *path, uint32_t service)
{
	const struct cluster *c = path->cluster;
	PATH_FOREACH_LINK (link, path, service) {
		const struct hop *hop = path_hop(path, link->to);
		if (hop->kind == HOP_VIP &&
		    (!vips_leads_to_haproxy(c, hop->name) || vips_has(c, hop->name, VIP_CLAIMED)))
			return false;
	}
	return c->service_count > 0 && path_needed(path, service, HOP_VIP) != PATH_NONE;
}

static void traffic_find_direct(struct judge *j)
{
	const struct forecast *forecast = j->forecast;
	struct vec found = { 0 };
	for (size_t i = 0; forecast != NULL && i < forecast->count; i++) {
		const char *name = forecast->items[i].service;
		const uint32_t hop = path_service(j->w.path, name);
		if (hop != PATH_NONE && path_hop(j->w.path, hop)->at == PATH_NONE &&
		    !traffic_is_entrance(j->w.path, hop) && map_add(&j->direct, name, found.count))
			VEC_PUSH(&found, struct interruption, forecast->items[i]);
	}
	j->out.direct_count = found.count;
	j->out.direct = vec_give(&found, sizeof(*j->out.direct), j->arena);
}

/* The outage of a hop that a service needs, or NULL. */
static const struct interruption *traffic_find_needed(const struct judge *j, uint32_t hop)
{
	const struct interruption *all = j->outages.items;
	if (path_hop(j->w.path, hop)->kind != HOP_SERVICE)
		return NULL;
	const char *name = traffic_name(j->w.path, hop);
	const size_t at = map_get(&j->out.indexes, name);
	if (at != MAP_NONE)
		return &all[at];
	return MAP_FIND(&j->direct, name, j->out.direct);
}

/* Names a service that is seen to call an interrupted one. For a lasting outage, see
 * traffic_find_dependents(). */
static void traffic_name_caller(struct judge *j, uint32_t service)
{
	const char *name = traffic_name(j->w.path, service);
	if (map_get(&j->out.indexes, name) != MAP_NONE ||
	    path_hop(j->w.path, service)->state == HOP_DOWN)
		return;
	PATH_FOREACH_LINK (link, j->w.path, service) {
		const struct interruption *needed = traffic_find_needed(j, link->to);
		if (link->inferred && needed != NULL && !needed->lasts)
			blind_spots_name(&j->blind, name);
	}
}

/* Gives a service the outage of one that it is known to need. Returns whether that is new. */
static bool traffic_inherit(struct judge *j, uint32_t service)
{
	const struct path *path = j->w.path;
	const char *name = traffic_name(path, service);
	const size_t own = map_get(&j->out.indexes, name);
	struct interruption *all = j->outages.items;
	if (map_get(&j->direct, name) != MAP_NONE)
		return false;
	PATH_FOREACH_LINK (link, path, service) {
		if (link->kind != LINK_ALL || link->inferred)
			continue;
		const struct interruption *needed = traffic_find_needed(j, link->to);
		if (needed == NULL || (own != MAP_NONE && all[own].lasts >= needed->lasts))
			continue;
		struct interruption outage = *needed;
		outage.service = outage.title = arena_strdup(j->arena, name);
		outage.is_inherited = true;
		outage.is_uncertain |= outage.is_partial || outage.leader;
		outage.is_partial = outage.leader = false;
		if (own == MAP_NONE)
			traffic_add_outage(j, &outage);
		else
			all[own] = outage;
		return true;
	}
	return false;
}

static void traffic_judge_services(struct judge *j)
{
	const struct cluster *c = j->w.cluster;
	struct map firsts = { 0 };
	j->copies = arena_array(j->w.arena, c->service_count, sizeof(*j->copies));
	for (size_t i = c->service_count; i-- > 0;) {
		const size_t next = map_get(&firsts, c->services[i].shared_name);
		j->copies[i] =
			(struct backend_copy){ .backend = &c->services[i],
					       .haproxy = traffic_model_haproxy_of(&j->w,
										   &c->services[i]),
					       .next = next == MAP_NONE ? NULL : &j->copies[next] };
		map_set(&firsts, c->services[i].shared_name, i);
	}
	for (size_t i = 0; i < c->service_count; i++) {
		if (map_get(&firsts, c->services[i].shared_name) == i)
			traffic_judge_service(j, &j->copies[i]);
	}
	map_done(&firsts);
}

static void traffic_follow_needs(struct judge *j)
{
	traffic_find_direct(j);
	for (bool spreads = true; spreads;) {
		spreads = false;
		VEC_FOREACH (const uint32_t, service, &j->w.path->services)
			spreads |= traffic_inherit(j, *service);
	}
	VEC_FOREACH (const uint32_t, service, &j->w.path->services)
		traffic_name_caller(j, *service);
	map_done(&j->direct);
}

static void traffic_run(struct judge *j)
{
	struct traffic_impact *out = &j->out;
	j->last = j->w.schedule.ticks.count - 1;
	j->knows_binds = links_have_all_confs(j->w.cluster);
	traffic_model_connect(&j->w);
	blind_spots_init(&j->blind, &j->w, j->arena);
	traffic_judge_services(j);
	traffic_follow_needs(j);
	blind_spots_check_vips(&j->blind);
	blind_spots_check_clones(&j->blind);
	out->doubt_ms = j->blind.worst_ms;
	out->doubt = blind_spots_end(&j->blind, &out->unknown);
	vec_sort(&j->outages, sizeof(*out->outages), forecast_longest_first);
	out->count = j->outages.count;
	out->outages = vec_give(&j->outages, sizeof(*out->outages), j->arena);
	for (size_t i = 0; i < out->count; i++)
		map_set(&out->indexes, out->outages[i].service, i);
	out->cut.count = j->cut.count;
	out->cut.items = vec_give(&j->cut, sizeof(const char *), j->arena);
	map_give(&out->indexes, j->arena);
	map_give(&out->lagging, j->arena);
	map_give(&out->resources, j->arena);
}

/* Backup servers get requests once no other server does. */
static void traffic_count_servers(const struct judge *j, const struct backend_copy *copy,
				  struct preview *preview)
{
	struct preview_backend found = { .is_idle = copy->is_idle };
	size_t won = traffic_model_count_new(&j->w, copy->backend, j->last);
	size_t active_lost = 0;
	size_t active_left = 0;
	TRAFFIC_MODEL_FOREACH_SERVER (server, &j->w, copy->backend) {
		const struct hap_row *row = server->proxy->row;
		if (server->taken != TAKEN_NOT || traffic_model_is_lost(&j->w, server, j->last)) {
			const bool was_used = hap_gets_clients(row) &&
					      (server->taken != TAKEN_NOT ||
					       traffic_model_is_alive(&j->w, server, TICK_BEFORE));
			found.lost += was_used;
			active_lost += was_used && !hap_is_backup(row);
		} else if (server->serves) {
			found.left++;
			active_left += !hap_is_backup(row);
		} else {
			won += traffic_model_serves(&j->w, server, j->last);
		}
	}
	if (won >= found.lost)
		return;
	found.on_backup = active_lost > won && active_left == 0 && found.left > 0;
	found.lost -= won;
	found.left += won;
	found.instance = arena_strdup(j->arena, copy->backend->instance);
	found.node = arena_strdup(j->arena, copy->haproxy->host);
	found.backend = arena_strdup(j->arena, copy->backend->backend);
	found.service = arena_strdup(j->arena, copy->backend->shared_name);
	VEC_PUSH(&preview->backends, struct preview_backend, found);
}

/* Unlike traffic_inherit(), this also supposes that applications need their database. */
static void traffic_find_dependents(const struct judge *j, struct preview *preview)
{
	struct path *path = path_copy(j->w.path);
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct interruption *outage =
			preview_find_outage(&j->out, traffic_name(path, *service));
		if (outage == NULL || !outage->lasts || outage->is_inherited)
			continue;
		path_hop(path, *service)->fault = FAULT_DOWN;
		if (path_is_database(path, *service))
			path_suppose_needs(path, *service);
	}
	path_solve(path);
	VEC_FOREACH (const uint32_t, service, &path->services) {
		const struct hop *hop = path_hop(path, *service);
		const uint32_t need = path_failed_need(path, *service);
		if (need != PATH_NONE && hop->fault != FAULT_DOWN &&
		    path_hop(path, need)->fault == FAULT_DOWN)
			VEC_ADD(&preview->dependents, struct preview_dependent,
				arena_strdup(j->arena, hop->name),
				arena_strdup(j->arena, path_hop(path, need)->name), hop->probable);
	}
	path_free(path);
}

void traffic_judge(struct preview *preview, const struct plan *plan, const struct path *path,
		   const struct forecast_input *input)
{
	const struct cluster *c = input->cluster;
	struct judge j = { .w = { .cluster = c,
				  .path = path,
				  .plan = plan,
				  .renewed = preview->renewed,
				  .arena = arena_new() },
			   .forecast = &preview->forecast,
			   .arena = preview->arena };
	schedule_init(&j.w.schedule, input, j.w.arena);
	schedule_end(&j.w.schedule, &preview->expected, &preview->expected_ids);
	for (size_t i = 0; i < c->node_count; i++) {
		if (preview_loses_node(preview, plan, c->nodes[i].name))
			schedule_lose(&j.w.schedule, c->nodes[i].name);
	}
	traffic_run(&j);
	/* If only one of Pacemaker's HAProxys is read, it stands for the one that takes over. */
	const bool stands_in =
		c->instance_count == 1 && preview->balancers.count > 0 && !preview->no_balancer;
	for (size_t i = 0; i < c->service_count; i++) {
		if (stands_in || traffic_model_is_running(&j.w, j.copies[i].haproxy, j.last))
			traffic_count_servers(&j, &j.copies[i], preview);
	}
	if (j.out.count > 0 && j.out.outages[0].lasts)
		traffic_find_dependents(&j, preview);
	preview->traffic = j.out;
	schedule_done(&j.w.schedule);
	arena_free(j.w.arena);
}

void traffic_replace_outages(struct traffic_impact *traffic, const struct path *path,
			     const struct forecast_input *input, struct arena *arena)
{
	static const struct plan none;
	struct judge j = {
		.w = { .cluster = input->cluster,
		       .path = path,
		       .plan = &none,
		       .arena = arena_new() },
		.arena = arena,
	};
	schedule_init(&j.w.schedule, input, j.w.arena);
	j.first = j.w.schedule.last_begins;
	traffic_run(&j);
	schedule_done(&j.w.schedule);
	arena_free(j.w.arena);
	traffic->outages = j.out.outages;
	traffic->count = j.out.count;
	traffic->indexes = j.out.indexes;
	traffic->resources = j.out.resources;
}
