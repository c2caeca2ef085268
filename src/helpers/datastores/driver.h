/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A driver queries one kind of database or broker. Each server has a process of its own, which
 * calls the driver every few seconds, so a driver can block. Its queries are fixed and read-only.
 * It finds credentials and connects as root, and reads responses only in a session (datastore_session.h). */

#pragma once

#include <stddef.h>

#include "helpers/datastores/link.h"
#include "helpers/datastores/list.h"
#include "helpers/datastores/target.h"
#include "helpers/datastores/trend.h"
#include "model/datastores/datastore.h"

struct arena;
struct login_client;

/* One poll of one server. */
struct datastore_poll {
	const struct datastore_target *target;
	struct datastore_link *link; /* closed between polls */
	struct login_client *tls_client; /* in a session with TLS, it runs the queries; else NULL */
	void *memory; /* datastore_driver.memory_size bytes: zeros at first, and kept between polls */
	struct arena *arena; /* of this poll and its report */
	struct datastore_report report; /* with its profile, address and port */
	struct datastore_condition *conditions; /* these two are private */
	struct datastore_follower *followers;
};

struct datastore_driver {
	size_t memory_size;
	/* Fills in the report, and returns its `access`. */
	enum datastore_access (*ask)(struct datastore_poll *poll);
};

#define X(name, ...) extern const struct datastore_driver name;
DATASTORE_KINDS(X)
#undef X

#define DRIVER_LIST_MAX 64

/* Both append to the report, up to that limit. Their strings must last as long as the arena. */
void driver_add_condition(struct datastore_poll *poll, struct datastore_condition condition);
void driver_add_follower(struct datastore_poll *poll, struct datastore_follower follower);

/* Adds a condition that names no session. */
void driver_report(struct datastore_poll *poll, enum datastore_condition_kind kind,
		   const char *subject, int64_t figure);

/* Whether a counter keeps rising (trend_follow()). While that is open, the report is undecided, and
 * the next poll comes sooner. */
bool driver_confirms_rise(struct datastore_poll *poll, struct trend_counter *counter,
			  int64_t total);

/* The sessions that one poll finds waiting. */
struct driver_waits {
	uint64_t cause; /* 0: there are none, or they are passing */
	int64_t sessions;
	int64_t lasting; /* those that have waited for TREND_LASTING_MS */
};

/* How many count as blocked: all, once one has waited long or they keep being replaced. */
int64_t driver_count_blocked(struct datastore_poll *poll, struct trend_symptom *symptom,
			     struct driver_waits waits);

/* Rounds down to two significant digits, so that a report changes less often. */
int64_t driver_round(int64_t figure);
