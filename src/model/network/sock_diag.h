/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Dumps the kernel's sockets with sock_diag(7). Messages and attributes may be unaligned. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "base/slice.h"

/* Gets one socket's message. Returns false to end the dump, which then fails. */
typedef bool (*sock_diag_fn)(void *user, struct slice message);

/* `request` begins with a struct nlmsghdr. False if the dump is incomplete. */
bool sock_diag_dump(const void *request, size_t size, sock_diag_fn visit, void *user);

/* The value of an attribute behind the first `head_size` bytes; empty if there is none. */
struct slice sock_diag_find(struct slice message, size_t head_size, unsigned type);
