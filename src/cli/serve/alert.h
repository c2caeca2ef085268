/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An alert is what on-problem has been told about an incident at one level. It can outlive the
 * incident's id: incidents merge, return, drop out of sight, and get new ids when holter restarts.
 * The alert of an outage therefore follows its services, whichever incident has them. */

#pragma once

#include "base/map.h"
#include "base/vec.h"
#include "cli/serve/message.h"
#include "diagnosis/incidents/urgency.h"
#include "model/flapping.h"
#include "model/live_incident.h"

struct world_cluster;

/* Files store these numbers. */
enum alert_state {
	ALERT_PENDING = 0, /* it has to last first */
	ALERT_BEGUN,
	ALERT_ENDED, /* remembered for a while, since the fault may return */
	ALERT_STATE_COUNT
};

/* How much of an alert's time the figures of its incident cover. */
enum alert_extent {
	ALERT_WHOLE = 0,
	ALERT_LATEST, /* the alert was held through earlier incidents */
	ALERT_GAPS, /* holter has missed a part of it */
};

/* A service whose outage an alert has reported. */
struct alert_service {
	char *name;
	int64_t served_ms; /* since when it has been out of the outage, or -1 */
	struct flapping outages; /* when this alert has reported each */
	bool is_released; /* its next outage is news again */
};

/* Times are wall clock, or -1. */
struct alert {
	struct message message; /* the last one, with the current incident and cause */
	enum alert_state state;
	enum alert_extent extent;
	enum urgency_harm harm; /* with the message's severity, what the next one has to exceed */
	struct vec services; /* struct alert_service */
	struct vec topics; /* uint32_t: hashes of the causes and steps that it has covered */
	uint64_t node; /* a hash of the incident's node */
	int64_t present_ms; /* since when, without a break */
	int64_t gone_ms;
	int64_t worse_ms; /* since when it has been worse than reported; if pending, urgent */
	int64_t changed_ms; /* since when it has had an untold cause or step at the same level */
	int64_t hidden_ms; /* when it was last out of sight */
	bool is_flapping; /* it keeps returning, so its end waits */
	bool has_returned; /* while it was flapping, and so without a message */
	bool is_planned; /* it began with an operator's action, so it is no flap */
	bool was_waiting; /* since its last message, the step has been to wait */
	bool is_restored; /* from a file, and not seen since */
	bool lacks_details; /* an earlier release has stored it, without `harm` and `services` */
	bool is_merged; /* into another incident, whose end is all that it reports */
	bool was_handed_over; /* its services have passed from one incident to another */
	bool follows_another; /* its incident may include an earlier alert's time */
};

/* The incidents of one moment. The maps give indices into them, and everything is borrowed. */
struct alert_index {
	const struct problems *problems;
	struct arena *arena;
	struct map ids;
	struct map roots; /* by "CODE:SUBJECT" */
	struct map related; /* the same for effects, and for the beginnings of open alerts */
	struct map subjects; /* of the causes, without standing risks */
	struct urgency *urgencies; /* per open incident */
	struct map services; /* of their held outages */
	struct vec unread; /* of size_t: the problems that limit holter's view */
	bool is_whole; /* every source has been read */
};

struct alert_index alert_index_make(const struct world_cluster *wc, int64_t now_ms);
void alert_index_done(struct alert_index *index);

void alert_done(struct alert *alert);

/* Adds services to those that the alert has reported. */
void alert_add_services(struct alert *alert, struct names services, int64_t now_ms);

/* A topic is a cause with the kind of its reason, or that cause with a step, which may be NULL. */
void alert_add_topic(struct alert *alert, const struct problem *cause,
		     const struct remedy_step *step);
bool alert_has_topic(const struct alert *alert, const struct problem *cause,
		     const struct remedy_step *step);

/* The oldest is forgotten if there are too many. */
void alert_add_topic_hash(struct alert *alert, uint32_t hash);

/* The incident that has one of the alert's services in its outage, or NULL. */
const struct live_incident *alert_find_outage(const struct alert *alert,
					      const struct alert_index *index);

/* Whether the alert has named each service of an open incident's outage, or neither has any. */
bool alert_has_outage(const struct alert *alert, const struct alert_index *index,
		      const struct live_incident *incident);

/* Whether the alert has services, and holter sees each of them work. */
bool alert_is_served(const struct alert *alert, const struct alert_index *index);

/* Returns the alert's incident, which may be over, or NULL. Updates `is_merged` and
 * `was_handed_over`. */
const struct live_incident *alert_find_incident(struct alert *alert, struct alert_index *index);

/* Notes an open incident's id, cause and node. Returns whether the cause has changed. */
bool alert_follow(struct alert *alert, const struct live_incident *incident, struct arena *arena);

/* Whether an incident that is gone may only be out of sight. */
bool alert_is_hidden(const struct alert *alert, const struct alert_index *index);
