/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What an error message of OpenSSH reveals about the host that it tried to reach. */

#pragma once

#include <stdbool.h>

#include "base/barrier.h"

enum ssh_error {
	SSH_ERROR_OTHER = 0, /* nothing: the name does not resolve, for example */
	SSH_ERROR_SILENCE, /* no packet came back */
	SSH_ERROR_HANG, /* its kernel accepted the connection, and sshd never responded */
	SSH_ERROR_CLOSED, /* it accepted the connection and closed it */
	SSH_ERROR_REFUSAL, /* it refused the connection or the login, or has an untrusted key */
};

enum ssh_error ssh_error_classify(const char *message);

/* Whether ssh failed on this host: at a socket, its configuration file or its user. */
bool ssh_error_is_local(const char *message);

/* BARRIER_NONE unless the same attempt would be denied again. */
enum barrier ssh_error_find_barrier(const char *message);

/* Whether a host that has denied the login offers a method that takes a password. */
bool ssh_error_wants_input(const char *message);

/* Whether ssh itself, not an agent, has failed to sign with a security key. */
bool ssh_error_wants_security_key(const char *message);

/* For a denied login through a proxy: whether it was denied there, and never reached the host. */
bool ssh_error_is_from_proxy(const char *message);

/* Whether a jump host has accepted the login, and then failed to reach the next host. */
bool ssh_error_has_passed_proxy(const char *message);

/* Whether pam_nologin has denied the login, whatever the password. It takes LogLevel=INFO. */
bool ssh_error_is_booting(const char *message);

/* With StrictHostKeyChecking=no, ssh only warns of that. */
bool ssh_error_has_changed_key(const char *message);
