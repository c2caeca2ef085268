/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The first line of a preview: whether something stops without being asked to. Strings are in the plan's arena. */

#pragma once

#include <stdbool.h>
#include <stddef.h>

#include "model/severity.h"

struct arena;
struct plan;
struct preview;
struct traffic_impact;

const char *summary_text(const struct plan *plan, const struct preview *preview,
			 enum severity *severity);

/* "web is down for about 4s (1s to 8s); 2 others recover sooner"; NULL: nothing is interrupted temporarily. */
const char *summary_interruptions(const struct plan *plan, const struct preview *preview);

/* Describes the outage `*at` together with the next ones that are as long, naming at most `most`:
 * "api and web are down for about 4s". Advances `*at` past them. */
const char *summary_outages(const struct traffic_impact *traffic, size_t *at, size_t most,
			    struct arena *arena);

/* Whether an interruption that ends is not known to be short. */
bool summary_takes_long(const struct preview *preview);

/* The longest interruption, as the price of an action: "up to 67s of downtime for shop and wiki".
 * `rest` gets what else summary_text() says, or NULL. Returns NULL if no such phrase is exact. */
const char *summary_downtime(const struct plan *plan, const struct preview *preview,
			     const char **rest);
