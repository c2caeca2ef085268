/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the logs of the nodes again when something fails while holter runs, if only they can have the reason. */

#pragma once

#include "config/settings.h"

struct event_list;
struct events;
struct history;
struct logged_reasons;
struct problems;
struct query_scheduler;

/* Calls `take` with the events of each answer. All is borrowed. */
struct logged_reasons *logged_reasons_new(struct query_scheduler *scheduler,
					  const struct cluster_settings *cluster,
					  void (*take)(void *user, const struct event_list *past),
					  void *user);
void logged_reasons_free(struct logged_reasons *reasons); /* NULL is fine */

/* Asks once for each new problem, a moment after it began, and for all together if there are many. `pacemaker` is the source to ask. */
void logged_reasons_tick(struct logged_reasons *reasons, const struct source *pacemaker,
			 const struct problems *problems, const struct history *history);

/* The events that were found in the logs; NULL: none yet. */
const struct events *logged_reasons_events(const struct logged_reasons *reasons);
