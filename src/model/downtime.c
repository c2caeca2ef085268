/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges what several sources saw of a service into its outages. */

#include "model/downtime.h"

#include <stdlib.h>
#include <sys/param.h>

#include "base/num.h"

static int downtime_by_start(const void *a, const void *b)
{
	return num_cmp(&((const struct downtime *)a)->began.to_ms,
		       &((const struct downtime *)b)->began.to_ms);
}

/* The better source narrows the other's bounds, or extends them to when clients were served again.
 * A return before those bounds proves nothing: a database listens while it is still recovering. */
static struct downtime_edge downtime_find_end(struct downtime_edge better,
					      struct downtime_edge other)
{
	if (better.to_ms <= other.from_ms)
		return other;
	return (struct downtime_edge){ MAX(other.from_ms, MIN(better.from_ms, other.to_ms)),
				       better.to_ms };
}

/* Any source can be late to see an outage, so the first one to see it has its start. */
static void downtime_extend(struct downtime *outage, const struct downtime *next)
{
	outage->ended = next->source >= outage->source
				? downtime_find_end(next->ended, outage->ended)
				: downtime_find_end(outage->ended, next->ended);
	outage->source = MAX(outage->source, next->source);
}

size_t downtime_merge(struct downtime *items, size_t count)
{
	size_t kept = 0;
	qsort(items, count, sizeof(*items), downtime_by_start);
	for (size_t i = 0; i < count; i++) {
		if (kept > 0 && items[i].began.to_ms <= items[kept - 1].ended.to_ms)
			downtime_extend(&items[kept - 1], &items[i]);
		else
			items[kept++] = items[i];
	}
	return kept;
}
