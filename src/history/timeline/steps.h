/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The steps by which timeline.c turns reports into events, each in a file of its own. All are pure. `events` has struct
 * timeline_event. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/error.h"

struct saved_history;
struct past_requests;
struct reported;
struct time_zones;
struct timeline_event;
struct vec;
struct zone;

/* Reads the names of nodes for their ids from corosync.conf. */
void nodelist_read(struct reported *reported, const char *text, size_t len);

/* Reads the fencing history in XML of crm_mon and stonith_admin. False with `err` if the document is damaged; the events so
 * far are kept. */
bool fencing_read(struct reported *reported, const char *text, size_t len, uint32_t source,
		  struct error *err);

/* Adds a clue for each new edit of a configuration file in a network document. */
void file_edits_read(struct reported *reported, const char *text, size_t len, uint32_t source);

/* Adds an event for each alarm of a recorded request series. */
void request_events_add(struct reported *reported, const struct saved_history *saved,
			const struct past_requests *requests, int64_t from_ms, int64_t to_ms);

/* Drops the clues about machines that the cluster had reset, after their loss or for another reason: that explains their
 * boot. Adds the loss of machines that no other source reports. */
void log_boots_settle(struct reported *reported);

/* Marks the return of each node whose host has booted since it left. The events have their causes. */
void log_boots_mark_returns(struct reported *reported, struct timeline_event *events, size_t count);

/* Adds a sentence (const char *) to `notes` for each rotated log that is missing, so that nothing is known of its time. */
void rotated_find_gaps(const struct reported *reported, const struct saved_history *saved,
		       struct vec *notes);

/* Drops the reports of a node about the others while it was cut off: it claims that all of them were lost. */
void partition_drop(struct reported *reported);

/* Finds networks that fail between running nodes (a switch, or a node's cable) and adds a clue for each that both ends of a link have seen
 * fail. A node that dies loses its links, too, but reports nothing. */
void networks_find_failures(struct reported *reported);

/* Merges the reports of several sources about nodes, the configuration and HAProxy into one event each. Appends them in any
 * order. */
void merge_events(struct reported *reported, struct vec *events);

/* Merges operations into events of resources, and adds those that no source reports because the next operation replaced them, such as the
 * stop of a restarted resource. Appends in any order to `events`, which has those of nodes already. */
void operations_add_events(struct reported *reported, struct vec *events);

/* A Pacemaker daemon that ends by itself is restarted at once and finds everything as it was, but the other nodes see its node leave and
 * join within a moment. Makes one event of that, without an outage. */
void respawns_merge(struct reported *reported, struct vec *events);

/* Drops events of nodes, quorum, the DC, links and servers that only repeat the state: several nodes report it at different
 * times, and a node that starts reports old states as new. Sorts the rest by time. */
void drop_repeated(const struct reported *reported, struct vec *events);

/* Gives each event its cause, if the events show one. They are sorted by time. */
void cause_find(struct timeline_event *events, size_t count);

/* Reads events from logs: of Pacemaker from 1.1 on, corosync from 2 on, HAProxy from 1.8 on. Only lines whose words are the same in all
 * these versions are used. */
struct log_origin {
	const char *node; /* the node that wrote the log; NULL: its lines name the host */
	int64_t until_ms; /* no line is later: this gives the year of lines without one */
	/* the zone of lines without one, if the log does not show it either; NULL: the assumed one */
	const struct zone *zone;
	uint32_t source;
};

/* Reads a log. Returns how many of its lines have a time. `offsets` gets the zone in which they were written, as far as they show it. */
size_t log_read(struct reported *reported, const struct log_origin *origin, const char *text,
		size_t len, struct time_zones *offsets);
