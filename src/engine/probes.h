/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Runs the probes of a cluster's configuration, the only requests that holter sends to a service. Publishes their results and the
 * declared needs as a network document (model/network/facts.h). */
#pragma once

#include "config/cluster.h"
#include "engine/follow_up.h"

extern const struct follow_up_kind probes_follow_up;

struct probes;

/* The settings are borrowed. NULL if they have neither probes nor needs. */
struct probes *probes_new(const struct cluster_settings *cluster,
			  struct query_scheduler *scheduler);

/* Publishes the declared needs. NULL is fine for these three. */
void probes_start(struct probes *probes);

/* Whether a probe has no result yet, or is confirming one. */
bool probes_are_awaited(const struct probes *probes);
void probes_give_up(struct probes *probes, const char *reason);

/* Whether each result is from an attempt that began after this monotonic time. If not, starts them. */
bool probes_catch_up(struct probes *probes, int64_t since_ms);
