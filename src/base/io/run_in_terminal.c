/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs another holter in the foreground of this terminal, and waits for it to exit. */

#include "base/io/run_in_terminal.h"

#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/argv.h"
#include "base/attr.h"
#include "base/io/password_loan.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/workdir.h"

#define WORDS_SIZE 512

struct lent {
	qb_loop_t *loop;
	pid_t pid;
	int words_fd; /* its standard error, which ends with it */
	char words[WORDS_SIZE];
	size_t words_len;
	void (*ended)(void *user, int status, const char *words);
	void *user;
};

static int run_in_terminal_wait(const struct lent *lent)
{
	int status;
	while (waitpid(lent->pid, &status, 0) == -1) {
		if (errno != EINTR)
			return EXIT_FAILURE;
	}
	return WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
}

static int32_t run_in_terminal_on_words(int32_t fd, UNUSED int32_t revents, void *data)
{
	struct lent *lent = data;
	char piece[256];
	ssize_t n = read(fd, piece, sizeof(piece));
	if (n > 0 || (n == -1 && (errno == EAGAIN || errno == EINTR))) {
		size_t room = WORDS_SIZE - 1 - lent->words_len;
		size_t take = n <= 0 ? 0 : MIN((size_t)n, room);
		memcpy(lent->words + lent->words_len, piece, take);
		lent->words_len += take;
		return 0;
	}
	qb_loop_poll_del(lent->loop, fd);
	close(fd);
	const struct lent over = *lent;
	free(lent);
	over.ended(over.user, run_in_terminal_wait(&over), over.words);
	return 0;
}

/* Starts the program in our process group, which is the one that has the terminal. */
static int run_in_terminal_start(char *const *argv, int words_fd, int loan, pid_t *pid)
{
	posix_spawn_file_actions_t files;
	posix_spawnattr_t attributes;
	sigset_t all;
	sigset_t none;
	const char *self = program_running_file();
	sigfillset(&all);
	sigemptyset(&none);
	int rc = posix_spawn_file_actions_init(&files);
	if (rc != 0)
		return rc;
	rc = posix_spawnattr_init(&attributes);
	if (rc == 0) {
		rc = posix_spawn_file_actions_adddup2(&files, words_fd, STDERR_FILENO);
		if (rc == 0 && loan != -1)
			rc = posix_spawn_file_actions_adddup2(&files, loan, PASSWORD_LOAN_FD);
		if (rc == 0)
			rc = posix_spawnattr_setflags(&attributes, POSIX_SPAWN_SETSIGDEF |
									   POSIX_SPAWN_SETSIGMASK);
		if (rc == 0)
			rc = posix_spawnattr_setsigdefault(&attributes, &all);
		if (rc == 0)
			rc = posix_spawnattr_setsigmask(&attributes, &none);
		workdir_visit();
		if (rc == 0)
			rc = posix_spawn(pid, self, &files, &attributes, argv, environ);
		workdir_end_visit();
		posix_spawnattr_destroy(&attributes);
	}
	posix_spawn_file_actions_destroy(&files);
	return rc;
}

struct lent *run_in_terminal_begin(qb_loop_t *loop, const char *const *argv,
				   const char *const *logins,
				   void (*ended)(void *user, int status, const char *words),
				   void *user, struct error *err)
{
	int fds[2];
	if (pipe2(fds, O_CLOEXEC) == -1)
		return error_null(err, "cannot create a pipe: %s", strerror(errno));
	struct lent *lent = xcalloc(1, sizeof(*lent));
	*lent = (struct lent){ .loop = loop, .words_fd = fds[0], .ended = ended, .user = user };
	struct arena *arena = arena_new();
	const size_t count = argv_count(argv);
	char **words = arena_array(arena, count + 1, sizeof(*words));
	for (size_t i = 0; i < count; i++)
		words[i] = arena_strdup(arena, argv[i]);
	const int loan = password_loan_open(logins);
	int rc = run_in_terminal_start(words, fds[1], loan, &lent->pid);
	if (loan != -1)
		close(loan);
	arena_free(arena);
	close(fds[1]);
	if (rc != 0) {
		error_set(err, "%s cannot be started: %s", argv[0], strerror(rc));
		close(fds[0]);
		free(lent);
		return NULL;
	}
	qb_loop_poll_add(loop, QB_LOOP_HIGH, fds[0], POLLIN, lent, run_in_terminal_on_words);
	return lent;
}

void run_in_terminal_cancel(struct lent *lent)
{
	if (lent == NULL)
		return;
	qb_loop_poll_del(lent->loop, lent->words_fd);
	close(lent->words_fd);
	kill(lent->pid, SIGTERM);
	kill(lent->pid, SIGCONT);
	run_in_terminal_wait(lent);
	free(lent);
}
