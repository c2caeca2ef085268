/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Forks a sandboxed copy of a daemon to validate its configuration. */

#include "helpers/daemon_check.h"

#include <string.h>
#include <sys/mman.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/confine.h"
#include "base/hidden_args.h"
#include "base/program.h"
#include "helpers/proc/child.h"

#define OUTPUT_MAX ((size_t)4 << 20)
#define DEADLINE_S 10
#define FILE_FD    499 /* of DAEMON_CHECK_FILE */

pid_t daemon_check_fork(int *fd)
{
	const pid_t child = child_fork(CHILD_PIPE, fd);
	if (child == 0 && (dup2(*fd, STDOUT_FILENO) == -1 || dup2(*fd, STDERR_FILENO) == -1))
		_exit(127);
	return child;
}

void daemon_check_make_file(const char *text)
{
	const size_t len = strlen(text);
	const int fd = memfd_create("holter", MFD_CLOEXEC);
	if (fd == -1 || write(fd, text, len) != (ssize_t)len || dup2(fd, FILE_FD) == -1)
		_exit(127);
}

void daemon_check_exec(const char *name, char **argv, bool may_show_name, struct arena *arena)
{
	const char *program = program_find(name, arena);
	if (program == NULL)
		_exit(127);
	const char *copy = hidden_args_copy_program(program, arena);
	alarm(DEADLINE_S);
	if (confine_check()) {
		if (copy != program)
			execv(copy, argv);
		if (may_show_name)
			execv(program, argv);
	}
	_exit(127);
}

int daemon_check_wait(pid_t child, int fd, struct arena *arena, const char **output)
{
	struct bytes text = { 0 };
	char piece[4096];
	int status;
	for (ssize_t len; (len = read(fd, piece, sizeof(piece))) > 0;) {
		if (text.len < OUTPUT_MAX)
			bytes_append(&text, piece, (size_t)len);
	}
	close(fd);
	*output = arena_take(arena, &text);
	return waitpid(child, &status, 0) == child && WIFEXITED(status) ? WEXITSTATUS(status) : -1;
}
