/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The questions of one ssh login. ssh runs holter as its askpass program, which passes each of them
 * through a private socket to the holter that has started ssh.
 *
 * The user answers, except that a password that has worked is sent again. A question asks for that
 * password only if it comes from the master itself, and not from the ssh of a jump host, and if its
 * whole text is ssh's or PAM's prompt for the login's user and host. */

#pragma once

#include <stdbool.h>
#include <sys/types.h>

#include "base/barrier.h"
#include "base/io/ssh_words.h"

struct arena;
struct host_access;
struct io;
struct password;

struct ssh_dialog {
	struct host_access *access; /* NULL: the dialog is not open */
	const struct ssh_settings *settings;
	bool has_user; /* between tty_prompt_begin() and tty_prompt_end() */
	const char *control; /* the master's socket */
	const char *path; /* of the dialog's */
	int listener;
	struct password *password; /* that was last sent, or NULL */
	int prompt; /* which of the prompts for a password has asked for it, from 1; or 0 */
	bool is_pending; /* the host has not rejected it */
	bool is_typed; /* in this dialog */
	bool has_other_question; /* from the host, such as for a one-time code */
	bool has_new_password; /* one of those was for a new password */
};

/* The environment that makes holter ssh's askpass program. Without an open dialog, that declines all
 * questions, because BatchMode does not reach a ProxyJump host. When it declines one, it creates
 * the file `report`. `extra` is one more variable. Either may be NULL. */
const char *const *ssh_dialog_environment(const struct ssh_dialog *dialog,
					  const struct ssh_settings *settings, const char *report,
					  const char *extra, struct arena *arena);

/* Whether that program has declined a question since the last call. */
bool ssh_dialog_take_report(const char *report);

/* As ssh_error_find_barrier(). A declined question is a barrier even if ssh has printed nothing. */
enum barrier ssh_dialog_find_barrier(const char *errors, bool has_declined);

/* For main(): in that program, prints the answer to ssh's question or declines it, and exits. */
void ssh_dialog_exit_if_askpass(const char *question);

/* The password with which a login may succeed without the user, or NULL. */
struct password *ssh_dialog_find_password(const struct host_access *access,
					  const struct ssh_settings *settings);

/* Whether the user has skipped this login's password, or has used up the tries for it. */
bool ssh_dialog_is_declined(const struct host_access *access, const struct ssh_settings *settings);

/* Listens beside the master's socket `control`. False if that fails, or if the user has told ssh
 * how to ask. `settings`, `control` and `arena` must outlast the dialog. */
bool ssh_dialog_open(struct ssh_dialog *dialog, struct host_access *access,
		     const struct ssh_settings *settings, const char *control, struct arena *arena);

/* Takes a question once the listener is readable. False if the login has to end. */
bool ssh_dialog_answer(struct ssh_dialog *dialog, struct io *io, pid_t master);

/* Closes the dialog if it is open. `errors` are ssh's, or NULL if the login has succeeded. False if
 * the host has neither accepted nor rejected a password that it was sent. */
bool ssh_dialog_end(struct ssh_dialog *dialog, const char *errors, bool has_declined);
