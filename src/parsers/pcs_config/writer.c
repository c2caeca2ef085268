/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers that add CIB elements and attributes for the lines of `pcs config`. */

#include "parsers/pcs_config/writer.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/same.h"
#include "base/text.h"

struct xml_element *writer_add_element(struct pcs_writer *w, struct xml_element *parent,
				       const char *name, const char *id)
{
	struct xml_element *element = xml_edit_add(parent, name);
	if (text_is_empty(id))
		id = arena_printf(w->arena, "ID-not-in-pcs-config-%zu", ++w->made_ids);
	xml_edit_set(element, "id", id);
	return element;
}

bool writer_take_attributes(struct xml_element *element, struct outline_words *words,
			    const char *names)
{
	bool ok = true;
	for (; words->count > 0; words->items++, words->count--) {
		const struct outline_word *word = words->items;
		if (word->name == NULL && !word->is_in_parentheses)
			break;
		if (word->name == NULL && strcmp(word->value, "non-symmetrical") == 0)
			xml_edit_set(element, "symmetrical", "false");
		else if (word->name == NULL || strcmp(word->name, "id") == 0)
			xml_edit_set(element, "id", word->value);
		else if (word->name[0] != '\0' && text_is_choice(names, word->name))
			xml_edit_set(element, word->name, word->value);
		else
			ok = false;
	}
	return ok;
}

bool writer_set_attributes(struct pcs_writer *w, struct xml_element *element, const char *text,
			   const char *names)
{
	struct outline_words words = outline_split(text, w->arena);
	return writer_take_attributes(element, &words, names) && words.count == 0;
}
