/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds programs that listen on the same port of this machine: the kernel distributes connections among them. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct listeners_rival {
	int64_t pid;
	int port;
};

/* Finds another process of the same program that listens on an address of this one, and does not belong to it. `proc` is
 * "/proc". False if there is none, or this user may not see it. */
bool listeners_find_rival(const char *proc, int64_t pid, struct listeners_rival *rival);
