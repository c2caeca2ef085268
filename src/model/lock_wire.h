/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A process that holds the action lock, which is flock(2) on a directory. It prints the frame
 * "HOST/BOOT-ID/DEVICE/INODE", and an empty one once it has the lock. It exits when its input ends. */

#pragma once

/* For holter-haproxy-ask, followed by a stats socket: locks that socket's directory. */
#define LOCK_WIRE_OPTION "--lock"

/* The exit status if another process has the lock. */
#define LOCK_WIRE_BUSY 75

/* Frees the lock of a host that lost its network while it held it. */
#define LOCK_WIRE_LIMIT_S 900
