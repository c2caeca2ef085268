/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The hosts on which the node reader does not run, or lacks rights: what holter cannot see there, and why. */

#pragma once

#include "base/reader_state.h"

struct arena;
struct cluster;

/* Why the reader gives no report in this state. `detail` is the host's error or CPU, or NULL. */
const char *unread_reason(enum reader_state state, const char *detail, struct arena *arena);

/* "keepalived and units on lb1 and lb2 not checked: send-reader is off", with a clause for each
 * cause, and likewise for databases. NULL if there is none, or `cluster` is NULL. */
const char *unread_describe(const struct cluster *cluster, struct arena *arena);
