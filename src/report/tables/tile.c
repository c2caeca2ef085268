/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds the status tiles of clusters, nodes, services and resources for the wall and web pages. */

#include "report/tables/tile.h"

#include <stdio.h>
#include <string.h>

#include "base/clock.h"
#include "base/map.h"
#include "base/text.h"
#include "diagnosis/wording/impact.h"
#include "diagnosis/wording/item_impact.h"
#include "diagnosis/wording/sentence.h"
#include "model/bundle.h"
#include "model/live_incident.h"
#include "model/placement/placement.h"
#include "model/problem.h"
#include "model/roles.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/verdict.h"
#include "report/tables/words.h"

static struct tile_set tile_make_set(size_t most, struct arena *arena)
{
	return (struct tile_set){ .items = arena_array(arena, most, sizeof(struct tile)) };
}

/* "5 resources, 6/6 servers"; "5 resources unknown" of a node that is UNCLEAN */
static const char *tile_node_text(const struct world_cluster *wc, const struct cluster_node *node,
				  struct arena *arena)
{
	char piece[64];
	char text[SCRATCH_SIZE] = "";
	bool unclean = pacemaker_node_is_unclean(node->pcmk);
	snprintf(piece, sizeof(piece), "%zu resource%s%s", node->instances,
		 text_plural(node->instances), unclean && node->instances > 0 ? " unknown" : "");
	if (node->pcmk != NULL)
		cell_append(text, sizeof(text), ", ", piece);
	words_node_servers(wc, node, piece, sizeof(piece));
	cell_append(piece, sizeof(piece), " ", "servers");
	if (node->server_count > 0)
		cell_append(text, sizeof(text), ", ", piece);
	return arena_strdup(arena, text);
}

/* Why a node that is online has a mark, since a small tile has no text: "1 failed", "1 of 2 links"; or NULL. */
static const char *tile_node_fault(const struct cluster *cluster, const struct cluster_node *node,
				   struct arena *arena)
{
	size_t links = 0;
	size_t up = 0;
	if (node->instances_failed > 0)
		return arena_printf(arena, "%zu failed", node->instances_failed);
	if (node_mark(cluster, node) != MARK_OK)
		return NULL;
	if (node->coro != NULL)
		corosync_links_of(cluster, node->coro, &links, &up);
	if (up < links)
		return arena_printf(arena, "%zu/%zu links", up, links);
	size_t unused = node->servers_once.total - words_node_count_healthy(node);
	if (unused == 0 || node->servers_mark < MARK_WARNING)
		return NULL;
	return arena_printf(arena, "%zu server%s down", unused, text_plural(unused));
}

struct tile_set tile_nodes(const struct world_cluster *wc, int64_t now_ms, struct arena *arena)
{
	const struct cluster *cluster = world_joined(wc);
	const size_t count = cluster == NULL ? 0 : cluster->node_count;
	struct tile_set set = tile_make_set(count, arena);
	for (size_t i = 0; i < count; i++) {
		const struct cluster_node *node = &cluster->nodes[i];
		if (bundle_is_guest(node))
			continue;
		const bool alone = words_node_lacks_quorum(cluster, node);
		const char *state = alone ? "no quorum" : node_state_word(cluster, node);
		const char *fault = alone ? NULL : tile_node_fault(cluster, node, arena);
		set.items[set.count++] = (struct tile){
			.mark = alone ? MARK_CRITICAL : nodes_table.mark(wc, i),
			.name = node->name,
			.word = fault == NULL ? state : arena_printf(arena, "%s, %s", state, fault),
			.text = tile_node_text(wc, node, arena),
			.old = table_row_is_late(&nodes_table, wc, i, now_ms),
		};
	}
	return set;
}

/* Adds a service, with one tile for all instances of HAProxy. */
static void tile_add_service(const struct world_cluster *wc, size_t index, int64_t now_ms,
			     struct tile_set *set, struct map *names, struct arena *arena)
{
	const struct cluster *cluster = wc->cluster;
	const struct cluster_service *service = &cluster->services[index];
	enum mark mark = service_mark(wc, service);
	size_t known = map_add_or_get(names, service->shared_name, set->count);
	if (known == set->count)
		set->items[set->count++] =
			(struct tile){ .mark = MARK_NONE, .name = service->name };
	struct tile *tile = &set->items[known];
	/* The instance with the worst state decides, and of equal ones, one that still responds. */
	if (mark < tile->mark || (mark == tile->mark && !tile->old))
		return;
	tile->mark = mark;
	tile->old = table_row_is_late(&services_table, wc, index, now_ms);
	tile->word = text_or(service_word(wc, service), "?");
	/* Servers do not matter if clients cannot reach the service, and prove nothing without checks. */
	char roles[SCRATCH_SIZE];
	const char *summary = roles_summary(cluster, service, roles, sizeof(roles));
	if (service->servers_total > 0 && summary == NULL && service->purpose != PURPOSE_UNUSED &&
	    service_reach(wc, service) == REACH_WELL && !words_service_is_unchecked(wc, service) &&
	    words_service_losing(wc, service) < SEVERITY_WARNING &&
	    live_incidents_state(wc->problems, ENTITY_BACKEND, service->shared_name)->health !=
		    HEALTH_RECOVERING)
		tile->word = arena_printf(arena, "%s %s", tile->word,
					  words_service_servers(wc, service, roles, sizeof(roles)));
	size_t failing = words_service_count_failing(cluster, service);
	if (failing > 0 && mark == MARK_INFO)
		tile->word = arena_printf(arena, "%s, %zu failing", tile->word, failing);
	tile->text = service->resource == CLUSTER_NONE
			     ? arena_strdup(arena, text_or(summary, ""))
			     : cluster->resources[service->resource].pcmk->id;
}

struct tile_set tile_services(const struct world_cluster *wc, int64_t now_ms, struct arena *arena)
{
	const struct cluster *cluster = world_joined(wc);
	const size_t count = cluster == NULL ? 0 : cluster->service_count;
	struct tile_set set = tile_make_set(count, arena);
	struct map names = { 0 };
	for (size_t i = 0; i < count; i++)
		tile_add_service(wc, i, now_ms, &set, &names, arena);
	map_done(&names);
	return set;
}

static bool tile_must_stop(const struct cluster *cluster, size_t index)
{
	return words_resources_must_stop(cluster) &&
	       placement_role(cluster, index, NULL) > PCMK_ROLE_STOPPED;
}

/* The state of a resource. A tile has no flags, so that the words must include "unmanaged" and "must stop". */
static const char *tile_resource_text(const struct world_cluster *wc, size_t index,
				      struct arena *arena)
{
	char scratch[SCRATCH_SIZE];
	const char *word = resource_state_word(wc, index, scratch);
	if (tile_must_stop(wc->cluster, index))
		return arena_printf(arena, "%s, must stop", word);
	/* The state of a managed group or clone counts its unmanaged members. */
	const struct pcmk_resource *r = wc->cluster->resources[index].pcmk;
	const bool is_counted = !pcmk_is_leaf(r) && r->managed != TRI_FALSE;
	if (is_counted || !resource_is_only_unmanaged(wc->cluster, index))
		return arena_strdup(arena, word);
	return arena_printf(arena, "%s, unmanaged", word);
}

struct tile_set tile_resources(const struct world_cluster *wc, int64_t now_ms, struct arena *arena)
{
	const struct cluster *cluster = world_joined(wc);
	size_t count = cluster == NULL ? 0 : cluster->resource_count;
	struct tile_set set = tile_make_set(count, arena);
	char scratch[SCRATCH_SIZE];
	for (size_t i = 0; i < count; i = resource_end(cluster, i)) {
		enum mark mark = words_resource_mark(wc, i);
		/* The state is unknown, and a tile has no room for the last known one. */
		bool known = mark != MARK_UNKNOWN;
		const char *word = known ? tile_resource_text(wc, i, arena) : "unknown";
		/* Pacemaker calls it started, whatever state its application is in. */
		const struct application *a = words_resource_find_critical(wc, i);
		if (a != NULL && resource_mark(cluster, i) < MARK_UNKNOWN) {
			mark = MARK_CRITICAL;
			word = words_application_state(wc, a);
		}
		set.items[set.count++] = (struct tile){
			.mark = mark,
			.name = cluster->resources[i].pcmk->id,
			.word = word,
			.text = arena_strdup(arena,
					     resource_nodes(cluster, i, scratch, sizeof(scratch))),
			.old = table_row_is_late(&resources_table, wc, i, now_ms),
		};
	}
	return set;
}

struct tile_set tile_applications(const struct world_cluster *wc, int64_t now_ms,
				  struct arena *arena)
{
	const struct cluster *cluster = world_joined(wc);
	size_t count = cluster == NULL ? 0 : cluster->application_count;
	struct tile_set set = tile_make_set(count, arena);
	for (size_t i = 0; i < count; i++) {
		const struct application *a = &cluster->applications[i];
		set.items[set.count++] = (struct tile){
			.mark = words_application_mark(wc, a),
			.name = a->title,
			.word = words_application_state(wc, a),
			.text = words_application_text(wc, a),
			.old = layer_is_late(wc, LAYER_PACEMAKER, now_ms),
		};
	}
	return set;
}

/* Adds the effect of the worst problem on people, if that is known. */
static const char *tile_add_users(const char *text, const char *users, struct arena *arena)
{
	return users == NULL ? text : arena_printf(arena, "%s; %s", text, users);
}

const char *tile_short_title(const struct item *item)
{
	const struct problem_rule *rule = problem_rule_of(item->cause->id);
	if (rule == NULL)
		return NULL;
	if (item_has_recovery(item))
		return "RECOVERING";
	if (rule->short_plural != NULL && item_subject(item).also.count > 0)
		return rule->short_plural;
	/* A problem's own form would hide the others of its line, and a longer one may not fit. */
	const char *own = text_or(item->cause->short_title, rule->short_title);
	return item_subject(item).also.count == 0 &&
			       text_width(own) <= text_width(rule->short_title)
		       ? own
		       : rule->short_title;
}

struct tile tile_cluster(const struct world_cluster *wc, int64_t now_ms, struct arena *arena)
{
	const struct verdict verdict = verdict_uncounted(wc, arena);
	enum mark lost = MARK_NONE;
	const char *why = verdict_lost(wc, now_ms, arena, &lost);
	if (why != NULL && lost == MARK_CRITICAL)
		return (struct tile){ .mark = MARK_CRITICAL,
				      .name = wc->name,
				      .word = "LOST",
				      .text = why,
				      .since_ms = CLOCK_UNKNOWN };
	struct tile tile = { .mark = verdict.mark,
			     .name = wc->name,
			     .word = verdict.word,
			     .text = verdict.text,
			     .since_ms = CLOCK_UNKNOWN };
	const struct item *first = &verdict.first;
	if (first->cause == NULL)
		return tile;
	const struct statement subject = item_subject(first);
	const bool is_reassurance = item_impact_is_reassurance(first);
	const char *users =
		is_reassurance ? item_impact_risk(first, arena) : item_impact_text(first, arena);
	tile.short_title = tile_short_title(first);
	tile.since_ms = first->age.since_ms;
	tile.text = tile_add_users(item_text(first, arena), users, arena);
	const struct impact *impact = item_impact(first);
	if (impact != NULL && !is_reassurance)
		users = text_or(impact_short(impact, arena), users);
	tile.thought = tile_add_users(sentence_head(&subject, arena), users, arena);
	return tile;
}
