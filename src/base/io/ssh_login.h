/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An ssh login that needs the user: for a host key, a passphrase, a password or a code.
 *
 * The first attempt always runs in the background, and ends where ssh would ask. Only then does ssh
 * get the terminal. holter never sees what is typed there. */

#pragma once

#include <stdbool.h>

#include "base/io/request.h"
#include "base/io/ssh_words.h"

struct arena;
struct io;

/* The environment for an attempt in the background. BatchMode does not reach a ProxyJump
 * host, so this makes holter ssh's askpass program. `extra` is one more variable, or NULL. */
const char *const *ssh_login_environment(enum ssh_mode mode, const char *extra,
					 struct arena *arena);

/* For main(): in that program, declines ssh's question and exits. */
void ssh_login_exit_if_askpass(const char *question);

/* Opens a master on the terminal, which lasts as long as the process. Returns its socket, valid
 * until the next login to this host. NULL with ssh's errors in `end`. */
const char *ssh_login_ask(struct io *io, enum ssh_mode mode, const char *host,
			  const struct ssh_settings *settings, struct outcome *end);
