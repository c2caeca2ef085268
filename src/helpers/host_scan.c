/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Caches one scan for HAProxy and keepalived processes, for all the watchers that need it. */

#include "helpers/host_scan.h"

#include "base/arena.h"
#include "base/clock.h"
#include "helpers/as_root.h"

static bool host_scan_has_exited(const struct vec *processes)
{
	VEC_FOREACH (const struct daemon_process, process, processes) {
		if (daemons_state(process->pid) == 0)
			return true;
	}
	return false;
}

enum network_process host_scan_process(const struct host_scan *scan, pid_t pid, struct arena *arena)
{
	if (pid == 0)
		return scan->sees_processes ? PROCESS_STOPPED : PROCESS_UNKNOWN;
	return daemons_is_suspended(pid, arena) ? PROCESS_SUSPENDED : PROCESS_RUNNING;
}

bool host_scan_refresh(struct host_scan *scan, int64_t max_age_ms)
{
	if (scan->arena != NULL && clock_mono_ms() - scan->searched_ms < max_age_ms &&
	    !host_scan_has_exited(&scan->daemons.haproxy) &&
	    !host_scan_has_exited(&scan->daemons.keepalived))
		return false;
	daemons_done(&scan->daemons);
	arena_free(scan->arena);
	scan->arena = arena_new();
	scan->sees_processes = daemons_find(scan->arena, &scan->daemons);
	scan->searched_ms = clock_mono_ms();
	return true;
}

void host_scan_as_root(const struct host_scan *scan)
{
	as_root(scan->argc, scan->argv);
}
