/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The authentication of one host's connection, which can take several attempts. The caller runs
 * the master of each attempt; this module decides what the next one may use. */

#pragma once

#include <stdbool.h>

#include "base/io/ssh_dialog.h"
#include "base/io/ssh_proxy.h"
#include "base/io/ssh_words.h"
#include "base/io/wait.h"

struct ssh_auth {
	struct ssh_denial denial; /* BARRIER_NONE until an attempt is denied */
	struct io_job *master; /* the caller sets it for each attempt */

	/* Private. */
	struct ssh_auth *next; /* in io->password_logins, while `password` is set */
	struct io *io;
	const char *host;
	const struct ssh_settings *settings;
	int agent_keys; /* ssh_agent_key_count() when the last login began */
	struct ssh_proxy *proxy; /* that the attempt is trying, or NULL */
	struct ssh_proxy *denier; /* that has denied the last one, or NULL */
	const char *control; /* the socket of holter's own master during an attempt */
	const char *report; /* where the askpass program reports during an attempt */
	bool lacks_only_password; /* as far as the denied attempt has shown */
	bool has_tried_password; /* in the background, for this connection */
	const struct password *password; /* that is being tried, or NULL */
	struct ssh_dialog dialog; /* open meanwhile */
	struct watch questions; /* of the dialog */
};

enum ssh_auth_turn {
	SSH_AUTH_TURN_NOW = 0,
	SSH_AUTH_TURN_LATER, /* another host is trying the same jump host */
	SSH_AUTH_TURN_DENIED, /* as that one was; the denial is set */
};

enum ssh_auth_failure {
	SSH_AUTH_OTHER = 0, /* nothing suggests a denial */
	SSH_AUTH_DENIED, /* the denial is set */
	SSH_AUTH_PASSWORD_FAILED, /* a stored password has not led to a login */
};

enum ssh_auth_step {
	SSH_AUTH_GIVE_UP = 0,
	SSH_AUTH_WAIT, /* for other hosts' logins; then call ssh_auth_advance() again */
	SSH_AUTH_RETRY, /* with a new key or a stored password */
	SSH_AUTH_SHARE, /* the master that the user has just opened, which host_access_of() names */
};

/* `host` and `settings` must outlast it. `settings` must be filled in before ssh_auth_take_turn(). */
void ssh_auth_init(struct ssh_auth *auth, struct io *io, const char *host,
		   const struct ssh_settings *settings);

/* Forgets the attempts for the previous connection. */
void ssh_auth_reset(struct ssh_auth *auth);

/* Whether an attempt may begin. A client of another master is none. */
enum ssh_auth_turn ssh_auth_take_turn(struct ssh_auth *auth);

/* Begins it, and returns its master's environment, with `extra` unless that is NULL. `control` is
 * the master's socket. That and `arena` must outlast the attempt. */
const char *const *ssh_auth_begin(struct ssh_auth *auth, const char *control, const char *extra,
				  struct arena *arena);

/* How that master must handle questions. */
enum ssh_asks ssh_auth_asks(const struct ssh_auth *auth);

/* Each of these ends the attempt, if one is under way. `errors` are those of its master. */
void ssh_auth_succeed(struct ssh_auth *auth);
void ssh_auth_cancel(struct ssh_auth *auth);
enum ssh_auth_failure ssh_auth_fail(struct ssh_auth *auth, const char *errors);

/* Chooses the next step once no way without a secret is left. It may prompt the user. */
enum ssh_auth_step ssh_auth_advance(struct ssh_auth *auth, const char *control,
				    struct arena *arena);
