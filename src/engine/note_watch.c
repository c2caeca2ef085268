/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the action notes and the shared state from pacemaker-attrd, and publishes them as a network
 * document, so that recordings and followers have them too.
 *
 * Nothing reports a change of a private attribute. But a note precedes its action's first step, so
 * it is enough to look whenever the cluster changes, and then until the action has ended. An
 * acknowledgment changes nothing else, so the shared state is polled, most often in a new incident. */

#include "engine/list.h"

#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/io/callbacks.h"
#include "base/io/process_tag.h"
#include "base/lines.h"
#include "base/mem.h"
#include "base/same.h"
#include "base/text.h"
#include "base/vec.h"
#include "collectors/ask.h"
#include "collectors/collector.h"
#include "diagnosis/changes/events.h"
#include "engine/ask_daemon.h"
#include "engine/joiner.h"
#include "model/action_note.h"
#include "model/cluster.h"
#include "model/live_incident.h"
#include "model/network/facts.h"
#include "model/note_field.h"
#include "model/shared_state.h"

#define ANSWER_MAX ((size_t)1 << 20)

/* While an action is running, or the cluster keeps changing. */
#define BUSY_INTERVAL_MS 1000

/* For an action that changes nothing that holter can see. */
#define IDLE_INTERVAL_MS (2 * CLOCK_MINUTE_MS)

/* The shared state's interval is this part of the newest incident's age, but at least that long. */
#define AGE_SHARE       30
#define SHARED_LEAST_MS 3000

struct note_watch {
	struct note_watch_options options;
	struct query query;
	struct arena *arena; /* of one run */
	int64_t started_ms; /* monotonic */
	struct request request;
	struct bytes begun; /* attrd_updater's output for each attribute */
	struct bytes ended;
	struct bytes shared;
	int64_t notes_due_ms; /* monotonic; until then, `begun` and `ended` will do for a routine run */
	int64_t shared_ms; /* monotonic: when `shared_state` was read; 0: it is outdated */
	int64_t interval_ms; /* of the shared state */
	char *shared_state; /* or NULL */
	bool is_any_running;
	char *text; /* of `section` */
	struct section *section; /* NULL until the first answer */
};

static const struct source *note_watch_source(const struct note_watch *watch)
{
	return watch->options.find_pacemaker(watch->options.user);
}

static int note_watch_by_node(const void *a, const void *b)
{
	return strcmp(((const struct network_note *)a)->node,
		      ((const struct network_note *)b)->node);
}

/* Returns whether it has changed. */
static bool note_watch_set_document(struct note_watch *watch, const struct vec *notes)
{
	static const struct source source = { .kind = SOURCE_LOCAL,
					      .section = SECTION_NETWORK,
					      .name = ACTION_NOTE_DOCUMENT };
	const struct document_hook *tap = &watch->query.scheduler->polling.tap;
	const struct network_facts facts = { .notes = notes->items,
					     .note_count = notes->count,
					     .shared_state = watch->shared_state };
	struct bytes text = { 0 };
	struct error err;
	facts_write(&facts, &text);
	if (same_text(text.data, watch->text)) {
		bytes_done(&text);
		return false;
	}
	free(watch->text);
	watch->text = text.data;
	section_unref(watch->section);
	watch->section = collector_parse(collector_for(SECTION_NETWORK), &source, text.data,
					 text.len, NULL, &err);
	if (tap->document != NULL)
		tap->document(tap->user, tap->cluster, &source, watch->section, text.data,
			      text.len);
	query_publish(watch->query.scheduler);
	return true;
}

/* Returns whether anything has changed. */
static bool note_watch_take_answers(struct note_watch *watch)
{
	struct arena *arena = watch->arena;
	struct vec notes = { 0 };
	watch->is_any_running = false;
	for (struct slice rest = slice_of_bytes(&watch->begun), line; lines_next(&rest, &line);) {
		const struct slice host = note_field_host(line);
		if (host.len == 0)
			continue;
		const char *node = arena_strndup(arena, host.s, host.len);
		struct network_note kept = {
			.node = node,
			.begun = note_field_find_value(&watch->begun, node, arena),
			.ended = note_field_find_value(&watch->ended, node, arena)
		};
		struct action_note note;
		if (!action_note_parse_begin(text_or(kept.begun, ""), arena, &note))
			continue;
		action_note_parse_end(text_or(kept.ended, ""), arena, &note);
		watch->is_any_running |= action_note_is_running(&note, clock_wall_ms());
		kept.is_abandoned = note.outcome == NOTE_OPEN && process_tag_is_dead(note.owner);
		VEC_PUSH(&notes, struct network_note, kept);
	}
	vec_sort(&notes, sizeof(struct network_note), note_watch_by_node);
	const bool has_changed = note_watch_set_document(watch, &notes);
	vec_done(&notes);
	return has_changed;
}

static void note_watch_end(struct note_watch *watch)
{
	query_end(&watch->query, NULL, false);
	if (watch->is_any_running && !watch->query.scheduler->polling.once)
		query_repeat(&watch->query, BUSY_INTERVAL_MS);
}

/* Ends the run if attrd_updater has failed. */
static bool note_watch_check(struct note_watch *watch, const struct outcome *outcome)
{
	struct error err;
	if (collector_outcome_check(outcome, 0, &err) ||
	    strstr(outcome->stderr_text, ASK_NEVER_SET) != NULL)
		return true;
	if (ask_was_refused("attrd_updater", &watch->request, outcome))
		query_hold(watch->query.scheduler, QUERY_NOTES, clock_mono_ms() + ASK_REFUSED_MS);
	query_end(&watch->query, err.text, outcome->transport == TRANSPORT_TIMEOUT);
	return false;
}

static void note_watch_send(struct note_watch *watch, const char *name_option, struct bytes *answer,
			    const struct io_callbacks *callbacks)
{
	const struct source *source = note_watch_source(watch);
	const char *const argv[] = { "attrd_updater", "--query", "--all", name_option, NULL };
	bytes_reset(answer);
	watch->request = (struct request){ .host = source->host,
					   .gate = source->gate,
					   .max_bytes = ANSWER_MAX,
					   .answer = answer };
	ask_read(source, arena_copy(watch->arena, argv, ARRAY_SIZE(argv), sizeof(*argv)),
		 watch->arena, &watch->request);
	query_send(&watch->query, &watch->request, callbacks);
}

static void note_watch_on_shared(void *user, const struct outcome *outcome)
{
	struct note_watch *watch = user;
	if (!note_watch_check(watch, outcome))
		return;
	free(watch->shared_state);
	watch->shared_state = xstrdup(shared_state_find_newest(&watch->shared, watch->arena));
	note_watch_take_answers(watch);
	note_watch_end(watch);
}

static void note_watch_read_shared(struct note_watch *watch)
{
	static const struct io_callbacks callbacks = { .done = note_watch_on_shared };
	watch->shared_ms = clock_mono_ms();
	note_watch_send(watch, "--name=" SHARED_STATE_ATTRIBUTE, &watch->shared, &callbacks);
}

/* An action changes the shared state when it has ended. */
static void note_watch_take_notes(struct note_watch *watch)
{
	const bool has_ended = note_watch_take_answers(watch) && !watch->is_any_running;
	watch->notes_due_ms = watch->started_ms + IDLE_INTERVAL_MS;
	if (has_ended || watch->query.is_routine || watch->shared_ms == 0 ||
	    clock_mono_ms() - watch->shared_ms >= watch->interval_ms)
		note_watch_read_shared(watch);
	else
		note_watch_end(watch);
}

static void note_watch_on_ended(void *user, const struct outcome *outcome)
{
	if (note_watch_check(user, outcome))
		note_watch_take_notes(user);
}

static void note_watch_on_begun(void *user, const struct outcome *outcome)
{
	static const struct io_callbacks callbacks = { .done = note_watch_on_ended };
	struct note_watch *watch = user;
	if (!note_watch_check(watch, outcome))
		return;
	if (watch->begun.len == 0)
		note_watch_take_notes(watch);
	else
		note_watch_send(watch, "--name=" ACTION_NOTE_ENDED, &watch->ended, &callbacks);
}

static void note_watch_start(void *owner)
{
	static const struct io_callbacks callbacks = { .done = note_watch_on_begun };
	struct note_watch *watch = owner;
	arena_free(watch->arena);
	watch->arena = arena_new();
	watch->started_ms = clock_mono_ms();
	if (watch->query.is_routine && watch->started_ms < watch->notes_due_ms) {
		note_watch_read_shared(watch);
		return;
	}
	watch->notes_due_ms = 0;
	bytes_reset(&watch->ended);
	note_watch_send(watch, "--name=" ACTION_NOTE_BEGUN, &watch->begun, &callbacks);
}

struct note_watch *note_watch_new(const struct note_watch_options *options,
				  struct query_scheduler *scheduler)
{
	static const struct query_ops ops = { .start = note_watch_start };
	struct note_watch *watch = xcalloc(1, sizeof(*watch));
	watch->options = *options;
	query_add(scheduler, &watch->query,
		  scheduler->polling.once ? QUERY_NOTES_ROUND : QUERY_NOTES, &ops, watch);
	return watch;
}

/* Each step of an action shows as an event, or as another version of the CIB. */
static void note_watch_follow(void *user, const struct snapshot *snapshot)
{
	struct note_watch *watch = user;
	const struct source *source = note_watch_source(watch);
	const struct events *events = joiner_events(watch->options.joiner);
	/* Unlike the scheduler's spacing, this does not delay the refresh before an action. */
	if (clock_mono_ms() - watch->started_ms < BUSY_INTERVAL_MS && watch->arena != NULL)
		return;
	uint64_t key = hash_mix(1, events == NULL ? 0 : events->last_number);
	if (snapshot->cib != NULL)
		key = hash_mix(key, (uint64_t)snapshot->cib->version[1]);
	const bool is_readable = source != NULL && source_has_daemons(source) &&
				 ask_may_read(source, "attrd_updater") &&
				 snapshot_is_current(snapshot, SECTION_PACEMAKER);
	query_want(&watch->query, is_readable ? key | 1 : 0);
}

/* When nothing is happening, this makes two queries a minute, or one if there are no notes. */
static int64_t note_watch_interval_ms(const struct note_watch *watch)
{
	const struct live_incidents *all =
		live_incident_list(joiner_problems(watch->options.joiner));
	const int64_t now_ms = clock_wall_ms();
	int64_t interval_ms = watch->begun.len == 0 ? IDLE_INTERVAL_MS : IDLE_INTERVAL_MS / 2;
	for (size_t i = 0; i < all->open_count; i++) {
		const struct live_incident *it = &all->items[i];
		/* A risk that is found a moment after the start is no news either. */
		const bool is_old = it->is_from_start || it->location.depth <= DEPTH_MARGIN;
		if (it->phase != LIVE_STANDING || !is_old)
			interval_ms = MIN(interval_ms, (now_ms - it->rose_ms) / AGE_SHARE);
	}
	return MAX(interval_ms, SHARED_LEAST_MS);
}

static void note_watch_look(void *user, const struct cluster *cluster)
{
	struct note_watch *watch = user;
	if (cluster == NULL)
		return;
	watch->interval_ms = note_watch_interval_ms(watch);
	if (!watch->query.scheduler->polling.once)
		query_set_interval(&watch->query, watch->interval_ms);
	note_watch_follow(watch, cluster->snapshot);
}

static void note_watch_refresh(void *user)
{
	struct note_watch *watch = user;
	watch->shared_ms = watch->notes_due_ms = 0;
}

static void note_watch_publish(void *user, struct snapshot *snapshot)
{
	const struct note_watch *watch = user;
	if (watch->section != NULL)
		snapshot_add_network(snapshot, ACTION_NOTE_DOCUMENT, NULL, watch->section);
}

static void note_watch_free(void *user)
{
	struct note_watch *watch = user;
	section_unref(watch->section);
	free(watch->text);
	bytes_done(&watch->begun);
	bytes_done(&watch->ended);
	bytes_done(&watch->shared);
	free(watch->shared_state);
	arena_free(watch->arena);
	free(watch);
}

const struct follow_up_kind note_watch_follow_up = {
	.publish = note_watch_publish,
	.follow = note_watch_follow,
	.joined = note_watch_look,
	.tick = note_watch_look,
	.refresh = note_watch_refresh,
	.free = note_watch_free,
};
