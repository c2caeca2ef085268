/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The palette's ":ack PROBLEM DURATION [REASON]", which does what `holter ack` does, for the cluster that is shown. */

#include "console/action_dialog.h"

#include <string.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/user.h"
#include "console/display/display.h"
#include "console/palette_line.h"
#include "console/screen_state.h"
#include "diagnosis/changes/history.h"
#include "engine/stored/acks.h"
#include "views/view.h"

static bool ack_verb_run(void *user, struct screen *screen, const struct world *world, size_t count,
			 const char *const *arguments, struct error *err)
{
	const struct console_actions *act = user;
	const struct world_cluster *wc = view_cluster(world);
	int64_t for_ms;
	if (world->past != NULL || display_simulation(act->display) != NULL)
		return error_set(err, "this needs a live cluster");
	if (world_joined(wc) == NULL)
		return error_set(err, "no cluster data yet");
	if (count < 2 || !num_duration_ms(arguments[1], &for_ms))
		return error_set(err, "missing duration; usage: ack PROBLEM 4h [REASON]");
	struct arena *arena = arena_new();
	char *problem = arena_strdup(arena, arguments[0]);
	struct ack_request ack = {
		.cluster = wc->cluster,
		.until_ms = clock_wall_ms() + for_ms,
		.by = user_name(),
		.reason = count > 2 ? arguments[2] : NULL,
		.code = strsep(&problem, ":"),
	};
	ack.subject = problem;
	struct history *known = NULL;
	const char *notice;
	bool ok = acks_write(acks_claim_name(wc->site, wc->name, arena), &ack, arena, &known,
			     &notice, err);
	history_free(known);
	if (ok && notice != NULL)
		screen_message(screen, "%s", notice);
	else if (ok && ack.until_ms > clock_wall_ms())
		screen_message(screen, "acknowledged until %s",
			       CLOCK_LOCAL(ack.until_ms, CLOCK_DAY_MINUTES));
	else if (ok)
		screen_message(screen, "acknowledgement removed");
	arena_free(arena);
	return ok;
}

const struct palette_verb act_ack_verb = {
	.name = "ack",
	.arguments = { PALETTE_PROBLEM, PALETTE_DURATION, PALETTE_TEXT },
	.help = "Acknowledge a problem: ack PROBLEM DURATION [REASON]; 0 removes it",
	.run = ack_verb_run,
};
