/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Gives each live incident and action a summary, like those that come from the nodes' logs. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

struct cluster;
struct event;
struct events;
struct live_incident;
struct problems;

/* Call it after each diagnosis, once its events are added. */
void event_summaries_follow(struct events *events, const struct cluster *cluster,
			    const struct problems *problems, int64_t now_ms);

bool event_summaries_is_of(const struct event *event, const struct live_incident *incident);
