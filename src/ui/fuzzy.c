/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "ui/fuzzy.h"

#include <ctype.h>
#include <stdbool.h>
#include <string.h>
#include <strings.h>

#define STEP FUZZY_HOLDS /* between two kinds of answer; more than any length counts */

/* Faster than tolower(), for the names of a large cluster. */
static inline int fuzzy_fold(char c)
{
	return c >= 'A' && c <= 'Z' ? c - 'A' + 'a' : c;
}

static bool holds_letters(const char *name, const char *typed)
{
	for (; *name != '\0' && *typed != '\0'; name++) {
		if (fuzzy_fold(*name) == fuzzy_fold(*typed))
			typed++;
	}
	return *typed == '\0';
}

static bool has_word(const char *name, const char *typed)
{
	size_t len = strlen(typed);
	for (const char *at = name; (at = strcasestr(at, typed)) != NULL; at++) {
		if (at > name && !isalnum((unsigned char)at[-1]) && len > 0)
			return true;
	}
	return false;
}

int fuzzy_score(const char *name, const char *typed)
{
	int kind;
	if (typed[0] == '\0')
		return STEP; /* all alike */
	if (!holds_letters(name, typed)) /* which most names do not, and which is seen soonest */
		return FUZZY_NONE;
	if (strcasecmp(name, typed) == 0)
		kind = 5;
	else if (strncasecmp(name, typed, strlen(typed)) == 0)
		kind = 4;
	else if (has_word(name, typed))
		kind = 3;
	else if (strcasestr(name, typed) != NULL)
		kind = 2;
	else
		kind = 1;
	const size_t len = strlen(name);
	return kind * STEP - (int)(len < STEP - 1 ? len : STEP - 1);
}
