/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The kinds of entities that samples and accounts have, and their states. */

#pragma once

/* X(enumerator, word), in the order of a report. */
#define ACCOUNT_KINDS(X) \
	X(ACCOUNT_SERVICE, "service") /* of the service path */ \
	X(ACCOUNT_APPLICATION, "application") \
	X(ACCOUNT_NODE, "node") \
	X(ACCOUNT_RESOURCE, "resource") \
	X(ACCOUNT_PROMOTED, "promoted") /* the promoted instance of a resource; only of events */

#define X(id, word) id,
enum account_kind { ACCOUNT_KINDS(X) ACCOUNT_KIND_COUNT };
#undef X

enum account_state {
	ACCOUNT_UNKNOWN = 0, /* nobody looked, or the entity is not there */
	ACCOUNT_UP,
	ACCOUNT_PLANNED, /* a person took it down */
	ACCOUNT_MOVED, /* by the cluster, for a reason that is not known yet */
	ACCOUNT_DOWN,
};

#define ACCOUNT_CAUSE_SIZE 200

/* The number of signs in enum sample_trait. */
#define ACCOUNT_SIGNS 3

/* A damaged status can have an element without a name. */
#define ACCOUNT_NO_NAME "(null)"
