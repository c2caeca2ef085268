/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Changes in a backend in which DOWN need not be a fault. A server that takes another role is no
 * event, a standby that dies is one, and so is a switchover as a whole. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "diagnosis/wording/change.h"

struct arena;
struct cluster_service;
struct haproxy;

struct role_rows {
	const struct haproxy *table;
	const struct hap_row *now; /* in `table` */
	const struct hap_row *before;
	int64_t elapsed_s;
};

struct role_change {
	const struct hap_row *server; /* NULL: there is no event */
	enum timeline_kind kind;
	const char *text; /* or NULL */
};

/* Whether role_change_find() applies to this backend. */
bool role_change_applies(const struct cluster_service *s);

/* False if the rows compare as those of any pool. `s` may be NULL. */
bool role_change_find(const struct cluster_service *s, const struct role_rows *rows,
		      struct arena *arena, struct role_change *out);
