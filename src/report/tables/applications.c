/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The table of applications: each database and storage with its nodes, and whether another node could take over if the present one were
 * lost. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "model/problem.h"
#include "report/tables/cell.h"
#include "report/tables/list.h"
#include "report/tables/table.h"
#include "report/tables/words.h"

/* A row: an application, or one of its nodes. */
struct place {
	const struct application *application;
	const struct application_node *node; /* NULL: the application itself */
};

static size_t applications_count(const struct world_cluster *wc)
{
	if (wc->cluster == NULL || wc->cluster->application_count == 0)
		return 0;
	const struct application *last =
		&wc->cluster->applications[wc->cluster->application_count - 1];
	return last->first_row + 1 + last->part_count;
}

static struct place applications_find_place(const struct world_cluster *wc, size_t row)
{
	assert(row < applications_count(wc));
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
	size_t at = row - a->first_row;
	return (struct place){ a, at == 0 ? NULL : &a->nodes[a->parts[at - 1]] };
}

static const char *applications_key(const struct world_cluster *wc, size_t row, char *scratch)
{
	const struct place place = applications_find_place(wc, row);
	if (place.node == NULL)
		return place.application->resource;
	snprintf(scratch, SCRATCH_SIZE, "%s@%s", place.application->resource, place.node->node);
	return scratch;
}

static int applications_depth(const struct world_cluster *wc, size_t row)
{
	return applications_find_place(wc, row).node != NULL;
}

static void applications_subject(const struct world_cluster *wc, size_t row, struct subject *out)
{
	const struct place place = applications_find_place(wc, row);
	size_t unit = place.application->unit;
	const struct cluster_service *service = place.application->service;
	char key[SCRATCH_SIZE];
	if (place.node != NULL)
		subject_set(out, SUBJECT_NODE, place.node->node);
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
	const struct place place = applications_find_place(wc, row);
	return place.node != NULL ? application_copy_mark(place.node->copy)
				  : words_application_mark(wc, place.application);
}

CELL(applications_get_name)
{
	const struct place place = applications_find_place(wc, row);
	return cell_text(place.node == NULL ? place.application->title : place.node->node);
}

CELL(applications_get_role)
{
	const struct place place = applications_find_place(wc, row);
	return cell_text(place.node == NULL ? words_application_state(wc, place.application)
					    : application_role_word(place.node->role));
}

CELL(applications_get_site)
{
	const struct place place = applications_find_place(wc, row);
	return cell_text(place.node == NULL ? NULL : place.node->site);
}

CELL(applications_get_sync)
{
	const struct place place = applications_find_place(wc, row);
	return cell_text(place.node == NULL ? NULL : place.node->sync);
}

CELL(applications_get_takeover)
{
	const struct place place = applications_find_place(wc, row);
	return cell_text(place.node == NULL ? application_takeover_word(place.application->takeover)
					    : NULL);
}

CELL(applications_get_text)
{
	const struct place place = applications_find_place(wc, row);
	return cell_text(place.node == NULL ? words_application_text(wc, place.application)
					    : place.node->note);
}

/* The begin of the present state: from the sources, else when its problem was first seen. */
CELL(applications_get_since)
{
	const struct place place = applications_find_place(wc, row);
	const struct application *a = place.application;
	if (place.node != NULL)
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
