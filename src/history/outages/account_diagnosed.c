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

/* Whether the account knows the state of a service throughout a diagnosed outage. */
static bool account_diagnosed_is_known(const struct account *account,
				       const struct diagnosed_outage *down)
{
	const struct account_thing *service = account_find(account, ACCOUNT_SERVICE, down->service);
	if (service == NULL)
		return false;
	VEC_FOREACH (const struct account_unknown, span, &service->unknown) {
		if (span->from_ms < down->to_ms && down->from_ms < span->to_ms)
			return false;
	}
	return true;
}

/* Lists struct diagnosed_outage. An outage whose cause changes remains one. */
static struct vec account_diagnosed_list_observed(const struct account *account,
						  const struct vec *diagnosed)
{
	struct vec observed = { 0 };
	struct map lasts = { 0 }; /* by service */
	VEC_FOREACH (const struct diagnosed_outage, down, diagnosed) {
		if (!down->is_observed || !account_diagnosed_is_known(account, down))
			continue;
		struct diagnosed_outage *items = observed.items;
		const size_t last = map_get(&lasts, down->service);
		if (last < observed.count && down->from_ms - items[last].to_ms <= LAG_MS) {
			items[last].to_ms = down->to_ms;
			continue;
		}
		map_set(&lasts, down->service, observed.count);
		VEC_PUSH(&observed, struct diagnosed_outage, *down);
	}
	map_done(&lasts);
	return observed;
}

/* Adds the times between `from_ms` and `to_ms` in which the account has the service up. */
static void account_diagnosed_add_part(struct account *account, const struct diagnosed_outage *down,
				       int64_t from_ms, int64_t to_ms)
{
	struct account_thing *service =
		account_find_or_add(account, ACCOUNT_SERVICE, down->service);
	const struct vec *outages = &service->outages;
	from_ms = MAX(from_ms, account->begun_ms);
	to_ms = MIN(to_ms, account->looked_ms);
	while (from_ms < to_ms) {
		const struct account_outage *next =
			account_begun_by(outages, account_first_until(outages, from_ms + 1), to_ms);
		const int64_t gap_to_ms = next == NULL ? to_ms : next->from_ms;
		const int64_t next_to_ms = next == NULL ? to_ms : next->to_ms;
		if (gap_to_ms - from_ms > LAG_MS)
			account_add_unlogged(service, from_ms, gap_to_ms, down->cause);
		from_ms = next_to_ms;
	}
}

void account_diagnosed_add(struct account *account, const struct vec *diagnosed)
{
	struct vec observed = account_diagnosed_list_observed(account, diagnosed);
	VEC_FOREACH (const struct diagnosed_outage, down, &observed) {
		int64_t from_ms = down->from_ms;
		VEC_FOREACH (const struct account_unknown, gap, &account->blind) {
			account_diagnosed_add_part(account, down, from_ms,
						   MIN(gap->from_ms, down->to_ms));
			from_ms = MAX(from_ms, gap->to_ms);
		}
		account_diagnosed_add_part(account, down, from_ms, down->to_ms);
	}
	vec_done(&observed);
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
