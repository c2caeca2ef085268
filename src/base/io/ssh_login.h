/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An ssh login that needs the user: for a host key, a passphrase, a password or a code.
 *
 * The first attempt always runs in the background, and ends where ssh would ask. Only then is the
 * user asked, through base/io/ssh_dialog.h. */

#pragma once

#include <stdbool.h>

#include "base/io/request.h"
#include "base/io/ssh_words.h"

struct io;

/* Opens a master on the terminal, which lasts as long as the process. Returns its socket, valid
 * until the next login to this host. NULL with ssh's errors in `end`, which are empty if the user
 * has given up. */
const char *ssh_login_ask(struct io *io, const char *host, const struct ssh_settings *settings,
			  struct outcome *end);
