/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the next {} or {NAME} placeholder in a catalog pattern. */

#include "parsers/catalogue/gap.h"

#include <string.h>

struct catalogue_gap catalogue_find_gap(const char *text)
{
	for (const char *open = strchr(text, '{'); open != NULL; open = strchr(open + 1, '{')) {
		size_t len = strspn(open + 1, GAP_NAME_CHARACTERS);
		if (open[1 + len] == '}')
			return (struct catalogue_gap){ (size_t)(open - text), open + 1, len,
						       open + len + 2 };
	}
	return (struct catalogue_gap){ .before = strlen(text) };
}
