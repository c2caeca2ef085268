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
#include "base/host.h"
#include "base/io/child.h"
#include "base/io/host_access.h"
#include "base/io/ssh_agent.h"
#include "base/io/ssh_dialog.h"
#include "base/io/ssh_key.h"
#include "base/io/tty_prompt.h"
#include "base/io/wait.h"
#include "base/mem.h"
#include "base/text.h"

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
	const ssize_t count = read_some(errors->fd, piece, sizeof(piece) - 1);
	if (count <= 0) {
		errors->fd = -1;
		return;
	}
	/* ssh begins a notice with a carriage return, and the terminal adds its own. */
	size_t len = 0;
	for (ssize_t i = 0; i < count; i++) {
		piece[len] = piece[i];
		len += piece[i] != '\r';
	}
	piece[len] = '\0';
	tty_prompt_clean(piece, len);
	tty_prompt_print("%s", piece);
	/* The reason comes last, after a banner of any length. */
	size_t used = strlen(end->stderr_text);
	if (used + len >= sizeof(end->stderr_text))
		used = 0;
	memcpy(end->stderr_text + used, piece, len + 1);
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
		/* The ssh of a jump host can add a key to the agent, too. */
		ssh_agent_note_login();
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
		is_up = text_contains(mark, "\n0\n");
	}
	bytes_done(&greeting);
	return is_up;
}

/* As pipe2(). ssh prints a notice, as to touch a security key, only to a terminal. The user's own
 * will not do: a host could control it, and the master would go on writing there. */
static bool ssh_login_open_terminal(int ends[2])
{
	const int flags = O_RDWR | O_NOCTTY | O_CLOEXEC;
	char name[64];
	ends[0] = posix_openpt(flags);
	if (unlockpt(ends[0]) == 0 && ptsname_r(ends[0], name, sizeof(name)) == 0)
		ends[1] = open(name, flags);
	return ends[1] != -1;
}

static bool ssh_login_run(struct io *io, struct master *master, const char *const *argv,
			  const char *const *env, struct outcome *end)
{
	int input[2] = { -1, -1 };
	int output[2] = { -1, -1 };
	int errors[2] = { -1, -1 };
	struct error err;
	end->unstarted = pipe2(input, O_CLOEXEC) == -1 || pipe2(output, O_CLOEXEC) == -1 ||
			 !ssh_login_open_terminal(errors) ||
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

const char *ssh_login_ask(struct io *io, const char *host, const struct ssh_settings *settings,
			  struct outcome *end)
{
	static unsigned count;
	struct error err;
	struct host_access *access = host_access_of(host);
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
	const char *const *argv = ssh_master_argv(settings, SSH_ASKS_USER, host, master->control,
						  ssh_agent_socket(settings), arena);
	struct ssh_dialog *dialog = &master->dialog;
	const char *const plain[] = { ssh_agent_variable(settings, arena), NULL };
	const char *const *env = plain;
	dialog->has_user = ssh_dialog_open(dialog, access, settings, master->control, arena);
	if (dialog->has_user)
		env = ssh_dialog_environment(dialog, settings, NULL, plain[0], arena);
	/* Before OpenSSH 8.4, ssh uses askpass only without a terminal, which a proxy may need. */
	master->has_terminal = !dialog->has_user || !settings->is_old || settings->proxy != NULL;
	tty_prompt_print("[holter] logging in to %s\n", host);
	if (access->ssh.has_new_key && access->ssh.password == NULL)
		tty_prompt_print("[holter] the host key of %s may have changed\n", host_name(host));
	const bool is_up = ssh_login_run(io, master, argv, env, end);
	ssh_agent_note_login();
	const int status = is_up ? 0 : ssh_login_stop(master);
	if (is_up)
		ssh_key_check(access, settings, master->control, true);
	ssh_dialog_end(dialog, is_up ? NULL : end->stderr_text, false);
	if (WIFSIGNALED(status) && WTERMSIG(status) == SIGINT)
		tty_prompt_interrupt();
	tty_prompt_end();
	arena_free(arena);
	return is_up ? master->control : NULL;
}
