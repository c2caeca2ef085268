/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* What an open incident is worth telling, from the levels of its services and its unacknowledged
 * problems. The notifier only delays this, and pairs each beginning with an end. Pure. */

#pragma once

#include "model/live_incident.h"

/* Ranks incidents of the same severity. Files store these numbers. */
enum urgency_harm { URGENCY_LOST_VISIBILITY, URGENCY_FAULT, URGENCY_OUTAGE };

struct urgency_level {
	enum severity severity;
	enum urgency_harm harm;
	struct names outage; /* services, as in live_incident_outage() */
};

struct urgency {
	const struct live_incident *incident;
	const struct problem *cause; /* NULL: there is nothing to tell */
	const struct problem *lead; /* has the steps */
	struct live_floor floor;
	struct urgency_level held; /* as on the screen, where an improvement has to last first */
	struct urgency_level current; /* without what is improving or acknowledged */
	bool awaits_cleanup; /* Pacemaker has recovered, and only the failed actions remain */
};

/* Borrows from the problems. */
struct urgency urgency_of(const struct problems *problems, const struct live_incident *incident,
			  int64_t now_ms, struct arena *arena);

/* Whether this severity is only being held. */
bool urgency_is_fading(const struct urgency *urgency, enum severity severity);
