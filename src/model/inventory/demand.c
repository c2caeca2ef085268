/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "model/inventory/demand.h"

#include <sys/param.h>

#include "base/clock.h"
#include "model/roles.h"

/* This many requests are steady traffic, and it has stopped when as many are overdue. */
#define STEADY_REQUESTS 20

#define GAP_MIN_MS ((int64_t)100)
#define GAP_MAX_MS CLOCK_HOUR_MS

/* The shortest silence that ends demand. Clients that got errors may be backing off. */
#define SILENCE_MS             (30 * CLOCK_SECOND_MS)
#define SILENCE_AFTER_ERROR_MS (15 * CLOCK_MINUTE_MS)

/* For this long after it has worked, a route that every client takes is demand in itself. */
#define DEFAULT_ROUTE_MS (7 * CLOCK_DAY_MS)

struct demand_servers {
	bool exist;
	bool work;
	bool fail;
	bool have_fallen;
	bool have_errors;
	int64_t refused; /* the backend's connection errors that no server has */
};

/* The servers' rows precede their backend's. One that works is usually all there is to know. */
static struct demand_servers demand_read_servers(const struct demand_reading *reading)
{
	const struct hap_row *row = reading->row;
	struct demand_servers servers = { .refused = MAX(row->numbers[HAP_ECON], 0) };
	while (row > reading->haproxy->rows && (--row)->type == HAP_SERVER) {
		servers.exist = true;
		servers.work |= row->state != HAP_STATE_MAINT && roles_passes(row);
		servers.fail |=
			row->state == HAP_STATE_DOWN || reading->row->state == HAP_STATE_DOWN;
		servers.have_fallen |= haproxy_has_fallen(row);
		servers.have_errors |= row->numbers[HAP_ECON] > 0;
		servers.refused -= MIN(MAX(row->numbers[HAP_ECON], 0), servers.refused);
		if (servers.work && servers.refused == 0)
			break;
	}
	return servers;
}

static int64_t demand_before_ms(int64_t at_ms, int64_t seconds)
{
	const int64_t span_ms = clock_span_ms(seconds);
	return span_ms < 0 || span_ms > at_ms ? 0 : at_ms - span_ms;
}

int64_t demand_last_request_ms(const struct hap_row *backend, int64_t at_ms)
{
	return demand_before_ms(at_ms, backend->numbers[HAP_LASTSESS]);
}

/* When the backend last went up or down. */
static int64_t demand_changed_ms(const struct demand_reading *reading)
{
	return demand_before_ms(reading->at_ms, MAX(reading->row->numbers[HAP_LASTCHG], 0));
}

/* Since when the counters run. A stats page does not say. */
static int64_t demand_started_ms(const struct demand_reading *reading)
{
	const struct hap_info *info = reading->haproxy->info;
	if (info == NULL || info->uptime_s < 0)
		return demand_changed_ms(reading);
	return demand_before_ms(reading->at_ms, info->uptime_s);
}

static void demand_note_routing(struct demand *demand, const struct demand_reading *reading)
{
	if (reading->routing == 0)
		return;
	if (demand->routing != 0 && demand->routing != reading->routing) {
		demand->gap_ms = 0;
		/* The host's report can arrive after the poll that found the failures. */
		demand->has_failed &= demand->wanted_ms == reading->at_ms;
		/* HAProxy's times are whole seconds. */
		demand->routed_ms = reading->at_ms + CLOCK_SECOND_MS;
	}
	demand->routing = reading->routing;
}

/* Too few requests leave the gap as it is: the counters may just have been reset. */
static void demand_note_traffic(struct demand *demand, const struct demand_reading *reading)
{
	const int64_t *numbers = reading->row->numbers;
	const int64_t served = MAX(numbers[HAP_STOT], 0) - MAX(numbers[HAP_ECON], 0);
	if (served < STEADY_REQUESTS ||
	    demand_last_request_ms(reading->row, reading->at_ms) <= demand->routed_ms)
		return;
	const int64_t up_ms = reading->at_ms - demand_started_ms(reading) -
			      MAX(clock_span_ms(numbers[HAP_DOWNTIME]), 0);
	demand->gap_ms = GAP_MIN_MS;
	while (demand->gap_ms < MIN(up_ms / served, GAP_MAX_MS))
		demand->gap_ms *= 2;
}

static void demand_note_work(struct demand *demand, int64_t at_ms)
{
	demand->worked_ms = MAX(demand->worked_ms, at_ms - at_ms % CLOCK_DAY_MS);
}

static void demand_note_fall(struct demand *demand, const struct demand_reading *reading,
			     const struct demand_servers *servers)
{
	const int64_t last_ms = demand_last_request_ms(reading->row, reading->at_ms);
	const int64_t fell_ms =
		reading->row->state == HAP_STATE_DOWN ? demand_changed_ms(reading) : reading->at_ms;
	if (servers->have_fallen)
		demand_note_work(demand, fell_ms);
	demand->is_down = true;
	demand->wanted_ms = last_ms != 0 ? last_ms : demand_started_ms(reading);

	/* Traffic that went on elsewhere while this backend was still up was switched away. */
	const int64_t silence_ms = MIN(reading->site_ms, fell_ms) - demand->wanted_ms;
	if (silence_ms > STEADY_REQUESTS * demand->gap_ms)
		demand->gap_ms = 0;
	/* Until the checks notice, requests fail at the servers. */
	demand->has_failed = servers->have_errors && demand->gap_ms > 0;
}

static bool demand_lasts(const struct demand *demand, const struct demand_reading *reading)
{
	if (demand->gap_ms == 0)
		return demand->has_failed &&
		       reading->at_ms - demand->wanted_ms < SILENCE_AFTER_ERROR_MS;
	const int64_t least_ms = demand->has_failed ? SILENCE_AFTER_ERROR_MS : SILENCE_MS;
	return reading->site_ms - demand->wanted_ms <
	       MAX(least_ms, STEADY_REQUESTS * demand->gap_ms);
}

/* Whether a working backend is one whose servers run only when they are needed, as certbot's do:
 * it has no steady traffic, and those that are down have never worked. */
static bool demand_is_occasional(const struct demand *demand, const struct demand_reading *reading)
{
	const struct hap_row *row = reading->row;
	bool has_down = false;
	if (reading->route != ROUTE_CONDITIONAL || demand->gap_ms != 0 ||
	    row->numbers[HAP_STOT] >= STEADY_REQUESTS)
		return false;
	while (row > reading->haproxy->rows && (--row)->type == HAP_SERVER) {
		if (row->state != HAP_STATE_DOWN)
			continue;
		if (haproxy_has_fallen(row) || row->numbers[HAP_STOT] > 0)
			return false;
		has_down = true;
	}
	return has_down;
}

/* A stored record may be damaged, or from before the clock was set back. */
static void demand_clamp(struct demand *demand, int64_t now_ms)
{
	demand->gap_ms = MIN(MAX(demand->gap_ms, 0), 2 * GAP_MAX_MS);
	demand->worked_ms = MIN(MAX(demand->worked_ms, 0), now_ms);
	demand->wanted_ms = MIN(MAX(demand->wanted_ms, 0), now_ms);
	demand->routed_ms = MIN(MAX(demand->routed_ms, 0), now_ms + CLOCK_SECOND_MS);
}

struct demand demand_presume(int64_t now_ms)
{
	return (struct demand){ .gap_ms = SILENCE_AFTER_ERROR_MS / STEADY_REQUESTS,
				.worked_ms = now_ms };
}

bool demand_is_same(const struct demand *a, const struct demand *b)
{
	return a->routing == b->routing && a->refused == b->refused && a->gap_ms == b->gap_ms &&
	       a->worked_ms == b->worked_ms && a->routed_ms == b->routed_ms &&
	       a->wanted_ms == b->wanted_ms && a->has_failed == b->has_failed &&
	       a->is_down == b->is_down;
}

/* A backend that is only partly down can be idle, too. */
bool demand_update(struct demand *demand, const struct demand_reading *reading)
{
	const struct demand_servers servers = demand_read_servers(reading);
	const bool refuses = servers.refused > 0 && servers.refused != demand->refused;
	demand_clamp(demand, reading->at_ms);
	demand_note_routing(demand, reading);
	if (!demand->is_down)
		demand_note_traffic(demand, reading);
	if (servers.work) {
		demand_note_work(demand, reading->at_ms);
		demand->refused = servers.refused;
		demand->is_down = demand->has_failed = false;
		return demand_is_occasional(demand, reading);
	}
	if (!demand->is_down) {
		if (!servers.fail && !refuses)
			return false;
		demand_note_fall(demand, reading, &servers);
	}
	const bool has_worked =
		demand->worked_ms != 0 && reading->at_ms - demand->worked_ms < DEFAULT_ROUTE_MS;
	/* Refusing requests is what an error page is for. */
	if (!servers.exist)
		return !has_worked;
	demand->refused = servers.refused;
	if (refuses) {
		demand->has_failed = true;
		demand->wanted_ms = reading->at_ms;
	}
	return !demand_lasts(demand, reading) && !(has_worked && reading->route == ROUTE_DEFAULT);
}
