/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Keeps a cluster's messages between two runs: those that were sent, and those that still wait. The fields of a line are
 * separated by tabs; characters that would end a field are written as %XX:
 *
 *   holter-messages 1
 *   told STATE RETURNS BACK GONE MESSAGE    STATE: 1 begun, 2 ended; times in milliseconds since 1970, -1: none
 *   waits FAILURES MESSAGE
 *   end COUNT                               of the lines between the first and this one
 *
 * MESSAGE is KIND SEVERITY AGAIN SINCE AT CLUSTER CODE SUBJECT TEXT EVIDENCE COMMAND USERS NOW NEXT
 * INCIDENT CAUSE; older files lack some of the last five.
 * A later version may add other lines and more fields at the end of one; both are passed over. */

#pragma once

#include <stdbool.h>
#include <stddef.h>
#include <stdio.h>

#include "base/error.h"
#include "cli/serve/message.h"
#include "cli/serve/notification_filter.h"

struct delivery;

/* A message that was not delivered yet. */
struct waiting {
	struct message message;
	unsigned failures;
	/* Not stored: */
	int64_t due_ms; /* of the next attempt; monotonic */
	struct delivery *delivery; /* the attempt that is running, or NULL */
};

struct waiting_list {
	struct waiting *items; /* the oldest first */
	size_t count;
};

/* Appends a message, and takes ownership of it. */
void messages_waiting_add(struct waiting_list *list, struct message *message, unsigned failures);
void messages_file_waiting_remove(struct waiting_list *list, size_t index);
void messages_file_waiting_done(struct waiting_list *list);

void messages_save(const struct notification_filter *filter, const struct waiting_list *waiting,
		   FILE *out);

/* Adds the content of a file by messages_save(); an empty file is fine. If something is damaged, loads the rest, and
 * returns false with `err`. */
bool messages_load(const char *data, size_t len, struct notification_filter *filter,
		   struct waiting_list *waiting, struct error *err);
