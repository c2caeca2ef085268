/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Formats the percentages and sentences of the availability report. */

#include "report/availability/uptime_phrases.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>
#include <time.h>

#include "base/arena.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/text.h"
#include "diagnosis/wording/tcp_services.h"
#include "history/incident/incidents.h"
#include "history/outages/availability.h"
#include "model/statement.h"

#define NAMED_MOST 3

const char uptime_phrase_limits[] =
	"Downtime counts from the first evidence of a fault, which clients can notice before any "
	"monitor, health check or probe does. It includes the whole stop and start of a resource.";

struct services {
	const struct availability_entity **items; /* the worst first */
	size_t count;
	size_t known; /* the first so many have data */
};

static const char *uptime_phrase_month(int64_t from_ms, struct arena *arena)
{
	static const char *const months[] = { "January",   "February", "March",    "April",
					      "May",       "June",     "July",     "August",
					      "September", "October",  "November", "December" };
	/* Ten days later it is the same month in every zone. */
	const time_t inside = (time_t)((from_ms + 10 * CLOCK_DAY_MS) / CLOCK_SECOND_MS);
	struct tm tm;
	if (gmtime_r(&inside, &tm) == NULL)
		return "?";
	return arena_printf(arena, "%s %d", months[tm.tm_mon], tm.tm_year + 1900);
}

const char *uptime_phrase_period(const struct uptime_report *report, struct arena *arena)
{
	if (report->month_to_ms != 0)
		return uptime_phrase_month(report->month_from_ms, arena);
	return arena_printf(arena, "%.16s to %.16s", CLOCK_LOCAL(report->from_ms, CLOCK_STAMP),
			    CLOCK_LOCAL(report->to_ms, CLOCK_STAMP));
}

static const char *uptime_phrase_share(int64_t ppm, struct arena *arena)
{
	char percent[48];
	if (ppm < 0)
		return "no data";
	if (ppm == UPTIME_ALL_PPM)
		return "100%";
	return arena_printf(arena, "%s%%", uptime_percent(ppm, percent));
}

const char *uptime_phrase_available(const struct availability_entity *entity, struct arena *arena)
{
	return uptime_phrase_share(uptime_available_ppm(entity), arena);
}

/* Keeps two digits of the share that is missing, and never rounds up: 63%, 99.987%. */
static int64_t uptime_phrase_round(int64_t ppm)
{
	int64_t step = UPTIME_ALL_PPM / 100;
	while (step > 10 && UPTIME_ALL_PPM - ppm < 10 * step)
		step /= 10;
	return ppm - ppm % step;
}

const char *uptime_phrase_served(const struct availability_entity *entity, struct arena *arena)
{
	const int64_t ppm = uptime_served_ppm(entity);
	if (entity->requests == 0)
		return "-";
	if (uptime_estimate_unreached(entity) == 0)
		return uptime_phrase_share(ppm, arena);
	return arena_printf(arena, "about %s",
			    uptime_phrase_target(uptime_phrase_round(ppm), arena));
}

const char *uptime_phrase_target(int64_t target_ppm, struct arena *arena)
{
	int64_t fraction = target_ppm % 10000;
	int digits = 4;
	if (fraction == 0)
		return arena_printf(arena, "%" PRId64 "%%", target_ppm / 10000);
	for (; fraction % 10 == 0; digits--)
		fraction /= 10;
	return arena_printf(arena, "%" PRId64 ".%0*" PRId64 "%%", target_ppm / 10000, digits,
			    fraction);
}

const char *uptime_phrase_duration(int64_t ms, struct arena *arena)
{
	return ms <= 0 ? "-" : arena_strdup(arena, CLOCK_DURATION(ms));
}

const char *uptime_phrase_met(struct uptime_budget budget)
{
	if (budget.met == TRI_UNKNOWN)
		return "no data";
	return budget.met == TRI_TRUE ? "met" : "missed";
}

const char *uptime_phrase_budget(struct uptime_budget budget, struct arena *arena)
{
	const int64_t left_ms = budget.allowed_ms - budget.used_ms;
	if (budget.met == TRI_UNKNOWN)
		return "-";
	if (left_ms < 0)
		return arena_printf(arena, "%s over", CLOCK_DURATION(-left_ms));
	if (budget.excess_failures > 0)
		return arena_printf(arena, "%s%" PRId64 " request%s over",
				    budget.is_estimated ? "about " : "", budget.excess_failures,
				    text_plural(budget.excess_failures));
	if (left_ms == 0)
		return "none left";
	return arena_printf(arena, "%s left (%" PRId64 "%%)", CLOCK_DURATION(left_ms),
			    left_ms * 100 / budget.allowed_ms);
}

static void uptime_phrase_add_range(struct bytes *text, const struct services *services,
				    struct arena *arena)
{
	const struct availability_entity *worst = services->items[0];
	for (size_t i = 1; i < services->known; i++) {
		if (uptime_available_ppm(services->items[i]) < uptime_available_ppm(worst))
			worst = services->items[i];
	}
	const char *least = uptime_phrase_available(worst, arena);
	if (services->known == 1)
		bytes_printf(text, "The service %s was available %s of the time.", worst->name,
			     least);
	else if (uptime_available_ppm(worst) == UPTIME_ALL_PPM)
		bytes_printf(text, "All %zu services were available 100%% of the time.",
			     services->known);
	else
		bytes_printf(text,
			     "Each of the %zu services was available at least %s of the time.",
			     services->known, least);
}

/* Returns whether a share includes an estimate. */
static bool uptime_phrase_add_served(struct bytes *text, const struct services *services,
				     struct arena *arena)
{
	const struct availability_entity *worst = NULL;
	bool is_estimated = false;
	const char **tcp = arena_array(arena, services->known, sizeof(*tcp));
	struct names uncounted = { tcp, 0 };
	for (size_t i = 0; i < services->known; i++) {
		const struct availability_entity *service = services->items[i];
		if (service->requests > 0 && (service->flags & SAMPLE_TCP) != 0)
			tcp[uncounted.count++] = service->name;
		is_estimated |= uptime_estimate_unreached(service) > 0;
		if (service->requests > 0 &&
		    (worst == NULL || uptime_served_ppm(service) < uptime_served_ppm(worst)))
			worst = service;
	}
	if (worst == NULL)
		return false;
	const char *share = uptime_phrase_served(worst, arena);
	if (services->known == 1)
		bytes_printf(text, " It served %s of %s", share,
			     is_estimated ? "its requests" : "the requests that reached HAProxy");
	else if (uptime_served_ppm(worst) == UPTIME_ALL_PPM)
		bytes_append_string(text, " All requests that reached HAProxy were served");
	else
		bytes_printf(text, " The lowest share of requests served was %s, by %s", share,
			     worst->name);
	bytes_printf(text, "%s.", tcp_services_caveat(uncounted, arena));
	return is_estimated;
}

static void uptime_phrase_add_target(struct bytes *text, const struct services *services,
				     int64_t target_ppm, struct arena *arena)
{
	const char **names = arena_array(arena, services->known, sizeof(*names));
	const char *target = uptime_phrase_target(target_ppm, arena);
	struct names missed = { .items = names };
	size_t by_plan = 0;
	for (size_t i = 0; i < services->known; i++) {
		const struct uptime_budget budget =
			uptime_find_budget(services->items[i], target_ppm);
		if (budget.met == TRI_FALSE)
			names[missed.count++] = services->items[i]->name;
		by_plan += budget.missed_by_plan;
	}
	if (missed.count == 0) {
		bytes_printf(text, "The %s target was met%s. ", target,
			     services->known == 1                ? ""
			     : services->known < services->count ? " by every service with data"
								 : " by every service");
		return;
	}
	bytes_printf(text, "The %s target was missed by %s", target,
		     statement_list_names(&missed, NAMED_MOST, arena));
	if (by_plan == missed.count)
		bytes_append_string(text, ", but only because of planned downtime");
	else if (by_plan > 0)
		bytes_printf(text, ", %zu of them only because of planned downtime", by_plan);
	bytes_append_string(text, ". ");
}

static void uptime_phrase_add_incidents(struct bytes *text, const struct uptime_report *report)
{
	size_t count = 0;
	if (report->incidents == NULL)
		return;
	for (size_t i = 0; uptime_next_incident(report, false, &i) != NULL;)
		count++;
	if (count == 0)
		bytes_append_string(text, " There were no incidents.");
	else if (count == 1)
		bytes_append_string(text, " There was 1 incident.");
	else
		bytes_printf(text, " There were %zu incidents.", count);
}

static void uptime_phrase_add_downtime(struct bytes *text, const struct services *services)
{
	int64_t longest_ms = 0;
	int64_t planned_ms = 0;
	for (size_t i = 0; i < services->count; i++) {
		const int64_t own_ms = uptime_longest_ms(services->items[i]);
		const int64_t own_planned_ms = availability_lost_ms(services->items[i], true);
		longest_ms = MAX(longest_ms, own_ms);
		planned_ms = MAX(planned_ms, own_planned_ms);
	}
	if (longest_ms > 0)
		bytes_printf(text, " The longest unplanned outage lasted %s.",
			     CLOCK_DURATION(longest_ms));
	if (planned_ms > 0)
		bytes_printf(text, " Planned downtime was at most %s per service.",
			     CLOCK_DURATION(planned_ms));
}

/* A percentage must not seem to cover more than was recorded. */
static void uptime_phrase_add_coverage(struct bytes *text, const struct uptime_report *report,
				       const struct services *services)
{
	const int64_t asked_ms = report->month_to_ms != 0
					 ? report->month_to_ms - report->month_from_ms
					 : report->to_ms - report->from_ms;
	const int64_t recorded_ms =
		report->to_ms - report->from_ms - availability_blind_ms(report->availability);
	const int64_t blind_ms = availability_blind_ms(report->availability);
	int64_t unknown_ms = 0;
	for (size_t i = 0; i < services->known; i++) {
		const int64_t own_ms =
			availability_unknown_ms(report->availability, services->items[i]);
		unknown_ms = MAX(unknown_ms, own_ms - blind_ms);
	}
	if (asked_ms - recorded_ms >= CLOCK_SECOND_MS)
		bytes_printf(text, " The figures cover the %s that were recorded, out of %s.",
			     CLOCK_DURATION(recorded_ms), CLOCK_DURATION(asked_ms));
	if (unknown_ms >= CLOCK_SECOND_MS)
		bytes_printf(
			text,
			" Up to %s per service are not counted, because its state was unknown.",
			CLOCK_DURATION(unknown_ms));
	if (services->known < services->count)
		bytes_printf(text, " There is no data for %zu more.",
			     services->count - services->known);
}

const char *uptime_phrase_summary(const struct uptime_report *report, struct arena *arena)
{
	struct services services = { 0 };
	struct bytes text = { 0 };
	services.items = uptime_list_services(report->availability, &services.count);
	while (services.known < services.count && services.items[services.known]->known_ms > 0)
		services.known++;
	if (report->is_estimate)
		bytes_append_string(&text, UPTIME_ESTIMATE " ");
	if (services.known == 0) {
		bytes_append_string(&text, "There is no data on any service in this period.");
	} else {
		if (report->target_ppm > 0)
			uptime_phrase_add_target(&text, &services, report->target_ppm, arena);
		uptime_phrase_add_range(&text, &services, arena);
		const bool is_estimated = uptime_phrase_add_served(&text, &services, arena);
		uptime_phrase_add_incidents(&text, report);
		uptime_phrase_add_downtime(&text, &services);
		uptime_phrase_add_coverage(&text, report, &services);
		if (is_estimated)
			bytes_append_string(&text, " Requests that could not reach HAProxy are "
						   "estimated from the average rate.");
	}
	free(services.items);
	return arena_take(arena, &text);
}
