/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* An alert is what on-problem has been told about one incident. It can outlive the incident's id:
 * incidents merge, return, drop out of sight, and get new ids when holter restarts. */

#pragma once

#include "base/map.h"
#include "base/vec.h"
#include "cli/serve/message.h"
#include "model/live_incident.h"

struct world_cluster;

/* Files store these numbers. */
enum alert_state {
	ALERT_PENDING = 0, /* it has to last first */
	ALERT_BEGUN,
	ALERT_ENDED, /* remembered for a while, since the fault may return */
	ALERT_STATE_COUNT
};

/* Tells apart messages of the same severity. */
enum alert_harm { ALERT_LOST_SIGHT, ALERT_FAULT, ALERT_OUTAGE };

/* Times are wall clock, or -1. */
struct alert {
	struct message message; /* the last one, with the current incident and cause */
	enum alert_state state;
	enum severity severity; /* this and `harm` are what the next message has to exceed */
	enum alert_harm harm;
	size_t services; /* how many were hit at the last message */
	uint64_t node; /* a hash of the incident's node */
	int64_t present_ms; /* since when, without a break */
	int64_t gone_ms;
	int64_t worse_ms; /* since when it has been worse than reported */
	int64_t as_bad_ms; /* when it last was at least as bad as reported */
	int64_t hidden_ms; /* when it was last out of sight */
	bool is_flapping; /* it keeps returning, so its end waits */
	bool is_restored; /* from a file, and not seen since */
	bool is_merged; /* into another incident, whose end is all that it reports */
	bool has_gaps; /* the incident's durations cover only a part of it */
};

/* The incidents of one moment. The maps give indices into them, and everything is borrowed. */
struct alert_index {
	const struct problems *problems;
	struct arena *arena;
	struct map ids;
	struct map roots; /* by "CODE:SUBJECT" */
	struct map related; /* the same for effects, and for the beginnings of open alerts */
	struct map subjects; /* of the causes, without standing risks */
	struct vec unread; /* of size_t: the problems that limit holter's view */
	bool is_whole; /* every source has been read */
};

struct alert_index alert_index_make(const struct world_cluster *wc);
void alert_index_done(struct alert_index *index);

/* Returns the alert's incident, which may be over, or NULL. Updates `is_merged`. */
const struct live_incident *alert_find_incident(struct alert *alert, struct alert_index *index);

/* Notes an open incident's id, cause and node. Returns whether the cause has changed. */
bool alert_follow(struct alert *alert, const struct live_incident *incident, struct arena *arena);

/* Whether an incident that is gone may only be out of sight. */
bool alert_is_hidden(const struct alert *alert, const struct alert_index *index);
