/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter replay`: opens the console on a recording or an archive. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/attr.h"
#include "base/clock.h"
#include "base/io/password_loan.h"
#include "cli/chosen_history.h"
#include "config/settings.h"
#include "console/console.h"
#include "engine/replay/replay.h"
#include "history/archives/saved_history.h"
#include "history/timeline/timeline.h"

/* Pacemaker's directory for the inputs of its scheduler. */
#define SCHEDULER_INPUTS "/var/lib/pacemaker/pengine"

/* The console must open soon, even if there are thousands of inputs. */
#define SETTLE_US ((int64_t)500000)

/* Whether `holter events` has an event that early: the first state and logs contain events from before. */
static bool replay_has_events_before(const struct saved_history *saved, int64_t at_ms)
{
	const struct timeline_span span = { .since_ms = CLOCK_UNKNOWN, .until_ms = saved->from_ms };
	struct timeline *timeline = timeline_make(saved, &span, clock_shown_zone(), NULL);
	bool has_earlier = timeline->count > 0 && timeline->events[0].at_ms / 1000 <= at_ms / 1000;
	timeline_free(timeline);
	return has_earlier;
}

/* The state before the first one is unknown: if there are older events, begins at the first state and prints a note. */
static bool replay_begin_before(struct replay *replay, const struct saved_history *saved,
				int64_t at_ms, struct error *err)
{
	int64_t from_ms = replay_from_ms(replay);
	if (!replay_has_events_before(saved, at_ms))
		return error_set(err, "the data begins at %s", CLOCK_LOCAL(from_ms, CLOCK_STAMP));
	fprintf(stderr, "holter: no state is available before %s\n",
		CLOCK_LOCAL(from_ms, CLOCK_STAMP));
	replay_begin_at(replay, from_ms);
	return true;
}

/* Begins at the end, or at the time of --at, which may be relative to the end. */
static bool replay_find_moment(struct replay *replay, const struct saved_history *saved,
			       const struct settings *settings, struct error *err)
{
	int64_t to_ms = replay_to_ms(replay);
	int64_t at_ms = to_ms;
	if (to_ms == CLOCK_UNKNOWN)
		return error_set(err, "only logs were found: use \"holter events\" to read them");
	if (settings_text(settings, OPT_AT) == NULL)
		return true;
	if (!chosen_moment(settings, OPT_AT, to_ms, &at_ms, err))
		return false;
	if (at_ms > to_ms)
		return error_set(err, "the data ends at %s", CLOCK_LOCAL(to_ms, CLOCK_STAMP));
	if (at_ms / 1000 < replay_from_ms(replay) / 1000)
		return replay_begin_before(replay, saved, at_ms, err);
	replay_begin_at(replay, at_ms);
	return true;
}

/* This much is fetched from a host that records the cluster, or the time around --at. */
#define FETCHED_MS (7 * CLOCK_DAY_MS)
/* The state at a moment may have been saved long before it. */
#define BEFORE_MS CLOCK_DAY_MS

/* A recorder that is running has written within this time. */
#define RUNNING_MS (2 * CLOCK_MINUTE_MS)

struct found_history {
	struct saved_history *saved; /* NULL: none so far */
	const char *path; /* NULL: it was fetched */
};

/* Reads the time around --at from the host that records the cluster, or else from its nodes. */
static struct saved_history *replay_fetch_history(const struct settings *settings,
						  struct error *err)
{
	const int64_t now_ms = clock_wall_ms();
	int64_t at_ms = now_ms;
	if (!chosen_moment(settings, OPT_AT, now_ms, &at_ms, err))
		return NULL;
	if (settings->clusters[0].follow != NULL)
		return chosen_history(settings, MIN(now_ms - FETCHED_MS, at_ms - BEFORE_MS), err);
	/* A live console says so on its own screen. */
	if (isatty(STDOUT_FILENO) && !settings_bool(settings, OPT_ESC_ENDS) &&
	    puts("holter: reading the history from the nodes") != EOF)
		fflush(stdout);
	struct saved_history *saved = chosen_history(settings, at_ms - BEFORE_MS, err);
	if (saved == NULL || saved->from_ms != CLOCK_UNKNOWN)
		return saved;
	error_set(err, "no saved state was found on the nodes%s%s",
		  saved->note_count > 0 ? ": " : "", saved->note_count > 0 ? saved->notes[0] : "");
	saved_history_free(saved);
	return NULL;
}

/* `recent_ms`: without --at, it must reach at least this far. */
static bool replay_covers(const struct settings *settings, const struct saved_history *saved,
			  int64_t recent_ms)
{
	const int64_t end_ms = MAX(saved->until_ms, recent_ms);
	int64_t at_ms = end_ms;
	if (!chosen_moment(settings, OPT_AT, end_ms, &at_ms, NULL))
		return saved->from_ms != CLOCK_UNKNOWN; /* no other saved history would help */
	/* A time means all of its second, and the last state is known at the start of a gap. */
	return at_ms <= saved->until_ms &&
	       saved_history_covered_ms(saved, at_ms - 1, at_ms / 1000 * 1000 + 1000) > 0;
}

/* Takes a saved history, which may be NULL. Returns whether it has the wanted moment. Until one
 * does, the one that begins first is kept. */
static bool replay_offer(const struct settings *settings, struct saved_history *saved,
			 const char *path, int64_t recent_ms, struct found_history *found)
{
	if (saved == NULL)
		return false;
	const bool covers = replay_covers(settings, saved, recent_ms);
	const bool is_better =
		covers || found->saved == NULL ||
		(saved->from_ms != CLOCK_UNKNOWN && saved->from_ms < found->saved->from_ms);
	saved_history_free(is_better ? found->saved : saved);
	if (is_better)
		*found = (struct found_history){ saved, path };
	return covers;
}

/* Tries the recording, what consoles have watched, and what the nodes have saved. */
static struct found_history replay_find_history(const struct settings *settings, struct error *err)
{
	const struct cluster_settings *cluster = &settings->clusters[0];
	struct found_history found = { .path = settings->args[0] };
	if (found.path != NULL || cluster->follow != NULL) {
		found.saved = found.path != NULL ? saved_history_open(found.path, err)
						 : replay_fetch_history(settings, err);
		return found;
	}
	const char *const paths[] = { chosen_recording_path(settings, err),
				      chosen_watched_path(settings) };
	/* The live console wants the present, and so does a user who has started no recorder. */
	const int64_t running_ms = clock_wall_ms() - RUNNING_MS;
	const int64_t recent_ms[] = { settings_text(settings, OPT_WATCHED) == NULL ? 0 : running_ms,
				      running_ms };
	for (size_t i = 0; i < ARRAY_SIZE(paths); i++) {
		if (paths[i] != NULL && replay_offer(settings, saved_history_open(paths[i], err),
						     paths[i], recent_ms[i], &found))
			return found;
	}
	const enum source_kind kind = cluster->pacemaker.kind;
	const bool is_local = (kind == SOURCE_AUTO || kind == SOURCE_LOCAL) &&
			      (paths[0] == NULL || found.saved != NULL);
	struct saved_history *saved = kind == SOURCE_SSH ? replay_fetch_history(settings, err)
				      : is_local         ? saved_history_open(SCHEDULER_INPUTS, err)
							 : NULL;
	replay_offer(settings, saved, is_local ? SCHEDULER_INPUTS : NULL, recent_ms[0], &found);
	/* What consoles have watched is no substitute for another time that cannot be read. */
	if (saved == NULL && kind == SOURCE_SSH && found.path == paths[1] &&
	    settings_text(settings, OPT_AT) != NULL) {
		saved_history_free(found.saved);
		found.saved = NULL;
	}
	return found;
}

int replay_show(const struct settings *settings, struct saved_history *saved, const char *path,
		cluster_display display)
{
	struct error err;
	saved_history_settle(saved, SETTLE_US);
	/* The settings of a cluster also apply to its own saved history. */
	struct cluster_settings like = { .zone = settings_zone(settings) };
	if (settings->arg_count == 0)
		like = settings->clusters[0];
	struct replay *replay = replay_new(saved, &like, settings_bool(settings, OPT_ESC_ENDS));
	VEC_FOREACH (const struct error, note, replay_notes(replay)) {
		if (!settings_bool(settings, OPT_ESC_ENDS))
			error_tell(note, 0);
	}
	if (display == console_show)
		replay_set_events_path(replay, path);
	const int status = replay_find_moment(replay, saved, settings, &err)
				   ? display(settings, replay_simulation(replay))
				   : error_tell(&err, EXIT_FAILURE);
	replay_free(replay);
	return status;
}

int replay_run(const struct settings *settings)
{
	struct error err;
	clock_show_zone(settings_zone(settings));
	const struct found_history found = replay_find_history(settings, &err);
	password_loan_end();
	if (found.saved == NULL)
		return error_tell(&err, EXIT_FAILURE);
	/* The live console takes the first line as the reason for a failure. */
	if (!settings_bool(settings, OPT_ESC_ENDS))
		chosen_print_notes(found.saved);
	const int status = replay_show(settings, found.saved, found.path,
				       isatty(STDOUT_FILENO) ? console_show : snapshot_batch_show);
	saved_history_free(found.saved);
	return status;
}
