/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/host_tools.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>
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

bool host_tools_logs_requests(const char *haproxy_conf)
{
	bool has_target = false;
	bool has_format = false;
	for (const char *line = haproxy_conf; *line != '\0'; line += strcspn(line, "\n")) {
		line += strspn(line, " \t\r\n");
		const size_t len = strcspn(line, " \t\r\n");
		const char *argument = line + len + strspn(line + len, " \t");
		if (len == strlen("log") && text_has_prefix(line, "log"))
			has_target = has_target || !text_has_prefix(argument, "global");
		has_format = has_format || text_has_prefix(line, "log-format") ||
			     (text_has_prefix(line, "option") &&
			      text_has_prefix_of("httplog|httpslog|tcplog", argument));
	}
	return has_target && has_format;
}
