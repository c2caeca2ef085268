/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Merges the outages found in the states of a cluster with those by its events: see account.h. */

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/attr.h"
#include "history/outages/account.h"

/* Clocks of nodes differ by this much. */
#define SLACK_MS 2000
/* A recorder sees what lasts longer than this. */
#define SEEN_MS 10000
/* A resource that a recorder has as up for this long has started. */
#define STARTED_MS 30000

static int account_outage_order(const void *a, const void *b)
{
	const struct account_outage *x = a;
	const struct account_outage *y = b;
	return (x->from_ms > y->from_ms) - (x->from_ms < y->from_ms);
}

static void account_outages_add(struct vec *to, const struct account_thing *thing)
{
	if (thing == NULL)
		return;
	VEC_FOREACH (const struct account_outage, outage, &thing->outages)
		VEC_PUSH(to, struct account_outage, *outage);
}

/* Lists the outages of a thing by events. Without a promoted instance, a resource is down, too: overlapping outages are merged. */
static struct vec account_list_by_events(const struct account *events,
					 const struct account_thing *thing)
{
	struct vec logged = { 0 };
	size_t kept = 0;
	account_outages_add(&logged, account_find(events, thing->kind, thing->name));
	if (thing->kind == ACCOUNT_RESOURCE)
		account_outages_add(&logged, account_find(events, ACCOUNT_PROMOTED, thing->name));
	vec_sort(&logged, sizeof(struct account_outage), account_outage_order);
	struct account_outage *items = logged.items;
	for (size_t i = 0; i < logged.count; i++) {
		struct account_outage *last = kept == 0 ? NULL : &items[kept - 1];
		if (last == NULL || (!last->open && last->to_ms < items[i].from_ms)) {
			items[kept++] = items[i];
		} else if (!last->open && (items[i].open || items[i].to_ms > last->to_ms)) {
			last->to_ms = items[i].to_ms;
			last->open = items[i].open;
		}
	}
	logged.count = kept;
	return logged;
}

/* Until when an outage of events overlaps others. */
static int64_t account_reach_ms(const struct account_outage *logged, int64_t slack_ms)
{
	return logged->open && !logged->until_removal ? INT64_MAX : logged->to_ms + slack_ms;
}

static bool account_overlaps(const struct account_outage *logged,
			     const struct account_outage *outage, int64_t slack_ms)
{
	return outage->to_ms + slack_ms >= logged->from_ms &&
	       outage->from_ms <= account_reach_ms(logged, slack_ms);
}

static bool account_is_logged(const struct vec *logged, const struct account_outage *seen,
			      int64_t slack_ms)
{
	/* The last one may be open, and so outlast its end. */
	const size_t first = account_first_until(logged, seen->from_ms - slack_ms);
	const struct account_outage *items = logged->items;
	return logged->count > 0 &&
	       account_overlaps(&items[MIN(first, logged->count - 1)], seen, slack_ms);
}

/* A recorder sees a service and its events at once, so that they do not differ by clocks. */
static int64_t account_slack_ms(const struct account *states, enum account_kind kind)
{
	return states->recorded && kind == ACCOUNT_SERVICE ? 0 : SLACK_MS;
}

bool account_has_outage(const struct account *states, const struct account_thing *by_events,
			const struct account_outage *seen)
{
	return by_events != NULL && account_is_logged(&by_events->outages, seen,
						      account_slack_ms(states, by_events->kind));
}

/* The sum of the outages in the states that overlap one of events. */
static int64_t account_seen_around_ms(const struct account_thing *thing,
				      const struct account_outage *logged)
{
	int64_t sum = 0;
	ACCOUNT_FOREACH_DURING (seen, &thing->outages, logged->from_ms - SLACK_MS,
				account_reach_ms(logged, SLACK_MS)) {
		sum += seen->to_ms - seen->from_ms;
	}
	return sum;
}

/* Lists the outages by events that an application shares with its resource, which must not be corrected yet. Where the states differ,
 * they count: a database can serve without a promotion, and be down with one. */
static struct vec account_list_shared(const struct account *states, const struct account *events,
				      const struct account_thing *application)
{
	const struct account_thing *resource =
		account_find(states, ACCOUNT_RESOURCE, application->resource);
	if (resource == NULL)
		return (struct vec){ 0 };
	struct vec logged = account_list_by_events(events, resource);
	struct account_outage *items = logged.items;
	size_t kept = 0;
	for (size_t i = 0; i < logged.count; i++) {
		if (account_seen_around_ms(application, &items[i]) ==
		    account_seen_around_ms(resource, &items[i]))
			items[kept++] = items[i];
	}
	logged.count = kept;
	return logged;
}

/* The part of an outage in these times: struct account_unknown. */
static int64_t account_overlap_ms(const struct account_outage *outage, const struct vec *unknown)
{
	int64_t sum = 0;
	VEC_FOREACH (const struct account_unknown, span, unknown) {
		int64_t from_ms = MAX(span->from_ms, outage->from_ms);
		int64_t to_ms = MIN(span->to_ms, outage->to_ms);
		sum += to_ms > from_ms ? to_ms - from_ms : 0;
	}
	return sum;
}

/* The part of an outage in which the states do not show the thing. */
static int64_t account_unseen_ms(const struct account *states, const struct account_thing *thing,
				 const struct account_outage *outage)
{
	/* Nothing is unknown of a service that only logs have. */
	return thing->known_ms == states->looked_ms - states->begun_ms
		       ? 0
		       : account_overlap_ms(outage, &states->blind) +
				 account_overlap_ms(outage, &thing->unknown);
}

/* The sum of all outages, as far as the states show the thing. */
static int64_t account_seen_lost_ms(const struct account *states, const struct account_thing *thing)
{
	int64_t sum = account_lost_ms(thing, true) + account_lost_ms(thing, false);
	VEC_FOREACH (const struct account_outage, outage, &thing->outages)
		sum -= account_unseen_ms(states, thing, outage);
	return sum;
}

/* Whether the outage is none: a resource that returns without a start was never down, only not visible. `known`: its events, or NULL. */
static bool account_was_unseen(const struct account *events, const struct account_thing *thing,
			       const struct account_thing *known,
			       const struct account_outage *outage)
{
	bool started = known != NULL && known->events_since_ms >= outage->from_ms &&
		       (known->events_since_ms == INT64_MAX ||
			known->events_since_ms <= outage->to_ms + SLACK_MS);
	return thing->kind == ACCOUNT_RESOURCE && events->events_since_ms != 0 &&
	       outage->from_ms >= events->events_since_ms && !outage->open && !started &&
	       (outage->unexplained || outage->guessed);
}

/* Completes an outage of an event by the states: how long an open one lasted, when one began that was noticed late, and why. */
static void account_complete_outage(const struct account_thing *thing,
				    struct account_outage *logged)
{
	logged->unexplained = true;
	if (thing == NULL || thing->outages.count == 0)
		return;
	const struct account_outage *like = thing->outages.items;
	const struct account_outage *end = like + thing->outages.count;
	like += account_first_until(&thing->outages, logged->from_ms - SLACK_MS);
	/* A state can show an outage for some seconds more, until the next one has begun. */
	while (like != end && like->to_ms < logged->from_ms &&
	       logged->from_ms - like->from_ms > SLACK_MS)
		like++;
	if (like == end || (!account_overlaps(logged, like, 0) &&
			    llabs(like->from_ms - logged->from_ms) > SLACK_MS))
		return;
	logged->unexplained = like->unexplained || like->guessed;
	logged->is_unreached = like->is_unreached;
	logged->reached_ms = like->reached_ms;
	/* A state that lacks a resource although nothing stopped or failed has only lost its history, until the next probe. */
	const bool was_erased =
		logged->is_assumed && (like->unexplained || (like->guessed && like->planned));
	if (logged->from_within_ms == -1 && !was_erased)
		logged->from_ms = MIN(logged->from_ms, like->from_ms);
	if (!logged->unexplained) {
		logged->planned = like->planned;
		memcpy(logged->cause, like->cause, sizeof(logged->cause));
	}
	while (logged->open && like + 1 != end && like->open)
		like++;
	logged->to_ms = logged->open && !like->open ? like->to_ms : logged->to_ms;
	logged->open = logged->open && like->open;
}

/* Whether a resource's node was lost only to a partition without quorum, and it was up afterward. */
static bool account_was_across(const struct account_thing *thing,
			       const struct account_outage *logged)
{
	VEC_FOREACH (const struct account_unknown, span, &thing->unknown) {
		if (span->is_across && span->from_ms - SEEN_MS <= logged->from_ms &&
		    logged->from_ms < span->to_ms)
			return account_begun_by(&thing->outages,
						account_first_until(&thing->outages, span->to_ms),
						span->to_ms) == NULL;
	}
	return false;
}

/* Whether something was up all the time: an event is about one HAProxy or instance, and the states are of all of them. `thing`: in the
 * states, or NULL. */
static bool account_was_served(const struct account *states, const struct account_thing *thing,
			       const struct account_outage *logged, bool partial)
{
	if (thing == NULL)
		return partial;
	if (logged->sign_ms != 0 && account_was_across(thing, logged))
		return true;
	/* A cleanup has erased the start that ended it: the thing was up when the recording began. */
	const struct account_outage *first = thing->outages.items;
	if (states->recorded && logged->open && logged->from_ms < states->begun_ms &&
	    thing->up_ms > 0 && (thing->outages.count == 0 || first->from_ms > states->begun_ms))
		return true;
	if (account_begun_by(&thing->outages,
			     account_first_until(&thing->outages, logged->from_ms - SLACK_MS),
			     account_reach_ms(logged, SLACK_MS)) != NULL)
		return false;
	if (partial || !states->recorded || thing->kind != ACCOUNT_SERVICE ||
	    logged->to_ms - logged->from_ms < SLACK_MS || logged->from_ms < states->begun_ms)
		return partial;
	return thing->seen_from_ms <= logged->from_ms && logged->to_ms <= thing->seen_to_ms &&
	       account_unseen_ms(states, thing, logged) == 0;
}

/* Events only show the backends of a service, and cannot tell which HAProxy its clients use. Whether the outage of one is a part of a
 * longer outage of the path, or outlasts it because the clients have moved to another HAProxy. `service`: in the states, or NULL. */
static bool account_is_part(const struct account *states, const struct account_thing *service,
			    const struct account_outage *logged)
{
	if (service == NULL || service->kind != ACCOUNT_SERVICE)
		return false;
	const int64_t before_ms = states->recorded ? 0 : SEEN_MS;
	const int64_t after_ms = states->recorded ? SLACK_MS : SEEN_MS;
	const int64_t end_ms =
		logged->open && !logged->until_removal ? states->looked_ms : logged->to_ms;
	ACCOUNT_FOREACH_DURING (seen, &service->outages, logged->from_ms,
				account_reach_ms(logged, 0)) {
		if (seen->from_ms + before_ms < logged->from_ms ||
		    (!logged->open && seen->to_ms - after_ms > logged->to_ms) ||
		    (states->recorded && !seen->open && logged->from_ms >= states->begun_ms &&
		     seen->to_ms > logged->from_ms && seen->to_ms + SLACK_MS < end_ms))
			return true;
	}
	return false;
}

/* A cleanup can erase the start that ended an outage, which then seems to last until the end of a
 * later one. Moves the earlier ones from `logged` to `parts`. `resource`: in a recorder's states. */
static void account_split_erased(const struct account_thing *resource,
				 struct account_outage *logged, struct vec *parts)
{
	const struct account_outage *last = NULL;
	ACCOUNT_FOREACH_DURING (seen, &resource->outages, logged->from_ms, logged->to_ms) {
		if (last != NULL && !last->open && seen->from_ms - last->to_ms > STARTED_MS) {
			struct account_outage part = *logged;
			part.to_ms = last->to_ms;
			account_complete_outage(resource, &part);
			VEC_PUSH(parts, struct account_outage, part);
			logged->from_ms = seen->from_ms;
			logged->sign_ms = 0;
		}
		last = seen;
	}
}

/* Whether an outage that rests on the states of a stopped cluster outlasts them. Pacemaker keeps
 * only the last start, so the resource may have been up long before. */
static bool account_outlasts_stop(const struct account_thing *thing,
				  const struct account_outage *logged)
{
	if (thing == NULL || !logged->spans_stop)
		return false;
	const struct account_outage *seen = account_begun_by(
		&thing->outages, account_first_until(&thing->outages, logged->from_ms + 1),
		logged->from_ms);
	return seen != NULL && seen->open && (logged->open || logged->to_ms > seen->to_ms);
}

void account_complete(struct account *events, const struct account *others,
		      const struct account *services)
{
	VEC_FOREACH (struct account_thing, thing, &events->things) {
		const struct account *states = thing->kind == ACCOUNT_SERVICE ? services : others;
		/* A resource is down, too, while it has no promoted instance. */
		enum account_kind kind =
			thing->kind == ACCOUNT_PROMOTED ? ACCOUNT_RESOURCE : thing->kind;
		const struct account_thing *like = account_find(states, kind, thing->name);
		const bool is_recorded = states->recorded && like != NULL;
		struct vec kept = { 0 };
		/* In scheduler inputs, a container's events do not count for its bundle. */
		if (like != NULL && thing->partial)
			thing->bundle = like->bundle;
		VEC_FOREACH (struct account_outage, logged, &thing->outages) {
			if (account_was_served(states, like, logged, thing->partial) ||
			    account_is_part(states, like, logged) ||
			    account_outlasts_stop(like, logged))
				continue;
			if (is_recorded && thing->kind == ACCOUNT_RESOURCE && !logged->open)
				account_split_erased(like, logged, &kept);
			account_complete_outage(like, logged);
			logged->open = logged->open && !logged->until_removal;
			VEC_PUSH(&kept, struct account_outage, *logged);
		}
		vec_done(&thing->outages);
		thing->outages = kept;
	}
}

/* Adds an outage of events, as far as it is in the reported time. */
static void account_add_by_event(const struct account *account, struct account_thing *thing,
				 const struct account_outage *logged, int64_t from_ms)
{
	struct account_outage outage = *logged;
	outage.from_ms = MAX(outage.from_ms, from_ms);
	if (outage.open || outage.to_ms > account->looked_ms)
		outage.to_ms = account->looked_ms;
	if (outage.to_ms > outage.from_ms && outage.to_ms > account->begun_ms)
		VEC_PUSH(&thing->outages, struct account_outage, outage);
}

/* Events may show only the restart after a stop of the cluster. */
static void account_extend_to_stop(const struct vec *logged, const struct account_outage *seen)
{
	struct account_outage *first = account_begun_by(
		logged, account_first_until(logged, seen->from_ms), seen->to_ms + SLACK_MS);
	if (first == NULL || first->from_ms <= seen->from_ms + SLACK_MS)
		return;
	first->from_ms = seen->from_ms;
	first->planned = seen->planned;
	memcpy(first->cause, seen->cause, sizeof(first->cause));
}

/* An outage that is listed must count, also where events have extended it over a time without
 * states. One whose end nothing shows lasts only as long as the states do. */
static void account_reconcile_unknown(const struct account *account, struct account_thing *thing)
{
	if (thing->unknown.count == 0)
		return;
	struct vec down = { 0 };
	VEC_FOREACH (struct account_outage, outage, &thing->outages) {
		if (outage->open)
			outage->to_ms = MAX(outage->from_ms, MIN(outage->to_ms, thing->seen_to_ms));
		VEC_ADD(&down, struct account_unknown, .from_ms = outage->from_ms,
			.to_ms = outage->to_ms);
	}
	const int64_t before_ms = account_unknown_ms(account, thing);
	struct vec unknown = { 0 };
	VEC_FOREACH (const struct account_unknown, span, &thing->unknown)
		account_subtract(span, &down, &unknown);
	vec_done(&thing->unknown);
	vec_done(&down);
	thing->unknown = unknown;
	thing->known_ms += before_ms - account_unknown_ms(account, thing);
}

static void account_thing_correct(const struct account *account, struct account_thing *thing,
				  const struct account *events, int64_t from_ms)
{
	const struct account_thing *known = account_find(events, thing->kind, thing->name);
	struct vec logged = thing->kind == ACCOUNT_APPLICATION
				    ? account_list_shared(account, events, thing)
				    : account_list_by_events(events, thing);
	struct vec seen = thing->outages;
	int64_t lost_ms = account_seen_lost_ms(account, thing);
	VEC_FOREACH (const struct account_outage, outage, &seen) {
		if (outage->spans_stop)
			account_extend_to_stop(&logged, outage);
	}
	thing->outages = (struct vec){ 0 };
	VEC_FOREACH (const struct account_outage, exact, &logged)
		account_add_by_event(account, thing, exact, from_ms);
	VEC_FOREACH (const struct account_outage, outage, &seen) {
		/* Events do not show that a person keeps a node away, for example in standby. */
		bool is_covered = known != NULL &&
				  outage->from_ms + SLACK_MS >= known->events_since_ms &&
				  (thing->kind != ACCOUNT_NODE || !outage->planned);
		is_covered = is_covered || account_was_unseen(events, thing, known, outage);
		if ((!is_covered || outage->spans_stop) &&
		    !account_is_logged(&logged, outage, account_slack_ms(account, thing->kind)))
			VEC_PUSH(&thing->outages, struct account_outage, *outage);
	}
	vec_sort(&thing->outages, sizeof(struct account_outage), account_outage_order);
	account_align(account, thing);
	lost_ms -= account_seen_lost_ms(account, thing);
	const struct account_outage *first = thing->outages.items;
	if (thing->outages.count > 0 && first->from_ms < account->begun_ms) {
		thing->known_ms += account->begun_ms - first->from_ms;
		lost_ms += account->begun_ms - first->from_ms;
	}
	int64_t up_ms = MAX(thing->up_ms + lost_ms, 0);
	thing->up_ms = MIN(up_ms, thing->known_ms);
	account_reconcile_unknown(account, thing);
	vec_done(&seen);
	vec_done(&logged);
}

void account_correct(struct account *account, const struct account *events, int64_t from_ms)
{
	VEC_FOREACH (const struct account_thing, by_events, &events->things) {
		if (by_events->kind == ACCOUNT_SERVICE)
			account_add(account, ACCOUNT_SERVICE, by_events->name);
	}
	/* An application needs its resource as it is in the states, and a service needs them corrected. */
	static const enum account_kind order[] = { ACCOUNT_APPLICATION, ACCOUNT_NODE,
						   ACCOUNT_RESOURCE, ACCOUNT_SERVICE };
	for (size_t i = 0; i < ARRAY_SIZE(order); i++) {
		VEC_FOREACH (struct account_thing, thing, &account->things) {
			if (thing->kind == order[i])
				account_thing_correct(account, thing, events, from_ms);
		}
	}
}

/* Adds an outage that no event reports, at a time when the thing has none. */
static struct account_outage *account_add_unlogged(struct account_thing *thing, int64_t from_ms,
						   int64_t to_ms, const char *cause)
{
	const size_t at = account_first_until(&thing->outages, from_ms + 1);
	vec_push(&thing->outages, sizeof(struct account_outage));
	struct account_outage *added = (struct account_outage *)thing->outages.items + at;
	memmove(added + 1, added, (thing->outages.count - 1 - at) * sizeof(*added));
	*added = (struct account_outage){
		.from_ms = from_ms, .to_ms = to_ms, .from_within_ms = SEEN_MS, .is_unlogged = true
	};
	snprintf(added->cause, sizeof(added->cause), "%s", cause);
	thing->up_ms = MAX(thing->up_ms - (to_ms - from_ms), 0);
	return added;
}

void account_add_requests(struct account *account, const char *service, int64_t requests,
			  int64_t failed)
{
	const size_t index = map_get(&account->names[ACCOUNT_SERVICE], service);
	if (index == MAP_NONE)
		return;
	struct account_thing *thing = account_thing_at(account, index);
	thing->requests += MIN(requests, INT64_MAX - thing->requests);
	thing->failed += MIN(failed, INT64_MAX - thing->failed);
}

void account_add_failures(struct account *account, const char *service, int64_t from_ms,
			  int64_t to_ms, int64_t lost_ms, bool planned, const char *cause)
{
	const size_t index = map_get(&account->names[ACCOUNT_SERVICE], service);
	if (index == MAP_NONE)
		return;
	struct account_thing *thing = account_thing_at(account, index);
	ACCOUNT_FOREACH_DURING (outage, &thing->outages, from_ms - SLACK_MS, to_ms + SLACK_MS) {
		lost_ms -= MIN(outage->to_ms, to_ms + SLACK_MS) -
			   MAX(outage->from_ms, from_ms - SLACK_MS);
	}
	int64_t begin_ms = MAX(from_ms, account->begun_ms);
	const int64_t end_ms = MIN(to_ms, account->looked_ms);
	const int64_t first_ms = begin_ms;
	/* Requests fail before a health check notices. */
	ACCOUNT_FOREACH_DURING (outage, &thing->outages, first_ms, end_ms) {
		const int64_t earlier_ms = MAX(MIN(lost_ms, outage->from_ms - begin_ms), 0);
		outage->from_ms -= earlier_ms;
		outage->reached_ms += earlier_ms;
		thing->up_ms = MAX(thing->up_ms - earlier_ms, 0);
		lost_ms -= earlier_ms;
		begin_ms = outage->to_ms;
	}
	lost_ms = MIN(lost_ms, end_ms - begin_ms);
	if (lost_ms < ACCOUNT_FAILURES_MS)
		return;
	struct account_outage *added =
		account_add_unlogged(thing, begin_ms, begin_ms + lost_ms, cause);
	added->planned = planned;
	added->counts_len = strlen(added->cause);
}
