/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the options that describe a site's services: `needs` and `backend`. */

#include "config/dependencies.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/num.h"

#define BLANKS " \t"

/* The characters of a name in HAProxy. */
#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.:-"

const char *dependencies_take_name(const char **text, struct arena *arena)
{
	const char *name = *text + strspn(*text, BLANKS);
	size_t len = strspn(name, NAME_CHARACTERS);
	*text = name + len + strspn(name + len, BLANKS);
	return len == 0 ? NULL : arena_strndup(arena, name, len);
}

/* Reads "PATTERN=2.5%". strtod() would depend on the locale. */
static bool dependencies_read_share(const char *text, struct arena *arena,
				    struct purpose_declaration *out, struct error *err)
{
	const char *name = text + strspn(text, BLANKS);
	const size_t len = strspn(name, NAME_CHARACTERS "*?");
	const char *at = name + len + strspn(name + len, BLANKS);
	if (len == 0 || *at++ != '=')
		return error_set(err, "expected BACKEND=PERCENT%%, not '%s'", text);
	double digits = 0;
	double divisor = 100;
	for (at += strspn(at, BLANKS); isdigit((unsigned char)*at); at++)
		digits = digits * 10 + (*at - '0');
	for (at += *at == '.'; isdigit((unsigned char)*at); at++) {
		digits = digits * 10 + (*at - '0');
		divisor *= 10;
	}
	*out = (struct purpose_declaration){ .backend = arena_strndup(arena, name, len),
					     .tolerated = digits / divisor };
	const bool is_in_range = out->tolerated > 0 && out->tolerated < 0.5;
	if (*at++ != '%' || at[strspn(at, BLANKS)] != '\0' || !is_in_range)
		return error_set(err, "expected a share above 0%% and below 50%%, not '%s'", text);
	return true;
}

bool dependencies_read_purpose(const char *text, struct arena *arena,
			       struct purpose_declaration *out, struct error *err)
{
	const char *rest = text;
	const char *value = NULL;
	int64_t count;
	if (strchr(text, '%') != NULL)
		return dependencies_read_share(text, arena, out, err);
	*out = (struct purpose_declaration){ .backend = dependencies_take_name(&rest, arena) };
	if (out->backend != NULL && *rest++ == '=')
		value = dependencies_take_name(&rest, arena);
	if (value == NULL || *rest != '\0')
		return error_set(err, "expected BACKEND=PURPOSE or BACKEND=NUMBER, not '%s'", text);
	if (num_i64(value, 1, INT32_MAX, &count)) {
		out->servers_wanted = (size_t)count;
		return true;
	}
	for (; out->purpose < PURPOSE_COUNT; out->purpose++) {
		if (strcmp(value, purpose_word(out->purpose)) == 0)
			return true;
	}
	return error_set(err,
			 "expected pool, primary, replicas, role, fallback, error-page, unused or "
			 "a positive number for %s, not '%s'",
			 out->backend, value);
}

bool dependencies_read_needs(const char *text, struct arena *arena, struct vec *needs,
			     struct error *err)
{
	const char *rest = text;
	const char *service = dependencies_take_name(&rest, arena);
	for (char separator = '='; service != NULL && *rest == separator; separator = ',') {
		rest++;
		const char *needed = dependencies_take_name(&rest, arena);
		if (needed == NULL)
			break;
		if (strcmp(needed, service) == 0)
			return error_set(err, "%s cannot need itself", service);
		VEC_ADD(needs, struct network_need, service, needed, true);
		if (*rest == '\0')
			return true;
	}
	return error_set(err, "expected BACKEND=BACKEND[,BACKEND]…, not '%s'", text);
}
