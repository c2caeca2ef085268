/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The page of a service: each hop of its path on a line that leads to its details and actions. */

#include "base/find_text.h"
#include "base/same.h"
#include "base/text.h"
#include "model/day.h"
#include "model/network/network.h"
#include "model/problem.h"
#include "report/problems/path_line.h"
#include "report/tables/paths.h"
#include "report/tables/service_status.h"
#include "report/tables/words.h"
#include "views/details_page.h"

#define HEALTHY_SERVERS_MAX 12 /* the backend's page has all */
#define OUTAGES_MAX         10

struct hop_walk {
	struct details *d;
	const struct path *path;
	uint32_t root; /* the root cause, or PATH_NONE */
	bool is_probable;
	bool *is_listed; /* per hop */
	size_t healthy_servers;
};

static const char *details_hops_label(enum hop_kind kind)
{
	switch (kind) {
	case HOP_SERVICE: return "needs";
	case HOP_VIP: return "VIP";
	case HOP_HAPROXY: return "HAProxy";
	default: return path_kind_word(kind);
	}
}

static const char *details_hops_join(const char *first, const char *second, struct arena *arena)
{
	return second[0] == '\0' ? first : arena_printf(arena, "%s  %s", first, second);
}

/* A hop's mark and state, in the words of the page that it leads to. */
static struct path_stop details_hops_stop(const struct hop_walk *walk, uint32_t index,
					  char *scratch)
{
	const struct details *d = walk->d;
	const struct hop *hop = path_hop(walk->path, index);
	struct path_stop stop = path_line_stop(d->wc, index, d->arena);
	if (hop->kind == HOP_SERVICE) {
		stop.mark = service_status_of(d->wc, index).mark;
		stop.detail = service_status_of(d->wc, index).word;
	} else if (hop->kind == HOP_RESOURCE && hop->fault == FAULT_NONE) {
		stop.mark = words_resource_mark(d->wc, hop->at);
		stop.detail = resource_state_word(d->wc, hop->at, scratch);
	} else if (hop->fault == FAULT_OTHER_ROLE) {
		stop.mark = MARK_OFF;
	} else if (hop->kind == HOP_SERVER && !path_is_failing(walk->path, hop->at) &&
		   hop->state != HOP_DEGRADED) {
		stop.mark = details_proxy_mark(d, hop->at);
		proxy_check_words(d->cluster->proxies[hop->at].row, scratch, SCRATCH_SIZE);
		stop.detail = details_hops_join(details_proxy_word(d, hop->at), scratch, d->arena);
	} else if (hop->state != HOP_OK && stop.detail[0] == '\0') {
		stop.detail = path_state_word(hop->state);
	}
	return stop;
}

static void details_hops_add_line(struct hop_walk *walk, uint32_t index)
{
	struct details *d = walk->d;
	const struct hop *hop = path_hop(walk->path, index);
	walk->is_listed[index] = true;
	if (hop->kind == HOP_SERVER && hop->state == HOP_OK &&
	    walk->healthy_servers++ >= HEALTHY_SERVERS_MAX)
		return;
	char scratch[SCRATCH_SIZE];
	const struct path_stop stop = details_hops_stop(walk, index, scratch);
	const struct subject subject = paths_hop_subject(d->wc, index);
	const char *node = path_node_name(walk->path, index);
	const char *name = text_or(hop->name, "?");
	if (node != NULL && hop->kind != HOP_FRONTEND && hop->kind != HOP_BACKEND &&
	    !text_has_prefix(name, node))
		name = arena_printf(d->arena, "%s on %s", name, node);
	details_marked(d, stop.mark, details_hops_label(hop->kind),
		       details_hops_join(name, stop.detail, d->arena));
	if (subject.kind != SUBJECT_NONE)
		page_link(d->page, &subject);
	if (index == walk->root)
		page_tail(d->page, ROLE_STRONG,
			  walk->is_probable ? "(probable root cause)" : "(root cause)");
}

/* Behind a backend or a group, everything is listed. Behind any other hop, only what explains its
 * state: a healthy VIP and its resource are the same to a reader. */
static bool details_hops_is_followed(const struct hop *from, const struct path_link *link)
{
	switch (from->kind) {
	case HOP_SERVICE: return false;
	case HOP_ROUTE:
	case HOP_BACKEND: return true;
	case HOP_RESOURCE: return link->kind == LINK_ALL || link->to == from->via;
	default: return link->to == from->via;
	}
}

/* Lists a hop and what it needs, depth first. */
static void details_hops_add_tree(struct hop_walk *walk, uint32_t top)
{
	struct vec pending = { 0 };
	struct vec needed = { 0 };
	VEC_PUSH(&pending, uint32_t, top);
	while (pending.count > 0) {
		const uint32_t index = ((const uint32_t *)pending.items)[--pending.count];
		const struct hop *hop = path_hop(walk->path, index);
		if (walk->is_listed[index])
			continue;
		if (hop->kind != HOP_ROUTE)
			details_hops_add_line(walk, index);
		PATH_FOREACH_LINK (link, walk->path, index) {
			if (details_hops_is_followed(hop, link))
				VEC_PUSH(&needed, uint32_t, link->to);
		}
		while (needed.count > 0)
			VEC_PUSH(&pending, uint32_t,
				 ((const uint32_t *)needed.items)[--needed.count]);
	}
	vec_done(&needed);
	vec_done(&pending);
}

/* They have the same servers, so a healthy frontend or backend is left out. */
static void details_hops_add_other_routes(struct hop_walk *walk, uint32_t service)
{
	const struct path *path = walk->path;
	const uint32_t shown = service_status_route(path, service);
	size_t count = 0;
	PATH_FOREACH_LINK (route, path, service) {
		if (route->to == shown || path_hop(path, route->to)->kind != HOP_ROUTE)
			continue;
		if (count++ == 0)
			details_section(walk->d, "Other routes", "");
		PATH_FOREACH_LINK (link, path, route->to) {
			const struct hop *hop = path_hop(path, link->to);
			if (hop->kind == HOP_VIP || hop->kind == HOP_HAPROXY ||
			    (hop->state != HOP_OK && !walk->is_listed[link->to]))
				details_hops_add_line(walk, link->to);
		}
	}
}

static void details_hops_add_path(struct hop_walk *walk, uint32_t service)
{
	const uint32_t route = service_status_route(walk->path, service);
	details_section(walk->d, "Path", "in the order of a request");
	if (route != PATH_NONE)
		details_hops_add_tree(walk, route);
	PATH_FOREACH_LINK (link, walk->path, service) {
		if (path_hop(walk->path, link->to)->kind != HOP_ROUTE)
			details_hops_add_tree(walk, link->to);
	}
	if (walk->healthy_servers > HEALTHY_SERVERS_MAX)
		details_say(walk->d, ROLE_DIM, "Healthy servers not listed: %zu.",
			    walk->healthy_servers - HEALTHY_SERVERS_MAX);
}

static void details_hops_add_outages(struct details *d, const char *name)
{
	const struct day_entity *entity = day_find(d->wc->day, "service", name);
	char text[32];
	size_t count = 0;
	if (entity == NULL || entity->available_ppm < 0)
		return;
	details_section(d, "Last 24 hours",
			arena_printf(d->arena, "recording, as of %s",
				     CLOCK_LOCAL(d->wc->day->to_ms, CLOCK_MINUTES)));
	details_rowf(d, "availability", ROLE_TEXT, "%s over %s", day_availability(entity, text),
		     CLOCK_DURATION(entity->known_ms));
	for (size_t i = entity->spans.count; i-- > 0;) {
		const struct day_span *span = &entity->spans.items[i];
		if (span->state == DAY_UNKNOWN || count++ >= OUTAGES_MAX)
			continue;
		details_rowf(d, span->state == DAY_PLANNED ? "planned" : "outage", ROLE_TEXT,
			     "%s for %s%s%s", CLOCK_LOCAL(span->from_ms, CLOCK_MINUTES),
			     CLOCK_DURATION(day_span_ms(span)), span->cause[0] == '\0' ? "" : ": ",
			     span->cause);
	}
	if (count > OUTAGES_MAX)
		details_say(d, ROLE_DIM, "… and %zu more.", count - OUTAGES_MAX);
}

/* The page of a probe, or of a VIP on no known node. */
static void details_hops_add_single(struct details *d, uint32_t service, uint32_t index)
{
	const struct path *path = d->wc->problems->path;
	const struct hop *hop = path_hop(path, index);
	const struct network_vip *vip = network_find_vip(d->cluster, hop->name);
	details_title(d, path_line_stop(d->wc, index, d->arena).mark,
		      arena_printf(d->arena, "Services › %s %s", details_hops_label(hop->kind),
				   hop->name),
		      "%s", path_state_word(hop->state));
	details_section(d, "Details", "");
	if (hop->kind == HOP_PROBE) {
		const struct network_probe *probe = &network_of(d->cluster)->probes[hop->at];
		details_row(d, "last request", ROLE_TEXT,
			    probe->works == TRI_TRUE ? "succeeded" : "failed");
		details_row(d, "last error", ROLE_WARNING, probe->reason);
	} else {
		details_row(d, "held by", ROLE_TEXT,
			    text_or(vip == NULL ? NULL : network_holder_name(vip),
				    "no monitored host"));
	}
	VEC_FOREACH (const uint32_t, user, &path->services) {
		if (paths_find_hop(path, *user, hop->name) == PATH_NONE)
			continue;
		const char *name = path_hop(path, *user)->name;
		details_marked(
			d, service_status_of(d->wc, *user).mark, "service",
			details_hops_join(name, service_status_of(d->wc, *user).word, d->arena));
		details_link(d, SUBJECT_PATH, name);
	}
	DETAILS_PROBLEMS_OF(d, related_problems_of_path(d->wc, service, d->arena));
}

/* NULL for a service without HAProxy. */
static const struct cluster_service *details_hops_find_backend(const struct cluster *cluster,
							       const char *name)
{
	return FIND_BY(cluster->services, cluster->service_count, shared_name, name);
}

void details_hops(struct details *d, const struct subject *subject)
{
	const uint32_t service = paths_find_service(d->wc, subject);
	if (service == PATH_NONE) {
		details_gone(d, subject);
		return;
	}
	const struct path *path = d->wc->problems->path;
	if (subject->kind == SUBJECT_HOP) {
		details_hops_add_single(d, service, paths_find_hop(path, service, subject->key));
		return;
	}
	const struct hop *hop = path_hop(path, service);
	struct hop_walk walk = {
		.d = d,
		.path = path,
		.root = hop->state >= HOP_DEGRADED ? hop->root : PATH_NONE,
		.is_probable = hop->probable,
		.is_listed = arena_array(d->arena, path->hops.count, sizeof(bool)),
	};
	details_title(d, service_status_of(d->wc, service).mark,
		      arena_printf(d->arena, "Services › %s", hop->name), "%s",
		      service_status_of(d->wc, service).word);
	details_answer_service(d, hop->name);
	details_hops_add_path(&walk, service);
	DETAILS_PROBLEMS_OF(d, related_problems_of_path(d->wc, service, d->arena));
	details_trend(d, "Traffic", hop->name, TREND_SPAN_MS);
	details_clients(d, details_hops_find_backend(d->cluster, hop->name), NULL);
	details_hops_add_other_routes(&walk, service);
	details_trend(d, "Traffic", hop->name, CLOCK_DAY_MS);
	details_hops_add_outages(d, hop->name);
}
