/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/resolve.h"

#include <arpa/inet.h>
#include <errno.h>
#include <net/if.h>
#include <netinet/in.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/bytes.h"
#include "base/io/child.h"
#include "base/io/request.h"
#include "base/mem.h"
#include "base/num.h"
#include "base/same.h"

/* The longest name that DNS knows, with room. */
#define HOST_MAX 256

/* More than ADDRESSES_MAX addresses, three lines each. */
#define OUTPUT_MAX 16384

/* getent's exit status for a key that is not in the database. */
#define GETENT_NOT_FOUND 2

struct resolve {
	struct child *child;
	struct request request;
	const char *argv[4];
	uint16_t port;
	struct bytes output;
	void (*done)(void *owner, const struct address *addresses, size_t count, const char *why);
	void *owner;
	char *host;
	struct address addresses[ADDRESSES_MAX];
	size_t count;
	char why[256];
};

static uint32_t scope_of(const char *interface)
{
	int64_t number = 0;
	if (num_i64(interface, 1, UINT32_MAX, &number))
		return (uint32_t)number;
	return if_nametoindex(interface);
}

bool address_parse(const char *text, uint16_t port, struct address *out)
{
	struct address address = { 0 };
	if (strlen(text) >= sizeof(address.text))
		return false;
	snprintf(address.text, sizeof(address.text), "%s", text);

	struct sockaddr_in v4 = { .sin_family = AF_INET, .sin_port = htons(port) };
	struct sockaddr_in6 v6 = { .sin6_family = AF_INET6, .sin6_port = htons(port) };
	char host[sizeof(address.text)];
	snprintf(host, sizeof(host), "%s", text);
	char *interface = strchr(host, '%');
	if (interface != NULL) {
		*interface++ = '\0';
		v6.sin6_scope_id = scope_of(interface);
	}
	if (interface == NULL && inet_pton(AF_INET, host, &v4.sin_addr) == 1) {
		memcpy(&address.socket, &v4, sizeof(v4));
		address.socket_len = sizeof(v4);
	} else if ((interface == NULL || v6.sin6_scope_id != 0) &&
		   inet_pton(AF_INET6, host, &v6.sin6_addr) == 1) {
		memcpy(&address.socket, &v6, sizeof(v6));
		address.socket_len = sizeof(v6);
	} else {
		return false;
	}
	*out = address;
	return true;
}

bool resolve_check(const char *host, struct error *err)
{
	static const char allowed[] = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
				      "0123456789.-_";
	bool good = host[0] != '\0' && host[0] != '-' && strlen(host) < HOST_MAX;
	for (const char *p = host; *p != '\0'; p++)
		good = good && (strchr(allowed, *p) != NULL || (*p & 0x80) != 0);
	if (!good)
		return error_set(err, "\"%s\" is not a host name", host);
	return true;
}

static bool take_output(void *owner, const char *data, size_t len)
{
	struct resolve *resolve = owner;
	size_t room = OUTPUT_MAX - resolve->output.len;
	bytes_append(&resolve->output, data, len < room ? len : room);
	return true;
}

/* Lines are "ADDRESS STREAM NAME", then the same with DGRAM and RAW. */
static void take_line(struct resolve *resolve, char *line)
{
	char *rest = NULL;
	const char *address = strtok_r(line, " \t", &rest);
	const char *type = strtok_r(NULL, " \t", &rest);
	if (address == NULL || !same_text(type, "STREAM") || resolve->count == ADDRESSES_MAX)
		return;
	if (address_parse(address, resolve->port, &resolve->addresses[resolve->count]))
		resolve->count++;
}

static void look_up_ended(void *owner)
{
	struct resolve *resolve = owner;
	struct outcome outcome = { .exit_status = -1 };
	child_outcome(resolve->child, &outcome);

	char *rest = NULL;
	for (char *line = resolve->output.len > 0 ? strtok_r(resolve->output.data, "\n", &rest)
						  : NULL;
	     line != NULL; line = strtok_r(NULL, "\n", &rest))
		take_line(resolve, line);
	if (resolve->count > 0)
		resolve->why[0] = '\0';
	else if (outcome.exit_status == GETENT_NOT_FOUND)
		snprintf(resolve->why, sizeof(resolve->why), "%s: no such host", resolve->host);
	else
		snprintf(resolve->why, sizeof(resolve->why), "cannot resolve %s", resolve->host);
	resolve->done(resolve->owner, resolve->addresses, resolve->count, resolve->why);
}

struct resolve *resolve_start(struct io *io, const char *host, uint16_t port,
			      void (*done)(void *owner, const struct address *addresses,
					   size_t count, const char *why),
			      void *owner, struct error *err)
{
	static const struct child_calls calls = { .output = take_output, .ended = look_up_ended };
	struct resolve *resolve = xcalloc(1, sizeof(*resolve));
	resolve->host = xstrdup(host);
	resolve->port = port;
	resolve->done = done;
	resolve->owner = owner;
	resolve->argv[0] = "getent";
	resolve->argv[1] = "ahosts";
	resolve->argv[2] = resolve->host;
	resolve->request.argv = resolve->argv;
	resolve->child = child_start(io, &resolve->request, false, &calls, resolve, err);
	if (resolve->child != NULL)
		return resolve;
	const int error = errno;
	error_prefix(err, "cannot resolve %s", host);
	resolve_free(resolve);
	errno = error;
	return NULL;
}

void resolve_free(struct resolve *resolve)
{
	if (resolve == NULL)
		return;
	child_release(resolve->child);
	bytes_done(&resolve->output);
	free(resolve->host);
	free(resolve);
}
