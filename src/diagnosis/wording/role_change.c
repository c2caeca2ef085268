/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Tells a switchover from a failure in backends whose standby servers are DOWN by design. */

#include "diagnosis/wording/role_change.h"

#include <stdlib.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "model/roles.h"

/* After a reload, all standbys go down within this time. */
#define FIRST_CHECKS_S 5
/* Ages are in whole seconds, and so is the time between two polls. */
#define ROUNDING_S 3

/* A backend's rows at one poll. */
struct role_counts {
	const struct hap_row *backend;
	const struct hap_row *primaries[2];
	int count; /* of primaries */
	const struct hap_row
		*former; /* of the other servers, the last that may have had the role */
};

static bool role_change_is_checked(const struct hap_row *row)
{
	return row->state == HAP_STATE_UP || row->state == HAP_STATE_DOWN;
}

static bool role_change_is_standby(const struct cluster_service *s, const struct hap_row *row)
{
	return row->state == HAP_STATE_DOWN && (roles_declines(s, row) || roles_passes(row));
}

bool role_change_find(const struct cluster_service *s, const struct hap_row *before,
		      const struct hap_row *now, struct arena *arena, struct role_change *out)
{
	*out = (struct role_change){ 0 };
	if (s == NULL || before == NULL || !roles_expect_down(s) ||
	    !role_change_is_checked(before) || !role_change_is_checked(now))
		return false;
	if (s->purpose == PURPOSE_UNUSED)
		return true;
	const bool is_standby = role_change_is_standby(s, now);
	if (now->type != HAP_SERVER || role_change_is_standby(s, before) == is_standby)
		return false;
	if (before->state != now->state)
		return true;
	if (is_standby)
		*out = (struct role_change){ .row = now,
					     .kind = TIMELINE_SERVER_UP,
					     .text = "responding to its role check again" };
	else
		*out = (struct role_change){ .row = now,
					     .kind = TIMELINE_SERVER_DOWN,
					     .text = change_check_text(now, arena) };
	return true;
}

/* After a reload, each server is UP until its first check. */
static bool role_change_is_untested(const struct hap_row *row)
{
	const char *status = row->texts[HAP_CHECK_STATUS];
	return status == NULL || status[0] == '\0' || same_text(status, "INI");
}

static bool role_change_is_primary(const struct hap_row *row)
{
	return row->state == HAP_STATE_UP && !role_change_is_untested(row) && roles_passes(row);
}

/* How long a server has been out of rotation. */
static int64_t role_change_out_s(const struct hap_row *row)
{
	return row->state == HAP_STATE_UP ? 0 : row->numbers[HAP_LASTCHG];
}

void role_change_tally(struct role_tally *tally, const struct cluster_service *s,
		       const struct hap_row *before, const struct hap_row *now, int64_t elapsed_s)
{
	if (s == NULL || before == NULL || s->purpose != PURPOSE_PRIMARY || !roles_are_known(s))
		return;
	const int64_t age_s = before->numbers[HAP_LASTCHG];
	struct role_turn turn = { now, age_s < 0 ? -1 : age_s + elapsed_s };
	if (now->type == HAP_BACKEND && before->state == HAP_STATE_DOWN)
		tally->outage_s = turn.former_s;
	if (role_change_is_primary(before) == role_change_is_primary(now))
		return;
	tally->service = s;
	if (role_change_is_primary(before)) {
		tally->demoted = turn;
		tally->gain--;
		return;
	}
	/* It never left the rotation, or a reload has erased which server had the role. */
	if (before->state == HAP_STATE_UP ||
	    now->numbers[HAP_CHKDOWN] < before->numbers[HAP_CHKDOWN])
		turn.former_s = -1;
	tally->promoted = turn;
	tally->gain++;
}

/* A standby's age also restarts when it is drained or leaves maintenance. Only the primary takes
 * the backend down with it, and fails more than one check on its way. */
static bool role_change_may_be_former(const struct hap_row *row, int64_t outage_s)
{
	if (row->state == HAP_STATE_DOWN && row->numbers[HAP_CHECK_FALL] > 1 &&
	    row->numbers[HAP_CHKFAIL] > 0 && !haproxy_has_fallen(row))
		return false;
	return outage_s <= 0 || llabs(role_change_out_s(row) - outage_s) <= ROUNDING_S;
}

static struct role_counts role_change_count(const struct haproxy *table, const struct hap_row *row,
					    int64_t outage_s)
{
	const struct hap_row *end = table->rows + table->row_count;
	struct role_counts health = { 0 };
	while (row > table->rows && row[-1].type == HAP_SERVER)
		row--;
	for (; row < end && row->type == HAP_SERVER; row++) {
		if (role_change_is_primary(row))
			health.primaries[health.count++ > 0] = row;
		else if (role_change_may_be_former(row, outage_s) &&
			 (health.former == NULL ||
			  role_change_out_s(row) < role_change_out_s(health.former)))
			health.former = row;
	}
	if (row < end && row->type == HAP_BACKEND)
		health.backend = row;
	return health;
}

static struct role_change role_change_switchover(const struct hap_row *from,
						 const struct hap_row *to, const char *meanwhile,
						 int64_t seconds, struct arena *arena)
{
	const char *span = seconds <= 0 ? "less than 1s" : CLOCK_DURATION(clock_span_ms(seconds));
	return (struct role_change){
		.row = to,
		.kind = TIMELINE_SWITCHOVER,
		.text = arena_printf(arena,
				     "switchover from %s, %s for %s according to health checks",
				     from->name, meanwhile, span)
	};
}

/* The backend had several primaries. If the newer one remains, that was a switchover. */
static struct role_change role_change_end_overlap(const struct role_counts *health,
						  const struct role_tally *tally,
						  struct arena *arena)
{
	const struct role_turn demoted = tally->demoted;
	const bool is_certain = tally->service->purpose_basis >= BASIS_OBSERVED;
	const struct hap_row *primary = health->primaries[0];
	if (health->backend->state == HAP_STATE_DOWN)
		return (struct role_change){ 0 };
	if (primary == NULL || role_change_is_untested(demoted.server))
		return (struct role_change){ .row = health->backend, .kind = TIMELINE_BACKEND_UP };
	const int64_t up_s = primary->numbers[HAP_LASTCHG];
	if (up_s + FIRST_CHECKS_S <= demoted.former_s)
		return role_change_switchover(demoted.server, primary,
					      is_certain ? "two primaries" : "both in rotation",
					      up_s - role_change_out_s(demoted.server), arena);
	return (struct role_change){ .row = health->backend,
				     .kind = TIMELINE_BACKEND_UP,
				     .text = arena_printf(arena, "%s is the only %s again",
							  primary->name,
							  is_certain ? "primary" : "active server"),
				     .primaries = { primary } };
}

/* The backend has a primary again. If no other had the role in between, it has only returned. */
static struct role_change role_change_end_gap(const struct hap_row *former,
					      struct role_turn promoted, struct arena *arena)
{
	const int64_t out_s = former == NULL ? -1 : role_change_out_s(former);
	if (out_s < 0 || out_s + FIRST_CHECKS_S > promoted.former_s)
		return (struct role_change){ 0 };
	const int64_t gap_s = out_s - promoted.server->numbers[HAP_LASTCHG];
	/* An overlap can begin and end between two polls. */
	if (gap_s < 0)
		return role_change_switchover(former, promoted.server, "both in rotation", -gap_s,
					      arena);
	struct role_change change =
		role_change_switchover(former, promoted.server, "no primary", gap_s, arena);
	change.text = arena_printf(arena, "%s; clients may have seen a longer outage", change.text);
	return change;
}

struct role_change role_change_conclude(struct role_tally *tally, const struct haproxy *table,
					struct arena *arena)
{
	const struct role_change none = { 0 };
	const struct role_tally turns = *tally;
	const struct hap_row *demoted = turns.demoted.server;
	*tally = (struct role_tally){ 0 };
	if (turns.service == NULL)
		return none;
	const struct role_counts now = role_change_count(
		table, demoted != NULL ? demoted : turns.promoted.server, turns.outage_s);
	const bool had_several = now.count - turns.gain > 1;
	if (now.backend == NULL || (now.count > 1 && had_several))
		return none;
	if (now.count > 1 && turns.service->purpose_basis >= BASIS_OBSERVED)
		return (struct role_change){ .row = now.backend,
					     .kind = TIMELINE_TWO_PRIMARIES,
					     .text = arena_printf(arena, "%s and %s",
								  now.primaries[0]->name,
								  now.primaries[1]->name),
					     .primaries = { now.primaries[0], now.primaries[1] } };
	if (had_several && demoted != NULL)
		return role_change_end_overlap(&now, &turns, arena);
	if (now.count == 1 && turns.promoted.server != NULL)
		return role_change_end_gap(demoted != NULL ? demoted : now.former, turns.promoted,
					   arena);
	return none;
}
