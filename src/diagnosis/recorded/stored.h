/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Live incidents as lines of a diagnosis or a state file (doc/formats/holter-diagnosis-1.md). Each
 * line begins with STORED_KEY, which earlier releases skip in both. Pure. */

#pragma once

#include "model/live_incident.h"

struct bytes;

#define STORED_KEY "live\t"

enum stored_detail {
	STORED_FACTS, /* identities, phases and causes; not readable */
	STORED_SHOWN, /* all that is shown, of the open ones and those that ended last */
	STORED_MEMORY, /* all that the tracker needs to continue, which changes with each look */
};

/* Appends the lines, with secrets masked. There are none for NULL. */
void stored_write(const struct live_incidents *all, enum stored_detail detail, struct bytes *out);

/* Reads these lines of a text, and skips all others. Returns a reference to incidents that have no
 * problems yet; NULL if the lines are missing or damaged. */
struct live_incidents *stored_read(const struct bytes *text);
