/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Turns the problems of one moment into incidents. A pure function of the last incidents, the new
 * problems and the time. */

#pragma once

#include "model/live_incident.h"

struct history;

/* Sets the incidents, lines and verdict of `problems`, and the incident of each of its `items`. An aftermath
 * gets a wait for its steps. `history` may be NULL. Unless it is continuous, the next look
 * may be minutes away, so nothing waits for confirmation. */
void tracker_update(struct problems *problems, struct problem *items, const struct history *history,
		    int64_t now_ms);

/* For a command that takes single readings in a row: returns a reference to the incidents that
 * watching would have found, and leaves `problems` as they are. `before` may be NULL. */
struct live_incidents *tracker_follow(const struct problems *problems,
				      struct live_incidents *before, int64_t now_ms);
