/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs commands through redis-cli when the server requires TLS. */

#include "helpers/datastores/redis_cli.h"

#include <ctype.h>
#include <errno.h>
#include <stdio.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/text.h"
#include "helpers/datastores/redis_conf.h"

/* Returns an inheritable file in memory with the certificate and its key, or -1. */
static int redis_cli_open_identity(const struct datastore_target *target, struct arena *arena)
{
	if (!target->may_log_in)
		return -1;
	const struct redis_identity paths = redis_conf_find_identity(target, arena);
	if (paths.certificate == NULL || paths.key == NULL)
		return -1;
	const char *certificate = target_read_file(target, paths.certificate, arena);
	const char *key = target_read_file(target, paths.key, arena);
	/* The client would prompt for a passphrase. */
	if (certificate == NULL || key == NULL || strstr(key, "ENCRYPTED") != NULL)
		return -1;
	const int fd = memfd_create("holter", 0);
	if (fd != -1)
		dprintf(fd, "%s\n%s", certificate, key);
	return fd;
}

bool redis_cli_start(struct login_client *client, const struct datastore_target *target,
		     struct arena *arena)
{
	const int identity = redis_cli_open_identity(target, arena);
	const char *path = arena_printf(arena, "/proc/self/fd/%d", identity);
	/* link_open_tcp() verifies the peer. Without an identity, the list ends early. */
	const char *const arguments[] = { LOGIN_CLIENT_NAME,
					  "-s",
					  "socket",
					  "--csv",
					  "--tls",
					  "--insecure",
					  identity == -1 ? NULL : "--cert",
					  path,
					  "--key",
					  path,
					  NULL };
	static const char *const environment[] = { LOGIN_CLIENT_NO_AUTHORITIES, NULL };
	const struct login_program program = { .names = "{redis,valkey}-cli",
					       .directories = "",
					       .can_use_container = identity == -1,
					       .socket = "socket",
					       .arguments = arguments,
					       .environment = environment };
	const bool ok = login_client_start(client, &program, target, arena);
	if (identity != -1)
		close(identity);
	return ok;
}

/* The client prints INFO as it is, so another reply must mark its end. */
static char *redis_cli_read_info(struct login_client *client, struct datastore_link *server,
				 struct arena *arena)
{
	static const char request[] = "ECHO end\n";
	struct bytes info = { 0 };
	const char *line;
	if (!link_send(&client->streams, request, strlen(request)))
		return NULL;
	while ((line = login_client_take_line(client, server, arena)) != NULL &&
	       !text_has_prefix_of("\"|ERROR,", line))
		bytes_printf(&info, "\n%s\r", line);
	char *text = arena_take(arena, &info);
	return line == NULL ? NULL : text;
}

char *redis_cli_call(struct login_client *client, struct datastore_link *server,
		     const char *request, struct arena *arena)
{
	link_begin(&client->streams, LINK_LIMIT_MS);
	if (!link_send(&client->streams, request, strlen(request)))
		return NULL;
	char *line = login_client_take_line(client, server, arena);
	if (line == NULL)
		return NULL;
	if (line[0] == '#')
		return redis_cli_read_info(client, server, arena);
	if (line[0] == '"')
		return arena_printf(arena, "+%s", redis_conf_next_word(&line));
	if (text_has_prefix(line, "ERROR,\""))
		line += strlen("ERROR,\"");
	/* The server's errors begin with a code in capitals, unlike the client's own. */
	if (isupper((unsigned char)line[0]) && isupper((unsigned char)line[1]))
		return arena_printf(arena, "-%s", line);
	errno = ECONNRESET;
	return NULL;
}

const char *redis_cli_write_auth(const char *password, struct arena *arena)
{
	struct bytes request = { 0 };
	bytes_append_string(&request, "AUTH \"");
	for (; *password != '\0'; password++)
		bytes_printf(&request, "\\x%02x", (unsigned char)*password);
	bytes_append_string(&request, "\"\n");
	return arena_take(arena, &request);
}
