/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The command lines of ssh, and what it says. Pure.
 *
 * A host has one connection, the master's, which is made with the person's own configuration. All else goes
 * through its control socket and needs no configuration: what a person forwards or runs there by habit is not
 * ours. A client whose master is gone fails, instead of making a connection of its own. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/io/request.h"

struct arena;

/* The line behind which a host's answer begins, where its shell says something before that (a greeting of .bashrc). */
extern const char ssh_mark[];

/* What a master does if the login needs input. */
enum ssh_asks {
	SSH_ASKS_NOBODY = 0,
	SSH_ASKS_ASKPASS, /* but it begins no password login, which the server would count */
	SSH_ASKS_HOLTER, /* for a password that has worked, and only of a host whose key is known */
	SSH_ASKS_USER,
};

/* From the user's configuration for a host. */
struct ssh_settings {
	const char *text; /* the output of `ssh -G` */
	const char *control; /* where the user's own master would be, or NULL */
	const char *jumps; /* ProxyJump, or NULL */
	const char *command; /* ProxyCommand, or NULL */
	const char *proxy; /* equal for hosts behind the same ProxyJump or ProxyCommand; or NULL */
	const char *user; /* these two as ssh's prompts name them; "": unknown */
	const char *host;
	bool is_old; /* ssh is older than 8.7 */
	bool detaches; /* the login is a child of the master's command (base/io/ssh_title.h) */
	bool adds_keys; /* AddKeysToAgent */
	bool keeps_agent; /* neither ssh nor a ProxyCommand can forward the agent */
	bool accepts_new_keys; /* StrictHostKeyChecking lets ssh do so without asking */
	bool trusts_any_key; /* that, or it does not check the key at a loopback address */

	/* The caller may change these. */
	bool skips_agent; /* holter's own: IdentityAgent is set, or a jump host could get it */
	bool reports_key; /* the master writes the host key's fingerprint to ssh_words_key_file() */
	bool lends_agent; /* the ssh of each ProxyJump host may use holter's own agent */
};

/* The master: it holds the connection until its standard input ends, and prints the mark and an empty frame once it
 * stands. `agent` is the socket of holter's own agent, or NULL. */
const char *const *ssh_master_argv(const struct ssh_settings *settings, enum ssh_asks asks,
				   const char *host, const char *control, const char *agent,
				   struct arena *arena);

/* The same as a client of a master that is open already, so it needs no login. */
const char *const *ssh_words_share_argv(const char *host, const char *control, struct arena *arena);

const char *ssh_words_key_file(const char *control, struct arena *arena);

/* These make ssh print the user's configuration: for a host, or for the last one of a ProxyJump. */
const char *const *ssh_settings_argv(const char *host, struct arena *arena);
const char *const *ssh_words_jump_settings_argv(const char *jumps, struct arena *arena);

/* The strings belong to `arena`. */
struct ssh_settings ssh_words_read_settings(const char *text, const char *host,
					    struct arena *arena);

/* Asks the host whether this user may connect to a UNIX socket there: exit status 0. */
const char *const *ssh_probe_argv(const char *path, struct arena *arena);

/* A COMMAND or STREAM of the request on the master's host; one with a mark prints that first. */
const char *const *ssh_client_argv(const char *host, const char *control,
				   const struct request *request, struct arena *arena);

/* Asks the master to forward the local path to a socket of the host: a path, or "ADDRESS:PORT". */
const char *const *ssh_forward_argv(const char *host, const char *control, const char *local,
				    const char *remote, struct arena *arena);

/* The request's command as one line for whatever shell the user has there: each word is one word to it. A
 * READ is ended there too when its time is over, since the end of ssh does not end it. */
const char *ssh_command_line(const struct request *request, struct arena *arena);

/* What ssh said, without the decoration: its last two lines, in which it says why it ended. Returns `out`;
 * "" where it said nothing. */
const char *ssh_reason(const char *said, char *out, size_t size);
