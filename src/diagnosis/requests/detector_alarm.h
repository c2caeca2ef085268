/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The numbers and steps that both detectors use. Only they include this, and before any other
 * header. */

#pragma once

#define DETECTOR_SOURCE

#include "base/clock.h"
#include "diagnosis/requests/detector.h"

/* Evidence (request_sum.h). A site has a million polls of backends a day, so a change that is
 * searched for at each of them needs the most. A limit is tested only once for each change. */
#define EVIDENCE_STRONG 15
#define EVIDENCE_FAIR   9
#define EVIDENCE_WEAK   5
#define EVIDENCE_HINT   3

/* Counts of requests. */
#define FEW_LEAST   3 /* one or two prove nothing */
#define ALARM_LEAST 10
#define ROBOT_LEAST 15 /* a crawler or a scan can explain fewer */
#define KNOWN_LEAST 1000 /* they show a usual share well */

#define NEARLY_ALL 0.9
#define HALF       0.5

#define TOTAL_MS   2000 /* a shorter loss of all requests is a burst */
#define BURST_MS   5000 /* likewise of some; also the longest pause between a check's polls */
#define LASTING_MS 30000 /* likewise of a few */

/* Successes must last this long to end an alarm. A poll every 2s can come a little early. */
#define RECOVERY_MS 1500

static inline bool detector_is_alarmed(const struct detector_alarm *alarm)
{
	return alarm->level >= SEVERITY_WARNING;
}

/* Begins a poll. `port_checks` is their usual number per millisecond. */
void detector_age(struct detector_alarm *alarm, struct request_sum increase, double port_checks);

void detector_learn(struct detector_alarm *alarm, struct request_sum more);

/* Whether requests have stayed away for a minute, and for ten times their gap in `current`. */
bool detector_has_expired(const struct detector_alarm *alarm, struct request_sum current);

/* Ends the level of `current` without a recovery. */
void detector_close(struct detector_alarm *alarm, struct request_sum current);

struct request_verdict detector_conclude(const struct detector_alarm *alarm,
					 struct request_sum current, bool is_total,
					 enum detector_pace pace);

/* These leave the slices, the rates and `is_total` to the caller. */
struct detector_record detector_save(const struct detector_alarm *alarm);
struct detector_alarm detector_restore(const struct detector_record *record);
