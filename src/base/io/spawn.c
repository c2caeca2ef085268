/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "config.h"

#include "base/io/child.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <spawn.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/stat.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/confine.h"
#include "base/hidden_args.h"
#include "base/io/password_loan.h"
#include "base/mem.h"
#include "base/program.h"
#include "base/same.h"
#include "base/text.h"

#define NICEST 19

static const char *const forced[] = { "LC_ALL=C.UTF-8", "TZ=UTC" };

/* 0 where a file is a program that we may start, or an errno. */
static int is_program(const char *path)
{
	struct stat st;
	if (stat(path, &st) == -1)
		return errno;
	if (!S_ISREG(st.st_mode))
		return EACCES;
	return access(path, X_OK) == 0 ? 0 : errno;
}

/* Our own search tells "not found" from "not permitted", which execvp's error mixes up as soon as one
 * folder of PATH cannot be searched. An empty entry would mean the current folder and is passed over.
 * NULL with ENOENT, or what kept us from starting the one that is there. */
static const char *find_program(const char *name, struct arena *arena, int *error)
{
	if (strchr(name, '/') != NULL) {
		*error = is_program(name);
		return *error == 0 ? name : NULL;
	}
	const char *path = getenv("PATH");
	if (path == NULL)
		path = "/usr/bin:/bin";
	*error = ENOENT;
	while (*path != '\0') {
		int len = (int)strcspn(path, ":");
		const char *candidate = arena_printf(arena, "%.*s/%s", len, path, name);
		struct stat st;
		if (len > 0 && stat(candidate, &st) == 0 && S_ISREG(st.st_mode)) {
			*error = is_program(candidate);
			if (*error == 0)
				return candidate;
		}
		path += len;
		path += *path == ':';
	}
	return NULL;
}

static bool same_name(const char *a, const char *b)
{
	size_t len = strcspn(a, "=");
	return len == strcspn(b, "=") && memcmp(a, b, len) == 0;
}

/* Adds "NAME=VALUE", in the place of an earlier one. Returns the new count. */
static size_t set_variable(char **list, size_t count, char *variable)
{
	size_t i = 0;
	while (i < count && !same_name(list[i], variable))
		i++;
	list[i] = variable;
	return i < count ? count : count + 1;
}

static char **make_environment(const struct spawn *spawn, struct arena *arena)
{
	const char *const *env = spawn->env;
	const bool is_holter = same_text(spawn->argv[0], program_self());
	size_t most = ARRAY_SIZE(forced) + 1;
	for (size_t i = 0; environ[i] != NULL; i++)
		most++;
	for (size_t i = 0; env != NULL && env[i] != NULL; i++)
		most++;

	char **list = arena_array(arena, most, sizeof(*list));
	size_t count = 0;
	for (size_t i = 0; environ[i] != NULL; i++) {
		if (!is_holter && same_name(environ[i], CHILD_AGENT_VARIABLE "="))
			continue;
		/* This one would have a say even where LC_ALL is C.UTF-8. */
		if (!same_name(environ[i], "LANGUAGE="))
			list[count++] = environ[i];
	}
	for (size_t i = 0; i < ARRAY_SIZE(forced); i++)
		count = set_variable(list, count, arena_strdup(arena, forced[i]));
	for (size_t i = 0; env != NULL && env[i] != NULL; i++)
		count = set_variable(list, count, arena_strdup(arena, env[i]));
	list[count] = NULL;
	return list;
}

static char **copy_words(const char *const *words, struct arena *arena)
{
	size_t count = 0;
	while (words[count] != NULL)
		count++;
	char **copy = arena_array(arena, count + 1, sizeof(*copy));
	for (size_t i = 0; i < count; i++)
		copy[i] = arena_strdup(arena, words[i]);
	return copy;
}

static int set_files(posix_spawn_file_actions_t *files, const struct spawn *spawn)
{
	int rc;
	if (spawn->in == -1)
		rc = posix_spawn_file_actions_addopen(files, STDIN_FILENO, "/dev/null", O_RDONLY,
						      0);
	else
		rc = posix_spawn_file_actions_adddup2(files, spawn->in, STDIN_FILENO);
	if (rc == 0)
		rc = posix_spawn_file_actions_adddup2(files, spawn->out, STDOUT_FILENO);
	if (rc == 0)
		rc = posix_spawn_file_actions_adddup2(files, spawn->err, STDERR_FILENO);
	const bool has_loan = spawn->loan > 0;
	if (rc == 0 && has_loan)
		rc = posix_spawn_file_actions_adddup2(files, spawn->loan, PASSWORD_LOAN_FD);
#ifdef HAVE_POSIX_SPAWN_FILE_ACTIONS_ADDCLOSEFROM_NP
	/* Ours have close-on-exec; this is for what libraries opened, or whoever started us. */
	if (rc == 0)
		rc = posix_spawn_file_actions_addclosefrom_np(
			files, (has_loan ? PASSWORD_LOAN_FD : STDERR_FILENO) + 1);
#endif
	return rc;
}

static int set_attributes(posix_spawnattr_t *attributes, const struct spawn *spawn)
{
	sigset_t all;
	sigset_t none;
	sigfillset(&all);
	if (spawn->outlives)
		sigdelset(&all, SIGPIPE);
	sigemptyset(&none);
	const int group = spawn->has_no_terminal ? POSIX_SPAWN_SETSID : POSIX_SPAWN_SETPGROUP;
	int rc = posix_spawnattr_setflags(
		attributes, (short)(group | POSIX_SPAWN_SETSIGDEF | POSIX_SPAWN_SETSIGMASK));
	if (rc == 0)
		rc = posix_spawnattr_setpgroup(attributes, 0);
	if (rc == 0)
		rc = posix_spawnattr_setsigdefault(attributes, &all);
	if (rc == 0)
		rc = posix_spawnattr_setsigmask(attributes, &none);
	return rc;
}

/* posix_spawn has no attribute for this. It returns when the program has been executed, so at most
 * its first instructions run at our own level; the whole group is named in case it forked in them. */
static void set_nice(pid_t pid, int nice)
{
	if (nice == 0)
		return;
	errno = 0;
	int own = getpriority(PRIO_PROCESS, 0);
	if (own == -1 && errno != 0)
		return;
	setpriority(PRIO_PGRP, (id_t)pid, own + nice < NICEST ? own + nice : NICEST);
}

/* One line of a haproxy.cfg can ask for gigabytes, and this host may be a cluster node. */
#define ISOLATED_MEMORY_MAX ((rlim_t)1 << 30)

static bool spawn_limit_memory(void)
{
	struct rlimit limit;
	if (getrlimit(RLIMIT_AS, &limit) == -1)
		return false;
	if (limit.rlim_cur > ISOLATED_MEMORY_MAX)
		limit.rlim_cur = ISOLATED_MEMORY_MAX;
	limit.rlim_max = limit.rlim_cur;
	return setrlimit(RLIMIT_AS, &limit) == 0;
}

/* As posix_spawn(), which cannot install a seccomp filter. */
static int spawn_isolated(pid_t *pid, const char *path, int out, char **argv, char **env,
			  struct arena *arena)
{
	sigset_t none;
	*pid = fork();
	if (*pid == -1)
		return errno;
	/* In both processes, so that the group exists whichever runs first. */
	setpgid(*pid, *pid);
	if (*pid != 0)
		return 0;
	/* The parent's handlers would end its other children. */
	for (int number = 1; number < SIGRTMIN; number++)
		signal(number, SIG_DFL);
	sigemptyset(&none);
	sigprocmask(SIG_SETMASK, &none, NULL);
	const char *copy = hidden_args_copy_program(path, arena);
	argv[0] = arena_strdup(arena, HIDDEN_ARGS_CHECK_NAME);
	if (dup2(out, STDOUT_FILENO) != -1 && dup2(out, STDERR_FILENO) != -1 && confine_isolate() &&
	    spawn_limit_memory()) {
		execve(copy, argv, env);
		execve(path, argv, env);
	}
	_exit(127);
}

bool spawn_start(const struct spawn *spawn, pid_t *pid, struct error *err)
{
	struct arena *arena = arena_new();
	char name[128];
	text_clean(spawn->argv[0], name, sizeof(name));

	posix_spawn_file_actions_t files;
	posix_spawnattr_t attributes;
	int rc = posix_spawn_file_actions_init(&files);
	if (rc == 0)
		rc = posix_spawnattr_init(&attributes);
	if (rc == 0)
		rc = set_files(&files, spawn);
	if (rc == 0)
		rc = set_attributes(&attributes, spawn);
	if (rc != 0)
		die("cannot prepare to start %s: %s", name, strerror(rc));

	const char *path = find_program(spawn->argv[0], arena, &rc);
	char **argv = copy_words(hidden_args_wrap(spawn->argv, arena), arena);
	char **env = make_environment(spawn, arena);
	if (path != NULL && spawn->isolated)
		rc = spawn_isolated(pid, path, spawn->out, argv, env, arena);
	else if (path != NULL)
		rc = posix_spawn(pid, path, &files, &attributes, argv, env);
	if (rc == 0)
		set_nice(*pid, spawn->nice);
	else if (rc == ENOENT || rc == ENOTDIR)
		error_set(err, "%s: not found", name);
	else
		error_set(err, "%s: cannot be started: %s", name, strerror(rc));
	posix_spawnattr_destroy(&attributes);
	posix_spawn_file_actions_destroy(&files);
	arena_free(arena);
	errno = rc;
	return rc == 0;
}
