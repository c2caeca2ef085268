/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* A message about an incident, and the forms in which the command of on-problem gets it. */

#pragma once

#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>

#include "model/severity.h"

struct arena;

enum message_kind { MESSAGE_BEGIN = 0, MESSAGE_WORSE, MESSAGE_END, MESSAGE_KIND_COUNT };

enum message_text {
	MESSAGE_CLUSTER = 0,
	MESSAGE_CODE, /* this and the subject stay those of the first message */
	MESSAGE_SUBJECT,
	MESSAGE_TEXT,
	MESSAGE_EVIDENCE,
	MESSAGE_COMMAND,
	MESSAGE_USERS, /* effect on users … */
	MESSAGE_NOW, /* … and the cluster's reaction at that time */
	MESSAGE_NEXT, /* the next step, if the command is not all of it */
	MESSAGE_INCIDENT, /* its current id */
	MESSAGE_CAUSE, /* "CODE:SUBJECT" of its current cause */
	/* The rest are lists, with a newline between the items. */
	MESSAGE_PROBLEMS, /* "CODE:SUBJECT" of each root problem */
	MESSAGE_SERVICES, /* that are failing; at the end, that were */
	MESSAGE_TEXT_COUNT
};

struct message {
	enum message_kind kind;
	enum severity severity; /* END: the worst that was reported */
	bool again; /* the problem comes and goes */
	int64_t since_ms; /* start of the problem, -1: unknown */
	int64_t at_ms; /* time of the message */
	char *texts[MESSAGE_TEXT_COUNT]; /* "" if there is none */
};

const char *message_kind_name(enum message_kind kind); /* "begin", "worse", "end" */

/* Returns a copy for the caller, who ends it with message_done(). */
struct message message_copy(const struct message *message);
void message_done(struct message *message);

/* Replaces one text by a copy of `text`; NULL is "". */
void message_set(struct message *message, enum message_text which, const char *text);

/* The same for one of the lists. */
void message_set_list(struct message *message, enum message_text which, const char *const *items,
		      size_t count);

/* Whether two messages of a cluster are about the same problem. */
bool message_has_same_problem(const struct message *a, const struct message *b);

/* "NAME=VALUE" of each, NULL-terminated, cleaned as for a terminal. */
const char *const *message_environment(const struct message *message, struct arena *arena);

/* One line of JSON, schema holter-message/1. */
void message_write_json(const struct message *message, FILE *out);
