/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "actions/commands/place_set.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"

void place_set_add(const char **names, size_t *count, const char *name)
{
	size_t at = 0;
	while (at < *count && strcmp(names[at], name) < 0)
		at++;
	if (at < *count && strcmp(names[at], name) == 0)
		return;
	memmove(&names[at + 1], &names[at], (*count - at) * sizeof(*names));
	names[at] = name;
	(*count)++;
}

bool place_set_has(const struct place_set *set, const char *name)
{
	return text_is_among(set->names, set->count, name);
}

char *place_set_text(const struct place_set *set, char *out, size_t size)
{
	size_t len = 0;
	snprintf(out, size, "%s", set->count == 0 ? "nowhere" : "");
	for (size_t i = 0; i < set->count && len + 1 < size; i++) {
		snprintf(out + len, size - len, "%s%s", i == 0 ? "" : " ", set->names[i]);
		len += strlen(out + len);
	}
	return out;
}
