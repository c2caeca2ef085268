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

/* Whether the account has a service neither down nor unknown during a diagnosed outage. */
static bool account_diagnosed_is_missing(const struct account *account,
					 const struct diagnosed_outage *down)
{
	const struct account_thing *service = account_find(account, ACCOUNT_SERVICE, down->service);
	if (service == NULL)
		return false;
	const size_t first = account_first_until(&service->outages, down->from_ms - LAG_MS);
	if (account_begun_by(&service->outages, first, down->to_ms + LAG_MS) != NULL)
		return false;
	VEC_FOREACH (const struct account_unknown, span, &service->unknown) {
		if (span->from_ms < down->to_ms && down->from_ms < span->to_ms)
			return false;
	}
	return true;
}

/* Lists struct diagnosed_outage. An outage whose cause changes remains one. */
static struct vec account_diagnosed_find_missing(const struct account *account,
						 const struct vec *diagnosed)
{
	struct vec missing = { 0 };
	struct map lasts = { 0 }; /* by service */
	VEC_FOREACH (const struct diagnosed_outage, down, diagnosed) {
		if (!down->is_observed || !account_diagnosed_is_missing(account, down))
			continue;
		struct diagnosed_outage *items = missing.items;
		const size_t last = map_get(&lasts, down->service);
		if (last < missing.count && down->from_ms - items[last].to_ms <= LAG_MS) {
			items[last].to_ms = down->to_ms;
			continue;
		}
		map_set(&lasts, down->service, missing.count);
		VEC_PUSH(&missing, struct diagnosed_outage, *down);
	}
	map_done(&lasts);
	return missing;
}

static void account_diagnosed_add_part(struct account *account, const struct diagnosed_outage *down,
				       int64_t from_ms, int64_t to_ms)
{
	if (from_ms >= to_ms)
		return;
	account_add_failures(account, down->service, from_ms, to_ms, to_ms - from_ms, false,
			     down->cause);
	const struct vec *outages = account_diagnosed_outages(account, down->service);
	ACCOUNT_FOREACH_DURING (added, outages, from_ms, to_ms) {
		added->counts_len = 0;
	}
}

void account_diagnosed_add(struct account *account, const struct vec *diagnosed)
{
	struct vec missing = account_diagnosed_find_missing(account, diagnosed);
	VEC_FOREACH (const struct diagnosed_outage, down, &missing) {
		int64_t from_ms = down->from_ms;
		VEC_FOREACH (const struct account_unknown, gap, &account->blind) {
			account_diagnosed_add_part(account, down, from_ms,
						   MIN(gap->from_ms, down->to_ms));
			from_ms = MAX(from_ms, gap->to_ms);
		}
		account_diagnosed_add_part(account, down, from_ms, down->to_ms);
	}
	vec_done(&missing);
	account_diagnosed_explain(account, diagnosed);
}

void account_diagnosed_explain(struct account *account, const struct vec *diagnosed)
{
	VEC_FOREACH (struct account_thing, thing, &account->things) {
		VEC_FOREACH (struct account_outage, outage, &thing->outages)
			outage->diagnosed_ms = 0;
	}
	VEC_FOREACH (const struct diagnosed_outage, down, diagnosed) {
		const struct vec *outages = account_diagnosed_outages(account, down->service);
		ACCOUNT_FOREACH_DURING (outage, outages, down->from_ms - LAG_MS, down->to_ms) {
			const int64_t held_ms = MIN(down->to_ms, outage->to_ms + LAG_MS) -
						MAX(down->from_ms, outage->from_ms);
			if (held_ms < MAX(outage->diagnosed_ms, 1) ||
			    held_ms < (outage->to_ms - outage->from_ms) / 4)
				continue;
			outage->diagnosed_ms = held_ms;
			const size_t kept = outage->counts_len;
			snprintf(outage->cause + kept, sizeof(outage->cause) - kept, "%s%s",
				 kept == 0 ? "" : "; ", down->cause);
			text_trim_partial(outage->cause);
		}
	}
}
