/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A stopgap is a change that holter meant to be temporary, and that nothing takes back by itself: a server out of rotation, or the
 * constraint of a move or restart. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum stopgap_kind {
	STOPGAP_MAINT = 0,
	STOPGAP_DRAIN,
	STOPGAP_WEIGHT,
	STOPGAP_CONSTRAINT,
	STOPGAP_KIND_COUNT
};

/* The file has these numbers. */
enum stopgap_reason {
	STOPGAP_SERVER_FAILED = 0,
	STOPGAP_NODE_DOWN,
	STOPGAP_UNFINISHED, /* its action would have taken it back */
	STOPGAP_HAPROXY_DOWN, /* a VIP was moved away from it */
	STOPGAP_STANDBY, /* it was DOWN, probably by design */
	STOPGAP_REASON_COUNT
};

struct stopgap {
	const char *subject; /* a server, as in "web/node2", or the ID of a constraint */
	enum stopgap_kind kind;
	enum stopgap_reason reason;
	int64_t weight; /* WEIGHT: the one that it had */
	int64_t epoch; /* CONSTRAINT: that of the first CIB with it */
	int64_t at_ms; /* by the current clock */
	int64_t stored_ms; /* the same before any clock step */
	const char *by; /* the user */
	const char *
		owner; /* the process whose action is still running (base/io/process_tag.h), or NULL */
	bool is_repaired; /* holter has restarted the server's service since */
};

struct stopgaps {
	struct stopgap *items;
	size_t count;
};
