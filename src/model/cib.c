/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/cib.h"

#include <assert.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/find_text.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "model/names.h"
#include "model/profile_agents.h"

const char *cib_kind_name(enum cib_kind kind)
{
	static const char *const names[] = {
		[CIB_PRIMITIVE] = "primitive", [CIB_GROUP] = "group",       [CIB_CLONE] = "clone",
		[CIB_BUNDLE] = "bundle",       [CIB_TEMPLATE] = "template",
	};
	_Static_assert(ARRAY_SIZE(names) == CIB_KIND_COUNT, "each kind has a name");
	assert(kind < CIB_KIND_COUNT);
	return names[kind];
}

const char *cib_constraint_kind_name(enum cib_constraint_kind kind)
{
	static const char *const names[] = {
		[CIB_LOCATION] = "location",
		[CIB_COLOCATION] = "colocation",
		[CIB_ORDER] = "order",
		[CIB_TICKET] = "ticket",
	};
	_Static_assert(ARRAY_SIZE(names) == CIB_CONSTRAINT_KIND_COUNT, "each kind has a name");
	assert(kind < CIB_CONSTRAINT_KIND_COUNT);
	return names[kind];
}

const struct cib_pair *cib_pair_find(const struct cib_pairs *pairs, const char *name)
{
	for (size_t i = 0; i < pairs->count; i++) {
		const char *other = pairs->items[i].name;
		if (other[0] == name[0] && strcmp(other, name) == 0)
			return &pairs->items[i];
	}
	return NULL;
}

const char *cib_own_value(const struct cib_pairs *pairs, const char *name)
{
	for (size_t i = 0; i < pairs->count; i++) {
		const struct cib_pair *pair = &pairs->items[i];
		if (strcmp(pair->name, name) == 0 && pair->from == NULL && !pair->conditional)
			return pair->value;
	}
	return NULL;
}

const char *cib_value(const struct cib_pairs *pairs, const char *name)
{
	const struct cib_pair *pair = cib_pair_find(pairs, name);
	return pair == NULL || pair->conditional || pair->masked ? NULL : pair->value;
}

const char *cib_parameter(const struct cib_resource *r, const char *name)
{
	return r == NULL ? NULL : cib_value(&r->parameters, name);
}

const char *cib_meta(const struct cib_resource *r, const char *name)
{
	return r == NULL ? NULL : cib_value(&r->meta, name);
}

const char *cib_property(const struct cib *cib, const char *name)
{
	return cib == NULL ? NULL : cib_value(&cib->properties, name);
}

bool cib_is_setting(const struct cib_resource *r, const char *name)
{
	static const char plain[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				    "0123456789_.-";
	return r->kind == CIB_CLONE
		       ? text_has_word("promotable notify interleave ordered globally-unique "
				       "clone-max clone-min clone-node-max promoted-max "
				       "promoted-node-max master-max master-node-max",
				       name)
		       : name[0] != '\0' && name[strspn(name, plain)] == '\0';
}

const struct cib_operation *cib_operation_find(const struct cib_resource *r, const char *id)
{
	return r == NULL ? NULL : FIND_BY(r->operations, r->operation_count, id, id);
}

void cib_xml_attribute(struct bytes *out, const char *name, const char *value)
{
	if (value == NULL)
		return;
	bytes_append_string(out, " ");
	bytes_append_string(out, name);
	bytes_append_string(out, "=\"");
	while (*value != '\0') {
		size_t plain = strcspn(value, "&<>\"\n\t\r");
		bytes_append(out, value, plain);
		value += plain;
		if (*value != '\0')
			bytes_printf(out, "&#%d;", *value++);
	}
	bytes_append_string(out, "\"");
}

bool cib_has_new_roles(const struct cib *cib)
{
	static const char prefix[] = "pacemaker-";
	int64_t major = 0;
	int64_t minor = 0;
	if (!text_has_prefix(cib->schema, prefix))
		return true;
	const char *version = cib->schema + strlen(prefix);
	const char *dot = strchr(version, '.');
	if (dot == NULL || !num_i64_bytes(version, (size_t)(dot - version), 0, 99, &major) ||
	    !num_i64(dot + 1, 0, 99, &minor))
		return true;
	return major > 3 || (major == 3 && minor >= 7);
}

bool cib_is_drbd_fence(const char *id)
{
	return text_has_prefix(id, "drbd-fence-by-handler");
}

size_t cib_promoted_max(const struct cib_resource *r)
{
	int64_t most;
	if (r == NULL)
		return 1;
	const char *max =
		r->kind == CIB_BUNDLE ? r->promoted_max : cib_value(&r->meta, "promoted-max");
	if (max == NULL)
		max = cib_value(&r->meta, "master-max");
	return num_i64(max, 0, INT32_MAX, &most) ? (size_t)most : 1;
}

bool cib_is_mandatory(const char *kind)
{
	return kind == NULL || value_same(kind, "Mandatory") || value_score(kind) != 0;
}

const struct cib_resource *cib_resource_find(const struct cib *cib, const char *id)
{
	size_t at = cib == NULL ? MAP_NONE : map_get(&cib->resource_ids, id);
	return at == MAP_NONE ? NULL : &cib->resources[at];
}

const struct cib_resource *cib_parent(const struct cib *cib, const struct cib_resource *r)
{
	return r->parent < 0 ? NULL : &cib->resources[r->parent];
}

const struct cib_resource *cib_top(const struct cib *cib, const struct cib_resource *r)
{
	while (r->parent >= 0)
		r = &cib->resources[r->parent];
	return r;
}

bool cib_is_within(const struct cib *cib, const struct cib_resource *r,
		   const struct cib_resource *whole)
{
	if (r == NULL)
		return false;
	while (r != whole && r->parent >= 0)
		r = &cib->resources[r->parent];
	return r == whole;
}

bool cib_is_kin(const struct cib *cib, const struct cib_resource *r, const char *id)
{
	const struct cib_resource *other = cib_resource_find(cib, id);
	return cib_is_within(cib, r, other) || cib_is_within(cib, other, r);
}

const char *const *cib_expand(const struct cib_tags *tags, const char *const *id, size_t *count)
{
	size_t at = map_get(&tags->ids, *id);
	*count = at == MAP_NONE ? 1 : tags->items[at].member_count;
	return at == MAP_NONE ? id : tags->items[at].members;
}

const struct cib_node *cib_node_find(const struct cib *cib, const char *name)
{
	return cib == NULL ? NULL : FIND_BY(cib->nodes, cib->node_count, name, name);
}

const struct cib_rule *cib_rule_find(const struct cib *cib, const char *id,
				     const struct cib_constraint **constraint)
{
	for (size_t i = 0; cib != NULL && i < cib->constraint_count; i++) {
		*constraint = &cib->constraints[i];
		for (size_t r = 0; r < (*constraint)->rule_count; r++) {
			if (same_text((*constraint)->rules[r].id, id))
				return &(*constraint)->rules[r];
		}
	}
	return NULL;
}

bool cib_rule_asks_for(const struct cib_rule *rule, const char *attribute)
{
	for (size_t i = 0; i < rule->expression_count; i++) {
		const struct cib_expression *e = &rule->expressions[i];
		if (e->rule != NULL ? cib_rule_asks_for(e->rule, attribute)
				    : same_text(e->attribute, attribute))
			return true;
	}
	return same_text(rule->score_attribute, attribute);
}

bool cib_asks_for_attribute(const struct cib *cib, const char *name)
{
	for (size_t i = 0; cib != NULL && i < cib->constraint_count; i++) {
		for (size_t r = 0; r < cib->constraints[i].rule_count; r++) {
			if (cib_rule_asks_for(&cib->constraints[i].rules[r], name))
				return true;
		}
	}
	return false;
}

const char *cib_refusal_reason(const struct cib *cib, const char *resource, const char *node)
{
	size_t first = cib == NULL ? MAP_NONE : name_find_instance(&cib->refused, resource);
	for (uint32_t next = first == MAP_NONE ? 0 : (uint32_t)first + 1; next > 0;
	     next = cib->refusals[next - 1].next) {
		const struct cib_refusal *refusal = &cib->refusals[next - 1];
		if (strcmp(refusal->node, node) == 0)
			return refusal->reason;
	}
	return NULL;
}

bool cib_is_agents(const char *name)
{
	return text_has_prefix_of("hana_|lpa_", name);
}

bool cib_is_heartbeat(const char *name)
{
	const char *end = strstr(name, "_lpt");
	return cib_is_agents(name) && end != NULL && (end[4] == '\0' || end[4] == '_');
}

bool cib_condemns(const char *value)
{
	int64_t asked_s;
	return value_true(value) || (num_i64(value, INT64_MIN, INT64_MAX, &asked_s) && asked_s > 0);
}

bool cib_is_address_agent(const char *agent)
{
	return (profile_agents_find_ocf(agent)->flags & AGENT_ADDRESS) != 0;
}

bool cib_shares_address(const struct cib_resource *r)
{
	return (profile_agents_find_ocf(r->agent)->flags & AGENT_SHARES_ADDRESS) != 0;
}

const char *cib_address_parameter(const struct cib_resource *r)
{
	const char *const *names = profile_agents_find_ocf(r->agent)->address;
	if (r->kind != CIB_PRIMITIVE || names[0] == NULL)
		return NULL;
	const char *value = cib_value(&r->parameters, names[0]);
	return value != NULL || names[1] == NULL ? value : cib_value(&r->parameters, names[1]);
}

const char *cib_connected_node(const struct cib_resource *r)
{
	if (r->kind == CIB_TEMPLATE)
		return NULL;
	const char *guest = cib_value(&r->meta, "remote-node");
	bool is_remote = same_text(r->agent, "ocf:pacemaker:remote");
	return guest == NULL && is_remote ? r->id : guest;
}

const struct cib_resource *cib_meta_set_on(const struct cib *cib, const struct cib_resource *r,
					   const char *name)
{
	const struct cib_pair *pair = cib_pair_find(&r->meta, name);
	if (pair == NULL)
		return NULL;
	return pair->from == NULL ? r : cib_resource_find(cib, pair->from);
}

const char *cib_meta_around(const struct cib *cib, const struct cib_resource *r, const char *name)
{
	const struct cib_resource *template = cib_resource_find(cib, r->template_id);
	const char *value = cib_meta(template, name);
	if (value != NULL)
		return value;
	return cib_value(r->parent < 0 ? &cib->resource_defaults : &cib->resources[r->parent].meta,
			 name);
}

bool cib_is_fencing(const struct cib_resource *resource)
{
	return resource != NULL && resource->kind == CIB_PRIMITIVE &&
	       same_text(resource->class_name, "stonith");
}

/* How Pacemaker splits a list of hosts, and a map of hosts to ports ("n1:1,2;n2:3"). */
#define LIST_SEPARATORS " \t\n,;"
#define MAP_SEPARATORS  " \t\n;"

/* Whether a host is in a list or map; what follows ":" or "=" are its ports. */
static bool is_listed(const char *list, const char *separators, const char *name)
{
	size_t name_len = strlen(name);
	for (const char *s = list + strspn(list, separators); *s != '\0';) {
		size_t len = strcspn(s, separators);
		size_t word = strcspn(s, ":=");
		word = word < len ? word : len;
		if (word == name_len && strncasecmp(s, name, word) == 0)
			return true;
		s += len;
		s += strspn(s, separators);
	}
	return false;
}

/* A parameter that may be there without being known: `*known` is false then. */
static const char *parameter(const struct cib_resource *r, const char *name, bool *known)
{
	const struct cib_pair *pair = cib_pair_find(&r->parameters, name);
	if (pair == NULL)
		return NULL;
	*known = *known && !pair->conditional && !pair->masked;
	return pair->value;
}

int8_t cib_can_fence(const struct cib_resource *device, const char *node)
{
	bool known = node != NULL;
	const char *check = parameter(device, "pcmk_host_check", &known);
	const char *list = parameter(device, "pcmk_host_list", &known);
	const char *map = parameter(device, "pcmk_host_map", &known);
	bool told = list != NULL || map != NULL;
	if (!known)
		return TRI_UNKNOWN;
	if (same_text(check, "none"))
		return TRI_TRUE;
	if (check == NULL ? !told : strcmp(check, "static-list") != 0)
		return TRI_UNKNOWN;
	return tri_of((list != NULL && is_listed(list, LIST_SEPARATORS, node)) ||
		      (map != NULL && is_listed(map, MAP_SEPARATORS, node)));
}

int64_t cib_failure_timeout_ms(const struct cib_resource *r)
{
	int64_t ms = r == NULL ? -1 : value_ms(cib_value(&r->meta, "failure-timeout"), -1);
	return ms > 0 ? ms : -1;
}

const char *cib_masked_names(const struct cib *cib, struct arena *arena)
{
	struct bytes names = { 0 };
	bytes_append_string(&names, "");
	for (size_t i = 0; i < cib->resource_count; i++) {
		const struct cib_pairs *pairs = &cib->resources[i].parameters;
		for (size_t k = 0; k < pairs->count; k++) {
			if (pairs->items[k].masked)
				bytes_printf(&names, "%s ", pairs->items[k].name);
		}
	}
	return arena_take(arena, &names);
}
