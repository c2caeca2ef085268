/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Starts and stops a private ssh-agent, so that a key's passphrase is typed only once. */

#include "base/io/ssh_agent.h"

#include <arpa/inet.h>
#include <errno.h>
#include <fcntl.h>
#include <poll.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/files/private_folder.h"
#include "base/io/child.h"
#include "base/io/wait.h"
#include "base/log.h"
#include "base/text.h"

#define REPLY_MS 2000
#define START_MS 5000

/* From the agent protocol (draft-miller-ssh-agent). */
#define REQUEST_IDENTITIES 11
#define IDENTITIES_ANSWER  12
#define REMOVE_IDENTITY    18
#define HEADER_SIZE        5 /* the length and the type */

#define REPLY_SIZE 65536

/* ssh-agent runs this once it listens, and exits by itself if this is killed. It is often setgid,
 * which clears PR_SET_PDEATHSIG. */
static const char watch_script[] = "echo; read -r line; kill $SSH_AGENT_PID";

static struct folder *dir;
static pid_t watcher; /* 0: this process has started no agent */
static int watcher_input = -1;
static int key_count = -1; /* -1: not counted yet */

static bool ssh_agent_await(int fd, int limit_ms)
{
	struct pollfd input = { .fd = fd, .events = POLLIN };
	return TEMP_FAILURE_RETRY(poll(&input, 1, limit_ms)) == 1;
}

/* Returns the length of the reply, 0 if there is none, or -1 if no agent listens there. */
static ssize_t ssh_agent_call(const char *path, unsigned char type, const void *body, size_t len,
			      unsigned char reply[static REPLY_SIZE])
{
	const unsigned char header[HEADER_SIZE] = { 0, 0, (unsigned char)((len + 1) >> 8),
						    (unsigned char)(len + 1), type };
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	if (text_is_empty(path) || strlen(path) >= sizeof(address.sun_path))
		return -1;
	memcpy(address.sun_path, path, strlen(path));
	int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
	if (fd == -1 || connect(fd, (const struct sockaddr *)&address, sizeof(address)) == -1) {
		close_fd(&fd);
		return -1;
	}
	ssize_t reply_len = 0;
	if (send(fd, header, sizeof(header), MSG_NOSIGNAL) > 0 &&
	    send(fd, body, len, MSG_NOSIGNAL) != -1 && ssh_agent_await(fd, REPLY_MS))
		reply_len = recv(fd, reply, REPLY_SIZE, 0);
	close_fd(&fd);
	return MAX(reply_len, 0);
}

static size_t ssh_agent_read_number(const unsigned char *at)
{
	uint32_t number;
	memcpy(&number, at, sizeof(number));
	return ntohl(number);
}

/* -1 if no agent listens there. One that does not tell is taken to have a key. */
static int ssh_agent_count(const char *path)
{
	unsigned char reply[REPLY_SIZE];
	const ssize_t len = ssh_agent_call(path, REQUEST_IDENTITIES, "", 0, reply);
	if (len == -1)
		return -1;
	if (len < HEADER_SIZE + 4 || reply[4] != IDENTITIES_ANSWER)
		return 1;
	return reply[7] << 8 | reply[8];
}

/* The list is a count, and then a key and a comment for each. Each of those begins with its length,
 * and so does the name of the type with which a key begins. */
static void ssh_agent_remove_security_keys(const char *path)
{
	unsigned char list[REPLY_SIZE];
	unsigned char reply[REPLY_SIZE];
	const ssize_t len = ssh_agent_call(path, REQUEST_IDENTITIES, "", 0, list);
	for (int64_t at = HEADER_SIZE + 4; at + 8 + 3 <= len;) {
		const int64_t size = 4 + (int64_t)ssh_agent_read_number(list + at);
		if (at + size + 4 > len)
			break;
		if (memcmp(list + at + 8, "sk-", 3) == 0)
			ssh_agent_call(path, REMOVE_IDENTITY, list + at, (size_t)size, reply);
		at += size + 4 + (int64_t)ssh_agent_read_number(list + at + size);
	}
}

static void ssh_agent_stop(void)
{
	close_fd(&watcher_input);
	if (watcher != 0)
		TEMP_FAILURE_RETRY(waitpid(watcher, NULL, 0));
	watcher = 0;
	folder_free(dir);
	dir = NULL;
}

static bool ssh_agent_spawn(const char *path, struct error *err)
{
	const char *const argv[] = { "ssh-agent", "-a", path, "sh", "-c", watch_script, NULL };
	int input[2] = { -1, -1 };
	int output[2] = { -1, -1 };
	char first = '\0';
	error_set(err, "ssh-agent did not start");
	const bool has_started = pipe2(input, O_CLOEXEC) == 0 && pipe2(output, O_CLOEXEC) == 0 &&
				 spawn_start(&(struct spawn){ .argv = argv,
							      .has_no_terminal = true,
							      .in = input[0],
							      .out = output[1],
							      .err = output[1] },
					     &watcher, err);
	watcher_input = input[1];
	close_fd(&input[0]);
	close_fd(&output[1]);
	if (has_started && ssh_agent_await(output[0], START_MS))
		read_some(output[0], &first, 1);
	close_fd(&output[0]);
	return first == '\n';
}

static void ssh_agent_start(void)
{
	static bool is_registered;
	struct error err;
	if (!is_registered)
		atexit(ssh_agent_stop);
	is_registered = true;
	dir = folder_new(&err);
	char *path = dir == NULL ? NULL : folder_file(dir, "agent");
	if (path != NULL && ssh_agent_spawn(path, &err))
		setenv(CHILD_AGENT_VARIABLE, path, 1);
	else
		log_info("ssh will ask for each host: %s", err.text);
	free(path);
}

void ssh_agent_provide(const struct ssh_settings *settings)
{
	if (settings->skips_agent || ssh_agent_count(getenv(CHILD_AGENT_VARIABLE)) >= 0)
		return;
	ssh_agent_stop();
	unsetenv(CHILD_AGENT_VARIABLE);
	key_count = 0;
	const int own_count = ssh_agent_count(getenv("SSH_AUTH_SOCK"));
	if (own_count == -1 || (own_count == 0 && !settings->adds_keys))
		ssh_agent_start();
}

void ssh_agent_note_login(void)
{
	ssh_agent_remove_security_keys(getenv(CHILD_AGENT_VARIABLE));
	const int count = ssh_agent_count(getenv(CHILD_AGENT_VARIABLE));
	key_count = MAX(count, 0);
}

int ssh_agent_key_count(void)
{
	if (key_count == -1)
		ssh_agent_note_login(); /* a parent holter's */
	return key_count;
}

const char *ssh_agent_socket(const struct ssh_settings *settings)
{
	return settings->skips_agent ? NULL : getenv(CHILD_AGENT_VARIABLE);
}

const char *ssh_agent_variable(const struct ssh_settings *settings, struct arena *arena)
{
	const char *path = ssh_agent_socket(settings);
	return path == NULL || !settings->lends_agent
		       ? NULL
		       : arena_printf(arena, "SSH_AUTH_SOCK=%s", path);
}
