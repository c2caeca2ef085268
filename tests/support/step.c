/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Preloaded into a program, this steps its wall clock, as NTP does to a whole machine: by as many seconds as the file
 * that STEP_FILE names holds now. JUMP_FILE does the same to its monotonic clock.
 * While the file that SLOW_FILE names exists, its monotonic clock
 * almost stands still, as if the machine were very fast. With SKIPS_SLEEP, sleep() advances all
 * clocks and returns at once. With SKIPS_IDLE, so does the main loop's wait for a timer while no
 * child is running; this suits only a program whose sources are all commands or files. */

#define _GNU_SOURCE

#include <fcntl.h>
#include <stdlib.h>
#include <sys/epoll.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

static long step(const char *variable)
{
	char text[32] = "";
	const char *path = getenv(variable);
	int fd = path == NULL ? -1 : open(path, O_RDONLY | O_CLOEXEC);
	if (fd == -1)
		return 0;
	ssize_t len = read(fd, text, sizeof(text) - 1);
	close(fd);
	return len > 0 ? strtol(text, NULL, 10) : 0;
}

static void slow_down(struct timespec *time)
{
	static _Thread_local long long last_ns, lost_ns;
	const char *path = getenv("SLOW_FILE");
	const long long now_ns = time->tv_sec * 1000000000LL + time->tv_nsec;
	if (last_ns > 0 && path != NULL && access(path, F_OK) == 0)
		lost_ns += (now_ns - last_ns) / 500 * 499;
	last_ns = now_ns;
	time->tv_sec = (now_ns - lost_ns) / 1000000000;
	time->tv_nsec = (now_ns - lost_ns) % 1000000000;
}

static _Atomic long long skipped_ms;

unsigned sleep(unsigned seconds)
{
	struct timespec left = { .tv_sec = seconds };
	if (getenv("SKIPS_SLEEP") == NULL)
		return nanosleep(&left, &left) == 0 ? 0 : (unsigned)left.tv_sec;
	skipped_ms += seconds * 1000LL;
	return 0;
}

int epoll_wait(int fd, struct epoll_event *events, int most, int timeout_ms)
{
	siginfo_t child;
	const int skips = timeout_ms > 0 && getenv("SKIPS_IDLE") != NULL &&
			  waitid(P_ALL, 0, &child, WEXITED | WNOHANG | WNOWAIT) == -1;
	const int count = epoll_pwait(fd, events, most, skips ? 0 : timeout_ms, NULL);
	if (skips && count == 0)
		skipped_ms += timeout_ms;
	return count;
}

/* Calls the kernel directly: finding libc's own function allocates memory, and an allocator may ask for the time
 * meanwhile. */
int clock_gettime(clockid_t id, struct timespec *out)
{
	int rc = (int)syscall(SYS_clock_gettime, id, out);
	if (rc == 0 && id == CLOCK_REALTIME)
		out->tv_sec += step("STEP_FILE");
	if (rc == 0 && id == CLOCK_MONOTONIC) {
		slow_down(out);
		out->tv_sec += step("JUMP_FILE");
	}
	if (rc == 0) {
		const long long ns = out->tv_nsec + skipped_ms * 1000000;
		out->tv_sec += ns / 1000000000;
		out->tv_nsec = ns % 1000000000;
	}
	return rc;
}
