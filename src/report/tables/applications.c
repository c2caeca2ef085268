/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of applications: each database and storage with its nodes, and whether another node could take over if the present one were
 * lost. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/text.h"
#include "model/datastores/datastore_words.h"
#include "model/problem.h"
#include "report/tables/cell.h"
#include "report/tables/datastore_status.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/tables/words.h"

/* A row: an application or one of its nodes, or else a group of the datastore list or one of its
 * members. */
struct application_row {
	const struct application *application; /* NULL: it has `group` */
	const struct application_node *node; /* NULL: the application itself */
	const struct datastore_list_group *group;
	const struct datastore_list_member *member; /* what the node's server reports, or NULL */
};

static size_t applications_count_known(const struct cluster *cluster)
{
	if (cluster->application_count == 0)
		return 0;
	const struct application *last = &cluster->applications[cluster->application_count - 1];
	return last->first_row + 1 + last->part_count;
}

static size_t applications_count(const struct world_cluster *wc)
{
	if (wc->cluster == NULL)
		return 0;
	const struct datastore_list *list = datastore_list_of(wc->cluster);
	size_t count = applications_count_known(wc->cluster);
	for (size_t i = 0; i < list->other_count; i++)
		count += 1 + list->others[i].count;
	return count;
}

static struct application_row applications_find_other(const struct datastore_list *list, size_t row)
{
	const struct datastore_list_group *group = list->others;
	for (; row > group->count; group++)
		row -= 1 + group->count;
	return (struct application_row){ .group = group,
					 .member = row == 0 ? NULL : &group->members[row - 1] };
}

static struct application_row applications_find_row(const struct world_cluster *wc, size_t row)
{
	assert(row < applications_count(wc));
	const size_t known = applications_count_known(wc->cluster);
	if (row >= known)
		return applications_find_other(datastore_list_of(wc->cluster), row - known);
	const struct application *all = wc->cluster->applications;
	size_t low = 0;
	size_t high = wc->cluster->application_count;
	while (high - low > 1) {
		size_t middle = low + (high - low) / 2;
		if (all[middle].first_row <= row)
			low = middle;
		else
			high = middle;
	}
	const struct application *a = &all[low];
	if (row == a->first_row)
		return (struct application_row){ .application = a };
	const struct application_node *node = &a->nodes[a->parts[row - a->first_row - 1]];
	return (struct application_row){ .application = a,
					 .node = node,
					 .member =
						 datastore_list_find(wc->cluster, a, node->node) };
}

/* NULL for a heading. */
static const char *applications_node_name(struct application_row item)
{
	if (item.member != NULL)
		return item.member->node;
	return item.node == NULL ? NULL : item.node->node;
}

static const char *applications_key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct application_row item = applications_find_row(wc, row);
	const char *node = applications_node_name(item);
	if (node == NULL)
		return item.group != NULL ? item.group->key : item.application->resource;
	if (item.group != NULL)
		snprintf(scratch, SCRATCH_SIZE, "%s@%s/%s", item.group->key, node,
			 item.member->datastore.report->address);
	else
		snprintf(scratch, SCRATCH_SIZE, "%s@%s", item.application->resource, node);
	return scratch;
}

static int applications_depth(const struct world_cluster *wc, size_t row)
{
	return applications_node_name(applications_find_row(wc, row)) != NULL;
}

static void applications_subject(const struct world_cluster *wc, size_t row, struct subject *out)
{
	const struct application_row item = applications_find_row(wc, row);
	if (item.group != NULL) {
		const struct datastore_list_member *member = item.member;
		if (member == NULL)
			member = datastore_status_of_group(wc, item.group).member;
		*out = (struct subject){ .kind = SUBJECT_NONE };
		if (member->datastore.host->node != CLUSTER_NONE)
			subject_set(out, SUBJECT_NODE, member->node);
		return;
	}
	size_t unit = item.application->unit;
	const struct cluster_service *service = item.application->service;
	char key[SCRATCH_SIZE];
	if (item.node != NULL)
		subject_set(out, SUBJECT_NODE, item.node->node);
	else if (service != NULL)
		subject_set(out, SUBJECT_SERVICE,
			    services_table.key(wc, (size_t)(service - wc->cluster->services), key));
	else if (unit != CLUSTER_NONE)
		subject_set(out, SUBJECT_RESOURCE, wc->cluster->resources[unit].key);
	else
		*out = (struct subject){ .kind = SUBJECT_NONE };
}

static enum mark applications_mark(const struct world_cluster *wc, size_t row)
{
	const struct application_row item = applications_find_row(wc, row);
	if (item.node != NULL)
		return datastore_status_part_mark(wc, item.node, item.member);
	if (item.member != NULL)
		return datastore_status_of_member(wc, item.member).mark;
	if (item.group != NULL)
		return datastore_status_of_group(wc, item.group).mark;
	return words_application_mark(wc, item.application);
}

CELL(applications_get_name)
{
	const struct application_row item = applications_find_row(wc, row);
	const char *title = item.group != NULL ? item.group->title : item.application->title;
	return cell_text(text_or(applications_node_name(item), title));
}

CELL(applications_get_role)
{
	const struct application_row item = applications_find_row(wc, row);
	if (item.node != NULL)
		return cell_text(application_role_word(item.node->role));
	if (item.member != NULL)
		return cell_text(datastore_words_role(item.member->datastore.report->role));
	if (item.group != NULL)
		return cell_text(datastore_status_of_group(wc, item.group).state);
	return cell_text(words_application_state(wc, item.application));
}

CELL(applications_get_site)
{
	const struct application_row item = applications_find_row(wc, row);
	return cell_text(item.node == NULL ? NULL : item.node->site);
}

CELL(applications_get_sync)
{
	const struct application_row item = applications_find_row(wc, row);
	return cell_text(item.node == NULL ? NULL : item.node->sync);
}

CELL(applications_get_takeover)
{
	const struct application_row item = applications_find_row(wc, row);
	if (item.node != NULL || item.group != NULL)
		return cell_text(NULL);
	return cell_text(
		application_takeover_word(words_application_takeover(wc, item.application)));
}

/* The role has a column of its own, so the server's is added only if it differs. */
static const char *applications_describe_member(struct application_row item)
{
	static const enum datastore_role expected[APPLICATION_ROLE_COUNT] = {
		[APPLICATION_PRIMARY] = DATASTORE_PRIMARY,
		[APPLICATION_SECONDARY] = DATASTORE_REPLICA,
		[APPLICATION_MEMBER] = DATASTORE_MEMBER,
	};
	if (item.node == NULL || expected[item.node->role] == item.member->datastore.report->role)
		return item.member->details;
	return item.member->text;
}

CELL(applications_get_text)
{
	const struct application_row item = applications_find_row(wc, row);
	const char *note = item.node == NULL ? NULL : item.node->note;
	if (item.member != NULL && note != NULL) {
		snprintf(scratch, SCRATCH_SIZE, "%s; %s", note, applications_describe_member(item));
		return cell_text(scratch);
	}
	if (item.member != NULL)
		return cell_text(applications_describe_member(item));
	if (item.node != NULL)
		return cell_text(note);
	if (item.group != NULL)
		return cell_text(datastore_status_of_group(wc, item.group).text);
	return cell_text(words_application_text(wc, item.application));
}

/* The begin of the present state: from the sources, else when its problem was first seen. */
CELL(applications_get_since)
{
	const struct application_row item = applications_find_row(wc, row);
	const struct application *a = item.application;
	if (item.node != NULL || a == NULL)
		return cell_none();
	struct stamp since = { .ms = a->since_ms };
	if (since.ms < 0 && wc->problems != NULL && wc->problems->application_since_ms != NULL)
		since.ms = wc->problems->application_since_ms[a - wc->cluster->applications];
	return cell_age(&since, now_ms);
}

static const struct column columns[] = {
	{ "name", "APPLICATION, NODE", 14, 40, 2, 1, ALIGN_LEFT, applications_get_name, NULL },
	{ "role", "STATE, ROLE", 9, 14, 0, 1, ALIGN_LEFT, applications_get_role, NULL },
	{ "site", "SITE", 6, 32, 1, 3, ALIGN_LEFT, applications_get_site, NULL },
	{ "sync", "SYNC", 6, 20, 1, 2, ALIGN_LEFT, applications_get_sync, NULL },
	{ "takeover", "TAKEOVER", 8, 8, 0, 2, ALIGN_LEFT, applications_get_takeover, NULL },
	{ "since", "SINCE", 8, 14, 0, 4, ALIGN_RIGHT, applications_get_since, NULL },
	{ "text", "SUMMARY", 20, 0, 4, 1, ALIGN_PROSE, applications_get_text, "IN WORDS" },
};

const struct table applications_table = {
	.name = "applications",
	.title = "Applications",
	.columns = columns,
	.column_count = ARRAY_SIZE(columns),
	.count = applications_count,
	.key = applications_key,
	.depth = applications_depth,
	.subject = applications_subject,
	.mark = applications_mark,
	.layer = LAYER_PACEMAKER,
};
