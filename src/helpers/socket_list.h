/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Lists TCP sockets with ss, and reuses its output while the kernel has the same sockets. Starting ss costs far more than the query itself. */

#pragma once

#include <stdbool.h>

#include "model/network/tcp_table.h"

struct bytes;

/* Whether the host has so many connections that listing them is costly. */
bool socket_list_is_long(void);

/* The least pause after a search of the connections that began at this monotonic time. */
int64_t socket_list_pause_ms(int64_t begun_ms);

/* Changes with the sockets in this state; 0: unknown. */
uint64_t socket_list_stamp(enum tcp_table_state state);

/* As output_run(), for an ss command that lists only sockets in this state. `out` must be empty. Read from it only what a socket keeps for its
 * lifetime: addresses, inode and control group, but not queues or processes. */
bool socket_list_run(enum tcp_table_state state, const char *const *argv, struct bytes *out);
