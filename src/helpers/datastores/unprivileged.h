/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gives up root's rights, in a child that handles what a server sends. */

#pragma once

#include <stdbool.h>
#include <sys/types.h>

struct bytes;

/* Irreversible. False if the process still has them. */
bool unprivileged_become(void);

/* The same under another ID, so that no parser can read the password in a client's environment. */
bool unprivileged_become_client(void);

/* The same for root, if a daemon admits only this user. */
bool unprivileged_become_user(uid_t uid, gid_t gid);

typedef bool (*unprivileged_parser)(const void *input, struct bytes *out);

/* Calls `parse` in such a child, whose only descriptor is `fd` (-1: none), and appends its output,
 * which is untrusted. False if the child or `parse` fails. */
bool unprivileged_parse(unprivileged_parser parse, const void *input, int fd, struct bytes *out);
