/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Remembers the ssh host and user for each node, to prefix suggested commands with ssh and sudo. */

#include "model/logins.h"

#include <string.h>

#include "base/arena.h"
#include "base/host.h"
#include "base/same.h"
#include "base/shell.h"
#include "base/text.h"
#include "model/tool.h"
#include "model/tri.h"

struct logins logins_copy(const struct logins *logins, struct arena *arena)
{
	struct logins copy = *logins;
	copy.cluster_host = arena_strdup(arena, logins->cluster_host);
	copy.items = arena_array(arena, logins->count, sizeof(*copy.items));
	for (size_t i = 0; i < logins->count; i++) {
		const struct login *login = &logins->items[i];
		copy.items[i] = (struct login){ arena_strdup(arena, login->host),
						arena_strdup(arena, login->node), login->is_root };
	}
	return copy;
}

/* A host that is down cannot say who it is, so its spelling has to do. */
static struct login logins_find(const struct logins *logins, const char *node)
{
	const struct login *alike = NULL;
	for (size_t i = 0; i < logins->count; i++) {
		const struct login *login = &logins->items[i];
		if (same_text(login->node, node))
			return *login;
		if (alike == NULL &&
		    (same_text(login->host, node) ||
		     host_is_same(text_or(login->node, host_name(login->host)), node)))
			alike = login;
	}
	return alike != NULL ? *alike : (struct login){ .host = node, .is_root = TRI_UNKNOWN };
}

const char *logins_host(const struct logins *logins, const char *node)
{
	return logins_find(logins, node).host;
}

const char *logins_any_host(const struct logins *logins, const char *program)
{
	return tool_has(program, TOOL_NEEDS_MEMBER) ? logins->cluster_host : NULL;
}

/* Without a user, ssh's configuration decides. */
static int8_t logins_is_root(const struct logins *logins, const char *node)
{
	if (node == NULL)
		return TRI_UNKNOWN;
	const struct login login = logins_find(logins, node);
	if (strchr(login.host, '@') == NULL)
		return login.is_root;
	return tri_of(text_has_prefix(login.host, "root@"));
}

bool logins_need_sudo(const struct logins *logins, const char *node, enum login_access access,
		      const char *program)
{
	if (access == LOGIN_READS && tool_has(program, TOOL_UNPRIVILEGED))
		return false;
	/* A member of haclient can read the cluster and its logs, and may have no sudo at all. */
	if (logins->reads_directly && (access == LOGIN_READS || tool_has(program, TOOL_PACEMAKER)))
		return false;
	const int8_t is_root = logins_is_root(logins, text_or(node, logins->cluster_host));
	return is_root == TRI_UNKNOWN ? logins->reads_by_sudo : is_root == TRI_FALSE;
}

#define NO_PAGER        "--no-pager"
#define ADDED_WORDS_MAX 4

static bool logins_would_page(struct names words)
{
	return tool_has(words.items[0], TOOL_PAGES) &&
	       !text_is_among(words.items, words.count, NO_PAGER) &&
	       !text_is_among(words.items, words.count, "--");
}

const char *logins_command(const struct logins *logins, const char *node, enum login_access access,
			   struct names words, struct arena *arena)
{
	if (!shell_can_write(node, words.items, words.count))
		return NULL;
	const char *host =
		node == NULL ? logins_any_host(logins, words.items[0]) : logins_host(logins, node);
	const bool holds = tool_holds_connection(words.items, words.count);
	const char **all = arena_array(arena, words.count + ADDED_WORDS_MAX, sizeof(*all));
	size_t count = 0;
	if (logins_need_sudo(logins, node, access, words.items[0]))
		all[count++] = "sudo";
	if (holds) {
		all[count++] = "timeout";
		all[count++] = TOOL_TIMEOUT_S;
	}
	memcpy(all + count, words.items, words.count * sizeof(*all));
	count += words.count;
	/* ssh gives a command no terminal. */
	if (host == NULL && access == LOGIN_READS && logins_would_page(words))
		all[count++] = NO_PAGER;
	const char *line = host == NULL ? shell_command(arena, all, count)
					: shell_command_on(arena, host, all, count);
	return line != NULL && holds ? arena_printf(arena, "%s </dev/null", line) : line;
}
