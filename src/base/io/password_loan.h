/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lets a holter that this one starts use its passwords. They pass through a socket that only
 * the two processes have, from one protected page (base/io/password.h) to the other. */

#pragma once

#include <stdbool.h>

/* The socket's number in the child. */
#define PASSWORD_LOAN_FD 3

/* Whether a request as root could still gain this host a password to hand over. */
bool password_loan_awaits_login(const char *host);

/* Returns the child's end of a socket with the passwords that these hosts (NULL-terminated, or NULL)
 * have accepted. The caller closes it. -1 if there are none. */
int password_loan_open(const char *const *hosts);

/* Discards the passwords that a child has found to be wrong. Call it before one is sent. */
void password_loan_read_reports(void);

/* Takes the passwords from the parent, if it has sent any. */
void password_loan_take(void);

/* Tells the parent if a host has rejected one. Otherwise each further child would try it too, until
 * the account is locked. */
void password_loan_report(void);

/* Erases them, before anything that the hosts have sent is parsed at length. */
void password_loan_end(void);
