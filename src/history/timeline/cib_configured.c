/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists the configuration of a CIB, to compare it with another one. */

#include <stdio.h>
#include <string.h>

#include "base/attr.h"
#include "base/bytes.h"
#include "base/hash.h"
#include "base/same.h"
#include "base/secret.h"
#include "base/text.h"
#include "base/xml/reader.h"
#include "diagnosis/wording/configured.h"
#include "history/timeline/cib_read.h"
#include "history/timeline/event.h"
#include "history/timeline/reported.h"
#include "model/cib.h"
#include "parsers/cib_document/element.h"

/* Names of attributes for people, if they differ from those in the document; "": the attribute is not shown. */
static const char *const names[SW_COUNT] = {
	[SW_ID] = "",
	[SW_NAME] = "",
	[SW_UNAME] = "",
	[SW_CLASS] = "agent",
	[SW_PROVIDER] = "",
	[SW_RSC] = "resource",
	[SW_WITH_RSC] = "other resource",
	[SW_FIRST] = "first resource",
	[SW_THEN] = "second resource",
	[SW_OBJ_REF] = "members",
};

struct reading {
	struct reported *reported;
	struct configured *out;
	struct bytes text; /* scratch */
};

/* The surroundings of an element. */
struct frame {
	int32_t item; /* its index, or -1 */
	const char *set; /* the name of the innermost element */
	enum configured_owner owned_by;
	const char *owner;
	bool cloned;
	const char *unit; /* the outermost group or clone */
};

static const char *cib_configured_text(const struct reading *r, const struct element *element,
				       int word)
{
	return reported_text(r->reported, element_get(element, word));
}

/* Copies the scratch text, and empties it. */
static const char *cib_configured_keep(struct reading *r)
{
	const char *kept =
		r->text.len == 0 ? NULL : reported_name(r->reported, r->text.data, r->text.len);
	bytes_reset(&r->text);
	return kept;
}

/* How an element of the configuration is listed. */
enum element_class {
	CLASS_OTHER = 0,
	CLASS_RESOURCE, /* without members */
	CLASS_GROUP,
	CLASS_CLONE,
	CLASS_SHELL, /* it only holds other elements */
	CLASS_REFERENCE, /* a part whose id refers to another element */
	CLASS_PART, /* it is described with the element around it */
};

static enum element_class cib_configured_class(int word)
{
	static const enum element_class classes[SW_COUNT] = {
		[SW_PRIMITIVE] = CLASS_RESOURCE,
		[SW_TEMPLATE] = CLASS_RESOURCE,
		[SW_GROUP] = CLASS_GROUP,
		[SW_CLONE] = CLASS_CLONE,
		[SW_MASTER] = CLASS_CLONE,
		[SW_BUNDLE] = CLASS_CLONE,
		[SW_OPERATIONS] = CLASS_SHELL,
		[SW_CLUSTER_PROPERTY_SET] = CLASS_SHELL,
		[SW_INSTANCE_ATTRIBUTES] = CLASS_SHELL,
		[SW_META_ATTRIBUTES] = CLASS_SHELL,
		[SW_UTILIZATION] = CLASS_SHELL,
		[SW_OBJ_REF] = CLASS_REFERENCE,
		[SW_RESOURCE_REF] = CLASS_REFERENCE,
		[SW_ROLE] = CLASS_REFERENCE,
		[SW_EXPRESSION] = CLASS_PART,
		[SW_DATE_EXPRESSION] = CLASS_PART,
		[SW_RSC_EXPRESSION] = CLASS_PART,
		[SW_OP_EXPRESSION] = CLASS_PART,
		[SW_LIFETIME] = CLASS_PART,
		[SW_RESOURCE_SET] = CLASS_PART,
		[SW_DOCKER] = CLASS_PART,
		[SW_PODMAN] = CLASS_PART,
		[SW_RKT] = CLASS_PART,
	};
	return word == XML_WORD_UNKNOWN ? CLASS_OTHER : classes[word];
}

static bool cib_configured_has_members(int word)
{
	const enum element_class class = cib_configured_class(word);
	return class == CLASS_GROUP || class == CLASS_CLONE;
}

static bool cib_configured_is_owner(int word)
{
	return cib_configured_class(word) == CLASS_RESOURCE || cib_configured_has_members(word);
}

/* Whether an element is described as a part of the one around it. The rule of a set decides about its pairs, and is listed on its own. */
static bool cib_configured_is_part(const struct element *element)
{
	const enum element_class class = cib_configured_class(element->word);
	if (element->word == SW_RULE)
		return cib_configured_class(element->parent->word) != CLASS_SHELL;
	return class == CLASS_PART || class == CLASS_REFERENCE;
}

/* The name that another attribute gives to the attribute "value"; NULL: none, or `a` is another attribute. */
static const char *cib_configured_value_name(const struct element *element,
					     const struct element_attribute *a)
{
	if (a->word != SW_VALUE)
		return NULL;
	return text_or(element_get(element, SW_NAME), element_get(element, SW_ATTRIBUTE));
}

/* The value of an attribute, masked as in a recording. */
static const char *cib_configured_open_value(const struct element *element,
					     const struct element_attribute *a)
{
	if (a->word != SW_VALUE && a->word != XML_WORD_UNKNOWN)
		return a->value;
	const char *name = text_or(cib_configured_value_name(element, a), "");
	return secret_is_pair(name, strlen(name), a->value, strlen(a->value)) ? CIB_MASK : a->value;
}

/* Completes an agent, "ocf:heartbeat:apache", after its class. */
static void cib_configured_complete_agent(struct bytes *out, const struct element *element)
{
	const char *const rest[] = { element_get(element, SW_PROVIDER),
				     element_get(element, SW_TYPE) };
	for (size_t i = 0; i < ARRAY_SIZE(rest); i++) {
		if (rest[i] == NULL)
			continue;
		bytes_append(out, ":", 1);
		bytes_append_string(out, rest[i]);
	}
}

static const char *cib_configured_label(int word, const char *other)
{
	return word == XML_WORD_UNKNOWN ? other : text_or(names[word], element_word(word));
}

/* Attributes can be in any order: so their hashes are added. */
static void cib_configured_hash_attribute(struct configured_hash *hash,
					  const struct element_attribute *a, const char *open)
{
	uint64_t name = hash_text((uint64_t)a->word, a->name);
	hash->all += (uint32_t)hash_text(name, a->value);
	hash->open += (uint32_t)hash_text(name, open);
	hash->is_masked = hash->is_masked || same_text(a->value, CIB_MASK);
}

/* Adds the hash of another element: in order with `factor` 31, in any order with 1. */
static void cib_configured_hash_add(struct configured_hash *hash, uint32_t factor,
				    const struct configured_hash *other)
{
	hash->all = hash->all * factor + other->all;
	hash->open = hash->open * factor + other->open;
	hash->is_masked = hash->is_masked || other->is_masked;
}

/* The hash of an id within another element; NULL: there is none. */
static struct configured_hash cib_configured_hash_id(const char *id)
{
	uint32_t hash = id == NULL ? 0 : (uint32_t)hash_text(0, id);
	return (struct configured_hash){ .all = hash, .open = hash };
}

/* Lists the resources in another one, in the order in which those of a group start. */
static void cib_configured_list_members(struct bytes *out, const struct element *parent,
					struct configured_hash *hash)
{
	const char *link = " ";
	for (const struct element *e = parent->child; e != NULL; e = e->next) {
		if (e->word != SW_PRIMITIVE && e->word != SW_GROUP)
			continue;
		const char *id = element_get(e, SW_ID);
		struct configured_hash member = cib_configured_hash_id(id);
		if (link[0] != ',')
			configured_begin_attribute(out, names[SW_OBJ_REF]);
		bytes_printf(out, "%s%s", link, text_or(id, ""));
		link = ", ";
		cib_configured_hash_add(hash, 31, &member);
	}
}

/* Describes an element by its attributes, each with its name; of a part only by their values: " -INFINITY #uname eq node1". Masks secrets
 * that could not be recognised later by the name and value in the text. Returns a hash of the whole element. */
static struct configured_hash cib_configured_describe(struct bytes *out,
						      const struct element *element, bool part)
{
	uint32_t kind = element->name == NULL ? 0 : (uint32_t)hash_text(0, element->name);
	struct configured_hash hash = { .all = kind, .open = kind };
	bool has_type = !part && element_get(element, SW_CLASS) == NULL;
	int last = XML_WORD_UNKNOWN;
	for (size_t i = 0; i < element->attribute_count; i++) {
		const struct element_attribute *a = &element->attributes[i];
		const char *open = cib_configured_open_value(element, a);
		const char *name = a->word == SW_TYPE && !has_type
					   ? ""
					   : cib_configured_label(a->word, a->name);
		bool is_reference = part && a->word == SW_ID &&
				    cib_configured_class(element->word) == CLASS_REFERENCE;
		if (a->word != SW_ID || is_reference)
			cib_configured_hash_attribute(&hash, a, open);
		if (name[0] == '\0' && !is_reference)
			continue;
		if (!part)
			configured_begin_attribute(out, name);
		else if (a->name != NULL)
			bytes_printf(out, " %s ", a->name);
		else
			bytes_append(out, " ", 1);
		bytes_append_string(out, part || cib_configured_value_name(element, a) != NULL
						 ? open
						 : a->value);
		if (a->word == SW_CLASS)
			cib_configured_complete_agent(out, element);
	}
	if (cib_configured_has_members(element->word))
		cib_configured_list_members(out, element, &hash);
	for (const struct element *e = element->child; e != NULL; last = e->word, e = e->next) {
		if (!part && !cib_configured_is_part(e))
			continue;
		if (!part && e->word == last)
			bytes_append(out, ",", 1);
		else if (!part)
			configured_begin_attribute(out, cib_configured_label(e->word, e->name));
		struct configured_hash inner = cib_configured_describe(out, e, true);
		cib_configured_hash_add(&hash, 31, &inner);
	}
	return hash;
}

/* Whether a constraint can keep a resource from running, by itself or by a rule. */
static bool cib_configured_is_ban(const struct element *element)
{
	if (element->word != SW_RSC_LOCATION && element->word != SW_RULE)
		return false;
	bool bans = pcmk_infinity(element_get(element, SW_SCORE)) < 0;
	for (const struct element *e = element->child; e != NULL && !bans; e = e->next)
		bans = cib_configured_is_ban(e);
	return bans;
}

static void cib_configured_learn_resource(const struct reading *r, const struct element *primitive,
					  const struct frame *frame)
{
	const char *class = text_or(element_get(primitive, SW_CLASS), "");
	char agent[64];
	snprintf(agent, sizeof(agent), "%s:%s", class,
		 text_or(element_get(primitive, SW_TYPE), ""));
	unsigned flags = (frame->cloned ? TIMELINE_CLONED : 0) |
			 (same_text(class, "stonith") ? TIMELINE_DEVICE : 0) |
			 (cib_is_address_agent(agent) ? TIMELINE_ADDRESS : 0);
	reported_learn_resource(r->reported, frame->owner, frame->unit, agent, flags);
}

/* Notes the owner of an element, and of everything in it. */
static void cib_configured_note_owner(struct reading *r, const struct element *element,
				      const char *id, struct frame *frame)
{
	int word = element->word;
	if (word == SW_CRM_CONFIG) {
		frame->owned_by = OWNED_BY_CLUSTER;
	} else if (word == SW_ALERT) {
		frame->owner = id;
	} else if (word == SW_NODE && id != NULL) {
		frame->owned_by = OWNED_BY_NODE;
		frame->owner = cib_configured_text(r, element, SW_UNAME);
		reported_learn_node(r->reported, id, frame->owner);
	} else if (cib_configured_is_owner(word) && id != NULL) {
		frame->owned_by = OWNED_BY_RESOURCE;
		frame->owner = id;
		frame->cloned = frame->cloned || cib_configured_class(word) == CLASS_CLONE;
		if (frame->unit == NULL && word != SW_PRIMITIVE)
			frame->unit = id;
		if (word == SW_PRIMITIVE)
			cib_configured_learn_resource(r, element, frame);
	}
}

static void cib_configured_add_pair(struct reading *r, const struct element *pair,
				    const struct frame *frame)
{
	struct configured_item item = {
		.id = cib_configured_text(r, pair, SW_ID),
		.element = element_word(SW_NVPAIR),
		.name = cib_configured_text(r, pair, SW_NAME),
		.value = cib_configured_text(r, pair, SW_VALUE),
		.owner = frame->owner,
		.owned_by = frame->owned_by,
		.parent = frame->item,
		.is_parameter = pair->parent->word == SW_INSTANCE_ATTRIBUTES &&
				cib_configured_is_owner(pair->parent->parent->word),
		.is_meta = pair->parent->word == SW_META_ATTRIBUTES &&
			   cib_configured_is_owner(pair->parent->parent->word),
	};
	/* Any value can be a secret, because some agents have their own names for theirs: so there is no open hash. */
	item.hash.all = (uint32_t)hash_text(0, item.value);
	item.hash.is_masked = same_text(item.value, CIB_MASK);
	/* The key finds a pair again if another tool has changed its id. */
	configured_begin_attribute(&r->text, item.name);
	bytes_append_string(&r->text, frame->set);
	if (frame->owner != NULL)
		configured_begin_attribute(&r->text, frame->owner);
	item.key = cib_configured_keep(r);
	map_add(&r->out->pairs, item.id, r->out->items.count);
	VEC_PUSH(&r->out->items, struct configured_item, item);
}

static void cib_configured_add_element(struct reading *r, const struct element *element,
				       struct frame *frame)
{
	const char *id = cib_configured_text(r, element, SW_ID);
	cib_configured_note_owner(r, element, id, frame);
	struct configured_item item = {
		.id = id,
		.element = element->name != NULL ? reported_text(r->reported, element->name)
						 : element_word(element->word),
		.name = element->word == SW_NODE ? frame->owner
						 : cib_configured_text(r, element, SW_NAME),
		.resource = cib_configured_text(r, element,
						element->word == SW_RSC_ORDER ? SW_THEN : SW_RSC),
		.bans = cib_configured_is_ban(element),
		.owner = frame->owner,
		.owned_by = frame->owned_by,
		.shell = cib_configured_class(element->word) == CLASS_SHELL,
		.parent = frame->item,
		.hash = cib_configured_describe(&r->text, element, false),
	};
	const char *score = element_get(element, SW_SCORE);
	if (element->word == SW_RSC_COLOCATION && item.resource != NULL &&
	    (score == NULL || pcmk_infinity(score) > 0))
		reported_learn_colocation(r->reported, item.resource,
					  cib_configured_text(r, element, SW_WITH_RSC));
	item.says = cib_configured_keep(r);
	frame->set = item.element;
	if (id != NULL && map_add(&r->out->ids, id, r->out->items.count)) {
		VEC_PUSH(&r->out->items, struct configured_item, item);
		frame->item = item.shell ? frame->item : (int32_t)r->out->items.count - 1;
	} else if (frame->item >= 0) {
		/* An element without an id, or with that of another one, belongs to the element around it. */
		struct configured_item *items = r->out->items.items;
		struct configured_hash name = cib_configured_hash_id(id);
		cib_configured_hash_add(&items[frame->item].hash, 1, &item.hash);
		cib_configured_hash_add(&items[frame->item].hash, 1, &name);
	}
}

static void cib_configured_add_children(struct reading *r, const struct element *parent,
					const struct frame *enclosing)
{
	for (const struct element *e = parent->child; e != NULL; e = e->next) {
		struct frame frame = *enclosing;
		if (e->word == SW_NVPAIR && element_get(e, SW_NAME) != NULL &&
		    element_get(e, SW_ID) != NULL) {
			cib_configured_add_pair(r, e, enclosing);
		} else if (!cib_configured_is_part(e)) {
			cib_configured_add_element(r, e, &frame);
			cib_configured_add_children(r, e, &frame);
		}
	}
}

void cib_list_configured(struct reported *reported, const struct element *configuration,
			 struct configured *out)
{
	const struct frame outside = { .item = -1, .set = "", .owned_by = OWNED_BY_NONE };
	struct reading reading = { .reported = reported, .out = out };
	cib_configured_add_children(&reading, configuration, &outside);
	bytes_done(&reading.text);
}
