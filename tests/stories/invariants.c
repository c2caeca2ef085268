/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Each invariant is a function that returns whether it holds at one second. */

#include "stories/invariants.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "stories/expect.h"

/* These can be critical as a hazard, while every client is served. */
#define CLUSTER_FAULTS \
	(1U << STORY_RESOURCE | 1U << STORY_VIP | 1U << STORY_HAPROXY | 1U << STORY_NODE)

#define FLAPPING_WINDOW_S 600
#define FLAPPING_OUTAGES  3
#define WARNING_DELAY_S   120
#define DAY_S             86400

struct moment {
	const struct trace *trace, *twin;
	const struct expectation *twin_due; /* by second */
	struct expect_bounds bounds;
	uint32_t services; /* all */
	int at_s;
	/* Negative indices of these two are the seconds before. */
	const struct trace_second *shown;
	const struct expectation *due;
	const struct trace_message *fresh, *end; /* the messages of this second */
};

#define FOREACH_FRESH(message, m) \
	for (const struct trace_message *message = (m)->fresh; (message) < (m)->end; (message)++)
#define FOREACH_SENT(message, m) \
	for (const struct trace_message *message = (m)->trace->messages; (message) < (m)->end; \
	     (message)++)

static bool invariants_is_open(const struct moment *m, const struct trace_message *message)
{
	return message->what != TRACE_END && (message->next == NULL || message->next >= m->end);
}

static bool invariants_is_last(const struct moment *m)
{
	return m->trace->story->settle_s > 0 && m->at_s == m->trace->length_s - 1;
}

/* What has been expected of a running holter throughout the last seconds. Held counts as critical. */
static struct expectation invariants_due_for(const struct moment *m, int length_s)
{
	struct expectation due = { .critical = m->services,
				   .served = m->services,
				   .has_names = true,
				   .is_in_sight = true };
	for (int i = 0; i <= length_s; i++) {
		if (i > m->at_s || !m->shown[-i].has_screen)
			return (struct expectation){ 0 };
		due.critical &= m->due[-i].critical | m->due[-i].held;
		due.served &= m->due[-i].served;
		due.has_names &= m->due[-i].has_names;
		due.is_in_sight &= m->due[-i].is_in_sight;
	}
	return due;
}

static bool invariants_has_had(const struct moment *m, uint32_t kinds, int length_s)
{
	for (int i = 0; i <= MIN(length_s, m->at_s); i++) {
		if ((m->shown[-i].kinds & kinds) != 0)
			return true;
	}
	return false;
}

/* The most outages that one of these services has begun on the screen in that time. */
static int invariants_count_outages(const struct moment *m, uint32_t services, int since_s,
				    int until_s)
{
	int most = 0;
	for (int i = 0; i < m->trace->story->service_count; i++) {
		int count = 0;
		bool was_out = true;
		for (int at_s = MAX(since_s, 0); story_has(services, i) && at_s <= until_s;
		     at_s++) {
			const struct trace_second *then = &m->trace->seconds[at_s];
			if (!then->has_screen)
				continue;
			count += story_has(then->outage, i) && !was_out;
			was_out = story_has(then->outage, i);
		}
		most = MAX(most, count);
	}
	return most;
}

static bool invariants_floor(const struct moment *m)
{
	if (m->due->critical != 0)
		return m->shown->status == SEVERITY_CRITICAL;
	return m->due->warning == 0 || m->shown->status >= SEVERITY_WARNING;
}

static bool invariants_missing(const struct moment *m)
{
	return m->due->missing == 0 || m->shown->status >= SEVERITY_WARNING;
}

static bool invariants_held(const struct moment *m)
{
	return m->due->held == 0 || m->shown->status == SEVERITY_CRITICAL;
}

static bool invariants_ceiling(const struct moment *m)
{
	if ((m->shown->failing & m->due->healthy) != 0)
		return false;
	if (invariants_is_last(m))
		return m->shown->status == SEVERITY_OK;
	return m->shown->status != SEVERITY_CRITICAL || m->due->served != m->services ||
	       invariants_has_had(m, CLUSTER_FAULTS, m->bounds.recover_s);
}

static bool invariants_replay(const struct moment *m)
{
	const uint32_t blind = 1U << STORY_NO_STATS | 1U << STORY_NO_ACCESS;
	const uint32_t harmless = blind | 1U << STORY_RELOAD | 1U << STORY_RESTART;
	if (m->trace->story->variant != VARIANT_KEPT || m->shown->status < SEVERITY_WARNING)
		return true;
	uint32_t kinds = 0; /* since the site was last well */
	for (int i = 0; i <= m->at_s && (kinds & ~harmless) == 0; i++) {
		const struct trace_second *then = &m->shown[-i];
		if (story_has(kinds, STORY_RELOAD) && then->kinds == 0 && then->has_screen &&
		    then->status == SEVERITY_OK && m->due[-i].served == m->services)
			return m->shown->failing == 0 && (kinds & blind) != 0;
		kinds |= then->kinds;
	}
	return true;
}

/* The two poll at other instants, so they can differ on a brief hazard, or near a threshold. */
static bool invariants_uptime(const struct moment *m)
{
	if (m->twin == NULL || m->at_s >= m->twin->length_s)
		return true;
	/* After lost access, each has its own backoff. */
	struct moment later = *m;
	later.shown = &m->twin->seconds[m->at_s];
	later.due = &m->twin_due[m->at_s];
	const struct expectation due = invariants_due_for(m, m->bounds.see_s);
	const struct expectation later_due = invariants_due_for(&later, m->bounds.see_s);
	const bool is_well = (due.served & later_due.served) == m->services &&
			     !invariants_has_had(m, CLUSTER_FAULTS, m->bounds.recover_s);
	const uint32_t critical = due.critical & later_due.critical;
	if (!due.is_in_sight || !later_due.is_in_sight || (critical == 0 && !is_well))
		return true;
	for (int i = 0; i <= m->bounds.see_s; i++) {
		const struct trace_second *other = &m->twin->seconds[m->at_s - i];
		if (!other->has_screen || (other->status == SEVERITY_CRITICAL) ==
						  (m->shown[-i].status == SEVERITY_CRITICAL))
			return true;
	}
	return false;
}

static bool invariants_claims_recovery(const char *text)
{
	return strstr(text, "recovering") != NULL || strstr(text, "all services are up") != NULL;
}

static bool invariants_headline(const struct moment *m)
{
	const uint32_t failing = m->due->critical | m->due->held;
	FOREACH_FRESH (message, m) {
		if ((message->services != 0 && invariants_claims_recovery(message->text)) ||
		    (message->what == TRACE_WORSE && strstr(message->text, "recovering") != NULL))
			return false;
	}
	return (m->shown->recovering & failing) == 0 &&
	       (failing == 0 || (!invariants_claims_recovery(m->shown->headline) &&
				 strstr(m->shown->headline, "confirming that") == NULL));
}

static bool invariants_news(const struct moment *m)
{
	if (m->due->has_only_worsened && m->shown->has_good_news)
		return false;
	return (m->due->critical | m->due->held) == 0 || !trace_is_good_news(m->shown->headline);
}

static bool invariants_is_count_right(const struct moment *m, const char *text, uint32_t listed)
{
	if (strstr(text, "more than one service is") != NULL && __builtin_popcount(listed) == 1)
		return false;
	char right[64];
	snprintf(right, sizeof(right), " %d of %d services ", __builtin_popcount(listed),
		 m->trace->story->service_count);
	const char *confirming = strstr(text, "confirming that ");
	if (confirming != NULL)
		return MAX(strtol(confirming + strlen("confirming that "), NULL, 10), 1) ==
		       __builtin_popcount(listed);
	const bool has_count = strstr(text, "services failing") != NULL ||
			       strstr(text, "services down") != NULL ||
			       strstr(text, "services degraded") != NULL ||
			       strstr(text, "services recovering") != NULL ||
			       strstr(text, "services affected") != NULL ||
			       strstr(text, "services still ") != NULL;
	return !has_count || strstr(text, right) != NULL;
}

static bool invariants_count(const struct moment *m)
{
	FOREACH_FRESH (message, m) {
		if (message->what != TRACE_END &&
		    !invariants_is_count_right(m, message->text, message->services))
			return false;
	}
	if (m->shown->status == SEVERITY_CRITICAL && m->due->has_names &&
	    ((m->due->critical | m->due->held) & ~m->shown->failing) != 0)
		return false;
	return invariants_is_count_right(m, m->shown->headline, m->shown->listed);
}

/* The services that an alert has named as critical, up to this message. */
static uint32_t invariants_find_told(const struct trace_message *message)
{
	uint32_t told = 0;
	for (; message != NULL && message->what != TRACE_END &&
	       message->severity == SEVERITY_CRITICAL;
	     message = message->previous)
		told |= message->outage;
	return told;
}

static bool invariants_told(const struct moment *m)
{
	const struct expectation due = invariants_due_for(m, m->bounds.tell_s);
	uint32_t untold = due.critical;
	FOREACH_SENT (message, m) {
		if (!invariants_is_open(m, message))
			continue;
		if (!due.has_names && message->severity == SEVERITY_CRITICAL)
			return true;
		untold &= ~invariants_find_told(message);
	}
	return untold == 0;
}

/* How often an alert has begun since then. Maintenance or a reload can hide its fault for a while. */
static int invariants_count_begins(const struct trace_message *message, int since_s)
{
	int count = 0;
	for (; message != NULL && message->at_s >= since_s; message = message->previous)
		count += message->what == TRACE_BEGIN;
	return count;
}

/* How long the end of an open alert may take. One without services can be about any fault. */
static int invariants_end_bound_s(const struct moment *m, const struct trace_message *open)
{
	const struct expect_bounds *bounds = &m->bounds;
	const uint32_t told = invariants_find_told(open);
	int times = invariants_count_outages(m, told, open->at_s - FLAPPING_WINDOW_S, m->at_s);
	int faults = 0, pauses = 0;
	VEC_FOREACH (const struct story_event, event, &m->trace->story->events) {
		if (event->from_s > m->at_s)
			continue;
		if (event->kind == STORY_RELOAD || event->kind == STORY_DEPLOY)
			pauses++;
		else if (event->kind < STORY_RESTART)
			faults++;
	}
	const int begins = invariants_count_begins(open, open->at_s - FLAPPING_WINDOW_S);
	if (told == 0)
		times = MAX(faults, MIN(begins, faults + pauses));
	if (times >= FLAPPING_OUTAGES)
		return bounds->tell_s + bounds->flapping_s;
	if ((told == 0 || m->trace->story->kills) &&
	    invariants_has_had(m, 1U << STORY_RESTART, m->at_s - open->queued_s + 1))
		return bounds->tell_s + bounds->settle_s;
	return bounds->tell_s;
}

static bool invariants_ended(const struct moment *m)
{
	FOREACH_SENT (message, m) {
		const uint32_t told =
			invariants_is_open(m, message) ? invariants_find_told(message) : 0;
		if (told != 0 && (told & ~m->due->served) == 0 &&
		    (told & ~invariants_due_for(m, invariants_end_bound_s(m, message)).served) == 0)
			return false;
	}
	return true;
}

static bool invariants_is_steady(const struct moment *m, int length_s)
{
	for (int i = 1; i <= length_s; i++) {
		if (i > m->at_s || !m->shown[-i].has_screen ||
		    m->shown[-i].status != m->shown->status)
			return false;
	}
	return true;
}

/* An alert cannot end while its subject may be out of sight. */
static bool invariants_level(const struct moment *m)
{
	int rise_s = m->bounds.tell_s + m->bounds.detect_s;
	if (m->shown->status == SEVERITY_WARNING && m->trace->story->delay_s == 0)
		rise_s += WARNING_DELAY_S;
	enum severity highest = SEVERITY_OK; /* within that time */
	FOREACH_SENT (message, m) {
		if (message->what != TRACE_END &&
		    (message->next == NULL || message->next->at_s >= m->at_s - rise_s))
			highest = MAX(highest, message->severity);
		if (!invariants_is_open(m, message) || message->severity <= m->shown->status)
			continue;
		const int bound_s = invariants_end_bound_s(m, message) + m->bounds.see_s;
		if (invariants_is_steady(m, bound_s) && invariants_due_for(m, bound_s).is_in_sight)
			return false;
	}
	/* Port checks alone are nothing to wake anybody for. */
	if (m->shown->status == SEVERITY_UNKNOWN && m->trace->story->variant == VARIANT_PORT_CHECKS)
		return true;
	return highest >= m->shown->status || !invariants_is_steady(m, rise_s);
}

static bool invariants_has_changed(const struct moment *m, int since_s)
{
	while (since_s > 0 && !m->trace->seconds[since_s].has_screen)
		since_s--;
	for (int at_s = MAX(since_s, 0); at_s < m->at_s; at_s++) {
		const struct trace_second *then = &m->trace->seconds[at_s];
		if (then->has_screen &&
		    (then->digest != m->shown->digest || then->outage != m->shown->outage))
			return true;
	}
	return false;
}

/* Whether a message has a higher level than the one before it, or another service or outage. */
static bool invariants_tells_more(const struct moment *m, const struct trace_message *message)
{
	const struct trace_message *previous = message->previous;
	return message->severity > previous->severity ||
	       (message->services & ~previous->services) != 0 ||
	       (message->outage & ~previous->outage) != 0 ||
	       invariants_count_outages(m, message->services, previous->at_s - 1, message->at_s) >
		       0;
}

static bool invariants_is_retold(const struct moment *m, const struct trace_message *message)
{
	return message->what == TRACE_WORSE && message->previous != NULL &&
	       !invariants_tells_more(m, message) &&
	       strcmp(message->text, message->previous->text) != 0;
}

/* Whether Pacemaker has been unable to start what a message's services need. */
static bool invariants_needs_operator(const struct story_event *event,
				      const struct trace_message *message)
{
	return event->kind >= STORY_RESOURCE && event->kind <= STORY_HAPROXY && event->share >= 1 &&
	       (event->kind != STORY_RESOURCE || (event->services & message->services) != 0);
}

/* Whether a fault has just begun during a fault of another kind. */
static bool invariants_is_second_cause(const struct moment *m, const struct story_event *event,
				       const struct trace_message *message)
{
	if (event->kind > STORY_NODE ||
	    (event->kind <= STORY_RESOURCE && (event->services & message->services) == 0) ||
	    event->from_s < m->at_s - m->bounds.detect_s - m->bounds.tell_s)
		return false;
	VEC_FOREACH (const struct story_event, first, &m->trace->story->events) {
		if (first->kind <= STORY_NODE && first->kind != event->kind &&
		    first->from_s < event->from_s && first->until_s > event->from_s)
			return true;
	}
	return false;
}

/* A second cause is news once, and so is a failed start, after which waiting does not help. */
static bool invariants_has_new_cause(const struct moment *m, const struct trace_message *message)
{
	int untold = 0;
	int first_s = m->at_s;
	VEC_FOREACH (const struct story_event, event, &m->trace->story->events) {
		if (event->from_s > m->at_s || event->until_s < message->previous->at_s ||
		    !(invariants_needs_operator(event, message) ||
		      invariants_is_second_cause(m, event, message)))
			continue;
		untold++;
		first_s = MIN(first_s, event->from_s);
	}
	for (const struct trace_message *told = message->previous;
	     told != NULL && told->at_s >= first_s; told = told->previous)
		untold -= invariants_is_retold(m, told);
	return untold > 0;
}

/* Without services, only the text can say that more is down. */
static bool invariants_is_worse(const struct moment *m, const struct trace_message *message)
{
	return invariants_tells_more(m, message) ||
	       ((message->services == 0 || invariants_has_new_cause(m, message)) &&
		strcmp(message->text, message->previous->text) != 0);
}

static bool invariants_change(const struct moment *m)
{
	FOREACH_FRESH (message, m) {
		const struct trace_message *previous = message->previous;
		if (previous == NULL)
			continue;
		if (message->what == TRACE_WORSE && !invariants_is_worse(m, message))
			return false;
		/* The warning that an outage leaves behind begins with that outage's end. */
		if (message->what == TRACE_BEGIN && message->severity < previous->severity)
			continue;
		if (!invariants_has_changed(m, previous->at_s - m->bounds.tell_s))
			return false;
	}
	return true;
}

static bool invariants_paired(const struct moment *m)
{
	FOREACH_FRESH (message, m) {
		const bool was_open =
			message->previous != NULL && message->previous->what != TRACE_END;
		if (was_open == (message->what == TRACE_BEGIN))
			return false;
	}
	return !invariants_is_last(m) || m->trace->open_count == 0;
}

static bool invariants_quiet(const struct moment *m)
{
	const int first_fault_s = m->trace->story->first_fault_s;
	if (first_fault_s >= 0 && m->at_s >= first_fault_s)
		return true;
	/* Such a site has no noise that could be a warning. */
	const bool is_calm = m->trace->story->variant == VARIANT_PORT_CHECKS;
	return m->shown->status < (is_calm ? SEVERITY_WARNING : SEVERITY_CRITICAL) &&
	       m->end - m->trace->messages <= 1 + m->at_s / DAY_S;
}

void invariants_check(const struct trace *trace, const struct trace *twin,
		      int violated_s[INVARIANT_COUNT])
{
#define X(name, meaning) invariants_##name,
	static bool (*const holds[])(const struct moment *) = { INVARIANTS(X) };
#undef X
	struct expectation *due = expect_all(trace);
	struct expectation *twin_due = twin == NULL ? NULL : expect_all(twin);
	struct moment m = { .trace = trace,
			    .twin = twin,
			    .twin_due = twin_due,
			    .bounds = expect_bounds(trace->story),
			    .services = UINT32_MAX >> (32 - trace->story->service_count),
			    .end = trace->messages };
	for (int i = 0; i < INVARIANT_COUNT; i++)
		violated_s[i] = -1;
	for (; m.at_s < trace->length_s; m.at_s++) {
		m.shown = &trace->seconds[m.at_s];
		m.due = &due[m.at_s];
		if (!m.shown->has_screen)
			continue;
		m.fresh = m.end;
		while (m.end < trace->messages + trace->message_count && m.end->at_s <= m.at_s)
			m.end++;
		for (int i = 0; i < INVARIANT_COUNT; i++) {
			if (violated_s[i] < 0 && !holds[i](&m))
				violated_s[i] = m.at_s;
		}
	}
	free(twin_due);
	free(due);
}
