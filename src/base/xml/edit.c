/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/xml/edit.h"

#include <assert.h>
#include <libxml/parser.h>
#include <libxml/tree.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/xml/node.h"
#include "base/xml/repair.h"

struct xml_edit {
	xmlDoc *doc;
};

/* What the parser's callback leaves behind; libxml2 keeps it in the context's _private. */
struct refusal {
	bool doctype;
};

static const xmlChar *xml_text(const char *s)
{
	const void *p = s;
	return p;
}

static const char *c_text(const xmlChar *s)
{
	const void *p = s;
	return p;
}

/* An element is libxml2's node under a name of our own, so that its headers stay in this folder. */
static struct xml_element *element_of(xmlNode *node)
{
	void *p = node;
	return p;
}

static xmlNode *node_of(struct xml_element *element)
{
	void *p = element;
	return p;
}

static const xmlNode *const_node_of(const struct xml_element *element)
{
	const void *p = element;
	return p;
}

static bool is_named(const xmlNode *node, const char *name)
{
	return node->type == XML_ELEMENT_NODE &&
	       (name == NULL || strcmp(c_text(node->name), name) == 0);
}

static struct xml_element *first_named(xmlNode *node, const char *name)
{
	while (node != NULL && !is_named(node, name))
		node = node->next;
	return element_of(node);
}

static void refuse_doctype(void *user, const xmlChar *name UNUSED, const xmlChar *public_id UNUSED,
			   const xmlChar *system_id UNUSED)
{
	xmlParserCtxt *parser = user;
	struct refusal *refusal = parser->_private;
	refusal->doctype = true;
	xmlStopParser(parser);
}

static void drop_comment(void *user UNUSED, const xmlChar *text UNUSED)
{
}

static void drop_instruction(void *user UNUSED, const xmlChar *target UNUSED,
			     const xmlChar *data UNUSED)
{
}

static void *parse_failed(xmlParserCtxt *parser, const struct refusal *refusal, struct error *err)
{
	if (refusal->doctype)
		return error_null(err, "the XML has a DOCTYPE, which Pacemaker never writes");
	const xmlError *last = xmlCtxtGetLastError(parser);
	if (last == NULL || last->message == NULL)
		return error_null(err, "not XML");
	char words[256];
	text_clean(last->message, words, sizeof(words));
	size_t len = strlen(words);
	while (len > 0 && words[len - 1] == ' ')
		words[--len] = '\0';
	return error_null(err, "not XML: line %d: %s", last->line, words);
}

static struct xml_edit *parse(const char *data, size_t len, struct error *err)
{
	xmlParserCtxt *parser = xmlNewParserCtxt();
	if (parser == NULL)
		die("out of memory");
	struct refusal refusal = { .doctype = false };
	parser->_private = &refusal;
	parser->sax->internalSubset = refuse_doctype;
	parser->sax->comment = drop_comment;
	parser->sax->processingInstruction = drop_instruction;

	xmlDoc *doc = xmlCtxtReadMemory(parser, data, (int)len, NULL, NULL,
					XML_PARSE_NONET | XML_PARSE_NOENT | XML_PARSE_NOERROR |
						XML_PARSE_NOWARNING | XML_PARSE_NOBLANKS);
	struct xml_edit *edit = NULL;
	if (doc == NULL || refusal.doctype || xmlDocGetRootElement(doc) == NULL) {
		parse_failed(parser, &refusal, err);
		xmlFreeDoc(doc);
	} else {
		edit = xcalloc(1, sizeof(*edit));
		edit->doc = doc;
	}
	xmlFreeParserCtxt(parser);
	return edit;
}

struct xml_edit *xml_edit_parse(const char *data, size_t len, struct error *err)
{
	if (len == 0 || len > INT_MAX)
		return error_null(err, len == 0 ? "the XML is empty" : "the XML is too large");
	struct xml_edit *edit = parse(data, len, err);
	if (edit != NULL)
		return edit;
	struct xml_repair mend = { 0 };
	struct bytes mended = { 0 };
	struct error ignored;
	xml_repair_piece(&mend, data, len, SIZE_MAX / 2, &mended);
	if (mend.count > 0 && mended.len <= INT_MAX)
		edit = parse(mended.data, mended.len, &ignored);
	bytes_done(&mended);
	return edit;
}

void xml_edit_free(struct xml_edit *edit)
{
	if (edit == NULL)
		return;
	xmlFreeDoc(edit->doc);
	free(edit);
}

void xml_edit_write(const struct xml_edit *edit, struct bytes *out)
{
	xml_node_print(xmlDocGetRootElement(edit->doc), true, out);
}

struct xml_element *xml_edit_root(const struct xml_edit *edit)
{
	return element_of(xmlDocGetRootElement(edit->doc));
}

const char *xml_edit_name(const struct xml_element *element)
{
	return c_text(const_node_of(element)->name);
}

struct xml_element *xml_edit_child(const struct xml_element *parent, const char *name)
{
	return parent == NULL ? NULL : first_named(const_node_of(parent)->children, name);
}

struct xml_element *xml_edit_next(const struct xml_element *element, const char *name)
{
	return first_named(const_node_of(element)->next, name);
}

struct xml_element *xml_edit_child_with(const struct xml_element *parent, const char *name,
					const char *attribute, const char *value)
{
	struct xml_element *child = xml_edit_child(parent, name);
	while (child != NULL) {
		const char *found = xml_edit_get(child, attribute);
		if (same_text(found, value))
			return child;
		child = xml_edit_next(child, name);
	}
	return NULL;
}

/* The node after this one in document order, inside `root`. */
static xmlNode *next_node(const xmlNode *root, const xmlNode *at)
{
	if (at->children != NULL)
		return at->children;
	while (at != root && at->next == NULL)
		at = at->parent;
	return at == root ? NULL : at->next;
}

struct xml_element *xml_edit_walk(const struct xml_element *root, const struct xml_element *at,
				  const char *name)
{
	if (root == NULL)
		return NULL;
	const xmlNode *top = const_node_of(root);
	xmlNode *node = next_node(top, at == NULL ? top : const_node_of(at));
	while (node != NULL && !is_named(node, name))
		node = next_node(top, node);
	return element_of(node);
}

struct xml_element *xml_edit_by_id(const struct xml_element *root, const char *name, const char *id)
{
	struct xml_element *at = NULL;
	while ((at = xml_edit_walk(root, at, name)) != NULL) {
		const char *found = xml_edit_get(at, "id");
		if (same_text(found, id))
			return at;
	}
	return NULL;
}

const char *xml_edit_get(const struct xml_element *element, const char *attribute)
{
	for (const xmlAttr *a = const_node_of(element)->properties; a != NULL; a = a->next) {
		if (strcmp(c_text(a->name), attribute) != 0)
			continue;
		/* Without entities a value is one text, or none where it is empty. */
		return a->children == NULL ? "" : c_text(a->children->content);
	}
	return NULL;
}

const char *xml_edit_attribute_name(const struct xml_element *element, size_t index)
{
	const xmlAttr *a = const_node_of(element)->properties;
	for (; a != NULL && index > 0; index--)
		a = a->next;
	return a == NULL ? NULL : c_text(a->name);
}

void xml_edit_set(struct xml_element *element, const char *attribute, const char *value)
{
	if (value == NULL) {
		xmlUnsetProp(node_of(element), xml_text(attribute));
		return;
	}
	assert(xmlCheckUTF8(xml_text(value)));
	if (xmlSetProp(node_of(element), xml_text(attribute), xml_text(value)) == NULL)
		die("out of memory");
}

struct xml_element *xml_edit_add(struct xml_element *parent, const char *name)
{
	xmlNode *node = xmlNewChild(node_of(parent), NULL, xml_text(name), NULL);
	if (node == NULL)
		die("out of memory");
	return element_of(node);
}

struct xml_element *xml_edit_need(struct xml_element *parent, const char *name)
{
	struct xml_element *child = xml_edit_child(parent, name);
	return child == NULL ? xml_edit_add(parent, name) : child;
}

void xml_edit_remove(struct xml_element *element)
{
	xmlUnlinkNode(node_of(element));
	xmlFreeNode(node_of(element));
}

/* Since Pacemaker 2.1.7, a state may lack the name of its node, which is in the configuration then. The id of a remote node is its name,
 * and no number. */
static const char *edit_operation_node(const struct xml_element *cib,
				       const struct xml_element *state)
{
	const char *name = xml_edit_get(state, "uname");
	const char *id = xml_edit_get(state, "id");
	if (name != NULL || id == NULL)
		return name;
	if (id[strspn(id, "0123456789")] != '\0')
		return id;
	const struct xml_element *nodes =
		xml_edit_child(xml_edit_child(cib, "configuration"), "nodes");
	const struct xml_element *node = xml_edit_child_with(nodes, "node", "id", id);
	return node == NULL ? NULL : xml_edit_get(node, "uname");
}

static bool edit_next_state(const struct xml_element *cib, struct xml_operation *at)
{
	at->state = at->state != NULL ? xml_edit_next(at->state, "node_state")
				      : xml_edit_child(xml_edit_child(cib, "status"), "node_state");
	if (at->state == NULL)
		return false;
	const struct xml_element *lrm = xml_edit_child(at->state, "lrm");
	at->node = edit_operation_node(cib, at->state);
	at->resource = xml_edit_child(xml_edit_child(lrm, "lrm_resources"), "lrm_resource");
	return true;
}

bool xml_operation_next(const struct xml_element *cib, struct xml_operation *at)
{
	if (at->operation != NULL)
		at->operation = xml_edit_next(at->operation, "lrm_rsc_op");
	while (at->operation == NULL) {
		if (at->resource != NULL)
			at->resource = xml_edit_next(at->resource, "lrm_resource");
		while (at->resource == NULL) {
			if (!edit_next_state(cib, at))
				return false;
		}
		at->operation = xml_edit_child(at->resource, "lrm_rsc_op");
	}
	return true;
}
