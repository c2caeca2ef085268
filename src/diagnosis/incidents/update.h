/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* One update of the incidents, as the files of this directory share it. */

#pragma once

#include "base/map.h"
#include "model/live_incident.h"

/* Changes this close together count as one. */
#define INCIDENT_CONFIRM_MS 4000

/* Effects can show this long before or after their cause: a health check needs several intervals. */
#define INCIDENT_SPREAD_MS 15000

/* A fault that returns within this time reopens its incident. */
#define INCIDENT_REOPEN_MS 60000

/* After a node or the cluster is back, its daemons get this long to start. */
#define INCIDENT_BOOT_MS 60000

/* A problem that is no effect of another one, and more than a notice. */
struct incident_root {
	size_t index; /* into the problems */
	const struct problem *problem;
	const char *key; /* as in live_incident.members */
	struct fault_location location;
	struct incident_root *next; /* of the same incident */
};

struct incident_services {
	const char **items;
	size_t count;
	size_t cap;
};

/* An incident while it is updated. It borrows from its last state and from the problems. */
struct incident_draft {
	struct live_incident it;
	bool is_new;
	struct incident_root *first; /* the best explanation */
	struct incident_root *last;
	struct incident_services down; /* by their levels */
	struct incident_services failing;
	struct incident_services unreported; /* they have lost too few requests for a problem */
	bool does_harm; /* right now, unlike a level that is only held */
};

struct incident_update {
	const struct problems *problems;
	struct problem *items; /* the same as problems->items */
	const struct history *history; /* or NULL */
	const struct live_incidents *before; /* NULL: this is the first look */
	struct live_incidents *after;
	bool is_continuous;
	int64_t hold_ms; /* an improvement shows once it has lasted this long */
	int64_t last_ms; /* of the update before; `now_ms` at the first look */
	int64_t now_ms;
	struct map outage_indexes; /* by service, into after->outages */
	struct arena *scratch;
	struct incident_draft *drafts;
	size_t count;
	struct incident_draft **owners; /* per problem, for a root; else NULL */
};

/* False for an unknown time. */
static inline bool incident_is_within(const struct incident_update *update, int64_t since_ms,
				      int64_t span_ms)
{
	return since_ms >= 0 && update->now_ms - since_ms < span_ms;
}

/* When an incident that is over last failed its clients, or else ended. */
static inline int64_t incident_over_ms(const struct live_incident *it)
{
	return it->served_ms >= 0 ? it->served_ms : it->ended_ms;
}

/* How long the effects of a cause that is gone may take to end. */
static inline int64_t incident_aftermath_ms(const struct live_incident *it)
{
	return it->location.depth >= DEPTH_HOST ? INCIDENT_BOOT_MS : INCIDENT_SPREAD_MS;
}

/* Whether a service is seen to fail, or its level is held after an incident has lost all of its
 * services to others. An incident's own held levels do not count: they are its floor. */
static inline bool incident_is_failing(const struct incident_update *update,
				       const struct incident_draft *draft, const char *service)
{
	const struct service_level *level = live_incidents_level(update->after, service);
	const bool has_services = draft->down.count + draft->failing.count > 0;
	return level != NULL && (level->better_ms < 0 || !has_services);
}

/* Requests can keep failing for a while after the daemon that they need is back. `it` must have a
 * main location. */
static inline bool incident_is_late_effect(const struct live_incident *it)
{
	return it->location.depth == DEPTH_CLIENTS && it->main_location.depth > DEPTH_SERVERS &&
	       !it->main_location.is_standing;
}

/* tracker.c: replaces the steps of an aftermath with a wait. */
void tracker_advise_waiting(const struct incident_update *update, const struct live_incident *it);

/* ownership.c: gives each root to an incident, which may be a new one, and merges incidents. */
void ownership_assign(struct incident_update *update);

/* opening.c: adds an incident for a root, or for a failing service that no problem explains. */
struct incident_draft *opening_for_root(struct incident_update *update,
					const struct incident_root *root);
struct incident_draft *opening_for_level(struct incident_update *update,
					 const struct service_level *level);

/* live_outages.c: whether a listed service is seen to fail. One without a level is behind a silent
 * node. */
bool live_outages_is_failing(const struct incident_update *update, const char *service);

/* live_outages.c: sets `after->outages` by the levels. `aliases` is from levels_find_aliases(). */
void live_outages_update(struct incident_update *update, const struct map *aliases);

/* live_outages.c: notes that a service is failing now. The result is valid until the next call. */
struct live_outage *live_outages_observe(struct incident_update *update, const char *service);

/* live_outages.c: adds the part of a service's outage that no incident has yet to a cost. The caller
 * saw it fail at `seen_ms`, which is all that is known after a restart of holter. */
void live_outages_charge(struct incident_update *update, struct service_cost *cost,
			 int64_t seen_ms);

/* live_outages.c: a status shows a VIP's start seconds late, so an outage that it has just ended is
 * cut back to that start. */
void live_outages_date_end(struct incident_update *update, struct service_cost *cost);

/* live_outages.c: adds the downtime that a share of failures has run up to the cost's outages. */
void live_outages_place_share(struct incident_update *update, struct service_cost *cost);

/* live_outages.c: the cost of an outage that has passed between two statuses: a service got no
 * request around `failed_ms`, and gets them again. It is returned once; else its service is NULL. */
struct service_cost live_outages_take_missed(struct incident_update *update, const char *service,
					     int64_t failed_ms);

/* live_outages.c: sets `after->unclaimed`, once all incidents have been charged. */
void live_outages_list_unclaimed(const struct incident_update *update);

/* costs.c: finds the services that each incident hits, and adds up what it has cost them. */
void costs_count(struct incident_update *update);
void costs_merge(struct live_incident *into, const struct live_incident *from, struct arena *arena);

/* costs.c: the incident that explains a service's state now, or NULL. */
struct incident_draft *costs_find_owner(const struct incident_update *update, const char *service);

/* costs.c: whether each service that an incident has hit is served, whatever else may affect it. */
bool costs_are_served(const struct incident_update *update, const struct incident_draft *draft);

/* recurrence.c: notes when an incident turns to failing, and back. */
void recurrence_follow(const struct incident_update *update, struct live_incident *it);
void recurrence_merge(struct live_incident *into, const struct live_incident *from);

/* recurrence.c: if an incident's last outage is too long ago to flap, moves that to a new draft.
 * `hit` is the number of services that fail now. */
void recurrence_close_earlier(struct incident_update *update, struct incident_draft *draft,
			      size_t hit);

/* recurrence.c: the same before an outage is added that was over when holter learned of it. */
void recurrence_note_missed(struct incident_update *update, struct incident_draft *draft);

/* acknowledgment.c: extends acknowledgments to an incident's other problems, and sets `is_acked`. */
void acknowledgment_follow(const struct incident_update *update, struct incident_draft *draft);

/* phases.c: chooses an incident's explanation, phase and severity. */
void phases_advance(struct incident_update *update, struct incident_draft *draft);
