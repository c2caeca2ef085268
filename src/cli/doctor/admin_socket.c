/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Suggests a safe path for an admin-level HAProxy stats socket. */

#include "cli/doctor/admin_socket.h"

#include <string.h>

#include "base/arena.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"

/* HAProxy needs the rest of sun_path for ".PID.tmp". */
#define PATH_LEN_MAX 95

/* These need no quotes in haproxy.cfg. */
#define PLAIN "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._-"

struct listed_socket {
	const char *path;
	bool is_admin;
};

/* Lines are "unix@/run/haproxy/stats user all"; old versions omit "unix@". */
static struct vec admin_socket_parse(const char *listing, struct arena *arena)
{
	struct vec sockets = { 0 };
	char *rest = arena_strdup(arena, listing);
	for (char *line; (line = strsep(&rest, "\n")) != NULL;) {
		const char *path = strsep(&line, " ");
		const char *level = text_or(strsep(&line, " "), "");
		if (text_has_prefix(path, "unix@"))
			path += strlen("unix@");
		if (path[0] == '/' && path[strspn(path, PLAIN)] == '\0' &&
		    text_is_choice("user|operator|admin", level))
			VEC_ADD(&sockets, struct listed_socket, path, same_text(level, "admin"));
	}
	return sockets;
}

/* The one at the polled path, else with its file name, else the first; or NULL. */
static const char *admin_socket_find_polled(const struct vec *sockets, const char *polled)
{
	const char *found = NULL;
	VEC_FOREACH (const struct listed_socket, one, sockets) {
		if (same_text(one->path, polled))
			return one->path;
		if (found == NULL || same_text(strrchr(one->path, '/'), strrchr(polled, '/')))
			found = one->path;
	}
	return found;
}

/* The name derives from the present one, because "admin.sock" may belong to another HAProxy. */
static struct admin_socket admin_socket_beside(const struct vec *sockets, const char *present,
					       struct arena *arena)
{
	const char *name = strrchr(present, '/') + 1;
	const char *directory = arena_strndup(arena, present, (size_t)(name - present));
	const char *path = arena_printf(arena, "%s.admin", present);
	bool is_usable = strlen(path) <= PATH_LEN_MAX;
	VEC_FOREACH (const struct listed_socket, one, sockets) {
		if (one->is_admin && text_has_prefix(one->path, directory))
			return (struct admin_socket){ one->path, .exists = true };
		is_usable &= !same_text(one->path, path);
	}
	return (struct admin_socket){ .path = is_usable ? path : NULL };
}

struct admin_socket admin_socket_choose(const char *listing, const char *polled,
					struct arena *arena)
{
	struct admin_socket chosen = { 0 };
	struct vec sockets = admin_socket_parse(listing, arena);
	const char *present = admin_socket_find_polled(&sockets, polled);
	if (present != NULL)
		chosen = admin_socket_beside(&sockets, present, arena);
	vec_done(&sockets);
	return chosen;
}
