/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Recognizes HAProxy backends that only serve ACME challenges, such as Let's Encrypt's. */

#include "parsers/acme_routes.h"

#include <string.h>

#include "base/same.h"
#include "base/text.h"
#include "parsers/haproxy_model.h"

static void acme_routes_note(struct map *names, const char *name, bool is_acme)
{
	const size_t bit = is_acme ? ACME_CHALLENGES : ACME_OTHER_REQUESTS;
	map_set(names, name, map_add_or_get(names, name, 0) | bit);
}

/* Whether a test such as "path_beg -i PATTERN..." matches only challenges. It ends at a "}". */
static bool acme_routes_is_test(const char *const *word)
{
	bool has_pattern = false;
	if (*word == NULL || !text_has_prefix_of("path|url", *word))
		return false;
	while (*++word != NULL && !same_text(*word, "}")) {
		if (text_is_choice("-i|-m|--", *word) || same_text(word[-1], "-m"))
			continue;
		if (strstr(*word, "/acme-challenge") == NULL || strchr(*word, '|') != NULL)
			return false;
		has_pattern = true;
	}
	return has_pattern;
}

/* Whether each alternative of "if CONDITION" requires such a test. */
static bool acme_routes_is_condition(const char *const *word, const struct map *acls)
{
	bool is_required = false;
	bool is_in_braces = false;
	if (!same_text(*word, "if"))
		return false;
	while (*++word != NULL) {
		const bool is_negated = **word == '!' || same_text(word[-1], "!");
		if (is_in_braces) {
			is_in_braces = !same_text(*word, "}");
		} else if (same_text(*word, "||") || text_is_choice("or|OR", *word)) {
			if (!is_required)
				return false;
			is_required = false;
		} else if (text_is_choice("{|!{", *word)) {
			is_in_braces = true;
			is_required |= !is_negated && acme_routes_is_test(word + 1);
		} else {
			is_required |= !is_negated && map_get(acls, *word) == ACME_CHALLENGES;
		}
	}
	return is_required;
}

void acme_routes_add(const struct haproxy_proxy *proxy, struct map *backends)
{
	struct map acls = { 0 };
	/* The lines of an ACL are alternatives, even those after the rule that uses it. */
	for (size_t i = 0; i < proxy->section.line_count; i++) {
		const char *const *words = proxy->section.lines[i].words;
		if (same_text(words[0], "acl") && words[1] != NULL)
			acme_routes_note(&acls, words[1], acme_routes_is_test(words + 2));
	}
	for (size_t i = 0; i < proxy->section.line_count; i++) {
		const char *const *words = proxy->section.lines[i].words;
		if (text_is_choice("use_backend|default_backend", words[0]) && words[1] != NULL)
			acme_routes_note(backends, words[1],
					 acme_routes_is_condition(words + 2, &acls));
	}
	map_done(&acls);
}
