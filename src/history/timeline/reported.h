/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The reports of each source about the past: operations on resources, and other events. The readers
 * of this directory add to it; merge.c and operations.c make events from the reports of all
 * sources. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "base/map.h"
#include "base/vec.h"
#include "diagnosis/wording/change.h"
#include "diagnosis/wording/configured.h"
#include "history/clocks/clocks.h"
#include "history/clocks/time_zones.h"
#include "history/timeline/event.h"

struct arena;
struct intern;

enum operation_task {
	OPERATION_START = 0,
	OPERATION_STOP,
	OPERATION_PROMOTE,
	OPERATION_DEMOTE,
	OPERATION_RELOAD,
	OPERATION_PROBE,
	OPERATION_MONITOR, /* recurring */
	OPERATION_MIGRATE_TO,
	OPERATION_MIGRATE_FROM,
	OPERATION_COUNT
};

/* Finds the task for Pacemaker's name of an operation. False if the time line does not need it. */
bool reported_task(const char *name, size_t len, enum operation_task *task);

/* A probe is a "monitor". */
const char *reported_task_name(enum operation_task task);

/* The same for an operation of a history, in which a probe is a monitor without an interval. */
bool reported_recorded_task(const char *name, int64_t interval_ms, enum operation_task *task);

/* Exit codes of agents. */
#define RESULT_OK          0
#define RESULT_ERROR       1
#define RESULT_NOT_RUNNING 7
#define RESULT_PROMOTED    8
#define RESULT_UNKNOWN     (-1) /* it was requested, and no result is known */

/* An operation, as one source reports it. Strings are in the arena of struct reported. */
struct reported_operation {
	int64_t ended_ms;
	int32_t within_ms; /* the largest error of ended_ms */
	int32_t took_ms; /* -1: unknown */
	enum operation_task task;
	int32_t result;
	int32_t expected; /* the result that the cluster expected */
	int64_t interval_ms; /* MONITOR; -1: unknown */
	int64_t call; /* -1: unknown. It grows on a node until Pacemaker restarts there */
	const char *node;
	const char *by; /* the node whose clock gave the time */
	const char *resource;
	const char *reason; /* of a failure, or NULL */
	const char *first_error; /* the first specific line before it, if that differs; or NULL */
	const char *digest; /* of its parameters, or NULL */
	const char *restart_digest; /* of those that a reload cannot change */
	const char *decision; /* transition and controller, or NULL */
	bool has_timed_out;
	bool initiated; /* the request is the DC's, which the node then passes to its executor */
	bool logged; /* from a log, which would have the operations before it, too */
	uint32_t source; /* of the document */
	struct log_quote raw; /* with its secrets */
};

/* Any other event, as one source reports it. */
struct reported_event {
	int64_t at_ms;
	int32_t earlier_ms; /* it may have happened this much earlier … */
	int32_t later_ms; /* … or later */
	enum timeline_kind kind;
	enum severity severity; /* SEVERITY_OK: the default of its kind */
	const char *node; /* the node that it is about, or whose HAProxy or link it is; or NULL */
	const char *by; /* the node that reports it, by its own clock, or NULL */
	const char *resource; /* or NULL */
	const char *subject; /* a server, link, attribute …, or NULL */
	const char *link; /* LINK_DOWN, LINK_UP: its number. `subject` is made from these three: */
	const char *peer; /* the node at the other end, or NULL */
	const char *peer_id; /* its corosync id, while the name is unknown; or NULL */
	const char *text; /* details for people, which follow the subject, or NULL */
	const char *changed; /* CONFIGURATION: the changed items, as in holter-events/1; or NULL */
	/* CONFIGURATION: the author and CONFIGURED_END, then as in struct configured_change; or NULL */
	const char *settings;
	const char *change; /* CONFIGURATION: `text` without its author … */
	const char *author; /* … and this: "root, crmsh on node1" */
	const char *tool; /* "crmsh on node1", or NULL */
	enum configured_watch watch; /* CONFIGURATION: of node, resource or all */
	bool by_drbd; /* CONFIGURATION: as in struct configured_change */
	const char *asked; /* FENCED: the tool with which a person wanted it, or NULL */
	struct timeline_failures failures; /* CLIENTS_FAILED */
	bool vague; /* the text of other sources is better */
	bool several; /* CONFIGURATION: sums up several changes, with the last author */
	/* not listed. NODE_JOINED: the node may have been there before; CONFIGURATION: the cluster or an agent wrote
	 * something */
	bool own;
	bool certain; /* NODE_LOST, NODE_LEFT: the source knows which of them it was */
	bool noticed; /* NODE_LOST: at_ms is when it was given up, after a silence */
	int64_t local_ms; /* CONFIGURATION: its time, by a clock in an unknown zone; or 0 */
	int64_t since_ms; /* CONFIGURATION: a time at which it was not yet so */
	uint32_t source;
	struct log_quote raw; /* with its secrets */
};

struct reported_log {
	uint32_t source;
	int64_t from_ms;
	int64_t to_ms;
};

struct reported {
	struct arena *arena;
	struct intern *intern;
	struct vec operations;
	struct vec events;
	struct vec spans; /* struct timeline_cover: the times for which sources have data */
	struct vec clues; /* struct timeline_clue */
	struct vec logs; /* struct reported_log */
	struct vec boots; /* struct node_time: when hosts booted */
	struct vec last_lines; /* struct node_time: in logs of machines that did not shut down */
	struct clocks clocks; /* which clocks were wrong */
	struct time_zones offsets; /* of the zone in which the cluster writes times without one */
	struct assumed_zone assumed; /* as long as `offsets` has none */
	int64_t silence_ms; /* after which corosync gives a node up; 0: unknown */
	bool has_removals; /* as in struct timeline */
	struct map node_ids; /* by id of a node: its index in `node_names` */
	struct vec node_names; /* const char * */
	struct vec node_keys; /* const char *: their ids */
	struct map entity_indexes; /* by name: its index in `entities` */
	struct vec entities; /* struct reported_entity */
	struct vec members; /* const char *: corosync's nodes, without remote ones */
	struct vec privates; /* const char *: lists of parameters that agents call private */
};

void reported_begin(struct reported *reported);
void reported_end(struct reported *reported);

/* Returns a copy of a name that lives as long as `reported`, and is the same pointer for the same bytes. */
const char *reported_name(struct reported *reported, const char *s, size_t len);

/* The same for a string. NULL stays NULL in both. */
const char *reported_text(struct reported *reported, const char *s);

/* Converts a time that the cluster wrote without a zone. */
int64_t reported_instant(struct reported *reported, int64_t local_ms);

/* The tool with which a person had a node fenced, by the client that requested it, "stonith_admin.812@node1". NULL: a controller of the
 * cluster or of a file system did. */
const char *reported_fencing_tool(const char *client, size_t len);

/* A line of a log for people, without its secrets. */
struct log_quote reported_quote(struct reported *reported, const char *line, size_t len,
				uint32_t number);

/* Adds an event; its other fields are zero. Valid until the next call. */
struct reported_event *reported_add(struct reported *reported, enum timeline_kind kind,
				    int64_t at_ms, const char *node, uint32_t source);

/* The decision in a transition key, "ACTION:TRANSITION:EXPECTED:CONTROLLER": the same for everything that one transition does. NULL: not a
 * key. `expected` gets the expected result if the key has one. */
const char *reported_decision(struct reported *reported, const char *key, size_t len,
			      int32_t *expected);

/* Returns the end of an operation. `changed_ms` is the second that Pacemaker records: the begin of the operation, but for a
 * recurring monitor the last change of its result. For a systemd unit, it is the poll that found the unit started or stopped. */
int64_t reported_ended_ms(enum operation_task task, bool is_unit, int64_t changed_ms,
			  int64_t took_ms);

void reported_learn_node(struct reported *reported, const char *id, const char *name);

/* NULL if the id is NULL or unknown. */
const char *reported_node_by_id(const struct reported *reported, const char *id);

/* Notes the parameters that an agent calls private, "a b"; NULL: none. */
void reported_learn_privates(struct reported *reported, const char *names);

/* Marks the value as a secret if any agent calls this parameter of a resource private. */
void reported_hide_private(const struct reported *reported, struct configured_item *item);

/* "root, crmsh on node1": who changed the configuration, with which tool and where; "" if unknown. */
const char *reported_author(struct reported *reported, const char *user, const char *client,
			    const char *origin);

/* "CHANGE (AUTHOR)" */
const char *reported_with_author(struct arena *arena, const char *change, const char *author);

/* Whether a result in Pacemaker's words, or NULL, is a timeout: "Timed Out after 20s", "error
 * (Resource agent did not complete within 20s)". */
bool reported_is_timeout(const char *result);

/* Notes a change of the configuration. `author`: as from reported_author(); `tool`: "crmsh on node1", or NULL. */
void reported_set_change(struct reported *reported, struct reported_event *event,
			 const struct configured_change *change, const char *author,
			 const char *tool);

/* Whether one of these values of an attribute is a secret. */
bool reported_is_secret(const char *name, const char *before, const char *after);

/* "OLD -> NEW" for an attribute, or only "changed" if one of them is a secret. */
const char *reported_change(struct reported *reported, const char *name, const char *before,
			    const char *after);

/* Sets the ends of a link's event, and its subject: "link 1 to node3". */
void reported_set_link(struct reported *reported, struct reported_event *event, const char *link,
		       const char *peer, const char *peer_id);

/* Moves all times of a clue. */
void reported_shift_clue(struct timeline_clue *clue, int64_t by_ms);

/* Corrects the times of clocks that were wrong, and adds a sentence for each clock. */
void reported_correct(struct reported *reported, struct vec *sentences);

/* Notes that a source has data of a node for this time. */
void reported_cover(struct reported *reported, const char *node, int64_t from_ms, int64_t to_ms);

/* The possible reasons of an event, from the clues in time: at most two. The clues are sorted. `first_error` is that of a failed
 * operation, or NULL. */
struct clue_reasons reported_reasons(const struct reported *reported,
				     const struct clue_question *question, const char *first_error);

/* A resource, group or clone in configurations and states. */
struct reported_entity {
	const char *name;
	unsigned flags; /* enum timeline_flag */
	bool is_learned; /* set by reported_learn_resource(); the index clears it */
	const char *unit; /* the outermost group or clone around it, or NULL */
	const char *agent; /* "systemd:nginx", or NULL */
	const char *colocated_with; /* with which it must run on a node, or NULL */
};

/* Finds an entity by its name. One that is new has no fields yet. Valid until the next call. */
struct reported_entity *reported_entity(struct reported *reported, const char *name);

/* Notes a resource; the names are copied. NULL: `unit` or `agent` stays as it was. */
void reported_learn_resource(struct reported *reported, const char *resource, const char *unit,
			     const char *agent, unsigned flags);

/* Both names must live as long as `reported`. */
void reported_learn_colocation(struct reported *reported, const char *resource,
			       const char *colocated_with);

/* Whether a resource is known to be a systemd unit. */
bool reported_is_systemd(const struct reported *reported, const char *resource);

/* Times of events of nodes, in an order in which those of one node are found at once: there can be thousands of boots, and each looks for
 * events around it. */
struct node_time {
	const char *node; /* borrowed */
	int64_t at_ms;
	enum timeline_kind kind;
	size_t order; /* of adding: times may be the same */
};

/* Adds a time to a list of struct node_time, unless `node` is NULL. */
void node_times_add(struct vec *times, const char *node, int64_t at_ms, enum timeline_kind kind);

void node_times_sort(struct vec *times);

/* Finds the first time of a node from `at_ms` on in a sorted list, or where it would be. */
size_t node_times_find(const struct vec *times, const char *node, int64_t at_ms);

/* The first time of the node from `at_ms` on, and the last one before it. NULL: there is none. */
const struct node_time *node_times_next(const struct vec *times, const char *node, int64_t at_ms);
const struct node_time *node_times_last(const struct vec *times, const char *node, int64_t at_ms);

/* The sources that have reported an event, and the times. A source reports an event once: a second report is a second event. */

/* Only the latest sources are known. */
#define HEARD_MAX 8

/* Zero-initialise. */
struct seen_by {
	uint32_t count; /* of sources */
	uint32_t sources[HEARD_MAX];
	int64_t at_ms[HEARD_MAX]; /* of the last report of each */
};

/* Whether this source has reported the event more than `twice_ms` away from `at_ms`: closer reports only repeat it. */
bool reported_seen_before(const struct seen_by *heard, uint32_t source, int64_t at_ms,
			  int64_t twice_ms);

void reported_seen_add(struct seen_by *heard, uint32_t source, int64_t at_ms);

/* An operation, merged from all reports. */
struct operation_done {
	struct reported_operation best; /* the most exact one, completed from the others */
	struct seen_by heard;
	int64_t asked_ms; /* when it was requested; 0: no request was found */
	unsigned requests; /* the kinds of requests that were found, as bits */
};

/* Orders operations by node and resource. */
int operations_compare_instances(const struct reported_operation *a,
				 const struct reported_operation *b);

/* Whether the result of an operation is the expected one. */
bool operations_is_well(const struct reported_operation *operation);

/* Fills `done` (struct operation_done), sorted by resource and time. */
void operations_merge(struct reported *reported, struct vec *done);
