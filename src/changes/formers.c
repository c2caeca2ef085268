/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "changes/formers.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/find_text.h"
#include "base/mem.h"
#include "base/same.h"
#include "model/cluster.h"

/* A person may try several values within this time: the value before the first of them is kept. */
#define TRIES_MS INT64_C(1800000)

/* People change few parameters in the days that holter remembers. */
#define FORMERS_MOST 200

static void formers_drop(struct formers *formers, struct former *former)
{
	free(former->name);
	free(former->value);
	struct former *end = formers->items + --formers->count;
	memmove(former, former + 1, (size_t)(end - former) * sizeof(*former));
}

void formers_note(struct formers *formers, const struct former_change *change)
{
	struct former *former = FIND_BY(formers->items, formers->count, name, change->name);
	/* Changes from before the start are read after the first live ones. */
	if (former != NULL && change->at_ms < former->until_ms)
		return;
	formers->is_new = true;
	if (former != NULL && same_or_none(former->value, change->is)) {
		formers_drop(formers, former);
		return;
	}
	if (former != NULL && (change->is_failing || change->at_ms - former->until_ms < TRIES_MS)) {
		former->until_ms = change->at_ms;
		return;
	}
	if (former != NULL)
		formers_drop(formers, former);
	if (change->is_failing)
		return;
	if (formers->count == FORMERS_MOST)
		formers_drop(formers, formers->items);
	formers->items = xreallocarray(formers->items, formers->count + 1, sizeof(*formers->items));
	formers->items[formers->count++] =
		(struct former){ xstrdup(change->name), xstrdup(change->was), change->at_ms };
}

/* Whether a resource is down after a failure. */
static bool formers_is_failing(const struct cluster *cluster, const char *id)
{
	const struct pacemaker *pacemaker = cluster->pacemaker;
	size_t i = pacemaker == NULL ? CLUSTER_NONE : cluster_resource_first(cluster, id);
	if (i == CLUSTER_NONE || pcmk_is_running(&pacemaker->resources[i]))
		return false;
	for (size_t f = 0; f < pacemaker->failure_count; f++) {
		if (cluster_resource_first(cluster, pacemaker->failures[f].resource) == i)
			return true;
	}
	return false;
}

/* Notes a changed parameter, by its name alone, of the resource `id`. */
static void formers_add(struct formers *formers, const struct cluster *before, const char *id,
			struct former_change change)
{
	char name[256];
	int len = snprintf(name, sizeof(name), "%s@%s", change.name, id);
	if (len <= 0 || (size_t)len >= sizeof(name))
		return;
	change.name = name;
	change.is_failing = formers_is_failing(before, id);
	formers_note(formers, &change);
}

/* Whether the value of a parameter is known. */
static bool formers_is_open(const struct cib_pair *pair)
{
	return pair == NULL || (!pair->masked && !pair->conditional);
}

static void formers_compare_one(struct formers *formers, const struct cluster *before,
				const struct cib_resource *old, const struct cib_resource *now,
				int64_t now_ms)
{
	for (size_t i = 0; i < old->parameters.count; i++) {
		const struct cib_pair *pair = &old->parameters.items[i];
		const struct cib_pair *with = cib_pair_find(&now->parameters, pair->name);
		const struct former_change change = { pair->name, pair->value,
						      with == NULL ? NULL : with->value, now_ms,
						      false };
		if (formers_is_open(pair) && formers_is_open(with) &&
		    !same_text(change.was, change.is))
			formers_add(formers, before, now->id, change);
	}
	for (size_t i = 0; i < now->parameters.count; i++) {
		const struct cib_pair *pair = &now->parameters.items[i];
		const struct former_change change = { pair->name, NULL, pair->value, now_ms,
						      false };
		if (formers_is_open(pair) && cib_pair_find(&old->parameters, pair->name) == NULL)
			formers_add(formers, before, now->id, change);
	}
}

void formers_compare(struct formers *formers, const struct cluster *before,
		     const struct cluster *now, int64_t now_ms)
{
	const struct cib *older = before->cib;
	if (older == NULL || now->cib == NULL || older == now->cib)
		return;
	for (size_t i = 0; i < now->cib->resource_count; i++) {
		const struct cib_resource *resource = &now->cib->resources[i];
		/* Most resources have the same index in both. */
		bool is_there = i < older->resource_count &&
				same_text(older->resources[i].id, resource->id);
		const struct cib_resource *old =
			is_there ? &older->resources[i] : cib_resource_find(older, resource->id);
		if (old != NULL && resource->id != NULL)
			formers_compare_one(formers, before, old, resource, now_ms);
	}
}

const struct former *formers_find(const struct formers *formers, const char *resource,
				  const char *parameter)
{
	for (size_t i = formers->count; i-- > 0;) {
		const struct former *former = &formers->items[i];
		const char *at = strchr(former->name, '@');
		size_t len = (size_t)(at - former->name);
		if (strcmp(at + 1, resource) == 0 &&
		    (parameter == NULL ||
		     (strlen(parameter) == len && memcmp(parameter, former->name, len) == 0)))
			return former;
	}
	return NULL;
}

void formers_done(struct formers *formers)
{
	while (formers->count > 0)
		formers_drop(formers, &formers->items[formers->count - 1]);
	free(formers->items);
	*formers = (struct formers){ .count = 0 };
}
