/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Puts into words why a resource may not run on a node. */

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "model/cib.h"
#include "model/placement/placement.h"

#define X(reason, find, verb, words) [reason] = { verb, words },
static const struct {
	enum verb verb;
	const char *state;
} phrases[PLACEMENT_REASON_COUNT] = { [PLACEMENT_OPEN] = { VERB_CAN, "run it" },
				      PLACEMENT_REASONS(X) };
#undef X

#define X(verb, one, several) [verb] = one,
static const char *const verbs[] = { VERBS(X) };
#undef X

/* The text for a placeholder "{…}" at the beginning of `phrase`, and its length in `*len`; NULL: there is none. */
static const char *placement_text_fill_placeholder(const struct placement_verdict *verdict,
						   const char *phrase, size_t *len, char number[32])
{
	static const char what[] = "{what}";
	static const char needed[] = "{needed}";
	static const char left[] = "{left}";
	if (text_has_prefix(phrase, what)) {
		*len = strlen(what);
		return text_or(verdict->what, "?");
	}
	bool is_needed = text_has_prefix(phrase, needed);
	if (!is_needed && !text_has_prefix(phrase, left))
		return NULL;
	*len = strlen(is_needed ? needed : left);
	snprintf(number, 32, "%" PRId64, is_needed ? verdict->needed : verdict->left);
	return number;
}

enum verb placement_verb(const struct placement_verdict *verdict)
{
	return phrases[verdict->reason].verb;
}

char *placement_state(const struct placement_verdict *verdict, char *out, size_t size)
{
	const char *phrase = phrases[verdict->reason].state;
	size_t at = 0;
	while (*phrase != '\0' && at + 1 < size) {
		char number[32];
		size_t len = strcspn(phrase + 1, "{") + 1;
		const char *text = placement_text_fill_placeholder(verdict, phrase, &len, number);
		int written = text == NULL ? snprintf(out + at, size - at, "%.*s", (int)len, phrase)
					   : snprintf(out + at, size - at, "%s", text);
		at += written < 0 ? 0 : (size_t)written;
		phrase += len;
	}
	if (verdict->opt_in != NULL && at < size)
		snprintf(out + at, size - at, " without node attribute %s=%s",
			 verdict->opt_in->attribute, verdict->opt_in->value);
	text_trim_partial(out);
	return out;
}

char *placement_describe(const struct placement_verdict *verdict, char *out, size_t size)
{
	int written = snprintf(out, size, "%s ", verbs[placement_verb(verdict)]);
	if (written > 0 && (size_t)written < size)
		placement_state(verdict, out + written, size - (size_t)written);
	return out;
}
