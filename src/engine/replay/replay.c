/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Drives the console from a recording or archive, frozen at a moment that the user can move. */

#include "engine/replay/replay.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/attr.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/files/private_folder.h"
#include "base/files/unpack.h"
#include "base/io/work.h"
#include "base/mem.h"
#include "base/text.h"
#include "diagnosis/changes/events.h"
#include "diagnosis/changes/history.h"
#include "diagnosis/recorded/stored.h"
#include "engine/earlier_events.h"
#include "engine/replay/logs.h"
#include "engine/replay/replay_state.h"
#include "engine/replay/scan.h"
#include "history/recording/numbers.h"
#include "history/timeline/past_trends.h"
#include "model/day.h"

/* The rules need a history of this length. Making it takes at most the budget. */
#define BEFORE_MS        ((int64_t)15 * 60 * 1000)
#define BEFORE_BUDGET_US ((int64_t)100000)
/* The last seconds of it tell a move from an outage, and have a budget of their own. It is CPU
 * time, so that a busy host gives the same answer. */
#define LAST_BUDGET_US ((int64_t)500000)
/* Failed requests are recorded within this time. */
#define RECORDED_MS (2 * CLOCK_MINUTE_MS)
#define LOGS_SIZE   ((size_t)4194304)
/* An outage is detected within this time of the start that its record gives it. */
#define DETECTED_MS CLOCK_MINUTE_MS

struct replay {
	const struct saved_history *saved;
	const struct cluster_settings *like;
	struct simulation simulation;
	int64_t at_ms;

	struct folder *dir;
	struct replay_state *replay_state;
	struct replay_logs *logs; /* NULL: there are none */
	struct vec notes; /* struct error */
	struct arena *arena; /* of `cluster` */
	struct arena *last_arena; /* of the cluster before, which its engine still uses */
	struct cluster_settings cluster;

	struct scan *scan;
	struct work *work; /* NULL: the whole saved history was scanned */
	void (*news)(void *user);
	void *news_user;

	char gap[128];
	const char *path; /* the data for `holter events`; NULL: it is not run */
	struct query_scheduler scheduler;
	struct earlier_events *earlier; /* runs it */
	struct event_list listed; /* its events */
	struct event_cover cover;
	struct events *events; /* up to at_ms */
	size_t events_seen; /* the number of moments that they were made from */
	struct world_past world;
};

/* Pacemaker's tools judge a CIB by its execution-date, or else by today's clock. */
static void replay_set_clock(struct bytes *cib, int64_t at_ms)
{
	static const char begin[] = "<cib ";
	struct bytes text = { 0 };
	const char *root = cib->len == 0 ? NULL : strstr(cib->data, begin);
	if (root == NULL || memmem(root, strcspn(root, ">"),
				   " execution-date=", strlen(" execution-date=")) != NULL)
		return;
	root += strlen(begin);
	bytes_append(&text, cib->data, (size_t)(root - cib->data));
	bytes_printf(&text, "execution-date=\"%" PRId64 "\" ", at_ms / 1000);
	bytes_append(&text, root, cib->len - (size_t)(root - cib->data));
	bytes_done(cib);
	*cib = text;
}

/* Writes a document, as it would have been at `so_ms`, to the directory where its collector reads
 * it. A scheduler input stays packed, since unpacking a large one takes a moment: Pacemaker's tools
 * know it by its name. NULL with `err`. */
static const char *replay_write_document(struct replay *replay, size_t document, int64_t so_ms,
					 const char *name, struct error *err)
{
	struct bytes text = { 0 };
	bool ages = replay->saved->documents[document].form == SAVED_HAPROXY;
	bool ok = ages ? saved_history_read_later(replay->saved, document, so_ms, &text, err)
		       : saved_history_read_packed(replay->saved, document, &text, err);
	if (ok && text.len > 3 && memcmp(text.data, "BZh", 3) == 0) {
		name = arena_printf(replay->arena, "%s.bz2", name);
	} else if (ok && text.len > 0 && unpack_detect(text.data, text.len) != NULL) {
		bytes_reset(&text);
		ok = saved_history_read(replay->saved, document, &text, err);
	}
	if (ok && replay->saved->documents[document].form == SAVED_CONFIGURATION)
		replay_set_clock(&text, replay->at_ms);
	ok = ok && folder_write(replay->dir, name, text_or(text.data, ""), text.len, err);
	bytes_done(&text);
	return ok ? arena_printf(replay->arena, "%s/%s", folder_path(replay->dir), name) : NULL;
}

/* A source as it was at the moment: its last document, or why there is none. */
static struct source replay_make_source(struct replay *replay, size_t index)
{
	const struct replay_state_source *from = &replay->replay_state->sources[index];
	struct source source = from->source;
	struct error err;
	if (replay_state_is_off(from)) {
		source.kind = SOURCE_OFF;
		source.off_reason = from->silence->reason;
		return source;
	}
	if (from->document == REPLAY_STATE_NONE)
		return source;
	const char *name = arena_printf(replay->arena, "source-%zu", index);
	source.made_ms = replay_state_confirmed_ms(replay->replay_state, from);
	source.target = replay_write_document(replay, from->document, source.made_ms, name, &err);
	source.spec = replay->saved->documents[from->document].source;
	source.silent = replay_state_why_silent(replay->replay_state, from);
	if (source.target == NULL) {
		source.kind = SOURCE_OFF;
		source.off_reason = arena_strdup(replay->arena, err.text);
	} else if (source.kind == SOURCE_FILE && from->cib != REPLAY_STATE_NONE) {
		source.cib = replay_write_document(replay, from->cib, replay->at_ms, "cib", &err);
		if (source.cib == NULL)
			source.no_cib = arena_strdup(replay->arena, err.text);
	}
	return source;
}

/* Writes the last part of the logs up to that moment: as much as is read of live logs. */
static const char *replay_write_logs(struct replay *replay)
{
	struct bytes text = { 0 };
	struct error err;
	if (replay->logs == NULL)
		return NULL;
	replay_logs_append(replay->logs, replay->at_ms, LOGS_SIZE, &text);
	bool ok = folder_write(replay->dir, "logs", text_or(text.data, ""), text.len, &err);
	bytes_done(&text);
	return ok ? arena_printf(replay->arena, "%s/logs", folder_path(replay->dir)) : NULL;
}

static const char *replay_write_mounts(struct replay *replay)
{
	struct error err;
	const size_t document = replay->replay_state->mounts.document;
	if (document == REPLAY_STATE_NONE)
		return NULL;
	return replay_write_document(replay, document, replay->at_ms, "mounts", &err);
}

/* The recorded documents replace the hosts and the probes. */
static void replay_make_network(struct replay *replay)
{
	struct source *files =
		arena_array(replay->arena, replay->replay_state->network.count, sizeof(*files));
	struct error err;
	size_t count = 0;
	VEC_FOREACH (const struct replay_state_source, from, &replay->replay_state->network) {
		if (from->document == REPLAY_STATE_NONE)
			continue;
		files[count] = from->source;
		files[count].made_ms = replay->at_ms;
		files[count].target = replay_write_document(
			replay, from->document, replay->at_ms,
			arena_printf(replay->arena, "network-%zu", count), &err);
		count += files[count].target != NULL;
	}
	replay->cluster.network = files;
	replay->cluster.network_count = count;
	replay->cluster.probe_count = 0;
	replay->cluster.need_count = 0;
}

static void replay_make_cluster(struct replay *replay)
{
	/* If this fails, so does each write, which gives the reason. */
	private_folder_renew(&replay->dir, NULL);
	replay_state_go_to(replay->replay_state, replay->at_ms);
	arena_free(replay->last_arena);
	replay->last_arena = replay->arena;
	replay->arena = arena_new();
	size_t haproxies = replay->replay_state->source_count - 2;
	struct source *haproxy = arena_array(replay->arena, haproxies + 1, sizeof(*haproxy));
	for (size_t i = 0; i < haproxies; i++)
		haproxy[i] = replay_make_source(replay, i + 2);
	if (haproxies == 0)
		haproxy[haproxies++] = (struct source){
			.kind = SOURCE_OFF,
			.section = SECTION_HAPROXY,
			.name = "haproxy",
			.spec = "off",
			.off_reason = REPLAY_STATE_NO_DATA,
		};
	replay->cluster = *replay->like;
	replay->cluster.pacemaker = replay_make_source(replay, 0);
	replay->cluster.pacemaker.log = replay_write_logs(replay);
	replay->cluster.corosync = replay_make_source(replay, 1);
	replay->cluster.haproxy = haproxy;
	replay->cluster.haproxy_count = haproxies;
	replay->cluster.mounts = replay_write_mounts(replay);
	replay->cluster.hosts = NULL;
	replay->cluster.host_count = 0;
	replay->cluster.read_only = true;
	replay_make_network(replay);
	clock_stand(replay->at_ms);
}

/* Scans the saved history in slices between keys. */
static void replay_scan_more(void *user, int64_t budget_us)
{
	struct replay *replay = user;
	size_t before;
	size_t now;
	scan_moments(replay->scan, &before);
	bool more = scan_step(replay->scan, budget_us);
	scan_moments(replay->scan, &now);
	if (!more) {
		work_end(replay->work);
		replay->work = NULL;
	}
	if (now != before || !more)
		replay->news(replay->news_user);
}

static void replay_add_events(void *user, const struct event_list *past,
			      UNUSED const struct vec *settings, const struct event_cover *cover)
{
	struct replay *replay = user;
	for (size_t i = 0; i < past->count; i++)
		*event_list_add(&replay->listed, EVENT_CLUSTER, SEVERITY_INFO, "", "%s", "") =
			past->items[i];
	replay->cover = *cover;
	events_free(replay->events);
	replay->events = NULL;
	replay->news(replay->news_user);
}

static bool replay_start(void *user, struct io *io, void (*news)(void *news_user), void *news_user,
			 struct error *err)
{
	struct replay *replay = user;
	replay->dir = folder_new(err);
	if (replay->dir == NULL)
		return false;
	replay->news = news;
	replay->news_user = news_user;
	query_start_alone(&replay->scheduler, io);
	if (replay->path != NULL && replay->world.from_ms != CLOCK_UNKNOWN)
		replay->earlier = earlier_events_new(
			&replay->scheduler, QUERY_EVENTS_OF_DAYS, NULL, replay->like, replay->path,
			NULL, CLOCK_RFC3339(replay->world.from_ms), replay_add_events, replay);
	replay_make_cluster(replay);
	replay->work = work_begin(io, replay_scan_more, replay);
	return true;
}

static const struct cluster_settings *replay_cluster(void *user)
{
	const struct replay *replay = user;
	return &replay->cluster;
}

static void replay_stop(void *user)
{
	struct replay *replay = user;
	earlier_events_free(replay->earlier);
	replay->earlier = NULL;
	work_end(replay->work);
	replay->work = NULL;
	folder_free(replay->dir);
	replay->dir = NULL;
	clock_stand(CLOCK_UNKNOWN);
}

/* The change before or after this moment. Where the saved history was not scanned yet, each
 * document counts as one. CLOCK_UNKNOWN: there is none. */
static int64_t replay_next_change(const struct replay *replay, bool before)
{
	size_t count;
	const struct world_moment *moments = scan_moments(replay->scan, &count);
	int64_t found_ms = CLOCK_UNKNOWN;
	for (size_t i = 0; i < count; i++) {
		if (!moments[i].changed)
			continue;
		if (before && moments[i].at_ms < replay->at_ms)
			found_ms = moments[i].at_ms;
		if (!before && moments[i].at_ms > replay->at_ms)
			return moments[i].at_ms;
	}
	if (replay->work == NULL)
		return found_ms;
	int64_t seen_ms = count == 0 ? CLOCK_UNKNOWN : moments[count - 1].at_ms;
	for (size_t i = 0; i < replay->saved->document_count; i++) {
		const struct saved_document *document = &replay->saved->documents[i];
		if (document->at_ms <= seen_ms || !saved_history_is_state(document))
			continue;
		if (!before && document->at_ms > replay->at_ms)
			return document->at_ms;
		if (before && document->at_ms < replay->at_ms)
			found_ms = document->at_ms;
	}
	return found_ms;
}

/* Finds when something becomes critical before or after the shown moment. False with `err` if nothing does, or that was not scanned yet. */
static bool replay_find_critical(const struct replay *replay, bool before, int64_t *at_ms,
				 struct error *err)
{
	size_t count;
	const struct world_moment *moments = scan_moments(replay->scan, &count);
	*at_ms = CLOCK_UNKNOWN;
	for (size_t i = 0; i < count; i++) {
		if (!world_turns_critical(moments, i))
			continue;
		if (before && moments[i].at_ms < replay->at_ms)
			*at_ms = moments[i].at_ms;
		if (!before && moments[i].at_ms > replay->at_ms && *at_ms == CLOCK_UNKNOWN)
			*at_ms = moments[i].at_ms;
	}
	bool seen =
		replay->work == NULL || (count > 0 && moments[count - 1].at_ms >= replay->at_ms);
	if ((before && !seen) || (*at_ms == CLOCK_UNKNOWN && replay->work != NULL))
		return error_set(err, "still scanning the history; try again shortly");
	return *at_ms != CLOCK_UNKNOWN || error_set(err, "nothing became critical %s this moment",
						    before ? "before" : "after");
}

/* A time that was typed means all of its second. */
static int64_t replay_end_of_second(const struct replay *replay, int64_t at_ms)
{
	int64_t end_ms = at_ms % 1000 == 0 ? at_ms + 999 : at_ms;
	return at_ms <= replay->world.to_ms && end_ms > replay->world.to_ms ? replay->world.to_ms
									    : end_ms;
}

static bool replay_go(void *user, enum past_seek seek, int64_t ms, struct error *err)
{
	struct replay *replay = user;
	int64_t to_ms = ms;
	bool red = seek == PAST_RED_BEFORE || seek == PAST_RED_AFTER;
	if (red && !replay_find_critical(replay, seek == PAST_RED_BEFORE, &to_ms, err))
		return false;
	if (seek == PAST_TO && ms == CLOCK_UNKNOWN)
		to_ms = replay->world.to_ms;
	else if (seek == PAST_TO)
		to_ms = replay_end_of_second(replay, ms);
	else if (seek == PAST_BY)
		to_ms = replay->at_ms + ms;
	else if (!red)
		to_ms = replay_next_change(replay, seek == PAST_BEFORE);
	if (to_ms == CLOCK_UNKNOWN)
		return error_set(err, "there is no change %s this moment",
				 seek == PAST_BEFORE ? "before" : "after");
	if (to_ms < replay->world.from_ms)
		return error_set(err, "the data begins at %s%s",
				 CLOCK_LOCAL(replay->world.from_ms, CLOCK_STAMP),
				 replay->world.has_live
					 ? "; try an earlier time from the live console"
					 : "");
	if (to_ms > replay->world.to_ms && replay->at_ms >= replay->world.to_ms)
		return error_set(err, "the data ends at %s",
				 CLOCK_LOCAL(replay->world.to_ms, CLOCK_STAMP));
	replay->at_ms = MIN(to_ms, replay->world.to_ms);
	events_free(replay->events);
	replay->events = NULL;
	replay_make_cluster(replay);
	return true;
}

struct loss_search {
	struct history *history;
	int64_t at_ms;
};

static void replay_note_loss(void *user, UNUSED const char *haproxy,
			     const struct failed_requests *burst)
{
	const struct loss_search *search = user;
	const struct served_loss loss = { .lost = burst->failed,
					  .all = burst->requests,
					  .span_ms = burst->to_ms - burst->from_ms,
					  .is_total = burst->failed * 10 >= burst->requests * 9 };
	if (burst->from_ms <= search->at_ms && search->at_ms <= burst->to_ms)
		VEC_ADD(&search->history->losses, struct history_loss, xstrdup(burst->proxy),
			burst->code, loss);
}

/* Recorded states have no counters, so the trends come from the recorded counts. */
static void replay_add_trends(const struct replay *replay, struct history *history)
{
	const struct numbers_source counters = past_trends_source(replay->saved);
	const struct trend empty = trend_make(replay->at_ms, TREND_SPAN_MS, TREND_BUCKETS);
	struct arena *arena = arena_new();
	const struct day_trends all = past_trends_read(&counters, &empty, replay->at_ms, arena);
	for (size_t i = 0; i < all.count; i++)
		request_meters_get(history, HAP_BACKEND, all.items[i].service)->log =
			(struct trend_log){ .trend = all.items[i].trend, .read_ms = replay->at_ms };
	arena_free(arena);
}

/* The severity of the worst incident in a diagnosis that had a service down at a moment. */
static enum severity replay_rate_outages(const struct bytes *diagnosis, int64_t at_ms)
{
	struct live_incidents *all = stored_read(diagnosis);
	enum severity worst = SEVERITY_OK;
	for (size_t i = 0; all != NULL && i < all->open_count; i++) {
		const struct live_incident *it = &all->items[i];
		for (size_t k = 0; k < it->cost_count; k++) {
			const struct service_cost *cost = &it->costs[k];
			if (cost->down_from_ms > 0 && cost->down_from_ms <= at_ms &&
			    at_ms < cost->down_to_ms)
				worst = severity_worse(worst, it->severity);
		}
	}
	live_incidents_unref(all);
	return worst;
}

/* An outage is older than its alarm, so its first seconds get the diagnosis that detected it.
 * `verdict` is that of the diagnosis in `known`. */
static void replay_apply_hindsight(const struct replay *replay, struct history *known,
				   enum severity verdict)
{
	const struct saved_history *saved = replay->saved;
	struct error ignored;
	for (size_t i = replay->replay_state->next;
	     verdict != SEVERITY_CRITICAL && i < saved->document_count &&
	     saved->documents[i].at_ms <= replay->at_ms + DETECTED_MS;
	     i++) {
		const struct saved_document *document = &saved->documents[i];
		struct bytes later = { 0 };
		if (document->form != SAVED_DIAGNOSIS)
			continue;
		const enum severity found =
			saved_history_read(saved, i, &later, &ignored)
				? replay_rate_outages(&later, replay->at_ms - document->moved_ms)
				: SEVERITY_OK;
		if (severity_worse(verdict, found) == verdict) {
			bytes_done(&later);
			continue;
		}
		verdict = found;
		bytes_done(&known->diagnosis);
		known->diagnosis = later;
		known->diagnosis_shift_ms = document->moved_ms;
	}
}

/* Makes the history that a running console would have had by this moment: some problems depend on how long something lasts. */
static struct history *replay_history(void *user)
{
	struct replay *replay = user;
	struct scan *scan =
		scan_new(replay->saved, replay->like, replay->at_ms - BEFORE_MS, replay->at_ms + 1);
	if (scan_step(scan, BEFORE_BUDGET_US)) {
		scan_skip_to(scan, replay->at_ms - SCAN_SETTLE_MS);
		const int64_t end_us = clock_cpu_us() + LAST_BUDGET_US;
		while (scan_step(scan, BEFORE_BUDGET_US) && clock_cpu_us() < end_us)
			;
	}
	struct history *known = scan_take_history(scan);
	scan_free(scan);
	replay_add_trends(replay, known);
	enum severity verdict;
	if (replay_state_read_diagnosis(replay->replay_state, &known->diagnosis, &verdict)) {
		known->diagnosis_shift_ms =
			replay->saved->documents[replay->replay_state->diagnosis].moved_ms;
		replay_apply_hindsight(replay, known, verdict);
		return known;
	}
	struct loss_search search = { known, replay->at_ms };
	const struct numbers_taker taker = { .failed = replay_note_loss, .user = &search };
	saved_history_read_numbers(replay->saved, replay->at_ms, replay->at_ms + RECORDED_MS,
				   &taker);
	return known;
}

/* "not recorded from … to …" if the moment is in such a gap; else NULL. */
static const char *replay_gap_text(struct replay *replay)
{
	for (size_t i = 0; i < replay->saved->silence_count; i++) {
		const struct saved_silence *gap = &replay->saved->silences[i];
		if (gap->source != NULL || gap->to_ms == INT64_MAX ||
		    replay->at_ms <= gap->from_ms || replay->at_ms >= gap->to_ms)
			continue;
		const bool is_short = gap->to_ms - gap->from_ms < 2 * CLOCK_MINUTE_MS;
		const enum clock_form form = is_short ? CLOCK_TIME : CLOCK_DAY_MINUTES;
		snprintf(replay->gap, sizeof(replay->gap), "no recording from %s to %s",
			 CLOCK_LOCAL(gap->from_ms, form), CLOCK_LOCAL(gap->to_ms, form));
		return replay->gap;
	}
	return NULL;
}

/* The events up to this moment: those of `holter events`, else the changes from state to state. */
static struct events *replay_events(const struct replay *replay)
{
	if (replay->listed.count == 0)
		return events_until(scan_events(replay->scan), replay->at_ms);
	struct events *events = events_new();
	struct event_list until = { 0 };
	for (size_t i = 0; i < replay->listed.count; i++) {
		if (replay->listed.items[i].wall_ms <= replay->at_ms)
			*event_list_add(&until, EVENT_CLUSTER, SEVERITY_INFO, "", "%s", "") =
				replay->listed.items[i];
	}
	events_add_past(events, &until, &replay->cover);
	event_list_done(&until);
	return events;
}

static const struct world_past *replay_world(void *user, const struct events **events)
{
	struct replay *replay = user;
	struct world_past *past = &replay->world;
	past->moments = scan_moments(replay->scan, &past->moment_count);
	past->searching = replay->work != NULL;
	past->gap = replay_gap_text(replay);
	if (replay->events == NULL || replay->events_seen != past->moment_count) {
		events_free(replay->events);
		replay->events = replay_events(replay);
		replay->events_seen = past->moment_count;
	}
	*events = replay->events;
	return past;
}

static const char *replay_recording(void *user)
{
	const struct replay *replay = user;
	return replay->saved->watched ? replay->path : NULL;
}

struct replay *replay_new(const struct saved_history *saved, const struct cluster_settings *like,
			  bool has_live)
{
	static const struct simulation_past calls = { .go = replay_go,
						      .history = replay_history,
						      .world = replay_world,
						      .recording = replay_recording };
	struct replay *replay = xcalloc(1, sizeof(*replay));
	*replay = (struct replay){
		.saved = saved,
		.like = like,
		.simulation = { .start = replay_start,
				.cluster = replay_cluster,
				.stop = replay_stop,
				.past = &calls,
				.user = replay },
		.replay_state = replay_state_new(saved, like->zone),
		.scan = scan_new(saved, like, INT64_MIN, INT64_MAX),
	};
	replay->logs = replay_logs_new(saved, like->zone, &replay->notes);
	/* The last state holds for a while if a log continues. */
	int64_t logged_ms =
		replay->logs == NULL ? CLOCK_UNKNOWN : replay_logs_last_ms(replay->logs);
	bool goes_on = saved->until_ms != CLOCK_UNKNOWN && logged_ms > saved->until_ms &&
		       logged_ms <= saved->until_ms + SAVED_STATE_HOLDS_MS;
	replay->at_ms = goes_on ? logged_ms : saved->until_ms;
	replay->world = (struct world_past){ .from_ms = saved->from_ms,
					     .to_ms = replay->at_ms,
					     .has_live = has_live };
	return replay;
}

void replay_set_events_path(struct replay *replay, const char *path)
{
	replay->path = path;
}

const struct vec *replay_notes(const struct replay *replay)
{
	return &replay->notes;
}

int64_t replay_from_ms(const struct replay *replay)
{
	return replay->world.from_ms;
}

int64_t replay_to_ms(const struct replay *replay)
{
	return replay->world.to_ms;
}

void replay_begin_at(struct replay *replay, int64_t at_ms)
{
	replay->at_ms = replay_end_of_second(replay, at_ms);
}

void replay_free(struct replay *replay)
{
	if (replay == NULL)
		return;
	scan_free(replay->scan);
	replay_state_free(replay->replay_state);
	replay_logs_free(replay->logs);
	vec_done(&replay->notes);
	events_free(replay->events);
	event_list_done(&replay->listed);
	arena_free(replay->arena);
	arena_free(replay->last_arena);
	free(replay);
}

const struct simulation *replay_simulation(const struct replay *replay)
{
	return &replay->simulation;
}
