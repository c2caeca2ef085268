/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The course of a frontend's or backend's failed requests, in a running holter: its episodes
 * (episode.h), and what the servers and other HAProxys say about their end. Pure. */

#pragma once

#include "diagnosis/requests/episode.h"
#include "diagnosis/requests/lost_requests.h"

/* Zero-initialize it. */
struct course_server {
	int64_t failures; /* HAProxy's counters at the last poll */
	int64_t lost; /* `failures` without retries and client aborts */
	int64_t answered;
	int64_t served; /* `answered` without 5xx */
	int64_t begun;
	double blame; /* its failures, of which older ones weigh less */
	int64_t clean_ms; /* since the poll with the last one */
	bool has_left; /* the rotation since then, if only for a restart */
	bool is_cleared; /* its failures so far belong to an episode that is over */
	bool keeps_up; /* in the last poll, it answered as many requests as it got */
	struct episode episode; /* of its failures of any kind */
};

/* Failed requests, across reloads. */
struct course_tally {
	int64_t total; /* since holter's start */
	int64_t recent; /* of those, the ones of a series that is new, and has not paused for long */
};

/* Zero-initialize it. */
struct course {
	struct vec episodes; /* struct episode, for each way that has lost a request */
	int64_t stragglers; /* open requests that were caught in a fault, and may yet time out */
	int64_t refill_ms; /* for which new TCP sessions may still be those of pools that reconnect */
	struct course_tally failed;
	int64_t series_ms; /* since the first of `failed.recent` */
	int64_t clean_ms; /* since the last */
};

/* What a poll shows besides the counters. */
struct course_poll {
	const struct served_counts *before;
	double staying; /* the blame of the servers that are in rotation and pass their checks */
	double leaving; /* of those that are in rotation and fail them */
	double left; /* of those that have left it, or are serving well again */
	int64_t left_ms; /* since the last failure of these, if there is one */
	int64_t stranded; /* open requests on servers that are down */
	bool has_server; /* in rotation */
	bool has_moved; /* its clients are now served by another HAProxy */
};

/* `elapsed_ms` is negative if the last poll was of another process. */
void course_add_server(struct course_poll *poll, struct course_server *server,
		       const struct hap_row *row, int64_t elapsed_ms);

/* For how long requests that came steadily have stayed away; 0 if that is not significant. */
int64_t course_deserted_ms(const struct served_readings *readings);

/* Call it after requests_add(). Returns whether all failures so far have just become history. */
bool course_add(struct course *course, const struct served_side *side,
		const struct course_poll *poll);
