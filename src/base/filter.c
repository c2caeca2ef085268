/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Compiles and matches the case-insensitive filters that users type, such as "web down" or
 * "!backup". */

#include "base/filter.h"

#include <stdio.h>
#include <string.h>

#include "base/ascii.h"

/* Whether a pattern is ASCII, and has no special character but the dots of addresses. */
static bool filter_is_plain(const char *pattern)
{
	for (; *pattern != '\0'; pattern++) {
		if ((unsigned char)*pattern >= 0x80 || strchr("[]()*+?{}|^$\\", *pattern) != NULL)
			return false;
	}
	return true;
}

static void filter_free_words(struct filter *filter)
{
	for (size_t i = 0; i < filter->word_count; i++)
		regfree(&filter->words[i].regex);
	filter->word_count = 0;
}

/* Splits a pattern into words. If a word is not a valid expression alone, as in "(a b|c)", the filter gets no words. */
static void filter_split(struct filter *filter, const char *pattern)
{
	const char *end = pattern + strlen(pattern);
	bool blank = *pattern == ' ' || (end > pattern && end[-1] == ' ');
	while (*(pattern += strspn(pattern, " ")) != '\0') {
		size_t len = strcspn(pattern, " ");
		struct filter_word *word = &filter->words[filter->word_count];
		if (filter->word_count == FILTER_WORDS) {
			filter_free_words(filter);
			return;
		}
		snprintf(word->text, sizeof(word->text), "%.*s", (int)len, pattern);
		if (regcomp(&word->regex, word->text, REG_EXTENDED | REG_ICASE | REG_NOSUB) != 0) {
			filter_free_words(filter);
			return;
		}
		filter->word_count++;
		pattern += len;
	}
	if (filter->word_count == 1 && !blank)
		filter_free_words(filter);
}

bool filter_set(struct filter *filter, const char *expression, struct error *err)
{
	struct filter next = { .inverted = expression[0] == '!' };
	const char *pattern = expression + next.inverted;
	next.is_set = pattern[0] != '\0';
	next.plain = filter_is_plain(pattern);
	if (strlen(expression) >= sizeof(next.text))
		return error_set(err, "the filter is too long");
	int rc = next.is_set ? regcomp(&next.regex, pattern, REG_EXTENDED | REG_ICASE | REG_NOSUB)
			     : 0;
	if (rc != 0) {
		char reason[128];
		regerror(rc, &next.regex, reason, sizeof(reason));
		return error_set(err, "\"%s\" is not a regular expression: %s", pattern, reason);
	}
	snprintf(next.text, sizeof(next.text), "%s", next.is_set ? expression : "");
	filter_done(filter);
	/* With "!", only rows with the whole expression are left out. */
	if (!next.inverted)
		filter_split(&next, next.text);
	*filter = next;
	return true;
}

void filter_done(struct filter *filter)
{
	if (filter->is_set)
		regfree(&filter->regex);
	filter_free_words(filter);
	*filter = (struct filter){ 0 };
}

/* Matches a plain word as regexec() does, but several times faster. */
static bool filter_matches_plain(const char *text, const char *word)
{
	const char first = ascii_lower(word[0]);
	for (; *text != '\0'; text++) {
		if (first != '.' && ascii_lower(*text) != first)
			continue;
		const char *at = text, *rest = word;
		for (; *at != '\0' && (*rest == '.' || ascii_lower(*at) == ascii_lower(*rest));
		     rest++) {
			/* A dot stands for a whole UTF-8 character. */
			for (at++; *rest == '.' && (*at & 0xC0) == 0x80;)
				at++;
		}
		if (*rest == '\0')
			return true;
	}
	return first == '\0';
}

static bool filter_matches_word(const struct filter *filter, const char *text, const char *word,
				const regex_t *regex)
{
	return filter->plain ? filter_matches_plain(text, word)
			     : regexec(regex, text, 0, NULL, 0) == 0;
}

unsigned filter_search(const struct filter *filter, const char *text, unsigned found)
{
	if (filter_matches_word(filter, text, filter->text + filter->inverted, &filter->regex))
		return FILTER_ALL;
	for (size_t i = 0; i < filter->word_count; i++) {
		const struct filter_word *word = &filter->words[i];
		if ((found & 1U << i) == 0 &&
		    filter_matches_word(filter, text, word->text, &word->regex))
			found |= 1U << i;
	}
	return filter->word_count > 0 && found == (1U << filter->word_count) - 1 ? FILTER_ALL
										 : found;
}

bool filter_matches(const struct filter *filter, const char *text)
{
	return filter_search(filter, text, 0) == FILTER_ALL;
}
