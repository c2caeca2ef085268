/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Resolves the templates, tags and attribute sets in a CIB's configuration. */

#include "parsers/cib_document/cib_resolve.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/vec.h"
#include "model/cib.h"
#include "parsers/cib_document/element.h"

/* The set cib-bootstrap-options of the cluster options comes first, whatever its score. */
static int64_t cib_resolve_rank(const struct element *set)
{
	const struct element *real = element_follow(set);
	return set->word == SW_CLUSTER_PROPERTY_SET &&
			       same_text(element_get(real, SW_ID), "cib-bootstrap-options")
		       ? INT64_MAX
		       : value_score(element_get(real, SW_SCORE));
}

static int cib_resolve_by_rank(const void *a, const void *b)
{
	const struct resolved_set *x = a;
	const struct resolved_set *y = b;
	return x->rank != y->rank ? (x->rank < y->rank ? 1 : -1)
				  : (x->position < y->position ? 1 : -1);
}

const struct resolved_set *cib_resolve_sets(const struct element *owner, int kind,
					    struct arena *arena)
{
	static const struct resolved_set none;
	const struct element *set = element_child(owner, kind);
	size_t count = 0;
	for (const struct element *e = set; e != NULL; e = element_next(e))
		count++;
	if (count == 0)
		return &none;
	struct resolved_set *sets = arena_array(arena, count + 1, sizeof(*sets));
	for (size_t i = 0; set != NULL; i++, set = element_next(set))
		sets[i] = (struct resolved_set){ set, count > 1 ? cib_resolve_rank(set) : 0, i };
	if (count > 1)
		qsort(sets, count, sizeof(*sets), cib_resolve_by_rank);
	return sets;
}

const struct element *cib_resolve_first_pair(const struct element *set)
{
	/* Pacemaker 0.6 had an element <attributes> around the pairs. */
	const struct element *inner = element_child(set, SW_ATTRIBUTES);
	return element_child(inner == NULL ? set : inner, SW_NVPAIR);
}

const struct element *cib_resolve_container(const struct element *bundle)
{
	const struct element *e = bundle->child;
	while (e != NULL && e->word != SW_DOCKER && e->word != SW_PODMAN && e->word != SW_RKT)
		e = e->next;
	return e;
}

/* Whether an operation of the resource replaces that of the template: same name and role, where unpromoted equals started. */
static bool cib_resolve_is_same_operation(const struct element *a, const struct element *b)
{
	const char *const names[] = { element_get(a, SW_ROLE), element_get(b, SW_ROLE) };
	enum pcmk_role roles[2];
	for (size_t i = 0; i < 2; i++) {
		roles[i] = names[i] == NULL ? PCMK_ROLE_STARTED : value_role(names[i]);
		roles[i] = roles[i] == PCMK_ROLE_UNPROMOTED ? PCMK_ROLE_STARTED : roles[i];
	}
	return roles[0] == roles[1] && same_text(element_get(a, SW_NAME), element_get(b, SW_NAME));
}

/* Replaces the operations of a template by those of the resource, and adds those that only the template has. */
static void cib_resolve_merge_operations(struct element *out, const struct element *own,
					 struct arena *arena)
{
	const struct element *of_template = out->child;
	out->attributes = own->attributes;
	out->attribute_count = own->attribute_count;
	out->named = own->named;
	out->child = NULL;
	out->last = NULL;
	element_add_children(out, own, arena);
	for (const struct element *op = of_template; op != NULL; op = op->next) {
		const struct element *same = own->child;
		while (same != NULL && !cib_resolve_is_same_operation(same, op))
			same = same->next;
		if (same == NULL)
			element_append(out, element_copy(op, op->word, arena));
	}
}

const struct element *cib_resolve_template(const struct element *resource, struct arena *arena)
{
	const struct element *template = resource->named;
	const struct element *operations = element_child(resource, SW_OPERATIONS);
	const char *id = element_get(resource, SW_ID);
	if (element_get(resource, SW_TEMPLATE) == NULL)
		return resource;
	if (template == NULL || same_text(element_get(template, SW_ID), id))
		return NULL;
	struct element *out = element_copy(template, resource->word, arena);
	out->attributes = arena_array(arena, ++out->attribute_count, sizeof(*out->attributes));
	out->attributes[0] = (struct element_attribute){ .word = SW_ID, .value = id };
	memcpy(out->attributes + 1, template->attributes,
	       template->attribute_count * sizeof(*out->attributes));
	/* Only the first <operations> count. */
	struct element *merged = element_mutable_child(out, SW_OPERATIONS);
	if (merged != NULL && operations != NULL)
		cib_resolve_merge_operations(merged, operations, arena);
	element_add_children(out, resource, arena);
	return out;
}

/* Rules can refer to one another, also in a circle: one with more expressions or levels is unknown. */
#define EXPRESSIONS_MAX 1000
#define LEVELS_MAX      100

static const struct cib_expression cib_resolve_unknown = { .kind = CIB_EXPRESSION_UNKNOWN };
static const struct cib_rule cib_resolve_unknown_rule = { .expressions = &cib_resolve_unknown,
							  .expression_count = 1 };

static enum cib_expression_kind cib_resolve_expression_kind(int word)
{
	switch (word) {
	case SW_EXPRESSION: return CIB_EXPRESSION_ATTRIBUTE;
	case SW_DATE_EXPRESSION: return CIB_EXPRESSION_DATE;
	case SW_RSC_EXPRESSION: return CIB_EXPRESSION_RESOURCE;
	case SW_OP_EXPRESSION: return CIB_EXPRESSION_OPERATION;
	case SW_RULE: return CIB_EXPRESSION_RULE;
	default: return CIB_EXPRESSION_UNKNOWN;
	}
}

/* `e` is NULL if a reference leads nowhere. */
static struct cib_expression cib_resolve_expression(const struct element *e)
{
	return (struct cib_expression){
		.kind = e == NULL ? CIB_EXPRESSION_UNKNOWN : cib_resolve_expression_kind(e->word),
		.has_duration = element_child(e, SW_DURATION) != NULL,
		.attribute = element_get(e, SW_ATTRIBUTE),
		.operation = element_get(e, SW_OPERATION),
		.value = element_get(e, SW_VALUE),
		.value_source = element_get(e, SW_VALUE_SOURCE),
		.type = element_get(e, SW_TYPE),
		.start = element_get(e, SW_START),
		.end = element_get(e, SW_END),
		.agent = { element_get(e, SW_CLASS), element_get(e, SW_PROVIDER),
			   element_get(e, SW_TYPE) },
		.name = element_get(e, SW_NAME),
		.interval = element_get(e, SW_INTERVAL),
	};
}

static const struct cib_rule *cib_resolve_rule_at(const struct element *element, int level,
						  struct arena *arena)
{
	const struct element *real = element_follow(element);
	/* Others can refer to the same rule, so its element keeps it. */
	struct element *owner = (struct element *)(uintptr_t)(real == NULL ? element : real);
	struct vec expressions = { 0 };
	size_t size = 0;
	if (owner->rule != NULL || level == LEVELS_MAX)
		return owner->rule != NULL ? owner->rule : &cib_resolve_unknown_rule;
	owner->rule = &cib_resolve_unknown_rule;
	for (const struct element *child = owner->child; child != NULL && size <= EXPRESSIONS_MAX;
	     child = child->next) {
		const struct element *e = element_follow(child);
		struct cib_expression *expression = vec_push(&expressions, sizeof(*expression));
		*expression = cib_resolve_expression(e);
		if (e != NULL && e->word == SW_DATE_EXPRESSION && e->child != NULL)
			expression->calendar = element_summary(e->child, arena);
		size++;
		if (e != NULL && e->word == SW_RULE) {
			expression->rule = cib_resolve_rule_at(e, level + 1, arena);
			size += expression->rule->size;
		}
	}
	if (real == NULL || size > EXPRESSIONS_MAX) {
		expressions.count = 0;
		VEC_PUSH(&expressions, struct cib_expression, cib_resolve_unknown);
	}
	struct cib_rule *rule = arena_alloc(arena, sizeof(*rule));
	*rule = (struct cib_rule){
		.id = element_get(owner, real == NULL ? SW_ID_REF : SW_ID),
		.role = element_get(real, SW_ROLE),
		.score = element_get(real, SW_SCORE),
		.score_attribute = element_get(real, SW_SCORE_ATTRIBUTE),
		.any = value_same(element_get(real, SW_BOOLEAN_OP), "or"),
		.expression_count = expressions.count,
		.size = size,
	};
	rule->expressions = vec_give(&expressions, sizeof(struct cib_expression), arena);
	return owner->rule = rule;
}

const struct cib_rule *cib_resolve_rule(const struct element *element, struct arena *arena)
{
	return cib_resolve_rule_at(element, 0, arena);
}

/* Adds a member (NULL: none) to a tag or template. */
static void cib_resolve_add_member(struct cib_tags *tags, const char *id, const char *member,
				   struct arena *arena)
{
	size_t at = map_add_or_get(&tags->ids, id, tags->count);
	if (at == tags->count) {
		tags->items = arena_grow(arena, tags->items, tags->count, &tags->cap,
					 sizeof(*tags->items));
		tags->items[tags->count++] = (struct cib_tag){ .id = id };
	}
	struct cib_tag *tag = &tags->items[at];
	if (member == NULL)
		return;
	tag->members = arena_grow(arena, tag->members, tag->member_count, &tag->cap,
				  sizeof(*tag->members));
	tag->members[tag->member_count++] = member;
}

static void cib_resolve_add_templates(struct cib_tags *tags, const struct element *parent,
				      struct arena *arena)
{
	for (const struct element *e = element_first(parent); e != NULL; e = e->next) {
		const char *id = element_get(e, SW_ID);
		const char *template = element_get(e, SW_TEMPLATE);
		if (e->word == SW_TEMPLATE && id != NULL)
			cib_resolve_add_member(tags, id, NULL, arena);
		else if (e->word == SW_PRIMITIVE && template != NULL)
			cib_resolve_add_member(tags, template, id, arena);
		else if (e->word != SW_PRIMITIVE)
			cib_resolve_add_templates(tags, e, arena);
	}
}

struct cib_tags cib_resolve_tags(const struct element *configuration, struct arena *arena)
{
	struct cib_tags tags = { 0 };
	const struct element *tag = element_child(element_child(configuration, SW_TAGS), SW_TAG);
	map_reserve(&tags.ids, 1);
	cib_resolve_add_templates(&tags, element_child(configuration, SW_RESOURCES), arena);
	/* Pacemaker ignores a tag without id. */
	for (; tag != NULL; tag = element_next(tag)) {
		const char *id = element_get(tag, SW_ID);
		const struct element *member = element_child(tag, SW_OBJ_REF);
		for (; id != NULL && member != NULL; member = element_next(member))
			cib_resolve_add_member(&tags, id, element_get(member, SW_ID), arena);
	}
	map_give(&tags.ids, arena);
	return tags;
}
