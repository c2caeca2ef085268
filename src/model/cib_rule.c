/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Evaluates Pacemaker's rule expressions on node attributes, dates and resources. */

#include "model/cib_rule.h"

#include <ctype.h>
#include <string.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/same.h"
#include "model/cib.h"
#include "model/cib_option.h"

/* No clock on earth is further from UTC. */
#define ZONE_MAX_S ((int64_t)14 * 3600)

/* The range in which a time is; both ends are the same if its time zone is known. */
struct moment {
	int64_t earliest_s;
	int64_t latest_s;
};

/* Days since 1970 of a date of the Gregorian calendar. */
static int64_t cib_rule_days(int64_t year, int64_t month, int64_t day)
{
	/* Counts years from March, so that the leap day is the last one. */
	year -= month <= 2;
	int64_t era = (year >= 0 ? year : year - 399) / 400;
	int64_t of_era = year - era * 400;
	int64_t of_year = (153 * (month + (month > 2 ? -3 : 9)) + 2) / 5 + day - 1;
	return era * 146097 + of_era * 365 + of_era / 4 - of_era / 100 + of_year - 719468;
}

/* Reads exactly `count` digits, and moves `*s` behind them. */
static bool cib_rule_read_digits(const char **s, size_t count, int64_t *out)
{
	*out = 0;
	for (size_t i = 0; i < count; i++) {
		if (!isdigit((unsigned char)(*s)[i]))
			return false;
		*out = *out * 10 + ((*s)[i] - '0');
	}
	*s += count;
	return true;
}

static void cib_rule_skip(const char **s, const char *any)
{
	if (**s != '\0' && strchr(any, **s) != NULL)
		(*s)++;
}

/* "2026-11-24", "20261124", "2026-328" */
static bool cib_rule_read_date(const char **s, int64_t *days)
{
	int64_t year;
	int64_t month;
	int64_t day;
	if (!cib_rule_read_digits(s, 4, &year))
		return false;
	cib_rule_skip(s, "-/");
	size_t len = strspn(*s, "0123456789");
	if (len == 3) {
		cib_rule_read_digits(s, 3, &day);
		*days = cib_rule_days(year, 1, 1) + day - 1;
		return true;
	}
	if (!cib_rule_read_digits(s, 2, &month))
		return false;
	cib_rule_skip(s, "-/");
	if (!cib_rule_read_digits(s, 2, &day) || month < 1 || month > 12)
		return false;
	*days = cib_rule_days(year, month, day);
	return true;
}

/* "21:15:46", "2115"; 0 where there is none. */
static int64_t cib_rule_read_time(const char **s)
{
	static const int64_t units[] = { 3600, 60, 1 };
	int64_t seconds = 0;
	int64_t number;
	for (size_t i = 0; i < 3 && cib_rule_read_digits(s, 2, &number); i++) {
		seconds += number * units[i];
		cib_rule_skip(s, ":");
	}
	return seconds;
}

/* False if the format is unknown. */
static bool cib_rule_read_moment(const char *s, struct moment *out)
{
	int64_t days;
	s += strspn(s, " ");
	if (!cib_rule_read_date(&s, &days))
		return false;
	s += strspn(s, "T ");
	int64_t at = days * CLOCK_DAY_S + cib_rule_read_time(&s);
	s += strspn(s, " ");
	if (*s == '\0') {
		*out = (struct moment){ at - ZONE_MAX_S, at + ZONE_MAX_S };
		return true;
	}
	if (*s == '+' || *s == '-') {
		bool east = *s++ == '+';
		int64_t offset = cib_rule_read_time(&s);
		at += east ? -offset : offset;
	} else {
		cib_rule_skip(&s, "Z");
	}
	*out = (struct moment){ at, at };
	return *s == '\0';
}

static int8_t cib_rule_is_past(const struct moment *moment, int64_t now_s)
{
	if (moment->latest_s < now_s)
		return TRI_TRUE;
	return moment->earliest_s >= now_s ? TRI_FALSE : TRI_UNKNOWN;
}

int8_t cib_rule_date_holds(const struct cib_expression *e, int64_t now_s)
{
	struct moment from;
	struct moment to;
	if (now_s == RULE_NO_TIME || value_same(e->operation, "date_spec") || e->has_duration ||
	    (e->start != NULL && !cib_rule_read_moment(e->start, &from)) ||
	    (e->end != NULL && !cib_rule_read_moment(e->end, &to)))
		return TRI_UNKNOWN;

	if (value_same(e->operation, "gt"))
		return e->start == NULL ? TRI_FALSE : cib_rule_is_past(&from, now_s);
	/* Both ends belong to the range: it has begun if the start is past one second later. */
	int8_t ended = e->end == NULL ? TRI_FALSE : cib_rule_is_past(&to, now_s);
	int8_t not_ended = ended == TRI_UNKNOWN ? ended : tri_of(ended == TRI_FALSE);
	if (value_same(e->operation, "lt"))
		return e->end == NULL ? TRI_FALSE
				      : tri_and(not_ended, tri_of(to.earliest_s != now_s));
	if ((e->operation != NULL && !value_same(e->operation, "in_range")) ||
	    (e->start == NULL && e->end == NULL))
		return TRI_FALSE;
	int8_t begun = e->start == NULL ? TRI_TRUE : cib_rule_is_past(&from, now_s + 1);
	return tri_and(begun, not_ended);
}

/* Before Pacemaker 2.1.8, no provider meant that the agent has none. */
static bool cib_rule_resource_holds(const struct cib_expression *e,
				    const struct rule_subject *subject)
{
	bool is_old = subject->features < CIB_FEATURES(3, 19, 5);
	for (size_t i = 0; subject->agent != NULL && i < ARRAY_SIZE(e->agent); i++) {
		if ((e->agent[i] != NULL || (i == 1 && is_old)) &&
		    !same_or_none(e->agent[i], subject->agent[i]))
			return false;
	}
	return subject->agent != NULL;
}

static int8_t cib_rule_expression_holds(const struct cib_expression *e,
					const struct rule_subject *subject)
{
	switch (e->kind) {
	case CIB_EXPRESSION_ATTRIBUTE:
		return subject->node_holds == NULL || e->attribute == NULL ||
				       e->operation == NULL || value_same(e->attribute, "#role")
			       ? TRI_FALSE
			       : subject->node_holds(subject->user, e);
	case CIB_EXPRESSION_DATE: return cib_rule_date_holds(e, subject->now_s);
	case CIB_EXPRESSION_RESOURCE: return tri_of(cib_rule_resource_holds(e, subject));
	case CIB_EXPRESSION_OPERATION:
		return tri_of(
			same_text(e->name, subject->task) &&
			(e->interval == NULL || value_ms(e->interval, 0) == subject->interval_ms));
	case CIB_EXPRESSION_RULE: return cib_rule_holds(e->rule, subject);
	default: return TRI_UNKNOWN;
	}
}

int8_t cib_rule_holds(const struct cib_rule *rule, const struct rule_subject *subject)
{
	int8_t result = tri_of(!rule->any);
	for (size_t i = 0; i < rule->expression_count && result != tri_of(rule->any); i++) {
		int8_t holds = cib_rule_expression_holds(&rule->expressions[i], subject);
		if (holds != tri_of(!rule->any))
			result = holds;
	}
	return result;
}
