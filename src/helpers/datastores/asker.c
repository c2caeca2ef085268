/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "helpers/datastores/asker.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"

void asker_add_condition(struct datastore_poll *poll, struct datastore_condition condition)
{
	struct datastore_report *report = &poll->report;
	if (report->condition_count == ASKER_LIST_MAX)
		return;
	if (report->condition_count == 0)
		poll->conditions = arena_array(poll->arena, ASKER_LIST_MAX, sizeof(condition));
	poll->conditions[report->condition_count++] = condition;
	report->conditions = poll->conditions;
}

void asker_report(struct datastore_poll *poll, enum datastore_condition_kind kind,
		  const char *subject, int64_t figure)
{
	const struct datastore_condition condition = { .kind = kind,
						       .subject = subject,
						       .figure = figure };
	asker_add_condition(poll, condition);
}

void asker_add_follower(struct datastore_poll *poll, struct datastore_follower follower)
{
	struct datastore_report *report = &poll->report;
	if (report->follower_count == ASKER_LIST_MAX)
		return;
	if (report->follower_count == 0)
		poll->followers = arena_array(poll->arena, ASKER_LIST_MAX, sizeof(follower));
	poll->followers[report->follower_count++] = follower;
	report->followers = poll->followers;
}

/* Whether a symptom has lasted. While that is open, the report is undecided. */
static bool asker_confirms(struct datastore_poll *poll, struct trend_symptom *symptom,
			   uint64_t cause)
{
	const enum trend_verdict verdict = trend_follow(symptom, cause, clock_mono_ms());
	poll->report.is_undecided |= verdict == TREND_YOUNG || verdict == TREND_FADING;
	return verdict == TREND_LASTING || verdict == TREND_FADING;
}

bool asker_confirms_rise(struct datastore_poll *poll, struct trend_counter *counter, int64_t total)
{
	const bool has_risen = counter->is_known && total > counter->total;
	poll->report.is_undecided |= !counter->is_known && total > 0;
	counter->is_known = true;
	counter->total = total;
	return asker_confirms(poll, &counter->rising, has_risen);
}

int64_t asker_count_blocked(struct datastore_poll *poll, struct trend_symptom *symptom,
			    struct asker_waits waits)
{
	/* Sessions that wait without a timeout leave no gaps to bridge. */
	if (waits.lasting > 0) {
		trend_assume_lasting(symptom, waits.cause, clock_mono_ms());
		return asker_round(waits.sessions);
	}
	return asker_confirms(poll, symptom, waits.cause) ? MAX(asker_round(waits.sessions), 1) : 0;
}

int64_t asker_round(int64_t figure)
{
	int64_t unit = 1;
	while (figure / unit >= 100)
		unit *= 10;
	return figure / unit * unit;
}
