/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Groups the reporting database and broker servers by the application that they belong to. */

#include "model/inventory/datastore_list.h"

#include <inttypes.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "model/datastores/condition_text.h"
#include "model/datastores/datastore_words.h"

static void datastore_list_append(struct bytes *text, const char *part)
{
	if (part != NULL)
		bytes_join(text, ", ", "%s", part);
}

static const char *datastore_list_describe(const struct datastore_list_member *member,
					   bool with_role, struct arena *arena)
{
	const struct datastore_report *report = member->datastore.report;
	struct bytes text = { 0 };
	const bool has_upstream = report->role == DATASTORE_REPLICA && report->upstream != NULL;
	if (has_upstream || (with_role && report->role != DATASTORE_ROLE_UNKNOWN))
		datastore_list_append(&text, datastore_words_role(report->role));
	if (has_upstream)
		bytes_printf(&text, " of %s", report->upstream);
	datastore_list_append(&text, member->lag_text);
	for (size_t i = 0; i < report->condition_count; i++) {
		const char *detail = condition_text_detail(&report->conditions[i], arena);
		datastore_list_append(&text, condition_text_label(report->conditions[i].kind));
		if (detail != NULL)
			bytes_printf(&text, " (%s)", detail);
	}
	const bool has_findings = member->lag_text != NULL || report->condition_count > 0;
	if (report->access != DATASTORE_CHECKED)
		datastore_list_append(&text, datastore_words_coverage(report->access));
	else if (!has_findings)
		datastore_list_append(&text, "reports no faults");
	return arena_take(arena, &text);
}

static void datastore_list_add(const struct cluster *cluster, struct datastore_list_group *group,
			       const char *node, struct hosted_datastore datastore)
{
	struct arena *arena = cluster->arena;
	const struct datastore_lag lag = reports_lag(cluster, datastore);
	const char *amount = condition_text_lag(lag, arena);
	struct datastore_list_member member = { .node = node,
						.datastore = datastore,
						.is_behind = reports_is_behind(lag) };
	if (amount != NULL)
		member.lag_text = arena_printf(arena, "%s behind", amount);
	member.text = datastore_list_describe(&member, true, arena);
	member.details = datastore_list_describe(&member, false, arena);
	group->members =
		arena_grow(arena, group->members, group->count, &group->cap, sizeof(member));
	group->members[group->count++] = member;
}

static const char *datastore_list_identify(struct hosted_datastore datastore, struct arena *arena)
{
	return arena_printf(arena, "%s %s %" PRId64, datastore.host->name,
			    datastore.report->address, datastore.report->port);
}

static struct datastore_list_group datastore_list_gather(const struct cluster *cluster,
							 const struct application *a,
							 struct map *listed)
{
	struct datastore_list_group group = { 0 };
	for (size_t i = 0; i < a->part_count; i++) {
		const char *node = a->nodes[a->parts[i]].node;
		const struct hosted_datastore datastore = reports_of_application(cluster, a, node);
		if (datastore.report == NULL)
			continue;
		datastore_list_add(cluster, &group, node, datastore);
		map_add(listed, datastore_list_identify(datastore, cluster->arena), 0);
	}
	return group;
}

static void datastore_list_add_other(const struct cluster *cluster, struct datastore_list *list,
				     struct map *keys, struct hosted_datastore datastore)
{
	struct arena *arena = cluster->arena;
	const struct datastore_report *report = datastore.report;
	const char *key = arena_printf(arena, "%s:%" PRId64, report->profile, report->port);
	if (map_add(keys, key, list->other_count)) {
		list->others = arena_grow(arena, list->others, list->other_count, &list->other_cap,
					  sizeof(*list->others));
		list->others[list->other_count++] = (struct datastore_list_group){ .key = key };
	}
	struct datastore_list_group *group = &list->others[map_get(keys, key)];
	/* Only a server that was checked is known to be Galera. */
	if (group->title == NULL || report->role == DATASTORE_MEMBER)
		group->title =
			arena_printf(arena, "%s :%" PRId64, reports_label(report), report->port);
	datastore_list_add(cluster, group, datastore.host->name, datastore);
}

const struct datastore_list *datastore_list_join(const struct cluster *cluster)
{
	struct hosted_datastore first = { 0 };
	if (!reports_next(cluster, &first))
		return NULL;
	struct datastore_list *list = arena_alloc(cluster->arena, sizeof(*list));
	struct datastore_list_group *groups =
		arena_array(cluster->arena, cluster->application_count, sizeof(*groups));
	struct map listed = { 0 };
	struct map keys = { 0 };
	for (size_t i = 0; i < cluster->application_count; i++)
		groups[i] = datastore_list_gather(cluster, &cluster->applications[i], &listed);
	list->of_applications = groups;
	REPORTS_FOREACH (datastore, cluster) {
		if (map_add(&listed, datastore_list_identify(datastore, cluster->arena), 0))
			datastore_list_add_other(cluster, list, &keys, datastore);
	}
	map_done(&listed);
	map_done(&keys);
	return list;
}

const struct datastore_list *datastore_list_of(const struct cluster *cluster)
{
	static const struct datastore_list empty = { 0 };
	return cluster->datastore_list == NULL ? &empty : cluster->datastore_list;
}

const struct datastore_list_group *datastore_list_group_of(const struct cluster *cluster,
							   const struct application *application)
{
	static const struct datastore_list_group empty = { 0 };
	if (cluster == NULL || cluster->datastore_list == NULL)
		return &empty;
	return &cluster->datastore_list->of_applications[application - cluster->applications];
}

const struct datastore_list_member *datastore_list_find(const struct cluster *cluster,
							const struct application *application,
							const char *node)
{
	const struct datastore_list_group *group = datastore_list_group_of(cluster, application);
	return FIND_BY(group->members, group->count, node, node);
}

bool datastore_list_has_any(const struct cluster *cluster)
{
	return cluster != NULL &&
	       (cluster->application_count > 0 || cluster->datastore_list != NULL);
}

const char *datastore_list_staleness(const struct datastore_list_member *member)
{
	if (member == NULL)
		return NULL;
	if (reports_condition(member->datastore.report, DATASTORE_REPLICATION_STOPPED) != NULL)
		return condition_text_label(DATASTORE_REPLICATION_STOPPED);
	return member->is_behind ? member->lag_text : NULL;
}

struct datastore_lag datastore_list_measure_lag(const struct cluster *cluster,
						struct hosted_datastore datastore)
{
	const struct datastore_report *report = datastore.report;
	const struct datastore_lag lag = reports_lag(cluster, datastore);
	const bool follows = report->access == DATASTORE_CHECKED &&
			     report->role == DATASTORE_REPLICA &&
			     reports_condition(report, DATASTORE_REPLICATION_STOPPED) == NULL;
	if (follows && lag.seconds == 0 && lag.bytes == 0)
		return lag;
	return (struct datastore_lag){ lag.seconds > 0 ? lag.seconds : -1,
				       lag.bytes > 0 ? lag.bytes : -1 };
}
