/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides how a denied ssh login continues: with a new key, a stored password, or a prompt. */

#include "base/io/ssh_auth.h"

#include <stdio.h>
#include <sys/epoll.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/io/host_access.h"
#include "base/io/list.h"
#include "base/io/ssh_agent.h"
#include "base/io/ssh_login.h"
#include "base/io/state.h"
#include "base/io/tty_prompt.h"
#include "base/same.h"
#include "base/ssh_error.h"

#define NEEDS_INPUT "the login needs input on a terminal"

void ssh_auth_init(struct ssh_auth *auth, struct io *io, const char *host,
		   const struct ssh_settings *settings)
{
	*auth = (struct ssh_auth){
		.io = io, .host = host, .settings = settings, .questions.fd = -1
	};
}

void ssh_auth_reset(struct ssh_auth *auth)
{
	auth->barrier = BARRIER_NONE;
	auth->has_tried_password = false;
}

/* Attempts. */

const char *const *ssh_auth_begin(struct ssh_auth *auth, enum ssh_mode mode, const char *control,
				  const char *extra, struct arena *arena)
{
	if (mode != SSH_MODE_THEIRS)
		auth->agent_keys = ssh_agent_key_count();
	auth->report = arena_printf(arena, "%s.declined", control);
	ssh_dialog_take_report(auth->report); /* left by an attempt that was canceled */
	return ssh_dialog_environment(&auth->dialog, mode, auth->report, extra, arena);
}

enum ssh_asks ssh_auth_asks(const struct ssh_auth *auth)
{
	if (auth->password != NULL)
		return SSH_ASKS_HOLTER;
	return tty_prompt_is_enabled() ? SSH_ASKS_ASKPASS : SSH_ASKS_NOBODY;
}

/* As ssh_dialog_end(). */
static bool ssh_auth_end(struct ssh_auth *auth, const char *errors, bool has_declined)
{
	struct ssh_auth **at = &auth->io->password_logins;
	while (*at != NULL && *at != auth)
		at = &(*at)->next;
	if (*at != NULL)
		*at = auth->next;
	watch_del(auth->io, &auth->questions);
	auth->password = NULL;
	auth->master = NULL;
	auth->report = NULL;
	return ssh_dialog_end(&auth->dialog, errors, has_declined);
}

void ssh_auth_succeed(struct ssh_auth *auth)
{
	ssh_auth_end(auth, NULL, false);
}

void ssh_auth_cancel(struct ssh_auth *auth)
{
	ssh_auth_end(auth, "", false);
}

enum ssh_auth_failure ssh_auth_fail(struct ssh_auth *auth, const char *errors)
{
	auth->has_declined = auth->report != NULL && ssh_dialog_take_report(auth->report);
	const bool had_password = auth->password != NULL;
	const bool has_verdict = ssh_auth_end(auth, errors, auth->has_declined);
	const bool is_denied = ssh_dialog_find_barrier(errors, auth->has_declined) != BARRIER_NONE;
	if (!had_password || (has_verdict && !is_denied))
		return is_denied ? SSH_AUTH_DENIED : SSH_AUTH_OTHER;
	/* A host that may be booting gets its second try later. */
	auth->wants_input = has_verdict;
	return SSH_AUTH_PASSWORD_FAILED;
}

void ssh_auth_note_denial(struct ssh_auth *auth, const char *errors)
{
	char reason[sizeof(auth->refusal)];
	auth->barrier = ssh_dialog_find_barrier(errors, auth->has_declined);
	auth->wants_input = auth->has_declined || ssh_error_wants_input(errors);
	auth->lacks_only_password = !auth->has_declined;
	ssh_reason(errors, reason, sizeof(reason));
	/* If a jump host refuses, the last lines only say that the connection was closed. */
	if (ssh_error_find_barrier(reason) == BARRIER_NONE &&
	    ssh_error_find_barrier(errors) != BARRIER_NONE)
		snprintf(auth->refusal, sizeof(auth->refusal), "%s, at a jump host",
			 barrier_cause(auth->barrier));
	else if (auth->has_declined)
		snprintf(auth->refusal, sizeof(auth->refusal), NEEDS_INPUT "%s%.200s",
			 reason[0] == '\0' ? "" : "; ", reason);
	else
		snprintf(auth->refusal, sizeof(auth->refusal), "%s", reason);
}

/* Secrets. */

/* Lets the user log in. Otherwise updates the refusal. */
static bool ssh_auth_ask_user(struct ssh_auth *auth, struct host_access *access, enum ssh_mode mode)
{
	struct outcome end;
	const char *control = ssh_login_ask(auth->io, mode, auth->host, auth->settings, &end);
	access->ssh.has_changed_key |= ssh_error_has_changed_key(end.stderr_text);
	host_access_set_control(access, control);
	if (control != NULL)
		host_access_note_input();
	if (control != NULL || end.stderr_text[0] == '\0')
		return control != NULL;
	ssh_reason(end.stderr_text, auth->refusal, sizeof(auth->refusal));
	const enum barrier barrier = ssh_error_find_barrier(end.stderr_text);
	if (barrier != BARRIER_NONE)
		auth->barrier = barrier;
	else /* a jump host has let the user in, and the node may be back soon */
		access->ssh.has_worked = true;
	return false;
}

static void ssh_auth_on_question(void *user, int fd UNUSED, uint32_t events UNUSED)
{
	struct ssh_auth *auth = user;
	ssh_dialog_answer(&auth->dialog, auth->io, stream_pid(auth->master));
}

/* Whether logins that are under way could use up the tries that a directory allows this user.
 * `password` is NULL for a prompt, whose warning has to know how they have ended. */
static bool ssh_auth_must_wait(const struct ssh_auth *auth, const struct password *password)
{
	const char *user = auth->settings->user;
	unsigned tries = host_access_count_failures(user);
	for (const struct ssh_auth *each = auth->io->password_logins; each != NULL;
	     each = each->next) {
		if (!same_text(each->settings->user, user))
			continue;
		if (password == NULL || ++tries >= PASSWORD_TRIES_MAX ||
		    (each->password == password && password_needs_first_attempt(password)))
			return true;
	}
	return false;
}

/* Lets the next attempt send a password that has worked. False if that is not possible. */
static bool ssh_auth_offer_password(struct ssh_auth *auth, const struct password *password,
				    const char *control, struct arena *arena)
{
	if (!ssh_dialog_open(&auth->dialog, host_access_of(auth->host), auth->settings, control,
			     arena))
		return false;
	if (watch_add(auth->io, &auth->questions, auth->dialog.listener, EPOLLIN,
		      ssh_auth_on_question, auth) != 0) {
		ssh_auth_cancel(auth);
		return false;
	}
	auth->has_tried_password = true;
	auth->password = password;
	auth->next = auth->io->password_logins;
	auth->io->password_logins = auth;
	return true;
}

enum ssh_auth_step ssh_auth_advance(struct ssh_auth *auth, enum ssh_mode mode, const char *control,
				    struct arena *arena)
{
	if (!auth->wants_input)
		return SSH_AUTH_GIVE_UP;
	struct host_access *access = host_access_of(auth->host);
	const struct password *password =
		auth->has_tried_password ? NULL : ssh_dialog_find_password(access, auth->settings);
	const bool asks =
		tty_prompt_is_possible(false) &&
		!(auth->lacks_only_password && ssh_dialog_is_declined(access, auth->settings));
	/* The user has unlocked a key for another host meanwhile. */
	if (!auth->settings->names_agent && ssh_agent_key_count() > auth->agent_keys) {
		auth->wants_input = false;
		return SSH_AUTH_RETRY;
	}
	if ((password != NULL || asks) && ssh_auth_must_wait(auth, password))
		return SSH_AUTH_WAIT;
	if (password != NULL && ssh_auth_offer_password(auth, password, control, arena))
		return SSH_AUTH_RETRY;
	auth->wants_input = false;
	return asks && ssh_auth_ask_user(auth, access, mode) ? SSH_AUTH_SHARE : SSH_AUTH_GIVE_UP;
}
