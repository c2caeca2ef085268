/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Helpers that the database drivers share to report conditions such as lag or blocked sessions. */

#include "helpers/datastores/driver.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"

void driver_add_condition(struct datastore_poll *poll, struct datastore_condition condition)
{
	struct datastore_report *report = &poll->report;
	if (report->condition_count == DRIVER_LIST_MAX)
		return;
	if (report->condition_count == 0)
		poll->conditions = arena_array(poll->arena, DRIVER_LIST_MAX, sizeof(condition));
	poll->conditions[report->condition_count++] = condition;
	report->conditions = poll->conditions;
}

void driver_report(struct datastore_poll *poll, enum datastore_condition_kind kind,
		   const char *subject, int64_t figure)
{
	const struct datastore_condition condition = { .kind = kind,
						       .subject = subject,
						       .figure = figure };
	driver_add_condition(poll, condition);
}

void driver_add_follower(struct datastore_poll *poll, struct datastore_follower follower)
{
	struct datastore_report *report = &poll->report;
	if (report->follower_count == DRIVER_LIST_MAX)
		return;
	if (report->follower_count == 0)
		poll->followers = arena_array(poll->arena, DRIVER_LIST_MAX, sizeof(follower));
	poll->followers[report->follower_count++] = follower;
	report->followers = poll->followers;
}

/* Whether a symptom has lasted. While that is open, the report is undecided. */
static bool driver_confirms(struct datastore_poll *poll, struct trend_symptom *symptom,
			    uint64_t cause)
{
	const enum trend_verdict verdict = trend_follow(symptom, cause, clock_mono_ms());
	poll->report.is_undecided |= verdict == TREND_YOUNG || verdict == TREND_FADING;
	return verdict == TREND_LASTING || verdict == TREND_FADING;
}

bool driver_confirms_rise(struct datastore_poll *poll, struct trend_counter *counter, int64_t total)
{
	const bool has_risen = counter->is_known && total > counter->total;
	poll->report.is_undecided |= !counter->is_known && total > 0;
	counter->is_known = true;
	counter->total = total;
	return driver_confirms(poll, &counter->rising, has_risen);
}

int64_t driver_count_blocked(struct datastore_poll *poll, struct trend_symptom *symptom,
			     struct driver_waits waits)
{
	/* Sessions that wait without a timeout leave no gaps to bridge. */
	if (waits.lasting > 0) {
		trend_assume_lasting(symptom, waits.cause, clock_mono_ms());
		return driver_round(waits.sessions);
	}
	return driver_confirms(poll, symptom, waits.cause) ? MAX(driver_round(waits.sessions), 1)
							   : 0;
}

int64_t driver_round(int64_t figure)
{
	int64_t unit = 1;
	while (figure / unit >= 100)
		unit *= 10;
	return figure / unit * unit;
}
