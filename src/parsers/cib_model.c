/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds holter's model of the configuration from a parsed CIB: resources, constraints and
 * nodes. */

#include "parsers/cib_model.h"

#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/map.h"
#include "base/memo.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "model/cib.h"
#include "model/names.h"
#include "model/pacemaker.h"
#include "parsers/cib_document/cib_resolve.h"
#include "parsers/cib_document/document.h"
#include "parsers/cib_document/element.h"

struct build {
	struct arena *arena;
	struct cib *model;
	struct arena *scratch;
	const struct cib_document *document;
	struct element *configuration; /* of `document`, or NULL */
	const char **node_names; /* of the states; NULL: of a node that is not configured */
	struct vec resources; /* struct cib_resource */
	struct vec elements; /* const struct element *: of `resources`, with their templates */
	struct vec pairs; /* struct cib_pair: those of the present owner */
	struct map seen; /* their names that have an unconditional value, to its index */
	struct bytes xml; /* of the present element */
	bool is_written; /* agents write into the configuration: cib_is_agents() */
	struct memo agents; /* type to the last resource with an agent of this type */
};

static const char *cib_model_filled(const struct element *element, int word)
{
	return text_if_empty(element_get(element, word), NULL);
}

static const char *cib_model_get_either(const struct element *element, int word, int other)
{
	return text_or(element_get(element, word), element_get(element, other));
}

static struct stamp cib_model_stamp(const char *text)
{
	struct stamp stamp = { .text = text };
	if (text == NULL || !clock_parse(stamp.text, NULL, &stamp.ms))
		stamp.ms = CLOCK_UNKNOWN;
	return stamp;
}

/* Pairs */

/* The value of a pair, or of the one that it refers to, whose name may not tell that it is a secret. */
static const char *cib_model_pair_value(const struct element *pair, const char *name)
{
	const struct element *real = element_follow(pair);
	const char *value = text_or(element_get(real, SW_VALUE), "");
	if (real != pair && secret_is_pair(name, strlen(name), value, strlen(value)))
		return CIB_MASK;
	return value;
}

/* Adds the pairs of a set, but for names that already have an unconditional value. */
static void cib_model_add_set(struct build *b, const struct element *set, const char *from)
{
	const struct element *real = element_follow(set);
	const struct element *rule = element_child(real, SW_RULE);
	for (const struct element *e = cib_resolve_first_pair(real); e != NULL;
	     e = element_next(e)) {
		const char *name =
			text_or(element_get(e, SW_NAME), element_get(element_follow(e), SW_NAME));
		if (name == NULL)
			continue;
		size_t holder = map_get(&b->seen, name);
		if (holder < b->pairs.count) {
			struct cib_pair *held = &((struct cib_pair *)b->pairs.items)[holder];
			held->repeated = held->repeated || same_or_none(held->from, from);
			continue;
		}
		b->is_written = b->is_written || cib_is_agents(name);
		const char *value = cib_model_pair_value(e, name);
		if (rule == NULL)
			map_add(&b->seen, name, b->pairs.count);
		VEC_ADD(&b->pairs, struct cib_pair, .name = name, .value = value, .from = from,
			.rule = rule == NULL ? NULL : cib_resolve_rule(rule, b->arena),
			.masked = strcmp(value, CIB_MASK) == 0, .conditional = rule != NULL,
			.shared = real != set || element_follow(e) != e);
	}
}

/* The attributes of an element: all but the id, or only those that have no word. */
static struct cib_pairs cib_model_attributes(struct build *b, const struct element *element,
					     bool all)
{
	for (size_t i = 0; i < element->attribute_count; i++) {
		const struct element_attribute *a = &element->attributes[i];
		if (a->value != NULL && a->word != SW_ID && (all || a->word == XML_WORD_UNKNOWN))
			VEC_ADD(&b->pairs, struct cib_pair, .name = element_attribute_name(a),
				.value = a->value);
	}
	struct cib_pairs pairs = { .count = b->pairs.count };
	pairs.items = vec_move(&b->pairs, sizeof(struct cib_pair), b->arena);
	return pairs;
}

/* The XML of an element, or of what is in it; NULL if that is nothing. */
static const char *cib_model_xml(struct build *b, const struct element *element, bool inner)
{
	bytes_reset(&b->xml);
	if (!inner)
		element_write(element, &b->xml);
	for (const struct element *e = element->child; inner && e != NULL; e = e->next)
		element_write(e, &b->xml);
	return b->xml.len == 0 ? NULL : arena_strndup(b->arena, b->xml.data, b->xml.len);
}

/* Adds the sets of an owner, which may be NULL. */
static void cib_model_add_sets(struct build *b, const struct element *owner, int word,
			       const char *from)
{
	const struct resolved_set *sets = cib_resolve_sets(owner, word, b->scratch);
	for (; sets->set != NULL; sets++) {
		/* A merged resource has copies of sets, which keep their parents. */
		const struct element *parent = sets->set->parent;
		bool is_template = from == NULL && parent != owner && parent->word == SW_TEMPLATE;
		cib_model_add_set(b, sets->set, is_template ? element_get(parent, SW_ID) : from);
	}
}

static struct cib_pairs cib_model_take_pairs(struct build *b)
{
	struct cib_pairs pairs = { .count = b->pairs.count };
	pairs.items = vec_move(&b->pairs, sizeof(struct cib_pair), b->arena);
	map_done(&b->seen);
	return pairs;
}

static struct cib_pairs cib_model_read_pairs(struct build *b, const struct element *owner, int word)
{
	cib_model_add_sets(b, owner, word, NULL);
	return cib_model_take_pairs(b);
}

/* Resources */

static int cib_model_resource_kind(int word)
{
	switch (word) {
	case SW_PRIMITIVE: return CIB_PRIMITIVE;
	case SW_GROUP: return CIB_GROUP;
	case SW_CLONE:
	case SW_MASTER: return CIB_CLONE;
	case SW_BUNDLE: return CIB_BUNDLE;
	case SW_TEMPLATE: return CIB_TEMPLATE;
	default: return -1;
	}
}

/* Adds the resources in an element, with all that they contain. Pacemaker ignores a resource without id, and all that is in it. */
static void cib_model_add_resources(struct build *b, const struct element *parent,
				    int32_t parent_at)
{
	for (const struct element *e = element_first(parent); e != NULL; e = e->next) {
		if (cib_model_resource_kind(e->word) < 0)
			continue;
		if (cib_model_filled(e, SW_ID) == NULL) {
			b->model->nameless++;
			continue;
		}
		const struct element *container = cib_resolve_container(e);
		const struct element *merged = cib_resolve_template(e, b->scratch);
		merged = merged == NULL ? e : merged;
		size_t at = b->resources.count;
		struct cib_resource *r = vec_push(&b->resources, sizeof(*r));
		*r = (struct cib_resource){
			.id = element_get(e, SW_ID),
			.kind = (enum cib_kind)cib_model_resource_kind(e->word),
			.class_name = cib_model_filled(merged, SW_CLASS),
			.provider = cib_model_filled(merged, SW_PROVIDER),
			.type = cib_model_filled(merged, SW_TYPE),
			.template_id = element_get(e, SW_TEMPLATE),
			.description = element_get(e, SW_DESCRIPTION),
			.image = element_get(container, SW_IMAGE),
			.promoted_max =
				cib_model_get_either(container, SW_PROMOTED_MAX, SW_MASTERS),
			.parent = parent_at,
			.is_master = e->word == SW_MASTER,
			.is_rkt = container != NULL && container->word == SW_RKT,
		};
		map_add(&b->model->resource_ids, r->id, at);
		VEC_PUSH(&b->elements, const struct element *, merged);
		cib_model_add_resources(b, e, (int32_t)at);
	}
}

static const struct element *cib_model_element_at(const struct build *b, int32_t i)
{
	return ((const struct element *const *)b->elements.items)[i];
}

static void cib_model_set_agent(struct build *b, struct cib_resource *r)
{
	const struct cib_resource *all = b->resources.items;
	if (r->type == NULL)
		return;
	/* Strings of the document are interned: equal ones have the same address. */
	const size_t *known = memo_get(&b->agents, r->type);
	if (known != NULL && all[*known].class_name == r->class_name &&
	    all[*known].provider == r->provider) {
		r->agent = all[*known].agent;
		return;
	}
	r->agent = arena_printf(b->arena, "%s%s%s%s%s", text_or(r->class_name, ""),
				r->class_name == NULL ? "" : ":", text_or(r->provider, ""),
				r->provider == NULL ? "" : ":", r->type);
	memo_set(&b->agents, r->type, (size_t)(r - all));
}

/* The interval, timeout and on-fail of an operation may also be among its pairs. */
static struct cib_operation cib_model_operation(struct build *b, const struct element *op)
{
	struct cib_operation o = {
		.id = element_get(op, SW_ID),
		.name = element_get(op, SW_NAME),
		.role = element_get(op, SW_ROLE),
		.interval = element_get(op, SW_INTERVAL),
		.timeout = element_get(op, SW_TIMEOUT),
		.on_fail = element_get(op, SW_ON_FAIL),
		.enabled = value_tri(element_get(op, SW_ENABLED)),
		.attributes = cib_model_attributes(b, op, true),
		.inner_xml = cib_model_xml(b, op, true),
	};
	cib_model_add_sets(b, op, SW_META_ATTRIBUTES, NULL);
	cib_model_add_sets(b, op, SW_INSTANCE_ATTRIBUTES, NULL);
	const struct cib_pairs pairs = o.nested = cib_model_take_pairs(b);
	if (pairs.count > 0) {
		o.interval = text_or(o.interval, cib_value(&pairs, "interval"));
		o.timeout = text_or(o.timeout, cib_value(&pairs, "timeout"));
		o.on_fail = text_or(o.on_fail, cib_value(&pairs, "on-fail"));
		o.check_level = cib_value(&pairs, "OCF_CHECK_LEVEL");
	}
	o.interval_ms = value_ms(o.interval, -1);
	o.timeout_ms = value_ms(o.timeout, -1);
	return o;
}

/* The template or the shared list that defines an operation of a resource; NULL: the resource itself. */
static const char *cib_model_operation_owner(const struct cib_resource *r, const struct element *op)
{
	const struct element *list = op->parent;
	if (same_text(element_get(list->parent, SW_ID), r->id))
		return NULL;
	return element_get(list->parent->word == SW_TEMPLATE ? list->parent : list, SW_ID);
}

/* Adds a pair for each element of a bundle that describes its containers. */
static void cib_model_add_container(struct build *b, const struct element *parent)
{
	for (const struct element *e = parent->child; e != NULL; e = e->next) {
		if (e->word == SW_PRIMITIVE || e->word == SW_META_ATTRIBUTES ||
		    e->word == SW_INSTANCE_ATTRIBUTES || element_name(e) == NULL)
			continue;
		const char *summary = element_summary(e, b->scratch);
		bytes_reset(&b->xml);
		secret_mask(&b->xml, summary, strlen(summary), NULL);
		if (b->xml.len > 0)
			VEC_ADD(&b->pairs, struct cib_pair, .name = element_name(e),
				.value = arena_strdup(b->arena, b->xml.data));
		cib_model_add_container(b, e);
	}
}

/* An attribute that has no word; or NULL. */
static const char *cib_model_get_named(const struct element *e, const char *name)
{
	for (size_t i = 0; e != NULL && i < e->attribute_count; i++) {
		if (same_text(element_attribute_name(&e->attributes[i]), name))
			return e->attributes[i].value;
	}
	return NULL;
}

/* "--log-driver=k8s-file --log-opt path=/var/log/web.log" */
static const char *cib_model_find_log(const char *options, struct arena *arena)
{
	static const char option[] = "--log-opt";
	for (const char *at = text_or(options, ""); (at = strstr(at, option)) != NULL;) {
		at += strlen(option);
		at += strspn(at, " =");
		if (!text_has_prefix(at, "path=/"))
			continue;
		at += strlen("path=");
		return arena_strndup(arena, at, strcspn(at, " ,"));
	}
	return NULL;
}

static const struct cib_storage *cib_model_read_storage(struct build *b,
							const struct element *bundle)
{
	struct cib_storage *storage = arena_alloc(b->arena, sizeof(*storage));
	struct vec volumes = { 0 };
	const struct element *list = bundle->child;
	while (list != NULL && !same_text(element_name(list), "storage"))
		list = list->next;
	for (const struct element *e = element_first(list); e != NULL; e = e->next) {
		const char *source = cib_model_get_named(e, "source-dir");
		const char *target = cib_model_get_named(e, "target-dir");
		if (source != NULL && target != NULL)
			VEC_ADD(&volumes, struct cib_volume, arena_strdup(b->arena, source),
				arena_strdup(b->arena, target));
	}
	storage->volume_count = volumes.count;
	storage->volumes = vec_give(&volumes, sizeof(*storage->volumes), b->arena);
	storage->log = cib_model_find_log(
		cib_model_get_named(cib_resolve_container(bundle), "options"), b->arena);
	return storage;
}

/* Adds the sets of a resource, and of those around it. */
static void cib_model_inherit(struct build *b, int32_t at, int word)
{
	const struct cib_resource *all = b->resources.items;
	for (int32_t up = at; up >= 0; up = all[up].parent)
		cib_model_add_sets(b, cib_model_element_at(b, up), word,
				   up == at ? NULL : all[up].id);
}

/* Sets the values that a resource defines itself, and those that it inherits. */
static void cib_model_complete(struct build *b, int32_t at)
{
	struct cib_resource *r = &((struct cib_resource *)b->resources.items)[at];
	const struct element *element = cib_model_element_at(b, at);
	struct vec operations = { 0 };
	cib_model_set_agent(b, r);
	for (const struct element *op =
		     element_child(element_follow(element_child(element, SW_OPERATIONS)), SW_OP);
	     op != NULL; op = element_next(op)) {
		struct cib_operation operation = cib_model_operation(b, op);
		operation.from = cib_model_operation_owner(r, op);
		VEC_PUSH(&operations, struct cib_operation, operation);
	}
	if (r->kind == CIB_BUNDLE) {
		cib_model_add_container(b, element);
		r->container = cib_model_take_pairs(b);
		r->storage = cib_model_read_storage(b, element);
	}
	r->operation_count = operations.count;
	r->operations = vec_give(&operations, sizeof(*r->operations), b->arena);
	r->utilization = cib_model_read_pairs(b, element, SW_UTILIZATION);
	cib_model_inherit(b, at, SW_INSTANCE_ATTRIBUTES);
	r->parameters = cib_model_take_pairs(b);
	cib_model_inherit(b, at, SW_META_ATTRIBUTES);
	if (r->kind != CIB_TEMPLATE)
		cib_model_add_sets(b, element_child(b->configuration, SW_RSC_DEFAULTS),
				   SW_META_ATTRIBUTES, "rsc_defaults");
	r->meta = cib_model_take_pairs(b);
}

/* Removes the additions of other systems to an address: a cloud writes "10.0.0.9/32", a name server "shop.example.". */
static const char *cib_model_plain_address(struct build *b, const char *written)
{
	static const char *const ends[] = { "/32", "/128", "." };
	size_t len = written == NULL ? 0 : strlen(written);
	for (size_t i = 0; i < ARRAY_SIZE(ends); i++) {
		size_t end = strlen(ends[i]);
		if (len > end && strcmp(written + len - end, ends[i]) == 0)
			return arena_strndup(b->arena, written, len - end);
	}
	return len == 0 ? NULL : written;
}

static void cib_model_find_addresses(struct build *b)
{
	struct cib_resource *all = b->resources.items;
	size_t count = b->resources.count;
	for (size_t i = 0; i < count; i++)
		all[i].address = cib_model_plain_address(b, cib_address_parameter(&all[i]));
	for (size_t group = 0; group < count; group++) {
		const char *address = NULL;
		size_t end = group + 1;
		if (all[group].kind != CIB_GROUP)
			continue;
		for (; end < count && all[end].parent == (int32_t)group; end++)
			address = text_or(address, all[end].address);
		for (size_t i = group + 1; i < end; i++) {
			if (cib_shares_address(&all[i]))
				all[i].address = address;
		}
	}
}

/* Lists the resources that a join would otherwise search for each time the status is read. */
static void cib_model_list_uses(struct build *b)
{
	struct cib *m = b->model;
	struct vec addresses = { 0 };
	struct vec connections = { 0 };
	for (uint32_t i = 0; i < m->resource_count; i++) {
		if (m->resources[i].address != NULL)
			VEC_PUSH(&addresses, uint32_t, i);
		if (cib_connected_node(&m->resources[i]) != NULL)
			VEC_PUSH(&connections, uint32_t, i);
	}
	m->address_count = addresses.count;
	m->addresses = vec_give(&addresses, sizeof(*m->addresses), b->arena);
	m->connection_count = connections.count;
	m->connections = vec_give(&connections, sizeof(*m->connections), b->arena);
}

/* The other parts of the configuration */

/* The value of a transient node attribute, which is gone when the node leaves, or NULL. */
static const char *cib_model_transient_value(const struct status_node_state *state,
					     const char *name)
{
	for (const struct element *set = element_child(state->attributes, SW_INSTANCE_ATTRIBUTES);
	     set != NULL; set = element_next(set)) {
		for (const struct element *e = cib_resolve_first_pair(set); e != NULL;
		     e = element_next(e)) {
			if (same_text(element_get(e, SW_NAME), name))
				return element_get(e, SW_VALUE);
		}
	}
	return NULL;
}

static int64_t cib_model_last_operation_ms(const struct status_node_state *state)
{
	int64_t last_s = 0;
	for (size_t e = 0; e < state->count; e++) {
		const struct status_entry *entry = &state->entries[e];
		for (size_t i = 0; i < entry->count; i++)
			last_s = MAX(last_s, entry->operations[i].changed_s);
	}
	return last_s > 0 && last_s < CLOCK_END_MS / 1000 ? last_s * 1000 : -1;
}

/* Adds the facts about a node from the status. */
static void cib_model_read_state(const struct build *b, struct cib_node *node)
{
	for (size_t i = 0; i < b->document->state_count; i++) {
		const struct status_node_state *state = &b->document->states[i];
		int64_t joined_s = MAX(state->pacemaker_s, state->corosync_s);
		/* Since Pacemaker 2.1.7, the state of a node may lack its name. */
		if (state->name != NULL ? !same_text(state->name, node->name)
					: !same_text(state->id, node->id))
			continue;
		if (b->node_names[i] == NULL)
			b->node_names[i] = node->name;
		node->is_condemned = node->is_condemned ||
				     cib_condemns(cib_model_transient_value(state, "terminate"));
		node->is_maintained = node->is_maintained ||
				      cib_model_transient_value(state, "maintenance") != NULL;
		node->came_ms = joined_s > STATUS_SINCE_UNKNOWN ? joined_s * 1000 : -1;
		if (same_text(state->expected, "down"))
			node->left_after_ms = cib_model_last_operation_ms(state);
		if (state->corosync_s >= 0 && state->pacemaker_s >= 0)
			node->without_pacemaker =
				tri_of(state->corosync_s > 0 && state->pacemaker_s == 0);
	}
}

static void cib_model_read_nodes(struct build *b)
{
	struct vec nodes = { 0 };
	for (const struct element *e =
		     element_child(element_child(b->configuration, SW_NODES), SW_NODE);
	     e != NULL; e = element_next(e)) {
		struct cib_node *node = vec_push(&nodes, sizeof(*node));
		*node = (struct cib_node){
			.id = element_get(e, SW_ID),
			.name = element_get(e, SW_UNAME),
			.type = element_get(e, SW_TYPE),
			.without_pacemaker = TRI_UNKNOWN,
			.came_ms = -1,
			.left_after_ms = -1,
			.attributes = cib_model_read_pairs(b, e, SW_INSTANCE_ATTRIBUTES),
			.utilization = cib_model_read_pairs(b, e, SW_UTILIZATION),
		};
		cib_model_read_state(b, node);
	}
	b->model->node_count = nodes.count;
	b->model->nodes = vec_give(&nodes, sizeof(struct cib_node), b->arena);
}

/* Adds the rules of a constraint. Old documents have them in its lifetime. */
static void cib_model_add_rules(struct build *b, const struct element *parent, struct vec *out)
{
	for (const struct element *e = parent->child; e != NULL; e = e->next) {
		if (e->word == SW_LIFETIME)
			cib_model_add_rules(b, e, out);
		if (e->word == SW_RULE)
			VEC_PUSH(out, struct cib_rule, *cib_resolve_rule(e, b->arena));
	}
}

/* Copies the score, role, node and end of a location constraint from its only rule. */
static void cib_model_apply_rule(struct cib_constraint *c)
{
	const struct cib_rule *rule = c->rules;
	if (c->kind != CIB_LOCATION || c->rule_count != 1)
		return;
	c->score = text_or(c->score, rule->score);
	c->role = text_or(c->role, rule->role);
	for (size_t i = 0; i < rule->expression_count; i++) {
		const struct cib_expression *e = &rule->expressions[i];
		if (rule->any || e->rule != NULL)
			return;
		if (e->kind == CIB_EXPRESSION_ATTRIBUTE && c->node == NULL &&
		    same_text(e->attribute, "#uname") && same_text(e->operation, "eq"))
			c->node = e->value;
		if (e->kind == CIB_EXPRESSION_DATE && e->end != NULL &&
		    text_is_choice("lt|in_range", e->operation))
			c->expires = cib_model_stamp(e->end);
	}
}

static void cib_model_add_resource_sets(struct build *b, const struct element *constraint,
					struct vec *out)
{
	for (const struct element *e = element_child(constraint, SW_RESOURCE_SET); e != NULL;
	     e = element_next(e)) {
		const struct element *real = element_follow(e);
		const struct element *member = element_child(real, SW_RESOURCE_REF);
		struct vec members = { 0 };
		for (; member != NULL; member = element_next(member)) {
			const char *id = element_get(member, SW_ID);
			if (id != NULL)
				VEC_PUSH(&members, const char *, id);
		}
		struct cib_set *set = vec_push(out, sizeof(*set));
		*set = (struct cib_set){
			.id = cib_model_get_either(e, SW_ID, SW_ID_REF),
			.role = element_get(real, SW_ROLE),
			.action = element_get(real, SW_ACTION),
			.score = element_get(real, SW_SCORE),
			.sequential = value_tri(element_get(real, SW_SEQUENTIAL)),
			.require_all = value_tri(element_get(real, SW_REQUIRE_ALL)),
			.resource_count = members.count,
		};
		set->resources = vec_give(&members, sizeof(const char *), b->arena);
	}
}

static int cib_model_constraint_kind(int word)
{
	switch (word) {
	case SW_RSC_LOCATION: return CIB_LOCATION;
	case SW_RSC_COLOCATION: return CIB_COLOCATION;
	case SW_RSC_ORDER: return CIB_ORDER;
	case SW_RSC_TICKET: return CIB_TICKET;
	default: return -1;
	}
}

static struct cib_constraint cib_model_constraint(struct build *b, const struct element *e)
{
	struct vec sets = { 0 };
	struct vec rules = { 0 };
	bool order = e->word == SW_RSC_ORDER;
	struct cib_constraint c = {
		.id = element_get(e, SW_ID),
		.kind = (enum cib_constraint_kind)cib_model_constraint_kind(e->word),
		.resource = element_get(e, order ? SW_FIRST : SW_RSC),
		.pattern = element_get(e, SW_RSC_PATTERN),
		.with = element_get(e, order ? SW_THEN : SW_WITH_RSC),
		.role = order ? element_get(e, SW_FIRST_ACTION)
			      : cib_model_get_either(e, SW_ROLE, SW_RSC_ROLE),
		.with_role = element_get(e, order ? SW_THEN_ACTION : SW_WITH_RSC_ROLE),
		.node = element_get(e, SW_NODE),
		.score = order ? cib_model_get_either(e, SW_KIND, SW_SCORE)
			       : element_get(e, SW_SCORE),
		.ticket = element_get(e, SW_TICKET),
		.loss_policy = element_get(e, SW_LOSS_POLICY),
		.discovery = element_get(e, SW_RESOURCE_DISCOVERY),
		.symmetrical = value_tri(element_get(e, SW_SYMMETRICAL)),
		.needs_one = value_tri(element_get(e, SW_REQUIRE_ALL)) == TRI_FALSE,
		.expires.ms = CLOCK_UNKNOWN,
		.others = cib_model_attributes(b, e, false),
		.xml = cib_model_xml(b, e, false),
	};
	cib_model_add_resource_sets(b, e, &sets);
	cib_model_add_rules(b, e, &rules);
	c.set_count = sets.count;
	c.sets = vec_give(&sets, sizeof(*c.sets), b->arena);
	c.rule_count = rules.count;
	c.rules = vec_give(&rules, sizeof(*c.rules), b->arena);
	cib_model_apply_rule(&c);
	return c;
}

static void cib_model_read_constraints(struct build *b)
{
	struct vec all = { 0 };
	const struct element *constraints = element_child(b->configuration, SW_CONSTRAINTS);
	for (const struct element *e = element_first(constraints); e != NULL; e = e->next) {
		if (cib_model_constraint_kind(e->word) >= 0)
			VEC_PUSH(&all, struct cib_constraint, cib_model_constraint(b, e));
	}
	b->model->constraint_count = all.count;
	b->model->constraints = vec_give(&all, sizeof(struct cib_constraint), b->arena);
}

static void cib_model_read_levels(struct build *b)
{
	struct vec levels = { 0 };
	const struct element *e = element_child(
		element_child(b->configuration, SW_FENCING_TOPOLOGY), SW_FENCING_LEVEL);
	for (; e != NULL; e = element_next(e)) {
		struct cib_level *level = vec_push(&levels, sizeof(*level));
		*level = (struct cib_level){
			.id = element_get(e, SW_ID),
			.target = element_get(e, SW_TARGET),
			.target_pattern = element_get(e, SW_TARGET_PATTERN),
			.target_attribute = element_get(e, SW_TARGET_ATTRIBUTE),
			.target_value = element_get(e, SW_TARGET_VALUE),
			.devices = element_get(e, SW_DEVICES),
			.index = (int32_t)value_int(element_get(e, SW_INDEX), -1),
		};
	}
	b->model->level_count = levels.count;
	b->model->levels = vec_give(&levels, sizeof(struct cib_level), b->arena);
}

/* The notes of holter's jobs are no cluster options: their sets are moved to `job`. */
static void cib_model_read_properties(struct build *b)
{
	struct element *options = element_mutable_child(b->configuration, SW_CRM_CONFIG);
	for (struct element *set = element_first(options); set != NULL; set = set->next) {
		const char *id = element_get(set, SW_ID);
		if (!text_has_prefix(id, CIB_JOB_SET))
			continue;
		cib_model_add_set(b, set, NULL);
		set->word = XML_WORD_UNKNOWN;
	}
	b->model->job = cib_model_take_pairs(b);
	b->model->properties = cib_model_read_pairs(b, options, SW_CLUSTER_PROPERTY_SET);
	b->model->resource_defaults = cib_model_read_pairs(
		b, element_child(b->configuration, SW_RSC_DEFAULTS), SW_META_ATTRIBUTES);
	b->model->operation_defaults = cib_model_read_pairs(
		b, element_child(b->configuration, SW_OP_DEFAULTS), SW_META_ATTRIBUTES);
}

static void cib_model_read_head(struct cib *m, const struct element *cib)
{
	m->feature_set = element_get(cib, SW_CRM_FEATURE_SET);
	m->schema = element_get(cib, SW_VALIDATE_WITH);
	m->admin_epoch = value_int(element_get(cib, SW_ADMIN_EPOCH), -1);
	m->epoch = value_int(element_get(cib, SW_EPOCH), -1);
	m->num_updates = value_int(element_get(cib, SW_NUM_UPDATES), -1);
	m->last_written = cib_model_stamp(cib_model_filled(cib, SW_CIB_LAST_WRITTEN));
	m->update_user = cib_model_filled(cib, SW_UPDATE_USER);
	m->update_client =
		pcmk_change_client(m->update_user, cib_model_filled(cib, SW_UPDATE_CLIENT));
	m->update_origin = cib_model_filled(cib, SW_UPDATE_ORIGIN);
}

/* Data that the status has and crm_mon does not print: the parameters that agents declare private, and why an agent could not work on a
 * node */

/* Overwrites the value of a pair. */
static void cib_model_hide(struct build *b, const struct element *pair)
{
	for (size_t i = 0; i < pair->attribute_count; i++) {
		struct element_attribute *a = &pair->attributes[i];
		if (a->word != SW_VALUE || a->value[0] == '\0' || strcmp(a->value, CIB_MASK) == 0)
			continue;
		explicit_bzero((char *)(uintptr_t)a->value, strlen(a->value));
		a->value = CIB_MASK;
		b->model->masked++;
	}
}

/* Hides the parameters with these names. */
static void cib_model_hide_named(struct build *b, int32_t at, const char *names)
{
	const struct element *set =
		element_child(cib_model_element_at(b, at), SW_INSTANCE_ATTRIBUTES);
	for (; set != NULL; set = element_next(set)) {
		for (const struct element *pair = cib_resolve_first_pair(element_follow(set));
		     pair != NULL; pair = element_next(pair)) {
			const char *name = element_get(pair, SW_NAME);
			if (name != NULL && text_has_word(names, name))
				cib_model_hide(b, pair);
		}
	}
}

/* Hides the parameters that an agent declares private, wherever they can be set: in the resource and those around it.
 * The status may name an instance, with a number that is not part of the resource's id. */
static void cib_model_hide_privates(struct build *b, const struct status_entry *entry)
{
	const struct cib_resource *all = b->resources.items;
	size_t at = name_find_instance(&b->model->resource_ids, entry->id);
	if (entry->privates == NULL || at == MAP_NONE)
		return;
	for (int32_t up = (int32_t)at; up >= 0; up = all[up].parent)
		cib_model_hide_named(b, up, entry->privates);
}

/* The range of exit codes of an agent that cannot work on a node: from "invalid parameter" to "not configured". */
#define RC_INVALID        2
#define RC_NOT_CONFIGURED 6

/* Only probes count, which are the monitors without an interval. */
static void cib_model_add_failed_probes(struct build *b, const char *node,
					const struct status_entry *entry, struct vec *out)
{
	for (size_t i = 0; i < entry->count; i++) {
		const struct status_operation *o = &entry->operations[i];
		if (!record_is_probe(o) || o->rc < RC_INVALID || o->rc > RC_NOT_CONFIGURED ||
		    text_is_empty(o->reason))
			continue;
		const char *resource = arena_strndup(b->arena, entry->id, name_base_len(entry->id));
		size_t before = map_get(&b->model->refused, resource);
		map_set(&b->model->refused, resource, out->count);
		struct cib_refusal *refusal = vec_push(out, sizeof(*refusal));
		refusal->node = node;
		refusal->reason = arena_strdup(b->arena, o->reason);
		refusal->next = before == MAP_NONE ? 0 : (uint32_t)before + 1;
	}
}

static void cib_model_read_status(struct build *b)
{
	struct vec refusals = { 0 };
	for (size_t i = 0; i < b->document->state_count; i++) {
		const struct status_node_state *state = &b->document->states[i];
		const char *node = text_or(b->node_names[i], state->name);
		for (size_t e = 0; e < state->count; e++) {
			cib_model_hide_privates(b, &state->entries[e]);
			if (node != NULL)
				cib_model_add_failed_probes(b, node, &state->entries[e], &refusals);
		}
	}
	b->model->refusals = vec_give(&refusals, sizeof(struct cib_refusal), b->arena);
}

/* Adds all that is inside an element to a digest. */
static uint64_t cib_model_digest(uint64_t digest, const struct element *parent)
{
	for (const struct element *e = parent->child; e != NULL; e = e->next) {
		const char *name = e->word == SW_NVPAIR ? element_get(e, SW_NAME) : NULL;
		if (e->word == XML_WORD_UNKNOWN || (name != NULL && cib_is_agents(name)))
			continue;
		digest = hash_mix(digest, (uint64_t)e->word);
		for (size_t i = 0; i < e->attribute_count; i++)
			digest = hash_text(hash_mix(digest, (uint64_t)e->attributes[i].word),
					   e->attributes[i].value);
		digest = hash_mix(cib_model_digest(digest, e), SW_COUNT);
	}
	return digest;
}

const struct cib *cib_model_make(const struct cib_document *document, struct arena *arena)
{
	struct build b = {
		.arena = arena,
		.scratch = arena_new(),
		.model = arena_alloc(arena, sizeof(*b.model)),
		.document = document,
		.configuration = document->configuration,
	};
	b.node_names = arena_array(b.scratch, document->state_count, sizeof(*b.node_names));
	b.model->masked = document->hidden;
	cib_model_read_head(b.model, document->cib);
	cib_model_read_properties(&b);
	cib_model_read_nodes(&b);
	cib_model_add_resources(&b, element_child(b.configuration, SW_RESOURCES), -1);
	cib_model_read_status(&b); /* before resources inherit private parameters */
	for (size_t i = 0; i < b.resources.count; i++)
		cib_model_complete(&b, (int32_t)i);
	cib_model_find_addresses(&b);
	b.model->resource_count = b.resources.count;
	b.model->resources = vec_give(&b.resources, sizeof(struct cib_resource), arena);
	cib_model_list_uses(&b);
	cib_model_read_constraints(&b);
	cib_model_read_levels(&b);
	b.model->tags = cib_resolve_tags(b.configuration, arena);
	b.model->digest =
		b.is_written ? cib_model_digest(0, b.configuration)
			     : hash_mix((uint64_t)b.model->admin_epoch, (uint64_t)b.model->epoch);
	map_give(&b.model->resource_ids, arena);
	map_give(&b.model->refused, arena);
	arena_free(b.scratch);
	vec_done(&b.elements);
	vec_done(&b.pairs);
	bytes_done(&b.xml);
	return b.model;
}
