/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The audit record of an action as the cluster keeps it, in two private node attributes. Any other
 * attribute would abort the running transition. Every node logs them, and engine/note_watch.c reads
 * them. Whoever can set an attribute can write one, so a note decides only what screens say, and
 * never an alarm. The format is in doc/formats/README.md. Pure. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#include "model/action_verb.h"

struct arena;

/* pacemaker-attrd cannot list its attributes, so the names are fixed, and each node keeps one note.
 * Statuses and logs from 1.1.0 have ordinary attributes, with "-LOGIN" after these names. */
#define ACTION_NOTE_BEGUN "holter-action"
#define ACTION_NOTE_ENDED "holter-result"

/* The name of the network document that has them. */
#define ACTION_NOTE_DOCUMENT "notes"

/* A running action renews its note, which otherwise expires with its holter. */
#define ACTION_NOTE_RENEW_MS  3000
#define ACTION_NOTE_EXPIRY_MS 8000

/* What an action changes outside of the configuration, before the name of a node or a server. */
#define ACTION_NOTE_FENCING   "#fencing@"
#define ACTION_NOTE_PACEMAKER "#pacemaker@"
#define ACTION_NOTE_SERVER    "#server@"

/* A line of a log has room for few names. */
#define ACTION_NOTE_NAMED 2

/* X(enumerator, word in the attribute, in the audit log, words for people) */
#define ACTION_NOTE_OUTCOMES(X) \
	X(NOTE_OPEN, "running", "begun", "no outcome recorded") \
	X(NOTE_DONE, "done", "done", "done") \
	X(NOTE_REFUSED, "refused", "refused", "refused") \
	X(NOTE_FAILED, "failed", "failed", "failed") \
	X(NOTE_DIFFERENT, "different", "different", "not as expected") \
	X(NOTE_LATE, "late", "not as expected in time", "timed out") \
	X(NOTE_STOPPED, "stopped", "stopped", "stopped")

#define X(id, ...) id,
enum note_outcome { ACTION_NOTE_OUTCOMES(X) NOTE_OUTCOME_COUNT };
#undef X

/* Texts are clean and never NULL. Lists are words with a blank between them. A log can cut a note
 * off, so each member after `command` may be empty. */
struct action_note {
	int64_t id; /* when it began, by the wall clock of the operator's host */
	const char *user;
	const char *command; /* "move web node2" */
	const char
		*changed; /* list: as `changed` in holter-events/1, or with a prefix from above */
	const char *node; /* that it is about */
	const char *reason;
	enum action_verb verb;
	const char *object; /* of the verb: "web to node2" */
	const char *tools; /* list: the programs that it runs */
	int64_t likely_ms; /* the longest predicted downtime; 0: none, or unknown */
	int64_t most_ms; /* its upper bound */
	int64_t limit_ms; /* without an outcome by then, it is not taken to be running */
	const char *services; /* list: those that are predicted to be down for a while */
	const char *effects; /* list: resources, VIPs and backends that it affects */
	const char *owner; /* its holter, as in base/io/process_tag.h */

	enum note_outcome outcome;
	int64_t took_ms; /* unless it is open */
	int64_t down_ms; /* the longest measured outage of a service; 0: none, or unknown */
	int64_t down_count; /* of such services */
	const char *down; /* list: the first ACTION_NOTE_NAMED of them, if `down_ms` is set */
	/* Only from action_note_list(): */
	const char *holder; /* the node that has the attributes */
	bool is_abandoned; /* its holter is known to be gone */
};

bool action_note_is_attribute(const char *name);

/* The values of the two attributes. Long texts and lists are shortened. Without an outcome, the
 * second one renews the note for its `took_ms`. */
const char *action_note_format_begin(const struct action_note *note, struct arena *arena);
const char *action_note_format_end(const struct action_note *note, struct arena *arena);

/* False if this is no note, or of an unknown version. */
bool action_note_parse_begin(const char *value, struct arena *arena, struct action_note *note);

/* Sets the outcome or extends the limit, if the value belongs to this note. */
bool action_note_parse_end(const char *value, struct arena *arena, struct action_note *note);

/* The fixed start of `outcome` in the audit log, and the reverse: NOTE_OUTCOME_COUNT if it is
 * unknown. Prose can follow it after ":" or ";". */
const char *action_note_audit_word(enum note_outcome outcome);
enum note_outcome action_note_parse_audit(const char *value);

bool action_note_is_running(const struct action_note *note, int64_t now_ms);

/* How long it has run at most. */
int64_t action_note_span_ms(const struct action_note *note);

/* Whether a list has PREFIXNAME. `name` may be NULL. */
bool action_note_has(const char *list, const char *prefix, const char *name);

/* `put node3 in standby` */
const char *action_note_request(const struct action_note *note, struct arena *arena);

/* After "by": `oper, to put node3 in standby ("new disk")`. `request` is NULL for the note's own. */
const char *action_note_author(const struct action_note *note, const char *request,
			       struct arena *arena);

/* While it runs: `oper is moving web to node2`. */
const char *action_note_deed(const struct action_note *note, struct arena *arena);

/* `oper moved web to node2`. Unless it is done, `began to move` or `tried to move`. */
const char *action_note_past(const struct action_note *note, struct arena *arena);

/* For a history: `oper put node3 in standby ("new disk")`, or `oper tried to move web: failed`. */
const char *action_note_summary(const struct action_note *note, struct arena *arena);

/* The same with its duration: `oper put node3 in standby ("new disk"); took 3s`. */
const char *action_note_sentence(const struct action_note *note, struct arena *arena);

/* "shop and wiki down for 8s", or NULL if it has no measured outage. */
const char *action_note_impact(const struct action_note *note, struct arena *arena);

/* ` ("new disk")`, or "". */
const char *action_note_reason(const struct action_note *note, struct arena *arena);
