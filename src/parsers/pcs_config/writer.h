/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Adds the lines of `pcs config` to a CIB. Each function marks the lines that it has understood. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/map.h"
#include "base/xml/edit.h"
#include "parsers/pcs_config/outline.h"

struct pcs_writer {
	struct arena *arena;
	struct xml_element *configuration;
	struct map primitives; /* by ID */
	size_t made_ids;
};

/* Adds an element. `id` NULL or empty: pcs does not print it. */
struct xml_element *writer_add_element(struct pcs_writer *w, struct xml_element *parent,
				       const char *name, const char *id);

/* Takes words up to the next plain one, and sets them as attributes. False if one of them is
 * neither an ID nor among the `names` "a|b". */
bool writer_take_attributes(struct xml_element *element, struct outline_words *words,
			    const char *names);

/* The same for a whole text. */
bool writer_set_attributes(struct pcs_writer *w, struct xml_element *element, const char *text,
			   const char *names);

void pcs_sets_pair(struct pcs_writer *w, struct xml_element *set, const char *name,
		   const char *value);

/* Adds a set of pairs, which are in `text` or in the lines below `line`. */
void pcs_sets_add(struct pcs_writer *w, struct xml_element *parent, const char *name,
		  struct outline_line *line, const char *text);

/* Adds a line such as "Meta Attrs:". False if it is of another kind. */
bool pcs_sets_add_labeled(struct pcs_writer *w, struct xml_element *parent,
			  struct outline_line *line);

/* Adds a line "Rule:". False if it is of another kind. */
bool pcs_rules_add(struct pcs_writer *w, struct xml_element *parent, struct outline_line *line);

/* These add the lines below a heading. `name` is the element of the section's constraints. */
void pcs_resources_add(struct pcs_writer *w, struct outline_line *heading, const char *name);
void pcs_constraints_add(struct pcs_writer *w, struct outline_line *heading, const char *name);
