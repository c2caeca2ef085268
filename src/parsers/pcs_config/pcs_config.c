/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Rebuilds a CIB's configuration from the output of `pcs config`. */

#include "parsers/pcs_config/pcs_config.h"

#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"
#include "base/vec.h"
#include "parsers/pcs_config/writer.h"

#define NOTES_MAX 20

/* The longest fencing target, which each of its levels repeats. */
#define TARGET_MAX 1024

/* pcs prints no schema. This one has both the old and the new names of roles. */
static const char empty_cib[] =
	"<cib crm_feature_set=\"3.10.2\" validate-with=\"pacemaker-3.7\" epoch=\"1\" "
	"num_updates=\"0\" admin_epoch=\"0\"><configuration><crm_config/><nodes/><resources/>"
	"<constraints/></configuration><status/></cib>";

/* Pacemaker's list comes last, and replaces corosync's, which may have addresses. */
static void pcs_config_add_nodes(struct pcs_writer *w, struct outline_line *heading,
				 const char *name)
{
	struct xml_element *nodes = xml_edit_need(w->configuration, name);
	size_t count = 0;
	while (heading->child != NULL && xml_edit_child(nodes, NULL) != NULL)
		xml_edit_remove(xml_edit_child(nodes, NULL));
	OUTLINE_FOREACH (line, heading) {
		struct outline_words words = outline_split(line->text, w->arena);
		for (const char *node; (node = outline_take(&words)) != NULL;) {
			const char *id = arena_printf(w->arena, "%zu", ++count);
			xml_edit_set(writer_add_element(w, nodes, "node", id), "uname", node);
		}
		line->is_read = words.count == 0;
	}
}

/* "Level 1 - a,b", or since pcs 0.11.9 "Level 1: a b". */
static bool pcs_config_add_level(struct pcs_writer *w, struct xml_element *topology,
				 const struct outline_line *line, const char *target)
{
	struct outline_words words = outline_split(line->text, w->arena);
	if (words.count < 3 || words.plain < words.count || !outline_take_choice(&words, "Level"))
		return false;
	const char *index = outline_take(&words);
	outline_take_choice(&words, "-");
	struct xml_element *level = writer_add_element(w, topology, "fencing-level", NULL);
	xml_edit_set(level, "index", arena_strndup(w->arena, index, strcspn(index, ":")));
	xml_edit_set(level, "devices", outline_take_joined(&words, NULL, ",", w->arena));
	const size_t len = strcspn(target, "=");
	if (text_has_prefix(line->parent->text, "Target (regexp)")) {
		xml_edit_set(level, "target-pattern", target);
	} else if (target[len] == '=') {
		xml_edit_set(level, "target-attribute", arena_strndup(w->arena, target, len));
		xml_edit_set(level, "target-value", target + len + 1);
	} else {
		xml_edit_set(level, "target", target);
	}
	return true;
}

static void pcs_config_add_levels(struct pcs_writer *w, struct outline_line *heading,
				  const char *name)
{
	OUTLINE_FOREACH (line, heading) {
		const char *target = outline_after(
			line->text,
			"Node:|Target:|Target (node):|Target (regexp):|Target (attribute):");
		if (target == NULL || strlen(target) > TARGET_MAX)
			continue;
		line->is_read = true;
		struct xml_element *topology = xml_edit_need(w->configuration, name);
		OUTLINE_FOREACH (level, line)
			level->is_read = pcs_config_add_level(w, topology, level, target);
	}
}

static void pcs_config_add_tags(struct pcs_writer *w, struct outline_line *heading,
				const char *name)
{
	OUTLINE_FOREACH (line, heading) {
		if (line->child == NULL)
			continue;
		struct xml_element *tag = writer_add_element(
			w, xml_edit_need(w->configuration, name), "tag", line->text);
		line->is_read = true;
		OUTLINE_FOREACH (member, line) {
			writer_add_element(w, tag, "obj_ref", member->text);
			member->is_read = true;
		}
	}
}

/* Before pcs 0.10.7, the pairs are directly below the heading. */
static void pcs_config_add_defaults(struct pcs_writer *w, struct outline_line *heading,
				    const char *name)
{
	if (heading->child == NULL || text_has_prefix(heading->child->text, "No "))
		return;
	struct xml_element *defaults = xml_edit_need(w->configuration, name);
	if (!text_has_prefix(heading->child->text, "Meta Attrs")) {
		pcs_sets_add(w, defaults, "meta_attributes", heading, "");
		return;
	}
	OUTLINE_FOREACH (line, heading)
		pcs_sets_add_labeled(w, defaults, line);
}

static void pcs_config_add_properties(struct pcs_writer *w, struct outline_line *heading,
				      const char *name)
{
	if (heading->child != NULL)
		pcs_sets_add(w, xml_edit_need(w->configuration, name), "cluster_property_set",
			     heading, strchr(heading->text, ':') + 1);
}

static const struct pcs_section {
	const char *headings;
	void (*add)(struct pcs_writer *w, struct outline_line *heading, const char *name);
	const char *name; /* of its element */
} sections[] = {
	{ "Corosync Nodes:|Pacemaker Nodes:", pcs_config_add_nodes, "nodes" },
	{ "Resources:|Stonith Devices:", pcs_resources_add, "resources" },
	{ "Fencing Levels:", pcs_config_add_levels, "fencing-topology" },
	{ "Location Constraints:|Location Set Constraints:", pcs_constraints_add, "rsc_location" },
	{ "Ordering Constraints:|Order Constraints:|Order Set Constraints:", pcs_constraints_add,
	  "rsc_order" },
	{ "Colocation Constraints:|Colocation Set Constraints:", pcs_constraints_add,
	  "rsc_colocation" },
	{ "Ticket Constraints:|Ticket Set Constraints:", pcs_constraints_add, "rsc_ticket" },
	{ "Resources Defaults:", pcs_config_add_defaults, "rsc_defaults" },
	{ "Operations Defaults:", pcs_config_add_defaults, "op_defaults" },
	{ "Cluster Properties:", pcs_config_add_properties, "crm_config" },
	{ "Tags:", pcs_config_add_tags, "tags" },
	{ "Cluster Name:|Alerts:|Node Attributes:|Quorum:", NULL, NULL },
};

static const struct pcs_section *pcs_config_find_section(const char *text)
{
	for (size_t i = 0; i < ARRAY_SIZE(sections); i++) {
		const char *rest = outline_after(text, sections[i].headings);
		if (rest != NULL && (rest[0] == '\0' || text_has_prefix(text, "Cluster ")))
			return &sections[i];
	}
	return NULL;
}

static bool pcs_config_is_heading(const char *text)
{
	return pcs_config_find_section(text) != NULL;
}

static const char *pcs_config_imply_heading(const char *text)
{
	return text_has_prefix_of("Resource: |Group: |Clone: |Master: |Bundle: ", text)
		       ? "Resources:"
		       : NULL;
}

static const struct outline_grammar whole_grammar = { pcs_config_is_heading, NULL };
static const struct outline_grammar excerpt_grammar = { pcs_config_is_heading,
							pcs_config_imply_heading };

bool pcs_config_is_excerpt(const char *text, size_t len)
{
	struct arena *arena = arena_new();
	const struct outline_line *root = outline_read(text, len, &whole_grammar, arena);
	bool has_part = false;
	bool has_frame = false;
	OUTLINE_FOREACH (line, root) {
		const struct pcs_section *section = pcs_config_find_section(line->text);
		has_part |= section != NULL && section->add == pcs_constraints_add;
		has_part |= pcs_config_imply_heading(line->text) != NULL &&
			    strstr(line->text, "(class=") != NULL;
		has_frame |=
			text_is_choice("Pacemaker Nodes:|Resources:|Stonith Devices:", line->text);
	}
	arena_free(arena);
	return has_part && !has_frame;
}

static void pcs_config_add_stand_in(struct pcs_writer *w, struct xml_element *resources,
				    const char *id)
{
	struct xml_element *resource = writer_add_element(w, resources, "primitive", id);
	xml_edit_set(resource, "class", "service");
	xml_edit_set(resource, "type", "unknown");
	pcs_sets_pair(w, writer_add_element(w, resource, "meta_attributes", NULL), "is-managed",
		      "false");
}

/* A constraint counts only if its resources exist. */
static void pcs_config_add_stand_ins(struct pcs_writer *w)
{
	static const char *const references[][2] = {
		{ "rsc_colocation", "rsc" }, { "rsc_colocation", "with-rsc" },
		{ "rsc_order", "first" },    { "rsc_order", "then" },
		{ "resource_ref", "id" },
	};
	const struct xml_element *constraints = xml_edit_need(w->configuration, "constraints");
	struct xml_element *resources = xml_edit_need(w->configuration, "resources");
	const struct xml_element *at = NULL;
	struct map ids = { 0 };
	while ((at = xml_edit_walk(resources, at, NULL)) != NULL)
		map_add(&ids, text_or(xml_edit_get(at, "id"), ""), 0);
	for (size_t i = 0; i < ARRAY_SIZE(references); i++) {
		while ((at = xml_edit_walk(constraints, at, references[i][0])) != NULL) {
			const char *id = xml_edit_get(at, references[i][1]);
			if (id != NULL && map_add(&ids, id, 0))
				pcs_config_add_stand_in(w, resources, id);
		}
	}
	map_done(&ids);
}

/* "2.1.5-a3f44794f94" is 20105. 0: the property dc-version is missing. */
static unsigned long pcs_config_find_release(const struct xml_element *configuration)
{
	const struct xml_element *set =
		xml_edit_child(xml_edit_child(configuration, "crm_config"), NULL);
	const struct xml_element *pair =
		set == NULL ? NULL : xml_edit_child_with(set, "nvpair", "name", "dc-version");
	const char *at = pair == NULL ? "" : xml_edit_get(pair, "value");
	unsigned long release = 0;
	for (int i = 0; i < 3; i++) {
		char *end;
		release = release * 100 + strtoul(at, &end, 10);
		at = end + (*end == '.');
	}
	return release;
}

/* The feature set decides which options and values Pacemaker knows. */
static void pcs_config_set_features(struct xml_element *cib, unsigned long release)
{
	static const struct {
		unsigned long since;
		const char *features;
	} releases[] = {
		{ 10100, "3.0.14" }, { 20000, "3.10.2" }, { 20103, "3.15.0" }, { 20107, "3.19.0" },
		{ 20109, "3.19.6" }, { 30000, "3.20.0" }, { 30002, "3.20.5" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(releases) && releases[i].since <= release; i++)
		xml_edit_set(cib, "crm_feature_set", releases[i].features);
	if (release > 0 && release < 20000)
		xml_edit_set(cib, "validate-with", "pacemaker-2.10");
}

static bool pcs_config_check(const struct outline_line *root, struct error *err)
{
	bool has_resources = false;
	bool has_properties = false;
	OUTLINE_FOREACH (line, root) {
		if (text_has_prefix_of("Resource:|Group:|Clone:", line->text) && has_resources)
			return error_set(err, "line %zu has lost its indentation", line->number);
		if (text_has_prefix(line->text, "Cluster Name:") && has_properties)
			return error_set(err, "a second configuration begins in line %zu",
					 line->number);
		has_resources |= text_is_choice("Pacemaker Nodes:|Resources:", line->text);
		has_properties |= text_has_prefix(line->text, "Cluster Properties:");
	}
	if (!has_resources || !has_properties)
		return error_set(err, "its section \"%s\" is missing",
				 has_resources ? "Cluster Properties" : "Resources");
	return true;
}

static bool pcs_config_check_excerpt(const struct outline_line *root, struct error *err)
{
	OUTLINE_FOREACH (line, root) {
		if (text_has_prefix_of("Attributes:|Meta Attr|Operations:", line->text))
			return error_set(err, "line %zu is not indented below a resource",
					 line->number);
	}
	return true;
}

static bool pcs_config_says_nothing(const struct outline_line *line)
{
	return line->child == NULL &&
	       text_is_choice("No alerts defined|No defaults set|No tags defined|Options:",
			      line->text);
}

/* Quotes nothing, since a wrapped line can begin with a password. */
static void pcs_config_note_unread(const struct outline_line *root, struct vec *notes,
				   struct arena *arena)
{
	size_t count = 0;
	for (const struct outline_line *line = root->next; line != NULL; line = line->next) {
		if (line->is_read || !line->parent->is_read || pcs_config_says_nothing(line) ||
		    ++count > NOTES_MAX)
			continue;
		VEC_PUSH(notes, const char *,
			 arena_printf(arena, "line %zu of pcs config%s not read", line->number,
				      line->child == NULL ? " was" : " and its details were"));
	}
	if (count > NOTES_MAX)
		VEC_PUSH(notes, const char *,
			 arena_printf(arena, "in all, %zu lines of pcs config were not read",
				      count));
}

bool pcs_config_convert(const char *text, size_t len, struct bytes *cib, struct vec *notes,
			struct arena *arena, struct error *err)
{
	struct pcs_writer w = { .arena = arena_new() };
	const bool is_excerpt = pcs_config_is_excerpt(text, len);
	const struct outline_line *root =
		outline_read(text, len, is_excerpt ? &excerpt_grammar : &whole_grammar, w.arena);
	struct xml_edit *edit = NULL;
	if (is_excerpt ? pcs_config_check_excerpt(root, err) : pcs_config_check(root, err))
		edit = xml_edit_parse(empty_cib, strlen(empty_cib), err);
	const bool ok = edit != NULL;
	if (ok) {
		w.configuration = xml_edit_child(xml_edit_root(edit), "configuration");
		OUTLINE_FOREACH (line, root) {
			const struct pcs_section *section = pcs_config_find_section(line->text);
			line->is_read = section != NULL;
			if (section != NULL && section->add != NULL)
				section->add(&w, line, section->name);
		}
		if (is_excerpt)
			pcs_config_add_stand_ins(&w);
		pcs_config_set_features(xml_edit_root(edit),
					pcs_config_find_release(w.configuration));
		xml_edit_write(edit, cib);
		pcs_config_note_unread(root, notes, arena);
	}
	xml_edit_free(edit);
	map_done(&w.primitives);
	arena_free(w.arena);
	return ok;
}
