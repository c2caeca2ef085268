/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Parses the listen address of `holter serve`, and checks each request's host and login. */

#include "cli/serve/access.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/num.h"
#include "base/text.h"

#define SCHEME "Basic "

static bool access_is_loopback(const struct sockaddr_storage *address)
{
	struct sockaddr_in6 v6;
	struct sockaddr_in v4;
	if (address->ss_family == AF_INET6) {
		memcpy(&v6, address, sizeof(v6));
		return IN6_IS_ADDR_LOOPBACK(&v6.sin6_addr);
	}
	memcpy(&v4, address, sizeof(v4));
	return ntohl(v4.sin_addr.s_addr) >> 24 == 127;
}

static bool access_read_host(const char *host, uint16_t port, struct listen_address *out)
{
	struct sockaddr_in v4 = { .sin_family = AF_INET, .sin_port = htons(port) };
	struct sockaddr_in6 v6 = { .sin6_family = AF_INET6, .sin6_port = htons(port) };
	if (strcmp(host, "localhost") == 0)
		host = "127.0.0.1";
	size_t len = strlen(host);
	*out = (struct listen_address){ 0 };
	if (inet_pton(AF_INET, host, &v4.sin_addr) == 1) {
		memcpy(&out->address, &v4, sizeof(v4));
		out->len = sizeof(v4);
	} else if (host[0] == '[' && host[len - 1] == ']') {
		char inner[INET6_ADDRSTRLEN];
		snprintf(inner, sizeof(inner), "%.*s", (int)len - 2, host + 1);
		if (len - 2 >= sizeof(inner) || inet_pton(AF_INET6, inner, &v6.sin6_addr) != 1)
			return false;
		memcpy(&out->address, &v6, sizeof(v6));
		out->len = sizeof(v6);
	} else {
		return false;
	}
	out->loopback = access_is_loopback(&out->address);
	return true;
}

bool access_listen_address_read(const char *text, struct listen_address *out, struct error *err)
{
	const char *colon = strrchr(text, ':');
	char host[INET6_ADDRSTRLEN + 2];
	int64_t port;
	if (colon == NULL || !num_i64(colon + 1, 0, UINT16_MAX, &port) ||
	    (size_t)(colon - text) >= sizeof(host))
		return error_set(err, "expected ADDRESS:PORT, not '%s'", text);
	snprintf(host, sizeof(host), "%.*s", (int)(colon - text), text);
	return access_read_host(host, (uint16_t)port, out) ||
	       error_set(err,
			 "expected an address such as 192.0.2.1, [2001:db8::1] or localhost, "
			 "not '%s'",
			 host);
}

const char *access_address_text(const struct sockaddr_storage *address,
				char out[LISTEN_ADDRESS_SIZE])
{
	char host[INET6_ADDRSTRLEN] = "?";
	struct sockaddr_in6 v6;
	struct sockaddr_in v4;
	if (address->ss_family == AF_INET6) {
		memcpy(&v6, address, sizeof(v6));
		inet_ntop(AF_INET6, &v6.sin6_addr, host, sizeof(host));
		snprintf(out, LISTEN_ADDRESS_SIZE, "[%s]:%u", host, ntohs(v6.sin6_port));
	} else {
		memcpy(&v4, address, sizeof(v4));
		inet_ntop(AF_INET, &v4.sin_addr, host, sizeof(host));
		snprintf(out, LISTEN_ADDRESS_SIZE, "%s:%u", host, ntohs(v4.sin_port));
	}
	return out;
}

bool access_host_is_local(const char *host)
{
	struct listen_address address;
	char name[64];
	if (host == NULL)
		return true;
	/* Ignores the port, which may be that of a tunnel. */
	const char *end = strrchr(host, ':');
	if (end == NULL || strchr(end, ']') != NULL)
		end = host + strlen(host);
	if (end == host || (size_t)(end - host) >= sizeof(name))
		return false;
	snprintf(name, sizeof(name), "%.*s", (int)(end - host), host);
	return strcasecmp(name, "localhost") == 0 ||
	       (access_read_host(name, 0, &address) && address.loopback);
}

const char *access_login(const char *user_and_password, struct arena *arena, struct error *err)
{
	const char *colon = strchr(user_and_password, ':');
	if (colon == NULL || colon == user_and_password || colon[1] == '\0')
		return error_null(err, "expected USER:PASSWORD on the first line");
	struct bytes header = { 0 };
	bytes_append_string(&header, SCHEME);
	bytes_append_base64(&header, user_and_password);
	return arena_take(arena, &header);
}

bool access_is_allowed(const char *login, const char *header)
{
	if (header == NULL || strncasecmp(header, SCHEME, strlen(SCHEME)) != 0)
		return false;
	const char *wanted = login + strlen(SCHEME);
	const char *given = header + strlen(SCHEME);
	size_t wanted_len = strlen(wanted);
	size_t given_len = strlen(given);
	/* Compares all characters, so that the time does not depend on the first wrong one. */
	volatile unsigned char wrong = wanted_len != given_len;
	for (size_t i = 0; i < given_len; i++)
		wrong = (unsigned char)(wrong | (given[i] ^ wanted[i % wanted_len]));
	return wrong == 0;
}

bool access_accepts_gzip(const char *header)
{
	while (!text_is_empty(header)) {
		header += strspn(header, " \t,");
		size_t len = strcspn(header, ",");
		size_t word = strcspn(header, ",; \t");
		if (word == strlen("gzip") && strncasecmp(header, "gzip", word) == 0) {
			/* "q=0" and "q=0.000" refuse it. */
			size_t weight = strcspn(header, ",123456789");
			return memchr(header, ';', len) == NULL || weight < len;
		}
		header += len;
	}
	return false;
}
