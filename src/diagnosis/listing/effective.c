/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes the effective settings of a resource and its operations, including inherited values and
 * defaults. Source: pe__unpack_resource() and pcmk__unpack_action_meta() of Pacemaker. */

#include "diagnosis/listing/effective.h"

#include <string.h>

#include "base/arena.h"
#include "base/error.h"
#include "base/find_text.h"
#include "base/map.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/cib_option.h"
#include "model/cib_rule.h"

/* Collects values in the order of their priority. */
struct collection {
	const struct effective_context *c;
	struct rule_subject subject;
	const char *agent[3];
	struct vec items; /* struct effective */
	struct map decided; /* names with a value that certainly applies */
};

static int8_t effective_node_holds(UNUSED const void *user, UNUSED const struct cib_expression *e)
{
	return TRI_UNKNOWN;
}

static void effective_begin(struct collection *all, const struct effective_context *c,
			    const struct cib_resource *r)
{
	*all = (struct collection){
		.c = c,
		.subject = { .node_holds = effective_node_holds,
			     .now_s = c->now_s,
			     .features = cib_features(c->cib->feature_set) },
	};
	if (r == NULL)
		return;
	all->agent[0] = r->class_name;
	all->agent[1] = r->provider;
	all->agent[2] = r->type;
	all->subject.agent = all->agent;
}

static struct effectives effective_end(struct collection *all)
{
	struct effectives result = { .count = all->items.count };
	result.items = vec_give(&all->items, sizeof(struct effective), all->c->arena);
	map_done(&all->decided);
	return result;
}

static void effective_add(struct collection *all, struct effective value)
{
	if (map_get(&all->decided, value.name) != MAP_NONE)
		value.applies = TRI_FALSE;
	if (value.applies == TRI_FALSE && value.origin != EFFECTIVE_OWN)
		return;
	if (value.applies == TRI_TRUE)
		map_add(&all->decided, value.name, 0);
	VEC_PUSH(&all->items, struct effective, value);
}

/* Adds a value that no pair has; nothing if it is NULL. */
static void effective_add_plain(struct collection *all, const char *name, const char *value,
				enum effective_origin origin, const char *from)
{
	if (value != NULL)
		effective_add(all, (struct effective){ .name = name,
						       .value = value,
						       .origin = origin,
						       .from = from,
						       .applies = TRI_TRUE });
}

static enum effective_origin effective_origin_of(const struct cib *cib, const char *from)
{
	if (from == NULL)
		return EFFECTIVE_OWN;
	if (text_is_choice("rsc_defaults|op_defaults", from))
		return EFFECTIVE_DEFAULTS;
	const struct cib_resource *r = cib_resource_find(cib, from);
	return r == NULL || r->kind == CIB_TEMPLATE ? EFFECTIVE_TEMPLATE : EFFECTIVE_PARENT;
}

static struct effective effective_of_pair(const struct collection *all, const struct cib_pair *pair,
					  const char *from)
{
	struct effective value = { .name = pair->name,
				   .value = pair->value,
				   .origin = effective_origin_of(all->c->cib, from),
				   .from = from,
				   .rule = pair->rule,
				   .applies = TRI_TRUE,
				   .masked = pair->masked };
	if (pair->rule != NULL)
		value.applies = cib_rule_holds(pair->rule, &all->subject);
	return value;
}

/* `from`: the owner of those that name none, or NULL. */
static void effective_add_pairs(struct collection *all, const struct cib_pairs *pairs,
				const char *from)
{
	for (size_t i = 0; i < pairs->count; i++)
		effective_add(all, effective_of_pair(all, &pairs->items[i],
						     text_or(pairs->items[i].from, from)));
}

struct effectives effective_pairs(const struct effective_context *c, const struct cib_resource *r,
				  const struct cib_pairs *pairs)
{
	struct collection all;
	effective_begin(&all, c, r);
	effective_add_pairs(&all, pairs, NULL);
	return effective_end(&all);
}

struct effectives effective_defaults(const struct effective_context *c,
				     const struct cib_pairs *pairs)
{
	struct collection all;
	effective_begin(&all, c, NULL);
	for (size_t i = 0; i < pairs->count; i++) {
		struct effective value = effective_of_pair(&all, &pairs->items[i], NULL);
		if (value.rule != NULL)
			value.applies = TRI_UNKNOWN;
		effective_add(&all, value);
	}
	return effective_end(&all);
}

static void effective_add_meta_defaults(struct collection *all, const struct cib_resource *r)
{
	static const char common[] = "target-role is-managed migration-threshold failure-timeout "
				     "priority multiple-active";
	const struct cib *cib = all->c->cib;
	bool is_cloned = cib_top(cib, r)->kind == CIB_CLONE;
	bool is_promotable = r->is_master || value_true(cib_value(&r->meta, "promotable"));
	effective_add_plain(all, "resource-stickiness", is_cloned ? "1" : "0", EFFECTIVE_BUILTIN,
			    NULL);
	for (const struct cib_option *o = NULL;
	     (o = cib_option_next(CIB_OPTION_META, all->subject.features, o)) != NULL;) {
		bool of_clone = r->kind == CIB_CLONE &&
				text_has_word("interleave notify clone-node-max", o->name);
		bool of_promotable = r->kind == CIB_CLONE && is_promotable &&
				     strcmp(o->name, "promoted-max") == 0 &&
				     cib_pair_find(&r->meta, "master-max") == NULL;
		if (text_has_word(common, o->name) || of_clone || of_promotable)
			effective_add_plain(all, o->name, o->fallback, EFFECTIVE_BUILTIN, NULL);
	}
}

struct effectives effective_meta(const struct effective_context *c, const struct cib_resource *r)
{
	static const struct cib_resource any_clone = { .kind = CIB_CLONE };
	struct collection all;
	effective_begin(&all, c, r);
	if (value_true(cib_value(&r->meta, "maintenance")))
		effective_add_plain(&all, "is-managed", "false", EFFECTIVE_FORCED, "maintenance");
	else if (r->kind != CIB_TEMPLATE &&
		 value_true(cib_option_value(c->cib, "maintenance-mode")))
		effective_add_plain(&all, "is-managed", "false", EFFECTIVE_FORCED,
				    "maintenance-mode");
	for (size_t i = 0; i < r->meta.count; i++) {
		const struct cib_pair *pair = &r->meta.items[i];
		/* Members inherit the options of their clone, too, but these mean nothing to them. */
		if (pair->from == NULL || r->kind == CIB_CLONE ||
		    !cib_is_setting(&any_clone, pair->name))
			effective_add(&all, effective_of_pair(&all, pair, pair->from));
	}
	if (c->builtin && r->kind != CIB_TEMPLATE)
		effective_add_meta_defaults(&all, r);
	return effective_end(&all);
}

/* Whether Pacemaker ignores a property: it reads it by its other name, or cannot read the value. */
static bool effective_is_ignored(const struct collection *all, const struct cib_pair *pair)
{
	struct error err;
	const struct cib_option *option =
		cib_option_find(CIB_OPTION_PROPERTY, all->subject.features, pair->name);
	if (option == NULL)
		return false;
	bool is_strict = option->type == CIB_OPTION_BOOLEAN || option->type == CIB_OPTION_CHOICE;
	return strcmp(cib_option_name_in(all->c->cib, option->name), pair->name) != 0 ||
	       (is_strict && !cib_option_check(option, pair->name, pair->value, &err));
}

struct effectives effective_properties(const struct effective_context *c)
{
	struct collection all;
	effective_begin(&all, c, NULL);
	for (size_t i = 0; i < c->cib->properties.count; i++) {
		const struct cib_pair *pair = &c->cib->properties.items[i];
		struct effective value = effective_of_pair(&all, pair, NULL);
		if (effective_is_ignored(&all, pair))
			value.applies = TRI_FALSE;
		effective_add(&all, value);
	}
	for (const struct cib_option *o = NULL;
	     (o = cib_option_next(CIB_OPTION_PROPERTY, all.subject.features, o)) != NULL;) {
		if (c->builtin || text_has_word("fencing-enabled no-quorum-policy", o->name))
			effective_add_plain(&all, cib_option_name_in(c->cib, o->name), o->fallback,
					    EFFECTIVE_BUILTIN, NULL);
	}
	return effective_end(&all);
}

static struct effective_operation effective_operation(const struct effective_context *c,
						      const struct cib_resource *r,
						      const struct cib_operation *op)
{
	struct collection all;
	effective_begin(&all, c, r);
	const struct cib_option *timeout = cib_option_find(CIB_OPTION_OPERATION, 0, "timeout");
	all.subject.task = op->name;
	all.subject.interval_ms = value_ms(op->interval, 0);
	if (cib_is_fencing(r) && same_text(op->name, "start"))
		effective_add_plain(&all, "timeout",
				    cib_value(&r->parameters, "pcmk_monitor_timeout"),
				    EFFECTIVE_FORCED, "pcmk_monitor_timeout");
	for (size_t i = 0; i < op->attributes.count; i++) {
		if (strcmp(op->attributes.items[i].name, "name") != 0)
			effective_add(&all,
				      effective_of_pair(&all, &op->attributes.items[i], op->from));
	}
	effective_add_pairs(&all, &op->nested, op->from);
	effective_add_pairs(&all, &c->cib->operation_defaults, "op_defaults");
	effective_add_plain(&all, "timeout", timeout == NULL ? NULL : timeout->fallback,
			    EFFECTIVE_BUILTIN, NULL);
	return (struct effective_operation){ op->id, text_or(op->name, "?"), effective_end(&all) };
}

const struct effective_operation *effective_operations(const struct effective_context *c,
						       const struct cib_resource *r, size_t *count)
{
	static const struct cib_operation implied[] = { { .name = "start" }, { .name = "stop" } };
	struct effective_operation *all =
		arena_array(c->arena, r->operation_count + ARRAY_SIZE(implied), sizeof(*all));
	for (*count = 0; *count < r->operation_count; (*count)++)
		all[*count] = effective_operation(c, r, &r->operations[*count]);
	for (size_t i = 0; c->builtin && r->kind == CIB_PRIMITIVE && i < ARRAY_SIZE(implied); i++) {
		if (FIND_BY(r->operations, r->operation_count, name, implied[i].name) == NULL)
			all[(*count)++] = effective_operation(c, r, &implied[i]);
	}
	return all;
}

const char *effective_origin_name(enum effective_origin origin)
{
	static const char *const names[] = {
		[EFFECTIVE_OWN] = "own",           [EFFECTIVE_PARENT] = "parent",
		[EFFECTIVE_TEMPLATE] = "template", [EFFECTIVE_DEFAULTS] = "defaults",
		[EFFECTIVE_FORCED] = "forced",     [EFFECTIVE_BUILTIN] = "builtin",
	};
	return names[origin];
}
