/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts the resources and operations in `pcs config` to CIB elements. */

#include "parsers/pcs_config/writer.h"

#include <stdint.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"

#define OPERATION_NAMES \
	"interval|timeout|start-delay|interval-origin|enabled|record-pending|role|on-fail|" \
	"description"
#define CONTAINER_NAMES \
	"image|replicas|replicas-per-host|masters|promoted-max|run-command|network|options"

/* More than pcs prints. Adding a mapping searches all of them. */
#define BUNDLE_PARTS_MAX 32

/* The lines that begin an element. Those without `names` are resources. */
static const struct pcs_part {
	const char *label;
	const char *name;
	const char *parents;
	const char *names; /* of its attributes */
	const char *wrapper; /* it is a list of such elements, in an element of this name */
} parts[] = {
	{ "Resource:", "primitive", "resources|group|clone|master|bundle", NULL, NULL },
	{ "Group:", "group", "resources|clone|master", NULL, NULL },
	{ "Clone:", "clone", "resources", NULL, NULL },
	{ "Master:", "master", "resources", NULL, NULL },
	{ "Bundle:", "bundle", "resources", NULL, NULL },
	{ "Docker:", "docker", "bundle", CONTAINER_NAMES, NULL },
	{ "Podman:", "podman", "bundle", CONTAINER_NAMES, NULL },
	{ "Rkt:", "rkt", "bundle", CONTAINER_NAMES, NULL },
	{ "Network:", "network", "bundle",
	  "ip-range-start|control-port|host-interface|host-netmask|add-host", NULL },
	{ "Port Mapping:", "port-mapping", "bundle", "port|internal-port|range", "network" },
	{ "Storage Mapping:", "storage-mapping", "bundle",
	  "source-dir|source-dir-root|target-dir|options", "storage" },
};

/* pcs prints an operation's parameters, such as OCF_CHECK_LEVEL, among its attributes. */
static bool pcs_resources_set_operation(struct pcs_writer *w, struct xml_element *op,
					struct outline_words words)
{
	for (size_t i = 0; i < words.count; i++) {
		const struct outline_word *word = &words.items[i];
		if (word->name == NULL && !word->is_in_parentheses)
			return false;
		if (word->name == NULL || text_is_choice(OPERATION_NAMES, word->name)) {
			xml_edit_set(op, text_or(word->name, "id"), word->value);
			continue;
		}
		struct xml_element *set = xml_edit_child(op, "instance_attributes");
		if (set == NULL)
			set = writer_add_element(w, op, "instance_attributes", NULL);
		pcs_sets_pair(w, set, word->name, word->value);
	}
	return true;
}

/* "monitor interval=10s (ID)", or since pcs 0.11.3 "monitor: ID" above the attributes. Returns
 * NULL if it is neither. */
static struct xml_element *pcs_resources_add_operation(struct pcs_writer *w,
						       struct xml_element *operations,
						       struct outline_line *line, const char *text)
{
	struct outline_words words = outline_split(text, w->arena);
	const char *name = outline_take(&words);
	if (name == NULL)
		return NULL;
	const size_t len = strcspn(name, ":");
	const char *id = name[len] == ':' ? outline_take(&words) : NULL;
	if (words.plain > 0 || (words.count == 0 && line->child == NULL))
		return NULL;
	struct xml_element *op = writer_add_element(w, operations, "op", id);
	xml_edit_set(op, "name", arena_strndup(w->arena, name, len));
	line->is_read = pcs_resources_set_operation(w, op, words);
	return op;
}

static void pcs_resources_add_operations(struct pcs_writer *w, struct xml_element *primitive,
					 struct outline_line *line, const char *first)
{
	struct xml_element *operations = xml_edit_add(primitive, "operations");
	line->is_read = first[0] == '\0';
	pcs_resources_add_operation(w, operations, line, first);
	OUTLINE_FOREACH (child, line) {
		struct xml_element *op =
			pcs_resources_add_operation(w, operations, child, child->text);
		for (struct outline_line *at = child->child; op != NULL && at != NULL;
		     at = at->sibling)
			at->is_read = pcs_resources_set_operation(
				w, op, outline_split(at->text, w->arena));
	}
}

static void pcs_resources_add_bundle_part(struct pcs_writer *w, struct xml_element *bundle,
					  const struct pcs_part *part, struct outline_line *line,
					  const char *text)
{
	if (part->wrapper == NULL) {
		line->is_read = writer_set_attributes(w, xml_edit_add(bundle, part->name), text,
						      part->names);
		return;
	}
	line->is_read = text[0] == '\0';
	struct xml_element *wrapper = xml_edit_need(bundle, part->wrapper);
	OUTLINE_FOREACH (child, line)
		child->is_read =
			writer_set_attributes(w, writer_add_element(w, wrapper, part->name, NULL),
					      child->text, part->names);
}

static void pcs_resources_add_line(struct pcs_writer *w, struct xml_element *parent,
				   struct outline_line *line);

static void pcs_resources_add_resource(struct pcs_writer *w, struct xml_element *parent,
				       const char *name, struct outline_line *line,
				       const char *text)
{
	struct outline_words words = outline_split(text, w->arena);
	const char *id = outline_take(&words);
	const bool is_primitive = strcmp(name, "primitive") == 0;
	if (id == NULL || (is_primitive ? words.count < 2 : line->child == NULL))
		return;
	/* pcs 0.11 prints a fence device in a group or clone twice. */
	const bool is_repeated = is_primitive && !map_add(&w->primitives, id, 0);
	struct xml_element *resource = writer_add_element(w, parent, name, id);
	line->is_read =
		writer_take_attributes(resource, &words, "class|provider|type|description") &&
		words.count == 0;
	size_t room = strcmp(name, "bundle") == 0 ? BUNDLE_PARTS_MAX : SIZE_MAX;
	for (struct outline_line *child = line->child; child != NULL && room-- > 0;
	     child = child->sibling)
		pcs_resources_add_line(w, resource, child);
	if (is_repeated)
		xml_edit_remove(resource);
}

static void pcs_resources_add_line(struct pcs_writer *w, struct xml_element *parent,
				   struct outline_line *line)
{
	const char *kind = xml_edit_name(parent);
	const char *text;
	for (const struct pcs_part *part = parts; part < parts + ARRAY_SIZE(parts); part++) {
		text = outline_after(line->text, part->label);
		if (text == NULL || !text_is_choice(part->parents, kind))
			continue;
		if (part->names == NULL)
			pcs_resources_add_resource(w, parent, part->name, line, text);
		else
			pcs_resources_add_bundle_part(w, parent, part, line, text);
		return;
	}
	if (strcmp(kind, "resources") == 0 || pcs_sets_add_labeled(w, parent, line))
		return;
	if ((text = outline_after(line->text, "Description:")) != NULL) {
		xml_edit_set(parent, "description", text);
		line->is_read = true;
	}
	if ((text = outline_after(line->text, "Operations:")) != NULL &&
	    strcmp(kind, "primitive") == 0)
		pcs_resources_add_operations(w, parent, line, text);
}

void pcs_resources_add(struct pcs_writer *w, struct outline_line *heading, const char *name)
{
	struct xml_element *resources = xml_edit_need(w->configuration, name);
	OUTLINE_FOREACH (line, heading)
		pcs_resources_add_line(w, resources, line);
}
