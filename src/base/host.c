/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/host.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>
#include <sys/utsname.h>

#include "base/arena.h"

static bool is_plain(char c)
{
	return (unsigned char)c > ' ' && c != 0x7F && strchr("'\"`$\\;&<>|(){}*?!#,", c) == NULL;
}

bool host_check(const char *host, size_t len, struct error *err)
{
	const char *at = memrchr(host, '@', len);
	size_t user = at == NULL ? 0 : (size_t)(at - host) + 1;
	if (len == user)
		return error_set(err, "the host is missing");
	if (user == 1)
		return error_set(err, "the user is missing before the '@'");
	if (host[user] == '-')
		return error_set(err, "a host name cannot begin with '-'");
	if (host[0] == '-')
		return error_set(err, "a user name cannot begin with '-'");
	for (size_t i = 0; i < len; i++) {
		/* "DOMAIN\user@host": ssh takes it, but for one at the end of the name. */
		bool domain = host[i] == '\\' && i > 0 && i + 2 < user;
		if (!is_plain(host[i]) && !domain)
			return error_set(
				err, "a host name cannot contain spaces or shell metacharacters");
	}
	return true;
}

const char *host_read(const char *host, size_t len, struct arena *arena, struct error *err)
{
	const char *at = memrchr(host, '@', len);
	size_t user = at == NULL ? 0 : (size_t)(at - host) + 1;
	bool bracketed = len >= user + 2 && host[user] == '[' && host[len - 1] == ']';
	const char *plain = arena_strndup(arena, host, len);
	if (bracketed)
		plain = arena_printf(arena, "%.*s%.*s", (int)user, host, (int)(len - user) - 2,
				     host + user + 1);
	return host_check(plain, strlen(plain), err) ? plain : NULL;
}

bool host_is_here(const char *node)
{
	struct utsname here;
	return uname(&here) == 0 && strcmp(here.nodename, node) == 0;
}

const char *host_name(const char *host)
{
	const char *at = strrchr(host, '@');
	return at == NULL ? host : at + 1;
}

bool host_is_loopback(const char *host)
{
	return strcmp(host, "localhost") == 0 || strcmp(host, "::1") == 0 ||
	       strcmp(host, "[::1]") == 0 ||
	       (strncmp(host, "127.", 4) == 0 && host[strspn(host, "0123456789.")] == '\0');
}

bool host_is_same(const char *a, const char *b)
{
	if (a == NULL)
		return false;
	while (*a != '\0' && *a != '.' &&
	       tolower((unsigned char)*a) == tolower((unsigned char)*b)) {
		a++;
		b++;
	}
	if (*a == '.' && *b == '.')
		return strcasecmp(a, b) == 0;
	return (*a == '\0' || *a == '.') && (*b == '\0' || *b == '.');
}
