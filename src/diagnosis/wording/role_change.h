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

struct role_change {
	const struct hap_row *row; /* of a server or a backend; NULL: there is no event */
	enum timeline_kind kind;
	const char *text; /* or NULL */
	const struct hap_row *primaries[2]; /* those that an event of a backend names, or NULL */
};

/* Compares one row. False if it compares like that of any pool. `s` and `before` may be NULL. */
bool role_change_find(const struct cluster_service *s, const struct hap_row *before,
		      const struct hap_row *now, struct arena *arena, struct role_change *out);

/* The servers of one backend that became or ceased to be a primary between two polls. */
struct role_tally {
	const struct cluster_service *service; /* NULL: there are none */
	int gain; /* in the number of primaries */
	int64_t outage_s; /* how long ago the backend went down, if it was down before; else 0 */
	struct role_turn {
		const struct hap_row *server; /* or NULL */
		int64_t former_s; /* how long ago its former state began; -1: unknown */
	} promoted, demoted;
};

/* Notes the change of a server's row, or after those of their backend's. `elapsed_s` is the age of
 * `before`. `s` and `before` may be NULL. */
void role_change_tally(struct role_tally *tally, const struct cluster_service *s,
		       const struct hap_row *before, const struct hap_row *now, int64_t elapsed_s);

/* What the tally amounts to: a switchover, a second primary, or the end of that. Clears the tally.
 * `table` has its rows. */
struct role_change role_change_conclude(struct role_tally *tally, const struct haproxy *table,
					struct arena *arena);
