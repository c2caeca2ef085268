/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Makes an ID for this process that is valid across hosts, and checks whether its owner has
 * exited. */

#include "base/io/process_tag.h"

#include <errno.h>
#include <limits.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/utsname.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/process_stat.h"

static unsigned long long process_tag_host(void)
{
	struct utsname here = { 0 };
	uname(&here);
	return hash_text(0, here.nodename) & 0xffffffff;
}

const char *process_tag_make(struct arena *arena)
{
	return arena_printf(arena, "%lld.%lld.%08llx", (long long)clock_wall_ms(),
			    (long long)getpid(), process_tag_host());
}

/* `state` is a letter of proc_pid_stat(5). */
static bool process_tag_has_state(long long pid, char state)
{
	struct process_stat stat;

	return process_stat_read(pid, &stat) && stat.state == state;
}

bool process_tag_is_suspended(pid_t pid)
{
	return process_tag_has_state(pid, 'T');
}

bool process_tag_is_dead(const char *tag)
{
	const char *dot = tag == NULL ? NULL : strchr(tag, '.');
	if (dot == NULL)
		return false;
	char *end;
	const long long pid = strtoll(dot + 1, &end, 10);
	if (pid <= 0 || pid > INT_MAX || *end != '.' ||
	    strtoull(end + 1, NULL, 16) != process_tag_host())
		return false;
	return (kill((pid_t)pid, 0) == -1 && errno == ESRCH) || process_tag_has_state(pid, 'Z');
}
