/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tracks the ssh and sudo state of each host, and avoids retries that would lock the user out. */

#include "base/io/host_access.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/bytes.h"
#include "base/clock.h"
#include "base/host.h"
#include "base/io/ssh_proxy.h"
#include "base/io/tty_prompt.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"

/* fail2ban counts the failures of 10 minutes, and faillock those of 15. */
#define DENIAL_MS (16 * CLOCK_MINUTE_MS)

/* A host that is booting can deny a login that has worked, until sssd or NFS is up. */
#define FIRST_DENIAL_MS (30 * CLOCK_SECOND_MS)

/* For a denial that the host does not count as a failure. */
#define HARMLESS_DENIAL_MS (10 * CLOCK_SECOND_MS)

/* Lines of "HOST FACT [VALUE]". It has nothing secret. */
#define VARIABLE "HOLTER_ACCESS"

static struct host_access *hosts;
static bool holds_denials;
static int64_t input_ms;

static void host_access_export(void)
{
	struct bytes text = { 0 };
	for (const struct host_access *each = hosts; each != NULL; each = each->next) {
		const char *host = text_or(each->host, "");
		if (each->ssh.control != NULL)
			bytes_printf(&text, "%s control %s\n", host, each->ssh.control);
		else if (each->ssh.lent_control != NULL && each->sudo.password != NULL)
			bytes_printf(&text, "%s control %s\n", host, each->ssh.lent_control);
		if (each->ssh.barrier != BARRIER_NONE)
			bytes_printf(&text, "%s denied %s\n", host, each->ssh.failure);
		if (each->ssh.has_changed_key)
			bytes_printf(&text, "%s changed-key\n", host);
		if (each->ssh.key != NULL)
			bytes_printf(&text, "%s key %s\n", host, each->ssh.key);
		if (each->sudo.is_closed)
			bytes_printf(&text, "%s no-sudo\n", host);
	}
	setenv(VARIABLE, text_or(text.data, ""), 1);
	bytes_done(&text);
}

void host_access_inherit(void)
{
	char *text = xstrdup(text_or(getenv(VARIABLE), ""));
	for (char *rest = text; rest != NULL;) {
		char *value = strsep(&rest, "\n");
		const char *host = strsep(&value, " ");
		const char *fact = strsep(&value, " ");
		struct host_access *access = host_access_of(text_if_empty(host, NULL));
		if (same_text(fact, "control"))
			host_access_set_control(access, value);
		else if (same_text(fact, "denied"))
			host_access_note_denial(access, BARRIER_LOGIN, text_or(value, fact));
		else if (same_text(fact, "changed-key"))
			access->ssh.has_changed_key = true;
		else if (same_text(fact, "key"))
			host_access_set_key(access, text_or(value, ""));
		else if (same_text(fact, "no-sudo"))
			host_access_note_refusal(access, true);
	}
	free(text);
}

static void host_access_reset_sudo(struct host_access *access)
{
	free(access->sudo.rules);
	access->sudo = (struct sudo_access){
		.needs_own_password = access->sudo.needs_own_password,
		.rejections = access->sudo.rejections,
		.changed_ms = clock_mono_ms(),
	};
	host_access_export();
}

static bool host_access_lacks_sudo(const struct host_access *access)
{
	return (access->sudo.was_refused || access->sudo.password != NULL ||
		access->sudo.barrier != BARRIER_NONE) &&
	       !password_is_usable(access->sudo.password);
}

struct host_access *host_access_of(const char *host)
{
	struct host_access *access = hosts;
	while (access != NULL && !same_or_none(access->host, host))
		access = access->next;
	if (access == NULL) {
		access = xcalloc(1, sizeof(*access));
		access->host = xstrdup(host);
		access->next = hosts;
		hosts = access;
	}
	if (access->ssh.failure[0] != '\0' && clock_mono_ms() >= access->ssh.retry_ms)
		host_access_clear_failure(access);
	if (access->sudo.was_refused && host_access_lacks_sudo(access) &&
	    clock_mono_ms() >= access->sudo.retry_ms)
		host_access_reset_sudo(access);
	return access;
}

enum barrier host_access_barrier(const char *host)
{
	const struct host_access *access = host_access_of(host);
	const struct password *password = access->sudo.password;
	if (access->ssh.barrier != BARRIER_NONE || !host_access_lacks_sudo(access))
		return access->ssh.barrier;
	if (host == NULL)
		return BARRIER_NOT_ROOT;
	if (access->sudo.barrier != BARRIER_NONE)
		return access->sudo.barrier;
	if (access->sudo.needs_own_password ||
	    (password != NULL && password->state == PASSWORD_REJECTED))
		return BARRIER_SUDO_REJECTED;
	return BARRIER_SUDO_PASSWORD;
}

enum barrier host_access_find_login_barrier(void)
{
	for (const struct host_access *each = hosts; each != NULL; each = each->next) {
		const enum barrier barrier = host_access_barrier(each->host);
		if (barrier_yields_to_input(barrier))
			return barrier;
	}
	return BARRIER_NONE;
}

enum sudo_grant host_access_grant(const struct host_access *access, const char *program)
{
	const char *rules = access->sudo.rules;
	return rules == NULL ? SUDO_GRANT_MAY_WAIVE : sudo_list_judge(rules, program);
}

bool host_access_needs_password(const struct host_access *access, bool is_for_action)
{
	if (access->sudo.was_refused)
		return true;
	if (!access->sudo.shell_needs_password)
		return false;
	if (is_for_action)
		return host_access_grant(access, "holter-root-act") != SUDO_GRANT_MAY_WAIVE;
	return host_access_grant(access, "holter-root-read") != SUDO_GRANT_MAY_WAIVE &&
	       host_access_grant(access, "holter-root-status") != SUDO_GRANT_MAY_WAIVE;
}

bool host_access_acts_by_password(const char *host)
{
	const struct host_access *access = host_access_of(host);
	const struct password *password = access->sudo.password;
	return host != NULL && tty_prompt_is_enabled() && !access->ssh.has_changed_key &&
	       access->sudo.barrier == BARRIER_NONE &&
	       (password == NULL || password_is_usable(password)) &&
	       host_access_needs_password(access, true);
}

static int64_t host_access_retry_time(void)
{
	return holds_denials ? INT64_MAX : clock_mono_ms() + DENIAL_MS;
}

static void host_access_set_failure(struct host_access *access, enum barrier barrier,
				    const char *reason, int64_t retry_ms)
{
	const bool is_news = access->ssh.barrier != barrier;
	text_clean(reason, access->ssh.failure, sizeof(access->ssh.failure));
	access->ssh.barrier = barrier;
	access->ssh.retry_ms = retry_ms;
	if (is_news)
		host_access_export();
}

void host_access_clear_failure(struct host_access *access)
{
	host_access_set_failure(access, BARRIER_NONE, "", 0);
}

void host_access_note_login(struct host_access *access)
{
	host_access_clear_failure(access);
	access->ssh.has_worked = true;
}

void host_access_note_timeout(struct host_access *access, const char *reason)
{
	host_access_set_failure(access, BARRIER_NONE, reason,
				clock_mono_ms() + HOST_ACCESS_DEAD_MS);
}

void host_access_note_denial(struct host_access *access, enum barrier barrier, const char *reason)
{
	int64_t retry_ms = host_access_retry_time();
	/* ssh checks a host key before it authenticates, and sshd an expiry after. But a stored
	 * password would fail once it has been changed. */
	if (barrier == BARRIER_HOST_KEY ||
	    (barrier == BARRIER_EXPIRED && access->ssh.password == NULL))
		retry_ms = clock_mono_ms() + HARMLESS_DENIAL_MS;
	else if (access->ssh.has_worked)
		retry_ms = clock_mono_ms() + FIRST_DENIAL_MS;
	access->ssh.has_worked = false;
	host_access_set_failure(access, barrier, reason, retry_ms);
}

void host_access_set_cluster(struct host_access *access, const char *cluster)
{
	if (access->ssh.cluster == NULL)
		access->ssh.cluster = xstrdup(cluster);
}

static unsigned host_access_recent_failures(const struct host_access *access)
{
	return clock_mono_ms() - access->ssh.failed_ms < DENIAL_MS ? access->ssh.failures : 0;
}

unsigned host_access_count_failures(const char *user)
{
	unsigned count = 0;
	for (const struct host_access *each = hosts; each != NULL; each = each->next) {
		if (same_text(each->ssh.user, user))
			count += host_access_recent_failures(each);
	}
	return count;
}

void host_access_note_password_failure(struct host_access *access, bool has_verdict)
{
	access->ssh.failures = MAX(host_access_recent_failures(access) + has_verdict, 1);
	access->ssh.failed_ms = clock_mono_ms();
}

void host_access_clear_password_failures(const char *user)
{
	for (struct host_access *each = hosts; each != NULL; each = each->next) {
		if (same_text(each->ssh.user, user))
			each->ssh.failures = 0;
	}
}

void host_access_set_key(struct host_access *access, const char *key)
{
	free(access->ssh.key);
	access->ssh.key = xstrdup(key);
	host_access_export();
}

void host_access_note_new_key(struct host_access *access)
{
	free(access->ssh.key);
	access->ssh.key = NULL;
	access->ssh.has_new_key = true;
	access->ssh.password = NULL;
	host_access_set_password(access, NULL);
}

void host_access_set_control(struct host_access *access, const char *control)
{
	free(access->ssh.control);
	access->ssh.control = xstrdup(control);
	host_access_export();
}

void host_access_lend_control(struct host_access *access, const char *control)
{
	access->ssh.lent_control = control;
	host_access_export();
}

void host_access_note_refusal(struct host_access *access, bool is_closed)
{
	access->sudo.is_probed = true;
	access->sudo.was_refused = true;
	access->sudo.is_closed |= is_closed;
	access->sudo.retry_ms = host_access_retry_time();
	host_access_export();
}

struct password_question host_access_question(const struct host_access *access)
{
	return (struct password_question){ .account = access->sudo.account,
					   .host = host_name(access->host),
					   .rejections = access->sudo.rejections,
					   .differs_from_peers = access->sudo.needs_own_password };
}

void host_access_set_password(struct host_access *access, struct password *password)
{
	access->sudo.password = password;
	access->sudo.has_accepted = false;
	if (password_is_usable(password))
		access->sudo.changed_ms = clock_mono_ms();
	host_access_export();
}

void host_access_note_acceptance(struct host_access *access, struct password *password)
{
	if (!password_is_usable(password))
		return;
	if (!access->sudo.has_accepted)
		host_access_note_input();
	access->sudo.has_accepted = true;
	access->sudo.rejections = 0;
	password->state = PASSWORD_ACCEPTED;
	password->accepted_ms = clock_mono_ms();
}

void host_access_note_rejection(struct host_access *access, struct password *password)
{
	host_access_note_refusal(access, false);
	if (password->state == PASSWORD_ACCEPTED && !access->sudo.has_accepted) {
		access->sudo.needs_own_password = true;
		access->sudo.password = NULL;
		return;
	}
	/* It is mistyped or was changed, so no other host may try it. */
	password_discard(password, PASSWORD_REJECTED);
	/* A directory counts for all hosts together, and the next prompt may be for any of them. */
	for (struct host_access *each = hosts; each != NULL; each = each->next) {
		if (each->sudo.password == password)
			each->sudo.rejections = MAX(each->sudo.rejections, access->sudo.rejections);
	}
}

void host_access_note_input(void)
{
	input_ms = clock_mono_ms();
}

int64_t host_access_input_ms(void)
{
	return input_ms;
}

void host_access_hold_denials(void)
{
	holds_denials = true;
}

void host_access_retry(void)
{
	password_forget_discarded();
	ssh_proxy_retry();
	for (struct host_access *each = hosts; each != NULL; each = each->next) {
		if (each->ssh.barrier != BARRIER_NONE)
			host_access_clear_failure(each);
		if (!password_is_usable(each->ssh.password))
			each->ssh.password = NULL;
		/* A new probe could count as another failure, on top of a mistyped password. */
		if (each->sudo.password != NULL &&
		    each->sudo.password->state == PASSWORD_REJECTED) {
			each->sudo.password = NULL;
			each->sudo.changed_ms = clock_mono_ms();
		} else if (host_access_lacks_sudo(each)) {
			host_access_reset_sudo(each);
		}
	}
}
