/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts the constraints in `pcs config`. pcs 0.11.6 changed their format: "a with b (score:1)"
 * became "resource 'a' with resource 'b'", with the attributes below it. */

#include "parsers/pcs_config/writer.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"

#define NAMES \
	"score|kind|symmetrical|require-all|role|rsc-role|with-rsc-role|node-attribute|influence|" \
	"resource-discovery|loss-policy|ticket"
#define SET_NAMES "sequential|require-all|ordering|action|role|score|kind"

/* How a plain constraint names its resources: "[ROLE] A WORD [ROLE] B". */
static const struct pcs_form {
	const char *name;
	const char *words; /* between the resources */
	const char *first[2]; /* the attributes for the role or action, and for the resource */
	const char *second[2];
} forms[] = {
	{ "rsc_order", "then", { "first-action", "first" }, { "then-action", "then" } },
	{ "rsc_colocation", "with", { "rsc-role", "rsc" }, { "with-rsc-role", "with-rsc" } },
	{ "rsc_ticket", "depends", { "rsc-role", "rsc" }, { NULL, NULL } },
	{ "rsc_location", "prefers|avoids", { "role", "rsc" }, { NULL, NULL } },
};

static struct xml_element *pcs_constraints_begin(struct pcs_writer *w, const char *name,
						 const char *id)
{
	return writer_add_element(w, xml_edit_need(w->configuration, "constraints"), name, id);
}

static void pcs_constraints_add_references(struct xml_element *set, struct outline_words *words)
{
	for (const char *id; (id = outline_take(words)) != NULL;)
		xml_edit_set(xml_edit_add(set, "resource_ref"), "id", id);
}

/* "Resource Set: ID" */
static void pcs_constraints_add_set(struct pcs_writer *w, struct xml_element *constraint,
				    struct outline_line *line, const char *id)
{
	struct xml_element *set = writer_add_element(w, constraint, "resource_set", id);
	line->is_read = true;
	OUTLINE_FOREACH (child, line) {
		const char *list = outline_after(child->text, "Resources:");
		struct outline_words words = outline_split(text_or(list, child->text), w->arena);
		if (list != NULL)
			pcs_constraints_add_references(set, &words);
		child->is_read = writer_take_attributes(set, &words, SET_NAMES) && words.count == 0;
	}
}

/* Adds the lines below a constraint. */
static void pcs_constraints_add_details(struct pcs_writer *w, struct xml_element *constraint,
					const struct outline_line *line)
{
	OUTLINE_FOREACH (child, line) {
		const char *id = outline_after(child->text, "Resource Set:");
		if (id != NULL) {
			pcs_constraints_add_set(w, constraint, child, id);
		} else if (strcmp(child->text, "Rules:") == 0) {
			child->is_read = true;
			pcs_constraints_add_details(w, constraint, child);
		} else if (!pcs_rules_add(w, constraint, child)) {
			child->is_read = writer_set_attributes(w, constraint, child->text, NAMES);
		}
	}
}

/* Keeps a constraint only if its first line is understood. */
static void pcs_constraints_end(struct pcs_writer *w, struct xml_element *constraint,
				struct outline_line *line, struct outline_words *rest, bool ok)
{
	line->is_read = ok && writer_take_attributes(constraint, rest, NAMES) && rest->count == 0;
	if (line->is_read)
		pcs_constraints_add_details(w, constraint, line);
	else
		xml_edit_remove(constraint);
}

/* "set A B OPTION... (id:ID) set C (id:ID) setoptions OPTION... (id:ID)" */
static void pcs_constraints_add_set_line(struct pcs_writer *w, const char *name,
					 struct outline_line *line)
{
	struct outline_words words = outline_split(line->text, w->arena);
	struct xml_element *constraint = pcs_constraints_begin(w, name, NULL);
	bool ok = words.plain > 1;
	while (ok && outline_take_choice(&words, "set")) {
		struct xml_element *set = writer_add_element(w, constraint, "resource_set", NULL);
		pcs_constraints_add_references(set, &words);
		/* Without "setoptions", the constraint's ID follows that of its last set. */
		const size_t reserved = words.count > 1 &&
					words.items[words.count - 1].is_in_parentheses &&
					words.items[words.count - 2].is_in_parentheses;
		words.count -= reserved;
		ok = writer_take_attributes(set, &words, SET_NAMES);
		words.count += reserved;
	}
	outline_take_choice(&words, "setoptions");
	pcs_constraints_end(w, constraint, line, &words, ok);
}

/* "[ROLE] [resource [pattern]] ID", up to one of the words `ends`. */
static bool pcs_constraints_take_resource(struct xml_element *constraint,
					  struct outline_words *words, const char *ends,
					  const char *const attributes[2])
{
	size_t count = words->plain > 0;
	while (count < words->plain && !text_is_choice(ends, words->items[count].value))
		count++;
	if (count > 1 && strcmp(words->items->value, "resource") != 0) {
		xml_edit_set(constraint, attributes[0], outline_take(words));
		count--;
	}
	count -= count > 1 && outline_take_choice(words, "resource");
	const bool is_pattern = count == 2 && outline_take_choice(words, "pattern");
	if (count - is_pattern != 1)
		return false;
	xml_edit_set(constraint, is_pattern ? "rsc-pattern" : attributes[1], outline_take(words));
	return true;
}

/* What follows the first resource. */
static bool pcs_constraints_take_target(struct pcs_writer *w, struct xml_element *constraint,
					const struct pcs_form *form, struct outline_words *words)
{
	if (form->second[0] != NULL)
		return outline_take_choice(words, form->words) &&
		       pcs_constraints_take_resource(constraint, words, form->words, form->second);
	/* "depends on ticket 'T'" */
	if (words->plain == 4 && outline_take_choice(words, "depends") &&
	    outline_take_choice(words, "on") && outline_take_choice(words, "ticket"))
		xml_edit_set(constraint, "ticket", outline_take(words));
	/* "avoids node 'N' with score S" */
	if (words->plain == 6 && text_is_choice("prefers|avoids", words->items->value)) {
		const char *sign = strcmp(words->items->value, "avoids") == 0 ? "-" : "";
		xml_edit_set(constraint, "node", words->items[2].value);
		xml_edit_set(constraint, "score",
			     arena_printf(w->arena, "%s%s", sign, words->items[5].value));
		outline_take_joined(words, NULL, "", w->arena);
	}
	return words->plain == 0;
}

static void pcs_constraints_add_plain(struct pcs_writer *w, const char *name,
				      struct outline_line *line)
{
	const struct pcs_form *form = forms;
	while (strcmp(form->name, name) != 0)
		form++;
	struct outline_words words = outline_split(line->text, w->arena);
	struct xml_element *constraint = pcs_constraints_begin(w, name, NULL);
	/* One word is a constraint only with attributes. */
	const bool ok =
		words.count > words.plain &&
		pcs_constraints_take_resource(constraint, &words, form->words, form->first) &&
		pcs_constraints_take_target(w, constraint, form, &words);
	pcs_constraints_end(w, constraint, line, &words, ok);
}

/* The older locations, which are listed by resource. `key` is the attribute for it. */
static void pcs_constraints_add_locations(struct pcs_writer *w, struct outline_line *list,
					  const char *key, const char *resource)
{
	list->is_read = true;
	OUTLINE_FOREACH (line, list) {
		const char *node = outline_after(line->text, "Enabled on:|Disabled on:|Node:");
		const char *id = outline_after(line->text, "Constraint:|Constraint (expired):");
		if (same_text(node, "")) {
			pcs_constraints_add_locations(w, line, key, resource);
		} else if (node != NULL || id != NULL) {
			struct outline_words words = outline_split(text_or(node, id), w->arena);
			const char *first = outline_take(&words);
			struct xml_element *constraint =
				pcs_constraints_begin(w, "rsc_location", NULL);
			xml_edit_set(constraint, key, resource);
			xml_edit_set(constraint, node != NULL ? "node" : "id", first);
			pcs_constraints_end(w, constraint, line, &words, first != NULL);
		}
	}
}

/* The longest resource name or pattern, which each of its locations repeats. */
#define RESOURCE_MAX 1024

void pcs_constraints_add(struct pcs_writer *w, struct outline_line *heading, const char *name)
{
	OUTLINE_FOREACH (line, heading) {
		const char *id = outline_after(line->text, "Set Constraint:");
		const char *resource = outline_after(line->text, "Resource:|Resource pattern:");
		if (id != NULL) {
			line->is_read = true;
			pcs_constraints_add_details(w, pcs_constraints_begin(w, name, id), line);
		} else if (strcmp(line->text, "Resource Sets:") == 0) {
			line->is_read = true;
			OUTLINE_FOREACH (child, line)
				pcs_constraints_add_set_line(w, name, child);
		} else if (resource == NULL) {
			pcs_constraints_add_plain(w, name, line);
		} else if (strlen(resource) <= RESOURCE_MAX) {
			const bool is_pattern = !text_has_prefix(line->text, "Resource:");
			pcs_constraints_add_locations(w, line, is_pattern ? "rsc-pattern" : "rsc",
						      resource);
		}
	}
}
