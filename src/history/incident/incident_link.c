/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Writes, parses and follows the links to incidents. */

#include "history/incident/incident_link.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "base/clock.h"
#include "base/hash.h"
#include "diagnosis/changes/events.h"
#include "history/incident/incidents.h"
#include "history/outages/incident_log.h"
#include "history/timeline/timeline.h"

#define TAG_DIGITS 8

static uint32_t incident_link_tag(const char *name)
{
	return (uint32_t)hash_text(1, name);
}

struct incident_link incident_link_of_name(int64_t at_ms, const char *name)
{
	return (struct incident_link){ at_ms, incident_link_tag(name) };
}

struct incident_link incident_link_of_event(const struct event *event)
{
	/* The digest of a summary is that of its ID. */
	return (struct incident_link){ event->wall_ms,
				       event->part == EVENT_SUMMARY ? (uint32_t)event->digest : 0 };
}

char *incident_link_text(struct incident_link link, char out[static INCIDENT_LINK_SIZE])
{
	const size_t len = strlen(clock_rfc3339(link.at_ms, out, INCIDENT_LINK_SIZE));
	if (link.tag != 0)
		snprintf(out + len, INCIDENT_LINK_SIZE - len, "@%0*" PRIx32, TAG_DIGITS, link.tag);
	return out;
}

uint32_t incident_link_take_tag(char *text)
{
	char *at = strchr(text, '@');
	if (at == NULL || strspn(at + 1, "0123456789abcdef") != TAG_DIGITS ||
	    at[1 + TAG_DIGITS] != '\0')
		return 0;
	*at = '\0';
	return (uint32_t)strtoul(at + 1, NULL, 16);
}

/* When the part of an incident that has the tag began; CLOCK_UNKNOWN if none has it. */
static int64_t incident_link_find_start(const struct incidents *incidents,
					const struct incident *incident, struct incident_link link)
{
	if (incident->recorded != NULL && incident_link_tag(incident->recorded->id) == link.tag)
		return incident->from_ms;
	INCIDENT_EVENTS(incidents, incident, i)
	{
		if (incident_link_tag(incidents->timeline->events[i].id) == link.tag)
			return incident->from_ms;
	}
	for (size_t i = 0; i < incident->outage_count; i++) {
		const struct outage *outage = &incident->outages[i];
		if (incident_link_tag(outage->name) == link.tag &&
		    outage->from_ms / 1000 <= link.at_ms / 1000 &&
		    (outage->to_ms == CLOCK_UNKNOWN || outage->to_ms >= link.at_ms))
			return outage->from_ms;
	}
	return CLOCK_UNKNOWN;
}

const struct incident *incident_link_follow(const struct incidents *incidents,
					    struct incident_link link)
{
	const struct incident *found = incidents_at(incidents, link.at_ms);
	int64_t least_ms = INT64_MAX;
	/* A service can fail in several, and each recorder can reuse the ID of its first one. */
	for (size_t i = 0; i < incidents->count; i++) {
		const int64_t from_ms =
			incident_link_find_start(incidents, &incidents->items[i], link);
		if (from_ms == CLOCK_UNKNOWN || llabs(from_ms - link.at_ms) >= least_ms)
			continue;
		found = &incidents->items[i];
		least_ms = llabs(from_ms - link.at_ms);
	}
	return found;
}
