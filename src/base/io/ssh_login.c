/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs ssh in the foreground if a login needs a password, a passphrase or a host key confirmation. */

#include "base/io/ssh_login.h"

#include <errno.h>
#include <fcntl.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/wait.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/files/private_folder.h"
#include "base/io/child.h"
#include "base/io/host_access.h"
#include "base/io/ssh_agent.h"
#include "base/io/ssh_dialog.h"
#include "base/io/tty_prompt.h"
#include "base/io/wait.h"
#include "base/mem.h"

/* Of what a login shell prints. */
#define GREETING_MAX 65536

struct master {
	struct master *next;
	char *host;
	char *control;
	pid_t pid; /* also its process group; 0: it is not running */
	int input; /* it exits when this is closed, however holter ends */
	bool has_terminal;
	struct ssh_dialog dialog; /* during the login */
};

static struct master *masters;
static struct folder *sockets;

/* Returns the status of waitpid(). */
static int ssh_login_stop(struct master *master)
{
	int status = 0;
	close_fd(&master->input);
	if (master->pid != 0) {
		kill(-master->pid, SIGKILL);
		TEMP_FAILURE_RETRY(waitpid(master->pid, &status, 0));
	}
	master->pid = 0;
	return status;
}

static void ssh_login_stop_all(void)
{
	for (struct master *each = masters; each != NULL; each = each->next)
		ssh_login_stop(each);
	folder_free(sockets);
}

static struct master *ssh_login_get_master(const char *host)
{
	for (struct master *each = masters; each != NULL; each = each->next) {
		if (strcmp(each->host, host) == 0)
			return each;
	}
	if (masters == NULL)
		atexit(ssh_login_stop_all);
	struct master *master = xcalloc(1, sizeof(*master));
	*master = (struct master){ .next = masters, .host = xstrdup(host), .input = -1 };
	masters = master;
	return master;
}

/* Shows and keeps what ssh has printed, such as the instructions for a one-time code. */
static void ssh_login_relay_errors(struct pollfd *errors, struct outcome *end)
{
	char piece[OUTCOME_STDERR_SIZE / 2];
	const ssize_t len = read_some(errors->fd, piece, sizeof(piece) - 1);
	if (len <= 0) {
		errors->fd = -1;
		return;
	}
	piece[len] = '\0';
	tty_prompt_clean(piece, (size_t)len);
	tty_prompt_print("%s", piece);
	/* The reason comes last, after a banner of any length. */
	size_t used = strlen(end->stderr_text);
	if (used + (size_t)len >= sizeof(end->stderr_text))
		used = 0;
	memcpy(end->stderr_text + used, piece, (size_t)len + 1);
}

/* Whether the host has printed the mark and the empty frame. */
static bool ssh_login_await(struct io *io, struct master *master, int output, int errors,
			    struct outcome *end)
{
	struct ssh_dialog *dialog = &master->dialog;
	struct pollfd fds[] = { { .fd = output, .events = POLLIN },
				{ .fd = errors, .events = POLLIN },
				{ .fd = dialog->has_user ? dialog->listener : -1,
				  .events = POLLIN } };
	struct bytes greeting = { 0 };
	bool is_up = false;
	while (!is_up && greeting.len < GREETING_MAX && tty_prompt_wait(io, fds, ARRAY_SIZE(fds))) {
		if (fds[1].revents != 0) {
			ssh_login_relay_errors(&fds[1], end);
			continue;
		}
		if (fds[2].revents != 0) {
			if (!ssh_dialog_answer(dialog, io, master->pid)) {
				end->stderr_text[0] = '\0';
				break;
			}
			if (master->has_terminal)
				tty_prompt_hand_over(master->pid);
			continue;
		}
		const ssize_t len = read_some(output, io->chunk, IO_CHUNK);
		if (len <= 0)
			break;
		bytes_append(&greeting, io->chunk, (size_t)len);
		const char *mark = memmem(greeting.data, greeting.len, ssh_mark, strlen(ssh_mark));
		is_up = mark != NULL && strstr(mark, "\n0\n") != NULL;
	}
	bytes_done(&greeting);
	return is_up;
}

static bool ssh_login_run(struct io *io, struct master *master, const char *const *argv,
			  const char *const *env, struct outcome *end)
{
	int input[2] = { -1, -1 };
	int output[2] = { -1, -1 };
	int errors[2] = { -1, -1 };
	struct error err;
	end->unstarted = pipe2(input, O_CLOEXEC) == -1 || pipe2(output, O_CLOEXEC) == -1 ||
			 pipe2(errors, O_CLOEXEC) == -1 ||
			 !spawn_start(&(struct spawn){ .argv = argv,
						       .env = env,
						       .has_no_terminal = !master->has_terminal,
						       .in = input[0],
						       .out = output[1],
						       .err = errors[1] },
				      &master->pid, &err);
	master->input = input[1];
	close_fd(&input[0]);
	close_fd(&output[1]);
	close_fd(&errors[1]);
	if (!end->unstarted && master->has_terminal)
		tty_prompt_hand_over(master->pid);
	const bool is_up =
		!end->unstarted && ssh_login_await(io, master, output[0], errors[0], end);
	close_fd(&output[0]);
	close_fd(&errors[0]);
	return is_up;
}

const char *ssh_login_ask(struct io *io, enum ssh_mode mode, const char *host,
			  const struct ssh_settings *settings, struct outcome *end)
{
	static unsigned count;
	struct error err;
	struct master *master = ssh_login_get_master(host);
	*end = (struct outcome){ .exit_status = -1 };
	ssh_login_stop(master);
	if (!private_folder_renew(&sockets, &err))
		return NULL;
	struct arena *arena = arena_new();
	free(master->control);
	master->control = folder_file(sockets, arena_printf(arena, "%u", ++count));

	tty_prompt_begin(true);
	ssh_agent_provide(settings);
	const char *const *argv = ssh_master_argv(mode, SSH_ASKS_USER, host, master->control,
						  ssh_agent_socket(settings), arena);
	struct ssh_dialog *dialog = &master->dialog;
	const char *const plain[] = { ssh_agent_variable(settings, arena), NULL };
	const char *const *env = plain;
	dialog->has_user =
		ssh_dialog_open(dialog, host_access_of(host), settings, master->control, arena);
	if (dialog->has_user)
		env = ssh_dialog_environment(dialog, mode, NULL, plain[0], arena);
	/* Before OpenSSH 8.4, ssh uses askpass only without a terminal, which a proxy may need. */
	master->has_terminal = !dialog->has_user || mode != SSH_MODE_OLD || settings->has_proxy;
	tty_prompt_print("[holter] logging in to %s\n", host);
	const bool is_up = ssh_login_run(io, master, argv, env, end);
	ssh_agent_note_login();
	const int status = is_up ? 0 : ssh_login_stop(master);
	ssh_dialog_end(dialog, is_up ? NULL : end->stderr_text, false);
	if (WIFSIGNALED(status) && WTERMSIG(status) == SIGINT)
		tty_prompt_interrupt();
	tty_prompt_end();
	arena_free(arena);
	return is_up ? master->control : NULL;
}
