/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The keys of a diagnosis document, and the members that they stand for. Keys and words are stored
 * in recordings: add to them, and never change one. */

#pragma once

#include "base/schema.h"
#include "diagnosis/recorded/diagnosis.h"
#include "model/live_incident.h"

#define SCHEMA_HEAD "holter-diagnosis 1\n"

/* Of struct diagnosis. Its essential lines are DIAGNOSIS_FACTS. */
extern const struct schema schema_diagnosis;

/* Call it for each problem that was read. One of a later release keeps its `code` and its text,
 * and has a stand-in as its `id`. */
void schema_complete_problem(struct diagnosed_problem *item, struct arena *arena);

/* The latest outage of a struct service_cost. */
struct stored_downtime {
	const char *service;
	int64_t from_ms;
	int64_t to_ms; /* -1: it lasts */
	bool is_alias;
};

struct stored_incident {
	struct live_incident it; /* without its cause and its problems */
	struct reason reason; /* the texts that a stored problem lacks */
	struct diagnosed_problem *causes; /* its cause, and its main cause if it has one */
	size_t cause_count;
	struct fault_location *main_locations; /* the main cause's, or none */
	size_t main_location_count;
	struct service_cost *spared; /* the costs again: a released line cannot get another field */
	size_t spared_count;
	int64_t final_requests; /* of all costs once it is over, so that a late one is recorded at once */
	struct stored_downtime *downtimes; /* one for each cost; earlier releases wrote none */
	size_t downtime_count;
};

/* A struct service_level in the released fields of its line. */
struct stored_level {
	const char *service;
	enum severity severity;
	bool is_down;
	bool is_backend;
	bool is_moving;
	bool is_unseen;
	int64_t better_ms;
	bool is_by_pacemaker;
	/* These have lines of their own, which earlier releases do not write. */
	enum service_health health;
	bool is_counted;
};

struct stored_list {
	struct live_incidents all; /* without its items and levels */
	struct stored_level *levels;
	size_t level_count;
	struct stored_incident *items;
	size_t count;
};

/* Of struct stored_list. Its essential lines are STORED_FACTS. */
extern const struct schema schema_incidents;
