/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Polls every cluster until its status is settled, for one-shot commands such as `holter check`. */

#include "engine/read_once.h"

#include <errno.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/clock_stamp.h"
#include "base/io/main_loop.h"
#include "base/io/timer.h"
#include "base/mem.h"
#include "config/settings.h"
#include "diagnosis/changes/history.h"
#include "engine/fleet.h"
#include "engine/simulation.h"
#include "engine/stored/state.h"

enum state_found {
	STATE_GOOD = 0, /* also without a file */
	STATE_UNREADABLE,
	STATE_DAMAGED,
};

struct read_once {
	struct main_loop loop;
	const struct settings *settings;
	const struct simulation *simulation;
	struct fleet *fleet;
	bool ready; /* the simulation has something to show, or there is none */
	struct timer deadline;
	struct timer next_look;
	int64_t deadline_ms; /* monotonic, as is the next */
	int64_t looked_ms;
	bool is_punctual;
	enum state_found state;
	const char *counts; /* file with HAProxy's counters of the last run, or NULL */
	struct arena *arena;
	unsigned pending; /* requests of read_once_query() */
	unsigned looks_left;
	struct error state_error; /* if `state` is not STATE_GOOD */
};

/* While the status is in doubt, up to this many more looks follow, at this interval. */
#define LOOKS_MAX 12
#define LOOK_MS   1000

/* What a punctual command takes off its limit: the second that it spares, and the time to judge,
 * save and print. Of that, it waits LOCK_MS for a file. It keeps the time for two looks. */
#define SPARE_MS     1300
#define LOCK_MS      150
#define TWO_LOOKS_MS 2000

static void read_once_look_again(void *user)
{
	struct read_once *reading = user;
	reading->looked_ms = clock_mono_ms();
	for (size_t i = 0; i < fleet_count(reading->fleet); i++)
		engine_look_again(fleet_engine(reading->fleet, i));
}

/* The time since the last HAProxy responded, spent waiting for other sources, counts as a pause. */
static int64_t read_once_pause_ms(const struct read_once *reading)
{
	const struct world world = fleet_world(reading->fleet);
	int64_t age_ms = MIN(clock_mono_ms() - reading->looked_ms, LOOK_MS);
	for (size_t i = 0; i < world.count; i++) {
		const struct snapshot *snapshot = world.clusters[i].snapshot;
		for (size_t k = 0; k < snapshot->source_count; k++) {
			const struct snapshot_source *source = &snapshot->sources[k];
			const struct fetch_status *status = &source->status;
			if (source->section_kind != SECTION_HAPROXY || status->state != FETCH_OK)
				continue;
			/* A reading is dated by its request, which may have waited for ssh. */
			const int64_t responded_ms = status->confirmed_ms + status->took_ms;
			age_ms = MIN(age_ms, clock_wall_ms() - responded_ms);
		}
	}
	return LOOK_MS - MAX(age_ms, 0);
}

static bool read_once_is_in_doubt(const struct read_once *reading)
{
	for (size_t i = 0; reading->looks_left > 0 && i < fleet_count(reading->fleet); i++) {
		if (engine_is_in_doubt(fleet_engine(reading->fleet, i),
				       reading->looks_left == LOOKS_MAX))
			return true;
	}
	return false;
}

/* Schedules another look if one is needed, and returns true until it has begun. A source whose
 * poll is cut off by --timeout would seem to hang, so none begins just before that. */
static bool read_once_awaits_look(struct read_once *reading)
{
	if (timer_runs(&reading->next_look))
		return true;
	const int64_t pause_ms = read_once_is_in_doubt(reading) ? read_once_pause_ms(reading) : -1;
	if (pause_ms < 0 || clock_mono_ms() + pause_ms + LOOK_MS / 2 > reading->deadline_ms) {
		reading->looks_left = 0;
		return false;
	}
	reading->looks_left--;
	timer_start(reading->loop.io, &reading->next_look, pause_ms, read_once_look_again, reading);
	return true;
}

/* Ends the loop when all answers are there. A longer look does not wait for a query that may take the
 * rest of --timeout. */
static void read_once_check_settled(void *user)
{
	struct read_once *reading = user;
	if (reading->looks_left > 0 && !fleet_is_joined(reading->fleet))
		return;
	if (reading->ready && !read_once_awaits_look(reading) && fleet_is_settled(reading->fleet))
		main_loop_stop(&reading->loop);
}

static void read_once_on_simulation(void *user)
{
	struct read_once *reading = user;
	if (reading->ready)
		return;
	reading->ready = true;
	fleet_start(reading->fleet);
}

static void read_once_on_deadline(void *user)
{
	struct read_once *reading = user;
	reading->ready = true;
	reading->looks_left = 0;
	fleet_give_up(reading->fleet, "no response within --timeout");
}

static const char *read_once_part_name(const struct read_once *reading, size_t i)
{
	const struct cluster_config *config =
		i < reading->settings->cluster_count ? reading->settings->clusters[i].config : NULL;
	return state_part_name(fleet_name(reading->fleet, i), config, reading->arena);
}

/* If the wall clock was set since the last run, nothing has become older or younger by that. */
static void read_once_follow_clock(struct history *history)
{
	const int64_t step_ms = clock_stamp_step_ms(history->saved);
	if (step_ms != 0)
		history_clock_set(history, step_ms);
}

/* Loads the history of each engine. Without one a cluster is judged all the same: present problems matter more than
 * earlier ones. */
static void read_once_load_state(struct read_once *reading, const char *path)
{
	struct bytes text = { 0 };
	struct error *err = &reading->state_error;
	if (!state_read_text(path, &text, err)) {
		reading->state = STATE_UNREADABLE;
		bytes_reset(&text);
	}
	for (size_t i = 0; i < fleet_count(reading->fleet); i++) {
		struct error damage;
		struct history *history;
		const char *name = read_once_part_name(reading, i);
		/* Up to 0.1.0 the sources were not part of the name. In the file that all
		 * clusters share, that name is this host's. */
		if (reading->counts == NULL && !file_history_has(text.data, text.len, name))
			name = fleet_name(reading->fleet, i);
		if (!file_history_load(text.data, text.len, name, &history, &damage) &&
		    reading->state == STATE_GOOD) {
			reading->state = STATE_DAMAGED;
			error_set(err, "%s: %s", path, damage.text);
		}
		read_once_follow_clock(history);
		fleet_take_history(reading->fleet, i, history);
	}
	bytes_done(&text);
}

static void read_once_load_histories(struct read_once *reading,
				     const struct read_once_options *options)
{
	struct error err;
	const bool counts = options->state == NULL && options->counts;
	if (options->state != NULL)
		read_once_load_state(reading, options->state);
	if (counts && !options->counts_anew)
		reading->counts = state_path("counted", NULL, reading->arena, &err);
	/* If the counters of the last run cannot be loaded, counting begins anew. */
	if (reading->counts != NULL) {
		read_once_load_state(reading, reading->counts);
		reading->state = STATE_GOOD;
	}
	for (size_t i = 0; (counts || options->acks) && i < fleet_count(reading->fleet); i++) {
		const bool is_new = fleet_history(reading->fleet, i) == NULL;
		if (is_new)
			fleet_take_history(reading->fleet, i, history_new());
		if (is_new || counts)
			fleet_history(reading->fleet, i)->single = true;
	}
	if (options->acks)
		fleet_read_acks(reading->fleet);
}

int64_t read_once_limit_ms(const struct read_once_options *options)
{
	const int64_t spare_ms = MIN(SPARE_MS, MAX(options->timeout_ms - TWO_LOOKS_MS, 0));
	return options->timeout_ms - (options->is_punctual ? spare_ms : 0);
}

int64_t read_once_patience_ms(int64_t left_ms)
{
	return MIN(MAX(left_ms, 0) + LOCK_MS, STATE_LOCK_MS);
}

struct read_once *read_once_run(const struct settings *settings,
				const struct read_once_options *options, struct error *err)
{
	const struct simulation *simulation = options->simulation;
	struct read_once *reading = xcalloc(1, sizeof(*reading));
	if (options->is_service)
		main_loop_init_graceful(&reading->loop, true,
					&(struct main_loop_shutdown){ .is_service = true });
	else
		main_loop_init(&reading->loop, !options->acts || settings_is_read_only(settings));
	fleet_prepare_ssh(settings, reading->loop.io);
	reading->settings = settings;
	reading->simulation = simulation;
	reading->ready = simulation == NULL || simulation->past != NULL;
	reading->arena = arena_new();
	reading->looks_left = options->counts ? LOOKS_MAX : 0;
	reading->looked_ms = clock_mono_ms();
	reading->is_punctual = options->is_punctual && options->timeout_ms >= 0;
	const int64_t limit_ms = read_once_limit_ms(options);
	reading->deadline_ms = limit_ms < 0 ? INT64_MAX : clock_mono_ms() + limit_ms;
	const struct engine_options engine_options = {
		.interval_ms = -1,
		.timeout_ms = options->timeout_ms,
		.once = true,
		.diagnoses = options->counts,
		.recalls = options->recalls,
		.explains_fencing = options->explains_fencing,
		.wants_day = options->wants_day,
		.wants_month = options->wants_day,
		.exports = options->exports,
		.changed = read_once_check_settled,
		.user = reading,
	};
	bool ok = simulation == NULL || simulation->start(simulation->user, reading->loop.io,
							  read_once_on_simulation, reading, err);
	if (!ok) {
		read_once_free(reading);
		return NULL;
	}
	reading->fleet = fleet_new(reading->loop.io, settings, simulation, &engine_options);
	read_once_load_histories(reading, options);
	/* However long the start has taken, the sources must get their chance. */
	if (limit_ms >= 0)
		timer_start(reading->loop.io, &reading->deadline,
			    MAX(reading->deadline_ms - clock_mono_ms(), limit_ms / 2),
			    read_once_on_deadline, reading);
	if (reading->ready)
		fleet_start(reading->fleet);
	main_loop_run(&reading->loop);
	return reading;
}

const char *read_once_state_error(const struct read_once *reading)
{
	return reading->state == STATE_GOOD ? NULL : reading->state_error.text;
}

static bool read_once_save_histories(const struct read_once *reading, const char *path,
				     bool skips_sync, struct error *err)
{
	size_t count = fleet_count(reading->fleet);
	struct state_part *parts = arena_array(reading->arena, count, sizeof(*parts));
	for (size_t i = 0; i < count; i++) {
		struct history *history = fleet_history(reading->fleet, i);
		history->saved = clock_stamp_now();
		parts[i] = (struct state_part){ .cluster = read_once_part_name(reading, i),
						.history = history };
	}
	return state_write(path, parts, count, skips_sync, err);
}

static int64_t read_once_lock_ms(const struct read_once *reading)
{
	if (!reading->is_punctual)
		return STATE_LOCK_MS;
	return read_once_patience_ms(reading->deadline_ms - clock_mono_ms());
}

bool read_once_save_state(const struct read_once *reading, const char *path, bool *is_late,
			  struct error *err)
{
	*is_late = false;
	if (reading->state == STATE_UNREADABLE)
		return error_set(err, "%s", reading->state_error.text);
	char aside[PATH_MAX];
	const int64_t wait_ms = read_once_lock_ms(reading);
	int lock = state_lock_within(path, wait_ms, err);
	if (lock == -1) {
		*is_late = errno == EWOULDBLOCK && wait_ms < STATE_LOCK_MS;
		return false;
	}
	bool ok = (reading->state != STATE_DAMAGED || state_set_aside(path, aside, err)) &&
		  read_once_save_histories(reading, path, false, err);
	state_unlock(lock);
	return ok;
}

void read_once_save_counts(const struct read_once *reading)
{
	struct error err;
	bool kept = false;
	for (size_t i = 0; reading->counts != NULL && i < fleet_count(reading->fleet); i++)
		kept = kept || fleet_history(reading->fleet, i)->instances.count > 0;
	int lock = kept ? state_lock_within(reading->counts, read_once_lock_ms(reading), &err) : -1;
	if (lock != -1)
		read_once_save_histories(reading, reading->counts, true, &err);
	state_unlock(lock);
}

void read_once_free(struct read_once *reading)
{
	if (reading == NULL)
		return;
	fleet_free(reading->fleet);
	if (reading->simulation != NULL)
		reading->simulation->stop(reading->simulation->user);
	main_loop_done(&reading->loop);
	arena_free(reading->arena);
	free(reading);
}

struct world read_once_world(const struct read_once *reading)
{
	return fleet_world(reading->fleet);
}

const struct source *read_once_source(const struct read_once *reading, size_t cluster,
				      const struct snapshot_source *source)
{
	return engine_source(fleet_engine(reading->fleet, cluster), source->section_kind,
			     source->instance);
}

struct further_request {
	struct read_once *reading;
	void (*done)(void *user, const struct outcome *outcome);
	void *user;
};

static void read_once_on_answer(void *user, const struct outcome *outcome)
{
	const struct further_request *further = user;
	further->done(further->user, outcome);
	further->reading->pending--;
	main_loop_stop(&further->reading->loop);
}

const struct io *read_once_io(const struct read_once *reading)
{
	return reading->loop.io;
}

void read_once_query(struct read_once *reading, const struct request *request,
		     void (*done)(void *user, const struct outcome *outcome), void *user)
{
	static const struct io_callbacks callbacks = { .done = read_once_on_answer };
	struct error err;
	struct further_request *further = arena_alloc(reading->arena, sizeof(*further));
	*further = (struct further_request){ reading, done, user };
	if (io_start(reading->loop.io, request, &callbacks, further, &err) != NULL) {
		reading->pending++;
		return;
	}
	struct outcome failure = { .transport = TRANSPORT_FAILED };
	snprintf(failure.reason, sizeof(failure.reason), "%.*s", (int)sizeof(failure.reason) - 1,
		 err.text);
	done(user, &failure);
}

void read_once_wait(struct read_once *reading)
{
	timer_stop(&reading->deadline);
	while (reading->pending > 0)
		main_loop_run(&reading->loop);
}

struct main_loop *read_once_loop(struct read_once *reading)
{
	timer_stop(&reading->deadline);
	return &reading->loop;
}

const struct engine *read_once_engine(const struct read_once *reading, size_t cluster)
{
	return fleet_engine(reading->fleet, cluster);
}
