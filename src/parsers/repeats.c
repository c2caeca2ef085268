/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Drops the resources that a status lists twice. */

#include "parsers/repeats.h"

#include "base/same.h"
#include "base/vec.h"
#include "model/pacemaker.h"
#include "model/tri.h"

/* The member of a group or clone that repeats a row under a node, or NULL. Those rows come first. */
static struct pcmk_resource *repeats_find(const struct vec *resources, size_t index)
{
	struct pcmk_resource *all = resources->items;
	const struct pcmk_resource *listed = &all[index];
	const char *node = pacemaker_first_node(listed);
	if (listed->by_node != TRI_TRUE || node == NULL || listed->parent >= 0 ||
	    index + 1 == resources->count || all[index + 1].parent >= 0)
		return NULL;
	for (size_t i = resources->count - 1; all[i].by_node != TRI_TRUE; i--) {
		if (all[i].parent >= 0 && same_text(all[i].id, listed->id) &&
		    pcmk_is_on(&all[i], node))
			return &all[i];
	}
	return NULL;
}

size_t repeats_drop(struct vec *resources)
{
	struct pcmk_resource *all = resources->items;
	size_t dropped = 0;
	for (size_t i = 0; i < resources->count; i++) {
		struct pcmk_resource *repeat = repeats_find(resources, i);
		if (repeat != NULL) {
			repeat->agent = all[i].agent;
			dropped++;
			continue;
		}
		all[i - dropped] = all[i];
		if (all[i].parent >= 0)
			all[i - dropped].parent -= (int32_t)dropped;
	}
	resources->count -= dropped;
	return dropped;
}
