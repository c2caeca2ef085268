/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Saves the request statistics across restarts, so that alarms and baselines survive. */

#include "engine/stored/requests_file.h"

#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "config/settings.h"
#include "diagnosis/changes/history.h"
#include "engine/stored/state.h"

/* The file is written this often, and sooner when an alarm begins or ends. At first the intervals
 * double, because after SIGKILL and a reload only the file knows that there have been clients. */
#define SAVE_MS   (2 * CLOCK_MINUTE_MS)
#define CHANGE_MS 5000

struct requests_file {
	struct arena *arena;
	const char *path;
	struct owners_slot slot;
	struct site_id site;
	int64_t opened_ms; /* monotonic, as is the next */
	int64_t saved_ms;
	uint64_t alarms; /* a hash of the saved ones */
};

static uint64_t requests_file_hash_alarms(const struct history *history)
{
	uint64_t hash = 0;
	for (size_t i = 0; i < history->meters.count; i++) {
		const struct request_meter *meter = history->meters.items[i];
		for (size_t k = 0; k < REQUEST_TRACKS; k++) {
			const struct request_verdict *track =
				request_series_verdict(&meter->series, k);
			if (request_verdict_is_alarm(track))
				hash = hash_mix(hash + i * REQUEST_TRACKS + k, track->level);
		}
	}
	return hash;
}

struct owners_slot requests_file_slot(const struct cluster_settings *settings, struct arena *arena)
{
	const char *part =
		state_part_name(cluster_settings_name(settings), settings->config, arena);
	return (struct owners_slot){ .kind = "requests", .usual = part };
}

struct requests_file *requests_file_open(const struct cluster_settings *settings,
					 struct history *history)
{
	struct error err;
	struct arena *arena = arena_new();
	struct requests_file *file = arena_alloc(arena, sizeof(*file));
	const char *name = cluster_settings_name(settings);
	*file = (struct requests_file){ .arena = arena,
					.path = state_path("requests-", name, arena, &err),
					.slot = requests_file_slot(settings, arena),
					.site = owners_recall(settings),
					.opened_ms = clock_mono_ms(),
					.saved_ms = clock_mono_ms() };
	if (file->path == NULL) {
		arena_free(arena);
		return NULL;
	}
	/* What is damaged is learned again. */
	struct history *saved;
	state_read(file->path, owners_find(&file->slot, &file->site, arena), &saved, &err);
	history->meters = saved->meters;
	saved->meters = (struct keyed){ 0 };
	history_free(saved);
	file->alarms = requests_file_hash_alarms(history);
	return file;
}

/* It does not lock the file, because nothing may delay a key. That is replaced as a whole. */
static void requests_file_save(struct requests_file *file, const struct history *history,
			       const struct site_id *site)
{
	struct error err;
	const struct history series = { .single = true, .meters = history->meters };
	bool has_requests = false;
	for (size_t i = 0; i < history->meters.count && !has_requests; i++) {
		const struct request_meter *meter = history->meters.items[i];
		has_requests = meter->signs.served_ms > 0 || meter->failed > 0;
	}
	site_update(&file->site, site);
	if (has_requests || file->alarms != 0) {
		struct arena *arena = arena_new();
		const char *part = owners_claim(&file->slot, &file->site, arena);
		state_write(file->path, &(struct state_part){ part, &series }, 1, true, &err);
		arena_free(arena);
	}
	file->saved_ms = clock_mono_ms();
	file->alarms = requests_file_hash_alarms(history);
}

void requests_file_update(struct requests_file *file, const struct history *history,
			  const struct site_id *site)
{
	const int64_t age_ms = file == NULL ? 0 : clock_mono_ms() - file->saved_ms;
	if (age_ms >= CHANGE_MS && (age_ms >= MIN(file->saved_ms - file->opened_ms, SAVE_MS) ||
				    requests_file_hash_alarms(history) != file->alarms))
		requests_file_save(file, history, site);
}

void requests_file_close(struct requests_file *file, const struct history *history,
			 const struct site_id *site)
{
	if (file == NULL)
		return;
	requests_file_save(file, history, site);
	arena_free(file->arena);
}
