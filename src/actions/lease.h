/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The cluster-wide part of the action lock: a lease in the attribute holter-lock of the CIB's <status> element. Every node applies CIB
 * updates in the same order, so an update whose XPath names the old value is a compare-and-swap. Up to 2.1.5, Pacemaker ignores it: it
 * starts no transition, does not raise the epoch, and is not written to disk.
 *
 * The holder renews the lease every few seconds. Whoever watches it stay unchanged takes it over, so no two clocks are compared. */

#pragma once

#include "actions/lock_attempt.h"
#include "model/tri.h"

struct engine;
struct io;
struct lease;

struct lease_options {
	struct io *io;
	struct engine *engine;
	/* Stands for a lock of this host that the caller holds: an earlier lease with the same origin has no live holder. Hexadecimal. */
	const char *origin;
	const char *command; /* its name, shown to whoever waits */
	lock_attempt_fn attempted;
	void (*lost)(void *user); /* another process has taken the lease over */
	void *user;
};

/* The strings are copied. */
struct lease *lease_new(const struct lease_options *options);

/* Tries once, and calls `attempted`. A lease that was taken is renewed until it is released. */
void lease_try(struct lease *lease);

/* TRI_UNKNOWN if it may have expired while holter stood still. The next renewal decides. */
int8_t lease_is_held(const struct lease *lease);

/* Gives the lease up if it is held, and calls `released` from the loop. A lease that cannot be released expires. */
void lease_release(struct lease *lease, void (*released)(void *user));

/* Does not release it. NULL is fine. */
void lease_free(struct lease *lease);
