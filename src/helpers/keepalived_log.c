/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Searches and follows keepalived's log in the background. */

#include "helpers/keepalived_log.h"

#include <sys/param.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "helpers/proc/daemons.h"

#define PAUSE_MS 2000
#define BLOCK_MS 250
#define PEEK_MS  10
#define LATE_MS  15000

/* The longest pause while the follower is silent, in case it hangs. */
#define QUIET_MS 60000

#define TAIL_SIZE ((size_t)256 * 1024)

static void keepalived_log_run(struct output_job *job, const char *option,
			       const struct vec *processes, struct arena *arena)
{
	const char *argv[16] = { "journalctl",          "--quiet", "--no-pager", "--boot",
				 "--output=short-unix", option };
	size_t count = 6;
	VEC_FOREACH (const struct daemon_process, process, processes) {
		if (!process->untrusted && count + 1 < ARRAY_SIZE(argv))
			argv[count++] = arena_printf(arena, "_PID=%d", (int)process->pid);
	}
	output_begin(job, argv);
}

/* Whether the journal may have more than the last search found. */
static bool keepalived_log_has_news(struct keepalived_log *log, const struct vec *processes,
				    struct arena *arena)
{
	const struct daemon_process *newest = vec_last(processes, sizeof(*newest));
	struct output_job *follower = &log->follower;
	/* A single check needs no follower. */
	if (!log->is_read)
		return true;
	if (newest->pid != log->newest_pid) {
		log->newest_pid = newest->pid;
		output_end(follower, NULL);
		keepalived_log_run(follower, "--follow", processes, arena);
		return true;
	}
	if (follower->pid != 0 && output_continue(follower, clock_mono_ms() + PEEK_MS))
		output_end(follower, NULL);
	/* Without a follower, only a search shows news, and only to a user who may read the journal. */
	if (follower->pid == 0 && (log->text.len > 0 || geteuid() == 0))
		return true;
	const bool has_lines = follower->text.len > 0;
	bytes_reset(&follower->text);
	return has_lines || log->due_ms == 0 || clock_mono_ms() - log->begun_ms >= QUIET_MS;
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
		output_end(&log->follower, NULL);
		bytes_done(&log->text);
		*log = (struct keepalived_log){ .pid = pid };
	}
	if (pid != 0 && log->search.pid == 0 && clock_mono_ms() >= log->due_ms) {
		if (keepalived_log_read_console(log, arena)) {
			log->due_ms = clock_mono_ms() + PAUSE_MS;
		} else if (keepalived_log_has_news(log, processes, arena)) {
			log->begun_ms = clock_mono_ms();
			log->due_ms = log->begun_ms + PAUSE_MS;
			keepalived_log_run(&log->search, "--lines=2000", processes, arena);
		}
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
