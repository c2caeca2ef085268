/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What holter can see of a source. What it has not seen is neither up nor down. Pure. */

#pragma once

#include <stdbool.h>

#include "model/snapshot.h"

enum sight {
	SIGHT_AWAITED = 0, /* its first poll is under way */
	SIGHT_SEEN, /* its data is evidence */
	SIGHT_ABSENT, /* by design, so nothing is missing */
	SIGHT_OUT_OF_REACH, /* it may well work: holter lacks the rights or the means to ask */
	SIGHT_OVERDUE, /* it should respond, and does not */
};

enum sight sight_of(const struct snapshot_source *source);

/* Whether a source is out of reach or overdue. Any data that it has is from before. */
bool sight_is_lost(const struct snapshot_source *source);

/* Whether each source of a kind is seen or absent. */
bool sight_has_all(const struct snapshot *snapshot, enum section_kind kind);

/* The number of HAProxy sources that are not absent. */
size_t sight_count_haproxies(const struct snapshot *snapshot);

/* Whether the last poll reached the host, and failed as it does where no daemon runs. */
bool sight_found_nothing(const struct fetch_status *status);
