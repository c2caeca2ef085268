/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Binds a host's passwords to the host key that they were typed for. known_hosts cannot do that: its
 * entry can be replaced, and with StrictHostKeyChecking=accept-new nobody has to confirm the new one. */

#pragma once

#include <stdbool.h>

struct host_access;
struct ssh_settings;

/* Whether a master for this host should report its key: holter may hold a password for it. */
bool ssh_key_is_wanted(const struct host_access *access);

/* Takes the key from the master with the socket `control`, once that asks for a password, and once
 * it has logged in or the user's master has taken its place. If it may be another key than before,
 * the host loses its passwords. */
void ssh_key_check(struct host_access *access, const struct ssh_settings *settings,
		   const char *control, bool is_logged_in);
