/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Computes and formats how long a problem or incident has lasted. */

#include "diagnosis/wording/age.h"

#include <stdio.h>
#include <sys/param.h>

#include "base/clock.h"
#include "diagnosis/wording/headline.h"

struct age age_of_problem(const struct problems *problems, size_t index)
{
	const struct problem *items = problems->items;
	struct age age = { items[index].since_ms, items[index].over,
			   items[index].statement.is_dated };
	if (items[index].id != PROBLEM_BACKEND_DEGRADED)
		return age;
	/* It has lost so many servers since the last of them went down. */
	for (size_t i = index + 1, end = problem_effects_end(problems, index); i < end; i++) {
		if (items[i].about.kind == ENTITY_SERVER && !items[i].of_clients)
			age.since_ms = MAX(age.since_ms, items[i].since_ms);
	}
	return age;
}

struct age age_of_line(const struct problems *problems, size_t root)
{
	struct age age = age_of_problem(problems, root);
	if (problem_group_size(problems, root) == 1)
		return age;
	for (size_t i = problems->groups[root].first; i != PROBLEM_NO_CAUSE;
	     i = problem_group_next(problems, i)) {
		const struct age other = age_of_problem(problems, i);
		age.since_ms = MAX(age.since_ms, other.since_ms);
	}
	return age;
}

struct age age_of_incident(const struct live_incident *incident)
{
	if (headline_is_recovery(incident))
		return (struct age){ .since_ms = incident->cause_gone_ms };
	struct age age = { incident->cause.since_ms, incident->cause.over,
			   incident->cause.statement.is_dated };
	/* The headline of a service's outage does not name the milder fault that it grew out of. */
	const bool has_grown =
		incident->phase == LIVE_FAILING && incident->severity == SEVERITY_CRITICAL &&
		(incident->outage_ms > incident->seen_ms || !incident->is_from_start);
	if (has_grown && incident->location.at.kind == ENTITY_BACKEND &&
	    headline_is_general(incident))
		age.since_ms = MAX(age.since_ms, incident->outage_ms);
	return age;
}

char *age_text(struct age age, int64_t now_ms, char *out, size_t size)
{
	const int64_t age_ms = age.since_ms < 0 ? 0 : now_ms - age.since_ms;
	if (age_ms < 1000)
		out[0] = '\0';
	else if (age.is_past)
		snprintf(out, size, "%s %s", CLOCK_AGO(age_ms), clock_ago_word());
	else
		snprintf(out, size, "for %s", CLOCK_AGO(age_ms));
	return out;
}

char *age_note(struct age age, int64_t now_ms, char *out, size_t size)
{
	const char *text = AGE_TEXT(age, now_ms);
	out[0] = '\0';
	if (text[0] != '\0' && !age.is_stated)
		snprintf(out, size, " (%s)", text);
	return out;
}

struct rounded_time age_round_estimate(int64_t ms, int64_t rounding_ms)
{
	if (ms < 120000)
		return (struct rounded_time){ .number = (ms + rounding_ms) / 1000, .unit = "s" };
	return (struct rounded_time){ .number = (ms + rounding_ms * 60) / 60000, .unit = "m" };
}
