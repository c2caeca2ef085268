/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Maps between the American and British spellings of option and theme names. */

#include "config/spelling.h"

#include <stddef.h>

#include "base/attr.h"
#include "base/find_text.h"

static const struct spelling {
	const char *american;
	const char *british;
} spellings[] = {
	{ "colorblind", "colourblind" },
	{ "colorblind-light", "colourblind-light" },
	{ "honor-acks", "honour-acks" },
};

const char *spelling_american(const char *name)
{
	const struct spelling *found = FIND_BY(spellings, ARRAY_SIZE(spellings), british, name);
	return found == NULL ? name : found->american;
}

const char *spelling_other(const char *name)
{
	const struct spelling *found = FIND_BY(spellings, ARRAY_SIZE(spellings), american, name);
	if (found != NULL)
		return found->british;
	found = FIND_BY(spellings, ARRAY_SIZE(spellings), british, name);
	return found == NULL ? NULL : found->american;
}
