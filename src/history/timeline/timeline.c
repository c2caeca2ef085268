/* SPDX-License-Identifier: GPL-2.0-or-later */
/* Copyright The holter authors */

/* Builds a cluster's timeline: reads all saved documents and logs, then merges their events. */

#include "history/timeline/timeline.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#include "base/arena.h"
#include "base/by_time.h"
#include "base/bytes.h"
#include "base/clock.h"
#include "base/hash.h"
#include "base/mem.h"
#include "base/name_list.h"
#include "base/same.h"
#include "base/text.h"
#include "diagnosis/wording/configured.h"
#include "history/archives/saved_history.h"
#include "history/timeline/audit_read.h"
#include "history/timeline/cib_read.h"
#include "history/timeline/log_clock.h"
#include "history/timeline/log_line.h"
#include "history/timeline/own_actions.h"
#include "history/timeline/reported.h"
#include "history/timeline/sorted.h"
#include "history/timeline/state_read.h"
#include "history/timeline/steps.h"
#include "model/action_note.h"
#include "model/action_phrase.h"
#include "model/source_title.h"

/* A recorder reads each source at least this often (interval_ms of the collectors). */
#define LOOKS_MS 5000

/* The order in which documents are read: node names and time zones are needed first. */
enum turn {
	TURN_NONE = 0, /* it is not read */
	TURN_NODELIST,
	TURN_CIB,
	TURN_FENCING,
	TURN_STATE,
	TURN_JOURNAL, /* mostly names its time zone */
	TURN_LOG,
	TURN_ACTIONS,
	TURN_NOTES,
	TURN_EDITS,
	TURN_COUNT,
};

struct zone_of_node {
	const char *node; /* or NULL */
	struct time_zones offsets;
};

struct timeline_maker {
	const struct saved_history *saved;
	struct timeline_span span;
	const struct state_watcher *watcher; /* or NULL */
	const struct zone *zone; /* in which states are parsed, or NULL */
	struct reported reported;
	struct cib_reader *cibs;
	struct state_reader *states;
	struct silences *silences;
	uint32_t *order; /* indexes of documents */
	size_t count;
	size_t next; /* index of `order` */
	size_t configuration; /* the last document of a configuration, plus 1; 0: none yet */
	int64_t newest_ms; /* of the documents that contain their own time */
	struct recorded_notes action_notes;
	struct vec zones; /* struct zone_of_node */
	struct vec notes; /* const char * */
};

/* The time line with the memory that it refers to. */
struct made {
	struct timeline timeline; /* first */
	struct reported reported;
	struct vec events;
	struct vec notes;
	struct vec corrections; /* const char * */
};

static enum turn timeline_turn(const struct saved_document *document)
{
	static const enum turn turns[SAVED_FORM_COUNT] = {
		[SAVED_COROSYNC_CONF] = TURN_NODELIST,
		[SAVED_CIB] = TURN_CIB,
		[SAVED_FENCING] = TURN_FENCING,
		[SAVED_STATUS] = TURN_STATE,
		[SAVED_COROSYNC] = TURN_STATE,
		[SAVED_HAPROXY] = TURN_STATE,
		[SAVED_CONFIGURATION] = TURN_STATE,
		[SAVED_JOURNAL] = TURN_JOURNAL,
		[SAVED_LOG] = TURN_LOG,
		[SAVED_COROSYNC_LOG] = TURN_LOG,
		[SAVED_ACTIONS] = TURN_ACTIONS,
		[SAVED_NETWORK] = TURN_EDITS,
	};
	if (document->form == SAVED_NETWORK && same_text(document->source, ACTION_NOTE_DOCUMENT))
		return TURN_NOTES;
	return turns[document->form];
}

/* Whether a document is read. Logs that end before the span are not needed; of the states before it only the last one is, to
 * compare the next one with it. */
static bool timeline_is_wanted(const struct timeline_maker *m, size_t at)
{
	const struct saved_document *documents = m->saved->documents;
	enum turn turn = timeline_turn(&documents[at]);
	if (documents[at].settled_ms != 0)
		return false;
	if (m->span.since_ms == CLOCK_UNKNOWN || documents[at].at_ms >= m->span.since_ms ||
	    turn == TURN_NODELIST || turn == TURN_FENCING)
		return true;
	if (turn != TURN_CIB && turn != TURN_STATE && turn != TURN_NOTES)
		return false;
	for (size_t i = at + 1; i < m->saved->document_count; i++) {
		if (documents[i].form == documents[at].form && documents[i].settled_ms == 0 &&
		    (turn == TURN_CIB || strcmp(documents[i].source, documents[at].source) == 0))
			return documents[i].at_ms >= m->span.since_ms;
	}
	return true;
}

static void timeline_add_note(struct timeline_maker *m, const char *text)
{
	if (!text_is_among(m->notes.items, m->notes.count, text))
		VEC_PUSH(&m->notes, const char *, text);
}

static void timeline_order_documents(struct timeline_maker *m)
{
	struct vec turns[TURN_COUNT] = { { 0 } };
	for (size_t i = 0; i < m->saved->document_count; i++) {
		const enum turn turn = timeline_turn(&m->saved->documents[i]);
		if (turn != TURN_NONE && timeline_is_wanted(m, i))
			VEC_PUSH(&turns[turn], uint32_t, (uint32_t)i);
	}
	m->order = xcalloc(m->saved->document_count, sizeof(*m->order));
	for (enum turn turn = TURN_NODELIST; turn < TURN_COUNT; turn++) {
		VEC_FOREACH (const uint32_t, at, &turns[turn])
			m->order[m->count++] = *at;
		vec_done(&turns[turn]);
	}
}

static void timeline_begin(struct timeline_maker *m, const struct zone *zone)
{
	const struct saved_history *saved = m->saved;
	reported_begin(&m->reported);
	m->reported.assumed = time_zones_assume(zone, m->reported.arena);
	if (m->watcher != NULL)
		m->zone = m->watcher->zone;
	m->cibs = cib_reader_new(&m->reported);
	m->states = state_reader_new(&m->reported, m->watcher, m->zone);
	m->silences = saved_history_silences_new(saved);
	for (size_t i = 0; i < saved->note_count - saved->late_note_count; i++)
		timeline_add_note(m, arena_strdup(m->reported.arena, saved->notes[i]));
	timeline_order_documents(m);
}

static struct time_zones *timeline_node_offsets(struct timeline_maker *m, const char *node)
{
	VEC_FOREACH (struct zone_of_node, zone, &m->zones) {
		if (same_or_none(zone->node, node))
			return &zone->offsets;
	}
	struct zone_of_node *added = vec_add(&m->zones, sizeof(*added));
	added->node = node;
	return &added->offsets;
}

/* "node1/messages" */
static const char *timeline_source_name(struct arena *arena, const struct saved_document *document)
{
	return document->node == NULL
		       ? arena_strdup(arena, document->source)
		       : arena_printf(arena, "%s/%s", document->node, document->source);
}

static void timeline_read_log(struct timeline_maker *m, const struct saved_document *document,
			      uint32_t source, const struct bytes *text)
{
	struct log_origin origin = {
		.node = document->node,
		.until_ms = document->at_ms,
		.source = source,
	};
	/* Copying a log file loses its time; a CIB contains its own. */
	if (m->newest_ms != 0)
		origin.until_ms = MIN(origin.until_ms, m->newest_ms + 180 * CLOCK_DAY_MS);
	origin.until_ms += CLOCK_DAY_MS;
	struct time_zones *offsets = timeline_node_offsets(m, document->node);
	origin.zone = time_zones_zone(offsets);
	if (origin.zone == NULL)
		origin.zone = time_zones_zone(&m->reported.offsets);
	bool is_empty = text->len < 64 &&
			slice_has((struct slice){ text->data, text->len }, "-- No entries");
	if (log_read(&m->reported, &origin, text->data, text->len, offsets) == 0 && !is_empty)
		timeline_add_note(
			m, arena_printf(m->reported.arena,
					"%s has no line with a timestamp that holter can read",
					timeline_source_name(m->reported.arena, document)));
}

/* The time until which the source is known to be unchanged: a recorder reads it again and again, but not while the source is
 * silent. */
static int64_t timeline_seen_until(const struct timeline_maker *m,
				   const struct saved_document *document)
{
	if (!m->saved->watched)
		return CLOCK_UNKNOWN;
	saved_history_silences_move(m->silences, document->at_ms - 1);
	const struct saved_silence *silence = saved_history_silences_find(m->silences, NULL);
	if (silence == NULL)
		silence = saved_history_silences_find(m->silences, document->source);
	return silence != NULL ? silence->from_ms : document->at_ms - LOOKS_MS;
}

static void timeline_cover_state(struct timeline_maker *m, const struct saved_document *document)
{
	if (document->at_ms != CLOCK_UNKNOWN)
		reported_cover(&m->reported, NULL, document->at_ms, document->at_ms);
}

static bool timeline_read_whole_state(struct timeline_maker *m, uint32_t at,
				      const struct bytes *text, struct error *err)
{
	const struct saved_document *document = &m->saved->documents[at];
	timeline_cover_state(m, document);
	if (!state_reader_read(m->states, document, timeline_seen_until(m, document), text->data,
			       text->len, at, err))
		return false;
	if (!state_reader_is_fenced(m->states))
		return true;
	/* The fencing history in crm_mon's XML, or the whole text. */
	struct slice fencing = { text->data, text->len };
	const struct slice rest = slice_skip(fencing, slice_before(fencing, "<fence_history").len);
	const struct slice behind = slice_after(rest, "</fence_history>");
	if (behind.s != NULL)
		fencing = slice_between(rest.s, behind.s);
	return fencing_read(&m->reported, fencing.s, fencing.len, at, err);
}

static bool timeline_read_state(struct timeline_maker *m, uint32_t at, struct error *err)
{
	const struct saved_document *document = &m->saved->documents[at];
	struct bytes room = { 0 };
	if (m->watcher != NULL)
		m->watcher->go(m->watcher->user, document->at_ms);
	if (document->form == SAVED_HAPROXY &&
	    state_reader_read_changes(m->states, m->saved, at, timeline_seen_until(m, document))) {
		timeline_cover_state(m, document);
		return true;
	}
	const struct bytes *text = saved_history_peek(m->saved, at, &room, err);
	const bool ok =
		text != NULL && (text->len == 0 || timeline_read_whole_state(m, at, text, err));
	bytes_done(&room);
	return ok;
}

static bool timeline_read_configured(struct timeline_maker *m, size_t at, struct configured *out,
				     struct error *err)
{
	struct bytes text = { 0 };
	bool ok = saved_history_read(m->saved, at, &text, err) &&
		  cib_read_configured(&m->reported, text.data, text.len, out, err);
	bytes_done(&text);
	return ok;
}

/* A recording has a CIB for each status, and CIBs take long to read: so this reads only the two around a change of the configuration. */
static bool timeline_read_configuration(struct timeline_maker *m, size_t at, struct error *err)
{
	struct configured older = { 0 };
	struct configured newer = { 0 };
	struct configured_change change = { .count = 0 };
	const struct saved_document *documents = m->saved->documents;
	size_t before = m->configuration;
	/* A further CIB with the same time was read ahead of the status that reports its change. */
	if (before != 0 && state_reader_changed(m->states) == NULL &&
	    documents[before - 1].at_ms == documents[at].at_ms)
		return true;
	m->configuration = at + 1;
	if (before == 0 || state_reader_changed(m->states) == NULL ||
	    strcmp(documents[before - 1].source, documents[at].source) != 0 ||
	    !same_or_none(documents[before - 1].node, documents[at].node))
		return true;
	bool ok = timeline_read_configured(m, before - 1, &older, err) &&
		  timeline_read_configured(m, at, &newer, err);
	if (ok) {
		configured_compare(&older, &newer, &change);
		/* Without a difference the change was in a secret, which no recording has. */
		if (!configured_is_same(&older, &newer))
			state_reader_describe_change(m->states, &change);
	}
	configured_done(&older);
	configured_done(&newer);
	return ok;
}

/* Adds the actions that were done with holter. Their outcomes include the time for which services were interrupted. */
static void timeline_read_actions(struct timeline_maker *m, uint32_t at, const struct bytes *text)
{
	struct arena *arena = m->reported.arena;
	struct vec actions = { 0 };
	audit_read(text->data, text->len, arena, &actions);
	VEC_FOREACH (const struct audit_action, action, &actions) {
		struct reported_event *event =
			reported_add(&m->reported, TIMELINE_ACTION, action->at_ms,
				     m->saved->documents[at].node, at);
		event->later_ms = 1000;
		event->subject = action->command;
		event->author = action->user;
		const char *outcome = text_or(action->outcome, action_note_audit_word(NOTE_OPEN));
		const enum note_outcome known = action_note_parse_audit(outcome);
		struct action_note note = {
			.user = action->user,
			.command = action->command,
			.reason = "",
			.outcome = known == NOTE_OUTCOME_COUNT ? NOTE_OPEN : known,
		};
		note.verb = action_phrase_find(action->command, &m->reported.node_names, arena,
					       &note.object);
		event->text = arena_printf(arena, "%s%s", action_note_summary(&note, arena),
					   outcome + strcspn(outcome, ":;"));
	}
	vec_done(&actions);
}

static bool timeline_read_document(struct timeline_maker *m, uint32_t at, struct error *err)
{
	const struct saved_document *document = &m->saved->documents[at];
	struct bytes text = { 0 };
	if (document->form == SAVED_CONFIGURATION)
		return timeline_read_configuration(m, at, err);
	enum turn turn = timeline_turn(document);
	if (turn == TURN_STATE)
		return timeline_read_state(m, at, err);
	bool ok = saved_history_read(m->saved, at, &text, err);
	if (!ok && text.len > 0 && document_is_log(document->form)) {
		timeline_add_note(m, arena_printf(m->reported.arena,
						  "%s; only the intact data was read", err->text));
		ok = true;
	}
	if (ok && text.len > 0) {
		switch (turn) {
		case TURN_NODELIST: nodelist_read(&m->reported, text.data, text.len); break;
		case TURN_CIB:
			ok = cib_reader_read(m->cibs, text.data, text.len, document->at_ms, at,
					     err);
			reported_cover(&m->reported, NULL, document->at_ms, document->at_ms);
			m->newest_ms = document->at_ms;
			break;
		case TURN_FENCING:
			ok = fencing_read(&m->reported, text.data, text.len, at, err);
			break;
		case TURN_ACTIONS: timeline_read_actions(m, at, &text); break;
		case TURN_NOTES:
			own_actions_read(&m->reported, &m->action_notes, &text, document->at_ms,
					 at);
			break;
		case TURN_EDITS: file_edits_read(&m->reported, text.data, text.len, at); break;
		default: timeline_read_log(m, document, at, &text); break;
		}
	}
	bytes_done(&text);
	return ok;
}

/* A resource is demoted before it stops, and stops before it starts elsewhere. */
static int timeline_rank(enum timeline_kind kind)
{
	return kind == TIMELINE_DEMOTE ? -2 : kind == TIMELINE_STOP ? -1 : (int)kind;
}

static int timeline_by_time(const void *a, const void *b)
{
	const struct timeline_event *x = a;
	const struct timeline_event *y = b;
	if (x->at_ms != y->at_ms)
		return x->at_ms < y->at_ms ? -1 : 1;
	int order = timeline_rank(x->kind) - timeline_rank(y->kind);
	if (order == 0)
		order = sorted_compare_names(x->attribute, y->attribute);
	if (order == 0)
		order = sorted_compare_names(x->subject, y->subject);
	if (order == 0)
		order = sorted_compare_names(x->node, y->node);
	return order != 0 ? order : sorted_compare_names(x->detail, y->detail);
}

static uint64_t timeline_mix(uint64_t h, const char *s)
{
	return hash_mix(h, s == NULL ? 0 : hash_bytes(s, strlen(s)));
}

/* Gives each event an id that is unique in the time line, and the same each time for the same event of the same sources. */
static void timeline_name_events(struct timeline_event *events, size_t count)
{
	struct map taken = { 0 };
	for (size_t i = 0; i < count; i++) {
		struct timeline_event *e = &events[i];
		uint64_t h = hash_mix((uint64_t)e->kind + 1, (uint64_t)(e->at_ms / 1000));
		h = timeline_mix(timeline_mix(timeline_mix(h, e->node), e->resource), e->subject);
		do {
			snprintf(e->id, sizeof(e->id), "%012" PRIx64, h & UINT64_C(0xffffffffffff));
			h++;
		} while (!map_add(&taken, e->id, i));
	}
	map_done(&taken);
}

/* Keeps the events of the span. The earlier ones show what ran when it began; the others were needed only to find causes. */
static void timeline_cut(struct timeline *timeline, struct timeline_event *events, size_t count,
			 const struct timeline_span *span)
{
	size_t first = 0;
	while (first < count && span->since_ms != CLOCK_UNKNOWN &&
	       events[first].at_ms < span->since_ms)
		first++;
	while (count > first && span->until_ms != CLOCK_UNKNOWN &&
	       events[count - 1].at_ms > span->until_ms)
		count--;
	for (size_t i = first; i < count; i++) {
		bool inside = events[i].cause >= first && events[i].cause < count;
		events[i].cause = inside ? events[i].cause - first : TIMELINE_NO_CAUSE;
	}
	timeline->earlier = events;
	timeline->earlier_count = first;
	timeline->events = events + first;
	timeline->count = count - first;
}

/* Keeps the clues of the span. The others were needed only to find causes. */
static void timeline_list_clues(struct made *made, const struct timeline_span *span)
{
	struct timeline_clue *clues = made->reported.clues.items;
	size_t kept = 0;
	for (size_t i = 0; i < made->reported.clues.count; i++) {
		if ((span->since_ms == CLOCK_UNKNOWN || clues[i].at_ms >= span->since_ms) &&
		    (span->until_ms == CLOCK_UNKNOWN || clues[i].at_ms <= span->until_ms))
			clues[kept++] = clues[i];
	}
	if (kept > 1)
		qsort(clues, kept, sizeof(*clues), clues_by_time);
	made->timeline.clues = clues;
	made->timeline.clue_count = kept;
}

static bool timeline_has_data_of(const struct timeline_maker *m, const char *node)
{
	VEC_FOREACH (const struct timeline_cover, span, &m->reported.spans) {
		if (same_text(span->node, node))
			return true;
	}
	for (size_t i = 0; i < m->saved->document_count; i++) {
		const struct saved_document *document = &m->saved->documents[i];
		if (same_text(document->node, node) && timeline_turn(document) != TURN_NONE &&
		    timeline_turn(document) != TURN_NODELIST)
			return true;
	}
	return false;
}

/* Notes the nodes without logs and inputs of their own: events that only they have seen are missing. */
static bool timeline_note_absent_nodes(struct timeline_maker *m)
{
	struct name_list names = name_list_new(SIZE_MAX, NULL);
	VEC_FOREACH (const char *const, member, &m->reported.members) {
		if (!timeline_has_data_of(m, *member))
			name_list_add(&names, *member);
	}
	const size_t count = names.count;
	if (count > 0)
		timeline_add_note(m,
				  arena_printf(m->reported.arena,
					       "no logs or scheduler inputs from %.511s: only what "
					       "other nodes reported about %s is listed",
					       name_list_take(&names, m->reported.arena),
					       count == 1 ? "it" : "them"));
	return count > 0;
}

static void timeline_free_readers(struct timeline_maker *m)
{
	cib_reader_free(m->cibs);
	state_reader_free(m->states);
	saved_history_silences_free(m->silences);
	VEC_FOREACH (struct zone_of_node, zone, &m->zones)
		time_zones_done(&zone->offsets);
	vec_done(&m->zones);
	free(m->order);
}

static struct timeline *timeline_finish(struct timeline_maker *m)
{
	struct made *made = xcalloc(1, sizeof(*made));
	/* A recorder that watched the cluster all the time has seen what ran on each node. */
	made->timeline.partial = timeline_note_absent_nodes(m) && !m->saved->watched;
	made->timeline.has_removals = m->reported.has_removals;
	rotated_find_gaps(&m->reported, m->saved, &m->notes);
	const size_t missing = m->notes.count;
	for (size_t i = m->saved->note_count - m->saved->late_note_count; i < m->saved->note_count;
	     i++)
		timeline_add_note(m, arena_strdup(m->reported.arena, m->saved->notes[i]));
	made->timeline.late_note_count = m->notes.count - missing;
	made->reported = m->reported;
	made->notes = m->notes;
	reported_correct(&made->reported, &made->corrections);
	partition_drop(&made->reported);
	networks_find_failures(&made->reported);
	log_boots_settle(&made->reported);
	own_actions_take(&made->reported, &made->events);
	merge_events(&made->reported, &made->events);
	respawns_merge(&made->reported, &made->events);
	drop_repeated(&made->reported, &made->events);
	operations_add_events(&made->reported, &made->events);
	struct timeline_event *events = made->events.items;
	size_t count = made->events.count;
	vec_sort(&made->events, sizeof(*events), timeline_by_time);
	cause_find(events, count);
	log_boots_mark_returns(&made->reported, events, count);
	own_actions_link(&made->reported, events, count);
	if (count > 0) {
		timeline_cut(&made->timeline, events, count, &m->span);
		timeline_name_events(events + made->timeline.earlier_count, made->timeline.count);
	}
	const char **sources =
		arena_array(made->reported.arena, m->saved->document_count, sizeof(*sources));
	for (size_t i = 0; i < m->saved->document_count; i++)
		sources[i] = timeline_source_name(made->reported.arena, &m->saved->documents[i]);
	timeline_list_clues(made, &m->span);
	made->timeline.covers = made->reported.spans.items;
	made->timeline.cover_count = made->reported.spans.count;
	made->timeline.sources = sources;
	made->timeline.notes = made->notes.items;
	made->timeline.note_count = made->notes.count;
	made->timeline.corrections = made->corrections.items;
	made->timeline.correction_count = made->corrections.count;
	made->timeline.assumed = made->reported.assumed;
	timeline_free_readers(m);
	return &made->timeline;
}

size_t timeline_first_since(const struct timeline *t, int64_t at_ms)
{
	return BY_TIME_FIND(t->events, t->count, struct timeline_event, at_ms, at_ms);
}

int64_t timeline_end_ms(const struct timeline *timeline, int64_t now_ms)
{
	int64_t end_ms = 0;
	for (size_t i = 0; i < timeline->cover_count; i++)
		end_ms = MAX(end_ms, timeline->covers[i].to_ms);
	return end_ms == 0 || end_ms > now_ms ? now_ms : end_ms;
}

void timeline_insert(struct timeline *timeline, struct timeline_event *added, size_t count)
{
	struct made *made = (struct made *)timeline;
	if (count == 0)
		return;
	qsort(added, count, sizeof(*added), timeline_by_time);
	timeline_name_events(added, count);
	/* Events after the span are not needed any more. */
	made->events.count = timeline->earlier_count + timeline->count;
	for (size_t i = 0; i < count; i++) {
		added[i].subject = arena_strdup(made->reported.arena, added[i].subject);
		added[i].text = arena_strdup(made->reported.arena, added[i].text);
		vec_push(&made->events, sizeof(*added));
	}
	struct timeline_event *all = made->events.items;
	struct timeline_event *events = all + timeline->earlier_count;
	size_t *moved = xcalloc(timeline->count + 1, sizeof(*moved));
	size_t old = timeline->count;
	timeline->earlier = all;
	timeline->events = events;
	timeline->count += count;
	/* Merges from the end. */
	for (size_t at = timeline->count; at-- > 0;) {
		if (count > 0 && (old == 0 || events[old - 1].at_ms <= added[count - 1].at_ms)) {
			events[at] = added[--count];
		} else {
			moved[--old] = at;
			events[at] = events[old];
		}
	}
	for (size_t i = 0; i < timeline->count; i++) {
		if (events[i].cause != TIMELINE_NO_CAUSE)
			events[i].cause = moved[events[i].cause];
	}
	free(moved);
}

void timeline_set_cause(struct timeline *timeline, size_t event, size_t cause)
{
	struct timeline_event *all = ((struct made *)timeline)->events.items;
	all[timeline->earlier_count + event].cause = cause;
}

void timeline_free(struct timeline *timeline)
{
	struct made *made = (struct made *)timeline;
	if (made == NULL)
		return;
	reported_end(&made->reported);
	vec_done(&made->events);
	vec_done(&made->notes);
	vec_done(&made->corrections);
	free(made);
}

/* Parameters that are private in the newest configuration were private all the time: reads it first. */
static void timeline_note_privates(struct timeline_maker *m)
{
	struct error ignored;
	struct configured newest = { 0 };
	size_t i = m->count;
	while (i > 0 && timeline_turn(&m->saved->documents[m->order[i - 1]]) != TURN_CIB)
		i--;
	if (i > 0)
		(void)timeline_read_configured(m, m->order[i - 1], &newest, &ignored);
	configured_done(&newest);
}

/* Whether a log shows its zone, by the scheduler inputs of its node. */
static bool timeline_match_inputs(struct timeline_maker *m, size_t log)
{
	const struct saved_document *documents = m->saved->documents;
	struct map saved = { 0 };
	struct bytes text = { 0 };
	struct error ignored;
	bool has_inputs = false;
	for (size_t i = 0; i < m->saved->document_count; i++) {
		const struct saved_document *input = &documents[i];
		if (input->form != SAVED_CIB || input->settled_ms != 0 || input->at_ms <= 0 ||
		    !text_has_prefix(input->source, "pe-") ||
		    !same_or_none(input->node, documents[log].node))
			continue;
		map_set(&saved, input->source, (size_t)(input->at_ms / 1000));
		has_inputs = true;
	}
	bool shows = has_inputs && saved_history_read(m->saved, log, &text, &ignored) &&
		     text.len > 0 &&
		     log_clock_match_inputs(text.data, text.len, &saved, m->reported.assumed,
					    &m->reported.offsets);
	bytes_done(&text);
	map_done(&saved);
	return shows;
}

/* Scheduler inputs are dated in UTC. Logs that are read in a wrong zone would have each of their events a second time. */
static void timeline_find_log_zone(struct timeline_maker *m)
{
	if (time_zones_zone(&m->reported.offsets) != NULL)
		return;
	for (size_t i = m->count; i-- > 0;) {
		enum saved_form form = m->saved->documents[m->order[i]].form;
		if (document_is_log(form) && timeline_match_inputs(m, m->order[i]))
			return;
	}
}

/* Whether the next document is of an earlier turn, or of this one and not after `until_ms`. */
static bool timeline_is_due(const struct timeline_maker *m, enum turn turn, int64_t until_ms)
{
	if (m->next == m->count)
		return false;
	const struct saved_document *document = &m->saved->documents[m->order[m->next]];
	const enum turn own = timeline_turn(document);
	return own < turn || (own == turn && document->at_ms <= until_ms);
}

static void timeline_read_until(struct timeline_maker *m, enum turn turn, int64_t until_ms)
{
	while (timeline_is_due(m, turn, until_ms)) {
		const uint32_t at = m->order[m->next++];
		struct error err;
		if (timeline_read_document(m, at, &err))
			continue;
		timeline_add_note(m, arena_printf(m->reported.arena, "cannot read %s: %s",
						  SOURCE_TITLE(m->saved->documents[at].source),
						  err.text));
	}
}

struct timeline *timeline_make(const struct saved_history *saved, const struct timeline_span *span,
			       const struct zone *zone, const struct state_watcher *watcher)
{
	struct timeline_maker maker = { .saved = saved, .span = *span, .watcher = watcher };
	timeline_begin(&maker, zone);
	timeline_note_privates(&maker);
	timeline_read_until(&maker, TURN_STATE, INT64_MAX);
	timeline_find_log_zone(&maker);
	timeline_read_until(&maker, TURN_COUNT, INT64_MAX);
	return timeline_finish(&maker);
}

struct timeline *timeline_make_indexed(const struct saved_history *saved,
				       const struct timeline_span *span, const struct zone *zone,
				       const struct timeline_index *index)
{
	struct timeline_maker maker = { .saved = saved, .span = *span, .zone = zone };
	struct vec notes = { 0 };
	timeline_begin(&maker, zone);
	/* The last states before the span show what ran when it began. */
	timeline_read_until(&maker, TURN_STATE, span->since_ms - 1);
	while (timeline_is_due(&maker, TURN_STATE, INT64_MAX))
		maker.next++;
	index->read(index->user, span->since_ms, &maker.reported, &notes);
	VEC_FOREACH (const char *const, note, &notes)
		timeline_add_note(&maker, *note);
	vec_done(&notes);
	timeline_read_until(&maker, TURN_COUNT, INT64_MAX);
	request_events_add(&maker.reported, saved, index->requests,
			   span->since_ms - TIMELINE_COUNTERS_MS,
			   span->until_ms == CLOCK_UNKNOWN ? INT64_MAX : span->until_ms);
	return timeline_finish(&maker);
}

struct timeline_maker *timeline_maker_new(const struct saved_history *saved, int64_t since_ms,
					  const struct state_watcher *watcher)
{
	struct timeline_maker *maker = xcalloc(1, sizeof(*maker));
	maker->saved = saved;
	maker->span = (struct timeline_span){ since_ms, CLOCK_UNKNOWN };
	maker->watcher = watcher;
	timeline_begin(maker, watcher->zone);
	return maker;
}

struct reported *timeline_maker_reported(struct timeline_maker *maker)
{
	return &maker->reported;
}

const struct vec *timeline_maker_read(struct timeline_maker *maker, int64_t to_ms)
{
	maker->notes.count = 0;
	timeline_read_until(maker, TURN_STATE, to_ms - 1);
	maker->watcher->go(maker->watcher->user, to_ms);
	return &maker->notes;
}

void timeline_maker_free(struct timeline_maker *maker)
{
	if (maker == NULL)
		return;
	timeline_free_readers(maker);
	reported_end(&maker->reported);
	vec_done(&maker->notes);
	free(maker);
}
