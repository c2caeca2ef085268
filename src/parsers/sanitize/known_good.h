/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A daemon's check can fail because of its confinement, its user or its version. So it proves a
 * file invalid only if it accepts a known good one in the same way. Pure. */

#pragma once

#include <stdint.h>

#include "parsers/sanitize/conf_messages.h"

/* Has the daemon check the file in question, or else the text `known_good` in its place. Returns
 * TRI_TRUE if it accepts that, TRI_FALSE if it rejects it, and TRI_UNKNOWN if it did not finish. */
typedef int8_t known_good_check_fn(void *user, const char *known_good);

/* Returns whether the file is valid; TRI_UNKNOWN: it was not checked. */
int8_t known_good_judge(enum conf_daemon daemon, known_good_check_fn *check, void *user);
