/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "history/outages/account_diagnosed.h"

#include <stdio.h>
#include <string.h>
#include <sys/param.h>

#include "base/text.h"

/* The diagnosis follows a change by up to a poll. */
#define LAG_MS 2000
/* A status shows planned work at most this late. */
#define LATE_MS 15000

static const struct vec *account_diagnosed_outages(const struct account *account, const char *name)
{
	static const struct vec none = { 0 };
	const struct account_thing *service = account_find(account, ACCOUNT_SERVICE, name);
	return service == NULL ? &none : &service->outages;
}

/* Lists struct diagnosed_outage. An outage whose cause changes remains one. */
static struct vec account_diagnosed_merge_observed(const struct vec *diagnosed)
{
	struct vec observed = { 0 };
	struct map lasts = { 0 }; /* by service */
	VEC_FOREACH (const struct diagnosed_outage, down, diagnosed) {
		if (!down->is_observed)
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

/* Appends the parts of an outage that are in none of `gaps`, struct account_unknown by time. */
static void account_diagnosed_cut(struct diagnosed_outage rest, const struct vec *gaps,
				  struct vec *parts)
{
	VEC_FOREACH (const struct account_unknown, gap, gaps) {
		struct diagnosed_outage part = rest;
		part.to_ms = MIN(part.to_ms, gap->from_ms);
		if (part.to_ms - part.from_ms >= LAG_MS)
			VEC_PUSH(parts, struct diagnosed_outage, part);
		rest.from_ms = MAX(rest.from_ms, gap->to_ms);
	}
	if (rest.to_ms - rest.from_ms >= LAG_MS)
		VEC_PUSH(parts, struct diagnosed_outage, rest);
}

/* Lists the observed outages, without the times in which the state of their service is unknown. */
static struct vec account_diagnosed_list(const struct account *account, const struct vec *diagnosed)
{
	struct vec observed = account_diagnosed_merge_observed(diagnosed);
	struct vec recorded = { 0 };
	struct vec known = { 0 };
	VEC_FOREACH (struct diagnosed_outage, down, &observed) {
		down->from_ms = MAX(down->from_ms, account->begun_ms);
		down->to_ms = MIN(down->to_ms, account->looked_ms);
		account_diagnosed_cut(*down, &account->blind, &recorded);
	}
	VEC_FOREACH (const struct diagnosed_outage, down, &recorded) {
		const struct account_thing *service =
			account_find(account, ACCOUNT_SERVICE, down->service);
		if (service != NULL)
			account_diagnosed_cut(*down, &service->unknown, &known);
	}
	vec_done(&observed);
	vec_done(&recorded);
	return known;
}

/* Takes the time before the service's next outage off `rest`, and that outage. Returns the former,
 * which may be empty. */
static struct diagnosed_outage account_diagnosed_take_gap(const struct account_thing *service,
							  struct diagnosed_outage *rest)
{
	const size_t at = account_first_until(&service->outages, rest->from_ms + 1);
	const struct account_outage *next = account_begun_by(&service->outages, at, rest->to_ms);
	struct diagnosed_outage gap = *rest;
	gap.to_ms = next == NULL ? rest->to_ms : next->from_ms;
	rest->from_ms = next == NULL ? rest->to_ms : next->to_ms;
	return gap;
}

/* Adds a time without an outage as a failure of its own, unless it borders on another failure. */
static void account_diagnosed_add_gap(const struct account *account, struct account_thing *service,
				      const struct diagnosed_outage *gap)
{
	bool has_neighbor = false;
	ACCOUNT_FOREACH_DURING (neighbor, &service->outages, gap->from_ms - LAG_MS,
				gap->to_ms + LAG_MS) {
		if (!neighbor->planned && !account_align_is_only_missing(neighbor))
			return;
		has_neighbor = true;
	}
	if (gap->to_ms - gap->from_ms < (has_neighbor ? LATE_MS : LAG_MS))
		return;
	struct account_outage *added =
		account_add_unlogged(service, gap->from_ms, gap->to_ms, gap->cause);
	added->open = gap->to_ms == account->looked_ms;
	/* The neighbor's times are not exact yet. account_diagnosed_extend() counts the rest. */
	added->is_provisional = has_neighbor;
}

void account_diagnosed_add(struct account *account, const struct vec *diagnosed)
{
	struct vec known = account_diagnosed_list(account, diagnosed);
	VEC_FOREACH (struct diagnosed_outage, rest, &known) {
		struct account_thing *service =
			account_find_or_add(account, ACCOUNT_SERVICE, rest->service);
		while (rest->from_ms < rest->to_ms) {
			const struct diagnosed_outage gap =
				account_diagnosed_take_gap(service, rest);
			account_diagnosed_add_gap(account, service, &gap);
		}
	}
	vec_done(&known);
	account_diagnosed_explain(account, diagnosed);
}

/* Merges an unplanned outage with the next one, if that continues it. */
static void account_diagnosed_join_next(struct vec *outages, struct account_outage *outage)
{
	const struct account_outage *last = vec_last(outages, sizeof(*last));
	struct account_outage *next = outage + 1;
	if (outage == last || next->planned || next->from_ms != outage->to_ms)
		return;
	outage->to_ms = next->to_ms;
	outage->to_within_ms = next->to_within_ms;
	outage->open = next->open;
	memmove(next, next + 1, (size_t)(last - next) * sizeof(*next));
	outages->count--;
}

/* Counts a time without an outage. It prolongs an adjacent one, unless that is planned. */
static void account_diagnosed_fill(const struct account *account, struct account_thing *service,
				   const struct diagnosed_outage *gap)
{
	struct account_outage *outage = NULL;
	ACCOUNT_FOREACH_DURING (neighbor, &service->outages, gap->from_ms - LAG_MS,
				gap->to_ms + LAG_MS) {
		if (outage == NULL || neighbor->to_ms <= gap->from_ms)
			outage = neighbor;
	}
	if (outage == NULL || outage->planned)
		outage = account_add_unlogged(service, gap->from_ms, gap->to_ms, gap->cause);
	const int64_t earlier_ms = MAX(outage->from_ms - gap->from_ms, 0);
	const int64_t later_ms = MAX(gap->to_ms - outage->to_ms, 0);
	outage->from_ms -= earlier_ms;
	outage->to_ms += later_ms;
	if (outage->to_ms == gap->to_ms)
		outage->open = gap->to_ms == account->looked_ms;
	service->up_ms = MAX(service->up_ms - earlier_ms - later_ms, 0);
	account_diagnosed_join_next(&service->outages, outage);
}

void account_diagnosed_extend(struct account *account, const struct vec *diagnosed)
{
	struct vec known = account_diagnosed_list(account, diagnosed);
	VEC_FOREACH (struct diagnosed_outage, rest, &known) {
		struct account_thing *service =
			account_find_or_add(account, ACCOUNT_SERVICE, rest->service);
		while (rest->from_ms < rest->to_ms) {
			const struct diagnosed_outage gap =
				account_diagnosed_take_gap(service, rest);
			if (gap.to_ms - gap.from_ms > LAG_MS)
				account_diagnosed_fill(account, service, &gap);
		}
	}
	vec_done(&known);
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
