/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes applications such as Galera or SAP HANA by their resource agents, or else by their
 * node attributes. */

#include "model/applications/find.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/find_text.h"
#include "base/mem.h"
#include "base/text.h"
#include "model/applications/app.h"
#include "model/applications/list.h"
#include "model/applications/marks.h"

/* Resources to examine in one go, which takes some tens of microseconds. */
#define SLICE 128

static const struct application_kind *const kinds[] = {
#define X(symbol) &symbol,
	APPLICATION_KINDS(X)
#undef X
};

/* The index of an agent's kind, or ARRAY_SIZE(kinds): none. */
static size_t applications_find_kind(const char *agent)
{
	const char *type = agent == NULL ? NULL : strrchr(agent, ':');
	if (type == NULL || !text_has_prefix(agent, "ocf:"))
		return ARRAY_SIZE(kinds);
	size_t i = 0;
	while (i < ARRAY_SIZE(kinds) && !text_is_choice(kinds[i]->types, type + 1))
		i++;
	return i;
}

/* Remembers the kind of each agent, since most resources share one. */
static const struct application_kind *
applications_find_cached_kind(struct application_search *search, const char *agent)
{
	const size_t *remembered = memo_get(&search->kinds, agent);
	size_t kind = remembered != NULL ? *remembered : applications_find_kind(agent);
	if (remembered == NULL)
		memo_set(&search->kinds, agent, kind);
	return kind < ARRAY_SIZE(kinds) ? kinds[kind] : NULL;
}

/* Whether a status as text shows a replica of a bundle in place of the resource in it. Each would look like an application of its own. */
static bool applications_find_is_abridged(const struct pacemaker *status,
					  const struct pcmk_resource *r)
{
	if (!status->is_text || r->parent < 0 || status->resources[r->parent].kind != PCMK_REPLICA)
		return false;
	return text_has_prefix(r->id, status->resources[status->resources[r->parent].parent].id);
}

/* Adds a resource if it is an application. `marked` is its kind if the agent is unknown, or NULL.
 * False: it is none. */
static bool applications_find_add(struct application_search *search, const char *agent,
				  const struct application_kind *marked,
				  const struct cib_resource *cib, const char *id)
{
	struct cluster *cluster = search->cluster;
	const struct snapshot *snapshot = cluster->snapshot;
	/* holter's configuration of an agent overrides the kinds that are known here. */
	const struct application_rule *rule =
		FIND_BY(snapshot->rules, snapshot->rule_count, agent, agent);
	const struct application_kind *kind =
		rule != NULL    ? &described_application
		: agent == NULL ? marked
				: applications_find_cached_kind(search, agent);
	if (kind == NULL || id == NULL)
		return false;
	if (search->nodes == NULL) {
		search->nodes = xcalloc(cluster->node_count + 1, sizeof(*search->nodes));
		search->lists = xcalloc(APP_LISTS, sizeof(*search->lists));
	}
	struct app a = {
		.rule = rule,
		.kind = kind,
		.nodes = search->nodes,
		.lists = search->lists,
	};
	app_prepare(&a, cluster, cib, id);
	if (a.rule != NULL && !a.promotable && a.rule->role == NULL)
		a.kind = &described_members;
	if (!pacemaker_omits(cluster->pacemaker, PCMK_OMITS_ATTRIBUTES))
		a.kind->look(&a);
	else if (!app_judge_without_attributes(&a))
		return false;
	search->found = arena_grow(cluster->arena, search->found, cluster->application_count,
				   &search->cap, sizeof(*search->found));
	struct application *found = &search->found[cluster->application_count++];
	conclude_app(&a, found);
	found->first_row = search->rows;
	search->rows += 1 + found->part_count;
	cluster->applications = search->found;
	return true;
}

void applications_done(struct application_search *search)
{
	free(search->nodes);
	free(search->lists);
}

static bool applications_find_add_listed(struct application_search *search, size_t index)
{
	const struct cluster *cluster = search->cluster;
	const struct pcmk_resource *r = cluster->resources[index].pcmk;
	if (!pcmk_is_leaf(r) || cluster->resources[index].head != index ||
	    applications_find_is_abridged(cluster->pacemaker, r))
		return false;
	const bool lacks_agent = r->agent == NULL && cluster->pacemaker->is_text;
	return applications_find_add(search, r->agent,
				     lacks_agent ? marks_find_kind(cluster->pacemaker, r) : NULL,
				     NULL, r->id);
}

/* Adds the next application. */
bool applications_find(struct application_search *search)
{
	if (search->cluster->pacemaker == NULL)
		return false;
	const struct cib *cib = search->cluster->cib;
	if (cib == NULL) {
		const struct cluster *cluster = search->cluster;
		/* SAPHanaSR-showAttr does not name the resource. */
		if (marks_show_only_hana(cluster->pacemaker))
			applications_find_add(search, NULL, &hana_application, NULL,
					      hana_application.title);
		for (size_t n = 0; n < SLICE && search->at < cluster->resource_count; n++) {
			if (applications_find_add_listed(search, search->at++))
				break;
		}
		return search->at < cluster->resource_count;
	}
	for (size_t n = 0; n < SLICE && search->at < cib->resource_count; n++) {
		const struct cib_resource *r = &cib->resources[search->at++];
		if (r->kind == CIB_PRIMITIVE &&
		    applications_find_add(search, r->agent, NULL, r, r->id))
			break;
	}
	return search->at < cib->resource_count;
}
