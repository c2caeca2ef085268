/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* The palette's ":ack PROBLEM DURATION [REASON]", which does what `holter ack` does, for the cluster that is shown. */

#include "console/action_dialog.h"

#include <string.h>

#include "actions/share.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/num.h"
#include "base/text.h"
#include "base/user.h"
#include "console/display/display.h"
#include "console/palette_line.h"
#include "console/screen_state.h"
#include "diagnosis/changes/history.h"
#include "engine/engine.h"
#include "engine/stored/acks.h"
#include "report/problems/shared_ack.h"
#include "views/view.h"

/* They are shared one at a time, so that a later one replaces an earlier one. */
struct ack_sharing {
	struct arena *arena; /* has this struct */
	struct share_options options;
	struct share *share; /* NULL while it waits for its turn */
	struct engine *engine;
	const char *result; /* for this user: "acknowledged until 21:15" */
	struct ack_sharing *next;
};

static void ack_verb_drop_first(struct console_actions *act)
{
	struct ack_sharing *first = act->sharing;
	act->sharing = first->next;
	share_free(first->share);
	arena_free(first->arena);
}

void ack_verb_stop_sharing(struct console_actions *act)
{
	while (act->sharing != NULL)
		ack_verb_drop_first(act);
}

static void ack_verb_begin_first(struct ack_sharing *first)
{
	if (first != NULL && first->share == NULL)
		first->share = share_begin(&first->options);
}

static void ack_verb_on_shared(void *user, const char *failure)
{
	struct console_actions *act = user;
	const struct ack_sharing *sharing = act->sharing;
	if (failure != NULL) {
		screen_message(act->screen, "%s only for you: %s", sharing->result, failure);
	} else {
		screen_message(act->screen, "%s for all operators", sharing->result);
		engine_refresh(sharing->engine);
	}
	ack_verb_drop_first(act);
	ack_verb_begin_first(act->sharing);
	display_redraw(act->display);
}

static void ack_verb_share(struct console_actions *act, const struct world *world,
			   const struct ack_request *ack, const char *result)
{
	struct arena *arena = arena_new();
	struct engine *engine = display_engine(act->display, world->current);
	const struct shared_entry like = { .from_ms = clock_wall_ms(),
					   .until_ms = ack->until_ms,
					   .user = ack->by,
					   .reason = ack->reason };
	const struct ack_sharing sharing = {
		.arena = arena,
		.options = { .io = display_io(act->display),
			     .engine = engine,
			     .change = shared_ack_make(view_cluster(world), ack->code, ack->subject,
						       like, arena),
			     .done = ack_verb_on_shared,
			     .user = act },
		.engine = engine,
		.result = arena_strdup(arena, result),
	};
	struct ack_sharing **end = &act->sharing;
	while (*end != NULL)
		end = &(*end)->next;
	*end = arena_copy(arena, &sharing, 1, sizeof(sharing));
	ack_verb_begin_first(act->sharing);
}

static bool ack_verb_run(void *user, struct screen *screen, const struct world *world, size_t count,
			 const char *const *arguments, struct error *err)
{
	struct console_actions *act = user;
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
	const char *result = for_ms == 0
				     ? "acknowledgment removed"
				     : arena_printf(arena, "acknowledged until %s",
						    CLOCK_LOCAL(ack.until_ms, CLOCK_DAY_MINUTES));
	if (ok) {
		result = text_or(notice, result);
		screen_message(screen, "%s", result);
		ack_verb_share(act, world, &ack, result);
	}
	arena_free(arena);
	return ok;
}

const struct palette_verb act_ack_verb = {
	.name = "ack",
	.arguments = { PALETTE_PROBLEM, PALETTE_DURATION, PALETTE_TEXT },
	.help = "Acknowledge a problem: ack PROBLEM DURATION [REASON]; 0 removes it",
	.run = ack_verb_run,
};
