/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* How the node reader runs on a host, or why it does not. */

#pragma once

#include <stdbool.h>

enum reader_state {
	READER_UNKNOWN = 0, /* not tried yet, or the host has never been reached */
	READER_INSTALLED, /* the host has the node package */
	READER_SENT, /* holter has sent it, and it runs as root */

	READER_DISABLED, /* send-reader = no */
	READER_NO_IMAGE, /* holter has no build for the host's CPU */
	READER_NO_SUDO, /* the login lacks unrestricted sudo without a password */
	READER_SUDO_TTY, /* sudoers has requiretty */
	READER_SUDO_NOEXEC, /* sudoers has noexec */
	READER_EXEC_DENIED, /* by noexec on every candidate directory, or by a security module */
	READER_NO_SPACE, /* every directory that allows execution is full */
	READER_NO_SESSION, /* sshd's MaxSessions leaves no room */
	READER_FAILED, /* it does not start, or keeps exiting */
};

/* Whether the host is known to be read by plain commands only. */
static inline bool reader_state_is_missing(enum reader_state state)
{
	return state >= READER_DISABLED;
}
