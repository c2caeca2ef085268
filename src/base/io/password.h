/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A password for sudo or ssh. Its text exists once, in a page that is left out of swap, core dumps and
 * children. The kernel copies it there from the terminal, and from there to a stream. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

struct io;
struct io_job;

enum password_state {
	PASSWORD_UNPROVEN = 0,
	PASSWORD_ACCEPTED,

	/* These have no text. */
	PASSWORD_REJECTED,
	PASSWORD_SKIPPED, /* the user gave none, or its first host never replied */
};

/* Lives as long as the process. */
struct password {
	struct password *next;
	char *realm; /* the cluster, login and account that share it; NULL: no further host gets it */
	enum password_state state;
	int64_t accepted_ms; /* monotonic: the last time */
	bool needs_code; /* ssh: the first host that accepted it has asked for more */
	char *text; /* with its newline */
	size_t len;
};

/* pam_faillock locks an account at the third failure by default. */
#define PASSWORD_TRIES_MAX 2

struct password_question {
	const char *account;
	const char *host;
	unsigned rejections; /* in a row */
	bool differs_from_peers; /* it has rejected their password */
};

/* Prompts for the password that sudo wants on a host. `realm` is copied, and may be NULL. */
struct password *password_ask(struct io *io, struct password_question question, const char *realm);

/* Replaces the text of one that this host has just rejected. False if the user gives none. */
bool password_ask_again(struct io *io, struct password_question question,
			struct password *password);

/* Within a prompt: prints what has happened to the last password, if anything. */
void password_print_warning(struct password_question question, bool is_correction);

/* Within a prompt: replaces the text with a line, which may be empty. False if there is none. */
bool password_type(struct io *io, struct password *password);

/* It is usable, but is not sent until it has a text. A sudo that needs no password keeps it so. */
struct password *password_new_empty(void);

/* Takes the next message of a socket as its text (base/io/password_loan.h). */
struct password *password_receive(int fd);

/* `realm` is copied, and may be NULL. */
void password_set_realm(struct password *password, const char *realm);

/* The newest one; NULL if the user has not been asked. */
struct password *password_find(const char *realm);

/* False for NULL. */
bool password_is_usable(const struct password *password);

/* Whether only one host at a time may try it, because it could be mistyped or have changed. */
bool password_needs_first_attempt(const struct password *password);

/* Writes it to a stream's standard input. */
bool password_send(const struct password *password, struct io_job *stream);

/* Writes it to a socket or a pipe. */
bool password_write(const struct password *password, int fd);

/* Erases the text. */
void password_discard(struct password *password, enum password_state why);

/* Lets the user be asked again for those that were rejected or skipped. */
void password_forget_discarded(void);

/* From now on, only the hosts that have a password get it. */
void password_stop_sharing(void);
