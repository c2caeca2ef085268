/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Holds the action lock for a login that cannot open the directory of HAProxy's socket. */

#pragma once

/* Locks the directory of this absolute path, as model/lock_wire.h describes. Returns the exit
 * status; with EXIT_FAILURE, errno has the reason and nothing was printed. */
int socket_lock_hold(const char *socket);
