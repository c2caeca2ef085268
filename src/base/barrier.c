/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Explains why an ssh login or sudo failed, and how to fix it. */

#include "base/barrier.h"

#include <limits.h>
#include <stdio.h>

#include "base/program.h"

#define OR_ROLE "or install holter-node and grant the sudo role HOLTER_READ"

static const struct {
	const char *cause;
	const char *advice;
} words[] = {
	[BARRIER_HOST_KEY] = { "ssh does not trust the host key",
			       "log in once with ssh, and verify the key" },
	[BARRIER_LOGIN] = { "the ssh login was denied",
			    "check the user name; without a terminal, use a key, and ssh-add if it "
			    "has a passphrase" },
	[BARRIER_EXPIRED] = { "the password has expired", "log in once with ssh, and change it" },
	[BARRIER_SUDO_PASSWORD] = { "sudo needs a password",
				    "enter it when holter asks on a terminal, " OR_ROLE },
	[BARRIER_SUDO_REJECTED] = { "sudo rejected the password",
				    "check it before you try again, because more failures can lock "
				    "the account" },
	[BARRIER_SUDO_FORBIDDEN] = { "sudoers does not allow this user a root shell",
				     "install holter-node and grant the sudo role HOLTER_READ" },
	[BARRIER_SUDO_NO_READER] = { "sudo needs a password, which holter cannot use with "
				     "send-reader = no",
				     "run holter as root on a node, " OR_ROLE },
	[BARRIER_SUDO_HOST_KEY] = { "sudo needs a password, but the host key has changed",
				    "verify the new key, and update known_hosts" },
	[BARRIER_NOT_ROOT] = { "sudo needs a password", NULL },
};

const char *barrier_cause(enum barrier barrier)
{
	return words[barrier].cause;
}

const char *barrier_advice(enum barrier barrier)
{
	static char with_path[PATH_MAX + 128];
	if (barrier != BARRIER_NOT_ROOT)
		return words[barrier].advice;
	snprintf(with_path, sizeof(with_path), "run \"%s\", " OR_ROLE, program_sudo_command());
	return with_path;
}
