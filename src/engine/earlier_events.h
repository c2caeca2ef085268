/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The events of the last days before the start of the console or service. Runs `holter events` in a process of its own:
 * reading thousands of scheduler inputs and the logs of all nodes takes seconds, and would block the keyboard. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "engine/query.h"

struct cluster_settings;
struct event_cover;
struct event_list;
struct earlier_events;
struct source;
struct vec;

/* `settings`: struct old_value, the changes of the configuration. */
typedef void (*earlier_events_taker)(void *user, const struct event_list *past,
				     const struct vec *settings, const struct event_cover *cover);

/* Starts to read the events of the time span `since` ("24h") from `recording`. If that is NULL, reads those of the nodes
 * and of `watched` (engine/watched.h); it and `pacemaker` may be NULL too. Calls `take` once, from the loop; on failure
 * with no events and the reason. Returns NULL if there is no source to ask. */
struct earlier_events *earlier_events_new(struct query_scheduler *scheduler, enum query_id id,
					  const struct source *pacemaker,
					  const struct cluster_settings *cluster,
					  const char *recording, const char *watched,
					  const char *since, earlier_events_taker take, void *user);

/* Whether `take` was called. True for NULL. */
bool earlier_events_is_done(const struct earlier_events *earlier);

void earlier_events_free(struct earlier_events *earlier); /* cancels the request; NULL is fine */

/* Parses the answer of `holter events` (history/timeline/events_wire.h); false if it has another format. Also for tests. */
bool earlier_events_read(const char *text, size_t len, struct event_list *past,
			 struct event_cover *cover);
