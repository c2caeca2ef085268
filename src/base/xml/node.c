/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Small accessors for libxml2 element trees. */

#include "base/xml/node.h"

#include <string.h>

#include <libxml/tree.h>

#include "base/bytes.h"
#include "base/mem.h"

bool xml_node_is(const struct _xmlNode *element, const char *name)
{
	return strcmp((const char *)element->name, name) == 0;
}

struct _xmlNode *xml_node_child(const struct _xmlNode *parent, const char *name)
{
	xmlNode *child = parent == NULL ? NULL : parent->children;
	while (child != NULL &&
	       (child->type != XML_ELEMENT_NODE || (name != NULL && !xml_node_is(child, name))))
		child = child->next;
	return child;
}

struct _xmlNode *xml_node_next(const struct _xmlNode *element)
{
	xmlNode *next = element->next;
	while (next != NULL && next->type != XML_ELEMENT_NODE)
		next = next->next;
	return next;
}

const char *xml_node_get(const struct _xmlNode *element, const char *attribute)
{
	for (const xmlAttr *a = element->properties; a != NULL; a = a->next) {
		if (strcmp((const char *)a->name, attribute) == 0)
			return a->children == NULL ? "" : (const char *)a->children->content;
	}
	return NULL;
}

void xml_node_unset(struct _xmlNode *element, const char *attribute)
{
	xmlUnsetProp(element, (const xmlChar *)attribute);
}

void xml_node_remove(struct _xmlNode *element)
{
	xmlUnlinkNode(element);
	xmlFreeNode(element);
}

void xml_node_free(struct _xmlNode *root)
{
	if (root != NULL)
		xmlFreeDoc(root->doc);
}

void xml_node_print(struct _xmlNode *element, bool indented, struct bytes *out)
{
	xmlBuffer *buffer = xmlBufferCreate();
	if (buffer == NULL || xmlNodeDump(buffer, element->doc, element, 0, indented) < 0)
		die("out of memory");
	bytes_append(out, (const char *)xmlBufferContent(buffer), (size_t)xmlBufferLength(buffer));
	bytes_append_string(out, "\n");
	xmlBufferFree(buffer);
}
