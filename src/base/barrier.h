/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What keeps a login out of a host, or from becoming root there. Pure. */

#pragma once

#include <stdbool.h>

enum barrier {
	BARRIER_NONE = 0,

	BARRIER_HOST_KEY, /* unknown or changed */
	BARRIER_LOGIN,
	BARRIER_EXPIRED, /* the account's password, even for a login with a key */

	BARRIER_SUDO_PASSWORD, /* holter has none */
	BARRIER_SUDO_REJECTED,
	BARRIER_SUDO_FORBIDDEN, /* the password was right, but no rule allows a shell */
	BARRIER_SUDO_NO_READER, /* a password is of use only to a sent reader */
	BARRIER_SUDO_HOST_KEY, /* ssh was configured to accept a changed key */
	BARRIER_NOT_ROOT, /* on this machine, where holter asks for no password */
};

static inline bool barrier_is_ssh(enum barrier barrier)
{
	return barrier != BARRIER_NONE && barrier < BARRIER_SUDO_PASSWORD;
}

static inline bool barrier_is_sudo(enum barrier barrier)
{
	return barrier >= BARRIER_SUDO_PASSWORD;
}

/* Whether a passphrase, a password or a confirmation can remove it. */
static inline bool barrier_yields_to_input(enum barrier barrier)
{
	return barrier != BARRIER_NONE && barrier <= BARRIER_SUDO_REJECTED;
}

/* Whether a new key or sudo role is a fitting way around it. */
static inline bool barrier_needs_setup(enum barrier barrier)
{
	return barrier != BARRIER_SUDO_REJECTED && barrier != BARRIER_SUDO_HOST_KEY;
}

/* These name no host, so that all hosts with one barrier can share them. NULL for BARRIER_NONE. */
const char *barrier_cause(enum barrier barrier);
const char *barrier_advice(enum barrier barrier);
