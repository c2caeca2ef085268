/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "parsers/detour.h"

#include <string.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/same.h"
#include "base/text.h"
#include "parsers/haproxy_proxies.h"

/* What follows `prefix` in the only line that begins with it; "" unless there is exactly one. */
static const char *detour_find_line(const struct haproxy_proxy *frontend, const char *prefix)
{
	const char *found = NULL;
	for (size_t i = 0; i < frontend->line_count; i++) {
		if (!text_has_prefix(frontend->lines[i], prefix))
			continue;
		if (found != NULL)
			return "";
		found = frontend->lines[i] + strlen(prefix);
	}
	return text_or(found, "");
}

/* Brackets separate words like blanks. Returns "" at the end. */
static const char *detour_take_word(const char **rest, struct arena *arena)
{
	const char *word = *rest + strspn(*rest, " (){}");
	const size_t len = strcspn(word, " (){}");
	*rest = word + len;
	return arena_strndup(arena, word, len);
}

/* Evaluates "nbsrv(web) lt 2" for no servers, and returns "web"; NULL for any other test. */
static const char *detour_read_test(const char *rest, struct arena *arena, bool *holds)
{
	const char *fetch = detour_take_word(&rest, arena);
	const char *backend = detour_take_word(&rest, arena);
	const char *relation = detour_take_word(&rest, arena);
	int64_t limit;
	if (!same_text(fetch, "nbsrv") || !text_is_choice("eq|ge|gt|le|lt", relation) ||
	    !num_i64(detour_take_word(&rest, arena), 0, INT32_MAX, &limit) ||
	    *detour_take_word(&rest, arena) != '\0')
		return NULL;
	*holds = text_is_choice(limit == 0 ? "eq|ge|le" : "le|lt", relation);
	return backend;
}

bool detour_read(const struct haproxy_proxy *frontend, struct arena *arena, struct detour *out)
{
	const char *otherwise = detour_find_line(frontend, "default_backend ");
	const char *rest = detour_find_line(frontend, "use_backend ");
	if (*otherwise == '\0' || *rest == '\0')
		return false;
	const char *target = detour_take_word(&rest, arena);
	const bool is_unless = same_text(detour_take_word(&rest, arena), "unless");
	const bool is_negated = is_unless != text_has_prefix(rest, " !");
	rest += strspn(rest, " !");
	if (*rest != '{')
		rest = detour_find_line(frontend, arena_printf(arena, "acl %s ", rest));
	bool holds = false;
	const char *counted = detour_read_test(rest, arena, &holds);
	if (holds != is_negated)
		*out = (struct detour){ otherwise, target };
	else
		*out = (struct detour){ target, otherwise };
	return same_text(counted, out->from);
}
