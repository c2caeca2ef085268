/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The life of an alarm apart from its detection: what is usual, its end, and its verdict. */

#include "diagnosis/requests/detector_alarm.h"

#include <math.h>
#include <sys/param.h>

void detector_age(struct detector_alarm *alarm, struct request_sum increase, double port_checks)
{
	alarm->past_age_ms += increase.ms;
	alarm->fresh = request_sum_plus(alarm->fresh, increase);
	if (increase.ms >= BURST_MS)
		alarm->fresh = (struct request_sum){ 0 };

	/* Port checks are counted over the whole pause: one poll is too short to show their rate. */
	struct request_sum *idle = &alarm->idle;
	*idle = request_sum_plus(*idle, increase);
	const double failed = (double)idle->failed;
	const double usual = port_checks * (double)idle->ms;
	if (request_sum_good(increase) > 0 ||
	    (failed > usual && request_sum_surprise(failed, usual) >= EVIDENCE_HINT))
		*idle = (struct request_sum){ 0 };
}

void detector_learn(struct detector_alarm *alarm, struct request_sum more)
{
	struct request_sum *usual = &alarm->usual;
	*usual = request_sum_plus(*usual, more);
	const double kept = fmax((double)CLOCK_DAY_MS / fmax((double)usual->ms, 1),
				 KNOWN_LEAST / fmax((double)usual->all, 1));
	if (kept < HALF)
		*usual = (struct request_sum){ llround(kept * (double)usual->failed),
					       llround(kept * (double)usual->all),
					       llround(kept * (double)usual->ms) };
}

bool detector_has_expired(const struct detector_alarm *alarm, struct request_sum current)
{
	const int64_t gap_ms = (current.ms - alarm->idle.ms) / MAX(current.all, 1);
	return alarm->level != SEVERITY_OK &&
	       alarm->idle.ms >= MAX(CLOCK_MINUTE_MS, ALARM_LEAST * gap_ms);
}

void detector_close(struct detector_alarm *alarm, struct request_sum current)
{
	if (detector_is_alarmed(alarm)) {
		alarm->past = current;
		alarm->past_age_ms = MIN(alarm->idle.ms, current.ms);
		alarm->past.ms -= alarm->past_age_ms;
	}
	alarm->level = SEVERITY_OK;
}

struct request_verdict detector_conclude(const struct detector_alarm *alarm,
					 struct request_sum current, bool is_total,
					 enum detector_pace pace)
{
	struct request_verdict v = { .level = alarm->level,
				     .is_total = is_total,
				     .current = current,
				     .usual = alarm->usual,
				     .past = alarm->past,
				     .past_age_ms = alarm->past_age_ms,
				     .idle_ms = alarm->idle.ms };
	const bool is_steady = !detector_is_alarmed(alarm) && current.ms >= LASTING_MS;
	v.usual_share = request_sum_share(is_steady ? request_sum_plus(v.usual, current) : v.usual);
	const struct request_sum fresh = alarm->fresh;
	/* A fault that began and ended between two checks fills the counters like one that goes on.
	 * It is past if a fresh request should have failed, and none has. The level itself stays,
	 * so that the next failure confirms it. */
	v.is_undecided =
		pace != DETECTOR_CONTINUOUS && v.level == SEVERITY_CRITICAL && fresh.failed == 0;
	if (v.is_undecided && (double)fresh.all * request_sum_share(current) >= 1) {
		v.level = SEVERITY_OK;
		v.is_total = false;
		v.past = (struct request_sum){ current.failed,
					       MAX(current.all - fresh.all, current.failed),
					       MAX(current.ms - fresh.ms, 0) };
		v.past_age_ms = fresh.ms;
		v.current = fresh;
	}
	return v;
}

struct detector_record detector_save(const struct detector_alarm *alarm)
{
	return (struct detector_record){ .level = alarm->level,
					 .usual = alarm->usual,
					 .past = alarm->past,
					 .past_age_ms = alarm->past_age_ms,
					 .idle_ms = alarm->idle.ms,
					 .idle_failed = alarm->idle.failed };
}

struct detector_alarm detector_restore(const struct detector_record *record)
{
	return (struct detector_alarm){ .level = record->level,
					.usual = record->usual,
					.past = record->past,
					.past_age_ms = record->past_age_ms,
					.idle = { record->idle_failed, record->idle_failed,
						  record->idle_ms } };
}
