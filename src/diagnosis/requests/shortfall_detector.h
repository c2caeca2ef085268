/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Detects missing successes.
 *
 * Any robot can cause a refusal, such as a failed handshake, a denial or a 4xx. A robot only adds
 * requests, whereas a fault turns successes into refusals. So this detector learns the rate of
 * both, and raises an alarm when successes are missing and unusual refusals explain that. In its
 * sums, `failed` counts the refusals. */

#pragma once

#include "diagnosis/requests/detector.h"

enum refusal_kind {
	REFUSAL_NONE = 0, /* the outcome is a failure, and belongs to the share detector */
	REFUSAL_RETRY, /* it takes no success away, so its share alone decides */
	REFUSAL_REDIRECT, /* clients get a response, so the loss is never total */
	REFUSAL_PLAIN,
	REFUSAL_COMMON, /* scans cause it all day, so it needs more evidence */
	REFUSAL_HANDSHAKE, /* likewise; clients also retry it, so it counts if it only lasts */
};

/* A warning needs refusals beyond all of these. */
struct refusal {
	enum refusal_kind kind;
	int64_t least;
	double share;
	double times; /* the usual share */
};

struct shortfall_rules {
	enum detector_pace pace;
	struct refusal refusal;
	bool is_proven; /* a rule has refused every request since HAProxy's start */
	bool is_unused; /* no request has ever succeeded here, by any protocol */
};

/* Each run is the latest polls, for as long as they support its claim. Files keep this order. */
enum shortfall_run {
	RUN_UNSERVED, /* no request has succeeded */
	RUN_DRY, /* hardly any has, and refusals may explain that */
	RUN_DIP, /* some are missing; during an alarm, all of its polls */
	RUN_FLOOD, /* refusals keep coming at several times their usual rate */
	RUN_BACK, /* the alarm is ending */
};

struct shortfall_state {
	struct detector_alarm alarm;
	struct recent_requests recent;
	struct request_sum runs[DETECTOR_RUNS];
	double slack_ms; /* the pause after which the flood is over */
	int64_t storm_ms; /* for which it has been too fast for port checks, without any success */
	int64_t calm_ms; /* since the last refusal */
};

/* Zero-initialize it. */
struct shortfall_detector {
	struct request_verdict verdict;
	bool has_onset; /* all requests have just begun to fail, and most are no port checks */
	bool is_ambiguous; /* the level does not rest on missing successes, so it has no known cause */
	double unusual_rate; /* refusals per millisecond in `verdict.current`, beyond the usual */
	struct shortfall_state state DETECTOR_PRIVATE;
};

/* These three work like those of share_detector.h. */
void shortfall_detector_seed(struct shortfall_detector *detector, struct request_sum before,
			     const struct shortfall_rules *rules);
void shortfall_detector_add(struct shortfall_detector *detector, struct request_sum increase,
			    const struct shortfall_rules *rules);
void shortfall_detector_close(struct shortfall_detector *detector);

/* The time in which so many successes and refusals usually come; -1 if that is unknown. */
double shortfall_detector_usual_ms(const struct shortfall_detector *detector, int64_t count,
				   bool with_refusals);

struct detector_record shortfall_detector_save(const struct shortfall_detector *detector);
void shortfall_detector_restore(struct shortfall_detector *detector,
				const struct detector_record *record);
