/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Splits an http or https URL into its scheme, host and port. */

#include "base/io/url.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#include "base/io/resolve.h"
#include "base/num.h"

#define LETTERS      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
#define SCHEME_CHARS LETTERS "0123456789+-."
#define ZONE_CHARS   LETTERS "0123456789%-._"

static bool url_has_blank(const char *url)
{
	for (const unsigned char *p = (const unsigned char *)url; *p != '\0'; p++) {
		if (*p == ' ' || *p < 0x20 || *p == 0x7f)
			return true;
	}
	return false;
}

/* Returns what follows "SCHEME://", or NULL with `err`. */
static const char *url_read_scheme(const char *url, struct url_target *out, struct error *err)
{
	size_t len = strspn(url, SCHEME_CHARS);
	if (strncmp(url + len, "://", 3) != 0 || url_has_blank(url)) {
		error_set(err, "not an http or https URL");
		return NULL;
	}
	if (strncasecmp(url, "http:", 5) == 0) {
		out->port = 80;
	} else if (strncasecmp(url, "https:", 6) == 0) {
		out->port = 443;
	} else {
		error_set(err, "only http and https URLs are supported");
		return NULL;
	}
	return url + len + 3;
}

static bool url_copy_host(const char *host, size_t len, struct url_target *out, struct error *err)
{
	if (len == 0)
		return error_set(err, "the URL is missing a host");
	if (len >= sizeof(out->host))
		return error_set(err, "the host in the URL is too long");
	for (size_t i = 0; i < len; i++) {
		/* libcurl would look for its own form of it among the addresses that we give it. */
		if (!isascii((unsigned char)host[i]))
			return error_set(err, "the host in a URL must be ASCII (xn--…)");
	}
	memcpy(out->host, host, len);
	out->host[len] = '\0';
	return true;
}

/* `host` is what stands between the brackets. */
static bool url_read_ipv6(const char *host, size_t len, struct url_target *out, struct error *err)
{
	struct address address;
	if (!url_copy_host(host, len, out, err))
		return false;
	char *zone = out->host + strcspn(out->host, "%");
	bool has_valid_zone = zone[strspn(zone, ZONE_CHARS)] == '\0';
	*zone = '\0';
	out->is_address = true;
	if (has_valid_zone && strchr(out->host, ':') != NULL &&
	    address_parse(out->host, 0, &address))
		return true;
	return error_set(err, "the URL has no IPv6 address in its brackets");
}

static bool url_read_name(const char *host, size_t len, struct url_target *out, struct error *err)
{
	struct address address;
	if (!url_copy_host(host, len, out, err) || !resolve_check(out->host, err))
		return false;
	out->is_address = address_parse(out->host, 0, &address);
	return true;
}

/* `rest` is what follows the host: nothing, ":" or ":PORT". */
static bool url_read_port(const char *rest, size_t len, struct url_target *out, struct error *err)
{
	int64_t port;
	if (len == 0 || (len == 1 && rest[0] == ':'))
		return true;
	if (rest[0] != ':' || strspn(rest + 1, "0123456789") != len - 1 ||
	    !num_i64_bytes(rest + 1, len - 1, 1, UINT16_MAX, &port))
		return error_set(err, "the port in a URL must be a number from 1 to 65535");
	out->port = (uint16_t)port;
	return true;
}

bool url_parse(const char *url, struct url_target *out, struct error *err)
{
	*out = (struct url_target){ 0 };
	const char *host = url_read_scheme(url, out, err);
	if (host == NULL)
		return false;
	size_t len = strcspn(host, "/?#");
	if (memchr(host, '@', len) != NULL)
		return error_set(
			err, "put the user name and password in the configuration, not in the URL");

	size_t host_len = strcspn(host, ":/?#");
	const char *bracket = memchr(host, ']', len);
	if (host[0] == '[' && bracket != NULL) {
		host_len = (size_t)(bracket + 1 - host);
		if (!url_read_ipv6(host + 1, host_len - 2, out, err))
			return false;
	} else if (!url_read_name(host, host_len, out, err)) {
		return false;
	}
	return url_read_port(host + host_len, len - host_len, out, err);
}
