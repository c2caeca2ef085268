/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps a host name such as haproxy2 out of the process list (base/hidden_args.h).
 *
 * A login needs the name as an argument: Host blocks and %n see no other. But with ControlPersist,
 * the master then detaches and replaces its command line with the path of its socket. */

#pragma once

#include <stdbool.h>

struct arena;

/* How long a detached master outlives its last client if nothing ends it. */
#define SSH_TITLE_PERSIST "-oControlPersist=10"

/* Whether a health check is likely to search for a part of this destination. */
bool ssh_title_names_daemon(const char *host);

/* The destination for a client of a master, which ignores it. */
const char *ssh_title_for_client(const char *host);

/* Returns a command that acts like a master in the foreground. It runs `login` as its child, which
 * leaves a detached master, and then becomes `client`. The master ends with its standard input. */
const char *const *ssh_title_detach(const char *const *login, const char *const *client,
				    struct arena *arena);
