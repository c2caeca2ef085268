/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How far the login gets on each host. A denial must not be repeated, or fail2ban and faillock lock
 * the user out. So this belongs to the process, whose command may run several loops in turn, and a
 * holter that it starts inherits the denials and the connections. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "base/barrier.h"
#include "base/io/password.h"
#include "base/sudo_list.h"

/* A host counts as dead for this long after a timeout. */
#define HOST_ACCESS_DEAD_MS 30000

/* Times are monotonic. */
struct host_access {
	struct host_access *next;
	char *host; /* NULL: this machine */

	struct ssh_access {
		char failure[256]; /* why requests fail at once, or "" */
		enum barrier barrier; /* BARRIER_NONE: the host is dead */
		int64_t retry_ms;
		bool has_worked; /* since the last denial */
		bool has_changed_key; /* it differs from known_hosts */
		char *key; /* its fingerprint (base/io/ssh_key.h), or another text if that is unknown; or NULL */
		bool has_new_key; /* it may have been replaced, so it shares no password with its peers */
		char *control; /* the socket of a master that took the user's input, or NULL */
		const char *lent_control; /* see host_access_lend_control() */
		char *cluster; /* whose login password it may get; NULL: it is not configured */
		char *user; /* whose password it was last sent, or NULL */
		struct password *password; /* that it has accepted, or was last typed; or NULL */
		unsigned rejections; /* passwords sent since it last accepted one */
		unsigned failures; /* its share of host_access_count_failures() */
		int64_t failed_ms; /* monotonic: the last of them */
		bool needs_own_password; /* it has rejected that of its peers */
		bool needs_code; /* it asks for something else too, such as a one-time code */
	} ssh;

	struct sudo_access {
		bool is_probed;
		char *rules; /* the output of `sudo -l`, or NULL if that has failed */
		bool shell_needs_password; /* by those rules */
		bool was_refused; /* the listing or a shell, for lack of a password; or it would be */
		bool is_closed; /* nothing works without a password */
		bool has_working_rule; /* although the listing was refused */
		int64_t retry_ms; /* after a refusal */
		bool is_prompt_probed;
		char account[128]; /* whose password sudo asks for; "": it does not ask */
		struct password *password; /* or NULL */
		bool has_accepted; /* that password */
		unsigned rejections; /* in a row, also those of its peers */
		bool needs_own_password; /* it has rejected that of its peers */
		enum barrier barrier; /* what no other password would remove */
		int64_t changed_ms; /* the last time that more may have become possible */
	} sudo;
};

/* Never NULL, and valid as long as the process. Denials that have run out are gone. */
struct host_access *host_access_of(const char *host);

enum barrier host_access_barrier(const char *host);

/* Any barrier that the user's input could remove, or BARRIER_NONE. */
enum barrier host_access_find_login_barrier(void);

/* How sudo's rules allow this program. SUDO_GRANT_MAY_WAIVE if they are unknown. */
enum sudo_grant host_access_grant(const struct host_access *access, const char *program);

/* Whether reading, or acting, needs a password to become root there. */
bool host_access_needs_password(const struct host_access *access, bool is_for_action);

/* Whether an action that needs root on this host gets it with a password. */
bool host_access_acts_by_password(const char *host);

void host_access_note_login(struct host_access *access);
void host_access_note_timeout(struct host_access *access, const char *reason);
void host_access_note_denial(struct host_access *access, enum barrier barrier, const char *reason);
void host_access_clear_failure(struct host_access *access);

/* The user has listed this host for this cluster, whose name is copied. The first one counts. */
void host_access_set_cluster(struct host_access *access, const char *cluster);

/* The recent failures of this user's login passwords since one was last accepted. A directory counts
 * them for all hosts together, whichever cluster they are in. */
unsigned host_access_count_failures(const char *user);

/* Without a verdict, as after a timeout, a host counts only once: it is probably just sick. */
void host_access_note_password_failure(struct host_access *access, bool has_verdict);
void host_access_clear_password_failures(const char *user);

/* Copies it. */
void host_access_set_key(struct host_access *access, const char *key);

/* Takes the host's key and its passwords away. */
void host_access_note_new_key(struct host_access *access);

/* Copies the path, which may be NULL. */
void host_access_set_control(struct host_access *access, const char *control);

/* Names a running master for a child that borrows the sudo password, and could not tell whether a
 * connection of its own has the same host key. The path must last until the next call; NULL: none. */
void host_access_lend_control(struct host_access *access, const char *control);

/* `sudo -n` has failed for lack of a password. */
void host_access_note_refusal(struct host_access *access, bool is_closed);

/* For a prompt. The host must be another machine. */
struct password_question host_access_question(const struct host_access *access);

void host_access_set_password(struct host_access *access, struct password *password);
void host_access_note_acceptance(struct host_access *access, struct password *password);
void host_access_note_rejection(struct host_access *access, struct password *password);

/* The user's input has opened a host, so what has failed before may work now. */
void host_access_note_input(void);

/* When that has last happened; 0: never. */
int64_t host_access_input_ms(void);

/* From now on, denials last until host_access_retry(). */
void host_access_hold_denials(void);

/* Allows one more attempt wherever there was a denial. */
void host_access_retry(void);

/* Takes over what a parent holter has left in the environment. */
void host_access_inherit(void);
