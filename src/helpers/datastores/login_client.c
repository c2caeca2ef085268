/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lets a database's own client program authenticate a connection that holter then uses. */

#include "helpers/datastores/login_client.h"

#include <errno.h>
#include <poll.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/confine.h"
#include "base/text.h"
#include "helpers/datastores/unprivileged.h"
#include "helpers/proc/child.h"
#include "helpers/proc/deadline.h"
#include "helpers/proc/host_path.h"
#include "helpers/proc/output_read.h"

#define START_LIMIT_MS 5000

struct login_launch {
	const struct login_program *program;
	struct arena *arena;
	const char *root; /* a container's, or "" */
	const char *directory; /* the client's working directory */
};

static bool login_client_is_trusted(const struct login_launch *launch, const char *path)
{
	struct stat info;
	const int fd = host_path_open(launch->root, path, launch->arena);
	if (fd == -1)
		return false;
	const bool ok = fstat(fd, &info) == 0 && S_ISREG(info.st_mode) && info.st_uid == 0 &&
			(info.st_mode & (S_IWOTH | S_IXOTH)) == S_IXOTH;
	close(fd);
	return ok;
}

/* Its path within the root, or NULL. */
static const char *login_client_find(const struct login_launch *launch)
{
	struct arena *arena = launch->arena;
	char *rest = arena_printf(arena, "%s:%s:/usr/local/bin:/usr/bin",
				  launch->program->directories, text_or(getenv("PATH"), ""));
	for (const char *directory; (directory = strsep(&rest, ":")) != NULL;) {
		struct vec matches = { 0 };
		if (directory[0] != '/')
			continue;
		output_glob(arena_printf(arena, "%s%s/%s", launch->root, directory,
					 launch->program->names),
			    arena, &matches);
		const struct names found = output_give_names(&matches, arena);
		for (size_t i = 0; i < found.count; i++) {
			const char *path = found.items[i] + strlen(launch->root);
			if (login_client_is_trusted(launch, path))
				return path;
		}
	}
	return NULL;
}

static void login_client_exec(const struct login_launch *launch, int streams)
{
	/* execve(2) changes no string, despite its types. */
	char *const *arguments;
	char *const *environment;
	memcpy(&arguments, &launch->program->arguments, sizeof(arguments));
	memcpy(&environment, &launch->program->environment, sizeof(environment));
	for (int fd = STDIN_FILENO; fd <= STDERR_FILENO; fd++) {
		if (dup2(streams, fd) == -1)
			return;
	}
	if (chdir(launch->directory) == -1)
		return;
	if (launch->root[0] != '\0' && (chroot(launch->root) == -1 || !confine_self()))
		return;
	/* The kernel names the process after the link. */
	if (unprivileged_become_client())
		execve("./" LOGIN_CLIENT_NAME, arguments, environment);
}

/* These return 0 or an error number. */
static int login_client_accept(struct login_client *client, const struct login_launch *launch,
			       int listener)
{
	int streams;
	const pid_t pid = child_fork(CHILD_STREAM, &streams);
	if (pid == -1)
		return ENOEXEC;
	if (pid == 0) {
		login_client_exec(launch, streams);
		_exit(EXIT_FAILURE);
	}
	client->pid = pid;
	struct pollfd events[] = { { .fd = listener, .events = POLLIN }, { .fd = streams } };
	const bool is_late =
		poll(events, ARRAY_SIZE(events), (int)deadline_scale_ms(START_LIMIT_MS)) == 0;
	client->streams.fd = streams;
	client->link.fd = accept4(listener, NULL, NULL, SOCK_NONBLOCK | SOCK_CLOEXEC);
	if (link_is_open(&client->link))
		return 0;
	login_client_stop(client);
	return is_late ? ETIMEDOUT : ENOEXEC;
}

static int login_client_listen(struct login_client *client, const struct login_launch *launch,
			       const char *path)
{
	const char *alias = arena_printf(launch->arena, "%s/" LOGIN_CLIENT_NAME, launch->directory);
	struct sockaddr_un at = { .sun_family = AF_UNIX };
	snprintf(at.sun_path, sizeof(at.sun_path), "%s/%s", launch->directory,
		 launch->program->socket);
	const int listener = socket(AF_UNIX, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
	if (listener == -1)
		return ENOEXEC;
	const mode_t mask = umask(0);
	const bool is_ready = mkdir(launch->directory, 0711) == 0 && symlink(path, alias) == 0 &&
			      bind(listener, (const struct sockaddr *)&at, sizeof(at)) == 0 &&
			      listen(listener, 1) == 0;
	umask(mask);
	const int error = is_ready ? login_client_accept(client, launch, listener) : ENOEXEC;
	close(listener);
	unlink(at.sun_path);
	unlink(alias);
	rmdir(launch->directory);
	return error;
}

static int login_client_launch(struct login_client *client, const struct login_program *program,
			       const char *root, struct arena *arena)
{
	struct login_launch launch = { .program = program, .arena = arena, .root = root };
	const char *path = login_client_find(&launch);
	if (path == NULL)
		return ENOEXEC;
	/* A private parent keeps other users out, and a container's client in. */
	const char *parent = mkdtemp(arena_strdup(arena, "/run/holter-login-XXXXXX"));
	if (parent == NULL)
		parent = mkdtemp(arena_strdup(arena, "/tmp/holter-login-XXXXXX"));
	if (parent == NULL)
		return ENOEXEC;
	launch.directory = arena_printf(arena, "%s/client", parent);
	const int error = login_client_listen(client, &launch, path);
	rmdir(parent);
	return error;
}

static bool login_client_has_container(const struct datastore_target *target)
{
	struct stat ours;
	struct stat theirs;
	return stat("/", &ours) == 0 && stat(target->root, &theirs) == 0 &&
	       (ours.st_dev != theirs.st_dev || ours.st_ino != theirs.st_ino);
}

bool login_client_start(struct login_client *client, const struct login_program *program,
			const struct datastore_target *target, struct arena *arena)
{
	int error = ENOEXEC;
	*client = (struct login_client){ .link.fd = -1, .streams.fd = -1 };
	if (program->can_use_container && login_client_has_container(target))
		error = login_client_launch(client, program, target->root, arena);
	if (error == ENOEXEC)
		error = login_client_launch(client, program, "", arena);
	errno = error;
	return error == 0;
}

char *login_client_take_line(struct login_client *client, struct datastore_link *server,
			     struct arena *arena)
{
	if (!link_bridge(server, &client->link, &client->streams))
		return NULL;
	return link_take_line(&client->streams, arena);
}

void login_client_finish(struct login_client *client, struct datastore_link *server,
			 struct arena *arena)
{
	shutdown(client->streams.fd, SHUT_WR);
	while (login_client_take_line(client, server, arena) != NULL)
		continue;
}

void login_client_stop(struct login_client *client)
{
	if (client->pid > 0) {
		kill(client->pid, SIGKILL);
		waitpid(client->pid, NULL, 0);
	}
	client->pid = 0;
	link_close(&client->link);
	link_close(&client->streams);
}
