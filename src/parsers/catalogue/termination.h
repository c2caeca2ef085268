/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The termination state in a line of HAProxy's access log. Source: "Stream state at disconnection"
 * in its configuration.txt. */

#pragma once

#include <stddef.h>

/* What ended the session, and in which phase. */
#define TERMINATION_LEN 2

/* Points to the state in a line of the default TCP, HTTP or HTTPS format. NULL if there is none,
 * or the session ended normally. */
const char *termination_find(const char *text, size_t len);
