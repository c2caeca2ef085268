/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The incidents that recorders have tracked, each once and in its last state. Pure. */

#pragma once

#include "base/clock.h"
#include "base/map.h"
#include "base/vec.h"
#include "model/live_incident.h"

struct incident_log_entry {
	const char *id;
	const char *merged_into; /* or NULL */
	const char *code; /* of its cause */
	const char *subject;
	const char *what; /* "node2 was lost" */
	const char *why; /* or NULL */
	const char *summary; /* `what` with its cost; NULL until it is over */
	const char *name; /* of its location */
	const char *node; /* or NULL */
	struct names touched; /* the locations of its effects */
	struct names services; /* whose clients it hit */
	const struct service_cost *costs; /* one for each of these */
	struct quotes quotes; /* of its cause, as the next two */
	const struct difference *differences;
	size_t difference_count;
	enum fault_depth depth;
	enum severity peak;
	bool is_withdrawn;
	bool is_standing;
	bool sees_outages; /* as its diagnosis did; the caller of incident_log_describe() sets it */
	bool is_planned; /* an operator took its node out of service, and nothing was fenced */
	bool is_cut; /* `to_ms` is only where the recording of it ends */
	int64_t seen_ms;
	int64_t from_ms;
	int64_t to_ms; /* CLOCK_UNKNOWN: it is not over */
};

/* An outage that a recorder has seen. */
struct incident_log_outage {
	const char *service;
	const char
		*id; /* of the incident, as it was last seen with this outage; "" if none had it */
	const char *what;
	int64_t from_ms;
	int64_t to_ms; /* CLOCK_END_MS: it lasts until the recording ends */
	int64_t seen_ms; /* the last diagnosis that had it */
	bool is_open; /* its end was not recorded */
	bool is_planned; /* as its incident */
	bool was_down; /* else it stands for a share of failed requests */
	bool is_counted; /* requests failed while it was watched, so clients reached HAProxy */
	bool is_certain; /* else it was only inferred, or no incident had it */
	size_t earlier; /* the service's outage before it, or MAP_NONE */
};

/* Zero-initialize it. It borrows the texts of its entries. */
struct incident_log {
	struct vec entries; /* struct incident_log_entry; by time after incident_log_end() */
	struct vec watched; /* int64_t: when a recorder gained and lost full visibility, in turn */
	struct vec complete; /* the same for the times in which `outages` lacks none */
	struct vec open; /* size_t: the entries of the last moment that were not over */
	struct map latest; /* by id */
	struct vec outages; /* struct incident_log_outage */
	struct vec open_outages; /* size_t: as `open` */
	struct map latest_outages; /* by service */
	struct arena *arena; /* for the lists of names, or NULL */
};

/* It borrows from the incident and the arena. */
struct incident_log_entry incident_log_describe(const struct live_incident *incident,
						struct arena *arena);

/* What a diagnosis has beside its incidents, as a standing entry without an id. It borrows. */
struct incident_log_entry incident_log_describe_rest(const struct live_incidents *all);

/* Adds the next diagnosis, with its incidents (struct incident_log_entry); NULL if it has no list. */
void incident_log_note(struct incident_log *incident_log, int64_t at_ms, const struct vec *entries);

/* Keeps the entries of a span that are no part of another. */
void incident_log_end(struct incident_log *incident_log, int64_t from_ms, int64_t to_ms);

/* Whether a recorder would have seen an incident that began then. */
bool incident_log_covers(const struct incident_log *incident_log, int64_t at_ms);

void incident_log_done(struct incident_log *incident_log);

static inline struct incident_log_entry *incident_log_at(const struct incident_log *incident_log,
							 size_t index)
{
	return (struct incident_log_entry *)incident_log->entries.items + index;
}

static inline struct incident_log_outage *
incident_log_outage_at(const struct incident_log *incident_log, size_t index)
{
	return (struct incident_log_outage *)incident_log->outages.items + index;
}

/* Whether its recorder kept the outages, so that its start and its costs are final. */
static inline bool incident_log_has_outages(const struct incident_log_entry *entry)
{
	return entry->services.count > 0 ? entry->costs->down_from_ms >= 0 : entry->sees_outages;
}

static inline int64_t incident_log_until_ms(const struct incident_log_entry *entry)
{
	return entry->to_ms < 0 ? CLOCK_END_MS : entry->to_ms;
}
