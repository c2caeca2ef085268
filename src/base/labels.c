/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses and looks up cluster labels such as "site:berlin". */

#include "base/labels.h"

#include <ctype.h>
#include <stdlib.h>
#include <string.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/find_text.h"

bool label_is_name(const char *name)
{
	if (name[0] == '\0' || isdigit((unsigned char)name[0]))
		return false;
	for (const char *c = name; *c != '\0'; c++) {
		if ((unsigned char)*c >= 0x80 || (!isalnum((unsigned char)*c) && *c != '_'))
			return false;
	}
	return true;
}

bool label_read(const char *text, struct arena *arena, struct label *out, struct error *err)
{
	const char *colon = strchr(text, ':');
	const char *name = colon == NULL ? "" : arena_strndup(arena, text, (size_t)(colon - text));
	if (!label_is_name(name) || colon[1] == '\0')
		return error_set(err, "expected NAME:VALUE, such as site:berlin, not '%s'", text);
	if (strlen(colon + 1) > LABEL_VALUE_MAX)
		return error_set(err, "the value of %s is longer than %d bytes", name,
				 LABEL_VALUE_MAX);
	*out = (struct label){ name, colon + 1 };
	return true;
}

static int labels_compare(const void *a, const void *b)
{
	const struct label *x = a;
	const struct label *y = b;
	return strcmp(x->name, y->name);
}

bool labels_make(struct label *items, size_t count, struct arena *arena, struct labels *out,
		 struct error *err)
{
	struct bytes text = { 0 };
	*out = (struct labels){ .items = items, .count = count };
	if (count == 0)
		return true;
	qsort(items, count, sizeof(*items), labels_compare);
	for (size_t i = 0; i < count; i++) {
		if (i > 0 && strcmp(items[i - 1].name, items[i].name) == 0) {
			bytes_done(&text);
			return error_set(err, "%s has two values: %s and %s", items[i].name,
					 items[i - 1].value, items[i].value);
		}
		bytes_join(&text, " ", "%s:%s", items[i].name, items[i].value);
	}
	out->text = arena_strndup(arena, text.data, text.len);
	bytes_done(&text);
	return true;
}

struct labels labels_copy(const struct labels *labels, struct arena *arena)
{
	struct label *items = arena_copy(arena, labels->items, labels->count, sizeof(*items));
	for (size_t i = 0; i < labels->count; i++)
		items[i] = (struct label){ arena_strdup(arena, items[i].name),
					   arena_strdup(arena, items[i].value) };
	return (struct labels){ items, labels->count, arena_strdup(arena, labels->text) };
}

const char *labels_value(const struct labels *labels, const char *name)
{
	const struct label *found = FIND_BY(labels->items, labels->count, name, name);
	return found == NULL ? NULL : found->value;
}
