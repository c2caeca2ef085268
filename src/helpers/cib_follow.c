/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Watches the CIB for changes with cibadmin and crm_mon where holter-cib-watch is not installed. */

#include "helpers/cib_follow.h"

#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/same.h"
#include "helpers/frame.h"
#include "helpers/proc/child.h"
#include "helpers/proc/output_read.h"
#include "helpers/reader.h"
#include "helpers/worker.h"
#include "model/cib_wire.h"

#define QUERY_LIMIT_S 15

/* After a redraw, crm_mon holds back the next one for 2s. Frequent queries fill that gap. */
#define BUSY_MS          2000
#define BUSY_INTERVAL_MS 500

/* Between queries, which take 10ms of CPU each. A source is shown as live for 10s. */
#define IDLE_INTERVAL_MS 9000
#define POLL_INTERVAL_MS 2000 /* without crm_mon */

#define MONITOR_RETRY_MS 60000
#define MONITOR_NICE     10

/* About 16 nodes with 1,000 resources. Beyond that, a redraw takes seconds: polls are cheaper. */
#define MONITOR_MAX_KB 131072

struct follower {
	struct bytes root; /* from the last query; empty if that failed */
	bool is_lost; /* and holter knows that */
	struct output_job monitor;
	bool has_redrawn; /* since the last query began */
	bool is_too_large; /* for a monitor */

	/* Monotonic: */
	int64_t queried_ms;
	int64_t busy_until_ms;
	int64_t monitor_after_ms;
};

static void cib_follow_report(const char *line)
{
	frame_print(line, strlen(line));
}

/* Waits until `fd` is readable; false at the deadline. Ends the process if holter has gone. */
static bool cib_follow_await(int fd, int64_t deadline_ms)
{
	struct pollfd fds[] = { { .fd = fd, .events = POLLIN },
				{ .fd = STDIN_FILENO, .events = POLLIN } };
	for (int64_t left_ms; (left_ms = deadline_ms - clock_mono_ms()) > 0;) {
		if (poll(fds, ARRAY_SIZE(fds), (int)left_ms) <= 0)
			continue;
		if (fds[1].revents != 0)
			frame_take_input();
		if (fds[0].revents != 0)
			return true;
	}
	return false;
}

static bool cib_follow_read_root(struct bytes *out)
{
	static const char *const argv[] = { CIB_WIRE_ROOT_COMMAND, NULL };
	const int64_t deadline_ms = clock_mono_ms() + QUERY_LIMIT_S * INT64_C(1000);
	struct output_job job;
	if (!output_begin(&job, argv))
		return false;
	if (cib_follow_await(job.fd, deadline_ms))
		output_continue(&job, deadline_ms);
	return output_end(&job, out) && out->len > 0;
}

/* `terminal` is also its input: at the end of a file, crm_mon would exit or spin. */
static void cib_follow_exec_monitor(int terminal, pid_t parent)
{
	if (prctl(PR_SET_PDEATHSIG, SIGKILL) == -1 || getppid() != parent)
		return;
	for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++)
		dup2(terminal, fd);
	setpriority(PRIO_PROCESS, 0, MONITOR_NICE);
	setenv("TERM", "vt100", 1);
	execlp("crm_mon", "crm_mon", "--interval=1", (char *)NULL);
}

static void cib_follow_start_monitor(struct follower *follower)
{
	int fd;
	if (follower->monitor.pid != 0 || follower->is_too_large ||
	    clock_mono_ms() < follower->monitor_after_ms)
		return;
	const pid_t parent = getpid();
	const pid_t pid = child_fork(CHILD_STREAM, &fd);
	if (pid == 0) {
		cib_follow_exec_monitor(fd, parent);
		_exit(EXIT_FAILURE);
	}
	if (pid != -1)
		follower->monitor = (struct output_job){ .pid = pid, .fd = fd };
}

static void cib_follow_limit_monitor(struct follower *follower)
{
	static const char peak[] = "\nVmHWM:";
	if (follower->monitor.pid == 0)
		return;
	struct arena *arena = arena_new();
	const char *path = arena_printf(arena, "/proc/%d/status", (int)follower->monitor.pid);
	const char *line = strstr(output_read_text(arena, path), peak);
	if (line != NULL && strtol(line + strlen(peak), NULL, 10) > MONITOR_MAX_KB) {
		follower->is_too_large = true;
		output_end(&follower->monitor, NULL);
	}
	arena_free(arena);
}

static void cib_follow_read_monitor(struct follower *follower)
{
	char screen[16384];
	if (read(follower->monitor.fd, screen, sizeof(screen)) > 0) {
		follower->has_redrawn = true;
		return;
	}
	output_end(&follower->monitor, NULL);
	follower->monitor_after_ms = clock_mono_ms() + MONITOR_RETRY_MS;
}

static void cib_follow_lose(struct follower *follower)
{
	if (!follower->is_lost)
		cib_follow_report(CIB_WIRE_LOST " cibadmin cannot query the CIB");
	follower->is_lost = true;
	bytes_reset(&follower->root);
	output_end(&follower->monitor, NULL);
}

static void cib_follow_query(struct follower *follower)
{
	struct bytes before = follower->root;
	follower->root = (struct bytes){ 0 };
	follower->has_redrawn = false;
	if (!cib_follow_read_root(&follower->root)) {
		cib_follow_lose(follower);
	} else if (before.len == 0) {
		follower->is_lost = false;
		cib_follow_report(CIB_WIRE_WATCHING);
	} else if (!same_text(before.data, follower->root.data)) {
		follower->busy_until_ms = clock_mono_ms() + BUSY_MS;
		cib_follow_report(CIB_WIRE_CHANGED);
	} else {
		frame_print(NULL, 0);
	}
	follower->queried_ms = clock_mono_ms();
	bytes_done(&before);
}

static int64_t cib_follow_interval_ms(const struct follower *follower)
{
	if (follower->is_lost)
		return CIB_WIRE_HEARTBEAT_MS;
	if (follower->has_redrawn || follower->queried_ms < follower->busy_until_ms)
		return BUSY_INTERVAL_MS;
	return follower->monitor.pid == 0 ? POLL_INTERVAL_MS : IDLE_INTERVAL_MS;
}

static _Noreturn void cib_follow_run(void)
{
	static struct follower follower;
	cib_follow_report(CIB_WIRE_HELLO);
	for (;;) {
		cib_follow_query(&follower);
		cib_follow_limit_monitor(&follower);
		if (!follower.is_lost)
			cib_follow_start_monitor(&follower);
		while (cib_follow_await(follower.monitor.pid == 0 ? -1 : follower.monitor.fd,
					follower.queried_ms + cib_follow_interval_ms(&follower)))
			cib_follow_read_monitor(&follower);
	}
}

/* After a failure, holter runs cibadmin itself for the error message. */
static enum channel_reply cib_follow_answer(UNUSED void *user, struct bytes *out)
{
	return cib_follow_read_root(out) ? CHANNEL_DONE : CHANNEL_DECLINED;
}

int cib_follow_main(int argc, char **argv)
{
	reader_begin(CIB_HELPER, &argc, &argv);
	if (argc == 1)
		cib_follow_run();
	if (argc > 2 || !worker_is_wanted(argc, argv)) {
		fprintf(stderr, "usage: %s\nholter starts this program to watch the CIB.\n",
			argv[0]);
		return EXIT_FAILURE;
	}
	worker_run(cib_follow_answer, NULL, 2 * QUERY_LIMIT_S);
	return EXIT_SUCCESS;
}
