/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Reads the action notes from pacemaker-attrd, and publishes them as a network document, so that
 * recordings and followers have them too.
 *
 * Nothing reports a change of a private attribute. But a note precedes its action's first step, so
 * it is enough to look whenever the cluster changes, and then until the action has ended. */

#include "engine/list.h"

#include <stdlib.h>
#include <string.h>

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
#include "model/network/facts.h"

#define ANSWER_MAX ((size_t)1 << 20)

/* While an action is running, or the cluster keeps changing. */
#define BUSY_INTERVAL_MS 1000

struct note_watch {
	struct note_watch_options options;
	struct query query;
	struct arena *arena; /* of one run */
	int64_t started_ms; /* monotonic */
	struct request request;
	struct bytes begun; /* attrd_updater's output for each attribute */
	struct bytes ended;
	char *text; /* of `section` */
	struct section *section; /* NULL until the first answer */
};

static const struct source *note_watch_source(const struct note_watch *watch)
{
	return watch->options.find_pacemaker(watch->options.user);
}

/* A field of `name="holter-action" host="node1" value="1/..."`, or "". */
static struct slice note_watch_field(struct slice line, const char *key)
{
	return slice_before(slice_after(line, key), "\"");
}

static const char *note_watch_value(const struct bytes *answer, const char *node,
				    struct arena *arena)
{
	for (struct slice rest = slice_of_bytes(answer), line; lines_next(&rest, &line);) {
		const struct slice value = note_watch_field(line, " value=\"");
		if (value.len > 0 && slice_is(note_watch_field(line, " host=\""), node))
			return arena_strndup(arena, value.s, value.len);
	}
	return NULL;
}

static int note_watch_by_node(const void *a, const void *b)
{
	return strcmp(((const struct network_note *)a)->node,
		      ((const struct network_note *)b)->node);
}

static void note_watch_set_document(struct note_watch *watch, const struct vec *notes)
{
	static const struct source source = { .kind = SOURCE_LOCAL,
					      .section = SECTION_NETWORK,
					      .name = ACTION_NOTE_DOCUMENT };
	const struct document_hook *tap = &watch->query.scheduler->polling.tap;
	const struct network_facts facts = { .notes = notes->items, .note_count = notes->count };
	struct bytes text = { 0 };
	struct error err;
	facts_write(&facts, &text);
	if (same_text(text.data, watch->text)) {
		bytes_done(&text);
		return;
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
}

static void note_watch_take_answers(struct note_watch *watch)
{
	struct arena *arena = watch->arena;
	struct vec notes = { 0 };
	bool is_any_running = false;
	for (struct slice rest = slice_of_bytes(&watch->begun), line; lines_next(&rest, &line);) {
		const struct slice host = note_watch_field(line, " host=\"");
		if (host.len == 0)
			continue;
		const char *node = arena_strndup(arena, host.s, host.len);
		struct network_note kept = { .node = node,
					     .begun = note_watch_value(&watch->begun, node, arena),
					     .ended =
						     note_watch_value(&watch->ended, node, arena) };
		struct action_note note;
		if (!action_note_parse_begin(text_or(kept.begun, ""), arena, &note))
			continue;
		action_note_parse_end(text_or(kept.ended, ""), arena, &note);
		is_any_running |= action_note_is_running(&note, clock_wall_ms());
		kept.is_abandoned = note.outcome == NOTE_OPEN && process_tag_is_dead(note.owner);
		VEC_PUSH(&notes, struct network_note, kept);
	}
	vec_sort(&notes, sizeof(struct network_note), note_watch_by_node);
	note_watch_set_document(watch, &notes);
	vec_done(&notes);
	query_end(&watch->query, NULL, false);
	if (is_any_running && !watch->query.scheduler->polling.once)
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
	watch->request = (struct request){ .host = source->host,
					   .gate = source->gate,
					   .max_bytes = ANSWER_MAX,
					   .answer = answer };
	ask_read(source, arena_copy(watch->arena, argv, ARRAY_SIZE(argv), sizeof(*argv)),
		 watch->arena, &watch->request);
	query_send(&watch->query, &watch->request, callbacks);
}

static void note_watch_on_ended(void *user, const struct outcome *outcome)
{
	if (note_watch_check(user, outcome))
		note_watch_take_answers(user);
}

static void note_watch_on_begun(void *user, const struct outcome *outcome)
{
	static const struct io_callbacks callbacks = { .done = note_watch_on_ended };
	struct note_watch *watch = user;
	if (!note_watch_check(watch, outcome))
		return;
	if (watch->begun.len == 0)
		note_watch_take_answers(watch);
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
	bytes_reset(&watch->begun);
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

static void note_watch_look(void *user, const struct cluster *cluster)
{
	if (cluster != NULL)
		note_watch_follow(user, cluster->snapshot);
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
	arena_free(watch->arena);
	free(watch);
}

const struct follow_up_kind note_watch_follow_up = {
	.publish = note_watch_publish,
	.follow = note_watch_follow,
	.joined = note_watch_look,
	.tick = note_watch_look,
	.free = note_watch_free,
};
