/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps a host name such as haproxy2 out of the process list (base/hidden_args.h).
 *
 * A login needs the name as an argument: Host blocks and %n see no other. But with ControlPersist,
 * the master then detaches and replaces its command line with the path of its socket. It does
 * that only if the login has a remote command, so -N would keep the name. */

#pragma once

#include <stdbool.h>

struct arena;

/* Options for the login. The master outlives its last client by 10s if nothing ends it. The local
 * command prints a line once the master's socket exists. */
#define SSH_TITLE_OPTIONS "-oControlPersist=10", "-oPermitLocalCommand=yes", "-oLocalCommand=echo"

/* Whether a health check is likely to search for a part of this destination. */
bool ssh_title_names_daemon(const char *host);

/* The destination for a client of a master, which ignores it. */
const char *ssh_title_for_client(const char *host);

/* Returns a command that acts like a master in the foreground. It runs `login` as its child, which
 * leaves a detached master, and then becomes `client`. The master ends with its standard input. */
const char *const *ssh_title_detach(const char *const *login, const char *const *client,
				    struct arena *arena);
