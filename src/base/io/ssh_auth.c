/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Decides how a denied ssh login continues: with a new key, a stored password, or a prompt. */

#include "base/io/ssh_auth.h"

#include <stdio.h>
#include <sys/epoll.h>
#include <unistd.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/io/host_access.h"
#include "base/io/list.h"
#include "base/io/ssh_agent.h"
#include "base/io/ssh_key.h"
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
	auth->denial.barrier = BARRIER_NONE;
	auth->has_tried_password = false;
}

/* Attempts. */

enum ssh_auth_turn ssh_auth_take_turn(struct ssh_auth *auth)
{
	const struct ssh_settings *settings = auth->settings;
	auth->agent_keys = ssh_agent_key_count();
	auth->denier = NULL;
	/* A password is offered only to a host that the last attempt has reached. */
	if (settings->proxy == NULL || auth->password != NULL)
		return SSH_AUTH_TURN_NOW;
	struct ssh_proxy *proxy =
		ssh_proxy_of(settings->proxy, settings->lends_agent ? auth->agent_keys : 0);
	if (proxy->state == SSH_PROXY_TRYING)
		return SSH_AUTH_TURN_LATER;
	if (proxy->state == SSH_PROXY_DENIED) {
		auth->denier = proxy;
		auth->denial = proxy->denial;
		auth->lacks_only_password = false;
		return SSH_AUTH_TURN_DENIED;
	}
	if (proxy->state == SSH_PROXY_UNKNOWN)
		ssh_proxy_set_state(proxy, SSH_PROXY_TRYING);
	auth->proxy = proxy;
	return SSH_AUTH_TURN_NOW;
}

const char *const *ssh_auth_begin(struct ssh_auth *auth, const char *control, const char *extra,
				  struct arena *arena)
{
	auth->control = control;
	auth->report = arena_printf(arena, "%s.declined", control);
	/* These two may be left from an earlier attempt. */
	ssh_dialog_take_report(auth->report);
	unlink(ssh_words_key_file(control, arena));
	return ssh_dialog_environment(&auth->dialog, auth->settings, auth->report, extra, arena);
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
	auth->proxy = NULL;
	auth->control = NULL;
	auth->report = NULL;
	return ssh_dialog_end(&auth->dialog, errors, has_declined);
}

void ssh_auth_succeed(struct ssh_auth *auth)
{
	if (auth->proxy != NULL)
		ssh_proxy_set_state(auth->proxy, SSH_PROXY_PASSED);
	if (auth->control != NULL)
		ssh_key_check(host_access_of(auth->host), auth->settings, auth->control, true);
	ssh_auth_end(auth, NULL, false);
}

void ssh_auth_cancel(struct ssh_auth *auth)
{
	ssh_auth_end(auth, "", false);
}

static void ssh_auth_note_denial(struct ssh_auth *auth, struct ssh_proxy *proxy, const char *errors,
				 bool has_declined)
{
	struct ssh_denial *denial = &auth->denial;
	char reason[sizeof(denial->reason)];
	const bool is_at_proxy = proxy != NULL && ssh_error_is_from_proxy(errors);
	denial->barrier = ssh_dialog_find_barrier(errors, has_declined);
	denial->wants_input = denial->barrier != BARRIER_EXPIRED &&
			      (has_declined || ssh_error_wants_input(errors));
	auth->lacks_only_password = !has_declined;
	ssh_reason(errors, reason, sizeof(reason));
	/* If a jump host refuses, the last lines only say that the connection was closed. */
	if (is_at_proxy && ssh_error_find_barrier(errors) != BARRIER_NONE)
		snprintf(denial->reason, sizeof(denial->reason), "%s, at a jump host",
			 barrier_cause(denial->barrier));
	else if (has_declined)
		snprintf(denial->reason, sizeof(denial->reason), NEEDS_INPUT "%s%.200s",
			 reason[0] == '\0' ? "" : "; ", reason);
	else
		snprintf(denial->reason, sizeof(denial->reason), "%s", reason);
	if (is_at_proxy) {
		auth->denier = proxy;
		proxy->denial = *denial;
	}
	if (proxy != NULL)
		ssh_proxy_set_state(proxy, is_at_proxy ? SSH_PROXY_DENIED : SSH_PROXY_PASSED);
}

enum ssh_auth_failure ssh_auth_fail(struct ssh_auth *auth, const char *errors)
{
	if (auth->control == NULL)
		return SSH_AUTH_OTHER;
	struct ssh_proxy *proxy = auth->proxy;
	const bool had_password = auth->password != NULL;
	/* A jump host can accept another key after a question was declined. */
	const bool has_declined =
		(ssh_dialog_take_report(auth->report) || ssh_error_wants_security_key(errors)) &&
		!ssh_error_has_passed_proxy(errors);
	const bool has_verdict = ssh_auth_end(auth, errors, has_declined);
	const enum barrier barrier = ssh_dialog_find_barrier(errors, has_declined);
	if (barrier == BARRIER_NONE && has_verdict) {
		if (proxy != NULL && proxy->state == SSH_PROXY_TRYING)
			ssh_proxy_set_state(proxy, SSH_PROXY_SILENT);
		return SSH_AUTH_OTHER;
	}
	if (!had_password || barrier == BARRIER_EXPIRED) {
		ssh_auth_note_denial(auth, proxy, errors, has_declined);
		return SSH_AUTH_DENIED;
	}
	/* A host that may be booting gets its second try later. */
	auth->denial.wants_input = has_verdict;
	return SSH_AUTH_PASSWORD_FAILED;
}

/* Secrets. */

/* Lets the user log in. Otherwise updates the denial. */
static bool ssh_auth_ask_user(struct ssh_auth *auth, struct host_access *access)
{
	struct outcome end;
	const char *control = ssh_login_ask(auth->io, auth->host, auth->settings, &end);
	access->ssh.has_changed_key |= ssh_error_has_changed_key(end.stderr_text);
	host_access_set_control(access, control);
	if (control != NULL) {
		host_access_note_input();
		return true;
	}
	const enum barrier barrier = ssh_error_find_barrier(end.stderr_text);
	const bool has_given_up = end.stderr_text[0] == '\0';
	/* Each further host would cost another failure at the jump host. */
	if (auth->denier != NULL &&
	    (has_given_up || (barrier != BARRIER_NONE && ssh_error_is_from_proxy(end.stderr_text))))
		auth->denier->denial.wants_input = false;
	if (has_given_up)
		return false;
	ssh_reason(end.stderr_text, auth->denial.reason, sizeof(auth->denial.reason));
	if (barrier != BARRIER_NONE)
		auth->denial.barrier = barrier;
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

enum ssh_auth_step ssh_auth_advance(struct ssh_auth *auth, const char *control, struct arena *arena)
{
	if (!auth->denial.wants_input)
		return SSH_AUTH_GIVE_UP;
	struct host_access *access = host_access_of(auth->host);
	const struct password *password = NULL;
	if (!auth->has_tried_password && auth->denier == NULL)
		password = ssh_dialog_find_password(access, auth->settings);
	const bool asks =
		tty_prompt_is_possible(false) &&
		!(auth->lacks_only_password && ssh_dialog_is_declined(access, auth->settings));
	/* The user has unlocked a key for another host meanwhile. */
	if (!auth->settings->skips_agent && ssh_agent_key_count() > auth->agent_keys) {
		auth->denial.wants_input = false;
		return SSH_AUTH_RETRY;
	}
	if ((password != NULL || asks) && ssh_auth_must_wait(auth, password))
		return SSH_AUTH_WAIT;
	if (password != NULL && ssh_auth_offer_password(auth, password, control, arena))
		return SSH_AUTH_RETRY;
	auth->denial.wants_input = false;
	return asks && ssh_auth_ask_user(auth, access) ? SSH_AUTH_SHARE : SSH_AUTH_GIVE_UP;
}
