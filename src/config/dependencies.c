/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the options that describe a site's services: `probe`, `needs` and `backend`. */

#include "config/dependencies.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/num.h"
#include "base/text.h"
#include "model/profile.h"

#define BLANKS " \t"

/* The characters of a name in HAProxy. */
#define NAME_CHARACTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_.:-"

/* Takes a name and the blanks around it from the start of a text. NULL: there is none. */
static const char *dependencies_take_name(const char **text, struct arena *arena)
{
	const char *name = *text + strspn(*text, BLANKS);
	size_t len = strspn(name, NAME_CHARACTERS);
	*text = name + len + strspn(name + len, BLANKS);
	return len == 0 ? NULL : arena_strndup(arena, name, len);
}

/* An error never repeats the URL, which may hold a password. */
static bool dependencies_check_url(const char *url, struct error *err)
{
	int64_t number;
	if (!text_has_prefix_of("http://|https://|" PROBE_TCP "|" PROBE_POSTGRESQL, url))
		return error_set(err, "expected [BACKEND=]http://…, https://…, tcp://HOST:PORT or "
				      "postgresql://USER@HOST");
	const char *host = strstr(url, "://") + strlen("://");
	if (text_has_prefix(url, PROBE_POSTGRESQL)) {
		const size_t user = strcspn(host, "@:/");
		if (user == 0 || host[user] != '@' || strpbrk(url, "?#") != NULL)
			return error_set(err, "expected postgresql://USER@HOST[:PORT][/DATABASE], "
					      "without a password");
		host += user + 1;
	}
	size_t len = strcspn(host, "/?#");
	if (memchr(host, '@', len) != NULL)
		return error_set(err, "a probe does not log in: remove the user and password");
	if (len == 0 || host[0] == ':' || strpbrk(url, BLANKS) != NULL)
		return error_set(err, "the URL has no host, or contains a space");

	const char *colon = memrchr(host, ':', len);
	bool has_port = colon != NULL && host[len - 1] != ']';
	if (has_port &&
	    !num_i64_bytes(colon + 1, (size_t)(host + len - colon - 1), 1, UINT16_MAX, &number))
		return error_set(err, "the port must be a number from 1 to 65535");
	if (text_has_prefix(url, PROBE_TCP) && (!has_port || host[len] != '\0'))
		return error_set(err, "expected tcp://HOST:PORT");
	return true;
}

bool dependencies_read_probe(const char *text, struct arena *arena, struct network_probe *out,
			     struct error *err)
{
	const char *rest = text;
	const char *name = dependencies_take_name(&rest, arena);
	*out = (struct network_probe){ .url = text };
	if (name != NULL && *rest == '=') {
		out->service = name;
		out->url = rest + 1 + strspn(rest + 1, BLANKS);
	}
	return dependencies_check_url(out->url, err);
}

struct probe_login dependencies_split_login(const char *url, struct arena *arena)
{
	const char *user = url + strlen(PROBE_POSTGRESQL);
	const char *host = user + strcspn(user, "@") + 1;
	const char *end = host + strcspn(host, "/");
	const bool has_port = end[-1] != ']' && memchr(host, ':', (size_t)(end - host)) != NULL;
	const char *port = arena_printf(arena, ":%d", profile_of_unit("postgresql")->ports[0]);
	return (struct probe_login){
		.user = arena_strndup(arena, user, (size_t)(host - 1 - user)),
		.address = arena_printf(arena, "%.*s%s", (int)(end - host), host,
					has_port ? "" : port),
		.database = end[0] == '\0' || end[1] == '\0' ? "postgres" : end + 1,
	};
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
