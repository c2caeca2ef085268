/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Who is at the other end of a TCP connection within this host. */

#pragma once

#include <stdbool.h>

/* Whether the kernel confirms that this user or root has made the connection. */
bool peer_is_trusted(int fd);
