/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/keepalived_log.h"

#include <sys/param.h>
#include <sys/stat.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "helpers/daemons.h"

#define PAUSE_MS 2000
#define BLOCK_MS 250
#define LATE_MS  15000

#define TAIL_SIZE ((size_t)256 * 1024)

static void keepalived_log_search_journal(struct keepalived_log *log, const struct vec *processes,
					  struct arena *arena)
{
	const char *argv[16] = { "journalctl",          "--quiet",     "--no-pager", "--boot",
				 "--output=short-unix", "--lines=2000" };
	size_t count = 6;
	VEC_FOREACH (const struct daemon_process, process, processes) {
		if (!process->untrusted && count + 1 < ARRAY_SIZE(argv))
			argv[count++] = arena_printf(arena, "_PID=%d", (int)process->pid);
	}
	log->begun_ms = clock_mono_ms();
	output_begin(&log->search, argv);
}

/* False unless its console output goes to a file. */
static bool keepalived_log_read_console(struct keepalived_log *log, struct arena *arena)
{
	struct stat info;
	const char *console = arena_printf(arena, "/proc/%d/fd/2", (int)log->pid);
	if (stat(console, &info) == -1 || !S_ISREG(info.st_mode) || info.st_size == 0)
		return false;
	bytes_reset(&log->text);
	return output_read_tail(console, TAIL_SIZE, &log->text);
}

void keepalived_log_refresh(struct keepalived_log *log, const struct vec *processes,
			    struct arena *arena)
{
	const struct daemon_process *first = daemons_first_trusted(processes);
	const pid_t pid = first == NULL ? 0 : first->pid;
	if (pid != log->pid) {
		output_end(&log->search, NULL);
		bytes_done(&log->text);
		*log = (struct keepalived_log){ .pid = pid };
	}
	if (pid != 0 && log->search.pid == 0 && clock_mono_ms() >= log->due_ms) {
		log->due_ms = clock_mono_ms() + PAUSE_MS;
		if (!keepalived_log_read_console(log, arena))
			keepalived_log_search_journal(log, processes, arena);
	}
	if (log->search.pid == 0 || !output_continue(&log->search, clock_mono_ms() + BLOCK_MS))
		return;
	bytes_reset(&log->text);
	output_end(&log->search, &log->text);
	log->is_read = true;
	/* A slow journal gets as much rest as its search took. */
	const int64_t took_ms = clock_mono_ms() - log->begun_ms;
	if (log->due_ms != 0)
		log->due_ms = MAX(log->due_ms, clock_mono_ms() + took_ms);
}

bool keepalived_log_is_late(const struct keepalived_log *log)
{
	return log->search.pid != 0 && (!log->is_read || clock_mono_ms() - log->begun_ms > LATE_MS);
}
