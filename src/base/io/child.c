/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "base/io/child.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/epoll.h>
#include <sys/ioctl.h>
#include <sys/param.h>
#include <sys/queue.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/io/wait.h"
#include "base/mem.h"
#include "base/text.h"
#include "base/workdir.h"

/* From SIGTERM to SIGKILL. */
#define KILL_AFTER_MS 1000

/* How long output is waited for that somebody else holds open after the child's exit. */
#define HELD_OUTPUT_MS 250

/* How long a STREAM has to exit after it closed its output. */
#define EXIT_AFTER_OUTPUT_MS 1000

/* How soon, and how often, a child that has closed its output is looked for. */
#define LOOK_AGAIN_MS 50

#define STATUS_LOST (-1)

struct child {
	struct io *io;
	struct child *prev;
	struct child *next;
	LIST_ENTRY(child) entry; /* in all_children */
	const struct child_calls *calls;
	void *owner; /* NULL once it is released */
	pid_t pid; /* of its process group too */
	int status; /* of waitpid(), once it has exited; STATUS_LOST where somebody else took it */
	bool exited;
	bool noticed; /* what the exit means has been dealt with */
	bool stream;
	bool ends_with_output;
	bool keeps_last_errors;
	bool answered;
	bool told_all; /* and has ended, as far as anybody cares */
	bool acts;
	bool outlives;
	bool ends_group;
	bool killed; /* by SIGKILL */
	int in; /* -1: none */
	struct bytes queued; /* for `in` */
	struct watch sending; /* `in` while anything is queued, else .fd is -1 */
	struct watch feed; /* its standard input while it is written, else .fd is -1 */
	const char *left; /* what is yet to be written */
	size_t left_len;
	struct watch out; /* .fd is -1 once it is at its end */
	struct watch err;
	struct timer timer;
	char text[OUTCOME_STDERR_SIZE];
	size_t text_len;
};

/* The children of every io, for a signal handler. */
static LIST_HEAD(, child) all_children;

static void child_free(struct child *child)
{
	struct io *io = child->io;
	timer_stop(&child->timer);
	LIST_REMOVE(child, entry);
	if (child->prev != NULL)
		child->prev->next = child->next;
	else
		io->children = child->next;
	if (child->next != NULL)
		child->next->prev = child->prev;
	free(child);
}

/* Drops the oldest text, and then the start of the piece, until the rest fits. */
static void child_make_error_room(struct child *child, const char **piece, ssize_t *len)
{
	const size_t most = sizeof(child->text) - 1;
	const size_t taken = MIN((size_t)*len, most);
	const size_t kept = MIN(child->text_len, most - taken);
	memmove(child->text, child->text + child->text_len - kept, kept);
	child->text_len = kept;
	*piece += (size_t)*len - taken;
	*len = (ssize_t)taken;
}

/* Reads one piece of standard error: the first or last 4 KiB are kept, the rest is let through.
 * False at its end. */
static bool read_error_text(struct child *child)
{
	ssize_t n = read_some(child->err.fd, child->io->chunk, IO_CHUNK);
	if (n == -1 && errno == EAGAIN)
		return true;
	if (n <= 0)
		return false;
	const char *piece = child->io->chunk;
	if (child->keeps_last_errors)
		child_make_error_room(child, &piece, &n);
	size_t room = sizeof(child->text) - 1 - child->text_len;
	size_t take = (size_t)n < room ? (size_t)n : room;
	for (size_t i = 0; i < take; i++) {
		char c = piece[i];
		child->text[child->text_len++] = c != '\0' ? c : ' ';
	}
	if (take < (size_t)n)
		text_trim_partial(child->text);
	return true;
}

static void error_ready(void *user, int fd UNUSED, uint32_t events UNUSED)
{
	struct child *child = user;
	if (!read_error_text(child))
		watch_close(child->io, &child->err);
	else if (child->calls->errors != NULL)
		child->calls->errors(child->owner, child->text);
}

/* What lies in a pipe now; nobody's further writing can prolong this. */
static size_t bytes_waiting(int fd)
{
	int n = 0;
	return ioctl(fd, FIONREAD, &n) == 0 && n > 0 ? (size_t)n : 0;
}

static void tell_end(void *user)
{
	struct child *child = user;
	timer_stop(&child->timer);
	for (size_t n = child->err.fd != -1 ? bytes_waiting(child->err.fd) : 0; n > 0;
	     n = n > IO_CHUNK ? n - IO_CHUNK : 0) {
		if (!read_error_text(child))
			break;
	}
	child->calls->ended(child->owner);
}

static bool collect(struct child *child)
{
	pid_t pid;
	do {
		pid = waitpid(child->pid, &child->status, WNOHANG);
	} while (pid == -1 && errno == EINTR);
	if (pid == -1)
		child->status = STATUS_LOST;
	return pid != 0;
}

/* libqb tells one loop of signals, and another one beside it hears of no exit: that is looked for. */
static void look_for_exit(void *user)
{
	struct child *child = user;
	child->exited = collect(child);
	if (!child->exited) {
		timer_start(child->io, &child->timer, LOOK_AGAIN_MS, look_for_exit, child);
		return;
	}
	child->noticed = true;
	tell_end(child);
}

static void output_ready(void *user, int fd, uint32_t events UNUSED)
{
	struct child *child = user;
	ssize_t n = read_some(fd, child->io->chunk, IO_CHUNK);
	if (n == -1 && errno == EAGAIN)
		return;
	if (n > 0) {
		child->answered = true;
		child->calls->output(child->owner, child->io->chunk, (size_t)n);
		return;
	}
	watch_close(child->io, &child->out);
	child->told_all = child->ends_with_output && child->answered;
	if (child->exited || child->told_all)
		tell_end(child);
	else if (child->stream)
		timer_start(child->io, &child->timer, EXIT_AFTER_OUTPUT_MS, tell_end, child);
	else
		timer_start(child->io, &child->timer, LOOK_AGAIN_MS, look_for_exit, child);
}

/* The child has exited and somebody it left behind holds its output. */
static void give_up_output(void *user)
{
	struct child *child = user;
	size_t waiting = bytes_waiting(child->out.fd);
	while (waiting > 0) {
		size_t size = waiting < IO_CHUNK ? waiting : IO_CHUNK;
		ssize_t n = read_some(child->out.fd, child->io->chunk, size);
		if (n <= 0)
			break;
		waiting -= (size_t)n;
		if (!child->calls->output(child->owner, child->io->chunk, (size_t)n))
			return;
	}
	tell_end(child);
}

/* A pipe with one end for the child. Both -1 and false with errno where there is none. */
static bool make_pipe(int *ours, int *theirs, bool we_read)
{
	int fds[2];
	*ours = -1;
	*theirs = -1;
	if (pipe2(fds, O_CLOEXEC) == -1)
		return false;
	*ours = fd_above_standard(fds[we_read ? 0 : 1]);
	*theirs = fd_above_standard(fds[we_read ? 1 : 0]);
	if (*ours != -1 && *theirs != -1 && fcntl(*ours, F_SETFL, O_NONBLOCK) != -1)
		return true;
	close_fd(ours);
	close_fd(theirs);
	return false;
}

/* Writes a piece of what it is given. One that reads no further does without the rest. */
static void feed_ready(void *user, int fd, uint32_t events UNUSED)
{
	struct child *child = user;
	size_t most = child->left_len < IO_CHUNK ? child->left_len : IO_CHUNK;
	ssize_t n;
	do {
		n = write(fd, child->left, most);
	} while (n == -1 && errno == EINTR);
	if (n == -1 && errno == EAGAIN)
		return;
	if (n > 0) {
		child->left += n;
		child->left_len -= (size_t)n;
	}
	if (n <= 0 || child->left_len == 0)
		watch_close(child->io, &child->feed);
}

static void watch_child(struct child *child, int out, int err, int feed)
{
	struct io *io = child->io;
	int rc = watch_add(io, &child->out, out, EPOLLIN, output_ready, child);
	if (rc == 0 && feed != -1)
		rc = watch_add(io, &child->feed, feed, EPOLLOUT, feed_ready, child);
	if (rc == 0)
		rc = watch_add(io, &child->err, err, EPOLLIN, error_ready, child);
	if (rc != 0)
		die("cannot watch a pipe: %s", strerror(-rc));
	child->next = io->children;
	if (io->children != NULL)
		io->children->prev = child;
	io->children = child;
}

/* No signal can end holter between the start of a child and its entry in the list. */
static bool child_spawn(struct child *child, const struct spawn *spawn, struct error *err)
{
	sigset_t all;
	sigset_t before;
	sigfillset(&all);
	sigprocmask(SIG_SETMASK, &all, &before);
	const bool started = spawn_start(spawn, &child->pid, err);
	if (started)
		LIST_INSERT_HEAD(&all_children, child, entry);
	sigprocmask(SIG_SETMASK, &before, NULL);
	return started;
}

struct child *child_start(struct io *io, const struct request *request, bool stream,
			  const struct child_calls *calls, void *owner, struct error *err)
{
	struct spawn spawn = { .argv = request->argv,
			       .env = request->env,
			       .nice = request->nice,
			       .outlives = request->outlives,
			       .isolated = request->isolated,
			       .has_no_terminal = request->has_no_terminal,
			       .in = -1,
			       .out = -1,
			       .err = -1,
			       .loan = request->logins == NULL
					       ? -1
					       : request->open_loan(request->logins) };
	struct child *child = xcalloc(1, sizeof(*child));
	bool fed = !stream && request->payload != NULL;
	int out = -1;
	int error_text = -1;
	int feed = -1;
	*child = (struct child){ .io = io,
				 .calls = calls,
				 .owner = owner,
				 .stream = stream,
				 .ends_with_output = request->ends_with_output,
				 .keeps_last_errors = request->keeps_last_errors,
				 .acts = request->effect != EFFECT_READ,
				 .outlives = request->outlives,
				 .ends_group = request->ends_group,
				 .in = -1,
				 .sending = { .fd = -1 },
				 .feed = { .fd = -1 },
				 .left = request->payload,
				 .left_len = request->payload_len,
				 .out = { .fd = -1 },
				 .err = { .fd = -1 } };

	bool started = false;
	if (request->needs_workdir)
		workdir_visit();
	if (!make_pipe(&out, &spawn.out, true) || !make_pipe(&error_text, &spawn.err, true) ||
	    (stream && !make_pipe(&child->in, &spawn.in, false)) ||
	    (fed && !make_pipe(&feed, &spawn.in, false)))
		error_set(err, "cannot create a pipe: %s", strerror(errno));
	else
		started = child_spawn(child, &spawn, err);
	const int error = errno;
	if (request->needs_workdir)
		workdir_end_visit();
	close_fd(&spawn.in);
	close_fd(&spawn.out);
	close_fd(&spawn.err);
	close_fd(&spawn.loan);
	if (started) {
		watch_child(child, out, error_text, feed);
		return child;
	}
	close_fd(&child->in);
	close_fd(&feed);
	close_fd(&out);
	close_fd(&error_text);
	free(child);
	errno = error;
	return NULL;
}

static void child_flush(void *user, int fd, uint32_t events UNUSED)
{
	struct child *child = user;
	const ssize_t count = TEMP_FAILURE_RETRY(write(fd, child->queued.data, child->queued.len));
	if (count == -1 && errno == EAGAIN)
		return;
	if (count > 0 && (size_t)count < child->queued.len) {
		bytes_consume(&child->queued, (size_t)count);
		return;
	}
	bytes_done(&child->queued);
	watch_del(child->io, &child->sending);
}

/* What is queued in one turn of the loop becomes one write, and so one packet. */
void child_send(struct child *child, const char *data, size_t len)
{
	bytes_append(&child->queued, data, len);
	if (child->sending.fd != -1)
		return;
	const int rc =
		watch_add(child->io, &child->sending, child->in, EPOLLOUT, child_flush, child);
	if (rc != 0)
		die("cannot watch a pipe: %s", strerror(-rc));
}

bool child_write(struct child *child, const char *data, size_t len)
{
	if (child->queued.len > 0)
		child_flush(child, child->in, 0);
	return child->queued.len == 0 &&
	       TEMP_FAILURE_RETRY(write(child->in, data, len)) == (ssize_t)len;
}

pid_t child_pid(const struct child *child)
{
	return child->pid;
}

bool child_exited(const struct child *child)
{
	return child->exited;
}

void child_outcome(const struct child *child, struct outcome *outcome)
{
	memcpy(outcome->stderr_text, child->text, sizeof(outcome->stderr_text));
	if (!child->exited || child->status == STATUS_LOST)
		return;
	if (WIFEXITED(child->status))
		outcome->exit_status = WEXITSTATUS(child->status);
	else if (WIFSIGNALED(child->status))
		outcome->signal = WTERMSIG(child->status);
}

static bool group_is_gone(const struct child *child)
{
	return kill(-child->pid, 0) == -1 && errno == ESRCH;
}

/* False if the group is gone. Once we have collected the child, a process with its number is a
 * stranger, and so would its group be; but while the group lives, the number is not given away. */
static bool child_signal_group(const struct child *child, int signal)
{
	const bool is_ours = !child->exited || (kill(child->pid, 0) == -1 && errno == ESRCH);
	return is_ours && kill(-child->pid, signal) == 0;
}

static void kill_group(void *user)
{
	struct child *child = user;
	child->killed = true;
	child_signal_group(child, SIGKILL);
	if (child->exited)
		child_free(child);
}

void child_release(struct child *child)
{
	if (child == NULL)
		return;
	struct io *io = child->io;
	bool left_behind = (child->out.fd != -1 || child->ends_group) && !child->acts;
	child->owner = NULL;
	timer_stop(&child->timer);
	watch_del(io, &child->sending);
	bytes_done(&child->queued);
	close_fd(&child->in);
	watch_close(io, &child->feed);
	watch_close(io, &child->out);
	watch_close(io, &child->err);
	if (child->exited && (!left_behind || group_is_gone(child))) {
		child_free(child);
		return;
	}
	if (child->outlives)
		return;
	/* Who has told all is about to exit by itself. */
	if (!child->told_all) {
		kill(-child->pid, SIGTERM);
		kill(-child->pid, SIGCONT); /* one that is stopped would not get it otherwise */
	}
	timer_start(io, &child->timer, KILL_AFTER_MS, kill_group, child);
}

/* Deals with an exit. The child may be gone afterwards. */
static void notice_exit(struct child *child)
{
	child->noticed = true;
	if (child->owner == NULL) {
		if (child->killed || child->outlives || group_is_gone(child))
			child_free(child); /* else the timer ends the rest of the group */
	} else if (child->out.fd == -1) {
		tell_end(child);
	} else {
		timer_start(child->io, &child->timer, HELD_OUTPUT_MS, give_up_output, child);
	}
}

void children_reap(struct io *io)
{
	for (struct child *child = io->children; child != NULL; child = child->next) {
		if (!child->exited)
			child->exited = collect(child);
	}
	/* An owner's callback may change the list in any way. */
	struct child *child = io->children;
	while (child != NULL) {
		if (child->exited && !child->noticed) {
			notice_exit(child);
			child = io->children;
		} else {
			child = child->next;
		}
	}
}

static void wait_for_all(struct io *io)
{
	static const struct timespec pause = { .tv_nsec = 2000000 };
	int64_t end_ms = clock_mono_ms() + KILL_AFTER_MS;
	for (;;) {
		struct child *next;
		for (struct child *child = io->children; child != NULL; child = next) {
			next = child->next;
			if (child->exited && (child->killed || group_is_gone(child)))
				child_free(child);
		}
		children_reap(io);
		if (io->children == NULL || clock_mono_ms() >= end_ms)
			return;
		nanosleep(&pause, NULL); /* SIGCHLD cuts it short */
	}
}

void children_finish(struct io *io)
{
	struct child *next;
	for (struct child *child = io->children; child != NULL; child = next) {
		next = child->next;
		if ((child->outlives || child->told_all) && child->owner == NULL)
			child_free(child);
	}
	wait_for_all(io);
	for (struct child *child = io->children; child != NULL; child = child->next) {
		child->killed = true;
		child_signal_group(child, SIGKILL);
	}
	wait_for_all(io);
	while (io->children != NULL)
		child_free(
			io->children); /* cannot be killed: hangs in the kernel, or another user's */
}

/* Returns whether any of them still runs. */
static bool child_signal_all(int signal)
{
	struct child *child;
	bool any = false;
	LIST_FOREACH (child, &all_children, entry) {
		child->exited = child->exited || collect(child);
		/* What a finished action has started is meant to stay. */
		if (child->outlives || (child->acts && child->noticed))
			continue;
		any = child_signal_group(child, signal) || any;
	}
	return any;
}

void child_abandon_all(void)
{
	static const struct timespec pause = { .tv_nsec = 2000000 };
	const int64_t end_ms = clock_mono_ms() + KILL_AFTER_MS;
	child_signal_all(SIGTERM);
	child_signal_all(SIGCONT);
	while (child_signal_all(0) && clock_mono_ms() < end_ms)
		nanosleep(&pause, NULL);
	child_signal_all(SIGKILL);
}

size_t children_pending(const struct io *io)
{
	size_t count = 0;
	for (const struct child *child = io->children; child != NULL; child = child->next)
		count += child->owner == NULL;
	return count;
}
