/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Each service's trend (model/trend.h), from the request counts of a recording. Pure. */

#pragma once

#include "history/timeline/past_requests.h"
#include "model/day.h"

/* Fills a copy of an empty trend for each backend that had requests before `until_ms`. Nothing later
 * is in it, and `current` is that moment. The result is in the arena. */
struct day_trends past_trends_read(const struct numbers_source *counters, const struct trend *empty,
				   int64_t until_ms, struct arena *arena);

struct saved_history;

/* The counters of a saved history, which is borrowed. Only a recording has any. */
struct numbers_source past_trends_source(const struct saved_history *saved);
