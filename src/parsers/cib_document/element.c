/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A lightweight element tree for the configuration section of a CIB. */

#include "parsers/cib_document/element.h"

#include "base/arena.h"
#include "base/bytes.h"
#include "base/xml/reader.h"
#include "model/cib.h"

const char *element_word(int word)
{
	static const char *const words[SW_COUNT] = {
#define CIB_WORD(symbol, name, use) [SW_##symbol] = name,
		CIB_WORDS(CIB_WORD)
#undef CIB_WORD
	};
	return words[word];
}

const char *element_get(const struct element *element, int word)
{
	for (size_t i = 0; element != NULL && i < element->attribute_count; i++) {
		if (element->attributes[i].word == word)
			return element->attributes[i].value;
	}
	return NULL;
}

void element_words(enum word_use use, const char *out[SW_COUNT])
{
	static const int uses[SW_COUNT] = {
#define CIB_WORD(symbol, name, use) [SW_##symbol] = (use),
		CIB_WORDS(CIB_WORD)
#undef CIB_WORD
	};
	for (int i = 0; i < SW_COUNT; i++)
		out[i] = (uses[i] & (int)use) != 0 ? element_word(i) : NULL;
}

static struct element *element_find_word(struct element *element, int word)
{
	while (element != NULL && element->word != word)
		element = element->next;
	return element;
}

struct element *element_first(const struct element *parent)
{
	return parent == NULL ? NULL : parent->child;
}

const struct element *element_child(const struct element *parent, int word)
{
	return element_find_word(element_first(parent), word);
}

struct element *element_mutable_child(struct element *parent, int word)
{
	return element_find_word(element_first(parent), word);
}

const struct element *element_next(const struct element *element)
{
	return element_find_word(element->next, element->word);
}

const struct element *element_follow(const struct element *element)
{
	return element_get(element, SW_ID_REF) == NULL ? element : element->named;
}

void element_append(struct element *parent, struct element *child)
{
	child->parent = parent;
	if (parent->last == NULL)
		parent->child = child;
	else
		parent->last->next = child;
	parent->last = child;
}

struct element *element_add(struct element *parent, int word, struct arena *arena)
{
	struct element *element = arena_alloc(arena, sizeof(*element));
	element->word = word;
	if (parent != NULL)
		element_append(parent, element);
	return element;
}

void element_set(struct element *element, int word, const char *value, struct arena *arena)
{
	if (value == NULL)
		return;
	struct element_attribute *all =
		arena_array(arena, element->attribute_count + 1, sizeof(*all));
	for (size_t i = 0; i < element->attribute_count; i++)
		all[i] = element->attributes[i];
	all[element->attribute_count++] =
		(struct element_attribute){ .word = word, .value = value };
	element->attributes = all;
}

void element_add_pair(struct element *set, const char *name, const char *value, struct arena *arena)
{
	struct element *pair = element_add(set, SW_NVPAIR, arena);
	element_set(pair, SW_NAME, name, arena);
	element_set(pair, SW_VALUE, value, arena);
}

struct element *element_copy(const struct element *element, int word, struct arena *arena)
{
	struct element *copy = arena_copy(arena, element, 1, sizeof(*copy));
	copy->word = word;
	copy->parent = NULL;
	copy->next = NULL;
	copy->child = NULL;
	copy->last = NULL;
	element_add_children(copy, element, arena);
	return copy;
}

void element_add_children(struct element *element, const struct element *from, struct arena *arena)
{
	for (const struct element *child = from->child; child != NULL; child = child->next) {
		/* Elements below a child are shared, since they are only read. */
		struct element *copy = arena_copy(arena, child, 1, sizeof(*copy));
		copy->next = NULL;
		element_append(element, copy);
		copy->parent = child->parent;
	}
}

const char *element_name(const struct element *element)
{
	return element->word == XML_WORD_UNKNOWN ? element->name : element_word(element->word);
}

const char *element_attribute_name(const struct element_attribute *attribute)
{
	return attribute->word == XML_WORD_UNKNOWN ? attribute->name
						   : element_word(attribute->word);
}

void element_write(const struct element *element, struct bytes *out)
{
	const char *name = element_name(element);
	if (name == NULL)
		return;
	bytes_append_string(out, "<");
	bytes_append_string(out, name);
	for (size_t i = 0; i < element->attribute_count; i++) {
		const struct element_attribute *a = &element->attributes[i];
		cib_xml_attribute(out, element_attribute_name(a), a->value);
	}
	bytes_append_string(out, element->child == NULL ? "/>" : ">");
	for (const struct element *e = element->child; e != NULL; e = e->next)
		element_write(e, out);
	if (element->child != NULL)
		bytes_printf(out, "</%s>", name);
}

const char *element_summary(const struct element *element, struct arena *arena)
{
	struct bytes text = { 0 };
	for (size_t i = 0; i < element->attribute_count; i++) {
		const struct element_attribute *a = &element->attributes[i];
		if (a->word != SW_ID && a->value != NULL)
			bytes_join(&text, " ", "%s=%s", element_attribute_name(a), a->value);
	}
	return arena_take(arena, &text);
}
