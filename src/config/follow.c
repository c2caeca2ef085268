/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the address and login of a remote `holter serve` to follow. */

#include "config/follow.h"

#include <ctype.h>
#include <string.h>

#include "base/arena.h"
#include "base/host.h"
#include "base/num.h"
#include "base/text.h"
#include "config/secret.h"

#define EXPECTED "expected https://HOST:PORT/CLUSTER"

/* Longer than any address, and short enough for the first line of a request. */
#define URL_MAX 2048

/* Paths of recordings and of HAProxy's counters, relative to the pages of `holter serve`. */
#define RECORDING "recording/"
#define COUNTERS  "counters/"

/* Name of a recording whose cluster has no name in the configuration. */
#define UNNAMED "local"

/* An address may have only printable ASCII, without characters that are special in a URL. */
static bool follow_is_plain(const char *url)
{
	size_t len = 0;
	while (isgraph((unsigned char)url[len]) && strchr("?#\\\"<>", url[len]) == NULL)
		len++;
	return url[len] == '\0' && len <= URL_MAX;
}

/* Returns the host of "HOST" or "HOST:PORT"; an IPv6 address is in brackets. */
static const char *follow_read_host(const char *text, size_t len, struct arena *arena,
				    struct error *err)
{
	const char *whole = arena_strndup(arena, text, len);
	const char *bracket = whole[0] == '[' ? strchr(whole, ']') : NULL;
	size_t host_len = bracket != NULL ? (size_t)(bracket + 1 - whole) : strcspn(whole, ":");
	const char *port = whole + host_len;
	int64_t number;
	if (host_len == 0 || (whole[0] == '[' && bracket == NULL) ||
	    (port[0] != '\0' && (port[0] != ':' || !num_i64(port + 1, 1, UINT16_MAX, &number))))
		return error_null(err, EXPECTED);
	return arena_strndup(arena, whole, host_len);
}

/* Decodes the %XX of a URL. */
static const char *follow_decode(const char *text, struct arena *arena)
{
	char *out = arena_strdup(arena, text);
	char *to = out;
	for (const char *from = text; *from != '\0'; from++) {
		int high = from[0] == '%' ? num_hex(from[1]) : -1;
		int low = high != -1 ? num_hex(from[2]) : -1;
		bool coded = low != -1 && high * 16 + low != 0;
		*to++ = coded ? (char)(high * 16 + low) : *from;
		from += coded ? 2 : 0;
	}
	*to = '\0';
	return out;
}

struct follow *follow_read(const char *url, struct arena *arena, struct error *err)
{
	bool tls = text_has_prefix(url, "https://");
	const char *host = strstr(url, "://");
	host = host == NULL ? "" : host + strlen("://");
	size_t host_len = strcspn(host, "/");
	/* A password may contain any character, even a slash. */
	if (strchr(url, '@') != NULL)
		return error_null(err, "the URL must not contain a user name or password; put them "
				       "in a file and set follow-login-file");
	if ((!tls && !text_has_prefix(url, "http://")) || !follow_is_plain(url))
		return error_null(err, EXPECTED);
	struct follow *follow = arena_alloc(arena, sizeof(*follow));
	*follow = (struct follow){ .url = url };
	follow->host = follow_read_host(host, host_len, arena, err);
	if (follow->host == NULL)
		return NULL;
	if (!tls && !host_is_loopback(follow->host))
		return error_null(err, "use https; following another host requires TLS");
	const char *path = host + host_len;
	const char *slash = strrchr(path, '/');
	const char *name = slash == NULL ? "" : slash + 1;
	follow->cluster = follow_decode(name, arena);
	const char *base = arena_printf(arena, "%.*s%s",
					(int)(name[0] == '\0' ? strlen(url) : (size_t)(name - url)),
					url, slash == NULL ? "/" : "");
	follow->target = arena_printf(arena, "%s" RECORDING "%s", base, name);
	follow->counters = arena_printf(arena, "%s" COUNTERS "%s", base, name);
	return follow;
}

bool follow_is_named(const struct follow *follow)
{
	return follow->cluster[0] != '\0' && strcmp(follow->cluster, UNNAMED) != 0;
}

const char *follow_name(const struct follow *follow)
{
	return follow_is_named(follow) ? follow->cluster : follow->host;
}

bool follow_read_login(struct follow *follow, const char *path, struct arena *arena,
		       struct error *err)
{
	return secret_read_login(path, arena, &follow->user, &follow->password, err);
}
