/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/fuzzy.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>

#include "base/ascii.h"

#define STEP FUZZY_HOLDS /* between two kinds of answer; more than any length counts */

static bool holds_letters(const char *name, const char *typed)
{
	for (; *typed != '\0'; typed++, name++) {
		const int c = ascii_lower(*typed);
		if (c < 'a' || c > 'z') {
			if ((name = strchr(name, c)) == NULL)
				return false;
			continue;
		}
		for (; (*name | ('a' - 'A')) != c; name++) {
			if (*name == '\0')
				return false;
		}
	}
	return true;
}

/* From 5 for an equal name down to 1 for scattered letters. One pass, since strcasestr() takes
 * longer to prepare than a name takes to read. */
static int fuzzy_kind(const char *name, const char *typed)
{
	int kind = 1;
	const int first = ascii_lower(typed[0]);
	for (const char *at = name; *at != '\0'; at++) {
		if (ascii_lower(*at) != first)
			continue;
		size_t len = 1;
		while (typed[len] != '\0' && ascii_lower(at[len]) == ascii_lower(typed[len]))
			len++;
		if (typed[len] != '\0')
			continue;
		if (at == name)
			return at[len] == '\0' ? 5 : 4;
		if (!isalnum((unsigned char)at[-1]))
			return 3;
		kind = 2;
	}
	return kind;
}

int fuzzy_score(const char *name, const char *typed)
{
	if (typed[0] == '\0')
		return STEP; /* all alike */
	if (!holds_letters(name, typed)) /* which most names do not, and which is seen soonest */
		return FUZZY_NONE;
	const size_t len = strlen(name);
	return fuzzy_kind(name, typed) * STEP - (int)(len < STEP - 1 ? len : STEP - 1);
}
