/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Replaces the estimated outages of services with those of the recorded incidents. */

#include "history/outages/watched_outages.h"

#include <stdio.h>
#include <sys/param.h>

#include "base/by_time.h"
#include "base/same.h"
#include "base/text.h"
#include "history/outages/availability.h"
#include "history/outages/incident_log.h"

/* Two sources can date the same change this far apart: a poll, and the clocks of two hosts. */
#define SLACK_MS 3000

/* Resources that are down for longer were not just moving off a node. */
#define MOVE_MS 30000

/* The estimate that shares the most time with a recorded outage. It knows what the record lacks,
 * such as whether an operator asked for it. Without one, the result has no cause. */
static struct availability_outage
watched_outages_describe(const struct vec *estimates, const struct availability_unknown *time,
			 const struct incident_log_outage *recorded)
{
	struct availability_outage found = { .is_unlogged = true };
	struct availability_outage *best = &found;
	int64_t most_ms = INT64_MIN;
	AVAILABILITY_FOREACH_DURING (estimate, estimates, time->from_ms - SLACK_MS,
				     time->to_ms + SLACK_MS) {
		const int64_t shared_ms =
			MIN(estimate->to_ms, time->to_ms) - MAX(estimate->from_ms, time->from_ms);
		if (shared_ms > most_ms) {
			most_ms = shared_ms;
			best = estimate;
		}
	}
	/* Incidents that overlap divide an outage, and so the time in which HAProxy counted it. */
	const int64_t reached_ms = MIN(best->reached_ms, time->to_ms - time->from_ms);
	best->reached_ms -= reached_ms;
	found = *best;
	found.reached_ms = reached_ms;
	/* A state would show an outage that HAProxy has seen, and a share is what it has counted. */
	if (most_ms <= 0 || found.counts_len > 0) {
		found.is_unreached = recorded->was_down && !recorded->is_counted;
		found.reached_ms = 0;
	}
	found.from_ms = time->from_ms;
	found.to_ms = time->to_ms;
	found.from_within_ms = -1;
	found.error = (struct availability_error){ 0 };
	return found;
}

/* The recorded outages of one service, while they are added in order. */
struct walk {
	const struct availability *availability;
	const struct vec *gaps;
	const struct vec *complete; /* struct availability_unknown: the record has every outage */
	const struct map *listed; /* the incidents, by id */
	struct availability_entity *service;
	struct vec outages; /* struct availability_outage */
	struct vec times; /* struct availability_unknown: the same */
	const char *id; /* of the last one's incident */
	int64_t to_ms; /* of the last one, as it was recorded */
	int64_t owed_ms; /* what rounding has left of that incident's downtime */
};

/* A card rounds an incident's downtime to seconds, whereas reports cut off the fraction. So the
 * last outage ends where the sum is whole. One that continues the last is joined to it, unless
 * it `is_apart`. */
static void watched_outages_append(struct walk *w, struct availability_outage outage, bool is_apart)
{
	struct availability_outage *last = availability_last(&w->outages);
	int64_t exact_ms = outage.to_ms - outage.from_ms + w->owed_ms;
	const bool is_open = outage.open;
	const bool continues = last != NULL && outage.from_ms <= MAX(w->to_ms, last->to_ms);
	if (continues && is_apart) {
		outage.from_ms = last->to_ms;
		last->open = true; /* see availability_is_continued() */
	} else if (continues) {
		exact_ms += last->to_ms - last->from_ms;
		last->incident = outage.incident;
		last->reached_ms += outage.reached_ms;
		outage = *last;
		w->outages.count--;
	}
	const int64_t ms = is_open ? exact_ms : (exact_ms + 500) / 1000 * 1000;
	w->owed_ms = exact_ms - ms;
	outage.to_ms = outage.from_ms + ms;
	outage.open = is_open;
	if (ms > 0)
		VEC_PUSH(&w->outages, struct availability_outage, outage);
}

/* An inferred outage needs the confirmation of a state; a share of failed requests is none. One that
 * no incident had can also be an unused backend, or a resource that Pacemaker is probing. */
static bool watched_outages_is_confirmed(const struct incident_log_outage *recorded,
					 const struct availability_outage *estimate)
{
	if (recorded->id[0] == '\0')
		return estimate->planned;
	return recorded->is_certain || (estimate->cause[0] != '\0' && estimate->counts_len == 0);
}

static void watched_outages_add(struct walk *w, const struct incident_log_outage *recorded)
{
	/* Two consoles that write in turn have both seen some of it. */
	struct availability_unknown whole = { .from_ms = MAX(recorded->from_ms, w->to_ms),
					      .to_ms = MIN(recorded->to_ms,
							   w->availability->looked_ms) };
	/* One without an end stops with its recorder, not with the next one's first diagnosis. */
	const struct availability_unknown *gaps = w->gaps->items;
	const size_t next = BY_TIME_FIND(gaps, w->gaps->count, struct availability_unknown, to_ms,
					 recorded->seen_ms + 1);
	if (next < w->gaps->count)
		whole.to_ms = MIN(whole.to_ms, gaps[next].from_ms);
	struct vec parts = { 0 };
	if (whole.from_ms >= whole.to_ms)
		return;
	/* A symptom's outage counts for the incident that absorbs it, and another fault's does not. */
	const size_t before = map_get(w->listed, w->id);
	const size_t now = map_get(w->listed, recorded->id);
	const bool is_apart = before != now && MAX(before, now) != MAP_NONE;
	if (is_apart || (!same_text(w->id, recorded->id) && whole.from_ms > w->to_ms))
		w->owed_ms = 0;
	availability_subtract(&whole, w->gaps, &parts);
	VEC_FOREACH (const struct availability_unknown, part, &parts) {
		struct availability_outage outage =
			watched_outages_describe(&w->service->outages, part, recorded);
		if (!watched_outages_is_confirmed(recorded, &outage))
			continue;
		outage.incident = recorded->id;
		outage.open = recorded->is_open || part->to_ms < recorded->to_ms;
		if (!outage.planned)
			snprintf(outage.cause, sizeof(outage.cause), "%s", recorded->what);
		text_trim_partial(outage.cause);
		outage.planned |= recorded->is_planned && whole.to_ms - whole.from_ms < MOVE_MS;
		watched_outages_append(w, outage, is_apart);
		w->id = recorded->id;
		w->to_ms = part->to_ms;
	}
	vec_done(&parts);
}

/* The recorder can lose sight of a service a poll before the samples do, or regain it a poll after
 * them. The card leaves that time out, and it is no uptime either. */
static void watched_outages_widen_unknown(struct availability_entity *service,
					  const struct availability_unknown *part)
{
	const size_t at = BY_TIME_FIND(service->unknown.items, service->unknown.count,
				       struct availability_unknown, to_ms, part->from_ms);
	struct availability_unknown *spans = service->unknown.items;
	if (at == service->unknown.count || spans[at].from_ms > part->to_ms)
		return;
	struct availability_unknown *span = &spans[at];
	service->known_ms += span->to_ms - span->from_ms;
	span->from_ms = MIN(span->from_ms, part->from_ms);
	span->to_ms = MAX(span->to_ms, part->to_ms);
	service->known_ms -= span->to_ms - span->from_ms;
}

/* Adds what the record leaves of an estimate to `kept`: the time in which the recorder could not
 * see, or all of an outage that has passed between two of its polls. */
static void watched_outages_keep_rest(const struct walk *w,
				      const struct availability_outage *estimate, struct vec *kept)
{
	static const struct vec nothing;
	const struct availability_unknown whole = { .from_ms = estimate->from_ms,
						    .to_ms = estimate->to_ms };
	const bool is_recorded = availability_find_during(&w->outages, whole.from_ms - SLACK_MS,
							  whole.to_ms + SLACK_MS) != NULL;
	struct vec unseen = { 0 };
	struct vec parts = { 0 };
	const bool is_share = estimate->counts_len > 0;
	availability_subtract(&whole, is_recorded || is_share ? w->complete : &nothing, &unseen);
	VEC_FOREACH (const struct availability_unknown, span, &unseen)
		availability_subtract(span, &w->times, &parts);
	VEC_FOREACH (const struct availability_unknown, part, &parts) {
		struct availability_outage rest = *estimate;
		rest.from_ms = part->from_ms;
		rest.to_ms = part->to_ms;
		const bool is_cut = part->to_ms - part->from_ms < whole.to_ms - whole.from_ms;
		rest.open = estimate->open && part->to_ms == whole.to_ms;
		if (rest.to_ms - rest.from_ms > SLACK_MS || (!is_recorded && !is_cut))
			VEC_PUSH(kept, struct availability_outage, rest);
		else
			watched_outages_widen_unknown(w->service, part);
	}
	vec_done(&unseen);
	vec_done(&parts);
}

static void watched_outages_replace(struct walk w, struct availability_entity *service,
				    const struct incident_log *incident_log, size_t latest)
{
	const struct availability *availability = w.availability;
	w.service = service;
	w.to_ms = MAX(availability->begun_ms, service->seen_from_ms);
	struct vec backward = { 0 };
	struct vec kept = { 0 };
	for (size_t i = latest; i != MAP_NONE; i = incident_log_outage_at(incident_log, i)->earlier)
		VEC_PUSH(&backward, size_t, i);
	for (size_t i = backward.count; i-- > 0;)
		watched_outages_add(
			&w, incident_log_outage_at(incident_log, ((size_t *)backward.items)[i]));
	VEC_FOREACH (struct availability_outage, outage, &w.outages) {
		outage->to_ms = MIN(outage->to_ms, availability->looked_ms);
		VEC_ADD(&w.times, struct availability_unknown, .from_ms = outage->from_ms,
			.to_ms = outage->to_ms);
		VEC_PUSH(&kept, struct availability_outage, *outage);
	}
	VEC_FOREACH (const struct availability_outage, estimate, &service->outages)
		watched_outages_keep_rest(&w, estimate, &kept);
	vec_sort(&kept, sizeof(struct availability_outage), availability_outage_order);
	const int64_t before_ms = availability_seen_lost_ms(availability, service);
	vec_done(&service->outages);
	service->outages = kept;
	availability_recount(availability, service, before_ms);
	vec_done(&backward);
	vec_done(&w.outages);
	vec_done(&w.times);
}

static struct vec watched_outages_find_complete(const struct vec *turns, const struct vec *gaps)
{
	const int64_t *at_ms = turns->items;
	struct vec spans = { 0 };
	for (size_t i = 0; i < turns->count; i += 2) {
		const struct availability_unknown span = { .from_ms = at_ms[i],
							   .to_ms = i + 1 < turns->count
									    ? at_ms[i + 1]
									    : CLOCK_END_MS };
		availability_subtract(&span, gaps, &spans);
	}
	return spans;
}

void watched_outages_apply(struct availability *availability, const struct vec *gaps,
			   const struct incident_log *incident_log)
{
	struct map listed = { 0 };
	struct vec complete = watched_outages_find_complete(&incident_log->complete, gaps);
	const struct walk start = {
		.availability = availability, .gaps = gaps, .complete = &complete, .listed = &listed
	};
	for (size_t i = 0; i < incident_log->entries.count; i++)
		map_add(&listed, incident_log_at(incident_log, i)->id, i);
	VEC_FOREACH (struct availability_entity, entity, &availability->entities) {
		const size_t latest = map_get(&incident_log->latest_outages, entity->name);
		if (entity->kind == AVAILABILITY_SERVICE)
			watched_outages_replace(start, entity, incident_log, latest);
	}
	map_done(&listed);
	vec_done(&complete);
}
