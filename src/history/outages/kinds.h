/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The kinds of entities that samples and availability records have, and their states. */

#pragma once

/* X(enumerator, word), in the order of a report. */
#define AVAILABILITY_KINDS(X) \
	X(AVAILABILITY_SERVICE, "service") /* of the service path */ \
	X(AVAILABILITY_APPLICATION, "application") \
	X(AVAILABILITY_NODE, "node") \
	X(AVAILABILITY_RESOURCE, "resource") \
	X(AVAILABILITY_PROMOTED, \
	  "promoted") /* the promoted instance of a resource; only of events */

#define X(id, word) id,
enum availability_kind { AVAILABILITY_KINDS(X) AVAILABILITY_KIND_COUNT };
#undef X

enum availability_state {
	AVAILABILITY_UNKNOWN = 0, /* nobody looked, or the entity is not there */
	AVAILABILITY_UP,
	AVAILABILITY_PLANNED, /* a person took it down */
	AVAILABILITY_MOVED, /* by the cluster, for a reason that is not known yet */
	AVAILABILITY_DOWN,
};

#define AVAILABILITY_CAUSE_SIZE 200

/* The number of signs in enum sample_flag. */
#define AVAILABILITY_SIGNS 3

/* A damaged status can have an element without a name. */
#define AVAILABILITY_NO_NAME "(null)"
