/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs a program or reads a small file, and captures the text within limits. */

#include "helpers/proc/output_read.h"

#include <errno.h>
#include <fcntl.h>
#include <glob.h>
#include <poll.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/argv.h"
#include "base/clock.h"
#include "base/mem.h"
#include "base/text.h"
#include "helpers/proc/child.h"

/* A log may grow while it is read. */
#define OUTPUT_MOST ((size_t)4 << 20)

#define OUTPUT_SMALL_FILE ((size_t)256 * 1024)

/* Monotonic; 0: none. */
static int64_t programs_deadline_ms;

void output_limit_programs(int64_t limit_ms)
{
	programs_deadline_ms = limit_ms == 0 ? 0 : clock_mono_ms() + limit_ms;
}

static bool output_is_late(int64_t deadline_ms)
{
	return deadline_ms != 0 && clock_mono_ms() >= deadline_ms;
}

bool output_programs_are_late(void)
{
	return output_is_late(programs_deadline_ms);
}

/* False at the deadline. */
static bool output_await(int fd, int64_t deadline_ms)
{
	struct pollfd input = { .fd = fd, .events = POLLIN };
	while (deadline_ms != 0) {
		const int64_t left_ms = deadline_ms - clock_mono_ms();
		if (left_ms <= 0)
			return false;
		if (poll(&input, 1, (int)left_ms) > 0)
			break;
	}
	return true;
}

static void output_copy(int fd, int64_t deadline_ms, struct bytes *out)
{
	char piece[16384];
	ssize_t n;
	while (out->len < OUTPUT_MOST && output_await(fd, deadline_ms) &&
	       ((n = read(fd, piece, sizeof(piece))) > 0 || (n == -1 && errno == EINTR))) {
		if (n > 0)
			bytes_append(out, piece, (size_t)n);
	}
	bytes_replace_nul(out);
}

static bool output_start(struct output_job *job, const char *const *argv, bool with_errors)
{
	int fd;
	*job = (struct output_job){ .pid = 0 };
	const size_t count = argv_count(argv);
	/* exec(3) takes words that are not constant, but does not change them. */
	char **words = xcalloc(count + 1, sizeof(*words));
	memcpy(words, argv, count * sizeof(*words));
	const pid_t child = child_fork(CHILD_PIPE, &fd);
	if (child == 0) {
		prctl(PR_SET_PDEATHSIG, SIGKILL);
		int null = open("/dev/null", O_RDWR | O_CLOEXEC);
		dup2(null, STDIN_FILENO);
		dup2(fd, STDOUT_FILENO);
		dup2(with_errors ? fd : null, STDERR_FILENO);
		execvp(argv[0], words);
		_exit(127);
	}
	free(words);
	if (child == -1)
		return false;
	*job = (struct output_job){ .pid = child, .fd = fd };
	bytes_append(&job->text, "", 0);
	return true;
}

bool output_begin(struct output_job *job, const char *const *argv)
{
	return output_start(job, argv, false);
}

bool output_continue(struct output_job *job, int64_t deadline_ms)
{
	output_copy(job->fd, deadline_ms, &job->text);
	job->is_complete = !output_is_late(deadline_ms);
	return job->is_complete;
}

bool output_end(struct output_job *job, struct bytes *out)
{
	int status = -1;
	if (job->pid == 0)
		return false;
	if (!job->is_complete)
		kill(job->pid, SIGKILL);
	close(job->fd);
	waitpid(job->pid, &status, 0);
	if (out != NULL)
		bytes_append(out, job->text.data, job->text.len);
	bytes_done(&job->text);
	job->pid = 0;
	return status == 0;
}

bool output_finish(struct output_job *job, struct bytes *out)
{
	bytes_append(out, "", 0);
	if (job->pid != 0)
		output_continue(job, programs_deadline_ms);
	return output_end(job, out);
}

bool output_run(const char *const *argv, struct bytes *out)
{
	struct output_job job = { .pid = 0 };
	if (!output_programs_are_late())
		output_begin(&job, argv);
	return output_finish(&job, out);
}

bool output_run_merged(const char *const *argv, struct bytes *out)
{
	struct output_job job = { .pid = 0 };
	if (!output_programs_are_late())
		output_start(&job, argv, true);
	return output_finish(&job, out);
}

bool output_read_tail(const char *path, size_t most, struct bytes *out)
{
	struct stat info;
	bytes_append(out, "", 0);
	/* Opening a device can arm a watchdog, and reading a pipe takes data from its reader. */
	if (stat(path, &info) == 0 && !S_ISREG(info.st_mode)) {
		errno = EINVAL;
		return false;
	}
	int fd = open(path, O_RDONLY | O_CLOEXEC | O_NONBLOCK);
	if (fd == -1)
		return false;
	/* Files in /proc have no size. */
	if (fstat(fd, &info) == 0 && S_ISREG(info.st_mode) && (size_t)info.st_size > most)
		lseek(fd, -(off_t)most, SEEK_END);
	output_copy(fd, 0, out);
	close(fd);
	return true;
}

char *output_run_text(struct arena *arena, const char *const *argv)
{
	struct bytes text = { 0 };
	output_run(argv, &text);
	return arena_take(arena, &text);
}

char *output_read_text(struct arena *arena, const char *path)
{
	struct bytes text = { 0 };
	output_read_tail(path, OUTPUT_SMALL_FILE, &text);
	return arena_take(arena, &text);
}

const char *output_find_value(struct arena *arena, const char *text, const char *word)
{
	const char *at = strstr(text, word);
	if (at == NULL)
		return NULL;
	at += strlen(word);
	at += strspn(at, " \t");
	return arena_strndup(arena, at, strcspn(at, " \t\n,)\032"));
}

char *output_next_line(char **text)
{
	if (text_is_empty(*text))
		return NULL;
	return strsep(text, "\n");
}

void output_glob(const char *pattern, struct arena *arena, struct vec *out)
{
	glob_t found;
	if (glob(pattern, GLOB_BRACE, NULL, &found) != 0)
		return;
	for (size_t i = 0; i < found.gl_pathc; i++)
		VEC_PUSH(out, const char *, arena_strdup(arena, found.gl_pathv[i]));
	globfree(&found);
}

int output_by_text(const void *a, const void *b)
{
	return strcmp(*(const char *const *)a, *(const char *const *)b);
}

struct names output_give_names(struct vec *list, struct arena *arena)
{
	const size_t count = list->count;
	return (struct names){ vec_give(list, sizeof(const char *), arena), count };
}
