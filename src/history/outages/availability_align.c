/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Refines the times of a service's outage with those of Pacemaker's operations. A status is less
 * exact: it shows a resource as running while it stops, and arrives late when the cluster is
 * busy. */

#include <stdio.h>
#include <sys/param.h>

#include "history/outages/availability.h"
#include "history/outages/estimates.h"

/* Clocks of nodes differ by this much. */
#define SLACK_MS 2000
/* A status is at most this late. */
#define LATE_MS 15000
/* A host reports a change within this time. */
#define REPORT_MS 1000
/* A service that is up for longer has recovered. */
#define WORKED_MS 60000
/* A stop takes at most this long. A resource that went down earlier was not needed then. */
#define STOP_MS ((int64_t)10 * 60 * 1000)
/* Pacemaker looks at a systemd unit 2s after it has started it, and most units serve within the first half second. */
#define SYSTEMD_LAG_MS 1500

/* The outages of the resources of a service, during one of its own. */
struct behind {
	const struct availability_entity *resource; /* that went down first; NULL: none did */
	const struct availability_outage *first;
	int64_t to_ms; /* when the last one was back; INT64_MAX: it was not */
	bool planned; /* all of them */
};

static struct behind availability_align_find(const struct availability *availability,
					     const struct availability_entity *service,
					     const struct availability_outage *outage)
{
	struct behind behind = { .planned = true };
	const int64_t from_ms = outage->from_ms - SLACK_MS;
	const int64_t to_ms = outage->to_ms + SLACK_MS;
	VEC_FOREACH (const struct availability_need, need, &service->needs) {
		if (need->seen_ms < outage->from_ms)
			continue;
		const struct availability_entity *resource =
			availability_entity_at(availability, need->resource);
		AVAILABILITY_FOREACH_DURING (down, &resource->outages, from_ms, to_ms) {
			if (behind.first == NULL || down->from_ms < behind.first->from_ms) {
				behind.resource = resource;
				behind.first = down;
			}
			const int64_t back_ms =
				down->to_ms - (need->is_systemd ? SYSTEMD_LAG_MS : 0);
			behind.to_ms = MAX(behind.to_ms, down->open ? INT64_MAX : back_ms);
			behind.planned = behind.planned && down->planned;
		}
	}
	return behind;
}

/* Whether the only evidence of an outage is that the status lacked a resource, as during a
 * refresh. */
static bool availability_align_is_only_missing(const struct availability_outage *outage)
{
	return outage->of_resource && outage->ends_with_resource && !outage->of_vip &&
	       !outage->of_start && !outage->is_unlogged && !outage->spans_stop &&
	       (outage->unexplained || outage->guessed);
}

/* When the outage of a resource began for its service. A host that saw the VIP or the process go
 * knows better than the middle of a monitor's interval, or the beginning of a long stop. */
static int64_t availability_align_begin_ms(const struct availability_outage *first,
					   const struct availability_outage *outage)
{
	if (first->sign_ms != 0)
		return MIN(first->sign_ms, first->from_ms);
	const bool is_vague = outage->from_ms - first->from_ms <= first->from_within_ms;
	if (outage->of_halt || (outage->of_vip && is_vague))
		return MAX(first->from_ms, outage->from_ms - REPORT_MS);
	return first->from_ms;
}

static void availability_align_outage(const struct availability *availability,
				      const struct behind *behind,
				      struct availability_outage *outage)
{
	const struct availability_outage *first = behind->first;
	/* A move to a broken HAProxy begins an outage, and only a later one ends it. */
	const int64_t begun_ms = MAX(outage->from_ms + (outage->haproxy == 0 ? 0 : SLACK_MS),
				     outage->other_fault_ms);
	/* A stopped cluster can restart on nodes that are not polled. */
	const bool may_end_earlier =
		outage->spans_stop || (!outage->open && outage->to_ms - behind->to_ms <= LATE_MS);
	if (outage->ends_with_resource && may_end_earlier && behind->to_ms > begun_ms &&
	    behind->to_ms < outage->to_ms) {
		outage->to_ms = behind->to_ms;
		outage->open = false;
	}
	/* After a cleanup, the service worked until the first real stop. */
	const bool is_after_cleanup =
		availability_align_is_only_missing(outage) && first->planned &&
		first->from_ms > outage->from_ms + SLACK_MS && first->from_ms < outage->to_ms;
	if (is_after_cleanup)
		outage->from_ms = first->from_ms - MIN(MAX(first->from_within_ms, 0), SLACK_MS);
	const int64_t from_ms = availability_align_begin_ms(first, outage);
	if (from_ms > outage->from_ms + SLACK_MS || outage->follows_stray ||
	    (outage->is_apart && !outage->planned))
		return;
	/* The host has reported the missing VIP before Pacemaker said why, or no status has shown the stop. */
	if (is_after_cleanup || outage->of_vip ||
	    (outage->of_diagnosis && outage->ends_with_resource) ||
	    (outage->of_start && outage->ends_with_resource)) {
		const bool is_forced = behind->planned && outage->lacked_quorum;
		outage->planned = behind->planned && !is_forced;
		outage->unexplained = false;
		snprintf(outage->cause, sizeof(outage->cause), "%.50s was down: %.130s",
			 behind->resource->name, is_forced ? "there was no quorum" : first->cause);
	}
	if (from_ms >= outage->from_ms || outage->from_ms - from_ms > STOP_MS ||
	    outage->from_ms <= availability->begun_ms)
		return;
	outage->from_ms = MAX(from_ms, availability->begun_ms);
	outage->from_within_ms = first->from_within_ms;
}

/* Two outages stay apart if planned work meets a fault. The work can have begun before a status
 * showed it, and then takes that time from the other. */
static void availability_align_add(struct vec *outages, struct availability_outage outage)
{
	struct availability_outage *last = availability_last(outages);
	if (last == NULL || !outage.is_apart || last->planned == outage.planned) {
		estimates_add(outages, outage);
		return;
	}
	last->to_ms = MIN(last->to_ms, outage.from_ms);
	outages->count -= last->to_ms <= last->from_ms;
	last = availability_last(outages);
	if (last != NULL)
		outage.from_ms = MAX(outage.from_ms, last->to_ms);
	VEC_PUSH(outages, struct availability_outage, outage);
}

/* Whether an outage of a resource has passed between two statuses, as a restart can, while a service that needs it seemed to be up. */
static bool availability_align_is_missed(const struct availability_entity *service,
					 const struct availability_need *need,
					 const struct availability_outage *down)
{
	/* Behind HAProxy, only the failover of its VIP from a lost node can go unseen. */
	const bool is_only_vip = need->only_vip_ms != 0 && need->only_vip_ms <= down->from_ms;
	if (!service->is_direct && !(is_only_vip && down->sign_ms != 0))
		return false;
	const size_t first = availability_first_until(&service->outages, down->from_ms - SLACK_MS);
	return !down->open && down->to_ms - down->from_ms <= LATE_MS &&
	       down->from_ms >= service->seen_from_ms && down->to_ms <= need->seen_ms &&
	       availability_begun_by(&service->outages, first, down->to_ms + SLACK_MS) == NULL;
}

static void availability_align_add_missed(const struct availability *availability,
					  struct availability_entity *service)
{
	struct vec missed = { 0 };
	VEC_FOREACH (const struct availability_need, need, &service->needs) {
		const struct availability_entity *resource =
			availability_entity_at(availability, need->resource);
		VEC_FOREACH (const struct availability_outage, down, &resource->outages) {
			if (!availability_align_is_missed(service, need, down))
				continue;
			struct availability_outage *outage = vec_add(&missed, sizeof(*outage));
			*outage = *down;
			outage->of_resource = outage->is_unreached = true;
			outage->reached_ms = 0;
			snprintf(outage->cause, sizeof(outage->cause), "%.50s was down: %.130s",
				 resource->name, down->cause);
		}
	}
	VEC_FOREACH (const struct availability_outage, outage, &missed)
		VEC_PUSH(&service->outages, struct availability_outage, *outage);
	vec_sort(&service->outages, sizeof(struct availability_outage), availability_outage_order);
	vec_done(&missed);
}

/* Whether a service has long been seen to work during a resource's outage. A fencing can erase the
 * start that ended that. */
static bool availability_align_has_outlived(const struct availability *availability,
					    const struct vec *earlier,
					    const struct availability_outage *down,
					    const struct availability_outage *outage)
{
	const struct availability_outage *last = availability_last(earlier);
	return availability->recorded && last != NULL && down->from_ms < last->to_ms &&
	       outage->from_ms - last->to_ms > WORKED_MS;
}

void availability_align(const struct availability *availability,
			struct availability_entity *service)
{
	if (service->kind != AVAILABILITY_SERVICE)
		return;
	availability_align_add_missed(availability, service);
	struct vec aligned = { 0 };
	VEC_FOREACH (struct availability_outage, outage, &service->outages) {
		const struct behind behind = availability_align_find(availability, service, outage);
		if (service->needs.count > 0 && behind.first == NULL &&
		    availability_align_is_only_missing(outage))
			continue;
		if (behind.first != NULL &&
		    !availability_align_has_outlived(availability, &aligned, behind.first, outage))
			availability_align_outage(availability, &behind, outage);
		availability_align_add(&aligned, *outage);
	}
	vec_done(&service->outages);
	service->outages = aligned;
}
