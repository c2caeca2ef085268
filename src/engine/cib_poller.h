/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads Pacemaker's configuration (the CIB) beside its status, and again when the status shows that it has changed. It
 * is no source of its own: nothing in the status needs it.
 *
 * The status gives the time of the last change in whole seconds. So the CIB is read again with each answer of crm_mon
 * in the second that follows, or another change in the same second would be missed. It is also read for facts that only
 * its status part explains. A failed reading is tried again. */

#pragma once

#include <stdbool.h>

#include "collectors/source.h"
#include "engine/follow_up.h"
#include "engine/poller.h"
#include "model/snapshot.h"

struct pacemaker;

/* Size of the key that identifies a configuration. */
#define CIB_KEY_SIZE 512

struct cib_poller {
	struct query query; /* without a poller if this source has no CIB */
	const char *reason; /* why there is no poller */
	const struct poller
		*bringer; /* reads the status, and the CIB with it; NULL: `query` reads the CIB */
	char key[CIB_KEY_SIZE]; /* of the status for which the CIB was read; "" for none */
	int64_t key_ms; /* when the key last changed; monotonic */
	size_t untold; /* how many facts of the status only the CIB explains */
	int64_t followed_ms; /* when the last status was read that made us read the CIB; monotonic */
};

/* Makes the poller for the configuration of this source, unless there is one. `cib` must be zeroed before the first call. */
void cib_poller_init(struct cib_poller *cib, const struct source *pacemaker,
		     struct query_scheduler *scheduler);
/* Sets the poller of the status. Call this before the start. */
void cib_poller_set_status(struct cib_poller *cib, const struct poller *status);
/* Reads the CIB again with the next status, whether that has changed or not. */
void cib_poller_forget(struct cib_poller *cib);

/* `asked` is a struct cib_poller. If the status could not be read, a single reading does not wait for the CIB, which would fail too. */
extern const struct follow_up_kind cib_follow_up;
