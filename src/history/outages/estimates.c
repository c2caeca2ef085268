/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Passes the estimates from states and events to downtime_merge(). */

#include "history/outages/estimates.h"

#include <sys/param.h>

#include "base/attr.h"
#include "model/downtime.h"

/* Their times have been refined as far as the sources allow, so none has precedence. */
static struct downtime estimates_observe(const struct availability_outage *estimate)
{
	return (struct downtime){ { estimate->from_ms, estimate->from_ms },
				  { estimate->to_ms, estimate->to_ms },
				  DOWNTIME_BY_PACEMAKER };
}

static struct availability_outage estimates_describe(struct downtime time,
						     struct availability_outage first,
						     const struct availability_outage *later)
{
	/* Its host saw when it began, which a monitor only estimates. */
	if (!first.of_halt)
		first.from_ms = time.began.to_ms;
	if (later->to_ms == time.ended.to_ms)
		first.open = later->open;
	first.to_ms = time.ended.to_ms;
	first.planned &= later->planned;
	first.is_unreached |= later->is_unreached;
	first.reached_ms += later->reached_ms;
	return first;
}

void estimates_add(struct vec *outages, struct availability_outage estimate)
{
	for (; outages->count > 0; outages->count--) {
		const struct availability_outage *last = vec_last(outages, sizeof(*last));
		if (last->open) {
			estimate.from_ms = MAX(estimate.from_ms, last->to_ms);
			break;
		}
		struct downtime seen[] = { estimates_observe(last), estimates_observe(&estimate) };
		if (downtime_merge(seen, ARRAY_SIZE(seen)) > 1)
			break;
		estimate = estimates_describe(seen[0], *last, &estimate);
	}
	VEC_PUSH(outages, struct availability_outage, estimate);
}
