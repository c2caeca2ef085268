/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Both ends of the askpass socket, and the rules for sending a login password again. */

#include "base/io/ssh_dialog.h"

#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/clock.h"
#include "base/host.h"
#include "base/io/host_access.h"
#include "base/io/password.h"
#include "base/io/password_loan.h"
#include "base/io/ssh_key.h"
#include "base/io/tty_prompt.h"
#include "base/io/wait.h"
#include "base/mem.h"
#include "base/process_stat.h"
#include "base/program.h"
#include "base/same.h"
#include "base/ssh_error.h"
#include "base/text.h"

/* The socket's path. Without one, it is "none" if holter has a terminal, and otherwise empty. */
#define ASKPASS_VARIABLE "HOLTER_ASKPASS"

/* The file that reports a declined question. ssh closes inherited descriptors, and a socket would
 * hold up the login while a prompt for another host stops the loop. */
#define REPORT_VARIABLE "HOLTER_ASKPASS_REPORT"

#define QUESTION_SIZE 4096
#define REALM_SIZE    1024

/* The askpass program sends its question as soon as it has connected. */
#define QUESTION_MS 2000

static bool ssh_dialog_is_confirmation(const char *question)
{
	return strstr(question, "(yes/no") != NULL ||
	       text_has_prefix(question, "Please type 'yes'");
}

/* Whether ssh asks this by itself, and sends the answer to no host. */
static bool ssh_dialog_is_local(const char *question)
{
	return text_has_prefix(question, "Enter passphrase") ||
	       ssh_dialog_is_confirmation(question);
}

/* `attach` is bind() or connect(). -1 if that fails. */
static int ssh_dialog_make_socket(const char *path, int flags, __typeof__(bind) *attach)
{
	struct sockaddr_un address = { .sun_family = AF_UNIX };
	if (path[0] != '/' || strlen(path) >= sizeof(address.sun_path))
		return -1;
	memcpy(address.sun_path, path, strlen(path));
	int fd = socket(AF_UNIX, SOCK_SEQPACKET | SOCK_CLOEXEC | flags, 0);
	if (fd != -1 && attach(fd, (const struct sockaddr *)&address, sizeof(address)) == -1)
		close_fd(&fd);
	return fd;
}

/* The askpass program. */

const char *const *ssh_dialog_environment(const struct ssh_dialog *dialog,
					  const struct ssh_settings *settings, const char *report,
					  const char *extra, struct arena *arena)
{
	const char **variables = arena_array(arena, 8, sizeof(*variables));
	size_t count = 0;
	if (extra != NULL)
		variables[count++] = extra;
	/* A script may supply a jump host's password in this way. */
	if (program_self() == NULL ||
	    (!tty_prompt_is_enabled() && getenv("SSH_ASKPASS_REQUIRE") != NULL))
		return variables;
	variables[count++] = arena_printf(arena, "SSH_ASKPASS=%s", program_self());
	variables[count++] = "SSH_ASKPASS_REQUIRE=force";
	variables[count++] =
		arena_printf(arena, ASKPASS_VARIABLE "=%s",
			     text_or(dialog->path, tty_prompt_is_enabled() ? "none" : ""));
	variables[count++] = arena_printf(arena, REPORT_VARIABLE "=%s", text_or(report, ""));
	/* A security key is left to the user's login: it serves one host at a time, and may wait for
	 * a touch that nobody would see a request for. */
	if (!dialog->has_user && tty_prompt_is_possible(false))
		variables[count++] = "SSH_SK_HELPER=/dev/null";
	/* Before OpenSSH 8.4, only a display turns askpass on. */
	if (settings->is_old && getenv("DISPLAY") == NULL)
		variables[count] = "DISPLAY=none";
	return variables;
}

bool ssh_dialog_take_report(const char *report)
{
	return unlink(report) == 0;
}

enum barrier ssh_dialog_find_barrier(const char *errors, bool has_declined)
{
	const enum barrier barrier = ssh_error_find_barrier(errors);
	return barrier == BARRIER_NONE && has_declined ? BARRIER_LOGIN : barrier;
}

static bool ssh_dialog_relay(const char *path, const char *question)
{
	struct pollfd reply = { .fd = ssh_dialog_make_socket(path, 0, connect), .events = POLLIN };
	if (reply.fd == -1 || send(reply.fd, question, strlen(question) + 1, MSG_NOSIGNAL) == -1 ||
	    TEMP_FAILURE_RETRY(poll(&reply, 1, -1)) != 1)
		return false;
	struct password *answer = password_receive(reply.fd);
	const bool is_relayed = password_write(answer, STDOUT_FILENO);
	password_discard(answer, PASSWORD_SKIPPED);
	return is_relayed;
}

void ssh_dialog_exit_if_askpass(const char *question)
{
	const char *path = getenv(ASKPASS_VARIABLE);
	const char *kind = getenv("SSH_ASKPASS_PROMPT");
	const char *report_path = text_or(getenv(REPORT_VARIABLE), "");
	const pid_t ssh = getppid();
	if (path == NULL || question == NULL)
		return;
	/* A notice, as to touch a security key, is declined only if the user can log in instead. */
	if (kind != NULL && (path[0] == '\0' || report_path[0] == '\0' || !same_text(kind, "none")))
		exit(EXIT_FAILURE);
	if (kind == NULL && ssh_dialog_relay(path, question))
		exit(EXIT_SUCCESS);
	int report = open(report_path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
	close_fd(&report);
	/* ssh would answer the host with an empty password. */
	if (!ssh_dialog_is_local(question) && ssh > 1 && getppid() == ssh)
		kill(ssh, SIGTERM);
	exit(EXIT_FAILURE);
}

/* Passwords. */

/* NULL if the host shares no password with others. */
static const char *ssh_dialog_realm(const struct host_access *access,
				    const struct ssh_settings *settings, char out[REALM_SIZE])
{
	if (access->ssh.cluster == NULL || access->ssh.has_new_key)
		return NULL;
	snprintf(out, REALM_SIZE, "\nssh %s\n%s", settings->user, access->ssh.cluster);
	return out;
}

static struct password *ssh_dialog_find_shared(const struct host_access *access,
					       const struct ssh_settings *settings)
{
	char buffer[REALM_SIZE];
	const char *realm = ssh_dialog_realm(access, settings, buffer);
	return realm == NULL ? NULL : password_find(realm);
}

/* How many of the PASSWORD_TRIES_MAX are used up, by the host's count or by a directory's. */
static unsigned ssh_dialog_count_tries(const struct host_access *access,
				       const struct ssh_settings *settings)
{
	return MAX(access->ssh.rejections, host_access_count_failures(settings->user));
}

/* The password that the host may get without a question, or NULL. */
static struct password *ssh_dialog_find_stored(const struct host_access *access,
					       const struct ssh_settings *settings)
{
	password_loan_read_reports();
	if (access->ssh.has_changed_key ||
	    ssh_dialog_count_tries(access, settings) >= PASSWORD_TRIES_MAX)
		return NULL;
	if (password_is_usable(access->ssh.password))
		return access->ssh.password;
	/* The attempt before this one may have added the host's key, which nobody has verified. */
	if (access->ssh.needs_own_password || settings->accepts_new_keys)
		return NULL;
	struct password *shared = ssh_dialog_find_shared(access, settings);
	const bool has_worked = shared != NULL && shared->accepted_ms != 0;
	return has_worked && password_is_usable(shared) ? shared : NULL;
}

struct password *ssh_dialog_find_password(const struct host_access *access,
					  const struct ssh_settings *settings)
{
	struct password *password = ssh_dialog_find_stored(access, settings);
	if (password == NULL || access->ssh.needs_code)
		return NULL;
	return password == access->ssh.password || !password->needs_code ? password : NULL;
}

bool ssh_dialog_is_declined(const struct host_access *access, const struct ssh_settings *settings)
{
	const struct password *password = access->ssh.password;
	/* The user is asked only once for the replacement of a password that has changed. */
	if (password == NULL || password->state == PASSWORD_REJECTED)
		password = ssh_dialog_find_shared(access, settings);
	return password != NULL && password->accepted_ms == 0;
}

static void ssh_dialog_accept(const struct ssh_dialog *dialog)
{
	struct password *password = dialog->password;
	dialog->access->ssh.password = password;
	dialog->access->ssh.rejections = 0;
	host_access_clear_password_failures(dialog->settings->user);
	password->accepted_ms = clock_mono_ms();
	/* It may end with a one-time code, so it is proven only once it has worked twice. */
	if (dialog->has_new_password)
		password_discard(password, PASSWORD_REJECTED);
	else if (dialog->is_typed)
		password->needs_code = dialog->has_other_question;
	else
		password->state = PASSWORD_ACCEPTED;
}

static void ssh_dialog_reject(struct ssh_dialog *dialog)
{
	struct password *password = dialog->password;
	dialog->is_pending = false;
	host_access_note_password_failure(dialog->access, true);
	if (dialog->is_typed)
		return;
	if (password == dialog->access->ssh.password) {
		/* It was changed, so no other host may try it. */
		password_discard(password, PASSWORD_REJECTED);
		return;
	}
	dialog->access->ssh.needs_own_password = true;
	/* It makes way for the next one that the user types. */
	if (password->state == PASSWORD_UNPROVEN)
		password_set_realm(password, NULL);
	else if (password->state == PASSWORD_ACCEPTED)
		password->state = PASSWORD_UNPROVEN;
}

/* Questions. */

static bool ssh_dialog_ask(struct io *io, const char *question, struct password *answer)
{
	tty_prompt_take_back(ssh_dialog_is_confirmation(question));
	tty_prompt_print("%s", question);
	const bool has_line = password_type(io, answer);
	if (!has_line || !ssh_dialog_is_confirmation(question))
		tty_prompt_print("\n");
	tty_prompt_take_back(true);
	return has_line;
}

static bool ssh_dialog_ask_password(struct ssh_dialog *dialog, struct io *io, const char *question)
{
	char realm[REALM_SIZE];
	struct host_access *access = dialog->access;
	const bool is_correction = dialog->is_typed;
	const unsigned tries = ssh_dialog_count_tries(access, dialog->settings);
	if (dialog->password != NULL && tries >= PASSWORD_TRIES_MAX)
		return false;
	if (!is_correction) {
		const bool has_shared =
			password_is_usable(ssh_dialog_find_shared(access, dialog->settings));
		dialog->is_typed = true;
		dialog->password = password_new_empty();
		if (!has_shared)
			password_set_realm(dialog->password,
					   ssh_dialog_realm(access, dialog->settings, realm));
	}
	password_print_warning(
		(struct password_question){ .host = host_name(access->host),
					    .rejections = tries,
					    .differs_from_peers =
						    !is_correction && access->ssh.rejections > 0 },
		is_correction);
	return ssh_dialog_ask(io, question, dialog->password) && dialog->password->len > 1;
}

static bool ssh_dialog_send_password(struct ssh_dialog *dialog, struct io *io, int fd,
				     const char *question)
{
	struct password *stored = NULL;
	if (dialog->is_pending && !dialog->has_user)
		return false; /* ssh's errors will tell whether the password is to blame */
	if (dialog->is_pending)
		ssh_dialog_reject(dialog);
	ssh_key_check(dialog->access, dialog->settings, dialog->control, false);
	/* Only in the background does ssh insist on a known key, whatever its configuration. */
	if (dialog->password == NULL && !(dialog->has_user && dialog->settings->trusts_any_key))
		stored = ssh_dialog_find_stored(dialog->access, dialog->settings);
	if (stored != NULL)
		dialog->password = stored;
	else if (!dialog->has_user || !ssh_dialog_ask_password(dialog, io, question))
		return false;
	free(dialog->access->ssh.user);
	dialog->access->ssh.user = xstrdup(dialog->settings->user);
	dialog->is_pending = password_write(dialog->password, fd);
	/* It counts as a failure until the host has accepted it. */
	dialog->access->ssh.rejections += dialog->is_pending;
	return dialog->is_pending;
}

static bool ssh_dialog_send_other(struct io *io, int fd, const char *question)
{
	struct password *answer = password_new_empty();
	const bool is_sent = ssh_dialog_ask(io, question, answer) && password_write(answer, fd);
	password_discard(answer, PASSWORD_SKIPPED);
	return is_sent;
}

/* 0 if it is unknown. */
static pid_t ssh_dialog_find_parent(pid_t pid)
{
	struct process_stat stat;

	process_stat_read(pid, &stat);
	return (pid_t)stat.parent;
}

/* By the kernel's account, whether the process at the other end is a child of the ssh that logs in. */
static bool ssh_dialog_is_from(const struct ssh_dialog *dialog, int fd, pid_t master)
{
	struct ucred peer = { 0 };
	socklen_t size = sizeof(peer);
	if (getsockopt(fd, SOL_SOCKET, SO_PEERCRED, &peer, &size) == -1)
		return false;
	const pid_t ssh = ssh_dialog_find_parent(peer.pid);
	const pid_t command = dialog->settings->detaches ? ssh_dialog_find_parent(ssh) : ssh;
	return command != 0 && command == master;
}

/* Which of the prompts for the login's password it is, from 1; or 0. With keyboard-interactive, ssh
 * has named the login only since OpenSSH 8.5. */
static int ssh_dialog_find_prompt(const struct ssh_settings *settings, const char *question,
				  struct arena *arena)
{
	const char *login = arena_printf(arena, "%s@%s", settings->user, settings->host);
	const char *const prompts[] = { arena_printf(arena, "%s's password: ", login),
					arena_printf(arena, "(%s) Password: ", login),
					"Password: " };
	int number = ARRAY_SIZE(prompts);
	while (number > 0 && !same_text(question, prompts[number - 1]))
		number--;
	return number;
}

static bool ssh_dialog_take_question(struct ssh_dialog *dialog, struct io *io, int fd, pid_t master,
				     struct arena *arena)
{
	char question[QUESTION_SIZE] = "";
	struct pollfd peer = { .fd = fd, .events = POLLIN };
	const bool is_own = ssh_dialog_is_from(dialog, fd, master);
	/* Another process must not even hold up the loop. */
	if ((!is_own && !dialog->has_user) ||
	    TEMP_FAILURE_RETRY(poll(&peer, 1, QUESTION_MS)) != 1 ||
	    recv(fd, question, sizeof(question) - 1, MSG_DONTWAIT) <= 0)
		return false;
	const int prompt = is_own ? ssh_dialog_find_prompt(dialog->settings, question, arena) : 0;
	/* For the user, ssh repeats a prompt after a wrong password. So another prompt belongs to
	 * another method (AuthenticationMethods), which may want another password. */
	if (dialog->prompt == 0 || !dialog->has_user)
		dialog->prompt = prompt;
	if (prompt != 0 && prompt == dialog->prompt)
		return ssh_dialog_send_password(dialog, io, fd, question);
	dialog->has_new_password |=
		is_own && fnmatch("*new *password*", question, FNM_CASEFOLD) == 0;
	dialog->has_other_question |= is_own && !ssh_dialog_is_local(question);
	tty_prompt_clean(question, strlen(question));
	return dialog->has_user && ssh_dialog_send_other(io, fd, question);
}

bool ssh_dialog_answer(struct ssh_dialog *dialog, struct io *io, pid_t master)
{
	const int fd = accept4(dialog->listener, NULL, NULL, SOCK_CLOEXEC);
	if (fd == -1)
		return errno == EAGAIN;
	struct arena *arena = arena_new();
	const bool is_answered = ssh_dialog_take_question(dialog, io, fd, master, arena);
	arena_free(arena);
	/* Before the askpass program exits, or ssh would go on to its next method. */
	if (!is_answered && dialog->has_user)
		kill(-master, SIGKILL);
	close(fd);
	return is_answered;
}

bool ssh_dialog_open(struct ssh_dialog *dialog, struct host_access *access,
		     const struct ssh_settings *settings, const char *control, struct arena *arena)
{
	if (program_self() == NULL || getenv("SSH_ASKPASS_REQUIRE") != NULL)
		return false;
	const char *path = arena_printf(arena, "%s.ask", control);
	int fd = ssh_dialog_make_socket(path, SOCK_NONBLOCK, bind);
	if (fd == -1 || listen(fd, 1) == -1) {
		close_fd(&fd);
		return false;
	}
	*dialog = (struct ssh_dialog){ .access = access,
				       .settings = settings,
				       .control = control,
				       .path = path,
				       .listener = fd };
	return true;
}

bool ssh_dialog_end(struct ssh_dialog *dialog, const char *errors, bool has_declined)
{
	struct host_access *access = dialog->access;
	if (access == NULL)
		return true;
	close_fd(&dialog->listener);
	unlink(dialog->path);
	/* sshd reports that only once it has accepted the password. */
	if (errors != NULL && ssh_error_find_barrier(errors) == BARRIER_EXPIRED) {
		ssh_key_check(access, dialog->settings, dialog->control, true);
		errors = NULL;
	}
	if (errors == NULL || dialog->has_other_question)
		access->ssh.needs_code = dialog->has_other_question;
	/* In the background, another question ends the login before the host has decided. */
	const bool lacks_code = dialog->has_other_question && !dialog->has_user;
	const bool is_booting = errors != NULL && ssh_error_is_booting(errors);
	const bool is_denied = errors != NULL && !is_booting &&
			       ssh_dialog_find_barrier(errors, has_declined) == BARRIER_LOGIN;
	const bool has_verdict = !dialog->is_pending || errors == NULL || is_denied;
	if (dialog->is_pending && is_denied && !lacks_code)
		ssh_dialog_reject(dialog);
	else if (dialog->is_pending && is_booting)
		access->ssh.rejections--; /* pam_nologin does not blame the password */
	else if (dialog->is_pending && errors != NULL)
		host_access_note_password_failure(access, false);
	if (dialog->is_pending && errors == NULL) {
		ssh_dialog_accept(dialog);
	} else if (dialog->is_typed) {
		password_discard(dialog->password, PASSWORD_SKIPPED);
		access->ssh.password = dialog->password;
	}
	*dialog = (struct ssh_dialog){ 0 };
	return has_verdict;
}
