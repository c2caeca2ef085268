/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

#include "diagnosis/wording/role_change.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/same.h"
#include "model/roles.h"

/* After a reload, all standbys go down within this time. */
#define FIRST_CHECKS_S 5

enum role_state { STATE_OTHER, STATE_UNCHECKED, STATE_ACTIVE, STATE_STANDBY, STATE_FAILED };

static enum role_state role_change_state(const struct cluster_service *s, const struct hap_row *row)
{
	if (row->state == HAP_STATE_UP)
		return same_text(row->texts[HAP_CHECK_STATUS], "INI") ? STATE_UNCHECKED
								      : STATE_ACTIVE;
	if (row->state != HAP_STATE_DOWN)
		return STATE_OTHER;
	return roles_declines(s, row) || roles_passes(row) ? STATE_STANDBY : STATE_FAILED;
}

/* Of the other servers of the backend in this state, the last to enter it; or NULL. */
static const struct hap_row *role_change_find_latest(const struct role_rows *rows,
						     enum hap_state state)
{
	const struct hap_row *end = rows->table->rows + rows->table->row_count;
	const struct hap_row *latest = NULL;
	const struct hap_row *row = rows->now;
	while (row > rows->table->rows && row[-1].type == HAP_SERVER)
		row--;
	for (; row < end && row->type == HAP_SERVER; row++) {
		if (row != rows->now && row->state == state &&
		    (latest == NULL || row->numbers[HAP_LASTCHG] < latest->numbers[HAP_LASTCHG]))
			latest = row;
	}
	return latest;
}

/* The later of its two changes completes a switchover. */
static struct role_change role_change_find_switchover(const struct role_rows *rows,
						      struct arena *arena)
{
	const struct role_change none = { 0 };
	const bool is_promoted = rows->now->state == HAP_STATE_UP;
	const struct hap_row *up = role_change_find_latest(rows, HAP_STATE_UP);
	const struct hap_row *other =
		is_promoted ? role_change_find_latest(rows, HAP_STATE_DOWN) : up;
	if (other == NULL || (is_promoted && up != NULL))
		return none;
	const int64_t other_s = other->numbers[HAP_LASTCHG];
	const int64_t gap_s = other_s - rows->now->numbers[HAP_LASTCHG];
	/* If the other one was in its state first, this one has only returned to its old role. */
	if (other_s < 0 || gap_s < (is_promoted ? 0 : 1) ||
	    other_s + FIRST_CHECKS_S - rows->elapsed_s > rows->before->numbers[HAP_LASTCHG])
		return none;
	const char *gap = gap_s == 0 ? "less than 1s" : CLOCK_DURATION(clock_span_ms(gap_s));
	if (is_promoted)
		return (struct role_change){ rows->now, TIMELINE_SERVER_UP,
					     arena_printf(arena,
							  "switchover from %s, no primary for %s",
							  other->name, gap) };
	return (struct role_change){ other, TIMELINE_SERVER_UP,
				     arena_printf(arena,
						  "switchover from %s, both in rotation for %s",
						  rows->now->name, gap) };
}

bool role_change_applies(const struct cluster_service *s)
{
	return s->purpose == PURPOSE_UNUSED || roles_are_known(s);
}

bool role_change_find(const struct cluster_service *s, const struct role_rows *rows,
		      struct arena *arena, struct role_change *out)
{
	*out = (struct role_change){ 0 };
	if (s == NULL || rows->before == NULL || !role_change_applies(s))
		return false;
	const enum role_state was = role_change_state(s, rows->before);
	const enum role_state is = role_change_state(s, rows->now);
	if (was == STATE_OTHER || is == STATE_OTHER)
		return false;
	if (s->purpose == PURPOSE_UNUSED)
		return true;
	if (rows->now->type != HAP_SERVER || (was == STATE_STANDBY) == (is == STATE_STANDBY))
		return false;
	if (is == STATE_FAILED)
		*out = (struct role_change){ rows->now, TIMELINE_SERVER_DOWN,
					     change_check_words(rows->now, arena) };
	else if (was == STATE_FAILED)
		*out = (struct role_change){ rows->now, TIMELINE_SERVER_UP,
					     "responding to its role check again" };
	else if (s->purpose == PURPOSE_PRIMARY && (was == STATE_ACTIVE || is == STATE_ACTIVE))
		*out = role_change_find_switchover(rows, arena);
	return true;
}
