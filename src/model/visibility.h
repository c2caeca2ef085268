/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What holter can see of a source. What it has not seen is neither up nor down. Pure. */

#pragma once

#include <stdbool.h>

#include "model/snapshot.h"

enum visibility {
	VISIBILITY_AWAITED = 0, /* its first poll is under way */
	VISIBILITY_SEEN, /* its data is evidence */
	VISIBILITY_ABSENT, /* by design, so nothing is missing */
	VISIBILITY_OUT_OF_REACH, /* it may well work: holter lacks the rights or the means to ask */
	VISIBILITY_OVERDUE, /* it should respond, and does not */
};

enum visibility visibility_of(const struct snapshot_source *source);

/* Whether a source is out of reach or overdue. Any data that it has is from before. */
bool visibility_is_lost(const struct snapshot_source *source);

/* Whether it is lost, and its last poll has ended with a reason. Until then, an overdue source may
 * be merely slow, so nothing that could do harm should go by visibility_is_lost(). */
bool visibility_has_failed(const struct snapshot_source *source);

/* What keeps holter from a source on another host that has failed for lack of a login or of sudo
 * there; else BARRIER_NONE. */
enum barrier visibility_barrier(const struct snapshot_source *source);

/* Whether no source has ever had data. */
bool visibility_has_nothing(const struct snapshot *snapshot);

/* Whether each source that is not absent has failed in ssh. */
bool visibility_reaches_no_host(const struct snapshot *snapshot);

/* Whether its data is old although no poll has failed: a response is overdue, or a file is old. */
bool visibility_is_stale(const struct snapshot_source *source);

/* Whether it is seen, and its data is of the present. */
bool visibility_is_current(const struct snapshot_source *source);

/* The same if it also has a section. `source` may be NULL. */
bool visibility_has_current_data(const struct snapshot_source *source);

/* Whether it has data, however old. */
bool visibility_was_ever_seen(const struct snapshot_source *source);

/* Whether a poll could bring data: it is neither absent nor an HAProxy without statistics. */
bool visibility_expects_data(const struct snapshot_source *source);

/* The CIB, as a source that these functions accept. It borrows from the snapshot. */
struct snapshot_source visibility_cib(const struct snapshot *snapshot);

bool visibility_has_current_cib(const struct snapshot *snapshot);

/* Whether each source of a kind is seen or absent. */
bool visibility_has_all(const struct snapshot *snapshot, enum section_kind kind);

/* The number of HAProxy sources that are not absent. */
size_t visibility_count_haproxies(const struct snapshot *snapshot);

/* Whether the last poll reached the host, and failed as it does where no daemon runs. */
bool visibility_found_nothing(const struct fetch_status *status);
