/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Finds the change of the configuration after which a resource could not be started, stopped or promoted. The cluster need not act on a
 * change at once, so the causes of the events do not show this. */

#include "history/incident/incidents.h"

#include "base/clock.h"
#include "base/same.h"
#include "diagnosis/wording/configured.h"
#include "history/timeline/event.h"
#include "history/timeline/timeline.h"

/* A changed parameter takes effect at once, and a start may take minutes to time out. */
#define SOON_MS (10 * CLOCK_MINUTE_MS)

/* The search goes back this many events at most. */
#define LOOKED_AT_MAX 5000

/* The last change of a resource's parameters or operations before a failure, if it can explain that; else NULL. */
static const struct timeline_event *incident_changed_before(const struct timeline *t, size_t at)
{
	const struct timeline_event *failure = &t->events[at];
	const bool is_late = (failure->flags & TIMELINE_TIMED_OUT) != 0;
	for (size_t i = at; i-- > 0 && at - i < LOOKED_AT_MAX;) {
		const struct timeline_event *e = &t->events[i];
		if (!same_text(e->resource, failure->resource))
			continue;
		/* It has worked with what was changed earlier. */
		if (e->kind == TIMELINE_START && !is_late)
			return NULL;
		if (e->kind != TIMELINE_CONFIGURATION)
			continue;
		if (is_late && configured_has_setting(e->settings, "operation"))
			return e;
		if (configured_has_setting(e->settings, "parameter") &&
		    failure->at_ms - e->at_ms <= SOON_MS)
			return e;
	}
	return NULL;
}

const struct timeline_event *incident_changed_find(const struct incidents *incidents,
						   const struct incident *incident)
{
	const struct timeline *t = incidents->timeline;
	INCIDENT_EVENTS(incidents, incident, i)
	{
		if (t->events[i].kind == TIMELINE_FAILURE &&
		    (t->events[i].flags & TIMELINE_ATTEMPT) != 0)
			return incident_changed_before(t, i);
	}
	return NULL;
}
