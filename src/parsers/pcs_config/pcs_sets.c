/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Converts the sets of name-value pairs in `pcs config`, such as meta attributes, to CIB
 * elements. */

#include "parsers/pcs_config/writer.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"

void pcs_sets_pair(struct pcs_writer *w, struct xml_element *set, const char *name,
		   const char *value)
{
	struct xml_element *pair = writer_add_element(w, set, "nvpair", NULL);
	xml_edit_set(pair, "name", name);
	xml_edit_set(pair, "value", value);
}

/* "a=1 b=2". Early versions do not quote a value with blanks. */
static bool pcs_sets_add_pairs(struct pcs_writer *w, struct xml_element *set,
			       struct outline_words words)
{
	while (words.count > 0) {
		const struct outline_word *word = words.items++;
		words.count--;
		if (word->is_in_parentheses && same_text(word->name, "id"))
			continue;
		if (word->name == NULL || word->is_in_parentheses)
			return false;
		const char *rest = outline_take_joined(&words, NULL, " ", w->arena);
		pcs_sets_pair(w, set, word->name,
			      rest[0] == '\0' ? word->value
					      : arena_printf(w->arena, "%s %s", word->value, rest));
	}
	return true;
}

/* "a=1", or "a: 1" among older properties and defaults. */
static bool pcs_sets_add_line(struct pcs_writer *w, struct xml_element *set, const char *text)
{
	const size_t len = strcspn(text, " =");
	if (len < 2 || text[len - 1] != ':')
		return pcs_sets_add_pairs(w, set, outline_split(text, w->arena));
	pcs_sets_pair(w, set, arena_strndup(w->arena, text, len - 1),
		      text + len + strspn(text + len, " "));
	return true;
}

void pcs_sets_add(struct pcs_writer *w, struct xml_element *parent, const char *name,
		  struct outline_line *line, const char *text)
{
	struct outline_words words = outline_split(text, w->arena);
	const char *id = outline_take(&words);
	struct xml_element *set = writer_add_element(w, parent, name, id);
	if (id != NULL)
		line->is_read = writer_take_attributes(set, &words, "score") && words.count == 0;
	else
		line->is_read = pcs_sets_add_pairs(w, set, words);
	/* pcs prints the rule last, and the schema wants it first. */
	OUTLINE_FOREACH (child, line)
		pcs_rules_add(w, set, child);
	OUTLINE_FOREACH (child, line) {
		if (!text_has_prefix_of("Rule:|Rule (", child->text))
			child->is_read = pcs_sets_add_line(w, set, child->text);
	}
}

bool pcs_sets_add_labeled(struct pcs_writer *w, struct xml_element *parent,
			  struct outline_line *line)
{
	static const char *const sets[][2] = {
		{ "Attributes:", "instance_attributes" },
		{ "Meta Attrs:|Meta Attributes:", "meta_attributes" },
		{ "Utilization:", "utilization" },
	};
	for (size_t i = 0; i < ARRAY_SIZE(sets); i++) {
		const char *text = outline_after(line->text, sets[i][0]);
		if (text != NULL) {
			pcs_sets_add(w, parent, sets[i][1], line, text);
			return true;
		}
	}
	return false;
}
