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

/* What a connection is made by. */
enum ssh_mode {
	SSH_MODE_OWN = 0, /* a master of ours */
	SSH_MODE_OLD, /* the same, with an ssh before 8.7: it does not know all options that a person may have set */
	SSH_MODE_THEIRS, /* the master that the person has open already */
};

/* What a master does if the login needs input. */
enum ssh_asks {
	SSH_ASKS_NOBODY = 0,
	SSH_ASKS_ASKPASS, /* but it begins no password login, which the server would count */
	SSH_ASKS_HOLTER, /* for a password that has worked, and only of a host whose key is known */
	SSH_ASKS_USER,
};

/* The master: it holds the connection until its standard input ends, and prints the mark and an empty frame once it
 * stands. `agent` is the socket of holter's own agent, or NULL. */
const char *const *ssh_master_argv(enum ssh_mode mode, enum ssh_asks asks, const char *host,
				   const char *control, const char *agent, struct arena *arena);

/* From the user's configuration for a host. */
struct ssh_settings {
	bool names_agent; /* IdentityAgent */
	bool adds_keys; /* AddKeysToAgent */
	bool jumps; /* ProxyJump */
	bool has_proxy; /* that, or ProxyCommand */
	bool accepts_new_keys; /* StrictHostKeyChecking lets ssh do so without asking */
	char user[256]; /* these two as ssh's prompts name them; "": unknown */
	char host[256];
};

/* Has ssh tell the person's configuration for a host, and finds in it where an open master would be; NULL: nowhere. */
const char *const *ssh_settings_argv(const char *host, struct arena *arena);
const char *ssh_control_path(const char *settings, struct arena *arena);
struct ssh_settings ssh_words_read_settings(const char *settings, struct arena *arena);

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
