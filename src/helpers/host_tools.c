/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects which diagnostic programs and units a host lacks, so that no step suggests them. */

#include "helpers/host_tools.h"

#include <errno.h>
#include <glob.h>
#include <limits.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/text.h"

static const char *const wanted[] = {
	"coredumpctl",
	"curl",
	"dig",
	"findmnt",
	"free",
	"fuser",
	"getent",
	"iostat",
	"ip",
	"lsblk",
	"journalctl",
	"last",
	"lsof",
	"namei",
	"nc",
	"openssl",
	"ping",
	"ps",
	"socat",
	"ss",
	"systemctl",
	"uptime",
	"/var/log/pacemaker/pacemaker.log",
};

/* A directory that this user may not enter can hold it. */
static bool host_tools_may_exist(const char *path)
{
	return access(path, F_OK) == 0 || errno == EACCES;
}

static bool host_tools_has(const char *name, struct arena *arena)
{
	if (name[0] == '/')
		return host_tools_may_exist(name);
	char *rest = arena_printf(arena, "%s:/usr/bin:/usr/sbin:/bin:/sbin:/usr/local/bin",
				  text_or(getenv("PATH"), ""));
	for (const char *directory; (directory = strsep(&rest, ":")) != NULL;) {
		if (access(arena_printf(arena, "%s/%s", directory, name), F_OK) == 0)
			return true;
	}
	return false;
}

struct names host_tools_find_missing(struct arena *arena)
{
	const char **missing = arena_array(arena, ARRAY_SIZE(wanted), sizeof(*missing));
	size_t count = 0;
	for (size_t i = 0; i < ARRAY_SIZE(wanted); i++) {
		if (!host_tools_has(wanted[i], arena))
			missing[count++] = wanted[i];
	}
	return (struct names){ missing, count };
}

/* The name that systemd has for a unit. An alias, such as mysql.service for mariadb.service, is a link to its file. */
static const char *host_tools_resolve_alias(const char *run, const char *unit, struct arena *arena)
{
	const char *const directories[] = { "/etc/systemd", run, "/usr/local/lib/systemd",
					    "/usr/lib/systemd", "/lib/systemd" };
	for (size_t i = 0; i < ARRAY_SIZE(directories); i++) {
		char path[PATH_MAX];
		if (realpath(arena_printf(arena, "%s/system/%s", directories[i], unit), path) ==
		    NULL)
			continue;
		const char *name = strrchr(path, '/') + 1;
		const bool is_plain = strchr(name, '@') == NULL && strchr(name, '.') != NULL;
		return is_plain ? arena_strdup(arena, name) : unit;
	}
	return unit;
}

/* Pacemaker keeps a drop-in for a unit from its start to its stop. Since version 236, systemd keeps a link for each active unit. */
struct names host_tools_find_dead_units(const char *run, struct arena *arena)
{
	static const char suffix[] = ".d/50-pacemaker.conf";
	const char *prefix = arena_printf(arena, "%s/system/", run);
	struct stat info;
	glob_t found;
	if (stat(arena_printf(arena, "%s/units/", run), &info) == -1 ||
	    glob(arena_printf(arena, "%s*.service%s", prefix, suffix), 0, NULL, &found) != 0)
		return (struct names){ .count = 0 };
	const char **dead = arena_array(arena, found.gl_pathc, sizeof(*dead));
	size_t count = 0;
	for (size_t i = 0; i < found.gl_pathc; i++) {
		const char *name = found.gl_pathv[i] + strlen(prefix);
		const char *unit = arena_strndup(arena, name, strlen(name) - strlen(suffix));
		const char *real = host_tools_resolve_alias(run, unit, arena);
		if (lstat(arena_printf(arena, "%s/units/invocation:%s", run, real), &info) == -1 &&
		    errno == ENOENT)
			dead[count++] = unit;
	}
	globfree(&found);
	return (struct names){ dead, count };
}
