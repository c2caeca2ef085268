/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Comparing two clusters: what has changed, as events. */

#pragma once

#include <stdbool.h>
#include <stdint.h>

#include "diagnosis/changes/events.h"
#include "diagnosis/wording/configured.h"
#include "model/cluster.h"

struct diff;

/* Begins to compare two clusters: an event is added to `out` for each entity that is not as it was. All are borrowed
 * until the end. Entities are matched by their names and keys. Pure; time that grows with the size of the clusters. What
 * one of them does not know is not compared: a source that was never read before gives no events for what it says, and
 * one that was away gives what has changed meanwhile, since its last good data is kept. Of many changes of resources, or
 * of one HAProxy, the first are told and the rest counted. */
struct diff *diff_begin(const struct cluster *before, const struct cluster *now,
			struct event_list *out);

/* Works for about `budget_us` microseconds (at least a piece). True: more to do. */
bool diff_step(struct diff *diff, int64_t budget_us);

/* Ends a comparison, or drops an unfinished one, whose events so far remain. */
void diff_end(struct diff *diff);

/* The whole at once, for who asks what is different between two documents. `configured` has their configurations, or is NULL where one of them
 * has none: an event is added for each setting that is another, and the status does not tell it again. */
void diff_documents(const struct cluster *before, const struct cluster *now,
		    const struct configured configured[2], struct event_list *out);
