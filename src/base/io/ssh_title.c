/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the ssh master of a host that is named after a daemon without showing that name. */

#include "base/io/ssh_title.h"

#include <string.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/program.h"

bool ssh_title_names_daemon(const char *host)
{
	static const char *const daemons[] = {
		"apache",    "bind",   "corosync",  "dnsdist",  "dovecot",   "envoy",
		"galera",    "httpd",  "keepalive", "maria",    "maxscale",  "mongo",
		"mysql",     "named",  "nfs",       "nginx",    "pacemaker", "patroni",
		"pgbouncer", "pgpool", "postfix",   "postgres", "proxy",     "rabbit",
		"redis",     "squid",  "tomcat",    "traefik",  "valkey",    "varnish",
	};
	for (size_t i = 0; i < ARRAY_SIZE(daemons); i++) {
		if (strcasestr(host, daemons[i]) != NULL)
			return true;
	}
	return false;
}

const char *ssh_title_for_client(const char *host)
{
	return ssh_title_names_daemon(host) ? "node" : host;
}

/* The shell's own messages, such as "Terminated", must not pass for ssh's. */
#define LOG_IN "exec 3>&2 2>/dev/null; exec \"$@\" </dev/null 2>&3 3>&- | "

/* The guard starts as soon as the master listens: the login's remote command may hang, and a
 * master with an open session never expires.
 *
 * It leaves the process group, which may be killed. It opens the pipe anew, because the master
 * makes it nonblocking. Its directory is empty once the master has exited, so it never signals a
 * reused process ID. */
#define GUARD \
	"read -r _; p=$(shift; ssh -O check \"$@\" 2>&1 </dev/null); " \
	"case $p in *'(pid='*) p=${p##*=};; *) exit 255;; esac; p=${p%)*}; " \
	"{ cd \"/proc/$p\" && exec setsid sh -c 'read -r _; [ -e stat ] && kill $0' \"$p\" <&4; " \
	"} 3>&- & exec cat"

const char *const *ssh_title_detach(const char *const *login, const char *const *client,
				    struct arena *arena)
{
	struct bytes words_set = { 0 };
	bytes_append_string(&words_set, "set --");
	for (; *client != NULL; client++) {
		bytes_append_string(&words_set, " ");
		bytes_append_quoted(&words_set, *client);
	}
	const char *set = arena_take(arena, &words_set);
	const char *script = arena_printf(arena,
					  "exec 4</proc/self/fd/0; %s{ %s; %s; } >/dev/null || "
					  "exit; %s; exec \"$@\" 2>&3 3>&- 4<&-",
					  LOG_IN, set, GUARD, set);
	const char *const words[] = { "sh", "-c", script, "holter" };
	return program_join_arguments(words, ARRAY_SIZE(words), login, arena);
}
