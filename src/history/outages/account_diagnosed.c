/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/outages/account_diagnosed.h"

#include <stdio.h>
#include <sys/param.h>

#include "base/text.h"

/* The diagnosis follows a change by up to a poll. */
#define LAG_MS 2000

static const struct vec *account_diagnosed_outages(const struct account *account, const char *name)
{
	static const struct vec none = { 0 };
	const struct account_thing *service = account_find(account, ACCOUNT_SERVICE, name);
	return service == NULL ? &none : &service->outages;
}

/* `unknown`: struct account_unknown. */
static bool account_diagnosed_overlaps(const struct diagnosed_outage *down,
				       const struct vec *unknown)
{
	VEC_FOREACH (const struct account_unknown, span, unknown) {
		if (span->from_ms < down->to_ms && down->from_ms < span->to_ms)
			return true;
	}
	return false;
}

void account_diagnosed_add(struct account *account, const struct vec *diagnosed)
{
	VEC_FOREACH (const struct diagnosed_outage, down, diagnosed) {
		const struct account_thing *service =
			account_find(account, ACCOUNT_SERVICE, down->service);
		if (service == NULL || !down->is_observed)
			continue;
		const size_t first = account_first_until(&service->outages, down->from_ms - LAG_MS);
		if (account_begun_by(&service->outages, first, down->to_ms + LAG_MS) != NULL ||
		    account_diagnosed_overlaps(down, &service->unknown) ||
		    account_diagnosed_overlaps(down, &account->blind))
			continue;
		account_add_failures(account, down->service, down->from_ms, down->to_ms,
				     down->to_ms - down->from_ms, false, down->cause);
	}
}

void account_diagnosed_explain(struct account *account, const struct vec *diagnosed)
{
	VEC_FOREACH (const struct diagnosed_outage, down, diagnosed) {
		const struct vec *outages = account_diagnosed_outages(account, down->service);
		ACCOUNT_FOREACH_DURING (outage, outages, down->from_ms - LAG_MS, down->to_ms) {
			const int64_t held_ms = MIN(down->to_ms, outage->to_ms + LAG_MS) -
						MAX(down->from_ms, outage->from_ms);
			if (held_ms < MAX(outage->diagnosed_ms, 1) ||
			    held_ms < (outage->to_ms - outage->from_ms) / 4)
				continue;
			outage->diagnosed_ms = held_ms;
			snprintf(outage->cause, sizeof(outage->cause), "%s", down->cause);
			text_trim_partial(outage->cause);
		}
	}
}
