/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Sets attributes and other name-value pairs in the demo's CIB. */

#include "cli/demo/demo_pairs.h"

#include <stdio.h>

#include "base/text.h"
#include "base/xml/edit.h"

void demo_pairs_set(struct xml_element *set, const char *name, const char *value)
{
	struct xml_element *pair = xml_edit_child_with(set, "nvpair", "name", name);
	if (value == NULL) {
		if (pair != NULL)
			xml_edit_remove(pair);
		return;
	}
	if (pair == NULL) {
		char id[160];
		const char *owner = xml_edit_get(set, "id");
		snprintf(id, sizeof(id), "%s-%s", text_or(owner, "set"),
			 name[0] == '#' ? name + 1 : name);
		pair = xml_edit_add(set, "nvpair");
		xml_edit_set(pair, "id", id);
		xml_edit_set(pair, "name", name);
	}
	xml_edit_set(pair, "value", value);
}

struct xml_element *demo_pairs_transient(struct xml_element *state)
{
	const char *node = xml_edit_get(state, "id");
	char id[80];
	struct xml_element *attributes = xml_edit_need(state, "transient_attributes");
	struct xml_element *set = xml_edit_child(attributes, "instance_attributes");
	if (set != NULL)
		return set;
	snprintf(id, sizeof(id), "status-%s", text_or(node, ""));
	xml_edit_set(attributes, "id", text_or(node, ""));
	set = xml_edit_add(attributes, "instance_attributes");
	xml_edit_set(set, "id", id);
	return set;
}
