/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What the two detectors have in common: share_detector.h watches the share of failures, and
 * shortfall_detector.h the successes that are missing. doc/alarms.md is their contract. Both are
 * pure and know only durations, so live polls and recorded ones get the same verdict. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "diagnosis/requests/recent_requests.h"
#include "diagnosis/requests/request_sum.h"
#include "model/severity.h"

/* Any other file that touches a detector's state gets a warning. */
#ifdef DETECTOR_SOURCE
#define DETECTOR_PRIVATE
#else
#define DETECTOR_PRIVATE __attribute__((deprecated("private to the detector")))
#endif

/* The points at which a share may have changed. */
#define DETECTOR_SLICES 12

/* The sums of a shortfall detector. */
#define DETECTOR_RUNS 5

/* So many failures in a row are a total loss. */
#define DETECTOR_TOTAL_LEAST 6

enum detector_pace {
	DETECTOR_CONTINUOUS = 0, /* the next poll is seconds away, so a burst can be waited out */
	DETECTOR_PERIODIC,
	DETECTOR_ONCE, /* no poll follows, so less evidence must do */
};

/* All that other files know of a detector. */
struct request_verdict {
	enum severity level;
	bool is_total; /* no request succeeds */
	bool is_undecided; /* the next seconds may change the level, so a check polls again */
	struct request_sum current; /* the requests that have this level */
	struct request_sum usual; /* about a day before those, without alarms */
	double usual_share; /* to show; it includes `current` if that is steady and no alarm */
	struct request_sum past; /* those of the last alarm that has ended */
	int64_t past_age_ms;
	int64_t idle_ms; /* since the last request, other than the usual port checks */
};

static inline bool request_verdict_is_alarm(const struct request_verdict *verdict)
{
	return verdict->level >= SEVERITY_WARNING;
}

/* Whether the detector has had no request, and not even a seed. */
static inline bool request_verdict_is_blank(const struct request_verdict *verdict)
{
	return verdict->current.all + verdict->usual.all + verdict->past.all == 0;
}

/* A detector as a state file has it. */
struct detector_record {
	enum severity level;
	bool is_total;
	struct request_sum usual;
	struct request_sum past;
	int64_t past_age_ms;
	int64_t idle_ms;
	int64_t idle_failed;
	int64_t slack_ms;
	struct recent_requests recent;
	size_t count;
	struct request_sum slices[DETECTOR_SLICES]; /* the parts of `current`, the oldest first */
	struct request_sum runs[DETECTOR_RUNS];
};

/* The state that both detectors have. */
struct detector_alarm {
	enum severity level;
	struct request_sum usual;
	struct request_sum past;
	int64_t past_age_ms;
	struct request_sum idle; /* its failures are port checks */
	struct request_sum fresh; /* the polls that a check has made itself, after its first */
};
