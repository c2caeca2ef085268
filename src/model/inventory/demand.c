/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tracks whether each backend is in use, so that an unused one that is down raises no outage. */

#include "model/inventory/demand.h"

#include <sys/param.h>

#include "base/clock.h"
#include "model/profile.h"
#include "model/roles.h"

/* This many requests are steady traffic, and it has stopped when as many are overdue. */
#define STEADY_REQUESTS 20

#define GAP_MIN_MS ((int64_t)100)
#define GAP_MAX_MS CLOCK_HOUR_MS

/* A shorter pause does not end steady traffic. */
#define PAUSE_MS (30 * CLOCK_SECOND_MS)

/* How long a failed request counts for an idle backend, which no health check will bring back. */
#define STRAY_MS (15 * CLOCK_MINUTE_MS)

/* A backend is taken for an error page once it has been without server lines for this long. */
#define EMPTY_MS (7 * CLOCK_DAY_MS)

struct demand_servers {
	bool exist;
	bool work;
	bool fail;
	bool have_worked;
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
		servers.have_worked |= haproxy_has_fallen(row) || row->numbers[HAP_HRSP_2XX] > 0;
		servers.refused -= MIN(MAX(row->numbers[HAP_ECON], 0), servers.refused);
		if (servers.work && servers.refused == 0)
			break;
	}
	return servers;
}

/* For how long the counters have run. A stats page does not say. */
static int64_t demand_uptime_ms(const struct demand_reading *reading)
{
	const struct hap_info *info = reading->haproxy->info;
	if (info == NULL || info->uptime_s < 0)
		return MAX(clock_span_ms(reading->row->numbers[HAP_LASTCHG]), 0);
	return MAX(clock_span_ms(info->uptime_s), 0);
}

static void demand_note_routing(struct demand *demand, const struct demand_reading *reading)
{
	if (reading->routing == 0)
		return;
	if (demand->routing != 0 && demand->routing != reading->routing) {
		demand->routed_ms = reading->at_ms;
		/* The host's report can arrive after the poll that found the failures. */
		if (reading->routing == NETWORK_NO_ROUTING && demand->failed_ms < reading->at_ms)
			demand->has_failed = false;
	}
	demand->routing = reading->routing;
}

/* A backend that no rule or map entry has ever named may still be reached by a computed name. */
static bool demand_is_unrouted(const struct demand *demand, const struct demand_reading *reading)
{
	return reading->route == ROUTE_NONE ||
	       (demand->routing == NETWORK_NO_ROUTING && demand->routed_ms != 0);
}

/* Too few requests leave the gap as it is: the counters may just have been reset. */
static void demand_note_traffic(struct demand *demand, const struct demand_reading *reading)
{
	const int64_t *numbers = reading->row->numbers;
	const int64_t served = MAX(numbers[HAP_STOT], 0) - MAX(numbers[HAP_ECON], 0);
	if (served < STEADY_REQUESTS || numbers[HAP_LASTSESS] < 0)
		return;
	const int64_t up_ms =
		demand_uptime_ms(reading) - MAX(clock_span_ms(numbers[HAP_DOWNTIME]), 0);
	demand->gap_ms = GAP_MIN_MS;
	while (demand->gap_ms < MIN(up_ms / served, GAP_MAX_MS))
		demand->gap_ms *= 2;
}

/* Traffic counts only if it lasted until the backend went down. */
static void demand_note_fall(struct demand *demand, const struct demand_reading *reading)
{
	int64_t silence_ms = clock_span_ms(reading->row->numbers[HAP_LASTSESS]);
	if (silence_ms < 0)
		silence_ms = demand_uptime_ms(reading);
	if (reading->row->state == HAP_STATE_DOWN)
		silence_ms -= MAX(clock_span_ms(reading->row->numbers[HAP_LASTCHG]), 0);
	if (silence_ms > MAX(PAUSE_MS, STEADY_REQUESTS * demand->gap_ms))
		demand->gap_ms = 0;
	demand->is_down = true;
}

/* An ACME client listens only during a renewal. Node packages up to ce83af368 do not report that
 * purpose, so the name counts too. */
static bool demand_is_occasional(const struct demand_reading *reading)
{
	return reading->is_acme ||
	       (reading->route == ROUTE_CONDITIONAL &&
		profile_name_has_word(reading->row->proxy, "certbot|letsencrypt"));
}

static enum demand_level demand_judge(const struct demand *demand,
				      const struct demand_reading *reading)
{
	if (demand->worked_ms == 0 || demand_is_unrouted(demand, reading)) {
		const bool fails =
			demand->has_failed && reading->at_ms - demand->failed_ms < STRAY_MS;
		return fails ? DEMAND_WANTED : DEMAND_IDLE;
	}
	if (demand->has_failed || demand->gap_ms > 0 || reading->route == ROUTE_DEFAULT)
		return DEMAND_WANTED;
	return DEMAND_QUIET;
}

/* A stored record may be damaged, or from before the clock was set back. */
static void demand_clamp(struct demand *demand, int64_t now_ms)
{
	demand->gap_ms = MIN(MAX(demand->gap_ms, 0), 2 * GAP_MAX_MS);
	demand->worked_ms = MIN(MAX(demand->worked_ms, 0), now_ms);
	demand->failed_ms = MIN(MAX(demand->failed_ms, 0), now_ms);
}

bool demand_is_same(const struct demand *a, const struct demand *b)
{
	return a->routing == b->routing && a->refused == b->refused && a->gap_ms == b->gap_ms &&
	       a->worked_ms == b->worked_ms && a->routed_ms == b->routed_ms &&
	       a->failed_ms == b->failed_ms && a->has_failed == b->has_failed &&
	       a->is_down == b->is_down;
}

enum demand_level demand_update(struct demand *demand, const struct demand_reading *reading)
{
	const struct demand_servers servers = demand_read_servers(reading);
	const bool refuses = servers.refused > 0 && servers.refused != demand->refused;
	const bool is_occasional = demand_is_occasional(reading);
	demand_clamp(demand, reading->at_ms);
	demand_note_routing(demand, reading);
	/* Requests long after its last rule was removed come by a computed name. */
	const int64_t idle_ms = clock_span_ms(reading->row->numbers[HAP_LASTSESS]);
	if (servers.work && demand->routing == NETWORK_NO_ROUTING && idle_ms >= 0 &&
	    reading->at_ms - demand->routed_ms - PAUSE_MS > idle_ms)
		demand->routed_ms = 0;
	if (!demand->is_down)
		demand_note_traffic(demand, reading);
	if (servers.exist)
		demand->refused = servers.refused;
	if (is_occasional)
		demand->worked_ms = 0;
	else if (servers.work || servers.have_worked || (servers.exist && demand->gap_ms > 0))
		demand->worked_ms = reading->at_ms - reading->at_ms % CLOCK_DAY_MS;
	if (servers.work)
		demand->is_down = demand->has_failed = false;
	else if (!demand->is_down && (servers.fail || refuses))
		demand_note_fall(demand, reading);
	if (!demand->is_down)
		return is_occasional ? DEMAND_IDLE : DEMAND_SERVED;

	/* Refusing requests is what an error page is for. */
	if (!servers.exist)
		return reading->at_ms - demand->worked_ms < EMPTY_MS ? DEMAND_SERVED : DEMAND_IDLE;
	if (refuses) {
		demand->has_failed = true;
		demand->failed_ms = reading->at_ms;
	}
	demand->has_failed &= !reading->is_acme;
	return demand_judge(demand, reading);
}
