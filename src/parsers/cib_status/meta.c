/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Resolves a resource's meta attributes, including defaults and inherited values. */

#include "parsers/cib_status/meta.h"

#include <string.h>

#include "base/arena.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/element.h"
#include "parsers/cib_status/sets.h"
#include "parsers/cib_status/tree.h"

bool meta_is_connection(const struct element *xml)
{
	return value_same(element_get(xml, SW_TYPE), "remote") &&
	       value_same(element_get(xml, SW_CLASS), "ocf") &&
	       value_same(element_get(xml, SW_PROVIDER), "pacemaker");
}

static const struct element *meta_defaults(const struct st_cluster *cluster)
{
	return element_child(cluster->document->configuration, SW_RSC_DEFAULTS);
}

void meta_read_defaults(struct st_cluster *cluster)
{
	struct st_question question = { 0 };
	cluster->defaults_have_rules = sets_have_rules(meta_defaults(cluster), SW_META_ATTRIBUTES);
	sets_read(cluster, meta_defaults(cluster), SW_META_ATTRIBUTES, &question, SETS_FIRST_WINS,
		  &cluster->defaults);
}

/* A parent's meta attribute for one of its children: rules may depend on the child's agent. */
static const char *meta_from_parent(struct st_cluster *cluster, const struct st_resource *parent,
				    const struct st_resource *child, const char *name)
{
	if (!parent->meta_has_rules)
		return list_get(&parent->meta, name);
	struct st_question question = { .agent = child->xml };
	struct pairs pairs = { 0 };
	sets_read(cluster, parent->xml, SW_META_ATTRIBUTES, &question, SETS_FIRST_WINS, &pairs);
	return list_get(&pairs, name);
}

const char *meta_get(struct st_cluster *cluster, const struct st_resource *resource,
		     const char *name)
{
	/* A meta attribute cannot change an attribute of the element itself. */
	for (size_t i = 0; i < resource->xml->attribute_count; i++) {
		const struct element_attribute *a = &resource->xml->attributes[i];
		if (strcmp(element_word(a->word), name) == 0 && !value_same(a->value, "#default"))
			return a->value;
	}
	const char *value = list_get(&resource->meta, name);
	for (const struct st_resource *p = resource->parent; value == NULL && p != NULL;
	     p = p->parent)
		value = meta_from_parent(cluster, p, resource, name);
	if (value == NULL)
		value = list_get(resource->defaults, name);
	return value != NULL || resource->parent == NULL
		       ? value
		       : meta_get(cluster, resource->parent, name);
}

const char *meta_parameter(struct st_cluster *cluster, const struct st_resource *resource,
			   const struct st_node *node, const char *name)
{
	struct st_question question = { .node = node };
	struct pairs pairs = { 0 };
	for (const struct st_resource *r = resource; r != NULL; r = r->parent)
		sets_read(cluster, r->xml, SW_INSTANCE_ATTRIBUTES, &question, SETS_FIRST_WINS,
			  &pairs);
	if (cluster->features < CIB_FEATURES(3, 20, 0))
		sets_read(cluster, meta_defaults(cluster), SW_INSTANCE_ATTRIBUTES, &question,
			  SETS_FIRST_WINS, &pairs);
	return list_get(&pairs, name);
}

enum pcmk_role meta_target(struct st_resource *resource)
{
	enum pcmk_role role = value_role(resource->target_role);
	if (role == PCMK_ROLE_STARTED)
		return PCMK_ROLE_UNKNOWN;
	bool fits = role <= PCMK_ROLE_STARTED ||
		    (role == PCMK_ROLE_UNPROMOTED && tree_top(resource)->is_promotable);
	return fits ? role : PCMK_ROLE_UNKNOWN;
}

bool meta_is_disabled(struct st_resource *resource)
{
	enum pcmk_role role = value_role(resource->target_role);
	return role == PCMK_ROLE_STOPPED ||
	       (role == PCMK_ROLE_UNPROMOTED && tree_top(resource)->is_promotable);
}

/* Whether the resource starts only after lost nodes were fenced. */
static bool meta_needs_fencing(const struct st_cluster *cluster, const struct st_resource *resource,
			       const char *requires)
{
	const struct pcmk_requirement_facts facts = {
		.meta = requires,
		.is_fence_device = value_same(element_get(resource->xml, SW_CLASS), "stonith"),
		.is_remote_connection = resource->is_connection,
		.fencing_enabled = cluster->options.fencing,
	};
	return pacemaker_requirement_of(&facts) >= PCMK_REQUIRES_FENCING;
}

/* Whether instances are distinguished. A resource outside of clones counts as unique. */
static bool meta_is_unique(struct st_cluster *cluster, struct st_resource *resource)
{
	if (tree_top(resource)->kind != PCMK_CLONE)
		return true;
	const char *value = meta_get(cluster, resource, "globally-unique");
	if (value != NULL)
		return value_true(value);
	if (resource->kind != PCMK_CLONE)
		return resource->parent->is_unique;
	return cluster->features >= CIB_FEATURES(3, 20, 0) &&
	       value_int(meta_get(cluster, resource, "clone-node-max"), 1) > 1;
}

/* An invalid or negative threshold means none since Pacemaker 3.0; before, a negative one meant 1. */
static int32_t meta_threshold(const struct st_cluster *cluster, const char *value)
{
	if (value == NULL || value_same(value, "default"))
		return PCMK_INFINITY;
	int32_t score = sets_score(&cluster->options.health, value);
	bool is_none = score < 0 || (score == 0 && value_int(value, -1) != 0);
	if (cluster->features >= CIB_FEATURES(3, 20, 0))
		return is_none ? PCMK_INFINITY : score;
	return score < 0 ? 1 : score;
}

static void meta_read_failure_values(struct st_cluster *cluster, struct st_resource *resource)
{
	resource->threshold =
		meta_threshold(cluster, meta_get(cluster, resource, "migration-threshold"));
	resource->failure_timeout_s =
		value_ms(meta_get(cluster, resource, "failure-timeout"), 0) / 1000;
	if (!resource->is_connection || meta_get(cluster, resource, "container") != NULL)
		return;
	const char *again = meta_parameter(cluster, resource, NULL, "reconnect_interval");
	if (again != NULL) {
		resource->reconnects = value_ms(again, 0) > 0;
		resource->failure_timeout_s = value_ms(again, 0) / 1000;
	}
}

void meta_read(struct st_cluster *cluster, struct st_resource *resource)
{
	struct st_question question = { .agent = resource->xml };
	sets_read(cluster, resource->xml, SW_META_ATTRIBUTES, &question, SETS_FIRST_WINS,
		  &resource->meta);
	resource->meta_has_rules = sets_have_rules(resource->xml, SW_META_ATTRIBUTES);
	resource->defaults = &cluster->defaults;
	if (cluster->defaults_have_rules) {
		struct pairs *own = arena_alloc(cluster->arena, sizeof(*own));
		sets_read(cluster, meta_defaults(cluster), SW_META_ATTRIBUTES, &question,
			  SETS_FIRST_WINS, own);
		resource->defaults = own;
	}
	resource->is_doubtful =
		question.is_doubtful || (resource->parent != NULL && resource->parent->is_doubtful);

	resource->is_connection = meta_is_connection(resource->xml);
	if (value_same(element_get(resource->xml, SW_CLASS), "stonith"))
		cluster->options.has_fence_device = true;
	resource->is_promotable = resource->kind == PCMK_CLONE &&
				  (resource->xml->word == SW_MASTER ||
				   value_true(meta_get(cluster, resource, "promotable")));
	resource->is_unique = meta_is_unique(cluster, resource);
	resource->is_maintained = cluster->options.maintenance ||
				  value_true(meta_get(cluster, resource, "maintenance"));
	const char *managed = meta_get(cluster, resource, "is-managed");
	resource->is_managed =
		!resource->is_maintained &&
		(managed == NULL || value_same(managed, "default") || value_true(managed));
	resource->needs_fencing =
		meta_needs_fencing(cluster, resource, meta_get(cluster, resource, "requires"));
	resource->blocks_when_active_twice =
		value_same(meta_get(cluster, resource, "multiple-active"), "block");
	resource->priority =
		sets_score(&cluster->options.health, meta_get(cluster, resource, "priority"));
	resource->target_role = meta_get(cluster, resource, "target-role");
	meta_read_failure_values(cluster, resource);
}
