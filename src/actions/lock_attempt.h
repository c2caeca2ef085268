/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* One attempt at a time to take a part of the action lock (actions/lock.h). */

#pragma once

enum lock_attempt {
	LOCK_TAKEN = 0,
	LOCK_BUSY, /* a live process holds it */
	LOCK_UNDECIDED, /* it is not known yet whether its holder is alive */
	LOCK_UNAVAILABLE, /* it cannot be used from here */
};

/* Called from the loop. `detail` lasts for the call: for LOCK_BUSY and LOCK_UNDECIDED the holder, or NULL if that is unknown; for
 * LOCK_UNAVAILABLE the reason; for LOCK_TAKEN why a part is missing, or NULL. */
typedef void (*lock_attempt_fn)(void *user, enum lock_attempt attempt, const char *detail);
