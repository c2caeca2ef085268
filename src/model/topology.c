/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Selects the fencing topology levels that Pacemaker would use for a node. */

#include "model/topology.h"

#include <regex.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

#include "base/order.h"
#include "base/same.h"
#include "base/text.h"
#include "model/cib.h"
#include "model/pacemaker.h"
#include "model/tri.h"

/* The fencer ignores transient attributes. */
static bool topology_has_attribute(const struct cib *cib, const struct cib_level *level,
				   const char *node)
{
	for (size_t i = 0; i < cib->node_count; i++) {
		const struct cib_node *n = &cib->nodes[i];
		if (value_same(n->name, node))
			return same_text(cib_value(&n->attributes, level->target_attribute),
					 level->target_value);
	}
	return false;
}

/* Unknown if matching could take long. */
static int8_t topology_match_pattern(const char *pattern, const char *node)
{
	regex_t regex;
	if (text_is_costly_pattern(pattern))
		return TRI_UNKNOWN;
	if (regcomp(&regex, pattern, REG_EXTENDED | REG_NOSUB) != 0)
		return TRI_FALSE;
	int8_t is_match = tri_of(regexec(&regex, node, 0, NULL, 0) == 0);
	regfree(&regex);
	return is_match;
}

static int8_t topology_match(const struct cib *cib, const struct cib_level *level, const char *node)
{
	if (level->target != NULL)
		return tri_of(strcasecmp(level->target, node) == 0);
	if (level->target_pattern != NULL)
		return topology_match_pattern(level->target_pattern, node);
	if (level->target_attribute != NULL && level->target_value != NULL)
		return tri_of(topology_has_attribute(cib, level, node));
	return TRI_UNKNOWN;
}

/* The fencer keeps names and patterns in one table, with case-sensitive keys. */
static const char *topology_key(const struct cib_level *level)
{
	return text_or(level->target, text_or(level->target_pattern, ""));
}

/* For levels that match the same node, so an attribute's values are equal. */
static int topology_compare_targets(const struct cib_level *a, const struct cib_level *b)
{
	const int order = strcmp(topology_key(a), topology_key(b));
	if (order != 0)
		return order;
	return strcmp(text_or(a->target_attribute, ""), text_or(b->target_attribute, ""));
}

static int topology_compare(const void *left, const void *right)
{
	const struct cib_level *a = ((const struct topology_level *)left)->level;
	const struct cib_level *b = ((const struct topology_level *)right)->level;
	const int order = topology_compare_targets(a, b);
	if (order != 0)
		return order;
	if (a->index != b->index)
		return order_of(a->index, b->index);
	return (a > b) - (a < b);
}

struct vec topology_find_levels(const struct cib *cib, const char *node)
{
	struct vec found = { 0 };
	for (size_t i = 0; i < cib->level_count; i++) {
		if (strcmp(topology_key(&cib->levels[i]), node) == 0)
			VEC_ADD(&found, struct topology_level, .level = &cib->levels[i],
				.is_match = true);
	}
	const bool is_named = found.count > 0;
	for (size_t i = 0; !is_named && i < cib->level_count; i++) {
		const int8_t match = topology_match(cib, &cib->levels[i], node);
		if (match != TRI_FALSE)
			VEC_ADD(&found, struct topology_level, .level = &cib->levels[i],
				.is_match = match == TRI_TRUE);
	}
	struct topology_level *all = found.items;
	if (found.count > 1)
		qsort(all, found.count, sizeof(*all), topology_compare);
	for (size_t i = 0; i < found.count; i++)
		all[i].is_last = i + 1 == found.count ||
				 topology_compare_targets(all[i].level, all[i + 1].level) != 0;
	return found;
}
