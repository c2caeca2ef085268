/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The periods in which a node, resource or service was no longer configured. Events cannot tell: a
 * deleted resource takes its last stop with it, and a removed node never rejoins. Pure. */

#pragma once

#include <stdint.h>

#include "base/map.h"
#include "base/vec.h"
#include "history/outages/kinds.h"

struct removal {
	enum availability_kind kind;
	const char *name;
	int64_t from_ms;
	int64_t to_ms; /* when it was configured again; else INT64_MAX */
};

/* Zero-initialize. */
struct removals {
	struct vec all; /* struct removal, in the order in which they began */
	struct vec histories; /* for each name, a struct vec of indexes into `all` */
	struct map names[AVAILABILITY_KIND_COUNT]; /* to indexes into `histories` */
};

void removals_done(struct removals *removals);

/* Call these in the order of time; a repeated call has no effect. `name` is borrowed. */
void removals_begin(struct removals *removals, enum availability_kind kind, const char *name,
		    int64_t at_ms);
void removals_end(struct removals *removals, enum availability_kind kind, const char *name,
		  int64_t at_ms);

/* The removal that is in effect at a time, or else the next one, or NULL. `name` may be NULL. */
const struct removal *removals_find(const struct removals *removals, enum availability_kind kind,
				    const char *name, int64_t at_ms);
