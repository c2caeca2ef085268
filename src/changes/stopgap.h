/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A stopgap is a server that holter has taken out of rotation because of a fault. HAProxy does not bring it back. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum stopgap_kind { STOPGAP_MAINT = 0, STOPGAP_DRAIN, STOPGAP_WEIGHT, STOPGAP_KIND_COUNT };

struct stopgap {
	const char *server; /* "web/node2" */
	enum stopgap_kind kind;
	int64_t weight; /* WEIGHT: the one that it had */
	int64_t at_ms;
	const char *by; /* the user */
	bool for_node; /* its node was down; otherwise its own service failed */
	bool is_repaired; /* holter has restarted that service since */
};

struct stopgaps {
	struct stopgap *items;
	size_t count;
};
