/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A change that holter meant to be temporary, and that nothing reverts automatically: a server out of rotation, or the
 * constraint of a move or restart. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum temp_change_kind {
	TEMP_CHANGE_MAINT = 0,
	TEMP_CHANGE_DRAIN,
	TEMP_CHANGE_WEIGHT,
	TEMP_CHANGE_CONSTRAINT,
	TEMP_CHANGE_KIND_COUNT
};

/* The file has these numbers. */
enum temp_change_reason {
	TEMP_CHANGE_SERVER_FAILED = 0,
	TEMP_CHANGE_NODE_DOWN,
	TEMP_CHANGE_UNFINISHED, /* its action would have taken it back */
	TEMP_CHANGE_HAPROXY_DOWN, /* a VIP was moved away from it */
	TEMP_CHANGE_STANDBY, /* it was DOWN, probably by design */
	TEMP_CHANGE_REASON_COUNT
};

struct temp_change {
	const char *subject; /* a server, as in "web/node2", or the ID of a constraint */
	enum temp_change_kind kind;
	enum temp_change_reason reason;
	int64_t weight; /* WEIGHT: the one that it had */
	int64_t epoch; /* CONSTRAINT: that of the first CIB with it */
	int64_t at_ms; /* by the current clock */
	int64_t stored_ms; /* the same before any clock step */
	const char *by; /* the user */
	const char *
		owner; /* the process whose action is still running (base/io/process_tag.h), or NULL */
	bool is_repaired; /* holter has restarted the server's service since */
};

struct temp_changes {
	struct temp_change *items;
	size_t count;
};
