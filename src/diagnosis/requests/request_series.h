/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The requests of one frontend or backend, by name, across HAProxy's processes and hosts. Each
 * HAProxy adds its increases, and a round of them goes to the detectors (detector.h). Pure. */

#pragma once

#include "diagnosis/requests/lost_requests.h"
#include "diagnosis/requests/session_length.h"
#include "diagnosis/requests/share_detector.h"
#include "model/series.h"

/* The first track has all kinds of failure together, and each of the next has one kind of
 * refusal. A frontend's last track has all of its refusals, since one fault can show as several of
 * them. Files keep this order. */
#define REQUEST_TRACKS         7
#define REQUEST_BACKEND_TRACKS 5
#define REQUEST_REFUSALS       (REQUEST_TRACKS - 1)

struct request_increase {
	int64_t ms;
	int64_t counted_ms; /* in which a frontend has counted them, as after a reload; 0: `ms` */
	int64_t all; /* without failed handshakes */
	int64_t handshakes; /* completed ones */
	int64_t lost[FAILURE_MODE_COUNT]; /* by the index of the failure mode */
	struct served_delay
		timing; /* the responses of the slowest HAProxy, whether delayed or not */
	struct session_sum sessions; /* without its `ms` */
	bool is_hanging; /* as in struct share_rules */
	bool has_bad_server; /* one fails all of its requests, and its peers do not */
	bool has_clear_error; /* a server logs more than a warning */
	bool is_waiting; /* a server is silent, but may not have been for long enough to hang */
	bool denies_all; /* a rule has done so since HAProxy's start */
};

/* One HAProxy's open requests that a fault has caught, so that their timeouts are no new fault. */
struct request_backlog {
	int64_t hung; /* counted as failed already */
	int64_t stragglers;
};

/* Zero-initialize it, and set `type`. */
struct request_series {
	enum hap_type type;
	struct share_detector failures; /* track 0 */
	struct shortfall_detector refusals[REQUEST_TRACKS - 1]; /* the other tracks */
	struct recent_requests successes; /* without those of alarms; it has no failures */
	/* Indexes of the failure modes that dominate the failures: now, in the last round that had
	 * any, and in the last alarm. */
	size_t dominant;
	size_t latest;
	size_t past;
	size_t refusal; /* the failure mode that names the alarm of REQUEST_REFUSALS; 0: none */
	float weights[FAILURE_MODE_COUNT];
	double tolerated; /* as in struct share_rules */
	int64_t response_ms; /* the usual response time; -1: unknown */
	struct served_delay delay;
	struct served_delay lag; /* the same from a shorter time, for a notice; it is not saved */
	struct session_length sessions;
	int64_t alarm_ms; /* when its last alarm began; 0: unknown */
	bool is_failing_over; /* only servers that are about to leave the rotation lose requests */
	bool was_brief; /* its responses have been, so it serves no streams */
	struct series shares; /* failures per 1000 requests in each round */
	struct series usual_shares;
};

/* The increase of a proxy's last reading. `astray`: the errors of its HAProxy's frontends that no
 * backend has counted. */
struct request_increase request_series_count(const struct served_proxy *served, int64_t astray);

/* Counts hanging requests as failed now, and not again when they time out. */
void request_series_count_hung(struct request_increase *increase, const struct served_proxy *served,
			       struct request_backlog *backlog);

/* Leaves out streams that a timeout has ended. `timeout_ms` is 0 if it is unknown. */
void request_series_excuse_streams(struct request_series *series, struct request_increase *increase,
				   const struct hap_row *backend, int64_t timeout_ms);

void request_series_merge(struct request_increase *round, const struct request_increase *more);

/* All kinds of failure together. */
int64_t request_series_failed(const struct request_increase *increase);

/* Seeds, or adds to, the detector of each track. */
void request_series_seed(struct request_series *series, const struct request_increase *totals,
			 enum detector_pace pace);
void request_series_add(struct request_series *series, const struct request_increase *round,
			enum detector_pace pace);

/* Call it when an alarm ends, so that its failures do not name the next. */
void request_series_retire_name(struct request_series *series);

/* The response time if it has risen tenfold and stayed there, even below a delay; else -1. */
int64_t request_series_lag_ms(const struct request_series *series);

/* Whether its alarm is about requests that were lost before they reached it. */
bool request_series_is_diverted(const struct request_series *series);

/* The index of a failure mode, and that of the track that counts it. */
size_t request_series_index(enum problem_code code);
size_t request_series_track(const struct failure_mode *mode);

/* The track that speaks for a failure mode now. */
size_t request_series_find_track(const struct request_series *series,
				 const struct failure_mode *mode);

static inline const struct request_verdict *
request_series_verdict(const struct request_series *series, size_t track)
{
	return track == 0 ? &series->failures.verdict : &series->refusals[track - 1].verdict;
}

/* Whether the failures have a warning or worse. */
static inline bool request_series_is_failing(const struct request_series *series)
{
	return request_verdict_is_alarm(&series->failures.verdict);
}

/* The detector of all of a frontend's refusals. */
static inline const struct shortfall_detector *
request_series_all_refusals(const struct request_series *series)
{
	return &series->refusals[REQUEST_REFUSALS - 1];
}

/* Ends a track's alarm on other evidence. */
void request_series_close(struct request_series *series, size_t track);

struct detector_record request_series_save(const struct request_series *series, size_t track);
void request_series_restore(struct request_series *series, size_t track,
			    const struct detector_record *record);

/* What a track counts of an increase. */
struct request_sum request_series_sum(const struct request_increase *increase, enum hap_type type,
				      size_t track);

/* The current loss, if it has a level and this failure mode names it; else none. */
struct served_loss request_series_loss(const struct request_series *series,
				       const struct failure_mode *mode);
