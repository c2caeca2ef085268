/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Looks up a password in a .pgpass file. */

#include "helpers/datastores/pgpass.h"

#include <inttypes.h>
#include <string.h>

#include "base/arena.h"
#include "base/text.h"
#include "helpers/datastores/target.h"

static const char *pgpass_next_field(char **line)
{
	char *field = *line;
	char *in = field;
	char *out = field;
	while (*in != '\0' && *in != ':') {
		if (in[0] == '\\' && in[1] != '\0')
			in++;
		*out++ = *in++;
	}
	*line = *in == ':' ? in + 1 : in;
	*out = '\0';
	return field;
}

static bool pgpass_next_matches(char **line, const char *value)
{
	const char *field = pgpass_next_field(line);
	return strcmp(field, "*") == 0 || strcmp(field, value) == 0;
}

static bool pgpass_is_host(const char *host, const char *port,
			   const struct datastore_target *target, struct arena *arena)
{
	if (host[0] == '/')
		return target_has_socket(target, arena_printf(arena, "%s/.s.PGSQL.%s", host, port),
					 arena);
	return strcmp(host, "*") == 0 || (host[0] != '\0' && target_is_at(target, host, port));
}

const char *pgpass_find(char *text, const struct datastore_target *target, const char *database,
			const char *user, struct arena *arena)
{
	const char *port = arena_printf(arena, "%" PRId64, target->sockets[0].at.port);
	for (char *line; (line = strsep(&text, "\r\n")) != NULL;) {
		const char *host = pgpass_next_field(&line);
		if (pgpass_next_matches(&line, port) && pgpass_next_matches(&line, database) &&
		    pgpass_next_matches(&line, user) && pgpass_is_host(host, port, target, arena)) {
			const char *password = pgpass_next_field(&line);
			return text_if_empty(password, NULL);
		}
	}
	return NULL;
}
