/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* `holter replay`: the console on a moment of the past. */

#include "cli/list.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/param.h>
#include <unistd.h>

#include "base/clock.h"
#include "base/text.h"
#include "cli/chosen_past.h"
#include "config/settings.h"
#include "console/console.h"
#include "engine/replay/replay.h"
#include "history/archives/past.h"
#include "history/timeline/timeline.h"

/* Pacemaker's folder for the inputs of its scheduler. */
#define SCHEDULER_INPUTS "/var/lib/pacemaker/pengine"

/* The console must open soon, even if there are thousands of inputs. */
#define SETTLE_US ((int64_t)500000)

/* Whether `holter events` has an event that early: the first state and logs contain events from before. */
static bool replay_has_events_before(const struct past *past, int64_t at_ms)
{
	const struct timeline_span span = { .since_ms = CLOCK_UNKNOWN, .until_ms = past->from_ms };
	struct timeline *timeline = timeline_make(past, &span, clock_shown_zone(), NULL);
	bool has_earlier = timeline->count > 0 && timeline->events[0].at_ms / 1000 <= at_ms / 1000;
	timeline_free(timeline);
	return has_earlier;
}

/* The state before the first one is unknown: if there are older events, begins at the first state and prints a note. */
static bool replay_begin_before(struct replay *replay, const struct past *past, int64_t at_ms,
				struct error *err)
{
	int64_t from_ms = replay_from_ms(replay);
	if (!replay_has_events_before(past, at_ms))
		return error_set(err, "the data begins at %s", CLOCK_LOCAL(from_ms, CLOCK_STAMP));
	fprintf(stderr, "holter: no state is available before %s\n",
		CLOCK_LOCAL(from_ms, CLOCK_STAMP));
	replay_begin_at(replay, from_ms);
	return true;
}

/* Begins at the end, or at the time of --at, which may be relative to the end. */
static bool replay_find_moment(struct replay *replay, const struct past *past,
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
		return replay_begin_before(replay, past, at_ms, err);
	replay_begin_at(replay, at_ms);
	return true;
}

/* If another host records the cluster, this much is fetched, or the time around --at. */
#define FETCHED_MS ((int64_t)7 * 24 * 3600 * 1000)
#define BEFORE_MS  ((int64_t)24 * 3600 * 1000)

static struct past *replay_fetch_past(const struct settings *settings, struct error *err)
{
	const int64_t now_ms = clock_wall_ms();
	int64_t at_ms = now_ms;
	if (!chosen_moment(settings, OPT_AT, now_ms, &at_ms, err))
		return NULL;
	return chosen_recording(settings, NULL, MIN(now_ms - FETCHED_MS, at_ms - BEFORE_MS), err);
}

/* The given path, else the recording, else Pacemaker's folder. */
static const char *replay_find_path(const struct settings *settings)
{
	struct error none;
	return text_or(chosen_recording_path(settings, settings->words[0], &none),
		       SCHEDULER_INPUTS);
}

int replay_show(const struct settings *settings, struct past *past, const char *path,
		cluster_display display)
{
	struct error err;
	past_settle(past, SETTLE_US);
	/* The settings of a cluster also apply to its own past. */
	struct cluster_settings like = { .zone = settings_zone(settings) };
	if (settings->word_count == 0)
		like = settings->clusters[0];
	struct replay *replay = replay_new(past, &like, settings_bool(settings, OPT_ESC_ENDS));
	VEC_FOREACH (const struct error, note, replay_notes(replay))
		error_tell(note, 0);
	if (display == console_show)
		replay_set_events_path(replay, path);
	const int status = replay_find_moment(replay, past, settings, &err)
				   ? display(settings, replay_simulation(replay))
				   : error_tell(&err, EXIT_FAILURE);
	replay_free(replay);
	return status;
}

int replay_run(const struct settings *settings)
{
	const bool fetched = settings->word_count == 0 && settings->clusters[0].follow != NULL;
	const char *path = fetched ? NULL : replay_find_path(settings);
	struct error err;
	clock_show_zone(settings_zone(settings));
	struct past *past = fetched ? replay_fetch_past(settings, &err) : past_open(path, &err);
	if (past == NULL)
		return error_tell(&err, EXIT_FAILURE);
	chosen_print_notes(past);
	const int status = replay_show(settings, past, path,
				       isatty(STDOUT_FILENO) ? console_show : snapshot_batch_show);
	past_free(past);
	return status;
}
